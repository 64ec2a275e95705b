"""The help and options of `local`."""

from argparse import ArgumentParser
from pathlib import Path

from hooks.cli.usage.options import BOTH, OPERATORS

EXAMPLES = """
%(prog)s
%(prog)s --live
%(prog)s --example shop
%(prog)s --repository .
"""


def add_arguments(parser: ArgumentParser) -> None:
    operator_help = (
        "operator to run (default: both, or aruba if the package lacks the extra `component`). With --state-dir, "
        "the default is aruba unless you also pass --repository or --example"
    )
    parser.add_argument("--operator", choices=(*OPERATORS, BOTH), help=operator_help)
    source = parser.add_mutually_exclusive_group()
    repository_help = (
        "serve this folder as the content of every GitRepository, whatever its URL and ref. Saving a file acts as a "
        "commit, unless Git ignores it"
    )
    source.add_argument("--repository", type=Path, metavar="DIR", help=repository_help)
    example_help = (
        "copy an example application, a shop, to this folder if the folder is missing or empty. Then serve the "
        "folder as --repository does"
    )
    source.add_argument("--example", type=Path, metavar="DIR", help=example_help)
    state_help = (
        "directory to which the files kubeconfig, env and endpoints.json are written (default: "
        "~/.local/state/aruba-hooks/local). The default directory also contains the log"
    )
    parser.add_argument("--state-dir", type=Path, help=state_help)
    timings_help = "speed of the simulated cloud: fast, realistic, or a YAML file (default: fast)"
    parser.add_argument("--timings", default="fast", help=timings_help)
    parser.add_argument("--seed", type=int, default=0, help="seed for the IDs in the simulated cloud (default: 0)")
    kubernetes_help = "Kubernetes API to use: builtin, or the kubeconfig of an empty test cluster (default: builtin)"
    parser.add_argument("--kubernetes", default="builtin", help=kubernetes_help)
    kaas_help = (
        "cluster that stands in for each managed Kubernetes cluster (KaaS) of the simulated cloud: builtin, or the "
        "kubeconfig of a test cluster (default: builtin)"
    )
    parser.add_argument("--kaas", default="builtin", help=kaas_help)
    parser.add_argument(
        "--metacontroller",
        choices=("builtin", "external"),
        default="builtin",
        help="Metacontroller to use (default: builtin). With external, run this command, apply Metacontroller's CRDs "
        "with the kubeconfig, and then start Metacontroller",
    )
    parser.add_argument(
        "--ready-file",
        type=Path,
        help="write the addresses of the local servers to this JSON file once all of them respond",
    )
    parser.add_argument(
        "--live",
        action="store_true",
        help="serve the dashboard, print each change of an object's phase, and write the log to a file",
    )
