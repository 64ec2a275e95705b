"""Checks before a Project is created that the tenant's API key still belongs to the same account.

If another customer's key is stored by mistake, the cloud refuses all requests for existing projects. But it would
create a new project in that customer's account, and so would all the resources in it.
"""

from hooks.aruba.engine.observe.observation import MaxAge
from hooks.aruba.engine.observe.ownership.owners import list_others
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.ports import Ports

MAX_READS = 3
"""How many of the tenant's projects are tried. A key of the right account may lack the permission for some."""


async def check_tenant_key(ctx: Context, path: str, ports: Ports) -> Failure | None:
    """Returns a failure if the key is new, and can read none of the projects that the previous key has shown."""
    if not ctx.settings.vault or ctx.kind.owner is not None:
        return None
    account = await ports.cloud.account(ctx.tenant)
    if isinstance(account, Failure):
        return account
    others = await list_others(ctx, ports.kube)
    projects = [other for other in others if other.spec.get("tenant") == ctx.tenant and _is_known_to_exist(other)]
    if not account or not projects or account in (project.status["account"] for project in projects):
        return None
    since = ctx.now - MaxAge.OF_NAMED_RESOURCE
    for project in projects[:MAX_READS]:
        reading = await ports.cloud.get_resource(ctx.tenant, path, project.id, since, proof=True)
        if isinstance(reading, Failure) and reading.cause is not Cause.FORBIDDEN:
            return reading._replace(sent=False)
        if not isinstance(reading, Failure) and reading.live is not None:
            return None
    text = (
        f"{ctx.api_key_label} has changed, and cannot read the project of {projects[0]}, so the new project might be "
        "created in another customer's account"
    )
    advice = "Restore the previous key, or store another key of the same account"
    return Failure(Cause.FORBIDDEN, text, title="Another API key", sent=False, advice=advice)


def _is_known_to_exist(project: OtherObject) -> bool:
    return not project.lost and bool(project.status.get("account"))
