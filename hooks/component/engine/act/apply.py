"""Executes the steps of a plan. Each write is fenced with the resourceVersion that the plan has seen."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import groupby
from typing import NamedTuple, Protocol

from hooks.common.advice import Message
from hooks.common.deadline import time_left
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale
from hooks.common.reconcile.ports import PassClock
from hooks.component.engine.act.advice import DUPLICATE_KEY_ERROR, RefusalExplainer, RefusedWrite
from hooks.component.engine.act.deletion_guards import Blocked, Kept, check_crd, check_flux_object, check_namespace
from hooks.component.engine.act.dry_run import apply_with_null_retry, build_replacement, has_removed_version, try_update
from hooks.component.engine.act.resizing import VolumeResizer
from hooks.component.engine.act.stored_versions import forget_stored_versions, is_refused_for_stored_version
from hooks.component.engine.decide.fields.admitted_values import is_reapply, with_admitted_values
from hooks.component.engine.decide.fields.exclusive_fields import without_displaced
from hooks.component.engine.decide.fields.managed_fields import prepare_managed_fields
from hooks.component.engine.decide.steps import Step, WriteAction
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model import remedies
from hooks.component.model.advisor import Advisor
from hooks.component.model.descriptions import Kinds
from hooks.component.model.flux import APPLIED_KINDS, FluxObject
from hooks.component.model.kinds import NAMESPACE
from hooks.component.model.messages import about, explain
from hooks.component.model.names import DIGEST, FINALIZERS, OWNER_ID, RESULT_FINALIZER, SAP_OPERATOR_NAME, UPDATE_POLICY
from hooks.component.model.owners import OwnerId
from hooks.component.model.policies import DeletePolicy, UpdatePolicy
from hooks.component.model.resources import NAMESPACES
from hooks.component.model.status import Item
from hooks.kube.interface import ABSENT_VERSION, HELD_BY_PREDECESSOR, ClusterClient, WriteResult


@dataclass
class ApplyResult:
    items: dict[Key, Item] = field(default_factory=dict)
    """The records of the objects that were written."""
    live: dict[Key, Raw | None] = field(default_factory=dict)
    """The objects as the API server returned them; None for those that no longer exist."""
    waits: list[Message] = field(default_factory=list)
    """What must happen before a step can be executed."""
    faults: list[Message] = field(default_factory=list)
    """What the API server refused."""
    refused: set[Key] = field(default_factory=set)
    """The objects of those faults."""
    error_code: int = 0
    needs_grant: bool = False
    """A fault names the command that grants a permission. A status has no room for several of these."""


class StaleObject(NamedTuple):
    """The step was skipped, because the object has changed since the plan saw it. The next plan gets `live`."""

    live: Raw | None


StepResult = Raw | None | Blocked | Kept | StaleObject | RefusedWrite
OUT_OF_TIME = Blocked("not all objects fit into one reconciliation; the next one starts immediately")
THROTTLED = Blocked("the Kubernetes API is throttling requests (429): waiting before the next attempt")
_REFUSAL_CODES = (400, 403, 422)
"""The codes with which the API server or a validating webhook refuses a change of an immutable field."""
RESERVED_SECONDS = 3.0
"""Nothing is written in the last seconds of a pass, so that the status is stored in time."""


class ApplyListener(Protocol):
    """Is notified of what a pass does to dependents."""

    def on_read(self, count: int) -> None: ...

    def on_write(self, step: Step, result: Raw | KubeFailure | None) -> None: ...

    def on_keep(self, step: Step, reason: str) -> None: ...


@dataclass(eq=False)
class DependentWriter:
    """Writes the dependents of one Component during one pass."""

    client: ClusterClient
    resources: ApiResources
    owner: OwnerId
    create_namespaces: bool
    clock: PassClock
    advisor: Advisor
    kinds: Kinds
    throttled: KubeFailure | None = None

    async def apply(self, steps: Sequence[Step], listener: ApplyListener | None = None) -> ApplyResult:
        """Executes the steps, concurrently within each priority. Stops after a priority with a wait or a fault."""
        applied = ApplyResult()
        for _, group in groupby(steps, key=lambda step: step.priority):
            batch = list(group)
            results = await run_concurrently(map(self._execute_unless_throttled, batch))
            for step, result in zip(batch, results, strict=True):
                _record_result(applied, step, result)
                if listener and isinstance(result, Kept):
                    listener.on_keep(step, result.text)
                elif listener and isinstance(result, RefusedWrite):
                    listener.on_write(step, result.failure)
                elif listener and not isinstance(result, Blocked | Kept | StaleObject | RefusedWrite):
                    listener.on_write(step, result)
            if applied.faults or applied.waits:
                break
        return applied

    async def try_step(self, step: Step) -> KubeFailure | None:
        """Sends the manifest of a step as a dry run, and returns the failure. After the deadline, it sends nothing."""
        resource = _find_resource(step, self.resources)
        is_late = not time_left(self.clock)
        if step.dependent is None or resource is None or self.throttled or is_late:
            return None
        owned = step.dependent._replace(body=self._with_ownership(step.dependent))
        try:
            if step.action is WriteAction.UPDATE and step.live:
                update = owned._replace(body=without_displaced(owned.body, step.live))
                await try_update(update, step.live, resource, self.client)
            elif step.live or owned.update in (UpdatePolicy.REPLACE, UpdatePolicy.RECREATE):
                await self.client.try_create(resource, owned.body)
            else:
                await apply_with_null_retry(self.client.try_apply, resource, owned.body)
        except RequestFailed as error:
            if error.failure.throttled:
                self._note_throttle(error.failure)
            return error.failure
        return None

    async def _execute_unless_throttled(self, step: Step) -> StepResult:
        """A failure becomes the result of its step, so that the other writes of the pass are still recorded."""
        if self.throttled:
            return THROTTLED
        try:
            return await self._execute(step)
        except RequestFailed as error:
            if not error.failure.throttled:
                return RefusedWrite(error.failure)
            self._note_throttle(error.failure)
            return THROTTLED

    def _note_throttle(self, throttle: KubeFailure) -> None:
        self.throttled = max(self.throttled or throttle, throttle, key=lambda failure: failure.retry_after or 0)

    async def _execute(self, step: Step) -> StepResult:
        if time_left(self.clock) < RESERVED_SECONDS:
            return OUT_OF_TIME
        key = step.item.key
        resource = _find_resource(step, self.resources) or await self._rediscover(step)
        if not isinstance(resource, ApiResource):
            return resource
        try:
            result = await self._write(step, resource)
        except RequestFailed as error:
            if step.action in (WriteAction.CREATE, WriteAction.UPDATE):
                explainer = RefusalExplainer(self.advisor, self.owner, self.kinds, self.client)
                if explanation := await explainer.explain(error.failure, step, resource):
                    return RefusedWrite(error.failure, explanation)
            raise
        if not isinstance(result, Stale):
            return result
        return StaleObject(await self.client.get(resource, key.namespace, key.name))

    async def _rediscover(self, step: Step) -> ApiResource | Blocked:
        """Asks the API server again for a kind that it did not serve a moment ago."""
        self.resources = await self.client.resources(fresh=True)
        found, item = _find_resource(step, self.resources), step.item
        return found or Blocked(f"{item.key}: the API server does not serve {item.kind} in {item.api_version} yet")

    async def _write(self, step: Step, resource: ApiResource) -> StepResult | Stale:
        if step.action is WriteAction.CREATE:
            assert step.dependent is not None
            return await self._create(step.dependent, resource)
        assert step.live is not None
        if step.action is WriteAction.KEEP:
            return await self._keep(step, step.live, resource)
        if step.growth:
            return await VolumeResizer(self.client, self.owner).replace(step.growth, step.live, resource)
        if step.action is WriteAction.UPDATE:
            assert step.dependent is not None
            return await self._update_or_adapt(step.dependent, step.item, step.live, resource)
        return await self._delete_or_patch(step, step.live, resource)

    async def _update_or_adapt(self, dependent: Dependent, item: Item, live: Raw, resource: ApiResource) -> WriteResult:
        """Updates the object. Some refusals are answered with a second request that has the same intent."""
        try:
            return await self._update(dependent, live, resource)
        except RequestFailed as error:
            failure = error.failure
            if is_refused_for_stored_version(failure):
                if changed := await forget_stored_versions(dependent.body, resource, self.client):
                    return await self._update(dependent, changed, resource)
            elif item.updatePolicy is UpdatePolicy.REPLACE and DUPLICATE_KEY_ERROR in failure.server_message:
                # Drift is corrected with server-side apply, which rejects such a manifest.
                return await self._update(dependent._replace(update=UpdatePolicy.REPLACE), live, resource)
            elif failure.code in _REFUSAL_CODES and is_reapply(dependent, live):
                return await self._reapply_as_admitted(dependent, live, resource)
            raise

    async def _reapply_as_admitted(self, dependent: Dependent, live: Raw, resource: ApiResource) -> WriteResult:
        """Reads the object first, because the plan has only the metadata of some kinds."""
        key = dependent.key
        complete = await self.client.get(resource, key.namespace, key.name)
        if complete and (admitted := with_admitted_values(dependent, live, complete)):
            return await self._update(admitted, complete, resource)
        return Stale(f"{key} has changed")

    async def _keep(self, step: Step, live: Raw, resource: ApiResource) -> StepResult | Stale:
        result = await self._delete_or_patch(step, live, resource) if step.metadata_patch else live
        return Kept(f"{step.item.key} is kept for {step.item.keptFor}", result) if isinstance(result, dict) else result

    async def _create(self, dependent: Dependent, resource: ApiResource) -> WriteResult | RefusedWrite:
        namespace = dependent.key.namespace
        try:
            return await self._send_create(dependent, resource)
        except RequestFailed as error:
            if error.failure.throttled or not namespace or not await self._is_namespace_missing(namespace):
                raise
        if not self.create_namespaces:
            text = f"Namespace {namespace} does not exist, and spec.missingNamespacesPolicy is DoNotCreate"
            advice = self.advisor.for_dependent(remedies.CREATE_NAMESPACE, Key(*NAMESPACE, "", namespace))
            return RefusedWrite(KubeFailure(text), advice)
        body = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}}  # no owner, so it is kept
        await self.client.create(NAMESPACES, body)
        return await self._send_create(dependent, resource)

    async def _is_namespace_missing(self, name: str) -> bool:
        try:
            return await self.client.get(NAMESPACES, "", name) is None
        except RequestFailed:
            return False

    async def _send_create(self, dependent: Dependent, resource: ApiResource) -> WriteResult:
        body = self._with_ownership(dependent)
        if dependent.update in (UpdatePolicy.REPLACE, UpdatePolicy.RECREATE):
            return await self.client.create(resource, body)
        fenced = _with_metadata(body, resourceVersion=ABSENT_VERSION)
        try:
            return await apply_with_null_retry(self.client.apply, resource, fenced)
        except RequestFailed as error:
            if not has_removed_version(error.failure):
                raise
            # Only an existing object causes this error, and the API server merges before it checks the fence.
            return Stale(f"{dependent.key} exists")

    async def _update(self, dependent: Dependent, live: Raw, resource: ApiResource) -> WriteResult:
        owned = dependent._replace(body=self._with_ownership(dependent))
        if dependent.update is UpdatePolicy.REPLACE:
            return await self.client.replace(resource, build_replacement(owned, live))
        if not await self._would_lose_managers(owned, live, resource):
            try:
                return await self._apply(owned, live, resource)
            except RequestFailed as error:
                if not has_removed_version(error.failure):
                    raise
        served = await self.client.resources(fresh=True)
        return await self._apply(owned, live, resource, served)

    async def _would_lose_managers(self, dependent: Dependent, live: Raw, resource: ApiResource) -> bool:
        """Says whether the patch before the apply would name a removed version in `managedFields`.

        The API server accepts such a patch and discards all entries, so that no apply would remove the old fields.
        """
        entries = prepare_managed_fields(live, dependent) or ()
        if all(entry.get("apiVersion") == resource.api_version for entry in entries):
            return False
        try:
            await self.client.try_apply(resource, dependent.body)
        except RequestFailed as error:
            return has_removed_version(error.failure)
        return False

    async def _apply(
        self, dependent: Dependent, live: Raw, resource: ApiResource, served: ApiResources | None = None
    ) -> WriteResult:
        """Applies the manifest, after correcting who owns the live fields."""
        entries, version = prepare_managed_fields(live, dependent, served), live["metadata"]["resourceVersion"]
        if entries is not None:
            change = [
                {"op": "replace", "path": "/metadata/managedFields", "value": entries},
                {"op": "replace", "path": "/metadata/resourceVersion", "value": version},
            ]
            changed = await self.client.patch(resource, live, change)
            if not isinstance(changed, dict):
                return changed
            version = changed["metadata"]["resourceVersion"]
        # Without the UID, an apply that arrives after the deletion of the object would create it again.
        body = without_displaced(dependent.body, live)
        body = _with_metadata(body, resourceVersion=version, uid=live["metadata"]["uid"])
        return await apply_with_null_retry(self.client.apply, resource, body)

    async def _delete_or_patch(self, step: Step, live: Raw, resource: ApiResource) -> StepResult | Stale:
        """Deletes the object, removes the operator's finalizer, or patches its ownership metadata."""
        meta = live["metadata"]
        ends_deletion = step.action is WriteAction.RELEASE and meta.get("deletionTimestamp")
        deletes = step.action is WriteAction.DELETE or ends_deletion
        if deletes and (obstacle := await self._check_deletion(step, live, resource)):
            return obstacle
        if step.action is WriteAction.DELETE:
            return await self.client.delete(resource, live)
        change = dict(step.metadata_patch or {})
        if step.action is WriteAction.RELEASE:
            change = {"finalizers": [name for name in meta["finalizers"] if name not in FINALIZERS] or None}
        change["resourceVersion"] = meta["resourceVersion"]
        return await self.client.patch(resource, live, {"metadata": change})

    async def _check_deletion(
        self, step: Step, live: Raw, resource: ApiResource
    ) -> Blocked | Kept | RefusedWrite | None:
        """Checks that the replacement can be created, and that no needed object is deleted along with this one."""
        item = step.item
        access = ApiAccess(self.resources, self.client)
        if step.dependent is not None:
            try:
                await self.client.try_create(resource, self._with_ownership(step.dependent))
            except RequestFailed as error:
                if not any(phrase in error.failure.server_message for phrase in HELD_BY_PREDECESSOR):
                    text = f"it is kept, because its new manifest failed a dry run: {error}"
                    raise RequestFailed(error.failure._replace(text=text)) from None
        if item.managedTypes:
            blocked = await check_crd(item, live, self.advisor, access)
            return Kept(blocked.text, needed_by="the objects of its kind") if blocked and step.may_keep else blocked
        if item.key[:2] in APPLIED_KINDS:
            return await check_flux_object(FluxObject(live), self.advisor, access)
        if item.key[:2] != NAMESPACE:
            return None
        found = await check_namespace(live, self.owner, self.kinds, self.advisor, self.client)
        if isinstance(found, Kept) and step.dependent is not None:
            annotate, goal = self.advisor.annotate_manifests, "update it in place"
            advice = annotate(remedies.SET_UPDATE_POLICY, [item.key], UPDATE_POLICY, "ssa-override", goal=goal)
            return RefusedWrite(KubeFailure(found.text, permanent=True), advice)
        return found

    def _with_ownership(self, dependent: Dependent) -> Raw:
        """Adds the owner ID and digest. A CRD, an APIService, or a Job or Pod that is tracked also gets a finalizer."""
        meta = dependent.body["metadata"]
        annotations = {OWNER_ID: self.owner.text, DIGEST: dependent.digest}
        labels = {**(meta.get("labels") or {}), OWNER_ID: self.owner.label}
        metadata = {**meta, "labels": labels, "annotations": {**(meta.get("annotations") or {}), **annotations}}
        if dependent.managed_types or dependent.tracks_result:
            finalizer = RESULT_FINALIZER if dependent.tracks_result else SAP_OPERATOR_NAME
            metadata["finalizers"] = [*(meta.get("finalizers") or ()), finalizer]
        return {**dependent.body, "metadata": metadata}


def _find_resource(step: Step, resources: ApiResources) -> ApiResource | None:
    """Returns the kind in the version of the step's manifest. A step without a manifest can use any version."""
    item = step.item
    if step.dependent is None:
        return resources.find_any_version(item.group, item.kind, item.version)
    return resources.find(item.group, item.kind, step.dependent.version)


def _with_metadata(body: Raw, **fields: str) -> Raw:
    return {**body, "metadata": body["metadata"] | fields}


def _record_result(applied: ApplyResult, step: Step, result: StepResult) -> None:
    key = step.item.key
    if isinstance(result, Blocked):
        applied.waits.append(explain(result.text, result.advice))
    elif isinstance(result, RefusedWrite):
        is_further_grant = applied.needs_grant and result.failure.needs_grant
        reason = "it needs a permission too" if is_further_grant else result.message.cause.rstrip(".")
        cause = f"cannot {step.action.value} {key}: {reason}"
        applied.needs_grant |= result.failure.needs_grant
        applied.faults.append(about(key, cause, result.message.with_cause("")))
        applied.refused.add(key)
        applied.error_code = applied.error_code or result.failure.code
    elif isinstance(result, Kept):
        applied.items[key] = step.item.model_copy(
            update={"deletePolicy": DeletePolicy.ORPHAN, "keptFor": result.needed_by or step.item.keptFor}
        )
        if result.live:
            applied.live[key] = result.live
    elif isinstance(result, StaleObject):
        applied.live[key] = result.live
    else:
        applied.live[key] = result
        applied.items[key] = step.item
