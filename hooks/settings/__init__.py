"""Loads typed settings from files and environment variables, and reports all errors at once.

Each operator has its own settings class.
"""

from hooks.settings.common import CommonSettings, Loaded
from hooks.settings.watched import Watched

__all__ = ["CommonSettings", "Loaded", "Watched"]
