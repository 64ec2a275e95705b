"""`check` finds the mistakes in a repository, and names their lines."""

from __future__ import annotations

import json
import shutil
from base64 import b64encode
from pathlib import Path

import pytest
import yaml

from hooks.__main__ import main
from hooks.cli.bundles.packing import pack_files
from hooks.cli.commands.check import schemas
from hooks.component.render.fault import BadInput
from tests.support import shop
from tests.support.component.user import crd_manifest
from tests.support.manifests import cloud_object
from tests.support.pages import REPO_ROOT
from tests.support.sops import age_key, encrypted
from tools import kubernetes_fields

CLOUD_FILE, WEB_FILE, PROD_FILE = (
    "charts/data/templates/cloud.yaml",
    "charts/web/templates/web.yaml",
    "envs/prod/shop.yaml",
)
COMPONENT = """apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata: {name: %s}
spec: %s
"""
VPC = """apiVersion: arubacloud.com/v1alpha1
kind: VPC
metadata: {name: main}
spec:
  projectReference: {name: shop}
"""
PROJECT = "{apiVersion: arubacloud.com/v1alpha1, kind: Project, metadata: {name: shop}, spec: {}}"


def test_null_fields_and_go_specific_regular_expressions_in_crds_are_no_errors(run_check):
    def crd_and_object(kind: str, pattern: str) -> str:
        crd = yaml.safe_load(crd_manifest(f"{kind}.example"))
        spec = {"type": "object", "properties": {"text": {"type": "string", "pattern": pattern}}}
        crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"] = {"type": "object", "properties": {"spec": spec}}
        item = {"apiVersion": f"{kind}.example/v1", "kind": "Widget", "metadata": {"name": "a"}, "spec": {"text": "ab"}}
        return yaml.safe_dump_all([crd, item])

    nulls = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, creationTimestamp: null, labels: null}}"
    files = {"a.yaml": crd_and_object("range", r"^[\w-.]+$"), "b.yaml": crd_and_object("posix", "^[[:alnum:]]+$")}
    errors, unchecked = run_check(files | {"c.yaml": nulls, "project.yaml": PROJECT})
    assert (errors, [line[:6] for line in unchecked]) == ([], ["a.yaml", "b.yaml"])


@pytest.mark.parametrize(
    ("size", "is_valid"), [("1GB", False), ("1gi", False), ("1.5Gi", True), ("1e3", True), (0.5, True)]
)
def test_a_quantity_needs_a_unit_that_kubernetes_knows(run_check, size, is_valid):
    quota = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "a"}, "spec": {"hard": {"memory": size}}}
    errors, _ = run_check({"a.yaml": yaml.safe_dump(quota), "project.yaml": PROJECT})
    assert ["should be a quantity" in error for error in errors] == ([] if is_valid else [True])


def test_the_older_format_of_the_go_operator_is_named_with_its_replacement(run_check):
    files = {"a.yaml": VPC.replace("kind: VPC", "kind: Vpc"), "b.yaml": f"{VPC}  location: {{value: ITBG-Bergamo}}"}
    (old_kind, old_field), _ = run_check(files | {"project.yaml": PROJECT})
    assert "older format of Aruba's Go operator. Write the kind as VPC" in old_kind
    assert "older format of Aruba's Go operator. Write spec.region instead of spec.location.value" in old_field


def test_two_objects_with_one_connection_secret_are_an_error(run_check):
    *others, user, grant = *shop.network(), *shop.database_server()
    second_user = cloud_object("DBaaSUser", "second", user["spec"] | {"username": "second"})
    copy = cloud_object("DBaaSGrant", "second", grant["spec"] | {"userReference": {"name": "second"}})
    [error], _ = run_check({"a.yaml": yaml.safe_dump_all([*others, user, grant, second_user, copy])})
    assert "also has the Secret default/conn in spec.connectionSecret" in error


def test_an_object_above_the_size_limit_of_its_kind_is_an_error(run_check):
    def manifest(kind: str, name: str, **fields) -> str:
        return json.dumps({"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, **fields})

    largest = b64encode(bytes(2**20)).decode()
    files = {
        "a.yaml": git_component("app", "app", values={"text": "x" * 1504 * 1024}),
        "b.yaml": manifest("ConfigMap", "large", data={"a": "x"}, binaryData={"b": largest}),
        "c.yaml": manifest("Widget", "large", apiVersion="example.org/v1", spec="x" * 1536 * 1024),
        "d.yaml": manifest("Secret", "fits", data={"a": largest}),
        "e.yaml": manifest("ConfigMap", "fits", data={"a": "<" * 2**20}),  # JSON needs six bytes for this character
    }
    errors, _ = run_check(files)
    assert [error.split(":")[0] for error in errors] == ["a.yaml", "b.yaml", "c.yaml"]
    assert "it has 1,505 KiB, but a Component may have at most 1,504 KiB: move large values" in errors[0]
    assert "it has 1,025 KiB, but the data of a ConfigMap may have at most 1,024 KiB" in errors[1]
    assert "it has 1,537 KiB, but by default etcd stores at most 1,536 KiB" in errors[2]


def test_a_syntax_error_in_a_base_is_reported_in_its_own_file(run_check):
    overlay = {"app.yaml": git_component("app", "prod"), "prod/kustomization.yaml": "resources: [../base]"}
    base = {"base/kustomization.yaml": "resources: [web.yaml]", "base/web.yaml": "kind: A\nmetadata:\n  name: a\n b: c"}
    errors, _ = run_check(overlay | base)
    assert {error.split(":")[0] for error in errors} == {"base/web.yaml"}, errors


@pytest.mark.parametrize("templates", [False, True])
def test_packing_refuses_a_symlinked_overlay_whose_base_is_outside_the_folder(tmp_path, templates):
    for name, entry in {"cluster": "web", "apps/prod": "../base", "cluster/base": "", "apps/base": ""}.items():
        (tmp_path / name).mkdir(parents=True)
        (tmp_path / name / "kustomization.yaml").write_text(f"resources: [{entry}]")
    (tmp_path / "cluster/web").symlink_to("../apps/prod")
    with pytest.raises(BadInput, match=r'"\.\./base" leads out of it: refer to \S*apps/prod instead'):
        pack_files(tmp_path / "cluster", templates)  # `templates` is the option --templates


def copy_input_folder(case: str) -> None:
    shutil.copytree(REPO_ROOT / "tests/inputs" / case, ".", dirs_exist_ok=True)


def git_component(name: str, path: str, source: str = "all", **spec) -> str:
    return COMPONENT % (name, json.dumps({"sourceRef": {"fluxGitRepository": {"name": source}}, "path": path} | spec))


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-8"])
def test_each_mistake_of_the_shop_is_found_also_as_windows_saves_it(run_check, encoding):
    copy_input_folder("shop-mistakes")
    for path in Path().rglob("*.yaml"):
        path.write_text(path.read_text(), encoding, newline="\r\n")
    errors, _ = run_check({})
    # The text of the error, by line number.
    expected = {17: "VPC shop-prod/shpo does not exist", 33: "70000", 48: "postgres-16", 83: "invalid hour"}
    for line, text in expected.items():
        assert any(error.startswith(f"{CLOUD_FILE}:{line}: ") and text in error for error in errors), errors
    assert not any("postgres-16" in error for error in run_check({}, "--allow-unlisted")[0])  # skips the catalog check


@pytest.mark.sample(10)
@pytest.mark.parametrize(
    ("file", "old", "new", "line", "text"),
    [
        (CLOUD_FILE, "flavorName", "flavourName", 49, "did you mean flavorName?"),
        (CLOUD_FILE, "  annotations: {aruba", "  anotations: {aruba", 46, "did you mean annotations?"),
        (
            CLOUD_FILE,
            "deletion-protection",
            "deletion-protecton",
            46,
            "did you mean arubacloud.com/deletion-protection?",
        ),
        (CLOUD_FILE, "quote .Values.protect", ".Values.protect", 46, "write the value in quotes"),
        (CLOUD_FILE, "com/v1alpha1\nkind: SecurityRule", "co/v1alpha1\nkind: SecurityRule", 27, "has no kind"),
        (CLOUD_FILE, "key: password}", "key: pasword}", 69, "the key 'pasword'"),
        (CLOUD_FILE, "{name: shop-password, key", "{name: shop-pasword, key", 69, "did you mean shop-password?"),
        (
            CLOUD_FILE,
            "      databaseReference: {name: shop}",
            "      databaseReference: {name: x}",
            89,
            "does not exist",
        ),
        (WEB_FILE, "replicas:", "replica:", 7, "did you mean replicas?"),
        (WEB_FILE, "shop-database", "shop-databse", 18, "did you mean shop-database?"),
        (PROD_FILE, "{name: shop}}", "{name: shop, namespace: a}}", 14, "but GitRepository shop-prod/shop is"),
        (WEB_FILE, "port: 80", "port: http", 25, "must be of type integer"),
        (WEB_FILE, ".Values.image }}", ".Values.image }", 16, 'unexpected "}"'),
        (PROD_FILE, "sizeGB: 50", "sizeGB: 0", 17, f"greater than or equal to 1 (see also {CLOUD_FILE}:50)"),
        (PROD_FILE, "timeout: 1h", "timeout: 1 hour", 16, "should match"),
        (PROD_FILE, "{name: data}]", "{name: date}]", 25, "dependency shop-prod/date is not found"),
        (PROD_FILE, "{name: data}]", "{name: web}]", 25, "form a cycle"),
        (PROD_FILE, "charts/web", "charts/wbe", 24, "no such folder"),
        (PROD_FILE, "name: web,", "name: Web,", 21, "metadata.name is not valid"),
        (PROD_FILE, "  rollback", "   rollback", 26, "did not find expected key"),
    ],
)
def test_one_mistake_gives_one_error_at_its_line(run_check, file, old, new, line, text):
    copy_input_folder("shop")
    (error,), _ = run_check({file: Path(file).read_text().replace(old, new, 1)}, "envs/prod")
    assert error.startswith(f"{file}:{line}: "), error
    assert text in error


def test_a_range_with_host_bits_is_a_warning_at_its_line(run_check, capsys):
    manifests = (REPO_ROOT / "hooks/cli/first-steps.yaml").read_text().replace("0.0.0.0/0", "192.0.2.99/2", 1)
    assert run_check({"cloud.yaml": manifests}, ".")[0] == []
    assert main(["check", ".", "-o", "json"]) == 0
    (warning,) = json.loads(capsys.readouterr().out)["warnings"]
    assert "192.0.2.99/2 has host bits" in warning["message"]
    assert "192.0.2.99/2" in manifests.splitlines()[warning["line"] - 1]


def test_a_manifest_is_no_duplicate_of_itself_when_a_kustomization_or_a_component_includes_it(run_check):
    files = {
        "root.yaml": git_component("root", "apps"),
        "apps/network.yaml": git_component("network", "network/prod"),
        "network/base/vpc.yaml": VPC,
        "network/base/kustomization.yaml": "resources: [vpc.yaml]",
        "network/prod/kustomization.yaml": "resources: [../base]",
        "project/kustomization.yaml": "{resources: [../parts/project.yaml], patches: [{path: patch.yaml}]}",
        "project/patch.yaml": PROJECT.replace("{}}", "{description: patched}}"),
        "parts/project.yaml": PROJECT,
        ".github/workflow.yaml": "kind: [",
        "notes.yaml": "other: tool",
        "skaffold.yaml": "{apiVersion: skaffold/v4beta6, kind: Config}",
        "app/fixture.json": '{"kind": "video"}',
        "build/copy.yaml": VPC,
        ".gitignore": "build/",
    }
    errors, not_checked = run_check(files)
    assert (errors, len(not_checked)) == ([], 2)  # for each Component: its GitRepository is not in the files
    (error,), _ = run_check({"copy.yaml": VPC})
    assert "it is also defined by copy.yaml" in error


def test_an_imported_volume_in_a_project_that_the_files_create_is_no_error(run_check):
    volume = """apiVersion: arubacloud.com/v1alpha1
kind: BlockStorage
metadata: {name: by-hand, annotations: {arubacloud.com/resource-id: 66a10244f62b99c686572a9f}}
spec: {projectReference: {name: shop}}
"""
    errors, not_checked = run_check({"project.yaml": PROJECT, "volume.yaml": volume})
    assert errors == []
    assert "need what exists already" in str(not_checked)


def test_what_cannot_be_checked_offline_is_listed_and_hides_no_other_file(run_check):
    lookup = '{{ $_ := lookup "example.com/v1" "Menu" "default" "a" }}'
    adopted = PROJECT.replace(
        "name: shop", "name: shop, annotations: {arubacloud.com/resource-id: 66a10244f62b99c686572a9f}"
    )
    files = {
        "a.yaml": git_component("a", "a", valuesFrom=[{"name": "values"}]),
        "b.yaml": git_component("b", "b"),
        "b/a.yaml": lookup,
        "c.yaml": git_component("c", "", source="other"),
        "d.yaml": "{apiVersion: example.com/v1, kind: Widget, metadata: {name: d}, spec: {size: large}}",
        "e.yaml": f"{adopted}\n---\n{VPC}",
        "f/Chart.yaml": "{apiVersion: v2, name: f, version: 1.0.0}",
        "g/kustomization.yaml": "resources:\n- https://git.example/a.yaml",
    }
    errors, not_checked = run_check(files)
    assert errors == []
    reasons = ("Secret default/values", "an unknown kind", "not this repository", "no usable schema for Widget")
    for reason in (*reasons, "need what exists already", "uses this chart", "remote address"):
        assert any(reason in item for item in not_checked), reason


@pytest.mark.parametrize("encrypt_only_data", [True, False])
def test_only_the_encrypted_values_of_a_folder_are_not_checked(run_check, encrypt_only_data):
    secret = {"apiVersion": "v1", "kind": "Secret", "data": {"a": "ZXhhbXBsZQ=="}, "stringData": {"b": "example"}}
    options = ["--encrypted-regex=^(data|stringData)$"] * encrypt_only_data
    texts = {f"apps/{name}": json.dumps(secret | {"metadata": {"name": name}}) for name in ("a.yaml", "b.json")}
    secrets = {name: encrypted(name, text, age_key(), *options).decode() for name, text in texts.items()}
    files = {
        "root.yaml": git_component("root", "apps", decryption={"secretRef": {"name": "keys"}}),
        "apps/vpc.yaml": VPC,
    }
    (error,), not_checked = run_check(files | secrets)
    assert "Project default/shop does not exist" in error
    assert any("encrypted values are not read" in item for item in not_checked)


@pytest.mark.quick
def test_a_volume_may_be_restored_from_a_copy_that_is_not_in_the_files(run_check):
    def volume(metadata, **spec):
        spec["projectReference"] = {"name": "shop"}
        return yaml.safe_dump(yaml.safe_load(VPC) | {"kind": "BlockStorage", "metadata": metadata, "spec": spec})

    defaults = {"sizeGB": 20, "zone": "ITBG-1", "billingPeriod": "Hour", "type": "Standard", "bootable": False}
    files = {
        "root.yaml": git_component("root", "infra"),
        "infra/project.yaml": PROJECT,
        # It has more values in common with the rendered volume than that volume's own manifest.
        "infra/a.yaml": volume({"name": "imported", "namespace": "default"}, **defaults),
        "infra/b.yaml": volume({"name": "restored"}, backupReference={"name": "nightly-1"}),
    }
    errors, not_checked = run_check(files)
    assert errors == []
    (note,) = (item for item in not_checked if "Backup default/nightly-1 is not in the files" in item)
    assert note.startswith("infra/b.yaml:")

    spec = {"volumeReference": {"name": "imported"}}
    backup = yaml.safe_load(VPC) | {"kind": "Backup", "metadata": {"name": "nightly1"}, "spec": spec}
    (error,), _ = run_check(files | {"infra/c.yaml": yaml.safe_dump(backup)})
    assert "Backup default/nightly-1 is not in the files: did you mean nightly1?" in error


@pytest.mark.parametrize(("values", "places"), [("tag: '7'\n", []), ("tag: '7'\n replicas: 2\n", ["app/prod.yaml"])])
def test_the_values_files_are_checked_although_a_secret_with_values_is_not_in_the_files(run_check, values, places):
    files = {
        "root.yaml": git_component("app", "app", valuesFiles=["prod.yaml"], valuesFrom=[{"name": "token"}]),
        "app/Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}",
        "app/prod.yaml": values,
    }
    errors, _ = run_check(files)
    assert [error.split(":")[0] for error in errors] == places


def test_the_option_f_supplies_objects_and_crds_from_outside_the_checked_folder(run_check):
    schema = {"type": "object", "properties": {"spec": {"type": "object", "properties": {"size": {"type": "integer"}}}}}
    spec = {
        "group": "example.com",
        "names": {"kind": "Widget"},
        "versions": [{"name": "v1", "schema": {"openAPIV3Schema": schema}}],
    }
    crd = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": "w"},
        "spec": spec,
    }
    widget = "{apiVersion: example.com/v1, kind: Widget, metadata: {name: d}, spec: {size: large}}"
    files = {"team/a.yaml": f"{VPC}---\n{widget}", "given.yaml": f"{PROJECT}\n---\n{json.dumps(crd)}"}
    assert "Project default/shop does not exist" in "".join(run_check(files, "team")[0])
    (error,), _ = run_check(files, "team", "-f", "given.yaml")
    assert "spec.size" in error


def test_errors_are_printed_as_text_or_as_github_annotations(run_check, capsys):
    run_check({"a,b.yaml": VPC.replace("projectReference", "100%")})  # GitHub needs `,` and `%` escaped
    assert main(["check", "-o", "github"]) == 1
    assert capsys.readouterr().out.startswith(
        '::error file=a%2Cb.yaml,line=5,title=error::VPC default/main: unknown field "spec.100%25"'
    )
    assert main(["check"]) == 1
    assert capsys.readouterr().out.endswith("\nObjects: 1, Components: 0, errors: 1, not checked: 0\n")


@pytest.mark.parametrize(("folder", "text"), [(".", "has no Component and no cloud object"), ("a", "does not exist")])
def test_a_folder_with_nothing_to_check_is_no_success(tmp_path, capsys, folder, text):
    assert main(["check", str(tmp_path / folder)]) == 2  # the exit code of a usage error
    assert text in capsys.readouterr().err


def test_the_generated_list_of_kubernetes_fields_is_up_to_date():
    assert Path(schemas.__file__).with_name("kubernetes_fields.json").read_text() == kubernetes_fields.generate()
