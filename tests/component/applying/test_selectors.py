"""An upgrade changes the selectors of a Service and of its workload."""

import pytest

from tests.support.component.app import deployment
from tests.support.component.scenarios_edits import changed_common_label, service


@pytest.mark.quick
async def test_a_service_keeps_its_selector_while_that_of_the_workload_is_refused(user) -> None:
    await changed_common_label(user, "web")


@pytest.mark.parametrize("policy", [{"update_policy": "recreate"}, {"reconcile_policy": "once"}])
async def test_a_service_gets_its_selector_if_nothing_is_refused(user, policy) -> None:
    old = [service("web", selector={"app": "web"}), deployment("web", ready_after="1s", **policy)]
    await user.install(*old)
    await user.set_manifests(*(text.replace("app: web", "app: new") for text in old))
    await user.until_ready(revision=2)
    assert (await user.live("Service", "web"))["spec"]["selector"] == {"app": "new"}
