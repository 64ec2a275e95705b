"""Scenarios about changes that start a pass at once, for any API server. `within` is the time for each reaction."""

from __future__ import annotations

from functools import partial

import yaml

from hooks.component.controllers.search import ComponentSearch, SourceName
from hooks.component.model.names import DRIFT, GROUP, VERSION, WATCHES_DELETION
from hooks.component.settings import Settings
from hooks.kube import KubeClient
from hooks.kube.own_kinds import OwnKinds
from tests.support.component.app import AppUser, deployment
from tests.support.component.user import User, blueprint, component, config_map
from tests.support.types import Object

WEB = deployment("web", ready_after="0s").replace("replicas: 1", "replicas: 0")
"""A Deployment without replicas, which becomes ready also in a cluster without nodes."""


def component_depending_on(name: str, *others: str) -> tuple[Object, Object]:
    """Returns a Blueprint and a Component with one ConfigMap, all with this name. It depends on `others`."""
    return blueprint(name, config_map(name)), component(name, dependencies=[{"name": other} for other in others])


async def a_chain_and_a_cycle(user: AppUser, within: float = 60.0) -> None:
    chain, cycle = ("db", "api", "web"), ("p", "q", "r")
    await user.apply(*component_depending_on("web", "api"), *component_depending_on("api", "db"))
    await user.apply(
        *component_depending_on("p", "q"), *component_depending_on("q", "r"), *component_depending_on("r", "p")
    )
    for index, name in enumerate(cycle):
        path = " -> ".join(f"default/{item}" for item in (*cycle[index:], *cycle[: index + 1]))
        await user.until_state("Error", name, f"cycle, {path}", within)
    await user.apply(*component_depending_on("db"))
    await user.until_state("Ready", "web", within=within)
    versions = [int((await user.live("ConfigMap", name))["metadata"]["resourceVersion"]) for name in chain]
    assert versions == sorted(versions)

    for name in chain:
        await user.patch("ConfigMap", name, {"metadata": {"finalizers": ["example.org/hold"]}})
    for name in (*chain, *cycle):
        await user.delete("Component", name)
    for index in reversed(range(len(chain))):
        await user.until_live("ConfigMap", chain[index], lambda live: "deletionTimestamp" in live["metadata"], within)
        for name in chain[:index]:
            await user.until_state("DeletionPending", name, within=within)
            assert "deletionTimestamp" not in (await user.live("ConfigMap", name))["metadata"]
        await user.patch("ConfigMap", chain[index], {"metadata": {"finalizers": None}})
    for kind, name in ((kind, name) for kind in ("Component", "Blueprint") for name in (*chain, *cycle)):
        if kind == "Blueprint":
            await user.delete(kind, name)
        await user.until_gone(kind, name, within=within)


def _container(live: Object) -> Object:
    container: Object = live["spec"]["template"]["spec"]["containers"][0]
    return container


async def drift_is_corrected(user: AppUser, within: float = 60.0) -> None:
    """The API server writes the quantity in another way, and adds a key to the port. Neither is drift."""
    web = yaml.safe_load(WEB)
    _container(web).update(ports=[{"containerPort": 80}], resources={"limits": {"cpu": "0.5"}}, env=[], tty=False)
    await user.set_manifests(yaml.safe_dump(web), config_map("settings"), config_map("free", drift="reapply"))
    await user.apply(component("app") | {"metadata": {"name": "app", "annotations": {DRIFT: "correct"}}})
    await user.until_ready()
    written = (await user.inventory_entry("web"))["lastAppliedAt"]

    autoscaler, person = (User(user.client, user.clock, manager=name) for name in ("kube-controller-manager", "k9s"))
    await autoscaler.patch("Deployment", "web", {"spec": {"replicas": 2}, "metadata": {"labels": {"scaled": "yes"}}})
    await user.patch("ConfigMap", "free", {"data": {"text": "changed"}})
    for who, change in ((person, {"text": None}), (user, {"added": "by hand"})):
        await who.patch("ConfigMap", "settings", {"data": change})
        await user.until_live("ConfigMap", "settings", lambda live: live.get("data") == {"text": "hello"}, within)
    assert (await user.inventory_entry("web"))["lastAppliedAt"] == written

    changed = _container(await user.live("Deployment", "web")) | {"image": "example.org/other:2"}
    await person.patch("Deployment", "web", {"spec": {"template": {"spec": {"containers": [changed]}}}})
    await user.until_live("Deployment", "web", lambda live: _container(live)["image"] == "example.org/app:1", within)
    live = await user.live("Deployment", "web")
    assert (live["spec"]["replicas"], live["metadata"]["labels"]["scaled"]) == (2, "yes")
    assert (await user.live("ConfigMap", "free"))["data"]["text"] == "changed"
    await user.remove()


async def a_deleted_workload_comes_back(user: AppUser, within: float = 60.0) -> None:
    await user.install(WEB)
    await user.clock.sleep(2)  # the last poll is over
    await user.delete("Deployment", "web")
    await user.until_live("Deployment", "web", within=within)
    await user.remove()


async def workloads_are_watched_in_any_namespace(user: AppUser, within: float = 60.0) -> None:
    """A deleted workload returns long before the next regular pass in ten minutes, and without a new revision."""
    other = yaml.safe_load(WEB)
    other["metadata"]["namespace"] = "kube-public"
    await user.install(WEB, yaml.safe_dump(other))
    for namespace in ("default", "kube-public"):
        for _ in range(2):
            before = (await user.live("Deployment", "web", namespace))["metadata"]
            assert "finalizers" not in before
            await user.until(partial(_has_leases, user, namespace, [before["uid"]]))
            await user.until_ready()
            await user.delete("Deployment", "web", namespace)
            await user.until(partial(user.get, "Deployment", "web", namespace), within)
    await user.until_ready()
    await user.remove()
    for namespace in ("default", "kube-public"):
        await user.until(partial(_has_leases, user, namespace, []))


async def only_the_users_of_a_source_are_read(user: AppUser) -> None:
    """Each search must be selective, because many Namespaces can have a source of the same name."""
    # For each Component, its Namespace and the Namespace in its `sourceRef`.
    source_users = {
        "implicit": ("default", ""),
        "explicit": ("default", "default"),
        "across": ("kube-system", "default"),
    }
    others = {"elsewhere": ("kube-system", ""), "outwards": ("default", "kube-system")}
    for name, (namespace, source_namespace) in (source_users | others).items():
        ref = {"blueprint": {"name": "shared"} | ({"namespace": source_namespace} if source_namespace else {})}
        last = await user.apply(component(name, sourceRef=ref) | {"metadata": {"name": name, "namespace": namespace}})
    read = []

    class Recording(KubeClient):
        async def search(self, *arguments, **options):
            found = await super().search(*arguments, since=last["metadata"]["resourceVersion"], **options)
            read.extend(raw["metadata"]["name"] for raw in found)
            return found

    client = Recording(user.client, user.clock, "test")
    search = ComponentSearch(client, OwnKinds(KubeClient(user.client, user.clock, "test"), GROUP, VERSION), Settings)
    users = await search.find_source_users(SourceName("blueprint", "default", "shared"))
    assert sorted(raw["metadata"]["name"] for raw in users) == sorted(read) == sorted(source_users)
    for name, (namespace, _) in (source_users | others).items():
        await user.delete("Component", name, namespace)


async def _has_leases(user: AppUser, namespace: str, workload_uids: list[str]) -> bool:
    path = f"/apis/coordination.k8s.io/v1/namespaces/{namespace}/leases"
    leases = (await user.client.get(path, params={"labelSelector": WATCHES_DELETION})).json()["items"]
    return [(lease["metadata"].get("ownerReferences") or [{}])[0].get("uid") for lease in leases] == workload_uids


SCENARIOS = {
    item.__name__: item
    for item in (
        a_chain_and_a_cycle,
        drift_is_corrected,
        a_deleted_workload_comes_back,
        workloads_are_watched_in_any_namespace,
    )
}
