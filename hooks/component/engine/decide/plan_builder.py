"""The base class of the planners in `applying.waves` and `pruning.planner`."""

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.order import delete_key
from hooks.component.engine.decide.steps import Plan, Snapshot, Step, WriteAction
from hooks.component.model.status import Item, Phase, Readiness


class PlanBuilder:
    """Collects the steps of one plan, and keeps the given records up to date."""

    def __init__(self, records: dict[Key, Item], snapshot: Snapshot) -> None:
        self._records = records
        self._snapshot = snapshot
        self._steps: list[Step] = []
        self._waits: list[Message] = []
        self._faults: list[Message] = []
        self.remarks: list[Message] = []
        defined = (managed for item in records.values() for managed in item.managedTypes)
        self._managed_types = (*snapshot.additional_types, *defined)

    def build(self, store: bool = False) -> Plan:
        items = sorted(self._records.values(), key=lambda item: delete_key(item, self._managed_types))
        steps = () if self._faults else tuple(self._steps)
        waits, faults, remarks = tuple(self._waits), tuple(self._faults), tuple(self.remarks)
        return Plan(tuple(items), steps, waits=waits, faults=faults, must_store=store, remarks=remarks)

    @property
    def _has_work(self) -> bool:
        return bool(self._steps or self._waits or self._faults)

    def _remove_finalizer(self, item: Item, live: Raw) -> None:
        self._steps.append(Step(WriteAction.RELEASE, item, delete_key(item, ()).priority, live=live))

    def _patch_metadata(self, item: Item, live: Raw, patch: Raw) -> None:
        self._steps.append(
            Step(WriteAction.PATCH_METADATA, item, delete_key(item, ()).priority, live=live, metadata_patch=patch)
        )

    def _delete(self, item: Item, phase: Phase, live: Raw) -> None:
        deleting = item.model_copy(update={"phase": phase, "status": Readiness.TERMINATING})
        self._steps.append(Step(WriteAction.DELETE, deleting, delete_key(item, ()).priority, live=live))

    def _update_record(self, key: Key, **changes: object) -> None:
        item = self._records[key]
        if any(getattr(item, name) != value for name, value in changes.items()):
            self._records[key] = item.model_copy(update=changes)
