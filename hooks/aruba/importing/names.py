"""Derives names for Kubernetes objects from the names in the cloud, which may be duplicate or invalid here."""

from __future__ import annotations

import re
import unicodedata
from collections import Counter
from collections.abc import Collection, Sequence

from hooks.aruba.importing.found import Found, Key

LONGEST = 63
SHORTEST_TAIL = 6
"""Length of the part of the ID that is appended to duplicate names. It is the end of the ID, which differs most."""

_LABEL = r"[a-z0-9](?:[a-z0-9-]*[a-z0-9])?"
_NAME = re.compile(rf"{_LABEL}(?:\.{_LABEL})*")
NAMESPACE = re.compile(rf"(?=.{{1,63}}$){_LABEL}")


def name_all(found: Sequence[Found], taken: Collection[tuple[str, str]] = ()) -> dict[Key, str]:
    """Returns names that are unique within a kind and the same at every import: duplicates get a part of their ID.

    `taken` are the kinds and names of existing objects, which a manifest must not overwrite.
    """
    proposed = {one.key: proposal(one) for one in found}
    names, tail = proposed, SHORTEST_TAIL
    while clashing := _clashing(names) | {key for key, name in names.items() if (key[0], name) in taken}:
        longest = max(len(resource_id) for _, resource_id in clashing)
        names = {key: _tailed(proposed[key], key, tail) if key in clashing else name for key, name in names.items()}
        if tail > longest:
            break
        tail += SHORTEST_TAIL
    return names


def proposal(found: Found) -> str:
    """Returns the name in the cloud if it is valid, otherwise its letters and digits in lower case with hyphens."""
    name = found.live.name
    if _NAME.fullmatch(name) and len(name) <= LONGEST:
        return name
    plain = unicodedata.normalize("NFKD", name.lower()).encode("ascii", "ignore").decode()
    words = re.sub(r"[^a-z0-9]+", "-", plain)[:LONGEST].strip("-")
    return words or _tailed(found.kind.names.singular, found.key, LONGEST)


def _tailed(base: str, key: Key, length: int) -> str:
    tail = re.sub(r"[^a-z0-9]", "", key[1])[-min(length, LONGEST // 2) :]
    return f"{base[: LONGEST - 1 - len(tail)].strip('-.')}-{tail}"


def _clashing(names: dict[Key, str]) -> set[Key]:
    taken = Counter((kind, names[kind, resource_id]) for kind, resource_id in names)
    return {key for key, name in names.items() if taken[key[0], name] > 1}
