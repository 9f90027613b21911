# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# promtool test rules alerts_test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
- name: a rollout that halts
  interval: 1m
  input_series:
  - {series: 'windlass_leader', values: '1x200'}
  - {series: 'windlass_rollout_phase{namespace="fleet",policy="k8s",rollout="k8s-2",phase="Progressing"}', values: '1x4 stale'}
  - {series: 'windlass_rollout_phase{namespace="fleet",policy="k8s",rollout="k8s-2",phase="Halted"}', values: '_x5 1x200'}
  - {series: 'windlass_rollout_needs_person{namespace="fleet",policy="k8s",rollout="k8s-2",reason="CanaryFailed"}', values: '_x5 1x200'}
  alert_rule_test:
  - {alertname: WindlassRolloutHalted, eval_time: 4m}
  - alertname: WindlassRolloutHalted
    eval_time: 10m
    exp_alerts:
    - exp_labels: {severity: critical, namespace: fleet, policy: k8s, rollout: k8s-2, phase: Halted}
      exp_annotations:
        summary: Rollout k8s-2 in namespace fleet has halted
        description: "Nothing starts until you take action. For the cause and next steps, run: windlass status -n fleet"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#a-rollout-requires-action
  - {alertname: WindlassNeedsPerson, eval_time: 2h} # the halt has told it already
- name: an approval that nobody gives
  interval: 1m
  input_series:
  - {series: 'windlass_leader', values: '1x200'}
  - {series: 'windlass_rollout_phase{namespace="fleet",policy="k8s",rollout="k8s-2",phase="AwaitingApproval"}', values: '1x200'}
  - {series: 'windlass_rollout_needs_person{namespace="fleet",policy="k8s",rollout="k8s-2",reason="AwaitingApproval"}', values: '1x200'}
  alert_rule_test:
  - {alertname: WindlassNeedsPerson, eval_time: 59m}
  - alertname: WindlassNeedsPerson
    eval_time: 61m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: fleet, policy: k8s, rollout: k8s-2, reason: AwaitingApproval}
      exp_annotations:
        summary: Rollout k8s-2 in namespace fleet has required action for an hour (AwaitingApproval)
        description: "For the next steps, run: windlass status -n fleet"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#a-rollout-requires-action
- name: each required action raises one alert
  interval: 1m
  input_series:
  - {series: 'windlass_actions_required{namespace="fleet",kind="WorkloadCluster",policy="k8s",reason="PoolHeld"}', values: '2x70'}
  - {series: 'windlass_actions_required{namespace="fleet",kind="Check",reason="Invalid"}', values: '1x70'}
  - {series: 'windlass_actions_required{namespace="fleet",kind="Rollout",policy="k8s",reason="Paused"}', values: '1x70'}
  - {series: 'windlass_rollout_needs_person{namespace="fleet",policy="k8s",rollout="k8s-2",reason="Paused"}', values: '1x70'}
  - {series: 'windlass_actions_required{namespace="fleet",kind="ManagementCluster",reason="Unreachable"}', values: '1x70'}
  - {series: 'windlass_member_ready{namespace="fleet",member="mgmt-a",reason="Unreachable"}', values: '0x70'}
  alert_rule_test:
  - {alertname: WindlassPoolHeld, eval_time: 14m}
  - alertname: WindlassPoolHeld
    eval_time: 16m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: fleet, kind: WorkloadCluster, policy: k8s, reason: PoolHeld}
      exp_annotations:
        summary: A stopped upgrade in namespace fleet holds a pool, which may not be remediated or scaled
        description: "For the next steps, run: windlass status -n fleet"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#a-pool-is-held
  - alertname: WindlassActionRequired
    eval_time: 61m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: fleet, kind: Check, reason: Invalid}
      exp_annotations:
        summary: A Check in namespace fleet has required action for an hour (Invalid)
        description: "For the next steps, run: windlass status -n fleet"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#a-rollout-requires-action
- name: a required action that keeps returning
  interval: 1m
  input_series:
  - series: 'windlass_actions_required{namespace="fleet",kind="Rollout",policy="k8s",reason="CheckBlocked"}'
    values: &turns '1x9 stale _x9 1x9 stale _x9 1x9 stale _x9 1x9 stale _x9 1x9 stale _x9'
  - {series: 'windlass_rollout_needs_person{namespace="fleet",policy="k8s",rollout="k8s-2",reason="CheckBlocked"}', values: *turns}
  - {series: 'windlass_actions_required{namespace="fleet",kind="Rollout",policy="waves",reason="AwaitingApproval"}', values: *turns}
  - {series: 'windlass_actions_required{namespace="fleet",kind="Rollout",policy="fixed",reason="CheckBlocked"}', values: '1x9 stale _x9 1x9 stale'}
  alert_rule_test:
  - {alertname: WindlassActionRequired, eval_time: 79m}
  - alertname: WindlassActionRequired
    eval_time: 95m # between two turns
    exp_alerts:
    - exp_labels: {severity: warning, namespace: fleet, kind: Rollout, policy: k8s, reason: CheckBlocked}
      exp_annotations:
        summary: A Rollout in namespace fleet has required action for an hour (CheckBlocked)
        description: "For the next steps, run: windlass status -n fleet"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#a-rollout-requires-action
  - {alertname: WindlassActionRequired, eval_time: 121m}
- name: notifications that are retried or dropped
  interval: 1m
  input_series:
  - {series: 'windlass_notifications_retrying{namespace="a"}', values: '1x20 0x50'}
  - {series: 'windlass_notification_last_drop_timestamp_seconds{namespace="b"}', values: '0x70'}
  alert_rule_test:
  - alertname: WindlassNotificationsFail
    eval_time: 16m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: a}
      exp_annotations:
        summary: Notifications of namespace a are delayed or were dropped
        description: "For the cause, run: kubectl logs deployment/windlass-hub -n windlass-system"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#notifications-fail
    - exp_labels: {severity: warning, namespace: b}
      exp_annotations:
        summary: Notifications of namespace b are delayed or were dropped
        description: "For the cause, run: kubectl logs deployment/windlass-hub -n windlass-system"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#notifications-fail
  - {alertname: WindlassNotificationsFail, eval_time: 65m}
- name: an open window in which nothing moves
  interval: 1m
  input_series:
  - {series: 'windlass_leader', values: '1x300'}
  - {series: 'windlass_clusters_allowed{namespace="fleet",policy="stuck"}', values: '2x300'}
  - {series: 'windlass_machines{namespace="fleet",policy="stuck",state="refreshed"}', values: '7x300'}
  - {series: 'windlass_clusters_allowed{namespace="fleet",policy="moves"}', values: '2x300'}
  - {series: 'windlass_machines{namespace="fleet",policy="moves",state="refreshed"}', values: '0+1x300'}
  - {series: 'windlass_clusters_allowed{namespace="fleet",policy="closed"}', values: '0x300'}
  - {series: 'windlass_machines{namespace="fleet",policy="closed",state="refreshed"}', values: '7x300'}
  alert_rule_test:
  - alertname: WindlassNothingMoves
    eval_time: 200m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: fleet, policy: stuck}
      exp_annotations:
        summary: No machine of policy stuck in namespace fleet was upgraded in two hours of allowed time
        description: "For the clusters and reasons, run: kubectl get cu -n fleet"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#no-progress
- name: a healthy start, a change of the leader, and a policy that ends
  interval: 1m
  input_series:
  - {series: 'windlass_clusters_allowed{namespace="fleet",policy="new"}', values: '_x180 1x20'}
  - {series: 'windlass_machines{namespace="fleet",policy="new",state="refreshed"}', values: '_x180 0x20'}
  - {series: 'windlass_clusters_allowed{namespace="fleet",policy="moves",pod="a"}', values: '2x180 stale'}
  - {series: 'windlass_machines{namespace="fleet",policy="moves",state="refreshed",pod="a"}', values: '0x150 1x29 stale'}
  - {series: 'windlass_clusters_allowed{namespace="fleet",policy="moves",pod="b"}', values: '_x181 2x20'}
  - {series: 'windlass_machines{namespace="fleet",policy="moves",state="refreshed",pod="b"}', values: '_x181 1x20'}
  - {series: 'windlass_clusters_allowed{namespace="fleet",policy="deleted"}', values: '1x100 stale'}
  - {series: 'windlass_machines{namespace="fleet",policy="deleted",state="refreshed"}', values: '0x100 stale'}
  alert_rule_test:
  - {alertname: WindlassNothingMoves, eval_time: 195m}
- name: a management cluster that is silent, and one whose token ends
  interval: 1m
  input_series:
  - {series: 'windlass_leader', values: '1x60'}
  - {series: 'windlass_member_ready{namespace="fleet",member="mgmt-a",reason="Unreachable"}', values: '0x60'}
  - {series: 'windlass_member_ready{namespace="fleet",member="mgmt-b",reason="Available"}', values: '1x60'}
  - {series: 'windlass_member_credential_expiry_timestamp_seconds{namespace="fleet",member="mgmt-b"}', values: '865800x60'} # ten days and 30m
  - {series: 'windlass_member_credential_expiry_timestamp_seconds{namespace="fleet",member="mgmt-c"}', values: '1300000x60'}
  - {series: 'windlass_member_credential_renewing{namespace="fleet",member="mgmt-b"}', values: '0x60'}
  - {series: 'windlass_member_credential_expiry_timestamp_seconds{namespace="fleet",member="mgmt-d"}', values: '86400x60'}
  - {series: 'windlass_member_credential_renewing{namespace="fleet",member="mgmt-d"}', values: '1x60'}
  alert_rule_test:
  - {alertname: WindlassMemberSilent, eval_time: 14m}
  - alertname: WindlassMemberSilent
    eval_time: 16m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: fleet, member: mgmt-a, reason: Unreachable}
      exp_annotations:
        summary: Management cluster mgmt-a in namespace fleet is not ready (Unreachable)
        description: "Its clusters keep their last observed state. For the cause, run: kubectl describe mc -n fleet mgmt-a"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#a-management-cluster-is-unreachable
  - alertname: WindlassCredentialExpires
    eval_time: 30m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: fleet, member: mgmt-b}
      exp_annotations:
        summary: The credential for management cluster mgmt-b expires in 10d 0h 0m 0s
        description: "Renew it: windlass register -n fleet mgmt-b --member-context <its context> --renew-token"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#a-credential-expires
- name: a hub in which no replica leads
  interval: 1m
  input_series:
  - {series: 'windlass_leader{pod="a"}', values: '1x9 0x30'}
  - {series: 'windlass_leader{pod="b"}', values: '0x40'}
  alert_rule_test:
  - {alertname: WindlassHubWithoutLeader, eval_time: 9m}
  - alertname: WindlassHubWithoutLeader
    eval_time: 16m
    exp_alerts:
    - exp_labels: {severity: critical}
      exp_annotations:
        summary: The hub has no leader
        description: "No cluster is upgraded or monitored. Run: kubectl get pods,lease -n windlass-system"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#the-hub-has-no-leader
- name: a cluster that lacks a release for three weeks
  interval: 1m
  input_series:
  - {series: 'windlass_clusters_behind_since_timestamp_seconds{namespace="fleet",policy="prod"}', values: '-1813800x20'} # 10 minutes less than 21 days ago
  alert_rule_test:
  - {alertname: WindlassPatchOverdue, eval_time: 9m}
  - alertname: WindlassPatchOverdue
    eval_time: 12m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: fleet, policy: prod}
      exp_annotations:
        summary: A cluster of policy prod in namespace fleet has lacked a published release or image for three weeks
        description: "For the clusters and reasons, run: windlass status prod -n fleet"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#clusters-run-an-outdated-version
- name: panics of the hub, and of another controller
  interval: 1m
  input_series:
  - {series: 'windlass_leader{job="hub"}', values: '1x90'}
  - {series: 'windlass_panics_total{job="hub",component="metrics"}', values: '0x5 1x85'}
  - {series: 'controller_runtime_reconcile_panics_total{job="hub",controller="rollout"}', values: '0x5 1x85'}
  - {series: 'controller_runtime_reconcile_panics_total{job="other",controller="machine"}', values: '0+1x90'}
  alert_rule_test:
  - {alertname: WindlassPanics, eval_time: 4m}
  - alertname: WindlassPanics
    eval_time: 10m
    exp_alerts:
    - exp_labels: {severity: warning, job: hub, component: metrics}
      exp_annotations:
        summary: The hub has recovered from a panic in metrics
        description: "Statuses, metrics or notifications may be incomplete. For the stack, run: kubectl logs deployment/windlass-hub -n windlass-system"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#the-hub-has-recovered-from-a-panic
    - exp_labels: {severity: warning, job: hub, controller: rollout}
      exp_annotations:
        summary: The hub has recovered from a panic in rollout
        description: "Statuses, metrics or notifications may be incomplete. For the stack, run: kubectl logs deployment/windlass-hub -n windlass-system"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#the-hub-has-recovered-from-a-panic
  - {alertname: WindlassPanics, eval_time: 80m}
- name: a stop that is not written
  interval: 1m
  input_series:
  - {series: 'windlass_actions_required{namespace="fleet",reason="StopFailed"}', values: '1x70'}
  alert_rule_test:
  - alertname: WindlassStopFailed
    eval_time: 0m
    exp_alerts:
    - exp_labels: {severity: critical, namespace: fleet, reason: StopFailed}
      exp_annotations:
        summary: The hub cannot stop an upgrade in namespace fleet, so further machines may start
        description: "For the error and next steps, run: windlass status -n fleet"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#a-request-of-the-hub-keeps-failing
  - {alertname: WindlassActionRequired, eval_time: 65m}
