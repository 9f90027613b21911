# Clusters by management cluster: mgmt-eu (2)
# Machines by version: v1.33.9 (6)
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata:
  name: k8s-1-34
  namespace: fleet
spec:
  target:
    # A snap channel. The next minor version has 1.35-classic/stable.
    channel: 1.34-classic/stable
    # Whether minor version upgrades are allowed: Allow or Refuse.
    minorUpgrade: Allow
  clusters:
    # Every cluster; or names: [mgmt-eu/shop/eu-1]
    all: true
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
  # Continue after a late machine or a lost canary; Manual waits for you.
  recovery: Automatic
  # How long the owner of a cluster can defer its upgrade: two weeks.
  deferral: {max: 336h}
  # Show each Cluster its next upgrade, and notify webhooks a day ahead.
  announce: true
  # Upgrade at any time; or in maintenance windows: calendars: [nights]
  anyTime: true
