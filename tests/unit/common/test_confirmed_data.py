"""The list to which a confirmation is limited, as it is stored in annotations."""

import pytest

from hooks.common.kube_types.confirmed_data import ConfirmedData, Identity, resource_entry
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.tool_keys import CONFIRMED_DATA

VOLUME = Identity(Key("", "PersistentVolumeClaim", "shop", "orders"), "1234-abcdef01")
NAMESPACE = Identity(Key("", "Namespace", "", "shop"), "5678-abcdef02")


def other_volume(uid: str = VOLUME.uid, **changes: str) -> Identity:
    return Identity(VOLUME.key._replace(**changes), uid)


def listing(*identities):
    return ConfirmedData(frozenset(identity.entry for identity in identities))


@pytest.mark.parametrize("shown", [listing(), listing(VOLUME), listing(VOLUME, NAMESPACE)])
def test_a_list_is_found_again_among_other_words(shown):
    assert ConfirmedData.find(["delete:1", shown.word, "Secret/shop/a@1"]) == shown
    assert ConfirmedData.of_object({CONFIRMED_DATA: shown.as_annotation("uid")}, "uid") == shown


def test_a_long_list_does_not_repeat_the_tokens_beside_it():
    claims = [other_volume(name=f"data-{number}") for number in range(1000)]
    shown, tokens = listing(NAMESPACE, *claims), [claim.entry for claim in claims]
    word = shown.word_beside(tokens)
    assert "data-" not in word
    assert ConfirmedData.find([*tokens, word]) == shown


def test_a_token_that_was_not_shown_does_not_enter_the_list():
    claims = [other_volume(name=f"data-{number}") for number in range(1000)]
    shown, tokens = listing(*claims), [claim.entry for claim in (VOLUME, *claims)]
    assert ConfirmedData.find([*tokens, shown.word_beside(tokens)]) == shown


def test_a_consent_without_a_list_or_with_that_of_another_object_is_not_limited():
    assert ConfirmedData.find(["delete:1", VOLUME.entry]) is None
    assert ConfirmedData.of_object({}, "uid") is None
    assert ConfirmedData.of_object({CONFIRMED_DATA: listing(VOLUME).as_annotation("other")}, "uid") is None


@pytest.mark.parametrize(
    "change", [{"uid": "another-one"}, {"name": "logs"}, {"namespace": "blog"}, {"kind": "Backup"}]
)
def test_an_entry_covers_no_other_object(change):
    assert listing(VOLUME).covers(VOLUME)
    assert not listing(VOLUME).covers(other_volume(**change))


def test_an_object_that_could_not_be_read_is_covered_by_its_name():
    shown = listing(VOLUME._replace(uid=""))
    assert shown.covers(VOLUME)
    assert not shown.covers(other_volume(name="logs"))


@pytest.mark.parametrize("identity", [VOLUME, NAMESPACE])
def test_an_entry_names_its_object(identity):
    assert Identity.parse(identity.entry) == identity._replace(uid=identity.uid[-8:])


def test_the_part_for_one_object_has_only_that_object_and_the_kept_backups():
    shown = ConfirmedData(listing(VOLUME, NAMESPACE).entries | {resource_entry("AB12")})
    assert shown.for_single_object(VOLUME).entries == {VOLUME.entry, "resource@ab12"}
    assert shown.for_single_object(other_volume(name="logs")).entries == {"resource@ab12"}
