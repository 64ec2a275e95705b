"""The help and options of `release`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import add_kubeconfig

EXAMPLES = """
%(prog)s vpc shop-net -n shop --yes
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_kubeconfig(parser)
    parser.add_argument("kind", metavar="KIND", nargs="?", help="a kind, written as in kubectl")
    parser.add_argument("objects", metavar="NAME", nargs="*", help="an object, as NAME or NS/NAME")
    parser.add_argument(
        "--all", action="store_true", help="release all objects of KIND, or of all kinds if it is omitted"
    )
    help_text = "namespace of the objects (default: the context's namespace, or all namespaces with --all)"
    parser.add_argument("-n", "--namespace", default="", help=help_text)
    parser.add_argument("--yes", action="store_true", help="change the objects; without it, only show the changes")
    parser.add_argument(
        "--force", action="store_true", help="release objects even if a running operator would add the finalizers again"
    )
