"""`plan`: prints what a checkout, or applying or deleting manifests, would do in Aruba Cloud and to Components.

It changes neither the cluster nor the cloud: the engine runs on copies of both in memory (hooks.aruba.planning). Start
with `previews.cloud` or `previews.components`.

Because a plan runs the real engines, it cannot disagree with the operators. People rely on "No changes", so whatever a
plan cannot predict counts as a change.
"""

import re
from argparse import Namespace
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from functools import partial

import uvloop

from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.names import NAME
from hooks.cli.checkout.inputs import read_named_files, run_kustomize
from hooks.cli.connection.cluster import CommandClient, open_client
from hooks.cli.installation.operators import check_installed
from hooks.cli.machine.host import Host, this_host
from hooks.cli.machine.interrupts import interruptible
from hooks.cli.output.progress import ProgressLine
from hooks.cli.previews import cloud_report
from hooks.cli.previews.checkout import CheckoutRoots, Documents, is_applied_by_component, read_checkout
from hooks.cli.previews.cloud import check_rendered, log, plan_files, read_settings
from hooks.cli.previews.manifests import CannotPlan
from hooks.cli.previews.output import PlanReport, exit_code, render
from hooks.cli.previews.rendered import NOTHING_RENDERED, RenderedObjects, is_cloud_object
from hooks.cli.previews.secrets import is_cloud_secret
from hooks.common.clock import SystemClock
from hooks.common.http import InvalidURL
from hooks.common.parsing.documents import read_objects
from hooks.common.parsing.errors import InvalidFileError
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.resources import intended_kind
from hooks.kube import KubeconfigError

_ADD_PRUNE = (
    "no Component was found for some cloud objects in the checkout. To see what a prune would delete, add --prune"
)
_NAME_COMPONENT = "if the Component is defined elsewhere, pass its manifest with `-f FILE --files FOLDER`"

Connect = Callable[[str], AbstractAsyncContextManager[CommandClient]]
"""Opens the cluster with a user agent. It is called late, so that a mistake in the files needs no kubeconfig."""


def run(args: Namespace) -> int:
    return uvloop.run(print_plan(args, partial(_connect, args), this_host()))


@asynccontextmanager
async def _connect(args: Namespace, user_agent: str) -> AsyncIterator[CommandClient]:
    client, namespace = open_client(args, user_agent, lean=True)
    async with client:
        yield CommandClient(client, SystemClock(), args.namespace or namespace)


async def print_plan(args: Namespace, connect: Connect, host: Host) -> int:
    """Returns 0; 1 for an error or an object that would not reach its goal; with --detailed-exitcode, 2 for changes."""
    notes: list[str] = []
    try:
        _check_options(args)
        inputs = await _read_checkout(args, connect, host) if args.folder else _read_files(args, notes)
        reports = await _build_reports(inputs, notes, args, connect, host)
        print(render(reports, args, args.output))
    except (CannotPlan, InvalidFileError, KubeconfigError, InvalidURL, OSError) as error:
        for note in notes:
            log(f"note: {note}")
        for reason in error.args if isinstance(error, CannotPlan | InvalidFileError) else [str(error)]:
            log(reason)
        return 1
    return exit_code(list(reports.values()), detailed=args.detailed_exitcode)


def _check_options(args: Namespace) -> None:
    has_files = bool(args.filename or args.kustomize)
    if not (has_files or args.folder):
        raise CannotPlan("specify the manifests with -f or -k, or the folder of a checkout, such as `.`")
    if has_files and args.folder:
        raise CannotPlan(f"specify either the checkout {args.folder}, or the manifests with -f or -k")
    if args.folder and args.folder.is_file():
        raise CannotPlan(f"{args.folder} is a file: pass it with -f, or pass the folder of the checkout")
    if args.selector and not (args.prune and re.fullmatch(r"[\w./-]+=[\w.-]*", args.selector)):
        raise CannotPlan("--selector needs --prune, and one label as KEY=VALUE")


async def _read_checkout(args: Namespace, connect: Connect, host: Host) -> CheckoutRoots:
    namespace = args.namespace
    if not namespace:
        async with connect(SAP_OPERATOR_NAME) as cluster:
            namespace = cluster.namespace
    return await read_checkout(args.folder, args.files, namespace, host.new_worker())


@interruptible()
def _read_files(args: Namespace, notes: list[str]) -> Documents:
    files = read_named_files(args.filename, notes.append, recursive=args.recursive)
    if args.kustomize:
        files |= run_kustomize(args.kustomize)
    problems: list[str] = []
    with ProgressLine(f"Files to read: {len(files):,}").display():
        documents = read_objects(files, problems.append)
    if problems and (args.files or _has_components(documents)):
        read_objects(files)  # raises them: a lost Secret or Blueprint would change what the plan deletes
    notes += problems
    return documents


async def _build_reports(
    inputs: Documents | CheckoutRoots, notes: list[str], args: Namespace, connect: Connect, host: Host
) -> dict[str, PlanReport]:
    documents = inputs.documents() if isinstance(inputs, CheckoutRoots) else inputs
    has_components = _has_components(documents) or bool(args.files and not args.folder)
    if isinstance(inputs, CheckoutRoots) and not (has_components or args.delete):
        async with connect(SAP_OPERATOR_NAME) as cluster:
            has_components = await is_applied_by_component(cluster, inputs, notes)
    if isinstance(inputs, CheckoutRoots) and not has_components:
        notes[:0] = inputs.notes
    if has_components and args.delete:
        raise CannotPlan("--delete does not support Components or Blueprints: remove them from the files")
    if has_components and (problem := check_installed("component")):
        raise CannotPlan(problem)
    if not (has_components or _has_cloud_objects(documents) or any(is_cloud_secret(raw) for _, raw in documents)):
        step = _NAME_COMPONENT if args.folder else "check -f and apiVersion"
        raise CannotPlan(f"the files have no object of {API_VERSION} and no Component: {step}")
    reports, rendered = {}, NOTHING_RENDERED
    if has_components:
        from hooks.cli.previews.components import plan_components  # noqa: PLC0415 - it imports the Component operator

        async with connect(SAP_OPERATOR_NAME) as cluster:
            reports["component"], rendered, documents = await plan_components(cluster, inputs, notes, args)
    if _has_cloud_objects(documents) or not has_components:
        cloud_notes = [] if has_components else notes
        if args.folder and not (args.prune or args.delete):
            cloud_notes.append(_ADD_PRUNE)
        settings = read_settings(args, host.environ)
        async with connect(NAME) as cluster:
            return {"aruba": await plan_files(cluster, settings, documents, cloud_notes, rendered, args)} | reports
    return await _report_rendered(rendered, args, connect) | reports


async def _report_rendered(rendered: RenderedObjects, args: Namespace, connect: Connect) -> dict[str, PlanReport]:
    """Returns the report about the cloud objects of Components, unless there is nothing to say."""
    if rendered:
        async with connect(NAME) as cluster:
            return {"aruba": await check_rendered(rendered, args, cluster)}
    return {"aruba": cloud_report.build_report([], [], warnings=rendered.warnings)} if rendered.warnings else {}


def _has_components(documents: Documents) -> bool:
    return any(intended_kind(raw["apiVersion"].partition("/")[0], raw["kind"]) for _, raw in documents)


def _has_cloud_objects(documents: Documents) -> bool:
    return any(is_cloud_object(raw) for _, raw in documents)
