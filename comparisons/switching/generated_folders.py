"""Generates GitOps folders with the features on which a switch from Flux can fail, in two versions."""

from __future__ import annotations

import posixpath
import random
from base64 import b64encode
from collections.abc import Callable
from functools import cache

import yaml

from comparisons.switching.cases import Edit, Files, manifest
from tests.e2e.flux import controller
from tests.support.sops import Key, age_key, encrypted
from tests.support.types import Object

FLUX = "kustomize.toolkit.fluxcd.io"
RBAC = "rbac.authorization.k8s.io/v1"
STORAGE = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
VARIABLES = {"quote": '"', "ID": "012345", "REPLICAS": "2", "TAG": "v1"}
FROM_CONFIG_MAP = {"REGION": "eu-\nsouth\n", "TAG": "overridden"}
KEY, OTHER_KEY = age_key(), age_key()
KEY_SECRET = "sops-keys"


@cache
def _encrypt_once(name: str, text: str, key: Key, *options: str) -> str:
    """Each encryption gives another ciphertext, which would be a change in every commit."""
    return encrypted(name, text, key, *options).decode()


class Folder:
    """Collects the files of one seed. Each method `add_` adds one feature.

    `settings` are those of the Kustomization. Both versions draw the same random numbers.
    """

    def __init__(self, seed: int, home: str, settings: Object, *, later: bool) -> None:
        self.rng = random.Random(f"folder {seed}")  # noqa: S311 - repeatable test data
        self.home, self.settings, self.later = home, settings, later  # `home` is the Namespace of the case
        self.version = "second" if later else "first"
        self.objects: list[Object] = []
        self.files: dict[str, str] = {}
        self.bases: list[str] = []
        self.edits: list[Edit] = []
        self.spec: Object = {"postBuild": {"substitute": VARIABLES}}
        for add in FEATURES:
            if add in (Folder.add_changes, Folder.add_variables) or self.rng.random() < 0.5:
                add(self)
        self._has_kustomization = self.rng.random() < 0.5

    def build(self, *more: Object) -> Files:
        """Returns the files of the repository, with further objects in the folder `app`."""
        names = (f"{obj['kind']}-{obj['metadata']['name']}.yaml".lower() for obj in (*self.objects, *more))
        manifests = dict(zip(names, map(yaml.safe_dump, (*self.objects, *more)), strict=True))
        files = self.files | manifests
        if self._has_kustomization:
            files["kustomization.yaml"] = yaml.safe_dump({"resources": [*manifests, *self.bases]})
        return {posixpath.normpath(f"app/{name}"): text.encode() for name, text in files.items()}

    def add_changes(self) -> None:
        self._add("v1", "ConfigMap", "changed", data={"version": self.version, f"only-in-{self.version}": "yes"})
        self._add("v1", "ConfigMap", f"only-in-{self.version}")
        self._add("v1", "PersistentVolumeClaim", f"only-in-{self.version}", spec=STORAGE)

    def add_component(self) -> None:
        claim = manifest("v1", "PersistentVolumeClaim", "backup", self._namespace(), spec=STORAGE)
        patch = f"- {{op: add, path: /data/backup, value: {self.version}}}"
        component = {"apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component", "resources": ["claim.yaml"]}
        component["patches"] = [{"target": {"kind": "ConfigMap", "name": "changed"}, "patch": patch}]
        self.files["../backup/kustomization.yaml"] = yaml.safe_dump(component)
        self.files["../backup/claim.yaml"] = yaml.safe_dump(claim)
        self.spec["components"] = ["../backup"]

    def add_variables(self) -> None:
        data = {
            "id": "${quote}${ID}${quote}",
            "json": '{"path": "C:\\\\tmp", "url": "a\\/b", "tag": "${TAG}"}\n',
            "region": "in ${REGION:=nowhere}",
            "literal": "$${HOME} $HOME pa$$word",
        }
        self._add("v1", "ConfigMap", "variables-used", data=data)
        present, absent = {"kind": "ConfigMap", "name": "variables"}, {"kind": "Secret", "name": "absent"}
        if references := self.rng.choice(([], [present], [present | {"optional": True}, absent | {"optional": True}])):
            self.spec["postBuild"]["substituteFrom"] = references

    def add_script(self) -> None:
        script = self._add("v1", "ConfigMap", "script", data={"run.sh": 'echo "${CACHE_DIR}/"\n'})
        self._set_flux_option(script, "substitute", "disabled")

    def add_deployment(self) -> None:
        replicas = self.rng.choice(({}, {"replicas": 1}, {"replicas": "${REPLICAS}"}))
        spec = self._workload("web") | replicas
        spec["template"]["metadata"]["annotations"] = {f"only-in-{self.version}": "yes"}
        self._add("apps/v1", "Deployment", "web", spec=spec)
        if self.rng.random() < 0.5:
            patch = "- {op: add, path: /spec/template/metadata/labels/tag, value: '${TAG}'}"
            self.spec["patches"] = [{"target": {"kind": "Deployment"}, "patch": patch}]
            self.spec["images"] = [{"name": "app", "newName": "example.org/app"}]

    def add_stateful_set(self) -> None:
        claims = {"volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": STORAGE}], "serviceName": "db"}
        retention = self.rng.choice(({}, {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"}}))
        self._add("apps/v1", "StatefulSet", "db", spec=self._workload("db") | claims | retention)
        self._add("v1", "Service", "db", spec={"clusterIP": "None", "selector": {"app": "db"}})

    def add_jobs(self) -> None:
        pod = {"spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "migrate:1"}]}}
        self._add("batch/v1", "Job", "plain", spec={"template": pod})
        metadata = self.rng.choice(({"labels": {"job": "yes"}}, {"annotations": {"note": "a"}}, {}))
        job = self._add("batch/v1", "Job", "with-metadata", spec={"template": pod | {"metadata": metadata}})
        if self.rng.random() < 0.5:
            self._set_flux_option(job, "force", "enabled")

    def add_claim(self) -> None:
        claim = self._add("v1", "PersistentVolumeClaim", "uploads", spec=STORAGE)
        if self.rng.random() < 0.7:
            self._set_flux_option(claim, "prune", "disabled")
        if self.later:
            self.objects.remove(claim)

    def add_service(self) -> None:
        kind = self.rng.choice(({}, {"type": "NodePort"}, {"clusterIP": ""}, {"type": "LoadBalancer"}))
        self._add("v1", "Service", "web", spec={"selector": {"app": "web"}, "ports": [{"port": 80}], **kind})

    def add_aggregated_role(self) -> None:
        if "serviceAccountName" in self.settings:
            return
        name, rule = self.home, {"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}
        aggregation = {"clusterRoleSelectors": [{"matchLabels": {"part-of": name}}]}
        self._add(RBAC, "ClusterRole", name, aggregationRule=aggregation, **self.rng.choice(({}, {"rules": []})))
        self._add(RBAC, "ClusterRole", f"{name}-part", rules=[rule])["metadata"]["labels"] = {"part-of": name}

    def add_secret(self) -> None:
        data = self.rng.choice(({}, {"data": {"user": "YWRtaW4="}}))
        self._add("v1", "Secret", "login", stringData={"password": "example-${ID}"}, **data)

    def add_generators(self) -> None:
        volumes = [{"name": "a", "configMap": {"name": "settings"}}, {"name": "b", "secret": {"secretName": "keys"}}]
        spec = self._workload("worker")
        spec["template"]["spec"]["volumes"] = volumes
        files = {
            "worker.yaml": yaml.safe_dump(manifest("apps/v1", "Deployment", "worker", spec=spec)),
            "unused.yaml": yaml.safe_dump(manifest("v1", "ConfigMap", "unused")),
        }
        self._add_base(
            "sub",
            files,
            namePrefix="sub-",
            resources=["worker.yaml"],
            configMapGenerator=[{"name": "settings", "literals": ["tag=tag-${TAG}", f"version={self.version}"]}],
            secretGenerator=[{"name": "keys", "literals": ["key=example"]}],
        )

    def add_encrypted_manifests(self) -> None:
        password = f"example-{self.version}-${{ID}}"
        edited = self._encrypt_secret("edited", {"password": password})
        whole_file = b64encode(
            self._encrypt("values.yaml", f"# note\nlogin: {{password: '{password}', pin: 1a}}\n").encode()
        )
        holder = manifest("v1", "Secret", "whole-file", self._namespace())
        holder["data"] = dict.fromkeys(("values.yaml", "values.json"), whole_file.decode())
        files = {
            "edited.yaml": edited.replace("metadata:\n", "metadata:\n    labels: {team: shop}\n", 1),
            "disabled.yaml": self._encrypt_secret("disabled", {"password": "example"}, {f"{FLUX}/decrypt": "Disabled"}),
            "whole-file.yaml": yaml.safe_dump(holder),
        }
        self._add_base("encrypted", files, namePrefix="sops-", resources=list(files))

    def add_encrypted_inputs(self) -> None:
        settings = f"db:\n  users: [a, b]\n  password: '*{self.version}'\n  key: |\n    one\n    two\n"
        files = {
            "settings.yaml": self._encrypt("a.yaml", settings, f"--indent={self.rng.choice((2, 4))}"),
            "for-app.yaml": self._encrypt("a.yaml", "password: example\n"),
            "login.env": self._encrypt("a.env", f"USER=admin\nPASSWORD={self.version}\n"),
            "registry.enc": self._encrypt("a.json", '{"auths": {"example.org": {"auth": "a&b"}}}'),
            "app.ini": self._encrypt("a.ini", "[db]\npassword=example\n"),
            "token": self._encrypt("token", f"example-{self.version}\n"),
            "patch.yaml": self._encrypt_secret("patched", {"added": self.version}),
            "patched.yaml": yaml.safe_dump(manifest("v1", "Secret", "patched", self._namespace())),
            "other-cluster.yaml": _encrypt_once("a.yaml", "password: example\n", OTHER_KEY),
        }
        inputs = ["settings.yaml", "app.ini", "token", ".dockerconfigjson=registry.enc"]
        self._add_base(
            "inputs",
            files,
            resources=["patched.yaml"],
            patches=[{"path": "patch.yaml"}],
            secretGenerator=[{"name": "inputs", "files": inputs, "envs": ["login.env"]}],
            configMapGenerator=[{"name": "for-app", "files": ["for-app.yaml"]}],
        )

    def add_files_that_flux_skips(self) -> None:
        self.files["extra.json"] = '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "from-json"}}'
        self.files[".component-ignore"] = "extra.json\n"  # a Component refuses to skip a manifest silently
        if controller.BINARY:  # the stand-in publishes all files
            self.files[".sourceignore"] = "drafts/\n"
            self.files["drafts/draft.yaml"] = "this is: no manifest"

    def add_created_once(self) -> None:
        self._set_flux_option(self._add("v1", "ConfigMap", "once", data={"state": self.version}), "ssa", "IfNotPresent")
        self.edits.append(Edit("v1", "ConfigMap", "once", {"data": {"state": "changed"}}))

    def add_merged(self) -> None:
        self._set_flux_option(self._add("v1", "ConfigMap", "merged", data={"from": self.version}), "ssa", "Merge")
        self.edits.append(Edit("v1", "ConfigMap", "merged", {"data": {"added": "by hand"}}))

    def add_ignored(self) -> None:
        name, value = self.rng.choice((("ssa", "Ignore"), ("reconcile", "disabled")))
        self._set_flux_option(self._add("v1", "ConfigMap", "never-applied"), name, value)

    def add_paused(self) -> None:
        self._add("v1", "ConfigMap", "paused", data={"state": self.version})
        patch = {"metadata": {"annotations": {f"{FLUX}/reconcile": "disabled"}}, "data": {"state": "hotfix"}}
        self.edits.append(Edit("v1", "ConfigMap", "paused", patch))

    def _add_base(self, folder: str, files: dict[str, str], **kustomization: object) -> None:
        self.bases.append(folder)
        files = files | {"kustomization.yaml": yaml.safe_dump({"namespace": self._namespace(), **kustomization})}
        self.files |= {f"{folder}/{name}": text for name, text in files.items()}

    def _encrypt(self, name: str, text: str, *options: str) -> str:
        self.spec["decryption"] = {"provider": "sops", "secretRef": {"name": KEY_SECRET}}
        return _encrypt_once(name, text, KEY, *options)

    def _encrypt_secret(self, name: str, data: dict[str, str], annotations: dict[str, str] | None = None) -> str:
        secret = manifest("v1", "Secret", name, self._namespace(), stringData=data)
        if annotations:
            secret["metadata"]["annotations"] = annotations
        return self._encrypt("a.yaml", yaml.safe_dump(secret), "--encrypted-regex=^stringData$")

    def _workload(self, name: str) -> Object:
        container = {
            "name": "main",
            "image": "app:${TAG}",
            "env": [{"name": "ID", "value": "${quote}${ID}${quote}"}],
            "ports": [{"containerPort": 8080}],
            "resources": {"requests": {"cpu": self.rng.choice(("0.5", "100m", 1)), "memory": "1024Mi"}},
        }
        template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container]}}
        return {"selector": {"matchLabels": {"app": name}}, "template": template}

    def _add(self, api_version: str, kind: str, name: str, **fields: object) -> Object:
        namespace = "" if kind == "ClusterRole" else self._namespace(name)
        self.objects.append(manifest(api_version, kind, name, namespace, **fields))
        return self.objects[-1]

    def _namespace(self, name: str = "") -> str:
        """Flux has no default Namespace. Its target replaces the one that some manifests name."""
        # An arbitrary half of the objects.
        return "" if "targetNamespace" in self.settings and len(name) % 2 else self.home

    def _set_flux_option(self, obj: Object, name: str, value: str) -> None:
        obj["metadata"][self.rng.choice(("annotations", "annotations", "labels"))] = {f"{FLUX}/{name}": value}


FEATURES: list[Callable[[Folder], None]] = [add for name, add in vars(Folder).items() if name.startswith("add_")]
