"""Generates the chart's files. Called by `hooks.aruba.manifests.files`."""

from collections.abc import Iterable

from hooks.aruba.manifests.access import access_objects, owner_rule
from hooks.aruba.manifests.admission import kinds_named_in_spec, warning_rules
from hooks.aruba.manifests.chart.readme import README_HEAD, README_TAIL
from hooks.aruba.manifests.chart.values import VALUES
from hooks.aruba.manifests.crd import crds
from hooks.aruba.manifests.secrets import secrets_policy, secrets_role
from hooks.aruba.manifests.text import BANNER as KINDS_BANNER
from hooks.aruba.manifests.text import manifest
from hooks.aruba.model import naming
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.health import UNKNOWN
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import API_VERSION, GROUP, VERSION, Phase
from hooks.aruba.names import operator_names
from hooks.aruba.schedules.model import SCHEDULE, has_schedules
from hooks.aruba.schedules.report import LAST_RUN_FAILED
from hooks.common.kube_types.objects import Raw
from hooks.manifests import OperatorNames, composite_controllers, metacontroller_rbac, webhooks_rbac
from hooks.manifests.chart_templates import SHARED_FOLDER, role_rules, shared_chart_files
from hooks.manifests.chart_values_files import render_readme, render_schema, render_values
from hooks.manifests.yaml_writer import banner

CHART = "helm/aruba-cloud-operator"
FOLDER = f"{CHART}/generated"
"""Contains only generated files, which the templates read."""
TEMPLATES = f"{CHART}/{SHARED_FOLDER}"
BANNER = banner("hooks/aruba/manifests/chart")


def chart_files(catalog: Catalog) -> dict[str, str]:
    """Returns the text of each file by its path in the repository."""
    core_kinds = catalog.only(())
    names = operator_names(core_kinds)
    return {
        **shared_chart_files(KINDS_BANNER, CHART, "aruba", names, crds(catalog), _rbac_rules(names), VALUES),
        f"{FOLDER}/access.yaml": manifest([{"items": access_objects(default_adoption="@adoptionPolicy@")}]),
        f"{FOLDER}/kinds.yaml": manifest([_kinds_data(core_kinds)]),
        f"{FOLDER}/kube-state-metrics.yaml": manifest([kube_state_metrics(core_kinds)]),
        f"{FOLDER}/groups.yaml": manifest([_groups_data(catalog)]),
        f"{CHART}/values.yaml": render_values(BANNER, VALUES),
        f"{CHART}/values.schema.json": render_schema(BANNER, VALUES),
        f"{CHART}/README.md": render_readme(BANNER, README_HEAD, VALUES, README_TAIL),
    }


def _rbac_rules(names: OperatorNames) -> Raw:
    """Cloud objects cost money, so Kubernetes' role `edit` does not include them."""
    rules = role_rules(names, webhooks_rbac(names), metacontroller_rbac(names))
    return rules | {"edit": [*rules["edit"], owner_rule()], "editAggregatesTo": []}


def _groups_data(catalog: Catalog) -> Raw:
    secrets = {"role": [secrets_role()], "policy": secrets_policy("request.userInfo.username == '@user@'")}
    return {"groups": {group: _group_data(catalog, group) for group in catalog.groups}, "secrets": secrets}


def _group_data(catalog: Catalog, group: str) -> Raw:
    """Returns what a group adds to the other generated files: when it is enabled, and when only its CRDs are left.

    Commands list every kind that has a CRD, and Metacontroller continues to watch it, so the read permissions are kept.
    """
    kinds = catalog.in_group(group)
    names, common = operator_names(kinds, ""), _rbac_rules(operator_names(()))
    schedules = [SCHEDULE.kind] * has_schedules(kinds)
    rules = {
        role: [rule for rule in all_rules if rule not in common[role]]
        for role, all_rules in _rbac_rules(names).items()
        if role in ("hooks", "metacontroller", "view", "edit")
    }
    return {
        "apiVersion": API_VERSION,
        "kinds": [*map(str, kinds), *schedules],
        "enabled": {
            "rbac": rules,
            "compositecontrollers": {"items": composite_controllers(names, resync_period=0)},
            "kinds": {
                "plurals": list(names.plurals),
                "withData": _plurals_with_data(kinds),
                "namedInSpec": kinds_named_in_spec(catalog) + schedules,
                "impossible": warning_rules(kinds),
            },
        },
        "left": {"rbac": dict.fromkeys(rules, rules["view"])},
        "metrics": kube_state_metrics(kinds)["spec"]["resources"],
    }


def _plurals_with_data(kinds: Iterable[Kind]) -> list[str]:
    return [kind.names.plural for kind in kinds if kind.may_contain_data]


def _kinds_data(catalog: Catalog) -> Raw:
    return {
        "group": GROUP,
        "plurals": [kind.names.plural for kind in catalog],
        "withData": _plurals_with_data(catalog),
        "namedInSpec": kinds_named_in_spec(catalog),
        "name": {"pattern": naming.NAME_PATTERN.pattern, "rule": naming.NAME_RULE},
        "tag": {"pattern": naming.TAG_PATTERN.pattern, "rule": naming.TAG_RULE},
        "impossible": warning_rules(catalog),
    }


def kube_state_metrics(catalog: Iterable[Kind]) -> Raw:
    """Returns the configuration of kube-state-metrics for `aruba_object_*`.

    `phase` is 1 for the current phase of an object and 0 for the others, so its sum counts the objects in a phase.
    """
    kinds = tuple(catalog)
    resources = [_kind_metrics(kind) for kind in kinds]
    if has_schedules(kinds):
        schedules = _resource_metrics(SCHEDULE.kind, SCHEDULE.plural)
        schedules["metrics"] += [
            _time_metric("last_success", "lastSuccessTime"),
            # The alert compares this time with the clock, so it also fires while the operator is down.
            _time_metric("overdue", "overdueTime"),
            _condition_metric(LAST_RUN_FAILED) | {"name": "schedule_last_run_failed"},
        ]
        resources = sorted([*resources, schedules], key=lambda resource: resource["resourcePlural"])
    return {"kind": "CustomResourceStateMetrics", "spec": {"resources": resources}}


def _kind_metrics(kind: Kind) -> Raw:
    resource = _resource_metrics(kind.names.kind, kind.names.plural)
    if kind.health:
        field = kind.health.fields[0]
        states = {"labelName": "state", "path": ["status", field], "list": [*kind.health.values, UNKNOWN]}
        each = {"type": "StateSet", "stateSet": states}
        resource["metrics"].append({"name": kind.health.metric, "help": f"status.{field}", "each": each})
    return resource


def _resource_metrics(kind: str, plural: str) -> Raw:
    phases = {"labelName": "phase", "path": ["status", "phase"], "list": [phase.value for phase in Phase]}
    return {
        "groupVersionKind": {"group": GROUP, "version": VERSION, "kind": kind},
        "resourcePlural": plural,
        "metricNamePrefix": "aruba",
        "labelsFromPath": {"namespace": ["metadata", "namespace"], "name": ["metadata", "name"]},
        "metrics": [
            {"name": "object_phase", "help": "Phase of the object", "each": {"type": "StateSet", "stateSet": phases}},
            *map(_condition_metric, ("Ready", "Suspended")),
        ],
    }


def _time_metric(name: str, field: str) -> Raw:
    gauge = {"path": ["status", field], "nilIsZero": True}
    help_text = f"status.{field} as Unix time, or 0"
    return {"name": f"schedule_{name}_timestamp_seconds", "help": help_text, "each": {"type": "Gauge", "gauge": gauge}}


def _condition_metric(name: str) -> Raw:
    gauge = {"path": ["status", "conditions", f"[type={name}]", "status"], "nilIsZero": True}
    help_text = f"1 if the condition {name} is True"
    return {"name": f"object_{name.lower()}", "help": help_text, "each": {"type": "Gauge", "gauge": gauge}}
