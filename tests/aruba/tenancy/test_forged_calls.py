"""Tests that forged webhook calls have no effect, even with a valid token.

Each test creates real objects, disconnects Metacontroller and sends its own request bodies. Nothing may be written to
the cloud or to Kubernetes, and the real objects must stay unchanged. `parent` is Metacontroller's term for the object
of a call, and `related` for the other objects in its body.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from copy import deepcopy
from types import SimpleNamespace
from typing import Any

import pytest

from hooks.aruba.model.annotations import go_finalizer
from hooks.aruba.model.catalog import refers
from hooks.common.http import Request, Response
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.results import Stale
from hooks.common.reconcile.fencing import patch_metadata
from hooks.kube.transport import JSON_PATCH
from tests.support import kinds
from tests.support.adoption import adopt_subject, create_foreign_resource, with_annotations
from tests.support.checks import owner_tags
from tests.support.console import last_call_number
from tests.support.kinds import live_subject
from tests.support.manifests import cloud_object, ref
from tests.support.manual_calls import HookCaller, HookResponse, kill_operator, manual_calls
from tests.support.shop import renamed
from tests.support.system import HOOKS, KUBE, PLURALS, System, running_system
from tests.support.tenants import OTHER_TENANT, OWN_TENANT, annotate_subject, last_call_or_login_number
from tests.support.types import Object

pytestmark = [pytest.mark.every_kind("BlockStorage"), pytest.mark.field_case(19)]

FORGER_HOST = "forger.test"  # the host of a replica of the webhooks that only the test calls
FINALIZER = "metacontroller.io/compositecontroller-{}.arubacloud.com"  # {} is the plural


class Forger(HookCaller):
    """Sends forged calls. `kubernetes_writes` lists the writes to Kubernetes that they caused, except for Events.

    A JSON patch that Kubernetes rejects because of its `test` operations does not count as a write.
    """

    def __init__(self, system: System, kind: str, name: str) -> None:
        super().__init__(system, kind, name)
        self.kubernetes_writes: list[str] = []
        self._send_request = system.net.handle_async_request
        system.net.handle_async_request = self._record_write  # type: ignore[method-assign]

    async def _record_write(self, request: Request) -> Response:
        is_event = "/events" in request.url.path
        response = await self._send_request(request)
        is_failed_test = request.headers.get("content-type") == JSON_PATCH and response.status_code in (404, 422)
        if request.url.host == KUBE and request.method != "GET" and not is_event and not is_failed_test:
            self.kubernetes_writes.append(f"{request.method} {request.url.path}")
        return response

    async def post(self, hook: str, parent: Object, related: Object | None = None) -> HookResponse:
        url = f"http://{FORGER_HOST}/v2/{PLURALS[self.kind]}/{hook}"
        related_objects = await self._related() if related is None else related  # by default, all objects
        body = {"controller": {}, "parent": parent, "children": {}, "related": related_objects}
        response = await self._hooks.post(url, json={**body, "finalizing": hook == "finalize"})
        return HookResponse(response.status_code, response.json())

    async def repeat(self, hook: str, parent: Object, related: Object | None = None, times: int = 6) -> None:
        """Repeats the call, each time with the status of the last response, as Metacontroller does."""
        for _ in range(times):
            response = await self.post(hook, parent, related)
            if response.code == 200:
                parent = {**parent, "status": response.status}
            await asyncio.sleep(20)


@asynccontextmanager
async def forger_without_effect(kind: str, create: bool = True, **options: Any) -> AsyncIterator[Forger]:
    """Creates the subject, or only what it needs if not `create`. Checks at the end that nothing has changed."""
    async with running_system(**options) as system:
        await (kinds.create_subject(system, kind) if create else kinds.create_prerequisites(system, kind))
        await asyncio.sleep(70)  # longer than the setting propagation-window (60 s)
        async with assert_no_effect(system, kind) as forger:
            yield forger


@asynccontextmanager
async def assert_no_effect(system: System, kind: str) -> AsyncIterator[Forger]:
    """Disconnects Metacontroller, and checks at the end that nothing was sent or changed."""
    kill_operator(system)
    system.start_hooks(FORGER_HOST)
    objects, resources = deepcopy(await system.objects()), await system.resources()
    since = await last_call_or_login_number(system)
    forger = Forger(system, kind, kinds.name(kind))
    yield forger
    assert [(row["method"], row["path"]) for row in await system.writes(since)] == []
    assert forger.kubernetes_writes == []
    assert await system.objects() == objects
    assert await system.resources() == resources


def with_metadata(parent: Object, **metadata: Any) -> Object:
    return {**parent, "metadata": {**parent["metadata"], **metadata}}


def with_deletion_timestamp(parent: Object) -> Object:
    return with_metadata(parent, deletionTimestamp="2026-07-01T08:00:00Z", deletionGracePeriodSeconds=0)


def with_status_id(parent: Object, resource_id: str, **more: Any) -> Object:
    return {**parent, "status": {**parent.get("status", {}), "resourceID": resource_id, **more}}


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_forged_deletion_timestamp_deletes_nothing(kind: str) -> None:
    async with forger_without_effect(kind) as forger:
        await forger.repeat("finalize", with_deletion_timestamp(await forger.live_object()))


@pytest.mark.core
@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_forged_id_in_a_real_deletion_deletes_nothing(kind: str) -> None:
    """The object is really being deleted, but the status in the body has the ID of another resource.

    That resource has no owner tag, belongs to another object, or does not exist.
    """
    async with forger_during_deletion(kind) as (forger, foreign_id):
        parent = await forger.live_object()
        assert parent["metadata"]["deletionTimestamp"]
        other_project = (await forger.system.status("Project", "victim"))["resourceID"]
        for forged_id in (foreign_id, other_project, "0123456789abcdef01234567"):
            body = with_status_id(parent, forged_id)
            await forger.repeat("finalize", body)
            await forger.repeat("finalize", with_annotations(body, resource_id=forged_id, delete_policy="delete"))


@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_forged_status_that_says_deleted_removes_no_finalizer(kind: str) -> None:
    """The body says that the DELETE was sent or that the resource is gone. The real object keeps its finalizer."""
    async with forger_without_effect(kind) as forger:
        parent = with_deletion_timestamp(await forger.live_object())
        deleting = {"type": "Deleting", "status": "True", "reason": "Synchronizing", "message": ""}
        for status in ({"phase": "Deleted"}, {"phase": "Deleting", "conditions": [deleting]}, {}):
            response = await forger.post("finalize", {**parent, "status": {**parent["status"], **status}})
            assert response.code in (200, 429)


@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_forged_spec_changes_nothing(kind: str) -> None:
    async with forger_without_effect(kind) as forger:
        parent = await forger.live_object()
        changed = {"tags": ["forged"], "description": "forged", "billingPeriod": "Hour", "sizeGB": 400}
        spec = {name: value for name, value in changed.items() if name in kinds.KINDS[kind].by_name}  # its spec fields
        meta = {**parent["metadata"], "generation": parent["metadata"]["generation"] + 1}
        await forger.repeat("sync", {**parent, "spec": {**parent["spec"], **spec}, "metadata": meta})


@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_call_for_an_object_that_does_not_exist_has_no_effect(kind: str) -> None:
    async with forger_without_effect(kind, create=False) as forger:
        invented = deepcopy(kinds.subject(kind))
        invented["metadata"] |= {
            "namespace": "default",
            "uid": "00000000-0000-4000-8000-000000000000",
            "resourceVersion": "1",
            "generation": 1,
            "creationTimestamp": "2026-07-01T08:00:00Z",
            "finalizers": [FINALIZER.format(PLURALS[kind])],
        }
        await forger.repeat("sync", invented)
        # In create-pending, "none" and the UID announce a create whose POST was not sent yet.
        with_intent = with_annotations(invented, create_pending="none 00000000-0000-4000-8000-000000000000")
        await forger.repeat("sync", with_intent)
        foreign_id = next((row["id"] for row in await forger.system.resources(kind)), "0123456789abcdef01234567")
        for hook, body in (("sync", invented), ("finalize", with_deletion_timestamp(invented))):
            await forger.repeat(hook, with_status_id(body, foreign_id, phase="Active"))
            await forger.repeat(hook, with_annotations(body, resource_id=foreign_id, adoption_policy="always"))


@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_call_with_a_wrong_resource_version_has_no_effect(kind: str) -> None:
    async with forger_without_effect(kind) as forger:
        parent = await forger.live_object()
        for version in ("1", "999999", ""):
            body = with_metadata(parent, resourceVersion=version)
            await forger.repeat("finalize", with_deletion_timestamp(body), times=3)
            without_status = {**body, "status": {}}
            await forger.repeat("sync", without_status, times=3)


@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_forged_annotations_have_no_effect(kind: str) -> None:
    """The body adds IDs, paths, policies and records of the operator to a real object."""
    async with forger_without_effect(kind) as forger:
        parent = await forger.live_object()
        uid, foreign_id = parent["metadata"]["uid"], "0123456789abcdef01234567"
        for forged in (
            {"resource_id": foreign_id, "adoption_policy": "always"},
            {"resource_path": f"/projects/{foreign_id} {uid}"},  # the operator's records end with the object's UID
            {"resource_tenant": f"{OTHER_TENANT} {uid}"},
            {"create_pending": f"none {uid}"},  # the intention to create; no POST was sent yet
            {"create_pending": f"2020-01-01T00:00:00Z {uid}"},
            {"delete_policy": "delete", "deletion_protection": "false"},
        ):
            body = with_annotations(parent, **forged)
            await forger.repeat("sync", body, times=2)
            await forger.repeat("sync", {**body, "status": {}}, times=2)
            await forger.repeat("finalize", with_deletion_timestamp(body), times=2)


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
async def test_forged_references_create_nothing(kind: str) -> None:
    """In the body, the objects that a new object refers to have the ID of somebody else's resource."""
    async with forger_before_create(kind) as caller:
        system = caller.system
        foreign_id = (await system.status("Project", "victim"))["resourceID"]
        async with assert_no_effect(system, kind) as forger:
            related_objects = await forger._related()
            for group in list(related_objects):  # keys such as "VPC.arubacloud.com/v1alpha1"
                if not refers(kinds.KINDS[kind], group.partition(".")[0]) or group.startswith(kind):
                    continue
                forged = deepcopy(related_objects)
                for target in forged[group].values():
                    target["status"]["resourceID"] = foreign_id
                    for field in [name for name in target["status"] if name.endswith("ID")]:
                        target["status"][field] = foreign_id
                response = await forger.post("sync", await forger.live_object(), forged)
                assert response.code in (200, 429)


async def until_about_to_create(caller: Forger) -> None:
    """Calls sync until the operator has recorded its intention to create."""
    for _ in range(10):
        if caller.create_pending(await caller.live_object()).startswith("none"):  # no POST was sent yet
            return
        response = await caller.post("sync", await caller.live_object())
        if response.code == 200:
            await caller.write_status(response.status)
    raise AssertionError(await caller.system.describe())


@asynccontextmanager
async def forger_before_create(kind: str) -> AsyncIterator[Forger]:
    """Applies the subject and waits until the operator has set create-pending. The next call sends the POST."""
    async with running_system() as system:
        await system.apply(cloud_object("Project", "victim", {"tenant": OWN_TENANT}))
        item = await kinds.create_prerequisites(system, kind)
        await system.until(system.all_active)
        system.net.cut(HOOKS)  # Metacontroller's calls no longer reach the webhooks
        system.start_hooks(FORGER_HOST)
        await system.apply(item)
        caller = Forger(system, kind, kinds.name(kind))
        await until_about_to_create(caller)
        yield caller


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
async def test_the_same_call_without_a_forgery_creates_the_resource(kind: str) -> None:
    """This proves that the other tests would notice a create."""
    async with forger_before_create(kind) as caller:
        await caller.post("sync", await caller.live_object())
        assert len(await kinds.create_requests(caller.system, kind)) == 1


@asynccontextmanager
async def forger_during_deletion(kind: str, **annotations: str) -> AsyncIterator[tuple[Forger, str]]:
    """Deletes the subject. Yields a forger and the ID of a similar resource without an owner tag."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        await system.apply_until_active(cloud_object("Project", "victim", {"tenant": OWN_TENANT}))
        foreign_id = await create_foreign_resource(system, kind, tags=[])
        await annotate_subject(system, kind, **annotations)
        await asyncio.sleep(70)
        system.net.cut(HOOKS)
        await system.delete(kind, kinds.name(kind))
        async with assert_no_effect(system, kind) as forger:
            yield forger, foreign_id


@pytest.mark.quick
@pytest.mark.parametrize("annotations", [{"deletion_protection": "true"}, {"mode": "observe"}, {"suspend": "true"}])
@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_body_that_hides_a_protection_deletes_nothing(kind: str, annotations: Object) -> None:
    """The real object is protected, observed or suspended. The body lacks the annotation."""
    async with forger_during_deletion(kind, **annotations) as (forger, _):
        parent = await forger.live_object()
        kept = dict(parent["metadata"]["annotations"])
        for key in annotations:
            del kept[f"arubacloud.com/{key.replace('_', '-')}"]
        await forger.repeat("finalize", with_metadata(parent, annotations=kept))


@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_forged_finalizer_of_the_go_operator_deletes_nothing(kind: str) -> None:
    """The finalizer would make an adopted resource look like a created one, which is deleted with its object."""
    async with running_system() as system:
        await adopt_subject(system, kind)
        await asyncio.sleep(70)
        system.net.cut(HOOKS)
        await system.delete(kind, kinds.name(kind))
        async with assert_no_effect(system, kind) as forger:
            parent = await forger.live_object()
            finalizers = [*parent["metadata"]["finalizers"], go_finalizer(kind.lower())]
            await forger.repeat("finalize", with_metadata(parent, finalizers=finalizers))


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
async def test_forged_labels_create_nothing(kind: str) -> None:
    """Nothing is created until the real object has the labels for its references."""
    async with forger_before_create(kind) as caller:
        labels = (await caller.live_object())["metadata"]["labels"]
        await caller.system.patch(kind, kinds.name(kind), {"metadata": {"labels": dict.fromkeys(labels)}})
        async with assert_no_effect(caller.system, kind) as forger:
            parent = await forger.live_object()
            await forger.post("sync", with_metadata(parent, labels=labels))


@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_the_uid_of_another_object_deletes_nothing(kind: str) -> None:
    """The caller deletes an object of its own. The body gives it the UID of another object."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        await asyncio.sleep(70)
        other_uid = (await live_subject(system, kind))["metadata"]["uid"]
        system.net.cut(HOOKS)
        own_object = renamed(kinds.subject(kind), "mine", create_pending=f"2026-07-01T07:00:00Z {other_uid}")
        own_object["metadata"]["finalizers"] = [FINALIZER.format(PLURALS[kind])]
        await system.apply(own_object)
        await system.delete(kind, "mine")
        async with assert_no_effect(system, kind) as forger:
            parent = await system.get(kind, "mine") or {}
            forged = with_metadata(parent, uid=other_uid)
            await forger.repeat("finalize", forged)


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
async def test_a_call_with_an_outdated_object_gets_a_429(kind: str) -> None:
    """A status computed from the outdated object would overwrite later changes."""
    async with running_system() as system:
        system.net.cut(HOOKS)
        system.start_hooks(FORGER_HOST)
        await system.apply(kinds.subject(kind))
        await asyncio.sleep(1)  # Metacontroller adds its finalizer
        forger = Forger(system, kind, kinds.name(kind))
        before = await forger.live_object()
        assert (await forger.post("sync", before)).code == 200
        await system.patch(kind, kinds.name(kind), {"metadata": {"labels": {"team": "blue"}}})
        assert (await forger.post("sync", before)).code == 429
        assert (await forger.post("sync", await forger.live_object())).code == 200


async def test_a_body_without_a_resource_version_causes_no_write() -> None:
    """Without a resourceVersion, Kubernetes could not detect a conflict."""
    meta = ObjectMeta(name="shop", namespace="default", uid="1", resourceVersion="")
    kube, parent = SimpleNamespace(), SimpleNamespace(metadata=meta)
    assert isinstance(await patch_metadata(kube, "vpcs", parent, {}, {}), Stale)  # type: ignore[arg-type]


async def test_forged_children_are_not_deleted_and_hide_no_real_child() -> None:
    """The deletion is real. The body shows wrong children, or none although there are some."""
    async with running_system() as system:
        await kinds.create_subject(system, "Subnet")
        await system.apply(cloud_object("Project", "other", {"tenant": OWN_TENANT}))
        spec = {**kinds.subject("VPC")["spec"], "projectReference": ref("other")}
        await system.apply_until_active(cloud_object("VPC", "theirs", spec))
        await asyncio.sleep(70)
        system.net.cut(HOOKS)
        await system.delete("VPC", "shop")
        system.operator.limiter.cancel_all()  # ends the running passes
        system.start_hooks(FORGER_HOST)
        forger = Forger(system, "VPC", "shop")
        other_vpc = await system.get("VPC", "theirs") or {}
        uid = (await forger.live_object())["metadata"]["uid"]
        false_child = deepcopy(other_vpc)
        false_child["kind"] = "Subnet"
        false_child["metadata"]["labels"] = {"arubacloud.com/owner-vpc": uid}
        false_child["spec"]["vpcReference"] = ref("shop")
        for related in ({}, {"Subnet.arubacloud.com/v1alpha1": {"default/theirs": false_child}}):
            await forger.repeat("finalize", await forger.live_object(), related, times=2)
        assert [path for path in forger.kubernetes_writes if "theirs" in path] == []
        assert await kinds.deleted_paths(system, "VPC") == []
        assert (await system.get("VPC", "theirs") or {})["metadata"] == other_vpc["metadata"]
        assert len([row for row in await system.resources("Subnet") if owner_tags(row)]) == 1


async def test_a_forged_project_of_the_vpc_is_not_inherited() -> None:
    async with running_system() as system:
        await system.apply(cloud_object("Project", "victim", {"tenant": OWN_TENANT}))
        item = await kinds.create_prerequisites(system, "Subnet")
        del item["spec"]["projectReference"]
        system.net.cut(HOOKS)
        system.start_hooks(FORGER_HOST)
        await system.apply(item)
        forger = Forger(system, "Subnet", kinds.name("Subnet"))
        await until_about_to_create(forger)
        related_objects = deepcopy(await forger._related())
        related_objects["VPC.arubacloud.com/v1alpha1"]["default/shop"]["spec"]["projectReference"] = ref("victim")
        for _ in range(3):
            await forger.post("sync", await forger.live_object(), related_objects)
        assert await kinds.create_requests(system, "Subnet") == []


async def test_a_forged_call_with_the_current_resource_version_changes_no_metadata() -> None:
    async with forger_without_effect("ElasticIP") as forger:
        parent = await forger.live_object()
        unlabelled = with_metadata(parent, labels={})
        new = {**parent, "metadata": {**parent["metadata"], "annotations": {}}, "status": None}
        for forged in (unlabelled, new, with_annotations(parent, used_by="CloudServer default/shop")):
            assert (await forger.post("sync", forged)).code == 429
        await forger.post("sync", with_annotations(with_status_id(parent, "0123456789abcdef01234567"), created_id=""))


@pytest.mark.parametrize("policy", [{"suspend": "true"}, {"mode": "observe"}], ids=["suspend", "observe"])
@pytest.mark.parametrize("write", ["POST", "PUT"])
async def test_a_call_that_omits_the_namespace_obeys_its_policies(policy: dict[str, str], write: str) -> None:
    """The current policies of the Namespace count, whatever a stale or forged call shows of them."""
    async with manual_calls("VPC", settled=write == "PUT") as caller:  # settled: the VPC is already Active
        system = caller.system
        await system.patch("VPC", kinds.name("VPC"), {"spec": {"tags": ["other"]}})
        before = await last_call_number(system)
        for values, expected in ((policy, []), (dict.fromkeys(policy), [write])):
            await system.annotate("Namespace", "default", **values)
            for _ in range(5):
                if (response := await caller.sync()).code == 200:
                    await caller.write_status(response.status)
                await asyncio.sleep(3)
            assert [call["method"] for call in await system.writes(before)] == expected
