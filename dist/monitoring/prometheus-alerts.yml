# Alerts for Prometheus. Scrape each cluster as a separate job.
# Each runbook is a section of the manual. Prefix it with the address of your copy in the notification template.
groups:
  - name: synod
    rules:
      # A job counts as a cluster for a week after the last of its members has answered.
      - alert: SynodMemberDown
        expr: up == 0 and on (job) last_over_time(synod_info[7d])
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          todo: "run 'synod doctor' to see whether it has stopped or is stalled. The others continue while they are a majority"
          runbook: docs/operating/troubleshooting.md#processes-and-machines
      - alert: SynodNoLeader
        expr: >
          max by (job) (synod_leader_ballot) == 0
          or (max by (job) (up) == 0 and on (job) last_over_time(synod_info[7d]))
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has no leader, or no member answers: nothing can be appended"
          todo: "run 'synod doctor'. A majority of the members must be running and able to reach each other"
          runbook: docs/operating/troubleshooting.md#processes-and-machines
      - alert: SynodAlarm
        expr: synod_alarm{kind!~"errors|damaged_data|clock_skew"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has the alarm {{ $labels.kind }}"
          todo: "run 'synod doctor' for the cause and the fix"
          runbook: docs/operating/troubleshooting.md#troubleshooting
      - alert: SynodDiskDamage
        expr: >
          time() - synod_damage_timestamp_seconds < 3600
          or time() - (synod_named_damage_timestamp_seconds > 0) < 3600
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has found damaged data on its disk"
          todo: "run 'synod doctor' for the log and the file, and check 'dmesg' and the disk's health"
          runbook: docs/operating/damage.md#what-you-see
      - alert: SynodUnrepairedDamage
        expr: synod_unrepaired_damage > 0 or synod_named_unrepaired_damage > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot repair damaged data"
          todo: "run 'synod doctor' for the cause and the fix"
          runbook: docs/operating/damage.md#what-you-see
      - alert: SynodStandsStill
        expr: synod_stalled_seconds > 5
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is stalled"
          todo: "check its disk, 'dmesg', and whether its state machine blocks"
          runbook: docs/operating/troubleshooting.md#disks
      - alert: SynodDiskFullSoon
        expr: synod_free_bytes / (synod_disk_growth_bytes_per_second > 0) < 12 * 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} will be full in {{ $value | humanizeDuration }}"
          todo: "free disk space, or set retention.bytes"
          runbook: docs/operating/retention.md#disk-space-warnings
      - alert: SynodBehind
        expr: synod_decided_sequence < on (job) group_left () max by (job) (synod_decided_sequence offset 1m)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is more than a minute behind"
          todo: "check its disk, its CPU and its network links"
          runbook: docs/operating/troubleshooting.md#processes-and-machines
      - alert: SynodLinkCut
        expr: synod_hears == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not hear member {{ $labels.peer }}"
          todo: "if that member is running, check the network between them"
          runbook: docs/operating/deploy.md#ports-to-open
      - alert: SynodKeyFilesDiffer
        expr: max by (job) (synod_keys_fingerprint) != min by (job) (synod_keys_fingerprint)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "the members of {{ $labels.job }} use different key files"
          todo: "copy the current key file to every member; 'synod doctor' shows which ones differ"
          runbook: docs/operating/security.md#change-credentials
      - alert: SynodClockSkew
        expr: abs(synod_clock_skew_seconds) > 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the clock of {{ $labels.instance }} is {{ $value | humanizeDuration }} off"
          todo: "run 'synod doctor', and check the time service (NTP) on the machines of all members"
          runbook: docs/operating/clocks.md#when-a-clock-is-wrong
      - alert: SynodLogTimeAhead
        expr: max by (job) (synod_log_time_lead_seconds) > 10
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the time of a log of {{ $labels.job }} is {{ $value | humanizeDuration }} ahead of the clocks"
          todo: "check the clocks of all members. If they are right, the log's timers run at half speed until they catch up"
          runbook: docs/operating/clocks.md#when-replicated-time-is-ahead
      - alert: SynodManyElections
        expr: sum by (job) (increase(synod_elections_total[15m])) > 3
        labels: {severity: warning}
        annotations:
          summary: "the leader of {{ $labels.job }} changes frequently"
          todo: "check the members' logs for a stalled disk, CPU or network"
          runbook: docs/operating/troubleshooting.md#processes-and-machines
      - alert: SynodSlowDisk
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(synod_disk_force_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} needs {{ $value | humanizeDuration }} for an fsync"
          todo: "check the disk for errors, and for load from other processes"
          runbook: docs/operating/troubleshooting.md#disks
      - alert: SynodSlowCommands
        expr: histogram_quantile(0.99, sum by (job, le) (rate(synod_command_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "commands of {{ $labels.job }} wait {{ $value | humanizeDuration }}"
          todo: "compare the members' fsync times and the round-trip times to the peers"
          runbook: docs/operating/troubleshooting.md#disks
      - alert: SynodSnapshotsFail
        expr: synod_missed_snapshots >= 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} takes no snapshots, so its log is not truncated"
          todo: "run 'synod doctor' for the cause"
          runbook: docs/programming/failing-state-machines.md#when-a-state-machine-fails
      # Set both times to twice your backup interval, or remove this alert if you take no backups. Without any backup,
      # the age is measured from the start of the longest-running member.
      - alert: SynodBackupOld
        expr: >
          time() - (max by (job) (last_over_time(synod_backup_timestamp_seconds[2d]))
          or min by (job) (process_start_time_seconds and on (job) synod_info)) > 2 * 86400
        labels: {severity: warning}
        annotations:
          summary: "no backup of {{ $labels.job }} was taken for {{ $value | humanizeDuration }}"
          todo: "check the job that runs 'synod backup': 'systemctl status synod-backup', or the CronJob synod-backup"
          runbook: docs/operating/backup.md#scheduled-backups
  # These count logs, so that a thousand logs raise no more alerts than one. 'synod doctor' has their names.
  - name: synod-named-logs
    rules:
      - alert: SynodLogsUnavailable
        expr: max by (job) (sum by (job, instance) (synod_named_problems{kind=~"no_majority|no_leader"})) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "at least {{ $value }} named logs of {{ $labels.job }} have no leader: nothing can be appended to them"
          todo: "run 'synod doctor'. Start their members, or run 'synod log recover NAME' if a majority is lost for good"
          runbook: docs/operating/troubleshooting.md#named-logs-and-topics
      - alert: SynodReplicasFailed
        expr: synod_named_problems{kind=~"stopped|stuck|diverged|alarm|migration_fails"} > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} replicas with the problem {{ $labels.kind }}"
          todo: "run 'synod doctor' for the cause. A damaged replica is replaced automatically while its log has a majority"
          runbook: docs/operating/troubleshooting.md#named-logs-and-topics
      - alert: SynodReplicasMissing
        expr: synod_named_problems{kind="missing"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lacks its replicas of {{ $value }} named logs"
          todo: "do not stop another member. 'synod log describe NAME' shows whether the copy makes progress"
          runbook: docs/operating/troubleshooting.md#named-logs-and-topics
      - alert: SynodReplicasBehind
        expr: synod_named_problems{kind="behind"} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is behind in {{ $value }} named logs"
          todo: "check its disk, its CPU and its network links; 'synod log describe NAME' compares the replicas"
          runbook: docs/operating/troubleshooting.md#named-logs-and-topics
      - alert: SynodConsumersStopped
        expr: sum by (job) (synod_named_stopped_partitions) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "consumer groups of {{ $labels.job }} have stopped at a record in {{ $value }} partitions"
          todo: "'synod group list' names the groups, and 'synod group show TOPIC GROUP' the records and the causes"
          runbook: docs/operating/troubleshooting.md#a-consumer-group-makes-no-progress
      # Raise the limit above the checkpoint interval of applications that keep transactions open, as Flink does.
      - alert: SynodKafkaTransactionOld
        expr: max by (job) (synod_kafka_oldest_transaction_seconds) > 120
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "a Kafka transaction of {{ $labels.job }} has held readers back for {{ $value | humanizeDuration }}"
          todo: "'synod doctor' names the transaction and its partitions, and the next step"
          runbook: docs/operating/troubleshooting.md#kafka-transactions-and-compaction
      # If you accept a cause, exclude it, as in synod_zone_risk_logs{cause!="few_replicas"}.
      - alert: SynodZoneRisk
        expr: max by (job, cause) (synod_zone_risk_logs) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} logs of {{ $labels.job }} would not survive the loss of a zone: {{ $labels.cause }}"
          todo: "run 'synod doctor' for the logs and the fix"
          runbook: docs/operating/monitoring.md#zones
      - alert: SynodLogsFillDisk
        expr: synod_free_bytes / (synod_named_disk_growth_bytes_per_second > 0) < 12 * 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "named logs will fill the disk of {{ $labels.instance }} in {{ $value | humanizeDuration }}"
          todo: "'synod status' lists the largest. Run 'synod topic alter NAME --retention-max-bytes SIZE', or 'synod log alter'"
          runbook: docs/operating/troubleshooting.md#named-logs-fill-the-disk
      - alert: SynodManyLogElections
        expr: >
          sum by (job) (increase(synod_named_elections_total{cause=~"silent|stepped_down"}[15m]))
          > 3 * (max by (job) (synod_named_logs) + 1)
        labels: {severity: warning}
        annotations:
          summary: "the leaders of the named logs of {{ $labels.job }} change frequently"
          todo: "check the members' logs for a stalled disk, CPU or network"
          runbook: docs/operating/troubleshooting.md#processes-and-machines
