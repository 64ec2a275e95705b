"""`doctor` estimates Metacontroller's memory from a sample of the objects that it caches."""

import pytest

from hooks.cli.inspection.memory import SAMPLE_SIZE, check_memory
from hooks.cli.installation.operators import ARUBA
from hooks.cli.installation.setup import OperatorSetup  # how an operator was installed
from hooks.cli.installation.workloads import Workload
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from tests.unit.cli.installed import metacontroller as metacontroller_workload

# A CompositeController that refers to a Secret.
WITH_TOKEN = {"spec": {"hooks": {"sync": {"webhook": {"authorization": {"secretRef": {"name": "token"}}}}}}}


class ClusterWithSecrets:
    """Has 5,000 small Secrets, and then as many Secrets of 60 kB in a later Namespace."""

    def __init__(self, controller=WITH_TOKEN, failure=None):
        self.controller, self.failure, self.reads = controller, failure, 0
        self.names = [(namespace, f"s{number}") for namespace in ("a", "z") for number in range(5_000)]

    async def get_path(self, path):
        self.reads += 1
        if path.endswith(f"?limit={SAMPLE_SIZE}"):
            return {"metadata": {"continue": "more"}, "items": [{}] * SAMPLE_SIZE}
        if self.failure:
            raise RequestFailed(self.failure)
        return {"data": {"release": "x" * (80_000 if "/z/" in path else 10)}}  # 60 kB in base64

    async def list_items(self, path, headers=None, slim=False):
        if path.endswith("/secrets"):
            assert "PartialObjectMetadataList" in headers["Accept"]
            return [{"metadata": {"namespace": namespace, "name": name}} for namespace, name in self.names]
        return [self.controller] if path.endswith("/compositecontrollers") else []


def metacontroller(limit):
    raw = metacontroller_workload()
    containers = raw["spec"]["template"]["spec"]["containers"]
    containers[0]["resources"] = {"limits": {"memory": limit}}
    containers.insert(0, {"image": "mesh/proxy", "resources": {"limits": {"memory": "64Mi"}}})
    return Workload("StatefulSet", raw)


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("limit", "level", "text"),
    [("3Gi", "ok", "3,072 MiB"), ("2Gi", "warn", "little is left"), ("1G", "warn", "may not start again")],
)
async def test_the_estimate_is_compared_with_the_limit(limit, level, text):
    cluster = ClusterWithSecrets()
    finding = await check_memory(cluster, metacontroller(limit), OperatorSetup(ARUBA))  # `finding.what` is the message
    # The Secrets are 400 MB of JSON, and each byte takes 3.5 bytes of memory (SECRET_FACTOR).
    assert "about 1,400 MiB at a start, mostly to cache the cluster's 10,000 secrets" in finding.what
    assert (finding.level, text in finding.what, "to 3Gi" in str(finding.fix)) == (level, True, level == "warn")
    assert cluster.reads == SAMPLE_SIZE + 1  # the first page, and each Secret of the sample


@pytest.mark.parametrize(("controller", "limit"), [({"spec": {"parentResource": {}}}, "1Gi"), (WITH_TOKEN, None)])
async def test_no_secret_is_read_without_a_secret_ref_or_without_a_memory_limit(controller, limit):
    cluster = ClusterWithSecrets(controller | {"spec": controller["spec"] | {"resources": [{"resource": "in/valid"}]}})
    assert (await check_memory(cluster, metacontroller(limit), OperatorSetup(ARUBA))).level == "ok"
    assert cluster.reads == 0


async def test_secrets_that_cannot_be_read_do_not_count_as_empty():
    finding = await check_memory(
        ClusterWithSecrets(failure=KubeFailure("forbidden")), metacontroller(limit="2Gi"), OperatorSetup(ARUBA)
    )
    assert (finding.level, finding.what) == ("warn", "Metacontroller's memory not checked: forbidden")
