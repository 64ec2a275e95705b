"""No restriction is lost by accident: `doctor` names what a downgrade drops."""

import base64
import gzip
import json
from contextlib import nullcontext

import pytest
import yaml
from helm_python import HelmError

from hooks.cli.commands.doctor.downgrade_values import check_dropped_values
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.installation.operators import ARUBA, COMPONENT
from hooks.cli.installation.recorded_restrictions import RESTRICTIONS, recorded_restrictions
from hooks.cli.installation.releases.helm import render_chart
from tests.manifests.chart.rendering import HOOK_TOKEN, IMAGE, MINIMAL_VALUES, merged, nested, vault
from tests.support.releases import LATEST_RELEASE, extract_release
from tests.support.time import LoopClock
from tests.unit.cli.chart_lookups import render_against
from tests.unit.cli.install_fakes import OWNED_BY_HELM
from tests.unit.cli.installed import COMPOSITE_CONTROLLERS, CRDS, DEPLOYMENTS, InstalledCluster, api_error

VAULT = vault(auth="kubernetes", role="aruba")
STRICT_COMPONENTS = yaml.safe_load((COMPONENT.folder / "values-strict.yaml").read_text())


@pytest.fixture
def older(tmp_path):
    """The schemas of a release's charts, which lack one value in each section of restrictions."""
    schemas = [f"helm/{chart.name}/values.schema.json" for chart in (ARUBA, COMPONENT)]
    extract_release(LATEST_RELEASE, tmp_path, *schemas)
    removed = [("settings", "confirm-deletion"), ("options", "artifactServers")]
    for file, (section, name) in zip(schemas, removed, strict=True):
        schema = json.loads((tmp_path / file).read_text())
        del schema["properties"][section]["properties"][name]
        (tmp_path / file).write_text(json.dumps(schema))
    return tmp_path


def installed(chart, values, *, has_release=True):
    """Returns a cluster with the rendered chart, and with Helm's record of it."""
    cluster, objects = InstalledCluster(), render_chart(chart, "cloud", "ops", values)
    of_kind = {kind: [item for item in objects if item["kind"] == kind] for kind in {item["kind"] for item in objects}}
    cluster.paths[DEPLOYMENTS] = {"items": of_kind["Deployment"]}
    cluster.paths[COMPOSITE_CONTROLLERS] = {"items": of_kind["CompositeController"]}
    for item in of_kind["CustomResourceDefinition"]:
        cluster.paths[f"{CRDS}/{item['metadata']['name']}"] = item
    for item in of_kind.get("ConfigMap", ()):
        cluster.paths[f"/api/v1/namespaces/ops/configmaps/{item['metadata']['name']}"] = item
    if has_release:
        for item in objects:
            item["metadata"].setdefault("annotations", {}).update(OWNED_BY_HELM["metadata"]["annotations"])
        record = json.dumps({"chart": {"metadata": {"name": chart.name}}, "config": values}).encode()
        data = {"release": base64.b64encode(base64.b64encode(gzip.compress(record))).decode()}
        cluster.paths["/api/v1/namespaces/ops/secrets"] = {"items": [{"metadata": {"labels": {}}, "data": data}]}
    return cluster


async def going_back(cluster, chart, checkout):
    """Returns the level and the first clause of each finding."""
    async with cluster.http_client() as client:
        findings = await check_dropped_values(CommandClient(client, LoopClock()), chart, checkout)
    return {f"{item.level} {item.what.removeprefix('going back drops ').partition(',')[0]}" for item in findings}


@pytest.mark.parametrize("has_release", [True, False])
async def test_going_back_names_each_strict_value_that_the_older_chart_refuses(older, has_release):
    cluster = installed(COMPONENT, merged(STRICT_COMPONENTS, IMAGE, HOOK_TOKEN), has_release=has_release)
    dropped = {text.partition(":")[0] for text in await going_back(cluster, COMPONENT, older)}
    assert dropped == {"fail options.artifactServers"}


async def test_going_back_keeps_the_values_that_the_older_chart_accepts(older):
    cluster = installed(ARUBA, merged(VAULT, nested("settings.cloud-overrides", {"VPC": {}})))
    kept = "ok the older version keeps the restrictions of the Aruba operator"
    assert await going_back(cluster, ARUBA, older) == {kept}


@pytest.mark.parametrize("has_release", [True, False])
async def test_going_back_names_the_confirmation_of_deletions(older, has_release):
    cluster = installed(
        ARUBA, merged(MINIMAL_VALUES, nested("settings.confirm-deletion", True)), has_release=has_release
    )
    assert await going_back(cluster, ARUBA, older) == {"fail settings.confirm-deletion: true"}
    assert recorded_restrictions(cluster.paths[f"{CRDS}/{ARUBA.main_kind}"])["settings"] == {"confirm-deletion": True}


async def test_restrictions_that_cannot_be_read_are_not_reported_as_kept(older):
    cluster = installed(ARUBA, MINIMAL_VALUES, has_release=False)
    [found] = await going_back(cluster, ARUBA, older / "helm")
    assert found.startswith("warn the restrictions of the Aruba operator not checked: cannot read helm/")
    cluster.paths["/api/v1/namespaces/ops/configmaps/aruba-cloud-operator-hooks"] = api_error(403)
    [found] = await going_back(cluster, ARUBA, older)
    assert found.startswith("warn the restrictions of the Aruba operator not checked: cannot read ConfigMap")


@pytest.mark.parametrize(
    ("listed", "message"),
    [
        (["blue", "new"], ""),
        (["blue", "gone"], "rbac.namespaces lists the Namespace gone, which does not exist: remove it"),
        (["leaving"], "rbac.namespaces lists the Namespace leaving, which is being deleted: replace it"),
    ],
)
def test_an_upgrade_names_a_listed_namespace_that_was_deleted(tmp_path, listed, message):
    record = json.dumps({"rbac": {"namespaces": ["blue", "gone", "leaving"]}})
    live = {
        COMPONENT.main_kind: {"metadata": {"annotations": {RESTRICTIONS: record}}},
        "blue": {"metadata": {"name": "blue"}},
        "leaving": {"metadata": {"deletionTimestamp": "2026-01-01T00:00:00Z"}},
    }
    values = merged(STRICT_COMPONENTS, IMAGE, HOOK_TOKEN, nested("rbac.namespaces", listed))
    with pytest.raises(HelmError, match=message) if message else nullcontext():
        render_against(live, COMPONENT, values, tmp_path, is_install=False, is_upgrade=True)
