"""The page from-sap.md lists exactly the fields and annotations that this operator adds to those of SAP's."""

from __future__ import annotations

import re

import pytest

from hooks.component.manifests import crds
from hooks.component.model import names
from tests.manifests.objects import schema_of
from tests.support.pages import REPO_ROOT

SAP_FIELDS = {
    "A Component's `spec`": """
        additionalManagedTypes adoptionPolicy decryption deletePolicy dependencies digest kubeConfig
        missingNamespacesPolicy name namespace path postBuild reapplyInterval requeueInterval retryInterval revision
        serviceAccountName sourceRef sticky suspend timeout updatePolicy values valuesFrom
    """,
    "`spec.additionalManagedTypes`": "group kind",
    "`spec.decryption`": "provider secretRef",
    "`spec.dependencies`": "name namespace",
    "`spec.kubeConfig`": "secretRef",
    "`spec.postBuild`": "images patches substitute substituteFrom",
    "`spec.postBuild.substituteFrom`": "items name",
    "`spec.sourceRef`": "blueprint fluxBucket fluxGitRepository fluxHelmChart fluxOciRepository httpRepository",
    "`spec.valuesFrom`": "key name",
    "A Blueprint's `spec`": "files",
}
"""The fields of SAP's operator 0.1.78. Each key is the first cell of a row that the page has or would need."""
SAP_ANNOTATIONS = """
    adoption-policy apply-order delete-order delete-policy disable-events disableSubstitution purge-order
    reapply-interval reconcile-policy status-hint update-policy
"""
SPECS = {crd["spec"]["names"]["kind"]: schema_of(crd)["properties"]["spec"] for crd in crds()}


def listed_names(place: str) -> set[str]:
    """Returns the names in the page's row for this place, or none if there is no such row."""
    page = (REPO_ROOT / "docs/apps/from-sap.md").read_text()
    section = page.partition("## Features that SAP's operator lacks")[2]
    cell = section.partition(f"\n| {place} |")[2].partition("\n")[0]
    return set(re.findall(r"`(.+?)`", cell))


def advice_for(place: str) -> str:
    return f"""Update the row "{place}" under "Features that SAP's operator lacks" in from-sap.md"""


@pytest.mark.parametrize("place", SAP_FIELDS)
def test_the_page_lists_the_added_fields(place: str) -> None:
    schema = SPECS["Blueprint" if "Blueprint" in place else "Component"]
    for field in place.strip("`").split(".")[1:]:
        schema = schema["properties"][field]
        schema = schema.get("items", schema)
    ours, theirs = set(schema["properties"]), set(SAP_FIELDS[place].split())
    assert theirs <= ours
    assert listed_names(place) == ours - theirs, advice_for(place)


def test_the_page_lists_the_added_annotations() -> None:
    """The reference says which annotations the operator writes itself. Users set all others."""
    reference = (REPO_ROOT / "docs/reference/component-operator/annotations.md").read_text()
    written_by_operator = reference.partition("## Written by the operator")[2].partition("\n## ")[0]
    ours = {value.partition(names.PREFIX)[2] for value in vars(names).values() if isinstance(value, str)}
    ours -= {"", "result"}  # "" stands for constants without the prefix, and "result" is a finalizer
    set_by_users = {name for name in ours if f"`{name}`" not in written_by_operator}
    assert listed_names("Annotations") == set_by_users - set(SAP_ANNOTATIONS.split()), advice_for("Annotations")
