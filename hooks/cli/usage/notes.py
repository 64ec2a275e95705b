"""The help and options of `notes`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import COMPONENT_NAME_FORMS, add_scope

EXAMPLES = """
%(prog)s shop
%(prog)s shop -n team
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("names", nargs="+", metavar="COMPONENT", help=f"the Component, as {COMPONENT_NAME_FORMS}")
    add_scope(parser)
