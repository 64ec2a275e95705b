"""Writes an import as YAML: as one stream, or as one file per object."""

from collections.abc import Iterator
from pathlib import Path

from hooks.aruba.engine.read.tenancy import ADOPTION_GRANTS
from hooks.aruba.importing import ImportedResource, ImportResult, ProjectContents
from hooks.aruba.model.groups import missing_group_hint
from hooks.common.text import one_line
from hooks.manifests.yaml_writer import to_yaml

LEFT_OUT_FILE = "left-out.txt"


class OutputError(Exception):
    """The directory is not writable, or holds files that would be overwritten."""


def format_stream(result: ImportResult, contents: ProjectContents, project: str) -> str:
    """Returns all manifests as one text that begins with the resources that are left out."""
    head = "".join(f"# {line}\n" for line in (*_header_lines(result, project), *_left_out_lines(result, contents)))
    return head + "".join(f"---\n{_format_document(resource)}" for resource in result.imported)


def write_files(result: ImportResult, contents: ProjectContents, project: str, folder: Path, *, force: bool) -> None:
    """Writes a file for each object, and one that lists what is left out.

    Raises OutputError, before the first write if a file already exists.
    """
    texts = {f"{_file_stem(resource)}.yaml": _format_document(resource) for resource in result.imported}
    left_out = [*_left_out_lines(result, contents)]
    if left_out:
        texts[LEFT_OUT_FILE] = "".join(f"{line}\n" for line in [*_header_lines(result, project), *left_out])
    try:
        existing = sorted(name for name in texts if (folder / name).exists())
        if existing and not force:
            more = f" and {len(existing) - 1} more files exist" if existing[1:] else " exists"
            raise OutputError(f"{folder / existing[0]}{more}: nothing was written. Pass --force to overwrite")
        folder.mkdir(parents=True, exist_ok=True)
        for name, text in texts.items():
            (folder / name).write_text(text, encoding="utf-8")
        if not left_out:
            (folder / LEFT_OUT_FILE).unlink(missing_ok=True)
    except OSError as error:
        raise OutputError(f"--output {folder}: {error.strerror or error}") from error


def _file_stem(resource: ImportedResource) -> str:
    return f"{resource.found.kind.names.singular}-{resource.manifest['metadata']['name']}"


def _format_document(resource: ImportedResource) -> str:
    kind = resource.found.kind
    grant_hint = f"its Namespace needs the ID of the project in the annotation {ADOPTION_GRANTS}"
    group_hints = [missing_group_hint(kind.group)] if kind.group else []
    remarks = (*(group_hints), *([grant_hint] if kind.privileged else []), *resource.remarks)
    return "".join(f"# {resource.found}: {remark}\n" for remark in remarks) + to_yaml(resource.manifest)


def _header_lines(result: ImportResult, project: str) -> Iterator[str]:
    yield f"Aruba Cloud project {one_line(project, 100)}: {len(result.imported)} objects adopt its resources unchanged."
    yield "Applying them changes nothing in the cloud, and neither does deleting them again."


def _left_out_lines(result: ImportResult, contents: ProjectContents) -> Iterator[str]:
    yield from contents.warnings
    yield from contents.refused
    yield from map(str, result.skipped)
