# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# Alert rules for Prometheus over the metrics of the hub (docs/operations/monitoring.md). Their tests are in *_test.yaml.
groups:
- name: windlass
  rules:
  - alert: WindlassRolloutHalted
    expr: windlass_rollout_phase{phase="Halted"} == 1 and on (namespace, rollout) windlass_rollout_needs_person == 1
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: Rollout {{ $labels.rollout }} in namespace {{ $labels.namespace }} has halted
      description: "Nothing starts until you take action. For the cause and next steps, run: windlass status -n {{ $labels.namespace }}"
      runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#a-rollout-requires-action
  - alert: WindlassNeedsPerson
    expr: windlass_rollout_needs_person{reason!="StopFailed"} == 1 unless on (namespace, rollout) windlass_rollout_phase{phase="Halted"}
    for: 1h
    labels: {severity: warning}
    annotations:
      summary: Rollout {{ $labels.rollout }} in namespace {{ $labels.namespace }} has required action for an hour ({{ $labels.reason }})
      description: "For the next steps, run: windlass status -n {{ $labels.namespace }}"
      runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#a-rollout-requires-action
  - alert: WindlassStopFailed
    expr: windlass_actions_required{reason="StopFailed"} > 0
    labels: {severity: critical}
    annotations:
      summary: The hub cannot stop an upgrade in namespace {{ $labels.namespace }}, so further machines may start
      description: "For the error and next steps, run: windlass status -n {{ $labels.namespace }}"
      runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#a-request-of-the-hub-keeps-failing
  - alert: WindlassPoolHeld
    expr: windlass_actions_required{reason="PoolHeld"} > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: A stopped upgrade in namespace {{ $labels.namespace }} holds a pool, which may not be remediated or scaled
      description: "For the next steps, run: windlass status -n {{ $labels.namespace }}"
      runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#a-pool-is-held
  # All that no other alert covers. The last term finds an action that keeps returning, as when two rollouts take turns with a blocked
  # cluster. An approval returns with each wave.
  - alert: WindlassActionRequired
    expr: >-
      windlass_actions_required{reason!~"StopFailed|PoolHeld|ExpiresSoon|RenewalFailed|EndOfLife"} > 0
      unless on (namespace, policy, reason) (windlass_rollout_needs_person == 1 or windlass_member_ready == 0)
      or count_over_time((windlass_actions_required{reason!="AwaitingApproval"} unless windlass_actions_required offset 1m)[1h:1m]) >= 2
    for: 1h
    labels: {severity: warning}
    annotations:
      summary: A {{ $labels.kind }} in namespace {{ $labels.namespace }} has required action for an hour ({{ $labels.reason }})
      description: "For the next steps, run: windlass status -n {{ $labels.namespace }}"
      runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#a-rollout-requires-action
  # Each leader has series of its own, so they are aggregated. The offset excludes a rollout that is younger than the range.
  - alert: WindlassNothingMoves
    expr: >-
      min by (namespace, policy) (min_over_time(windlass_clusters_allowed[2h])) > 0
      and max by (namespace, policy) (windlass_clusters_allowed offset 2h) > 0
      and max by (namespace, policy) (windlass_clusters_allowed) > 0
      and max by (namespace, policy) (max_over_time(windlass_machines{state="refreshed"}[2h]))
      == min by (namespace, policy) (min_over_time(windlass_machines{state="refreshed"}[2h]))
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: No machine of policy {{ $labels.policy }} in namespace {{ $labels.namespace }} was upgraded in two hours of allowed time
      description: "For the clusters and reasons, run: kubectl get cu -n {{ $labels.namespace }}"
      runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#no-progress
  - alert: WindlassMemberSilent
    expr: windlass_member_ready == 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Management cluster {{ $labels.member }} in namespace {{ $labels.namespace }} is not ready ({{ $labels.reason }})
      description: "Its clusters keep their last observed state. For the cause, run: kubectl describe mc -n {{ $labels.namespace }} {{ $labels.member }}"
      runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#a-management-cluster-is-unreachable
  - alert: WindlassCredentialExpires
    expr: >-
      windlass_member_credential_expiry_timestamp_seconds - time() < 14 * 86400
      unless on (namespace, member) windlass_member_credential_renewing == 1
    labels: {severity: warning}
    annotations:
      summary: The credential for management cluster {{ $labels.member }} expires in {{ $value | humanizeDuration }}
      description: "Renew it: windlass register -n {{ $labels.namespace }} {{ $labels.member }} --member-context <its context> --renew-token"
      runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#a-credential-expires
  - alert: WindlassHubWithoutLeader
    expr: absent(windlass_leader == 1)
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: The hub has no leader
      description: "No cluster is upgraded or monitored. Run: kubectl get pods,lease -n windlass-system"
      runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#the-hub-has-no-leader
  # Other controllers in the cluster export the metric of controller-runtime too.
  - alert: WindlassPanics
    expr: >-
      increase(windlass_panics_total[1h]) > 0
      or (increase(controller_runtime_reconcile_panics_total[1h]) > 0 and on (job, instance) windlass_leader)
    labels: {severity: warning}
    annotations:
      summary: The hub has recovered from a panic in {{ or $labels.component $labels.controller }}
      description: "Statuses, metrics or notifications may be incomplete. For the stack, run: kubectl logs deployment/windlass-hub -n windlass-system"
      runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#the-hub-has-recovered-from-a-panic
  - alert: WindlassNotificationsFail
    expr: windlass_notifications_retrying > 0 or time() - windlass_notification_last_drop_timestamp_seconds < 3600
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Notifications of namespace {{ $labels.namespace }} are delayed or were dropped
      description: "For the cause, run: kubectl logs deployment/windlass-hub -n windlass-system"
      runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#notifications-fail
  - alert: WindlassPatchesBehind
    expr: windlass_version_patches_behind >= 2
    for: 7d
    labels: {severity: warning}
    annotations:
      summary: Clusters with {{ $labels.version }} in namespace {{ $labels.namespace }} are {{ $value }} patches behind
      description: "To list them, run: windlass versions -n {{ $labels.namespace }} -o yaml"
      runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#clusters-run-an-outdated-version
  - alert: WindlassPatchOverdue
    expr: time() - windlass_clusters_behind_since_timestamp_seconds > 21 * 86400
    labels: {severity: warning}
    annotations:
      summary: A cluster of policy {{ $labels.policy }} in namespace {{ $labels.namespace }} has lacked a published release or image for three weeks
      description: "For the clusters and reasons, run: windlass status {{ $labels.policy }} -n {{ $labels.namespace }}"
      runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#clusters-run-an-outdated-version
  - alert: WindlassEndOfLife
    expr: windlass_version_end_of_life_timestamp_seconds - time() < 30 * 86400
    labels: {severity: warning}
    annotations:
      summary: Clusters with {{ $labels.version }} in namespace {{ $labels.namespace }} are near or past their end of life
      description: "To list them, run: windlass versions -n {{ $labels.namespace }} -o yaml"
      runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#clusters-run-an-outdated-version
