"""Refuses to overwrite a foreign or terminating Component or source. Its objects would be pruned."""

from hooks.cli.bundles.bundle import Bundle
from hooks.cli.bundles.writes import DeployError, get_named
from hooks.cli.components.deployed import is_deployed, source_kind, waits_for_users
from hooks.cli.connection.cluster import CommandClient
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.resources import BLUEPRINT


async def check_ownership(
    bundle: Bundle, namespace: str, cluster: CommandClient, source: Raw | None, component: Raw | None
) -> None:
    """Raises `DeployError`. A Component may change between a Blueprint and a GitRepository of this command."""
    name, kind = bundle.name, bundle.source_kind
    used = source_kind(component, namespace, name) if component else None
    for live in (component, None if used == kind and waits_for_users(source) else source):
        if live and dig(live, "metadata", "deletionTimestamp"):
            raise DeployError(
                f"{live['kind']} {namespace}/{name} is being deleted: wait until it is gone, or choose another name"
            )
    if component and used != kind and not (used and is_deployed(await get_named(cluster, used, namespace, name))):
        raise DeployError(
            f"Component {namespace}/{name} uses a source other than the {kind.kind} {name}: choose another name. "
            "To replace its source, apply the output of -o yaml yourself"
        )
    if source and not is_deployed(source) and not used == kind == BLUEPRINT:
        raise DeployError(
            f"{kind.kind} {namespace}/{name} was not created by this command, and other Components may use it: "
            "choose another name, or delete it"
        )
