hub:
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2026-12-26T07:16:41Z"
    generation: 1
    name: agent
    namespace: fleet
    resourceVersion: "1655"
    uid: d5f6ef32-b887-4de5-90b1-b46e0b358b7e
  spec:
    access: Upgrade
    engine: Agent
    kubeconfigSecretRef:
      name: agent
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: 0cf48567-a640-43e1-91a9-6af8e9373549
    clusters: 1
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    engine:
      keyPrefix: v1beta2.k8sd.io/
    lastProbeTime: "2026-12-26T07:16:41Z"
    machines: 4
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2026-12-26T07:16:41Z"
    generation: 1
    name: beside
    namespace: fleet
    resourceVersion: "1658"
    uid: 88930fc4-c0ed-4697-b956-daff67c91d2a
  spec:
    access: Upgrade
    engine: Hub
    kubeconfigSecretRef:
      name: beside
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: 395c2b4a-b612-4b01-8f2e-6b0f8a2943f0
    clusters: 2
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    engine:
      keyPrefix: windlass.dev/
      providerPresent: true
    lastProbeTime: "2026-12-26T07:16:41Z"
    machines: 8
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2026-12-26T07:16:41Z"
    generation: 1
    name: k8sd
    namespace: fleet
    resourceVersion: "1646"
    uid: 6e095b2c-2c4c-4db4-9c56-085e0f87da08
  spec:
    access: Upgrade
    engine: Hub
    kubeconfigSecretRef:
      name: k8sd
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: 566fefdd-f44d-424c-9585-1767a9739740
    clusters: 3
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    engine:
      keyPrefix: v1beta2.k8sd.io/
    lastProbeTime: "2026-12-26T07:16:41Z"
    machines: 12
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2026-12-26T07:16:41Z"
    generation: 1
    name: provider
    namespace: fleet
    resourceVersion: "1640"
    uid: ea3655b1-8bb1-41af-a042-48331b4dda1f
  spec:
    access: Upgrade
    engine: Provider
    grant: Machine
    kubeconfigSecretRef:
      name: provider
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: 666f5a4d-1cee-4cbc-aefa-2d0c8021c693
    clusters: 2
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    engine:
      keyPrefix: v1beta2.k8sd.io/
      providerPresent: true
    lastProbeTime: "2026-12-26T07:16:41Z"
    machines: 8
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/management-cluster: agent
    name: agent-first-a66d00f2ba
    namespace: fleet
    resourceVersion: "1938"
    uid: 4a2d478c-24fa-4dfe-8b47-c30db2329f8e
  spec:
    cluster:
      name: first
      namespace: shop
      uid: d23dd833-9ea1-4207-b454-009a7e402418
    managementCluster: agent
  status:
    claimedBy: rollout fleet/waves-2984e of hub eu
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    controlPlane:
      byArchitecture:
      - count: 3
        name: amd64
      byKubelet:
      - count: 2
        name: v1.33.4
      - count: 1
        name: v1.33.9
      byRelease:
      - count: 2
        name: unknown
      - count: 1
        name: channel=1.33-classic/stable
      kind: CK8sControlPlane
      name: first-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    durations:
    - measuredAt: "2026-12-26T07:16:47Z"
      p90: 1s
      recent:
      - 1
      role: ControlPlane
      samples: 1
    machines: 4
    observedTime: "2026-12-26T07:16:48Z"
    path: agent/shop/first
    pools:
    - byArchitecture:
      - count: 1
        name: amd64
      byKubelet:
      - count: 1
        name: v1.33.4
      byRelease:
      - count: 1
        name: unknown
      kind: MachineDeployment
      name: first-a
      ready: 1
      replicas: 1
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/management-cluster: beside
    name: beside-first-e8efb6d45a
    namespace: fleet
    resourceVersion: "2055"
    uid: 190aefe5-719e-4608-885d-0388ec9cacf4
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 729b416a-37c0-4fd2-9b9d-1737c8b68fc5
    managementCluster: beside
  status:
    claimedBy: rollout fleet/waves-2984e of hub eu
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    controlPlane:
      byArchitecture:
      - count: 3
        name: amd64
      byKubelet:
      - count: 3
        name: v1.33.9
      byRelease:
      - count: 3
        name: channel=1.33-classic/stable
      kind: CK8sControlPlane
      name: first-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    durations:
    - measuredAt: "2026-12-26T07:16:49Z"
      p90: 1s
      recent:
      - 1
      - 1
      role: ControlPlane
      samples: 2
    machines: 4
    observedTime: "2026-12-26T07:16:50Z"
    path: beside/shop/first
    pools:
    - byArchitecture:
      - count: 1
        name: amd64
      byKubelet:
      - count: 1
        name: v1.33.4
      byRelease:
      - count: 1
        name: unknown
      kind: MachineDeployment
      name: first-a
      ready: 1
      replicas: 1
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/management-cluster: beside
    name: beside-rejected-cb42b5a320
    namespace: fleet
    resourceVersion: "1663"
    uid: f80d6544-8640-4dd7-815e-82b50915a99d
  spec:
    cluster:
      name: rejected
      namespace: shop
      uid: e71ecbe6-e0b5-4ef5-abfb-fff18f7926b8
    managementCluster: beside
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    controlPlane:
      byArchitecture:
      - count: 3
        name: amd64
      byKubelet:
      - count: 3
        name: v1.33.4
      byRelease:
      - count: 3
        name: unknown
      kind: CK8sControlPlane
      name: rejected-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    machines: 4
    observedTime: "2026-12-26T07:16:41Z"
    path: beside/shop/rejected
    pools:
    - byArchitecture:
      - count: 1
        name: amd64
      byKubelet:
      - count: 1
        name: v1.33.4
      byRelease:
      - count: 1
        name: unknown
      kind: MachineDeployment
      name: rejected-a
      ready: 1
      replicas: 1
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-canceled-143ad2e958
    namespace: fleet
    resourceVersion: "2054"
    uid: a73dcdf3-e56e-4b08-8590-8bcde4d97b5b
  spec:
    cluster:
      name: canceled
      namespace: shop
      uid: 1350c55c-a377-436c-a4fe-d0fe7cd0088c
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/canceled-ee86e of hub eu
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    controlPlane:
      byArchitecture:
      - count: 3
        name: amd64
      byKubelet:
      - count: 2
        name: v1.33.4
      - count: 1
        name: v1.33.9
      byRelease:
      - count: 2
        name: unknown
      - count: 1
        name: channel=1.33-classic/stable
      kind: CK8sControlPlane
      name: canceled-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    durations:
    - measuredAt: "2026-12-26T07:16:49Z"
      p90: 1s
      recent:
      - 1
      role: ControlPlane
      samples: 1
    machines: 4
    observedTime: "2026-12-26T07:16:50Z"
    path: k8sd/shop/canceled
    pools:
    - byArchitecture:
      - count: 1
        name: amd64
      byKubelet:
      - count: 1
        name: v1.33.4
      byRelease:
      - count: 1
        name: unknown
      kind: MachineDeployment
      name: canceled-a
      ready: 1
      replicas: 1
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-ended-e84733477b
    namespace: fleet
    resourceVersion: "2093"
    uid: 126292f0-ac0e-4771-963a-68a9319ad3cd
  spec:
    cluster:
      name: ended
      namespace: shop
      uid: e63f9a08-821f-48d1-bbde-e87b366a242f
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    controlPlane:
      byArchitecture:
      - count: 3
        name: amd64
      byKubelet:
      - count: 3
        name: v1.33.9
      byRelease:
      - count: 3
        name: channel=1.33-classic/stable
      kind: CK8sControlPlane
      name: ended-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    durations:
    - measuredAt: "2026-12-26T07:16:44Z"
      p90: 1s
      recent:
      - 1
      role: ControlPlane
      samples: 1
    - measuredAt: "2026-12-26T07:16:47Z"
      p90: 1s
      recent:
      - 1
      role: Workers
      samples: 1
    machines: 4
    observedTime: "2026-12-26T07:16:57Z"
    path: k8sd/shop/ended
    pools:
    - byArchitecture:
      - count: 1
        name: amd64
      byKubelet:
      - count: 1
        name: v1.33.9
      byRelease:
      - count: 1
        name: channel=1.33-classic/stable
      kind: MachineDeployment
      name: ended-a
      ready: 1
      replicas: 1
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-first-06bb2ea690
    namespace: fleet
    resourceVersion: "1982"
    uid: e6e9409a-21cc-47f7-9d6b-d8f9ce44e97a
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 5511cdcd-21b0-4302-aca4-b898cb516c7c
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waves-2984e of hub eu
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    controlPlane:
      byArchitecture:
      - count: 3
        name: amd64
      byKubelet:
      - count: 2
        name: v1.33.4
      - count: 1
        name: v1.33.9
      byRelease:
      - count: 2
        name: unknown
      - count: 1
        name: channel=1.33-classic/stable
      kind: CK8sControlPlane
      name: first-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    durations:
    - measuredAt: "2026-12-26T07:16:48Z"
      p90: 2s
      recent:
      - 2
      role: ControlPlane
      samples: 1
    machines: 4
    observedTime: "2026-12-26T07:16:48Z"
    path: k8sd/shop/first
    pools:
    - byArchitecture:
      - count: 1
        name: amd64
      byKubelet:
      - count: 1
        name: v1.33.4
      byRelease:
      - count: 1
        name: unknown
      kind: MachineDeployment
      name: first-a
      ready: 1
      replicas: 1
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/management-cluster: provider
    name: provider-approved-c89ba90d91
    namespace: fleet
    resourceVersion: "1643"
    uid: 6733710d-29e3-4fed-86b9-8b81e5eaa5b6
  spec:
    cluster:
      name: approved
      namespace: shop
      uid: 06f13cbe-1674-47f0-8046-0b41285bb31b
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    controlPlane:
      byArchitecture:
      - count: 3
        name: amd64
      byKubelet:
      - count: 3
        name: v1.33.4
      byRelease:
      - count: 3
        name: unknown
      kind: CK8sControlPlane
      name: approved-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    machines: 4
    observedTime: "2026-12-26T07:16:41Z"
    path: provider/shop/approved
    pools:
    - byArchitecture:
      - count: 1
        name: amd64
      byKubelet:
      - count: 1
        name: v1.33.4
      byRelease:
      - count: 1
        name: unknown
      kind: MachineDeployment
      name: approved-a
      ready: 1
      replicas: 1
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/management-cluster: provider
    name: provider-first-c696e5242c
    namespace: fleet
    resourceVersion: "1946"
    uid: a70eedb6-765d-4486-930d-6737c5d6cc28
  spec:
    cluster:
      name: first
      namespace: shop
      uid: f588452b-c7d8-4fff-959c-a94eecc2aaa2
    managementCluster: provider
  status:
    claimedBy: rollout fleet/waves-2984e of hub eu
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    controlPlane:
      byArchitecture:
      - count: 3
        name: amd64
      byKubelet:
      - count: 2
        name: v1.33.4
      - count: 1
        name: v1.33.9
      byRelease:
      - count: 2
        name: unknown
      - count: 1
        name: channel=1.33-classic/stable
      kind: CK8sControlPlane
      name: first-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    durations:
    - measuredAt: "2026-12-26T07:16:47Z"
      p90: 1s
      recent:
      - 1
      role: ControlPlane
      samples: 1
    machines: 4
    observedTime: "2026-12-26T07:16:48Z"
    path: provider/shop/first
    pools:
    - byArchitecture:
      - count: 1
        name: amd64
      byKubelet:
      - count: 1
        name: v1.33.4
      byRelease:
      - count: 1
        name: unknown
      kind: MachineDeployment
      name: first-a
      ready: 1
      replicas: 1
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: MaintenanceCalendar
  metadata:
    creationTimestamp: "2026-12-26T07:16:41Z"
    generation: 1
    name: always
    namespace: fleet
    resourceVersion: "1639"
    uid: 7459a814-5f5f-4ac3-9e7a-628346ff12b7
  spec:
    windows:
    - duration: 25h
      schedule: 0 0 * * *
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:41Z"
      message: 'careful: spec.windows[0].duration: "25h": goes on past the next start:
        from Fri 2027-01-01 00:00 it is 24h to Sat 2027-01-02 00:00, and the windows
        are one opening; accepted: up to 24h'
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Ready
    observedGeneration: 1
    open: Open
    until: act
    zone: UTC
    zoneData: 2025b from /usr/share/zoneinfo
    zones:
    - open: true
      timeZone: UTC
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-26T07:16:47Z"
    generation: 1
    name: canceled
    namespace: fleet
    resourceVersion: "1927"
    uid: 7a07e9db-abf0-4f7d-b7d2-4dbee8d8fe05
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - k8sd/shop/canceled
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
    waves:
    - name: rest
      rest: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:47Z"
      message: 'Rollout canceled-ee86e is planned: 1 clusters in 1 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: canceled-ee86e
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-26T07:16:43Z"
    generation: 1
    name: ended
    namespace: fleet
    resourceVersion: "1683"
    uid: 7a951f68-eb20-4a57-bbb2-93afb8a45f8c
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - k8sd/shop/ended
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
    waves:
    - name: rest
      rest: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:43Z"
      message: 'Rollout ended-60f53 is planned: 1 clusters in 1 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: ended-60f53
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-26T07:16:49Z"
    generation: 1
    name: rejected
    namespace: fleet
    resourceVersion: "2040"
    uid: 0d8c1e24-57c0-4af8-ba25-65450c4aff09
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - beside/shop/rejected
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
    waves:
    - approval:
        count: 1
      name: rest
      rest: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:49Z"
      message: 'Rollout rejected-8c191 is planned: 1 clusters in 1 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: rejected-8c191
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-26T07:16:45Z"
    generation: 1
    name: waves
    namespace: fleet
    resourceVersion: "1771"
    uid: e8befb6f-6771-45ed-8a9d-2081900ac352
  spec:
    calendars:
    - always
    canaries:
      none: true
    catchUp:
      drift: Report
      lateJoiners: Include
    clusters:
      names:
      - provider/shop/first
      - k8sd/shop/first
      - beside/shop/first
      - agent/shop/first
      - provider/shop/approved
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
    waves:
    - maxConcurrency: 4
      name: first
      names:
      - provider/shop/first
      - k8sd/shop/first
      - beside/shop/first
      - agent/shop/first
    - approval:
        count: 1
      name: rest
      rest: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: 'Rollout waves-2984e is planned: 5 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waves-2984e
    selected: 5
    target: channel=1.33-classic/stable
    waves:
    - clusters: 4
      maxConcurrency: 4
      name: first
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:47Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: canceled
    name: canceled-ee86e
    namespace: fleet
    resourceVersion: "1994"
    uid: 82c79978-215e-4c2a-b4dc-2a5146e74d67
  spec:
    number: 1
    policy:
      name: canceled
      uid: 7a07e9db-abf0-4f7d-b7d2-4dbee8d8fe05
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    active: 1
    activeClusters:
    - k8sd/shop/canceled
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:47Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in flight'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:16:47Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in flight'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:16:47Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in flight'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: caab738862b5ba723502
    eta: "2026-12-26T09:16:57Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2026-12-26T07:16:47Z"
      hash: 333bb3f5ce7bb155bc2e1ae64975ae6f
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"lateJoiners":true,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2026-12-26T07:16:47Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2026-12-26T07:16:49Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:43Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: ended
    name: ended-60f53
    namespace: fleet
    resourceVersion: "2096"
    uid: b1e42e11-aee5-4ee0-8865-db3d7e85f3e9
  spec:
    number: 1
    policy:
      name: ended
      uid: 7a951f68-eb20-4a57-bbb2-93afb8a45f8c
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:57Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:16:57Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:16:43Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Stalled
    digest: 02bc7a66dc3a8fbb845d
    done: 1
    endedAt: "2026-12-26T07:16:57Z"
    observedGeneration: 1
    phase: Succeeded
    plan:
      committedAt: "2026-12-26T07:16:43Z"
      hash: 437dda4374cf70b255db8c3bd7fb831b
      patch: 1
      total: 1
    progress: 1/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"lateJoiners":true,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2026-12-26T07:16:43Z"
    total: 1
    waves:
    - closedAt: "2026-12-26T07:16:57Z"
      completedAt: "2026-12-26T07:16:57Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2026-12-26T07:16:44Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:49Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
    name: rejected-8c191
    namespace: fleet
    resourceVersion: "2057"
    uid: f61ea4ca-75bd-4415-a8a5-a1d5a2172c1c
  spec:
    number: 1
    policy:
      name: rejected
      uid: 0d8c1e24-57c0-4af8-ba25-65450c4aff09
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:49Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:16:49Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:16:49Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "True"
      type: Stalled
    digest: 33e09361cdb5b744f121
    eta: "2026-12-26T09:16:59Z"
    observedGeneration: 1
    phase: AwaitingApproval
    plan:
      committedAt: "2026-12-26T07:16:49Z"
      hash: 24f12672b47e80e4a5778c8140a00ab3
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1,"approvals":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"lateJoiners":true,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    total: 1
    until: act
    waiting:
      message: 'objector rejected wave rest: reviewed'
      reason: ApprovalRejected
      since: "2026-12-26T07:16:50Z"
    wave: rest
    waves:
    - approvals:
        by:
        - approver
        given: 1
        needed: 1
      maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: 'objector rejected wave rest: reviewed'
        reason: ApprovalRejected
        since: "2026-12-26T07:16:50Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:45Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
    name: waves-2984e
    namespace: fleet
    resourceVersion: "2028"
    uid: c73ee306-cf8d-41f1-ae0b-c0c391c5a079
  spec:
    number: 1
    policy:
      name: waves
      uid: e8befb6f-6771-45ed-8a9d-2081900ac352
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    active: 4
    activeClusters:
    - agent/shop/first
    - beside/shop/first
    - k8sd/shop/first
    - provider/shop/first
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in flight'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in flight'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in flight'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: d2809d2e9e68374d6b87
    eta: "2026-12-26T11:17:05Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2026-12-26T07:16:45Z"
      hash: 6c997f373302d52c0821633d6e28b109
      patch: 5
      total: 5
    progress: 0/5
    settings: '{"waves":[{"name":"first","maxConcurrency":4},{"name":"rest","maxConcurrency":1,"approvals":1}],"calendars":[{"name":"always","hash":"69b8ebb30443"}],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"lateJoiners":true,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2026-12-26T07:16:45Z"
    total: 5
    wave: first
    waves:
    - active: 4
      maxConcurrency: 4
      name: first
      phase: Progressing
      planned: 4
      startedAt: "2026-12-26T07:16:47Z"
    - approvals:
        by:
        - approver
        given: 1
        needed: 1
      maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: wave first is not complete
        reason: WaitingForWave
        since: "2026-12-26T07:16:45Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:47Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: canceled
      fleet.windlass.dev/rollout: canceled-ee86e
      fleet.windlass.dev/wave: rest
    name: canceled-ee86e-143ad2e958
    namespace: fleet
    resourceVersion: "2027"
    uid: aabf1394-8388-45b7-99a9-a2bef00f64b5
  spec:
    canary: false
    cluster:
      name: canceled
      namespace: shop
      uid: 1350c55c-a377-436c-a4fe-d0fe7cd0088c
    intent: Run
    managementCluster: k8sd
    owners:
    - kind: CK8sControlPlane
      name: canceled-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: canceled-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 1
    predicted:
      endAt: "2026-12-26T09:16:57Z"
      startAt: "2026-12-26T07:16:47Z"
    rollout:
      name: canceled-ee86e
      uid: 82c79978-215e-4c2a-b4dc-2a5146e74d67
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      singleControlPlane: Refuse
    wave: rest
    workloadCluster:
      name: k8sd-canceled-143ad2e958
      uid: a73dcdf3-e56e-4b08-8590-8bcde4d97b5b
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:47Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is in flight,
        1 of 3 proven'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:16:48Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is in flight,
        1 of 3 proven'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:16:47Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is in flight,
        1 of 3 proven'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: canceled-cp-1
    currentWindow: "2026-12-26T07:16:48Z"
    lastProgressAt: "2026-12-26T07:16:49Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: canceled-cp-1
      owner: canceled-cp
      startedAt: "2026-12-26T07:16:49Z"
      state: InProgress
    - architecture: amd64
      kubelet: v1.33.4
      name: canceled-cp-2
      owner: canceled-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: canceled-a-0
      owner: canceled-a
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-26T07:16:49Z"
      kubelet: v1.33.9
      name: canceled-cp-0
      owner: canceled-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-26T07:16:48Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is in flight, 1
      of 3 proven'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2026-12-26T07:16:48Z"
      kind: CK8sControlPlane
      name: canceled-cp
      phase: Progressing
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: canceled-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2026-12-26T07:16:49Z"
    since: "2026-12-26T07:16:48Z"
    startedAt: "2026-12-26T07:16:48Z"
    summary:
      cluster: k8sd/shop/canceled
      cp: 1/3
      tries: 1/3
      workers: 0/1
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:43Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-60f53
      fleet.windlass.dev/wave: rest
    name: ended-60f53-e84733477b
    namespace: fleet
    resourceVersion: "2094"
    uid: 81937bb5-4014-4190-ab98-82bded5b68c0
  spec:
    canary: false
    cluster:
      name: ended
      namespace: shop
      uid: e63f9a08-821f-48d1-bbde-e87b366a242f
    intent: Run
    managementCluster: k8sd
    owners:
    - kind: CK8sControlPlane
      name: ended-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: ended-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 1
    predicted:
      endAt: "2026-12-26T09:16:53Z"
      startAt: "2026-12-26T07:16:43Z"
    rollout:
      name: ended-60f53
      uid: b1e42e11-aee5-4ee0-8865-db3d7e85f3e9
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      singleControlPlane: Refuse
    wave: rest
    workloadCluster:
      name: k8sd-ended-e84733477b
      uid: 126292f0-ac0e-4771-963a-68a9319ad3cd
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:57Z"
      message: every machine is proven in two reads
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:16:57Z"
      message: every machine is proven in two reads
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:16:43Z"
      message: every machine is proven in two reads
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2026-12-26T07:16:43Z"
    endedAt: "2026-12-26T07:16:57Z"
    lastProgressAt: "2026-12-26T07:16:47Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-26T07:16:47Z"
      kubelet: v1.33.9
      name: ended-a-0
      owner: ended-a
      release: channel=1.33-classic/stable
      startedAt: "2026-12-26T07:16:46Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-26T07:16:44Z"
      kubelet: v1.33.9
      name: ended-cp-0
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-26T07:16:43Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-26T07:16:44Z"
      kubelet: v1.33.9
      name: ended-cp-1
      owner: ended-cp
      release: channel=1.33-classic/stable
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-26T07:16:45Z"
      kubelet: v1.33.9
      name: ended-cp-2
      owner: ended-cp
      release: channel=1.33-classic/stable
      state: Idle
    maxAttempts: 3
    message: every machine is proven in two reads
    observedGeneration: 2
    owners:
    - done: 3
      grantedAt: "2026-12-26T07:16:43Z"
      kind: CK8sControlPlane
      name: ended-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
    - done: 1
      grantedAt: "2026-12-26T07:16:45Z"
      kind: MachineDeployment
      name: ended-a
      phase: Succeeded
      role: Workers
      total: 1
    phase: Succeeded
    provenSince: "2026-12-26T07:16:47Z"
    reason: Proven
    runSeconds: 10
    settled: true
    since: "2026-12-26T07:16:57Z"
    startedAt: "2026-12-26T07:16:43Z"
    summary:
      cluster: k8sd/shop/ended
      cp: 3/3
      tries: 1/3
      workers: 1/1
    versions:
    - architecture: amd64
      version: v1.33.9
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:49Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
      fleet.windlass.dev/rollout: rejected-8c191
      fleet.windlass.dev/wave: rest
    name: rejected-8c191-cb42b5a320
    namespace: fleet
    resourceVersion: "2034"
    uid: 8e711806-5e35-4521-8e0d-b12aa8790983
  spec:
    canary: false
    cluster:
      name: rejected
      namespace: shop
      uid: e71ecbe6-e0b5-4ef5-abfb-fff18f7926b8
    intent: Wait
    managementCluster: beside
    owners:
    - kind: CK8sControlPlane
      name: rejected-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: rejected-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 1
    predicted:
      endAt: "2026-12-26T09:16:59Z"
      startAt: "2026-12-26T07:16:49Z"
    rollout:
      name: rejected-8c191
      uid: f61ea4ca-75bd-4415-a8a5-a1d5a2172c1c
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      singleControlPlane: Refuse
    wave: rest
    workloadCluster:
      name: beside-rejected-cb42b5a320
      uid: f80d6544-8640-4dd7-815e-82b50915a99d
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:49Z"
      message: its turn has not come
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:16:49Z"
      message: its turn has not come
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:16:49Z"
      message: its turn has not come
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Stalled
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: rejected-cp-0
      owner: rejected-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: rejected-cp-1
      owner: rejected-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: rejected-cp-2
      owner: rejected-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: rejected-a-0
      owner: rejected-a
      state: Idle
    maxAttempts: 3
    message: its turn has not come
    observedGeneration: 1
    owners:
    - kind: CK8sControlPlane
      name: rejected-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: rejected-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Waiting
    settled: true
    since: "2026-12-26T07:16:49Z"
    summary:
      cluster: beside/shop/rejected
      cp: 0/3
      tries: 0/3
      workers: 0/1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:45Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-2984e
      fleet.windlass.dev/wave: first
    name: waves-2984e-06bb2ea690
    namespace: fleet
    resourceVersion: "1991"
    uid: 1838bf8b-8bd1-4e49-a5ae-62c741142767
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 5511cdcd-21b0-4302-aca4-b898cb516c7c
    intent: Run
    managementCluster: k8sd
    owners:
    - kind: CK8sControlPlane
      name: first-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: first-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 3
    predicted:
      endAt: "2026-12-26T09:16:55Z"
      startAt: "2026-12-26T07:16:45Z"
    rollout:
      name: waves-2984e
      uid: c73ee306-cf8d-41f1-ae0b-c0c391c5a079
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      singleControlPlane: Refuse
    wave: first
    workloadCluster:
      name: k8sd-first-06bb2ea690
      uid: e6e9409a-21cc-47f7-9d6b-d8f9ce44e97a
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is in flight, 1 of 3
        proven'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is in flight, 1 of 3
        proven'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is in flight, 1 of 3
        proven'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2026-12-26T07:16:46Z"
    lastProgressAt: "2026-12-26T07:16:48Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2026-12-26T07:16:49Z"
      state: InProgress
    - architecture: amd64
      kubelet: v1.33.4
      name: first-cp-2
      owner: first-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: first-a-0
      owner: first-a
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-26T07:16:48Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-26T07:16:46Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is in flight, 1 of 3 proven'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2026-12-26T07:16:46Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2026-12-26T07:16:48Z"
    since: "2026-12-26T07:16:46Z"
    startedAt: "2026-12-26T07:16:45Z"
    summary:
      cluster: k8sd/shop/first
      cp: 1/3
      tries: 1/3
      workers: 0/1
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:45Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-2984e
      fleet.windlass.dev/wave: first
    name: waves-2984e-a66d00f2ba
    namespace: fleet
    resourceVersion: "1956"
    uid: 04c69257-4bfd-4593-b32f-86fc49bcac0d
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: d23dd833-9ea1-4207-b454-009a7e402418
    intent: Run
    managementCluster: agent
    owners:
    - kind: CK8sControlPlane
      name: first-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: first-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 1
    predicted:
      endAt: "2026-12-26T09:16:55Z"
      startAt: "2026-12-26T07:16:45Z"
    rollout:
      name: waves-2984e
      uid: c73ee306-cf8d-41f1-ae0b-c0c391c5a079
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      singleControlPlane: Refuse
    wave: first
    workloadCluster:
      name: agent-first-a66d00f2ba
      uid: 4a2d478c-24fa-4dfe-8b47-c30db2329f8e
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is in flight, 1 of 3
        proven'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is in flight, 1 of 3
        proven'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is in flight, 1 of 3
        proven'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2026-12-26T07:16:46Z"
    lastProgressAt: "2026-12-26T07:16:47Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2026-12-26T07:16:48Z"
      state: InProgress
    - architecture: amd64
      kubelet: v1.33.4
      name: first-cp-2
      owner: first-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: first-a-0
      owner: first-a
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-26T07:16:47Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-26T07:16:46Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is in flight, 1 of 3 proven'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2026-12-26T07:16:45Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2026-12-26T07:16:47Z"
    since: "2026-12-26T07:16:46Z"
    startedAt: "2026-12-26T07:16:45Z"
    summary:
      cluster: agent/shop/first
      cp: 1/3
      tries: 1/3
      workers: 0/1
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:45Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-2984e
      fleet.windlass.dev/wave: first
    name: waves-2984e-c696e5242c
    namespace: fleet
    resourceVersion: "1910"
    uid: 9a42d691-eb2d-44f6-a457-9f5ab493c5b1
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: f588452b-c7d8-4fff-959c-a94eecc2aaa2
    intent: Run
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: first-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: first-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 4
    predicted:
      endAt: "2026-12-26T09:16:55Z"
      startAt: "2026-12-26T07:16:45Z"
    rollout:
      name: waves-2984e
      uid: c73ee306-cf8d-41f1-ae0b-c0c391c5a079
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      singleControlPlane: Refuse
    wave: first
    workloadCluster:
      name: provider-first-c696e5242c
      uid: a70eedb6-765d-4486-930d-6737c5d6cc28
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is in flight, 1 of 3
        proven'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is in flight, 1 of 3
        proven'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is in flight, 1 of 3
        proven'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2026-12-26T07:16:46Z"
    lastProgressAt: "2026-12-26T07:16:47Z"
    machines:
    - architecture: amd64
      attempts: 1
      grant:
        at: "2026-12-26T07:16:47Z"
        attempts: 1
        changeIDs:
        - "1"
        from: v1.33.4
        put: 1
        seen: true
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2026-12-26T07:16:47Z"
      state: InProgress
    - architecture: amd64
      kubelet: v1.33.4
      name: first-cp-2
      owner: first-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: first-a-0
      owner: first-a
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-26T07:16:47Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-26T07:16:46Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is in flight, 1 of 3 proven'
    observedGeneration: 2
    owners:
    - done: 1
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2026-12-26T07:16:47Z"
    since: "2026-12-26T07:16:47Z"
    startedAt: "2026-12-26T07:16:45Z"
    summary:
      cluster: provider/shop/first
      cp: 1/3
      tries: 1/3
      workers: 0/1
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:45Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-2984e
      fleet.windlass.dev/wave: rest
    name: waves-2984e-c89ba90d91
    namespace: fleet
    resourceVersion: "1764"
    uid: f6a7a154-a45c-4e65-b622-a8de3420f0bd
  spec:
    canary: false
    cluster:
      name: approved
      namespace: shop
      uid: 06f13cbe-1674-47f0-8046-0b41285bb31b
    intent: Wait
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: approved-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: approved-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 5
    predicted:
      endAt: "2026-12-26T11:17:05Z"
      startAt: "2026-12-26T09:16:55Z"
    rollout:
      name: waves-2984e
      uid: c73ee306-cf8d-41f1-ae0b-c0c391c5a079
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      singleControlPlane: Refuse
    wave: rest
    workloadCluster:
      name: provider-approved-c89ba90d91
      uid: 6733710d-29e3-4fed-86b9-8b81e5eaa5b6
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: its turn has not come
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: its turn has not come
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: its turn has not come
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Stalled
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: approved-cp-0
      owner: approved-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: approved-cp-1
      owner: approved-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: approved-cp-2
      owner: approved-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: approved-a-0
      owner: approved-a
      state: Idle
    maxAttempts: 3
    message: its turn has not come
    observedGeneration: 1
    owners:
    - kind: CK8sControlPlane
      name: approved-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: approved-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Waiting
    settled: true
    since: "2026-12-26T07:16:45Z"
    summary:
      cluster: provider/shop/approved
      cp: 0/3
      tries: 0/3
      workers: 0/1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:16:45Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-2984e
      fleet.windlass.dev/wave: first
    name: waves-2984e-e8efb6d45a
    namespace: fleet
    resourceVersion: "2056"
    uid: 02980296-b142-45da-92f3-cd2e13a4ff02
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 729b416a-37c0-4fd2-9b9d-1737c8b68fc5
    intent: Run
    managementCluster: beside
    owners:
    - kind: CK8sControlPlane
      name: first-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: first-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 2
    predicted:
      endAt: "2026-12-26T09:16:55Z"
      startAt: "2026-12-26T07:16:45Z"
    rollout:
      name: waves-2984e
      uid: c73ee306-cf8d-41f1-ae0b-c0c391c5a079
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      singleControlPlane: Refuse
    wave: first
    workloadCluster:
      name: beside-first-e8efb6d45a
      uid: 190aefe5-719e-4608-885d-0388ec9cacf4
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is in flight, 0 of 1
        proven'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is in flight, 0 of 1
        proven'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:16:45Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is in flight, 0 of 1
        proven'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-a-0
    currentWindow: "2026-12-26T07:16:46Z"
    lastProgressAt: "2026-12-26T07:16:49Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-a-0
      owner: first-a
      startedAt: "2026-12-26T07:16:50Z"
      state: InProgress
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-26T07:16:49Z"
      kubelet: v1.33.9
      name: first-cp-2
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-26T07:16:48Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-26T07:16:47Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-26T07:16:46Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-26T07:16:48Z"
      kubelet: v1.33.9
      name: first-cp-1
      owner: first-cp
      release: channel=1.33-classic/stable
      state: Idle
    maxAttempts: 3
    message: 'MachineDeployment/first-a: machine first-a-0 is in flight, 0 of 1 proven'
    observedGeneration: 2
    owners:
    - done: 3
      grantedAt: "2026-12-26T07:16:46Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
    - grantedAt: "2026-12-26T07:16:49Z"
      kind: MachineDeployment
      name: first-a
      phase: Progressing
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2026-12-26T07:16:49Z"
    since: "2026-12-26T07:16:50Z"
    startedAt: "2026-12-26T07:16:45Z"
    summary:
      cluster: beside/shop/first
      cp: 3/3
      tries: 1/3
      workers: 0/1
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2026-12-26T07:16:49Z"
    generation: 1
    name: rejected-approver
    namespace: fleet
    resourceVersion: "2052"
    uid: 0e0da417-35dd-4560-b82e-c25727d76c7e
  spec:
    by: approver
    decision: Approved
    planDigest: 33e09361cdb5b744f121
    reason: reviewed
    reference: CHG0042
    rollout: rejected-8c191
    wave: rest
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:49Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2026-12-26T07:16:49Z"
    generation: 1
    name: rejected-objector
    namespace: fleet
    resourceVersion: "2048"
    uid: ecce0146-f06c-4965-bb54-c769dd1079b1
  spec:
    by: objector
    decision: Rejected
    planDigest: 33e09361cdb5b744f121
    reason: reviewed
    reference: CHG0042
    rollout: rejected-8c191
    wave: rest
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:49Z"
      message: no cluster of wave rest begins while it stands
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2026-12-26T07:16:49Z"
    generation: 1
    name: waves-approver
    namespace: fleet
    resourceVersion: "2026"
    uid: c191f7b7-c2bd-4a94-af36-dcbbbedc9cfd
  spec:
    by: approver
    decision: Approved
    planDigest: d2809d2e9e68374d6b87
    reason: reviewed
    reference: CHG0042
    rollout: waves-2984e
    wave: rest
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:16:49Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
members:
  agent:
    clusterID: 0cf48567-a640-43e1-91a9-6af8e9373549
    locks:
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/80292e7c-6560-490b-aa8b-3dcdcbd49cde
        creationTimestamp: "2026-12-26T07:16:47Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: d23dd833-9ea1-4207-b454-009a7e402418
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-2984e","uid":"04c69257-4bfd-4593-b32f-86fc49bcac0d","cluster":"d23dd833-9ea1-4207-b454-009a7e402418","since":"2026-12-26T07:16:45Z"}'
          windlass.dev/start-before: "2026-12-26T08:16:45Z"
        name: first
        namespace: shop
        uid: d23dd833-9ea1-4207-b454-009a7e402418
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/holder: eu/04c69257-4bfd-4593-b32f-86fc49bcac0d
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
        name: first-cp
        namespace: shop
        uid: caf5f29d-505b-4ae8-b223-b88112aec214
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 2f24369b-f435-42b1-b467-27bc5a1266fb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 5307f604-1d06-45c5-9216-907ebe0378a8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          v1beta2.k8sd.io/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 2f81c475-7910-4d32-b99b-1ca3a5403205
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          v1beta2.k8sd.io/in-place-upgrade-change-id: "1"
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-26T07:16:47.409160145Z"}'
          windlass.dev/holder: eu/04c69257-4bfd-4593-b32f-86fc49bcac0d
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 80292e7c-6560-490b-aa8b-3dcdcbd49cde
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 3aaf1b28-1661-4009-b141-8076a09b13b8
  beside:
    clusterID: 395c2b4a-b612-4b01-8f2e-6b0f8a2943f0
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-2984e","uid":"02980296-b142-45da-92f3-cd2e13a4ff02","cluster":"729b416a-37c0-4fd2-9b9d-1737c8b68fc5","since":"2026-12-26T07:16:45Z"}'
          windlass.dev/start-before: "2026-12-26T08:16:45Z"
        name: first
        namespace: shop
        uid: 729b416a-37c0-4fd2-9b9d-1737c8b68fc5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: rejected
        namespace: shop
        uid: e71ecbe6-e0b5-4ef5-abfb-fff18f7926b8
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/02980296-b142-45da-92f3-cd2e13a4ff02
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
        name: first-cp
        namespace: shop
        uid: 483d9f29-c6aa-43fb-a05e-7f80a906487e
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: rejected-cp
        namespace: shop
        uid: 60f358bc-c486-41b9-96a5-cd31bb33549b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/holder: eu/02980296-b142-45da-92f3-cd2e13a4ff02
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
        name: first-a
        namespace: shop
        uid: ae49e938-e791-47b5-921d-65280a9a03ec
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: rejected-a
        namespace: shop
        uid: 8ae07562-e4ea-4889-a0b7-0d60d595f35b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-26T07:16:49.743934874Z"}'
          windlass.dev/holder: eu/02980296-b142-45da-92f3-cd2e13a4ff02
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
          windlass.dev/skip-remediation: set
        name: first-a-0
        namespace: shop
        uid: 27c1bdd8-e988-4e54-a7fe-7d14daae6762
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 4f20a7e0-a9d8-411e-b0dd-a7af6b1eda7f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-1
        namespace: shop
        uid: 2dc55928-3ace-480c-b1a1-970729fcddd6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-2
        namespace: shop
        uid: ccd42bef-4fdc-4328-bb82-cc811730f989
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-a-0
        namespace: shop
        uid: b8a56d3c-6cb0-4dc9-8adb-ba7e9c7fec29
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-0
        namespace: shop
        uid: 122bf8de-55f3-4d99-8ff7-8799c08ce488
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-1
        namespace: shop
        uid: 54ca64ab-3549-4806-9fb1-4102678efae7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-2
        namespace: shop
        uid: 8f49c5f6-a4c7-4fe5-84c6-79cb2daefcd3
  k8sd:
    clusterID: 566fefdd-f44d-424c-9585-1767a9739740
    locks:
    - data:
        lock-information: '{"machineName":"canceled-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: canceled-cp-1/04b716c9-e3b7-4fcf-81d7-f1c7e3fcc981
        creationTimestamp: "2026-12-26T07:16:49Z"
        labels:
          cluster.x-k8s.io/cluster-name: canceled
        name: canceled-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: canceled
          uid: 1350c55c-a377-436c-a4fe-d0fe7cd0088c
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/d208292d-2ddf-470c-adb2-ff8bebf2a5e8
        creationTimestamp: "2026-12-26T07:16:48Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 5511cdcd-21b0-4302-aca4-b898cb516c7c
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/canceled-ee86e","uid":"aabf1394-8388-45b7-99a9-a2bef00f64b5","cluster":"1350c55c-a377-436c-a4fe-d0fe7cd0088c","since":"2026-12-26T07:16:48Z"}'
          windlass.dev/start-before: "2026-12-26T08:16:48Z"
        name: canceled
        namespace: shop
        uid: 1350c55c-a377-436c-a4fe-d0fe7cd0088c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: ended
        namespace: shop
        uid: e63f9a08-821f-48d1-bbde-e87b366a242f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-2984e","uid":"1838bf8b-8bd1-4e49-a5ae-62c741142767","cluster":"5511cdcd-21b0-4302-aca4-b898cb516c7c","since":"2026-12-26T07:16:45Z"}'
          windlass.dev/start-before: "2026-12-26T08:16:46Z"
        name: first
        namespace: shop
        uid: 5511cdcd-21b0-4302-aca4-b898cb516c7c
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/holder: eu/aabf1394-8388-45b7-99a9-a2bef00f64b5
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
        name: canceled-cp
        namespace: shop
        uid: 76ee73b7-8e8b-4a91-bb9d-98e437017b1a
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          v1beta2.k8sd.io/in-place-upgrade-status: done
        name: ended-cp
        namespace: shop
        uid: 4205642c-56d9-4df1-b29b-693baf55ba54
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/holder: eu/1838bf8b-8bd1-4e49-a5ae-62c741142767
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
        name: first-cp
        namespace: shop
        uid: bb85ff38-7af7-4c84-b5e4-4c6097881a02
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: canceled-a
        namespace: shop
        uid: 9b9e0286-b058-4afd-8c59-1a1cc884d994
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          v1beta2.k8sd.io/in-place-upgrade-status: done
        name: ended-a
        namespace: shop
        uid: d326614a-38c3-4d31-9079-46b60d2bfa95
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 379808df-99d6-498b-b14b-f7097f33524d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-a-0
        namespace: shop
        uid: f480e65b-72ab-415d-8dbf-41eccfae886e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          v1beta2.k8sd.io/in-place-upgrade-status: done
        name: canceled-cp-0
        namespace: shop
        uid: 005d0e55-fdc6-4362-ac55-0e6792c50556
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          v1beta2.k8sd.io/in-place-upgrade-change-id: "1"
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-26T07:16:49.306990522Z"}'
          windlass.dev/holder: eu/aabf1394-8388-45b7-99a9-a2bef00f64b5
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
          windlass.dev/skip-remediation: set
        name: canceled-cp-1
        namespace: shop
        uid: 04b716c9-e3b7-4fcf-81d7-f1c7e3fcc981
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-cp-2
        namespace: shop
        uid: 67ba6982-9d2e-4908-81af-3627ac6b75b1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          v1beta2.k8sd.io/in-place-upgrade-status: done
        name: ended-a-0
        namespace: shop
        uid: 89666134-4bec-4b88-887c-2e9414671422
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          v1beta2.k8sd.io/in-place-upgrade-status: done
        name: ended-cp-0
        namespace: shop
        uid: ce0dd482-c567-4469-b30e-1b28ebe2f431
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          v1beta2.k8sd.io/in-place-upgrade-status: done
        name: ended-cp-1
        namespace: shop
        uid: 4301b6e1-b271-4962-ae3e-266977bab590
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          v1beta2.k8sd.io/in-place-upgrade-status: done
        name: ended-cp-2
        namespace: shop
        uid: 47eab1ab-34a1-4f06-8396-29e9eba6313f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: ac370e9e-91ef-423b-9128-a952f1dbb664
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          v1beta2.k8sd.io/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 9b33d3fb-d1a4-4640-9a66-70a7df300e7e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          v1beta2.k8sd.io/in-place-upgrade-change-id: "1"
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-26T07:16:48.275057145Z"}'
          windlass.dev/holder: eu/1838bf8b-8bd1-4e49-a5ae-62c741142767
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: d208292d-2ddf-470c-adb2-ff8bebf2a5e8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 7fa3b444-1816-45ac-9b00-0336ba2cd767
  provider:
    clusterID: 666f5a4d-1cee-4cbc-aefa-2d0c8021c693
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: approved
        namespace: shop
        uid: 06f13cbe-1674-47f0-8046-0b41285bb31b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-2984e","uid":"9a42d691-eb2d-44f6-a457-9f5ab493c5b1","cluster":"f588452b-c7d8-4fff-959c-a94eecc2aaa2","since":"2026-12-26T07:16:45Z"}'
        name: first
        namespace: shop
        uid: f588452b-c7d8-4fff-959c-a94eecc2aaa2
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: approved-cp
        namespace: shop
        uid: ddd0f5d6-0bba-458e-91c9-aa9926feb3d0
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: first-cp
        namespace: shop
        uid: 2cf5f8fe-eb18-4faf-b081-f16e99493d1a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: approved-a
        namespace: shop
        uid: 7b5d2cf2-576e-4a60-a26b-4ebadbccc365
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 7f83c98e-f9dc-47f1-8dee-927404386e65
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-a-0
        namespace: shop
        uid: bdfe6ac5-e7d0-4846-9f1f-a74cb6c18547
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-0
        namespace: shop
        uid: 5403d960-9d4f-47cc-be5b-2913f2191665
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-1
        namespace: shop
        uid: 507c3452-bf34-4703-a07d-0a78925013c2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-2
        namespace: shop
        uid: fe3809c7-a33d-439f-bfd0-5fb39f004ea5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 73c7d086-62ee-4f8c-a6d7-46cb269b1c2d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          v1beta2.k8sd.io/in-place-upgrade-status: done
          windlass.dev/holder: eu/9a42d691-eb2d-44f6-a457-9f5ab493c5b1
        name: first-cp-0
        namespace: shop
        uid: 98d1f563-14ba-402b-90e5-2258f378997c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-change-id: "1"
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/holder: eu/9a42d691-eb2d-44f6-a457-9f5ab493c5b1
        name: first-cp-1
        namespace: shop
        uid: 7ab1421b-29cf-4689-bfd9-f2215b1f4fbc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 859ca7d8-bcb8-43f9-a461-021eb66910e4
refreshed:
- ended-cp-0.shop.k8sd
- ended-cp-1.shop.k8sd
- ended-cp-2.shop.k8sd
- ended-a-0.shop.k8sd
- first-cp-0.shop.agent
- first-cp-0.shop.beside
- first-cp-0.shop.provider
- first-cp-0.shop.k8sd
- first-cp-1.shop.beside
- canceled-cp-0.shop.k8sd
- first-cp-2.shop.beside
refreshing:
- first-cp-1.shop.provider
- first-cp-1.shop.k8sd
- canceled-cp-1.shop.k8sd
- first-a-0.shop.beside
- first-cp-1.shop.agent
time: "2026-12-26T07:17:00Z"
