"""Reads objects from the API server and compares them. It uses none of the operator's own comparisons."""

from __future__ import annotations

import asyncio
import json
import re
from collections.abc import Collection, Iterator
from enum import Enum, auto
from typing import Any, NamedTuple

from hooks.cli.components.deployed import is_deployed
from hooks.common.http import AsyncClient
from hooks.component.model.names import GROUP, OWNER_ID, SAP_OPERATOR_NAME
from tests.support.types import Object

_DISCOVERY = {"Accept": "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"}
_NOT_COMPARED = ("Event", "EndpointSlice", "Endpoints", "Lease", "ComponentStatus")
"""Kubernetes changes objects of these kinds all the time. They count only if a manifest describes them."""
_TOOL_METADATA = (
    *("meta.helm.sh/release-name", "meta.helm.sh/release-namespace"),
    *(f"{tool}.toolkit.fluxcd.io/{part}" for tool in ("kustomize", "helm") for part in ("name", "namespace")),
)
_MANAGED_BY = "app.kubernetes.io/managed-by"
_ASSIGNED_BY_SERVER = re.compile(
    r'[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|10\.0\.0\.\d+|(?<="nodePort": )\d+|(?<="creationTimestamp": ")[^"]+'
)
"""What the API server chooses anew for each object: UIDs, addresses, ports and the time."""


class Key(NamedTuple):
    group: str
    kind: str
    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.kind} {self.name}"


class Kind(NamedTuple):
    root: str
    plural: str
    namespaced: bool

    def path(self, namespace: str = "", name: str = "") -> str:
        place = f"/namespaces/{namespace}" if self.namespaced and namespace else ""
        return f"{self.root}{place}/{self.plural}/{name}".removesuffix("/")


class Change(Enum):
    ADDED = auto()
    CHANGED = auto()
    LOST = auto()
    NOT_RUN = auto()
    """Only the control run has started a Pod of this hook or workload."""
    ALSO_RUN = auto()


class Difference(NamedTuple):
    key: Key
    change: Change
    text: str
    hook: str = ""
    """The events, if the object is a Helm hook."""
    existed_earlier: bool = False
    """The object existed before the commit."""


Snapshot = dict[Key, Object]
Kinds = dict[tuple[str, str], Kind]  # by API group and name of the kind, which are also the start of a Key


async def discover(kube: AsyncClient) -> Kinds:
    """Returns the kinds that can be listed, by group and name, in their preferred version."""
    kinds: Kinds = {}
    for root in ("/api", "/apis"):
        for group in (await kube.get(root, headers=_DISCOVERY)).json()["items"]:
            name = group["metadata"].get("name", "")
            for version in group["versions"]:
                path = "/".join(filter(None, (root, name, version["version"])))
                for resource in version.get("resources") or ():
                    if "list" in resource["verbs"]:
                        kind = Kind(path, resource["resource"], resource["scope"] == "Namespaced")
                        kinds.setdefault((name, resource["responseKind"]["kind"]), kind)
    return kinds


async def take(
    kube: AsyncClient, kinds: Kinds, component_namespace: str, namespaces: Collection[str], described: Collection[Key]
) -> Snapshot:
    """Returns all objects in the Namespaces, the described ones, and the cluster-scoped ones of the Component."""
    snapshot: Snapshot = {}

    async def read(group: str, name: str, kind: Kind, namespace: str) -> None:
        wanted = {key for key in described if (key.group, key.kind, key.namespace) == (group, name, namespace)}
        if name in _NOT_COMPARED and not wanted:
            return
        response = await kube.get(
            kind.path(namespace), params={} if namespace or wanted else {"labelSelector": OWNER_ID}
        )
        if response.status_code == 404 or (response.status_code == 429 and not wanted):
            return  # the CRD is absent, or another case is creating it
        for obj in response.raise_for_status().json()["items"]:
            key = Key(group, name, namespace, obj["metadata"]["name"])
            owned = f"/{component_namespace}/" in f"/{obj['metadata'].get('annotations', {}).get(OWNER_ID, '')}"
            if key in wanted or (name not in _NOT_COMPARED and (namespace or owned) and not _is_record(obj)):
                snapshot[key] = obj

    for (group, name), kind in kinds.items():
        if not is_group_of_tools(group):
            await asyncio.gather(
                *(read(group, name, kind, place) for place in (namespaces if kind.namespaced else [""]))
            )
    return snapshot


def is_group_of_tools(group: str) -> bool:
    return group == GROUP or group.endswith(".toolkit.fluxcd.io")


def is_record_name(name: str) -> bool:
    """Says whether a Secret with this name holds the records of Helm or of a Component, or files of `deploy`."""
    return name.startswith(("sh.helm.release.v1.", "component-release-", "component-history-", "blueprint-files-"))


def _is_record(obj: Object) -> bool:
    """`import --helm` and `deploy` also store values and files in Secrets."""
    return "type" in obj and (is_record_name(obj["metadata"]["name"]) or is_deployed(obj))


def is_quiet(snapshot: Snapshot) -> bool:
    """Says whether all workloads have their replicas, all Jobs have ended, and nothing is being deleted."""
    workloads = (obj for key, obj in snapshot.items() if key.kind in ("Deployment", "StatefulSet"))
    jobs = (obj for key, obj in snapshot.items() if key[:2] == ("batch", "Job") and not obj["spec"].get("suspend"))
    is_deleting = any("deletionTimestamp" in obj["metadata"] for obj in snapshot.values())
    return (
        all(map(has_all_replicas, workloads))
        and all(job["status"].get("conditions") for job in jobs)
        and not is_deleting
    )


def has_all_replicas(workload: Object) -> bool:
    status = workload["status"]
    counts = {status.get(name, 0) for name in ("replicas", "readyReplicas")}
    return (
        counts == {workload["spec"]["replicas"]}
        and status.get("observedGeneration") == workload["metadata"]["generation"]
    )


def without_identity(snapshot: Snapshot) -> Snapshot:
    """Returns what two installations of the same manifests have in common. Pods have random names, and are left out."""
    named = {key: obj for key, obj in snapshot.items() if key.kind != "Pod"}
    return {key: json.loads(_ASSIGNED_BY_SERVER.sub("0", json.dumps(obj))) for key, obj in named.items()}


def belongs_to(key: Key, owners: Collection[Key], known: Snapshot) -> bool:
    """Says whether an object is one of the owners, or is owned by one of them, directly or indirectly."""
    references = known.get(key, {}).get("metadata", {}).get("ownerReferences", ())
    keys = (Key(ref["apiVersion"].rpartition("/")[0], ref["kind"], key.namespace, ref["name"]) for ref in references)
    return key in owners or any(belongs_to(owner, owners, known) for owner in keys)


def differences(before: Snapshot, after: Snapshot, *, exact: bool = False) -> list[Difference]:
    """Says how each object differs. Only with `exact` do the tools' metadata and the field managers count."""
    found = [Difference(key, Change.LOST, f"{key} is missing") for key in before.keys() - after.keys()]
    found += [Difference(key, Change.ADDED, f"{key} is new") for key in after.keys() - before.keys()]
    for key in before.keys() & after.keys():
        if changed := list(_changed(_content(before[key], exact), _content(after[key], exact), "")):
            found.append(Difference(key, Change.CHANGED, f"{key} has changed: {', '.join(changed[:4])}"))
    return sorted(found, key=lambda difference: difference.key)


def _content(obj: Object, exact: bool) -> Object:
    meta = dict(obj["metadata"])
    del meta["resourceVersion"]  # it also changes with the status
    managers = [entry for entry in meta.pop("managedFields", ()) if entry.get("subresource") != "status"]
    if exact:
        return obj | {"status": None, "metadata": meta | {"managedFields": managers}}
    meta["generation"] = None  # a Deployment also counts changes of its annotations
    meta["finalizers"] = [name for name in meta.get("finalizers", ()) if not name.startswith(SAP_OPERATOR_NAME)]
    for part in ("labels", "annotations"):
        meta[part] = {name: value for name, value in meta.get(part, {}).items() if not _is_tool_metadata(name, value)}
    return obj | {"status": None, "metadata": meta}


def _is_tool_metadata(name: str, value: str) -> bool:
    return (
        name in _TOOL_METADATA
        or name.partition("/")[0].endswith(SAP_OPERATOR_NAME)
        or (name, value) == (_MANAGED_BY, "Helm")
    )


def _changed(before: Any, after: Any, path: str) -> Iterator[str]:
    if isinstance(before, dict) and isinstance(after, dict):
        for name in sorted(before.keys() | after.keys()):
            yield from _changed(before.get(name), after.get(name), f"{path}.{name}")
    elif isinstance(before, list) and isinstance(after, list) and len(before) == len(after):
        for index, pair in enumerate(zip(before, after, strict=True)):
            yield from _changed(*pair, f"{path}[{index}]")
    elif before != after:
        yield f"{path[1:]} from {before!r:.60} to {after!r:.60}"
