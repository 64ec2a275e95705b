"""Writes copies of the Go operator's chart and kustomization, with its CRDs, into a folder."""

from __future__ import annotations

import shutil
from copy import deepcopy
from pathlib import Path

import yaml

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from tests.e2e.loose_schemas import remove_checks
from tests.support.kinds import GO_OPERATOR_KINDS
from tests.support.types import Object

HERE = Path(__file__).parent
GO_CHART = "arubacloud/arubacloud-resource-operator"
"""The name that its users type. Helm prefers a folder of this name to a repository."""
CRD_CHART = "arubacloud-resource-operator-crd"
GO_STATUS_FIELDS = {"phase", "message", "resourceID", "observedGeneration", "phaseStartTime", "conditions"}


def write_go_chart(folder: Path) -> None:
    """Writes the Go operator's chart. The CRDs are templates of a subchart without a resource policy."""
    shutil.copytree(HERE / "chart", folder / GO_CHART)
    inner = folder / GO_CHART / "charts" / CRD_CHART
    _write_crd_chart(inner)
    shutil.copytree(inner, folder / "arubacloud" / CRD_CHART)


def write_go_kustomization(folder: Path) -> None:
    """Writes the folder `gooperator` with its kustomization. The caller adds `config.env` and `secrets.env`."""
    shutil.copytree(HERE / "kustomize", folder / "gooperator")
    (folder / "gooperator" / "crds.yaml").write_text(yaml.safe_dump_all(_go_crds()))


def _write_crd_chart(folder: Path) -> None:
    (folder / "templates").mkdir(parents=True)
    (folder / "Chart.yaml").write_text(yaml.safe_dump({"apiVersion": "v2", "name": CRD_CHART, "version": "1.1.2"}))
    for crd in _go_crds():
        crd["metadata"]["labels"] = {"helm.sh/chart": f"{CRD_CHART}-1.1.2", "app.kubernetes.io/managed-by": "Helm"}
        (folder / "templates" / f"{crd['spec']['names']['singular']}-crd.yaml").write_text(yaml.safe_dump(crd))


def _go_crds() -> list[Object]:
    """Returns this operator's CRDs, reduced to what the Go operator's have: no rules, and fewer fields and columns."""
    return [_loosened(deepcopy(crd)) for crd in crds(discover()) if crd["spec"]["names"]["kind"] in GO_OPERATOR_KINDS]


def _loosened(crd: Object) -> Object:
    crd["spec"]["names"].pop("categories")
    crd["metadata"]["annotations"] = {"controller-gen.kubebuilder.io/version": "v0.18.0"}
    (version,) = crd["spec"]["versions"]
    columns = {"Phase", "Resource ID", "Message", "Age"}
    version["additionalPrinterColumns"] = [c for c in version["additionalPrinterColumns"] if c["name"] in columns]
    schema = version["schema"]["openAPIV3Schema"]
    remove_checks(schema)
    for name in ("apiVersion", "kind", "spec", "status"):
        schema["properties"][name]["description"] = f"{name} in its own words."
    status = schema["properties"]["status"]["properties"]
    for name in set(status) - GO_STATUS_FIELDS:
        if not name.endswith(("ID", "IDs")):
            del status[name]
    return crd
