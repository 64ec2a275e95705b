"""The customize webhook: selects the related objects whose changes trigger a pass. Unwatched changes are polled.

Kinds that a DecoratorController reports need no rule (see `wakeups`), so a usual installation has none.

The webhook asks which kinds exist, because a rule for a Flux kind that is not installed would stop all passes.
"""

from collections.abc import Iterator
from datetime import datetime

from hooks.common.deadline import own_deadline
from hooks.common.kube_types.results import RequestFailed
from hooks.common.webhook_api.controller import decorated_plurals
from hooks.common.webhook_api.replies import CustomizeReply, RelatedRule
from hooks.common.webhook_api.requests import CustomizeCall, SyncCall
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.wake_labels import woken_at
from hooks.component.engine.decide.fields import drift
from hooks.component.engine.report.outcome import Outcome
from hooks.component.model.component import Component, read_component
from hooks.component.model.names import OWNER_ID
from hooks.component.model.owners import owner_id
from hooks.component.model.resources import WORKLOAD_KINDS
from hooks.component.model.status import Item
from hooks.component.sources.registry import plural_of
from hooks.component.sources.resolve import DISCOVERY_TIMEOUT, SOURCE_POLL, is_polled
from hooks.component.sources.secrets import KINDS, referenced_objects

DRIFT_POLL = 5.0
"""Seconds between two passes if `drift: correct` is set for a kind that is not watched. Each costs about four
requests, plus one for each kind and Namespace."""
CONFIG_POLL = 30.0
"""Seconds between two passes with a restart policy, `spec.valuesFrom` or lookups, whose objects are not watched."""
SECOND_PASS_DELAY = 0.2
"""Seconds after the first pass of a Component, which a change of its source does not wake yet."""
MIN_BLOCKED_POLL, MAX_BLOCKED_POLL = 0.05, 60.0
"""Seconds until a blocked deletion looks again. A depending Component wakes it shortly before it is gone."""


async def customize(ports: Ports, call: CustomizeCall) -> CustomizeReply:
    """Selects the dependents of watched kinds, and outside a deletion also the source and the watched inputs."""
    component = read_component({"metadata": call.parent.metadata.model_dump(), "spec": call.parent.spec})
    if not isinstance(component, Component) or component.spec is None:
        return CustomizeReply(relatedResources=[])
    spec = component.spec
    with own_deadline(ports.clock, DISCOVERY_TIMEOUT):
        rules = [] if spec.kubeConfig else await _rules_for_dependents(component, ports)
    if not call.parent.metadata.deleting:
        if plural_of(spec.sourceRef) not in decorated_plurals(call.controller):
            rules += await ports.sources.watch_rules(component.namespace, spec.sourceRef)
        for kind in (resource for resource in KINDS.values() if resource.plural in ports.options().watched):
            if names := sorted(name for ref_kind, name in referenced_objects(spec) if ref_kind == kind.kind):
                rule = RelatedRule(
                    apiVersion=kind.api_version, resource=kind.plural, namespace=component.namespace, names=names
                )
                rules.append(rule)
    return CustomizeReply(relatedResources=rules)


async def _rules_for_dependents(component: Component, ports: Ports) -> list[RelatedRule]:
    """Selects dependents by the owner label, in served kinds only: a rule for any other would stop all passes."""
    watched = ports.options().watched
    if not watched:
        return []
    try:
        cluster_id = await ports.kube.cluster_id()
        served = await ports.client.resources()
    except RequestFailed:
        return []
    kinds = [kind for kind in served if "watch" in kind.verbs and f"{kind.plural}.{kind.group}".rstrip(".") in watched]
    selector = {"matchLabels": {OWNER_ID: owner_id(cluster_id, component.namespace, component.name).label}}
    return [RelatedRule(apiVersion=kind.api_version, resource=kind.plural, labelSelector=selector) for kind in kinds]


def is_wait_watched(component: Component, outcome: Outcome, call: SyncCall) -> bool:
    """Says whether Metacontroller watches all unready objects. That saves polls, each of which reads all objects."""
    unwatched = (item for item in outcome.next_pass.unready if f"{item.kind}.{item.api_version}" not in call.related)
    return bool(outcome.next_pass.unready) and all(_is_decorated(item, component) for item in unwatched)


def _is_decorated(item: Item, component: Component) -> bool:
    return item.key[:2] in WORKLOAD_KINDS and component.spec is not None and not component.spec.kubeConfig


def poll_delays(component: Component, outcome: Outcome, call: SyncCall, now: datetime) -> Iterator[float]:
    """Yields the seconds until the next pass for each change that no watch event would report.

    Metacontroller keeps the rules for 20 minutes, so only the objects in its call show what it watches (mc §4.1).
    """
    related = call.related
    if component.spec and not component.deleting:
        ref = component.spec.sourceRef
        # A source that recovers with the same version wakes nobody.
        wakes = plural_of(ref) in decorated_plurals(call.controller) and not outcome.has_stale_source
        if is_polled(component.namespace, ref, related) and not wakes:
            yield SOURCE_POLL
        elif wakes and component.status.state is None:
            yield SECOND_PASS_DELAY
    reads_values = component.spec and component.spec.valuesFrom and not component.spec.suspend
    if outcome.next_pass.follows_config or (reads_values and not component.deleting):
        yield CONFIG_POLL
    if outcome.next_pass.blockers:
        changed_at = max(filter(None, (component.status.lastObservedAt or now, woken_at(component.raw))))
        yield min(max(3 * (now - changed_at).total_seconds(), MIN_BLOCKED_POLL), MAX_BLOCKED_POLL)
    for item in outcome.changes.inventory or ():
        if item.key not in outcome.next_pass.corrects_drift:
            continue
        watched_objects = related.get(f"{item.kind}.{item.api_version}", {})
        if item.lastAppliedAt and now < item.lastAppliedAt + 2 * drift.CORRECTION_INTERVAL:  # may be postponed
            yield drift.CORRECTION_INTERVAL.total_seconds()
        elif f"{item.namespace}/{item.name}".lstrip("/") not in watched_objects and not _is_decorated(item, component):
            yield DRIFT_POLL
