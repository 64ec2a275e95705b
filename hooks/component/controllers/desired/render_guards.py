"""Blocks pruning and overwriting when a valid render may be incomplete, or would change generated values.

Without a fingerprint, a second render with another seed shows which fields are generated, and these must agree with the
live objects.
"""

from __future__ import annotations

from collections.abc import Container, Mapping, Sequence
from typing import Any

from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.common.kube_types.results import KubeFailure
from hooks.common.text import list_first
from hooks.component.controllers.desired.passwords import with_string_data_encoded
from hooks.component.controllers.desired.random_seed import NEW_KEY
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.confirmation import Confirmation
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model import remedies
from hooks.component.model.faults import Fault, refused
from hooks.component.model.kinds import CRD
from hooks.component.model.messages import explain
from hooks.component.model.names import DIGEST
from hooks.component.model.status import Item, Key
from hooks.component.names import KEY_SECRET
from hooks.component.render.process import RenderResult
from hooks.kube.dynamic import ClusterClient


def check_complete(
    component: Component,
    rendered: RenderResult,
    desired: Mapping[Key, Dependent],
    hook_names: Container[tuple[str, str]],
) -> Fault | None:
    """Refuses a source without manifests, and changes that may be caused by an unavailable API group."""
    needed = [item for item in component.status.inventory if item.is_needed]
    dropped = [item for item in needed if item.key not in desired and (item.kind, item.name) not in hook_names]
    # A chart without templates still has its folder crds.
    if rendered.blank and any(not desired or item.key[:2] != CRD for item in dropped):
        written = sorted((item.key, str(item.lastAppliedAt)) for item in dropped)
        confirmation = Confirmation("empty", [component.uid, component.status.lastAppliedRevision, written])
        if not confirmation.is_given(component):
            path = component.spec.path if component.spec else None
            subject = f'spec.path "{path}" of the source' if path else "the source"
            cause = f"{subject} has no manifest, so {_format_keys(dropped)} would be removed"
            confirm = confirmation.advise(component, remedies.CONFIRM_DELETION, objects="the objects")
            return refused(explain(cause, component.advisor.for_component(remedies.RESTORE_FILES), confirm))
    changed = [item for item in needed if item.key in desired and desired[item.key].digest != item.digest]
    if rendered.unavailable and (dropped or changed):
        return refused(
            "the templates use the list of available APIs, which is incomplete while "
            f"{list_first(rendered.unavailable)} is down. Applying them now would remove or change "
            f"{_format_keys([*dropped, *changed])}: repair or delete the APIService"
        )
    return None


def find_unknown_seed_objects(component: Component, desired: Mapping[Key, Dependent]) -> list[Dependent]:
    """Returns the dependents that may hold values from another seed, given that the status has no fingerprint.

    The fingerprint is missing after a restore, and if the key was lost before the status had this field.
    """
    status, meta = component.status, component.raw["metadata"]
    created = component.created
    records = {item.key: item for item in status.inventory}
    applied = status.appliedGeneration, status.lastAppliedDigest
    edited = applied != (meta.get("generation"), status.lastAttemptedDigest)

    def is_expected_change(dependent: Dependent, item: Item | None) -> bool:
        """True if the object is unchanged or was edited, or if SAP's operator regenerated its values in each pass."""
        if item is None:
            return False
        restored = created and item.lastAppliedAt and item.lastAppliedAt < created
        return item.digest == dependent.digest or bool(status.releaseService) or (edited and not restored)

    return [dependent for key, dependent in desired.items() if not is_expected_change(dependent, records.get(key))]


async def check_overwrites(
    component: Component,
    dependents: Sequence[Dependent],
    reseeded: Mapping[Key, Dependent],
    client: ClusterClient,
    deadline: Deadline,
) -> Fault | KubeFailure | None:
    """Refuses to replace a live value with a generated one. `reseeded` are the objects rendered with another seed."""
    resources = await client.resources(deadline)
    if isinstance(resources, KubeFailure):
        return resources
    at_risk: dict[Key, Raw] = {}
    for dependent in (dependent for dependent in dependents if not dependent.create_only):
        key, body = dependent.key, _lasting_fields(dependent.body)
        other_body = _lasting_fields(variant.body) if (variant := reseeded.get(key)) else None
        if body != other_body and (resource := resources.find_any_version(key.group, key.kind, dependent.version)):
            live = await client.get(resource, key.namespace, key.name, deadline)
            if isinstance(live, KubeFailure):
                return live
            if live and _would_overwrite(body, other_body, live):
                at_risk[key] = live["metadata"]
    versions = sorted((meta["uid"], (meta.get("annotations") or {}).get(DIGEST, "")) for meta in at_risk.values())
    confirmation = Confirmation(NEW_KEY, versions)
    if not at_risk or confirmation.is_given(component):
        return None
    message = explain(
        f"newly generated values would overwrite those in {list_first([str(key) for key in at_risk])}",
        component.advisor.for_component(remedies.PASS_VALUES),
        component.advisor.for_component(remedies.RESTORE_FINGERPRINT, secret=KEY_SECRET),
        confirmation.advise(component, remedies.CONFIRM_NEW_VALUES),
    )
    return refused(message)


def _lasting_fields(body: Raw) -> Raw:
    """Leaves out the metadata of a Pod template. A random value there, such as a checksum, only restarts the Pods."""
    if template := dict_at(body, "spec", "template"):
        return body | {"spec": body["spec"] | {"template": template | {"metadata": None}}}
    return with_string_data_encoded(body)


def _would_overwrite(wanted: Any, reseeded: Any, live: Any) -> bool:
    """Says whether a value that depends on the seed differs from the value in the live object."""
    if wanted == reseeded or live is None:
        return False
    if not isinstance(wanted, dict | list):
        return bool(wanted != live)
    other_fields, live_fields = _children(reseeded), _children(live)
    fields = _children(wanted).items()
    return any(_would_overwrite(value, other_fields.get(name), live_fields.get(name)) for name, value in fields)


def _children(value: Any) -> dict[Any, Any]:
    return value if isinstance(value, dict) else dict(enumerate(value)) if isinstance(value, list) else {}


def _format_keys(items: Sequence[Item]) -> str:
    return list_first([str(item.key) for item in items])
