"""The help and options of `dashboard`."""

import os
from argparse import ArgumentParser

from hooks.cli.usage.options import add_kubeconfig

EXAMPLES = """
%(prog)s
%(prog)s --context production -n shop --port 8090
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_kubeconfig(parser)
    parser.add_argument("-n", "--namespace", default="", help="show only this namespace (default: all)")
    parser.add_argument("--port", type=int, default=0, help="port on 127.0.0.1 (default: a free one)")
    help_text = "admin URL of a simulated cloud whose API calls are shown (default: $SIMULATOR_ADMIN)"
    parser.add_argument("--simulator", metavar="URL", default=os.environ.get("SIMULATOR_ADMIN", ""), help=help_text)
