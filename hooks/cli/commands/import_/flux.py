"""`import --flux`: writes Components for Kustomizations and HelmReleases, with `hooks.component.importing`."""

from __future__ import annotations

import json
from argparse import Namespace
from collections import defaultdict
from collections.abc import Iterator, Sequence
from pathlib import Path

from hooks.cli.commands.import_.automation import (
    find_checkout,
    warn_of_lost_markers,
    warn_of_renovate,
    warn_of_uncovered_output,
    warn_of_unmatched_repositories,
)
from hooks.cli.commands.import_.components import (
    Command,
    SwitchStep,
    apply_step,
    commands_for,
    select,
    write_components,
)
from hooks.cli.commands.import_.flux_cluster import check_downloads, read_cluster
from hooks.cli.connection.cluster import CommandClient, with_cluster
from hooks.cli.inspection.flux_access import SUBJECT
from hooks.cli.objects.object_client import CommandError
from hooks.cli.remedies import CHECK_OPERATOR
from hooks.cli.usage.import_ import STDOUT
from hooks.common.advice import Message
from hooks.common.kube_types.tool_keys import FLUX_KEPT_MANAGER
from hooks.component.importing.flux_setup import FluxSetup
from hooks.component.importing.resource_sets import list_left_out
from hooks.component.importing.result import ImportedComponent
from hooks.component.importing.switch import import_flux, switch_order
from hooks.component.model.flux import HELM_RELEASE, FluxObject

_SUSPEND = "--type=merge", f"--field-manager={FLUX_KEPT_MANAGER}", "-p", json.dumps({"spec": {"suspend": True}})
"""Neither a Kustomization nor a Component that applies the object removes a field of this manager."""


def import_from_flux(args: Namespace) -> int:
    if args.filename:
        return _import_files(args)
    return with_cluster("import", args, lambda cluster: import_cluster(cluster, args))


async def import_cluster(cluster: CommandClient, args: Namespace) -> int:
    namespace = "" if args.all_namespaces else args.namespace or cluster.namespace
    setup = await read_cluster(cluster, namespace)
    results = _translate(setup, namespace, args)
    warnings = [
        *warn_of_lost_markers(setup),
        *warn_of_renovate(results, args.files or find_checkout(".")),
        *await check_downloads(cluster),
    ]
    return write_components(results, list(_steps(setup, results, args)), args, warnings)


def _import_files(args: Namespace) -> int:
    from hooks.cli.commands.import_.flux_files import read_repository  # noqa: PLC0415 - it loads Helm's library

    checkout = args.files or find_checkout(args.filename[0])
    files = read_repository(args.filename, checkout, args.namespace)
    results = _translate(files.setup, args.namespace or "", args)
    results = files.keep_markers(results)
    output = None if args.output == STDOUT else Path(args.output)
    warnings = [
        *(Message(f"the markers in {name} cannot be read: copy them by hand") for name in files.tracer.unreadable),
        *warn_of_uncovered_output(files.setup, results, output, checkout),
        *warn_of_renovate(results, checkout),
        *warn_of_unmatched_repositories(results, files.contents, checkout),
        Message(f"{SUBJECT} not checked: -f reads no cluster", (CHECK_OPERATOR.advise(plugin="component"),)),
    ]
    return write_components(results, list(_steps(files.setup, results, args)), args, warnings)


def _translate(setup: FluxSetup, namespace: str, args: Namespace) -> list[ImportedComponent]:
    """Returns the Components for the selected objects. Raises `CommandError` if none is selected."""
    selected = select((key for key in setup.applied if namespace in ("", key.namespace)), args.resource)
    left_out = [] if args.resource else list(list_left_out(setup, namespace))
    if not selected and not left_out:
        place = f"in the namespace {namespace}: pass another one, or -A" if namespace else "to import"
        raise CommandError(f"there is no Kustomization and no HelmRelease {place}")
    return [*import_flux(setup, selected), *left_out]


def _steps(setup: FluxSetup, results: Sequence[ImportedComponent], args: Namespace) -> Iterator[SwitchStep]:
    groups = switch_order(setup, {result.origin for result in results if result.takes_over})

    suspend = [command for group in groups for command in commands_for(group, "patch", *_SUSPEND)]
    warning = "If one is deleted while it is not suspended, Flux deletes its data"
    yield SwitchStep(f"Suspend Flux's objects, dependents first. {warning}", suspend)
    yield apply_step(results, args)
    yield SwitchStep(
        "In Git, or wherever else they are defined, replace the manifests of these Kustomizations and HelmReleases "
        "with those of their Components. If another cluster reads the same files, do steps 1 and 2 there first"
    )
    # A parent would create its child again, and without the suspension.
    tops = ([key for key in group if key not in setup.parents] for group in groups)
    delete = [command for group in tops for command in commands_for(group, "delete", "--ignore-not-found")]
    text = "Wait until that change is applied. A parent then prunes the objects that it has applied"
    yield SwitchStep(text + ". After that, delete those without a parent" * bool(delete), delete)
    releases = [setup.applied[key] for group in groups for key in group if key.kind == HELM_RELEASE.kind]
    if commands := list(_delete_records(flux for flux in releases if not flux.get("kubeConfig"))):
        yield SwitchStep("Delete Helm's records, and save them first if you may want to return to Flux", commands)


def _delete_records(releases: Iterator[FluxObject]) -> Iterator[Command]:
    names = defaultdict(list)
    for flux in releases:
        names[flux.storage_namespace].append(flux.release_name)
    for namespace, group in names.items():
        yield "kubectl", "-n", namespace, "delete", "secrets", f"--selector=owner=helm,name in ({','.join(group)})"
