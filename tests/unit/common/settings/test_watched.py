"""Settings in mounted files are read again when the files change. `faults` are the error messages."""

from __future__ import annotations

import os

from hooks.aruba.settings import Settings
from hooks.common.settings import SettingsWatcher
from tests.unit.common.settings.watchers import start_watcher, write_settings


def test_settings_are_read_at_start(tmp_path):
    watcher = start_watcher(tmp_path, log_level="debug")
    assert (watcher.current.log_level, watcher.current.client_secret, watcher.faults) == ("debug", "one", ())


def test_without_a_change_nothing_is_read(tmp_path):
    watcher = start_watcher(tmp_path)
    before = watcher.current
    assert watcher.refresh() is False  # whether new settings apply
    assert watcher.current is before


def test_a_rotated_secret_is_used(tmp_path):
    watcher = start_watcher(tmp_path)
    write_settings(tmp_path / "secret", client_secret="two, and longer")
    assert watcher.refresh() is True
    assert watcher.current.client_secret == "two, and longer"


def test_an_update_of_a_mounted_config_map_is_detected(tmp_path):
    for version, level in (("..1", "info"), ("..2", "debug")):  # the kubelet's folders for two versions
        write_settings(tmp_path / version, log_level=level)
    mount = tmp_path / "config"
    mount.mkdir()
    (mount / "..data").symlink_to(tmp_path / "..1")
    (mount / "log-level").symlink_to(mount / "..data" / "log-level")
    write_settings(tmp_path / "secret", client_id="id", client_secret="s")
    watcher = SettingsWatcher(Settings, mount, tmp_path / "secret", {})
    assert (watcher.current.log_level, watcher.warnings) == ("info", ())
    (mount / "..new").symlink_to(tmp_path / "..2")
    os.replace(mount / "..new", mount / "..data")  # noqa: PTH105 - like the kubelet
    assert watcher.refresh() is True
    assert watcher.current.log_level == "debug"


def test_invalid_values_are_reported_and_the_last_valid_ones_stay(tmp_path):
    watcher = start_watcher(tmp_path, rate_limit="20")
    write_settings(tmp_path / "config", rate_limit="many", log_level="debug")
    assert watcher.refresh() is False
    assert (watcher.current.rate_limit, watcher.current.log_level) == (20.0, "info")
    assert [line.split(":")[0] for line in watcher.faults] == ["rate-limit"]
    write_settings(tmp_path / "config", rate_limit="30/s")
    assert watcher.refresh() is True
    assert (watcher.current.rate_limit, watcher.current.log_level, watcher.faults) == (30.0, "debug", ())


def test_a_credential_that_vanishes_is_reported_and_kept(tmp_path):
    watcher = start_watcher(tmp_path)
    (tmp_path / "secret" / "client-secret").unlink()
    assert watcher.refresh() is False
    assert watcher.current.client_secret == "one"
    assert watcher.faults[0].startswith("client-secret: missing")


def test_after_a_start_with_errors_there_are_no_settings_until_a_fix(tmp_path):
    write_settings(tmp_path / "secret", client_id="id")
    watcher = SettingsWatcher(Settings, None, tmp_path / "secret", {})  # no config folder
    assert watcher.current is None
    write_settings(tmp_path / "secret", client_secret="s")
    assert watcher.refresh() is True
    assert watcher.current is not None


def test_a_missing_directory_and_an_unreadable_file_are_reported(tmp_path):
    missing = SettingsWatcher(
        Settings, tmp_path / "nowhere", None, {"ARUBA_CLIENT_ID": "i", "ARUBA_CLIENT_SECRET": "s"}
    )
    assert missing.current is None
    assert missing.faults[0] == f"--config-dir: '{tmp_path}/nowhere': expected a directory with one file per key"
    watcher = start_watcher(tmp_path)
    (tmp_path / "config" / "mode").write_bytes(b"caff\xe8")
    assert watcher.refresh() is False
    (fault,) = watcher.faults
    assert fault.startswith("mode: not readable (--config-dir): ")
    assert fault.endswith("mode, line 1: the file is not encoded in UTF-8: save it as UTF-8")
    assert watcher.current.log_level == "info"


def test_without_directories_environment_variables_are_enough():
    watcher = SettingsWatcher(Settings, None, None, {"ARUBA_CLIENT_ID": "i", "ARUBA_CLIENT_SECRET": "s"})
    assert (watcher.current.client_id, watcher.refresh()) == ("i", False)
