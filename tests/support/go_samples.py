"""The Go operator's sample manifests and the sets that its tests use. A test without them is skipped."""

from __future__ import annotations

import yaml

from tests.support.shared import shared
from tests.support.types import Object

PREFIX = "arubacloud.com_v1alpha1_"


def sample_names() -> list[str]:
    return sorted(path.stem.removeprefix(PREFIX) for path in shared("samples").glob(f"{PREFIX}*.yaml"))


def sample_sets(group: str) -> dict[str, list[str]]:
    """Returns the names of the samples in each set. The groups are `fixtureSets` and `e2e`."""
    return yaml.safe_load(shared("samples/fixture-sets.yaml").read_text())[group]


def samples(names: list[str], stem: str = "shop", namespace: str = "default") -> list[Object]:
    """Returns the manifests with their placeholders filled in."""
    return [item for name in names for item in _read_sample(name, stem, namespace)]


def _read_sample(name: str, stem: str, namespace: str) -> list[Object]:
    """Returns the objects of one sample file. `stem` becomes their name."""
    text = shared(f"samples/{PREFIX}{name}.yaml").read_text()
    values_by_placeholder = {
        "__NAMESPACE__": namespace,
        "__TENANT__": "ARU-000001",
        "__PROJECT_NAME__": stem,
        "__PROJECT_NAMESPACE__": namespace,
        "__DATA_VOLUME_NAME__": f"{stem}-data",
        "__DATA_VOLUME_NAMESPACE__": namespace,
        # The data volume has the placeholder of the boot volume, so both would be one.
        "__NAME__": f"{stem}-data" if name == "blockstorage-data-volume" else stem,
    }
    for place, value in values_by_placeholder.items():
        text = text.replace(place, value)
    return [item for item in yaml.load_all(text, yaml.CSafeLoader) if item]
