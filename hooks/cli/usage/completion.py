"""The help and options of `completion`."""

from argparse import ArgumentParser

EXAMPLES = """
source <(%(prog)s bash)    # in ~/.bashrc
source <(%(prog)s zsh)     # in ~/.zshrc, after compinit
%(prog)s fish | source     # in ~/.config/fish/config.fish
"""


def add_arguments(parser: ArgumentParser) -> None:
    help_text = (
        "the shell to print the script for; `kubectl aruba` and `kubectl component` use kubectl's own completion "
        "instead"
    )
    parser.add_argument("shell", choices=("bash", "zsh", "fish"), help=help_text)
