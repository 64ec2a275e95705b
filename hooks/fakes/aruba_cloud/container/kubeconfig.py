"""The kubeconfig of a cluster. Nothing listens at its address, unless the admin API has set another kubeconfig."""

import json

from hooks.fakes.aruba_cloud.resource import Json, Resource
from hooks.fakes.aruba_cloud.world import World


def rotate(world: World, cluster: Resource, content: str | None = None) -> None:
    """Gives the cluster this kubeconfig, or else a new token."""
    cluster.hidden |= {"kubeconfig": content, "token": world.ids.hex(32)}


def current_kubeconfig(world: World, cluster: Resource) -> str:
    return cluster.hidden["kubeconfig"] or world.kubeconfig or _generate(world, cluster)


def _generate(world: World, cluster: Resource) -> str:
    user: Json = {"token": cluster.hidden["token"]}
    if world.quirks.kubeconfig_form == "exec":
        user = {"exec": {"apiVersion": "client.authentication.k8s.io/v1", "command": "cloud-login"}}
    document = {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": cluster.name, "cluster": {"server": f"https://{cluster.id}.kaas.invalid:6443"}}],
        "users": [{"name": "admin", "user": user}],
        "contexts": [{"name": cluster.name, "context": {"cluster": cluster.name, "user": "admin"}}],
        "current-context": cluster.name,
    }
    return json.dumps(document, indent=2) + "\n"
