"""Decides which cases run in which stage, so that the number of tests does not multiply by the number of kinds."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from hashlib import sha256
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
LONGEST = "tests/properties/test_no_dead_ends.py"


def few(test: str, offered: Collection[str], preferred: Sequence[str] = ()) -> list[str]:
    """Returns the kinds for a test of the engine: the preferred ones, CORE, and others that follow from its name.

    A kind outside of STACK is only taken if the test prefers it or has too few others.
    """
    others = sorted(offered, key=lambda kind: (kind not in SERVER_KINDS, crc32(f"{kind} {test}".encode())))
    ranked = [kind for kind in dict.fromkeys((*preferred, *CORE, *others)) if kind in offered]
    return ranked[: max(FEW, len(preferred))]


def sample(cases: Collection[str], count: int) -> set[str]:
    """Returns some of the cases. The choice depends only on their names, so that every run has the same."""
    return set(sorted(cases, key=lambda name: sha256(name.encode()).digest())[:count])
