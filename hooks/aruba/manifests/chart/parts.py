"""Generates the chart's files. Called by `hooks.aruba.manifests.files`."""

from __future__ import annotations

from hooks.aruba.manifests.admission import impossible_values
from hooks.aruba.manifests.chart.prose import AFTER, BEFORE
from hooks.aruba.manifests.chart.values import VALUES
from hooks.aruba.manifests.crd import crd
from hooks.aruba.manifests.text import BANNER as KINDS_BANNER
from hooks.aruba.manifests.text import manifest
from hooks.aruba.model import naming
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import GROUP, VERSION, Phase
from hooks.aruba.names import operator_names
from hooks.manifests import hooks_rbac, metacontroller_rbac
from hooks.manifests.chart import readme, schema, values
from hooks.manifests.chart_parts import SHARED, role_rules, shared_files
from hooks.manifests.text import banner
from hooks.meta.objects import Raw

CHART = "helm/aruba-cloud-operator"
FOLDER = f"{CHART}/generated"
"""Contains only generated files, which the templates read."""
TEMPLATES = f"{CHART}/{SHARED}"
BANNER = banner("hooks/aruba/manifests/chart")


def chart(catalog: Catalog) -> dict[str, str]:
    """Returns the text of each file by its path in the repository."""
    names = operator_names(catalog)
    rules = role_rules(names, hooks_rbac(names), metacontroller_rbac(names))
    return {
        **shared_files(KINDS_BANNER, CHART, "aruba", names, map(crd, catalog), rules, VALUES),
        f"{FOLDER}/kinds.yaml": manifest([_names(catalog)]),
        f"{FOLDER}/kube-state-metrics.yaml": manifest([kube_state_metrics(catalog)]),
        f"{CHART}/values.yaml": values(BANNER, VALUES),
        f"{CHART}/values.schema.json": schema(BANNER, VALUES),
        f"{CHART}/README.md": readme(BANNER, BEFORE, VALUES, AFTER),
    }


def _names(catalog: Catalog) -> Raw:
    return {
        "group": GROUP,
        "plurals": [kind.names.plural for kind in catalog],
        "name": {"pattern": naming.NAME_PATTERN.pattern, "rule": naming.NAME_RULE},
        "tag": {"pattern": naming.TAG_PATTERN.pattern, "rule": naming.TAG_RULE},
        "impossible": impossible_values(catalog),
    }


def kube_state_metrics(catalog: Catalog) -> Raw:
    """Returns the configuration of kube-state-metrics for `aruba_object_*`.

    `phase` is 1 for the current phase of an object and 0 for the others, so its sum counts the objects in a phase.
    """
    return {
        "kind": "CustomResourceStateMetrics",
        "spec": {"resources": [_resource(kind.names.kind, kind.names.plural) for kind in catalog]},
    }


def _resource(kind: str, plural: str) -> Raw:
    phases = {"labelName": "phase", "path": ["status", "phase"], "list": [phase.value for phase in Phase]}
    return {
        "groupVersionKind": {"group": GROUP, "version": VERSION, "kind": kind},
        "resourcePlural": plural,
        "metricNamePrefix": "aruba",
        "labelsFromPath": {"namespace": ["metadata", "namespace"], "name": ["metadata", "name"]},
        "metrics": [
            {
                "name": "object_phase",
                "help": "Phase of the object",
                "each": {"type": "StateSet", "stateSet": phases},
            },
            *map(_condition, ("Ready", "Suspended")),
        ],
    }


def _condition(name: str) -> Raw:
    gauge = {"path": ["status", "conditions", f"[type={name}]", "status"], "nilIsZero": True}
    return {
        "name": f"object_{name.lower()}",
        "help": f"1 if the condition {name} is True",
        "each": {"type": "Gauge", "gauge": gauge},
    }
