"""Blocks pruning and overwriting when a valid render may be incomplete."""

from __future__ import annotations

from collections.abc import Sequence

from hooks.common.text import list_first
from hooks.component.controllers.desired.revision import Desired
from hooks.component.model import remedies
from hooks.component.model.component import Component
from hooks.component.model.confirmation import Confirmation
from hooks.component.model.faults import Fault, refused
from hooks.component.model.kinds import CRD
from hooks.component.model.messages import explain
from hooks.component.model.status import Item
from hooks.component.render.process import RenderResult


def check_complete(component: Component, desired: Desired) -> Fault | None:
    """Refuses a source without manifests, and changes that may be caused by an unavailable API group."""
    rendered, objects, hook_names = desired.rendered, desired.objects, desired.hook_names
    path = component.spec.path if component.spec else None
    # With objects, the question below protects them, and a confirmed removal must be able to finish.
    if not component.status.inventory and (fault := refuse_unread_files(path, rendered)):
        return fault
    needed = [item for item in component.status.inventory if item.is_needed]
    dropped = [item for item in needed if item.key not in objects and (item.kind, item.name) not in hook_names]
    # A chart without templates still has its folder crds.
    if rendered.blank and any(not objects or item.key[:2] != CRD for item in dropped):
        written = sorted((item.key, str(item.lastAppliedAt)) for item in dropped)
        confirmation = Confirmation("empty", [component.uid, component.status.lastAppliedRevision, written])
        if not confirmation.is_given(component):
            cause = f"{_describe_blank(path, rendered)}, so {_format_keys(dropped)} would be removed"
            confirm = confirmation.advise(component, remedies.CONFIRM_DELETION, objects="the objects")
            return refused(explain(cause, component.advisor.for_component(remedies.RESTORE_FILES), confirm))
    changed = [item for item in needed if item.key in objects and objects[item.key].digest != item.digest]
    if rendered.unavailable and (dropped or changed):
        return refused(
            "the templates use the list of available APIs, which is incomplete while "
            f"{list_first(rendered.unavailable)} is down. Applying them now would remove or change "
            f"{_format_keys([*dropped, *changed])}: repair or delete the APIService"
        )
    return None


def refuse_unread_files(path: str | None, rendered: RenderResult) -> Fault | None:
    """Refuses a folder that has files but no manifest, because its application would be managed by nobody."""
    if not rendered.unread:
        return None
    return refused(
        f"{_describe_blank(path, rendered)}: correct spec.path, or add manifests in files that end in .yaml. If the "
        "folder is meant to be empty, list its files in .component-ignore"
    )


def _describe_blank(path: str | None, rendered: RenderResult) -> str:
    subject = f'spec.path "{path}" of the source' if path else "the source"
    if rendered.unread:
        return f"{subject} has no manifest, only {list_first(rendered.unread)}"
    return f"{subject} has no manifest"


def _format_keys(items: Sequence[Item]) -> str:
    return list_first([str(item.key) for item in items])
