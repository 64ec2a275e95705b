"""The last checks between the fence and the POST (protocol §5)."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

import pytest

from hooks.aruba.engine.act.create import create
from hooks.aruba.engine.act.outcome import Done
from hooks.aruba.model.annotations import CREATE_PENDING, owner_tag
from hooks.aruba.model.live import Live
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.wire import Call
from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import Patched, Stale
from tests.unit.aruba.engine.scene import DEADLINE, NOW, UID, FakeCloud, Scene, live, scene


class Corrected:
    """A Kubernetes API and a clock that its first response corrects by `error`."""

    def __init__(self, of: Scene, error: timedelta) -> None:
        self.marks: list[str | None] = []
        self._live: Raw = {"metadata": {"uid": UID, "resourceVersion": "2"}, "spec": of.parent.spec}
        self._error = error

    async def patch_metadata(self, target: Any, annotations: dict[str, str | None], *rest: Any) -> Patched:
        if CREATE_PENDING in annotations:
            self.marks.append(annotations[CREATE_PENDING])
        return Patched(self._live)

    def now(self) -> datetime:
        return NOW if self.marks else NOW + self._error

    def monotonic(self) -> float:
        return 0.0


class Creating(FakeCloud):
    """Accepts every create and counts them."""

    sent = 0

    async def reserve(self, tenant: str, deadline: Deadline) -> None:
        """Has a free slot at once."""

    async def write(self, tenant: str, call: Call, deadline: Deadline, leave_by: float) -> Live:
        self.sent += 1
        return live(tags=[owner_tag(UID)])


@pytest.mark.parametrize(("seconds", "sent"), [(-60, 0), (-3, 1), (0, 1), (3, 1), (60, 0)])
async def test_nothing_is_sent_if_the_fence_shows_that_the_clock_was_wrong(seconds: int, sent: int) -> None:
    """The mark would have the wrong age, so another replica could send a second request too early."""
    subject = scene("VPC", noted={"create-pending": f"none {UID}"})
    kube, cloud = Corrected(subject, timedelta(seconds=seconds)), Creating()
    outcome = await create(subject.assessment(), Ports(cloud, kube, kube), DEADLINE)  # type: ignore[arg-type]
    assert (cloud.sent, isinstance(outcome, Done if sent else Stale)) == (sent, True)
    assert [str(mark).startswith("none ") for mark in kube.marks] == ([False] if sent else [False, True])
