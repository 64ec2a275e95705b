"""The manifests that several tests of local mode apply."""

from __future__ import annotations

from tests.support.pages import REPO_ROOT

PROJECT = """
apiVersion: arubacloud.com/v1alpha1
kind: Project
metadata: {name: shop, namespace: default}
spec: {tenant: t-100}
"""
VPC = """
apiVersion: arubacloud.com/v1alpha1
kind: VPC
metadata: {name: net-a, namespace: default}
spec: {tenant: t-100, region: ITBG-Bergamo, projectReference: {name: shop, namespace: default}}
"""
METACONTROLLER_CRDS = (REPO_ROOT / "helm/aruba-cloud-operator/charts/metacontroller/crds/kinds.yaml").read_text()
