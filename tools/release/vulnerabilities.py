"""The part of the audit that needs a service: pip-audit checks for known vulnerabilities.

pip-audit succeeds even if its service does not know a package, as with some index mirrors. Here such packages count as
not checked.
"""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

CommandRunner = Callable[[Sequence[str]], tuple[str, str]]
"""Runs a command line and returns its stdout and stderr."""


@dataclass
class ScanResult:
    """The packages that a service has `checked`, their known vulnerabilities, and the errors of services."""

    checked: set[str] = field(default_factory=set)
    vulnerabilities: list[str] = field(default_factory=list)
    service_errors: list[str] = field(default_factory=list)

    def add(self, other: ScanResult) -> None:
        self.checked |= other.checked
        self.vulnerabilities += other.vulnerabilities
        self.service_errors += other.service_errors


def services(environ: Mapping[str, str]) -> list[tuple[str, list[str]]]:
    """Returns the services in the order to ask them, until all packages are checked. AUDIT_OSV_URL replaces them."""
    url = environ.get("AUDIT_OSV_URL", "")
    if url:
        return [(url, ["--vulnerability-service", "osv", "--osv-url", url])]
    return [("PyPI", ["--vulnerability-service", "pypi"]), ("OSV", ["--vulnerability-service", "osv"])]


def scan(names: Iterable[str], files: Sequence[Path], environ: Mapping[str, str], run: CommandRunner) -> ScanResult:
    result, required = ScanResult(), set(names)
    for service, argv in services(environ):
        if required <= result.checked:
            break
        out, err = run([*COMMAND, *argv, *(word for file in files for word in ("--requirement", str(file)))])
        _add_response(result, service, out, err)
    return result


COMMAND = (sys.executable, "-m", "pip_audit", "--disable-pip", "--format", "json", "--progress-spinner", "off")


def run_command(argv: Sequence[str]) -> tuple[str, str]:
    """Runs the command for at most five minutes. A service that takes longer counts as not available."""
    try:
        process = subprocess.run(argv, capture_output=True, text=True, timeout=300, check=False)
    except subprocess.TimeoutExpired:
        return "", "no answer within five minutes"
    return process.stdout, process.stderr


def _add_response(result: ScanResult, service: str, out: str, err: str) -> None:
    try:
        packages = json.loads(out)["dependencies"]
    except (ValueError, KeyError, TypeError):
        result.service_errors.append(f"{service}: {_error_reason(err)}")
        return
    skipped = [package for package in packages if "skip_reason" in package]
    if skipped:
        result.service_errors.append(
            f"{service}: does not know {len(skipped)} of {len(packages)} (a mirror may not pass this on)"
        )
    for package in packages:
        if "skip_reason" not in package:
            result.checked.add(package["name"])
            result.vulnerabilities += [format_vulnerability(package, entry) for entry in package["vulns"]]


def format_vulnerability(package: dict[str, Any], entry: dict[str, Any]) -> str:
    fixed = ", ".join(entry["fix_versions"]) or "no release yet"
    aliases = "".join(f", {alias}" for alias in entry.get("aliases", ()))
    return f"{package['name']} {package['version']}: {entry['id']}{aliases}; fixed in {fixed}"


def _error_reason(err: str) -> str:
    """Returns the last line of the error, which has the host and the cause."""
    lines = [line.strip() for line in err.splitlines() if line.strip()]
    return lines[-1][:300] if lines else "no answer, and no reason given"
