"""A removed setting that restricted keeps the operator from working, so that no object is released unnoticed."""

import pytest

from hooks.common.settings import CommonSettings, SettingsWatcher
from hooks.component.settings import Settings as ComponentSettings
from tests.unit.common.settings.watchers import write_settings


class Settings(CommonSettings):
    PREFIX = "SHOP_"
    REMOVED = {"guest-policy": ("any",)}  # noqa: RUF012 - never changed


def load_from_each_source(value):
    yield Settings.load({"guest-policy": value}, {}, {})
    yield Settings.load({}, {"guest-policy": value}, {})
    yield Settings.load({}, {}, {"SHOP_GUEST_POLICY": value})


@pytest.mark.parametrize("value", ["granted", "Any", ""])
def test_a_value_that_may_have_restricted_is_refused_with_the_upgrade_step(value):
    for loaded in load_from_each_source(value):
        assert loaded.settings is None
        (fault,) = loaded.faults
        assert fault.startswith(f"guest-policy: {value!r} (")
        assert "docs/operate/upgrade.md#replace-consents-with-rolebindings" in fault


@pytest.mark.parametrize("value", ["any", "any\n"])
def test_the_value_that_restricted_nothing_is_accepted_silently(value):
    for loaded in load_from_each_source(value):
        assert loaded == (Settings(), (), ())


def test_a_file_precedes_a_variable():
    assert Settings.load({"guest-policy": "granted"}, {}, {"SHOP_GUEST_POLICY": "any"}).settings is None
    assert Settings.load({"guest-policy": "any"}, {}, {"SHOP_GUEST_POLICY": "granted"}).settings is not None


def test_the_operator_has_no_settings_until_the_file_is_removed(tmp_path):
    write_settings(tmp_path, guest_policy="granted")
    watcher = SettingsWatcher(Settings, tmp_path, None, {})
    assert watcher.current is None
    (tmp_path / "guest-policy").unlink()
    assert watcher.refresh()
    assert watcher.current == Settings()


@pytest.mark.parametrize(("value", "starts"), [("true", True), ("false", False)])
def test_the_component_operator_does_not_release_sources_in_other_namespaces(value, starts):
    environ = {"COMPONENT_CROSS_NAMESPACE_SOURCES": value, "COMPONENT_SHARED_SOURCES": value}
    assert (ComponentSettings.load({}, {}, environ).settings is not None) == starts
