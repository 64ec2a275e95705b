"""All values of the chart. The defaults of `options` come from `Settings`, so the chart and the process agree."""

from __future__ import annotations

from pydantic.alias_generators import to_camel

from hooks.component import names
from hooks.component.settings import Settings
from hooks.manifests.chart import Value
from hooks.manifests.metacontroller import METACONTROLLER
from hooks.manifests.schema import Schema
from hooks.manifests.values import (
    ACCOUNT,
    ALERTING,
    CALLERS,
    FLAG,
    NAME,
    NETWORK,
    TEXT,
    image_and_names,
    one_of,
    pods,
    whole,
)

_RESOURCES = {"requests": {"cpu": "200m", "memory": "384Mi"}, "limits": {"memory": "2Gi"}}
"""The request covers the webhooks and two workers at rest. docs/how-to/component-install.md explains the limit."""
_NAMES: Schema = {"type": "array", "uniqueItems": True, "items": {**NAME, "minLength": 1}}
_ADDRESS: Schema = {"type": "string", "pattern": r"^(https?://[^\s/?#@]+(/[^\s?#]*)?)?$"}

_SOURCES: Schema = {
    "type": "array",
    "minItems": 1,
    "items": {"type": "string", "pattern": r"^(any|none|https?://[^\s,/?#@]+(/[^\s,?#]*)?)$"},
}
"""An empty list would look like `none`, and mean the default."""


def _option(setting: str, schema: Schema, about: str) -> Value:
    return Value(f"options.{to_camel(setting)}", getattr(Settings(), setting), schema, about)


OPTIONS = (
    _option("mode", one_of("manage", "observe"), "`observe`: write no dependents, and only report what would change"),
    _option(
        "default_service_account",
        NAME,
        "ServiceAccount for Components without `spec.serviceAccountName`; if empty, they get the operator's rights",
    ),
    _option("remote_clusters", FLAG, "Components and their templates may use kubeconfigs"),
    _option(
        "watched",
        _NAMES,
        "resources whose changes start a pass, besides workloads, such as `[configmaps, ingresses.networking.k8s.io]`; "
        "Metacontroller's role gets the right to watch them",
    ),
    _option("events", one_of("changes", "all"), "`all`: also Events for each step, and for each write to an object"),
    _option("events_address", _ADDRESS, "URL of the Flux notification controller; if empty, nothing is sent"),
    _option("cross_namespace_dependencies", FLAG, "a Component may depend on one in another Namespace"),
    _option("cross_namespace_sources", FLAG, "a Component may use a source in another Namespace"),
    Value(
        "options.httpSources",
        list(Settings().http_sources),
        _SOURCES,
        "where an `httpRepository` and its redirects may lead: `[any]`, `[none]`, or URLs with all that is below them",
    ),
    _option("render_workers", whole(1, 64), "processes that render in each Pod; each needs up to 450 MiB"),
    Value("options.namespace", "", NAME, f"Namespace of the Secret `{names.KEY_SECRET}`; default: that of the release"),
    _option("body_limit", whole(1, 2**40), "largest request of Metacontroller, in bytes"),
    _option("in_flight", whole(1, 100_000), "calls that a Pod works on at the same time"),
    _option("log_level", one_of("trace", "debug", "info", "warn", "error"), "lowest level that is logged"),
)
"""One for each setting, except for those of `hookAuth`."""

VALUES = (
    *image_and_names(names.NAME),
    Value("crds.install", True, FLAG, "install and upgrade the three CRDs; they stay after `helm uninstall`"),
    *OPTIONS,
    *CALLERS,
    *METACONTROLLER,
    *pods(_RESOURCES, "all of them work, and each has its own caches"),
    Value("scratch.sizeLimit", "1Gi", {**TEXT, "minLength": 1}, "size of the volume /tmp, in which the workers render"),
    *ACCOUNT,
    Value(
        "rbac.namespaces",
        [],
        _NAMES,
        "existing Namespaces in which the operator may impersonate ServiceAccounts and read Secrets; requires "
        "`options.defaultServiceAccount`. If empty, the operator has **all rights in the cluster**",
    ),
    Value(
        "rbac.aggregate",
        False,
        FLAG,
        "add Components and Blueprints to the default roles `view`, `edit` and `admin`; requires "
        "`options.defaultServiceAccount`",
    ),
    *NETWORK,
    Value("uninstallCheck.enabled", True, FLAG, "`helm uninstall` stops while objects have the operator's finalizer"),
    *ALERTING,
)
