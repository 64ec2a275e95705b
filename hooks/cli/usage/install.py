"""The help and options of `install`."""

import re
from argparse import ArgumentParser, ArgumentTypeError

from hooks.cli.usage.options import BOTH, OPERATORS, add_kubeconfig, add_value_options
from hooks.common.times import parse_duration

EXAMPLES = """
%(prog)s --registry registry.example/team
%(prog)s --strict --dry-run
%(prog)s --image-tag build-2
%(prog)s --operator component --restrict-to shop --restrict-to blog
%(prog)s --operator aruba --client-id-file client-id --client-secret-file client-secret
%(prog)s --databases-in shop-dev --databases-in shop-prod
%(prog)s --set aruba.enableGroups.containers=true
%(prog)s --registry registry.example/team --export > operators.yaml
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_installation_options(
        parser,
        "operators to install (default: the operators that are already installed, or both in a first installation)",
    )
    help_text = (
        "location of the images, such as registry.example/team (default: the location from the last run, or else "
        "the location in the charts)"
    )
    parser.add_argument("--registry", type=_parse_registry, default="", help=help_text)
    help_text = (
        "let the roles `edit` and `admin` write Components, which run as the ServiceAccount deployer by default, and "
        "cannot use other clusters or depend on other Namespaces. Upgrades keep this option"
    )
    parser.add_argument("--strict", action="store_true", help=help_text)
    help_text = (
        "allow Components only in this Namespace. They get the permissions of the Namespace's administrators, "
        "and are separated from other Namespaces; repeatable"
    )
    parser.add_argument(
        "--restrict-to", type=_parse_namespace, action="append", default=[], metavar="NAMESPACE", help=help_text
    )
    help_text = (
        "enable the kinds for databases and backups, create this Namespace if it is missing, and let the Aruba "
        "operator read all its Secrets; repeatable, and kept in upgrades"
    )
    parser.add_argument(
        "--databases-in", type=_parse_namespace, action="append", default=[], metavar="NAMESPACE", help=help_text
    )
    for part, name in (("id", "ID"), ("secret", "secret")):
        help_text = f"file with the API key's client {name} (default: $ARUBA_CLIENT_{part.upper()}, or a prompt)"
        parser.add_argument(f"--client-{part}-file", metavar="FILE", help=help_text)
    add_value_options(parser)
    help_text = "overwrite the chart's fields that somebody has changed in the cluster"
    parser.add_argument("--force-conflicts", action="store_true", help=help_text)
    instead = parser.add_mutually_exclusive_group()
    help_text = (
        "only run the checks, show which images, protections and permissions would change, and list all existing "
        "objects that prevent the change"
    )
    instead.add_argument("--dry-run", action="store_true", help=help_text)
    help_text = "print the manifests for a GitOps tool, and do not contact a cluster; Secrets are left out"
    instead.add_argument("--export", action="store_true", help=help_text)
    help_text = "how long to wait for the Pods of each operator (default: %(default)s)"
    parser.add_argument("--timeout", type=parse_duration, default="10m", help=help_text)
    help_text = (
        "tag of the images. Give each build its own tag, because a node does not pull a tag that it already has "
        "(default: the tag from the last run, or else the version)"
    )
    parser.add_argument("--image-tag", type=_parse_image_tag, metavar="TAG", help=help_text)
    help_text = (
        "ask before any data is deleted, also if you delete it by hand. Without this option, the operators ask only "
        "if a removed manifest may be the cause. The command confirm answers. Upgrades keep this option"
    )
    parser.add_argument("--confirm-deletion", action="store_true", help=help_text)


def add_installation_options(parser: ArgumentParser, operator_help: str) -> None:
    """Adds the options that `install` and `uninstall` share."""
    parser.add_argument("--operator", choices=(*OPERATORS, BOTH), help=operator_help)
    help_text = (
        "namespace of the operators (default: the namespace in which they are already installed, or else "
        "aruba-system and component-system)"
    )
    parser.add_argument("-n", "--namespace", type=_parse_namespace, help=help_text)
    add_kubeconfig(parser)


def _parse_image_tag(text: str) -> str:
    if not re.fullmatch(r"\w[\w.-]{0,127}", text, re.ASCII):
        raise ArgumentTypeError(f"{text!r} is not the tag of an image, such as build-2")
    return text


def _parse_registry(text: str) -> str:
    if text and not re.fullmatch(r"[A-Za-z0-9][-.A-Za-z0-9]*(:\d+)?(/[a-z0-9][-._a-z0-9]*)*/?", text):
        raise ArgumentTypeError(
            "give a host and an optional path, such as registry.example/team, without a scheme or tag"
        )
    return text


def _parse_namespace(text: str) -> str:
    if not re.fullmatch(r"[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?", text):
        raise ArgumentTypeError(f"{text!r} is not a valid Namespace: use lower-case letters, digits and hyphens")
    return text
