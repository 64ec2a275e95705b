"""The reference of the commands. Each page begins with the command's help; the text after it is edited in place."""

from __future__ import annotations

from argparse import SUPPRESS, Action, ArgumentParser
from pathlib import Path
from textwrap import fill

from hooks.cli.usage import COMMAND_GROUPS, COMMANDS, HIDDEN_COMMANDS, usage_of
from hooks.cli.usage.options import add_output, add_scope, add_settings, add_timeout

INDEX = "reference/commands.md"
COMMON = "reference/commands/common-options.md"
END = "<!-- Generated-above -->\n"
PROGRAMS = {
    **dict.fromkeys(("deploy", "remove", "history", "notes", "rollback", "test", "render"), "kubectl component"),
    **dict.fromkeys(COMMAND_GROUPS["try it on this machine"], "aruba-hooks"),
    **dict.fromkeys(("install", "uninstall", "manifests", "doctor", "probe", "completion"), "aruba-hooks"),
    **dict.fromkeys(HIDDEN_COMMANDS, "aruba-hooks"),
    "download": "kubectl aruba",
}
"""The name under which the manual shows a command. The other commands take the plugin of their object's operator."""
_WIDTH, _COLUMN = 92, 28


def command_pages(docs: Path) -> dict[str, str]:
    """Returns the pages by their paths below docs/. The text that follows `END` in each page is kept."""
    heads = {
        INDEX: _index(),
        COMMON: _common_options(),
        **{f"reference/commands/{name}.md": _help(name) for name in COMMANDS if name not in HIDDEN_COMMANDS},
    }
    return {path: f"{head}\n{END}{_written_part(docs / path)}" for path, head in heads.items()}


def _written_part(page: Path) -> str:
    text = page.read_text("utf-8") if page.exists() else END
    if END not in text:
        raise ValueError(f"{page} lacks the line that ends its generated part: {END}")
    return text.partition(END)[2]


def _index() -> str:
    lines = (
        f"- **{title.capitalize()}:** {', '.join(f'[`{name}`](commands/{name}.md)' for name in names)}\n"
        for title, names in COMMAND_GROUPS.items()
    )
    return (
        "# Commands\n\n`kubectl aruba`, `kubectl component` and `aruba-hooks` run the same commands, with\n"
        f"[common options](commands/common-options.md).\n\n{''.join(lines)}"
    )


def _common_actions() -> list[Action]:
    parser = ArgumentParser(add_help=False)
    for add in (add_scope, add_output, add_timeout, add_settings):
        add(parser)
    return _shown(parser)


def _common_options() -> str:
    return f"# Common options\n\n{_format_arguments(_common_actions(), {})}\n"


def _help(name: str) -> str:
    program, summary = f"{PROGRAMS.get(name, 'kubectl aruba')} {name}", COMMANDS[name]
    usage_of(name).add_arguments(parser := ArgumentParser(add_help=False))
    shared = {(action.dest, action.help) for action in _common_actions()}
    own = [action for action in _shown(parser) if (action.dest, action.help) not in shared]
    common = [action.option_strings[0] for action in _shown(parser) if action not in own]
    groups = parser._action_groups[2:]  # noqa: SLF001 - those after argparse's own two
    titles = {action: str(group.title) for group in groups for action in group._group_actions}  # noqa: SLF001
    synopsis = [program, *(_format_positional(action) for action in own if not action.option_strings)]
    synopsis += [
        f"{action.option_strings[0]} {action.metavar}" for action in own if action.option_strings and action.required
    ]
    synopsis += ["[options]"] * any(action.option_strings for action in _shown(parser))
    parts = [
        f"# {name}",
        f"{summary[0].upper()}{summary[1:]}.",
        f"```text\n{' '.join(synopsis)}\n```",
        "## Examples",
        f"```bash\n{usage_of(name).EXAMPLES.strip() % {'prog': program}}\n```",
        "## Options",
        _format_arguments(own, titles) if own else "",
        f"[Common options](common-options.md): {', '.join(f'`{flag}`' for flag in common)}" if common else "",
    ]
    return "\n\n".join(filter(None, parts)) + "\n"


def _shown(parser: ArgumentParser) -> list[Action]:
    actions = (action for action in parser._actions if action.help != SUPPRESS)  # noqa: SLF001 - there is no public list
    return sorted(actions, key=lambda action: bool(action.option_strings))


def _value_name(action: Action) -> str:
    return str(action.metavar or "|".join(action.choices or ()) or action.dest.upper())


def _format_positional(action: Action) -> str:
    forms: dict[object, str] = {"?": "[{}]", "*": "[{}...]", "+": "{}..." if action.metavar == "OBJECT" else "{}"}
    return forms.get(action.nargs, "{}").format(_value_name(action))


def _format_arguments(actions: list[Action], titles: dict[Action, str]) -> str:
    """Returns a block with the arguments, of which those in a group follow its title."""
    groups = {title: [item for item in actions if titles.get(item, "") == title] for title in ("", *titles.values())}
    blocks = ([f"{title}:"] * bool(title) + [*map(_format_argument, items)] for title, items in groups.items() if items)
    return "```text\n" + "\n\n".join(map("\n".join, blocks)) + "\n```"


def _format_argument(action: Action) -> str:
    term = f"{', '.join(action.option_strings)} {_value_name(action) if action.nargs != 0 else ''}".strip()
    indent = " " * _COLUMN
    text = fill(
        str(action.help) % vars(action), _WIDTH, initial_indent=indent, subsequent_indent=indent, break_on_hyphens=False
    )
    return term + (text[len(term) :] if len(term) < _COLUMN - 1 else f"\n{text}")
