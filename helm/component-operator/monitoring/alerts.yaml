# Rules for Prometheus. Scrape with `honor_labels: true` (`honorLabels` in a ServiceMonitor), so that the label
# `namespace` is that of the Component. Every replica reports all Components, so the rules use max.
groups:
  - name: component-operator
    rules:
      - alert: ComponentFailing
        expr: max by (namespace, name) (component_operator_runtime_component_state{state="Error"}) == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Component {{ $labels.namespace }}/{{ $labels.name }} has been in the state Error for 15 minutes.
          description: &why >-
            To find the cause, run: kubectl component why {{ $labels.name }} --namespace {{ $labels.namespace }}
          runbook_url: docs/troubleshooting.md#a-component-is-not-ready
      - alert: ComponentStuck
        expr: >-
          max by (namespace, name) (component_operator_runtime_component_state{state="Ready"}) == 0
          unless on (namespace, name) component_suspended == 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: >-
            Component {{ $labels.namespace }}/{{ $labels.name }} has not been Ready for an hour, or its deletion hangs.
          description: *why
          runbook_url: docs/troubleshooting.md#a-rollout-is-stuck
      - alert: ComponentAwaitsConfirmation
        expr: max by (namespace, name) (component_unconfirmed) > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: >-
            Component {{ $labels.namespace }}/{{ $labels.name }} has waited for an hour to delete data, for a
            confirmation or for another Component. The data is kept, and is still billed.
          description: >-
            The Component's message says what it waits for.
            To see the data and to answer, run: kubectl component confirm {{ $labels.name }} --namespace
            {{ $labels.namespace }}
          runbook_url: docs/troubleshooting.md#a-deletion-hangs
      - alert: ComponentSourceStale
        expr: max by (namespace, name) (component_source_stale) == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            The source of Component {{ $labels.namespace }}/{{ $labels.name }} has been failing for 15 minutes, so new
            versions are not deployed.
          description: *why
          runbook_url: docs/troubleshooting.md#new-commits-are-not-deployed
      - alert: ComponentOperatorNotWorking
        expr: >-
          absent(component_listing_success == 1)
          or (sum(rate(component_operator_runtime_reconcile_total[15m])) == 0
          and count(component_operator_runtime_component_state) > 0)
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: The Component operator is not reconciling Components, so their status may be out of date.
          description: >-
            The operator is down or cannot read Components, Metacontroller does not call it, or Prometheus cannot read
            its metrics. To find the cause, run: kubectl component doctor
          runbook_url: docs/troubleshooting.md#the-operator-is-down
