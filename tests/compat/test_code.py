"""The commands, settings and annotations that the code of the release declares."""

import pytest

from tests.compat.breaks import find_command_breaks, find_losses
from tests.compat.corrections import assert_no_breaks

pytestmark = [pytest.mark.sweep, pytest.mark.core]


@pytest.fixture(scope="module")
def old(release):
    return release.run_script("describe_code.py", {})


@pytest.fixture(scope="module")
def new(checkout, old):
    released_values = {variable: setting["accepts"] for variable, setting in old["settings"].items()}
    return checkout.run_script("describe_code.py", released_values)


def test_commands_keep_their_flags_choices_and_defaults(old, new):
    assert "component" in old["commands"]["serve"]["--operator"]["choices"]
    assert_no_breaks(find_command_breaks(old["commands"], new["commands"]))


def test_settings_keep_their_names_and_defaults_and_accept_the_same_values(old, new):
    assert "observe" in old["settings"]["ARUBA_MODE"]["accepts"]
    assert "observe" in old["settings"]["COMPONENT_MODE"]["accepts"]
    assert_no_breaks(find_losses("settings", old["settings"], new["settings"]))


def test_annotations_and_labels_keep_their_names(old, new):
    """Compares all constants with a name in the operators' domains, so finalizers and types of Secrets count too."""
    assert "arubacloud.com/delete-policy" in old["annotations"]
    assert "component-operator.cs.sap.com/delete-policy" in old["annotations"]
    assert_no_breaks(find_losses("annotations", old["annotations"], new["annotations"]))
