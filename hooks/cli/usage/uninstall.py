"""The help and options of `uninstall`."""

from argparse import ArgumentParser

from hooks.cli.usage.install import add_installation_options

EXAMPLES = """
%(prog)s
%(prog)s --dry-run
%(prog)s --operator component --yes
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_installation_options(parser, "operators to uninstall (default: both)")
    parser.add_argument("--dry-run", action="store_true", help="only show what would be removed and kept")
    parser.add_argument("--yes", action="store_true", help="do not ask for confirmation")
