"""Tests that input beyond a limit is refused with a message, and does not affect other Components."""

from __future__ import annotations

import asyncio
import json

import pytest
from starlette.responses import Response

from hooks.component.archive import MAX_ENTRIES, MAX_PATH_LENGTH
from hooks.component.engine.read import limits
from hooks.component.model.blueprint import BlueprintSpec
from hooks.component.sources.blueprints import decode_files
from tests.support.artifacts import ArtifactServer, pack
from tests.support.component import scenarios_limits as scenarios
from tests.support.component.running import HOOKS
from tests.support.component.user import component, config_map
from tests.support.faults import KUBE_FOR_HOOKS, inject, matching, respond_with
from tests.support.types import Object


@pytest.mark.core
@pytest.mark.parametrize("name", scenarios.SCENARIOS)
async def test_the_shared_scenario_for_limits_of_the_api_server_succeeds(user, name) -> None:
    await scenarios.SCENARIOS[name](user)


NAME_WITH_SLASH = {"name": "a/b"}


@pytest.mark.parametrize(
    ("spec", "message"),
    [
        ({"path": "a/" * MAX_PATH_LENGTH}, "spec.path has more than 1024 characters"),
        ({"sourceRef": {"blueprint": NAME_WITH_SLASH}}, 'spec.sourceRef.blueprint.name is "a/b"'),
        ({"sourceRef": {"fluxBucket": {"name": "a", "namespace": "a/b"}}}, "spec.sourceRef.fluxBucket.namespace is"),
        ({"postBuild": {"substituteFrom": [NAME_WITH_SLASH]}}, "spec.postBuild.substituteFrom[0].name is"),
        ({"decryption": {"secretRef": NAME_WITH_SLASH}}, "spec.decryption.secretRef.name is"),
        ({"kubeConfig": {"secretRef": NAME_WITH_SLASH}}, "spec.kubeConfig.secretRef.name is"),
        ({"serviceAccountName": "a:b"}, "set it to the name of a ServiceAccount"),
    ],
)
async def test_an_invalid_name_in_the_spec_is_an_error(user, spec, message) -> None:
    await user.deploy(config_map("a"), **spec)
    await user.until_status("Error/Error", message)  # state/reason
    await user.remove()


@pytest.mark.quick
async def test_a_blueprint_has_the_limits_of_an_archive(user) -> None:
    assert "more than 50000 files" in decode_files(
        BlueprintSpec(files=dict.fromkeys(map(str, range(MAX_ENTRIES + 1)), ""))
    )
    await user.deploy_files({"a/" * 600 + "x.yaml": config_map("a")})
    # The message shortens the path.
    assert len(await user.until_status("Error/Error", "has more than 1024 characters")) < 200


async def test_a_component_that_is_already_too_large_stays_ready_and_can_be_deleted(user, monkeypatch) -> None:
    await user.install(config_map("a"), requeueInterval="5s")
    monkeypatch.setattr(limits, "MAX_COMPONENT_BYTES", 100)
    await asyncio.sleep(20)
    assert (await user.status())["state"] == "Ready"
    await user.set_manifests(config_map("a"), config_map("b"))
    await user.until_status("Error", "The list of 2 objects needs")
    await user.remove()
    assert await user.get("ConfigMap", "a") is None


async def test_an_inventory_entry_is_not_larger_than_its_estimate(user, monkeypatch) -> None:
    estimates, record = list[Object](), limits._estimate_record  # `record` predicts the inventory entry
    monkeypatch.setattr(
        limits, "_estimate_record", lambda dependent: estimates.append(record(dependent)) or estimates[-1]
    )
    await user.install(config_map("a"))
    assert 0 <= len(json.dumps(estimates[0])) - len(json.dumps(await user.inventory_entry("a"))) < 20  # bytes


@pytest.mark.parametrize("levels", [300, 5000])
@pytest.mark.parametrize("padding", [0, 300_000])
async def test_a_webhook_call_with_deeply_nested_values_is_answered(cluster, user, levels, padding) -> None:
    await user.install(config_map("a"))
    parent = await user.live("Component", "app")
    parent["spec"]["values"] = {"deep": "HERE", "padding": "x" * padding}  # "HERE" is replaced in the JSON text
    call = json.dumps({"parent": parent}).replace('"HERE"', "[" * levels + "]" * levels)
    for hook in ("sync", "customize"):
        response = await cluster.client.post(f"http://{HOOKS}/v2/components/{hook}", content=call)
        assert response.status_code == 200, response.text


@pytest.mark.core
@pytest.mark.parametrize("malformed", ["[" * 5000 + "]" * 5000, '"no object"'], ids=["deep", "wrong type"])
async def test_a_malformed_component_still_blocks_the_deletion_of_what_it_uses(cluster, user, malformed) -> None:
    source = {"blueprint": {"name": "app"}, "httpRepository": "HERE"}  # "HERE" is replaced in the JSON text
    other = component("other", sourceRef=source, dependencies=[{"name": "app"}])
    other["metadata"]["namespace"] = "default"
    listed = Response(json.dumps({"items": [other]}).replace('"HERE"', malformed))
    await user.install(config_map("a"))

    inject(cluster.net, KUBE_FOR_HOOKS, respond_with(listed), matching(path="/components$"))
    await user.delete("Component", "app")
    await user.until_status("DeletionPending", "depend on this one: default/other")
    await user.delete("Blueprint", "app")
    await user.until_live("Blueprint", "app", lambda live: "default/other" in str(live.get("status")))


async def test_a_webhook_call_about_an_earlier_component_of_the_same_name_changes_nothing(cluster, user) -> None:
    await user.install(config_map("a"))
    earlier = await user.live("Component", "app")
    earlier["metadata"]["uid"] = "earlier"
    response = await cluster.client.post(f"http://{HOOKS}/v2/components/sync", json={"parent": earlier})
    assert (response.status_code, "does not exist any more" in response.text) == (429, True)  # 429: retry later


@pytest.mark.quick
async def test_the_setting_http_sources_restricts_urls_and_their_redirects(cluster, user) -> None:
    server = ArtifactServer(cluster.net)
    archive = pack({"a.yaml": config_map("a")})
    allowed_url, other_url = (server.put(path, archive, etag="1") for path in ("/team/a", "/team-b/a"))
    server.answers["/team/head"] = Response(status_code=302, headers={"location": other_url})
    server.answers["/team/get"] = Response(status_code=302, headers={"location": other_url, "etag": "1"})

    async def deploy_url_and_wait(url: str, state: str, text: str = "") -> None:
        await user.apply(component("app", sourceRef={"httpRepository": {"url": url}}))
        await user.until_status(state, text, within=400)

    await deploy_url_and_wait(f"{server.url}/team/get", "Ready")
    server.downloads.clear()  # the paths of the GET requests so far
    await user.restart_hooks(http_sources=(f"{server.url}/team",))
    await deploy_url_and_wait(other_url, "Error", f"http-sources: use a URL below {server.url}/team")
    for path in ("head", "get"):
        await deploy_url_and_wait(
            f"{server.url}/team/{path}", "Error", "redirects to a URL that the operator's setting"
        )
    assert "/team-b/a" not in server.downloads
    await deploy_url_and_wait(allowed_url, "Ready")
    await user.restart_hooks(http_sources=())
    await deploy_url_and_wait(allowed_url, "Error", "http-sources: use a Blueprint")
    assert await user.get("ConfigMap", "a")
