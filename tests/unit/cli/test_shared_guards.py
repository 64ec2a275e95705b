"""The commands change only the objects that were named, and never take a failed read for a missing object."""

import asyncio

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import RECONCILE_AT, SUSPEND
from hooks.aruba.model.keys import cloud_key
from hooks.cli.components.owned_objects import OwnedObjectReader
from hooks.cli.connection.cluster import is_absent
from hooks.cli.objects.cached_reader import MAX_SINGLE_GETS, CachedReader
from hooks.cli.objects.component_lookup import annotate_component, find_component, poll_component
from hooks.cli.objects.object_client import ACCESS_FAILURE_GRACE, CommandError, ObjectClient, is_reconciled
from hooks.cli.objects.views import parse_component
from hooks.common.http import Response
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import RequestFailed
from hooks.component.model import names
from hooks.component.model.component import read_component
from tests.unit.cli.stored_cluster import DELETING, NO_RESPONSE, StoredCluster, new_object

VPC = cloud_key("VPC", "default", "net")
JOB = Key("batch", "Job", "default", "migrate")


@pytest.fixture
def cluster():
    """Has the Project shop, the VPC net and the Component app, both in the Namespace default and in another one."""
    cluster = StoredCluster()
    for namespace in ("default", "other"):
        cluster.add("Project", "shop", {"namespace": namespace})
        cluster.add("VPC", "net", {"namespace": namespace}, spec={"projectReference": {"name": "shop"}})
        cluster.add("Component", "app", {"namespace": namespace})
    cluster.respond("/v1alpha1$", 200, {"resources": []})  # both API groups are served
    return cluster


@pytest.mark.parametrize("code", [403, 503])
@pytest.mark.parametrize(("plugin", "kind"), [("aruba", "VPC"), ("component", "Component")])
async def test_suspend_all_fails_if_it_cannot_list_one_of_its_kinds(cluster, plugin, kind, code):
    cluster.respond(f"/{kind.lower()}s$", code)
    with pytest.raises(CommandError, match=f"cannot list the kind {kind}"):
        await cluster.run(f"{plugin} suspend --all --no-wait")
    assert cluster.writes == []


@pytest.mark.parametrize(("plugin", "path"), [("aruba", "/components$"), ("component", "/vpcs$")])
async def test_suspend_all_needs_no_permission_for_the_other_operator(cluster, plugin, path):
    cluster.respond(path, 403)
    assert await cluster.run(f"{plugin} suspend --all --no-wait") == 0


@pytest.mark.parametrize(
    ("line", "writes"),
    [
        ("aruba suspend --all", ["PATCH Project/shop", "PATCH VPC/net"]),
        ("component suspend --all", ["PATCH Component/app"]),
        ("aruba suspend net", ["PATCH VPC/net"]),
    ],
)
async def test_suspend_changes_only_the_selected_objects_of_one_namespace(cluster, line, writes):
    assert await cluster.run(f"{line} --no-wait") == 0
    assert cluster.writes == writes


async def test_suspend_all_fails_in_an_empty_namespace(cluster):
    with pytest.raises(CommandError, match="there are no cloud objects"):
        await cluster.run("aruba suspend --all -n empty")


async def test_a_name_that_may_mean_several_objects_is_refused(cluster):
    cluster.add("VPC", "shop")
    with pytest.raises(CommandError, match="2 objects are named"):
        await cluster.run("aruba suspend shop")
    cluster.respond("/vpcs$", 403)
    with pytest.raises(CommandError, match="cannot look up"):
        await cluster.run("aruba suspend shop")
    with pytest.raises(CommandError, match="2 Components are named"):
        await find_component(cluster.api, ["app"], "")
    assert cluster.writes == []


async def test_suspend_fails_if_the_operator_does_not_confirm_it(cluster):
    with pytest.raises(CommandError, match="did not confirm"):
        await cluster.run("aruba suspend vpc/net")


async def test_suspend_fails_for_a_component_whose_deletion_continues(cluster):
    cluster.edit("Component", "app", metadata=DELETING)
    with pytest.raises(CommandError, match="does not stop the deletion"):
        await cluster.run("component suspend app")


@pytest.mark.parametrize(
    ("kind", "name", "field"),
    [("VPC", "net", ("metadata", "annotations", SUSPEND)), ("Component", "app", ("spec", "suspend"))],
)
async def test_only_resume_ends_a_suspension(cluster, kind, name, field):
    for command, is_suspended in (("suspend", True), ("reconcile", True), ("resume", False)):
        await cluster.run(f"aruba {command} {kind}/{name} --no-wait")
        assert bool(dig(cluster.get(kind, name), *field)) == is_suspended


@pytest.mark.parametrize(
    ("command", "failure", "requests_pass"),
    [("resume", "timeout", False), ("resume", None, True), ("reconcile", "timeout", True), ("suspend", None, False)],
)
async def test_only_reconcile_repeats_an_upgrade_that_was_rolled_back(cluster, command, failure, requests_pass):
    cluster.edit("Component", "app", status={"operation": {"rollback": {"failure": failure}}})
    await cluster.run(f"component {command} app --no-wait")
    annotations = cluster.get("Component", "app")["metadata"]["annotations"]
    assert (names.RECONCILE_AT in annotations) == requests_pass


@pytest.mark.parametrize("moment", ["GET", "PATCH"])
async def test_a_patch_skips_an_object_that_was_replaced(cluster, moment):
    vpc = await cluster.objects.get(VPC)
    cluster.before(moment, lambda: cluster.add("VPC", "net"))
    await cluster.objects.annotate(vpc, {RECONCILE_AT: "now"})
    assert cluster.writes == []


async def test_a_patch_skips_an_object_that_was_deleted(cluster):
    vpc = await cluster.objects.get(VPC)
    cluster.before("PATCH", lambda: cluster.drop("VPC", "net"))
    await cluster.objects.annotate(vpc, {RECONCILE_AT: "now"})
    assert cluster.writes == []


async def test_a_patch_is_computed_again_after_a_concurrent_edit(cluster):
    def add_finalizer(live):
        return {"finalizers": [*live.raw["metadata"].get("finalizers", ()), "ours"]}

    cluster.before("PATCH", lambda: cluster.edit("VPC", "net", metadata={"finalizers": ["theirs"]}))
    await cluster.objects.patch_metadata(await cluster.objects.get(VPC), add_finalizer)
    assert cluster.get("VPC", "net")["metadata"]["finalizers"] == ["theirs", "ours"]


@pytest.mark.parametrize(
    ("method", "code", "text"),
    [
        ("GET", NO_RESPONSE, "cannot read"),
        ("PATCH", NO_RESPONSE, "cannot change"),
        ("PATCH", 403, "cannot change"),
        ("PATCH", 409, "keeps changing"),
    ],
)
async def test_a_patch_that_does_not_succeed_ends_the_command(cluster, method, code, text):
    vpc = await cluster.objects.get(VPC)
    cluster.respond(method, code)
    with pytest.raises(CommandError, match=text):
        await cluster.objects.annotate(vpc, {RECONCILE_AT: "now"})


async def test_a_component_that_was_replaced_is_not_annotated(cluster):
    component = read_component(cluster.get("Component", "app"))
    cluster.add("Component", "app")
    with pytest.raises(CommandError, match="cannot annotate"):
        await annotate_component(cluster.api, component, names.ROLLBACK, "1")


@pytest.mark.parametrize(
    ("path", "code", "text"), [("/vpcs$", NO_RESPONSE, "cannot list the kind VPC"), ("arubacloud", 404, "has no CRDs")]
)
async def test_the_list_of_cloud_objects_is_complete_or_fails(cluster, path, code, text):
    cluster.respond(path, code)
    with pytest.raises(CommandError, match=text):
        await cluster.objects.list_cloud_objects("")


@pytest.mark.parametrize("change", [{"group": "example.org"}, {"kind": "Widget"}])
def test_an_object_of_another_group_or_kind_is_not_taken_for_ours(cluster, change):
    for key in (VPC, Key(names.GROUP, "Component", "default", "app")):
        assert cluster.objects.supports(key)
        assert not cluster.objects.supports(key._replace(**change))


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({}, True),
        ({"lastHandledReconcileAt": "earlier"}, False),
        ({"observedGeneration": 1}, False),
        ({"state": "Processing"}, False),
        ({"state": "Processing", "processingSince": "now"}, True),
        (
            {
                "state": "Processing",
                "processingSince": "now",
                "conditions": [{"type": "Ready", "reason": "Restarting"}],
            },
            False,
        ),
    ],
)
def test_only_the_status_of_the_requested_pass_counts_as_reconciled(change, expected):
    metadata = {"generation": 2, "annotations": {names.RECONCILE_AT: "now"}}
    status = {"state": "Ready", "observedGeneration": 2, "lastHandledReconcileAt": "now", **change}
    assert is_reconciled(parse_component(new_object("Component", "app", metadata, status=status))) == expected


async def read_job_in_all_ways(cluster):
    """Returns the result or the exception of each way."""
    reader = OwnedObjectReader(cluster.api)
    reads = reader.read_metadata(JOB, "v1"), reader.read(JOB, "v1"), CachedReader(cluster.objects).get(JOB)
    return await asyncio.gather(*reads, return_exceptions=True)


@pytest.mark.parametrize(("path", "code"), [("/jobs", 403), ("/jobs", 503), ("/apis$", 503)])
async def test_a_dependent_that_cannot_be_read_does_not_count_as_missing(cluster, path, code):
    assert await read_job_in_all_ways(cluster) == [None, None, None]
    cluster.respond(path, code)
    assert [result.failure.code for result in await read_job_in_all_ways(cluster)] == [code, code, code]
    assert await OwnedObjectReader(cluster.api).list_kind(JOB[:2], "default") is None


async def test_a_dependent_whose_api_group_is_unavailable_does_not_count_as_missing(cluster):
    cluster.unavailable_groups = {"batch"}
    for result in await read_job_in_all_ways(cluster):
        assert isinstance(result, RequestFailed)


async def test_a_failed_read_is_not_repeated_and_never_counts_as_missing(cluster):
    reader = CachedReader(cluster.objects)
    cluster.respond("/jobs", 503)
    assert not await is_absent(reader.get(JOB))
    cluster.end_faults()
    assert not await is_absent(reader.get(JOB))
    assert await is_absent(CachedReader(cluster.objects).get(JOB))


async def test_a_wait_outlasts_only_a_temporary_failure(cluster):
    component = read_component(cluster.add("Component", "polled"))
    cluster.respond("/components", 503)
    assert await poll_component(cluster.api, component) is None
    cluster.end_faults()
    cluster.respond("/components", 403)
    with pytest.raises(CommandError, match="cannot follow the Component"):
        await poll_component(cluster.api, component)


@pytest.mark.parametrize("response", [(403, None), (200, {"items": []})], ids=["forbidden", "without the owner label"])
async def test_a_dependent_that_is_not_listed_is_read_by_its_name(cluster, response):
    job = cluster.add("Job", JOB.name)
    cluster.respond("/jobs$", *response)
    assert await read_job_in_all_ways(cluster) == [job, job, job]


async def test_many_objects_are_still_found_if_their_list_fails(cluster):
    cluster.respond("/vpcs$", 503)
    reader = CachedReader(cluster.objects)
    for number in range(MAX_SINGLE_GETS + 2):
        vpc = cluster.add("VPC", f"net-{number}")
        assert await reader.get(VPC._replace(name=f"net-{number}")) == vpc


async def test_reconcile_does_not_resume_a_component_that_was_suspended_after_it_was_read(cluster):
    cluster.before("PATCH", lambda: cluster.edit("Component", "app", spec={"suspend": True}))
    await cluster.run("component reconcile app --no-wait")
    assert cluster.get("Component", "app")["spec"]["suspend"]


async def test_an_object_that_is_deleted_during_the_wait_does_not_fail_the_command(cluster):
    asyncio.get_running_loop().call_later(0.1, cluster.drop, "VPC", "net")
    assert await cluster.run("aruba suspend vpc/net") == 0


async def test_an_empty_change_is_not_sent(cluster):
    await cluster.objects.patch_metadata(await cluster.objects.get(VPC), lambda _live: {})
    assert cluster.writes == []


@pytest.mark.parametrize(
    ("reason", "change", "text"),
    [
        ("CredentialsUnavailable", {}, "cannot read"),
        ("Forbidden", {}, "cannot read"),
        ("TenantUnreadable", {}, "cannot read"),
        ("AccountOrBilling", {}, "cannot read"),
        ("Throttled", {}, "did not confirm"),
        ("Forbidden", {"readFailure": None}, "did not confirm"),
        ("Forbidden", {"observedGeneration": 1}, "did not confirm"),
        ("Forbidden", {"lastHandledReconcileAt": "now"}, "did not confirm"),
    ],
)
async def test_a_wait_ends_early_only_if_the_operator_keeps_lacking_access(cluster, reason, change, text):
    metadata = {"generation": 2, "annotations": {RECONCILE_AT: "now"}}
    status = {"observedGeneration": 2, "readFailure": reason, "conditions": [{"type": "Ready", "reason": reason}]}
    cluster.edit("VPC", "net", metadata=metadata, status=status | change)
    cluster.objects.timeout = ACCESS_FAILURE_GRACE + 1
    started = cluster.api.clock.monotonic()
    with pytest.raises(CommandError, match=text):
        await cluster.objects.wait_until(VPC, lambda _live: False)
    assert cluster.api.clock.monotonic() - started >= ACCESS_FAILURE_GRACE


async def test_a_cloud_object_confirms_a_request_whatever_its_observed_generation(cluster):
    metadata = {"generation": 2, "annotations": {RECONCILE_AT: "now"}}
    cluster.edit("VPC", "net", metadata=metadata, status={"observedGeneration": 1, "lastHandledReconcileAt": "now"})
    assert is_reconciled(await cluster.objects.get(VPC))


async def test_schedules_are_supported_where_they_are_served(cluster):
    schedule = cloud_key("BackupSchedule", "default", "nightly")
    objects = ObjectClient(cluster.api, discover(), timeout=2)
    assert objects.supports(schedule)
    assert objects.path(schedule).endswith("/namespaces/default/backupschedules/nightly")


async def test_a_dependent_whose_kind_is_not_served_is_missing(cluster):
    reader = OwnedObjectReader(cluster.api)
    assert await reader.read_metadata(Key("example.org", "Widget", "default", "a"), "v1") is None


async def test_the_objects_of_a_kind_are_listed_in_one_namespace(cluster):
    job = cluster.add("Job", JOB.name)
    cluster.add("Job", JOB.name, {"namespace": "other"})
    assert await OwnedObjectReader(cluster.api).list_kind(JOB[:2], "default") == [job]


async def test_groups_and_reviews_that_are_not_served_are_no_failure(cluster):
    served = await cluster.api.served_kinds(discover())
    assert served.get("DBaaS") is None
    cluster.respond("POST", 404)
    assert await cluster.api.post("/apis/reviews", {}) is None


@pytest.mark.parametrize("plugin", ["aruba", "component"])
async def test_a_failed_list_of_the_other_operator_does_not_hide_an_own_one(cluster, plugin):
    cluster.respond("/(vpcs|components)$", 403)
    with pytest.raises(CommandError, match="cannot list the kind"):
        await cluster.run(f"{plugin} suspend --all --no-wait")


async def test_suspend_all_waits_for_the_confirmation_of_each_object(cluster):
    cluster.edit("Project", "shop", status={"conditions": [{"type": "Suspended", "status": "True"}]})
    with pytest.raises(CommandError, match="did not confirm"):
        await cluster.run("aruba suspend --all")


async def test_a_list_has_all_pages_and_sends_its_selector_for_each(cluster, monkeypatch):
    pages = [{"items": [{"page": 1}], "metadata": {"continue": "next"}}, {"items": [{"page": 2}]}]
    queries = []

    async def serve_page(request):
        queries.append(request.url.params)
        return Response(200, json=pages.pop(0))

    monkeypatch.setattr(cluster, "handle_async_request", serve_page)
    assert await cluster.api.list_items("/api/v1/secrets", "app=shop") == [{"page": 1}, {"page": 2}]
    assert [query.get("labelSelector") for query in queries] == ["app=shop", "app=shop"]
    assert [query.get("continue") for query in queries] == [None, "next"]
