"""Compares what `check` knows about Flux's source kinds with their real CRDs."""

from __future__ import annotations

import pytest
import yaml

from hooks.cli.commands.check.flux_sources import SCHEMAS, SPECS
from hooks.component.sources import flux
from hooks.fakes.kubernetes.schema.schema import Schema
from tests.e2e.flux.definitions import flux_definitions


def rules_of(schema: dict) -> dict:
    """Returns what a schema demands of each field. A field with a default need not be written."""
    fields = schema.get("properties", {})
    return {
        "type": schema["type"],
        "pattern": schema.get("pattern"),
        "enum": set(schema.get("enum", ())),
        "required": {name for name in schema.get("required", ()) if "default" not in fields[name]},
        "fields": {name: rules_of(field) for name, field in fields.items()},
        **{part: rules_of(schema[part]) for part in ("items", "additionalProperties") if part in schema},
    }


@pytest.mark.parametrize("kind", sorted({*SPECS, *(kind.name for kind in flux.KINDS)} - {flux.EXTERNAL_ARTIFACT}))
def test_the_description_of_a_source_agrees_with_its_crd(kind) -> None:
    """No repository has an ExternalArtifact, because a controller creates it."""
    (crd,) = map(yaml.safe_load, flux_definitions(kind))
    for version in crd["spec"]["versions"]:
        real = version["schema"]["openAPIV3Schema"]
        ours = SCHEMAS[f"{flux.GROUP}/{version['name']}/{kind}"]
        assert rules_of(ours["properties"]["spec"]) == rules_of(real["properties"]["spec"])
        assert Schema(real).validate({}, None) == []  # `check` can use the CRD that -f supplies
