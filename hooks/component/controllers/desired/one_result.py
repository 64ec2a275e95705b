"""Renders a chart so that the writes of an operation do not change its result (`own_writes`).

Folders of templates, and charts that SAP's operator has installed, are written for lookups that see everything at once.
So is a chart that copies a value from one of its objects into another, which would not work with Helm.
"""

from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.component.controllers.desired.own_objects import can_find, lookups_of, possible_keys
from hooks.component.controllers.desired.own_writes import HIDDEN_KINDS, OwnView
from hooks.component.engine.decide.release.operation import current_operation, last_operation
from hooks.component.model.component import Component
from hooks.component.model.gitops_annotations import CREATE_ONLY
from hooks.component.model.helm import annotations_of
from hooks.component.model.names import HOOK
from hooks.component.model.resources import WORKLOAD_KINDS
from hooks.component.model.status import ComponentStatus
from hooks.component.render.generated.fields import field_texts
from hooks.component.render.generated.lines import find_changed_data
from hooks.component.render.process import RenderResult
from hooks.component.stored.own_writes import OwnWrites
from hooks.component.stored.release import pack_json

MAX_STORED_BYTES = 128 * 2**10
"""If the writes take more than this when compressed, they are not stored, and lookups see them."""
MIN_COPIED_LENGTH = 6
"""A shorter value counts as copied only if it is a whole field, because it could stand in a text by chance."""

RenderInView = Callable[[OwnView | None], Awaitable[RenderResult]]
"""Without a view, it is an additional render whose lookups see the objects as they are."""


class OneResult(NamedTuple):
    rendered: RenderResult
    own_writes: OwnWrites = OwnWrites()
    """What must be stored before the render is applied."""
    unhidden: Sequence[Raw] = ()
    """See `Desired.unhidden`."""


async def render_one_result(
    component: Component, status: ComponentStatus, stored: OwnWrites, render: RenderInView
) -> OneResult:
    last = last_operation(status)
    writes = stored.by_key if last and last.revision == stored.operation else {}
    # Only a render tells whether a new version of the Component begins a new operation, which sees the earlier writes.
    is_certain = last is not None and last.processingDigest == status.processingDigest
    view = OwnView(writes if is_certain else {})
    rendered = await render(view)
    if writes and not is_certain and (rendered.fault or _revision(status, rendered) == stored.operation):
        continued_view = OwnView(writes)
        continued = await render(continued_view)
        if not continued.fault and _revision(status, continued) == stored.operation:
            view, rendered = continued_view, continued
    view, rendered = await _reveal_endangered(component, view, rendered, render)
    if rendered.fault or rendered.crds is None or status.releaseService or not lookups_of(rendered):
        return OneResult(rendered)
    in_render = {key for manifest in rendered.objects for key in possible_keys(manifest, component)}
    dropped = {item.key for item in component.status.inventory} - in_render
    by_key = view.next_writes(_looked_up(component, rendered, rendered), dropped)
    result = OwnWrites(_revision(status, rendered), by_key)
    if not by_key or len(pack_json(result.plain())) > MAX_STORED_BYTES:
        result = OwnWrites()
    if not (hidden := view.hidden_writes()):
        return OneResult(rendered, result)
    current = await render(None)
    return OneResult(_with_copies(component, rendered, current, hidden), result, current.objects)


async def _reveal_endangered(
    component: Component, view: OwnView, rendered: RenderResult, render: RenderInView
) -> tuple[OwnView, RenderResult]:
    """Shows the chart those of its own objects whose data it would change only because it cannot see them.

    That happens when another lookup gets a new answer, for example after a legacy Secret was deleted.
    """
    written = view.hidden_data()
    changed = _find_changed_data(component, rendered, written)
    if not changed:
        return view, rendered
    wider_view = view.without({key for key, _ in changed})
    wider = await render(wider_view)
    if _find_changed_data(component, wider, written) < changed:
        return wider_view, wider
    return view, rendered


def _find_changed_data(
    component: Component, rendered: RenderResult, written: Mapping[Key, Raw]
) -> set[tuple[Key, str]]:
    """Returns the written fields that the render changes. A failed render changes all of them."""
    objects = rendered.objects if written and not rendered.fault else []
    manifests = {key: manifest for manifest in objects for key in possible_keys(manifest, component)}
    changed = set()
    for key, obj in written.items():
        manifest = manifests.get(key, {"metadata": {}})
        if not CREATE_ONLY.items() <= annotations_of(manifest).items():
            changed |= {(key, path) for path in find_changed_data(field_texts(obj), field_texts(manifest))}
    return changed


def _revision(status: ComponentStatus, rendered: RenderResult) -> int:
    return current_operation(status, rendered.inputs).revision


def _looked_up(component: Component, rendered: RenderResult, *asking: RenderResult) -> dict[Key, Raw]:
    """Returns the manifests that a lookup of the `asking` renders can find."""
    lookups = [lookup for one in asking for lookup in lookups_of(one)]
    kinds = {lookup[2] for lookup in lookups}
    candidates = (manifest for manifest in rendered.objects if manifest.get("kind") in kinds)
    keyed = ((key, manifest) for manifest in candidates for key in possible_keys(manifest, component))
    # It is not known yet whether a kind has Namespaces. The wrong key matters only for a kind that can be hidden.
    plausible = ((key, manifest) for key, manifest in keyed if key.namespace or key[:2] not in HIDDEN_KINDS)
    return {key: manifest for key, manifest in plausible if any(can_find(lookup, key) for lookup in lookups)}


def _with_copies(
    component: Component, rendered: RenderResult, current: RenderResult, hidden: Mapping[Key, tuple[Raw | None, Raw]]
) -> RenderResult:
    """Returns the `current` objects if the chart relies on its own writes.

    The objects that it looks up stay as they are in any case, so that no chart can loop.
    """
    if current.fault or current.objects == rendered.objects:
        return rendered
    fixed = [*_looked_up(component, rendered, rendered, current).values()]
    fixed += [*_looked_up(component, current, rendered, current).values()]
    fixed_names = set(map(_name, fixed))
    before = {_name(manifest): manifest for manifest in rendered.objects}
    others = [one for one in current.objects if _name(one) not in fixed_names and HOOK not in annotations_of(one)]
    changed = [(before.get(_name(one), {}), one) for one in others if before.get(_name(one)) != one]
    values = {value for shown, live in hidden.values() for value in _new_values(shown, live)}
    # The status of a workload is a change by others, which may add objects but must not restart anything.
    follows_workload = any(key[:2] in WORKLOAD_KINDS and shown is None for key, (shown, _) in hidden.items())
    if not any(_has_copy(old, new, values) for old, new in changed):
        changed = [(old, new) for old, new in changed if follows_workload and not _restarts(old, new)]
    replacements = {_name(new): new for _, new in changed}
    return rendered._replace(objects=list((before | replacements).values())) if replacements else rendered


def _name(manifest: Raw) -> tuple[str, ...]:
    meta = dict_at(manifest, "metadata")
    parts = (manifest.get("apiVersion"), manifest.get("kind"), meta.get("namespace"), meta.get("name"))
    return tuple(map(str, (*parts, annotations_of(manifest).get(HOOK))))


def _new_values(shown: Raw | None, live: Raw) -> Iterator[str]:
    """Yields the UID and the data that only the live object has. A Secret's values are yielded in both forms."""
    if shown is None and (uid := live["metadata"].get("uid")):  # the stored copy of a deleted Secret has none
        yield uid
    texts = field_texts(live)
    for name, value in dict_at(live, "data").items():
        if value and value != dig(shown, "data", name):
            yield from (str(value), texts.get(f"/data/{name}", str(value)))


def _has_copy(old: Raw, new: Raw, values: set[str]) -> bool:
    def contains(text: str, value: str) -> bool:
        return value in text if len(value) >= MIN_COPIED_LENGTH else value == text

    before = field_texts(old)
    differing = ((before.get(path, ""), text) for path, text in field_texts(new).items() if before.get(path) != text)
    return any(
        contains(text, value) and not contains(earlier, value) for earlier, text in differing for value in values
    )


def _restarts(old: Raw, new: Raw) -> bool:
    return bool(old) and dig(old, "spec", "template") != dig(new, "spec", "template")
