"""Reads version, licence and dependencies of installed packages, for the audit and the bill of materials."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from importlib.metadata import PackageNotFoundError, metadata
from itertools import chain
from types import MappingProxyType

from packaging.licenses import InvalidLicenseExpression, canonicalize_license_expression
from packaging.requirements import Requirement

LICENCE_ALIASES = MappingProxyType(
    {
        "Apache": "Apache-2.0",
        "Apache 2.0": "Apache-2.0",
        "BSD 2-Clause License": "BSD-2-Clause",
        "ISC License": "ISC",
        "MIT License": "MIT",
        "MIT license": "MIT",
        "MIT style": "MIT",
        "PSFL": "PSF-2.0",
        "Apache Software License": "Apache-2.0",
        "BSD License": "BSD-3-Clause",
        "Mozilla Public License 2.0 (MPL 2.0)": "MPL-2.0",
    }
)
"""SPDX names for the licence texts of packages without a License-Expression.

`BSD License` is ambiguous; the pinned packages have the version with three clauses.
"""

UNDECLARED_LICENCES = MappingProxyType({"pyrage": "MIT"})
"""Packages whose metadata name no licence, with what their licence file says."""


@dataclass(frozen=True)
class BundledLibraries:
    """Libraries that are compiled into a package, under a copyleft licence that the package's metadata do not name."""

    licence: str
    libraries: tuple[str, ...]


BUNDLED = MappingProxyType(
    {
        "pysequoia": BundledLibraries(
            "LGPL-2.0-or-later", ("buffered-reader", "sequoia-openpgp", "sequoia-policy-config")
        )
    }
)
"""Accepted, because each is a separate package that users can replace. A test compares this with the wheels."""


@dataclass(frozen=True)
class InstalledPackage:
    """`licence` is an SPDX expression, or empty if the metadata name no known licence. `python` is Requires-Python."""

    version: str
    licence: str
    python: str
    requirements: tuple[Requirement, ...]


PackageLookup = Callable[[str], InstalledPackage | None]


def find_installed(name: str) -> InstalledPackage | None:
    """Returns the installed package, or None."""
    try:
        fields = metadata(name)
    except PackageNotFoundError:
        return None
    classifiers = fields.get_all("Classifier") or ()
    licences = [entry.rpartition(" :: ")[2] for entry in classifiers if entry.startswith("License :: ")]
    requirements = tuple(Requirement(entry) for entry in fields.get_all("Requires-Dist") or ())
    declared = (fields.get_all(key) or () for key in ("License-Expression", "License"))
    candidates = [*chain.from_iterable(declared), " OR ".join(LICENCE_ALIASES.get(name, name) for name in licences)]
    candidates.append(UNDECLARED_LICENCES.get(name, ""))
    return InstalledPackage(
        fields["Version"], to_spdx(candidates), ", ".join(fields.get_all("Requires-Python") or ()), requirements
    )


def to_spdx(candidates: Iterable[str | None]) -> str:
    """Returns the first known licence in these texts as an SPDX expression, or an empty text."""
    for text in candidates:
        if not text:
            continue
        try:
            return str(canonicalize_license_expression(LICENCE_ALIASES.get(text.strip(), text.strip())))
        except InvalidLicenseExpression:
            continue
    return ""
