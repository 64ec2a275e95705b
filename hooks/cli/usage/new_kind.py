"""The help and options of `new-kind`."""

from argparse import ArgumentParser
from pathlib import Path

EXAMPLES = """
%(prog)s VPNTunnel --short aruvpn
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("name", metavar="NAME", help="name of the kind, such as LoadBalancer")
    parser.add_argument("--plural", help="plural for kubectl (default: derived from NAME)")
    parser.add_argument("--short", help="short name for kubectl (default: the initials of NAME)")
    parser.add_argument("--root", type=Path, default=Path(), help="root of the checkout (default: current directory)")
