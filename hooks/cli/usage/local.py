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
    operator_help = "operator to run (default: all that are installed, or aruba with --state-dir)"
    parser.add_argument("--operator", choices=(*OPERATORS, BOTH), help=operator_help)
    source = parser.add_mutually_exclusive_group()
    repository_help = (
        "serve this folder as the content of every GitRepository, whatever its URL and ref. Saving a file acts as a "
        "commit, unless the .gitignore at the top of the folder lists it"
    )
    source.add_argument("--repository", type=Path, metavar="DIR", help=repository_help)
    example_help = "copy the example shop to this folder unless it is there, and serve it as --repository does"
    source.add_argument("--example", type=Path, metavar="DIR", help=example_help)
    state_help = (
        "directory for kubeconfig, env and endpoints.json (default: ~/.local/state/aruba-hooks/local, which also "
        "gets the log)"
    )
    parser.add_argument("--state-dir", type=Path, help=state_help)
    timings_help = "speed of the simulated cloud: fast, realistic, or a YAML file (default: fast)"
    parser.add_argument("--timings", default="fast", help=timings_help)
    parser.add_argument("--seed", type=int, default=0, help="seed for the IDs in the simulated cloud (default: 0)")
    kubernetes_help = "Kubernetes API to use: builtin, or the kubeconfig of an empty test cluster (default: builtin)"
    parser.add_argument("--kubernetes", default="builtin", help=kubernetes_help)
    kaas_help = "cluster behind each simulated KaaS: builtin, or the kubeconfig of a test cluster (default: builtin)"
    parser.add_argument("--kaas", default="builtin", help=kaas_help)
    parser.add_argument(
        "--metacontroller",
        choices=("builtin", "external"),
        default="builtin",
        help="Metacontroller to use (default: builtin). With external, run this command, apply Metacontroller's CRDs "
        "with the kubeconfig, and then start Metacontroller",
    )
    parser.add_argument("--ready-file", type=Path, help="write all addresses to this JSON file once they respond")
    parser.add_argument(
        "--live", action="store_true", help="serve the live page, print phase changes, and write the log to a file"
    )
