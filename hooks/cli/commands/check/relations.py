"""Checks what only shows between objects, with the rules of the operators: dependencies, owners and the cloud plan."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence

from hooks.aruba.engine.read.policies import find_invalid_values
from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import ADOPTION_POLICY, MODE, MOVED_FROM, RESOURCE_ID
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.likely_mistakes import find_likely_mistakes
from hooks.aruba.model.paths import is_id
from hooks.aruba.model.published import unpublished
from hooks.aruba.model.reasons import RESOURCE_MUST_EXIST
from hooks.aruba.model.wire import Listing
from hooks.aruba.planning import FinalStatus
from hooks.aruba.schedules.model import SCHEDULE
from hooks.aruba.settings import Settings
from hooks.cli.checkout.discovery import is_component
from hooks.cli.checkout.findings import CheckedObject, CheckFinding, FileOrigin, Severity, error, unchecked
from hooks.cli.commands.check.absent import absence_error, report_absent
from hooks.cli.commands.check.encrypted import is_encrypted_user_data
from hooks.cli.connection.cluster import ARUBA_API, CommandClient, path_name
from hooks.cli.previews.cloud import CloudPlan, simulate_manifests
from hooks.cli.previews.manifests import CannotPlan
from hooks.cli.previews.rendered import RenderedObjects, is_cloud_object
from hooks.common.advice import Message
from hooks.common.advice.responses import split_response
from hooks.common.clock import SystemClock
from hooks.common.http import AsyncBaseTransport, AsyncClient, Request, Response
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.component.model.dependencies import check_dependency_names, dependency_names, find_cycle, unmet_reason
from hooks.component.model.helm import annotations_of
from hooks.component.model.keys import component_key_of
from hooks.component.model.kinds import CRD, NAMESPACE
from hooks.component.model.names import APPROVE
from hooks.component.model.workloads import config_sources
from hooks.component.render.files import is_inside
from hooks.component.sources import flux

_NEEDS_EXISTING = (RESOURCE_ID, ADOPTION_POLICY, MOVED_FROM, MODE)
"""With these annotations, the result depends on what the cloud or the cluster has already."""
_RETRY = re.compile(r"^Create failed: |\.? The operator retries at \S+")
"""The parts of a status message that mean nothing without a cluster."""


def check_duplicates(objects: Sequence[CheckedObject]) -> Iterator[CheckFinding]:
    """Reports the objects with two owners. A Component may have a Namespace or a CRD that the files define too."""
    first: dict[tuple[Key, object], CheckedObject] = {}
    for obj in objects:
        owner = obj.origin.component
        if obj.is_shared or (owner is None and obj.key[:2] in (NAMESPACE, CRD)):
            continue
        cluster = owner and dig(owner.raw, "spec", "kubeConfig", "secretRef", "name")
        identity = obj.key, owner and cluster and (owner.key.namespace, cluster)
        other = first.setdefault(identity, obj)
        if other is obj or (owner and owner is other.origin.component):  # a Helm hook can precede its object
            continue
        if owner and other.origin.component is None and is_inside(obj.origin.path, other.origin.path):
            first[identity] = obj  # both come from one file, which a root shares with its source, for example
        elif not _is_at_or_above(other, owner):  # a Component may apply its own manifest, or that of its root
            place = other.origin.component.key if other.origin.component else other.origin.path or "."
            advice = "rename one of them. If they are for different clusters, check their folders separately"
            yield error(f"it is also defined by {place}: {advice}", obj, "metadata.name")._replace(other=other)


def _is_at_or_above(obj: CheckedObject, component: CheckedObject | None) -> bool:
    while component is not None and component is not obj:
        component = component.origin.component
    return component is not None


def check_dependencies(objects: Sequence[CheckedObject], everything: Sequence[CheckedObject]) -> Iterator[CheckFinding]:
    """`objects` are valid, while `everything` also has those that are invalid or exist elsewhere."""
    known = {component_key_of(obj.raw) for obj in everything if is_component(obj.raw)}
    components = {component_key_of(obj.raw): obj for obj in objects if is_component(obj.raw)}
    edges = {name: dependency_names(obj.raw) for name, obj in components.items()}
    for name, obj in components.items():
        if fault := check_dependency_names(obj.raw):
            yield error(fault, obj, "spec.dependencies")
            continue
        for missing in (other for other in edges[name] if other not in known):
            yield absence_error(f"dependency {missing.path} {unmet_reason(obj.raw, None, None)}", obj, missing.name)
        if cycle := find_cycle(name, edges):
            yield error(
                f"spec.dependencies form a cycle, {' -> '.join(key.path for key in cycle)}: remove one of them", obj
            )


def check_pod_inputs(objects: Sequence[CheckedObject], everything: Sequence[CheckedObject]) -> Iterator[CheckFinding]:
    """Reports the Secrets and ConfigMaps that Pods need to start, unless the files or the cloud provide them."""
    known = {obj.key for obj in everything}
    for obj in (obj for obj in everything if is_cloud_object(obj.raw)):
        known.add(Key("", "Secret", obj.key.namespace, str(dig(obj.raw, "spec", "connectionSecret", "name") or "")))
    for obj in objects:
        needed = (key for key, is_optional in config_sources(obj.raw).items() if not is_optional)
        yield from (report_absent(key, known, obj) for key in needed if key not in known)


def check_chart_sources(
    objects: Sequence[CheckedObject], everything: Sequence[CheckedObject]
) -> Iterator[CheckFinding]:
    """Reports the HelmCharts whose repository the files lack."""
    known = {obj.key for obj in everything}
    for chart in (obj for obj in objects if obj.key[:2] == (flux.GROUP, "HelmChart")):
        reference = dict_at(chart.raw, "spec", "sourceRef")
        source = chart.key._replace(kind=str(reference.get("kind")), name=str(reference.get("name")))
        if reference and source not in known:
            yield report_absent(source, known, chart)


def check_policies(objects: Sequence[CheckedObject]) -> Iterator[CheckFinding]:
    """Reports the invalid policies of cloud objects and Namespaces, for which the operator uses the safest value."""
    for obj in (obj for obj in objects if is_cloud_object(obj.raw) or obj.key[:2] == NAMESPACE):
        of_copies = dict_at(obj.raw, "spec", "template") if obj.key.kind == SCHEDULE.kind else {}
        for holder in (obj.raw, of_copies):
            annotations = {name: value or "" for name, value in annotations_of(holder).items()}
            yield from (error(text, obj, name) for name, text in find_invalid_values(annotations, "the annotation"))


def check_catalog(objects: Sequence[CheckedObject]) -> Iterator[CheckFinding]:
    for obj in (obj for obj in objects if is_cloud_object(obj.raw) and isinstance(obj.raw.get("spec"), dict)):
        for field, text in unpublished(obj.raw["spec"]):
            yield error(f"{text}. If the value is new, pass --allow-unlisted", obj, f"spec.{field}")


def check_likely_mistakes(objects: Sequence[CheckedObject]) -> Iterator[CheckFinding]:
    catalog = discover()
    for obj in (obj for obj in objects if is_cloud_object(obj.raw)):
        for field, text in find_likely_mistakes(catalog, obj.raw):
            yield CheckFinding(Severity.WARNING, text, obj, field)


def check_approvals(objects: Sequence[CheckedObject]) -> Iterator[CheckFinding]:
    for obj in objects:
        if is_component(obj.raw) and APPROVE in annotations_of(obj.raw):
            text = f"the annotation {APPROVE} approves nothing if it comes from a manifest: remove it"
            yield CheckFinding(Severity.WARNING, text, obj, APPROVE)


class _EmptyCloud:
    async def list_resources(self, path: str) -> Listing:
        return Listing((), True, SystemClock().now())

    async def get_resource(self, path: str, resource_id: str) -> Failure:
        return Failure(Cause.GONE, f"{path}/{resource_id} does not exist", 404)


class _EmptyCluster(AsyncBaseTransport):
    """Serves all kinds of the cloud, and has only the Namespaces of the files."""

    def __init__(self, namespaces: Sequence[Raw]) -> None:
        kinds = [{"kind": str(kind)} for kind in (*discover(), SCHEDULE.kind)]
        self._answers = {f"/api/v1/namespaces/{raw['metadata']['name']}": raw for raw in namespaces}
        self._answers |= {ARUBA_API: {"resources": kinds}, "/api/v1/namespaces": {"items": list(namespaces)}}

    async def handle_async_request(self, request: Request) -> Response:
        answer = self._answers.get(request.url.path)
        return Response(200, json=answer) if answer else Response(404, json={})


async def check_cloud(
    valid: Sequence[CheckedObject], given: Sequence[CheckedObject], invalid: Collection[Key], folder: str
) -> list[CheckFinding]:
    """Plans the creation of all cloud objects in an empty account. It reports causes, and not what waits for them."""
    objects = {(obj.key.kind, path_name(obj.raw)): obj for obj in (*given, *valid)}
    readable = [obj for obj in objects.values() if not is_encrypted_user_data(obj.raw)]
    rendered = RenderedObjects.of((obj.raw for obj in readable), ())
    if not any(map(is_cloud_object, rendered.applied)):
        return []
    secrets = [("", obj.raw) for obj in readable if obj.key[:2] == ("", "Secret")]
    transport = _EmptyCluster([obj.raw for obj in objects.values() if obj.key[:2] == ("", "Namespace")])
    try:
        async with AsyncClient(transport=transport, base_url="http://cluster.invalid") as client:
            cluster = CommandClient(client, SystemClock())
            plan = await simulate_manifests(secrets, cluster, lambda _: _EmptyCloud(), Settings(), rendered=rendered)
    except CannotPlan as problem:
        return [error(text, FileOrigin(folder)) for text in problem.args]
    refused = {(item.manifest["kind"], path_name(item.manifest)): item.message for item in plan.refusals}
    stuck = {(outcome.kind, outcome.path): outcome for outcome in plan.outcomes if not outcome.done}
    blocked = {*stuck, *refused, *((key.kind, key.path) for key in invalid)}
    findings = [error(text, objects[name]) for name, text in refused.items()]
    known = [obj.key for obj in objects.values()]
    findings += (found for name, outcome in stuck.items() for found in _report(outcome, objects[name], blocked, known))
    return [*findings, *_check_followed_secrets(plan, valid, objects)]


def _check_followed_secrets(
    plan: CloudPlan, valid: Sequence[CheckedObject], objects: Mapping[tuple[str, str], CheckedObject]
) -> Iterator[CheckFinding]:
    catalog = discover()
    by_key = {plan.objects.key(obj.raw): obj for obj in valid if catalog.get(obj.key.kind) and is_cloud_object(obj.raw)}
    written = plan.objects.written_secrets()
    for (namespace, name), users in plan.objects.followed_secrets().items():
        if ("Secret", f"{namespace}/{name}") not in objects and (namespace, name) not in written:
            secret = Key("", "Secret", namespace, name)
            known = [obj.key for obj in objects.values()]
            yield from (report_absent(secret, known, by_key[user]) for user in users if user in by_key)


def _report(
    outcome: FinalStatus, obj: CheckedObject, blocked: Collection[tuple[str, str]], known: Sequence[Key]
) -> Iterator[CheckFinding]:
    named = {(other.kind, other.path): other for other in outcome.message.objects}
    named.pop((outcome.kind, outcome.path), None)
    missing = [other for name, other in named.items() if name not in blocked]
    if named and not missing and not outcome.is_invalid:
        return
    if missing and not outcome.is_invalid and all(_is_copy_kind(other.kind) for other in missing):
        yield _report_absent_copy(missing[0], known, obj)
        return
    resource_id = annotations_of(obj.raw).get(RESOURCE_ID)
    may_exist = f"[{RESOURCE_MUST_EXIST}]" in outcome.message.cause and (resource_id is None or is_id(resource_id))
    lacks_resource = not outcome.is_invalid or may_exist
    if lacks_resource and not named and annotations_of(obj.raw).keys() & set(_NEEDS_EXISTING):
        yield unchecked("it and the objects that refer to it need what exists already: run plan", obj)
        return
    cause = _RETRY.sub("", split_response(outcome.message.cause)[0]) or f"it would stay {outcome.phase or 'Pending'}"
    # A command is about a live object, which does not exist yet.
    text = str(Message(cause, tuple(advice for advice in outcome.message.brief.advice if not advice.command)))
    is_absent = bool(missing) and not outcome.is_invalid
    yield (absence_error if is_absent else error)(text, obj, missing[0].name if missing else "")


def _report_absent_copy(key: Key, known: Sequence[Key], user: CheckedObject) -> CheckFinding:
    """Returns an error only for a likely typing error, because the copies that a schedule makes are in no file."""
    finding = report_absent(key, known, user)
    if finding.is_about_absence:
        return finding
    return unchecked(f"{key} is not in the files, which is normal for a scheduled copy: run plan", user, key.name)


def _is_copy_kind(name: str) -> bool:
    kind = discover().get(name)
    return kind is not None and kind.source is not None
