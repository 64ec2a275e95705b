"""A cluster with prepared objects, for tests that let single requests of a deletion fail."""

from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale
from tests.unit.component.engine.deletions import API_VERSIONS, DESCRIPTIONS, NOW, OURS, by_key, live

UNAVAILABLE = KubeFailure("the API server is down", code=503)
FORBIDDEN = KubeFailure("forbidden", permanent=True, code=403)


def _resource(kind):
    sample = live(kind)
    group, _, version = sample["apiVersion"].rpartition("/")
    is_namespaced = "namespace" in sample["metadata"]
    return ApiResource(group, version, kind, f"{kind.lower()}s", is_namespaced, frozenset({"list", "delete"}))


BUILT_IN = [_resource(kind) for kind in API_VERSIONS]
SERVED = ApiResources([*BUILT_IN, *map(_resource, ("Widget", *DESCRIPTIONS))])


class PreparedCluster:
    """Is both the `ClusterClient` and the `OwnCluster`. Its cached discovery lacks the custom kinds.

    `failures` has the failure for a request, either by its number or by a text such as "list Secret".
    """

    is_preview = False
    transport = None

    def __init__(self, *objects, served=SERVED, failures=None):
        self.objects = by_key(objects)
        self.served = served
        self.failures = dict(failures or {})
        self.requests = []
        self.deleted = []
        self.patches = {}

    def respond(self, request, result=None):
        self.requests.append(request)
        answer = self.failures.get(request) or self.failures.get(len(self.requests)) or result
        if isinstance(answer, KubeFailure):
            raise RequestFailed(answer)
        return answer

    def as_itself(self):
        return self

    def now(self):
        return NOW

    def monotonic(self):
        return 0.0

    def record_event(self, *event):
        pass

    async def cluster_id(self):
        return self.respond("get cluster ID", OURS.cluster)

    async def get_namespace(self, name):
        return self.respond("get own Namespace", self.objects.get(Key("", "Namespace", "", name)))

    async def resources(self, fresh=False):
        return self.respond("discover", self.served if fresh else ApiResources(BUILT_IN))

    async def crd_annotations(self, name, fresh):
        return self.respond("describe", {f"{kind.lower()}s.x.io": text for kind, text in DESCRIPTIONS.items()})

    async def get(self, resource, namespace, name):
        key = Key(resource.group, resource.kind, namespace, name)
        return self.respond(f"get {resource.kind}", self.objects.get(key))

    async def get_shared(self, plural, namespace, name):
        resource = next(resource for resource in self.served if resource.plural == plural)
        return await self.get(resource, namespace, name)

    async def list(self, resource, namespace="", selector="", metadata_only=False, **query):
        keys = [key for key in self.objects if key.kind == resource.kind and namespace in ("", key.namespace)]
        found = [self.objects[key] for key in keys if _is_selected(self.objects[key], selector)]
        if metadata_only:
            found = [{name: obj[name] for name in ("apiVersion", "kind", "metadata")} for obj in found]
        return self.respond(f"list {resource.kind}", found)

    async def list_with_status(self, resource, selector):
        return await self.list(resource, selector=selector)

    async def patch(self, resource, obj, change):
        self.patches[obj["metadata"]["name"]] = change
        return self.respond(f"patch {resource.kind}", obj)

    async def delete(self, resource, obj):
        stale = self.respond(f"delete {resource.kind}")
        if stale is None:
            self.deleted.append(obj["metadata"]["name"])
            del self.objects[Key.of(obj)]
        return stale


class WritableCluster(PreparedCluster):
    """Also stores new and replaced objects. It refuses a write that is based on an older version."""

    async def create(self, resource, obj):
        return self._write("create", obj, is_stale=Key.of(obj) in self.objects)

    async def replace(self, resource, obj):
        version = self.objects[Key.of(obj)]["metadata"]["resourceVersion"]
        return self._write("replace", obj, is_stale=obj["metadata"]["resourceVersion"] != version)

    async def apply(self, resource, obj):
        return self._write("apply", obj, is_stale=False)

    async def try_create(self, resource, obj):
        return self.respond(f"try {resource.kind}", obj)

    def _write(self, verb, obj, is_stale):
        if stale := self.respond(f"{verb} {obj['kind']}"):
            return stale
        if is_stale:
            return Stale("the object has changed")
        metadata = obj["metadata"] | {"resourceVersion": f"request-{len(self.requests)}"}
        self.objects[Key.of(obj)] = obj | {"metadata": {"uid": "uid-new"} | metadata}
        return self.objects[Key.of(obj)]


def _is_selected(obj, selector):
    if not selector:
        return True
    if "=" not in selector:
        return selector in obj["metadata"].get("labels", {})
    label, _, value = selector.partition("=")
    is_equal = obj["metadata"].get("labels", {}).get(label.removesuffix("!")) == value
    return not is_equal if label.endswith("!") else is_equal
