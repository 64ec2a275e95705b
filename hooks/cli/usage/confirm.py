"""The help and options of `confirm`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import NAME_FORMS, add_output, add_scope

EXAMPLES = """
%(prog)s -A                           # list all that waits for a confirmation
%(prog)s project/website              # show what would be lost, and ask
%(prog)s component/shop --keep
%(prog)s shop                         # show the plan of the waiting release, and ask
%(prog)s shop --now                   # approve it, and pass a closed window
%(prog)s --all -n shop --yes
%(prog)s shop --dry-run -o json       # one entry for each object whose data would be lost
"""


def add_arguments(parser: ArgumentParser) -> None:
    selection = parser.add_mutually_exclusive_group()
    help_text = f"an object, as {NAME_FORMS}. Without one, the command only lists what is waiting"
    selection.add_argument("names", nargs="*", default=[], metavar="OBJECT", help=help_text)
    help_text = "select all cloud objects and Components that are waiting in the namespace"
    selection.add_argument("--all", action="store_true", help=help_text)
    answer = parser.add_mutually_exclusive_group()
    answer.add_argument("-y", "--yes", action="store_true", help="confirm without asking; required without a terminal")
    help_text = "keep the data instead of deleting it. The operators stop managing it, and it may still be billed"
    answer.add_argument("--keep", action="store_true", help=help_text)
    answer.add_argument("--dry-run", action="store_true", help="only show what is waiting and what would be lost")
    help_text = "let the approved release begin although its window is closed, or a parent or dependency waits"
    parser.add_argument("--now", action="store_true", help=help_text)
    add_output(parser)
    add_scope(parser)
