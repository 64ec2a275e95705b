"""Decides in which cluster, and with whose permissions, the dependents of a Component are read and written.

Only this module chooses the client for a Component. If that fails, the pass ends. It never falls back to the operator's
own permissions, which may be wider than those of the Component.
"""

from collections.abc import Awaitable, Callable
from contextlib import AbstractAsyncContextManager, nullcontext
from typing import NamedTuple, TypeVar

from pydantic import ValidationError

from hooks.common.advice import Message
from hooks.common.kube_types.results import RequestFailed
from hooks.component.clusters.remotes import RemoteCluster, RemoteClusterCache, catch_malformed
from hooks.component.engine.read.location import ClusterLocation, is_cluster_secret
from hooks.component.model import remedies
from hooks.component.model.component import Component
from hooks.component.model.faults import Fault, FaultCause, FaultError, format_value, refused
from hooks.component.model.gojson import checksum
from hooks.component.model.names import LOCAL, OBJECT_NAME
from hooks.component.model.options import Options
from hooks.component.model.own_cluster import OwnCluster
from hooks.component.model.spec import ApiModel, KubeConfig
from hooks.component.sources.secrets import SECRET, read_kubeconfig
from hooks.kube.interface import ClusterClient
from hooks.kube.kubeconfig import KubeconfigError, KubeconfigTooLarge

T = TypeVar("T")

_NO_REMOTE_CLUSTERS = "the operator's setting remote-clusters is false, so a kubeconfig cannot be used"


class TargetCluster(NamedTuple):
    client: ClusterClient
    """The client for the dependents and for `lookup`."""
    local_client: ClusterClient
    """The client for `localLookup`: it acts as the Component's ServiceAccount in the Component's own cluster."""
    location: ClusterLocation
    digests: dict[str, str]
    """The kubeconfig's part of the Component's digest."""

    async def run(self, work: Awaitable[T]) -> T:
        """Awaits work in this cluster. A temporary failure of a remote cluster raises `FaultError`.

        Any other failure raises `RequestFailed`.
        """
        server = self.location.server
        if server == LOCAL:
            return await work
        try:
            return await catch_malformed(work)
        except RequestFailed as error:
            if error.failure.permanent or error.failure.throttled:
                raise
            text = f"cannot continue in cluster {server}: {error}"
            raise FaultError(Fault(FaultCause.CLUSTER_UNAVAILABLE, text, code=error.failure.code)) from None


class _ClusterFields(ApiModel):
    """The spec fields that select the cluster. A deletion needs them even if the rest of the spec is invalid."""

    serviceAccountName: str | None = None  # noqa: N815
    kubeConfig: KubeConfig | None = None  # noqa: N815


def check_service_account(name: str | None) -> Fault | None:
    """Refuses a name that no ServiceAccount can have."""
    if name and not OBJECT_NAME.fullmatch(name):
        return refused(f"spec.serviceAccountName is {format_value(name)}: set it to the name of a ServiceAccount")
    return None


class ClusterResolver(NamedTuple):
    own_client: ClusterClient
    kube: OwnCluster
    remotes: RemoteClusterCache
    options: Callable[[], Options]

    async def resolve(self, component: Component) -> TargetCluster:
        """Returns the clients for a Component."""
        await self.remotes.close_unused()
        try:
            spec = _ClusterFields.model_validate(component.raw.get("spec") or {})
        except ValidationError:
            raise FaultError(refused(component.fault)) from None
        account = spec.serviceAccountName or self.options().default_service_account
        if fault := check_service_account(account):
            raise FaultError(fault)
        user = f"system:serviceaccount:{component.namespace}:{account}"
        local = self.own_client.impersonating(user) if account else self.own_client
        if spec.kubeConfig is None:
            cluster_id = await self.kube.cluster_id()
            return TargetCluster(local, local, ClusterLocation(LOCAL, cluster_id), {})
        if not self.options().remote_clusters:
            raise FaultError(refused(f"spec.kubeConfig is set, but {_NO_REMOTE_CLUSTERS}"))
        ref = spec.kubeConfig.secretRef
        text, uid = await read_kubeconfig(component.namespace, ref, self.own_client)
        component.redactor.learn_kubeconfig(text)
        target = await self._resolve_remote(text, component.namespace, ref.name, local)
        if spec.kubeConfig.clusterGoesWithSecret:
            return target._replace(location=target.location._replace(secret=f"{ref.name}/{uid}"))
        return target

    async def is_gone(self, component: Component) -> bool:
        """Says whether the cluster was deleted together with its Secret. An unreachable cluster may return."""
        try:
            config = _ClusterFields.model_validate(component.raw.get("spec") or {}).kubeConfig
        except ValidationError:
            return False
        if not (config and config.clusterGoesWithSecret and is_cluster_secret(component, config.secretRef.name)):
            return False
        try:
            return await self.own_client.get(SECRET, component.namespace, config.secretRef.name) is None
        except RequestFailed:
            return False

    async def connect(self, kubeconfig: str, namespace: str) -> RemoteCluster:
        """Returns the connections for the kubeconfig of a user. Raises `KubeconfigError`."""
        if not self.options().remote_clusters:
            raise KubeconfigError(_NO_REMOTE_CLUSTERS)
        return await self.remotes.get(kubeconfig, namespace)

    def slot(self, component: Component, target: TargetCluster) -> AbstractAsyncContextManager[bool]:
        """Yields whether the pass got a slot for its cluster. The local cluster needs none."""
        server = target.location.server
        return nullcontext(True) if server == LOCAL else self.remotes.slot(server, component.namespace)

    async def _resolve_remote(self, kubeconfig: str, namespace: str, name: str, local: ClusterClient) -> TargetCluster:
        secret = f"Secret {namespace}/{name}"
        try:
            remote = await self.connect(kubeconfig, namespace)
        except KubeconfigError as fault:
            text = f"cannot use {secret} of spec.kubeConfig: {str(fault).removeprefix('kubeconfig: ')}"
            advice = (remedies.MINIFY_KUBECONFIG.advise(),) if isinstance(fault, KubeconfigTooLarge) else ()
            raise FaultError(refused(Message(text, advice))) from None
        try:
            cluster_id = await remote.cluster_id()
        except RequestFailed as error:
            if error.failure.throttled:
                raise
            text = f"cluster {remote.server} is not available: {error}. Check the cluster and {secret}"
            raise FaultError(Fault(FaultCause.CLUSTER_UNAVAILABLE, text, code=error.failure.code)) from None
        digests = {"spec.kubeConfig": checksum(kubeconfig.encode())}
        return TargetCluster(remote.new_client(), local, ClusterLocation(remote.server, cluster_id), digests)
