"""Turns the consent annotations into Roles and RoleBindings, for the administrator to review and apply.

A consent named a Namespace. A binding names users, so it gets those who can write in that Namespace.
"""

from collections.abc import Iterable, Iterator, Sequence

from hooks.aruba.manifests.access import ADOPT_ROLE, USE_ROLE
from hooks.aruba.model.phases import GROUP
from hooks.cli.commands.install.consents.former import (
    ADOPTION_IN,
    REFERENCES_FROM,
    SOURCE_USERS,
    TENANTS,
    FormerState,
    entries_of,
    is_listed,
)
from hooks.cli.commands.install.consents.lost_rights import WRITE_COMPONENTS
from hooks.cli.inspection.rbac import RBAC_GROUP, WRITE_CLOUD, Access, Grantee, Rbac, role_binding
from hooks.cli.objects.views import ObjectKey
from hooks.common.kube_types.objects import Raw
from hooks.manifests.yaml_writer import to_yaml

_INTRODUCTION = (
    "These objects replace the consent annotations, which lose their effect. Review them, and apply them with kubectl.",
    "A permission belongs to its subjects, so it holds in every Namespace in which they can write.",
)
_ADOPT_IS_WIDER = (
    "The role for adopting is wider than the consent: it is not limited to projects, and covers every resource that "
    "the API key reaches and no other object owns."
)


def describe_replacements(former: FormerState, rbac: Rbac) -> list[str]:
    """Returns an introduction, and the lines of YAML documents between `---` and `...`."""
    objects = [*_replace_for_namespaces(former, rbac), *_replace_for_objects(former, rbac)]
    if not objects:
        return []
    notes = [_ADOPT_IS_WIDER] if any(item.get("roleRef", {}).get("name") == ADOPT_ROLE for item in objects) else []
    documents = "".join(f"---\n{to_yaml(item)}" for item in objects)
    return [*_INTRODUCTION, *notes, *documents.splitlines(), "..."]


def _replace_for_namespaces(former: FormerState, rbac: Rbac) -> Iterator[Raw]:
    for name, namespace in former.namespaces.items() if former.upgrades_cloud else ():
        if guests := _find_writers(rbac, WRITE_CLOUD, entries_of(namespace, REFERENCES_FROM)):
            yield role_binding(name, "use-cloud-objects", USE_ROLE, guests)
        members = _find_writers(rbac, WRITE_CLOUD, [name])
        if members and entries_of(namespace, ADOPTION_IN) and former.settings.get("adoption-scope") != "none":
            yield role_binding(name, "adopt-cloud-resources", ADOPT_ROLE, members)
        if former.settings.get("vault-enabled") == "true" and (tenants := entries_of(namespace, TENANTS)):
            yield from _grant(name, "use-tenants", _rule("use", GROUP, "tenants", tenants), members)


def _replace_for_objects(former: FormerState, rbac: Rbac) -> Iterator[Raw]:
    for key in former.cloud_objects:
        kind = former.catalog[key.kind]
        if kind.own_consent:
            guests = _find_writers(rbac, WRITE_CLOUD, _find_guests(former, key))
            rule = _rule("use", GROUP, kind.names.plural, [key.name])
            yield from _grant(key.namespace, f"use-{key.kind.lower()}-{key.name}", rule, guests)
    for source, item in former.shared_sources.items():
        users = _find_writers(rbac, WRITE_COMPONENTS, entries_of(item, SOURCE_USERS))
        rule = _rule("get", source.group, source.plural, [source.name])
        yield from _grant(source.namespace, f"get-{source.plural}-{source.name}", rule, users)


def _find_guests(former: FormerState, key: ObjectKey) -> Iterable[str]:
    """Returns the Namespaces that may use a database or user. Without a consent of its own, those that do use it."""
    allowed = {name for name in former.namespaces if former.has_consent(key.namespace, REFERENCES_FROM, name)}
    if former.settings.get("database-consent") == "true":
        return {name for name in allowed if is_listed(former.cloud_objects[key], REFERENCES_FROM, name)}
    guests = (other for other in former.cloud_objects if other.namespace in allowed - {key.namespace})
    return {other.namespace for other in guests if key in former.references(other)}


def _find_writers(rbac: Rbac, access: Access, namespaces: Iterable[str]) -> list[Grantee]:
    grants = (grant for name in namespaces for grant in rbac.find_users(access, None if name == "*" else name))
    return sorted({grant.grantee for grant in grants})


def _rule(verb: str, group: str, plural: str, names: list[str]) -> Raw:
    return {"apiGroups": [group], "resources": [plural], "resourceNames": names, "verbs": [verb]}


def _grant(namespace: str, name: str, rule: Raw, grantees: Sequence[Grantee]) -> Iterator[Raw]:
    if grantees:
        metadata = {"name": name, "namespace": namespace}
        yield {"apiVersion": f"{RBAC_GROUP}/v1", "kind": "Role", "metadata": metadata, "rules": [rule]}
        yield role_binding(namespace, name, name, grantees, "Role")
