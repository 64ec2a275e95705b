"""Runs the steps of one pass, such as a deletion, against prepared objects and cloud resources.

By default, an object has the name of its kind in lower case, and refers to the parents and the source with such names.
Its UID is `<name>-uid`, and the ID of its resource is `<name>-id`.
"""

from contextlib import contextmanager
from dataclasses import replace

import pytest

from hooks.aruba.engine.decide.assessment import assess
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.deletion.claimants import CandidateCache
from hooks.aruba.engine.observe.deletion.collect_facts import observe_deletion
from hooks.aruba.engine.observe.deletion.dependents import Dependents
from hooks.aruba.engine.observe.differences.diff import Diff
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.read.context import build_context
from hooks.aruba.engine.read.live_state import LiveState
from hooks.aruba.engine.read.owners import read_ancestors
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model.annotations import CREATE_PENDING, OWNER_LABEL, owner_tag, user_label
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.fields import set_at
from hooks.aruba.model.installation import Installation
from hooks.aruba.model.live import Live
from hooks.aruba.model.phases import API_VERSION, GROUP
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.wire import Listing, ProjectVisibility, Reading
from hooks.common.kube_types.labels import selector_matches
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.common.kube_types.secrets import secret_value_of
from hooks.common.reconcile.ports import KubePort
from hooks.common.webhook_api.controller import finalizer_name
from hooks.common.webhook_api.requests import Parent, SyncCall
from hooks.kube.own_kinds import OwnKinds
from tests.unit.aruba.engine.builders import CATALOG, NOW, PREFIX, FrozenClock, time_ago

TENANT = "own-tenant"

PROTECTED = {"deletion-protection": "true"}
ORPHANED = {"delete-policy": "orphan"}
SUSPENDED = {"suspend": "true"}
OBSERVED = {"mode": "observe"}
ALLOWED = {"allow-delete": "{name}"}
DELETE_ACCEPTED = {"Deleting": "Synchronizing"}
CASCADING = {"Ready": "ChildrenExist"}
IN_USE = {"Ready": "InUse"}

CLOUD_DOWN = Failure(Cause.TECHNICAL, "the cloud is down")
NOT_FOUND = Failure(Cause.GONE, "not found", 404)
KUBE_DOWN = KubeFailure("the API server is down")
INCOMPLETE = Listing((), complete=False, started=NOW)
TENANT_FORBIDDEN = (Violation("TenantAllowed", "the Namespace may not use the tenant"),)


def obj(kind, annotations=None, *, name="", namespace="default", deleted_ago=None, conditions=None, **status):
    """Returns an object that has created its resource. `conditions` has the reason of each condition."""
    declared = CATALOG[kind]
    name = name or kind.lower()
    meta = {"name": name, "namespace": namespace, "uid": f"{name}-uid", "generation": 1, "resourceVersion": "7"}
    meta["finalizers"] = [finalizer_name(declared.names.plural, GROUP)]
    meta["labels"] = {}
    meta["annotations"] = {PREFIX + key: value.format(name=name) for key, value in (annotations or {}).items()}
    if deleted_ago is not None:
        meta["deletionTimestamp"] = time_ago(deleted_ago)
    status = {"phase": "Active", "resourceID": f"{name}-id", "origin": "Created", **status}
    status["conditions"] = [{"type": key, "status": "True", "reason": text} for key, text in (conditions or {}).items()]
    if status["resourceID"] and status["origin"] == "Created":
        meta["annotations"].setdefault(CREATE_PENDING, f"{time_ago(86400)} {name}-uid")
    raw = {"apiVersion": API_VERSION, "kind": kind, "metadata": meta, "spec": {"tenant": TENANT}, "status": status}
    parents = [declared.parent_field(segment) for segment in declared.collection.placeholders]
    for field in declared.references:
        if field in parents or field.source:
            refer(raw, field.name, field.to.kind.lower())
    return raw


def deleted(kind, annotations=None, ago=60, **more):
    """Returns an object whose deletion was requested some seconds ago. By default, all delays are over."""
    return obj(kind, annotations, deleted_ago=ago, **more)


def refer(raw, field_name, name, namespace="default"):
    """Adds a reference to an object, with its labels and its recorded ID. Returns the object."""
    kind = CATALOG[raw["kind"]]
    [field] = (field for field in kind.references if field.name == field_name)
    set_at(raw["spec"], field_name, {"name": name, "namespace": namespace})
    raw["status"][field.id_field] = f"{name}-id"
    raw["metadata"]["labels"][user_label(f"{name}-uid")] = "true"
    if field is kind.owner:
        raw["metadata"]["labels"][OWNER_LABEL + field.to.kind.lower()] = f"{name}-uid"
    return raw


def with_spec(raw, **fields):
    """Returns a copy of the object with these fields in its spec. None removes a field."""
    spec = raw["spec"] | fields
    return raw | {"spec": {name: value for name, value in spec.items() if value is not None}}


def namespace(name="default", annotations=None, **metadata):
    metadata["annotations"] = {PREFIX + key: value for key, value in (annotations or {}).items()}
    return {"kind": "Namespace", "metadata": {"name": name, **metadata}}


def tag(name):
    return owner_tag(f"{name}-uid")


def path(kind, **ids):
    """Returns the path of the kind's collection."""
    collection = CATALOG[kind].collection
    return collection.at({segment: f"{segment}-id" for segment in collection.placeholders} | ids)


def row(name, properties=None, *, state="Active", private=None, **metadata):
    """Returns a cloud resource."""
    meta = {"id": f"{name}-id", "name": name, "tags": []} | metadata
    body = {"metadata": meta, "status": {"state": state}, "properties": properties or {}}
    return Live(body | {"data": {"private": private}})


def used_by(kind, name):
    """Returns the properties of a resource that another resource uses."""
    return {"linkedResources": [{"uri": f"{path(kind)}/{name}-id"}]}


def sync_call(subject, *others):
    """Returns the webhook call for `subject`. Of other objects with the same name, it has the last."""
    related = {}
    for raw in others:
        meta = raw["metadata"]
        if raw["kind"] == "Namespace":
            related.setdefault("Namespace.v1", {})[meta["name"]] = raw
        else:
            related.setdefault(f"{raw['kind']}.{API_VERSION}", {})[f"{meta['namespace']}/{meta['name']}"] = raw
    parent = Parent.model_validate(subject)
    return SyncCall(parent=parent, related=related, finalizing=parent.metadata.deleting)


def context_of(subject, *others, **live_state):
    """Returns the context of a pass whose webhook call has these objects."""
    call = sync_call(subject, *others)
    return build_context(CATALOG[subject["kind"]], CATALOG, call, EngineSettings(), NOW, LiveState(**live_state))


def assessment_of(subject, *others, state=ResourceState.GONE, live=None, **live_state):
    """Returns the state of a pass whose lookup has had this result, and that has found no difference."""
    ctx = context_of(subject, *others, **live_state)
    return assess(ctx, Observation(state, live), Diff(), (Dependents(), None), {})


def respond(prepared):
    """Returns a prepared response, or raises it if it is a failure."""
    if isinstance(prepared, KubeFailure):
        raise RequestFailed(prepared)
    return prepared


@contextmanager
def raises_kube_down():
    with pytest.raises(RequestFailed) as raised:
        yield
    assert raised.value.failure == KUBE_DOWN


class PreparedKube(KubePort):
    """Serves fixed objects and records the writes. The read with the number `failing_read` fails."""

    def __init__(self, objects):
        self._objects = objects
        self.reads = 0
        self.failing_read = None
        self.read_failure = KUBE_DOWN
        self.writes = []
        self.write_failure = None
        self.patch_failures = {}
        """By UID: the failure of a change of that object's annotations."""

    def _respond(self, result):
        self.reads += 1
        return respond(self.read_failure if self.reads == self.failing_read else result)

    def _of_kind(self, plural):
        [kind] = (str(kind) for kind in CATALOG if kind.names.plural == plural)
        return [raw for raw in self._objects if raw["kind"] == kind]

    async def get_object(self, plural, namespace, name):
        found = {(raw["metadata"]["namespace"], raw["metadata"]["name"]): raw for raw in self._of_kind(plural)}
        return self._respond(found.get((namespace, name)))

    async def list_objects(self, plural, selector):
        return self._respond([raw for raw in self._of_kind(plural) if selector_matches(selector, raw)])

    async def get_namespace(self, name):
        found = {raw["metadata"]["name"]: raw for raw in self._objects if raw["kind"] == "Namespace"}
        return self._respond(found.get(name) or namespace(name))

    get_shared = get_object
    gather = OwnKinds.gather

    async def cluster_id(self):
        return "cluster"

    async def secret_value(self, namespace, name, key, secret_types):
        secrets = (raw for raw in self._objects if raw["kind"] == "Secret")
        found = {(raw["metadata"]["namespace"], raw["metadata"]["name"]): raw for raw in secrets}
        secret = found.get((namespace, name))
        return self._respond(secret and secret_value_of(secret, key, secret_types))

    async def delete(self, plural, namespace, name, uid):
        self.writes.append(("delete", f"{plural}/{namespace}/{name}", uid))
        return respond(self.write_failure)

    async def patch_metadata(self, target, annotations, labels):
        self.writes.append(("annotate", target.uid, annotations))
        stored = next((raw for raw in self._objects if raw["metadata"].get("uid") == target.uid), {})
        return respond(self.patch_failures.get(target.uid) or self.write_failure or stored)

    async def set_finalizers(self, target, finalizers):
        self.writes.append(("set finalizers", target.uid, finalizers))
        return respond(self.write_failure or {})


class PreparedCloud:
    """Serves the rows, the resource or the failure that `contents` has for a path. Other collections are empty."""

    def __init__(self, contents):
        self.contents = dict(contents)
        self.cached = {}
        """By URI: the outdated resource, or None, that a read without `proof` finds in a cached listing."""
        self.visibility = ProjectVisibility.PROJECT_EXISTS
        self.own_account = "account"
        self.responses = []
        """The responses to the next writes. Later writes succeed."""
        self.writes = []
        self.max_ages = {}
        """By path: how many seconds old the result of the last read was allowed to be."""

    async def list_resources(self, tenant, path, since, *, proof):
        assert tenant == TENANT, "the request uses other credentials"
        self.max_ages[path] = (NOW - since).total_seconds()
        found = self.contents.get(path, [])
        return Listing(tuple(found), complete=proof, started=NOW) if isinstance(found, list) else found

    async def get_resource(self, tenant, path, resource_id, since, *, proof):
        assert tenant == TENANT, "the request uses other credentials"
        uri = f"{path}/{resource_id}"
        self.max_ages[uri] = (NOW - since).total_seconds()
        visible = self.contents if proof else self.contents | self.cached
        found = visible.get(uri)
        return found if isinstance(found, Failure) else Reading(found, NOW)

    async def reserve(self, tenant):
        assert tenant == TENANT, "the request uses other credentials"

    async def account(self, tenant):
        assert tenant == TENANT, "the request uses other credentials"
        return self.own_account

    async def project_visibility(self, tenant, path, resource_id, since):
        assert tenant == TENANT, "the request uses other credentials"
        self.max_ages["visibility"] = (NOW - since).total_seconds()
        return self.visibility

    async def write(self, tenant, call, send_by=None):
        assert tenant == TENANT, "the request uses other credentials"
        self.writes.append(call)
        return self.responses.pop(0) if self.responses else Live({})

    @property
    def requests(self):
        return [f"{call.method} {call.path}" for call in self.writes]


class DeletionPass:
    """A pass for `subject`. `state` and `live` are the result of its lookup, and `changes` apply to its context."""

    def __init__(self, subject, *others, cloud=None, state=ResourceState.READY, live=None, **changes):
        self._kind = CATALOG[subject["kind"]]
        self._parent = Parent.model_validate(subject)
        self._objects = (subject, *others)
        self._changes = changes
        name = subject["metadata"]["name"]
        if live is None and state not in (ResourceState.GONE, ResourceState.UNREACHABLE):
            live = row(name, tags=[tag(name)])
        self._observation = Observation(state, live)
        self.kube = PreparedKube(self._objects)
        self.cloud = PreparedCloud({f"{path(subject['kind'])}/{name}-id": live} | (cloud or {}))
        self.cache = CandidateCache()
        self.ports = Ports(self.cloud, self.kube, FrozenClock())

    async def context(self):
        kube = PreparedKube(self._objects)
        own_namespace = await kube.get_namespace(self._parent.metadata.namespace)
        owners = await read_ancestors(self._kind, CATALOG, self._parent, own_namespace, kube)
        state = LiveState(own_namespace=own_namespace, owners=owners, installation=Installation("here"))
        call = SyncCall(parent=self._parent, related={}, finalizing=self._parent.metadata.deleting)
        return replace(build_context(self._kind, CATALOG, call, EngineSettings(), NOW, state), **self._changes)

    async def assess(self):
        ctx = await self.context()
        deletion = await observe_deletion(ctx, self._observation, self.cache, self.ports)
        return assess(ctx, self._observation, Diff(), deletion, {})

    async def run(self, action):
        """Carries out a step of `act`, and returns its outcome."""
        return await action(await self.assess(), self.ports)


async def decision(subject, *others, **more):
    """Returns the effect of the strongest objection to the deletion. Without objections, it returns the next step."""
    assessment = await DeletionPass(subject, *others, **more).assess()
    return assessment.objections[0].effect if assessment.objections else assessment.decided_step


async def assert_each_read_is_needed(subject, *others):
    """Lets each read from Kubernetes fail in turn, and checks that the deletion then waits and reports the failure."""
    complete = DeletionPass(subject, *others)
    await complete.assess()
    for number in range(1, complete.kube.reads + 1):
        failing = DeletionPass(subject, *others)
        failing.kube.failing_read = number
        assessment = await failing.assess()
        assert assessment.dependents.failure == KUBE_DOWN, f"the failure of read {number} was ignored"
        assert assessment.decided_step is Step.WAIT, assessment.decided_step
