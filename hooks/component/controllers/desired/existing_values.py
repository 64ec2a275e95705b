"""Reads the stored and the live versions of the objects whose generated or kept values a render may change."""

from collections.abc import Iterable, Iterator, Mapping
from datetime import timedelta
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.times import parse_time
from hooks.component.controllers.desired.own_writes import DATA_KINDS
from hooks.component.controllers.desired.revision import Desired
from hooks.component.controllers.ports import PassContext
from hooks.component.engine.decide.fields.ignored_fields import with_live_values
from hooks.component.engine.decide.fields.managed_fields import HELM_MANAGERS
from hooks.component.engine.observe.kinds import read_owner
from hooks.component.engine.observe.live import get_objects
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.annotations import applied_digest
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.owners import is_foreign, is_of_other_cluster
from hooks.component.model.status import Item, OperationType, Phase
from hooks.component.render.generated.calls import CallTable, Field
from hooks.component.render.generated.check import Holder, Texts
from hooks.component.render.generated.fields import field_texts, holder_name
from hooks.component.render.generated.namespaces import HolderName, NamespaceSpelling

_HOOK_MANAGERS = (SAP_OPERATOR_NAME, *HELM_MANAGERS)
_CREATE_DURATION = timedelta(seconds=2)
"""The API server dates the entry in `managedFields` before admission, and the object after it."""


class ExistingValues(NamedTuple):
    records: Mapping[Key, Item]
    names: frozenset[HolderName]
    """The objects that were read."""
    live: Mapping[Key, Raw]
    stored: Mapping[HolderName, Texts]
    calls: CallTable
    """The stored calls. They and `stored` name an object's Namespace only if the render does."""

    def holders(self, desired: Desired) -> Iterator[Holder]:
        """Yields the versions of each object that the render may change or drop."""
        dependents = find_dependents(desired, self.names)
        looked_up = _texts_by_name(desired.unhidden, {name for name in self.names if name[0] == "Secret"})
        for name, dependent in dependents.items():
            key = dependent.key
            record = self.records.get(key)
            live = self.live.get(key)
            is_written = record is not None and not record.is_unwritten
            # Another value under the same digest is a later edit. If the Component has not written it, Helm may have.
            is_current = live is not None and is_written and applied_digest(live) == dependent.digest
            if dependent.create_only or dependent.unmanaged:
                continue
            if is_current:
                texts = field_texts(dependent.body)
                yield Holder(name, proposed=texts, live=texts)
                continue
            must_exist = key in desired.objects and key[:2] in DATA_KINDS and dependent.purge_order is None
            has_changed = record is not None and record.is_needed and record.digest != dependent.digest
            yield Holder(
                name,
                proposed=field_texts(with_live_values(dependent, live).body if live else dependent.body),
                live=field_texts(live) if live else None,
                stored=self.stored.get(name) if is_written else None,
                looked_up=looked_up.get(name),
                is_written=is_written,
                is_lost=is_written and must_exist and has_changed and live is None,
                is_applied=key in desired.objects or key in desired.running_hooks,
            )
        for name in sorted(self.stored.keys() - self.names):
            yield Holder(name, proposed={}, live=None, stored=self.stored[name])


async def read_existing_values(context: PassContext, desired: Desired) -> ExistingValues | None:
    """Returns None if the render has the stored calls and the applied manifests, so that most passes read nothing."""
    component, release, _, ports = context
    generated = desired.rendered.generated
    records = {item.key: item for item in (*component.hooks, *component.status.inventory)}
    positions = (*generated.placed, *generated.unsupplied)
    names = {place.holder for position in positions for place in generated.calls[position].places}
    names.update(holder_name(manifest) for manifest in desired.unhidden if manifest.get("kind") == "Secret")
    dependents = find_dependents(desired, names)
    # The name of an object from a generator of kustomize changes with its content, so only its manifest is compared.
    unsupplied = {place.holder for position in generated.unsupplied for place in generated.calls[position].places}
    if generated.calls == release.private.calls and not generated.lost_by_helm and unsupplied <= dependents.keys():
        dependents = {name: obj for name, obj in dependents.items() if _may_be_written(obj, records.get(obj.key))}
        if not dependents:
            return None
    live = await _read_live(context, desired, dependents.values())
    manifests = await ports.releases.read_target(component, release)
    spelling = NamespaceSpelling(desired.rendered.objects, desired.namespace)
    calls = spelling.of_calls(release.private.calls)
    names |= _holders_of(calls)
    named = ((spelling.of_holder(holder_name(obj)), obj) for obj in (manifests.parts.objects if manifests else ()))
    stored = {name: field_texts(manifest) for name, manifest in named if name in names}
    return ExistingValues(records, frozenset(dependents), live, stored, calls)


def proposed_texts(desired: Desired, stored: CallTable) -> dict[Field, str]:
    """Returns the fields of the rendered objects in which a stored or a new call has a place."""
    by_name = _texts_by_name(desired.rendered.objects, _holders_of(stored) | _holders_of(desired.private.calls))
    return {(*name, path): text for name, texts in by_name.items() for path, text in texts.items()}


def find_dependents(desired: Desired, names: Iterable[HolderName]) -> dict[HolderName, Dependent]:
    """Returns the objects with these names. Of the Helm hooks, only Secrets and ConfigMaps keep values."""
    objects = (*desired.data_hooks, *desired.objects.values())
    by_name = {(obj.key.kind, obj.key.namespace, obj.key.name): obj for obj in objects}
    found = {}
    for kind, namespace, name in sorted(names):
        if obj := by_name.get((kind, namespace or desired.namespace, name)) or by_name.get((kind, "", name)):
            found[kind, namespace, name] = obj
    return found


def _holders_of(calls: CallTable) -> set[HolderName]:
    return {place.holder for call in calls.values() for place in call.places}


def _texts_by_name(manifests: Iterable[Raw], names: set[HolderName]) -> dict[HolderName, Texts]:
    return {name: field_texts(manifest) for manifest in manifests if (name := holder_name(manifest)) in names}


def _may_be_written(dependent: Dependent, record: Item | None) -> bool:
    if dependent.create_only or dependent.unmanaged:
        return False
    return record is None or record.digest != dependent.digest or record.phase is Phase.SCHEDULED_FOR_APPLICATION


async def _read_live(context: PassContext, desired: Desired, dependents: Iterable[Dependent]) -> dict[Key, Raw]:
    """Objects of other owners are no concern until they are recorded, because nothing is written before that."""
    owner = await read_owner(context.component, context.ports.kube)
    found = await get_objects(dependents, context.target.client)
    recorded = {item.key for item in context.component.status.inventory}

    def is_own(key: Key, obj: Raw) -> bool:
        return key in recorded or not is_foreign(obj, owner) or is_of_other_cluster(obj, owner)

    return {key: obj for key, obj in found.items() if is_own(key, obj) and not _is_leftover(desired, key, obj)}


def _is_leftover(desired: Desired, key: Key, live: Raw) -> bool:
    """Whether an earlier installation in this cluster has left a Helm hook. As with Helm, an install hook replaces it.

    A restore may bring back `managedFields`. Their entries are then older than the object.
    """
    if key in desired.objects or desired.operation.type is not OperationType.INSTALL:
        return False
    meta = live["metadata"]
    created = parse_time(meta.get("creationTimestamp"))
    entries = (entry for entry in meta.get("managedFields") or () if entry.get("manager") in _HOOK_MANAGERS)
    times = filter(None, (parse_time(entry.get("time")) for entry in entries))
    return created is not None and any(time + _CREATE_DURATION >= created for time in times)
