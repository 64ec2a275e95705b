"""Answers who has a permission, from the roles and bindings of a cluster. An access review cannot list users.

A user's groups are unknown here, so each subject of a binding counts on its own.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import NamedTuple, Self

from hooks.aruba.model.phases import GROUP as CLOUD_GROUP
from hooks.cli.connection.cluster import CommandClient, meta, path_name
from hooks.cli.installation.operators import CHARTS
from hooks.cli.installation.setup.detection import PART_OF
from hooks.common.kube_types.objects import Raw, dig

RBAC_GROUP = "rbac.authorization.k8s.io"
RBAC_API = f"/apis/{RBAC_GROUP}/v1"
CLOUD_ROLE = "aruba-cloud-operator-edit"
"""The ClusterRole of the chart that may write cloud objects."""
GROUPS_OF_ALL = ("system:serviceaccounts", "system:authenticated", "system:unauthenticated")
SYSTEM_NAMESPACES = frozenset({"kube-system", "flux-system", *(chart.namespace for chart in CHARTS.values())})
_KINDS = ("ClusterRole", "Role", "ClusterRoleBinding", "RoleBinding")


class Access(NamedTuple):
    """Any of some verbs on a resource. Without `resource` or `name`, a rule for any of them counts."""

    group: str
    resource: str = ""
    name: str = ""
    verbs: tuple[str, ...] = ("create", "update", "patch")

    def is_in(self, role: Raw) -> bool:
        return any(map(self._matches, role.get("rules") or ()))

    def _matches(self, rule: Raw) -> bool:
        has_group = {"*", self.group} & set(rule.get("apiGroups") or ())
        has_resource = not self.resource or {"*", self.resource} & set(rule.get("resources") or ())
        has_name = not self.name or self.name in (rule.get("resourceNames") or [self.name])
        return bool(has_group and has_resource and has_name and {"*", *self.verbs} & set(rule["verbs"]))


EVERYTHING = Access("*", "*", "*", ("*",))
WRITE_CLOUD = Access(CLOUD_GROUP)


class Grantee(NamedTuple):
    """The subject of a binding. The ServiceAccount `*` stands for all those of a Namespace."""

    kind: str
    name: str
    namespace: str = ""

    @classmethod
    def account(cls, namespace: str, name: str) -> Self:
        return cls("ServiceAccount", name, namespace)

    @classmethod
    def of(cls, subject: Raw, binding: Raw) -> Self:
        match subject["kind"], subject["name"].split(":"):
            case "ServiceAccount", [name]:
                return cls.account(subject.get("namespace") or meta(binding).get("namespace", ""), name)
            case "User", ["system", "serviceaccount", namespace, name]:
                return cls.account(namespace, name)
            case "Group", ["system", "serviceaccounts", namespace]:
                return cls.account(namespace, "*")
        return cls(subject["kind"], subject["name"])

    def __str__(self) -> str:
        return f"{self.kind} {self.namespace}/{self.name}" if self.namespace else f"{self.kind} {self.name}"

    def as_subject(self) -> Raw:
        if not self.namespace:
            return {"kind": self.kind, "name": self.name}
        if self.name == "*":
            return {"kind": "Group", "name": f"system:serviceaccounts:{self.namespace}"}
        return {"kind": self.kind, "name": self.name, "namespace": self.namespace}

    def includes(self, other: Self) -> bool:
        if self.kind == "Group" and self.name == "system:serviceaccounts":
            return other == self or bool(other.namespace)
        is_everybody = self.kind == "Group" and self.name == "system:authenticated"
        return is_everybody or self in (other, other._replace(name="*"))

    @property
    def is_system(self) -> bool:
        if self.namespace:
            return self.namespace in SYSTEM_NAMESPACES
        return self.name.startswith("system:") and self.name not in GROUPS_OF_ALL


class Grant(NamedTuple):
    """One subject of a binding. `role` is empty if it does not exist."""

    grantee: Grantee
    binding: Raw
    role: Raw

    @property
    def namespace(self) -> str:
        """Empty for a ClusterRoleBinding."""
        return str(meta(self.binding).get("namespace") or "")

    @property
    def role_name(self) -> str:
        return str(self.binding["roleRef"]["name"])

    @property
    def binding_name(self) -> str:
        return f"{'' if self.namespace else 'Cluster'}RoleBinding {path_name(self.binding)}"

    def __str__(self) -> str:
        return f"{self.grantee} ({self.binding_name})"


class Rbac:
    """The roles and bindings among some objects. Of two roles with the same name, the later one counts."""

    def __init__(self, objects: Iterable[Raw]) -> None:
        self.objects = [item for item in objects if item["kind"] in _KINDS]
        self.roles = {path_name(item): item for item in self.objects if "roleRef" not in item}
        self.grants = [grant for item in self.objects if "roleRef" in item for grant in self._grants_of(item)]
        self._by_namespace: dict[str, list[Grant]] = defaultdict(list)
        for grant in self.grants:
            self._by_namespace[grant.namespace].append(grant)
        self._trusted = {grant.grantee for grant in self._by_namespace[""] if _is_administrator_or_operator(grant)}

    def find_users(self, access: Access, namespace: str | None = None) -> list[Grant]:
        """Returns who has the access in a Namespace, or in any.

        It leaves out cluster administrators, the operators, Flux's controllers and those of Kubernetes.
        """
        grants = (grant for grant in self._in(namespace) if access.is_in(grant.role))
        return [grant for grant in grants if not self._is_trusted(grant.grantee)]

    def _is_trusted(self, grantee: Grantee) -> bool:
        return grantee.is_system or any(trusted.includes(grantee) for trusted in self._trusted)

    def find_grants(self, grantee: Grantee, access: Access, namespace: str) -> list[Grant]:
        """Returns what gives a subject the access in a Namespace."""
        return [grant for grant in self._in(namespace) if grant.grantee.includes(grantee) and access.is_in(grant.role)]

    def _in(self, namespace: str | None) -> list[Grant]:
        return self.grants if namespace is None else [*self._by_namespace[namespace], *self._by_namespace[""]]

    def _grants_of(self, binding: Raw) -> Iterator[Grant]:
        name = binding["roleRef"]["name"]
        key = f"{meta(binding).get('namespace')}/{name}" if binding["roleRef"].get("kind") == "Role" else name
        for subject in binding.get("subjects") or ():
            yield Grant(Grantee.of(subject, binding), binding, self.roles.get(key, {}))


def _is_administrator_or_operator(grant: Grant) -> bool:
    """Takes a ClusterRoleBinding, whose labels no team can write."""
    is_of_chart = dig(grant.binding, "metadata", "labels", PART_OF) in (chart.name for chart in CHARTS.values())
    return EVERYTHING.is_in(grant.role) or (is_of_chart and bool(grant.grantee.namespace))


async def read_rbac(cluster: CommandClient) -> Rbac:
    objects = []
    for kind in _KINDS:
        listed = await cluster.list_items(f"{RBAC_API}/{kind.lower()}s", slim=True)
        objects += [item | {"kind": kind} for item in listed or ()]
    return Rbac(objects)


def role_binding(namespace: str, name: str, role: str, grantees: Iterable[Grantee]) -> Raw:
    return {
        "apiVersion": f"{RBAC_GROUP}/v1",
        "kind": "RoleBinding",
        "metadata": {"name": name, "namespace": namespace},
        "roleRef": {"apiGroup": RBAC_GROUP, "kind": "ClusterRole", "name": role},
        "subjects": [grantee.as_subject() for grantee in grantees],
    }
