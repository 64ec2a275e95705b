"""Says how far the Components of different teams are separated, and what remains open.

`doctor` and `install` describe the cluster, and `install --export` describes its manifests, all with `describe_teams`.
"""

from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from pydantic.alias_generators import to_snake

from hooks.cli.connection.cluster import ApiClient, meta, path_name
from hooks.cli.inspection import remedies
from hooks.cli.inspection.finding import Finding, not_checked, ok, warn
from hooks.cli.inspection.permissions import Permission, review_access
from hooks.cli.installation.operators import CHARTS
from hooks.cli.installation.setup import InstallMethod, OperatorSetup, Step
from hooks.cli.installation.setup.steps import as_list
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure
from hooks.common.text import list_first
from hooks.component.model.names import GROUP
from hooks.component.settings import Settings
from hooks.component.sources.untrusted_http import ANY_URL

TOPIC = "teams"
GUIDE = "docs/operate/teams-components.md"
_QUOTA = f"count/components.{GROUP}"
_GROUPS_OF_ALL = frozenset({"system:serviceaccounts", "system:authenticated"})
_USER_ROLES = ("view", "edit", "admin", "cluster-admin")
RBAC_API = "/apis/rbac.authorization.k8s.io/v1"
_COLLECTIONS = (f"{RBAC_API}/rolebindings", f"{RBAC_API}/clusterrolebindings", "/api/v1/resourcequotas")


class TeamOption(NamedTuple):
    """A value below `options` of the chart that closes one way from a team's Components to other teams."""

    name: str
    closed: bool | list[str]
    feature: str
    """What a Component may do while the option is open."""
    is_open: Callable[[Settings], bool]
    is_used_by: Callable[[Raw], bool]

    @property
    def setting(self) -> dict[str, str]:
        """The setting that closes it, with the value as `--set` takes it."""
        return {
            to_snake(self.name).replace("_", "-"): as_list(self.closed) if isinstance(self.closed, list) else "false"
        }


def _leaves_namespace(component: Raw, references: Sequence[Raw]) -> bool:
    return any(dig(item, "namespace") not in (None, "", meta(component).get("namespace")) for item in references)


TEAM_OPTIONS = (
    TeamOption(
        "crossNamespaceSources",
        False,
        "read sources in other Namespaces",
        lambda settings: settings.cross_namespace_sources,
        lambda item: _leaves_namespace(item, list((dig(item, "spec", "sourceRef") or {}).values())),
    ),
    TeamOption(
        "crossNamespaceDependencies",
        False,
        "depend on Components in other Namespaces",
        lambda settings: settings.cross_namespace_dependencies,
        lambda item: _leaves_namespace(item, dig(item, "spec", "dependencies") or ()),
    ),
    TeamOption(
        "httpSources",
        ["none"],
        "use an arbitrary httpRepository",
        lambda settings: settings.http_sources == ANY_URL,
        lambda item: bool(dig(item, "spec", "sourceRef", "httpRepository")),
    ),
    TeamOption(
        "remoteClusters",
        False,
        "connect to other clusters",
        lambda settings: settings.remote_clusters,
        lambda item: bool(dig(item, "spec", "kubeConfig")),
    ),
)


class TeamSetup(NamedTuple):
    """What decides the separation of teams."""

    settings: Settings
    operator: tuple[str, str]
    """Namespace and name of the operator's ServiceAccount."""
    is_cluster_wide: bool
    """Whether the operator may impersonate the ServiceAccounts of all Namespaces."""
    objects: Sequence[Raw]
    """Bindings of roles, ResourceQuotas and Components. Others are ignored."""
    installation: OperatorSetup


class _OutsideAccess(NamedTuple):
    """A permission that a team's ServiceAccount has outside its Namespace."""

    text: str
    scope: str | None
    """The Namespace that has granted it to this team. None if it is for all Namespaces, or for all teams."""


async def check_teams(
    cluster: ApiClient,
    settings: Settings,
    operator: tuple[str, str],
    components: Sequence[Raw],
    installation: OperatorSetup,
) -> list[Finding]:
    """Reads the setup of a cluster, and describes it."""
    is_cluster_wide = await review_access(cluster, operator, Permission("", "serviceaccounts", "impersonate"))
    if not isinstance(is_cluster_wide, bool):
        return [not_checked("the separation of teams", is_cluster_wide)._replace(topic=TOPIC)]
    objects = [item | {"kind": "Component"} for item in components]
    for path in _COLLECTIONS if settings.default_service_account else ():
        listed = await cluster.list_items(path, slim=True)
        if isinstance(listed, KubeFailure):
            return [not_checked("the separation of teams", listed)._replace(topic=TOPIC)]
        objects += listed or ()
    return describe_teams(TeamSetup(settings, operator, is_cluster_wide, objects, installation))


def describe_teams(setup: TeamSetup) -> list[Finding]:
    """Returns what is in effect, and then what remains open. Access to a team without its consent is a warning."""
    return [finding._replace(topic=TOPIC) for finding in _describe(setup)]


def describe_metacontroller(namespace: str) -> Finding:
    text = (
        f"Whoever can create Pods in {namespace} has the permissions of Metacontroller, and can become a cluster "
        "administrator with them"
    )
    return ok(text)._replace(topic=TOPIC)


def advise_strict(installation: OperatorSetup) -> Step:
    if installation.method is InstallMethod.INSTALL:
        return remedies.TRY_STRICT.advise()
    return "to change that, use the strict values (docs/reference/strict.md)"


def _describe(setup: TeamSetup) -> Iterator[Finding]:
    if not setup.settings.default_service_account:
        rights = "the permissions of a cluster administrator" if setup.is_cluster_wide else "the operator's permissions"
        yield warn(f"Components are not restricted: anyone who can create a Component has {rights}", _restrict(setup))
        return
    teams = _find_teams(setup)
    place = f"only in {list_first(teams)}" if teams and not setup.is_cluster_wide else "in any Namespace"
    identity = f"the ServiceAccount {setup.settings.default_service_account}{_describe_roles(setup, teams)}"
    yield ok(f"Components are restricted: they run {place}, by default as {identity}")
    if setup.is_cluster_wide:
        text = f"Whoever can create Pods in {setup.operator[0]} can become a cluster administrator, like the operator"
        yield ok(text, _restrict(setup))
    open_options = [option for option in TEAM_OPTIONS if option.is_open(setup.settings)]
    if closed := [option.feature for option in TEAM_OPTIONS if option not in open_options]:
        has_exception = setup.settings.shared_sources and not setup.settings.cross_namespace_sources
        exception = ". The owner of a Flux source can share it with other Namespaces" if has_exception else ""
        yield ok(f"Components cannot {_join(closed, 'or')}{exception}")
    if open_options:
        features = _join([option.feature for option in open_options], "and")
        settings = {key: value for option in open_options for key, value in option.setting.items()}
        fix = setup.installation.change_settings("To forbid that if no Component needs it", settings)
        yield warn(f"Teams are not separated: Components can {features}", fix)
    yield from _describe_open(setup, teams)


def _restrict(setup: TeamSetup) -> Step:
    """Only `install` also creates the ServiceAccounts, without which the setting would stop all Components."""
    used = sorted({meta(item)["namespace"] for item in setup.objects if item.get("kind") == "Component"}) or ["default"]
    is_refused = {"kube-system", setup.operator[0], *(chart.namespace for chart in CHARTS.values())} & set(used)
    if setup.installation.method is not InstallMethod.INSTALL or is_refused:
        return f"to restrict them, follow {GUIDE}"
    flags = tuple(word for namespace in used for word in ("--restrict-to", namespace))
    return remedies.RESTRICT.advise(namespaces=list_first(used), flags=flags)


def _describe_open(setup: TeamSetup, teams: list[str]) -> Iterator[Finding]:
    """Yields what no setting of the operator closes."""
    yield ok("Still open: a Component can use every ServiceAccount and Secret of its own Namespace")
    privileged = {None, "kube-system", setup.operator[0], *(chart.namespace for chart in CHARTS.values())}
    outside = sorted(set(_permissions_outside(setup.objects, teams)), key=lambda item: item.text)
    if granted := [item.text for item in outside if item.scope not in privileged]:
        text = f"Other Namespaces have granted permissions to ServiceAccounts of teams: {list_first(granted)}"
        yield ok(f"{text}. Everybody with the role edit in the Namespace of such an account has them too")
    if unsafe := [item.text for item in outside if item.scope in privileged]:
        text = f"Still open: Components can use ServiceAccounts with permissions elsewhere: {list_first(unsafe)}"
        yield warn(text, "delete these bindings, unless the team is meant to have them")
    limited = {meta(item).get("namespace") for item in setup.objects if _QUOTA in (dig(item, "spec", "hard") or ())}
    if unlimited := [team for team in teams if team not in limited]:
        text = f"Still open: no quota limits the number of Components in {list_first(unlimited)}"
        yield ok(text, remedies.ADD_QUOTA.advise(namespace=unlimited[0], resource=_QUOTA))


def _find_teams(setup: TeamSetup) -> list[str]:
    """Returns the Namespaces in which the operator has the role for Components, or else those that seem to be used."""
    bindings = [item for item in setup.objects if "roleRef" in item and meta(item).get("namespace")]
    if setup.is_cluster_wide:
        found = [item for item in bindings if _binds_default_account(setup, item)]
        found += [item for item in setup.objects if item.get("kind") == "Component"]
    else:
        own = (item for item in bindings if setup.operator in accounts_of(item))
        found = [item for item in own if item["roleRef"]["name"].endswith("-components")]
    return sorted({meta(item)["namespace"] for item in found})


def _describe_roles(setup: TeamSetup, teams: list[str]) -> str:
    """Names the roles that the default ServiceAccount has in its own Namespace."""
    roles: dict[str, set[str]] = {team: set() for team in teams}
    for item in (item for item in setup.objects if _binds_default_account(setup, item)):
        roles.get(meta(item)["namespace"], set()).add(item["roleRef"]["name"])
    groups: dict[str, list[str]] = {}
    for team, names in roles.items():
        text = f"the role{'s' * (len(names) > 1)} {_join(sorted(names), 'and')}" if names else "no role"
        groups.setdefault(text, []).append(team)
    if len(groups) == 1:
        return f", which has {next(iter(groups))} in its Namespace"
    parts = [f"{text} in {list_first(names)}" for text, names in groups.items()]
    return f", which has {'; '.join(parts)}" if parts else ""


def _binds_default_account(setup: TeamSetup, item: Raw) -> bool:
    return (meta(item).get("namespace"), setup.settings.default_service_account) in accounts_of(item)


def _permissions_outside(objects: Sequence[Raw], teams: list[str]) -> Iterator[_OutsideAccess]:
    for item in objects:
        scope = meta(item).get("namespace")
        binding = f"{'' if scope else 'Cluster'}RoleBinding {path_name(item)}"
        for namespace, name in accounts_of(item):
            if namespace in teams and namespace != scope:
                yield _OutsideAccess(f"{namespace}/{name} ({binding})", scope)
        groups = {subject["name"] for subject in item.get("subjects") or () if subject["kind"] == "Group"}
        # Every cluster grants these groups some harmless roles of its own.
        if groups & _GROUPS_OF_ALL and item["roleRef"]["name"] in _USER_ROLES and set(teams) - {scope}:
            yield _OutsideAccess(f"all ({binding})", None)


def accounts_of(binding: Raw) -> list[tuple[str, str]]:
    """Returns the ServiceAccounts that a binding names in any way. The name is `*` for all those of a Namespace."""
    found = []
    for subject in binding.get("subjects") or ():
        match subject["kind"], subject["name"].split(":"):
            case "ServiceAccount", [name]:
                found.append((subject.get("namespace") or meta(binding).get("namespace", ""), name))
            case "User", ["system", "serviceaccount", namespace, name]:
                found.append((namespace, name))
            case "Group", ["system", "serviceaccounts", namespace]:
                found.append((namespace, "*"))
    return found


def _join(words: Sequence[str], conjunction: str) -> str:
    return f"{', '.join(words[:-1])} {conjunction} {words[-1]}" if len(words) > 1 else "".join(words)
