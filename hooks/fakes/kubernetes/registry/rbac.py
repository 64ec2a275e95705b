"""Decides from Roles and their bindings what an impersonated user may do. The messages are those of Kubernetes.

The ClusterRoles `cluster-admin`, `admin`, `edit` and `view` can be bound, but are no objects. Roles are not aggregated.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator
from itertools import product
from typing import NamedTuple

from hooks.fakes.kubernetes.kinds.resources import VERBS, Resource
from hooks.fakes.kubernetes.objects import Object, key_of
from hooks.fakes.kubernetes.registry.errors import ApiError, forbidden, not_found
from hooks.fakes.kubernetes.registry.store import Store

GROUP = "rbac.authorization.k8s.io"
MASTERS = "system:masters"
_ACCOUNT_PREFIX = "system:serviceaccount:"
_READ_VERBS = ("get", "list", "watch")
_APP_RESOURCES = {
    "": "configmaps events persistentvolumeclaims pods serviceaccounts services",
    "apps": "daemonsets deployments deployments/scale replicasets replicasets/scale statefulsets statefulsets/scale",
    "autoscaling": "horizontalpodautoscalers",
    "batch": "cronjobs jobs",
    "events.k8s.io": "events",
    "networking.k8s.io": "ingresses networkpolicies",
    "policy": "poddisruptionbudgets",
}


def _rules(verbs: Iterable[str], resources: dict[str, str]) -> tuple[Object, ...]:
    return tuple({"apiGroups": [key], "resources": text.split(), "verbs": verbs} for key, text in resources.items())


_VIEW = _rules(_READ_VERBS, _APP_RESOURCES) + _rules(_READ_VERBS, {"": "limitranges namespaces resourcequotas"})
_EDIT = _VIEW + _rules(VERBS, _APP_RESOURCES) + _rules(VERBS, {"": "secrets", "coordination.k8s.io": "leases"})
_ADMIN = _EDIT + _rules(VERBS, {GROUP: "rolebindings roles"})
_DEFAULT_ROLES = {"view": _VIEW, "edit": _EDIT, "admin": _ADMIN, "cluster-admin": _rules(("*",), {"*": "*"})}


class Action(NamedTuple):
    """What a request does. `resource` can end with a subresource, as in `deployments/status`."""

    verb: str
    group: str
    resource: str
    name: str
    namespace: str


class Authorizer:
    """Decides what one user may do. A user without a name is the administrator."""

    def __init__(self, store: Store, user: str, groups: list[str]) -> None:
        if not user:
            groups = [MASTERS]
        elif not groups and user.startswith(_ACCOUNT_PREFIX):
            groups = ["system:serviceaccounts", f"system:serviceaccounts:{user.split(':')[2]}"]
        self._store = store
        self.user = user or "local"
        self.groups = [*groups, "system:authenticated"]

    def is_allowed(self, action: Action) -> bool:
        return MASTERS in self.groups or any(_covers(rule, action) for rule in self._granted_rules(action.namespace))

    def require(self, action: Action) -> None:
        """Raises ApiError 403 unless a rule allows the action."""
        if self.is_allowed(action):
            return
        verb, group, resource, name, namespace = action
        plural = resource.partition("/")[0]
        subject = (f"{plural}.{group}" if group else plural) + (f' "{name}"' if name else "")
        scope = f'in the namespace "{namespace}"' if namespace else "at the cluster scope"
        reason = f'User "{self.user}" cannot {verb} resource "{resource}" in API group "{group}" {scope}'
        details = {key: value for key, value in (("name", name), ("group", group), ("kind", plural)) if value}
        raise ApiError(403, "Forbidden", f"{subject} is forbidden: {reason}", details)

    def prevent_escalation(self, resource: Resource, new: Object) -> None:
        """Raises ApiError 403 if a role or binding grants more than the user has, and 404 if its role is missing."""
        if resource.group != GROUP:
            return
        (namespace, name), role = key_of(new), new.get("roleRef")
        exemption = Action("escalate", GROUP, resource.plural, name, namespace)
        if role:
            exemption = Action("bind", GROUP, _plural(role), role.get("name", ""), namespace)
        if self.is_allowed(exemption):
            return
        rules = self._rules_of_role(role, namespace) if role else new.get("rules") or ()
        if rules is None:
            raise not_found(resource, exemption.name)  # Kubernetes names the role, but the resource of the binding
        if missing := [action for action in _expand_rules(rules, namespace) if not self.is_allowed(action)]:
            subject = f'user "{self.user}" (groups={_format_list(self.groups)})'
            reason = f"{subject} is attempting to grant RBAC permissions not currently held:\n{_format_rules(missing)}"
            raise forbidden(resource, name, reason)

    def _granted_rules(self, namespace: str) -> Iterator[Object]:
        bindings = self._store.objects(f"rolebindings.{GROUP}", namespace) if namespace else ()
        for binding in (*self._store.objects(f"clusterrolebindings.{GROUP}"), *bindings):
            binding_namespace = key_of(binding)[0]
            if any(self._matches_subject(subject, binding_namespace) for subject in binding.get("subjects") or ()):
                yield from self._rules_of_role(binding.get("roleRef") or {}, binding_namespace) or ()

    def _matches_subject(self, subject: Object, namespace: str) -> bool:
        kind, name = subject.get("kind"), subject.get("name")
        if kind == "ServiceAccount":
            return self.user == f"{_ACCOUNT_PREFIX}{subject.get('namespace') or namespace}:{name}"
        return name in self.groups if kind == "Group" else name == self.user

    def _rules_of_role(self, role: Object, namespace: str) -> Iterable[Object] | None:
        """Returns the rules of a `roleRef`; None if the role does not exist."""
        name, namespaced = role.get("name", ""), role.get("kind") == "Role"
        if found := self._store.get(f"{_plural(role)}.{GROUP}", (namespace if namespaced else "", name)):
            return found.get("rules") or ()
        return None if namespaced else _DEFAULT_ROLES.get(name)


def _plural(role: Object) -> str:
    return "roles" if role.get("kind") == "Role" else "clusterroles"


def _covers(rule: Object, action: Action) -> bool:
    def has(field: str, *values: str) -> bool:
        return not {"*", *values}.isdisjoint(rule.get(field) or ())

    names = rule.get("resourceNames")
    return (
        has("verbs", action.verb)
        and has("apiGroups", action.group)
        and has("resources", action.resource, f"*/{action.resource.partition('/')[2]}")
        and (not names or action.name in names)
    )


def _expand_rules(rules: Iterable[Object], namespace: str) -> Iterator[Action]:
    for rule in rules:
        lists = (rule.get(field) or () for field in ("verbs", "apiGroups", "resources"))
        for verb, group, resource, name in product(*lists, rule.get("resourceNames") or ("",)):
            yield Action(verb, group, resource, name, namespace)


def _format_rules(actions: list[Action]) -> str:
    verbs: dict[str, list[str]] = {}
    for action in dict.fromkeys(actions):
        names = f' ResourceNames:["{action.name}"],' if action.name else ""
        objects = f'APIGroups:["{action.group}"], Resources:["{action.resource}"],{names}'
        verbs.setdefault(objects, []).append(action.verb)
    return "\n".join(f"{{{objects} Verbs:{_format_list(verbs[objects])}}}" for objects in sorted(verbs))


def _format_list(texts: list[str]) -> str:
    return json.dumps(texts, separators=(" ", ":"))
