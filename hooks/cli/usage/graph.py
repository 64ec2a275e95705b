"""The help and options of `graph`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import add_scope

EXAMPLES = """
%(prog)s -n shop
%(prog)s -A --format dot | dot -Tsvg > aruba.svg
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_scope(parser)
    help_text = "output format (default: mermaid)"
    parser.add_argument("--format", choices=("mermaid", "dot"), default="mermaid", help=help_text)
