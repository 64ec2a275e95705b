"""Generates what the charts of all operators have in common: templates, and the files that they read.

Each chart gets the templates of the folder `templates`, with its names in place of `@operator@`, `@chart@` and
`@group@`. Unlike a library chart, this needs no `helm dependency build` before an installation.

A chart's own templates define `<operator>.validate`, `.rules`, `.controllers`, `.image`, `.args`, `.env`, `.mounts`,
`.volumes` and `.secretSources`. Each one that renders begins with `<operator>.defaults`.
"""

from collections.abc import Iterable, Iterator
from pathlib import Path

from hooks.common.kube_types.objects import Raw
from hooks.manifests.chart_values_files import ChartValue, template_defaults
from hooks.manifests.controllers import all_controllers
from hooks.manifests.metacontroller import subchart_files
from hooks.manifests.names import OperatorNames
from hooks.manifests.rbac import metacontroller_secrets, rule
from hooks.manifests.yaml_writer import banner, render_manifest

SHARED_FOLDER = "templates/shared"
"""The folder of a chart with the generated templates."""
KEEP_ANNOTATION = {"helm.sh/resource-policy": "keep"}
"""Keeps `helm uninstall` from deleting the CRDs, and with them all objects and what these have created."""


def shared_chart_files(
    header: str,
    chart: str,
    operator: str,
    names: OperatorNames,
    crds: Iterable[Raw],
    rules: Raw,
    table: Iterable[ChartValue],
) -> dict[str, str]:
    """Returns the text of each file by its path. `header` is the banner, and `chart` the folder of the chart."""
    placeholders = {"@operator@": operator, "@chart@": Path(chart).name, "@group@": names.group}
    return {
        **{f"{chart}/{SHARED_FOLDER}/{name}": text for name, text in _render_templates(placeholders)},
        **subchart_files(chart),
        **{
            f"{chart}/generated/crds/{crd['spec']['names']['plural']}.yaml": render_manifest(
                header, [_with_keep_policy(crd)]
            )
            for crd in crds
        },
        f"{chart}/generated/compositecontrollers.yaml": render_manifest(
            header,
            [{"items": all_controllers(names._replace(base_url=""), resync_period=0)}],
            "The template adds host and credentials, and the resync period where it is 0.",
        ),
        f"{chart}/generated/rbac.yaml": render_manifest(header, [rules]),
        f"{chart}/generated/defaults.yaml": render_manifest(header, [{"items": template_defaults(table)}]),
    }


def role_rules(names: OperatorNames, webhooks: list[Raw], metacontroller: list[Raw]) -> Raw:
    """Returns the rules of each ClusterRole. Neither view nor edit may write the status: only the operator does."""
    plurals = list(names.plurals)
    view = rule(names.group, [*plurals, *(f"{plural}/status" for plural in plurals)], ["get", "list", "watch"])
    return {
        "aggregateLabel": names.aggregate_label,
        "hooks": _rules(webhooks),
        "metacontroller": _rules(metacontroller),
        "metacontrollerSecrets": metacontroller_secrets(names)["rules"],
        "editAggregatesTo": ["edit", "admin"],
        "view": [view],
        "edit": [view, rule(names.group, plurals, ["create", "update", "patch", "delete", "deletecollection"])],
    }


def _rules(objects: list[Raw]) -> list[Raw]:
    return [entry for item in objects for entry in item.get("rules", ())]


def _render_templates(placeholders: dict[str, str]) -> Iterator[tuple[str, str]]:
    for file in sorted(Path(__file__).with_name("templates").iterdir()):
        text = file.read_text("utf-8")
        text = text if file.name.startswith("_") else '{{- include "@operator@.defaults" . -}}\n' + text
        for placeholder, name in placeholders.items():
            text = text.replace(placeholder, name)
        yield file.name, "{{- /* " + banner("hooks/manifests/templates") + " */ -}}\n" + text


def _with_keep_policy(crd: Raw) -> Raw:
    return {
        **crd,
        "metadata": {**crd["metadata"], "annotations": crd["metadata"].get("annotations", {}) | KEEP_ANNOTATION},
    }
