"""An administrator decides who may adopt, and in which projects. Nothing on an object overrides that."""

from __future__ import annotations

import asyncio
import json
from datetime import timedelta

import pytest

from hooks.aruba.model.annotations import go_finalizer, owner_tag
from hooks.common.times import format_time
from tests.support import kinds
from tests.support.adoption import create_foreign_resource, with_resource_id
from tests.support.manifests import cloud_object, project
from tests.support.system import running_system
from tests.support.tenants import annotate_subject, until_ready_reason

DENIED = "AdoptionNotAllowed"
BY_NAMESPACE, NOBODY = ({"ARUBA_ADOPTION_SCOPE": scope} for scope in ("namespace", "none"))
TAG = owner_tag("earlier")
WAYS = {
    "name": {},
    "id": {"resource_id": "{id}", "allow_adoption_in": "*"},
    "unknown id": {"resource_id": "0" * 24},
    "policy": {"adoption_policy": "always"},
    "observe by name": {"mode": "observe", "adoption_policy": "always"},
    "observe by id": {"mode": "observe", "resource_id": "{id}"},
    "created-id": {"created_id": "{id} {uid}", "resource_path": "/projects {uid}"},
    "lost response": {"create_pending": "{past} {uid}"},
    "tag": {"owner_tag": TAG + " {uid}", "create_pending": "{past} {uid}"},
    "tag of a backup": {"created_id": "{id} earlier", "resource_id": "{id}"},
    "finalizer": {},
}


@pytest.mark.parametrize("way", WAYS)
async def test_no_metadata_reaches_or_reveals_an_existing_project(way: str) -> None:
    async with running_system(environ=BY_NAMESPACE) as system:
        theirs = await create_foreign_resource(system, "Project", [TAG] if "tag" in way else [])
        item = cloud_object(
            "Project", "shop", {"tenant": "t-100", "tags": ["mine"]}, suspend="true", delete_policy="delete"
        )
        item["metadata"]["finalizers"] = [go_finalizer("project")] if way == "finalizer" else []
        await system.apply(item)
        uid = (await until_ready_reason(system, "Project", "Suspended"))["metadata"]["uid"]
        values = {"id": theirs, "uid": uid, "past": format_time(system.clock.now() - timedelta(minutes=5))}
        await annotate_subject(
            system, "Project", suspend=None, **{key: text.format(**values) for key, text in WAYS[way].items()}
        )
        status = (await until_ready_reason(system, "Project", DENIED))["status"]
        named = any(
            "{id}" in text for text in WAYS[way].values()
        )  # the advice repeats that ID, whether it exists or not
        assert theirs not in json.dumps(status).replace(f"allow-adoption-in={theirs}" * named, "")
        await annotate_subject(system, "Project", mode=None)
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        assert await system.writes() == []
        events = json.dumps(await system.events())
        assert way == "created-id" or theirs not in events.replace(f"allow-adoption-in={theirs}" * named, "")


async def test_a_namespace_adopts_only_in_its_projects_and_keeps_what_it_adopted() -> None:
    async with running_system(environ=BY_NAMESPACE) as system:
        await system.annotate("Namespace", "default", allow_adoption_in="another")
        item = await kinds.create_prerequisites(system, "VPC")
        await system.apply(
            with_resource_id(item, await create_foreign_resource(system, "VPC", []), delete_policy="delete")
        )
        await until_ready_reason(system, "VPC", DENIED)
        own = (await system.status("Project", "shop"))["resourceID"]
        await system.annotate("Namespace", "default", allow_adoption_in=f"another, {own.upper()}")
        await system.until(system.all_active)
        await system.annotate("Namespace", "default", allow_adoption_in=None)
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        assert await system.resources() == []


async def test_a_forged_path_does_not_lead_out_of_the_allowed_project() -> None:
    async with running_system(environ=BY_NAMESPACE) as system:
        await kinds.create_subject(system, "VPC")
        await system.annotate(
            "Namespace", "default", allow_adoption_in=(await system.status("Project", "shop"))["resourceID"]
        )
        other = await system.admin("POST", "resources", {"kind": "Project", "name": "payments"})
        theirs = await system.admin("POST", "resources", {"kind": "VPC", "name": "shop", "projectId": other["id"]})
        uid, path = (await kinds.live_subject(system, "VPC"))["metadata"]["uid"], theirs["uri"].rpartition("/")[0]
        await annotate_subject(system, "VPC", created_id=f"{theirs['id']} {uid}", resource_path=f"{path} {uid}")
        await until_ready_reason(system, "VPC", DENIED)
        await system.delete("VPC", "shop")
        await system.until(lambda: kinds.is_subject_gone(system, "VPC"))
        assert await system.calls(method="DELETE") == []


async def test_the_setting_none_overrides_the_namespace() -> None:
    async with running_system(environ=NOBODY) as system:
        await system.annotate("Namespace", "default", allow_adoption_in="*")
        await system.apply(with_resource_id(project("shop"), await create_foreign_resource(system, "Project", [])))
        assert "adoption-scope" in (await until_ready_reason(system, "Project", DENIED))["status"]["message"]


async def test_an_object_finds_its_own_resource_after_a_lost_response_and_sees_no_namesake() -> None:
    async with running_system(environ=NOBODY) as system:
        await system.inject_faults(
            {"match": {"method": "POST", "path": "projects$"}, "times": 1, "then": {"drop": "after"}}
        )
        await system.apply(project("shop"))
        await system.until(system.all_active)
        assert len(await system.resources()) == 1
        theirs = await system.admin("POST", "resources", {"kind": "Project", "name": "shop", "tags": [TAG]})
        await asyncio.sleep(700)
        assert theirs["id"] not in json.dumps(await system.status("Project", "shop"))
