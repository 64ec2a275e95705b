"""`check`: finds the mistakes in a repository without a cluster or an account.

`rendering` renders the Components of a checkout, `schemas` validates each object, and `relations` runs the plan
of the cloud and the other checks between objects. `locations` then finds the line of each finding.
For single files, the whole repository is checked, and `selection` keeps what concerns them.
`printed_objects` prints the objects themselves.
"""

from __future__ import annotations

import asyncio
import os
from argparse import Namespace
from collections.abc import Sequence
from contextlib import aclosing
from pathlib import Path
from secrets import token_bytes
from typing import NamedTuple

from hooks.cli.checkout.discovery import is_component
from hooks.cli.checkout.findings import CheckedObject, CheckFinding, FileOrigin, Severity, unchecked
from hooks.cli.checkout.folder import Checkout, find_repositories, open_checkout
from hooks.cli.checkout.inputs import read_named_files
from hooks.cli.checkout.roots import with_namespace
from hooks.cli.commands.check import relations
from hooks.cli.commands.check.absent import postpone_absences
from hooks.cli.commands.check.encrypted import excuse_placeholders
from hooks.cli.commands.check.locations import Locator, Place
from hooks.cli.commands.check.output import FORMATS, CheckReport, LocatedFinding
from hooks.cli.commands.check.printed_objects import Listing, as_repeatable, list_objects, print_listings
from hooks.cli.commands.check.rendering import RepositoryReader
from hooks.cli.commands.check.schemas import SchemaCheck
from hooks.cli.commands.check.selection import FileSelection
from hooks.cli.output.formatting import print_stderr, report_failure
from hooks.cli.previews.rendered import is_cloud_object
from hooks.cli.usage.helm_verbs import RENDER_A_CHART
from hooks.common.clock import SystemClock
from hooks.common.parsing.documents import read_objects
from hooks.common.parsing.errors import InvalidFileError
from hooks.component.archive import CHART_FILE
from hooks.component.model.kinds import CRD
from hooks.component.planning.cluster_facts import ClusterFacts
from hooks.component.planning.remote_charts import DownloadChart
from hooks.component.render.fault import BadInput
from hooks.component.render.files import is_inside
from hooks.component.render.pool import WorkerPool
from hooks.component.render.process import WorkerProcess


class _FolderResult(NamedTuple):
    checkout: Checkout
    reader: RepositoryReader
    findings: list[CheckFinding]
    locator: Locator

    def select(self, files: Sequence[str]) -> FileSelection:
        return FileSelection(files, self.checkout.files, self.reader.origins, self.reader.objects, self.locator)


class _Checked(NamedTuple):
    """What the command has found for one folder, or for the named files of one repository."""

    result: _FolderResult
    files: Sequence[str] = ()
    cluster: str = ""
    """The folder, if the command line has several."""


class _Inputs(NamedTuple):
    """What is the same for all folders."""

    args: Namespace
    given: Sequence[CheckedObject]
    pool: WorkerPool
    download: DownloadChart | None

    def new_reader(self, checkout: Checkout, schemas: SchemaCheck, *, for_printing: bool) -> RepositoryReader:
        served = [*self.args.api_versions, *schemas.own_kinds]
        facts = ClusterFacts(self.args.kube_version, served, 1, token_bytes(32), SystemClock().now())
        if for_printing:
            facts = as_repeatable(facts)
        namespace = self.args.namespace
        return RepositoryReader(checkout, self.given, namespace, facts, self.pool, schemas, self.download, for_printing)


def run(args: Namespace) -> int:
    """Returns 0, 1 if there is an error, or 2 if the input of the command is invalid."""
    try:
        report, listings = asyncio.run(_check_all(args))
    except (InvalidFileError, BadInput, OSError) as error:
        texts = [f"cannot read {error.filename}: {error.strerror}"] if isinstance(error, OSError) else error.args
        return report_failure("check", *texts)
    if args.output == "yaml":
        print_listings(listings, report)
    else:
        print(*FORMATS[args.output](report), sep="\n")
    return int(bool(report.of(Severity.ERROR)))


def _read_given(args: Namespace) -> list[CheckedObject]:
    """Returns the objects of `-f`. Most can be incomplete stand-ins, but a render reads all of a ConfigMap."""
    documents = read_objects(read_named_files(args.filename, lambda note: print_stderr("check", note)))
    given, faults = with_namespace((raw for _, raw in documents), FileOrigin(""), args.namespace)
    schemas = SchemaCheck()
    faults += (fault for obj in given if obj.key[:2] == ("", "ConfigMap") for fault in schemas.check(obj))
    if faults:
        raise InvalidFileError(*(f"-f: {fault.text}" for fault in faults))
    return [schemas.as_stored(obj) for obj in given]


async def _check_all(args: Namespace) -> tuple[CheckReport, list[Listing]]:
    """Returns the findings, and the objects if they are to be printed."""
    given = _read_given(args)
    folders = [path for path in args.paths if path.is_dir()]
    files = [_resolve_file(path) for path in args.paths if not path.is_dir()]
    download = _new_downloader() if args.download_charts else None
    async with aclosing(WorkerPool([WorkerProcess()])) as pool:
        inputs = _Inputs(args, given, pool, download)
        parts = []
        for folder in folders:
            result = await _check_folder(folder, args.files, inputs)
            parts.append(_Checked(result, cluster=str(folder) if len(folders) > 1 else ""))
            files = _without_used(files, result)
        for top, named in _group_by_repository(files, args.files).items():
            parts.append(_Checked(await _check_folder(top, top, inputs), named))
        listings = [await _list_objects(part, inputs) for part in parts if args.output == "yaml"]
    reports = list(map(_report_part, parts))
    findings = [finding for report in reports for finding in report.findings]
    report = CheckReport(findings, sum(item.objects for item in reports), sum(item.components for item in reports))
    return report, listings


def _new_downloader() -> DownloadChart:
    from hooks.cli.charts.downloads import ChartDownloads  # noqa: PLC0415 - only --download-charts needs it

    return ChartDownloads().download


async def _list_objects(part: _Checked, inputs: _Inputs) -> Listing:
    reader = inputs.new_reader(part.result.checkout, SchemaCheck(), for_printing=True)
    await reader.read()
    objects = reader.objects
    if part.files:
        result = part.result._replace(reader=reader, locator=Locator(part.result.checkout.files, reader.downloaded))
        objects = list(filter(result.select(part.files).has_object, objects))
    return list_objects(objects, inputs.given, reader, part.result.reader, part.cluster)


def _resolve_file(path: Path) -> Path:
    if not (path.exists() or path.is_symlink()):
        raise InvalidFileError(f"{path} does not exist: pass a folder with manifests, or files")
    return path.parent.resolve() / path.name


def _group_by_repository(files: Sequence[Path], given_top: Path | None) -> dict[Path, list[str]]:
    """Returns the top folder of each repository, and the paths of the files in it."""
    tops = dict.fromkeys(files, given_top.resolve()) if given_top else find_repositories(files)
    groups: dict[Path, list[str]] = {}
    for file, top in tops.items():
        if not file.is_relative_to(top):
            raise InvalidFileError(f"{file} is not inside {given_top}: correct --files")
        groups.setdefault(top, []).append(file.relative_to(top).as_posix())
    return groups


async def _check_folder(path: Path, top: Path | None, inputs: _Inputs) -> _FolderResult:
    checkout = open_checkout(path, top)
    schemas = SchemaCheck()
    reader = inputs.new_reader(checkout, schemas, for_printing=False)
    await reader.read()
    between_objects = await _check_objects(reader, inputs.given, schemas, checkout.folder, inputs.args)
    findings = [*reader.findings, *(between_objects if reader.is_complete else postpone_absences(between_objects))]
    findings = list(excuse_placeholders(findings))
    has_errors = any(finding.severity is Severity.ERROR for finding in findings)
    if not (has_errors or any(is_component(obj.raw) or is_cloud_object(obj.raw) for obj in reader.objects)):
        if (path / CHART_FILE).is_file():
            raise InvalidFileError(f"{path} is a chart, and no Component: pass a repository. {RENDER_A_CHART}")
        raise InvalidFileError(f"{path} has no Component and no cloud object: pass the folder with their manifests")
    locator = Locator(checkout.files, reader.downloaded)
    return _FolderResult(checkout, reader, findings, locator)


async def _check_objects(
    reader: RepositoryReader, given: Sequence[CheckedObject], schemas: SchemaCheck, folder: str, args: Namespace
) -> list[CheckFinding]:
    objects = reader.objects
    everything = [*given, *reader.unmanaged, *objects]
    schemas.add_crds(obj.raw for obj in (*given, *objects) if obj.key[:2] == CRD)
    checked = [(obj, list(schemas.check(obj))) for obj in objects]
    valid = [obj for obj, findings in checked if not findings]
    unusable = {obj.key for obj, findings in checked if findings} | {obj.key for obj in reader.unmanaged}
    return [
        *(finding for _, findings in checked for finding in findings),
        *relations.check_duplicates(objects),
        *relations.check_dependencies(valid, everything),
        *relations.check_pod_inputs(valid, everything),
        *relations.check_chart_sources(valid, everything),
        *relations.check_policies(valid),
        *relations.check_likely_mistakes(valid),
        *relations.check_approvals(valid),
        *(() if args.allow_unlisted else relations.check_catalog(valid)),
        *await relations.check_cloud(valid, given, unusable, folder),
    ]


def _without_used(files: Sequence[Path], result: _FolderResult) -> list[Path]:
    """Returns the files that the check of a folder has not covered."""
    top = result.checkout.top
    names = [file.relative_to(top).as_posix() for file in files if file.is_relative_to(top)]
    used = {top / name for name in result.select(names).used} if names else set()
    return [file for file in files if file not in used]


def _report_part(part: _Checked) -> CheckReport:
    result, files = part.result, part.files
    if not files:
        return _report(part, result.findings, result.reader.objects)
    selection = result.select(files)
    findings = [item for item in result.findings if selection.has_finding(item, result.locator.locate(item))]
    explained = {item.subject.path for item in findings if isinstance(item.subject, FileOrigin)}
    text = "it is not read as a manifest, and no Component that was found uses it"
    findings += [unchecked(text, FileOrigin(file)) for file in files if file not in selection.used | explained]
    return _report(part, findings, list(filter(selection.has_object, result.reader.objects)))


def _report(part: _Checked, findings: Sequence[CheckFinding], objects: Sequence[CheckedObject]) -> CheckReport:
    checkout, locator = part.result.checkout, part.result.locator
    located = []
    for finding in findings:
        places = locator.locate(finding)
        if finding.other:
            places.append(locator.locate_object(finding.other))
        relative = [Place(os.path.relpath(checkout.top / file), line) for file, line in places]
        place_names_cluster = is_inside(checkout.folder, places[0].file)
        located.append(LocatedFinding(finding, relative, "" if place_names_cluster else part.cluster))
    return CheckReport(located, len(objects), sum(is_component(obj.raw) for obj in objects))
