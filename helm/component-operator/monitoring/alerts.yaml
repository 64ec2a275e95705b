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
          description: >-
            Retries do not help. Its message says what to change:
            kubectl describe component {{ $labels.name }} --namespace {{ $labels.namespace }}
      - alert: ComponentStuck
        expr: >-
          max by (namespace, name) (component_operator_runtime_component_state{state="Ready"}) == 0
          unless on (namespace, name) component_suspended == 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: Component {{ $labels.namespace }}/{{ $labels.name }} is neither Ready nor deleted after one hour.
          description: >-
            It may wait for a source, a Secret, another Component or a finalizer. Its message says for what:
            kubectl describe component {{ $labels.name }} --namespace {{ $labels.namespace }}
      - alert: ComponentOperatorNotWorking
        expr: >-
          absent(component_listing_success == 1)
          or (sum(rate(component_operator_runtime_reconcile_total[15m])) == 0
          and count(component_operator_runtime_component_state) > 0)
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: Nothing reconciles the Components, so their states may be out of date.
          description: >-
            No replica of the hooks runs and can read Components, or Metacontroller does not call them.
            Run: kubectl component doctor
