"""Decides whether an edit resizes or rebuilds the resource now, and what prevents that (protocol §16.1).

The resource remains the object's own until the cloud has deleted it. The create protocol then makes the new one.

Because the old resource is still the object's own, a revert, a protection or a rename applies to it until then. The
consent to a resize is a field of the spec, because the CEL rules of the CRD cannot see annotations.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from hooks.aruba.engine.decide.step import ReferenceState, Situation, Step
from hooks.aruba.engine.observe.differences.diff import Diff
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.observe.replacement.rebuild import edited_fields, has_consent
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.policies import keeps_resource
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.engine.read.validation import check_create
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import ALLOW_FLAVOR, DELETE_POLICY, PROTECTION
from hooks.aruba.model.live import Live
from hooks.aruba.model.published import PUBLISHED, unpublished
from hooks.aruba.model.resize import Resize
from hooks.common.advice import Message


class ResizeRequest(NamedTuple):
    """An edit that asks for a resize, a rebuild, or both."""

    current: str
    wanted: str
    """The same as `current` if the edit asks only for a rebuild."""
    obstacles: tuple[Message, ...]
    """Why the resource is not deleted, one clause each, with the next step."""
    rebuilt: tuple[str, ...] = ()
    """The edited fields, if it is a rebuild."""

    @property
    def purpose(self) -> str:
        """Completes a sentence such as "The operator replaces the server"."""
        if not self.rebuilt:
            return f"to resize it from {self.current} to {self.wanted}"
        flavor = f" and the flavor {self.wanted}" if self.wanted != self.current else ""
        return f"to rebuild it with the new {describe_fields(self.rebuilt)}{flavor}"


def describe_fields(names: Iterable[str]) -> str:
    return " and ".join(f"spec.{name}" for name in names)


def agreed_value(ctx: Context, resize: Resize, live: Live) -> str:
    """Returns the cloud's value if the spec of this object has asked for it, and the cloud has not changed since.

    The status records this value. A digest of the spec could not tell a new flavor from an edit of another field that
    coincides with a resize in the console.
    """
    current = str(ctx.kind.by_name[resize.field].read(live) or "")
    asked = (str(ctx.parent.spec.get(resize.field)), ctx.previous.text_of(resize.field))
    return current if current.casefold() in (value.strip().casefold() for value in asked) else ""


def find_request(ctx: Context, observation: Observation, diff: Diff) -> ResizeRequest | None:
    """Returns the request if the policy allows it, and an edit has left the value on which spec and cloud agreed.

    A resource that has failed is replaced only during a resize, so that the previous values can be restored.
    """
    resize, live, record = ctx.kind.resize, observation.live, ctx.previous.resize
    if resize is None or live is None or ctx.goal is not Goal.KEEP or ctx.references.spec is None:
        return None
    if observation.ready is None and not (observation.state is ResourceState.FAILED and record is not None):
        return None
    current, wanted = agreed_value(ctx, resize, live), str(ctx.parent.spec.get(resize.field))
    is_allowed = ctx.parent.spec.get(resize.policy) == "Replace" or _goes_back(ctx, resize)
    resizes = bool(current and is_allowed) and current.casefold() != wanted.strip().casefold()
    has_failed = observation.state is ResourceState.FAILED
    rebuilt = edited_fields(ctx, live) if has_consent(ctx) or has_failed else ()
    if not (resizes or rebuilt):
        return None
    applied = {*rebuilt, resize.field} if resizes else set(rebuilt)
    obstacles = (
        *_check_value_and_policies(ctx, resize, live, resizes),
        *_check_differences(resize, diff, applied),
        *_check_omitted_references(ctx, live, rebuilt),
        *(Message(item.problem, objects=(item.object_key,)) for item in ctx.references.objects if item.problem),
        *(
            Message(violation.text, violation.advice)
            for violation in check_create(ctx.kind, ctx.parent, ctx.references)
        ),
    )
    return ResizeRequest(current if resizes else wanted, wanted, tuple(dict.fromkeys(obstacles)), rebuilt)


def decide_resize(step: Step, ctx: Context, state: Situation, diff: Diff, request: ResizeRequest | None) -> Step:
    """Returns the step of a resize instead of `step`, if the pass has nothing else to do. Other changes go first."""
    if request is None:
        attached = not (ctx.references.update_waits or diff.waits)
        is_over = step is Step.DONE and state.goal is Goal.KEEP and attached
        return Step.END_RESIZE if is_over and ctx.previous.resize is not None else step
    has_failed = step is Step.WAIT and state.resource is ResourceState.FAILED
    if request.obstacles or state.references is not ReferenceState.READY or not (step is Step.DONE or has_failed):
        return step
    if not ctx.retry_due:
        return Step.WAIT
    return Step.AWAIT_TURN if diff.turn_wait else Step.RESIZE


def _goes_back(ctx: Context, resize: Resize) -> bool:
    record = ctx.previous.resize
    return record is not None and record.previous == ctx.parent.spec.get(resize.field)


def _check_value_and_policies(ctx: Context, resize: Resize, live: Live, resizes: bool) -> Iterator[Message]:
    """Asks for a confirmation or another policy only if the resize is possible at all."""
    referenced = {reference.field: reference.spec for reference in ctx.references.objects}
    if problem := resize.check(ctx.references.spec, referenced):
        yield Message(problem)
        return
    if resizes:
        yield from _check_value(ctx, resize)
    yield from _check_policies(ctx, live)


def _check_policies(ctx: Context, live: Live) -> Iterator[Message]:
    if ctx.policies.protected:
        text = f"this object is protected{ctx.policies.invalid_remark(PROTECTION)}"
        yield Message(text, (remedies.UNPROTECT.advise(ctx.subject),))
    unproven = ctx.origin is Origin.UNPROVEN and ctx.owner_tag not in live.tags and not ctx.policies.own_deletion
    if unproven or keeps_resource(ctx.policies, ctx.origin):
        cause = f"{DELETE_POLICY} is orphan" if ctx.policies.deletion == "orphan" else "it may not have created it"
        advice = remedies.ALLOW_REPLACEMENT.advise(ctx.subject)
        yield Message(f"the operator may not delete the server, because {cause}", (advice,))


def _check_value(ctx: Context, resize: Resize) -> Iterator[Message]:
    """Checks the new value. The cloud has more values than the catalog, so an annotation can confirm one.

    The old server is deleted before the cloud sees the new value, so a typing error would otherwise cause an outage.
    """
    wanted = str(ctx.parent.spec.get(resize.field))
    confirmed = ctx.parent.metadata.annotations.get(ALLOW_FLAVOR) == wanted or _goes_back(ctx, resize)
    if wanted not in PUBLISHED[resize.field].values and not confirmed:
        text = dict(unpublished(ctx.parent.spec)).get(resize.field, f"the catalog spells spec.{resize.field} otherwise")
        confirm = remedies.ALLOW_FLAVOR.advise(ctx.subject, value=wanted[:64])
        yield Message(text, (remedies.advise_step("Check the value"), confirm))


def _check_differences(resize: Resize, diff: Diff, applied: set[str]) -> Iterator[Message]:
    """Finds what the new resource would not get, because it is created from the spec alone."""
    for name in (name for name in diff.unresolved_fields if name not in applied):
        if resize.rebuild and name in diff.rebuilt:
            yield Message(f"the edit of spec.{name} needs spec.{resize.rebuild.policy}: Replace")
        else:
            yield Message(f"spec.{name} differs from the cloud: set it to the cloud's value")
    yield from diff.protected
    yield from (Message(describe_unnamed(link.field, link.ids)) for link in diff.unmanaged)


def _check_omitted_references(ctx: Context, live: Live, rebuilt: tuple[str, ...]) -> Iterator[Message]:
    """Finds a key pair that the spec has never named. With a new boot volume, nobody might be able to log in."""
    if not any(ctx.kind.by_name[name].exclusive for name in rebuilt):
        return
    for field in ctx.kind.rebuild_fields:
        is_omitted = field.to is not None and field.name not in rebuilt and not ctx.references.for_field(field.name)
        if is_omitted and (shown := field.read(live)):
            yield Message(f"the new server would not get {shown}: name this or another one in spec.{field.name}")


def describe_unnamed(field: str, ids: frozenset[str]) -> str:
    lost = f"the new server would not get {', '.join(sorted(ids))}"
    return f"{lost}, which spec.{field} does not name: add it to the spec, or detach it in the cloud"
