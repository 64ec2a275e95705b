"""The help and options of `serve`."""

from argparse import ArgumentParser
from pathlib import Path

from hooks.cli.usage.options import add_operator, add_settings, whole_number

EXAMPLES = """
%(prog)s --config-dir config/ --secret-dir secret/ --kubeconfig ~/.kube/config
"""
COMPONENT_FLAGS = ("events-address", "default-service-account")
"""Settings that SAP's operator has as flags. Each flag acts like the environment variable of its setting."""


def add_arguments(parser: ArgumentParser) -> None:
    add_operator(parser)
    parse_port = whole_number(0, 65_535)
    parser.add_argument("--host", default="127.0.0.1", help="address to listen on (default: 127.0.0.1)")
    help_text = "port of the webhooks; 0 picks a free port (default: 8080)"
    parser.add_argument("--port", type=parse_port, default=8080, help=help_text)
    help_text = "additional port that serves only /metrics and the health endpoints"
    parser.add_argument("--metrics-port", type=parse_port, help=help_text)
    parser.add_argument("--tls-dir", type=Path, help="serve with TLS, using tls.crt and tls.key in this directory")
    parser.add_argument("--client-ca-file", type=Path, help="accept only callers with a certificate from this CA")
    add_settings(parser)
    parser.add_argument("--kubeconfig", type=Path, help="kubeconfig file; needed only outside a cluster")
    for key in COMPONENT_FLAGS:
        help_text = f"value of the Component operator's setting {key}; a settings file takes precedence"
        parser.add_argument(f"--{key}", dest=key, help=help_text)
