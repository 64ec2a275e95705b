"""The help and options of `history`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import COMPONENT_NAME_FORMS, add_output, add_scope

EXAMPLES = """
%(prog)s shop
%(prog)s shop -n team -o json
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("names", nargs="+", metavar="COMPONENT", help=f"the Component, as {COMPONENT_NAME_FORMS}")
    add_scope(parser)
    add_output(parser)
