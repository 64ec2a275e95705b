"""`import`: writes the manifests that take over what exists already. It writes nothing to the cluster or the cloud.

`cloud` adopts the resources of a project, `flux` replaces Kustomizations and HelmReleases, and `helm` Helm releases.
"""

from __future__ import annotations

from argparse import Namespace
from functools import partial

from hooks.aruba.importing.names import NAMESPACE
from hooks.cli.commands.import_.cloud import import_project
from hooks.cli.connection.cluster import with_cluster
from hooks.cli.installation.operators import check_installed
from hooks.cli.objects.object_client import CommandError
from hooks.cli.output.formatting import report_failure

_OPTIONS_OF_MODES = (
    (("--project",), ("tenant", "no_cluster", "take_over", "config_dir", "secret_dir")),
    (("--flux",), ("filename", "files")),
    (("--helm",), ("chart", "plain_http")),
    (("--flux", "--helm"), ("all_namespaces",)),
)


def uses_cluster(args: Namespace) -> bool:
    return not args.filename


def run(args: Namespace) -> int:
    """Returns 0; 1 if something cannot be taken over; 2, with one line on stderr, if reading or writing failed."""
    if problem := _check_options(args) or ((args.flux or args.helm) and check_installed("component")):
        return report_failure("import", problem)
    try:
        if args.flux:
            from hooks.cli.commands.import_.flux import import_from_flux  # noqa: PLC0415 - it needs the extra `component`

            return import_from_flux(args)
        if args.helm:
            from hooks.cli.commands.import_.helm import import_from_helm  # noqa: PLC0415 - it needs the extra `component`

            return with_cluster("import", args, partial(import_from_helm, args))
        return import_project(args)
    except CommandError as error:
        return report_failure("import", error.message)


def _check_options(args: Namespace) -> str | None:
    if args.namespace and not NAMESPACE.fullmatch(args.namespace):
        return f"--namespace {args.namespace!r} is not valid: use lowercase letters, digits and hyphens"
    mode = "--flux" if args.flux else "--helm" if args.helm else "--project"
    for modes, names in _OPTIONS_OF_MODES:
        if mode not in modes and (name := next((name for name in names if getattr(args, name)), None)):
            return f"--{name.replace('_', '-')} works only with {' or '.join(modes)}: remove it"
    if args.files and not args.filename:
        return "--files needs -f: add the folder of one cluster, such as -f clusters/production"
    return None
