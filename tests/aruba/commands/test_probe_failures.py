"""If the cloud deviates, `probe` says so at once, continues, names what it leaves, and reports the evidence."""

import json
import re

import pytest

from hooks.cli.commands.probe.findings import RESULTS
from hooks.fakes.aruba_cloud import ADMIN_PATH, REALISTIC, Simulator
from tests.aruba.commands.probe_replay import replay_report
from tests.aruba.commands.rewriting_cloud import RewritingCloud
from tests.support.foreign_project import make_foreign_project
from tests.support.probing import ENVIRON, ProbedCloud, cloud_with_quirks
from tests.support.time import LoopClock

INVALID = {"title": "Invalid", "errors": [{"fieldName": "NetworkTier", "errorMessage": "NetworkTier cannot be null"}]}
UNFAMILIAR = {"code": "E1042", "errorDescription": "No payment method on this account"}
PRIVATE = re.compile(r"\d+\.\d+\.\d+\.\d+|[0-9a-f]{14}|probe|ssh-|aruba-local|ARU-|cloud-config|k8s-")


class EnvelopeCloud(ProbedCloud):
    """Puts the rows of the lists of one collection into another envelope, unless there are none."""

    def __init__(self, folder, collection, envelope) -> None:
        super().__init__(folder)
        self.collection, self.envelope = collection, envelope

    async def handle_async_request(self, request):
        response = await super().handle_async_request(request)
        if request.method != "GET" or not request.url.path.endswith(f"/{self.collection}"):
            return response
        rows = json.loads(await response.aread()).get("values")
        return type(response)(200, json=self.envelope(rows), request=request) if rows else response


async def refuse(cloud, method, path, body=INVALID, status=400, **options):
    fault = {"match": {"method": method, "path": path}, "then": {"status": status, "body": body}, **options}
    (await cloud.http.post(f"{ADMIN_PATH}/faults", json=[fault])).raise_for_status()


def read_report(cloud):
    text = cloud.report.read_text()
    assert not PRIVATE.search(text)
    return json.loads(text)


def failure_of(cloud, step):
    return next(failure for failure in read_report(cloud)["failures"] if failure["step"] == step)


async def assert_replay_fails(cloud, folder, reason):
    with pytest.raises(AssertionError, match=reason):
        await replay_report(read_report(cloud), folder)


@pytest.mark.core
async def test_a_refused_create_is_printed_at_once_and_reported_and_independent_steps_continue(tmp_path, capsys):
    cloud = ProbedCloud(tmp_path)
    await refuse(cloud, "POST", "/vpcs$")
    assert (await cloud.probe("--network", "--timeout=2m"), await cloud.resources()) == (2, [])
    [failure] = read_report(cloud)["failures"]
    [exchange] = failure["exchanges"]
    assert (failure["step"], exchange["method"], exchange["status"]) == ("create the kind VPC", "POST", 400)
    assert (exchange["path"], exchange["response"]) == ("/projects/{id}/providers/Aruba.Network/vpcs", INVALID)
    assert exchange["request"]["metadata"]["name"] == "…"
    assert {"same-name", "put-tags"} <= cloud.assumptions_with("confirmed").keys()
    printed = capsys.readouterr()
    assert re.search("creating VPC probe-vpc\n.*NetworkTier cannot be null.*\n.*waiting to create VPC", printed.err)
    assert "skipped       create the kind Subnet; it needs the kind VPC" in printed.out
    results = [line[:12].strip() for line in printed.out.splitlines()]
    assert (results[0], results) == ("failed", sorted(results, key=RESULTS.index))
    assert results[-1] == "not checked"
    await assert_replay_fails(cloud, tmp_path, "NetworkTier")


@pytest.mark.parametrize(
    ("method", "path", "still_confirmed"),
    [
        ("POST", "/securityRules$", "volumes-stay"),
        ("POST", "/keyPairs$", "volumes-stay"),
        ("POST", "/elasticIps$", "volumes-stay"),
        ("POST", "/snapshots$", "volumes-stay"),
        ("POST", "/cloudServers$", "backup-stays"),
        ("POST", "/blockStorages$", "put-dhcp"),
        ("POST", "/poweron$", "volume-grows"),
        ("PUT", "/elasticIps/", "volumes-stay"),
        ("DELETE", "/snapshots/", "volumes-stay"),
        ("DELETE", "/keyPairs/", "volumes-stay"),
        ("DELETE", "/cloudServers/", "patch-tags"),
    ],
)
@pytest.mark.parametrize(
    ("status", "body"), [(400, INVALID), (400, UNFAMILIAR), (403, UNFAMILIAR)], ids=["400", "new", "403"]
)
@pytest.mark.sample(3)
async def test_any_refused_write_is_in_the_report_and_all_leftovers_are_named(
    tmp_path, capsys, method, path, still_confirmed, status, body
):
    cloud, start = ProbedCloud(tmp_path), LoopClock().monotonic()
    await refuse(cloud, method, path, body, status)
    assert await cloud.probe("--billable") in (1, 2)
    assert LoopClock().monotonic() - start < 30 * 60
    report = read_report(cloud)
    exchanges = [exchange for failure in report["failures"] for exchange in failure["exchanges"]]
    exchanges += [entry["exchange"] for entry in report["assumptions"].values() if "exchange" in entry]
    assert (method, status, body) in [(item["method"], item["status"], item["response"]) for item in exchanges]
    assert still_confirmed in cloud.assumptions_with("confirmed")
    leftovers, printed = await cloud.resources(), capsys.readouterr().err
    assert bool(leftovers) == (method == "DELETE")
    assert all(re.search(f"left: {row['kind']} .*{row['id']}", printed) for row in leftovers)


async def test_a_refused_update_is_reported_with_its_contradiction(tmp_path):
    cloud = ProbedCloud(tmp_path)
    await refuse(cloud, "PUT", "/securityRules/")
    assert await cloud.probe("--network") == 1
    assert read_report(cloud)["assumptions"]["put-tags"]["exchange"]["response"] == INVALID
    await assert_replay_fails(cloud, tmp_path, "NetworkTier")


async def test_a_refused_delete_in_the_cleanup_is_printed_once_and_does_not_take_the_whole_time_limit(tmp_path, capsys):
    cloud, start = ProbedCloud(tmp_path), LoopClock().monotonic()
    await refuse(cloud, "DELETE", "/keyPairs/")
    assert await cloud.probe("--network") == 2
    assert LoopClock().monotonic() - start < 15 * 60
    assert failure_of(cloud, "delete the kind KeyPair")["exchanges"][0]["response"] == INVALID
    assert len(re.findall("KeyPair .* is not deleted yet: .*NetworkTier", capsys.readouterr().err)) == 1


@pytest.mark.parametrize(
    ("option", "method", "path", "after"),
    [
        ("--trial=registry", "DELETE", "/registries/", 0),
        ("--trial=restore", "POST", "/backups$", 1),  # the Incremental backup
        ("--managed", "PUT", "/kaas/", 2),  # the removal of a pool
        ("--managed", "PUT", "/kaas/", 3),  # the allow-list
    ],
)
@pytest.mark.sample(1)
async def test_a_refusal_that_contradicts_no_assumption_still_fails_its_step(tmp_path, option, method, path, after):
    cloud = ProbedCloud(tmp_path)
    await refuse(cloud, method, path, after=after, times=1)
    assert (await cloud.probe(option), await cloud.resources()) == (2, [])
    [failure] = read_report(cloud)["failures"]
    assert failure["exchanges"][-1]["response"] == INVALID


async def test_a_failed_trial_does_not_stop_the_next_one(tmp_path):
    cloud = ProbedCloud(tmp_path)
    await refuse(cloud, "POST", "/vpcPeerings$")
    assert (await cloud.probe("--trial", "peering", "keys"), await cloud.resources()) == (2, [])
    assert failure_of(cloud, "the trial peering")["problem"].startswith("HTTP 400 for POST")
    assert "key-name" in cloud.assumptions_with("confirmed")


async def test_a_delete_without_effect_fails_its_step(tmp_path):
    cloud = ProbedCloud(tmp_path)
    await refuse(cloud, "DELETE", "/subnets/", None, 202, times=1)
    assert (await cloud.probe("--network"), await cloud.resources()) == (2, [])
    assert "still exists" in failure_of(cloud, "delete the kind Subnet")["problem"]


async def test_an_unknown_state_is_a_contradiction_and_ends_the_wait(tmp_path, capsys):
    cloud, start = RewritingCloud(tmp_path, '"NotUsed"', '"Unassigned"'), LoopClock().monotonic()
    assert (await cloud.probe("--billable"), await cloud.resources()) == (1, [])
    assert LoopClock().monotonic() - start < 10 * 60
    assert cloud.assumptions_with("contradicted") == {
        "known-states": "Unassigned of BlockStorage, Unassigned of ElasticIP"
    }
    assert (
        failure_of(cloud, "create the kind ElasticIP")["exchanges"][-1]["response"]["status"]["state"] == "Unassigned"
    )
    assert re.search("Unassigned of ElasticIP.*cloud-overrides", capsys.readouterr().err)
    await assert_replay_fails(cloud, tmp_path, "Unassigned")


async def test_a_short_unknown_state_is_a_contradiction_but_fails_no_step(tmp_path):
    cloud = RewritingCloud(tmp_path, '"Deleting"', '"Removing"')
    cloud.hosts["cloud.test"] = Simulator(LoopClock(), timings=REALISTIC).app
    assert (await cloud.probe("--network"), await cloud.resources()) == (1, [])
    assert "Removing of VPC" in cloud.assumptions_with("contradicted")["known-states"]  # only the cleanup sees it
    assert read_report(cloud)["failures"] == []


@pytest.mark.core
async def test_a_probe_that_only_reads_reports_an_unknown_state_until_it_is_declared(tmp_path, capsys, monkeypatch):
    cloud = RewritingCloud(tmp_path, "never", "")
    await make_foreign_project(cloud.http)
    cloud.old, cloud.new = '"state":"Active"', '"state":"Online"'
    assert await cloud.probe() == 1
    assert "Online of VPC" in cloud.assumptions_with("contradicted")["known-states"]
    assert not re.search(r"confirmed .* status\.state of .*VPC\b", capsys.readouterr().out)
    kinds = re.findall(r"Online of (\w+)", cloud.assumptions_with("contradicted")["known-states"])
    overrides = {kind: {"readyStates": ["Online"]} for kind in kinds}
    monkeypatch.setitem(ENVIRON, "ARUBA_CLOUD_OVERRIDES", json.dumps(overrides))
    assert await cloud.probe() == 0
    assert read_report(cloud)["responses"]["get VPC"][0]["status"]["state"] == "Online"


@pytest.mark.parametrize(
    ("envelope", "problem"),
    [
        (lambda rows: {"total": len(rows), "items": rows}, "it has the members total, items"),
        (lambda rows: {"data": {"rows": rows}}, "it has the members data"),
        (lambda rows: rows, "it has no members"),
        (lambda rows: {"values": [], "results": rows}, "the list does not show the new KeyPair"),
    ],
    ids=["items", "nested", "array", "empty-values"],
)
async def test_an_unreadable_list_is_reported_with_its_shape_and_its_resource_is_deleted(tmp_path, envelope, problem):
    cloud = EnvelopeCloud(tmp_path, "keyPairs", envelope)
    assert (await cloud.probe("--network"), await cloud.resources()) == (2, [])
    failure = failure_of(cloud, "create the kind KeyPair")
    assert problem in failure["problem"]
    assert '"metadata"' in json.dumps(failure["exchanges"][-1]["response"])
    assert "put-dhcp" in cloud.assumptions_with("confirmed")


async def test_the_project_is_deleted_although_the_list_of_projects_cannot_be_read(tmp_path):
    cloud = EnvelopeCloud(tmp_path, "projects", lambda rows: {"total": len(rows), "items": rows})
    assert (await cloud.probe("--network"), await cloud.resources()) == (2, [])
    assert failure_of(cloud, "create the kind Project")["exchanges"][-1]["response"]["total"] == 1


async def test_the_cleanup_names_a_kind_whose_list_it_cannot_read(tmp_path, capsys):
    cloud = ProbedCloud(tmp_path)
    await refuse(cloud, "GET", "/keyPairs$", UNFAMILIAR, 403)
    assert await cloud.probe("--network", "--timeout=2m") == 2
    assert [row["kind"] for row in await cloud.resources()] == ["Project"]
    assert "left: any KeyPair of aruba-hooks-probe-" in capsys.readouterr().err


@pytest.mark.quick
async def test_a_probe_that_only_reads_continues_after_an_unreadable_list(tmp_path):
    cloud = EnvelopeCloud(tmp_path, "keyPairs", lambda rows: {"total": len(rows), "items": rows})
    await make_foreign_project(cloud.http)
    await refuse(cloud, "GET", "/kms$", UNFAMILIAR, 403)  # a service that the account lacks is no failure
    assert await cloud.probe() == 2
    report = read_report(cloud)
    assert [failure["step"] for failure in report["failures"]] == ["list the kind KeyPair"]
    assert [skipped["step"] for skipped in report["skipped"]] == ["list the kind KMS"]
    assert "server-links" in cloud.assumptions_with("confirmed")


async def test_a_renamed_member_is_in_the_report(tmp_path):
    cloud = RewritingCloud(tmp_path, '"address":', '"ipv4Address":')
    assert await cloud.probe("--billable") == 1
    assert "ipv4Address" in read_report(cloud)["responses"]["get ElasticIP"][0]["properties"]
    await assert_replay_fails(cloud, tmp_path, "properties.address")


async def test_a_response_that_breaks_a_step_does_not_prevent_the_cleanup(tmp_path):
    cloud = RewritingCloud(tmp_path, '"nodePools":', '"pools":')
    assert (await cloud.probe("--managed"), await cloud.resources()) == (1, [])
    assert "pools" in read_report(cloud)["responses"]["get KaaS"][0]["properties"]


async def test_the_report_says_where_the_time_limit_was_reached(tmp_path, capsys):
    cloud = await cloud_with_quirks(tmp_path, {"neverSettle": "Subnet"})
    assert await cloud.probe("--network", "--timeout=2m") == 2
    failure = failure_of(cloud, "create the kind Subnet")
    assert failure["problem"] == "the time limit was reached"
    assert [exchange["method"] for exchange in failure["exchanges"]] == ["POST", "GET"]
    assert "waiting until Subnet probe-advanced is ready; its state is InCreation" in capsys.readouterr().err


async def test_a_listed_resource_that_a_get_does_not_find_fails_its_step(tmp_path):
    cloud = ProbedCloud(tmp_path)
    await make_foreign_project(cloud.http)
    await refuse(cloud, "GET", "/vpcs/[0-9a-f]+$", {"title": "Not Found"}, 404)
    assert await cloud.probe() == 2
    assert failure_of(cloud, "read the kind VPC")["exchanges"][0]["status"] == 404


@pytest.mark.quick
async def test_an_interrupted_probe_reports_the_refusal(tmp_path):
    cloud = ProbedCloud(tmp_path, kill_at=3)  # interrupted while it repeats the create of the VPC
    await refuse(cloud, "POST", "/vpcs$")
    assert await cloud.probe("--network") is None
    assert failure_of(cloud, "create the kind VPC")["exchanges"][0]["response"] == INVALID


@pytest.mark.quick
async def test_a_refused_login_keeps_an_earlier_report(tmp_path):
    cloud = ProbedCloud(tmp_path)
    await refuse(cloud, "POST", "/token$", {"error": "invalid_client"}, 401)
    assert (await cloud.probe(), await cloud.probe("--network")) == (2, 2)
    assert not cloud.report.exists()
