"""The inputs of a Component without a ServiceAccount have the label that the admission policy guards."""

import asyncio

import pytest
import yaml

from hooks.component.model.names import PRIVILEGED_INPUT
from hooks.component.sources.flux import GROUP
from tests.support.artifacts import ArtifactServer, FakeSourceController, Repository, pack
from tests.support.component.user import blueprint, component, config_map, crd_manifest, secret
from tests.support.faults import KUBE_FOR_HOOKS, inject, matching, respond_with_status

VALUES = [{"name": "values"}]
UNLABEL = {"metadata": {"labels": {PRIVILEGED_INPUT: None}}}
SOURCES = ("gitrepositories", "helmcharts", "helmrepositories")
PLURALS = {"api/v1": ("secrets", "configmaps"), "apis/core.cs.sap.com/v1alpha1": ("blueprints",)}


async def labelled(user) -> set[str]:
    names = set()
    for api, plurals in (PLURALS | {f"apis/{GROUP}/v1": SOURCES}).items():
        for plural in plurals:
            response = await user.client.get(f"/{api}/{plural}", params={"labelSelector": PRIVILEGED_INPUT})
            names |= {f"{plural}/{item['metadata']['name']}" for item in response.json().get("items", ())}
    return names


async def until_labelled(user, *names: str) -> None:
    async def matches() -> bool:
        return await labelled(user) == set(names)

    await user.until(matches)


async def install_with_values(user, *manifests: str, **spec) -> None:
    await user.apply(secret("values", values="a: b") | {"immutable": True})
    await user.install(config_map("hello"), *manifests, valuesFrom=VALUES, **spec)


@pytest.mark.quick
async def test_each_input_is_labelled_while_the_spec_names_it(user):
    """A suspended Component reads none of its inputs, and uses them when it is resumed."""
    await user.apply(*(secret(name) for name in ("values", "keys", "far", "other")), config_map("variables"))
    spec = {"valuesFrom": VALUES, "postBuild": {"substituteFrom": [{"kind": "ConfigMap", "name": "variables"}]}}
    spec |= {"decryption": {"secretRef": {"name": "keys"}}, "kubeConfig": {"secretRef": {"name": "far"}}}
    await user.deploy(config_map("hello"), suspend=True, **spec)
    await until_labelled(
        user, "blueprints/app", "secrets/values", "secrets/keys", "secrets/far", "configmaps/variables"
    )
    await user.apply(component("app", suspend=True, valuesFrom=[{"name": "other"}]))
    await until_labelled(user, "blueprints/app", "secrets/other")
    await user.patch("Component", "app", {"spec": {"serviceAccountName": "deployer"}})
    await until_labelled(user)
    assert "guardedInputs" not in await user.status()


@pytest.mark.core
async def test_an_input_is_labelled_before_it_is_used_and_again_without_a_release(cluster, user):
    await install_with_values(user)
    writes = [path.rpartition("/")[2] for method, path in cluster.requests if method == "PATCH"]
    assert writes.index("values") < writes.index("hello")
    status = await user.status()

    await user.patch("Secret", "values", UNLABEL)
    await until_labelled(user, "blueprints/app", "secrets/values")
    cluster.requests.clear()
    await asyncio.sleep(35)  # one pass
    assert [method for method, path in cluster.requests if path.endswith("/secrets/values")] == ["GET"]
    assert {method for method, _ in cluster.requests} == {"GET"}
    assert await user.status() == status


@pytest.mark.core
async def test_a_shared_input_is_labelled_until_its_last_reader_is_deleted(cluster, user):
    await install_with_values(user)
    for name in ("second", "third"):
        await user.apply(blueprint(name, config_map(name)), component(name, valuesFrom=VALUES, suspend=True))
    await user.apply(component("team", valuesFrom=VALUES, serviceAccountName="team"))
    await user.until_state("Pending", "third")
    await user.delete_and_wait("Component", "app")
    assert await labelled(user) == {"blueprints/second", "blueprints/third", "secrets/values"}

    unavailable = respond_with_status(503, "ServiceUnavailable")
    with inject(cluster.net, KUBE_FOR_HOOKS, unavailable, matching("PATCH", "/secrets/values")) as fault:
        await asyncio.gather(user.delete("Component", "second"), user.delete("Component", "third"))
        await user.until(lambda: len(fault.requests) > 2)
    await until_labelled(user)


@pytest.mark.quick
async def test_the_repository_behind_a_chart_is_labelled_without_a_request_at_rest(cluster, user):
    flux = await FakeSourceController(user, ArtifactServer(cluster.net)).install()
    await user.install_crd(crd_manifest(GROUP, "HelmRepository").replace("helmrepositorys", "helmrepositories"))
    repository = {"apiVersion": f"{GROUP}/v1", "kind": "HelmRepository", "metadata": {"name": "charts"}}
    await user.apply(repository)
    for name in ("git", "base"):
        await flux.publish(name, pack({}))
    await user.patch("GitRepository", "git", {"spec": {"include": [{"repository": {"name": "base"}}]}})
    source = await flux.publish("web", pack({"a.yaml": config_map("hello")}), kind="HelmChart")
    await user.apply(
        component("second", sourceRef=source, suspend=True), component("app", sourceRef=source, requeueInterval="30s")
    )
    await user.until_ready()
    await user.patch("HelmChart", "web", {"spec": {"sourceRef": {"kind": "HelmRepository", "name": "charts"}}})
    await flux.fetch(Repository("web", "HelmChart"))
    await until_labelled(user, "helmcharts/web", "helmrepositories/charts")
    await user.delete_and_wait("Component", "second")
    assert await labelled(user) == {"helmcharts/web", "helmrepositories/charts"}

    await asyncio.sleep(5)
    cluster.requests.clear()
    await asyncio.sleep(65)
    assert {path.split("/")[-2] for _, path in cluster.requests if GROUP in path} == {"helmcharts"}

    await user.patch("HelmChart", "web", {"spec": {"sourceRef": {"kind": "GitRepository", "name": "git"}}})
    await until_labelled(user, "helmcharts/web", "gitrepositories/git", "gitrepositories/base")


@pytest.mark.core
async def test_a_default_account_ends_the_labels(user):
    await install_with_values(user)
    await user.restart_hooks(default_service_account="deployer")
    await until_labelled(user)


@pytest.mark.quick
async def test_the_label_is_neither_an_edit_for_a_parent_nor_visible_to_a_template(user):
    copy = config_map("copy", text='{{ (lookup "v1" "ConfigMap" "default" "shared").metadata.labels | keys | len }}')
    child = component("child", postBuild={"substituteFrom": [{"kind": "ConfigMap", "name": "shared"}]})
    manifests = config_map("shared", drift="correct"), yaml.safe_dump(blueprint("child", config_map("leaf")))
    await user.install(*manifests, yaml.safe_dump(child))
    await user.apply(blueprint("reader", copy), component("reader"))
    await user.until_state("Ready", "reader")
    assert (await user.live("ConfigMap", "copy"))["data"] == {"text": "1"}  # the label of its owner

    await user.patch("Component", "child", {"spec": {"suspend": True}})  # so that it restores no label
    await user.until_state("Pending", "child")
    await user.set_manifests(config_map("shared", text="new", drift="correct"), *manifests[1:], yaml.safe_dump(child))
    await user.until_live("ConfigMap", "shared", lambda live: live["data"]["text"] == "new")
    assert "configmaps/shared" in await labelled(user)
    assert [text for text in await user.event_messages() if "privileged" in text] == []


@pytest.mark.core
async def test_a_refused_label_is_reported_and_stops_nothing(cluster, user):
    refusal = respond_with_status(403, "Forbidden", message="denied: a: b")
    with inject(cluster.net, KUBE_FOR_HOOKS, refusal, matching("PATCH", "/secrets/values")):
        await install_with_values(user)
        assert (await user.status())["guardedInputs"]["complete"] is False
        (message, *_) = await user.event_messages(reason="InputNotGuarded")
        assert "Secret default/values (HTTP 403)" in message
        assert "a: b" not in message
    await until_labelled(user, "blueprints/app", "secrets/values")
