"""The command `import` against the simulated cloud: its output, its files and its exit codes."""

from __future__ import annotations

import asyncio
import io
from typing import NamedTuple

import pytest
import yaml

from hooks.__main__ import main
from hooks.aruba.model.annotations import owner_tag
from hooks.common.clock import SystemClock
from hooks.common.http import AsyncClient, clients
from hooks.fakes.aruba_cloud import Simulator
from hooks.fakes.loopback import Loopback
from tests.support.foreign_project import make_foreign_project
from tests.unit.cli.installed import ARUBA_API, InstalledCluster

SECRET = "aruba-local-secret"


class CloudWithProject:
    """A simulated cloud with one project and its resources. `admin` changes or reads them as the console would."""

    def __init__(self):
        self.simulator = Simulator(SystemClock())
        self.foreign = asyncio.run(self._create_project())  # a project that was made without the operator
        self.project = self.foreign.project  # the project's ID

    def client(self):
        return AsyncClient(transport=Loopback({"cloud.test": self.simulator.app}), base_url="http://cloud.test")

    async def _create_project(self):
        async with self.client() as http:
            return await make_foreign_project(http, server=False)

    def admin(self, method, path, body=None):
        async def ask():
            async with self.client() as http:
                self.foreign.http = http
                return await self.foreign.admin(method, path, body)

        return asyncio.run(ask())

    def calls(self):
        return [call for call in self.admin("GET", "calls?since=0") if "/projects" in call["path"]]


@pytest.fixture
def cloud(monkeypatch, tmp_path):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.delenv("KUBECONFIG", raising=False)
    created = CloudWithProject()
    monkeypatch.setattr(clients, "outbound_client", created.client)
    monkeypatch.setenv("ARUBA_API_GATEWAY", "http://cloud.test")
    monkeypatch.setenv("ARUBA_KEYCLOAK_URL", "http://cloud.test/auth")
    monkeypatch.setenv("ARUBA_CLIENT_ID", "aruba-local")
    monkeypatch.setenv("ARUBA_CLIENT_SECRET", SECRET)
    return created


class CommandResult(NamedTuple):
    code: int
    out: str
    err: str


def run_import(capsys, *words):
    code = main(["import", *words])
    out, err = capsys.readouterr()
    assert SECRET not in out + err
    return CommandResult(code, out, err)


def test_manifests_go_to_stdout_and_the_api_is_only_read(cloud, capsys):
    code, out, err = run_import(capsys, "--project", cloud.project, "--namespace", "shop", "--tenant", "ARU-1")
    documents = [item for item in yaml.safe_load_all(out) if item]
    assert (code, err) == (0, "")
    assert len(documents) == len(cloud.admin("GET", "state")["resources"]) == 19  # all resources of the project
    assert documents[0]["kind"] == "Project"
    assert {document["metadata"]["namespace"] for document in documents} == {"shop"}
    assert {document["spec"]["tenant"] for document in documents} == {"ARU-1"}
    assert "the default VPC" in out
    assert {call["method"] for call in cloud.calls()} == {"GET"}


@pytest.mark.sweep
def test_resources_that_cannot_be_imported_are_named_on_stdout_and_stderr_with_exit_code_1(cloud, capsys):
    cloud.admin("POST", f"resources/{cloud.foreign.id('KeyPair', 'Ops-Laptop')}", {"properties": {"value": None}})
    cloud.admin("POST", f"resources/{cloud.foreign.id('ElasticIP', 'Spare-Ip')}", {"state": "Failed"})
    code, out, err = run_import(capsys, "--project", cloud.project)
    lines = err.splitlines()
    assert (code, len(lines)) == (1, 2)
    assert all(f"# {line}\n" in out for line in lines)
    assert lines[0].startswith("ElasticIP Spare-Ip (")
    assert "is left out: the cloud reports Failed" in lines[0]
    assert not [item for item in yaml.safe_load_all(out) if item and item["kind"] == "KeyPair"]


@pytest.mark.sweep
@pytest.mark.core
def test_each_object_gets_its_own_file(cloud, capsys, tmp_path):
    folder = tmp_path / "made" / "here"
    code, out, err = run_import(capsys, "--project", cloud.project, "--output", str(folder))
    assert (code, out) == (0, "")
    assert f"kubectl apply -f {folder}" in err
    files = sorted(path.name for path in folder.iterdir())
    assert len(files) == 19
    assert {"project-shop-prod.yaml", "vpc-shop-net.yaml", "securityrule-any-out.yaml"} <= set(files)
    assert yaml.safe_load((folder / "vpc-shop-net.yaml").read_text())["kind"] == "VPC"


@pytest.mark.sweep
@pytest.mark.core
def test_in_a_folder_with_other_manifests_the_commands_name_only_the_imported_files(cloud, capsys, tmp_path):
    (tmp_path / "cluster.yaml").write_text("mine")
    code, _, err = run_import(capsys, "--project", cloud.project, "--output", str(tmp_path))
    assert (code, "also has other manifests (cluster.yaml)" in err) == (0, True)
    imported = {str(file) for file in tmp_path.iterdir() if file.name != "cluster.yaml"}
    apply, wait = printed_commands(err)
    for command in (apply, wait):
        assert set(command.split(" -f ")[1:]) == imported


def test_existing_files_are_overwritten_only_with_force(cloud, capsys, tmp_path):
    (tmp_path / "vpc-shop-net.yaml").write_text("mine")
    code, _, err = run_import(capsys, "--project", cloud.project, "--output", str(tmp_path))
    assert (code, err.count("\n")) == (2, 1)
    assert "vpc-shop-net.yaml exists" in err
    assert [path.name for path in tmp_path.iterdir()] == ["vpc-shop-net.yaml"]
    assert run_import(capsys, "--project", cloud.project, "--output", str(tmp_path), "--force").code == 0
    assert "mine" not in (tmp_path / "vpc-shop-net.yaml").read_text()


@pytest.mark.sweep
def test_left_out_resources_are_listed_in_a_file_that_kubectl_ignores(cloud, capsys, tmp_path):
    cloud.admin("POST", f"resources/{cloud.foreign.id('ElasticIP', 'Spare-Ip')}", {"state": "Deleting"})
    assert run_import(capsys, "--project", cloud.project, "--output", str(tmp_path)).code == 1
    assert "Spare-Ip" in (tmp_path / "left-out.txt").read_text()
    cloud.admin("POST", f"resources/{cloud.foreign.id('ElasticIP', 'Spare-Ip')}", {"state": "NotUsed"})
    assert run_import(capsys, "--project", cloud.project, "--output", str(tmp_path), "--force").code == 0
    assert not (tmp_path / "left-out.txt").exists()


@pytest.mark.sweep
def test_an_invalid_output_directory_is_rejected(cloud, capsys, tmp_path):
    (tmp_path / "file").write_text("")
    code, _, err = run_import(capsys, "--project", cloud.project, "--output", str(tmp_path / "file" / "inside"))
    assert (code, err.count("\n")) == (2, 1)
    assert "--output" in err


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("project", ["f" * 24, "../secrets", "Shop Prod"])
def test_an_unknown_project_gives_exit_code_2_and_one_error_line(cloud, capsys, project):
    code, out, err = run_import(capsys, "--project", project)
    assert (code, out, err.count("\n")) == (2, "", 1)
    assert project in err


def test_the_error_for_an_unknown_project_names_both_possible_causes(cloud, capsys):
    result = run_import(capsys, "--project", "f" * 24)
    assert "was not found: it does not exist, or this API key has no access to it" in result.err


@pytest.mark.sweep
def test_settings_can_come_from_files_as_for_serve(cloud, capsys, monkeypatch, tmp_path):
    monkeypatch.delenv("ARUBA_CLIENT_SECRET")
    code, out, err = run_import(capsys, "--project", cloud.project)
    assert (code, out) == (2, "")
    assert err.startswith("client-secret: missing")
    (tmp_path / "client-secret").write_text(SECRET)
    assert run_import(capsys, "--project", cloud.project, "--secret-dir", str(tmp_path)).code == 0


def test_wrong_credentials_give_exit_code_2_and_one_error_line(cloud, capsys, monkeypatch):
    monkeypatch.setenv("ARUBA_CLIENT_ID", "nobody")
    code, out, err = run_import(capsys, "--project", cloud.project)
    assert (code, out, err.count("\n")) == (2, "", 1)
    assert "client" in err.lower()


def test_an_invalid_namespace_is_rejected(cloud, capsys):
    code, _, err = run_import(capsys, "--project", cloud.project, "--namespace", "Shop_1")
    assert (code, err.count("\n")) == (2, 1)
    assert "Shop_1" in err


@pytest.mark.sweep
def test_a_closed_pipe_causes_no_traceback(cloud, capsys, monkeypatch, tmp_path):
    class Closed(io.StringIO):
        def write(self, text):
            raise BrokenPipeError

        def fileno(self):
            return file.fileno()

    with (tmp_path / "stdout").open("w") as file:
        monkeypatch.setattr("sys.stdout", Closed())
        assert main(["import", "--project", cloud.project]) == 2
    assert "pipe was closed" in capsys.readouterr().err


def test_the_option_project_is_required(capsys):
    with pytest.raises(SystemExit) as out:
        main(["import"])
    assert out.value.code == 2
    assert "--project" in capsys.readouterr().err


@pytest.mark.sweep
def test_one_resource_comes_with_what_it_refers_to(cloud, capsys):
    out = run_import(capsys, "--project", cloud.project, "--resource", "elasticip/spare-ip").out
    assert [item["kind"] for item in yaml.safe_load_all(out)] == ["Project", "ElasticIP"]
    code, out, err = run_import(capsys, "--project", cloud.project, "--resource", "nope")
    assert (code, out, "matches nothing" in err) == (2, "", True)


def test_new_manifests_refer_to_the_objects_of_the_cluster_and_overwrite_none(cloud, capsys, monkeypatch):
    cluster = InstalledCluster()  # a fake Kubernetes API; `paths` has its responses
    for plural, name, resource in (("projects", "mine", cloud.project), ("elasticips", "spare-ip", "another")):
        meta = {"name": name, "namespace": "team", "uid": name}
        item = {"metadata": meta, "spec": {"tenant": "ARU-7"}, "status": {"resourceID": resource}}
        cluster.paths[f"{ARUBA_API}/{plural}"] = {"items": [item]}
    monkeypatch.setattr(
        "hooks.cli.commands.import_.existing.open_client", lambda args: (cluster.http_client(), "default")
    )
    row = run_import(capsys, "--list", "--context", "c").out.splitlines()[1].split()  # the row below the header
    assert (row[0], row[-1]) == (cloud.project, "team/mine")
    code, out, _ = run_import(capsys, "--project", cloud.project, "--resource", "Spare-Ip", "--context", "c")
    (created,) = yaml.safe_load_all(out)
    assert (code, created["spec"]["tenant"], created["metadata"]["namespace"]) == (0, "ARU-7", "team")
    assert created["metadata"]["name"].startswith("spare-ip-")
    code, out, _ = run_import(capsys, "--project", cloud.project, "-n", "other", "--context", "c")
    references = [entry["spec"]["projectReference"] for entry in yaml.safe_load_all(out)]
    assert (code, references) == (0, [{"name": "mine", "namespace": "team"}] * 18)  # all resources but the project


def add_database_server(cloud):
    rows = {row["kind"]: row for row in reversed(cloud.admin("GET", "state")["resources"])}
    vpc = rows["VPC"]["uri"]
    inside = {row["kind"]: row["uri"] for row in cloud.admin("GET", "state")["resources"] if row["uri"].startswith(vpc)}
    network = {"vpcUri": vpc, "subnetUri": inside["Subnet"], "securityGroupUri": inside["SecurityGroup"]}
    new = {"kind": "DBaaS", "projectId": cloud.project, "name": "shop", "properties": {"networking": network}}
    cloud.admin("POST", "resources", new)


def printed_commands(err):
    return [line.strip() for line in err.splitlines() if line.startswith("  kubectl")]


@pytest.mark.sweep
def test_the_printed_steps_create_the_namespace_before_the_apply(cloud, capsys, monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    add_database_server(cloud)
    code, _, err = run_import(capsys, "--project", cloud.project, "-n", "shop", "--output", "imp")
    assert (code, "--set enableGroups.databases=true" in err) == (0, True)
    assert printed_commands(err)[:2] == ["kubectl create namespace shop", "kubectl apply -f imp"]


@pytest.mark.sweep
@pytest.mark.core
def test_the_printed_steps_do_not_create_a_namespace_that_exists(cloud, capsys, monkeypatch, tmp_path):
    add_database_server(cloud)
    cluster = InstalledCluster(("databases",))  # the only enabled group of kinds
    cluster.paths[ARUBA_API] = {"resources": [{"kind": "DBaaS"}]}  # the discovery of arubacloud.com
    cluster.paths["/api/v1/namespaces/shop"] = {"metadata": {"name": "shop"}}
    monkeypatch.setattr(
        "hooks.cli.commands.import_.existing.open_client", lambda args: (cluster.http_client(), "default")
    )
    err = run_import(capsys, "--project", cloud.project, "-n", "shop", "--context", "c", "--output", str(tmp_path)).err
    assert [command.split()[1] for command in printed_commands(err)] == ["apply", "wait"]
    assert "disabled in the cluster: connectivity, containers, keys, operations" in err


@pytest.mark.sweep
@pytest.mark.core
def test_an_import_that_yields_no_manifests_prints_no_kubectl_command(cloud, capsys, tmp_path):
    cloud.admin("POST", f"resources/{cloud.project}", {"metadata": {"tags": [owner_tag("another-object")]}})
    code, _, err = run_import(capsys, "--project", cloud.project, "--output", str(tmp_path))
    assert (code, "nothing to apply" in err, "kubectl" in err) == (1, True, False)


@pytest.mark.sweep
def test_with_a_missing_kubeconfig_the_manifests_are_printed_but_the_exit_code_is_2(
    cloud, capsys, monkeypatch, tmp_path
):
    monkeypatch.setenv("KUBECONFIG", "/nowhere")
    code, out, err = run_import(capsys, "--project", cloud.project)
    assert (code, "kind: Project" in out, "--no-cluster" in err) == (2, True, True)
    assert run_import(capsys, "--project", cloud.project, "--output", str(tmp_path / "old"), "--force").code == 2
    assert not (tmp_path / "old").exists()
    assert run_import(capsys, "--list", "--no-cluster").code == 0
