"""`deploy` applies nothing if changed values would delete data."""

from contextlib import nullcontext
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest

from hooks.cli.bundles.writes import DeployError
from hooks.cli.commands.deploy import data_guard
from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.pruning.data_loss import DataLoss
from hooks.component.planning.changes import ChangeVerb, ObjectChange
from hooks.component.planning.plan import ComponentPlan
from tests.unit.component.engine.deletions import component, live, record

VOLUME = live("PersistentVolumeClaim", "data")
WITH_DATA = component(record(VOLUME), record(live("ConfigMap", "settings"))).raw


@pytest.fixture
def check_data(monkeypatch):
    """Runs the check with these plans."""

    async def check_data(*plans):
        planner = SimpleNamespace(plan=AsyncMock(return_value=plans))
        monkeypatch.setattr(data_guard, "preview_bundle", lambda *_: [WITH_DATA])
        monkeypatch.setattr(data_guard, "open_planner", lambda *_: nullcontext(planner))
        bundle, deployment = SimpleNamespace(git=None), SimpleNamespace(component=WITH_DATA)
        return await data_guard.check_data(bundle, deployment, None, object, drops_values=True)

    return check_data


@pytest.mark.parametrize("loss", [DataLoss((Key.of(VOLUME),)), DataLoss(unknown=True)])
@pytest.mark.parametrize("verb", [ChangeVerb.RECREATE, ChangeVerb.DELETE])
async def test_a_possible_loss_is_refused_although_the_plan_is_incomplete(check_data, verb, loss):
    change = ObjectChange(None, verb, Key.of(VOLUME), loss=loss)
    with pytest.raises(DeployError, match="nothing was applied"):
        await check_data(ComponentPlan("app", changes=[change]))
