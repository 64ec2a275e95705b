"""The Go operator's real samples work, and our manifests in tests/inputs/go-operator have the same form."""

from __future__ import annotations

import pytest
import yaml

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from tests.manifests.objects import validation_errors
from tests.support.go_manifests import ACCEPTANCE_SETS, ALL_FILES, SAMPLE_SETS, read_manifests
from tests.support.shared import shared
from tests.support.shared_scenarios import create_and_delete_shuffled
from tests.support.system import running_system

PREFIX = "arubacloud.com_v1alpha1_"


def read_sample(name):
    """Returns the objects of one sample file, with their placeholders filled in."""
    text = shared(f"samples/{PREFIX}{name}.yaml").read_text()
    values_by_placeholder = {
        "__NAMESPACE__": "default",
        "__TENANT__": "ARU-000001",
        "__PROJECT_NAME__": "shop",
        "__PROJECT_NAMESPACE__": "default",
        "__DATA_VOLUME_NAME__": "shop-data",
        "__DATA_VOLUME_NAMESPACE__": "default",
        # The data volume has the placeholder of the boot volume, but needs another name.
        "__NAME__": "shop-data" if name == "blockstorage-data-volume" else "shop",
    }
    for placeholder, value in values_by_placeholder.items():
        text = text.replace(placeholder, value)
    return [item for item in yaml.load_all(text, yaml.CSafeLoader) if item]


def read_samples(names):
    return [item for name in names for item in read_sample(name)]


@pytest.fixture
def real_samples():
    files = sorted(shared("samples").glob(f"{PREFIX}*.yaml"))
    assert files
    return read_samples(file.stem.removeprefix(PREFIX) for file in files)


@pytest.fixture
def real_sets():
    groups = yaml.safe_load(shared("samples/fixture-sets.yaml").read_text())
    return groups["fixtureSets"] | groups["e2e"]


def typed_fields(path, value):
    """Yields the path and type of each value, such as "VPC.spec.tags[]: str"."""
    if isinstance(value, dict):
        for name, member in value.items():
            yield from typed_fields(f"{path}.{name}", member)
    elif isinstance(value, list):
        for item in value:
            yield from typed_fields(f"{path}[]", item)
    else:
        yield f"{path}: {type(value).__name__}"


def shapes_of(items):
    return [set(typed_fields(item["kind"], item)) for item in items]


@pytest.mark.quick
def test_our_manifests_use_every_kind_and_field_of_the_real_samples(real_samples):
    ours = shapes_of(read_manifests(ALL_FILES))
    for shape in shapes_of(real_samples):
        assert shape in ours, f"Add a manifest with exactly these fields to tests/inputs/go-operator: {sorted(shape)}"


@pytest.mark.quick
def test_our_sets_have_the_shape_and_order_of_the_real_sets(real_sets):
    del real_sets["Test11"]  # its server cannot become Active, so test_stacks.py has a separate test for that case
    theirs = {name: shapes_of(read_samples(names)) for name, names in real_sets.items()}
    ours = {name: shapes_of(read_manifests(files)) for name, files in (SAMPLE_SETS | ACCEPTANCE_SETS).items()}
    assert ours == theirs, "Correct the sets in tests/support/go_manifests.py"


@pytest.mark.core
def test_the_real_samples_are_accepted(real_samples):
    crd_of = {crd["spec"]["names"]["kind"]: crd for crd in crds(discover())}
    for item in real_samples:
        assert validation_errors(crd_of[item["kind"]], item) == []


async def test_the_largest_real_set_is_created_and_deleted(real_sets):
    async with running_system() as system:
        await create_and_delete_shuffled(system, read_samples(real_sets["Test10"]), seed=10)
