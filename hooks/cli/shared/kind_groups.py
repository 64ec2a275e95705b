"""The option `--kind-groups` of the commands that print manifests."""

from __future__ import annotations

from argparse import ArgumentParser, ArgumentTypeError


def add_kind_groups(parser: ArgumentParser) -> None:
    def parse(text: str) -> tuple[str, ...]:
        from hooks.aruba.model.groups import parse_groups  # noqa: PLC0415 - only the chosen operator is imported

        try:
            return parse_groups(text)
        except ValueError as error:
            raise ArgumentTypeError(f"{text!r}: {error}") from None

    help_text = "also print these groups of Aruba kinds, such as databases,containers"
    parser.add_argument("--kind-groups", type=parse, default=(), metavar="GROUPS", help=help_text)
