"""The values of docs/reference/catalog.md. The cloud may know newer ones, so these only explain and never refuse."""

import re
from collections.abc import Iterator
from difflib import get_close_matches
from types import MappingProxyType
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw


class Published(NamedTuple):
    values: list[str]
    refusal: str
    """A pattern for the cloud's words about a wrong value, which name no field of the spec."""
    beside: str = ""
    """The values are only for specs that have this field too."""


_FLAVORS = "1I1 1A2 1A4 2A4 2A8 4A8 4A16 8A16 8A32 12A24 16A32 16A64 24A48 32A64"
_IMAGES = (
    "LU24-001 LU22-001 LU20-001 DE12-001 DE11-001 alma9 alma8 osuse15_2_x64_1_0 WS22-001_W2K22_1_0 WS19-001_W2K19_1_0"
)
PUBLISHED = MappingProxyType(
    {
        "region": Published(["ITBG-Bergamo"], r"\bLocation Value:"),
        "zone": Published(["ITBG-1", "ITBG-2", "ITBG-3"], r"\bDataCenter:"),
        "flavorName": Published(
            [f"CSO{size}" for size in _FLAVORS.split()], r"\bProduct not found in catalog", "bootVolumeReference"
        ),
        "image": Published(_IMAGES.split(), r"\bImage:"),
    }
)
_OF_DATABASES = {
    "engine": Published(["mysql-8.0", *(f"mssql-2022-{edition}" for edition in ("web", "standard", "enterprise"))], ""),
    "flavorName": Published([f"DBO{size}" for size in _FLAVORS.split()[1:]], "", "engine"),
}
"""The kind DBaaS explains their refusals itself."""


def unpublished(spec: Raw) -> Iterator[tuple[str, str]]:
    """Yields each field whose value is not in the catalog, with a sentence about it."""
    for field, (values, _, beside) in (*PUBLISHED.items(), *_OF_DATABASES.items()):
        given, by_lowercase = str(spec.get(field) or ""), {value.lower(): value for value in values}
        if given and given.lower() not in by_lowercase and (not beside or beside in spec):
            near = [by_lowercase[value] for value in get_close_matches(given.lower(), by_lowercase, n=1)]
            yield field, f"spec.{field} {given[:80]!r} is not in the catalog, which has {_list_examples(near, values)}"


def correction_advice(spec: Raw, refusal: str) -> str:
    """Names the fields that the cloud's refusal is about."""
    unknown = dict(unpublished(spec))
    texts = [unknown.get(name, f"the cloud refuses spec.{name}") for name in _refused_fields(refusal) if name in spec]
    return f"Correct the spec: {'; '.join(texts)}" if texts else ""


def repeats_refused_value(spec: Raw, refused: Raw, refusal: str) -> bool:
    """Whether an edited spec still has an unknown value that the cloud has named in its refusal."""
    return any(name in _refused_fields(refusal) and spec[name] == refused.get(name) for name, _ in unpublished(spec))


def _refused_fields(refusal: str) -> list[str]:
    return [name for name, entry in PUBLISHED.items() if re.search(entry.refusal, refusal, re.IGNORECASE)]


def _list_examples(near: list[str], values: list[str]) -> str:
    shown = list(dict.fromkeys([*near, *values]))
    return ", ".join(shown[:3]) + " and others" * (len(shown) > 3)
