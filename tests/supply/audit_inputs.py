from __future__ import annotations

import json
from functools import cache
from pathlib import Path

from tools.release import offline
from tools.release.audit import SCANNED_LISTS  # SCANNED_LISTS names runtime.txt, test.txt and build.txt
from tools.release.installed import InstalledPackage, find_installed
from tools.release.pins import IMAGE_ENVIRONMENT

ROOT = Path(__file__).parents[2]


@cache
def pinned_versions():
    """Returns the pinned versions by requirements file, which these tests call a list, and by package."""
    return {pinned.file: {pin.name: pin.version for pin in pinned.pins} for pinned in offline.read_pin_lists(ROOT)}


@cache
def installed_package(name):
    """Returns the installed package. Packages that only audit.txt or docs.txt pins always count as installed."""
    listed = pinned_versions()
    optional = listed["audit.txt"] | listed["docs.txt"]
    if name in optional and (name not in listed["test.txt"] or name == "colorama"):  # tests need it only on Windows
        return InstalledPackage(optional[name], "MIT", python="", requirements=())  # no Requires-Python
    return find_installed(name)


def scanned_versions():
    """Returns the name and version of all packages that are checked for vulnerabilities."""
    listed = [pinned for pinned in offline.read_pin_lists(ROOT) if pinned.file.removesuffix(".txt") in SCANNED_LISTS]
    return {
        pin.name: pin.version
        for pinned in listed
        for pin in pinned.pins
        if pin.applies_to({}) or pin.applies_to(IMAGE_ENVIRONMENT)  # markers for this machine ({}) or the image
    }


def pip_audit_output(vulnerable=(), skipped=()):
    """Returns the standard output and the standard error of pip-audit."""
    dependencies = [
        {"name": name, "skip_reason": "not found"}
        if name in skipped
        else {"name": name, "version": version, "vulns": [VULNERABILITY] if name in vulnerable else []}
        for name, version in scanned_versions().items()
    ]
    return json.dumps({"dependencies": dependencies, "fixes": []}), ""


VULNERABILITY = {"id": "PYSEC-2026-1", "fix_versions": ["9.9"], "aliases": ["CVE-2026-1"], "description": "bad"}
