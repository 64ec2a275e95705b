"""Finds what a Component destroys after a confirmation, down to the objects of its children."""

from collections.abc import Collection, Iterator, Sequence

from hooks.aruba.model.catalog import Catalog
from hooks.cli.commands.confirm.losses import Listed, Losses, describe_resource, list_billed
from hooks.cli.inspection.component_settings import read_installed_settings
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.component_lookup import require_component
from hooks.cli.objects.views import ObjectView
from hooks.cli.previews.deletion import find_obstacles, preview_deletions
from hooks.common.advice import Message
from hooks.common.kube_types.confirmed_data import Identity
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.component.engine.act.deletion_preview import DeletedObject, DeletionPreview, DeletionRequest
from hooks.component.engine.decide.pruning.data_loss import RESOURCE_IS_KEPT, DataLoss
from hooks.component.engine.decide.pruning.inventory_verdicts import find_mounting
from hooks.component.engine.decide.pruning.keep_or_delete import Wait, consent_token, delete_policies, token_subject
from hooks.component.engine.decide.pruning.removal_waits import find_awaited_child
from hooks.component.engine.decide.rules import find_rules
from hooks.component.engine.observe.ownership import reported_message
from hooks.component.engine.observe.relations import Relatives
from hooks.component.engine.read.described import copied_keys, find_switch, referenced_keys, resource_id
from hooks.component.model import remedies
from hooks.component.model.component import Component
from hooks.component.model.confirmation import UNLISTED_PREFIX
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.kinds import SERVING_KINDS
from hooks.component.model.messages import about
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.status import Item
from hooks.component.settings import Settings

KEEP_PREFIX = "keep:"


async def find_component_losses(reader: CachedReader, obj: ObjectView, tokens: Collection[str]) -> Losses:
    """Returns the data that the Component deletes if its annotation `confirm` has these tokens."""
    component = require_component(obj.raw)
    subjects = {token.rpartition("@")[0] for token in tokens}
    confirmed = {item.key for item in component.status.inventory if token_subject(item.key) in subjects}
    ends_obstacle = any(token.startswith(KEEP_PREFIX) for token in tokens)
    if not (obj.deleting or confirmed or ends_obstacle):
        return Losses()
    cluster, catalog = reader.objects.cluster, reader.objects.catalog
    component = await _with_settings(reader, component)
    request = _build_request(component, confirmed, tokens)
    preview = await preview_deletions(cluster, request)
    deleted = _find_confirmed(preview, confirmed)
    copies = list(_find_deleted_copies(preview, deleted))
    lost = [_describe(item, catalog) for item in (*deleted, *copies) if item.loss]
    lost += _list_unread(deleted, confirmed)
    lost += _list_unseen(tokens, lost)
    lost += _list_endangered(preview, deleted)
    kept = await _find_kept(reader, request, confirmed, preview)
    obstacles = await find_obstacles(component, preview) or _describe_mounted(preview, confirmed)
    obstacles = obstacles or _describe_unready_child(component, preview, confirmed)
    copy_keys = tuple(item.key for item in copies)
    return Losses(
        lost=tuple(dict.fromkeys(lost)),
        copies=copy_keys,
        billed=list_billed(kept, catalog),
        remaining=list_billed(_find_remaining(preview, preview), catalog),
        obstacles=obstacles,
    )


async def find_asked_tokens(reader: CachedReader, obj: ObjectView, keys: Collection[Key]) -> list[str]:
    """Returns the tokens of those of these dropped objects for which the Component would ask."""
    component = await _with_settings(reader, require_component(obj.raw))
    preview = await preview_deletions(reader.objects.cluster, _build_request(component, (), ()))
    snapshot = preview.forecast.snapshot
    asked = (key for key, deletion in preview.forecast.deletions.objects.items() if deletion.wait is Wait.CONFIRMATION)
    return sorted(consent_token(snapshot.live[key]) for key in asked if key in keys and key in snapshot.live)


async def _with_settings(reader: CachedReader, component: Component) -> Component:
    variables, _ = await read_installed_settings(reader.objects.cluster)
    return component._replace(default_prune=variables.get(Settings.variable("prune"), ""))


def _build_request(component: Component, confirmed: Collection[Key], tokens: Collection[str]) -> DeletionRequest:
    """An object that is confirmed although the manifests have it is deleted to be created again."""
    policies = delete_policies(component)._replace(tokens=frozenset(tokens))
    inventory = component.status.inventory
    if component.deleting:
        return DeletionRequest(component, inventory, policies, deleting=True)
    operation = component.status.operation
    if operation and component.parent_is_rolled_back:  # the answer is a change, and so a part of that rollback
        following = operation.model_copy(update={"parentRollback": True})
        policies = policies._replace(rules=find_rules(following, parent_is_rolled_back=True))
    if recreated := [item for item in inventory if item.is_needed and item.key in confirmed]:
        return DeletionRequest(component, recreated, policies, deleting=False)
    dropped = [item for item in inventory if not item.is_needed]
    needed = [item for item in inventory if item.is_needed and _may_need_data(item)]
    return DeletionRequest(component, dropped, policies, deleting=False, needed=needed)


def _may_need_data(item: Item) -> bool:
    return may_hold_data(item.key) or item.key[:2] in SERVING_KINDS


def _find_confirmed(preview: DeletionPreview, confirmed: Collection[Key]) -> list[DeletedObject]:
    """Leaves out what waits for a later question."""
    deletions = preview.forecast.deletions.objects
    waiting = {key for key, deletion in deletions.items() if deletion.wait is Wait.CONFIRMATION}
    return [obj for obj in preview.deleted if obj.root in confirmed or obj.root not in waiting]


def _describe(obj: DeletedObject, catalog: Catalog) -> Listed:
    """Each object that an object owns or contains has its own line, so the detail of a certain loss is left out."""
    is_certain = bool(obj.loss.objects)
    details = [obj.loss.label, describe_resource(obj.live, catalog)]
    if obj.unread:
        details.append(f"not checked: {obj.unread}")
    elif not is_certain:
        details.append(obj.loss.detail)
    if obj.container:
        details.append(f"deleted with {obj.container}")
    return Listed(Identity.of(obj.live), "; ".join(filter(None, details)), is_certain)


def _list_unread(deleted: Sequence[DeletedObject], confirmed: Collection[Key]) -> list[Listed]:
    """Returns the objects whose record shows no data, although the operator has asked about them."""
    unknown = DataLoss(unknown=True)
    unread = (obj for obj in deleted if obj.unread and not obj.loss and obj.key in confirmed)
    return [_describe(obj._replace(loss=unknown), Catalog(())) for obj in unread]


def _list_unseen(tokens: Collection[str], lost: Sequence[Listed]) -> list[Listed]:
    """Returns the data that the operator has named in a second question, and that the preview has not found."""
    named = (Identity.parse(token.removeprefix(UNLISTED_PREFIX)) for token in tokens if is_unlisted_token(token))
    found = {item.identity.key for item in lost}
    return [Listed(identity, "WITH ITS DATA; named by the operator") for identity in named if identity.key not in found]


def is_unlisted_token(token: str) -> bool:
    return token.startswith(UNLISTED_PREFIX)


def _list_endangered(preview: DeletionPreview, deleted: Sequence[DeletedObject]) -> Iterator[Listed]:
    """Yields the backups that are kept while their sources are destroyed."""
    kinds = preview.forecast.snapshot.policies.kinds
    lost = {obj.key for obj in deleted if obj.loss}
    for obj in deleted:
        sources = copied_keys(obj.key, obj.live, kinds) & lost
        kept_resource = resource_id(obj.key, obj.live, kinds)
        if sources and obj.loss == RESOURCE_IS_KEPT and kept_resource.isalnum():
            detail = f"nothing confirms that it outlives {min(sources)}"
            yield Listed(Identity.of(obj.live), detail, is_certain=False, kept_resource=kept_resource)


def _find_deleted_copies(preview: DeletionPreview, deleted: Sequence[DeletedObject]) -> Iterator[DeletedObject]:
    """Yields the copies of the lost data that somebody has deleted already. Their operator may be asking about them."""
    snapshot = preview.forecast.snapshot
    kinds = snapshot.policies.kinds
    lost = {obj.key for obj in deleted if obj.loss}
    for key, live in sorted((snapshot.related.relatives or Relatives()).objects.items()):
        if key[:2] not in kinds.copies or key in lost or not is_deleting(live):
            continue
        sources = referenced_keys(key, live, kinds[key[:2]].uses) & lost
        is_own = any(source.namespace == key.namespace for source in sources)
        if is_own and not find_switch(kinds[key[:2]].orphanedBy, live):
            yield DeletedObject(live, DataLoss((key,)), key, container=min(sources))


async def _find_kept(
    reader: CachedReader, request: DeletionRequest, confirmed: Collection[Key], preview: DeletionPreview
) -> list[Raw]:
    """Returns the objects whose resources remain after the answer `keep`, together with all that they need."""
    kinds = preview.forecast.snapshot.policies.kinds
    if not any(kinds[key[:2]].external for key in _find_concerned(preview)):
        return []
    orphan = {"deletePolicy": DeletePolicy.ORPHAN}
    keeps_all = not confirmed
    items = [item.model_copy(update=orphan) if keeps_all or item.key in confirmed else item for item in request.items]
    answered = await preview_deletions(reader.objects.cluster, request._replace(items=items))
    return _find_remaining(preview, answered)


def _find_remaining(preview: DeletionPreview, result: DeletionPreview) -> list[Raw]:
    """Returns those of the objects of the preview whose resources survive the result of an answer."""
    destroyed = {obj.key for obj in result.deleted if obj.loss != RESOURCE_IS_KEPT}
    return [live for key, live in _find_concerned(preview).items() if key not in destroyed]


def _find_concerned(preview: DeletionPreview) -> dict[Key, Raw]:
    """Returns the objects that the Component and its removed children no longer need, whatever happens to them."""
    snapshot = preview.forecast.snapshot
    relatives = snapshot.related.relatives or Relatives()
    of_children = {key: live for key, live in relatives.objects.items() if key in relatives.members}
    own = {key: snapshot.live[key] for key in preview.forecast.deletions.objects}
    return of_children | {obj.key: obj.live for obj in preview.deleted} | own


def _describe_mounted(preview: DeletionPreview, confirmed: Collection[Key]) -> Message:
    """The consent for a PVC in use would apply whenever that use ends, possibly weeks later."""
    snapshot = preview.forecast.snapshot
    for key in sorted(confirmed):
        if workload := find_mounting(key, snapshot):
            advice = snapshot.advisor.for_component(remedies.RESTORE_CLAIM)
            return advice.with_cause(f"{workload}, which is in the manifests, still mounts {key}")
    return Message()


def _describe_unready_child(component: Component, preview: DeletionPreview, confirmed: Collection[Key]) -> Message:
    """Names a child for which the confirmed deletions would wait. They would then start at an unknown time."""
    snapshot = preview.forecast.snapshot
    awaited = find_awaited_child(component, snapshot)
    for key in sorted(awaited.keys() & confirmed):
        child = awaited[key]
        cause = reported_message(snapshot.live[child]).cause
        return about(child, f"{key} is not removed until {child} is ready" + (f": {cause}" if cause else ""))
    return Message()
