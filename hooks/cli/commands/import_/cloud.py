"""`import --project`: writes manifests that adopt the resources of an existing cloud project.

Resources that cannot be adopted unchanged are left out, with the reason. The logic is in `hooks.aruba.importing`.
"""

from __future__ import annotations

import os
import sys
from argparse import Namespace
from pathlib import Path

import uvloop

from hooks.aruba.importing import FoundResource, ImportResult, ImportTarget, ProjectContents, build_import, read_project
from hooks.aruba.importing.scope import find_matching, objects_by_resource
from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.groups import GROUPS
from hooks.aruba.model.wire import Listing, Reading
from hooks.aruba.settings import Settings
from hooks.cli.commands.import_.existing import namespace_exists, read_existing
from hooks.cli.commands.import_.next_steps import format_commands, secret_notes
from hooks.cli.commands.import_.output import file_name, format_stream, left_out_lines, write_files
from hooks.cli.commands.import_.writing import SUGGESTED_FILE, select_manifests, write_stdout
from hooks.cli.connection.cloud import RetryingCloud, with_key_hints
from hooks.cli.connection.cluster import path_name
from hooks.cli.output.formatting import print_line, print_stderr, report_failure
from hooks.cli.output.progress import ProgressLine
from hooks.cli.usage.import_ import STDOUT
from hooks.common.clock import SystemClock
from hooks.common.http import InvalidURL, clients
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.settings import SettingsWatcher
from hooks.common.text import list_first, one_line
from hooks.kube import KubeconfigError


def import_project(args: Namespace) -> int:
    """Returns 0; 1 if resources were left out; 2, with a line on stderr, if reading failed. Raises `CommandError`."""
    settings = SettingsWatcher(Settings, args.config_dir, args.secret_dir, os.environ)
    if settings.current is None or settings.faults:
        for line in with_key_hints(settings.faults):
            print_line(line, sys.stderr)
        return 2
    for line in settings.warnings:
        _log(line)
    return uvloop.run(_read_cluster_and_import(discover(), settings.current, args))


async def _read_cluster_and_import(catalog: Catalog, settings: Settings, args: Namespace) -> int:
    try:
        catalog, objects, namespace = await read_existing(catalog, args)
    except (KubeconfigError, InvalidURL) as error:
        # The cluster may be the lost one that is to be rebuilt. The exit code keeps a script from applying duplicates.
        if not args.force:
            await _read_cloud_and_import(catalog, settings, args, [], "default")
        result = "no file was overwritten" if args.force else "the output may duplicate some of them"
        advice = "If the cluster has no such objects, pass --no-cluster"
        return report_failure("import", f"cannot read the objects in the cluster, so {result}: {error}. {advice}")
    return await _read_cloud_and_import(catalog, settings, args, objects, namespace)


async def _read_cloud_and_import(
    catalog: Catalog, settings: Settings, args: Namespace, objects: list[Raw], namespace: str
) -> int:
    project = objects_by_resource(objects).get(("Project", (args.project or "").lower()))
    namespace = args.namespace or dig(project, "metadata", "namespace") or namespace
    target = ImportTarget(namespace, args.tenant or dig(project, "spec", "tenant") or "", args.take_over)
    async with (
        clients.outbound_client() as http,
        RetryingCloud(settings, http, SystemClock(), target.tenant, _log) as cloud,
    ):
        if args.list:
            return _print_projects(await cloud.list_resources(catalog["Project"].collection.path), objects)
        with (progress := ProgressLine()).display():
            found = await _read_project(catalog, cloud, args.project, progress)
    if isinstance(found, str):
        return report_failure("import", found)
    return await _write_manifests(catalog, found, objects, target, args)


def _print_projects(projects: Listing | Failure, objects: list[Raw]) -> int:
    if isinstance(projects, Failure):
        return report_failure("import", projects.text)
    managed, rows = objects_by_resource(objects), [("ID", "NAME", "OBJECT")]
    for project in sorted(projects.rows, key=lambda project: project.name):
        obj = managed.get(("Project", project.id.lower()), {})
        rows.append((one_line(project.id), one_line(project.name), path_name(obj)))
    width = max(len(name) for _, name, _ in rows)
    write_stdout("".join(f"{key:<24}   {name:<{width}}   {item or '<none>'}\n" for key, name, item in rows))
    if not projects.complete:
        _log("the list may be incomplete: run the command again")
    return int(not projects.complete)


async def _write_manifests(
    catalog: Catalog, contents: ProjectContents, objects: list[Raw], target: ImportTarget, args: Namespace
) -> int:
    selected = []
    for selector in args.resource:
        matches = find_matching(contents.found, selector)
        if len(matches) != 1:
            described = list_first([str(resource) for resource in matches]) if matches else "nothing in this project"
            return report_failure("import", f"--resource {selector} matches {described}: pass the ID of one resource")
        selected += matches
    with ProgressLine(f"Resources to check: {len(selected or contents.found):,}").display():
        result = build_import(catalog, contents.found, target, objects, selected)
    _write_output(result, contents, args)
    if count := len(objects_by_resource(objects).keys() & {resource.key for resource in selected or contents.found}):
        _log(f"resources skipped because they already have an object in the cluster: {count}")
    if args.output != STDOUT or not sys.stdout.isatty():  # otherwise the terminal shows them as comments
        for line in left_out_lines(result, contents):
            print_line(line, sys.stderr)
    await _print_steps(catalog, result, target.namespace, args)
    return 1 if result.skipped or contents.warnings else 0


async def _print_steps(catalog: Catalog, result: ImportResult, namespace: str, args: Namespace) -> None:
    """Prints the next steps to stderr. For manifests on stdout, it does so only if there are notes about Secrets."""
    to_files = args.output != STDOUT
    if disabled := [group for group in GROUPS if group not in catalog.groups]:
        _log(f"skipped the resources of groups of kinds that are disabled in the cluster: {', '.join(disabled)}")
    if not result.imported:
        _log("no manifests were generated, so there is nothing to apply")
        return
    notes = list(secret_notes(result))
    if not (to_files or notes):
        return
    count = len(result.imported)
    intro = f"{count} manifests are in {args.output}" if to_files else f"Save the manifests as {SUGGESTED_FILE}"
    files = select_manifests(args.output, {file_name(resource) for resource in result.imported})
    lines = format_commands(result, namespace, await namespace_exists(namespace, args), files)
    print(f"{intro}. To adopt the resources, run:", *(f"  {line}" for line in lines), *notes, sep="\n", file=sys.stderr)


def _write_output(result: ImportResult, contents: ProjectContents, args: Namespace) -> None:
    progress = ProgressLine(f"Manifests to write: {len(result.imported):,}")
    if args.output == STDOUT:
        with progress.display():
            text = format_stream(result, contents, args.project)
        write_stdout(text)
        return
    with progress.display():
        write_files(result, contents, args.project, Path(args.output), force=args.force)


async def _read_project(
    catalog: Catalog, cloud: RetryingCloud, project: str, progress: ProgressLine
) -> ProjectContents | str:
    """Returns everything in the project, or the reason why it is not readable."""
    kind = catalog["Project"]
    reading = await cloud.get_resource(kind.collection.path, project)
    if not isinstance(reading, Reading):
        return f"project {project}: {reading.text}"
    if reading.live is None:
        return (
            f"project {project} was not found: it does not exist, or this API key has no access to it. "
            "--project takes the ID, not the name. To see both, use --list"
        )

    async def list_and_count(path: str) -> Listing | Failure:
        listed = await cloud.list_resources(path)
        progress.count("Resources read", 0 if isinstance(listed, Failure) else len(listed.rows))
        return listed

    root = FoundResource(kind, kind.collection.path, reading.live)
    found = await read_project(catalog, root, list_and_count, cloud.get_resource)
    return found.text if isinstance(found, Failure) else found


def _log(text: str) -> None:
    print_stderr("import", text)
