"""`helm upgrade --reuse-values` renders the new templates with the old chart's values.yaml."""

from __future__ import annotations

import shutil
from functools import reduce

import pytest
import yaml
from helm_python import HelmError

from tests.manifests.chart.rendering import HOOK_TOKEN, IMAGE, MINIMAL_VALUES, minimal_values_with, nested, only, render
from tools.charts import CHART, COMPONENT_RELEASE  # CHART is the folder of the Aruba operator's chart

_, _, COMPONENT_CHART = COMPONENT_RELEASE  # Namespace, release name, chart folder


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("chart", "values", "new"),  # tests/compat has the values of the latest release
    [
        (CHART, MINIMAL_VALUES, ["kindGroups", "enableGroups", "admission", "config.auth.realm", "dashboard"]),
        (COMPONENT_CHART, IMAGE | HOOK_TOKEN, ["scratch", "options.renderWorkers", "rbac"]),
    ],
)
def test_values_that_the_older_chart_lacked_get_their_defaults(tmp_path, chart, values, new):
    reused = shutil.copytree(chart, tmp_path / chart.name)
    defaults = yaml.safe_load((chart / "values.yaml").read_text())
    for path in new:
        *sections, name = path.split(".")
        del reduce(dict.get, sections, defaults)[name]
    (reused / "values.yaml").write_text(yaml.safe_dump(defaults))
    assert render(values, chart=reused) == render(values, chart=chart)


def render_with_defaults(tmp_path, defaults):
    chart = shutil.copytree(COMPONENT_CHART, tmp_path / COMPONENT_CHART.name)
    (chart / "values.yaml").write_text(yaml.safe_dump(defaults))
    return render(IMAGE | HOOK_TOKEN, chart=chart)


def test_reused_defaults_that_prune_data_are_refused(tmp_path):
    with pytest.raises(HelmError, match=r"options\.prune is automatic.* --reset-then-reuse-values"):
        render_with_defaults(tmp_path, nested("options.prune", "automatic"))


@pytest.mark.parametrize(("version", "chosen"), [({}, "confirm-data"), ({"defaultsVersion": 2}, "automatic")])
def test_a_prune_policy_that_was_no_default_is_kept(tmp_path, version, chosen):
    objects = render_with_defaults(tmp_path, version | nested("options.prune", chosen))
    (container,) = only("Deployment", objects)["spec"]["template"]["spec"]["containers"]
    assert {"name": "COMPONENT_PRUNE", "value": chosen} in container["env"]


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("chart", [CHART, COMPONENT_CHART])
def test_each_template_fills_in_the_defaults(chart):
    """Helm promises no order of templates, so each must begin by including the helper `defaults`."""
    templates = (chart / "templates").rglob("[!_]*.*")
    beginnings = {file: "".join(file.read_text().splitlines()[:2]) for file in templates}
    assert [file.name for file, text in beginnings.items() if '.defaults" . -}}' not in text] == []
    assert "required" not in yaml.safe_load((chart / "values.schema.json").read_text())


@pytest.mark.sweep
@pytest.mark.parametrize("path", ["controller", "config.auth.multi", "hookAuth.clientCertificate.ca", "config.gateway"])
def test_an_empty_section_has_its_defaults(path):
    assert render(minimal_values_with(path, None)) == render(MINIMAL_VALUES)


def test_a_mapping_that_the_user_removed_is_not_restored():
    created = only("Deployment", render(minimal_values_with("controller.podSecurityContext", None)))
    assert not created["spec"]["template"]["spec"].get("securityContext")
