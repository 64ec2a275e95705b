"""`probe --managed` checks databases and clusters. A simulated Kubernetes API stands in for the cloud's cluster.

The probe's exit code is 0 if all is confirmed, and 1 after a contradiction. Assumptions about the cloud have keys
such as `pods-reach` (a Pod reaches the database), which hooks/cli/commands/probe/findings.py defines.
`assumptions_with(verdict)` maps the keys with that verdict to what the probe has observed.
"""

from __future__ import annotations

import asyncio
import json
import re
from base64 import urlsafe_b64encode
from datetime import UTC, datetime, timedelta

import pytest
import trustme

from hooks.cli.commands.probe.clusters import EXIT_UNREACHABLE, login_expiry
from hooks.common.clock import seeded_random
from hooks.common.http import Response
from hooks.fakes.aruba_cloud import ADMIN_PATH, REALISTIC, Simulator
from hooks.fakes.kubernetes import KubernetesApi
from hooks.kube.kubeconfig import RestConfig
from tests.support.probing import MANAGED_ASSUMPTIONS, MANAGED_QUIRKS, ProbedCloud
from tests.support.time import LoopClock


class CloudWithCluster(ProbedCloud):
    """A cloud whose cluster runs the probe's Pod, which ends with `exit_code`.

    The dates of databases are off by `shift`. The probe is killed after its write number `kill_at`; 0 is never.
    """

    def __init__(self, folder, kill_at=0, exit_code=0, shift=timedelta(0)) -> None:
        super().__init__(folder, kill_at)
        self.hosts["kaas.test"] = KubernetesApi(LoopClock(), seeded_random(1)).app
        self.exit_code, self.shift = exit_code, shift

    async def set_kubeconfig(self, lifetime=timedelta(days=30)) -> None:
        claims = urlsafe_b64encode(json.dumps({"exp": (LoopClock().now() + lifetime).timestamp()}).encode()).decode()
        parts = {
            "cluster": {"server": "http://kaas.test"},
            "user": {"token": f"x.{claims.rstrip('=')}.x"},
            "context": {"cluster": "x", "user": "x"},
        }
        kubeconfig = {"current-context": "x"} | {
            f"{name}s": [{"name": "x", name: part}] for name, part in parts.items()
        }
        (await self.http.post(f"{ADMIN_PATH}/kubeconfig", json={"content": json.dumps(kubeconfig)})).raise_for_status()

    async def handle_async_request(self, request):
        response = await super().handle_async_request(request)
        if request.method != "GET" or response.status_code != 200:
            return response
        text = (await response.aread()).decode()
        if "/databases" in request.url.path:
            dates = r'(?<="creationDate":")[^"]+'
            shifted = re.sub(dates, lambda date: (datetime.fromisoformat(date[0]) + self.shift).isoformat(), text)
            text = shifted if self.shift else text
        elif request.url.host == "kaas.test":
            ended = [{"state": {"terminated": {"exitCode": self.exit_code}}}]
            status = {
                "Pod": {"phase": "Failed" if self.exit_code else "Succeeded", "containerStatuses": ended},
                "PersistentVolumeClaim": {"phase": "Bound"},
                "Service": {"loadBalancer": {"ingress": [{"ip": "203.0.113.9"}]}},
            }
            text = json.dumps({"status": status[json.loads(text)["kind"]]})
        return Response(200, text=text, headers={"Content-Type": "application/json"}, request=request)


async def test_all_assumptions_are_confirmed_in_time_and_no_output_shows_a_password_or_a_token(tmp_path, capsys):
    cloud = CloudWithCluster(tmp_path)
    cloud.hosts["cloud.test"] = Simulator(LoopClock(), timings=REALISTIC).app
    await cloud.set_kubeconfig()
    await cloud.set_quirks({"clusterVolume": "kept"})  # the cluster makes a volume, which outlives it
    assert await cloud.probe("--managed") == 0
    assert cloud.assumptions_with("confirmed").keys() >= MANAGED_ASSUMPTIONS
    assert (await cloud.resources(), cloud.journal.exists()) == ([], False)  # the journal is the input of --cleanup
    # No address, ID, resource name, host of the cluster or tenant.
    assert not re.search(r"\d+\.\d+\.\d+\.\d+|[0-9a-f]{14}|probe|kaas\.test|ARU-", cloud.report.read_text())
    assert not re.search(r"aA1!|x\.eyJ", "".join(capsys.readouterr()))  # parts of a password and of the token
    created = [write.url.path for write in cloud.writes if write.method == "POST"]
    assert not re.search("Storage|cloudServers", " ".join(created))  # no volume and no server


@pytest.mark.parametrize("offset", range(8))
@pytest.mark.sample(2)
async def test_a_quirk_contradicts_its_assumption_and_no_other(tmp_path, offset):
    """Each case takes every eighth quirk. Unrelated quirks share a run, because a run is slow."""
    cloud, quirks = ProbedCloud(tmp_path), dict(MANAGED_QUIRKS[offset::8])  # the keys are assumptions
    for quirk in quirks.values():
        await cloud.set_quirks(quirk)
    assert await cloud.probe("--managed") == 1
    assert (cloud.assumptions_with("contradicted").keys(), await cloud.resources()) == (quirks.keys(), [])
    assert {"pods-reach", "kubeconfig-life"} <= cloud.assumptions_with("not tried").keys()  # no cluster answers


async def test_the_probe_reports_a_missing_allow_list_and_a_missing_min_count_of_a_pool(tmp_path, capsys):
    cloud = ProbedCloud(tmp_path)
    members = ("apiServerAccessProfile.authorizedIpRanges", "nodePools.minCount")
    await cloud.set_quirks({"omitted": [{"kind": "KaaS", "member": f"properties.{member}"} for member in members]})
    assert (await cloud.probe("--managed"), await cloud.resources()) == (1, [])
    assert cloud.assumptions_with("contradicted") == {"cluster-access": "no authorizedIpRanges"}
    printed = capsys.readouterr().out
    assert "contradicted  the operator needs properties.nodePools.minCount of KaaS" in printed
    assert "confirmed     the operator needs properties.nodePools.maxCount of KaaS" in printed


async def test_the_probe_reports_shifted_dates_a_short_lived_kubeconfig_and_an_unreachable_database(tmp_path):
    cloud = CloudWithCluster(tmp_path, exit_code=EXIT_UNREACHABLE, shift=timedelta(hours=2))
    await cloud.set_kubeconfig(timedelta(hours=8))
    assert await cloud.probe("--managed") == 1
    observations = {"date-zone": "+2.0 hours", "kubeconfig-life": "8 hours", "pods-reach": "no connection"}
    # `date-stable` fails too: only GETs are shifted, so the list and the response to the create show different dates.
    assert cloud.assumptions_with("contradicted") == observations | {"date-stable": "another one for a DBaaSDatabase"}


async def test_a_pod_whose_command_is_missing_does_not_show_that_the_database_is_unreachable(tmp_path):
    cloud = CloudWithCluster(tmp_path, exit_code=127)  # command not found
    await cloud.set_kubeconfig()
    assert (await cloud.probe("--managed"), "pods-reach" in cloud.assumptions_with("not tried")) == (0, True)


@pytest.mark.parametrize("start", range(0, 16, 4))
@pytest.mark.sample(1)
async def test_a_cleanup_leaves_nothing_after_a_kill_at_a_write_to_a_database_or_cluster(tmp_path, start):
    first = ProbedCloud(tmp_path)
    await first.probe("--managed")
    paths = [write.url.path for write in first.writes]
    for kill_at in [number for number, path in enumerate(paths, 1) if re.search("/dbaas|/kaas", path)][start::16]:
        cloud = ProbedCloud(tmp_path, kill_at)
        assert await cloud.probe("--managed") is None  # None: the probe was killed
        assert await cloud.probe("--cleanup", str(cloud.journal)) == 0, kill_at
        assert (await cloud.resources(), cloud.journal.exists()) == ([], False), kill_at


async def test_a_probe_that_only_reads_confirms_what_existing_resources_show(tmp_path):
    first = ProbedCloud(tmp_path)
    await first.probe("--managed")
    # Killed after it has sent the create of the cluster.
    cloud = ProbedCloud(tmp_path, kill_at=[write.url.path.endswith("/kaas") for write in first.writes].index(True) + 1)
    await cloud.probe("--managed")
    await asyncio.sleep(10)
    assert (await cloud.probe(), len(cloud.writes)) == (0, cloud.kill_at)
    confirmed = cloud.assumptions_with("confirmed").keys() & MANAGED_ASSUMPTIONS
    assert confirmed == {"dbaas-network", "date-form", "cluster-details", "cluster-pools"}


@pytest.mark.parametrize("year", [2031, 2060])
def test_the_expiry_of_a_kubeconfig_is_read_from_its_certificate(year):
    end = datetime(year, 3, 4, 5, 6, 7, tzinfo=UTC)
    pem = trustme.CA().issue_cert("admin.test", not_after=end).cert_chain_pems[0].bytes()
    assert login_expiry(RestConfig("", certificate=pem)) == end
    without_expiry = ("", "opaque", "a.b.c", "a.W10.c")  # "W10" is "[]" in base64
    assert [login_expiry(RestConfig("", token=token)) for token in without_expiry] == [None] * 4
