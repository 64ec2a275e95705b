"""Follows the guide about another operator's kinds, with the real CRDs of CloudNativePG but without its operator."""

from __future__ import annotations

from tests.process.local.conftest import Newcomer
from tests.support.pages import Step
from tests.support.shared import shared

PAGE = "docs/apps/describe-kind.md"
USERS = """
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
KINDS = ",".join(f"{kind}.postgresql.cnpg.io" for kind in ("clusters", "databases", "poolers", "scheduledbackups"))


def follow_guide(reader: Newcomer) -> None:
    crds = shared("cloudnative-pg")
    reader.run(f"kubectl create -f {crds}; kubectl wait --for=condition=Established -f {crds}")
    reader.walk(PAGE)

    # A kept Pooler keeps the Cluster that it uses, and so its Database. A ScheduledBackup is not the Cluster's data.
    reader.follow(Step("", USERS, "postgres/users.yaml"))
    reader.run("sed -i /orphan/d postgres/shop.yaml; kubectl component deploy again postgres")
    reader.run("kubectl component remove again")
    left = reader.run(f"kubectl get {KINDS} -o name").split()
    assert {name.partition(".")[0] for name in left} == {"cluster", "database", "pooler"}
