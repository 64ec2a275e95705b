"""Generates all files that depend on the kinds. Called by `hooks.cli.commands.generate`."""

from collections.abc import Collection

from hooks.aruba.kinds import discover
from hooks.aruba.manifests.access import access_objects
from hooks.aruba.manifests.chart import FOLDER, TEMPLATES, chart_files
from hooks.aruba.manifests.crd import crds, describe_kind
from hooks.aruba.manifests.descriptions import descriptions_file
from hooks.aruba.manifests.groups import group_files
from hooks.aruba.manifests.needs_page import needs_page
from hooks.aruba.manifests.pages import kind_pages
from hooks.aruba.manifests.samples import stack_samples
from hooks.aruba.manifests.text import BANNER
from hooks.aruba.names import BASE_URL, operator_names
from hooks.common.kube_types.objects import Raw
from hooks.manifests import OperatorNames, metacontroller_rbac, webhooks_rbac
from hooks.manifests.files import OperatorManifests, OutputFolders, operator_files, sample_files

_FOLDERS = OutputFolders("crds", "metacontroller", "docs/reference/kinds", "docs/reference/samples")
FOLDERS = (*_FOLDERS, FOLDER, TEMPLATES)
"""Folders that contain only generated files."""
OVERLAYS = f"{_FOLDERS.metacontroller}/overlays"
"""An exception in these folders: tools/overlays.py generates its files from the chart."""


def names(base_url: str = BASE_URL, groups: Collection[str] = ()) -> OperatorNames:
    """Returns the names of an installation that serves these groups of kinds at this URL."""
    return operator_names(discover(groups), base_url)


def all_crds() -> list[Raw]:
    """Returns the CRDs of all kinds, with those of the optional groups."""
    return crds(discover())


def generate_files() -> dict[str, str]:
    """Returns the text of each file by its path in the repository."""
    catalog = discover()
    installed = names()
    operator = OperatorManifests(
        installed,
        [describe_kind(kind)._replace(samples={}) for kind in catalog.only(())],
        webhooks_rbac(installed),
        metacontroller_rbac(installed),
        access_objects(),
        kind_pages(catalog),
        "Aruba Cloud operator",
    )
    with_samples = [describe_kind(kind)._replace(samples=stack_samples(catalog, kind)) for kind in catalog]
    files = operator_files(BANNER, _FOLDERS, operator) | sample_files(BANNER, _FOLDERS, with_samples)
    return files | group_files(_FOLDERS, catalog) | chart_files(catalog) | needs_page() | descriptions_file(catalog)
