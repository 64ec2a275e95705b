"""A taker wakes the giver even if the pass that took the objects was interrupted."""

from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.controllers.handover.offers import OfferReader
from tests.unit.component.engine.deletions import EARLIER, OTHER, OURS, component, live, record

GIVER = {"metadata": {"namespace": "home", "name": "giver"}}


@pytest.mark.parametrize(
    ("owner", "adopted", "applied_at", "wakes"),
    [
        pytest.param(OURS, True, None, True, id="taken by a lost pass"),
        pytest.param(OTHER, True, None, False, id="not taken yet"),
        pytest.param(OURS, False, None, False, id="created by a lost pass"),
        pytest.param(OURS, True, EARLIER, False, id="taken and recorded"),
    ],
)
async def test_dropped_components_are_woken_if_the_status_lacks_an_adoption(owner, adopted, applied_at, wakes):
    obj = live("ConfigMap", owner=owner)
    taker = component(record(obj, since=None, adopted=adopted, lastAppliedAt=applied_at))
    wake = AsyncMock()
    ports = SimpleNamespace(
        client=SimpleNamespace(list=AsyncMock(return_value=[GIVER])), labels=SimpleNamespace(wake_if_possible=wake)
    )
    offers = OfferReader(taker, ports, 1)
    await offers.read({}, {Key.of(obj): obj}, OURS)
    await offers.wake_givers()
    assert [list(call.args[0]) for call in wake.call_args_list] == ([[GIVER]] if wakes else [])
