"""Decodes the responses of webhooks as strictly as Metacontroller does for version v2 (mc §2.4, §2.5)."""

from dataclasses import dataclass
from typing import Any

from hooks.fakes.metacontroller.errors import UnsupportedError, WebhookError
from hooks.fakes.metacontroller.selector import Selector
from hooks.fakes.metacontroller.strict_json import FieldTypes, check_fields, check_strings, parse_json

COMPOSITE_FIELDS: FieldTypes = {"status": dict, "children": list, "resyncAfterSeconds": (int, float), "finalized": bool}
CUSTOMIZE_FIELDS: FieldTypes = {"relatedResources": list}
RULE_FIELDS: FieldTypes = {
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
class RelatedRule:
    """A rule that selects related objects (mc §4.2)."""

    api_version: str
    resource: str
    namespace: str
    names: frozenset[str]
    selector: Selector | None

    def check(self) -> None:
        """Rejects a rule with both names and a selector. Events skip this check, as in Metacontroller."""
        if self.names and self.selector is not None:
            raise WebhookError(f"related rule cannot have both names and labelSelector specified: {self}")

    def matches(self, item: dict[str, Any]) -> bool:
        """Whether the rule selects this object. A rule without conditions selects every object of its kind."""
        meta = item["metadata"]
        if self.namespace and meta.get("namespace") and meta["namespace"] != self.namespace:
            return False
        if self.names:
            return self.selector is None and meta["name"] in self.names
        return self.selector is None or self.selector.matches(meta.get("labels") or {})


def parse_composite_reply(raw: bytes) -> Reply:
    fields = check_fields(parse_json(raw), COMPOSITE_FIELDS, "")
    children = fields.get("children", [])
    if None in children:
        raise WebhookError(f"children[{children.index(None)}] is null, which crashes the real Metacontroller")
    if children:
        raise UnsupportedError("children must be empty: the local Metacontroller does not support child resources")
    resync_after = float(fields.get("resyncAfterSeconds", 0))
    return Reply(status=fields.get("status", {}), resync_after=resync_after, finalized=fields.get("finalized", False))


def parse_customize_reply(raw: bytes) -> tuple[RelatedRule, ...]:
    rules = check_fields(parse_json(raw), CUSTOMIZE_FIELDS, "").get("relatedResources", [])
    return tuple(_parse_rule(item, f"relatedResources[{n}]") for n, item in enumerate(rules))


def _parse_rule(item: Any, location: str) -> RelatedRule:
    if item is None:
        raise WebhookError(f"{location} is null, which crashes the real Metacontroller")
    fields = check_fields(item, RULE_FIELDS, location)
    if "namespaceSelector" in fields:
        raise UnsupportedError(f"{location}.namespaceSelector is not supported; use namespace, names or labelSelector")
    return RelatedRule(
        api_version=fields.get("apiVersion", ""),
        resource=fields.get("resource", ""),
        namespace=fields.get("namespace", ""),
        names=frozenset(check_strings(fields.get("names", []), f"{location}.names")),
        selector=Selector.parse(fields["labelSelector"], f"{location}.labelSelector")
        if "labelSelector" in fields
        else None,
    )
