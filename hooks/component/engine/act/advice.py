"""Explains a write that the API server has refused. The explanation precedes the server's long text.

The server gives the same code and reason for most of these errors, so they are told apart by its own message.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from hooks.common.advice import Message
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale, if_readable
from hooks.common.text import list_first, one_line
from hooks.component.engine.act.dry_run import try_update
from hooks.component.engine.act.replacement_advice import explain_replacement
from hooks.component.engine.act.resizing import VolumeResizer
from hooks.component.engine.act.stored_versions import is_refused_for_stored_version
from hooks.component.engine.decide.steps import Step, WriteAction
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model import remedies
from hooks.component.model.advisor import Advisor
from hooks.component.model.annotations import has_keep_policy
from hooks.component.model.descriptions import Kinds
from hooks.component.model.kinds import RUN_KINDS, SECRET, SERVICE, STATEFUL_SET
from hooks.component.model.messages import explain, sentences
from hooks.component.model.names import UPDATE_POLICY
from hooks.component.model.owners import OwnerId, is_owned_by
from hooks.component.model.policies import UpdatePolicy
from hooks.component.model.workloads import value_at
from hooks.kube.interface import ClusterClient

IMMUTABLE_ERRORS = ("immutable", "updates to", "may not change", "may not be changed", "cannot change")
"""Phrases with which the API server refuses to change a field of an existing object."""
DUPLICATE_KEY_ERROR = "duplicate entries for key"
ALLOCATED_ERROR = "already allocated"
_ADMISSION_DENIAL = re.compile(r"ValidatingAdmissionPolicy '[^']+'|admission webhook \"[^\"]+\"(?= denied)")
_NO_CLOUD_ROLE = re.compile(
    r'User "system:serviceaccount:(?P<account>[-a-z0-9.:]+)" cannot (?:create|update|patch) resource "\w+" '
    r'in API group "arubacloud\.com" in the namespace "(?P<namespace>[-a-z0-9]+)"'
)
_GROUPS_WITHOUT_DATA = (
    *("", "apps", "batch", "policy"),
    *(f"{name}.k8s.io" for name in ("networking", "rbac.authorization", "scheduling", "storage")),
)
"""The API groups whose objects their manifests bring back, apart from data and Secrets."""
OTHER_REVISION_ADVICE = "roll back to a later revision, or put the older state into the source"


def describe_misfit(dependent: Dependent) -> str:
    """Says why the API server refuses a stored manifest that is sent in another version."""
    old, new = dependent.removed_version, dependent.body["apiVersion"]
    return f"its stored manifest is for {old}, which the cluster no longer serves, and is not valid in {new}"


def is_denied_by_admission(failure: KubeFailure) -> bool:
    return _ADMISSION_DENIAL.search(failure.server_message) is not None


class RefusedWrite(NamedTuple):
    failure: KubeFailure
    explanation: Message = Message()

    @property
    def message(self) -> Message:
        if self.explanation.cause and _immutable_fields(self.failure):  # the server would quote their whole values
            return self.explanation
        cause = sentences(_without_diff(self.failure)).cause if self.explanation.cause else self.failure.text
        return Message.join((self.explanation, Message(cause)), ". ")


class RefusalExplainer(NamedTuple):
    advisor: Advisor
    owner: OwnerId
    kinds: Kinds
    client: ClusterClient

    async def explain(self, failure: KubeFailure, step: Step, resource: ApiResource) -> Message:
        """Explains the failure of a creation or an update. The message is empty if there is nothing to add."""
        assert step.dependent is not None
        dependent, text = step.dependent, failure.server_message
        if failure.needs_grant:  # it has its own next step
            return Message()
        if denied := _NO_CLOUD_ROLE.search(text):
            return _advise_cloud_role(**denied.groupdict())
        if denial := _ADMISSION_DENIAL.search(text):  # its own text can look like any of the other errors
            way_out = "change the manifest as it demands, or ask an administrator for an exception"
            return Message(f"the {denial[0]} forbids this: {way_out}")
        if dependent.removed_version and await self._try_create(dependent, resource) in (400, 422):
            way_out = f": {OTHER_REVISION_ADVICE}" if self.advisor.has_stored_manifests else ""
            return Message(f"{describe_misfit(dependent)}{way_out}")
        if DUPLICATE_KEY_ERROR in text:
            cause = "a list has two entries with the same key, which server-side apply does not accept: remove one"
            return explain(cause, self._replace_policy(dependent, "keep both"))
        if ALLOCATED_ERROR in text and dependent.key[:2] == SERVICE:
            return await self._explain_allocation(dependent.body, resource)
        return await self._explain_update(failure, step, resource) if step.action is WriteAction.UPDATE else Message()

    async def _explain_update(self, failure: KubeFailure, step: Step, resource: ApiResource) -> Message:
        dependent, live = step.dependent, step.live
        assert dependent is not None
        assert live is not None
        if is_refused_for_stored_version(failure):
            remedy = remedies.SKIP_CRDS if dependent.is_chart_crd else remedies.KEEP_STORED_VERSION
            advice = self.advisor.for_component(remedy, {"spec": {"skipCrds": True}})
            return explain("the CRD drops a version in which existing objects may be stored", advice)
        if not any(phrase in failure.server_message for phrase in IMMUTABLE_ERRORS):
            if failure.code != 422 or await self._try_create(dependent, resource) != 409:
                return Message()
            # Only a dry run tells a field that is left over from a rule that compares the old and the new value.
            replacing = dependent._replace(update=UpdatePolicy.REPLACE)
            try:
                replaced = await try_update(replacing, live, resource, self.client)
            except RequestFailed as error:
                if error.failure.code != 422:
                    return Message()
            else:
                if isinstance(replaced, Stale):
                    return Message()
                cause = "the manifest is valid, but conflicts with a field that only the live object has: remove that"
                return explain(cause, self._replace_policy(dependent, "remove all such fields"))
        keep = self.advisor.for_dependent(remedies.KEEP_LIVE_VALUE, dependent.key)
        change = await self._explain_stateful_set(dependent, live, resource)
        recreate = step.consent or self._recreation(step, live)
        fields = list_first(_immutable_fields(failure))
        change = change or Message(f"a field cannot be changed: {fields}" if fields else "a field cannot be changed")
        return Message.join((change, *self._describe_grown_fields(failure, dependent, live), recreate, keep), ". ")

    def _describe_grown_fields(self, failure: KubeFailure, dependent: Dependent, live: Raw) -> Iterator[Message]:
        """Names the live sizes and versions that the manifest would change. Other values could be confidential.

        A field that the manifest omits gets its default, so only the refusal shows whether that changes it.
        """
        refused = {cause.field for cause in failure.causes}
        for field in self.kinds[dependent.key[:2]].irreversible:
            pointer = field.field.split(".")
            value = value_at(live, *pointer) if field.grows else None
            wanted = value_at(dependent.body, *pointer)
            is_changed = field.field in refused if wanted is None else value != wanted
            if isinstance(value, int | str) and is_changed:
                yield Message(f"The live value of {field.field} is {value}")

    async def _explain_stateful_set(self, dependent: Dependent, live: Raw, resource: ApiResource) -> Message:
        if dependent.key[:2] != STATEFUL_SET:
            return Message()
        can_create = await self._try_create(dependent, resource) != 422  # a quota counts the live one too
        resizer = VolumeResizer(self.client, self.owner)
        return await explain_replacement(dependent, live, can_create, resizer, self.advisor)

    async def _try_create(self, dependent: Dependent, resource: ApiResource) -> int:
        """Returns the status code of a dry run. The API server says 409 (it exists) only after all its other checks."""
        try:
            result = await self.client.try_create(resource, dependent.body)
        except RequestFailed as error:
            return error.failure.code
        return 409 if isinstance(result, Stale) else 201

    def _recreation(self, step: Step, live: Raw) -> Message:
        """Returns how to get a new object, unless it is known to hold data, or is protected.

        Only a Job or Pod gets the policy `recreate`, because that deletes the object with each later change too.
        """
        key, description = step.item.key, self.kinds[step.item.key[:2]]
        needs_care = description.data or description.external or description.unsafeToCreate or key[:2] == STATEFUL_SET
        if needs_care or has_keep_policy(live):
            return Message()
        if (
            key[:2] in RUN_KINDS
            and step.item.updatePolicy is not UpdatePolicy.RECREATE
            and is_owned_by(live, self.owner)
            and not self.advisor.has_stored_manifests
        ):
            goal = "run it again after each change"
            return self.advisor.annotate_manifests(
                remedies.SET_UPDATE_POLICY, [key], UPDATE_POLICY, "recreate", goal=goal
            )
        # A chart may have read a password from the Secret, and would then generate another one.
        has_no_data = key.group in _GROUPS_WITHOUT_DATA and key[:2] != SECRET
        return self.advisor.for_dependent(remedies.REPLACE_OBJECT if has_no_data else remedies.DELETE_OBJECT, key)

    def _replace_policy(self, dependent: Dependent, goal: str) -> Message:
        if dependent.is_chart_crd:  # no patch applies to it
            return Message()
        return self.advisor.annotate_manifests(
            remedies.SET_UPDATE_POLICY, [dependent.key], UPDATE_POLICY, "replace", goal=goal
        )

    async def _explain_allocation(self, body: Raw, services: ApiResource) -> Message:
        """Names the Service that has a node port or an address which the manifest asks for."""
        key, wanted = Key.of(body), set(_allocations(body))
        found = await if_readable(self.client.list(services))
        if found is None:  # a ServiceAccount may see only its Namespace
            found = await if_readable(self.client.list(services, namespace=key.namespace))
        for other in found or ():
            if Key.of(other) != key and (shared := sorted(wanted.intersection(_allocations(other)))):
                text = f"{Key.of(other)} already uses {' and '.join(shared)}"
                if not is_owned_by(other, self.owner):
                    return Message(f"{text}: choose another value, or change that Service")
                cause = f"{text}, and nothing is pruned before all objects are applied: choose another value"
                return explain(cause, self.advisor.for_dependent(remedies.REPLACE_OBJECT, Key.of(other)))
        text = "another Service already uses its node port or cluster IP"
        return Message(f"{text}: choose another value, or delete that Service")


def _advise_cloud_role(account: str, namespace: str) -> Message:
    """Kubernetes' roles `edit` and `admin` do not include cloud objects, and its refusal does not name our role."""
    advice = remedies.GRANT_CLOUD_ROLE.advise(namespace=namespace, account=account, name=account.replace(":", "-"))
    return Message("its ServiceAccount may not write cloud objects", (advice,))


def _without_diff(failure: KubeFailure) -> str:
    """Returns the text up to the end of the server's first line. For a PVC, a diff of the whole spec follows."""
    first_line = one_line(failure.server_message.partition("\n")[0])
    before, found, _ = failure.text.partition(first_line) if first_line else (failure.text, "", "")
    return before + found


def _immutable_fields(failure: KubeFailure) -> list[str]:
    """Returns the fields that the server has refused to change, unless it has refused something else too."""
    causes = failure.causes
    if all(cause.field and cause.message.endswith("field is immutable") for cause in causes):
        return list(dict.fromkeys(cause.field for cause in causes))
    return []


def _allocations(service: Raw) -> Iterator[str]:
    spec = service.get("spec") or {}
    ports = (spec.get("healthCheckNodePort"), *(port.get("nodePort") for port in spec.get("ports") or () if port))
    yield from (f"the node port {port}" for port in ports if port)
    addresses = (spec.get("clusterIP"), *(spec.get("clusterIPs") or ()))
    yield from (f"the cluster IP {address}" for address in addresses if address and address != "None")
