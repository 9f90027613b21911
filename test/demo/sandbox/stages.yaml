# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# Staging and production, with two clusters each and the waits of a real fleet: a patch takes a week.
# The pages on an urgent patch and on a minor upgrade start from these policies.
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: staging, namespace: fleet}
spec:
  target:
    # The releases of a catalog with a source wait that long by default.
    follow: {catalog: snap, minAge: 72h}
    channel: ${minor}-classic/stable
    snapsHeld: true
  clusters: {names: [mgmt-eu/shop/eu-1, mgmt-eu/shop/eu-2]}
  canaries: {names: [mgmt-eu/shop/eu-1]}
  # A simulated machine takes seconds.
  upgrade: {machine: {expected: 5s}}
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: production, namespace: fleet}
spec:
  target:
    follow: {catalog: snap, after: staging, minAge: 72h}
    channel: ${minor}-classic/stable
    snapsHeld: true
  clusters: {names: [mgmt-us/shop/us-1, mgmt-us/shop/us-2]}
  canaries: {names: [mgmt-us/shop/us-1]}
  upgrade: {machine: {expected: 5s}}
  anyTime: true
