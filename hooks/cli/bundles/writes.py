"""The requests of `deploy`, and what their failures mean to the user.

An update replaces whole fields with a JSON patch. An apply would keep the files and values of other field managers, and
a merge patch would drop a value that is null.
"""

from typing import NamedTuple

from hooks.cli.connection.cluster import CommandClient, resource_path
from hooks.cli.installation.setup.detection import runs_local_mode
from hooks.cli.installation.setup.remedies import INSTALL, RUN_BOTH_LOCALLY
from hooks.cli.objects.object_client import CommandError, require
from hooks.common.advice import Subject
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.times import format_precise
from hooks.component.model.names import RECONCILE_AT
from hooks.component.model.remedies import CREATE_NAMESPACE
from hooks.component.sources import flux
from hooks.kube.responses import PATCH_MISMATCH, is_not_found, json_body, to_failure
from hooks.kube.transport import JSON, JSON_PATCH

FIELD_MANAGER = "aruba-hooks-deploy"
_PRECONDITION_FIELDS = ("uid", "generation")
"""The metadata that a patch tests. It omits the resourceVersion, which changes with each status update."""


class DeployError(CommandError):
    """The objects cannot be applied. The message says why, and what to do."""


class WriteRequest(NamedTuple):
    kind: str
    path: str
    content: Raw | list[Raw]
    """A new object, or the JSON patch for an existing object."""

    def with_annotation(self, live: Raw | None, key: str, value: str | None) -> "WriteRequest":
        """Returns a patch that also sets or removes an annotation. A create is returned unchanged."""
        existing = dig(live, "metadata", "annotations") or {}
        path = f"/metadata/annotations/{key.replace('/', '~1')}"
        if isinstance(self.content, dict) or (value is None and key not in existing):
            return self
        operation: Raw = (
            {"op": "remove", "path": path} if value is None else {"op": "add", "path": path, "value": value}
        )
        if not existing:
            operation |= {"path": "/metadata/annotations", "value": {key: value}}
        return self._replace(content=[*self.content, operation])


def collection_path(resource: ApiResource, namespace: str) -> str:
    try:
        return resource_path(resource, namespace)
    except ValueError:
        raise DeployError(f"{namespace!r} is not a valid namespace: specify a namespace with -n") from None


async def get_named(cluster: CommandClient, resource: ApiResource, namespace: str, name: str) -> Raw | None:
    return await get_object(cluster, f"{collection_path(resource, namespace)}/{name}")


def build_write(collection: str, desired: Raw, live: Raw | None, fields: tuple[str, ...]) -> WriteRequest:
    """Builds the create or the patch for an object. The patch removes those of `fields` that `desired` lacks."""
    if live is None:
        return WriteRequest(desired["kind"], collection, desired)
    spec = {name: value for name, value in (live.get("spec") or {}).items() if name not in fields} | desired["spec"]
    preconditions = [
        {"op": "test", "path": f"/metadata/{name}", "value": live["metadata"][name]} for name in _PRECONDITION_FIELDS
    ]
    path = f"{collection}/{live['metadata']['name']}"
    return WriteRequest(desired["kind"], path, [*preconditions, {"op": "add", "path": "/spec", "value": spec}])


def build_release(update: WriteRequest, live: Raw) -> WriteRequest:
    """Builds the patch that removes the finalizers of the object that `update` would change."""
    unchanged = (
        {"op": "test", "path": f"/metadata/{name}", "value": live["metadata"][name]} for name in ("uid", "finalizers")
    )
    return update._replace(content=[*unchanged, {"op": "remove", "path": "/metadata/finalizers"}])


async def request_retry(cluster: CommandClient, path: str) -> None:
    """Sets the annotation of the command `reconcile` on a Component. Raises `DeployError`."""
    patch = {"metadata": {"annotations": {RECONCILE_AT: format_precise(cluster.now())}}}
    await require(cluster.patch_path(path, patch, FIELD_MANAGER), "cannot ask the operator to try again", DeployError)


async def get_object(cluster: CommandClient, path: str) -> Raw | None:
    try:
        response = await cluster.request("GET", path)
    except RequestFailed as error:
        raise DeployError(f"{error}. Is {cluster.server} the right cluster?") from None
    if response.status_code == 404 and not is_not_found(response):
        if path.startswith(f"/apis/{flux.GROUP}/"):
            raise DeployError(
                "a Git repository needs Flux's source controller, which this cluster lacks. Clone the repository and "
                "deploy its folder, or install that controller"
            )
        if await runs_local_mode(cluster):
            raise DeployError("local mode runs without the Component operator", RUN_BOTH_LOCALLY.advise())
        install = INSTALL.advise(operators="it", flags=("--operator", "component"))
        raise DeployError("this cluster has no Component operator", install)
    if response.status_code not in (200, 404):
        raise DeployError(to_failure(response).text)
    return json_body(response) if response.is_success else None


async def send_write(cluster: CommandClient, write: WriteRequest, **query: str) -> Raw:
    method, media = ("POST", JSON) if isinstance(write.content, dict) else ("PATCH", JSON_PATCH)
    query |= {"fieldManager": FIELD_MANAGER, "fieldValidation": "Strict"}
    request = cluster.request(method, write.path, query=query, content=write.content, media=media)
    response = await require(request, f"cannot write the {write.kind}", DeployError)
    if response.is_success:
        return json_body(response)
    text = to_failure(response).text
    if is_not_found(response, "namespaces"):
        namespace = Subject(Key("", "Namespace", "", dig(json_body(response), "details", "name")))
        cause = f"cannot write the {write.kind}: its Namespace does not exist"
        raise DeployError(cause, CREATE_NAMESPACE.advise(namespace))
    if response.status_code == 409 or PATCH_MISMATCH in text:
        text = "it was changed by someone else in the meantime: run the command again"
    raise DeployError(f"cannot write the {write.kind}: {text}")
