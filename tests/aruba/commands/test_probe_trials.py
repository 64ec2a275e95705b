"""`probe --trial` creates the resources of one optional feature, checks assumptions about the cloud, and cleans up."""

from __future__ import annotations

import json
import re

import pytest

from hooks.aruba.kinds import discover
from hooks.cli.commands.probe.optional_trials import TRIALS
from hooks.fakes.aruba_cloud import REALISTIC, Simulator
from tests.aruba.commands.rewriting_cloud import RewritingCloud
from tests.support.probing import TRIAL_ASSUMPTIONS, TRIAL_QUIRKS, ProbedCloud, cloud_with_quirks
from tests.support.time import LoopClock


async def test_all_assumptions_are_confirmed_and_every_kind_has_a_trial(tmp_path, capsys):
    cloud = ProbedCloud(tmp_path)
    assert await cloud.probe("--all", "--trial", "kms-month") == 0  # --all omits it: it is billed for a month
    assert cloud.assumptions_with("confirmed").keys() >= TRIAL_ASSUMPTIONS  # those that only --trial checks
    assert (await cloud.resources(), cloud.journal.exists()) == ([], False)  # the file that --cleanup reads
    report, output = cloud.report.read_text(), "".join(capsys.readouterr())
    untried = {str(kind) for kind in discover() if f"get {kind}" not in json.loads(report)["responses"]}
    assert untried == {"DBaaSRestore"}, "the cloud has no record to read"
    assert {row["verdict"] for row in json.loads(report)["needs"]} == {"confirmed"}  # the required JSON members
    assert not re.search(r"\d+\.\d+\.\d+\.\d+|[0-9a-f]{14}|probe|ARU-", report)  # no address, ID, name or tenant
    assert not re.search("[0-9a-f]{32}|BEGIN", output)  # no key and no certificate


@pytest.mark.parametrize("trial", TRIALS)
@pytest.mark.sample(1)
async def test_each_trial_ends_within_the_default_limit_at_realistic_timings(tmp_path, trial):
    cloud = ProbedCloud(tmp_path)
    cloud.hosts["cloud.test"] = Simulator(LoopClock(), timings=REALISTIC).app
    assert (await cloud.probe("--trial", trial), await cloud.resources()) == (0, [])


@pytest.mark.parametrize(("trial", "assumption", "quirk"), TRIAL_QUIRKS, ids=str)
@pytest.mark.sample(5)
async def test_a_quirk_contradicts_its_assumption_and_no_other(tmp_path, trial, assumption, quirk):
    cloud = await cloud_with_quirks(tmp_path, quirk)
    exit_code = 2 if assumption == "database-lag" else 1  # 2: an error (the backup is refused), 1: a contradiction
    assert await cloud.probe("--trial", trial) == exit_code
    assert list(cloud.assumptions_with("contradicted")) == [assumption]
    assert {row["kind"] for row in await cloud.resources()} <= {"ScheduledJob"}  # a quirk keeps deleted jobs listed
    assert not cloud.journal.exists()


@pytest.mark.parametrize(
    ("trial", "old", "new", "observations"),  # the ID of each contradicted assumption, and what the probe saw
    [
        ("peering", '"originalRequest":false', '"other":false', {"mirror": "not marked"}),
        ("vpn", "192.168.129.0/24", "192.168.0.0/16", {"as-sent": "another remoteCIDR in a VPNRoute"}),
        ("vpn", "28800", "86400", {"tunnel-put": "no effect on a VPNTunnel"}),  # a lifetime in seconds
        ("job", "T20:00:00", "T19:00:00", {"job-zone": "19:00 UTC for 20:00"}),
        ("job", "Stopped", "Active", {"job-runs": "the server did not stop"}),
        ("keys", "(probe-key)-k8s-[a-z2-7]+", r"\1", {"key-name": "another name"}),
        ("keys", "-----BEGIN SIMULATED", "", {"kmip-form": "no PEM in key"}),
        ("registry", '"passwordSet":true', '"passwordSet":false', {"registry-reset": "no password"}),
    ],
    ids=str,
)
@pytest.mark.sample(3)
async def test_a_rewritten_response_contradicts_the_assumptions_that_have_no_quirk(
    tmp_path, trial, old, new, observations
):
    cloud = RewritingCloud(tmp_path, old, new)
    assert await cloud.probe("--trial", trial) == 1
    assert (cloud.assumptions_with("contradicted"), await cloud.resources()) == (observations, [])


async def test_the_probe_reports_a_registry_that_it_cannot_delete(tmp_path, capsys):
    cloud = await cloud_with_quirks(tmp_path, {"registryFails": True})  # a new registry fails and survives its DELETE
    assert await cloud.probe("--trial", "registry", "--timeout=5m") == 2  # the exit code for an error
    assert ("left: ContainerRegistry probe-registry" in capsys.readouterr().err, cloud.journal.exists()) == (True, True)


@pytest.mark.parametrize("trial", TRIALS)
@pytest.mark.sample(1)
async def test_a_cleanup_after_a_kill_at_each_of_its_creates_leaves_nothing(tmp_path, trial):
    first = ProbedCloud(tmp_path)
    await first.probe("--trial", trial)
    trial_paths = "Peering|vpn|/jobs|/restores|/kms|/registries|Database/backups"
    creates = [
        n
        for n, write in enumerate(first.writes, 1)
        if write.method == "POST" and re.search(trial_paths, write.url.path)
    ]
    assert creates
    for kill_at in creates:
        cloud = ProbedCloud(tmp_path, kill_at)  # the probe is killed after this write, so it has no exit code
        assert await cloud.probe("--trial", trial) is None
        assert await cloud.probe("--cleanup", str(cloud.journal)) == 0, kill_at
        assert (await cloud.resources(), cloud.journal.exists()) == ([], False), kill_at
