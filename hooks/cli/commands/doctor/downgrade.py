"""Checks whether an older version could read the objects, by the schemas of its CRDs, and whether any is waiting."""

from collections.abc import AsyncIterator, Iterator, Sequence
from typing import Any

from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog
from hooks.cli.connection.cluster import CommandClient, meta
from hooks.cli.inspection.finding import Finding, fail, not_checked, ok
from hooks.cli.objects.consents import is_waiting
from hooks.cli.objects.keys import advise_command, is_component
from hooks.cli.objects.views import parse_object
from hooks.common.advice.remedies import CONFIRM
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.component.model.component import Component, read_component
from hooks.component.model.names import ROLLBACK
from hooks.component.model.revisions import find_revision
from hooks.component.stored import release_secret_name


def shares_any_crd(crds: Sequence[Raw], older: Sequence[Raw]) -> bool:
    """Whether the older files have any CRD of this operator."""
    return any(crd["metadata"]["name"] in _crds_by_name(older) for crd in crds)


async def check_downgrade(cluster: CommandClient, crds: Sequence[Raw], older: Sequence[Raw]) -> AsyncIterator[Finding]:
    """Yields a failure for each object that the older version does not know or would misread."""
    older_by_name = _crds_by_name(older)
    if not shares_any_crd(crds, older):
        yield fail("--back-to has no CRD of this operator", "specify the checkout of the older version")
        return
    findings: list[Finding] = []
    catalog = discover()
    for crd in crds:
        spec, old = crd["spec"], older_by_name.get(crd["metadata"]["name"])
        kind = spec["names"]["kind"]
        path = f"/apis/{spec['group']}/{spec['versions'][0]['name']}/{spec['names']['plural']}"
        try:
            with cluster.progress.display():
                items = await cluster.list_items(path)
        except RequestFailed as error:
            findings.append(not_checked(f"{kind} objects", error.failure))
            continue
        findings += (finding for item in items or () for finding in _check_object(item, crd, old, catalog))
    for finding in findings or [ok("the older version can read all objects")]:
        yield finding


def _check_object(item: Raw, crd: Raw, old: Raw | None, catalog: Catalog) -> Iterator[Finding]:
    """No schema shows in which cases the older version asks, so each open question counts."""
    key = Key(crd["spec"]["group"], crd["spec"]["names"]["kind"], meta(item)["namespace"], meta(item)["name"])
    if (is_component(key) or catalog.get(key.kind)) and is_waiting(parse_object(catalog, key, item)):
        yield fail(f"{key} waits for a confirmation, which the older version may skip", advise_command(key, CONFIRM))
    if is_component(key) and old and (revision := _find_unreadable_rollback(item, old)):
        cause = f"{key} is rolled back to revision {revision}, which the older version cannot read"
        yield fail(cause, "revert or correct its source, and wait until the Component is Ready")
    if old is None:
        fix = "release or delete it first: the older version neither manages nor protects it"
        yield fail(f"the older version does not know {key}", fix)
    elif errors := list(_find_incompatibilities(item.get("spec"), _schema(crd, "spec"), _schema(old, "spec"), "spec")):
        yield fail(f"{key}: in the older version, {'; '.join(errors)}", "change the object before you downgrade")


def _find_unreadable_rollback(item: Raw, old: Raw) -> int | None:
    """Returns the revision of a requested or running rollback, if only the release Secret has it.

    The versions that keep revisions there have the field `status.release.revision`.
    """
    component = read_component(item)
    reads_release_secret = dig(_schema(old, "status"), "properties", "release", "properties", "revision") is not None
    if reads_release_secret or not isinstance(component, Component):
        return None
    status = component.status
    request = component.annotations.get(ROLLBACK, "")
    number = request.partition("@")[0].strip()
    if request != status.rollbackRequest and number.isdecimal():
        entry = find_revision(status.history, int(number))
    elif status.operation and status.operation.rollback:
        entry = find_revision(status.history, status.operation.rollback.to)
    else:
        return None
    return entry.revision if entry and entry.secret == release_secret_name(component.name) else None


def _crds_by_name(files: Sequence[Raw]) -> dict[str, Raw]:
    return {dig(crd, "metadata", "name"): crd for crd in files if crd.get("kind") == "CustomResourceDefinition"}


def _schema(crd: Raw, section: str) -> Any:
    return dig(crd, "spec", "versions", 0, "schema", "openAPIV3Schema", "properties", section)


def _find_incompatibilities(value: Any, schema: Any, old: Any, path: str) -> Iterator[str]:
    """Yields what the old schema rejects or ignores. A new field is accepted while it has its default value."""
    if isinstance(value, list):
        for index, item in enumerate(value):
            yield from _find_incompatibilities(item, dig(schema, "items"), dig(old, "items"), f"{path}[{index}]")
    elif isinstance(value, dict):
        fields = dig(old, "properties") or {}
        required = dig(old, "required") or ()
        missing = (name for name in required if name not in value and dig(fields, name, "default") is None)
        yield from (f"{path}.{name} is required" for name in missing)
        for name, item in value.items() if fields else ():
            if name in fields:
                field_schema = dig(schema, "properties", name)
                yield from _find_incompatibilities(item, field_schema, fields[name], f"{path}.{name}")
            elif item != dig(schema, "properties", name, "default"):
                yield f"{path}.{name} is unknown"
    elif dig(old, "type") == "string" and not isinstance(value, str):
        yield f"{path} must be a string"
    elif value not in (dig(old, "enum") or [value]) or _is_below(value, dig(old, "minimum")):
        yield f"{path} cannot be {value!r}"


def _is_below(value: Any, minimum: float | None) -> bool:
    return minimum is not None and isinstance(value, int | float) and value < minimum
