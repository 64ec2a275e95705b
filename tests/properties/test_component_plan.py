"""`plan_waves` keeps the promise of inventory §1 for random manifests and live objects.

A *dependent* is an object that a Component applies, and the *inventory* in its status has a *record* for each.
Dependents are applied in *waves*, by their apply-order. One with a purge-order is deleted again after it has completed.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from hypothesis import given, settings
from hypothesis import strategies as st

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.applying.waves import plan_waves
from hooks.component.engine.decide.pruning.late_creates import (
    SETTLE_TIME,  # how long an abandoned pass's write can take
)
from hooks.component.engine.decide.steps import Plan, Snapshot, Step, WriteAction
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.owners import has_owner, is_owned_by, owner_id
from hooks.component.model.policies import AdoptionPolicy
from hooks.component.model.status import Item, Phase
from tests.support.time import EPOCH
from tests.unit.component.engine.manifests import (
    applied_object,
    config_map,
    crd,
    inventory_entry,
    manifest,
    valid_dependents,
    widget,
)

OWNER, OTHER = owner_id("cluster", "home", "app"), owner_id("cluster", "home", "other")  # two Components
WAVE_NUMBERS = st.sampled_from(("0", "1", "2"))  # also used as arbitrary data
PHASES_WITHOUT_PURGE = (Phase.SCHEDULED_FOR_APPLICATION, Phase.CREATING, Phase.UPDATING, Phase.READY)
MAX_PASSES = 20
"""More passes than any generated set of dependents needs."""


@st.composite
def dependent_sets(draw: st.DrawFn) -> tuple[Dependent, ...]:
    """Returns a valid set of dependents with random policies and waves."""
    found = []
    for name in draw(st.sets(st.sampled_from("abc"))):
        policies = {
            "apply_order": draw(WAVE_NUMBERS),
            "delete_order": "-" + draw(WAVE_NUMBERS),
            "adoption_policy": draw(st.sampled_from(("never", "if-unowned", "always"))),
            "update_policy": draw(st.sampled_from(("replace", "recreate", "ssa-merge", "ssa-override"))),
            "delete_policy": draw(st.sampled_from(("delete", "delete", "orphan"))),
            "reconcile_policy": draw(st.sampled_from(("once", "on-object-change"))),
        }
        purged = {"purge_order": draw(WAVE_NUMBERS)} if draw(st.booleans()) else {}
        found.append(config_map(name, **policies, **purged, data={"value": draw(WAVE_NUMBERS)}))
    if draw(st.booleans()):
        found += [crd(), widget()]
    if draw(st.booleans()):
        found += [manifest("Namespace", "inner"), config_map("d", namespace="inner")]
    return valid_dependents(*found)


@st.composite
def inventories_with_snapshots(draw: st.DrawFn) -> tuple[tuple[Item, ...], Snapshot]:
    """Returns an inventory from earlier manifests, and a `Snapshot` of the desired objects and arbitrary live ones."""
    before = {item.key: item for item in draw(dependent_sets())}
    wanted = {item.key: item for item in draw(st.one_of(dependent_sets(), st.just(())))}
    inventory, live = [], {}
    for key, dependent in (wanted | before).items():
        if key in before and draw(st.integers(0, 5)):  # most earlier objects have a record
            seconds = draw(st.sampled_from((None, None, 0, 2, 10)))  # for how long nothing has needed the object
            phases = PHASES_WITHOUT_PURGE if dependent.purge_order is None else tuple(Phase)
            changes = {
                "phase": draw(st.sampled_from(phases)),
                "lastAppliedAt": draw(st.sampled_from((None, EPOCH))),
                "since": None if seconds is None else EPOCH - timedelta(seconds=seconds),
            }
            inventory.append(inventory_entry(dependent).model_copy(update=changes))
        # None: no live object; "nobody": one without an owner label.
        owner = draw(st.sampled_from((None, None, OWNER, OWNER, OTHER, "nobody")))
        if owner is not None:
            found = applied_object(dependent, OWNER if owner == "nobody" else owner)
            live[key] = _as_stored(dependent.body if owner == "nobody" else found)
    deleting = not wanted and draw(st.booleans())
    return tuple(inventory), Snapshot(wanted, live, OWNER, deleting, additional_types=(), now=EPOCH)


@settings(max_examples=400)
@given(inventories_with_snapshots())
def test_planning_ends_and_writes_only_recorded_objects_and_deletes_only_owned_objects(
    situation: tuple[tuple[Item, ...], Snapshot],
) -> None:
    inventory, view = situation
    for _ in range(MAX_PASSES):
        planned = _run_pass(inventory, view)
        if planned.faults or (planned.done and planned.inventory == inventory):  # blocked, or finished
            break
        inventory, view = planned.inventory, view._replace(now=view.now + SETTLE_TIME)
    else:
        raise AssertionError(f"no end: {planned}")
    if planned.done:
        assert {item.key for item in inventory} == view.dependents.keys()
        purged = {item.key for item in inventory if item.phase is Phase.COMPLETED}
        assert view.dependents.keys() - purged <= view.live.keys()


def _run_pass(inventory: tuple[Item, ...], view: Snapshot) -> Plan:
    """Plans and performs steps in turn, as `Rollout.apply_waves` does, and changes `view.live`."""
    recorded = {item.key for item in inventory if item.since is None}  # records of objects that are still needed
    while (planned := plan_waves(inventory, view)).steps:
        _check_steps(planned.steps, recorded, {item.key for item in inventory if item.lastAppliedAt}, view)
        written_items = {step.item.key: _apply_step(step, view.live) for step in planned.steps}
        inventory = tuple(written_items.get(item.key, item) for item in planned.inventory)
    return planned


def _check_steps(steps: Sequence[Step], recorded: set[Key], applied: set[Key], view: Snapshot) -> None:
    for step in steps:
        live = view.live.get(step.item.key)
        if step.action is WriteAction.RELEASE:  # removes the operator's finalizer, which has the name of SAP's
            assert live is not None
            assert SAP_OPERATOR_NAME in live["metadata"]["finalizers"]
        elif step.action is WriteAction.DELETE:
            assert live is not None
            assert is_owned_by(live, view.owner)
        else:
            assert step.item.key in recorded
            ours = live is None or is_owned_by(live, view.owner) or (step.item.key in applied and not has_owner(live))
            assert ours or step.item.adoptionPolicy is not AdoptionPolicy.NEVER


def _apply_step(step: Step, live: dict[Key, Raw]) -> Item:
    """Changes the live object as the API server does. A CRD with our finalizer is kept until that is removed."""
    key = step.item.key
    if step.dependent is not None and step.action in (WriteAction.CREATE, WriteAction.UPDATE):
        live[key] = _as_stored(applied_object(step.dependent, OWNER))
    elif step.action is WriteAction.DELETE and SAP_OPERATOR_NAME in (live[key]["metadata"].get("finalizers") or ()):
        live[key] = {**live[key], "metadata": {**live[key]["metadata"], "deletionTimestamp": "2026-07-01T08:00:00Z"}}
    elif step.action is WriteAction.RELEASE and not live[key]["metadata"].get("deletionTimestamp"):
        live[key] = {**live[key], "metadata": {**live[key]["metadata"], "finalizers": []}}
    else:
        del live[key]
    return step.item


def _as_stored(found: Raw) -> Raw:
    """Adds what the API server adds: a UID, and the status of an established CRD."""
    found = {**found, "metadata": {**found["metadata"], "uid": f"uid-{found['metadata']['name']}"}}
    if found["kind"] != "CustomResourceDefinition":
        return found
    conditions = [{"type": name, "status": "True"} for name in ("Established", "NamesAccepted")]
    return {
        **found,
        "metadata": {**found["metadata"], "finalizers": [SAP_OPERATOR_NAME]},
        "status": {"conditions": conditions},
    }
