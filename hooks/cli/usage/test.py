"""The help and options of `test`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import COMPONENT_NAME_FORMS, add_scope, add_timeout

EXAMPLES = """
%(prog)s shop
%(prog)s shop --tail 20
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("names", nargs="+", metavar="COMPONENT", help=f"the Component, as {COMPONENT_NAME_FORMS}")
    add_scope(parser)
    parser.add_argument("--tail", type=int, default=200, metavar="N", help="lines of each log to print (default: 200)")
    add_timeout(parser)
