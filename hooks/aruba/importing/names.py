"""Derives names for Kubernetes objects from the names in the cloud, which may be duplicate or invalid here."""

import re
import unicodedata
from collections import Counter
from collections.abc import Collection, Sequence

from hooks.aruba.importing.resource import FoundResource, ResourceKey

MAX_NAME_LENGTH = 63
MIN_SUFFIX_LENGTH = 6
"""Length of the part of the ID that is appended to duplicate names. It is the end of the ID, which differs most."""

_LABEL = r"[a-z0-9](?:[a-z0-9-]*[a-z0-9])?"
_NAME = re.compile(rf"{_LABEL}(?:\.{_LABEL})*")
NAMESPACE = re.compile(rf"(?=.{{1,63}}$){_LABEL}")


def assign_names(resources: Sequence[FoundResource], taken: Collection[tuple[str, str]] = ()) -> dict[ResourceKey, str]:
    """Returns names that are unique within a kind and the same at every import: duplicates get a part of their ID.

    `taken` are the kinds and names of existing objects, which a manifest must not overwrite.
    """
    proposed = {item.key: propose_name(item) for item in resources}
    names, length = proposed, MIN_SUFFIX_LENGTH
    while clashing := _find_duplicates(names) | {key for key, name in names.items() if (key[0], name) in taken}:
        longest = max(len(resource_id) for _, resource_id in clashing)
        names |= {key: _append_id(proposed[key], key, length) for key in names if key in clashing}
        if length > longest:
            break
        length += MIN_SUFFIX_LENGTH
    return names


def propose_name(resource: FoundResource) -> str:
    """Returns the name in the cloud if it is valid, otherwise its letters and digits in lower case with hyphens."""
    name = resource.live.name
    if _NAME.fullmatch(name) and len(name) <= MAX_NAME_LENGTH:
        return name
    plain = unicodedata.normalize("NFKD", name.lower()).encode("ascii", "ignore").decode()
    slug = re.sub(r"[^a-z0-9]+", "-", plain)[:MAX_NAME_LENGTH].strip("-")
    return slug or _append_id(resource.kind.names.singular, resource.key, MAX_NAME_LENGTH)


def absent_name(key: ResourceKey) -> str:
    """Returns the name for a copy's source that has no object. The schema requires one."""
    return _append_id("lost", key, MAX_NAME_LENGTH)


def _append_id(base: str, key: ResourceKey, length: int) -> str:
    suffix = re.sub(r"[^a-z0-9]", "", key[1])[-min(length, MAX_NAME_LENGTH // 2) :]
    return f"{base[: MAX_NAME_LENGTH - 1 - len(suffix)].strip('-.')}-{suffix}"


def _find_duplicates(names: dict[ResourceKey, str]) -> set[ResourceKey]:
    counts = Counter((kind, names[kind, resource_id]) for kind, resource_id in names)
    return {key for key, name in names.items() if counts[key[0], name] > 1}
