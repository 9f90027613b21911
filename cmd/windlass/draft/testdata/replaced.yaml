# Clusters by management cluster: mgmt-eu (1)
# Machines by version: v1.33.4 (3)
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata:
  name: k8s-1-34
  namespace: fleet
spec:
  target:
    # Cluster API replaces the machines. If Kubernetes is part of your node
    # images, name them here first (docs/platforms/node-images.md).
    clusterAPI: {}
    # No catalog or cluster has this minor version, so no patch of it is known.
    # Choose one with --version, or stay on patches with --follow.
    version: v1.34.0
    # Whether minor version upgrades are allowed: Allow or Refuse.
    minorUpgrade: Allow
  clusters:
    # Every cluster; or names: [mgmt-eu/shop/eu-1]
    all: true
    # Flux, Argo CD or an operator would undo an upgrade, so their clusters need
    # a ClusterRepository (docs/platforms/gitops.md). Include upgrades them
    # without one.
    continuouslyApplied: Omit
  canaries:
    # Upgraded before all others; by names or selector, or none: true.
    names: [mgmt-eu/shop/eu-1]
    # How long they must stay healthy before the first wave starts.
    soakDuration: 30m
  # The other clusters. Add earlier waves such as {name: early, percent: 10}.
  waves:
  - name: rest
    # All remaining clusters; or names, selector or percent.
    rest: true
    # Clusters upgraded at once: a number, or a percentage such as 10%.
    maxConcurrency: 2
    # Failures allowed before the rollout halts: a number or a percentage.
    maxFailures: 0
    # To require approval: approval: {count: 1}, and change.requestedBy.
  upgrade:
    # A cluster that fits into a window does not start in the rest of one.
    finishInWindow: true
    # A cluster waits if its new machines may get another version, or if it has
    # another kind of image than the others; Warn upgrades it anyway.
    imageCheck: Strict
  # Continue after a late machine or a lost canary; Manual waits for you.
  recovery: Automatic
  # How long the owner of a cluster can defer its upgrade: two weeks.
  deferral: {max: 336h}
  # Show each Cluster its next upgrade, and notify webhooks a day ahead.
  announce: true
  # Upgrade at any time
  anyTime: true
