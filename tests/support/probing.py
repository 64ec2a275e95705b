"""A simulated account for the command `probe`, and the quirks that contradict its assumptions."""

from __future__ import annotations

import asyncio
import json
from argparse import ArgumentParser
from pathlib import Path

from hooks.aruba.settings import Settings
from hooks.cli.commands import probe
from hooks.cli.commands.probe.findings import ASSUMPTIONS
from hooks.cli.usage import usage_of
from hooks.common.http import AsyncClient
from hooks.fakes.aruba_cloud import ADMIN_PATH, FAST, Simulator
from hooks.fakes.loopback import Loopback
from tests.support.time import LoopClock
from tests.support.types import Object

ENVIRON = {
    "ARUBA_API_GATEWAY": "http://cloud.test",
    "ARUBA_KEYCLOAK_URL": "http://cloud.test/auth",
    "ARUBA_CLIENT_ID": "aruba-local",
    "ARUBA_CLIENT_SECRET": "aruba-local-secret",
}
MANAGED_QUIRKS = [
    ("dbaas-network", {"hiddenNetworking": True}),  # a DBaaS shows neither `networking` nor links
    # The form of `creationDate` of databases, users and grants.
    *(("date-form", {"flatDates": value}) for value in ("seconds", "noZone", "null")),
    ("users-lag", {"usersLag": 700.0}),  # seconds in which a new DBaaS calls every password too weak
    ("password-form", {"plainPasswords": True}),  # a password is not decoded from base64
    *(("password-call", {"noPasswordCall": code}) for code in (404, 405)),  # every change of a password fails
    ("password-quoted", {"refusalQuotesPassword": True}),  # the error for a refused password contains it
    # The response to the create of a database, user or grant that exists, instead of 400.
    *(("second-create", {"secondCreate": code}) for code in (201, 409)),
    ("hyphens", {"hyphensAllowed": True}),
    ("name-case", {"namesIgnoreCase": True}),
    ("grants-hold", {"grantsGoAlong": True}),  # a database or user is deleted with its grants
    ("put-size", {"sizeOptional": True}),  # a PUT of a DBaaS without `storage` keeps the size
    ("put-omits", {"putResetsOmitted": True}),  # a PUT resets the optional settings that it omits
    *(
        (f"dbaas-{name}", {f"{name}Change": answer})
        for name in ("flavor", "address", "billing")
        for answer in ("refused", "ignored")
    ),
    ("cluster-details", {"thinCluster": True}),  # a KaaS shows no management IP, pod range, or subnet and group names
    ("cluster-pools", {"poolsMisnamed": True}),  # responses have `nodesPool` instead of `nodePools`
    ("put-pools", {"putKeepsPools": True}),  # a node pool that a PUT omits is kept
    ("kubeconfig-form", {"kubeconfigForm": "plain"}),  # not in base64
    ("kubeconfig-login", {"kubeconfigForm": "exec"}),  # it names a program instead of a token
    ("cluster-leftovers", {"clusterLeavesVolume": True}),  # a deleted KaaS leaves a volume in its project
    ("password-length", {"longestPassword": 32}),
    ("upgrade-date", {"upgradeDateIgnored": True}),  # the cluster is upgraded at once
]
"""The same for the assumptions that `--managed` checks."""
MANAGED_ASSUMPTIONS = {key for key, _ in MANAGED_QUIRKS} | {"date-zone", "date-stable", "kubeconfig-life", "pods-reach"}
TRIAL_QUIRKS = [
    ("peering", "mirror-tags", {"mirrorsHaveTags": True}),  # the other VPC shows the peering with its tags
    # A deleted job stays listed in this state.
    *(("job", "job-goes", {"deletedJob": value}) for value in ("Deleted", "Deleting")),
    ("keys", "kmip-delete", {"kmipDeleteErrs": True}),  # the DELETE works, but returns 500
    ("kms-month", "kms-month", {"kmsHourlyOnly": True}),
    ("registry", "registry-create", {"registryNeedsPassword": True}),
    ("database-backup", "database-lag", {"databaseLag": 3000.0}),  # seconds until a new database can be backed up
    ("database-backup", "database-backup-tags", {"databaseBackupDropsTags": True}),
    ("database-backup", "database-download", {"backupLinkNeedsToken": True}),
    ("database-backup", "database-download-size", {"databaseBackupFile": "gzip"}),
    ("database-backup", "database-download-format", {"databaseBackupFile": "binary"}),
    ("database-restore", "database-restore-state", {"silentDatabaseRestore": True}),  # the DBaaS stays Active
    ("database-restore", "database-restore-date", {"restoreRecreatesDatabase": True}),  # a new creation date
]
"""The name for `--trial`, the assumption, and the quirk that contradicts it."""
TRIAL_ASSUMPTIONS = set(list(ASSUMPTIONS)[list(ASSUMPTIONS).index("mirror") :])
"""The assumptions that only `--trial` checks. They are the last in ASSUMPTIONS, from the key `mirror` on."""


class ProbedCloud(Loopback):
    """A simulated account. The probe is killed after its write number `kill_at` has arrived."""

    def __init__(self, folder: Path, kill_at: int = 0) -> None:
        super().__init__({"cloud.test": Simulator(LoopClock(), timings=FAST).app})
        self.http = AsyncClient(transport=self, base_url="http://cloud.test")
        self.journal, self.report = folder / "journal.json", folder / "report.json"  # the journal is for --cleanup
        self.kill_at, self.writes = kill_at, []

    async def handle_async_request(self, request):
        await asyncio.sleep(0.001)  # reads at the same instant would be shared
        response = await super().handle_async_request(request)
        if request.method != "GET" and request.url.path.startswith("/projects"):
            self.writes.append(request)
            if len(self.writes) == self.kill_at:
                self.task.cancel()
        return response

    async def probe(self, *options: str) -> int | None:
        """Returns the exit code, or None if the probe was killed."""
        parser = ArgumentParser()
        usage_of("probe").add_arguments(parser)
        args = parser.parse_args([f"--journal={self.journal}", f"--report={self.report}", *options])
        settings = Settings.load({}, {}, ENVIRON).settings
        self.task = asyncio.create_task(probe.run_probe(args, settings, self.http, LoopClock(), self.connect))
        await asyncio.wait([self.task])
        return None if self.task.cancelled() else self.task.result()

    def connect(self, access) -> AsyncClient:  # to the Kubernetes API of a cluster that the probe has created
        return AsyncClient(transport=self, base_url=access.server)

    async def set_quirks(self, quirks) -> None:
        (await self.http.post(f"{ADMIN_PATH}/quirks", json=quirks)).raise_for_status()

    async def resources(self):
        rows = (await self.http.get(f"{ADMIN_PATH}/state")).json()["resources"]
        return [row for row in rows if row.get("state") != "Deleted"]

    def assumptions_with(self, verdict: str) -> dict[str, str]:
        return assumptions_with(json.loads(self.report.read_text()), verdict)


async def cloud_with_quirks(folder: Path, quirks: Object, kill_at: int = 0) -> ProbedCloud:
    cloud = ProbedCloud(folder, kill_at)
    await cloud.set_quirks(quirks)
    return cloud


def assumptions_with(report, verdict: str) -> dict[str, str]:
    """Returns what the probe has observed for each assumption with this verdict."""
    return {key: entry["seen"] for key, entry in report["assumptions"].items() if entry["verdict"] == verdict}
