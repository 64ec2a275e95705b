"""A server sends the DELETE of a replacement only while few enough others have claimed a turn."""

import pytest

from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.observe.replacement.turns import await_turn, has_rival_claims
from hooks.aruba.model.annotations import RESIZING
from hooks.common.kube_types.results import Stale
from tests.unit.aruba.engine.deletions import obj, raises_kube_down, with_spec
from tests.unit.aruba.engine.edited_server import NEW_FLAVOR, RECORD, EditedServer

CLAIM = {"resizing": "{{}} {name}-uid"}
READY = {"projectID": "project-id", "cloudState": "Active"}


def sibling(name="a", annotations=None, reason="Available", record=None, **status):
    if record is not None:
        status["resize"] = RECORD | {"resourceID": f"{name}-id"} | record
    return obj("CloudServer", annotations, name=name, conditions={"Ready": reason}, **READY | status)


def in_another_project(raw):
    return raw | {"status": raw["status"] | {"projectID": "other"}}


def server(*others, **status):
    """Returns the server `cloudserver`, whose name sorts between `a` and `z`."""
    edited = EditedServer(NEW_FLAVOR, *others, **READY | status)
    edited.ctx.previous.conditions["Ready"] = {"observedGeneration": 1}
    return edited


async def awaited_names(edited):
    diff = await await_turn(edited.ctx, edited.assess().diff, edited.kube)
    return diff.turn_wait and [other.name for other in diff.turn_wait.ahead]


BEGUN = {
    "claimed": sibling("z", CLAIM, record={}),
    "claimed with a lost status": sibling("z", CLAIM),
    "deleting with a lost annotation": sibling("z", record={"deleteAccepted": True}),
    "down": sibling("z", record={}, resourceID=""),
    "failed": sibling("z", record={}, cloudState="Failed"),
    "not yet Ready": sibling("z", reason="Resizing"),
    "renamed a moment ago": sibling("z", {"handed-over": "default/y {name}-uid"}, record={"deleteAccepted": True}),
}
SUCCESSOR = obj("CloudServer", name="y", resourceID="")


@pytest.mark.parametrize("other", BEGUN.values(), ids=BEGUN)
async def test_a_server_withdraws_its_claim_if_another_one_was_first(other):
    edited = server(other, SUCCESSOR, resize=RECORD)
    assert await awaited_names(edited) == ["z"]
    assert isinstance(await edited.replace(), Stale)
    assert edited.cloud.writes == []
    assert [bool(annotations[RESIZING]) for _, _, annotations in edited.kube.writes] == [True, False]


async def test_the_others_are_listed_after_the_claim_is_written():
    other = sibling("z")
    edited = server(other, resize=RECORD)
    patch = edited.kube.patch_metadata

    async def claim_at_the_same_time(*arguments):
        other["metadata"]["annotations"][RESIZING] = "{} z-uid"
        return await patch(*arguments)

    edited.kube.patch_metadata = claim_at_the_same_time
    await edited.replace()
    assert edited.cloud.writes == []


async def test_a_failed_list_is_no_turn():
    edited = server()
    edited.kube.failing_read = 1
    with raises_kube_down():
        await await_turn(edited.ctx, edited.assess().diff, edited.kube)
    edited.kube.failing_read = 2
    with raises_kube_down():
        await has_rival_claims(edited.ctx, Observation(ResourceState.READY), edited.kube)


async def test_a_failed_server_is_replaced_whatever_the_others_do():
    edited = server(BEGUN["claimed"], resize=RECORD)
    assert not await has_rival_claims(edited.ctx, Observation(ResourceState.FAILED), edited.kube)


@pytest.mark.parametrize(
    "others",
    [
        pytest.param([in_another_project(sibling("z", CLAIM, record={}))], id="another project"),
        pytest.param([BEGUN["renamed a moment ago"], sibling("y")], id="renamed"),
        pytest.param([sibling("z", {"resizing": "{{}} other-uid"})], id="a copied annotation"),
        pytest.param([sibling("z", reason="WaitingForTurn")], id="later in the queue"),
        pytest.param([sibling(reason="WaitingForTurn", readFailure="x")], id="an outdated status"),
        pytest.param([sibling(reason="WaitingForTurn", deleted_ago=1)], id="deleted"),
        pytest.param([BEGUN["claimed"], with_spec(obj("Project"), maxUnavailableServers=2)], id="a higher limit"),
    ],
)
async def test_these_servers_hold_no_replacement_back(others):
    assert await awaited_names(server(*others)) is None
    edited = server(*others, resize=RECORD)
    await edited.replace()
    assert len(edited.cloud.writes) == 1


async def test_competitors_agree_on_their_order():
    queued, earlier, later = sibling("b", reason="WaitingForTurn"), sibling("a", record={}), sibling("z", record={})
    assert await awaited_names(server(queued, earlier, later)) == ["a", "z", "b"]
    assert await awaited_names(server(queued, earlier, later, resize=RECORD)) == ["a"]
    assert await awaited_names(server(queued, earlier, later, resize=RECORD, annotations=CLAIM)) is None
