"""The command `probe` finds each quirk of the simulated cloud, and leaves no resource behind.

ASSUMPTIONS has what the operator assumes about the cloud, by keys such as `list-tags`. A quirk of the simulated cloud
contradicts an assumption. The exit code is 0 if all is confirmed, 1 after a contradiction, and 2 after an error.
"""

from __future__ import annotations

import io
import json
import os
import re
from pathlib import Path

import pytest

from hooks.__main__ import main
from hooks.cli.commands import probe
from hooks.cli.commands.probe.findings import ASSUMPTIONS
from hooks.common.http import Response
from tests.aruba.commands.probe_replay import DATA_QUIRKS, QUIRKS, replay_report
from tests.support.foreign_project import make_foreign_project
from tests.support.plausible_quirks import plausible_quirks
from tests.support.probing import ENVIRON, MANAGED_ASSUMPTIONS, TRIAL_ASSUMPTIONS, ProbedCloud, cloud_with_quirks

MANAGED_ASSUMPTIONS |= {"same-size", "password-sign", "put-harmless", "cluster-volumes-stay", "cluster-access"}
"""The assumptions about databases and clusters."""


@pytest.mark.core
async def test_the_simulator_confirms_every_assumption_and_the_report_is_anonymous(tmp_path):
    cloud = ProbedCloud(tmp_path)
    assert await cloud.probe("--billable") == 0
    assert cloud.assumptions_with("confirmed").keys() == ASSUMPTIONS.keys() - MANAGED_ASSUMPTIONS - TRIAL_ASSUMPTIONS
    assert (await cloud.resources(), cloud.journal.exists()) == ([], False)
    # No address, ID, resource name, SSH key, client ID or tenant.
    assert not re.search(r"\d+\.\d+\.\d+\.\d+|[0-9a-f]{16}|probe|ssh-|aruba-local|ARU-", cloud.report.read_text())
    assert not [write for write in cloud.writes if re.search(rb'"(default|preset)": ?true', write.content)]


@pytest.mark.core
async def test_the_probe_only_reads_by_default_and_with_the_option_network_changes_no_other_project(tmp_path):
    cloud = ProbedCloud(tmp_path)
    foreign = await make_foreign_project(cloud.http)  # a project with resources that the probe has not made
    before, sent = await cloud.resources(), len(cloud.writes)
    assert await cloud.probe() == 0
    assert {"missing", "interfaces", "server-links", "back-links"} <= cloud.assumptions_with("confirmed").keys()
    assert ("put-tags" in cloud.assumptions_with("not tried"), len(cloud.writes)) == (True, sent)
    assert await cloud.probe("--project", "0" * 24) == 2  # an ID that no resource has
    assert cloud.assumptions_with("confirmed"), "a probe that saw nothing keeps the earlier report"
    assert await cloud.probe("--network") == 0
    assert [row["id"] for row in await cloud.resources()] == [row["id"] for row in before]
    assert not [
        write for write in cloud.writes[sent:] if re.search(f"{foreign.project}|Storage|cloudServers", write.url.path)
    ]


@pytest.mark.parametrize(("option", "key", "quirk"), [*(("--billable", *row) for row in QUIRKS), *DATA_QUIRKS], ids=str)
@pytest.mark.sample(6)
async def test_a_quirk_contradicts_its_assumption_and_no_other(tmp_path, option, key, quirk):
    cloud = await cloud_with_quirks(tmp_path, quirk)
    assert await cloud.probe(option) == 1
    assert list(cloud.assumptions_with("contradicted")) == [key]
    assert await cloud.resources() == []


async def test_all_plausible_quirks_together_stop_no_check_and_leave_nothing(tmp_path):
    cloud = await cloud_with_quirks(tmp_path, plausible_quirks(lag=20.0))  # seconds for which reads and lists lag
    assert await cloud.probe("--billable") == 1
    # The resize in place needs the second server, which the quirk `bootVolumeOnce` refuses.
    assert cloud.assumptions_with("not tried").keys() == MANAGED_ASSUMPTIONS | TRIAL_ASSUMPTIONS | {"patch-resize"}
    assert "default-vpc" in cloud.assumptions_with("contradicted")
    assert (await cloud.resources(), cloud.journal.exists()) == ([], False)


async def test_a_cleanup_deletes_a_default_vpc_although_the_cloud_omits_its_default_flag(tmp_path):
    quirks = {"firstVpcDefault": True, "omitted": [{"kind": "VPC", "member": "properties.default"}]}
    cloud = await cloud_with_quirks(tmp_path, quirks, kill_at=2)  # after the project and the VPC
    await cloud.probe("--network")  # killed, so that its resources stay
    assert (await cloud.probe("--cleanup", str(cloud.journal), "--timeout=2m"), await cloud.resources()) == (0, [])


async def test_an_undeletable_default_vpc_is_reported_and_all_billable_resources_are_deleted(tmp_path, capsys):
    cloud = await cloud_with_quirks(tmp_path, {"firstVpcDefault": True, "defaultStays": True})  # a PUT cannot unset it
    assert await cloud.probe("--billable", "--timeout=5m") == 2
    assert {row["kind"] for row in await cloud.resources()} == {"Project", "VPC"}
    assert "left: VPC probe-vpc" in capsys.readouterr().err


@pytest.mark.parametrize("first_kill", range(1, 9))
@pytest.mark.sample(1)
async def test_a_cleanup_after_a_kill_at_any_write_leaves_nothing(tmp_path, first_kill):
    for kill_at in range(first_kill, 200, 8):  # every eighth write, until the probe ends without a kill
        cloud = await cloud_with_quirks(tmp_path, {"listLag": 7.0}, kill_at)
        if await cloud.probe("--billable") is not None:
            break
        assert await cloud.probe("--cleanup", str(cloud.journal)) == 0, kill_at
        assert (await cloud.resources(), cloud.journal.exists()) == ([], False), kill_at
    assert 40 < kill_at < 190  # the number of writes in a whole run lies in this range


async def test_a_cleanup_deletes_the_server_although_another_list_fails(tmp_path):
    class CloudWithFailingClusterList(ProbedCloud):
        async def handle_async_request(self, request):
            is_broken = request.url.path.endswith("/kaas")
            return Response(500, request=request) if is_broken else await super().handle_async_request(request)

    cloud = CloudWithFailingClusterList(tmp_path, kill_at=33)  # by then, the probe has created its server
    await cloud.probe("--billable")
    assert "CloudServer" in {row["kind"] for row in await cloud.resources()}
    assert await cloud.probe("--cleanup", str(cloud.journal), "--timeout=2m") == 2
    assert {row["kind"] for row in await cloud.resources()} == {"Project", "BlockStorage", "Backup"}


@pytest.mark.quick
@pytest.mark.parametrize(
    ("change", "message"), [({"project": "shop"}, "not a journal"), ({"account": "x"}, "another API")]
)
async def test_a_cleanup_deletes_nothing_for_a_foreign_journal(tmp_path, capsys, change, message):
    cloud = ProbedCloud(tmp_path, kill_at=1)  # killed, so that its journal stays
    await cloud.probe("--network")
    cloud.journal.write_text(json.dumps(json.loads(cloud.journal.read_text()) | change))
    assert await cloud.probe("--cleanup", str(cloud.journal)) == 2
    assert (message in capsys.readouterr().err, len(cloud.writes), cloud.journal.exists()) == (True, 1, True)


@pytest.mark.quick
def test_the_probe_asks_before_it_creates_anything_and_keeps_an_old_journal(tmp_path, monkeypatch, capsys):
    for name, text in ENVIRON.items():
        monkeypatch.setenv(name, text)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(probe, "run_probe", None)  # a call of it would fail the test
    monkeypatch.setattr("sys.stdin", io.StringIO("y\n"))
    for option in ("--billable", "--managed", "--trial=keys", "--all"):
        assert main(["probe", option]) == 2
        assert re.search("BILLED.*nothing was created", capsys.readouterr().err, re.DOTALL)
    assert main(["probe", "--all"]) == 2
    [monthly] = (line for line in capsys.readouterr().err.splitlines() if "MONTH" in line)
    assert "KMS" not in monthly  # --all changes the billing period of the DBaaS, but leaves out the trial kms-month
    for other in ("--project=1", "--cleanup=journal.json"):
        assert (main(["probe", "--all", "--yes", other]), "create nothing" in capsys.readouterr().err) == (2, True)
    Path("probe-journal.json").touch()
    assert main(["probe", "--network", "--yes"]) == 2
    assert "--cleanup probe-journal.json" in capsys.readouterr().err


async def test_the_simulator_can_replay_a_report(tmp_path):
    """The variable PROBE_REPORT may name the report of a real account. A failure shows what the simulator lacks."""
    if not (file := os.environ.get("PROBE_REPORT")):
        cloud = await cloud_with_quirks(
            tmp_path, {"serverLinks": "noVolumes", "uniqueNames": False, "deletedRead": 403}
        )
        await cloud.probe("--billable")
    await replay_report(json.loads((Path(file) if file else cloud.report).read_text()), tmp_path)


async def test_the_simulator_also_reproduces_a_report_of_an_older_version(tmp_path):
    cloud = await cloud_with_quirks(tmp_path, {"deletedRead": 403})
    await cloud.probe("--network")
    report = json.loads(cloud.report.read_text())
    del report["failures"], report["skipped"], report["assumptions"]["known-states"]
    del report["assumptions"]["deleted-read"]["exchange"]
    report["assumptions"]["withdrawn"] = {"verdict": "contradicted", "seen": "works", "notes": []}
    await replay_report(report, tmp_path)
