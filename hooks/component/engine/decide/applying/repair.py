"""Decides how missing objects of the running version come back while an upgrade cannot start."""

from collections.abc import Sequence

from hooks.component.engine.decide.applying.object_steps import ObjectPlanner
from hooks.component.engine.decide.order import apply_key
from hooks.component.engine.decide.steps import Plan, Snapshot
from hooks.component.model.status import Item


def plan_repair(records: Sequence[Item], snapshot: Snapshot) -> Plan:
    """Returns the creation of the first missing wave. It waits for none, because the rest of the version is running."""
    return _RepairPlanner({item.key: item for item in records}, snapshot).plan()


class _RepairPlanner(ObjectPlanner):
    def plan(self) -> Plan:
        snapshot = self._snapshot
        missing = [obj for key, obj in snapshot.dependents.items() if key not in snapshot.live]
        waves = {obj.key: apply_key(obj, self._managed_types) for obj in missing}
        first = min(((wave.order, wave.stage) for wave in waves.values()), default=None)
        for obj in sorted(missing, key=lambda obj: waves[obj.key]):
            if (waves[obj.key].order, waves[obj.key].stage) == first:
                self._plan_kept(obj)
        return self.build()
