"""The facts that `tree` and the live page show about an object, and their summary."""

from __future__ import annotations

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.model.keys import cloud_key
from hooks.cli.objects.billable import summarize_billable
from hooks.cli.objects.facts import ObjectFacts, combine_facts, read_facts
from hooks.cli.objects.views import ObjectView, parse_object

READY = {"type": "Ready", "status": "True", "reason": "Available"}
NOT_READY = {"type": "Ready", "status": "False", "reason": "Creating"}
MISSING = {"type": "Ready", "status": "False", "reason": "ResourceMissing"}
SUSPENDED = {"type": "Suspended", "status": "True"}
RULE = {"direction": "Ingress", "protocol": "TCP", "port": 22, "target": {"value": "0.0.0.0/0"}}
POOLS = [
    {"name": "main", "flavorName": "K2A4", "nodes": 2},
    {"name": "batch", "flavorName": "K4A8", "autoscaling": {"min": 0, "max": 5}},
]


def view(kind: str, spec: dict | None = None, name: str = "shop", **status) -> ObjectView:
    """Returns a ready object whose resource has the name as its ID."""
    status = {"phase": "Active", "conditions": [READY], "resourceID": name} | status
    raw = {"metadata": {"name": name, "namespace": "default"}, "spec": spec or {}, "status": status}
    return parse_object(discover(), cloud_key(kind, "default", name), raw)


def facts_of(*objects: ObjectView) -> dict:
    return combine_facts({obj.key: read_facts(obj) for obj in objects})


@pytest.mark.parametrize(
    ("obj", "line"),
    [
        (view("CloudServer", {"flavorName": "A", "powerState": "On"}, cloudState="PoweredOff"), "STOPPED, A"),
        (view("CloudServer", {"flavorName": "A", "powerState": "Off"}, cloudState="Running"), "A, running"),
        (view("CloudServer", {"flavorName": "B"}, flavorName="A", differingFields=["flavorName"]), "A"),
        (
            view("DBaaS", {"flavorName": "B"}, differingFields=["flavorName", "tags"]),
            "B, flavorName may differ in the cloud",
        ),
        (view("SecurityRule", RULE), "Ingress TCP 22 from 0.0.0.0/0"),
        (view("DBaaS", {"flavorName": "B", "zone": "ITBG-1"}, defaultedFields=["zone"]), "B"),
        (
            view("SecurityRule", RULE | {"direction": "Egress", "protocol": "ICMP", "port": "ALL"}),
            "Egress ICMP to 0.0.0.0/0",
        ),
        (
            view("SecurityRule", RULE | {"target": {"securityGroupReference": {"name": "web"}}}),
            "Ingress TCP 22 from SecurityGroup web",
        ),
        (
            view("SecurityRule", RULE, differingFields=["port"]),
            "Ingress TCP 22 from 0.0.0.0/0, port may differ in the cloud",
        ),
        (
            view("KaaS", {"nodePools": POOLS}, kubernetesVersion="1.33.2", nodes=3),
            "version 1.33.2, nodes 3, pools main (2 K2A4), batch (0-5 K4A8)",
        ),
        (view("Subnet", cidr="10.0.0.0/24", gateway="10.0.0.1"), "10.0.0.0/24"),
        (view("Project", {"tenant": "{0}\x1b[31m\nx"}), "tenant {0} x"),
        (view("BackupSchedule", copies=0), "no complete copy"),
        (view("BackupSchedule", copies=2, lastSuccessTime="2026-07-01T02:30:00Z"), "last success 2026-07-01 02:30 UTC"),
    ],
)
def test_a_row_shows_what_the_cloud_has(obj, line):
    assert read_facts(obj).line == line


REFUSED = {"type": "Ready", "status": "False", "reason": "ValidationFailed"}
DATABASE = {"engine": "mysql-8.0", "flavorName": "B", "zone": "ITBG-1"}


@pytest.mark.parametrize(
    "conditions",
    [[REFUSED], [READY | {"observedGeneration": 1}], [READY | {"observedGeneration": 1}, SUSPENDED]],
    ids=["refused", "not-seen-yet", "suspended"],
)
@pytest.mark.parametrize(
    ("kind", "spec", "fields"),
    [
        ("DBaaS", DATABASE, "flavorName"),
        ("KaaS", {"nodePools": POOLS}, "nodePools"),
        ("SecurityRule", RULE, "direction, port, protocol, target"),
        ("ScheduledJob", {"action": "PowerOff", "enabled": False}, "action, enabled"),
        ("VPNTunnel", {"peerAddress": "192.0.2.1"}, "peerAddress"),
        ("CloudServer", {"flavorName": "B"}, "flavorName"),
    ],
)
def test_a_field_that_can_be_edited_is_uncertain_until_the_spec_is_applied(kind, spec, fields, conditions):
    obj = view(kind, spec, conditions=conditions)
    obj.raw["metadata"]["generation"] = 2
    facts = read_facts(obj)
    assert facts.as_json()["mayDiffer"] == fields
    assert facts.line.endswith(f"{fields} may differ in the cloud")
    assert read_facts(view(kind, spec)).get("mayDiffer") is None


def test_a_value_that_the_cloud_has_reported_is_certain_during_a_change():
    assert read_facts(view("CloudServer", {"flavorName": "B"}, flavorName="A", conditions=[REFUSED])).line == "A"


@pytest.mark.parametrize(("status", "fields"), [({}, None), ({"lastChange": "abc rejected"}, "flavorName")])
def test_a_deletion_makes_only_an_unfinished_change_uncertain(status, fields):
    obj = view("DBaaS", DATABASE, conditions=[NOT_READY], **status)
    obj.raw["metadata"]["deletionTimestamp"] = "2026-07-01T08:00:00Z"
    assert read_facts(obj).get("mayDiffer") == fields


def test_the_spec_of_an_object_without_a_resource_is_only_a_request():
    facts = read_facts(view("DBaaS", DATABASE, resourceID="", conditions=[REFUSED]))
    assert (facts.line, facts.get("mayDiffer")) == ("mysql-8.0, B, not in the cloud", "engine, flavorName, zone")
    assert read_facts(view("VPC", {"region": "ITBG-Bergamo"}, resourceID="")).line == ""
    assert read_facts(view("Project", {"tenant": "a"}, resourceID="")).line == "tenant a"


def test_a_default_that_an_adopted_resource_ignores_and_a_refused_schedule_are_left_out():
    assert read_facts(view("DBaaS", DATABASE, defaultedFields=["zone"])).get("zone") is None
    invalid = view("BackupSchedule", {"schedule": "0 25 * * *"}, conditions=[REFUSED | {"reason": "InvalidSpec"}])
    assert read_facts(invalid).get("schedule") is None
    assert read_facts(view("BackupSchedule", {"schedule": "0 3 * * *"})).get("schedule") == "0 3 * * *"


@pytest.mark.parametrize("kind", [*map(str, discover()), "BackupSchedule"])
def test_an_object_without_spec_and_status_has_no_facts(kind):
    obj = parse_object(discover(), cloud_key(kind, "default", "shop"), {"metadata": {"name": "shop"}})
    assert read_facts(obj) == ObjectFacts()


@pytest.mark.parametrize(
    ("status", "is_unused"),
    [
        ({"cloudState": "NotUsed"}, True),
        ({}, False),
        ({"cloudState": "Reserved"}, False),
        ({"cloudState": "NotUsed", "usedBy": "default/web"}, False),
        ({"cloudState": "NotUsed", "readFailure": "2026-07-01T08:00:00Z abc"}, False),
        ({"cloudState": "NotUsed", "conditions": [NOT_READY]}, False),
        ({"cloudState": "NotUsed", "conditions": [READY, SUSPENDED]}, False),
    ],
)
def test_an_address_is_unused_only_if_a_current_status_says_so(status, is_unused):
    assert read_facts(view("ElasticIP", **status)).marks == ["unused"] * is_unused


@pytest.mark.parametrize(
    ("user", "is_unused"),
    [
        (view("CloudServer", {"bootVolumeReference": {"name": "shop"}}, conditions=[NOT_READY]), False),
        (view("CloudServer", {"dataVolumeReferences": [{"name": "shop"}]}), False),
        (view("CloudServer", {"dataVolumeReferences": [{"name": "former"}]}, conditions=[NOT_READY]), False),
        (view("CloudServer", {"dataVolumeReferences": [{"name": "other"}]}, conditions=[NOT_READY]), True),
        (view("Backup", {"volumeReference": {"name": "shop"}}, conditions=[NOT_READY]), False),
        (view("Backup", {"volumeReference": {"name": "shop"}}), True),
    ],
)
def test_a_volume_is_not_unused_while_an_object_needs_it(user, is_unused):
    volume = view("BlockStorage", cloudState="NotUsed")
    volume.raw["metadata"]["annotations"] = {"arubacloud.com/moved-from": "former"}
    assert facts_of(volume, user)[volume.key].marks == ["unused"] * is_unused


def test_the_last_good_backup_is_the_newest_complete_one_of_the_present_resource():
    def backup(day: int, kind: str = "Backup", **status) -> ObjectView:
        return view(kind, name=f"day-{day}", creationTime=f"2026-07-0{day}T02:30:00Z", **status)

    sources = (
        view("BlockStorage"),
        view("DBaaSDatabase", dbaasID="prod"),
        view("DBaaSDatabase", name="copy", resourceID="shop", dbaasID="dev"),
    )
    facts = facts_of(
        *sources,
        backup(2, volumeID="shop"),
        backup(1, volumeID="shop"),
        backup(3, volumeID="shop", conditions=[NOT_READY]),
        backup(4, volumeID="an-earlier-volume"),
        backup(5, "Snapshot", volumeID="shop"),
        backup(6, "DBaaSBackup", dbaasID="prod", databaseID="shop"),
    )
    times = [facts[obj.key].get("lastBackupTime") for obj in sources]
    assert times == ["2026-07-02T02:30:00Z", "2026-07-06T02:30:00Z", None]


def test_the_summary_counts_each_existing_resource_once_and_says_what_is_unknown():
    facts = facts_of(
        view("CloudServer", {"flavorName": "CSO2A4"}, "a", cloudState="Stopped"),
        view("CloudServer", {"flavorName": "cso2a4"}, "b"),
        view("CloudServer", {"flavorName": "CSO2A4"}, "observes-b", resourceID="b"),
        view("CloudServer", {"flavorName": "CSO4A8"}, "refused", differingFields=["flavorName"]),
        view("CloudServer", {"flavorName": "CSO4A8"}, "not-created", resourceID=""),
        view("CloudServer", {"flavorName": "CSO4A8"}, "lost", conditions=[MISSING]),
        view("BlockStorage", name="deleted", sizeGB=20, conditions=[MISSING | {"reason": "ExternallyDeleted"}]),
        view("BlockStorage", name="spare", sizeGB=100, cloudState="NotUsed"),
        view("BlockStorage", {"sizeGB": 50}, "new"),
        view("VPC"),
    )
    assert list(summarize_billable(facts)) == [
        "Billable: 3 servers (2 CSO2A4, 1 of unknown flavor; 1 stopped), 2 volumes (at least 100 GB).",
        "Unused (1): BlockStorage default/spare (100 GB).",
    ]
    assert next(summarize_billable(facts, is_complete=False)).startswith("Billable, without the objects that")
    assert not list(summarize_billable(facts_of(view("VPC"))))
