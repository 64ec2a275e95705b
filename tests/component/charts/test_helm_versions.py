"""What runs keeps the result of the rule that made it: for the empty lines before a separator, and for integers."""

import pytest

from tests.support.component.helm_releases import apply_as_helm, release_secret
from tests.support.component.scenarios_transitions import reapply
from tests.support.component.user import config_map, secret
from tests.support.rendering import chart, config_map_template

HEAD = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: banner}\ndata:\n  text: |+\n    hello"
CHART = chart(a=HEAD + "\n\n---\n")
OLDER, NEWEST = "hello\n", "hello\n\n\n"


async def banner(user) -> str:
    return (await user.live("ConfigMap", "banner"))["data"]["text"]


@pytest.mark.core
async def test_an_operation_of_an_earlier_release_keeps_its_result_until_the_next_one(user) -> None:
    await user.install_files(CHART, values={"n": 1})
    assert await banner(user) == NEWEST
    await user.set_status("Component", "app", operation={"rulesVersion": 5})
    await user.restart_hooks()
    await reapply(user, "app")
    assert await banner(user) == OLDER
    await user.install_files(CHART, as_revision=3, values={"n": 2})
    assert await banner(user) == NEWEST


@pytest.mark.quick
@pytest.mark.parametrize("text", [OLDER, NEWEST])
async def test_a_release_of_either_helm_is_taken_over_without_a_change(user, text) -> None:
    manifest = HEAD + text.removeprefix("hello")
    await apply_as_helm(user, manifest, release_secret(1, "deployed", CHART, manifest=manifest))
    await user.install_files(CHART, values={"n": 1})
    assert await banner(user) == text


@pytest.mark.core
async def test_the_integer_of_a_target_path_stays_a_float_until_the_next_operation(user) -> None:
    files = chart(a=config_map_template(".Values.tag", "banner"))
    spec = {"valuesFrom": [{"name": "build", "key": "number", "targetPath": "tag"}]}
    await user.apply(secret("build", number="48151623"))
    await user.install_files(files, **spec)
    assert await banner(user) == "48151623"
    await user.set_status("Component", "app", operation={"rulesVersion": 6})
    await user.restart_hooks()
    await reapply(user, "app")
    assert await banner(user) == "4.8151623e+07"
    await user.install_files(files, as_revision=3, values={"n": 2}, **spec)
    assert await banner(user) == "48151623"


@pytest.mark.quick
async def test_a_release_of_flux_with_such_an_integer_is_taken_over_without_a_change(user) -> None:
    files = chart(a=config_map_template(".Values.tag", "banner"))
    record = release_secret(1, "deployed", files, values={"tag": 48151623})
    await apply_as_helm(user, config_map("banner", text="48151623"), record)
    await user.apply(secret("build", number="48151623"))
    await user.install_files(files, valuesFrom=[{"name": "build", "key": "number", "targetPath": "tag"}])
    assert await banner(user) == "48151623"
