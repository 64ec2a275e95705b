"""A Component that leaves volumes behind leaves its generated passwords to the next Component of its name."""

import pytest

from tests.support.component.password_charts import keys
from tests.support.component.rollbacks import claim
from tests.support.component.scenarios_transitions import stateful_set
from tests.support.component.user import component

pytestmark = pytest.mark.core


@pytest.mark.parametrize(
    ("manifest", "other_claim", "is_kept"),
    [
        (stateful_set("db"), "data-db-0", True),
        (claim("data", delete_policy="orphan"), None, True),
        (stateful_set("db"), "data-db-other-0", False),
        (claim("data"), None, False),
    ],
    ids=["of a StatefulSet", "kept", "of somebody else", "deleted"],
)
async def test_the_password_returns_if_a_volume_has_remained(user, manifest, other_claim, is_kept):
    await user.install(keys("word"), manifest, adoptionPolicy="Always")
    if other_claim:
        await user.apply(claim(other_claim))
    before = (await user.live("Secret", "db"))["data"]
    await user.delete("Component", "app")
    await user.until_gone("Component", "app")
    assert await user.get("Secret", "db") is None
    assert bool(await user.get("Secret", "component-release-app")) == is_kept
    await user.apply(component("app", adoptionPolicy="Always"))
    await user.until_status("Ready")
    assert ((await user.live("Secret", "db"))["data"] == before) == is_kept
