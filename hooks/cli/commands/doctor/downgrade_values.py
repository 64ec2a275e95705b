"""Finds the restrictions and other values that an older version would drop, by the schema of its chart.

A value that the older chart refuses must be removed before the downgrade, and no later upgrade restores it.
"""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

from pydantic.alias_generators import to_camel

from hooks.cli.connection.cluster import CRD_API, CommandClient
from hooks.cli.inspection.finding import Finding, fail, ok, warn
from hooks.cli.inspection.protections import ValuePair, as_text, find_dropped_protections
from hooks.cli.inspection.settings_sources import GO_OPERATOR_NAMES, read_sources
from hooks.cli.installation.operators import OperatorChart, import_operator_module
from hooks.cli.installation.recorded_restrictions import recorded_restrictions
from hooks.cli.installation.setup import OperatorSetup, find_setup
from hooks.cli.installation.setup.detection import find_webhooks_workload
from hooks.cli.installation.workloads import list_workloads
from hooks.cli.objects.consents import is_waiting
from hooks.cli.objects.object_client import CommandError, require
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.parsing.documents import merge_values, read_map
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import read_file
from hooks.common.text import list_first

ValuePath = tuple[str, ...]

_SCHEMA = "values.schema.json"


async def check_dropped_values(cluster: CommandClient, chart: OperatorChart, checkout: Path) -> list[Finding]:
    """Returns a failure for each value that differs from its default, and that the older chart does not accept."""
    subject = f"the restrictions of the {chart.title}"
    try:
        older = _read_chart_file(checkout / "helm" / chart.name, _SCHEMA)
    except InvalidFileError:
        text = f"{subject} not checked: cannot read helm/{chart.name}/{_SCHEMA} in --back-to"
        return [warn(text, "specify the whole checkout of the older version")]
    setup = await find_setup(cluster, chart)
    try:
        values = await _read_values(cluster, setup)
    except (CommandError, ValueError) as error:
        return [warn(f"{subject} not checked: {error}")]
    findings = list(_check_values(chart, values, older))
    findings += await _check_held_objects(cluster, chart, values, older)
    return findings or [ok(f"the older version keeps {subject}")]


def _check_values(chart: OperatorChart, values: Raw, older: Raw) -> Iterator[Finding]:
    defaults = merge_values(_read_chart_file(chart.folder, "values.yaml"), _default_settings(chart))
    for path, value in _leaves(values):
        is_default = as_text(value) == as_text(dig(defaults, *path))
        if is_default or _accepts(older, path, value):
            continue
        choices = dig(_find_schema(older, path), "enum")
        step = f"choose one of {', '.join(map(as_text, choices))}" if choices else "remove it if you can do without it"
        text = f"going back drops {_describe(path, value)}, because the older chart does not accept it"
        yield fail(text, f"{step}, and set it again after the next upgrade (docs/operate/upgrade.md)")


async def _check_held_objects(cluster: CommandClient, chart: OperatorChart, values: Raw, older: Raw) -> list[Finding]:
    """Names the objects that a dropped value holds back. `check_downgrade` names those that ask for a confirmation."""
    kept = {
        section: {name: value for name, value in found.items() if _accepts(older, (section, name), value)}
        for section, found in values.items()
        if isinstance(found, dict)
    }
    try:
        dropped = await find_dropped_protections(cluster, chart, ValuePair(values, kept))
    except CommandError as error:
        return [fail(str(error), "repeat the command as a cluster administrator")]
    findings: list[Finding] = []
    for value, objects, guards_data in dropped:
        names = [str(obj.key) for obj in objects if not is_waiting(obj)]
        if guards_data:
            step = "confirm the deletion first, or keep its data (docs/operate/deletion.md)"
            findings += (fail(f"{name}: only the value {value} keeps its data", step) for name in names)
        elif names:
            findings.append(warn(f"without {value}, nothing holds back {list_first(names)}"))
    return findings


async def _read_values(cluster: CommandClient, setup: OperatorSetup) -> Raw:
    """Returns the values in effect. Without a Helm release, these are the settings and the recorded restrictions."""
    path = f"{CRD_API}/customresourcedefinitions/{setup.chart.main_kind}"
    crd = await require(cluster.get_path(path), f"cannot read the CRD {setup.chart.main_kind}")
    # A chart that does not install the CRDs leaves the record of an earlier release unchanged.
    is_outdated = setup.release is not None and not setup.manages_crds
    recorded = {} if is_outdated else recorded_restrictions(crd) or {}
    values = merge_values(recorded, await _read_settings(cluster, setup))
    return merge_values(values, setup.release.values) if setup.release else values


async def _read_settings(cluster: CommandClient, setup: OperatorSetup) -> Raw:
    """Returns the settings of the running operator that have a value of the same name in the chart."""
    chart = setup.chart
    workloads = await require(list_workloads(cluster), "cannot list the workloads")
    workload = find_webhooks_workload(workloads or (), setup)
    if workload is None:
        return {}
    settings = import_operator_module(chart.operator, "settings").Settings
    default_names = GO_OPERATOR_NAMES if chart.has_settings_map else ()
    sources, _ = await read_sources(cluster, workload.namespace, workload, settings.PREFIX, default_names)
    if sources is None:
        return {}
    if sources.unread_config_maps:
        raise CommandError(f"cannot read {sources.unread_config_maps[0]}")
    found = {}
    for field in settings.all_fields():
        text = sources.config.get(field.name.replace("_", "-")) or sources.environ.get(settings.variable(field.name))
        if text:
            found[field.name] = text.strip()
    return _as_chart_values(chart, found)


def _default_settings(chart: OperatorChart) -> Raw:
    settings = import_operator_module(chart.operator, "settings").Settings
    return _as_chart_values(chart, {field.name: field.default for field in settings.all_fields()})


def _as_chart_values(chart: OperatorChart, settings: Raw) -> Raw:
    """Returns settings, which have the names of their fields, below the chart's value for them."""
    section = "settings" if chart.has_settings_map else "options"
    keys = {name.replace("_", "-"): value for name, value in settings.items()}
    named = keys if chart.has_settings_map else {to_camel(key): value for key, value in keys.items()}
    known = dig(_read_chart_file(chart.folder, _SCHEMA), "properties", section, "properties")
    return {section: {name: value for name, value in named.items() if name in known}}


def _read_chart_file(folder: Path, name: str) -> Raw:
    return read_map(name, read_file(folder / name))


def _leaves(values: Raw, parents: ValuePath = ()) -> Iterator[tuple[ValuePath, Any]]:
    """Yields each value that is no section. A setting is one value, even if it is a map."""
    for name, value in values.items():
        if isinstance(value, dict) and parents != ("settings",):
            yield from _leaves(value, (*parents, name))
        else:
            yield (*parents, name), value


def _accepts(schema: Raw, path: ValuePath, value: Any) -> bool:
    found = _find_schema(schema, path)
    return found is not None and as_text(value) in map(as_text, found.get("enum") or [value])


def _find_schema(schema: Raw, path: ValuePath) -> Raw | None:
    """Returns the schema of a value: None if the chart refuses its name, and an empty one if it accepts any name."""
    for name in path:
        if name not in schema.get("properties", {}):
            return None if schema.get("additionalProperties") is False else {}
        schema = schema["properties"][name]
    return schema


def _describe(path: ValuePath, value: Any) -> str:
    """Shows the value only in the sections for restrictions, because other values may be secret."""
    name = ".".join(path)
    is_shown = path[0] in ("settings", "options", "rbac", "admission") and not isinstance(value, dict)
    return f"{name}: {as_text(value)}" if is_shown else name
