"""Each CRD accepts the generated sample manifests of its kind, and the full sample has every field."""

from __future__ import annotations

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import samples
from hooks.manifests.schema import node_at
from tests.manifests.objects import top_level_schema, validation_errors

CATALOG = discover()


@pytest.mark.parametrize("kind", [str(kind) for kind in CATALOG])
def test_the_samples_are_valid_and_the_full_one_has_every_field(crd_of, kind):
    for size in ("minimal", "full"):
        sample = samples(CATALOG[kind])[size]
        assert validation_errors(crd_of[kind], sample) == []  # the fixture `crd_of` has the CRD of each kind
        assert sample["metadata"] == {"name": f"{kind.lower()}-sample", "namespace": "default"}
        parsed_spec = CATALOG[kind].spec.model_validate(sample["spec"])
        assert [error for check in CATALOG[kind].checks if (error := check.test(parsed_spec))] == []
    spec = top_level_schema(crd_of[kind], "spec")
    full_spec = samples(CATALOG[kind])["full"]["spec"]
    # Fields that cannot be combined with another field of the samples.
    excluded = {"userDataFrom", "snapshotReference", "backupReference"}  # the samples have userData and image
    excluded |= {field.supplies.field for field in CATALOG[kind].references if field.supplies}  # set by a reference
    excluded |= {"userDataVariables", "userDataRevision"}  # they concern Secrets, which the samples lack
    excluded |= {"at", "powerState"}  # the sample ScheduledJob has `cron`, and switches the server's power
    advice = f"Add the new field to `full_sample` in hooks/aruba/kinds/{kind.lower()}.py, and run make generate"
    assert set(full_spec) == set(spec["properties"]) - (excluded - set(spec.get("required", ()))), advice
    assert all(node_at(spec, field.name) for field in CATALOG[kind].fields)
