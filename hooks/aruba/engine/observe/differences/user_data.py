"""Compares the current user data with what a server booted with.

A difference is only reported. A rotated password must not take a server down, so only an edit of the spec rebuilds it.
"""

from hooks.aruba.engine.observe.differences.diff import Diff
from hooks.aruba.engine.observe.replacement.rebuild import sent_user_data_digest
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.secrets import SecretRead
from hooks.aruba.engine.read.user_data import read_user_data
from hooks.aruba.model.live import Live
from hooks.common.reconcile.ports import KubePort


async def compare_user_data(ctx: Context, diff: Diff, kube: KubePort, live: Live | None) -> Diff:
    """Adds whether the user data has changed, or why that is unknown. An edit of the spec is reported as a rebuild."""
    spec = ctx.references.spec
    if ctx.kind.variables is None or spec is None or live is None or ctx.goal is not Goal.KEEP or diff.rebuilt:
        return diff
    recorded = sent_user_data_digest(ctx)
    if not recorded:
        return diff
    user_data = await read_user_data(ctx.kind, spec, ctx.parent.metadata.namespace or "", kube)
    if isinstance(user_data, SecretRead):
        return diff if user_data.failure else diff._replace(user_data_error=user_data.error)
    current = user_data.digest(salt=recorded.partition(":")[0])
    return diff._replace(user_data_changed=current != recorded) if current else diff


def has_user_data_changed(ctx: Context, diff: Diff) -> bool:
    """Returns the result of this pass, or else that of the last comparison."""
    if diff.user_data_changed is None:
        return ctx.previous.raw.get("userDataChanged") is True
    return diff.user_data_changed
