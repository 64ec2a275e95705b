"""Chapter "Cascade Deletion" (EN-41 to EN-48)."""

from __future__ import annotations

from datetime import datetime, timedelta
from pathlib import Path

import pytest
import yaml

from hooks.fakes.aruba_cloud import load_timings
from tests.promise.histories import has_phase
from tests.promise.test_conditions import calls_of
from tests.promise.test_ownership import OWNERS
from tests.support.checks import assert_no_rejected_writes
from tests.support.history import History, arrival_time, first_in_phase
from tests.support.manifests import cloud_object, project, ref, spread_over_namespaces, vpc
from tests.support.stacks import stack_of
from tests.support.system import System, running_system

DIRECT = {kind for kind, owner in OWNERS.items() if owner == "Project"}
PARENTS = [("SecurityGroup", ["SecurityRule"]), ("VPC", ["Subnet", "SecurityGroup"]), ("Project", sorted(DIRECT))]


def marked(life: History, kind: str, name: str) -> datetime:
    """Returns the time at which the object got its deletionTimestamp."""
    return next(frame.at for frame in life.of(kind, name) if "deletionTimestamp" in frame.meta)


def children(life: History, kinds: list[str]) -> list[tuple[str, str]]:
    return [(kind, name) for kind, name in life.objects() if kind in kinds]


def deleted(life: History, kind: str, name: str = "shop") -> datetime:
    """Returns the time at which the DELETE of the object's resource arrived at the cloud."""
    return calls_of(life, kind, name)[1]


@pytest.mark.promise("EN-41")
def test_deleting_a_parent_deletes_its_direct_children(life: History) -> None:
    for parent, kinds in PARENTS:
        began = marked(life, parent, "shop")
        for kind, name in children(life, kinds):
            assert began <= marked(life, kind, name) < deleted(life, parent), f"{kind} {name}"
    assert began == life.marks["delete"]


@pytest.mark.promise("EN-42")
def test_the_parent_waits_for_its_children_to_be_deleted(life: History) -> None:
    for parent, kinds in PARENTS:
        shown = [first_in_phase(life.of(kind, name), "Deleted").at for kind, name in children(life, kinds)]
        assert max(shown) < deleted(life, parent)
        after_delay = [f for f in life.of(parent) if "may still take over" not in f.status.get("message", "")]
        waiting = first_in_phase(after_delay, "Deleting", "ShallSynchronize")
        assert waiting.status["message"].startswith("Waiting until these are deleted: ")
        named = [kind for kind in kinds if f"{kind} default/" in waiting.status["message"]]
        assert named, waiting.status["message"]


@pytest.mark.promise("EN-43")
def test_the_parent_is_then_deleted_in_the_cloud(life: History) -> None:
    for parent, kinds in PARENTS:
        objects = [life.of(kind, name)[-1] for kind, name in children(life, kinds)]
        assert {frame.verb for frame in objects} == {"DELETED"}
        last = max(frame.at for frame in objects)
        assert last < deleted(life, parent) < last + timedelta(seconds=2)
    (call,) = [c for c in life.sent("DELETE") if c["path"].count("/") == 2]
    assert call["status"] == 204
    assert life.sent("DELETE")[-1] == call


@pytest.mark.promise("EN-44")
def test_the_finalizer_goes_last(life: History) -> None:
    """The object keeps the finalizer in phase Deleted, until a 404 has shown that the resource is gone."""
    for (kind, name), frames in life.objects().items():
        finalizer = f"metacontroller.io/compositecontroller-{_plural(kind)}.arubacloud.com"
        holding = [frame for frame in frames[1:] if frame.verb == "MODIFIED"]
        assert {tuple(frame.meta.get("finalizers", [])) for frame in holding} == {(finalizer,)}
        assert holding[-1].phase == "Deleted"
        gone = frames[-1]
        assert gone.verb == "DELETED"
        row = next(row for row in life.resources if row["id"] == holding[-1].status["resourceID"])
        looked = [c for c in life.sent("GET", row["id"]) if deleted(life, kind, name) <= arrival_time(c) <= gone.at]
        assert looked[-1]["status"] == 404
        assert datetime.fromisoformat(row["deletedAt"]) <= arrival_time(looked[-1])


def _plural(kind: str) -> str:
    return f"{kind.lower()}s"


@pytest.mark.promise("EN-45")
def test_deleting_a_project_cleans_up_everything_in_order(life: History) -> None:
    """Servers are deleted first, then what they used. The Project is last. The cloud rejects no DELETE."""
    assert [row["kind"] for row in life.resources if not row["deletedAt"]] == []
    assert {c["status"] for c in life.sent("DELETE")} == {202, 204}
    server = next(row["deletedAt"] for row in life.resources if row["kind"] == "CloudServer")
    for kind, name in life.objects():
        if kind != "CloudServer":
            assert deleted(life, kind, name) > datetime.fromisoformat(server)
    order = [deleted(life, kind) for kind in ("CloudServer", "Subnet", "SecurityGroup", "VPC", "Project")]
    assert order == sorted(order)


@pytest.mark.promise("EN-46")
async def test_a_deep_hierarchy_may_take_minutes_and_still_ends(tmp_path: Path) -> None:
    """Four levels of four minutes each take longer than the timeout of a phase. Nothing fails."""
    kinds = ["VPC", "SecurityGroup", "SecurityRule"]
    file = tmp_path / "slow.yaml"
    file.write_text(yaml.safe_dump({kind: {"create": "1s", "update": "1s", "delete": "240s"} for kind in kinds}))
    async with running_system(timings=load_timings(str(file))) as system:
        await system.apply(*stack_of("rules"))
        await system.until(system.all_active)
        await system.delete("Project", "shop")
        seen: set[str] = set()
        took = await system.seconds_until(lambda: _gone_noting(system, seen), within=840, every=5)
        assert took > 720
        assert seen <= {"Active", "Deleting", "Deleted"}
        assert await system.resources() == []
        await assert_no_rejected_writes(system)


async def _gone_noting(system: System, seen: set[str]) -> bool:
    items = await system.objects()
    seen |= {item["status"]["phase"] for item in items}
    return not items


@pytest.mark.promise("EN-47")
async def test_deleting_the_project_empties_the_namespace() -> None:
    """This works in every state: Active, Pending without end, rejected by the cloud, or in conflict."""
    async with running_system() as system:
        spec = {"tenant": "t-100", "projectReference": ref("prj-a", "shop")}
        group = cloud_object(
            "SecurityGroup", "sg-pending", {**spec, "vpcReference": ref("net-refused", "shop")}, "shop"
        )
        await system.apply(
            project(namespace="shop"),
            vpc("net-active", "shop", **spec),
            vpc("net-refused", "shop", **spec, tags=["abc"]),
            vpc("net-conflict", "shop", **{**spec, "tenant": "t-200"}),
            group,
        )
        for name, phase in {"active": "Active", "refused": "Failed", "conflict": "Failed"}.items():
            await system.until(lambda: has_phase(system, "VPC", f"net-{name}", phase, "shop"))  # noqa: B023
        assert await has_phase(system, "SecurityGroup", "sg-pending", "Pending", "shop")
        await system.delete("Project", "prj-a", "shop")
        await system.until(system.all_gone)
        assert await system.resources() == []
        assert (await system.kube.delete("/api/v1/namespaces/shop")).status_code == 200
        await system.until(lambda: _no_namespace(system, "shop"), within=10)


async def _no_namespace(system: System, name: str) -> bool:
    return (await system.kube.get(f"/api/v1/namespaces/{name}")).status_code == 404


@pytest.mark.promise("EN-48")
async def test_everything_beneath_the_project_goes() -> None:
    """This includes other Namespaces. Objects of another Project stay, even in the same Namespaces."""
    async with running_system() as system:
        spaces = ["blue", "green", "red"]
        await system.apply(
            *spread_over_namespaces(stack_of("network"), spaces),
            *spread_over_namespaces(stack_of("network", "other"), spaces),
        )
        await system.until(system.all_active)
        home = next(o["metadata"]["namespace"] for o in await system.list("Project") if o["metadata"]["name"] == "shop")
        await system.delete("Project", "shop", home)
        await system.until(lambda: _only_other(system))
        left = {(o["kind"], o["metadata"]["name"]) for o in await system.objects()}
        assert left == {(o["kind"], o["metadata"]["name"]) for o in stack_of("network", "other")}
        assert {o["status"]["phase"] for o in await system.objects()} == {"Active"}
        assert len(await system.resources()) == len(left)


async def _only_other(system: System) -> bool:
    return not [o for o in await system.objects() if o["metadata"]["name"].endswith("shop")]
