# Run with `promtool test rules deploy/monitoring/alerts.test.yml`. Samples are one minute apart.
rule_files: [../helm/files/alerts.yml]
evaluation_interval: 5m
tests:
  - name: no node sees a quorum
    interval: 1m
    input_series:
      - {series: 'vestibule_node_groups_without_quorum{job="vestibule-node",instance="n1"}', values: 5x60}
    alert_rule_test:
      - alertname: VestibuleQuorumLost
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: &QuorumLost
              summary: Groups have no quorum or no leader, so their shows cannot sell.
              runbook_url: docs/operations/messages.md#sales-have-stopped-quorum-lost
  - name: no replica knows a leader
    interval: 1m
    input_series:
      - {series: 'vestibule_node_groups_without_quorum{job="vestibule-node",instance="n1"}', values: 0x60}
      - {series: 'vestibule_node_group_leader{job="vestibule-node",instance="n1",group="1"}', values: 0x60}
    alert_rule_test:
      - alertname: VestibuleQuorumLost
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: *QuorumLost
  - name: every node is down
    interval: 1m
    input_series:
      - {series: 'up{job="vestibule-node",instance="n1"}', values: 1x30 0x29}
      - {series: 'up{job="vestibule-node",instance="n2"}', values: 1x30 stale}
    alert_rule_test:
      - alertname: VestibuleQuorumLost
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: *QuorumLost
  - name: one node is cut off
    interval: 1m
    input_series:
      - {series: 'vestibule_node_groups_without_quorum{job="vestibule-node",instance="n1"}', values: 5x60}
      - {series: 'vestibule_node_groups_without_quorum{job="vestibule-node",instance="n2"}', values: 0x60}
      - {series: 'vestibule_node_group_leader{job="vestibule-node",instance="n1",group="1"}', values: 0x60}
      - {series: 'vestibule_node_group_leader{job="vestibule-node",instance="n2",group="1"}', values: 2x60}
    alert_rule_test:
      - alertname: VestibuleQuorumLost
        eval_time: 1h
        exp_alerts: []
  - name: a replica is missing
    interval: 1m
    input_series:
      - {series: 'vestibule_node_groups_under_replicated{job="vestibule-node",instance="n1"}', values: 2x60}
    alert_rule_test:
      - alertname: VestibuleGroupsUnderReplicated
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: Groups lack a replica. Another failure may stop their sales.
              runbook_url: docs/operations/messages.md#a-node-is-unreachable-or-does-not-join
  - name: a node restarts
    interval: 1m
    input_series:
      - {series: 'vestibule_node_groups_under_replicated{job="vestibule-node",instance="n1"}', values: 0x56 2x3}
    alert_rule_test:
      - alertname: VestibuleGroupsUnderReplicated
        eval_time: 1h
        exp_alerts: []
  - name: a node is down
    interval: 1m
    input_series:
      - {series: 'up{job="vestibule-node",instance="n1"}', values: 0x60}
    alert_rule_test:
      - alertname: VestibuleProcessDown
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: vestibule-node, instance: n1}
            exp_annotations:
              summary: A process does not answer Prometheus.
              runbook_url: docs/operations/messages.md#a-process-is-down
  - name: another job is down
    interval: 1m
    input_series:
      - {series: 'up{job="vestibule-node",instance="n1"}', values: 1x60}
      - {series: 'up{job="other"}', values: 0x60}
    alert_rule_test:
      - alertname: VestibuleProcessDown
        eval_time: 1h
        exp_alerts: []
  - name: the last gateway is down
    interval: 1m
    input_series:
      - {series: 'up{job="vestibule-gateway",instance="g1"}', values: 0x60}
    alert_rule_test:
      - alertname: VestibuleNoGateway
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: No gateway is running, so buyers cannot reach the shop.
              runbook_url: docs/operations/messages.md#a-process-is-down
  - name: one gateway is left
    interval: 1m
    input_series:
      - {series: 'up{job="vestibule-gateway",instance="g1"}', values: 0x60}
      - {series: 'up{job="vestibule-gateway",instance="g2"}', values: 1x60}
    alert_rule_test:
      - alertname: VestibuleNoGateway
        eval_time: 1h
        exp_alerts: []
  - name: the last relay has left service discovery
    interval: 1m
    input_series:
      - {series: 'up{job="vestibule-relay",instance="r1"}', values: 1x10 stale}
    alert_rule_test:
      - alertname: VestibuleNoRelay
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: No relay is running, so tickets are not emailed.
              runbook_url: docs/operations/messages.md#a-process-is-down
  - name: one relay is left
    interval: 1m
    input_series:
      - {series: 'up{job="vestibule-relay",instance="r1"}', values: 0x60}
      - {series: 'up{job="vestibule-relay",instance="r2"}', values: 1x60}
    alert_rule_test:
      - alertname: VestibuleNoRelay
        eval_time: 1h
        exp_alerts: []
  - name: there never was a relay
    interval: 1m
    input_series:
      - {series: 'up{job="vestibule-node",instance="n1"}', values: 1x60}
    alert_rule_test:
      - alertname: VestibuleNoRelay
        eval_time: 1h
        exp_alerts: []
  - name: a tenth fails
    interval: 1m
    input_series:
      - {series: 'vestibule_gateway_requests_total{job="vestibule-gateway",instance="g1",route="/",status="503"}', values: 0+10x60}
      - {series: 'vestibule_gateway_requests_total{job="vestibule-gateway",instance="g1",route="/",status="200"}', values: 0+90x60}
    alert_rule_test:
      - alertname: VestibuleRequestsFailing
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: More than 5% of requests fail.
              runbook_url: docs/operations/messages.md#requests-fail-with-5xx
  - name: a hundredth fails, and health checks do
    interval: 1m
    input_series:
      - {series: 'vestibule_gateway_requests_total{job="vestibule-gateway",instance="g1",route="/",status="503"}', values: 0+1x60}
      - {series: 'vestibule_gateway_requests_total{job="vestibule-gateway",instance="g1",route="/health/ready",status="503"}', values: 0+60x60}
      - {series: 'vestibule_gateway_requests_total{job="vestibule-gateway",instance="g1",route="/",status="200"}', values: 0+99x60}
    alert_rule_test:
      - alertname: VestibuleRequestsFailing
        eval_time: 1h
        exp_alerts: []
  - name: a small disk fills
    interval: 1m
    input_series:
      - {series: 'vestibule_node_disk_free_bytes{job="vestibule-node",instance="n1"}', values: 1000000000x60}
      - {series: 'vestibule_node_disk_size_bytes{job="vestibule-node",instance="n1"}', values: 10000000000x60}
    alert_rule_test:
      - alertname: VestibuleDiskSpaceLow
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: vestibule-node, instance: n1}
            exp_annotations:
              summary: A node's disk has less than 15% and less than 10 GiB free.
              runbook_url: docs/operations/messages.md#a-disk-is-full-or-damaged
  - name: a large disk has 100 GB free
    interval: 1m
    input_series:
      - {series: 'vestibule_node_disk_free_bytes{job="vestibule-node",instance="n1"}', values: 100000000000x60}
      - {series: 'vestibule_node_disk_size_bytes{job="vestibule-node",instance="n1"}', values: 1000000000000x60}
    alert_rule_test:
      - alertname: VestibuleDiskSpaceLow
        eval_time: 1h
        exp_alerts: []
  - name: checkpoints fail
    interval: 1m
    input_series:
      - {series: 'vestibule_node_disk_full{job="vestibule-node",instance="n1"}', values: 0x60}
      - {series: 'vestibule_node_log_out_of_room{job="vestibule-node",instance="n1"}', values: 0x60}
      - {series: 'vestibule_node_checkpoints_out{job="vestibule-node",instance="n1"}', values: 1x60}
    alert_rule_test:
      - alertname: VestibuleDiskUnwritable
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: critical, job: vestibule-node, instance: n1}
            exp_annotations:
              summary: A node cannot write its log or its checkpoints.
              runbook_url: docs/operations/messages.md#a-disk-is-full-or-damaged
  - name: the disk works
    interval: 1m
    input_series:
      - {series: 'vestibule_node_disk_full{job="vestibule-node",instance="n1"}', values: 0x60}
      - {series: 'vestibule_node_log_out_of_room{job="vestibule-node",instance="n1"}', values: 0x60}
      - {series: 'vestibule_node_checkpoints_out{job="vestibule-node",instance="n1"}', values: 0x60}
    alert_rule_test:
      - alertname: VestibuleDiskUnwritable
        eval_time: 1h
        exp_alerts: []
  - name: the disk stays slow
    interval: 1m
    input_series:
      - {series: 'vestibule_node_disk_slow{job="vestibule-node",instance="n1"}', values: 1x60}
    alert_rule_test:
      - alertname: VestibuleDiskSlow
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: vestibule-node, instance: n1}
            exp_annotations:
              summary: A node's disk takes 50 ms or more to sync.
              runbook_url: docs/operations/messages.md#leaders-keep-changing-or-a-node-leads-nothing
  - name: the disk is slow briefly
    interval: 1m
    input_series:
      - {series: 'vestibule_node_disk_slow{job="vestibule-node",instance="n1"}', values: 0x55 1x4}
    alert_rule_test:
      - alertname: VestibuleDiskSlow
        eval_time: 1h
        exp_alerts: []
  - name: memory is short
    interval: 1m
    input_series:
      - {series: 'vestibule_node_memory_short{job="vestibule-node",instance="n1"}', values: 1x60}
    alert_rule_test:
      - alertname: VestibuleMemoryLow
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: critical, job: vestibule-node, instance: n1}
            exp_annotations:
              summary: A node uses 80% of its memory, so new performances are refused.
              runbook_url: docs/operations/messages.md#new-performances-are-refused-or-queues-are-full
  - name: memory suffices
    interval: 1m
    input_series:
      - {series: 'vestibule_node_memory_short{job="vestibule-node",instance="n1"}', values: 0x60}
    alert_rule_test:
      - alertname: VestibuleMemoryLow
        eval_time: 1h
        exp_alerts: []
  - name: log time is a day ahead
    interval: 1m
    input_series:
      - {series: 'vestibule_node_log_time_ahead_seconds{job="vestibule-node",instance="n1"}', values: 86400x60}
      - {series: 'vestibule_node_clock_off{job="vestibule-node",instance="n1"}', values: 0x60}
    alert_rule_test:
      - alertname: VestibuleLogTimeAhead
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: critical, job: vestibule-node, instance: n1}
            exp_annotations:
              summary: Log time is in the future, so queues are frozen and holds do not expire.
              runbook_url: docs/operations/messages.md#log-time-is-in-the-future
  - name: only one node's clock is a day behind
    interval: 1m
    input_series:
      - {series: 'vestibule_node_log_time_ahead_seconds{job="vestibule-node",instance="n1"}', values: 86400x60}
      - {series: 'vestibule_node_clock_off{job="vestibule-node",instance="n1"}', values: 1x60}
    alert_rule_test:
      - alertname: VestibuleLogTimeAhead
        eval_time: 1h
        exp_alerts: []
  - name: a node is degraded
    interval: 1m
    input_series:
      - {series: 'vestibule_node_degraded{job="vestibule-node",instance="n1"}', values: 1x60}
    alert_rule_test:
      - alertname: VestibuleNodeDegraded
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: vestibule-node, instance: n1}
            exp_annotations:
              summary: A node's disk or network is much slower than its peers', so it leads no group.
              runbook_url: docs/operations/messages.md#leaders-keep-changing-or-a-node-leads-nothing
  - name: no node is degraded
    interval: 1m
    input_series:
      - {series: 'vestibule_node_degraded{job="vestibule-node",instance="n1"}', values: 0x60}
    alert_rule_test:
      - alertname: VestibuleNodeDegraded
        eval_time: 1h
        exp_alerts: []
  - name: a node's clock is off
    interval: 1m
    input_series:
      - {series: 'vestibule_node_clock_off{job="vestibule-node",instance="n1"}', values: 1x60}
    alert_rule_test:
      - alertname: VestibuleClockSkewed
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: vestibule-node, instance: n1}
            exp_annotations: &ClockSkewed
              summary: A machine's clock differs from the cluster's.
              runbook_url: docs/operations/messages.md#leaders-keep-changing-or-a-node-leads-nothing
  - name: a gateway's clock is behind
    interval: 1m
    input_series:
      - {series: 'vestibule_gateway_clock_ahead_milliseconds{job="vestibule-gateway",instance="g1"}', values: -2000+0x60}
    alert_rule_test:
      - alertname: VestibuleClockSkewed
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: vestibule-gateway, instance: g1}
            exp_annotations: *ClockSkewed
  - name: the clocks agree
    interval: 1m
    input_series:
      - {series: 'vestibule_node_clock_off{job="vestibule-node",instance="n1"}', values: 0x60}
      - {series: 'vestibule_gateway_clock_ahead_milliseconds{job="vestibule-gateway",instance="g1"}', values: 20x60}
    alert_rule_test:
      - alertname: VestibuleClockSkewed
        eval_time: 1h
        exp_alerts: []
  - name: a week is left
    interval: 1m
    input_series:
      - {series: 'vestibule_node_certificate_left_seconds{job="vestibule-node",instance="n1"}', values: 604800x60}
      - {series: 'vestibule_gateway_certificate_left_seconds{job="vestibule-gateway",instance="g1"}', values: 2592000x60}
    alert_rule_test:
      - alertname: VestibuleCertificateExpiring
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: vestibule-node, instance: n1}
            exp_annotations:
              summary: A certificate expires within 14 days.
              runbook_url: docs/operations/run.md#certificates
  - name: a month is left
    interval: 1m
    input_series:
      - {series: 'vestibule_node_certificate_left_seconds{job="vestibule-node",instance="n1"}', values: 2592000x60}
    alert_rule_test:
      - alertname: VestibuleCertificateExpiring
        eval_time: 1h
        exp_alerts: []
  - name: a payment account is missing
    interval: 1m
    input_series:
      - {series: 'vestibule_gateway_payment_accounts_missing{job="vestibule-gateway",instance="g1"}', values: 0x10 1x10}
    alert_rule_test:
      - alertname: VestibulePaymentAccountMissing
        eval_time: 10m
        exp_alerts: []
      - alertname: VestibulePaymentAccountMissing
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: Unrefunded orders were paid through an account that a gateway's configuration lacks.
              runbook_url: docs/operations/payments.md#daily-checks
  - name: a job is stuck
    interval: 1m
    input_series:
      - {series: 'vestibule_gateway_oldest_job_age_seconds{job="vestibule-gateway",instance="g1"}', values: 0+60x20}
    alert_rule_test:
      - alertname: VestibuleJobStuck
        eval_time: 10m
        exp_alerts: []
      - alertname: VestibuleJobStuck
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: A change to a sale, or an erasure, has been unfinished for ten minutes.
              runbook_url: docs/operations/messages.md#a-job-is-stuck
  - name: there is no backup
    interval: 1m
    input_series:
      - {series: 'vestibule_node_last_backup_timestamp_seconds{job="vestibule-node",instance="n1"}', values: 0x1800}
    alert_rule_test:
      - alertname: VestibuleBackupOverdue
        eval_time: 30h
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: No backup has succeeded for 26 hours.
              runbook_url: docs/operations/backup.md#scheduled-backups
  - name: one node knows a recent backup
    interval: 1m
    input_series:
      - {series: 'vestibule_node_last_backup_timestamp_seconds{job="vestibule-node",instance="n1"}', values: 0x1800}
      - {series: 'vestibule_node_last_backup_timestamp_seconds{job="vestibule-node",instance="n2"}', values: 86400x1800}
    alert_rule_test:
      - alertname: VestibuleBackupOverdue
        eval_time: 30h
        exp_alerts: []
  - name: it waits for a day
    interval: 1m
    input_series:
      - {series: 'vestibule_node_upgrade_waiting{job="vestibule-node",instance="n1"}', values: 1x1800}
    alert_rule_test:
      - alertname: VestibuleUpgradeWaiting
        eval_time: 30h
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: An upgrade has been unfinished for a day.
              runbook_url: docs/operations/upgrade.md#operators-do-a-rolling-upgrade
  - name: it waits for an hour
    interval: 1m
    input_series:
      - {series: 'vestibule_node_upgrade_waiting{job="vestibule-node",instance="n1"}', values: 1x60}
    alert_rule_test:
      - alertname: VestibuleUpgradeWaiting
        eval_time: 1h
        exp_alerts: []
  - name: calls keep failing
    interval: 1m
    input_series:
      - {series: 'vestibule_gateway_provider_errors_total{job="vestibule-gateway",instance="g1",account="stripe",outcome="key"}', values: 0+1x60}
    alert_rule_test:
      - alertname: VestibulePaymentProviderFailing
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: critical, account: stripe}
            exp_annotations:
              summary: Calls to a payment provider keep failing.
              runbook_url: docs/operations/messages.md#payments-or-sign-ins-fail
  - name: one call fails
    interval: 1m
    input_series:
      - {series: 'vestibule_gateway_provider_errors_total{job="vestibule-gateway",instance="g1",account="stripe",outcome="silent"}', values: 0x57 1x2}
    alert_rule_test:
      - alertname: VestibulePaymentProviderFailing
        eval_time: 1h
        exp_alerts: []
  - name: a payment is three hours old
    interval: 1m
    input_series:
      - {series: 'vestibule_node_oldest_open_payment_seconds{job="vestibule-node",instance="n1"}', values: 10800x60}
    alert_rule_test:
      - alertname: VestibulePaymentStuck
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: A payment has had no outcome for two hours.
              runbook_url: docs/operations/messages.md#payments-or-sign-ins-fail
  - name: a buyer takes 20 minutes
    interval: 1m
    input_series:
      - {series: 'vestibule_node_oldest_open_payment_seconds{job="vestibule-node",instance="n1"}', values: 1200x60}
    alert_rule_test:
      - alertname: VestibulePaymentStuck
        eval_time: 1h
        exp_alerts: []
  - name: one is found
    interval: 1m
    input_series:
      - {series: 'vestibule_gateway_unmatched_payments_total{job="vestibule-gateway",instance="g1",account="stripe"}', values: 0x50 1x9}
    alert_rule_test:
      - alertname: VestibuleUnmatchedPayment
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, account: stripe}
            exp_annotations:
              summary: A provider took money for an order that has no record of it.
              runbook_url: docs/operations/restore.md#reconcile-payments
  - name: none is new
    interval: 1m
    input_series:
      - {series: 'vestibule_gateway_unmatched_payments_total{job="vestibule-gateway",instance="g1",account="stripe"}', values: 3x60}
    alert_rule_test:
      - alertname: VestibuleUnmatchedPayment
        eval_time: 1h
        exp_alerts: []
  - name: deliveries are late
    interval: 1m
    input_series:
      - {series: 'vestibule_relay_delay_seconds{job="vestibule-relay",instance="r1",sink="webhooks"}', values: 300x60}
    alert_rule_test:
      - alertname: VestibuleDeliveriesFailing
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, sink: webhooks}
            exp_annotations: &DeliveriesFailing
              summary: Emails or events are delayed, or in the dead-letter queue.
              runbook_url: docs/operations/messages.md#emails-or-webhooks-do-not-arrive
  - name: bulk email waits for more than a day
    interval: 1m
    input_series:
      - {series: 'vestibule_relay_delay_seconds{job="vestibule-relay",instance="r1",sink="mail:bulk"}', values: 80000x60}
      - {series: 'vestibule_relay_delay_seconds{job="vestibule-relay",instance="r1",sink="mail:ballots"}', values: 100000x60}
    alert_rule_test:
      - alertname: VestibuleDeliveriesFailing
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, sink: "mail:ballots"}
            exp_annotations: *DeliveriesFailing
  - name: emails are dead letters
    interval: 1m
    input_series:
      - {series: 'vestibule_relay_dead_letters{job="vestibule-relay",instance="r1",sink="mail"}', values: 1x60}
    alert_rule_test:
      - alertname: VestibuleDeliveriesFailing
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, sink: mail}
            exp_annotations: *DeliveriesFailing
  - name: only webhooks are dead letters
    interval: 1m
    input_series:
      - {series: 'vestibule_relay_delay_seconds{job="vestibule-relay",instance="r1",sink="webhooks"}', values: 2x60}
      - {series: 'vestibule_relay_dead_letters{job="vestibule-relay",instance="r1",sink="webhooks"}', values: 9x60}
    alert_rule_test:
      - alertname: VestibuleDeliveriesFailing
        eval_time: 1h
        exp_alerts: []
  - name: a node's disk has stopped completing writes
    interval: 1m
    input_series:
      - {series: 'vestibule_node_disk_hung{job="vestibule-node",instance="n1"}', values: 0x5 1x20}
    alert_rule_test:
      - {alertname: VestibuleDiskHung, eval_time: 4m, exp_alerts: []}
      - alertname: VestibuleDiskHung
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: critical, job: vestibule-node, instance: n1}
            exp_annotations:
              summary: A node's disk has stopped completing writes.
              runbook_url: docs/operations/messages.md#a-disk-is-full-or-damaged
  - name: continuous backup is more than 15 seconds behind
    interval: 1m
    input_series:
      - {series: 'vestibule_node_archive_lag_seconds{job="vestibule-node",instance="n1"}', values: 2x5 20x20}
    alert_rule_test:
      - {alertname: VestibuleArchiveBehind, eval_time: 4m, exp_alerts: []}
      - alertname: VestibuleArchiveBehind
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: Continuous backup is more than 15 seconds behind.
              runbook_url: docs/operations/backup.md#continuous-backup-is-behind
  - name: continuous backup is more than a minute behind, or has ended
    interval: 1m
    input_series:
      - {series: 'vestibule_node_archive_lag_seconds{job="vestibule-node",instance="n1"}', values: 20x5 stale}
    alert_rule_test:
      - {alertname: VestibuleArchiveStopped, eval_time: 4m, exp_alerts: []}
      - alertname: VestibuleArchiveStopped
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: Continuous backup is more than a minute behind, or has ended.
              runbook_url: docs/operations/backup.md#continuous-backup-is-behind
  - name: nodes have stopped keeping log entries that continuous backup lacks
    interval: 1m
    input_series:
      - {series: 'vestibule_node_archive_lapses_total{job="vestibule-node",instance="n1"}', values: 0x5 1x20}
    alert_rule_test:
      - {alertname: VestibuleArchiveLapsed, eval_time: 4m, exp_alerts: []}
      - alertname: VestibuleArchiveLapsed
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: Nodes have stopped keeping log entries that continuous backup lacks.
              runbook_url: docs/operations/backup.md#continuous-backup-is-behind
  - name: backups were frequent, but none has succeeded for three hours
    interval: 1m
    input_series:
      - {series: 'vestibule_node_last_backup_timestamp_seconds{job="vestibule-node",instance="n1"}', values: 0+60x20 1200x300}
    alert_rule_test:
      - {alertname: VestibuleHourlyBackupMissed, eval_time: 3h, exp_alerts: []}
      - alertname: VestibuleHourlyBackupMissed
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: Backups were frequent, but none has succeeded for three hours.
              runbook_url: docs/operations/backup.md#scheduled-backups
  - name: one gateway is cut off, and later all nodes are down
    interval: 1m
    input_series:
      - {series: 'vestibule_gateway_node_unreached{job="vestibule-gateway",instance="g1",node="1"}', values: 0x5 1x20}
      - {series: 'vestibule_gateway_node_unreached{job="vestibule-gateway",instance="g1",node="2"}', values: 1x25}
      - {series: 'vestibule_gateway_node_unreached{job="vestibule-gateway",instance="g2",node="1"}', values: 0x15 1x10}
    alert_rule_test:
      - {alertname: VestibuleGatewayCutOff, eval_time: 4m, exp_alerts: []}
      - alertname: VestibuleGatewayCutOff
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: critical, instance: g1}
            exp_annotations:
              summary: The gateway g1 reaches no node, although other gateways do.
              runbook_url: docs/operations/proxy.md#the-health-check
      - {alertname: VestibuleGatewayCutOff, eval_time: 20m, exp_alerts: []}
  - name: a sale is not ready, and its draw is overdue
    interval: 1m
    input_series:
      - {series: 'vestibule_gateway_sales_unready{job="vestibule-gateway",instance="g1"}', values: 1x60}
      - {series: 'vestibule_gateway_draws_overdue{job="vestibule-gateway",instance="g1"}', values: 0x30 1x30}
    alert_rule_test:
      - alertname: VestibuleSaleNotReady
        eval_time: 10m
        exp_alerts: []
      - alertname: VestibuleSaleNotReady
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: A sale opens within two days, and something would stop it.
              runbook_url: docs/on-sale.md#5-check-that-the-sale-is-ready
      - alertname: VestibuleDrawOverdue
        eval_time: 20m
        exp_alerts: []
      - alertname: VestibuleDrawOverdue
        eval_time: 35m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: A draw is waiting for its public randomness, so nobody can buy.
              runbook_url: docs/on-sale.md#7-on-the-day
