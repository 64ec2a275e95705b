"""The warnings about impossible values, as the chart's admission policy has them and as local mode gives them."""

from collections.abc import Iterable, Iterator
from functools import cache

from hooks.aruba.kinds import discover
from hooks.aruba.model import naming
from hooks.aruba.model.annotations import RESOURCE_ID
from hooks.aruba.model.impossible import impossible
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.schedules.model import SCHEDULE
from hooks.common.kube_types.objects import Raw, raw_at


def warning_rules(catalog: Iterable[Kind]) -> list[Raw]:
    """Returns each rule once, with the kinds that have it."""
    kinds: dict[tuple[str, str], list[str]] = {}
    for kind in catalog:
        for rule in impossible(kind):
            kinds.setdefault(rule, []).append(kind.names.kind)
    return [{"kinds": names, "when": when, "text": text} for (when, text), names in kinds.items()]


def kinds_named_in_spec(kinds: Iterable[Kind]) -> list[str]:
    """Returns the kinds whose resources do not get the name of their object."""
    return [str(kind) for kind in kinds if kind.collection.by_name or kind.invocation]


@cache
def _all_named_in_spec() -> list[str]:
    return [*kinds_named_in_spec(discover()), SCHEDULE.kind]


def admission_warnings(rules: list[Raw], new: Raw, old: Raw | None) -> Iterator[str]:
    """Yields the warnings about what this write makes wrong. A resource that is adopted may have any values."""
    yield from naming.warnings(new, old, named_in_spec=new.get("kind") in _all_named_in_spec())
    if new.get("apiVersion") != API_VERSION or RESOURCE_ID in (raw_at(new, "metadata.annotations") or {}):
        return
    spec, before = new.get("spec") or {}, (old or {}).get("spec")
    for rule in rules if spec and spec != before else ():
        violated = new["kind"] in rule["kinds"] and _evaluate(rule["when"], spec)
        if violated and not (before and _evaluate(rule["when"], before)):
            yield f"{new['kind']} {new['metadata']['name']}: {rule['text']}"


def _evaluate(condition: str, spec: Raw) -> bool:
    import cel  # noqa: PLC0415 - only local mode needs it, and the image leaves it out

    try:
        return bool(cel.evaluate(condition, cel.Context(variables={"self": spec}, functions={"split": str.split})))
    except (KeyError, TypeError, ValueError, RuntimeError, OverflowError):  # the policy ignores a failure too
        return False
