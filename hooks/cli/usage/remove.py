"""The help and options of `remove`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import COMPONENT_NAME_FORMS, add_kubeconfig, add_timeout

EXAMPLES = """
%(prog)s web --dry-run        # only list what would be deleted and kept
%(prog)s web
%(prog)s shop -n shop --delete-data
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("names", nargs="+", metavar="COMPONENT", help=f"the Component, as {COMPONENT_NAME_FORMS}")
    parser.add_argument("--dry-run", action="store_true", help="only list what would be deleted and kept")
    help_text = (
        "continue even if objects with data, such as PersistentVolumeClaims, are deleted; protected objects are kept"
    )
    parser.add_argument("--delete-data", action="store_true", help=help_text)
    parser.add_argument("-n", "--namespace", default="", help="namespace (default: the context's namespace)")
    add_kubeconfig(parser)
    add_timeout(parser)
    parser.set_defaults(all_namespaces=False)
