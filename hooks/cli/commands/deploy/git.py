"""Deploys from a Git repository, through a GitRepository that Flux's source controller fetches."""

import re
from argparse import Namespace
from urllib.parse import urlsplit

from hooks.cli.bundles.bundle import Bundle
from hooks.cli.bundles.writes import collection_path
from hooks.cli.components.deployed import GIT_REPOSITORY
from hooks.cli.components.fetching import SourceState, fetch_state
from hooks.cli.connection.cluster import CommandClient
from hooks.common.advice import Message
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.component.render.fault import BadInput
from hooks.component.render.files import resolve_path

INTERVAL = "1m"
_REFS = ("branch", "tag", "commit")
_GIT_URL = re.compile(r"(ssh://|git@).*|https?://.*\.git/?")


def is_git(args: Namespace) -> bool:
    return bool(_GIT_URL.fullmatch(args.source)) or any(getattr(args, name) for name in (*_REFS, "path", "git_secret"))


def build_git_bundle(args: Namespace, values: Raw, extra_spec: Raw) -> Bundle:
    """Builds the GitRepository and the Component. Raises `BadInput`, which never quotes the URL."""
    ref = {name: getattr(args, name) for name in _REFS if getattr(args, name)}
    _check_url(args.source)
    if not ref:
        raise BadInput("a Git repository needs --branch, --tag or --commit")
    if args.repo or args.version or args.plain_http or args.no_secret_files:
        raise BadInput("--repo, --version, --plain-http and --no-secret-files do not apply to a Git repository")
    if args.diff:
        raise BadInput(
            f"--diff cannot fetch a Git repository. Replace it with -o yaml, and pipe the output to: {args.program} "
            "plan -f - --files CHECKOUT"
        )
    if (path := resolve_path("", (args.path or "").strip("/"))) is None:
        raise BadInput("--path is outside the repository: specify a folder inside it")
    secret = {"secretRef": {"name": args.git_secret}} if args.git_secret else {}
    spec = {
        "sourceRef": {"fluxGitRepository": {"name": args.name}},
        "path": path,
        "skipTemplates": not args.templates,
        **extra_spec,
        "values": values,
    }
    component, summary = {name: spec[name] for name in spec if spec[name]}, " ".join(*ref.items())
    git = {"url": args.source, "ref": ref, "interval": INTERVAL, **secret}
    return Bundle(args.name, {}, component, f"{summary} of {args.source}", {}, {}, git)


def _check_url(text: str) -> None:
    try:
        url = urlsplit(text)
    except ValueError:
        url = None
    if url is None or url.scheme not in ("http", "https", "ssh") or not url.hostname:
        raise BadInput(
            "--branch, --tag, --commit, --path and --git-secret need the URL of a Git repository, such as "
            "https://HOST/PATH or ssh://git@HOST/PATH"
        )
    if url.password or (url.username and url.scheme != "ssh") or url.query:
        raise BadInput("the URL must not contain credentials or a query: store them in a Secret, and pass --git-secret")


async def read_fetched(cluster: CommandClient, namespace: str, name: str) -> SourceState:
    """Returns the digest that Flux has fetched since the last run asked for it, or why there is none."""
    try:
        live = await cluster.get_path(f"{collection_path(GIT_REPOSITORY, namespace)}/{name}")
    except RequestFailed as error:
        return SourceState(message=Message(error.failure.text))
    source = f"GitRepository {namespace}/{name}"
    if live is None:
        return SourceState(message=Message(f"{source} was deleted"), failed=True)
    return fetch_state(live)
