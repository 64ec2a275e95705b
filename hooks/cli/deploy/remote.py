"""Downloads a chart with Helm's own library, and with the logins of `helm registry login` and `helm repo add`."""

import json
import os
import re
import sys
from argparse import ArgumentParser, Namespace
from functools import partial
from pathlib import Path
from subprocess import TimeoutExpired, run
from tempfile import TemporaryDirectory
from typing import NamedTuple

from hooks.cli.deploy.repositories import HelmRepository, find_by_url, read_repositories
from hooks.common.text import one_line
from hooks.component.archive import MAX_PACKED_BYTES
from hooks.component.render.fault import BadInput

PULL_TIMEOUT = 120
"""Seconds, as in Helm."""
_URL = re.compile(r"(?i)(https?|oci)://")
_REPOSITORY_AND_CHART = re.compile(r"[\w-][\w.@+-]*/[\w-][\w.+-]*")
_FILE_SUFFIXES = (".yaml", ".yml", ".json", ".tgz", ".gz")
_LOGIN_IN_URL = re.compile(r"(?<=://)[^/\s]*@")
_QUERY = re.compile(r"""\?[^\s"]+""")
_REFUSED_LOGIN = re.compile(r"(?i)(: |code )40[13]\b|unauthorized|credential not found|authentication required")
_MISSING = re.compile(
    r"(?i)not found|(: |code )404\b|no chart (name|version)|could not locate a version|unable to locate"
)


class RemoteChart(NamedTuple):
    """The arguments of `helm pull`."""

    chart_ref: str
    repo_url: str | None = None
    version: str | None = None
    plain_http: bool = False

    def __str__(self) -> str:
        text = f"{self.chart_ref} {self.version or ''}".strip() + (f" from {self.repo_url}" if self.repo_url else "")
        return _without_secrets(text)


def add_remote_options(parser: ArgumentParser) -> None:
    group = parser.add_argument_group("published charts (they use Helm's logins)")
    group.add_argument("--version", help="version of the chart, or a range such as 6.x (default: the newest)")
    group.add_argument("--repo", metavar="URL", help="the Helm repository that has the chart with the name SOURCE")
    group.add_argument("--plain-http", action="store_true", help="reach an OCI registry without TLS")


def find_remote_chart(args: Namespace) -> RemoteChart | None:
    """Returns the chart to download, or None for a local path. Raises `BadInput`."""
    source, repo = args.source, args.repo
    if any(_LOGIN_IN_URL.search(url) for url in (source, repo or "")):
        raise BadInput(
            "a URL must not contain a login, because other users can see the arguments of a command. Store the login "
            "with `helm registry login` or `helm repo add`, and remove it from the URL"
        )
    if repo and (not _URL.match(repo) or _URL.match(source)):
        raise BadInput("--repo needs a URL that begins with https://, http:// or oci://, and a chart's name as SOURCE")
    if repo and repo.startswith("oci://"):
        source, repo = f"{repo.rstrip('/')}/{source}", None
    if args.version and source.lower().startswith(("http://", "https://")):
        raise BadInput("--version does not apply to the URL of an archive. For a Helm repository, use CHART --repo URL")
    is_named = _REPOSITORY_AND_CHART.fullmatch(source) and not os.path.lexists(source)
    # Without --version, a missing file, or a path in an existing folder, is more likely a typing error than a chart.
    is_like_path = source.lower().endswith(_FILE_SUFFIXES) or os.path.lexists(source.partition("/")[0])
    if repo or _URL.match(source) or (is_named and (args.version or not is_like_path)):
        return RemoteChart(source, repo, args.version, args.plain_http)
    if args.version or args.plain_http:
        raise BadInput(
            f"--version and --plain-http do not apply to the local path {source}: remove them, or add --repo"
        )
    return None


def pull_chart(chart: RemoteChart) -> bytes:
    """Returns the archive of the chart; of a larger one, just enough for `unpack` to refuse it. Raises `BadInput`."""
    command = [sys.executable, "-P", "-X", "utf8", str(Path(__file__).with_name("pull_process.py"))]
    chart, repository = _find_repository(chart)
    access = repository.model_dump(include={"username", "password", "pass_credentials_all", "insecure_skip_tls_verify"})
    environ = {**os.environ, **({"SSL_CERT_FILE": repository.caFile} if repository.caFile else {})}
    start = partial(run, command, capture_output=True, encoding="utf-8", env=environ, timeout=PULL_TIMEOUT, check=False)
    with TemporaryDirectory() as folder:
        try:
            done = start(input=json.dumps(chart._asdict() | access | {"destination": folder}))
        except TimeoutExpired:
            raise BadInput(
                f"cannot download {chart} within {PULL_TIMEOUT} s: try again, or use `helm pull` and deploy the file"
            ) from None
        archive = next(Path(folder).iterdir(), None)
        if done.returncode or archive is None:
            cause = done.stdout.strip() or done.stderr.strip().rpartition("\n")[2] or f"exit code {done.returncode}"
            raise BadInput(_explain(chart, one_line(_without_secrets(cause), 600)))
        with archive.open("rb") as file:
            return file.read(MAX_PACKED_BYTES + 1)


def _find_repository(chart: RemoteChart) -> tuple[RemoteChart, HelmRepository]:
    """Returns the chart with the URL of its repository in place of a name, and Helm's settings for that URL."""
    if chart.chart_ref.startswith("oci://"):
        return chart, HelmRepository()
    repositories, url = read_repositories(os.environ), chart.repo_url or chart.chart_ref
    if _URL.match(url):
        found = find_by_url(repositories, url) or HelmRepository()
    else:
        name, _, chart_name = chart.chart_ref.partition("/")
        named = [entry for entry in repositories if entry.name == name]
        if not named:
            raise BadInput(
                f"{chart.chart_ref} is not a local path, and Helm has no repository {name}: correct the path, add the "
                "repository with `helm repo add`, or use CHART --repo URL"
            )
        chart, found = chart._replace(chart_ref=chart_name, repo_url=named[0].url), named[0]
    if found.certFile:
        raise BadInput(
            f"the repository {found.name} needs a client certificate, which deploy does not support: download the "
            "chart with `helm pull`, and deploy the file"
        )
    return chart, found


def _explain(chart: RemoteChart, cause: str) -> str:
    """Adds the next step to Helm's error."""
    reference = chart.chart_ref
    is_oci = reference.startswith("oci://")
    if _REFUSED_LOGIN.search(cause) and is_oci:
        advice = f"The login is missing or wrong, or has no access. Run: helm registry login {reference.split('/')[2]}"
    elif _REFUSED_LOGIN.search(cause):
        advice = "The login is missing or wrong. Store it with `helm repo add NAME URL --force-update --username USER`"
    elif "HTTP response to HTTPS client" in cause:
        advice = "The server has no TLS: " + ("add --plain-http" if is_oci else "use http://")
    elif _MISSING.search(cause):
        advice = "Check the chart's name and version"
    else:
        advice = "Check the address, and try again"
    return f"cannot download {chart}: {cause.rstrip('.')}. {advice}"


def _without_secrets(text: str) -> str:
    """Removes logins and queries from URLs. The query of a signed URL is a token."""
    return _QUERY.sub("", _LOGIN_IN_URL.sub("", text))
