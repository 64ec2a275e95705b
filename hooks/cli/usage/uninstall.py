"""The help and options of `uninstall`."""

from argparse import ArgumentParser

from hooks.cli.usage.install import add_installation_options

EXAMPLES = """
%(prog)s
%(prog)s --operator component
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_installation_options(parser, "operators to uninstall (default: both)")
