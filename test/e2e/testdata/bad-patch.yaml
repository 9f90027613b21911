# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: bad-patch, namespace: fleet}
spec:
  target:
    version: v1.34.3
    clusterAPI:
      images: [{field: image, pool: workers, value: "worker-${version}-broken"}]
  clusters: {selector: {matchLabels: {name: eu-3}}}
  canaries: {names: [mgmt-a/shop/eu-3], soakDuration: 5s}
  anyTime: true
  upgrade: {machine: {timeout: 20s}}
