# Prometheus alerts for the jobs vestibule-node, vestibule-gateway and vestibule-relay. Clusters that share a Prometheus
# need different `namespace` labels. Each runbook_url is relative to the root of the source tree.
# The tests are in deploy/monitoring/alerts.test.yml.
groups:
  - name: vestibule-availability
    rules:
      # The minimum ignores a node that is cut off from a working majority. The last clause covers the loss of all nodes,
      # which leaves none to report it.
      - alert: VestibuleQuorumLost
        expr: |-
          min by (namespace) (vestibule_node_groups_without_quorum) > 0
          or count by (namespace) (max by (namespace, group) (vestibule_node_group_leader) == 0)
          or (
            max by (namespace) (max_over_time(up{job="vestibule-node"}[1d]))
            unless max by (namespace) (up{job="vestibule-node"} == 1)
          )
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Groups have no quorum or no leader, so their shows cannot sell.
          runbook_url: docs/operations/messages.md#sales-have-stopped-quorum-lost
      - alert: VestibuleGroupsUnderReplicated
        expr: sum by (namespace) (vestibule_node_groups_under_replicated) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Groups lack a replica. Another failure may stop their sales.
          runbook_url: docs/operations/messages.md#a-node-is-unreachable-or-does-not-join
      - alert: VestibuleGatewayCutOff
        expr: |
          min by (namespace, instance) (vestibule_gateway_node_unreached) == 1
            and on (namespace) min by (namespace) (vestibule_gateway_node_unreached) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The gateway {{ $labels.instance }} reaches no node, although other gateways do.
          runbook_url: docs/operations/proxy.md#the-health-check
      - alert: VestibuleProcessDown
        expr: up{job=~"vestibule-(node|gateway|relay)"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A process does not answer Prometheus.
          runbook_url: docs/operations/messages.md#a-process-is-down
      # Looking back a day covers targets that have left service discovery.
      - alert: VestibuleNoGateway
        expr: |-
          max by (namespace) (max_over_time(up{job="vestibule-gateway"}[1d]))
          unless max by (namespace) (up{job="vestibule-gateway"} == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No gateway is running, so buyers cannot reach the shop.
          runbook_url: docs/operations/messages.md#a-process-is-down
      - alert: VestibuleNoRelay
        expr: |-
          max by (namespace) (max_over_time(up{job="vestibule-relay"}[1d]))
          unless max by (namespace) (up{job="vestibule-relay"} == 1)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: No relay is running, so tickets are not emailed.
          runbook_url: docs/operations/messages.md#a-process-is-down
      - alert: VestibuleRequestsFailing
        expr: |-
          sum by (namespace) (rate(vestibule_gateway_requests_total{status=~"5..", route!~"/health/.*"}[5m]))
          / sum by (namespace) (rate(vestibule_gateway_requests_total{route!~"/health/.*|/metrics"}[5m])) > 0.05
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: More than 5% of requests fail.
          runbook_url: docs/operations/messages.md#requests-fail-with-5xx
  - name: vestibule-resources
    rules:
      - alert: VestibuleDiskSpaceLow
        expr: |-
          vestibule_node_disk_free_bytes < 10 * 2^30
          and vestibule_node_disk_free_bytes / vestibule_node_disk_size_bytes < 0.15
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A node's disk has less than 15% and less than 10 GiB free.
          runbook_url: docs/operations/messages.md#a-disk-is-full-or-damaged
      - alert: VestibuleDiskUnwritable
        expr: vestibule_node_disk_full + vestibule_node_log_out_of_room + vestibule_node_checkpoints_out > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A node cannot write its log or its checkpoints.
          runbook_url: docs/operations/messages.md#a-disk-is-full-or-damaged
      - alert: VestibuleDiskHung
        expr: vestibule_node_disk_hung == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: A node's disk has stopped completing writes.
          runbook_url: docs/operations/messages.md#a-disk-is-full-or-damaged
      - alert: VestibuleDiskSlow
        expr: vestibule_node_disk_slow == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A node's disk takes 50 ms or more to sync.
          runbook_url: docs/operations/messages.md#leaders-keep-changing-or-a-node-leads-nothing
      - alert: VestibuleMemoryLow
        expr: vestibule_node_memory_short == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A node uses 80% of its memory, so new performances are refused.
          runbook_url: docs/operations/messages.md#new-performances-are-refused-or-queues-are-full
      - alert: VestibuleClockSkewed
        expr: vestibule_node_clock_off == 1 or abs(vestibule_gateway_clock_ahead_milliseconds) > 1000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A machine's clock differs from the cluster's.
          runbook_url: docs/operations/messages.md#leaders-keep-changing-or-a-node-leads-nothing
      - alert: VestibuleLogTimeAhead
        expr: vestibule_node_log_time_ahead_seconds > 5 and vestibule_node_clock_off == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Log time is in the future, so queues are frozen and holds do not expire.
          runbook_url: docs/operations/messages.md#log-time-is-in-the-future
      - alert: VestibuleNodeDegraded
        expr: vestibule_node_degraded == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A node's disk or network is much slower than its peers', so it leads no group.
          runbook_url: docs/operations/messages.md#leaders-keep-changing-or-a-node-leads-nothing
      - alert: VestibuleCertificateExpiring
        expr: (vestibule_node_certificate_left_seconds or vestibule_gateway_certificate_left_seconds) < 14 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A certificate expires within 14 days.
          runbook_url: docs/operations/run.md#certificates
      - alert: VestibulePaymentAccountMissing
        expr: max by (namespace) (vestibule_gateway_payment_accounts_missing) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Unrefunded orders were paid through an account that a gateway's configuration lacks.
          runbook_url: docs/operations/payments.md#daily-checks
      - alert: VestibuleSaleNotReady
        expr: max by (namespace) (vestibule_gateway_sales_unready) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A sale opens within two days, and something would stop it.
          runbook_url: docs/on-sale.md#5-check-that-the-sale-is-ready
      - alert: VestibuleDrawOverdue
        expr: max by (namespace) (vestibule_gateway_draws_overdue) > 0
        labels: {severity: critical}
        annotations:
          summary: A draw is waiting for its public randomness, so nobody can buy.
          runbook_url: docs/on-sale.md#7-on-the-day
      - alert: VestibuleJobStuck
        expr: max by (namespace) (vestibule_gateway_oldest_job_age_seconds) > 300
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A change to a sale, or an erasure, has been unfinished for ten minutes.
          runbook_url: docs/operations/messages.md#a-job-is-stuck
      # A cluster that was never backed up reports 0, and fires too.
      - alert: VestibuleBackupOverdue
        expr: time() - max by (namespace) (vestibule_node_last_backup_timestamp_seconds) > 26 * 3600
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: No backup has succeeded for 26 hours.
          runbook_url: docs/operations/backup.md#scheduled-backups
      - alert: VestibuleArchiveBehind
        expr: min by (namespace, archive) (vestibule_node_archive_lag_seconds) > 15
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: Continuous backup is more than 15 seconds behind.
          runbook_url: docs/operations/backup.md#continuous-backup-is-behind
      - alert: VestibuleArchiveStopped
        expr: |-
          max by (namespace) (min by (namespace, archive) (vestibule_node_archive_lag_seconds)) > 60
          or (
            max by (namespace) (max_over_time(vestibule_node_archive_lag_seconds[1d]))
            unless max by (namespace) (vestibule_node_archive_lag_seconds)
          )
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: Continuous backup is more than a minute behind, or has ended.
          runbook_url: docs/operations/backup.md#continuous-backup-is-behind
      - alert: VestibuleArchiveLapsed
        expr: sum by (namespace) (increase(vestibule_node_archive_lapses_total[15m])) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: Nodes have stopped keeping log entries that continuous backup lacks.
          runbook_url: docs/operations/backup.md#continuous-backup-is-behind
      - alert: VestibuleHourlyBackupMissed
        expr: |-
          time() - max by (namespace) (vestibule_node_last_backup_timestamp_seconds) > 3 * 3600
          and max by (namespace) (changes(vestibule_node_last_backup_timestamp_seconds[2d])) >= 12
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Backups were frequent, but none has succeeded for three hours.
          runbook_url: docs/operations/backup.md#scheduled-backups
      - alert: VestibuleUpgradeWaiting
        expr: max by (namespace) (vestibule_node_upgrade_waiting) == 1
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: An upgrade has been unfinished for a day.
          runbook_url: docs/operations/upgrade.md#operators-do-a-rolling-upgrade
  - name: vestibule-sales
    rules:
      - alert: VestibulePaymentProviderFailing
        expr: sum by (namespace, account) (rate(vestibule_gateway_provider_errors_total[5m])) > 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: Calls to a payment provider keep failing.
          runbook_url: docs/operations/messages.md#payments-or-sign-ins-fail
      - alert: VestibulePaymentStuck
        expr: max by (namespace) (vestibule_node_oldest_open_payment_seconds) > 2 * 3600
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A payment has had no outcome for two hours.
          runbook_url: docs/operations/messages.md#payments-or-sign-ins-fail
      - alert: VestibuleUnmatchedPayment
        expr: sum by (namespace, account) (increase(vestibule_gateway_unmatched_payments_total[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: A provider took money for an order that has no record of it.
          runbook_url: docs/operations/restore.md#reconcile-payments
      # Organisers are responsible for their webhooks' dead letters. Bulk email may wait a day for the daily limit.
      - alert: VestibuleDeliveriesFailing
        expr: |-
          max by (namespace, sink) (vestibule_relay_delay_seconds{sink!~"mail:(bulk|ballots)"}) > 120
          or max by (namespace, sink) (vestibule_relay_delay_seconds) > 26 * 3600
          or max by (namespace, sink) (vestibule_relay_dead_letters{sink!="webhooks"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Emails or events are delayed, or in the dead-letter queue.
          runbook_url: docs/operations/messages.md#emails-or-webhooks-do-not-arrive
