"""A Secret that moves to another Component is kept while that Component asks about its value."""

import asyncio

import pytest

from tests.support.component.app import confirm_as_advised
from tests.support.component.password_charts import HASHED, keys
from tests.support.component.user import blueprint, component, config_map, operator_annotations

MOVED = keys("word", value=HASHED), config_map("moved")
AUTOMATIC_ROLLBACK = {"rollback": {"history": 3, "automatic": True}, "timeout": "20s"}


async def deploy(user, name, *manifests, **spec):
    manifest = component(name, **spec)
    if name == "giver":
        manifest["metadata"]["annotations"] = operator_annotations({"prune": "confirm-data"})
    await user.apply(blueprint(name, config_map(name), *manifests), manifest)


async def moved_objects(user):
    found = await user.live("Secret", "db"), await user.live("ConfigMap", "moved")
    return [(live["metadata"]["uid"], live["data"]) for live in found]


@pytest.mark.core
@pytest.mark.parametrize(
    "earlier", [None, (), (keys("word", "other", name="old"),)], ids=["new", "existing", "asks before the offer"]
)
async def test_a_split_keeps_the_key_until_the_user_confirms(user, earlier):
    await deploy(user, "giver", *MOVED)
    await user.until_state("Ready", "giver")
    if earlier is not None:
        await deploy(user, "taker", *earlier, **AUTOMATIC_ROLLBACK)
        await user.until_state("Ready", "taker")
    before = await moved_objects(user)
    await deploy(user, "taker", *MOVED, **AUTOMATIC_ROLLBACK)
    await asyncio.sleep(3)
    await deploy(user, "giver")
    await asyncio.sleep(120)
    message = await user.until_state("Error", "taker", "would generate another value for word")
    assert await moved_objects(user) == before
    await confirm_as_advised(user, message, "taker")
    await user.until_state("Ready", "taker")


@pytest.mark.quick
async def test_a_revert_of_the_split_ends_the_question_and_keeps_the_key(user):
    await deploy(user, "giver", *MOVED)
    await user.until_state("Ready", "giver")
    before = await moved_objects(user)
    for owner, other, state in (("taker", "giver", "Error"), ("giver", "taker", "Ready")):
        await deploy(user, owner, *MOVED)
        await deploy(user, other)
        await asyncio.sleep(60)
        await user.until_state(state, owner)
    assert await moved_objects(user) == before
