"""The stored revisions of a Component, for the commands `history`, `rollback`, `deploy` and `confirm`."""

from base64 import b64decode
from functools import partial

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.inspection.component_settings import read_installed_settings
from hooks.cli.objects.component_lookup import require_component
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.settings import SettingsWatcher
from hooks.component import stored
from hooks.component.model.component import Component, keeps_history
from hooks.component.model.faults import Fault, FaultError, refused
from hooks.component.model.keys import component_key_of
from hooks.component.model.revisions import find_revision, valid_entries
from hooks.component.model.status import Revision, RevisionPointer
from hooks.component.names import KEY_SECRET
from hooks.component.settings import Settings
from hooks.component.stored import StoredRevision, release_secret_name
from hooks.kube.transport import path_of


def require_history(raw: Raw) -> Component:
    """Parses a Component. Raises `CommandError` if it has no history and asks for none."""
    component, name = require_component(raw), component_key_of(raw)
    if not component.status.history and not keeps_history(raw):
        raise CommandError(
            f"{name} keeps no history. To return to an earlier version, deploy the previous files and values again. "
            "With Git, revert the commit. To keep revisions from now on, remove spec.rollback, or add "
            "--history 5 to the command deploy"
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


def locate_running(component: Component) -> list[RevisionPointer] | None:
    """Returns the places of the revision that runs, or None before the first release.

    The gate's copy comes first, because the release Secret also has the seeds of passwords, and so has fewer readers.
    """
    status = component.status
    operation, passed = status.operation, status.gate.passed if status.gate else None
    if passed and (operation is None or passed.revision > operation.revision):
        return [passed]  # it has yet to begin, and runs before any other release
    if operation is None or not operation.revision:
        return None
    if operation.rollback:
        entry = current_revision(component)
        return [entry] if entry else []
    places: list[RevisionPointer] = []
    manifests = operation.result.manifests if operation.result else None  # a lookup changes them within one revision
    if passed and passed.revision == operation.revision and manifests in (None, passed.manifests):
        places.append(passed)
    if status.release and status.release.target and status.release.revision in (None, operation.revision):
        name = release_secret_name(component.name)
        places.append(RevisionPointer(revision=operation.revision, secret=name, digest=status.release.target))
    return places


async def read_revision(
    cluster: CommandClient, component: Component, pointer: RevisionPointer
) -> StoredRevision | Fault:
    """Returns a revision, or why it is unknown. The Component's redactor learns its secrets."""
    try:
        secret = await _get_secret(cluster, component.namespace, pointer.secret) if pointer.secret else None
        return await stored.read_revision(component, pointer, secret, partial(_read_key, cluster))
    except RequestFailed as error:
        return refused(error.failure.text, error.failure.code)
    except FaultError as error:
        return error.fault


async def _read_key(cluster: CommandClient) -> bytes | None:
    try:
        variables, _ = await read_installed_settings(cluster)
        settings = SettingsWatcher(Settings, None, None, {**variables, **cluster.host.environ}).current or Settings()
        found = await _get_secret(cluster, settings.namespace, KEY_SECRET)
    except RequestFailed as error:
        cause = "they concern other Namespaces, so they are encrypted with the operator's key"
        step = f"Opening them needs the permission to get the Secret {KEY_SECRET} in the operator's Namespace"
        raise FaultError(refused(f"{cause}: {str(error).removesuffix('.')}. {step}")) from None
    return None if found is None else b64decode(dig(found, "data", "key") or "")


async def _get_secret(cluster: CommandClient, namespace: str, name: str) -> Raw | None:
    return await cluster.get_path(path_of("/api/v1", "secrets", namespace, name))
