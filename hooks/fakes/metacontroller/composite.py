"""Reads CompositeControllers and rejects those that need unsupported features (mc §1)."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from hooks.common.times import parse_duration
from hooks.fakes.metacontroller.api import Object, finalizers_of
from hooks.fakes.metacontroller.errors import UnsupportedError
from hooks.fakes.metacontroller.selector import Selector

DEFAULT_TIMEOUT = 10.0
SUPPORTED_FIELDS = {"parentResource", "childResources", "hooks", "generateSelector", "resyncPeriodSeconds"}
SUPPORTED_PARENT_FIELDS = {"apiVersion", "resource", "labelSelector", "ignoreStatusChanges"}
SUPPORTED_HOOKS = {"sync", "finalize", "customize"}
SUPPORTED_WEBHOOK_FIELDS = {"url", "service", "path", "timeout", "responseUnMarshallMode"}


@dataclass(frozen=True)
class Webhook:
    """The address of a webhook, and the timeout in seconds for the whole call."""

    url: str
    timeout: float


@dataclass(frozen=True)
class Composite:
    """A CompositeController. `raw` is the object that each request contains."""

    name: str
    raw: Object
    api_version: str
    plural: str
    selector: Selector | None
    resync: float | None
    webhooks: dict[str, Webhook]
    ignores_status: bool = False
    """Whether a change of only the status queues no parent (mc §1.1)."""

    @property
    def finalizer(self) -> str:
        return f"metacontroller.io/compositecontroller-{self.name}"

    @property
    def crd_name(self) -> str:
        """Returns the name of the parents' CustomResourceDefinition (mc §1.1)."""
        return f"{self.plural}.{self.api_version.partition('/')[0]}"

    @classmethod
    def parse(cls, raw: Object) -> Composite:
        """Reads a CompositeController. Raises `UnsupportedError` if it needs an unsupported feature."""
        name, spec = raw["metadata"]["name"], raw["spec"]
        _reject_unsupported(name, spec)
        parent, hooks = spec["parentResource"], spec.get("hooks") or {}
        webhooks = {hook: parse_webhook(f"{name}: hooks.{hook}", entry) for hook, entry in hooks.items() if entry}
        if "sync" not in webhooks:
            raise UnsupportedError(f"{name}: hooks.sync is missing; add it, because every pass needs it")
        selector, resync = parent.get("labelSelector"), spec.get("resyncPeriodSeconds")
        return cls(
            name=name,
            raw={"apiVersion": "metacontroller.k8s.io/v1alpha1", "kind": "CompositeController"} | raw | {"status": {}},
            api_version=parent["apiVersion"],
            plural=parent["resource"],
            selector=None if selector is None else Selector.parse(selector, "parentResource.labelSelector"),
            resync=None if resync is None else max(float(resync), 1.0),
            webhooks=webhooks,
            ignores_status=parent.get("ignoreStatusChanges") is True,
        )

    def selects(self, parent: Object) -> bool:
        """Whether the labels of the parent match the selector."""
        return self.selector is None or self.selector.matches(parent["metadata"].get("labels") or {})

    def handles(self, parent: Object) -> bool:
        """Whether this controller handles the parent: its labels match, or it still has the finalizer."""
        return self.selects(parent) or self.finalizer in finalizers_of(parent)


def _reject_unsupported(name: str, spec: Object) -> None:
    if spec.get("childResources"):
        raise UnsupportedError(f"{name}: spec.childResources is not supported; use a real Metacontroller")
    if spec.get("generateSelector") is not True:
        raise UnsupportedError(f"{name}: spec.generateSelector must be true; else each parent needs a spec.selector")
    unknown = set(spec) - SUPPORTED_FIELDS
    unknown |= {f"parentResource.{field}" for field in spec["parentResource"] if field not in SUPPORTED_PARENT_FIELDS}
    unknown |= {f"hooks.{hook}" for hook in spec.get("hooks") or () if hook not in SUPPORTED_HOOKS}
    if unknown:
        fields = ", spec.".join(sorted(unknown))
        raise UnsupportedError(f"{name}: not supported by the local Metacontroller: spec.{fields}")


def parse_webhook(location: str, declared: Object) -> Webhook:
    webhook = declared.get("webhook") or {}
    unknown = sorted(set(webhook) - SUPPORTED_WEBHOOK_FIELDS)
    if unknown:
        fields = ", webhook.".join(unknown)
        raise UnsupportedError(f"{location}: not supported by the local Metacontroller: webhook.{fields}")
    if declared.get("version") != "v2" or webhook.get("responseUnMarshallMode", "strict") != "strict":
        raise UnsupportedError(f"{location}: the local Metacontroller supports only version v2 and strict decoding")
    return Webhook(_webhook_url(location, webhook), _parse_timeout(location, webhook.get("timeout")))


def _webhook_url(location: str, webhook: Object) -> str:
    """Returns the address; `url` takes precedence. The default port is 80, also for https (mc §1.3)."""
    if webhook.get("url"):
        return str(webhook["url"])
    service, path = webhook.get("service"), webhook.get("path")
    if service is None or path is None:
        raise UnsupportedError(f"{location}.webhook: set url, or both service and path")
    protocol = service.get("protocol", "http")
    return f"{protocol}://{service['name']}.{service['namespace']}:{service.get('port', 80)}{path}"


def _parse_timeout(location: str, text: Any) -> float:
    """Parses a Go duration. The default of 10 s also replaces zero."""
    if text is None:
        return DEFAULT_TIMEOUT
    try:
        return parse_duration(text).total_seconds() or DEFAULT_TIMEOUT
    except ValueError as error:
        raise UnsupportedError(f"{location}.webhook.timeout: {error}") from error
