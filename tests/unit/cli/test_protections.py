"""Which objects each protection holds back. tests/aruba/commands compares that with what the operators then do."""

import pytest

from hooks.cli.commands.doctor.downgrade_values import _check_held_objects
from hooks.cli.inspection.protections import ValuePair, find_dropped_protections
from hooks.cli.installation.operators import ARUBA, COMPONENT
from hooks.common.kube_types.tool_keys import DELETION_CONFIRMED
from hooks.component.model.names import PRUNE
from tests.unit.cli.stored_cluster import DELETING, PVC, StoredCluster, record

BY_FLUX = {"labels": {"kustomize.toolkit.fluxcd.io/name": "apps", "kustomize.toolkit.fluxcd.io/namespace": "flux"}}
CONFIRM, PROTECT = {"confirm-deletion": True}, {"deletion-protection": True}
SPEC = {"sourceRef": {"blueprint": {"name": "app"}}}
REMOVED = {"since": "2020-01-01T00:00:00Z", "phase": "ScheduledForDeletion"}
ARTIFACT = {"sourceRef": {"artifact": {"url": "http://other.example/a.tgz"}}}


def annotated(**annotations):
    return {"annotations": {f"arubacloud.com/{key.replace('_', '-')}": text for key, text in annotations.items()}}


def with_reason(reason):
    return {"conditions": [{"type": "Ready", "status": "False", "reason": reason}]}


async def is_held(cluster, chart, section, before, after):
    (dropped,) = await find_dropped_protections(cluster.api, chart, ValuePair({section: before}, {section: after}))
    return bool(dropped.objects)


@pytest.mark.parametrize(
    ("before", "after", "metadata", "status", "expected"),
    [
        (CONFIRM, {}, {}, {}, True),
        (CONFIRM, {}, {}, {"cloudState": "Deleting"}, False),
        (CONFIRM, {}, annotated(allow_delete="data"), {}, False),
        (CONFIRM, {}, annotated(delete_policy="orphan"), {}, False),
        (CONFIRM, {}, {"uid": "a", "annotations": {DELETION_CONFIRMED: "a"}}, {}, False),
        (CONFIRM, {}, annotated(allow_delete="data"), with_reason("ConfirmationRequired"), True),
        (CONFIRM, {}, BY_FLUX, with_reason("ConfirmationRequired"), False),
        (PROTECT, {}, annotated(deletion_protection="true"), {}, False),
        (PROTECT, {}, {}, {"cloudState": "Deleting"}, False),
    ],
)
async def test_a_deleted_volume_is_held_until_something_else_decides(before, after, metadata, status, expected):
    cluster = StoredCluster()
    cluster.add("BlockStorage", "data", DELETING | metadata, status=status)
    assert await is_held(cluster, ARUBA, "settings", before, after) is expected


async def test_a_deleted_server_has_no_data_to_confirm():
    cluster = StoredCluster()
    cluster.add("CloudServer", "web", DELETING)
    assert not await is_held(cluster, ARUBA, "settings", CONFIRM, {})


@pytest.mark.parametrize(
    ("before", "metadata", "status", "expected"),
    [
        ("confirm-deletion", DELETING, {"inventory": [record(PVC, "data"), record("ConfigMap", "a")]}, True),
        ("confirm-deletion", DELETING, {"inventory": [record("ConfigMap", "a")]}, False),
        ("confirm-data", DELETING, {"inventory": [record(PVC, "data")]}, False),
        ("confirm-deletion", DELETING | {"annotations": {PRUNE: "confirm-deletion"}}, {"unconfirmed": ["a"]}, False),
        ("confirm-deletion", DELETING | {"annotations": {DELETION_CONFIRMED: "a"}}, {"unconfirmed": ["a"]}, False),
        ("confirm-data", {}, {"unconfirmed": ["a"]}, True),
        ("confirm-data", {}, {"unconfirmed": ["a"], "inventory": [{}]}, True),
        ("confirm-data", {"annotations": {PRUNE: "automatic"}}, {"inventory": [record(PVC, "a", **REMOVED)]}, False),
        ("confirm-data", {}, {"inventory": [record(PVC, "a", **REMOVED | {"phase": "Deleting"})]}, False),
    ],
)
async def test_a_component_is_held_if_only_the_setting_makes_it_ask(before, metadata, status, expected):
    cluster = StoredCluster()
    cluster.add("Component", "app", {"uid": "a"} | metadata, spec=SPEC, status=status)
    assert await is_held(cluster, COMPONENT, "options", {"prune": before}, {"prune": "automatic"}) is expected


@pytest.mark.parametrize(
    ("option", "before", "after", "fields", "expected"),
    [
        ("artifactServers", ["http://flux.example"], ["any"], {"status": ARTIFACT}, True),
        ("artifactServers", ["http://other.example"], ["any"], {"status": ARTIFACT}, False),
        ("artifactServers", ["http://flux.example"], ["any"], {}, False),
        ("httpSources", ["none"], ["any"], {"spec": {"sourceRef": {"httpRepository": {"url": "a"}}}}, True),
        ("remoteClusters", False, True, {"spec": {"kubeConfig": {"secretRef": {}}}}, True),
        ("defaultServiceAccount", "deployer", "", {"spec": {"kubeConfig": {"secretRef": {}}}}, False),
    ],
)
async def test_a_restriction_holds_the_components_that_it_applies_to(option, before, after, fields, expected):
    cluster = StoredCluster()
    cluster.add("Component", "app", **fields)
    assert await is_held(cluster, COMPONENT, "options", {option: before}, {option: after}) is expected


async def test_going_back_warns_of_what_a_restriction_holds_and_fails_if_that_is_unknown():
    cluster, values = StoredCluster(), {"options": {"remoteClusters": False}, "nameOverride": "a"}
    older = {"additionalProperties": False}
    cluster.add("Component", "app", spec={"kubeConfig": {"secretRef": {}}})
    (finding,) = await _check_held_objects(cluster.api, COMPONENT, values, older)
    assert str(finding) == "warn  without options.remoteClusters=false, nothing holds back Component default/app"
    cluster.respond("/components", 503)
    (finding,) = await _check_held_objects(cluster.api, COMPONENT, values, older)
    assert str(finding).startswith("fail  cannot list the Components")
