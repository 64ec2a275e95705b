"""Searches the files of a source for manifests, without rendering them. The files need not be valid.

This is for a Component that cannot say what it renders. The search misses an object whose name a template computes.
"""

import re
from collections.abc import Collection, Iterable, Mapping

from hooks.common.kube_types.keys import Key
from hooks.component.render.files import is_inside, resolve_path, select_files
from hooks.component.render.manifest_files import MANIFEST_SUFFIXES

_PATH = re.compile(r"""\bpath["']?:\s*["']?([\w./-]+)""")


def normal_folder(path: object) -> str:
    """Returns the folder that `spec.path` names."""
    return resolve_path("", str(path or "").strip("/")) or ""


def read_documents(
    files: Mapping[str, str | bytes], folder: str, used_folders: Collection[str], *, adds_unused: bool
) -> list[str]:
    """Returns the documents in a folder, and in the folders of the new Components that these define, at any depth.

    With `adds_unused`, or if a folder is missing, it also returns those in none of the `used_folders`.
    """
    names = [name for name in files if name.endswith(MANIFEST_SUFFIXES)]
    documents: list[str] = []
    pending, visited = {folder}, {*used_folders}
    while pending:
        visited.add(current := pending.pop())
        found = _split(files, (name for name in names if is_inside(current, name)))
        adds_unused |= not found
        children = (document for document in found if _has(document, "kind", "Component"))
        pending |= {normal_folder(path) for child in children for path in _PATH.findall(child)} - visited
        documents += found
    unused = (name for name in names if not any(other and is_inside(other, name) for other in visited))
    return [*documents, *(_split(files, unused) if adds_unused else ())]


def find_manifests(keys: Iterable[Key], documents: Collection[str]) -> set[Key]:
    """Returns the objects for which one of the documents has the kind and the name."""
    return {
        key for key in keys if any(_has(text, "name", key.name) and _has(text, "kind", key.kind) for text in documents)
    }


def _split(files: Mapping[str, str | bytes], names: Iterable[str]) -> list[str]:
    texts = (content.decode(errors="replace") for content in select_files(files, names).values())
    return [document for text in texts for document in text.split("\n---")]


def _has(document: str, field: str, value: str) -> bool:
    pattern = rf"""\b{field}["']?:\s*["']?{re.escape(value)}(?![\w.-])"""
    return value in document and re.search(pattern, document) is not None
