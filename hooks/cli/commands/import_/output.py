"""Formats the import of a cloud project as YAML: as one stream, or as one file per object."""

from collections.abc import Iterator
from pathlib import Path

from hooks.aruba.importing import ImportedResource, ImportResult, ProjectContents
from hooks.aruba.model.groups import missing_group_hint
from hooks.cli.commands.import_.writing import LEFT_OUT_FILE, write_folder
from hooks.common.text import one_line
from hooks.manifests.yaml_writer import to_yaml


def format_stream(result: ImportResult, contents: ProjectContents, project: str) -> str:
    """Returns all manifests as one text that begins with the resources that are left out."""
    head = "".join(f"# {line}\n" for line in (*_header_lines(result, project), *left_out_lines(result, contents)))
    return head + "".join(f"---\n{_format_document(resource)}" for resource in result.imported)


def write_files(result: ImportResult, contents: ProjectContents, project: str, folder: Path, *, force: bool) -> None:
    """Writes a file for each object, and one that lists what is left out.

    Raises `CommandError`, before the first write if a file already exists.
    """
    texts = {file_name(resource): _format_document(resource) for resource in result.imported}
    left_out = left_out_lines(result, contents)
    if left_out:
        texts[LEFT_OUT_FILE] = "".join(f"{line}\n" for line in [*_header_lines(result, project), *left_out])
    write_folder(folder, texts, force=force)


def file_name(resource: ImportedResource) -> str:
    return f"{resource.found.kind.names.singular}-{resource.manifest['metadata']['name']}.yaml"


def _format_document(resource: ImportedResource) -> str:
    kind = resource.found.kind
    group_hints = [missing_group_hint(kind.group)] if kind.group else []
    remarks = (*group_hints, *resource.remarks)
    return "".join(f"# {resource.found}: {remark}\n" for remark in remarks) + to_yaml(resource.manifest)


def _header_lines(result: ImportResult, project: str) -> Iterator[str]:
    yield f"Aruba Cloud project {one_line(project, 100)}: {len(result.imported)} objects adopt its resources unchanged."
    yield "Applying them changes nothing in the cloud, and neither does deleting them again."


def left_out_lines(result: ImportResult, contents: ProjectContents) -> list[str]:
    return [*contents.warnings, *contents.refused, *map(str, result.skipped)]
