"""The help and options of `why`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import NAME_FORMS, add_output, add_scope

EXAMPLES = """
%(prog)s shop
%(prog)s component/shop -o json
%(prog)s subnet/front -n shop
%(prog)s cloudserver/web --show-requests
%(prog)s deployment/web -n shop
%(prog)s namespace/shop
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("names", nargs="+", metavar="OBJECT", help=f"an object, as {NAME_FORMS}")
    add_scope(parser)
    add_output(parser)
    parser.add_argument(
        "--show-requests",
        action="store_true",
        help="also print what the cloud returns for a cloud object, and what the operator would send next. This needs "
        "the API key in the environment, as plan does. It sends nothing, and hides confidential values",
    )
