"""The demo's objects with a real Metacontroller. The simulated one must behave in the same way.

METACONTROLLER is the path of its binary, METACONTROLLER_CRDS that of the manifest with its CRDs, both from one release.
"""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from hooks.cli.machine.package import DEMO_FILES
from tests.process.local.real_metacontroller import (
    LISTING_AGE,  # seconds between two reads of an idle object
    NEEDS_METACONTROLLER,
    RealMetacontroller,
    pause,
    real_metacontroller,
)
from tests.support.waiting import until_blocking

SHOP = str(DEMO_FILES / "shop.yaml")
FINALIZER = "metacontroller.io/compositecontroller-{}s.arubacloud.com"

pytestmark = [pytest.mark.real_time, NEEDS_METACONTROLLER]


@pytest.fixture(scope="module")
def metacontroller(tmp_path_factory: pytest.TempPathFactory) -> Iterator[RealMetacontroller]:
    """Creates all objects of the demo. The tests below run in order and build on each other."""
    with real_metacontroller(tmp_path_factory.mktemp("real")) as metacontroller:
        metacontroller.start()
        metacontroller.local.kubectl("apply", "-f", SHOP)  # `local` is the running local mode
        metacontroller.local.kubectl("wait", "--for=condition=Ready", "--timeout=90s", "-f", SHOP)
        yield metacontroller


def test_every_object_is_active_and_has_one_resource(metacontroller: RealMetacontroller) -> None:
    objects = metacontroller.objects()
    for item in objects.values():
        assert item["metadata"]["finalizers"] == [FINALIZER.format(item["kind"].lower())]
        assert item["status"]["observedGeneration"] == item["metadata"]["generation"] == 1
    ids = {item["status"]["resourceID"] for item in objects.values()}
    assert {row["id"] for row in metacontroller.cloud_resources()} == ids
    assert len(ids) == len(objects) == 11  # the objects of the demo
    assert metacontroller.logged_errors() == []


def test_idle_objects_do_not_change(metacontroller: RealMetacontroller) -> None:
    versions = metacontroller.wait_until_idle()  # the resourceVersion of each object
    calls = metacontroller.hook_calls()  # the number of calls by webhook and outcome
    pause(5 * LISTING_AGE)  # an idle object is synced once in LISTING_AGE, so at least four times
    assert metacontroller.versions() == versions
    assert metacontroller.hook_calls()["sync", "ok"] >= calls["sync", "ok"] + 4 * len(versions)


def test_a_restart_of_metacontroller_changes_nothing(metacontroller: RealMetacontroller) -> None:
    versions = metacontroller.wait_until_idle()
    writes, calls = metacontroller.cloud_writes(), metacontroller.hook_calls()
    assert metacontroller.stop() == 0
    metacontroller.start()
    # A new process calls customize again for every object.
    until_blocking(lambda: metacontroller.hook_calls()["customize", "ok"] >= calls["customize", "ok"] + len(versions))
    assert metacontroller.wait_until_idle() == versions
    assert metacontroller.cloud_writes() == writes


def test_deleting_the_project_deletes_everything_in_order(metacontroller: RealMetacontroller) -> None:
    metacontroller.local.kubectl("delete", "project", "shop", "--timeout=90s")
    assert metacontroller.objects() == {}
    resources = metacontroller.cloud_resources()
    assert len(resources) == 11
    deletion_order = sorted(resources, key=lambda row: row["deletedAt"])
    assert deletion_order[0]["kind"] == "CloudServer"
    assert [row["kind"] for row in deletion_order][-2:] == ["VPC", "Project"]
    assert metacontroller.logged_errors() == []
    assert {outcome for _, outcome in metacontroller.hook_calls()} <= {"ok", "busy"}  # busy: asked for a retry
