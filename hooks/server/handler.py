"""Handles a webhook call: authentication, limits, the pass, the response, log and metrics."""

import asyncio
from collections.abc import Awaitable
from contextlib import closing
from typing import Any, NamedTuple

from starlette.requests import Request
from starlette.responses import Response

from hooks.common.clock import Clock
from hooks.common.deadline import Deadline, until
from hooks.common.kube_types.conditions import condition_of
from hooks.common.log_fields import log_context
from hooks.common.telemetry import Telemetry
from hooks.common.webhook_api.controller import Controller
from hooks.common.webhook_api.replies import Reply, RetryLater
from hooks.common.webhook_api.requests import CustomizeCall, DecoratorCall, Parent, SyncCall
from hooks.server import responses
from hooks.server.authentication import Authorise
from hooks.server.body import NO_MEMORY, BodyReader, Rejection, watch_disconnect
from hooks.server.connections import trust_connection
from hooks.server.in_flight import InFlightLimiter


class _Result(NamedTuple):
    """The response to a call. `outcome` names it in the log and the metrics."""

    outcome: str
    response: Response
    delay: Awaitable[object] | None = None


class WebhookHandler:
    def __init__(self, limiter: InFlightLimiter, clock: Clock, telemetry: Telemetry, authorise: Authorise) -> None:
        self._limiter = limiter
        self._clock = clock
        self._telemetry = telemetry
        self._authorise = authorise

    async def handle(self, controller: Controller, webhook: str, request: Request) -> Response:
        """Returns the response to one call; `webhook` is sync, finalize, customize or wake."""
        start = self._clock.monotonic()
        if (reason := self._authorise(request.headers)) is not None:
            result = self._deny(controller, webhook, reason)
        else:
            trust_connection(request.scope)
            handle = {"customize": self._handle_customize, "wake": self._handle_wake}.get(webhook, self._admit_pass)
            result = await handle(controller, webhook, request)
        duration = self._clock.monotonic() - start
        self._telemetry.metrics.record_webhook(controller.kind, webhook, result.outcome, duration)
        if self._limiter.stopping:  # otherwise the caller's next call on this connection would fail
            result.response.headers["Connection"] = "close"
        return result.response

    async def _handle_customize(self, controller: Controller, webhook: str, request: Request) -> _Result:
        """Answers a customize call. No in-flight limit applies, because a failure loses the event (mc §4.4)."""
        with closing(BodyReader(request, controller, webhook, self._limiter)) as body:
            call = await body.read(CustomizeCall)
            if isinstance(call, Rejection):
                return self._reject(controller, webhook, call)
            try:
                reply = controller.customize(call)
                rules = await reply if isinstance(reply, Awaitable) else reply
                return _Result("ok", responses.customize_response(rules))
            except Exception as error:  # noqa: BLE001 - callers get no details of an unexpected exception
                with log_context(**_log_fields(controller, webhook, call.parent)):
                    return self._report_error(error)

    async def _handle_wake(self, controller: Controller, webhook: str, request: Request) -> _Result:
        """Answers the call of a DecoratorController. It is short, so it does not wait behind the passes."""
        assert controller.wake is not None, "the route exists only then"
        deadline = Deadline(self._clock.monotonic() + self._limiter.limits.budget)
        with closing(BodyReader(request, controller, webhook, self._limiter)) as body:
            call = await body.read(DecoratorCall)
            if isinstance(call, Rejection):
                return self._reject(controller, webhook, call)
            meta = call.object["metadata"]
            with log_context(kind=call.object["kind"], namespace=meta["namespace"], name=meta["name"], hook=webhook):
                try:
                    with until(deadline):
                        reply = await controller.wake(call)
                except Exception as error:  # noqa: BLE001 - callers get no details of an unexpected exception
                    return self._report_error(error)
                if isinstance(reply, RetryLater):
                    self._telemetry.log.warning("a wake-up is postponed", reason=reply.reason)
                return _Result(
                    "busy" if isinstance(reply, RetryLater) else "ok", responses.reply_response(webhook, reply)
                )

    async def _admit_pass(self, controller: Controller, webhook: str, request: Request) -> _Result:
        if self._limiter.draining:
            return _Result(
                "draining",
                responses.error_response(503, "this replica is stopping", "call again: another replica will respond"),
            )
        if self._limiter.full:
            reason = "this replica already runs as many passes as the setting in-flight allows"
            return _Result("limited", responses.busy_response(1, reason))
        result = await self._limiter.run(self._run_and_delay(controller, webhook, request))
        return result or _Result("cut off", responses.error_response(503, "the pass was cancelled", "call again"))

    async def _run_and_delay(self, controller: Controller, webhook: str, request: Request) -> _Result:
        """Runs the pass, then delays its reply if the controller asks for that.

        The body's memory and the in-flight slot are released first, so that waiting calls do not block others.
        """
        result = await self._read_and_run(controller, webhook, request)
        if result.delay is not None:
            with self._limiter.release_slot():
                await result.delay
        return result

    async def _read_and_run(self, controller: Controller, webhook: str, request: Request) -> _Result:
        deadline = Deadline(self._clock.monotonic() + self._limiter.limits.budget)
        with closing(BodyReader(request, controller, webhook, self._limiter)) as body:
            call = await body.read(SyncCall)
            if isinstance(call, Rejection):
                return self._reject(controller, webhook, call)
            fields = _log_fields(controller, webhook, call.parent)
            with self._limiter.exclusive(call.parent.metadata.uid) as exclusive, log_context(**fields):
                if body.related_dropped:
                    self._telemetry.log.warning("the related objects do not fit into memory and are left out")
                if exclusive and controller.stops_on_disconnect:
                    async with watch_disconnect(request) as disconnected:
                        call_deadline = deadline._replace(abandoned=disconnected)
                        return await self._run_controller(controller, webhook, call, call_deadline)
                if exclusive:
                    return await self._run_controller(controller, webhook, call, deadline)
                self._log_pass(call, "overlap", 0.0)
                reason = "an earlier pass for this object is still running"
                return _Result("overlap", responses.busy_response(1, reason))

    async def _run_controller(
        self, controller: Controller, webhook: str, call: SyncCall, deadline: Deadline
    ) -> _Result:
        start = self._clock.monotonic()
        reconcile = controller.finalize if webhook == "finalize" else controller.sync
        reply: Reply | None = None
        outcome, delay = "cut off", None
        try:
            async with asyncio.timeout(self._limiter.limits.hard_timeout):
                with until(deadline):
                    reply = await reconcile(call)
            response = responses.reply_response(webhook, reply)
            outcome = "busy" if isinstance(reply, RetryLater) else "ok"
            delay = controller.reply_delay(call, reply)
        except Exception as error:  # noqa: BLE001 - the caller gets 500, which leaves the status unchanged
            outcome, response, _ = self._report_error(error)
        finally:
            seconds = self._clock.monotonic() - start
            self._log_pass(call, outcome, seconds, reason=reply.reason if isinstance(reply, RetryLater) else None)
        self._record_metrics(controller, call, None if outcome == "error" else reply, seconds)
        return _Result(outcome, response, delay)

    def _record_metrics(self, controller: Controller, call: SyncCall, reply: Reply | None, seconds: float) -> None:
        """Records duration and phases of a pass, except after a 429, which writes no status."""
        if isinstance(reply, RetryLater):
            return
        before = _phase_and_reason(call.parent.status)
        after = _phase_and_reason(reply.status) if reply and reply.status != call.parent.status else before
        self._telemetry.metrics.record_pass(controller.kind, before, after, reply is not None, seconds)

    def _log_pass(self, call: SyncCall, outcome: str, seconds: float, **extra: Any) -> None:
        fields = {name: value for name, value in extra.items() if value is not None}
        ms = round(1000 * seconds, 1)
        self._telemetry.log.info("pass", finalizing=call.finalizing, outcome=outcome, ms=ms, **fields)

    def _reject(self, controller: Controller, webhook: str, rejection: Rejection) -> _Result:
        if rejection is NO_MEMORY:
            return _Result("limited", responses.busy_response(1, rejection.error))
        log = self._telemetry.log
        log.warning("refused", kind=controller.kind, hook=webhook, status=rejection.status, error=rejection.error)
        # Closes the connection, because the rest of the body is not read.
        headers = {"Connection": "close"} if rejection.status == 413 else None
        return _Result("refused", responses.error_response(rejection.status, rejection.error, rejection.hint, headers))

    def _deny(self, controller: Controller, webhook: str, reason: str) -> _Result:
        self._telemetry.log.warning("denied", kind=controller.kind, hook=webhook, error=reason)
        hint = "send one of the bearer tokens in the setting hook-token"
        return _Result("denied", responses.error_response(401, reason, hint, {"WWW-Authenticate": "Bearer"}))

    def _report_error(self, error: Exception) -> _Result:
        self._telemetry.log.error("a webhook call failed", exc_info=error)
        return _Result("error", responses.error_response(500, "internal error", "see the operator's log for details"))


def _log_fields(controller: Controller, webhook: str, parent: Parent) -> dict[str, Any]:
    """Returns the fields that identify the object and its version in the log."""
    meta = parent.metadata
    return {
        "kind": controller.kind,
        "namespace": meta.namespace,
        "name": meta.name,
        "uid": meta.uid,
        "resourceVersion": meta.resourceVersion,
        "generation": meta.generation,
        "hook": webhook,
    }


def _phase_and_reason(status: dict[str, Any] | None) -> tuple[str, str]:
    """Returns the phase and the reason of its condition, or empty strings."""
    phase = (status or {}).get("phase")
    phase = phase if isinstance(phase, str) else ""
    condition = condition_of(status, phase)
    return phase, str(condition.get("reason", "")) if condition.get("status") == "True" else ""
