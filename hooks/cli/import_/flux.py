"""`import --flux`: writes Components for Kustomizations and HelmReleases, with `hooks.component.importing`."""

from __future__ import annotations

import json
from argparse import Namespace
from collections import defaultdict
from collections.abc import Iterator, Sequence

from hooks.cli.doctor.flux_access import SUBJECT
from hooks.cli.import_.components import Command, SwitchStep, apply_step, commands_for, select, write_components
from hooks.cli.import_.flux_cluster import check_downloads, read_cluster
from hooks.cli.shared.cluster import ApiClient, with_cluster
from hooks.cli.shared.formatting import report_failure
from hooks.cli.shared.remedies import CHECK_OPERATOR
from hooks.common.advice import Message
from hooks.common.kube_types.tool_keys import FLUX_KEPT_MANAGER
from hooks.component.importing.flux_setup import FluxSetup
from hooks.component.importing.result import ImportedComponent
from hooks.component.importing.switch import import_flux, switch_order
from hooks.component.model.flux import HELM_RELEASE, FluxObject

_SUSPEND = "--type=merge", f"--field-manager={FLUX_KEPT_MANAGER}", "-p", json.dumps({"spec": {"suspend": True}})
"""Neither a Kustomization nor a Component that applies the object removes a field of this manager."""


def import_from_flux(args: Namespace) -> int:
    async def from_cluster(cluster: ApiClient) -> int:
        namespace = "" if args.all_namespaces else args.namespace or cluster.namespace
        setup = await read_cluster(cluster, namespace)
        warnings = [] if isinstance(setup, str) else await check_downloads(cluster)
        return _import(setup, namespace, warnings, args)

    if args.filename:
        from hooks.cli.import_.flux_files import read_repository  # noqa: PLC0415 - it loads Helm's library

        setup = read_repository(args.filename, args.files, args.namespace)
        warning = Message(f"{SUBJECT} not checked: -f reads no cluster", (CHECK_OPERATOR.advise(plugin="component"),))
        return _import(setup, args.namespace or "", [warning], args)
    return with_cluster("import", args, from_cluster)


def _import(setup: FluxSetup | str, namespace: str, warnings: Sequence[Message], args: Namespace) -> int:
    if isinstance(setup, str):
        return report_failure("import", setup)
    selected = select((key for key in setup.applied if namespace in ("", key.namespace)), args.resource)
    if isinstance(selected, str):
        return report_failure("import", selected)
    if not selected:
        place = f"in the namespace {namespace}: pass another one, or -A" if namespace else "to import"
        return report_failure("import", f"there is no Kustomization and no HelmRelease {place}")
    results = import_flux(setup, selected)
    return write_components(results, list(_steps(setup, results, args)), args, warnings)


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
