"""`plan`: prints what applying or deleting manifests would do in Aruba Cloud, and the plans of Components.

It changes neither the cluster nor the cloud: the engine runs on copies of both in memory (hooks.aruba.planning). Start
with the module `cloud` or `components`.
"""

import asyncio
import os
import re
import sys
from argparse import ArgumentParser, Namespace
from pathlib import Path

import uvloop

from hooks.aruba.model.phases import API_VERSION, GROUP
from hooks.cli.plan import components
from hooks.cli.plan.cloud import check_rendered, log, plan_files
from hooks.cli.plan.manifests import CannotPlan
from hooks.cli.plan.output import PlanReport, as_json, as_markdown, as_text, exit_code, with_cluster_flags
from hooks.cli.plan.rendered import NOTHING_RENDERED
from hooks.cli.plan.secrets import is_password_secret
from hooks.cli.shared.cluster import add_kubeconfig
from hooks.cli.shared.inputs import read_named_files, run_kustomize
from hooks.cli.shared.operators import check_installed
from hooks.cli.shared.progress import ProgressLine
from hooks.common.http import InvalidURL
from hooks.common.parsing.documents import Content, read_objects
from hooks.common.parsing.errors import InvalidFileError
from hooks.component.planning.offline import intended_kind
from hooks.kube import KubeconfigError

USAGE_ERROR = 1
"""The exit code for invalid arguments. It is not 2, which a pipeline would mistake for a plan with changes."""
EXAMPLES = """
%(prog)s -f shop.yaml
%(prog)s -f shop.yaml --delete           # what would deleting these objects delete?
%(prog)s -f shop/ --prune                # also show what a prune would delete
%(prog)s -f shop/ -o markdown            # a comment for a pull request
%(prog)s -f shop/ --detailed-exitcode    # 0: no changes, 1: error, 2: changes
%(prog)s -k overlays/prod --context prod
"""


def add_arguments(parser: ArgumentParser) -> None:
    help_text = "a file or directory with manifests, or - for stdin"
    parser.add_argument("-f", "--filename", action="append", default=[], metavar="FILE", help=help_text)
    parser.add_argument("-R", "--recursive", action="store_true", help="read the directories of -f recursively")
    parser.add_argument("-k", "--kustomize", metavar="DIR", help="a directory with a kustomization")
    help_text = "namespace for objects that have none (default: the context's namespace)"
    parser.add_argument("-n", "--namespace", default="", help=help_text)
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--delete", action="store_true", help="plan `kubectl delete` instead of `kubectl apply`")
    help_text = "also plan the deletion of cloud objects that are in the files' Namespaces, but not in the files"
    mode.add_argument("--prune", action="store_true", help=help_text)
    parser.add_argument("-l", "--selector", default="", metavar="KEY=VALUE", help="prune only objects with this label")
    help_text = "output format (default: text)"
    parser.add_argument("-o", "--output", choices=("text", "json", "markdown"), default="text", help=help_text)
    parser.add_argument("--detailed-exitcode", action="store_true", help="exit with 2 if the plan has changes")
    parser.add_argument("--files", type=Path, metavar="DIR", help="a folder to use as the source of the Components")
    add_kubeconfig(parser)
    parser.add_argument("--config-dir", type=Path, help="directory with the ConfigMap's settings, one file per key")
    parser.add_argument("--secret-dir", type=Path, help="directory with the Secret's settings, one file per key")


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
