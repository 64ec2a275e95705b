"""Finds what a removed child Component needs until it is gone: its source, its values and its permissions.

Without its source, restoring its manifests could not repair it. Without its permissions, it could not delete its
objects. Where the need is unknown, everything of a fitting kind counts that was removed together with the child.
"""

from collections.abc import Collection, Iterator, Mapping

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.kinds import (
    BINDING_KINDS,
    BLUEPRINT_KIND,
    COMPONENT_KIND,
    CONFIG_MAP,
    FLUX_SOURCE_GROUP,
    RBAC_GROUP,
    SECRET,
    SERVICE_ACCOUNT,
)
from hooks.component.model.workloads import values_at

_SOURCE_FIELDS = (("sourceRef",), ("include", "*", "repository"))
"""Where a Flux source refers to another one. A Component has its reference one level deeper."""
_CONFIG_FIELDS = (
    ("valuesFrom", "*"),
    ("postBuild", "substituteFrom", "*"),
    *((field, "secretRef") for field in ("decryption", "kubeConfig", "verify")),
    *((field,) for field in ("secretRef", "certSecretRef", "proxySecretRef")),
)
"""Where a Component or a Flux source refers to a Secret or a ConfigMap."""


def find_needs(child: Raw, live: Mapping[Key, Raw], removed_with_it: Collection[Key]) -> set[Key]:
    """Returns those of the live objects that the child, or a Component below it, may need."""
    needs = {*_find_inputs(child, live), *_find_permissions(child, live, removed_with_it)}
    records = values_at(child, "status", "inventory", "*")
    if any((record.get("group"), record.get("kind")) == COMPONENT_KIND for record in records):
        needs |= {key for key in removed_with_it if _may_be_needed(key, live[key])}
    return needs


def _find_inputs(child: Raw, live: Mapping[Key, Raw]) -> set[Key]:
    """Returns the source, the Secrets and the ConfigMaps of the child, and those to which its source refers."""
    found: set[Key] = set()
    pending = [child]
    while pending:
        for key in set(_list_references(pending.pop(), live)) - found:
            found.add(key)
            if key.group == FLUX_SOURCE_GROUP:
                pending.append(live[key])
    return found


def _list_references(obj: Raw, live: Collection[Key]) -> Iterator[Key]:
    """Only the name and the Namespace are compared, because each field has its own way to name the kind."""
    spec, namespace = obj.get("spec"), Key.of(obj).namespace
    source_fields = (*_SOURCE_FIELDS, *(("sourceRef", name) for name in dig(spec, "sourceRef") or ()))
    for fields, fits in ((source_fields, _is_source), (_CONFIG_FIELDS, _is_config)):
        references = (ref for field in fields for ref in values_at(spec, *field) if isinstance(ref, dict))
        names = {(ref.get("namespace") or namespace, ref.get("name")) for ref in references}
        yield from (key for key in live if fits(key) and (key.namespace, key.name) in names)


def _find_permissions(child: Raw, live: Mapping[Key, Raw], removed_with_it: Collection[Key]) -> Iterator[Key]:
    """Yields the child's ServiceAccount with its bindings and roles. A child without one may use a default account."""
    namespace, name = Key.of(child).namespace, dig(child, "spec", "serviceAccountName")
    for key in live if name else removed_with_it:
        if key[:2] == SERVICE_ACCOUNT and key.namespace == namespace and name in (key.name, None, ""):
            yield key
    for key, binding in live.items():
        if key[:2] in BINDING_KINDS and any(_includes(user, key, namespace, name) for user in _subjects(binding)):
            role = binding["roleRef"]
            role_key = Key(RBAC_GROUP, role["kind"], key.namespace if role["kind"] == "Role" else "", role["name"])
            yield from (found for found in (key, role_key) if name or found in removed_with_it)


def _includes(subject: Raw, binding: Key, namespace: str, account: str | None) -> bool:
    """Says whether the subject includes the ServiceAccount, or without a name any account of the Namespace."""
    name = str(subject.get("name"))
    if subject.get("kind") == "ServiceAccount":
        name = f"system:serviceaccount:{subject.get('namespace') or binding.namespace}:{name}"
    if name in ("system:authenticated", "system:serviceaccounts", f"system:serviceaccounts:{namespace}"):
        return True
    prefix = f"system:serviceaccount:{namespace}:"
    return name == prefix + account if account else name.startswith(prefix)


def _may_be_needed(key: Key, obj: Raw) -> bool:
    """Says whether any Component could need the object. A binding for people does not count."""
    if key[:2] in BINDING_KINDS:
        return binds_programs(obj)
    return _is_source(key) or _is_config(key) or key[:2] == SERVICE_ACCOUNT or key.group == RBAC_GROUP


def binds_programs(binding: Raw) -> bool:
    return any(user.get("kind") == "ServiceAccount" or _is_system(user) for user in _subjects(binding))


def _subjects(binding: Raw) -> Iterator[Raw]:
    return values_at(binding, "subjects", "*")


def _is_system(subject: Raw) -> bool:
    return str(subject.get("name")).startswith("system:")


def _is_source(key: Key) -> bool:
    return key[:2] == BLUEPRINT_KIND or key.group == FLUX_SOURCE_GROUP


def _is_config(key: Key) -> bool:
    return key[:2] in (SECRET, CONFIG_MAP)
