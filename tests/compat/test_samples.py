"""An upgrade with the release's samples of all kinds changes neither them nor what programs read about them."""

from __future__ import annotations

import json

import pytest

from hooks.aruba.schedules.model import SCHEDULE
from hooks.fakes.kubernetes import kubeconfig
from tests.compat.breaks import find_losses
from tests.compat.cloud_state import find_writes, read_lasting_fields, reconcile_now, until_active
from tests.compat.corrections import assert_no_breaks
from tests.compat.outputs import find_output_breaks, read_outputs
from tests.compat.trees import by_kind_and_name
from tests.compat.upgrade import UpgradeCluster, upgrade_cluster
from tests.support.console import last_call_number
from tests.support.manifests import name_of, ref, vpc
from tests.support.samples import sample_secrets
from tests.support.schedules import schedule
from tests.support.types import Object

pytestmark = [pytest.mark.sweep, pytest.mark.core, pytest.mark.real_time]

VOLUME = "shop-web1-data"  # one of the samples
WORKING_COMMANDS = (
    "graph",
    "graph -n default",
    "plan -f larger.json",
    "plan -f larger.json -o json",
    "plan -f waiting.json",
    "import --project {project} --tenant t-100",
    "import --project {project} --kubeconfig other-namespace",
    "doctor -o json --kubeconfig unreachable",
    "controllers --base-url https://hooks.example --bearer-secret a/b",
)
OTHER_COMMANDS = (
    "plan -f missing.json",
    "plan --unknown-option",
    "import --project {project} --kubeconfig unreachable",
    "import --project 000000000000000000000000",
    f"release blockstorage default/{VOLUME} --force",  # without --yes
    "release vpc default/missing --force",
    "doctor --kubeconfig unreachable",
    "doctor --kubeconfig missing",
)


async def test_samples_secrets_schedules_and_outputs_are_the_same_after_an_upgrade(release, checkout, tmp_path):
    samples = release.manifests("docs/reference/samples/*.yaml")
    async with upgrade_cluster("aruba", tmp_path) as cluster:
        write_input_files(cluster, samples)
        project_id = await create_project_in_console(cluster)
        working = [line.format(project=project_id) for line in WORKING_COMMANDS]
        others = [line.format(project=project_id) for line in OTHER_COMMANDS]

        async with cluster.running(release):
            await cluster.user.apply(*sample_secrets())
            await cluster.apply_until_active(*samples)
            source = {"volumeReference": {"name": VOLUME}}
            await cluster.apply(schedule("leap-day", "Snapshot", source, schedule="0 3 29 2 *", keep=2))
            first_copy = await run_schedule(cluster, "first")
            released_outputs = await read_outputs(cluster, release, working, others)
        objects = await read_lasting_fields(cluster)
        assert objects[f"BlockStorage/{VOLUME}"]["status"]["appliedSpec"]
        secrets = await read_secrets(cluster)
        last_call = await last_call_number(cluster)

        async with cluster.running(checkout):
            await reconcile_now(cluster, samples, "upgraded")
            await until_active(cluster, *samples)
            outputs = await read_outputs(cluster, checkout, working, others)
            breaks = await find_writes(cluster, last_call)
            breaks += find_losses("objects", objects, await read_lasting_fields(cluster))
            breaks += find_losses("Secrets", secrets, await read_secrets(cluster))
            breaks += find_output_breaks(released_outputs, outputs)
            assert_no_breaks(breaks)

            # The schedule keeps two copies, and counts the copy that the release has made.
            await run_schedule(cluster, "second")
            assert await cluster.get("Snapshot", first_copy)
            await run_schedule(cluster, "third")
            await cluster.until_gone("Snapshot", first_copy)


def write_input_files(cluster: UpgradeCluster, samples: list[Object]) -> None:
    volume = by_kind_and_name(samples)[f"BlockStorage/{VOLUME}"]
    larger_spec = volume["spec"] | {"sizeGB": volume["spec"]["sizeGB"] + 20}
    files = {
        "larger.json": json.dumps(volume | {"spec": larger_spec}),
        "waiting.json": json.dumps(vpc(projectReference=ref("missing"))),
        "other-namespace": cluster.kubeconfig.read_text().replace("namespace: default", "namespace: kube-system"),
        "unreachable": kubeconfig(cluster.closed_url),
    }
    for name, text in files.items():
        (cluster.folder / name).write_text(text)


async def create_project_in_console(cluster: UpgradeCluster) -> str:
    """Creates a project with one address, for `import`. Returns the project's ID."""
    project = await cluster.admin("POST", "resources", {"kind": "Project", "name": "by-hand", "tags": []})
    properties = {"billingPlan": {"billingPeriod": "Hour"}}
    address = {"kind": "ElasticIP", "name": "by-hand", "tags": [], "projectId": project["id"], "properties": properties}
    await cluster.admin("POST", "resources", address)
    return project["id"]


async def read_secrets(cluster: UpgradeCluster) -> Object:
    secrets = (await cluster.kube.get("/api/v1/secrets")).json()["items"]
    return {name_of(secret): secret.get("data", {}) for secret in secrets}


async def run_schedule(cluster: UpgradeCluster, request: str) -> str:
    """Asks the schedule for a run, and returns the name of the new copy."""
    earlier = (await cluster.status(SCHEDULE.kind, "leap-day")).get("lastCopy")
    await cluster.annotate(SCHEDULE.kind, "leap-day", run_at=request)

    async def new_copy() -> str | None:
        latest = (await cluster.status(SCHEDULE.kind, "leap-day")).get("lastCopy")
        return latest if latest != earlier else None

    return await cluster.until(new_copy)
