"""The setting `cloud-overrides` changes requests and states, and refuses what would endanger a resource."""

from copy import deepcopy

import pytest

from hooks.aruba.cloud.overrides import override_request, override_response, parse_overrides
from hooks.aruba.kinds import discover
from hooks.aruba.model.live import Live
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.aruba.model.wire import Call

KINDS = discover()
VPCS = "/projects/p1/providers/Aruba.Network/vpcs"
CLUSTERS = "/projects/p1/providers/Aruba.Container/kaas"
BODY = {"metadata": {"name": "a", "location": {"value": "ITBG-Bergamo"}}, "properties": {"preset": False}}


def sent(setting, method, path, body=BODY):
    return override_request(parse_overrides(setting, KINDS), Call(method, path, body)).body


def test_members_are_omitted_and_added_in_a_copy():
    before = deepcopy(BODY)
    setting = "VPC: {create: {omit: [Metadata.Location, properties.no.such], add: {properties.plan.period: Hour}}}"
    assert sent(setting, "POST", VPCS) == {
        "metadata": {"name": "a"},
        "properties": {"preset": False, "plan": {"period": "Hour"}},
    }
    assert before == BODY


def test_an_added_member_replaces_a_value_only_if_it_is_also_omitted():
    assert sent("VPC: {create: {add: {Properties.Preset: true}}}", "POST", VPCS) == BODY
    replacing = "VPC: {create: {omit: [properties.preset], add: {properties.preset: 1}}}"
    assert sent(replacing, "POST", VPCS)["properties"] == {"preset": 1}


def test_a_path_continues_in_each_item_of_a_list():
    body = {"properties": {"nodePools": [{"name": "a", "old": 1}, {"name": "b"}]}}
    setting = "KaaS: {update: {omit: [properties.nodePools.old], add: {properties.nodePools.new: 2}}}"
    pools = sent(setting, "PUT", f"{CLUSTERS}/k1", body)["properties"]["nodePools"]
    assert pools == [{"name": "a", "new": 2}, {"name": "b", "new": 2}]


@pytest.mark.parametrize(
    ("request_name", "method", "path", "applies"),
    [
        ("create", "POST", VPCS, True),
        ("create", "PUT", f"{VPCS}/v1", False),
        ("create", "POST", f"{VPCS}/v1/subnets", False),
        ("create", "POST", CLUSTERS, False),
        ("update", "PUT", f"{VPCS}/v1", True),
        ("update", "POST", VPCS, False),
        ("update", "POST", f"{VPCS}/v1/action", False),
    ],
)
def test_only_the_named_request_of_the_named_kind_changes(request_name, method, path, applies):
    assert ("extra" in sent(f"VPC: {{{request_name}: {{add: {{extra: 1}}}}}}", method, path)) == applies


def test_a_request_without_a_body_gets_none():
    assert sent("VPC: {update: {add: {extra: 1}}}", "DELETE", f"{VPCS}/v1", None) is None


@pytest.mark.parametrize(
    ("path", "state", "expected"),
    [
        (VPCS, "UP", StateClass.READY),
        (VPCS, "", StateClass.READY),
        (VPCS, "Pending", StateClass.READY),
        (VPCS, "Wiring", StateClass.IN_PROGRESS),
        (VPCS, "Other", StateClass.UNKNOWN),
        (CLUSTERS, "Up", StateClass.UNKNOWN),
    ],
)
def test_declared_states_apply_to_their_kind(path, state, expected):
    overrides = parse_overrides('VPC:\n  readyStates: [Up, Pending, ""]\n  pendingStates: [Wiring]', KINDS)
    live = override_response(overrides, path, Live({"status": {"state": state, "failureReason": "kept"}}))
    assert (classify_state(States.SHOWN, live.state), live.failure_reason()) == (expected, "kept")
    assert live.state.startswith(state)


@pytest.mark.parametrize(
    ("setting", "fault"),
    [
        ("Unassigned", "expected a map such as"),
        ("VPC: [", "expected a map such as"),
        ("ElasticIp: {}", "expected one like ElasticIP"),
        ("DBaaSRestore: {}", "not a kind with a cloud resource of its own"),
        ("VPC: {goneStates: [Removed]}", "VPC.goneStates is not valid"),
        ("VPC: {readyStates: Up}", "VPC.readyStates is not valid"),
        (f"VPC: {{readyStates: [{'x' * 41}]}}", "VPC.readyStates.0 is not valid"),
        ("VPC: {create: {omit: ['a..b']}}", "VPC.create.omit.0 is not valid"),
        ("VPC: {readyStates: [Failed]}", "Failed means failed"),
        ("VPC: {readyStates: [deleted]}", "deleted means gone"),
        ("VPC: {pendingStates: [Deleting]}", "Deleting means deleting"),
        ("VPC: {readyStates: [Up], pendingStates: [up]}", "in both"),
        ("Project: {readyStates: [Up]}", "has no states"),
        ("DBaaSUser: {readyStates: [Up]}", "has no states"),
        ("VPC: {create: {omit: [metadata.tags]}}", "recognizes its resources"),
        ("VPC: {update: {omit: [metadata]}}", "recognizes its resources"),
        ("VPC: {update: {add: {Metadata.Name: other}}}", "recognizes its resources"),
        ("VPC: {create: {add: {metadata.project.id: p2}}}", "recognizes its resources"),
        ("KMSKey: {create: {omit: [name]}}", "recognizes its resources"),
        ("DBaaSUser: {create: {omit: [username]}}", "recognizes its resources"),
        ("KaaS: {create: {omit: [properties.securityGroup]}}", "recognizes its resources"),
        ("KaaS: {update: {omit: [properties.nodePools]}}", "deletes the items"),
        ("CloudServer: {create: {add: {properties.userData: x}}}", "confidential"),
        ("DBaaSUser: {create: {omit: [password]}}", "confidential"),
        ("DBaaSUser: {create: {add: {properties.x: 1}}}", "no member properties"),
        ("VPC: {response: {omit: [metadata.tags]}}", "VPC.response.omit.0 is not valid"),
        ("VPC: {response: {rename: {properties.phase: status.state}}}", "is not valid"),
        ("BlockStorage: {response: {omit: [properties.linkedResources]}}", "what it may delete"),
        ("Backup: {response: {rename: {properties.other: properties.sourceVolume.uri}}}", "what it may delete"),
        ("KaaS: {response: {omit: [properties.nodePools]}}", "what it may delete"),
        ("KaaS: {response: {rename: {properties.vpc: properties.securityGroup}}}", "what it may delete"),
    ],
)
def test_a_faulty_setting_is_refused(setting, fault):
    with pytest.raises(ValueError, match=fault):
        parse_overrides(setting, KINDS)


def test_a_response_is_mapped_in_a_copy():
    setting = "VPC: {response: {omit: [properties.image], rename: {properties.new: properties.old.value}}}"
    body = {"properties": {"image": "Ubuntu", "new": 1}}
    live = override_response(parse_overrides(setting, KINDS), VPCS, Live(body))
    assert (live.get("image"), live.get("old.value"), body["properties"]["image"]) == (None, 1, "Ubuntu")
