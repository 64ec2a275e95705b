"""Metrics and `/readyz` entries about the systems that the operator calls: Kubernetes, the cloud, tokens and Vault."""

from __future__ import annotations

from collections.abc import Callable

from hooks.aruba.credentials.vault_reader import Outcome
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.settings import Settings
from hooks.clock import Clock
from hooks.edge import Peer
from hooks.telemetry import Telemetry
from hooks.telemetry.metrics import Metrics

OK, TIMED_OUT = 200, 408
KUBERNETES, CLOUD, TOKENS, VAULT = "kubernetes", "cloud", "token endpoint", "vault"
_AGES = (1, 5, 15, 30, 60, 120, 300, 600, 1800)


class CloudMetrics:
    """Metrics about the Aruba Cloud API. Names are unique in a registry, so construct it once per `Metrics`."""

    def __init__(self, metrics: Metrics) -> None:
        self._bounded = metrics.bounded
        call = ("method", "collection")
        self._creates = metrics.counter("creates", "Attempts to make a resource in the cloud.", "kind", "outcome")
        self._calls = metrics.counter("cloud_requests", "Requests to the Aruba Cloud API.", *call, "status")
        self._durations = metrics.histogram("cloud_request_duration_seconds", "Their duration.", *call)
        self._credentials = metrics.counter("credentials", "Token requests.", "tenant_mode", "outcome")
        self._ages = metrics.histogram("listing_age_seconds", "Age of listings when used.", "collection", buckets=_AGES)

    def create(self, kind: str, outcome: str) -> None:
        """Counts one POST that creates a resource; `outcome` is `made`, `refused` or `unknown`."""
        self._creates.labels(*self._bounded(kind=kind, create=outcome)).inc()

    def call(self, method: str, collection: str, status: int | str, seconds: float) -> None:
        """Counts one request; `collection` is a collection's name, never a path with IDs in it."""
        where = self._bounded(method=method, collection=collection)
        self._calls.labels(*where, *self._bounded(status=str(status))).inc()
        self._durations.labels(*where).observe(seconds)

    def credential(self, tenant_mode: str, outcome: str) -> None:
        """Counts one attempt to get a token; `tenant_mode` is `single` or `vault`."""
        self._credentials.labels(*self._bounded(tenant_mode=tenant_mode, token=outcome)).inc()

    def listing_age(self, collection: str, seconds: float) -> None:
        """Records the age of a listing that was used."""
        self._ages.labels(*self._bounded(collection=collection)).observe(seconds)


class Monitoring:
    """Records the outcome of each call. `peers` are the entries of `/readyz`, by name."""

    def __init__(self, catalog: Catalog, telemetry: Telemetry, clock: Clock, current: Callable[[], Settings]) -> None:
        self._kinds = {kind.collection.name: kind.names.kind for kind in catalog}
        self._telemetry = telemetry
        self._metrics = CloudMetrics(telemetry.metrics)
        self._clock = clock
        self._current = current
        self.listing_age = self._metrics.listing_age
        vault = [VAULT] if current().vault_enabled else []
        self.peers = {name: Peer(clock) for name in (KUBERNETES, CLOUD, TOKENS, *vault)}

    def kubernetes(self, verb: str, resource: str, status: int, seconds: float) -> None:
        """Records one call to the Kubernetes API; status 0 means that there was no response."""
        self._telemetry.metrics.kubernetes(verb, resource, status, seconds)
        self.peers[KUBERNETES].answered(status)

    def cloud(self, method: str, collection: str, status: int, seconds: float) -> None:
        """Records one call to the cloud or to its token endpoint; status 0 means that there was no response."""
        self._metrics.call(method, collection, status, seconds)
        if collection == "token":
            if 400 <= status < 500:
                self.peers[TOKENS].failed(f"refused the credentials ({status})")
            else:
                self.peers[TOKENS].answered(status)
            mode = "vault" if self._current().vault_enabled else "single"
            self._metrics.credential(mode, "ok" if status == OK else "refused" if status else "unreachable")
            return
        self.peers[CLOUD].answered(status)
        if method == "POST" and collection in self._kinds:
            self._metrics.create(self._kinds[collection], _created(status))

    def vault(self, outcome: str, text: str) -> None:
        """Records one lookup in Vault. A tenant's missing or unusable secret does not mean that Vault is failing."""
        self._metrics.credential("vault", outcome)
        peer = self.peers.setdefault(VAULT, Peer(self._clock))
        if outcome in (Outcome.DOWN, Outcome.REFUSED):
            peer.failed(text)
        else:
            peer.ok()
        if outcome != Outcome.OK:
            self._telemetry.log.warning("no credentials from Vault", outcome=outcome, error=text)


def _created(status: int) -> str:
    """The outcome of a create call by its HTTP status. After a timeout, the resource may exist anyway."""
    if 200 <= status < 300:
        return "made"
    return "refused" if 400 <= status < 500 and status != TIMED_OUT else "unknown"
