"""The help and options of `simulator`."""

from argparse import ArgumentParser
from pathlib import Path

EXAMPLES = """
%(prog)s --port 8900 --timings realistic
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("--port", type=int, default=0, metavar="P", help="port to listen on (default: a free port)")
    parser.add_argument(
        "--timings", default="fast", metavar="T", help="speed: fast, realistic, or a YAML file (default: fast)"
    )
    parser.add_argument("--seed", type=int, default=0, metavar="N", help="seed for all IDs and tokens (default: 0)")
    parser.add_argument("--ready-file", type=Path, metavar="F", help="write the addresses to this JSON file at startup")
