"""How a set of manifests becomes dependents, the objects that a Component applies, and what makes it invalid.

Keywords with underscores, such as `apply_order`, become annotations of a manifest. Further keywords of
`valid_dependents` and `validation_fault` configure the Component, except `cluster`: the kinds that the cluster serves.
"""

from __future__ import annotations

import copy
from base64 import b64encode
from datetime import timedelta

import pytest

from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.keys import Key
from hooks.component.engine.conversion.sap_digest import sap_digest
from hooks.component.engine.read.validation import check_pruning, read_defaults
from hooks.component.model.annotations import read_interval
from hooks.component.model.faults import invalid
from hooks.component.model.limits import MAX_OBJECTS
from hooks.component.model.names import DIGEST, OWNER_ID, PREFIX
from hooks.component.model.policies import AdoptionPolicy, DeletePolicy, ReconcilePolicy, UpdatePolicy
from hooks.component.model.spec import ComponentSpec
from hooks.component.model.status import ManagedType
from tests.unit.component.engine.manifests import (
    SERVED,  # the built-in kinds that the tests' cluster serves
    SERVED_KINDS,  # the same as `ApiResources`, and the default for `cluster`
    api_service,
    config_map,
    crd,  # defines the kind Widget in x.io, and serves v1 but not v0
    inventory_entry,
    manifest,
    valid_dependents,
    validation_fault,  # returns a Fault: `details` has each problem, and `text` is the message for the status
    widget,
)


def gadget(**fields):  # a kind of the group that `api_service` serves
    return manifest("Gadget", "g", "y.io/v1", **fields)


def cluster_role(**fields):
    return manifest("ClusterRole", "r", "rbac.authorization.k8s.io/v1", **fields)


# Namespaces and scopes


@pytest.mark.component_scenario(65)
def test_namespaced_objects_get_a_default_namespace_and_cluster_scoped_ones_lose_theirs():
    defaulted, explicit, role = valid_dependents(
        config_map(), config_map("b", namespace="shop"), cluster_role(namespace="shop"), namespace="apps"
    )
    assert defaulted.key == Key("", "ConfigMap", "apps", "a")
    assert defaulted.body["metadata"]["namespace"] == "apps"
    assert explicit.key.namespace == "shop"
    assert role.key == Key("rbac.authorization.k8s.io", "ClusterRole", "", "r")
    assert "namespace" not in role.body["metadata"]


def test_the_namespace_of_the_component_is_the_default():
    assert valid_dependents(config_map())[0].key.namespace == "home"  # the Namespace of the tests' Component


@pytest.mark.parametrize(("scope", "namespace"), [("Namespaced", "home"), ("Cluster", "")])
def test_a_crd_in_the_manifests_decides_whether_its_objects_are_namespaced(scope, namespace):
    other = ApiResource("x.io", "v1", "Widget", "widgets", namespaced=scope == "Cluster")  # contradicts the CRD
    for cluster in (SERVED_KINDS, ApiResources([*SERVED, other])):
        assert valid_dependents(widget(), crd(scope), cluster=cluster)[0].key.namespace == namespace


def test_objects_of_an_api_service_in_the_manifests_keep_the_namespace_that_they_name():
    first, second, _ = valid_dependents(gadget(), gadget(namespace="shop"), api_service())
    assert (first.key.namespace, second.key.namespace) == ("", "shop")


def test_objects_of_additional_managed_types_are_valid_before_the_cluster_serves_their_kind():
    selector = {"group": "*.z.io", "kind": "*"}  # kinds whose CRDs the Component installs indirectly
    early = manifest("Thing", "t", "a.z.io/v1")
    assert valid_dependents(early, additionalManagedTypes=[selector])[0].key == Key("a.z.io", "Thing", "", "t")
    assert validation_fault(manifest("Thing", "t", "z.io/v1"), additionalManagedTypes=[selector])


def test_an_unknown_kind_or_version_is_refused_with_advice():
    assert validation_fault(widget(), manifest("Deployment", "d", "apps/v1beta1")).details == (
        "Widget w: the cluster has no Widget in apiVersion x.io/v1",
        "Deployment d: the cluster has no Deployment in apiVersion apps/v1beta1: write apps/v1",
    )
    assert validation_fault(crd(), manifest("Widget", "w", "x.io/v0")).details == (
        "Widget w: its CRD in these manifests serves v1, not v0: correct apiVersion or the CRD",
    )


def test_a_kind_that_the_api_server_cannot_describe_now_is_no_fault_of_the_manifests():
    cluster = ApiResources(SERVED, unavailable=frozenset({"y.io"}))
    found = validation_fault(gadget(), config_map(), cluster=cluster)
    assert found == invalid("Gadget g: API discovery is currently unavailable for Gadget in y.io/v1")
    assert (
        "discovery is currently unavailable"
        not in validation_fault(gadget(), config_map(apply_order="x"), cluster=cluster).text
    )
    # Otherwise a Component could never install the APIService that serves the kind.
    assert valid_dependents(gadget(), api_service(), cluster=cluster)


# Annotations


def test_policies_come_from_the_component_and_annotations_take_precedence():
    spec = {"adoptionPolicy": "Never", "updatePolicy": "Replace", "deletePolicy": "Orphan", "reapplyInterval": "5m"}
    other = {"adoption_policy": "Always", "update_policy": "ssa-merge", "delete_policy": "orphan-on-apply"}
    first, second = valid_dependents(config_map(), config_map("b", reapply_interval="1h30m", **other), **spec)
    assert (first.adoption, second.adoption) == (AdoptionPolicy.NEVER, AdoptionPolicy.ALWAYS)
    assert (first.update, second.update) == (UpdatePolicy.REPLACE, UpdatePolicy.SSA_MERGE)
    assert (first.delete, second.delete) == (DeletePolicy.ORPHAN, DeletePolicy.ORPHAN_ON_APPLY)
    assert (first.reapply_interval, second.reapply_interval) == (timedelta(minutes=5), timedelta(minutes=90))


def test_an_object_without_annotations_gets_the_default_policies():
    found = valid_dependents(config_map(apply_order="", reapply_interval="0"))[0]
    assert (found.adoption, found.reconcile) == (AdoptionPolicy.IF_UNOWNED, ReconcilePolicy.ON_OBJECT_CHANGE)
    assert (found.update, found.delete) == (UpdatePolicy.SSA_OVERRIDE, DeletePolicy.DELETE)
    assert (found.apply_order, found.delete_order, found.purge_order) == (0, 0, None)
    assert found.reapply_interval == timedelta(hours=1)


def test_an_invalid_reapply_interval_of_the_component_is_refused():
    spec = ComponentSpec.model_validate({"sourceRef": {}, "reapplyInterval": "soon"})
    assert read_defaults(spec, "home", component_digest="") == invalid(
        'spec.reapplyInterval is "soon": expected a duration such as 90s, 10m or 1h30m'
    )


def test_orders_are_read_from_annotations():
    found = valid_dependents(config_map(apply_order="-32768", delete_order="+7", purge_order="32767"))[0]
    assert (found.apply_order, found.delete_order, found.purge_order) == (-32768, 7, 32767)


@pytest.mark.parametrize("order", ["40000", "-32769", "abc", "1.0", "1_0", "٣", "9" * 5000])
@pytest.mark.parametrize("name", ["apply-order", "delete-order", "purge-order"])
@pytest.mark.component_scenario(52)
def test_invalid_orders_are_refused(order, name):
    (text,) = validation_fault(config_map(**{name.replace("-", "_"): order})).details
    assert text.startswith(f'ConfigMap a: the annotation {PREFIX}{name} is "{order[:50]}')
    assert text.endswith(": expected an integer from -32768 to 32767")
    assert len(text) < 250  # a long value is shortened


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("adoption-policy", "one of never, if-unowned, always"),
        ("reconcile-policy", "one of on-object-change, on-object-or-component-change, once"),
        ("update-policy", "one of recreate, replace, ssa-merge, ssa-override"),
        ("delete-policy", "one of delete, orphan, orphan-on-apply, orphan-on-delete"),
        ("reapply-interval", "a duration such as 90s, 10m or 1h30m"),
    ],
)
def test_invalid_policies_are_refused(name, expected):
    assert validation_fault(config_map(**{name.replace("-", "_"): "Foo"})).details == (
        f'ConfigMap a: the annotation {PREFIX}{name} is "Foo": expected {expected}',
    )


@pytest.mark.component_scenario(49)
def test_unknown_status_hints_are_refused():
    valid_dependents(config_map(status_hint="has-ready-condition,conditions=Synced;Healthy"))
    (text,) = validation_fault(config_map(status_hint="has-ready-condition,ready")).details
    assert text.startswith(f'ConfigMap a: the annotation {PREFIX}status-hint contains "ready": expected ')


@pytest.mark.component_scenario(51)
def test_a_purge_order_is_refused_on_namespaces_crds_and_api_services():
    assert valid_dependents(config_map(purge_order="0"))[0].purge_order == 0  # deleted after wave 0, once ready
    for needed in (manifest("Namespace", "n", purge_order="0"), crd(purge_order="0"), api_service(purge_order="0")):
        (text,) = validation_fault(needed).details
        assert text.endswith(f"objects of this kind cannot have the annotation {PREFIX}purge-order: remove it")


def test_the_reconcile_policy_decides_about_the_digest():
    plain, once, both = valid_dependents(
        config_map(),
        config_map("b", reconcile_policy="once"),
        config_map("c", reconcile_policy="on-object-or-component-change"),
    )
    # The Component's digest, c0ffee, follows the 64 characters of the object's own.
    assert (len(plain.digest), once.digest, both.digest[64:]) == (64, "__once__", "@c0ffee")


# Several objects


@pytest.mark.component_scenario(63)
def test_duplicate_objects_are_refused():
    # The second ConfigMap has no Namespace, so it gets the Component's.
    found = validation_fault(config_map(namespace="home"), config_map(), crd(), crd())
    assert found.details == (
        "ConfigMap home/a is a duplicate object, 2 times in the manifests: remove or rename all but one",
        (
            "CustomResourceDefinition widgets.x.io is a duplicate object, 2 times in the manifests: "
            "remove or rename all but one"
        ),
    )


def test_one_object_in_two_versions_is_a_duplicate():
    cluster = ApiResources([*SERVED, ApiResource("apps", "v2", "Deployment", "deployments", namespaced=True)])
    deployments = [manifest("Deployment", "d", f"apps/{version}") for version in ("v1", "v2")]
    assert "duplicate object" in str(validation_fault(*deployments, cluster=cluster))


@pytest.mark.parametrize(
    ("needed", "member", "names"),
    [
        (crd, widget, "Widget home/w cannot exist without CustomResourceDefinition widgets.x.io"),
        (api_service, gadget, "Gadget g cannot exist without APIService v1.y.io"),
        (
            lambda **order: manifest("Namespace", "n", **order),
            lambda **order: config_map(namespace="n", **order),
            "ConfigMap n/a cannot exist without Namespace n",
        ),
    ],
)
@pytest.mark.component_scenario(48)
def test_orders_that_contradict_a_dependency_are_refused(needed, member, names):
    valid_dependents(needed(apply_order="1", delete_order="1"), member(apply_order="1", delete_order="1"))
    valid_dependents(needed(apply_order="0", delete_order="1"), member(apply_order="1", delete_order="0"))
    assert validation_fault(needed(), member(apply_order="-1", delete_order="1")).details == (
        f"{names}, but would be applied before it",
        f"{names}, but would be deleted after it",
    )


def test_an_invalid_apply_order_is_not_also_reported_as_contradicting_a_dependency():
    assert len(validation_fault(crd(apply_order="abc"), widget(apply_order="-5")).details) == 1


def test_crds_and_api_services_declare_the_types_that_they_manage():
    first, second = valid_dependents(crd(), api_service())
    assert first.managed_types == (ManagedType(group="x.io", version="*", kind="Widget"),)
    assert second.managed_types == (ManagedType(group="y.io", version="v1", kind="*"),)


def test_a_crd_or_api_service_that_does_not_name_its_kinds_is_refused():
    broken = crd()
    broken["spec"] |= {"scope": "namespaced", "names": {}}
    assert validation_fault(broken).details == (
        (
            "CustomResourceDefinition widgets.x.io: the object does not say which kinds it defines: "
            "set or correct spec.names.kind, spec.scope"
        ),
    )
    everything = api_service()
    everything["spec"] |= {"group": "*", "version": "*"}
    assert "spec.group, spec.version" in str(validation_fault(everything))


def test_manifests_without_objects_are_valid():
    assert valid_dependents() == ()


def test_too_many_objects_are_refused():
    many = [config_map(f"a{number}") for number in range(MAX_OBJECTS + 1)]
    assert validation_fault(*many).details == (
        "the manifests have 3501 objects: use several Components with at most 3500 each",
    )
    assert len(valid_dependents(*many[1:])) == MAX_OBJECTS


def test_all_faults_are_collected_and_the_status_names_the_first_five():
    found = validation_fault(*[config_map(f"a{number}", apply_order="x", delete_order="y") for number in range(4)])
    assert len(found.details) == 8  # two for each of four objects
    assert found.text.count("expected an integer") == 5  # the status names five
    assert found.text.startswith("ConfigMap a0: the annotation")
    assert found.text.endswith(". 3 more faults")
    assert invalid("one", "two").text == "One. Two"


# The stored inventory


@pytest.mark.parametrize("needed", [crd(), api_service(), manifest("Namespace", "n")], ids=lambda each: each["kind"])
def test_an_object_that_others_still_need_cannot_be_pruned(needed):
    members = [widget(namespace="n"), gadget(namespace="n")]
    known = ApiResources(
        [
            *SERVED,
            *(ApiResource(group, "v1", kind, "x", True) for group, kind in (("x.io", "Widget"), ("y.io", "Gadget"))),
        ]
    )
    inventory = [inventory_entry(dependent) for dependent in valid_dependents(needed, *members, cluster=known)]
    found = check_pruning(inventory, valid_dependents(*members, cluster=known))
    assert found is not None
    assert len(found.details) == 1
    assert (
        f"{inventory[0].key} is no longer in the manifests, but other objects still need it: add it again, or remove "
        in found.text
    )
    assert check_pruning(inventory, valid_dependents(needed, *members, cluster=known)) is None
    assert check_pruning(inventory, valid_dependents()) is None  # nothing is left that needs it


def test_a_namespace_that_is_kept_can_be_removed_from_the_manifests():
    inside = config_map(namespace="n")
    for policy, is_kept in (("orphan", True), ("orphan-on-apply", True), ("orphan-on-delete", False)):
        inventory = [
            inventory_entry(dependent)
            for dependent in valid_dependents(manifest("Namespace", "n", delete_policy=policy), inside)
        ]
        assert (check_pruning(inventory, valid_dependents(inside)) is None) is is_kept


def test_objects_that_are_still_to_be_deleted_count_towards_the_object_limit():
    inventory = [
        inventory_entry(dependent)
        for dependent in valid_dependents(*(config_map(f"old{number}") for number in range(3000)))
    ]
    wanted = valid_dependents(*(config_map(f"new{number}") for number in range(501)))  # MAX_OBJECTS + 1 in total
    assert "501 objects in the manifests and 3000 that are still to be deleted" in str(check_pruning(inventory, wanted))
    assert check_pruning(inventory, wanted[1:]) is None


# What is applied


def test_metadata_of_the_operator_and_of_the_api_server_is_removed():
    exported = config_map(spec={})
    exported["metadata"] |= {
        "labels": {OWNER_ID: "x", "app": "a"},
        "annotations": {OWNER_ID: "x", DIGEST: "x", "note": "a"},
        "uid": "u",
        "resourceVersion": "1",
        "generation": 1,
        "managedFields": [],
        "creationTimestamp": None,
    }
    before = copy.deepcopy(exported)
    (found,) = valid_dependents(exported)
    assert found.body["metadata"] == {
        "name": "a",
        "namespace": "home",
        "labels": {"app": "a"},
        "annotations": {"note": "a"},
    }
    assert exported == before


def test_labels_and_annotations_without_value_are_empty():
    empty = config_map()
    empty["metadata"] |= {"labels": {"app": None}, "annotations": None}
    assert valid_dependents(empty)[0].body["metadata"]["labels"] == {"app": ""}
    assert valid_dependents(empty)[0].body["metadata"]["annotations"] == {}


@pytest.mark.component_scenario(61)
def test_string_data_of_a_secret_is_folded_into_data():
    plain = manifest("Secret", "s", stringData={"a": "ü", "b": "2"}, data={"b": "MQ==", "c": "MQ=="})
    folded = manifest("Secret", "s", data={"a": b64encode("ü".encode()).decode(), "b": "Mg==", "c": "MQ=="})
    before = copy.deepcopy(plain)
    (first,), (second,) = valid_dependents(plain), valid_dependents(folded)
    assert first.body == second.body
    assert first.digest == second.digest
    assert plain == before


def test_string_data_of_a_custom_kind_named_secret_is_kept():
    known = ApiResources([*SERVED, ApiResource("x.io", "v1", "Secret", "secrets", namespaced=True)])
    (found,) = valid_dependents(manifest("Secret", "s", "x.io/v1", stringData={"a": 1}), cluster=known)
    assert found.body["stringData"] == {"a": 1}


def test_a_huge_duration_counts_as_a_year_but_keeps_its_value_in_the_digest_of_sap():
    assert read_interval("87600h") == timedelta(days=365)
    digests = [
        sap_digest({"metadata": {}, "spec": {"timeout": text}}, {}) for text in ("87600h", "87600h0m0s", "8760h")
    ]
    assert digests[0] == digests[1] != digests[2]
