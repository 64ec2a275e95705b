"""`SettingsWatcher.refresh` limits how often it checks the mounted settings when it is called many times."""

from __future__ import annotations

from pathlib import Path

from hooks.common.settings.watcher import BURST, CHECK_INTERVAL, SettingsWatcher
from hooks.component.settings import Settings


def test_a_change_applies_at_once_or_after_the_interval_if_many_checks_came_before(tmp_path: Path) -> None:
    now = 0.0
    settings = SettingsWatcher(Settings, tmp_path, None, {}, monotonic=lambda: now)  # None: no folder of secrets
    (tmp_path / "log-level").write_text("warn")
    assert settings.refresh()  # True: new settings apply
    for _ in range(BURST):  # uses up the checks that are allowed without a pause
        settings.refresh()
    (tmp_path / "log-level").write_text("error")
    assert not settings.refresh()
    now += 2 * CHECK_INTERVAL
    assert settings.refresh()
