"""Values that the schema accepts, but with which no resource can be created. `kubectl apply` warns about them.

The API server does not refuse them, because stored objects must stay valid. The rules are CEL, so that the chart's
admission policy and local mode share them. They use its core and `split`, which every supported Kubernetes has.
"""

from collections.abc import Iterator

from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Impossible, Kind

_OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])"
ADDRESS = f"({_OCTET}[.]){{3}}{_OCTET}"
PREFIX = "(3[0-2]|[0-2]?[0-9])"
_NAME = "[a-z0-9]([-a-z0-9.]*[a-z0-9])?"


def matches(text: str, pattern: str) -> str:
    """Returns the condition that the whole of a CEL text matches."""
    return f"{text}.matches('^({pattern})$')"


def has(field: str) -> str:
    """Returns the condition that a field with a dotted path is set."""
    parts = field.split(".")
    return " && ".join(f"has(self.{'.'.join(parts[:end])})" for end in range(1, len(parts) + 1))


def impossible(kind: Kind) -> Iterator[Impossible]:
    """Yields the rules of the kind, and those that follow from its references."""
    yield from kind.impossible
    for field in kind.references:
        yield Impossible(
            f"{has(field.name)} && {_as_list(field)}.exists(one, !{matches('one.name', _NAME + '|' * field.optional)})",
            f"spec.{field.name} needs the name of an object: lowercase letters, digits, hyphens and dots",
        )
        if field.many:
            items = _as_list(field)
            yield Impossible(
                f"{has(field.name)} && size({items}) <= 100 && {items}.exists(a, size({items}.filter(b, a == b)) > 1)",
                f"spec.{field.name} names an object more than once",
            )


def _as_list(field: FieldSpec) -> str:
    return f"self.{field.name}" if field.many else f"[self.{field.name}]"
