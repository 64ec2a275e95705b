"""Examines an object whose deletion waits for finalizers."""

import json

from hooks.cli.components.deployed import is_deployed, waits_for_users
from hooks.cli.connection.cluster import meta
from hooks.cli.diagnosis import remedies
from hooks.cli.diagnosis.diagnosis import Candidate, Diagnosis, SearchContext
from hooks.common.advice import Message, Subject
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.text import list_first
from hooks.component.model.names import FINALIZERS
from hooks.component.model.pods import pvcs

PVC_PROTECTION = "kubernetes.io/pvc-protection"
_BUILT_IN_DOMAINS = ("kubernetes.io", "k8s.io")
_BUILT_IN_NAMES = ("foregroundDeletion", "orphan", *FINALIZERS)


async def diagnose(context: SearchContext, obj: Candidate) -> Diagnosis:
    finalizers = meta(obj.raw).get("finalizers") or []
    message = f"It is waiting for its finalizers: {list_first(finalizers)}" if finalizers else ""
    diagnosis = Diagnosis(obj.key, "Terminating", message=Message(message))
    if waits_for_users(obj.raw) and (cause := dig(obj.raw, "status", "message")):
        step = "To keep it, deploy its files again." if is_deployed(obj.raw) else ""
        return diagnosis._replace(message=Message(str(cause)), steps=Message(step))
    if PVC_PROTECTION in finalizers:
        try:
            pods = await context.reader.list_collection(Key("", "Pod", obj.key.namespace, ""))
        except RequestFailed as error:
            return diagnosis._replace(message=Message(f"{message}. Cannot look for the Pods that use it: {error}"))
        users = {key: raw for key, raw in (pods or {}).items() if (obj.key.kind, obj.key.name) in pvcs(raw)}
        if users:
            return diagnosis._replace(causes=tuple(_diagnose_user(key, raw) for key, raw in users.items()))
    return diagnosis._replace(steps=advise(obj.key, finalizers, finalizers))


def advise(key: Key, finalizers: list[str], candidates: list[str]) -> Message:
    """Says how to get past the first of the candidates. Those of Kubernetes and of this operator protect data."""
    name = next((name for name in candidates if not _is_built_in(name)), None)
    if name is None:
        return Message("", (remedies.DESCRIBE.advise(Subject(key)),))
    path = f"/metadata/finalizers/{finalizers.index(name)}"
    patch = json.dumps(
        [{"op": "test", "path": path, "value": name}, {"op": "remove", "path": path}], separators=(",", ":")
    )
    return Message(
        f"The controller that has set {name} removes it after its cleanup, so check that this controller is running.",
        (remedies.DROP_FINALIZER.advise(Subject(key), patch=patch),),
    )


def _is_built_in(finalizer: str) -> bool:
    return finalizer in _BUILT_IN_NAMES or finalizer.partition("/")[0].endswith(_BUILT_IN_DOMAINS)


def _diagnose_user(key: Key, raw: Raw) -> Diagnosis:
    """Describes a Pod that keeps a PVC from being deleted."""
    phase, owner = dig(raw, "status", "phase") or "Pending", dig(raw, "metadata", "ownerReferences", 0) or {}
    origin = f" It belongs to {owner.get('kind')} {owner.get('name')}." if owner else ""
    if phase not in ("Succeeded", "Failed"):
        remark = "The PVC is deleted, with its data, as soon as no Pod uses it. Remove it from the Pod's workload."
        return Diagnosis(key, phase, "UsesVolume", Message(f"It uses the PVC.{origin}"), Message(remark))
    is_of_job = owner.get("kind") == "Job"
    holder = key._replace(group="batch", kind="Job", name=str(owner.get("name"))) if is_of_job else key
    steps = Message("", (remedies.RELEASE_VOLUME.advise(Subject(holder)),))
    return Diagnosis(key, phase, "UsesVolume", Message(f"It has finished, but still refers to the PVC.{origin}"), steps)
