"""The checks of `doctor` for the Component operator."""

from __future__ import annotations

from base64 import b64decode
from collections.abc import AsyncIterator, Iterator

from hooks.cli.doctor.component_objects import components, sap_operator
from hooks.cli.doctor.component_settings import check_settings
from hooks.cli.doctor.expected import Expected
from hooks.cli.doctor.finding import Finding, fail, not_checked, ok, warn
from hooks.cli.doctor.installation import Installation, installation
from hooks.cli.doctor.rights import Right, needed, review, rights
from hooks.cli.shared.cluster import Cluster, at, meta, path_name
from hooks.component.engine.observe.requests import side_by_side
from hooks.component.manifests import crds
from hooks.component.manifests.rights import metacontroller_rights, narrow_rules
from hooks.component.model.names import API_VERSION, OBJECT_NAME
from hooks.component.names import KEY_SECRET, operator_names
from hooks.component.settings import Settings
from hooks.http import AsyncClient
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import some_of


async def examine(cluster: Cluster, direct: AsyncClient, namespace: str = "") -> AsyncIterator[Finding]:
    """Runs all checks. `direct` sends requests to URLs outside the cluster's API."""
    expected = Expected(operator_names(), crds(), "component-operator/")
    findings, found = await installation(cluster, direct, expected, namespace)
    for finding in findings:
        yield finding
    if found is None:
        return
    known, findings = await check_settings(cluster, found.workload)
    settings = known or Settings(namespace=found.namespace)
    with cluster.progress.shown():
        listed = await cluster.items(f"/apis/{API_VERSION}/components", slim=True)
    items = listed if isinstance(listed, list) else []
    findings += await _own_rights(cluster, found, settings)
    if found.account:
        findings += await _impersonation(cluster, found.account, items, settings.default_service_account)
        findings += (
            await _without_account(cluster, found.account, items) if known and not known.default_service_account else ()
        )
    findings.append(await _key(cluster, settings.namespace))
    findings += sap_operator(found.workloads, items, bool(found.called.bases) and settings.mode == "manage")
    findings += (
        [not_checked("Components", listed)] if isinstance(listed, KubeFailure) else components(items, cluster.now())
    )
    for finding in (*findings, *found.check_pace({"Component": len(items)})):
        yield finding


async def _own_rights(cluster: Cluster, found: Installation, settings: Settings) -> list[Finding]:
    """Checks the least that the hooks need, and that Metacontroller may watch what they ask it to."""
    names = found.expected.names
    rules = narrow_rules(names)
    roles: list[Raw] = [
        {"rules": rules["cluster"]},
        {"rules": rules["key"], "metadata": {"namespace": settings.namespace}},
    ]
    findings = await found.check_rights(cluster, needed(roles), needed(metacontroller_rights(names)))
    if found.engine and settings.watched:
        account, who = (found.engine.namespace, found.engine.account), "Metacontroller, for the setting watched,"
        fix = "add them to its ClusterRole, or shorten the setting: until then, no Component is reconciled"
        findings += await rights(cluster, who, account, list(_to_watch(settings)), fix)
    return findings


def _to_watch(settings: Settings) -> Iterator[Right]:
    for name in settings.watched:
        plural, _, group = name.partition(".")
        yield from (Right(group, plural, verb) for verb in ("list", "watch"))


async def _impersonation(cluster: Cluster, hooks: tuple[str, str], items: list[Raw], default: str) -> list[Finding]:
    """Checks the ServiceAccounts that Components use in this cluster."""
    local = [one for one in items if not at(one, "spec", "kubeConfig")]
    named = {(meta(one)["namespace"], at(one, "spec", "serviceAccountName") or default) for one in local}
    accounts = sorted(one for one in named if OBJECT_NAME.fullmatch(one[1]))
    if not accounts:
        return []
    wanted = [Right("", "serviceaccounts", "impersonate", name, namespace) for namespace, name in accounts]
    fix = "add these Namespaces to rbac.namespaces of the chart (docs/how-to/component-rights.md)"
    findings = await rights(cluster, "the hooks, to act for Components,", hooks, wanted, fix)
    live = await side_by_side(cluster.get("/api/v1/namespaces/{}/serviceaccounts/{}".format(*one)) for one in accounts)
    if absent := ["/".join(one) for one, raw in zip(accounts, live, strict=True) if raw is None]:
        what = f"Components use ServiceAccounts that do not exist: {some_of(absent)}"
        findings.append(warn(what, "create them with their roles, or correct spec.serviceAccountName"))
    return findings


async def _without_account(cluster: Cluster, hooks: tuple[str, str], items: list[Raw]) -> list[Finding]:
    """Checks an installation without a default account, in which Components can use the rights of the hooks."""
    fix = "set default-service-account (docs/how-to/component-rights.md)"
    almighty = await review(cluster, hooks, Right("*", "*", "*"))
    if almighty is True:
        return [warn("everybody who may create a Component has all rights in the cluster", fix)]
    bare = [
        path_name(one) for one in items if not any(at(one, "spec", f) for f in ("serviceAccountName", "kubeConfig"))
    ]
    what = f"Components without a ServiceAccount have only the limited rights of the hooks: {some_of(bare)}"
    return [warn(what, fix)] if bare and almighty is False else []


async def _key(cluster: Cluster, namespace: str) -> Finding:
    name = f"Secret {namespace}/{KEY_SECRET}"
    raw = await cluster.get(f"/api/v1/namespaces/{namespace}/secrets/{KEY_SECRET}")
    if isinstance(raw, KubeFailure):
        return not_checked(name, raw)
    if raw is None:
        fix = "nothing to do if no template has used one yet; otherwise restore it, or their Components stop"
        return warn(f"{name} with the key for random functions does not exist", fix)
    if len(b64decode(at(raw, "data", "key") or "")) < 32:
        return fail(f"{name} has less than 32 bytes in its key `key`", "restore it from a backup")
    return ok(f"{name} has the key for random functions")
