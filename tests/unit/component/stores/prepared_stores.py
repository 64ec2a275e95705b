"""The real stores of a Component on top of a prepared cluster."""

from base64 import b64encode
from types import SimpleNamespace

from hooks.common.kube_types.keys import Key
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.desired.revision import validate_revision
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.stores.random_key import KEY_BYTES, RandomKey
from hooks.component.controllers.stores.releases import ReleaseStore, point_at
from hooks.component.controllers.stores.revision_secrets import RevisionSecrets
from hooks.component.controllers.storing import ReleaseWriter
from hooks.component.engine.decide.release.operation import RULES_VERSION
from hooks.component.engine.read.location import ClusterLocation
from hooks.component.model.names import HOOK, LOCAL
from hooks.component.model.status import Operation, SourceStatus
from hooks.component.names import KEY_SECRET
from hooks.component.render.generated.calls import Call
from hooks.component.render.process import RenderResult
from hooks.component.stored.release import SECRET_TYPE, BegunOperation, PrivateState, ReleaseRecord, read_part
from hooks.component.stored.revision import StoredRevision
from tests.unit.component.engine.deletions import OURS, component, live
from tests.unit.component.engine.manifests import config_map, manifest
from tests.unit.component.engine.prepared_cluster import WritableCluster

KEY = b"k" * KEY_BYTES
OTHER_KEY = b"o" * KEY_BYTES
PASSWORD = "correct-horse-battery"
RELEASE_NAME = "component-release-app"
REMOTE = {"kubeConfig": {"secretRef": {"name": "far"}}}
VALUES = PrivateState({"login.yaml#0": Call("randAlphaNum", "ab" * 32)})
OTHER_VALUES = PrivateState({"login.yaml#0": Call("randAlphaNum", "cd" * 32)})
NO_VALUES = PrivateState()
LOCATION = ClusterLocation(LOCAL, OURS.cluster)
SOURCE = SourceStatus(digest="source")


def operation(stage="Done", revision=1, **fields):
    defaults = {"type": "Upgrade", "stage": stage, "revision": revision, "rulesVersion": RULES_VERSION}
    return Operation.model_validate(defaults | fields)


def begun(during):
    return BegunOperation(operation=during, source=SOURCE, location=LOCATION)


def status(**fields):
    """Returns a Component's status as the API server has it. The fields may be models, or tuples of models."""
    return {name: _dump(value) for name, value in fields.items() if value is not None}


def _dump(value):
    if isinstance(value, tuple):
        return list(map(_dump, value))
    return value.model_dump(mode="json") if hasattr(value, "model_dump") else value


def after(stored, last=None, **fields):
    """Returns the Component with the status that a pass has left."""
    return component(status=status(release=stored, operation=last or operation(), **fields))


def hook(event):
    return config_map() | {"metadata": {"name": "hook", "annotations": {HOOK: event}}}


def login(password=PASSWORD, namespace=""):
    return manifest("Secret", "login", namespace=namespace, stringData={"password": password})


def secret(name, parts, type_name="Opaque", namespace="home"):
    data = {key: b64encode(part).decode() for key, part in parts.items()}
    return live("Secret", name, owner=None, namespace=namespace) | {"type": type_name, "data": data}


def release_record(**fields):
    defaults = {"uid": "uid-app", "cluster": OURS.cluster, "operation": operation()}
    return ReleaseRecord(**defaults | fields)


def release_secret(parts=None, **record):
    """Returns the release of the Component home/app."""
    return secret(RELEASE_NAME, {"release": release_record(**record).pack(), **(parts or {})}, SECRET_TYPE)


def with_parts(stored, parts):
    """Returns the Secret after somebody has replaced these parts."""
    return stored | {"data": stored["data"] | {key: b64encode(part).decode() for key, part in parts.items()}}


def parts_of(stored):
    return {key: read_part(stored, key) for key in stored["data"]}


def is_redacted(owner):
    return PASSWORD not in owner.redactor.redact_message(f"invalid value {PASSWORD}")


class PreparedStores:
    """Serves as the `Ports` of a pass. `key` is the operator's random key, or None if its Secret is missing."""

    def __init__(self, *objects, key=KEY, failures=None):
        keys = [] if key is None else [secret(KEY_SECRET, {"key": key}, namespace="operator")]
        self.cluster = WritableCluster(*objects, *keys, failures=failures)
        self.client = self.kube = self.clock = self.cluster
        self.target = TargetCluster(self.cluster, self.cluster, LOCATION, {})
        self.releases = ReleaseStore(self.cluster, RandomKey(self.cluster, "operator"))
        self.revisions = RevisionSecrets(self.cluster, self.releases.key)
        self.steps = SimpleNamespace(new_listener=lambda *_: None)
        self.events = []
        self.cluster.record_event = lambda *event: self.events.append(event[-1])

    def has_random_key(self):
        return True

    def get_secret(self, name=RELEASE_NAME):
        return self.cluster.objects.get(Key("", "Secret", "home", name))

    def put(self, obj):
        self.cluster.objects[Key.of(obj)] = obj

    async def load(self, owner=None):
        return await self.releases.load(owner or component())

    async def context(self, owner=None):
        return PassContext(owner or component(), await self.load(owner), self.target, self)

    async def desired(self, *manifests, owner=None, during=None, values=VALUES, namespace="home", **rendered):
        """Returns the validated render of a chart. `rendered` are further fields of its `RenderResult`."""
        chart = StoredRevision(list(manifests), (), namespace)
        result = RenderResult(chart.objects, crds=(), **rendered)
        return await validate_revision(owner or component(), during or operation(), chart, values, self.target, result)

    async def write(self, *manifests, owner=None, during=None, begins=False, fingerprint=None, **render):
        """Stores the release as a pass of the operation `during` does, and returns the writer."""
        owner, during = owner or component(), during or operation()
        desired = await self.desired(*manifests, owner=owner, during=during, **render)
        writer = ReleaseWriter(await self.context(owner), desired._replace(seed_fingerprint=fingerprint))
        await writer.store(during, begun(during) if begins else None)
        return writer

    async def store(self, *manifests, **arguments):
        """Works like `write`, but returns the new `status.release`."""
        return (await self.write(*manifests, **arguments)).status

    async def read_manifests(self, digest):
        found = await self.releases.find(component(), await self.load(), point_at(component(), digest))
        return found and found.objects

    async def read_hooks(self, owner):
        found = await self.releases.read_hooks(owner, await self.load(owner))
        return found and found.parts.hooks
