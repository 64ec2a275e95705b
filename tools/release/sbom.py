"""`make sbom`: the contents of an image as CycloneDX 1.6: the operator, all pinned packages and their dependencies.

Versions and hashes come from requirements/runtime*.txt, licences and dependencies from the installed metadata. The
Component operator's image also has the Go modules in kustomize and in Helm's library. The same pins always give the
same bytes.

The file has a date only with `SOURCE_DATE_EPOCH`. The Go modules and the version of Go (`stdlib`) have no licences in
it.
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

from tools.go import kustomize
from tools.go.modules import GoModule, UnknownModules
from tools.release.go_binaries import HELM_PACKAGE, read_helm_modules, read_kustomize_modules
from tools.release.installed import BUNDLED, InstalledPackage, PackageLookup, find_installed
from tools.release.pins import IMAGE_ENVIRONMENT, Pin, read_pins


class SbomError(Exception):
    """The bill of materials would be wrong. The message says what to do."""


def write_sboms(root: Path, output: Path, environ: Mapping[str, str]) -> int:
    """Writes the bill of the Aruba image to `output`, and that of the Component image beside it.

    Returns 0, or 2 with one line on stderr if a bill would be wrong.
    """
    stem, dot, suffixes = output.name.partition(".")
    extras = {output: "", output.with_name(f"{stem}-component{dot}{suffixes}"): "component"}
    try:
        build_date = parse_build_date(environ.get("SOURCE_DATE_EPOCH", ""))
        texts = {file: build_sbom(root, build_date, extra=extra) for file, extra in extras.items()}
    except SbomError as error:
        print(f"sbom: {error}", file=sys.stderr)
        return 2
    output.parent.mkdir(parents=True, exist_ok=True)
    for file, text in texts.items():
        file.write_text(text, "utf-8")
        print(f"sbom: {len(json.loads(text)['components'])} components in {file}, valid CycloneDX 1.6")
    return 0


def parse_build_date(text: str) -> datetime | None:
    """Parses the build date of reproducible builds, if there is one."""
    if not text:
        return None
    try:
        return datetime.fromtimestamp(int(text), UTC)
    except (ValueError, OverflowError, OSError):
        raise SbomError(f"SOURCE_DATE_EPOCH is {text!r}: give whole seconds since 1970, or leave it unset") from None


def build_sbom(
    root: Path, build_date: datetime | None = None, lookup: PackageLookup = find_installed, extra: str = ""
) -> str:
    """Returns the document. Raises `SbomError` for a faulty list, or if other versions are installed."""
    pin_list = read_pins(root / "requirements" / (f"runtime-{extra}.txt" if extra else "runtime.txt"))
    if pin_list.problems:
        raise SbomError(pin_list.problems[0])
    pins = [pin for pin in pin_list.pins if pin.applies_to(IMAGE_ENVIRONMENT)]
    installed = {pin.name: _require_pinned_version(pin, lookup(pin.name)) for pin in pins}
    project = tomllib.loads((root / "pyproject.toml").read_text("utf-8"))["project"]
    components = {pin.name: _package_component(pin, installed[pin.name]) for pin in pins}
    bom = Bom(components=components.values())
    bom.metadata.component = _root_component(project)
    requirements = [*project["dependencies"], *project.get("optional-dependencies", {}).get(extra, ())]
    bom.register_dependency(bom.metadata.component, _required_components(map(Requirement, requirements), components))
    for name, component in components.items():
        bom.register_dependency(component, _required_components(installed[name].requirements, components))
    if extra == "component":
        _add_go_modules(bom, root, bom.metadata.component, components[HELM_PACKAGE])
    return _make_reproducible(JsonV1Dot6(bom).output_as_string(), build_date)


def _add_go_modules(bom: Bom, root: Path, operator: Component, helm: Component) -> None:
    """Adds the modules at the top level, where scanners look. Each is a dependency of the binaries that contain it."""
    try:
        in_helm = read_helm_modules()
    except UnknownModules as error:
        raise SbomError(str(error)) from error
    in_kustomize = read_kustomize_modules(root)
    components = {module: _module_component(module) for module in (*in_helm, *in_kustomize)}
    bom.components.update(components.values())
    main = next(module for module in in_kustomize if module.path == kustomize.MODULE)
    bom.register_dependency(operator, [components[main]])
    bom.register_dependency(components[main], [components[module] for module in in_kustomize if module != main])
    bom.register_dependency(helm, [components[module] for module in in_helm])


def _module_component(module: GoModule) -> Component:
    namespace, _, name = module.path.rpartition("/")
    purl = PackageURL("golang", namespace, name, module.version)
    kind = ComponentType.APPLICATION if module.path == kustomize.MODULE else ComponentType.LIBRARY
    return Component(type=kind, name=module.path, version=module.version, purl=purl, bom_ref=purl.to_string())


def _require_pinned_version(pin: Pin, package: InstalledPackage | None) -> InstalledPackage:
    if package is None:
        raise SbomError(f"{pin.name} is not installed here, so its licence is not known: run `make sbom`")
    if package.version != pin.version:
        raise SbomError(
            f"{pin.name} is pinned at {pin.version}, but {package.version} is installed: install the list again"
        )
    return package


def _root_component(project: dict[str, Any]) -> Component:
    return Component(
        type=ComponentType.APPLICATION,
        name=project["name"],
        version=project["version"],
        description=project["description"],
        licenses=[LicenseFactory().make_from_string(project["license"])],
        purl=PackageURL("pypi", name=project["name"], version=project["version"]),
        bom_ref="operator",
    )


def _package_component(pin: Pin, package: InstalledPackage) -> Component:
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
    component = Component(
        type=ComponentType.LIBRARY,
        name=pin.name,
        version=pin.version,
        purl=purl,
        bom_ref=purl.to_string(),
        licenses=_licences(package.licence, LicenseAcknowledgement.DECLARED),
        external_references=[files],
    )
    if bundled := BUNDLED.get(pin.name):
        # Many scanners read only the top level, so the package itself names the licence too.
        combined = " AND ".join(filter(None, (package.licence, bundled.licence)))
        component.licenses = _licences(combined, LicenseAcknowledgement.CONCLUDED)
        terms = _licences(bundled.licence, LicenseAcknowledgement.DECLARED)
        component.components = [
            Component(name=name, bom_ref=f"{purl}#{name}", licenses=terms) for name in bundled.libraries
        ]
    return component


def _licences(expression: str, source: LicenseAcknowledgement) -> list[License]:
    return [LicenseFactory().make_from_string(expression, license_acknowledgement=source)] if expression else []


def _required_components(requirements: Iterable[Requirement], components: Mapping[str, Component]) -> list[Component]:
    """Returns the components that these requirements install in the image, without extras."""
    applicable = [
        requirement
        for requirement in requirements
        if requirement.marker is None or requirement.marker.evaluate({**IMAGE_ENVIRONMENT, "extra": ""})
    ]
    names = sorted({canonicalize_name(requirement.name) for requirement in applicable})
    return [components[name] for name in names if name in components]


def _make_reproducible(text: str, build_date: datetime | None) -> str:
    """Sets the given date, and a serial number that depends only on the content."""
    document = json.loads(text)
    del document["serialNumber"], document["metadata"]["timestamp"]
    if build_date is not None:
        document["metadata"]["timestamp"] = build_date.isoformat()
    content = json.dumps(document, sort_keys=True)
    document["serialNumber"] = f"urn:uuid:{uuid5(NAMESPACE_URL, content)}"
    output = json.dumps(document, indent=2, sort_keys=True) + "\n"
    error = JsonStrictValidator(SchemaVersion.V1_6).validate_str(output)
    if error is not None:
        raise SbomError(f"the document is no CycloneDX 1.6: {error}")
    return output
