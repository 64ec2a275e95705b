"""The import of a new kind works with its declaration alone, including translated values and nested fields."""

from __future__ import annotations

from typing import Annotated, Literal

from hooks.aruba.importing import FoundResource, build_import
from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Collection, Kind, Names, Translation
from hooks.aruba.model.live import Live
from hooks.aruba.model.marks import At, ReadBy, To  # `To` names the kind that a reference points to
from hooks.aruba.model.schema import CommonStatus, Ref, RegionalSpec, Schema
from tests.unit.aruba.importing.shop import TARGET, found_resource, imported_spec, shop, skip_reasons

API_SIZES = {"Small": "S1", "Large": "L9", "Default": "D0"}
TOYS = "/projects/p1/providers/Aruba.Toys/vpcs/v1/toys"


def read_key_ids(live):  # for `ReadBy`, which reads a field from a response
    shown = live.get("keys")
    return None if shown is None else frozenset(shown)


class Wheels(Schema):
    """The wheels of a toy."""

    count: Annotated[int, At("wheels.count")]  # `At`: the path in the API's properties
    """Number of wheels."""


class ToySpec(RegionalSpec):
    """A toy."""

    size: Annotated[Literal["Small", "Large", "Default"], At("size")]
    """Size of the toy."""
    note: Annotated[str | None, At("note")] = None
    """Text on the toy."""
    code: Annotated[str | None, At("code")] = None
    """Order code of the toy."""
    parts: Annotated[tuple[str, ...] | None, At("parts")] = None
    """Material of the toy."""
    wheels: Wheels | None = None
    """The wheels of a toy."""
    vpcReference: Annotated[Ref, To("VPC")]  # noqa: N815 - field names are Kubernetes'
    """VPC of the toy."""
    keyReferences: Annotated[tuple[Ref, ...] | None, To("KeyPair"), At("keys"), ReadBy(read_key_ids)] = None  # noqa: N815 - field names are Kubernetes'
    """Keys of the toy."""


def _to_request_body(body):
    return {**body, "size": API_SIZES[body["size"]]}


def _to_comparable_values(values):
    code = values.get("code")
    return {**values, "size": API_SIZES.get(values.get("size"), values.get("size")), "code": code and f"<{code}>"}


def _from_response(live):
    """Converts the code to a value that no spec can have."""
    code = live.get("code")
    return Live({**live.body, "properties": {**live.body["properties"], "code": code and f"[{code}]"}})


TOY = Kind(
    names=Names("Toy", "toys", "ty", "aruty"),  # kind, plural, and two short names
    spec=ToySpec,
    status=CommonStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Toys/vpcs/{vpc}/toys"),
    translation=Translation(_to_request_body, _from_response, _to_comparable_values),  # write, read, compare
    sample={},
)
CATALOG = Catalog([*discover(), TOY])


def toy(**properties):
    body = {"metadata": {"id": "t1", "name": "toy-one"}, "status": {"state": "Active"}, "properties": properties}
    return FoundResource(TOY, TOYS, Live(body))


def import_toy(**properties):  # TARGET puts the imported objects into the Namespace `shop`
    return build_import(CATALOG, [*shop().values(), toy(**properties)], TARGET)  # `shop`: a project's resources


def test_translated_values_nested_fields_and_references():
    rows = [*shop().values(), found_resource("KeyPair", "k0", {"value": "ssh-rsa A"}, name="zed")]
    result = build_import(
        CATALOG, [*rows, toy(size="L9", note="", parts=["a", "b"], wheels={"count": 4}, keys=["k1", "k0"])], TARGET
    )
    assert imported_spec(result, "t1") == {
        "region": "ITBG-Bergamo",
        "projectReference": {"name": "project-p1", "namespace": "shop"},
        "size": "Large",
        "parts": ["a", "b"],
        "wheels": {"count": 4},
        "vpcReference": {"name": "vpc-v1", "namespace": "shop"},
        "keyReferences": [{"name": "keypair-k1", "namespace": "shop"}, {"name": "zed", "namespace": "shop"}],
    }


def test_a_nested_field_that_the_resource_lacks_is_left_out_of_the_spec():
    assert "wheels" not in imported_spec(import_toy(size="S1"), "t1")


def test_a_value_that_would_change_on_import_is_reported():
    assert skip_reasons(import_toy(size="S1", code="a"))["t1"] == "spec.code would be <a>, but the cloud has [a]"


def test_a_value_without_a_translation_is_reported():
    assert "spec.size" in skip_reasons(import_toy(size="X5"))["t1"]  # why the resource with the ID t1 is not imported
