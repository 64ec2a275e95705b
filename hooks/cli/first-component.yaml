# A Blueprint with two manifests, and a Component that applies them.
apiVersion: core.cs.sap.com/v1alpha1
kind: Blueprint
metadata:
  name: hello
  namespace: default
spec:
  files:
    config.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: hello
        annotations:
          component-operator.cs.sap.com/apply-order: "-1"
      data:
        greeting: hello
    web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: hello
        annotations:
          simulated/ready-after: 3s   # only local mode reads this
      spec:
        selector:
          matchLabels: {app: hello}
        template:
          metadata:
            labels: {app: hello}
          spec:
            containers:
              - name: web
                image: nginx
                envFrom:
                  - configMapRef: {name: hello}
---
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata:
  name: hello
  namespace: default
spec:
  sourceRef:
    blueprint: {name: hello}
