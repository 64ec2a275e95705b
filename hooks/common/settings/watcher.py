"""Settings of a running process, which change when a mounted ConfigMap or Secret changes."""

import math
import os
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Generic, NamedTuple, TypeVar

from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import read_file
from hooks.common.parsing.text import read_text
from hooks.common.settings.base import CommonSettings

S_co = TypeVar("S_co", bound=CommonSettings, covariant=True)
CHECK_INTERVAL = 0.25
BURST = 500
"""Checks that are made at once after a quiet time."""


class SettingsWatcher(Generic[S_co]):
    """Reads the settings again when a file changes, and keeps the last valid ones."""

    def __init__(
        self,
        settings: type[S_co],
        config_dir: Path | None,
        secret_dir: Path | None,
        environ: Mapping[str, str],
        monotonic: Callable[[], float] | None = None,
    ) -> None:
        """With `monotonic`, a busy process checks the files only every `CHECK_INTERVAL` seconds."""
        self._monotonic = monotonic
        self._next_check = -math.inf
        self._settings_class = settings
        self._dirs = {"--config-dir": config_dir, "--secret-dir": secret_dir}
        self._environ = dict(environ)
        self._last_fingerprint: object = None
        self.current: S_co | None = None
        """The last valid settings; None if there were none yet."""
        self.faults: tuple[str, ...] = ()
        self.warnings: tuple[str, ...] = ()
        self.refresh()

    def refresh(self) -> bool:
        """Reads the settings again if a file has changed. Returns whether `current` changed."""
        if self._monotonic is not None:
            now = self._monotonic()
            if now < self._next_check:
                return False
            self._next_check = max(self._next_check, now - BURST * CHECK_INTERVAL) + CHECK_INTERVAL
        fingerprint = tuple(_fingerprint(directory) for directory in self._dirs.values())
        if fingerprint == self._last_fingerprint:
            return False
        self._last_fingerprint = fingerprint
        before = self.current
        config, secret = (_read_directory(flag, directory) for flag, directory in self._dirs.items())
        loaded = self._settings_class.load(config.texts, secret.texts, self._environ)
        self.faults, self.warnings = config.faults + secret.faults + loaded.faults, loaded.warnings
        if not self.faults and loaded.settings is not None:
            self.current = loaded.settings
        return self.current != before


class _Files(NamedTuple):
    texts: dict[str, str]
    faults: tuple[str, ...]


def _entries(directory: Path) -> list[os.DirEntry[str]]:
    """Returns the files of a mounted ConfigMap or Secret, without the kubelet's hidden links."""
    with os.scandir(directory) as found:
        files = (entry for entry in found if entry.name[0] != "." and entry.is_file())
        return sorted(files, key=lambda entry: entry.name)


def _fingerprint(directory: Path | None) -> object:
    """Returns a value that changes with the files."""
    try:
        stats = [(entry.name, entry.stat()) for entry in _entries(directory)] if directory else []
    except OSError as fault:
        return str(fault)
    return tuple((name, stat.st_mtime_ns, stat.st_ino, stat.st_size) for name, stat in stats)


def _read_directory(flag: str, directory: Path | None) -> _Files:
    if directory is None:
        return _Files({}, ())
    if not directory.is_dir():
        return _Files({}, (f"{flag}: '{directory}': expected a directory with one file per key",))
    texts, faults = {}, []
    for entry in _entries(directory):
        try:
            texts[entry.name] = read_text(entry.path, read_file(entry.path))
        except InvalidFileError as fault:
            faults.append(f"{entry.name}: not readable ({flag}): {fault}")
    return _Files(texts, tuple(faults))
