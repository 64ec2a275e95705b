"""Answers the questions of templates: about the source, the Component, and clusters."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterable, Mapping
from contextlib import nullcontext
from typing import Any, NamedTuple

from hooks.component.clusters.remotes import distrusted, no_turn
from hooks.component.clusters.target import Target
from hooks.component.controllers.ports import Ports
from hooks.component.engine.observe.ownership import OwnerId, is_ours
from hooks.component.engine.read.location import LOCAL
from hooks.component.model.hiding import Hider
from hooks.component.render.fault import BadInput
from hooks.component.render.files import named, selected
from hooks.component.render.job import HOME, UNAVAILABLE, Answer, Question, group_is_down
from hooks.kube.config import Unusable
from hooks.kube.objects import Objects
from hooks.meta.deadline import Deadline
from hooks.meta.nesting import READ, cut, too_deep
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.resources import Resource

LISTED = 2000
"""Largest number of objects in a list for a template."""
ReadSeed = Callable[[], Awaitable[bytes | KubeFailure]]


class Lookups(NamedTuple):
    component: Raw
    files: Mapping[str, str | bytes]
    target: Target
    ports: Ports
    deadline: Deadline
    seed: ReadSeed
    hider: Hider
    hidden_owner: OwnerId | None = None
    """If set, the templates do not find the objects of this Component."""

    async def ask(self, question: Question) -> Answer | KubeFailure:
        """Returns the answer. A refusal is one too, so that the error names the template that asked."""
        try:
            value = await self._find(question)
        except (BadInput, Unusable) as fault:
            return None, str(fault)
        if isinstance(value, KubeFailure):
            return (None, value.text) if value.permanent else value
        value = cut(value) if too_deep(value, READ) else value  # the worker could not read the answer
        self.hider.learn(value)
        return value, ""

    async def _find(self, question: Question) -> Any:
        objects = self.target.objects
        match question:
            case ("files", path):
                return selected(self.files, path)
            case ("named", *paths):
                return named(self.files, paths)
            case ("component",):
                return self.component
            case ("seed",):
                return await self.seed()
            case ("version",):
                return await objects.version(self.deadline)
            case ("resources",):
                served = await objects.resources(self.deadline, fresh=True)  # so that all replicas render the same
                return (
                    served
                    if isinstance(served, KubeFailure)
                    else api_resources(served.all_versions(), served.unavailable)
                )
        return self._visible(await self._in_cluster(*question))

    def _visible(self, found: Any) -> Any:
        if self.hidden_owner is None:
            return found
        if isinstance(found, list):
            return [live for live in found if not is_ours(live, self.hidden_owner)]
        return None if isinstance(found, dict) and is_ours(found, self.hidden_owner) else found

    async def _in_cluster(self, *question: str) -> Any:
        *what, kubeconfig = question
        if kubeconfig in ("", HOME):
            return await self._look_up(self.target.local if kubeconfig else self.target.objects, *what)
        self.hider.learn_kubeconfig(kubeconfig)
        clusters, namespace = self.ports.clusters, self.component["metadata"]["namespace"]
        remote = await clusters.remote(kubeconfig, namespace)
        has_turn = self.target.location.server != LOCAL
        async with nullcontext(True) if has_turn else clusters.remotes.turn(remote.server, namespace) as free:
            if not free:
                return no_turn(remote.server)
            away = await remote.cluster_id()
            found = away if isinstance(away, KubeFailure) else await distrusted(self._look_up(remote.objects(), *what))
        # The status must show that the other cluster is away: its user can do something about that.
        return found._replace(permanent=not found.throttled) if isinstance(found, KubeFailure) else found

    async def _look_up(
        self, objects: Objects, subject: str, api_version: str, kind: str, namespace: str, which: str
    ) -> Raw | list[Raw] | KubeFailure | None:
        """Reads an `object` by name, or a `list` by label selector."""
        resource = await self._resource(objects, api_version, kind)
        if isinstance(resource, KubeFailure):
            return resource
        namespace = namespace if resource.namespaced else ""
        if subject == "object":
            nowhere = resource.namespaced and not namespace
            return None if nowhere else await objects.get(resource, namespace, which, self.deadline)
        found = await objects.list(resource, self.deadline, selector=which, namespace=namespace, most=LISTED + 1)
        if isinstance(found, list) and len(found) > LISTED:
            raise BadInput(f"there are more than {LISTED} objects of the kind {kind}: name a Namespace or a selector")
        return found

    async def _resource(self, objects: Objects, api_version: str, kind: str) -> Resource | KubeFailure:
        group, _, version = api_version.rpartition("/")
        for fresh in (False, True):
            served = await objects.resources(self.deadline, fresh)
            if isinstance(served, KubeFailure):
                return served
            if group not in served.unavailable and (found := served.find(group, kind, version)):
                return found
            if group in served.unavailable and fresh:
                raise group_is_down(group)
        raise BadInput(f"the cluster does not serve the kind {kind} in {api_version}")


def api_resources(served: Iterable[Resource], unavailable: Iterable[str] = ()) -> list[Raw]:
    """Returns the kinds by API version, with the field names of Go's APIResourceList, and the groups that are down."""
    groups: dict[str, list[Raw]] = {}
    for one in sorted(served, key=lambda one: (one.api_version, one.plural)):
        entry = {"Name": one.plural, "Kind": one.kind, "Namespaced": one.namespaced, "Verbs": sorted(one.verbs)}
        groups.setdefault(one.api_version, []).append(entry)
    listed = [{"GroupVersion": version, "APIResources": kinds} for version, kinds in groups.items()]
    return [*listed, *({UNAVAILABLE: group} for group in sorted(unavailable))]
