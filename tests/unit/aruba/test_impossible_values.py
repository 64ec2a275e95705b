"""The admission policy warns of *impossible* spec values, which the operator's own checks would refuse.

tests/e2e gives the same cases to a real API server.
"""

from __future__ import annotations

import pytest

from hooks.aruba.manifests.admission import admission_warnings, warning_rules
from hooks.aruba.model.annotations import RESOURCE_ID
from tests.support.impossible_values import CASES, CATALOG, changed_sample

RULES = warning_rules(CATALOG)


def sample_with_defaults(kind, change):
    item = changed_sample(kind, change)  # the kind's sample object, with these spec fields replaced
    return item | {"spec": CATALOG[kind].spec.model_validate(item["spec"]).model_dump(mode="json", exclude_none=True)}


@pytest.mark.sweep
def test_each_impossible_value_gets_a_warning_and_no_valid_value_does():
    warned_texts = set()
    for kind, change, field in CASES:  # `field` is the impossible field, or empty for a valid change
        item = sample_with_defaults(kind, change)
        texts = list(admission_warnings(RULES, item, old=None))
        assert any(f"spec.{field}" in text for text in texts) if field else not texts, (kind, change, texts)
        spec = CATALOG[kind].spec.model_validate(item["spec"])
        assert field or not any(check.test(spec) for check in CATALOG[kind].checks), change  # the operator's own checks
        warned_texts |= {text.partition(": ")[2] for text in texts}
    untried = {rule["text"] for rule in RULES} - warned_texts
    assert all("needs the name of an object" in text or "more than once" in text for text in untried), untried


def test_each_kind_with_checks_has_warnings():  # `kind.impossible` declares the warnings
    """Only a new user needs a password, and the admission policy cannot know if an object adopts a user by name."""
    assert [str(kind) for kind in CATALOG if len(kind.impossible) < len(kind.checks)] == ["DBaaSUser"]


def test_the_object_name_gets_no_warning_if_the_spec_names_the_cloud_resource():
    for kind, warned in (("DBaaS", True), ("DBaaSDatabase", False)):
        item = sample_with_defaults(kind, {}) | {"metadata": {"name": "db"}}  # the name is too short for the cloud
        assert bool(list(admission_warnings(RULES, item, old=None))) == warned


def test_only_the_write_that_introduces_an_impossible_value_gets_a_warning_and_no_adoption_does():
    # A bootable volume needs an image.
    right, wrong = sample_with_defaults("BlockStorage", {}), sample_with_defaults("BlockStorage", {"bootable": True})
    assert list(admission_warnings(RULES, wrong, old=right))
    still_wrong = sample_with_defaults("BlockStorage", {"bootable": True, "sizeGB": 99})
    assert not list(admission_warnings(RULES, still_wrong, old=wrong))
    wrong["metadata"]["annotations"] = {RESOURCE_ID: "1"}  # asks for the adoption of this cloud resource
    assert not list(admission_warnings(RULES, wrong, old=None))
