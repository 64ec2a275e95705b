"""Notices the variables in files that a Component without any variable would apply as literal text. No I/O."""

import re
from collections.abc import Mapping

from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first

_VARIABLE = re.compile(rb"(?<!\$)\$\{\w")


def find_files_with_variables(files: Mapping[str, bytes]) -> list[str]:
    """Returns the files that contain `${NAME`. In a chart, that is almost always part of a shell script."""
    if "Chart.yaml" in files:
        return []
    return sorted(path for path, content in files.items() if _VARIABLE.search(content))


def describe_unsubstituted(files: Mapping[str, bytes], spec: Raw) -> str:
    """Returns a note if the files have variables, but the spec of a new Component sets none."""
    if dig(spec, "postBuild", "substitute") or not (paths := find_files_with_variables(files)):
        return ""
    return f"${{...}} in {list_first(paths)} stays as it is. If it is a variable, set it with --substitute NAME=VALUE"
