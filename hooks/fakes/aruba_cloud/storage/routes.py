"""Collections of the storage service (api §8.8, §8.11, §8.12)."""

from hooks.fakes.aruba_cloud.collection import Collection
from hooks.fakes.aruba_cloud.storage.backup import BackupRules
from hooks.fakes.aruba_cloud.storage.restore import RestoreRules
from hooks.fakes.aruba_cloud.storage.snapshot import SnapshotRules
from hooks.fakes.aruba_cloud.storage.volume import VolumeRules
from hooks.fakes.aruba_cloud.world import World


def collections(world: World) -> list[Collection]:
    return [Collection(world, rules) for rules in (VolumeRules(), SnapshotRules(), BackupRules(), RestoreRules())]
