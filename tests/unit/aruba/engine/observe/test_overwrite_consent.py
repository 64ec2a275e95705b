"""A restore overwrites a database only once, and only with the consent of all whose data it may destroy."""

from contextlib import nullcontext

import pytest

from hooks.aruba.engine.act.create import create
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.observe.preflight.overwrite_consent import (
    NO_CONSENT,
    check_consent,
    check_sibling_consent,
    overwrite_target,
)
from hooks.aruba.model.annotations import CREATE_PENDING
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.reasons import MAY_HAVE_RUN
from tests.unit.aruba.engine.builders import FrozenClock, time_ago
from tests.unit.aruba.engine.deletions import (
    CLOUD_DOWN,
    INCOMPLETE,
    KUBE_DOWN,
    ORPHANED,
    PROTECTED,
    PreparedCloud,
    PreparedKube,
    assessment_of,
    context_of,
    namespace,
    obj,
    path,
    raises_kube_down,
    refer,
    row,
)

BY_NAME = {"allow-restore": "undo"}
BY_UID = {"allow-restore": "undo-uid"}
USED = {"overwritten-by": "default/undo undo-uid"}


def database(annotations=None, name="shop", **more):
    return obj("DBaaSDatabase", annotations, name=name, resourceID=name, **more)


def restore_into(target, annotations=None):
    """Returns the context of the restore default/undo, which is about to send its request."""
    annotations = {"create-pending": "none undo-uid"} | (annotations or {})
    restore = obj("DBaaSRestore", annotations, name="undo", resourceID="", phase="Creating")
    refer(restore, "databaseReference", "shop", target["metadata"]["namespace"])
    return context_of(restore, target)


def refusal(target, annotations=None):
    ctx = restore_into(target, annotations)
    violation = check_consent(ctx, overwrite_target(ctx))
    return violation and violation.reason


@pytest.mark.parametrize(
    ("target_namespace", "consent", "reason"),
    [
        ("default", "undo", None),
        ("default", "", NO_CONSENT),
        ("default", "true", NO_CONSENT),
        ("default", "team/undo", NO_CONSENT),
        ("team", "undo", NO_CONSENT),
        ("team", "default/undo", None),
        ("team", "undo-uid", None),
    ],
)
def test_the_consent_must_name_this_restore(target_namespace, consent, reason):
    assert refusal(database({"allow-restore": consent}, namespace=target_namespace)) == reason


@pytest.mark.parametrize(
    ("on_target", "on_restore", "origin"),
    [
        ({"overwritten-by": "default/other other-uid,default/undo earlier-uid"}, {}, "Created"),
        ({"create-pending": f"{time_ago(60)} earlier-uid"}, {}, "Created"),
        ({"create-pending": f"{time_ago(60)} shop-uid"}, {}, "Adopted"),
        ({"owner-tag": "k8s-earlier shop-uid"}, {}, "Created"),
        ({}, {"created-id": "undo-id earlier-uid"}, "Created"),
        ({}, {"moved-from": "old"}, "Created"),
        ({}, {"resource-id": "undo-id"}, "Created"),
    ],
)
def test_only_the_uid_is_a_consent_if_the_name_may_have_been_used_before(on_target, on_restore, origin):
    assert refusal(database(on_target | BY_NAME, origin=origin), on_restore) == NO_CONSENT
    assert refusal(database(on_target | BY_UID, origin=origin), on_restore) is None


def test_a_request_is_repeated_only_if_the_cloud_has_refused_it():
    assert refusal(database(BY_UID | USED)) == MAY_HAVE_RUN
    assert refusal(database(BY_UID), {"create-pending": f"{time_ago(600)} undo-uid"}) == MAY_HAVE_RUN
    assert refusal(database(BY_NAME | USED), {"create-pending": f"none {time_ago(600)} undo-uid"}) is None


@pytest.mark.parametrize(
    ("live_target", "failure", "is_sent"),
    [
        pytest.param(obj("BlockStorage", BY_UID), None, True, id="unchanged"),
        pytest.param(obj("BlockStorage", BY_UID), KUBE_DOWN, False, id="not recorded"),
        pytest.param(obj("BlockStorage"), None, False, id="withdrawn"),
        pytest.param(obj("BlockStorage", BY_UID, resourceID="another-id"), None, False, id="another volume"),
    ],
)
async def test_the_request_is_sent_only_after_the_use_of_a_live_consent_is_recorded(live_target, failure, is_sent):
    restore = obj("VolumeRestore", {"create-pending": "none undo-uid"}, name="undo", resourceID="")
    refer(restore, "volumeReference", "blockstorage")
    assessment = assessment_of(restore, obj("Project"), obj("Backup"), obj("BlockStorage", BY_UID))
    kube = PreparedKube([restore, live_target])
    kube.patch_failures["blockstorage-uid"] = failure
    cloud = PreparedCloud({f"{path(kind)}/{kind.lower()}-id": row(kind.lower()) for kind in ("Backup", "BlockStorage")})
    with raises_kube_down() if failure else nullcontext():
        await create(assessment, Ports(cloud, kube, FrozenClock()))
    assert bool(cloud.writes) == is_sent
    _, _, annotations = kube.writes[-1]
    assert is_sent or annotations[CREATE_PENDING].startswith("none "), "the attempt was not withdrawn"


# The other databases of the server


async def may_restore(*others, server=None, in_cloud=None, failing_read=None):
    server = server or obj("DBaaS")
    target = refer(database(BY_NAME), "dbaasReference", "dbaas", server["metadata"]["namespace"])
    kube = PreparedKube([obj("Project"), server, target, *others])
    kube.failing_read = failing_read
    cloud = PreparedCloud({path("DBaaSDatabase"): in_cloud or [row("shop")]})
    absent = Observation(ResourceState.GONE)
    found = await check_sibling_consent(restore_into(target), absent, Ports(cloud, kube, FrozenClock()))
    return found == absent


@pytest.mark.parametrize(
    ("policy", "more"),
    [(PROTECTED, {}), (ORPHANED, {}), ({}, {"origin": "Adopted"}), ({}, {"namespace": "team"})],
    ids=str,
)
async def test_a_sibling_that_is_kept_or_in_another_namespace_must_consent_by_uid(policy, more):
    assert not await may_restore(database(policy, "blog", **more))
    assert not await may_restore(database(policy | BY_NAME, "blog", **more))
    assert await may_restore(database(policy | BY_UID, "blog", **more))


async def test_the_policies_of_the_namespace_and_the_server_apply_to_siblings():
    assert not await may_restore(database(name="blog"), namespace(annotations=PROTECTED))
    assert not await may_restore(database(name="blog"), server=obj("DBaaS", ORPHANED))
    assert await may_restore(server=obj("DBaaS", ORPHANED))


async def test_other_databases_need_not_consent():
    assert await may_restore(database(name="blog"))
    assert await may_restore(refer(database(PROTECTED, "blog"), "dbaasReference", "another"))
    assert await may_restore(database(PROTECTED | {"handed-over": "default/shop blog-uid"}, "blog"))
    assert await may_restore(obj("DBaaSDatabase", PROTECTED, resourceID=""))


@pytest.mark.parametrize(
    "in_cloud", [[row("shop"), row("blog")], CLOUD_DOWN, INCOMPLETE], ids=["listed", "failed", "incomplete"]
)
async def test_a_server_in_another_namespace_must_consent_for_databases_that_may_have_no_object(in_cloud):
    assert not await may_restore(server=obj("DBaaS", namespace="team"), in_cloud=in_cloud)
    assert await may_restore(server=obj("DBaaS", BY_UID, namespace="team"), in_cloud=in_cloud)
    assert await may_restore(in_cloud=in_cloud)


async def test_a_server_need_not_consent_if_all_its_databases_have_objects():
    server = obj("DBaaS", namespace="team")
    assert await may_restore(database(name="blog"), server=server, in_cloud=[row("shop"), row("blog")])


@pytest.mark.parametrize("failing_read", [1, 2, 3], ids=["siblings", "Namespace", "server"])
async def test_nothing_is_restored_while_a_policy_cannot_be_read(failing_read):
    assert not await may_restore(database(name="blog"), failing_read=failing_read)
