"""Owner tags, annotations, and the user label, which marks the objects that refer to the object with a given UID."""

from __future__ import annotations

import re
from uuid import NAMESPACE_DNS, uuid5

import pytest

from hooks.aruba.model.annotations import is_owner_tag, owner_tag, reconcile_at, user_label
from hooks.common.kube_types.object_meta import ObjectMeta


def meta_with(**annotations: str) -> ObjectMeta:
    prefixed = {f"arubacloud.com/{key.replace('_', '-')}": value for key, value in annotations.items()}
    return ObjectMeta(name="thing-a", uid="uid", annotations=prefixed)


@pytest.mark.parametrize(("value", "expected"), [("", ""), ("2026-07-01", "2026-07-01"), ("x" * 200, "x" * 128)])
def test_any_text_can_request_a_reconcile(value: str, expected: str) -> None:
    assert reconcile_at(meta_with(reconcile_at=value)) == expected  # at most 128 characters: the status repeats it
    assert reconcile_at(meta_with()) == ""


@pytest.mark.parametrize(
    ("tag", "expected"),
    [
        (owner_tag("a"), True),
        ("k8s-abcdefghijklmnop", True),
        ("k8s-abcdefghijklmno", False),  # an owner tag has 16 characters of lower-case base32
        ("k8s-abcdefghijklmnopq", False),
        ("k8s-abcdefghijklmno1", False),
        ("k8s-ABCDEFGHIJKLMNOP", False),
        ("abcdefghijklmnop", False),
        ("", False),
    ],
)
def test_owner_tags_are_recognised(tag: str, expected: bool) -> None:
    assert is_owner_tag(tag) is expected


def test_an_owner_tag_depends_only_on_the_uid() -> None:
    """The tag is on existing resources, so its format must never change."""
    assert owner_tag("0b6f6d0e-2f0a-4a58-9f27-3e3f1b1f0001") == "k8s-el3yyajv2oh4ffw4"
    assert len(owner_tag("")) == 20  # "k8s-" and 16 characters


def test_user_labels_differ_before_their_first_digit() -> None:
    """Otherwise kubectl may sort them in a changing order, and `kubectl diff` is never empty."""
    assert (
        user_label("0b6f6d0e-2f0a-4a58-9f27-3e3f1b1f0001")
        == "arubacloud.com/uses-inkbbdnm-0b6f6d0e-2f0a-4a58-9f27-3e3f1b1f0001"
    )
    found = [
        user_label(str(uuid5(NAMESPACE_DNS, str(number)))).removeprefix("arubacloud.com/uses-") for number in range(500)
    ]
    assert all(re.fullmatch(r"[a-z]{8}-[-0-9a-f]{36}", name) for name in found)
    assert len({name[:8] for name in found}) == 500
