"""What the real cloud may do instead of the default. Only `uniqueNames` and `dropsTags` are on at first.

The default is what live runs report, or else the most likely reading of the API. Each doubt is a quirk.

The simulator also assumes the following:

- A group with rules and a key pair in use cannot be deleted (400). Aruba's clients delete the rules first.
- A key pair is `Active` and shows its `value`. A server is `Stopped` after `poweroff`.
- A PATCH of a server keeps the members that it omits, renames the server, and also works while it is `Stopped`.
- Another key's project gives 403, and an expired token 401.
- A password has at least 8 characters, of all four classes.
- No backup expires. A scheduled upgrade of a KaaS never starts, and a PUT without the date cancels it.

Tests set quirks with `POST quirks`, so their JSON names must not change. Most tests turn `unsafeDefaults` on
(api §8.10). They turn `uniqueNames` off, because its refusal would hide a repeated create. With `putIgnoresDhcp`, the
operator sends the change once, and the Subnet shows `Timeout`.
"""

from typing import Literal

from pydantic import BaseModel, ConfigDict, Field
from pydantic.alias_generators import to_camel

Seconds = float
ResponseType = Literal["create", "read", "list"]
RequestType = Literal["create", "change"]
TagLoss = Literal["always", "onCreate", "afterCreate", "untilUpdate"]


class Omission(BaseModel):
    """A member that some responses of a kind lack."""

    model_config = ConfigDict(extra="forbid", frozen=True, strict=True)

    kind: str
    member: str = Field(min_length=1)
    """The dotted path in the body of one resource, such as `metadata.tags` or `properties.nodePools.name`."""
    responses: list[ResponseType] = ["create", "read", "list"]


class IgnoredMember(BaseModel):
    """A member of some requests of a kind that the cloud accepts, but does not apply."""

    model_config = ConfigDict(extra="forbid", frozen=True, strict=True)

    kind: str
    member: str = Field(min_length=1)
    """The dotted path in the body, such as `properties.nodePools.nodes` or `volumesToAttach`, or an action without a
    body, such as `poweroff`."""
    requests: list[RequestType] = ["create", "change"]


class Quirks(BaseModel):
    """One field per quirk; JSON uses the camel-case names."""

    model_config = ConfigDict(extra="forbid", frozen=True, alias_generator=to_camel, populate_by_name=True, strict=True)

    list_lag: Seconds = Field(0.0, ge=0)
    """Seconds until a new resource appears in lists, including `resources`."""
    read_lag: Seconds = Field(0.0, ge=0)
    """Seconds during which a new resource returns 404: by ID, as a parent and as a reference (api §7.3)."""
    network_filter: bool = False
    """Lists of the network service apply `filter`. Off: they ignore it (api §5.2)."""
    thin_create: Literal["noUri", "noStatus", "noBody", "204"] | None = None
    """What the response to a create lacks: `metadata.uri` (api §4.2), `status`, or the body (with code 201 or 204)."""
    error_shape: Literal[1, 2, 3, 4] | None = None
    """The format of all `errors` (api §5.3). Off: shape 2 for resources in a changing state, otherwise shape 1."""
    uri_casing: bool = False
    """URIs in responses use other spellings: `elasticIPs`, `blockstorages`, `securitygroups` (api §3.2)."""
    empty_list_is_404: bool = Field(False, alias="emptyListIs404")
    """A list without items returns 404 (api §5.1)."""
    second_delete: Literal[202, 204, 400, 404] | None = None
    """The response to a DELETE of a resource that is `Deleting`. Off: 400, and 404 once the resource is gone.
    With 204 or 400, the response is the same once the resource is gone (api §7.2)."""
    page_limit: int | None = Field(None, ge=1)
    """The maximum page length, even if `limit` is higher. Off: 50."""
    never_settle: str | None = None
    """Transitions of this CR kind never end. After the quirk is removed, overdue ones end with the next request."""
    reject_tags: bool = False
    """A POST with tags returns 400 for the field `Tag`; a PUT does not."""
    first_vpc_default: bool = False
    """The first VPC of a project becomes the default VPC, even if its body says otherwise."""
    project_preset: bool = False
    """A new project contains a default VPC with a subnet and a security group."""
    skip_on_paging: bool = False
    """Each page after the first starts with the last item of the page before, in place of its own first item. So one
    item is missing and another appears twice, while `total` and the page lengths are correct."""
    strict_names: bool = False
    """Names must follow the published rule: 4 to 50 letters, digits and hyphens, no hyphen at either end (api §4.1).
    Off: a create refuses only fewer than 4 characters."""
    deleted_rule_lag: Seconds = Field(0.0, ge=0)
    """Seconds during which a deleted security rule still returns 200 with the state `Deleted` (api §7.2)."""
    unsafe_defaults: bool = False
    """A flag that a request omits counts as true, whatever it does: `default`, `preset`, and the deletion of the boot
    volume together with its server (api §8.10)."""

    # What a server shows, and what its resources show of it (api §8.9).
    server_interfaces: Literal["withSubnet", "noSubnet", "empty", "null"] | None = None
    """`networkInterfaces` of a server names the subnets, has `subnet: null`, or is empty or null. Off: none."""
    server_links: Literal["noGroups", "noVolumes", "noAddress", "empty", "null"] | None = None
    """What `linkedResources` of a server lacks. Off: it has the security groups, the elastic IP and the volumes."""
    thin_server_list: bool = False
    """In a list, `networkInterfaces`, `linkedResources` and `privateIp` of a server are null, whatever a GET shows."""
    back_links: Literal["empty", "null"] | None = None
    """`linkedResources` of subnets, security groups, elastic IPs and volumes. Off: it names their servers."""
    early_active: bool = False
    """A new server shows `Active` in the response to its first GET or list, although it is still in creation."""
    refuse_second_associate: bool = False
    """Associating a subnet or security group that the server has returns 400. Off: it changes nothing."""
    plain_user_data: bool = False
    """cloud-init gets `userData` as it was sent, so text in base64 does not run. Off: both forms run."""
    server_resize: Literal["ignored", "refused"] | None = None
    """What a PATCH of a server does with `variant`. Off: the server gets the flavor of that name (api §8.9)."""
    trial_account: bool = False
    """Every flavor but `CSO1A2` is refused, for the field `FlavorId` (api §10.3)."""

    omitted: list[Omission] = []
    """Members that responses lack, although the cloud stores them."""
    ignored: list[IgnoredMember] = []
    """Members of requests that have no effect. Of each request, only the first such member is ignored."""
    drops_tags: dict[str, TagLoss] = {"SecurityRule": "untilUpdate"}
    """By CR kind: the tags of a request are not stored. With `onCreate`, an update stores them. With `afterCreate`,
    only the response to the create repeats them. `untilUpdate` has both exceptions, so it assumes no more than the
    live reports show: that reads of a new resource have no tags (api §8.5)."""
    lists_omit_tags: bool = False
    """The items of a list have no tags; a GET shows them."""
    unique_names: bool = True
    """A create returns 400 if the collection has a resource with that name. Off: it makes a second resource."""
    deleted_read: Literal[400, 403, "Deleted"] | None = None
    """The response to a GET of a deleted resource: an error, or 200 with the state `Deleted`. Off: 404."""
    deleted_listed: bool = False
    """Lists keep deleted resources, with the state `Deleted`. Projects have no state, and are not kept."""

    first_subnet_default: bool = False
    """The first subnet of a VPC becomes the default subnet, even if its body says otherwise."""
    first_group_default: bool = False
    """The first security group of a VPC becomes the default group, even if its body says otherwise."""
    last_default_vpc_goes: bool = False
    """The default VPC can be deleted if it is the last one. Off: never without a new default."""
    default_stays: bool = False
    """A PUT of a VPC with `default: false` is accepted, but ignored."""
    basic_keeps_range: bool = False
    """A Basic subnet gets the range and the DHCP settings of its request. Off: the platform chooses them (api §8.3)."""
    put_ignores_dhcp: bool = False
    """A PUT of a subnet is accepted, but does not change `dhcp`, which the published request lacks (api §8.3)."""
    portless_rules: Literal["null", "*"] | None = None
    """The `port` of rules for ANY and ICMP in responses. Off: `*` (api §8.5)."""
    one_rule_per_port: bool = False
    """A second rule with the same direction, protocol and port in a group returns 400, whatever its target is."""
    rule_put_needs_properties: bool = False
    """A PUT of a rule without `properties` returns 400. Off: they are optional. They are ignored in both cases."""

    rule_busies_group: Seconds = Field(0.0, ge=0)
    """Seconds after a new rule in which its group refuses a server, with an error for the field `SecurityGroups`."""
    target_kind_as_sent: bool = False
    """Responses spell the target kind of a rule `Ip`. Off: `IP` (api §3.2)."""
    advanced_needs_dhcp: bool = False
    """An Advanced subnet without `dhcp.enabled` returns 400."""
    create_fails: str | None = None
    """A new resource of this CR kind ends in the state `Failed`."""
    order_refused: str | None = None
    """The create of this CR kind returns 400 for a field of the billing service (api §5.5)."""

    release_lag: Seconds = Field(0.0, ge=0)
    """Seconds after the deletion of a server in which its boot volume is refused, for the field `BootVolume`."""
    server_takes_volumes: Literal["boot", "all"] | None = None
    """The volumes that are deleted with their server, whatever the DELETE asks for. Off: none (api §8.10)."""
    boot_volume_once: bool = False
    """A volume from which a server has booted is refused as the boot volume of another one."""
    volume_takes_backups: bool = False
    """The backups of a volume are deleted with it."""
    volume_growth: Literal["ignored", "refused"] | None = None
    """What a PUT of a volume does with a larger size. Off: the volume grows (api §14)."""
    full_backup_takes_incrementals: bool = False
    """The `Incremental` backups of a volume are deleted with the `Full` backup that precedes them."""
    incremental_restore_needs_full: bool = False
    """The restore of an `Incremental` backup returns 400 once the `Full` backup that precedes it is deleted."""
    volume_links_copies: bool = False
    """`linkedResources` of a volume also names its snapshots and backups."""
    incremental_needs_full: bool = False
    """An `Incremental` backup returns 400 for the field `Type` unless the volume has a complete `Full` one."""
    copy_fails: bool = False
    """A new snapshot or backup of a volume ends in the state `Failed`."""
    restore_locks_backup: bool = False
    """A PUT of a backup returns 400 while one of its restores runs."""
    retention_limit: int | None = Field(None, ge=1)
    """The most `retentionDays` of a backup. Off: 3650."""

    # Peerings and tunnels (api §8.16, §8.17).
    mirrors_have_tags: bool = False
    """The mirror of a peering or of its route gets the tags of the original. Off: only the name."""
    mirror_stays: bool = False
    """The mirror of a peering or of its route remains when the original is deleted."""
    parts_linger: Seconds = Field(0.0, ge=0)
    """Seconds for which the subnet of a tunnel or KaaS, and the group of a KaaS, stay `Active` after it is deleted."""
    parts_without_uri: bool = False
    """A tunnel or KaaS does not show the URIs of its own subnet and security group."""
    cloud_subnet: Literal["text", "resource", "flat"] | None = None
    """`cloudSubnet` of a VPN route is the range, the whole subnet, or its properties. Off: range and URI."""
    peer_reserved: Seconds | None = Field(None, ge=0)
    """A tunnel to the peer of another one is refused, also for these seconds after that one was deleted."""
    refusal_quotes_key: bool = False
    """Every key of a tunnel is refused, with a text that quotes it."""

    # Database services and their contents (api §8.13, §8.14).
    hidden_networking: bool = False
    """A DBaaS shows neither `networking` nor linked resources."""
    address_in_engine: bool = False
    """A DBaaS shows `privateIpAddress` inside `engine`, where Aruba's SDK reads it, and no `nodes`."""
    engine_aliases: bool = False
    """The engine `mysql` is accepted, and shown as `mysql-8.0`."""
    same_size_refused: bool = False
    """Has no effect. It is accepted so that existing scripts can still set it."""
    size_optional: bool = False
    """A PUT of a DBaaS without `storage` keeps the size. Off: it returns 400."""
    flavor_change: Literal["works", "ignored", "refused"] | None = "works"
    """What a PUT of a DBaaS does with another flavor. null means `refused`."""
    address_change: Literal["works", "ignored", "refused"] = "works"
    """What a PUT of a DBaaS in version 1.1 does with other elastic IPs."""
    old_address_ignored: bool = False
    """Version 1.0 of the API ignores the `elasticIpUri` of a DBaaS, as reported (api §14). Off: as published."""
    billing_change: Literal["works", "ignored", "refused"] = "works"
    """What a PUT of a DBaaS does with another billing period."""
    put_resets_omitted: bool = False
    """A PUT of a DBaaS, KaaS or tunnel resets the optional settings that it omits. Off: they stay."""
    put_resets_databases: bool = False
    """A PUT of a DBaaS deletes its databases and users."""
    users_lag: Seconds = Field(0.0, ge=0)
    """Seconds in which a new DBaaS is `Active`, but calls every password too weak. Off: the timing `warmUp`."""
    longest_password: int = Field(20, ge=8)
    """The most characters of a password. The live cloud has accepted 17 and refused 24 (api §14)."""
    plain_passwords: bool = False
    """A password is taken as it was sent. Off: it must be in base64."""
    refusal_quotes_password: bool = False
    """The refusal of a password quotes it, decoded and as it was sent."""
    no_password_call: Literal[403, 404, 405] | None = None
    """The response to every change of a password. Off: the call works."""
    second_create: Literal[201, 409] | None = None
    """The response to the create of a database, user or grant that exists; it changes nothing. Off: 400."""
    grants_go_along: bool = False
    """A database or user is deleted with its grants. Off: 409 while it has any."""
    hyphens_allowed: bool = False
    """Names of databases and users may have hyphens."""
    names_ignore_case: bool = False
    """`shop` and `Shop` are the same database or user."""
    flat_dates: Literal["seconds", "noZone", "null"] | None = None
    """`creationDate` of databases, users and grants has whole seconds, lacks the `Z`, or is null."""
    database_lag: Seconds = Field(0.0, ge=0)
    """Seconds in which the backup service does not know a new database. Off: the timing `warmUp` of DBaaSBackup."""
    database_backup_drops_tags: bool = False
    """A new backup of a database has no tags."""
    silent_database_restore: bool = False
    """A DBaaS stays `Active` while one of its databases is restored. Off: it is `Updating`."""
    restore_recreates_database: bool = False
    """A restore gives the database a new creation date."""
    restore_overwrites_all: bool = False
    """A restore resets the whole DBaaS: the databases that are newer than the backup are deleted."""
    database_takes_backups: bool = False
    """The backups of a database are deleted with it, and so also with its DBaaS."""
    dbaas_takes_backups: bool = False
    """The backups of a database outlive it, but are deleted with its DBaaS."""
    backup_link_needs_dbaas: bool = False
    """The request for the link to a database backup returns 404 once its DBaaS is deleted."""
    backup_link_needs_token: bool = False
    """That link returns 401 without the API's token. Off: it returns 400 with a token."""
    database_backup_file: Literal["gzip", "binary"] | None = None
    """The file is compressed, and `storage.size` is the size before that; or it is not SQL. Off: plain SQL."""

    # Scheduled jobs (api §8.18).
    deleted_job: Literal["Deleted", "Deleting"] | None = None
    """The state in which a deleted job stays readable and listed for ever."""

    # Keys and registries (api §8.20, §8.21).
    kms_order_fails: bool = False
    """A new KMS ends in the state `Failed`, with the reason `Ecommerce`."""
    kms_hourly_only: bool = False
    """A KMS with another billing period than `Hour` returns 400, as the published API says."""
    kms_ignores_deletes: int = Field(0, ge=0)
    """So many DELETEs of a KMS are accepted, but end in the state `Active`."""
    kmip_delete_errs: bool = False
    """The DELETE of a KMIP works, but returns 500."""
    registry_fails: bool = False
    """A new registry ends in the state `Failed`, even with the rules that it needs. A failed one stays, although its
    DELETE is accepted."""
    registry_takes_volume: bool = False
    """The volume of a registry is deleted with it."""
    registry_needs_password: bool = False
    """The create of a registry without `adminUser.password` returns 400."""

    # Clusters (api §8.15).
    thin_cluster: bool = False
    """A KaaS shows no `managementIp`, no pod range, and no names for its own subnet and security group."""
    pools_misnamed: bool = False
    """Responses have the pools in `nodesPool`, where Aruba's SDK reads them. Off: in `nodePools`."""
    put_keeps_pools: bool = False
    """A pool that a PUT omits stays. Off: it is removed."""
    upgrade_date_ignored: bool = False
    """A PUT with `upgradeDate` upgrades the cluster at once. Off: it schedules the upgrade."""
    kubeconfig_form: Literal["plain", "exec"] | None = None
    """The kubeconfig is not in base64, or names a program for the login. Off: base64, with a token."""
    cluster_volume: Literal["kept", "deleted"] | None = None
    """A KaaS makes a volume in its project, as for a PVC, which its deletion keeps or deletes. Off: it makes none."""
    cluster_leaves_volume: bool = False
    """A deleted KaaS leaves a volume in its project."""

    def update_stores_tags(self, kind_name: str) -> bool:
        return self.drops_tags.get(kind_name) in (None, "onCreate", "untilUpdate")
