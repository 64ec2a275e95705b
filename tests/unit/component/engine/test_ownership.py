"""Which Component owns an object, and when another Component may take it over."""

from __future__ import annotations

import re

import pytest

from hooks.component.engine.observe.ownership import describe_conflicts, refuses_adoption
from hooks.component.model.advisor import Advisor
from hooks.component.model.names import OWNER_ID
from hooks.component.model.owners import is_owned_by, owner_id
from hooks.component.model.policies import AdoptionPolicy

OURS = owner_id("c1", "team", "shop")  # the cluster's UID, and the Component's Namespace and name
OTHER = owner_id("c1", "team", "bank")


def live_object(owner=None):
    ownership = {} if owner is None else {"labels": {OWNER_ID: owner.label}, "annotations": {OWNER_ID: owner.text}}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", "namespace": "home", **ownership}}


@pytest.mark.component_scenario(5)
def test_the_text_and_the_label_of_an_owner_id_never_change():
    assert OURS.text == "c1/team/shop"  # `text` is the value of the annotation OWNER_ID, and `label` its hash
    # A literal value: another hash would make all existing objects foreign.
    assert OURS.label == "yklsnfsmvfrpqp6ofw2ju5oqylhrkimua7mxubu2nqulx3pjtjeq"
    assert re.fullmatch("[a-z2-7]{52}", OURS.label)


def test_the_owner_label_decides_which_component_owns_an_object():
    assert is_owned_by(live_object(OURS), OURS)
    assert not is_owned_by(live_object(OTHER), OURS)
    assert not is_owned_by(live_object(), OURS)
    forged = live_object(OTHER)
    forged["metadata"]["annotations"][OWNER_ID] = OURS.text
    assert not is_owned_by(forged, OURS)


@pytest.mark.parametrize("policy", AdoptionPolicy)
def test_an_object_of_the_same_component_is_always_taken_over(policy):
    assert not refuses_adoption(live_object(OURS), OURS, policy)


@pytest.mark.parametrize("policy", AdoptionPolicy)
@pytest.mark.component_scenario(66)
def test_an_object_without_owner_is_adopted_unless_the_policy_is_never(policy):
    assert refuses_adoption(live_object(), OURS, policy) is (policy is AdoptionPolicy.NEVER)


@pytest.mark.parametrize("policy", AdoptionPolicy)
@pytest.mark.component_scenario(67)
def test_an_object_of_another_component_is_adopted_only_with_the_policy_always(policy):
    assert refuses_adoption(live_object(OTHER), OURS, policy) is (policy is not AdoptionPolicy.ALWAYS)


def conflict_message(found):
    return describe_conflicts([found], OURS, Advisor())[0].cause  # the text without the next step from `Advisor`


def test_an_owner_without_annotation_is_named_by_its_label():
    found = live_object(OTHER)
    found["metadata"]["annotations"] = None
    assert OTHER.label in conflict_message(found)


@pytest.mark.component_scenario(68)
def test_components_of_one_name_in_two_clusters_are_two_owners():
    assert "Component team/shop of the cluster c2" in conflict_message(live_object(owner_id("c2", "team", "shop")))
