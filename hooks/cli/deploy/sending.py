"""Creates or updates the Blueprint, its Secret and the Component.

An update replaces whole fields with a JSON patch. An apply would keep the files and values of other field managers, and
a merge patch would drop a value that is null.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from hooks.cli.deploy.bundle import MARK, OWN_FIELDS, Bundle
from hooks.cli.shared.cluster import Cluster, at
from hooks.component.model.names import API_VERSION
from hooks.component.model.resources import BLUEPRINT, COMPONENT
from hooks.component.render.files import as_text
from hooks.component.sources import secret_files
from hooks.kube.answers import MISFIT, body, found_nothing, trouble
from hooks.kube.wire import JSON, JSON_PATCH, path_of
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import some_of

MANAGER = "aruba-hooks-deploy"
API = f"/apis/{API_VERSION}"
_LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
_FENCE = ("uid", "generation")
"""Not the resourceVersion, which each status changes."""


class Refused(Exception):
    """The text says why, and what to do."""


class Write(NamedTuple):
    kind: str
    path: str
    content: Raw | list[Raw]
    """A new object, or the operations for an existing one."""


async def has_secret_files(name: str, namespace: str, cluster: Cluster) -> bool:
    """Says whether the last run has kept files in a Secret. Raises `Refused`."""
    return bool(at(await _get(cluster, f"{_folders(namespace)[0]}/{name}"), "spec", "secretFilesDigest"))


async def send(made: Bundle, namespace: str, cluster: Cluster, chosen: bool, say: Callable[[str], None]) -> Raw:
    """Returns the stored Component. `chosen`: the user has said whether the files are templates. Raises `Refused`."""
    folders = _folders(namespace)
    blueprint, component = [await _get(cluster, f"{folder}/{made.name}") for folder in folders]
    _check_ours(made.name, namespace, blueprint, component)
    if not chosen and component and _loses_templates(made, component):
        raise Refused(
            "the files have been templates until now: add --templates, or --no-templates to apply {{ as it is"
        )
    new_blueprint, new_component = made.objects(namespace)
    if history := made.component.get("rollback"):  # its other fields stay
        new_component["spec"] = made.component | {"rollback": (at(component, "spec", "rollback") or {}) | history}
    files = _write(folders[0], new_blueprint, blueprint, ("files", "binaryFiles", "secretFilesDigest"))
    if (
        made.secret_files
        and isinstance(files.content, list)
        and at(blueprint, "metadata", "annotations", _LAST_APPLIED)
    ):
        # kubectl apply has left a copy of the earlier files there.
        files.content.append({"op": "remove", "path": f"/metadata/annotations/{_LAST_APPLIED.replace('/', '~1')}"})
    values = _write(folders[1], new_component, component, OWN_FIELDS)
    for write in (files, values):
        await _send(cluster, write, dryRun="All")
    secret = _FilesSecret(made, namespace, cluster)
    await secret.check()
    if component is None:
        await secret.update(await _send(cluster, files), blueprint, say)
        return await _send(cluster, values)
    # With its new digest, the Component waits for the new files. It may have had no digest, so it goes first.
    stored = await _send(cluster, values)
    try:
        owner = await _send(cluster, files)
    except Refused as fault:
        try:
            await _send(cluster, _write(folders[1], component, stored, (*OWN_FIELDS, *made.component)))
        except Refused:
            raise Refused(f"{fault}. The Component now waits for these files: run the command again") from None
        raise
    await secret.update(owner, blueprint, say)
    before = at(component, "spec", "values")
    if gone := sorted(set(before if isinstance(before, dict) else ()) - set(made.component.get("values", ()))):
        say(f"note: these values of the last run are no longer set: {some_of(gone)}")
    return stored


class _FilesSecret:
    """The Secret with the secret files. The Blueprint owns it, so Kubernetes deletes both together."""

    def __init__(self, made: Bundle, namespace: str, cluster: Cluster) -> None:
        self._wanted = made.secret(namespace)
        self._cluster = cluster
        self._name = secret_files.secret_name(made.name)
        self._folder = path_of("/api/v1", "secrets", namespace)
        self._path = f"{self._folder}/{self._name}"

    async def check(self) -> None:
        """Finds out before any write whether the Secret can be written. Raises `Refused`."""
        if self._wanted:
            await _send(self._cluster, await self._write(self._wanted, []), dryRun="All")

    async def update(self, blueprint: Raw, previous: Raw | None, say: Callable[[str], None]) -> None:
        """Writes the Secret, or deletes it if the Blueprint no longer needs it. Raises `Refused`."""
        if self._wanted:
            meta = blueprint["metadata"]
            owner = {"apiVersion": API_VERSION, "kind": BLUEPRINT.kind, "name": meta["name"], "uid": meta["uid"]}
            try:
                await _send(self._cluster, await self._write(self._wanted, [owner]))
            except Refused as fault:
                raise Refused(f"{fault}. The Blueprint now waits for this Secret: run the command again") from None
        elif at(previous, "spec", "secretFilesDigest") and not await self._delete():
            say(f"note: the Secret {self._name} is no longer needed, but could not be deleted: delete it yourself")

    async def _write(self, wanted: Raw, owners: list[Raw]) -> Write:
        live = await _get(self._cluster, self._path)
        if live is None:
            return Write(
                "Secret", self._folder, wanted | {"metadata": wanted["metadata"] | {"ownerReferences": owners}}
            )
        if live.get("type") != secret_files.TYPE:
            raise Refused(f"the Secret {self._name} was not made by this command: choose another name, or delete it")
        operations = [
            {"op": "test", "path": "/metadata/uid", "value": live["metadata"]["uid"]},
            {"op": "add", "path": "/metadata/ownerReferences", "value": owners},
            {"op": "add", "path": "/data", "value": wanted["data"]},
        ]
        return Write("Secret", self._path, operations)

    async def _delete(self) -> bool:
        """Returns False if a Secret with files may be left."""
        try:
            live = await _get(self._cluster, self._path)
        except Refused:
            return False
        if live is None or live.get("type") != secret_files.TYPE:
            return True
        answer = await self._cluster.ask("DELETE", self._path)
        return not isinstance(answer, KubeFailure) and answer.is_success


def _folders(namespace: str) -> list[str]:
    """Returns the paths of the Blueprints and of the Components in a Namespace."""
    try:
        return [path_of(API, kind.plural, namespace) for kind in (BLUEPRINT, COMPONENT)]
    except ValueError:
        raise Refused(f"{namespace!r} is no valid namespace: name one with -n") from None


def _check_ours(name: str, namespace: str, blueprint: Raw | None, component: Raw | None) -> None:
    """Other files would make the operator delete the objects of the present ones."""
    for live in (component, blueprint):
        if live and at(live, "metadata", "deletionTimestamp"):
            raise Refused(f"{live['kind']} {namespace}/{name} is being deleted: wait for that, or choose another name")
    ref = at(component, "spec", "sourceRef", "blueprint") or {}
    if component and (ref.get("namespace") or namespace, ref.get("name")) != (namespace, name):
        raise Refused(
            f"Component {namespace}/{name} has another source than the Blueprint {name}: choose another name. "
            "To replace its source, apply the output of -o yaml yourself"
        )
    if blueprint and not component and not at(blueprint, "metadata", "labels", MARK):
        raise Refused(
            f"Blueprint {namespace}/{name} was not made by this command, and other Components may use it: "
            "choose another name, or delete it"
        )


def _loses_templates(made: Bundle, live: Raw) -> bool:
    """The text of a template would replace a generated password."""
    is_new = made.component.get("skipTemplates") and not at(live, "spec", "skipTemplates")
    texts = (*made.blueprint.get("files", {}).values(), *map(as_text, made.secret_files.values()))
    return bool(is_new) and any("{{" in text for text in texts)


def _write(folder: str, wanted: Raw, live: Raw | None, fields: tuple[str, ...]) -> Write:
    """Of the `fields`, those that are not wanted are removed."""
    if live is None:
        return Write(wanted["kind"], folder, wanted)
    spec = {name: value for name, value in (live.get("spec") or {}).items() if name not in fields} | wanted["spec"]
    unchanged = [{"op": "test", "path": f"/metadata/{name}", "value": live["metadata"][name]} for name in _FENCE]
    path = f"{folder}/{live['metadata']['name']}"
    return Write(wanted["kind"], path, [*unchanged, {"op": "add", "path": "/spec", "value": spec}])


async def _get(cluster: Cluster, path: str) -> Raw | None:
    answer = await cluster.ask("GET", path)
    if isinstance(answer, KubeFailure):
        raise Refused(f"{answer.text}. Is {cluster.server} the right cluster?")
    if answer.status_code == 404 and not found_nothing(answer):
        raise Refused(
            "this cluster has no Component operator: install it, or try it on this machine with "
            "`aruba-hooks local --operator both`"
        )
    if answer.status_code not in (200, 404):
        raise Refused(trouble(answer).text)
    return body(answer) if answer.is_success else None


async def _send(cluster: Cluster, write: Write, **query: str) -> Raw:
    method, media = ("POST", JSON) if isinstance(write.content, dict) else ("PATCH", JSON_PATCH)
    query |= {"fieldManager": MANAGER, "fieldValidation": "Strict"}
    answer = await cluster.ask(method, write.path, query=query, content=write.content, media=media)
    if not isinstance(answer, KubeFailure) and answer.is_success:
        return body(answer)
    if isinstance(answer, KubeFailure):
        raise Refused(f"cannot write the {write.kind}: {answer.text}")
    text = trouble(answer).text
    if found_nothing(answer, "namespaces"):
        text = f"its Namespace does not exist. Run: kubectl create namespace {at(body(answer), 'details', 'name')}"
    elif 'unknown field "spec.binaryFiles"' in text:
        text = "the operator in this cluster is too old for binary files: upgrade it with its CRDs"
    elif 'unknown field "spec.secretFilesDigest"' in text:
        text = "the operator in this cluster is too old for --secret-files: upgrade it with its CRDs"
    elif answer.status_code == 409 or MISFIT in text:
        text = "somebody else has just changed it: run the command again"
    raise Refused(f"cannot write the {write.kind}: {text}")
