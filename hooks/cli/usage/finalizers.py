"""The help and options of `finalizers`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import add_kubeconfig

EXAMPLES = """
%(prog)s                                  # list the Components and Blueprints that have one
%(prog)s --remove
%(prog)s vpc shop-net -n shop             # show the changes to a cloud object
%(prog)s vpc shop-net -n shop --remove    # make them
%(prog)s --cloud --remove
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_kubeconfig(parser)
    actions = parser.add_mutually_exclusive_group()
    help_text = "replace the finalizers of Components and Blueprints with those of SAP's operator"
    actions.add_argument("--hand-back", action="store_true", help=help_text)
    actions.add_argument("--remove", action="store_true", help="remove the listed finalizers")
    cloud = parser.add_argument_group("cloud objects, instead of all Components and Blueprints")
    cloud.add_argument("kind", metavar="KIND", nargs="?", help="a kind, written as in kubectl")
    cloud.add_argument("objects", metavar="NAME", nargs="*", help="an object, as NAME or NS/NAME")
    cloud.add_argument(
        "--cloud",
        dest="all",
        action="store_true",
        help="select all objects of KIND, or all cloud objects if you omit KIND",
    )
    help_text = "namespace (default: the context's namespace, or all namespaces with --cloud)"
    cloud.add_argument("-n", "--namespace", default="", help=help_text)
    cloud.add_argument(
        "--force", action="store_true", help="continue even if a running operator would add the finalizers again"
    )
