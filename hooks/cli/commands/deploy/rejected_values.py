"""Warns of the values that --reuse-values would bring back after a rollback, and asks first on a terminal.

A rollback leaves the spec as it is, and a revision stores only digests of its values. So the command can name the
values that differ from the running revision, but it cannot restore them as Helm does.
"""

import sys
from argparse import Namespace
from collections.abc import Mapping

from hooks.cli.bundles.bundle import Bundle
from hooks.cli.bundles.writes import DeployError, get_named
from hooks.cli.commands.deploy.earlier_values import with_earlier_values
from hooks.cli.components.revisions import current_revision, read_revision
from hooks.cli.connection.cluster import CommandClient, with_cluster
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.output.formatting import print_stderr, report_failure
from hooks.common.kube_types.objects import Raw
from hooks.common.text import list_first
from hooks.component.model.component import Component, read_component
from hooks.component.model.resources import COMPONENT
from hooks.component.model.spec import ComponentSpec
from hooks.component.stored import StoredRevision, digest_value, flatten_values

_OTHER_ORIGINS = ("${", "from ")
"""How the names of variables, and of whole documents in `spec.valuesFrom`, begin."""


def _can_ask(args: Namespace) -> bool:
    """Whether the run applies something, and a person can answer. A script gets only the warning."""
    return not (args.diff or args.output) and bool(sys.stdin and sys.stdin.isatty() and sys.stderr.isatty())


def ask_about_rejected_values(bundle: Bundle, args: Namespace) -> int:
    """Returns 0 if the run may continue, or else its exit code.

    It asks outside the event loop, in which Ctrl-C would not end the wait for an answer.
    """
    if not _can_ask(args):
        return 0
    warning = None

    async def read_warning(cluster: CommandClient) -> int:
        nonlocal warning
        live = await get_named(cluster, COMPONENT, args.namespace or cluster.namespace, bundle.name)
        warning = await describe_rejected_values(bundle, live, cluster)
        return 0

    try:
        code = with_cluster("deploy", args, read_warning)
    except DeployError as error:
        return report_failure("deploy", for_cluster(error.message, args), code=1)
    if warning is None:
        return code
    print_stderr("deploy", f"warning: {warning}")
    print("Deploy with these values? [y/N] ", end="", file=sys.stderr, flush=True)
    if sys.stdin.readline().strip().lower() not in ("y", "yes"):
        return report_failure("deploy", "nothing was applied", code=1)
    return 0


async def warn_of_rejected_values(bundle: Bundle, live: Raw | None, args: Namespace, cluster: CommandClient) -> None:
    """Prints the warning, unless a person has seen it with the question."""
    if not _can_ask(args) and (warning := await describe_rejected_values(bundle, live, cluster)):
        print_stderr("deploy", f"warning: {warning}")


async def describe_rejected_values(bundle: Bundle, live: Raw | None, cluster: CommandClient) -> str | None:
    """Returns a warning, unless the Component is not rolled back, or the run sets all the values in question."""
    component = read_component(live) if live else None
    if not isinstance(component, Component) or component.spec is None:
        return None
    operation = component.status.operation
    if operation is None or operation.rollback is None:
        return None
    running = current_revision(component)
    revision = await read_revision(cluster, component, running) if running else None
    digests = revision.values if isinstance(revision, StoredRevision) else None
    cause = "unlike Helm, --reuse-values keeps the values of the upgrade that was rolled back"
    if digests is None:
        return f"{cause}. If one of them was wrong, set it again"
    merged = with_earlier_values(bundle, live).component.get("values", {})
    names = _find_rejected(digests, merged, bundle.component.get("values", {}), component.spec)
    if not names:
        return None
    return (
        f"{cause}. These differ from revision {operation.rollback.to}: {list_first(names)}. If one of them was wrong, "
        "set it again"
    )


def _find_rejected(running: Mapping[str, str], merged: Raw, given: Raw, spec: ComponentSpec) -> list[str]:
    """Returns the names of the values in `merged` that differ from the running revision, and are not `given`."""
    digests = {name: digest_value(value) for name, value in flatten_values(merged)}
    from_secrets = {reference.targetPath for reference in spec.valuesFrom or ()}
    names = (digests.keys() | {name for name in running if not name.startswith(_OTHER_ORIGINS)}) - from_secrets
    chosen = [name for name, _ in flatten_values(given)]
    differing = (name for name in names if digests.get(name) != running.get(name))
    return sorted(name for name in differing if not any(_is_within(name, other) for other in chosen))


def _is_within(name: str, other: str) -> bool:
    return name == other or name.startswith(f"{other}.")
