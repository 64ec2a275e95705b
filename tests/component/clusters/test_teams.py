"""What another team's objects can do to a Component, and what the operator needs under the restricted role.

The Component `app` of team B is in the Namespace `default`. The operator "wakes" a Component, that is, starts a pass,
by changing one of its labels. `DEPENDS_ON_APP` is the label by which it finds those that depend on `app`.
The value of that label is the state of `app` that a Component has last seen. `listener` is a Component of team A.
"""

from __future__ import annotations

import asyncio

import pytest
import yaml
from starlette.responses import JSONResponse, RedirectResponse

from hooks.component.controllers.search import depends_on_label
from hooks.component.manifests.rbac import operator_rbac
from hooks.component.model.keys import component_key
from hooks.component.model.names import HAS_DEPENDERS, OWNER_ID, WOKEN
from hooks.component.model.owners import owner_id
from hooks.component.model.resources import BLUEPRINT_VERSION, LEASES
from hooks.component.names import ACCOUNT, NAMESPACE, operator_names
from tests.component.clusters.teams import NO_CROSS_NAMESPACE, two_teams
from tests.support.artifacts import ArtifactServer, FakeSourceController
from tests.support.component.app import deployment
from tests.support.component.running import ComponentSystem, controllers_with_flux, running_components
from tests.support.component.runs import hook_job
from tests.support.component.scenarios_sources import config_map_archive
from tests.support.component.scenarios_watching import component_depending_on
from tests.support.component.user import blueprint, component, config_map
from tests.support.faults import KUBE_FOR_HOOKS, inject, matching
from tests.support.rbac import bare_object, binding, username
from tests.support.rendering import chart
from tests.support.reports import parse_log
from tests.support.types import Object

DEPENDS_ON_APP = depends_on_label(component_key("default", "app"))
BLUEPRINT_OF_TEAM_B = {"blueprint": {"name": "app", "namespace": "default"}}
QUIET_AFTER = 70
"""Seconds after which the operator has stopped polling and repeating searches."""


def of_team_a(obj: Object, **metadata) -> Object:
    return obj | {"metadata": obj["metadata"] | {"namespace": "team-a", **metadata}}


async def labels(cluster: ComponentSystem, name: str, namespace: str = "default") -> Object:
    return (await cluster.user().live("Component", name, namespace))["metadata"].get("labels") or {}


async def with_forged_owner(cluster: ComponentSystem, manifest: str, owner: str) -> Object:
    """Returns an object of team A with the owner label and annotation of a Component of team B."""
    cluster_id = (await cluster.user().live("Namespace", "kube-system"))["metadata"]["uid"]
    claimed = owner_id(cluster_id, "default", owner)
    return of_team_a(yaml.safe_load(manifest), labels={OWNER_ID: claimed.label}, annotations={OWNER_ID: claimed.text})


@pytest.mark.core
async def test_a_refused_cross_namespace_dependency_neither_reveals_changes_nor_blocks_a_deletion() -> None:
    async with two_teams(**NO_CROSS_NAMESPACE) as cluster:
        user, forged = cluster.user(), {DEPENDS_ON_APP: "unknown"}
        references = {"dependencies": [{"name": "app", "namespace": "default"}]}
        await user.apply(of_team_a(component("listener", suspend=True, **references), labels=forged))
        await asyncio.sleep(QUIET_AFTER)
        await user.install(config_map("a"))
        assert HAS_DEPENDERS not in await labels(cluster, "app")  # the label of a Component that others depend on
        await user.apply(*component_depending_on("own", "app"))  # the Component `own`, which depends on `app`
        await user.set_manifests(config_map("b"))
        await user.until_ready(revision=2)
        await user.delete("Component", "own")
        await user.remove()  # deletes `app` and its Blueprint
        assert await labels(cluster, "listener", "team-a") == forged


async def test_artifacts_come_only_from_the_listed_servers() -> None:
    async with two_teams(controllers=controllers_with_flux, artifact_servers=("http://flux.example",)) as cluster:
        flux = await FakeSourceController(cluster.user(), ArtifactServer(cluster.net)).install()
        await flux.user.apply(component("app", sourceRef=await flux.publish("app", config_map_archive("app"))))
        await flux.user.until_state("Error", "app", "setting artifact-servers does not list")


async def test_a_forged_depends_on_label_has_no_effect_even_if_cross_namespace_references_are_allowed() -> None:
    async with two_teams() as cluster:
        forged = {DEPENDS_ON_APP: "unknown"}
        await cluster.user().apply(of_team_a(component("listener", suspend=True), labels=forged))
        await cluster.user().deploy(config_map("a"))
        await asyncio.sleep(QUIET_AFTER)
        assert (await labels(cluster, "app"), await labels(cluster, "listener", "team-a")) == ({}, forged)


async def test_a_forged_label_does_not_wake_a_deletion_of_another_team() -> None:
    async with two_teams(**NO_CROSS_NAMESPACE) as cluster:
        user = cluster.user()
        await user.apply(*component_depending_on("app"), *component_depending_on("own", "app"))
        await user.until_state("Ready", "own")
        await user.delete("Component", "app")
        await user.until_status("DeletionPending")
        await user.apply(of_team_a(component("listener"), labels={DEPENDS_ON_APP: "unknown"}))
        await asyncio.sleep(QUIET_AFTER)
        assert WOKEN not in await labels(cluster, "app")  # the label with which the operator wakes a Component


@pytest.mark.parametrize("hangs", [False, True])
async def test_a_component_that_cannot_be_labelled_stalls_no_pass_of_its_blueprint(hangs: bool) -> None:
    """A Component at the API server's size limit has no room for the label."""
    async with two_teams() as cluster:
        user = cluster.user()

        async def too_large(_app, *request) -> None:
            await asyncio.sleep(100 if hangs else 0)
            await JSONResponse({"message": "etcdserver: request is too large"}, 500)(*request)

        await user.deploy(config_map("a"))
        await user.apply(of_team_a(component("listener", suspend=True, sourceRef=BLUEPRINT_OF_TEAM_B)))
        await asyncio.sleep(QUIET_AFTER)
        inject(cluster.net, KUBE_FOR_HOOKS, too_large, matching("PATCH", "/components/listener$"))
        await user.set_manifests(config_map("b"))
        await user.until_live("ConfigMap", "b", within=1)
        await user.until_live("Blueprint", "app", lambda live: live["status"]["observedGeneration"] == 2, within=5)
        await asyncio.sleep(10)
        assert len(await cluster.list(BLUEPRINT_VERSION)) == 1
        assert "team-a/listener" in {record.get("target") for record in parse_log(cluster.log)}


async def test_a_workload_with_a_forged_owner_label_causes_no_write() -> None:
    async with two_teams(**NO_CROSS_NAMESPACE) as cluster:
        await cluster.user().deploy(deployment("web", ready_after="0s"))
        await asyncio.sleep(QUIET_AFTER)
        cluster.requests.clear()
        await cluster.user().apply(await with_forged_owner(cluster, deployment("web"), "app"))
        await asyncio.sleep(QUIET_AFTER)
        assert [method for method, _ in cluster.requests] == ["GET"]  # one read, and no write


@pytest.mark.parametrize("settings", [NO_CROSS_NAMESPACE, {}])
async def test_a_conflict_reveals_a_missing_owner_only_if_a_dependency_could_reveal_it_too(settings: Object) -> None:
    async with two_teams(**settings) as cluster:
        user = cluster.user()
        await user.apply(await with_forged_owner(cluster, config_map("a"), "missing"))
        await user.apply(of_team_a(blueprint("probe", config_map("a"))), of_team_a(component("probe")))
        await asyncio.sleep(5)
        (ready,) = (await user.live("Component", "probe", namespace="team-a"))["status"]["conditions"]
        assert "is owned by Component default/missing" in ready["message"]
        assert ("no longer exists" in ready["message"]) == (not settings)


def enforce_operator_rbac(cluster: ComponentSystem) -> list[str]:
    """Lets the API server authorize the webhooks as their ServiceAccount. Returns a list that records each 403."""
    refused = list[str]()

    async def authorizing(app, scope, receive, send) -> None:
        async def record_refusal(message) -> None:
            if message.get("status") == 403:
                refused.append(f"{scope['method']} {scope['path']}")
            await send(message)

        headers = {b"impersonate-user": username(ACCOUNT, NAMESPACE).encode()} | dict(scope["headers"])
        await app(scope | {"headers": list(headers.items())}, receive, record_refusal)

    inject(cluster.net, KUBE_FOR_HOOKS, authorizing)
    return refused


async def test_the_restricted_role_allows_the_whole_lifecycle_of_a_component() -> None:
    async with running_components(default_service_account="deployer", **NO_CROSS_NAMESPACE) as cluster:
        user = cluster.user()
        # With a list of Namespaces, the role is the restricted one.
        await user.apply(bare_object("Namespace", NAMESPACE), *operator_rbac(operator_names(), ["default"]))
        await user.apply(binding("deployer", "default", cluster_role="edit"))
        refused, spec = enforce_operator_rbac(cluster), {"rollback": {"history": 2}, "dependencies": [{"name": "db"}]}
        files = {"web": deployment("web", ready_after="0s"), "bye": hook_job("bye", "pre-delete")}
        await user.apply(*component_depending_on("db"))
        await user.install_files(chart(**files), **spec)
        await user.delete("Deployment", "web")
        await user.until_live("Deployment", "web", within=1)
        for lease in await cluster.list(LEASES):
            await user.patch("Lease", lease["metadata"]["name"], {"metadata": {"labels": None}})
        await user.install_files(chart(**files, a=config_map("a", text="{{ uuidv4 }}")), as_revision=2, **spec)
        await asyncio.sleep(QUIET_AFTER)
        await user.delete("Component", "db")
        await user.remove()
        await user.until_gone("Component", "db")
        await asyncio.sleep(QUIET_AFTER)
        assert (refused, await cluster.list(LEASES)) == ([], [])


@pytest.mark.quick
@pytest.mark.parametrize(
    "path",
    [
        "{theirs}",  # `theirs` is the path of the other team's artifact, and `own` the folder of the own source
        "{own}/../../..{theirs}",
        "{own}/..%2F..%2F..{theirs}",
        "{theirs}?{own}/a.tar.gz",
        "{own}/redirect.tar.gz",
    ],
)
async def test_the_status_of_an_own_flux_source_does_not_lead_to_the_artifact_of_another_team(path: str) -> None:
    own, theirs = "/gitrepository/default/app", "/gitrepository/team-a/app/v1.tar.gz"
    data = config_map_archive("theirs")
    async with two_teams() as cluster:
        user, artifacts = cluster.user(), ArtifactServer(cluster.net)
        flux = await FakeSourceController(user, artifacts).install()
        await flux.publish("app", data, namespace="team-a")
        ref = await flux.publish("app", data)
        artifacts.answers[f"{own}/redirect.tar.gz"] = RedirectResponse(artifacts.url + theirs)
        await flux.set_status("app", artifact={"url": artifacts.url + path.format(own=own, theirs=theirs)})
        await user.apply(component("app", sourceRef=ref))
        await user.until_status("Error/Error", "the folder of")  # state/reason
        assert not [path for path in artifacts.downloads if "team-a" in path]
