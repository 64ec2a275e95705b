"""Decides in which cluster, and with whose rights, the dependents of a Component are read and written."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from contextlib import AbstractAsyncContextManager, nullcontext
from typing import NamedTuple, TypeVar

from pydantic import ValidationError

from hooks.component.clusters.remotes import Remote, Remotes, distrusted
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.location import LOCAL, Location, is_secret_of_objects
from hooks.component.model.faults import Cause, Fault, refused, shown
from hooks.component.model.gojson import checksum
from hooks.component.model.names import OBJECT_NAME
from hooks.component.model.options import Options
from hooks.component.model.spec import KubeConfig, Part
from hooks.component.sources.secrets import SECRET, Reader, read_kubeconfig
from hooks.kube import Kube
from hooks.kube.kubeconfig import Unusable
from hooks.kube.objects import Objects
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure

T = TypeVar("T")


class Target(NamedTuple):
    objects: Objects
    """For the dependents, and for `lookup`."""
    local: Objects
    """For `localLookup`: the Component's own cluster, as its ServiceAccount."""
    location: Location
    digests: dict[str, str]
    """The kubeconfig's part of the Component's digest."""

    async def guarded(self, work: Awaitable[T]) -> T | Fault | KubeFailure:
        """Returns the result of work in this cluster. Trouble with another cluster is a fault of the Component."""
        server = self.location.server
        if server == LOCAL:
            return await work
        result = await distrusted(work)
        if isinstance(result, KubeFailure) and not result.permanent and not result.throttled:
            return Fault(Cause.CLUSTER_UNAVAILABLE, f"cannot continue in cluster {server}: {result.text}")
        return result


class _Fields(Part):
    """A deletion needs these fields, also if the rest of the spec is not valid."""

    serviceAccountName: str | None = None  # noqa: N815
    kubeConfig: KubeConfig | None = None  # noqa: N815


class Clusters(NamedTuple):
    own: Objects
    kube: Kube
    remotes: Remotes
    options: Callable[[], Options]

    async def target(
        self, component: Component, deadline: Deadline, secrets: Reader | None = None
    ) -> Target | Fault | KubeFailure:
        """Returns the clients for a Component. The kubeconfig comes from `secrets`, by default from the cluster."""
        await self.remotes.close_unused()
        try:
            spec = _Fields.model_validate(component.raw.get("spec") or {})
        except ValidationError:
            return refused(component.fault)
        account = spec.serviceAccountName or self.options().default_service_account
        if account and not OBJECT_NAME.fullmatch(account):
            return refused(f"spec.serviceAccountName is {shown(account)}: set it to the name of a ServiceAccount")
        local = self.own.acting_as(f"system:serviceaccount:{component.namespace}:{account}") if account else self.own
        if spec.kubeConfig is None:
            cluster = await self.kube.cluster_id(deadline)
            return cluster if isinstance(cluster, KubeFailure) else Target(local, local, Location(LOCAL, cluster), {})
        ref = spec.kubeConfig.secretRef
        found = await read_kubeconfig(component.namespace, ref, secrets or self.own, deadline)
        if isinstance(found, Fault | KubeFailure):
            return found
        text, uid = found
        component.hider.learn_kubeconfig(text)
        target = await self._remote_target(text, component.namespace, ref.name, local)
        if isinstance(target, Target) and spec.kubeConfig.clusterGoesWithSecret:
            return target._replace(location=target.location._replace(secret=f"{ref.name}/{uid}"))
        return target

    async def is_gone(self, component: Component, deadline: Deadline) -> bool:
        """Says whether the cluster of the objects has gone with its Secret. A cluster that is silent may come back."""
        try:
            config = _Fields.model_validate(component.raw.get("spec") or {}).kubeConfig
        except ValidationError:
            return False
        if not (config and config.clusterGoesWithSecret and is_secret_of_objects(component, config.secretRef.name)):
            return False
        return await self.own.get(SECRET, component.namespace, config.secretRef.name, deadline) is None

    async def remote(self, kubeconfig: str, namespace: str) -> Remote:
        """Returns the connections for the kubeconfig of a user. Raises `Unusable`."""
        if not self.options().remote_clusters:
            raise Unusable("the operator's setting remote-clusters is false: use no kubeconfig")
        return await self.remotes.get(kubeconfig, namespace)

    def turn(self, component: Component, target: Target) -> AbstractAsyncContextManager[bool]:
        """Yields whether the pass may use its cluster now."""
        server = target.location.server
        return nullcontext(True) if server == LOCAL else self.remotes.turn(server, component.namespace)

    async def _remote_target(
        self, kubeconfig: str, namespace: str, name: str, local: Objects
    ) -> Target | Fault | KubeFailure:
        secret = f"Secret {namespace}/{name}"
        try:
            remote = await self.remote(kubeconfig, namespace)
        except Unusable as fault:
            return refused(f"cannot use {secret} of spec.kubeConfig: {str(fault).removeprefix('kubeconfig: ')}")
        cluster = await remote.cluster_id()
        if isinstance(cluster, KubeFailure):
            if cluster.throttled:
                return cluster
            text = f"cluster {remote.server} is not available: {cluster.text}. Check the cluster and {secret}"
            return Fault(Cause.CLUSTER_UNAVAILABLE, text)
        digests = {"spec.kubeConfig": checksum(kubeconfig.encode())}
        return Target(remote.objects(), local, Location(remote.server, cluster), digests)
