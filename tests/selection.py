"""Decides which cases run in which stage, so that the number of tests does not multiply by the number of kinds."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from pathlib import Path
from zlib import crc32

from tests.support.system import SERVER_KINDS

CORE = ("BlockStorage", "Project")
"""The kinds that each test with the marker `every_kind` runs for: one that keeps data, and one without a parent."""
KINDS_PER_TEST = 3
"""The number of kinds for which such a test runs, except in `make all-kinds`."""
SWEEP_FOLDERS = tuple(
    f"tests/{name}/"
    for name in (
        "advice/follow aruba component fakes/aruba_cloud fakes/metacontroller process promise properties"
    ).split()
)
"""The folders of which `make test` runs only the tests with the marker `quick`."""
OPERATOR_TESTS = {
    "aruba": (
        "advice/follow/test_cloud.py aruba fakes/aruba_cloud fakes/contract manifests/chart process/vault unit/aruba"
    ).split(),
    "component": "advice/follow/test_component.py component manifests/component unit/component".split(),
}
"""The paths below tests/ that concern only one operator. All other tests concern both."""
SLOWEST_FILE = "tests/process/local/test_cloud_guides.py"
_SWEEP_PREFIXES = tuple(f"{Path(__file__).parents[1]}/{folder}" for folder in SWEEP_FOLDERS)
_MARKS_FILE_AS_SLOW = re.compile(r"\npytestmark = \[?pytest\.mark\.sweep\b")


def choose_kinds(test: str, offered: Collection[str], preferred: Sequence[str] = ()) -> list[str]:
    """Returns the kinds for a test with `every_kind`: the preferred ones, CORE, and others by a hash of its name.

    A kind outside of SERVER_KINDS is only taken if the test prefers it or has too few others.
    """
    others = sorted(offered, key=lambda kind: (kind not in SERVER_KINDS, crc32(f"{kind} {test}".encode())))
    ranked = [kind for kind in dict.fromkeys((*preferred, *CORE, *others)) if kind in offered]
    return ranked[: max(KINDS_PER_TEST, len(preferred))]


def has_only_slow_tests(path: Path) -> bool:
    """Whether this is a file that `make test` need not import, because all its tests belong to `make sweep`."""
    if not path.match("test_*.py"):
        return False
    text = path.read_text(encoding="utf-8")
    if str(path).startswith(_SWEEP_PREFIXES):
        return "mark.quick" not in text
    return _MARKS_FILE_AS_SLOW.search(text) is not None


def concerns_other_operator(path: Path, operator: str) -> bool:
    others = (paths for name, paths in OPERATOR_TESTS.items() if name != operator)
    return any(path.is_relative_to(Path(__file__).parent / other) for paths in others for other in paths)
