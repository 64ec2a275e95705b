"""The ports with which a test rolls out a revision in a prepared cluster."""

from contextlib import nullcontext
from types import SimpleNamespace

from hooks.component.controllers.release import roll_out
from hooks.component.engine.observe.readiness import assess_readiness
from hooks.component.model.faults import Fault, FaultError
from tests.unit.component.engine.deletions import component
from tests.unit.component.stores.prepared_stores import PreparedStores, operation


def returning(result):
    async def call(*arguments):
        if isinstance(result, Fault):
            raise FaultError(result)
        return result

    return call


class PassPorts(PreparedStores):
    """Has no source, so a pass fails the test if it gets as far as the render."""

    def __init__(self, *objects, **options):
        super().__init__(*objects, **options)
        self.steps.read_dependencies = returning({})
        self.steps.resolve_cluster = returning(self.target)
        self.note_manifests = lambda _: None
        self.health = SimpleNamespace(build_check=returning(assess_readiness))
        self.clusters = SimpleNamespace(slot=lambda *_: nullcontext(True))
        self.labels = SimpleNamespace(wake_if_possible=returning(None))
        self.absent_cache = {}

    def options(self):
        return SimpleNamespace(prune="", default_service_account="", cross_namespace_dependencies=True)

    def wrap_readiness(self, check):
        return check

    async def roll_out(self, *manifests, owner=None, during=None, **render):
        owner = owner or component()
        desired = await self.desired(*manifests, owner=owner, during=during or operation("PreHooks"), **render)
        return await roll_out(await self.context(owner), desired)

    @property
    def writes(self):
        verbs = ("create", "apply", "replace", "patch", "delete")
        return [request for request in self.cluster.requests if request.startswith(verbs)]
