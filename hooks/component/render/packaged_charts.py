"""Distinguishes a packaged chart from a chart's source folder. Both arrive as an archive."""

from __future__ import annotations

import re
from collections.abc import Mapping

from hooks.common.parsing.text import normalize_text
from hooks.component.model.spec import SourceRef
from hooks.component.render.files import is_inside


def is_packaged(source: SourceRef, files: Mapping[str, str | bytes], folder: str) -> bool:
    """Recognizes the output of `helm package`: one top folder, and a Chart.yaml that is sorted and has no comments."""
    top = folder.partition("/")[0]
    if source.fluxHelmChart:
        return bool(top)
    chart = files.get(f"{top}/Chart.yaml") if source.httpRepository or source.fluxOciRepository else None
    if chart is None or not all(is_inside(top, name) for name in files):
        return False
    keys = re.findall(r"(?m)^[^\s-][^:\n]*", normalize_text(chart))
    return all(map(str.isalpha, keys)) and keys == sorted(keys)
