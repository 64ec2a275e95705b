"""Explains a change of a StatefulSet's immutable fields, and advises a replacement if one can make that change."""

from collections.abc import Sequence
from typing import Any

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.text import list_first
from hooks.component.engine.act.resizing import VolumeResizer, size_patch
from hooks.component.engine.decide.volumes.immutable_fields import find_immutable_changes
from hooks.component.engine.decide.volumes.volume_growth import VolumeGrowth, size_changes
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model import remedies
from hooks.component.model.advisor import Advisor
from hooks.component.model.messages import explain
from hooks.component.model.owners import has_owner
from hooks.component.model.workloads import ordinals_of


async def explain_replacement(
    update: Dependent, live: Raw, can_create: bool, resizer: VolumeResizer, advisor: Advisor
) -> Message:
    """Returns an empty message if no changed field is found. `can_create` says whether the manifest is valid."""
    changes = find_immutable_changes(update.body, live)
    if not changes:
        return Message()
    fields = list_first(list(dict.fromkeys(change.field for change in changes)))
    effects = dict.fromkeys(change.effect for change in changes if change.effect)
    if dig(update.body, "spec", "updateStrategy", "rollingUpdate", "partition"):
        effects["after a replacement, the Pods below the partition get the new revision when they restart"] = None
    cause = "; ".join((f"a field cannot be changed: {fields}", *effects))
    if not can_create or not all(change.is_safe for change in changes):
        return Message(cause)
    try:
        claims = await resizer.check_claims(update, live, has_owner) if size_changes(update.body, live) else []
    except RequestFailed as error:
        return Message(f"{cause}; {error}")
    if isinstance(claims, VolumeGrowth):
        return Message(f"{cause}; {claims.refusal}")
    needs_new_pods = any(change.needs_new_pods for change in changes)
    pods = tuple(f"{update.key.name}-{ordinal}" for ordinal in ordinals_of(live) if needs_new_pods)
    return explain(cause, _advise(update.key, pods, claims, advisor))


def _advise(key: Key, pods: tuple[str, ...], claims: Sequence[tuple[Key, Any]], advisor: Advisor) -> Message:
    """Returns one command line, so that the StatefulSet is deleted only after all PVCs are expanded."""
    remedy = remedies.REPLACE_WITH_PODS if pods else remedies.REPLACE_STATEFUL_SET
    message = advisor.for_dependent(remedy, key, pods=pods)
    for size in dict.fromkeys(size for _, size in claims):
        message = advisor.for_dependent(
            remedies.EXPAND_AND_REPLACE,
            key,
            size_patch(size),
            claims=tuple(claim.name for claim, wanted in claims if wanted == size),
            effect="stop all its Pods at once" if pods else "keep its Pods",
            replacement=message.advice[0].command,
        )
    return message
