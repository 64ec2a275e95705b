"""Finds the chart of a Helm release: in its record, at `--chart`, or in the user's Helm repositories.

A record has the chart's own files, but neither its subcharts nor its origin.
"""

from __future__ import annotations

import os
import re
from argparse import Namespace
from base64 import b64decode
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import NamedTuple

from hooks.cli.bundles.bundle import PackedFiles
from hooks.cli.bundles.packing import pack_chart_archive, pack_files, pack_loaded_chart
from hooks.cli.charts.pull import RemoteChart, pull_chart
from hooks.cli.charts.remote import find_remote_chart
from hooks.cli.charts.repositories import read_repositories
from hooks.cli.objects.object_client import CommandError
from hooks.cli.output.yaml_output import as_yaml
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.errors import InvalidFileError
from hooks.component.archive import CHART_FILE
from hooks.component.controllers.takeover.chart_comparison import is_same_chart
from hooks.component.render.fault import BadInput

_FROM_SUBCHART = re.compile(r"(?m)^(# Source: )?[^/\s]+/charts/")


class FoundChart(NamedTuple):
    source: PackedFiles
    origin: str = ""
    """Empty for the chart in the record."""


class ChartFinder:
    """Downloads each chart once, however many releases have it."""

    def __init__(self, reference: str | None, plain_http: bool) -> None:
        self._reference = reference
        self._plain_http = plain_http
        self._load = cache(self._read_or_download)

    def find(self, record: Raw) -> Iterator[FoundChart | str]:
        """Yields each chart that has the recorded files, and for each other place, why it has none."""
        chart, meta = record["chart"], record["chart"]["metadata"]
        if not self._reference:
            yield from _from_record(record)
        try:
            names = [] if self._reference else [entry.name for entry in read_repositories(os.environ)]
        except BadInput as error:
            yield str(error)
            return
        for reference in filter(None, [self._reference, *(f"{name}/{meta['name']}" for name in names)]):
            source = self._load(reference, meta["version"])
            yield source if isinstance(source, str) else _match_record(source, reference, chart)
        if self._reference:
            yield from _from_record(record)

    def _read_or_download(self, reference: str, version: str) -> PackedFiles | str:
        try:
            options = Namespace(source=reference, repo=None, version=None, devel=False, plain_http=False)
            remote = find_remote_chart(options) if reference == self._reference else RemoteChart(reference)
            if remote is None:
                return pack_files(Path(reference), None)
            remote = remote._replace(version=version, plain_http=self._plain_http)
            return pack_chart_archive(pull_chart(remote), str(remote))
        except (BadInput, InvalidFileError) as error:
            return "; ".join(error.args)
        except CommandError as error:
            return str(error.message)


def _match_record(source: PackedFiles, reference: str, chart: Raw) -> FoundChart | str:
    """After an upgrade with Helm's --reuse-values, the release has other defaults than the published chart."""
    origin = str(RemoteChart(reference))  # without the token of a signed URL
    for files in (source.files, {**source.files, "values.yaml": _as_file(chart.get("values"))}):
        if is_same_chart(chart, files):
            return FoundChart(source._replace(files=files), origin)
    return f"{origin} is not the chart that is installed"


def _from_record(record: Raw) -> Iterator[FoundChart | str]:
    """Helm records only the enabled dependencies. A subchart need not be declared, so its objects count too."""
    chart = record["chart"]
    try:
        paths = (record.get("manifest") or "", *(hook["path"] for hook in record.get("hooks") or ()))
        if chart["metadata"].get("dependencies") or any(map(_FROM_SUBCHART.search, paths)):
            yield "Helm's record lacks the subcharts"
            return
        entries = (*(chart.get("templates") or ()), *(chart.get("files") or ()))
        files = {entry["name"]: b64decode(entry.get("data") or "") for entry in entries}
        files |= {CHART_FILE: _as_file(chart["metadata"]), "values.yaml": _as_file(chart.get("values"))}
        if schema := chart.get("schema"):
            files["values.schema.json"] = b64decode(schema)
        yield FoundChart(pack_loaded_chart(files, "Helm's record"))
    except (BadInput, KeyError, TypeError, ValueError, AttributeError):
        yield "the chart in Helm's record is damaged"


def _as_file(content: Raw | None) -> bytes:
    return as_yaml([content]).removeprefix("---\n").encode() if content else b""
