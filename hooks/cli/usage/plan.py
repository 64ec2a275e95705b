"""The help and options of `plan`."""

from argparse import ArgumentParser
from pathlib import Path

from hooks.cli.usage.options import add_download_charts, add_kubeconfig, add_settings

EXAMPLES = """
%(prog)s .                               # what would a merge of this checkout do?
%(prog)s . -o markdown                   # a comment for a pull request
%(prog)s . --download-charts             # with the diff of a new chart version
%(prog)s -f shop.yaml
%(prog)s -f shop.yaml --delete           # what would deleting these objects delete?
%(prog)s -f shop/ --prune                # also show what a prune would delete
%(prog)s -k overlays/prod --context prod
"""
USAGE_ERROR = 1
"""The exit code for invalid arguments. It is not 2, which a pipeline would mistake for a plan with changes."""


def add_arguments(parser: ArgumentParser) -> None:
    help_text = "checkout with the manifests of one cluster, as for `check`; use it instead of -f or -k"
    parser.add_argument("folder", nargs="?", type=Path, metavar="FOLDER", help=help_text)
    help_text = "a file or directory with manifests, or - for stdin"
    parser.add_argument("-f", "--filename", action="append", default=[], metavar="FILE", help=help_text)
    parser.add_argument("-R", "--recursive", action="store_true", help="read the directories of -f recursively")
    parser.add_argument("-k", "--kustomize", metavar="DIR", help="a directory with a kustomization")
    help_text = "namespace for objects that have none (default: the context's namespace)"
    parser.add_argument("-n", "--namespace", default="", help=help_text)
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--delete", action="store_true", help="plan `kubectl delete` instead of `kubectl apply`")
    help_text = (
        "also plan the deletion of cloud objects that are missing from the files, in the Namespaces that the files use"
    )
    mode.add_argument("--prune", action="store_true", help=help_text)
    parser.add_argument("-l", "--selector", default="", metavar="KEY=VALUE", help="prune only objects with this label")
    help_text = "output format (default: text)"
    parser.add_argument("-o", "--output", choices=("text", "json", "markdown"), default="text", help=help_text)
    parser.add_argument("--detailed-exitcode", action="store_true", help="exit with 2 if the plan has changes")
    help_text = (
        "folder to use as the source of the Components. If you also pass FOLDER, this is the top folder of the "
        "repository"
    )
    parser.add_argument("--files", type=Path, metavar="DIR", help=help_text)
    add_download_charts(parser)
    add_kubeconfig(parser)
    add_settings(parser)
