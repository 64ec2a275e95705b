"""The ASGI apps: webhooks, health and metrics."""

from __future__ import annotations

from collections.abc import Mapping

from starlette.applications import Starlette
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hooks.common.clock import Clock
from hooks.common.telemetry import Telemetry
from hooks.common.telemetry.metrics import CONTENT_TYPE, Metrics
from hooks.common.webhook_api.controller import Controller
from hooks.server import responses
from hooks.server.authentication import Authorise, accept_all
from hooks.server.handler import WebhookHandler
from hooks.server.health import HealthChecks
from hooks.server.in_flight import InFlightLimiter

WEBHOOK_PATH = "/v2/{plural}/{hook}"
WEBHOOKS = ("sync", "finalize", "customize")


def build_webhook_app(
    controllers: Mapping[str, Controller],
    *,
    limiter: InFlightLimiter,
    clock: Clock,
    telemetry: Telemetry,
    health: HealthChecks | None = None,
    authorise: Authorise = accept_all,
) -> Starlette:
    """Returns the app with the webhooks of these controllers (by plural), health and metrics."""
    handler = WebhookHandler(limiter, clock, telemetry, authorise)

    async def handle(request: Request) -> Response:
        controller, webhook = controllers.get(request.path_params["plural"]), request.path_params["hook"]
        if controller is None or not (webhook in WEBHOOKS or (webhook == "wake" and controller.wake)):
            raise HTTPException(404)
        return await handler.handle(controller, webhook, request)

    route = Route(WEBHOOK_PATH, handle, methods=["POST"])
    return _build_app([route, *_health_routes(limiter, health or HealthChecks()), _metrics_route(telemetry.metrics)])


def build_metrics_app(
    metrics: Metrics, limiter: InFlightLimiter | None = None, health: HealthChecks | None = None
) -> Starlette:
    """Returns the app for the metrics port: `/metrics`, and health if it is given. It needs no token."""
    routes = _health_routes(limiter, health) if limiter is not None and health is not None else []
    return _build_app([*routes, _metrics_route(metrics)])


def build_not_ready_app(health: HealthChecks) -> Starlette:
    """Returns the app of a process that waits for valid settings: alive, not ready, with the reasons in `/readyz`."""

    async def unavailable(_request: Request) -> Response:
        return responses.error_response(503, "the settings are not valid yet", "see /readyz for the errors")

    route = Route(WEBHOOK_PATH, unavailable, methods=["POST"])
    return _build_app([route, *_health_routes(None, health), Route("/metrics", unavailable)])


def _build_app(routes: list[Route]) -> Starlette:
    handlers = {HTTPException: responses.handle_http_error, Exception: responses.handle_internal_error}
    app = Starlette(routes=routes, exception_handlers=handlers)
    app.router.redirect_slashes = False  # a redirect would double the requests of a caller with a wrong path
    return app


def _health_routes(limiter: InFlightLimiter | None, health: HealthChecks) -> list[Route]:
    async def healthz(_request: Request) -> Response:
        return JSONResponse({"alive": True})

    async def readyz(_request: Request) -> Response:
        ready, report = health.report(limiter is not None and limiter.stopping)
        return JSONResponse(report, 200 if ready else 503)

    return [Route("/healthz", healthz), Route("/readyz", readyz)]


def _metrics_route(metrics: Metrics) -> Route:
    async def scrape(_request: Request) -> Response:
        for refresh in metrics.before_scrape:
            await refresh()
        return Response(metrics.render(), headers={"Content-Type": CONTENT_TYPE})

    return Route("/metrics", scrape)
