"""Writes an import as YAML: as one stream, or as one file per object."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from hooks.aruba.engine.read.tenancy import ADOPTION_GRANTS
from hooks.aruba.importing import Adopted, Import, Survey
from hooks.aruba.model.groups import needs
from hooks.manifests.text import to_yaml
from hooks.meta.text import one_line

LEFT_OUT = "left-out.txt"


class CannotWrite(Exception):
    """The directory is not writable, or holds files that would be overwritten."""


def stream(made: Import, found: Survey, project: str) -> str:
    """Returns all manifests as one text that begins with the resources that are left out."""
    head = "".join(f"# {line}\n" for line in (*_head(made, project), *_left(made, found)))
    return head + "".join(f"---\n{_document(one)}" for one in made.adopted)


def write(made: Import, found: Survey, project: str, folder: Path, *, force: bool) -> None:
    """Writes a file for each object, and one that lists what is left out.

    Raises CannotWrite, before the first write if a file already exists.
    """
    texts = {f"{_file(one)}.yaml": _document(one) for one in made.adopted}
    left = [*_left(made, found)]
    if left:
        texts[LEFT_OUT] = "".join(f"{line}\n" for line in [*_head(made, project), *left])
    try:
        existing = sorted(name for name in texts if (folder / name).exists())
        if existing and not force:
            more = f" and {len(existing) - 1} more files exist" if existing[1:] else " exists"
            raise CannotWrite(f"{folder / existing[0]}{more}: nothing was written. Pass --force to overwrite")
        folder.mkdir(parents=True, exist_ok=True)
        for name, text in texts.items():
            (folder / name).write_text(text, encoding="utf-8")
        if not left:
            (folder / LEFT_OUT).unlink(missing_ok=True)
    except OSError as fault:
        raise CannotWrite(f"--output {folder}: {fault.strerror or fault}") from fault


def _file(one: Adopted) -> str:
    return f"{one.found.kind.names.singular}-{one.manifest['metadata']['name']}"


def _document(one: Adopted) -> str:
    kind = one.found.kind
    grant = f"its Namespace needs the ID of the project in the annotation {ADOPTION_GRANTS}"
    remarks = (*([needs(kind.group)] if kind.group else []), *([grant] if kind.privileged else []), *one.remarks)
    return "".join(f"# {one.found}: {remark}\n" for remark in remarks) + to_yaml(one.manifest)


def _head(made: Import, project: str) -> Iterator[str]:
    yield f"Aruba Cloud project {one_line(project, 100)}: {len(made.adopted)} objects adopt its resources unchanged."
    yield "Applying them changes nothing in the cloud, and neither does deleting them again."


def _left(made: Import, found: Survey) -> Iterator[str]:
    yield from found.doubts
    yield from found.refused
    yield from map(str, made.left)
