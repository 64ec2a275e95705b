"""Tells which inputs of a render are secret, and which fields of its objects depend on them."""

import asyncio
from collections.abc import Awaitable, Callable, Container
from contextlib import suppress

from hooks.common.deadline import half_of_time_left
from hooks.common.kube_types.results import RequestFailed
from hooks.common.parsing.documents import read_values
from hooks.common.parsing.errors import InvalidFileError
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.controllers.desired.origin import with_origin
from hooks.component.controllers.desired.own_objects import lookups_of
from hooks.component.controllers.ports import PassContext
from hooks.component.engine.decide.rollback.passwords import select_passwords
from hooks.component.model.component import Component
from hooks.component.model.digest import short_digest
from hooks.component.model.field_paths import differences
from hooks.component.model.secret_fields import FieldsByObject, find_secret_fields
from hooks.component.render.job import SecretInputs
from hooks.component.render.process import RenderResult
from hooks.component.sources.secrets import ReferencedData
from hooks.component.stored.revision import StoredRevision

_PROGRAM_SUFFIXES = (".yaml", ".yml", ".tpl", ".tgz")
"""A secret file with such a name is a part of the templates, which would not work with other content."""
RenderDecoy = Callable[[SecretInputs], Awaitable[RenderResult]]


async def prepare_stored(
    context: PassContext, inputs: Inputs, rendered: RenderResult, revision: StoredRevision, render: RenderDecoy
) -> StoredRevision:
    """Adds the revision's origin, and what a later plan or rollback must know about its secret inputs."""
    component = context.component
    fields = await _render_secret_fields(context, inputs, rendered, render)
    values = await read_secret_values(component, inputs.secrets)
    passwords = await asyncio.to_thread(select_passwords, values, rendered.objects) if values else {}
    others = await digest_besides_passwords(component, inputs.secrets, passwords) if passwords else None
    revision = with_origin(revision, component.checked_spec, inputs)
    return revision._replace(secret_fields=fields, passwords=passwords, besides_passwords=others)


async def digest_besides_passwords(component: Component, secrets: ReferencedData, passwords: Container[str]) -> str:
    """Identifies the Secrets of the spec with all their values, but of a password only the blanks around it."""
    found = await _read_all_values(component, secrets)
    others = {
        name: str(value).replace(str(value).strip(), "") if name in passwords else value
        for name, value in found.items()
    }
    return short_digest(secrets.secret_origins, dict(secrets.secret_variables), others)


async def read_secret_values(component: Component, secrets: ReferencedData) -> dict[str, str]:
    """Returns the values and variables that come from Secrets, by names such as `db.password` and `${TOKEN}`."""
    found = await _read_all_values(component, secrets)
    texts = {name: str(value).strip() for name, value in found.items() if type(value) in (str, int)}
    return {name: text for name, text in texts.items() if text not in ("", "true", "false")}


async def _read_all_values(component: Component, secrets: ReferencedData) -> dict[str, object]:
    found: dict[str, object] = {f"${{{name}}}": secrets.variables[name] for name in secrets.secret_variables}
    references = (component.spec and component.spec.valuesFrom) or ()
    for reference, (origin, content) in zip(references, secrets.values, strict=True):
        if origin not in secrets.secret_origins:
            continue
        if reference.targetPath:
            found[reference.targetPath] = content.decode(errors="replace")
            continue
        with suppress(InvalidFileError):  # the render reports it
            values = await asyncio.to_thread(read_values, {origin: content})
            found |= {path: value for path, _, value in differences(None, values)}
    return found


async def _render_secret_fields(
    context: PassContext, inputs: Inputs, rendered: RenderResult, render: RenderDecoy
) -> FieldsByObject | None:
    """Renders a decoy if there are secret inputs. Returns None if that takes over half of the time that is left.

    If the decoy render has a fault, it has no objects, so all fields count as secret.
    """
    secret = _find_secret_inputs(inputs)
    looks_up_secrets = any(query[2] == "Secret" for query in lookups_of(rendered))
    decrypts = bool(inputs.secrets.keys and rendered.secrets)
    if not (any(secret) or looks_up_secrets or decrypts or ("seed",) in rendered.queries):
        return {}
    try:
        with half_of_time_left(context.ports.clock):
            decoy = await render(secret)
    except RequestFailed:
        return None
    return await asyncio.to_thread(find_secret_fields, rendered.objects, decoy.objects, context.component.redactor)


def _find_secret_inputs(inputs: Inputs) -> SecretInputs:
    secrets, source = inputs.secrets, inputs.source
    data_files = (path for path in source.files if not path.endswith(_PROGRAM_SUFFIXES)) if source.sensitive else ()
    paths = tuple(path for path in data_files if source.files[path] in source.sensitive)
    return secrets.secret_origins, tuple(secrets.secret_variables), paths


def has_foreign_secrets(component: Component, rendered: RenderResult, default_namespace: str) -> bool:
    """Says whether the templates write or look up a Secret outside of the Component's own Namespace."""
    is_remote = component.spec is None or component.spec.kubeConfig is not None
    holders = (obj for obj in rendered.objects if obj["kind"] == "Secret")
    namespaces = {obj["metadata"].get("namespace") or default_namespace for obj in holders}
    for _, _, kind, namespace, _, kubeconfig in lookups_of(rendered):
        if kind == "Secret":
            namespaces.add("" if kubeconfig else namespace)
    return bool(namespaces) if is_remote else not namespaces <= {component.namespace}


def may_store_notes(component: Component, rendered: RenderResult, default_namespace: str) -> bool:
    """Notes can repeat any Secret that the chart renders or looks up, so all of these must be in its Namespace."""
    if component.spec is None or component.spec.kubeConfig or default_namespace != component.namespace:
        return False
    return not has_foreign_secrets(component, rendered, default_namespace)
