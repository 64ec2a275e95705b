"""Faults that make a whole tenant look empty although nothing is lost, such as a misconfigured proxy."""

from __future__ import annotations

import asyncio

from hooks.fakes.aruba_cloud import token_path
from tests.support import kinds
from tests.support.checks import condition
from tests.support.console import TOKEN_FORM
from tests.support.manifests import cloud_object
from tests.support.system import System
from tests.support.types import Object

PROBLEM = {"type": "https://tools.ietf.org/html/rfc9110#section-15.5.5", "title": "Not Found", "status": 404}
NOT_FOUND = {"status": 404, "body": PROBLEM, "headers": {"content-type": "application/problem+json"}}
HTML = {"status": 404, "text": "<html><body><h1>404 page not found</h1></body></html>"}
EMPTY = {"status": 200, "body": {"total": 0, "values": []}}
ITEM_PATH = "/[0-9a-f]{24}$"
"""A pattern for the path of a single resource, which ends with its ID."""
EMPTY_TENANT_FAULTS: dict[str, list[Object]] = {
    "html": [{"match": {"path": "/projects"}, "then": HTML}],
    "problem": [{"match": {"path": "/projects"}, "then": NOT_FOUND}],
    "bare": [{"match": {"path": "/projects"}, "then": {"status": 404}}],
    "empty lists": [
        {"match": {"method": "GET", "path": ITEM_PATH}, "then": NOT_FOUND},
        {"match": {"method": "GET", "path": "/projects"}, "then": EMPTY},
    ],
}
"""The faults for each variant. With `empty lists`, writes would still succeed."""


def expected_reason(variant: str) -> str:
    """Returns the reason of the condition Ready for a variant of `EMPTY_TENANT_FAULTS`."""
    return "ApiUnreachable" if variant == "html" else "TenantUnreadable"


async def faults_hiding_project(system: System) -> list[Object]:
    """Returns faults that hide the project `shop` and its contents, but no other project."""
    project = (await system.status("Project", "shop"))["resourceID"]
    token = (await system.cloud.post(token_path(), data=TOKEN_FORM)).json()["access_token"]
    listed = (await system.cloud.get("/projects", headers={"authorization": f"Bearer {token}"})).json()
    others = [row for row in listed["values"] if row["metadata"]["id"] != project]
    assert others != []
    body = {"total": len(others), "values": others}
    return [
        {"match": {"path": f"/projects/{project}"}, "then": NOT_FOUND},
        {"match": {"method": "GET", "path": "/projects$"}, "then": {"status": 200, "body": body}},
    ]


async def create_in_nonempty_project(system: System, kind: str, *more: Object) -> Object:
    """Creates the subject in a project that contains something, since an empty project could really be gone."""
    item = await kinds.create_prerequisites(system, kind)
    vpc = [kinds.subject("VPC")] if kind == "Project" else []
    await system.apply_until_active(item, *vpc, *more)
    await asyncio.sleep(1)  # a second replica may report Creating once more, for a call that is already outdated
    return await system.get(kind, kinds.name(kind)) or {}


def another_project() -> Object:
    return cloud_object("Project", "other-shop", {"tenant": "ARU-000001"})


async def phase_and_conditions(system: System, kind: str) -> tuple[str, str, str, str]:
    """Returns the subject's phase, the status and reason of Ready, and the status of Stalled."""
    item = await system.get(kind, kinds.name(kind)) or {}
    ready, stalled = condition(item, "Ready"), condition(item, "Stalled")
    return item["status"]["phase"], ready["status"], ready["reason"], stalled["status"]
