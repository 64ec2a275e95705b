"""The help and options of `doctor`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import OPERATORS, add_kubeconfig, add_output

EXAMPLES = """
%(prog)s
%(prog)s --context prod --operator aruba -o json
%(prog)s --back-to older-checkout
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_kubeconfig(parser)
    parser.add_argument("--operator", choices=OPERATORS, help="operator to check (default: all that are installed)")
    help_text = "namespace of the operator (default: taken from the webhook URLs, or else the standard namespace)"
    parser.add_argument("-n", "--namespace", default="", help=help_text)
    help_text = (
        "before a downgrade, only check whether the older operator can read the existing objects and keeps all "
        "restrictions; PATH is a checkout of the older version, or its CRDs"
    )
    parser.add_argument("--back-to", metavar="PATH", help=help_text)
    add_output(parser)
