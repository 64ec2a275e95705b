"""The setting `cloud-overrides`, with which an administrator adapts the operator to a small difference in the cloud.

The client applies it to every request and response, so the engine does not know of it. It cannot affect how the
operator recognizes its resources, and no state that it declares can mean that a resource is gone.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from copy import deepcopy
from difflib import get_close_matches
from typing import Annotated, Any, NamedTuple

from pydantic import BaseModel, ConfigDict, Field, StringConstraints, ValidationError

from hooks.aruba.model.kind import Collection, Kind
from hooks.aruba.model.live import Live
from hooks.aruba.model.states import StateClass, States, classify_state, declare_state
from hooks.aruba.model.wire import Call
from hooks.common.kube_types.objects import Raw, raw_at
from hooks.common.parsing.documents import read_map
from hooks.common.parsing.errors import InvalidFileError

_MemberPath = Annotated[str, StringConstraints(pattern=r"^[\w-]+(\.[\w-]+)*$")]
_PropertyPath = Annotated[str, StringConstraints(pattern=r"^properties(\.[\w-]+)+$")]
_State = Annotated[str, StringConstraints(max_length=40)]
"""With the ending of a declared state, it must fit into `status.cloudState`."""
_IDENTIFYING_MEMBERS = ("metadata.id", "metadata.uri", "metadata.name", "metadata.tags", "metadata.project")
_FINAL_STATES = (StateClass.FAILED, StateClass.DELETING, StateClass.GONE)


class RequestOverride(BaseModel):
    """The members to leave out of a request, and those to add if it lacks them, by their dotted paths."""

    model_config = ConfigDict(extra="forbid", frozen=True)

    omit: tuple[_MemberPath, ...] = ()
    add: Mapping[_MemberPath, Any] = {}


class ResponseOverride(BaseModel):
    """The properties to ignore, and a map from the new to the old path of those that the cloud has renamed."""

    model_config = ConfigDict(extra="forbid", frozen=True)

    omit: tuple[_PropertyPath, ...] = ()
    rename: Mapping[_PropertyPath, _PropertyPath] = {}


class KindOverride(BaseModel):
    """The entry of one kind in the setting."""

    model_config = ConfigDict(extra="forbid", frozen=True)

    ready_states: tuple[_State, ...] = Field((), alias="readyStates")
    pending_states: tuple[_State, ...] = Field((), alias="pendingStates")
    create: RequestOverride = RequestOverride()
    update: RequestOverride = RequestOverride()
    response: ResponseOverride = ResponseOverride()


class Override(NamedTuple):
    collection: Collection
    entry: KindOverride


Overrides = Sequence[Override]


def no_overrides() -> Overrides:
    return ()


# Applying the setting


def override_response(overrides: Overrides, path: str, live: Live) -> Live:
    """Returns a resource of the collection at `path` as the engine sees it."""
    entry = _entry_for(overrides, path)
    if entry is None:
        return live
    if entry.response.omit or entry.response.rename:
        body = deepcopy(dict(live.body))
        for new, old in entry.response.rename.items():
            if (value := raw_at(body, new)) is not None:
                _add(body, old, value)
        for member in entry.response.omit:
            _omit(body, member)
        live = live._replace(body=body)
    declared = {StateClass.READY: entry.ready_states, StateClass.IN_PROGRESS: entry.pending_states}
    for state_class, states in declared.items():
        if live.state.lower() in map(str.lower, states):
            return live.with_state(declare_state(live.state, state_class))
    return live


def override_request(overrides: Overrides, call: Call) -> Call:
    """Returns the request as it is sent. Only the bodies of creates and updates change, not those of actions."""
    is_create = call.method == "POST"
    entry = _entry_for(overrides, call.path if is_create else call.path.rpartition("/")[0])
    if entry is None or call.body is None:
        return call
    changes = entry.create if is_create else entry.update
    body = deepcopy(call.body)
    for member in changes.omit:
        _omit(body, member)
    for member, value in changes.add.items():
        _add(body, member, value)
    return call._replace(body=body)


def _entry_for(overrides: Overrides, collection_path: str) -> KindOverride | None:
    return next((override.entry for override in overrides if override.collection.has(collection_path)), None)


def _omit(body: Raw, member: str) -> None:
    *parents, name = member.split(".")
    for parent in _objects_at(body, parents, create=False):
        parent.pop(_spelling_in(parent, name), None)


def _add(body: Raw, member: str, value: Any) -> None:
    """Sets the member wherever it has no value."""
    *parents, name = member.split(".")
    for parent in _objects_at(body, parents, create=True):
        if parent.get(_spelling_in(parent, name)) is None:
            parent[_spelling_in(parent, name)] = deepcopy(value)


def _objects_at(value: Any, path: Sequence[str], *, create: bool) -> Iterator[Raw]:
    """Yields the objects at a path. If the path leads through a list, it continues in each item."""
    if isinstance(value, list):
        for item in value:
            yield from _objects_at(item, path, create=create)
    elif isinstance(value, dict) and not path:
        yield value
    elif isinstance(value, dict):
        name = _spelling_in(value, path[0])
        member = value.setdefault(name, {}) if create else value.get(name)
        yield from _objects_at(member, path[1:], create=create)


def _spelling_in(parent: Raw, name: str) -> str:
    """Returns the name as the object spells it. The API ignores the case, and its errors use capital letters."""
    return next((present for present in parent if present.lower() == name.lower()), name)


# Reading the setting


def parse_overrides(raw: str, catalog: Iterable[Kind]) -> tuple[Override, ...]:
    """Parses the setting, which is a YAML map by kind. Raises a ValueError that names the faulty entry."""
    try:
        document = read_map("the YAML", raw.encode())
    except InvalidFileError as error:
        raise ValueError(f"{error}; expected a map such as ElasticIP: {{readyStates: [Unassigned]}}") from None
    kinds = {str(kind): kind for kind in catalog if not kind.invocation}
    overrides = []
    for name, given in document.items():
        if name not in kinds:
            similar = get_close_matches(name, kinds, n=1, cutoff=0.5) or ["CloudServer"]
            raise ValueError(f"{name} is not a kind with a cloud resource of its own: expected one like {similar[0]}")
        entry = _read_entry(name, given)
        for fault in (
            *_check_states(kinds[name], entry),
            *_check_members(kinds[name], entry),
            *_check_response(kinds[name], entry.response),
        ):
            raise ValueError(f"{name}: {fault}")
        overrides.append(Override(kinds[name].collection, entry))
    return tuple(overrides)


def _read_entry(kind: str, given: object) -> KindOverride:
    try:
        return KindOverride.model_validate(given)
    except ValidationError as error:
        place = ".".join(map(str, (kind, *error.errors()[0]["loc"])))
        expected = (
            "expected the lists readyStates and pendingStates, create and update with a list omit and a map add, or "
            "response with a list omit and a map rename. Paths are dotted, as in properties.billingPlan"
        )
        raise ValueError(f"{place} is not valid: {expected}") from None


def _check_states(kind: Kind, entry: KindOverride) -> Iterator[str]:
    states = [*entry.ready_states, *entry.pending_states]
    if states and (kind.states is States.EXISTS or kind.collection.by_name):
        yield "this kind has no states, because it is ready as soon as it exists"
    for state in states:
        if (known := classify_state(States.SHOWN, state)) in _FINAL_STATES:
            yield f"the state {state} means {known.value}, which cannot be changed"
    for state in set(map(str.lower, entry.ready_states)) & set(map(str.lower, entry.pending_states)):
        yield f"the state {state} is in both readyStates and pendingStates"


def _check_members(kind: Kind, entry: KindOverride) -> Iterator[str]:
    has_properties = kind.collection.flat is None
    for member in (*entry.create.omit, *entry.create.add, *entry.update.omit, *entry.update.add):
        for protected, reason in _protected_members(kind):
            if _contains(member, protected) or _contains(protected, member):
                yield f"{member} cannot be changed, because {reason}"
        if not has_properties and _contains("properties", member):
            yield f"the requests of this kind have no member properties, so remove it from {member}"


def _check_response(kind: Kind, response: ResponseOverride) -> Iterator[str]:
    """The operator decides from links, parts and lists of items what it may delete, so these stay as they are."""
    lists = (field.at.path for field in kind.keyed if field.at is not None)
    sources = (field.at.path for field in kind.references if field.at is not None)
    protected = ["linkedResources", *(part.uri for part in kind.parts), *lists, *sources]
    for member in (*response.omit, *response.rename.values()):
        path = member.removeprefix("properties.")
        if any(_contains(path, other) or _contains(other, path) for other in protected):
            yield f"{member} cannot be changed in a response, because the operator decides from it what it may delete"


def _protected_members(kind: Kind) -> Iterator[tuple[str, str]]:
    """Yields the path of each member that the setting must not touch, with the reason."""
    prefix = "" if kind.collection.flat else "properties."
    identifying = [*_IDENTIFYING_MEMBERS, *(prefix + part.name for part in kind.parts)]
    if kind.collection.flat:
        identifying += ["name", kind.collection.id_member]
    for member in identifying:
        yield member, "the operator recognizes its resources by it"
    for field in kind.fields:
        if field.confidential is not None:
            yield prefix + field.confidential.path, "it is the confidential value of the object"
        if field.keyed is not None and field.at is not None:
            yield f"{prefix}{field.at.path}.{field.keyed.key}", "the cloud deletes the items that a request lacks"


def _contains(outer: str, inner: str) -> bool:
    return f"{inner.lower()}.".startswith(f"{outer.lower()}.")
