# Unit tests of the chart's alerts, for promtool: each is here. test/integration/monitoring runs them on what the chart makes for a
# release "operator" in the namespace "system" with unverifiedDays: 1. Metrics have the label "pod" of the operator, alerts about clusters must not.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: a backup that failed is told at once, and no longer once another is good
    interval: 1m
    input_series:
      - {series: 'etcd_operator_scheduled_backup_failing{pod="operator", namespace="a", cluster="demo"}', values: "0 0 1 1 0"}
      - {series: 'etcd_operator_scheduled_backup_failing{pod="operator", namespace="b", cluster="demo"}', values: "0x10"}
      # It hibernates, so that no other backup can be made.
      - {series: 'etcd_operator_scheduled_backup_failing{pod="operator", namespace="c", cluster="demo"}', values: "1x10"}
      - {series: 'etcd_operator_cluster_size{pod="operator", namespace="c", cluster="demo"}', values: "0x10"}
    alert_rule_test:
      - {eval_time: 1m, alertname: EtcdBackupFailed, exp_alerts: []}
      - eval_time: 3m
        alertname: EtcdBackupFailed
        exp_alerts:
          - exp_labels: {severity: warning, class: backup, namespace: a, cluster: demo}
            exp_annotations:
              reason: BackupFailed
              summary: A scheduled backup of an etcd cluster has failed
              description: >-
                The newest scheduled backup of a/demo failed, or does not match the data of the cluster. For the cause, run: kubectl describe
                etcdbackups.etcd.etcd.io --namespace a --selector etcd.etcd.io/scheduled-for=demo. Fix it, then take a backup or wait for the next one.
              runbook_url: https://github.com/etcd-k8s-operator/etcd-k8s-operator/blob/VERSION/docs/alerts.md#etcdbackupfailed
      - {eval_time: 4m, alertname: EtcdBackupFailed, exp_alerts: []}
  - name: a missing backup fires for a day, and a loss in the archive for an hour
    interval: 4m
    input_series:
      - {series: 'etcd_operator_backup_missing_since_timestamp_seconds{pod="operator", namespace="a", cluster="demo", backup="nightly"}', values: "0x400"}
      - {series: 'etcd_archiver_data_losses_total{pod="archiver", namespace="b", cluster="demo"}', values: "0 0 1x398"}
      - {series: 'etcd_archiver_data_losses_total{pod="archiver", namespace="c", cluster="demo"}', values: "0x400"}
    promql_expr_test:
      - expr: ALERTS{alertname="EtcdBackupDataMissing", alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdBackupDataMissing", alertstate="firing", severity="critical", class="backup", namespace="a", cluster="demo"}', value: 1}
          - {labels: 'ALERTS{alertname="EtcdBackupDataMissing", alertstate="firing", severity="critical", class="backup", namespace="b", cluster="demo"}', value: 1}
      - {expr: 'ALERTS{alertname="EtcdBackupDataMissing", alertstate="firing"}', eval_time: 25h, exp_samples: []}
  - name: one that is overdue has an hour left to be made, and one that is not due says nothing
    interval: 2m
    input_series:
      - {series: 'etcd_operator_scheduled_backup_overdue_timestamp_seconds{pod="operator", namespace="a", cluster="demo"}', values: "3600x100"}
      - {series: 'etcd_operator_scheduled_backup_overdue_timestamp_seconds{pod="operator", namespace="b", cluster="demo"}', values: "360000x100"}
      # It hibernates.
      - {series: 'etcd_operator_scheduled_backup_overdue_timestamp_seconds{pod="operator", namespace="c", cluster="demo"}', values: "3600x100"}
      - {series: 'etcd_operator_cluster_size{pod="operator", namespace="c", cluster="demo"}', values: "0x100"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdBackupOverdue", alertstate="firing"}', eval_time: 1h50m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdBackupOverdue", alertstate="firing"}
        eval_time: 2h10m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdBackupOverdue", alertstate="firing", severity="critical", class="backup", namespace="a", cluster="demo"}', value: 1}
  - name: nothing was proven good for a day
    interval: 4m
    input_series:
      - {series: 'etcd_operator_scheduled_backup_unverified_since_timestamp_seconds{pod="operator", namespace="a", cluster="demo"}', values: "0x400"}
      # It hibernates.
      - {series: 'etcd_operator_scheduled_backup_unverified_since_timestamp_seconds{pod="operator", namespace="c", cluster="demo"}', values: "0x400"}
      - {series: 'etcd_operator_cluster_size{pod="operator", namespace="c", cluster="demo"}', values: "0x400"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdBackupUnverified", alertstate="firing"}', eval_time: 24h, exp_samples: []}
      - expr: ALERTS{alertname="EtcdBackupUnverified", alertstate="firing"}
        eval_time: 26h
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdBackupUnverified", alertstate="firing", severity="warning", class="backup", namespace="a", cluster="demo"}', value: 1}
  - name: a failing retention alerts until it works again
    interval: 1m
    input_series:
      - {series: 'etcd_operator_retention_failing{pod="operator", namespace="a", cluster="demo"}', values: "1x10 stale"}
    promql_expr_test:
      - expr: ALERTS{alertname="EtcdRetentionFailing", alertstate="firing"}
        eval_time: 5m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdRetentionFailing", alertstate="firing", severity="warning", class="backup", namespace="a", cluster="demo"}', value: 1}
      - {expr: 'ALERTS{alertname="EtcdRetentionFailing"}', eval_time: 15m, exp_samples: []}
  - name: an unusable private key alerts within an hour
    interval: 1m
    input_series:
      - {series: 'etcd_operator_cluster_condition{namespace="a", cluster="demo", type="Decryptable", status="False"}', values: "1x30"}
      - {series: 'etcd_operator_cluster_condition{namespace="b", cluster="demo", type="Decryptable", status="False"}', values: "1x5 0x25"}
    promql_expr_test:
      - expr: ALERTS{alertname="EtcdBackupKeyUnusable", alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdBackupKeyUnusable", alertstate="firing", severity="critical", class="backup", namespace="a", cluster="demo"}', value: 1}
  - name: an archiver may lag for a while, as far as its own target allows
    interval: 1m
    input_series:
      - {series: 'etcd_archiver_lag_seconds{namespace="a", cluster="demo", pod="a-1"}', values: "3 30x12"}
      - {series: 'etcd_archiver_lag_target_seconds{namespace="a", cluster="demo", pod="a-1"}', values: "10x13"}
      - {series: 'etcd_archiver_lag_seconds{namespace="b", cluster="demo", pod="b-1"}', values: "30x13"}
      - {series: 'etcd_archiver_lag_target_seconds{namespace="b", cluster="demo", pod="b-1"}', values: "60x13"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdArchiverLags", alertstate="firing"}', eval_time: 5m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdArchiverLags", alertstate="firing"}
        eval_time: 8m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdArchiverLags", alertstate="firing", severity="warning", class="backup", namespace="a", cluster="demo", pod="a-1"}', value: 1}
  - name: a restore that failed
    interval: 1m
    input_series:
      - {series: 'etcd_operator_restore_failed{pod="operator", namespace="a", cluster="demo", restore="undo"}', values: "0 1 1"}
    promql_expr_test:
      - expr: ALERTS{alertname="EtcdRestoreFailed", alertstate="firing"}
        eval_time: 2m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdRestoreFailed", alertstate="firing", severity="critical", namespace="a", cluster="demo", restore="undo"}', value: 1}
  # They wait for two days, which would take minutes here. That they have waited since the beginning (0) is to be seen sooner.
  - name: a pause and a restore that nobody ends, while the operator's pod is replaced
    interval: 1m
    input_series:
      - {series: 'etcd_operator_cluster_paused{namespace="a", cluster="demo", pod="a"}', values: "1x10 _x20"}
      - {series: 'etcd_operator_cluster_paused{namespace="a", cluster="demo", pod="b"}', values: "_x11 1x20"}
      - {series: 'etcd_operator_cluster_paused{namespace="b", cluster="demo", pod="a"}', values: "1x10 _x20"}
      # It hibernates.
      - {series: 'etcd_operator_cluster_paused{namespace="c", cluster="demo", pod="a"}', values: "1x30"}
      - {series: 'etcd_operator_cluster_size{namespace="c", cluster="demo", pod="a"}', values: "0x30"}
      - {series: 'etcd_operator_restore_unconfirmed{namespace="a", cluster="demo", restore="undo", pod="a"}', values: "1x10 _x20"}
      - {series: 'etcd_operator_restore_unconfirmed{namespace="a", cluster="demo", restore="undo", pod="b"}', values: "_x11 1x20"}
      - {series: 'etcd_operator_restore_unconfirmed{namespace="b", cluster="demo", restore="undo", pod="a"}', values: "1x10 _x20"}
    promql_expr_test:
      - expr: ALERTS_FOR_STATE{alertname="EtcdClusterPaused"}
        eval_time: 30m
        exp_samples:
          - {labels: 'ALERTS_FOR_STATE{alertname="EtcdClusterPaused", severity="warning", namespace="a", cluster="demo"}', value: 0}
      - expr: ALERTS_FOR_STATE{alertname="EtcdRestoreUnconfirmed"}
        eval_time: 30m
        exp_samples:
          - {labels: 'ALERTS_FOR_STATE{alertname="EtcdRestoreUnconfirmed", severity="warning", namespace="a", cluster="demo", restore="undo"}', value: 0}
  - name: a drill that failed, until another one has succeeded
    interval: 1m
    input_series:
      - {series: 'etcd_operator_drill_failing{pod="operator", namespace="a", cluster="demo"}', values: "0 1 1 0"}
      - {series: 'etcd_operator_drill_failing{pod="operator", namespace="b", cluster="demo"}', values: "0x10"}
      # It hibernates.
      - {series: 'etcd_operator_drill_failing{pod="operator", namespace="c", cluster="demo"}', values: "1x10"}
      - {series: 'etcd_operator_cluster_size{pod="operator", namespace="c", cluster="demo"}', values: "0x10"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdDrillFailed", alertstate="firing"}', eval_time: 0m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdDrillFailed", alertstate="firing"}
        eval_time: 2m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdDrillFailed", alertstate="firing", severity="critical", class="backup", namespace="a", cluster="demo"}', value: 1}
      - {expr: 'ALERTS{alertname="EtcdDrillFailed", alertstate="firing"}', eval_time: 3m, exp_samples: []}
  - name: drills that are overdue have an hour left, and those that are not due say nothing
    interval: 2m
    input_series:
      - {series: 'etcd_operator_drill_overdue_timestamp_seconds{pod="operator", namespace="a", cluster="demo"}', values: "3600x100"}
      - {series: 'etcd_operator_drill_overdue_timestamp_seconds{pod="operator", namespace="b", cluster="demo"}', values: "360000x100"}
      # It hibernates.
      - {series: 'etcd_operator_drill_overdue_timestamp_seconds{pod="operator", namespace="c", cluster="demo"}', values: "3600x100"}
      - {series: 'etcd_operator_cluster_size{pod="operator", namespace="c", cluster="demo"}', values: "0x100"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdDrillOverdue", alertstate="firing"}', eval_time: 1h50m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdDrillOverdue", alertstate="firing"}
        eval_time: 2h10m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdDrillOverdue", alertstate="firing", severity="warning", class="backup", namespace="a", cluster="demo"}', value: 1}
  - name: no pod of the operator answers; a cluster, an agent and another operator are not taken for it
    interval: 1m
    input_series:
      - {series: 'up{job="operator-metrics", service="operator-etcd-operator-metrics", namespace="system"}', values: "1 1 0x30"}
      - {series: 'up{job="operator-metrics", service="operator-etcd-operator-metrics", namespace="other"}', values: "1x33"}
      - {series: 'up{job="agent-metrics", namespace="system"}', values: "1x33"}
      - {series: 'up{namespace="system", cluster="demo", instance="demo-0", job="etcd/system/demo", container="etcd", endpoint="metrics"}', values: "1x33"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdOperatorDown", alertstate="firing"}', eval_time: 11m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdOperatorDown", alertstate="firing"}
        eval_time: 13m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdOperatorDown", alertstate="firing", severity="warning", namespace="system"}', value: 1}
  - name: an operator that ends again and again, and one that was restarted
    interval: 1m
    input_series:
      - {series: 'up{job="operator-metrics", service="operator-etcd-operator-metrics", namespace="system", pod="a"}', values: "1x10 0 1x10 0 0 1 1 0 0 0 1 1 0 0 0 0 0 1 1 0 0 0 0 0 1"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdOperatorDown", alertstate="firing"}', eval_time: 21m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdOperatorDown", alertstate="firing"}
        eval_time: 40m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdOperatorDown", alertstate="firing", severity="warning", namespace="system"}', value: 1}
  - name: an operator that is scraped without the ServiceMonitor, by the name of its Service
    interval: 1m
    input_series:
      - {series: 'up{job="operator-etcd-operator-metrics", namespace="system"}', values: "1x30"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdOperatorDown"}', eval_time: 20m, exp_samples: []}
  - name: rounds that fail for good, some that failed while the API server was away, and those of another operator
    interval: 1m
    input_series:
      - {series: 'controller_runtime_reconcile_errors_total{job="operator-metrics", namespace="system", pod="a", controller="etcdcluster"}', values: "0+2x60"}
      - {series: 'controller_runtime_reconcile_errors_total{job="operator-metrics", namespace="system", pod="a", controller="etcdbackup"}', values: "0 100 200 300x57"}
      - {series: 'controller_runtime_reconcile_errors_total{job="operator-metrics", namespace="other", pod="a", controller="etcdcluster"}', values: "0+2x60"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdOperatorFailing", alertstate="firing"}', eval_time: 20m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdOperatorFailing", alertstate="firing"}
        eval_time: 35m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdOperatorFailing", alertstate="firing", severity="warning", namespace="system", controller="etcdcluster"}', value: 1}
  - name: a step that fails again and again, and one that failed twice
    interval: 1m
    input_series:
      - {series: 'etcd_operator_step_failures_total{pod="operator", namespace="a", cluster="demo", step="AddMember"}', values: "0+1x60"}
      - {series: 'etcd_operator_step_failures_total{pod="operator", namespace="b", cluster="demo", step="AddMember"}', values: "0 1 2x58"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdOperatorStepFailing", alertstate="firing"}', eval_time: 15m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdOperatorStepFailing", alertstate="firing"}
        eval_time: 25m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdOperatorStepFailing", alertstate="firing", severity="warning", namespace="a", cluster="demo", step="AddMember"}', value: 1}
  - name: a member that the operator finds ill for ten minutes
    interval: 1m
    input_series:
      - {series: 'etcd_operator_members{pod="operator", namespace="a", cluster="demo", role="voter", health="unhealthy"}', values: "0 1x30"}
      - {series: 'etcd_operator_members{pod="operator", namespace="b", cluster="demo", role="voter", health="healthy"}', values: "3x30"}
      # It hibernates.
      - {series: 'etcd_operator_members{pod="operator", namespace="c", cluster="demo", role="voter", health="unhealthy"}', values: "3x30"}
      - {series: 'etcd_operator_cluster_size{pod="operator", namespace="c", cluster="demo"}', values: "0x30"}
      - {series: 'etcd_operator_cluster_size{pod="operator", namespace="a", cluster="demo"}', values: "3x30"}
      # A restore stops its members.
      - {series: 'etcd_operator_members{pod="operator", namespace="d", cluster="demo", role="voter", health="unhealthy"}', values: "3x30"}
      - {series: 'etcd_operator_cluster_restoring{pod="operator", namespace="d", cluster="demo"}', values: "1x30"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdClusterMemberUnhealthy", alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdClusterMemberUnhealthy", alertstate="firing"}
        eval_time: 12m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdClusterMemberUnhealthy", alertstate="firing", severity="warning", class="process", namespace="a", cluster="demo"}', value: 1}
  - name: a change that waits for ever, and several that come to their end
    interval: 1m
    input_series:
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="a", cluster="demo", type="Progressing", status="True"}', values: "0 1x200"}
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="b", cluster="demo", type="Progressing", status="True"}', values: "0 1x100 0 1x100"}
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="a", cluster="demo", type="Ready", status="True"}', values: "0x201"}
      # An authority changes, and clients are given a day to follow.
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="c", cluster="demo", type="Progressing", status="True"}', values: "0 1x200"}
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="c", cluster="demo", type="Ready", status="True"}', values: "1 0x5 1x195"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdClusterChangeStuck", alertstate="firing"}', eval_time: 2h, exp_samples: []}
      - expr: ALERTS{alertname="EtcdClusterChangeStuck", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdClusterChangeStuck", alertstate="firing", severity="warning", namespace="a", cluster="demo"}', value: 1}
  - name: a rollout without progress is named, and a pending change is not stuck
    interval: 1m
    input_series:
      - {series: 'etcd_operator_cluster_rollout{pod="operator", namespace="failing", cluster="demo", phase="Active"}', values: "1x200"}
      - {series: 'etcd_operator_steps_total{pod="operator", namespace="failing", cluster="demo", step="RestartMember"}', values: "0 1x200"}
      - {series: 'etcd_operator_cluster_rollout{pod="operator", namespace="slow", cluster="demo", phase="Active"}', values: "1x200"}
      - {series: 'etcd_operator_steps_total{pod="operator", namespace="slow", cluster="demo", step="PromoteMember"}', values: "0x12 1x12 2x12 3x12"}
      - {series: 'etcd_operator_cluster_rollout{pod="operator", namespace="queued", cluster="demo", phase="Queued"}', values: "1x200"}
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="queued", cluster="demo", type="Progressing", status="True"}', values: "1x200"}
      # Its change waits for an unconfirmed restore, which has its own alert.
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="restored", cluster="demo", type="Progressing", status="True"}', values: "1x200"}
      - {series: 'etcd_operator_restore_unconfirmed{pod="operator", namespace="restored", cluster="demo", restore="undo"}', values: "1x200"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdRolloutFailing", alertstate="firing"}', eval_time: 15m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdRolloutFailing", alertstate="firing"}
        eval_time: 25m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdRolloutFailing", alertstate="firing", severity="warning", namespace="failing", cluster="demo"}', value: 1}
      - {expr: 'ALERTS{alertname="EtcdClusterChangeStuck"}', eval_time: 3h, exp_samples: []}
  - name: the condition Available is False for a while, and Unknown elsewhere
    interval: 1m
    input_series:
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="a", cluster="demo", type="Available", status="False"}', values: "0 1x30"}
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="b", cluster="demo", type="Available", status="False"}', values: "0x30"}
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="b", cluster="demo", type="Available", status="Unknown"}', values: "1x30"}
      # It hibernates.
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="c", cluster="demo", type="Available", status="False"}', values: "1x30"}
      - {series: 'etcd_operator_cluster_size{pod="operator", namespace="c", cluster="demo"}', values: "0x30"}
      - {series: 'etcd_operator_cluster_size{pod="operator", namespace="a", cluster="demo"}', values: "3x30"}
      # A restore that somebody has planned gives it other data, and then does not get on.
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="d", cluster="demo", type="Available", status="False"}', values: "1x30"}
      - {series: 'etcd_operator_cluster_restoring{pod="operator", namespace="d", cluster="demo"}', values: "1x15 0x15"}
      - {series: 'etcd_operator_cluster_restoring{pod="operator", namespace="a", cluster="demo"}', values: "0x30"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdClusterUnavailable", alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdClusterUnavailable", alertstate="firing"}
        eval_time: 4m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdClusterUnavailable", alertstate="firing", severity="critical", namespace="a", cluster="demo"}', value: 1}
      - expr: ALERTS{alertname="EtcdClusterUnavailable", alertstate="firing", namespace="d"}
        eval_time: 20m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdClusterUnavailable", alertstate="firing", severity="critical", namespace="d", cluster="demo"}', value: 1}
  - name: the condition CertificatesValid is False for a while, and Unknown elsewhere
    interval: 1m
    input_series:
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="a", cluster="demo", type="CertificatesValid", status="False"}', values: "0 1x30"}
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="b", cluster="demo", type="CertificatesValid", status="False"}', values: "0x30"}
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="b", cluster="demo", type="CertificatesValid", status="Unknown"}', values: "1x30"}
      # It hibernates, and needs them when it wakes.
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="c", cluster="demo", type="CertificatesValid", status="False"}', values: "1x30"}
      - {series: 'etcd_operator_cluster_size{pod="operator", namespace="c", cluster="demo"}', values: "0x30"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="a", cluster="demo", class="certificates", severity="critical"}', values: "0 1x30"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="a", cluster="demo", class="certificates", severity="warning"}', values: "0 1x30"}
      # Only the source of its certificates fails.
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="d", cluster="demo", type="CertificatesValid", status="False"}', values: "1x30"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="d", cluster="demo", class="certificates", severity="critical"}', values: "0x30"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="d", cluster="demo", class="certificates", severity="warning"}', values: "1x30"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdCertificateExpiring", alertstate="firing"}', eval_time: 5m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdCertificateExpiring", alertstate="firing"}
        eval_time: 7m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdCertificateExpiring", alertstate="firing", severity="critical", class="certificates", namespace="a", cluster="demo"}', value: 1}
  - name: the source of certificates fails for two hours, and elsewhere for some minutes
    interval: 1m
    input_series:
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="a", cluster="demo", class="certificates", severity="warning"}', values: "0 1x120"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="b", cluster="demo", class="certificates", severity="warning"}', values: "0 1x20 0x100"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="c", cluster="demo", class="certificates", severity="critical"}', values: "1x121"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdCertificateSourceFailing", alertstate="firing"}', eval_time: 1h, exp_samples: []}
      - expr: ALERTS{alertname="EtcdCertificateSourceFailing", alertstate="firing"}
        eval_time: 62m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdCertificateSourceFailing", alertstate="firing", severity="warning", class="certificates", namespace="a", cluster="demo"}', value: 1}
  - name: an incident that lasts longer than the operator takes to help; one that was over before; and one of another class
    interval: 1m
    input_series:
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="a", cluster="demo", class="node", severity="warning"}', values: "0 1x40"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="b", cluster="demo", class="node", severity="warning"}', values: "0 1x8 0x32"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="a", cluster="demo", class="network", severity="warning"}', values: "0 1x40"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="b", cluster="demo", class="network", severity="warning"}', values: "0 1x8 0x32"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="a", cluster="demo", class="volume", severity="warning"}', values: "0 1x40"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="b", cluster="demo", class="volume", severity="warning"}', values: "0 1x8 0x32"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="a", cluster="demo", class="data", severity="critical"}', values: "0 1x40"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="b", cluster="demo", class="data", severity="critical"}', values: "0 1x8 0x32"}
      # A database that has reached 80 % of its quota is no damaged data.
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="c", cluster="demo", class="data", severity="warning"}', values: "0 1x40"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="a", cluster="demo", class="time", severity="warning"}', values: "0 1x40"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="b", cluster="demo", class="time", severity="warning"}', values: "0 1x8 0x32"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="a", cluster="demo", class="configuration", severity="warning"}', values: "0 1x40"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="b", cluster="demo", class="configuration", severity="warning"}', values: "0 1x8 0x32"}
      - {series: 'etcd_operator_incidents_open{pod="operator", namespace="c", cluster="demo", class="process", severity="critical"}', values: "1x41"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdNodeLost", alertstate="firing"}', eval_time: 20m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdNodeLost", alertstate="firing"}
        eval_time: 22m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdNodeLost", alertstate="firing", severity="warning", class="node", namespace="a", cluster="demo"}', value: 1}
      - {expr: 'ALERTS{alertname="EtcdNetworkCut", alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdNetworkCut", alertstate="firing"}
        eval_time: 12m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdNetworkCut", alertstate="firing", severity="warning", class="network", namespace="a", cluster="demo"}', value: 1}
      - {expr: 'ALERTS{alertname="EtcdVolumeFailing", alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdVolumeFailing", alertstate="firing"}
        eval_time: 12m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdVolumeFailing", alertstate="firing", severity="warning", class="volume", namespace="a", cluster="demo"}', value: 1}
      - {expr: 'ALERTS{alertname="EtcdDataDamaged", alertstate="firing"}', eval_time: 15m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdDataDamaged", alertstate="firing"}
        eval_time: 17m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdDataDamaged", alertstate="firing", severity="critical", class="data", namespace="a", cluster="demo"}', value: 1}
      - {expr: 'ALERTS{alertname="EtcdClockWrong", alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdClockWrong", alertstate="firing"}
        eval_time: 12m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdClockWrong", alertstate="firing", severity="warning", class="time", namespace="a", cluster="demo"}', value: 1}
      - {expr: 'ALERTS{alertname="EtcdConfigurationRefused", alertstate="firing"}', eval_time: 15m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdConfigurationRefused", alertstate="firing"}
        eval_time: 17m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdConfigurationRefused", alertstate="firing", severity="warning", class="configuration", namespace="a", cluster="demo"}', value: 1}
  - name: an archiver that does not keep up
    interval: 1m
    input_series:
      - {series: 'etcd_operator_cluster_archiver_ready{pod="operator", namespace="a", cluster="demo"}', values: "1 0x30"}
      - {series: 'etcd_operator_cluster_archiver_ready{pod="operator", namespace="b", cluster="demo"}', values: "1x30"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdArchiverDown", alertstate="firing"}', eval_time: 3m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdArchiverDown", alertstate="firing"}
        eval_time: 4m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdArchiverDown", alertstate="firing", severity="critical", class="backup", namespace="a", cluster="demo"}', value: 1}
  - name: a secondary store that is more than an hour behind
    interval: 1m
    input_series:
      - {series: 'etcd_operator_secondary_store_complete_timestamp_seconds{pod="operator", namespace="a", cluster="demo"}', values: "0x80"}
      - {series: 'etcd_operator_secondary_store_complete_timestamp_seconds{pod="operator", namespace="b", cluster="demo"}', values: "0+60x80"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdSecondaryStoreLags", alertstate="firing"}', eval_time: 60m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdSecondaryStoreLags", alertstate="firing"}
        eval_time: 70m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdSecondaryStoreLags", alertstate="firing", severity="warning", class="backup", namespace="a", cluster="demo"}', value: 1}
  - name: a mirror that does not keep up
    interval: 1m
    input_series:
      - {series: 'etcd_operator_cluster_mirror_follows{pod="operator", namespace="a", cluster="demo"}', values: "1 0x30"}
      - {series: 'etcd_operator_cluster_mirror_follows{pod="operator", namespace="b", cluster="demo"}', values: "1x30"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdMirrorDown", alertstate="firing"}', eval_time: 5m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdMirrorDown", alertstate="firing"}
        eval_time: 7m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdMirrorDown", alertstate="firing", severity="warning", namespace="a", cluster="demo"}', value: 1}
  - name: a majority on one node that lasts, and one that is fixed in time
    interval: 1m
    input_series:
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="a", cluster="demo", type="MembersSpread", status="False"}', values: "0 1x40"}
      - {series: 'etcd_operator_cluster_condition{pod="operator", namespace="b", cluster="demo", type="MembersSpread", status="False"}', values: "0 1x20 0x20"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdMembersNotSpread", alertstate="firing"}', eval_time: 30m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdMembersNotSpread", alertstate="firing"}
        eval_time: 32m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdMembersNotSpread", alertstate="firing", severity="warning", namespace="a", cluster="demo"}', value: 1}
  - name: notifications that do not arrive, and some that did not while the webhook was restarted
    interval: 1m
    input_series:
      - {series: 'etcd_operator_cluster_notifications_arrive{pod="operator", namespace="a", cluster="demo"}', values: "1 0x30"}
      - {series: 'etcd_operator_cluster_notifications_arrive{pod="operator", namespace="b", cluster="demo"}', values: "1 0x10 1x20"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdNotificationsFail", alertstate="firing"}', eval_time: 15m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdNotificationsFail", alertstate="firing"}
        eval_time: 17m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdNotificationsFail", alertstate="firing", severity="warning", namespace="a", cluster="demo"}', value: 1}
  - name: the webhook's certificate ends in less than 15 days
    interval: 1m
    input_series:
      - {series: 'etcd_operator_webhook_certificate_expiry_timestamp_seconds{namespace="system"}', values: "1300000x400"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdOperatorWebhookCertificateExpiring", alertstate="firing"}', eval_time: 120m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdOperatorWebhookCertificateExpiring", alertstate="firing"}
        eval_time: 135m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdOperatorWebhookCertificateExpiring", alertstate="firing", severity="warning", namespace="system"}', value: 1}
  - name: five leaders in a quarter of an hour
    interval: 1m
    input_series:
      - {series: 'etcd_operator_cluster_leader_changes_total{pod="operator", namespace="a", cluster="demo"}', values: "0+1x40"}
      - {series: 'etcd_operator_cluster_leader_changes_total{pod="operator", namespace="b", cluster="demo"}', values: "0 1 2 3x37"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdClusterLeaderChangesOften", alertstate="firing"}', eval_time: 8m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdClusterLeaderChangesOften", alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdClusterLeaderChangesOften", alertstate="firing", severity="warning", namespace="a", cluster="demo"}', value: 1}
  - name: no member has a leader; elsewhere one is cut off
    interval: 1m
    input_series:
      - {series: 'etcd_server_has_leader{namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics"}', values: "1 0x10"}
      - {series: 'etcd_server_has_leader{namespace="a", cluster="demo", instance="demo-1", job="etcd/a/demo", container="etcd", endpoint="metrics"}', values: "1 0x10"}
      - {series: 'etcd_server_has_leader{namespace="b", cluster="demo", instance="demo-0", job="etcd/b/demo", container="etcd", endpoint="metrics"}', values: "1 0x10"}
      - {series: 'etcd_server_has_leader{namespace="b", cluster="demo", instance="demo-1", job="etcd/b/demo", container="etcd", endpoint="metrics"}', values: "1x11"}
      # Its first member has started again after a restore, and waits for the others.
      - {series: 'etcd_server_has_leader{namespace="c", cluster="demo", instance="demo-0", job="etcd/c/demo", container="etcd", endpoint="metrics"}', values: "0x11"}
      - {series: 'etcd_operator_cluster_restoring{pod="operator", namespace="c", cluster="demo"}', values: "1x11"}
      - {series: 'etcd_operator_cluster_restoring{pod="operator", namespace="a", cluster="demo"}', values: "0x11"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdNoLeader", alertstate="firing"}', eval_time: 1m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdNoLeader", alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdNoLeader", alertstate="firing", severity="critical", namespace="a", cluster="demo"}', value: 1}
  - name: a member is cut off; elsewhere none has a leader
    interval: 1m
    input_series:
      - {series: 'etcd_server_has_leader{namespace="b", cluster="demo", instance="demo-0", job="etcd/b/demo", container="etcd", endpoint="metrics"}', values: "1 0x10"}
      - {series: 'etcd_server_has_leader{namespace="b", cluster="demo", instance="demo-1", job="etcd/b/demo", container="etcd", endpoint="metrics"}', values: "1 0x10"}
      - {series: 'etcd_server_has_leader{namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics"}', values: "1 0x10"}
      - {series: 'etcd_server_has_leader{namespace="a", cluster="demo", instance="demo-1", job="etcd/a/demo", container="etcd", endpoint="metrics"}', values: "1x11"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdMemberCutOff", alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdMemberCutOff", alertstate="firing"}
        eval_time: 4m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdMemberCutOff", alertstate="firing", severity="warning", class="network", namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics"}', value: 1}
  - name: a member does not answer; an operator that does not is no member
    interval: 1m
    input_series:
      - {series: 'up{namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics"}', values: "1 0x20"}
      - {series: 'up{namespace="a", cluster="demo", instance="demo-1", job="etcd/a/demo", container="etcd", endpoint="metrics"}', values: "1x21"}
      - {series: 'up{job="operator-metrics", namespace="system"}', values: "0x21"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdMemberDown", alertstate="firing"}', eval_time: 5m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdMemberDown", alertstate="firing"}
        eval_time: 7m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdMemberDown", alertstate="firing", severity="warning", class="process", namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics"}', value: 1}
  - name: a disk that takes half a second, and one that is fast
    interval: 1m
    input_series:
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics", le="0.128"}', values: "0+30x30"}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics", le="0.512"}', values: "0+60x30"}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics", le="+Inf"}', values: "0+60x30"}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{namespace="b", cluster="demo", instance="demo-0", job="etcd/b/demo", container="etcd", endpoint="metrics", le="0.128"}', values: "0+60x30"}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{namespace="b", cluster="demo", instance="demo-0", job="etcd/b/demo", container="etcd", endpoint="metrics", le="0.512"}', values: "0+60x30"}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{namespace="b", cluster="demo", instance="demo-0", job="etcd/b/demo", container="etcd", endpoint="metrics", le="+Inf"}', values: "0+60x30"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdDiskSlow", alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdDiskSlow", alertstate="firing"}
        eval_time: 13m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdDiskSlow", alertstate="firing", severity="warning", class="disk", namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics"}', value: 1}
  - name: a network that takes half a second to one of two members, and one that is fast
    interval: 1m
    input_series:
      - {series: 'etcd_network_peer_round_trip_time_seconds_bucket{namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics", To="1", le="0.128"}', values: "0+30x30"}
      - {series: 'etcd_network_peer_round_trip_time_seconds_bucket{namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics", To="1", le="0.512"}', values: "0+60x30"}
      - {series: 'etcd_network_peer_round_trip_time_seconds_bucket{namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics", To="1", le="+Inf"}', values: "0+60x30"}
      - {series: 'etcd_network_peer_round_trip_time_seconds_bucket{namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics", To="2", le="0.128"}', values: "0+60x30"}
      - {series: 'etcd_network_peer_round_trip_time_seconds_bucket{namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics", To="2", le="0.512"}', values: "0+60x30"}
      - {series: 'etcd_network_peer_round_trip_time_seconds_bucket{namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics", To="2", le="+Inf"}', values: "0+60x30"}
      - {series: 'etcd_network_peer_round_trip_time_seconds_bucket{namespace="b", cluster="demo", instance="demo-0", job="etcd/b/demo", container="etcd", endpoint="metrics", To="1", le="0.128"}', values: "0+60x30"}
      - {series: 'etcd_network_peer_round_trip_time_seconds_bucket{namespace="b", cluster="demo", instance="demo-0", job="etcd/b/demo", container="etcd", endpoint="metrics", To="1", le="0.512"}', values: "0+60x30"}
      - {series: 'etcd_network_peer_round_trip_time_seconds_bucket{namespace="b", cluster="demo", instance="demo-0", job="etcd/b/demo", container="etcd", endpoint="metrics", To="1", le="+Inf"}', values: "0+60x30"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdNetworkSlow", alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdNetworkSlow", alertstate="firing"}
        eval_time: 13m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdNetworkSlow", alertstate="firing", severity="warning", class="network", namespace="a", cluster="demo", instance="demo-0"}', value: 1}
  - name: a database that passes 80 % of its quota, and one that does not
    interval: 1m
    input_series:
      - {series: 'etcd_mvcc_db_total_size_in_bytes{namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics"}', values: "70 85x30"}
      - {series: 'etcd_server_quota_backend_bytes{namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics"}', values: "100x40"}
      - {series: 'etcd_mvcc_db_total_size_in_bytes{namespace="a", cluster="demo", instance="demo-1", job="etcd/a/demo", container="etcd", endpoint="metrics"}', values: "70x31"}
      - {series: 'etcd_server_quota_backend_bytes{namespace="a", cluster="demo", instance="demo-1", job="etcd/a/demo", container="etcd", endpoint="metrics"}', values: "100x40"}
      - {series: 'etcd_mvcc_db_total_size_in_bytes{namespace="b", cluster="demo", instance="demo-0", job="etcd/b/demo", container="etcd", endpoint="metrics"}', values: "80x31"}
      - {series: 'etcd_server_quota_backend_bytes{namespace="b", cluster="demo", instance="demo-0", job="etcd/b/demo", container="etcd", endpoint="metrics"}', values: "100x40"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdDatabaseFilling", alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdDatabaseFilling", alertstate="firing"}
        eval_time: 12m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdDatabaseFilling", alertstate="firing", severity="warning", class="data", namespace="a", cluster="demo"}', value: 1}
  - name: a database that passes 95 % of its quota, and one that does not
    interval: 1m
    input_series:
      - {series: 'etcd_mvcc_db_total_size_in_bytes{namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics"}', values: "90 96x30"}
      - {series: 'etcd_server_quota_backend_bytes{namespace="a", cluster="demo", instance="demo-0", job="etcd/a/demo", container="etcd", endpoint="metrics"}', values: "100x40"}
      - {series: 'etcd_mvcc_db_total_size_in_bytes{namespace="a", cluster="demo", instance="demo-1", job="etcd/a/demo", container="etcd", endpoint="metrics"}', values: "70x31"}
      - {series: 'etcd_server_quota_backend_bytes{namespace="a", cluster="demo", instance="demo-1", job="etcd/a/demo", container="etcd", endpoint="metrics"}', values: "100x40"}
      - {series: 'etcd_mvcc_db_total_size_in_bytes{namespace="b", cluster="demo", instance="demo-0", job="etcd/b/demo", container="etcd", endpoint="metrics"}', values: "95x31"}
      - {series: 'etcd_server_quota_backend_bytes{namespace="b", cluster="demo", instance="demo-0", job="etcd/b/demo", container="etcd", endpoint="metrics"}', values: "100x40"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdDatabaseFull", alertstate="firing"}', eval_time: 1m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdDatabaseFull", alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdDatabaseFull", alertstate="firing", severity="critical", class="data", namespace="a", cluster="demo"}', value: 1}
  - name: a member whose disk stalls, and recovers
    interval: 1m
    input_series:
      - {series: 'etcd_operator_member_disk_problem{namespace="a", cluster="demo", member="demo-1", reason="DiskStalled"}', values: "_ _ 1 1 stale"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdMemberDiskProblem", alertstate="firing"}', eval_time: 1m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdMemberDiskProblem", alertstate="firing"}
        eval_time: 2m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdMemberDiskProblem", alertstate="firing", severity="warning", class="disk", namespace="a", cluster="demo", member="demo-1", reason="DiskStalled"}', value: 1}
      - {expr: 'ALERTS{alertname="EtcdMemberDiskProblem", alertstate="firing"}', eval_time: 5m, exp_samples: []}
  - name: one OOM kill, and a second one of the same or of another member
    interval: 1m
    input_series:
      - {series: 'etcd_operator_member_oom_kill_timestamp_seconds{namespace="a", cluster="same", member="same-0"}', values: "10x4 300x4 stale"}
      - {series: 'etcd_operator_member_oom_kill_timestamp_seconds{namespace="a", cluster="other", member="other-0"}', values: "10x9 stale"}
      - {series: 'etcd_operator_member_oom_kill_timestamp_seconds{namespace="a", cluster="other", member="other-1"}', values: "_x5 300x4 stale"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="EtcdMemberOOMKilled"}', eval_time: 4m, exp_samples: []}
      - expr: ALERTS{alertname="EtcdMemberOOMKilled", alertstate="firing"}
        eval_time: 7m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdMemberOOMKilled", alertstate="firing", severity="warning", namespace="a", cluster="same"}', value: 1}
          - {labels: 'ALERTS{alertname="EtcdMemberOOMKilled", alertstate="firing", severity="warning", namespace="a", cluster="other"}', value: 1}
      - {expr: 'ALERTS{alertname="EtcdMemberOOMKilled"}', eval_time: 80m, exp_samples: []}
  - name: earlier data, until it is dismissed
    interval: 1m
    input_series:
      - {series: 'etcd_operator_cluster_earlier_data{namespace="a", cluster="demo"}', values: "1x6 stale"}
    promql_expr_test:
      - expr: ALERTS{alertname="EtcdEarlierDataFound", alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdEarlierDataFound", alertstate="firing", severity="warning", namespace="a", cluster="demo"}', value: 1}
      - {expr: 'ALERTS{alertname="EtcdEarlierDataFound"}', eval_time: 8m, exp_samples: []}
  - name: a restore does not fit, until the volumes are expanded
    interval: 1m
    input_series:
      - {series: 'etcd_operator_cluster_condition{namespace="a", cluster="demo", type="RestoreFits", status="False"}', values: "1x11 stale"}
    promql_expr_test:
      - expr: ALERTS{alertname="EtcdRestoreDoesNotFit", alertstate="firing"}
        eval_time: 11m
        exp_samples:
          - {labels: 'ALERTS{alertname="EtcdRestoreDoesNotFit", alertstate="firing", severity="warning", namespace="a", cluster="demo"}', value: 1}
      - {expr: 'ALERTS{alertname="EtcdRestoreDoesNotFit"}', eval_time: 13m, exp_samples: []}
