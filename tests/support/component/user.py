"""What a user of the Component operator does with kubectl, on any API server."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Callable
from typing import Any

import yaml

from hooks.common.advice.details import read_message
from hooks.common.clock import Clock
from hooks.common.http import AsyncClient
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.results import Stale
from hooks.component.model.names import API_VERSION, PREFIX
from hooks.kube import KubeClient
from tests.support.reports import read_events
from tests.support.types import Object
from tests.support.waiting import Waiting


class User(Waiting):
    """Applies, reads and deletes objects. `read_log` returns the operator's log, for a failing test."""

    timeout = 60.0

    def __init__(
        self, client: AsyncClient, clock: Clock, read_log: Callable[[], str] = str, manager: str = "kubectl"
    ) -> None:
        self.client = client
        self.clock = clock
        self._read_log = read_log
        self._objects = KubeClient(client, clock, manager)

    async def apply(self, *objects: Object | str) -> Object:
        """Applies manifests, which can be YAML text. Returns the last object as the API server has it."""
        live: Any = None
        for item in objects:
            for manifest in yaml.load_all(item, yaml.CSafeLoader) if isinstance(item, str) else (item,):
                version = manifest["apiVersion"].rpartition("/")[2]
                resource = (await self._resource(manifest["kind"]))._replace(version=version)
                if resource.namespaced:
                    manifest["metadata"].setdefault("namespace", "default")
                live = await self._objects.apply(resource, manifest)
                assert isinstance(live, dict), str(live)  # pytest would shorten any other message
        return live

    async def get(self, kind: str, name: str, namespace: str = "default") -> Object | None:
        resource = await self._find(kind)
        if resource is None:
            return None
        found = await self._objects.get(resource, namespace if resource.namespaced else "", name)
        assert found is None or isinstance(found, dict), found
        return found

    async def live(self, kind: str, name: str, namespace: str = "default") -> Object:
        """Returns an object that must exist."""
        found = await self.get(kind, name, namespace)
        assert found is not None, f"{kind} {namespace}/{name} does not exist"
        return found

    async def patch(self, kind: str, name: str, change: Object, namespace: str = "default") -> None:
        """Makes a merge patch."""
        live = await self.live(kind, name, namespace)
        changed = await self._objects.patch(await self._resource(kind), live, change)
        assert isinstance(changed, dict), changed

    async def annotate(self, kind: str, name: str, annotations: Object) -> None:
        """Sets annotations by their full names. None removes an annotation."""
        await self.patch(kind, name, {"metadata": {"annotations": annotations}})

    async def delete_and_wait(self, kind: str, name: str, namespace: str = "default") -> None:
        await self.delete(kind, name, namespace)
        await self.until_gone(kind, name, namespace)

    async def delete(self, kind: str, name: str, namespace: str = "default") -> None:
        """Deletes an object and does not wait until it is gone. Like kubectl, it deletes any version of the object."""
        while True:
            live = await self.live(kind, name, namespace)
            response = await self._objects.delete(await self._resource(kind), live)
            if not isinstance(response, Stale):  # the operator may have written the status meanwhile
                break
        assert response is None or isinstance(response, dict), response

    async def events(self, **filters: str) -> list[Object]:
        """Returns the Events that match the filters of `read_events`."""
        return await read_events(self.client, **filters)

    async def event_messages(self, **filters: str) -> list[str]:
        return [event["message"] for event in await self.events(**filters)]

    async def until_gone(self, kind: str, name: str, namespace: str = "default", within: float = 60.0) -> None:
        async def gone() -> bool:
            return await self.get(kind, name, namespace) is None

        await self.until(gone, within)

    async def until_served(self, kind: str) -> None:
        """Waits until discovery lists a kind, which can be later than its definition is established."""
        await self.until(lambda: self._find(kind))

    async def until_state(self, state: str, name: str, text: str = "", within: float = 60.0) -> str:
        """Waits until the Component shows this state, or `State/Reason`, for its present spec.

        Its message must contain the text. Returns the message with all its advice.
        """
        wanted, _, reason = state.partition("/")
        message = ""

        async def has_state() -> bool:
            nonlocal message
            live = await self.live("Component", name)
            status = live.get("status", {})
            condition = next(iter(status.get("conditions", ())), {})
            message = whole_message(status)
            current = status.get("observedGeneration") == live["metadata"]["generation"]
            fits = status.get("state") == wanted and reason in ("", condition.get("reason"))
            return current and fits and text in message

        await self.until(has_state, within)
        return message

    async def _resource(self, kind: str) -> ApiResource:
        found = await self._find(kind)
        assert found is not None, f"the API server does not serve {kind}"
        return found

    async def _find(self, kind: str) -> ApiResource | None:
        for fresh in (False, True):
            resources = await self._objects.resources(fresh)
            assert isinstance(resources, ApiResources), resources
            for resource in resources:
                if resource.kind == kind:
                    return resource
        return None

    async def describe(self) -> str:
        """Returns the status of all Components and the log, for a failing test."""
        found = await self._objects.list(await self._resource("Component"))
        statuses = [item.get("status") for item in found] if isinstance(found, list) else found
        return f"{yaml.safe_dump(statuses)}\n{self._read_log()}"


def whole_message(status: Object) -> str:
    """Returns the message of a Component with all its advice, as `why` shows it. The status has only the first."""
    text = next((condition.get("message", "") for condition in status.get("conditions", ())), "")
    return str(read_message(status, text))


def blueprint(name: str, *manifests: str) -> Object:
    """Returns a Blueprint with one file for each text."""
    files = {f"{number}.yaml": text for number, text in enumerate(manifests)}
    return {"apiVersion": API_VERSION, "kind": "Blueprint", "metadata": {"name": name}, "spec": {"files": files}}


def component(name: str, /, **spec: Any) -> Object:
    """Returns a Component whose source is the Blueprint of the same name."""
    spec = {"sourceRef": {"blueprint": {"name": name}}, **spec}
    return {"apiVersion": API_VERSION, "kind": "Component", "metadata": {"name": name}, "spec": spec}


def operator_annotations(annotations: Object) -> Object:
    """Returns the operator's annotations: `apply_order=1` becomes `apply-order`."""
    return {f"{PREFIX}{name.replace('_', '-')}": str(value) for name, value in annotations.items()}


def config_map(name: str, namespace: str = "", text: str = "hello", **annotations: object) -> str:
    """Returns a ConfigMap. `adoption_policy="never"` becomes the operator's annotation adoption-policy."""
    metadata = {
        "name": name,
        **({"namespace": namespace} if namespace else {}),
        "annotations": operator_annotations(annotations),
    }
    return yaml.safe_dump({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"text": text}})


def secret(name: str, **texts: str) -> Object:
    data = {key: b64encode(text.encode()).decode() for key, text in texts.items()}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "data": data}


def crd_manifest(group: str, kind: str = "Widget", **annotations: object) -> str:
    """Returns a CustomResourceDefinition for any content."""
    plural = f"{kind.lower()}s"
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    crd = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{group}", "annotations": operator_annotations(annotations)},
        "spec": {
            "group": group,
            "names": {"kind": kind, "plural": plural, "singular": kind.lower(), "listKind": f"{kind}List"},
            "scope": "Namespaced",
            "versions": [
                {"name": "v1", "served": True, "storage": True, "schema": schema, "subresources": {"status": {}}}
            ],
        },
    }
    return yaml.safe_dump(crd)


def custom_object(group: str, name: str, kind: str = "Widget", **annotations: object) -> str:
    """Returns an object of the kind that `crd_manifest` defines."""
    metadata = {"name": name, "annotations": operator_annotations(annotations)}
    return yaml.safe_dump({"apiVersion": f"{group}/v1", "kind": kind, "metadata": metadata})
