"""Tests that an administrator decides who may adopt, and in which projects. Nothing on an object overrides that."""

from __future__ import annotations

import asyncio
import json
from datetime import timedelta

import pytest

from hooks.aruba.model.annotations import go_finalizer, owner_tag
from hooks.common.times import format_time
from tests.support import kinds
from tests.support.adoption import create_foreign_resource, with_resource_id
from tests.support.kinds import delete_subject
from tests.support.manifests import cloud_object, project
from tests.support.system import running_system
from tests.support.tenants import annotate_subject, until_subject_has_reason

DENIED = "AdoptionNotAllowed"
SCOPE_NAMESPACE, SCOPE_NONE = ({"ARUBA_ADOPTION_SCOPE": scope} for scope in ("namespace", "none"))
EARLIER_OWNER_TAG = owner_tag("earlier")  # the tag of an object with the UID "earlier"
CLAIMS = {
    "same name only": {},
    "id": {"resource_id": "{id}", "allow_adoption_in": "*"},
    "unknown id": {"resource_id": "0" * 24},  # an ID that no resource has
    "adoption policy": {"adoption_policy": "always"},
    "observe by name": {"mode": "observe", "adoption_policy": "always"},
    "observe by id": {"mode": "observe", "resource_id": "{id}"},
    "created-id": {"created_id": "{id} {uid}", "resource_path": "/projects {uid}"},
    "lost response": {"create_pending": "{past} {uid}"},  # the time of a create request
    "tag": {"owner_tag": EARLIER_OWNER_TAG + " {uid}", "create_pending": "{past} {uid}"},
    "tag and created-id of an earlier object": {"created_id": "{id} earlier", "resource_id": "{id}"},
    "finalizer": {},  # the test adds that of the Go operator
}
"""The annotations with which an object could claim an existing project.

The test fills in the ID of that project, the UID of the object, and a time in the past.
"""


@pytest.mark.parametrize("claim", CLAIMS)
async def test_forged_metadata_neither_adopts_nor_reveals_an_existing_project(claim: str) -> None:
    async with running_system(environ=SCOPE_NAMESPACE) as system:
        foreign = await create_foreign_resource(system, "Project", [EARLIER_OWNER_TAG] if "tag" in claim else [])
        item = cloud_object(
            "Project", "shop", {"tenant": "t-100", "tags": ["mine"]}, suspend="true", delete_policy="delete"
        )
        item["metadata"]["finalizers"] = [go_finalizer("project")] if claim == "finalizer" else []
        await system.apply(item)
        uid = (await until_subject_has_reason(system, "Project", "Suspended"))["metadata"]["uid"]
        values = {"id": foreign, "uid": uid, "past": format_time(system.clock.now() - timedelta(minutes=5))}
        await annotate_subject(
            system, "Project", suspend=None, **{key: text.format(**values) for key, text in CLAIMS[claim].items()}
        )
        status = (await until_subject_has_reason(system, "Project", DENIED))["status"]
        # The advice repeats an ID that the annotations name, whether the resource exists or not.
        advice = f"allow-adoption-in={foreign}" if "{id}" in "".join(CLAIMS[claim].values()) else ""
        assert foreign not in json.dumps(status).replace(advice, "")
        await annotate_subject(system, "Project", mode=None)
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        assert await system.writes() == []
        events = json.dumps(await system.events())
        if claim != "created-id":  # the Event of the release repeats the ID from that annotation
            assert foreign not in events.replace(advice, "")


async def test_a_namespace_adopts_only_in_allowed_projects_and_can_delete_when_no_longer_allowed() -> None:
    async with running_system(environ=SCOPE_NAMESPACE) as system:
        await system.annotate("Namespace", "default", allow_adoption_in="another")
        item = await kinds.create_prerequisites(system, "VPC")
        await system.apply(
            with_resource_id(item, await create_foreign_resource(system, "VPC", tags=[]), delete_policy="delete")
        )
        await until_subject_has_reason(system, "VPC", DENIED)
        project_id = (await system.status("Project", "shop"))["resourceID"]
        await system.annotate("Namespace", "default", allow_adoption_in=f"another, {project_id.upper()}")
        await system.until(system.all_active)
        await system.annotate("Namespace", "default", allow_adoption_in=None)
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        assert await system.resources() == []


async def test_a_forged_path_does_not_lead_out_of_the_allowed_project() -> None:
    async with running_system(environ=SCOPE_NAMESPACE) as system:
        await kinds.create_subject(system, "VPC")
        await system.annotate(
            "Namespace", "default", allow_adoption_in=(await system.status("Project", "shop"))["resourceID"]
        )
        other = await system.admin("POST", "resources", {"kind": "Project", "name": "payments"})
        foreign = await system.admin("POST", "resources", {"kind": "VPC", "name": "shop", "projectId": other["id"]})
        uid, path = (await kinds.live_subject(system, "VPC"))["metadata"]["uid"], foreign["uri"].rpartition("/")[0]
        # The operator's records end with the object's UID.
        await annotate_subject(system, "VPC", created_id=f"{foreign['id']} {uid}", resource_path=f"{path} {uid}")
        await until_subject_has_reason(system, "VPC", DENIED)
        await delete_subject(system, "VPC")
        assert await system.calls(method="DELETE") == []


async def test_a_refusal_of_the_cloud_does_not_reveal_that_an_id_exists() -> None:
    async with running_system(environ=SCOPE_NAMESPACE) as system:
        foreign = await create_foreign_resource(system, "Project", tags=[])
        await system.inject_faults({"match": {"path": foreign}, "then": {"status": 403}})
        await system.apply(with_resource_id(project("shop"), foreign))
        await until_subject_has_reason(system, "Project", DENIED)


async def test_the_adoption_scope_none_overrides_the_annotation_of_the_namespace() -> None:
    async with running_system(environ=SCOPE_NONE) as system:
        await system.annotate("Namespace", "default", allow_adoption_in="*")
        await system.apply(with_resource_id(project("shop"), await create_foreign_resource(system, "Project", tags=[])))
        assert "adoption-scope" in (await until_subject_has_reason(system, "Project", DENIED))["status"]["message"]


async def test_an_object_finds_its_own_resource_after_a_lost_response_and_reveals_no_other_of_its_name() -> None:
    async with running_system(environ=SCOPE_NONE) as system:
        await kinds.inject_create_fault(system, "Project", {"drop": "after"}, times=1)  # the response is lost
        await system.apply_until_active(project("shop"))
        assert len(await system.resources()) == 1
        foreign = await system.admin(
            "POST", "resources", {"kind": "Project", "name": "shop", "tags": [EARLIER_OWNER_TAG]}
        )
        await asyncio.sleep(700)  # more than twice the setting listing-age (300 s)
        assert foreign["id"] not in json.dumps(await system.status("Project", "shop"))
