"""Decides what the deletion of an object does. Pruning, deletion, purging, re-creation and all previews ask
`decide_deletion`.

Two kinds of rules apply. The delete policies can keep any object: the live spec, the record of the last manifest, the
current manifest and the live object each count, and the most careful one wins. The data rule then protects what no
manifest can bring back: data is deleted only if the user has deleted the Component, has confirmed the deletion, or has
consented in advance. A missing manifest is no consent. An object counts as data if Kubernetes would delete PVCs with
it. The table in `rules` says what each operation asks about.

`inventory_verdicts` adds what follows from the relations between objects. What a Namespace or a CRD contains is checked
just before the write (`act.deletion_guards`).

The decision needs no render, because people set `Orphan` exactly when a Component is broken.
"""

from collections.abc import Iterable
from datetime import datetime
from enum import Enum, auto
from typing import NamedTuple

from hooks.common.kube_types.confirmed_data import ConfirmedData, Identity
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.times import parse_time
from hooks.component.engine.conversion.hook_records import is_unconverted_hook
from hooks.component.engine.decide.applying.shared_crds import is_replaced_by_other_installer, user_annotations
from hooks.component.engine.decide.fields.managed_fields import has_manual_instructions
from hooks.component.engine.decide.handover.progress import has_handed_over_data, has_received_data
from hooks.component.engine.decide.pruning.advance_consent import has_advance_consent
from hooks.component.engine.decide.pruning.data_loss import (
    NO_LOSS,
    RESOURCE_IS_RENAMED,
    DataLoss,
    counts_as_data,
    find_loss,
    identify_lost,
    takes_pvcs_along,
)
from hooks.component.engine.decide.rules import DELETION, UPGRADE, Ask, Guard, Prune, Rules, find_rules
from hooks.component.engine.observe.ownership import NO_PVCS, OwnedPvcs
from hooks.component.engine.read.described import lacks_resource
from hooks.component.model.annotations import own_delete_policy
from hooks.component.model.component import (
    Component,
    allows_deletion_of_data,
    confirms_pruning,
    keeps_history,
    ready_reason,
)
from hooks.component.model.confirmation import (
    confirmed_tokens,
    find_consents,
    find_deletion_limit,
    is_deletion_confirmed,
)
from hooks.component.model.descriptions import Kinds, default_kinds
from hooks.component.model.gitops_annotations import requires_confirmation
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import COMPONENT_KIND, CRD, NAMESPACE, RUN_KINDS, STATEFUL_SET
from hooks.component.model.names import HOOK_RUN, UPDATE_POLICY
from hooks.component.model.owners import is_root
from hooks.component.model.policies import DeletePolicy, UpdatePolicy, read_policy
from hooks.component.model.status import Item, LeftResource, OperationStage, OperationType, Reason

_BY_POLICY = "by its delete policy"


class DeleteReason(Enum):
    PRUNE = auto()
    """The manifests no longer have the object."""
    DELETE = auto()
    """The Component is being deleted."""
    PURGE = auto()
    RECREATE = auto()


class Verdict(Enum):
    YES = auto()
    NO = auto()
    AFTER_CONSENT = auto()
    AFTER_UPGRADE = auto()
    """The upgrade can still be rolled back or reverted, and the old revision would need the data."""
    LATER = auto()
    """The object may still be needed: by an object that is not ready, or by another Component. Nobody is asked yet."""
    SHARED = auto()
    """Another Component still needs the object."""


class Wait(Enum):
    """What a deletion waits for."""

    CONFIRMATION = auto()
    UPGRADE = auto()
    READINESS = auto()
    """A needed object must become ready first."""
    TAKER = auto()
    """Another Component has the object in its manifests, or may have it."""
    HELD = auto()
    """An object that waits needs this one, or may be in it."""
    PASSWORD = auto()
    """The Secret was dropped together with data that waits."""
    OFFER = auto()
    """Another Component gets a moment to take the object over."""
    CHILD = auto()
    """A child Component that is deleted now needs the object. The child may be in a later delete wave."""
    OTHER_OBJECT = auto()
    """Another object must first be deleted, or stop using this one."""


class Deletion(NamedTuple):
    """What happens to one object."""

    verdict: Verdict
    loss: DataLoss = NO_LOSS
    """What is lost if the object is deleted, whatever the verdict is."""
    wait: Wait | None = None
    remark: str = ""
    """Says why the object is kept, or what its deletion waits for."""
    unlisted: tuple[Identity, ...] = ()
    """The data that the deletion would destroy, and that the list of its confirmation lacks."""

    @property
    def is_kept(self) -> bool:
        return self.verdict in (Verdict.NO, Verdict.SHARED)

    @property
    def is_postponed(self) -> bool:
        """The deletion waits for a person, or for an event that may never come."""
        return self.wait not in (None, Wait.OFFER, Wait.CHILD, Wait.OTHER_OBJECT)

    @property
    def loses_data(self) -> bool:
        """Data is or may be lost, now or after the wait."""
        return bool(self.loss) and not self.is_kept

    def describe(self) -> str:
        """Returns the remark of a preview about the object. It omits the waits that end by themselves."""
        if self.is_kept:
            return self.remark
        is_brief_wait = self.wait is not None and not self.is_postponed
        return "; ".join(filter(None, (self.loss.describe(), "" if is_brief_wait else self.remark)))


class DeletePolicies(NamedTuple):
    """The Component's own rules for deletions. They take effect at once, even if nothing can be rendered."""

    kinds: Kinds
    orphan: bool = False
    created: datetime | None = None
    confirms_pruning: bool = False
    """The user has chosen `confirm-data` or `confirm-deletion`."""
    has_default_prune: bool = False
    """The user has chosen no policy, so that data is pruned after a confirmation or with a consent in advance."""
    allows_pruning: bool = False
    """The Component has such a consent for all its objects."""
    asked: frozenset[str] = frozenset()
    """The tokens of the open question. It remains open even if it turns out that nothing would be lost."""
    tokens: frozenset[str] = frozenset()
    answered: frozenset[str] = frozenset()
    """Those of them that answer a question about a deletion. The others are a part of the approval of a release."""
    keeps_history: bool = False
    """`spec.rollback` asks for a history. The default history does not change when an object is pruned."""
    may_roll_back: bool = False
    rules: Rules = UPGRADE
    """The rules of the current operation."""
    finished: bool = False
    """The stored status shows that the current operation has succeeded."""
    renamed: frozenset[Key] = frozenset()
    """The objects that have handed over to a successor, so that their deletion destroys nothing."""
    left_resources: tuple[LeftResource, ...] = ()
    skips_crds: bool = False
    is_deletion_confirmed: bool = False
    """A person has confirmed the deletion of the Component."""
    deletion_limit: ConfirmedData | None = None
    """The only data that the deletion of the Component may destroy. None if there is no such list."""
    token_limit: ConfirmedData | None = None
    """The same for the deletions that `tokens` confirm."""
    harmless: frozenset[Key] = frozenset()
    """The objects whose deletion destroys nothing, although their kinds hold data. No rule for data asks about them."""
    component_uid: str = ""

    def is_itself_or_above(self, live: Raw) -> bool:
        """A Component may apply its own manifest, or that of its root. It never waits for those, or deletes them."""
        is_itself = live["metadata"].get("uid") == self.component_uid
        return is_itself or (is_root(live) and Key.of(live)[:2] == COMPONENT_KIND)


def delete_policies(component: Component, kinds: Kinds | None = None) -> DeletePolicies:
    """Reads the policies from the raw Component, so that a fault elsewhere in the spec does not hide them."""
    operation = component.status.operation
    spec = component.raw.get("spec") or {}
    tokens, token_limit = find_consents(component)
    return DeletePolicies(
        kinds or default_kinds(),
        skips_crds=bool(spec.get("skipCrds")),
        orphan=spec.get("deletePolicy") not in (None, "", DeletePolicy.DELETE),
        created=component.created,
        confirms_pruning=confirms_pruning(component.raw, component.default_prune),
        has_default_prune=component.prune_policy is None,
        allows_pruning=allows_deletion_of_data(component.raw, component.default_prune),
        asked=frozenset(component.status.unconfirmed),
        tokens=tokens,
        answered=frozenset(confirmed_tokens(component)),
        keeps_history=bool(component.spec and component.spec.rollback),
        may_roll_back=keeps_history(component.raw),
        rules=find_rules(operation, component.parent_is_rolled_back),
        finished=bool(operation and operation.stage is OperationStage.DONE),
        is_deletion_confirmed=is_deletion_confirmed(component),
        deletion_limit=find_deletion_limit(component),
        token_limit=token_limit,
        left_resources=component.status.leftResources,
        component_uid=component.uid,
    )


def has_hooks_to_run(component: Component) -> bool:
    """Says whether delete hooks must still run. They can destroy data, so none runs if the objects are orphaned."""
    operation, spec = component.status.operation, component.raw.get("spec") or {}
    if operation is None or (operation.type, operation.stage) == (OperationType.DELETE, OperationStage.DONE):
        return False
    return bool(operation.deleteHooksIn) and not spec.get("skipHooks") and not delete_policies(component).orphan


def decide_deletion(
    reason: DeleteReason,
    item: Item,
    live: Raw,
    policies: DeletePolicies,
    manifest: Raw | None = None,
    pvcs: OwnedPvcs = NO_PVCS,
) -> Deletion:
    """Decides about the deletion of an owned object. `manifest` is None if the manifests no longer have the object."""
    is_renamed = item.key in policies.renamed
    loss = RESOURCE_IS_RENAMED if is_renamed and not pvcs.items else find_loss(live, policies.kinds, pvcs)
    if policies.is_itself_or_above(live):
        return Deletion(Verdict.NO, loss, remark="it is this Component or its root")
    if cause := _find_cause_to_keep(reason, item, live, policies, manifest, pvcs):
        return Deletion(Verdict.NO, loss, remark=cause)
    if user_annotations(live):
        return Deletion(Verdict.SHARED, loss, remark="another Component uses it")
    if is_renamed:
        return Deletion(Verdict.YES, loss)
    if _needs_confirmation(reason, item, live, policies, manifest, pvcs) and consent_token(live) not in policies.tokens:
        return await_consent(loss)
    # For the other reasons, `inventory_verdicts` knows the loss.
    is_single = reason in (DeleteReason.RECREATE, DeleteReason.PURGE)
    if is_single and (unlisted := find_unlisted(live, identify_lost(live, loss, pvcs), policies)):
        return await_consent(loss, unlisted)
    may_go_back = Prune.REVERTIBLE in policies.rules.prune and policies.keeps_history and not policies.finished
    has_data = counts_as_data(live, policies.kinds, pvcs) and not lacks_resource(item.key, live, policies.kinds)
    if reason is DeleteReason.PRUNE and may_go_back and has_data:
        return Deletion(Verdict.AFTER_UPGRADE, loss, Wait.UPGRADE, "it is deleted after the upgrade has succeeded")
    return Deletion(Verdict.YES, loss)


def await_consent(loss: DataLoss, unlisted: tuple[Identity, ...] = ()) -> Deletion:
    remark = "it is deleted only after your confirmation"
    return Deletion(Verdict.AFTER_CONSENT, loss, Wait.CONFIRMATION, remark, unlisted)


def find_limit(live: Raw, policies: DeletePolicies) -> ConfirmedData | None:
    """Returns the only data that the deletion of this object may destroy, or None if there is no such list."""
    if consent_token(live) in policies.tokens:
        return policies.token_limit and policies.token_limit.union(policies.deletion_limit)
    return policies.deletion_limit


def find_unlisted(live: Raw, lost: Iterable[Identity], policies: DeletePolicies) -> tuple[Identity, ...]:
    """Returns the data that would be lost with the object, and that the consent to its deletion does not cover."""
    limit = find_limit(live, policies)
    return tuple(identity for identity in lost if limit and not limit.covers(identity))


def _find_cause_to_keep(
    reason: DeleteReason, item: Item, live: Raw, policies: DeletePolicies, manifest: Raw | None, pvcs: OwnedPvcs
) -> str:
    """Says why the object is kept. Returns an empty text if it is not."""
    deleting, kind = reason is DeleteReason.DELETE, item.key[:2]
    own_policies = [policy for source in (live, manifest) if source and (policy := own_delete_policy(source))]
    if any(policy.keeps(deleting) for policy in own_policies):
        return _BY_POLICY
    for pvc in pvcs.items:
        if (policy := own_delete_policy(pvc)) and policy.keeps(deleting):
            return f"for {Key.of(pvc)}"
    if reason in (DeleteReason.PRUNE, DeleteReason.DELETE) and _is_hook_object(item, live):
        return "from a Helm hook"
    says_delete, explicit = own_delete_policy(manifest or live) is DeletePolicy.DELETE, _is_explicit(reason, manifest)
    if explicit and kind in RUN_KINDS:  # otherwise `deletePolicy: Orphan` would keep it from running again
        return ""
    is_implicit_recreate = reason is DeleteReason.RECREATE and not explicit
    if is_implicit_recreate and any(policy is not DeletePolicy.DELETE for policy in own_policies):
        return _BY_POLICY
    if item.deletePolicy.keeps(deleting) or (policies.orphan and not says_delete):
        return _BY_POLICY
    if _is_kept_as_preexisting(reason, item, live, policies, says_delete):
        return "it existed before, and was adopted"
    return _find_cause_to_keep_chart_crd(live, policies) if item.chartCrd else ""


def _find_cause_to_keep_chart_crd(live: Raw, policies: DeletePolicies) -> str:
    if policies.skips_crds:
        return "because of spec.skipCrds"
    return "another installer has replaced it" if is_replaced_by_other_installer(live) else ""


def _is_kept_as_preexisting(
    reason: DeleteReason, item: Item, live: Raw, policies: DeletePolicies, says_delete: bool
) -> bool:
    """Says whether the object existed before the upgrade that is rolled back, or is a Namespace that existed before."""
    keeps_adopted = reason is DeleteReason.PRUNE and Prune.KEEP_ADOPTED in policies.rules.prune
    if keeps_adopted and item.adopted and item.key not in policies.renamed:
        return True
    return item.key[:2] == NAMESPACE and not says_delete and _existed_before(item, live, policies)


def _needs_confirmation(
    reason: DeleteReason, item: Item, live: Raw, policies: DeletePolicies, manifest: Raw | None, pvcs: OwnedPvcs
) -> bool:
    """Says whether the deletion needs a confirmation, by the column `ask` of the table of rules."""
    ask = DELETION.ask if reason is DeleteReason.DELETE else policies.rules.ask
    if _asks_by_itself(reason, live, policies, manifest, pvcs):
        return True
    if Ask.RESOURCES in ask and policies.kinds[item.key[:2]].external:
        return True
    if not _may_destroy_data(reason, item, live, policies, pvcs):
        return False
    # A CRD that has objects is deleted in no operation (`act.deletion_guards`), so its pruning is harmless.
    is_harmless = reason is DeleteReason.PRUNE and item.key[:2] == CRD
    if Ask.ALL_DATA in ask and (Ask.HARMLESS in ask or not is_harmless):
        return True
    return Ask.UNCONSENTED_DATA in ask and not _is_consented(reason, item, live, policies, manifest, pvcs)


def _asks_by_itself(
    reason: DeleteReason, live: Raw, policies: DeletePolicies, manifest: Raw | None, pvcs: OwnedPvcs
) -> bool:
    """Says whether the object needs a confirmation in every operation."""
    if pvcs.needed:
        return True
    if not _is_explicit(reason, manifest) and requires_confirmation(live, reason is DeleteReason.DELETE):
        return True
    return reason is DeleteReason.RECREATE and has_manual_instructions(live, policies.kinds.instructions)


def _may_destroy_data(reason: DeleteReason, item: Item, live: Raw, policies: DeletePolicies, pvcs: OwnedPvcs) -> bool:
    """An object that is purged was meant to be temporary, so its content does not count."""
    if reason is DeleteReason.PURGE:
        return False
    if reason is DeleteReason.PRUNE and item.key[:2] == COMPONENT_KIND:
        if has_handed_over_data(live):
            return False
        if has_received_data(live):
            return True
    if reason is DeleteReason.PRUNE and item.key[:2] == STATEFUL_SET and consent_token(live) in policies.asked:
        return True
    return counts_as_data(live, policies.kinds, pvcs) and item.key not in policies.harmless


def _is_consented(
    reason: DeleteReason, item: Item, live: Raw, policies: DeletePolicies, manifest: Raw | None, pvcs: OwnedPvcs
) -> bool:
    """Says whether the user has consented in advance to the loss of this object's data."""
    if policies.confirms_pruning or item.received:
        return False
    if reason is DeleteReason.RECREATE:
        # The annotation names the object that has it, but not the PVCs which that object owns.
        return _is_explicit(reason, manifest) and not takes_pvcs_along(live, pvcs)
    if _is_dropped_by_accident(item, live, policies):
        return False
    if policies.allows_pruning or not policies.has_default_prune:
        return True
    return item.key[:2] == CRD or has_advance_consent(live, policies.kinds, deleting=False)


def _is_dropped_by_accident(item: Item, live: Raw, policies: DeletePolicies) -> bool:
    """Says whether the object may have data that the author of the commit has not meant to delete."""
    if item.key[:2] == COMPONENT_KIND and (has_received_data(live) or ready_reason(live) == Reason.PARTLY_HANDED_OVER):
        return True
    is_marked = item.rolledBack and Guard.MARK_RESTORED not in policies.rules.guard  # the mark is for later operations
    return item.vanished or is_marked


def may_delete_hook(
    item: Item,
    live: Raw,
    policies: DeletePolicies,
    finished: bool,
    manifest: Raw | None = None,
    pvcs: OwnedPvcs = NO_PVCS,
) -> bool:
    """Decides whether a Helm hook's object may be deleted after it has `finished`, or before its next run.

    A Job or Pod always may, because it cannot run again otherwise. Unlike with Helm, an object is updated if it
    has data, or if others may need it.
    """
    kind = item.key[:2]
    if kind in RUN_KINDS:
        return True
    own_policies = [own_delete_policy(source) for source in (live, manifest) if source]
    is_kept = any(policy not in (None, DeletePolicy.DELETE) for policy in (item.deletePolicy, *own_policies))
    if is_kept or (policies.orphan and own_policies[-1] is not DeletePolicy.DELETE):
        return False
    if finished:
        return kind not in policies.kinds.containers and not item.adopted
    has_data = counts_as_data(live, policies.kinds, pvcs)
    return kind != STATEFUL_SET and kind not in policies.kinds.referenced and not has_data


def _is_hook_object(item: Item, live: Raw) -> bool:
    return HOOK_RUN in annotations_of(live) or is_unconverted_hook(item, live)


def consent_token(live: Raw) -> str:
    """Returns the token that confirms this object's deletion. It includes the UID, so it matches no later object."""
    return Identity.of(live).entry


def token_subject(key: Key) -> str:
    return "/".join(filter(None, key[1:]))


def keeping_token(live: Raw) -> str:
    """Returns the token that asks the operator to keep this object, for a user who may not annotate it."""
    return f"keep:{consent_token(live)}"


def _is_explicit(reason: DeleteReason, manifest: Raw | None) -> bool:
    """Says whether an annotation on the object's own manifest asks for this deletion."""
    policy = read_policy(UpdatePolicy, annotations_of(manifest or {}).get(UPDATE_POLICY, ""))
    return reason is DeleteReason.PURGE or (reason is DeleteReason.RECREATE and policy is UpdatePolicy.RECREATE)


def _existed_before(item: Item, live: Raw, policies: DeletePolicies) -> bool:
    """Says whether the object is older than the Component. Timestamps cover records without `adopted`."""
    created = parse_time(live["metadata"].get("creationTimestamp"))
    return item.adopted or bool(created and policies.created and created < policies.created)
