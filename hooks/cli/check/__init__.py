"""`check`: finds the mistakes in a repository without a cluster, an account or a network.

`rendering` renders the Components of a checkout, `schemas` validates each object, and `relations` runs the plan
of the cloud and the other checks between objects. `locations` then finds the line of each finding.
"""

from __future__ import annotations

import asyncio
import os
from argparse import Namespace
from collections.abc import Iterator, Sequence
from contextlib import aclosing
from pathlib import Path
from secrets import token_bytes

from hooks.cli.check import relations
from hooks.cli.check.encrypted import PLACEHOLDER
from hooks.cli.check.locations import Locator, Place
from hooks.cli.check.output import FORMATS, CheckReport, LocatedFinding
from hooks.cli.check.rendering import RepositoryReader
from hooks.cli.check.schemas import SchemaCheck
from hooks.cli.plan.rendered import is_cloud_object
from hooks.cli.shared.checkout.discovery import is_component
from hooks.cli.shared.checkout.findings import CheckedObject, CheckFinding, FileOrigin, Severity
from hooks.cli.shared.checkout.folder import open_checkout
from hooks.cli.shared.checkout.roots import with_namespace
from hooks.cli.shared.formatting import print_stderr, report_failure
from hooks.cli.shared.inputs import read_named_files
from hooks.cli.shared.operators import check_installed
from hooks.common.clock import SystemClock
from hooks.common.parsing.documents import read_objects
from hooks.common.parsing.errors import InvalidFileError
from hooks.component.model.kinds import CRD
from hooks.component.planning.offline import ClusterFacts
from hooks.component.render.fault import BadInput
from hooks.component.render.pool import WorkerPool
from hooks.component.render.process import WorkerProcess


def run(args: Namespace) -> int:
    """Returns 0, 1 if there is an error, or 2 if the input of the command is invalid."""
    if problem := check_installed("component"):
        return report_failure("check", problem)
    try:
        report = asyncio.run(_check_all(args))
    except (InvalidFileError, BadInput, OSError) as error:
        texts = [f"cannot read {error.filename}: {error.strerror}"] if isinstance(error, OSError) else error.args
        return report_failure("check", *texts)
    print(*FORMATS[args.output](report), sep="\n")
    return int(bool(report.of(Severity.ERROR)))


async def _check_all(args: Namespace) -> CheckReport:
    documents = read_objects(read_named_files(args.filename, lambda note: print_stderr("check", note)))
    given, faults = with_namespace((raw for _, raw in documents), FileOrigin(""), args.namespace)
    if faults:
        raise InvalidFileError(*(f"-f: {fault.text}" for fault in faults))
    async with aclosing(WorkerPool([WorkerProcess()])) as pool:
        reports = [await _check_folder(folder, given, pool, args) for folder in args.folders]
    findings = [finding for report in reports for finding in report.findings]
    return CheckReport(findings, sum(report.objects for report in reports), sum(item.components for item in reports))


async def _check_folder(path: Path, given: Sequence[CheckedObject], pool: WorkerPool, args: Namespace) -> CheckReport:
    checkout = open_checkout(path, args.files)
    schemas = SchemaCheck()
    served = [*args.api_versions, *schemas.own_kinds]
    facts = ClusterFacts(args.kube_version, served, 1, token_bytes(32), SystemClock().now())
    reader = RepositoryReader(checkout, given, args.namespace, facts, pool)
    await reader.read(schemas)
    findings = [*reader.findings, *await _check_objects(reader.objects, given, schemas, checkout.folder, args)]
    findings = [item._replace(severity=Severity.UNCHECKED) if PLACEHOLDER in item.text else item for item in findings]
    components = sum(is_component(obj.raw) for obj in reader.objects)
    has_errors = any(finding.severity is Severity.ERROR for finding in findings)
    if not (components or has_errors or any(is_cloud_object(obj.raw) for obj in reader.objects)):
        raise InvalidFileError(f"{path} has no Component and no cloud object: pass the folder with their manifests")
    return CheckReport(list(_locate(findings, Locator(checkout.files), checkout.top)), len(reader.objects), components)


async def _check_objects(
    objects: Sequence[CheckedObject],
    given: Sequence[CheckedObject],
    schemas: SchemaCheck,
    folder: str,
    args: Namespace,
) -> list[CheckFinding]:
    schemas.add_crds(obj.raw for obj in (*given, *objects) if obj.key[:2] == CRD)
    checked = [(obj, list(schemas.check(obj))) for obj in objects]
    valid = [obj for obj, findings in checked if not findings]
    invalid = {obj.key for obj, findings in checked if findings}
    return [
        *(finding for _, findings in checked for finding in findings),
        *relations.check_duplicates(objects),
        *relations.check_dependencies(valid, [*given, *objects]),
        *relations.check_pod_inputs(valid, [*given, *objects]),
        *(() if args.allow_unlisted else relations.check_catalog(objects)),
        *await relations.check_cloud(valid, given, invalid, folder),
    ]


def _locate(findings: Sequence[CheckFinding], locator: Locator, top: Path) -> Iterator[LocatedFinding]:
    for finding in findings:
        places = [Place(os.path.relpath(top / file), line) for file, line in locator.locate(finding)]
        yield LocatedFinding(finding, places)
