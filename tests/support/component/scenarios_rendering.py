"""Scenarios in which templates read the cluster. They run on the small Kubernetes API and on a real API server."""

from __future__ import annotations

from tests.support.component.app import AppUser
from tests.support.component.user import config_map, crd_manifest
from tests.support.rendering import chart, config_map_template


async def until_rendered_text(user: AppUser, text: str, within: float = 60.0) -> None:
    """Waits until the ConfigMap of `config_map_template` has this text."""
    await user.until_live("ConfigMap", "shown", lambda live: live["data"]["text"] == text, within)


async def capabilities_come_from_cluster(user: AppUser) -> None:
    """`.Capabilities` comes from the cluster. Helm's built-in list would contain policy/v1beta1."""
    api_versions = ("apps/v1", "policy/v1beta1", "monitoring.coreos.com/v1/ServiceMonitor")
    has = " ".join(f'(.Capabilities.APIVersions.Has "{name}")' for name in api_versions)
    version = (await user.client.get("/version")).json()["gitVersion"]
    files = chart(a=config_map_template(f"cat .Capabilities.KubeVersion.Version {has}"))
    await user.deploy_files(files, requeueInterval="1s")
    await until_rendered_text(user, f"{version} true false false")
    await user.install_crd(crd_manifest("monitoring.coreos.com", "ServiceMonitor"))
    await until_rendered_text(user, f"{version} true false true", within=20)
    await user.remove()
    await user.delete("CustomResourceDefinition", "servicemonitors.monitoring.coreos.com")


async def lookups(user: AppUser) -> None:
    """A later pass notices that the object exists."""
    await user.deploy(config_map_template('lookup "v1" "ConfigMap" "default" "other"'))
    await until_rendered_text(user, "map[]")
    await user.set_manifests(config_map_template('lookup "v1" "Nothing" "default" "other"'))
    await user.until_status("Error", "0.yaml, line 5: lookup: the cluster does not serve the kind Nothing in v1")
    await user.set_manifests(config_map_template('(mustLookup "v1" "ConfigMap" "default" "other").data.text'))
    await user.until_status("Error", "0.yaml, line 5: mustLookup: ConfigMap default/other does not exist")
    await user.apply(config_map("other", text="found"))
    await until_rendered_text(user, "found")
    as_helm = 'cat (lookup "v1" "Nothing" "" "a") (first (lookup "v1" "Namespace" "" "").items).kind (len uuidv4)'
    await user.deploy_files(chart(a=config_map_template(as_helm)))
    await until_rendered_text(user, "map[] Namespace 36")  # a UUID has 36 characters
    await user.remove()
    await user.delete("ConfigMap", "other")


SCENARIOS = {"capabilities": capabilities_come_from_cluster, "lookups": lookups}
