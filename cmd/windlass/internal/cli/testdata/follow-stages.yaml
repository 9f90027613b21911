# Warning: mgmt-us/shop/us-1: the choice as a canary is a guess, since no label
#   or name marks it as less important; review canaries.names.
# Warning: the hub has no workload access in mgmt-eu, mgmt-us, so the draft does
# not stop a release that breaks workloads. Register with --workload-access Read
# and --namespaces, and draft again (docs/tasks/checks.md).
# Allow rollbacks to the previous patch in mgmt-eu:
#   windlass register mgmt-eu -n fleet --member-context=… --rollback-patches
# Allow rollbacks to the previous patch in mgmt-us:
#   windlass register mgmt-us -n fleet --member-context=… --rollback-patches
# Clusters by management cluster: mgmt-us (1)
# Machines by version: v1.33.4 (5)
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata:
  name: staging
  namespace: fleet
spec:
  target:
    # Each patch of a cluster's minor version, minAge after its release.
    follow: {catalog: kubernetes, minAge: 24h}
    # Cluster API replaces the machines. Their provider or ClusterClass looks up
    # the image of the version. If there is none, the first cluster fails.
    clusterAPI: {}
    # Whether minor version upgrades are allowed: Allow or Refuse.
    # With Allow and follow.maxMinorsBehind: 1, clusters stay at most one minor
    # version behind the newest one in the catalog.
    minorUpgrade: Refuse
  clusters:
    # They get each release before production.
    selector:
      matchExpressions:
      - {key: "env", operator: In, values: [staging]}
    # Flux, Argo CD or an operator would undo an upgrade, so their clusters need
    # a ClusterRepository (docs/platforms/gitops.md). Include upgrades them
    # without one.
    continuouslyApplied: Omit
  canaries:
    # Upgraded before all others; by names or selector, or none: true.
    names: [mgmt-us/shop/us-3]
    # How long they must stay healthy before the first wave starts.
    soakDuration: 4h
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
  # Only nodes are checked. To stop a release that breaks workloads, register
  # with --workload-access Read, and draft again (docs/tasks/checks.md).
  upgrade:
    # A cluster that fits into a window does not start in the rest of one.
    finishInWindow: true
    # A cluster waits if its new machines may get another version, or if it has
    # another kind of image than the others; Warn upgrades it anyway.
    imageCheck: Strict
  # Also upgrade clusters that are created after a rollout; Report lists them.
  catchUp: {behind: Upgrade}
  # Continue after a late machine or a lost canary; Manual waits for you.
  recovery: Automatic
  # Undo a node image that breaks a cluster, or a patch that its control plane
  # has not run yet; Never waits for the next release.
  rollback: Patches
  # How long the owner of a cluster can defer its upgrade: two weeks.
  deferral: {max: 336h}
  # Show each Cluster its next upgrade, and notify webhooks a day ahead.
  announce: true
  # Upgrade at any time; or in maintenance windows: calendars: [nights]
  anyTime: true
---
# Clusters by management cluster: mgmt-eu (3), mgmt-us (2)
# Clusters by label: env: prod (1)
# Machines by version: v1.33.4 (25)
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata:
  name: production
  namespace: fleet
spec:
  target:
    # Each patch of a cluster's minor version, minAge after staging verified it.
    # If staging has no result within afterTimeout, which covers its minAge,
    # windows and soaks, the canaries here try the release.
    follow: {catalog: kubernetes, after: staging, afterTimeout: 168h, minAge: 72h}
    # Cluster API replaces the machines. Their provider or ClusterClass looks up
    # the image of the version. If there is none, the first cluster fails.
    clusterAPI: {}
    # Whether minor version upgrades are allowed: Allow or Refuse.
    # With Allow and follow.maxMinorsBehind: 1, clusters stay at most one minor
    # version behind the newest one in the catalog.
    minorUpgrade: Refuse
  clusters:
    # The clusters that are not in staging.
    selector:
      matchExpressions:
      - {key: "env", operator: NotIn, values: [staging]}
    # Flux, Argo CD or an operator would undo an upgrade, so their clusters need
    # a ClusterRepository (docs/platforms/gitops.md). Include upgrades them
    # without one.
    continuouslyApplied: Omit
  canaries:
    # Upgraded before all others; by names or selector, or none: true.
    names: [mgmt-us/shop/us-1]
    # How long they must stay healthy before the first wave starts.
    soakDuration: 4h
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
  # Only nodes are checked. To stop a release that breaks workloads, register
  # with --workload-access Read, and draft again (docs/tasks/checks.md).
  upgrade:
    # A cluster that fits into a window does not start in the rest of one.
    finishInWindow: true
    # A cluster waits if its new machines may get another version, or if it has
    # another kind of image than the others; Warn upgrades it anyway.
    imageCheck: Strict
  # Also upgrade clusters that are created after a rollout; Report lists them.
  catchUp: {behind: Upgrade}
  # Continue after a late machine or a lost canary; Manual waits for you.
  recovery: Automatic
  # Undo a node image that breaks a cluster, or a patch that its control plane
  # has not run yet; Never waits for the next release.
  rollback: Patches
  # How long the owner of a cluster can defer its upgrade: two weeks.
  deferral: {max: 336h}
  # Show each Cluster its next upgrade, and notify webhooks a day ahead.
  announce: true
  # Upgrade at any time; or in maintenance windows: calendars: [nights]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata:
  name: kubernetes
  namespace: fleet
spec:
  # Read hourly. Without internet access, list the releases in versions instead.
  source: Kubernetes
  # Action is required from 30 days before the end of life of a minor version.
  endOfLifeURL: https://endoflife.date/api/v1/products/kubernetes
  # With long-term support or without internet access, list the dates:
  # minors: [{minor: v1.33, endOfLife: "YYYY-MM-DD"}]
