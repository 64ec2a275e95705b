"""Tests how many requests the operator sends to the API server, and that it does not wait without need.

A deletion may wait for `SETTLE_TIME`, in which a create of an abandoned pass can still arrive.
"""

from __future__ import annotations

import asyncio
from collections import Counter
from itertools import count

import pytest
import yaml
from starlette.responses import Response

from hooks.component.controllers import search
from hooks.component.controllers.dependencies import DELETION_LISTING_TTL  # seconds for which a listing is reused
from hooks.component.engine.decide.applying.records import mark_unneeded
from hooks.component.engine.decide.pruning.late_creates import SETTLE_TIME
from hooks.component.engine.observe.live import MAX_LISTS_BY_NAME, read_live_objects
from hooks.component.model.dependencies import DependencyGraph
from hooks.component.model.names import OWNER_ID
from hooks.component.model.owners import OwnerId
from hooks.component.model.status import Item
from tests.support.component.app import GATE_GROUP, deployment, gate, manifest
from tests.support.component.cluster import KUBE
from tests.support.component.running import ComponentSystem
from tests.support.component.scenarios_watching import component_depending_on
from tests.support.component.user import config_map, crd_manifest
from tests.support.faults import KUBE_FOR_HOOKS, inject, matching, query, record_requests, respond_with_status
from tests.unit.component.engine.manifests import valid_dependents

LIST_ALL_COMPONENTS = ("GET", "/apis/core.cs.sap.com/v1alpha1/components")


def take_request_counts(cluster: ComponentSystem) -> Counter[str]:
    """Returns the requests since the last call, such as `GET configmaps`, and `LIST` for a whole collection."""
    paths = ((method, path.partition("/namespaces/default/")[2].split("/")) for method, path in cluster.requests)
    counts = Counter(
        f"{'LIST' if (method, len(parts)) == ('GET', 1) else method} {parts[0]}" for method, parts in paths
    )
    cluster.requests.clear()
    return counts


async def test_a_new_component_needs_two_passes_of_which_only_the_second_lists(cluster, user) -> None:
    await user.install(config_map("a"), config_map("b"))
    await asyncio.sleep(5)
    counts = take_request_counts(cluster)
    assert (counts["GET components"], counts["GET configmaps"], counts["PATCH configmaps"]) == (2, 2, 2)
    assert (counts["LIST configmaps"], counts["GET leases"], counts["POST events"]) == (2, 1, 1)


async def test_an_idle_pass_checks_all_its_leases_with_one_request(cluster, user) -> None:
    await user.deploy(deployment("a", ready_after="0s"), deployment("b", ready_after="0s"))
    await asyncio.sleep(100)
    take_request_counts(cluster)  # resets the counts
    await asyncio.sleep(600)  # one requeue interval
    lease_requests = {name: count for name, count in take_request_counts(cluster).items() if "leases" in name}
    assert lease_requests == {"LIST leases": 1}


async def test_the_lease_of_a_new_workload_is_created_without_a_read(cluster, user) -> None:
    await user.deploy(deployment("a"))
    await user.until_status("Processing", "is not ready")
    counts = take_request_counts(cluster)
    assert (counts["POST leases"], counts["GET leases"], counts["LIST leases"]) == (2, 0, 0)


def lose_status_after_create(cluster: ComponentSystem, kind: str, name: str) -> list[int]:
    """Fails the first write of the status after this object exists. The returned list then gets an element."""
    lost = []

    async def fail_once(app, *request) -> None:
        if not lost and await cluster.user().get(kind, name):
            lost.append(1)
            app = Response(status_code=500)
        await app(*request)

    inject(cluster.net, KUBE, fail_once, matching(path="/components/app/status$"))
    return lost


async def test_after_a_lost_reply_the_objects_are_listed_and_not_written_again(cluster, user) -> None:
    lost = lose_status_after_create(cluster, "ConfigMap", "a")
    await user.install(config_map("a"))
    counts = take_request_counts(cluster)
    assert (lost, counts["PATCH configmaps"], counts["LIST configmaps"]) == ([1], 1, 1)


async def test_after_a_lost_reply_an_existing_lease_does_not_keep_others_from_being_created(cluster, user) -> None:
    lost = lose_status_after_create(cluster, "Deployment", "a")
    posts = count()  # the Component's own Lease is the first, and that of the Deployment b the third
    is_post = matching("POST", "/leases$")
    fail = respond_with_status(500, "InternalError")
    inject(cluster.net, KUBE_FOR_HOOKS, fail, lambda scope: is_post(scope) and next(posts) == 2)
    await user.deploy(deployment("a"), deployment("b"))
    await user.until_status("Processing", "is not ready")
    leases = await cluster.client.get("/apis/coordination.k8s.io/v1/leases")
    assert (lost, len(leases.json()["items"])) == ([1], 3)


async def test_a_wait_for_a_workload_is_not_polled(cluster, user) -> None:
    await user.deploy(config_map("a"), deployment("web"))
    await user.until_status("Processing", "is not ready")
    await asyncio.sleep(1)
    take_request_counts(cluster)  # resets the counts
    await asyncio.sleep(25)
    assert take_request_counts(cluster)["LIST configmaps"] <= 3  # polling would list every second
    await user.mark_deployment_ready("web")
    await user.until_ready(within=0.5)


async def test_a_wait_for_a_workload_and_for_an_unwatched_object_is_polled(cluster, user) -> None:
    await user.install_crd(crd_manifest(GATE_GROUP, "Gate"))
    await user.deploy(gate("slow"), deployment("web"))  # a Gate is an unwatched custom object that stays unready
    await user.until_status("Processing", "is not ready")
    take_request_counts(cluster)  # resets the counts
    await asyncio.sleep(5)
    assert take_request_counts(cluster)["GET components"] >= 5  # at least one pass a second


async def test_a_wait_for_a_workload_and_for_the_end_of_a_deletion_is_polled(user) -> None:
    await user.deploy(config_map("a"), deployment("web"))
    await user.until_status("Processing", "is not ready")
    await user.patch("ConfigMap", "a", {"metadata": {"finalizers": ["example.org/hold"]}})
    await user.delete("ConfigMap", "a")
    await user.until_status("Processing", "is being deleted")
    await user.patch("ConfigMap", "a", {"metadata": {"finalizers": None}})
    await user.until(lambda: user.get("ConfigMap", "a"), within=1.5)  # one poll a second


async def test_a_crd_is_read_in_full_only_when_it_has_changed(cluster, user) -> None:

    def lists_whole_crds(scope) -> bool:
        return scope["path"].endswith("definitions") and b"PartialObject" not in dict(scope["headers"])[b"accept"]

    await user.install(crd_manifest("a.example"), requeueInterval="10s")
    await asyncio.sleep(15)
    full_crd_lists = record_requests(cluster.net, KUBE_FOR_HOOKS, lists_whole_crds)
    await asyncio.sleep(35)
    assert (full_crd_lists, (await user.status())["state"]) == ([], "Ready")
    await user.patch("CustomResourceDefinition", "widgets.a.example", {"metadata": {"labels": {"a": "b"}}})
    await asyncio.sleep(35)
    assert (len(full_crd_lists), (await user.status())["state"]) == (1, "Ready")


@pytest.mark.parametrize(
    # Up to MAX_LISTS_BY_NAME objects get one list each. `expected` counts all lists, and those that select by name.
    ("count", "expected"),
    [(MAX_LISTS_BY_NAME, (MAX_LISTS_BY_NAME,) * 2), (MAX_LISTS_BY_NAME + 1, (1, 0))],
)
async def test_a_few_objects_are_read_without_a_search_of_their_namespace(cluster, user, count, expected) -> None:
    await user.install(*(config_map(f"c{number}") for number in range(count)), requeueInterval="10s")
    await asyncio.sleep(1)  # the second pass
    is_list = matching(path="/configmaps$")
    lists = record_requests(cluster.net, KUBE_FOR_HOOKS, is_list)
    by_name = record_requests(
        cluster.net, KUBE_FOR_HOOKS, lambda scope: is_list(scope) and "fieldSelector" in query(scope)
    )
    await asyncio.sleep(15)
    assert (len(lists), len(by_name)) == expected


async def test_an_object_whose_name_has_selector_characters_is_found(user) -> None:
    name = "a,b=c\\d"
    await user.install(manifest("ClusterRole", name, "rbac.authorization.k8s.io/v1"))
    await user.remove()
    assert await user.get("ClusterRole", name) is None


async def test_the_deletion_of_a_new_dependency_chain_waits_only_once_for_late_creates(cluster, user) -> None:
    names = [f"link-{number}" for number in range(6)]
    for number, name in enumerate(names):
        await user.apply(*component_depending_on(name, *names[:number][-1:]))  # each depends on the one before
    await user.until_state("Ready", names[-1])
    for name in names:
        await user.delete("Component", name)
    assert await cluster.until_gone(names[0]) < 2 * SETTLE_TIME.total_seconds()  # it returns the seconds waited
    assert [await user.get("ConfigMap", name) for name in names] == [None] * len(names)


async def test_a_waiting_component_searches_for_a_cycle_once(cluster, user) -> None:
    await user.apply(*component_depending_on("b", "missing"))
    blueprint, last = component_depending_on("c", "b")
    last["spec"]["retryInterval"] = "1s"
    await user.apply(blueprint, last)
    await user.until_state("Pending", "c", "is not ready")
    await asyncio.sleep(1)
    cluster.requests.clear()
    await asyncio.sleep(20)
    reads = Counter(path.rpartition("/components/")[2] for _, path in cluster.requests)
    assert reads["b"] > 10  # polled once a second
    assert reads["missing"] == 0


async def test_many_simultaneous_deletions_share_the_lists_of_all_components(cluster, user) -> None:
    names = [f"app-{number}" for number in range(30)]
    for name in names:
        await user.apply(*component_depending_on(name))
    for name in names:
        await user.until_state("Ready", name)
    cluster.requests.clear()
    for name in names:
        await user.delete("Component", name)
    for name in names:
        await user.until_gone("Component", name)
    first_deletion = [method for method, _ in cluster.requests].index("DELETE")
    assert cluster.requests[:first_deletion].count(LIST_ALL_COMPONENTS) == 1
    # Without a ServiceAccount, each also asks who else needs its inputs. Those that end together share that list.
    assert cluster.requests.count(LIST_ALL_COMPONENTS) < len(names) / 3


async def test_a_deletion_does_not_look_for_dependers_in_a_list_that_is_older_than_the_deletion(user) -> None:
    """A depender is a Component that depends on the deleted Component, as `web` does on `db`."""
    await user.apply(*component_depending_on("other"), *component_depending_on("db"))
    await user.until_state("Ready", "db")
    await user.delete("Component", "other")
    await user.until_state("Deleting", "other")
    await user.apply(*component_depending_on("web", "db"))
    await user.until_state("Ready", "web", within=1)
    await user.delete("Component", "db")
    await user.until_state("DeletionPending", "db", "default/web", within=1)
    assert await user.get("ConfigMap", "db")


async def test_a_blocked_deletion_sees_a_new_depender_at_once(user) -> None:
    await user.apply(*component_depending_on("db"))
    await user.until_state("Ready", "db")
    finalizers = (await user.live("Component", "db"))["metadata"]["finalizers"]
    await user.patch("Component", "db", {"metadata": {"finalizers": [*finalizers, "example.org/x"]}})
    await user.delete("Component", "db")
    await user.until_state("Deleting/DeletionBlocked", "db")
    await user.apply(*component_depending_on("web", "db"))
    await user.until_state("DeletionPending", "db", "default/web", within=DELETION_LISTING_TTL / 3)


async def test_a_replica_that_has_missed_the_creation_still_finds_the_object(cluster, user) -> None:
    await user.install(config_map("a"))
    item = mark_unneeded(Item.model_validate(await user.inventory_entry("a")), cluster.clock.now())  # to be deleted
    label = (await user.live("ConfigMap", "a"))["metadata"]["labels"][OWNER_ID]
    served = await cluster.objects.resources()  # the kinds that the API server serves
    live = await read_live_objects(  # `absent`: objects that the replica has just seen missing
        [item], {}, OwnerId(text="", label=label), served, cluster.objects, absent={item.key}
    )
    assert item.key in live


@pytest.mark.quick
@pytest.mark.parametrize(("idle_seconds", "waits"), [(0, True), (SETTLE_TIME.total_seconds(), False)])
async def test_a_deletion_waits_only_if_an_object_was_created_recently(cluster, user, idle_seconds, waits) -> None:
    await user.install(config_map("a"), config_map("b"))
    await asyncio.sleep(idle_seconds)
    await user.install(config_map("a", text="changed"), config_map("b"), as_revision=2)
    take_request_counts(cluster)  # resets the counts
    await user.delete("Component", "app")
    assert (await cluster.until_gone() >= SETTLE_TIME.total_seconds()) == waits
    assert (take_request_counts(cluster)["LIST configmaps"] > 2) == waits


async def test_a_deletion_waits_for_an_object_that_is_missing(cluster, user) -> None:
    await user.deploy(config_map("a"))
    await asyncio.sleep(60)
    await user.delete("ConfigMap", "a")
    await user.delete("Component", "app")
    assert await cluster.until_gone() >= SETTLE_TIME.total_seconds()


async def test_an_object_that_was_not_created_recently_is_pruned_without_a_wait(user) -> None:
    await user.deploy(config_map("a"))
    await asyncio.sleep(60)
    await user.deploy(config_map("b"))
    await user.until_ready(revision=2, within=0.5)
    assert await user.get("ConfigMap", "a") is None


async def test_an_object_with_another_owner_label_is_not_created_again(cluster, user) -> None:
    """The inventory says that the object is still to be applied. A needless create could arrive after its deletion."""
    await user.install(config_map("a"))
    item = Item.model_validate(await user.inventory_entry("a") | {"phase": "ScheduledForApplication"})
    served = await cluster.objects.resources()
    wanted = {item.key: valid_dependents(yaml.safe_load(config_map("a")))[0]}
    assert item.key in await read_live_objects([item], wanted, OwnerId(text="", label="x"), served, cluster.objects)


async def test_an_idle_dependency_chain_is_deleted_at_once_and_with_one_listing(cluster, user, monkeypatch) -> None:
    names, listed_at = [f"link-{number}" for number in range(10)], set()

    def record_listing(*arguments) -> DependencyGraph:
        listed_at.add(cluster.clock.monotonic())
        return DependencyGraph(*arguments)

    for number, name in enumerate(names):
        await user.apply(*component_depending_on(name, *names[:number][-1:]))
    await asyncio.sleep(60)
    monkeypatch.setattr(search, "DependencyGraph", record_listing)
    await asyncio.gather(*(user.delete("Component", name) for name in names))
    assert await cluster.until_gone(names[0]) < 1  # seconds
    assert len(listed_at) == 1
