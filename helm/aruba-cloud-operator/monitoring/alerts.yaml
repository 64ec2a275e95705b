# Rules for Prometheus; docs/how-to/operate.md explains them. The metrics aruba_object_* come from kube-state-metrics.
groups:
  - name: aruba-cloud-operator
    rules:
      - alert: ArubaObjectFailed
        expr: max by (customresource_kind, namespace, name) (aruba_object_phase{phase="Failed"}) == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.customresource_kind }} {{ $labels.namespace }}/{{ $labels.name }} has been Failed for 15 minutes.
          description: &why >-
            Find the cause: kubectl aruba why {{ $labels.customresource_kind | toLower }}/{{ $labels.name }}
            --namespace {{ $labels.namespace }}
      - alert: ArubaObjectStuck
        expr: >-
          max by (customresource_kind, namespace, name) (aruba_object_ready) == 0
          unless on (customresource_kind, namespace, name) aruba_object_phase{phase="Failed"} == 1
          unless on (customresource_kind, namespace, name) aruba_object_suspended == 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.customresource_kind }} {{ $labels.namespace }}/{{ $labels.name }} is neither Ready nor deleted
            after one hour.
          description: *why
      - alert: ArubaOperatorNotWorking
        # Metacontroller syncs every object at least every 30 minutes.
        expr: >-
          count(aruba_object_phase) > 0
          unless sum(rate(aruba_hook_duration_seconds_count{outcome="ok"}[30m])) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: Nothing reconciles the objects, so their phases may be out of date.
          description: >-
            No replica of the webhooks runs, Metacontroller does not call them, or Prometheus cannot read their metrics.
            Run: aruba-hooks doctor
      - alert: ArubaCredentialsFailing
        expr: sum by (outcome) (rate(aruba_credentials_total{outcome!~"ok|found"}[10m])) > 0
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: The operator cannot get a token for at least one API key ({{ $labels.outcome }}).
          description: "A key may have expired, or Vault does not provide it. Run: aruba-hooks doctor"
      - alert: ArubaCloudFailing
        # The status 0 means that there was no response.
        expr: >-
          sum(rate(aruba_cloud_requests_total{status=~"0|429|5.."}[10m]))
          / sum(rate(aruba_cloud_requests_total[10m])) > 0.25
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: More than a quarter of the requests to Aruba Cloud fail.
          description: >-
            The operator retries. For the status 429, lower the setting rate-limit. For 0, check the network and the proxy.
