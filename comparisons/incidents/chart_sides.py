"""The tools for a chart: a HelmRelease with Flux's recommended settings, and the Component that is imported from it.

The settings are those of "Recommended settings" in the documentation of HelmReleases, with a shorter retry interval.
With `rollback="automatic"`, they are the alternative that it names for stateless workloads, without drift detection.
"""

from __future__ import annotations

from comparisons.incidents.manifests import in_namespace, manifest
from comparisons.incidents.repository import REQUESTED_AT
from comparisons.incidents.sides import Components, Kustomizations, Options, Progress
from hooks.common.kube_types.keys import Key
from hooks.component.importing.flux_setup import FluxSetup
from hooks.component.importing.switch import import_flux
from tests.support.artifacts import GROUP, Repository
from tests.support.checks import condition
from tests.support.types import Object

HELM_API = "helm.toolkit.fluxcd.io/v2"
_RETRY = {"strategy": {"name": "RetryOnFailure", "retryInterval": "10s"}}
_RECOMMENDED = {"driftDetection": {"mode": "enabled"}, "install": _RETRY, "upgrade": _RETRY}
_WITH_ROLLBACK = {"upgrade": {"remediation": {"retries": 1}}}


def helm_release(name: str, source: Repository, timeout: int, options: Options) -> Object:
    spec = {"chartRef": {"kind": source.kind, "name": source.name}, "interval": "30m", "timeout": f"{timeout}s"}
    spec |= _WITH_ROLLBACK if options.rollback else _RECOMMENDED
    if options.runs_tests:
        spec["test"] = {"enable": True}
    if options.values_secret:
        spec["valuesFrom"] = [{"kind": "Secret", "name": options.values_secret}]
    return in_namespace(manifest(HELM_API, "HelmRelease", name, spec=spec), source.namespace)


class ImportedComponents(Components):
    DEPLOYS_CHARTS = True

    def application(self, name: str, options: Options) -> Object:
        """`import` takes the chart's folder from the last part of the URL."""
        source = self._repository.source
        release = helm_release(name, source, self.timeout, options)
        chart = manifest(f"{GROUP}/v1", source.kind, source.name, spec={"url": f"oci://example.org/{name}"})
        objects = {Key.of(obj): obj for obj in (release, in_namespace(chart, source.namespace))}
        (imported,) = import_flux(FluxSetup(objects, {}, frozenset()), [Key.of(release)])
        assert imported.takes_over, imported.notes
        return imported.component


class HelmReleases(Kustomizations):
    API_VERSION = HELM_API
    KIND = "HelmRelease"
    DEPLOYS_CHARTS = True

    def application(self, name: str, options: Options) -> Object:
        return helm_release(name, self._repository.source, self.timeout, options)

    async def reconcile(self, name: str) -> None:
        """Does what `flux reconcile helmrelease --reset` does."""
        annotations = dict.fromkeys((REQUESTED_AT, "reconcile.fluxcd.io/resetAt"), "now")
        await self._namespace.patch(self._identity(name), {"metadata": {"annotations": annotations}})

    def _has_commit(self, status: Object) -> bool:
        return self._repository.revision.endswith(status.get("lastAttemptedRevisionDigest", "none"))

    def _progress(self, live: Object) -> Progress:
        """After the last retry, the release is stalled."""
        if condition(live, "Remediated").get("status") == "True":
            return Progress.ROLLED_BACK if condition(live, "Stalled") else Progress.BUSY
        return super()._progress(live)
