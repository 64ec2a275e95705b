"""A failed request to Kubernetes neither hides a write to the cloud, nor skips the record of what a step has done."""

import pytest

from hooks.aruba.disabled_groups import find_groups_in_use
from hooks.aruba.engine import reconcile
from hooks.aruba.engine.act.create import create
from hooks.aruba.engine.act.delete import delete_children
from hooks.aruba.engine.act.hand_over import hand_over
from hooks.aruba.engine.act.outcome import Done, first_stale
from hooks.aruba.engine.act.refused_replacement import RefusedReplacement
from hooks.aruba.engine.act.update import update
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.differences.diff import Diff, PendingChange
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.read.live_state import LiveState, read_deletion_state
from hooks.aruba.engine.read.moves import Move, follow_rename
from hooks.aruba.engine.read.other_object import OtherObject, wrap_object
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.model.annotations import REPLACED, RESIZING
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.long_form import ReferencedName
from hooks.aruba.model.marks import PASSWORD
from hooks.aruba.model.moves import MOVE_LABEL, move_digest
from hooks.aruba.model.ports import Ports
from hooks.common.kube_types.results import RequestFailed, Stale
from hooks.common.webhook_api.replies import RetryLater
from tests.unit.aruba.engine.builders import CATALOG, FrozenClock, ref, time_ago
from tests.unit.aruba.engine.deletions import (
    CLOUD_DOWN,
    KUBE_DOWN,
    ORPHANED,
    DeletionPass,
    PreparedCloud,
    PreparedKube,
    assessment_of,
    context_of,
    deleted,
    obj,
    path,
    raises_kube_down,
    refer,
    respond,
    row,
    sync_call,
    tag,
    with_spec,
)
from tests.unit.aruba.engine.edited_server import NEW_FLAVOR, RECORD, EditedServer, server_row, volume

REFUSED = Failure(Cause.CONFLICT, "the name is in use", 409, sent=False)


def fail_after_cloud_write(kube, cloud, response):
    """Lets the cloud give this response to a write, and all later writes to Kubernetes fail."""
    write = cloud.write

    async def write_and_fail(*args):
        kube.write_failure = KUBE_DOWN
        await write(*args)
        return response

    cloud.write = write_and_fail


async def fail(*_):
    raise RequestFailed(KUBE_DOWN)


# The patch after a write to the cloud


@pytest.mark.parametrize(
    ("response", "result"),
    [
        pytest.param(row("vpc", tags=[tag("vpc")]), Done(row("vpc", tags=[tag("vpc")]), account="account"), id="ours"),
        pytest.param(row("another"), Done(Live({})), id="unproven"),
        pytest.param(REFUSED, REFUSED, id="refused"),
    ],
)
async def test_a_create_is_reported_although_its_annotation_cannot_be_written(response, result):
    vpc = with_spec(obj("VPC", {"create-pending": "none vpc-uid"}, resourceID=""), **CATALOG["VPC"].sample)
    refer(vpc, "projectReference", "project")
    kube, cloud = PreparedKube([vpc]), PreparedCloud({})
    fail_after_cloud_write(kube, cloud, response)
    assert await create(assessment_of(vpc, obj("Project")), Ports(cloud, kube, FrozenClock())) == result
    assert len(kube.writes) == 2


@pytest.mark.parametrize(("response", "result"), [(Live({}), Done(Live({}))), (REFUSED, REFUSED)])
async def test_an_attachment_is_reported_although_its_annotation_cannot_be_written(response, result):
    live = server_row(bootVolume={"uri": "/old-id"}, linkedResources=[{"uri": f"{path('BlockStorage')}/data-id"}])
    server = EditedServer({"dataVolumeReferences": [ref("new")]}, live=live, dataVolumeIDs=["data-id"])
    fail_after_cloud_write(server.kube, server.cloud, response)
    assert await server.replace(update) == result
    assert len(server.kube.writes) == 2


async def test_a_refused_password_is_reported_although_its_annotation_cannot_be_reverted():
    user = obj("DBaaSUser", resourceID="shop", sentSecret="login-uid/1/value", secretDigest="digest")
    user = with_spec(user, username="shop", passwordFrom={"secretKeyRef": {"name": "login", "key": "value"}})
    metadata = {"name": "login", "namespace": "default", "uid": "login-uid", "resourceVersion": "2"}
    secret = {"kind": "Secret", "metadata": metadata, "type": PASSWORD, "data": {"value": "bmV3"}}
    live = row("shop", id="shop")
    kube, cloud = PreparedKube([user, secret]), PreparedCloud({f"{path('DBaaSUser')}/shop": live})
    fail_after_cloud_write(kube, cloud, REFUSED)
    assessment = assessment_of(user, obj("Project"), obj("DBaaS"), state=ResourceState.READY, live=live)
    rotation = assessment.kind.rotation
    assessment.diff = Diff(changes=(PendingChange(rotation, (rotation.field,), "change"),))
    assert await update(assessment, Ports(cloud, kube, FrozenClock())) == REFUSED
    assert len(kube.writes) == 2


async def test_the_refused_delete_of_a_resize_is_reported_although_its_annotation_cannot_be_written():
    server = EditedServer(NEW_FLAVOR, resize=RECORD)
    fail_after_cloud_write(server.kube, server.cloud, CLOUD_DOWN._replace(sent=False))
    assert (await server.replace()).text == f"cannot delete the server: {CLOUD_DOWN.text}"
    assert len(server.kube.writes) == 2


async def test_the_claim_of_a_resize_is_withdrawn_if_the_other_claims_cannot_be_read():
    server = EditedServer(NEW_FLAVOR, resize=RECORD)
    server.kube.list_objects = fail
    with raises_kube_down():
        await server.replace()
    assert server.kube.writes[-1] == ("annotate", "cloudserver-uid", {RESIZING: None})


def refused_replacement():
    """Returns the rest of a pass whose create was refused, because the replaced rule has the same name."""
    uri = f"{path('SecurityRule')}/old-id"
    rule = obj("SecurityRule", {"replaced": f"{uri}@@{time_ago(600)} securityrule-uid"}, resourceID="")
    rule["status"] |= {"refusedSince": time_ago(300), "replaces": [uri]}
    rule["status"]["conditions"] = [{"type": "Ready", "status": "False", "observedGeneration": 1}]
    rule["spec"] = CATALOG["SecurityRule"].sample | rule["spec"]
    parents = [obj(kind) for kind in ("Project", "VPC", "SecurityGroup")]
    cloud = PreparedCloud({f"{path(raw['kind'])}/{raw['metadata']['name']}-id": row("parent") for raw in parents})
    cloud.contents[uri] = row("securityrule", id="old-id")
    kube = PreparedKube([rule])
    ports = Ports(cloud, kube, FrozenClock())
    return RefusedReplacement(assessment_of(rule, *parents), REFUSED, rule, ports), kube, cloud


async def test_the_failed_delete_of_an_obstacle_is_reported_although_its_annotation_cannot_be_written():
    replacement, kube, cloud = refused_replacement()
    fail_after_cloud_write(kube, cloud, REFUSED)
    assert "the request to delete old-id first has failed" in (await replacement.handle()).advice
    assert len(kube.writes) == 2


async def test_the_records_of_a_refused_replacement_are_written_although_its_rivals_cannot_be_read():
    replacement, kube, cloud = refused_replacement()
    kube.list_objects = fail
    with raises_kube_down():
        await replacement.handle()
    [(_, _, annotations)] = kube.writes
    assert annotations[REPLACED].startswith(f"{path('SecurityRule')}/old-id@@{time_ago(300)}")
    assert cloud.writes == []


# The pass


@pytest.mark.parametrize(
    ("subject", "failing"),
    [
        pytest.param(obj("VPC"), "cluster_id", id="context"),
        pytest.param(deleted("VPC"), "get_object", id="freshness of a deletion"),
        pytest.param(obj("CloudServer"), "with_boot_waits", id="first boot"),
    ],
)
async def test_a_failed_read_before_the_lookup_repeats_the_pass(subject, failing, monkeypatch):
    kube = PreparedKube([subject])
    monkeypatch.setattr(kube if hasattr(kube, failing) else reconcile, failing, fail)
    ports = Ports(None, kube, FrozenClock())
    reply = await reconcile.reconcile(CATALOG[subject["kind"]], CATALOG, sync_call(subject), ports, EngineSettings())
    assert isinstance(reply, RetryLater)
    assert KUBE_DOWN.text in str(reply)


@pytest.mark.parametrize(("step", "outcome"), [(Step.CREATE, Done()), (Step.UPDATE, Done()), (Step.DONE, KUBE_DOWN)])
async def test_a_failure_of_the_connection_secret_does_not_hide_what_the_step_did(step, outcome, monkeypatch):
    async def act(*_):
        return Done()

    monkeypatch.setattr(reconcile, "act", act)
    monkeypatch.setattr(reconcile, "sync_secret", fail)
    assert await reconcile._carry_out(step, None, None) == (outcome, None)


async def test_a_step_that_fails_is_reported(monkeypatch):
    monkeypatch.setattr(reconcile, "act", fail)
    assert await reconcile._carry_out(Step.CREATE, None, None) == (KUBE_DOWN, None)


async def test_a_change_whose_checks_cannot_be_read_is_reported_with_the_failure():
    links = [{"uri": f"{path('BlockStorage')}/data-id"}]
    live = server_row(bootVolume={"uri": "/old-id"}, linkedResources=links)
    server = EditedServer({}, volume("data"), live=live, dataVolumeIDs=["data-id"])
    server.kube.list_objects = fail
    ports = Ports(server.cloud, server.kube, FrozenClock())
    diff = await reconcile._find_changes(server.ctx, Observation(ResourceState.READY, live), ports)
    assert (diff.failure, diff.changes[0].remove) == (KUBE_DOWN, {"data-id"})


# Failures that a step can do without


async def test_of_concurrent_checks_the_first_problem_decides():
    async def check(prepared):
        return respond(prepared)

    kube, stale = PreparedKube([]), Stale("changed")
    assert await first_stale(map(check, (None, stale, KUBE_DOWN)), kube) == stale
    with raises_kube_down():
        await first_stale(map(check, (None, KUBE_DOWN, stale)), kube)


async def test_a_child_that_cannot_be_woken_does_not_fail_the_pass():
    deletion = DeletionPass(deleted("VPC"), deleted("Subnet", conditions={"Ready": "WaitingForOwner"}))
    deletion.kube.write_failure = KUBE_DOWN
    assert await deletion.run(delete_children) == Done()


async def test_a_rename_waits_only_for_the_labels_in_its_own_namespaces():
    async def relabel(namespace):
        move = Move(handed_over=True, successor=wrap_object(CATALOG["VPC"], obj("VPC", name="new")))
        old = deleted("VPC", {"handed-over": "default/new vpc-uid"})
        deletion = DeletionPass(old, obj("Subnet", namespace=namespace), move=move)
        deletion.kube.write_failure = KUBE_DOWN
        result = await deletion.run(hand_over)
        assert deletion.kube.writes
        return result

    assert await relabel("team") == Done(gone=True)
    with raises_kube_down():
        await relabel("default")


async def test_a_name_that_is_in_use_again_does_not_depend_on_the_successor():
    successor = obj("VPC", {"moved-from": "vpc"}, name="new")
    successor["metadata"]["labels"][MOVE_LABEL] = move_digest(ReferencedName("default", "vpc"))
    kube = PreparedKube([obj("VPC"), successor])
    kube.failing_read = 3
    found = await follow_rename(OtherObject(CATALOG["VPC"], "default", "vpc", None), (), kube)
    assert (found.uid, kube.reads) == ("vpc-uid", 3)


@pytest.mark.parametrize(("annotations", "failure"), [(ORPHANED, None), ({}, KUBE_DOWN)])
async def test_only_the_policy_orphan_works_although_no_other_policy_can_be_read(annotations, failure):
    kube = PreparedKube([])
    kube.is_crd_deleting = kube.get_namespace = kube.get_shared = fail
    parent = context_of(deleted("VPC", annotations)).parent
    assert (await read_deletion_state(CATALOG["VPC"], CATALOG, parent, LiveState(), kube)).failure == failure


async def test_the_operator_starts_although_a_disabled_kind_cannot_be_listed():
    class Unlistable(FrozenClock):
        list_objects = fail

        async def plurals(self):
            return {kind.names.plural for kind in CATALOG}

    assert await find_groups_in_use(CATALOG, (), Unlistable()) == {}
