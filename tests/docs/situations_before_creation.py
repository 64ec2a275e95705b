"""Situations before anything is sent: references that are not there yet, and rules that the spec breaks."""

from __future__ import annotations

from typing import Any

from tests.docs.situation import Setup, Situation, Subject
from tests.support import kinds
from tests.support.fleet import variable
from tests.support.manifests import cloud_object, ref
from tests.support.stacks import stack_of
from tests.support.system import System
from tests.support.vault import FakeVault, vault_options

INVALID = "IntentionValidationFailed"


async def vpc_missing(system: System) -> str:
    await system.apply(kinds.subject("Subnet"))
    return "Subnet"


async def vpc_not_ready(system: System) -> str:
    await system.set_quirks(neverSettle="VPC")  # its operations never finish
    await system.apply(*kinds.prerequisites("Subnet"), kinds.subject("Subnet"))
    return "Subnet"


async def vpc_failed(system: System) -> str:
    await kinds.create_prerequisites(system, "Subnet")
    vpc = (await system.status("VPC", "shop"))["resourceID"]
    await system.admin("POST", f"resources/{vpc}", {"state": "Failed"})
    await system.annotate("VPC", "shop", reconcile_at="now")
    await system.apply(kinds.subject("Subnet"))
    return "Subnet"


async def vpc_deleting(system: System) -> str:
    await kinds.create_subject(system, "VPC")
    await system.set_quirks(neverSettle="VPC")
    await system.delete("VPC", "shop")
    await system.apply(kinds.subject("Subnet"))
    return "Subnet"


async def volume_missing(system: System) -> str:
    await kinds.create_prerequisites(system, "CloudServer")
    await system.apply(kinds.subject("CloudServer", dataVolumeReferences=[ref("shop-data")]))
    return "CloudServer"


async def rule_not_ready(system: System) -> str:
    await system.set_quirks(neverSettle="SecurityRule")
    await system.apply(*stack_of("server"))
    return "CloudServer"


async def variable_missing(system: System) -> str:
    variables = {"DB_HOST": variable("shop-database", "host")}
    await kinds.create_prerequisites(system, "CloudServer")
    await system.apply(kinds.subject("CloudServer", userData="${DB_HOST}", userDataVariables=variables))
    return "CloudServer"


async def added_subnet_missing(system: System) -> str:
    await kinds.create_subject(system, "CloudServer")
    await system.patch("CloudServer", "shop", {"spec": {"subnetReferences": [ref("shop"), ref("next")]}})
    return "CloudServer"


WAITING_REASON = "WaitingForReferences"
VPC = "VPC default/shop"
WAITING = [  # title, reason of Ready, setup, what the message must name, and a part of it to wait for
    Situation("A referenced object does not exist", WAITING_REASON, vpc_missing, VPC),
    Situation("A referenced object is not Active yet", WAITING_REASON, vpc_not_ready, VPC, "Waiting until"),
    Situation("A referenced object has failed", "DependencyFailed", vpc_failed, VPC),
    Situation("A referenced object is being deleted", WAITING_REASON, vpc_deleting, VPC, "is being deleted"),
    Situation(
        "The data volume of a new server does not exist",
        WAITING_REASON,
        volume_missing,
        "BlockStorage default/shop-data",
        must_contain="data",
    ),
    Situation("A new server waits for its rules", WAITING_REASON, rule_not_ready, "SecurityRule default/", "in effect"),
    Situation("A new server waits for a variable", "WaitingForSecret", variable_missing, "spec.userDataVariables"),
    Situation(
        "A new subnet of an Active server does not exist", WAITING_REASON, added_subnet_missing, "Subnet default/next"
    ),
]


def invalid_spec(kind: str, drop: str = "", **spec: Any) -> Setup:
    """The object's spec has these invalid values or lacks the field `drop`. All its prerequisites are Active."""

    async def setup(system: System) -> str:
        await kinds.create_prerequisites(system, kind)
        item = kinds.subject(kind, **spec)
        item["spec"].pop(drop, None)
        await system.apply(item)
        return kind

    return setup


async def bad_name(system: System) -> Subject:
    await kinds.create_prerequisites(system, "VPC")
    item = kinds.subject("VPC")
    item["metadata"]["name"] = "net.a"  # the cloud allows no dot
    await system.apply(item)
    return Subject("VPC", "net.a")


async def not_bootable(system: System) -> str:
    await kinds.create_prerequisites(system, "CloudServer")
    spec = {**kinds.subject("BlockStorage")["spec"], "bootable": False}
    del spec["image"]
    await system.apply_until_active(cloud_object("BlockStorage", "shop-data", spec))
    await system.apply(kinds.subject("CloudServer", bootVolumeReference=ref("shop-data")))
    return "CloudServer"


async def overlapping_subnet(system: System) -> Subject:
    await kinds.create_subject(system, "Subnet")
    item = kinds.subject("Subnet", cidr="192.168.1.128/25")  # the first subnet has 192.168.1.0/24
    item["metadata"]["name"] = "shop-two"
    await system.apply(item)
    return Subject("Subnet", "shop-two")


async def another_project(system: System) -> str:
    await kinds.create_prerequisites(system, "Subnet")
    await system.apply_until_active(cloud_object("Project", "other-shop", {"tenant": "ARU-000001"}))
    await system.apply(kinds.subject("Subnet", projectReference=ref("other-shop")))
    return "Subnet"


async def group_missing(system: System) -> str:
    await kinds.create_prerequisites(system, "SecurityRule")
    group = next(row for row in await system.resources("SecurityGroup"))["uri"]
    uri = f"{group.rpartition('/')[0]}/0123456789abcdef01234567"  # an ID that does not exist
    await system.apply(kinds.subject("SecurityRule", target={"type": "SecurityGroup", "value": uri}))
    return "SecurityRule"


SHOP = ref("shop")
GROUP = {"type": "SecurityGroup", "value": "groups/shop"}
INVALID_TARGET = {"type": "Ip", "value": "nowhere"}
RULES: list[tuple[str, str, Setup]] = [
    ("The name is invalid in the cloud", "'net.a'", bad_name),
    ("A tag is invalid in the cloud", "spec.tags", invalid_spec("VPC", tags=["env"])),  # a tag that is too short
    (
        "An object is twice in a list",
        "spec.subnetReferences",
        invalid_spec("CloudServer", subnetReferences=[SHOP, SHOP]),
    ),
    ("A bootable volume has no image", "spec.image", invalid_spec("BlockStorage", drop="image", bootable=True)),
    ("A volume with an image is not bootable", "spec.bootable", invalid_spec("BlockStorage", bootable=False)),
    ("The boot volume is not bootable", "BlockStorage default/shop-data", not_bootable),
    ("The boot volume is also a data volume", "spec.data", invalid_spec("CloudServer", dataVolumeReferences=[SHOP])),
    ("The CIDR is invalid", "spec.cidr", invalid_spec("Subnet", cidr="192.168.1.5/24")),
    ("The CIDR is public", "spec.cidr", invalid_spec("Subnet", cidr="8.8.8.0/24")),
    ("The CIDR overlaps another subnet", "subnet 'shop' (<id>)", overlapping_subnet),
    ("The protocol has no ports", "spec.port", invalid_spec("SecurityRule", protocol="ICMP", port="80")),
    ("The port is invalid", "spec.port", invalid_spec("SecurityRule", protocol="TCP", port="90-80")),
    ("The target is not a CIDR", "spec.target.value", invalid_spec("SecurityRule", target=INVALID_TARGET)),
    ("The target is not a security group of this VPC", "spec.target.value", invalid_spec("SecurityRule", target=GROUP)),
    ("The target security group does not exist", "spec.target.value", group_missing),
    ("The tenant differs from the Project's", "tenant", invalid_spec("VPC", tenant="ARU-000002")),
    ("The region differs from the VPC's", "region", invalid_spec("Subnet", region="ITBG-Elsewhere")),
    ("The zone differs from the boot volume's", "zone", invalid_spec("CloudServer", zone="ITBG-2")),
    ("The Project differs from the VPC's", "spec.projectReference", another_project),
    ("A reference has no name", "spec.projectReference", invalid_spec("VPC", projectReference={**SHOP, "name": ""})),
    (
        "Several errors at once",
        "spec.tags",
        invalid_spec("Subnet", tags=["env"], tenant="ARU-000002", cidr="8.8.8.0/24"),
    ),
]
"""The title, the text that the message must contain, and the setup of each validation error."""
MISMATCHES = ("The tenant differs from the Project's", "Several errors at once")
"""The situations with the reason TenantMismatch."""


async def just_a_project(system: System) -> str:
    await system.apply(kinds.subject("Project"))
    return "Project"


async def no_tenant(system: System) -> str:
    await system.apply(kinds.subject("Project", tenant=""))
    return "Project"


def empty_vault(**faults: Any) -> Any:
    """Returns the options for a system with an empty Vault that has these faults."""
    created = FakeVault()
    vars(created).update(faults)
    return vault_options(created)


NO_CREDENTIALS = "CredentialsUnavailable"
LOGIN_REFUSED = "the login at auth/approle is refused: invalid role or secret ID"
CONNECTION_REFUSED = "the connection was refused"
TENANCY = [
    Situation("A Project has no tenant, with Vault", INVALID, no_tenant, "TenantRequired", options=empty_vault()),
    Situation(
        "Vault has no secret for the tenant", NO_CREDENTIALS, just_a_project, "kv/ARU-000001", options=empty_vault()
    ),
    Situation(
        "Vault denies access to the secret",
        NO_CREDENTIALS,
        just_a_project,
        "policy",
        options=empty_vault(denied={"ARU-000001"}),
    ),
    Situation(
        "Vault rejects the login",
        NO_CREDENTIALS,
        just_a_project,
        "http://vault.test:8200",
        options=empty_vault(refuses=LOGIN_REFUSED),
    ),
    Situation(
        "Vault does not respond",
        NO_CREDENTIALS,
        just_a_project,
        "http://vault.test:8200",
        options=empty_vault(down=CONNECTION_REFUSED),
    ),
]
"""Situations about tenants, references across Namespaces, and credentials."""


def _reason(title: str) -> str:
    return "TenantMismatch" if title in MISMATCHES else INVALID


VALIDATION = [Situation(title, _reason(title), setup, names) for title, names, setup in RULES]
