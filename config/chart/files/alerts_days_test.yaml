# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# Tests that span days. promtool evaluates every rule at each interval, and a file has only one interval.
rule_files: [alerts.yaml]
evaluation_interval: 1h
tests:
- name: outdated versions
  interval: 4m
  input_series:
  - {series: 'windlass_version_patches_behind{namespace="fleet",version="v1.33.4"}', values: '5x2600'}
  - {series: 'windlass_version_patches_behind{namespace="fleet",version="v1.33.8"}', values: '1x2600'}
  - {series: 'windlass_version_end_of_life_timestamp_seconds{namespace="fleet",version="v1.33.4"}', values: '3000000x2600'} # after 34.7 days
  alert_rule_test:
  - {alertname: WindlassPatchesBehind, eval_time: 6d}
  - alertname: WindlassPatchesBehind
    eval_time: 7d1h
    exp_alerts:
    - exp_labels: {severity: warning, namespace: fleet, version: v1.33.4}
      exp_annotations:
        summary: Clusters with v1.33.4 in namespace fleet are 5 patches behind
        description: "To list them, run: windlass versions -n fleet -o yaml"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#clusters-run-an-outdated-version
  - {alertname: WindlassEndOfLife, eval_time: 4d}
  - alertname: WindlassEndOfLife
    eval_time: 5d
    exp_alerts:
    - exp_labels: {severity: warning, namespace: fleet, version: v1.33.4}
      exp_annotations:
        summary: Clusters with v1.33.4 in namespace fleet are near or past their end of life
        description: "To list them, run: windlass versions -n fleet -o yaml"
        runbook_url: https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#clusters-run-an-outdated-version
