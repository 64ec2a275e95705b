"""Determines the object's tenant, and whether its Namespace may use that tenant and the objects it refers to.

This happens before any call to Vault or to the cloud. An object that may not be referred to is treated as
if it did not exist, so that nobody learns anything about it.
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.policies import EngineSettings, namespace_annotations
from hooks.aruba.engine.read.references import ResolvedRefs, other_namespaces, spec_tenant
from hooks.aruba.engine.read.status import is_reconcile_requested, read_status
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import DELETE_POLICY, REFERENCE_GRANTS, RESOURCE_TENANT, create_attempt
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import named_references, omitted
from hooks.aruba.model.phases import GROUP, VERSION
from hooks.aruba.model.tenant import is_valid_tenant
from hooks.common.advice import Advice, Subject
from hooks.common.deadline import Deadline
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.common.reconcile.ports import KubePort
from hooks.common.text import list_first
from hooks.common.webhook_api.requests import Parent, Related, SyncCall

ALLOWED_TENANTS = "arubacloud.com/tenants"
"""On a Namespace: the tenants that its objects may name, separated by commas."""
ADOPTION_GRANTS = "arubacloud.com/allow-adoption-in"
"""On a Namespace: the IDs of the projects in which its objects may adopt, separated by commas; `*` means all.

The list has IDs, because the names of projects are not unique.
"""
SAME_TENANT = "same-tenant"
NOT_ALLOWED = "TenantNotAllowed"
NOT_PERMITTED = "ReferenceNotPermitted"
ADOPTION_NOT_ALLOWED = "AdoptionNotAllowed"
MAX_NAMESPACES = 10
"""Maximum number of Namespaces that one pass reads. A missing Namespace costs a request in every pass."""


class WildcardSet(frozenset[str]):
    """Names from an annotation; `*` stands for every name."""

    def __contains__(self, name: object) -> bool:
        return super().__contains__(name) or super().__contains__("*")


class Grants(NamedTuple):
    """The grants in the annotations of a Namespace. Without `raw` it allows nothing, and `error` may say why."""

    raw: Raw | None
    error: str = ""

    @property
    def remark(self) -> str:
        return f" ({self.error})" if self.error else ""

    @property
    def tenants(self) -> frozenset[str]:
        return frozenset(_split_annotation(self.raw, ALLOWED_TENANTS))

    @property
    def grants(self) -> frozenset[str]:
        return WildcardSet(_split_annotation(self.raw, REFERENCE_GRANTS))

    @property
    def adoptable(self) -> WildcardSet:
        return WildcardSet(name.lower() for name in _split_annotation(self.raw, ADOPTION_GRANTS))


class TenancyCheck(NamedTuple):
    """The tenancy rules that the object breaks."""

    for_calls: tuple[Violation, ...] = ()
    """They forbid every call to the cloud, deletion included."""
    for_changes: tuple[Violation, ...] = ()
    """They forbid creating and changing the resource."""


async def read_namespaces(
    kind: Kind,
    call: SyncCall,
    settings: EngineSettings,
    kube: KubePort,
    deadline: Deadline,
    moved_to: Iterable[str] = (),
) -> Mapping[str, Grants] | KubeFailure:
    """Reads the Namespaces whose annotations the settings ask for. Returns a KubeFailure only if a retry may help.

    `moved_to` are the Namespaces to which referenced objects have moved.
    """
    names = _relevant_namespaces(kind, call.parent, settings, moved_to)
    orphaned = call.finalizing and call.parent.metadata.annotations.get(DELETE_POLICY) == "orphan"
    if orphaned or not names:  # orphaning must work despite any failure, so it reads nothing
        return {}
    unread = Grants(None, f"but one object can use at most {MAX_NAMESPACES} Namespaces: refer to fewer Namespaces")
    found = dict.fromkeys(names, unread)
    reads = await kube.gather(_read_namespace(name, call, kube, deadline) for name in names[:MAX_NAMESPACES])
    for name, read in zip(names, reads, strict=False):
        if isinstance(read, KubeFailure):
            return read
        found[name] = read
    return found


async def _read_namespace(name: str, call: SyncCall, kube: KubePort, deadline: Deadline) -> Grants | KubeFailure:
    # A deletion needs a new read. Other writes get theirs in `act.stale_calls`.
    bypass_cache = call.finalizing or is_reconcile_requested(call.parent)
    cached = {} if bypass_cache else call.related.get("Namespace.v1", {}).get(name, {})
    raw = await kube.get_namespace(name, deadline, str(cached.get("metadata", {}).get("resourceVersion", "")))
    if not isinstance(raw, KubeFailure):
        return Grants(raw)
    return Grants(None, f"it cannot be read: {raw.text}") if raw.permanent else raw


def _relevant_namespaces(kind: Kind, parent: Parent, settings: EngineSettings, moved_to: Iterable[str]) -> list[str]:
    own = parent.metadata.namespace or ""
    names = [own] if settings.restricts_tenants or settings.adoption == "namespace" else []
    if settings.requires_grants:
        names += [*other_namespaces(kind, parent), *moved_to]
    return [name for name in dict.fromkeys(names) if name]


def _split_annotation(raw: Raw | None, annotation: str) -> list[str]:
    listed = namespace_annotations(raw).get(annotation, "")
    return [name for part in listed.split(",") if (name := part.strip())]


def adoptable_projects(meta: ObjectMeta, settings: EngineSettings, namespaces: Mapping[str, Grants]) -> WildcardSet:
    """Returns the IDs of the projects in which this object may adopt, in lower case."""
    if settings.adoption != "namespace":
        return WildcardSet(["*"] if settings.adoption == "any" else [])
    return namespaces.get(meta.namespace or "", Grants(None)).adoptable


async def may_adopt_from(
    owner: OtherObject, namespace: str, settings: EngineSettings, kube: KubePort, deadline: Deadline
) -> bool | KubeFailure:
    """Whether objects of a Namespace may adopt in the project that has the resource of another object."""
    scope = settings.for_kind(owner.kind).adoption
    if scope != "namespace":
        return scope == "any"
    raw = await kube.get_namespace(namespace, deadline)
    if isinstance(raw, KubeFailure):
        return raw
    return str(owner.status.get("projectID") or owner.id).lower() in Grants(raw).adoptable


def named_tenant(parent: Parent, references: ResolvedRefs) -> str:
    """Returns the tenant in the spec, else that of the Project, else an empty string."""
    project = _project_reference(references)
    own = spec_tenant(references.spec, parent.spec)
    return own or (str(project.spec.get("tenant") or "") if project is not None else "")


def _project_reference(references: ResolvedRefs) -> OtherObject | None:
    return next((reference for reference in references.objects if reference.kind.owner is None), None)


def permitted_objects(kind: Kind, parent: Parent, related: Related, namespaces: Mapping[str, Grants]) -> Related:
    """Returns the related objects without those that this object may not refer to."""
    if not namespaces:
        return related
    denied = denied_references(kind, parent, namespaces)
    hidden = {(f"{k}.{GROUP}/{VERSION}", f"{namespace}/{name}") for k, namespace, name in denied}
    if not hidden:
        return related
    return {group: {k: v for k, v in items.items() if (group, k) not in hidden} for group, items in related.items()}


def check_tenancy(
    kind: Kind,
    parent: Parent,
    references: ResolvedRefs,
    call_tenant: str,
    settings: EngineSettings,
    namespaces: Mapping[str, Grants],
) -> TenancyCheck:
    """Checks the tenant that the object names, and `call_tenant`, which may be an earlier one.

    `call_tenant` comes from an annotation, in which the author of the object could name somebody else's account.
    """
    in_spec = named_tenant(parent, references)
    own_namespace = namespaces.get(parent.metadata.namespace or "") if settings.restricts_tenants else None
    project = _project_reference(references)
    unknown = not in_spec and (project.raw is None if project is not None else bool(omitted(kind, parent.spec)))
    spec_errors = () if in_spec == call_tenant or unknown else _check_tenant(in_spec, parent, own_namespace)
    for_changes = [*spec_errors, *_check_tenant_required(kind, in_spec, settings)]
    for_changes += _check_grants(kind, parent, references, namespaces)
    if settings.database_consent:
        for_changes += _check_own_consent(parent, references)
    if settings.references == SAME_TENANT and not (unknown and project is None):
        for_changes += _check_same_tenant(parent, references, in_spec)
    for_calls = () if unknown and not call_tenant else _check_tenant(call_tenant, parent, own_namespace)
    return TenancyCheck(for_calls, tuple(for_changes))


def _check_tenant(tenant: str, parent: Parent, own_namespace: Grants | None) -> tuple[Violation, ...]:
    """Checks the name of a tenant, and the list of the object's Namespace if the settings ask for it."""
    if not is_valid_tenant(tenant):
        return (_invalid_name_violation(tenant),)
    if own_namespace is not None and tenant not in own_namespace.tenants:
        return (_not_allowed_violation(tenant, parent, own_namespace),)
    return ()


def _invalid_name_violation(tenant: str) -> Violation:
    text = f"the tenant {tenant[:80]!r} is invalid: a tenant has up to 127 letters, digits, '_', '-' and single dots"
    return Violation("TenantMustBeAName", text)


def _check_tenant_required(kind: Kind, tenant: str, settings: EngineSettings) -> Iterator[Violation]:
    if settings.vault and kind.owner is None and not tenant:
        text = "spec.tenant is required, because each tenant has its own credentials in Vault"
        yield Violation("TenantRequired", text)


def _not_allowed_violation(tenant: str, parent: Parent, grants: Grants) -> Violation:
    """Advises a correction before a grant, which would open another team's account to a copied manifest."""
    meta = parent.metadata
    cause = f"the tenant {tenant!r} is not allowed" if tenant else "an object without a tenant is not allowed"
    text = f"{cause} in Namespace {meta.namespace}{grants.remark}"
    if not tenant:
        return Violation("TenantMustBeAllowed", f"{text}: set spec.tenant of its Project", NOT_ALLOWED)
    advice = advise_grant(meta.namespace or "", grants.raw, ALLOWED_TENANTS, tenant)
    if grants.tenants:
        text += f", whose annotation {ALLOWED_TENANTS} lists only {list_first(sorted(grants.tenants))}"
    may_have_resource = read_status(parent).resource_id or create_attempt(meta).at
    if grants.tenants and not may_have_resource:
        advice = (remedies.CORRECT_TENANT.advise(), *advice)
    return Violation("TenantMustBeAllowed", text, NOT_ALLOWED, advice)


def namespace_subject(name: str, raw: Raw | None) -> Subject:
    return Subject.of("", "Namespace", {**(raw or {}).get("metadata", {}), "name": name})


def with_grant(raw: Raw | None, annotation: str, item: str) -> str:
    """Returns the value of a Namespace's annotation with one more item."""
    return ",".join(dict.fromkeys((*_split_annotation(raw, annotation), item)))


def advise_grant(namespace: str, raw: Raw | None, annotation: str, item: str) -> tuple[Advice, ...]:
    """Returns how to add an item to a list of grants. Without the present list, a command would replace it."""
    value = with_grant(raw, annotation, item)
    return (remedies.GRANT.advise(namespace_subject(namespace, raw), key=annotation, value=value),) if raw else ()


def denied_references(kind: Kind, parent: Parent, namespaces: Mapping[str, Grants]) -> Iterator[tuple[str, str, str]]:
    """Yields kind, namespace and name of each reference into a Namespace that does not permit it."""
    own = parent.metadata.namespace or ""
    for field, ref in named_references(kind, parent.spec, own) if namespaces else ():
        if field.to is not None and _denies(ref.namespace, own, namespaces):
            yield field.to.kind, ref.namespace, ref.name


def _denies(other: str, own: str, namespaces: Mapping[str, Grants]) -> bool:
    return other != own and other in namespaces and own not in namespaces[other].grants


def _check_grants(
    kind: Kind, parent: Parent, references: ResolvedRefs, namespaces: Mapping[str, Grants]
) -> Iterator[Violation]:
    """Yields a violation for each denied reference. The text does not reveal whether the object exists.

    The Namespace that counts is the one in which the object is now, which a move may have changed.
    """
    own = parent.metadata.namespace or ""
    denied = {str(other): other for other in references.objects if _denies(other.namespace, own, namespaces)}
    for other in denied.values():
        text = f"the reference to {other} is not permitted{namespaces[other.namespace].remark}"
        advice = [remedies.GRANT_REFERENCES.advise(other=other.namespace, own=own, key=REFERENCE_GRANTS)]
        if _is_backup_from_elsewhere(kind, other, references):
            text = f"a backup can only overwrite the database that it was made of; in addition, {text}"
            advice.insert(0, remedies.DOWNLOAD_BACKUP.advise(other.subject))
        yield Violation("ReferenceMustBeGranted", text, NOT_PERMITTED, tuple(advice))


def _check_own_consent(parent: Parent, references: ResolvedRefs) -> Iterator[Violation]:
    """Yields a violation for each database or user of another Namespace whose annotation does not list this one."""
    own = parent.metadata.namespace or ""
    for other in references.objects:
        needs_consent = other.kind.own_consent and other.raw is not None and other.namespace != own
        if needs_consent and own not in Grants(other.raw).grants:
            text = f"the reference to {other} is not permitted, because it needs the consent of that object too"
            advice = remedies.GRANT_OBJECT.advise(other=str(other), own=own, key=REFERENCE_GRANTS)
            yield Violation("ObjectMustConsent", text, NOT_PERMITTED, (advice,))


def _is_backup_from_elsewhere(kind: Kind, other: OtherObject, references: ResolvedRefs) -> bool:
    """Whether this is the backup of a restore, in another Namespace than the database to overwrite.

    It is then probably the backup of another database, so a grant would not help. Without the grant, that is unknown.
    """
    if kind.invocation is None or kind.overwrites is None or other.field != kind.invocation.reference:
        return False
    return any(target.namespace != other.namespace for target in references.for_field(kind.overwrites.name))


def _check_same_tenant(parent: Parent, references: ResolvedRefs, tenant: str) -> list[Violation]:
    violations = []
    for ref in references.objects:
        other = _tenant_of(ref, parent, tenant)
        if ref.raw is not None and other != tenant:
            text = (
                f"the reference to {ref} is not permitted: its tenant is {other!r}, but this object's tenant is "
                f"{tenant!r}"
            )
            violations.append(Violation("ReferenceMustStayInTenant", text, NOT_PERMITTED))
    return violations


def _tenant_of(reference: OtherObject, parent: Parent, tenant: str) -> str:
    """Returns the tenant of another object: the one in its spec, else the one recorded when it was created.

    Without either, an object in the same Project has the same tenant.
    """
    in_spec = str(reference.spec.get("tenant") or "")
    if in_spec or reference.kind.owner is None:
        return in_spec
    recorded = reference.recorded_value(RESOURCE_TENANT)
    if recorded is not None:
        return recorded
    same_project = reference.spec.get("projectReference") == parent.spec.get("projectReference")
    undecided = not reference.id and omitted(reference.kind, reference.spec)
    return tenant if same_project or undecided else ""
