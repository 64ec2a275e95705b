"""Finds the files of packaged charts as Helm does. The commands and the render workers share these rules."""

import re
from collections.abc import Mapping

from hooks.component.archive import CHART_FILE, MAX_ENTRIES, MIB, Budget, Files, unpack

MAX_SUBCHART_DEPTH = 20
"""Limits the nesting of subcharts, because an archive can contain itself."""
_PACKED_SUBCHART = re.compile(r"(charts/[^/_.][^/]*/)*charts/[^/_.][^/]*\.tgz")


def unpack_chart(data: bytes, budget: Budget) -> Files | str:
    """Returns the files by their path in the chart, or what is wrong. Helm ignores the names of the top folders."""
    files = unpack(data, budget)
    if isinstance(files, str) or CHART_FILE in files:  # the top folder is "."
        return files
    paths = [path for path in files if "/" in path]
    inner = {path.partition("/")[2]: files[path] for path in paths}
    if CHART_FILE not in inner or len(inner) < len(paths):
        return f"it is not a chart archive, which has one top folder with a {CHART_FILE}: unpack it, and use a folder"
    return inner


def unpack_subcharts(files: Mapping[str, bytes], limit: int) -> Files | str:
    """Replaces each packed subchart, at any depth, with a folder of the same name.

    All files together must fit into `limit`, and unpacking ends as soon as they do not. An error begins with a path.
    """
    sizes = [len(content) for path, content in files.items() if not _PACKED_SUBCHART.fullmatch(path)]
    budget = Budget(limit, sum(sizes), len(sizes))
    result: Files = {}
    pending = list(files.items())[::-1]  # a stack, which keeps the order of the files
    while pending:
        path, content = pending.pop()
        if not _PACKED_SUBCHART.fullmatch(path):
            result[path] = content
        elif path.count("/") > 2 * MAX_SUBCHART_DEPTH:
            return f"{path} is nested too deeply: remove it from the folder charts"
        elif not isinstance(subchart := unpack_chart(content, budget), str):
            pending += ((f"{path}/{name}", subchart[name]) for name in reversed(subchart))
        elif budget.is_exceeded:
            return (
                f"{path}: together with its packed subcharts, the chart has more than {limit // MIB} MiB or "
                f"{MAX_ENTRIES} files: remove unused subcharts"
            )
        else:
            return f"{path}: {subchart}"
    return result
