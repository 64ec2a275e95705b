"""The history of a Component, for the commands `history`, `rollback` and `deploy`."""

from base64 import b64decode

from hooks.cli.connection.cluster import CommandClient, if_readable
from hooks.cli.inspection.component_settings import read_installed_settings
from hooks.cli.objects.component_lookup import require_component
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.settings import SettingsWatcher
from hooks.component.model.component import Component, keeps_history
from hooks.component.model.faults import Fault, refused
from hooks.component.model.keys import component_key_of
from hooks.component.model.revisions import find_revision, valid_entries
from hooks.component.model.status import Revision
from hooks.component.names import KEY_SECRET
from hooks.component.settings import Settings
from hooks.component.stored import (
    StoredManifests,
    is_sealed,
    open_revision,
    read_value_digests,
    revision_owner,
    unpack_manifests,
    verified_content,
)
from hooks.kube.transport import path_of


def require_history(raw: Raw) -> Component:
    """Parses a Component. Raises `CommandError` if it has no history and asks for none."""
    component, name = require_component(raw), component_key_of(raw)
    if not component.status.history and not keeps_history(raw):
        raise CommandError(
            f"{name} keeps no history. To return to an earlier version, deploy the previous files and values again. "
            "With Git, revert the commit. To keep revisions from now on, set spec.rollback.history, or add "
            "--history 5 --no-auto-rollback to the command deploy"
        )
    return component


def list_revisions(component: Component) -> list[Revision]:
    """Returns the entries of the history, the oldest revision first."""
    return sorted(valid_entries(component.status.history), key=lambda entry: entry.revision)


def current_revision(component: Component) -> Revision | None:
    """Returns the revision that is in use, or None during an upgrade."""
    operation = component.status.operation
    if operation is None:
        return None
    return find_revision(component.status.history, operation.rollback.to if operation.rollback else operation.revision)


async def read_revision(cluster: CommandClient, component: Component, entry: Revision) -> StoredManifests | Fault:
    """Returns the manifests of a revision, or why they are unknown. The Component's redactor learns their secrets."""
    if not entry.secret:
        return refused(f"revision {entry.revision} was not stored: {entry.message}")
    try:
        found = await cluster.get_path(path_of("/api/v1", "secrets", component.namespace, entry.secret))
    except RequestFailed as error:
        return refused(error.failure.text, error.failure.code)
    try:
        key = await _read_key(cluster) if is_sealed(found) else None
    except RequestFailed as error:
        return refused(f"they have Secrets of other Namespaces, so they are encrypted with the operator's key: {error}")
    packed = open_revision(found, entry, revision_owner(component.namespace, component.name), key)
    return unpack_manifests(packed, component.redactor) if isinstance(packed, bytes) else packed


async def _read_key(cluster: CommandClient) -> bytes | None:
    variables, _ = await read_installed_settings(cluster)
    settings = SettingsWatcher(Settings, None, None, {**variables, **cluster.host.environ}).current or Settings()
    found = await cluster.get_path(path_of("/api/v1", "secrets", settings.namespace, KEY_SECRET))
    return None if found is None else b64decode(dig(found, "data", "key") or "")


async def read_revision_values(cluster: CommandClient, component: Component, entry: Revision) -> dict[str, str] | None:
    """Returns the digests of a revision's values, or None if they are not stored or cannot be read."""
    path = entry.secret and path_of("/api/v1", "secrets", component.namespace, entry.secret)
    found = await if_readable(cluster.get_path(path)) if path else None
    if found is None or not isinstance(verified_content(found, entry), bytes):
        return None
    return read_value_digests(found)
