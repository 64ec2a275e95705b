"""The local Metacontroller with the local Kubernetes API. The tests of the operators cover the calls that succeed."""

from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient
from hooks.fakes.kubernetes import KubernetesApi
from tests.fakes.kubernetes.widgets import CRDS, GROUP, crd, create_widget
from tests.fakes.metacontroller.harness import MetacontrollerHarness, composite_manifest
from tests.support.time import LoopClock


async def test_repeated_failures_of_a_webhook_increase_the_count_of_one_event():
    controller = composite_manifest("widgets", hooks=("sync",), parent={"apiVersion": f"{GROUP}/v1"})
    harness = MetacontrollerHarness(controller, kubernetes=KubernetesApi(LoopClock(), seeded_random(1)))
    harness.responses["sync"] = [b"<html>"]  # every call of the hook gets this invalid response
    async with AsyncClient(transport=harness.net, base_url="http://kube") as client:
        await client.post(CRDS, json=crd())
        await create_widget(client)
        await harness.run_for(0.5)
        (event,) = (await client.get("/api/v1/namespaces/default/events")).json()["items"]
    assert event["reason"] == "SyncError"
    assert event["count"] == 7  # the attempts that the backoff allows in 0.5 s
    assert event["involvedObject"]["name"] == "one"  # the default name in `create_widget`
