"""Who may change the inputs of a Component without a ServiceAccount: a table of writers, kinds and requests.

The roles of Flux are those of `flux install`, and those of the operators and Metacontroller come from the charts.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import nullcontext
from functools import partial
from pathlib import Path
from typing import NamedTuple

import pytest
import yaml

from hooks.aruba.model.marks import CONNECTION, SECRETS_ROLE
from hooks.common.http import AsyncClient, Response
from hooks.component.model.names import PRIVILEGED_INPUT
from tests.e2e.access_installation import install
from tests.e2e.access_table import DRY_RUN
from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.flux.controller import BINARY, real_flux
from tests.e2e.flux.definitions import flux_definitions, flux_installation
from tests.e2e.install_environment import AdminShell
from tests.e2e.programs import binary
from tests.support.artifacts import FakeSourceController, pack, serving_artifacts
from tests.support.component.user import User, blueprint, component, config_map, crd_manifest, secret
from tests.support.types import Object
from tests.support.waiting import until
from tools.charts import merge_values

pytestmark = pytest.mark.real_time

TEAM = "blue"
SOURCES, GENERATORS = "source.toolkit.fluxcd.io/v1", "source.extensions.fluxcd.io/v1"
LABELS = {PRIVILEGED_INPUT: "true"}
FETCH = {"reconcile.fluxcd.io/requestedAt": "now"}
REFUSAL = "says that a Component without a ServiceAccount reads it"


class Kind(NamedTuple):
    api_version: str
    kind: str
    plural: str
    content: Object
    change: Object

    @property
    def is_of_flux(self) -> bool:
        return self.api_version in (SOURCES, GENERATORS)

    def collection(self) -> str:
        root = "/api/v1" if self.api_version == "v1" else f"/apis/{self.api_version}"
        return f"{root}/namespaces/{TEAM}/{self.plural}"

    def manifest(self, name: str, **metadata: object) -> Object:
        return {
            "apiVersion": self.api_version,
            "kind": self.kind,
            "metadata": {"name": name, **metadata},
        } | self.content


def flux_kind(kind: str, plural: str, api_version: str = SOURCES, **spec: object) -> Kind:
    return Kind(api_version, kind, plural, {"spec": {"interval": "1m", **spec}}, {"spec": {"interval": "2m"}})


SECRET = Kind("v1", "Secret", "secrets", {"data": {"a": "YQ=="}}, {"stringData": {"a": "b"}})
BLUEPRINT = Kind(
    "core.cs.sap.com/v1alpha1", "Blueprint", "blueprints", {"spec": {"files": {}}}, {"spec": {"files": {"a": "b"}}}
)
KINDS = (
    SECRET,
    BLUEPRINT,
    Kind("v1", "ConfigMap", "configmaps", {"data": {"a": "a"}}, {"binaryData": {"b": "YQ=="}}),
    flux_kind("GitRepository", "gitrepositories", url="https://git.example/a"),
    flux_kind("OCIRepository", "ocirepositories", url="oci://registry.example/a"),
    flux_kind("Bucket", "buckets", bucketName="a", endpoint="files.example"),
    flux_kind("HelmChart", "helmcharts", chart="a", sourceRef={"kind": "HelmRepository", "name": "a"}),
    flux_kind("HelmRepository", "helmrepositories", url="https://charts.example"),
    Kind(
        SOURCES,
        "ExternalArtifact",
        "externalartifacts",
        {"spec": {}},
        {"spec": {"sourceRef": {"kind": "A", "name": "a"}}},
    ),
    flux_kind("ArtifactGenerator", "artifactgenerators", GENERATORS),
)


class Request(NamedTuple):
    title: str
    method: str
    body: Object | None = None
    suffix: str = ""
    is_free: bool = False


def requests_for(kind: Kind) -> Iterator[Request]:
    owner = {"apiVersion": "v1", "kind": "ConfigMap", "name": "other", "uid": "1234"}
    metadata: dict[str, Object] = {
        "unlabel": {"labels": {PRIVILEGED_INPUT: None}},
        "label": {"labels": {"team": "blue"}},
        "annotate": {"annotations": FETCH | {"note": "1"}},
        "finalizer": {"finalizers": ["example.org/hold"]},
        "owner": {"ownerReferences": [owner]},
    }
    yield from (Request(title, "PATCH", {"metadata": change}) for title, change in metadata.items())
    yield Request("content", "PATCH", kind.change)
    yield Request("content beside a request", "PATCH", kind.change | {"metadata": {"annotations": FETCH}})
    yield Request("replace", "PUT", {"metadata": metadata["finalizer"]})
    yield Request("delete", "DELETE")
    yield Request("copy", "POST", kind.manifest("copy", labels=LABELS))
    yield Request("reconcile", "PATCH", {"metadata": {"annotations": FETCH}}, is_free=True)
    yield Request("the same content", "PATCH", kind.content, is_free=True)
    if kind.api_version == "v1":
        yield Request("immutable", "PATCH", {"immutable": True})
    if kind.is_of_flux and kind.kind != "ExternalArtifact":
        yield Request("suspend", "PATCH", {"spec": {"suspend": True}})
    if kind.is_of_flux:
        artifact = {"url": "http://files.example/a.tgz", "path": "a", "revision": "a", "digest": "sha256:a"}
        artifact["lastUpdateTime"] = "2027-01-01T00:00:00Z"
        yield Request("status", "PATCH", {"status": {"artifact": artifact}}, "/status")


async def send(kube: AsyncClient, user: str, kind: Kind, request: Request, name: str = "input") -> Response:
    headers = {"Impersonate-User": user} if user else {}
    headers["Content-Type"] = "application/merge-patch+json" if request.method == "PATCH" else "application/json"
    path = kind.collection() if request.method == "POST" else f"{kind.collection()}/{name}{request.suffix}"
    if request.method == "PUT":
        request = request._replace(body=merge_values((await kube.get(path)).json(), request.body))
    return await kube.request(request.method, path, json=request.body, params=DRY_RUN, headers=headers)


def account(namespace: str, name: str) -> str:
    return f"system:serviceaccount:{namespace}:{name}"


ARUBA = account("aruba-system", "aruba-cloud-operator-hooks")
SET_UP = f"""
kubectl apply --server-side -f flux.yaml
kubectl wait crd --all --for=condition=Established
kubectl create namespace {TEAM}
kubectl -n {TEAM} create rolebinding owner --clusterrole=cluster-admin --user=member --user=granted
kubectl -n {TEAM} create rolebinding secrets --clusterrole={SECRETS_ROLE} --user={ARUBA}
kubectl create clusterrole argo --verb='*' --resource='*.*'
kubectl create clusterrolebinding argo --clusterrole=argo --serviceaccount=argocd:argocd-application-controller
kubectl create clusterrole secrets --verb=create,patch,delete --resource=secrets
kubectl create clusterrolebinding secrets --clusterrole=secrets --user=secret-controller
kubectl create clusterrolebinding metacontroller --clusterrole=component-operator-metacontroller --user=metacontroller
"""


def flux_without_pods() -> list[Object]:
    return [item for item in flux_installation() if item["kind"] not in ("Deployment", "ResourceQuota")]


def usual_writers(kind: Kind, request: Request) -> Iterator[str]:
    """Yields those who make such a request in their normal work. The first is the administrator."""
    yield from ("", account("argocd", "argocd-application-controller"))
    yield from (account("flux-system", name) for name in ("kustomize-controller", "helm-controller"))
    if request.title in ("delete", "finalizer", "owner"):
        yield account("kube-system", "generic-garbage-collector")
    if request.title == "delete":
        yield account("kube-system", "namespace-controller")
    if kind.api_version == SOURCES and request.title in ("status", "finalizer"):
        yield account("flux-system", "source-controller")
    if kind is BLUEPRINT and request.method == "PUT":
        yield "metacontroller"
    if kind is SECRET and request.method != "PUT":  # it may only patch
        yield "secret-controller"


async def set_up(shell: AdminShell, kube: AsyncClient, options: Object) -> None:
    await install(shell, {}, options)
    generator = yaml.safe_load(crd_manifest(GENERATORS.partition("/")[0], "ArtifactGenerator"))
    shell.write("flux.yaml", yaml.dump_all([*flux_without_pods(), generator], Dumper=yaml.CSafeDumper))
    await shell.sh(SET_UP)
    for kind in KINDS:
        for manifest in (kind.manifest("input", labels=LABELS), kind.manifest("plain")):
            response = await kube.post(kind.collection(), json=manifest)
            assert response.is_success, response.text
    if not options:  # the API server needs a moment to apply a policy to a new kind
        await until(partial(is_refused, kube, "member", KINDS[-1], Request("delete", "DELETE")))


async def is_refused(kube: AsyncClient, user: str, kind: Kind, request: Request, name: str = "input") -> bool:
    response = await send(kube, user, kind, request, name)
    assert response.is_success or REFUSAL in response.text, f"{user}, {kind.kind}, {request.title}: {response.text}"
    return not response.is_success


async def is_accepted(kube: AsyncClient, user: str, kind: Kind, request: Request) -> bool:
    return not await is_refused(kube, user, kind, request)


async def test_only_those_change_an_input_who_may_do_so_everywhere(empty_cluster: ControlPlane, tmp_path: Path) -> None:
    """The member has all permissions in the Namespace, including each verb."""
    shell = AdminShell(empty_cluster, tmp_path)
    async with empty_cluster.client() as kube:
        await set_up(shell, kube, {})
        for kind in KINDS:
            for request in requests_for(kind):
                assert await is_refused(kube, "member", kind, request) != request.is_free, (kind.kind, request.title)
                assert request.method == "POST" or not await is_refused(kube, "member", kind, request, "plain")
                for writer in usual_writers(kind, request):
                    assert await is_accepted(kube, writer, kind, request), (writer, kind.kind, request.title)
            everything = await kube.delete(kind.collection(), params=DRY_RUN, headers={"Impersonate-User": "member"})
            assert REFUSAL in everything.text
            await check_grant(shell, kube, kind)
        await check_connection_secret(kube)
        policy = await shell.items("validatingadmissionpolicies --field-selector=metadata.name=inputs.core.cs.sap.com")
        assert not policy[0]["status"].get("typeChecking")


async def check_grant(shell: AdminShell, kube: AsyncClient, kind: Kind) -> None:
    """The command in the refusal allows all requests, and only for that object."""
    refusal = (await send(kube, "granted", kind, Request("delete", "DELETE"))).json()["message"]
    await shell.sh(refusal.partition("can run: ")[2])
    for request in requests_for(kind):
        await until(partial(is_refused if request.method == "POST" else is_accepted, kube, "granted", kind, request))


async def check_connection_secret(kube: AsyncClient) -> None:
    await kube.post(SECRET.collection(), json=SECRET.manifest("login", labels=LABELS) | {"type": CONNECTION})
    for request in requests_for(SECRET):
        if request.title in ("content", "owner", "delete"):
            assert not await is_refused(kube, ARUBA, SECRET, request, "login")
            assert await is_refused(kube, ARUBA, SECRET, request)
            assert await is_refused(kube, "member", SECRET, request, "login")


async def test_an_old_label_has_no_effect_with_a_default_account(empty_cluster: ControlPlane, tmp_path: Path) -> None:
    async with empty_cluster.client() as kube:
        await set_up(AdminShell(empty_cluster, tmp_path), kube, {"defaultServiceAccount": "deployer"})
        for kind in KINDS:
            for request in requests_for(kind):
                assert await is_accepted(kube, "member", kind, request)


async def test_the_operator_guards_its_inputs_until_it_no_longer_needs_them(
    empty_cluster: ControlPlane, tmp_path: Path
) -> None:
    """The real source controller runs with its own account, if SOURCE_CONTROLLER is the path of its binary."""
    shell = AdminShell(empty_cluster, tmp_path)
    shell.write("flux.yaml", yaml.dump_all(flux_without_pods(), Dumper=yaml.CSafeDumper))
    await shell.sh("kubectl apply --server-side -f flux.yaml && kubectl wait crd --all --for=condition=Established")
    await shell.sh("kubectl create rolebinding member --clusterrole=cluster-admin --user=member")
    definitions = flux_definitions("GitRepository")
    edit = """kubectl --as=member patch secret values -p '{"stringData": {"values": "a: c"}}'"""
    async with serving_artifacts() as artifacts, real_components(empty_cluster, tmp_path) as user:
        simulated = nullcontext(FakeSourceController(user, artifacts, definitions))
        async with real_flux(user, artifacts, definitions, empty_cluster, tmp_path) if BINARY else simulated as flux:
            flux._kubeconfig = await empty_cluster.account_kubeconfig("flux-system", "source-controller")
            await flux.install()
            source = await flux.publish("files", pack({"a.yaml": config_map("hello")}))
            await user.apply(secret("values", values="a: b"))
            await user.apply(component("app", sourceRef=source, valuesFrom=[{"name": "values"}]))
            await user.until_ready()
            assert REFUSAL in await shell.sh(edit, fails=True)

            as_member = f"{binary('flux')} --as=member -n default --timeout=20s"
            assert REFUSAL in await shell.sh(f"{as_member} suspend source git files")  # it exits with 0
            if BINARY:
                await shell.sh(f"{as_member} reconcile source git files")
            await flux.publish("files", pack({"a.yaml": config_map("hello", text="new")}), tag="v2")
            await user.until_live("ConfigMap", "hello", lambda live: live["data"]["text"] == "new")
            await user.delete_and_wait("GitRepository", "files")

            await user.delete_and_wait("Component", "app")
            await shell.sh(edit)
        await check_deletion_by_kubernetes(shell, user)


async def check_deletion_by_kubernetes(shell: AdminShell, user: User) -> None:
    """Metacontroller removes its finalizer from the labelled Blueprint, so that the Namespace can be deleted."""
    await shell.sh(f"kubectl create namespace {TEAM}")
    owner = await user.apply(config_map("owner", TEAM))
    reference = {"apiVersion": "v1", "kind": "ConfigMap", "name": "owner", "uid": owner["metadata"]["uid"]}
    objects = secret("owned", values="a: b"), blueprint("web", config_map("web"))
    objects[0]["metadata"]["ownerReferences"] = [reference]
    for item in (*objects, component("web", valuesFrom=[{"name": "owned"}])):
        item["metadata"]["namespace"] = TEAM
        await user.apply(item)
    await shell.sh(f"kubectl -n {TEAM} wait component/web --for=condition=Ready --timeout=60s")
    for kind, name in (("Secret", "owned"), ("Blueprint", "web")):
        assert (await user.live(kind, name, TEAM))["metadata"]["labels"] == LABELS
    await user.delete("ConfigMap", "owner", TEAM)
    await user.until_gone("Secret", "owned", TEAM)
    await user.delete_and_wait("Namespace", TEAM)
