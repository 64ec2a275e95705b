"""Makes a case from a seed: the settings of a Kustomization or HelmRelease, its source, and the later commits."""

from __future__ import annotations

import random
from collections.abc import Iterator
from typing import TypeVar

import yaml

from comparisons.switching import cases
from comparisons.switching.cases import APP, Case, Commit, helm_release, kustomization, manifest
from comparisons.switching.generated_charts import CHART, cluster_role, generated_chart, small_chart, widget_definition
from comparisons.switching.generated_folders import FROM_CONFIG_MAP, KEY, KEY_SECRET, RBAC, Folder
from tests.support.types import Object

T = TypeVar("T")
PARENT_FOLDER = "cluster"
_DEPENDENCY, _ACCOUNT = "base", "deployer"
_ACCOUNT_RULE = {
    "apiGroups": ["", "apps", "batch"],
    "resources": [
        *("configmaps", "secrets", "services", "persistentvolumeclaims", "pods"),
        *("deployments", "replicasets", "statefulsets", "jobs"),
    ],
    "verbs": ["get", "list", "watch", "create", "update", "patch", "delete"],
}
_DELETING = ("Delete", "WaitForTermination")
_OPERATIONS = ("install", "upgrade", "rollback", "uninstall")


def generated_case(seed: int) -> Case:
    """Of five seeds, two have a Kustomization, two a HelmRelease, and one a release of Helm's own command."""
    generator = _Generator(seed)
    if seed % 5 == 0:
        return generator.plain_release()
    return generator.with_kustomization() if seed % 5 % 2 else generator.with_helm_release()


class _Generator:
    def __init__(self, seed: int) -> None:
        self._rng = random.Random(seed)  # noqa: S311 - repeatable test data
        self._seed, self._home = seed, f"seed-{seed}"  # the Namespace of the case
        self._sequence_number = seed // 5 * 2 + (seed % 5 > 2) if seed % 5 else seed // 5 - 1
        """The number of earlier seeds with the same tool."""

    def with_kustomization(self) -> Case:
        home, settings = self._home, self._common_settings()
        deleting = {"prune": self._rng.random() < 0.5, "deletionPolicy": self._rng.choice(_DELETING)}
        orphaning = {"prune": True, "deletionPolicy": "Orphan"}
        settings |= self._pick("pruning", {"prune": True}, {"prune": False}, orphaning, deleting)
        settings |= self._one_of("wait", None, True, False)
        first, later = (Folder(self._seed, home, settings, later=later) for later in (False, True))
        base = {f"{_DEPENDENCY}/map.yaml": yaml.safe_dump(manifest("v1", "ConfigMap", _DEPENDENCY, home)).encode()}
        versions = [first.build(), later.build(cluster_role(home))]
        versions += [later.build()] * ("serviceAccountName" in settings)
        applied = [kustomization(APP, home, "./app", **first.spec, **settings)]
        applied += [kustomization(_DEPENDENCY, home, _DEPENDENCY)] * ("dependsOn" in settings)
        variables = manifest("v1", "ConfigMap", "variables", home, data=FROM_CONFIG_MAP)
        keys = manifest("v1", "Secret", KEY_SECRET, home, stringData={"a.agekey": KEY.private.decode()})
        commits = [Commit(files | base, {}) for files in versions]
        return self._flux_case(cases.KUSTOMIZE, commits, applied, [variables, keys], tuple(first.edits))

    def with_helm_release(self) -> Case:
        home, settings = self._home, self._common_settings()
        target, has_account = settings.get("targetNamespace"), "serviceAccountName" in settings
        settings |= self._one_of("releaseName", None, "renamed")
        settings |= self._one_of("storageNamespace", None, None, target, f"{home}-records")
        settings |= self._one_of("test", None, {"enable": True}) | self._post_renderers() | self._operations()
        values, provided = self._values()
        with_crd = not has_account
        if with_crd and settings.get("install", {}).get("crds") == "Skip":
            provided.append(widget_definition(home, version=1))
        applied = [helm_release(APP, home, CHART, from_oci=self._pick("source", False, True), **settings, **values)]
        applied += [helm_release(_DEPENDENCY, home, _DEPENDENCY)] * ("dependsOn" in settings)
        base = {_DEPENDENCY: small_chart(_DEPENDENCY)} if "dependsOn" in settings else {}
        # With a ServiceAccount, which may not create it, a third version removes the ClusterRole.
        charts = (self._chart(version, with_crd) for version in range(1, 3 + has_account))
        commits = [Commit({}, {CHART: chart} | base) for chart in charts]
        return self._flux_case(cases.HELM_CONTROLLER, commits, applied, provided)

    def plain_release(self) -> Case:
        tool, with_crd = self._pick("tool", cases.HELM_SERVER, cases.HELM_CLIENT), self._pick("crd", False, True)
        commits = tuple(Commit({}, {CHART: self._chart(version, with_crd)}) for version in (1, 2))
        values = {"greeting": "hello", "database": {"password": "example-given"}}
        return Case(
            f"seed {self._seed}", tool, self._home, commits, values=values, scaled=self._pick("scaled", False, True)
        )

    def _chart(self, version: int, with_crd: bool) -> cases.Files:
        return generated_chart(self._seed, self._home, version, with_crd=with_crd, with_role=version == 2)

    def _flux_case(
        self,
        tool: str,
        commits: list[Commit],
        applied: list[Object],
        provided: list[Object],
        edits: tuple[cases.Edit, ...] = (),
    ) -> Case:
        """The second commit adds a ClusterRole. If the ServiceAccount may not create it, the third removes it."""
        spec = applied[0]["spec"]
        commits[1] = commits[1]._replace(is_forbidden="serviceAccountName" in spec)
        has_parent, scaled = self._pick("parent", False, True), self._pick("scaled", False, True)
        parent = kustomization("parent", self._home, PARENT_FOLDER) if has_parent else None
        objects = (*self._namespaces_and_roles(spec), *provided)
        title = f"seed {self._seed}"
        return Case(
            title, tool, self._home, tuple(commits), tuple(applied), parent, objects, edits=edits, scaled=scaled
        )

    def _namespaces_and_roles(self, spec: Object) -> Iterator[Object]:
        """Yields the Namespaces, and the ServiceAccount with a Role in each of those that it writes to."""
        home = self._home
        for namespace in {spec.get("targetNamespace", home), spec.get("storageNamespace", home), home}:
            yield manifest("v1", "Namespace", namespace)
            if "serviceAccountName" in spec:
                subject, role = {"kind": "ServiceAccount", "name": _ACCOUNT, "namespace": home}, {"kind": "Role"}
                yield manifest(RBAC, "Role", _ACCOUNT, namespace, rules=[_ACCOUNT_RULE])
                binding = {"subjects": [subject], "roleRef": role | {"name": _ACCOUNT}}
                yield manifest(RBAC, "RoleBinding", _ACCOUNT, namespace, **binding)
        if "serviceAccountName" in spec:
            yield manifest("v1", "ServiceAccount", _ACCOUNT, home)

    def _common_settings(self) -> Object:
        metadata = {"labels": {"team": "shop"}, "annotations": {"example.org/owner": "shop"}}
        return (
            self._one_of("targetNamespace", None, self._home, f"{self._home}-target", f"{self._home}-target")
            | self._one_of("serviceAccountName", None, None, _ACCOUNT)
            | self._one_of("dependsOn", None, None, [{"name": _DEPENDENCY}])
            | self._one_of("commonMetadata", None, metadata)
        )

    def _values(self) -> tuple[Object, list[Object]]:
        """Returns the fields with values, and the objects that they refer to."""
        files = {"values.yaml": "greeting: from the default key\nreplicas: 2", "other.yaml": "database: {host: other}"}
        provided = [
            manifest("v1", "ConfigMap", "values", self._home, data=files),
            manifest("v1", "Secret", "database", self._home, stringData={"password": "example-123", "port": "5432"}),
        ]
        in_map, in_secret = {"kind": "ConfigMap", "name": "values"}, {"kind": "Secret", "name": "database"}
        references = (
            in_map,
            in_map | {"valuesKey": "other.yaml", "optional": True},
            in_secret | {"valuesKey": "password", "targetPath": "database.password"},
            in_secret | {"valuesKey": "port", "targetPath": "database.ports[0]"},
            {"kind": "Secret", "name": "absent", "optional": True},
        )
        inline = self._one_of("values", None, {"greeting": "inline", "database": {"password": "example-inline"}})
        return inline | {"valuesFrom": self._rng.sample(references, self._rng.randint(0, 4))}, provided

    def _post_renderers(self) -> Object:
        patch = "- {op: add, path: /spec/template/metadata/labels/patched, value: 'yes'}"
        patches = {"kustomize": {"patches": [{"target": {"kind": "Deployment"}, "patch": patch}]}}
        images = {"kustomize": {"images": [{"name": "app", "newName": "example.org/app"}]}}
        return self._one_of("postRenderers", None, [patches], [patches, images])

    def _operations(self) -> Object:
        without_hooks = self._pick("hooks", (), _OPERATIONS, ("install",), ("upgrade",), (), ())
        settings: Object = {name: {"disableHooks": True} if name in without_hooks else {} for name in _OPERATIONS}
        settings["install"] |= self._one_of("crds", None, "Skip", "CreateReplace")
        settings["upgrade"] |= self._one_of("crds", None, "Skip", "Create", "CreateReplace")
        settings["install"] |= self._one_of("remediation", None, {"retries": 3})
        settings["upgrade"] |= self._one_of("remediation", None, {"retries": 1}, {"remediateLastFailure": True})
        return {name: fields for name, fields in settings.items() if fields}

    def _one_of(self, name: str, *values: object) -> Object:
        """Returns the field with one of the values. None leaves the field out."""
        value = self._pick(name, *values)
        return {} if value is None else {name: value}

    def _pick(self, name: str, *values: T) -> T:
        """Makes the choice `name`. Consecutive seeds get all values, in a random order, before one repeats."""
        cycle, position = divmod(self._sequence_number, len(values))
        rng = random.Random(f"{name} {len(values)} {cycle} {self._seed % 5 % 2}")  # noqa: S311 - repeatable test data
        return rng.sample(values, len(values))[position]
