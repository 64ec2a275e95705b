"""Finds the objects that use another one, such as the CloudServer that a volume is attached to (protocol §9.1).

For volumes and elastic IPs, `customize` always selects their servers, to keep the annotation `used-by` current.
"""

from hooks.aruba.engine.read.other_object import OtherObject, wrap_object
from hooks.aruba.engine.read.relatives import RelativeFilter, is_attached
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import API_VERSION
from hooks.common.kube_types.objects import Raw
from hooks.common.webhook_api.requests import Related


def watched_users(kind: Kind, catalog: Catalog) -> tuple[Kind, ...]:
    """Returns the kinds of users whose changes start a pass of this kind. Only volumes and addresses have any.

    They have one user each. A VPC can have thousands, and each change would start a pass with all of them in the
    webhook call. Copies and restores do not occupy their volume.
    """
    users = catalog.users(kind) if kind.used_by is not None else ()
    return tuple(user for user in users if not (user.source or user.overwrites))


def user_conflicts(user: Kind, kind: Kind, spec: Raw) -> list[str]:
    """Returns the conflicts between this spec and objects of the kind `user`, such as a powerState and a job."""
    fields = {field.name for field in user.uses(str(kind))}
    checks = (check for check in user.reference_checks if check.lasting and check.reference in fields)
    return [text for check in checks if (text := check.test(spec))]


def affected_kinds(kind: Kind, catalog: Catalog, spec: Raw) -> list[Kind]:
    """Returns the kinds of users that conflict with this spec. They are watched so that the message can name them."""
    return [user for user in catalog.users(kind) if user_conflicts(user, kind, spec)]


def affected_users(relatives: RelativeFilter, catalog: Catalog, spec: Raw, related: Related) -> tuple[OtherObject, ...]:
    """Returns the users in the webhook call that conflict with this spec."""
    cached = [obj for user in affected_kinds(relatives.target.kind, catalog, spec) for obj in objects_of(user, related)]
    return tuple(sorted((other for other in cached if other.id and relatives.is_user(other)), key=str))


def has_attached(kind: Kind, user_kind: Kind, target: Raw, user: Raw) -> bool:
    """Whether the user's status shows the resource as attached. Unlike a label, its author cannot write that."""
    return is_attached(kind, OtherObject(user_kind, "", "", user), OtherObject(kind, "", "", target).id)


def cached_users(relatives: RelativeFilter, catalog: Catalog, related: Related) -> tuple[OtherObject, ...]:
    """Returns the users in the webhook call."""
    labelled = [other for user in watched_users(relatives.target.kind, catalog) for other in objects_of(user, related)]
    return tuple(sorted(filter(relatives.is_user, labelled), key=str))


def cached_contents(relatives: RelativeFilter, catalog: Catalog, related: Related) -> tuple[OtherObject, ...]:
    """Returns the objects in the webhook call that may manage something inside a resource that reports its contents."""
    child = catalog.reported_child(relatives.target.kind)
    return tuple(filter(relatives.may_block, objects_of(child, related))) if child else ()


def objects_of(kind: Kind, related: Related) -> list[OtherObject]:
    """Returns the objects of a kind in the webhook call."""
    return [wrap_object(kind, raw) for raw in related.get(f"{kind}.{API_VERSION}", {}).values()]
