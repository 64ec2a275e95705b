"""The process that downloads a chart. It reads the options of `pull` from stdin, and writes any error to stdout.

A call into Helm's library has no time limit and ignores Ctrl-C, so `pull.py` runs this file as a script.
"""

import json
import os
import re
import resource
import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Event, Thread
from typing import Any
from urllib.parse import urljoin, urlsplit

from helm_python import Chart, HelmError, HelmRenderError, RegistryClient, repo_index

_NO_LOGIN = {"username": None, "password": None}
_TAGGED = re.compile(r"(oci://[^/]+/[^:@]+)(?::([^@]+))?")
_FIRST_MATCH = "{{ range .Values.versions }}{{ if semverCompare $.Values.range . }}{{ . }}{{ break }}{{ end }}{{ end }}"


def main() -> None:
    options = json.load(sys.stdin)
    credentials = os.environ.get("HELM_REGISTRY_CONFIG") or None  # Helm's command reads it, but its library does not
    shares_login = options.pop("pass_credentials_all", False)
    Thread(target=_limit_memory, args=(options.pop("memory_limit"), options["chart_ref"]), daemon=True).start()
    try:
        if options["repo_url"]:
            options |= _find_in_index(options, shares_login)
        with RegistryClient(plain_http=options["plain_http"], credentials_file=credentials) as client:
            client.pull(**options)
    except HelmError as error:
        print(json.dumps({"error": str(error), "address": options["chart_ref"]}))
        sys.exit(1)


def _limit_memory(limit: int, address: str) -> None:
    """Ends the process when it has grown by `limit` MiB. The library reads an index or an archive of any size."""
    start, pause = _peak_memory(), Event()
    while _peak_memory() - start < limit * 2**20:
        pause.wait(0.02)
    error = f"the repository's index or the chart is too large to read with {limit} MiB of memory"
    print(json.dumps({"error": error, "address": address}), flush=True)
    os._exit(1)


def _peak_memory() -> int:
    peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    return peak if sys.platform == "darwin" else peak * 1024


def _find_in_index(options: dict[str, Any], shares_login: bool) -> dict[str, Any]:
    """Returns the options for the archive that Helm chooses for REPO/CHART.

    The library would pass a range on to a registry, and send the repository's login to any server that the index names.
    """
    repository, name = urlsplit(options["repo_url"]), options["chart_ref"]
    access = {key: options[key] for key in ("username", "password", "insecure_skip_tls_verify")}
    entries = (repo_index(options["repo_url"], **access).get("entries") or {}).get(name) or ()
    urls = {entry["version"]: entry.get("urls") for entry in entries}
    version = options["version"] if options["version"] in urls else _first_match(list(urls), options["version"] or "*")
    if not version:
        hint = ", which has only pre-releases (they need --devel)" * bool(urls and not options["version"])
        raise HelmError(f"{'a matching version' if urls else 'the chart'} was not found in the index{hint}")
    if not urls[version]:
        raise HelmError(f"the index has no URL for the version {version}")
    url = urls[version][0]
    if url.startswith("oci://"):
        tagged = _TAGGED.fullmatch(url)  # a tag has _ for the + in a version
        url, tag = (tagged[1], (tagged[2] or version).replace("_", "+")) if tagged else (url, None)
        return {"chart_ref": url, "repo_url": None, "version": tag, **_NO_LOGIN}
    if not urlsplit(url).scheme:
        folder = repository._replace(path=f"{repository.path.rstrip('/')}/").geturl()
        url = urlsplit(urljoin(folder, url))._replace(query=repository.query).geturl()
    keeps_login = shares_login or urlsplit(url)[:2] == repository[:2]
    return {"chart_ref": url, "repo_url": None, "version": None, **({} if keeps_login else _NO_LOGIN)}


def _first_match(versions: list[str], wanted: str) -> str:
    """The index has the newest version first. The library offers Helm's ranges only as a function for templates."""
    with TemporaryDirectory() as folder:
        Path(folder, "Chart.yaml").write_text("{apiVersion: v2, name: range, version: 1.0.0}", encoding="utf-8")
        Path(folder, "templates").mkdir()
        Path(folder, "templates/match").write_text(_FIRST_MATCH, encoding="utf-8")
        try:
            with Chart.load(folder) as chart:
                return "".join(chart.render({"versions": versions, "range": wanted}).values())
        except HelmRenderError:
            raise HelmError("--version is neither a version nor a range, so a matching version was not found") from None


if __name__ == "__main__":
    main()
