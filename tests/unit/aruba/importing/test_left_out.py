"""Why `import` writes no manifest for a resource. In the project `shop()`, the server c1 uses most resources."""

from __future__ import annotations

import pytest

from hooks.aruba.model.annotations import owner_tag
from tests.unit.aruba.importing.shop import (
    BOOT,  # the properties of the boot volume b1
    COMPUTE,
    NET,  # like COMPUTE and STORAGE, the path of a provider in the project
    SERVER,  # the properties of the server c1
    STORAGE,
    found_resource,
    import_resources,
    import_shop_with,
    manifests,
    shop,
    skip_reasons,
)


def test_a_key_pair_without_a_value_is_left_out_with_the_server_that_uses_it():
    result = import_shop_with(found_resource("KeyPair", "k1", {}, name="Ops"))  # replaces the resource with the ID k1
    assert skip_reasons(result) == {  # by resource ID
        "k1": "the cloud returns no value for spec.value",
        "c1": "it refers to KeyPair Ops (k1), which is left out",
    }
    assert str(result.skipped[0]) == "KeyPair Ops (k1) is left out: the cloud returns no value for spec.value"


def test_a_server_whose_boot_volume_is_missing_in_the_response_is_left_out():
    server = {name: value for name, value in SERVER.items() if name != "bootVolume"}
    reasons = skip_reasons(import_shop_with(found_resource("CloudServer", "c1", server)))
    assert "spec.bootVolumeReference" in reasons["c1"]


@pytest.mark.parametrize("state", ["Failed", "Disabled"])
def test_the_reason_for_a_failed_resource_comes_from_the_cloud(state):
    rows = shop() | {"v1": found_resource("VPC", "v1", state=state, failure_reason="PaymentRequired")}
    reasons = skip_reasons(import_resources(rows))
    assert reasons.pop("v1") == f"the cloud reports {state}: PaymentRequired"
    assert set(reasons) == {"s1", "g1", "r1", "c1"}  # the subnet, group, rule and server in the VPC
    assert all("which is left out" in why for why in reasons.values())


def test_a_resource_that_is_being_deleted_is_left_out():
    reasons = skip_reasons(import_shop_with(found_resource("ElasticIP", "e1", state="Deleting")))
    assert reasons["e1"] == "it is being deleted in the cloud"
    assert set(reasons) == {"e1", "c1"}


def test_a_resource_with_the_owner_tag_of_an_object_needs_the_option_take_over():
    rows = shop() | {"k1": found_resource("KeyPair", "k1", {"value": "ssh-rsa A"}, tags=[owner_tag("some-uid")])}
    reasons = skip_reasons(import_resources(rows))
    assert owner_tag("some-uid") in reasons["k1"]
    assert "--take-over" in reasons["k1"]
    assert set(reasons) == {"k1", "c1"}


def test_a_resource_that_is_being_updated_is_imported_with_a_remark():
    result = import_shop_with(found_resource("VPC", "v1", state="Updating"))
    assert skip_reasons(result) == {}
    assert "Updating" in next(item.remarks[0] for item in result.imported if item.found.live.id == "v1")


def test_a_resource_that_refers_to_a_missing_resource_is_left_out():
    gone = SERVER | {"keyPair": {"uri": f"{COMPUTE}/keyPairs/gone"}}
    reasons = skip_reasons(import_shop_with(found_resource("CloudServer", "c1", gone)))
    assert reasons == {"c1": "it refers to KeyPair gone, which was not found in this project"}


def test_a_server_with_two_addresses_for_a_field_that_allows_one_is_left_out():
    links = [*SERVER["linkedResources"], {"uri": f"{NET}/elasticIps/e2"}]
    rows = shop() | {
        "e2": found_resource("ElasticIP", "e2", {"billingPlan": {"billingPeriod": "Hour"}}, state="Used"),
        "c1": found_resource("CloudServer", "c1", SERVER | {"linkedResources": links}),
    }
    reasons = skip_reasons(import_resources(rows))
    assert set(reasons) == {"c1"}
    assert "spec.elasticIPReference can refer to one resource only" in reasons["c1"]


def test_a_resource_with_a_value_that_the_schema_does_not_allow_is_left_out():
    reasons = skip_reasons(import_shop_with(found_resource("BlockStorage", "b1", BOOT | {"billingPeriod": "Week"})))
    assert "spec.billingPeriod" in reasons["b1"]
    assert set(reasons) == {"b1", "c1"}


def test_validation_errors_are_reported_as_the_engine_words_them():
    reasons = skip_reasons(
        import_shop_with(found_resource("KeyPair", "k1", {"value": "ssh-rsa A"}, region="ITMI-Milan"))
    )
    assert reasons == {"c1": "spec.region is 'ITBG-Bergamo', but KeyPair shop/keypair-k1 has 'ITMI-Milan'"}


def test_a_resource_that_belongs_to_another_vpc_is_left_out():
    row = found_resource("SecurityGroup", "g1", {"vpc": {"uri": f"{NET}/vpcs/other"}})
    assert "the cloud shows it in VPC other" in skip_reasons(import_shop_with(row))["g1"]


def test_a_reason_is_always_one_line():
    row = found_resource("VPC", "v1", state="Failed", failure_reason="a\n---\nkind: Secret", name="x\ny: z")
    result = import_shop_with(row)
    assert {"\n" in str(left) for left in result.skipped} == {False}


def test_a_left_out_resource_does_not_change_the_names_of_others():
    """A failed resource gets no manifest, so another one with the same name keeps its plain name."""
    rows = shop() | {"k2": found_resource("KeyPair", "k2", state="Failed", name="keypair-k1")}
    assert manifests(import_resources(rows))["k1"]["metadata"]["name"] == "keypair-k1"


def test_a_server_with_a_volume_that_no_listing_contains_is_left_out():
    links = [*SERVER["linkedResources"], {"uri": f"{STORAGE}/blockStorages/b9"}]
    reasons = skip_reasons(import_shop_with(found_resource("CloudServer", "c1", SERVER | {"linkedResources": links})))
    assert reasons == {"c1": "it refers to BlockStorage b9, which was not found in this project"}
