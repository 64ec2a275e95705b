"""The charts refuse each value that they do not know, so that a removed restriction cannot vanish unnoticed."""

import json

import pytest

from hooks.cli.installation.operators import ARUBA, COMPONENT
from hooks.cli.installation.releases.values import Choices, choose_values
from hooks.cli.objects.object_client import CommandError
from tests.manifests.chart.rendering import merged, nested
from tests.unit.cli.restriction_plans import Cluster, Releases, plan

KEY = {"config": {"existingSecret": "key"}}


def sections_of(schema):
    """Yields the schema of each value whose members the chart declares, at all levels."""
    if "properties" in schema:
        yield schema
        for member in schema["properties"].values():
            yield from sections_of(member)


@pytest.mark.parametrize("chart", [ARUBA, COMPONENT], ids=["aruba", "component"])
def test_each_section_is_closed_but_global_is_open_for_a_parent_chart(chart):
    schema = json.loads((chart.folder / "values.schema.json").read_text())
    assert {section.get("additionalProperties") for section in sections_of(schema)} == {False}
    assert schema["properties"]["global"].keys() == {"type", "description"}


@pytest.mark.parametrize(
    ("chart", "path", "value"),
    [(ARUBA, "settings.reference-policy", "granted"), (COMPONENT, "options.crossNamespaceSources", False)],
    ids=["aruba", "component"],
)
async def test_a_stored_value_that_is_unknown_stops_the_upgrade_until_null_removes_it(chart, path, value):
    section, name = path.split(".")
    stored = nested(path, value)
    helm = Releases(merged(KEY, stored), None) if chart is ARUBA else Releases(None, stored)
    with pytest.raises(CommandError, match=f"'{name}' not allowed.* --set {chart.operator}.PATH=null"):
        await plan(Cluster(), (chart,), helm)
    _, values = await plan(Cluster(), (chart,), helm, {chart.operator: nested(path, None)})
    assert values[chart][section] == {}


@pytest.mark.parametrize("path", ["controller.podSecurityContext", "settings.cloud-overrides.VPC.name"])
def test_any_other_null_reaches_the_chart(path):
    assert choose_values(ARUBA, {}, Choices(nested(path, None)), installed=True) == nested(path, None)
