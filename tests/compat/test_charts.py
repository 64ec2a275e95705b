"""Values that worked with the released charts still work, and give the same objects."""

from __future__ import annotations

import json
import shutil
from functools import partial
from pathlib import Path

import helm_python
import pytest
import yaml

from tests.compat.breaks import find_losses, find_rendering_breaks
from tests.compat.chart_values import find_value_breaks, sample_values
from tests.compat.corrections import assert_no_breaks
from tests.compat.schema_breaks import find_schema_breaks
from tests.compat.trees import Tree, by_kind_and_name, parse_manifests
from tests.manifests.chart.rendering import CLIENT_CERT, HOOK_TOKEN, IMAGE, INSTALLATIONS, TLS, merged, nested
from tests.support.types import Object
from tools.charts import render_chart

ARUBA = "helm/aruba-cloud-operator"
COMPONENT = "helm/component-operator"

pytestmark = [pytest.mark.sweep, pytest.mark.core, pytest.mark.parametrize("chart", [ARUBA, COMPONENT])]

VALUES = {
    ARUBA: INSTALLATIONS,
    COMPONENT: {
        "token": merged(IMAGE, HOOK_TOKEN),
        "no authentication": merged(IMAGE, nested("hookAuth.mode", "none")),
        "client certificate": merged(IMAGE, TLS, CLIENT_CERT),
    },
}
"""The values of each chart, by the name of the installation."""
BASES_BY_SECTION = {
    "config": ("approle", "keys in values", "approle from secrets", "token file", "kubernetes"),
    "hookAuth": ("token", "client certificate", "no authentication"),
    "tls": ("client certificate", "token"),
}
"""The installations with which the values of a section are tried. Other sections need only `token`."""
WITHOUT_CRDS = {ARUBA: nested("crds.enabled", False), COMPONENT: nested("crds.install", False)}
"""The CRDs take most of the time of a render."""


def test_the_schema_is_not_narrowed(release, checkout, chart):
    assert_no_breaks(find_schema_breaks(chart, read_schema(release, chart), read_schema(checkout, chart)))


def test_no_default_changes(release, checkout, chart):
    assert_no_breaks(find_losses(f"{chart} > defaults", read_defaults(release, chart), read_defaults(checkout, chart)))


def test_each_installation_keeps_its_objects(release, checkout, chart):
    breaks = []
    for name, installation in VALUES[chart].items():
        values = merged(installation, WITHOUT_CRDS[chart])
        old = render_text(release.root / chart, values)
        new = render_text(checkout.root / chart, values)
        if old is None:
            continue  # the installation uses values that are not released yet
        if new is None:
            breaks.append(f"{chart} > {name}: now refused")
        else:
            breaks += find_rendering_breaks(chart, objects_in(old), objects_in(new))
    assert_no_breaks(breaks)


def test_an_upgrade_with_reused_values_keeps_the_objects(release, checkout, chart, tmp_path):
    """With `--reuse-values`, Helm takes the defaults of the installed chart instead of the new defaults."""
    reused = shutil.copytree(checkout.root / chart, tmp_path / chart)
    shutil.copy(release.root / chart / "values.yaml", reused)
    old = join_manifests(render_chart(VALUES[chart]["token"], chart=release.root / chart))
    new = join_manifests(render_chart(VALUES[chart]["token"], chart=reused))
    assert_no_breaks(find_rendering_breaks(chart, objects_in(old), objects_in(new)))


def test_each_released_value_is_still_accepted_and_used(release, checkout, chart):
    render_old = partial(render_text, release.root / chart)
    render_new = partial(render_text, checkout.root / chart)
    assert render_old(merged(VALUES[chart]["token"], WITHOUT_CRDS[chart]))
    breaks = []
    for section, schema in read_schema(release, chart)["properties"].items():
        names = BASES_BY_SECTION.get(section, ["token"])
        bases = [merged(VALUES[chart][name], WITHOUT_CRDS[chart]) for name in names]
        samples = list(sample_values(section, schema))
        breaks += find_value_breaks(chart, samples, bases, render_old, render_new)
    assert_no_breaks(breaks)


def read_schema(tree: Tree, chart: str) -> Object:
    return json.loads(tree.read(f"{chart}/values.schema.json"))


def read_defaults(tree: Tree, chart: str) -> Object:
    """Returns the default values without the tags of images, which any release may update."""
    defaults = yaml.safe_load(tree.read(f"{chart}/values.yaml"))
    return merged(defaults, nested("image.tag", ""), nested("metacontroller.image.tag", ""))


def render_text(chart: Path, values: Object) -> str | None:
    """Returns the manifests, or None if the chart refuses the values."""
    try:
        return join_manifests(render_chart(values, chart=chart))
    except helm_python.HelmError:
        return None


def join_manifests(files: dict[str, str]) -> str:
    return "\n---\n".join(text for name, text in files.items() if name.endswith(".yaml"))


def objects_in(text: str) -> dict[str, Object]:
    return by_kind_and_name(parse_manifests(text))
