"""The help and options of `import`."""

from argparse import ArgumentParser
from pathlib import Path

from hooks.cli.usage.options import add_kubeconfig, add_settings

EXAMPLES = """
%(prog)s --flux --all-namespaces --output components/
%(prog)s --flux -f clusters/production
%(prog)s --helm -n shop > imported.yaml
%(prog)s --list
%(prog)s --project 66a10244f62b99c686572a9f -n shop --output imported/
%(prog)s --project 66a10244f62b99c686572a9f --resource elasticip/spare-ip
"""
STDOUT = "-"


def add_arguments(parser: ArgumentParser) -> None:
    mode = parser.add_mutually_exclusive_group(required=True)
    mode.add_argument("--flux", action="store_true", help="write Components for Kustomizations and HelmReleases")
    mode.add_argument("--helm", action="store_true", help="write Components for Helm releases")
    mode.add_argument("--list", action="store_true", help="list the projects in the cloud with their IDs")
    mode.add_argument("--project", metavar="ID", help="ID of the project in the cloud")
    help_text = (
        "import only this object (NAME or KIND/NAME). A cloud resource can also be given by ID, and is "
        "imported with the resources that it refers to; repeatable"
    )
    parser.add_argument("--resource", action="append", default=[], help=help_text)
    help_text = (
        "namespace of the objects (default: the context's namespace). If the cluster already has a Project object "
        "for --project, the default is that object's namespace"
    )
    parser.add_argument("-n", "--namespace", help=help_text)
    parser.add_argument("-A", "--all-namespaces", action="store_true", help="import from all namespaces")
    help_text = (
        "with --flux, read Flux's objects from this file or from this folder with one cluster's manifests, "
        "whatever their namespace; repeatable"
    )
    parser.add_argument("-f", "--filename", action="append", default=[], metavar="PATH", help=help_text)
    help_text = (
        "repository with the folders that the Kustomizations apply (default: the Git checkout that contains "
        "the path of -f, or else the current directory)"
    )
    parser.add_argument("--files", type=Path, metavar="DIR", help=help_text)
    help_text = (
        "tenant (Aruba account) to write to spec.tenant (default: the tenant of the Project object, if the cluster "
        "already has that object)"
    )
    parser.add_argument("--tenant", default="", help=help_text)
    add_kubeconfig(parser)
    parser.add_argument("--no-cluster", action="store_true", help="do not check the cluster for existing objects")
    help_text = (
        "also adopt cloud resources that the operator created from another cluster; use this only if that cluster "
        "no longer exists"
    )
    parser.add_argument("--take-over", action="store_true", help=help_text)
    help_text = "write one file per object to this directory (default: print to stdout)"
    parser.add_argument("--output", default=STDOUT, metavar="DIR", help=help_text)
    parser.add_argument("--force", action="store_true", help="overwrite existing files")
    add_settings(parser)
    help_text = (
        "with --helm, the release's chart, in a form that `deploy` accepts as SOURCE (default: the copy that "
        "Helm has stored with the release, or else a chart from Helm's repositories)"
    )
    parser.add_argument("--chart", help=help_text)
    parser.add_argument("--plain-http", action="store_true", help="reach the chart's OCI registry without TLS")
