from __future__ import annotations

KUBECTL_AS_OPERATOR = "kubectl --as system:serviceaccount:aruba-system:aruba-cloud-operator-hooks"
UPGRADE = "helm upgrade aruba ./helm/aruba-cloud-operator -n aruba-system --reuse-values"
DISABLE_DATABASES = f"{UPGRADE} --set enableGroups.databases=false"
