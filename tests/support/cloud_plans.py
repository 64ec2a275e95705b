"""Computes the report of the command `plan` for cloud objects, in virtual time."""

from __future__ import annotations

import json

from hooks.aruba.settings import Settings
from hooks.cli.connection.cloud import RetryingCloud
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.previews.cloud import plan_aruba
from hooks.cli.previews.output import exit_code
from hooks.common.http import AsyncClient
from hooks.common.parsing.documents import read_objects


async def plan_report(system, *items, delete=False, prune=None, namespace="default", **environ):
    settings = Settings.load({}, {}, system.environ | environ).settings
    manifests = read_objects({"a.yaml": json.dumps({"kind": "List", "items": items})})
    async with RetryingCloud(settings, AsyncClient(transport=system.net), system.clock, "", lambda text: None) as cloud:
        cluster = CommandClient(system.kube, system.clock, namespace)
        return await plan_aruba(manifests, cluster, cloud.for_tenant, settings, delete=delete, prune=prune)


def exit_codes(report):
    """Returns the exit code without and with --detailed-exitcode: 1 for a failure, and with it 2 for changes."""
    return exit_code([report], detailed=False), exit_code([report], detailed=True)
