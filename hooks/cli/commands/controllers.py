"""`controllers`: prints Metacontroller's controllers for webhooks that use TLS or authenticate their callers.

They replace those in metacontroller/, which call a Service inside the cluster by plain HTTP.
"""

import sys
from argparse import Namespace
from pathlib import Path
from urllib.parse import quote, urlsplit

from hooks.cli.installation.operators import CHARTS, import_operator_module
from hooks.cli.output.formatting import report_failure
from hooks.cli.usage.controllers import TOKEN_KEY
from hooks.common.http.tls import authority_context
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import read_file
from hooks.common.parsing.text import read_pem
from hooks.manifests import all_controllers, metacontroller_secrets
from hooks.manifests.controllers import RESYNC_PERIOD, SecretLocation, WebhookAuth
from hooks.manifests.yaml_writer import render_manifest


def run(args: Namespace) -> int:
    """Prints the manifests. Returns 2, with one line on stderr, for invalid arguments."""
    manifests = import_operator_module(args.operator, "manifests")
    default_url = manifests.names().base_url
    base_url = (args.base_url or default_url).rstrip("/")
    try:
        ca = _read_certificates(args.ca_file) if args.ca_file else ""
    except InvalidFileError as error:
        return report_failure("controllers", f"--ca-file {args.ca_file}: expected certificates in PEM: {error}")
    if problem := _validate_arguments(args, base_url, default_url):
        return report_failure("controllers", problem)
    bearer = args.bearer_secret and SecretLocation(*args.bearer_secret)
    bearer = bearer and bearer._replace(key=bearer.key or TOKEN_KEY)
    client = args.client_secret and SecretLocation(*args.client_secret)
    auth = WebhookAuth(ca, bearer, client, quote(args.edition, safe=""))
    names = manifests.names(base_url, args.kind_groups) if args.kind_groups else manifests.names(base_url)
    items = all_controllers(names, resync_period=args.resync_period or RESYNC_PERIOD, auth=auth)
    if bearer or args.client_secret:
        items.append(metacontroller_secrets(names))
    sys.stdout.write(render_manifest(manifests.BANNER, items))
    return 0


def _validate_arguments(args: Namespace, base_url: str, default_url: str) -> str:
    if args.kind_groups and not CHARTS[args.operator].has_kind_groups:
        return "--kind-groups is only for --operator aruba"
    parts = urlsplit(base_url)
    if parts.scheme not in ("http", "https") or not parts.hostname or parts.query or parts.fragment:
        return f"--base-url {base_url!r}: expected a URL such as {default_url}"
    if (args.ca_file or args.client_secret) and parts.scheme != "https":
        return "--ca-file and --client-secret need TLS: pass a --base-url that begins with https"
    return ""


def _read_certificates(file: Path) -> str:
    text = read_pem(read_file(file))
    try:
        authority_context(text)
    except ValueError:
        raise InvalidFileError("the file has no certificate, or a damaged certificate") from None
    return text
