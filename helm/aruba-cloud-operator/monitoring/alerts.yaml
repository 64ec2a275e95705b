# Rules for Prometheus; docs/operate/monitor.md explains them. The metrics aruba_object_* come from kube-state-metrics.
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
            To find the cause, run: kubectl aruba why {{ $labels.customresource_kind | toLower }}/{{ $labels.name }}
            --namespace {{ $labels.namespace }}
          runbook_url: docs/troubleshooting.md#an-object-is-not-ready
      - alert: ArubaObjectStuck
        expr: >-
          (max by (customresource_kind, namespace, name) (aruba_object_ready) == 0
          or max by (customresource_kind, namespace, name) (aruba_schedule_last_run_failed) == 1)
          unless on (customresource_kind, namespace, name) aruba_object_phase{phase="Failed"} == 1
          unless on (customresource_kind, namespace, name) aruba_object_suspended == 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.customresource_kind }} {{ $labels.namespace }}/{{ $labels.name }} has not been Ready for an hour,
            its deletion hangs, or its last backup has failed.
          description: *why
          runbook_url: docs/troubleshooting.md#an-object-is-not-ready
      - alert: ArubaOperatorNotWorking
        # Metacontroller syncs every object at least every 30 minutes.
        expr: >-
          count(aruba_object_phase) > 0
          unless sum(rate(aruba_hook_duration_seconds_count{outcome="ok"}[30m])) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: The Aruba operator is not reconciling cloud objects, so their status may be out of date.
          description: >-
            The operator is down, Metacontroller does not call it, or Prometheus cannot read its metrics.
            To find the cause, run: aruba-hooks doctor
          runbook_url: docs/troubleshooting.md#the-operator-is-down
      - alert: ArubaBackupOverdue
        # The time is in the status, so this also fires while the operator is down. A renamed schedule reports 0.
        expr: max by (namespace, name) (aruba_schedule_overdue_timestamp_seconds > 0) < time()
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: The last complete copy of BackupSchedule {{ $labels.namespace }}/{{ $labels.name }} is too old.
          description: >-
            To find the cause, run: kubectl aruba why backupschedule/{{ $labels.name }}
            --namespace {{ $labels.namespace }}
          runbook_url: docs/troubleshooting.md#a-backup-is-overdue
      - alert: ArubaVPNTunnelDown
        expr: >-
          max by (customresource_kind, namespace, name) (aruba_vpn_connection_state{state="Down"}) == 1
          unless on (customresource_kind, namespace, name) aruba_object_suspended == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: VPNTunnel {{ $labels.namespace }}/{{ $labels.name }} has been down for 15 minutes.
          description: *why
          runbook_url: docs/troubleshooting.md#a-tunnel-is-down-or-a-job-has-failed
      - alert: ArubaScheduledJobFailed
        expr: >-
          max by (customresource_kind, namespace, name) (aruba_job_last_result{state="Failed"}) == 1
          unless on (customresource_kind, namespace, name) aruba_object_suspended == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The last run of ScheduledJob {{ $labels.namespace }}/{{ $labels.name }} has failed.
          description: *why
          runbook_url: docs/troubleshooting.md#a-tunnel-is-down-or-a-job-has-failed
      - alert: ArubaCredentialsFailing
        # There is one alert for each tenant whose own key fails. Other failures concern all tenants, and name none.
        # An idle object tries again every five minutes. A longer window would page for a short fault that is over.
        expr: >-
          sum by (tenant, outcome) (rate(aruba_tenant_key_failures_total[6m])) > 0
          or on (outcome) sum by (outcome) (rate(aruba_credentials_total{outcome!~"ok|found"}[6m])) > 0
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ if eq $labels.outcome "login-refused" }}Vault refuses the login of the Aruba operator
            {{- else if eq $labels.outcome "unreachable" }}The Aruba operator cannot reach Vault or Aruba's login service
            {{- else if $labels.tenant }}The Aruba operator cannot log in with the API key of tenant {{ $labels.tenant }}
            {{- else }}The Aruba operator cannot log in with at least one API key{{ end }}
            ({{ $labels.outcome }}).
          description: >-
            The messages of the affected objects have the cause.
            To see them, run: kubectl get aruba --all-namespaces -o wide
          runbook_url: docs/troubleshooting.md#credentials-are-refused
      - alert: ArubaCloudFailing
        # The status 0 means that there was no response. The operator works without the two excluded reads.
        expr: >-
          sum(rate(aruba_cloud_requests_total{status=~"0|429|5..",collection!~"connectionState|executions"}[10m]))
          / sum(rate(aruba_cloud_requests_total{collection!~"connectionState|executions"}[10m])) > 0.25
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: More than a quarter of the requests to Aruba Cloud are failing.
          description: >-
            The operator keeps retrying. If the dashboard shows the status 429, lower the setting rate-limit.
            If it shows the status 0, check the network and the proxy.
          runbook_url: docs/troubleshooting.md#requests-to-the-cloud-fail
