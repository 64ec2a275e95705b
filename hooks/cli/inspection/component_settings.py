"""Reads the settings with which the Component operator is installed, for `doctor` and the previews."""

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.connection.published_settings import read_published_settings
from hooks.cli.inspection.finding import Finding, fail, ok, skip, warn
from hooks.cli.inspection.settings_sources import read_sources
from hooks.cli.installation.setup import InstallMethod, OperatorSetup
from hooks.cli.installation.setup.detection import runs_local_mode
from hooks.cli.installation.workloads import Workload, list_workloads
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.common.text import list_first
from hooks.component.names import NAMESPACE
from hooks.component.settings import Settings

_ASSUMES_DEFAULTS = (
    "This preview assumes the defaults. If you changed a setting, pass it as a variable, "
    "such as COMPONENT_DEFAULT_SERVICE_ACCOUNT"
)


async def check_settings(cluster: CommandClient, setup: OperatorSetup) -> tuple[Settings | None, list[Finding]]:
    """Returns the operator's settings if they are readable and valid, and findings about them."""
    if setup.method is InstallMethod.LOCAL and setup.workload is None:
        return None, [skip("settings not checked: local mode uses its own settings")]
    if (workload := setup.workload) is None:
        text = "settings not checked: the operator's Deployment was not found"
        return None, [warn(text, "ignore this if the operator runs outside the cluster")]
    sources, findings = await read_sources(cluster, workload.namespace, workload, Settings.PREFIX, ())
    assert sources is not None, "a workload without settings has the defaults"
    # A mounted file such as ca.crt is no setting.
    config, secret = ({key: data[key] for key in data if "." not in key} for data in (sources.config, sources.secret))
    loaded = Settings.load(config, secret, sources.environ)
    findings += [
        fail(f"settings of {workload}: {text}", f"correct it in {setup.settings_place}") for text in loaded.faults
    ]
    findings += [
        warn(f"settings of {workload}: {text}", f"remove it or correct its name in {setup.settings_place}")
        for text in loaded.warnings
    ]
    if loaded.settings and loaded.settings.mode == "observe":
        fix = setup.change_settings("To apply Components when you are ready", {"mode": "manage"})
        findings.append(warn("the setting mode is observe: nothing is applied", fix))
    return loaded.settings, findings or [ok(f"settings of {workload} are valid")]


async def read_installed_settings(cluster: CommandClient) -> tuple[dict[str, str], list[str]]:
    """Returns the settings as environment variables, and notes about those that stay unknown."""
    try:
        workloads, is_refused = await list_workloads(cluster), False
    except RequestFailed:
        workloads, is_refused = None, True
    if workloads is None:
        if (published := await read_published_settings(cluster)) is not None:
            known = {name: value for name, value in published.items() if value is not None}
            return known, _note_unreadable(sorted(published.keys() - known.keys()))
        deployments = await if_readable(cluster.list_items(f"/apis/apps/v1/namespaces/{NAMESPACE}/deployments"))
        workloads = [Workload("Deployment", item) for item in deployments or ()]
    servers = [workload for workload in workloads if serves_components(workload)]
    if not servers and await runs_local_mode(cluster):
        return {}, []  # the file `env` of local mode exports its settings
    if len(servers) != 1:
        missing = "you cannot read its Deployment" if is_refused else "its Deployment was not found"
        cause = f"it has {len(servers)} Deployments" if servers else missing
        return {}, [f"cannot read the settings of the Component operator, because {cause}. {_ASSUMES_DEFAULTS}"]
    sources, _ = await read_sources(cluster, servers[0].namespace, servers[0], Settings.PREFIX, ())
    assert sources is not None, "a workload without settings has the defaults"
    files = {Settings.variable(key.removeprefix(Settings.PREFIX)): text for key, text in sources.config.items()}
    unreadable = list(sources.unread_config_maps)
    public = [field.name for field in Settings.all_fields() if field.repr]
    unreadable += [name for name in public if name.replace("_", "-") in sources.unreadable]
    return {**sources.environ, **files}, _note_unreadable(unreadable)


def _note_unreadable(names: list[str]) -> list[str]:
    if not names:
        return []
    return [f"cannot read some settings of the Component operator: {list_first(names)}. {_ASSUMES_DEFAULTS}"]


def serves_components(workload: Workload) -> bool:
    args = (str(arg) for spec in workload.containers for part in ("command", "args") for arg in spec.get(part) or ())
    return "--operator component" in " ".join(args).replace("=", " ")
