"""Tells the tags of the spec from those that others added, for a kind that keeps the latter.

A tag that the spec has dropped looks like one from the console, so `status.managedTags` records the former.
"""

from hooks.aruba.engine.read.context import Context
from hooks.aruba.model.annotations import is_owner_tag
from hooks.aruba.model.live import Live


def managed_tags(ctx: Context, live: Live) -> frozenset[str]:
    """Returns the tags of the spec, and those that it has dropped and the resource still has."""
    dropped = set(ctx.previous.texts_of("managedTags")) & set(live.tags)
    return ctx.spec_tags | dropped


def other_tags(ctx: Context, live: Live) -> list[str]:
    """Returns the tags that an update must keep, and that a replacement must get. A spec without tags keeps all."""
    managed = frozenset() if ctx.parent.spec.get("tags") is None else managed_tags(ctx, live)
    return sorted(tag for tag in live.tags if tag not in managed and not is_owner_tag(tag))
