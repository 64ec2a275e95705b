"""The help and options of `rollback`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import COMPONENT_NAME_FORMS, add_scope, add_timeout

EXAMPLES = """
%(prog)s shop                   # to the previous revision
%(prog)s shop --to-revision 4
%(prog)s shop --dry-run         # only show what would change
%(prog)s shop --undo            # apply the source again
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("names", nargs="+", metavar="COMPONENT", help=f"the Component, as {COMPONENT_NAME_FORMS}")
    add_scope(parser)
    choice = parser.add_mutually_exclusive_group()
    choice.add_argument(
        "--to-revision",
        type=int,
        metavar="N",
        help="the revision to roll back to, as listed by `history` (default: the previous revision)",
    )
    choice.add_argument("--undo", action="store_true", help="undo a manual rollback, and apply the source again")
    parser.add_argument("--dry-run", action="store_true", help="only show what the rollback would change")
    parser.add_argument("--no-wait", action="store_true", help="do not wait for the operator")
    add_timeout(parser)
