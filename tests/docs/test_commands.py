"""Every command in the manual exists with its options, also on the pages whose steps no test follows."""

import re
from argparse import ArgumentParser
from functools import cache
from pathlib import Path

from hooks.cli.usage import COMMANDS, add_usage
from tests.support.pages import REPO_ROOT
from tools.docs.commands import PROGRAMS

ROOT = Path(__file__).parents[2]
COMMAND_LINE = re.compile(
    r"(?:^|`)(?:kubectl aruba|kubectl component|aruba-hooks) ([a-z][a-z-]*)([^`|#;&\n]*)", re.MULTILINE
)
OPTION = re.compile(r"(?<=\s)--?[a-zA-Z][\w-]*")


@cache
def options_of(command):
    parser = ArgumentParser()
    add_usage(command, parser)
    return set(re.findall(r"--?[a-zA-Z][\w-]*", parser.format_help()))


def find_mistakes(text):
    for command, rest in COMMAND_LINE.findall(text.replace("\\\n", " ")):
        if command not in COMMANDS:
            yield command
        else:
            yield from (f"{command} {option}" for option in OPTION.findall(rest) if option not in options_of(command))


def test_the_commands_and_options_in_the_manual_exist():
    pages = [ROOT / "README.md", *(ROOT / "docs").rglob("*.md")]
    mistakes = [f"{page.name}: {found}" for page in pages for found in find_mistakes(page.read_text(encoding="utf-8"))]
    assert mistakes == []


def test_the_manual_has_one_name_for_each_command():
    named = re.compile(r"(kubectl aruba|kubectl component|aruba-hooks) ([a-z][a-z-]*)")
    pages = [ROOT / "README.md", *(ROOT / "docs").rglob("*.md")]
    others = [
        f"{page.name}: {program} {command}"
        for page in pages
        for program, command in named.findall(page.read_text(encoding="utf-8"))
        if program != PROGRAMS.get(command, program)
    ]
    assert others == []


def test_an_unknown_command_or_option_is_found():
    text = "Run `kubectl aruba wyh`.\n\nkubectl component resume myapp \\\n  --with-source --now | head -1\n"
    assert list(find_mistakes(text)) == ["wyh", "resume --now"]


def test_repeating_a_helm_command_of_the_guides_keeps_the_image_of_an_upgrade():
    for page in (REPO_ROOT / "docs").rglob("*.md"):
        text = page.read_text().replace("\\\n", "")
        upgrades = re.findall(r"helm upgrade .*helm/(?:aruba-cloud|component)-operator .*", text)
        assert [line for line in upgrades if "reuse-values" not in line] == [], page
        assert not re.search(r"(?m)^image:\n(  .*\n)*  (tag|digest):", text), page
