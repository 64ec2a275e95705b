# Written by `python -m tools.overlays --write` from the chart: do not edit.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - operator.yaml
