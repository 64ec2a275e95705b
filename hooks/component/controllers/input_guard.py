"""Labels the inputs of a Component without a ServiceAccount, so that an admission policy can guard them.

Such a Component has all permissions. A user gains them by changing its inputs. See `manifests.access`.

An input is labelled when the pass reads it, so a pass at rest needs no further request, and restores a label that
`kubectl replace` has removed. The inputs that a pass does not read, such as the repository behind a HelmChart, are
checked whenever the status changes. The status records the inputs, so that their labels can be removed later.

An input that cannot be labelled is still used, because stopping the Component would not keep anybody from editing it.
"""

from contextlib import suppress

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, is_deleting, list_at
from hooks.common.kube_types.results import KubeFailure, RequestFailed, RequestRefused
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.wake_labels import labels_of
from hooks.component.engine.decide.handover.takers import peer_summary
from hooks.component.model.component import Component
from hooks.component.model.keys import component_key_of
from hooks.component.model.names import INPUT_MANAGER, PRIVILEGED_INPUT
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import GuardedInputs
from hooks.component.sources.inputs import INPUT_PLURALS, follow_inputs, inputs_behind, privileged_inputs
from hooks.kube import KubeClient
from hooks.kube.interface import WriteResult

_RECORD = "guardedInputs"
_GROUPS = {kind: group for group, kind in INPUT_PLURALS}


def summarize_component(plural: str, component: Raw) -> Raw:
    """Returns what the operator keeps of a listed Component."""
    inputs = {"named": sorted(privileged_inputs(component)), "recorded": sorted(_recorded_inputs(component))}
    return peer_summary(plural, component) | {"inputs": inputs}


class InputGuard:
    """Keeps the labels of one Component's inputs up to date during one pass."""

    def __init__(self, component: Component, ports: Ports) -> None:
        assert isinstance(ports.client, KubeClient), "a preview labels nothing"
        self._component = component
        self._ports = ports
        self._client = ports.client
        self._has_default_account = bool(ports.options().default_service_account)
        self._named = set() if self._has_default_account else privileged_inputs(component.raw)
        self._recorded = _recorded_inputs(component.raw)
        self._seen: dict[Key, Raw | None] = {}
        self.failure: KubeFailure | None = None
        """Why a label may be wrong after this pass."""

    def labelling_ports(self) -> Ports:
        """Returns ports that label each input before they return it."""
        ports = self._ports
        if self._component.deleting or not self._named:
            return ports
        client = self._client.intercepting(self._on_read)
        sources = ports.sources.with_client(client)
        clusters = ports.clusters._replace(own_client=client)
        steps = ports.steps._replace(resolve_source=sources.resolve, resolve_cluster=clusters.resolve)
        return ports._replace(client=client, steps=steps)

    async def update(self, status: Raw) -> Raw:
        """Brings the remaining labels up to date. Returns the pass's new status with the record of the inputs."""
        if self._component.deleting or self._is_at_rest(status):
            return status
        try:
            needed = await follow_inputs(self._named, self._read_and_label)
            await self._unlabel(self._recorded - needed)
        except RequestFailed as error:
            self.failure = error.failure
            needed = {*self._recorded, *self._named, *self._seen}
        others = {name: value for name, value in status.items() if name != _RECORD}
        if not needed:
            return others
        is_complete = self.failure is None and all(map(self._seen.get, needed))
        names = tuple(f"{key.kind}/{key.namespace}/{key.name}" for key in sorted(needed))
        return others | {_RECORD: GuardedInputs(objects=names, complete=is_complete).model_dump(mode="json")}

    async def release(self) -> None:
        """Removes the labels that only this Component has needed. Only a failure that is worth a retry is raised."""
        with suppress(RequestRefused):
            await self._unlabel(self._recorded | self._named)

    def _is_at_rest(self, status: Raw) -> bool:
        is_unchanged = status == self._component.raw.get("status")
        return is_unchanged and bool(self._named) and self.failure is None and bool(dig(status, _RECORD, "complete"))

    async def _on_read(self, resource: ApiResource, namespace: str, name: str, live: Raw | None) -> Raw | None:
        key = Key(resource.group, resource.kind, namespace, name)
        if key not in self._named:
            return live
        self._seen[key] = live = await self._label(resource, live)
        with suppress(RequestFailed):  # `update` meets the failure again, and handles it
            await follow_inputs(inputs_behind(key, live) - self._recorded, self._read_and_label)
        return live

    async def _read_and_label(self, key: Key) -> Raw | None:
        if key not in self._seen:
            resource = await self._find_kind(key)
            self._seen[key] = resource and await self._label(resource, await self._read(key))
        return self._seen[key]

    async def _label(self, resource: ApiResource, live: Raw | None) -> Raw | None:
        """Returns the object as it is after the write."""
        if live is None or PRIVILEGED_INPUT in labels_of(live):
            return live
        try:
            result = await self._set_label(resource, Key.of(live), "true")
        except RequestFailed as error:
            self.failure = error.failure
            self._warn(Key.of(live), error.failure)
            return live
        return result if isinstance(result, dict) else live

    def _warn(self, key: Key, failure: KubeFailure) -> None:
        """Leaves out the server's message, in which an admission webhook may quote a Secret."""
        if failure.permanent:
            text = (
                f"Kubernetes refuses the label {PRIVILEGED_INPUT} on {key} (HTTP {failure.code}), so whoever can edit "
                "that object has the permissions of this Component. Set spec.serviceAccountName"
            )
            self._ports.kube.record_event(self._component.raw, COMPONENT.kind, True, "InputNotGuarded", text)

    async def _unlabel(self, keys: set[Key]) -> None:
        """Gives up after a refusal: an operator that has been restricted may no longer write these objects."""
        if keys and not self._has_default_account:
            keys = await self._without_inputs_of_others(keys)
        for key in sorted(keys):
            if resource := await self._find_kind(key):
                with suppress(RequestRefused):
                    await self._set_label(resource, key, None)

    async def _without_inputs_of_others(self, keys: set[Key]) -> set[Key]:
        """Asks the live specs, so that two Components that drop an input together do not leave it to each other."""
        listed = await self._ports.kube.list_objects(COMPONENT.plural, "")
        own_name = component_key_of(self._component.raw)
        others = [raw["inputs"] for raw in listed if component_key_of(raw) != own_name and not is_deleting(raw)]
        keys = keys.difference(*(inputs["named"] for inputs in others))
        for inputs in others:
            if not keys.isdisjoint(inputs["recorded"]):
                keys -= await follow_inputs(inputs["named"], self._read)
        return keys

    async def _read(self, key: Key) -> Raw | None:
        resource = await self._find_kind(key)
        return resource and await self._client.get(resource, key.namespace, key.name)

    async def _set_label(self, resource: ApiResource, key: Key, value: str | None) -> WriteResult:
        target = {"metadata": {"namespace": key.namespace, "name": key.name}}
        change = {"metadata": {"labels": {PRIVILEGED_INPUT: value}}}
        return await self._client.as_manager(INPUT_MANAGER).patch(resource, target, change)

    async def _find_kind(self, key: Key) -> ApiResource | None:
        return (await self._client.resources()).find(key.group, key.kind)


def _recorded_inputs(component: Raw) -> set[Key]:
    parts = (str(name).split("/", 2) for name in list_at(component, "status", _RECORD, "objects"))
    return {Key(_GROUPS[part[0]], *part) for part in parts if len(part) == 3 and part[0] in _GROUPS}
