"""The help and options of `demo`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import BOTH, add_operator

EXAMPLES = """
%(prog)s
%(prog)s --operator component
%(prog)s --platform
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_operator(parser, BOTH)
    scenario = parser.add_mutually_exclusive_group()
    help_text = "use both operators to create a cluster and a database, and to deploy an application there"
    scenario.add_argument("--platform", action="store_true", help=help_text)
    help_text = "speed of the simulated cloud: fast, realistic, or a YAML file (default: fast)"
    parser.add_argument("--timings", default="fast", help=help_text)
    scenario.add_argument(
        "--tenants",
        choices=("vault",),
        help="run the example with two tenants (Aruba accounts), whose API keys are in a real OpenBao server",
    )
    parser.add_argument(
        "--seed",
        type=int,
        help="random seed that determines the order of the manifests and the simulated IDs (default: random)",
    )
