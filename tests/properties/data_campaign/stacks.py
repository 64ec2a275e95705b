"""The sets of objects with which a seed starts. Most are small, because the cost of a seed grows with its objects."""

from __future__ import annotations

from typing import Any, NamedTuple

from hooks.common.clock import Random
from tests.properties.data_campaign.repository import Entry, Repository
from tests.support import kinds
from tests.support.manifests import KIND_BY_REFERENCE_FIELD

PASSWORD_FROM = {"secretKeyRef": {"name": "password", "key": "password"}}


class Role(NamedTuple):
    """The place of an object in a stack: its kind, and the roles of its owner and of the objects that it uses."""

    kind: str
    owner: str | None = None
    uses: tuple[str, ...] = ()
    spec: dict[str, Any] | None = None
    """Fields that differ from the sample of the kind."""
    needs: tuple[str, ...] = ()
    """Roles without which the cloud does not create it, although it has no reference to them."""


def _connection(name: str) -> dict[str, Any]:
    return {"connectionSecret": {"name": name}}


NETWORK = ("vpc", "subnet", "group")
ROLES = {
    "project": Role("Project"),
    "vpc": Role("VPC", "project"),
    "subnet": Role("Subnet", "vpc"),
    "group": Role("SecurityGroup", "vpc"),
    "https": Role("SecurityRule", "group", spec={"direction": "Ingress", "protocol": "TCP", "port": "443"}),
    "egress": Role("SecurityRule", "group", spec={"direction": "Egress", "protocol": "ALL", "port": None}),
    "address": Role("ElasticIP", "project"),
    "volume": Role("BlockStorage", "project", spec={"bootable": None, "image": None}),
    "snapshot": Role("Snapshot", "project", uses=("volume",)),
    "backup": Role("Backup", "project", uses=("volume",)),
    "kms": Role("KMS", "project"),
    "key": Role("KMSKey", "kms"),
    "kmip": Role("KMIP", "kms", spec=_connection("kmip")),
    "server": Role("DBaaS", "project", NETWORK),
    "database": Role("DBaaSDatabase", "server", spec={"name": "shop"}),
    "user": Role("DBaaSUser", "server", spec={"username": "shop", "passwordFrom": PASSWORD_FROM}),
    "grant": Role("DBaaSGrant", "database", ("user",), _connection("login")),
    "dump": Role("DBaaSBackup", "project", uses=("database", "server")),  # a backup of the database
    "second-dump": Role("DBaaSBackup", "project", uses=("database", "server")),
    "cluster": Role("KaaS", "project", NETWORK[:2], _connection("kubeconfig")),  # needs no security group
    "registry": Role("ContainerRegistry", "project", (*NETWORK, "address", "volume"), needs=("https", "egress")),
}
"""Each role comes after those that it needs."""
STACKS = {
    "volume": 120,
    "address": 70,
    "address+volume": 100,
    "snapshot": 90,
    "backup": 80,
    "address+backup+snapshot": 20,
    "key": 160,
    "kmip": 60,
    "key+kmip": 40,
    "key+volume": 40,
    "database": 30,
    "grant": 110,
    "dump": 20,
    "dump+grant": 10,
    "dump+second-dump": 8,
    "cluster": 25,
    "registry": 14,
    "cluster+grant+key+snapshot": 3,
}
"""The roles that a stack is about, with its share of 1,000 seeds."""
INHERITED_REFERENCES = {
    **dict.fromkeys(("Subnet", "SecurityGroup", "Snapshot", "Backup", "KMSKey", "KMIP"), ("Project",)),
    **dict.fromkeys(("DBaaS", "DBaaSDatabase", "DBaaSUser", "KaaS", "ContainerRegistry"), ("Project",)),
    **dict.fromkeys(("DBaaSGrant", "DBaaSBackup"), ("Project", "DBaaS")),
    "SecurityRule": ("Project", "VPC"),
}
"""The kinds to which a manifest may leave out its reference."""


def repository_of(stack: str, rng: Random) -> Repository:
    """Returns the manifests of a stack. In half of the seeds, they leave out the references that can be inherited."""
    needed = {role for subject in stack.split("+") for role in _with_needs(subject)}
    repository = Repository({role: _entry(role) for role in ROLES if role in needed})
    has_all_references = rng.random() < 0.5
    for entry in repository:
        targets = {target.kind: target.role for target in repository.owners(entry)}
        targets |= {ROLES[role].kind: role for role in entry.uses}
        if entry.kind == "DBaaSGrant":
            entry.cloud_name = repository.entries["user"].cloud_name
        for name in [name for name in entry.spec if name in KIND_BY_REFERENCE_FIELD]:
            del entry.spec[name]
            if has_all_references or KIND_BY_REFERENCE_FIELD[name] not in INHERITED_REFERENCES.get(entry.kind, ()):
                entry.references[name] = targets[KIND_BY_REFERENCE_FIELD[name]]
    return repository


def _with_needs(role: str) -> set[str]:
    declared = ROLES[role]
    direct = filter(None, (declared.owner, *declared.uses, *declared.needs))
    return {role}.union(*map(_with_needs, direct))


def _entry(role: str) -> Entry:
    declared, name = ROLES[role], f"shop-{role}"
    sample = kinds.subject(declared.kind, **declared.spec or {})["spec"]
    spec = {key: value for key, value in sample.items() if value is not None}
    cloud_name = spec.get("name") or spec.get("username") or name
    return Entry(role, declared.kind, name, cloud_name, declared.owner, spec, uses=declared.uses)
