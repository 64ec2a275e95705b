"""What a pass reads live before it writes to the cloud or adopts a resource."""

import pytest

from hooks.aruba.engine.act.adopt import adopt
from hooks.aruba.engine.act.stale_calls import check_before_write
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.read.moves import Move
from hooks.aruba.engine.read.other_object import wrap_object
from hooks.aruba.model.annotations import (
    ADOPTING,
    CREATED_ID,
    OVERWRITTEN_BY,
    RESOURCE_ID,
    RESOURCE_PATH,
    RESTORED,
    go_finalizer,
)
from hooks.aruba.model.ports import Ports
from hooks.common.kube_types.results import Stale
from tests.unit.aruba.engine.builders import CATALOG, FrozenClock
from tests.unit.aruba.engine.deletions import (
    CLOUD_DOWN,
    PROTECTED,
    PreparedCloud,
    PreparedKube,
    assessment_of,
    deleted,
    namespace,
    obj,
    path,
    raises_kube_down,
    row,
    tag,
    with_spec,
)


async def check_vpc(step, *newer, failing_read=None):
    in_call = obj("VPC"), obj("Project")
    kube = PreparedKube([*in_call, *newer])
    kube.failing_read = failing_read
    return await check_before_write(step, assessment_of(*in_call), kube)


@pytest.mark.parametrize("step", [Step.CREATE, Step.RESIZE, Step.ADOPT, Step.DELETE_REPLACED, Step.RECORD_INTENT])
async def test_a_new_policy_of_the_namespace_stops_a_write(step):
    assert await check_vpc(step) is None
    assert isinstance(await check_vpc(step, namespace(annotations=PROTECTED)), Stale)


@pytest.mark.parametrize("step", [Step.CREATE, Step.RESIZE, Step.ADOPT])
@pytest.mark.parametrize(
    "newer",
    [
        obj("VPC", PROTECTED),
        deleted("Project"),
        obj("Project", resourceID="another-id"),
        with_spec(obj("Project"), tenant="another"),
    ],
)
async def test_a_change_of_the_object_or_its_reference_stops_a_write(step, newer):
    assert isinstance(await check_vpc(step, newer), Stale)


@pytest.mark.parametrize("failing_read", [1, 2, 3], ids=["reference", "Namespace", "object"])
async def test_a_failed_read_stops_a_write(failing_read):
    with raises_kube_down():
        await check_vpc(Step.RESIZE, failing_read=failing_read)


class Adoption:
    """The object shop is about to adopt a resource with these tags."""

    def __init__(self, kind, annotations, *others, tags=(), **live_state):
        objects = obj(kind, annotations, name="shop", resourceID="", origin=""), obj("Project"), obj("DBaaS"), *others
        live = row("shop", tags=list(tags))
        self._assessment = assessment_of(*objects, state=ResourceState.ADOPTABLE, live=live, **live_state)
        self.kube = PreparedKube(objects)
        self.cloud = PreparedCloud({})

    async def run(self):
        """Returns the annotations that record the adoption, or None if nothing was adopted."""
        await adopt(self._assessment, Ports(self.cloud, self.kube, FrozenClock()))
        return next((annotations for _, _, annotations in self.kube.writes if RESOURCE_PATH in annotations), None)


ALWAYS = {"adoption-policy": "always"}


@pytest.mark.parametrize(
    "rival", [obj("VPC", resourceID="shop-id"), obj("VPC", {"adopting": "shop-id vpc-uid"}, resourceID="")]
)
async def test_no_policy_adopts_a_resource_that_another_object_has_or_is_adopting(rival):
    assert not await Adoption("VPC", ALWAYS, rival).run()


@pytest.mark.parametrize(("annotations", "tags"), [({}, [tag("another")]), ({"created-id": "shop-id another-uid"}, [])])
async def test_a_resource_that_may_belong_to_another_cluster_is_adopted_only_with_a_policy(annotations, tags):
    assert not await Adoption("VPC", annotations | {"resource-id": "shop-id"}, tags=tags).run()
    assert await Adoption("VPC", annotations, namespace(annotations=ALWAYS), tags=tags).run()


@pytest.mark.parametrize("failing_read", [1, 2], ids=["before the intent", "after the intent"])
async def test_nothing_is_adopted_while_the_other_objects_are_unknown(failing_read):
    adoption = Adoption("VPC", ALWAYS)
    adoption.kube.failing_read = failing_read
    with raises_kube_down():
        await adoption.run()
    assert not any(RESOURCE_PATH in annotations for _, _, annotations in adoption.kube.writes)


@pytest.mark.parametrize(("rival_name", "withdraws"), [("earlier", True), ("younger", False)])
async def test_of_two_adopters_neither_adopts_and_exactly_one_withdraws(rival_name, withdraws):
    rival = obj("VPC", {"adopting": "shop-id {name}-uid"}, name=rival_name, resourceID="")
    rival["metadata"]["creationTimestamp"] = ""  # as for shop, so that the UIDs decide
    adoption = Adoption("VPC", ALWAYS | {"adopting": "shop-id shop-uid"}, rival)
    assert not await adoption.run()
    assert (("annotate", "shop-uid", {ADOPTING: None}) in adoption.kube.writes) == withdraws


@pytest.mark.parametrize(
    ("name", "resource_id", "annotations", "is_adopted"),
    [
        ("shop", "", ALWAYS, False),
        ("another", "", ALWAYS, True),
        ("shop", "another-id", ALWAYS, True),
        ("shop", "", {"resource-id": "shop-id"}, True),
    ],
)
async def test_a_pending_create_of_the_go_operator_blocks_an_adoption_by_name(
    name, resource_id, annotations, is_adopted
):
    rival = obj("VPC", {"resource-name": name}, resourceID=resource_id, conditions={"Creating": "Synchronizing"})
    rival["metadata"]["finalizers"] = [go_finalizer("vpc")]
    assert bool(await Adoption("VPC", annotations, rival).run()) == is_adopted


def renamed_from(old, *others):
    return Adoption(
        "VPC", {"moved-from": "vpc"}, old, *others, move=Move(wrap_object(CATALOG["VPC"], old), consented=True)
    )


@pytest.mark.parametrize("uid", ["shop-uid", "vpc-uid"])
async def test_a_rename_stops_if_either_object_has_changed(uid):
    adoption = renamed_from(obj("VPC", resourceID="shop-id"))
    adoption.kube.patch_failures[uid] = Stale("changed")
    assert not await adoption.run()


async def test_a_rename_does_not_take_a_resource_that_a_third_object_has():
    assert not await renamed_from(
        obj("VPC", resourceID="shop-id"), obj("VPC", name="third", resourceID="shop-id")
    ).run()


async def test_a_rename_remembers_which_restores_have_run():
    old = obj("VPC", {"overwritten-by": "default/undo undo-uid"}, resourceID="shop-id")
    assert (await renamed_from(old).run())[OVERWRITTEN_BY] == "default/undo undo-uid"


@pytest.mark.parametrize(("origin", "record"), [("Created", CREATED_ID), ("Adopted", RESOURCE_ID)])
async def test_a_rename_does_not_turn_an_adopted_resource_into_a_created_one(origin, record):
    annotations = await renamed_from(obj("VPC", resourceID="shop-id", origin=origin)).run()
    assert annotations.keys() & {CREATED_ID, RESOURCE_ID} == {record}


@pytest.mark.parametrize(
    ("annotations", "server_tag", "on_server", "sets_password"),
    [
        ({"adoption-policy": "restore"}, "untagged", {}, True),
        ({"adoption-policy": "if-unowned"}, tag("lost"), {}, False),
        (ALWAYS, tag("lost"), {}, True),
        (ALWAYS, tag("old"), {"moved-from": "old"}, False),
        (ALWAYS, tag("dbaas"), {}, False),
        (ALWAYS, "from-console", {}, False),
        (ALWAYS | {"resource-id": "shop"}, tag("lost"), {}, False),
    ],
)
async def test_an_adoption_sets_the_password_of_a_user_only_in_a_restore(
    annotations, server_tag, on_server, sets_password
):
    adoption = Adoption("DBaaSUser", annotations, obj("DBaaS", on_server))
    adoption.cloud.contents[f"{path('DBaaS')}/dbaas-id"] = row("dbaas", tags=[server_tag])
    assert (RESTORED in await adoption.run()) == sets_password


async def test_a_user_is_not_adopted_while_it_is_unknown_whether_this_is_a_restore():
    adoption = Adoption("DBaaSUser", ALWAYS)
    adoption.cloud.contents[f"{path('DBaaS')}/dbaas-id"] = CLOUD_DOWN
    assert not await adoption.run()


async def test_a_restore_does_not_replace_the_key_of_a_tunnel():
    assert RESTORED not in await Adoption("VPNTunnel", {"adoption-policy": "restore"}).run()
