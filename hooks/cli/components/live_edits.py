"""Finds the objects of a Component that somebody has edited or deleted, and says when the operator reverts that.

Start with `LiveEditFinder`. It only reads, and no result has the value of a field.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping
from contextlib import suppress
from datetime import datetime
from typing import NamedTuple

from hooks.cli import remedies
from hooks.cli.components.edit_fate import AUTOSCALED, Fate, cannot_apply, fate_of_deletion, fate_of_edit
from hooks.cli.components.owned_objects import OwnedObjectReader
from hooks.cli.components.revisions import current_revision, read_revision
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.objects.keys import advise_command, key_as_json
from hooks.cli.objects.views import parse_component
from hooks.common.advice import Advice
from hooks.common.advice.details import advice_as_json
from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed, if_readable
from hooks.common.text import list_first
from hooks.common.times import format_time
from hooks.component.engine.decide.fields.autoscaling import scale_targets
from hooks.component.engine.decide.fields.edits import FieldEdit, describe_edits, find_edits, may_differ
from hooks.component.engine.decide.rules import Guard, find_rules
from hooks.component.engine.observe.kinds import read_kinds
from hooks.component.model.component import Component, read_component
from hooks.component.model.descriptions import Kinds, default_kinds
from hooks.component.model.digest import ONCE_DIGEST
from hooks.component.model.gitops_annotations import is_create_only
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import HPA, JOB, has_ttl, is_custom
from hooks.component.model.names import DIGEST, LOCAL, MOVED, SAP_OPERATOR_NAME
from hooks.component.model.owners import owner_of
from hooks.component.model.status import Item, Phase
from hooks.component.stored import StoredRevision
from hooks.kube import KubeClient

MAX_SHOWN = 20
_WRITTEN_PHASES = (Phase.CREATING, Phase.UPDATING, Phase.READY)


class LiveEdit(NamedTuple):
    """The edits of one object that have the same fate, or the deletion of the object if `fields` is empty."""

    key: Key
    fields: tuple[FieldEdit, ...]
    fate: Fate
    summary: str
    """Who changed which fields."""

    @property
    def deleted(self) -> bool:
        return not self.fields

    @property
    def is_drift(self) -> bool:
        """Whether the operator would revert the edit, at the latest when the Component is resumed."""
        return self.fate.reverted is not False or self.fate.on_resume

    @property
    def message(self) -> str:
        """What happened, and what the operator will do."""
        return f"{self.key} was {'deleted' if self.deleted else f'edited: {self.summary}'}. {self.fate.text}"

    def as_json(self) -> Raw:
        fields = [
            {"field": edit.field, "change": edit.change, "manager": edit.manager, "time": _format(edit.time)}
            for edit in self.fields
        ]
        fate = {"reverted": self.fate.reverted, "revertedAfter": _format(self.fate.after)}
        return key_as_json(self.key) | {"deleted": self.deleted, "fields": fields} | fate | {"message": self.message}


class LiveEdits(NamedTuple):
    """The live edits of one Component. It has none only if `edits` and `unknown` are both empty."""

    component: Component | None = None
    edits: tuple[LiveEdit, ...] = ()
    unread: tuple[str, ...] = ()
    """Sentences about the objects that could not be checked."""
    caveat: str = ""
    """Says why removed fields could not be found."""

    @property
    def unknown(self) -> tuple[str, ...]:
        """Sentences about all that could not be checked."""
        return (*self.unread, self.caveat) if self.caveat else self.unread

    @property
    def advice(self) -> tuple[Advice, ...]:
        """How to keep the edits, and how to revert them now."""
        return tuple(_advise(self.component, self.edits)) if self.component and self.edits else ()

    def reverted_by(self, written: Container[Key]) -> LiveEdits:
        """Returns the edits as they are if a plan that writes these objects is applied."""
        edits = (
            edit._replace(fate=Fate("This plan writes the object: see above.", edit.fate.reverted))
            if edit.fate.reverted is not False and edit.key in written
            else edit
            for edit in self.edits
        )
        return self._replace(edits=tuple(edits))

    @property
    def doubts(self) -> tuple[str, ...]:
        """What a report must say was not checked.

        Only a history that somebody has asked for gets the caveat. Otherwise a user who may not read Secrets would see
        it for every Component.
        """
        component = self.component
        if component and component.spec and component.spec.rollback and component.status.history:
            return self.unknown
        return self.unread

    def describe(self) -> list[str]:
        """Returns a paragraph for each of the first edits."""
        more = [f"{len(self.edits) - MAX_SHOWN} more edits are listed by -o json."] * (len(self.edits) > MAX_SHOWN)
        return [*(edit.message for edit in self.edits[:MAX_SHOWN]), *more]

    def as_json(self) -> Raw:
        advice = {"advice": list(map(str, self.advice)), "remedies": list(map(advice_as_json, self.advice))}
        return {"edits": [edit.as_json() for edit in self.edits], "unknown": list(self.unknown)} | advice


class LiveEditFinder:
    """Needs one list of metadata for each kind and Namespace, and one request for each history and edited object."""

    def __init__(self, cluster: CommandClient, *, reads_history: bool = True) -> None:
        self._cluster = cluster
        self._reader = OwnedObjectReader(cluster)
        self._reads_history = reads_history
        self._kinds, self._has_read_kinds = default_kinds(), False
        self._edited: dict[Key, tuple[Item, Raw]] = {}

    async def find(self, raw: Raw, manifests: Mapping[Key, Raw] | None = None) -> LiveEdits:
        """`manifests` are those that were applied. By default, they are read from the history."""
        component = read_component(raw)
        if not isinstance(component, Component):
            return LiveEdits(unread=("Live edits are unknown, because the status cannot be read.",))
        items = [item for item in component.status.inventory if item.phase in _WRITTEN_PHASES and item.lastAppliedAt]
        if component.deleting or not items:
            return LiveEdits(component)
        if (component.status.cluster or ("unknown" if dig(raw, "spec", "kubeConfig") else LOCAL)) != LOCAL:
            return LiveEdits(component, unread=("Live edits are unknown for objects in another cluster.",))
        known = await self._read_manifests(component) if manifests is None else manifests
        await self._read_kinds(items)
        edits: list[LiveEdit] = []
        unread: dict[str, list[str]] = {}
        for item in sorted(items, key=lambda item: item.key):
            try:
                edits += await self._check(component, item, None if isinstance(known, str) else known.get(item.key))
            except RequestFailed as error:
                cause = "no permission to read" if error.failure.permanent else error.failure.text
                unread.setdefault(cause, []).append(str(item.key))
        unknown = [f"Live edits are unknown ({cause}): {list_first(names)}." for cause, names in unread.items()]
        caveat = f"Whether somebody removed a field is unknown, because {known}." if isinstance(known, str) else ""
        return LiveEdits(component, tuple(edits), tuple(unknown), caveat)

    async def find_changed(self, edit: LiveEdit) -> list[FieldEdit]:
        """Returns the fields that have another value than when this finder found the edit."""
        if edit.deleted:
            return []
        item, before = self._edited[edit.key]
        after = await if_readable(self._reader.read(item.key, item.version))
        return [field for field in edit.fields if after and may_differ(before, after, field)]

    async def _read_kinds(self, items: list[Item]) -> None:
        if not self._has_read_kinds and any(is_custom(item.key) for item in items):
            client = KubeClient(self._cluster.client, self._cluster.clock, SAP_OPERATOR_NAME)
            served = ApiResources(await self._reader.served_kinds())
            self._kinds = await if_readable(read_kinds(served, client)) or self._kinds
            self._has_read_kinds = True

    async def _read_manifests(self, component: Component) -> Mapping[Key, Raw] | str:
        """Returns the manifests of the revision in use, or why they are not available."""
        if not self._reads_history:
            return "histories are not read for this many Components"
        if not component.status.history:
            return "the Component has no history"
        if (entry := current_revision(component)) is None:
            return "an upgrade is in progress"
        stored = await read_revision(self._cluster, component, entry)
        if not isinstance(stored, StoredRevision):
            return f"revision {entry.revision} cannot be read from its Secret"
        return stored.bodies({item.key[:2] for item in component.status.inventory if not item.namespace})

    async def _check(self, component: Component, item: Item, manifest: Raw | None) -> list[LiveEdit]:
        live = await self._reader.read_metadata(item.key, item.version)
        if live and _find_field_edits(component, item, live, manifest, self._kinds):
            with suppress(RequestFailed):
                live = await self._reader.read(item.key, item.version)  # a value may have been changed back by hand
        key, now = item.key, self._cluster.now()
        if live is None:
            expires = item.key[:2] == JOB and (manifest is None or has_ttl(manifest))
            return [] if expires else [LiveEdit(key, (), fate_of_deletion(component, item), "")]
        if not live["metadata"].get("managedFields"):
            raise RequestFailed(KubeFailure("there are no managedFields"))
        by_fate: dict[Fate, list[FieldEdit]] = {}
        for edit in _find_field_edits(component, item, live, manifest, self._kinds):
            is_autoscaled = edit.field == "spec.replicas" and await self._is_autoscaled(item.key, live, manifest)
            fate = AUTOSCALED if is_autoscaled else fate_of_edit(component, item, live, edit, now)
            by_fate.setdefault(fate, []).append(edit)
            self._edited[key] = item, live
        return [LiveEdit(key, tuple(edits), fate, describe_edits(edits)) for fate, edits in by_fate.items()]

    async def _is_autoscaled(self, key: Key, live: Raw, manifest: Raw | None) -> bool:
        if not dig(live, "spec", "replicas") or dig(manifest, "spec", "replicas") == 0:  # zero stops an autoscaler
            return False
        return key in scale_targets(await self._reader.list_kind(HPA, key.namespace) or ())


def _find_field_edits(
    component: Component, item: Item, live: Raw, manifest: Raw | None, kinds: Kinds
) -> list[FieldEdit]:
    owner = owner_of(live)
    if "/" in owner and not owner.endswith(f"/{component.namespace}/{component.name}"):  # such as a shared CRD
        return []
    digest = dig(live, "metadata", "annotations", DIGEST)
    is_applied = digest in (item.digest, None) and item.digest != ONCE_DIGEST and not is_create_only(manifest or live)
    is_applied = is_applied and not (manifest and annotations_of(manifest).get(MOVED))
    edits = find_edits(live, manifest if is_applied else None, item.lastAppliedAt, kinds.instructions)
    keeps_all = Guard.IRREVERSIBLE in find_rules(component.status.operation).guard
    return [edit for edit in edits if not _is_kept(edit, item.key, live, kinds, keeps_all)]


def _is_kept(edit: FieldEdit, key: Key, live: Raw, kinds: Kinds, keeps_all: bool) -> bool:
    """Says whether the operator itself keeps the field of a custom object different from the manifest."""
    if keeps_all and edit.path[0] == "f:metadata" and edit.path[-1][2:].startswith(kinds.instructions):
        return True
    fields = (field for field in kinds[key[:2]].irreversible if is_custom(key) and (field.grows or keeps_all))
    return any(edit.is_within(tuple(field.field.split(".")), live) for field in fields)


def _advise(component: Component, edits: tuple[LiveEdit, ...]) -> Iterator[Advice]:
    obj = parse_component(component.raw)
    if any(edit.fate.on_resume for edit in edits):
        yield from obj.advise_resume("To keep an edit, put it into the source first. To revert all edits")
    if not any(edit.fate.reverted is not False for edit in edits):
        return
    yield advise_command(obj.key, remedies.KEEP_EDIT, obj.subject)
    if cannot_apply(component):
        return
    # After an automatic rollback, `reconcile` would deploy the failed version again.
    if dig(component.raw, "status", "operation", "rollback", "failure") is None:
        yield advise_command(obj.key, remedies.RECONCILE, verb="revert")


def _format(time: datetime | None) -> str | None:
    return format_time(time) if time else None
