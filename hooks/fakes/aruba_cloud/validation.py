"""Reads and validates request bodies. Unknown members are ignored; all errors are returned in one response."""

from __future__ import annotations

import re
from collections.abc import Collection
from typing import Any

from hooks.fakes.aruba_cloud.errors import FieldError, dependency, invalid, not_settled
from hooks.fakes.aruba_cloud.resource import Kind, Resource
from hooks.fakes.aruba_cloud.world import World

REGION = "ITBG-Bergamo"
ZONES = frozenset({"ITBG-1", "ITBG-2", "ITBG-3"})
PERIODS = frozenset({"Hour", "Month", "Year"})
_TAG = re.compile(r"[A-Za-z0-9-]+")
_NAME = re.compile(r"[A-Za-z0-9](?:[A-Za-z0-9-]{2,48})[A-Za-z0-9]")


class BodyReader:
    """Reads one object of a request body. Getters record invalid values; `check` raises an error if there are any."""

    def __init__(self, body: Any, findings: list[FieldError] | None = None) -> None:
        self.findings: list[FieldError] = [] if findings is None else findings
        if body is not None and not isinstance(body, dict):
            self.add_error("Body", "an object is expected")
        self._body: dict[str, Any] = body if isinstance(body, dict) else {}

    def __contains__(self, name: str) -> bool:
        return self._body.get(name) is not None

    def add_error(self, field: str, message: str) -> None:
        self.findings.append((field[:1].upper() + field[1:], message))

    def check(self) -> None:
        if self.findings:
            raise invalid(*self.findings)

    def nested(self, name: str) -> BodyReader:
        """Returns a nested object, which shares the findings of this one."""
        value = self._body.get(name)
        if value is not None and not isinstance(value, dict):
            self.add_error(name, "an object is expected")
            value = None
        return BodyReader(value, self.findings)

    def text(self, name: str, *, required: bool = False) -> str | None:
        value: str | None = self._read_typed(name, str, "a string is expected")
        if required and (name not in self or value == ""):
            self._add_missing(name)
        return value

    def flag(self, name: str) -> bool | None:
        value: bool | None = self._read_typed(name, bool, "true or false is expected")
        return value

    def number(self, name: str, *, required: bool = False) -> int | None:
        value: int | None = self._read_typed(name, int, "an integer is expected")
        if required and name not in self:
            self._add_missing(name)
        return value

    def choice(self, name: str, allowed: Collection[str], default: str | None = None) -> str | None:
        """Reads one of the allowed values, ignoring case. If it is absent, returns `default` or reports an error."""
        value = self.text(name, required=default is None)
        if not value:
            return default
        for option in allowed:
            if option.lower() == value.lower():
                return option
        self.add_error(name, f"'{value}' is not one of {', '.join(sorted(allowed))}")
        return default

    def items(self, name: str) -> list[Any]:
        return self._read_typed(name, list, "a list is expected") or []

    def uri(self, name: str, *, required: bool = False) -> str | None:
        """Returns the `uri` of a reference."""
        if required and name not in self:
            self._add_missing(name)
        return self.nested(name).text("uri", required=name in self) or None

    def uris(self, name: str, *, required: bool = False) -> list[str]:
        values = [BodyReader(item, self.findings).text("uri", required=True) for item in self.items(name)]
        if required and not self._body.get(name):
            self._add_missing(name)
        return [value for value in values if value]

    def _add_missing(self, name: str) -> None:
        self.add_error(name, f"{name} must not be empty")

    def _read_typed(self, name: str, expected: type, message: str) -> Any:
        value = self._body.get(name)
        if value is None:
            return None
        if not isinstance(value, expected) or (expected is int and isinstance(value, bool)):
            self.add_error(name, message)
            return None
        return value


def read_name(world: World, metadata: BodyReader) -> str:
    name = metadata.text("name", required=True) or ""
    if name and world.quirks.strict_names and not _NAME.fullmatch(name):
        metadata.add_error("name", "4 to 50 letters, digits and hyphens, no hyphen first or last")
    return name


def read_tags(metadata: BodyReader) -> list[str] | None:
    """Reads the tags: 4 to 30 letters, digits and hyphens each."""
    if "tags" not in metadata:
        return None
    tags = metadata.items("tags")
    for tag in tags:
        if not isinstance(tag, str) or len(tag) < 4:
            metadata.add_error("Tag", "length must be at least 4")
        elif len(tag) > 30:
            metadata.add_error("Tag", "length must be at most 30")
        elif not _TAG.fullmatch(tag):
            metadata.add_error("Tag", "only letters, digits and hyphens are allowed")
    return tags


def read_region(metadata: BodyReader, *, required: bool) -> str | None:
    """Reads the region. There is only one; the message for others is that of the real API (api §5.5)."""
    value = metadata.nested("location").text("value", required=required)
    if value and value != REGION:
        metadata.add_error("Name", f"Location Value: {value} not found.")
    return value or None


def read_billing_plan(properties: BodyReader, default: str = "Hour") -> dict[str, str | None]:
    return {"billingPeriod": properties.nested("billingPlan").choice("billingPeriod", PERIODS, default)}


def last_segment(uri: str) -> str:
    return uri.rstrip("/").rpartition("/")[2].lower()


def resolve_uri(world: World, project: Resource, kind: Kind, uri: str | None, label: str) -> Resource:
    """Returns the referenced resource; raises an error if it is missing."""
    found = world.store.find(last_segment(uri or ""))
    if found is None or found.kind is not kind or found.project is not project or not world.is_readable(found):
        raise dependency(f"{label} not found")
    return found


def require_resource(world: World, project: Resource, kind: Kind, uri: str | None, label: str) -> Resource:
    """Returns the referenced resource; raises an error if it is missing or not ready."""
    found = resolve_uri(world, project, kind, uri, label)
    require_ready(found, label)
    return found


def require_unused(world: World, project: Resource, kind: Kind, uri: str | None, label: str) -> Resource:
    """Returns the referenced volume or elastic IP; raises an error if it is missing, not ready, or in use."""
    found = resolve_uri(world, project, kind, uri, label)
    check_unused(found, label)
    return found


def require_ready(found: Resource | None, label: str) -> Resource | None:
    if found is not None and not found.settled:
        raise not_settled(label)
    return found


def check_unused(resource: Resource, label: str) -> None:
    if resource.state != "NotUsed":
        raise not_settled(label)
