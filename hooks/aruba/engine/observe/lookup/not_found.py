"""Decides whether a 404 or an empty list proves that a resource does not exist (protocol §7.3).

A misconfigured gateway or a wrong API key returns 404 for everything. So the project must be visible too.

Absence is accepted if the project exists or, for a Project, if others are listed. If the project is missing while
others are listed, it is accepted once the Project object has a new ID, and in a deletion after two windows. If no
project is visible, only a deletion accepts it, after two windows.

A missing Project that was the only one, and had shown no content for 15 minutes, counts as gone. A deletion accepts
that at once if a DELETE was sent or no ID is known, and otherwise after two windows.

The check is skipped after an accepted DELETE, unless the API key has changed or the kind is `irreplaceable`. The cloud
may drop the accepted DELETE of a KMS or a registry (api §14).
"""

from datetime import datetime

from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.model.annotations import NOTHING_PENDING, RESOURCE_ACCOUNT, recorded_value
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.ports import CloudPort
from hooks.aruba.model.wire import ProjectVisibility

CONFIRMATION_WINDOWS = 2
"""How many create windows a deletion waits before it accepts that the whole project is gone."""


def is_deletion_accepted(ctx: Context) -> bool:
    """Whether the cloud accepted our DELETE, so that a 404 is expected."""
    return ctx.goal is Goal.DELETE and ctx.previous.delete_accepted and ctx.previous.next_attempt is None


async def confirm_not_found(
    ctx: Context, cloud: CloudPort, resource_id: str, missing_at: datetime, sent: bool = False
) -> Failure | None:
    """Returns None if the absence is proven, else the failure to report.

    `missing_at` is the start of the reading that did not show the resource: only a later one of the project counts,
    since the API may have misbehaved in between. `sent` means that this pass sent a DELETE.
    """
    account = await cloud.account(ctx.tenant)
    same_account = _recorded_account(ctx) in ("", account)
    if is_deletion_accepted(ctx) and (same_account or not _project_id(ctx)) and not ctx.kind.irreplaceable:
        return None  # in other cases, a wrong 404 could hide a deletion that the cloud has accepted and then dropped
    result = await cloud.project_visibility(ctx.tenant, ctx.path or "", resource_id, missing_at)
    if isinstance(result, Failure):
        return result
    if result is ProjectVisibility.PROJECT_EXISTS and _project_id(ctx):
        return None
    if isinstance(account, Failure):
        return account
    if not same_account:
        return _other_account_failure(ctx)
    if result is ProjectVisibility.PROJECT_EXISTS or _is_project_loss_expected(ctx, result, resource_id, sent):
        return None
    if _is_missing_long_enough(ctx):
        return None
    return _no_project_failure(ctx) if result is ProjectVisibility.PROJECT_GONE else _nothing_visible_failure(ctx)


def _recorded_account(ctx: Context) -> str:
    """Returns the account that showed the resource, or that a create request with an unknown result was sent with."""
    if ctx.previous.resource_id and ctx.previous.account:
        return ctx.previous.account
    sent = ctx.previous.resource_id or ctx.create_mark not in NOTHING_PENDING
    return (recorded_value(ctx.parent.metadata, RESOURCE_ACCOUNT) or ctx.previous.account) if sent else ""


def _is_project_loss_expected(ctx: Context, result: ProjectVisibility, resource_id: str, sent: bool) -> bool:
    """Whether the loss of the project is accepted at once.

    If the resource is wanted, that needs another sign: the Project has a new ID, or it was the last one. A deletion
    accepts only the loss of a last project, and only if a DELETE was sent for it or its ID was never known.
    """
    if ctx.goal is Goal.DELETE:
        expected = sent or ctx.previous.delete_accepted or not resource_id
        return result is ProjectVisibility.LAST_PROJECT_GONE and expected
    parents = ctx.references.parent_ids(ctx.kind) or {}
    replaced = parents.get("project", _project_id(ctx)).lower() != _project_id(ctx).lower()
    return result is ProjectVisibility.LAST_PROJECT_GONE or (result is ProjectVisibility.PROJECT_GONE and replaced)


def _is_missing_long_enough(ctx: Context) -> bool:
    """Whether the project has been missing for long enough that a deletion accepts its loss."""
    since = ctx.previous.missing_since
    if ctx.goal is not Goal.DELETE or since is None:
        return False
    return ctx.now - since >= CONFIRMATION_WINDOWS * ctx.settings.create_window


def _nothing_visible_failure(ctx: Context) -> Failure:
    account = f" of tenant {ctx.tenant}" if ctx.settings.vault else ""
    cause = f"the API shows neither {_project_label(ctx)} nor any other project{account}, which may be an error"
    text = f"{cause}: the operator creates and deletes nothing"
    return Failure(Cause.NOT_VISIBLE, text, title="Nothing is visible")


def _no_project_failure(ctx: Context) -> Failure:
    cause = f"the API shows other projects, but not {_project_label(ctx)}"
    text = f"{cause}: the operator checks again before it treats the project as deleted"
    return Failure(Cause.NOT_VISIBLE, text, title="The project is not found")


def _other_account_failure(ctx: Context) -> Failure:
    text = (
        f"the API does not show {_project_label(ctx)}, and {ctx.api_key_label} is not the one that the resource was "
        "created with: the operator creates and deletes nothing until that API key is restored"
    )
    return Failure(Cause.NOT_VISIBLE, text, title="Another API key")


def _project_label(ctx: Context) -> str:
    return f"project {_project_id(ctx) or ctx.previous.resource_id or ctx.parent.metadata.name}"


def _project_id(ctx: Context) -> str:
    """The ID of the project that contains the resource; empty for a Project."""
    return ctx.kind.collection.ids(ctx.path or "").get("project", "")
