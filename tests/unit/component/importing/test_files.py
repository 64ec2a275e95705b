"""`import --flux -f` finds the objects of a repository as Flux applies them."""

from __future__ import annotations

import pytest
import yaml

from hooks.__main__ import main
from hooks.component.importing.resource_sets import note_resource_set
from tests.support.component.flux_objects import flux_object
from tests.support.sops import age_key, encrypted

CHART_TEMPLATE = {"spec": {"chart": "web", "sourceRef": {"kind": "HelmRepository", "name": "charts"}}}


def release(name: str = "web", **values) -> dict:
    return flux_object("HelmRelease", name, chartRef=None, chart=CHART_TEMPLATE, values=values)


def kustomization(name: str, *substitute_from: str, **spec) -> dict:
    refs = [dict(zip(("kind", "name"), text.split("/"), strict=True)) for text in substitute_from]
    return flux_object("Kustomization", name, path=name, postBuild={"substituteFrom": refs} if refs else None, **spec)


@pytest.fixture
def run(tmp_path, monkeypatch, capsys):
    """A function that writes a checkout, runs `import`, and returns the Component specs by name and stderr."""

    def run(files: dict, code: int = 0, path: str = "cluster") -> tuple[dict, str]:
        for name, content in (files | {".git/HEAD": ""}).items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(content if isinstance(content, str) else yaml.safe_dump(content))
        monkeypatch.setenv("KUBECONFIG", str(tmp_path / "absent"))
        assert main(["import", "--flux", "-f", str(tmp_path / path)]) == code, capsys.readouterr().err
        out, err = capsys.readouterr()
        components = (obj for obj in yaml.safe_load_all(out) if obj["kind"] == "Component")
        return {obj["metadata"]["name"]: obj["spec"] for obj in components}, err

    return run


def test_overlays_and_the_variables_of_another_kustomization_reach_the_component(run):
    patch = {"target": {"kind": "HelmRelease"}, "patch": "- {op: add, path: /spec/values/replicas, value: 3}"}
    settings = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}, "data": {"ZONE": "eu"}}
    specs, messages = run(
        {
            "cluster/apps.yaml": kustomization("apps", "ConfigMap/settings"),
            "cluster/settings.yaml": kustomization("settings"),
            "cluster/notes.yaml": "not: an object",
            ".sourceignore": "notes.yaml",
            "settings/settings.yaml": settings,
            "apps/kustomization.yaml": {"resources": ["../base/web.yaml"], "patches": [patch]},
            "base/web.yaml": release(zone="${ZONE}", tag="012"),
        }
    )
    assert specs["web"]["values"] == {"zone": "eu", "replicas": 3, "tag": "012"}
    assert "3 of 3 can be switched" in messages


def test_a_variable_that_only_the_cluster_has_is_not_guessed(run):
    files = {"cluster/a.yaml": kustomization("apps", "Secret/settings"), "apps/a.yaml": release(host="${HOST:=test}")}
    specs, messages = run(files | {"apps/b.yaml": release("plain")}, code=1)
    assert (specs["web"]["values"], specs["web"]["suspend"]) == ({"host": "${HOST:=test}"}, True)
    assert "HelmRelease default/web: it has variables from Secret default/settings: import it from the" in messages
    assert "name in (plain)" in messages  # the step that deletes Helm's Secrets selects only the other release


def test_a_folder_that_a_component_cannot_build_is_an_error_and_another_source_is_not_searched(run):
    other = kustomization("other", sourceRef={"kind": "GitRepository", "name": "other"})
    files = {"cluster/a.yaml": kustomization("apps"), "cluster/b.yaml": other, "other/a.yaml": release()}
    specs, messages = run(files | {"apps/kustomization.yaml": {"resources": ["https://git.example/a.yaml"]}}, code=1)
    assert {name: spec.get("suspend") for name, spec in specs.items()} == {"apps": True, "other": None}
    assert "is a remote address" in messages


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("field", ["resources", "files", "envs"])
def test_a_file_for_an_unsupported_type_of_key_is_an_error(run, field):
    key, name = age_key(), "a.env" if field == "envs" else "a.yaml"
    text = "A=b" if field == "envs" else "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {a: b}"
    ciphertext = encrypted(name, text, key, "--encrypted-regex=^(A|stringData)$").decode()
    listing = {field: [name]} if field == "resources" else {"secretGenerator": [{"name": "a", field: [name]}]}
    apps = kustomization("apps", decryption={"provider": "sops", "secretRef": {"name": "keys"}})
    files = {"cluster/a.yaml": apps, "apps/kustomization.yaml": listing}
    run(files | {f"apps/{name}": ciphertext})
    _, messages = run(files | {f"apps/{name}": ciphertext.replace(key.recipient, "age1pq1" + "q" * 1900)}, code=1)
    assert "encrypted only for post-quantum age keys, which the operator does not support" in messages


def test_the_root_of_a_repository_is_refused_and_the_error_lists_its_cluster_folders(run):
    apps = flux_object("Kustomization", "apps", "flux-system")
    _, messages = run({"clusters/eu/apps.yaml": apps, "clusters/us/apps.yaml": apps}, code=2, path=".")
    assert "Pass the folder of one cluster, such as clusters/eu, clusters/us" in messages


def test_circular_aliases_are_refused_before_kustomize_runs(run):
    cycle = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: &a {b: *a}}"
    _, messages = run({"cluster/a.yaml": cycle}, code=2)
    assert "cluster/a.yaml: an alias is inside the value that it refers to" in messages
    patching = kustomization("apps", patches=[{"patch": cycle}])
    _, messages = run({"cluster/a.yaml": patching, "apps/a.yaml": release()}, code=1)
    assert "patches.patch: an alias is inside the value that it refers to" in messages


def test_the_steps_follow_a_warning_that_the_network_policies_were_not_checked(run):
    _, messages = run({"cluster/a.yaml": release()})
    warning = messages.index("warning: NetworkPolicies of Flux's source controller not checked")
    assert warning < messages.index("kubectl component doctor") < messages.index("1. Suspend")


@pytest.mark.sweep
@pytest.mark.core
def test_the_objects_in_a_resource_set_are_named_as_left_out(run):
    template = """
<<- range $input := inputs.list >>
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: "infra"
  namespace: << $input.tenant >>
<<- end >>
"""
    source = {"apiVersion": "source.toolkit.fluxcd.io/v1", "kind": "OCIRepository", "metadata": {"name": "files"}}
    steps = [{"name": "last", "resources": [release()]}]
    spec = {"resources": [source, kustomization("apps")], "resourcesTemplate": template, "steps": steps}
    resource_set = {"apiVersion": "fluxcd.controlplane.io/v1", "kind": "ResourceSet", "metadata": {"name": "all"}}
    specs, messages = run({"cluster/a.yaml": resource_set | {"spec": spec}, "cluster/b.yaml": release("plain")}, code=1)
    assert list(specs) == ["plain"]
    for name in ("Kustomization default/apps", "Kustomization << $input.tenant >>/infra", "HelmRelease default/web"):
        assert name in messages
    assert "it is a template in ResourceSet default/all" in messages
    assert "1 of 4 can be switched" in messages


def test_a_live_object_of_a_resource_set_gets_a_note():
    labels = {f"resourceset.fluxcd.controlplane.io/{key}": "all" for key in ("name", "namespace")}
    [note] = note_resource_set({"metadata": {"labels": labels}})
    assert note.text.startswith("ResourceSet all/all generates it")
    assert not list(note_resource_set(release()))
