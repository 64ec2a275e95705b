"""Reads the Secrets that a Component refers to. No message shows one of their values."""

from __future__ import annotations

from base64 import b64decode
from collections.abc import Iterator, Mapping
from typing import NamedTuple, Protocol

from hooks.component.model.faults import Fault, missing, refused
from hooks.component.model.gojson import checksum, sha256
from hooks.component.model.spec import ComponentSpec, SecretKeyRef, SecretRef
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.resources import Resource
from hooks.reading.text import decoded

SECRET = Resource("", "v1", "Secret", "secrets", namespaced=True)
VALUES_KEYS = ("values", "values.yaml", "values.yml")
KUBECONFIG_KEYS = ("value", "value.yaml", "value.yml")


class Secrets(NamedTuple):
    values: tuple[tuple[str, bytes], ...]
    """For each item of `spec.valuesFrom`: its name for messages, and its YAML."""
    variables: dict[str, str]
    """The keys of `spec.postBuild.substituteFrom`; a later Secret wins."""
    keys: dict[str, bytes]
    """The keys of `spec.decryption.secretRef`."""
    digests: dict[str, str]
    """Digest of what each reference gives, by its field. They are part of the Component's digest."""


class Reader(Protocol):
    """The API server, or the files of an offline render."""

    async def get(
        self, resource: Resource, namespace: str, name: str, deadline: Deadline, /
    ) -> Raw | KubeFailure | None: ...


async def read_secrets(
    namespace: str, spec: ComponentSpec, objects: Reader, deadline: Deadline
) -> Secrets | Fault | KubeFailure:
    """Reads each Secret once from the API server, in the Namespace of the Component."""
    if spec.decryption and spec.decryption.provider not in (None, "", "sops"):
        return refused(f"spec.decryption.provider is {spec.decryption.provider!r}, which is unknown: set it to sops")
    data: dict[str, Mapping[str, str]] = {}
    for field, ref in _references(spec):
        if ref.name in data:
            continue
        live = await objects.get(SECRET, namespace, ref.name, deadline)
        if isinstance(live, KubeFailure):
            return live
        if live is None:
            return missing(f"Secret {namespace}/{ref.name} does not exist: create it, or change {field}")
        data[ref.name] = live.get("data") or {}
    return _decoded(namespace, spec, data)


async def read_kubeconfig(
    namespace: str, ref: SecretKeyRef, objects: Reader, deadline: Deadline
) -> str | Fault | KubeFailure:
    """Returns the text of the kubeconfig."""
    secret, field = f"Secret {namespace}/{ref.name}", "spec.kubeConfig.secretRef"
    live = await objects.get(SECRET, namespace, ref.name, deadline)
    if not isinstance(live, dict):
        return live or missing(f"{secret} does not exist: create it, or change {field}")
    data, wanted = live.get("data") or {}, (ref.key,) if ref.key else KUBECONFIG_KEYS
    for key in wanted:
        if key in data:
            return decoded(b64decode(data[key] or ""))
    return missing(f"{secret} has no key {' or '.join(wanted)}: add it, or change {field}.key")


def secret_names(spec: ComponentSpec) -> set[str]:
    """Returns the names of all Secrets that the spec refers to."""
    names = {ref.name for _, ref in _references(spec)}
    return names | {spec.kubeConfig.secretRef.name} if spec.kubeConfig else names


def _references(spec: ComponentSpec) -> Iterator[tuple[str, SecretRef]]:
    yield from ((f"spec.valuesFrom[{index}]", ref) for index, ref in enumerate(spec.valuesFrom or ()))
    yield from _substitutes(spec)
    if spec.decryption:
        yield "spec.decryption.secretRef", spec.decryption.secretRef


def _substitutes(spec: ComponentSpec) -> Iterator[tuple[str, SecretRef]]:
    refs = spec.postBuild.substituteFrom if spec.postBuild else None
    return ((f"spec.postBuild.substituteFrom[{index}]", ref) for index, ref in enumerate(refs or ()))


def _decoded(namespace: str, spec: ComponentSpec, data: Mapping[str, Mapping[str, str]]) -> Secrets | Fault:
    digests = {field: sha256(data[ref.name] or None) for field, ref in _references(spec)}
    values: list[tuple[str, bytes]] = []
    for index, item in enumerate(spec.valuesFrom or ()):
        field, secret = f"spec.valuesFrom[{index}]", f"Secret {namespace}/{item.name}"
        wanted = (item.key,) if item.key else VALUES_KEYS
        key = next((key for key in wanted if key in data[item.name]), None)
        if key is None:
            return missing(f"{secret} has no key {' or '.join(wanted)}: add it, or change {field}.key")
        values.append((f"{secret}, key {key}", b64decode(data[item.name][key] or "")))
        digests[field] = checksum(values[-1][1])  # the other keys do not matter
    variables: dict[str, str] = {}
    for field, ref in _substitutes(spec):
        for name, value in data[ref.name].items():
            try:
                variables[name] = b64decode(value or "").decode()
            except UnicodeDecodeError:
                return refused(f"key {name} of Secret {namespace}/{ref.name} is no text: remove it, or change {field}")
    keys = data[spec.decryption.secretRef.name] if spec.decryption else {}
    return Secrets(tuple(values), variables, {name: b64decode(value or "") for name, value in keys.items()}, digests)
