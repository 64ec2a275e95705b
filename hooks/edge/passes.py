"""Handles a webhook call: authentication, limits, the pass, the response, log and metrics."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable
from contextlib import closing
from typing import Any, NamedTuple

from starlette.requests import Request
from starlette.responses import Response

from hooks.clock import Clock
from hooks.contract.controller import Controller
from hooks.contract.replies import Reply, RetryLater
from hooks.contract.requests import CustomizeCall, Parent, SyncCall
from hooks.edge import answers
from hooks.edge.body import NO_MEMORY, Body, Refused, caller_gone
from hooks.edge.callers import Authorise
from hooks.edge.connections import accept_connection
from hooks.edge.gate import Gate
from hooks.meta.conditions import condition_of
from hooks.meta.deadline import Deadline
from hooks.telemetry import Telemetry
from hooks.telemetry.log import about


class _Result(NamedTuple):
    """`outcome` is the word for the response in log and metrics."""

    outcome: str
    response: Response
    delay: Awaitable[object] | None = None


class Passes:
    def __init__(self, gate: Gate, clock: Clock, telemetry: Telemetry, authorise: Authorise) -> None:
        self._gate = gate
        self._clock = clock
        self._telemetry = telemetry
        self._authorise = authorise

    async def handle(self, controller: Controller, hook: str, request: Request) -> Response:
        """Returns the response to one call; `hook` is sync, finalize or customize."""
        began = self._clock.monotonic()
        if (reason := self._authorise(request.headers)) is not None:
            result = self._denied(controller, hook, reason)
        else:
            accept_connection(request.scope)
            result = await (self._customize if hook == "customize" else self._guarded)(controller, hook, request)
        self._telemetry.metrics.hook(controller.kind, hook, result.outcome, self._clock.monotonic() - began)
        if self._gate.leaving:  # otherwise the caller's next call on this connection would fail
            result.response.headers["Connection"] = "close"
        return result.response

    async def _customize(self, controller: Controller, hook: str, request: Request) -> _Result:
        """Answers a customize call. The limit `in-flight` does not apply: Metacontroller loses the event if it fails.

        See mc §4.4.
        """
        with closing(Body(request, controller, hook, self._gate)) as body:
            call = await body.read(CustomizeCall)
            if isinstance(call, Refused):
                return self._refused(controller, hook, call)
            try:
                reply = controller.customize(call)
                return _Result("ok", answers.related(await reply if isinstance(reply, Awaitable) else reply))
            except Exception as fault:  # noqa: BLE001 - callers get no details of an unexpected exception
                with about(**_names(controller, hook, call.parent)):
                    return self._failed(fault)

    async def _guarded(self, controller: Controller, hook: str, request: Request) -> _Result:
        if self._gate.draining:
            return _Result(
                "draining", answers.refusal(503, "this replica is stopping", "call again: another replica will respond")
            )
        if self._gate.full:
            return _Result(
                "limited", answers.busy(1, "this replica already runs as many passes as the setting in-flight allows")
            )
        result = await self._gate.run(self._delayed(controller, hook, request))
        return result or _Result("cut off", answers.refusal(503, "the pass was cancelled", "call again"))

    async def _delayed(self, controller: Controller, hook: str, request: Request) -> _Result:
        """Waits after the pass, without its memory and its place. Otherwise waiting objects could block all others."""
        result = await self._pass(controller, hook, request)
        if result.delay is not None:
            with self._gate.aside():
                await result.delay
        return result

    async def _pass(self, controller: Controller, hook: str, request: Request) -> _Result:
        deadline = Deadline(self._clock.monotonic() + self._gate.limits.budget)
        with closing(Body(request, controller, hook, self._gate)) as body:
            call = await body.read(SyncCall)
            if isinstance(call, Refused):
                return self._refused(controller, hook, call)
            with self._gate.alone(call.parent.metadata.uid) as alone, about(**_names(controller, hook, call.parent)):
                if body.left_out:
                    self._telemetry.log.warning("the related objects do not fit into memory and are left out")
                if alone and controller.ends_with_caller:
                    async with caller_gone(request) as gone:
                        return await self._timed(controller, hook, call, deadline._replace(abandoned=gone))
                if alone:
                    return await self._timed(controller, hook, call, deadline)
                self._line(call, "overlap", 0.0)
                return _Result("overlap", answers.busy(1, "an earlier pass for this object is still running"))

    async def _timed(self, controller: Controller, hook: str, call: SyncCall, deadline: Deadline) -> _Result:
        began = self._clock.monotonic()
        work = controller.finalize if hook == "finalize" else controller.sync
        reply: Reply | None = None
        outcome, delay = "cut off", None
        try:
            async with asyncio.timeout(self._gate.limits.patience):
                reply = await work(call, deadline)
            response = answers.replied(hook, reply)
            outcome = "busy" if isinstance(reply, RetryLater) else "ok"
            delay = controller.delay(call, reply)
        except Exception as fault:  # noqa: BLE001 - the caller gets 500, which leaves the status unchanged
            outcome, response, _ = self._failed(fault)
        finally:
            spent = self._clock.monotonic() - began
            self._line(call, outcome, spent, reason=reply.reason if isinstance(reply, RetryLater) else None)
        self._step(controller, call, None if outcome == "error" else reply, spent)
        return _Result(outcome, response, delay)

    def _step(self, controller: Controller, call: SyncCall, reply: Reply | None, spent: float) -> None:
        """Records a step, except for a 429, which writes no status."""
        if isinstance(reply, RetryLater):
            return
        before = _phase(call.parent.status)
        after = _phase(reply.status) if reply and reply.status != call.parent.status else before
        self._telemetry.metrics.step(controller.kind, before, after, reply is not None, spent)

    def _line(self, call: SyncCall, outcome: str, spent: float, **more: Any) -> None:
        fields = {name: value for name, value in more.items() if value is not None}
        ms = round(1000 * spent, 1)
        self._telemetry.log.info("pass", finalizing=call.finalizing, outcome=outcome, ms=ms, **fields)

    def _refused(self, controller: Controller, hook: str, why: Refused) -> _Result:
        if why is NO_MEMORY:
            return _Result("limited", answers.busy(1, why.error))
        self._telemetry.log.warning("refused", kind=controller.kind, hook=hook, status=why.status, error=why.error)
        # Closes the connection, because the rest of the body is not read.
        headers = {"Connection": "close"} if why.status == 413 else None
        return _Result("refused", answers.refusal(why.status, why.error, why.hint, headers))

    def _denied(self, controller: Controller, hook: str, reason: str) -> _Result:
        self._telemetry.log.warning("denied", kind=controller.kind, hook=hook, error=reason)
        hint = "send one of the bearer tokens in the setting hook-token"
        return _Result("denied", answers.refusal(401, reason, hint, {"WWW-Authenticate": "Bearer"}))

    def _failed(self, fault: Exception) -> _Result:
        self._telemetry.log.error("a webhook call failed", exc_info=fault)
        return _Result("error", answers.refusal(500, "internal error", "see the log of the hooks for details"))


def _names(controller: Controller, hook: str, parent: Parent) -> dict[str, Any]:
    """Returns the fields that identify the object and its version in the log."""
    meta = parent.metadata
    return {
        "kind": controller.kind,
        "namespace": meta.namespace,
        "name": meta.name,
        "uid": meta.uid,
        "resourceVersion": meta.resourceVersion,
        "generation": meta.generation,
        "hook": hook,
    }


def _phase(status: dict[str, Any] | None) -> tuple[str, str]:
    """Returns the phase and the reason of its condition, or empty strings."""
    phase = (status or {}).get("phase")
    phase = phase if isinstance(phase, str) else ""
    condition = condition_of(status, phase)
    return phase, str(condition.get("reason", "")) if condition.get("status") == "True" else ""
