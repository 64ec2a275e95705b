"""Hands the Secrets with the history and the Helm hooks of a Component to its replacement.

Any owner reference is removed, because Kubernetes would delete them with the old Component. They never leave the
cluster.
"""

from hooks.cli.commands.undelete.requests import write
from hooks.cli.connection.cluster import CommandClient, is_absent
from hooks.cli.objects.object_client import require
from hooks.component.engine.conversion.hooks_secret import find_hooks_secret, hooks_secret_name
from hooks.component.model.component import Component
from hooks.component.stored import release_secret_name
from hooks.kube.transport import path_of


async def release_secrets(cluster: CommandClient, old: Component, *, dry_run: bool = False) -> None:
    """The release Secret needs no hand-over, because it has no owner, and no UID in its name."""
    release = release_secret_name(old.name)
    history = [entry.secret for entry in old.status.history if entry.secret and entry.secret != release]
    change = {"metadata": {"ownerReferences": None}}
    for name in (*history, *_hooks_names(old)):
        await write(cluster, "PATCH", _path(old, name), change, f"keep the Secret {name}", dry_run=dry_run)
    for name in _hooks_names(old) if dry_run else ():
        await _copy(cluster, old, name, name, dry_run=True)


async def hand_over_secrets(cluster: CommandClient, old: Component, new: Component) -> None:
    """The status names the Secrets of the history. The one with the hooks is found by the UID, so it is copied."""
    for name in _hooks_names(old):
        await _copy(cluster, old, name, hooks_secret_name(new.uid))
        await write(cluster, "DELETE", _path(old, name), {}, f"delete the Secret {name}")


async def find_lost_revisions(cluster: CommandClient, old: Component) -> list[int]:
    """Returns the revisions whose Secret is gone, as after `--cascade=foreground`."""
    stored = (entry for entry in old.status.history if entry.secret)
    return [entry.revision for entry in stored if await is_absent(cluster.get_path(_path(old, entry.secret)))]


def _hooks_names(component: Component) -> list[str]:
    name = find_hooks_secret(component)
    return [name] if name else []


def _path(component: Component, name: str | None = None) -> str:
    return path_of("/api/v1", "secrets", component.namespace, name)


async def _copy(cluster: CommandClient, old: Component, name: str, new_name: str, *, dry_run: bool = False) -> None:
    found = await require(cluster.get_path(_path(old, name)), f"cannot read the Secret {name}")
    if found is not None:
        copy = found | {"metadata": {"name": new_name, "namespace": old.namespace}}
        await write(cluster, "POST", _path(old), copy, f"copy the Secret {name}", dry_run=dry_run)
