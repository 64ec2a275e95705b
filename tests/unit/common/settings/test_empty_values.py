"""An empty settings file or variable must not select a less safe default. `faults` are the error messages."""

import pytest

from hooks.__main__ import main
from hooks.aruba.settings import Settings as ArubaSettings
from hooks.cli.commands.local.stack import load_settings
from hooks.component.settings import Settings as ComponentSettings
from tests.unit.common.settings.watchers import start_watcher, write_settings

API_KEY = {"client-id": "id", "client-secret": "example"}
PROTECTIVE_SETTINGS = {
    ArubaSettings: "api-gateway keycloak-url mode "
    "adoption-policy delete-policy on-external-delete drift-policy suspend deletion-protection "
    "confirm-deletion",
    ComponentSettings: "mode remote-clusters prune cross-namespace-dependencies http-sources artifact-servers",
}


@pytest.mark.parametrize("settings_class", PROTECTIVE_SETTINGS)
@pytest.mark.parametrize("text", ["", "\ufeff \r\n"])
def test_only_settings_that_protect_something_must_not_be_empty(settings_class, text):
    keys = {spec.name.replace("_", "-") for spec in settings_class.all_fields()} - API_KEY.keys()
    as_files = settings_class.load(dict.fromkeys(keys, text), API_KEY, {})  # config files, secret files, variables
    as_variables = settings_class.load({}, API_KEY, {settings_class.variable(key): text for key in keys})
    for loaded in (as_files, as_variables):
        assert loaded.settings is None
        refused = [fault.partition(": empty (")[0] for fault in loaded.faults]
        assert refused == PROTECTIVE_SETTINGS[settings_class].split()


def test_a_file_precedes_a_variable_unless_it_is_empty_and_its_setting_protects_nothing():
    assert ComponentSettings.load({"mode": ""}, {}, {"COMPONENT_MODE": "manage"}).faults == (
        "mode: empty (file mode): set a value, or remove it to accept the default, which is less safe",
    )
    assert ComponentSettings.load({"mode": "observe"}, {}, {"COMPONENT_MODE": ""}).settings.mode == "observe"
    assert ComponentSettings.load({"events": ""}, {}, {"COMPONENT_EVENTS": "all"}).settings.events == "all"


def test_a_file_that_becomes_empty_leaves_the_last_value_in_force(tmp_path):
    watcher = start_watcher(tmp_path, mode="observe")
    write_settings(tmp_path / "config", mode="")
    watcher.refresh()
    assert (watcher.current.mode, len(watcher.faults)) == ("observe", 1)


def test_serve_and_local_mode_do_not_start_with_an_empty_variable(monkeypatch, capsys):
    monkeypatch.setenv("COMPONENT_MODE", "")
    with pytest.raises(ValueError, match="mode: empty"):
        load_settings(ComponentSettings, {"COMPONENT_MODE": ""}, {})  # as local mode does
    assert main(["serve", "--operator", "component", "--port", "0"]) == 2
    assert capsys.readouterr().err.startswith("mode: empty (COMPONENT_MODE)")
