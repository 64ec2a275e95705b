"""Follows the guide about another operator's kinds, without that operator.

`CLOUDNATIVE_PG_CRDS` names a folder with the real CRDs of CloudNativePG. Without it, the CRDs have the same names and
accept any spec.
"""

from __future__ import annotations

import os

from tests.process.local.reader import GuideReader
from tests.support.component.user import crd_manifest
from tests.support.pages import Step

PAGE = "docs/reference/component-operator/kind-descriptions.md"
DEPENDENTS = """
apiVersion: postgresql.cnpg.io/v1
kind: Pooler
metadata: {name: shop, annotations: {helm.sh/resource-policy: keep}}
spec: {cluster: {name: shop}, pgbouncer: {}}
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata: {name: shop}
spec: {cluster: {name: shop}, schedule: 0 0 0 * * *}
"""
GROUP, KINDS = "postgresql.cnpg.io", ("Cluster", "Database", "Pooler", "ScheduledBackup")
PLURALS = ",".join(f"{kind.lower()}s.{GROUP}" for kind in KINDS)


def follow_guide(reader: GuideReader) -> None:
    if not (crds := os.environ.get("CLOUDNATIVE_PG_CRDS")):
        crds = "crds.yaml"
        reader.follow(Step(section="", text="---\n".join(crd_manifest(GROUP, kind) for kind in KINDS), file=crds))
    reader.run(f"kubectl create -f {crds}; kubectl wait --for=condition=Established -f {crds}")
    reader.follow_page(PAGE)

    # A kept Pooler keeps the Cluster that it uses, and so its Database. A ScheduledBackup is not the Cluster's data.
    reader.follow(Step(section="", text=DEPENDENTS, file="postgres/users.yaml"))
    # A Component named `again`, without the guide's orphan policy.
    reader.run("sed -i.bak /orphan/d postgres/shop.yaml; kubectl component deploy again postgres")
    reader.run("kubectl component remove again")
    remaining = reader.run(f"kubectl get {PLURALS} -o name").split()
    assert {name.partition(".")[0] for name in remaining} == {"cluster", "database", "pooler"}
