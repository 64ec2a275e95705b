"""Generates the chart's files. Called by `hooks.aruba.manifests.files`."""

from __future__ import annotations

from hooks.aruba.manifests.chart.prose import AFTER, BEFORE
from hooks.aruba.manifests.chart.values import VALUES
from hooks.aruba.manifests.crd import crd
from hooks.aruba.manifests.text import manifest
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import GROUP, VERSION, Phase
from hooks.aruba.names import operator_names
from hooks.manifests import composite_controllers, hooks_rbac, metacontroller_rbac, metacontroller_secrets
from hooks.manifests.chart import readme, schema, values
from hooks.manifests.text import banner
from hooks.meta.objects import Raw

CHART = "helm/aruba-cloud-operator"
FOLDER = f"{CHART}/generated"
"""Contains only generated files, which the templates read."""
BANNER = banner("hooks/aruba/manifests/chart")
KEEP = {"helm.sh/resource-policy": "keep"}
"""Without it, `helm uninstall` would delete the CRDs, and with them all objects and their cloud resources."""


def chart(catalog: Catalog) -> dict[str, str]:
    """Returns the text of each file by its path in the repository."""
    return {
        **{f"{FOLDER}/crds/{kind.names.plural}.yaml": manifest([_kept(crd(kind))]) for kind in catalog},
        f"{FOLDER}/compositecontrollers.yaml": manifest(
            [{"items": composite_controllers(operator_names(catalog, base_url=""))}],
            "The template adds host, credentials and resync period.",
        ),
        f"{FOLDER}/rbac.yaml": manifest([_rules(catalog)]),
        f"{FOLDER}/kinds.yaml": manifest([_names(catalog)]),
        f"{FOLDER}/kube-state-metrics.yaml": manifest([kube_state_metrics(catalog)]),
        f"{CHART}/values.yaml": values(BANNER, VALUES),
        f"{CHART}/values.schema.json": schema(BANNER, VALUES),
        f"{CHART}/README.md": readme(BANNER, BEFORE, VALUES, AFTER),
    }


def _kept(definition: Raw) -> Raw:
    return {**definition, "metadata": {**definition["metadata"], "annotations": KEEP}}


def _rules(catalog: Catalog) -> Raw:
    names = operator_names(catalog)
    _, hooks, _ = hooks_rbac(names)
    (metacontroller,) = metacontroller_rbac(names)
    return {
        "aggregateLabel": names.aggregate_label,
        "hooks": hooks["rules"],
        "metacontroller": metacontroller["rules"],
        "metacontrollerSecrets": metacontroller_secrets(names)["rules"],
        **_people(catalog),
    }


def _people(catalog: Catalog) -> Raw:
    """Returns the rules for the roles view and edit. Neither may write the status: only the operator does."""
    plurals = [kind.names.plural for kind in catalog]
    seen = {"apiGroups": [GROUP], "resources": [*plurals, *(f"{plural}/status" for plural in plurals)]}
    write = ["create", "update", "patch", "delete", "deletecollection"]
    made = {"apiGroups": [GROUP], "resources": plurals, "verbs": write}
    view = [{**seen, "verbs": ["get", "list", "watch"]}]
    return {"view": view, "edit": [*view, made]}


def _names(catalog: Catalog) -> Raw:
    return {"group": GROUP, "plurals": [kind.names.plural for kind in catalog]}


def kube_state_metrics(catalog: Catalog) -> Raw:
    """Returns the configuration of kube-state-metrics for `aruba_object_phase`.

    The metric is 1 for the current phase of an object and 0 for the others, so its sum counts the objects in a phase.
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
            }
        ],
    }
