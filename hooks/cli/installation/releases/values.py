"""Decides the chart values of an installation, without a cluster."""

import json
from collections.abc import Sequence
from typing import NamedTuple

from hooks.cli.inspection.memory import HEADROOM, MemoryEstimate
from hooks.cli.inspection.protections import TEAM_OPTIONS
from hooks.cli.installation.operators import API_KEY_SECRET, CHARTS, DEPLOYER, OperatorChart
from hooks.cli.installation.releases.strict import with_strict
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.quantities import parse_quantity
from hooks.common.parsing.documents import merge_values

OWN_METACONTROLLER: Raw = {"enabled": True}
_SHARED_VALUES = ("controller", "commonLabels", "global", "networkPolicy", "serviceMonitor")
"""Values that both charts have, and that may be equal in both, unlike an image or the choice of Metacontroller."""
_DATABASE_GROUPS = ("databases", "operations")
"""The groups of kinds with the databases and with BackupSchedule."""
_CONFIRM_DELETION: dict[str, Raw] = {
    "aruba": {"settings": {"confirm-deletion": True}},
    "component": {"options": {"prune": "confirm-deletion"}},
}
_METACONTROLLER_CHOICE = ("enabled", "namespace", "serviceAccount")


class Choices(NamedTuple):
    """What the user has asked for on the command line."""

    values: Raw
    registry: str = ""
    restrict_to: tuple[str, ...] = ()
    databases_in: tuple[str, ...] = ()
    strict: bool = False
    confirm_deletion: bool = False
    image_tag: str = ""


def split_choices(choices: Choices, charts: Sequence[OperatorChart]) -> list[Choices]:
    """Returns the choices for each chart. Values for only one of them are below the keys `aruba` and `component`."""
    keys = [chart.operator for chart in charts]
    shared = {key: value for key, value in choices.values.items() if key in _SHARED_VALUES}
    values = {key: value for key, value in choices.values.items() if key not in shared}
    if values.keys() <= set(keys) and all(isinstance(part, dict) for part in values.values()):
        return [choices._replace(values=merge_values(shared, values.get(key, {}))) for key in keys]
    if len(charts) == 1 and not values.keys() & CHARTS.keys():
        return [choices]
    raise CommandError(
        f"the values do not fit the operators to install ({', '.join(keys)}). Put each chart's values below the name "
        "of its operator, as in --set aruba.settings.mode=observe, or select one with --operator"
    )


def choose_values(
    chart: OperatorChart, previous: Raw, choices: Choices, *, installed: bool, is_same_version: bool = True
) -> Raw:
    """Returns the values of the earlier installation with the user's changes, but without a choice of Metacontroller.

    An installed release keeps its Metacontroller and gets no defaults, so that an upgrade changes no setting.
    `--registry` keeps the tag and the digest within one version, so that repeating it undoes no upgrade.
    """
    if not installed and isinstance(previous.get("metacontroller"), dict):
        rest = {key: value for key, value in previous["metacontroller"].items() if key not in _METACONTROLLER_CHOICE}
        previous = previous | {"metacontroller": rest}
    values = with_strict(chart, previous) if choices.strict else previous
    if choices.confirm_deletion:
        values = merge_values(values, _CONFIRM_DELETION[chart.operator])
    if choices.registry:
        image = {"registry": "", "repository": f"{choices.registry.rstrip('/')}/{chart.name}"}
        values = merge_values(values, {"image": image if is_same_version else image | {"tag": "", "digest": ""}})
    if choices.image_tag:
        values = merge_values(values, {"image": {"tag": choices.image_tag, "digest": ""}})
    schema = json.loads((chart.folder / "values.schema.json").read_text("utf-8"))
    values = _without_unknown_nulls(merge_values(values, choices.values), schema)
    if choices.restrict_to and chart.has_team_accounts:
        values = _restrict(values, choices.restrict_to)
    if choices.databases_in and chart.has_kind_groups:
        values = merge_values(values, {"enableGroups": dict.fromkeys(_DATABASE_GROUPS, True)})
    return values if installed else _with_default_secrets(chart, values)


def with_team_options(values: Raw) -> Raw:
    """Turns off the options for teams that the user has not set."""
    unset = [option.name for option in TEAM_OPTIONS if dig(values, "options", option.name) is None]
    return merge_values(values, {"options": dict.fromkeys(unset, False)})


def chooses_metacontroller(values: Raw) -> bool:
    """Whether the values already say which Metacontroller calls the operator."""
    return any(dig(values, "metacontroller", key) is not None for key in _METACONTROLLER_CHOICE)


def has_metacontroller(values: Raw) -> bool:
    """Whether the chart installs Metacontroller. Such a chart must come first, because the other chart shares it."""
    return bool(dig(values, "metacontroller", "enabled"))


def shared_metacontroller(namespace: str, account: str = "metacontroller") -> Raw:
    return {"namespace": namespace, "serviceAccount": account}


def raise_memory(effective: Raw, chosen: Raw, estimate: MemoryEstimate) -> Raw:
    """Returns the values below `metacontroller` that are too low. `chosen` has those of this run, which always win."""
    needed = {"memoryRequest": estimate.request, "memoryLimit": estimate.limit}
    if any(dig(chosen, "metacontroller", key) for key in needed):
        return {}
    present = {key: parse_quantity(effective["metacontroller"][key]) or 0 for key in needed}
    least = {"memoryRequest": estimate.peak / 2, "memoryLimit": HEADROOM * estimate.peak}
    return {key: value for key, value in needed.items() if present[key] < least[key]}


def api_key_secret(values: Raw) -> str:
    """Returns the Secret with the one API key, or an empty string if the key comes from Vault or from the values."""
    return "" if _has_other_credentials(values) else dig(values, "config", "existingSecret") or ""


def _without_unknown_nulls(values: Raw, schema: Raw) -> Raw:
    """Lets `null` remove a stored value that the chart does not know. The schema would refuse the null too."""
    if "properties" not in schema:
        return values
    known = schema["properties"]
    kept = {name: value for name, value in values.items() if value is not None or name in known}
    sections = [name for name, value in kept.items() if isinstance(value, dict) and name in known]
    return kept | {name: _without_unknown_nulls(kept[name], known[name]) for name in sections}


def _restrict(values: Raw, namespaces: tuple[str, ...]) -> Raw:
    allowed = sorted({*(dig(values, "rbac", "namespaces") or ()), *namespaces})
    account = dig(values, "options", "defaultServiceAccount") or DEPLOYER
    return merge_values(values, {"options": {"defaultServiceAccount": account}, "rbac": {"namespaces": allowed}})


def _with_default_secrets(chart: OperatorChart, values: Raw) -> Raw:
    defaults: Raw = {}
    if dig(values, "hookAuth", "mode") != "none" and not dig(values, "hookAuth", "clientCertificate", "existingSecret"):
        defaults["hookAuth"] = {"token": {"existingSecret": chart.token_secret}}
    if chart.has_api_key and not _has_other_credentials(values):
        defaults["config"] = {"existingSecret": API_KEY_SECRET}
    return merge_values(defaults, values)


def _has_other_credentials(values: Raw) -> bool:
    auth = dig(values, "config", "auth")
    return dig(auth, "mode") == "multi" or bool(dig(auth, "single", "clientId") or dig(auth, "single", "clientSecret"))
