"""Keeps the abbreviations of a command's options valid when the command gets more options."""

from argparse import ArgumentParser
from typing import Any


def keep_abbreviations(parser: ArgumentParser) -> None:
    """Makes an abbreviation prefer the options that the parser has now to those that are added later.

    Otherwise a script with `--d` for `--diff` would fail once `--devel` exists. argparse has no public way to do this.
    """
    earlier, find_all = tuple(parser._actions), parser._get_option_tuples  # noqa: SLF001 - see above

    def find(option_string: str) -> list[Any]:
        matches = find_all(option_string)
        return [match for match in matches if match[0] in earlier] or matches

    parser._get_option_tuples = find  # type: ignore[method-assign]  # noqa: SLF001 - see above
