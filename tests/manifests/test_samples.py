"""The schemas accept the samples, and the full samples have every field."""

from __future__ import annotations

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import samples
from hooks.manifests.schema import node_at
from tests.manifests.objects import faults, part

CATALOG = discover()


@pytest.mark.parametrize("kind", [str(kind) for kind in CATALOG])
def test_the_samples_are_valid_and_the_full_one_has_every_field(crd_of, kind):
    for size in ("minimal", "full"):
        sample = samples(CATALOG[kind])[size]
        assert faults(crd_of[kind], sample) == []
        assert sample["metadata"] == {"name": f"{kind.lower()}-sample", "namespace": "default"}
        read = CATALOG[kind].spec.model_validate(sample["spec"])
        assert [said for check in CATALOG[kind].checks if (said := check.test(read))] == []
    spec = part(crd_of[kind], "spec")
    shown = samples(CATALOG[kind])["full"]["spec"]
    excluded = {"userDataFrom", "snapshotReference", "backupReference"}  # by userData, and by image
    excluded |= {field.supplies.field for field in CATALOG[kind].references if field.supplies}
    excluded |= {"at", "powerState"}  # by cron, and by the job that switches the server
    assert set(shown) == set(spec["properties"]) - (excluded - set(spec.get("required", ())))
    assert all(node_at(spec, field.name) for field in CATALOG[kind].fields)
