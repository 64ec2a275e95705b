"""Reads the settings that the hooks' Deployment mounts and sets, or else the Go operator's ConfigMap and Secret.

Values of a Secret are validated and never printed.
"""

from __future__ import annotations

import base64
import binascii
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from hooks.cli.doctor.finding import Finding, fail, not_checked, warn
from hooks.cli.shared.cluster import Cluster, at
from hooks.cli.shared.workloads import Workload
from hooks.meta.outcomes import KubeFailure
from hooks.reading.text import normalized

UPSTREAM = ("operator-config", "aruba-controller-manager")
"""Names of the Go operator's ConfigMap and Secret (go §3.1)."""
_PLACES = (
    ("ConfigMap", "configMap", "name"),
    ("Secret", "secret", "secretName"),
    ("Secret", "secret", "name"),
    ("ConfigMap", "configMapRef", "name"),
    ("Secret", "secretRef", "name"),
)


class Source(NamedTuple):
    """A ConfigMap or Secret. `items` are pairs of key and file name; without them, all keys are mounted."""

    kind: str
    name: str
    items: tuple[tuple[str, str], ...] = ()

    def taken(self, values: dict[str, str]) -> dict[str, str]:
        """Returns the values by the names of the mounted files."""
        return {path: values[key] for key, path in self.items if key in values} if self.items else values


class SettingsSources(NamedTuple):
    """All values that are readable. `hidden` are the keys of the others; `where` names the objects in messages."""

    config: Mapping[str, str]
    secret: Mapping[str, str]
    environ: Mapping[str, str]
    hidden: frozenset[str]
    where: str

    def value(self, key: str) -> str:
        """Returns the value as the hooks of the Aruba operator read it, or an empty string."""
        variable = f"ARUBA_{key.upper().replace('-', '_')}"
        return (self.config.get(key) or self.secret.get(key) or self.environ.get(variable) or "").strip()


async def read_sources(
    cluster: Cluster,
    namespace: str,
    workload: Workload | None,
    prefix: str = "ARUBA_",
    usual: tuple[str, ...] = UPSTREAM,
) -> tuple[SettingsSources | None, list[Finding]]:
    """Returns the settings, or None if nothing is readable, and findings about the objects that hold them.

    `prefix` is that of the variables. The objects with the `usual` names count if the workload mounts none.
    """
    environ, references = _environment(workload, prefix)
    mounted = tuple(dict.fromkeys(_mounted(workload)))
    data: dict[str, dict[str, str]] = {"ConfigMap": {}, "Secret": {}}
    seen, findings, blind = [], [], False
    for source in mounted or tuple(Source(kind, name) for name in usual for kind in data):
        raw = await cluster.get(f"/api/v1/namespaces/{namespace}/{source.kind.lower()}s/{source.name}")
        name = f"{source.kind} {namespace}/{source.name}"
        if isinstance(raw, dict):
            data[source.kind] |= source.taken(_decoded(raw))
            seen.append(name)
        elif isinstance(raw, KubeFailure):
            findings.append(not_checked(name, raw))
            blind = blind or source.kind == "Secret"
        elif mounted:
            findings.append(fail(f"{name} is missing, but {workload} uses it", "create it"))
    if usual and not seen and not environ:
        nothing = warn(
            f"no ConfigMap or Secret {' or '.join(usual)} in {namespace}", "pass their namespace as --namespace"
        )
        return None, findings or [nothing]
    hidden = {_key(name.removeprefix(prefix)) for name in references} | (
        {"client-id", "client-secret"} if blind else set()
    )
    where = ", ".join(seen) or str(workload)
    return SettingsSources(data["ConfigMap"], data["Secret"], environ, frozenset(hidden), where), findings


def _key(variable: str) -> str:
    return variable.lower().replace("_", "-")


def _decoded(raw: Mapping[str, Any]) -> dict[str, str]:
    """Returns the keys and decoded values of a ConfigMap or Secret. Certificates are no settings."""
    data = raw.get("data") or {}
    if raw.get("kind") != "Secret":
        return {str(key): str(value) for key, value in data.items()}
    if raw.get("type") == "kubernetes.io/tls":
        return {}
    return {str(key): _plain(str(value)) for key, value in data.items()}


def _plain(text: str) -> str:
    try:
        return normalized(base64.b64decode(text)).decode()
    except binascii.Error:
        return ""


def _mounted(workload: Workload | None) -> Iterator[Source]:
    """Yields what the pods mount or take variables from."""
    for volume in _list(workload, "volumes"):
        for part in (volume, *(at(volume, "projected", "sources") or ())):
            yield from _named(part)
    for container in workload.containers if workload is not None else ():
        for part in container.get("envFrom") or ():
            yield from _named(part)


def _named(part: Any) -> Iterator[Source]:
    for kind, *steps in _PLACES:
        if at(part, *steps):
            items = at(part, steps[0], "items") or ()
            yield Source(kind, str(at(part, *steps)), tuple((str(at(i, "key")), str(at(i, "path"))) for i in items))


def _environment(workload: Workload | None, prefix: str) -> tuple[dict[str, str], frozenset[str]]:
    """Returns the variables with plain values, and the names of those that refer to a Secret or ConfigMap."""
    containers: Iterable[Any] = workload.containers if workload is not None else ()
    found = [entry for container in containers for entry in container.get("env") or () if isinstance(entry, dict)]
    named = {str(entry.get("name")): entry for entry in found}
    ours = {name: entry for name, entry in named.items() if name.startswith(prefix)}
    plain = {name: str(entry["value"]) for name, entry in ours.items() if entry.get("value") is not None}
    return plain, frozenset(ours.keys() - plain.keys())


def _list(workload: Workload | None, member: str) -> list[Any]:
    found = at(workload.raw, "spec", "template", "spec", member) if workload is not None else None
    return found if isinstance(found, list) else []
