"""Selects the related objects that Metacontroller sends with each call, and whose changes start a pass."""

from collections.abc import Iterable, Iterator

from hooks.aruba.engine.read.users import affected_kinds, watched_users
from hooks.aruba.model.annotations import OWNER_LABEL, user_label
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.phases import API_VERSION
from hooks.common.webhook_api.replies import RelatedRule
from hooks.common.webhook_api.requests import Parent


def related_rules(kind: Kind, catalog: Catalog, parent: Parent) -> list[RelatedRule]:
    """Returns the rules for one object.

    They depend only on spec and deletionTimestamp, because Metacontroller caches them by generation (mc §4.1).
    """
    own_namespace = parent.metadata.namespace or ""
    rules = [RelatedRule(apiVersion="v1", resource="namespaces", names=[own_namespace])] if own_namespace else []
    if parent.metadata.deleting:
        return rules + list(_dependent_rules(kind, catalog, parent.metadata.uid))
    referenced: dict[tuple[str, str], set[str]] = {}
    for field, ref in named_references(kind, parent.spec, own_namespace):
        plural = catalog[field.target_kind].names.plural
        referenced.setdefault((plural, ref.namespace), set()).add(ref.name)
    return [
        *rules,
        *(
            RelatedRule(apiVersion=API_VERSION, resource=plural, namespace=namespace, names=sorted(names))
            for (plural, namespace), names in sorted(referenced.items())
        ),
        *_user_rules(watched_users(kind, catalog), parent.metadata.uid),
        *_user_rules(affected_kinds(kind, catalog, parent.spec), parent.metadata.uid),
        *_content_rules(kind, catalog, parent.metadata.uid),
    ]


def _content_rules(kind: Kind, catalog: Catalog, uid: str) -> Iterator[RelatedRule]:
    """Selects the children of a kind that reports its contents. One that is moving in has only the label of a user."""
    if child := catalog.reported_child(kind):
        yield _label_rule(child, {f"{OWNER_LABEL}{kind.names.singular}": uid})
        yield from _user_rules([child], uid)


def _dependent_rules(kind: Kind, catalog: Catalog, uid: str) -> Iterator[RelatedRule]:
    for child in catalog.children(kind):
        yield _label_rule(child, {f"{OWNER_LABEL}{kind.names.singular}": uid})
    # Users among the descendants are deleted before the children, so their changes need no pass.
    yield from _user_rules(catalog.outside_users(kind), uid)


def _user_rules(users: Iterable[Kind], uid: str) -> Iterator[RelatedRule]:
    for user in users:
        yield _label_rule(user, {user_label(uid): "true"})


def _label_rule(kind: Kind, labels: dict[str, str]) -> RelatedRule:
    return RelatedRule(apiVersion=API_VERSION, resource=kind.names.plural, labelSelector={"matchLabels": labels})
