"""Asks OSV for the known vulnerabilities of Go modules, which pip-audit does not see."""

import json
import re
from collections.abc import Iterable
from http.client import HTTPException
from typing import Any
from urllib.error import HTTPError
from urllib.request import Request, urlopen

from tools.go.modules import STANDARD_LIBRARY, GoModule
from tools.release.vulnerabilities import ScanResult, format_vulnerability

OSV_URL = "https://api.osv.dev/v1/query"
KNOWN_VULNERABLE = GoModule(STANDARD_LIBRARY, "v1.20.0")
"""OSV gives the same reply for a safe module and for an unknown one. This query shows whether it has data about Go."""
_VERSION = re.compile(r"v\d+\.\d+\.\d+([-+].+)?")


def scan_modules(modules: Iterable[GoModule], url: str) -> ScanResult:
    """Checks the modules until a request fails. The remaining modules count as not checked."""
    result = ScanResult()
    try:
        if not _query(KNOWN_VULNERABLE, url):
            result.service_errors.append(f"{url}: has no data about Go")
            return result
        for module in modules:
            if not _VERSION.fullmatch(module.version):
                result.service_errors.append(f"{url}: cannot look up {module}, which is not a published version")
                continue
            result.vulnerabilities += [_describe(module, entry) for entry in _query(module, url)]
            result.checked.add(str(module))
    except (OSError, HTTPException, ValueError, KeyError, TypeError) as error:
        result.service_errors.append(f"{url}: {type(error).__name__}: {error}")
    return result


def _query(module: GoModule, url: str) -> list[dict[str, Any]]:
    """Returns the entries of all pages."""
    query = {"package": {"ecosystem": "Go", "name": module.path}, "version": module.version.removeprefix("v")}
    entries = []
    while True:
        page = _post(query, url)
        entries += page.get("vulns", [])
        if not page.get("next_page_token"):
            return entries
        query["page_token"] = page["next_page_token"]


def _post(query: dict[str, Any], url: str) -> dict[str, Any]:
    request = Request(url, json.dumps(query).encode(), {"Content-Type": "application/json"})  # noqa: S310 - the maintainer sets the URL
    try:
        with urlopen(request, timeout=30) as response:  # noqa: S310 - as above
            page = json.load(response)
    except HTTPError as error:
        error.close()
        raise
    if not isinstance(page, dict) or page.keys() - {"vulns", "next_page_token"}:
        raise ValueError("the reply is not the result of a query")
    return page


def _describe(module: GoModule, entry: dict[str, Any]) -> str:
    fixes = []
    for affected in entry.get("affected", ()):
        if affected.get("package", {}).get("name") == module.path:
            for versions in affected.get("ranges", ()):
                fixes += [event["fixed"] for event in versions["events"] if "fixed" in event]
    package = {"name": module.path, "version": module.version}
    return format_vulnerability(package, entry | {"fix_versions": fixes})
