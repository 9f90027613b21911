# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# What the users of this release have written. The data of the Secrets is added when they are created.
apiVersion: v1
kind: Secret
metadata: {name: provider, labels: {fleet.windlass.dev/credential: "true"}}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: ManagementCluster
metadata: {name: provider, namespace: fleet}
spec:
  kubeconfigSecretRef: {name: provider}
  access: Upgrade
  clusterAPI: true
  rollbackPatches: true
  guardVersions: true
  variables: [image]
  workloadAccess: Read
  namespaces: [shop]
---
apiVersion: v1
kind: Secret
metadata: {name: k8sd, labels: {fleet.windlass.dev/credential: "true"}}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: ManagementCluster
metadata: {name: k8sd, namespace: fleet}
spec:
  kubeconfigSecretRef: {name: k8sd}
  access: Upgrade
  refresh: K8sd
  workloadAccess: Read
  namespaces: [shop]
---
apiVersion: v1
kind: Secret
metadata: {name: beside, labels: {fleet.windlass.dev/credential: "true"}}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: ManagementCluster
metadata: {name: beside, namespace: fleet}
spec:
  kubeconfigSecretRef: {name: beside}
  access: Upgrade
  refresh: K8sd
  workloadAccess: Read
  namespaces: [shop]
---
apiVersion: v1
kind: Secret
metadata: {name: agent, labels: {fleet.windlass.dev/credential: "true"}}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: ManagementCluster
metadata: {name: agent, namespace: fleet}
spec:
  kubeconfigSecretRef: {name: agent}
  access: Upgrade
  engine: Agent
  refresh: K8sd
  workloadAccess: None
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: MaintenanceCalendar
metadata: {name: always, namespace: fleet}
spec:
  windows: [{schedule: 0 0 * * *, duration: 25h}]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: ended, namespace: fleet}
spec:
  target: {channel: 1.33-classic/stable, version: v1.33.9}
  clusters: {names: [k8sd/shop/ended]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waves, namespace: fleet}
spec:
  target: {channel: 1.33-classic/stable, version: v1.33.9}
  clusters: {names: [provider/shop/first, k8sd/shop/first, beside/shop/first, agent/shop/first, provider/shop/approved]}
  canaries: {none: true}
  waves:
  - {name: first, names: [provider/shop/first, k8sd/shop/first, beside/shop/first, agent/shop/first], maxConcurrency: 4}
  - {name: rest, rest: true, approval: {count: 1}}
  calendars: [always]
  change: {requestedBy: windlass-test}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: canceled, namespace: fleet}
spec:
  target: {channel: 1.33-classic/stable, version: v1.33.9}
  clusters: {names: [k8sd/shop/canceled]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: rejected, namespace: fleet}
spec:
  target: {channel: 1.33-classic/stable, version: v1.33.9}
  clusters: {names: [beside/shop/rejected]}
  canaries: {none: true}
  waves: [{name: rest, rest: true, approval: {count: 1}}]
  anyTime: true
  change: {requestedBy: windlass-test}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: replaced, namespace: fleet}
spec:
  target: {version: v1.34.3, minorUpgrade: Allow, clusterAPI: {}}
  clusters: {names: [provider/shop/replaced, provider/shop/queued]}
  canaries: {names: [provider/shop/replaced], soakDuration: 1s}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: v1
kind: Secret
metadata: {name: git, labels: {fleet.windlass.dev/credential: "true"}}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: ClusterRepository
metadata: {name: clusters, namespace: fleet}
spec:
  url: https://git.example.com/clusters.git
  branch: main
  secretRef: {name: git}
  clusters: {matchLabels: {name: committed}}
  path: clusters/${cluster.name}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: ClusterRepository
metadata: {name: reviewed, namespace: fleet}
spec:
  url: https://git.example.com/clusters.git
  branch: main
  pushBranch: windlass
  secretRef: {name: git}
  clusters: {matchLabels: {name: proposed}}
  path: clusters/${cluster.name}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: images, namespace: fleet}
spec:
  versions: [{version: v1.33.4, values: [{name: image, value: image-july}]}]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: committed, namespace: fleet}
spec:
  target: {version: v1.34.3, minorUpgrade: Allow, clusterAPI: {}}
  clusters: {names: [provider/shop/committed]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: imaged, namespace: fleet}
spec:
  target: {follow: {catalog: images}, clusterAPI: {variables: [{name: image, value: "${values.image}"}]}}
  clusters: {names: [provider/shop/imaged]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: Freeze
metadata: {name: waits-frozen, namespace: fleet}
spec:
  scope: {clusters: [provider/shop/idle]}
  by: operator
  reference: CHG0042
  reason: the policies below wait; see test/released/waits.go
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-young, namespace: fleet}
spec:
  target: {follow: {catalog: images, minAge: 72h}, clusterAPI: {variables: [{name: image, value: "${values.image}"}]}}
  clusters: {names: [provider/shop/idle]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-unverified, namespace: fleet}
spec:
  target: {follow: {catalog: images, after: waits-young}, clusterAPI: {variables: [{name: image, value: "${values.image}"}]}}
  clusters: {names: [provider/shop/idle]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: waits-without-value, namespace: fleet}
spec:
  versions: [{version: v1.33.7}]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-without-value, namespace: fleet}
spec:
  target: {follow: {catalog: waits-without-value}, clusterAPI: {variables: [{name: image, value: "${values.image}"}]}}
  clusters: {names: [provider/shop/idle]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-paused, namespace: fleet}
spec:
  target: {follow: {catalog: images}, clusterAPI: {variables: [{name: image, value: "${values.image}"}]}}
  clusters: {names: [provider/shop/idle]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
  paused: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-frozen, namespace: fleet}
spec:
  target: {follow: {catalog: images}, clusterAPI: {variables: [{name: image, value: "${values.image}"}]}}
  clusters: {names: [provider/shop/idle]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: waits-cancelled, namespace: fleet}
spec:
  versions: [{version: v1.33.7, values: [{name: image, value: image-july}]}]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-cancelled, namespace: fleet}
spec:
  target: {follow: {catalog: waits-cancelled}, clusterAPI: {variables: [{name: image, value: "${values.image}"}]}}
  clusters: {names: [provider/shop/idle]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: waits-blocked, namespace: fleet}
spec:
  versions: [{version: v1.33.7, values: [{name: image, value: image-july}]}]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-blocked, namespace: fleet}
spec:
  target: {follow: {catalog: waits-blocked}, clusterAPI: {variables: [{name: image, value: "${values.image}"}]}}
  clusters: {names: [provider/shop/idle]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
# With automatic recovery, the revert of its version would only defer the canary.
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-halted, namespace: fleet}
spec:
  target: {version: v1.34.3, minorUpgrade: Allow, clusterAPI: {}}
  clusters: {names: [provider/shop/waits-halted]}
  canaries: {names: [provider/shop/waits-halted]}
  waves: [{name: rest, rest: true}]
  recovery: Manual
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: waits-moved, namespace: fleet}
spec:
  versions: [{version: v1.33.9}]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-moved, namespace: fleet, annotations: {fleet.windlass.dev/accept-unverified: v1.33.9}}
spec:
  target: {follow: {catalog: waits-moved, minAge: 72h}, channel: "${minor}-classic/stable"}
  clusters: {names: [k8sd/shop/waits-moved]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: waits-continued, namespace: fleet}
spec:
  versions: [{version: v1.33.9}]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-continued, namespace: fleet, annotations: {fleet.windlass.dev/accept-unverified: v1.33.9}}
spec:
  target: {follow: {catalog: waits-continued, minAge: 72h}, channel: "${minor}-classic/stable", onMoved: Continue}
  clusters: {names: [k8sd/shop/waits-continued]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: waits-incident, namespace: fleet}
spec:
  versions: [{version: v1.34.3}]
---
# It is paused until the recorder is ready to replace a machine within the timeout.
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-incident, namespace: fleet}
spec:
  target: {follow: {catalog: waits-incident, upTo: v1.34}, minorUpgrade: Allow, clusterAPI: {}}
  clusters: {names: [provider/shop/waits-incident]}
  canaries: {names: [provider/shop/waits-incident]}
  waves: [{name: rest, rest: true}]
  upgrade: {machine: {timeout: 15s}}
  recovery: Automatic
  anyTime: true
  paused: true
---
# It has its own cluster, because the Freeze of the cluster idle would stop the clock of waits-timeout.
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-slow-staging, namespace: fleet}
spec:
  target: {follow: {catalog: images, minAge: 72h}, clusterAPI: {variables: [{name: image, value: "${values.image}"}]}}
  clusters: {names: [provider/shop/waits-slow-staging]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-timeout, namespace: fleet}
spec:
  target:
    follow: {catalog: images, after: waits-slow-staging, afterTimeout: 168h}
    clusterAPI: {variables: [{name: image, value: "${values.image}"}]}
  clusters: {names: [provider/shop/idle]}
  canaries: {names: [provider/shop/idle]}
  waves: [{name: rest, rest: true}]
  recovery: Automatic
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: proposed, namespace: fleet}
spec:
  target: {version: v1.34.3, minorUpgrade: Allow, clusterAPI: {}}
  clusters: {names: [provider/shop/proposed]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: waits-expedited, namespace: fleet}
spec:
  versions: [{version: v1.33.7, values: [{name: image, value: image-july}]}]
---
# Its release is expedited, so it waits for the Freeze instead of minAge.
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-expedited, namespace: fleet}
spec:
  target: {follow: {catalog: waits-expedited, minAge: 72h}, clusterAPI: {variables: [{name: image, value: "${values.image}"}]}}
  clusters: {names: [provider/shop/idle]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: two-minors, namespace: fleet}
spec:
  versions: [{version: v1.32.3}, {version: v1.33.9}]
---
# The recorder drafts a minor upgrade for this policy and the next; see test/released/minor.go.
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: kept, namespace: fleet}
spec:
  target: {follow: {catalog: two-minors, minAge: 2s}, channel: "${minor}-classic/stable"}
  clusters: {names: [k8sd/shop/kept-canary, k8sd/shop/kept-rest]}
  canaries: {names: [k8sd/shop/kept-canary]}
  waves: [{name: rest, rest: true}]
  upgrade: {noDrain: true}
  recovery: Automatic
  announce: true
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: stopped, namespace: fleet}
spec:
  target: {follow: {catalog: two-minors, minAge: 2s}, channel: "${minor}-classic/stable"}
  clusters: {names: [k8sd/shop/stopped]}
  canaries: {names: [k8sd/shop/stopped]}
  waves: [{name: rest, rest: true}]
  upgrade: {noDrain: true}
  recovery: Automatic
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: waits-restarted, namespace: fleet}
spec:
  versions: [{version: v1.33.7, values: [{name: image, value: image-july}]}]
---
# Its first Rollout is cancelled. The restart of that one waits for the Freeze.
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-restarted, namespace: fleet}
spec:
  target: {follow: {catalog: waits-restarted}, clusterAPI: {variables: [{name: image, value: "${values.image}"}]}}
  clusters: {names: [provider/shop/idle]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: soaking, namespace: fleet}
spec:
  versions: [{version: v1.33.9}]
---
# This policy and the next two behave as under the defaults of b3db34d7; see test/released/defaults.go.
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: soaking, namespace: fleet}
spec:
  target: {follow: {catalog: soaking}, channel: "${minor}-classic/stable"}
  clusters: {names: [k8sd/shop/soaking-canary, k8sd/shop/soaking-rest]}
  canaries: {names: [k8sd/shop/soaking-canary], soakDuration: 24h}
  waves: [{name: rest, rest: true, approval: {count: 1}}]
  calendars: [always]
  change: {requestedBy: windlass-test}
  recovery: Manual
  checkWorkloads: false
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: waits-failed, namespace: fleet}
spec:
  versions: [{version: v1.33.9}]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-failed, namespace: fleet}
spec:
  target: {follow: {catalog: waits-failed}, channel: "${minor}-classic/stable"}
  clusters: {names: [k8sd/shop/waits-failed]}
  canaries: {names: [k8sd/shop/waits-failed]}
  waves: [{name: rest, rest: true}]
  upgrade: {machine: {maxAttempts: 1}}
  anyTime: true
  recovery: Manual
  checkWorkloads: false
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-finished, namespace: fleet}
spec:
  target: {channel: 1.33-classic/stable, version: v1.33.9}
  clusters: {selector: {matchLabels: {policy: waits-finished}}}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: Check
metadata: {name: rolled-back, namespace: fleet}
spec:
  objects:
    in: Management
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: rolled-back
    expression: object.spec.topology.variables[0].value == 'image-june'
  timeout: 5s
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: rolled-back, namespace: fleet}
spec:
  versions: [{version: v1.33.4, values: [{name: image, value: image-july}]}]
---
# The new image fails the check of this policy and the next. A user rolls this one back.
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: rolled-back, namespace: fleet}
spec:
  target: {follow: {catalog: rolled-back}, clusterAPI: {variables: [{name: image, value: "${values.image}"}]}}
  clusters: {names: [provider/shop/rolled-back]}
  canaries: {names: [provider/shop/rolled-back]}
  waves: [{name: rest, rest: true}]
  checks: [{name: rolled-back, at: BeforeCluster}, {name: rolled-back, at: AfterCluster}]
  anyTime: true
  recovery: Manual
  checkWorkloads: false
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: Check
metadata: {name: waits-broken, namespace: fleet}
spec:
  objects:
    in: Management
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: waits-broken
    expression: object.spec.topology.variables[0].value == 'image-june'
  timeout: 5s
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: waits-broken, namespace: fleet}
spec:
  versions: [{version: v1.33.4, values: [{name: image, value: image-july}]}]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-broken, namespace: fleet}
spec:
  target: {follow: {catalog: waits-broken}, clusterAPI: {variables: [{name: image, value: "${values.image}"}]}}
  clusters: {names: [provider/shop/waits-broken]}
  canaries: {names: [provider/shop/waits-broken]}
  waves: [{name: rest, rest: true}]
  checks: [{name: waits-broken, at: BeforeCluster}, {name: waits-broken, at: AfterCluster}]
  anyTime: true
  recovery: Manual
  checkWorkloads: false
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: defaulted, namespace: fleet}
spec:
  versions: [{version: v1.33.9}]
---
# This policy relies on the defaults of this release; see test/released/defaulted.go.
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: defaulted, namespace: fleet}
spec:
  target: {follow: {catalog: defaulted, maxVersions: [v1.33.9]}, channel: "${minor}-classic/stable"}
  clusters: {names: [k8sd/shop/defaulted-canary, k8sd/shop/defaulted-rest]}
  canaries: {names: [k8sd/shop/defaulted-canary], approval: {count: 1}}
  calendars: [always]
  change: {requestedBy: windlass-test}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: waits-deferred, namespace: fleet}
spec:
  target: {channel: 1.33-classic/stable, version: v1.33.9}
  clusters: {names: [k8sd/shop/waits-deferred]}
  canaries: {none: true}
  anyTime: true
