"""Reads the histories that charts.yaml lists, and finds their charts in a folder."""

import re
from pathlib import Path
from typing import NamedTuple

import yaml

from comparisons.versions.history import CHANGE, VALUES, History, build_history, charts_in
from tests.support.offline import write_files

CATALOG = Path(__file__).with_name("charts.yaml")


class Histories(NamedTuple):
    available: dict[str, History]
    missing: dict[str, str]
    """For each listed history that lacks charts, a message that says where they are published."""


def find_histories(folder: Path, scratch: Path) -> Histories:
    """Returns the listed histories and the folder's own. The listed values are written to files below `scratch`."""
    folder = folder.resolve()
    available = {}
    missing = {}
    for subfolder in sorted(folder.glob("*")):
        if charts := charts_in(subfolder):
            history = build_history(charts, subfolder)
            available[history.name] = history
    for name, entry in yaml.safe_load(CATALOG.read_text()).items():
        present = {_version_of(chart): chart for chart in charts_in(folder / name)}
        absent = [version for version in entry["versions"] if version not in present]
        has_own_values = any((folder / name / file).exists() for file in (VALUES, CHANGE))
        has_own_versions = absent and present.keys() - set(entry["versions"])
        if present and (has_own_values or has_own_versions):
            continue
        if absent:
            available.pop(name, None)
            missing[name] = (
                f"{folder / name} lacks {name} {', '.join(absent)}. "
                f"The chart is published at {entry['origin']}, and its source is at {entry['source']}"
            )
            continue
        files = {VALUES: yaml.safe_dump(entry["values"]), CHANGE: yaml.safe_dump(entry["change"])}
        charts = [present[version] for version in entry["versions"]]
        available[name] = build_history(charts, write_files(scratch / name, files))
    return Histories(available, missing)


def _version_of(chart: Path) -> str:
    return re.sub(r"^\D*", "", chart.name.removesuffix(".tgz"))
