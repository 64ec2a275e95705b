"""Checks whether an older version could read the objects, by the schemas of its CRDs."""

from __future__ import annotations

from collections.abc import AsyncIterator, Iterator, Sequence
from typing import Any

from hooks.cli.doctor.finding import Finding, fail, not_checked, ok
from hooks.cli.doctor.way_back_hooks import repeated_hooks, runs_hooks_as_waves
from hooks.cli.shared.cluster import Cluster, at, path_name
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure


def has_crd(crds: Sequence[Raw], older: Sequence[Raw]) -> bool:
    """Says whether the older files have any CRD of this operator."""
    return any(crd["metadata"]["name"] in _by_name(older) for crd in crds)


async def way_back(cluster: Cluster, crds: Sequence[Raw], older: Sequence[Raw]) -> AsyncIterator[Finding]:
    """Yields a failure for each object that the older version does not know or would misread."""
    known = _by_name(older)
    if not has_crd(crds, older):
        yield fail("--back-to has no CRD of this operator", "name the checkout of the older version")
        return
    findings = []
    for crd in crds:
        spec, old = crd["spec"], known.get(crd["metadata"]["name"])
        kind = spec["names"]["kind"]
        path = f"/apis/{spec['group']}/{spec['versions'][0]['name']}/{spec['names']['plural']}"
        with cluster.progress.shown():
            items = await cluster.items(path)
        if isinstance(items, KubeFailure):
            findings.append(not_checked(f"{kind} objects", items))
            continue
        for item in items or ():
            name = f"{kind} {path_name(item)}"
            if old is None:
                fix = "release or delete it first: the older version neither manages nor protects it"
                findings.append(fail(f"the older version does not know {name}", fix))
            elif faults := list(_faults(item.get("spec"), _spec(crd), _spec(old), "spec")):
                findings.append(fail(f"{name}: in the older version, {'; '.join(faults)}", "rewrite the object first"))
        if old and runs_hooks_as_waves(old):
            findings += [finding async for finding in repeated_hooks(cluster, items or ())]
    for finding in findings or [ok("the older version can read all objects")]:
        yield finding


def _by_name(files: Sequence[Raw]) -> dict[str, Raw]:
    return {at(crd, "metadata", "name"): crd for crd in files if crd.get("kind") == "CustomResourceDefinition"}


def _spec(crd: Raw) -> Any:
    return at(crd, "spec", "versions", 0, "schema", "openAPIV3Schema", "properties", "spec")


def _faults(value: Any, schema: Any, old: Any, path: str) -> Iterator[str]:
    """A new field with its default value is no fault, because nobody has asked for it."""
    if isinstance(value, list):
        for index, one in enumerate(value):
            yield from _faults(one, at(schema, "items"), at(old, "items"), f"{path}[{index}]")
    elif isinstance(value, dict):
        known = at(old, "properties") or {}
        lacking = (
            name for name in at(old, "required") or () if name not in value and at(known, name, "default") is None
        )
        yield from (f"{path}.{name} is required" for name in lacking)
        for name, one in value.items() if known else ():
            if name in known:
                yield from _faults(one, at(schema, "properties", name), known[name], f"{path}.{name}")
            elif one != at(schema, "properties", name, "default"):
                yield f"{path}.{name} is unknown"
    elif at(old, "type") == "string" and not isinstance(value, str):
        yield f"{path} must be a text"
    elif value not in (at(old, "enum") or [value]):
        yield f"{path} cannot be {value!r}"
