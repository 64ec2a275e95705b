"""`make audit`: checks the pinned lists, and says what it could not check.

Exits with 1 if something is wrong or a vulnerability is known. With AUDIT_STRICT=1 also if something could not be
checked.

It checks versions, hashes and licences without a network. Then it asks PyPI and OSV for known vulnerabilities, and OSV
also about the Go modules in kustomize and in Helm's library. `AUDIT_OSV_URL` names your own copy of OSV instead. A Go
module is reported even if the binary never calls the vulnerable function.

It does not see yanked releases, the base image, the programs that are in no image (kubectl, OpenBao), or a licence text
that differs from its metadata.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path

from packaging.utils import canonicalize_name

from tools.go.modules import GoModule, UnknownModules
from tools.release import offline, vulnerabilities
from tools.release.go_binaries import read_helm_modules, read_kustomize_modules
from tools.release.go_vulnerabilities import OSV_URL, scan_modules
from tools.release.installed import BUNDLED, PackageLookup, find_installed
from tools.release.pins import IMAGE_ENVIRONMENT, PinList

SCANNED_LISTS = ("runtime", "test", "build")
"""The lists that are checked for vulnerabilities: the image, its build, and the developers' tools."""


def audit(
    root: Path,
    environ: Mapping[str, str],
    lookup: PackageLookup = find_installed,
    run: vulnerabilities.CommandRunner = vulnerabilities.run_command,
    scan_go: Callable[[list[GoModule], str], vulnerabilities.ScanResult] = scan_modules,
) -> int:
    pin_lists = offline.read_pin_lists(root)
    problems = offline.find_problems(root, pin_lists, lookup)
    _print_pins(pin_lists, problems)
    if any(pin_list.problems for pin_list in pin_lists):
        print("audit: pins WRONG; vulnerabilities NOT checked: the lists cannot be read as they are")
        return 1
    try:
        modules = sorted({*read_kustomize_modules(root), *read_helm_modules()})
    except UnknownModules as error:
        print(f"audit: vulnerabilities NOT checked: {error}")
        return 1
    print(f"Go: the distributions below include {len(modules)} modules in kustomize and in Helm's library")
    scanned = [pin_list for pin_list in pin_lists if pin_list.file.removesuffix(".txt") in SCANNED_LISTS]
    names = {
        pin.name
        for pin_list in scanned
        for pin in pin_list.pins
        if pin.applies_to({}) or pin.applies_to(IMAGE_ENVIRONMENT)
    }
    result = vulnerabilities.scan(names, [root / "requirements" / pin_list.file for pin_list in scanned], environ, run)
    unchecked = sorted(names - {canonicalize_name(name) for name in result.checked})
    result.add(scan_go(modules, environ.get("AUDIT_OSV_URL") or OSV_URL))
    unchecked += [str(module) for module in modules if str(module) not in result.checked]
    total = len(names) + len(modules)
    _print_vulnerabilities(result, total, unchecked)
    print("not checked: whether a pinned release has been yanked; pip warns when it installs one")
    print(_format_verdict(problems, result, total, unchecked))
    strict = environ.get("AUDIT_STRICT", "") not in {"", "0"}
    return int(bool(problems or result.vulnerabilities or (strict and unchecked)))


def _print_pins(pin_lists: list[PinList], problems: list[str]) -> None:
    lines = sum(len(pin_list.pins) for pin_list in pin_lists)
    print(f"pins: {lines} lines in {len(pin_lists)} lists, {len(problems) or 'nothing'} wrong; checked:")
    print("      one version each, sha256 hashes, no index, no duplicate;")
    print("      agreement of the lists with each other, with pyproject.toml and with what is installed;")
    print(f"      licences ({', '.join(sorted(offline.ALLOWED_LICENCES))}); Requires-Python")
    for name in sorted({pin.name for pin_list in pin_lists for pin in pin_list.pins} & BUNDLED.keys()):
        bundled = BUNDLED[name]
        print(f"licence: {name} contains {', '.join(bundled.libraries)} under {bundled.licence};")
        print("         it is a separate, replaceable package. These terms apply if you distribute an image with it")
    for problem in problems:
        print(f"WRONG {problem}")


def _print_vulnerabilities(result: vulnerabilities.ScanResult, total: int, unchecked: list[str]) -> None:
    for line in result.vulnerabilities:
        print(f"FOUND {line}")
    if not unchecked:
        print(f"vulnerabilities: all {total} distributions checked, {len(result.vulnerabilities)} found")
        return
    which = "all" if len(unchecked) == total else ", ".join(unchecked)
    print(f"NOT CHECKED for known vulnerabilities: {len(unchecked)} of {total} distributions ({which})")
    for line in result.service_errors:
        print(f"  asked {line}")
    print("  to check: run `make audit` where OSV can be reached (PyPI knows only the Python packages),")
    print("  or with AUDIT_OSV_URL=https://.../v1/query, a copy of OSV; AUDIT_STRICT=1 fails until it was checked;")
    print("  or look the versions of dist/sbom*.cdx.json (`make sbom`) up with any scanner that reads CycloneDX")


def _format_verdict(problems: list[str], result: vulnerabilities.ScanResult, total: int, unchecked: list[str]) -> str:
    """Returns the last line, which has the result."""
    pins = "pins WRONG" if problems else "pins ok"
    if result.vulnerabilities:
        rest = f"; {len(unchecked)} of {total} NOT checked" if unchecked else ""
        return f"audit: {pins}; {len(result.vulnerabilities)} known vulnerabilities{rest}"
    if not unchecked:
        return f"audit: {pins}; no known vulnerabilities in {total} distributions"
    reason = result.service_errors[0] if result.service_errors else "no service answered for them"
    return f"audit: {pins}; vulnerabilities NOT checked: {len(unchecked)} of {total} distributions; {reason}"
