"""`helm upgrade --reuse-values` renders the new templates with the old chart's values.yaml."""

from __future__ import annotations

import shutil

import pytest
import yaml

from tests.manifests.chart.rendering import (
    HOOK_TOKEN,
    IMAGE,
    MINIMAL_VALUES,
    merged,
    minimal_values_with,
    nested,
    only,
    render,
)
from tests.support.releases import BEFORE_COMPONENTS, BEFORE_HTTP_SOURCES_OPTION, BEFORE_KIND_GROUPS, extract_release
from tools.charts import CHART, COMPONENT_RELEASE  # CHART is the folder of the Aruba operator's chart

_, _, COMPONENT_CHART = COMPONENT_RELEASE  # Namespace, release name, chart folder
NO_HTTP_SOURCES = merged(nested("options.httpSources", None), nested("options.artifactServers", None))
"""The old release lacks these lists. Each stays unset in an upgrade, and the process has the chart's default."""
CURRENT_LOGIN_URL = nested("config.auth.idp", "https://mylogin.aruba.it/auth")
"""The value that the upgrade guide tells users to set, because the old default names a host that Aruba has left."""


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("commit", "chart", "values"),  # tests/compat has the latest release
    [
        (BEFORE_COMPONENTS, CHART, MINIMAL_VALUES),
        (BEFORE_KIND_GROUPS, CHART, MINIMAL_VALUES),
        (BEFORE_HTTP_SOURCES_OPTION, COMPONENT_CHART, IMAGE | HOOK_TOKEN),
    ],
)
def test_the_values_file_of_an_older_release_renders_the_same_objects(tmp_path, commit, chart, values):
    file = f"helm/{chart.name}/values.yaml"
    reused = shutil.copytree(chart, tmp_path / "new" / chart.name)
    shutil.copy(extract_release(commit, tmp_path, file) / file, reused)
    values = merged(values, CURRENT_LOGIN_URL) if chart == CHART else values
    requests = {"cpu": "50m", "memory": "200Mi"}  # older releases reserved more, and their values keep doing so
    values = merged(values, {"controller": {"manager": {"resources": {"requests": requests}}}})
    assert render(values, chart=reused) == render(values if chart == CHART else values | NO_HTTP_SOURCES, chart=chart)


@pytest.mark.parametrize(
    ("is_reused", "chosen", "expected"),
    [
        (True, "automatic", None),
        (True, "confirm-data", "confirm-data"),
        (True, "confirm-deletion", "confirm-deletion"),
        (False, "automatic", "automatic"),
    ],
)
def test_reused_values_do_not_keep_the_default_that_prunes_data(tmp_path, is_reused, chosen, expected):
    chart = shutil.copytree(COMPONENT_CHART, tmp_path / COMPONENT_CHART.name)
    defaults = yaml.safe_load((chart / "values.yaml").read_text())
    if is_reused:
        del defaults["defaultsVersion"]
    (chart / "values.yaml").write_text(yaml.safe_dump(merged(defaults, nested("options.prune", chosen))))
    (container,) = only("Deployment", render(IMAGE | HOOK_TOKEN, chart=chart))["spec"]["template"]["spec"]["containers"]
    assert {item["name"]: item.get("value") for item in container["env"]}.get("COMPONENT_PRUNE") == expected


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
