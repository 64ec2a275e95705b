"""The promises EN-41 to EN-48 of aruba-operator.md, about the topic "Cascade Deletion".

The fixture `lifecycle` (conftest.py) has recorded a stack of 11 objects from its creation to its Project's deletion.
"""

from __future__ import annotations

from datetime import datetime, timedelta
from pathlib import Path

import pytest
import yaml

from hooks.fakes.aruba_cloud import load_timings
from tests.promise.histories import has_phase, until_phase
from tests.promise.owners import OWNERS
from tests.promise.timeline import create_and_delete_times
from tests.support.checks import assert_no_rejected_writes
from tests.support.history import History, arrival_time, first_in_phase
from tests.support.manifests import cloud_object, project, ref, spread_over_namespaces, vpc
from tests.support.stacks import stack_of
from tests.support.system import System, running_system

PROJECT_CHILDREN = {kind for kind, owner in OWNERS.items() if owner == "Project"}  # the kinds that a Project owns
PARENTS_WITH_CHILDREN = [
    ("SecurityGroup", ["SecurityRule"]),
    ("VPC", ["Subnet", "SecurityGroup"]),
    ("Project", sorted(PROJECT_CHILDREN)),
]


def deletion_time(lifecycle: History, kind: str, name: str) -> datetime:
    """Returns when the object got its deletionTimestamp. `of` returns its recorded versions, each with a time `at`."""
    return next(version.at for version in lifecycle.of(kind, name) if "deletionTimestamp" in version.meta)


def objects_of_kinds(lifecycle: History, kinds: list[str]) -> list[tuple[str, str]]:
    return [(kind, name) for kind, name in lifecycle.objects() if kind in kinds]


def delete_request_time(lifecycle: History, kind: str, name: str = "shop") -> datetime:
    """Returns the time at which the DELETE of the object's resource arrived at the cloud."""
    _created, deleted = create_and_delete_times(lifecycle, kind, name)
    return deleted


@pytest.mark.promise("EN-41")
def test_deleting_a_parent_deletes_its_direct_children(lifecycle: History) -> None:
    for parent, kinds in PARENTS_WITH_CHILDREN:
        began = deletion_time(lifecycle, parent, "shop")
        for kind, name in objects_of_kinds(lifecycle, kinds):
            assert began <= deletion_time(lifecycle, kind, name) < delete_request_time(lifecycle, parent), (kind, name)
    assert began == lifecycle.marks["delete"]  # the time at which the recording deleted the last parent, the Project


@pytest.mark.promise("EN-42")
def test_the_parent_waits_for_its_children_to_be_deleted(lifecycle: History) -> None:
    for parent, kinds in PARENTS_WITH_CHILDREN:
        deleted_times = [
            first_in_phase(lifecycle.of(kind, name), "Deleted").at for kind, name in objects_of_kinds(lifecycle, kinds)
        ]
        assert max(deleted_times) < delete_request_time(lifecycle, parent)
        after_delay = [  # skips the deletion-delay, in which a renamed object could take over the resource
            each for each in lifecycle.of(parent) if "may still take over" not in each.status.get("message", "")
        ]
        waiting = first_in_phase(after_delay, "Deleting", "ShallSynchronize")  # this reason: no request was sent yet
        assert waiting.status["message"].startswith("Waiting until these are deleted: ")
        named = [kind for kind in kinds if f"{kind} default/" in waiting.status["message"]]
        assert named, waiting.status["message"]


@pytest.mark.promise("EN-43")
def test_the_parent_is_then_deleted_in_the_cloud(lifecycle: History) -> None:
    for parent, kinds in PARENTS_WITH_CHILDREN:
        objects = [lifecycle.of(kind, name)[-1] for kind, name in objects_of_kinds(lifecycle, kinds)]
        assert {version.verb for version in objects} == {"DELETED"}
        last = max(version.at for version in objects)
        assert last < delete_request_time(lifecycle, parent) < last + timedelta(seconds=2)
    (call,) = [c for c in lifecycle.sent("DELETE") if c["path"].count("/") == 2]  # /projects/<id>
    assert call["status"] == 204
    assert lifecycle.sent("DELETE")[-1] == call  # `sent` returns the requests to the cloud


@pytest.mark.promise("EN-44")
def test_the_finalizer_is_removed_last(lifecycle: History) -> None:
    """The object keeps the finalizer in phase Deleted, until a 404 has shown that the resource is gone."""
    for (kind, name), versions in lifecycle.objects().items():
        finalizer = f"metacontroller.io/compositecontroller-{kind.lower()}s.arubacloud.com"
        # `verb` is the type of the watch event that had this version.
        with_finalizer = [version for version in versions[1:] if version.verb == "MODIFIED"]
        assert {tuple(version.meta.get("finalizers", [])) for version in with_finalizer} == {(finalizer,)}
        assert with_finalizer[-1].phase == "Deleted"
        gone = versions[-1]
        assert gone.verb == "DELETED"
        row = next(row for row in lifecycle.resources if row["id"] == with_finalizer[-1].status["resourceID"])
        reads = [
            c
            for c in lifecycle.sent("GET", row["id"])
            if delete_request_time(lifecycle, kind, name) <= arrival_time(c) <= gone.at
        ]
        assert reads[-1]["status"] == 404
        assert datetime.fromisoformat(row["deletedAt"]) <= arrival_time(reads[-1])


@pytest.mark.promise("EN-45")
def test_deleting_a_project_cleans_up_everything_in_order(lifecycle: History) -> None:
    """Servers are deleted first, then what they used. The Project is last. The cloud rejects no DELETE."""
    assert [row["kind"] for row in lifecycle.resources if not row["deletedAt"]] == []
    assert {c["status"] for c in lifecycle.sent("DELETE")} == {202, 204}
    server = next(row["deletedAt"] for row in lifecycle.resources if row["kind"] == "CloudServer")
    for kind, name in lifecycle.objects():
        if kind != "CloudServer":
            assert delete_request_time(lifecycle, kind, name) > datetime.fromisoformat(server)
    order = [
        delete_request_time(lifecycle, kind) for kind in ("CloudServer", "Subnet", "SecurityGroup", "VPC", "Project")
    ]
    assert order == sorted(order)


@pytest.mark.promise("EN-46")
async def test_a_deep_hierarchy_may_take_minutes_and_still_ends(tmp_path: Path) -> None:
    """Three deletions of four minutes each take longer than the ten-minute timeout of a phase. Nothing fails."""
    kinds = ["VPC", "SecurityGroup", "SecurityRule"]
    file = tmp_path / "slow.yaml"
    file.write_text(yaml.safe_dump({kind: {"create": "1s", "update": "1s", "delete": "240s"} for kind in kinds}))
    async with running_system(timings=load_timings(str(file))) as system:
        await system.apply_until_active(*stack_of("rules"))  # includes the three nested kinds above
        await system.delete("Project", "shop")
        seen: set[str] = set()
        took = await system.seconds_until(lambda: _record_phases_until_gone(system, seen), within=840, every=5)
        assert took > 720  # three deletions of 240 s
        assert seen <= {"Active", "Deleting", "Deleted"}
        assert await system.resources() == []
        await assert_no_rejected_writes(system)  # by the cloud


async def _record_phases_until_gone(system: System, seen: set[str]) -> bool:
    items = await system.objects()
    seen |= {item["status"]["phase"] for item in items}
    return not items


@pytest.mark.promise("EN-47")
async def test_deleting_the_project_empties_the_namespace() -> None:
    """This works in every state: Active, Pending without end, rejected by the cloud, or in conflict."""
    async with running_system() as system:
        spec = {"tenant": "t-100", "projectReference": ref("prj-a", "shop")}
        group = cloud_object(
            "SecurityGroup", "sg-pending", {**spec, "vpcReference": ref("net-refused", "shop")}, namespace="shop"
        )
        await system.apply(
            project(namespace="shop"),  # the Project prj-a, of the tenant t-100
            vpc("net-active", namespace="shop", **spec),
            vpc("net-refused", namespace="shop", **spec, tags=["abc"]),  # a tag that is too short
            vpc("net-conflict", namespace="shop", **{**spec, "tenant": "t-200"}),  # not its Project's tenant
            group,
        )
        for name, phase in {"active": "Active", "refused": "Failed", "conflict": "Failed"}.items():
            await until_phase(system, "VPC", f"net-{name}", phase, namespace="shop")
        assert await has_phase(system, "SecurityGroup", "sg-pending", "Pending", namespace="shop")
        await system.delete("Project", "prj-a", namespace="shop")
        await system.until(system.all_gone)
        assert await system.resources() == []
        assert (await system.kube.delete("/api/v1/namespaces/shop")).status_code == 200
        await system.until(lambda: _is_namespace_gone(system, "shop"), within=10)


async def _is_namespace_gone(system: System, name: str) -> bool:
    return (await system.kube.get(f"/api/v1/namespaces/{name}")).status_code == 404


@pytest.mark.promise("EN-48")
async def test_everything_beneath_the_project_is_deleted() -> None:
    """This includes other Namespaces. A second stack, named `other` instead of `shop`, stays in the same ones."""
    async with running_system() as system:
        namespaces = ["blue", "green", "red"]
        await system.apply(
            *spread_over_namespaces(stack_of("network"), namespaces),
            *spread_over_namespaces(stack_of("network", stem="other"), namespaces),
        )
        await system.until(system.all_active)
        namespace = next(
            o["metadata"]["namespace"] for o in await system.list("Project") if o["metadata"]["name"] == "shop"
        )
        await system.delete("Project", "shop", namespace)
        await system.until(lambda: _is_only_other_stack_left(system))
        left = {(o["kind"], o["metadata"]["name"]) for o in await system.objects()}
        assert left == {(o["kind"], o["metadata"]["name"]) for o in stack_of("network", stem="other")}
        assert {o["status"]["phase"] for o in await system.objects()} == {"Active"}
        assert len(await system.resources()) == len(left)


async def _is_only_other_stack_left(system: System) -> bool:
    return not [o for o in await system.objects() if o["metadata"]["name"].endswith("shop")]
