"""Produces the render that a pass may apply: for the right operation, complete, undamaged, and with its passwords."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from types import MappingProxyType

from hooks.component.controllers.desired.ciphertext import check_ciphertext
from hooks.component.controllers.desired.completeness import check_complete
from hooks.component.controllers.desired.damaged_text import check_text
from hooks.component.controllers.desired.earlier_decryption import keep_earlier_decryption
from hooks.component.controllers.desired.existing_values import read_existing_values
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.controllers.desired.own_objects import lookups_of
from hooks.component.controllers.desired.passwords import Question, ValueKeeper
from hooks.component.controllers.desired.random_seed import RandomSeed
from hooks.component.controllers.desired.rendering import RenderRequest, render_and_validate
from hooks.component.controllers.desired.revision import Desired
from hooks.component.controllers.handover.offers import read_predecessor
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.takeover.helm_release import is_installed, takeover_operation
from hooks.component.controllers.takeover.replaced import ReplacedReader
from hooks.component.engine.decide.release.operation import continue_release, last_operation
from hooks.component.engine.observe.kinds import read_owner
from hooks.component.engine.report.outcome import Attempt
from hooks.component.engine.report.status import attempt_fields
from hooks.component.model.component import Component
from hooks.component.model.digest import short_digest
from hooks.component.model.faults import FaultError
from hooks.component.model.status import Operation, OperationResult
from hooks.component.render.files import files_below, resolve_path
from hooks.component.render.generated.check import Reason, Stored
from hooks.component.render.process import RenderResult
from hooks.component.stored.release import PrivateState


async def render_desired(context: PassContext, inputs: Inputs, compared_as: Operation | None = None) -> Desired:
    """Renders and validates the manifests. Refuses them if they may be incomplete or damaged, or change passwords.

    With `compared_as`, the templates see that operation. Such a result is only for a comparison, and is never applied.
    """
    result = await render_or_ask(context, inputs, compared_as)
    if isinstance(result, Question):
        raise FaultError(result.fault)
    return result


async def render_or_ask(
    context: PassContext, inputs: Inputs, compared_as: Operation | None = None
) -> Desired | Question:
    """Works like `render_desired`, but returns a question about passwords instead of raising it."""
    component = context.component
    renders = _Renders(context, inputs, compared_as)
    try:
        desired = await keep_earlier_decryption(component, renders.render_operation)
        desired = await renders.render_as_successor(desired)
        desired = await renders.render_with_trusted_values(desired)
    except FaultError as error:
        advice = (*error.fault.advice, *renders.seed.advice.advice)
        raise FaultError(error.fault._replace(advice=advice)) from None
    if fault := check_complete(component, desired):
        raise FaultError(fault)
    result = await renders.check_values(desired)
    if isinstance(result, Question):
        await check_text(context, desired._replace(objects=dict(result.objects)))  # no answer would help
        return result
    await check_text(context, result)  # the kept values decide whether an object changes
    await check_ciphertext(component, result, context.target.client)
    return renders.with_result(result)._replace(seed_fingerprint=renders.seed.fingerprint)


class _Renders:
    """The renders of one pass. Each step renders again only if it finds that the last render had the wrong state."""

    def __init__(self, context: PassContext, inputs: Inputs, compared_as: Operation | None) -> None:
        self._component, self._release, self._target, self._ports = context
        self._inputs = inputs
        self._compared_as = compared_as
        # Templates see the status with the version that they are rendered for, also in the first pass.
        stored_status = self._component.raw["status"]
        attempt = Attempt(inputs.digest, inputs.source.status, self._ports.clock.now())
        self._status = stored_status | attempt_fields(stored_status, attempt)
        self._continued: Operation | None = None
        self._decrypts_all_files = False
        self._predecessor: Component | None = None
        """The Component whose release has the values, if it is not this one."""
        self.seed = RandomSeed(self._context, self._predecessor)

    @property
    def _context(self) -> PassContext:
        """Has the release with the values that the next render may use."""
        return PassContext(self._component, self._release, self._target, self._ports)

    async def _render(
        self,
        continued: Operation | None,
        found_values: Mapping[str, str] = MappingProxyType({}),
        *,
        is_comparison: bool = False,
    ) -> Desired:
        """Renders once. `continued` is an operation that continues even if the values or files have changed."""
        component, self._continued = self._component, continued
        digest_field = {"processingDigest": self._inputs.digest}
        extra = {"operation": continued.model_dump(mode="json") | digest_field} if continued else {}
        for_templates = component._replace(raw=component.raw | {"status": self._status | extra})
        is_comparison = is_comparison or self._compared_as is not None
        request = RenderRequest(self._inputs, self.seed.read, found_values, is_comparison, self._decrypts_all_files)
        return await render_and_validate(self._context._replace(component=for_templates), request)

    async def render_operation(self, decrypts_all_files: bool) -> Desired:
        self._decrypts_all_files = decrypts_all_files
        if self._compared_as:
            return await self._render(self._compared_as)
        if last := last_operation(self._component.status):
            desired = await self._render(last if self._inputs.only_resumed else None)
            return await self._continue_if_same(desired, last)
        return await self._render_first_operation()

    async def _continue_if_same(self, desired: Desired, last: Operation) -> Desired:
        """Continues the last operation if the new files have its result, as after an edit of another environment.

        Other values start an upgrade, as with Helm. Behind a gate they do not, because its hooks would need a release.
        """
        if desired.operation.revision == last.revision or last.rollback or last.result is None:
            return desired
        result = self._result_of(desired)
        if result.values != last.result.values and not self._component.has_gate:
            return desired
        may_differ = desired.rendered.follows_operation or last.rulesVersion != desired.operation.rulesVersion
        if not (result.has_manifests_of(last.result) or may_differ):
            return desired
        with suppress(FaultError):
            continued = await self._render(last, is_comparison=True)
            if self._result_of(continued).has_manifests_of(last.result):
                return continued
        self._continued = None
        return desired

    def with_result(self, desired: Desired) -> Desired:
        """Records the result in the operation. Within one version of the Component, it follows only the lookups.

        A gate must also see the other changes, such as those that a new API of the cluster causes.
        """
        operation, last = desired.operation, self._component.status.operation
        is_known = operation.result and last and last.processingDigest == operation.processingDigest
        if self._compared_as or (is_known and not lookups_of(desired.rendered) and not self._component.has_gate):
            return desired
        return desired._replace(operation=operation.model_copy(update={"result": self._result_of(desired)}))

    def _result_of(self, desired: Desired) -> OperationResult:
        rendered = desired.rendered
        objects, hooks = desired.revision.digests()
        spec = self._component.raw["spec"]
        values = short_digest(rendered.values, rendered.defaults, *map(spec.get, ("name", "namespace", "postBuild")))
        return OperationResult(values=values, objects=objects, hooks=hooks or "")

    async def _render_first_operation(self) -> Desired:
        """Renders for an install, or for an upgrade if the chart is already installed."""
        component, revision = self._component, self._status["revision"]
        files = files_below(
            self._inputs.source.files, resolve_path("", (component.checked_spec.path or "").strip("/")) or ""
        )
        if "Chart.yaml" not in files:
            return await self._render(None)
        name = component.checked_spec.name or component.name
        release = await ReplacedReader(self._context).find_release(name, files)
        if release and release.installed:
            if release.values:
                with suppress(FaultError):
                    desired = await self._render(takeover_operation(release, revision, unchanged=True))
                    if desired.rendered.values == release.values:
                        return desired
            return await self._render(takeover_operation(release, revision, unchanged=False))
        desired = await self._render(None)
        if release:
            return desired
        owner = await read_owner(component, self._ports.kube)
        installed = await is_installed(desired.objects.values(), name, owner, self._target.client)
        return await self._render(takeover_operation(None, revision, unchanged=False)) if installed else desired

    async def render_as_successor(self, desired: Desired) -> Desired:
        """Renders again if the Component is the new name of another, to continue that release and its values."""
        component, is_chart = self._component, desired.rendered.crds is not None
        has_begun = self._release.record is not None or any(item.lastAppliedAt for item in component.status.inventory)
        is_first = not component.status.inventory
        continues_release = is_chart and is_first
        continues_values = uses_seed(desired.rendered) and (is_first or not has_begun)
        if not (continues_release or continues_values):
            return desired
        predecessor = await read_predecessor(component, desired.objects, self._ports)
        if predecessor is None:
            return desired
        inherited = await self._ports.releases.load(predecessor)
        self._release = self._release._replace(private=PrivateState(inherited.private.calls), is_verified=True)
        if not desired.stays_in_namespace:
            verified = await self._ports.releases.verify(predecessor, inherited)
            self._release = self._release._replace(private=PrivateState(verified.private.calls))
        self._predecessor = predecessor
        self.seed = RandomSeed(self._context, self._predecessor)
        return await self._render(continue_release(predecessor.status, desired.operation) if is_first else None)

    async def render_with_trusted_values(self, desired: Desired) -> Desired:
        """Renders again if the stored values must not be used.

        Whoever can write the Secret must not choose the passwords of other Namespaces. And the fingerprint of a backup
        is meant to replace what the Component has generated before it got that annotation.
        """
        release = self._release
        if not (release.is_verified or desired.stays_in_namespace) and self._ports.has_random_key():
            release = await self._ports.releases.verify(self._component, release)
        if self.seed.is_replaced_by_backup:
            existing = {position: call for position, call in release.private.calls.items() if call.value}
            release = release._replace(private=release.private._replace(calls=existing))
        if release.private == self._release.private:
            return desired
        self._release = release
        self.seed = RandomSeed(self._context, self._predecessor)
        return await self._render(self._continued)

    async def check_values(self, desired: Desired) -> Desired | Question:
        component, release = self._component, self._release
        generated = desired.rendered.generated
        if not (generated.placed or generated.unsupplied or desired.unhidden):
            return desired
        if not (self._ports.has_random_key() or release.private.calls):
            return desired  # a plan without the key cannot know the values, and would see a change in each
        existing = await read_existing_values(self._context, desired)
        if existing is None:
            return desired
        record = release.record
        stored = Stored(
            existing.calls,
            has_generated=record is None or bool(component.status.keyFingerprint or release.private.calls),
            has_looked_up=record is None or record.looks_up_secrets is not False,
            waiver=self._find_waiver(),
        )
        is_release_lost = component.status.release is not None and record is None
        keeper = ValueKeeper(component, stored, existing, is_release_lost)
        return await keeper.keep_or_ask(desired, partial(self._render, self._continued))

    def _find_waiver(self) -> Reason | None:
        status = self._component.status
        if self.seed.is_replaced_by_backup:
            return Reason.BACKUP
        if self.seed.is_new_key:
            return Reason.NEW_KEY
        return Reason.NEVER_STABLE if status.releaseService and not status.keyFingerprint else None


def uses_seed(rendered: RenderResult) -> bool:
    return ("seed",) in rendered.queries
