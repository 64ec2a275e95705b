"""Finds objects that name the same connection Secret. A plan writes no Secrets, so its engine does not notice."""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from hooks.aruba.engine.read.other_object import OtherObject, wrap_object
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.planning import FinalStatus, ShadowObjects
from hooks.common.advice import Message
from hooks.common.kube_types.objects import dig


def with_secret_conflicts(
    catalog: Catalog, objects: ShadowObjects, outcomes: Sequence[FinalStatus]
) -> list[FinalStatus]:
    """Turns the outcome of each object that would not get its Secret into a problem."""
    conflicts = {(str(other.kind), str(other.key)): text for other, text in _find_conflicts(catalog, objects)}
    result = []
    for outcome in outcomes:
        text = conflicts.get((outcome.kind, outcome.path))
        if text and not outcome.is_invalid:
            result.append(outcome._replace(done=False, message=Message(text), is_invalid=True))
        else:
            result.append(outcome)
    return result


def _find_conflicts(catalog: Catalog, objects: ShadowObjects) -> Iterator[tuple[OtherObject, str]]:
    writers: dict[tuple[str, str], list[OtherObject]] = defaultdict(list)
    for item in objects.remaining():
        if name := dig(item, "spec", "connectionSecret", "name"):
            writer = wrap_object(catalog[item["kind"]], item)
            writers[writer.namespace, name].append(writer)
    for (namespace, name), group in writers.items():
        rivals = [writer for writer in group if not _is_renamed(writer, group)]
        holder = next((writer for writer in rivals if _has_written(writer, name)), None)
        for writer in rivals:
            holder = holder or writer
            if writer is not holder:
                cause = f"{holder} also has the Secret {namespace}/{name} in spec.connectionSecret"
                yield writer, f"{cause}, and only one object can write it: choose another name"


def _is_renamed(writer: OtherObject, group: Sequence[OtherObject]) -> bool:
    """The new object of a rename takes the Secret over."""
    return writer.handed_over or any(other.kind is writer.kind and other.moved_from == writer.key for other in group)


def _has_written(writer: OtherObject, name: str) -> bool:
    record = writer.status.get("connection") or {}
    return bool(record.get("version")) and name in record.get("names", ())
