"""Sample objects. Each sample of a Component uses the Blueprint of the same size.

The full ones have all fields, except for `digest`: it would be wrong after each change of the Blueprint.
"""

from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.component.model.names import API_VERSION


def _sample(kind: str, spec: dict[str, Any]) -> Raw:
    metadata = {"name": f"{kind.lower()}-sample", "namespace": "default"}
    return {"apiVersion": API_VERSION, "kind": kind, "metadata": metadata, "spec": spec}


_GREETING = """\
apiVersion: v1
kind: ConfigMap
metadata:
  name: greeting
data:
  text: hello
"""
_SHOP = """\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: web
          image: nginx
"""
_PATCH = """\
- op: replace
  path: /data/text
  value: welcome
"""

BLUEPRINTS = {
    "minimal": _sample("Blueprint", {"files": {"greeting.yaml": _GREETING}}),
    "full": _sample(
        "Blueprint",
        {
            "files": {"shop/greeting.yaml": _GREETING, "shop/web.yaml": _SHOP, "shop/production.yaml": "replicas: 3\n"},
            "binaryFiles": {"shop/icon.gif": "R0lGODlhAQABAAAAADs="},
        },
    ),
}
COMPONENTS = {
    "minimal": _sample("Component", {"sourceRef": {"blueprint": {"name": "blueprint-sample"}}}),
    "full": _sample(
        "Component",
        {
            "sourceRef": {"blueprint": {"name": "blueprint-sample", "namespace": "default"}},
            "path": "shop",
            "revision": "generation:1",
            "sticky": True,
            "wait": True,
            "namespace": "shop",
            "name": "shop",
            "values": {"replicas": 2},
            "valuesFiles": ["production.yaml"],
            "valuesFrom": [
                {"kind": "ConfigMap", "name": "shop-settings"},
                {"name": "shop-values", "key": "values.yaml"},
            ],
            "decryption": {"provider": "sops", "secretRef": {"name": "shop-keys"}},
            "postBuild": {
                "substitute": {"region": "it"},
                "substituteFrom": [{"name": "shop-variables", "items": [{"key": "host", "as": "MAIL_HOST"}]}],
                "patches": [{"patch": _PATCH, "target": {"kind": "ConfigMap", "name": "greeting"}}],
                "images": [{"name": "nginx", "newTag": "1.29"}],
            },
            "dependencies": [{"name": "database", "namespace": "default"}],
            "serviceAccountName": "shop-installer",
            "kubeConfig": {"secretRef": {"name": "shop-cluster", "key": "value"}, "clusterGoesWithSecret": False},
            "adoptionPolicy": "IfUnowned",
            "updatePolicy": "SsaOverride",
            "deletePolicy": "Orphan",
            "missingNamespacesPolicy": "Create",
            "requeueInterval": "10m",
            "retryInterval": "1m",
            "retries": {"install": 3, "upgrade": 1},
            "timeout": "5m",
            "profile": "recommended-v1",
            "rollback": {"history": 3, "retries": 1, "automatic": True},
            "release": {
                "approval": True,
                "windows": [{"schedule": "0 22 * * MON-THU", "duration": "4h", "timeZone": "Europe/Rome"}],
            },
            "ignoreFields": [{"kind": "Deployment", "paths": ["/spec/replicas"]}],
            "healthCheckExprs": [{"apiVersion": "example.com/v1", "kind": "Pool", "current": "status.phase == 'Up'"}],
            "bundledHealthChecks": True,
            "argoOrder": False,
            "reapplyInterval": "60m",
            "suspend": False,
            "skipHooks": False,
            "skipCrds": False,
            "skipTemplates": False,
            "runTests": False,
            "additionalManagedTypes": [{"group": "*.example.com", "kind": "*"}],
        },
    ),
}
