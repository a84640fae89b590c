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
            summary: No etcd-operator answers
            description: For 10 minutes no pod of the operator has answered, or each has ended again and again. Clusters keep serving, but nothing is repaired or changed. Look at its pods in the namespace {{ .Release.Namespace }}, and at their log.
            runbook_url: {{ $runbook }}#etcdoperatordown
        - alert: EtcdOperatorFailing
          # One that can read, but not write a status, looks well: what it has said last stays. It tries again every 30 seconds at least.
          expr: sum by (namespace, controller) (increase(controller_runtime_reconcile_errors_total{job=~"{{ include "etcd-operator.job" . }}|{{ include "etcd-operator.fullname" . }}-metrics", namespace="{{ .Release.Namespace }}"}[10m])) > 10
          for: 20m
          labels:
            severity: warning
          annotations:
            summary: The etcd-operator keeps failing
            description: {{ `'For 20 minutes the controller {{ $labels.controller }} of the etcd-operator has failed again and again. What it looks after may not be repaired or changed, and the status may be old. The log of the operator in the namespace {{ $labels.namespace }} says why.'` }}
            runbook_url: {{ $runbook }}#etcdoperatorfailing
        - alert: EtcdOperatorStepFailing
          expr: sum by (namespace, cluster, step) (increase(etcd_operator_step_failures_total[15m])) > 3
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: The operator keeps failing at a step
            description: {{ `'Step {{ $labels.step }} of {{ $labels.namespace }}/{{ $labels.cluster }} keeps failing. The conditions and events of the EtcdCluster say why.'` }}
            runbook_url: {{ $runbook }}#etcdoperatorstepfailing
        - alert: EtcdClusterMemberUnhealthy
          expr: sum by (namespace, cluster) (etcd_operator_members{health!="healthy"}) > 0 unless on (namespace, cluster) (etcd_operator_cluster_size == 0 or etcd_operator_cluster_restoring == 1)
          for: 10m
          labels:
            severity: warning
            class: process
          annotations:
            summary: An etcd cluster has a member that is not healthy
            description: {{ `'{{ $value }} member(s) of {{ $labels.namespace }}/{{ $labels.cluster }} have not been healthy for 10 minutes. The condition Degraded of the EtcdCluster names each, and what is wrong with it.'` }}
            runbook_url: {{ $runbook }}#etcdclustermemberunhealthy
        - alert: EtcdClusterUnavailable
          # One that hibernates, or is given other data, is as somebody wants it to be.
          expr: max by (namespace, cluster) (etcd_operator_cluster_condition{type="Available", status="False"}) == 1 unless on (namespace, cluster) (etcd_operator_cluster_size == 0 or etcd_operator_cluster_restoring == 1)
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: An etcd cluster takes no writes
            description: {{ `'{{ $labels.namespace }}/{{ $labels.cluster }} has not been Available for 2 minutes. Its condition Available says why: no quorum, no ready pod, or an alarm.'` }}
            runbook_url: {{ $runbook }}#etcdclusterunavailable
        - alert: EtcdClusterChangeStuck
          # While clients are given time to follow a change of the authority, the cluster is Ready: nobody has to do anything.
          expr: max by (namespace, cluster) (etcd_operator_cluster_condition{type="Progressing", status="True"}) == 1 unless on (namespace, cluster) etcd_operator_cluster_condition{type="Ready", status="True"} == 1
          for: 2h
          labels:
            severity: warning
          annotations:
            summary: A change of an etcd cluster does not come to an end
            description: {{ `'For 2 hours {{ $labels.namespace }}/{{ $labels.cluster }} has not become what its spec asks for. The condition Progressing of the EtcdCluster says what the operator does, and what it waits for.'` }}
            runbook_url: {{ $runbook }}#etcdclusterchangestuck
        - alert: EtcdClusterPaused
          expr: max by (namespace, cluster) (etcd_operator_cluster_paused) == 1 unless on (namespace, cluster) etcd_operator_cluster_size == 0
          for: 2d
          labels:
            severity: warning
          annotations:
            summary: An etcd cluster has been paused for days
            description: {{ `'For 2 days spec.paused of {{ $labels.namespace }}/{{ $labels.cluster }} has been true. Meanwhile no lost member is replaced, no certificate renewed, and nothing changed that its spec asks for. Set it to false.'` }}
            runbook_url: {{ $runbook }}#etcdclusterpaused
        - alert: EtcdCertificateExpiring
          # While only their source fails, those that there are stay in use.
          expr: max by (namespace, cluster) (etcd_operator_cluster_condition{type="CertificatesValid", status="False"}) == 1 unless on (namespace, cluster) (etcd_operator_cluster_size == 0 or etcd_operator_incidents_open{class="certificates", severity="warning"} > ignoring (severity) etcd_operator_incidents_open{class="certificates", severity="critical"})
          for: 5m
          labels:
            severity: critical
            class: certificates
          annotations:
            summary: Certificates of an etcd cluster are not renewed
            description: {{ `'A certificate of {{ $labels.namespace }}/{{ $labels.cluster }} ought to have been renewed long ago, or cannot be: the condition CertificatesValid says which, until when it is valid, and what is in the way.'` }}
            runbook_url: {{ $runbook }}#etcdcertificateexpiring
        - alert: EtcdCertificateSourceFailing
          expr: sum by (namespace, cluster) (etcd_operator_incidents_open{class="certificates", severity="warning"}) > 0
          for: 1h
          labels:
            severity: warning
            class: certificates
          annotations:
            summary: An etcd cluster gets no new certificates
            description: {{ `'For an hour cert-manager, or a Secret of yours, has given {{ $labels.namespace }}/{{ $labels.cluster }} no certificate that it can use. It goes on with those that it has, until they expire. The condition CertificatesValid says until when that is, and what is in the way.'` }}
            runbook_url: {{ $runbook }}#etcdcertificatesourcefailing
        - alert: EtcdNodeLost
          expr: sum by (namespace, cluster) (etcd_operator_incidents_open{class="node"}) > 0
          for: 20m
          labels:
            severity: warning
            class: node
          annotations:
            summary: An etcd cluster lacks a node
            description: {{ `'For 20 minutes a member of {{ $labels.namespace }}/{{ $labels.cluster }} has had no node, and it was not replaced. Bring the node back, or make room on another one. The condition Degraded of the EtcdCluster names both, and what the operator waits for.'` }}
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
            summary: Members of an etcd cluster cannot be reached
            description: {{ `'For 10 minutes members of {{ $labels.namespace }}/{{ $labels.cluster }} have not reached each other, or the operator has not reached one. If another member fails, writes may fail, too. The condition Degraded of the EtcdCluster says who does not reach whom.'` }}
            runbook_url: {{ $runbook }}#etcdnetworkcut
        - alert: EtcdVolumeFailing
          expr: sum by (namespace, cluster) (etcd_operator_incidents_open{class="volume"}) > 0
          for: 10m
          labels:
            severity: warning
            class: volume
          annotations:
            summary: A volume of an etcd cluster fails
            description: {{ `'For 10 minutes a volume of {{ $labels.namespace }}/{{ $labels.cluster }} has been lost, full or not created, and the operator could not help. The condition Degraded of the EtcdCluster names it, and says what to do.'` }}
            runbook_url: {{ $runbook }}#etcdvolumefailing
        - alert: EtcdDataDamaged
          expr: sum by (namespace, cluster) (etcd_operator_incidents_open{class="data", severity="critical"}) > 0
          for: 15m
          labels:
            severity: critical
            class: data
          annotations:
            summary: Data of an etcd cluster is damaged or not accepted
            description: {{ `'For 15 minutes a member of {{ $labels.namespace }}/{{ $labels.cluster }} has had damaged or different data, or an alarm has been raised, and the operator could not repair it. Do not delete volumes. The condition Degraded of the EtcdCluster says what is known.'` }}
            runbook_url: {{ $runbook }}#etcddatadamaged
        - alert: EtcdClockWrong
          expr: sum by (namespace, cluster) (etcd_operator_incidents_open{class="time"}) > 0
          for: 10m
          labels:
            severity: warning
            class: time
          annotations:
            summary: A clock is wrong that an etcd cluster depends on
            description: {{ `'For 10 minutes a clock has been wrong that {{ $labels.namespace }}/{{ $labels.cluster }} depends on. Certificates may not be accepted. Look at the time service of the nodes; the conditions of the EtcdCluster say what differs.'` }}
            runbook_url: {{ $runbook }}#etcdclockwrong
        - alert: EtcdConfigurationRefused
          expr: sum by (namespace, cluster) (etcd_operator_incidents_open{class="configuration"}) > 0
          for: 15m
          labels:
            severity: warning
            class: configuration
          annotations:
            summary: An etcd cluster cannot become what its spec asks for
            description: {{ `'For 15 minutes something has been in the way of what the spec of {{ $labels.namespace }}/{{ $labels.cluster }} asks for. The conditions of the EtcdCluster say what to correct.'` }}
            runbook_url: {{ $runbook }}#etcdconfigurationrefused
        - alert: EtcdArchiverDown
          expr: min by (namespace, cluster) (etcd_operator_cluster_archiver_ready) == 0
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: The changes of an etcd cluster are not stored
            description: {{ `'The archiver of {{ $labels.namespace }}/{{ $labels.cluster }} has not kept up for 5 minutes: what was written since could be lost. The log of the Deployment {{ $labels.cluster }}-archiver says why.'` }}
            runbook_url: {{ $runbook }}#etcdarchiverdown
        - alert: EtcdArchiverLags
          expr: etcd_archiver_lag_seconds > etcd_archiver_lag_target_seconds
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The changes of an etcd cluster are stored late
            description: {{ `'The archiver of {{ $labels.namespace }}/{{ $labels.cluster }} has been further behind than it is to be for 5 minutes, now by {{ $value | humanizeDuration }}: as much could be lost. Its log says what hinders it; a slow store is the usual reason.'` }}
            runbook_url: {{ $runbook }}#etcdarchiverlags
        - alert: EtcdMirrorDown
          expr: min by (namespace, cluster) (etcd_operator_cluster_mirror_follows) == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: An etcd cluster does not follow the etcd that it mirrors
            description: {{ `'The mirror of {{ $labels.namespace }}/{{ $labels.cluster }} has not kept up with its source for 5 minutes. If the source removes changes that are not mirrored yet, you have to begin again. The condition Mirrored of the EtcdCluster says what is in the way.'` }}
            runbook_url: {{ $runbook }}#etcdmirrordown
        - alert: EtcdNotificationsFail
          # The operator tries again every ten minutes at least.
          expr: min by (namespace, cluster) (etcd_operator_cluster_notifications_arrive) == 0
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: Notifications about an etcd cluster do not arrive
            description: {{ `'For 15 minutes the webhook of {{ $labels.namespace }}/{{ $labels.cluster }} has taken no notification: nobody hears there of incidents. The condition Notified of the EtcdCluster says why.'` }}
            runbook_url: {{ $runbook }}#etcdnotificationsfail
        - alert: EtcdBackupFailed
          expr: max by (namespace, cluster) (etcd_operator_scheduled_backup_failing) == 1 unless on (namespace, cluster) etcd_operator_cluster_size == 0
          labels:
            severity: warning
          annotations:
            summary: A scheduled backup of an etcd cluster is not good
            description: {{ `'The newest scheduled backup of {{ $labels.namespace }}/{{ $labels.cluster }} has failed, or is not what the cluster had. Its conditions say why: kubectl describe etcdbackups --namespace {{ $labels.namespace }} --selector etcd.etcd.io/scheduled-for={{ $labels.cluster }}. Put that right and make one by hand, or wait for the next.'` }}
            runbook_url: {{ $runbook }}#etcdbackupfailed
        - alert: EtcdBackupDataMissing
          expr: count by (namespace, cluster) (time() - etcd_operator_backup_missing_since_timestamp_seconds < 86400 or increase(etcd_archiver_data_losses_total[1h]) > 0)
          labels:
            severity: critical
          annotations:
            summary: The store has lost backups of an etcd cluster
            description: {{ `'A backup or a part of the continuous archive of {{ $labels.namespace }}/{{ $labels.cluster }} is no longer in the store. Take a new backup, then find out what deleted the data, such as a lifecycle rule.'` }}
            runbook_url: {{ $runbook }}#etcdbackupdatamissing
        - alert: EtcdBackupOverdue
          expr: time() > max by (namespace, cluster) (etcd_operator_scheduled_backup_overdue_timestamp_seconds) unless on (namespace, cluster) etcd_operator_cluster_size == 0
          for: 1h
          labels:
            severity: critical
          annotations:
            summary: Scheduled backups of an etcd cluster are missing
            description: {{ `'Two scheduled runs in a row have brought no good backup of {{ $labels.namespace }}/{{ $labels.cluster }}. What was written since the last one could be lost. The newest EtcdBackup says what it waits for, or why it failed; if there is none, the log of the operator does.'` }}
            runbook_url: {{ $runbook }}#etcdbackupoverdue
        - alert: EtcdBackupUnverified
          expr: time() - max by (namespace, cluster) (etcd_operator_scheduled_backup_unverified_since_timestamp_seconds) > {{ int .Values.metrics.prometheusRule.unverifiedDays }} * 86400 unless on (namespace, cluster) etcd_operator_cluster_size == 0
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: Backups of an etcd cluster are not proven good
            description: {{ `'For {{ $value | humanizeDuration }} no scheduled backup of {{ $labels.namespace }}/{{ $labels.cluster }} has been restored on trial with success. The condition Verified of the newest ones says why: no private key, no room for the trial, an image that cannot be pulled.'` }}
            runbook_url: {{ $runbook }}#etcdbackupunverified
        - alert: EtcdDrillFailed
          expr: max by (namespace, cluster) (etcd_operator_drill_failing) == 1 unless on (namespace, cluster) etcd_operator_cluster_size == 0
          labels:
            severity: critical
          annotations:
            summary: A backup of an etcd cluster could not be restored in a drill
            description: {{ `'The last drill of {{ $labels.namespace }}/{{ $labels.cluster }} has failed: after a disaster a restore would, too. The condition Drilled of the EtcdCluster says why. Put that right; the next drill that succeeds ends the alert.'` }}
            runbook_url: {{ $runbook }}#etcddrillfailed
        - alert: EtcdDrillOverdue
          expr: time() > max by (namespace, cluster) (etcd_operator_drill_overdue_timestamp_seconds) unless on (namespace, cluster) etcd_operator_cluster_size == 0
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: Drills of an etcd cluster are missing
            description: {{ `'Two drills in a row of {{ $labels.namespace }}/{{ $labels.cluster }} have not proven that its backups can be restored. status.backup of the EtcdCluster says what the next one waits for, or why the last one failed.'` }}
            runbook_url: {{ $runbook }}#etcddrilloverdue
        - alert: EtcdRestoreFailed
          expr: max by (namespace, cluster, restore) (etcd_operator_restore_failed) == 1
          labels:
            severity: critical
          annotations:
            summary: A restore of an etcd cluster has failed
            description: {{ `'EtcdRestore {{ $labels.namespace }}/{{ $labels.restore }} has not given {{ $labels.cluster }} what it was to. Its condition Complete says why, and whether the cluster has what it had. Put that right and make another one; delete this one to end the alert.'` }}
            runbook_url: {{ $runbook }}#etcdrestorefailed
        - alert: EtcdRestoreUnconfirmed
          expr: max by (namespace, cluster, restore) (etcd_operator_restore_unconfirmed) == 1
          for: 2d
          labels:
            severity: warning
          annotations:
            summary: A restore of an etcd cluster waits for a person
            description: {{ `'For 2 days EtcdRestore {{ $labels.namespace }}/{{ $labels.restore }} has waited until somebody confirms it or rolls it back. Until then {{ $labels.cluster }} keeps its earlier data as well, and changes of its size, version, storage, TLS and users wait. Look at the data, and set spec.completion to Confirm or RollBack.'` }}
            runbook_url: {{ $runbook }}#etcdrestoreunconfirmed
        {{- if and .Values.webhook.enabled (not .Values.webhook.certManager.certificate) }}
        - alert: EtcdOperatorWebhookCertificateExpiring
          expr: etcd_operator_webhook_certificate_expiry_timestamp_seconds{namespace="{{ .Release.Namespace }}"} - time() < 15 * 86400
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: The certificate of the etcd-operator's admission webhook is not renewed
            description: It ought to have been renewed when it had 30 days left. Once it has expired, nothing is refused and nothing is warned of. The log of the operator says what is in the way.
            runbook_url: {{ $runbook }}#etcdoperatorwebhookcertificateexpiring
        {{- end }}
        - alert: EtcdClusterLeaderChangesOften
          expr: sum by (namespace, cluster) (increase(etcd_operator_cluster_leader_changes_total[15m])) > 4
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: An etcd cluster changes its leader often
            description: {{ `'{{ $labels.namespace }}/{{ $labels.cluster }} changed its leader {{ $value | humanize }} times within 15 minutes. Each change fails some writes. Look for slow disks, a slow network and too little CPU.'` }}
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
            description: {{ `'No member of {{ $labels.namespace }}/{{ $labels.cluster }} has had a leader for a minute: writes fail. Bring back the members that are missing, or the network between them. The condition Available of the EtcdCluster names them.'` }}
            runbook_url: {{ $runbook }}#etcdnoleader
        - alert: EtcdMemberDown
          expr: up{job=~"etcd/.+"} == 0
          for: 5m
          labels:
            severity: warning
            class: process
          annotations:
            summary: A member of an etcd cluster does not answer
            description: {{ `'Prometheus has not reached member {{ $labels.instance }} of {{ $labels.namespace }}/{{ $labels.cluster }} for 5 minutes. Look at its pod {{ $labels.instance }}-0 and its log. If it is well, a NetworkPolicy keeps Prometheus from port 2381.'` }}
            runbook_url: {{ $runbook }}#etcdmemberdown
        - alert: EtcdMemberCutOff
          expr: etcd_server_has_leader{job=~"etcd/.+"} == 0 and on (namespace, cluster) max by (namespace, cluster) (etcd_server_has_leader{job=~"etcd/.+"}) == 1
          for: 2m
          labels:
            severity: warning
            class: network
          annotations:
            summary: A member of an etcd cluster is cut off from the others
            description: {{ `'Member {{ $labels.instance }} of {{ $labels.namespace }}/{{ $labels.cluster }} runs, but has had no leader for 2 minutes, while others have one. Clients that are connected to it cannot write. Look at the network between its node and those of the others.'` }}
            runbook_url: {{ $runbook }}#etcdmembercutoff
        - alert: EtcdDiskSlow
          expr: histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{job=~"etcd/.+"}[5m])) > 0.25
          for: 10m
          labels:
            severity: warning
            class: disk
          annotations:
            summary: The disk of an etcd member is too slow
            description: {{ `'Member {{ $labels.instance }} of {{ $labels.namespace }}/{{ $labels.cluster }} waits up to {{ $value | humanizeDuration }} for its disk to write the log. At a second the members elect another leader. See who else uses the disk, or give the cluster a faster storage class.'` }}
            runbook_url: {{ $runbook }}#etcddiskslow
        - alert: EtcdNetworkSlow
          expr: max by (namespace, cluster, instance) (histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket{job=~"etcd/.+"}[5m]))) > 0.15
          for: 10m
          labels:
            severity: warning
            class: network
          annotations:
            summary: The network between etcd members is too slow
            description: {{ `'Member {{ $labels.instance }} of {{ $labels.namespace }}/{{ $labels.cluster }} waits up to {{ $value | humanizeDuration }} for an answer of another member. Look at the network between their nodes, and whether a member has too little CPU.'` }}
            runbook_url: {{ $runbook }}#etcdnetworkslow
        - alert: EtcdDatabaseFilling
          expr: max by (namespace, cluster) (etcd_mvcc_db_total_size_in_bytes{job=~"etcd/.+"} / etcd_server_quota_backend_bytes{job=~"etcd/.+"}) > 0.8
          for: 10m
          labels:
            severity: warning
            class: data
          annotations:
            summary: The database of an etcd cluster is filling up
            description: {{ `'The database of {{ $labels.namespace }}/{{ $labels.cluster }} has reached {{ $value | humanizePercentage }} of its quota. At 100 % etcd refuses writes. Compact and defragment it, or raise the quota.'` }}
            runbook_url: {{ $runbook }}#etcddatabasefilling
        - alert: EtcdDatabaseFull
          expr: max by (namespace, cluster) (etcd_mvcc_db_total_size_in_bytes{job=~"etcd/.+"} / etcd_server_quota_backend_bytes{job=~"etcd/.+"}) > 0.95
          for: 1m
          labels:
            severity: critical
            class: data
          annotations:
            summary: The database of an etcd cluster is full
            description: {{ `'The database of {{ $labels.namespace }}/{{ $labels.cluster }} has reached {{ $value | humanizePercentage }} of its quota: etcd refuses writes, or is about to. Compact and defragment it at once. The operator then clears the alarm.'` }}
            runbook_url: {{ $runbook }}#etcddatabasefull
{{- end }}
