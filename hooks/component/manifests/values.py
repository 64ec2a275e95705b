"""All values of the chart. The defaults of `options` come from `Settings`, so the chart and the process agree."""

from pydantic.alias_generators import to_camel

from hooks.component import names
from hooks.component.settings import MAX_RENDER_TIMEOUT, Settings
from hooks.manifests.chart_values import (
    ACCOUNT_VALUES,
    ALERTING_VALUES,
    AUTH_VALUES,
    BOOLEAN,
    NAME,
    NETWORK_VALUES,
    STRING,
    flag_value,
    image_and_name_values,
    integer,
    name_value,
    one_of,
    pod_values,
)
from hooks.manifests.chart_values_files import ChartValue
from hooks.manifests.metacontroller import METACONTROLLER_VALUES
from hooks.manifests.schema import Schema

_RESOURCES = {"requests": {"cpu": "100m", "memory": "256Mi"}, "limits": {"memory": "2Gi"}}
"""The request covers the webhooks and one worker. docs/operate/performance.md explains the limit."""
_NAME_LIST: Schema = {"type": "array", "uniqueItems": True, "items": {**NAME, "minLength": 1}}
_ADDRESS: Schema = {"type": "string", "pattern": r"^(https?://[^\s/?#@]+(/[^\s?#]*)?)?$"}

_HTTP_SOURCE_PATTERN = r"^(any|none|https?://[^\s,/?#@]+(/[^\s,?#]*)?)$"
_HTTP_SOURCES: Schema = {"type": "array", "minItems": 1, "items": {"type": "string", "pattern": _HTTP_SOURCE_PATTERN}}
"""An empty list is refused: it would look like `none`, but mean the default."""


def _option(setting: str, schema: Schema, description: str) -> ChartValue:
    return ChartValue(f"options.{to_camel(setting)}", getattr(Settings(), setting), schema, description)


OPTIONS = (
    _option(
        "mode",
        one_of("manage", "observe"),
        "with `observe`, the operator does not write the objects of Components, and only reports what would change",
    ),
    _option(
        "default_service_account",
        NAME,
        "ServiceAccount for Components without `spec.serviceAccountName`; if empty, they get the operator's "
        "permissions",
    ),
    _option(
        "remote_clusters", BOOLEAN, "allow Components and their templates to reach other clusters with a kubeconfig"
    ),
    _option(
        "prune",
        one_of("", "automatic", "confirm-data", "confirm-deletion"),
        "the default of a Component's annotation `prune`. If empty, data whose manifest is removed waits for a "
        "confirmation. With `confirm-deletion`, a deletion by hand waits too. With `automatic`, nothing waits",
    ),
    _option(
        "watched",
        _NAME_LIST,
        "resources to watch besides workloads, such as `[configmaps, ingresses.networking.k8s.io]`; Metacontroller "
        "gets permission to watch them",
    ),
    _option(
        "events", one_of("changes", "all"), "with `all`, the operator also emits an Event for each step and each write"
    ),
    _option("events_address", _ADDRESS, "URL of the Flux notification controller; if empty, nothing is sent"),
    _option("cross_namespace_dependencies", BOOLEAN, "allow dependencies on Components in other Namespaces"),
    _option(
        "http_sources",
        _HTTP_SOURCES,
        "URLs that an `httpRepository` and its redirects may point to: `[any]`, `[none]`, or a list of URLs. "
        "Each URL also allows its subpaths. With `[any]`, only cluster administrators can write such a Component",
    ),
    _option(
        "artifact_servers",
        _HTTP_SOURCES,
        "servers from which the operator may download the artifacts of Flux sources: `[any]`, `[none]`, or "
        "the URLs of Flux's source controller",
    ),
    _option("render_workers", integer(1, 64), "render processes per Pod; each needs up to 450 MiB"),
    _option(
        "render_timeout", integer(1, MAX_RENDER_TIMEOUT), "seconds for one render; raise it if the Pods have little CPU"
    ),
    name_value("options.namespace", f"Namespace of the Secret `{names.KEY_SECRET}`; default: the release's namespace"),
    _option("body_limit", integer(1, 2**40), "maximum size of a webhook request, in bytes"),
    _option("in_flight", integer(1, 100_000), "maximum concurrent webhook calls per Pod"),
    _option("log_level", one_of("trace", "debug", "info", "warn", "error"), "lowest level that is logged"),
)
"""One for each setting, except for those of `hookAuth`."""

VALUES = (
    *image_and_name_values(names.NAME),
    flag_value("crds.install", True, "install and upgrade the three CRDs; `helm uninstall` keeps them"),
    *OPTIONS,
    *AUTH_VALUES,
    *METACONTROLLER_VALUES,
    *pod_values(_RESOURCES, "all are active, each with its own caches"),
    ChartValue(
        "scratch.sizeLimit", "1Gi", {**STRING, "minLength": 1}, "size of the volume /tmp, in which the workers render"
    ),
    *ACCOUNT_VALUES,
    ChartValue(
        "rbac.namespaces",
        [],
        _NAME_LIST,
        "existing Namespaces in which the operator may impersonate ServiceAccounts and read Secrets; requires "
        "`options.defaultServiceAccount`. If empty, the operator has **all permissions in the cluster**",
    ),
    flag_value(
        "rbac.aggregate",
        False,
        "add Components and Blueprints to the default roles `view`, `edit` and `admin`, and let all users read the "
        "cluster's ID and the settings that a preview needs",
    ),
    *NETWORK_VALUES,
    flag_value("uninstallCheck.enabled", True, "block `helm uninstall` while objects have the operator's finalizer"),
    *ALERTING_VALUES,
    ChartValue(
        "defaultsVersion",
        2,
        integer(1, 1000),
        "do not set this. If it is missing, `helm upgrade --reuse-values` has kept the defaults of an earlier chart, "
        "and the chart then refuses `options.prune: automatic`",
    ),
)
