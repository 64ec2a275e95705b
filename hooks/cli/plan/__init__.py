"""`plan`: prints what applying or deleting manifests would do in Aruba Cloud, and the plans of Components.

It changes neither the cluster nor the cloud: the engine runs on copies of both in memory (hooks.aruba.planning). Start
with the module `cloud` or `components`.
"""

import asyncio
import os
import re
import sys
from argparse import Namespace

import uvloop

from hooks.aruba.model.phases import API_VERSION, GROUP
from hooks.cli.plan import components
from hooks.cli.plan.cloud import check_rendered, log, plan_files
from hooks.cli.plan.manifests import CannotPlan
from hooks.cli.plan.output import PlanReport, as_json, as_markdown, as_text, exit_code, with_cluster_flags
from hooks.cli.plan.rendered import NOTHING_RENDERED
from hooks.cli.plan.secrets import is_password_secret
from hooks.cli.shared.inputs import read_named_files, run_kustomize
from hooks.cli.shared.operators import check_installed
from hooks.cli.shared.progress import ProgressLine
from hooks.common.http import InvalidURL
from hooks.common.parsing.documents import Content, read_objects
from hooks.common.parsing.errors import InvalidFileError
from hooks.component.planning.offline import intended_kind
from hooks.kube import KubeconfigError


def run(args: Namespace) -> int:
    """Returns 0; 1 for an error or an object that would not reach its goal; with --detailed-exitcode, 2 for changes."""
    notes: list[str] = []
    try:
        files = read_named_files(args.filename, notes.append, recursive=args.recursive)
        reports = _build_reports(files | (run_kustomize(args.kustomize) if args.kustomize else {}), notes, args)
        if args.output == "json":
            parts = [as_json(reports)]
        elif args.output == "markdown":
            parts = [as_markdown(plan) for plan in reports.values()]
        else:
            colour = sys.stdout.isatty() and not os.environ.get("NO_COLOR")
            parts = [as_text(with_cluster_flags(plan, args), colour=colour) for plan in reports.values()]
        print(*parts, sep="\n\n")
    except (CannotPlan, InvalidFileError, KubeconfigError, InvalidURL, OSError) as error:
        for note in notes:
            log(f"note: {note}")
        for reason in error.args if isinstance(error, CannotPlan | InvalidFileError) else [str(error)]:
            log(reason)
        return 1
    return exit_code(list(reports.values()), detailed=args.detailed_exitcode)


def _build_reports(files: dict[str, Content], notes: list[str], args: Namespace) -> dict[str, PlanReport]:
    if not args.filename and not args.kustomize:
        raise CannotPlan("specify the manifests with -f or -k")
    if args.selector and not (args.prune and re.fullmatch(r"[\w./-]+=[\w.-]*", args.selector)):
        raise CannotPlan("--selector needs --prune, and one label as KEY=VALUE")
    read_problems: list[str] = []
    with ProgressLine(f"Files to read: {len(files):,}").display():
        documents = read_objects(files, read_problems.append)
    kinds = [(item["apiVersion"].partition("/")[0], item["kind"]) for _, item in documents]
    has_components = args.files or any(intended_kind(*kind) for kind in kinds)
    if has_components and read_problems:
        read_objects(files)  # raises them: a lost Secret or Blueprint would change what the plan deletes
    notes += read_problems
    if has_components and args.delete:
        raise CannotPlan("--delete does not support Components or Blueprints: remove them from the files")
    if has_components and (problem := check_installed("component")):
        raise CannotPlan(problem)
    has_cloud_objects = GROUP in dict(kinds)
    if not (has_cloud_objects or has_components or any(is_password_secret(item) for _, item in documents)):
        raise CannotPlan(f"the files have no object of {API_VERSION} and no Component: check -f and apiVersion")
    reports, rendered = {}, NOTHING_RENDERED
    if has_components:
        planning = components.plan_components(documents, [] if has_cloud_objects else notes, args)
        reports["component"], rendered = asyncio.run(planning)
    if has_cloud_objects or not has_components:
        return {"aruba": uvloop.run(plan_files(documents, notes, rendered, args))} | reports
    return ({"aruba": uvloop.run(check_rendered(rendered, args))} if rendered else {}) | reports
