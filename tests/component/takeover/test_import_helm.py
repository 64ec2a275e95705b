"""`import --helm` writes Components for Helm releases. tests/e2e/test_component_helm.py uses the real Helm."""

from __future__ import annotations

import pytest
import yaml

from tests.component.takeover.helm_imports import install_with_subchart, run_import, with_manifest
from tests.support.artifacts import pack
from tests.support.component.helm_releases import HELM_CHART, INSTALLED_CONFIG_MAP, apply_as_helm, release_secret
from tests.support.component.upgrades import workload
from tests.support.component.user import blueprint, component, config_map, crd_manifest, custom_object
from tests.support.rendering import chart, config_map_template

LABELLED_BY_FLUX = """
apiVersion: v1
kind: ConfigMap
metadata: {name: shown, labels: {helm.toolkit.fluxcd.io/name: theirs, helm.toolkit.fluxcd.io/namespace: default}}
"""


@pytest.fixture(autouse=True)
def _no_repositories(tmp_path, monkeypatch):
    monkeypatch.setenv("HELM_REPOSITORY_CONFIG", str(tmp_path / "absent"))  # hides the repositories of this machine


async def test_a_release_with_large_numbers_is_taken_over_without_a_hook(user, runs, tmp_path):
    files = HELM_CHART | chart(a=config_map_template("cat .Values.tag .Values.size"))  # HELM_CHART has hook Jobs
    values = {"tag": 20260101, "size": 5000000}  # Helm has only floats, so it prints `size` as 5e+06
    await apply_as_helm(
        user, config_map("shown", text="20260101 5e+06"), release_secret(1, "deployed", files, values=values)
    )
    code, _, stderr = await run_import(user, "--output", str(tmp_path))
    assert (code, "may hold passwords" in stderr, await user.get("Component", "app")) == (0, True, None)
    file = tmp_path / "default_app.yaml"
    assert file.stat().st_mode & 0o077 == 0  # only the owner can read it
    await user.apply(*yaml.safe_load_all(file.read_text()))
    await user.until_ready()
    assert runs.take_started() == []  # the fixture `runs` has recorded no start of a Job or Pod
    code, objects, _ = await run_import(user)
    assert (code, objects) == (0, []), "the release has a Component now"


async def test_the_option_chart_must_name_the_installed_chart_of_a_release_with_subcharts(user, tmp_path):
    archive = await install_with_subchart(user, tmp_path)
    (other := tmp_path / "other.tgz").write_bytes(pack({f"app/{name}": text for name, text in HELM_CHART.items()}))
    code, objects, stderr = await run_import(user, "--chart", str(other))
    assert (code, objects, "is not the chart that is installed" in stderr) == (1, [], True)
    await user.apply(*(await run_import(user, "--chart", str(archive))).objects)
    await user.until_ready()
    assert [item["name"] for item in (await user.live("Component", "app"))["status"]["inventory"]] == ["db"]


@pytest.mark.parametrize("folder", ["crds", "files"])
async def test_import_warns_that_the_crds_of_a_chart_will_be_updated(user, folder):
    files = HELM_CHART | {f"{folder}/a.yaml": crd_manifest("example.org", "Widget")}  # it renders INSTALLED_CONFIG_MAP
    await apply_as_helm(user, INSTALLED_CONFIG_MAP, release_secret(1, "deployed", files))
    assert ("also updates the chart's CRDs" in (await run_import(user)).stderr) == (folder == "crds")


async def test_a_chart_whose_objects_the_cluster_refuses_gets_a_suspended_component(user):
    """Helm's client-side apply accepts two variables with the same name. Server-side apply does not."""
    main = {"name": "main", "image": "app:1", "env": [{"name": "A", "value": "1"}]}
    files = chart(a=workload("web", {"containers": [main | {"env": main["env"] * 2}]}))
    await apply_as_helm(user, workload("web", {"containers": [main]}), release_secret(1, "deployed", files))
    code, objects, stderr = await run_import(user)
    assert (code, objects[-1]["spec"]["suspend"], "two entries with the same key" in stderr) == (1, True, True)


async def test_a_takeover_that_would_change_something_is_suspended(user):
    await apply_as_helm(user, config_map("shown", text="edited"), release_secret(revision=1, state="deployed"))
    code, objects, stderr = await run_import(user)
    assert (code, objects[-1]["spec"]["suspend"], "default/shown in data.text" in stderr) == (1, True, True)


@pytest.mark.parametrize(
    ("existing", "code", "reason"),
    [
        ([release_secret(1, "deployed"), release_secret(2, "pending-upgrade")], 1, "has the status pending-upgrade"),
        ([release_secret(revision=1, state="uninstalled")], 0, "it is uninstalled"),
        # A damaged record.
        ([release_secret(revision=1, state="deployed") | {"data": {"release": "AAAA"}}], 1, "is not a valid record"),
        ([release_secret(1, "deployed", HELM_CHART | chart(a='{{ include "of.library" . }}'))], 1, "in --chart"),
        (
            [release_secret(revision=1, state="deployed"), blueprint("app", INSTALLED_CONFIG_MAP)],
            1,
            "would overwrite Blueprint default/app",
        ),
        (
            [release_secret(1, "deployed"), component("app") | {"spec": component("app")["spec"] | {"name": "b"}}],
            1,
            "its name",  # a Component `app` exists, but for the release `b`
        ),
    ],
)
async def test_a_release_that_is_not_imported_is_reported_with_the_reason(user, existing, code, reason):
    await apply_as_helm(user, INSTALLED_CONFIG_MAP, *existing)
    result = await run_import(user, "-A")
    assert (result.code, result.objects) == (code, [])
    assert "Release default/app" in result.stderr
    assert reason in result.stderr


async def test_a_release_is_not_imported_while_the_flux_object_that_manages_it_exists(user):
    await apply_as_helm(user, INSTALLED_CONFIG_MAP, with_manifest(release_secret(1, "deployed"), LABELLED_BY_FLUX))
    assert (await run_import(user)).objects  # the HelmRelease does not exist yet
    await user.install_crd(crd_manifest("helm.toolkit.fluxcd.io", "HelmRelease"))
    await user.apply(custom_object("helm.toolkit.fluxcd.io", "theirs", "HelmRelease"))
    code, objects, stderr = await run_import(user)
    assert (code, objects, "HelmRelease default/theirs: import that with --flux" in stderr) == (0, [], True)
