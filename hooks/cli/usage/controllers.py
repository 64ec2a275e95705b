"""The help and options of `controllers`."""

from argparse import ArgumentParser, ArgumentTypeError
from pathlib import Path

from hooks.cli.usage.options import add_kind_groups, add_operator, whole_number

EXAMPLES = """
%(prog)s --base-url https://hooks.example.com --ca-file ca.crt | kubectl apply -f -
"""
TOKEN_KEY = "token"  # noqa: S105 - the key's name


def add_arguments(parser: ArgumentParser) -> None:
    add_operator(parser)
    add_kind_groups(parser)
    parser.add_argument("--base-url", help="URL of the webhooks (default: the URL of their Service)")
    parser.add_argument("--ca-file", type=Path, help="PEM file of the CA that signed the webhooks' certificate")
    help_text = f"Secret with the token that Metacontroller sends (default key: {TOKEN_KEY})"
    parser.add_argument("--bearer-secret", type=_parse_secret_key, metavar="NAMESPACE/NAME[:KEY]", help=help_text)
    help_text = "Secret with Metacontroller's client certificate (tls.crt and tls.key)"
    parser.add_argument("--client-secret", type=_parse_secret_key, metavar="NAMESPACE/NAME", help=help_text)
    help_text = "an arbitrary string; change it to make Metacontroller reload the Secrets"
    parser.add_argument("--edition", default="", help=help_text)
    help_text = "seconds between resyncs (default: 300)"
    parser.add_argument("--resync-period", type=whole_number(1, 86_400), help=help_text)


def _parse_secret_key(text: str) -> tuple[str, str, str]:
    path, _, key = text.partition(":")
    namespace, _, name = path.partition("/")
    if not namespace or not name or "/" in name:
        raise ArgumentTypeError(f"{text!r}: expected NAMESPACE/NAME")
    return namespace, name, key
