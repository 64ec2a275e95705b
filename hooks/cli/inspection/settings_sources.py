"""Reads the settings that the operator's Deployment mounts and sets, or else the Go operator's ConfigMap and Secret.

Values of a Secret are validated and never printed.
"""

import base64
import binascii
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.inspection.finding import Finding, fail, not_checked, warn
from hooks.cli.installation.setup import Step
from hooks.cli.installation.workloads import Workload
from hooks.common.kube_types.objects import dig, list_at
from hooks.common.kube_types.results import RequestFailed
from hooks.common.parsing.text import normalize_bytes

GO_OPERATOR_NAMES = ("operator-config", "aruba-controller-manager")
"""Names of the Go operator's ConfigMap and Secret."""
_REFERENCE_PATHS = (
    ("ConfigMap", "configMap", "name"),
    ("Secret", "secret", "secretName"),
    ("Secret", "secret", "name"),
    ("ConfigMap", "configMapRef", "name"),
    ("Secret", "secretRef", "name"),
)


class MountedObject(NamedTuple):
    """A ConfigMap or Secret. `items` are pairs of key and file name; without them, all keys are mounted."""

    kind: str
    name: str
    items: tuple[tuple[str, str], ...] = ()

    def by_file_name(self, values: dict[str, str]) -> dict[str, str]:
        """Returns the values by the names of the mounted files."""
        return {path: values[key] for key, path in self.items if key in values} if self.items else values


class SettingsSources(NamedTuple):
    """The readable settings, the keys of the `unreadable` ones, and their `origin` for messages."""

    config: Mapping[str, str]
    secret: Mapping[str, str]
    environ: Mapping[str, str]
    unreadable: frozenset[str]
    origin: str
    unread_config_maps: tuple[str, ...] = ()
    """Those that are missing or cannot be read."""

    def value(self, key: str) -> str:
        """Returns the value as the Aruba operator reads it, or an empty string."""
        variable = f"ARUBA_{key.upper().replace('-', '_')}"
        return (self.config.get(key) or self.secret.get(key) or self.environ.get(variable) or "").strip()


async def read_sources(
    cluster: CommandClient,
    namespace: str,
    workload: Workload | None,
    prefix: str = "ARUBA_",
    default_names: tuple[str, ...] = GO_OPERATOR_NAMES,
    restore_config_map: Step = "create it",
) -> tuple[SettingsSources | None, list[Finding]]:
    """Returns the settings, or None if nothing is readable, and findings about the objects that hold them.

    `prefix` is that of the variables. The objects with the `default_names` are read if the workload mounts none.
    `restore_config_map` is the step for the installation's own ConfigMap, which has the name of the workload.
    """
    environ, references = read_environment(workload, prefix)
    mounted = tuple(dict.fromkeys(_mounted_objects(workload)))
    if workload and mounted:  # Pods can mount only the objects of their own Namespace
        namespace = workload.namespace
    data: dict[str, dict[str, str]] = {"ConfigMap": {}, "Secret": {}}
    read_names, unread, findings, secret_unreadable = [], [], [], False
    for source in mounted or tuple(MountedObject(kind, name) for name in default_names for kind in data):
        name = f"{source.kind} {namespace}/{source.name}"
        try:
            raw = await cluster.get_path(f"/api/v1/namespaces/{namespace}/{source.kind.lower()}s/{source.name}")
        except RequestFailed as error:
            findings.append(not_checked(name, error.failure))
            unread += [name] if source.kind == "ConfigMap" else []
            secret_unreadable = secret_unreadable or source.kind == "Secret"
            continue
        if raw is not None:
            data[source.kind] |= source.by_file_name(_decode_data(raw))
            read_names.append(name)
        elif mounted:
            unread += [name] if source.kind == "ConfigMap" else []
            is_own = source.kind == "ConfigMap" and workload and source.name == workload.name
            fix = restore_config_map if is_own else "create it"
            findings.append(fail(f"{name} is missing, but {workload} uses it", fix))
    if default_names and not read_names and not environ:
        not_found = warn(
            f"no ConfigMap or Secret {' or '.join(default_names)} in {namespace}", "pass their namespace as --namespace"
        )
        return None, findings or [not_found]
    unreadable = {name.removeprefix(prefix).lower().replace("_", "-") for name in references}
    if secret_unreadable:
        unreadable |= {"client-id", "client-secret"}
    origin = ", ".join(read_names) or str(workload)
    sources = SettingsSources(data["ConfigMap"], data["Secret"], environ, frozenset(unreadable), origin, tuple(unread))
    return sources, findings


def _decode_data(raw: Mapping[str, Any]) -> dict[str, str]:
    """Returns the keys and decoded values of a ConfigMap or Secret. Certificates are no settings."""
    data = raw.get("data") or {}
    if raw.get("kind") != "Secret":
        return {str(key): str(value) for key, value in data.items()}
    if raw.get("type") == "kubernetes.io/tls":
        return {}
    return {str(key): _decode_base64(str(value)) for key, value in data.items()}


def _decode_base64(text: str) -> str:
    try:
        return normalize_bytes(base64.b64decode(text)).decode()
    except binascii.Error:
        return ""


def _mounted_objects(workload: Workload | None) -> Iterator[MountedObject]:
    """Yields what the pods mount or take variables from."""
    for volume in list_at(workload and workload.raw, "spec", "template", "spec", "volumes"):
        for part in (volume, *(dig(volume, "projected", "sources") or ())):
            yield from _referenced_objects(part)
    for container in workload.containers if workload is not None else ():
        for part in container.get("envFrom") or ():
            yield from _referenced_objects(part)


def _referenced_objects(part: Any) -> Iterator[MountedObject]:
    for kind, *steps in _REFERENCE_PATHS:
        if dig(part, *steps):
            items = dig(part, steps[0], "items") or ()
            files = tuple((str(dig(i, "key")), str(dig(i, "path"))) for i in items)
            yield MountedObject(kind, str(dig(part, *steps)), files)


def read_environment(workload: Workload | None, prefix: str) -> tuple[dict[str, str], frozenset[str]]:
    """Returns the variables with plain values, and the names of those that refer to a Secret or ConfigMap."""
    containers: Iterable[Any] = workload.containers if workload is not None else ()
    found = [entry for container in containers for entry in container.get("env") or () if isinstance(entry, dict)]
    by_name = {str(entry.get("name")): entry for entry in found}
    prefixed = {name: entry for name, entry in by_name.items() if name.startswith(prefix)}
    # The API server omits an empty value.
    plain = {name: str(entry.get("value", "")) for name, entry in prefixed.items() if "valueFrom" not in entry}
    return plain, frozenset(prefixed.keys() - plain.keys())
