"""Generates GitOps folders with the features on which a switch from Flux can fail."""

from __future__ import annotations

import random
from collections.abc import Callable

import yaml

from tests.e2e.switching.cases import KUSTOMIZE, Case, Edit, Object

FLUX = "kustomize.toolkit.fluxcd.io"
RBAC = "rbac.authorization.k8s.io/v1"
STORAGE = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
VARIABLES = {"quote": '"', "ID": "012345", "REPLICAS": "2", "TAG": "v1"}
FROM_CONFIG_MAP = {"REGION": "eu-\nsouth\n", "TAG": "overridden"}


class Folder:
    """Collects the files of one seed. Each public method adds one feature."""

    def __init__(self, seed: int) -> None:
        self.chance = random.Random(seed)  # noqa: S311 - repeatable test data
        self.seed = seed
        self.objects: list[Object] = []
        self.files: dict[str, str] = {}
        self.bases: list[str] = []
        self.edits: list[Edit] = []
        self.spec: Object = {"postBuild": {"substitute": VARIABLES}}

    def add_variables(self) -> None:
        data = {
            "id": "${quote}${ID}${quote}",
            "json": '{"path": "C:\\\\tmp", "url": "a\\/b", "tag": "${TAG}"}\n',
            "region": "in ${REGION:=nowhere}",
            "literal": "$${HOME} $HOME pa$$word",
        }
        self._add("v1", "ConfigMap", "variables-used", data=data)
        if self.chance.random() < 0.5:
            self.spec["postBuild"]["substituteFrom"] = [{"kind": "ConfigMap", "name": "variables"}]

    def add_script(self) -> None:
        script = self._add("v1", "ConfigMap", "script", data={"run.sh": 'echo "${CACHE_DIR}/"\n'})
        self._mark(script, "substitute", "disabled")

    def add_deployment(self) -> None:
        replicas = self.chance.choice(({}, {"replicas": 1}, {"replicas": "${REPLICAS}"}))
        self._add("apps/v1", "Deployment", "web", spec=self._workload("web") | replicas)
        if self.chance.random() < 0.5:
            patch = "- {op: add, path: /spec/template/metadata/labels/tag, value: '${TAG}'}"
            self.spec["patches"] = [{"target": {"kind": "Deployment"}, "patch": patch}]
            self.spec["images"] = [{"name": "app", "newName": "example.org/app"}]

    def add_stateful_set(self) -> None:
        claims = {"volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": STORAGE}], "serviceName": "db"}
        retention = self.chance.choice(({}, {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"}}))
        self._add("apps/v1", "StatefulSet", "db", spec=self._workload("db") | claims | retention)
        self._add("v1", "Service", "db", spec={"clusterIP": "None", "selector": {"app": "db"}})

    def add_jobs(self) -> None:
        pod = {"spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "migrate:1"}]}}
        self._add("batch/v1", "Job", "plain", spec={"template": pod})
        metadata = self.chance.choice(({"labels": {"job": "yes"}}, {"annotations": {"note": "a"}}, {}))
        job = self._add("batch/v1", "Job", "with-metadata", spec={"template": pod | {"metadata": metadata}})
        if self.chance.random() < 0.5:
            self._mark(job, "force", "enabled")

    def add_claim(self) -> None:
        claim = self._add("v1", "PersistentVolumeClaim", "uploads", spec=STORAGE)
        if self.chance.random() < 0.7:
            self._mark(claim, "prune", "disabled")

    def add_service(self) -> None:
        kind = self.chance.choice(({}, {"type": "NodePort"}, {"clusterIP": ""}, {"type": "LoadBalancer"}))
        self._add("v1", "Service", "web", spec={"selector": {"app": "web"}, "ports": [{"port": 80}], **kind})

    def add_aggregated_role(self) -> None:
        name, rule = f"generated-{self.seed}", {"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}
        aggregation = {"clusterRoleSelectors": [{"matchLabels": {"part-of": name}}]}
        self._add(RBAC, "ClusterRole", name, aggregationRule=aggregation, **self.chance.choice(({}, {"rules": []})))
        self._add(RBAC, "ClusterRole", f"{name}-part", rules=[rule])["metadata"]["labels"] = {"part-of": name}

    def add_secret(self) -> None:
        data = self.chance.choice(({}, {"data": {"user": "YWRtaW4="}}))
        self._add("v1", "Secret", "login", stringData={"password": "example-${ID}"}, **data)

    def add_generators(self) -> None:
        volumes = [{"name": "a", "configMap": {"name": "settings"}}, {"name": "b", "secret": {"secretName": "keys"}}]
        spec = self._workload("worker")
        spec["template"]["spec"]["volumes"] = volumes
        kustomization = {
            "namePrefix": "sub-",
            "resources": ["worker.yaml"],
            "configMapGenerator": [{"name": "settings", "literals": ["tag=tag-${TAG}"]}],
            "secretGenerator": [{"name": "keys", "literals": ["key=example"]}],
        }
        self.bases.append("sub")
        self.files["sub/kustomization.yaml"] = yaml.safe_dump(kustomization)
        self.files["sub/worker.yaml"] = yaml.safe_dump(_object("apps/v1", "Deployment", "worker", spec=spec))
        self.files["sub/unused.yaml"] = yaml.safe_dump(_object("v1", "ConfigMap", "unused"))

    def add_files_that_flux_skips(self) -> None:
        self.files["extra.json"] = '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "from-json"}}'
        self.files[".sourceignore"] = "drafts/\n"
        self.files["drafts/draft.yaml"] = "this is: no manifest"

    def add_created_once(self) -> None:
        self._mark(self._add("v1", "ConfigMap", "once", data={"state": "initial"}), "ssa", "IfNotPresent")
        self.edits.append(Edit("v1", "ConfigMap", "once", {"data": {"state": "changed"}}))

    def add_merged(self) -> None:
        self._mark(self._add("v1", "ConfigMap", "merged", data={"from": "git"}), "ssa", "Merge")
        self.edits.append(Edit("v1", "ConfigMap", "merged", {"data": {"added": "by hand"}}))

    def add_ignored(self) -> None:
        name, value = self.chance.choice((("ssa", "Ignore"), ("reconcile", "disabled")))
        self._mark(self._add("v1", "ConfigMap", "never-applied"), name, value)

    def add_paused(self) -> None:
        self._add("v1", "ConfigMap", "paused", data={"state": "from git"})
        patch = {"metadata": {"annotations": {f"{FLUX}/reconcile": "disabled"}}, "data": {"state": "hotfix"}}
        self.edits.append(Edit("v1", "ConfigMap", "paused", patch))

    def _workload(self, name: str) -> Object:
        container = {
            "name": "main",
            "image": "app:${TAG}",
            "env": [{"name": "ID", "value": "${quote}${ID}${quote}"}],
            "ports": [{"containerPort": 8080}],
            "resources": {"requests": {"cpu": self.chance.choice(("0.5", "100m", 1)), "memory": "1024Mi"}},
        }
        template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container]}}
        return {"selector": {"matchLabels": {"app": name}}, "template": template}

    def _add(self, api_version: str, kind: str, name: str, **fields: object) -> Object:
        self.objects.append(_object(api_version, kind, name, **fields))
        return self.objects[-1]

    def _mark(self, obj: Object, name: str, value: str) -> None:
        obj["metadata"][self.chance.choice(("annotations", "annotations", "labels"))] = {f"{FLUX}/{name}": value}


FEATURES: list[Callable[[Folder], None]] = [add for name, add in vars(Folder).items() if name.startswith("add_")]


def generated_case(seed: int) -> Case:
    folder = Folder(seed)
    for add in FEATURES:
        if add is Folder.add_variables or folder.chance.random() < 0.5:
            add(folder)
    manifests = {f"{obj['kind']}-{obj['metadata']['name']}.yaml".lower(): yaml.safe_dump(obj) for obj in folder.objects}
    files = folder.files | manifests
    if folder.chance.random() < 0.5:
        files["kustomization.yaml"] = yaml.safe_dump({"resources": [*manifests, *folder.bases]})
    return Case(
        f"seed {seed}",
        KUSTOMIZE,
        {f"app/{name}": text.encode() for name, text in files.items()},
        "./app",
        spec=folder.spec,
        variables=FROM_CONFIG_MAP,
        edits=tuple(folder.edits),
        scaled=folder.chance.random() < 0.5,
    )


def _object(api_version: str, kind: str, name: str, **fields: object) -> Object:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}
