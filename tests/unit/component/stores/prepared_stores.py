"""The real stores of a Component on top of a prepared cluster."""

from base64 import b64encode
from types import SimpleNamespace

from hooks.common.kube_types.keys import Key
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.desired.revision import validate_revision
from hooks.component.controllers.stores.random_key import KEY_BYTES, RandomKey
from hooks.component.controllers.stores.releases import ReleaseStore
from hooks.component.controllers.stores.revision_secrets import HistoryStore
from hooks.component.controllers.storing import ReleaseWriter
from hooks.component.engine.decide.release.operation import RULES_VERSION
from hooks.component.engine.read.location import ClusterLocation
from hooks.component.model.names import LOCAL
from hooks.component.model.status import Operation
from hooks.component.names import KEY_SECRET
from hooks.component.render.generated.calls import Call
from hooks.component.stored.release import SECRET_TYPE, PrivateState, ReleaseRecord
from hooks.component.stored.revision import StoredRevision
from tests.unit.component.engine.deletions import OURS, component, live
from tests.unit.component.engine.manifests import manifest
from tests.unit.component.engine.prepared_cluster import WritableCluster

KEY = b"k" * KEY_BYTES
OTHER_KEY = b"o" * KEY_BYTES
PASSWORD = "correct-horse-battery"
RELEASE_NAME = "component-release-app"
REMOTE = {"kubeConfig": {"secretRef": {"name": "far"}}}
VALUES = PrivateState({"login.yaml#0": Call("randAlphaNum", "ab" * 32)})
OTHER_VALUES = PrivateState({"login.yaml#0": Call("randAlphaNum", "cd" * 32)})
NO_VALUES = PrivateState()


def operation(stage="Done", revision=1, **fields):
    defaults = {"type": "Upgrade", "stage": stage, "revision": revision, "rulesVersion": RULES_VERSION}
    return Operation.model_validate(defaults | fields)


def status(**fields):
    """Returns a Component's status as the API server has it. The fields may be models."""
    models = {name: value for name, value in fields.items() if hasattr(value, "model_dump")}
    return fields | {name: model.model_dump(mode="json") for name, model in models.items()}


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


def is_redacted(owner):
    return PASSWORD not in owner.redactor.redact_message(f"invalid value {PASSWORD}")


class PreparedStores:
    """Serves as the `Ports` of a pass. `key` is the operator's random key, or None if its Secret is missing."""

    def __init__(self, *objects, key=KEY, failures=None):
        keys = [] if key is None else [secret(KEY_SECRET, {"key": key}, namespace="operator")]
        self.cluster = WritableCluster(*objects, *keys, failures=failures)
        self.client = self.kube = self.clock = self.cluster
        self.target = TargetCluster(self.cluster, self.cluster, ClusterLocation(LOCAL, OURS.cluster), {})
        self.releases = ReleaseStore(self.cluster, RandomKey(self.cluster, "operator"))
        self.history = HistoryStore(self.cluster, self.releases.key)
        self.steps = SimpleNamespace(new_listener=lambda *_: None)

    def has_random_key(self):
        return True

    def get_secret(self, name=RELEASE_NAME):
        return self.cluster.objects.get(Key("", "Secret", "home", name))

    async def load(self, owner=None):
        return await self.releases.load(owner or component())

    async def desired(self, *manifests, owner=None, values=VALUES, namespace="home", **rendered):
        """Returns the validated render of a chart. `rendered` are further fields of its `RenderResult`."""
        chart = StoredRevision(list(manifests), (), namespace)
        desired = await validate_revision(owner or component(), operation(), chart, values, self.target)
        return desired._replace(rendered=desired.rendered._replace(**rendered))

    async def store(self, *manifests, owner=None, during=None, hooks=None, fingerprint=None, **render):
        """Stores the release as a pass of the operation `during` does. Returns the new `status.release`."""
        owner = owner or component()
        desired = await self.desired(*manifests, owner=owner, **render)
        desired = desired._replace(seed_fingerprint=fingerprint)
        writer = ReleaseWriter(owner, desired, await self.load(owner), self)
        await writer.store(during or operation(), hooks)
        return writer.status

    async def read_manifests(self, digest, owner=None):
        found = await self.releases.read_manifests(owner or component(), await self.load(), digest)
        return found and found.objects
