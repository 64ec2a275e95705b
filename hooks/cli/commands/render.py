"""`render`: prints the objects that a Component would apply, without a cluster."""

from __future__ import annotations

import asyncio
import sys
from argparse import Namespace
from contextlib import aclosing
from difflib import get_close_matches
from secrets import token_bytes

from hooks.cli.checkout.source_folder import SourceFolder
from hooks.cli.installation.operators import check_installed
from hooks.cli.output.formatting import print_line
from hooks.cli.output.yaml_output import as_yaml
from hooks.common.clock import SystemClock
from hooks.common.parsing.documents import read_objects
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import read_files
from hooks.common.text import list_first
from hooks.component.engine.read.manifest import Manifest
from hooks.component.model.faults import Fault
from hooks.component.model.resources import COMPONENT
from hooks.component.planning.cluster_facts import ClusterFacts
from hooks.component.planning.offline import Preview, load_offline, read_manifests
from hooks.component.render.fault import BadInput
from hooks.component.render.pool import WorkerPool
from hooks.component.render.process import WorkerProcess
from hooks.component.render.renderer import Renderer


def run(args: Namespace) -> int:
    """Returns 0, 1 if the manifests cannot be rendered, or 2 if the input of the command is invalid."""
    if problem := check_installed("component"):
        _print_stderr(problem)
        return 2
    try:
        manifests = read_manifests(read_objects(read_files(args.filename)))
        _check_kind_spelling(manifests)
        files = SourceFolder(args.files) if args.files else None
        if files is not None and files.skipped:
            _print_stderr(
                f"note: a source can contain only regular files, so these are left out: {list_first(files.skipped)}"
            )
        result = asyncio.run(_preview(manifests, files, args))
    except InvalidFileError as errors:
        _print_stderr(*errors.args)
        return 2
    except (OSError, BadInput) as error:
        _print_stderr(f"cannot read {error.filename}: {error.strerror}" if isinstance(error, OSError) else str(error))
        return 2
    if isinstance(result, Fault):
        _print_stderr(*(result.details or [result.text]), *map(str, result.advice))
        return 1
    _print_stderr(*(f"note: {note}" for note in result.notes))
    if not result.objects:
        _print_stderr("note: the source has no objects")
    sys.stdout.buffer.write(as_yaml(result.objects).encode())
    return 0


def _check_kind_spelling(manifests: list[Manifest]) -> None:
    """Raises BadInput if there is no Component, but an object of the same API group with a similar kind."""
    kinds = [obj.kind for obj in manifests if obj.group == COMPONENT.group]
    if COMPONENT.kind not in kinds and (similar := get_close_matches(COMPONENT.kind, kinds, 1, 0.8)):
        raise BadInput(f"{similar[0]!r} is not a kind of {COMPONENT.group}: did you mean {COMPONENT.kind}?")


async def _preview(manifests: list[Manifest], files: SourceFolder | None, args: Namespace) -> Preview | Fault:
    now = SystemClock().now()
    # Somebody may apply the output. With a fixed seed, everybody would know its passwords.
    facts = ClusterFacts(args.kube_version, args.api_versions, args.revision, token_bytes(32), now)
    async with aclosing(WorkerPool([WorkerProcess()])) as pool:
        return await (await load_offline(manifests, files, facts)).preview(Renderer(pool))


def _print_stderr(*lines: str) -> None:
    for line in lines:
        print_line(f"render: {line}", sys.stderr)
