"""One pass of the gate over a status that a test describes. The cluster and the renderer are left out."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any, NamedTuple
from unittest.mock import AsyncMock, Mock, patch

from hooks.common.kube_types.keys import Key
from hooks.component.controllers.gate import gatekeeper, harmless
from hooks.component.engine.decide.gate.passing import release_token
from hooks.component.engine.decide.handover.gated_givers import GatedGivers
from hooks.component.model.component import Component, read_component
from hooks.component.model.digest import short_digest
from hooks.component.model.names import APPROVE
from hooks.component.model.status import Gate, Operation
from hooks.component.stored.revision import StoredRevision
from tests.support.types import Object

APPROVAL = {"approval": True}
CLOSED = {"windows": [{"schedule": "0 20 * * *", "duration": "1h"}]}
OPEN = {"windows": [{"schedule": "0 7 * * *", "duration": "2h"}]}
NOW = datetime(2026, 7, 1, 8, tzinfo=UTC)


@dataclass(frozen=True)
class Version:
    """A render. `templates` stands for its files and for all values that come from no Secret."""

    revision: int = 1
    templates: str = "reviewed"
    password: str = "first"
    text: str = "1"
    test: str = "1"
    trigger: str = "none"
    namespace: str = "default"

    def next(self, **changes: Any) -> Version:
        return replace(self, **{"revision": self.revision + 1} | changes)

    @property
    def stored(self) -> StoredRevision:
        pod = {"template": {"metadata": {"annotations": {"trigger": self.trigger}}}}
        objects = [
            _manifest("Secret", stringData={"password": self.password}),
            _manifest("ConfigMap", data={"text": self.text}),
            _manifest("Deployment", spec=pod),
            _manifest("Pod", {"helm.sh/hook": "test"}, spec={"hostname": self.test}),
        ]
        return StoredRevision(objects, (), self.namespace)

    def operation(self, **fields: Any) -> Object:
        objects, hooks = self.stored.digests()
        inputs = f"{self.templates} {self.password}"
        result = {"values": "", "objects": objects, "hooks": hooks}
        known = {"type": "Upgrade", "stage": "Done", "revision": self.revision, "result": result}
        return known | {"digest": inputs, "processingDigest": inputs} | fields

    @property
    def passed(self) -> Object:
        """Its entry in `gate.passed`."""
        manifests = Operation.model_validate(self.operation()).result.manifests
        return {"revision": self.revision, "inputs": self.templates, "manifests": manifests, "digest": "running"}

    @property
    def released(self) -> str:
        """Its entry in `gate.earlier`."""
        return short_digest(self.operation()["digest"])


FIRST = Version()


def _manifest(kind: str, annotations: Object | None = None, **members: Any) -> Object:
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": "a", "annotations": annotations or {}}, **members}


def approved(text: str) -> Object:
    """Returns the metadata of a Component that a person has annotated with this approval."""
    fields = {"f:metadata": {"f:annotations": {f"f:{APPROVE}": {}}}}
    return {"annotations": {APPROVE: text}, "managedFields": [{"operation": "Update", "fieldsV1": fields}]}


class Decision(NamedTuple):
    passes: bool
    templates: str | None
    """Those whose rotations pass from now on, or will after the waiting release."""
    gate: Gate | None = None
    token: str | None = None


@dataclass
class GatePass:
    """By default, `FIRST` has passed a gate that asks for approvals, and has finished."""

    rules: Object | None = field(default_factory=lambda: APPROVAL)
    gate: Object = field(default_factory=dict)
    operation: Object = field(default_factory=FIRST.operation)
    metadata: Object = field(default_factory=dict)
    spec: Object = field(default_factory=dict)
    holder: Key | None = None
    givers: GatedGivers = field(default_factory=GatedGivers)
    running: Version | None = FIRST
    stored: dict[int, Version] = field(default_factory=dict)
    """What the gate's Secrets have, by revision."""
    applied: Version | None = None
    """What the last operation has applied."""
    inventory_differs: bool = False
    continued: Version | None = None
    """What the templates render within the running operation."""

    @property
    def component(self) -> Component:
        spec = {"sourceRef": {"blueprint": {"name": "app"}}, "release": self.rules} | self.spec
        gate = {"rules": self.rules, "passed": FIRST.passed} | self.gate
        status = {"revision": self.operation["revision"], "operation": self.operation, "gate": gate}
        metadata = {"name": "app", "namespace": "default", "uid": "1", "generation": 1} | self.metadata
        return read_component({"metadata": metadata, "spec": spec, "status": status})

    def token(self, version: Version) -> str:
        return release_token(self.component, Operation.model_validate(version.operation()))

    async def run(self, version: Version) -> Decision:
        component = self.component
        running = component.status.operation, self.running and self.running.stored
        releases = Mock(find=self._find, read_target=AsyncMock(return_value=self.applied and self.applied.stored))
        ports = Mock(releases=releases, clock=Mock(now=lambda: NOW), client=Mock(is_preview=False))
        inputs = SimpleNamespace(source=SimpleNamespace(status=SimpleNamespace(artifact=None)))
        edges = {
            "RunningRelease": lambda *_: Mock(read=AsyncMock(return_value=running)),
            "digest_templates": lambda *_: (version.templates,),
            "digest_input_secrets": lambda *_: {},
            "read_gated_givers": AsyncMock(return_value=self.givers),
            "store_revision": AsyncMock(return_value={"digest": "new"}),
        }
        with (
            patch.multiple(gatekeeper, **edges),
            patch.object(harmless, "find_changes", return_value=([], self.inventory_differs)),
            patch.object(harmless, "render_desired", AsyncMock(return_value=_desired(self.continued or version))),
        ):
            context = gatekeeper.PassContext(component, None, None, ports)
            return await _Deciding(context, inputs, self.holder, AsyncMock()).run(_desired(version))

    async def _find(self, _component, _release, pointer) -> StoredRevision | None:
        return self.stored[pointer.revision].stored if pointer.revision in self.stored else None


def _desired(version: Version) -> gatekeeper.Desired:
    rendered, operation = SimpleNamespace(objects=version.stored.objects), Operation.model_validate(version.operation())
    return gatekeeper.Desired(version.stored, rendered, operation, {}, {}, frozenset(), None, True, None)


class _Deciding(gatekeeper.Gatekeeper):
    """Returns what it has decided, in place of an outcome."""

    async def _hold(self, desired, templates, token, obstacles) -> Decision:
        return Decision(False, templates.digest, token=token)

    def _report(self, outcome, gate, obstacles=None) -> Decision:
        return Decision(True, gate.passed and gate.passed.inputs, gate)
