"""The help and options of `deploy`."""

import os
import re
from argparse import ArgumentParser, ArgumentTypeError, BooleanOptionalAction
from typing import get_args

from hooks.cli.usage.helm_options import add_helm_options
from hooks.cli.usage.options import add_kubeconfig, add_value_options
from hooks.common.times import parse_duration
from hooks.component.model.names import OBJECT_NAME, Profile

EXAMPLES = """
%(prog)s web ./chart --values production.yaml --set image.tag=1.4
%(prog)s web ./chart --values production.yaml --diff    # preview the changes
%(prog)s web ./chart --reuse-values --set image.tag=1.5
%(prog)s web oci://registry.example.com/charts/web --version 1.4.0
%(prog)s web example/web                                # after `helm repo add example URL`
%(prog)s api ./overlays/prod --substitute DOMAIN=example.com
%(prog)s shop https://example.com/shop.git --branch main --path production --profile recommended-v1
%(prog)s web ./chart --auto-rollback --ready-within 2m
%(prog)s web web-1.4.0.tgz -o yaml > web.yaml
"""
DEFAULT_REVISIONS = 5


def add_arguments(parser: ArgumentParser) -> None:
    help_text = "name of the Component; also used as the release name and as the name of its source"
    parser.add_argument("name", type=_parse_name, metavar="COMPONENT", help=help_text)
    help_text = (
        "the path of a chart (a folder or a .tgz file), a kustomization or plain manifests; a published chart as "
        "oci://HOST/PATH, REPO/CHART or the URL of its archive; or the URL of a Git repository"
    )
    parser.add_argument("source", metavar="SOURCE", help=help_text)
    add_value_options(parser)
    help_text = (
        "render the files as Go templates (default: only if SOURCE is a chart or contains a .component-config.yaml)"
    )
    parser.add_argument("--templates", action=BooleanOptionalAction, help=help_text)
    help_text = "store sensitive files in the Blueprint object like all other files, and not in a Secret"
    parser.add_argument("--no-secret-files", action="store_true", help=help_text)
    parser.add_argument("--service-account", metavar="NAME", help="apply the objects as this ServiceAccount")
    add_history_options(parser)
    help_text = "time for the objects to become ready (spec.timeout, default: 10m); remembered for later runs"
    parser.add_argument("--ready-within", type=parse_duration, metavar="DURATION", help=help_text)
    preview = parser.add_mutually_exclusive_group()
    preview.add_argument("--diff", action="store_true", help="show what would change, and apply nothing")
    preview.add_argument("-o", "--output", choices=("yaml",), help="print the manifests instead of applying them")
    help_text = "namespace of the Component (default: the context's namespace)"
    parser.add_argument("-n", "--namespace", type=_parse_name, help=help_text)
    add_kubeconfig(parser)
    help_text = (
        "how long to wait for the result; 0s does not wait (default: 5m, or with automatic rollback, long enough "
        "for the upgrade and its rollback)"
    )
    parser.add_argument("--timeout", type=parse_duration, help=help_text)
    add_remote_options(parser)
    add_git_options(parser)
    help_text = (
        "wait until Rollouts, routes and other common custom objects are healthy (spec.bundledHealthChecks); "
        "remembered for later runs"
    )
    parser.add_argument("--health-checks", action="store_true", help=help_text)
    add_more_value_options(parser)
    help_text = "replace ${NAME} in the objects (spec.postBuild.substitute); repeatable; remembered for later runs"
    parser.add_argument(
        "--substitute", action="append", default=[], type=_parse_variable, metavar="NAME=VALUE", help=help_text
    )
    parser.add_argument("--devel", action="store_true", help="without --version, also consider a chart's pre-releases")
    parser.add_argument("--create-namespace", action="store_true", help="create the namespace if it does not exist")
    parser.add_argument("--hide-notes", action="store_true", help="do not print the chart's notes")
    add_reuse_options(parser)
    add_helm_options(parser)
    help_text = (
        "select the recommended behaviour, such as a question before data is deleted (spec.profile); "
        "remembered for later runs"
    )
    parser.add_argument("--profile", choices=get_args(Profile), help=help_text)


def add_reuse_options(parser: ArgumentParser) -> None:
    group = parser.add_argument_group("values of the last run (by default, each run replaces them)")
    help_text = (
        "keep the values of the last run, and merge in the values of this run; the defaults come from the new chart"
    )
    group.add_argument("--reuse-values", "--reset-then-reuse-values", action="store_true", help=help_text)
    group.add_argument(
        "--reset-values", action="store_true", help="replace the values of the last run, even with --reuse-values"
    )
    help_text = (
        "delete the objects with data, such as PersistentVolumeClaims, that the manifests no longer have; without this "
        "option, with --timeout 0, or if the Component's policy requires an answer, the data waits for `confirm`"
    )
    group.add_argument("--delete-data", action="store_true", help=help_text)


def add_git_options(parser: ArgumentParser) -> None:
    group = parser.add_argument_group("Git repositories (they need Flux's source controller)")
    refs = group.add_mutually_exclusive_group()
    refs.add_argument("--branch", help="deploy this branch, and follow its new commits")
    refs.add_argument("--tag", help="deploy this tag")
    refs.add_argument("--commit", metavar="SHA", help="deploy this commit")
    group.add_argument("--path", help="folder in the repository (default: its root)")
    help_text = "Secret with the credentials, in Flux's format; remembered for later runs with the same URL"
    group.add_argument("--git-secret", metavar="NAME", help=help_text)


def add_history_options(parser: ArgumentParser) -> None:
    help_text = (
        f"keep N revisions, including the running one, up to 10 (default for a new Component: {DEFAULT_REVISIONS}); "
        "remembered for later runs"
    )
    parser.add_argument("--history", type=int, choices=range(11), metavar="N", help=help_text)
    help_text = "roll back a failed upgrade automatically (default: no); remembered for later runs"
    parser.add_argument("--auto-rollback", action=BooleanOptionalAction, help=help_text)


def add_remote_options(parser: ArgumentParser) -> None:
    group = parser.add_argument_group("published charts (they use Helm's logins)")
    group.add_argument("--version", help="version of the chart, or a range such as 6.x (default: the newest)")
    group.add_argument(
        "--repo", metavar="URL", help="URL of a Helm repository; SOURCE is then the name of a chart in that repository"
    )
    group.add_argument("--plain-http", action="store_true", help="reach an OCI registry without TLS")


def add_more_value_options(parser: ArgumentParser) -> None:
    for flag, metavar, text in (
        ("--set-json", "KEY=JSON", "like --set, but each value is JSON; also takes a whole JSON object"),
        ("--set-literal", "KEY=VALUE", "set one string, in which commas and backslashes have no meaning"),
    ):
        parser.add_argument(flag, action="append", default=[], metavar=metavar, help=f"{text}; repeatable")


def _parse_name(text: str) -> str:
    if not OBJECT_NAME.fullmatch(text) or re.search(r"\.[-.]|-\.", text):
        raise ArgumentTypeError(f"{text!r} is not a valid name: use lowercase letters, digits and hyphens")
    return text


def _parse_variable(text: str) -> tuple[str, str]:
    """Reads the argument as UTF-8, whatever the locale is. An error does not quote it, because it may be secret."""
    try:
        name, separator, value = os.fsencode(text).decode().partition("=")
    except UnicodeError:
        raise ArgumentTypeError("it is not valid UTF-8") from None
    if not separator or not re.fullmatch(r"\w+", name):
        raise ArgumentTypeError("expected NAME=VALUE, with only letters, digits and _ in the name")
    return name, value
