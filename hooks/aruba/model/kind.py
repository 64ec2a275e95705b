"""`Kind`, the declaration of one kind of resource: all that the engine knows about it, as data."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import timedelta
from functools import cache, cached_property
from typing import Any, NamedTuple

from hooks.aruba.model.by_name import ByName
from hooks.aruba.model.fields import FieldSpec, spec_fields
from hooks.aruba.model.groups import GROUPS
from hooks.aruba.model.health import Health
from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.marks import UsedBy
from hooks.aruba.model.output import Output
from hooks.aruba.model.paths import is_id, segment
from hooks.aruba.model.resize import Resize
from hooks.aruba.model.schema import BaseSpec, CommonStatus
from hooks.aruba.model.states import States
from hooks.aruba.model.tag_in_name import TagInName
from hooks.common.kube_types.objects import Raw


class Names(NamedTuple):
    """The names of a kind in Kubernetes, for example `CloudServer`, `cloudservers`, `cs` and `arucs`."""

    kind: str
    plural: str
    short: str
    long_short: str

    @property
    def singular(self) -> str:
        return self.kind.lower()


@cache
def _pattern(path: str) -> re.Pattern[str]:
    return re.compile(re.sub(r"\\{(\w+)\\}", r"(?P<\1>[^/]+)", re.escape(path)))


DEFAULT_VERSION = "1.0"


class Versions(NamedTuple):
    """The query parameter `api-version` of each request for a resource (api §3.1). Actions have the default."""

    create: str = DEFAULT_VERSION
    read: str = DEFAULT_VERSION
    """For one resource, and for the list."""
    update: str = DEFAULT_VERSION
    delete: str = DEFAULT_VERSION


class Collection(NamedTuple):
    """The API path of the resources of a kind. Placeholders are kinds in lower case: `{project}`, `{vpc}`."""

    path: str
    versions: Versions = Versions()
    by_name: ByName | None = None
    tag_in_name: TagInName | None = None
    cloud_names: bool = False
    """The cloud replaces the name of a new resource, and may drop its tags."""
    drops_tags: bool = False
    """The cloud is known not to return the tags of this kind, so a resource without them may still be ours."""

    @property
    def flat(self) -> ByName | TagInName | None:
        """The shape of the bodies, if they lack `metadata` and `properties`."""
        return self.by_name or self.tag_in_name

    @property
    def id_member(self) -> str:
        """The member of a response that identifies a resource."""
        return self.by_name.at if self.by_name else self.tag_in_name.id if self.tag_in_name else "metadata.id"

    @property
    def placeholders(self) -> tuple[str, ...]:
        return tuple(_pattern(self.path).groupindex)

    def ids(self, path: str) -> dict[str, str]:
        """Returns the IDs in a path by placeholder, or an empty dict if the path does not match."""
        found = _pattern(self.path).fullmatch(path)
        return found.groupdict() if found else {}

    def version_of(self, method: str, path: str) -> str | None:
        """Returns the version of a request for this collection or one of its resources, and None for any other."""
        versions = self.versions
        if self.ids(path):
            return {"GET": versions.read, "POST": versions.create}.get(method)
        if self.ids(path.rpartition("/")[0]):
            updates = dict.fromkeys(("PUT", "PATCH"), versions.update)
            return {"GET": versions.read, "DELETE": versions.delete, **updates}.get(method)
        return None

    def has(self, path: str) -> bool:
        """Whether the path is one of this collection, with valid IDs."""
        ids = self.ids(path)
        valid = len(ids) == len(self.placeholders) and all(map(is_id, ids.values()))
        return valid and self.path.format_map(ids) == path

    @property
    def name(self) -> str:
        """The last segment of the path, such as `blockStorages`."""
        return self.path.rsplit("/", 1)[-1]

    def at(self, ids: Mapping[str, str]) -> str:
        """Returns the path with these IDs. Raises KeyError for a missing ID and ValueError for an invalid one."""
        return self.path.format_map({name: segment(ids[name]) for name in self.placeholders})


class Put(NamedTuple):
    """Changes `fields` with a PUT whose body has the members `metadata` and the properties `body`.

    Members keep the values that the cloud returns, except for the fields of the spec.
    """

    fields: tuple[str, ...]
    body: tuple[str, ...] = ()
    metadata: tuple[str, ...] = ("name", "tags", "location")
    may_be_ignored: tuple[str, ...] = ()
    """Fields that the cloud may accept and then ignore. A difference in only these does not repeat the request."""
    if_changed: tuple[str, ...] = ()
    """Fields outside of `body`. A request contains such a field only if it changes it."""
    translated: bool = False
    """Responses have another shape than this request, so it is built with the kind's `Translation`."""
    only_if_shown: tuple[str, ...] = ()
    """Fields that a resource may really lack, so that the spec's value does not replace a missing one."""
    repeated: tuple[str, ...] = ()
    """Properties that the request cannot change, but repeats exactly as the cloud shows them."""
    whole: tuple[str, ...] = ()
    """Nested properties that the API refuses if a member is missing. The request then omits them."""
    required: tuple[str, ...] = ()
    """Immutable fields without which the API refuses the request. If one is hidden, even a schema default is sent."""
    method: str = "PUT"
    keeps_other_tags: bool = False
    """Tags that the spec has never had are no difference, and are not removed. The status needs `managedTags`."""
    edit_only: bool = False
    """The request changes one field, and only after an edit of that field. The status needs `edits`."""


class Action(NamedTuple):
    """Changes the references in `field` with a POST to `<resource>/<name>`, whose body lists additions and removals.

    `add` and `remove` are the names of these lists (api §8.9).
    """

    name: str
    field: str
    add: str
    remove: str

    @property
    def fields(self) -> tuple[str, ...]:
        return (self.field,)


class Switch(NamedTuple):
    """Changes `field` with a POST to `<resource>/<name>` that has no body. `names` has the name for each value."""

    field: str
    names: Mapping[str, str]

    @property
    def fields(self) -> tuple[str, ...]:
        return (self.field,)


class Rotate(NamedTuple):
    """Sends the confidential `field` again when its Secret has changed: a PUT to `<resource>/<name>`.

    Without a name, the kind's `Put` sends it, and has the value whatever else it changes.
    """

    field: str
    name: str = ""

    @property
    def fields(self) -> tuple[str, ...]:
        return (self.field,)


Change = Put | Action | Switch | Rotate


class Replace(NamedTuple):
    """No request changes `fields`, so an edit creates a new resource, and then deletes the old one (protocol §16).

    Only for resources without data, that nothing refers to.
    """

    fields: tuple[str, ...]
    unique: tuple[str, ...] = ()
    """Fields whose combination the cloud may allow only once in a collection. An edit may then delete first."""
    follows_owner: bool = False
    """An edit of the reference to the owner replaces the resource too, with one inside the new owner."""


class ReportedContents(NamedTuple):
    """Resources of the child `kind` that have no object are listed in the status `field`, and named in the message.

    `describe` receives such a resource. `text` introduces them in the message, and `advice` is the next step.
    """

    kind: str
    field: str
    describe: Callable[[Live], str]
    text: str
    advice: str


def rule(test: Callable[..., Any]) -> str:
    """Returns the name of a rule in messages, from its function: `image_when_bootable` -> `ImageWhenBootable`."""
    return "".join(part.capitalize() for part in test.__name__.split("_"))


class Check(NamedTuple):
    """A rule about the values of these fields. `test` receives the spec and returns what is wrong, or None."""

    fields: tuple[str, ...]
    test: Callable[[Any], str | None]


class Impossible(NamedTuple):
    """Describes values that cannot work, for a warning at `kubectl apply`.

    `when` is a CEL condition on the spec, `self`. `text` must contain no quotation marks.
    """

    when: str
    text: str


class Refusal(NamedTuple):
    """Advice for a create that the cloud calls invalid with a text that `pattern` finds.

    `advice` receives the spec, and returns None if it does not apply. `temporary`: the same spec may succeed soon.
    `temporary_for` says the same for a limited time after the source of a copy, or else the owner, has become Active.
    `retry_for` counts from the same time: the refusal is reported as usual, but the request is repeated every minute.
    """

    pattern: str
    advice: Callable[[Any], str | None]
    temporary: bool = False
    temporary_for: timedelta = timedelta()
    also_changes: bool = False
    retry_for: timedelta = timedelta()


class ReferenceCheck(NamedTuple):
    """A rule about a referenced object. `test` receives its stored spec and returns what is wrong with it, or None."""

    reference: str
    test: Callable[[Mapping[str, Any]], str | None]
    lasting: bool = False
    """It is also a warning about a resource that exists."""


class Sibling(NamedTuple):
    """A rule about the other resources of the collection, checked before a create.

    `test` receives the spec and one of these resources, and returns what prevents the create, or None.
    """

    test: Callable[[Any, Live], str | None]


class Pointer(NamedTuple):
    """A resource that the spec names by its API path, and that must exist before a create.

    `path` receives the spec and returns that path, or None. `within` is the collection that must contain the resource,
    with the placeholders of the kind's own path. `field` is the field that has the path. A user may write only the ID
    there, which the engine completes. `reference` is the field that takes the name of an object instead.
    """

    path: Callable[[Any], str | None]
    within: str
    field: str
    reference: str


class Prerequisite(NamedTuple):
    """A resource that must be ready inside a referenced one before a create, such as a rule in a security group.

    `test` receives each resource of `kind` there, whether or not it has an object. `text` describes the resource for
    messages. `sample` has the changes to the minimal sample of `kind` that make it pass the test.
    """

    reference: str
    kind: str
    test: Callable[[Live], bool]
    text: str
    sample: Mapping[str, Any]


class Holder(NamedTuple):
    """A collection of the project whose resources prevent the deletion of this one, such as `Aruba.Storage/snapshots`.

    `by` is the property that refers to this resource.
    """

    collection: str
    by: str
    risk: str = ""
    """Why the operator waits although the cloud may accept the DELETE, as a clause. `allow-delete` accepts the risk."""
    parent: str = ""
    """The property that refers to the owner of this resource, if `by` has only a name."""
    increments: tuple[str, str] | None = None
    """The field and value of an incremental copy, which holds the earlier copies of the same source `by`."""


class Part(NamedTuple):
    """A resource that the cloud makes with this one, and deletes with it. It gets no object.

    `name` is the property of the create that names it. Its value is the owner tag, so that the name is new. `uri` is
    the property of a response that refers to it. With its `kind`, the operator deletes a part that the cloud has left.
    """

    name: str
    uri: str
    kind: str = ""


class Invocation(NamedTuple):
    """The create is a POST without a body to `<copy>/<name>`, which overwrites the source of that copy.

    `reference` names the copy, and the kind's collection is that of the copy. The cloud keeps no record of the request,
    so nothing can be looked up, imported or deleted, and no request that has left is repeated (protocol §18).
    """

    reference: str
    name: str


class Translation(NamedTuple):
    """Converts values for a kind whose API uses other values than its spec, such as `ANY` for `ALL`.

    `write` converts the properties of a request, `read` a resource from the API. `plain` converts the values of a spec
    to those that `read` returns, so that the two can be compared.
    """

    write: Callable[[Raw], Raw]
    read: Callable[[Live], Live]
    plain: Callable[[dict[str, Any]], dict[str, Any]]


@dataclass(frozen=True)
class Kind:
    """One kind. Its owner, the order of deletions, the CRD, RBAC rules and reference pages are derived from this."""

    names: Names
    spec: type[BaseSpec]
    status: type[CommonStatus]
    collection: Collection
    sample: Mapping[str, Any]
    full_sample: Mapping[str, Any] = field(default_factory=dict)
    sample_needs: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    """By reference: the samples name an object of their own there, which is a minimal sample with these changes."""
    group: str = ""
    """One of `GROUPS`: the kind is served only where the setting `kind-groups` names it."""
    states: States = States.SHOWN
    changes: tuple[Change, ...] = ()
    checks: tuple[Check, ...] = ()
    output: Output | None = None
    fixed: Mapping[str, Any] = field(default_factory=dict)
    """Properties that every create contains: the API's default would do harm, or it accepts only one value."""
    delete_query: Mapping[str, str] = field(default_factory=dict)
    """Query parameters that every DELETE contains, because the API's default would do harm."""
    located: bool = True
    """Whether a create contains `metadata.location`. A PUT contains it only if its `Put` says so."""
    translation: Translation | None = None
    reference_checks: tuple[ReferenceCheck, ...] = ()
    siblings: tuple[Sibling, ...] = ()
    pointers: tuple[Pointer, ...] = ()
    held_by: tuple[Holder, ...] = ()
    may_delete: tuple[str, ...] = ()
    """References to resources with data that the cloud may delete together with this one."""
    parts: tuple[Part, ...] = ()
    presets: Mapping[str, str] = field(default_factory=dict)
    """By kind: a pattern for the name of the default resource that the cloud may create inside a new resource."""
    may_leave: tuple[str, ...] = ()
    """Kinds with data that the resource may create in its project. An Event names them after the deletion."""
    inventory: str = ""
    """Child collection that lists all contents of the resource. Messages about a refused deletion name them."""
    recreate: bool = True
    """Whether a resource that was deleted in the cloud is created again by default. False if data would be missing."""
    irreplaceable: bool = False
    """Requires an annotation on the object itself before a lost resource is created again. No default suffices."""
    max_job_duration: timedelta = timedelta()
    """How long after a phase starts a running cloud job counts as progress. See `changes_by_itself`."""
    cel: tuple[tuple[str, str, str], ...] = ()
    """Additional CEL rules for `spec`: rule, message, field path."""
    replace: Replace = Replace(())  # noqa: RUF009 - a tuple cannot change

    free_when: Mapping[str, str] = field(default_factory=dict)
    """By field: a CEL condition under which the API server allows an edit that no request can make."""
    notes: tuple[Callable[[Any, Live], str | None], ...] = ()
    """Warnings about a resource that is ready. Each receives the spec and the resource."""
    refusals: tuple[Refusal, ...] = ()
    impossible: tuple[Impossible, ...] = ()
    """Warnings at `kubectl apply`. Declare one for each way in which a check can fail."""
    own_consent: bool = False
    """Whether the role that shares a Namespace's objects omits the kind: to share a server is not to share this."""
    deleted_last: bool = False
    """Whether its owner deletes it after all other children, which may need it without having a reference to it."""
    ends: tuple[str, ...] = ()
    """Fields with the time after which the resource does nothing. After that, it is neither created nor corrected."""
    evidence: str = "OpenAPI"
    """The source of our knowledge about the kind, for the table of kinds."""
    stateless: bool = False
    """The resource holds no data of its own, although `recreate` is False: the data of a server is on its volumes."""
    prerequisites: tuple[Prerequisite, ...] = ()
    invocation: Invocation | None = None
    resize: Resize | None = None
    created_quickly: Callable[[Any], bool] | None = None
    """Receives the spec, and says that this resource's creation is no long job, so `max_job_duration` is not added."""
    allows: str = ""
    """For a permission: what it allows. Such a resource never outlives its object without a question or a Warning."""
    likely_mistakes: Mapping[str, Callable[[Raw], str | None]] = field(default_factory=dict)
    """By field: receives the spec, and returns a warning of `check` and `plan` about a value that is probably wrong."""
    initial_content: tuple[str, ...] = ()
    """The fields that say which data a new resource starts with."""
    edit_advice: Mapping[str, str] = field(default_factory=dict)
    """By field: what to do instead of an edit that the API server refuses."""
    reported_contents: ReportedContents | None = None
    health: Health | None = None
    may_be_absent: tuple[str, ...] = ()
    """Fields that a response can lack although the cloud hides nothing, so that an ignored value goes unnoticed."""

    def __post_init__(self) -> None:
        if bool(self.output) != ("connectionSecret.name" in self.by_name and "connection" in self.status.model_fields):
            raise ValueError(f"{self.names.kind}: an Output, spec.connectionSecret and ConnectedStatus go together")
        if self.group and self.group not in GROUPS:
            raise ValueError(f"{self.names.kind}: the group {self.group} is not one of {', '.join(GROUPS)}")
        if (self.replace.fields or self.resize) and self.holds_data:
            raise ValueError(f"{self.names.kind}: an edit must not replace a resource that holds data")
        if self.invocation and not self.overwrites:
            raise ValueError(f"{self.names.kind}: an Invocation needs a reference with the mark Overwrites")
        self._check_fields()

    def _check_fields(self) -> None:
        kinds = {f.to.kind.lower() for f in self.fields if f.to is not None and not f.many}
        for name in self.collection.placeholders:
            if name not in kinds:
                raise ValueError(f"{self.names.kind}: the path needs {{{name}}}, but no reference leads there")
        for change in self.changes:
            is_edit_only = isinstance(change, Put) and change.edit_only
            if is_edit_only and (len(change.fields) != 1 or "edits" not in self.status.model_fields):
                raise ValueError(f"{self.names.kind}: a Put with edit_only needs exactly one field, and EditedStatus")
            for name in change.fields:
                if name not in self.by_name:
                    raise ValueError(f"{self.names.kind}: a change names the unknown field {name}")
                if not self.by_name[name].compared and not isinstance(change, Rotate):
                    raise ValueError(f"{self.names.kind}: the changed field {name} cannot be read back")
        placed = {self.parent_field(name).name for name in self.collection.placeholders}
        for f in self.fields:
            if not (f.compared or f.ignored or f.supplies or f.confidential or f.variables) and f.name not in placed:
                raise ValueError(f"{self.names.kind}: {f.name} is neither compared, nor on the path, nor Ignored(why)")

    @cached_property
    def fields(self) -> tuple[FieldSpec, ...]:
        return tuple(spec_fields(self.spec))

    @cached_property
    def by_name(self) -> dict[str, FieldSpec]:
        return {f.name: f for f in self.fields}

    @cached_property
    def references(self) -> tuple[FieldSpec, ...]:
        return tuple(f for f in self.fields if f.to is not None)

    @cached_property
    def mutable(self) -> frozenset[str]:
        """The fields that a request can change. An edit of any other field is refused."""
        return frozenset(name for change in self.changes for name in change.fields)

    @cached_property
    def edit_only(self) -> tuple[FieldSpec, ...]:
        """The mutable fields whose drift is never corrected."""
        puts = (change for change in self.changes if isinstance(change, Put) and change.edit_only)
        return tuple(self.by_name[put.fields[0]] for put in puts)

    @cached_property
    def attachments(self) -> tuple[FieldSpec, ...]:
        """The references that actions change."""
        return tuple(self.by_name[change.field] for change in self.changes if isinstance(change, Action))

    @cached_property
    def occupies(self) -> tuple[FieldSpec, ...]:
        """The references to addresses and volumes, which are in use for as long as the resource has them."""
        return tuple(f for f in self.references if f.exclusive and not f.overwrites)

    @cached_property
    def unconfirmable(self) -> tuple[str, ...]:
        """The fields that the cloud could ignore in a request, without a response that shows it."""
        unread = {f.name for f in self.fields if f.confidential or f.variables or (f.at and not f.compared)}
        return tuple(f.name for f in self.fields if f.name in (*unread, *self.may_be_absent, "tags"))

    @cached_property
    def rebuild_fields(self) -> tuple[FieldSpec, ...]:
        rebuild = self.resize.rebuild if self.resize else None
        return tuple(self.by_name[name] for name in rebuild.fields) if rebuild else ()

    @cached_property
    def variables(self) -> FieldSpec | None:
        """The field with the variables of the user data, if the kind has user data."""
        return next((f for f in self.fields if f.variables), None)

    @cached_property
    def has_fixed_tags(self) -> bool:
        """Whether only the create sets the tags. An edit is accepted, because teams retag all objects at once."""
        return "tags" in self.by_name and "tags" not in self.mutable

    @cached_property
    def keeps_other_tags(self) -> bool:
        return any(isinstance(change, Put) and change.keeps_other_tags for change in self.changes)

    @cached_property
    def rotation(self) -> Rotate | None:
        return next((change for change in self.changes if isinstance(change, Rotate)), None)

    @cached_property
    def default_change(self) -> Put | None:
        """The request that can remove the flag `default`, which makes the cloud refuse a deletion (api §9.3)."""
        return next((change for change in self.changes if isinstance(change, Put) and "default" in change.body), None)

    @cached_property
    def keyed(self) -> tuple[FieldSpec, ...]:
        return tuple(f for f in self.fields if f.keyed is not None)

    def part_ids(self, live: Live) -> frozenset[str]:
        """Returns the IDs of the resources that the cloud creates and deletes together with this one."""
        uris = (live.mirror, *(live.get(part.uri) for part in self.parts))
        return frozenset(map(last_segment, uris)) - {""}

    @cached_property
    def status_marks(self) -> tuple[tuple[str, object], ...]:
        """The marks of the status fields, each with the name of its field."""
        return tuple((name, mark) for name, info in self.status.model_fields.items() for mark in info.metadata)

    @cached_property
    def used_by(self) -> tuple[str, UsedBy] | None:
        """The status field that names the user, if a resource of this kind serves one user at a time."""
        return next(((name, mark) for name, mark in self.status_marks if isinstance(mark, UsedBy)), None)

    @cached_property
    def source(self) -> FieldSpec | None:
        """The reference to the original, if resources of this kind are copies."""
        return next((f for f in self.references if f.source), None)

    @cached_property
    def overwrites(self) -> FieldSpec | None:
        return next((f for f in self.references if f.overwrites), None)

    @cached_property
    def owner(self) -> FieldSpec | None:
        """The reference to the owner, from the last placeholder of the path. None for Project."""
        if not self.collection.placeholders:
            return None
        return self.parent_field(self.collection.placeholders[-1])

    @property
    def owner_kind(self) -> str:
        """The name of the owner's kind; empty for Project."""
        return self.owner.target_kind if self.owner is not None else ""

    @property
    def changes_by_itself(self) -> bool:
        """Whether long jobs of the cloud change the resource, so that a PUT must be built from a fresh read."""
        return bool(self.max_job_duration)

    @property
    def holds_data(self) -> bool:
        """Whether a deletion destroys what no manifest brings back: data, a key or an address."""
        return not (self.recreate or self.stateless or self.inventory or self.overwrites)

    @property
    def may_contain_data(self) -> bool:
        """Whether the resource holds data, or is a project, which contains resources that do."""
        return self.holds_data or bool(self.inventory)

    @property
    def needs_own_consent(self) -> bool:
        """Whether no default for many objects may replace a lost resource. A new copy would have other data."""
        return self.irreplaceable or self.source is not None

    def translated(self, live: Live) -> Live:
        """Returns the resource in the form that the marks of the spec describe."""
        return live if self.translation is None else self.translation.read(live)

    def is_bound(self, field: FieldSpec) -> bool:
        """Whether the field is a reference that must lead to the same resource for as long as this one exists."""
        changes = field.name in self.mutable or field.name in self.replace.fields or field.attached_later
        return field.to is not None and not (changes or field.seed)

    def hidden_required_fields(self, live: Live) -> list[str]:
        """Returns the fields that a PUT must repeat, although the cloud does not show them for this resource."""
        required = (name for change in self.changes if isinstance(change, Put) for name in change.required)
        return [name for name in dict.fromkeys(required) if not self.by_name[name].read(live)]

    def uses(self, kind: str) -> list[FieldSpec]:
        """Returns the references to a kind, except for the one to the owner."""
        return [f for f in self.references if f is not self.owner and f.target_kind == kind]

    def parent_field(self, placeholder: str) -> FieldSpec:
        """Returns the reference that provides the ID for a placeholder."""
        return self._parent_fields[placeholder]

    @cached_property
    def _parent_fields(self) -> dict[str, FieldSpec]:
        single = (f for f in reversed(self.references) if not f.many and f.supplies is None)
        return {f.to.kind.lower(): f for f in single if f.to is not None}

    def __str__(self) -> str:
        return self.names.kind
