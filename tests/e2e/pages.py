"""Follows a documentation page: writes every file and runs every command that it shows.

A test names the commands that cannot run here, such as those for a public registry, and what to do instead.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from types import MappingProxyType

from tests.e2e.install_environment import AdminShell
from tests.support.pages import check_output, steps

Replacements = Mapping[str, Callable[[str], Awaitable[str]]]
"""For a part of a command's text, the function that runs in its place and returns the output."""


async def follow_page(
    env: AdminShell,
    page: str,
    sections: list[str],
    instead: Replacements = MappingProxyType({}),
    edit: Callable[[str, str], str] = lambda _name, text: text,
) -> str:
    """Runs everything in these sections of a page (see `Step.is_under`), and returns the output.

    `instead` has replacements for commands, and `edit` gets the name and text of each file and returns the text to
    write. Fails if a section has no commands, if a command does not print what the page shows, or if a command in
    `instead` is no longer on the page.
    """
    printed, replaced = [], set()
    for section in sections:
        for step in steps(page, section):
            if step.file:
                env.write(step.file, edit(step.file, step.text))
                continue
            matches = [part for part in instead if part in step.text]
            replaced |= set(matches)
            output = await instead[matches[0]](step.text) if matches else await env.sh(step.text)
            if not matches:
                check_output(step, output)
            printed.append(f"$ {step.text}\n{output}")
    assert replaced == set(instead), f"{page} no longer says {set(instead) - replaced}"
    return "\n".join(printed)


async def skip_command(_command: str) -> str:
    return ""
