# Tests that each alert fires when it should, and only then. Run with make suite NAME=test-monitoring.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: a healthy cluster of three alerts nobody
    interval: 1m
    input_series:
      - {series: 'raftcluster_operator_pass_seconds_count{namespace="o"}', values: '0+30x90'}
      - {series: 'up{namespace="n", raftcluster="demo", pod="demo-0"}', values: '1x90'}
      - {series: 'up{namespace="n", raftcluster="demo", pod="demo-1"}', values: '1x90'}
      - {series: 'up{namespace="n", raftcluster="demo", pod="demo-2"}', values: '1x90'}
      - {series: 'raft_voters{namespace="n", raftcluster="demo", pod="demo-0"}', values: '3x90'}
      - {series: 'raft_is_leader{namespace="n", raftcluster="demo", pod="demo-0"}', values: '1x90'}
      - {series: 'raft_is_leader{namespace="n", raftcluster="demo", pod="demo-1"}', values: '0x90'}
      - {series: 'raft_peer_lag{namespace="n", raftcluster="demo", pod="demo-0", peer="demo-1"}', values: '20x90'}
      - {series: 'raft_full{namespace="n", raftcluster="demo", pod="demo-0"}', values: '0x90'}
      - {series: 'raft_room_bytes{namespace="n", raftcluster="demo", pod="demo-0", resource="volume"}', values: '1000000000-1000x90'}
      - {series: 'raft_leader_elections_total{namespace="n", raftcluster="demo", pod="demo-0"}', values: '1x90'}
      - {series: 'raft_joint{namespace="n", raftcluster="demo", pod="demo-0"}', values: '0x30 1x5 0x55'}
      - {series: 'raft_unsafe{namespace="n", raftcluster="demo", pod="demo-0", mode="safe"}', values: '0x90'}
      - {series: 'raft_violations_total{namespace="n", raftcluster="demo", pod="demo-0"}', values: '0x90'}
      - {series: 'raftcluster_operator_actions_total{namespace="o", action="AddLearner", outcome="done"}', values: '0+1x90'}
      - {series: 'raftcluster_backup_due_timestamp_seconds{namespace="n", raftcluster="demo"}', values: '3000x90'}
      - {series: 'raftcluster_drill_due_timestamp_seconds{namespace="n", raftcluster="demo"}', values: '0x90'}
      - {series: 'raftcluster_backup_verified{namespace="n", raftcluster="demo"}', values: '0x5 1x85'}
      - {series: 'raftcluster_log_archived{namespace="n", raftcluster="demo"}', values: '1x80 0x2 1x8'}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 85m
        exp_samples: []
  - name: two of three members are gone
    interval: 1m
    input_series:
      - {series: 'raftcluster_operator_pass_seconds_count{namespace="o"}', values: '0+30x90'}
      - {series: 'up{namespace="n", raftcluster="demo", pod="demo-0"}', values: '1x20'}
      - {series: 'up{namespace="n", raftcluster="demo", pod="demo-1"}', values: '1x9 0x11'}
      - {series: 'up{namespace="n", raftcluster="demo", pod="demo-2"}', values: '1x9 0x11'}
      - {series: 'raft_voters{namespace="n", raftcluster="demo", pod="demo-0"}', values: '3x20'}
      - {series: 'raft_is_leader{namespace="n", raftcluster="demo", pod="demo-0"}', values: '1x9 0x11'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="RaftNoLeader"}', value: 1}
          - {labels: '{alertname="RaftQuorumLost"}', value: 1}
  - name: a read replica does not make up for a voter
    interval: 1m
    input_series:
      - {series: 'raftcluster_operator_pass_seconds_count{namespace="o"}', values: '0+30x90'}
      - {series: 'up{namespace="n", raftcluster="demo", pod="demo-0"}', values: '1x14 stale'}
      - {series: 'up{namespace="n", raftcluster="demo", pod="demo-1"}', values: '1x9 0x4 stale'}
      - {series: 'up{namespace="n", raftcluster="demo", pod="demo-read-0"}', values: '1x20'}
      - {series: 'etcd_server_is_learner{namespace="n", raftcluster="demo", pod="demo-0"}', values: '0x14 stale'}
      - {series: 'etcd_server_is_learner{namespace="n", raftcluster="demo", pod="demo-read-0"}', values: '1x20'}
      - {series: 'raft_voters{namespace="n", raftcluster="demo", pod="demo-read-0"}', values: '3x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="RaftQuorumLost"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="RaftQuorumLost"}', value: 1}
  - name: all members are gone
    interval: 1m
    input_series:
      - {series: 'raftcluster_operator_pass_seconds_count{namespace="o"}', values: '0+30x90'}
      - {series: 'up{namespace="n", raftcluster="demo", pod="demo-0"}', values: '1x9 0x51'}
      - {series: 'up{namespace="n", raftcluster="demo", pod="demo-1"}', values: '1x9 0x51'}
      - {series: 'up{namespace="n", raftcluster="demo", pod="demo-2"}', values: '1x9 0x51'}
      - {series: 'raft_voters{namespace="n", raftcluster="demo", pod="demo-0"}', values: '3x9 stale'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 55m
        exp_samples:
          - {labels: '{alertname="RaftQuorumLost"}', value: 1}
  - name: scaling from five to one alerts nobody
    interval: 1m
    input_series:
      - {series: 'raftcluster_operator_pass_seconds_count{namespace="o"}', values: '0+30x90'}
      - {series: 'up{namespace="n", raftcluster="demo", pod="demo-0"}', values: '1x20'}
      - {series: 'up{namespace="n", raftcluster="demo", pod="demo-4"}', values: '1x9 stale'}
      - {series: 'raft_voters{namespace="n", raftcluster="demo", pod="demo-0"}', values: '5x9 1x10'}
      - {series: 'raft_voters{namespace="n", raftcluster="demo", pod="demo-4"}', values: '5x9 stale'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples: []
  - name: everything else that can be wrong
    interval: 1m
    input_series:
      - {series: 'raft_peer_lag{namespace="n", raftcluster="demo", pod="demo-0", peer="demo-1"}', values: '50000x90'}
      - {series: 'raft_full{namespace="n", raftcluster="demo", pod="demo-0"}', values: '1x90'}
      - {series: 'raft_room_bytes{namespace="n", raftcluster="demo", pod="demo-0", resource="memory"}', values: '100000000-1000000x90'}
      - {series: 'raft_log_write_seconds_bucket{namespace="n", raftcluster="demo", pod="demo-0", le="0.1"}', values: '0+10x90'}
      - {series: 'raft_log_write_seconds_bucket{namespace="n", raftcluster="demo", pod="demo-0", le="0.5"}', values: '0+100x90'}
      - {series: 'raft_log_write_seconds_bucket{namespace="n", raftcluster="demo", pod="demo-0", le="+Inf"}', values: '0+100x90'}
      - {series: 'raft_leader_elections_total{namespace="n", raftcluster="demo", pod="demo-0"}', values: '0+1x90'}
      - {series: 'raft_joint{namespace="n", raftcluster="demo", pod="demo-0"}', values: '1x90'}
      - {series: 'raft_tls_certificate_not_after_seconds{namespace="n", raftcluster="demo", pod="demo-0"}', values: '1209600x90'}
      - {series: 'raft_tls_certificate_not_after_seconds{namespace="n", raftcluster="fresh", pod="fresh-0"}', values: '2000000x90'}
      - {series: 'raft_unsafe{namespace="n", raftcluster="demo", pod="demo-0", mode="unsafe-no-joint"}', values: '1x90'}
      - {series: 'raft_violations_total{namespace="n", raftcluster="demo", pod="demo-0"}', values: '1x90'}
      - {series: 'raftcluster_operator_actions_total{namespace="o", action="AddLearner", outcome="failed"}', values: '0+1x90'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 85m
        exp_samples:
          - {labels: '{alertname="RaftMemberLags"}', value: 1}
          - {labels: '{alertname="RaftFull"}', value: 1}
          - {labels: '{alertname="RaftFillsUp"}', value: 1}
          - {labels: '{alertname="RaftSlowDisk"}', value: 1}
          - {labels: '{alertname="RaftManyElections"}', value: 1}
          - {labels: '{alertname="RaftChangeStuck"}', value: 1}
          - {labels: '{alertname="RaftCertificateRunsOut"}', value: 1}
          - {labels: '{alertname="RaftUnsafeMode"}', value: 1}
          - {labels: '{alertname="RaftImpossibleState"}', value: 1}
          - {labels: '{alertname="RaftOperatorFails"}', value: 1}
  - name: certificates run out, a clock is wrong and a peer is far away
    interval: 1m
    input_series:
      - {series: 'raft_tls_authority_not_after_seconds{namespace="n", raftcluster="demo", pod="demo-0", file="ca.crt"}', values: '2000000+0x20'}
      - {series: 'raft_tls_authority_not_after_seconds{namespace="n", raftcluster="fine", pod="fine-0", file="ca.crt"}', values: '3000000+0x20'}
      - {series: 'raft_tls_client_certificate_remaining_ratio{namespace="n", raftcluster="demo", pod="demo-0"}', values: '0.05+0x20'}
      - {series: 'raft_tls_client_certificate_remaining_ratio{namespace="n", raftcluster="fine", pod="fine-0"}', values: '0.3+0x20'}
      - {series: 'raft_peer_clock_offset_seconds{namespace="n", raftcluster="demo", pod="demo-0", peer="p"}', values: '-7200+0x20'}
      - {series: 'raft_peer_clock_offset_seconds{namespace="n", raftcluster="fine", pod="fine-0", peer="p"}', values: '0.2+0x20'}
      - {series: 'raft_peer_round_trip_seconds{namespace="n", raftcluster="demo", pod="demo-0", peer="p"}', values: '0.08+0x20'}
      - {series: 'raft_peer_round_trip_seconds{namespace="n", raftcluster="fine", pod="fine-0", peer="p"}', values: '0.08+0x20'}
      - {series: 'raft_election_timeout_seconds{namespace="n", raftcluster="demo", pod="demo-0"}', values: '0.3+0x20'}
      - {series: 'raft_election_timeout_seconds{namespace="n", raftcluster="fine", pod="fine-0"}', values: '1+0x20'}
    promql_expr_test:
      - expr: count by (alertname, raftcluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="RaftAuthorityRunsOut", raftcluster="demo"}', value: 1}
          - {labels: '{alertname="RaftClientCertificateRunsOut", raftcluster="demo"}', value: 1}
          - {labels: '{alertname="RaftClocksDiffer", raftcluster="demo"}', value: 1}
          - {labels: '{alertname="RaftSlowNetwork", raftcluster="demo"}', value: 1}
  - name: backups fail, and so do the drills with them
    interval: 1m
    input_series:
      - {series: 'raftcluster_backup_due_timestamp_seconds{namespace="n", raftcluster="demo"}', values: '0x450'}
      - {series: 'raftcluster_backup_due_timestamp_seconds{namespace="n", raftcluster="fine"}', values: '86400x450'}
      - {series: 'raftcluster_drill_due_timestamp_seconds{namespace="n", raftcluster="demo"}', values: '0x450'}
      - {series: 'raftcluster_backup_verified{namespace="n", raftcluster="demo"}', values: '0x450'}
      - {series: 'raftcluster_backup_verified{namespace="n", raftcluster="fine"}', values: '1x450'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 60m
        exp_samples:
          - {labels: '{alertname="RaftBackupNotVerified"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 380m
        exp_samples:
          - {labels: '{alertname="RaftBackupNotVerified"}', value: 1}
          - {labels: '{alertname="RaftBackupOverdue"}', value: 1}
          - {labels: '{alertname="RaftDrillOverdue"}', value: 1}
  - name: one operator lacks CPU, one lacks memory, and one only has a flood of backups
    interval: 1m
    input_series:
      - {series: 'raftcluster_operator_queue_wait_seconds{namespace="n", pod="slow", lane="checks"}', values: '30x15'}
      - {series: 'raftcluster_operator_heap_live_ratio{namespace="n", pod="full"}', values: '0.9x15'}
      - {series: 'raftcluster_operator_queue_wait_seconds{namespace="n", pod="fine", lane="backups"}', values: '300x15'}
      - {series: 'raftcluster_operator_heap_live_ratio{namespace="n", pod="fine"}', values: '0.6x15'}
    promql_expr_test:
      - expr: count by (alertname, pod) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="RaftOperatorOverloaded", pod="slow"}', value: 1}
          - {labels: '{alertname="RaftOperatorOverloaded", pod="full"}', value: 1}
  - name: the archive stops
    interval: 1m
    input_series:
      - {series: 'raftcluster_log_archived{namespace="n", raftcluster="demo"}', values: '0x10'}
      - {series: 'raftcluster_log_archived{namespace="n", raftcluster="fine"}', values: '1x10'}
    promql_expr_test:
      - expr: count by (alertname, raftcluster) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="RaftLogNotArchived", raftcluster="demo"}', value: 1}
  - name: standbys lag or have no copy, and a former primary is fenced
    interval: 1m
    input_series:
      - {series: 'raft_standby_role{namespace="n", raftcluster="fine", pod="fine-0", role="standby"}', values: '1x10'}
      - {series: 'raft_standby_delay_seconds{namespace="n", raftcluster="fine", pod="fine-0"}', values: '0.1x10'}
      - {series: 'raft_standby_role{namespace="n", raftcluster="late", pod="late-0", role="standby"}', values: '1x10'}
      - {series: 'raft_standby_delay_seconds{namespace="n", raftcluster="late", pod="late-0"}', values: '120x10'}
      - {series: 'raft_standby_role{namespace="n", raftcluster="empty", pod="empty-0", role="standby"}', values: '1x10'}
      - {series: 'raft_standby_delay_seconds{namespace="n", raftcluster="empty", pod="empty-0"}', values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'}
      - {series: 'raft_standby_delay_seconds{namespace="n", raftcluster="fine", pod="fine-1"}', values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'}
      - {series: 'raft_standby_role{namespace="n", raftcluster="fine", pod="fine-0", role="fenced"}', values: '0x10'}
      - {series: 'raft_standby_role{namespace="n", raftcluster="former", pod="former-0", role="standby"}', values: '0x10'}
      - {series: 'raft_standby_role{namespace="n", raftcluster="former", pod="former-0", role="fenced"}', values: '1x10'}
    promql_expr_test:
      - expr: count by (alertname, raftcluster) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="RaftStandbyLags", raftcluster="late"}', value: 1}
          - {labels: '{alertname="RaftStandbyLags", raftcluster="empty"}', value: 1}
          - {labels: '{alertname="RaftFenced", raftcluster="former"}', value: 1}
  - name: one member finds the replaced etcd running
    interval: 1m
    input_series:
      - {series: 'raft_former_etcd_answers{namespace="n", raftcluster="fine", pod="fine-0"}', values: '0x2'}
      - {series: 'raft_former_etcd_answers{namespace="n", raftcluster="moved", pod="moved-0"}', values: '0x2'}
      - {series: 'raft_former_etcd_answers{namespace="n", raftcluster="moved", pod="moved-1"}', values: '0 1 1'}
    promql_expr_test:
      - expr: count by (alertname, raftcluster) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="RaftFormerEtcdAnswers", raftcluster="moved"}', value: 1}
  - name: a voter is cut off, returns and then vanishes, while a read replica runs
    interval: 1m
    input_series:
      - {series: 'raft_voters{namespace="n", raftcluster="demo", pod="demo-0"}', values: '3x40'}
      - {series: 'raft_is_leader{namespace="n", raftcluster="demo", pod="demo-0"}', values: '1x40'}
      - {series: 'etcd_server_is_learner{namespace="n", raftcluster="demo", pod="demo-0"}', values: '0x40'}
      - {series: 'etcd_server_has_leader{namespace="n", raftcluster="demo", pod="demo-0"}', values: '1x40'}
      - {series: 'etcd_server_is_learner{namespace="n", raftcluster="demo", pod="demo-1"}', values: '0x40'}
      - {series: 'etcd_server_has_leader{namespace="n", raftcluster="demo", pod="demo-1"}', values: '1x40'}
      - {series: 'etcd_server_is_learner{namespace="n", raftcluster="demo", pod="demo-2"}', values: '0x29 stale'}
      - {series: 'etcd_server_has_leader{namespace="n", raftcluster="demo", pod="demo-2"}', values: '1x9 0x9 1x9 stale'}
      - {series: 'etcd_server_is_learner{namespace="n", raftcluster="demo", pod="demo-read-0"}', values: '1x40'}
      - {series: 'etcd_server_has_leader{namespace="n", raftcluster="demo", pod="demo-read-0"}', values: '1x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 13m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="RaftVoterMissing"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 29m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 36m
        exp_samples:
          - {labels: '{alertname="RaftVoterMissing"}', value: 1}
  - name: healing replaces a lost volume, and nothing replaces the next
    interval: 1m
    input_series:
      - {series: 'raftcluster_lost_volumes{namespace="n", raftcluster="demo"}', values: '1x4 0x4 1x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname, severity) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="RaftVolumeLost", severity="critical"}', value: 1}
  - name: a majority shares a Kubernetes node, and then a zone
    interval: 1m
    input_series:
      - {series: 'raftcluster_majority_on_one_node{namespace="n", raftcluster="demo"}', values: '1x69 0x70'}
      - {series: 'raftcluster_majority_in_one_zone{namespace="n", raftcluster="demo"}', values: '0x69 1x70'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 50m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples:
          - {labels: '{alertname="RaftMajorityOnOneNode"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 135m
        exp_samples:
          - {labels: '{alertname="RaftMajorityInOneZone"}', value: 1}
  - name: the operator stops working, and then vanishes
    interval: 1m
    input_series:
      - {series: 'up{namespace="n", raftcluster="demo", pod="demo-0"}', values: '1x50'}
      - {series: 'raftcluster_operator_pass_seconds_count{namespace="o"}', values: '0+30x10 300x19 stale'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 21m
        exp_samples:
          - {labels: '{alertname="RaftOperatorMissing"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="RaftOperatorMissing"}', value: 1}
  - name: a prefix fills its quota
    interval: 1m
    input_series:
      - {series: 'raft_quota_used_ratio{namespace="n", raftcluster="demo", pod="demo-0"}', values: '0.5x10 0.95x10'}
      - {series: 'raft_quota_used_ratio{namespace="n", raftcluster="demo", pod="demo-1"}', values: '0.5x10 0.95x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="RaftQuotaAlmostFull"}', value: 1}
  - name: an application leaks leases
    interval: 1m
    input_series:
      - {series: 'raft_limit_used_ratio{namespace="n", raftcluster="demo", pod="demo-0", limit="leases"}', values: '0.5x10 stale'}
      - {series: 'raft_limit_used_ratio{namespace="n", raftcluster="demo", pod="demo-0", limit="leases", holder="user shop"}', values: '_x11 0.9x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname, holder) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="RaftLimitAlmostReached", holder="user shop"}', value: 1}
