"""Reads the Secrets and ConfigMaps that a Component refers to. No message shows one of their values."""

from base64 import b64decode, b64encode
from collections.abc import Iterator, Mapping
from types import MappingProxyType
from typing import NamedTuple, Protocol

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.text import decode_text
from hooks.component.model.faults import Fault, FaultError, missing, refused
from hooks.component.model.gojson import checksum, go_digest
from hooks.component.model.spec import ComponentSpec, SecretKeyRef, VariablesRef

SECRET = ApiResource("", "v1", "Secret", "secrets", namespaced=True)
CONFIG_MAP = ApiResource("", "v1", "ConfigMap", "configmaps", namespaced=True)
KINDS = {resource.kind: resource for resource in (SECRET, CONFIG_MAP)}
VALUES_KEYS = ("values", "values.yaml", "values.yml")
KUBECONFIG_KEYS = ("value", "value.yaml", "value.yml")
_KEYS_FIELD = "spec.decryption.secretRef"
KindAndName = tuple[str, str]


class ReferencedData(NamedTuple):
    values: tuple[tuple[str, bytes], ...]
    """For each item of `spec.valuesFrom`: its name for messages, and its YAML."""
    variables: dict[str, str]
    """The variables of `spec.postBuild.substituteFrom`; a later object wins."""
    keys: dict[str, bytes]
    """The keys of `spec.decryption.secretRef`."""
    digests: dict[str, str]
    """Digest of what each reference gives, by its field. They are part of the Component's digest."""
    sensitive: tuple[str | bytes, ...] = ()
    """The values that come from Secrets, for the redactor."""
    secret_origins: tuple[str, ...] = ()
    """The names of those `values` that come from Secrets."""
    secret_variables: Mapping[str, str] = MappingProxyType({})
    """The Secret of each of those `variables` that come from Secrets."""


class ObjectGetter(Protocol):
    """The API server, or the files of an offline render."""

    async def get(self, resource: ApiResource, namespace: str, name: str, /) -> Raw | None: ...


def check_provider(spec: ComponentSpec) -> Fault | None:
    """Refuses a decryption provider that the operator does not have."""
    if spec.decryption and spec.decryption.provider not in (None, "", "sops"):
        return refused(f"spec.decryption.provider is {spec.decryption.provider!r}, which is unknown: set it to sops")
    return None


async def read_secrets(namespace: str, spec: ComponentSpec, client: ObjectGetter) -> ReferencedData | Fault:
    """Reads each object once from the API server, in the Namespace of the Component."""
    if fault := check_provider(spec):
        return fault
    data: dict[KindAndName, Mapping[str, str]] = {}
    for field, (kind, name) in _references(spec):
        if (kind, name) in data:
            continue
        live = await client.get(KINDS[kind], namespace, name)
        if live is None:
            return missing(f"{kind} {namespace}/{name} does not exist: create it, or change {field}")
        data[kind, name] = _as_secret_data(live) if kind == CONFIG_MAP.kind else live.get("data") or {}
    return decode_data(namespace, spec, data)


def _as_secret_data(config_map: Raw) -> dict[str, str]:
    """Returns all keys of a ConfigMap as a Secret has them. kubectl puts a file in UTF-16 into `binaryData`."""
    texts = config_map.get("data") or {}
    encoded = {key: b64encode((text or "").encode(errors="replace")).decode() for key, text in texts.items()}
    return encoded | dict(config_map.get("binaryData") or {})


async def read_kubeconfig(namespace: str, ref: SecretKeyRef, client: ObjectGetter) -> tuple[str, str]:
    """Returns the text of the kubeconfig, and the UID of its Secret."""
    secret, field = f"Secret {namespace}/{ref.name}", "spec.kubeConfig.secretRef"
    live = await client.get(SECRET, namespace, ref.name)
    if live is None:
        raise FaultError(missing(f"{secret} does not exist: create it, or change {field}"))
    data, wanted = live.get("data") or {}, (ref.key,) if ref.key else KUBECONFIG_KEYS
    for key in wanted:
        if key in data:
            return decode_text(b64decode(data[key] or "")), live.get("metadata", {}).get("uid", "")
    raise FaultError(missing(f"{secret} has no key {' or '.join(wanted)}: add it, or change {field}.key"))


def referenced_objects(spec: ComponentSpec) -> set[KindAndName]:
    """Returns all Secrets and ConfigMaps that the spec refers to."""
    names = {ref for _, ref in _references(spec)}
    return names | {(SECRET.kind, spec.kubeConfig.secretRef.name)} if spec.kubeConfig else names


def digest_secrets(spec: ComponentSpec, data: ReferencedData) -> dict[str, list[str]]:
    """Returns the digests of the values and variables that each Secret gives, by its name."""
    digests: dict[str, list[str]] = {}
    for field, (kind, name) in _references(spec):
        if kind == SECRET.kind and field != _KEYS_FIELD:
            digests.setdefault(name, []).append(data.digests[field])
    return digests


def _references(spec: ComponentSpec) -> Iterator[tuple[str, KindAndName]]:
    yield from ((f"spec.valuesFrom[{index}]", (ref.kind, ref.name)) for index, ref in enumerate(spec.valuesFrom or ()))
    yield from ((field, (ref.kind, ref.name)) for field, ref in _substitute_references(spec))
    if spec.decryption:
        yield _KEYS_FIELD, (SECRET.kind, spec.decryption.secretRef.name)


def _substitute_references(spec: ComponentSpec) -> Iterator[tuple[str, VariablesRef]]:
    refs = spec.postBuild.substituteFrom if spec.postBuild else None
    return ((f"spec.postBuild.substituteFrom[{index}]", ref) for index, ref in enumerate(refs or ()))


def decode_data(
    namespace: str, spec: ComponentSpec, data: Mapping[KindAndName, Mapping[str, str]]
) -> ReferencedData | Fault:
    digests = {field: go_digest(data[ref] or None) for field, ref in _references(spec)}
    values: list[tuple[str, bytes]] = []
    sensitive: list[str | bytes] = []
    for index, item in enumerate(spec.valuesFrom or ()):
        field, origin = f"spec.valuesFrom[{index}]", f"{item.kind} {namespace}/{item.name}"
        wanted, found = (item.key,) if item.key else VALUES_KEYS, data[item.kind, item.name]
        key = next((key for key in wanted if key in found), None)
        if key is None:
            return missing(f"{origin} has no key {' or '.join(wanted)}: add it, or change {field}.key")
        content = b64decode(found[key] or "")
        values.append((f"{origin}, key {key}", content))
        sensitive += [content] * (item.kind == SECRET.kind)
        digests[field] = checksum(content)  # the other keys do not matter
    origins = tuple(origin for origin, _ in values if origin.startswith(SECRET.kind))
    variables: dict[str, str] = {}
    holders: dict[str, str] = {}
    for field, ref in _substitute_references(spec):
        holder = f"{ref.kind} {namespace}/{ref.name}"
        decoded = _decode_variables(holder, field, ref, data[ref.kind, ref.name])
        if isinstance(decoded, Fault):
            return decoded
        variables |= decoded
        holders |= dict.fromkeys(decoded, holder)
        if ref.kind == SECRET.kind:
            sensitive += decoded.values()
    encoded = data[SECRET.kind, spec.decryption.secretRef.name] if spec.decryption else {}
    keys = {name: b64decode(value or "") for name, value in encoded.items()}
    in_secrets = {name: holder for name, holder in holders.items() if holder.startswith(SECRET.kind)}
    return ReferencedData(tuple(values), variables, keys, digests, (*sensitive, *keys.values()), origins, in_secrets)


def _decode_variables(origin: str, field: str, ref: VariablesRef, data: Mapping[str, str]) -> dict[str, str] | Fault:
    """Of several items with the same key, only the last counts, as in SAP's operator."""
    names = {item.key: item.as_ for item in ref.items} if ref.items else {key: key for key in data}
    variables = {}
    for key, name in names.items():
        if key not in data:
            return missing(f"{origin} has no key {key}: add it, or change {field}.items")
        try:
            variables[name] = b64decode(data[key] or "").decode()
        except UnicodeDecodeError:
            return refused(f"key {key} of {origin} is not valid UTF-8 text: remove it, or change {field}")
    return variables
