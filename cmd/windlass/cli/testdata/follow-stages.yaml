# Warning: mgmt-us/shop/us-1: the choice as a canary is a guess, since no label
#   or name marks it as less important; review canaries.names.
# Allow rollbacks to the previous patch in mgmt-eu:
#   windlass register mgmt-eu -n fleet --member-context=… --rollback-patches
# Allow rollbacks to the previous patch in mgmt-us:
#   windlass register mgmt-us -n fleet --member-context=… --rollback-patches
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: staging, namespace: fleet}
spec:
  target:
    follow: {catalog: kubernetes, minAge: 24h}
    # Cluster API replaces the machines. Their provider or ClusterClass looks up
    # the image of the version. If there is none, the first cluster fails.
    clusterAPI: {}
  clusters:
    # They get each release a day after it appears, and before production.
    selector:
      matchExpressions:
      - {key: "env", operator: In, values: [staging]}
  canaries: {names: [mgmt-us/shop/us-3]}
  anyTime: true # or draft again with --window
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: production, namespace: fleet}
spec:
  target:
    # Without a result from staging within afterTimeout, the canaries here try
    # the release. That covers the minAge, windows and soaks of staging.
    follow: {catalog: kubernetes, after: staging, afterTimeout: 168h, minAge: 72h}
    # Cluster API replaces the machines. Their provider or ClusterClass looks up
    # the image of the version. If there is none, the first cluster fails.
    clusterAPI: {}
  clusters:
    # The clusters that are not in staging.
    selector:
      matchExpressions:
      - {key: "env", operator: NotIn, values: [staging]}
  canaries: {names: [mgmt-us/shop/us-1]}
  anyTime: true # or draft again with --window
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: kubernetes, namespace: fleet}
spec:
  source: Kubernetes # read hourly from the internet
  endOfLifeURL: https://endoflife.date/api/v1/products/kubernetes
