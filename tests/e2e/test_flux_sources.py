"""Compares what `check` knows about Flux's source kinds with their real CRDs."""

from __future__ import annotations

import pytest

from hooks.cli.commands.check.flux_sources import SCHEMAS, SPECS
from hooks.component.sources import flux
from hooks.fakes.kubernetes.schema.schema import Schema
from tests.e2e.flux.definitions import newest_definition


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


def add_newer_rules(kind: str, spec: dict) -> None:
    """Adds what Flux 2.10 has, and the pinned `flux` does not."""
    fields = spec["fields"]
    if kind == "GitRepository":
        fields["provider"]["enum"].add("aws")
    if kind == "OCIRepository":
        fields["verify"]["fields"]["trustedRootSecretRef"] = fields["secretRef"]


@pytest.mark.parametrize("kind", sorted({*SPECS, *(kind.name for kind in flux.KINDS)} - {flux.EXTERNAL_ARTIFACT}))
def test_the_description_of_a_source_agrees_with_its_crd(kind) -> None:
    """No repository has an ExternalArtifact, because a controller creates it."""
    crd, is_pinned = newest_definition(kind)
    for version in crd["spec"]["versions"]:
        real = version["schema"]["openAPIV3Schema"]
        ours = SCHEMAS[f"{flux.GROUP}/{version['name']}/{kind}"]
        expected = rules_of(real["properties"]["spec"])
        if is_pinned:
            add_newer_rules(kind, expected)
        elif kind == "OCIRepository":
            expected["required"] = {"interval", "url"}  # since Flux 2.10, rules in CEL require them
        assert rules_of(ours["properties"]["spec"]) == expected
        errors = Schema(real).validate({}, None)  # `check` can use the CRD that -f supplies
        assert [error for error in errors if not error.text.endswith(" is required")] == []
