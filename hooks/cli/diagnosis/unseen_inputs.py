"""Finds the changes that a Ready Component has not applied yet, because nothing has told the operator about them."""

from hooks.cli.diagnosis.diagnosis import SearchContext
from hooks.cli.objects.inventory import source_of
from hooks.cli.objects.keys import advise_command
from hooks.cli.objects.views import ObjectView
from hooks.cli.remedies import RECONCILE, RESUME_SOURCE
from hooks.common.advice import Message, Subject
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import if_readable
from hooks.common.text import list_first
from hooks.common.times import format_duration, parse_time
from hooks.component.model.component import Component
from hooks.component.model.names import INPUT_MANAGER
from hooks.component.model.parents import is_pinned
from hooks.component.model.source_revisions import short_revision
from hooks.component.sources.secrets import referenced_objects


async def find_unseen_inputs(context: SearchContext, obj: ObjectView, component: Component) -> Message:
    """Returns a remark with advice, or an empty message if the Component has seen all its inputs."""
    apply_now = (advise_command(obj.key, RECONCILE, verb="apply it"),)
    key = source_of(obj)
    source = await if_readable(context.reader.get(key)) if key and not is_pinned(obj.raw) else None
    if key and dig(source, "spec", "suspend"):
        return Message(f"{key} is suspended, so no change arrives.", (RESUME_SOURCE.advise(Subject(key)),))
    revision = dig(source, "status", "artifact", "revision")
    if revision not in (None, component.status.lastAttemptedRevision):
        return Message(f"Its source is at {short_revision(str(revision))}, which it has not read yet.", apply_now)
    if changed := await _changed_config(context, component):
        interval = format_duration(component.requeue_interval)
        remark = f"The operator reads the latest change of {list_first(changed)} within {interval}."
        return Message(remark, apply_now)
    return Message()


async def _changed_config(context: SearchContext, component: Component) -> list[str]:
    """Returns the ConfigMaps and Secrets whose data was written after the last change of the status.

    After one requeue interval the operator has read them, and their data was the same.
    """
    observed = component.status.lastObservedAt
    if component.spec is None or observed is None:
        return []
    since = max(observed, context.reader.objects.cluster.now() - component.requeue_interval)
    changed = []
    for kind, name in sorted(referenced_objects(component.spec)):
        found = await if_readable(context.reader.get(key := Key("", kind, component.namespace, name)))
        entries = dig(found, "metadata", "managedFields")
        times = (parse_time(entry.get("time")) for entry in entries or () if entry.get("manager") != INPUT_MANAGER)
        if any(time and time > since for time in times):
            changed.append(str(key))
    return changed
