"""The help and options of `generate`."""

from argparse import ArgumentParser
from pathlib import Path

EXAMPLES = """
%(prog)s
%(prog)s --check
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("--check", action="store_true", help="only print the files that differ; exit with 1 if any")
    parser.add_argument("--root", type=Path, default=Path(), help="root of the checkout (default: current directory)")
