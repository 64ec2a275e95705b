"""Converts the records of a status that have a meaning only together with the spec or the kind."""

from collections.abc import Callable, Mapping
from typing import Any, TypeVar

from hooks.aruba.engine.read.status import PreviousStatus
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.schema import EditRecord

Binding = TypeVar("Binding")


def convert_digest(applied: str, desired: Mapping[str, Any], digest_of: Callable[[Any], str]) -> str:
    """Returns the digest of the spec, or `applied` if that stands for the same spec.

    Format 1 has the digest of a spec without `tags` as that of an empty list. Another digest would count as an edit,
    which undoes drift that must only be reported.
    """
    current = digest_of(desired)
    if current == applied or "tags" not in desired or desired["tags"] is not None:
        return current
    return applied if digest_of({**desired, "tags": frozenset()}) == applied else current


def convert_bindings(kind: Kind, bindings: Mapping[str, Binding]) -> dict[str, Binding]:
    """Omits the bindings of references that have become mutable since they were recorded."""
    return {name: binding for name, binding in bindings.items() if name not in kind.mutable}


def convert_edit(kind: Kind, record: EditRecord, wanted: str, attached: frozenset[str]) -> EditRecord:
    """Converts the record of a DBaaS's address that has no `apiVersion`, because version 1.0 has ignored the address.

    If the server has no address, that of the spec counts as a new edit. An ignored edit counts as not sent.
    """
    if record.apiVersion is not None:
        return record
    converted = record.model_copy(update={"apiVersion": kind.collection.versions.update})
    if wanted and not attached:
        converted = converted.model_copy(update={"settled": ""})
    if record.sent == wanted:
        converted = converted.model_copy(update={"sent": None, "ignored": None})
    return converted


def was_adopted_without_secret(previous: PreviousStatus) -> bool:
    """Whether the record of "no Secret" is missing. With a Secret, an object was never Ready without a record."""
    return not previous.raw.get("sentSecret") and previous.condition("Ready").get("status") == "True"
