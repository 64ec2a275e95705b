"""Generates what the charts of all operators have in common: templates, and the files that they read.

Each chart gets the templates of the folder `templates`, with its names in place of `@operator@`, `@chart@` and
`@group@`. Unlike a library chart, this needs no `helm dependency build` before an installation.

A chart's own templates define `<operator>.validate`, `.rules`, `.controllers`, `.image`, `.args`, `.env`, `.mounts`,
`.volumes` and `.secretSources`. Each one that renders begins with `<operator>.defaults`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from pathlib import Path

from hooks.manifests.chart import Value, defaults
from hooks.manifests.controllers import composite_controllers
from hooks.manifests.metacontroller import subchart
from hooks.manifests.names import OperatorNames
from hooks.manifests.rbac import metacontroller_secrets, rule
from hooks.manifests.text import banner, manifest
from hooks.meta.objects import Raw

SHARED = "templates/shared"
"""The folder of a chart with the generated templates."""
KEEP = {"helm.sh/resource-policy": "keep"}
"""Without it, `helm uninstall` would delete the CRDs, and with them all objects and what these have created."""


def shared_files(
    head: str, chart: str, operator: str, names: OperatorNames, crds: Iterable[Raw], rules: Raw, table: Iterable[Value]
) -> dict[str, str]:
    """Returns the text of each file by its path. `head` is the banner, and `chart` the folder of the chart."""
    words = {"@operator@": operator, "@chart@": Path(chart).name, "@group@": names.group}
    return {
        **{f"{chart}/{SHARED}/{name}": text for name, text in _templates(words)},
        **subchart(chart),
        **{
            f"{chart}/generated/crds/{crd['spec']['names']['plural']}.yaml": manifest(head, [_kept(crd)])
            for crd in crds
        },
        f"{chart}/generated/compositecontrollers.yaml": manifest(
            head,
            [{"items": composite_controllers(names._replace(base_url=""), resync_period=0)}],
            "The template adds host and credentials, and the resync period where it is 0.",
        ),
        f"{chart}/generated/rbac.yaml": manifest(head, [rules]),
        f"{chart}/generated/defaults.yaml": manifest(head, [{"items": defaults(table)}]),
    }


def role_rules(names: OperatorNames, hooks: list[Raw], metacontroller: list[Raw]) -> Raw:
    """Returns the rules of each ClusterRole. Neither view nor edit may write the status: only the operator does."""
    plurals = list(names.plurals)
    view = rule(names.group, [*plurals, *(f"{plural}/status" for plural in plurals)], ["get", "list", "watch"])
    return {
        "aggregateLabel": names.aggregate_label,
        "hooks": _rules(hooks),
        "metacontroller": _rules(metacontroller),
        "metacontrollerSecrets": metacontroller_secrets(names)["rules"],
        "view": [view],
        "edit": [view, rule(names.group, plurals, ["create", "update", "patch", "delete", "deletecollection"])],
    }


def _rules(objects: list[Raw]) -> list[Raw]:
    return [one for item in objects for one in item.get("rules", ())]


def _templates(words: dict[str, str]) -> Iterator[tuple[str, str]]:
    for file in sorted(Path(__file__).with_name("templates").iterdir()):
        text = file.read_text("utf-8")
        text = text if file.name.startswith("_") else '{{- include "@operator@.defaults" . -}}\n' + text
        for word, name in words.items():
            text = text.replace(word, name)
        yield file.name, "{{- /* " + banner("hooks/manifests/templates") + " */ -}}\n" + text


def _kept(definition: Raw) -> Raw:
    return {**definition, "metadata": {**definition["metadata"], "annotations": KEEP}}
