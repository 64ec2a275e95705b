"""Says who can use the API key of the Aruba operator, and whether its users are separated by Namespace.

`doctor` and `install` describe the cluster, and `install --export` describes its manifests.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from hooks.aruba.model.phases import GROUP
from hooks.cli.connection.cluster import ApiClient, meta, path_name
from hooks.cli.inspection.finding import Finding, not_checked, ok, warn
from hooks.cli.inspection.settings_sources import SettingsSources
from hooks.cli.inspection.teams import RBAC_API, TOPIC, accounts_of, advise_strict
from hooks.cli.installation.missing_consents import find_stopped_cloud_objects
from hooks.cli.installation.setup import OperatorSetup
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure
from hooks.common.text import list_first

CLOUD_ROLE = "aruba-cloud-operator-edit"
"""The ClusterRole of the chart that may write cloud objects."""
_AGGREGATED = "rbac.authorization.k8s.io/aggregate-to-edit"
_KINDS = ("ClusterRole", "Role", "ClusterRoleBinding", "RoleBinding")
_CONSENTS = (
    ("reference-policy", ("granted",), "use its cloud objects, for example to open ports or to copy volumes"),
    ("adoption-scope", ("namespace", "none"), "adopt resources that have no object"),
    ("database-consent", ("true",), "reach all databases of a server that it shares"),
)
"""A setting, its values that require consent, and what another Namespace can do without them."""
_TENANT_CONSENT = ("tenant-policy", ("namespace",), "use the API key of its tenant")


class KeySetup(NamedTuple):
    """What decides who can use the API key."""

    settings: SettingsSources
    objects: Sequence[Raw]
    """Roles and their bindings. Others are ignored."""
    namespace: str
    """That of the operator."""
    installation: OperatorSetup


async def check_key_users(
    cluster: ApiClient, settings: SettingsSources, namespace: str, installation: OperatorSetup
) -> list[Finding]:
    objects = []
    for kind in _KINDS:
        listed = await cluster.list_items(f"{RBAC_API}/{kind.lower()}s", slim=True)
        if isinstance(listed, KubeFailure):
            return [not_checked("who can use the API key", listed)._replace(topic=TOPIC)]
        objects += [item | {"kind": kind} for item in listed or ()]
    return describe_key_users(KeySetup(settings, objects, namespace, installation))


async def check_tenant_lists(cluster: ApiClient, settings: SettingsSources) -> list[Finding]:
    """Lists the objects that the separation of tenants would stop, in a cluster that already separates its teams.

    An upgrade of a strict installation can begin that separation, and a GitOps tool makes no check before it.
    """
    separates_teams = any(settings.value(key) in values for key, values, _ in _CONSENTS)
    if not separates_teams or settings.value("vault-enabled") != "true" or settings.value("tenant-policy"):
        return []
    try:
        stopped = await find_stopped_cloud_objects(cluster, {"tenant-policy": "namespace"})
    except CommandError as error:
        return [warn(f"the tenants of the Namespaces not checked: {error}")]
    return [
        warn(f"With tenant-policy: namespace, these objects would stop, because {cause}: {', '.join(names)}", step)
        for names, cause, step in stopped
    ]


def describe_key_users(setup: KeySetup) -> list[Finding]:
    return [finding._replace(topic=TOPIC) for finding in (*_describe_users(setup), *_describe_consent(setup))]


def _describe_users(setup: KeySetup) -> Iterator[Finding]:
    """Yields one finding for each subject of a binding, so that the list is complete however long it is."""
    roles = [item for item in setup.objects if item["kind"] in ("ClusterRole", "Role") and _creates_cloud_objects(item)]
    if any(dig(role, "metadata", "labels", _AGGREGATED) == "true" for role in roles):
        text = "Everybody who has the role edit or admin in any Namespace can use the API key, through cloud objects"
        yield warn(text, advise_strict(setup.installation))
        return
    administrators = f"cluster administrators, and whoever can read Secrets or create Pods in {setup.namespace}"
    yield ok(f"The API key can be used by {administrators}")
    for binding in sorted((item for item in setup.objects if _binds_any(item, roles)), key=path_name):
        for user in _describe_subjects(binding):
            yield ok(f"The API key can also be used by {user} ({binding['kind']} {path_name(binding)})")


def _describe_subjects(binding: Raw) -> Iterator[str]:
    for subject in binding.get("subjects") or ():
        if accounts := accounts_of(binding | {"subjects": [subject]}):
            namespace, name = accounts[0]
            account = "any ServiceAccount" if name == "*" else f"the ServiceAccount {name}"
            yield f"everybody with the role edit in {namespace}, as {account}"
        else:
            yield f"the {subject['kind'].lower()} {subject['name']}"


def _creates_cloud_objects(role: Raw) -> bool:
    """Ignores rules for all groups, whose holders are administrators. The operator's own role creates only copies."""
    is_own = str(meta(role).get("name")).endswith(("-hooks", "-metacontroller"))
    rules = (rule for rule in role.get("rules") or () if GROUP in rule.get("apiGroups", ()))
    return not is_own and any({"create", "*"} & set(rule["verbs"]) for rule in rules)


def _binds_any(item: Raw, roles: Sequence[Raw]) -> bool:
    bound = (dig(item, "roleRef", "kind"), dig(item, "roleRef", "name"))
    in_scope = (role for role in roles if meta(role).get("namespace") in (None, meta(item).get("namespace")))
    return any((role["kind"], meta(role)["name"]) == bound for role in in_scope)


def _describe_consent(setup: KeySetup) -> Iterator[Finding]:
    settings = setup.settings
    consents = (*_CONSENTS, *[_TENANT_CONSENT] * (settings.value("vault-enabled") == "true"))
    if unread := [key for key, _, _ in consents if key in settings.unreadable]:
        yield warn(f"the separation of cloud objects not checked: cannot read {list_first(unread)}")
    elif lacking := [consent for consent in consents if settings.value(consent[0]) not in consent[1]]:
        actions = "; ".join(action for _, _, action in lacking)
        fix = setup.installation.change_settings("To require consent", {key: values[0] for key, values, _ in lacking})
        yield warn(f"Without the consent of a Namespace, others can: {actions} (docs/operate/teams-cloud.md)", fix)
    else:
        yield ok("Cloud objects cannot use those of another Namespace without its consent")
