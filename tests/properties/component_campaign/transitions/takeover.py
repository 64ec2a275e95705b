"""The beginning of a story: the Component installs the application, or takes it over from Helm or Flux."""

from __future__ import annotations

import gzip
import json
from base64 import b64encode

from tests.properties.component_campaign.transitions.scene import Scene
from tests.properties.component_campaign.transitions.source import NAMESPACE
from tests.support.component.user import secret
from tests.support.types import Object

_HELM = {"meta.helm.sh/release-name": "app", "meta.helm.sh/release-namespace": NAMESPACE}
_FLUX = {"kustomize.toolkit.fluxcd.io/name": "apps", "kustomize.toolkit.fluxcd.io/namespace": "flux-system"}


async def begin(scene: Scene) -> None:
    await scene.write_source()
    if scene.chance.random() < 0.5:
        await _take_over(scene)
    else:
        await scene.write_spec()
    await scene.until(scene.is_ready, "the Component becomes Ready")
    scene.observer.takeover = ""


async def _take_over(scene: Scene) -> None:
    difference = scene.chance.choice(("nothing", "values", "chart") if scene.is_chart else ("nothing", "values"))
    manager = scene.chance.choice(("helm", "helm-controller")) if scene.is_chart else "kustomize-controller"
    scene.note(f"take-over from {manager}, with a difference in {difference}")
    await _install(scene, manager, other_chart=difference == "chart")
    if difference == "chart":
        await scene.write_spec()
        await scene.until(lambda: 1 in scene.observer.checked, "another chart runs its upgrade hook")
        return
    if difference == "values":
        scene.observer.takeover, scene.spec["values"] = "blocked", {"level": "debug"}
        await scene.write_spec()
        await scene.until(lambda: scene.condition().get("reason") == "TakeoverBlocked", "the take-over stops")
        if scene.chance.random() < 0.5:
            scene.observer.takeover = ""
            await scene.confirm()
            return
        scene.note("the user corrects the values")
    scene.observer.takeover, scene.spec["values"] = "unchanged", {"level": "info"}
    await scene.write_spec()


async def _install(scene: Scene, manager: str, other_chart: bool) -> None:
    version = scene.version._replace(number=0) if other_chart else scene.version
    for manifest in version.installed("info"):
        await scene.apply(_marked(manifest, scene.is_chart), manager)
    if scene.is_chart:
        await scene.apply(_release_record(version.files()), manager)
    scene.unmanaged |= {name for name, part in version.parts.items() if part.unless == "itself"}
    for part in version.parts.values():
        if part.kind == "StatefulSet" and scene.chance.random() < 0.4:
            await scale_up(scene, part.name)


async def scale_up(scene: Scene, name: str) -> None:
    """Adds replicas as an autoscaler does. Local mode has no subresource `scale`."""
    scene.note(f"{name} is scaled to 4 replicas by hand")
    scene.observer.amend(scaled=scene.observer.request.scaled - {name})
    answer = await scene.cluster.client.patch(
        f"/apis/apps/v1/namespaces/{NAMESPACE}/statefulsets/{name}?fieldManager=autoscaler",
        json={"spec": {"replicas": 4}},
        headers={"Content-Type": "application/merge-patch+json"},
    )
    assert answer.is_success, answer.text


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


def _marked(manifest: Object, by_helm: bool) -> Object:
    meta = manifest["metadata"]
    field, marks = ("annotations", _HELM) if by_helm else ("labels", _FLUX)
    return manifest | {"metadata": meta | {field: meta.get(field, {}) | marks}}
