"""Takes over the fields that other ways of writing left behind in `managedFields`.

Server-side apply only removes fields that the same manager has applied. So fields of `kubectl edit`, of Helm and
Flux, and those that the operator wrote with PUT or POST, first become part of the operator's own entry. An annotation
with which somebody keeps the live object is the exception: no update removes it.

The operator also takes fields that conflict with the new manifest (`alternatives`), from any manager.
"""

from __future__ import annotations

from hooks.component.engine.decide.alternatives import Path, displaced
from hooks.component.engine.observe.ownership import has_owner
from hooks.component.engine.read.annotations import own_delete_policy
from hooks.component.engine.read.other_tools import PROTECTING, requires_confirmation
from hooks.component.model.names import DELETE_POLICY, NAME
from hooks.component.model.policies import DeletePolicy, UpdatePolicy
from hooks.meta.objects import Raw
from hooks.meta.resources import Resources

RECLAIMED = "kubectl"
"""Beginning of the managers whose fields `ssa-override` takes over."""
HELM = ("helm", "helm-controller")
FLUX = "kustomize-controller"
"""These give up their fields when a Component adopts the object, whatever its update policy is."""
RELEASE_NAME = "meta.helm.sh/release-name"
"""Marks an object of a Helm release. On any other, Helm's fields stay, as with SAP's operator."""
KEEPER = "kept-by-hand"
"""The manager that gets the keeping annotations of an entry that is taken over."""
BEFORE_TAKEOVER = "before-takeover"
"""The manager that gets the fields of `kubectl scale` and `kubectl rollout restart` in a take-over, so they stay."""
FLUX_NAME = "kustomize.toolkit.fluxcd.io/name"
"""The label on the objects of a Kustomization."""
REMOVED_VERSION = "invalid group/version"
"""In the refusal of each apply, while an entry has a version that the CustomResourceDefinition has lost."""


def prepared(live: Raw, manifest: Raw, policy: UpdatePolicy, served: Resources | None = None) -> list[Raw] | None:
    """Returns the `managedFields` that an apply of the manifest needs, or None if it needs no others.

    With `served`, entries of other versions get that of the manifest.
    """
    before = live["metadata"].get("managedFields") or []
    entries = reclaimed(live, policy) or before
    if served:
        entries = _in_served_versions(entries, manifest, served)
    for path in displaced(manifest, live):
        entries = _claimed(entries, path, manifest["apiVersion"])
    return None if entries == before else entries


def _in_served_versions(entries: list[Raw], manifest: Raw, served: Resources) -> list[Raw]:
    """A manager has one entry for each version with which it has updated. Those that become equal are merged."""
    merged: dict[tuple[object, ...], Raw] = {}
    for entry in entries:
        group, _, version = entry["apiVersion"].rpartition("/")
        api_version = (entry if served.find(group, manifest["kind"], version) else manifest)["apiVersion"]
        who = (api_version, *map(entry.get, ("manager", "operation", "subresource")))
        fields = union(merged.get(who, {}).get("fieldsV1") or {}, entry.get("fieldsV1") or {})
        merged[who] = {**entry, "apiVersion": api_version, "fieldsV1": fields}
    return list(merged.values())


def _claimed(entries: list[Raw], path: Path, api_version: str) -> list[Raw]:
    """Makes the operator the only owner of a field, so that its next apply removes it."""
    field: Raw = {}
    for step in reversed(path):
        field = {step: field}
    new = {"manager": NAME, "operation": "Apply", "apiVersion": api_version, "fieldsType": "FieldsV1"}
    return [
        {**entry, "fieldsV1": union(fields, field) if is_own(entry) else _without(fields, path)}
        for entry in (entries if any(map(is_own, entries)) else [*entries, new])
        for fields in [entry.get("fieldsV1") or {}]
    ]


def _without(fields: Raw, path: Path) -> Raw:
    """A key with nothing below it would mean that the manager owns that field itself, so it goes too."""
    step = path[0]
    if step not in fields or (path[1:] and not fields[step]):
        return fields
    below = _without(fields[step], path[1:]) if path[1:] else {}
    return {**fields, step: below} if below else {name: value for name, value in fields.items() if name != step}


def is_managed_by_other_tool(live: Raw) -> bool:
    """Says whether Helm or Flux manages the object. A take-over removes their marks together with their fields."""
    return any(_is_of_other_tool(entry, live) for entry in live["metadata"].get("managedFields") or ())


def _is_of_other_tool(entry: Raw, live: Raw) -> bool:
    manager, meta = entry.get("manager"), live["metadata"]
    if entry.get("subresource"):
        return False
    if manager == FLUX:  # the label of an earlier Component stays when Flux gets the object back
        return not has_owner(live) or FLUX_NAME in (meta.get("labels") or {})
    return manager in HELM and RELEASE_NAME in (meta.get("annotations") or {})


def is_scaled_by_others(live: Raw) -> bool:
    """Says whether somebody else than a manifest has set the present number of replicas."""
    managers = _managers_of_replicas(live)
    return bool(managers) and managers.isdisjoint({NAME, FLUX, *HELM})


def _managers_of_replicas(live: Raw) -> set[str]:
    entries = live["metadata"].get("managedFields") or ()
    return {str(entry.get("manager")) for entry in entries if "f:replicas" in _below(entry, "spec")}


def kept_by_hand(live: Raw, part: str) -> dict[str, str]:
    """Returns the `labels` or `annotations` that protect the object, and that no manifest has given it."""
    meta = live["metadata"]
    entries = meta.get("managedFields") or ()
    theirs = [_below(entry, "metadata", part) for entry in entries if entry.get("manager") not in (NAME, FLUX)]
    return {
        name: value
        for name, value in (meta.get(part) or {}).items()
        if name in (DELETE_POLICY, *PROTECTING)
        and any(f"f:{name}" in fields for fields in theirs)
        and _protects({"metadata": {part: {name: value}}})
    }


def _protects(obj: Raw) -> bool:
    confirms = any(requires_confirmation(obj, deleting) for deleting in (False, True))
    return confirms or own_delete_policy(obj) not in (None, DeletePolicy.DELETE)


def reclaimed(live: Raw, policy: UpdatePolicy) -> list[Raw] | None:
    """Returns the new `managedFields`, or None if nothing must be taken over."""
    entries = live["metadata"].get("managedFields") or []
    if is_managed_by_other_tool(live):
        entries = _with_lasting_commands(entries, live)
    taken = [entry for entry in entries if _is_taken(entry, policy, live)]
    if not taken:
        return None
    own = next((entry for entry in entries if is_own(entry)), None)
    fields: Raw = (own or {}).get("fieldsV1") or {}
    for entry in taken:
        fields = union(fields, without_empty_metadata(entry.get("fieldsV1") or {}))
    if live.get("kind") == "Secret" and "f:stringData" in fields:  # what an apply has put there is stored in `data`
        plain = fields["f:stringData"]
        fields = union({name: below for name, below in fields.items() if below is not plain}, {"f:data": plain})
    merged = {**(own or taken[-1]), "manager": NAME, "operation": "Apply", "fieldsV1": fields}
    others = [entry for entry in entries if entry is not own and entry not in taken]
    # An apply removes no field that another manager shares.
    marks = {f"f:{part}": kept_by_hand(live, part) for part in ("labels", "annotations")}
    held: Raw = {part: {f"f:{name}": {} for name in names} for part, names in marks.items() if names}
    if held:
        keeper = {**taken[-1], "manager": KEEPER, "operation": "Update", "fieldsV1": {"f:metadata": held}}
        others = [*(entry for entry in others if entry.get("manager") != KEEPER), keeper]
    return [merged, *others]


def _with_lasting_commands(entries: list[Raw], live: Raw) -> list[Raw]:
    """Renames the managers of kubectl whose fields the operator would reset, which would stop or restart Pods."""

    def lasts(entry: Raw) -> bool:
        manager = str(entry.get("manager", ""))
        return manager == "kubectl-rollout" or (manager.startswith(RECLAIMED) and entry.get("subresource") == "scale")

    renamed = [entry | {"manager": BEFORE_TAKEOVER} if lasts(entry) else entry for entry in entries]
    spec = live.get("spec")
    if isinstance(spec, dict) and spec.get("replicas") == 0 and not _managers_of_replicas(live):
        # Scaling to zero leaves the field without a manager.
        scale = {"manager": BEFORE_TAKEOVER, "operation": "Update", "subresource": "scale"}
        renamed.append(entries[0] | scale | {"fieldsV1": {"f:spec": {"f:replicas": {}}}})
    return renamed


def without_empty_metadata(fields: Raw) -> Raw:
    """Flux applies an empty `metadata` in templates. Its removal would take the labels that Kubernetes gives a Job."""
    return {
        step: without_empty_metadata(below)
        for step, below in fields.items()
        if step != "f:metadata" or below.keys() - {".", "f:creationTimestamp"}
    }


def _below(entry: Raw, *path: str) -> Raw:
    """Returns the fields of the entry below this path."""
    fields: Raw = entry.get("fieldsV1") or {}
    for name in path:
        fields = fields.get(f"f:{name}") or {}
    return fields


def is_own(entry: Raw) -> bool:
    return entry.get("manager") == NAME and entry.get("operation") == "Apply" and not entry.get("subresource")


def _is_taken(entry: Raw, policy: UpdatePolicy, live: Raw) -> bool:
    manager = str(entry.get("manager", ""))
    if entry.get("subresource") or is_own(entry):
        return False
    if manager == NAME or _is_of_other_tool(entry, live):
        return True
    return policy is not UpdatePolicy.SSA_MERGE and manager.startswith(RECLAIMED)


def union(one: Raw, other: Raw) -> Raw:
    """Merges two sets of fields. In `fieldsV1`, a field is a key, and its value has the fields below it."""
    return {**one, **{key: union(one.get(key) or {}, below) for key, below in other.items()}}
