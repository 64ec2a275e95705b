"""Compares the files of a chart with the chart in the record of a Helm release.

The record has templates and other files as they are, but `Chart.yaml` and `values.yaml` only as parsed values, and no
subcharts. A difference that it cannot show is found later, in the rendered objects (`check`).
"""

from __future__ import annotations

import json
import re
from base64 import b64decode
from codecs import BOM_UTF8
from collections.abc import Mapping
from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.documents import read_map
from hooks.common.parsing.errors import InvalidFileError
from hooks.component.archive import CHART_FILE
from hooks.component.model.helm import plain_version
from hooks.component.render.helm.ignore import apply_helmignore

_TEMPLATE = re.compile(r"templates/(?!\.)")
_WITH_DIGEST = re.compile(r"[\w.-]{1,100}\+[0-9a-f]{12}", re.ASCII)
_MAX_PARSED_BYTES = 2**20
_UNREADABLE = (KeyError, TypeError, ValueError, AttributeError, RecursionError, InvalidFileError)


def is_same_chart(recorded: Any, source: Mapping[str, str | bytes]) -> bool | None:
    """Says whether the chart in the source is the recorded one. Returns None if either cannot be read."""
    files = {name: _without_bom(content) for name, content in source.items()}
    try:
        return all(check(recorded, files) for check in (_has_same_files, _has_same_metadata, _has_same_defaults))
    except _UNREADABLE:
        return None


def version_with_digest(recorded: Any, source: Mapping[str, str | bytes]) -> str | None:
    """Returns the recorded version if Flux has appended the digest of an OCI artifact to it."""
    try:
        version = recorded["metadata"]["version"]
        own = _parse_yaml({CHART_FILE: _without_bom(source[CHART_FILE])}, CHART_FILE)["version"]
        return str(version) if _WITH_DIGEST.fullmatch(version) and version != own else None
    except _UNREADABLE:
        return None


def _without_bom(content: str | bytes) -> bytes:
    return (content.encode() if isinstance(content, str) else content).removeprefix(BOM_UTF8)


def _has_same_files(recorded: Raw, files: Mapping[str, bytes]) -> bool:
    """Compares the files. Sources omit files such as pictures, so only a template counts as added or removed."""
    entries = (*(recorded["templates"] or ()), *(recorded.get("files") or ()))
    in_release = {entry["name"]: b64decode(entry.get("data") or "") for entry in entries}
    common = (name for name in in_release if name in files and not name.startswith("requirements."))
    if any(files[name] != in_release[name] for name in common):
        return False
    added, removed = apply_helmignore(files).keys() - in_release.keys(), in_release.keys() - files.keys()
    schemas = b64decode(recorded.get("schema") or ""), files.get("values.schema.json", b"")
    return not any(map(_TEMPLATE.match, added | removed)) and schemas[0] == schemas[1]


def _has_same_metadata(recorded: Raw, files: Mapping[str, bytes]) -> bool:
    """Compares `Chart.yaml`, ignoring the build metadata that Flux appends and the line breaks that Helm replaces."""
    in_source, in_release = _parse_yaml(files, CHART_FILE), recorded["metadata"]

    def normalize(name: str, value: object) -> list[str]:
        return (plain_version(value) if name == "version" else str(value)).split()

    compared = (name for name, value in in_source.items() if isinstance(value, str) and name in in_release)
    return all(normalize(name, in_source[name]) == normalize(name, in_release[name]) for name in compared)


def _has_same_defaults(recorded: Raw, files: Mapping[str, bytes]) -> bool:
    """Compares `values.yaml`. The release may have more values, because Helm merges in those of subcharts."""
    in_source, in_release = json.loads(json.dumps(_parse_yaml(files, "values.yaml"))), recorded.get("values") or {}
    has_subcharts = any(name.startswith("charts/") for name in files)
    return _is_subset(in_source, in_release) and (has_subcharts or _is_subset(in_release, in_source))


def _is_subset(part: Any, whole: Any) -> bool:
    if isinstance(part, dict) and isinstance(whole, dict):
        return all(_is_subset(value, whole.get(name)) for name, value in part.items())
    return part is None or bool(part == whole) or (isinstance(part, int) and float(part) == whole)


def _parse_yaml(files: Mapping[str, bytes], name: str) -> Raw:
    if len(content := files.get(name, b"")) > _MAX_PARSED_BYTES:
        raise ValueError(name)
    return read_map(name, content)
