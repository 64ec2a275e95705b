"""Finds the cluster and its simulated cloud again after local mode has restarted, or the user has logged in anew."""

import json
from collections.abc import Callable, Iterable, Mapping
from functools import partial
from pathlib import Path

from hooks.aruba.names import NAME
from hooks.cli.connection.kubeconfigs import find_kubeconfigs, merge_kubeconfigs, resolve_access
from hooks.common.clock import Clock
from hooks.common.http import AsyncClient, InvalidURL
from hooks.common.kube_types.objects import dig
from hooks.kube import KubeconfigError


class Connector:
    """Makes the clients for one context. Raises `KubeconfigError`.

    It keeps the context of its start, so that `kubectl config use-context` cannot lead the page to another cluster.
    """

    def __init__(self, kubeconfig: Path | None, context: str, environ: Mapping[str, str], clock: Clock) -> None:
        self.files = find_kubeconfigs(kubeconfig, environ)
        context = context or merge_kubeconfigs(self.files)["current-context"] or ""
        self._resolve_access = partial(resolve_access, kubeconfig, context, environ, clock)
        self._access = self._resolve_access()

    def connect(self) -> AsyncClient:
        return self._access.client(NAME)

    def reconnect(self) -> AsyncClient | None:
        """Returns a new client if the kubeconfig has changed. It may also be missing or incomplete for a while."""
        try:
            access = self._resolve_access()
            if access.config == self._access.config:
                return None
            client = access.client(NAME)
        except (KubeconfigError, InvalidURL):
            return None
        self._access = access
        return client


def follow_simulator(url: str, kubeconfigs: Iterable[Path]) -> Callable[[], str]:
    """Returns a function that finds the simulator at `url`. If it belongs to local mode, each restart moves it."""
    for kubeconfig in kubeconfigs:
        endpoints = kubeconfig.with_name("endpoints.json")
        if url and _read_admin_url(endpoints) == url:
            return partial(_read_admin_url, endpoints)
    return lambda: url


def _read_admin_url(endpoints: Path) -> str:
    try:
        return str(dig(json.loads(endpoints.read_bytes()), "admin") or "")
    except (OSError, ValueError):
        return ""
