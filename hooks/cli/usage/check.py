"""The help and the options of `check`."""

from argparse import ArgumentParser
from pathlib import Path

from hooks.cli.usage.options import add_download_charts
from hooks.cli.usage.render import add_cluster_facts

EXAMPLES = """
%(prog)s .
%(prog)s . -o github                  # annotations for a pull request
%(prog)s . -o yaml > objects.yaml     # all rendered objects, for a scanner or a diff
%(prog)s envs/prod/shop.yaml          # only what concerns this file
%(prog)s clusters/eu clusters/us      # each folder is one cluster
%(prog)s envs/prod -f stand-ins.yaml  # with objects that exist elsewhere
"""


def add_arguments(parser: ArgumentParser) -> None:
    help_text = "folder with the manifests of one cluster, or a single file to check (default: .)"
    parser.add_argument("paths", nargs="*", type=Path, default=[Path()], metavar="PATH", help=help_text)
    help_text = "top folder of the repository (default: the nearest folder in which the paths of the Components exist)"
    parser.add_argument("--files", type=Path, metavar="DIR", help=help_text)
    help_text = (
        "file with objects that the manifests need but the repository does not contain, such as CRDs, Secrets, a "
        "Project, or what `lookup` should find; repeatable"
    )
    parser.add_argument("-f", "--filename", action="append", default=[], metavar="FILE", help=help_text)
    help_text = "namespace for objects that have none (default: %(default)s)"
    parser.add_argument("-n", "--namespace", default="default", help=help_text)
    help_text = "output format. `yaml` prints the rendered objects, and the findings to stderr (default: %(default)s)"
    parser.add_argument("-o", "--output", choices=("text", "json", "github", "yaml"), default="text", help=help_text)
    help_text = (
        "accept regions, flavors, images and engines that are missing from the operator's built-in list, for "
        "example because they are new"
    )
    parser.add_argument("--allow-unlisted", action="store_true", help=help_text)
    add_download_charts(parser)
    add_cluster_facts(parser)
