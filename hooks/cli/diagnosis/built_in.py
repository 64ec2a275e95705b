"""Examines a Namespace, Service, workload, Pod or PVC that a user has named. Problems are often seen there first."""

from hooks.cli.diagnosis import remedies, service, workload
from hooks.cli.diagnosis.diagnosis import Candidate, Cause, Diagnosis, SearchContext
from hooks.cli.objects.arguments import describe_scope
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.keys import advise_command
from hooks.cli.objects.object_client import CommandError, require
from hooks.cli.remedies import EXPLAIN
from hooks.common.advice import Message, Subject
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.common.kube_types.results import RequestFailed
from hooks.component.model.keys import component_key
from hooks.component.model.kinds import NAMESPACE, POD, SERVICE, SHORT_NAMES
from hooks.component.model.owners import owner_of
from hooks.component.model.pods import blocks_workload


async def split_arguments(reader: CachedReader, namespace: str, words: list[str]) -> tuple[list[Key], list[str]]:
    """Returns the objects of these kinds that the words name, and the other words.

    The first word is a kind, as in `job migrate`, unless a Component or cloud object has that word as its name.
    """
    first, *names = words
    if names and _parse_key(f"{first}/", namespace):
        listing = await reader.list_all(namespace)
        if not any(key.name == first for key in listing.by_key):
            words = [f"{first}/{name}" for name in names]
    parsed = [(word, _parse_key(word, namespace)) for word in words]
    return [key for _, key in parsed if key], [word for word, key in parsed if key is None]


def _parse_key(argument: str, namespace: str) -> Key | None:
    """Returns the object of an argument `KIND/NAME`, if it has one of these kinds in a spelling of kubectl."""
    prefix, _, name = argument.rpartition("/")
    for (group, kind), short_name in SHORT_NAMES.items():
        if prefix.lower().removesuffix(f".{group}") in (kind.lower(), f"{kind.lower()}s", short_name):
            return Key(group, kind, "" if (group, kind) == NAMESPACE else namespace, name)
    return None


async def examine(context: SearchContext, key: Key) -> Cause:
    """Returns where the search for causes begins. Raises `CommandError` if the object cannot be read."""
    is_namespace = (key.group, key.kind) == NAMESPACE
    if not is_namespace and not key.namespace:
        raise CommandError(f"-A does not find a {key.kind}: name its namespace with -n")
    raw = await require(context.reader.get(key), f"cannot read {key}")
    if raw is None:
        scope = "" if is_namespace else f" {describe_scope(key.namespace)}"
        raise CommandError(f"there is no {key.kind} {key.name!r}{scope}")
    if is_namespace:
        return await _diagnose_namespace(context, key, raw)
    candidate = Candidate(key, raw)
    if not _is_ready(context, candidate):
        return candidate
    if (key.group, key.kind) == SERVICE and (problem := await _find_service_problem(context, candidate)):
        return problem
    steps = await _refer_to_component(context, raw)
    return Diagnosis(key, "Ready", steps=steps, ready=True, is_fine=not steps)


async def _find_service_problem(context: SearchContext, obj: Candidate) -> Diagnosis | None:
    scope = describe_scope(obj.key.namespace)
    problem = await require(service.find_problem(context, obj), f"cannot list the Pods {scope}")
    if problem and problem.reason in (service.NO_PODS, service.UNKNOWN_PORT):
        # Its Component may have failed to create or update the workload.
        return problem._replace(steps=await _refer_to_component(context, obj.raw) or problem.steps)
    return problem


async def _refer_to_component(context: SearchContext, raw: Raw) -> Message:
    """Names the object's Component unless that is fine. A ready object does not show that its update was refused."""
    namespace, _, name = owner_of(raw).partition("/")[2].partition("/")
    key = component_key(namespace, name)
    try:
        component = await context.reader.get_view(key) if name else None
    except RequestFailed as error:
        return Message(f"It belongs to {key}, which cannot be read: {error}")
    if component is None:
        return Message()
    if not component.is_healthy:
        problem = "is not Ready"
    elif dig(component.raw, "status", "unconfirmed"):
        problem = "waits for a confirmation"
    else:
        return Message()
    return Message(f"It belongs to {key}, which {problem}.", (advise_command(key, EXPLAIN),))


def _is_ready(context: SearchContext, obj: Candidate) -> bool:
    if is_deleting(obj.raw) or workload.waits_for_pod_deletion(obj.raw):
        return False
    if (obj.key.group, obj.key.kind) == POD:  # kstatus counts a failed Pod as ready
        return dig(obj.raw, "status", "phase") != "Failed" and not blocks_workload(obj.raw, job=False)
    return workload.readiness_of(context, obj).ready


async def _diagnose_namespace(context: SearchContext, key: Key, raw: Raw) -> Diagnosis:
    """Continues with the Components and cloud objects that are not ready, or that a deletion waits for."""
    listing = await context.reader.list_all(key.name)
    if listing.incomplete:
        raise CommandError(f"cannot examine {key}: failed to list {listing.problems[0]}")
    causes = tuple(Candidate(obj.key, obj.raw) for obj in listing.by_key.values() if not obj.is_healthy)
    if not is_deleting(raw):
        message = Message("" if causes else "No Component or cloud object in it reports a problem.")
        return Diagnosis(key, "Active", message=message, causes=causes, ready=True, despite_causes=True)
    conditions = conditions_by_type(dig(raw, "status", "conditions")).values()
    obstacles = ". ".join(str(item.get("message")) for item in conditions if item.get("status") == "True")
    steps = Message() if causes else Message("", (remedies.DESCRIBE.advise(Subject(key)),))
    return Diagnosis(key, "Terminating", message=Message(obstacles), steps=steps, causes=causes)
