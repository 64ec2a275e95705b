"""`completion`: prints a script that completes commands, options and names in a shell.

The scripts ask `aruba-hooks __complete WORDS`, so they stay valid after an upgrade. kubectl asks the program
`kubectl_complete-NAME` in the same way. `candidates` answers both, and `lookup` reads names from the cluster.
"""

from argparse import Namespace
from types import MappingProxyType

# Bash also splits words at = and :, so the script splits the line itself, and replaces only Bash's last word, $2.
_BASH = """\
_aruba_hooks() {
    local line=${COMP_LINE:0:COMP_POINT} words
    read -ra words <<< "$line"
    [[ $line == *[[:space:]] ]] && words+=("")
    local typed=${words[${#words[@]}-1]}
    COMPREPLY=($(aruba-hooks __complete "${words[@]:1}" 2>/dev/null))
    COMPREPLY=("${COMPREPLY[@]#"${typed%"$2"}"}")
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
    set -g __aruba_hooks_found (aruba-hooks __complete (commandline -opc)[2..] "$word" 2>/dev/null)
    set -q __aruba_hooks_found[1]
end
complete -c aruba-hooks -n __aruba_hooks -f -a '$__aruba_hooks_found'"""
SCRIPTS = MappingProxyType({"bash": _BASH, "zsh": _ZSH, "fish": _FISH})


def run(args: Namespace) -> int:
    print(SCRIPTS[args.shell])
    return 0
