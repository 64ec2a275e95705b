"""The cloud has no tags for keys, so the operator appends its owner tag to their names.

These functions move that tag between the name and `tags`, so that tests can treat keys like all other kinds.
"""

from __future__ import annotations

import re

from tests.support.types import Object

KINDS = ("KMIP", "KMSKey")
_TAG = re.compile(r"k8s-[a-z2-7]{16}")


def split_off_tag(named: Object) -> Object:
    """Returns a row or a request body with the tag taken out of its name."""
    name, tag = named["name"][:-21], named["name"][-20:]  # a tag has 20 characters, after a hyphen
    return named | ({"name": name, "tags": [tag]} if _TAG.fullmatch(tag) else {"tags": []})


def name_and_tags(body: Object) -> Object:
    """Returns name and tags of a create, whatever its shape."""
    return body.get("metadata") or split_off_tag(body)


def with_tag_in_name(named: Object) -> Object:
    """Returns a row or a request body with the owner tag appended to its name. Other tags are dropped."""
    tags = [tag for tag in named.get("tags") or () if _TAG.fullmatch(tag)]
    return named | {"name": "-".join([named["name"], *tags[:1]]), "tags": None}
