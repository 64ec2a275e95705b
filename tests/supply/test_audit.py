"""`make audit` reports bad pins, licences and vulnerabilities, and never counts an unchecked package as safe."""

from __future__ import annotations

import json
import re
from dataclasses import replace
from functools import cache

import pytest

from tests.process.http_server import Handler, Server
from tests.supply.audit_inputs import ROOT, installed_package, pip_audit_output, scanned_versions
from tools.release import offline, vulnerabilities
from tools.release.audit import audit  # SCANNED_LISTS names runtime.txt, test.txt and build.txt
from tools.release.go_binaries import read_helm_modules, read_kustomize_modules
from tools.release.installed import to_spdx

pytestmark = pytest.mark.sweep
OUTPUT_WHEN_UNREACHABLE = ("", "Traceback\nConnectionError: could not resolve osv.example\n")


@cache
def count_with_go_modules():
    return len(scanned_versions()) + len({*read_kustomize_modules(ROOT), *read_helm_modules()})


def scan_safe_modules(modules, _url):
    """Stands in for OSV. test_go_modules.py tests the audit of Go modules."""
    return vulnerabilities.ScanResult(checked={str(module) for module in modules})


def run_audit(capsys, outputs, lookup=installed_package, **environ):
    """Runs the audit, whose calls of pip-audit get `outputs` in turn. Returns its exit code, lines and commands."""
    commands = []

    def run(words):
        commands.append(words)
        return outputs[len(commands) - 1]

    code = audit(ROOT, environ, lookup, run, scan_safe_modules)
    return code, capsys.readouterr().out.splitlines(), commands


def test_the_requirements_files_of_this_repository_have_no_errors():
    assert offline.find_problems(ROOT, offline.read_pin_lists(ROOT), installed_package) == []


def test_the_licence_list_names_the_lgpl_part_of_pysequoia(capsys):
    code, lines, _ = run_audit(capsys, [pip_audit_output()])
    (line,) = (line for line in lines if line.startswith("licence: pysequoia "))
    assert code == 0
    assert "sequoia-openpgp" in line
    assert "LGPL-2.0-or-later" in line


def test_no_requirements_file_names_a_package_index():
    for path in sorted((ROOT / "requirements").glob("*.txt")):
        assert "://" not in path.read_text("utf-8"), path


def test_the_audit_passes_if_pip_audit_finds_no_vulnerability(capsys):
    code, lines, commands = run_audit(capsys, [pip_audit_output()])
    assert (code, len(commands)) == (0, 1)
    assert lines[-1] == f"audit: pins ok; no known vulnerabilities in {count_with_go_modules()} distributions"
    assert "--disable-pip" in commands[0]
    assert str(ROOT / "requirements" / "runtime.txt") in commands[0]


def test_a_known_vulnerability_is_reported_with_its_fix(capsys):
    code, lines, _ = run_audit(capsys, [pip_audit_output(vulnerable={"starlette"})])
    assert code == 1
    assert f"FOUND starlette {scanned_versions()['starlette']}: PYSEC-2026-1, CVE-2026-1; fixed in 9.9" in lines
    assert lines[-1] == "audit: pins ok; 1 known vulnerabilities"


@pytest.mark.parametrize(("strict", "code"), [("", 0), ("0", 0), ("1", 1)])
def test_packages_that_were_not_checked_appear_in_the_last_line(capsys, strict, code):
    got, lines, commands = run_audit(capsys, [OUTPUT_WHEN_UNREACHABLE, OUTPUT_WHEN_UNREACHABLE], AUDIT_STRICT=strict)
    assert (got, len(commands)) == (code, 2)  # pip-audit has run for both vulnerability services
    number = len(scanned_versions())
    assert lines[-1] == (
        f"audit: pins ok; vulnerabilities NOT checked: {number} of {count_with_go_modules()} distributions;"
        " PyPI: ConnectionError: could not resolve osv.example"
    )
    assert any("to check: run `make audit` where" in line for line in lines)


def test_packages_unknown_to_the_service_count_as_not_checked(capsys):
    code, lines, _ = run_audit(capsys, [pip_audit_output(skipped=set(scanned_versions())), OUTPUT_WHEN_UNREACHABLE])
    number = len(scanned_versions())
    assert code == 0
    assert any(line.startswith(f"NOT CHECKED for known vulnerabilities: {number} of ") for line in lines)
    assert "vulnerabilities NOT checked" in lines[-1]


def test_a_second_service_checks_the_remaining_packages(capsys):
    code, lines, commands = run_audit(
        capsys, [pip_audit_output(skipped={"anyio", "h11"}), pip_audit_output(vulnerable={"h11"})]
    )
    assert (code, len(commands)) == (1, 2)
    assert lines[-1] == "audit: pins ok; 1 known vulnerabilities"


def test_a_package_that_no_service_knows_is_named(capsys):
    code, lines, _ = run_audit(capsys, [pip_audit_output(skipped={"anyio"}), OUTPUT_WHEN_UNREACHABLE], AUDIT_STRICT="1")
    assert code == 1
    assert any(line.endswith("distributions (anyio)") for line in lines)


def test_a_package_missing_in_the_answer_counts_as_not_checked(capsys):
    report = json.loads(pip_audit_output()[0])
    report["dependencies"] = [entry for entry in report["dependencies"] if entry["name"] != "uvicorn"]
    _, lines, _ = run_audit(capsys, [(json.dumps(report), ""), OUTPUT_WHEN_UNREACHABLE])
    assert lines[-1].startswith("audit: pins ok; vulnerabilities NOT checked: 1 of ")


@pytest.mark.parametrize(
    ("change", "expected_text"),
    [
        ({"version": "0.0"}, "but 0.0 is installed"),
        ({"licence": ""}, "names no licence that is known"),
        ({"licence": "GPL-3.0-only"}, "has licence GPL-3.0-only, which is not among"),
        ({"python": ">=3.12"}, "needs Python >=3.12, and 3.11 is promised"),
        (None, "is pinned and not installed here"),
    ],
)
def test_problems_of_an_installed_package_are_reported(capsys, change, expected_text):
    def changed_package(name):
        found = installed_package(name)
        if name != "h11":
            return found
        return None if change is None else replace(found, requirements=(), **change)

    code, lines, _ = run_audit(capsys, [pip_audit_output()], lookup=changed_package)
    assert code == 1
    assert any(line.startswith("WRONG h11 ") and expected_text in line for line in lines), lines
    assert lines[-1].startswith("audit: pins WRONG; no known vulnerabilities")


def copy_lists(tmp_path, change):
    """Copies this repository's requirements files, each with the text that `change(name, text)` returns."""
    (tmp_path / "requirements").mkdir()
    (tmp_path / "pyproject.toml").write_bytes((ROOT / "pyproject.toml").read_bytes())
    for path in (ROOT / "requirements").glob("*.txt"):
        text = path.read_text("utf-8")
        (tmp_path / "requirements" / path.name).write_text(change(path.name, text), "utf-8")
    return tmp_path


def test_requirements_files_that_pin_different_versions_are_reported(tmp_path):
    def change(name, text):
        return re.sub(r"^anyio==\S+", "anyio==99.0", text, flags=re.MULTILINE) if name == "runtime.txt" else text

    found = offline.find_problems(root := copy_lists(tmp_path, change), offline.read_pin_lists(root), installed_package)
    assert any(line.startswith("local.txt: anyio is ") and line.endswith("and 99.0 in runtime.txt") for line in found)


def test_missing_and_outdated_dependencies_are_reported(tmp_path):
    def change(name, text):
        text = re.sub(r"^hvac==(.*\n)( +--hash.*\n)+", "", text, flags=re.MULTILINE)
        return re.sub(r"^anyio==\S+", "anyio==1.0", text, flags=re.MULTILINE)

    found = offline.find_problems(root := copy_lists(tmp_path, change), offline.read_pin_lists(root), installed_package)
    assert "runtime.txt: hvac is wanted by pyproject.toml and not listed: run `make requirements`" in found
    assert "runtime.txt: anyio 1.0 is not >=4.16, as pyproject.toml has it" in found


def test_an_invalid_requirements_file_is_not_sent_to_a_vulnerability_service(tmp_path, capsys):
    root = copy_lists(tmp_path, lambda name, text: text + "surprise\n" if name == "test.txt" else text)
    assert audit(root, {}, installed_package, lambda words: pytest.fail("asked")) == 1
    assert capsys.readouterr().out.splitlines()[-1].startswith("audit: pins WRONG; vulnerabilities NOT checked")


@pytest.mark.parametrize(
    ("licence_texts", "name"),
    [
        (["MIT"], "MIT"),
        ([None, "Apache 2.0"], "Apache-2.0"),
        ([None, "see file", "BSD License"], "BSD-3-Clause"),
        (["Apache-2.0 OR BSD-2-Clause"], "Apache-2.0 OR BSD-2-Clause"),
        ([None, "All rights reserved", ""], ""),
    ],
)
def test_licence_texts_become_spdx_names(licence_texts, name):
    assert to_spdx(licence_texts) == name


@pytest.mark.parametrize(
    ("expression", "allowed"),
    [
        ("MIT", True),
        ("MIT OR GPL-3.0-only", True),
        ("Apache-2.0 AND BSD-2-Clause", True),
        ("MIT AND GPL-3.0-only", False),
        ("AGPL-3.0-only", False),
        ("Apache-2.0 WITH LLVM-exception", False),
        ("", False),
    ],
)
def test_allowed_licences(expression, allowed):
    assert offline.is_allowed(expression) is allowed


class FakeOsvService(Handler):
    """Answers like an OSV service that knows one vulnerability, of h11."""

    def do_POST(self):  # noqa: N802
        package = json.loads(self.read_body())["package"]["name"]
        vulnerability = {"id": "GHSA-x", "aliases": [], "summary": "bad", "affected": []}
        self.respond(200, json.dumps({"vulns": [vulnerability]} if package == "h11" else {}).encode())


def test_the_real_pip_audit_uses_the_configured_service():
    pytest.importorskip("pip_audit", reason="needs pip-audit: make audit installs it")
    with Server(FakeOsvService).running() as server:
        environ = {"AUDIT_OSV_URL": f"{server.url}/v1/query"}
        found = vulnerabilities.scan(
            ["h11"], [ROOT / "requirements" / "runtime.txt"], environ, vulnerabilities.run_command
        )
    assert {"h11", "pydantic"} <= found.checked
    assert [line for line in found.vulnerabilities if "GHSA-x" in line]
    assert len(found.vulnerabilities) == 1
    assert not found.service_errors
