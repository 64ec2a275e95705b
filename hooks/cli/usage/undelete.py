"""The help and options of `undelete`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import NAME_FORMS, add_scope, add_timeout

EXAMPLES = """
%(prog)s component/shop
%(prog)s blockstorage/web1-data
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("names", nargs="+", metavar="OBJECT", help=f"an object, as {NAME_FORMS}")
    add_timeout(parser)
    add_scope(parser)
