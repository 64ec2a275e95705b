"""Checks that the service accounts have the permissions of the generated roles, by SubjectAccessReviews."""

import asyncio
from collections.abc import Iterable, Sequence
from itertools import product
from typing import Any, NamedTuple

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.inspection.finding import Finding, fail, ok, read_for_check
from hooks.cli.installation.setup import Step
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import if_readable

REVIEWS_PATH = "/apis/authorization.k8s.io/v1/subjectaccessreviews"
MAX_NAMED = 5


class Permission(NamedTuple):
    """A verb on a resource in all namespaces or in one, or on one named object."""

    group: str
    resource: str
    verb: str
    name: str = ""
    namespace: str = ""

    def __str__(self) -> str:
        target = f"{self.resource}.{self.group}" if self.group else self.resource
        return " ".join(filter(None, (self.verb, target, self.name, self.namespace and f"in {self.namespace}")))


def permissions_in(objects: Iterable[dict[str, Any]]) -> list[Permission]:
    """Returns all permissions that the generated roles grant."""
    return [
        Permission(group, resource, verb, name, dig(item, "metadata", "namespace") or "")
        for item in objects
        for rule in item.get("rules", ())
        for group, resource, verb, name in product(
            rule["apiGroups"], rule["resources"], rule["verbs"], rule.get("resourceNames") or [""]
        )
    ]


async def check_permissions(
    cluster: CommandClient, subject: str, account: tuple[str, str], required: Sequence[Permission], fix: Step
) -> list[Finding]:
    """Reports which of the required permissions a service account (namespace, name) lacks."""
    label = f"service account {'/'.join(account)} of {subject}"
    first = await read_for_check(review_access(cluster, account, required[0]), f"permissions of {label}")
    if isinstance(first, Finding):  # without permission to create reviews, all others would fail too
        return [first]
    rest = await asyncio.gather(*(if_readable(review_access(cluster, account, item)) for item in required[1:]))
    missing = [str(item) for item, allowed in zip(required, [first, *rest], strict=True) if allowed is False]
    if not missing:
        return [ok(f"{label} has the {len(required)} permissions that it needs")]
    more = f" and {len(missing) - MAX_NAMED} more" if len(missing) > MAX_NAMED else ""
    return [fail(f"{label} lacks permissions: {', '.join(missing[:MAX_NAMED])}{more}", fix)]


async def review_access(cluster: CommandClient, account: tuple[str, str], permission: Permission) -> bool | None:
    """Asks whether a service account has a permission. None: the API server does not serve reviews."""
    namespace, name = account
    resource, _, subresource = permission.resource.partition("/")
    attributes = {"group": permission.group, "resource": resource, "subresource": subresource, "verb": permission.verb}
    if permission.name:
        attributes["name"] = permission.name
    if permission.namespace:
        attributes["namespace"] = permission.namespace
    spec = {
        "user": f"system:serviceaccount:{namespace}:{name}",
        "groups": ["system:serviceaccounts", f"system:serviceaccounts:{namespace}", "system:authenticated"],
        "resourceAttributes": attributes,
    }
    body = {"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "spec": spec}
    response = await cluster.post(REVIEWS_PATH, body)
    return None if response is None else dig(response, "status", "allowed") is True
