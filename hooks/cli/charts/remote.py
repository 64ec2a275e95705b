"""Decides whether the arguments of `deploy` name a chart to download."""

import os
import re
from argparse import Namespace

from hooks.cli.charts.pull import CHART_URL, LOGIN_IN_URL, RemoteChart
from hooks.cli.objects.object_client import CommandError
from hooks.component.render.fault import BadInput

_ANY_VERSION = ">0.0.0-0"
"""Helm's range for --devel."""
_REPOSITORY_AND_CHART = re.compile(r"[\w-][\w.@+-]*/[\w-][\w.+-]*")
_FILE_SUFFIXES = (".yaml", ".yml", ".json", ".tgz", ".gz")


def find_remote_chart(args: Namespace) -> RemoteChart | None:
    """Returns the chart to download, or None for a local path. Raises `BadInput` or `CommandError`."""
    source, repo = args.source, args.repo
    if any(LOGIN_IN_URL.search(url) for url in (source, repo or "")):
        raise CommandError(
            "a URL must not contain a login, because other users can see the arguments of a command: remove it",
            RemoteChart(source, repo, plain_http=args.plain_http).advise_login(),
        )
    if repo and (not CHART_URL.match(repo) or CHART_URL.match(source)):
        raise BadInput("--repo needs a URL that begins with https://, http:// or oci://, and a chart's name as SOURCE")
    if repo and repo.startswith("oci://"):
        source, repo = f"{repo.rstrip('/')}/{source}", None
    is_archive = source.lower().startswith(("http://", "https://"))
    if args.version and is_archive:
        raise BadInput("--version does not apply to the URL of an archive. For a Helm repository, use CHART --repo URL")
    is_named = _REPOSITORY_AND_CHART.fullmatch(source) and not os.path.lexists(source)
    # Without --version, a missing file, or a path in an existing folder, is more likely a typing error than a chart.
    is_like_path = source.lower().endswith(_FILE_SUFFIXES) or os.path.lexists(source.partition("/")[0])
    if repo or CHART_URL.match(source) or (is_named and (args.version or not is_like_path)):
        return RemoteChart(
            source, repo, args.version or (_ANY_VERSION if args.devel and not is_archive else None), args.plain_http
        )
    if args.version or args.plain_http:
        raise BadInput(
            f"--version and --plain-http do not apply to the local path {source}: remove them, or add --repo"
        )
    return None
