hub:
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2026-12-28T01:25:34Z"
    generation: 1
    name: agent
    namespace: fleet
    resourceVersion: "1871"
    uid: f066ead4-3cd0-4a3c-a731-40f51dee9405
  spec:
    access: Upgrade
    engine: Agent
    kubeconfigSecretRef:
      name: agent
    refresh: K8sd
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: 389bb801-c6ef-45f4-ab9a-a6269c547ed6
    clusters: 1
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-27T01:25:24Z"
    engine:
      agentPresent: true
    lastProbeTime: "2026-12-28T01:25:36Z"
    machines: 4
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2026-12-28T01:25:34Z"
    generation: 1
    name: beside
    namespace: fleet
    resourceVersion: "1875"
    uid: adf7411c-74f0-4db3-9443-f79177d0fa60
  spec:
    access: Upgrade
    engine: Hub
    kubeconfigSecretRef:
      name: beside
    namespaces:
    - shop
    refresh: K8sd
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: 874ca88f-a8b9-4836-a03b-30839fe13900
    clusters: 2
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-27T01:25:24Z"
    engine:
      drain: true
      providerPresent: true
    lastProbeTime: "2026-12-28T01:25:36Z"
    machines: 8
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2026-12-28T01:25:34Z"
    generation: 1
    name: k8sd
    namespace: fleet
    resourceVersion: "1870"
    uid: 290fa762-cb65-48db-a821-251c620bb361
  spec:
    access: Upgrade
    engine: Hub
    kubeconfigSecretRef:
      name: k8sd
    namespaces:
    - shop
    refresh: K8sd
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: da325c2a-e408-4cc2-a95e-1c66175872d4
    clusters: 3
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-27T01:25:24Z"
    engine:
      drain: true
    lastProbeTime: "2026-12-28T01:25:36Z"
    machines: 12
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2026-12-28T01:25:34Z"
    generation: 1
    name: provider
    namespace: fleet
    resourceVersion: "2280"
    uid: 025895a8-d905-40f3-ab85-1017bb08f0d5
  spec:
    access: Upgrade
    clusterAPI: true
    engine: Hub
    kubeconfigSecretRef:
      name: provider
    refresh: Provider
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: 503591f7-ce16-4824-af5a-6ecf11aa6e6e
    clusters: 4
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-27T01:25:24Z"
    engine:
      providerPresent: true
    lastProbeTime: "2026-12-28T01:25:36Z"
    machines: 16
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:36Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: agent
    name: agent-first-2d73732f7c
    namespace: fleet
    resourceVersion: "1972"
    uid: f248dbdd-7e19-4bc5-9b56-b80cc7c85d97
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 776b72ef-e803-464f-8e45-197f1293dbc8
    managementCluster: agent
  status:
    claimedBy: rollout fleet/waves-ca620 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-28T01:25:36Z"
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
      machineTemplate: first-cp
      name: first-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-28T01:25:40Z"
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
      machineTemplate: first-a
      name: first-a
      ready: 1
      replicas: 1
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:36Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: beside
    name: beside-first-d8a8110eeb
    namespace: fleet
    resourceVersion: "1981"
    uid: efaddb3f-0e95-49a1-b6ea-38bd5e0b4eec
  spec:
    cluster:
      name: first
      namespace: shop
      uid: c188d5cb-3dbd-4d60-9a47-8f345c0d106d
    managementCluster: beside
  status:
    claimedBy: rollout fleet/waves-ca620 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-28T01:25:36Z"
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
      machineTemplate: first-cp
      name: first-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-28T01:25:40Z"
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
      machineTemplate: first-a
      name: first-a
      ready: 1
      replicas: 1
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:36Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: beside
    name: beside-rejected-9a80f420ab
    namespace: fleet
    resourceVersion: "1888"
    uid: ec730c65-fba2-49e5-9623-d62c4e6ae615
  spec:
    cluster:
      name: rejected
      namespace: shop
      uid: f7cb4f05-470f-457f-9ce4-6a9a2f66f290
    managementCluster: beside
  status:
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-28T01:25:36Z"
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
      machineTemplate: rejected-cp
      name: rejected-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-28T01:25:36Z"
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
      machineTemplate: rejected-a
      name: rejected-a
      ready: 1
      replicas: 1
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:36Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-canceled-cb1e62f5f3
    namespace: fleet
    resourceVersion: "2077"
    uid: 87f0ca4d-e1a4-47e8-a4cc-f266dea7b52d
  spec:
    cluster:
      name: canceled
      namespace: shop
      uid: a7ecb7c3-68c5-402f-aea4-c8a9e4fab88a
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/canceled-24b39 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-28T01:25:36Z"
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
      machineTemplate: canceled-cp
      name: canceled-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-28T01:25:45Z"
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
      machineTemplate: canceled-a
      name: canceled-a
      ready: 1
      replicas: 1
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:36Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-ended-e564f10cdd
    namespace: fleet
    resourceVersion: "2402"
    uid: 87860fd0-3287-4134-bdfa-b599ed7055fb
  spec:
    cluster:
      name: ended
      namespace: shop
      uid: f529e456-a698-4b5d-8923-a5e4069c37a0
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-28T01:25:36Z"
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
      machineTemplate: ended-cp
      name: ended-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    durations:
    - measuredAt: "2026-12-28T01:25:53Z"
      p90: 7s
      recent:
      - 3
      - 7
      role: ControlPlane
      samples: 2
    - measuredAt: "2026-12-28T01:26:03Z"
      p90: 5s
      recent:
      - 5
      role: Workers
      samples: 1
    kubelets: v1.33.9
    machines: 4
    observedTime: "2026-12-28T01:26:13Z"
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
      machineTemplate: ended-a
      name: ended-a
      ready: 1
      replicas: 1
      version: v1.33.4
    template: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:36Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-first-d479263472
    namespace: fleet
    resourceVersion: "1986"
    uid: e201fa24-5aeb-4ce5-a83a-146f6308fe05
  spec:
    cluster:
      name: first
      namespace: shop
      uid: d77764b2-00c1-4571-89db-a12c83994782
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waves-ca620 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-28T01:25:36Z"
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
      machineTemplate: first-cp
      name: first-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-28T01:25:40Z"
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
      machineTemplate: first-a
      name: first-a
      ready: 1
      replicas: 1
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:36Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
    name: provider-approved-1b7364ce88
    namespace: fleet
    resourceVersion: "1864"
    uid: db28d8a7-5ee1-49e3-9bfb-fb09df604ddd
  spec:
    cluster:
      name: approved
      namespace: shop
      uid: 6eee0092-7625-4a67-b73a-cd87b3e0bc70
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-28T01:25:36Z"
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
      machineTemplate: approved-cp
      name: approved-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-28T01:25:36Z"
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
      machineTemplate: approved-a
      name: approved-a
      ready: 1
      replicas: 1
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:36Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
    name: provider-first-9fe24c387c
    namespace: fleet
    resourceVersion: "1992"
    uid: f323f42c-3465-4ee7-8bd6-90e590678df8
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 1123c3ae-8fc6-4629-8417-a1a16a7e7b63
    managementCluster: provider
  status:
    claimedBy: rollout fleet/waves-ca620 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-28T01:25:36Z"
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
      machineTemplate: first-cp
      name: first-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-28T01:25:41Z"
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
      machineTemplate: first-a
      name: first-a
      ready: 1
      replicas: 1
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:36Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
    name: provider-queued-520f46d313
    namespace: fleet
    resourceVersion: "1869"
    uid: 936a33d0-ed72-42c7-85b7-1d311949836b
  spec:
    cluster:
      name: queued
      namespace: shop
      uid: f19a596d-757b-4178-95ff-ba23644cf688
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:36Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-28T01:25:36Z"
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
      machineTemplate: queued-cp
      name: queued-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-28T01:25:36Z"
    path: provider/shop/queued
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
      machineTemplate: queued-a
      name: queued-a
      ready: 1
      replicas: 1
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:36Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
    name: provider-replaced-46a659243e
    namespace: fleet
    resourceVersion: "2278"
    uid: fb7b82ba-56b2-4063-a1d3-de90cc69d973
  spec:
    cluster:
      name: replaced
      namespace: shop
      uid: 3f611d36-c50b-40c4-85c7-22d84d10bbf7
    managementCluster: provider
  status:
    claimedBy: rollout fleet/replaced-b92b4 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:57Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-28T01:25:36Z"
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
        name: v1.34.3
      byRelease:
      - count: 3
        name: unknown
      kind: CK8sControlPlane
      machineTemplate: replaced-cp
      name: replaced-cp
      outdated: 2
      ready: 3
      replicas: 3
      version: v1.34.3
    kubelets: v1.33.4 (3), v1.34.3 (1)
    machines: 4
    observedTime: "2026-12-28T01:25:57Z"
    path: provider/shop/replaced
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
      machineTemplate: replaced-a
      name: replaced-a
      ready: 1
      replicas: 1
      version: v1.33.4
    template: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: MaintenanceCalendar
  metadata:
    creationTimestamp: "2026-12-28T01:25:35Z"
    generation: 1
    name: always
    namespace: fleet
    resourceVersion: "1857"
    uid: 9868aa9e-ad8b-4337-b0aa-a2883731e239
  spec:
    windows:
    - duration: 25h
      schedule: 0 0 * * *
  status:
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:35Z"
      message: 'careful: spec.windows[0].duration: "25h": is longer than the 24h from
        one start (Fri 2027-01-01 00:00) to the next (Sat 2027-01-02 00:00), so the
        occurrences merge; write at most 24h'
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
    creationTimestamp: "2026-12-28T01:25:41Z"
    generation: 1
    name: canceled
    namespace: fleet
    resourceVersion: "2039"
    uid: f00d67d1-4618-4cfc-87b2-66e47c06b4ac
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
    behind:
      count: 0
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:43Z"
      message: 'Rollout canceled-24b39 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: canceled-24b39
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-28T01:25:37Z"
    generation: 1
    name: ended
    namespace: fleet
    resourceVersion: "2405"
    uid: 44f867b5-175e-4b7d-b648-43921edd0d01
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
    behind:
      count: 0
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:37Z"
      message: 'Rollout ended-34a8a is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: ended-34a8a
    selected: 1
    target: channel=1.33-classic/stable
    verified:
    - at: "2026-12-28T01:26:13Z"
      version: v1.33.9
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-28T01:25:43Z"
    generation: 1
    name: rejected
    namespace: fleet
    resourceVersion: "2140"
    uid: 135eb884-5795-4da7-acfe-b515d83315a4
  spec:
    anyTime: true
    canaries:
      none: true
    change:
      requestedBy: windlass-test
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
    behind:
      count: 0
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:49Z"
      message: 'Rollout rejected-a3db3 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: rejected-a3db3
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-28T01:25:45Z"
    generation: 1
    name: replaced
    namespace: fleet
    resourceVersion: "2193"
    uid: c12781f5-4d90-41dc-84b1-60d879a851b0
  spec:
    anyTime: true
    canaries:
      names:
      - provider/shop/replaced
      soakDuration: 1s
    clusters:
      names:
      - provider/shop/replaced
      - provider/shop/queued
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
    waves:
    - name: rest
      rest: true
  status:
    behind:
      count: 0
    canaries: 1
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:52Z"
      message: 'Rollout replaced-b92b4 is planned: 2 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: replaced-b92b4
    selected: 2
    target: clusterAPI=v1.34.3
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: canaries
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-28T01:25:39Z"
    generation: 1
    name: waves
    namespace: fleet
    resourceVersion: "1956"
    uid: ab36b971-1d44-443e-ba8c-cd3102dc3d07
  spec:
    calendars:
    - always
    canaries:
      none: true
    change:
      requestedBy: windlass-test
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
    behind:
      count: 0
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:40Z"
      message: 'Rollout waves-ca620 is planned: 5 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waves-ca620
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
    creationTimestamp: "2026-12-28T01:25:42Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: canceled
    name: canceled-24b39
    namespace: fleet
    resourceVersion: "2117"
    uid: f3541894-73cd-4815-9bfb-c65218eb39bf
  spec:
    number: 1
    policy:
      name: canceled
      uid: f00d67d1-4618-4cfc-87b2-66e47c06b4ac
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    active: 1
    activeClusters:
    - k8sd/shop/canceled
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:42Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:42Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-28T01:25:42Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: a1d394d5199812a9ab2ac32ab2dd497df632408ec423b46d3cb3acc7c9260310
    eta: "2026-12-28T03:25:52Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2026-12-28T01:25:43Z"
      hash: 065ffe24b56dde5308b6f436bc384cc94c214d820c0ead00e549bf4db0bfa8cb
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2026-12-28T01:25:43Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2026-12-28T01:25:47Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:37Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: ended
    name: ended-34a8a
    namespace: fleet
    resourceVersion: "2407"
    uid: 7f2d4bbb-7ff5-499b-a178-73c1c94ff5f6
  spec:
    number: 1
    policy:
      name: ended
      uid: 44f867b5-175e-4b7d-b648-43921edd0d01
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2026-12-28T01:26:13Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:26:13Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-28T01:25:37Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Stalled
    digest: 46f32a1a351cffb33d9707d96c1d50cf006f2e349fae5bbbe74347fe0d20bc04
    done: 1
    endedAt: "2026-12-28T01:26:13Z"
    observedGeneration: 1
    phase: Succeeded
    plan:
      committedAt: "2026-12-28T01:25:37Z"
      hash: a5d8acee7e441b1ac04101671db9aeb9217972571be14a7745d5eea550d59803
      patch: 1
      total: 1
    progress: 1/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2026-12-28T01:25:37Z"
    total: 1
    waves:
    - closedAt: "2026-12-28T01:26:13Z"
      completedAt: "2026-12-28T01:26:13Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2026-12-28T01:25:38Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:44Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
    name: rejected-a3db3
    namespace: fleet
    resourceVersion: "2215"
    uid: a932a5ab-f6c9-4a04-9c8b-0399c00ae7d2
  spec:
    number: 1
    policy:
      name: rejected
      uid: 135eb884-5795-4da7-acfe-b515d83315a4
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:46Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:50Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-28T01:25:50Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "True"
      type: Stalled
    digest: 634f64b5c2df6d9608ecc8c5f5b08f3a85f27e6e2d506ae1be25f4ba9b59f491
    eta: "2026-12-28T03:25:55Z"
    observedGeneration: 1
    phase: AwaitingApproval
    plan:
      committedAt: "2026-12-28T01:25:48Z"
      hash: 542398f8f8b3262920fd3f9b627483c1a04c4712662983179dd3f5bd6a93b093
      patch: 1
      total: 1
    progress: 0/1
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"rest","maxConcurrency":1,"approvals":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    total: 1
    until: act
    waiting:
      message: 'objector rejected wave rest: reviewed'
      reason: ApprovalRejected
      since: "2026-12-28T01:25:51Z"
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
        since: "2026-12-28T01:25:51Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:48Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: replaced
    name: replaced-b92b4
    namespace: fleet
    resourceVersion: "2224"
    uid: f821107a-e6ed-4886-b3eb-69e3ad8cde34
  spec:
    number: 1
    policy:
      name: replaced
      uid: c12781f5-4d90-41dc-84b1-60d879a851b0
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
  status:
    active: 1
    activeClusters:
    - provider/shop/replaced
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:51Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:51Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-28T01:25:51Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: c5254bcf3f218a4b58c409394c2b6962ce841261b9d8a303b707eb04cd83b471
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2026-12-28T01:25:52Z"
      hash: bdd4bfddde93e240371787c2fe1abfe4c63189440da14d157c393d61f2a152c3
      minor: 2
      total: 2
    progress: 0/2
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":1000000000},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2026-12-28T01:25:53Z"
    total: 2
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      startedAt: "2026-12-28T01:25:54Z"
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: wave canaries is not complete
        reason: WaitingForWave
        since: "2026-12-28T01:25:53Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:39Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
    name: waves-ca620
    namespace: fleet
    resourceVersion: "2146"
    uid: 6a81393a-6fdf-4f2d-81dc-6f18ee799ca5
  spec:
    number: 1
    policy:
      name: waves
      uid: ab36b971-1d44-443e-ba8c-cd3102dc3d07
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
    - lastTransitionTime: "2026-12-28T01:25:39Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:39Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-28T01:25:39Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: fc64987003b32290f5f016dc9ff0442dfa6de79b238840d830537b4ed4c90b4d
    eta: "2026-12-28T05:25:59Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2026-12-28T01:25:40Z"
      hash: 2cd23e4ae8a45a39eaf2eaf89ba1eb27ae573029b6a4f08a9bd8f7675661f979
      patch: 5
      total: 5
    progress: 0/5
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"first","maxConcurrency":4},{"name":"rest","maxConcurrency":1,"approvals":1}],"calendars":[{"name":"always","hash":"69b8ebb30443ad6d34f213011b1c34a1335538fbd06bb6f28138e1dc4e7edc83"}],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2026-12-28T01:25:40Z"
    total: 5
    wave: first
    waves:
    - active: 4
      maxConcurrency: 4
      name: first
      phase: Progressing
      planned: 4
      startedAt: "2026-12-28T01:25:43Z"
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
        since: "2026-12-28T01:25:40Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:42Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: canceled
      fleet.windlass.dev/rollout: canceled-24b39
      fleet.windlass.dev/wave: rest
    name: canceled-24b39-cb1e62f5f3
    namespace: fleet
    resourceVersion: "2331"
    uid: a1f4261c-ae96-46fb-b950-47756c4f7764
  spec:
    canary: false
    cluster:
      name: canceled
      namespace: shop
      uid: a7ecb7c3-68c5-402f-aea4-c8a9e4fab88a
    from:
    - v1.33.4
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
      endAt: "2026-12-28T03:25:52Z"
      startAt: "2026-12-28T01:25:42Z"
    rollout:
      name: canceled-24b39
      uid: f3541894-73cd-4815-9bfb-c65218eb39bf
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: rest
    workloadCluster:
      name: k8sd-canceled-cb1e62f5f3
      uid: 87f0ca4d-e1a4-47e8-a4cc-f266dea7b52d
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:42Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:44Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-28T01:25:42Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: canceled-cp-1
    currentWindow: "2026-12-28T01:25:52Z"
    lastProgressAt: "2026-12-28T01:25:56Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: canceled-cp-1
      owner: canceled-cp
      startedAt: "2026-12-28T01:26:01Z"
      state: Requested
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
      endedAt: "2026-12-28T01:25:56Z"
      kubelet: v1.33.9
      name: canceled-cp-0
      owner: canceled-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-28T01:25:52Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
      1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2026-12-28T01:25:46Z"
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
    runningSince: "2026-12-28T01:25:56Z"
    since: "2026-12-28T01:25:47Z"
    startedAt: "2026-12-28T01:25:44Z"
    summary:
      cluster: k8sd/shop/canceled
      cp: 1/3
      tries: 1/3
      workers: 0/1
    until: event
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:37Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-34a8a
      fleet.windlass.dev/wave: rest
    name: ended-34a8a-e564f10cdd
    namespace: fleet
    resourceVersion: "2400"
    uid: eb64fa1d-4cbb-4a00-9137-c12f26cf34c2
  spec:
    canary: false
    cluster:
      name: ended
      namespace: shop
      uid: f529e456-a698-4b5d-8923-a5e4069c37a0
    from:
    - v1.33.4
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
      endAt: "2026-12-28T03:25:47Z"
      startAt: "2026-12-28T01:25:37Z"
    rollout:
      name: ended-34a8a
      uid: 7f2d4bbb-7ff5-499b-a178-73c1c94ff5f6
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: rest
    workloadCluster:
      name: k8sd-ended-e564f10cdd
      uid: 87860fd0-3287-4134-bdfa-b599ed7055fb
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-28T01:26:13Z"
      message: every machine was verified in two reads
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:26:13Z"
      message: every machine was verified in two reads
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-28T01:25:37Z"
      message: every machine was verified in two reads
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2026-12-28T01:25:38Z"
    endedAt: "2026-12-28T01:26:13Z"
    lastProgressAt: "2026-12-28T01:26:03Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-28T01:26:03Z"
      kubelet: v1.33.9
      name: ended-a-0
      owner: ended-a
      release: channel=1.33-classic/stable
      startedAt: "2026-12-28T01:25:58Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-28T01:25:53Z"
      kubelet: v1.33.9
      name: ended-cp-2
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-28T01:25:46Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-28T01:25:42Z"
      kubelet: v1.33.9
      name: ended-cp-1
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-28T01:25:39Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-28T01:25:38Z"
      kubelet: v1.33.9
      name: ended-cp-0
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-28T01:25:38Z"
      state: Idle
    maxAttempts: 3
    message: every machine was verified in two reads
    observedGeneration: 2
    owners:
    - done: 3
      grantedAt: "2026-12-28T01:25:37Z"
      kind: CK8sControlPlane
      name: ended-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
    - done: 1
      grantedAt: "2026-12-28T01:25:55Z"
      kind: MachineDeployment
      name: ended-a
      phase: Succeeded
      role: Workers
      total: 1
    phase: Succeeded
    provenSince: "2026-12-28T01:26:03Z"
    reason: Proven
    runSeconds: 10
    settled: true
    since: "2026-12-28T01:26:13Z"
    startedAt: "2026-12-28T01:25:37Z"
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
    creationTimestamp: "2026-12-28T01:25:46Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
      fleet.windlass.dev/rollout: rejected-a3db3
      fleet.windlass.dev/wave: rest
    name: rejected-a3db3-9a80f420ab
    namespace: fleet
    resourceVersion: "2102"
    uid: 9e0a7768-8fe2-4324-924d-e272fe09ea28
  spec:
    canary: false
    cluster:
      name: rejected
      namespace: shop
      uid: f7cb4f05-470f-457f-9ce4-6a9a2f66f290
    from:
    - v1.33.4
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
      endAt: "2026-12-28T03:25:55Z"
      startAt: "2026-12-28T01:25:45Z"
    rollout:
      name: rejected-a3db3
      uid: a932a5ab-f6c9-4a04-9c8b-0399c00ae7d2
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: rest
    workloadCluster:
      name: beside-rejected-9a80f420ab
      uid: ec730c65-fba2-49e5-9623-d62c4e6ae615
  status:
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:46Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:46Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-28T01:25:46Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Stalled
    currentMachine: rejected-cp-0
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
    message: waiting for its turn in the wave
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
    since: "2026-12-28T01:25:46Z"
    summary:
      cluster: beside/shop/rejected
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:51Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-b92b4
      fleet.windlass.dev/wave: canaries
    name: replaced-b92b4-46a659243e
    namespace: fleet
    resourceVersion: "2381"
    uid: 23d92a33-4398-4ec3-8fe7-a14f0e3d5390
  spec:
    canary: true
    cluster:
      name: replaced
      namespace: shop
      uid: 3f611d36-c50b-40c4-85c7-22d84d10bbf7
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Run
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: replaced-cp
      role: ControlPlane
      target: clusterAPI=v1.34.3
      version: v1.34.3
    - kind: MachineDeployment
      name: replaced-a
      role: Workers
      target: clusterAPI=v1.34.3
      version: v1.34.3
    position: 1
    predicted:
      endAt: "2026-12-28T03:26:00Z"
      startAt: "2026-12-28T01:25:50Z"
    rollout:
      name: replaced-b92b4
      uid: f821107a-e6ed-4886-b3eb-69e3ad8cde34
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: Refuse
      workersWithin: 24h0m0s
    wave: canaries
    workloadCluster:
      name: provider-replaced-46a659243e
      uid: fb7b82ba-56b2-4063-a1d3-de90cc69d973
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:52Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:53Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-28T01:25:52Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/replaced-cp
    currentWindow: "2026-12-28T01:25:56Z"
    lastProgressAt: "2026-12-28T01:25:57Z"
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: replaced-cp-1
      owner: replaced-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: replaced-cp-2
      owner: replaced-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: replaced-a-0
      owner: replaced-a
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-28T01:25:57Z"
      kubelet: v1.34.3
      name: replaced-cp-0-new
      owner: replaced-cp
      release: clusterAPI=v1.34.3
      startedAt: "2026-12-28T01:25:56Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
      1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2026-12-28T01:25:55Z"
      kind: CK8sControlPlane
      name: replaced-cp
      phase: Progressing
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: replaced-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2026-12-28T01:25:57Z"
    since: "2026-12-28T01:25:55Z"
    startedAt: "2026-12-28T01:25:53Z"
    summary:
      cluster: provider/shop/replaced
      cp: 1/3
      tries: 1/3
      workers: 0/1
    until: event
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:50Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-b92b4
      fleet.windlass.dev/wave: rest
    name: replaced-b92b4-520f46d313
    namespace: fleet
    resourceVersion: "2183"
    uid: 841e472c-97ea-4fcc-b51c-482f8417f55f
  spec:
    canary: false
    cluster:
      name: queued
      namespace: shop
      uid: f19a596d-757b-4178-95ff-ba23644cf688
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Wait
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: queued-cp
      role: ControlPlane
      target: clusterAPI=v1.34.3
      version: v1.34.3
    - kind: MachineDeployment
      name: queued-a
      role: Workers
      target: clusterAPI=v1.34.3
      version: v1.34.3
    position: 2
    rollout:
      name: replaced-b92b4
      uid: f821107a-e6ed-4886-b3eb-69e3ad8cde34
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: Refuse
      workersWithin: 24h0m0s
    wave: rest
    workloadCluster:
      name: provider-queued-520f46d313
      uid: 936a33d0-ed72-42c7-85b7-1d311949836b
  status:
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:52Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:52Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-28T01:25:52Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/queued-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: queued-cp-0
      owner: queued-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: queued-cp-1
      owner: queued-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: queued-cp-2
      owner: queued-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: queued-a-0
      owner: queued-a
      state: Idle
    maxAttempts: 3
    message: waiting for its turn in the wave
    observedGeneration: 1
    owners:
    - kind: CK8sControlPlane
      name: queued-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: queued-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Waiting
    settled: true
    since: "2026-12-28T01:25:52Z"
    summary:
      cluster: provider/shop/queued
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:39Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-ca620
      fleet.windlass.dev/wave: rest
    name: waves-ca620-1b7364ce88
    namespace: fleet
    resourceVersion: "1943"
    uid: 1c982694-0965-4c42-894d-7aa9613ba4ef
  spec:
    canary: false
    cluster:
      name: approved
      namespace: shop
      uid: 6eee0092-7625-4a67-b73a-cd87b3e0bc70
    from:
    - v1.33.4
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
      endAt: "2026-12-28T05:25:59Z"
      startAt: "2026-12-28T03:25:49Z"
    rollout:
      name: waves-ca620
      uid: 6a81393a-6fdf-4f2d-81dc-6f18ee799ca5
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: rest
    workloadCluster:
      name: provider-approved-1b7364ce88
      uid: db28d8a7-5ee1-49e3-9bfb-fb09df604ddd
  status:
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:39Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:39Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-28T01:25:39Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Stalled
    currentMachine: approved-cp-0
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
    message: waiting for its turn in the wave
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
    since: "2026-12-28T01:25:39Z"
    summary:
      cluster: provider/shop/approved
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:39Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-ca620
      fleet.windlass.dev/wave: first
    name: waves-ca620-2d73732f7c
    namespace: fleet
    resourceVersion: "2255"
    uid: e074fd8d-6a95-4e3a-97b3-4f27deaa4716
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 776b72ef-e803-464f-8e45-197f1293dbc8
    from:
    - v1.33.4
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
      endAt: "2026-12-28T03:25:49Z"
      startAt: "2026-12-28T01:25:39Z"
    rollout:
      name: waves-ca620
      uid: 6a81393a-6fdf-4f2d-81dc-6f18ee799ca5
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: first
    workloadCluster:
      name: agent-first-2d73732f7c
      uid: f248dbdd-7e19-4bc5-9b56-b80cc7c85d97
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:39Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:40Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-28T01:25:39Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2026-12-28T01:25:42Z"
    lastProgressAt: "2026-12-28T01:25:44Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2026-12-28T01:25:46Z"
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
      endedAt: "2026-12-28T01:25:44Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-28T01:25:42Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2026-12-28T01:25:40Z"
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
    runningSince: "2026-12-28T01:25:44Z"
    since: "2026-12-28T01:25:41Z"
    startedAt: "2026-12-28T01:25:40Z"
    summary:
      cluster: agent/shop/first
      cp: 1/3
      tries: 1/3
      workers: 0/1
    until: event
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:39Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-ca620
      fleet.windlass.dev/wave: first
    name: waves-ca620-9fe24c387c
    namespace: fleet
    resourceVersion: "2269"
    uid: 19296229-7197-46a0-b664-aea524fd7c67
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 1123c3ae-8fc6-4629-8417-a1a16a7e7b63
    from:
    - v1.33.4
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
      endAt: "2026-12-28T03:25:49Z"
      startAt: "2026-12-28T01:25:39Z"
    rollout:
      name: waves-ca620
      uid: 6a81393a-6fdf-4f2d-81dc-6f18ee799ca5
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: first
    workloadCluster:
      name: provider-first-9fe24c387c
      uid: f323f42c-3465-4ee7-8bd6-90e590678df8
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:39Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:40Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-28T01:25:39Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2026-12-28T01:25:43Z"
    lastProgressAt: "2026-12-28T01:25:48Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2026-12-28T01:25:49Z"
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
      endedAt: "2026-12-28T01:25:48Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-28T01:25:43Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2026-12-28T01:25:41Z"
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
    runningSince: "2026-12-28T01:25:48Z"
    since: "2026-12-28T01:25:42Z"
    startedAt: "2026-12-28T01:25:40Z"
    summary:
      cluster: provider/shop/first
      cp: 1/3
      tries: 1/3
      workers: 0/1
    until: event
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:39Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-ca620
      fleet.windlass.dev/wave: first
    name: waves-ca620-d479263472
    namespace: fleet
    resourceVersion: "2408"
    uid: df0dcd5f-e378-4935-bbb4-23691528b7db
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: d77764b2-00c1-4571-89db-a12c83994782
    from:
    - v1.33.4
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
      endAt: "2026-12-28T03:25:49Z"
      startAt: "2026-12-28T01:25:39Z"
    rollout:
      name: waves-ca620
      uid: 6a81393a-6fdf-4f2d-81dc-6f18ee799ca5
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: first
    workloadCluster:
      name: k8sd-first-d479263472
      uid: e201fa24-5aeb-4ce5-a83a-146f6308fe05
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:39Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:40Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-28T01:25:39Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2026-12-28T01:25:44Z"
    lastProgressAt: "2026-12-28T01:25:51Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2026-12-28T01:25:56Z"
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
      endedAt: "2026-12-28T01:25:51Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-28T01:25:44Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2026-12-28T01:25:41Z"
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
    runningSince: "2026-12-28T01:25:51Z"
    since: "2026-12-28T01:25:42Z"
    startedAt: "2026-12-28T01:25:40Z"
    summary:
      cluster: k8sd/shop/first
      cp: 1/3
      tries: 1/3
      workers: 0/1
    until: event
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:25:39Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-ca620
      fleet.windlass.dev/wave: first
    name: waves-ca620-d8a8110eeb
    namespace: fleet
    resourceVersion: "2389"
    uid: 2105b776-247f-490d-8ed5-e640e6bdcb1c
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: c188d5cb-3dbd-4d60-9a47-8f345c0d106d
    from:
    - v1.33.4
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
      endAt: "2026-12-28T03:25:49Z"
      startAt: "2026-12-28T01:25:39Z"
    rollout:
      name: waves-ca620
      uid: 6a81393a-6fdf-4f2d-81dc-6f18ee799ca5
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: first
    workloadCluster:
      name: beside-first-d8a8110eeb
      uid: efaddb3f-0e95-49a1-b6ea-38bd5e0b4eec
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:39Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-28T01:25:40Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-28T01:25:39Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-a-0
    currentWindow: "2026-12-28T01:25:44Z"
    lastProgressAt: "2026-12-28T01:25:59Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-a-0
      owner: first-a
      startedAt: "2026-12-28T01:26:02Z"
      state: InProgress
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-28T01:25:59Z"
      kubelet: v1.33.9
      name: first-cp-2
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-28T01:25:56Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-28T01:25:54Z"
      kubelet: v1.33.9
      name: first-cp-1
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-28T01:25:49Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-28T01:25:47Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-28T01:25:44Z"
      state: Idle
    maxAttempts: 3
    message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0 of
      1 done'
    observedGeneration: 2
    owners:
    - done: 3
      grantedAt: "2026-12-28T01:25:40Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
    - grantedAt: "2026-12-28T01:26:01Z"
      kind: MachineDeployment
      name: first-a
      phase: Progressing
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2026-12-28T01:25:59Z"
    since: "2026-12-28T01:26:01Z"
    startedAt: "2026-12-28T01:25:40Z"
    summary:
      cluster: beside/shop/first
      cp: 3/3
      tries: 1/3
      workers: 0/1
    until: event
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2026-12-28T01:25:51Z"
    generation: 1
    name: rejected-approver
    namespace: fleet
    resourceVersion: "2190"
    uid: c9309f1d-cc00-487c-bacf-4871dc8bf789
  spec:
    by: approver
    decision: Approved
    planDigest: 634f64b5c2df6d9608ecc8c5f5b08f3a85f27e6e2d506ae1be25f4ba9b59f491
    reason: reviewed
    reference: CHG0042
    rollout: rejected-a3db3
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:52Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2026-12-28T01:25:50Z"
    generation: 1
    name: rejected-objector
    namespace: fleet
    resourceVersion: "2173"
    uid: a578b6e0-5dd3-411d-8931-694059df5bcc
  spec:
    by: objector
    decision: Rejected
    planDigest: 634f64b5c2df6d9608ecc8c5f5b08f3a85f27e6e2d506ae1be25f4ba9b59f491
    reason: reviewed
    reference: CHG0042
    rollout: rejected-a3db3
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:51Z"
      message: no cluster of wave rest starts while this rejection exists
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2026-12-28T01:25:48Z"
    generation: 1
    name: waves-approver
    namespace: fleet
    resourceVersion: "2137"
    uid: b856cf26-d9ec-48e9-b1b6-92990118a549
  spec:
    by: approver
    decision: Approved
    planDigest: fc64987003b32290f5f016dc9ff0442dfa6de79b238840d830537b4ed4c90b4d
    reason: reviewed
    reference: CHG0042
    rollout: waves-ca620
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2026-12-28T01:25:49Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:26:13Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-34a8a
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-34a8a-1
    namespace: fleet
    resourceVersion: "2403"
    uid: d38ed06a-cdbd-4abf-bf1e-f059865ad904
  spec:
    createdAt: "2026-12-28T01:25:37Z"
    digest: 46f32a1a351cffb33d9707d96c1d50cf006f2e349fae5bbbe74347fe0d20bc04
    done: 1
    endedAt: "2026-12-28T01:26:13Z"
    message: 1 of 1 clusters succeeded
    part: 1
    parts: 2
    phase: Succeeded
    plan:
      committedAt: "2026-12-28T01:25:37Z"
      hash: a5d8acee7e441b1ac04101671db9aeb9217972571be14a7745d5eea550d59803
      patch: 1
      total: 1
    policy: ended
    policySpec: |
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
    reason: Succeeded
    rollout:
      name: ended-34a8a
      uid: 7f2d4bbb-7ff5-499b-a178-73c1c94ff5f6
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2026-12-28T01:25:37Z"
    target: channel=1.33-classic/stable
    version: v1.33.9
    waves:
    - closedAt: "2026-12-28T01:26:13Z"
      completedAt: "2026-12-28T01:26:13Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2026-12-28T01:25:38Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-28T01:26:13Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-34a8a
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-34a8a-2
    namespace: fleet
    resourceVersion: "2401"
    uid: f6393257-9404-44cb-9548-c1554480d9f3
  spec:
    clusters:
    - attempts: 1
      endedAt: "2026-12-28T01:26:13Z"
      from:
      - v1.33.4
      message: every machine was verified in two reads
      name: k8sd/shop/ended
      reason: Proven
      result: Succeeded
      startedAt: "2026-12-28T01:25:37Z"
      to:
      - v1.33.9
      uid: f529e456-a698-4b5d-8923-a5e4069c37a0
      wave: rest
      windows: 1
    part: 2
    parts: 2
    rollout:
      name: ended-34a8a
      uid: 7f2d4bbb-7ff5-499b-a178-73c1c94ff5f6
members:
  agent:
    clusterID: 389bb801-c6ef-45f4-ab9a-a6269c547ed6
    locks:
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/30be9ffd-de5d-45d8-96f5-545d8c78107b
        creationTimestamp: "2026-12-28T01:25:45Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 776b72ef-e803-464f-8e45-197f1293dbc8
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-ca620","uid":"e074fd8d-6a95-4e3a-97b3-4f27deaa4716","cluster":"776b72ef-e803-464f-8e45-197f1293dbc8","since":"2026-12-28T01:25:40Z"}'
          windlass.dev/start-before: "2026-12-28T02:25:40Z"
        name: first
        namespace: shop
        uid: 776b72ef-e803-464f-8e45-197f1293dbc8
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/e074fd8d-6a95-4e3a-97b3-4f27deaa4716
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
        name: first-cp
        namespace: shop
        uid: 6f985477-e000-4948-9200-0b504e888f32
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 7542cec9-e6cc-4462-8df3-7ef7e29bc503
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: dcbaf8a3-cdec-4634-acde-d7119d0074fc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: e4c84a6b-7922-4e5d-8618-488ad0a807ed
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-28T01:25:46.050067893Z"}'
          windlass.dev/holder: eu/e074fd8d-6a95-4e3a-97b3-4f27deaa4716
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 30be9ffd-de5d-45d8-96f5-545d8c78107b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 59f6c791-2f1b-43f9-a820-2146a492c7ac
  beside:
    clusterID: 874ca88f-a8b9-4836-a03b-30839fe13900
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-ca620","uid":"2105b776-247f-490d-8ed5-e640e6bdcb1c","cluster":"c188d5cb-3dbd-4d60-9a47-8f345c0d106d","since":"2026-12-28T01:25:40Z"}'
          windlass.dev/start-before: "2026-12-28T02:25:40Z"
        name: first
        namespace: shop
        uid: c188d5cb-3dbd-4d60-9a47-8f345c0d106d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: rejected
        namespace: shop
        uid: f7cb4f05-470f-457f-9ce4-6a9a2f66f290
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/2105b776-247f-490d-8ed5-e640e6bdcb1c
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: a10140e9-59cb-4f43-ac5d-a034e67c23e4
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: rejected-cp
        namespace: shop
        uid: 2d080e14-df69-476e-b3a0-faf58b9896e4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/holder: eu/2105b776-247f-490d-8ed5-e640e6bdcb1c
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-a
        namespace: shop
        uid: ba9d2c1d-306c-432f-82aa-cdf9cd277138
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: rejected-a
        namespace: shop
        uid: cfcbc4d8-445b-428e-978b-a9f59715940b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-28T01:26:02.044051467Z"}'
          windlass.dev/holder: eu/2105b776-247f-490d-8ed5-e640e6bdcb1c
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-a-0
        namespace: shop
        uid: c4a81bf7-a877-4af7-bd54-441a10af0811
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 7ada7285-d744-4ab9-b9a3-06f8bfb78639
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-1
        namespace: shop
        uid: c5e96ea1-0d06-4b24-852c-150e9f59e1e5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-2
        namespace: shop
        uid: e5db440e-e62b-416a-ae9f-684ea98e27a0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-a-0
        namespace: shop
        uid: 27034ea5-a2c3-41c9-bbad-312be0026d5f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-0
        namespace: shop
        uid: 98e8e4b0-2bdf-41f7-a332-079a5c441f44
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-1
        namespace: shop
        uid: 92a94020-78f7-4450-83c9-42f3b3e80c67
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-2
        namespace: shop
        uid: bae45362-95d0-4603-9518-4bcad5abeca8
  k8sd:
    clusterID: da325c2a-e408-4cc2-a95e-1c66175872d4
    locks:
    - data:
        lock-information: '{"machineName":"canceled-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: canceled-cp-1/ee3bef2c-0ebf-4424-b4a7-3e258374dd06
        creationTimestamp: "2026-12-28T01:26:00Z"
        labels:
          cluster.x-k8s.io/cluster-name: canceled
        name: canceled-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: canceled
          uid: a7ecb7c3-68c5-402f-aea4-c8a9e4fab88a
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/92f5003b-985b-4812-a7ee-5411862576f0
        creationTimestamp: "2026-12-28T01:25:55Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: d77764b2-00c1-4571-89db-a12c83994782
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/canceled-24b39","uid":"a1f4261c-ae96-46fb-b950-47756c4f7764","cluster":"a7ecb7c3-68c5-402f-aea4-c8a9e4fab88a","since":"2026-12-28T01:25:45Z"}'
          windlass.dev/start-before: "2026-12-28T02:25:45Z"
        name: canceled
        namespace: shop
        uid: a7ecb7c3-68c5-402f-aea4-c8a9e4fab88a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: ended
        namespace: shop
        uid: f529e456-a698-4b5d-8923-a5e4069c37a0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-ca620","uid":"df0dcd5f-e378-4935-bbb4-23691528b7db","cluster":"d77764b2-00c1-4571-89db-a12c83994782","since":"2026-12-28T01:25:40Z"}'
          windlass.dev/start-before: "2026-12-28T02:25:41Z"
        name: first
        namespace: shop
        uid: d77764b2-00c1-4571-89db-a12c83994782
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/a1f4261c-ae96-46fb-b950-47756c4f7764
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: canceled-cp
        namespace: shop
        uid: 6ddc7abf-b1c0-464c-b212-aebe7fd63523
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp
        namespace: shop
        uid: b3f522b0-28c5-41d6-81c4-c3840a03b212
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/df0dcd5f-e378-4935-bbb4-23691528b7db
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 2330c393-ff17-43a1-8ac2-d6221513c184
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: canceled-a
        namespace: shop
        uid: 79a6c427-665e-41ad-89b1-98ae40ecf534
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-a
        namespace: shop
        uid: fbe515fa-61d9-4eca-99e7-8a175457930e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 641b9139-d9d7-48ef-8ecc-e1a5f353256a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-a-0
        namespace: shop
        uid: 2d64a06d-cc3a-4fdb-b43c-be87908d909b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: canceled-cp-0
        namespace: shop
        uid: efc60d94-a128-4418-ac54-beac30fc98f1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-28T01:26:01.417498868Z"}'
          windlass.dev/holder: eu/a1f4261c-ae96-46fb-b950-47756c4f7764
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: canceled-cp-1
        namespace: shop
        uid: ee3bef2c-0ebf-4424-b4a7-3e258374dd06
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-cp-2
        namespace: shop
        uid: a1938ea8-26fc-491b-9d8e-eff4ea85599c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-a-0
        namespace: shop
        uid: b28e6295-514b-40bc-a022-40980619a196
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp-0
        namespace: shop
        uid: 44ed35cf-7bac-41c6-8c2d-e1f34a477cf8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp-1
        namespace: shop
        uid: 49e2b303-5517-4c6a-b6f9-f157b374534c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp-2
        namespace: shop
        uid: d5f8d016-53f0-40dc-aa3b-137ffe1959d1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 32d28d4b-8253-4a59-8155-30773b5474d9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: b677bd7d-f524-41d2-9fa5-c4042283693d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-28T01:25:56.091866724Z"}'
          windlass.dev/holder: eu/df0dcd5f-e378-4935-bbb4-23691528b7db
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 92f5003b-985b-4812-a7ee-5411862576f0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 960b336f-2ffb-4cb6-8c04-d92ef833d949
  provider:
    clusterID: 503591f7-ce16-4824-af5a-6ecf11aa6e6e
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: approved
        namespace: shop
        uid: 6eee0092-7625-4a67-b73a-cd87b3e0bc70
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-ca620","uid":"19296229-7197-46a0-b664-aea524fd7c67","cluster":"1123c3ae-8fc6-4629-8417-a1a16a7e7b63","since":"2026-12-28T01:25:41Z"}'
          windlass.dev/start-before: "2026-12-28T02:25:41Z"
        name: first
        namespace: shop
        uid: 1123c3ae-8fc6-4629-8417-a1a16a7e7b63
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: queued
        namespace: shop
        uid: f19a596d-757b-4178-95ff-ba23644cf688
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/replaced-b92b4","uid":"23d92a33-4398-4ec3-8fe7-a14f0e3d5390","cluster":"3f611d36-c50b-40c4-85c7-22d84d10bbf7","since":"2026-12-28T01:25:54Z"}'
        name: replaced
        namespace: shop
        uid: 3f611d36-c50b-40c4-85c7-22d84d10bbf7
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: approved-cp
        namespace: shop
        uid: af8eb45a-2801-4b35-a0ba-cfaf0e1727bb
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/19296229-7197-46a0-b664-aea524fd7c67
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 87f33bf8-3315-4052-b8f5-fada5b0ed6ea
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: queued-cp
        namespace: shop
        uid: 42bb3a08-4b4a-4547-96e0-5c6f27aca983
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/replacing: eu/23d92a33-4398-4ec3-8fe7-a14f0e3d5390
        name: replaced-cp
        namespace: shop
        uid: 4039fc4f-b3f5-4367-9b14-7db8064281b2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: approved-a
        namespace: shop
        uid: c281f77b-fa6b-43f9-8ebe-c0370bb1a55b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: b4c658db-4f69-4603-8b73-e1a3d2fdb5cc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: queued-a
        namespace: shop
        uid: 6dedf187-d405-4d63-9d68-90b1271cbf03
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: replaced-a
        namespace: shop
        uid: 3ec100e1-9df8-455e-b81c-f384efa5ca3e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-a-0
        namespace: shop
        uid: debc2b65-1de8-4228-90c0-fe475ddbefdb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-0
        namespace: shop
        uid: 8d8a47e6-1dd0-40aa-8377-f662c03a2ec7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-1
        namespace: shop
        uid: 4451037a-ad1a-4eb7-a647-a4b05eeaa58d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-2
        namespace: shop
        uid: 7287a80f-a878-47d4-9fdc-2b4775750922
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 7a954760-7c58-4abb-8a6c-64e1430b1029
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          v1beta2.k8sd.io/in-place-upgrade-status: done
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 565d3630-f875-4f66-8be1-813717456cdf
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          v1beta2.k8sd.io/in-place-upgrade-change-id: "1"
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-28T01:25:49.357184123Z"}'
          windlass.dev/holder: eu/19296229-7197-46a0-b664-aea524fd7c67
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/provider-request: '{"target":"channel=1.33-classic/stable"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 83a1b9ca-59fb-4a00-b459-b67652196cb5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: c8b2d073-6807-493f-aa63-b4711ca57307
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-a-0
        namespace: shop
        uid: 59f7f40d-34c3-4f63-ba3e-44223f95cdaf
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-0
        namespace: shop
        uid: 138054d0-f8da-468d-bfc5-f2548021eb3d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-1
        namespace: shop
        uid: 33aeb817-2fba-4177-bcd6-bfe29d180a87
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-2
        namespace: shop
        uid: 6f1977f7-8160-45ea-9804-a11ac93248ac
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-a-0
        namespace: shop
        uid: aaf2b67d-4d21-4dda-beb8-0b5cd815dd08
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-0-new
        namespace: shop
        uid: 2561b791-4ce6-48a0-a774-5153007589cf
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-1
        namespace: shop
        uid: 4efdce9b-1149-4885-a3e0-a6e647fea38d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-2
        namespace: shop
        uid: 1e313eea-f6dd-4b57-b296-0f92601bff31
    specs:
      CK8sControlPlane/replaced-cp:
        machineTemplate:
          infrastructureTemplate:
            apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
            kind: DevMachineTemplate
            name: replaced-cp
        replicas: 3
        spec:
          controlPlane: {}
        version: v1.34.3
refreshed:
- ended-cp-0.shop.k8sd
- ended-cp-1.shop.k8sd
- first-cp-0.shop.agent
- first-cp-0.shop.provider
- first-cp-0.shop.beside
- first-cp-0.shop.k8sd
- ended-cp-2.shop.k8sd
- first-cp-1.shop.beside
- canceled-cp-0.shop.k8sd
- first-cp-2.shop.beside
- ended-a-0.shop.k8sd
refreshing:
- first-cp-1.shop.provider
- first-cp-1.shop.k8sd
- canceled-cp-1.shop.k8sd
- first-a-0.shop.beside
- first-cp-1.shop.agent
time: "2026-12-28T01:26:16Z"
