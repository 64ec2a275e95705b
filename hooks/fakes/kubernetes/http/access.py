"""Translates requests and access reviews into actions for RBAC."""

from hooks.fakes.kubernetes.http.paths import ResourcePath
from hooks.fakes.kubernetes.objects import Object
from hooks.fakes.kubernetes.registry.rbac import Action, Authorizer


def action_of(method: str, address: ResourcePath, watch: bool) -> Action:
    """Returns what a request does. For RBAC, a Namespace is an object in itself."""
    read, delete = ("get", "delete") if address.name else ("list", "deletecollection")
    verbs = {"GET": "watch" if watch else read, "POST": "create", "PUT": "update", "DELETE": delete}
    namespace = address.name if (address.group, address.plural) == ("", "namespaces") else address.namespace
    resource = f"{address.plural}/{address.subresource}".rstrip("/")
    return Action(verbs.get(method, method.lower()), address.group, resource, address.name, namespace)


def answer_review(authorizer: Authorizer, group: str, body: Object) -> Object:
    """Answers `kubectl auth whoami` and `kubectl auth can-i`. Paths that are no resources are open to all."""
    if group == "authentication.k8s.io":
        return {**body, "status": {"userInfo": {"username": authorizer.user, "groups": authorizer.groups}}}
    attributes = (body.get("spec") or {}).get("resourceAttributes") or {}
    action = Action(*(attributes.get(field, "") for field in Action._fields))
    if attributes.get("subresource"):
        action = action._replace(resource=f"{action.resource}/{attributes['subresource']}")
    return {**body, "status": {"allowed": not attributes or authorizer.is_allowed(action)}}
