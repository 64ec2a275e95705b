"""The help and options of `tree`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import NAME_FORMS, add_output, add_scope

EXAMPLES = """
%(prog)s -A
%(prog)s shop -o json
%(prog)s vpc/main -n shop
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument(
        "names", nargs="*", metavar="OBJECT", help=f"show only this object and what is below it: {NAME_FORMS}"
    )
    add_scope(parser)
    add_output(parser)
