"""Determines the tenant that an object names, and checks the name before any call to Vault or to the cloud."""

from typing import NamedTuple

from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.read.references import ResolvedRefs, spec_tenant
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.tenant import is_valid_tenant
from hooks.common.webhook_api.requests import Parent


class TenantCheck(NamedTuple):
    """The rules about tenants that the object breaks."""

    for_calls: tuple[Violation, ...]
    """They forbid every call to the cloud, deletion included."""
    for_changes: tuple[Violation, ...]
    """They forbid creating and changing the resource."""


def named_tenant(parent: Parent, references: ResolvedRefs) -> str:
    """Returns the tenant in the spec, else that of the Project, else an empty string."""
    project = _project_reference(references)
    own = spec_tenant(references.spec, parent.spec)
    return own or (str(project.spec.get("tenant") or "") if project is not None else "")


def _project_reference(references: ResolvedRefs) -> OtherObject | None:
    return next((reference for reference in references.objects if reference.kind.owner is None), None)


def check_tenant(kind: Kind, named: str, call_tenant: str, settings: EngineSettings) -> TenantCheck:
    """Checks the tenant that the object has `named`, and `call_tenant`, which may be an earlier one from its record."""
    for_changes = () if named == call_tenant else _check_name(named)
    if settings.vault and kind.owner is None and not named:
        text = "spec.tenant is required, because each tenant has its own credentials in Vault"
        for_changes += (Violation("TenantRequired", text),)
    return TenantCheck(_check_name(call_tenant), for_changes)


def _check_name(tenant: str) -> tuple[Violation, ...]:
    if is_valid_tenant(tenant):
        return ()
    text = f"the tenant {tenant[:80]!r} is invalid: a tenant has up to 127 letters, digits, '_', '-' and single dots"
    return (Violation("TenantMustBeAName", text),)
