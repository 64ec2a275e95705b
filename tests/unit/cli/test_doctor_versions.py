"""`doctor` checks for CRD plurals that another API group has too, and for obstacles to an operator's downgrade."""

from __future__ import annotations

import json
import re
from copy import deepcopy
from pathlib import Path

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.cli.commands.doctor import _check_operator_downgrade, _read_older_crds
from hooks.cli.commands.doctor.downgrade import _schema, check_downgrade
from hooks.cli.connection.cluster import CommandClient
from tests.support.pages import REPO_ROOT
from tests.support.releases import LATEST_RELEASE, extract_release
from tests.support.time import LoopClock
from tests.unit.cli.installed import ARUBA_API, CRDS, InstalledCluster, api_error, only_problem


async def test_a_plural_that_another_api_group_also_has_is_reported() -> None:
    installation = InstalledCluster()  # a fake: `paths` has the responses of Kubernetes
    groups = [f"{name}/v1" for name in ("velero.io", "silent.example", "arubacloud.com")]
    installation.paths["/apis"] = {
        "groups": [{"name": group.removesuffix("/v1"), "preferredVersion": {"groupVersion": group}} for group in groups]
    }
    installation.paths["/apis/velero.io/v1"] = installation.paths["/apis/arubacloud.com/v1"] = {
        "resources": [{"name": "backups"}]
    }
    installation.paths["/apis/silent.example/v1"] = api_error(503)
    assert (await only_problem(installation)).what.endswith("only one of backups.arubacloud.com and backups.velero.io")


def spec_fields(installation: InstalledCluster, plural: str) -> dict:
    (version,) = installation.paths[f"{CRDS}/{plural}.arubacloud.com"]["spec"]["versions"]
    return version["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"]


@pytest.mark.parametrize("addition", [{"profile": {"type": "string"}}, {"powerState": {"enum": ["On", "Off", "Idle"]}}])
async def test_newer_crds_are_kept_also_if_another_crd_differs_only_in_its_text(addition) -> None:
    installation = InstalledCluster()
    installation.paths = deepcopy(installation.paths)
    spec_fields(installation, "cloudservers").update(addition)
    spec_fields(installation, "vpcs")["tags"]["description"] = "Another text."
    found = await only_problem(installation)
    assert str(found).startswith("warn  the CRDs are newer than this version")
    assert found.steps == ("keep them, because older CRDs would drop fields from your objects",)


async def test_crds_that_lack_a_field_must_be_replaced_even_if_they_have_another() -> None:
    installation = InstalledCluster()
    installation.paths = deepcopy(installation.paths)
    spec_fields(installation, "cloudservers")["profile"] = {"type": "string"}
    del spec_fields(installation, "vpcs")["tags"]
    assert str(await only_problem(installation)).startswith("fail  CRD ")


async def downgrade_findings(installation: InstalledCluster, older) -> list[str]:
    async with installation.http_client() as client:
        return [
            str(item) async for item in check_downgrade(CommandClient(client, LoopClock()), crds(discover()), older)
        ]


async def test_objects_that_the_older_version_cannot_read_are_named() -> None:
    older = [crd for crd in deepcopy(crds(discover())) if crd["spec"]["names"]["kind"] != "Backup"]
    specs = {crd["spec"]["names"]["kind"]: _schema(crd, "spec")["properties"] for crd in older}
    specs["ElasticIP"]["projectReference"]["required"] = ["name", "namespace"]
    specs["SecurityRule"]["port"] = {"type": "string"}
    del specs["SecurityRule"]["target"]["properties"]["elasticIPReference"]
    installation = InstalledCluster()
    assert await downgrade_findings(installation, older) == ["ok    the older version can read all objects"]
    assert "has no CRD of this operator" in (await downgrade_findings(installation, []))[0]
    meta = {"name": "a", "namespace": "shop"}
    installation.paths[f"{ARUBA_API}/backups"] = {"items": [{"metadata": meta}]}
    installation.paths[f"{ARUBA_API}/elasticips"] = {
        "items": [{"metadata": meta, "spec": {"projectReference": {"name": "p"}}}]
    }
    rule = {"port": 22, "target": {"elasticIPReference": {"name": "office"}}}
    installation.paths[f"{ARUBA_API}/securityrules"] = {"items": [{"metadata": meta, "spec": rule}]}
    text = "\n".join(await downgrade_findings(installation, older))
    for words in (
        "does not know Backup shop/a", "spec.projectReference.namespace is required", "spec.port must be a string",
        "spec.target.elasticIPReference is unknown",
    ):  # fmt: skip
        assert words in text


@pytest.fixture(scope="module")
def older_release(tmp_path_factory):
    folder = tmp_path_factory.mktemp("older")
    return extract_release(LATEST_RELEASE, folder, "crds", "component-operator/crds", "helm")


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("folder", "levels"),  # each operator's objects and restrictions; crds/ has only the Aruba operator's CRDs
    [("", ["ok", "ok", "ok", "ok"]), ("crds", ["ok", "warn", "warn"]), ("helm", ["fail", "fail"])],
)
async def test_a_downgrade_is_checked_for_both_operators(older_release, folder, levels) -> None:
    older = _read_older_crds(str(older_release / folder))
    both, checkout = ["aruba", "component"], Path(folder)  # --back-to: the older checkout
    async with InstalledCluster().http_client() as client:
        cluster = CommandClient(client, LoopClock())
        checks = [_check_operator_downgrade(name, both, cluster, older, checkout) for name in both]
        found = [finding for findings in checks async for finding in findings]
    assert [finding.level for finding in found] == levels


@pytest.mark.parametrize("chart", ["aruba-cloud", "component"])
def test_the_older_chart_has_the_crds_value_that_the_upgrade_guide_sets(older_release, chart) -> None:
    page = (REPO_ROOT / "docs/operate/upgrade.md").read_text().replace("\\\n", "")
    [value] = re.findall(rf"older/helm/{chart}-operator .*--set crds\.(\w+)=false", page)
    schema = json.loads((older_release / f"helm/{chart}-operator/values.schema.json").read_text())
    assert value in schema["properties"]["crds"]["properties"]
