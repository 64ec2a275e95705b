"""Examines a Namespace, a workload, a Pod or a PVC that a user has named. Problems are often seen there first."""

from hooks.cli.shared.arguments import describe_scope
from hooks.cli.shared.object_client import CommandError, require
from hooks.cli.shared.views import ObjectKey
from hooks.cli.why import remedies, workload
from hooks.cli.why.diagnosis import Candidate, Cause, Diagnosis, SearchContext
from hooks.common.advice import Message
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.engine.observe.ownership import is_deleting
from hooks.component.engine.observe.pods import blocks_workload
from hooks.component.model.kinds import DAEMON_SET, DEPLOYMENT, JOB, NAMESPACE, POD, PVC, STATEFUL_SET

_SHORT_NAMES = {
    NAMESPACE: "ns",
    DEPLOYMENT: "deploy",
    STATEFUL_SET: "sts",
    DAEMON_SET: "ds",
    JOB: "job",
    POD: "po",
    PVC: "pvc",
}


def parse_key(argument: str, namespace: str) -> ObjectKey | None:
    """Returns the object of an argument `KIND/NAME`, if it has one of these kinds in a spelling of kubectl."""
    prefix, _, name = argument.rpartition("/")
    for (group, kind), short_name in _SHORT_NAMES.items():
        if prefix.lower().removesuffix(f".{group}") in (kind.lower(), f"{kind.lower()}s", short_name):
            return ObjectKey(kind, "" if (group, kind) == NAMESPACE else namespace, name, group)
    return None


async def examine(context: SearchContext, key: ObjectKey) -> Cause:
    """Returns where the search for causes begins. Raises `CommandError` if the object cannot be read."""
    is_namespace = (key.group, key.kind) == NAMESPACE
    if not is_namespace and not key.namespace:
        raise CommandError(f"-A does not find a {key.kind}: name its namespace with -n")
    raw = require(await context.reader.get(key), f"cannot read {key}")
    if raw is None:
        scope = "" if is_namespace else f" {describe_scope(key.namespace)}"
        raise CommandError(f"there is no {key.kind} {key.name!r}{scope}")
    if is_namespace:
        return await _diagnose_namespace(context, key, raw)
    candidate = Candidate(key, raw)
    if _is_ready(context, candidate):
        return Diagnosis(key, "Ready", ready=True, is_fine=True)
    return candidate


def _is_ready(context: SearchContext, obj: Candidate) -> bool:
    if is_deleting(obj.raw) or workload.waits_for_pod_deletion(obj.raw):
        return False
    if (obj.key.group, obj.key.kind) == POD:  # kstatus counts a failed Pod as ready
        return dig(obj.raw, "status", "phase") != "Failed" and not blocks_workload(obj.raw, job=False)
    return workload.readiness_of(context, obj).ready


async def _diagnose_namespace(context: SearchContext, key: ObjectKey, raw: Raw) -> Diagnosis:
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
    steps = Message() if causes else Message("", (remedies.DESCRIBE.advise(key.subject),))
    return Diagnosis(key, "Terminating", message=Message(obstacles), steps=steps, causes=causes)
