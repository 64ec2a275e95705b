"""Compares the fields that `import --flux` knows with Flux's CRDs, and what its Components render with `flux build`."""

from __future__ import annotations

import json
from collections.abc import Iterator

import pytest
import yaml

from comparisons.flux_imports import EQUAL, Comparison  # imports a repository, and compares each Kustomization
from hooks.component.importing.fields import FIELDS
from tests.e2e.flux.definitions import newest_definition
from tests.support.component.flux_objects import flux_object
from tests.support.component.user import config_map

NEWER_FIELDS = ("buildMetadata", "ignore", "postBuild.substituteStrategy")
NEWER_FIELDS += ("postRenderStrategy", "upgrade.chartNameChangeStrategy", "valuesFrom.literal")
NEWER_FIELDS += ("chart.kind", "chart.spec.verify.matchOIDCIdentity", "chart.spec.verify.trustedRootSecretRef")
NEWER_FIELDS += tuple(
    f"chart.spec.{name}"
    for name in """url ref layerSelector provider serviceAccountName secretRef certSecretRef proxySecretRef insecure
    ignore timeout suspend""".split()
)
"""Fields of Flux 2.9 and 2.10, which the pinned `flux` does not have."""
DNS_SERVICE = """
apiVersion: v1
kind: Service
metadata: {name: dns, namespace: elsewhere, labels: {team: old}}
spec: {ports: [{name: tcp, port: 53}, {name: udp, port: 53, protocol: UDP}]}
"""


def is_newer(path: str) -> bool:
    return any(f"{path}.".startswith(f"{field}.") for field in NEWER_FIELDS)


def leaf_paths(schema: dict, path: str = "") -> Iterator[str]:
    """Yields the path of each field of a schema that has no fields of its own."""
    schema = schema.get("items", schema)
    for name, field in schema.get("properties", {}).items():
        yield from leaf_paths(field, f"{path}.{name}")
    if "properties" not in schema:
        yield path[1:]


@pytest.mark.parametrize("kind", FIELDS, ids=lambda kind: kind.kind)
def test_each_field_of_the_crd_has_one_row(kind) -> None:  # a row of FIELDS says how `import` treats some fields
    crd, is_pinned = newest_definition(kind.kind)
    specs = (version["schema"]["openAPIV3Schema"]["properties"]["spec"] for version in crd["spec"]["versions"])
    listed = sorted(path for row in FIELDS[kind] for path in row.paths if not (is_pinned and is_newer(path)))
    assert listed == sorted({path for spec in specs for path in leaf_paths(spec)})


@pytest.mark.real_time
async def test_nested_kustomizations_render_what_flux_builds(tmp_path) -> None:
    source = {"kind": "GitRepository", "name": "flux-system", "namespace": "flux-system"}
    add_labels = {"op": "add", "path": "/spec/commonMetadata", "value": {"labels": {"team": "shop"}}}
    patches = [{"target": {"kind": "Kustomization"}, "patch": json.dumps([add_labels])}]
    settings = {"targetNamespace": "shop", "components": ["../parts/backup"], "postBuild": {"substitute": {"APP": "a"}}}
    files = {
        "cluster/apps.yaml": flux_object("Kustomization", "apps", "flux-system", path="apps", patches=patches),
        "apps/shop.yaml": flux_object("Kustomization", "shop", "shop", path="./shop", **settings),
        "shop/dns.yaml": DNS_SERVICE,
        "parts/backup/kustomization.yaml": "{apiVersion: kustomize.config.k8s.io/v1alpha1, kind: Component, "
        "resources: [backup.yaml], nameSuffix: -a}",
        "parts/backup/backup.yaml": config_map("backup", text="of ${APP}"),
    }
    for name, content in files.items():
        (path := tmp_path / "repository" / name).parent.mkdir(parents=True, exist_ok=True)
        with_source = isinstance(content, dict) and content | {"spec": content["spec"] | {"sourceRef": source}}
        path.write_text(yaml.safe_dump(with_source) if with_source else content)
    results = await Comparison(tmp_path / "repository", "cluster", tmp_path).run()
    assert list(results.values()) == [(EQUAL, "")] * 2  # the verdict and its details, for `apps` and `shop`
