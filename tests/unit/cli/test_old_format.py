"""`plan` names the Go operator's older format, and the reference has the same table."""

from __future__ import annotations

import re

import pytest

from hooks.aruba.kinds import discover
from hooks.cli.previews.manifests import CannotPlan, validate_manifests
from hooks.cli.previews.old_format import OLD_FIELDS, OLD_KINDS
from hooks.common.kube_types.objects import Raw
from tests.support.manifests import cloud_object
from tests.support.pages import REPO_ROOT


def refusal_of(kind: str, spec: Raw) -> str:
    _, [refusal] = validate_manifests(discover(), [("a.yaml", cloud_object(kind, "shop", spec))], "default")
    return refusal.message


def test_each_old_field_is_explained_with_a_field_that_its_kinds_have():
    for field in OLD_FIELDS:
        outer, _, inner = field.old.partition(".")
        for kind in field.kinds:
            message = refusal_of(kind, {outer: {inner: "x"} if inner else "x"})
            assert "older format of Aruba's Go operator" in message
            assert (f"Write spec.{field.new} instead" if field.new else f"Remove spec.{field.old}") in message
            assert not field.new or field.new in discover()[kind].by_name
    assert "older format" not in refusal_of("VPC", {"dataCenter": "ITBG-1"})


def test_an_old_kind_is_explained():
    with pytest.raises(CannotPlan, match=r"older format of Aruba's Go operator\. Write the kind as VPC"):
        refusal_of("Vpc", {})


def test_the_reference_lists_all_old_kinds_and_fields():
    page = (REPO_ROOT / "docs/cloud/from-go-operator.md").read_text()
    section = page.partition("## The older format")[2].partition("\n## ")[0]
    rows = re.findall(r"^\| `(?:spec\.)?(\S+)` \| (?:`(?:spec\.)?(\S+)`|none) \|$", section, re.MULTILINE)
    assert rows == [*OLD_KINDS.items(), *((field.old, field.new) for field in OLD_FIELDS)]
