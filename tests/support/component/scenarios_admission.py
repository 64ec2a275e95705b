"""Objects with an immutable field that admission changes when they are created, and only then."""

from __future__ import annotations

from copy import deepcopy

import yaml

from tests.support.component.app import AppUser, job, manifest
from tests.support.component.scenarios_protection import change_manifests, deploy
from tests.support.component.scenarios_transitions import reapply, stateful_set, with_metadata
from tests.support.types import Object

LABEL = "changed-by-admission"
KINDS = ("Job", "StatefulSet", "RoleBinding", "ConfigMap")


def admit(item: Object) -> Object:
    """Returns the object as a policy engine creates it: with a mirror's image, a storage class, and so on."""
    item = deepcopy(item)
    match item["kind"]:
        case "Job":
            pod = item["spec"]["template"]["spec"]
            pod["containers"][0]["image"] = "mirror.example/job:1"
            pod.pop("hostname", None)
        case "StatefulSet":
            item["spec"]["volumeClaimTemplates"][0]["spec"]["storageClassName"] = "fast"
        case "ConfigMap":
            item["data"]["host"] = "internal"
        case "RoleBinding":
            item["roleRef"]["name"] = "view"
    return item


def manifests(name: str) -> dict[str, str]:
    """Returns one object of each kind that `admit` changes."""
    seed = yaml.safe_load(job(name))
    seed["spec"]["template"]["spec"]["hostname"] = "seed"
    frozen = yaml.safe_load(manifest("ConfigMap", name)) | {"immutable": True, "data": {"host": "public"}}
    binding = yaml.safe_load(manifest("RoleBinding", name, "rbac.authorization.k8s.io/v1"))
    binding["roleRef"] = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "edit"}
    texts = {item["kind"]: yaml.safe_dump(item) for item in (seed, frozen, binding)}
    texts["StatefulSet"] = stateful_set(name)
    return {kind: with_metadata(text, "labels", **{LABEL: "true"}) for kind, text in texts.items()}


async def reapply_keeps_admitted_values(user: AppUser, name: str, policy: str, kinds: tuple[str, ...] = KINDS) -> None:
    """The reapply still undoes an edit, and a change of the manifest is still refused."""
    objects = {kind: text for kind, text in manifests(name).items() if kind in kinds}
    await deploy(user, name, *objects.values(), updatePolicy=policy)
    before = {kind: await user.live(kind, name) for kind in objects}
    assert before["RoleBinding"]["roleRef"]["name"] == "view"
    hotfix = {"containers": [{"name": "main", "image": "db:by-hand"}]}
    await user.patch("StatefulSet", name, {"spec": {"template": {"spec": hotfix}}})
    for _ in range(2):
        await reapply(user, name)
    for kind, old in before.items():
        live = await user.live(kind, name)
        assert live["metadata"]["uid"] == old["metadata"]["uid"]
        assert all(live.get(part) == old.get(part) for part in ("spec", "data", "roleRef")), kind

    objects["RoleBinding"] = objects["RoleBinding"].replace("name: edit", "name: admin")
    await change_manifests(user, name, *objects.values(), state="Error", text="roleRef")
