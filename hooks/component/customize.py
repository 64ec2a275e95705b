"""Tells Metacontroller which other objects start a pass of a Component."""

from __future__ import annotations

from pydantic import ValidationError

from hooks.component.model.spec import ComponentSpec
from hooks.component.sources.resolve import Sources
from hooks.contract.replies import CustomizeReply
from hooks.contract.requests import CustomizeCall


async def customize(sources: Sources, call: CustomizeCall) -> CustomizeReply:
    """Selects the source. A deletion needs none, and an invalid spec names none."""
    meta = call.parent.metadata
    try:
        spec = ComponentSpec.model_validate(call.parent.spec)
    except ValidationError:
        return CustomizeReply(relatedResources=[])
    rules = [] if meta.deleting else await sources.watched(meta.namespace or "", spec.sourceRef)
    return CustomizeReply(relatedResources=rules)
