"""Examines any other object. From a workload, it goes on to the Pods and to what they need."""

from __future__ import annotations

import re
from shlex import quote

from hooks.cli.shared.cluster import at, meta
from hooks.cli.shared.hierarchy import Key
from hooks.cli.why import pod
from hooks.cli.why.finding import NOT_FOUND, NOT_READY, Cause, Finding, Inquiry, Suspect
from hooks.component.engine.observe.kstatus import Assessment, waiting
from hooks.component.engine.observe.readiness import assess
from hooks.component.model.status import Readiness
from hooks.component.sources import flux
from hooks.meta.conditions import by_type
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import sentence, some_of

POD, CLAIM, JOB = ("", "Pod"), ("", "PersistentVolumeClaim"), ("batch", "Job")
DEPLOYMENT, REPLICA_SET = ("apps", "Deployment"), ("apps", "ReplicaSet")
WITH_PODS = (REPLICA_SET, ("apps", "StatefulSet"), ("apps", "DaemonSet"), JOB)
REVISION = "deployment.kubernetes.io/revision"
_DENIED = re.compile(r"\b40[13]\b|authoriz|denied", re.IGNORECASE)


def assessed(inquiry: Inquiry, one: Suspect) -> Assessment:
    """Returns the readiness as the operator computes it. The items of a list may lack their kind."""
    typed = {"apiVersion": f"{one.key.group}/v1", "kind": one.key.kind, **one.raw}
    found = assess(typed, inquiry.reader.objects.cluster.now())
    return found if isinstance(found, Assessment) else waiting(found.text)


async def examine(inquiry: Inquiry, one: Suspect) -> Finding:
    key, raw = one
    kind = (key.group, key.kind)
    if kind == POD:
        return await _pod(inquiry, one, [])
    found = assessed(inquiry, one)
    phase = "Failed" if found.readiness is Readiness.FAILED else NOT_READY
    finding = Finding(key, phase, _condition(raw, "Failed").get("reason", ""), sentence(found.text))
    if meta(raw).get("deletionTimestamp"):
        holding = some_of(meta(raw).get("finalizers") or [])
        return Finding(key, "Terminating", message=f"It waits for its finalizers {holding}" if holding else "")
    if kind == REPLICA_SET and (refusal := _condition(raw, "ReplicaFailure")):  # the others only record an Event
        return finding._replace(reason=refusal.get("reason", ""), message=refusal.get("message", ""))
    if kind == DEPLOYMENT and at(raw, "spec", "paused"):
        return finding._replace(reason="Paused", advice=f"To continue, run: {_kubectl('rollout resume', key)}")
    causes = await _causes(inquiry, one)
    if isinstance(causes, KubeFailure):
        return finding._replace(message=f"{finding.message}. The search ends here, because {causes.text}")
    if causes:
        return finding._replace(causes=tuple(causes))
    # The volume controller reports a claim without a volume in Events of the type Normal.
    events = await _events(inquiry, one, only_warnings=kind != CLAIM)
    message = ". ".join([finding.message, *(f"Last Event: {event.get('message')}" for event in events[:1])])
    return finding._replace(message=message, advice=f"For more, run: {_kubectl('describe', key)}")


def _condition(raw: Raw, name: str) -> Raw:
    """Returns a condition if it is True."""
    condition = dict(by_type(at(raw, "status", "conditions")).get(name, {}))
    return condition if condition.get("status") == "True" else {}


async def _causes(inquiry: Inquiry, one: Suspect) -> list[Cause] | KubeFailure:
    kind = (one.key.group, one.key.kind)
    if kind == DEPLOYMENT:
        return await _replica_sets(inquiry, one)
    if kind in WITH_PODS:
        return await _pods(inquiry, one)
    if kind == (flux.GROUP, "HelmChart") and isinstance(ref := at(one.raw, "spec", "sourceRef"), dict):
        key = one.key._replace(kind=ref.get("kind", ""), name=ref.get("name", ""))
        found = await inquiry.reader.get(key)
        if found is None:
            return [await inquiry.missing(key, "spec.sourceRef", one.key)]
        if isinstance(found, dict) and not assessed(inquiry, Suspect(key, found)).ready:
            return [Suspect(key, found)]
    return []


async def _replica_sets(inquiry: Inquiry, one: Suspect) -> list[Cause] | KubeFailure:
    """Returns the newest ReplicaSet that is not ready. What is wrong with the older ones goes with them."""
    collection = one.key._replace(kind="ReplicaSet", name="")
    owned = await inquiry.reader.related(collection, one.raw)
    if isinstance(owned, KubeFailure):
        return owned
    owned = sorted(owned, key=lambda raw: str(at(raw, "metadata", "annotations", REVISION) or "").zfill(20))
    sets = (Suspect(collection._replace(name=meta(raw)["name"]), raw) for raw in reversed(owned))
    newest = next((each for each in sets if not assessed(inquiry, each).ready), None)
    return [newest] if newest else []


async def _pods(inquiry: Inquiry, one: Suspect) -> list[Cause] | KubeFailure:
    """Returns the newest Pod for each kind of trouble."""
    collection, job = Key("Pod", one.key.namespace, "", ""), (one.key.group, one.key.kind) == JOB
    owned = await inquiry.reader.related(collection, one.raw)
    if isinstance(owned, KubeFailure):
        return owned
    alike: dict[tuple[str, str], list[Suspect]] = {}
    for raw in sorted(owned, key=lambda raw: meta(raw).get("creationTimestamp") or "", reverse=True):
        if pod.holds_up(raw, job=job):
            trouble = pod.trouble(raw)
            suspect = Suspect(collection._replace(name=meta(raw)["name"]), raw)
            alike.setdefault((trouble.reason, trouble.container), []).append(suspect)
    return [await _pod(inquiry, first, others) for first, *others in alike.values()]


async def _pod(inquiry: Inquiry, one: Suspect, alike: list[Suspect]) -> Finding:
    key, trouble = one.key, pod.trouble(one.raw)
    texts = [trouble.text]
    if trouble.event:
        told = (str(event.get("message")) for event in await _events(inquiry, one))
        texts += [f"Last Event: {text}" for text in told if re.search(trouble.event, text)][:1]
    causes = await _needs(inquiry, one, trouble.reason, " ".join(texts))
    if alike:
        texts.append(f"{len(alike)} more {'Pods are' if alike[1:] else 'Pod is'} in this state")
    advice = trouble.advice
    if trouble.log is not None:
        words = f"logs {key.name} -n {key.namespace} -c {quote(trouble.container)} {trouble.log}"
        advice = f"{advice} For its log, run: kubectl {words}".strip()
    phase, message = at(one.raw, "status", "phase") or "Pending", ". ".join(text.rstrip(".") for text in texts)
    return Finding(key, phase, trouble.reason, message, "" if causes else advice, tuple(causes))


async def _needs(inquiry: Inquiry, one: Suspect, reason: str, said: str) -> list[Cause]:
    """Returns what the Pod refers to in vain, as far as that can explain its state."""
    if reason in pod.PULL_FAILS:
        needed = pod.pull_secrets(one.raw) if _DENIED.search(said) else []
    elif reason == "Unschedulable":
        needed = pod.claims(one.raw) if "persistentvolumeclaim" in said.lower() else []
    else:
        needed = pod.configuration(one.raw) if reason in pod.NOT_CREATED else []
    causes: list[Cause] = []
    for kind, name in dict.fromkeys(needed):
        key = Key(kind, one.key.namespace, name, "")
        found = await inquiry.reader.get(key)
        if found is None:
            causes.append(Finding(key, NOT_FOUND, advice="Create it, or correct its name in the template of the Pod."))
        elif isinstance(found, dict) and ("", kind) == CLAIM and not assessed(inquiry, Suspect(key, found)).ready:
            causes.append(Suspect(key, found))
    return causes


async def _events(inquiry: Inquiry, one: Suspect, *, only_warnings: bool = True) -> list[Raw]:
    """Returns the Events about an object, the newest first. They only add detail, so the right to list is optional."""
    found = await inquiry.reader.related(Key("Event", one.key.namespace or "default", "", ""), one.raw)
    events = [] if isinstance(found, KubeFailure) else found
    return sorted((each for each in events if each.get("type") == "Warning" or not only_warnings), key=_time)[::-1]


def _time(event: Raw) -> str:
    times = (at(event, "series", "lastObservedTime"), event.get("lastTimestamp"), event.get("eventTime"))
    return str(next(filter(None, times), meta(event).get("creationTimestamp")))


def _kubectl(verb: str, key: Key) -> str:
    kind = ".".join(filter(None, (key.kind.lower(), key.group)))
    return f"kubectl {verb} {quote(f'{kind}/{key.name}')}" + (f" -n {quote(key.namespace)}" if key.namespace else "")
