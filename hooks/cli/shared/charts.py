"""The chart of each operator, and the names that a new installation gets."""

import re
from pathlib import Path
from types import MappingProxyType
from typing import NamedTuple

from hooks.cli.shared.installation import data_root


class OperatorChart(NamedTuple):
    """What the commands know about the installation of one operator."""

    operator: str
    """The value of `--operator`."""
    title: str
    name: str
    """The name of the chart and of its image."""
    release: str
    namespace: str
    token_secret: str
    main_kind: str
    """The name of a CRD, and of its CompositeController, that every installation has."""
    crd_switch: str
    """The value below `crds` that says whether the chart installs its CRDs."""
    migration_guide: str

    @property
    def folder(self) -> Path:
        return data_root() / "helm" / self.name


ARUBA = OperatorChart(
    operator="aruba",
    title="Aruba operator",
    name="aruba-cloud-operator",
    release="aruba",
    namespace="aruba-system",
    token_secret="aruba-hook-token",  # noqa: S106 - the name of a Secret
    main_kind="projects.arubacloud.com",
    crd_switch="enabled",
    migration_guide="docs/cloud/from-go-operator.md",
)
COMPONENT = OperatorChart(
    operator="component",
    title="Component operator",
    name="component-operator",
    release="component-operator",
    namespace="component-system",
    token_secret="component-hook-token",  # noqa: S106 - the name of a Secret
    main_kind="components.core.cs.sap.com",
    crd_switch="install",
    migration_guide="docs/apps/from-sap.md",
)
CHARTS = MappingProxyType({chart.operator: chart for chart in (ARUBA, COMPONENT)})
"""By the value of `--operator`, in the order of installation."""
API_KEY_SECRET = "aruba-operator-secret"  # noqa: S105 - the name of a Secret
DEPLOYER = "deployer"
"""The ServiceAccount of Components in the restricted setup."""
INSTALL_LABELS = MappingProxyType({"installed-by": "aruba-hooks"})
"""The labels of a release that `install` has made or upgraded. Helm keeps them in later revisions."""


def parse_version(text: str) -> tuple[int, ...]:
    """Returns the numbers at the start of a version, such as (1, 34, 3) for v1.34.3-gke.1."""
    match = re.match(r"v?(\d+(?:\.\d+)*)", text)
    return tuple(map(int, match[1].split("."))) if match else ()
