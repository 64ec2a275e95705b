"""The first rollout of a Component, and the passes after it."""

from __future__ import annotations

import asyncio

import pytest

from tests.support.component.app import deployment
from tests.support.component.recording import COMPONENTS_PATH, recording_components
from tests.support.component.running import running_components
from tests.support.component.user import blueprint, component, config_map
from tests.support.types import Object

ACCEPT_TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json"


def state_and_reason(component: Object) -> tuple[str, str]:
    status = component["status"]
    return status.get("state", ""), next((each["reason"] for each in status.get("conditions", ())), "")


@pytest.mark.component_scenario(4)
async def test_the_first_status_is_not_ready() -> None:
    async with running_components() as cluster, recording_components(cluster.client) as versions:
        user = cluster.user()
        await user.install(deployment("hello", ready_after="1s"))  # `versions` gets the Component after each change
        assert versions[0]["status"] == {"observedGeneration": -1}  # before the operator's first write
        assert list(dict.fromkeys(map(state_and_reason, versions))) == [
            ("", ""),
            ("Processing", "Processing"),
            ("Ready", "Ready"),
        ]


@pytest.mark.component_scenario(6)
async def test_kubectl_shows_the_state(cluster, user) -> None:
    await user.install(config_map("hello"))
    table = (await cluster.client.get(COMPONENTS_PATH, headers={"Accept": ACCEPT_TABLE})).json()
    columns = [column["name"] for column in table["columnDefinitions"]]
    assert columns[:5] == ["Name", "State", "Reason", "Age", "Message"]
    name, state, reason, _age, message = table["rows"][0]["cells"][:5]
    assert (name, state, reason) == ("app", "Ready", "Ready")
    assert message.startswith("All objects are ready")


@pytest.mark.component_scenario(8)
async def test_a_pass_without_changes_writes_nothing(cluster, user) -> None:
    await user.install(config_map("hello"), config_map("world"), requeueInterval="1m")
    before = await user.live("Component", "app")
    cluster.requests.clear()
    await asyncio.sleep(600)
    assert cluster.requests.count(("GET", f"{COMPONENTS_PATH}/app")) >= 9  # about one pass a minute
    assert {method for method, _ in cluster.requests} == {"GET"}
    assert await user.live("Component", "app") == before


@pytest.mark.component_scenario(9)
async def test_the_finalizer_is_there_before_the_first_dependent() -> None:
    async with running_components() as cluster, recording_components(cluster.client) as versions:
        user = cluster.user()
        await user.install(config_map("hello"))
        with_finalizer = next(each for each in versions if each["metadata"].get("finalizers"))
        created = await user.live("ConfigMap", "hello")
        assert int(with_finalizer["metadata"]["resourceVersion"]) < int(created["metadata"]["resourceVersion"])


@pytest.mark.quick
@pytest.mark.component_scenario(33)
async def test_all_yaml_files_of_the_folder_are_applied(user) -> None:
    files = {
        "app/one.yaml": f"{config_map('one')}---\n{config_map('two')}",
        "app/more/three.yml": config_map("three"),
        "app/.hidden.yaml": config_map("hidden"),
        "app/README.md": "# Not a manifest",
        "other/four.yaml": config_map("four"),
    }
    await user.apply({**blueprint("app"), "spec": {"files": files}}, component("app", path="app"))
    await user.until_ready()
    assert {item["name"] for item in (await user.status())["inventory"]} == {"one", "two", "three"}


@pytest.mark.component_scenario(33)
async def test_a_source_without_manifests_is_ready(user) -> None:
    await user.install()
    assert "inventory" not in await user.status()
    assert await user.message() == "The manifests have no objects"
