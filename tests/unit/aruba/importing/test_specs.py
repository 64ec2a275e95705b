"""Specs of imported resources: allowed values, references by name, and values from related resources.

`shop()` returns the cloud resources of a small project by ID: p1 is the project, c1 the server, b1 its boot volume, and
so on. `import_shop_with` adds or replaces resources. `RULE`, `BOOT` and `SERVER` are the properties of r1, b1 and c1.
"""

from __future__ import annotations

import pytest

from hooks.aruba.importing import ImportTarget, build_import
from hooks.aruba.model.annotations import owner_tag
from tests.unit.aruba.importing.shop import (
    ANYWHERE,
    BOOT,
    CATALOG,
    PATHS,
    RULE,
    SECURITY_GROUP,
    SERVER,
    found_resource,
    import_resources,
    import_shop_with,
    imported_spec,
    manifests,
    shop,
    skip_reasons,
)


def ref(name):
    return {"name": name, "namespace": "shop"}


def test_a_whole_project_is_imported():
    result = import_resources(shop())
    assert result.skipped == ()
    assert set(manifests(result)) == set(shop())  # both are dicts by resource ID
    assert imported_spec(result, "c1") == {
        "region": "ITBG-Bergamo",
        "projectReference": ref("project-p1"),
        "zone": "ITBG-2",
        "flavorName": "CSO2A4",
        "vpcReference": ref("vpc-v1"),
        "subnetReferences": [ref("subnet-s1")],
        "securityGroupReferences": [ref("securitygroup-g1")],
        "keyPairReference": ref("keypair-k1"),
        "bootVolumeReference": ref("blockstorage-b1"),
        "dataVolumeReferences": [ref("blockstorage-b2")],
        "elasticIPReference": ref("elasticip-e1"),
    }


def test_every_object_comes_after_the_ones_that_it_refers_to():
    seen = set()
    for item in import_resources(dict(reversed(shop().items()))).imported:
        for field in item.found.kind.references:
            value = item.manifest["spec"].get(field.name) or []
            for named in value if isinstance(value, list) else [value]:
                assert (field.to.kind, named["name"]) in seen
        seen.add((item.manifest["kind"], item.manifest["metadata"]["name"]))


def test_annotations_have_the_id_and_the_cloud_name_if_it_differs():
    result = manifests(import_shop_with(found_resource("VPC", "v1", {"default": False}, name="Shop Net")))
    assert result["v1"]["metadata"] == {
        "name": "shop-net",
        "namespace": "shop",
        "annotations": {"arubacloud.com/resource-id": "v1", "arubacloud.com/resource-name": "Shop Net"},
    }
    assert result["k1"]["metadata"]["annotations"] == {"arubacloud.com/resource-id": "k1"}


PROTOCOL_AND_PORT_CASES = [  # the properties that the cloud shows, and the fields of the imported spec
    ({"protocol": "ANY", "port": None}, {"protocol": "ALL"}),
    ({"protocol": "any"}, {"protocol": "ALL"}),
    ({"protocol": "ICMP", "port": None}, {"protocol": "ICMP"}),
    ({"protocol": "ICMP", "port": "0"}, {"protocol": "ICMP"}),
    ({"protocol": "tcp", "port": "443"}, {"protocol": "TCP", "port": "443"}),
    ({"protocol": "TCP", "port": "*"}, {"protocol": "TCP", "port": "ALL"}),
    ({"protocol": "UDP", "port": {"value": "80-90"}}, {"protocol": "UDP", "port": "80-90"}),
]


@pytest.mark.parametrize(("shown", "expected"), PROTOCOL_AND_PORT_CASES)
def test_protocol_and_port_of_a_rule_are_converted_to_the_specs_values(shown, expected):
    row = found_resource("SecurityRule", "r1", RULE | {"port": None} | shown, region=None)
    result = imported_spec(import_shop_with(row), "r1")
    assert {name: result[name] for name in ("protocol", "port") if name in result} == expected
    assert result["target"] == {"type": "Ip", "value": ANYWHERE["value"]}


def test_the_uri_of_a_rules_target_security_group_gets_the_operators_spelling():
    lower_case_uri = SECURITY_GROUP.replace("securityGroups", "securitygroups")
    target = {"kind": "securityGroup", "value": lower_case_uri}
    result = imported_spec(import_shop_with(found_resource("SecurityRule", "r1", RULE | {"target": target})), "r1")
    assert result["target"] == {"type": "SecurityGroup", "value": SECURITY_GROUP}


def test_old_billing_periods_are_converted_and_empty_descriptions_omitted():
    result = import_resources(shop())
    assert imported_spec(result, "e1")["billingPeriod"] == "Hour"  # the cloud shows "hourly"
    assert imported_spec(result, "p1") == {}
    rows = shop() | {"p1": found_resource("Project", "p1", {"description": "Web shop"})}
    assert imported_spec(import_resources(rows), "p1") == {"description": "Web shop"}


def test_owner_tags_are_not_part_of_the_spec():
    """`take_over` also imports resources that the objects of another cluster have created."""
    tag = owner_tag("some-uid")
    rows = shop() | {"k1": found_resource("KeyPair", "k1", {"value": "ssh-rsa A"}, tags=["shop", tag, "k8s-other"])}
    result = build_import(CATALOG, list(rows.values()), ImportTarget("shop", take_over=True))
    assert imported_spec(result, "k1")["tags"] == ["shop", "k8s-other"]
    assert manifests(result)["k1"]["metadata"]["annotations"]["arubacloud.com/adoption-policy"] == "always"
    remarks = {item.found.live.id: item.remarks for item in result.imported}
    assert tag in remarks["k1"][0]
    assert "tags" not in imported_spec(result, "v1")
    assert "arubacloud.com/adoption-policy" not in manifests(result)["v1"]["metadata"]["annotations"]


def test_a_missing_region_comes_from_related_resources_but_a_missing_zone_stays_empty():
    rows = {key: row for key, row in shop().items() if row.kind.names.kind != "CloudServer"}
    rows["v1"] = found_resource("VPC", "v1", region="ITMI-Milan")
    result = import_resources(rows)
    assert [imported_spec(result, item)["region"] for item in ("s1", "g1", "r1")] == ["ITMI-Milan"] * 3
    assert imported_spec(import_resources(shop()), "b2")["zone"] == imported_spec(result, "b2")["zone"] == ""


def test_a_region_is_spelt_like_the_one_of_the_owner():
    rows = shop() | {"s1": found_resource("Subnet", "s1", shop()["s1"].live.body["properties"], region="itbg-bergamo")}
    result = import_resources(rows)
    assert skip_reasons(result) == {}
    assert imported_spec(result, "s1")["region"] == "ITBG-Bergamo"


def test_the_tenant_is_set_only_if_it_is_given():
    result = build_import(CATALOG, list(shop().values()), ImportTarget("shop", tenant="ARU-1"))
    assert {item.manifest["spec"]["tenant"] for item in result.imported} == {"ARU-1"}
    assert not any("tenant" in item.manifest["spec"] for item in import_resources(shop()).imported)


def test_resources_that_the_cloud_itself_creates_get_a_remark():
    rule = found_resource("SecurityRule", "r1", RULE, data={"private": {"unremovable": True}})
    rows = shop() | {
        "g1": found_resource("SecurityGroup", "g1", {"default": True}),
        "r1": rule,
        "b1": found_resource("BlockStorage", "b1", BOOT, state="Used", managed="KaaS"),  # sets metadata.managedBy
    }
    remarks = {item.found.live.id: " / ".join(item.remarks) for item in import_resources(rows).imported}
    assert "the default SecurityGroup" in remarks["g1"]
    assert "it belongs to the default SecurityGroup" in remarks["r1"]
    assert "does not allow its deletion" in remarks["r1"]
    assert "managed by KaaS" in remarks["b1"]
    assert [remarks[item] for item in ("p1", "v1", "s1", "k1", "e1", "c1")] == [""] * 6


def test_a_server_without_an_address_and_data_volumes():
    links = [link for link in SERVER["linkedResources"] if link["uri"] == SECURITY_GROUP]
    result = imported_spec(
        import_shop_with(found_resource("CloudServer", "c1", SERVER | {"linkedResources": links})),
        "c1",
    )
    assert "elasticIPReference" not in result
    assert "dataVolumeReferences" not in result


def test_the_paths_of_these_tests_match_the_kinds():
    assert all(CATALOG[kind].collection.has(path) for kind, path in PATHS.items())  # PATHS: each kind's collection


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(("address", "subnet"), [("10.20.2.114", "subnet-s2"), ("10.20.3.1", None), (None, None)])
def test_a_server_without_links_gets_the_subnet_that_contains_its_private_address(address, subnet) -> None:
    second = found_resource("Subnet", "s2", {"type": "Advanced", "network": {"address": "10.20.2.0/24"}}, region=None)
    server = found_resource("CloudServer", "c1", SERVER | {"networkInterfaces": [], "privateIp": address})
    result = import_shop_with(second, server)
    if subnet is None:
        assert "spec.subnetReferences" in skip_reasons(result)["c1"]
    else:
        assert [reference["name"] for reference in imported_spec(result, "c1")["subnetReferences"]] == [subnet]
