"""`import --helm`: writes what `deploy` would create for each Helm release, with the values in a Secret.

The steps are `helm_records` (read the releases), `helm_charts` (find each chart) and `helm_trial` (plan the takeover).
"""

from __future__ import annotations

import asyncio
from argparse import Namespace
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from math import inf

from hooks.cli.bundles.apply import LiveDeployment, preview_bundle
from hooks.cli.bundles.bundle import PackedFiles, build_bundle
from hooks.cli.bundles.secret_scan import find_secrets
from hooks.cli.bundles.writes import collection_path
from hooks.cli.commands.import_ import remedies
from hooks.cli.commands.import_.components import SwitchStep, apply_step, select, write_components
from hooks.cli.commands.import_.helm_charts import ChartFinder, FoundChart
from hooks.cli.commands.import_.helm_records import list_releases, read_record
from hooks.cli.commands.import_.helm_trial import TakeoverTrial, fit_numbers, try_takeover
from hooks.cli.components.deployed import MANAGED_LABEL, is_deployed
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.objects.component_lookup import component_path
from hooks.cli.objects.object_client import CommandError, require
from hooks.cli.output.yaml_output import as_yaml
from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.component.importing.result import ImportedComponent, ImportNote
from hooks.component.model.resources import BLUEPRINT
from hooks.component.render.fault import BadInput
from hooks.component.render.pool import Worker
from hooks.component.render.process import WorkerProcess
from hooks.kube.transport import path_of

_UPDATES_CRDS = ImportNote("unlike Helm, a Component also updates the chart's CRDs, unless spec.skipCrds is set")
_HAS_SECRETS = ImportNote(
    "the output has a Secret that may hold passwords, unencrypted: apply it, but do not commit it"
)


async def import_from_helm(
    args: Namespace, cluster: CommandClient, new_worker: Callable[[], Worker] = WorkerProcess
) -> int:
    namespace = "" if args.all_namespaces else args.namespace or cluster.namespace
    releases = await list_releases(cluster, namespace)
    components = await _list_components(cluster, namespace)
    selected = select(releases, args.resource)
    if not selected:
        place = f"in the namespace {namespace}: pass another one, or -A" if namespace else "in this cluster"
        raise CommandError(f"there is no Helm release {place}")
    importer, results = _ReleaseImporter(args, cluster, new_worker), []
    for key in selected:
        record = await read_record(key, releases[key], components, cluster)
        if isinstance(record, ImportNote):
            results.append(ImportedComponent(key, None, (record,)))
        else:
            results.append(await importer.run(key, record))
    return write_components(results, list(_steps(results, args)), args)


async def _list_components(cluster: CommandClient, namespace: str) -> list[Raw]:
    """A Component may have a release in another Namespace, so all are listed if the user may do that."""
    if namespace:
        with suppress(RequestFailed):
            return await cluster.list_items(component_path("")) or []
    problem = "cannot list the Components, which the output might overwrite"
    return await require(cluster.list_items(component_path(namespace)), problem) or []


class _ReleaseImporter:
    def __init__(self, args: Namespace, cluster: CommandClient, new_worker: Callable[[], Worker]) -> None:
        self._args = args
        self._cluster = cluster
        self._new_worker = new_worker
        self._charts = ChartFinder(args.chart, args.plain_http)

    async def run(self, key: Key, record: Raw) -> ImportedComponent:
        """Uses the first chart with which the takeover can be planned. A subchart may be missing without a sign.

        If a chart renders, but the cluster refuses its objects, another chart would not help: that one is used.
        """
        causes, candidates = [], self._charts.find(record)
        refused: list[tuple[TakeoverTrial, FoundChart]] = []
        while chart := await asyncio.to_thread(next, candidates, None):  # it downloads
            if isinstance(chart, str):
                causes.append(chart)
                continue
            try:
                trial = await fit_numbers(record.get("config") or {}, partial(self._try, key, chart.source))
            except BadInput as error:
                return ImportedComponent(key, None, (ImportNote(str(error), blocks=True),))
            if trial.differences < inf:
                return await self._build_result(key, trial, chart)
            causes.append(f"with the chart from {chart.origin or 'the record'}: {trial.obstacle}")
            refused += [(trial, chart)] if trial.is_rendered else []
        if refused:
            return await self._build_result(key, *refused[0])
        meta = record["chart"]["metadata"]
        cause = f"there is no usable copy of the chart {meta['name']} {meta['version']} ({'; '.join(causes)})"
        message = Message(cause, (remedies.NAME_CHART.advise(name=key.name, namespace=key.namespace),))
        return ImportedComponent(key, None, (ImportNote(str(for_cluster(message, self._args)), blocks=True),))

    async def _try(self, key: Key, source: PackedFiles, values: Raw) -> TakeoverTrial:
        return await try_takeover(_build_objects(key, source, values), self._cluster, self._new_worker())

    async def _build_result(self, key: Key, trial: TakeoverTrial, chart: FoundChart) -> ImportedComponent:
        *inputs, component = trial.objects
        for item in inputs:
            if conflict := await self._find_conflict(item):
                return ImportedComponent(key, None, (ImportNote(conflict, blocks=True),))
        notes = [_HAS_SECRETS] * any(item["kind"] == "Secret" for item in inputs)
        if chart.origin:
            notes.append(ImportNote(f"its chart is from {chart.origin}"))
        if any("crds" in path.split("/")[:-1] for path in chart.source.files):
            notes.append(_UPDATES_CRDS)
        if trial.unchecked:
            notes.append(ImportNote(f"only the operator will check the takeover, because of this: {trial.unchecked}"))
        if trial.obstacle:
            advice = "When you have corrected or accepted that, remove spec.suspend"
            notes.append(ImportNote(f"its Component is suspended. {trial.obstacle}. {advice}", blocks=True))
            component = component | {"spec": component["spec"] | {"suspend": True}}
        return ImportedComponent(key, component, tuple(notes), tuple(inputs))

    async def _find_conflict(self, item: Raw) -> str | None:
        """Says why applying the object might overwrite one that neither `import` nor `deploy` has created."""
        key = Key.of(item)
        is_secret = key.kind == "Secret"
        path = path_of("/api/v1", "secrets", key.namespace) if is_secret else collection_path(BLUEPRINT, key.namespace)
        try:
            live = await self._cluster.get_path(f"{path}/{key.name}")
        except RequestFailed as error:
            return f"cannot check whether {key} exists: {error}"
        if live is None or is_deployed(live) or ("type" in item and live.get("type") == item["type"]):
            return None
        return f"the output would overwrite {key}: give that object another name first"


def _build_objects(key: Key, source: PackedFiles, values: Raw) -> list[Raw]:
    """Returns the objects with the Component last. What Helm has kept in a Secret stays in one. Raises `BadInput`."""
    name = f"{key.name}-helm-values"
    fields = {"valuesFrom": [{"name": name}] if values else None}
    bundle = build_bundle(key.name, source, {}, fields, find_secrets(source.files, templates=True))
    meta = {"name": name, "namespace": key.namespace, "labels": {MANAGED_LABEL: "true"}}
    data = {"values.yaml": as_yaml([values]).removeprefix("---\n")}
    secrets = [{"apiVersion": "v1", "kind": "Secret", "metadata": meta, "stringData": data}] if values else []
    return [*secrets, *preview_bundle(bundle, LiveDeployment(key.namespace, None, None))]


def _steps(results: Sequence[ImportedComponent], args: Namespace) -> Iterator[SwitchStep]:
    yield apply_step(results, args)
    keys = (result.origin for result in results if result.takes_over)
    yield SwitchStep(
        "Do not uninstall the releases, because that deletes their objects. Delete only Helm's records, and save them "
        "first if you may want to return to Helm",
        [
            ("kubectl", "-n", key.namespace, "delete", "secrets", f"--selector=owner=helm,name={key.name}")
            for key in keys
        ],
    )
