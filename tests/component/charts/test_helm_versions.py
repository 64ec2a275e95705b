"""Helm keeps the empty lines before a separator since 4.2.4. What runs keeps the result of the rule that made it."""

import pytest

from tests.support.component.helm_releases import apply_as_helm, release_secret
from tests.support.component.scenarios_transitions import reapply
from tests.support.rendering import chart

pytestmark = pytest.mark.quick

HEAD = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: banner}\ndata:\n  text: |+\n    hello"
CHART = chart(a=HEAD + "\n\n---\n")
OLDER, NEWEST = "hello\n", "hello\n\n\n"


async def banner(user) -> str:
    return (await user.live("ConfigMap", "banner"))["data"]["text"]


async def test_an_operation_of_an_earlier_release_keeps_its_result_until_the_next_one(user) -> None:
    await user.install_files(CHART, values={"n": 1})
    assert await banner(user) == NEWEST
    await user.set_status("Component", "app", operation={"rulesVersion": 5})
    await user.restart_hooks()
    await reapply(user, "app")
    assert await banner(user) == OLDER
    await user.install_files(CHART, as_revision=3, values={"n": 2})
    assert await banner(user) == NEWEST


@pytest.mark.parametrize("text", [OLDER, NEWEST])
async def test_a_release_of_either_helm_is_taken_over_without_a_change(user, text) -> None:
    manifest = HEAD + text.removeprefix("hello")
    await apply_as_helm(user, manifest, release_secret(1, "deployed", CHART, manifest=manifest))
    await user.install_files(CHART, values={"n": 1})
    assert await banner(user) == text
