# Alerts for Prometheus. Scrape the members of each cluster as a job of its own; its name is in the labels.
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
          todo: "'synod doctor' says whether it has ended or stands still. The others go on as long as they are a majority"
      - alert: SynodNoLeader
        expr: >
          max by (job) (synod_leader_ballot) == 0
          or (max by (job) (up) == 0 and on (job) last_over_time(synod_info[7d]))
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has no leader, or no member answers: nothing can be appended"
          todo: "'synod doctor' says why. A majority of the members must run and reach each other"
      - alert: SynodAlarm
        expr: synod_alarm{kind!="errors"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has the alarm {{ $labels.kind }}"
          todo: "'synod doctor' says what it means and what to do"
      - alert: SynodStandsStill
        expr: synod_stalled_seconds > 5
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} stands still"
          todo: "look at its disk, in 'dmesg' too, and at what its state machine does"
      - alert: SynodDiskFullSoon
        expr: synod_free_bytes / (synod_disk_growth_bytes_per_second > 0) < 12 * 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} will be full in {{ $value | humanizeDuration }}"
          todo: "make room, or set retention.bytes"
      - alert: SynodBehind
        expr: synod_decided_sequence < on (job) group_left () max by (job) (synod_decided_sequence offset 1m)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is more than a minute behind"
          todo: "look at its disk, its processors and its links"
      - alert: SynodLinkCut
        expr: synod_hears == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not hear member {{ $labels.peer }}"
          todo: "if that one runs, look at the network between them"
      - alert: SynodManyElections
        expr: sum by (job) (increase(synod_elections_total[15m])) > 3
        labels: {severity: warning}
        annotations:
          summary: "the leader of {{ $labels.job }} changes again and again"
          todo: "the logs of the members say why: a disk, processors or the network stall"
      - alert: SynodSlowDisk
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(synod_disk_force_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} needs {{ $value | humanizeDuration }} for a force"
          todo: "look what else uses it, and at its errors"
      - alert: SynodSlowCommands
        expr: histogram_quantile(0.99, sum by (job, le) (rate(synod_command_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "commands of {{ $labels.job }} wait {{ $value | humanizeDuration }}"
          todo: "compare the disks of the members, and the rounds to the peers"
      - alert: SynodSnapshotsFail
        expr: synod_missed_snapshots >= 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} takes no snapshots, so its log is not truncated"
          todo: "'synod doctor' says why"
      # Set both times to twice that between two backups; leave this out if you take none. Without any backup the time
      # counts from the start of the member that has run the longest.
      - alert: SynodBackupOld
        expr: >
          time() - (max by (job) (last_over_time(synod_backup_timestamp_seconds[2d]))
          or min by (job) (process_start_time_seconds and on (job) synod_info)) > 2 * 86400
        labels: {severity: warning}
        annotations:
          summary: "no backup of {{ $labels.job }} was taken for {{ $value | humanizeDuration }}"
          todo: "look at what runs 'synod backup': 'systemctl status synod-backup', or the CronJob synod-backup"
