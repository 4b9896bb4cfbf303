# promtool test rules dist/monitoring/prometheus-alerts-test.yml: makes each alert fire once.
rule_files: [prometheus-alerts.yml]
evaluation_interval: 15s
tests:
  - interval: 15s
    input_series:
      - {series: 'up{job="down", instance="a"}', values: '1x40 0x40'}
      - {series: 'up{job="down", instance="b"}', values: '1x80'}
      - {series: 'synod_info{job="down", instance="a"}', values: '1x40'}
      - {series: 'synod_leader_ballot{job="leaderless", instance="a"}', values: '513x10 0x70'}
      - {series: 'synod_leader_ballot{job="leaderless", instance="b"}', values: '513x10 0x70'}
      - {series: 'synod_alarm{job="full", instance="a", kind="disk_full"}', values: '0x10 1x70'}
      - {series: 'synod_alarm{job="full", instance="a", kind="errors"}', values: '1x80'}
      - {series: 'synod_stalled_seconds{job="still", instance="a"}', values: '0x10 6+15x70'}
      - {series: 'synod_free_bytes{job="growing", instance="a"}', values: '3600000000x80'}
      - {series: 'synod_disk_growth_bytes_per_second{job="growing", instance="a"}', values: '1000000x80'}
      - {series: 'synod_decided_sequence{job="behind", instance="a"}', values: '0+100x80'}
      - {series: 'synod_decided_sequence{job="behind", instance="b"}', values: '0+100x40 4000x40'}
      - {series: 'synod_hears{job="cut", instance="a", peer="1"}', values: '1x40 0x40'}
      - {series: 'synod_elections_total{job="restless", instance="a", cause="silent"}', values: '0x40 1+1x40'}
      - {series: 'synod_disk_force_seconds_bucket{job="slow", instance="a", le="0.1"}', values: '0x80'}
      - {series: 'synod_disk_force_seconds_bucket{job="slow", instance="a", le="0.25"}', values: '0+10x80'}
      - {series: 'synod_disk_force_seconds_bucket{job="slow", instance="a", le="+Inf"}', values: '0+10x80'}
      - {series: 'synod_command_seconds_bucket{job="slow", instance="a", le="0.5"}', values: '0x80'}
      - {series: 'synod_command_seconds_bucket{job="slow", instance="a", le="1.0"}', values: '0+10x80'}
      - {series: 'synod_command_seconds_bucket{job="slow", instance="a", le="+Inf"}', values: '0+10x80'}
      - {series: 'synod_keys_fingerprint{job="keys", instance="a"}', values: '7x80'}
      - {series: 'synod_keys_fingerprint{job="keys", instance="b"}', values: '7x10 8x70'}
      - {series: 'synod_clock_skew_seconds{job="clocks", instance="a"}', values: '0x40 -60x40'}
      - {series: 'synod_clock_skew_seconds{job="clocks", instance="b"}', values: '0.3x80'}
      - {series: 'synod_log_time_lead_seconds{job="clocks", instance="a"}', values: '0x40 3600x40'}
      - {series: 'synod_missed_snapshots{job="snapshots", instance="a"}', values: '0x40 3x40'}
      - {series: 'synod_backup_timestamp_seconds{job="backups", instance="a"}', values: '-200000x80'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="SynodMemberDown"}', value: 1}
          - {labels: '{alertname="SynodNoLeader"}', value: 1}
          - {labels: '{alertname="SynodAlarm"}', value: 1}
          - {labels: '{alertname="SynodStandsStill"}', value: 1}
          - {labels: '{alertname="SynodDiskFullSoon"}', value: 1}
          - {labels: '{alertname="SynodBehind"}', value: 1}
          - {labels: '{alertname="SynodLinkCut"}', value: 1}
          - {labels: '{alertname="SynodKeyFilesDiffer"}', value: 1}
          - {labels: '{alertname="SynodClockSkew"}', value: 1}
          - {labels: '{alertname="SynodLogTimeAhead"}', value: 1}
          - {labels: '{alertname="SynodManyElections"}', value: 1}
          - {labels: '{alertname="SynodSlowDisk"}', value: 1}
          - {labels: '{alertname="SynodSlowCommands"}', value: 1}
          - {labels: '{alertname="SynodSnapshotsFail"}', value: 1}
          - {labels: '{alertname="SynodBackupOld"}', value: 1}
      - expr: count(ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{}', value: 1}
  - name: a cluster that stays dead has its alerts, and jobs of other programs have none
    interval: 1m
    input_series:
      - {series: 'up{job="dead", instance="a"}', values: '1x4 0x60'}
      - {series: 'up{job="dead", instance="b"}', values: '1x4 0x60'}
      - {series: 'synod_info{job="dead", instance="a"}', values: '1x4 stale'}
      - {series: 'synod_info{job="dead", instance="b"}', values: '1x4 stale'}
      - {series: 'up{job="other", instance="a"}', values: '0x65'}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="SynodMemberDown", job="dead"}', value: 2}
          - {labels: '{alertname="SynodNoLeader", job="dead"}', value: 1}
  - name: a backup is missed where none was ever taken, but not in a new cluster, or while its member is away
    interval: 1m
    input_series:
      - {series: 'synod_info{job="never", instance="a"}', values: '1x10'}
      - {series: 'process_start_time_seconds{job="never", instance="a"}', values: '-200000x10'}
      - {series: 'synod_info{job="new", instance="a"}', values: '1x10'}
      - {series: 'process_start_time_seconds{job="new", instance="a"}', values: '0x10'}
      - {series: 'synod_info{job="away", instance="a"}', values: '1x10'}
      - {series: 'process_start_time_seconds{job="away", instance="a"}', values: '-200000x10'}
      - {series: 'synod_backup_timestamp_seconds{job="away", instance="b"}', values: '0x2 stale'}
      - {series: 'process_start_time_seconds{job="other", instance="a"}', values: '-200000x10'}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="SynodBackupOld", job="never"}', value: 1}
  - name: many named logs raise one alert of each kind, and a replacement or a rolling restart raises none
    interval: 1m
    input_series:
      - {series: 'synod_named_problems{job="sick", instance="a", kind="no_majority"}', values: '700x45'}
      - {series: 'synod_named_problems{job="sick", instance="b", kind="no_leader"}', values: '300x45'}
      - {series: 'synod_named_problems{job="sick", instance="a", kind="stopped"}', values: '2x45'}
      - {series: 'synod_named_problems{job="sick", instance="a", kind="missing"}', values: '9x45'}
      - {series: 'synod_named_problems{job="sick", instance="b", kind="behind"}', values: '1x45'}
      - {series: 'synod_named_stopped_partitions{job="sick", instance="a"}', values: '2x45'}
      - {series: 'synod_named_stopped_partitions{job="fine", instance="a"}', values: '0x39 1 0x5'}
      - {series: 'synod_zone_risk_logs{job="sick", instance="a", cause="layout"}', values: '1002x45'}
      - {series: 'synod_zone_risk_logs{job="sick", instance="b", cause="layout"}', values: '1002x45'}
      - {series: 'synod_free_bytes{job="sick", instance="a"}', values: '3600000000x45'}
      - {series: 'synod_named_disk_growth_bytes_per_second{job="sick", instance="a"}', values: '1000000x45'}
      - {series: 'synod_named_logs{job="sick", instance="a"}', values: '1000x45'}
      - {series: 'synod_named_elections_total{job="sick", instance="a", cause="silent"}', values: '0+300x45'}
      - {series: 'synod_named_problems{job="fine", instance="a", kind="missing"}', values: '0x30 1000-50x15'}
      - {series: 'synod_zone_risk_logs{job="fine", instance="a", cause="moving"}', values: '0x30 300-10x15'}
      - {series: 'synod_free_bytes{job="fine", instance="a"}', values: '3600000000x45'}
      - {series: 'synod_named_disk_growth_bytes_per_second{job="fine", instance="a"}', values: '0x45'}
      - {series: 'synod_named_logs{job="fine", instance="a"}', values: '1000x45'}
      - {series: 'synod_named_elections_total{job="fine", instance="a", cause="handed_over"}', values: '0+300x45'}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="SynodLogsUnavailable", job="sick"}', value: 1}
          - {labels: '{alertname="SynodReplicasFailed", job="sick"}', value: 1}
          - {labels: '{alertname="SynodReplicasMissing", job="sick"}', value: 1}
          - {labels: '{alertname="SynodReplicasBehind", job="sick"}', value: 1}
          - {labels: '{alertname="SynodConsumersStopped", job="sick"}', value: 1}
          - {labels: '{alertname="SynodZoneRisk", job="sick"}', value: 1}
          - {labels: '{alertname="SynodLogsFillDisk", job="sick"}', value: 1}
          - {labels: '{alertname="SynodManyLogElections", job="sick"}', value: 1}
  - name: a transaction that stays open warns, and one that runs into the default timeout does not
    interval: 1m
    input_series:
      - {series: 'synod_kafka_oldest_transaction_seconds{job="held", instance="a"}', values: '0+60x10'}
      - {series: 'synod_kafka_oldest_transaction_seconds{job="held", instance="b"}', values: '0x10'}
      - {series: 'synod_kafka_oldest_transaction_seconds{job="fine", instance="a"}', values: '60x10'}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="SynodKafkaTransactionOld", job="held"}', value: 1}
  - name: damage warns for an hour, and is critical only if it is not repaired
    interval: 1m
    input_series:
      - {series: 'synod_damage_timestamp_seconds{job="repaired", instance="a"}', values: '4000x70'}
      - {series: 'synod_alarm{job="repaired", instance="a", kind="damaged_data"}', values: '1x70'}
      - {series: 'synod_unrepaired_damage{job="repaired", instance="a"}', values: '0x66 1 0x3'}
      - {series: 'synod_named_damage_timestamp_seconds{job="lost", instance="a"}', values: '60x70'}
      - {series: 'synod_named_unrepaired_damage{job="lost", instance="a"}', values: '1x70'}
      - {series: 'synod_named_damage_timestamp_seconds{job="fine", instance="a"}', values: '0x70'}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 70m
        exp_samples:
          - {labels: '{alertname="SynodDiskDamage", job="repaired"}', value: 1}
          - {labels: '{alertname="SynodUnrepairedDamage", job="lost"}', value: 1}
