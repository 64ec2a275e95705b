"""The expansion of `spec.profile`."""

import pytest
from pydantic import ValidationError

from hooks.component.model.component import confirms_pruning, history_size, keeps_history, read_component
from hooks.component.model.names import PRUNE
from hooks.component.model.profiles import expand_profile
from hooks.component.model.spec import ComponentSpec

PLAIN = {"sourceRef": {"blueprint": {"name": "app"}}}
RECOMMENDED = PLAIN | {"profile": "recommended-v1"}


def with_prune(spec, policy=None):
    return {"metadata": {"annotations": {} if policy is None else {PRUNE: policy}}, "spec": spec}


def test_the_meaning_of_the_released_profile_is_frozen():
    assert expand_profile(RECOMMENDED) == RECOMMENDED | {
        "skipTemplates": True,
        "postBuild": {"syntax": "Flux"},
        "bundledHealthChecks": True,
        "rollback": {"history": 5, "automatic": False},
    }
    assert read_component(with_prune(RECOMMENDED)).confirms_deletion


def test_without_a_profile_nothing_changes():
    assert expand_profile(PLAIN) == PLAIN
    assert not confirms_pruning(with_prune(PLAIN), "")
    assert history_size({"spec": PLAIN}) == 2


def test_explicit_settings_win():
    own = {"skipTemplates": False, "bundledHealthChecks": False, "postBuild": {"syntax": "SAP"}}
    own |= {"rollback": {"history": 2}}
    assert expand_profile(RECOMMENDED | own) == RECOMMENDED | own


def test_variables_keep_the_syntax_of_the_profile():
    spec = ComponentSpec.model_validate(RECOMMENDED | {"postBuild": {"substitute": {"A": "1"}}})
    assert (spec.postBuild.syntax, spec.postBuild.substitute) == ("Flux", {"A": "1"})


def test_a_file_with_null_values_means_the_same_as_the_stored_object_without_them():
    nulls = {"skipTemplates": None, "rollback": None, "postBuild": {"syntax": None}}
    assert expand_profile(RECOMMENDED | nulls) == expand_profile(RECOMMENDED)


@pytest.mark.parametrize("spec", [PLAIN, RECOMMENDED])
def test_a_history_of_zero_turns_rollbacks_off(spec):
    without = spec | {"rollback": {"history": 0, "automatic": True}}
    assert ComponentSpec.model_validate(without).rollback is None
    assert not keeps_history({"spec": without})


@pytest.mark.parametrize(
    ("policy", "asks_to_prune", "asks_to_delete"),
    [("", True, True), ("default", True, True), ("confirm-data", True, False), ("automatic", False, False)],
)
def test_the_annotation_prune_wins(policy, asks_to_prune, asks_to_delete):
    component = read_component(with_prune(RECOMMENDED, policy))
    assert (confirms_pruning(component.raw, ""), component.confirms_deletion) == (asks_to_prune, asks_to_delete)


def test_the_profile_wins_over_the_default_of_the_installation():
    assert confirms_pruning(with_prune(RECOMMENDED), "automatic")


def test_a_component_with_an_invalid_spec_still_asks_before_its_deletion():
    component = read_component(with_prune(RECOMMENDED | {"postBuild": "wrong"}))
    assert (component.spec, component.confirms_deletion) == (None, True)


def test_an_unknown_profile_is_invalid():
    with pytest.raises(ValidationError, match="recommended-v1"):
        ComponentSpec.model_validate(PLAIN | {"profile": "recommended"})
