"""Each field of a spec is compared with the cloud, is part of the path, or has the mark `Ignored` with a reason."""

from __future__ import annotations

from typing import Annotated, Any

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.model.kind import Action, Collection, Kind, Names, Put
from hooks.aruba.model.marks import At, AtMeta, Ignored, ReadBy, To
from hooks.aruba.model.schema import CommonSpec, CommonStatus, Ref, Schema
from tests.aruba.kinds.data import kind_data, update_advice

KINDS = {kind.names.kind: kind for kind in discover()}
IGNORED = {"tenant"}
ONLY_IN_CLUSTER = {"maxUnavailableServers", "userDataRevision", "passwordFrom.generate"}
ONLY_SENT = {
    *("userData", "userDataFrom.secretKeyRef", "userDataVariables"),
    *("target.securityGroupReference", "target.elasticIPReference"),
}
"""The API does not return user data. The group or address of a target is compared as `target.value`."""


@pytest.mark.parametrize("name", sorted(KINDS))
def test_every_field_is_compared_or_in_the_path_or_ignored_with_a_reason(name: str) -> None:
    kind = KINDS[name]
    in_path = {kind.parent_field(word).name for word in kind.collection.placeholders}
    ignored = {f.name: f.ignored.why for f in kind.fields if f.ignored is not None}
    compared = {f.name for f in kind.fields if f.compared}
    assert in_path == set(kind_data(name).in_path), update_advice(name, "in_path")
    may_be_ignored = {  # a reference that gives the resource its name
        f.name for f in kind.references if kind.collection.by_name and kind.collection.by_name.field == f.name
    }
    rotated = set(kind.rotation.fields if kind.rotation else ())  # sent again when their Secret changes
    may_be_ignored |= {"connectionSecret.name"} if kind.output else set()  # the kind writes a connection Secret
    may_be_ignored |= {kind.resize.policy, kind.resize.rebuild.policy} if kind.resize else set()  # the consents
    may_be_ignored |= {f.name for f in kind.references if kind.invocation} - in_path  # invocation: only a POST is sent
    may_be_ignored |= ONLY_IN_CLUSTER & set(kind.by_name)
    advice = (
        f"Give the field the mark At or ReadBy in hooks/aruba/kinds/{name.lower()}.py. "
        "If it cannot be compared, add an exception to tests/unit/aruba/model/test_fields.py"
    )
    # A `seed` names the source of the initial data, and an `on_delete` field is a parameter of the DELETE.
    assert set(ignored) == IGNORED | may_be_ignored | {f.name for f in kind.fields if f.seed or f.on_delete}, advice
    assert all(ignored.values())  # each has a reason
    subnet_refs = {f.name for f in kind.fields if f.within}  # compared as the CIDR of their Subnet
    not_compared = in_path | set(ignored) | ONLY_SENT | rotated | subnet_refs
    assert compared == {f.name for f in kind.fields} - not_compared, advice
    assert ("tags" in compared) == (kind.collection.flat is None and kind.invocation is None)  # flat: no metadata
    assert kind.mutable - rotated <= compared


class Inner(Schema):
    """A nested part of a spec."""

    open: bool = False


class UnmarkedFieldSpec(CommonSpec):
    """A field without any mark."""

    size: int = 1


class UnmarkedNestedSpec(CommonSpec):
    """A nested field without any mark."""

    inner: Inner = Inner()


class ReferenceOnlySpec(CommonSpec):
    """A reference that is valid only as part of the path."""

    userReference: Annotated[Ref | None, To("User")] = None  # noqa: N815 - as Kubernetes spells it


class WriteOnlySpec(CommonSpec):
    """A field that is written and never read."""

    secret: Annotated[str, At("secret"), Ignored("the cloud never shows it")] = ""


class ValidSpec(CommonSpec):
    """A field for each valid declaration."""

    size: Annotated[int, At("size")] = 1  # in the API's properties
    word: Annotated[str, AtMeta("word")] = ""  # in its metadata
    shown: Annotated[str, ReadBy(lambda live: live.get("other"))] = ""  # read by a function
    secret: Annotated[str, At("secret"), Ignored("the cloud never shows it")] = ""
    userReference: Annotated[Ref | None, To("User")] = None  # noqa: N815 - as Kubernetes spells it


def toy_kind(spec: type[CommonSpec], path: str = "/toys", **more: Any) -> Kind:
    return Kind(Names("Toy", "toys", "ty", "aruty"), spec, CommonStatus, Collection(path), sample={}, **more)


@pytest.mark.parametrize(
    ("spec", "field"),
    [(UnmarkedFieldSpec, "size"), (UnmarkedNestedSpec, "inner.open"), (ReferenceOnlySpec, "userReference")],
)
def test_a_kind_with_an_undeclared_field_is_rejected(spec: type[CommonSpec], field: str) -> None:
    with pytest.raises(
        ValueError, match=r"^Toy: .* is neither compared, nor on the path, nor Ignored\(why\)$"
    ) as raised:
        toy_kind(spec)
    assert str(raised.value).split()[1] == field


def test_each_way_to_declare_a_field_is_accepted() -> None:
    kind = toy_kind(ValidSpec, "/users/{user}/toys", changes=(Put(("size", "word", "tags")),))  # edits send a PUT
    assert {f.name for f in kind.fields if f.compared} == {"tags", "size", "word", "shown"}
    assert kind.mutable == {"size", "word", "tags"}


def test_only_references_named_by_the_path_are_part_of_it() -> None:
    assert toy_kind(ReferenceOnlySpec, "/users/{user}/toys").parent_field("user").name == "userReference"
    with pytest.raises(ValueError, match=r"^Toy: the path needs \{owner\}, but no reference leads there$"):
        toy_kind(ReferenceOnlySpec, "/owners/{owner}/users/{user}/toys")


@pytest.mark.parametrize("change", [Put(("secret",)), Action("turn", "secret", "on", "off")])  # both change `secret`
def test_a_change_of_a_field_that_cannot_be_read_back_is_rejected(change: Put | Action) -> None:
    with pytest.raises(ValueError, match=r"^Toy: the changed field secret cannot be read back$"):
        toy_kind(WriteOnlySpec, changes=(change,))
    assert toy_kind(WriteOnlySpec).mutable == frozenset()


def test_a_change_of_an_unknown_field_is_rejected() -> None:
    with pytest.raises(ValueError, match=r"^Toy: a change names the unknown field sizes$"):
        toy_kind(WriteOnlySpec, changes=(Put(("sizes",)),))
