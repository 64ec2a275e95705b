"""Objects that were stored under less strict schemas, on a real API server.

Valid objects work, others say what is wrong, and all can be deleted. Only a real API server shows how it treats stored
objects that its schema would reject today (ratcheting, pruning).
"""

from __future__ import annotations

from copy import deepcopy
from pathlib import Path
from typing import Any

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient
from tests.e2e.controlplane.cluster import ControlPlane, apply
from tests.e2e.metacontroller import COLLECTION_PATHS
from tests.e2e.system import RealSystem, display_name, install, real_system
from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready, delete_all
from tests.support.checks import condition, is_active_and_ready, is_current
from tests.support.manifests import cloud_object, name_of, ref
from tests.support.stacks import stack_of
from tests.support.system import API, PLURALS
from tests.support.types import Object
from tests.support.waiting import until

pytestmark = pytest.mark.real_time

ANY_OBJECT: Object = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
LOOSE_SCHEMA: Object = {"type": "object", "properties": {"spec": ANY_OBJECT, "status": ANY_OBJECT}}
INVALID_SPEC = {"tenant": "../t-200"}
"""A spec that every strict schema rejects and every loose one accepts."""
UNKNOWN_FIELDS = {"colour": "blue", "placement": {"rack": 7}}
INVALID = "IntentionValidationFailed"  # the reason of Ready if the operator's own check refuses a spec
UNREADABLE = f"{INVALID}: [SpecUnreadable] spec."  # a message names the failed check in brackets
IN_OTHER_GROUP = {"securityGroupReference": ref("other")}  # the valid server waits for all rules of its own group
OMITTED = object()  # as a value for `_broken`, it removes the field


def _broken(kind: str, name: str, expected: str, **spec: Any) -> tuple[Object, str]:
    """Returns an object with a wrong or incomplete spec, and the text that its status must show."""
    item = kinds.subject(kind)
    item["metadata"]["name"] = name
    item["spec"] = {key: value for key, value in {**item["spec"], **spec}.items() if value is not OMITTED}
    return item, expected


BROKEN = [
    _broken("Project", "not-a-tenant", f"{INVALID}: [TenantMustBeAName]", tenant="../t-200"),
    _broken("Project", "tags-of-text", f"{UNREADABLE}tags", tags="blue-tag"),
    _broken("VPC", "without-project", f"{UNREADABLE}projectReference", projectReference=OMITTED),
    _broken("VPC", "nameless-reference", f"{UNREADABLE}projectReference.name", projectReference={"namespace": "shop"}),
    _broken("VPC", "text-for-reference", f"{UNREADABLE}projectReference", projectReference="shop"),
    _broken("VPC", "short-tag", f"{INVALID}: [TagsFit]", tags=["ab"]),
    _broken(
        "VPC",
        "unknown-project",
        "WaitingForReferences: Project default/nowhere does not exist",
        projectReference=ref("nowhere"),
    ),
    _broken("Subnet", "cidr-without-prefix", f"{UNREADABLE}cidr", cidr="10.0.0.0"),
    _broken("Subnet", "public-range", f"{INVALID}: [CidrMustBeValid] spec.cidr 8.8.8.0/24", cidr="8.8.8.0/24"),
    _broken("Subnet", "unknown-type", f"{UNREADABLE}type", type="Fancy"),
    _broken("SecurityGroup", "another-tenant", "TenantMismatch: [TenantMustMatchProject]", tenant="t-200"),
    _broken("SecurityRule", "unknown-protocol", f"{UNREADABLE}protocol", protocol="GRE", **IN_OTHER_GROUP),
    _broken("SecurityRule", "list-for-port", f"{UNREADABLE}port", port=[80], **IN_OTHER_GROUP),
    _broken("ElasticIP", "unknown-period", f"{UNREADABLE}billingPeriod", billingPeriod="Week"),
    _broken("BlockStorage", "no-size", f"{UNREADABLE}sizeGB", sizeGB=0),
    _broken("BlockStorage", "size-in-words", f"{UNREADABLE}sizeGB", sizeGB="twenty"),
    _broken("KeyPair", "no-key", f"{UNREADABLE}value", value=""),
    _broken("CloudServer", "no-groups", f"{UNREADABLE}securityGroupReferences", securityGroupReferences=[]),
    _broken(
        "CloudServer",
        "subnet-twice",
        f"{INVALID}: [NoDuplicates] spec.subnetReferences names default/shop",
        subnetReferences=[ref("shop"), ref("shop")],
    ),
]
INVALID_EDITS: dict[str, Object] = {
    "Project": {"tags": "text"},
    "VPC": {"projectReference": {"name": None}},
    "Subnet": {"cidr": "10.0.0.0"},
    "SecurityGroup": {"vpcReference": None},
    "SecurityRule": {"protocol": "GRE", "target": None},
    "KeyPair": {"value": ""},
    "ElasticIP": {"billingPeriod": "Week"},
    "BlockStorage": {"sizeGB": 0},
    "CloudServer": {"securityGroupReferences": [], "bootVolumeReference": None},
}
"""Edits that a loose schema accepts and that make existing objects unreadable."""


@pytest.mark.field_case(113)
async def test_objects_stored_before_the_installation_work_or_report_why_not(
    cluster: ControlPlane, tmp_path: Path
) -> None:
    """Valid objects become Active. The others name the violated rule, send nothing, and can be edited and deleted."""
    good = _with_unknown_fields(stack_of("full"))
    async with cluster.client() as kube:
        await install(kube)  # the Aruba operator's CRDs and roles
        await install_loose_crds(kube)
        for item in [*good, *(item for item, _ in BROKEN), _without_spec()]:
            response = await kube.post(f"{API}/namespaces/default/{PLURALS[item['kind']]}", json=item)
            assert response.status_code == 201, response.text
        await install_strict_crds(kube)
    async with real_system(cluster, tmp_path) as system:
        await system.until(lambda: _have_expected_statuses(system))
        await system.assert_idle()  # for ten seconds, no object is written or reconciled in a loop
        await _label_all(system)
        await system.assert_idle()
        assert await _have_expected_statuses(system)
        await delete_all(system, seeded_random(113))  # the seed only chooses the order of the deletions
        created = {f"{row['kind']} {row['name']}" for row in await system.resources(include_deleted=True)}
        assert created == {f"{item['kind']} {name_of(item)}" for item in good}
        # Without the call that attaches the data volume.
        posts = [call for call in await system.calls(method="POST") if not call["path"].endswith("Volumes")]
        assert len(posts) == len(good), "nothing was tried for the others"


@pytest.mark.field_case(113)
async def test_active_objects_survive_stricter_schemas(cluster: ControlPlane, tmp_path: Path) -> None:
    """The schemas become strict while everything is running. Nothing is lost or sent, and edits still work."""
    async with real_system(cluster, tmp_path) as system:
        await install_loose_crds(system.kube)
        await system.apply(*_with_unknown_fields(stack_of("full")))
        await system.until(lambda: all_active_and_ready(system))
        before, writes = {display_name(item): item for item in await system.objects()}, len(await system.writes())
        assert all(item["spec"].get("colour") == "blue" for item in before.values())
        await install_strict_crds(system.kube)
        await _label_all(system)
        await system.until(lambda: all_active_and_ready(system))
        await system.assert_idle()
        assert len(await system.writes()) == writes
        for item in await system.objects():
            earlier = before[display_name(item)]
            assert item["spec"] == {key: value for key, value in earlier["spec"].items() if key not in UNKNOWN_FIELDS}
            assert item["status"]["resourceID"] == earlier["status"]["resourceID"]
            assert item["metadata"]["annotations"].items() >= earlier["metadata"]["annotations"].items()
            assert is_active_and_ready(item)
        await system.patch("VPC", "shop", {"spec": {"tags": ["after-upgrade"]}})
        await system.until(lambda: all_active_and_ready(system))
        (write,) = (await system.writes())[writes:]
        assert (write["method"], write["requestBody"]["metadata"]["tags"][0]) == ("PUT", "after-upgrade")
        await delete_all(system, seeded_random(114))


@pytest.mark.field_case(113)
async def test_objects_with_unreadable_specs_keep_their_resources(cluster: ControlPlane, tmp_path: Path) -> None:
    """Objects whose spec has become unreadable keep their resources, say so, and can be deleted with them."""
    async with real_system(cluster, tmp_path) as system:
        await system.apply(*stack_of("full"))
        await system.until(lambda: all_active_and_ready(system))
        await install_loose_crds(system.kube)
        writes = len(await system.writes())
        ids = {display_name(item): item["status"]["resourceID"] for item in await system.objects()}
        for item in await system.objects():
            await system.patch(item["kind"], name_of(item), {"spec": INVALID_EDITS[item["kind"]]})
        await install_strict_crds(system.kube)
        await system.until(lambda: _all_report(system, "[SpecUnreadable]"))
        await _label_all(system)
        await system.assert_idle()
        assert {display_name(item): item["status"]["resourceID"] for item in await system.objects()} == ids
        assert len(await system.writes()) == writes
        await delete_all(system, seeded_random(115))


async def install_loose_crds(kube: AsyncClient) -> None:
    definitions = deepcopy(crds(discover()))
    for item in definitions:
        item["spec"]["versions"][0]["schema"]["openAPIV3Schema"] = LOOSE_SCHEMA
    await _install(kube, definitions, probe_status=201)


async def install_strict_crds(kube: AsyncClient) -> None:
    await _install(kube, crds(discover()), probe_status=422)


async def _install(kube: AsyncClient, definitions: list[Object], probe_status: int) -> None:
    """Applies the CRDs and waits until a dry-run create with `INVALID_SPEC` gets the status `probe_status`."""
    for item in definitions:
        await apply(kube, COLLECTION_PATHS["CustomResourceDefinition"], item)
    for kind, plural in PLURALS.items():
        url, probe = f"{API}/namespaces/default/{plural}", cloud_object(kind, "probe", INVALID_SPEC)

        async def is_enforced(url: str = url, probe: Object = probe) -> bool:
            return (await kube.post(url, json=probe, params={"dryRun": "All"})).status_code == probe_status

        await until(is_enforced, describe=lambda kind=kind: f"the new schema of {kind} is not enforced")


def _with_unknown_fields(items: list[Object]) -> list[Object]:
    """Adds fields that no schema knows, and a tag in upper case."""
    for item in items:
        item["spec"] |= UNKNOWN_FIELDS
        if item["kind"] == "VPC":
            item["spec"]["tags"] = ["Web-Shop", "Web-Shop"]
    return items


def _without_spec() -> Object:
    item = cloud_object("VPC", "without-spec", {})
    del item["spec"]
    return item


async def _have_expected_statuses(system: RealSystem) -> bool:
    """Checks that valid objects are Ready and that the others show what is wrong."""
    expected = {display_name(item): text for item, text in BROKEN}
    expected["VPC without-spec"] = f"{UNREADABLE}projectReference"
    for item in await system.objects():
        text = expected.get(display_name(item))
        if not (is_active_and_ready(item) if text is None else _reports(item, text)):
            return False
    return True


def _reports(item: Object, expected: str) -> bool:
    """Says whether the status of the current generation shows `expected`, given as `Reason: part of the message`."""
    ready, message = condition(item, "Ready"), item.get("status", {}).get("message", "")
    reason, _, text = expected.partition(": ")
    stalled = "False" if reason == "WaitingForReferences" else "True"
    return (
        is_current(item)
        and (ready.get("status"), ready.get("reason")) == ("False", reason)
        and text in message
        and text in ready["message"]
        and condition(item, "Stalled")["status"] == stalled
    )


async def _all_report(system: RealSystem, text: str) -> bool:
    items = await system.objects()
    return all(is_current(item) and text in condition(item, "Ready")["message"] for item in items)


async def _label_all(system: RealSystem) -> None:
    """Changes a label, which must always work. `patch` fails if the API server rejects it."""
    for item in await system.objects():
        await system.patch(item["kind"], name_of(item), {"metadata": {"labels": {"team": "blue"}}})
