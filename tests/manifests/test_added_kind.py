"""A new kind needs only one file in kinds/ and `make generate`.

In that file, `At` is a field's path in the cloud's properties, `Grows` forbids a decrease, `To` names the kind of a
reference, and `Put` lists the fields that a PUT can change.
"""

from __future__ import annotations

import pytest
import yaml

from hooks.cli.commands import generate
from tests.manifests.commands import add_kind, empty_checkout, run

TOY_MODULE = '''
"""Toy: a kind that a test adds."""
from typing import Annotated, Literal

from pydantic import Field

from hooks.aruba.model.kind import Collection, Kind, Names, Put
from hooks.aruba.model.marks import At, Column, Grows, To
from hooks.aruba.model.schema import CommonStatus, Ref, RegionalSpec, Schema


class Wheels(Schema):
    """What it rolls on."""

    count: Annotated[int, At("wheels.count"), Field(ge=0), Grows(), Column("Wheels", type="integer")]
    """How many."""


class ToySpec(RegionalSpec):
    """A toy in a VPC."""

    colour: Annotated[Literal["Red", "Blue"], At("colour")] = "Red"
    """What it looks like."""
    wheels: Wheels | None = None
    """What it rolls on, if it rolls."""
    vpcReference: Annotated[Ref, To("VPC")]
    """Where it lives."""


class ToyStatus(CommonStatus):
    """What is known of a toy."""


TOY = Kind(
    names=Names("Toy", "toys", "ty", "aruty"),
    spec=ToySpec,
    status=ToyStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Toys/vpcs/{vpc}/toys"),
    changes=(Put(("tags",)),),
    sample={
        "vpcReference": {"name": "shop-net", "namespace": "default"},
        "projectReference": {"name": "shop-prod", "namespace": "default"},
    },
)
'''


@pytest.mark.sweep
def test_one_file_adds_a_kind(tmp_path, monkeypatch):
    root = empty_checkout(tmp_path / "top")
    folder = tmp_path / "more"
    folder.mkdir()
    (folder / "toy.py").write_text(TOY_MODULE)
    add_kind(monkeypatch, folder, "toy")  # makes toy.py a module of hooks.aruba.kinds for this test
    assert run(generate, "--root", str(root)) == 0

    crd = yaml.safe_load((root / "crds" / "toys.yaml").read_text())
    assert crd["spec"]["names"]["shortNames"] == ["ty", "aruty"]  # the last two arguments of `Names`
    version = crd["spec"]["versions"][0]
    assert {"name": "Wheels", "type": "integer", "jsonPath": ".spec.wheels.count"} in version[
        "additionalPrinterColumns"
    ]
    schema = version["schema"]["openAPIV3Schema"]
    assert [rule["fieldPath"] for rule in schema["x-kubernetes-validations"]] == [  # the fields with limits on edits
        ".spec.region",
        ".spec.colour",
        ".spec.wheels.count",
    ]
    assert schema["properties"]["status"]["properties"]["vpcID"]["type"] == "string"

    controllers = list(yaml.safe_load_all((root / "metacontroller" / "compositecontrollers.yaml").read_text()))
    assert "toys.arubacloud.com" in [controller["metadata"]["name"] for controller in controllers]
    for name in ("rbac-hooks.yaml", "rbac-metacontroller.yaml"):
        role = next(
            d for d in yaml.safe_load_all((root / "metacontroller" / name).read_text()) if d["kind"] == "ClusterRole"
        )
        assert "toys" in role["rules"][0]["resources"]
    assert "toys.yaml" in yaml.safe_load((root / "crds" / "kustomization.yaml").read_text())["resources"]

    assert "[VPC](vpc.md)" in (root / "docs" / "reference" / "kinds" / "toy.md").read_text()
    assert "[Toy](toy.md)" in (root / "docs" / "reference" / "kinds" / "README.md").read_text()
    assert "[Toy](toy.md)" in (root / "docs" / "reference" / "kinds" / "vpc.md").read_text()
    assert (root / "docs" / "reference" / "samples" / "toys-shop-toy.yaml").exists()
