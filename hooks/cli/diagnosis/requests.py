"""`why --show-requests`: prints what the cloud returns for an object, and what the operator would send next.

The requests come from the simulation that `plan` uses, so nothing is sent. Confidential values are hidden.
"""

import json
from argparse import Namespace
from collections.abc import Iterator
from textwrap import indent
from typing import Any, NamedTuple

from hooks.aruba.cloud.exchanges import Exchange
from hooks.aruba.cloud.masking import mask
from hooks.aruba.cloud.overrides import override_request
from hooks.aruba.cloud.shapes import BodyParser
from hooks.aruba.derived_settings import engine_settings
from hooks.aruba.model.annotations import RECONCILE_AT
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.wire import Call
from hooks.aruba.planning import ShadowCloud, simulate
from hooks.aruba.planning.simulation import ShadowClock
from hooks.aruba.settings import Settings
from hooks.cli.connection.cloud import RetryingCloud
from hooks.cli.objects.object_client import CommandError, ObjectClient
from hooks.cli.objects.views import ObjectView
from hooks.cli.previews.cloud import copy_objects, read_settings
from hooks.cli.previews.manifests import CannotPlan
from hooks.cli.previews.secrets import load_secrets
from hooks.common.http import AsyncClient
from hooks.common.kube_types.objects import dig
from hooks.common.times import format_time

MAX_ITEMS = 3
"""How many resources of a list are printed. They show the form of the response."""


class _NextSteps(NamedTuple):
    """What the operator would do for an object: the tenant and path of the collection that it reads, and its writes."""

    collection: tuple[str, str] | None
    calls: list[Call]
    message: str


async def print_requests(objects: ObjectClient, selected: list[ObjectView], args: Namespace) -> None:
    """Prints the exchanges of each object. Raises `CommandError`."""
    with_resource = [obj for obj in selected if objects.catalog.get(obj.key.kind) is not None]
    if not with_resource:
        raise CommandError("--show-requests needs an object that has a cloud resource, such as cloudserver/NAME")
    try:
        settings = read_settings(args, objects.cluster.host.environ)
        async with objects.cluster.host.open_http() as http:
            for obj in with_resource:
                print(*await describe_requests(objects, obj, settings, http), sep="\n")
    except CannotPlan as error:
        raise CommandError(f"cannot show the requests: {'; '.join(error.args)}") from None


async def describe_requests(objects: ObjectClient, obj: ObjectView, settings: Settings, http: AsyncClient) -> list[str]:
    exchanges: list[Exchange] = []
    clock = objects.cluster.clock
    async with RetryingCloud(settings, http, clock, "", lambda _: None, on_exchange=exchanges.append) as cloud:
        steps = await _simulate_next_steps(objects, obj, settings, cloud)
        lines = ["", f"What the cloud returns for {obj.key}:"]
        if steps.collection is None:
            lines.append("  The operator does not read the cloud for this object at present.")
        else:
            lines += await _read_resource(cloud, steps.collection, obj, exchanges)
    lines += ["", f"What the operator would send for {obj.key}:"]
    shapes = BodyParser(kind.collection for kind in objects.catalog)
    for call in steps.calls:
        sent = override_request(settings.cloud_overrides, call)
        version = shapes.api_version(sent.method, sent.path)
        target = sent._replace(query={"api-version": version, **sent.query}).target
        lines += [f"  {target}", *_format_body(mask(sent.body))]
    return lines if steps.calls else [*lines, f"  Nothing. {steps.message}".rstrip()]


async def _simulate_next_steps(
    objects: ObjectClient, obj: ObjectView, settings: Settings, cloud: RetryingCloud
) -> _NextSteps:
    """Simulates the passes of the object as after `reconcile`, so that a refused request is repeated at once."""
    cluster, catalog = objects.cluster, objects.catalog
    copies = await copy_objects(catalog, cluster, [obj.raw])
    clock = ShadowClock(cluster.now())
    key = copies.retry(obj.raw, {RECONCILE_AT: format_time(clock.now())})
    await load_secrets(cluster, copies, [key], {})
    resources = ShadowCloud(catalog, cloud.for_tenant, clock)
    planned, outcomes = await simulate(catalog, copies, resources, clock, engine_settings(settings), [key])
    name = obj.key.kind, f"{obj.key.namespace}/{obj.key.name}"
    calls = [action.call for action in planned if action.call and (action.kind, action.path) == name]
    message = next((outcome.message.cause for outcome in outcomes if (outcome.kind, outcome.path) == name), "")
    collection = catalog[obj.key.kind].collection
    read = next((read for read in resources.collections_read() if collection.has(read[1])), None)
    return _NextSteps(read, calls, message)


async def _read_resource(
    cloud: RetryingCloud, collection: tuple[str, str], obj: ObjectView, exchanges: list[Exchange]
) -> list[str]:
    """Reads the object's resource, or its collection if it has none yet, and describes that exchange."""
    tenant, path = collection
    reader, resource_id = cloud.for_tenant(tenant), dig(obj.raw, "status", "resourceID")
    result = await (reader.get_resource(path, resource_id) if resource_id else reader.list_resources(path))
    target = strip_id_suffix(f"{path}/{resource_id}" if resource_id else path)
    exchange = next((exchange for exchange in exchanges if exchange.path.endswith(target)), None)
    if exchange is None:
        return [f"  {result.text if isinstance(result, Failure) else 'The cloud was not asked.'}"]
    outcome = exchange.error() if exchange.failed else f"HTTP {exchange.status}"
    lines = [f"  {exchange.method} {exchange.path}", f"  {outcome}"]
    response = exchange.masked().response
    return [*lines, *_format_body(response if resource_id else _shorten_lists(response))]


def _shorten_lists(response: Any) -> Any:
    if isinstance(response, dict):
        return {name: _shorten_lists(member) for name, member in response.items()}
    if isinstance(response, list) and len(response) > MAX_ITEMS:
        return [*response[:MAX_ITEMS], f"({len(response) - MAX_ITEMS} more)"]
    return response


def _format_body(body: Any) -> Iterator[str]:
    if body is not None:
        yield indent(json.dumps(body, indent=2), "  ")
