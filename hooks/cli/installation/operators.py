"""The table of operators, with all that differs between them for the commands, and how a command imports one.

An operator is a package of `hooks`. Its modules `settings`, `operator` and `manifests` offer the same names.
So do its modules in `hooks.cli.commands.local` and `hooks.cli.commands.doctor`, which have the name of the operator.
"""

import re
from collections.abc import Mapping
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from types import MappingProxyType, ModuleType
from typing import NamedTuple

from hooks.cli.machine.package import data_root, install_command
from hooks.cli.usage.options import BOTH, DEFAULT_OPERATOR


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
    predecessor_image: str
    """A pattern for the image of the operator that this one replaces."""
    kept_objects: str
    """What `uninstall` leaves of the user's resources. `kept_secrets` is what it leaves in the Namespace."""
    kept_secrets: str
    predecessor_label: tuple[str, str] | None = None
    """A label that the workloads of that operator have too."""
    has_api_key: bool = False
    has_kind_groups: bool = False
    """It has optional groups of kinds, such as databases, so `--kind-groups` and `--databases-in` apply."""
    has_team_accounts: bool = False
    """It can act as the ServiceAccount of a team, so `--restrict-to` applies."""
    has_settings_map: bool = False
    """Its settings are in a ConfigMap. Otherwise they are environment variables, and flags of `serve`."""

    @property
    def group(self) -> str:
        """The API group of the operator's kinds."""
        return self.main_kind.partition(".")[2]

    @property
    def folder(self) -> Path:
        return data_root() / "helm" / self.name


class OperatorInfo(NamedTuple):
    """What commands need to know about an operator before they import it."""

    chart: OperatorChart
    printed_files: Mapping[str, str]
    """The patterns of the files that `manifests` prints for each part, by their path in a checkout."""
    written_files: Mapping[str, str]
    """The same for `manifests --to`."""
    first_steps: tuple[str, ...]
    """Commands for a first try in local mode. `{folder}` is that of `hooks.cli`."""
    extra_banner: str = ""
    """A line about what local mode runs for this operator only, with names of endpoints."""
    required_modules: tuple[str, ...] = ()
    """Modules that are installed only with the extra of the same name as the operator."""
    reads_repositories: bool = False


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
    predecessor_image="arubacloud-resource-operator",
    predecessor_label=("control-plane", "controller-manager"),
    kept_objects="all cloud resources, which are still billed, and their objects, CRDs and CompositeControllers",
    kept_secrets="the API key and the token",
    has_api_key=True,
    has_kind_groups=True,
    has_settings_map=True,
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
    predecessor_image=r"(^|/)sap/component-operator($|[:@])",
    kept_objects="all applications, and their Components, Blueprints, CRDs and CompositeControllers",
    kept_secrets="the token and the key of the generated passwords",
    has_team_accounts=True,
)
_SCHEMA_FILES = "schemas/**/*.json"
"""Those of both operators, because the schema for editors refers to all others."""
OPERATORS = MappingProxyType(
    {
        "aruba": OperatorInfo(
            ARUBA,
            printed_files={
                "crds": "crds/*.yaml",
                "controllers": "metacontroller/*.yaml",
                "examples": "hooks/cli/first-steps.yaml",
            },
            written_files={
                "crds": "crds/**/*.yaml",
                "schemas": _SCHEMA_FILES,
                "controllers": "metacontroller/**/*",
                "charts": "helm/aruba-cloud-operator/**/*",
                "examples": "hooks/cli/first-steps.yaml hooks/cli/demo/shop.yaml docs/reference/samples/* "
                "examples/blog.yaml",
            },
            first_steps=(
                "kubectl apply -f {folder}/first-steps.yaml",
                "kubectl wait --for=condition=Ready cloudservers.arubacloud.com/shop-web --timeout=10m",
                "kubectl aruba tree",
                "kubectl delete projects.arubacloud.com shop-prod",
            ),
            extra_banner="Simulated cloud:  {admin}/state\n",
        ),
        "component": OperatorInfo(
            COMPONENT,
            printed_files={
                "crds": "component-operator/crds/*.yaml",
                "controllers": "component-operator/metacontroller/*.yaml",
                "examples": "hooks/cli/first-component.yaml",
            },
            written_files={
                "crds": "component-operator/crds/*.yaml",
                "schemas": _SCHEMA_FILES,
                "controllers": "component-operator/metacontroller/* component-operator/overlay/* "
                "component-operator/flux/*",
                "charts": "helm/component-operator/**/*",
                "examples": "hooks/cli/first-component.yaml hooks/cli/demo/environment.yaml "
                "hooks/cli/demo/component.yaml hooks/cli/demo/platform.yaml hooks/cli/demo/wordpress.yaml "
                "hooks/cli/demo/chart/**/* docs/reference/component-operator/samples/* examples/shop/**/*",
            },
            first_steps=(
                "kubectl apply -f {folder}/first-component.yaml",
                "kubectl wait --for=condition=Ready component/hello --timeout=10m",
                "kubectl delete component hello",
            ),
            required_modules=("helm_python",),
            reads_repositories=True,
        ),
    }
)
CHARTS = MappingProxyType({name: info.chart for name, info in OPERATORS.items()})
"""By the value of `--operator`, in the order of installation."""
BOTH_INFO = OPERATORS[DEFAULT_OPERATOR]._replace(
    reads_repositories=True,
    first_steps=(
        "kubectl apply -f {folder}/demo/environment.yaml",
        "kubectl wait --for=condition=Ready component/shop --timeout=10m",
        "kubectl delete component shop",
    ),
)
API_KEY_SECRET = "aruba-operator-secret"  # noqa: S105 - the name of a Secret
DEPLOYER = "deployer"
"""The ServiceAccount of Components in the restricted setup."""
INSTALL_LABELS = MappingProxyType({"installed-by": "aruba-hooks"})
"""The labels of a release that `install` has made or upgraded. Helm keeps them in later revisions."""


def parse_version(text: str) -> tuple[int, ...]:
    """Returns the numbers at the start of a version, such as (1, 34, 3) for v1.34.3-gke.1."""
    match = re.match(r"v?(\d+(?:\.\d+)*)", text)
    return tuple(map(int, match[1].split("."))) if match else ()


def operator_info(operator: str) -> OperatorInfo:
    """Returns the row for a value of `--operator`."""
    return BOTH_INFO if operator == BOTH else OPERATORS[operator]


def import_operator_module(operator: str, module: str) -> ModuleType:
    """Imports a module of an operator. The other operators are not imported."""
    return import_module(f"hooks.{operator}.{module}")


def check_installed(operator: str) -> str:
    """Returns a message about what to install before the operator can run, or an empty string."""
    if operator == BOTH:
        return "; ".join(filter(None, map(check_installed, OPERATORS)))
    missing = [name for name in OPERATORS[operator].required_modules if find_spec(name) is None]
    if not missing:
        return ""
    return f"the {operator} operator needs {', '.join(missing)}. To install it, run `{install_command(operator)}`"
