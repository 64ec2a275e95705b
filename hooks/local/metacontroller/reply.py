"""Decodes the responses of webhooks as strictly as Metacontroller does for version v2 (mc §2.4, §2.5)."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from hooks.local.metacontroller.errors import HookError, UnmodelledError
from hooks.local.metacontroller.selector import Selector
from hooks.local.metacontroller.strict import Types, fields, parse, strings

__all__ = ["Reply", "Rule", "composite_reply", "customize_reply"]

COMPOSITE: Types = {"status": dict, "children": list, "resyncAfterSeconds": (int, float), "finalized": bool}
CUSTOMIZE: Types = {"relatedResources": list}
RULE: Types = {
    "apiVersion": str,
    "resource": str,
    "labelSelector": dict,
    "namespaceSelector": dict,
    "namespace": str,
    "names": list,
}


@dataclass(frozen=True)
class Reply:
    """The response of `sync` or `finalize`. Without `status`, that of the parent is erased (mc §2.4)."""

    status: dict[str, Any]
    resync_after: float
    finalized: bool


@dataclass(frozen=True)
class Rule:
    """A rule that selects related objects (mc §4.2)."""

    api_version: str
    resource: str
    namespace: str
    names: frozenset[str]
    selector: Selector | None

    def check(self) -> None:
        """Rejects a rule with both names and a selector. Events skip this check, as in Metacontroller."""
        if self.names and self.selector is not None:
            raise HookError(f"related rule cannot have both names and labelSelector specified: {self}")

    def matches(self, item: dict[str, Any]) -> bool:
        """Whether the rule selects this object. A rule without conditions selects every object of its kind."""
        meta = item["metadata"]
        if self.namespace and meta.get("namespace") and meta["namespace"] != self.namespace:
            return False
        if self.names:
            return self.selector is None and meta["name"] in self.names
        return self.selector is None or self.selector.matches(meta.get("labels") or {})


def composite_reply(raw: bytes) -> Reply:
    found = fields(parse(raw), COMPOSITE, "")
    children = found.get("children", [])
    if None in children:
        raise HookError(f"children[{children.index(None)}] is null, which crashes the real Metacontroller")
    if children:
        raise UnmodelledError("children must be empty: the local Metacontroller does not support child resources")
    return Reply(
        status=found.get("status", {}),
        resync_after=float(found.get("resyncAfterSeconds", 0)),
        finalized=found.get("finalized", False),
    )


def customize_reply(raw: bytes) -> tuple[Rule, ...]:
    rules = fields(parse(raw), CUSTOMIZE, "").get("relatedResources", [])
    return tuple(_rule(item, f"relatedResources[{n}]") for n, item in enumerate(rules))


def _rule(item: Any, where: str) -> Rule:
    if item is None:
        raise HookError(f"{where} is null, which crashes the real Metacontroller")
    found = fields(item, RULE, where)
    if "namespaceSelector" in found:
        raise UnmodelledError(f"{where}.namespaceSelector is not supported; use namespace, names or labelSelector")
    return Rule(
        api_version=found.get("apiVersion", ""),
        resource=found.get("resource", ""),
        namespace=found.get("namespace", ""),
        names=frozenset(strings(found.get("names", []), f"{where}.names")),
        selector=Selector.read(found["labelSelector"], f"{where}.labelSelector") if "labelSelector" in found else None,
    )
