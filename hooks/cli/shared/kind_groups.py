"""The option `--kind-groups` of the commands that print manifests."""

from __future__ import annotations

from argparse import ArgumentParser, ArgumentTypeError

from hooks.aruba.model.groups import GROUPS, parse_groups


def add_kind_groups(parser: ArgumentParser) -> None:
    def groups(text: str) -> tuple[str, ...]:
        try:
            return parse_groups(text)
        except ValueError as fault:
            raise ArgumentTypeError(f"{text!r}: {fault}") from None

    about = f"also print these groups of Aruba kinds, such as {','.join(GROUPS)}"
    parser.add_argument("--kind-groups", type=groups, default=(), metavar="GROUPS", help=about)
