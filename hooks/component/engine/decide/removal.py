"""Decides what happens next to objects that are no longer needed (docs/background/component-inventory.md)."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta
from itertools import groupby

from hooks.component.engine.decide.order import delete_key
from hooks.component.engine.decide.protection import Purpose, Verdict, consent_for, describe_data, may_delete
from hooks.component.engine.decide.sharing import handing_over, is_user, leaving
from hooks.component.engine.decide.steps import Plan, View
from hooks.component.engine.decide.work import Work
from hooks.component.engine.observe.ownership import (
    being_deleted,
    is_deleting,
    is_foreign,
    is_held,
    is_ours,
)
from hooks.component.model.kinds import CONTAINERS, NAMESPACE, manages
from hooks.component.model.names import OWNER_ID
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.status import Item, Key, Phase, Readiness
from hooks.meta.objects import Raw

SETTLED = timedelta(seconds=3)
"""How long the record of an unneeded object stays at least. By then, no abandoned pass can create the object."""


class Removal(Work):
    def __init__(self, records: dict[Key, Item], view: View) -> None:
        super().__init__(records, view)
        self._settled_at: datetime | None = None
        self._unconfirmed: dict[Key, str] = {}
        self._postponed = False
        self._bases = [
            item for item in records.values() if item.since and (item.managedTypes or item.key[:2] == NAMESPACE)
        ]

    def remove(self) -> Plan:
        """Plans the first wave of unneeded objects that still exist, and drops the records of those that are gone."""
        unneeded = [item for item in self._records.values() if item.since]
        for item in unneeded:
            live = self._view.live.get(item.key)
            if live and not is_deleting(live) and self._verdict(item, live) is Verdict.AFTER_CONSENT:
                self._unconfirmed[item.key] = consent_for(live)
                self.remarks += self._explain(item, live)
        waves = sorted(unneeded, key=lambda item: delete_key(item, self._types))
        for _, part in groupby(waves, key=lambda item: delete_key(item, self._types)[:2]):
            for item in part:
                self._remove(self._records[item.key])  # an earlier one may have changed the record
            if self._busy:
                break
        plan = self.plan(store=self._postponed)  # the next pass finds the success of the upgrade in the status
        return plan._replace(settled_at=self._settled_at, unconfirmed=tuple(self._unconfirmed.values()))

    def _explain(self, item: Item, live: Raw) -> Iterator[str]:
        """Says what the user must know to confirm the deletion."""
        if item.vanished and not self._view.deleting:
            yield f"{item.key} has left the manifests without a change of values or files: check the lookups"
        if claims := describe_data(live, self._view.claims_of(item.key)):
            yield claims

    def _remove(self, item: Item) -> None:
        live, owner = self._view.live.get(item.key), self._view.owner
        if live is not None and (marks := self._unshared(item, live)):
            self._mark(item, live, marks)
            return
        if live is None or is_foreign(live, owner):
            self._drop(item)
            return
        if is_ours(live, owner) and self._verdict(item, live) is Verdict.NO:
            self._keep_bases(item)
        if is_held(live) and (self._stays(item, live) or is_deleting(live)):
            self._release(item, live)
        elif item.key in self._view.moved and is_ours(live, owner):
            self._mark(item, live, {"labels": {OWNER_ID: None}})
        elif self._stays(item, live):
            self._drop(item)
        elif is_deleting(live):
            self._note(item.key, status=Readiness.TERMINATING)
            self._waits.append(being_deleted(live))
        else:
            self._delete_when_due(item, live)

    def _delete_when_due(self, item: Item, live: Raw) -> None:
        if item.key in self._unconfirmed or (self._unconfirmed and item.key[:2] in CONTAINERS):
            pass  # a container may hold an object that waits for consent
        elif self._verdict(item, live) is Verdict.AFTER_UPGRADE:
            self._postponed = True
        elif item.key[:2] == NAMESPACE and (inner := next(self._inside(item.name), None)):
            self._waits.append(f"{item.key} is deleted after {inner}")
        else:
            self._delete(item, Phase.DELETING, live)

    def _unshared(self, item: Item, live: Raw) -> Raw | None:
        """Returns the marks with which a definition that other Components use is left to them."""
        if not is_ours(live, self._view.owner):
            return leaving(self._view.owner) if is_user(live, self._view.owner) else None
        return handing_over(live) if self._verdict(item, live) is Verdict.SHARED and not is_deleting(live) else None

    def _stays(self, item: Item, live: Raw) -> bool:
        """Says whether the operator leaves the object as it is.

        The Component's own Namespace can only disappear after the Component.
        """
        if self._view.deleting and is_deleting(live) and item.key == (*NAMESPACE, "", self._view.owner.namespace):
            return True
        return self._verdict(item, live) is Verdict.NO

    def _verdict(self, item: Item, live: Raw) -> Verdict:
        view = self._view
        purpose = Purpose.DELETE if view.deleting else Purpose.PRUNE
        if not is_ours(live, view.owner):
            return Verdict.NO
        return may_delete(purpose, item, live, view.wishes, owned=view.claims_of(item.key))

    def _keep_bases(self, item: Item) -> None:
        """Keeps the Namespace of an object that stays, and the definition of its kind, with which it would go."""
        for base in self._bases:
            defines = manages(base.managedTypes, item.group, item.version, item.kind)
            if defines or base.key == (*NAMESPACE, "", item.namespace):
                self._note(base.key, deletePolicy=DeletePolicy.ORPHAN)

    def _drop(self, item: Item) -> None:
        assert item.since is not None, "only records of unneeded objects are dropped"
        settled = item.since + SETTLED
        if self._view.now >= settled:
            del self._records[item.key]
        else:
            self._settled_at = max(settled, self._settled_at or settled)

    def _inside(self, namespace: str) -> Iterator[Key]:
        """Yields the unneeded objects in a Namespace that still exist."""
        for key, item in self._records.items():
            live = self._view.live.get(key)
            if key.namespace == namespace and item.since and live and is_ours(live, self._view.owner):
                yield key
