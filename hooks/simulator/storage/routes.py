"""Collections of the storage service (api §8.8, §8.11, §8.12)."""

from __future__ import annotations

from hooks.simulator.collection import Collection
from hooks.simulator.storage.backup import BackupRules
from hooks.simulator.storage.restore import RestoreRules
from hooks.simulator.storage.snapshot import SnapshotRules
from hooks.simulator.storage.volume import VolumeRules
from hooks.simulator.world import World


def collections(world: World) -> list[Collection]:
    return [Collection(world, rules) for rules in (VolumeRules(), SnapshotRules(), BackupRules(), RestoreRules())]
