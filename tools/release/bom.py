"""`make sbom`: the contents of an image as CycloneDX 1.6: the operator, all pinned packages and their dependencies.

Versions and hashes come from requirements/runtime*.txt, licences and dependencies from the installed metadata. The same
list always gives the same bytes.
"""

from __future__ import annotations

import json
import sys
import tomllib
from collections.abc import Iterable, Mapping
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from uuid import NAMESPACE_URL, uuid5

from cyclonedx.contrib.license.factories import LicenseFactory
from cyclonedx.model import ExternalReference, ExternalReferenceType, HashAlgorithm, HashType, XsUri
from cyclonedx.model.bom import Bom
from cyclonedx.model.component import Component, ComponentType
from cyclonedx.model.license import License, LicenseAcknowledgement
from cyclonedx.output.json import JsonV1Dot6
from cyclonedx.schema import SchemaVersion
from cyclonedx.validation.json import JsonStrictValidator
from packageurl import PackageURL
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from tools.release.installed import BUNDLED, Installed, Look, look
from tools.release.pins import IMAGE, Pin, read


class CannotTell(Exception):
    """The bill of materials would be wrong. The message says what to do."""


def write(root: Path, output: Path, environ: Mapping[str, str]) -> int:
    """Writes the bill of the Aruba image to `output`, and that of the Component image beside it.

    Returns 0, or 2 with one line on stderr if a bill would be wrong.
    """
    stem, dot, suffixes = output.name.partition(".")
    extras = {output: "", output.with_name(f"{stem}-component{dot}{suffixes}"): "component"}
    try:
        when = epoch(environ.get("SOURCE_DATE_EPOCH", ""))
        texts = {file: bill(root, when, extra=extra) for file, extra in extras.items()}
    except CannotTell as fault:
        print(f"sbom: {fault}", file=sys.stderr)
        return 2
    output.parent.mkdir(parents=True, exist_ok=True)
    for file, text in texts.items():
        file.write_text(text, "utf-8")
        print(f"sbom: {len(json.loads(text)['components'])} components in {file}, valid CycloneDX 1.6")
    return 0


def epoch(text: str) -> datetime | None:
    """Parses the build date of reproducible builds, if there is one."""
    if not text:
        return None
    try:
        return datetime.fromtimestamp(int(text), UTC)
    except (ValueError, OverflowError, OSError):
        raise CannotTell(f"SOURCE_DATE_EPOCH is {text!r}: give whole seconds since 1970, or leave it unset") from None


def bill(root: Path, when: datetime | None = None, look: Look = look, extra: str = "") -> str:
    """Returns the document. Raises `CannotTell` for a faulty list, or if other versions are installed."""
    listed = read(root / "requirements" / (f"runtime-{extra}.txt" if extra else "runtime.txt"))
    if listed.faults:
        raise CannotTell(listed.faults[0])
    pins = [pin for pin in listed.pins if pin.wanted(IMAGE)]
    known = {pin.name: _same(pin, look(pin.name)) for pin in pins}
    operator = tomllib.loads((root / "pyproject.toml").read_text("utf-8"))["project"]
    parts = {pin.name: _part(pin, known[pin.name]) for pin in pins}
    bom = Bom(components=parts.values())
    bom.metadata.component = _root(operator)
    wishes = [*operator["dependencies"], *operator.get("optional-dependencies", {}).get(extra, ())]
    bom.register_dependency(bom.metadata.component, _needed(map(Requirement, wishes), parts))
    for name, part in parts.items():
        bom.register_dependency(part, _needed(known[name].needs, parts))
    return _settled(JsonV1Dot6(bom).output_as_string(), when)


def _same(pin: Pin, found: Installed | None) -> Installed:
    if found is None:
        raise CannotTell(f"{pin.name} is not installed here, so its licence is not known: run `make sbom`")
    if found.version != pin.version:
        raise CannotTell(
            f"{pin.name} is pinned at {pin.version}, but {found.version} is installed: install the list again"
        )
    return found


def _root(project: dict[str, Any]) -> Component:
    return Component(
        type=ComponentType.APPLICATION,
        name=project["name"],
        version=project["version"],
        description=project["description"],
        licenses=[LicenseFactory().make_from_string(project["license"])],
        purl=PackageURL("pypi", name=project["name"], version=project["version"]),
        bom_ref="operator",
    )


def _part(pin: Pin, found: Installed) -> Component:
    """Returns the component of a pinned package.

    The hashes are in an external reference of type distribution, as in CycloneDX's own tool. Each belongs to one
    possible file (a wheel for a platform, or the source), not to the component itself.
    """
    purl = PackageURL("pypi", name=pin.name, version=pin.version)
    files = ExternalReference(
        type=ExternalReferenceType.DISTRIBUTION,
        url=XsUri(purl.to_string()),
        comment="any one of these files",
        hashes=[HashType(alg=HashAlgorithm.SHA_256, content=entry.removeprefix("sha256:")) for entry in pin.hashes],
    )
    part = Component(
        type=ComponentType.LIBRARY,
        name=pin.name,
        version=pin.version,
        purl=purl,
        bom_ref=purl.to_string(),
        licenses=_licences(found.licence, LicenseAcknowledgement.DECLARED),
        external_references=[files],
    )
    if inside := BUNDLED.get(pin.name):
        # Many scanners read only the top level, so the package itself names the licence too.
        whole = " AND ".join(filter(None, (found.licence, inside.licence)))
        part.licenses = _licences(whole, LicenseAcknowledgement.CONCLUDED)
        terms = _licences(inside.licence, LicenseAcknowledgement.DECLARED)
        part.components = [Component(name=name, bom_ref=f"{purl}#{name}", licenses=terms) for name in inside.libraries]
    return part


def _licences(expression: str, source: LicenseAcknowledgement) -> list[License]:
    return [LicenseFactory().make_from_string(expression, license_acknowledgement=source)] if expression else []


def _needed(wishes: Iterable[Requirement], parts: Mapping[str, Component]) -> list[Component]:
    """Returns the components that these requirements install in the image, without extras."""
    holds = [wish for wish in wishes if wish.marker is None or wish.marker.evaluate({**IMAGE, "extra": ""})]
    names = sorted({canonicalize_name(wish.name) for wish in holds})
    return [parts[name] for name in names if name in parts]


def _settled(text: str, when: datetime | None) -> str:
    """Sets the given date, and a serial number that depends only on the content."""
    document = json.loads(text)
    del document["serialNumber"], document["metadata"]["timestamp"]
    if when is not None:
        document["metadata"]["timestamp"] = when.isoformat()
    content = json.dumps(document, sort_keys=True)
    document["serialNumber"] = f"urn:uuid:{uuid5(NAMESPACE_URL, content)}"
    made = json.dumps(document, indent=2, sort_keys=True) + "\n"
    refused = JsonStrictValidator(SchemaVersion.V1_6).validate_str(made)
    if refused is not None:
        raise CannotTell(f"the document is no CycloneDX 1.6: {refused}")
    return made
