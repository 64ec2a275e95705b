"""`completion`: prints a script that completes commands, options and their choices in a shell.

The scripts ask `aruba-hooks __complete WORDS`, so they stay valid after an upgrade. kubectl asks the program
`kubectl_complete-NAME` in the same way.
"""

from argparse import SUPPRESS, Action, ArgumentParser, Namespace
from collections.abc import Sequence
from types import MappingProxyType

_BASH = """\
_aruba_hooks() {
    COMPREPLY=($(aruba-hooks __complete "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null))
}
complete -o default -F _aruba_hooks aruba-hooks"""
_ZSH = """\
_aruba_hooks() {
    compadd -- $(aruba-hooks __complete "${(@)words[2,CURRENT]}" 2>/dev/null) || _files
}
compdef _aruba_hooks aruba-hooks"""
_FISH = """\
function __aruba_hooks
    set -l word (commandline -ct)
    aruba-hooks __complete (commandline -opc)[2..] "$word" 2>/dev/null
end
complete -c aruba-hooks -a '(__aruba_hooks)'"""
SCRIPTS = MappingProxyType({"bash": _BASH, "zsh": _ZSH, "fish": _FISH})


def run(args: Namespace) -> int:
    print(SCRIPTS[args.shell])
    return 0


def complete(parser: ArgumentParser, words: Sequence[str], *, for_kubectl: bool) -> int:
    """Prints the candidates for the last word. Without any, the shell offers files."""
    *_, previous, word = "", "", *words
    actions = [action for action in parser._actions if _is_public(action)]  # noqa: SLF001 - argparse has no public list
    awaiting_value = [action for action in actions if previous in action.option_strings and action.nargs != 0]
    if word.startswith("-") and not awaiting_value:
        candidates = [option for action in actions for option in action.option_strings]
    else:
        with_choices = awaiting_value or [action for action in actions if not action.option_strings]
        candidates = [str(choice) for action in with_choices for choice in action.choices or ()]
    found = [candidate for candidate in candidates if candidate.startswith(word)]
    for line in found:
        print(line)
    if for_kubectl:
        print(":4" if found else ":0")  # Cobra's directives: without files, and with them
    return 0


def _is_public(action: Action) -> bool:
    return action.help != SUPPRESS or action.dest == "command"  # the help lists the commands in its own way
