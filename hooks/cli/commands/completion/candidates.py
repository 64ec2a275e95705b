"""Decides what the last word of a command line can become. The metavar of an argument says which names it takes."""

import gc
import os
import re
import signal
from argparse import SUPPRESS, Action, ArgumentError, ArgumentParser, Namespace
from collections.abc import Iterable, Sequence
from contextlib import suppress
from select import select
from typing import NoReturn

from hooks.cli.commands.completion.query import NameQuery

TIME_LIMIT = 2.0
"""Seconds for a lookup, including the start of its process."""
_PLAIN_WORD = re.compile(r"[\w@%+=:,./-]+")
"""Only such candidates are offered, because a shell may insert them without quotes."""
_KIND_BY_METAVAR = {"OBJECT": "", "COMPONENT": "component", "BACKUP": "dbaasbackup"}
"""The kind that a bare name has."""


class _QuietParser(ArgumentParser):
    def error(self, message: str) -> NoReturn:
        raise ArgumentError(None, message)


def print_candidates(candidates: Iterable[str] | None, word: str, *, for_kubectl: bool) -> None:
    """Prints the candidates that begin with the word. None means that the shell should offer files."""
    flag, value = _split_option(word)
    for candidate in candidates or ():
        if candidate.startswith(value) and _PLAIN_WORD.fullmatch(candidate):
            print(f"{flag}={candidate}" if flag and not for_kubectl else candidate)
    if for_kubectl:
        print(":0" if candidates is None else ":4")  # Cobra's directives: with files, and without them


def find_candidates(parser: ArgumentParser, words: Sequence[str], default_kind: str) -> list[str] | None:
    """Returns the candidates for the last of the words that follow the command, or None for files."""
    actions = parser._actions  # noqa: SLF001 - argparse has no public list
    *earlier, word = words
    flag, word = _split_option(word)
    previous = flag or "".join(earlier[-1:])
    action = next((item for item in actions if previous in item.option_strings and item.nargs != 0), None)
    if flag and action is None:
        return None
    if action is None and word.startswith("-"):
        return [option for item in actions if item.help != SUPPRESS for option in item.option_strings]
    try:
        options, arguments = _parse_leniently(actions, earlier)
    except ArgumentError:
        return []
    if (action := action or _next_positional(actions, len(arguments))) is None:
        return []
    if action.choices is not None:
        return [str(choice) for choice in action.choices]
    scope = {name: value for name in NameQuery._fields[4:] if (value := getattr(options, name, None))}
    metavar = str(action.metavar or action.dest.upper())
    if metavar in _KIND_BY_METAVAR:
        return look_up(
            NameQuery("OBJECT", word, _KIND_BY_METAVAR[metavar] or default_kind, "".join(arguments[:1]), **scope)
        )
    if action.dest == "objects":  # the names after a KIND
        return look_up(NameQuery("OBJECT", word, arguments[0], **scope))
    return look_up(NameQuery(metavar, **scope)) if metavar in ("CONTEXT", "NAMESPACE", "KIND") else None


def look_up(query: NameQuery) -> list[str]:
    """Runs `lookup` in a process without a terminal, so that nothing can print an error, ask, or outlast the limit.

    A fork saves the start of a second interpreter. It is safe, because no thread or network library is loaded yet.
    """
    reader, writer = os.pipe()
    child = os.fork()
    if child == 0:
        try:
            _write_names(query, writer)
        finally:
            os._exit(0)
    os.close(writer)
    names = None
    with suppress(KeyboardInterrupt), os.fdopen(reader, errors="replace", encoding="utf-8") as output:
        if select([output], [], [], TIME_LIMIT)[0]:
            names = output.read().splitlines()
    if names is None:
        os.kill(child, signal.SIGKILL)
        with suppress(OSError):  # the child may have no group of its own yet
            os.killpg(child, signal.SIGKILL)
    os.waitpid(child, 0)
    return names or []


def _write_names(query: NameQuery, pipe: int) -> None:
    os.setsid()
    nothing = os.open(os.devnull, os.O_RDWR)
    for stream in (0, 1, 2):
        os.dup2(nothing, stream)
    gc.disable()  # collecting garbage would take a sixth of this short process's time
    from hooks.cli.commands.completion.lookup import list_names  # noqa: PLC0415 - only the child needs a client

    with os.fdopen(pipe, "w", encoding="utf-8") as output:
        output.write("\n".join(list_names(query)))


def _split_option(word: str) -> tuple[str, str]:
    """Returns the flag and the value of `--flag=value`, or else no flag and the word."""
    flag, equals, value = word.partition("=")
    return (flag, value) if equals and flag.startswith("-") else ("", word)


def _parse_leniently(actions: Iterable[Action], words: Sequence[str]) -> tuple[Namespace, list[str]]:
    """Returns the options as text, and the other arguments. No value is checked, and nothing is required."""
    parser = _QuietParser(add_help=False)
    for action in (action for action in actions if action.option_strings):
        if action.nargs == 0:
            parser.add_argument(*action.option_strings, dest=action.dest, action="store_true")
        else:
            parser.add_argument(*action.option_strings, dest=action.dest, nargs="?", type=_as_the_shell_would)
    options, others = parser.parse_known_args(words)
    return options, [word for word in others if not word.startswith("-")]


def _as_the_shell_would(value: str) -> str:
    """A shell passes the words as they were typed."""
    return os.path.expanduser(os.path.expandvars(value.strip("'\"")))  # noqa: PTH111 - not only for paths


def _next_positional(actions: Iterable[Action], count: int) -> Action | None:
    positionals = (action for action in actions if not action.option_strings)
    return next(
        (action for index, action in enumerate(positionals) if index == count or action.nargs in ("*", "+")), None
    )
