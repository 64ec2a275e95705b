"""Chooses the files with manifests in a folder that has no kustomization."""

import posixpath
import re
from collections.abc import Mapping

from hooks.common.parsing.splitting import split_documents
from hooks.common.parsing.text import decode_text, normalize_text
from hooks.common.text import MAX_LISTED
from hooks.component.render.files import KUSTOMIZATION_FILES, YAML_SUFFIXES, is_inside

MANIFEST_SUFFIXES = (*YAML_SUFFIXES, ".json")

_TOKEN = re.compile(r'"((?:[^"\\\n]|\\.)*+)"(\s*:\s*(?:"([^"\\\n]*)")?)?|\{\{|[\[\]{}]')
_YAML_KEY = re.compile(r"""(?m)(?:^|[{,]\s*)["']?(apiVersion|kind|metadata|items)["']?[ \t]*:[ \t]*["']?([\w./-]*)""")
_API_VERSION = re.compile(r"([a-z0-9.-]+/)?v\d+((alpha|beta)\d+)?")
_KIND = re.compile(r"[A-Z][A-Za-z0-9]*")
_OTHER_TOOLS = re.compile(r"(.*\.grafana\.app|kustomize\.config\.k8s\.io)/.*")
"""Their files have the form of objects, but no cluster takes them."""


def find_manifests(files: Mapping[str, bytes]) -> list[str]:
    """Returns the sorted names of the files to apply."""
    return sorted(name for name, content in files.items() if may_be_manifest(name, content))


def find_resources(files: Mapping[str, bytes], flux: bool = False) -> list[str]:
    """Returns the manifests, but a subfolder with a kustomization in place of its files.

    Without `flux`, a kustomization counts only if it would otherwise be read as a manifest, and fail.
    """
    names = _flux_manifests(files) if flux else find_manifests(files)
    candidates = files if flux else [name for name in names if posixpath.basename(name) in KUSTOMIZATION_FILES]
    kustomizations = (name for name in candidates if posixpath.basename(name) in KUSTOMIZATION_FILES)
    used = (name for name in kustomizations if flux or any(split_documents(normalize_text(files[name]))))
    bases = set(map(posixpath.dirname, used))
    return sorted(name for name in {*names, *bases} if not any(name.startswith(f"{base}/") for base in bases))


def find_unread(files: Mapping[str, bytes], flux: bool = False) -> list[str]:
    """Returns the files of a folder that are no manifests, except hidden ones and those beside a kustomization."""
    if any(name in files for name in KUSTOMIZATION_FILES):
        return []
    resources = find_resources(files, flux)
    visible = (name for name in files if not is_hidden(name))
    return sorted(name for name in visible if not any(is_inside(resource, name) for resource in resources))


def find_skipped_by_flux(files: Mapping[str, bytes]) -> list[str]:
    """Returns the manifests of a folder that only the default syntax reads. A kustomization names its files itself."""
    if any(name in files for name in KUSTOMIZATION_FILES):
        return []
    resources = find_resources(files, flux=True)
    others = {name: content for name, content in files.items() if not name.endswith(YAML_SUFFIXES)}
    return [name for name in find_manifests(others) if not any(is_inside(resource, name) for resource in resources)]


def _flux_manifests(files: Mapping[str, bytes]) -> list[str]:
    """Flux reads no JSON files. It reads hidden files, except those of other tools, which its sources leave out."""
    names = (name for name in files if name.endswith(YAML_SUFFIXES))
    example = ".hidden/file.yaml"
    return [name for name in names if not is_hidden(name) or may_be_manifest(example, files[name])]


def may_be_manifest(path: str, content: bytes | str) -> bool:
    """Says whether to read a file. Other tools use JSON and hidden folders too, so there its content decides.

    A damaged manifest counts.
    """
    if posixpath.basename(path).startswith(".") or not path.lower().endswith(MANIFEST_SUFFIXES):
        return False
    text = decode_text(content)
    if path.endswith(YAML_SUFFIXES) and not (is_hidden(path) and re.search(r"(?m)^\w+:", text)):
        return True
    text = re.sub("[\0\ufeff\udcff\udcfe]", "", text)  # the reader says what is wrong with damaged UTF-16
    if path.lower().endswith(".json") and text.lstrip().startswith(("{", "[")):
        fields, complete = _json_fields(text)
    else:
        fields, complete = dict(reversed(_YAML_KEY.findall(text))), True
    version, kind = fields.get("apiVersion", ""), fields.get("kind", "")
    if _OTHER_TOOLS.fullmatch(version) or (kind == "Dashboard" and not version):
        return False
    has_type = _API_VERSION.fullmatch(version) or _KIND.fullmatch(kind) or (version and kind)
    return bool(has_type) and (not complete or "metadata" in fields or "items" in fields)


def is_hidden(path: str) -> bool:
    return "/." in f"/{path}"


def suggest_folder(files: Mapping[str, bytes], folder: str) -> str | None:
    """Says where the charts and kustomizations are, if a folder is none but has some among its files."""
    paths = sorted(files, key=lambda path: path.count("/"))
    found: dict[str, str] = {}
    for inner, name in map(posixpath.split, paths):
        if not inner and name.startswith(KUSTOMIZATION_FILES):  # also with the suffix of a template
            return None if name in KUSTOMIZATION_FILES else _suggest_file_name([name], folder)
        if name in ("Chart.yaml", *KUSTOMIZATION_FILES) and not any(is_inside(other, inner) for other in found):
            found[inner] = name
    if not found:
        return _suggest_file_name(paths, folder)
    folders = [posixpath.join(folder, inner) for inner in found]
    if len(folders) > 1:
        names = ", ".join(folders[:MAX_LISTED]) + f" and {len(folders) - MAX_LISTED} more" * (len(folders) > MAX_LISTED)
        return f"there are charts or kustomizations in {names}: set spec.path to one of them"
    return f"{folders[0]} has a {found.popitem()[1]}: set spec.path to {folders[0]}"


def _suggest_file_name(paths: list[str], folder: str) -> str | None:
    for path in paths:
        if match := re.fullmatch(r"(chart|kustomization)\.ya?ml", path, re.IGNORECASE):
            expected = "Chart.yaml" if match[1].lower() == "chart" else KUSTOMIZATION_FILES[0]
            return f"if {posixpath.join(folder, path)} describes the folder, rename it to {expected}"
    return None


def _json_fields(text: str) -> tuple[dict[str, str], bool]:
    """Returns the top-level keys with their texts, and whether all brackets are closed. A template has no keys."""
    fields: dict[str, str] = {}
    depth = 0
    for token in _TOKEN.finditer(text):
        if token[0] == "{{":
            return {}, True
        if token[1] is None:
            depth += 1 if token[0] in "[{" else -1
        elif token[2] and depth == 1:
            fields.setdefault(token[1], token[3] or "")
    return fields, depth == 0
