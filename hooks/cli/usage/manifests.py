"""The help and options of `manifests`."""

from argparse import ArgumentParser
from pathlib import Path

from hooks.cli.usage.options import BOTH, OPERATORS, add_kind_groups

EXAMPLES = """
%(prog)s --to operators      # all parts; then: helm install aruba operators/helm/aruba-cloud-operator ...
%(prog)s crds --operator component | kubectl apply --server-side -f -
%(prog)s schemas --to .      # JSON Schemas for editors and kubeconform, in ./schemas
%(prog)s examples --operator aruba > first-steps.yaml
%(prog)s flux-policy --namespace operators | kubectl apply -f -
"""
FLUX_POLICY_PART = "flux-policy"
IMAGE_PART = "image"
"""The part with all that the Containerfile needs. It builds the wheel, so this includes all other parts."""


def add_arguments(parser: ArgumentParser) -> None:
    help_text = (
        "the part to print or write. `schemas` are the JSON Schemas of all kinds of both operators, and need --to. "
        "`controllers` includes RBAC. `image` is the build context of the "
        "container images. `flux-policy` is the NetworkPolicy that admits the Component operator to Flux's "
        "source controller (default with --to: all)"
    )
    parts = ("crds", "schemas", "controllers", "charts", "examples", IMAGE_PART, FLUX_POLICY_PART)
    parser.add_argument("part", nargs="?", choices=parts, help=help_text)
    help_text = "operator whose files to use (default: %(default)s)"
    parser.add_argument("--operator", choices=(*OPERATORS, BOTH), default=BOTH, help=help_text)
    add_kind_groups(parser)
    help_text = "write the files to this directory, with the same layout as a checkout"
    parser.add_argument("--to", type=Path, metavar="DIR", help=help_text)
    parser.add_argument("--force", action="store_true", help="overwrite files that differ")
    help_text = "for flux-policy: namespace of the Component operator (default: component-system)"
    parser.add_argument("-n", "--namespace", help=help_text)
    help_text = "for flux-policy: namespace of Flux's source controller (default: flux-system)"
    parser.add_argument("--flux-namespace", metavar="NAMESPACE", help=help_text)
