"""Looks into child Components and Namespaces before they are deleted, so that nobody is asked where nothing is lost.

It uses the preview that `confirm` prints. So the operator asks exactly if that command would list something.
"""

from collections.abc import Iterable, Mapping

from hooks.common.kube_types.confirmed_data import ConfirmedData, Identity
from hooks.common.kube_types.keys import Key
from hooks.component.engine.act.deletion_preview import DeletedObject, DeletionPreview, preview_snapshot
from hooks.component.engine.decide.pruning.advance_consent import has_advance_consent
from hooks.component.engine.decide.pruning.inventory_verdicts import find_verdicts
from hooks.component.engine.decide.pruning.keep_or_delete import Verdict, consent_token
from hooks.component.engine.decide.rules import Ask
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.model.kinds import COMPONENT_KIND, NAMESPACE, PROJECT
from hooks.component.model.status import Item


async def find_cleared(inventory: Iterable[Item], snapshot: Snapshot, access: ApiAccess) -> dict[Key, ConfirmedData]:
    """Returns the dropped children and Namespaces that need no confirmation, each with the data that it may delete."""
    inventory = list(inventory)
    verdicts = find_verdicts((item for item in inventory if item.since), snapshot)
    asking = [key for key, verdict in verdicts.items() if verdict is Verdict.AFTER_CONSENT]
    containers = [key for key in asking if key[:2] in (COMPONENT_KIND, NAMESPACE)]
    if not containers:
        return {}
    tokens = snapshot.policies.tokens | {consent_token(snapshot.live[key]) for key in asking}
    confirmed = snapshot._replace(policies=snapshot.policies._replace(tokens=tokens))
    preview = await preview_snapshot(inventory, confirmed, access)
    accepts_consents = snapshot.policies.has_default_prune and Ask.ALL_DATA not in snapshot.rules.ask
    data = find_data_at_risk(preview, accepts_consents=accepts_consents)
    at_risk = {obj.root for obj in data}
    if not accepts_consents:  # its own question lets a person answer for one of several tenants
        at_risk |= {Key(*NAMESPACE, "", obj.key.namespace) for obj in data}
    return {key: _list_data(preview, key) for key in containers if key not in at_risk}


def find_data_at_risk(preview: DeletionPreview, *, accepts_consents: bool) -> list[DeletedObject]:
    """Returns the objects at any depth whose data is or may be lost.

    `accepts_consents` leaves out those with a consent in advance.
    """
    lost = [obj for obj in preview.deleted if _has_data_of_its_own(obj)]
    if not accepts_consents:
        return lost
    by_key = {obj.key: obj for obj in preview.deleted}
    return [obj for obj in lost if not _is_allowed(obj, by_key, preview.forecast.snapshot)]


def _has_data_of_its_own(obj: DeletedObject) -> bool:
    """The preview lists the contents of a Namespace or a Project, except of a Project inside a deleted Namespace."""
    is_in_namespace = obj.container is not None and obj.container[:2] == NAMESPACE
    is_previewed = obj.key[:2] in (NAMESPACE, PROJECT) and not (obj.unread or is_in_namespace or obj.loss.unknown)
    return bool(obj.loss) and not is_previewed


def _is_allowed(obj: DeletedObject, by_key: Mapping[Key, DeletedObject], snapshot: Snapshot) -> bool:
    """Says whether the object, or one that it is deleted with, has a consent in advance."""
    chain = [obj]
    while (container := chain[-1].container) and by_key[container] not in chain:
        chain.append(by_key[container])
    kinds = snapshot.policies.kinds
    return any(
        has_advance_consent(found.live, kinds, deleting=snapshot.deleting or found.container is not None)
        for found in chain
    )


def _list_data(preview: DeletionPreview, root: Key) -> ConfirmedData:
    lost = (obj for obj in preview.deleted if obj.root == root and obj.loss)
    return ConfirmedData(frozenset(Identity.of(obj.live).entry for obj in lost))
