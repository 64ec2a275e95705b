"""What is checked in the cluster before a Namespace, a CRD, an object of Flux or a whole Component is deleted."""

import pytest

from hooks.common.advice import Message
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.results import KubeFailure
from hooks.component.engine.act.deletion_checks import Consent, find_data, find_foreign_instance
from hooks.component.engine.act.deletion_guards import Blocked, Kept, check_crd, check_flux_object, check_namespace
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.model.advisor import Advisor
from hooks.component.model.descriptions import Kinds
from hooks.component.model.flux import FluxObject
from hooks.component.model.names import DELETE_POLICY, HOOK_RUN, OWNER_ID
from tests.support.failures import raised_failure
from tests.unit.component.engine.deletions import (
    CONTROLLED,
    CRD,
    DELETE,
    KEEP,
    KINDS,
    OTHER,
    OURS,
    PROTECTED,
    PVC,
    SHARED_WITH_OTHER,
    component,
    live,
    record,
)
from tests.unit.component.engine.prepared_cluster import BUILT_IN, FORBIDDEN, SERVED, UNAVAILABLE, PreparedCluster

NAMESPACE = live("Namespace", "home")
ESTABLISHED = {"conditions": [{"type": "Established", "status": "True"}]}
DEFINITION = live(CRD, "widgets", status=ESTABLISHED)
FOREIGN_WIDGET = live("Widget", "foreign", owner=None, namespace="away")
WITHOUT_WIDGETS = ApiResources(BUILT_IN)
GROUP_UNAVAILABLE = ApiResources(BUILT_IN, unavailable=frozenset({"x.io"}))

# Namespaces


async def check_home(*objects, namespace=NAMESPACE, **more):
    return await check_namespace(namespace, OURS, KINDS, Advisor(), PreparedCluster(*objects, **more))


@pytest.mark.parametrize(
    "content",
    [
        live("ConfigMap"),
        live("ConfigMap", "moving", {OWNER_ID: OURS.text}, owner=None),
        live("Secret", "annotated", {DELETE_POLICY: "orphan-on-apply"}, owner=None),
        live("Job", "foreign-hook", {HOOK_RUN: "1"}, owner=OTHER),
        live("Pod", "foreign", owner=OTHER, ownerReferences=[{"uid": "no-controller"}]),
        live("Network", "protected", PROTECTED, owner=None),
        live("Component", "other-app", owner=None),
        live(PVC, "of-hook", {HOOK_RUN: "1"}),
        live(PVC, "controlled-pvc", KEEP, owner=None, ownerReferences=CONTROLLED),
        live("StatefulSet", "controlled-workload", KEEP, owner=None, ownerReferences=CONTROLLED),
    ],
    ids=lambda content: content["metadata"]["name"],
)
async def test_a_namespace_is_kept_with_an_object_that_is_kept_protected_or_foreign(content):
    assert isinstance(await check_home(live("ConfigMap", "plain", owner=None), content), Kept)


async def test_the_protection_on_a_namespace_keeps_it_while_it_protects_an_object():
    protected = live("Namespace", "home", PROTECTED)
    assert isinstance(await check_home(live("Server", owner=None), namespace=protected), Kept)


@pytest.mark.parametrize("is_protected", [True, False])
async def test_a_protection_in_a_field_of_an_object_keeps_its_namespace(is_protected):
    kinds = Kinds({("x.io", "Widget"): '{"data": true, "protectedBy": [{"field": "spec.protected"}]}'})
    widget = live("Widget", owner=None) | {"spec": {"protected": is_protected}}
    result = await check_namespace(NAMESPACE, OURS, kinds, Advisor(), PreparedCluster(widget))
    assert isinstance(result, Kept) == is_protected


async def test_a_namespace_is_deleted_with_objects_that_nobody_wants_to_keep():
    contents = [
        live("ConfigMap", "plain", DELETE, owner=None),
        live("ConfigMap", "terminating", KEEP, deleting=True),
        live("ConfigMap", "elsewhere", KEEP, namespace="away"),
        live("Pod", "controlled", KEEP, ownerReferences=CONTROLLED),
        live("Job", "hook", {HOOK_RUN: "1"}),
        live("Endpoints"),
        live("Event"),
        live("Component", "app", owner=None),
    ]
    assert await check_home(*contents) is None


@pytest.mark.parametrize("call", ["discover", "list Secret"])
async def test_a_namespace_is_not_deleted_while_its_contents_cannot_be_read(call):
    throttled = KubeFailure("too many requests", code=429)
    assert isinstance(await check_home(failures={call: FORBIDDEN}), Blocked)
    assert await raised_failure(check_home(failures={call: throttled})) == throttled


async def test_a_namespace_is_not_deleted_while_an_api_group_is_unavailable():
    assert isinstance(await check_home(served=GROUP_UNAVAILABLE), Blocked)


async def test_a_protection_in_a_field_counts_if_the_kind_also_has_one_in_an_annotation():
    kinds = Kinds({("x.io", "Widget"): '{"protectedBy": [{"annotation": "x.io/lock"}, {"field": "spec.protected"}]}'})
    cluster = PreparedCluster(live("Widget", owner=None, spec={"protected": True}))
    assert isinstance(await check_namespace(NAMESPACE, OURS, kinds, Advisor(), cluster), Kept)


@pytest.mark.parametrize(("namespaced", "verbs"), [(False, {"list", "delete"}), (True, {"list"}), (True, {"delete"})])
async def test_a_kind_that_is_not_deleted_with_a_namespace_need_not_be_readable(namespaced, verbs):
    served = ApiResources([ApiResource("x.io", "v1", "View", "views", namespaced, frozenset(verbs))])
    assert await check_home(served=served, failures={"list View": FORBIDDEN}) is None


# CRDs


async def check_definition(definition, *objects, **more):
    cluster = PreparedCluster(*objects, **more)
    return await check_crd(record(definition), definition, Advisor(), ApiAccess(cluster.served, cluster))


@pytest.mark.parametrize("definition", [DEFINITION, live("APIService")])
async def test_a_kind_is_removed_only_if_it_provably_has_no_objects(definition):
    assert await check_definition(definition) is None
    assert isinstance(await check_definition(definition, FOREIGN_WIDGET), Blocked)
    assert isinstance(await check_definition(definition, live("Widget")), Blocked)
    assert await raised_failure(check_definition(definition, failures={"list Widget": FORBIDDEN})) == FORBIDDEN


async def test_an_established_crd_whose_kind_is_not_served_may_still_have_objects():
    assert isinstance(await check_definition(DEFINITION, served=WITHOUT_WIDGETS), Blocked)
    assert await check_definition(live(CRD), served=WITHOUT_WIDGETS) is None
    assert await check_definition(live(CRD, status=ESTABLISHED, deleting=True), served=WITHOUT_WIDGETS) is None


# Flux


async def check_kustomization(entry="home_a__ConfigMap", failures=None, **spec):
    """Checks a Kustomization with one entry, beside a Component that has the ConfigMap home/a."""
    raw = live("Kustomization", spec={"prune": True} | spec, status={"inventory": {"entries": [{"id": entry}]}})
    flux = FluxObject(raw | {"apiVersion": "kustomize.toolkit.fluxcd.io/v1"})
    cluster = PreparedCluster(component(record(live("ConfigMap"))).raw, failures=failures)
    return await check_flux_object(flux, Advisor(), ApiAccess(SERVED, cluster))


async def test_a_kustomization_is_kept_while_flux_may_delete_the_objects_of_a_component_with_it():
    assert isinstance(await check_kustomization(), Blocked)
    assert await raised_failure(check_kustomization(failures={"list Component": FORBIDDEN})) == FORBIDDEN
    assert await check_kustomization(suspend=True) is None
    assert await check_kustomization(prune=False) is None
    assert await check_kustomization("home_b__ConfigMap") is None


async def test_a_kustomization_is_deleted_in_a_cluster_that_does_not_serve_components():
    flux = FluxObject(live("Kustomization", spec={"prune": True}) | {"apiVersion": "kustomize.toolkit.fluxcd.io/v1"})
    cluster = PreparedCluster(failures={"list Component": FORBIDDEN})
    assert await check_flux_object(flux, Advisor(), ApiAccess(ApiResources([]), cluster)) is None


# Components


async def find_all_data(component, *access):
    return await find_data(component, Consent.NOTHING, *access)


async def run_check(check, cluster, *recorded, **spec):
    return await check(component(*map(record, recorded), spec=spec), cluster, cluster)


async def test_the_data_of_a_component_is_what_its_deletion_would_destroy():
    recorded = [
        live(PVC, "volume", {DELETE_POLICY: "orphan-on-apply"}),
        live("Server", "server"),
        live("Widget", "owner"),
        live("Widget", "stateless"),
        live(PVC, "kept", KEEP),
        live(PVC, "foreign", owner=OTHER),
    ]
    reference = {"apiVersion": "x.io/v1", "kind": "Widget", "name": "owner", "uid": "uid-owner"}
    cluster = PreparedCluster(*recorded, live(PVC, "owned", owner=None, ownerReferences=[reference]))
    found = await run_check(find_all_data, cluster, *recorded, live(PVC, "gone"))
    assert [key.name for key in found] == ["volume", "server", "owner", "owned"]


@pytest.mark.parametrize(
    ("definition", "widget", "is_found"),
    [
        (DEFINITION, FOREIGN_WIDGET, True),
        (live(CRD, "widgets", {DELETE_POLICY: "orphan-on-apply"}), live("Widget", owner=OTHER), True),
        (DEFINITION, live("Widget"), False),
        (live(CRD, "widgets", KEEP), FOREIGN_WIDGET, False),
        (live(CRD, "widgets", SHARED_WITH_OTHER), FOREIGN_WIDGET, False),
        (live(CRD, "widgets", owner=OTHER), FOREIGN_WIDGET, False),
    ],
)
async def test_a_foreign_object_is_found_if_its_crd_would_be_deleted(definition, widget, is_found):
    found = await run_check(find_foreign_instance, PreparedCluster(definition, widget), definition, live(CRD, "gone"))
    assert isinstance(found, Message) is is_found


async def test_additional_types_find_foreign_objects_but_not_the_component_itself():
    spec = {"additionalManagedTypes": [{"group": "*", "kind": "*"}]}
    assert isinstance(await run_check(find_foreign_instance, PreparedCluster(FOREIGN_WIDGET), **spec), Message)
    assert await run_check(find_foreign_instance, PreparedCluster(component().raw, live("Widget")), **spec) is None


@pytest.mark.parametrize("deleting", [False, True])
async def test_an_unavailable_api_may_have_foreign_objects_until_its_api_service_is_deleted(deleting):
    service = live("APIService", deleting=deleting)
    found = await run_check(find_foreign_instance, PreparedCluster(service, served=GROUP_UNAVAILABLE), service)
    assert (found is None) is deleting


@pytest.mark.parametrize("check", [find_all_data, find_foreign_instance])
async def test_no_failed_read_counts_as_an_empty_result(check):
    objects = (DEFINITION, live("Widget"))
    complete = PreparedCluster(*objects)
    await run_check(check, complete, *objects)
    for number, request in enumerate(complete.requests, start=1):
        failing = PreparedCluster(*objects, failures={number: UNAVAILABLE})
        assert await raised_failure(run_check(check, failing, *objects)) == UNAVAILABLE, request


async def test_a_crd_that_another_component_has_adopted_is_not_the_data_of_this_one():
    adopted = live(CRD, owner=OTHER)
    assert await run_check(find_all_data, PreparedCluster(adopted), adopted) == []


async def test_the_advice_for_a_foreign_object_is_to_keep_its_own_crd():
    unrelated = live(CRD, "servers")
    types = [{"group": "x.io", "version": "*", "kind": "Server"}]
    owner = component(record(DEFINITION), record(unrelated, managedTypes=types))
    cluster = PreparedCluster(DEFINITION, unrelated, FOREIGN_WIDGET)
    message = str(await find_foreign_instance(owner, cluster, cluster))
    assert "widgets" in message
    assert "servers" not in message


@pytest.mark.parametrize(("served", "text"), [(SERVED, "away/foreign"), (GROUP_UNAVAILABLE, "cannot list its objects")])
async def test_each_definition_of_a_component_is_checked_for_foreign_objects(served, text):
    unused = live(CRD, "jobs")
    service = live("APIService")
    types = [{"group": "batch", "version": "*", "kind": "Job"}]
    owner = component(record(unused, managedTypes=types), record(service))
    cluster = PreparedCluster(unused, service, FOREIGN_WIDGET, served=served)
    assert text in str(await find_foreign_instance(owner, cluster, cluster))


async def test_a_crd_is_no_data_of_a_component_because_the_operator_deletes_none_that_has_objects():
    assert await run_check(find_all_data, PreparedCluster(DEFINITION), DEFINITION) == []
