# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# Each release of the catalog goes to staging after a day, and to production three days after staging has verified it.
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: staging, namespace: fleet}
spec:
  target:
    follow: {catalog: vendor, minAge: 24h}
    clusterAPI: {}
  clusters: {selector: {matchLabels: {tier: staging}}}
  canaries: {names: [mgmt-eu-1/staging/eu-1-01-shop], soakDuration: 4h}
  waves:
  - {name: rest, rest: true, maxConcurrency: 2, soakDuration: 24h}
  upgrade: {machine: {expected: 10m}}
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: production, namespace: fleet}
spec:
  target:
    follow: {catalog: vendor, after: staging, minAge: 72h}
    clusterAPI: {}
  clusters: {selector: {matchLabels: {tier: prod}}}
  canaries: {names: [mgmt-eu-1/prod/eu-1-03-shop, mgmt-us-1/prod/us-1-04-shop], soakDuration: 12h}
  waves:
  - {name: early, percent: 10, maxConcurrency: 12, soakDuration: 24h}
  - {name: europe, selector: {matchLabels: {region: eu}}, maxConcurrency: 16, soakDuration: 12h}
  - {name: world, rest: true, maxConcurrency: 5%, maxFailures: 1%}
  limits:
  - {per: ManagementCluster, max: 3}
  calendars: [weeknights]
  upgrade: {machine: {expected: 10m}, finishInWindow: false} # a cluster may continue in the next night
