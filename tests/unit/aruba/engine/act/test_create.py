"""The last checks between writing the annotation create-pending (the fence against other replicas) and the POST."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

import pytest

from hooks.aruba.engine.act.create import create
from hooks.aruba.engine.act.outcome import Done  # the outcome of a step that was carried out
from hooks.aruba.model.annotations import CREATE_PENDING, owner_tag
from hooks.aruba.model.live import Live
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.wire import Call
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import Stale
from tests.unit.aruba.engine.builders import NOW, UID, FakeCloud, ObjectUnderTest, cloud_resource, object_under_test


class ClockCorrectingKube:
    """A fake Kubernetes client, with a clock that is wrong by `error` until the first annotation is written."""

    def __init__(self, subject: ObjectUnderTest, error: timedelta) -> None:
        self.pending_annotations: list[str | None] = []
        self._live: Raw = {"metadata": {"uid": UID, "resourceVersion": "2"}, "spec": subject.parent.spec}
        self._error = error

    async def patch_metadata(self, target: Any, annotations: dict[str, str | None], *rest: Any) -> Raw:
        if CREATE_PENDING in annotations:
            self.pending_annotations.append(annotations[CREATE_PENDING])
        return self._live

    def now(self) -> datetime:
        return NOW if self.pending_annotations else NOW + self._error

    def monotonic(self) -> float:
        return 0.0


class CountingCloud(FakeCloud):
    """Accepts and counts every create. It ignores `leave_by`, the latest time at which a request may be sent."""

    creates = 0

    async def reserve(self, tenant: str) -> None:
        """Returns at once, without waiting for a token or the rate limit."""

    async def write(self, tenant: str, call: Call, leave_by: float) -> Live:
        self.creates += 1
        return cloud_resource(tags=[owner_tag(UID)])


@pytest.mark.parametrize(("clock_error", "creates"), [(-60, 0), (-3, 1), (0, 1), (3, 1), (60, 0)])  # error in seconds
async def test_no_create_is_sent_if_the_annotation_got_a_wrong_time(clock_error: int, creates: int) -> None:
    """The annotation records the time of the POST. If that is wrong, another replica could repeat it too early."""
    # "none UID" means that the object intends a create, but has not sent it.
    subject = object_under_test("VPC", annotations={"create-pending": f"none {UID}"})
    kube, cloud = ClockCorrectingKube(subject, timedelta(seconds=clock_error)), CountingCloud()
    outcome = await create(subject.assessment(), Ports(cloud, kube, kube))  # type: ignore[arg-type]
    assert (cloud.creates, isinstance(outcome, Done if creates else Stale)) == (creates, True)  # Stale: retry later
    assert [str(annotation).startswith("none ") for annotation in kube.pending_annotations] == (
        [False] if creates else [False, True]  # without a create, the annotation is reset to "none"
    )
