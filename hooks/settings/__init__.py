"""Loads typed settings from files and environment variables, and reports all errors at once.

Each operator has its own settings class.
"""

from hooks.settings.common import CommonSettings, LoadResult
from hooks.settings.watched import SettingsWatcher

__all__ = ["CommonSettings", "LoadResult", "SettingsWatcher"]
