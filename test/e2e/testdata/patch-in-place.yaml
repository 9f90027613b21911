# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: patch-in-place, namespace: fleet}
spec:
  target: {channel: 1.34-classic/stable, version: v1.34.3}
  clusters: {selector: {matchLabels: {name: eu-1}}}
  canaries: {names: [mgmt-a/shop/eu-1], soakDuration: 5s}
  anyTime: true
  upgrade: {drain: {}, singleControlPlane: Allow}
