"""Reads a pinned list and reports its errors, for the audit and the bill of materials."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from types import MappingProxyType

from packaging.markers import Environment, Marker
from packaging.requirements import InvalidRequirement, Requirement
from packaging.utils import canonicalize_name

IMAGE_ENVIRONMENT = MappingProxyType(
    {
        "implementation_name": "cpython",
        "implementation_version": "3.13.0",
        "os_name": "posix",
        "platform_machine": "x86_64",
        "platform_python_implementation": "CPython",
        "platform_release": "",
        "platform_system": "Linux",
        "platform_version": "",
        "python_full_version": "3.13.0",
        "python_version": "3.13",
        "sys_platform": "linux",
    }
)
"""The environment of the image for markers. A test compares it with the Containerfile."""

EXACT = re.compile(r"==[^*,=<>~]+\Z")
HASH = re.compile(r"\s--hash=(\S+)")
SHA256 = re.compile(r"sha256:[0-9a-f]{64}\Z")


@dataclass(frozen=True)
class Pin:
    """One package of a list: its canonical name, version, marker and the hashes of its files."""

    name: str
    version: str
    marker: Marker | None
    hashes: tuple[str, ...]

    def applies_to(self, environment: Mapping[str, str]) -> bool:
        """Checks whether this environment installs the package. An empty mapping means the current one."""
        return self.marker is None or self.marker.evaluate(Environment(**environment))  # type: ignore[typeddict-item]


@dataclass(frozen=True)
class PinList:
    """The pins of a list, and one sentence for each wrong line."""

    file: str
    pins: tuple[Pin, ...]
    problems: tuple[str, ...]


def read_pins(path: Path) -> PinList:
    """Reads a list. Wrong lines are reported, and kept if they name a version."""
    pins: list[Pin] = []
    problems: list[str] = []
    for number, line in _logical_lines(path.read_text("utf-8")):
        pin, errors = _parse_pin(line)
        if pin is not None:
            pins.append(pin)
        problems += [f"{path.name}:{number}: {problem}" for problem in errors]
    return PinList(path.name, tuple(pins), (*problems, *_find_duplicates(path.name, pins)))


def _logical_lines(text: str) -> Iterator[tuple[int, str]]:
    """Yields logical lines without comments, each with the number of its first physical line."""
    pending, start = "", 0
    for number, raw in enumerate(text.splitlines(), 1):
        start = start if pending else number
        pending += " " + re.sub(r"(^|\s)#.*", "", raw).strip()
        if pending.endswith("\\"):
            pending = pending[:-1]
            continue
        if pending.strip():
            yield start, pending.strip()
        pending = ""
    if pending.strip():
        yield start, pending.strip()


def _parse_pin(line: str) -> tuple[Pin | None, list[str]]:
    hashes = tuple(HASH.findall(line))
    text = HASH.sub("", line).strip()
    if text.startswith("-"):
        return None, [f"{text.split()[0].split('=')[0]} is an option of pip: a list holds pins and no index's address"]
    try:
        requirement = Requirement(text)
    except InvalidRequirement:
        return None, [f"{text!r} is not a requirement: write NAME==VERSION"]
    problems = []
    if requirement.url is not None:
        return None, [f"{requirement.name} comes from an address of its own: pin a released version with its hashes"]
    if not EXACT.match(str(requirement.specifier)):
        return None, [f"{requirement.name}{requirement.specifier} is not one version: pin it with =="]
    if not hashes:
        problems.append(f"{requirement.name} has no hash: pip could not tell a changed file")
    problems += [f"{requirement.name}: {entry} is no sha256 hash" for entry in hashes if not SHA256.match(entry)]
    version = str(requirement.specifier).removeprefix("==")
    return Pin(canonicalize_name(requirement.name), version, requirement.marker, hashes), problems


def _find_duplicates(file: str, pins: list[Pin]) -> Iterator[str]:
    """Yields names that one environment would install twice. Different markers make a second line valid."""
    for index, pin in enumerate(pins):
        if any(pin.name == earlier.name and _overlap(pin, earlier) for earlier in pins[:index]):
            yield f"{file}: {pin.name} is listed twice"


def _overlap(first: Pin, second: Pin) -> bool:
    environments: tuple[Mapping[str, str], ...] = ({}, IMAGE_ENVIRONMENT)
    return any(first.applies_to(environment) and second.applies_to(environment) for environment in environments)
