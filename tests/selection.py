"""Decides which cases run in which stage, so that the number of tests does not multiply by the number of kinds."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from hashlib import sha256
from pathlib import Path
from zlib import crc32

from tests.support.system import SERVER_KINDS

CORE = ("BlockStorage", "Project")
"""One kind that keeps data, and one without a parent."""
FEW = 3
"""Kinds on which a test of the engine runs, outside of `make all-kinds`."""
WHOLE_SYSTEM = tuple(
    f"tests/{name}/" for name in "advice/follow behaviour component kinds process promise properties".split()
)
"""The folders of which `make test` runs only the tests with the marker `quick`."""
OPERATOR_TESTS = {
    "aruba": (
        "advice/follow/test_cloud.py behaviour fakes/aruba_cloud fakes/contract kinds manifests/chart process/vault "
        "unit/aruba"
    ).split(),
    "component": "advice/follow/test_component.py component manifests/component unit/component".split(),
}
"""The paths below tests/ that concern only one operator. All other tests concern both."""
LONGEST = "tests/properties/test_no_dead_ends.py"


def few(test: str, offered: Collection[str], preferred: Sequence[str] = ()) -> list[str]:
    """Returns the kinds for a test of the engine: the preferred ones, CORE, and others that follow from its name.

    A kind outside of STACK is only taken if the test prefers it or has too few others.
    """
    others = sorted(offered, key=lambda kind: (kind not in SERVER_KINDS, crc32(f"{kind} {test}".encode())))
    ranked = [kind for kind in dict.fromkeys((*preferred, *CORE, *others)) if kind in offered]
    return ranked[: max(FEW, len(preferred))]


def concerns_other_operator(path: Path, operator: str) -> bool:
    others = (paths for name, paths in OPERATOR_TESTS.items() if name != operator)
    return any(path.is_relative_to(Path(__file__).parent / other) for paths in others for other in paths)


def sample(cases: Collection[str], count: int) -> set[str]:
    """Returns some of the cases. The choice depends only on their names, so that every run has the same."""
    return set(sorted(cases, key=lambda name: sha256(name.encode()).digest())[:count])
