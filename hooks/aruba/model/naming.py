"""The cloud's rules for names and tags, and the warnings about them at `kubectl apply`.

The API server does not refuse such objects: a resource that exists may have any name and tags, and its object must stay
valid. The chart has the same warnings as an admission policy, with these patterns and texts.
"""

import re
from collections.abc import Iterator

from hooks.aruba.model.annotations import RESOURCE_ID, RESOURCE_NAME
from hooks.aruba.model.phases import API_VERSION
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import Raw, raw_at

MIN_NAME_LENGTH = 4
MAX_NAME_LENGTH = 50
NAME_PATTERN = re.compile(rf"[A-Za-z0-9][A-Za-z0-9-]{{{MIN_NAME_LENGTH - 2},{MAX_NAME_LENGTH - 2}}}[A-Za-z0-9]")
TAG_PATTERN = re.compile(r"[A-Za-z0-9-]{4,30}")
"""The provider's pages disagree on the longest tag, 20 or 30 characters (api §4.1), so the longer limit applies."""
NAME_LIMITS = (
    "is invalid in the cloud, which accepts 4 to 50 letters, digits and hyphens, with no hyphen at the start or end"
)
NAME_RULE = f"{NAME_LIMITS}: rename the object, or set another name in the annotation {RESOURCE_NAME}"
"""For a manifest that is not applied yet. The status has the advice `new-resource` instead."""
SQL_NAME = "[a-z][a-z0-9_]*"
"""For a database or its user. Nobody knows whether the cloud tells `shop` from `Shop`, so new names are lower case."""
SQL_NAME_RULE = (
    "must start with a letter and contain only lower-case letters, digits and underscores: use _ instead of a hyphen"
)
TAG_RULE = "but the cloud accepts 4 to 30 letters, digits and hyphens"


def warnings(new: Raw, old: Raw | None, *, named_in_spec: bool) -> Iterator[str]:
    """Yields the warnings of local mode: about a name or tag that this write adds, unless it adopts a resource."""
    adopts = RESOURCE_ID in (raw_at(new, "metadata.annotations") or {})
    if new.get("apiVersion") != API_VERSION or (adopts and old is None):
        return
    subject, name = f"{new['kind']} {new['metadata']['name']}", _name(new)
    if not (adopts or named_in_spec) and name != _name(old) and not NAME_PATTERN.fullmatch(name):
        yield f"{subject}: the name {name!a} {NAME_RULE}"
    invalid = [tag for tag in _tags(new) if tag not in _tags(old) and not TAG_PATTERN.fullmatch(tag)]
    if invalid:
        yield f"{subject}: spec.tags has {invalid[0]!a}, {TAG_RULE}"


def _name(item: Raw | None) -> str:
    return str((raw_at(item, "metadata.annotations") or {}).get(RESOURCE_NAME) or raw_at(item, "metadata.name") or "")


def _tags(item: Raw | None) -> list[str]:
    return list(raw_at(item, "spec.tags") or ())


def unused_name(meta: ObjectMeta) -> str:
    """Returns a valid name for the object's resource that no other object has."""
    return f"{re.sub('[^a-z0-9]+', '-', meta.name)[:40].strip('-')}-{meta.uid[:5]}"
