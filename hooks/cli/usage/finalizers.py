"""The help and options of `finalizers`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import add_kubeconfig

EXAMPLES = """
%(prog)s
%(prog)s --remove
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_kubeconfig(parser)
    actions = parser.add_mutually_exclusive_group()
    actions.add_argument("--hand-back", action="store_true", help="replace the finalizers with those of SAP's operator")
    actions.add_argument("--remove", action="store_true", help="remove the finalizers, and keep all dependents")
