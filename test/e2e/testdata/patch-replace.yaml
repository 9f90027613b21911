# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: patch-replace, namespace: fleet}
spec:
  target: {version: v1.34.3, clusterAPI: {}}
  clusters: {selector: {matchLabels: {name: eu-2}}}
  canaries: {names: [mgmt-a/shop/eu-2]}
  waves: [{name: rest, rest: true}]
  anyTime: true
