"""Determines the tenant that an object names, and checks the name before any call to Vault or to the cloud."""

from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.read.references import ResolvedRefs, spec_tenant
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.tenant import is_valid_tenant
from hooks.common.webhook_api.requests import Parent


def named_tenant(parent: Parent, references: ResolvedRefs) -> str:
    """Returns the tenant in the spec, else that of the Project, else an empty string."""
    project = next((reference for reference in references.objects if reference.kind.owner is None), None)
    own = spec_tenant(references.spec, parent.spec)
    return own or (str(project.spec.get("tenant") or "") if project is not None else "")


def check_named_tenant(kind: Kind, named: str, call_tenant: str, settings: EngineSettings) -> tuple[Violation, ...]:
    """Checks the tenant that the object has `named`. A violation forbids creating and changing the resource.

    `call_tenant` may be an earlier one from its record, and is checked by `check_tenant_name`.
    """
    if settings.vault and kind.owner is None and not named:
        text = "spec.tenant is required, because each tenant has its own credentials in Vault"
        return (Violation("TenantRequired", text),)
    return () if named == call_tenant else check_tenant_name(named)


def check_tenant_name(tenant: str) -> tuple[Violation, ...]:
    if is_valid_tenant(tenant):
        return ()
    text = f"the tenant {tenant[:80]!r} is invalid: a tenant has up to 127 letters, digits, '_', '-' and single dots"
    return (Violation("TenantMustBeAName", text),)
