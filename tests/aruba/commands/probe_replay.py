from __future__ import annotations

import json
from pathlib import Path

from hooks.cli.commands.probe.findings import ASSUMPTIONS
from hooks.cli.commands.probe.optional_trials import TRIALS
from tests.support.probing import (
    MANAGED_ASSUMPTIONS,
    MANAGED_QUIRKS,
    TRIAL_ASSUMPTIONS,
    TRIAL_QUIRKS,
    ProbedCloud,
    assumptions_with,
)

QUIRKS = [
    ("list-tags", {"listsOmitTags": True}),
    # The content of `networkInterfaces` of a server, which by default has none.
    *(("interfaces", {"serverInterfaces": value}) for value in ("withSubnet", "empty", "noSubnet")),
    # What `linkedResources` of a server lacks.
    *(("server-links", {"serverLinks": value}) for value in ("noGroups", "noVolumes", "noAddress", "empty", "null")),
    ("server-list", {"thinServerList": True}),  # a listed server shows no interfaces and no links
    *(("back-links", {"backLinks": value}) for value in ("empty", "null")),  # attachments do not name their servers
    ("copy-links", {"volumeLinksCopies": True}),  # a volume links to its snapshots and backups
    ("portless", {"portlessRules": "null"}),  # the `port` of ANY and ICMP rules
    ("create-tags", {"rejectTags": True}),  # a POST with tags returns 400
    *(("create-response", {"thinCreate": value}) for value in ("noBody", "204")),  # a create returns no body
    ("list-lag", {"listLag": 20.0}),  # seconds until a new resource is listed
    ("read-lag", {"readLag": 20.0}),  # seconds in which a new resource returns 404
    ("empty-project", {"projectPreset": True}),  # a new project has a VPC, a subnet and a security group
    ("default-vpc", {"firstVpcDefault": True}),
    ("default-subnet", {"firstSubnetDefault": True}),
    ("default-securitygroup", {"firstGroupDefault": True}),
    ("basic-range", {"basicKeepsRange": True}),  # a Basic subnet gets the range of its request
    ("same-name", {"uniqueNames": False}),
    ("same-port", {"oneRulePerPort": True}),  # a second rule for a port is refused, whatever its target
    ("put-dhcp", {"putIgnoresDhcp": True}),
    *(("deleted-read", {"deletedRead": code}) for code in (400, 403)),  # a GET of a deleted resource, instead of 404
    ("deleted-list", {"deletedListed": True}),
    ("late-active", {"earlyActive": True}),  # a server shows Active once while it is still in creation
    ("user-data", {"plainUserData": True}),  # user data in base64 does not run
    ("second-associate", {"refuseSecondAssociate": True}),  # 400 for a subnet or group that the server has
    ("incremental", {"incrementalNeedsFull": True}),  # an Incremental backup is refused without a Full one
    *(("patch-resize", {"serverResize": value}) for value in ("ignored", "refused")),
]
"""A key of ASSUMPTIONS, and a quirk that contradicts it. hooks/fakes/aruba_cloud/quirks.py defines the quirks."""
DATA_QUIRKS = [
    # In these names, "takes" means that deleting the first resource also deletes the second.
    *(("--billable", "volumes-stay", {"serverTakesVolumes": value}) for value in ("boot", "all")),
    ("--billable", "boot-reuse", {"bootVolumeOnce": True}),  # no second server may boot from a volume
    ("--billable", "backup-stays", {"volumeTakesBackups": True}),
    ("--billable", "volume-grows", {"volumeGrowth": "ignored"}),
    ("--trial=restore", "volume-grows", {"volumeGrowth": "refused"}),
    ("--trial=restore", "incremental-stays", {"fullBackupTakesIncrementals": True}),
    ("--trial=restore", "incremental-stays", {"incrementalRestoreNeedsFull": True}),
    ("--trial=database-backup", "database-backup-stays", {"databaseTakesBackups": True}),
    ("--trial=database-backup", "database-backup-stays", {"dbaasTakesBackups": True}),
    ("--trial=database-backup", "database-download-stays", {"backupLinkNeedsDbaas": True}),  # 404 without the DBaaS
    # A restore deletes the databases that are newer than the backup.
    ("--trial=database-restore", "database-restore-scope", {"restoreOverwritesAll": True}),
    ("--trial=registry", "registry-volume-stays", {"registryTakesVolume": True}),
    ("--managed", "put-harmless", {"putResetsDatabases": True}),  # a PUT deletes the databases and users
    ("--managed", "cluster-volumes-stay", {"clusterVolume": "deleted"}),  # a KaaS is deleted with the volume of a PVC
]
"""The option of `probe`, the assumption, and a quirk that destroys data or keeps a volume from growing."""


async def replay_report(report, folder: Path) -> None:
    """Probes a simulator that has the quirks of the report, and asserts that it shows all that the report shows."""
    # An older report may have assumptions that the operator no longer makes.
    contradicted = {key: seen for key, seen in assumptions_with(report, "contradicted").items() if key in ASSUMPTIONS}
    replay = ProbedCloud(folder)
    for key, observation in contradicted.items():
        quirks = [quirk for *_, known, quirk in QUIRKS + MANAGED_QUIRKS + TRIAL_QUIRKS + DATA_QUIRKS if known == key]
        assert quirks, f"the simulator has no quirk for {key}: {report['assumptions'][key]}"
        await replay.set_quirks(next((quirk for quirk in quirks if str(*quirk.values()) in observation), quirks[0]))
    tried = report["assumptions"].keys() - assumptions_with(report, "not tried").keys()
    options = ["--billable", *(["--managed"] if MANAGED_ASSUMPTIONS & tried else [])]
    await replay.probe(*options, *(["--trial", *TRIALS] if TRIAL_ASSUMPTIONS & tried else []))
    replayed = json.loads(replay.report.read_text())
    reproduced = {(failure["step"], failure["problem"]) for failure in replayed["failures"]}
    for failure in report.get("failures", ()):
        message = f"the simulator does not reproduce {json.dumps(failure, indent=1, ensure_ascii=False)}"
        assert (failure["step"], failure["problem"]) in reproduced, message
    for need in report["needs"]:
        assert need["verdict"] != "contradicted" or need in replayed["needs"], f"the simulator does not lack {need}"
    assert replay.assumptions_with("contradicted").keys() & report["assumptions"].keys() == contradicted.keys()
    for name, shapes in report["responses"].items():
        assert member_paths(shapes) <= member_paths(replayed["responses"].get(name, [])), name


def member_paths(shapes, path: str = "") -> set[str]:
    """Returns the dotted paths of all members of these JSON values."""
    if isinstance(shapes, list):
        return {member for item in shapes for member in member_paths(item, path)}
    if isinstance(shapes, dict):
        return {member for name, item in shapes.items() for member in member_paths(item, f"{path}.{name}")} | {path}
    return {path}
