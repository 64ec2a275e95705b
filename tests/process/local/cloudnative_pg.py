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
CLUSTER = """
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: shop
  annotations: {component-operator.cs.sap.com/delete-policy: orphan}
spec:
  instances: 1
  storage: {size: 1Gi}
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata: {name: orders}
spec: {cluster: {name: shop}, name: orders, owner: app, databaseReclaimPolicy: delete}
"""
UPGRADE = """
sed -i.bak 's/instances: 1/instances: 2/; s/1Gi/2Gi/' postgres/shop.yaml
kubectl component deploy postgres ./postgres
kubectl annotate clusters.postgresql.cnpg.io shop cnpg.io/reconcilePodSpec=disabled
"""
GET_CLUSTER = r"""kubectl get clusters.postgresql.cnpg.io shop \
  -o jsonpath='{.spec.instances} {.spec.storage.size} {.metadata.annotations.cnpg\.io/reconcilePodSpec}'
"""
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

    # A rollback restores the number of instances. It keeps the larger volume, and the annotation that was set by hand.
    reader.follow(Step(section="", text=CLUSTER, file="postgres/shop.yaml"))
    reader.run("kubectl component deploy postgres ./postgres")
    reader.run(UPGRADE)
    assert "spec.storage.size" in reader.run("kubectl component rollback postgres --dry-run")
    reader.run("kubectl component rollback postgres")
    assert reader.run(GET_CLUSTER) == "1 2Gi disabled"

    # The Database is kept, because it is the content of a kept Cluster.
    reader.run("kubectl component remove postgres")
    assert "orders" in reader.run("kubectl get databases.postgresql.cnpg.io -o name")
    reader.run("kubectl delete -f postgres/")

    # A kept Pooler keeps the Cluster that it uses, and so its Database. A ScheduledBackup is not the Cluster's data.
    reader.follow(Step(section="", text=DEPENDENTS, file="postgres/users.yaml"))
    # A Component named `again`, without the orphan policy.
    reader.run("sed -i.bak /orphan/d postgres/shop.yaml; kubectl component deploy again postgres")
    reader.run("kubectl component remove again")
    remaining = reader.run(f"kubectl get {PLURALS} -o name").split()
    assert {name.partition(".")[0] for name in remaining} == {"cluster", "database", "pooler"}
