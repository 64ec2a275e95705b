"""`deploy` counts data as safe only if all plans are complete, and none of them loses any."""

from contextlib import nullcontext
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest

from hooks.cli.deploy import data_guard
from hooks.cli.deploy.writes import DeployError
from hooks.component.model.status import Key
from hooks.component.planning.changes import ChangeVerb, ObjectChange
from hooks.component.planning.plan import ComponentPlan
from tests.unit.component.engine.deletions import component, live, record

VOLUME = live("PersistentVolumeClaim", "data")
WITH_DATA = component(record(VOLUME), record(live("ConfigMap", "settings"))).raw
COMPLETE = ComponentPlan("app", unchanged={})
INCOMPLETE = ComponentPlan("child")


@pytest.fixture
def check_data(monkeypatch):
    """Runs the check with these plans, and with a forecast of the Component's deletion in which the volume is lost."""

    async def check_data(*plans, deployed=WITH_DATA):
        planner = SimpleNamespace(plan=AsyncMock(return_value=plans))
        deletion = SimpleNamespace(forecasts=[SimpleNamespace(key=Key.of(VOLUME), loses_data=True)])
        monkeypatch.setattr(data_guard, "preview_bundle", lambda *_: [deployed])
        monkeypatch.setattr(data_guard, "open_planner", lambda *_: nullcontext(planner))
        monkeypatch.setattr(data_guard, "forecast_deletion", AsyncMock(return_value=deletion))
        bundle, deployment = SimpleNamespace(git=None), SimpleNamespace(component=deployed)
        return await data_guard.check_data(bundle, deployment, None, object, drops_values=True)

    return check_data


async def test_one_incomplete_plan_makes_the_loss_unknown(check_data):
    assert await check_data(COMPLETE, COMPLETE)
    assert not await check_data(COMPLETE, INCOMPLETE)


async def test_the_data_of_an_unreadable_component_is_not_safe(check_data):
    assert not await check_data(COMPLETE, deployed=WITH_DATA | {"status": {"inventory": "damaged"}})


@pytest.mark.parametrize(("verb", "plan_knows"), [(ChangeVerb.RECREATE, True), (ChangeVerb.DELETE, False)])
async def test_a_known_loss_is_refused_although_the_plan_is_incomplete(check_data, verb, plan_knows):
    change = ObjectChange(None, verb, Key.of(VOLUME), loses_data=plan_knows)
    with pytest.raises(DeployError, match="nothing was applied"):
        await check_data(ComponentPlan("app", changes=[change]))
