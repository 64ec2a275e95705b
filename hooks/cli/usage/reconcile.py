"""The help and options of `reconcile`."""

from argparse import ArgumentParser, ArgumentTypeError

from hooks.cli.usage.options import DEFAULT_TIMEOUT, add_selection, add_with_source

EXAMPLES = """
%(prog)s component/shop
%(prog)s component/shop --with-source --wait
%(prog)s component/shop --with-source --revision 0a1b2c3d
%(prog)s cloudserver/web1
%(prog)s --all -n shop
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_selection(
        parser,
        f"{DEFAULT_TIMEOUT}; 5m with --wait or --revision, or longer if an automatic rollback would need more time",
    )
    add_with_source(parser)
    help_text = (
        "wait until the object is Ready, including any Components that it applies. After a failure, print the "
        "cause and exit with 1"
    )
    parser.add_argument("--wait", action="store_true", help=help_text)
    help_text = "like --wait, but wait until a Component has applied its source at this commit, tag or chart version"
    parser.add_argument("--revision", type=_revision, metavar="REVISION", help=help_text)


def _revision(text: str) -> str:
    """An empty variable in a pipeline must not turn into a wait for any revision."""
    if not text.strip():
        raise ArgumentTypeError("it is empty: give a commit, a tag or a chart version")
    return text.strip()
