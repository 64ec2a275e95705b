"""Scenarios of a takeover from Argo CD. Each gets a name for all its objects."""

from __future__ import annotations

import json

import yaml

from hooks.component.model.names import PREFIX
from tests.support.component.app import confirm_as_advised, deployment, job, manifest
from tests.support.component.registry import Scenarios
from tests.support.component.scenarios_protection import change_manifests, delete_with_blueprint, deploy, live_uid
from tests.support.component.scenarios_transitions import reapply, with_metadata
from tests.support.component.user import User, blueprint, component
from tests.support.types import MERGE_PATCH_HEADERS, Object

SCENARIOS = Scenarios()
ARGO = "argocd.argoproj.io"
MANAGER = "argocd-controller"
INSTANCE = "app.kubernetes.io/instance"
_COLLECTIONS = {
    "ConfigMap": "/api/v1/namespaces/default/configmaps",
    "Deployment": "/apis/apps/v1/namespaces/default/deployments",
}


def settings(name: str, **data: str) -> str:
    return yaml.safe_dump({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": data})


def web(name: str, **container: object) -> str:
    """Returns a Deployment without replicas, which is ready without a node."""
    item = yaml.safe_load(deployment(name, ready_after="0s"))
    item["spec"]["replicas"] = 0
    item["spec"]["template"]["spec"]["containers"][0] |= container
    return yaml.safe_dump(item)


async def create_as_argo(user: User, text: str, *, tracks_by_label: bool = False) -> None:
    """Creates an object as Argo CD's client-side apply does. Its manager then owns the defaults too."""
    if tracks_by_label:
        item = yaml.safe_load(with_metadata(text, "labels", **{INSTANCE: "shop"}))
    else:
        item = yaml.safe_load(with_metadata(text, **{f"{ARGO}/tracking-id": "shop:/ConfigMap:default/a"}))
    applied = {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(item)}
    item["metadata"]["annotations"] = (item["metadata"].get("annotations") or {}) | applied
    response = await user.client.post(_COLLECTIONS[item["kind"]], json=item, params={"fieldManager": MANAGER})
    response.raise_for_status()


async def data_of(user: User, name: str) -> Object:
    return (await user.live("ConfigMap", name))["data"]


@SCENARIOS.add
async def removed_fields_disappear(user: User, name: str) -> None:
    fields = {"env": [{"name": "SKIP_LOGIN", "value": "yes"}], "livenessProbe": {"tcpSocket": {"port": 80}}}
    await create_as_argo(user, settings(name, release="one", debug="yes"))
    await create_as_argo(user, web(name, **fields), tracks_by_label=True)
    before = await user.live("Deployment", name)
    await deploy(user, name, settings(name, release="one", debug="yes"), web(name, **fields))
    adopted = await user.live("Deployment", name)
    assert adopted["spec"] == before["spec"]
    # Without its marks, Argo CD deletes nothing when its Application is deleted.
    assert INSTANCE not in adopted["metadata"]["labels"]
    assert all(key.startswith(PREFIX) for key in (await user.live("ConfigMap", name))["metadata"]["annotations"])

    await change_manifests(user, name, settings(name, release="two"), web(name))
    assert await data_of(user, name) == {"release": "two"}
    [container] = (await user.live("Deployment", name))["spec"]["template"]["spec"]["containers"]
    assert container.keys().isdisjoint(fields)
    await delete_with_blueprint(user, name)


@SCENARIOS.add
async def differences_need_a_confirmation(user: User, name: str) -> None:
    """Argo CD's image updater and parameter overrides set values that the repository lacks."""
    await User(user.client, user.clock, manager=MANAGER).apply(settings(name, release="two", override="yes"))
    await user.apply(blueprint(name, settings(name, release="one")), component(name))
    message = await user.until_state("Error/TakeoverBlocked", name, "takeover from Argo CD")
    assert "in data.override, data.release" in message
    assert await data_of(user, name) == {"release": "two", "override": "yes"}
    await confirm_as_advised(user, message, name)
    await user.until_state("Ready", name)
    assert await data_of(user, name) == {"release": "one"}
    await delete_with_blueprint(user, name)


async def adopt_as_an_earlier_release(user: User, name: str, **spec: object) -> None:
    """Leaves a ConfigMap of the Component in which Argo CD has added one key and edited another."""
    await deploy(user, name, settings(name, release="one"), **spec)
    path, change = f"{_COLLECTIONS['ConfigMap']}/{name}", {"data": {"left": "over", "release": "edited"}}
    response = await user.client.patch(path, json=change, headers=MERGE_PATCH_HEADERS, params={"fieldManager": MANAGER})
    response.raise_for_status()


@SCENARIOS.add
async def leftovers_last_until_the_next_change(user: User, name: str) -> None:
    await adopt_as_an_earlier_release(user, name)
    await reapply(user, name)
    assert await data_of(user, name) == {"release": "one", "left": "over"}
    await change_manifests(user, name, settings(name, release="two"))
    assert await data_of(user, name) == {"release": "two"}
    await delete_with_blueprint(user, name)


@SCENARIOS.add
async def a_merge_keeps_the_leftovers(user: User, name: str) -> None:
    await adopt_as_an_earlier_release(user, name, updatePolicy="SsaMerge")
    await change_manifests(user, name, settings(name, release="two"))
    assert await data_of(user, name) == {"release": "two", "left": "over"}
    await delete_with_blueprint(user, name)


@SCENARIOS.add
async def a_protection_ends_with_its_manifest(user: User, name: str) -> None:
    protected = with_metadata(settings(name), **{f"{ARGO}/sync-options": "Delete=false"})
    await create_as_argo(user, protected)
    await deploy(user, name, protected)
    await change_manifests(user, name, settings(name))
    await delete_with_blueprint(user, name)
    assert not await live_uid(user, "ConfigMap", name)


def hook(kind: str, name: str, event: str, image: str, **annotations: object) -> str:
    """Returns a Job or a Pod that is a hook of Argo CD."""
    spec = {"restartPolicy": "Never", "containers": [{"name": "main", "image": image}]}
    text = job(name, image, **annotations) if kind == "Job" else manifest("Pod", name, spec=spec, **annotations)
    return with_metadata(text, **{f"{ARGO}/hook": event})
