"""Creates or updates the Component and its source: a Blueprint with its Secret, or a GitRepository."""

from collections.abc import Callable
from contextlib import suppress
from typing import NamedTuple

from hooks.cli.bundles import history
from hooks.cli.bundles.bundle import MANAGED_FIELDS, Bundle
from hooks.cli.bundles.ownership import check_ownership
from hooks.cli.bundles.profile import adapt_to_profile
from hooks.cli.bundles.writes import (
    DeployError,
    WriteRequest,
    build_release,
    build_write,
    collection_path,
    get_named,
    get_object,
    send_write,
)
from hooks.cli.components.deployed import GIT_REPOSITORY, note_appliers, waits_for_users
from hooks.cli.connection.cluster import CommandClient
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.parsing.documents import merge_values
from hooks.common.times import format_precise
from hooks.component.model.diff import LAST_APPLIED
from hooks.component.model.names import API_VERSION, INTEGER_VALUES
from hooks.component.model.profiles import expand_profile
from hooks.component.model.resources import BLUEPRINT, COMPONENT
from hooks.component.sources import secret_files
from hooks.component.sources.flux import FETCH_REQUEST
from hooks.kube.transport import path_of

_BLUEPRINT_FIELDS = ("files", "binaryFiles", "secretFilesDigest", "archive")
Notify = Callable[[str], None]


class LiveDeployment(NamedTuple):
    namespace: str
    source: Raw | None
    component: Raw | None


async def read_live(
    bundle: Bundle, namespace: str, cluster: CommandClient, templates_chosen: bool, notify: Notify
) -> LiveDeployment:
    """Returns what the last run has left, if the bundle may replace it. Raises `DeployError`.

    `templates_chosen` is true if the user has passed --templates or --no-templates.
    """
    component = await get_named(cluster, COMPONENT, namespace, bundle.name)
    source = await get_named(cluster, bundle.source_kind, namespace, bundle.name)
    await check_ownership(bundle, namespace, cluster, source, component)
    if not templates_chosen and component and _loses_templates(bundle, component):
        raise DeployError(
            "the last run rendered the files as templates: add --templates, or --no-templates to apply {{ literally"
        )
    for note in note_appliers("can undo this deployment", component, source):
        notify(note)
    return LiveDeployment(namespace, source, component)


def preview_bundle(bundle: Bundle, live: LiveDeployment) -> list[Raw]:
    """Returns the objects as `apply_bundle` would store them."""
    namespace, _, component = live
    objects = [bundle.secret(namespace), bundle.objects(namespace)[0], _desired_component(bundle, namespace, component)]
    return [item for item in objects if item]


async def apply_bundle(bundle: Bundle, live: LiveDeployment, cluster: CommandClient, notify: Notify) -> Raw:
    """Writes the objects, unless they have changed since `live`. Returns the stored Component. Raises `DeployError`."""
    namespace, _, component = live
    desired = _desired_component(bundle, namespace, component)
    write = build_write(collection_path(COMPONENT, namespace), desired, component, (*MANAGED_FIELDS, "rollback"))
    write = _with_integer_keys(write, component, desired)
    if bundle.git:
        return await _write_with_repository(bundle, live, cluster, write)
    return await _write_with_blueprint(bundle, live, cluster, write, notify)


def _with_integer_keys(write: WriteRequest, live: Raw | None, desired: Raw) -> WriteRequest:
    keys = dig(desired, "metadata", "annotations", INTEGER_VALUES)
    return write.with_annotation(live, INTEGER_VALUES, keys)


async def create_namespace(namespace: str, cluster: CommandClient) -> None:
    """Ignores a refusal: the Namespace may exist, and the next write says so if it does not."""
    content = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}}
    with suppress(DeployError):
        await send_write(cluster, WriteRequest("Namespace", "/api/v1/namespaces", content))


def _desired_component(bundle: Bundle, namespace: str, live: Raw | None) -> Raw:
    """Returns the Component with its whole spec, including the fields that belong to the user."""
    desired, requested = bundle.objects(namespace)[1], bundle.component.get("rollback")
    kept = {name: value for name, value in (dig(live, "spec") or {}).items() if name not in MANAGED_FIELDS}
    spec = kept | bundle.component
    if "postBuild" in bundle.component:  # --substitute keeps the other variables, and the user's patches
        spec["postBuild"] = merge_values(dict_at(kept, "postBuild"), bundle.component["postBuild"])
    rollback = history.choose_rollback(requested, live, has_profile=bool(spec.get("profile")))
    return desired | {"spec": adapt_to_profile(history.with_rollback(spec, rollback), bundle.files)}


async def _write_with_repository(
    bundle: Bundle, live: LiveDeployment, cluster: CommandClient, component_write: WriteRequest
) -> Raw:
    """Writes the GitRepository first. While Flux fetches another ref, the operator applies no change."""
    desired, request = bundle.objects(live.namespace)[0], format_precise(cluster.now())
    desired["metadata"]["annotations"] = {FETCH_REQUEST: request}
    if interval := dig(live.source, "spec", "interval"):
        desired["spec"] = desired["spec"] | {"interval": interval}
    is_same_url = dig(live.source, "spec", "url") == desired["spec"]["url"]
    removed = () if is_same_url else ("secretRef",)  # another server must not get the credentials
    source_write = build_write(collection_path(GIT_REPOSITORY, live.namespace), desired, live.source, removed)
    source_write = source_write.with_annotation(live.source, FETCH_REQUEST, request)
    for write in (source_write, component_write):
        await send_write(cluster, write, dryRun="All")
    await send_write(cluster, source_write)
    return await send_write(cluster, component_write)


async def _write_with_blueprint(
    bundle: Bundle, live: LiveDeployment, cluster: CommandClient, component_write: WriteRequest, notify: Notify
) -> Raw:
    namespace, blueprint, component = live
    desired = bundle.objects(namespace)[0]
    files_write = build_write(collection_path(BLUEPRINT, namespace), desired, blueprint, _BLUEPRINT_FIELDS)
    if bundle.secret_files:  # kubectl apply has left a copy of the earlier files in this annotation
        files_write = files_write.with_annotation(blueprint, LAST_APPLIED, None)
    for write in (files_write, component_write):
        await send_write(cluster, write, dryRun="All")
    secret_writer = _FilesSecretWriter(bundle, namespace, cluster)
    await secret_writer.dry_run()
    if component is None:
        await secret_writer.update(await send_write(cluster, files_write), blueprint, notify)
        return await send_write(cluster, component_write)
    # With its new digest, the Component waits for the new files. It may have had no digest, so it is written first.
    stored = await send_write(cluster, component_write)
    try:
        if blueprint and waits_for_users(blueprint):  # Kubernetes cannot cancel a deletion, so a new one replaces it
            await send_write(cluster, build_release(files_write, blueprint))
            files_write = build_write(collection_path(BLUEPRINT, namespace), desired, None, ())
        owner = await send_write(cluster, files_write)
    except DeployError as error:
        undo = build_write(collection_path(COMPONENT, namespace), component, stored, tuple(stored["spec"]))
        undo = _with_integer_keys(undo, stored, component)
        try:
            await send_write(cluster, undo)
        except DeployError:
            raise error.followed_by("The Component now waits for these files: run the command again") from None
        raise
    await secret_writer.update(owner, blueprint, notify)
    return stored


class _FilesSecretWriter:
    """Writes the Secret with the secret files. The Blueprint owns it, so Kubernetes deletes both together."""

    def __init__(self, bundle: Bundle, namespace: str, cluster: CommandClient) -> None:
        self._desired = bundle.secret(namespace)
        self._cluster = cluster
        self._name = secret_files.secret_name(bundle.name)
        self._collection = path_of("/api/v1", "secrets", namespace)
        self._path = f"{self._collection}/{self._name}"

    async def dry_run(self) -> None:
        """Checks before any write that the Secret can be written. Raises `DeployError`."""
        if not self._desired:
            return
        try:
            await send_write(self._cluster, await self._build_write(self._desired, []), dryRun="All")
        except DeployError as error:
            raise error.followed_by(
                f"Nothing was applied, because the sensitive files need the Secret {self._name}"
            ) from None

    async def update(self, blueprint: Raw, previous: Raw | None, notify: Notify) -> None:
        """Writes the Secret, or deletes it if the Blueprint no longer needs it. Raises `DeployError`."""
        if self._desired:
            meta = blueprint["metadata"]
            owner = {"apiVersion": API_VERSION, "kind": BLUEPRINT.kind, "name": meta["name"], "uid": meta["uid"]}
            try:
                await send_write(self._cluster, await self._build_write(self._desired, [owner]))
            except DeployError as error:
                raise error.followed_by("The Blueprint now waits for this Secret: run the command again") from None
        elif dig(previous, "spec", "secretFilesDigest") and not await self._delete():
            notify(f"note: the Secret {self._name} is no longer needed, but could not be deleted: delete it yourself")

    async def _build_write(self, desired: Raw, owners: list[Raw]) -> WriteRequest:
        live = await get_object(self._cluster, self._path)
        if live is None:
            return WriteRequest(
                "Secret", self._collection, desired | {"metadata": desired["metadata"] | {"ownerReferences": owners}}
            )
        if live.get("type") != secret_files.SECRET_TYPE:
            raise DeployError(
                f"the Secret {self._name} was not created by this command: choose another name, or delete it"
            )
        operations = [
            {"op": "test", "path": "/metadata/uid", "value": live["metadata"]["uid"]},
            {"op": "add", "path": "/metadata/ownerReferences", "value": owners},
            {"op": "add", "path": "/data", "value": desired["data"]},
        ]
        return WriteRequest("Secret", self._path, operations)

    async def _delete(self) -> bool:
        """Deletes the Secret. Returns False if it may still exist."""
        try:
            live = await get_object(self._cluster, self._path)
            if live is not None and live.get("type") == secret_files.SECRET_TYPE:
                await self._cluster.send("DELETE", self._path)
        except (DeployError, RequestFailed):
            return False
        return True


def _loses_templates(bundle: Bundle, live: Raw) -> bool:
    """Whether templates would now be applied literally, so that their text would replace a generated password."""
    has_skipped = dig(expand_profile(live.get("spec")), "skipTemplates")
    starts_skipping = bundle.component.get("skipTemplates") and not has_skipped
    return bool(starts_skipping) and (bool(bundle.git) or any(b"{{" in content for content in bundle.files.values()))
