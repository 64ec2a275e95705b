"""Who may use another Namespace or a Secret, adopt a resource, and name a tenant. See `hooks.manifests.access`."""

from collections.abc import Iterable

from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import (
    ADOPTION_POLICY,
    MODE,
    MOVED_FROM,
    OPERATOR_ANNOTATIONS,
    OWNER_LABEL,
    RESOURCE_ID,
    RESOURCE_NAME,
    RESOURCE_TENANT,
    USER_LABEL,
)
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.moves import MOVE_LABEL
from hooks.aruba.model.phases import GROUP
from hooks.aruba.schedules.model import SCHEDULE
from hooks.common.kube_types.objects import Raw
from hooks.manifests.access import (
    ALL_PERMISSIONS,
    GENERATION_CHANGES,
    Need,
    access_policy,
    changed_keys,
    differs,
    writes_of,
)
from hooks.manifests.rbac import TENANTS, cluster_role, rule

ACCESS_POLICY = f"access.{GROUP}"
TENANTS_POLICY = f"tenants.{GROUP}"
USE_ROLE = "aruba-cloud-operator-use"
ADOPT_ROLE = "aruba-cloud-operator-adopt"
_GROUP = f"'{GROUP}'"
_VARIABLES = "object.?spec.?userDataVariables"


def access_objects(*, has_tenants: bool = True, default_adoption: str = "never") -> list[Raw]:
    """Returns the policies, their bindings and the ClusterRoles. They cover all kinds, also of disabled groups.

    Without Vault, a tenant is only a label. `default_adoption` is the setting `adoption-policy`.
    """
    catalog = discover()
    shared = [kind.names.plural for kind in catalog if not kind.own_consent]
    return [
        cluster_role(USE_ROLE, [rule(GROUP, shared, ["use"])]),
        cluster_role(ADOPT_ROLE, [rule(GROUP, [*_plurals(catalog), SCHEDULE.plural], ["adopt"])]),
        *_references_and_adoption_policy(catalog, default_adoption),
        *(tenants_policy() if has_tenants else ()),
    ]


def owner_rule() -> Raw:
    """Returns the rule for those who may write cloud objects. Only a user who has a permission can grant it."""
    return rule(GROUP, _plurals(discover()), ["use"])


def _plurals(kinds: Iterable[Kind]) -> list[str]:
    return [kind.names.plural for kind in kinds]


def _references_and_adoption_policy(catalog: Catalog, default_adoption: str) -> list[Raw]:
    may_adopt, may_use = Need("adopt", _GROUP, "request.resource.resource"), Need("use", _GROUP, "'*'")
    applies = (
        f"object.kind == 'Namespace' ? object.metadata.?annotations[?'{ADOPTION_POLICY}'].hasValue()\n"
        f": {GENERATION_CHANGES}\n"
        f"? ({_VARIABLES}.hasValue() ? !{ALL_PERMISSIONS.is_held()}\n"
        f"  : !({may_adopt.is_held()}\n  && {may_use.is_held()}))\n"
        f": ({differs('?annotations')} || {differs('?labels')})\n"
        f"  && !{may_adopt.is_held()}"
    )
    variables = {
        "defaultAdoption": f"'{default_adoption}'",
        "isNamespace": "object.kind == 'Namespace'",
        "changesSpec": f"!variables.isNamespace && ({GENERATION_CHANGES})",
        "changedAnnotations": changed_keys("annotations"),
        "changedLabels": changed_keys("labels"),
        "references": _references(catalog),
        **_adoption_variables(),
        "secretNeeds": _secret_needs(),
        "needs": f"{_reference_needs(catalog)}\n+ variables.secretNeeds\n+ {_adoption_needs()}",
    }
    return access_policy(ACCESS_POLICY, [writes_of(GROUP, "*"), writes_of("", "namespaces")], applies, variables)


def _references(catalog: Catalog) -> str:
    """Returns an expression for all references of a changed spec, each with the plural of its target."""
    branches = (
        f": object.kind == '{kind}' ?\n" + " +\n".join(f"  {found}" for found in _references_of(kind, catalog))
        for kind in catalog
        if kind.references
    )
    return "\n".join(("!variables.changesSpec ? []", *branches, ": []"))


def _references_of(kind: Kind, catalog: Catalog) -> Iterable[str]:
    for field in kind.references:
        value = f"object.?spec.?{field.name.replace('.', '.?')}"
        items = f"{value}.orValue([])" if field.many else f"[?{value}]"
        yield f"{items}.map(ref, {{'to': dyn('{catalog[field.target_kind].names.plural}'), 'ref': ref}})"


def _reference_needs(catalog: Catalog) -> str:
    """Databases and their users are shared one by one, so that the guests of a server cannot reach each other."""
    need = Need("use", _GROUP, "item.to", "item.ref.namespace", "item.ref.?name.orValue('')")
    cause = f"may not use <{need.resource}>/<{need.name}> of the Namespace <{need.namespace}>"
    share_all = "To share the cloud objects of that Namespace, its owner can run: "
    share_all += need.command_for_cluster_role(USE_ROLE)
    share_one = f"To share this object, its owner can run: {need.command_for_object()}"
    single = _plurals(kind for kind in catalog if kind.own_consent)
    return (
        "variables.references.filter(item, !(item.ref.?namespace.orValue('') in ['', request.namespace]))\n"
        f".map(item, item.to in {single} ? {need.refused_with(f'{cause}. {share_one}')}\n"
        f": {need.refused_with(f'{cause}. {share_all}')})"
    )


def _secret_needs() -> str:
    """The operator reads the Secrets of variables with its own identity, and the server's owner can read the values."""
    need = Need("get", "''", "'secrets'", "request.namespace", "object.spec.userDataVariables[name].secretKeyRef.name")
    refusal = (
        f"may not read the Secret <{need.namespace}>/<{need.name}>, which the variable <name> uses. To allow that, its "
        f"owner can run: {need.command_for_object()}"
    )
    from_secrets = f"{_VARIABLES}.orValue({{}}).filter(name, has(object.spec.userDataVariables[name].secretKeyRef))"
    return f"variables.changesSpec ? {from_secrets}\n.map(name, {need.refused_with(refusal)}) : []"


def _adoption_variables() -> dict[str, str]:
    """Returns the variables that end with `adoptingKeys`: what the request sets to reach an existing resource.

    An object that has its resource looks for another one only under a new name.
    """
    own_policy = f"object.metadata.?annotations[?'{ADOPTION_POLICY}']"
    shared_policy = f"namespaceObject.metadata.?annotations[?'{ADOPTION_POLICY}']"
    moved_from = f"object.metadata.annotations['{MOVED_FROM}'].trim()"
    has_no_resource = "oldObject.?status.?resourceID.orValue('') == ''"
    return {
        "adoption": (
            f"variables.isNamespace ? {own_policy}.value()\n"
            f": {own_policy}\n  .or({shared_policy}).orValue(variables.defaultAdoption)"
        ),
        "looksByName": (
            f"oldObject == null || {differs(f'?annotations[?{ADOPTION_POLICY!r}]')}\n"
            f"|| {differs(f'?annotations[?{RESOURCE_NAME!r}]')}\n"
            f"|| variables.changesSpec && {has_no_resource}"
        ),
        "observesByName": (
            f"!variables.isNamespace && object.metadata.?annotations[?'{MODE}'].orValue('') == 'observe'\n"
            f"&& (variables.looksByName || '{MODE}' in variables.changedAnnotations && {has_no_resource})"
        ),
        "adoptingKeys": (
            f"(!(variables.adoption in ['', 'never']) && variables.looksByName ? ['{ADOPTION_POLICY}'] : [])\n"
            f"+ (variables.observesByName ? ['{MODE}'] : [])\n"
            f"+ variables.changedAnnotations.filter(key, key == '{RESOURCE_ID}' || key == '{MOVED_FROM}'\n"
            f"  && {moved_from}.contains('/')\n"
            f"  && !{moved_from}.startsWith(request.namespace + '/'))"
        ),
        "recordKeys": (
            f"variables.changedAnnotations.filter(key, key in {list(OPERATOR_ANNOTATIONS)})\n"
            f"+ variables.changedLabels.filter(key, key == '{MOVE_LABEL}'\n"
            f"  || key.startsWith('{USER_LABEL}') || key.startsWith('{OWNER_LABEL}'))"
        ),
    }


def _adoption_needs() -> str:
    """A record tells the operator which resource an object has, so writing one is an adoption too."""
    need = Need(
        "adopt",
        _GROUP,
        "(variables.isNamespace ? 'projects' : request.resource.resource)",
        "(variables.isNamespace ? object.metadata.name : request.namespace)",
    )
    grant = f"a cluster administrator can run: {need.command_for_cluster_role(ADOPT_ROLE)}"
    adopts = (
        "may not adopt existing cloud resources, which <variables.adoptingKeys[0]> asks for. "
        f"To allow that for the whole cloud account, {grant}"
    )
    writes_records = (
        "may not write the operator's records <variables.recordKeys.join(', ')>. Remove them if the manifest is a "
        f"copy. To restore the object with its resource, {grant}"
    )
    return (
        f"(size(variables.recordKeys) > 0 ? [{need.refused_with(writes_records)}]\n"
        f": size(variables.adoptingKeys) > 0 ? [{need.refused_with(adopts)}] : [])"
    )


def tenants_policy() -> list[Raw]:
    """An object that names no tenant has that of its Project, to which its writer must be allowed to refer."""
    record = f"?annotations[?'{RESOURCE_TENANT}']"
    applies = f"({GENERATION_CHANGES}\n|| {differs(record)})\n&& !{Need('use', _GROUP, repr(TENANTS)).is_held()}"
    need = Need("use", _GROUP, repr(TENANTS), "request.namespace", "tenant")
    refusal = (
        "may not use the tenant <tenant> in the Namespace <request.namespace>. If the name is correct, a cluster "
        f"administrator can run: {need.command_for_object()}"
    )
    variables = {
        "inSpec": f"{GENERATION_CHANGES}\n? [?object.?spec.?tenant, ?object.?spec.?template.?spec.?tenant] : []",
        "inRecord": f"oldObject == null || {differs(record)}\n? [?object.metadata.{record}] : []",
        "needs": (
            "(variables.inSpec + variables.inRecord.map(record, record.split(' ')[0]))\n"
            f".filter(tenant, tenant != '').map(tenant, {need.refused_with(refusal)})"
        ),
    }
    return access_policy(TENANTS_POLICY, [writes_of(GROUP, "*")], applies, variables, max_needs=2)
