"""An upgrade changes nothing that programs read: routes, metrics, exit codes and the output of commands."""

from __future__ import annotations

import json

import pytest
import yaml

from hooks.component.model.names import RECONCILE_AT
from hooks.fakes.kubernetes import kubeconfig
from tests.compat.cloud_state import reconcile_now, run_schedule, until_active
from tests.compat.corrections import assert_no_breaks
from tests.compat.outputs import find_output_breaks, read_outputs
from tests.compat.trees import by_kind_and_name
from tests.compat.upgrade import UpgradeCluster, upgrade_cluster
from tests.support.component.user import blueprint, component, config_map
from tests.support.manifests import ref, vpc
from tests.support.samples import sample_secrets
from tests.support.schedules import schedule
from tests.support.types import Object
from tests.support.waiting import REAL_TIMEOUT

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
    f"finalizers blockstorage default/{VOLUME} --force",  # without --remove
    "finalizers vpc default/missing --force",
    "doctor --kubeconfig unreachable",
    "doctor --kubeconfig missing",
)


async def test_the_outputs_of_the_aruba_operator_are_the_same_after_an_upgrade(release, checkout, tmp_path):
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
            await run_schedule(cluster, "first")
            released_outputs = await read_outputs(cluster, release, working, others)

        async with cluster.running(checkout):
            await reconcile_now(cluster, samples, "upgraded")
            await until_active(cluster, *samples)
            outputs = await read_outputs(cluster, checkout, working, others)
        assert_no_breaks(find_output_breaks(released_outputs, outputs))


async def test_the_outputs_of_the_component_operator_are_the_same_after_an_upgrade(release, checkout, tmp_path):
    edited = [blueprint("app", config_map("settings", text="edited")), component("app")]
    (tmp_path / "edited.yaml").write_text(yaml.safe_dump_all(edited))
    working = ("render -f edited.yaml", "plan -f edited.yaml -o json", "controllers --operator component")
    others = ("finalizers", "render -f missing.yaml")
    async with upgrade_cluster("component", tmp_path) as cluster:
        user = cluster.user
        async with cluster.running(release):
            await user.apply(blueprint("app", config_map("settings")), component("app"))
            await user.until_status("Ready", within=REAL_TIMEOUT)
            released_outputs = await read_outputs(cluster, release, working, others)

        async with cluster.running(checkout):
            await user.annotate("Component", "app", {RECONCILE_AT: "upgraded"})
            await user.until_live("Component", "app", has_been_reapplied, REAL_TIMEOUT)
            outputs = await read_outputs(cluster, checkout, working, others)
        assert_no_breaks(find_output_breaks(released_outputs, outputs))


def has_been_reapplied(item: Object) -> bool:
    status = item["status"]
    return status.get("lastHandledReconcileAt") == "upgraded" and status["state"] == "Ready"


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
