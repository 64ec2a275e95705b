"""What prevents that manifests are applied."""

from __future__ import annotations

import json
from typing import NamedTuple

from hooks.meta.text import NAMED, one_line, sentence

_LONGEST = 60


class Faults(NamedTuple):
    """All faults of a set of manifests, one sentence each. `text` is for the status."""

    texts: tuple[str, ...]
    retry: bool = False
    """True if the manifests may be right: the API server cannot say now which kinds it serves."""

    @property
    def text(self) -> str:
        more = len(self.texts) - NAMED
        end = () if more <= 0 else (f"{more} more {'fault' if more == 1 else 'faults'}",)
        return ". ".join((*map(sentence, self.texts[:NAMED]), *end))


def shown(value: object) -> str:
    """Returns a JSON value for a text; of lists and objects only the type."""
    if isinstance(value, dict | list):
        return "an object" if isinstance(value, dict) else "a list"
    return one_line(json.dumps(value, ensure_ascii=False), _LONGEST)
