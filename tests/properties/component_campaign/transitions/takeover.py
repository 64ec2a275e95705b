"""The beginning of a seed: the Component installs the application, or takes it over from Helm or Flux."""

from __future__ import annotations

import gzip
import json
from base64 import b64encode

from tests.properties.component_campaign.transitions.harness import TransitionHarness
from tests.properties.component_campaign.transitions.source import NAMESPACE
from tests.support.component.user import secret
from tests.support.types import MERGE_PATCH_HEADERS, Object

_HELM = {"meta.helm.sh/release-name": "app", "meta.helm.sh/release-namespace": NAMESPACE}
_FLUX = {"kustomize.toolkit.fluxcd.io/name": "apps", "kustomize.toolkit.fluxcd.io/namespace": "flux-system"}


async def install_or_take_over(harness: TransitionHarness) -> None:
    await harness.write_source()
    if harness.rng.random() < 0.5:
        await _take_over(harness)
    else:
        await harness.write_spec()
    await harness.expect(harness.is_ready, "the Component becomes Ready")
    harness.observer.takeover = ""


async def _take_over(harness: TransitionHarness) -> None:
    difference = harness.rng.choice(("nothing", "values", "chart") if harness.is_chart else ("nothing", "values"))
    manager = harness.rng.choice(("helm", "helm-controller")) if harness.is_chart else "kustomize-controller"
    harness.log(f"take-over from {manager}, with a difference in {difference}")
    await _install(harness, manager, other_chart=difference == "chart")
    if difference == "chart":
        await harness.write_spec()
        number = harness.version.number
        await harness.expect(lambda: number in harness.observer.hook_succeeded, "another chart runs its upgrade hook")
        return
    if difference == "values":
        harness.observer.takeover, harness.spec["values"] = "blocked", {"level": "debug"}
        await harness.write_spec()
        await harness.expect(lambda: harness.condition().get("reason") == "TakeoverBlocked", "the take-over stops")
        if harness.rng.random() < 0.5:
            harness.observer.takeover = ""
            await harness.confirm()
            return
        harness.log("the user corrects the values")
    harness.observer.takeover, harness.spec["values"] = "unchanged", {"level": "info"}
    await harness.write_spec()


async def _install(harness: TransitionHarness, manager: str, other_chart: bool) -> None:
    version = harness.version._replace(number=0) if other_chart else harness.version  # an older chart
    for manifest in version.installed(level="info"):
        await harness.apply(_with_tool_metadata(manifest, harness.is_chart), manager)
    if harness.is_chart:
        await harness.apply(_release_record(version.files()), manager)
    harness.unmanaged |= {name for name, volume in version.volumes.items() if volume.hidden_by == "itself"}
    for volume in version.volumes.values():
        if volume.kind == "StatefulSet" and harness.rng.random() < 0.4:
            await scale_up(harness, volume.name)


async def scale_up(harness: TransitionHarness, name: str) -> None:
    """Adds replicas as an autoscaler does. Local mode has no subresource `scale`."""
    harness.log(f"{name} is scaled to 4 replicas by hand")
    harness.observer.amend_request(scaled=harness.observer.request.scaled - {name})
    url = f"/apis/apps/v1/namespaces/{NAMESPACE}/statefulsets/{name}?fieldManager=autoscaler"
    response = await harness.cluster.client.patch(url, json={"spec": {"replicas": 4}}, headers=MERGE_PATCH_HEADERS)
    assert response.is_success, response.text


def _release_record(files: dict[str, str]) -> Object:
    """Returns the Secret in which Helm stores the first revision of the release."""
    templates = [
        {"name": name, "data": b64encode(text.encode()).decode()} for name, text in files.items() if "/" in name
    ]
    release = {
        "namespace": NAMESPACE,
        "info": {"last_deployed": "2026-01-01T00:00:00Z"},
        "chart": {"metadata": json.loads(files["Chart.yaml"]), "values": None, "templates": templates, "files": []},
        "config": {"level": "info"},
    }
    record = secret(
        "sh.helm.release.v1.app.v1", release=b64encode(gzip.compress(json.dumps(release).encode(), mtime=0)).decode()
    )
    record["metadata"]["labels"] = {"owner": "helm", "name": "app", "version": "1", "status": "deployed"}
    return record


def _with_tool_metadata(manifest: Object, by_helm: bool) -> Object:
    meta = manifest["metadata"]
    field, metadata = ("annotations", _HELM) if by_helm else ("labels", _FLUX)
    return manifest | {"metadata": meta | {field: meta.get(field, {}) | metadata}}
