"""Renders a chart as a pass does, and puts the result into a prepared cluster without a rollout."""

import marshal
import re
from base64 import b64encode

from hooks.common.kube_types.keys import Key
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.controllers.desired.passwords import Question
from hooks.component.controllers.desired.revision import Desired
from hooks.component.controllers.desired.state import render_or_ask
from hooks.component.controllers.storing import ReleaseWriter
from hooks.component.model.digest import digest
from hooks.component.model.faults import FaultError
from hooks.component.model.names import CONFIRM
from hooks.component.model.status import OperationStage, SourceStatus
from hooks.component.render.generated.fields import field_texts
from hooks.component.render.pipeline import run_job
from hooks.component.render.process import read_reply
from hooks.component.sources.secrets import ReferencedData
from hooks.component.sources.source import FetchedSource
from tests.support.rendering import ANSWERS, chart, engine
from tests.unit.component.engine.deletions import NOW, OURS, component, live, record
from tests.unit.component.engine.manifests import applied_object
from tests.unit.component.stores.prepared_stores import PreparedStores, status

EXISTING = "Unchanged"
"""A password that `randAlpha 9` could have returned."""


def encode(**texts):
    return {key: b64encode(text.encode()).decode() for key, text in texts.items()}


def existing_secret(word=EXISTING, owner=None, **metadata):
    return live("Secret", "db", owner=owner, **metadata) | {"data": encode(word=word)}


def password_of(desired, key="word"):
    """Returns a value of the object `db` in a render that may be applied."""
    assert isinstance(desired, Desired), desired
    [secret] = (obj for obj in desired.rendered.objects if obj["metadata"]["name"] == "db")
    return field_texts(secret)[f"/data/{key}"]


class Installation(PreparedStores):
    """The Component home/app. Tests change its `records`, `status`, `spec` and `metadata` between two renders."""

    def __init__(self, *objects, **spec):
        super().__init__(*objects)
        self.steps.render = _render
        self.lookup_cache = {}
        self.records = []
        self.status = {}
        self.spec = spec
        self.metadata = {}

    @property
    def component(self):
        return component(*self.records, spec=self.spec, status=self.status, **self.metadata)

    async def render(self, template, step=render_or_ask):
        """`template` is the only template of a chart, or all files of a source."""
        files = chart(db=template) if isinstance(template, str) else template
        source = FetchedSource(SourceStatus(), files)
        inputs = Inputs(source, ReferencedData((), {}, {}, {}), digest(template))
        context = await self.context(self.component)
        try:
            return await step(context, inputs)
        except FaultError as error:
            return error.fault

    async def asks_about(self, template):
        result = await self.render(template)
        assert isinstance(result, Desired | Question), result
        return isinstance(result, Question)

    async def confirm(self, template):
        question = await self.render(template)
        token = re.search(r"new-passwords:\w+", repr(question.fault))[0]
        self.annotate(token)

    def annotate(self, token):
        self.metadata["annotations"] = {CONFIRM: token}

    async def apply(self, template):
        """Leaves the objects, the release and the status of a finished operation. Returns the render."""
        desired = await self.render(template)
        assert isinstance(desired, Desired), desired
        done = desired.operation.model_copy(update={"stage": OperationStage.DONE})
        writer = ReleaseWriter(await self.context(self.component), desired)
        await writer.store(done, None)
        self.records = [self._write(dependent) for dependent in desired.objects.values()]
        self.status = status(
            operation=done,
            release=writer.status,
            revision=done.revision,
            processingDigest=done.processingDigest,
            keyFingerprint=desired.seed_fingerprint,
        )
        return desired

    def edit_password(self, word):
        self.get_secret("db")["data"] |= encode(word=word)

    def delete_secret(self, name, namespace="home"):
        del self.cluster.objects[Key("", "Secret", namespace, name)]

    def _write(self, dependent):
        obj = applied_object(dependent, OURS)
        obj["metadata"]["uid"] = f"uid-{dependent.key.name}"
        obj["data"] = obj.get("data", {}) | encode(**obj.pop("stringData", {}))
        self.cluster.objects[dependent.key] = obj
        return record(obj, since=None, digest=dependent.digest, phase="Ready", lastAppliedAt=NOW)


async def _render(uid, job, ask):
    """Repeats the job until its queries are answered. Two answers are given in advance, which saves renders."""
    answers = {query: ANSWERS[query] for query in (("version",), ("resources",))}
    job = job._replace(answers=answers)
    while True:
        result = read_reply(run_job(marshal.dumps(tuple(job)), engine()))
        missing = [query for query in result.queries if query not in answers]
        if not missing:
            return result
        for query in missing:
            answers[query] = await ask(query)
