"""The samples of the Component operator: valid, complete, and the Component matches the Blueprint."""

from __future__ import annotations

import pytest
import yaml

from hooks.component.manifests import served_kinds
from tests.manifests.component.local_api import component_api, create

KINDS = {kind.names["kind"]: kind for kind in served_kinds()}


@pytest.mark.parametrize("size", ["minimal", "full"])
async def test_the_component_uses_the_blueprint(size):
    blueprint, component = (KINDS[kind].samples[size] for kind in ("Blueprint", "Component"))
    client = await component_api()  # a client of a new fake API server with the CRDs
    for sample in (blueprint, component):
        response = await create(client, sample)
        assert response.status_code == 201, response.text
    source = component["spec"]["sourceRef"]["blueprint"]
    assert source["name"] == blueprint["metadata"]["name"]
    assert source.get("namespace", "default") == blueprint["metadata"]["namespace"]
    for path, text in blueprint["spec"]["files"].items():
        assert path.startswith(component["spec"].get("path", ""))
        assert "kind" in yaml.safe_load(text) or path.rpartition("/")[2] in component["spec"]["valuesFiles"]


def test_the_full_samples_have_every_field():
    """`digest` would be outdated after each change of the Blueprint. The command `deploy` sets the other two."""
    advice = "Add the new field to the full sample in hooks/component/manifests/samples.py, and run make generate"
    shown = {kind: set(KINDS[kind].samples["full"]["spec"]) for kind in ("Component", "Blueprint")}
    assert shown["Component"] == set(KINDS["Component"].spec["properties"]) - {"digest"}, advice
    assert shown["Blueprint"] == set(KINDS["Blueprint"].spec["properties"]) - {"secretFilesDigest", "archive"}, advice
