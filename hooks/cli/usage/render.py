"""The help and options of `render`."""

import re
from argparse import ArgumentParser, ArgumentTypeError
from pathlib import Path

EXAMPLES = """
%(prog)s -f component.yaml --files chart/
%(prog)s -f component.yaml --files chart/ --revision 2    # as an upgrade
kubectl component deploy web ./chart --set replicas=2 -o yaml | %(prog)s -f -
"""
KUBE_VERSION = "v1.36.0"


def add_arguments(parser: ArgumentParser) -> None:
    help_text = (
        "YAML file with the Component, its Secrets, its Blueprint, and any objects that the template function "
        "`lookup` should find; - reads stdin; repeatable"
    )
    parser.add_argument("-f", "--filename", action="append", required=True, metavar="FILE", help=help_text)
    parser.add_argument(
        "--files", type=Path, metavar="DIR", help="folder to use as the source (default: the Blueprint)"
    )
    add_cluster_facts(parser)
    help_text = "revision to render; a number above 1 renders an upgrade (default: 1)"
    parser.add_argument("--revision", type=_parse_revision, default=1, metavar="N", help=help_text)


def add_cluster_facts(parser: ArgumentParser) -> None:
    """Adds the options for what templates would learn from a cluster."""
    parser.add_argument(
        "--kube-version",
        type=_parse_kube_version,
        default=KUBE_VERSION,
        metavar="VERSION",
        help="Kubernetes version that templates see (default: %(default)s)",
    )
    parser.add_argument(
        "--api-versions",
        type=_parse_api_versions,
        action="extend",
        default=[],
        metavar="GROUP/VERSION[/KIND],...",
        help="API versions that templates see in addition to the built-in kinds; repeatable",
    )


def _parse_kube_version(text: str) -> str:
    match = re.fullmatch(r"v?(\d+\.\d+)(\.\d+(?:[-+][\w.+-]+)?)?", text)
    if match is None:
        raise ArgumentTypeError(f"{text!r} is not a valid version: use a version such as {KUBE_VERSION}")
    return f"v{match[1]}{match[2] or '.0'}"


def _parse_api_versions(text: str) -> list[str]:
    for name in text.split(","):
        if not re.fullmatch(r"(?:[a-z0-9.-]+/)?v[a-z0-9]+(?:/[A-Z][A-Za-z0-9]*)?", name):
            raise ArgumentTypeError(f"{name!r} is not a valid API version: use example.com/v1 or example.com/v1/Kind")
    return text.split(",")


def _parse_revision(text: str) -> int:
    if not re.fullmatch(r"[1-9]\d{0,8}", text):
        raise ArgumentTypeError(f"{text!r} is not a valid revision: use a positive integer")
    return int(text)
