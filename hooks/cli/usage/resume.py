"""The help and options of `resume`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import add_selection, add_with_source

EXAMPLES = """
%(prog)s component/shop
%(prog)s --all -n shop
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_selection(parser)
    add_with_source(parser)
