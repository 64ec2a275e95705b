"""Plays each history with Helm, and then with a Component of the same name in the same Namespace."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Iterable

from comparisons.installing.stand_ins import running_stand_ins
from comparisons.switching.environment import Reservations
from comparisons.switching.snapshots import discover
from comparisons.versions.deployers import Helm, Plugin
from comparisons.versions.history import History
from comparisons.versions.playing import Player
from comparisons.versions.renders import described_keys, render_history
from comparisons.versions.verdicts import Judge, Result
from hooks.common.http import AsyncClient
from tests.e2e.components import real_components
from tests.e2e.controlplane import expected
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.controlplane.kubelet import Kubelet, kubelet
from tests.support.waiting import REAL_TIMEOUT

Report = tuple[History, list[Result]]


async def compare_versions(cluster: ControlPlane, histories: Iterable[History], at_once: int) -> AsyncIterator[Report]:
    """Yields the results of each history as soon as it has ended."""
    async with (
        real_components(cluster, cluster.folder, processes=True),
        kubelet(cluster) as node,
        running_stand_ins(cluster),
        cluster.client() as kube,
    ):
        kube.timeout = REAL_TIMEOUT
        comparison = Comparison(cluster, kube, node, at_once)
        tasks = [asyncio.create_task(comparison.run(history)) for history in histories]
        for report in asyncio.as_completed(tasks):
            yield await report


class Comparison:
    """Histories that have an object in common, such as a CRD, wait for each other."""

    def __init__(self, cluster: ControlPlane, kube: AsyncClient, node: Kubelet, at_once: int) -> None:
        self._cluster = cluster
        self._kube = kube
        self._node = node
        self._slots = asyncio.Semaphore(at_once)
        self._reservations = Reservations()

    async def run(self, history: History) -> Report:
        async with self._slots:
            capabilities = await expected.capabilities(self._kube)
            renders = await render_history(self._cluster, history, capabilities, await discover(self._kube))
            described = described_keys(renders)
            player = Player(self._kube, self._node, history, described)
            async with self._reservations.holding(described):
                with_helm = await player.play(Helm(self._cluster, self._kube, history.name))
                failed = {step for step, seen in zip(history.steps, with_helm, strict=True) if seen.outcome.error}
                with_component = await player.play(Plugin(self._cluster, self._kube, history.name, failed))
            judge = Judge(history.name, renders)
            steps = zip(history.steps, with_helm, with_component, strict=True)
            return history, [judge.judge(*step) for step in steps]
