"""Assembles the local Kubernetes API: store, served resources, controllers and HTTP app."""

from hooks.common.clock import Clock, Random
from hooks.fakes.kubernetes.controllers.crds import CrdController
from hooks.fakes.kubernetes.controllers.garbage_collector import GarbageCollector
from hooks.fakes.kubernetes.controllers.namespaces import NamespaceController
from hooks.fakes.kubernetes.controllers.workloads import WorkloadController
from hooks.fakes.kubernetes.http.app import ApiApp
from hooks.fakes.kubernetes.http.handler import ApiContext
from hooks.fakes.kubernetes.kinds.builtin import INITIAL_NAMESPACES, builtin_kinds
from hooks.fakes.kubernetes.kinds.resources import ResourceCatalog
from hooks.fakes.kubernetes.registry.lifecycle import Lifecycle, WarningPolicy, WriteOptions
from hooks.fakes.kubernetes.registry.store import HISTORY_SIZE, Store


class KubernetesApi:
    """A small Kubernetes API in memory. Use the ASGI app `app` from one event loop only.

    `history` is the number of changes per resource that a watch can start from. `no_orphans` says why the objects of
    an API group cannot be deleted with the propagation policy Orphan; by default, they can.
    """

    def __init__(
        self,
        clock: Clock,
        rng: Random,
        history: int = HISTORY_SIZE,
        no_orphans: dict[str, str] | None = None,
        warn: WarningPolicy | None = None,
    ) -> None:
        self._store = Store(history)
        catalog = ResourceCatalog(builtin_kinds())
        lifecycle = Lifecycle(self._store, clock, rng, warn)
        self._workload_controller = WorkloadController(catalog, lifecycle, clock)
        controllers = (
            CrdController(catalog, lifecycle),
            NamespaceController(catalog, lifecycle),
            GarbageCollector(catalog, lifecycle),
            self._workload_controller,
        )
        self._store.observers = [controller.observe for controller in controllers]
        for name in INITIAL_NAMESPACES:
            body = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
            lifecycle.create(catalog.require("", "v1", "namespaces"), "", body, WriteOptions(manager="kube-apiserver"))
        self.app = ApiApp(ApiContext(catalog, lifecycle, clock, rng, no_orphans or {}))

    async def aclose(self) -> None:
        """Ends all watches and pending changes, so that a server that runs `app` can stop."""
        self._store.close()
        await self._workload_controller.aclose()
