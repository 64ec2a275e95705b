from __future__ import annotations

from hooks.aruba.settings import Settings
from hooks.common.settings import SettingsWatcher


def write_settings(folder, **keys):
    folder.mkdir(exist_ok=True)
    for name, text in keys.items():
        (folder / name.replace("_", "-")).write_text(text)


def start_watcher(tmp_path, **config):
    write_settings(tmp_path / "config", **config)
    write_settings(tmp_path / "secret", client_id="id", client_secret="one")
    return SettingsWatcher(Settings, tmp_path / "config", tmp_path / "secret", {})  # no environment variables
