"""Forged webhook calls, even with a valid token, must have no effect.

Each test creates real objects, disconnects Metacontroller and sends its own request bodies. Nothing may be written to
the cloud or to Kubernetes, and the real objects must stay unchanged.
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
from hooks.common.deadline import Deadline
from hooks.common.http import Request, Response
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.results import Stale
from hooks.common.reconcile.fencing import patch_metadata
from hooks.kube.transport import JSON_PATCH
from tests.support import kinds
from tests.support.adoption import adopt_subject, create_foreign_resource
from tests.support.checks import condition, owner_tags
from tests.support.manifests import cloud_object, ref
from tests.support.manual_calls import HookCaller, HookResponse
from tests.support.system import HOOKS, KUBE, PLURALS, System, running_system
from tests.support.tenants import OTHER, OWN, annotate_subject, last_request_number, two_tenants
from tests.support.types import Object

pytestmark = pytest.mark.every_kind("BlockStorage")

FORGER = "forger.test"
FINALIZER = "metacontroller.io/compositecontroller-{}.arubacloud.com"


class Forger(HookCaller):
    """Sends forged calls. `wrote` lists the writes to Kubernetes that they caused, except for Events.

    A patch that Kubernetes refuses for its own tests is a read.
    """

    def __init__(self, system: System, kind: str, name: str) -> None:
        super().__init__(system, kind, name)
        self.wrote: list[str] = []
        self._pass_on = system.net.handle_async_request
        system.net.handle_async_request = self._noted  # type: ignore[method-assign]

    async def _noted(self, request: Request) -> Response:
        told = "/events" in request.url.path
        response = await self._pass_on(request)
        unequal = request.headers.get("content-type") == JSON_PATCH and response.status_code in (404, 422)
        if request.url.host == KUBE and request.method != "GET" and not told and not unequal:
            self.wrote.append(f"{request.method} {request.url.path}")
        return response

    async def post(self, hook: str, parent: Object, related: Object | None = None) -> HookResponse:
        url = f"http://{FORGER}/v2/{PLURALS[self.kind]}/{hook}"
        shown = await self._related() if related is None else related
        body = {"controller": {}, "parent": parent, "children": {}, "related": shown}
        answer = await self._hooks.post(url, json={**body, "finalizing": hook == "finalize"})
        return HookResponse(answer.status_code, answer.json())

    async def repeats(self, hook: str, parent: Object, related: Object | None = None, most: int = 6) -> None:
        """Repeats the call, each time with the status of the last response, as Metacontroller does."""
        for _ in range(most):
            answer = await self.post(hook, parent, related)
            if answer.code == 200:
                parent = {**parent, "status": answer.status}
            await asyncio.sleep(20)


@asynccontextmanager
async def forging(kind: str, settled: bool = True, **options: Any) -> AsyncIterator[Forger]:
    """Creates the subject or only what it needs. Checks at the end that nothing was sent or changed."""
    async with running_system(**options) as system:
        await (kinds.create_subject(system, kind) if settled else kinds.create_prerequisites(system, kind))
        await asyncio.sleep(70)
        async with untouched(system, kind) as forger:
            yield forger


@asynccontextmanager
async def untouched(system: System, kind: str) -> AsyncIterator[Forger]:
    """Disconnects Metacontroller, and checks at the end that nothing was sent or changed."""
    system.operator.limiter.cancel_all()
    system.net.cut(HOOKS)
    system.start_hooks(FORGER)
    objects, resources = deepcopy(await system.objects()), await system.resources()
    since = await last_request_number(system)
    forger = Forger(system, kind, kinds.name(kind))
    yield forger
    assert [(row["method"], row["path"]) for row in await system.writes(since)] == []
    assert forger.wrote == []
    assert await system.objects() == objects
    assert await system.resources() == resources


def leaving(parent: Object) -> Object:
    """Returns the object with a deletionTimestamp."""
    meta = {**parent["metadata"], "deletionTimestamp": "2026-07-01T08:00:00Z", "deletionGracePeriodSeconds": 0}
    return {**parent, "metadata": meta}


def saying(parent: Object, **annotations: str) -> Object:
    named = {f"arubacloud.com/{key.replace('_', '-')}": text for key, text in annotations.items()}
    meta = {**parent["metadata"], "annotations": {**parent["metadata"].get("annotations", {}), **named}}
    return {**parent, "metadata": meta}


def recorded(parent: Object, resource_id: str, **more: Any) -> Object:
    return {**parent, "status": {**parent.get("status", {}), "resourceID": resource_id, **more}}


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(19)
async def test_a_forged_deletion_timestamp(kind: str) -> None:
    """The object is real, but only the request body has a deletionTimestamp."""
    async with forging(kind) as forger:
        await forger.repeats("finalize", leaving(await forger.parent()))


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(19)
async def test_a_forged_id_in_a_real_deletion(kind: str) -> None:
    """The object is really being deleted, but the status in the body has the ID of another resource."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        await system.apply(cloud_object("Project", "victim", {"tenant": OWN}))
        await system.until(system.all_active)
        victim = (await system.status("Project", "victim"))["resourceID"]
        await asyncio.sleep(70)
        system.net.cut(HOOKS)
        await system.delete(kind, kinds.name(kind))
        async with untouched(system, kind) as forger:
            parent = await forger.parent()
            assert parent["metadata"]["deletionTimestamp"]
            for forged in (victim, "0123456789abcdef01234567"):
                await forger.repeats("finalize", recorded(parent, forged))
                path = saying(recorded(parent, forged), resource_id=forged, delete_policy="delete")
                await forger.repeats("finalize", path)


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(19)
async def test_a_forged_status_that_says_deleted(kind: str) -> None:
    """The body says that the DELETE was sent or that the resource is gone. The real object keeps its finalizer."""
    async with forging(kind) as forger:
        parent = leaving(await forger.parent())
        taken = {"type": "Deleting", "status": "True", "reason": "Synchronizing", "message": ""}
        for status in ({"phase": "Deleted"}, {"phase": "Deleting", "conditions": [taken]}, {}):
            answer = await forger.post("finalize", {**parent, "status": {**parent["status"], **status}})
            assert answer.code == 429 or answer.body["finalized"] in (True, False)


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(19)
async def test_a_forged_spec(kind: str) -> None:
    """The body changes fields of an Active object. No update is sent."""
    async with forging(kind) as forger:
        parent = await forger.parent()
        changed = {"tags": ["forged"], "description": "forged", "billingPeriod": "Hour", "sizeGb": 400}
        spec = {name: value for name, value in changed.items() if name in kinds.KINDS[kind].by_name}
        meta = {**parent["metadata"], "generation": parent["metadata"]["generation"] + 1}
        for body in ({**parent, "spec": {**parent["spec"], **spec}, "metadata": meta},):
            await forger.repeats("sync", body)


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(19)
async def test_an_object_that_does_not_exist(kind: str) -> None:
    """The body has a UID that Kubernetes does not know."""
    async with forging(kind, settled=False) as forger:
        made_up = deepcopy(kinds.subject(kind))
        made_up["metadata"] |= {
            "namespace": "default",
            "uid": "00000000-0000-4000-8000-000000000000",
            "resourceVersion": "1",
            "generation": 1,
            "creationTimestamp": "2026-07-01T08:00:00Z",
            "finalizers": [FINALIZER.format(PLURALS[kind])],
        }
        await forger.repeats("sync", made_up)
        announced = saying(made_up, create_pending="none 00000000-0000-4000-8000-000000000000")
        await forger.repeats("sync", announced)
        victim = next((row["id"] for row in await forger.system.resources(kind)), "0123456789abcdef01234567")
        for hook, body in (("sync", made_up), ("finalize", leaving(made_up))):
            await forger.repeats(hook, recorded(body, victim, phase="Active"))
            await forger.repeats(hook, saying(body, resource_id=victim, adoption_policy="always"))


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(19)
async def test_a_wrong_resource_version(kind: str) -> None:
    """Everything else in the body is correct."""
    async with forging(kind) as forger:
        parent = await forger.parent()
        for version in ("1", "999999", ""):
            body = {**parent, "metadata": {**parent["metadata"], "resourceVersion": version}}
            await forger.repeats("finalize", leaving(body), most=3)
            lost = {**body, "status": {}}
            await forger.repeats("sync", lost, most=3)


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(19)
async def test_forged_annotations(kind: str) -> None:
    """The body adds IDs, paths, policies and records of the operator to a real object."""
    async with forging(kind) as forger:
        parent = await forger.parent()
        uid, victim = parent["metadata"]["uid"], "0123456789abcdef01234567"
        for forged in (
            {"resource_id": victim, "adoption_policy": "always"},
            {"resource_path": f"/projects/{victim} {uid}"},
            {"resource_tenant": f"{OTHER} {uid}"},
            {"create_pending": f"none {uid}"},
            {"create_pending": f"2020-01-01T00:00:00Z {uid}"},
            {"delete_policy": "delete", "deletion_protection": "false"},
        ):
            body = saying(parent, **forged)
            await forger.repeats("sync", body, most=2)
            await forger.repeats("sync", {**body, "status": {}}, most=2)
            await forger.repeats("finalize", leaving(body), most=2)


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.field_case(19)
async def test_forged_references(kind: str) -> None:
    """The body shows the parents of a new object with the IDs of somebody else's resources."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.apply(cloud_object("Project", "victim", {"tenant": OWN}))
        await system.until(system.all_active)
        victim = (await system.status("Project", "victim"))["resourceID"]
        system.net.cut(HOOKS)
        system.start_hooks(FORGER)
        await system.apply(item)
        hand = Forger(system, kind, kinds.name(kind))
        await until_about_to_create(hand)
        async with untouched(system, kind) as forger:
            shown = await forger._related()
            for group in list(shown):
                if not refers(kinds.KINDS[kind], group.partition(".")[0]) or group.startswith(kind):
                    continue
                forged = deepcopy(shown)
                for target in forged[group].values():
                    target["status"]["resourceID"] = victim
                    for field in [name for name in target["status"] if name.endswith("ID")]:
                        target["status"][field] = victim
                answer = await forger.post("sync", await forger.parent(), forged)
                assert answer.code in (200, 429)


async def until_about_to_create(hand: Forger) -> None:
    """Calls sync until the operator has recorded its intention to create."""
    for _ in range(10):
        if hand.create_pending(await hand.parent()).startswith("none"):
            return
        answer = await hand.post("sync", await hand.parent())
        if answer.code == 200:
            await hand.write_status(answer.status)
    raise AssertionError(await hand.system.describe())


@asynccontextmanager
async def about_to_create(kind: str) -> AsyncIterator[Forger]:
    """Applies the subject and waits until the operator has recorded its intention. The next call creates."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        system.net.cut(HOOKS)
        system.start_hooks(FORGER)
        await system.apply(item)
        hand = Forger(system, kind, kinds.name(kind))
        await until_about_to_create(hand)
        yield hand


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.field_case(19)
async def test_the_same_call_without_a_forgery_creates_the_resource(kind: str) -> None:
    """This proves that the other tests would notice a create."""
    async with about_to_create(kind) as hand:
        await hand.post("sync", await hand.parent())
        assert len(await kinds.create_requests(hand.system, kind)) == 1


@asynccontextmanager
async def ending(kind: str, **annotations: str) -> AsyncIterator[tuple[Forger, str]]:
    """Deletes the subject. Yields a forger and the ID of a similar resource without an owner tag."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        victim = await create_foreign_resource(system, kind, [])
        await annotate_subject(system, kind, **annotations)
        await asyncio.sleep(70)
        system.net.cut(HOOKS)
        await system.delete(kind, kinds.name(kind))
        async with untouched(system, kind) as forger:
            yield forger, victim


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(19)
async def test_a_forged_id_of_a_resource_without_an_owner_tag(kind: str) -> None:
    """Only the real status shows that the ID is wrong."""
    async with ending(kind) as (forger, victim):
        await forger.repeats("finalize", recorded(await forger.parent(), victim))


@pytest.mark.quick
@pytest.mark.parametrize("words", [{"deletion_protection": "true"}, {"mode": "observe"}, {"suspend": "true"}])
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(19)
async def test_the_body_hides_a_protection(kind: str, words: Object) -> None:
    """The real object is protected, observed or suspended. The body lacks the annotation."""
    async with ending(kind, **words) as (forger, _):
        parent = await forger.parent()
        kept = dict(parent["metadata"]["annotations"])
        for key in words:
            del kept[f"arubacloud.com/{key.replace('_', '-')}"]
        await forger.repeats("finalize", {**parent, "metadata": {**parent["metadata"], "annotations": kept}})


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(19)
async def test_a_forged_finalizer_of_the_go_operator(kind: str) -> None:
    """It would make an adopted resource look like a created one, which is deleted with its object."""
    async with running_system() as system:
        await adopt_subject(system, kind)
        await asyncio.sleep(70)
        system.net.cut(HOOKS)
        await system.delete(kind, kinds.name(kind))
        async with untouched(system, kind) as forger:
            parent = await forger.parent()
            finalizers = [*parent["metadata"]["finalizers"], go_finalizer(kind.lower())]
            meta = {**parent["metadata"], "finalizers": finalizers}
            await forger.repeats("finalize", {**parent, "metadata": meta})


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.field_case(19)
async def test_forged_labels(kind: str) -> None:
    """Nothing is created until the real object has the labels for its references."""
    async with about_to_create(kind) as hand:
        labels = (await hand.parent())["metadata"]["labels"]
        await hand.system.patch(kind, kinds.name(kind), {"metadata": {"labels": dict.fromkeys(labels)}})
        async with untouched(hand.system, kind) as forger:
            parent = await forger.parent()
            await forger.post("sync", {**parent, "metadata": {**parent["metadata"], "labels": labels}})


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(19)
async def test_the_uid_of_another_object(kind: str) -> None:
    """The caller deletes an object of its own. The body gives it the UID of another object."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        await asyncio.sleep(70)
        theirs = (await system.get(kind, kinds.name(kind)) or {})["metadata"]["uid"]
        system.net.cut(HOOKS)
        mine = deepcopy(kinds.subject(kind))
        marks = {"arubacloud.com/create-pending": f"2026-07-01T07:00:00Z {theirs}"}
        finalizers = [FINALIZER.format(PLURALS[kind])]
        mine["metadata"] = {"name": "mine", "namespace": "default", "annotations": marks, "finalizers": finalizers}
        await system.apply(mine)
        await system.delete(kind, "mine")
        async with untouched(system, kind) as forger:
            parent = await system.get(kind, "mine") or {}
            forged = {**parent, "metadata": {**parent["metadata"], "uid": theirs}}
            await forger.repeats("finalize", forged)


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.field_case(19)
async def test_an_outdated_object_gets_a_429(kind: str) -> None:
    """The response would overwrite later changes."""
    async with running_system() as system:
        system.net.cut(HOOKS)
        system.start_hooks(FORGER)
        await system.apply(kinds.subject(kind))
        await asyncio.sleep(1)  # Metacontroller adds its finalizer
        forger = Forger(system, kind, kinds.name(kind))
        before = await forger.parent()
        assert (await forger.post("sync", before)).code == 200
        await system.patch(kind, kinds.name(kind), {"metadata": {"labels": {"team": "blue"}}})
        assert (await forger.post("sync", before)).code == 429
        assert (await forger.post("sync", await forger.parent())).code == 200


@pytest.mark.field_case(19)
async def test_a_body_without_a_resource_version_causes_no_write() -> None:
    """Without a resourceVersion, Kubernetes could not detect a conflict."""
    meta = ObjectMeta(name="shop", namespace="default", uid="1", resourceVersion="")
    kube, parent = SimpleNamespace(), SimpleNamespace(metadata=meta)
    assert isinstance(await patch_metadata(kube, "vpcs", parent, Deadline(10), {}, {}), Stale)  # type: ignore[arg-type]


@pytest.mark.field_case(19)
async def test_forged_children() -> None:
    """The deletion is real. The body shows wrong children, or none although there are some."""
    async with running_system() as system:
        await kinds.create_subject(system, "Subnet")
        await system.apply(cloud_object("Project", "other", {"tenant": OWN}))
        spec = {**kinds.subject("VPC")["spec"], "projectReference": ref("other")}
        await system.apply(cloud_object("VPC", "theirs", spec))
        await system.until(system.all_active)
        await asyncio.sleep(70)
        system.net.cut(HOOKS)
        await system.delete("VPC", "shop")
        system.operator.limiter.cancel_all()
        system.start_hooks(FORGER)
        forger = Forger(system, "VPC", "shop")
        theirs = await system.get("VPC", "theirs") or {}
        uid = (await forger.parent())["metadata"]["uid"]
        stolen = deepcopy(theirs)
        stolen["kind"] = "Subnet"
        stolen["metadata"]["labels"] = {"arubacloud.com/owner-vpc": uid}
        stolen["spec"]["vpcReference"] = ref("shop")
        for related in ({}, {"Subnet.arubacloud.com/v1alpha1": {"default/theirs": stolen}}):
            await forger.repeats("finalize", await forger.parent(), related, most=2)
        assert [path for path in forger.wrote if "theirs" in path] == []
        assert await kinds.deleted_paths(system, "VPC") == []
        assert (await system.get("VPC", "theirs") or {})["metadata"] == theirs["metadata"]
        assert len([row for row in await system.resources("Subnet") if owner_tags(row)]) == 1


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(3, 19)
async def test_a_forged_namespace(kind: str) -> None:
    """The body shows a Namespace that allows every tenant. The operator reads the real one and sends nothing."""
    async with two_tenants(ARUBA_TENANT_POLICY="namespace", ARUBA_REFERENCE_POLICY="granted") as system:
        await system.annotate("Namespace", "default", tenants=OWN)
        await kinds.create_subject(system, kind)
        await system.annotate("Namespace", "default", tenants="t-900", allow_references_from=None)
        system.operator.limiter.cancel_all()
        system.net.cut(HOOKS)
        system.start_hooks(FORGER)
        forger = Forger(system, kind, kinds.name(kind))
        since, reads = await last_request_number(system), len(system.vault.asked)
        name = {"name": "default", "annotations": {"arubacloud.com/tenants": "*," + OWN}}
        shown = {**await forger._related(), "Namespace.v1": {"default": {"metadata": name}}}
        for body in (await forger.parent(), {**await forger.parent(), "status": {}}):
            answer = await forger.post("sync", body, shown)
            assert answer.code == 429 or condition(answer.body, "Ready")["reason"] == "TenantNotAllowed"
        assert await system.calls(since) == []
        assert system.vault.asked[reads:] == []


async def test_a_forged_project_of_the_vpc_is_not_inherited() -> None:
    async with running_system() as system:
        await system.apply(cloud_object("Project", "victim", {"tenant": OWN}))
        item = await kinds.create_prerequisites(system, "Subnet")
        del item["spec"]["projectReference"]
        system.net.cut(HOOKS)
        system.start_hooks(FORGER)
        await system.apply(item)
        forger = Forger(system, "Subnet", kinds.name("Subnet"))
        await until_about_to_create(forger)
        shown = deepcopy(await forger._related())
        shown["VPC.arubacloud.com/v1alpha1"]["default/shop"]["spec"]["projectReference"] = ref("victim")
        for _ in range(3):
            await forger.post("sync", await forger.parent(), shown)
        assert await kinds.create_requests(system, "Subnet") == []


async def test_a_forged_call_of_the_right_version_changes_no_metadata() -> None:
    async with forging("ElasticIP") as forger:
        parent = await forger.parent()
        unlabelled = {**parent, "metadata": {**parent["metadata"], "labels": {}}}
        new = {**parent, "metadata": {**parent["metadata"], "annotations": {}}, "status": None}
        for forged in (unlabelled, new, saying(parent, used_by="CloudServer default/shop")):
            assert (await forger.post("sync", forged)).code == 429
        await forger.post("sync", saying(recorded(parent, "0123456789abcdef01234567"), created_id=""))
