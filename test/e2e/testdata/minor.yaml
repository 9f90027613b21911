# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
apiVersion: fleet.windlass.dev/v1alpha1
kind: Check
metadata: {name: smoke-test, namespace: fleet}
spec: {job: {cronJob: default/smoke-test}}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: minor, namespace: fleet}
spec:
  target:
    version: v1.34.0
    minorUpgrade: Allow
    clusterAPI:
      images: # for eu-1, which has no ClusterClass
      - {field: image, value: "os-${version}"}
      - {field: image, pool: workers, value: "worker-${version}"}
  clusters: {names: [mgmt-a/shop/eu-1, mgmt-a/shop/eu-2]}
  canaries: {names: [mgmt-a/shop/eu-1], soakDuration: 5s}
  anyTime: true
  checks: [{name: smoke-test, at: AfterCluster}]
  # eu-2 keeps its image, and the hub does not know that this provider installs the kubelet of the Machine's version.
  upgrade: {imageCheck: Wait}
