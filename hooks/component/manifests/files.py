"""Generates all files that depend on the models of the API. Called by `hooks.cli.commands.generate`."""

from hooks.component.manifests import chart, flux_policy
from hooks.component.manifests.access import access_objects
from hooks.component.manifests.kinds import served_kinds
from hooks.component.manifests.pages import generate_pages
from hooks.component.manifests.rbac import metacontroller_watch_rbac, operator_rbac
from hooks.component.names import operator_names
from hooks.manifests.files import OperatorManifests, OutputFolders, operator_files
from hooks.manifests.yaml_writer import banner

BANNER = banner("hooks/component/model")
_FOLDERS = OutputFolders(
    "component-operator/crds",
    "component-operator/metacontroller",
    "docs/reference/component-operator/kinds",
    "docs/reference/component-operator/samples",
)
FOLDERS = (*_FOLDERS, *chart.FOLDERS, flux_policy.FOLDER)


def generate_files() -> dict[str, str]:
    """Returns the text of each file by its path in the repository."""
    names, kinds = operator_names(), served_kinds()
    rbac = operator_rbac(names)
    watch_rbac = metacontroller_watch_rbac(names)
    pages = generate_pages(BANNER, kinds)
    operator = OperatorManifests(names, kinds, rbac, watch_rbac, access_objects(), pages, "Component operator")
    return operator_files(BANNER, _FOLDERS, operator) | chart.generate_files() | flux_policy.generate_files()
