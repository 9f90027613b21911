# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# Staging and production, with two clusters each. They install each patch and node image in the catalog "images".
# The times are short enough to watch. By default, a canary soaks for four hours.
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: staging, namespace: fleet}
spec:
  target:
    follow: {catalog: images}
    # Cluster API replaces the machines. Their ClusterClass takes the image from this variable.
    clusterAPI: {variables: [{name: node, path: image, value: "${values.image}"}]}
  clusters: {names: [mgmt/shop/eu-1, mgmt/shop/eu-2]}
  canaries: {names: [mgmt/shop/eu-1], soakDuration: 10s}
  # A simulated machine takes seconds. It fails if it has no Node after the timeout.
  upgrade: {machine: {expected: 15s, timeout: 90s}}
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: production, namespace: fleet}
spec:
  target:
    follow: {catalog: images, after: staging}
    clusterAPI: {variables: [{name: node, path: image, value: "${values.image}"}]}
  clusters: {names: [mgmt/shop/us-1, mgmt/shop/us-2]}
  canaries: {names: [mgmt/shop/us-1], soakDuration: 10s}
  upgrade: {machine: {expected: 15s, timeout: 90s}}
  anyTime: true
