# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: snap, namespace: fleet}
spec: {source: Snap}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: staging, namespace: fleet}
spec:
  target: {follow: {catalog: snap, minAge: 0s}, channel: "${minor}-classic/stable"}
  clusters: {names: [mgmt-eu-1/prod/eu-1-01-shop, mgmt-eu-1/prod/eu-1-02-shop]}
  canaries: {names: [mgmt-eu-1/prod/eu-1-01-shop], soakDuration: 48h}
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: production, namespace: fleet}
spec:
  target: {follow: {catalog: snap, after: staging, minAge: 72h}, channel: "${minor}-classic/stable"}
  clusters: {selector: {matchLabels: {business: bank}}}
  canaries: {none: true}
  waves: [{name: rest, rest: true, maxConcurrency: 10}]
  anyTime: true
