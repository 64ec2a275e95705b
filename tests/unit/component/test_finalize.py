"""One pass for a deleted Component: what stops it before the first deletion, and when it releases the Component."""

from contextlib import nullcontext
from types import SimpleNamespace

import pytest

from hooks.common.advice import Message
from hooks.common.kube_types.results import RequestFailed, Stale
from hooks.common.kube_types.tool_keys import BACK_IN_SOURCE
from hooks.common.times import format_time
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.deletion.finalize import delete_component
from hooks.component.controllers.stores.cascade import Propagation
from hooks.component.engine.read.location import ClusterLocation
from hooks.component.engine.report.outcome import DELETED, deletion_blocked
from hooks.component.model.confirmation import Confirmation
from hooks.component.model.faults import Fault, FaultError, refused
from hooks.component.model.names import CONFIRM, DELETE_POLICY, DROPPED, HOOK, HOOK_RUN, LOCAL, RESULT_FINALIZER
from hooks.component.model.status import Reason
from hooks.component.stored.revision import StoredRevision
from tests.unit.component.engine.deletions import CRD, KEEP, NOW, OTHER, OURS, PROTECTED, PVC, component, live, record
from tests.unit.component.engine.prepared_cluster import FORBIDDEN, UNAVAILABLE, PreparedCluster

CONFIG = live("ConfigMap", "config")
VOLUME = live(PVC, "volume")
HOME = live("Namespace", "home", owner=None)
TERMINATING_HOME = live("Namespace", "home", owner=None, deleting=True)
HAS_DEPENDER = deletion_blocked(Message("another Component depends on it"))
FINISHED_RUN = {"hook": {"operation": 1, "result": "Succeeded"}, "phase": "Ready", "since": None}


def hook(event):
    metadata = {"name": "hook", "annotations": {HOOK: event}}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata}


def with_hooks(**changes):
    """Returns the status of an installed chart that has delete hooks."""
    operation = {"type": "Install", "stage": "Done", "revision": 1, "deleteHooksIn": ["home"]}
    return {"operation": operation | changes}


class Finalization:
    """A deleted Component whose inventory has the `objects`. Its stores record their calls in `cluster.requests`."""

    def __init__(self, *objects, others=(HOME,), records=(), failures=None, **fields):
        self.cluster = PreparedCluster(*objects, *others, failures=failures)
        self.component = component(*map(record, objects), *records, deletionTimestamp=format_time(NOW), **fields)
        self.propagation = Propagation.DELETE
        self.dependers = None
        self.stored_hooks = [hook("pre-delete")]
        self.target = TargetCluster(self.cluster, self.cluster, ClusterLocation(LOCAL, OURS.cluster), {})
        self.is_cluster_gone = False
        self.has_slot = True
        self.options = {}

    def _answer(self, request, result=None):
        async def call(*arguments):
            return self.cluster.respond(request, result)

        return call

    def _answer_or_raise(self, request, result=None):
        async def call(*arguments, **options):
            self.options[request] = options
            answer = self.cluster.respond(request, result)
            if isinstance(answer, Fault):
                raise FaultError(answer)
            return answer

        return call

    async def run(self):
        answer = self._answer
        stored = self.stored_hooks and StoredRevision(self.stored_hooks, (), "home")
        ports = SimpleNamespace(
            client=self.cluster,
            kube=self.cluster,
            cascade=SimpleNamespace(
                read_propagation=answer("read Lease", self.propagation), delete_lease=answer("delete Lease")
            ),
            dependencies=SimpleNamespace(check_deletion=self._answer_or_raise("list dependers", self.dependers)),
            steps=SimpleNamespace(
                resolve_cluster=self._answer_or_raise("resolve cluster", self.target), new_listener=lambda *_: None
            ),
            clusters=SimpleNamespace(
                is_gone=answer("check cluster", self.is_cluster_gone), slot=lambda *_: nullcontext(self.has_slot)
            ),
            releases=SimpleNamespace(
                get_secret=self._answer_or_raise("get release"),
                read_hooks=self._answer_or_raise("read hooks", stored),
                delete=self._answer_or_raise("clear release"),
            ),
            revisions=SimpleNamespace(clear_history=self._answer_or_raise("clear history")),
            wrap_readiness=lambda check: check,
        )
        return await delete_component(self.component, ports)

    async def run_without_loss(self):
        """Checks that the pass deletes no object, clears no store and keeps the Component. Returns its result."""
        result = await self.run()
        assert result is not DELETED
        self._assert_no_loss()
        return result

    async def fail_without_loss(self):
        """Checks that a failed request ends the pass before it deletes an object or clears a store."""
        with pytest.raises(RequestFailed) as raised:
            await self.run()
        self._assert_no_loss()
        return raised.value.failure

    def _assert_no_loss(self):
        assert [request for request in self.cluster.requests if request.startswith(("delete", "clear"))] == []


async def test_the_component_is_released_only_when_its_objects_are_gone():
    deletion = Finalization(CONFIG, VOLUME)
    assert await deletion.run() is DELETED
    assert sorted(deletion.cluster.deleted) == ["config", "volume"]
    waiting = await Finalization(live("ConfigMap", deleting=True)).run_without_loss()
    assert waiting.changes.operation.type == "Delete"


@pytest.mark.parametrize(
    "call", ["read Lease", "list dependers", "resolve cluster", "get cluster ID", "list ConfigMap", "list Widget"]
)
async def test_a_temporary_failure_stops_the_pass_even_in_a_terminating_namespace(call):
    spec = {"additionalManagedTypes": [{"group": "x.io", "kind": "Widget"}]}
    deletion = Finalization(CONFIG, others=[TERMINATING_HOME], spec=spec, failures={call: UNAVAILABLE})
    assert await deletion.fail_without_loss() == UNAVAILABLE


@pytest.mark.parametrize("call", ["clear release", "clear history"])
async def test_the_cleanup_of_a_store_is_repeated_unless_it_is_forbidden(call):
    status = with_hooks(type="Delete") | {"history": [{"revision": 1, "secret": "component-history-uid-app-1"}]}
    with pytest.raises(RequestFailed) as raised:
        await Finalization(status=status, failures={call: UNAVAILABLE}).run()
    assert raised.value.failure == UNAVAILABLE
    forbidden = Finalization(status=status, failures={call: FORBIDDEN})
    assert await forbidden.run() is DELETED
    assert forbidden.cluster.requests[-1] == "clear history"


# What comes before the first deletion


@pytest.mark.parametrize(
    ("status", "deleted"),
    [
        ({}, []),
        (with_hooks(deleteHooksIn=[]), []),
        (with_hooks(type="Delete", stage="Objects", deleteHooksIn=[]), ["config"]),
        ({"conditions": [{"type": "Ready", "status": "False", "reason": "DeletionProcessing"}]}, ["config"]),
    ],
)
async def test_a_depending_component_stops_a_deletion_that_has_not_begun(status, deleted):
    deletion = Finalization(CONFIG, status=status)
    deletion.dependers = HAS_DEPENDER
    await deletion.run()
    assert deletion.cluster.deleted == deleted


async def test_the_finalizer_of_another_controller_comes_first():
    await Finalization(CONFIG, finalizers=["example.com/backup"]).run_without_loss()


async def test_a_deletion_that_is_blocked_by_a_foreign_object_has_not_begun():
    deletion = Finalization(live(CRD), live("Widget"), others=[live("Widget", "foreign", owner=None)])
    result = await deletion.run_without_loss()
    assert result.reason is Reason.DELETION_BLOCKED
    assert result.changes.operation is None


async def test_nothing_is_deleted_in_another_cluster_than_that_of_the_inventory():
    await Finalization(CONFIG, status={"cluster": "https://far.test", "clusterID": "far"}).run_without_loss()


async def test_objects_in_an_unreachable_cluster_are_given_up_only_if_the_cluster_is_gone():
    deletion = Finalization(CONFIG)
    deletion.has_slot = False
    await deletion.fail_without_loss()
    deletion.target = refused("the kubeconfig is missing")
    await deletion.run_without_loss()
    deletion.is_cluster_gone = True
    assert await deletion.run() is DELETED


async def test_a_failure_of_a_remote_cluster_is_reported_and_does_not_release_the_component():
    deletion = Finalization(CONFIG, failures={"list ConfigMap": UNAVAILABLE})
    deletion.target = deletion.target._replace(location=ClusterLocation("https://far.test", "far"))
    result = await deletion.run_without_loss()
    assert "far.test" in str(result.message)


async def test_one_condition_among_several_shows_that_the_deletion_has_begun():
    conditions = [
        {"type": "Ready", "status": "False", "reason": "DeletionProcessing"},
        {"type": "Drifted", "status": "False", "reason": "InSync"},
    ]
    deletion = Finalization(CONFIG, status={"conditions": conditions})
    deletion.dependers = HAS_DEPENDER
    assert await deletion.run() is DELETED


async def test_a_component_without_objects_is_released_although_its_cluster_is_unreachable():
    assert await Finalization(failures={"resolve cluster": UNAVAILABLE}).run() is DELETED


# --cascade=orphan


@pytest.mark.parametrize(
    "fields",
    [
        {"records": [record(CONFIG, deletePolicy="OrphanOnApply"), record(VOLUME, deletePolicy="Orphan")]},
        {"records": [record(CONFIG, **FINISHED_RUN)]},
        {"status": with_hooks()},
    ],
    ids=["objects", "objects-of-hooks", "delete-hooks"],
)
async def test_cascade_orphan_is_stored_for_all_objects_and_cancels_the_delete_hooks(fields):
    deletion = Finalization(others=[HOME, CONFIG], **fields)
    deletion.propagation = Propagation.ORPHAN
    result = await deletion.run_without_loss()
    records = (*result.changes.inventory, *result.changes.hooks)
    assert [item.deletePolicy for item in records] == ["Orphan"] * len(fields.get("records", ()))
    assert result.changes.operation is None or result.changes.operation.deleteHooksIn == ()


async def test_the_lease_is_deleted_only_after_cascade_orphan_is_stored():
    deletion = Finalization(others=[CONFIG], records=[record(CONFIG, deletePolicy="Orphan")])
    deletion.propagation = Propagation.ORPHAN
    assert await deletion.run() is DELETED
    assert deletion.cluster.deleted == []
    assert deletion.cluster.requests[-1] == "delete Lease"


def without_lease(*objects, **more):
    deletion = Finalization(CONFIG, *objects, **more)
    deletion.propagation = Propagation.UNKNOWN
    return deletion


def confirmation_for(uid):
    return {CONFIRM: Confirmation("delete", uid).token}


@pytest.mark.parametrize(
    ("objects", "fields"),
    [
        ([VOLUME], {}),
        ([VOLUME], {"annotations": confirmation_for("an-earlier-component")}),
        ([VOLUME], {"failures": {"get own Namespace": UNAVAILABLE}}),
        ([], {"status": with_hooks()}),
    ],
)
async def test_without_its_lease_a_component_needs_consent_to_delete_data_or_to_run_hooks(objects, fields):
    result = await without_lease(*objects, **fields).run_without_loss()
    assert result.reason is Reason.DELETION_BLOCKED


async def test_without_its_lease_a_component_waits_while_its_data_is_unknown():
    deletion = without_lease(VOLUME, failures={f"list {PVC}": UNAVAILABLE})
    assert await deletion.fail_without_loss() == UNAVAILABLE


@pytest.mark.parametrize(
    ("volume", "fields"),
    [
        (live(PVC, "volume", KEEP), {}),
        (VOLUME, {"annotations": confirmation_for("uid-app")}),
        (VOLUME, {"others": [TERMINATING_HOME]}),
        (VOLUME, {"status": with_hooks(type="Delete", stage="Objects", deleteHooksIn=[])}),
    ],
)
async def test_a_missing_lease_does_not_stop_a_deletion_that_is_harmless_confirmed_or_under_way(volume, fields):
    assert await without_lease(volume, **fields).run() is DELETED


async def test_cascade_orphan_finishes_in_the_pass_after_it_has_cancelled_the_delete_hooks():
    first = Finalization(status=with_hooks())
    first.propagation = Propagation.ORPHAN
    result = await first.run()
    second = Finalization(status={"operation": result.changes.operation.model_dump(mode="json")})
    second.propagation = Propagation.ORPHAN
    assert await second.run() is DELETED


# Delete hooks


@pytest.mark.parametrize(
    ("status", "spec", "expected"),
    [
        (with_hooks(), {}, True),
        (with_hooks(), {"deletePolicy": "Orphan"}, False),
        (with_hooks(), {"skipHooks": True}, False),
        (with_hooks(deleteHooksIn=[]), {}, False),
        (with_hooks(type="Delete"), {}, False),
    ],
)
async def test_delete_hooks_run_once_and_only_if_the_objects_are_deleted(status, spec, expected):
    deletion = Finalization(CONFIG, status=status, spec=spec)
    await deletion.run()
    assert ("read hooks" in deletion.cluster.requests) is expected


@pytest.mark.parametrize("objects", [[CONFIG], []])
@pytest.mark.parametrize("failures", [{}, {"get Namespace": FORBIDDEN}])
async def test_a_pre_delete_hook_comes_before_the_objects(objects, failures):
    result = await Finalization(*objects, status=with_hooks(), failures=failures).run_without_loss()
    assert [item.name for item in result.changes.hooks] == ["hook"]
    assert result.changes.operation.stage == "PreHooks"


@pytest.mark.parametrize(
    ("obj", "stage", "hooks"), [(live("ConfigMap", deleting=True), "Objects", []), (CONFIG, "PostHooks", ["hook"])]
)
async def test_a_post_delete_hook_comes_after_the_objects_and_before_the_release(obj, stage, hooks):
    deletion = Finalization(obj, status=with_hooks())
    deletion.stored_hooks = [hook("post-delete")]
    result = await deletion.run()
    assert result.changes.operation.stage == stage
    assert [item.name for item in result.changes.hooks] == hooks


async def test_the_end_of_the_hooks_is_stored_before_their_manifests_are_removed():
    deletion = Finalization(status=with_hooks(type="Delete", stage="PostHooks"))
    result = await deletion.run_without_loss()
    assert result.changes.operation.stage == "Done"
    assert result.changes.inventory == ()
    assert result.next_pass.after != DELETED.next_pass.after


@pytest.mark.parametrize("failures", [{}, {"list Database": UNAVAILABLE}])
async def test_no_pre_delete_hook_runs_while_an_obstacle_may_stop_the_deletion(failures):
    deletion = Finalization(CONFIG, live("Server", "a", PROTECTED), status=with_hooks(), failures=failures)
    await (deletion.fail_without_loss() if failures else deletion.run_without_loss())
    assert "read hooks" not in deletion.cluster.requests


async def test_the_search_for_obstacles_deletes_nothing_before_the_pre_delete_hook():
    result = await Finalization(live("Server"), status=with_hooks()).run_without_loss()
    assert result.changes.hooks


@pytest.mark.parametrize("call", ["get Namespace", "read hooks", "discover"])
@pytest.mark.parametrize("stage", ["PreHooks", "PostHooks"])
async def test_a_temporary_failure_does_not_skip_the_hooks(call, stage):
    deletion = Finalization(status=with_hooks(type="Delete", stage=stage), failures={call: UNAVAILABLE})
    assert await deletion.fail_without_loss() == UNAVAILABLE


@pytest.mark.parametrize("fields", [{"failures": {"read hooks": FORBIDDEN}}, {"spec": {"sourceRef": 1}}])
@pytest.mark.parametrize("stage", ["PreHooks", "PostHooks"])
async def test_hooks_that_cannot_be_loaded_are_not_skipped(fields, stage):
    result = await Finalization(status=with_hooks(type="Delete", stage=stage), **fields).run_without_loss()
    assert result.reason is Reason.DELETION_BLOCKED


@pytest.mark.parametrize(
    ("others", "deleted"),
    [
        ([HOME, live("Namespace", "away")], []),
        ([TERMINATING_HOME, live("Namespace", "away")], ["config"]),
        ([HOME, live("Namespace", "away", deleting=True)], ["config"]),
        ([HOME], ["config"]),
    ],
)
async def test_missing_hooks_are_skipped_only_if_a_namespace_that_they_need_is_deleted(others, deleted):
    deletion = Finalization(CONFIG, others=others, status=with_hooks(deleteHooksIn=["", "away"]))
    deletion.stored_hooks = None
    await deletion.run()
    assert deletion.cluster.deleted == deleted


async def test_a_stored_hook_runs_in_another_namespace_while_the_own_one_is_deleted():
    others = [TERMINATING_HOME, live("Namespace", "away")]
    await Finalization(CONFIG, others=others, status=with_hooks(deleteHooksIn=["away"])).run_without_loss()


async def test_the_custom_object_of_a_hook_joins_the_inventory_so_that_it_keeps_its_crd():
    widget = live("Widget", "widget", {HOOK_RUN: "1"})
    deletion = Finalization(
        live(CRD), others=[widget], records=[record(obj, **FINISHED_RUN) for obj in (widget, CONFIG)]
    )
    result = await deletion.run_without_loss()
    assert [item.name for item in result.changes.hooks] == ["config"]
    assert "widget" in [item.name for item in result.changes.inventory]


async def test_the_component_waits_for_the_cleanup_of_an_unfinished_hook():
    running = record(live("Job"), hook={"operation": 1}, phase="Creating", since=None)
    deletion = Finalization(records=[running, record(CONFIG, **FINISHED_RUN)], failures={"list Job": UNAVAILABLE})
    assert await deletion.fail_without_loss() == UNAVAILABLE


async def test_an_invalid_stored_hook_blocks_the_deletion():
    deletion = Finalization(CONFIG, status=with_hooks())
    deletion.stored_hooks[0]["metadata"]["annotations"][DELETE_POLICY] = "misspelt"
    result = await deletion.run_without_loss()
    assert result.reason is Reason.DELETION_BLOCKED


async def test_a_post_delete_hook_does_not_run_in_a_later_pass_that_still_waits_for_objects():
    deletion = Finalization(live("ConfigMap", deleting=True), status=with_hooks(type="Delete", stage="Objects"))
    deletion.stored_hooks = [hook("post-delete")]
    result = await deletion.run_without_loss()
    assert result.changes.hooks == ()
    assert [item.status for item in result.changes.inventory] == ["Terminating"]


async def test_a_blocked_deletion_records_that_its_pre_delete_hooks_are_over():
    deletion = Finalization(live(CRD), others=[HOME, live("Widget", owner=None)], status=with_hooks())
    deletion.stored_hooks = [hook("post-delete")]
    result = await deletion.run_without_loss()
    assert result.changes.operation.stage == "Objects"


async def test_a_new_obstacle_does_not_interrupt_the_pre_delete_hooks():
    deletion = Finalization(live("Server", "a", PROTECTED), status=with_hooks(type="Delete", stage="PreHooks"))
    result = await deletion.run_without_loss()
    assert [item.name for item in result.changes.hooks] == ["hook"]


async def test_a_new_foreign_object_does_not_block_after_the_objects_are_deleted():
    spec = {"additionalManagedTypes": [{"group": "x.io", "kind": "Widget"}]}
    status = with_hooks(type="Delete", stage="PostHooks")
    result = await Finalization(others=[HOME, live("Widget", owner=None)], spec=spec, status=status).run()
    assert result.changes.operation.stage == "Done"


async def test_the_records_of_deleted_objects_are_dropped_while_a_post_delete_hook_runs():
    deletion = Finalization(CONFIG, status=with_hooks())
    deletion.stored_hooks = [hook("post-delete")]
    result = await deletion.run()
    assert result.changes.inventory == ()


@pytest.mark.parametrize("calls", [["read hooks"], ["list ConfigMap", "get ConfigMap"]])
async def test_only_a_lasting_failure_of_a_hook_leads_to_the_advice_to_skip_it(calls):
    temporary = Finalization(status=with_hooks(), failures=dict.fromkeys(calls, UNAVAILABLE))
    assert await temporary.fail_without_loss() == UNAVAILABLE
    result = await Finalization(status=with_hooks(), failures=dict.fromkeys(calls, FORBIDDEN)).run_without_loss()
    assert "skipHooks" in str(result.message)


async def test_an_invalid_default_for_the_hooks_blocks_the_deletion():
    result = await Finalization(CONFIG, status=with_hooks(), spec={"reapplyInterval": "soon"}).run_without_loss()
    assert "reapplyInterval" in str(result.message)


async def test_an_object_that_is_both_a_hook_and_a_dependent_gets_no_second_record():
    widget = live("Widget", "widget")
    foreign = live("Widget", "foreign", owner=None)
    deletion = Finalization(
        live(CRD), widget, others=[HOME, foreign], records=[record(widget, **FINISHED_RUN)], status=with_hooks()
    )
    deletion.stored_hooks = [hook("post-delete")]
    result = await deletion.run_without_loss()
    assert [item.kind for item in result.changes.inventory] == [CRD, "Widget"]


# Lost permissions

NO_PERMISSION = {"list ConfigMap": FORBIDDEN, "get ConfigMap": FORBIDDEN}
JOB = live("Job", "job", finalizers=[RESULT_FINALIZER, "example.com/audit"])


@pytest.mark.parametrize(
    "fields",
    [
        {"others": [HOME]},
        {"records": [record(live("Secret", namespace="away"))]},
        {"records": [record(live("Namespace"))]},
        {"records": [record(live("Job", namespace="away"), **FINISHED_RUN)]},
        {"spec": {"kubeConfig": {"secretRef": {"name": "far"}}}},
    ],
    ids=["active-namespace", "other-namespace", "cluster-scoped", "hook-elsewhere", "other-cluster"],
)
async def test_a_refusal_does_not_release_a_component_whose_objects_would_remain(fields):
    arguments = {"others": [TERMINATING_HOME], "failures": NO_PERMISSION} | fields
    await Finalization(CONFIG, **arguments).run_without_loss()


async def test_in_its_terminating_namespace_a_component_removes_only_its_finalizer_from_its_own_jobs():
    jobs = (JOB, live("Job", "foreign", owner=OTHER, finalizers=[RESULT_FINALIZER]), live("Job", "released"))
    records = [record(live("Job", "gone"))]
    deletion = Finalization(CONFIG, *jobs, records=records, others=[TERMINATING_HOME], failures=NO_PERMISSION)
    assert await deletion.run() is DELETED
    patch = {"metadata": {"finalizers": ["example.com/audit"], "resourceVersion": "7"}}
    assert deletion.cluster.patches == {"job": patch}


@pytest.mark.parametrize(
    ("call", "failure"),
    [
        ("get cluster ID", UNAVAILABLE),
        ("discover", UNAVAILABLE),
        ("get Job", UNAVAILABLE),
        ("patch Job", UNAVAILABLE),
        ("patch Job", Stale("changed")),
    ],
)
async def test_the_component_is_kept_while_its_finalizer_on_a_job_would_block_the_namespace(call, failure):
    deletion = Finalization(JOB, others=[TERMINATING_HOME], failures={"read Lease": FORBIDDEN, call: failure})
    assert (await deletion.fail_without_loss()).text == failure.text


async def test_a_job_that_may_not_be_patched_does_not_keep_the_component_in_its_terminating_namespace():
    failures = {"read Lease": FORBIDDEN, "patch Job": FORBIDDEN}
    assert await Finalization(JOB, others=[TERMINATING_HOME], failures=failures).run() is DELETED


@pytest.mark.parametrize("kind", ["Job", "Pod"])
async def test_an_unfinished_hook_is_released_in_a_terminating_namespace_without_permissions(kind):
    run = live(kind, "run", finalizers=[RESULT_FINALIZER])
    records = [record(run, hook={"operation": 1}, phase="Creating", since=None)]
    deletion = Finalization(records=records, others=[TERMINATING_HOME, run])
    own_client = PreparedCluster(failures={f"list {kind}": FORBIDDEN, f"get {kind}": FORBIDDEN})
    deletion.target = deletion.target._replace(client=own_client)
    assert await deletion.run() is DELETED
    assert deletion.cluster.patches["run"]["metadata"]["finalizers"] == []


# Advice


@pytest.mark.parametrize(
    ("fields", "is_offered"),
    [
        ({}, True),
        ({"status": with_hooks(type="Delete", stage="Objects")}, False),
        ({"others": [TERMINATING_HOME]}, False),
    ],
)
async def test_undelete_is_offered_only_while_the_objects_and_the_namespace_are_intact(fields, is_offered):
    result = await Finalization(CONFIG, finalizers=["example.com/backup"], **fields).run_without_loss()
    assert ("undelete" in str(result.message)) is is_offered


async def test_undelete_is_offered_after_the_hooks_while_an_object_is_untouched():
    status = with_hooks(type="Delete", stage="Objects")
    deletion = Finalization(
        CONFIG, records=[record(VOLUME, since=None)], finalizers=["example.com/backup"], status=status
    )
    result = await deletion.run_without_loss()
    assert "undelete" in str(result.message)


# Several records and kinds


async def test_cascade_orphan_applies_although_the_first_object_is_kept_anyway():
    deletion = Finalization(
        others=[HOME, CONFIG, VOLUME], records=[record(CONFIG, deletePolicy="Orphan"), record(VOLUME)]
    )
    deletion.propagation = Propagation.ORPHAN
    await deletion.run_without_loss()


async def test_all_records_are_kept_during_the_wait_for_a_depending_component():
    deletion = Finalization(CONFIG, VOLUME)
    deletion.dependers = HAS_DEPENDER
    result = await deletion.run_without_loss()
    assert [item.name for item in result.changes.inventory] == ["config", "volume"]


async def test_all_custom_objects_of_hooks_join_the_inventory():
    widgets = [live("Widget", name, {HOOK_RUN: "1"}) for name in ("first", "second")]
    records = [record(widget, **FINISHED_RUN) for widget in widgets]
    result = await Finalization(live("ConfigMap", deleting=True), live(CRD), others=widgets, records=records).run()
    assert [item.name for item in result.changes.inventory if item.kind == "Widget" and not item.hook] == [
        "first",
        "second",
    ]


async def test_each_job_is_released_in_a_terminating_namespace():
    second = live("Job", "second", finalizers=[RESULT_FINALIZER])
    deletion = Finalization(CONFIG, JOB, second, others=[TERMINATING_HOME], failures=NO_PERMISSION)
    assert await deletion.run() is DELETED
    assert deletion.cluster.patches.keys() == {"job", "second"}


async def test_hooks_are_skipped_if_any_of_their_namespaces_is_gone():
    deletion = Finalization(CONFIG, status=with_hooks(deleteHooksIn=["home", "missing"]))
    await deletion.run()
    assert deletion.cluster.deleted == ["config"]


async def test_a_hook_runs_although_the_cached_discovery_lacks_its_kind():
    deletion = Finalization(CONFIG, status=with_hooks())
    deletion.stored_hooks = [hook("pre-delete") | {"apiVersion": "x.io/v1", "kind": "Widget"}]
    result = await deletion.run_without_loss()
    assert [(item.kind, item.namespace) for item in result.changes.hooks] == [("Widget", "home")]


# Reverts and hand-overs


@pytest.mark.parametrize(("obj", "deleted"), [(VOLUME, []), (CONFIG, ["config"])])
async def test_a_component_that_is_back_in_the_source_of_its_parent_deletes_no_data(obj, deleted):
    deletion = Finalization(obj, annotations={BACK_IN_SOURCE: "true"})
    await deletion.run()
    assert deletion.cluster.deleted == deleted


async def test_no_delete_hook_runs_after_another_component_has_taken_over():
    deletion = Finalization(live(PVC, owner=OTHER), status=with_hooks(), labels={DROPPED: "true"})
    result = await deletion.run_without_loss()
    assert result.changes.operation.deleteHooksIn == ()
    assert "read hooks" not in deletion.cluster.requests


@pytest.mark.parametrize(
    ("delete_policies", "spec", "keeps_values"),
    [
        (["Orphan"], {}, True),
        ([], {"deletePolicy": "Orphan"}, True),
        (["Orphan", "Delete"], {}, False),
        ([], {}, False),
    ],
)
async def test_the_generated_values_are_kept_if_all_objects_are_orphaned(delete_policies, spec, keeps_values):
    records = [record(live("Secret", policy.lower()), deletePolicy=policy) for policy in delete_policies]
    deletion = Finalization(records=records, spec=spec)
    assert await deletion.run() is DELETED
    assert deletion.options["clear release"] == {"keeps_values": keeps_values}
