"""Reads CompositeControllers and rejects those that need unsupported features (mc §1)."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from hooks.local.metacontroller.api import Object
from hooks.local.metacontroller.errors import UnmodelledError
from hooks.local.metacontroller.selector import Selector
from hooks.meta.times import parse_duration

__all__ = ["Composite", "Webhook"]

DEFAULT_TIMEOUT = 10.0
KNOWN = {"parentResource", "childResources", "hooks", "generateSelector", "resyncPeriodSeconds"}
KNOWN_PARENT = {"apiVersion", "resource", "labelSelector", "ignoreStatusChanges"}
KNOWN_HOOKS = {"sync", "finalize", "customize"}
KNOWN_WEBHOOK = {"url", "service", "path", "timeout", "responseUnMarshallMode"}


@dataclass(frozen=True)
class Webhook:
    """The address of a hook, and the timeout in seconds for the whole call."""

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
    def definition(self) -> str:
        """Returns the name of the parents' CustomResourceDefinition (mc §1.1)."""
        return f"{self.plural}.{self.api_version.partition('/')[0]}"

    @classmethod
    def read(cls, raw: Object) -> Composite:
        """Reads a CompositeController. Raises `UnmodelledError` if it needs an unsupported feature."""
        name, spec = raw["metadata"]["name"], raw["spec"]
        _refuse_unknown(name, spec)
        parent, hooks = spec["parentResource"], spec.get("hooks") or {}
        webhooks = {hook: _webhook(f"{name}: hooks.{hook}", declared) for hook, declared in hooks.items() if declared}
        if "sync" not in webhooks:
            raise UnmodelledError(f"{name}: hooks.sync is missing; add it, because every pass needs it")
        selector, resync = parent.get("labelSelector"), spec.get("resyncPeriodSeconds")
        return cls(
            name=name,
            raw={"apiVersion": "metacontroller.k8s.io/v1alpha1", "kind": "CompositeController"} | raw | {"status": {}},
            api_version=parent["apiVersion"],
            plural=parent["resource"],
            selector=None if selector is None else Selector.read(selector, "parentResource.labelSelector"),
            resync=None if resync is None else max(float(resync), 1.0),
            webhooks=webhooks,
            ignores_status=parent.get("ignoreStatusChanges") is True,
        )

    def selects(self, parent: Object) -> bool:
        """Whether the labels of the parent match the selector."""
        return self.selector is None or self.selector.matches(parent["metadata"].get("labels") or {})

    def concerns(self, parent: Object) -> bool:
        """Whether this controller handles the parent: its labels match, or it still has the finalizer."""
        return self.selects(parent) or self.finalizer in (parent["metadata"].get("finalizers") or ())


def _refuse_unknown(name: str, spec: Object) -> None:
    if spec.get("childResources"):
        raise UnmodelledError(f"{name}: spec.childResources is not supported; use a real Metacontroller")
    if spec.get("generateSelector") is not True:
        raise UnmodelledError(f"{name}: spec.generateSelector must be true; else each parent needs a spec.selector")
    unknown = set(spec) - KNOWN
    unknown |= {f"parentResource.{field}" for field in spec["parentResource"] if field not in KNOWN_PARENT}
    unknown |= {f"hooks.{hook}" for hook in spec.get("hooks") or () if hook not in KNOWN_HOOKS}
    if unknown:
        raise UnmodelledError(
            f"{name}: not supported by the local Metacontroller: spec.{', spec.'.join(sorted(unknown))}"
        )


def _webhook(where: str, declared: Object) -> Webhook:
    webhook = declared.get("webhook") or {}
    unknown = sorted(set(webhook) - KNOWN_WEBHOOK)
    if unknown:
        raise UnmodelledError(
            f"{where}: not supported by the local Metacontroller: webhook.{', webhook.'.join(unknown)}"
        )
    if declared.get("version") != "v2" or webhook.get("responseUnMarshallMode", "strict") != "strict":
        raise UnmodelledError(f"{where}: the local Metacontroller supports only version v2 and strict decoding")
    return Webhook(_url(where, webhook), _seconds(where, webhook.get("timeout")))


def _url(where: str, webhook: Object) -> str:
    """Returns the address; `url` takes precedence. The default port is 80, also for https (mc §1.3)."""
    if webhook.get("url"):
        return str(webhook["url"])
    service, path = webhook.get("service"), webhook.get("path")
    if service is None or path is None:
        raise UnmodelledError(f"{where}.webhook: set url, or both service and path")
    return (
        f"{service.get('protocol', 'http')}://{service['name']}.{service['namespace']}:{service.get('port', 80)}{path}"
    )


def _seconds(where: str, text: Any) -> float:
    """Parses a Go duration. The default of 10 s also replaces zero."""
    if text is None:
        return DEFAULT_TIMEOUT
    try:
        return parse_duration(text).total_seconds() or DEFAULT_TIMEOUT
    except ValueError as error:
        raise UnmodelledError(f"{where}.webhook.timeout: {error}") from error
