{{- if .Values.metrics.prometheusRule.enabled }}
{{- $runbook := printf "%s/blob/%s/docs/alerts.md" .Chart.Home .Chart.AppVersion }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "etcd-operator.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "etcd-operator.labelsWith" (list . .Values.metrics.prometheusRule.labels) | nindent 4 }}
spec:
  groups:
    # Those about clusters do not depend on which pod of the operator tells of them. When it is replaced, people would be called again, and what has lasted for
    # an hour would begin anew.
    - name: etcd-operator
      rules:
        - alert: EtcdOperatorDown
          # The second job, without a service, is that of whoever scrapes the pods without the ServiceMonitor.
          # One that ends again and again answers for minutes in between: without a permission, or a definition, until its caches give up.
          expr: absent(min_over_time(up{job=~"{{ include "etcd-operator.job" . }}|{{ include "etcd-operator.fullname" . }}-metrics", service=~"{{ include "etcd-operator.fullname" . }}-metrics|", namespace="{{ .Release.Namespace }}"}[5m]) == 1)
          for: 10m
          labels:
            severity: warning
            # What is absent has no labels, and many route alerts by this one.
            namespace: {{ .Release.Namespace }}
          annotations:
            summary: The etcd operator is down
            description: No operator pod has been reachable for 10 minutes, or all of them keep restarting. Clusters keep serving, but are not repaired or updated. Check the pods in the namespace {{ .Release.Namespace }} and their logs.
            runbook_url: {{ $runbook }}#etcdoperatordown
        - alert: EtcdOperatorFailing
          # One that can read, but not write a status, looks well: what it has said last stays. It tries again every 30 seconds at least.
          expr: sum by (namespace, controller) (increase(controller_runtime_reconcile_errors_total{job=~"{{ include "etcd-operator.job" . }}|{{ include "etcd-operator.fullname" . }}-metrics", namespace="{{ .Release.Namespace }}"}[10m])) > 10
          for: 20m
          labels:
            severity: warning
          annotations:
            summary: The etcd operator keeps failing to reconcile
            description: {{ `'The controller {{ $labels.controller }} has been failing for 20 minutes. Its objects may not be repaired or updated, and their status may be stale. Check the operator log in the namespace {{ $labels.namespace }}.'` }}
            runbook_url: {{ $runbook }}#etcdoperatorfailing
        - alert: EtcdOperatorStepFailing
          expr: sum by (namespace, cluster, step) (increase(etcd_operator_step_failures_total[15m])) > 3
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: An operator step keeps failing
            description: {{ `'Step {{ $labels.step }} of {{ $labels.namespace }}/{{ $labels.cluster }} keeps failing. Check the conditions and events of the EtcdCluster.'` }}
            runbook_url: {{ $runbook }}#etcdoperatorstepfailing
        - alert: EtcdClusterMemberUnhealthy
          expr: sum by (namespace, cluster) (etcd_operator_members{health!="healthy"}) > 0 unless on (namespace, cluster) (etcd_operator_cluster_size == 0 or etcd_operator_cluster_restoring == 1)
          for: 10m
          labels:
            severity: warning
            class: process
          annotations:
            summary: An etcd cluster has an unhealthy member
            description: {{ `'{{ $value }} member(s) of {{ $labels.namespace }}/{{ $labels.cluster }} have been unhealthy for 10 minutes. The Degraded condition of the EtcdCluster lists them with the cause.'` }}
            runbook_url: {{ $runbook }}#etcdclustermemberunhealthy
        - alert: EtcdMemberDiskProblem
          expr: max by (namespace, cluster, member, reason) (etcd_operator_member_disk_problem) == 1
          labels:
            severity: warning
            class: disk
          annotations:
            summary: The disk of an etcd member is slow or stalled
            description: {{ `'Member {{ $labels.member }} of {{ $labels.namespace }}/{{ $labels.cluster }} reports {{ $labels.reason }}. The Degraded condition of the EtcdCluster has the latencies.'` }}
            runbook_url: {{ $runbook }}#etcdmemberdiskproblem
        - alert: EtcdMemberOOMKilled
          # Each value of a member's series is one kill. The member is back too soon for the other alerts.
          expr: sum by (namespace, cluster) (max by (namespace, cluster, member) (changes(etcd_operator_member_oom_kill_timestamp_seconds[1h])) + 1) > 1
          labels:
            severity: warning
          annotations:
            summary: etcd members are repeatedly OOMKilled
            description: {{ `'Members of {{ $labels.namespace }}/{{ $labels.cluster }} have run out of memory {{ $value }} times. Raise the memory request in spec.podTemplate.spec.resources of the EtcdCluster, and the limit if there is one.'` }}
            runbook_url: {{ $runbook }}#etcdmemberoomkilled
        - alert: EtcdClusterUnavailable
          # One that hibernates, or is given other data, is as somebody wants it to be.
          expr: max by (namespace, cluster) (etcd_operator_cluster_condition{type="Available", status="False"}) == 1 unless on (namespace, cluster) (etcd_operator_cluster_size == 0 or etcd_operator_cluster_restoring == 1)
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: An etcd cluster does not accept writes
            description: {{ `'{{ $labels.namespace }}/{{ $labels.cluster }} has been unavailable for 2 minutes. The Available condition has the cause: no quorum, no ready pod, or an alarm.'` }}
            runbook_url: {{ $runbook }}#etcdclusterunavailable
        - alert: EtcdClusterChangeStuck
          # While clients are given time to follow a change of the authority, the cluster is Ready: nobody has to do anything.
          expr: max by (namespace, cluster) (etcd_operator_cluster_condition{type="Progressing", status="True"}) == 1 unless on (namespace, cluster) (etcd_operator_cluster_condition{type="Ready", status="True"} == 1 or etcd_operator_cluster_rollout{phase!="Active"} == 1 or etcd_operator_restore_unconfirmed == 1)
          for: 2h
          labels:
            severity: warning
          annotations:
            summary: A change to an etcd cluster is stuck
            description: {{ `'{{ $labels.namespace }}/{{ $labels.cluster }} has not matched its spec for 2 hours. The Progressing condition of the EtcdCluster shows what the operator is waiting for.'` }}
            runbook_url: {{ $runbook }}#etcdclusterchangestuck
        - alert: EtcdRolloutFailing
          expr: max by (namespace, cluster) (etcd_operator_cluster_rollout{phase="Active"}) == 1 unless on (namespace, cluster) increase(etcd_operator_steps_total{step=~"RestartMember|ResizeMember|PromoteMember"}[5m]) > 0
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: The rollout of an etcd cluster is failing
            description: {{ `'The rollout of {{ $labels.namespace }}/{{ $labels.cluster }} has made no progress for 15 minutes. It keeps its slot, so queued clusters wait. See its Progressing and Degraded conditions.'` }}
            runbook_url: {{ $runbook }}#etcdrolloutfailing
        - alert: EtcdClusterPaused
          expr: max by (namespace, cluster) (etcd_operator_cluster_paused) == 1 unless on (namespace, cluster) etcd_operator_cluster_size == 0
          for: 2d
          labels:
            severity: warning
          annotations:
            summary: An etcd cluster has been paused for days
            description: {{ `'{{ $labels.namespace }}/{{ $labels.cluster }} has been paused for 2 days. Lost members are not replaced, certificates are not renewed, and spec changes are not applied. Set spec.paused to false.'` }}
            runbook_url: {{ $runbook }}#etcdclusterpaused
        - alert: EtcdCertificateExpiring
          # While only their source fails, those that there are stay in use.
          expr: max by (namespace, cluster) (etcd_operator_cluster_condition{type="CertificatesValid", status="False"}) == 1 unless on (namespace, cluster) (etcd_operator_cluster_size == 0 or etcd_operator_incidents_open{class="certificates", severity="warning"} > ignoring (severity) etcd_operator_incidents_open{class="certificates", severity="critical"})
          for: 5m
          labels:
            severity: critical
            class: certificates
          annotations:
            summary: Certificates of an etcd cluster are not being renewed
            description: {{ `'A certificate of {{ $labels.namespace }}/{{ $labels.cluster }} is overdue for renewal or cannot be renewed. The CertificatesValid condition shows the certificate, its expiry and the cause.'` }}
            runbook_url: {{ $runbook }}#etcdcertificateexpiring
        - alert: EtcdCertificateSourceFailing
          expr: sum by (namespace, cluster) (etcd_operator_incidents_open{class="certificates", severity="warning"}) > 0
          for: 1h
          labels:
            severity: warning
            class: certificates
          annotations:
            summary: The certificate source of an etcd cluster is failing
            description: {{ `'cert-manager or your Secret has provided no usable certificate for {{ $labels.namespace }}/{{ $labels.cluster }} for an hour. The cluster keeps its current certificates until they expire. The CertificatesValid condition shows the expiry and the cause.'` }}
            runbook_url: {{ $runbook }}#etcdcertificatesourcefailing
        - alert: EtcdNodeLost
          expr: sum by (namespace, cluster) (etcd_operator_incidents_open{class="node"}) > 0
          for: 20m
          labels:
            severity: warning
            class: node
          annotations:
            summary: An etcd member has no node
            description: {{ `'A member of {{ $labels.namespace }}/{{ $labels.cluster }} has had no node for 20 minutes and has not been replaced. Recover the node, or add capacity. The Degraded condition of the EtcdCluster shows the member, the node and what the operator is waiting for.'` }}
            runbook_url: {{ $runbook }}#etcdnodelost
        - alert: EtcdMembersNotSpread
          expr: max by (namespace, cluster) (etcd_operator_cluster_condition{type="MembersSpread", status="False"}) == 1
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: One node or zone has a majority of an etcd cluster's members
            description: {{ `'The failure of one node or zone would lose the quorum of {{ $labels.namespace }}/{{ $labels.cluster }}, although more are available. The condition MembersSpread names the member to replace.'` }}
            runbook_url: {{ $runbook }}#etcdmembersnotspread
        - alert: EtcdNetworkCut
          expr: sum by (namespace, cluster) (etcd_operator_incidents_open{class="network"}) > 0
          for: 10m
          labels:
            severity: warning
            class: network
          annotations:
            summary: Members of an etcd cluster are unreachable
            description: {{ `'For 10 minutes, members of {{ $labels.namespace }}/{{ $labels.cluster }} have been unable to reach each other, or the operator has been unable to reach one. Another failure may stop writes. The Degraded condition of the EtcdCluster lists the broken connections.'` }}
            runbook_url: {{ $runbook }}#etcdnetworkcut
        - alert: EtcdVolumeFailing
          expr: sum by (namespace, cluster) (etcd_operator_incidents_open{class="volume"}) > 0
          for: 10m
          labels:
            severity: warning
            class: volume
          annotations:
            summary: A volume of an etcd cluster is failing
            description: {{ `'A volume of {{ $labels.namespace }}/{{ $labels.cluster }} has been lost, full or pending for 10 minutes, and the operator cannot fix it. The Degraded condition of the EtcdCluster shows the volume and what to do.'` }}
            runbook_url: {{ $runbook }}#etcdvolumefailing
        - alert: EtcdDataDamaged
          expr: sum by (namespace, cluster) (etcd_operator_incidents_open{class="data", severity="critical"}) > 0
          for: 15m
          labels:
            severity: critical
            class: data
          annotations:
            summary: Data of an etcd cluster is corrupt, or an alarm is raised
            description: {{ `'A member of {{ $labels.namespace }}/{{ $labels.cluster }} has had corrupt or diverged data, or an active alarm, for 15 minutes, and the operator cannot repair it. Do not delete any PVCs. Check the Degraded condition of the EtcdCluster.'` }}
            runbook_url: {{ $runbook }}#etcddatadamaged
        - alert: EtcdClockWrong
          expr: sum by (namespace, cluster) (etcd_operator_incidents_open{class="time"}) > 0
          for: 10m
          labels:
            severity: warning
            class: time
          annotations:
            summary: Clock skew affects an etcd cluster
            description: {{ `'A clock that {{ $labels.namespace }}/{{ $labels.cluster }} depends on has been wrong for 10 minutes, so certificates may be rejected. Check time synchronization on the nodes. The conditions of the EtcdCluster show the difference.'` }}
            runbook_url: {{ $runbook }}#etcdclockwrong
        - alert: EtcdConfigurationRefused
          expr: sum by (namespace, cluster) (etcd_operator_incidents_open{class="configuration"}) > 0
          for: 15m
          labels:
            severity: warning
            class: configuration
          annotations:
            summary: The spec of an etcd cluster cannot be applied
            description: {{ `'The spec of {{ $labels.namespace }}/{{ $labels.cluster }} has been blocked for 15 minutes. The conditions of the EtcdCluster show what to correct.'` }}
            runbook_url: {{ $runbook }}#etcdconfigurationrefused
        - alert: EtcdArchiverDown
          expr: min by (namespace, cluster) (etcd_operator_cluster_archiver_ready) == 0
          for: 3m
          labels:
            severity: critical
            class: backup
          annotations:
            summary: The continuous archive of an etcd cluster has stopped
            description: {{ `'The archiver of {{ $labels.namespace }}/{{ $labels.cluster }} has been behind for 3 minutes, so recent writes could be lost in a disaster. The Archived condition has the cause.'` }}
            reason: ArchiverNotReady
            runbook_url: {{ $runbook }}#etcdarchiverdown
        - alert: EtcdArchiverLags
          expr: etcd_archiver_lag_seconds > etcd_archiver_lag_target_seconds
          for: 5m
          labels:
            severity: warning
            class: backup
          annotations:
            summary: The continuous archive of an etcd cluster is lagging
            description: {{ `'The archiver of {{ $labels.namespace }}/{{ $labels.cluster }} has exceeded its target lag for 5 minutes and is now {{ $value | humanizeDuration }} behind. Writes from that period could be lost in a disaster. Check its log; the usual cause is a slow store.'` }}
            runbook_url: {{ $runbook }}#etcdarchiverlags
        - alert: EtcdSecondaryStoreLags
          expr: time() - max by (namespace, cluster) (etcd_operator_secondary_store_complete_timestamp_seconds) > 3600
          for: 5m
          labels:
            severity: warning
            class: backup
          annotations:
            summary: The secondary backup store of an etcd cluster is lagging
            description: {{ `'The secondary store of {{ $labels.namespace }}/{{ $labels.cluster }} is {{ $value | humanizeDuration }} behind the primary store. The Copied condition of the EtcdCluster has the cause.'` }}
            reason: CopyFailing or Copying
            runbook_url: {{ $runbook }}#etcdsecondarystorelags
        - alert: EtcdMirrorDown
          expr: min by (namespace, cluster) (etcd_operator_cluster_mirror_follows) == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The mirror of an etcd cluster is behind its source
            description: {{ `'The mirror of {{ $labels.namespace }}/{{ $labels.cluster }} has been behind for 5 minutes. If the source compacts changes that are not mirrored yet, you must restart the migration. The Mirrored condition of the EtcdCluster has the cause.'` }}
            runbook_url: {{ $runbook }}#etcdmirrordown
        - alert: EtcdNotificationsFail
          # The operator tries again every ten minutes at least.
          expr: min by (namespace, cluster) (etcd_operator_cluster_notifications_arrive) == 0
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: Notifications for an etcd cluster are not being delivered
            description: {{ `'The notification webhook of {{ $labels.namespace }}/{{ $labels.cluster }} has been failing for 15 minutes, so incidents are not reported there. The Notified condition of the EtcdCluster has the error.'` }}
            runbook_url: {{ $runbook }}#etcdnotificationsfail
        - alert: EtcdBackupFailed
          expr: max by (namespace, cluster) (etcd_operator_scheduled_backup_failing) == 1 unless on (namespace, cluster) etcd_operator_cluster_size == 0
          labels:
            severity: warning
            class: backup
          annotations:
            summary: A scheduled backup of an etcd cluster has failed
            description: {{ `'The newest scheduled backup of {{ $labels.namespace }}/{{ $labels.cluster }} failed, or does not match the data of the cluster. For the cause, run: kubectl describe etcdbackups.etcd.etcd.io --namespace {{ $labels.namespace }} --selector etcd.etcd.io/scheduled-for={{ $labels.cluster }}. Fix it, then take a backup or wait for the next one.'` }}
            reason: BackupFailed
            runbook_url: {{ $runbook }}#etcdbackupfailed
        - alert: EtcdBackupDataMissing
          expr: count by (namespace, cluster) (time() - etcd_operator_backup_missing_since_timestamp_seconds < 86400 or increase(etcd_archiver_data_losses_total[1h]) > 0)
          labels:
            severity: critical
            class: backup
          annotations:
            summary: The store has lost backups of an etcd cluster
            description: {{ `'A backup or a part of the continuous archive of {{ $labels.namespace }}/{{ $labels.cluster }} is no longer in the store. Take a new backup, then find out what deleted the data, such as a lifecycle rule.'` }}
            reason: DataMissing or ArchiveDataMissing
            runbook_url: {{ $runbook }}#etcdbackupdatamissing
        - alert: EtcdBackupOverdue
          expr: time() > max by (namespace, cluster) (etcd_operator_scheduled_backup_overdue_timestamp_seconds) unless on (namespace, cluster) etcd_operator_cluster_size == 0
          for: 1h
          labels:
            severity: critical
            class: backup
          annotations:
            summary: Scheduled backups of an etcd cluster are overdue
            description: {{ `'Two consecutive scheduled runs produced no usable backup of {{ $labels.namespace }}/{{ $labels.cluster }}. Writes since the last backup could be lost. Check the conditions of the newest EtcdBackup, or the operator log if there is none.'` }}
            reason: BackupOverdue
            runbook_url: {{ $runbook }}#etcdbackupoverdue
        - alert: EtcdBackupUnverified
          expr: time() - max by (namespace, cluster) (etcd_operator_scheduled_backup_unverified_since_timestamp_seconds) > {{ int .Values.metrics.prometheusRule.unverifiedDays }} * 86400 unless on (namespace, cluster) etcd_operator_cluster_size == 0
          for: 1h
          labels:
            severity: warning
            class: backup
          annotations:
            summary: Backups of an etcd cluster are not being verified
            description: {{ `'No scheduled backup of {{ $labels.namespace }}/{{ $labels.cluster }} has passed a test restore for {{ $value | humanizeDuration }}. Check the Verified condition of the newest backups. Common causes are a missing private key, too little disk space, and an image that cannot be pulled.'` }}
            reason: BackupUnverified
            runbook_url: {{ $runbook }}#etcdbackupunverified
        - alert: EtcdRetentionFailing
          expr: max by (namespace, cluster) (etcd_operator_retention_failing) == 1
          labels:
            severity: warning
            class: backup
          annotations:
            summary: Expired backups of an etcd cluster cannot be deleted
            description: {{ `'A store of {{ $labels.namespace }}/{{ $labels.cluster }} keeps growing, because expired data cannot be deleted. The BackedUp, Archived or Copied condition has the cause.'` }}
            reason: RetentionFailed, PruningFailed or CopyPruningFailed
            runbook_url: {{ $runbook }}#etcdretentionfailing
        - alert: EtcdBackupKeyUnusable
          expr: max by (namespace, cluster) (etcd_operator_cluster_condition{type="Decryptable", status="False"}) == 1
          for: 15m
          labels:
            severity: critical
            class: backup
          annotations:
            summary: The backups of an etcd cluster cannot be decrypted
            description: {{ `'The Secret in spec.backup.encryption.identitySecret of {{ $labels.namespace }}/{{ $labels.cluster }} has no usable private key, so a restore would fail. The Decryptable condition has the cause.'` }}
            reason: KeyUnusable
            runbook_url: {{ $runbook }}#etcdbackupkeyunusable
        - alert: EtcdDrillFailed
          expr: max by (namespace, cluster) (etcd_operator_drill_failing) == 1 unless on (namespace, cluster) etcd_operator_cluster_size == 0
          labels:
            severity: critical
            class: backup
          annotations:
            summary: A restore drill of an etcd cluster has failed
            description: {{ `'The last drill of {{ $labels.namespace }}/{{ $labels.cluster }} failed, so a real restore would probably fail too. Fix the cause in the Drilled condition of the EtcdCluster. The alert resolves with the next successful drill, or when neither spec.backup.drill nor the annotation etcd.etcd.io/drill is set.'` }}
            reason: DrillFailed
            runbook_url: {{ $runbook }}#etcddrillfailed
        - alert: EtcdDrillOverdue
          expr: time() > max by (namespace, cluster) (etcd_operator_drill_overdue_timestamp_seconds) unless on (namespace, cluster) etcd_operator_cluster_size == 0
          for: 1h
          labels:
            severity: warning
            class: backup
          annotations:
            summary: Restore drills of an etcd cluster are overdue
            description: {{ `'Two consecutive drills of {{ $labels.namespace }}/{{ $labels.cluster }} did not succeed. status.backup of the EtcdCluster shows why the last one failed, or what the next one is waiting for.'` }}
            reason: DrillOverdue
            runbook_url: {{ $runbook }}#etcddrilloverdue
        - alert: EtcdRestoreFailed
          expr: max by (namespace, cluster, restore) (etcd_operator_restore_failed) == 1
          labels:
            severity: critical
          annotations:
            summary: A restore of an etcd cluster has failed
            description: {{ `'EtcdRestore {{ $labels.namespace }}/{{ $labels.restore }} of {{ $labels.cluster }} failed. Its Complete condition shows the cause, and whether the cluster has its previous data. Fix the cause and create another EtcdRestore. Delete this one to resolve the alert.'` }}
            runbook_url: {{ $runbook }}#etcdrestorefailed
        - alert: EtcdRestoreDoesNotFit
          expr: max by (namespace, cluster) (etcd_operator_cluster_condition{type="RestoreFits", status="False"}) == 1
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The volumes of an etcd cluster are too small for a restore
            description: {{ `'A restore in place may not fit on the volumes of {{ $labels.namespace }}/{{ $labels.cluster }}. For the size that they need, run: kubectl etcd status {{ $labels.cluster }} --namespace {{ $labels.namespace }}'` }}
            runbook_url: {{ $runbook }}#etcdrestoredoesnotfit
        - alert: EtcdEarlierDataFound
          expr: max by (namespace, cluster) (etcd_operator_cluster_earlier_data) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: An etcd cluster does not continue the data in its store
            description: {{ `'The store of {{ $labels.namespace }}/{{ $labels.cluster }} has data of an earlier cluster with this name. For the commands that restore or dismiss it, run: kubectl etcd status {{ $labels.cluster }} --namespace {{ $labels.namespace }}'` }}
            runbook_url: {{ $runbook }}#etcdearlierdatafound
        - alert: EtcdRestoreUnconfirmed
          expr: max by (namespace, cluster, restore) (etcd_operator_restore_unconfirmed) == 1
          for: 2d
          labels:
            severity: warning
          annotations:
            summary: A restore of an etcd cluster is waiting for confirmation
            description: {{ `'EtcdRestore {{ $labels.namespace }}/{{ $labels.restore }} has been unconfirmed for 2 days. Meanwhile {{ $labels.cluster }} also keeps its previous data, and changes to its size, version, storage, TLS and users are deferred. Check the data, then run kubectl etcd restore confirm {{ $labels.restore }} --namespace {{ $labels.namespace }}, or kubectl etcd restore rollback {{ $labels.restore }} --namespace {{ $labels.namespace }}'` }}
            runbook_url: {{ $runbook }}#etcdrestoreunconfirmed
        {{- if and .Values.webhook.enabled (not .Values.webhook.certManager.certificate) }}
        - alert: EtcdOperatorWebhookCertificateExpiring
          expr: etcd_operator_webhook_certificate_expiry_timestamp_seconds{namespace="{{ .Release.Namespace }}"} - time() < 15 * 86400
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: The certificate of the admission webhook is not being renewed
            description: The certificate should have been renewed 30 days before its expiry. After it expires, the webhook no longer rejects or warns about anything. Check the operator log.
            runbook_url: {{ $runbook }}#etcdoperatorwebhookcertificateexpiring
        {{- end }}
        - alert: EtcdClusterLeaderChangesOften
          expr: sum by (namespace, cluster) (increase(etcd_operator_cluster_leader_changes_total[15m])) > 4
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: An etcd cluster has frequent leader changes
            description: {{ `'{{ $labels.namespace }}/{{ $labels.cluster }} changed its leader {{ $value | humanize }} times in 15 minutes. Each change fails some writes. Check for slow disks, a slow network and CPU throttling.'` }}
            runbook_url: {{ $runbook }}#etcdclusterleaderchangesoften
    # Of what the members themselves say, as the PodMonitor has it scraped.
    - name: etcd
      rules:
        - alert: EtcdNoLeader
          # Members that start one after the other have none before they are a majority.
          expr: max by (namespace, cluster) (etcd_server_has_leader{job=~"etcd/.+"}) == 0 unless on (namespace, cluster) etcd_operator_cluster_restoring == 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: An etcd cluster has no leader
            description: {{ `'{{ $labels.namespace }}/{{ $labels.cluster }} has had no leader for a minute, so writes fail. Recover the missing members or the network between them. The Available condition of the EtcdCluster lists them.'` }}
            runbook_url: {{ $runbook }}#etcdnoleader
        - alert: EtcdMemberDown
          expr: up{job=~"etcd/.+"} == 0
          for: 5m
          labels:
            severity: warning
            class: process
          annotations:
            summary: An etcd member is down
            description: {{ `'Prometheus has been unable to scrape member {{ $labels.instance }} of {{ $labels.namespace }}/{{ $labels.cluster }} for 5 minutes. Check the pod {{ $labels.instance }}-0 and its log. If it is healthy, check that NetworkPolicies allow Prometheus on port 2381.'` }}
            runbook_url: {{ $runbook }}#etcdmemberdown
        - alert: EtcdMemberCutOff
          expr: etcd_server_has_leader{job=~"etcd/.+"} == 0 and on (namespace, cluster) max by (namespace, cluster) (etcd_server_has_leader{job=~"etcd/.+"}) == 1
          for: 2m
          labels:
            severity: warning
            class: network
          annotations:
            summary: An etcd member is partitioned from the others
            description: {{ `'Member {{ $labels.instance }} of {{ $labels.namespace }}/{{ $labels.cluster }} is running, but has had no leader for 2 minutes while the other members have one. Its clients cannot write. Check the network between its node and the others.'` }}
            runbook_url: {{ $runbook }}#etcdmembercutoff
        - alert: EtcdDiskSlow
          expr: histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{job=~"etcd/.+"}[5m])) > 0.25
          for: 10m
          labels:
            severity: warning
            class: disk
          annotations:
            summary: The disk of an etcd member is too slow
            description: {{ `'WAL writes of member {{ $labels.instance }} of {{ $labels.namespace }}/{{ $labels.cluster }} take up to {{ $value | humanizeDuration }}. At one second, the members elect a new leader. Check what else uses the disk, or use a faster StorageClass.'` }}
            runbook_url: {{ $runbook }}#etcddiskslow
        - alert: EtcdNetworkSlow
          expr: max by (namespace, cluster, instance) (histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket{job=~"etcd/.+"}[5m]))) > 0.15
          for: 10m
          labels:
            severity: warning
            class: network
          annotations:
            summary: The network between etcd members is too slow
            description: {{ `'Round trips from member {{ $labels.instance }} of {{ $labels.namespace }}/{{ $labels.cluster }} to its peers take up to {{ $value | humanizeDuration }}. Check the network between the nodes, and whether a member is CPU-throttled.'` }}
            runbook_url: {{ $runbook }}#etcdnetworkslow
        - alert: EtcdDatabaseFilling
          expr: max by (namespace, cluster) (etcd_mvcc_db_total_size_in_bytes{job=~"etcd/.+"} / etcd_server_quota_backend_bytes{job=~"etcd/.+"}) > 0.8
          for: 10m
          labels:
            severity: warning
            class: data
          annotations:
            summary: The database of an etcd cluster is filling up
            description: {{ `'The database of {{ $labels.namespace }}/{{ $labels.cluster }} has reached {{ $value | humanizePercentage }} of its quota. At 100 % etcd rejects writes. Compact and defragment it, or increase the quota.'` }}
            runbook_url: {{ $runbook }}#etcddatabasefilling
        - alert: EtcdDatabaseFull
          expr: max by (namespace, cluster) (etcd_mvcc_db_total_size_in_bytes{job=~"etcd/.+"} / etcd_server_quota_backend_bytes{job=~"etcd/.+"}) > 0.95
          for: 1m
          labels:
            severity: critical
            class: data
          annotations:
            summary: The database of an etcd cluster is full
            description: {{ `'The database of {{ $labels.namespace }}/{{ $labels.cluster }} has reached {{ $value | humanizePercentage }} of its quota, so etcd rejects writes or is about to. Compact and defragment it now. The operator then clears the alarm.'` }}
            runbook_url: {{ $runbook }}#etcddatabasefull
{{- end }}
