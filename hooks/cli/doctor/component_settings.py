"""Reads the settings with which the Component operator is installed, for `doctor` and `plan`."""

from __future__ import annotations

from hooks.cli.doctor.finding import Finding, fail, ok, warn
from hooks.cli.doctor.settings_sources import read_sources
from hooks.cli.shared.cluster import Cluster
from hooks.cli.shared.workloads import Workload, workloads
from hooks.component.names import NAMESPACE
from hooks.component.settings import Settings
from hooks.meta.text import some_of


async def check_settings(cluster: Cluster, workload: Workload | None) -> tuple[Settings | None, list[Finding]]:
    """Returns the settings of the hooks if they are known and valid."""
    if workload is None:
        return None, [warn("settings not checked: the Deployment of the hooks was not found", "see above")]
    found, findings = await read_sources(cluster, workload.namespace, workload, Settings.PREFIX, ())
    assert found is not None, "a workload without settings has the defaults"
    # A mounted file such as ca.crt is no setting.
    config, secret = ({key: one[key] for key in one if "." not in key} for one in (found.config, found.secret))
    loaded = Settings.load(config, secret, found.environ)
    findings += [fail(f"settings of {workload}: {text}", "correct it") for text in loaded.faults]
    findings += [warn(f"settings of {workload}: {text}", "remove it or correct its name") for text in loaded.warnings]
    if loaded.settings and loaded.settings.mode == "observe":
        findings.append(warn("the setting mode is observe: nothing is applied", "set it to manage when you are ready"))
    return loaded.settings, findings or [ok(f"settings of {workload} are valid")]


async def installed_settings(cluster: Cluster) -> tuple[dict[str, str], list[str]]:
    """Returns the settings as environment variables, and notes about those that stay unknown."""
    running = await workloads(cluster)
    if not isinstance(running, list):
        usual = await cluster.items(f"/apis/apps/v1/namespaces/{NAMESPACE}/deployments")
        running = [Workload("Deployment", one) for one in usual] if isinstance(usual, list) else []
    hooks = [one for one in running if _serves_components(one)]
    advice = "Name them in variables such as COMPONENT_DEFAULT_SERVICE_ACCOUNT, or the defaults count"
    if len(hooks) != 1:
        return {}, [f"the operator's settings are unknown: you see {len(hooks) or 'no'} Deployments of it. {advice}"]
    found, findings = await read_sources(cluster, hooks[0].namespace, hooks[0], Settings.PREFIX, ())
    assert found is not None, "a workload without settings has the defaults"
    files = {Settings.variable(key.removeprefix(Settings.PREFIX)): text for key, text in found.config.items() if text}
    unread = [one.what for one in findings if one.what.startswith("ConfigMap")]
    unread += [one.name for one in Settings.all_fields() if one.repr and one.name.replace("_", "-") in found.hidden]
    notes = [f"some settings of the operator are unknown: {some_of(unread)}. {advice}"] if unread else []
    return {**found.environ, **files}, notes


def _serves_components(workload: Workload) -> bool:
    words = (str(word) for one in workload.containers for part in ("command", "args") for word in one.get(part) or ())
    return "--operator component" in " ".join(words).replace("=", " ")
