"""The bill of materials and the audit include the Go modules, and an unchecked module never counts as safe."""

import json
from contextlib import contextmanager

import pytest

from tests.process.http_server import Handler, Server
from tests.supply.audit_inputs import installed_package, pip_audit_output
from tests.support.pages import REPO_ROOT
from tools.go.kustomize import MODULE
from tools.go.modules import GoModule, UnknownModules, read_modules
from tools.release import go_binaries
from tools.release.audit import audit
from tools.release.go_vulnerabilities import scan_modules
from tools.release.sbom import SbomError, build_sbom

HELM = "helm.sh/helm/v4"
OLD_GO = {"package": {"ecosystem": "Go", "name": "stdlib"}, "version": "1.20.0"}
FIX = {"package": {"name": HELM}, "ranges": [{"events": [{"introduced": "0"}, {"fixed": "4.99.0"}]}]}
FOUND = (200, {"vulns": [{"id": "GO-1", "aliases": ["CVE-1"], "affected": [FIX]}]})
NOTHING = (200, {})


@contextmanager
def running_osv(replies, old_go=FOUND):
    """Yields the URL of a fake OSV. `replies` has the status and the body for a module's path or a page token."""

    class Osv(Handler):
        def do_POST(self):  # noqa: N802 - the name is given by http.server
            query = json.loads(self.read_body())
            key = query.get("page_token") or query["package"]["name"]
            status, body = old_go if query == OLD_GO else replies.get(key, NOTHING)
            self.respond(status, json.dumps(body).encode())

    with Server(Osv).running() as server:
        yield server.url


def run_strict_audit(url):
    return audit(
        REPO_ROOT, {"AUDIT_OSV_URL": url, "AUDIT_STRICT": "1"}, installed_package, lambda _: pip_audit_output()
    )


def test_a_replaced_module_is_listed_as_its_replacement(tmp_path):
    table = b"path\ta/cmd\nmod\ta\t(devel)\t\ndep\tb\tv1.0.0\n=>\tfork\tv1.0.1\th1:x\n\nbuild\tGOOS=linux\n"
    header = b"\xff Go buildinf:\x08\x02" + bytes(16) + b"\x08go1.26.1\x80\x01" + bytes(16)
    (tmp_path / "program").write_bytes(header + table + b"\xf9")
    assert read_modules(tmp_path / "program") == [("stdlib", "v1.26.1"), ("a", "(devel)"), ("fork", "v1.0.1")]


def test_a_file_without_a_list_of_modules_is_an_error():
    with pytest.raises(UnknownModules, match="has no list of Go modules"):
        read_modules(REPO_ROOT / "LICENSE")


@pytest.mark.sweep
def test_the_bom_says_which_binary_contains_each_module():
    document = json.loads(build_sbom(REPO_ROOT, extra="component"))
    parts = {part["purl"]: (part["name"], part["version"]) for part in document["components"]}
    needs = {entry["ref"].split("@")[0]: entry.get("dependsOn", []) for entry in document["dependencies"]}
    standard_library, main, *libraries = go_binaries.read_kustomize_modules(REPO_ROOT)
    assert f"pkg:golang/{MODULE}@{main.version}" in needs["operator"]
    assert {parts[purl] for purl in needs[f"pkg:golang/{MODULE}"]} == {standard_library, *libraries}
    in_helm = {parts[purl] for purl in needs["pkg:pypi/helm-python-sdk"]}
    assert in_helm == set(go_binaries.read_helm_modules())
    assert {"stdlib", HELM} <= dict(in_helm).keys()


@pytest.mark.sweep
def test_without_the_library_of_helm_there_is_no_bom_and_the_audit_fails(monkeypatch, capsys):
    monkeypatch.setattr(go_binaries, "HELM_PACKAGE", "missing")
    with pytest.raises(SbomError, match="is not installed here"):
        build_sbom(REPO_ROOT, extra="component")
    with running_osv({}) as url:
        assert run_strict_audit(url) == 1
    assert "vulnerabilities NOT checked: the library of" in capsys.readouterr().out


@pytest.mark.sweep
def test_the_audit_reports_the_vulnerabilities_of_both_binaries_from_all_pages(capsys):
    with running_osv({MODULE: FOUND, HELM: (200, {"next_page_token": "second"}), "second": FOUND}) as url:
        assert run_strict_audit(url) == 1
    lines = capsys.readouterr().out.splitlines()
    version = dict(go_binaries.read_helm_modules())[HELM]
    assert f"FOUND {HELM} {version}: GO-1, CVE-1; fixed in 4.99.0" in lines
    assert lines[-1] == "audit: pins ok; 2 known vulnerabilities"


@pytest.mark.sweep
def test_a_copy_of_osv_without_data_about_go_fails_a_strict_audit(capsys):
    with running_osv({}, old_go=NOTHING) as url:
        assert run_strict_audit(url) == 1
    verdict = capsys.readouterr().out.splitlines()[-1]
    assert "vulnerabilities NOT checked" in verdict
    assert verdict.endswith("has no data about Go")


@pytest.mark.parametrize(
    ("version", "reply"),
    [
        ("v1.0.0", (503, {})),
        ("v1.0.0", (200, {"error": "busy"})),
        ("v1.0.0", (200, [])),
        ("v1.0.0", (200, {"vulns": None})),
        ("(devel)", NOTHING),
    ],
)
def test_a_module_without_a_valid_answer_counts_as_not_checked(version, reply):
    with running_osv({"b": reply}) as url:
        result = scan_modules([GoModule("a", "v1.0.0"), GoModule("b", version)], url)
    assert result.checked == {"a v1.0.0"}
    assert len(result.service_errors) == 1
