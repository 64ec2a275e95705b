"""What the pages of the kinds add to the declarations: explained examples, and links to the behaviour of fields."""

from typing import NamedTuple

from hooks.aruba.model.kind import Kind
from hooks.manifests.pages import link


class PageExample(NamedTuple):
    """The example on a page. Its spec is that of the minimal sample."""

    name: str
    explanation: str = ""
    optional_fields: tuple[str, ...] = ()
    """Fields of the full sample that the example has too."""


_EXAMPLES = {
    "Project": PageExample(
        "shop-prod",
        "This creates the project `shop-prod`, to which the other examples belong. Deleting it [deletes their "
        "resources too](../../operate/deletion.md). `tenant` names an Aruba account. You need this field only if "
        "the operator reads its API keys from [Vault](../../operate/vault.md).",
    ),
    "VPC": PageExample(
        "shop-net",
        "This creates an empty network as soon as the Project `shop-prod` is Active. Servers also need a"
        " [Subnet](subnet.md) in it.",
    ),
    "Subnet": PageExample(
        "shop-front",
        "This adds an address range to the VPC `shop-net`. Servers in the subnet get their addresses by DHCP.",
    ),
    "SecurityGroup": PageExample(
        "shop-web",
        "This creates a firewall group without rules. Each [SecurityRule](securityrule.md) allows some traffic for the"
        " servers that refer to the group.",
    ),
    "SecurityRule": PageExample(
        "shop-https-in",
        "This allows HTTPS from any address to the servers in the security group `shop-web`.",
    ),
    "CloudServer": PageExample(
        "shop-web1",
        "This starts a server with 2 CPUs and 4 GB of memory from the volume `shop-web1-boot`. For a public address,"
        " add an [ElasticIP](elasticip.md), as in [Get started](../../start/get-started.md#4-create-a-server).",
    ),
    "BlockStorage": PageExample(
        "shop-web1-data",
        "This creates an empty volume of 20 GB, which a server attaches through `dataVolumeReferences`. Deleting the"
        " object deletes the data, unless you"
        " [protect it](../../operate/deletion.md#protect-a-resource-prevent_destroy-in-terraform)."
        "\n\nYou can [increase `sizeGB` later](../../cloud/servers.md#grow-a-disk), but"
        " [Aruba's sources disagree](../../background/aruba-api.md#14-reports-from-the-live-cloud) on whether the live"
        " cloud can grow a volume.",
    ),
    "Backup": PageExample(
        "shop-backup",
        "Velero and other tools also have kinds named Backup or Snapshot. With kubectl, use the short names `arubkp`"
        " and `arusnap` for the operator's kinds, and a name such as `backups.velero.io` for the others.",
    ),
    "DBaaS": PageExample(
        "shop-dbaas",
        "This creates a MySQL server with 20 GB of storage and no public address. An application also needs"
        " [a database, a user and a grant](../../cloud/database.md).",
    ),
    "DBaaSDatabase": PageExample(
        "shop",
        "This creates the empty database `shop` on the server `shop-dbaas`. Deleting the object drops the database,"
        " unless you [protect it](../../operate/deletion.md#protect-a-resource-prevent_destroy-in-terraform).",
    ),
    "DBaaSUser": PageExample(
        "shop",
        "This creates the user `shop` with the password from your Secret `shop-password`.",
    ),
    "DBaaSGrant": PageExample(
        "shop",
        "This lets the user `shop` use the database `shop`. The operator writes the address and the login to a Secret"
        " for [your application](../../cloud/database.md#connect-an-application).",
        ("connectionSecret",),
    ),
    "DBaaSBackup": PageExample(
        "shop-before-upgrade",
        "This backs up the database `shop` once. For regular backups, use a [BackupSchedule](backupschedule.md).",
    ),
    "KaaS": PageExample(
        "shop-cluster",
        "This creates a cluster with two nodes, and writes its kubeconfig to a Secret. To scale or upgrade the cluster,"
        " raise `nodes` or `kubernetesVersion`.",
        ("connectionSecret",),
    ),
    "ContainerRegistry": PageExample(
        "shop-registry",
        "The [samples](../manifests.md#samples) `shop-https-in` and `shop-traffic-out` show the two rules that the"
        " security group needs.",
    ),
    "KeyPair": PageExample("ops-laptop"),
}
SCHEDULE_EXPLANATION = (
    "This creates a [Backup](backup.md) of the volume `shop-web1-data` every night at 02:30 in Rome. A copy is deleted"
    " when seven newer copies are complete."
)

_REFERENCES = "../manifests.md#references"
_ZONES = "../catalog.md#regions-and-zones"
_SCALING = "../../cloud/kubernetes.md#3-scale-and-upgrade"
_RULE_CHANGE = "#changing-a-rule"
_REPLACEMENT = "#specresizepolicy-and-specrebuildpolicy"
_USER_DATA = "#specuserdata-and-specuserdatafrom"
_FIRST_BOOT = "../phases.md#what-a-new-server-waits-for"
_LAST_RUN = "#specuntil-and-specat"
_VOLUME_FROM_COPY = "#specsnapshotreference-and-specbackupreference"
FIELD_LINKS = {
    "tenant": "../manifests.md#tenants",
    "tags": "../manifests.md#names-and-tags",
    "region": _ZONES,
    "zone": _ZONES,
    "connectionSecret": "../manifests.md#connection-secrets",
    "Backup.type": "#spectype",
    "BackupSchedule.schedule": "#specschedule",
    "BackupSchedule.timeZone": "#spectimezone",
    "BackupSchedule.keep": "#speckeep",
    "BackupSchedule.template": "#spectemplate",
    "BackupSchedule.template.spec.retentionDays": "../../cloud/backups.md#schedules-and-the-retention-of-backups",
    "BlockStorage.sizeGB": "../catalog.md#storage",
    "BlockStorage.type": "../catalog.md#storage",
    "BlockStorage.billingPeriod": "../catalog.md#storage",
    "BlockStorage.bootable": "../catalog.md#images",
    "BlockStorage.image": "../catalog.md#images",
    "BlockStorage.snapshotReference": _VOLUME_FROM_COPY,
    "BlockStorage.backupReference": _VOLUME_FROM_COPY,
    "CloudServer.flavorName": "../catalog.md#flavors",
    "CloudServer.resizePolicy": _REPLACEMENT,
    "CloudServer.rebuildPolicy": _REPLACEMENT,
    "CloudServer.bootVolumeReference": "#specbootvolumereference",
    "CloudServer.dataVolumeReferences": _FIRST_BOOT,
    "CloudServer.securityGroupReferences": _FIRST_BOOT,
    "CloudServer.powerState": "../../cloud/how-it-works.md#changes-and-drift",
    "CloudServer.userData": _USER_DATA,
    "CloudServer.userDataFrom": _USER_DATA,
    "CloudServer.userDataVariables": "#specuserdatavariables",
    "CloudServer.userDataRevision": "../../cloud/servers.md#apply-changed-user-data",
    "ContainerRegistry.volumeReference": "#specvolumereference",
    "DBaaS.engine": "../catalog.md#databases",
    "DBaaS.flavorName": "../catalog.md#databases",
    "DBaaSUser.passwordFrom": "../../cloud/database.md#change-the-password",
    "KaaS.kubernetesVersion": "../catalog.md#kubernetes-clusters",
    "KaaS.nodeCIDR": "../../cloud/kubernetes.md#1-create-the-cluster",
    "KaaS.nodePools": _SCALING,
    "KaaS.nodePools.flavorName": "../catalog.md#kubernetes-clusters",
    "KaaS.nodePools.zone": _ZONES,
    "KaaS.deleteLoadBalancerIPs": "../../operate/deletion.md#what-the-cloud-leaves-behind",
    "Project.maxUnavailableServers": "../../cloud/servers.md#replace-several-servers-one-at-a-time-rolling-update",
    "ScheduledJob.until": _LAST_RUN,
    "ScheduledJob.at": _LAST_RUN,
    "SecurityRule.protocol": _RULE_CHANGE,
    "SecurityRule.port": _RULE_CHANGE,
    "SecurityRule.direction": _RULE_CHANGE,
    "SecurityRule.target": "../../cloud/networks.md#allow-traffic-between-security-groups",
    "VPNTunnel.psk.secretFrom": "../../cloud/networks.md#change-the-key-of-a-tunnel",
}
"""Where the behaviour of a spec field is described. A key without a kind applies to all kinds."""


def example_of(kind: Kind) -> PageExample:
    return _EXAMPLES.get(str(kind), PageExample(f"shop-{kind.names.singular}"))


def link_field(kind: str, path: str) -> str:
    """Returns a spec field's name as a link, if it has a page. An inner field defaults to its outer field's page."""
    parts = path.replace("[]", "").split(".")
    paths = (".".join(parts[:length]) for length in range(len(parts), 0, -1))
    targets = (FIELD_LINKS[key] for outer in paths for key in (f"{kind}.{outer}", outer) if key in FIELD_LINKS)
    is_reference = path.endswith(("Reference", "References"))
    return link(f"`{path}`", next(targets, _REFERENCES if is_reference else None))
