"""Loads typed settings from files and environment variables, and reports all errors at once.

Each operator's `settings.py` extends `base.CommonSettings`: start there. `watcher` reloads mounted files.
"""

from hooks.common.settings.base import CommonSettings
from hooks.common.settings.watcher import SettingsWatcher

__all__ = ["CommonSettings", "SettingsWatcher"]
