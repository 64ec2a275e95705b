"""Keeps the informers of the page running, also across outages, and says what they cannot read."""

import asyncio
from collections.abc import Callable, Sequence
from datetime import datetime
from typing import Any

from hooks.aruba.kinds import discover
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.live_page.heartbeat import INTERVAL, Heartbeat
from hooks.cli.live_page.informer import RETRY_DELAY, Informer, retry_delays
from hooks.common.clock import Clock
from hooks.common.http import AsyncClient
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.text import list_first

NO_CRDS_MESSAGE = "neither operator is installed in this cluster: check the context, or install an operator"
Reconnect = Callable[[], AsyncClient | None]
"""Returns a new client if the address or the credentials of the cluster have changed."""


class Mirror:
    """`objects` are the informers of the operators' kinds, and `events` those of their Events."""

    def __init__(
        self,
        kube: AsyncClient,
        clock: Clock,
        namespace: str,
        objects: Sequence[Informer[Any]],
        events: Sequence[Informer[Any]],
        reconnect: Reconnect,
    ) -> None:
        self._clock = clock
        self._namespace = namespace
        self._objects = objects
        self._informers = (*objects, *events)
        self._reconnect = reconnect
        self._heartbeat = Heartbeat(clock, namespace)
        self._without_crd: set[Informer[Any]] = set()
        self.cluster = CommandClient(kube, clock)
        self.served_kinds = discover()

    @property
    def source(self) -> str:
        address = self.cluster.client.base_url.netloc.decode()
        return f"{address}, namespace {self._namespace}" if self._namespace else address

    @property
    def is_lost(self) -> bool:
        return bool(self._heartbeat.problem)

    @property
    def is_loading(self) -> bool:
        return not self.is_lost and any(informer.status is None for informer in self._informers)

    def is_current(self, informer: Informer[Any]) -> bool:
        """Whether the informer has all objects of its kind, as they are now."""
        return not self.is_lost and (informer.is_current or informer in self._without_crd)

    def old_since(self, informer: Informer[Any]) -> datetime | None:
        """Returns the last time at which the informer was current, or None if it still is, or never was."""
        return None if self.is_current(informer) else informer.current_at

    async def run(self) -> None:
        """Follows the cluster until it is cancelled.

        After an outage, everything is listed again. The old watches may be dead, or belong to an earlier cluster.
        """
        while True:
            await self._follow_until_lost()
            for informer in self._informers:
                informer.interrupt()
            while self.is_lost:
                await self._clock.sleep(RETRY_DELAY)
                await self._replace_client()
                await self._heartbeat.beat(self.cluster.client)

    async def _follow_until_lost(self) -> None:
        kube = self.cluster.client
        async with asyncio.TaskGroup() as group:
            tasks = [group.create_task(informer.run(kube, self._clock)) for informer in self._informers]
            tasks.append(group.create_task(self._poll_crds()))
            while await self._heartbeat.beat(kube):
                for informer in self._informers:
                    informer.confirm(self._clock.now())
                await self._clock.sleep(INTERVAL)
            for task in tasks:
                task.cancel()

    async def _replace_client(self) -> None:
        if kube := self._reconnect():
            await self.cluster.client.aclose()
            self.cluster = CommandClient(kube, self._clock)

    async def _poll_crds(self) -> None:
        """Tracks the kinds without a CRD. Listing them is forbidden for most users, which is no problem to report."""
        for delay in retry_delays():
            self.served_kinds = await self.cluster.served_kinds(discover())
            for api in dict.fromkeys(informer.api for informer in self._objects):
                await self._find_missing_crds(api)
            await self._clock.sleep(delay)

    async def _find_missing_crds(self, api: str) -> None:
        try:
            found = await self.cluster.get_path(api)
        except RequestFailed:
            return
        served = {dig(resource, "name") for resource in dig(found, "resources") or ()}
        informers = {informer for informer in self._objects if informer.api == api}
        self._without_crd -= informers
        self._without_crd |= {informer for informer in informers if informer.plural not in served}

    def list_problems(self) -> list[str]:
        """Describes what keeps the page from showing the cluster, apart from permissions."""
        if self.is_lost:
            cause = self._heartbeat.problem.removesuffix(".")
            step = "Check your connection and your login, or start local mode again. This page then reconnects."
            return [f"the cluster is lost, because {cause}. {step}"]
        if self._namespace and self._heartbeat.is_namespace_missing:
            return [f"the Namespace {self._namespace} does not exist: check --namespace"]
        if all(informer.status == 404 or self._is_absent(informer) for informer in self._objects):
            return [NO_CRDS_MESSAGE]
        failed = (informer for informer in self._informers if informer.problem and informer.status != 403)
        return list(dict.fromkeys(informer.problem for informer in failed))

    def describe_refusals(self) -> str:
        """Names the kinds that the user may not read. That is normal for the user of only one of the operators."""
        refused = (informer for informer in self._informers if informer.status == 403 and not self._is_absent(informer))
        plurals = list(dict.fromkeys(informer.plural for informer in refused))
        if not plurals:
            return ""
        scope = f"the Namespace {self._namespace}" if self._namespace else "all Namespaces"
        step = "Ask" if self._namespace else "Pass -n with your Namespace, or ask"
        return (
            f"This page is incomplete, because you may not read {list_first(plurals)} in {scope}. "
            f"{step} for the permissions list and watch."
        )

    def _is_absent(self, informer: Informer[Any]) -> bool:
        return informer.status == 403 and informer in self._without_crd
