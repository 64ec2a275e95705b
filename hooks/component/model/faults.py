"""Why a pass cannot go on. Sources, Secrets, clusters and manifests all return the same type."""

from __future__ import annotations

import json
from enum import Enum, auto
from typing import NamedTuple

from hooks.meta.text import NAMED, one_line, sentence

_LONGEST = 60


class Cause(Enum):
    MISSING = auto()
    """The source or a Secret is not there yet, or not in the version that the spec asks for."""
    VERSION_GONE = auto()
    """The server of the source does not have this version."""
    SOURCE_UNREACHABLE = auto()
    CLUSTER_UNAVAILABLE = auto()
    """The other cluster does not answer, or does not accept the credentials."""
    REFUSED = auto()
    """The Component, its source or its manifests are wrong. Only a change of one of them helps."""


class Fault(NamedTuple):
    """`text` is for the status."""

    reason: Cause
    text: str
    details: tuple[str, ...] = ()
    """Every fault of a set of manifests. `text` names only the first few."""


def missing(text: str) -> Fault:
    return Fault(Cause.MISSING, text)


def refused(text: str) -> Fault:
    return Fault(Cause.REFUSED, text)


def invalid(*texts: str) -> Fault:
    """Returns all faults of a set of manifests, one sentence each."""
    more = len(texts) - NAMED
    end = () if more <= 0 else (f"{more} more {'fault' if more == 1 else 'faults'}",)
    return Fault(Cause.REFUSED, ". ".join((*map(sentence, texts[:NAMED]), *end)), texts)


def shown(value: object) -> str:
    """Returns a JSON value for a text; of lists and objects only the type."""
    if isinstance(value, dict | list):
        return "an object" if isinstance(value, dict) else "a list"
    return one_line(json.dumps(value, ensure_ascii=False), _LONGEST)
