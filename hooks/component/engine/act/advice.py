"""Adds advice to the error of a write that the API server has refused. The advice precedes the server's long text."""

import re
from collections.abc import Iterator

from hooks.common.deadline import Deadline
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, Stale
from hooks.common.text import capitalize
from hooks.component.engine.decide.steps import Step, WriteAction
from hooks.component.engine.observe.ownership import OwnerId, is_owned_by
from hooks.component.model.kinds import STATEFUL_SET
from hooks.component.model.names import UPDATE_POLICY
from hooks.component.model.policies import UpdatePolicy
from hooks.component.model.status import Key
from hooks.kube.dynamic import DynamicClient

IMMUTABLE_ERRORS = ("immutable", "updates to", "may not change", "may not be changed", "cannot change")
"""Phrases with which the API server refuses to change a field of an existing object."""
RECREATE_ADVICE = (
    f"To delete and re-create the object instead, set its annotation {UPDATE_POLICY} to recreate. This deletes all "
    "data in it. An object whose delete policy keeps it is never re-created"
)
DUPLICATE_KEY_ERROR = "duplicate entries for key"
DUPLICATE_KEY_ADVICE = (
    "a list has two entries with the same key, which server-side apply does not accept. "
    f"Remove one of them, or set the object's annotation {UPDATE_POLICY} to replace"
)
LEFTOVER_FIELD_ADVICE = (
    "the manifest is valid, but conflicts with the live object. If the cause is a field that only the live object "
    f"has, remove that field, or set the annotation {UPDATE_POLICY} to replace"
)
ALLOCATED_ERROR = "already allocated"
_ADMISSION_DENIAL = re.compile(r"ValidatingAdmissionPolicy '[^']+'|admission webhook \"[^\"]+\"(?= denied)")


async def add_advice(
    failure: KubeFailure, step: Step, resource: ApiResource, owner: OwnerId, client: DynamicClient, deadline: Deadline
) -> KubeFailure:
    """Returns the failure of a creation or an update, with advice if there is any."""
    assert step.dependent is not None
    body, is_update, advice = step.dependent.body, step.action is WriteAction.UPDATE, ""
    if denial := _ADMISSION_DENIAL.search(failure.server_message):  # its own text can look like any of the other errors
        advice = (
            f"the {denial[0]} forbids this: change the manifest as it demands, or ask an administrator for an exception"
        )
    elif DUPLICATE_KEY_ERROR in failure.server_message:
        advice = DUPLICATE_KEY_ADVICE
    elif ALLOCATED_ERROR in failure.server_message and (resource.group, resource.kind) == ("", "Service"):
        advice = await _allocation_advice(body, resource, owner, client, deadline)
    elif is_update and any(phrase in failure.server_message for phrase in IMMUTABLE_ERRORS):
        advice = _immutable_field_advice(step)
    elif is_update and failure.code == 422 and step.dependent.update is not UpdatePolicy.REPLACE:
        advice = LEFTOVER_FIELD_ADVICE if isinstance(await client.try_create(resource, body, deadline), Stale) else ""
    return failure._replace(text=f"{advice}. {capitalize(failure.text)}") if advice else failure


def _immutable_field_advice(step: Step) -> str:
    """Returns advice for an immutable field. An option that keeps the data comes first, if there is one."""
    key, options = step.item.key, []
    if key[:2] == STATEFUL_SET:
        command = f"kubectl delete statefulset {key.name} --namespace {key.namespace} --cascade=orphan"
        options.append(f"To replace the StatefulSet and keep its Pods and PersistentVolumeClaims, run `{command}`")
    if step.consent_advice:
        options.append(step.consent_advice)
    return ". ".join(["a field cannot be changed", *(options or [RECREATE_ADVICE])])


async def _allocation_advice(
    body: Raw, services: ApiResource, owner: OwnerId, client: DynamicClient, deadline: Deadline
) -> str:
    """Names the Service that has a node port or an address which the manifest asks for."""
    key, wanted = Key.of(body), set(_allocations(body))
    found = await client.list(services, deadline)
    if isinstance(found, KubeFailure):  # a ServiceAccount may see only its Namespace
        found = await client.list(services, deadline, namespace=key.namespace)
    for other in found if isinstance(found, list) else ():
        if Key.of(other) != key and (shared := sorted(wanted.intersection(_allocations(other)))):
            text = f"{Key.of(other)} already uses {' and '.join(shared)}"
            if not is_owned_by(other, owner):
                return f"{text}: choose another value, or change that Service"
            advice = "If that Service is being replaced, delete it with kubectl. Otherwise choose another value"
            return f"{text}, and nothing is pruned before all objects are applied. {advice}"
    return "another Service already uses its node port or cluster IP: choose another value, or delete that Service"


def _allocations(service: Raw) -> Iterator[str]:
    spec = service.get("spec") or {}
    ports = (spec.get("healthCheckNodePort"), *(port.get("nodePort") for port in spec.get("ports") or () if port))
    yield from (f"the node port {port}" for port in ports if port)
    addresses = (spec.get("clusterIP"), *(spec.get("clusterIPs") or ()))
    yield from (f"the cluster IP {address}" for address in addresses if address and address != "None")
