"""The help and options of `suspend`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import add_selection

EXAMPLES = """
%(prog)s component/shop
%(prog)s --all -n shop
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_selection(parser)
