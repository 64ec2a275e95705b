"""The options that several commands share."""

from argparse import ArgumentParser, ArgumentTypeError
from collections.abc import Callable
from pathlib import Path

from hooks.common.times import parse_duration

NAME_FORMS = "NAME, KIND/NAME or KIND NAME"
COMPONENT_NAME_FORMS = "NAME, component/NAME or component NAME"
OPERATORS = ("aruba", "component")
DEFAULT_OPERATOR = OPERATORS[0]
DEFAULT_TIMEOUT = "2m"
BOTH = "both"
"""The two operators in one cluster."""


def add_kubeconfig(parser: ArgumentParser) -> None:
    """Adds --kubeconfig, --context and --local. `hooks.__main__` turns the last one into variables."""
    default = (
        "$KUBECONFIG, then ~/.kube/config, then the pod's service account or the cluster that the command `local` runs"
    )
    parser.add_argument("--kubeconfig", type=Path, help=f"kubeconfig file (default: {default})")
    parser.add_argument("--context", default="", help="context of the kubeconfig (default: its current context)")
    parser.add_argument(
        "--local", action="store_true", help="use the cluster that the command `local` runs on this machine"
    )


def add_scope(parser: ArgumentParser) -> None:
    """Adds the options that choose the cluster and the namespace."""
    add_kubeconfig(parser)
    parser.add_argument("-n", "--namespace", default="", help="namespace (default: the context's namespace)")
    parser.add_argument("-A", "--all-namespaces", action="store_true", help="look in all namespaces")
    help_text = "user to impersonate, such as system:serviceaccount:NAMESPACE:deployer"
    parser.add_argument("--as", dest="as_user", default="", metavar="USER", help=help_text)


def add_settings(parser: ArgumentParser) -> None:
    parser.add_argument(
        "--config-dir",
        type=Path,
        help="directory with the operator's settings, one file per key, as in a mounted ConfigMap",
    )
    parser.add_argument(
        "--secret-dir",
        type=Path,
        help="directory with secret settings such as the API key, one file per key, as in a mounted Secret",
    )


def add_output(parser: ArgumentParser) -> None:
    help_text = "output format (default: text)"
    parser.add_argument("-o", "--output", choices=("text", "json"), default="text", help=help_text)


def add_timeout(parser: ArgumentParser, computed_default: str = "") -> None:
    """With `computed_default`, the default is None, and that text describes what the command uses instead."""

    def duration(text: str) -> float:
        return parse_duration(text).total_seconds()

    default, help_text = None if computed_default else DEFAULT_TIMEOUT, "time to wait for the operator"
    help_text += f" (default: {computed_default or DEFAULT_TIMEOUT})"
    parser.add_argument("--timeout", type=duration, default=default, help=help_text)


def add_selection(parser: ArgumentParser, computed_timeout: str = "") -> None:
    """Adds the arguments of the commands that send a request to the operator."""
    selection = parser.add_mutually_exclusive_group(required=True)
    selection.add_argument("names", nargs="*", default=[], metavar="OBJECT", help=f"an object, as {NAME_FORMS}")
    help_text = "select all cloud objects in the namespace; `kubectl component` selects all Components instead"
    selection.add_argument("--all", action="store_true", help=help_text)
    parser.add_argument("--no-wait", action="store_true", help="do not wait for the operator")
    add_timeout(parser, computed_timeout)
    add_scope(parser)


def add_with_source(parser: ArgumentParser) -> None:
    parser.add_argument("--with-source", action="store_true", help="make Flux fetch the source of a Component first")


def add_operator(parser: ArgumentParser, *extra: str) -> None:
    help_text = "operator to use (default: %(default)s)"
    parser.add_argument("--operator", choices=(*OPERATORS, *extra), default=DEFAULT_OPERATOR, help=help_text)


def add_kind_groups(parser: ArgumentParser) -> None:
    def parse(text: str) -> tuple[str, ...]:
        from hooks.aruba.model.groups import parse_groups  # noqa: PLC0415 - only the chosen operator is imported

        try:
            return parse_groups(text)
        except ValueError as error:
            raise ArgumentTypeError(f"{text!r}: {error}") from None

    help_text = "also include these optional groups of cloud kinds, such as databases,containers"
    parser.add_argument("--kind-groups", type=parse, default=(), metavar="GROUPS", help=help_text)


def add_value_options(parser: ArgumentParser) -> None:
    for flags, metavar, text in (
        (("-f", "--values"), "FILE", "read values from a YAML file, or from stdin with -"),
        (("--set",), "KEY=VALUE", "set values as in Helm: a.b=1,c[0]=x,d={y,z}"),
        (("--set-string",), "KEY=VALUE", "like --set, but each value is a string"),
        (("--set-file",), "KEY=FILE", "like --set, but each value is read from a file"),
    ):
        parser.add_argument(*flags, action="append", default=[], metavar=metavar, help=f"{text}; repeatable")


def whole_number(minimum: int, maximum: int) -> Callable[[str], int]:
    """Returns an argparse type for whole numbers within bounds. argparse turns its ValueError into a message."""

    def number(text: str) -> int:
        if not minimum <= int(text) <= maximum:
            raise ValueError(text)
        return int(text)

    return number


def add_download_charts(parser: ArgumentParser) -> None:
    help_text = "download the charts of HelmCharts and OCIRepositories, with Helm's logins on this machine"
    parser.add_argument("--download-charts", action="store_true", help=help_text)
