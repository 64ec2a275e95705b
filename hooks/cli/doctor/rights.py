"""Checks that the service accounts have the rights of the generated roles, by SubjectAccessReviews."""

from __future__ import annotations

import asyncio
from collections.abc import Iterable, Sequence
from itertools import product
from typing import Any, NamedTuple

from hooks.cli.doctor.finding import Finding, fail, not_checked, ok
from hooks.cli.shared.cluster import Cluster, at
from hooks.meta.outcomes import KubeFailure

REVIEWS = "/apis/authorization.k8s.io/v1/subjectaccessreviews"
NAMED = 5


class Right(NamedTuple):
    """A verb on a resource in all namespaces or in one, or on one named object."""

    group: str
    resource: str
    verb: str
    name: str = ""
    namespace: str = ""

    def __str__(self) -> str:
        what = f"{self.resource}.{self.group}" if self.group else self.resource
        return " ".join(filter(None, (self.verb, what, self.name, self.namespace and f"in {self.namespace}")))


def needed(objects: Iterable[dict[str, Any]]) -> list[Right]:
    """Returns all rights that the generated roles grant."""
    return [
        Right(group, resource, verb, name, at(item, "metadata", "namespace") or "")
        for item in objects
        for rule in item.get("rules", ())
        for group, resource, verb, name in product(
            rule["apiGroups"], rule["resources"], rule["verbs"], rule.get("resourceNames") or [""]
        )
    ]


async def rights(
    cluster: Cluster, who: str, account: tuple[str, str], wanted: Sequence[Right], fix: str
) -> list[Finding]:
    """Reports which of the required rights a service account (namespace, name) lacks."""
    named = f"service account {'/'.join(account)} of {who}"
    first = await review(cluster, account, wanted[0])
    if not isinstance(first, bool):  # without the right to create reviews, all others would fail too
        return [not_checked(f"rights of {named}", first)]
    rest = await asyncio.gather(*(review(cluster, account, right) for right in wanted[1:]))
    lacking = [str(right) for right, may in zip(wanted, [first, *rest], strict=True) if may is False]
    if not lacking:
        return [ok(f"{named} has the {len(wanted)} rights that it needs")]
    more = f" and {len(lacking) - NAMED} more" if len(lacking) > NAMED else ""
    return [fail(f"{named} lacks rights: {', '.join(lacking[:NAMED])}{more}", fix)]


async def review(cluster: Cluster, account: tuple[str, str], right: Right) -> bool | KubeFailure | None:
    """Asks whether a service account has a right. None: the API server does not serve reviews."""
    namespace, name = account
    resource, _, subresource = right.resource.partition("/")
    attributes = {"group": right.group, "resource": resource, "subresource": subresource, "verb": right.verb}
    if right.name:
        attributes["name"] = right.name
    if right.namespace:
        attributes["namespace"] = right.namespace
    spec = {
        "user": f"system:serviceaccount:{namespace}:{name}",
        "groups": ["system:serviceaccounts", f"system:serviceaccounts:{namespace}", "system:authenticated"],
        "resourceAttributes": attributes,
    }
    body = {"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "spec": spec}
    answer = await cluster.post(REVIEWS, body)
    return at(answer, "status", "allowed") is True if isinstance(answer, dict) else answer
