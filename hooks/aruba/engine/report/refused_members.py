"""Tells whether the members that the cloud has refused come from the spec, so that an edit of the spec can help."""

import re
from collections.abc import Iterator, Sequence

from hooks.aruba.model.kind import Kind

_GENERAL_NAMES = re.compile(r"metadata|properties|request|body|validation|semantic|product|catalog")
"""The cloud uses these in place of a member, or before it."""
_ENDING = re.compile(r"(id|uri|value|name)?s?$")
"""The cloud's names differ from those of a request by such an ending, as `FlavorId` does from `flavorName`."""


def members_outside_spec(kind: Kind, refused: Sequence[str]) -> Sequence[str]:
    """Returns the refused members if none of them resembles a field of the spec, and otherwise nothing."""
    known = " ".join(_request_names(kind)).lower()
    return () if any(_stem(member) in known for member in refused) else refused


def _stem(member: str) -> str:
    """Returns the last meaningful part of a name such as `Properties.Subnets[0].Uri`. It is empty if there is none."""
    parts = [part for part in re.findall(r"[a-z]+", member.lower()) if not _GENERAL_NAMES.fullmatch(part)]
    stems = [stem for part in parts if (stem := _ENDING.sub("", part))]
    return stems[-1] if stems else ""


def _request_names(kind: Kind) -> Iterator[str]:
    """Yields the names of the spec's fields, and of the members of a request that get their values."""
    if "region" in kind.by_name:
        yield "location"
    for field in kind.fields:
        for item in (field, *field.parts):
            yield item.name
            if item.at is not None:
                yield item.at.path
            if item.confidential is not None:
                yield item.confidential.path
