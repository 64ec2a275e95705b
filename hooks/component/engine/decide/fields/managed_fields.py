"""Takes over the fields that other ways of writing left behind in `managedFields`.

Server-side apply only removes fields that the same manager has applied. So fields of `kubectl edit`, of Helm, Flux
and Argo CD, and those that the operator wrote with PUT or POST, first become part of the operator's own entry. The
exceptions are protections, the instructions to other operators, restarts, and the keys that kubectl has added to a
Secret: no update removes those that the manifests have not set.

The operator also takes fields that conflict with the new manifest (`exclusive_fields`), from any manager.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Sequence
from functools import reduce
from typing import Any

from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.kube_types.tool_keys import ARGO_MANAGERS, FLUX_KUSTOMIZATION, HELM_RELEASE, KEPT_MANAGER
from hooks.component.engine.decide.fields.exclusive_fields import FieldPath, find_displaced
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.annotations import applied_digest, has_keep_policy
from hooks.component.model.gitops_annotations import PROTECTING_KEYS, requires_confirmation
from hooks.component.model.kinds import SECRET
from hooks.component.model.names import DELETE_POLICY, SAP_OPERATOR_NAME
from hooks.component.model.owners import has_owner
from hooks.component.model.policies import UpdatePolicy

_CONTROLLER_MANAGERS = re.compile(r"controller|operator|manager|scaler|injector")
KUBECTL_PREFIX = "kubectl"
"""The prefix of the managers whose fields `ssa-override` takes over."""
ROLLOUT_MANAGER = "kubectl-rollout"
"""The manager of `kubectl rollout restart`. Removing its annotation would restart the Pods again."""
HELM_MANAGERS = ("helm", "helm-controller")
FLUX_MANAGER = "kustomize-controller"
TOOL_MANAGERS = (*HELM_MANAGERS, FLUX_MANAGER, *ARGO_MANAGERS)
"""These tools lose their fields when a Component adopts the object, whatever its update policy is."""
_, RELEASE_NAME = HELM_RELEASE
"""Marks an object of a Helm release. On any other, Helm's fields are kept, as with SAP's operator."""
PROTECTION_MANAGER = KEPT_MANAGER
"""The manager that receives the protections and instructions of an entry that is taken over."""
PRE_TAKEOVER_MANAGER = "before-takeover"
"""The manager that preserves the fields of `kubectl scale` and `kubectl rollout restart` in a takeover."""
_, FLUX_NAME_LABEL = FLUX_KUSTOMIZATION
"""The label on the objects of a Kustomization."""
REMOVED_VERSION_ERROR = "invalid group/version"
"""Part of the error that every apply gets while an entry names a version that the CRD no longer has."""
_PARTS = ("labels", "annotations")
_SECRET_PARTS = ("data", "stringData")
_POD_SPECS = (("spec", "template", "spec"), ("spec", "jobTemplate", "spec", "template", "spec"))
_ACCOUNT_FIELDS = ("serviceAccountName", "serviceAccount")


def prepare_managed_fields(live: Raw, dependent: Dependent, served: ApiResources | None = None) -> list[Raw] | None:
    """Returns the `managedFields` to set before the manifest is applied, or None if they need no change.

    With `served`, entries in versions that are no longer served get the version of the manifest.
    """
    before, manifest = live["metadata"].get("managedFields") or [], dependent.body
    entries = reclaim_fields(live, dependent) or before
    if served:
        entries = _convert_unserved(entries, manifest, served)
    for path in (*find_displaced(manifest, live), *_dropped_account_aliases(entries, manifest)):
        entries = _claim_field(entries, path, manifest["apiVersion"])
    return None if entries == before else entries


def _dropped_account_aliases(entries: list[Raw], manifest: Raw) -> Iterator[FieldPath]:
    """Yields the other name of a Pod template's ServiceAccount, if this apply removes the account.

    The API server copies each of the two fields to the other one, and would restore the account from that copy.
    """
    for path in _POD_SPECS if manifest["apiVersion"] in ("v1", "apps/v1", "batch/v1") else ():
        aliases = {f"f:{name}" for name in _ACCOUNT_FIELDS}
        owners = [entry for entry in entries if aliases & _fields_at(entry, *path).keys()]
        if (
            owners
            and all(map(is_own_entry, owners))
            and not any(dig(manifest, *path, name) for name in _ACCOUNT_FIELDS)
        ):
            yield from (tuple(f"f:{step}" for step in (*path, name)) for name in _ACCOUNT_FIELDS)


def _convert_unserved(entries: list[Raw], manifest: Raw, served: ApiResources) -> list[Raw]:
    """Moves entries of unserved versions to the manifest's version, and merges entries that become duplicates."""
    merged: dict[tuple[object, ...], Raw] = {}
    for entry in entries:
        group, _, version = entry["apiVersion"].rpartition("/")
        api_version = (manifest if served.find_successor(group, manifest["kind"], version) else entry)["apiVersion"]
        identity = (api_version, *map(entry.get, ("manager", "operation", "subresource")))
        fields = merge_fields(merged.get(identity, {}).get("fieldsV1") or {}, entry.get("fieldsV1") or {})
        merged[identity] = {**entry, "apiVersion": api_version, "fieldsV1": fields}
    return list(merged.values())


def _claim_field(entries: list[Raw], path: FieldPath, api_version: str) -> list[Raw]:
    """Makes the operator the only owner of a field, so that its next apply removes it."""
    field: Raw = {}
    for step in reversed(path):
        field = {step: field}
    new = {"manager": SAP_OPERATOR_NAME, "operation": "Apply", "apiVersion": api_version, "fieldsType": "FieldsV1"}
    return [
        {**entry, "fieldsV1": merge_fields(fields, field) if is_own_entry(entry) else without_path(fields, path)}
        for entry in (entries if any(map(is_own_entry, entries)) else [*entries, new])
        for fields in [entry.get("fieldsV1") or {}]
    ]


def without_path(fields: Raw, path: FieldPath) -> Raw:
    """Removes a path. An emptied parent is removed too: it would mean that the manager owns the parent itself."""
    step = path[0]
    if step not in fields or (path[1:] and not fields[step]):
        return fields
    children = without_path(fields[step], path[1:]) if path[1:] else {}
    return {**fields, step: children} if children else {name: value for name, value in fields.items() if name != step}


def is_managed_by_other_tool(live: Raw) -> bool:
    """Says whether Helm, Flux or Argo CD manages the object. A takeover removes their labels with their fields."""
    return any(_is_of_other_tool(entry, live) for entry in live["metadata"].get("managedFields") or ())


def is_managed_by_argo(live: Raw) -> bool:
    entries = live["metadata"].get("managedFields") or ()
    return any(entry.get("manager") in ARGO_MANAGERS and _is_of_other_tool(entry, live) for entry in entries)


def _is_of_other_tool(entry: Raw, live: Raw) -> bool:
    manager, meta = entry.get("manager"), live["metadata"]
    if entry.get("subresource"):
        return False
    if manager in ARGO_MANAGERS:
        return not has_owner(live)
    if manager == FLUX_MANAGER:  # the label of an earlier Component stays when Flux gets the object back
        return not has_owner(live) or FLUX_NAME_LABEL in (meta.get("labels") or {})
    return manager in HELM_MANAGERS and RELEASE_NAME in (meta.get("annotations") or {})


def foreign_metadata(
    live: Raw, part: str, instructions: tuple[str, ...], manifest: Raw | None = None
) -> dict[str, str]:
    """Returns the protections and instructions among the `labels` or `annotations` that an update must keep.

    In a takeover, an instruction of the other tool that the manifest has too belongs to the manifest from then on.
    """
    values, kept = live["metadata"].get(part) or {}, {}
    for name, value in values.items():
        protects = is_protection(part, name, value)
        if protects or name.startswith(instructions):
            managers = {entry.get("manager") for entry in entries_with(live, "metadata", part, name)}
            tools = {FLUX_MANAGER, *ARGO_MANAGERS} if protects else set()
            if not protects and manifest and name in manifest["metadata"][part]:
                tools = set(TOOL_MANAGERS)
            if not managers or managers - tools - {SAP_OPERATOR_NAME}:
                kept[name] = value
    return kept


def is_controller(entry: Raw) -> bool:
    """Guesses whether a manager is a controller: it applies server-side, uses a subresource, or has a telling name."""
    manager = str(entry.get("manager", ""))
    if manager == SAP_OPERATOR_NAME or manager.startswith(KUBECTL_PREFIX):
        return False
    return entry.get("operation") == "Apply" or bool(entry.get("subresource") or _CONTROLLER_MANAGERS.search(manager))


def has_manual_instructions(live: Raw, instructions: tuple[str, ...]) -> bool:
    """Says whether a person has given the object an instruction, which a new object would lack."""
    names = ((part, name) for part in _PARTS for name in live["metadata"].get(part) or ())
    given = ((part, name) for part, name in names if name.startswith(instructions))
    entries = (entry for part, name in given for entry in entries_with(live, "metadata", part, name))
    return any(entry.get("manager") != SAP_OPERATOR_NAME and not is_controller(entry) for entry in entries)


def entries_of(manager: str, live: Raw) -> list[Raw]:
    return [entry for entry in live["metadata"].get("managedFields") or () if entry.get("manager") == manager]


def own_metadata(live: Raw, part: str) -> set[str]:
    """Returns the names of the `labels` or `annotations` that the operator has written."""
    entries = entries_of(SAP_OPERATOR_NAME, live)
    return {step.removeprefix("f:") for entry in entries for step in _fields_at(entry, "metadata", part)}


def entries_with(live: Raw, *path: str) -> list[Raw]:
    """Returns the entries of the managers that own this field."""
    steps = [f"f:{name}" for name in path]
    entries = live["metadata"].get("managedFields") or ()
    return [entry for entry in entries if dig(entry, "fieldsV1", *steps) is not None]


def is_protection(part: str, name: str, value: str) -> bool:
    """Says whether this label or annotation keeps a Component from deleting its object."""
    if name not in (DELETE_POLICY, *PROTECTING_KEYS):
        return False
    obj = {"metadata": {part: {name: value}}}
    confirms = any(requires_confirmation(obj, deleting) for deleting in (False, True))
    return confirms or has_keep_policy(obj)


def reclaim_fields(live: Raw, dependent: Dependent) -> list[Raw] | None:
    """Returns the new `managedFields`, or None if nothing must be taken over."""
    entries = live["metadata"].get("managedFields") or []
    if is_managed_by_other_tool(live):
        entries = _preserve_scale_and_restart(entries, live)
    reclaimed = [entry for entry in entries if _should_reclaim(entry, dependent, live)]
    if not reclaimed:
        return None
    own = next((entry for entry in entries if is_own_entry(entry)), None)
    fields = _fields_at(own or {})
    for entry in reclaimed:
        fields = merge_fields(fields, without_empty_metadata(_fields_at(entry)))
    if live.get("kind") == "Secret" and "f:stringData" in fields:  # what an apply has put there is stored in `data`
        string_data = fields["f:stringData"]
        other_fields = {name: value for name, value in fields.items() if value is not string_data}
        fields = merge_fields(other_fields, {"f:data": string_data})
    merged = {**(own or reclaimed[-1]), "manager": SAP_OPERATOR_NAME, "operation": "Apply", "fieldsV1": fields}
    others = [entry for entry in entries if entry is not own and entry not in reclaimed]
    return [merged, *_with_protection(others, reclaimed[-1], live, dependent)]


def _with_protection(entries: list[Raw], template: Raw, live: Raw, dependent: Dependent) -> list[Raw]:
    """Gives the fields that must stay a second manager, because an apply removes no field that is shared."""
    kept = {f"f:{part}": foreign_metadata(live, part, dependent.instructions, dependent.body) for part in _PARTS}
    metadata: Raw = {part: {f"f:{name}": {} for name in names} for part, names in kept.items() if names}
    parts = {"f:metadata": metadata, "f:data": added_secret_keys(live, dependent.body), "f:spec": _restart_fields(live)}
    if not (protected := {step: fields for step, fields in parts.items() if fields}):
        return entries
    earlier = [entry for entry in entries if entry.get("manager") == PROTECTION_MANAGER]
    owned = reduce(merge_fields, map(_fields_at, earlier), protected)
    protecting = {**template, "manager": PROTECTION_MANAGER, "operation": "Update", "fieldsV1": owned}
    return [*(entry for entry in entries if entry not in earlier), protecting]


def _restart_fields(live: Raw) -> Raw:
    """Returns what `kubectl rollout restart` has set in the spec. The same manager's `paused` is not kept."""
    entries = entries_of(ROLLOUT_MANAGER, live)
    return next(({"f:template": fields} for entry in entries if (fields := _fields_at(entry, "spec", "template"))), {})


def added_secret_keys(live: Raw, manifest: Raw) -> Raw:
    """Returns the fields of the keys that kubectl has added to a Secret, which may be their only copy."""
    entries = (live["metadata"].get("managedFields") or ()) if Key.of(manifest)[:2] == SECRET else ()
    of_kubectl = [entry for entry in entries if str(entry.get("manager", "")).startswith(KUBECTL_PREFIX)]
    wanted = {f"f:{name}" for part in _SECRET_PARTS for name in dict_at(manifest, part)}
    written = (step for entry in of_kubectl for part in _SECRET_PARTS for step in _fields_at(entry, part))
    return {step: {} for step in written if step != "." and step not in wanted}


def _preserve_scale_and_restart(entries: list[Raw], live: Raw) -> list[Raw]:
    """Renames the managers of kubectl whose fields the operator would reset, which would stop or restart Pods."""

    def is_preserved(entry: Raw) -> bool:
        manager = str(entry.get("manager", ""))
        scales = entry.get("subresource") == "scale"
        return manager == ROLLOUT_MANAGER or (manager.startswith(KUBECTL_PREFIX) and scales)

    renamed = [entry | {"manager": PRE_TAKEOVER_MANAGER} if is_preserved(entry) else entry for entry in entries]
    spec = live.get("spec")
    if isinstance(spec, dict) and spec.get("replicas") == 0 and not entries_with(live, "spec", "replicas"):
        # Scaling to zero leaves the field without a manager.
        scale = {"manager": PRE_TAKEOVER_MANAGER, "operation": "Update", "subresource": "scale"}
        renamed.append(entries[0] | scale | {"fieldsV1": {"f:spec": {"f:replicas": {}}}})
    return renamed


def without_empty_metadata(fields: Raw) -> Raw:
    """Drops the empty `metadata` that Flux applies in templates. Owning it would remove a Job's generated labels."""
    steps = (step for step in fields if step != "f:metadata" or fields[step].keys() - {".", "f:creationTimestamp"})
    return {step: without_empty_metadata(fields[step]) for step in steps}


def _fields_at(entry: Raw, *path: str) -> Raw:
    """Returns the fields of the entry below this path."""
    return dict_at(entry, "fieldsV1", *(f"f:{name}" for name in path))


def is_own_entry(entry: Raw) -> bool:
    is_own_apply = entry.get("manager") == SAP_OPERATOR_NAME and entry.get("operation") == "Apply"
    return is_own_apply and not entry.get("subresource")


def _should_reclaim(entry: Raw, dependent: Dependent, live: Raw) -> bool:
    manager = str(entry.get("manager", ""))
    if entry.get("subresource") or is_own_entry(entry):
        return False
    if manager == SAP_OPERATOR_NAME or _is_of_other_tool(entry, live):
        return True
    if manager in ARGO_MANAGERS:
        # The object was adopted with these fields. Only a new manifest may remove them.
        return reclaims_from_kubectl(dependent.update) and applied_digest(live) != dependent.digest
    return reclaims_from_kubectl(dependent.update) and manager.startswith(KUBECTL_PREFIX)


def reclaims_from_kubectl(policy: UpdatePolicy | None) -> bool:
    """Says whether an apply takes over the fields of kubectl, and so removes those that the manifest lacks."""
    return policy is not UpdatePolicy.SSA_MERGE


def merge_fields(left: Raw, right: Raw) -> Raw:
    """Merges two sets of fields. In `fieldsV1`, a field is a key, and its value has the fields below it."""
    return {**left, **{key: merge_fields(left.get(key) or {}, children) for key, children in right.items()}}


def merged_fields(entries: Iterable[Raw]) -> Raw | None:
    sets: list[Raw] = [entry["fieldsV1"] for entry in entries if entry.get("fieldsV1")]
    return reduce(merge_fields, sets) if sets else None


def item_keys(item: Any, steps: Iterable[str]) -> Iterator[tuple[str, Raw]]:
    """Yields the steps of `fieldsV1` that name a list item, with their keys. The item may lack a key with a default."""
    for step in steps if isinstance(item, dict) else ():
        key = json.loads(step[2:]) if step.startswith("k:") else {}
        if key and all(item.get(name, value) == value for name, value in key.items()):
            yield step, key


def without_reclaimed(applied: Raw, remaining: Sequence[Raw]) -> Raw:
    """Removes from the result of an apply all fields that are owned only by managers that are not in `remaining`.

    This predicts an update that reclaims fields. It needs two writes, and a second dry run would not see the first.
    """
    ids = {_manager_id(entry) for entry in remaining}
    entries = applied["metadata"].get("managedFields") or ()
    lost_sets = [without_empty_metadata(item.get("fieldsV1") or {}) for item in entries if _manager_id(item) not in ids]
    kept_sets = [entry.get("fieldsV1") or {} for entry in entries if _manager_id(entry) in ids]
    preserving = (PROTECTION_MANAGER, PRE_TAKEOVER_MANAGER)
    kept_sets += [entry["fieldsV1"] for entry in remaining if entry.get("manager") in preserving]
    return dict(_prune_fields(applied, lost_sets, kept_sets))


def _manager_id(entry: Raw) -> tuple[object, ...]:
    return entry.get("manager"), entry.get("operation"), entry.get("subresource")


def _prune_fields(value: Any, lost_sets: list[Raw], kept_sets: list[Raw]) -> Any:
    if not any(lost_sets) or not isinstance(value, dict | list):
        return value
    result = {}
    for name, member in value.items() if isinstance(value, dict) else enumerate(value):
        lost, retained = (
            [subtree for fields in sets for step, subtree in fields.items() if _matches_member(step, name, member)]
            for sets in (lost_sets, kept_sets)
        )
        if retained or not any(not subtree or "." in subtree for subtree in lost):
            result[name] = _prune_fields(member, lost, retained)
    return result if isinstance(value, dict) else list(result.values())


def _matches_member(step: str, name: str | int, member: Any) -> bool:
    """Says whether a key of `fieldsV1` means this member: by its name (f), its key fields (k) or its value (v)."""
    kind, _, text = step.partition(":")
    if kind == "k":
        return isinstance(member, dict) and all(member.get(key) == value for key, value in json.loads(text).items())
    return bool(member == json.loads(text)) if kind == "v" else (kind, text) == ("f", name)
