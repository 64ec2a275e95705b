"""The help and options of `completion`."""

from argparse import ArgumentParser

EXAMPLES = """
source <(%(prog)s bash)    # in ~/.bashrc
source <(%(prog)s zsh)     # in ~/.zshrc, after compinit
%(prog)s fish | source     # in ~/.config/fish/config.fish
"""


def add_arguments(parser: ArgumentParser) -> None:
    help_text = "the shell to print the script for; the plugins use kubectl's completion"
    parser.add_argument("shell", choices=("bash", "zsh", "fish"), help=help_text)
