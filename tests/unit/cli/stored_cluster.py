"""A Kubernetes API that stores objects exactly as a test gives them, for tests of the commands' guards.

A test can thus begin in any state, such as the middle of a deletion, and change an object between two requests. The API
checks preconditions and respects finalizers and dry runs. It has no schemas, selectors or controllers.
"""

import json
import re
from argparse import ArgumentParser
from collections import defaultdict
from copy import deepcopy
from itertools import count

from hooks.aruba.kinds import discover
from hooks.cli.connection.cluster import CommandClient, resource_path
from hooks.cli.objects.object_client import ObjectClient
from hooks.cli.usage import usage_of
from hooks.common.http import AsyncBaseTransport, ConnectError, Response
from hooks.common.kube_types.api_resources import ApiResource
from hooks.component.model.names import OWNER_ID
from hooks.component.model.owners import owner_id
from hooks.fakes.kubernetes.registry.errors import ApiError
from hooks.fakes.kubernetes.registry.patch import json_patch, merge_patch
from hooks.fakes.lean_client import LeanClient
from hooks.kube.transport import JSON, JSON_PATCH, MERGE_PATCH
from tests.support.cloud_commands import entry_point
from tests.support.time import LoopClock

SERVER = "http://kube.test"
NO_RESPONSE = 0
"""In place of a status code: the connection fails."""
CREATED_AT = "2020-01-01T00:00:00Z"
DELETED_AT = "2020-01-02T00:00:00Z"
DELETING = {"deletionTimestamp": DELETED_AT, "finalizers": ["example.org/wait"]}
"""The metadata of an object that is being deleted."""
PVC = "PersistentVolumeClaim"
CRD = "CustomResourceDefinition"

_RESOURCES = (
    ApiResource("", "v1", "Namespace", "namespaces", False),
    ApiResource("", "v1", "ConfigMap", "configmaps", True),
    ApiResource("", "v1", "Secret", "secrets", True),
    ApiResource("", "v1", "Pod", "pods", True),
    ApiResource("", "v1", "Service", "services", True),
    ApiResource("apps", "v1", "Deployment", "deployments", True),
    ApiResource("", "v1", PVC, "persistentvolumeclaims", True),
    ApiResource("apps", "v1", "StatefulSet", "statefulsets", True),
    ApiResource("batch", "v1", "Job", "jobs", True),
    ApiResource("apiextensions.k8s.io", "v1", CRD, "customresourcedefinitions", False),
    ApiResource("apiregistration.k8s.io", "v1", "APIService", "apiservices", False),
    ApiResource("metacontroller.k8s.io", "v1alpha1", "CompositeController", "compositecontrollers", False),
    ApiResource("metacontroller.k8s.io", "v1alpha1", "DecoratorController", "decoratorcontrollers", False),
    ApiResource("core.cs.sap.com", "v1alpha1", "Component", "components", True),
    ApiResource("core.cs.sap.com", "v1alpha1", "Blueprint", "blueprints", True),
    ApiResource("source.toolkit.fluxcd.io", "v1", "GitRepository", "gitrepositories", True),
    ApiResource("source.toolkit.fluxcd.io", "v1", "HelmChart", "helmcharts", True),
    ApiResource("kustomize.toolkit.fluxcd.io", "v1", "Kustomization", "kustomizations", True),
    ApiResource("example.org", "v1", "Database", "databases", True),
    ApiResource("arubacloud.com", "v1alpha1", "Project", "projects", True),
    ApiResource("arubacloud.com", "v1alpha1", "VPC", "vpcs", True),
    ApiResource("arubacloud.com", "v1alpha1", "BlockStorage", "blockstorages", True),
    ApiResource("arubacloud.com", "v1alpha1", "CloudServer", "cloudservers", True),
)
_BY_KIND = {resource.kind: resource for resource in _RESOURCES}
_BY_PLURAL = {resource.plural: resource for resource in _RESOURCES}


def new_object(kind, name, metadata=None, **fields):
    """Returns an object. Unless `metadata` says otherwise, it is in the Namespace default."""
    resource = _BY_KIND[kind]
    defaults = {"name": name, "namespace": "default"} if resource.namespaced else {"name": name}
    return {"apiVersion": resource.api_version, "kind": kind, "metadata": defaults | (metadata or {}), **fields}


def add_controller(cluster, name, metadata=None):
    """Adds a CompositeController that calls the Service `hooks` in the Namespace default."""
    plural, _, group = name.partition(".")
    hooks = {"sync": {"webhook": {"url": f"http://hooks.default.svc:8080/v2/{plural}/sync"}}}
    spec = {"parentResource": {"apiVersion": f"{group}/v1alpha1", "resource": plural}, "hooks": hooks}
    return cluster.add("CompositeController", name, metadata, spec=spec | {"resyncPeriodSeconds": 300})


def owned_by(name, namespace="default"):
    """Returns the metadata of a dependent of this Component."""
    owner = owner_id("this-cluster", namespace, name)
    return {"labels": {OWNER_ID: owner.label}, "annotations": {OWNER_ID: owner.text}}


def record(kind, name, **fields):
    """Returns an entry of a Component's inventory."""
    resource = _BY_KIND[kind]
    return {
        "group": resource.group,
        "version": resource.version,
        "kind": kind,
        "namespace": "default" if resource.namespaced else "",
        "name": name,
        "adoptionPolicy": "IfUnowned",
        "reconcilePolicy": "OnObjectChange",
        "updatePolicy": "Replace",
        "deletePolicy": "Delete",
        "applyOrder": 0,
        "deleteOrder": 0,
        "digest": "applied",
        "phase": "Ready",
        **fields,
    }


class StoredCluster(AsyncBaseTransport):
    """The API and its clients. `add`, `get`, `edit` and `drop` access the objects without a request."""

    def __init__(self):
        self.writes = []
        """The requests that have changed something, such as `DELETE Component/app`."""
        self.delete_options = []
        self.unavailable_groups = set()
        self.reconcile = lambda obj: None
        """Stands in for an operator: it may change an object in place, each time before a request reads it."""
        self.http = LeanClient(transport=self, base_url=SERVER, trust_env=False)
        self.api = CommandClient(self.http, LoopClock())
        self.objects = ObjectClient(self.api, discover().only(set()), timeout=2)
        self._stored = {}
        self._rules = []
        self._numbers = count(1)

    async def run(self, line):
        """Runs a command line such as `component remove app`, and returns its exit code."""
        plugin, name, *words = line.split()
        parser = ArgumentParser()
        usage_of(name).add_arguments(parser)
        parser.set_defaults(program=f"kubectl {plugin}")
        args = parser.parse_args(words)
        return await entry_point(name)(self.objects, args.namespace or "default", args)

    def add(self, kind, name, metadata=None, **fields):
        """Stores an object with a new UID, also in place of an existing object, and returns it."""
        obj = deepcopy(new_object(kind, name, metadata, **fields))
        obj["metadata"].setdefault("uid", f"uid-{next(self._numbers)}")
        obj["metadata"].setdefault("creationTimestamp", CREATED_AT)
        return self._store(obj)

    def get(self, kind, name, namespace="default"):
        return self._stored.get(_path(kind, name, namespace))

    def edit(self, kind, name, **change):
        self._store(merge_patch(self.get(kind, name), change))

    def drop(self, kind, name):
        del self._stored[_path(kind, name, "default")]

    def respond(self, pattern, code, body=None):
        """Sets the response to all requests in whose `METHOD path` this regular expression is found."""

        def respond():
            if code == NO_RESPONSE:
                raise ConnectError("no connection")
            return Response(code, json=body or {"message": "injected failure"})

        self._rules.append((pattern, respond, True))

    def before(self, pattern, action):
        """Calls `action` once, before the first matching request that is not a dry run."""
        pending = [action]

        def call_once():
            if pending:
                pending.pop()()

        self._rules.append((pattern, call_once, False))

    def end_faults(self):
        self._rules.clear()

    async def handle_async_request(self, request):
        method = request.method
        path = request.url.path
        is_dry_run = "dryRun" in request.url.params
        for pattern, rule, includes_dry_runs in self._rules:
            applies = re.search(pattern, f"{method} {path}") and (includes_dry_runs or not is_dry_run)
            if applies and (response := rule()):
                return response
        if method == "GET":
            return self._read(path)
        body = json.loads(await request.aread() or "{}")
        patch_type = JSON_PATCH if isinstance(body, list) else MERGE_PATCH
        media = patch_type if method == "PATCH" else JSON
        if request.headers.get("Content-Type", JSON) != media:
            return Response(415)
        if method == "DELETE":
            self.delete_options.append(body)
        if method == "POST":
            return self._create(path, body, is_dry_run)
        return self._change(method, path.removesuffix("/status"), body, is_dry_run)

    def _read(self, path):
        if path in ("/api", "/apis"):
            return Response(200, json={"items": self._groups() if path == "/apis" else []})
        if path in self._stored:
            self.reconcile(self._stored[path])
            return Response(200, json=self._stored[path])
        resource = _BY_PLURAL.get(path.rpartition("/")[2])
        if resource is None:
            return _not_found(path)
        items = [obj for obj in self._stored.values() if obj["kind"] == resource.kind]
        if path != resource_path(resource):
            items = [obj for obj in items if path == resource_path(resource, obj["metadata"]["namespace"])]
        return Response(200, json={"items": items})

    def _groups(self):
        entries = defaultdict(list)
        for resource in _RESOURCES:
            scope = "Namespaced" if resource.namespaced else "Cluster"
            entry = {"resource": resource.plural, "responseKind": {"kind": resource.kind}, "scope": scope}
            entries[resource.group, resource.version].append(entry | {"verbs": ["get", "list", "delete"]})
        groups = []
        for (group, version), resources in entries.items():
            content = {"freshness": "Stale"} if group in self.unavailable_groups else {"resources": resources}
            groups.append({"metadata": {"name": group}, "versions": [{"version": version, **content}]})
        return groups

    def _create(self, path, obj, is_dry_run):
        name = obj["metadata"]["name"]
        if f"{path}/{name}" in self._stored:
            return Response(409, json={"message": "already exists"})
        if not is_dry_run:
            self.writes.append(f"POST {obj['kind']}/{name}")
            obj = self.add(name=name, **obj)
        return Response(201, json=obj)

    def _change(self, method, path, body, is_dry_run):
        if path not in self._stored:
            return _not_found(path)
        live = self._stored[path]
        if method == "DELETE":
            body = {"metadata": {"deletionTimestamp": DELETED_AT, **body.get("preconditions", {})}}
        apply_patch = json_patch if isinstance(body, list) else merge_patch
        try:
            changed = apply_patch(deepcopy(live), body)
        except ApiError:
            return Response(422, json={"message": "a test of the patch failed"})
        if any(changed["metadata"][field] != live["metadata"][field] for field in ("uid", "resourceVersion")):
            return Response(409, json={"message": "a precondition failed"})
        if not is_dry_run:
            self.writes.append(f"{method} {live['kind']}/{live['metadata']['name']}")
            self._store(changed)
        return Response(200, json=changed)

    def _store(self, obj):
        metadata = obj["metadata"]
        metadata["resourceVersion"] = str(next(self._numbers))
        path = _path(obj["kind"], metadata["name"], metadata.get("namespace"))
        self._stored[path] = obj
        if metadata.get("deletionTimestamp") and not metadata.get("finalizers"):
            del self._stored[path]
        return obj


def _path(kind, name, namespace):
    resource = _BY_KIND[kind]
    return resource_path(resource, namespace if resource.namespaced else "", name)


def _not_found(path):
    return Response(404, json={"kind": "Status", "details": {"name": path.rpartition("/")[2]}})
