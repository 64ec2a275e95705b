"""Downloads a chart with Helm's own library, and with the logins of `helm registry login` and `helm repo add`."""

import json
import os
import re
import sys
from functools import partial
from pathlib import Path
from subprocess import TimeoutExpired, run
from tempfile import TemporaryDirectory
from typing import NamedTuple

from hooks.cli.charts import remedies
from hooks.cli.charts.repositories import HelmRepository, find_by_url, read_repositories
from hooks.cli.objects.object_client import CommandError
from hooks.common.advice import Advice, Message
from hooks.common.text import one_line
from hooks.component.archive import MAX_PACKED_BYTES
from hooks.component.render.fault import BadInput

PULL_TIMEOUT = 120
"""Seconds, as in Helm."""
PULL_MEMORY = 2048
"""MiB. An index needs about 20 times its size, so this is close to the 100 MiB that Helm 4.3 allows."""
CHART_URL = re.compile(r"(?i)(https?|oci)://")
LOGIN_IN_URL = re.compile(r"(?<=://)[^/\s]*@")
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

    def advise_pull(self) -> Advice:
        options = (("--repo", self.repo_url), ("--version", self.version))
        words = (self.chart_ref, *(word for option in options if option[1] for word in option))
        flags = ("--plain-http",) * self.plain_http
        return remedies.PULL_CHART.advise(chart=(*(_without_secrets(word or "") for word in words), *flags))

    def advise_login(self, known: HelmRepository | None = None) -> Advice:
        """Helm asks for the password. `known` is the repository that Helm already has for this chart."""
        url = _without_secrets(self.repo_url or self.chart_ref.rpartition("/")[0])
        scheme, _, rest = url.partition("://")
        host = rest.partition("/")[0]
        if scheme == "oci":
            return remedies.LOG_IN_TO_REGISTRY.advise(host=host, flags=("--plain-http",) * self.plain_http)
        known = known or HelmRepository()
        name, user = known.name or host.partition(":")[0], known.username
        kept = (  # the command replaces the whole entry
            *("--ca-file", known.caFile) * bool(known.caFile),
            *("--insecure-skip-tls-verify",) * known.insecure_skip_tls_verify,
            *("--pass-credentials",) * known.pass_credentials_all,
        )
        url = _without_secrets(known.url) or url
        if not user:
            return remedies.NAME_USER_OF_REPOSITORY.advise(url=url)
        return remedies.LOG_IN_TO_REPOSITORY.advise(name=name, url=url, user=user, flags=kept)


def pull_chart(chart: RemoteChart, plain_http_option: str = "--plain-http") -> bytes:
    """Returns the archive of the chart; of a larger one, just enough for `unpack` to refuse it."""
    command = [sys.executable, "-P", "-X", "utf8", str(Path(__file__).with_name("pull_process.py"))]
    pull = chart.advise_pull()
    chart, repository = _find_repository(chart)
    if repository.certFile:
        cause = f"the repository {repository.name} needs a client certificate, which this command does not support"
        raise CommandError(cause, pull)
    access = repository.model_dump(include={"username", "password", "pass_credentials_all", "insecure_skip_tls_verify"})
    options = chart._asdict() | access | {"memory_limit": PULL_MEMORY}
    environ = {**os.environ, **({"SSL_CERT_FILE": repository.caFile} if repository.caFile else {})}
    start = partial(run, command, capture_output=True, encoding="utf-8", env=environ, timeout=PULL_TIMEOUT, check=False)
    with TemporaryDirectory() as folder:
        try:
            done = start(input=json.dumps(options | {"destination": folder}))
        except TimeoutExpired:
            raise CommandError(f"cannot download {chart} within {PULL_TIMEOUT} s", pull) from None
        archive = next(Path(folder).iterdir(), None)
        if done.returncode or archive is None:
            failure = _read_failure(done.stdout)
            cause = failure.get("error") or done.stderr.strip().rpartition("\n")[2] or f"exit code {done.returncode}"
            if chart.repo_url and failure.get("address", "").startswith("oci://"):  # the index points to a registry
                chart = chart._replace(chart_ref=failure["address"], repo_url=None)
            raise CommandError(_explain(chart, repository, one_line(_without_secrets(cause), 600), plain_http_option))
        with archive.open("rb") as file:
            return file.read(MAX_PACKED_BYTES + 1)


def _read_failure(output: str) -> dict[str, str]:
    """Returns what the process reports in its last line. If it has crashed, there is no such line."""
    try:
        return dict(json.loads(output.strip().rpartition("\n")[2]))
    except (ValueError, TypeError):
        return {}


def _find_repository(chart: RemoteChart) -> tuple[RemoteChart, HelmRepository]:
    """Returns the chart with the URL of its repository in place of a name, and Helm's settings for that URL."""
    if chart.chart_ref.startswith("oci://"):
        return chart, HelmRepository()
    repositories, url = read_repositories(os.environ), chart.repo_url or chart.chart_ref
    if CHART_URL.match(url):
        found = find_by_url(repositories, url) or HelmRepository()
    else:
        name, _, chart_name = chart.chart_ref.partition("/")
        named = [entry for entry in repositories if entry.name == name]
        if not named:
            raise BadInput(
                f"{chart.chart_ref} is not a local path, and Helm has no repository {name}: correct the path, add the "
                "repository to Helm, or use CHART --repo URL"
            )
        chart, found = chart._replace(chart_ref=chart_name, repo_url=named[0].url), named[0]
    return chart, found


def _explain(chart: RemoteChart, repository: HelmRepository, cause: str, plain_http_option: str) -> Message:
    """Adds the next step to Helm's error."""
    text, is_oci = f"cannot download {chart}: {cause.rstrip('.')}", chart.chart_ref.startswith("oci://")
    if _REFUSED_LOGIN.search(cause):
        return Message(f"{text}. The login is missing or wrong, or has no access", (chart.advise_login(repository),))
    if "HTTP response to HTTPS client" in cause:
        advice = "The server has no TLS: " + (f"add {plain_http_option}" if is_oci else "use http://")
    elif "too large to read" in cause:
        advice = "Check the address, or download the chart with Helm and pass its file"
    elif _MISSING.search(cause):
        advice = "Check the chart's name and version"
    else:
        advice = "Check the address, and try again"
    return Message(f"{text}. {advice}")


def _without_secrets(text: str) -> str:
    """Removes logins and queries from URLs. The query of a signed URL is a token."""
    return _QUERY.sub("", LOGIN_IN_URL.sub("", text))
