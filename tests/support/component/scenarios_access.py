"""Scenarios about ServiceAccounts and remote clusters. They run on any API server.

Objects such as `cs85` are named after the number of their scenario in tests/component/scenarios.md.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from hooks.component.names import KEY_SECRET, NAMESPACE
from tests.support.component.app import AppUser, manifest
from tests.support.component.scenarios_rendering import until_rendered_text
from tests.support.component.user import User, config_map, crd_manifest, custom_object, secret
from tests.support.rbac import binding, role, rule, username
from tests.support.rendering import chart, config_map_template

REMOTE = {"secretRef": {"name": "remote"}}
OWN_WRITES = {
    ("patch", "components", "default"),
    ("patch", "blueprintversions", "default"),
    ("delete", "blueprintversions", "default"),
    ("create", "leases", "default"),
    ("create", "events of app", "default"),
    ("create", f"namespaces {NAMESPACE}", ""),
    ("create", f"secrets {KEY_SECRET}", NAMESPACE),
    *((verb, "secrets component-release-app", "default") for verb in ("create", "update", "delete")),
}
"""Verb, `AuditEntry.subject` and Namespace of each write that the operator may make without impersonation."""
OWN_READS = {  # each `AuditEntry.subject` that it may read without impersonation
    "components",
    "blueprints",
    "blueprintversions",
    "leases",
    "namespaces default",
    "namespaces kube-system",
    f"secrets {KEY_SECRET}",
    "secrets component-release-app",
}


class AuditEntry(NamedTuple):
    """A request of the webhooks for a resource. `impersonated` is empty if they made it in their own name."""

    impersonated: str
    verb: str
    resource: str
    namespace: str
    name: str
    status: int

    @property
    def writes(self) -> bool:
        return self.verb not in ("get", "list")

    @property
    def subject(self) -> str:
        if self.resource == "events":
            return f"events of {self.name.rpartition('.')[0]}"
        return f"{self.resource} {self.name}" if self.resource in ("namespaces", "secrets") else self.resource


class AuditedUser(NamedTuple):
    user: AppUser
    audit: Callable[[], list[AuditEntry]]
    """Returns the requests to the Component's own cluster since the start of the scenario."""


async def _allow_config_maps(user: User, account: str) -> None:
    await user.apply(role(account, "default", rule("configmaps")), binding(account, "default"))


async def _revoke(user: User, account: str) -> None:
    """Waits until the API server, which caches roles, refuses the account."""

    async def refused() -> bool:
        headers = {"Impersonate-User": username(account)}
        return (await user.client.get("/api/v1/namespaces/default/configmaps", headers=headers)).status_code == 403

    await user.delete("RoleBinding", account)
    await user.delete("Role", account)
    await user.until(refused)


def _refusal(account: str, what: str = "") -> str:
    return f'is forbidden: User "{username(account)}" cannot {what}'


async def permissions_are_granted_and_revoked(audited: AuditedUser) -> None:
    """Both the rollout and the deletion wait until the ServiceAccount has the permissions."""
    user = audited.user
    await user.deploy(config_map("cs85"), serviceAccountName="cs85")
    await user.until_status("Error/Error", _refusal("cs85"))
    assert await user.get("ConfigMap", "cs85") is None
    await _allow_config_maps(user, "cs85")
    await user.until_ready()

    await _revoke(user, "cs85")
    await user.delete("Component", "app")
    await user.until_status("Error/Error", _refusal("cs85"))
    await user.live("ConfigMap", "cs85")  # fails if it is gone
    await _allow_config_maps(user, "cs85")
    await user.until_gone("Component", "app")
    assert await user.get("ConfigMap", "cs85") is None
    await _revoke(user, "cs85")


async def only_config_maps(audited: AuditedUser) -> None:
    """An account for ConfigMaps writes nothing else. In the second half it may read all, so only writes fail."""
    user, own = audited.user, config_map_template("len uuidv4")  # a random function needs the operator's key
    await _allow_config_maps(user, "narrow")
    await user.install(own, serviceAccountName="narrow")
    for function in ("lookup", "localLookup"):
        await user.set_manifests(config_map_template(f'{function} "v1" "Secret" "default" "{function.lower()}"'))
        await user.until_status("Error", f'secrets "{function.lower()}" {_refusal("narrow", "get")}')
    await user.deploy_files(
        chart(a=config_map_template('lookup "v1" "Secret" "default" "helm"')), serviceAccountName="narrow"
    )
    await user.until_status("Error", f'secrets "helm" {_refusal("narrow", "get")}')

    await user.apply(role("narrow", "", rule("*", "get list", "*")), binding("narrow", "", "narrow"))
    for more, refused in (
        (manifest("Secret", "narrow"), 'patch resource "secrets"'),
        (config_map("narrow", namespace="kube-system"), 'patch resource "configmaps"'),
        (config_map("narrow", namespace="narrow"), 'create resource "namespaces"'),
        (manifest("Namespace", "narrow"), 'patch resource "namespaces"'),
        (crd_manifest("narrow.example"), 'patch resource "customresourcedefinitions"'),
    ):
        await user.set_manifests(own, more)
        await user.until_status("Error", _refusal("narrow", refused))
    await user.set_manifests(config_map_template('"changed"'))
    await until_rendered_text(user, "changed")
    await user.remove()
    assert await user.get("Namespace", "narrow") is None

    _check_audit(audited.audit())
    await user.delete("ClusterRoleBinding", "narrow")
    await user.delete("ClusterRole", "narrow")
    await _revoke(user, "narrow")


def _check_audit(requests: list[AuditEntry]) -> None:
    assert {request.impersonated for request in requests} == {"", username("narrow")}
    accepted = (request for request in requests if request.impersonated and request.writes and request.status < 300)
    done = {(request.verb, request.resource, request.namespace, request.name) for request in accepted}
    assert done == {(verb, "configmaps", "default", "shown") for verb in ("patch", "delete")}, done
    written = {
        (request.verb, request.subject, request.namespace)
        for request in requests
        if not request.impersonated and request.writes
    }
    assert written <= OWN_WRITES, written - OWN_WRITES
    read = {request.subject for request in requests if not request.impersonated and not request.writes}
    assert read <= OWN_READS, read - OWN_READS


async def default_account(audited: AuditedUser) -> None:
    """The default ServiceAccount applies if `serviceAccountName` is missing or empty."""
    user = audited.user
    await user.restart_hooks(default_service_account="nobody")
    await _allow_config_maps(user, "cs86")
    for spec in ({}, {"serviceAccountName": ""}):
        await user.deploy(config_map("cs86"), **spec)
        await user.until_status("Error", _refusal("nobody"))
    await user.deploy(config_map("cs86"), serviceAccountName="cs86")
    await user.until_status("Ready")
    await user.remove()
    await _revoke(user, "cs86")


async def objects_in_a_remote_cluster(audited: AuditedUser, remote: User, kubeconfig: str) -> None:
    """The kubeconfig's identity is used, not a ServiceAccount. The source and values come from the local cluster."""
    user, group = audited.user, "cs87.example"
    await user.restart_hooks(default_service_account="nobody")
    await user.install_crd(crd_manifest(group, "Far"))
    await user.until_served("Far")
    await user.apply(
        secret("remote", value=kubeconfig), secret("cs87", values="of: home"), custom_object(group, "a", "Far")
    )
    await remote.apply(secret("cs87", values="of: remote"))
    manifests = config_map_template(".of"), config_map("cs87", namespace="cs87"), crd_manifest(group, "Far")
    await user.install(*manifests, kubeConfig=REMOTE, valuesFrom=[{"name": "cs87"}], serviceAccountName="neither")
    assert (await remote.live("ConfigMap", "shown"))["data"] == {"text": "home"}
    await remote.live("ConfigMap", "cs87", namespace="cs87")  # fails if it is missing
    assert (await user.status())["clusterID"] == (await remote.live("Namespace", "kube-system"))["metadata"]["uid"]

    await remote.until_served("Far")
    await remote.apply(custom_object(group, "b", "Far"))
    await user.delete("Component", "app")
    await user.until_status("Deleting/DeletionBlocked", "Far default/b does not belong to this Component")
    await remote.delete("Far", "b")
    await user.until_gone("Component", "app")
    assert await remote.get("ConfigMap", "shown") is None
    assert await remote.get("CustomResourceDefinition", f"fars.{group}") is None
    local_requests = {
        (item.verb, item.subject, item.namespace) for item in audited.audit() if item.writes or item.impersonated
    }
    assert local_requests <= OWN_WRITES, local_requests - OWN_WRITES
    for kind, name in (("Secret", "remote"), ("Secret", "cs87"), ("CustomResourceDefinition", f"fars.{group}")):
        await user.delete_and_wait(kind, name)


async def lookups_in_two_clusters(audited: AuditedUser, remote: User, kubeconfig: str) -> None:
    """`localLookup` reads the Component's own cluster, with the permissions of the ServiceAccount."""
    user, text = audited.user, '({} "v1" "ConfigMap" "default" "cs38").data.text'
    await user.apply(secret("remote", value=kubeconfig), config_map("cs38", text="home"))
    await remote.apply(config_map("cs38", text="remote"))
    spec = {"kubeConfig": REMOTE, "serviceAccountName": "cs38"}
    await user.deploy(config_map_template(f"cat {text.format('lookup')} {text.format('localLookup')}"), **spec)
    await user.until_status("Error", _refusal("cs38", 'get resource "configmaps"'))
    await _allow_config_maps(user, "cs38")
    await user.until_ready()
    assert (await remote.live("ConfigMap", "shown"))["data"] == {"text": "remote home"}
    await user.deploy_files(chart(a=config_map_template(text.format("lookup"))), **spec)
    await user.until_ready(revision=2)
    assert (await remote.live("ConfigMap", "shown"))["data"] == {"text": "remote"}
    await user.remove()
    await user.delete("Secret", "remote")
    await user.delete("ConfigMap", "cs38")
    await _revoke(user, "cs38")


SCENARIOS = {
    scenario.__name__: scenario for scenario in (permissions_are_granted_and_revoked, only_config_maps, default_account)
}
"""The scenarios that need only one cluster."""
