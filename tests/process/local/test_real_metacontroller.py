"""The demo's objects with a real Metacontroller. The simulated one must behave in the same way.

METACONTROLLER is the path of its binary, METACONTROLLER_CRDS that of the manifest with its CRDs, both from one release.
"""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path

import pytest

import hooks.cli.demo
from tests.process.local.real_metacontroller import LISTING_AGE, Trial, pause
from tests.support import skips

BINARY, DEFINITIONS = os.environ.get("METACONTROLLER", ""), os.environ.get("METACONTROLLER_CRDS", "")
SHOP = str(Path(hooks.cli.demo.__file__).parent / "shop.yaml")
FINALIZER = "metacontroller.io/compositecontroller-{}s.arubacloud.com"

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.skipif(not (BINARY and DEFINITIONS), reason=skips.NEEDS_METACONTROLLER),
]


@pytest.fixture(scope="module")
def trial(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Trial]:
    """Creates all objects of the demo. The tests below run in order and build on each other."""
    made = Trial(tmp_path_factory.mktemp("real"), BINARY)
    try:
        made.install(DEFINITIONS)
        made.start()
        try:
            made.local.kubectl("apply", "-f", SHOP)
            made.local.kubectl("wait", "--for=condition=Ready", "--timeout=90s", "-f", SHOP)
            yield made
        finally:
            made.stop()
    finally:
        assert made.local.stop() == 0


def test_every_object_is_active_and_has_one_resource(trial: Trial) -> None:
    objects = trial.objects()
    for item in objects.values():
        assert item["metadata"]["finalizers"] == [FINALIZER.format(item["kind"].lower())]
        assert item["status"]["observedGeneration"] == item["metadata"]["generation"] == 1
    ids = {item["status"]["resourceID"] for item in objects.values()}
    assert {found["id"] for found in trial.cloud()} == ids
    assert len(ids) == len(objects) == 11
    assert trial.complaints() == []


def test_idle_objects_do_not_change(trial: Trial) -> None:
    still, calls = trial.settled(), trial.hook_calls()
    pause(5 * LISTING_AGE)
    assert trial.versions() == still
    assert trial.hook_calls()["sync", "ok"] >= calls["sync", "ok"] + 4 * len(still)


def test_a_restart_of_metacontroller_changes_nothing(trial: Trial) -> None:
    still, writes, calls = trial.settled(), trial.cloud_writes(), trial.hook_calls()
    assert trial.stop() == 0
    trial.start()
    while trial.hook_calls()["customize", "ok"] < calls["customize", "ok"] + len(still):
        pause(0.2)  # a new process calls customize again for every object
    assert trial.settled() == still
    assert trial.cloud_writes() == writes


def test_deleting_the_project_deletes_everything_in_order(trial: Trial) -> None:
    trial.local.kubectl("delete", "project", "shop", "--timeout=90s")
    assert trial.objects() == {}
    resources = trial.cloud()
    assert len(resources) == 11
    died = sorted(resources, key=lambda found: found["deletedAt"])
    assert died[0]["kind"] == "CloudServer"
    assert [found["kind"] for found in died][-2:] == ["VPC", "Project"]
    assert trial.complaints() == []
    assert {outcome for _, outcome in trial.hook_calls()} <= {"ok", "busy"}
