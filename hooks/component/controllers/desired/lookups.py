"""Answers the queries of templates about the source, the Component and clusters."""

from collections.abc import Awaitable, Callable, Container, Iterable, Mapping, Sequence
from contextlib import nullcontext
from typing import Any, NamedTuple

from hooks.common.json_depth import KEPT_DEPTH, is_too_deep, truncate_depth
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed, RequestRefused
from hooks.common.kube_types.tool_keys import HELM_RELEASE, MANAGED_BY
from hooks.component.clusters.lookup_reader import MAX_LIST_ITEMS, Lookup, LookupReader
from hooks.component.clusters.remotes import catch_malformed, no_slot_failure
from hooks.component.controllers.desired.own_writes import OwnView
from hooks.component.controllers.ports import PassContext
from hooks.component.model.helm import annotations_of
from hooks.component.model.names import HOOK, LOCAL, PRIVILEGED_INPUT, WAKE_LABELS
from hooks.component.model.owners import OwnerId, is_owned_by
from hooks.component.render.fault import BadInput
from hooks.component.render.files import select_files, select_path
from hooks.component.render.job import LOCAL_CLUSTER, UNAVAILABLE, Answer, Query, group_down_error
from hooks.component.stored.release import SECRET_TYPE as RELEASE_TYPE
from hooks.kube.interface import ClusterClient
from hooks.kube.kubeconfig import KubeconfigError

ReadSeed = Callable[[], Awaitable[bytes]]
ReadMissing = Callable[[Key], Awaitable[Raw | None]]
IsHidden = Callable[[Raw], bool]


class QueryResolver(NamedTuple):
    context: PassContext
    files: Mapping[str, str | bytes]
    read_seed: ReadSeed
    owner: OwnerId
    release: tuple[str, str] | None
    """The Namespace and the name of the release, if the source is a chart."""
    read_missing: ReadMissing
    """Returns the stored manifest of a Secret that the Component has written, and that no longer exists."""
    reader: LookupReader
    view: OwnView | None = None
    """Undoes the writes of the current operation."""
    is_hidden: IsHidden | None = None
    """Selects objects that the templates do not find."""
    chart_crds: Container[Key] = ()
    """The CRDs from the chart's folder `crds`."""

    async def answer(self, query: Query) -> Answer:
        """Answers a query. A permanent failure is an answer too, so that the error names the calling template."""
        try:
            value = await self._resolve(query)
        except (BadInput, KubeconfigError) as fault:
            return None, str(fault)
        except RequestRefused as error:
            return None, error.failure.text
        if is_too_deep(value, KEPT_DEPTH):  # the worker could not read the answer
            value = truncate_depth(value)
        self.context.component.redactor.learn(value)
        return value, ""

    async def _resolve(self, query: Query) -> Any:
        target = self.context.target
        client = target.local_client if query[1:] == (LOCAL_CLUSTER,) else target.client
        match query:
            case ("files", path):
                return select_path(self.files, path)
            case ("named", *paths):
                return select_files(self.files, paths)
            case ("component",):
                return _without_wake_labels(self.context.component.raw)
            case ("seed",):
                return await self.read_seed()
            case ("version", *_):
                return await client.version()
            case ("resources", *_):
                served = await client.resources(fresh=True)  # so that all replicas render the same
                return api_resources(served.all_versions(), served.unavailable)
        found = await self._query_cluster(*query)
        match found, query:
            case None, ("object", "v1", "Secret", namespace, name, ""):
                found = await self.read_missing(Key("", "Secret", namespace, name))
        return self._as_seen(self._in_view(found, query))

    def _in_view(self, found: Any, query: Query) -> Any:
        _, api_version, kind, namespace, name, kubeconfig = query
        if self.view is None or kubeconfig:
            return found
        if isinstance(found, list):
            return [self.view.show(Key.of(item), item) for item in found]
        key = Key.of(found) if found else Key(api_version.rpartition("/")[0], kind, namespace, name)
        return self.view.show(key, found)

    def _as_seen(self, live: Any) -> Any:
        """Returns a result as templates see it. Charts recognize their own objects by the metadata that Helm adds."""
        if isinstance(live, list):
            return list(filter(None, map(self._as_seen, live)))
        if not isinstance(live, dict):
            return live
        if live.get("type") == RELEASE_TYPE or (self.is_hidden and self.is_hidden(live)):
            return None
        live = _without_input_label(live)
        meta, annotations = live["metadata"], annotations_of(live)
        if self.release is None or not is_owned_by(live, self.owner):
            return live
        if HOOK in annotations or Key.of(live) in self.chart_crds:  # Helm adds nothing to these
            return live
        annotations = dict(zip(HELM_RELEASE, self.release, strict=True)) | annotations
        return live | {"metadata": meta | {"annotations": annotations, "labels": {MANAGED_BY: "Helm"} | meta["labels"]}}

    async def _query_cluster(self, *query: str) -> Any:
        component, _, target, ports = self.context
        kubeconfig = query[-1]
        if kubeconfig in ("", LOCAL_CLUSTER):
            return await self._look_up(target.local_client if kubeconfig else target.client, query)
        component.redactor.learn_kubeconfig(kubeconfig)
        clusters, namespace = ports.clusters, component.namespace
        remote = await clusters.connect(kubeconfig, namespace)
        holds_slot = target.location.server != LOCAL
        async with nullcontext(True) if holds_slot else clusters.remotes.slot(remote.server, namespace) as has_slot:
            if not has_slot:
                raise RequestFailed(no_slot_failure(remote.server))
            try:
                await remote.cluster_id()
                return await catch_malformed(self._look_up(remote.new_client(), query))
            except RequestFailed as error:
                # The status must show that the remote cluster is unreachable, because the user can repair that.
                raise RequestFailed(error.failure._replace(permanent=not error.failure.throttled)) from None

    async def _look_up(self, client: ClusterClient, query: Sequence[str]) -> Raw | list[Raw] | None:
        """Reads an `object` or a `list`. `selector` is the object's name, or the label selector of the list."""
        query_type, api_version, kind, namespace, selector, kubeconfig = query
        resource = await self._find_resource(client, api_version, kind)
        namespace = namespace if resource.namespaced else ""
        if query_type == "object" and resource.namespaced and not namespace:
            return None
        lookup = Lookup(namespace, name=selector) if query_type == "object" else Lookup(namespace, selector=selector)
        found = await self.reader.read(client, kubeconfig, resource, lookup)
        if isinstance(found, list) and len(found) > MAX_LIST_ITEMS:
            message = (
                f"there are more than {MAX_LIST_ITEMS} objects of the kind {kind}: specify a Namespace or a selector"
            )
            raise BadInput(message)
        return found

    async def _find_resource(self, client: ClusterClient, api_version: str, kind: str) -> ApiResource:
        group, _, version = api_version.rpartition("/")
        for fresh in (False, True):
            served = await client.resources(fresh)
            if group not in served.unavailable and (found := served.find(group, kind, version)):
                return found
            if group in served.unavailable and fresh:
                raise group_down_error(group)
        raise BadInput(f"the cluster does not serve the kind {kind} in {api_version}")


def api_resources(served: Iterable[ApiResource], unavailable: Iterable[str] = ()) -> list[Raw]:
    """Returns the kinds by API version, with the field names of Go's APIResourceList, and the groups that are down."""
    groups: dict[str, list[Raw]] = {}
    for kind in sorted(served, key=lambda kind: (kind.api_version, kind.plural)):
        entry = {"Name": kind.plural, "Kind": kind.kind, "Namespaced": kind.namespaced, "Verbs": sorted(kind.verbs)}
        groups.setdefault(kind.api_version, []).append(entry)
    lists = [{"GroupVersion": version, "APIResources": kinds} for version, kinds in groups.items()]
    return [*lists, *({UNAVAILABLE: group} for group in sorted(unavailable))]


def _without_input_label(live: Raw) -> Raw:
    """Hides the label of a guarded input. A template that copies it would change its objects, and have them guarded."""
    meta = dict(live["metadata"])
    if PRIVILEGED_INPUT not in (meta.get("labels") or ()):
        return live
    labels = {name: text for name, text in meta.pop("labels").items() if name != PRIVILEGED_INPUT}
    return live | {"metadata": meta | ({"labels": labels} if labels else {})}


def _without_wake_labels(component: Raw) -> Raw:
    """Hides the operator's own labels. A template that copies them would change its objects with each wake-up."""
    meta = dict(component["metadata"])
    labels = {name: text for name, text in meta.pop("labels", {}).items() if not name.startswith(WAKE_LABELS)}
    return component | {"metadata": meta | ({"labels": labels} if labels else {})}
