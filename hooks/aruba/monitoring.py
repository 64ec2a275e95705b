"""Metrics, log lines and `/readyz` entries about the operator's calls to Kubernetes, the cloud and Vault."""

from collections.abc import Callable

from hooks.aruba.cloud.exchanges import Exchange, log_exchange
from hooks.aruba.credentials.vault_reader import LookupOutcome
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.ports import KeptResource
from hooks.aruba.settings import Settings
from hooks.common.clock import Clock
from hooks.common.telemetry import Telemetry
from hooks.common.telemetry.metrics import Metrics
from hooks.server import PeerHealth

OK, TIMED_OUT = 200, 408
KUBERNETES, CLOUD, TOKENS, VAULT = "kubernetes", "cloud", "token endpoint", "vault"
_AGE_BUCKETS = (1, 5, 15, 30, 60, 120, 300, 600, 1800)


class CloudMetrics:
    """Metrics about the Aruba Cloud API. Names are unique in a registry, so construct it once per `Metrics`."""

    def __init__(self, metrics: Metrics) -> None:
        self._limit_labels = metrics.limit_labels
        call = ("method", "collection")
        self._creates = metrics.counter("creates", "Attempts to create a resource in the cloud.", "kind", "outcome")
        self._calls = metrics.counter("cloud_requests", "Requests to the Aruba Cloud API.", *call, "status")
        self._durations = metrics.histogram(
            "cloud_request_duration_seconds", "Duration of requests to the Aruba Cloud API.", *call
        )
        self._credentials = metrics.counter("credentials", "Token requests.", "tenant_mode", "outcome")
        self._key_failures = metrics.counter(
            "tenant_key_failures", "Attempts to use a missing or refused API key of a tenant.", "tenant", "outcome"
        )
        self._ages = metrics.histogram(
            "listing_age_seconds",
            "Age of a cached listing at the time when the operator uses it.",
            "collection",
            buckets=_AGE_BUCKETS,
        )

    def count_create(self, kind: str, outcome: str) -> None:
        """Counts one POST that creates a resource; `outcome` is `made`, `refused` or `unknown`."""
        self._creates.labels(*self._limit_labels(kind=kind, create=outcome)).inc()

    def record_request(self, method: str, collection: str, status: int | str, seconds: float) -> None:
        """Counts one request; `collection` is a collection's name, never a path with IDs in it."""
        labels = self._limit_labels(method=method, collection=collection)
        self._calls.labels(*labels, *self._limit_labels(status=str(status))).inc()
        self._durations.labels(*labels).observe(seconds)

    def count_credential(self, tenant_mode: str, outcome: str) -> None:
        """Counts one attempt to get a token; `tenant_mode` is `single` or `vault`."""
        self._credentials.labels(*self._limit_labels(tenant_mode=tenant_mode, token=outcome)).inc()

    def count_key_failure(self, tenant: str, outcome: str) -> None:
        """Counts a failure that concerns one tenant in Vault mode; `outcome` is `missing`, `denied` or `refused`."""
        self._key_failures.labels(*self._limit_labels(tenant=tenant, token=outcome)).inc()

    def record_listing_age(self, collection: str, seconds: float) -> None:
        self._ages.labels(*self._limit_labels(collection=collection)).observe(seconds)


class PeerMonitor:
    """Records the outcome of each call. `peers` are the entries of `/readyz`, by name."""

    def __init__(self, catalog: Catalog, telemetry: Telemetry, clock: Clock, current: Callable[[], Settings]) -> None:
        self._kinds = {kind.collection.name: kind.names.kind for kind in catalog if not kind.invocation}
        self._telemetry = telemetry
        self._metrics = CloudMetrics(telemetry.metrics)
        self._clock = clock
        self._settings = current
        self._log_level = current().log_level
        self.record_listing_age = self._metrics.record_listing_age
        vault = [VAULT] if current().vault_enabled else []
        self.peers = {name: PeerHealth(clock) for name in (KUBERNETES, CLOUD, TOKENS, *vault)}

    def record_kubernetes(self, verb: str, resource: str, status: int, seconds: float) -> None:
        """Records one call to the Kubernetes API; status 0 means that there was no response."""
        self._telemetry.metrics.record_kube_request(verb, resource, status, seconds)
        self.peers[KUBERNETES].record_response(status)

    def record_cloud(self, exchange: Exchange) -> None:
        """Records and logs one call to the cloud or to its token endpoint."""
        log_exchange(self._telemetry.log, self._log_level, exchange)
        method, collection, status = exchange.method, exchange.label, exchange.status
        self._metrics.record_request(method, collection, status, exchange.seconds)
        if collection == "token":
            mode = "vault" if self._settings().vault_enabled else "single"
            is_one_tenants_key = mode == "vault" and status in (400, 401)
            if 400 <= status < 500 and not is_one_tenants_key:
                self.peers[TOKENS].record_failure(f"refused the credentials ({status})")
            else:
                self.peers[TOKENS].record_response(status)
            self._metrics.count_credential(mode, "ok" if status == OK else "refused" if status else "unreachable")
            return
        self.peers[CLOUD].record_response(status)
        if method == "POST" and collection in self._kinds:
            self._metrics.count_create(self._kinds[collection], _create_outcome(status))

    def record_vault(self, tenant: str, outcome: str, text: str) -> None:
        """Records one lookup in Vault. A tenant's missing or unusable secret does not mean that Vault is failing."""
        self._metrics.count_credential("vault", outcome)
        peer = self.peers.setdefault(VAULT, PeerHealth(self._clock))
        if outcome in (LookupOutcome.DOWN, LookupOutcome.REFUSED):
            peer.record_failure(text)
        else:
            peer.record_success()
        if outcome in (LookupOutcome.MISSING, LookupOutcome.DENIED):
            self._metrics.count_key_failure(tenant, outcome)
        if outcome != LookupOutcome.OK:
            self._telemetry.log.warning("no credentials from Vault", tenant=tenant, outcome=outcome, error=text)

    def record_refused_key(self, tenant: str, text: str) -> None:
        """Records that the cloud has refused an API key. Without Vault, all tenants share the key."""
        if self._settings().vault_enabled:
            self._metrics.count_key_failure(tenant, "refused")
        self._telemetry.log.warning("the cloud refuses the API key", tenant=tenant, error=text)


def log_kept_resource(telemetry: Telemetry, resource: KeptResource) -> None:
    """Logs a resource that may still be billed. The Event about it is lost if its Namespace is being deleted."""
    telemetry.log.info(
        "the resource is kept in the cloud",
        tenant=resource.tenant,
        resourceKind=resource.kind,
        resourceID=resource.id,
        path=resource.path,
    )


def _create_outcome(status: int) -> str:
    """The outcome of a create call by its HTTP status. After a timeout, the resource may exist anyway."""
    if 200 <= status < 300:
        return "made"
    return "refused" if 400 <= status < 500 and status != TIMED_OUT else "unknown"
