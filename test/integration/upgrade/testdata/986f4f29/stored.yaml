git: |
  blob
  mark :1
  data 40
  version: v1.33.4 # windlass: ${version}

  reset refs/heads/main
  commit refs/heads/main
  mark :2
  author Alex <alex@example.com> 1799575015 +0000
  committer Alex <alex@example.com> 1799575015 +0000
  data 12
  Add clustersM 100644 :1 clusters/committed/values.yaml

  commit refs/heads/main
  mark :3
  author Alex <alex@example.com> 1799575024 +0000
  committer Alex <alex@example.com> 1799575024 +0000
  data 16
  Declare proposedfrom :2
  M 100644 :1 clusters/proposed/values.yaml

  blob
  mark :4
  data 40
  version: v1.34.3 # windlass: ${version}

  commit refs/heads/windlass/provider/shop/proposed/v1.34.3-3e87259d84f6
  mark :5
  author Windlass <hub@windlass.invalid> 1799575099 +0000
  committer Windlass <hub@windlass.invalid> 1799575099 +0000
  data 1130
  Upgrade provider/shop/proposed to v1.34.3

  Windlass proposes to upgrade cluster provider/shop/proposed, in wave
  rest of policy proposed.

  This is a minor upgrade, from v1.33 to v1.34. It can remove APIs that
  workloads use, and cannot be rolled back.

  * Kubernetes: `v1.33.4` to `v1.34.3`

  Where this release has passed:

  * No cluster of policy proposed has passed with it yet. This cluster
    goes first.

  What merging starts:

  * The control plane is replaced as soon as the merge is applied, even
    outside a maintenance window or during a Freeze.
  * Then Windlass upgrades the worker pools one at a time, and verifies
    the cluster.

  To decline, delete this branch: closing the pull request is not enough.
  Windlass then leaves the cluster as it is until someone retries it.

  To undo a node image, use windlass rollback. Reverting a new version
  downgrades the control plane, so prefer a newer patch. With the guard of
  Windlass, that revert also needs the annotation
  fleet.windlass.dev/allow-version on each node group.

  Rollout: fleet/proposed-5526e
  From: v1.33.4
  To: v1.34.3
  Windlass-Upgrade: 32663389-119f-4727-8a81-bfd612285532
  from :3
  M 100644 :4 clusters/proposed/values.yaml

  commit refs/heads/main
  mark :6
  author Windlass <hub@windlass.invalid> 1799575105 +0000
  committer Windlass <hub@windlass.invalid> 1799575105 +0000
  data 400
  Upgrade provider/shop/committed to v1.34.3

  To undo a node image, use windlass rollback. Reverting a new version
  downgrades the control plane, so prefer a newer patch. With the guard of
  Windlass, that revert also needs the annotation
  fleet.windlass.dev/allow-version on each node group.

  Rollout: fleet/committed-cc61e
  From: v1.33.4
  To: v1.34.3
  Windlass-Upgrade: ab5b6228-60d3-4d7b-b5e2-47950c59bc5e
  from :3
  M 100644 :4 clusters/committed/values.yaml
hub:
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-10T09:57:22Z"
    generation: 1
    name: agent
    namespace: fleet
    resourceVersion: "2770"
    uid: 33ec7752-3aba-4494-a7b2-59c404ed913d
  spec:
    access: Upgrade
    engine: Agent
    kubeconfigSecretRef:
      name: agent
    refresh: K8sd
    workloadAccess: None
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: d82a2795-74de-4076-aced-88082febce94
    clusters: 1
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-02-09T09:57:12Z"
    engine:
      agentPresent: true
    fingerprints:
    - 593f1722c246db4b
    lastProbeTime: "2027-01-10T09:57:25Z"
    machines: 4
    observedGeneration: 1
    serverVersion: v1.37.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-10T09:57:22Z"
    generation: 1
    name: beside
    namespace: fleet
    resourceVersion: "2768"
    uid: 77bab2c5-5a6e-41fe-889b-5694a3484d1a
  spec:
    access: Upgrade
    engine: Hub
    kubeconfigSecretRef:
      name: beside
    namespaces:
    - shop
    refresh: K8sd
    workloadAccess: Read
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: ddbe5665-ef12-45c7-8a39-0c803fb441a3
    clusters: 2
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-02-09T09:57:12Z"
    engine:
      drain: true
      providerPresent: true
    fingerprints:
    - 0ee40591cdb6afc8
    lastProbeTime: "2027-01-10T09:57:25Z"
    machines: 8
    observedGeneration: 1
    serverVersion: v1.37.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-10T09:57:22Z"
    generation: 1
    name: k8sd
    namespace: fleet
    resourceVersion: "2773"
    uid: 4efe141c-382a-463e-9825-5761876f5f14
  spec:
    access: Upgrade
    engine: Hub
    kubeconfigSecretRef:
      name: k8sd
    namespaces:
    - shop
    refresh: K8sd
    workloadAccess: Read
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: b17bff25-ae5e-4912-b09c-3ef366fa1914
    clusters: 16
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-02-09T09:57:12Z"
    engine:
      drain: true
    fingerprints:
    - 9570809e25836701
    lastProbeTime: "2027-01-10T09:57:25Z"
    machines: 64
    observedGeneration: 1
    serverVersion: v1.37.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-10T09:57:22Z"
    generation: 1
    name: provider
    namespace: fleet
    resourceVersion: "2771"
    uid: afae16fe-1ee9-46b0-9ee5-075c8523c93d
  spec:
    access: Upgrade
    clusterAPI: true
    engine: Hub
    guardVersions: true
    kubeconfigSecretRef:
      name: provider
    namespaces:
    - shop
    refresh: Provider
    rollbackPatches: true
    variables:
    - image
    workloadAccess: Read
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: 9110a1b2-7724-417c-bd16-81dd2f0cb2f3
    clusters: 14
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-02-09T09:57:12Z"
    engine:
      drain: true
      providerPresent: true
    fingerprints:
    - 7772669701210a15
    lastProbeTime: "2027-01-10T09:57:25Z"
    machines: 56
    observedGeneration: 1
    serverVersion: v1.37.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: waves-d1c43-b6cc716d1b-d320003e67
    creationTimestamp: "2027-01-10T09:57:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: agent
    name: agent-first-b6cc716d1b
    namespace: fleet
    resourceVersion: "5145"
    uid: e032278d-e16b-41e7-9bde-21cc45800562
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 71c95537-8b95-4f93-b73b-b9b790dcd958
    managementCluster: agent
  status:
    claimedBy: rollout fleet/waves-d1c43 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
      kubeletSource:
        object: DevMachineTemplate/first-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: first-cp
      name: first-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    durations:
    - measuredAt: "2027-01-10T09:57:47Z"
      p90: 3s
      recent:
      - 3
      role: ControlPlane
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - 1f45d3e50888ed2a
    - a98d65da59acf5b8
    - 72624e5ddef74003
    joinedUpTo: "2027-01-10T09:56:47Z"
    kubelets: v1.33.4 (3), v1.33.9 (1)
    machines: 4
    observedTime: "2027-01-10T09:59:41Z"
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
      kubeletSource:
        object: DevMachineTemplate/first-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: first-a
      name: first-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    template: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: waves-d1c43-c64d65924f-6cd34533ad
    creationTimestamp: "2027-01-10T09:57:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: beside
    name: beside-first-c64d65924f
    namespace: fleet
    resourceVersion: "5144"
    uid: 27d9598f-e8c3-4209-99d4-04d732b9bc68
  spec:
    cluster:
      name: first
      namespace: shop
      uid: bab8d24b-7a04-47ed-90af-8628ffbf552b
    managementCluster: beside
  status:
    claimedBy: rollout fleet/waves-d1c43 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/first-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: first-cp
      name: first-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    durations:
    - measuredAt: "2027-01-10T09:58:38Z"
      p90: 15s
      recent:
      - 5
      - 15
      - 2
      role: ControlPlane
      samples: 3
    fingerprints:
    - 16f1ec486f46bb54
    - 6489252e6beb0050
    - 6ba25c40d01dca2e
    - 5f48c736e5e27065
    joinedUpTo: "2027-01-10T09:56:47Z"
    kubelets: v1.33.9 (3), v1.33.4 (1)
    machines: 4
    observedTime: "2027-01-10T09:59:41Z"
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
      kubeletSource:
        object: DevMachineTemplate/first-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: first-a
      name: first-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    template: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: rejected
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: beside
    name: beside-rejected-a3f1769dbb
    namespace: fleet
    resourceVersion: "2810"
    uid: 658a9667-4ac0-4cc8-a1e0-bba989e7a88c
  spec:
    cluster:
      name: rejected
      namespace: shop
      uid: ea10ebc0-0b65-4477-b9b4-847695b27202
    managementCluster: beside
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/rejected-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: rejected-cp
      name: rejected-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 3bf27e25e527b965
    - c36d8ef14f067b47
    - 8fc7382754f9d169
    joinedUpTo: "2027-01-10T09:56:49Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-10T09:57:27Z"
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
      kubeletSource:
        object: DevMachineTemplate/rejected-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: rejected-a
      name: rejected-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: canceled-5a5a4-a8411590cb-40c8dc7a73
    creationTimestamp: "2027-01-10T09:57:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: canceled
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-canceled-a8411590cb
    namespace: fleet
    resourceVersion: "5194"
    uid: 48d22c5d-987d-44fc-b978-c986f63aad24
  spec:
    cluster:
      name: canceled
      namespace: shop
      uid: 205ca73a-9dd9-42a7-bced-2c7d73ea8d59
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/canceled-5a5a4 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/canceled-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: canceled-cp
      name: canceled-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    durations:
    - measuredAt: "2027-01-10T09:57:55Z"
      p90: 5s
      recent:
      - 5
      role: ControlPlane
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - db41a30b1d600e51
    - a75c323f6ac80ffe
    - 131daf48e2aa5e55
    joinedUpTo: "2027-01-10T09:56:49Z"
    kubelets: v1.33.4 (3), v1.33.9 (1)
    machines: 4
    observedTime: "2027-01-10T09:59:44Z"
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
      kubeletSource:
        object: DevMachineTemplate/canceled-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: canceled-a
      name: canceled-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    template: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: defaulted-9a469-8f09c307f8-7b12b37472
    creationTimestamp: "2027-01-10T09:57:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: defaulted-canary
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-defaulted-canary-8f09c307f8
    namespace: fleet
    resourceVersion: "5559"
    uid: 02c4de1a-8e9a-4cd1-9cf6-02d4f755a78d
  spec:
    cluster:
      name: defaulted-canary
      namespace: shop
      uid: e1691d2e-9711-4aa2-b029-f458a0485650
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/defaulted-canary-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: defaulted-canary-cp
      name: defaulted-canary-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    durations:
    - measuredAt: "2027-01-10T10:00:07Z"
      p90: 2s
      recent:
      - 2
      - 1
      - 1
      role: ControlPlane
      samples: 3
    - measuredAt: "2027-01-10T10:00:18Z"
      p90: 1s
      recent:
      - 1
      role: Workers
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - 4d2a7c9d1d925b6f
    - dd8ef58bf15f56e9
    - d07edb8f14214c53
    joinedUpTo: "2027-01-10T09:57:09Z"
    kubelets: v1.33.9
    machines: 4
    observedTime: "2027-01-10T10:00:28Z"
    path: k8sd/shop/defaulted-canary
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
      kubeletSource:
        object: DevMachineTemplate/defaulted-canary-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: defaulted-canary-a
      name: defaulted-canary-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    template: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: defaulted-rest
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-defaulted-rest-06080ee947
    namespace: fleet
    resourceVersion: "2878"
    uid: db51af2f-11e9-43c5-8dbb-3bce4fb3f78f
  spec:
    cluster:
      name: defaulted-rest
      namespace: shop
      uid: 0f9175ad-1746-47ca-887c-a37d1744acec
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/defaulted-rest-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: defaulted-rest-cp
      name: defaulted-rest-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - c2744256c6041597
    - e45c94baeb3cead7
    - 9982e0368039b90a
    joinedUpTo: "2027-01-10T09:57:09Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-10T09:57:30Z"
    path: k8sd/shop/defaulted-rest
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
      kubeletSource:
        object: DevMachineTemplate/defaulted-rest-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: defaulted-rest-a
      name: defaulted-rest-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: ended
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-ended-3cdecbaead
    namespace: fleet
    resourceVersion: "4752"
    uid: b3cb8784-1842-4cde-8516-947b3da16027
  spec:
    cluster:
      name: ended
      namespace: shop
      uid: 8cddad5e-946c-43c6-ab0f-56e323ae3979
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/ended-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: ended-cp
      name: ended-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    durations:
    - measuredAt: "2027-01-10T09:58:44Z"
      p90: 6s
      recent:
      - 6
      - 5
      - 3
      role: ControlPlane
      samples: 3
    - measuredAt: "2027-01-10T09:58:56Z"
      p90: 1s
      recent:
      - 1
      role: Workers
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - ed2fdc5735b679d2
    - 5ebf6a63ca54c25a
    - 37187b2939b09db1
    joinedUpTo: "2027-01-10T09:56:50Z"
    kubelets: v1.33.9
    machines: 4
    observedTime: "2027-01-10T09:59:06Z"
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
      kubeletSource:
        object: DevMachineTemplate/ended-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: ended-a
      name: ended-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    template: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: waves-d1c43-b75b5fd27b-b9680b91a5
    creationTimestamp: "2027-01-10T09:57:29Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-first-b75b5fd27b
    namespace: fleet
    resourceVersion: "5166"
    uid: bf145ccd-4df7-45e2-8ef2-6a8bc9fae62c
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 10a07406-dbae-469b-88f5-f7662c1d25cc
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waves-d1c43 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/first-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: first-cp
      name: first-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    durations:
    - measuredAt: "2027-01-10T09:57:52Z"
      p90: 7s
      recent:
      - 7
      role: ControlPlane
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - 4bb641a16e8e784a
    - 53563c8b0db36e66
    - 07cf8882e76bf9ca
    joinedUpTo: "2027-01-10T09:56:47Z"
    kubelets: v1.33.4 (3), v1.33.9 (1)
    machines: 4
    observedTime: "2027-01-10T09:59:42Z"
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
      kubeletSource:
        object: DevMachineTemplate/first-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: first-a
      name: first-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    template: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: minor-1-33-kept-88818-aaa2537e36-6fe3649240
    creationTimestamp: "2027-01-10T09:57:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: kept-canary
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-kept-canary-aaa2537e36
    namespace: fleet
    resourceVersion: "5077"
    uid: 2d61f6f9-c679-478c-9a2d-d7afea47100b
  spec:
    cluster:
      name: kept-canary
      namespace: shop
      uid: 67ede520-2183-4ad2-bfed-1aabad0871f1
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/minor-1-33-kept-88818 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:32Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
    controlPlane:
      byArchitecture:
      - count: 3
        name: amd64
      byKubelet:
      - count: 3
        name: v1.32.3
      byRelease:
      - count: 3
        name: unknown
      kind: CK8sControlPlane
      kubeletSource:
        object: DevMachineTemplate/kept-canary-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: kept-canary-cp
      name: kept-canary-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.32-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.32.3
    fingerprints:
    - 16f1ec486f46bb54
    - ed98c962c9d480d8
    - 6f29725af229fcb8
    - 93d3aed5c3268f34
    joinedUpTo: "2027-01-10T09:57:05Z"
    kubelets: v1.32.3
    machines: 4
    minorUpgrade:
      policy: minor-1-33-kept
      since: "2027-01-10T09:59:37Z"
      version: v1.33.9
    observedTime: "2027-01-10T09:59:37Z"
    path: k8sd/shop/kept-canary
    pools:
    - byArchitecture:
      - count: 1
        name: amd64
      byKubelet:
      - count: 1
        name: v1.32.3
      byRelease:
      - count: 1
        name: unknown
      kind: MachineDeployment
      kubeletSource:
        object: DevMachineTemplate/kept-canary-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: kept-canary-a
      name: kept-canary-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.32.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: kept-rest
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-kept-rest-8711ef7c56
    namespace: fleet
    resourceVersion: "2871"
    uid: 9ad1967e-c681-437e-943c-1da2e02d5d4d
  spec:
    cluster:
      name: kept-rest
      namespace: shop
      uid: 054a943a-4fb3-4779-8b2e-e99112733e89
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
    controlPlane:
      byArchitecture:
      - count: 3
        name: amd64
      byKubelet:
      - count: 3
        name: v1.32.3
      byRelease:
      - count: 3
        name: unknown
      kind: CK8sControlPlane
      kubeletSource:
        object: DevMachineTemplate/kept-rest-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: kept-rest-cp
      name: kept-rest-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.32-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.32.3
    fingerprints:
    - 16f1ec486f46bb54
    - 3e50452136794fae
    - bf7595b4ec2b2367
    - ace2215023b112de
    joinedUpTo: "2027-01-10T09:57:05Z"
    kubelets: v1.32.3
    machines: 4
    observedTime: "2027-01-10T09:57:30Z"
    path: k8sd/shop/kept-rest
    pools:
    - byArchitecture:
      - count: 1
        name: amd64
      byKubelet:
      - count: 1
        name: v1.32.3
      byRelease:
      - count: 1
        name: unknown
      kind: MachineDeployment
      kubeletSource:
        object: DevMachineTemplate/kept-rest-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: kept-rest-a
      name: kept-rest-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.32.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: latecomer
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
      policy: waits-finished
    name: k8sd-latecomer-ebe303db09
    namespace: fleet
    resourceVersion: "4837"
    uid: 7c586b90-8ad9-47aa-abe2-a0785d943022
  spec:
    cluster:
      name: latecomer
      namespace: shop
      uid: 43162deb-36a3-4130-a26d-9c9a158bd51d
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/latecomer-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: latecomer-cp
      name: latecomer-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 990a579a1ebb50e4
    - 9e7d3d661b8db903
    - f41f1a132efcbbe0
    joinedUpTo: "2027-01-10T09:57:07Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-10T09:57:30Z"
    path: k8sd/shop/latecomer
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
      kubeletSource:
        object: DevMachineTemplate/latecomer-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: latecomer-a
      name: latecomer-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:29Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: soaking-canary
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-soaking-canary-a68a285f35
    namespace: fleet
    resourceVersion: "4502"
    uid: b66b5e77-4692-4bda-be4d-1c99c3c67c3e
  spec:
    cluster:
      name: soaking-canary
      namespace: shop
      uid: 3e1b61b7-2ca2-4965-bf4b-d37025d796ed
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:31Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/soaking-canary-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: soaking-canary-cp
      name: soaking-canary-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    durations:
    - measuredAt: "2027-01-10T09:58:36Z"
      p90: 4s
      recent:
      - 4
      - 2
      - 2
      role: ControlPlane
      samples: 3
    - measuredAt: "2027-01-10T09:58:38Z"
      p90: 1s
      recent:
      - 1
      role: Workers
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - 942167af99810483
    - 2f7d64f711b90080
    - b63769bc45f4431b
    joinedUpTo: "2027-01-10T09:57:06Z"
    kubelets: v1.33.9
    machines: 4
    observedTime: "2027-01-10T09:58:48Z"
    path: k8sd/shop/soaking-canary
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
      kubeletSource:
        object: DevMachineTemplate/soaking-canary-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: soaking-canary-a
      name: soaking-canary-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    template: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: soaking-rest
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-soaking-rest-615640de78
    namespace: fleet
    resourceVersion: "2867"
    uid: 94c3e47d-2e38-46e8-a6fa-4be31bc1b0d0
  spec:
    cluster:
      name: soaking-rest
      namespace: shop
      uid: b907f15d-2f3c-4f63-9d99-904b7416f396
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/soaking-rest-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: soaking-rest-cp
      name: soaking-rest-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - a993e8f9713f7438
    - af6d67ce22f356bb
    - d51aa9e0fca83c01
    joinedUpTo: "2027-01-10T09:57:06Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-10T09:57:30Z"
    path: k8sd/shop/soaking-rest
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
      kubeletSource:
        object: DevMachineTemplate/soaking-rest-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: soaking-rest-a
      name: soaking-rest-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: minor-1-33-stopped-bab03-4e47241ba4-1a37413aa3
    creationTimestamp: "2027-01-10T09:57:27Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: stopped
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-stopped-4e47241ba4
    namespace: fleet
    resourceVersion: "5106"
    uid: fd221cd3-ac1a-436c-81d8-04bd931e09aa
  spec:
    cluster:
      name: stopped
      namespace: shop
      uid: 11d790db-a0a9-4024-a4f9-6c8a38ac826f
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/minor-1-33-stopped-bab03 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
    controlPlane:
      byArchitecture:
      - count: 3
        name: amd64
      byKubelet:
      - count: 3
        name: v1.32.3
      byRelease:
      - count: 3
        name: unknown
      kind: CK8sControlPlane
      kubeletSource:
        object: DevMachineTemplate/stopped-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: stopped-cp
      name: stopped-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.32-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.32.3
    fingerprints:
    - 16f1ec486f46bb54
    - 600af279a628b049
    - e3624334079c56d1
    - 39bafae1721f71af
    joinedUpTo: "2027-01-10T09:57:05Z"
    kubelets: v1.32.3
    machines: 4
    minorUpgrade:
      policy: minor-1-33-stopped
      since: "2027-01-10T09:59:37Z"
      version: v1.33.9
    observedTime: "2027-01-10T09:59:37Z"
    path: k8sd/shop/stopped
    pools:
    - byArchitecture:
      - count: 1
        name: amd64
      byKubelet:
      - count: 1
        name: v1.32.3
      byRelease:
      - count: 1
        name: unknown
      kind: MachineDeployment
      kubeletSource:
        object: DevMachineTemplate/stopped-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: stopped-a
      name: stopped-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.32.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: waits-continued-18398-99f0838a56-575e730493
    creationTimestamp: "2027-01-10T09:57:27Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: waits-continued
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-continued-99f0838a56
    namespace: fleet
    resourceVersion: "5358"
    uid: e0a1950b-be58-47e7-a103-f82c4ae26c3f
  spec:
    cluster:
      name: waits-continued
      namespace: shop
      uid: 324231b2-7b77-45ed-9b91-446afe530e7e
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waits-continued-18398 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/waits-continued-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: waits-continued-cp
      name: waits-continued-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    durations:
    - measuredAt: "2027-01-10T09:58:23Z"
      p90: 15s
      recent:
      - 15
      role: ControlPlane
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - 2deafe90f04d6304
    - 05b03fffc55f762e
    - fb02e37ec5d043db
    joinedUpTo: "2027-01-10T09:56:59Z"
    kubelets: v1.33.4 (3), v1.33.9 (1)
    machines: 4
    observedTime: "2027-01-10T10:00:02Z"
    path: k8sd/shop/waits-continued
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
      kubeletSource:
        object: DevMachineTemplate/waits-continued-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: waits-continued-a
      name: waits-continued-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    template: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:29Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: waits-deferred
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-deferred-32e84f54f4
    namespace: fleet
    resourceVersion: "2887"
    uid: c5bac8fc-90c3-4123-9a8f-def409d4b608
  spec:
    cluster:
      name: waits-deferred
      namespace: shop
      uid: cb40e18e-6039-45de-aadb-c94b60d0d158
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/waits-deferred-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: waits-deferred-cp
      name: waits-deferred-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 2f0e8d2d4d570e71
    - 09838605040e2e69
    - 6579ee98fddf8205
    hold: stocktaking
    joinedUpTo: "2027-01-10T09:57:10Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-10T09:57:30Z"
    path: k8sd/shop/waits-deferred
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
      kubeletSource:
        object: DevMachineTemplate/waits-deferred-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: waits-deferred-a
      name: waits-deferred-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: waits-failed
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-failed-7e4c8fcbf4
    namespace: fleet
    resourceVersion: "3761"
    uid: 4b1f539b-73c3-40f1-b1e8-eb36a0cc155d
  spec:
    cluster:
      name: waits-failed
      namespace: shop
      uid: 521c2388-47b4-40ab-af2d-2d193d51fbea
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/waits-failed-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: waits-failed-cp
      name: waits-failed-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 79ad9d182eaf8774
    - e257c75ca38088d3
    - e43bc8dc660b9ec7
    joinedUpTo: "2027-01-10T09:57:06Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-10T09:58:06Z"
    path: k8sd/shop/waits-failed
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
      kubeletSource:
        object: DevMachineTemplate/waits-failed-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: waits-failed-a
      name: waits-failed-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:29Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: waits-finished
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
      policy: waits-finished
    name: k8sd-waits-finished-47b9bfa3f5
    namespace: fleet
    resourceVersion: "4825"
    uid: 66dcb5d4-1e20-40dd-bb18-a44490fbca7b
  spec:
    cluster:
      name: waits-finished
      namespace: shop
      uid: c8fa44c4-a89f-40a5-a9f4-dce72df8ff4c
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:31Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/waits-finished-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: waits-finished-cp
      name: waits-finished-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    durations:
    - measuredAt: "2027-01-10T09:58:54Z"
      p90: 8s
      recent:
      - 8
      - 3
      - 1
      role: ControlPlane
      samples: 3
    fingerprints:
    - 16f1ec486f46bb54
    - 0921b72c7284ec06
    - a24fc0a10b6c2f2a
    - 8cb7a24a5c8ca8e5
    joinedUpTo: "2027-01-10T09:57:07Z"
    kubelets: v1.33.9
    machines: 4
    observedTime: "2027-01-10T09:59:15Z"
    path: k8sd/shop/waits-finished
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
      kubeletSource:
        object: DevMachineTemplate/waits-finished-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: waits-finished-a
      name: waits-finished-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    template: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: waits-moved-56372-26d08e0866-a0d2d3f939
    creationTimestamp: "2027-01-10T09:57:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: waits-moved
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-moved-26d08e0866
    namespace: fleet
    resourceVersion: "5352"
    uid: 160dd03b-098e-4df9-8bdf-96a89b350bc0
  spec:
    cluster:
      name: waits-moved
      namespace: shop
      uid: da1b785c-c2ee-49de-a311-a929e4644797
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waits-moved-56372 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/waits-moved-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: waits-moved-cp
      name: waits-moved-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    durations:
    - measuredAt: "2027-01-10T09:58:19Z"
      p90: 12s
      recent:
      - 12
      role: ControlPlane
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - b12ac42f6ada8426
    - 79e3a2cf09a67d93
    - 7f00bb230e72e08d
    joinedUpTo: "2027-01-10T09:56:58Z"
    kubelets: v1.33.4 (3), v1.33.9 (1)
    machines: 4
    observedTime: "2027-01-10T10:00:01Z"
    path: k8sd/shop/waits-moved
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
      kubeletSource:
        object: DevMachineTemplate/waits-moved-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: waits-moved-a
      name: waits-moved-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    template: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: approved
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
    name: provider-approved-9be531fa85
    namespace: fleet
    resourceVersion: "2869"
    uid: 0db1b2ae-f0bf-4246-85d7-67a695bb4795
  spec:
    cluster:
      name: approved
      namespace: shop
      uid: b5425a71-2074-4561-846b-c9e8d2799433
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/approved-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: approved-cp
      name: approved-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - b49cda9a26f284f4
    - 530e3337bf7de087
    - 481870979c43868e
    joinedUpTo: "2027-01-10T09:56:48Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-10T09:57:30Z"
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
      kubeletSource:
        object: DevMachineTemplate/approved-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: approved-a
      name: approved-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: committed-cc61e-f27934d14f-f90c01c621
    creationTimestamp: "2027-01-10T09:57:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: committed
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: committed
    name: provider-committed-f27934d14f
    namespace: fleet
    resourceVersion: "4046"
    uid: ca13b496-2825-4712-a1f9-c826aa17c892
  spec:
    cluster:
      name: committed
      namespace: shop
      uid: 45d474f6-8ca0-4097-8e26-4298386abe2e
    managementCluster: provider
  status:
    claimedBy: rollout fleet/committed-cc61e of hub eu
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:31Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/committed-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: committed-cp
      name: committed-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - b999816f1ea4d712
    - 325eee542896cbdb
    - 796c97748aa3370e
    joinedUpTo: "2027-01-10T09:56:55Z"
    kubelets: v1.33.4
    machines: 4
    minorUpgrade:
      policy: committed
      since: "2027-01-10T09:58:13Z"
      version: v1.34.3
    observedTime: "2027-01-10T09:58:14Z"
    path: provider/shop/committed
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
      kubeletSource:
        object: DevMachineTemplate/committed-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: committed-a
      name: committed-a
      ready: 1
      replicas: 1
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 1
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: waves-d1c43-d4170584bc-9529912ecb
    creationTimestamp: "2027-01-10T09:57:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
    name: provider-first-d4170584bc
    namespace: fleet
    resourceVersion: "5165"
    uid: 1bade996-4d74-48cc-ad3c-0d8dcd6321e0
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 5c2077a0-ece1-462e-86cf-97fa0de7c973
    managementCluster: provider
  status:
    claimedBy: rollout fleet/waves-d1c43 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:31Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/first-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: first-cp
      name: first-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    durations:
    - measuredAt: "2027-01-10T09:57:54Z"
      p90: 8s
      recent:
      - 8
      role: ControlPlane
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - 67b2a5d28039dbac
    - 9ff85f293c123977
    - 4d12f29eb34abca2
    joinedUpTo: "2027-01-10T09:56:47Z"
    kubelets: v1.33.4 (3), v1.33.9 (1)
    machines: 4
    observedTime: "2027-01-10T09:59:42Z"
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
      kubeletSource:
        object: DevMachineTemplate/first-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: first-a
      name: first-a
      ready: 1
      replicas: 1
      snap:
        hold: Unknown
        revisions:
        - architecture: amd64
          machines: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    template: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: kubeadm
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: unknown
      fleet.windlass.dev/management-cluster: provider
      name: idle
    name: provider-idle-80c5f1aedf
    namespace: fleet
    resourceVersion: "2898"
    uid: c7f874fc-f1eb-45f8-a2f0-f9c2a65c3bd0
  spec:
    cluster:
      name: idle
      namespace: shop
      uid: 21b0eff0-fa0a-45b3-bab0-148af56f1641
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:31Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kind: KubeadmControlPlane
      kubeletSource:
        type: Unknown
      name: idle-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 965b806216edf6bf
    - 8acfbc892593c5cf
    - 35088305d73eea07
    joinedUpTo: "2026-01-01T00:00:00Z"
    kubelets: v1.33.4
    machines: 4
    notInPlace: machines of a KubeadmControlPlane cannot be upgraded in place, only
      replaced by Cluster API (target.clusterAPI)
    observedTime: "2027-01-10T09:57:31Z"
    path: provider/shop/idle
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
      kubeletSource:
        object: DevMachineTemplate/idle-a-image-june
        templateKind: DevMachineTemplate
        type: Lookup
      machineTemplate: idle-a-image-june
      name: idle-a
      ready: 1
      replicas: 1
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    variables:
    - name: image
      value: image-june
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: imaged-97d8a-867b9040ae-a00bcd1ec1
    creationTimestamp: "2027-01-10T09:57:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: imaged
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: imaged
    name: provider-imaged-867b9040ae
    namespace: fleet
    resourceVersion: "3902"
    uid: 4804134b-8d86-4485-8ea5-df36574594b2
  spec:
    cluster:
      name: imaged
      namespace: shop
      uid: ff1c2b91-fc35-4f59-b75b-d74366a99ba4
    managementCluster: provider
  status:
    claimedBy: rollout fleet/imaged-97d8a of hub eu
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/imaged-cp-image-june
        templateKind: DevMachineTemplate
        type: Download
      machineTemplate: imaged-cp-image-june
      name: imaged-cp
      outdated: 3
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - b1f8e850bc326a27
    - 80cfdd1551ba53d3
    - 4bc91cd55c495baf
    joinedUpTo: "2026-01-01T00:00:00Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-10T09:58:08Z"
    path: provider/shop/imaged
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
      kubeletSource:
        object: DevMachineTemplate/imaged-a-image-june
        templateKind: DevMachineTemplate
        type: Download
      machineTemplate: imaged-a-image-june
      name: imaged-a
      outdated: 1
      ready: 1
      replicas: 1
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 1
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    previousValues:
    - image=image-june
    variables:
    - name: image
      value: image-july
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:29Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: proposed
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: proposed
    name: provider-proposed-ca67d00a45
    namespace: fleet
    resourceVersion: "3693"
    uid: ca0a529f-d0f5-424b-a39e-fae5036fd48d
  spec:
    cluster:
      name: proposed
      namespace: shop
      uid: 07bccbb0-73f8-4db1-a3ec-1e29218ff7a9
    managementCluster: provider
  status:
    claimedBy: rollout fleet/proposed-5526e of hub eu
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:31Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/proposed-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: proposed-cp
      name: proposed-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - fb66c6c9846efa44
    - 34a7a514473e1861
    - 59783cb7b53332dc
    joinedUpTo: "2027-01-10T09:57:04Z"
    kubelets: v1.33.4
    machines: 4
    minorUpgrade:
      policy: proposed
      since: "2027-01-10T09:58:02Z"
      version: v1.34.3
    observedTime: "2027-01-10T09:58:03Z"
    path: provider/shop/proposed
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
      kubeletSource:
        object: DevMachineTemplate/proposed-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: proposed-a
      name: proposed-a
      ready: 1
      replicas: 1
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 1
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: queued
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: queued
    name: provider-queued-385933fb32
    namespace: fleet
    resourceVersion: "2859"
    uid: b0bb8195-a836-42de-a5cd-93eda724a737
  spec:
    cluster:
      name: queued
      namespace: shop
      uid: b5d590ed-e1c3-4324-9d09-304cc147f839
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/queued-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: queued-cp
      name: queued-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 6a063f5611213a31
    - 121ec960f06975bc
    - 72a51f403f8954ea
    joinedUpTo: "2027-01-10T09:56:55Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-10T09:57:29Z"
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
      kubeletSource:
        object: DevMachineTemplate/queued-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: queued-a
      name: queued-a
      ready: 1
      replicas: 1
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 1
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: replaced-43188-e988b073ee-fee256514a
    creationTimestamp: "2027-01-10T09:57:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: replaced
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: replaced
    name: provider-replaced-e988b073ee
    namespace: fleet
    resourceVersion: "3711"
    uid: 457c75d5-5765-4e4a-868c-f1d78738c5e0
  spec:
    cluster:
      name: replaced
      namespace: shop
      uid: 46cbd2c3-6391-458d-a5f8-3423f7a0d90e
    managementCluster: provider
  status:
    changing: true
    claimedBy: rollout fleet/replaced-43188 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:29Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/replaced-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: replaced-cp
      name: replaced-cp
      outdated: 2
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.34-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.34.3
    fingerprints:
    - 16f1ec486f46bb54
    - 4e3a7092e8ab91ec
    - 3bdbca626394db9d
    - 93cf1aaf4f67e949
    joinedUpTo: "2027-01-10T09:57:58Z"
    kubelets: v1.33.4 (3), v1.34.3 (1)
    machines: 4
    minorUpgrade:
      policy: replaced
      since: "2027-01-10T09:57:51Z"
      version: v1.34.3
    observedTime: "2027-01-10T09:57:59Z"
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
      kubeletSource:
        object: DevMachineTemplate/replaced-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: replaced-a
      name: replaced-a
      ready: 1
      replicas: 1
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 1
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    template: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: ""
    creationTimestamp: "2027-01-10T09:57:29Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: rolled-back
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: rolled-back
    name: provider-rolled-back-5292a86abc
    namespace: fleet
    resourceVersion: "5755"
    uid: 6774d2b1-5279-430f-a8cf-42ea1f43ef52
  spec:
    cluster:
      name: rolled-back
      namespace: shop
      uid: e9d6b1a4-df0e-494c-b62d-4a354eec7908
    managementCluster: provider
  status:
    claimedBy: rollout fleet/rolled-back-2b012 of hub eu
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-10T10:00:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T10:00:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:31Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/rolled-back-cp-image-july
        templateKind: DevMachineTemplate
        type: Download
      machineTemplate: rolled-back-cp-image-july
      name: rolled-back-cp
      outdated: 3
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - de6095226564ab95
    - 171157b17253b9d2
    - 8138ff0d620d8674
    joinedUpTo: "2027-01-10T10:00:30Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-10T10:00:49Z"
    path: provider/shop/rolled-back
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
      kubeletSource:
        object: DevMachineTemplate/rolled-back-a-image-july
        templateKind: DevMachineTemplate
        type: Download
      machineTemplate: rolled-back-a-image-july
      name: rolled-back-a
      outdated: 1
      ready: 1
      replicas: 1
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 1
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    previousValues:
    - image=image-july
    variables:
    - name: image
      value: image-june
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: ""
    creationTimestamp: "2027-01-10T09:57:27Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: waits-broken
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-broken
    name: provider-waits-broken-f79b86abaf
    namespace: fleet
    resourceVersion: "5006"
    uid: ae5f2c83-fdf1-4bd8-88c4-5fd3af47ef5a
  spec:
    cluster:
      name: waits-broken
      namespace: shop
      uid: fa5bbf0a-d9d6-414a-a8e0-578553775622
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:18Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:59:18Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/waits-broken-cp-image-july
        templateKind: DevMachineTemplate
        type: Download
      machineTemplate: waits-broken-cp-image-july
      name: waits-broken-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 694869b4d0a3d0f1
    - 0bb764dfdeb03ded
    - 2cd609a4ff745fea
    joinedUpTo: "2027-01-10T09:59:17Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-10T09:59:35Z"
    path: provider/shop/waits-broken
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
      kubeletSource:
        object: DevMachineTemplate/waits-broken-a-image-july
        templateKind: DevMachineTemplate
        type: Download
      machineTemplate: waits-broken-a-image-july
      name: waits-broken-a
      ready: 1
      replicas: 1
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 1
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    variables:
    - name: image
      value: image-july
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: waits-halted-1012a-e6dc8693da-3a6f800b61
    creationTimestamp: "2027-01-10T09:57:27Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: waits-halted
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-halted
    name: provider-waits-halted-e6dc8693da
    namespace: fleet
    resourceVersion: "4209"
    uid: 5759f4fd-4124-463d-a8bf-23da340176b9
  spec:
    cluster:
      name: waits-halted
      namespace: shop
      uid: 9dd1d6bd-5495-471c-8b9d-1ec21f3d79c5
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:27Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/waits-halted-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: waits-halted-cp
      name: waits-halted-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - a6f8712069687e37
    - 30b8191be80fbeb9
    - 452a25fa6ffae5cc
    joinedUpTo: "2027-01-10T09:57:03Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-10T09:58:32Z"
    path: provider/shop/waits-halted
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
      kubeletSource:
        object: DevMachineTemplate/waits-halted-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: waits-halted-a
      name: waits-halted-a
      ready: 1
      replicas: 1
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 1
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: waits-incident-81d4c-3f98e81023-bba43138e7
    creationTimestamp: "2027-01-10T09:57:27Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: waits-incident
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-incident
    name: provider-waits-incident-3f98e81023
    namespace: fleet
    resourceVersion: "4636"
    uid: 8341c4e6-8b60-4338-b837-937b6f05be81
  spec:
    cluster:
      name: waits-incident
      namespace: shop
      uid: 1cc478ce-e395-4259-a0a8-47c748e1210e
    managementCluster: provider
  status:
    changing: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:58:45Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/waits-incident-cp
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: waits-incident-cp
      name: waits-incident-cp
      outdated: 2
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.34-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.34.3
    failedArtifacts:
    - brokeAt: "2027-01-10T09:58:58Z"
      name: v1.34.3
    fingerprints:
    - 16f1ec486f46bb54
    - 97ba73ade2fb7100
    - ab50708a10ad04a1
    - 07593628a44faefb
    joinedUpTo: "2027-01-10T09:58:44Z"
    kubelets: v1.33.4
    machines: 4
    minorUpgrade:
      policy: waits-incident
      since: "2027-01-10T09:58:41Z"
      version: v1.34.3
    observedTime: "2027-01-10T09:58:59Z"
    path: provider/shop/waits-incident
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
      kubeletSource:
        object: DevMachineTemplate/waits-incident-a
        templateKind: DevMachineTemplate
        templateUnread: true
        type: Download
      machineTemplate: waits-incident-a
      name: waits-incident-a
      ready: 1
      replicas: 1
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 1
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    template: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: waits-slow-staging
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-slow-staging
    name: provider-waits-slow-staging-9bbe7fa407
    namespace: fleet
    resourceVersion: "2885"
    uid: d1a4d762-b29a-4045-8f86-09f1ec54d5d3
  spec:
    cluster:
      name: waits-slow-staging
      namespace: shop
      uid: 6a6c2c1c-0892-49e1-af11-33d5f05cfb69
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/waits-slow-staging-cp-image-june
        templateKind: DevMachineTemplate
        type: Download
      machineTemplate: waits-slow-staging-cp-image-june
      name: waits-slow-staging-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 6054f5e17faa7167
    - 1e99d638c680ab25
    - 2fc916a0abb82d65
    joinedUpTo: "2026-01-01T00:00:00Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-10T09:57:30Z"
    path: provider/shop/waits-slow-staging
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
      kubeletSource:
        object: DevMachineTemplate/waits-slow-staging-a-image-june
        templateKind: DevMachineTemplate
        type: Download
      machineTemplate: waits-slow-staging-a-image-june
      name: waits-slow-staging-a
      ready: 1
      replicas: 1
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 1
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    variables:
    - name: image
      value: image-june
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:30Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: waits-staging
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-staging
    name: provider-waits-staging-317c3546a9
    namespace: fleet
    resourceVersion: "2897"
    uid: 3b8a276b-a30d-4b5f-9eda-8eefdd0f807e
  spec:
    cluster:
      name: waits-staging
      namespace: shop
      uid: fc9a315b-80f0-435b-9478-4be6106118f0
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-10T09:57:30Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
    - lastTransitionTime: "2027-01-10T09:57:31Z"
      message: ""
      reason: Reachable
      status: "True"
      type: APIReached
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
      kubeletSource:
        object: DevMachineTemplate/waits-staging-cp-image-june
        templateKind: DevMachineTemplate
        type: Download
      machineTemplate: waits-staging-cp-image-june
      name: waits-staging-cp
      ready: 3
      replicas: 3
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 3
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - e1e999a627bdc251
    - b0cacf6cbcd47439
    - 5d51a30b3f72d788
    joinedUpTo: "2026-01-01T00:00:00Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-10T09:57:31Z"
    path: provider/shop/waits-staging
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
      kubeletSource:
        object: DevMachineTemplate/waits-staging-a-image-june
        templateKind: DevMachineTemplate
        type: Download
      machineTemplate: waits-staging-a-image-june
      name: waits-staging-a
      ready: 1
      replicas: 1
      snap:
        hold: NotHeld
        installs: channel=1.33-classic/stable
        revisions:
        - architecture: amd64
          machines: 1
        source: Version
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      uncheckedBootstrap: CK8sConfigTemplate
      version: v1.33.4
    variables:
    - name: image
      value: image-june
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: MaintenanceCalendar
  metadata:
    creationTimestamp: "2027-01-10T09:57:22Z"
    generation: 1
    name: always
    namespace: fleet
    resourceVersion: "2761"
    uid: b415a7da-9465-474b-8e3d-c6ef4a02bd61
  spec:
    windows:
    - duration: 25h
      schedule: 0 0 * * *
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:22Z"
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
    creationTimestamp: "2027-01-10T09:57:33Z"
    generation: 1
    name: canceled
    namespace: fleet
    resourceVersion: "3161"
    uid: 500e9f1c-5665-4524-9929-07f25a6e7d95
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
    clusterNames:
      matched:
      - k8sd/shop/canceled
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:40Z"
      message: 'Rollout canceled-5a5a4 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:34Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:33Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: canceled-5a5a4
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:33Z"
    generation: 1
    name: committed
    namespace: fleet
    resourceVersion: "3282"
    uid: 455b89be-2dbb-4536-b200-f7b64b68adec
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - provider/shop/committed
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
    clusterNames:
      matched:
      - provider/shop/committed
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:44Z"
      message: 'Rollout committed-cc61e is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:33Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:33Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: committed-cc61e
    selected: 1
    target: clusterAPI=v1.34.3
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:39Z"
    generation: 1
    name: defaulted
    namespace: fleet
    resourceVersion: "5490"
    uid: 961920d7-71e7-4737-b083-3721cf00a104
  spec:
    calendars:
    - always
    canaries:
      approval:
        count: 1
      names:
      - k8sd/shop/defaulted-canary
    change:
      requestedBy: windlass-test
    clusters:
      names:
      - k8sd/shop/defaulted-canary
      - k8sd/shop/defaulted-rest
    target:
      channel: ${minor}-classic/stable
      follow:
        catalog: defaulted
        maxVersions:
        - v1.33.9
  status:
    artifacts:
    - cluster: k8sd/shop/defaulted-canary
      evidence: Untested
      name: v1.33.9
      number: 1
      target: af78422abec9adf6c39ef64eb3c55604
      version: v1.33.9
    behind:
      count: 0
    canaries: 1
    clusterNames:
      matched:
      - k8sd/shop/defaulted-canary
      - k8sd/shop/defaulted-rest
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:40Z"
      message: 2 clusters in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:40Z"
      message: a release is missing in 2 clusters
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    lag:
      groups:
      - clusters: M6qU-H40,zN2ZCNHd
        has: v1.33.4
        since: "2027-01-10T09:57:39Z"
        wants: v1.33.9
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:39Z"
    oldestVersion: v1.33.4
    outdated: 2
    rollout: defaulted-9a469
    selected: 2
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: defaulted-9a469
      version: v1.33.9
    target: follow=defaulted
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:32Z"
    generation: 1
    name: ended
    namespace: fleet
    resourceVersion: "4765"
    uid: 5c6cb9bc-9b32-46f8-a043-4192f29adc87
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
    artifacts:
    - cluster: k8sd/shop/ended
      evidence: Passed
      name: v1.33.9
      number: 1
      target: af78422abec9adf6c39ef64eb3c55604
      version: v1.33.9
    behind:
      count: 0
    clusterNames:
      matched:
      - k8sd/shop/ended
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: 'Rollout ended-a4f4c is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:06Z"
      message: every selected cluster runs its release
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: UpToDate
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:32Z"
    oldestVersion: v1.33.9
    outdated: 0
    rollout: ended-a4f4c
    selected: 1
    target: channel=1.33-classic/stable
    verified:
    - at: "2027-01-10T09:59:06Z"
      version: v1.33.9
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:33Z"
    generation: 1
    name: imaged
    namespace: fleet
    resourceVersion: "3562"
    uid: a7ee6cc8-acdb-4d19-ac57-4c8bd39f0c61
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - provider/shop/imaged
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      follow:
        catalog: images
    waves:
    - name: rest
      rest: true
  status:
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/imaged
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:35Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:35Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    lag:
      groups:
      - clusters: W8OJEg1O
        has: v1.33.4
        since: "2027-01-10T09:57:33Z"
        wants: v1.33.4 with image=image-july
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:34Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: imaged-97d8a
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: imaged-97d8a
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:37Z"
    generation: 1
    name: kept
    namespace: fleet
    resourceVersion: "3092"
    uid: b0cedc61-c78d-4c87-9462-cb64afe15f7d
  spec:
    announce: true
    anyTime: true
    canaries:
      names:
      - k8sd/shop/kept-canary
    clusters:
      names:
      - k8sd/shop/kept-canary
      - k8sd/shop/kept-rest
    recovery: Automatic
    target:
      channel: ${minor}-classic/stable
      follow:
        catalog: two-minors
        minAge: 2s
    upgrade:
      noDrain: true
    waves:
    - name: rest
      rest: true
  status:
    behind:
      count: 0
    canaries: 1
    clusterNames:
      matched:
      - k8sd/shop/kept-canary
      - k8sd/shop/kept-rest
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:38Z"
      message: 2 clusters in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:38Z"
      message: every selected cluster runs its release
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: UpToDate
    lag: {}
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:38Z"
    oldestVersion: v1.32.3
    outdated: 0
    selected: 2
    steps:
    - message: no cluster needs v1.32.3
      minor: v1.32
      reason: NoNewerVersion
    target: follow=two-minors
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:59:35Z"
    generation: 1
    name: minor-1-33-kept
    namespace: fleet
    resourceVersion: "5645"
    uid: 04f46551-1b7e-44a6-8cc8-19ab654b1e55
  spec:
    announce: true
    canaries:
      names:
      - k8sd/shop/kept-canary
      soakDuration: 24h
    change:
      requestedBy: windlass-test
    patchedBy:
    - kept
    target:
      channel: ${minor}-classic/stable
      follow:
        catalog: two-minors
        minAge: 2s
        upTo: v1.33
      minorUpgrade: Allow
    upgrade:
      noDrain: true
    waves:
    - approval:
        count: 1
      name: kept-rest
      names:
      - k8sd/shop/kept-rest
    - approval:
        count: 1
      name: new
      rest: true
  status:
    artifacts:
    - cluster: k8sd/shop/kept-canary
      evidence: Untested
      name: v1.33.9
      number: 1
      target: af78422abec9adf6c39ef64eb3c55604
      version: v1.33.9
    behind:
      count: 0
    canaries: 1
    clusterNames:
      matched:
      - k8sd/shop/kept-canary
      - k8sd/shop/kept-rest
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:35Z"
      message: 2 clusters in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:35Z"
      message: a release is missing in 2 clusters
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    lag: {}
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:59:35Z"
    oldestVersion: v1.32.3
    outdated: 2
    rollout: minor-1-33-kept-88818
    selected: 2
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: minor-1-33-kept-88818
      version: v1.33.9
    target: follow=two-minors
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:59:35Z"
    generation: 1
    name: minor-1-33-stopped
    namespace: fleet
    resourceVersion: "5646"
    uid: ab481220-778c-42a5-849a-fa385bbd9bd3
  spec:
    canaries:
      names:
      - k8sd/shop/stopped
      soakDuration: 24h
    change:
      requestedBy: windlass-test
    patchedBy:
    - stopped
    target:
      channel: ${minor}-classic/stable
      follow:
        catalog: two-minors
        minAge: 2s
        upTo: v1.33
      minorUpgrade: Allow
    upgrade:
      noDrain: true
    waves:
    - approval:
        count: 1
      name: new
      rest: true
  status:
    artifacts:
    - cluster: k8sd/shop/stopped
      evidence: Untested
      name: v1.33.9
      number: 1
      target: af78422abec9adf6c39ef64eb3c55604
      version: v1.33.9
    behind:
      count: 0
    canaries: 1
    clusterNames:
      matched:
      - k8sd/shop/stopped
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:35Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:35Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    lag: {}
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:59:35Z"
    oldestVersion: v1.32.3
    outdated: 1
    rollout: minor-1-33-stopped-bab03
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: minor-1-33-stopped-bab03
      version: v1.33.9
    target: follow=two-minors
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:36Z"
    generation: 1
    name: proposed
    namespace: fleet
    resourceVersion: "3581"
    uid: 4e2ea2a3-3869-4018-ba88-6e78d87a2d18
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - provider/shop/proposed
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
    clusterNames:
      matched:
      - provider/shop/proposed
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:58Z"
      message: 'Rollout proposed-5526e is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:37Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: proposed-5526e
    selected: 1
    target: clusterAPI=v1.34.3
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:33Z"
    generation: 1
    name: rejected
    namespace: fleet
    resourceVersion: "4867"
    uid: 3576652f-e21e-46cf-a493-2930dea9b026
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
    actionRequired:
      message: 'rollout fleet/rejected-1c596 waits: objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      since: "2027-01-10T09:57:57Z"
      steps:
      - advice: 'Ask the user who rejected the wave to review it:'
        command: windlass approve rejected-1c596 rest --dry-run=server -n fleet --reason="…"
      - advice: 'Then the user who rejected it must approve it:'
        command: windlass approve rejected-1c596 rest --digest=1cd413d852e3 -n fleet
          --reason="…"
      - advice: 'Or cancel the rollout:'
        command: windlass cancel rejected-1c596 -n fleet --reason="…"
    behind:
      count: 0
    clusterNames:
      matched:
      - beside/shop/rejected
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:41Z"
      message: 'Rollout rejected-1c596 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:34Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:33Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: rejected-1c596
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:33Z"
    generation: 1
    name: replaced
    namespace: fleet
    resourceVersion: "4514"
    uid: c6e85786-ed3e-4bd7-8e59-e14a776ced2f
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
    artifacts:
    - cluster: provider/shop/replaced
      evidence: Untested
      lookup: DevMachineTemplate
      name: v1.34.3
      number: 1
      target: a16345dff1fe79f58e308509a9a2572a
      version: v1.34.3
    behind:
      count: 0
    canaries: 1
    clusterNames:
      matched:
      - provider/shop/queued
      - provider/shop/replaced
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:41Z"
      message: 'Rollout replaced-43188 is planned: 2 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:33Z"
      message: a release is missing in 2 clusters
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:33Z"
    oldestVersion: v1.33.4
    outdated: 2
    rollout: replaced-43188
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
    creationTimestamp: "2027-01-10T09:57:38Z"
    generation: 1
    name: rolled-back
    namespace: fleet
    resourceVersion: "5731"
    uid: 47942a0f-cb21-49af-a909-8709e478f84e
  spec:
    anyTime: true
    canaries:
      names:
      - provider/shop/rolled-back
    checkWorkloads: false
    checks:
    - at: BeforeCluster
      name: rolled-back
    - at: AfterCluster
      name: rolled-back
    clusters:
      names:
      - provider/shop/rolled-back
    recovery: Manual
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      follow:
        catalog: rolled-back
    waves:
    - name: rest
      rest: true
  status:
    artifacts:
    - cluster: provider/shop/rolled-back
      evidence: Failed
      lookup: DevMachineTemplate
      name: v1.33.4 with image=image-july
      number: 1
      target: 4a25e7c71e687707c98633298b45037c
      version: v1.33.4
    behind:
      count: 0
    canaries: 1
    clusterNames:
      matched:
      - provider/shop/rolled-back
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:40Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:40Z"
      message: 'Rollout rolled-back-eb4dc is halted: the canary has failed; a release
        is missing in 1 cluster'
      observedGeneration: 1
      reason: Halted
      status: "False"
      type: UpToDate
    incidents:
    - artifact: v1.33.4 with image=image-july
      brokeAt: "2027-01-10T10:00:47Z"
      cause: Final
      cluster: provider/shop/rolled-back
      dueAt: "2027-01-10T10:00:47Z"
      message: 'its upgrade has failed: after the upgrade: check rolled-back failed:
        Cluster shop/rolled-back does not satisfy the expression'
      number: 1
      observedAt: "2027-01-10T10:00:47Z"
      rollback: rolled-back-2b012
      since: "2027-01-10T10:00:48Z"
      state: Failed
      suspensions: 1
      upgrade: rolled-back-eb4dc-5292a86abc
      witness: true
    lag:
      groups:
      - clusters: -U54lJiI
        has: v1.33.4
        since: "2027-01-10T09:57:38Z"
        wants: v1.33.4 with image=image-july
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:39Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: rolled-back-eb4dc
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Halted
      rollout: rolled-back-eb4dc
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    suspensions:
    - artifact: v1.33.4 with image=image-july
      cluster: provider/shop/rolled-back
      message: 'its upgrade has failed: after the upgrade: check rolled-back failed:
        Cluster shop/rolled-back does not satisfy the expression'
      since: "2027-01-10T10:00:48Z"
      state: Failed
    target: follow=rolled-back
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:38Z"
    generation: 1
    name: soaking
    namespace: fleet
    resourceVersion: "4768"
    uid: 25a0dc02-0e1f-4f7f-bece-3b54805d516f
  spec:
    calendars:
    - always
    canaries:
      names:
      - k8sd/shop/soaking-canary
      soakDuration: 24h
    change:
      requestedBy: windlass-test
    checkWorkloads: false
    clusters:
      names:
      - k8sd/shop/soaking-canary
      - k8sd/shop/soaking-rest
    recovery: Manual
    target:
      channel: ${minor}-classic/stable
      follow:
        catalog: soaking
    waves:
    - approval:
        count: 1
      name: rest
      rest: true
  status:
    artifacts:
    - cluster: k8sd/shop/soaking-canary
      evidence: Untested
      name: v1.33.9
      number: 1
      target: af78422abec9adf6c39ef64eb3c55604
      version: v1.33.9
    behind:
      count: 0
    canaries: 1
    clusterNames:
      matched:
      - k8sd/shop/soaking-canary
      - k8sd/shop/soaking-rest
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: 2 clusters in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    lag:
      groups:
      - clusters: PLPGaZnU
        has: v1.33.4
        since: "2027-01-10T09:57:38Z"
        wants: v1.33.9
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:38Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: soaking-11037
    selected: 2
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: soaking-11037
      version: v1.33.9
    target: follow=soaking
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:37Z"
    generation: 1
    name: stopped
    namespace: fleet
    resourceVersion: "5647"
    uid: b31a1044-4e5b-4663-8983-6fb75cfbb9a4
  spec:
    anyTime: true
    canaries:
      names:
      - k8sd/shop/stopped
    clusters:
      names:
      - k8sd/shop/stopped
    recovery: Automatic
    target:
      channel: ${minor}-classic/stable
      follow:
        catalog: two-minors
        minAge: 2s
    upgrade:
      noDrain: true
    waves:
    - name: rest
      rest: true
  status:
    behind:
      count: 0
    canaries: 1
    clusterNames:
      matched:
      - k8sd/shop/stopped
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:38Z"
      message: 1 cluster in 0 steps
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:38Z"
      message: every selected cluster runs its release
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: UpToDate
    lag: {}
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:38Z"
    oldestVersion: v1.32.3
    outdated: 0
    selected: 1
    target: follow=two-minors
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:35Z"
    generation: 1
    name: waits-blocked
    namespace: fleet
    resourceVersion: "5486"
    uid: 77c4b2f9-afeb-479e-8abd-431e231e26aa
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - provider/shop/idle
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      follow:
        catalog: waits-blocked
    waves:
    - name: rest
      rest: true
  status:
    actionRequired:
      message: 'rollout fleet/waits-blocked-c3b3d is halted: VersionCatalog waits-blocked
        blocks v1.33.7; 1 other cluster was not started'
      observedGeneration: 1
      reason: VersionBlocked
      since: "2027-01-10T09:58:28Z"
      steps:
      - advice: 'Cancel it, and the policy continues with the next release:'
        command: windlass cancel waits-blocked-c3b3d -n fleet --reason="…"
      - advice: 'Or unblock it:'
        command: windlass catalog unblock waits-blocked v1.33.7 -n fleet
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:58:28Z"
      message: 'Rollout waits-blocked-c3b3d is halted: the release is blocked; the
        catalog has no current release to compare with provider/shop/idle, which runs
        v1.33.4'
      observedGeneration: 1
      reason: Halted
      status: Unknown
      type: UpToDate
    - lastTransitionTime: "2027-01-10T10:00:17Z"
      message: 'rollout fleet/waits-blocked-c3b3d is halted: VersionCatalog waits-blocked
        blocks v1.33.7; 1 other cluster was not started'
      observedGeneration: 1
      reason: VersionBlocked
      status: "True"
      type: Stalled
    excluded:
    - blocked: true
      catalogUID: e0c1c208-52dd-43de-a93b-b00e9f9ce5c3
      version: v1.33.7
    lag: {}
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:35Z"
    oldestVersion: v1.33.4
    outdated: 0
    rollout: waits-blocked-c3b3d
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Halted
      rollout: waits-blocked-c3b3d
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-blocked
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:39Z"
    generation: 1
    name: waits-broken
    namespace: fleet
    resourceVersion: "4996"
    uid: 0105f552-a46b-4e67-bc15-268283992829
  spec:
    anyTime: true
    canaries:
      names:
      - provider/shop/waits-broken
    checkWorkloads: false
    checks:
    - at: BeforeCluster
      name: waits-broken
    - at: AfterCluster
      name: waits-broken
    clusters:
      names:
      - provider/shop/waits-broken
    recovery: Manual
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      follow:
        catalog: waits-broken
    waves:
    - name: rest
      rest: true
  status:
    artifacts:
    - cluster: provider/shop/waits-broken
      evidence: Failed
      lookup: DevMachineTemplate
      name: v1.33.4 with image=image-july
      number: 1
      target: 4a25e7c71e687707c98633298b45037c
      version: v1.33.4
    behind:
      count: 0
    canaries: 1
    clusterNames:
      matched:
      - provider/shop/waits-broken
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:40Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:40Z"
      message: 'Rollout waits-broken-40c05 is halted: the canary has failed; a release
        is missing in 1 cluster'
      observedGeneration: 1
      reason: Halted
      status: "False"
      type: UpToDate
    incidents:
    - artifact: v1.33.4 with image=image-july
      brokeAt: "2027-01-10T09:59:34Z"
      cause: Final
      cluster: provider/shop/waits-broken
      dueAt: "2027-01-10T09:59:34Z"
      message: 'its upgrade has failed: after the upgrade: check waits-broken failed:
        Cluster shop/waits-broken does not satisfy the expression'
      number: 1
      observedAt: "2027-01-10T09:59:34Z"
      since: "2027-01-10T09:59:34Z"
      state: Suspended
      suspensions: 1
      upgrade: waits-broken-40c05-f79b86abaf
      witness: true
    lag:
      groups:
      - clusters: FesvzBzK
        has: v1.33.4
        since: "2027-01-10T09:57:39Z"
        wants: v1.33.4 with image=image-july
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:39Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: waits-broken-40c05
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Halted
      rollout: waits-broken-40c05
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    suspensions:
    - artifact: v1.33.4 with image=image-july
      cluster: provider/shop/waits-broken
      message: 'its upgrade has failed: after the upgrade: check waits-broken failed:
        Cluster shop/waits-broken does not satisfy the expression'
      since: "2027-01-10T09:59:34Z"
      state: Suspended
    target: follow=waits-broken
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:35Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "4125"
    uid: 23ce46e5-976c-48b5-9cb3-4f6a29fafb3d
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - provider/shop/idle
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      follow:
        catalog: waits-cancelled
    waves:
    - name: rest
      rest: true
  status:
    artifacts:
    - cancelled: true
      evidence: Untested
      lookup: DevMachineTemplate
      name: v1.33.7 with image=image-july
      number: 1
      target: 90ae085bc5c33ce2313b462d090ea85d
      version: v1.33.7
    behind:
      clusters:
      - provider/shop/idle
      count: 1
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    lag:
      groups:
      - clusters: utgvWCAj
        has: v1.33.4
        since: "2027-01-10T09:57:34Z"
        wants: v1.33.7 with image=image-july
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:35Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: waits-cancelled-92a70
    selected: 1
    steps:
    - behind:
        clusters:
        - provider/shop/idle
        count: 1
      message: rollout waits-cancelled-92a70 was cancelled; windlass restart waits-cancelled-92a70
        -n fleet upgrades to v1.33.7 again
      minor: v1.33
      phase: Cancelled
      reason: StepCancelled
      rollout: waits-cancelled-92a70
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-cancelled
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    annotations:
      fleet.windlass.dev/accept-unverified: v1.33.9
    creationTimestamp: "2027-01-10T09:57:36Z"
    generation: 1
    name: waits-continued
    namespace: fleet
    resourceVersion: "4374"
    uid: 5c7de2fd-8b85-42fc-948e-b3ab1776a07d
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - k8sd/shop/waits-continued
    target:
      channel: ${minor}-classic/stable
      follow:
        catalog: waits-continued
        minAge: 72h
      onMoved: Continue
    waves:
    - name: rest
      rest: true
  status:
    behind:
      count: 0
    clusterNames:
      matched:
      - k8sd/shop/waits-continued
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:38Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:38Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    lag:
      groups:
      - clusters: R439cnih
        has: v1.33.4
        missed: 1
        since: "2027-01-10T09:57:36Z"
        wants: v1.33.10
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:37Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: waits-continued-18398
    selected: 1
    steps:
    - behind:
        count: 0
      message: v1.33.10 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.10
      notBefore: "2027-01-13T09:58:39Z"
      phase: Progressing
      reason: VersionTooNew
      rollout: waits-continued-18398
      version: v1.33.9
    target: follow=waits-continued
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:39Z"
    generation: 1
    name: waits-deferred
    namespace: fleet
    resourceVersion: "4790"
    uid: ef76710d-2f84-4c06-9660-c6a78084d04f
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - k8sd/shop/waits-deferred
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    behind:
      count: 0
    clusterNames:
      matched:
      - k8sd/shop/waits-deferred
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:59Z"
      message: 'Rollout waits-deferred-f7a5a is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:41Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    deferrals:
    - clusters: kbHIs81a
      has: v1.33.4
      since: "2027-01-10T09:58:10Z"
    episodes:
    - cluster: k8sd/shop/waits-deferred
      from: "2027-01-10T09:57:39Z"
      kind: Hold
      message: stocktaking
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:39Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: waits-deferred-f7a5a
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 2
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:37Z"
    generation: 1
    name: waits-expedited
    namespace: fleet
    resourceVersion: "5485"
    uid: 2b7a373d-2147-4361-b636-7c75f343b0f3
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - provider/shop/idle
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      follow:
        catalog: waits-expedited
        minAge: 72h
    waves:
    - name: rest
      rest: true
  status:
    actionRequired:
      message: 'rollout fleet/waits-expedited-d4dbd waits: provider/shop/idle: frozen
        by Freeze "waits-frozen" (operator: "the policies below wait; see test/released/waits.go")
        until further notice'
      observedGeneration: 1
      reason: Frozen
      since: "2027-01-10T09:59:00Z"
      steps:
      - advice: 'To continue, end that freeze:'
        command: windlass thaw waits-frozen -n fleet --reason="…"
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    expedited:
    - action: expedite-waits-expedited-h45kc
      by: windlass-test
      reason: CVE-2027-1234
      release: v1.33.7@image=926fe623f58a626d5932f9bb756067
      soakSeconds: 1800
      until: "2027-01-12T09:58:59Z"
    fixes:
    - at: "2027-01-10T09:58:59Z"
      release: v1.33.7@image=926fe623f58a626d5932f9bb756067
    lag:
      groups:
      - clusters: utgvWCAj
        has: v1.33.4
        since: "2027-01-10T09:57:37Z"
        wants: v1.33.7 with image=image-july
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:37Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: waits-expedited-d4dbd
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: waits-expedited-d4dbd
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-expedited
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:38Z"
    generation: 1
    name: waits-failed
    namespace: fleet
    resourceVersion: "4872"
    uid: 1a008504-2bf9-4008-9057-721596ee5570
  spec:
    anyTime: true
    canaries:
      names:
      - k8sd/shop/waits-failed
    checkWorkloads: false
    clusters:
      names:
      - k8sd/shop/waits-failed
    recovery: Manual
    target:
      channel: ${minor}-classic/stable
      follow:
        catalog: waits-failed
    upgrade:
      machine:
        maxAttempts: 1
    waves:
    - name: rest
      rest: true
  status:
    actionRequired:
      message: 'rollout fleet/waits-failed-014db is halted: canary k8sd/shop/waits-failed
        failed: machine waits-failed-cp-0 failed once: the refresh did not start.
        Likely causes: the snap store is unreachable or rate limited, it lacks the
        revision or channel, or a k8s command or another snap change is running. To
        see the cause, run "sudo snap refresh k8s --amend --channel=1.33-classic/stable"
        on node waits-failed-cp-0.shop.k8sd (failed to refresh snap: failed to refresh
        snap: exit status 1)'
      observedGeneration: 1
      reason: CanaryFailed
      since: "2027-01-10T09:58:05Z"
      steps:
      - advice: 'Fix the cause, then retry:'
        command: windlass retry waits-failed-014db k8sd/shop/waits-failed -n fleet
          --reason="…"
      - advice: 'Or cancel the rollout:'
        command: windlass cancel waits-failed-014db -n fleet --reason="…"
    artifacts:
    - cluster: k8sd/shop/waits-failed
      evidence: Failed
      name: v1.33.9
      number: 1
      target: af78422abec9adf6c39ef64eb3c55604
      version: v1.33.9
    behind:
      clusters:
      - k8sd/shop/waits-failed
      count: 1
    canaries: 1
    clusterNames:
      matched:
      - k8sd/shop/waits-failed
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: 'Rollout waits-failed-014db is halted: the canary has failed; a release
        is missing in 1 cluster'
      observedGeneration: 1
      reason: Halted
      status: "False"
      type: UpToDate
    - lastTransitionTime: "2027-01-10T09:59:16Z"
      message: 'rollout fleet/waits-failed-014db is halted: canary k8sd/shop/waits-failed
        failed: machine waits-failed-cp-0 failed once: the refresh did not start.
        Likely causes: the snap store is unreachable or rate limited, it lacks the
        revision or channel, or a k8s command or another snap change is running. To
        see the cause, run "sudo snap refresh k8s --amend --channel=1.33-classic/stable"
        on node waits-failed-cp-0.shop.k8sd (failed to refresh snap: failed to refresh
        snap: exit status 1)'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    incidents:
    - artifact: v1.33.9
      brokeAt: "2027-01-10T09:58:04Z"
      cause: Final
      cluster: k8sd/shop/waits-failed
      dueAt: "2027-01-10T09:58:04Z"
      message: 'its upgrade has failed: machine waits-failed-cp-0 failed once: the
        refresh did not start. Likely causes: the snap store is unreachable or rate
        limited, it lacks the revision or channel, or a k8s command or another snap
        change is running. To see the cause, run "sudo snap refresh k8s --amend --channel=1.33-classic/stable"
        on node waits-failed-cp-0.shop.k8sd (failed to refresh snap: failed to refresh
        snap: exit status 1)'
      number: 1
      observedAt: "2027-01-10T09:58:06Z"
      since: "2027-01-10T09:58:06Z"
      state: Suspended
      suspensions: 1
      upgrade: waits-failed-014db-7e4c8fcbf4
      witness: true
    lag:
      groups:
      - clusters: zkaoFTrm
        has: v1.33.4
        since: "2027-01-10T09:57:38Z"
        wants: v1.33.9
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:38Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: waits-failed-014db
    selected: 1
    steps:
    - behind:
        clusters:
        - k8sd/shop/waits-failed
        count: 1
      minor: v1.33
      phase: Halted
      rollout: waits-failed-014db
      version: v1.33.9
    suspensions:
    - artifact: v1.33.9
      cluster: k8sd/shop/waits-failed
      message: 'its upgrade has failed: machine waits-failed-cp-0 failed once: the
        refresh did not start. Likely causes: the snap store is unreachable or rate
        limited, it lacks the revision or channel, or a k8s command or another snap
        change is running. To see the cause, run "sudo snap refresh k8s --amend --channel=1.33-classic/stable"
        on node waits-failed-cp-0.shop.k8sd (failed to refresh snap: failed to refresh
        snap: exit status 1)'
      since: "2027-01-10T09:58:06Z"
      state: Suspended
    target: follow=waits-failed
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:38Z"
    generation: 1
    name: waits-finished
    namespace: fleet
    resourceVersion: "5487"
    uid: 3cedb1e9-efe9-4d55-a146-aa53067ff152
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      selector:
        matchLabels:
          policy: waits-finished
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
    waves:
    - name: rest
      rest: true
  status:
    actionRequired:
      message: 'rollout fleet/waits-finished-3461c has ended without 1 cluster: k8sd/shop/latecomer'
      observedGeneration: 1
      reason: LeftBehind
      steps:
      - advice: 'Upgrade the remaining clusters in a new rollout:'
        command: windlass restart waits-finished-3461c -n fleet --reason="…"
    artifacts:
    - cluster: k8sd/shop/waits-finished
      evidence: Passed
      name: v1.33.9
      number: 1
      target: af78422abec9adf6c39ef64eb3c55604
      version: v1.33.9
    behind:
      clusters:
      - k8sd/shop/latecomer
      count: 1
    clusterNames: {}
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:59Z"
      message: 'Rollout waits-finished-3461c is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:16Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:38Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: waits-finished-3461c
    selected: 1
    target: channel=1.33-classic/stable
    verified:
    - at: "2027-01-10T09:59:15Z"
      version: v1.33.9
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:34Z"
    generation: 1
    name: waits-frozen
    namespace: fleet
    resourceVersion: "4877"
    uid: dcd82bcc-99a5-45af-ab69-cb5627a09d7f
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - provider/shop/idle
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      follow:
        catalog: images
    waves:
    - name: rest
      rest: true
  status:
    actionRequired:
      message: 'rollout fleet/waits-frozen-fa57c waits: provider/shop/idle: frozen
        by Freeze "waits-frozen" (operator: "the policies below wait; see test/released/waits.go")
        until further notice'
      observedGeneration: 1
      reason: Frozen
      since: "2027-01-10T09:58:04Z"
      steps:
      - advice: 'To continue, end that freeze:'
        command: windlass thaw waits-frozen -n fleet --reason="…"
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    lag:
      groups:
      - clusters: utgvWCAj
        has: v1.33.4
        since: "2027-01-10T09:57:33Z"
        wants: v1.33.4 with image=image-july
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:35Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: waits-frozen-fa57c
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: waits-frozen-fa57c
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:35Z"
    generation: 1
    name: waits-halted
    namespace: fleet
    resourceVersion: "5488"
    uid: 3bf7fe4e-f5cb-47aa-a2b9-e495f80e2706
  spec:
    anyTime: true
    canaries:
      names:
      - provider/shop/waits-halted
    clusters:
      names:
      - provider/shop/waits-halted
    recovery: Manual
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
    waves:
    - name: rest
      rest: true
  status:
    actionRequired:
      message: 'rollout fleet/waits-halted-1012a is halted: canary provider/shop/waits-halted
        failed: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      since: "2027-01-10T09:58:30Z"
      steps:
      - advice: 'Fix the cause, then retry. That installs v1.34.3, which has failed
          in provider/shop/waits-halted:'
        command: windlass retry waits-halted-1012a provider/shop/waits-halted -n fleet
          --reason="…"
      - advice: 'Or cancel the rollout:'
        command: windlass cancel waits-halted-1012a -n fleet --reason="…"
    artifacts:
    - cluster: provider/shop/waits-halted
      evidence: Failed
      lookup: DevMachineTemplate
      name: v1.34.3
      number: 1
      target: a16345dff1fe79f58e308509a9a2572a
      version: v1.34.3
    behind:
      clusters:
      - provider/shop/waits-halted
      count: 1
    canaries: 1
    clusterNames:
      matched:
      - provider/shop/waits-halted
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:54Z"
      message: 'Rollout waits-halted-1012a is planned: 1 cluster in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:35Z"
      message: 'Rollout waits-halted-1012a is halted: the canary has failed; a release
        is missing in 1 cluster'
      observedGeneration: 1
      reason: Halted
      status: "False"
      type: UpToDate
    - lastTransitionTime: "2027-01-10T10:00:17Z"
      message: 'rollout fleet/waits-halted-1012a is halted: canary provider/shop/waits-halted
        failed: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    incidents:
    - artifact: v1.34.3
      brokeAt: "2027-01-10T09:58:30Z"
      cause: Final
      cluster: provider/shop/waits-halted
      dueAt: "2027-01-10T09:58:30Z"
      message: 'its upgrade has failed: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target'
      number: 1
      observedAt: "2027-01-10T09:58:31Z"
      since: "2027-01-10T09:58:31Z"
      state: Suspended
      suspensions: 1
      upgrade: waits-halted-1012a-e6dc8693da
      witness: true
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:35Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: waits-halted-1012a
    selected: 1
    suspensions:
    - artifact: v1.34.3
      cluster: provider/shop/waits-halted
      message: 'its upgrade has failed: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target'
      since: "2027-01-10T09:58:31Z"
      state: Suspended
    target: clusterAPI=v1.34.3
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: canaries
    - maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:36Z"
    generation: 2
    name: waits-incident
    namespace: fleet
    resourceVersion: "4805"
    uid: 2f53bc94-3e3f-40d8-bdbf-fac599f96899
  spec:
    anyTime: true
    canaries:
      names:
      - provider/shop/waits-incident
    clusters:
      names:
      - provider/shop/waits-incident
    paused: false
    recovery: Automatic
    target:
      clusterAPI: {}
      follow:
        catalog: waits-incident
        upTo: v1.34
      minorUpgrade: Allow
    upgrade:
      machine:
        timeout: 15s
    waves:
    - name: rest
      rest: true
  status:
    artifacts:
    - cluster: provider/shop/waits-incident
      evidence: Failed
      lookup: DevMachineTemplate
      name: v1.34.3
      number: 1
      target: a16345dff1fe79f58e308509a9a2572a
      version: v1.34.3
    behind:
      clusters:
      - provider/shop/waits-incident
      count: 1
    canaries: 1
    clusterNames:
      matched:
      - provider/shop/waits-incident
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: 1 cluster in 2 steps
      observedGeneration: 2
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: 'Rollout waits-incident-81d4c is halted: the canary has failed; a release
        is missing in 1 cluster'
      observedGeneration: 2
      reason: Halted
      status: "False"
      type: UpToDate
    episodes:
    - from: "2027-01-10T09:57:37Z"
      kind: Pause
      until: "2027-01-10T09:58:39Z"
    incidents:
    - artifact: v1.34.3
      brokeAt: "2027-01-10T09:58:58Z"
      cause: Attempt
      cluster: provider/shop/waits-incident
      dueAt: "2027-01-10T09:59:13Z"
      message: 'its upgrade has failed: machine waits-incident-cp-0-new was created
        for v1.34.3 but runs kubelet v1.33.4'
      number: 1
      observedAt: "2027-01-10T09:59:13Z"
      since: "2027-01-10T09:58:58Z"
      state: Suspended
      suspensions: 1
      upgrade: waits-incident-81d4c-3f98e81023
      witness: true
    lag: {}
    number: 1
    observedGeneration: 2
    observedSince: "2027-01-10T09:57:37Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: waits-incident-81d4c
    selected: 1
    steps:
    - message: VersionCatalog waits-incident has no release of v1.33
      minor: v1.33
      reason: NoVersion
    - behind:
        clusters:
        - provider/shop/waits-incident
        count: 1
      minor: v1.34
      phase: Halted
      rollout: waits-incident-81d4c
      version: v1.34.3
    suspensions:
    - artifact: v1.34.3
      cluster: provider/shop/waits-incident
      message: 'its upgrade has failed: machine waits-incident-cp-0-new was created
        for v1.34.3 but runs kubelet v1.33.4'
      since: "2027-01-10T09:58:58Z"
      state: Suspended
    target: follow=waits-incident
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    annotations:
      fleet.windlass.dev/accept-unverified: v1.33.9
    creationTimestamp: "2027-01-10T09:57:35Z"
    generation: 1
    name: waits-moved
    namespace: fleet
    resourceVersion: "4306"
    uid: 8bec20bf-7138-4ee1-9433-019f4a37dbd8
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - k8sd/shop/waits-moved
    target:
      channel: ${minor}-classic/stable
      follow:
        catalog: waits-moved
        minAge: 72h
    waves:
    - name: rest
      rest: true
  status:
    behind:
      count: 0
    clusterNames:
      matched:
      - k8sd/shop/waits-moved
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    lag:
      groups:
      - clusters: DNrfVm_r
        has: v1.33.4
        missed: 1
        since: "2027-01-10T09:57:35Z"
        wants: v1.33.10
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:37Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: waits-moved-56372
    selected: 1
    steps:
    - behind:
        count: 0
      message: v1.33.10 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.10
      notBefore: "2027-01-13T09:58:37Z"
      phase: Paused
      reason: VersionTooNew
      rollout: waits-moved-56372
      version: v1.33.9
    target: follow=waits-moved
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:34Z"
    generation: 1
    name: waits-paused
    namespace: fleet
    resourceVersion: "4884"
    uid: b0e98cb1-1c1e-41e5-be7f-cd28d3d1bc6d
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - provider/shop/idle
    paused: true
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      follow:
        catalog: images
    waves:
    - name: rest
      rest: true
  status:
    actionRequired:
      message: 'policy fleet/waits-paused does not start v1.33.4: the policy is paused'
      observedGeneration: 1
      reason: Paused
      steps:
      - advice: 'Unpause it:'
        command: kubectl patch rp waits-paused -n fleet --type=merge -p '{"spec":{"paused":false}}'
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:35Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:35Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    episodes:
    - from: "2027-01-10T09:57:35Z"
      kind: Pause
    lag:
      groups:
      - clusters: utgvWCAj
        has: v1.33.4
        since: "2027-01-10T09:57:33Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:35Z"
    oldestVersion: v1.33.4
    outdated: 1
    selected: 1
    steps:
    - message: the policy is paused
      minor: v1.33
      next: v1.33.4
      reason: Paused
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:37Z"
    generation: 1
    name: waits-restarted
    namespace: fleet
    resourceVersion: "4880"
    uid: 8642095c-5f17-470d-a796-a7dd0e5c0877
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - provider/shop/idle
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      follow:
        catalog: waits-restarted
    waves:
    - name: rest
      rest: true
  status:
    actionRequired:
      message: 'rollout fleet/waits-restarted-d3f72 waits: provider/shop/idle: frozen
        by Freeze "waits-frozen" (operator: "the policies below wait; see test/released/waits.go")
        until further notice'
      observedGeneration: 1
      reason: Frozen
      since: "2027-01-10T09:59:02Z"
      steps:
      - advice: 'To continue, end that freeze:'
        command: windlass thaw waits-frozen -n fleet --reason="…"
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    lag:
      groups:
      - clusters: utgvWCAj
        has: v1.33.4
        since: "2027-01-10T09:57:37Z"
        wants: v1.33.7 with image=image-july
    number: 2
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:38Z"
    oldestVersion: v1.33.4
    outdated: 1
    rollout: waits-restarted-d3f72
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: waits-restarted-d3f72
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-restarted
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:36Z"
    generation: 1
    name: waits-slow-staging
    namespace: fleet
    resourceVersion: "3056"
    uid: b2b60f9b-ba0a-4ac7-aba7-38f56c8926bc
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - provider/shop/waits-slow-staging
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      follow:
        catalog: images
        minAge: 72h
    waves:
    - name: rest
      rest: true
  status:
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/waits-slow-staging
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    lag:
      groups:
      - clusters: EZhLfEXx
        has: v1.33.4
        since: "2027-01-10T09:57:33Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:37Z"
    oldestVersion: v1.33.4
    outdated: 1
    selected: 1
    steps:
    - message: v1.33.4 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-13T09:57:33Z"
      reason: VersionTooNew
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:36Z"
    generation: 1
    name: waits-timeout
    namespace: fleet
    resourceVersion: "3069"
    uid: f389bf4c-b0ea-45aa-8b3c-65a1357328f5
  spec:
    anyTime: true
    canaries:
      names:
      - provider/shop/idle
    clusters:
      names:
      - provider/shop/idle
    recovery: Automatic
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      follow:
        after: waits-slow-staging
        afterTimeout: 168h
        catalog: images
    waves:
    - name: rest
      rest: true
  status:
    behind:
      count: 0
    canaries: 1
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    lag:
      groups:
      - clusters: utgvWCAj
        has: v1.33.4
        since: "2027-01-10T09:57:33Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:37Z"
    oldestVersion: v1.33.4
    outdated: 1
    selected: 1
    steps:
    - afterClock:
        since: "2027-01-10T09:57:37Z"
        startedAt: "2027-01-10T09:57:37Z"
      message: policy waits-slow-staging has not verified v1.33.4 with its current
        values; without a result, this policy tries it at 2027-01-17T09:57:37Z (afterTimeout)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-17T09:57:37Z"
      reason: VersionNotVerified
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:33Z"
    generation: 1
    name: waits-unverified
    namespace: fleet
    resourceVersion: "2976"
    uid: cc2ba1b7-417e-4019-a754-ca5fa8bc0320
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - provider/shop/idle
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      follow:
        after: waits-young
        catalog: images
    waves:
    - name: rest
      rest: true
  status:
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:34Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:34Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    lag:
      groups:
      - clusters: utgvWCAj
        has: v1.33.4
        since: "2027-01-10T09:57:33Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:34Z"
    oldestVersion: v1.33.4
    outdated: 1
    selected: 1
    steps:
    - message: policy waits-young has not verified v1.33.4 with its current values
      minor: v1.33
      next: v1.33.4
      reason: VersionNotVerified
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:34Z"
    generation: 1
    name: waits-without-value
    namespace: fleet
    resourceVersion: "2981"
    uid: 07fff575-756a-43b7-af51-996f36416647
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - provider/shop/idle
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      follow:
        catalog: waits-without-value
    waves:
    - name: rest
      rest: true
  status:
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:35Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:35Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    lag:
      groups:
      - clusters: utgvWCAj
        has: v1.33.4
        since: "2027-01-10T09:57:34Z"
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:35Z"
    oldestVersion: v1.33.4
    outdated: 1
    selected: 1
    steps:
    - message: v1.33.7 has no value "image" for provider/shop/idle
      minor: v1.33
      next: v1.33.7
      reason: ValueMissing
    target: follow=waits-without-value
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:33Z"
    generation: 1
    name: waits-young
    namespace: fleet
    resourceVersion: "2963"
    uid: 50726942-d3a0-4903-99f1-d88c67f11910
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - provider/shop/idle
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      follow:
        catalog: images
        minAge: 72h
    waves:
    - name: rest
      rest: true
  status:
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:34Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:34Z"
      message: a release is missing in 1 cluster
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    lag:
      groups:
      - clusters: utgvWCAj
        has: v1.33.4
        since: "2027-01-10T09:57:33Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:34Z"
    oldestVersion: v1.33.4
    outdated: 1
    selected: 1
    steps:
    - message: v1.33.4 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-13T09:57:33Z"
      reason: VersionTooNew
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-10T09:57:33Z"
    generation: 1
    name: waves
    namespace: fleet
    resourceVersion: "3141"
    uid: 867636df-273e-409c-a8ef-134fd10577af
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
    clusterNames:
      matched:
      - agent/shop/first
      - beside/shop/first
      - k8sd/shop/first
      - provider/shop/approved
      - provider/shop/first
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: 'Rollout waves-d1c43 is planned: 5 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:34Z"
      message: a release is missing in 5 clusters
      observedGeneration: 1
      reason: ClustersBehind
      status: "False"
      type: UpToDate
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-10T09:57:33Z"
    oldestVersion: v1.33.4
    outdated: 5
    rollout: waves-d1c43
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
    creationTimestamp: "2027-01-10T09:57:33Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: canceled
    name: canceled-5a5a4
    namespace: fleet
    resourceVersion: "4223"
    uid: fcb7286e-a27f-4e2a-974a-f57d69f8c7f3
  spec:
    defaults: true
    number: 1
    policy:
      name: canceled
      uid: 500e9f1c-5665-4524-9929-07f25a6e7d95
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    active: 1
    activeClusters:
    - k8sd/shop/canceled
    artifacts:
    - evidence: Untested
      name: v1.33.9
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterMachine
      default: true
      name: workloads
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: dc4aaba99f0cd92ead2aa9846c3dbede355c99f5a307c41028fce57c96d409f4
    eta: "2027-01-10T11:57:47Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-10T09:57:39Z"
      hash: 284096b60bf0203a1b880e6362c18d56feedfb6dc870c138840d97461683af2e
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterMachine","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:57:43Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-10T09:58:08Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:35Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: committed
    name: committed-cc61e
    namespace: fleet
    resourceVersion: "3886"
    uid: d487ce46-86b1-4958-8356-0f1522efd539
  spec:
    defaults: true
    number: 1
    policy:
      name: committed
      uid: 455b89be-2dbb-4536-b200-f7b64b68adec
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
  status:
    active: 1
    activeClusters:
    - provider/shop/committed
    artifacts:
    - evidence: Untested
      lookup: DevMachineTemplate
      name: v1.34.3
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:40Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:40Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:40Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 2903cef091bc10ed26113d68249a4f40b311da8f8c5a3daf67359275919001ee
    eta: "2027-01-10T12:12:50Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-10T09:57:44Z"
      hash: cc9c236a2543fda3cb5403ca6b1ca5e258a3c0ddc315edc904a4ff0a85210e7b
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:58:09Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-10T09:58:13Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:40Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: defaulted
    name: defaulted-9a469
    namespace: fleet
    resourceVersion: "5652"
    uid: fa804b1f-efa1-4abd-a053-103261414afe
  spec:
    defaults: true
    number: 1
    policy:
      name: defaulted
      uid: 961920d7-71e7-4737-b083-3721cf00a104
    step: true
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    approvalCounts:
    - count: 1
      wave: canaries
    artifacts:
    - cluster: k8sd/shop/defaulted-canary
      evidence: Untested
      name: v1.33.9
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterMachine
      default: true
      name: workloads
    - at: AfterCluster
      default: true
      name: workloads
    - at: Soak
      default: true
      name: workloads
      waves:
      - canaries
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:55Z"
      message: 'wave canaries soaks until 2027-01-10T14:00:28Z: its clusters must
        stay healthy for 4h'
      observedGeneration: 1
      reason: Soaking
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:37Z"
      message: 'wave canaries soaks until 2027-01-10T14:00:28Z: its clusters must
        stay healthy for 4h'
      observedGeneration: 1
      reason: Soaking
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:59:37Z"
      message: 'wave canaries soaks until 2027-01-10T14:00:28Z: its clusters must
        stay healthy for 4h'
      observedGeneration: 1
      reason: Soaking
      status: "False"
      type: Stalled
    digest: de632a4f0f215724a68bd2474e0234de37a5a38c6b0e093bed05b977c3642e88
    done: 1
    eta: "2027-01-10T16:00:38Z"
    nextCheckTime: "2027-01-10T14:00:28Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-10T09:57:59Z"
      hash: 2391bbe283333cb4610d191e22d028a9d8a26ce5e8357c032c195f6145317ee5
      patch: 2
      total: 2
    progress: 1/2
    proven:
    - architecture: amd64
      version: v1.33.9
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":14400000000000,"approvals":1},{"name":"rest","maxConcurrency":2}],"calendars":[{"name":"always","hash":"69b8ebb30443ad6d34f213011b1c34a1335538fbd06bb6f28138e1dc4e7edc83"}],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","requestedBy":"windlass-test","checks":[{"name":"workloads","at":"AfterMachine","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"Soak","waves":["canaries"],"hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:59:37Z"
    total: 2
    until: "2027-01-10T14:00:28Z"
    waiting:
      message: 'wave canaries soaks until 2027-01-10T14:00:28Z: its clusters must
        stay healthy for 4h'
      reason: Soaking
      since: "2027-01-10T10:00:28Z"
      until: "2027-01-10T14:00:28Z"
    waits:
    - reason: Soaking
      since: "2027-01-10T10:00:29Z"
    wave: rest
    waves:
    - approvals:
        by:
        - approver
        given: 1
        needed: 1
      canary: true
      closedAt: "2027-01-10T10:00:28Z"
      completedAt: "2027-01-10T10:00:28Z"
      maxConcurrency: 1
      name: canaries
      phase: Succeeded
      planned: 1
      soak:
        since: "2027-01-10T10:00:28Z"
        until: "2027-01-10T14:00:28Z"
      soakSeconds: 14400
      startedAt: "2027-01-10T09:59:38Z"
      succeeded: 1
    - maxConcurrency: 2
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: 'wave canaries soaks until 2027-01-10T14:00:28Z: its clusters must
          stay healthy for 4h'
        reason: Soaking
        since: "2027-01-10T10:00:28Z"
        until: "2027-01-10T14:00:28Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:33Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: ended
    name: ended-a4f4c
    namespace: fleet
    resourceVersion: "4766"
    uid: 048ae71f-fe50-4eb6-8309-71a0f621bea1
  spec:
    defaults: true
    number: 1
    policy:
      name: ended
      uid: 5c6cb9bc-9b32-46f8-a043-4192f29adc87
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    artifacts:
    - cluster: k8sd/shop/ended
      evidence: Passed
      name: v1.33.9
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterMachine
      default: true
      name: workloads
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:06Z"
      message: 1 of 1 cluster succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:06Z"
      message: 1 of 1 cluster succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:34Z"
      message: 1 of 1 cluster succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Stalled
    digest: 322ba6b6f12dac2a2bfaf8e191897970f97545e43e5b391be87abb8a8259a65a
    done: 1
    endedAt: "2027-01-10T09:59:06Z"
    observedGeneration: 1
    phase: Succeeded
    plan:
      committedAt: "2027-01-10T09:57:35Z"
      hash: c9fa4942df7e7f13f6ddf370dcf008c9b1730b58d1698561f3855c18e6875e70
      patch: 1
      total: 1
    progress: 1/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterMachine","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:57:38Z"
    total: 1
    waves:
    - closedAt: "2027-01-10T09:59:06Z"
      completedAt: "2027-01-10T09:59:06Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-10T09:57:46Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:35Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: imaged
    name: imaged-97d8a
    namespace: fleet
    resourceVersion: "3631"
    uid: 80d4c73c-362a-4230-9eb6-61cdb3a54982
  spec:
    defaults: true
    number: 1
    policy:
      name: imaged
      uid: a7ee6cc8-acdb-4d19-ac57-4c8bd39f0c61
    step: true
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    active: 1
    activeClusters:
    - provider/shop/imaged
    artifacts:
    - evidence: Untested
      lookup: DevMachineTemplate
      name: v1.33.4 with image=image-july
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:40Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:40Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:40Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 588ce581da3f59b24f15281ecb4e740b952faeedc3b22155903c59e837c1c628
    eta: "2027-01-10T11:57:50Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-10T09:57:45Z"
      hash: 03a032eb19d886cd4c5e5d0e66e5d376e964d0ba7266363dea6e59462b3368c2
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:57:56Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-10T09:58:00Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:35Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: minor-1-33-kept
    name: minor-1-33-kept-88818
    namespace: fleet
    resourceVersion: "5457"
    uid: dd09cc7f-55db-4b08-906c-2c063c3299ed
  spec:
    defaults: true
    number: 1
    policy:
      name: minor-1-33-kept
      uid: 04f46551-1b7e-44a6-8cc8-19ab654b1e55
    step: true
    target:
      channel: 1.33-classic/stable
      minorUpgrade: Allow
      version: v1.33.9
  status:
    active: 1
    activeClusters:
    - k8sd/shop/kept-canary
    approvalCounts:
    - count: 1
      wave: kept-rest
    - count: 1
      wave: new
    artifacts:
    - cluster: k8sd/shop/kept-canary
      evidence: Untested
      name: v1.33.9
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterMachine
      default: true
      name: workloads
    - at: AfterCluster
      default: true
      name: workloads
    - at: Soak
      default: true
      name: workloads
      waves:
      - canaries
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:36Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:36Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:59:36Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 86afa194f9a01f40686673fa2ff6370142d31f9b0f5443211177bf9a4fa17401
    eta: "2027-01-11T13:59:56Z"
    inheritedCalendars:
      policies:
      - hash: 4395b1060bde5cf32ae92c3d50fb0f3597f7fbd390b853befd18982a8c314c9e
        name: kept
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-10T09:59:36Z"
      hash: 6000968efd54e80f69181888d2e14e2950612c7ececc2afc8b8e1acb744245e2
      minor: 2
      total: 2
    progress: 0/2
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":86400000000000},{"name":"kept-rest","maxConcurrency":1,"approvals":1},{"name":"new","maxConcurrency":1,"approvals":1}],"patchedBy":["kept"],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","requestedBy":"windlass-test","checks":[{"name":"workloads","at":"AfterMachine","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"Soak","waves":["canaries"],"hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:59:36Z"
    total: 2
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      soakSeconds: 86400
      startedAt: "2027-01-10T09:59:37Z"
    - approvals:
        by:
        - approver
        given: 1
        needed: 1
      maxConcurrency: 1
      name: kept-rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: the canaries must finish first
        reason: WaitingForWave
        since: "2027-01-10T09:59:36Z"
    - approvals:
        given: 0
        needed: 1
      completedAt: "2027-01-10T09:59:36Z"
      maxConcurrency: 1
      name: new
      phase: Empty
      startedAt: "2027-01-10T09:59:36Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:35Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: minor-1-33-stopped
    name: minor-1-33-stopped-bab03
    namespace: fleet
    resourceVersion: "5444"
    uid: 5b6de9cd-c8e7-4128-b192-140ebffb8439
  spec:
    defaults: true
    number: 1
    policy:
      name: minor-1-33-stopped
      uid: ab481220-778c-42a5-849a-fa385bbd9bd3
    step: true
    target:
      channel: 1.33-classic/stable
      minorUpgrade: Allow
      version: v1.33.9
  status:
    active: 1
    activeClusters:
    - k8sd/shop/stopped
    approvalCounts:
    - count: 1
      wave: new
    artifacts:
    - cluster: k8sd/shop/stopped
      evidence: Untested
      name: v1.33.9
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterMachine
      default: true
      name: workloads
    - at: AfterCluster
      default: true
      name: workloads
    - at: Soak
      default: true
      name: workloads
      waves:
      - canaries
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:36Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:36Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:59:36Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 82c62037ab4d422b1ee39f0bf0fab9350c6c7397570bef6256acde2db3eaab6f
    eta: "2027-01-10T11:59:46Z"
    inheritedCalendars:
      policies:
      - hash: d4cc8167724b198d1a3ba304d9a111d23de6cd0326a4bf2c2d3eb69aea0a2117
        name: stopped
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-10T09:59:36Z"
      hash: 4ec138e3e6938c80095502a1c1ba2112daaaa4caefe55d4e1d3450d8b74f6e1f
      minor: 1
      total: 1
    progress: 0/1
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":86400000000000},{"name":"new","maxConcurrency":1,"approvals":1}],"patchedBy":["stopped"],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","requestedBy":"windlass-test","checks":[{"name":"workloads","at":"AfterMachine","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"Soak","waves":["canaries"],"hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:59:36Z"
    total: 1
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      soakSeconds: 86400
      startedAt: "2027-01-10T09:59:37Z"
    - approvals:
        given: 0
        needed: 1
      completedAt: "2027-01-10T09:59:36Z"
      maxConcurrency: 1
      name: new
      phase: Empty
      startedAt: "2027-01-10T09:59:36Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:38Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: proposed
    name: proposed-5526e
    namespace: fleet
    resourceVersion: "3944"
    uid: a2cb3061-62da-4bf1-91f5-c173e14ddb3f
  spec:
    defaults: true
    number: 1
    policy:
      name: proposed
      uid: 4e2ea2a3-3869-4018-ba88-6e78d87a2d18
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
  status:
    active: 1
    activeClusters:
    - provider/shop/proposed
    artifacts:
    - evidence: Untested
      lookup: DevMachineTemplate
      name: v1.34.3
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:47Z"
      message: 'wave rest: 0 of 1 done, 0 in progress, 1 awaiting a merge'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:47Z"
      message: 'wave rest: 0 of 1 done, 0 in progress, 1 awaiting a merge'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:47Z"
      message: 'wave rest: 0 of 1 done, 0 in progress, 1 awaiting a merge'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 1a80fca59f440bb1f9d9d1fbec69ac5734ff774d9d28c68e166fde764079b7b0
    eta: "2027-01-10T12:12:57Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-10T09:57:58Z"
      hash: ec1de545d9706dedc4bc3a3cdccffc6822f787d558fd18ec3d36c51a0c73d728
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:58:01Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-10T09:58:03Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:33Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
    name: rejected-1c596
    namespace: fleet
    resourceVersion: "4484"
    uid: 0530450c-a002-458e-a420-ab2e284c2c0f
  spec:
    defaults: true
    number: 1
    policy:
      name: rejected
      uid: 3576652f-e21e-46cf-a493-2930dea9b026
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    approvalCounts:
    - count: 1
      wave: rest
    artifacts:
    - evidence: Untested
      name: v1.33.9
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterMachine
      default: true
      name: workloads
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:38Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:45Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:45Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "True"
      type: Stalled
    digest: 1cd413d852e3125ea7f7b4a18f7119dbf1d0f046cab8245ed191ca25c8802cea
    observedGeneration: 1
    phase: AwaitingApproval
    plan:
      committedAt: "2027-01-10T09:57:41Z"
      hash: c35ee90670f3707756c4fccfc3f201c0623247ce2477c05713136c233d4aa3d6
      patch: 1
      total: 1
    progress: 0/1
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"rest","maxConcurrency":1,"approvals":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","requestedBy":"windlass-test","checks":[{"name":"workloads","at":"AfterMachine","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    total: 1
    until: act
    waiting:
      message: 'objector rejected wave rest: reviewed'
      reason: ApprovalRejected
      since: "2027-01-10T09:57:57Z"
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
      rejections:
      - rejected-rest-objector
      waiting:
        message: 'objector rejected wave rest: reviewed'
        reason: ApprovalRejected
        since: "2027-01-10T09:57:57Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:34Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: replaced
    name: replaced-43188
    namespace: fleet
    resourceVersion: "3960"
    uid: e0c49212-4bb5-4a87-bf13-4c08b76fc3c9
  spec:
    defaults: true
    number: 1
    policy:
      name: replaced
      uid: c6e85786-ed3e-4bd7-8e59-e14a776ced2f
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
  status:
    active: 1
    activeClusters:
    - provider/shop/replaced
    artifacts:
    - cluster: provider/shop/replaced
      evidence: Untested
      lookup: DevMachineTemplate
      name: v1.34.3
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterCluster
      default: true
      name: workloads
    - at: Soak
      default: true
      name: workloads
      waves:
      - canaries
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 9a5293b25c6ff2d8205cc8720c4413299cb617082844c4f978a7d6454fc7947f
    eta: "2027-01-10T13:58:00Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-10T09:57:41Z"
      hash: e88f145c67b75a8d8f4c50df5b7d21cbe66c51259b3fbead85b6ee65373df59b
      minor: 2
      total: 2
    progress: 0/2
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":1000000000},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"Soak","waves":["canaries"],"hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:57:48Z"
    total: 2
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      soakSeconds: 1
      startedAt: "2027-01-10T09:58:04Z"
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: the canaries must finish first
        reason: WaitingForWave
        since: "2027-01-10T09:57:48Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T10:00:48Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: rolled-back
    name: rolled-back-2b012
    namespace: fleet
    resourceVersion: "5756"
    uid: 6bd9d60a-704c-4518-97fe-7202727150d7
  spec:
    action: rollback-rolled-back-eb4dc-vw9zg
    defaults: true
    number: 1
    policy:
      name: rolled-back
      uid: 47942a0f-cb21-49af-a909-8709e478f84e
    rollback:
      by: windlass-test
      cluster: provider/shop/rolled-back
      reason: the image fails its check
      rollout: rolled-back-eb4dc
      to: image-june
      upgrade: rolled-back-eb4dc-5292a86abc
    target:
      clusterAPI:
        variables:
        - name: image
          value: image-june
      version: v1.33.4
  status:
    actions:
    - at: "2027-01-10T10:00:48Z"
      by: windlass-test
      message: rollout rolled-back-2b012 gives provider/shop/rolled-back image-june
      name: rollback-rolled-back-eb4dc-vw9zg
      reason: the image fails its check
      verb: Rollback
    active: 1
    activeClusters:
    - provider/shop/rolled-back
    artifacts:
    - evidence: Untested
      lookup: DevMachineTemplate
      name: v1.33.4 with image-june
    checkHistory:
      revisions:
      - check: rolled-back
        generation: 1
        hash: de4e24a0321e9f92a523548d161b563cf75093d565f6465aee96281f315a3a9a
    checks:
    - at: AfterCluster
      name: rolled-back
    conditions:
    - lastTransitionTime: "2027-01-10T10:00:48Z"
      message: 'wave rollback: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T10:00:48Z"
      message: 'wave rollback: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T10:00:48Z"
      message: 'wave rollback: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 687f13b321315ef09fd1174bd91ca0a571cb87b2dcbe5731e985a3667c63df35
    eta: "2027-01-10T12:00:58Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-10T10:00:48Z"
      hash: 6d3ca3f9d8c792ed72251f69919dc2ddf681a5c088126d79a75a861a686da86c
      keepsJobs: true
      patch: 1
      total: 1
    progress: 0/1
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"rollback","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"rolled-back","at":"AfterCluster","hash":"de4e24a0321e9f92a523548d161b563cf75093d565f6465aee96281f315a3a9a"}]}'
    startedAt: "2027-01-10T10:00:48Z"
    total: 1
    wave: rollback
    waves:
    - active: 1
      maxConcurrency: 1
      name: rollback
      phase: Progressing
      planned: 1
      startedAt: "2027-01-10T10:00:49Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:40Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: rolled-back
    name: rolled-back-eb4dc
    namespace: fleet
    resourceVersion: "5752"
    uid: 66bb41fb-c279-4ee3-9bdd-a160809117f0
  spec:
    defaults: true
    number: 1
    policy:
      name: rolled-back
      uid: 47942a0f-cb21-49af-a909-8709e478f84e
    step: true
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    actions:
    - at: "2027-01-10T10:00:48Z"
      by: windlass-test
      message: rollout rolled-back-2b012 returns provider/shop/rolled-back to image-june
      name: rollback-rolled-back-eb4dc-vw9zg
      reason: the image fails its check
      specHash: 9b968ed185db1a55
      uid: 652d43e7-922e-4480-a789-fc80e025ee9f
      verb: Rollback
    artifacts:
    - cluster: provider/shop/rolled-back
      evidence: Failed
      lookup: DevMachineTemplate
      name: v1.33.4 with image=image-july
    checkHistory:
      failures:
      - at: AfterCluster
        cluster: provider/shop/rolled-back
        message: Cluster shop/rolled-back does not satisfy the expression
        name: rolled-back
        result: Failed
        time: "2027-01-10T10:00:41Z"
      revisions:
      - check: rolled-back
        generation: 1
        hash: de4e24a0321e9f92a523548d161b563cf75093d565f6465aee96281f315a3a9a
    checks:
    - at: BeforeCluster
      name: rolled-back
    - at: AfterCluster
      name: rolled-back
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:56Z"
      message: 'canary provider/shop/rolled-back failed: after the upgrade: check
        rolled-back failed: Cluster shop/rolled-back does not satisfy the expression'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T10:00:47Z"
      message: 'canary provider/shop/rolled-back failed: after the upgrade: check
        rolled-back failed: Cluster shop/rolled-back does not satisfy the expression'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T10:00:47Z"
      message: 'canary provider/shop/rolled-back failed: after the upgrade: check
        rolled-back failed: Cluster shop/rolled-back does not satisfy the expression'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: 0378bee3f9aeee3b6de6fa26441b33043f7dfdedd214d08fdda8ef79fab3de28
    failed: 1
    failing:
    - message: 'after the upgrade: check rolled-back failed: Cluster shop/rolled-back
        does not satisfy the expression'
      name: provider/shop/rolled-back
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-10T09:58:02Z"
      hash: ca8fb6cf6751a91305ee4a8f22b52ac3d783b453f96b795cb96f87f3fdddba93
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":14400000000000},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"rolled-back","at":"BeforeCluster","hash":"de4e24a0321e9f92a523548d161b563cf75093d565f6465aee96281f315a3a9a"},{"name":"rolled-back","at":"AfterCluster","hash":"de4e24a0321e9f92a523548d161b563cf75093d565f6465aee96281f315a3a9a"}]}'
    startedAt: "2027-01-10T09:58:16Z"
    total: 1
    until: act
    waiting:
      message: 'canary provider/shop/rolled-back failed: after the upgrade: check
        rolled-back failed: Cluster shop/rolled-back does not satisfy the expression'
      reason: CanaryFailed
      since: "2027-01-10T10:00:47Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      soakSeconds: 14400
      startedAt: "2027-01-10T09:58:25Z"
    - completedAt: "2027-01-10T09:58:16Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-10T09:58:16Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:39Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: soaking
    name: soaking-11037
    namespace: fleet
    resourceVersion: "5054"
    uid: 6e08a2a7-653d-4b01-8e75-a68e6c1a30b4
  spec:
    defaults: true
    number: 1
    policy:
      name: soaking
      uid: 25a0dc02-0e1f-4f7f-bece-3b54805d516f
    step: true
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    approvalCounts:
    - count: 1
      wave: rest
    artifacts:
    - cluster: k8sd/shop/soaking-canary
      evidence: Untested
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:42Z"
      message: 'wave canaries soaks until 2027-01-11T09:58:48Z: its clusters must
        stay healthy for 24h'
      observedGeneration: 1
      reason: Soaking
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:42Z"
      message: 'wave canaries soaks until 2027-01-11T09:58:48Z: its clusters must
        stay healthy for 24h'
      observedGeneration: 1
      reason: Soaking
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:42Z"
      message: 'wave canaries soaks until 2027-01-11T09:58:48Z: its clusters must
        stay healthy for 24h'
      observedGeneration: 1
      reason: Soaking
      status: "False"
      type: Stalled
    digest: 567e2d416b9c63e2b65d72e98c2186649318f9ff472354a72cf862ee14d86ac6
    done: 1
    eta: "2027-01-11T11:58:58Z"
    nextCheckTime: "2027-01-11T09:58:48Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-10T09:57:50Z"
      hash: efeacea6c1381dc41f8cae6c3c9fed9c77c7e36385ee017a51d1e68ee4f78884
      patch: 2
      total: 2
    progress: 1/2
    proven:
    - architecture: amd64
      version: v1.33.9
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":86400000000000},{"name":"rest","maxConcurrency":1,"approvals":1}],"calendars":[{"name":"always","hash":"69b8ebb30443ad6d34f213011b1c34a1335538fbd06bb6f28138e1dc4e7edc83"}],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","requestedBy":"windlass-test"}'
    startedAt: "2027-01-10T09:58:06Z"
    total: 2
    until: "2027-01-11T09:58:48Z"
    waiting:
      message: 'wave canaries soaks until 2027-01-11T09:58:48Z: its clusters must
        stay healthy for 24h'
      reason: Soaking
      since: "2027-01-10T09:58:48Z"
      until: "2027-01-11T09:58:48Z"
    waits:
    - reason: Soaking
      since: "2027-01-10T09:58:48Z"
    wave: rest
    waves:
    - canary: true
      closedAt: "2027-01-10T09:58:48Z"
      completedAt: "2027-01-10T09:58:48Z"
      maxConcurrency: 1
      name: canaries
      phase: Succeeded
      planned: 1
      soak:
        since: "2027-01-10T09:58:48Z"
        until: "2027-01-11T09:58:48Z"
      soakSeconds: 86400
      startedAt: "2027-01-10T09:58:20Z"
      succeeded: 1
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
        message: 'wave canaries soaks until 2027-01-11T09:58:48Z: its clusters must
          stay healthy for 24h'
        reason: Soaking
        since: "2027-01-10T09:58:48Z"
        until: "2027-01-11T09:58:48Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:36Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-blocked
    name: waits-blocked-c3b3d
    namespace: fleet
    resourceVersion: "4156"
    uid: db0593bf-b296-44a2-a9c2-9917468a438d
  spec:
    defaults: true
    number: 1
    policy:
      name: waits-blocked
      uid: 77c4b2f9-afeb-479e-8abd-431e231e26aa
    step: true
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    artifacts:
    - evidence: Untested
      lookup: DevMachineTemplate
      name: v1.33.7 with image=image-july
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:42Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:58:28Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:58:07Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "True"
      type: Stalled
    digest: 9fb5a5dd62e46d4fed9e574a74201acf9cd8fe6cc41d92bdcae25b86a23dc9fa
    frozenByName: 1
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-10T09:57:53Z"
      hash: 355c7641f606a788010155b55dbf3107499500992eec1aaf7b15b911ad0a6f56
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    total: 1
    until: act
    waiting:
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      reason: VersionBlocked
      since: "2027-01-10T09:58:28Z"
    wave: rest
    waves:
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Halted
      planned: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:40Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-broken
    name: waits-broken-40c05
    namespace: fleet
    resourceVersion: "5016"
    uid: 21b07310-3d2c-4aea-94b5-426ac6426c40
  spec:
    defaults: true
    number: 1
    policy:
      name: waits-broken
      uid: 0105f552-a46b-4e67-bc15-268283992829
    step: true
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    artifacts:
    - cluster: provider/shop/waits-broken
      evidence: Failed
      lookup: DevMachineTemplate
      name: v1.33.4 with image=image-july
    checkHistory:
      failures:
      - at: AfterCluster
        cluster: provider/shop/waits-broken
        message: Cluster shop/waits-broken does not satisfy the expression
        name: waits-broken
        result: Failed
        time: "2027-01-10T09:59:28Z"
      revisions:
      - check: waits-broken
        generation: 1
        hash: c64289ef1216c6c2e7807ff52a2e573829b0bb9ce768884a25912d7a06318182
    checks:
    - at: BeforeCluster
      name: waits-broken
    - at: AfterCluster
      name: waits-broken
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:56Z"
      message: 'canary provider/shop/waits-broken failed: after the upgrade: check
        waits-broken failed: Cluster shop/waits-broken does not satisfy the expression'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:34Z"
      message: 'canary provider/shop/waits-broken failed: after the upgrade: check
        waits-broken failed: Cluster shop/waits-broken does not satisfy the expression'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:59:34Z"
      message: 'canary provider/shop/waits-broken failed: after the upgrade: check
        waits-broken failed: Cluster shop/waits-broken does not satisfy the expression'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: 852602acb38cddcaabc1da3b4b99177cb499edeb5785b9fb00276af03d7f60c3
    failed: 1
    failing:
    - message: 'after the upgrade: check waits-broken failed: Cluster shop/waits-broken
        does not satisfy the expression'
      name: provider/shop/waits-broken
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-10T09:58:02Z"
      hash: 3dc160443466ca57ace6d50e553ece572eaddc8adacaf4cfb26e386146f7af3f
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":14400000000000},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"waits-broken","at":"BeforeCluster","hash":"c64289ef1216c6c2e7807ff52a2e573829b0bb9ce768884a25912d7a06318182"},{"name":"waits-broken","at":"AfterCluster","hash":"c64289ef1216c6c2e7807ff52a2e573829b0bb9ce768884a25912d7a06318182"}]}'
    startedAt: "2027-01-10T09:58:15Z"
    total: 1
    until: act
    waiting:
      message: 'canary provider/shop/waits-broken failed: after the upgrade: check
        waits-broken failed: Cluster shop/waits-broken does not satisfy the expression'
      reason: CanaryFailed
      since: "2027-01-10T09:59:34Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      soakSeconds: 14400
      startedAt: "2027-01-10T09:58:24Z"
    - completedAt: "2027-01-10T09:58:15Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-10T09:58:15Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:36Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-cancelled
    name: waits-cancelled-92a70
    namespace: fleet
    resourceVersion: "4214"
    uid: 48195cb8-0a9a-48e1-b60e-4cf60b19a1d4
  spec:
    defaults: true
    number: 1
    policy:
      name: waits-cancelled
      uid: 23ce46e5-976c-48b5-9cb3-4f6a29fafb3d
    step: true
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    actions:
    - at: "2027-01-10T09:58:27Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-cancelled
      reason: wrong image
      reference: CHG0042
      specHash: bd602b8983b632c6
      uid: f9650374-5379-48ac-a083-0aa14192e98d
      verb: Cancel
    artifacts:
    - cancelled: true
      evidence: Untested
      lookup: DevMachineTemplate
      name: v1.33.7 with image=image-july
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:43Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:58:27Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:58:27Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Stalled
    digest: 331452f29695c97922479e987fdf62728b93581948544da700c3d9552b27a5b3
    endedAt: "2027-01-10T09:58:27Z"
    frozenByName: 1
    observedGeneration: 1
    phase: Cancelled
    plan:
      committedAt: "2027-01-10T09:57:53Z"
      hash: 355c7641f606a788010155b55dbf3107499500992eec1aaf7b15b911ad0a6f56
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    total: 1
    wave: rest
    waves:
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:38Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-continued
    name: waits-continued-18398
    namespace: fleet
    resourceVersion: "4492"
    uid: b6b02acf-42fa-49a4-84ef-3dbdd6eeeb12
  spec:
    defaults: true
    number: 1
    policy:
      name: waits-continued
      uid: 5c7de2fd-8b85-42fc-948e-b3ab1776a07d
    step: true
    target:
      channel: 1.33-classic/stable
      onMoved: Continue
      version: v1.33.9
  status:
    active: 1
    activeClusters:
    - k8sd/shop/waits-continued
    artifacts:
    - evidence: Untested
      name: v1.33.9
    caveat: the annotation fleet.windlass.dev/accept-unverified starts v1.33.9 without
      follow.after and follow.minAge
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterMachine
      default: true
      name: workloads
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:46Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:46Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:46Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 352585649c6c9f3213767d954ece05d76856eb9c7c90021063da01fcc48e8d4f
    eta: "2027-01-10T11:57:56Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-10T09:57:57Z"
      hash: 949c73296c4d95388741330ffed0986463239e1cc76ef0b4e5d459babf45583f
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterMachine","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:58:00Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-10T09:58:03Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:40Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-deferred
    name: waits-deferred-f7a5a
    namespace: fleet
    resourceVersion: "3841"
    uid: 56adefc5-1637-4efa-9916-7c7a4d5bdeee
  spec:
    defaults: true
    number: 1
    policy:
      name: waits-deferred
      uid: ef76710d-2f84-4c06-9660-c6a78084d04f
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    artifacts:
    - evidence: Untested
      name: v1.33.9
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterMachine
      default: true
      name: workloads
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:54Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:54Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:54Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    deferred: 1
    deferredClusters:
    - name: k8sd/shop/waits-deferred
      reason: DeferredByOwner
    digest: 34c5576e9b5b40c10db812ff7b7c151f242b4f825f669c4ed0662ff54b167953
    episodes:
    - cluster: k8sd/shop/waits-deferred
      from: "2027-01-10T09:57:39Z"
      kind: Hold
      message: stocktaking
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-10T09:57:59Z"
      hash: 412c5b34277f8eb65c833699e679c72bdb9c54a7a64f2e8b188dda7fb56f139e
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":2}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterMachine","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    total: 1
    until: event
    waiting:
      message: 'no cluster of wave rest has succeeded, 1 deferred: the next wave waits
        for the first success: k8sd/shop/waits-deferred: the cluster owner deferred
        it without a date: stocktaking'
      reason: NoSuccessYet
      since: "2027-01-10T09:58:10Z"
    wave: rest
    waves:
    - deferred: 1
      maxConcurrency: 2
      name: rest
      phase: Waiting
      planned: 1
      waiting:
        message: 'no cluster of wave rest has succeeded, 1 deferred: the next wave
          waits for the first success: k8sd/shop/waits-deferred: the cluster owner
          deferred it without a date: stocktaking'
        reason: NoSuccessYet
        since: "2027-01-10T09:58:10Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:00Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-expedited
    name: waits-expedited-d4dbd
    namespace: fleet
    resourceVersion: "4663"
    uid: 50e51639-6dbb-4e4c-a0e5-b2f3878be963
  spec:
    defaults: true
    number: 1
    policy:
      name: waits-expedited
      uid: 2b7a373d-2147-4361-b636-7c75f343b0f3
    step: true
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    actions:
    - at: "2027-01-10T09:59:00Z"
      by: windlass-test
      message: v1.33.7 is expedited by windlass-test until 2027-01-12T09:58:59Z, with
        soaks of at most 30m
      name: expedite-waits-expedited-h45kc
      reason: CVE-2027-1234
      verb: Expedite
    artifacts:
    - evidence: Untested
      lookup: DevMachineTemplate
      name: v1.33.7 with image=image-july
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:00Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:00Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:59:00Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Stalled
    digest: 319a9825f63816e81b9507604b85bf1ffe9938399e09ce5925f8bb5d1764d57c
    frozenByName: 1
    nextCheckTime: "2027-01-12T09:58:59Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-10T09:59:00Z"
      hash: 355c7641f606a788010155b55dbf3107499500992eec1aaf7b15b911ad0a6f56
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    total: 1
    until: act
    waiting:
      freeze: waits-frozen
      message: 'provider/shop/idle: frozen by Freeze "waits-frozen" (operator: "the
        policies below wait; see test/released/waits.go") until further notice'
      reason: Frozen
      since: "2027-01-10T09:59:00Z"
    wave: rest
    waves:
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        freeze: waits-frozen
        message: 'provider/shop/idle: frozen by Freeze "waits-frozen" (operator: "the
          policies below wait; see test/released/waits.go") until further notice'
        reason: Frozen
        since: "2027-01-10T09:59:00Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:39Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-failed
    name: waits-failed-014db
    namespace: fleet
    resourceVersion: "3965"
    uid: 337323e5-a37b-4b4d-bb23-a67b158fc2ac
  spec:
    defaults: true
    number: 1
    policy:
      name: waits-failed
      uid: 1a008504-2bf9-4008-9057-721596ee5570
    step: true
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    artifacts:
    - cluster: k8sd/shop/waits-failed
      evidence: Failed
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:42Z"
      message: 'canary k8sd/shop/waits-failed failed: machine waits-failed-cp-0 failed
        once: the refresh did not start. Likely causes: the snap store is unreachable
        or rate limited, it lacks the revision or channel, or a k8s command or another
        snap change is running. To see the cause, run "sudo snap refresh k8s --amend
        --channel=1.33-classic/stable" on node waits-failed-cp-0.shop.k8sd (failed
        to refresh snap: failed to refresh snap: exit status 1)'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:58:05Z"
      message: 'canary k8sd/shop/waits-failed failed: machine waits-failed-cp-0 failed
        once: the refresh did not start. Likely causes: the snap store is unreachable
        or rate limited, it lacks the revision or channel, or a k8s command or another
        snap change is running. To see the cause, run "sudo snap refresh k8s --amend
        --channel=1.33-classic/stable" on node waits-failed-cp-0.shop.k8sd (failed
        to refresh snap: failed to refresh snap: exit status 1)'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:58:05Z"
      message: 'canary k8sd/shop/waits-failed failed: machine waits-failed-cp-0 failed
        once: the refresh did not start. Likely causes: the snap store is unreachable
        or rate limited, it lacks the revision or channel, or a k8s command or another
        snap change is running. To see the cause, run "sudo snap refresh k8s --amend
        --channel=1.33-classic/stable" on node waits-failed-cp-0.shop.k8sd (failed
        to refresh snap: failed to refresh snap: exit status 1)'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: 1549f8b879e80de9315daaf1107d6effcb79933d9c099194baba1831c974deb2
    failed: 1
    failing:
    - message: 'the refresh did not start. Likely causes: the snap store is unreachable
        or rate limited, it lacks the revision or channel, or a k8s command or another
        snap change is running. To see the cause, run "sudo snap refresh k8s --amend
        --channel=1.33-classic/stable" on node waits-failed-cp-0.shop.k8sd (failed
        to refresh snap: failed to refresh snap: exit status 1)'
      name: k8sd/shop/waits-failed
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-10T09:57:50Z"
      hash: 579cc559631bd0f3b0849fa7b4436708600599195cfba9ab5978420565bba744
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":14400000000000},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked"}'
    startedAt: "2027-01-10T09:57:58Z"
    total: 1
    until: act
    waiting:
      message: 'canary k8sd/shop/waits-failed failed: machine waits-failed-cp-0 failed
        once: the refresh did not start. Likely causes: the snap store is unreachable
        or rate limited, it lacks the revision or channel, or a k8s command or another
        snap change is running. To see the cause, run "sudo snap refresh k8s --amend
        --channel=1.33-classic/stable" on node waits-failed-cp-0.shop.k8sd (failed
        to refresh snap: failed to refresh snap: exit status 1)'
      reason: CanaryFailed
      since: "2027-01-10T09:58:05Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      soakSeconds: 14400
      startedAt: "2027-01-10T09:58:05Z"
    - completedAt: "2027-01-10T09:57:58Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-10T09:57:58Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:39Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-finished
    name: waits-finished-3461c
    namespace: fleet
    resourceVersion: "4839"
    uid: b417bd09-0d1f-43d0-94cf-d11046827105
  spec:
    defaults: true
    number: 1
    policy:
      name: waits-finished
      uid: 3cedb1e9-efe9-4d55-a146-aa53067ff152
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    artifacts:
    - cluster: k8sd/shop/waits-finished
      evidence: Passed
      name: v1.33.9
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterMachine
      default: true
      name: workloads
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:15Z"
      message: 1 of 1 cluster succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:15Z"
      message: 1 of 1 cluster succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:52Z"
      message: 1 of 1 cluster succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Stalled
    digest: b61ee2fd405a31c32d53b703d9af36b456e827ecacc330955b6314fa1c6ca034
    done: 1
    endedAt: "2027-01-10T09:59:15Z"
    observedGeneration: 1
    phase: Succeeded
    plan:
      committedAt: "2027-01-10T09:57:59Z"
      hash: 981c176641bc268335f025597bbaf3f4d11bc8eb25cf4205ccfa6f4bb10b3059
      patch: 1
      total: 1
    progress: 1/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterMachine","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:58:07Z"
    total: 1
    waves:
    - closedAt: "2027-01-10T09:59:15Z"
      completedAt: "2027-01-10T09:59:15Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-10T09:58:23Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:36Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-frozen
    name: waits-frozen-fa57c
    namespace: fleet
    resourceVersion: "3732"
    uid: ec974ff1-ad04-47ba-9165-75419c58fdc5
  spec:
    defaults: true
    number: 1
    policy:
      name: waits-frozen
      uid: dcd82bcc-99a5-45af-ab69-cb5627a09d7f
    step: true
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    artifacts:
    - evidence: Untested
      lookup: DevMachineTemplate
      name: v1.33.4 with image=image-july
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:41Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:41Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:58:04Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Stalled
    digest: 394ec318a913e1b39951a86bed04ab529e102670fbfaf01320a15f9412410b47
    frozenByName: 1
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-10T09:57:49Z"
      hash: 4a3a24592a4764681da8755d02e5c45c59c2cf894e38f1edc485787ec0b84a7e
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    total: 1
    until: act
    waiting:
      freeze: waits-frozen
      message: 'provider/shop/idle: frozen by Freeze "waits-frozen" (operator: "the
        policies below wait; see test/released/waits.go") until further notice'
      reason: Frozen
      since: "2027-01-10T09:58:04Z"
    wave: rest
    waves:
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        freeze: waits-frozen
        message: 'provider/shop/idle: frozen by Freeze "waits-frozen" (operator: "the
          policies below wait; see test/released/waits.go") until further notice'
        reason: Frozen
        since: "2027-01-10T09:58:04Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:37Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-halted
    name: waits-halted-1012a
    namespace: fleet
    resourceVersion: "4224"
    uid: 55cf2277-0545-45ee-9abc-ba0c11a72d8b
  spec:
    defaults: true
    number: 1
    policy:
      name: waits-halted
      uid: 3bf7fe4e-f5cb-47aa-a2b9-e495f80e2706
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
  status:
    artifacts:
    - cluster: provider/shop/waits-halted
      evidence: Failed
      lookup: DevMachineTemplate
      name: v1.34.3
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterCluster
      default: true
      name: workloads
    - at: Soak
      default: true
      name: workloads
      waves:
      - canaries
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:43Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:58:30Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:58:30Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: e0e5280a0ed7ad000b7d1bd07c240892b3b0d48c735b3d80e3096311ad31ced8
    failed: 1
    failing:
    - message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      name: provider/shop/waits-halted
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-10T09:57:54Z"
      hash: a40de25b904d8274ce350a7e4e143344e1a120dc6b5d9293e5f900582c8b8c57
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":1800000000000},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"Soak","waves":["canaries"],"hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:58:09Z"
    total: 1
    until: act
    waiting:
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target'
      reason: CanaryFailed
      since: "2027-01-10T09:58:30Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      soakSeconds: 1800
      startedAt: "2027-01-10T09:58:13Z"
    - completedAt: "2027-01-10T09:58:09Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-10T09:58:09Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:39Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-incident
    name: waits-incident-81d4c
    namespace: fleet
    resourceVersion: "4634"
    uid: 61b96e1d-aeaf-4d9f-83c2-7e8fe2796449
  spec:
    defaults: true
    number: 1
    policy:
      name: waits-incident
      uid: 2f53bc94-3e3f-40d8-bdbf-fac599f96899
    step: true
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
  status:
    artifacts:
    - cluster: provider/shop/waits-incident
      evidence: Failed
      lookup: DevMachineTemplate
      name: v1.34.3
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterCluster
      default: true
      name: workloads
    - at: Soak
      default: true
      name: workloads
      waves:
      - canaries
    conditions:
    - lastTransitionTime: "2027-01-10T09:58:40Z"
      message: 'canary provider/shop/waits-incident failed: machine waits-incident-cp-0-new
        was created for v1.34.3 but runs kubelet v1.33.4'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:58:58Z"
      message: 'canary provider/shop/waits-incident failed: machine waits-incident-cp-0-new
        was created for v1.34.3 but runs kubelet v1.33.4'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:58:58Z"
      message: 'canary provider/shop/waits-incident failed: machine waits-incident-cp-0-new
        was created for v1.34.3 but runs kubelet v1.33.4'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: 3b77284b65460b16a8573dcea4d491f7b421762aafc1d973c96fd046fa92179c
    episodes:
    - from: "2027-01-10T09:57:37Z"
      kind: Pause
      until: "2027-01-10T09:58:39Z"
    failed: 1
    failing:
    - message: 'machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet
        v1.33.4. There was no progress for 15s (machine.timeout). Its node image has
        the wrong version: correct it in the catalog or the policy; Cluster API continues
        to upgrade CK8sControlPlane/waits-incident-cp whenever it can; not upgraded:
        MachineDeployment/waits-incident-a. Cluster API may not remediate these pools
        until they are upgraded'
      name: provider/shop/waits-incident
    nextCheckTime: "2027-01-10T10:58:58Z"
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-10T09:58:40Z"
      hash: 07c8121cd7711d02c9000f41088383d75d32ab38631536949f9114d16c9ca3ce
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":14400000000000},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"Soak","waves":["canaries"],"hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:58:41Z"
    total: 1
    until: "2027-01-10T10:58:58Z"
    waiting:
      message: 'canary provider/shop/waits-incident failed: machine waits-incident-cp-0-new
        was created for v1.34.3 but runs kubelet v1.33.4; the hub retries a cluster
        once if its late machine joins'
      reason: CanaryFailed
      since: "2027-01-10T09:58:58Z"
      until: "2027-01-10T10:58:58Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      soakSeconds: 14400
      startedAt: "2027-01-10T09:58:42Z"
    - completedAt: "2027-01-10T09:58:41Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-10T09:58:41Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:37Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-moved
    name: waits-moved-56372
    namespace: fleet
    resourceVersion: "4662"
    uid: aa9398d9-748a-428d-8f4b-fc7e880d4ee2
  spec:
    defaults: true
    number: 1
    policy:
      name: waits-moved
      uid: 8bec20bf-7138-4ee1-9433-019f4a37dbd8
    step: true
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    active: 1
    activeClusters:
    - k8sd/shop/waits-moved
    artifacts:
    - evidence: Untested
      name: v1.33.9
    caveat: the annotation fleet.windlass.dev/accept-unverified starts v1.33.9 without
      follow.after and follow.minAge
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterMachine
      default: true
      name: workloads
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:45Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:58:37Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:45Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Stalled
    digest: 7c53ef6057a1f5add24b4261120b700933e4be47c1557e57d086e233ba5da86e
    observedGeneration: 1
    phase: Paused
    plan:
      committedAt: "2027-01-10T09:57:57Z"
      hash: 2e6872e48f864a29b14d61bb0e6c58747500ea1c0638aadec50aead52e742b46
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterMachine","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:58:00Z"
    total: 1
    until: event
    waiting:
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      reason: ChannelMoved
      since: "2027-01-10T09:58:37Z"
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-10T09:58:02Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:39Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-restarted
    name: waits-restarted-b65d2
    namespace: fleet
    resourceVersion: "4679"
    uid: a1d44898-afda-4388-8341-9fd6ed406b4a
  spec:
    defaults: true
    number: 1
    policy:
      name: waits-restarted
      uid: 8642095c-5f17-470d-a796-a7dd0e5c0877
    step: true
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    actions:
    - at: "2027-01-10T09:59:01Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-restarted
      reason: wrong image
      reference: CHG0042
      specHash: 79913d1d4c7cfe39
      uid: 41a66f87-154d-44dc-a253-b773e1d84a48
      verb: Cancel
    artifacts:
    - cancelled: true
      evidence: Untested
      lookup: DevMachineTemplate
      name: v1.33.7 with image=image-july
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:50Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:01Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:59:01Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Stalled
    digest: a56e24ec924898ee502b53925e0352eb774aef075d819edfd0e2fa7d98b35264
    endedAt: "2027-01-10T09:59:01Z"
    frozenByName: 1
    observedGeneration: 1
    phase: Cancelled
    plan:
      committedAt: "2027-01-10T09:57:58Z"
      hash: 355c7641f606a788010155b55dbf3107499500992eec1aaf7b15b911ad0a6f56
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    total: 1
    wave: rest
    waves:
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:01Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-restarted
    name: waits-restarted-d3f72
    namespace: fleet
    resourceVersion: "4696"
    uid: abe26309-1a16-43fc-9b7a-d2c0094b57fa
  spec:
    action: restart-waits-restarted-b65d2-4jf75
    defaults: true
    number: 2
    policy:
      name: waits-restarted
      uid: 8642095c-5f17-470d-a796-a7dd0e5c0877
    restart:
      at: "2027-01-10T09:59:01Z"
      by: windlass-test
      message: it follows rollout waits-restarted-b65d2
      name: restart-waits-restarted-b65d2-4jf75
      reason: the image is right after all
      verb: Restart
    step: true
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    artifacts:
    - evidence: Untested
      lookup: DevMachineTemplate
      name: v1.33.7 with image=image-july
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:01Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:01Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:59:02Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Stalled
    digest: 144a42af7ff046665c15e388a7cdc81941c9b6a330afe75135a66915cfd427dd
    frozenByName: 1
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-10T09:59:01Z"
      hash: 355c7641f606a788010155b55dbf3107499500992eec1aaf7b15b911ad0a6f56
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    total: 1
    until: act
    waiting:
      freeze: waits-frozen
      message: 'provider/shop/idle: frozen by Freeze "waits-frozen" (operator: "the
        policies below wait; see test/released/waits.go") until further notice'
      reason: Frozen
      since: "2027-01-10T09:59:02Z"
    wave: rest
    waves:
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        freeze: waits-frozen
        message: 'provider/shop/idle: frozen by Freeze "waits-frozen" (operator: "the
          policies below wait; see test/released/waits.go") until further notice'
        reason: Frozen
        since: "2027-01-10T09:59:02Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:33Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
    name: waves-d1c43
    namespace: fleet
    resourceVersion: "4553"
    uid: 67a4b75e-fccc-42e3-a88e-963af6cabb11
  spec:
    defaults: true
    number: 1
    policy:
      name: waves
      uid: 867636df-273e-409c-a8ef-134fd10577af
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
    approvalCounts:
    - count: 1
      wave: rest
    artifacts:
    - evidence: Untested
      name: v1.33.9
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    checks:
    - at: AfterMachine
      default: true
      name: workloads
    - at: AfterCluster
      default: true
      name: workloads
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: 'wave first: 0 of 4 done, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: 'wave first: 0 of 4 done, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: 'wave first: 0 of 4 done, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 4e3928fc96e50d9ddde1317c2bd33692800668ded214842403851fbde973305b
    eta: "2027-01-10T13:57:55Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-10T09:57:38Z"
      hash: eb02ea75b499dae2f7c0d828705e129e1879d4d705d2ad6bc41bf89de04dcb83
      patch: 5
      total: 5
    progress: 0/5
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"first","maxConcurrency":4},{"name":"rest","maxConcurrency":1,"approvals":1}],"calendars":[{"name":"always","hash":"69b8ebb30443ad6d34f213011b1c34a1335538fbd06bb6f28138e1dc4e7edc83"}],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","requestedBy":"windlass-test","checks":[{"name":"workloads","at":"AfterMachine","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:57:41Z"
    total: 5
    wave: first
    waves:
    - active: 4
      maxConcurrency: 4
      name: first
      phase: Progressing
      planned: 4
      startedAt: "2027-01-10T09:57:47Z"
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
        message: wave first must finish first
        reason: WaitingForWave
        since: "2027-01-10T09:57:41Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:37Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: canceled
      fleet.windlass.dev/policy: canceled
      fleet.windlass.dev/rollout: canceled-5a5a4
      fleet.windlass.dev/wave: rest
    name: canceled-5a5a4-a8411590cb
    namespace: fleet
    resourceVersion: "4189"
    uid: f560c0c1-7344-4854-a092-9ae84c32addc
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:33Z"
    canary: false
    cluster:
      name: canceled
      namespace: shop
      uid: 205ca73a-9dd9-42a7-bced-2c7d73ea8d59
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
      endAt: "2027-01-10T11:57:47Z"
      startAt: "2027-01-10T09:57:37Z"
    rollout:
      name: canceled-5a5a4
      uid: fcb7286e-a27f-4e2a-974a-f57d69f8c7f3
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: rest
    workloadCluster:
      name: k8sd-canceled-a8411590cb
      uid: 48d22c5d-987d-44fc-b978-c986f63aad24
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:44Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: canceled-cp-1
    currentWindow: "2027-01-10T09:57:50Z"
    lastProgressAt: "2027-01-10T09:57:55Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: canceled-cp-1
      owner: canceled-cp
      startedAt: "2027-01-10T09:58:14Z"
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
      endedAt: "2027-01-10T09:57:55Z"
      kubelet: v1.33.9
      name: canceled-cp-0
      owner: canceled-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:57:50Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
      1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-10T09:58:09Z"
      kind: CK8sControlPlane
      name: canceled-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:57:48Z"
        state: Applied
    - kind: MachineDeployment
      name: canceled-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runSeconds: 2
    runningSince: "2027-01-10T09:58:09Z"
    since: "2027-01-10T09:58:12Z"
    startedAt: "2027-01-10T09:57:44Z"
    starts: 1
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
    creationTimestamp: "2027-01-10T09:57:40Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: committed
      fleet.windlass.dev/policy: committed
      fleet.windlass.dev/rollout: committed-cc61e
      fleet.windlass.dev/wave: rest
    name: committed-cc61e-f27934d14f
    namespace: fleet
    resourceVersion: "4087"
    uid: ab5b6228-60d3-4d7b-b5e2-47950c59bc5e
  spec:
    artifact: v1.34.3
    behindAtStart: "2027-01-10T09:57:39Z"
    behindSince: "2027-01-10T09:57:39Z"
    canary: false
    cluster:
      name: committed
      namespace: shop
      uid: 45d474f6-8ca0-4097-8e26-4298386abe2e
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Run
    lookup: DevMachineTemplate
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: committed-cp
      role: ControlPlane
      target: clusterAPI=v1.34.3
      version: v1.34.3
    - kind: MachineDeployment
      name: committed-a
      role: Workers
      target: clusterAPI=v1.34.3
      version: v1.34.3
    position: 1
    predicted:
      endAt: "2027-01-10T12:12:50Z"
      startAt: "2027-01-10T09:57:40Z"
    repository:
      name: clusters
      syncTimeout: 15m0s
    rollout:
      name: committed-cc61e
      uid: d487ce46-86b1-4958-8356-0f1522efd539
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      imageCheck: Strict
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: AllowMarked
      workersWithin: 24h0m0s
    wave: rest
    workloadCluster:
      name: provider-committed-f27934d14f
      uid: ca13b496-2825-4712-a1f9-c826aa17c892
  status:
    claimed: true
    commit:
      base: 89546478c5336997fcadab9c5c4d4c1492438d13
      edits:
      - from: v1.33.4
        id: c09bd6db8cd63941
        to: v1.34.3
      hash: bbc01a409e55fb5bf7acc3436b3570a8c4792782
      missing:
      - the version of CK8sControlPlane/committed-cp
      - the version of MachineDeployment/committed-a
      since: "2027-01-10T09:58:25Z"
      templates:
        CK8sControlPlane/committed-cp: committed-cp
        MachineDeployment/committed-a: committed-a,committed-a
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:40Z"
      message: waiting for the GitOps tool to apply commit bbc01a409e55 of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:58:13Z"
      message: waiting for the GitOps tool to apply commit bbc01a409e55 of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:40Z"
      message: waiting for the GitOps tool to apply commit bbc01a409e55 of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/committed-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: committed-cp-0
      owner: committed-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: committed-cp-1
      owner: committed-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: committed-cp-2
      owner: committed-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: committed-a-0
      owner: committed-a
      state: Idle
    maxAttempts: 3
    message: waiting for the GitOps tool to apply commit bbc01a409e55 of ClusterRepository
      clusters
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-10T09:58:23Z"
      kind: CK8sControlPlane
      name: committed-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:58:26Z"
        state: Accepted
    - hold:
        since: "2027-01-10T09:58:21Z"
        state: Applied
      kind: MachineDeployment
      name: committed-a
      phase: Pending
      role: Workers
      total: 1
      write:
        since: "2027-01-10T09:58:26Z"
        state: Accepted
    phase: Progressing
    reason: WaitingForSync
    runSeconds: 6
    since: "2027-01-10T09:58:26Z"
    startedAt: "2027-01-10T09:58:13Z"
    starts: 1
    summary:
      cluster: provider/shop/committed
      cp: 0/3
      tries: 0/3
      until: "2027-01-10T10:13:25Z"
      workers: 0/1
    until: "2027-01-10T10:13:25Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/predicted-generation: "2"
    creationTimestamp: "2027-01-10T09:57:55Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: defaulted-rest
      fleet.windlass.dev/policy: defaulted
      fleet.windlass.dev/rollout: defaulted-9a469
      fleet.windlass.dev/wave: rest
    name: defaulted-9a469-06080ee947
    namespace: fleet
    resourceVersion: "5651"
    uid: dc13d183-80a0-4495-b6d0-621f30bfff29
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:39Z"
    canary: false
    cluster:
      name: defaulted-rest
      namespace: shop
      uid: 0f9175ad-1746-47ca-887c-a37d1744acec
    from:
    - v1.33.4
    intent: Wait
    managementCluster: k8sd
    owners:
    - kind: CK8sControlPlane
      name: defaulted-rest-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: defaulted-rest-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 2
    predicted:
      endAt: "2027-01-10T16:00:38Z"
      startAt: "2027-01-10T14:00:28Z"
    rollout:
      name: defaulted-9a469
      uid: fa804b1f-efa1-4abd-a053-103261414afe
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: rest
    workloadCluster:
      name: k8sd-defaulted-rest-06080ee947
      uid: db51af2f-11e9-43c5-8dbb-3bce4fb3f78f
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:55Z"
      message: its rollout has not started it yet
      observedGeneration: 2
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:55Z"
      message: its rollout has not started it yet
      observedGeneration: 2
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:55Z"
      message: its rollout has not started it yet
      observedGeneration: 2
      reason: Waiting
      status: "False"
      type: Stalled
    currentMachine: defaulted-rest-cp-0
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: defaulted-rest-cp-0
      owner: defaulted-rest-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: defaulted-rest-cp-1
      owner: defaulted-rest-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: defaulted-rest-cp-2
      owner: defaulted-rest-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: defaulted-rest-a-0
      owner: defaulted-rest-a
      state: Idle
    maxAttempts: 3
    message: its rollout has not started it yet
    observedGeneration: 2
    owners:
    - kind: CK8sControlPlane
      name: defaulted-rest-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: defaulted-rest-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Waiting
    settled: true
    since: "2027-01-10T09:57:55Z"
    summary:
      cluster: k8sd/shop/defaulted-rest
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:55Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: defaulted-canary
      fleet.windlass.dev/policy: defaulted
      fleet.windlass.dev/rollout: defaulted-9a469
      fleet.windlass.dev/wave: canaries
    name: defaulted-9a469-8f09c307f8
    namespace: fleet
    resourceVersion: "5558"
    uid: 5ed6444b-2b4f-4db9-94da-cb7790b810b6
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:39Z"
    canary: true
    cluster:
      name: defaulted-canary
      namespace: shop
      uid: e1691d2e-9711-4aa2-b029-f458a0485650
    from:
    - v1.33.4
    intent: Run
    managementCluster: k8sd
    owners:
    - kind: CK8sControlPlane
      name: defaulted-canary-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: defaulted-canary-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 1
    predicted:
      endAt: "2027-01-10T11:58:05Z"
      startAt: "2027-01-10T09:57:55Z"
    rollout:
      name: defaulted-9a469
      uid: fa804b1f-efa1-4abd-a053-103261414afe
    start:
      approvals:
      - at: "2027-01-10T09:59:37Z"
        by: approver
        name: defaulted-canaries-approver
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: canaries
    workloadCluster:
      name: k8sd-defaulted-canary-8f09c307f8
      uid: 02c4de1a-8e9a-4cd1-9cf6-02d4f755a78d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-10T10:00:28Z"
      message: the upgrade is complete. Verified with kubelet versions, the API server's
        /version, Nodes, k8sd's Upgrades
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T10:00:28Z"
      message: the upgrade is complete. Verified with kubelet versions, the API server's
        /version, Nodes, k8sd's Upgrades
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:55Z"
      message: the upgrade is complete. Verified with kubelet versions, the API server's
        /version, Nodes, k8sd's Upgrades
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2027-01-10T09:59:40Z"
    endedAt: "2027-01-10T10:00:28Z"
    lastProgressAt: "2027-01-10T10:00:18Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T10:00:18Z"
      kubelet: v1.33.9
      name: defaulted-canary-a-0
      owner: defaulted-canary-a
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T10:00:17Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T10:00:07Z"
      kubelet: v1.33.9
      name: defaulted-canary-cp-2
      owner: defaulted-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T10:00:06Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:59:55Z"
      kubelet: v1.33.9
      name: defaulted-canary-cp-1
      owner: defaulted-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:59:54Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:59:42Z"
      kubelet: v1.33.9
      name: defaulted-canary-cp-0
      owner: defaulted-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:59:40Z"
      state: Idle
    maxAttempts: 3
    message: the upgrade is complete. Verified with kubelet versions, the API server's
      /version, Nodes, k8sd's Upgrades
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      - source: APIServer
      - source: Nodes
      - source: K8sdUpgrade
      grantedAt: "2027-01-10T10:00:05Z"
      kind: CK8sControlPlane
      name: defaulted-canary-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:59:40Z"
        state: Applied
    - done: 1
      evidence:
      - source: Kubelets
      - source: Nodes
      grantedAt: "2027-01-10T10:00:17Z"
      kind: MachineDeployment
      name: defaulted-canary-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-10T10:00:17Z"
        state: Applied
    phase: Succeeded
    provenSince: "2027-01-10T10:00:18Z"
    reason: Proven
    runSeconds: 10
    settled: true
    since: "2027-01-10T10:00:28Z"
    startedAt: "2027-01-10T09:59:37Z"
    starts: 1
    summary:
      cluster: k8sd/shop/defaulted-canary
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
    creationTimestamp: "2027-01-10T09:57:34Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: ended
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-a4f4c
      fleet.windlass.dev/wave: rest
    name: ended-a4f4c-3cdecbaead
    namespace: fleet
    resourceVersion: "4750"
    uid: cd7f4088-9489-4d8a-86f4-7cff8ebda99d
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:33Z"
    canary: false
    cluster:
      name: ended
      namespace: shop
      uid: 8cddad5e-946c-43c6-ab0f-56e323ae3979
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
      endAt: "2027-01-10T11:57:44Z"
      startAt: "2027-01-10T09:57:34Z"
    rollout:
      name: ended-a4f4c
      uid: 048ae71f-fe50-4eb6-8309-71a0f621bea1
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: rest
    workloadCluster:
      name: k8sd-ended-3cdecbaead
      uid: b3cb8784-1842-4cde-8516-947b3da16027
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:06Z"
      message: the upgrade is complete. Verified with kubelet versions, the API server's
        /version, Nodes, k8sd's Upgrades
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:06Z"
      message: the upgrade is complete. Verified with kubelet versions, the API server's
        /version, Nodes, k8sd's Upgrades
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:34Z"
      message: the upgrade is complete. Verified with kubelet versions, the API server's
        /version, Nodes, k8sd's Upgrades
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2027-01-10T09:57:48Z"
    endedAt: "2027-01-10T09:59:06Z"
    lastProgressAt: "2027-01-10T09:58:56Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:58:56Z"
      kubelet: v1.33.9
      name: ended-a-0
      owner: ended-a
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:58:55Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:58:44Z"
      kubelet: v1.33.9
      name: ended-cp-2
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:58:41Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:58:28Z"
      kubelet: v1.33.9
      name: ended-cp-1
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:58:23Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:57:54Z"
      kubelet: v1.33.9
      name: ended-cp-0
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:57:48Z"
      state: Idle
    maxAttempts: 3
    message: the upgrade is complete. Verified with kubelet versions, the API server's
      /version, Nodes, k8sd's Upgrades
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      - source: APIServer
      - source: Nodes
      - source: K8sdUpgrade
      grantedAt: "2027-01-10T09:58:40Z"
      kind: CK8sControlPlane
      name: ended-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:57:47Z"
        state: Applied
    - done: 1
      evidence:
      - source: Kubelets
      - source: Nodes
      grantedAt: "2027-01-10T09:58:55Z"
      kind: MachineDeployment
      name: ended-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-10T09:58:55Z"
        state: Applied
    phase: Succeeded
    provenSince: "2027-01-10T09:58:56Z"
    reason: Proven
    runSeconds: 10
    settled: true
    since: "2027-01-10T09:59:06Z"
    startedAt: "2027-01-10T09:57:38Z"
    starts: 1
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
    creationTimestamp: "2027-01-10T09:57:40Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: imaged
      fleet.windlass.dev/policy: imaged
      fleet.windlass.dev/rollout: imaged-97d8a
      fleet.windlass.dev/wave: rest
    name: imaged-97d8a-867b9040ae
    namespace: fleet
    resourceVersion: "3854"
    uid: bdbb5164-ca2a-411a-82e9-2c833643c59c
  spec:
    artifact: v1.33.4 with image=image-july
    behindSince: "2027-01-10T09:57:33Z"
    canary: false
    cluster:
      name: imaged
      namespace: shop
      uid: ff1c2b91-fc35-4f59-b75b-d74366a99ba4
    clusterAPI:
      variables:
      - name: image
        value: image-july
    from:
    - v1.33.4
    intent: Run
    lookup: DevMachineTemplate
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: imaged-cp
      role: ControlPlane
      target: clusterAPI=v1.33.4
      version: v1.33.4
    - kind: MachineDeployment
      name: imaged-a
      role: Workers
      target: clusterAPI=v1.33.4
      version: v1.33.4
    position: 1
    predicted:
      endAt: "2027-01-10T11:57:50Z"
      startAt: "2027-01-10T09:57:40Z"
    rollout:
      name: imaged-97d8a
      uid: 80d4c73c-362a-4230-9eb6-61cdb3a54982
    start:
      from:
      - v1.33.4
      variables:
      - from: image-june
        name: image
        to: image-july
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      imageCheck: Strict
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: AllowMarked
      workersWithin: 24h0m0s
    usualChanges:
    - from: image-june
      name: image
      to: image-july
    variables:
    - from: image-june
      name: image
      to: image-july
    wave: rest
    workloadCluster:
      name: provider-imaged-867b9040ae
      uid: 4804134b-8d86-4485-8ea5-df36574594b2
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:41Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:59Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:41Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/imaged-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: imaged-cp-0
      owner: imaged-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: imaged-cp-1
      owner: imaged-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: imaged-cp-2
      owner: imaged-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: imaged-a-0
      owner: imaged-a
      state: Idle
    maxAttempts: 3
    message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
      still have "image-june", so it keeps its node image. Correct the patches of
      the ClusterClass, or target.clusterAPI.variables. If no template is meant to
      change, remove the annotation windlass.dev/previous-variables from the Cluster'
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-10T09:58:06Z"
      kind: CK8sControlPlane
      name: imaged-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:58:08Z"
        state: Applied
      written: true
    - hold:
        since: "2027-01-10T09:58:03Z"
        state: Applied
      kind: MachineDeployment
      name: imaged-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2027-01-10T09:58:08Z"
        state: Applied
      written: true
    phase: Progressing
    reason: ReplacementBlocked
    runningSince: "2027-01-10T09:58:02Z"
    since: "2027-01-10T09:58:08Z"
    startedAt: "2027-01-10T09:57:59Z"
    starts: 1
    summary:
      cluster: provider/shop/imaged
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:36Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: kept-rest
      fleet.windlass.dev/policy: minor-1-33-kept
      fleet.windlass.dev/rollout: minor-1-33-kept-88818
      fleet.windlass.dev/wave: kept-rest
    name: minor-1-33-kept-88818-8711ef7c56
    namespace: fleet
    resourceVersion: "5022"
    uid: 77b1129f-d0e2-41b3-8262-e9f014ef26ef
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: kept-rest
      namespace: shop
      uid: 054a943a-4fb3-4779-8b2e-e99112733e89
    from:
    - v1.32.3
    intent: Wait
    managementCluster: k8sd
    owners:
    - kind: CK8sControlPlane
      name: kept-rest-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: kept-rest-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 2
    predicted:
      endAt: "2027-01-11T13:59:56Z"
      startAt: "2027-01-11T11:59:46Z"
    rollout:
      name: minor-1-33-kept-88818
      uid: dd09cc7f-55db-4b08-906c-2c063c3299ed
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: kept-rest
    workloadCluster:
      name: k8sd-kept-rest-8711ef7c56
      uid: 9ad1967e-c681-437e-943c-1da2e02d5d4d
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:36Z"
      message: its rollout has not started it yet
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:36Z"
      message: its rollout has not started it yet
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:59:36Z"
      message: its rollout has not started it yet
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Stalled
    currentMachine: kept-rest-cp-0
    machines:
    - architecture: amd64
      kubelet: v1.32.3
      name: kept-rest-cp-0
      owner: kept-rest-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.32.3
      name: kept-rest-cp-1
      owner: kept-rest-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.32.3
      name: kept-rest-cp-2
      owner: kept-rest-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.32.3
      name: kept-rest-a-0
      owner: kept-rest-a
      state: Idle
    maxAttempts: 3
    message: its rollout has not started it yet
    observedGeneration: 1
    owners:
    - kind: CK8sControlPlane
      name: kept-rest-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: kept-rest-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Waiting
    settled: true
    since: "2027-01-10T09:59:36Z"
    summary:
      cluster: k8sd/shop/kept-rest
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:36Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: kept-canary
      fleet.windlass.dev/policy: minor-1-33-kept
      fleet.windlass.dev/rollout: minor-1-33-kept-88818
      fleet.windlass.dev/wave: canaries
    name: minor-1-33-kept-88818-aaa2537e36
    namespace: fleet
    resourceVersion: "5456"
    uid: 98cf9d72-4b25-40d8-8e80-9e621ae29cfe
  spec:
    artifact: v1.33.9
    canary: true
    cluster:
      name: kept-canary
      namespace: shop
      uid: 67ede520-2183-4ad2-bfed-1aabad0871f1
    from:
    - v1.32.3
    intent: Run
    managementCluster: k8sd
    owners:
    - kind: CK8sControlPlane
      name: kept-canary-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: kept-canary-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 1
    predicted:
      endAt: "2027-01-10T11:59:46Z"
      startAt: "2027-01-10T09:59:36Z"
    rollout:
      name: minor-1-33-kept-88818
      uid: dd09cc7f-55db-4b08-906c-2c063c3299ed
    start:
      from:
      - v1.32.3
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: canaries
    workloadCluster:
      name: k8sd-kept-canary-aaa2537e36
      uid: 2d61f6f9-c679-478c-9a2d-d7afea47100b
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:36Z"
      message: 'CK8sControlPlane/kept-canary-cp: machine kept-canary-cp-2 is being
        upgraded, 2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:36Z"
      message: 'CK8sControlPlane/kept-canary-cp: machine kept-canary-cp-2 is being
        upgraded, 2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:59:36Z"
      message: 'CK8sControlPlane/kept-canary-cp: machine kept-canary-cp-2 is being
        upgraded, 2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: kept-canary-cp-2
    currentWindow: "2027-01-10T09:59:38Z"
    lastProgressAt: "2027-01-10T09:59:53Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.32.3
      name: kept-canary-cp-2
      owner: kept-canary-cp
      startedAt: "2027-01-10T10:00:03Z"
      state: InProgress
    - architecture: amd64
      kubelet: v1.32.3
      name: kept-canary-a-0
      owner: kept-canary-a
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:59:53Z"
      kubelet: v1.33.9
      name: kept-canary-cp-1
      owner: kept-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:59:52Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:59:41Z"
      kubelet: v1.33.9
      name: kept-canary-cp-0
      owner: kept-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:59:38Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/kept-canary-cp: machine kept-canary-cp-2 is being upgraded,
      2 of 3 done'
    observedGeneration: 2
    owners:
    - done: 2
      grantedAt: "2027-01-10T10:00:03Z"
      kind: CK8sControlPlane
      name: kept-canary-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:59:38Z"
        state: Applied
    - kind: MachineDeployment
      name: kept-canary-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-10T10:00:03Z"
    since: "2027-01-10T10:00:03Z"
    startedAt: "2027-01-10T09:59:36Z"
    starts: 1
    summary:
      cluster: k8sd/shop/kept-canary
      cp: 2/3
      tries: 1/3
      workers: 0/1
    until: event
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:36Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: stopped
      fleet.windlass.dev/policy: minor-1-33-stopped
      fleet.windlass.dev/rollout: minor-1-33-stopped-bab03
      fleet.windlass.dev/wave: canaries
    name: minor-1-33-stopped-bab03-4e47241ba4
    namespace: fleet
    resourceVersion: "5443"
    uid: e10c9be4-090f-4025-b55d-1bc910ab8cd1
  spec:
    artifact: v1.33.9
    canary: true
    cluster:
      name: stopped
      namespace: shop
      uid: 11d790db-a0a9-4024-a4f9-6c8a38ac826f
    from:
    - v1.32.3
    intent: Run
    managementCluster: k8sd
    owners:
    - kind: CK8sControlPlane
      name: stopped-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: stopped-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 1
    predicted:
      endAt: "2027-01-10T11:59:46Z"
      startAt: "2027-01-10T09:59:36Z"
    rollout:
      name: minor-1-33-stopped-bab03
      uid: 5b6de9cd-c8e7-4128-b192-140ebffb8439
    start:
      from:
      - v1.32.3
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: canaries
    workloadCluster:
      name: k8sd-stopped-4e47241ba4
      uid: fd221cd3-ac1a-436c-81d8-04bd931e09aa
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:36Z"
      message: 'CK8sControlPlane/stopped-cp: machine stopped-cp-2 is being upgraded,
        2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:37Z"
      message: 'CK8sControlPlane/stopped-cp: machine stopped-cp-2 is being upgraded,
        2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:59:36Z"
      message: 'CK8sControlPlane/stopped-cp: machine stopped-cp-2 is being upgraded,
        2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: stopped-cp-2
    currentWindow: "2027-01-10T09:59:39Z"
    lastProgressAt: "2027-01-10T09:59:54Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.32.3
      name: stopped-cp-2
      owner: stopped-cp
      startedAt: "2027-01-10T10:00:04Z"
      state: InProgress
    - architecture: amd64
      kubelet: v1.32.3
      name: stopped-a-0
      owner: stopped-a
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:59:54Z"
      kubelet: v1.33.9
      name: stopped-cp-1
      owner: stopped-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:59:53Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:59:42Z"
      kubelet: v1.33.9
      name: stopped-cp-0
      owner: stopped-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:59:39Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/stopped-cp: machine stopped-cp-2 is being upgraded,
      2 of 3 done'
    observedGeneration: 2
    owners:
    - done: 2
      grantedAt: "2027-01-10T10:00:04Z"
      kind: CK8sControlPlane
      name: stopped-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:59:39Z"
        state: Applied
    - kind: MachineDeployment
      name: stopped-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-10T10:00:04Z"
    since: "2027-01-10T10:00:04Z"
    startedAt: "2027-01-10T09:59:37Z"
    starts: 1
    summary:
      cluster: k8sd/shop/stopped
      cp: 2/3
      tries: 1/3
      workers: 0/1
    until: event
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:47Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: proposed
      fleet.windlass.dev/policy: proposed
      fleet.windlass.dev/rollout: proposed-5526e
      fleet.windlass.dev/wave: rest
    name: proposed-5526e-ca67d00a45
    namespace: fleet
    resourceVersion: "4021"
    uid: 32663389-119f-4727-8a81-bfd612285532
  spec:
    artifact: v1.34.3
    behindAtStart: "2027-01-10T09:57:39Z"
    behindSince: "2027-01-10T09:57:39Z"
    canary: false
    cluster:
      name: proposed
      namespace: shop
      uid: 07bccbb0-73f8-4db1-a3ec-1e29218ff7a9
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Run
    lookup: DevMachineTemplate
    managementCluster: provider
    notAfterFor: ControlPlane
    owners:
    - kind: CK8sControlPlane
      name: proposed-cp
      role: ControlPlane
      target: clusterAPI=v1.34.3
      version: v1.34.3
    - kind: MachineDeployment
      name: proposed-a
      role: Workers
      target: clusterAPI=v1.34.3
      version: v1.34.3
    position: 1
    predicted:
      endAt: "2027-01-10T12:12:57Z"
      startAt: "2027-01-10T09:57:47Z"
    repository:
      name: reviewed
      syncTimeout: 15m0s
    rollout:
      name: proposed-5526e
      uid: a2cb3061-62da-4bf1-91f5-c173e14ddb3f
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      imageCheck: Strict
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: AllowMarked
      workersWithin: 24h0m0s
    wave: rest
    workloadCluster:
      name: provider-proposed-ca67d00a45
      uid: ca0a529f-d0f5-424b-a39e-fae5036fd48d
  status:
    claimed: true
    commit:
      base: 89546478c5336997fcadab9c5c4d4c1492438d13
      edits:
      - from: v1.33.4
        id: 78c5fc5f4b9aaecc
        to: v1.34.3
      missing:
      - the version of CK8sControlPlane/proposed-cp
      - the version of MachineDeployment/proposed-a
      proposal:
        branch: windlass/provider/shop/proposed/v1.34.3-3e87259d84f6
        edits: 8cbd45feec8934bb5657ef86247ae882
        hash: f99b680ac506b85fd43ec259f15545aec174fe8d
        since: "2027-01-10T09:58:17Z"
        values:
        - f1f2a3138b840de7c7
      since: "2027-01-10T09:58:17Z"
      templates:
        CK8sControlPlane/proposed-cp: proposed-cp
        MachineDeployment/proposed-a: proposed-a,proposed-a
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:48Z"
      message: branch windlass/provider/shop/proposed/v1.34.3-3e87259d84f6 of ClusterRepository
        reviewed awaits its merge into main
      observedGeneration: 2
      reason: WaitingForMerge
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:58:02Z"
      message: branch windlass/provider/shop/proposed/v1.34.3-3e87259d84f6 of ClusterRepository
        reviewed awaits its merge into main
      observedGeneration: 2
      reason: WaitingForMerge
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:48Z"
      message: branch windlass/provider/shop/proposed/v1.34.3-3e87259d84f6 of ClusterRepository
        reviewed awaits its merge into main
      observedGeneration: 2
      reason: WaitingForMerge
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/proposed-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: proposed-cp-0
      owner: proposed-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: proposed-cp-1
      owner: proposed-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: proposed-cp-2
      owner: proposed-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: proposed-a-0
      owner: proposed-a
      state: Idle
    maxAttempts: 3
    message: branch windlass/provider/shop/proposed/v1.34.3-3e87259d84f6 of ClusterRepository
      reviewed awaits its merge into main
    observedGeneration: 2
    owners:
    - kind: CK8sControlPlane
      name: proposed-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: proposed-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: WaitingForMerge
    runSeconds: 11
    since: "2027-01-10T09:58:22Z"
    startedAt: "2027-01-10T09:58:02Z"
    starts: 1
    summary:
      cluster: provider/shop/proposed
      cp: 0/3
      tries: 0/3
      until: "2027-01-13T09:58:17Z"
      workers: 0/1
    until: "2027-01-13T09:58:17Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/predicted-generation: "2"
    creationTimestamp: "2027-01-10T09:57:37Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: rejected
      fleet.windlass.dev/policy: rejected
      fleet.windlass.dev/rollout: rejected-1c596
      fleet.windlass.dev/wave: rest
    name: rejected-1c596-a3f1769dbb
    namespace: fleet
    resourceVersion: "4483"
    uid: 8a2e06de-f6d7-40a7-befd-32517e5c28e6
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:33Z"
    canary: false
    cluster:
      name: rejected
      namespace: shop
      uid: ea10ebc0-0b65-4477-b9b4-847695b27202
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
    rollout:
      name: rejected-1c596
      uid: 0530450c-a002-458e-a420-ab2e284c2c0f
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: rest
    workloadCluster:
      name: beside-rejected-a3f1769dbb
      uid: 658a9667-4ac0-4cc8-a1e0-bba989e7a88c
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: its rollout has not started it yet
      observedGeneration: 2
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: its rollout has not started it yet
      observedGeneration: 2
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: its rollout has not started it yet
      observedGeneration: 2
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
    message: its rollout has not started it yet
    observedGeneration: 2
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
    since: "2027-01-10T09:57:37Z"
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
    creationTimestamp: "2027-01-10T09:57:39Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: queued
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-43188
      fleet.windlass.dev/wave: rest
    name: replaced-43188-385933fb32
    namespace: fleet
    resourceVersion: "3130"
    uid: 5efd46b5-1335-4b4c-8908-a3f268cff15b
  spec:
    artifact: v1.34.3
    behindSince: "2027-01-10T09:57:38Z"
    canary: false
    cluster:
      name: queued
      namespace: shop
      uid: b5d590ed-e1c3-4324-9d09-304cc147f839
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Wait
    lookup: DevMachineTemplate
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: queued-cp
      previousVersion: v1.33.4
      role: ControlPlane
      target: clusterAPI=v1.34.3
      version: v1.34.3
    - kind: MachineDeployment
      name: queued-a
      previousVersion: v1.33.4
      role: Workers
      target: clusterAPI=v1.34.3
      version: v1.34.3
    position: 2
    predicted:
      endAt: "2027-01-10T13:58:00Z"
      startAt: "2027-01-10T11:57:50Z"
    rollout:
      name: replaced-43188
      uid: e0c49212-4bb5-4a87-bf13-4c08b76fc3c9
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      imageCheck: Strict
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: AllowMarked
      workersWithin: 24h0m0s
    wave: rest
    workloadCluster:
      name: provider-queued-385933fb32
      uid: b0bb8195-a836-42de-a5cd-93eda724a737
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: its rollout has not started it yet
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: its rollout has not started it yet
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: its rollout has not started it yet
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
    message: its rollout has not started it yet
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
    since: "2027-01-10T09:57:39Z"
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
    creationTimestamp: "2027-01-10T09:57:39Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: replaced
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-43188
      fleet.windlass.dev/wave: canaries
    name: replaced-43188-e988b073ee
    namespace: fleet
    resourceVersion: "3723"
    uid: fb8abd16-d68f-43fd-962c-e9caa40bd6d6
  spec:
    artifact: v1.34.3
    behindAtStart: "2027-01-10T09:57:39Z"
    behindSince: "2027-01-10T09:57:38Z"
    canary: true
    cluster:
      name: replaced
      namespace: shop
      uid: 46cbd2c3-6391-458d-a5f8-3423f7a0d90e
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Run
    lookup: DevMachineTemplate
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: replaced-cp
      previousVersion: v1.33.4
      role: ControlPlane
      target: clusterAPI=v1.34.3
      version: v1.34.3
    - kind: MachineDeployment
      name: replaced-a
      previousVersion: v1.33.4
      role: Workers
      target: clusterAPI=v1.34.3
      version: v1.34.3
    position: 1
    predicted:
      endAt: "2027-01-10T11:57:49Z"
      startAt: "2027-01-10T09:57:39Z"
    rollout:
      name: replaced-43188
      uid: e0c49212-4bb5-4a87-bf13-4c08b76fc3c9
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      imageCheck: Strict
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: AllowMarked
      workersWithin: 24h0m0s
    wave: canaries
    workloadCluster:
      name: provider-replaced-e988b073ee
      uid: 457c75d5-5765-4e4a-868c-f1d78738c5e0
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:51Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/replaced-cp
    currentWindow: "2027-01-10T09:57:58Z"
    lastProgressAt: "2027-01-10T09:57:58Z"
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
      endedAt: "2027-01-10T09:57:58Z"
      kubelet: v1.34.3
      name: replaced-cp-0-new
      owner: replaced-cp
      release: clusterAPI=v1.34.3
      startedAt: "2027-01-10T09:57:58Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
      1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-10T09:57:56Z"
      joined: true
      kind: CK8sControlPlane
      name: replaced-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:57:58Z"
        state: Applied
      written: true
    - kind: MachineDeployment
      name: replaced-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-10T09:57:58Z"
    since: "2027-01-10T09:57:58Z"
    startedAt: "2027-01-10T09:57:51Z"
    starts: 1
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
    creationTimestamp: "2027-01-10T10:00:48Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: rolled-back
      fleet.windlass.dev/policy: rolled-back
      fleet.windlass.dev/rollout: rolled-back-2b012
      fleet.windlass.dev/wave: rollback
    name: rolled-back-2b012-5292a86abc
    namespace: fleet
    resourceVersion: "5766"
    uid: 1225d50f-0767-48a4-b275-61ddd83a22c2
  spec:
    artifact: v1.33.4 with image-june
    behindSince: "2027-01-10T09:57:38Z"
    canary: false
    cluster:
      name: rolled-back
      namespace: shop
      uid: e9d6b1a4-df0e-494c-b62d-4a354eec7908
    clusterAPI:
      variables:
      - name: image
        value: image-june
    from:
    - v1.33.4
    intent: Run
    lookup: DevMachineTemplate
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: rolled-back-cp
      role: ControlPlane
      target: clusterAPI=v1.33.4
      version: v1.33.4
    - kind: MachineDeployment
      name: rolled-back-a
      role: Workers
      target: clusterAPI=v1.33.4
      version: v1.33.4
    policyWave: canaries
    position: 1
    predicted:
      endAt: "2027-01-10T12:00:58Z"
      startAt: "2027-01-10T10:00:48Z"
    repair: true
    restores: true
    rollout:
      name: rolled-back-2b012
      uid: 6bd9d60a-704c-4518-97fe-7202727150d7
    start:
      from:
      - v1.33.4
      variables:
      - from: image-july
        name: image
        to: image-june
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      imageCheck: Strict
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: AllowMarked
      workersWithin: 24h0m0s
    usualChanges:
    - from: image-july
      name: image
      to: image-june
    - from: image-june
      name: image
      to: image-june
    variables:
    - from: image-july
      name: image
      to: image-june
    wave: rollback
    workloadCluster:
      name: provider-rolled-back-5292a86abc
      uid: 6774d2b1-5279-430f-a8cf-42ea1f43ef52
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-10T10:00:48Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/rolled-back-cp
        still have "image-july", so it keeps its node image'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T10:00:48Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/rolled-back-cp
        still have "image-july", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T10:00:48Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/rolled-back-cp
        still have "image-july", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/rolled-back-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: rolled-back-cp-0-new
      owner: rolled-back-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: rolled-back-cp-1-new
      owner: rolled-back-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: rolled-back-cp-2-new
      owner: rolled-back-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: rolled-back-a-0-new
      owner: rolled-back-a
      state: Idle
    maxAttempts: 3
    message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/rolled-back-cp
      still have "image-july", so it keeps its node image. Correct the patches of
      the ClusterClass, or target.clusterAPI.variables. If no template is meant to
      change, remove the annotation windlass.dev/previous-variables from the Cluster'
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-10T10:00:49Z"
      kind: CK8sControlPlane
      name: rolled-back-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T10:00:49Z"
        state: Applied
      written: true
    - hold:
        since: "2027-01-10T10:00:49Z"
        state: Applied
      kind: MachineDeployment
      name: rolled-back-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2027-01-10T10:00:49Z"
        state: Applied
      written: true
    phase: Progressing
    reason: ReplacementBlocked
    runningSince: "2027-01-10T10:00:49Z"
    since: "2027-01-10T10:00:49Z"
    startedAt: "2027-01-10T10:00:48Z"
    starts: 1
    summary:
      cluster: provider/shop/rolled-back
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:02Z"
    generation: 4
    labels:
      fleet.windlass.dev/cluster: rolled-back
      fleet.windlass.dev/policy: rolled-back
      fleet.windlass.dev/rollout: rolled-back-eb4dc
      fleet.windlass.dev/wave: canaries
    name: rolled-back-eb4dc-5292a86abc
    namespace: fleet
    resourceVersion: "5744"
    uid: 922306ea-21d8-4327-a9c9-1b52f6f14b3d
  spec:
    artifact: v1.33.4 with image=image-july
    behindSince: "2027-01-10T09:57:38Z"
    canary: true
    cluster:
      name: rolled-back
      namespace: shop
      uid: e9d6b1a4-df0e-494c-b62d-4a354eec7908
    clusterAPI:
      variables:
      - name: image
        value: image-july
    from:
    - v1.33.4
    intent: Withdraw
    lookup: DevMachineTemplate
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: rolled-back-cp
      role: ControlPlane
      target: clusterAPI=v1.33.4
      version: v1.33.4
    - kind: MachineDeployment
      name: rolled-back-a
      role: Workers
      target: clusterAPI=v1.33.4
      version: v1.33.4
    position: 1
    predicted:
      endAt: "2027-01-10T11:58:06Z"
      startAt: "2027-01-10T09:57:56Z"
    rolledBackBy: rolled-back-2b012
    rollout:
      name: rolled-back-eb4dc
      uid: 66bb41fb-c279-4ee3-9bdd-a160809117f0
    start:
      from:
      - v1.33.4
      variables:
      - from: image-june
        name: image
        to: image-july
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      imageCheck: Strict
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: AllowMarked
      workersWithin: 24h0m0s
    usualChanges:
    - from: image-june
      name: image
      to: image-july
    - from: image-july
      name: image
      to: image-july
    variables:
    - from: image-june
      name: image
      to: image-july
    wave: canaries
    workloadCluster:
      name: provider-rolled-back-5292a86abc
      uid: 6774d2b1-5279-430f-a8cf-42ea1f43ef52
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:58:02Z"
      message: 'after the upgrade: check rolled-back failed: Cluster shop/rolled-back
        does not satisfy the expression'
      observedGeneration: 4
      reason: CheckFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T10:00:47Z"
      message: 'after the upgrade: check rolled-back failed: Cluster shop/rolled-back
        does not satisfy the expression'
      observedGeneration: 4
      reason: CheckFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T10:00:47Z"
      message: 'after the upgrade: check rolled-back failed: Cluster shop/rolled-back
        does not satisfy the expression'
      observedGeneration: 4
      reason: CheckFailed
      status: "True"
      type: Stalled
    currentMachine: CK8sControlPlane/rolled-back-cp
    endedAt: "2027-01-10T10:00:47Z"
    failedTemplates: cd51311c3a9955b95da3393bd0ff6f25
    lastProgressAt: "2027-01-10T10:00:30Z"
    machines:
    - architecture: amd64
      endedAt: "2027-01-10T10:00:30Z"
      kubelet: v1.33.4
      name: rolled-back-cp-0-new
      owner: rolled-back-cp
      release: clusterAPI=v1.33.4
      state: Idle
    - architecture: amd64
      endedAt: "2027-01-10T10:00:30Z"
      kubelet: v1.33.4
      name: rolled-back-cp-1-new
      owner: rolled-back-cp
      release: clusterAPI=v1.33.4
      state: Idle
    - architecture: amd64
      endedAt: "2027-01-10T10:00:30Z"
      kubelet: v1.33.4
      name: rolled-back-cp-2-new
      owner: rolled-back-cp
      release: clusterAPI=v1.33.4
      state: Idle
    - architecture: amd64
      endedAt: "2027-01-10T10:00:30Z"
      kubelet: v1.33.4
      name: rolled-back-a-0-new
      owner: rolled-back-a
      release: clusterAPI=v1.33.4
      state: Idle
    maxAttempts: 3
    message: 'after the upgrade: check rolled-back failed: Cluster shop/rolled-back
      does not satisfy the expression'
    observedGeneration: 4
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      - source: APIServer
      - source: Nodes
      grantedAt: "2027-01-10T09:58:34Z"
      kind: CK8sControlPlane
      name: rolled-back-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:58:35Z"
        state: Applied
      written: true
    - done: 1
      evidence:
      - source: Kubelets
      - source: Nodes
      kind: MachineDeployment
      name: rolled-back-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-10T09:58:35Z"
        state: Applied
      written: true
    phase: Failed
    reason: CheckFailed
    runSeconds: 17
    settled: true
    since: "2027-01-10T10:00:47Z"
    startedAt: "2027-01-10T09:58:18Z"
    starts: 1
    stopped: true
    summary:
      cluster: provider/shop/rolled-back
      cp: 3/3
      tries: 0/3
      workers: 1/1
    until: act
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/predicted-generation: "2"
    creationTimestamp: "2027-01-10T09:57:42Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: soaking-rest
      fleet.windlass.dev/policy: soaking
      fleet.windlass.dev/rollout: soaking-11037
      fleet.windlass.dev/wave: rest
    name: soaking-11037-615640de78
    namespace: fleet
    resourceVersion: "4741"
    uid: f9470351-27a6-4a7e-b99b-f696f262532f
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:38Z"
    canary: false
    cluster:
      name: soaking-rest
      namespace: shop
      uid: b907f15d-2f3c-4f63-9d99-904b7416f396
    from:
    - v1.33.4
    intent: Wait
    managementCluster: k8sd
    owners:
    - kind: CK8sControlPlane
      name: soaking-rest-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: soaking-rest-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 2
    predicted:
      endAt: "2027-01-11T11:58:58Z"
      startAt: "2027-01-11T09:58:48Z"
    rollout:
      name: soaking-11037
      uid: 6e08a2a7-653d-4b01-8e75-a68e6c1a30b4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: rest
    workloadCluster:
      name: k8sd-soaking-rest-615640de78
      uid: 94c3e47d-2e38-46e8-a6fa-4be31bc1b0d0
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:42Z"
      message: its rollout has not started it yet
      observedGeneration: 2
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:42Z"
      message: its rollout has not started it yet
      observedGeneration: 2
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:42Z"
      message: its rollout has not started it yet
      observedGeneration: 2
      reason: Waiting
      status: "False"
      type: Stalled
    currentMachine: soaking-rest-cp-0
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: soaking-rest-cp-0
      owner: soaking-rest-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: soaking-rest-cp-1
      owner: soaking-rest-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: soaking-rest-cp-2
      owner: soaking-rest-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: soaking-rest-a-0
      owner: soaking-rest-a
      state: Idle
    maxAttempts: 3
    message: its rollout has not started it yet
    observedGeneration: 2
    owners:
    - kind: CK8sControlPlane
      name: soaking-rest-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: soaking-rest-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Waiting
    settled: true
    since: "2027-01-10T09:57:42Z"
    summary:
      cluster: k8sd/shop/soaking-rest
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:42Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: soaking-canary
      fleet.windlass.dev/policy: soaking
      fleet.windlass.dev/rollout: soaking-11037
      fleet.windlass.dev/wave: canaries
    name: soaking-11037-a68a285f35
    namespace: fleet
    resourceVersion: "4500"
    uid: b382eabe-e504-4227-aff9-f59b3cbb14f1
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:38Z"
    canary: true
    cluster:
      name: soaking-canary
      namespace: shop
      uid: 3e1b61b7-2ca2-4965-bf4b-d37025d796ed
    from:
    - v1.33.4
    intent: Run
    managementCluster: k8sd
    owners:
    - kind: CK8sControlPlane
      name: soaking-canary-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: soaking-canary-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 1
    predicted:
      endAt: "2027-01-10T11:57:52Z"
      startAt: "2027-01-10T09:57:42Z"
    rollout:
      name: soaking-11037
      uid: 6e08a2a7-653d-4b01-8e75-a68e6c1a30b4
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: canaries
    workloadCluster:
      name: k8sd-soaking-canary-a68a285f35
      uid: b66b5e77-4692-4bda-be4d-1c99c3c67c3e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-10T09:58:48Z"
      message: the upgrade is complete. Verified with kubelet versions, the API server's
        /version, Nodes, k8sd's Upgrades
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:58:48Z"
      message: the upgrade is complete. Verified with kubelet versions, the API server's
        /version, Nodes, k8sd's Upgrades
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:42Z"
      message: the upgrade is complete. Verified with kubelet versions, the API server's
        /version, Nodes, k8sd's Upgrades
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2027-01-10T09:58:25Z"
    endedAt: "2027-01-10T09:58:48Z"
    lastProgressAt: "2027-01-10T09:58:38Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:58:38Z"
      kubelet: v1.33.9
      name: soaking-canary-a-0
      owner: soaking-canary-a
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:58:37Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:58:36Z"
      kubelet: v1.33.9
      name: soaking-canary-cp-2
      owner: soaking-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:58:34Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:58:33Z"
      kubelet: v1.33.9
      name: soaking-canary-cp-1
      owner: soaking-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:58:31Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:58:29Z"
      kubelet: v1.33.9
      name: soaking-canary-cp-0
      owner: soaking-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:58:25Z"
      state: Idle
    maxAttempts: 3
    message: the upgrade is complete. Verified with kubelet versions, the API server's
      /version, Nodes, k8sd's Upgrades
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      - source: APIServer
      - source: Nodes
      - source: K8sdUpgrade
      grantedAt: "2027-01-10T09:58:20Z"
      kind: CK8sControlPlane
      name: soaking-canary-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:58:24Z"
        state: Applied
    - done: 1
      evidence:
      - source: Kubelets
      - source: Nodes
      grantedAt: "2027-01-10T09:58:36Z"
      kind: MachineDeployment
      name: soaking-canary-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-10T09:58:37Z"
        state: Applied
    phase: Succeeded
    provenSince: "2027-01-10T09:58:38Z"
    reason: Proven
    runSeconds: 10
    settled: true
    since: "2027-01-10T09:58:48Z"
    startedAt: "2027-01-10T09:58:07Z"
    summary:
      cluster: k8sd/shop/soaking-canary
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
      fleet.windlass.dev/predicted-generation: "3"
    creationTimestamp: "2027-01-10T09:57:42Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-blocked
      fleet.windlass.dev/rollout: waits-blocked-c3b3d
      fleet.windlass.dev/wave: rest
    name: waits-blocked-c3b3d-80c5f1aedf
    namespace: fleet
    resourceVersion: "4158"
    uid: 5b4af63f-a15f-4342-8849-c2a45678fa13
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-10T09:57:33Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 21b0eff0-fa0a-45b3-bab0-148af56f1641
    clusterAPI:
      variables:
      - name: image
        value: image-july
    from:
    - v1.33.4
    intent: Wait
    lookup: DevMachineTemplate
    managementCluster: provider
    owners:
    - kind: KubeadmControlPlane
      name: idle-cp
      role: ControlPlane
      target: clusterAPI=v1.33.7
      version: v1.33.7
    - kind: MachineDeployment
      name: idle-a
      role: Workers
      target: clusterAPI=v1.33.7
      version: v1.33.7
    position: 1
    rollout:
      name: waits-blocked-c3b3d
      uid: db0593bf-b296-44a2-a9c2-9917468a438d
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      imageCheck: Strict
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: AllowMarked
      workersWithin: 24h0m0s
    usualChanges:
    - from: image-june
      name: image
      to: image-july
    variables:
    - from: image-june
      name: image
      to: image-july
    wave: rest
    workloadCluster:
      name: provider-idle-80c5f1aedf
      uid: c7f874fc-f1eb-45f8-a2f0-f9c2a65c3bd0
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:43Z"
      message: its rollout has not started it yet
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:43Z"
      message: its rollout has not started it yet
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:43Z"
      message: its rollout has not started it yet
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Stalled
    currentMachine: KubeadmControlPlane/idle-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-0
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-1
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-2
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-a-0
      owner: idle-a
      state: Idle
    maxAttempts: 3
    message: its rollout has not started it yet
    observedGeneration: 3
    owners:
    - kind: KubeadmControlPlane
      name: idle-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: idle-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Waiting
    settled: true
    since: "2027-01-10T09:58:29Z"
    summary:
      cluster: provider/shop/idle
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:01Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: waits-broken
      fleet.windlass.dev/policy: waits-broken
      fleet.windlass.dev/rollout: waits-broken-40c05
      fleet.windlass.dev/wave: canaries
    name: waits-broken-40c05-f79b86abaf
    namespace: fleet
    resourceVersion: "5011"
    uid: 471d1bf5-626e-4ae1-97bd-aa1e017995af
  spec:
    artifact: v1.33.4 with image=image-july
    behindSince: "2027-01-10T09:57:39Z"
    canary: true
    cluster:
      name: waits-broken
      namespace: shop
      uid: fa5bbf0a-d9d6-414a-a8e0-578553775622
    clusterAPI:
      variables:
      - name: image
        value: image-july
    from:
    - v1.33.4
    intent: Withdraw
    lookup: DevMachineTemplate
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: waits-broken-cp
      role: ControlPlane
      target: clusterAPI=v1.33.4
      version: v1.33.4
    - kind: MachineDeployment
      name: waits-broken-a
      role: Workers
      target: clusterAPI=v1.33.4
      version: v1.33.4
    position: 1
    predicted:
      endAt: "2027-01-10T11:58:06Z"
      startAt: "2027-01-10T09:57:56Z"
    rollout:
      name: waits-broken-40c05
      uid: 21b07310-3d2c-4aea-94b5-426ac6426c40
    start:
      from:
      - v1.33.4
      variables:
      - from: image-june
        name: image
        to: image-july
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      imageCheck: Strict
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: AllowMarked
      workersWithin: 24h0m0s
    usualChanges:
    - from: image-june
      name: image
      to: image-july
    - from: image-july
      name: image
      to: image-july
    variables:
    - from: image-june
      name: image
      to: image-july
    wave: canaries
    workloadCluster:
      name: provider-waits-broken-f79b86abaf
      uid: ae5f2c83-fdf1-4bd8-88c4-5fd3af47ef5a
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:58:02Z"
      message: 'after the upgrade: check waits-broken failed: Cluster shop/waits-broken
        does not satisfy the expression'
      observedGeneration: 3
      reason: CheckFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:34Z"
      message: 'after the upgrade: check waits-broken failed: Cluster shop/waits-broken
        does not satisfy the expression'
      observedGeneration: 3
      reason: CheckFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:59:34Z"
      message: 'after the upgrade: check waits-broken failed: Cluster shop/waits-broken
        does not satisfy the expression'
      observedGeneration: 3
      reason: CheckFailed
      status: "True"
      type: Stalled
    currentMachine: CK8sControlPlane/waits-broken-cp
    endedAt: "2027-01-10T09:59:34Z"
    failedTemplates: a2df2e404d8f32f7610e9239af961881
    lastProgressAt: "2027-01-10T09:59:18Z"
    machines:
    - architecture: amd64
      endedAt: "2027-01-10T09:59:17Z"
      kubelet: v1.33.4
      name: waits-broken-cp-0-new
      owner: waits-broken-cp
      release: clusterAPI=v1.33.4
      state: Idle
    - architecture: amd64
      endedAt: "2027-01-10T09:59:18Z"
      kubelet: v1.33.4
      name: waits-broken-cp-1-new
      owner: waits-broken-cp
      release: clusterAPI=v1.33.4
      state: Idle
    - architecture: amd64
      endedAt: "2027-01-10T09:59:18Z"
      kubelet: v1.33.4
      name: waits-broken-cp-2-new
      owner: waits-broken-cp
      release: clusterAPI=v1.33.4
      state: Idle
    - architecture: amd64
      endedAt: "2027-01-10T09:59:18Z"
      kubelet: v1.33.4
      name: waits-broken-a-0-new
      owner: waits-broken-a
      release: clusterAPI=v1.33.4
      state: Idle
    maxAttempts: 3
    message: 'after the upgrade: check waits-broken failed: Cluster shop/waits-broken
      does not satisfy the expression'
    observedGeneration: 3
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      - source: APIServer
      - source: Nodes
      grantedAt: "2027-01-10T09:58:33Z"
      kind: CK8sControlPlane
      name: waits-broken-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:58:34Z"
        state: Applied
      written: true
    - done: 1
      evidence:
      - source: Kubelets
      - source: Nodes
      kind: MachineDeployment
      name: waits-broken-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-10T09:58:34Z"
        state: Applied
      written: true
    phase: Failed
    reason: CheckFailed
    runSeconds: 16
    settled: true
    since: "2027-01-10T09:59:34Z"
    startedAt: "2027-01-10T09:58:19Z"
    starts: 1
    stopped: true
    summary:
      cluster: provider/shop/waits-broken
      cp: 3/3
      tries: 0/3
      workers: 1/1
    until: act
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/predicted-generation: "3"
    creationTimestamp: "2027-01-10T09:57:43Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-92a70
      fleet.windlass.dev/wave: rest
    name: waits-cancelled-92a70-80c5f1aedf
    namespace: fleet
    resourceVersion: "4120"
    uid: 9185242f-00f2-41f4-b302-62adda086034
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-10T09:57:33Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 21b0eff0-fa0a-45b3-bab0-148af56f1641
    clusterAPI:
      variables:
      - name: image
        value: image-july
    from:
    - v1.33.4
    intent: Wait
    lookup: DevMachineTemplate
    managementCluster: provider
    owners:
    - kind: KubeadmControlPlane
      name: idle-cp
      role: ControlPlane
      target: clusterAPI=v1.33.7
      version: v1.33.7
    - kind: MachineDeployment
      name: idle-a
      role: Workers
      target: clusterAPI=v1.33.7
      version: v1.33.7
    position: 1
    rollout:
      name: waits-cancelled-92a70
      uid: 48195cb8-0a9a-48e1-b60e-4cf60b19a1d4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      imageCheck: Strict
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: AllowMarked
      workersWithin: 24h0m0s
    usualChanges:
    - from: image-june
      name: image
      to: image-july
    variables:
    - from: image-june
      name: image
      to: image-july
    wave: rest
    workloadCluster:
      name: provider-idle-80c5f1aedf
      uid: c7f874fc-f1eb-45f8-a2f0-f9c2a65c3bd0
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:43Z"
      message: its rollout has not started it yet
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:43Z"
      message: its rollout has not started it yet
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:43Z"
      message: its rollout has not started it yet
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Stalled
    currentMachine: KubeadmControlPlane/idle-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-0
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-1
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-2
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-a-0
      owner: idle-a
      state: Idle
    maxAttempts: 3
    message: its rollout has not started it yet
    observedGeneration: 3
    owners:
    - kind: KubeadmControlPlane
      name: idle-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: idle-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Waiting
    settled: true
    since: "2027-01-10T09:58:27Z"
    summary:
      cluster: provider/shop/idle
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:46Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: waits-continued
      fleet.windlass.dev/policy: waits-continued
      fleet.windlass.dev/rollout: waits-continued-18398
      fleet.windlass.dev/wave: rest
    name: waits-continued-18398-99f0838a56
    namespace: fleet
    resourceVersion: "4491"
    uid: 760f7fc4-4efd-44ec-9998-b2f11dbadbfa
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:36Z"
    canary: false
    cluster:
      name: waits-continued
      namespace: shop
      uid: 324231b2-7b77-45ed-9b91-446afe530e7e
    from:
    - v1.33.4
    intent: Run
    managementCluster: k8sd
    owners:
    - kind: CK8sControlPlane
      name: waits-continued-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: waits-continued-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 1
    predicted:
      endAt: "2027-01-10T11:57:56Z"
      startAt: "2027-01-10T09:57:46Z"
    rollout:
      name: waits-continued-18398
      uid: b6b02acf-42fa-49a4-84ef-3dbdd6eeeb12
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: rest
    workloadCluster:
      name: k8sd-waits-continued-99f0838a56
      uid: e0a1950b-be58-47e7-a103-f82c4ae26c3f
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:46Z"
      message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1
        is being upgraded, 1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:58:01Z"
      message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1
        is being upgraded, 1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:46Z"
      message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1
        is being upgraded, 1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: waits-continued-cp-1
    currentWindow: "2027-01-10T09:58:08Z"
    lastProgressAt: "2027-01-10T09:58:23Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: waits-continued-cp-1
      owner: waits-continued-cp
      startedAt: "2027-01-10T09:58:37Z"
      state: InProgress
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-continued-cp-2
      owner: waits-continued-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-continued-a-0
      owner: waits-continued-a
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:58:23Z"
      kubelet: v1.33.9
      name: waits-continued-cp-0
      owner: waits-continued-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:58:08Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1 is
      being upgraded, 1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-10T09:58:37Z"
      kind: CK8sControlPlane
      name: waits-continued-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:58:05Z"
        state: Applied
    - kind: MachineDeployment
      name: waits-continued-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runSeconds: 2
    runningSince: "2027-01-10T09:58:37Z"
    since: "2027-01-10T09:58:37Z"
    startedAt: "2027-01-10T09:58:01Z"
    starts: 1
    summary:
      cluster: k8sd/shop/waits-continued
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
    creationTimestamp: "2027-01-10T09:57:54Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: waits-deferred
      fleet.windlass.dev/policy: waits-deferred
      fleet.windlass.dev/rollout: waits-deferred-f7a5a
      fleet.windlass.dev/wave: rest
    name: waits-deferred-f7a5a-32e84f54f4
    namespace: fleet
    resourceVersion: "3852"
    uid: 6ed6588b-73bc-4518-8923-cca6081725af
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:39Z"
    canary: false
    cluster:
      name: waits-deferred
      namespace: shop
      uid: cb40e18e-6039-45de-aadb-c94b60d0d158
    from:
    - v1.33.4
    intent: Wait
    managementCluster: k8sd
    owners:
    - kind: CK8sControlPlane
      name: waits-deferred-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: waits-deferred-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 1
    predicted:
      endAt: "2027-01-10T11:58:04Z"
      startAt: "2027-01-10T09:57:54Z"
    rollout:
      name: waits-deferred-f7a5a
      uid: 56adefc5-1637-4efa-9916-7c7a4d5bdeee
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: rest
    workloadCluster:
      name: k8sd-waits-deferred-32e84f54f4
      uid: c5bac8fc-90c3-4123-9a8f-def409d4b608
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:54Z"
      message: 'the cluster owner deferred it without a date: stocktaking'
      observedGeneration: 1
      reason: DeferredByOwner
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:54Z"
      message: 'the cluster owner deferred it without a date: stocktaking'
      observedGeneration: 1
      reason: DeferredByOwner
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:54Z"
      message: 'the cluster owner deferred it without a date: stocktaking'
      observedGeneration: 1
      reason: DeferredByOwner
      status: "False"
      type: Stalled
    currentMachine: waits-deferred-cp-0
    deferredSince: "2027-01-10T09:58:10Z"
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-deferred-cp-0
      owner: waits-deferred-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-deferred-cp-1
      owner: waits-deferred-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-deferred-cp-2
      owner: waits-deferred-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-deferred-a-0
      owner: waits-deferred-a
      state: Idle
    maxAttempts: 3
    message: 'the cluster owner deferred it without a date: stocktaking'
    observedGeneration: 1
    owners:
    - kind: CK8sControlPlane
      name: waits-deferred-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: waits-deferred-a
      phase: Pending
      role: Workers
      total: 1
    phase: Deferred
    reason: DeferredByOwner
    settled: true
    since: "2027-01-10T09:57:54Z"
    summary:
      cluster: k8sd/shop/waits-deferred
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/predicted-generation: "2"
    creationTimestamp: "2027-01-10T09:59:00Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-expedited
      fleet.windlass.dev/rollout: waits-expedited-d4dbd
      fleet.windlass.dev/wave: rest
    name: waits-expedited-d4dbd-80c5f1aedf
    namespace: fleet
    resourceVersion: "4688"
    uid: d845ab35-4e6a-48c7-b323-0e3766493039
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-10T09:57:33Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 21b0eff0-fa0a-45b3-bab0-148af56f1641
    clusterAPI:
      variables:
      - name: image
        value: image-july
    from:
    - v1.33.4
    hold:
      freeze: waits-frozen
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      reason: Frozen
    intent: Wait
    lookup: DevMachineTemplate
    managementCluster: provider
    owners:
    - kind: KubeadmControlPlane
      name: idle-cp
      role: ControlPlane
      target: clusterAPI=v1.33.7
      version: v1.33.7
    - kind: MachineDeployment
      name: idle-a
      role: Workers
      target: clusterAPI=v1.33.7
      version: v1.33.7
    position: 1
    rollout:
      name: waits-expedited-d4dbd
      uid: 50e51639-6dbb-4e4c-a0e5-b2f3878be963
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      imageCheck: Strict
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: AllowMarked
      workersWithin: 24h0m0s
    usualChanges:
    - from: image-june
      name: image
      to: image-july
    - from: image-july
      name: image
      to: image-july
    variables:
    - from: image-june
      name: image
      to: image-july
    wave: rest
    workloadCluster:
      name: provider-idle-80c5f1aedf
      uid: c7f874fc-f1eb-45f8-a2f0-f9c2a65c3bd0
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:00Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:00Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:59:00Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Stalled
    currentMachine: KubeadmControlPlane/idle-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-0
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-1
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-2
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-a-0
      owner: idle-a
      state: Idle
    maxAttempts: 3
    message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
      see test/released/waits.go") until further notice'
    observedGeneration: 2
    owners:
    - kind: KubeadmControlPlane
      name: idle-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: idle-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Frozen
    settled: true
    since: "2027-01-10T09:59:01Z"
    summary:
      cluster: provider/shop/idle
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:42Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: waits-failed
      fleet.windlass.dev/policy: waits-failed
      fleet.windlass.dev/rollout: waits-failed-014db
      fleet.windlass.dev/wave: canaries
    name: waits-failed-014db-7e4c8fcbf4
    namespace: fleet
    resourceVersion: "3763"
    uid: bfee970f-dff2-425c-824a-ab3b1b47ac4e
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:38Z"
    canary: true
    cluster:
      name: waits-failed
      namespace: shop
      uid: 521c2388-47b4-40ab-af2d-2d193d51fbea
    from:
    - v1.33.4
    intent: Withdraw
    managementCluster: k8sd
    owners:
    - kind: CK8sControlPlane
      name: waits-failed-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: waits-failed-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 1
    predicted:
      endAt: "2027-01-10T11:57:52Z"
      startAt: "2027-01-10T09:57:42Z"
    rollout:
      name: waits-failed-014db
      uid: 337323e5-a37b-4b4d-bb23-a67b158fc2ac
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 1
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: canaries
    workloadCluster:
      name: k8sd-waits-failed-7e4c8fcbf4
      uid: 4b1f539b-73c3-40f1-b1e8-eb36a0cc155d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:42Z"
      message: 'machine waits-failed-cp-0 failed once: the refresh did not start.
        Likely causes: the snap store is unreachable or rate limited, it lacks the
        revision or channel, or a k8s command or another snap change is running. To
        see the cause, run "sudo snap refresh k8s --amend --channel=1.33-classic/stable"
        on node waits-failed-cp-0.shop.k8sd (failed to refresh snap: failed to refresh
        snap: exit status 1)'
      observedGeneration: 3
      reason: MachineQuarantined
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:58:04Z"
      message: 'machine waits-failed-cp-0 failed once: the refresh did not start.
        Likely causes: the snap store is unreachable or rate limited, it lacks the
        revision or channel, or a k8s command or another snap change is running. To
        see the cause, run "sudo snap refresh k8s --amend --channel=1.33-classic/stable"
        on node waits-failed-cp-0.shop.k8sd (failed to refresh snap: failed to refresh
        snap: exit status 1)'
      observedGeneration: 3
      reason: MachineQuarantined
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:58:04Z"
      message: 'machine waits-failed-cp-0 failed once: the refresh did not start.
        Likely causes: the snap store is unreachable or rate limited, it lacks the
        revision or channel, or a k8s command or another snap change is running. To
        see the cause, run "sudo snap refresh k8s --amend --channel=1.33-classic/stable"
        on node waits-failed-cp-0.shop.k8sd (failed to refresh snap: failed to refresh
        snap: exit status 1)'
      observedGeneration: 3
      reason: MachineQuarantined
      status: "True"
      type: Stalled
    currentMachine: waits-failed-cp-0
    endedAt: "2027-01-10T09:58:04Z"
    lastError: 'the refresh did not start. Likely causes: the snap store is unreachable
      or rate limited, it lacks the revision or channel, or a k8s command or another
      snap change is running. To see the cause, run "sudo snap refresh k8s --amend
      --channel=1.33-classic/stable" on node waits-failed-cp-0.shop.k8sd (failed to
      refresh snap: failed to refresh snap: exit status 1)'
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: waits-failed-cp-0
      owner: waits-failed-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-failed-cp-1
      owner: waits-failed-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-failed-cp-2
      owner: waits-failed-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-failed-a-0
      owner: waits-failed-a
      state: Idle
    maxAttempts: 1
    message: 'machine waits-failed-cp-0 failed once: the refresh did not start. Likely
      causes: the snap store is unreachable or rate limited, it lacks the revision
      or channel, or a k8s command or another snap change is running. To see the cause,
      run "sudo snap refresh k8s --amend --channel=1.33-classic/stable" on node waits-failed-cp-0.shop.k8sd
      (failed to refresh snap: failed to refresh snap: exit status 1)'
    observedGeneration: 3
    owners:
    - grantedAt: "2027-01-10T09:58:00Z"
      kind: CK8sControlPlane
      name: waits-failed-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:58:04Z"
        state: Abandoned
    - kind: MachineDeployment
      name: waits-failed-a
      phase: Pending
      role: Workers
      total: 1
    phase: Failed
    reason: MachineQuarantined
    settled: true
    since: "2027-01-10T09:58:04Z"
    startedAt: "2027-01-10T09:57:59Z"
    stopped: true
    summary:
      cluster: k8sd/shop/waits-failed
      cp: 0/3
      tries: 1/1
      workers: 0/1
    until: act
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:52Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: waits-finished
      fleet.windlass.dev/policy: waits-finished
      fleet.windlass.dev/rollout: waits-finished-3461c
      fleet.windlass.dev/wave: rest
    name: waits-finished-3461c-47b9bfa3f5
    namespace: fleet
    resourceVersion: "4822"
    uid: 6274b921-3ca2-4e73-8de0-775d8801ffcd
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:39Z"
    canary: false
    cluster:
      name: waits-finished
      namespace: shop
      uid: c8fa44c4-a89f-40a5-a9f4-dce72df8ff4c
    from:
    - v1.33.4
    intent: Run
    managementCluster: k8sd
    owners:
    - kind: CK8sControlPlane
      name: waits-finished-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: waits-finished-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 1
    predicted:
      endAt: "2027-01-10T11:58:01Z"
      startAt: "2027-01-10T09:57:51Z"
    rollout:
      name: waits-finished-3461c
      uid: b417bd09-0d1f-43d0-94cf-d11046827105
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: rest
    workloadCluster:
      name: k8sd-waits-finished-47b9bfa3f5
      uid: 66dcb5d4-1e20-40dd-bb18-a44490fbca7b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:15Z"
      message: the upgrade is complete. Verified with kubelet versions, the API server's
        /version, Nodes, k8sd's Upgrades
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:15Z"
      message: the upgrade is complete. Verified with kubelet versions, the API server's
        /version, Nodes, k8sd's Upgrades
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:52Z"
      message: the upgrade is complete. Verified with kubelet versions, the API server's
        /version, Nodes, k8sd's Upgrades
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2027-01-10T09:58:18Z"
    endedAt: "2027-01-10T09:59:15Z"
    lastProgressAt: "2027-01-10T09:59:05Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:59:05Z"
      kubelet: v1.33.9
      name: waits-finished-a-0
      owner: waits-finished-a
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:59:05Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:58:54Z"
      kubelet: v1.33.9
      name: waits-finished-cp-2
      owner: waits-finished-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:58:53Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:58:42Z"
      kubelet: v1.33.9
      name: waits-finished-cp-1
      owner: waits-finished-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:58:39Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:58:26Z"
      kubelet: v1.33.9
      name: waits-finished-cp-0
      owner: waits-finished-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:58:18Z"
      state: Idle
    maxAttempts: 3
    message: the upgrade is complete. Verified with kubelet versions, the API server's
      /version, Nodes, k8sd's Upgrades
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      - source: APIServer
      - source: Nodes
      - source: K8sdUpgrade
      grantedAt: "2027-01-10T09:58:52Z"
      kind: CK8sControlPlane
      name: waits-finished-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:58:16Z"
        state: Applied
    - done: 1
      evidence:
      - source: Kubelets
      - source: Nodes
      grantedAt: "2027-01-10T09:59:04Z"
      kind: MachineDeployment
      name: waits-finished-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-10T09:59:05Z"
        state: Applied
    phase: Succeeded
    provenSince: "2027-01-10T09:59:05Z"
    reason: Proven
    runSeconds: 10
    settled: true
    since: "2027-01-10T09:59:15Z"
    startedAt: "2027-01-10T09:58:09Z"
    starts: 1
    summary:
      cluster: k8sd/shop/waits-finished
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
      fleet.windlass.dev/predicted-generation: "2"
    creationTimestamp: "2027-01-10T09:57:41Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-frozen
      fleet.windlass.dev/rollout: waits-frozen-fa57c
      fleet.windlass.dev/wave: rest
    name: waits-frozen-fa57c-80c5f1aedf
    namespace: fleet
    resourceVersion: "3733"
    uid: dafcf702-1bed-43b1-a0ae-97c420103fe0
  spec:
    artifact: v1.33.4 with image=image-july
    behindSince: "2027-01-10T09:57:33Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 21b0eff0-fa0a-45b3-bab0-148af56f1641
    clusterAPI:
      variables:
      - name: image
        value: image-july
    from:
    - v1.33.4
    hold:
      freeze: waits-frozen
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      reason: Frozen
    intent: Wait
    lookup: DevMachineTemplate
    managementCluster: provider
    owners:
    - kind: KubeadmControlPlane
      name: idle-cp
      role: ControlPlane
      target: clusterAPI=v1.33.4
      version: v1.33.4
    - kind: MachineDeployment
      name: idle-a
      role: Workers
      target: clusterAPI=v1.33.4
      version: v1.33.4
    position: 1
    rollout:
      name: waits-frozen-fa57c
      uid: ec974ff1-ad04-47ba-9165-75419c58fdc5
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      imageCheck: Strict
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: AllowMarked
      workersWithin: 24h0m0s
    usualChanges:
    - from: image-june
      name: image
      to: image-july
    variables:
    - from: image-june
      name: image
      to: image-july
    wave: rest
    workloadCluster:
      name: provider-idle-80c5f1aedf
      uid: c7f874fc-f1eb-45f8-a2f0-f9c2a65c3bd0
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:42Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:42Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:42Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Stalled
    currentMachine: KubeadmControlPlane/idle-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-0
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-1
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-2
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-a-0
      owner: idle-a
      state: Idle
    maxAttempts: 3
    message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
      see test/released/waits.go") until further notice'
    observedGeneration: 2
    owners:
    - kind: KubeadmControlPlane
      name: idle-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: idle-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Frozen
    settled: true
    since: "2027-01-10T09:58:04Z"
    summary:
      cluster: provider/shop/idle
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:43Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: waits-halted
      fleet.windlass.dev/policy: waits-halted
      fleet.windlass.dev/rollout: waits-halted-1012a
      fleet.windlass.dev/wave: canaries
    name: waits-halted-1012a-e6dc8693da
    namespace: fleet
    resourceVersion: "4210"
    uid: c29fa478-c32c-44a0-b877-360ecff97bdd
  spec:
    artifact: v1.34.3
    behindAtStart: "2027-01-10T09:57:39Z"
    behindSince: "2027-01-10T09:57:39Z"
    canary: true
    cluster:
      name: waits-halted
      namespace: shop
      uid: 9dd1d6bd-5495-471c-8b9d-1ec21f3d79c5
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Withdraw
    lookup: DevMachineTemplate
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: waits-halted-cp
      previousVersion: v1.33.4
      role: ControlPlane
      target: clusterAPI=v1.34.3
      version: v1.34.3
    - kind: MachineDeployment
      name: waits-halted-a
      previousVersion: v1.33.4
      role: Workers
      target: clusterAPI=v1.34.3
      version: v1.34.3
    position: 1
    predicted:
      endAt: "2027-01-10T11:57:53Z"
      startAt: "2027-01-10T09:57:43Z"
    rollout:
      name: waits-halted-1012a
      uid: 55cf2277-0545-45ee-9abc-ba0c11a72d8b
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      imageCheck: Strict
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: AllowMarked
      workersWithin: 24h0m0s
    wave: canaries
    workloadCluster:
      name: provider-waits-halted-e6dc8693da
      uid: 5759f4fd-4124-463d-a8bf-23da340176b9
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:44Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:58:30Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:58:30Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "True"
      type: Stalled
    currentMachine: CK8sControlPlane/waits-halted-cp
    endedAt: "2027-01-10T09:58:30Z"
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-halted-cp-0
      owner: waits-halted-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-halted-cp-1
      owner: waits-halted-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-halted-cp-2
      owner: waits-halted-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-halted-a-0
      owner: waits-halted-a
      state: Idle
    maxAttempts: 3
    message: another client set spec.version of CK8sControlPlane/waits-halted-cp to
      v1.33.4 after the hub wrote the target. To keep that change, update spec.target
      of the policy. To overwrite it, stop that client from managing the field, then
      retry the cluster
    observedGeneration: 3
    owners:
    - grantedAt: "2027-01-10T09:58:18Z"
      kind: CK8sControlPlane
      name: waits-halted-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:58:30Z"
        state: Reverted
      written: true
    - kind: MachineDeployment
      name: waits-halted-a
      phase: Pending
      role: Workers
      total: 1
    phase: Failed
    reason: ChangedByOther
    runSeconds: 12
    settled: true
    since: "2027-01-10T09:58:30Z"
    startedAt: "2027-01-10T09:58:11Z"
    starts: 1
    stopped: true
    summary:
      cluster: provider/shop/waits-halted
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: act
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:40Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: waits-incident
      fleet.windlass.dev/policy: waits-incident
      fleet.windlass.dev/rollout: waits-incident-81d4c
      fleet.windlass.dev/wave: canaries
    name: waits-incident-81d4c-3f98e81023
    namespace: fleet
    resourceVersion: "4633"
    uid: 45a2de92-8a79-4633-bab5-a7406c7516cc
  spec:
    artifact: v1.34.3
    canary: true
    cluster:
      name: waits-incident
      namespace: shop
      uid: 1cc478ce-e395-4259-a0a8-47c748e1210e
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Withdraw
    lookup: DevMachineTemplate
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: waits-incident-cp
      previousVersion: v1.33.4
      role: ControlPlane
      target: clusterAPI=v1.34.3
      version: v1.34.3
    - kind: MachineDeployment
      name: waits-incident-a
      previousVersion: v1.33.4
      role: Workers
      target: clusterAPI=v1.34.3
      version: v1.34.3
    position: 1
    predicted:
      endAt: "2027-01-10T09:59:50Z"
      startAt: "2027-01-10T09:58:40Z"
    rollout:
      name: waits-incident-81d4c
      uid: 61b96e1d-aeaf-4d9f-83c2-7e8fe2796449
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      imageCheck: Strict
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 15s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 15s
      singleControlPlane: AllowMarked
      workersWithin: 24h0m0s
    wave: canaries
    workloadCluster:
      name: provider-waits-incident-3f98e81023
      uid: 8341c4e6-8b60-4338-b837-937b6f05be81
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:58:40Z"
      message: machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet
        v1.33.4
      observedGeneration: 3
      reason: ProgressDeadlineExceeded
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:58:58Z"
      message: 'machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet
        v1.33.4. There was no progress for 15s (machine.timeout). Its node image has
        the wrong version: correct it in the catalog or the policy; Cluster API continues
        to upgrade CK8sControlPlane/waits-incident-cp whenever it can; not upgraded:
        MachineDeployment/waits-incident-a. Cluster API may not remediate these pools
        until they are upgraded'
      observedGeneration: 3
      reason: ProgressDeadlineExceeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:58:58Z"
      message: 'machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet
        v1.33.4. There was no progress for 15s (machine.timeout). Its node image has
        the wrong version: correct it in the catalog or the policy; Cluster API continues
        to upgrade CK8sControlPlane/waits-incident-cp whenever it can; not upgraded:
        MachineDeployment/waits-incident-a. Cluster API may not remediate these pools
        until they are upgraded'
      observedGeneration: 3
      reason: ProgressDeadlineExceeded
      status: "True"
      type: Stalled
    currentMachine: waits-incident-cp-0-new
    endedAt: "2027-01-10T09:58:58Z"
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-incident-cp-0-new
      owner: waits-incident-cp
      release: clusterAPI=v1.34.3
      startedAt: "2027-01-10T09:58:44Z"
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-incident-cp-1
      owner: waits-incident-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-incident-cp-2
      owner: waits-incident-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-incident-a-0
      owner: waits-incident-a
      state: Idle
    maxAttempts: 3
    message: 'machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet
      v1.33.4. There was no progress for 15s (machine.timeout). Its node image has
      the wrong version: correct it in the catalog or the policy; Cluster API continues
      to upgrade CK8sControlPlane/waits-incident-cp whenever it can; not upgraded:
      MachineDeployment/waits-incident-a. Cluster API may not remediate these pools
      until they are upgraded'
    observedGeneration: 3
    owners:
    - grantedAt: "2027-01-10T09:58:43Z"
      joined: true
      kind: CK8sControlPlane
      name: waits-incident-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:58:44Z"
        state: Applied
      written: true
    - kind: MachineDeployment
      name: waits-incident-a
      phase: Pending
      role: Workers
      total: 1
    phase: Failed
    reason: ProgressDeadlineExceeded
    runSeconds: 15
    settled: true
    since: "2027-01-10T09:58:58Z"
    startedAt: "2027-01-10T09:58:41Z"
    starts: 1
    summary:
      cluster: provider/shop/waits-incident
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: act
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:45Z"
    generation: 4
    labels:
      fleet.windlass.dev/cluster: waits-moved
      fleet.windlass.dev/policy: waits-moved
      fleet.windlass.dev/rollout: waits-moved-56372
      fleet.windlass.dev/wave: rest
    name: waits-moved-56372-26d08e0866
    namespace: fleet
    resourceVersion: "4653"
    uid: b8da96c8-f35a-47ce-9fec-7be22e2f6025
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:35Z"
    canary: false
    cluster:
      name: waits-moved
      namespace: shop
      uid: da1b785c-c2ee-49de-a311-a929e4644797
    from:
    - v1.33.4
    hold:
      message: the rollout is paused, so no further machine starts
      reason: ChannelMoved
    intent: Hold
    managementCluster: k8sd
    owners:
    - kind: CK8sControlPlane
      name: waits-moved-cp
      role: ControlPlane
      target: channel=1.33-classic/stable
      version: v1.33.9
    - kind: MachineDeployment
      name: waits-moved-a
      role: Workers
      target: channel=1.33-classic/stable
      version: v1.33.9
    position: 1
    rollout:
      name: waits-moved-56372
      uid: aa9398d9-748a-428d-8f4b-fc7e880d4ee2
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: rest
    workloadCluster:
      name: k8sd-waits-moved-26d08e0866
      uid: 160dd03b-098e-4df9-8bdf-96a89b350bc0
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:46Z"
      message: the rollout is paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 4
      reason: ChannelMoved
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:58:01Z"
      message: the rollout is paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 4
      reason: ChannelMoved
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:46Z"
      message: the rollout is paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 4
      reason: ChannelMoved
      status: "False"
      type: Stalled
    currentMachine: waits-moved-cp-1
    lastProgressAt: "2027-01-10T09:58:19Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: waits-moved-cp-1
      owner: waits-moved-cp
      startedAt: "2027-01-10T09:58:34Z"
      state: InProgress
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-moved-cp-2
      owner: waits-moved-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-moved-a-0
      owner: waits-moved-a
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:58:19Z"
      kubelet: v1.33.9
      name: waits-moved-cp-0
      owner: waits-moved-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:58:07Z"
      state: Idle
    maxAttempts: 3
    message: the rollout is paused, so no further machine starts; until all nodes
      are upgraded, k8sd refuses control plane joins and applies no network, DNS or
      ingress changes
    observedGeneration: 4
    owners:
    - done: 1
      grantedAt: "2027-01-10T09:58:34Z"
      kind: CK8sControlPlane
      name: waits-moved-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:58:05Z"
        state: Applied
    - kind: MachineDeployment
      name: waits-moved-a
      phase: Pending
      role: Workers
      total: 1
    phase: Holding
    reason: ChannelMoved
    runSeconds: 6
    since: "2027-01-10T09:58:37Z"
    startedAt: "2027-01-10T09:58:01Z"
    starts: 1
    stopped: true
    summary:
      cluster: k8sd/shop/waits-moved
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
      fleet.windlass.dev/predicted-generation: "3"
    creationTimestamp: "2027-01-10T09:57:50Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-restarted
      fleet.windlass.dev/rollout: waits-restarted-b65d2
      fleet.windlass.dev/wave: rest
    name: waits-restarted-b65d2-80c5f1aedf
    namespace: fleet
    resourceVersion: "4674"
    uid: 2c744b69-fd7c-4da2-b4af-1e8adce37451
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-10T09:57:33Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 21b0eff0-fa0a-45b3-bab0-148af56f1641
    clusterAPI:
      variables:
      - name: image
        value: image-july
    from:
    - v1.33.4
    intent: Wait
    lookup: DevMachineTemplate
    managementCluster: provider
    owners:
    - kind: KubeadmControlPlane
      name: idle-cp
      role: ControlPlane
      target: clusterAPI=v1.33.7
      version: v1.33.7
    - kind: MachineDeployment
      name: idle-a
      role: Workers
      target: clusterAPI=v1.33.7
      version: v1.33.7
    position: 1
    rollout:
      name: waits-restarted-b65d2
      uid: a1d44898-afda-4388-8341-9fd6ed406b4a
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      imageCheck: Strict
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: AllowMarked
      workersWithin: 24h0m0s
    usualChanges:
    - from: image-june
      name: image
      to: image-july
    variables:
    - from: image-june
      name: image
      to: image-july
    wave: rest
    workloadCluster:
      name: provider-idle-80c5f1aedf
      uid: c7f874fc-f1eb-45f8-a2f0-f9c2a65c3bd0
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:51Z"
      message: its rollout has not started it yet
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:51Z"
      message: its rollout has not started it yet
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:51Z"
      message: its rollout has not started it yet
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Stalled
    currentMachine: KubeadmControlPlane/idle-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-0
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-1
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-2
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-a-0
      owner: idle-a
      state: Idle
    maxAttempts: 3
    message: its rollout has not started it yet
    observedGeneration: 3
    owners:
    - kind: KubeadmControlPlane
      name: idle-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: idle-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Waiting
    settled: true
    since: "2027-01-10T09:59:01Z"
    summary:
      cluster: provider/shop/idle
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/predicted-generation: "2"
    creationTimestamp: "2027-01-10T09:59:01Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-restarted
      fleet.windlass.dev/rollout: waits-restarted-d3f72
      fleet.windlass.dev/wave: rest
    name: waits-restarted-d3f72-80c5f1aedf
    namespace: fleet
    resourceVersion: "4704"
    uid: 4688c5ec-e9b9-4c17-80cb-4aae825705f7
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-10T09:57:33Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 21b0eff0-fa0a-45b3-bab0-148af56f1641
    clusterAPI:
      variables:
      - name: image
        value: image-july
    from:
    - v1.33.4
    hold:
      freeze: waits-frozen
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      reason: Frozen
    intent: Wait
    lookup: DevMachineTemplate
    managementCluster: provider
    owners:
    - kind: KubeadmControlPlane
      name: idle-cp
      role: ControlPlane
      target: clusterAPI=v1.33.7
      version: v1.33.7
    - kind: MachineDeployment
      name: idle-a
      role: Workers
      target: clusterAPI=v1.33.7
      version: v1.33.7
    position: 1
    rollout:
      name: waits-restarted-d3f72
      uid: abe26309-1a16-43fc-9b7a-d2c0094b57fa
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      imageCheck: Strict
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 30m0s
      singleControlPlane: AllowMarked
      workersWithin: 24h0m0s
    usualChanges:
    - from: image-june
      name: image
      to: image-july
    - from: image-july
      name: image
      to: image-july
    variables:
    - from: image-june
      name: image
      to: image-july
    wave: rest
    workloadCluster:
      name: provider-idle-80c5f1aedf
      uid: c7f874fc-f1eb-45f8-a2f0-f9c2a65c3bd0
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:01Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:59:01Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:59:01Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Stalled
    currentMachine: KubeadmControlPlane/idle-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-0
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-1
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-cp-2
      owner: idle-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: idle-a-0
      owner: idle-a
      state: Idle
    maxAttempts: 3
    message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
      see test/released/waits.go") until further notice'
    observedGeneration: 2
    owners:
    - kind: KubeadmControlPlane
      name: idle-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: idle-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Frozen
    settled: true
    since: "2027-01-10T09:59:02Z"
    summary:
      cluster: provider/shop/idle
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:36Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: approved
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-d1c43
      fleet.windlass.dev/wave: rest
    name: waves-d1c43-9be531fa85
    namespace: fleet
    resourceVersion: "3002"
    uid: 2a8558a9-75df-4272-960a-948d6e38b64f
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:33Z"
    canary: false
    cluster:
      name: approved
      namespace: shop
      uid: b5425a71-2074-4561-846b-c9e8d2799433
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
      endAt: "2027-01-10T13:57:55Z"
      startAt: "2027-01-10T11:57:45Z"
    rollout:
      name: waves-d1c43
      uid: 67a4b75e-fccc-42e3-a88e-963af6cabb11
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: rest
    workloadCluster:
      name: provider-approved-9be531fa85
      uid: 0db1b2ae-f0bf-4246-85d7-67a695bb4795
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: its rollout has not started it yet
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: its rollout has not started it yet
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: its rollout has not started it yet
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
    message: its rollout has not started it yet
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
    since: "2027-01-10T09:57:36Z"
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
    creationTimestamp: "2027-01-10T09:57:36Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-d1c43
      fleet.windlass.dev/wave: first
    name: waves-d1c43-b6cc716d1b
    namespace: fleet
    resourceVersion: "3584"
    uid: 73682159-0a44-415c-815c-229410b19458
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:33Z"
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 71c95537-8b95-4f93-b73b-b9b790dcd958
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
      endAt: "2027-01-10T11:57:45Z"
      startAt: "2027-01-10T09:57:35Z"
    rollout:
      name: waves-d1c43
      uid: 67a4b75e-fccc-42e3-a88e-963af6cabb11
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: first
    workloadCluster:
      name: agent-first-b6cc716d1b
      uid: e032278d-e16b-41e7-9bde-21cc45800562
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:41Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-10T09:57:44Z"
    lastProgressAt: "2027-01-10T09:57:47Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-10T09:57:49Z"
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
      endedAt: "2027-01-10T09:57:47Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:57:44Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-10T09:57:47Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:57:43Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-10T09:57:47Z"
    since: "2027-01-10T09:57:49Z"
    startedAt: "2027-01-10T09:57:41Z"
    starts: 1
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
    creationTimestamp: "2027-01-10T09:57:36Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-d1c43
      fleet.windlass.dev/wave: first
    name: waves-d1c43-b75b5fd27b
    namespace: fleet
    resourceVersion: "4149"
    uid: afded7e8-0a8d-409e-b835-dbf94e85d963
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:33Z"
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 10a07406-dbae-469b-88f5-f7662c1d25cc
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
      endAt: "2027-01-10T11:57:45Z"
      startAt: "2027-01-10T09:57:35Z"
    rollout:
      name: waves-d1c43
      uid: 67a4b75e-fccc-42e3-a88e-963af6cabb11
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: first
    workloadCluster:
      name: k8sd-first-b75b5fd27b
      uid: bf145ccd-4df7-45e2-8ef2-6a8bc9fae62c
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:41Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-10T09:57:45Z"
    lastProgressAt: "2027-01-10T09:57:52Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-10T09:58:09Z"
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
      endedAt: "2027-01-10T09:57:52Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:57:45Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-10T09:58:06Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:57:45Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runSeconds: 2
    runningSince: "2027-01-10T09:58:06Z"
    since: "2027-01-10T09:58:07Z"
    startedAt: "2027-01-10T09:57:41Z"
    starts: 1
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
    creationTimestamp: "2027-01-10T09:57:36Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-d1c43
      fleet.windlass.dev/wave: first
    name: waves-d1c43-c64d65924f
    namespace: fleet
    resourceVersion: "4552"
    uid: a6149c15-8bc5-4297-948a-934052517cae
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:33Z"
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: bab8d24b-7a04-47ed-90af-8628ffbf552b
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
      endAt: "2027-01-10T11:57:45Z"
      startAt: "2027-01-10T09:57:35Z"
    rollout:
      name: waves-d1c43
      uid: 67a4b75e-fccc-42e3-a88e-963af6cabb11
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: first
    workloadCluster:
      name: beside-first-c64d65924f
      uid: 27d9598f-e8c3-4209-99d4-04d732b9bc68
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:41Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-a-0
    currentWindow: "2027-01-10T09:57:45Z"
    lastProgressAt: "2027-01-10T09:58:38Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-a-0
      owner: first-a
      startedAt: "2027-01-10T09:58:50Z"
      state: InProgress
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:58:38Z"
      kubelet: v1.33.9
      name: first-cp-2
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:58:36Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:58:23Z"
      kubelet: v1.33.9
      name: first-cp-1
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:58:08Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-10T09:57:50Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:57:45Z"
      state: Idle
    maxAttempts: 3
    message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0 of
      1 done'
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      - source: APIServer
      - source: Nodes
      grantedAt: "2027-01-10T09:58:36Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:57:44Z"
        state: Applied
    - grantedAt: "2027-01-10T09:58:49Z"
      kind: MachineDeployment
      name: first-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2027-01-10T09:58:49Z"
        state: Applied
    phase: Progressing
    reason: Upgrading
    runSeconds: 1
    runningSince: "2027-01-10T09:58:49Z"
    since: "2027-01-10T09:58:49Z"
    startedAt: "2027-01-10T09:57:41Z"
    starts: 1
    summary:
      cluster: beside/shop/first
      cp: 3/3
      tries: 1/3
      workers: 0/1
    until: event
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:36Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-d1c43
      fleet.windlass.dev/wave: first
    name: waves-d1c43-d4170584bc
    namespace: fleet
    resourceVersion: "4178"
    uid: 8fc4c11b-f3bf-4100-b176-8b2d43e2d8f9
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-10T09:57:33Z"
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 5c2077a0-ece1-462e-86cf-97fa0de7c973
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
      endAt: "2027-01-10T11:57:45Z"
      startAt: "2027-01-10T09:57:35Z"
    rollout:
      name: waves-d1c43
      uid: 67a4b75e-fccc-42e3-a88e-963af6cabb11
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 8760h0m0s
      finishInWindow: true
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: AllowMarked
    wave: first
    workloadCluster:
      name: provider-first-d4170584bc
      uid: 1bade996-4d74-48cc-ad3c-0d8dcd6321e0
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-10T09:57:42Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-10T09:57:46Z"
    lastProgressAt: "2027-01-10T09:57:54Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-10T09:58:22Z"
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
      endedAt: "2027-01-10T09:57:54Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-10T09:57:46Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-10T09:58:18Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-10T09:57:46Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runSeconds: 1
    runningSince: "2027-01-10T09:58:18Z"
    since: "2027-01-10T09:58:20Z"
    startedAt: "2027-01-10T09:57:42Z"
    starts: 1
    summary:
      cluster: provider/shop/first
      cp: 1/3
      tries: 1/3
      workers: 0/1
    until: event
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-10T09:59:37Z"
    generation: 1
    name: defaulted-canaries-approver
    namespace: fleet
    resourceVersion: "5057"
    uid: 66e1bcf1-4cdf-410a-bd31-29db9820a134
  spec:
    by: approver
    decision: Approved
    planDigest: de632a4f0f215724a68bd2474e0234de37a5a38c6b0e093bed05b977c3642e88
    reason: reviewed
    reference: CHG0042
    rollout: defaulted-9a469
    wave: canaries
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:37Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-10T09:59:36Z"
    generation: 1
    name: minor-1-33-kept-kept-rest-approver
    namespace: fleet
    resourceVersion: "5043"
    uid: 62a3823b-cb2f-47f5-bbb0-160c43074c1b
  spec:
    by: approver
    decision: Approved
    planDigest: 86afa194f9a01f40686673fa2ff6370142d31f9b0f5443211177bf9a4fa17401
    reason: reviewed
    reference: CHG0042
    rollout: minor-1-33-kept-88818
    wave: kept-rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:36Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-10T09:57:46Z"
    generation: 1
    name: rejected-rest-approver
    namespace: fleet
    resourceVersion: "3328"
    uid: 6dd59f5e-6c52-4857-8684-36ab6101168c
  spec:
    by: approver
    decision: Approved
    planDigest: 1cd413d852e3125ea7f7b4a18f7119dbf1d0f046cab8245ed191ca25c8802cea
    reason: reviewed
    reference: CHG0042
    rollout: rejected-1c596
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:46Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-10T09:57:45Z"
    generation: 1
    name: rejected-rest-objector
    namespace: fleet
    resourceVersion: "3313"
    uid: bcca9fec-eb4f-445d-a84a-98eae3219147
  spec:
    by: objector
    decision: Rejected
    planDigest: 1cd413d852e3125ea7f7b4a18f7119dbf1d0f046cab8245ed191ca25c8802cea
    reason: reviewed
    reference: CHG0042
    rollout: rejected-1c596
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:45Z"
      message: no cluster of wave rest starts while this rejection exists
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-10T09:59:36Z"
    generation: 1
    name: soaking-rest-approver
    namespace: fleet
    resourceVersion: "5052"
    uid: d9078812-54eb-40f8-9d20-785b1e6a185e
  spec:
    by: approver
    decision: Approved
    planDigest: 567e2d416b9c63e2b65d72e98c2186649318f9ff472354a72cf862ee14d86ac6
    reason: reviewed
    reference: CHG0042
    rollout: soaking-11037
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:59:37Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-10T09:57:41Z"
    generation: 1
    name: waves-rest-approver
    namespace: fleet
    resourceVersion: "3202"
    uid: 580b2797-bb68-4be8-a53c-a1d123e12f70
  spec:
    by: approver
    decision: Approved
    planDigest: 4e3928fc96e50d9ddde1317c2bd33692800668ded214842403851fbde973305b
    reason: reviewed
    reference: CHG0042
    rollout: waves-d1c43
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:41Z"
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
    creationTimestamp: "2027-01-10T09:59:06Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-a4f4c
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-a4f4c-1
    namespace: fleet
    resourceVersion: "4756"
    uid: 564986d8-3b8f-46fc-9e58-d65b994ceb57
  spec:
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    createdAt: "2027-01-10T09:57:33Z"
    digest: 322ba6b6f12dac2a2bfaf8e191897970f97545e43e5b391be87abb8a8259a65a
    done: 1
    endedAt: "2027-01-10T09:59:06Z"
    message: 1 of 1 cluster succeeded
    part: 1
    parts: 2
    phase: Succeeded
    plan:
      committedAt: "2027-01-10T09:57:35Z"
      hash: c9fa4942df7e7f13f6ddf370dcf008c9b1730b58d1698561f3855c18e6875e70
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
      name: ended-a4f4c
      uid: 048ae71f-fe50-4eb6-8309-71a0f621bea1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterMachine","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:57:38Z"
    target: channel=1.33-classic/stable
    version: v1.33.9
    waves:
    - closedAt: "2027-01-10T09:59:06Z"
      completedAt: "2027-01-10T09:59:06Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-10T09:57:46Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:06Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-a4f4c
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-a4f4c-2
    namespace: fleet
    resourceVersion: "4755"
    uid: ea72e337-660b-449d-856f-277fc0085100
  spec:
    clusters:
    - attempts: 1
      behindSince: "2027-01-10T09:57:33Z"
      checks:
      - at: AfterCluster
        message: the cluster has no workloads to check
        name: workloads
        result: Passed
      endedAt: "2027-01-10T09:59:06Z"
      from:
      - v1.33.4
      message: the upgrade is complete. Verified with kubelet versions, the API server's
        /version, Nodes, k8sd's Upgrades
      name: k8sd/shop/ended
      reason: Proven
      result: Succeeded
      start:
        from:
        - v1.33.4
      startedAt: "2027-01-10T09:57:38Z"
      to:
      - v1.33.9
      uid: 8cddad5e-946c-43c6-ab0f-56e323ae3979
      wave: rest
      windows: 1
    part: 2
    parts: 2
    rollout:
      name: ended-a4f4c
      uid: 048ae71f-fe50-4eb6-8309-71a0f621bea1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:27Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-92a70
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-cancelled-92a70-1
    namespace: fleet
    resourceVersion: "4109"
    uid: b6386e74-8142-4353-af42-1379c68dad27
  spec:
    actions:
    - at: "2027-01-10T09:58:27Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-cancelled
      reason: wrong image
      reference: CHG0042
      specHash: bd602b8983b632c6
      uid: f9650374-5379-48ac-a083-0aa14192e98d
      verb: Cancel
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    createdAt: "2027-01-10T09:57:36Z"
    digest: 331452f29695c97922479e987fdf62728b93581948544da700c3d9552b27a5b3
    endedAt: "2027-01-10T09:58:27Z"
    freezes:
    - by: operator
      effect: NoNewMachines
      from: "2027-01-10T09:57:33Z"
      name: waits-frozen
      reason: the policies below wait; see test/released/waits.go
      reference: CHG0042
      scope: clusters provider/shop/idle
    message: 'cancelled by operator: wrong image'
    part: 1
    parts: 2
    phase: Cancelled
    plan:
      committedAt: "2027-01-10T09:57:53Z"
      hash: 355c7641f606a788010155b55dbf3107499500992eec1aaf7b15b911ad0a6f56
      patch: 1
      total: 1
    policy: waits-cancelled
    policySpec: |
      anyTime: true
      canaries:
        none: true
      clusters:
        names:
        - provider/shop/idle
      target:
        clusterAPI:
          variables:
          - name: image
            value: ${values.image}
        follow:
          catalog: waits-cancelled
      waves:
      - name: rest
        rest: true
    reason: Cancelled
    rollout:
      name: waits-cancelled-92a70
      uid: 48195cb8-0a9a-48e1-b60e-4cf60b19a1d4
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    target: clusterAPI=v1.33.7
    values:
    - name: image
      value: image-july
    version: v1.33.7
    waves:
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:27Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-92a70
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-cancelled-92a70-2
    namespace: fleet
    resourceVersion: "4106"
    uid: 4219ac85-57d3-4e70-8d01-dd604e881b19
  spec:
    clusters:
    - behindSince: "2027-01-10T09:57:33Z"
      from:
      - v1.33.4
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      name: provider/shop/idle
      reason: Frozen
      result: Pending
      uid: 21b0eff0-fa0a-45b3-bab0-148af56f1641
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: waits-cancelled-92a70
      uid: 48195cb8-0a9a-48e1-b60e-4cf60b19a1d4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:15Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-finished
      fleet.windlass.dev/rollout: waits-finished-3461c
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: waits-finished-3461c-1
    namespace: fleet
    resourceVersion: "4827"
    uid: 93d80a8d-5ae9-4c0e-b181-374cbc888c69
  spec:
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    createdAt: "2027-01-10T09:57:39Z"
    digest: b61ee2fd405a31c32d53b703d9af36b456e827ecacc330955b6314fa1c6ca034
    done: 1
    endedAt: "2027-01-10T09:59:15Z"
    message: 1 of 1 cluster succeeded
    part: 1
    parts: 2
    phase: Succeeded
    plan:
      committedAt: "2027-01-10T09:57:59Z"
      hash: 981c176641bc268335f025597bbaf3f4d11bc8eb25cf4205ccfa6f4bb10b3059
      patch: 1
      total: 1
    policy: waits-finished
    policySpec: |
      anyTime: true
      canaries:
        none: true
      clusters:
        selector:
          matchLabels:
            policy: waits-finished
      target:
        channel: 1.33-classic/stable
        version: v1.33.9
      waves:
      - name: rest
        rest: true
    reason: Succeeded
    rollout:
      name: waits-finished-3461c
      uid: b417bd09-0d1f-43d0-94cf-d11046827105
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterMachine","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"},{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    startedAt: "2027-01-10T09:58:07Z"
    target: channel=1.33-classic/stable
    version: v1.33.9
    waves:
    - closedAt: "2027-01-10T09:59:15Z"
      completedAt: "2027-01-10T09:59:15Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-10T09:58:23Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:15Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-finished
      fleet.windlass.dev/rollout: waits-finished-3461c
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: waits-finished-3461c-2
    namespace: fleet
    resourceVersion: "4826"
    uid: ecc3f75a-07d3-487a-8a60-9ea937cbaa74
  spec:
    clusters:
    - attempts: 1
      behindSince: "2027-01-10T09:57:39Z"
      checks:
      - at: AfterCluster
        message: the cluster has no workloads to check
        name: workloads
        result: Passed
      endedAt: "2027-01-10T09:59:15Z"
      from:
      - v1.33.4
      message: the upgrade is complete. Verified with kubelet versions, the API server's
        /version, Nodes, k8sd's Upgrades
      name: k8sd/shop/waits-finished
      reason: Proven
      result: Succeeded
      start:
        from:
        - v1.33.4
      startedAt: "2027-01-10T09:58:09Z"
      to:
      - v1.33.9
      uid: c8fa44c4-a89f-40a5-a9f4-dce72df8ff4c
      wave: rest
      windows: 1
    part: 2
    parts: 2
    rollout:
      name: waits-finished-3461c
      uid: b417bd09-0d1f-43d0-94cf-d11046827105
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:01Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-restarted
      fleet.windlass.dev/rollout: waits-restarted-b65d2
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-restarted-b65d2-1
    namespace: fleet
    resourceVersion: "4672"
    uid: 72300bdc-1ea9-4d3c-8550-1d51073c721d
  spec:
    actions:
    - at: "2027-01-10T09:59:01Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-restarted
      reason: wrong image
      reference: CHG0042
      specHash: 79913d1d4c7cfe39
      uid: 41a66f87-154d-44dc-a253-b773e1d84a48
      verb: Cancel
    checkHistory:
      revisions:
      - check: workloads
        generation: 1
        hash: a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4
    createdAt: "2027-01-10T09:57:39Z"
    digest: a56e24ec924898ee502b53925e0352eb774aef075d819edfd0e2fa7d98b35264
    endedAt: "2027-01-10T09:59:01Z"
    freezes:
    - by: operator
      effect: NoNewMachines
      from: "2027-01-10T09:57:33Z"
      name: waits-frozen
      reason: the policies below wait; see test/released/waits.go
      reference: CHG0042
      scope: clusters provider/shop/idle
    message: 'cancelled by operator: wrong image'
    part: 1
    parts: 2
    phase: Cancelled
    plan:
      committedAt: "2027-01-10T09:57:58Z"
      hash: 355c7641f606a788010155b55dbf3107499500992eec1aaf7b15b911ad0a6f56
      patch: 1
      total: 1
    policy: waits-restarted
    policySpec: |
      anyTime: true
      canaries:
        none: true
      clusters:
        names:
        - provider/shop/idle
      target:
        clusterAPI:
          variables:
          - name: image
            value: ${values.image}
        follow:
          catalog: waits-restarted
      waves:
      - name: rest
        rest: true
    reason: Cancelled
    rollout:
      name: waits-restarted-b65d2
      uid: a1d44898-afda-4388-8341-9fd6ed406b4a
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":31536000000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"AllowMarked","checks":[{"name":"workloads","at":"AfterCluster","hash":"a081c227d58f2c69321b80c6211525d5c6bb1f99dc28cb87fc3ad39d82acb6a4"}]}'
    target: clusterAPI=v1.33.7
    values:
    - name: image
      value: image-july
    version: v1.33.7
    waves:
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:01Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-restarted
      fleet.windlass.dev/rollout: waits-restarted-b65d2
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-restarted-b65d2-2
    namespace: fleet
    resourceVersion: "4670"
    uid: 03ccad31-ece9-4d63-949a-ece069bde31f
  spec:
    clusters:
    - behindSince: "2027-01-10T09:57:33Z"
      from:
      - v1.33.4
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      name: provider/shop/idle
      reason: Frozen
      result: Pending
      uid: 21b0eff0-fa0a-45b3-bab0-148af56f1641
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: waits-restarted-b65d2
      uid: a1d44898-afda-4388-8341-9fd6ed406b4a
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-10T09:57:39Z"
    generation: 1
    name: defaulted
    namespace: fleet
    resourceVersion: "3136"
    uid: 4a0058ca-0e42-4748-a4a2-08de377b3f22
  spec:
    versions:
    - version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-10T09:57:39Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-10T09:57:33Z"
    generation: 1
    name: images
    namespace: fleet
    resourceVersion: "2919"
    uid: 302c1120-361e-4bbf-894f-a137c46e96d4
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:33Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-10T09:57:33Z"
      history:
      - since: "2027-01-10T09:57:33Z"
        values:
        - name: image
          value: image-july
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-10T09:57:33Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-10T09:57:38Z"
    generation: 1
    name: rolled-back
    namespace: fleet
    resourceVersion: "3112"
    uid: 14cbd3a6-be51-4248-be5b-b97829d13e3d
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:38Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-10T09:57:38Z"
      history:
      - since: "2027-01-10T09:57:38Z"
        values:
        - name: image
          value: image-july
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-10T09:57:38Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-10T09:57:37Z"
    generation: 1
    name: soaking
    namespace: fleet
    resourceVersion: "3084"
    uid: 87a4203a-6a4b-4d7e-9d3c-9b17c72c0b81
  spec:
    versions:
    - version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:38Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-10T09:57:38Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-10T09:57:37Z"
    generation: 1
    name: two-minors
    namespace: fleet
    resourceVersion: "3060"
    uid: 2afdaf6b-dd88-4fa7-9c3f-dc08adbea437
  spec:
    versions:
    - version: v1.32.3
    - version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-10T09:57:37Z"
      version: v1.33.9
    - firstSeen: "2027-01-10T09:57:37Z"
      version: v1.32.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-10T09:57:35Z"
    generation: 2
    name: waits-blocked
    namespace: fleet
    resourceVersion: "4133"
    uid: e0c1c208-52dd-43de-a93b-b00e9f9ce5c3
  spec:
    versions:
    - blocked: true
      values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    blocks:
    - from: "2027-01-10T09:58:28Z"
      version: v1.33.7
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:35Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-10T09:57:35Z"
      history:
      - since: "2027-01-10T09:57:35Z"
        values:
        - name: image
          value: image-july
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-10T09:57:35Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-10T09:57:39Z"
    generation: 1
    name: waits-broken
    namespace: fleet
    resourceVersion: "3125"
    uid: d87d0f0a-04c8-4685-b8e7-33e8bfe880a5
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-10T09:57:39Z"
      history:
      - since: "2027-01-10T09:57:39Z"
        values:
        - name: image
          value: image-july
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-10T09:57:39Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-10T09:57:34Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "2961"
    uid: 489cb8eb-a0ba-46dd-bfd0-7e9251a2f575
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:34Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-10T09:57:34Z"
      history:
      - since: "2027-01-10T09:57:34Z"
        values:
        - name: image
          value: image-july
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-10T09:57:34Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-10T09:57:35Z"
    generation: 2
    name: waits-continued
    namespace: fleet
    resourceVersion: "4372"
    uid: 7cda88dd-e2c5-4ae9-b751-8f8d6a8d7044
  spec:
    versions:
    - version: v1.33.9
    - version: v1.33.10
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-10T09:58:39Z"
      version: v1.33.10
    - firstSeen: "2027-01-10T09:57:36Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-10T09:57:37Z"
    generation: 1
    name: waits-expedited
    namespace: fleet
    resourceVersion: "3052"
    uid: a2f0775a-1107-4ae3-bb2d-de521c4c48a6
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-10T09:57:37Z"
      history:
      - since: "2027-01-10T09:57:37Z"
        values:
        - name: image
          value: image-july
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-10T09:57:37Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-10T09:57:38Z"
    generation: 1
    name: waits-failed
    namespace: fleet
    resourceVersion: "3091"
    uid: b5b2b5e6-206d-4d32-ba7e-4b06341bf938
  spec:
    versions:
    - version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:38Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-10T09:57:38Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-10T09:57:36Z"
    generation: 1
    name: waits-incident
    namespace: fleet
    resourceVersion: "3010"
    uid: 450c9cf0-436d-47f0-87db-b94f00f7318b
  spec:
    versions:
    - version: v1.34.3
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:36Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-10T09:57:36Z"
      version: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-10T09:57:35Z"
    generation: 2
    name: waits-moved
    namespace: fleet
    resourceVersion: "4298"
    uid: aa0233bf-b83a-4fa6-af11-a1df81ea3e3f
  spec:
    versions:
    - version: v1.33.9
    - version: v1.33.10
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:35Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-10T09:58:37Z"
      version: v1.33.10
    - firstSeen: "2027-01-10T09:57:35Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-10T09:57:37Z"
    generation: 1
    name: waits-restarted
    namespace: fleet
    resourceVersion: "3074"
    uid: 363f2fe6-a77d-4c19-82f7-7e5d7146a43b
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:37Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-10T09:57:37Z"
      history:
      - since: "2027-01-10T09:57:37Z"
        values:
        - name: image
          value: image-july
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-10T09:57:37Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-10T09:57:34Z"
    generation: 1
    name: waits-without-value
    namespace: fleet
    resourceVersion: "2943"
    uid: ac9fbb44-c11b-4598-94fd-fa418ec83534
  spec:
    versions:
    - version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:34Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-10T09:57:34Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterRepository
  metadata:
    creationTimestamp: "2027-01-10T09:57:33Z"
    generation: 1
    name: clusters
    namespace: fleet
    resourceVersion: "3183"
    uid: fffe92a2-46bb-474a-a4f0-1f48429b3bf9
  spec:
    branch: main
    clusters:
      matchLabels:
        name: committed
    path: clusters/${cluster.name}
    secretRef:
      name: git
    url: https://git.example.com/clusters.git
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:41Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterRepository
  metadata:
    creationTimestamp: "2027-01-10T09:57:33Z"
    generation: 1
    name: reviewed
    namespace: fleet
    resourceVersion: "2925"
    uid: 98494b7b-9da9-48a6-9bed-bd47f89d8ce0
  spec:
    branch: main
    clusters:
      matchLabels:
        name: proposed
    path: clusters/${cluster.name}
    pushBranch: windlass
    secretRef:
      name: git
    url: https://git.example.com/clusters.git
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:33Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Freeze
  metadata:
    creationTimestamp: "2027-01-10T09:57:33Z"
    generation: 1
    name: waits-frozen
    namespace: fleet
    resourceVersion: "2929"
    uid: 33d00885-8bbf-47ab-a20d-aab01cffd753
  spec:
    by: operator
    reason: the policies below wait; see test/released/waits.go
    reference: CHG0042
    scope:
      clusters:
      - provider/shop/idle
  status:
    clusters: 1
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:33Z"
      message: 'no machine starts until further notice: the policies below wait; see
        test/released/waits.go (operator)'
      observedGeneration: 1
      reason: InForce
      status: "True"
      type: Active
    - lastTransitionTime: "2027-01-10T09:57:33Z"
      message: no further machine can start
      observedGeneration: 1
      reason: Stopped
      status: "True"
      type: Holding
    effect: NoNewMachines
    observedGeneration: 1
    scope: clusters provider/shop/idle
    until: act
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-10T09:58:59Z"
    generation: 1
    name: expedite-waits-expedited-h45kc
    namespace: fleet
    resourceVersion: "4639"
    uid: 84679038-cf83-4d87-a356-5b45a0625d5d
  spec:
    by: windlass-test
    policy: waits-expedited
    reason: CVE-2027-1234
    releases:
    - v1.33.7@image=926fe623f58a626d5932f9bb756067
    soak: 30m0s
    until: "2027-01-12T09:58:59Z"
    verb: Expedite
  status:
    at: "2027-01-10T09:58:59Z"
    message: policy waits-expedited expedites v1.33.7 until 2027-01-12T09:58:59Z
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-10T09:59:01Z"
    generation: 1
    name: restart-waits-restarted-b65d2-4jf75
    namespace: fleet
    resourceVersion: "4685"
    uid: 76eb642c-a8d1-4c22-9fd3-c3577b2f8c38
  spec:
    by: windlass-test
    reason: the image is right after all
    rollout: waits-restarted-b65d2
    verb: Restart
  status:
    at: "2027-01-10T09:59:01Z"
    message: Rollout waits-restarted-d3f72 of the same target is being planned
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-10T10:00:48Z"
    generation: 1
    name: rollback-rolled-back-eb4dc-vw9zg
    namespace: fleet
    resourceVersion: "5732"
    uid: 652d43e7-922e-4480-a789-fc80e025ee9f
  spec:
    by: windlass-test
    clusters:
    - provider/shop/rolled-back
    reason: the image fails its check
    rollout: rolled-back-eb4dc
    verb: Rollback
  status:
    at: "2027-01-10T10:00:48Z"
    message: rollout rolled-back-2b012 returns provider/shop/rolled-back to image-june
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-10T09:58:26Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "4126"
    uid: f9650374-5379-48ac-a083-0aa14192e98d
  spec:
    by: operator
    reason: wrong image
    reference: CHG0042
    rollout: waits-cancelled-92a70
    verb: Cancel
  status:
    at: "2027-01-10T09:58:27Z"
    message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-10T09:59:01Z"
    generation: 1
    name: waits-restarted
    namespace: fleet
    resourceVersion: "4677"
    uid: 41a66f87-154d-44dc-a253-b773e1d84a48
  spec:
    by: operator
    reason: wrong image
    reference: CHG0042
    rollout: waits-restarted-b65d2
    verb: Cancel
  status:
    at: "2027-01-10T09:59:01Z"
    message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Check
  metadata:
    creationTimestamp: "2027-01-10T09:57:38Z"
    generation: 1
    name: rolled-back
    namespace: fleet
    resourceVersion: "3111"
    uid: 8ae2f51e-ff66-4850-bccf-b89229803576
  spec:
    objects:
      apiVersion: cluster.x-k8s.io/v1beta2
      expression: object.spec.topology.variables[0].value == 'image-june'
      in: Management
      kind: Cluster
      name: rolled-back
    timeout: 5s
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:38Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Ready
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Check
  metadata:
    creationTimestamp: "2027-01-10T09:57:39Z"
    generation: 1
    name: waits-broken
    namespace: fleet
    resourceVersion: "3119"
    uid: 4fce0f95-45ce-48f0-a18e-62df90e4381a
  spec:
    objects:
      apiVersion: cluster.x-k8s.io/v1beta2
      expression: object.spec.topology.variables[0].value == 'image-june'
      in: Management
      kind: Cluster
      name: waits-broken
    timeout: 5s
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T09:57:39Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Ready
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:57Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: canceled-5a5a4
    name: canceled-5a5a4-a8411590cb-3a88a898dc
    namespace: fleet
    resourceVersion: "3825"
    uid: 43c4d90c-3187-4385-b887-09cef6ff4d84
  spec:
    at: AfterMachine
    builtin: Workloads
    check: workloads
    cluster:
      name: canceled
      namespace: shop
      uid: 205ca73a-9dd9-42a7-bced-2c7d73ea8d59
    clusterUpgrade: canceled-5a5a4-a8411590cb
    from:
    - v1.33.4
    noDrain: true
    rollout:
      name: canceled-5a5a4
      uid: fcb7286e-a27f-4e2a-974a-f57d69f8c7f3
    to: v1.33.9
    wave: rest
    workloadCluster: k8sd-canceled-a8411590cb
  status:
    done: true
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T09:58:08Z"
    result: Passed
    since: "2027-01-10T09:58:08Z"
    startedAt: "2027-01-10T09:58:08Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:45Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: canceled-5a5a4
    name: canceled-5a5a4-a8411590cb-40c8dc7a73
    namespace: fleet
    resourceVersion: "3324"
    uid: 63f2e435-52c4-43c2-b8fd-e264372dcdee
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: canceled
      namespace: shop
      uid: 205ca73a-9dd9-42a7-bced-2c7d73ea8d59
    clusterUpgrade: canceled-5a5a4-a8411590cb
    from:
    - v1.33.4
    noDrain: true
    recordsBaseline: true
    rollout:
      name: canceled-5a5a4
      uid: fcb7286e-a27f-4e2a-974a-f57d69f8c7f3
    to: v1.33.9
    wave: rest
    workloadCluster: k8sd-canceled-a8411590cb
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:57:45Z"
    result: Passed
    since: "2027-01-10T09:57:45Z"
    startedAt: "2027-01-10T09:57:45Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:15Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: committed-cc61e
    name: committed-cc61e-f27934d14f-f90c01c621
    namespace: fleet
    resourceVersion: "3926"
    uid: 36ca5baf-2851-4969-9f9f-a5f0a950f0fe
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: committed
      namespace: shop
      uid: 45d474f6-8ca0-4097-8e26-4298386abe2e
    clusterUpgrade: committed-cc61e-f27934d14f
    from:
    - v1.33.4
    recordsBaseline: true
    rollout:
      name: committed-cc61e
      uid: d487ce46-86b1-4958-8356-0f1522efd539
    to: v1.34.3
    wave: rest
    workloadCluster: provider-committed-f27934d14f
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:58:16Z"
    result: Passed
    since: "2027-01-10T09:58:16Z"
    startedAt: "2027-01-10T09:58:16Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T10:00:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: defaulted-9a469
    name: defaulted-9a469-8f09c307f8-35ee7421f8
    namespace: fleet
    resourceVersion: "5547"
    uid: c1f97745-6902-47b7-be71-3351cbf9dca5
  spec:
    at: AfterCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: defaulted-canary
      namespace: shop
      uid: e1691d2e-9711-4aa2-b029-f458a0485650
    clusterUpgrade: defaulted-9a469-8f09c307f8
    from:
    - v1.33.4
    noDrain: true
    rollout:
      name: defaulted-9a469
      uid: fa804b1f-efa1-4abd-a053-103261414afe
    to: v1.33.9
    wave: canaries
    workloadCluster: k8sd-defaulted-canary-8f09c307f8
  status:
    done: true
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T10:00:28Z"
    result: Passed
    since: "2027-01-10T10:00:28Z"
    startedAt: "2027-01-10T10:00:28Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T10:00:07Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: defaulted-9a469
    name: defaulted-9a469-8f09c307f8-5509e7a78a
    namespace: fleet
    resourceVersion: "5473"
    uid: c8b9f4a4-19e9-483b-808d-769972da5afb
  spec:
    at: AfterMachine
    builtin: Workloads
    check: workloads
    cluster:
      name: defaulted-canary
      namespace: shop
      uid: e1691d2e-9711-4aa2-b029-f458a0485650
    clusterUpgrade: defaulted-9a469-8f09c307f8
    from:
    - v1.33.4
    noDrain: true
    rollout:
      name: defaulted-9a469
      uid: fa804b1f-efa1-4abd-a053-103261414afe
    to: v1.33.9
    wave: canaries
    workloadCluster: k8sd-defaulted-canary-8f09c307f8
  status:
    done: true
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T10:00:17Z"
    result: Passed
    since: "2027-01-10T10:00:17Z"
    startedAt: "2027-01-10T10:00:17Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:44Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: defaulted-9a469
    name: defaulted-9a469-8f09c307f8-69eb1b4ae4
    namespace: fleet
    resourceVersion: "5290"
    uid: b8e83497-9351-49ca-9934-f93bce622bcd
  spec:
    at: AfterMachine
    builtin: Workloads
    check: workloads
    cluster:
      name: defaulted-canary
      namespace: shop
      uid: e1691d2e-9711-4aa2-b029-f458a0485650
    clusterUpgrade: defaulted-9a469-8f09c307f8
    from:
    - v1.33.4
    noDrain: true
    rollout:
      name: defaulted-9a469
      uid: fa804b1f-efa1-4abd-a053-103261414afe
    to: v1.33.9
    wave: canaries
    workloadCluster: k8sd-defaulted-canary-8f09c307f8
  status:
    done: true
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T09:59:54Z"
    result: Passed
    since: "2027-01-10T09:59:54Z"
    startedAt: "2027-01-10T09:59:54Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:38Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: defaulted-9a469
    name: defaulted-9a469-8f09c307f8-7b12b37472
    namespace: fleet
    resourceVersion: "5104"
    uid: af12f7a9-bda4-44ed-913e-c119e015052e
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: defaulted-canary
      namespace: shop
      uid: e1691d2e-9711-4aa2-b029-f458a0485650
    clusterUpgrade: defaulted-9a469-8f09c307f8
    from:
    - v1.33.4
    noDrain: true
    recordsBaseline: true
    rollout:
      name: defaulted-9a469
      uid: fa804b1f-efa1-4abd-a053-103261414afe
    to: v1.33.9
    wave: canaries
    workloadCluster: k8sd-defaulted-canary-8f09c307f8
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:59:38Z"
    result: Passed
    since: "2027-01-10T09:59:38Z"
    startedAt: "2027-01-10T09:59:38Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T10:00:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: defaulted-9a469
    name: defaulted-9a469-8f09c307f8-7ca3b71e07
    namespace: fleet
    resourceVersion: "5760"
    uid: 71c2a916-e4da-4083-aa07-a2ac05830014
  spec:
    at: Soak
    builtin: Workloads
    check: workloads
    cluster:
      name: defaulted-canary
      namespace: shop
      uid: e1691d2e-9711-4aa2-b029-f458a0485650
    clusterUpgrade: defaulted-9a469-8f09c307f8
    from:
    - v1.33.4
    noDrain: true
    rollout:
      name: defaulted-9a469
      uid: fa804b1f-efa1-4abd-a053-103261414afe
    to: v1.33.9
    wave: canaries
    workloadCluster: k8sd-defaulted-canary-8f09c307f8
  status:
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T10:00:50Z"
    result: Passed
    since: "2027-01-10T10:00:28Z"
    startedAt: "2027-01-10T10:00:50Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:55Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: defaulted-9a469
    name: defaulted-9a469-8f09c307f8-e9e7c21458
    namespace: fleet
    resourceVersion: "5395"
    uid: 375005a5-b067-46d5-aa1f-e298b2a421f8
  spec:
    at: AfterMachine
    builtin: Workloads
    check: workloads
    cluster:
      name: defaulted-canary
      namespace: shop
      uid: e1691d2e-9711-4aa2-b029-f458a0485650
    clusterUpgrade: defaulted-9a469-8f09c307f8
    from:
    - v1.33.4
    noDrain: true
    rollout:
      name: defaulted-9a469
      uid: fa804b1f-efa1-4abd-a053-103261414afe
    to: v1.33.9
    wave: canaries
    workloadCluster: k8sd-defaulted-canary-8f09c307f8
  status:
    done: true
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T10:00:05Z"
    result: Passed
    since: "2027-01-10T10:00:05Z"
    startedAt: "2027-01-10T10:00:05Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:40Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: ended-a4f4c
    name: ended-a4f4c-3cdecbaead-75cbd97e99
    namespace: fleet
    resourceVersion: "3173"
    uid: 745059f5-0b0a-4d9e-b4dd-56d0b1458da6
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: ended
      namespace: shop
      uid: 8cddad5e-946c-43c6-ab0f-56e323ae3979
    clusterUpgrade: ended-a4f4c-3cdecbaead
    from:
    - v1.33.4
    noDrain: true
    recordsBaseline: true
    rollout:
      name: ended-a4f4c
      uid: 048ae71f-fe50-4eb6-8309-71a0f621bea1
    to: v1.33.9
    wave: rest
    workloadCluster: k8sd-ended-3cdecbaead
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:57:40Z"
    result: Passed
    since: "2027-01-10T09:57:40Z"
    startedAt: "2027-01-10T09:57:40Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/sampled: "true"
    creationTimestamp: "2027-01-10T09:59:06Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-a4f4c
    name: ended-a4f4c-3cdecbaead-a31ce1dbbf
    namespace: fleet
    resourceVersion: "4767"
    uid: 230037f3-c6e5-486c-849d-31653791f288
  spec:
    at: Soak
    builtin: Workloads
    check: workloads
    cluster:
      name: ended
      namespace: shop
      uid: 8cddad5e-946c-43c6-ab0f-56e323ae3979
    clusterUpgrade: ended-a4f4c-3cdecbaead
    from:
    - v1.33.4
    noDrain: true
    observes: true
    rollout:
      name: ended-a4f4c
      uid: 048ae71f-fe50-4eb6-8309-71a0f621bea1
    to: v1.33.9
    wave: rest
    workloadCluster: k8sd-ended-3cdecbaead
  status:
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T09:59:07Z"
    result: Passed
    since: "2027-01-10T09:59:07Z"
    startedAt: "2027-01-10T09:59:07Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:00Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: imaged-97d8a
    name: imaged-97d8a-867b9040ae-a00bcd1ec1
    namespace: fleet
    resourceVersion: "3656"
    uid: e0983b51-3794-4325-b61d-0f5d9a015039
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: imaged
      namespace: shop
      uid: ff1c2b91-fc35-4f59-b75b-d74366a99ba4
    clusterUpgrade: imaged-97d8a-867b9040ae
    from:
    - v1.33.4
    recordsBaseline: true
    rollout:
      name: imaged-97d8a
      uid: 80d4c73c-362a-4230-9eb6-61cdb3a54982
    to: v1.33.4
    wave: rest
    workloadCluster: provider-imaged-867b9040ae
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:58:01Z"
    result: Passed
    since: "2027-01-10T09:58:01Z"
    startedAt: "2027-01-10T09:58:01Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: minor-1-33-kept-88818
    name: minor-1-33-kept-88818-aaa2537e36-216c3764a2
    namespace: fleet
    resourceVersion: "5242"
    uid: e9a80acc-7629-4370-b382-24afabbaa3ce
  spec:
    at: AfterMachine
    builtin: Workloads
    check: workloads
    cluster:
      name: kept-canary
      namespace: shop
      uid: 67ede520-2183-4ad2-bfed-1aabad0871f1
    clusterUpgrade: minor-1-33-kept-88818-aaa2537e36
    from:
    - v1.32.3
    noDrain: true
    rollout:
      name: minor-1-33-kept-88818
      uid: dd09cc7f-55db-4b08-906c-2c063c3299ed
    to: v1.33.9
    wave: canaries
    workloadCluster: k8sd-kept-canary-aaa2537e36
  status:
    done: true
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T09:59:51Z"
    result: Passed
    since: "2027-01-10T09:59:51Z"
    startedAt: "2027-01-10T09:59:51Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:53Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: minor-1-33-kept-88818
    name: minor-1-33-kept-88818-aaa2537e36-4babc69da3
    namespace: fleet
    resourceVersion: "5365"
    uid: c024fe49-4fd4-4cc7-b677-a19a60ef212c
  spec:
    at: AfterMachine
    builtin: Workloads
    check: workloads
    cluster:
      name: kept-canary
      namespace: shop
      uid: 67ede520-2183-4ad2-bfed-1aabad0871f1
    clusterUpgrade: minor-1-33-kept-88818-aaa2537e36
    from:
    - v1.32.3
    noDrain: true
    rollout:
      name: minor-1-33-kept-88818
      uid: dd09cc7f-55db-4b08-906c-2c063c3299ed
    to: v1.33.9
    wave: canaries
    workloadCluster: k8sd-kept-canary-aaa2537e36
  status:
    done: true
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T10:00:03Z"
    result: Passed
    since: "2027-01-10T10:00:03Z"
    startedAt: "2027-01-10T10:00:03Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:38Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: minor-1-33-kept-88818
    name: minor-1-33-kept-88818-aaa2537e36-6fe3649240
    namespace: fleet
    resourceVersion: "5073"
    uid: 77731794-d8fc-477f-b9f1-bf33d2ca3d61
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: kept-canary
      namespace: shop
      uid: 67ede520-2183-4ad2-bfed-1aabad0871f1
    clusterUpgrade: minor-1-33-kept-88818-aaa2537e36
    from:
    - v1.32.3
    noDrain: true
    recordsBaseline: true
    rollout:
      name: minor-1-33-kept-88818
      uid: dd09cc7f-55db-4b08-906c-2c063c3299ed
    to: v1.33.9
    wave: canaries
    workloadCluster: k8sd-kept-canary-aaa2537e36
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:59:38Z"
    result: Passed
    since: "2027-01-10T09:59:38Z"
    startedAt: "2027-01-10T09:59:38Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:38Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: minor-1-33-stopped-bab03
    name: minor-1-33-stopped-bab03-4e47241ba4-1a37413aa3
    namespace: fleet
    resourceVersion: "5090"
    uid: 6ec945ea-5f75-44d6-a0eb-091929a99e30
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: stopped
      namespace: shop
      uid: 11d790db-a0a9-4024-a4f9-6c8a38ac826f
    clusterUpgrade: minor-1-33-stopped-bab03-4e47241ba4
    from:
    - v1.32.3
    noDrain: true
    recordsBaseline: true
    rollout:
      name: minor-1-33-stopped-bab03
      uid: 5b6de9cd-c8e7-4128-b192-140ebffb8439
    to: v1.33.9
    wave: canaries
    workloadCluster: k8sd-stopped-4e47241ba4
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:59:38Z"
    result: Passed
    since: "2027-01-10T09:59:38Z"
    startedAt: "2027-01-10T09:59:38Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:43Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: minor-1-33-stopped-bab03
    name: minor-1-33-stopped-bab03-4e47241ba4-53903f1fcc
    namespace: fleet
    resourceVersion: "5266"
    uid: b7541119-71de-4055-95b0-89dbfdfddab0
  spec:
    at: AfterMachine
    builtin: Workloads
    check: workloads
    cluster:
      name: stopped
      namespace: shop
      uid: 11d790db-a0a9-4024-a4f9-6c8a38ac826f
    clusterUpgrade: minor-1-33-stopped-bab03-4e47241ba4
    from:
    - v1.32.3
    noDrain: true
    rollout:
      name: minor-1-33-stopped-bab03
      uid: 5b6de9cd-c8e7-4128-b192-140ebffb8439
    to: v1.33.9
    wave: canaries
    workloadCluster: k8sd-stopped-4e47241ba4
  status:
    done: true
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T09:59:53Z"
    result: Passed
    since: "2027-01-10T09:59:53Z"
    startedAt: "2027-01-10T09:59:53Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:54Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: minor-1-33-stopped-bab03
    name: minor-1-33-stopped-bab03-4e47241ba4-c26d7bd886
    namespace: fleet
    resourceVersion: "5381"
    uid: 092ce64d-9c56-43a6-81ec-26a84a1d79d7
  spec:
    at: AfterMachine
    builtin: Workloads
    check: workloads
    cluster:
      name: stopped
      namespace: shop
      uid: 11d790db-a0a9-4024-a4f9-6c8a38ac826f
    clusterUpgrade: minor-1-33-stopped-bab03-4e47241ba4
    from:
    - v1.32.3
    noDrain: true
    rollout:
      name: minor-1-33-stopped-bab03
      uid: 5b6de9cd-c8e7-4128-b192-140ebffb8439
    to: v1.33.9
    wave: canaries
    workloadCluster: k8sd-stopped-4e47241ba4
  status:
    done: true
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T10:00:04Z"
    result: Passed
    since: "2027-01-10T10:00:04Z"
    startedAt: "2027-01-10T10:00:04Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:04Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: proposed-5526e
    name: proposed-5526e-ca67d00a45-4da356cc82
    namespace: fleet
    resourceVersion: "3728"
    uid: ec7fbb1a-9aa8-4c83-983c-b8ec9bc81ca7
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: proposed
      namespace: shop
      uid: 07bccbb0-73f8-4db1-a3ec-1e29218ff7a9
    clusterUpgrade: proposed-5526e-ca67d00a45
    from:
    - v1.33.4
    recordsBaseline: true
    rollout:
      name: proposed-5526e
      uid: a2cb3061-62da-4bf1-91f5-c173e14ddb3f
    to: v1.34.3
    wave: rest
    workloadCluster: provider-proposed-ca67d00a45
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:58:04Z"
    result: Passed
    since: "2027-01-10T09:58:04Z"
    startedAt: "2027-01-10T09:58:04Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:54Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: replaced-43188
    name: replaced-43188-e988b073ee-fee256514a
    namespace: fleet
    resourceVersion: "3527"
    uid: dccc8546-dbc3-4d84-add1-77c826b7df3d
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: replaced
      namespace: shop
      uid: 46cbd2c3-6391-458d-a5f8-3423f7a0d90e
    clusterUpgrade: replaced-43188-e988b073ee
    from:
    - v1.33.4
    recordsBaseline: true
    rollout:
      name: replaced-43188
      uid: e0c49212-4bb5-4a87-bf13-4c08b76fc3c9
    to: v1.34.3
    wave: canaries
    workloadCluster: provider-replaced-e988b073ee
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:57:54Z"
    result: Passed
    since: "2027-01-10T09:57:54Z"
    startedAt: "2027-01-10T09:57:54Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:23Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: rolled-back-eb4dc
    name: rolled-back-eb4dc-5292a86abc-5869a3d4aa
    namespace: fleet
    resourceVersion: "4042"
    uid: b5d5119f-db5a-4315-8056-730e6ab7acf1
  spec:
    at: BeforeCluster
    check: rolled-back
    cluster:
      name: rolled-back
      namespace: shop
      uid: e9d6b1a4-df0e-494c-b62d-4a354eec7908
    clusterUpgrade: rolled-back-eb4dc-5292a86abc
    from:
    - v1.33.4
    rollout:
      name: rolled-back-eb4dc
      uid: 66bb41fb-c279-4ee3-9bdd-a160809117f0
    to: v1.33.4
    wave: canaries
    workloadCluster: provider-rolled-back-5292a86abc
  status:
    done: true
    message: the expression holds for 1 object
    observedAt: "2027-01-10T09:58:23Z"
    result: Passed
    since: "2027-01-10T09:58:23Z"
    startedAt: "2027-01-10T09:58:23Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T10:00:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: rolled-back-eb4dc
    name: rolled-back-eb4dc-5292a86abc-f909ed41d0
    namespace: fleet
    resourceVersion: "5706"
    uid: bcc8f162-a400-4a12-8fd4-6f61cf6e9ed5
  spec:
    at: AfterCluster
    check: rolled-back
    cluster:
      name: rolled-back
      namespace: shop
      uid: e9d6b1a4-df0e-494c-b62d-4a354eec7908
    clusterUpgrade: rolled-back-eb4dc-5292a86abc
    from:
    - v1.33.4
    rollout:
      name: rolled-back-eb4dc
      uid: 66bb41fb-c279-4ee3-9bdd-a160809117f0
    to: v1.33.4
    wave: canaries
    workloadCluster: provider-rolled-back-5292a86abc
  status:
    done: true
    findings:
    - object: Cluster shop/rolled-back
      problem: does not satisfy the expression
    message: Cluster shop/rolled-back does not satisfy the expression
    observedAt: "2027-01-10T10:00:47Z"
    overdue: true
    result: Failed
    since: "2027-01-10T10:00:41Z"
    startedAt: "2027-01-10T10:00:41Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:59:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waits-broken-40c05
    name: waits-broken-40c05-f79b86abaf-01394c9a5c
    namespace: fleet
    resourceVersion: "4983"
    uid: 16b19339-b091-40f1-bc6d-b842aefda86c
  spec:
    at: AfterCluster
    check: waits-broken
    cluster:
      name: waits-broken
      namespace: shop
      uid: fa5bbf0a-d9d6-414a-a8e0-578553775622
    clusterUpgrade: waits-broken-40c05-f79b86abaf
    from:
    - v1.33.4
    rollout:
      name: waits-broken-40c05
      uid: 21b07310-3d2c-4aea-94b5-426ac6426c40
    to: v1.33.4
    wave: canaries
    workloadCluster: provider-waits-broken-f79b86abaf
  status:
    done: true
    findings:
    - object: Cluster shop/waits-broken
      problem: does not satisfy the expression
    message: Cluster shop/waits-broken does not satisfy the expression
    observedAt: "2027-01-10T09:59:34Z"
    overdue: true
    result: Failed
    since: "2027-01-10T09:59:28Z"
    startedAt: "2027-01-10T09:59:28Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:23Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waits-broken-40c05
    name: waits-broken-40c05-f79b86abaf-0c7eeeb5d4
    namespace: fleet
    resourceVersion: "4045"
    uid: 9641fa42-295f-4b84-93d6-f4a5e22ea0d8
  spec:
    at: BeforeCluster
    check: waits-broken
    cluster:
      name: waits-broken
      namespace: shop
      uid: fa5bbf0a-d9d6-414a-a8e0-578553775622
    clusterUpgrade: waits-broken-40c05-f79b86abaf
    from:
    - v1.33.4
    rollout:
      name: waits-broken-40c05
      uid: 21b07310-3d2c-4aea-94b5-426ac6426c40
    to: v1.33.4
    wave: canaries
    workloadCluster: provider-waits-broken-f79b86abaf
  status:
    done: true
    message: the expression holds for 1 object
    observedAt: "2027-01-10T09:58:23Z"
    result: Passed
    since: "2027-01-10T09:58:23Z"
    startedAt: "2027-01-10T09:58:23Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:03Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waits-continued-18398
    name: waits-continued-18398-99f0838a56-575e730493
    namespace: fleet
    resourceVersion: "3705"
    uid: 10724984-20e1-4fd8-b766-08bb86428b02
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: waits-continued
      namespace: shop
      uid: 324231b2-7b77-45ed-9b91-446afe530e7e
    clusterUpgrade: waits-continued-18398-99f0838a56
    from:
    - v1.33.4
    noDrain: true
    recordsBaseline: true
    rollout:
      name: waits-continued-18398
      uid: b6b02acf-42fa-49a4-84ef-3dbdd6eeeb12
    to: v1.33.9
    wave: rest
    workloadCluster: k8sd-waits-continued-99f0838a56
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:58:03Z"
    result: Passed
    since: "2027-01-10T09:58:03Z"
    startedAt: "2027-01-10T09:58:03Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waits-continued-18398
    name: waits-continued-18398-99f0838a56-ed32788002
    namespace: fleet
    resourceVersion: "4294"
    uid: 607d9ddb-6114-4d48-aff5-7f834bc57da4
  spec:
    at: AfterMachine
    builtin: Workloads
    check: workloads
    cluster:
      name: waits-continued
      namespace: shop
      uid: 324231b2-7b77-45ed-9b91-446afe530e7e
    clusterUpgrade: waits-continued-18398-99f0838a56
    from:
    - v1.33.4
    noDrain: true
    rollout:
      name: waits-continued-18398
      uid: b6b02acf-42fa-49a4-84ef-3dbdd6eeeb12
    to: v1.33.9
    wave: rest
    workloadCluster: k8sd-waits-continued-99f0838a56
  status:
    done: true
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T09:58:36Z"
    result: Passed
    since: "2027-01-10T09:58:36Z"
    startedAt: "2027-01-10T09:58:36Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/sampled: "true"
    creationTimestamp: "2027-01-10T09:59:15Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-finished
      fleet.windlass.dev/rollout: waits-finished-3461c
    name: waits-finished-3461c-47b9bfa3f5-653e9b6377
    namespace: fleet
    resourceVersion: "4841"
    uid: e6d9f85f-138a-4a21-97e7-29d4e13736ba
  spec:
    at: Soak
    builtin: Workloads
    check: workloads
    cluster:
      name: waits-finished
      namespace: shop
      uid: c8fa44c4-a89f-40a5-a9f4-dce72df8ff4c
    clusterUpgrade: waits-finished-3461c-47b9bfa3f5
    from:
    - v1.33.4
    noDrain: true
    observes: true
    rollout:
      name: waits-finished-3461c
      uid: b417bd09-0d1f-43d0-94cf-d11046827105
    to: v1.33.9
    wave: rest
    workloadCluster: k8sd-waits-finished-47b9bfa3f5
  status:
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T09:59:16Z"
    result: Passed
    since: "2027-01-10T09:59:16Z"
    startedAt: "2027-01-10T09:59:16Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:11Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waits-finished-3461c
    name: waits-finished-3461c-47b9bfa3f5-713eac202f
    namespace: fleet
    resourceVersion: "3869"
    uid: 99b5c1a0-52af-420e-86a9-abc8defd943e
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: waits-finished
      namespace: shop
      uid: c8fa44c4-a89f-40a5-a9f4-dce72df8ff4c
    clusterUpgrade: waits-finished-3461c-47b9bfa3f5
    from:
    - v1.33.4
    noDrain: true
    recordsBaseline: true
    rollout:
      name: waits-finished-3461c
      uid: b417bd09-0d1f-43d0-94cf-d11046827105
    to: v1.33.9
    wave: rest
    workloadCluster: k8sd-waits-finished-47b9bfa3f5
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:58:11Z"
    result: Passed
    since: "2027-01-10T09:58:11Z"
    startedAt: "2027-01-10T09:58:11Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:13Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waits-halted-1012a
    name: waits-halted-1012a-e6dc8693da-3a6f800b61
    namespace: fleet
    resourceVersion: "3900"
    uid: c6a06935-26ec-4a12-8ddc-7f2f2160ba7d
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: waits-halted
      namespace: shop
      uid: 9dd1d6bd-5495-471c-8b9d-1ec21f3d79c5
    clusterUpgrade: waits-halted-1012a-e6dc8693da
    from:
    - v1.33.4
    recordsBaseline: true
    rollout:
      name: waits-halted-1012a
      uid: 55cf2277-0545-45ee-9abc-ba0c11a72d8b
    to: v1.34.3
    wave: canaries
    workloadCluster: provider-waits-halted-e6dc8693da
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:58:13Z"
    result: Passed
    since: "2027-01-10T09:58:13Z"
    startedAt: "2027-01-10T09:58:13Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:58Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-incident
      fleet.windlass.dev/rollout: waits-incident-81d4c
    name: waits-incident-81d4c-3f98e81023-1dde7bea4b
    namespace: fleet
    resourceVersion: "5637"
    uid: ddc88f19-2c19-4a00-bb28-ece80e1cc16a
  spec:
    at: Soak
    builtin: Workloads
    check: workloads
    cluster:
      name: waits-incident
      namespace: shop
      uid: 1cc478ce-e395-4259-a0a8-47c748e1210e
    clusterUpgrade: waits-incident-81d4c-3f98e81023
    from:
    - v1.33.4
    observes: true
    rollout:
      name: waits-incident-81d4c
      uid: 61b96e1d-aeaf-4d9f-83c2-7e8fe2796449
    to: v1.34.3
    wave: canaries
    workloadCluster: provider-waits-incident-3f98e81023
  status:
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T10:00:35Z"
    result: Passed
    since: "2027-01-10T09:58:58Z"
    startedAt: "2027-01-10T10:00:35Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:42Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waits-incident-81d4c
    name: waits-incident-81d4c-3f98e81023-bba43138e7
    namespace: fleet
    resourceVersion: "4444"
    uid: 5e19e19a-8e30-45b9-b61d-87fa1e46fd8e
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: waits-incident
      namespace: shop
      uid: 1cc478ce-e395-4259-a0a8-47c748e1210e
    clusterUpgrade: waits-incident-81d4c-3f98e81023
    from:
    - v1.33.4
    recordsBaseline: true
    rollout:
      name: waits-incident-81d4c
      uid: 61b96e1d-aeaf-4d9f-83c2-7e8fe2796449
    to: v1.34.3
    wave: canaries
    workloadCluster: provider-waits-incident-3f98e81023
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:58:42Z"
    result: Passed
    since: "2027-01-10T09:58:42Z"
    startedAt: "2027-01-10T09:58:42Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:23Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waits-moved-56372
    name: waits-moved-56372-26d08e0866-98941bbf84
    namespace: fleet
    resourceVersion: "4228"
    uid: 15253094-38af-4d6d-addc-c14265e9d2ed
  spec:
    at: AfterMachine
    builtin: Workloads
    check: workloads
    cluster:
      name: waits-moved
      namespace: shop
      uid: da1b785c-c2ee-49de-a311-a929e4644797
    clusterUpgrade: waits-moved-56372-26d08e0866
    from:
    - v1.33.4
    noDrain: true
    rollout:
      name: waits-moved-56372
      uid: aa9398d9-748a-428d-8f4b-fc7e880d4ee2
    to: v1.33.9
    wave: rest
    workloadCluster: k8sd-waits-moved-26d08e0866
  status:
    done: true
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T09:58:33Z"
    result: Passed
    since: "2027-01-10T09:58:33Z"
    startedAt: "2027-01-10T09:58:33Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:02Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waits-moved-56372
    name: waits-moved-56372-26d08e0866-a0d2d3f939
    namespace: fleet
    resourceVersion: "3691"
    uid: f81af97c-c778-4cc8-9101-1e29b07a9859
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: waits-moved
      namespace: shop
      uid: da1b785c-c2ee-49de-a311-a929e4644797
    clusterUpgrade: waits-moved-56372-26d08e0866
    from:
    - v1.33.4
    noDrain: true
    recordsBaseline: true
    rollout:
      name: waits-moved-56372
      uid: aa9398d9-748a-428d-8f4b-fc7e880d4ee2
    to: v1.33.9
    wave: rest
    workloadCluster: k8sd-waits-moved-26d08e0866
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:58:02Z"
    result: Passed
    since: "2027-01-10T09:58:02Z"
    startedAt: "2027-01-10T09:58:02Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:47Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waves-d1c43
    name: waves-d1c43-b6cc716d1b-33053df4e4
    namespace: fleet
    resourceVersion: "3361"
    uid: 13eb6e49-ac7c-4803-8322-59688cc43d52
  spec:
    at: AfterMachine
    builtin: Workloads
    check: workloads
    cluster:
      name: first
      namespace: shop
      uid: 71c95537-8b95-4f93-b73b-b9b790dcd958
    clusterUpgrade: waves-d1c43-b6cc716d1b
    from:
    - v1.33.4
    noDrain: true
    rollout:
      name: waves-d1c43
      uid: 67a4b75e-fccc-42e3-a88e-963af6cabb11
    to: v1.33.9
    wave: first
    workloadCluster: agent-first-b6cc716d1b
  status:
    done: true
    message: only the nodes are checked, because management cluster agent is registered
      without workload access
    observedAt: "2027-01-10T09:57:47Z"
    result: Passed
    since: "2027-01-10T09:57:47Z"
    startedAt: "2027-01-10T09:57:47Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:42Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waves-d1c43
    name: waves-d1c43-b6cc716d1b-d320003e67
    namespace: fleet
    resourceVersion: "3234"
    uid: 4a003346-330c-48b2-8a14-2670af9af4ca
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: first
      namespace: shop
      uid: 71c95537-8b95-4f93-b73b-b9b790dcd958
    clusterUpgrade: waves-d1c43-b6cc716d1b
    from:
    - v1.33.4
    noDrain: true
    recordsBaseline: true
    rollout:
      name: waves-d1c43
      uid: 67a4b75e-fccc-42e3-a88e-963af6cabb11
    to: v1.33.9
    wave: first
    workloadCluster: agent-first-b6cc716d1b
  status:
    baseline:
      unread: true
    done: true
    message: only the nodes are checked, because management cluster agent is registered
      without workload access
    observedAt: "2027-01-10T09:57:42Z"
    result: Passed
    since: "2027-01-10T09:57:42Z"
    startedAt: "2027-01-10T09:57:42Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:54Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waves-d1c43
    name: waves-d1c43-b75b5fd27b-84787a878f
    namespace: fleet
    resourceVersion: "3747"
    uid: ec4a7c2b-b463-41af-851d-1caf42e3609c
  spec:
    at: AfterMachine
    builtin: Workloads
    check: workloads
    cluster:
      name: first
      namespace: shop
      uid: 10a07406-dbae-469b-88f5-f7662c1d25cc
    clusterUpgrade: waves-d1c43-b75b5fd27b
    from:
    - v1.33.4
    noDrain: true
    rollout:
      name: waves-d1c43
      uid: 67a4b75e-fccc-42e3-a88e-963af6cabb11
    to: v1.33.9
    wave: first
    workloadCluster: k8sd-first-b75b5fd27b
  status:
    done: true
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T09:58:04Z"
    result: Passed
    since: "2027-01-10T09:58:04Z"
    startedAt: "2027-01-10T09:58:04Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:43Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waves-d1c43
    name: waves-d1c43-b75b5fd27b-b9680b91a5
    namespace: fleet
    resourceVersion: "3255"
    uid: 8932757a-575f-4219-b074-112432fc61aa
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: first
      namespace: shop
      uid: 10a07406-dbae-469b-88f5-f7662c1d25cc
    clusterUpgrade: waves-d1c43-b75b5fd27b
    from:
    - v1.33.4
    noDrain: true
    recordsBaseline: true
    rollout:
      name: waves-d1c43
      uid: 67a4b75e-fccc-42e3-a88e-963af6cabb11
    to: v1.33.9
    wave: first
    workloadCluster: k8sd-first-b75b5fd27b
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:57:43Z"
    result: Passed
    since: "2027-01-10T09:57:43Z"
    startedAt: "2027-01-10T09:57:43Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waves-d1c43
    name: waves-d1c43-c64d65924f-305a68b346
    namespace: fleet
    resourceVersion: "4271"
    uid: 9d446e4b-6064-463c-bf72-da8ce05abaf7
  spec:
    at: AfterMachine
    builtin: Workloads
    check: workloads
    cluster:
      name: first
      namespace: shop
      uid: bab8d24b-7a04-47ed-90af-8628ffbf552b
    clusterUpgrade: waves-d1c43-c64d65924f
    from:
    - v1.33.4
    noDrain: true
    rollout:
      name: waves-d1c43
      uid: 67a4b75e-fccc-42e3-a88e-963af6cabb11
    to: v1.33.9
    wave: first
    workloadCluster: beside-first-c64d65924f
  status:
    done: true
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T09:58:35Z"
    result: Passed
    since: "2027-01-10T09:58:35Z"
    startedAt: "2027-01-10T09:58:35Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:53Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waves-d1c43
    name: waves-d1c43-c64d65924f-4b40583247
    namespace: fleet
    resourceVersion: "3707"
    uid: 3168da9a-d8c8-4bbe-90c6-08b11f0667d8
  spec:
    at: AfterMachine
    builtin: Workloads
    check: workloads
    cluster:
      name: first
      namespace: shop
      uid: bab8d24b-7a04-47ed-90af-8628ffbf552b
    clusterUpgrade: waves-d1c43-c64d65924f
    from:
    - v1.33.4
    noDrain: true
    rollout:
      name: waves-d1c43
      uid: 67a4b75e-fccc-42e3-a88e-963af6cabb11
    to: v1.33.9
    wave: first
    workloadCluster: beside-first-c64d65924f
  status:
    done: true
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T09:58:03Z"
    result: Passed
    since: "2027-01-10T09:58:03Z"
    startedAt: "2027-01-10T09:58:03Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:42Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waves-d1c43
    name: waves-d1c43-c64d65924f-6cd34533ad
    namespace: fleet
    resourceVersion: "3249"
    uid: 3e3de3e3-6cd6-4bb0-a656-787234e02e8e
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: first
      namespace: shop
      uid: bab8d24b-7a04-47ed-90af-8628ffbf552b
    clusterUpgrade: waves-d1c43-c64d65924f
    from:
    - v1.33.4
    noDrain: true
    recordsBaseline: true
    rollout:
      name: waves-d1c43
      uid: 67a4b75e-fccc-42e3-a88e-963af6cabb11
    to: v1.33.9
    wave: first
    workloadCluster: beside-first-c64d65924f
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:57:43Z"
    result: Passed
    since: "2027-01-10T09:57:43Z"
    startedAt: "2027-01-10T09:57:43Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:58:39Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waves-d1c43
    name: waves-d1c43-c64d65924f-75f4fd840e
    namespace: fleet
    resourceVersion: "4515"
    uid: 3bfcbf59-d8da-491f-b57d-b45bac2915ad
  spec:
    at: AfterMachine
    builtin: Workloads
    check: workloads
    cluster:
      name: first
      namespace: shop
      uid: bab8d24b-7a04-47ed-90af-8628ffbf552b
    clusterUpgrade: waves-d1c43-c64d65924f
    from:
    - v1.33.4
    noDrain: true
    rollout:
      name: waves-d1c43
      uid: 67a4b75e-fccc-42e3-a88e-963af6cabb11
    to: v1.33.9
    wave: first
    workloadCluster: beside-first-c64d65924f
  status:
    done: true
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T09:58:49Z"
    result: Passed
    since: "2027-01-10T09:58:49Z"
    startedAt: "2027-01-10T09:58:49Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:43Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waves-d1c43
    name: waves-d1c43-d4170584bc-9529912ecb
    namespace: fleet
    resourceVersion: "3277"
    uid: 630ce4d9-717e-48ca-bcdc-9feffb55fb9f
  spec:
    at: BeforeCluster
    builtin: Workloads
    check: workloads
    cluster:
      name: first
      namespace: shop
      uid: 5c2077a0-ece1-462e-86cf-97fa0de7c973
    clusterUpgrade: waves-d1c43-d4170584bc
    from:
    - v1.33.4
    noDrain: true
    recordsBaseline: true
    rollout:
      name: waves-d1c43
      uid: 67a4b75e-fccc-42e3-a88e-963af6cabb11
    to: v1.33.9
    wave: first
    workloadCluster: provider-first-d4170584bc
  status:
    baseline: {}
    done: true
    message: recorded the state before the upgrade, with 0 existing problems
    observedAt: "2027-01-10T09:57:43Z"
    result: Passed
    since: "2027-01-10T09:57:43Z"
    startedAt: "2027-01-10T09:57:43Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-10T09:57:55Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waves-d1c43
    name: waves-d1c43-d4170584bc-c74d799cae
    namespace: fleet
    resourceVersion: "3794"
    uid: 8a3d66ae-259a-4adf-9d6e-5b7f4f600ea5
  spec:
    at: AfterMachine
    builtin: Workloads
    check: workloads
    cluster:
      name: first
      namespace: shop
      uid: 5c2077a0-ece1-462e-86cf-97fa0de7c973
    clusterUpgrade: waves-d1c43-d4170584bc
    from:
    - v1.33.4
    noDrain: true
    rollout:
      name: waves-d1c43
      uid: 67a4b75e-fccc-42e3-a88e-963af6cabb11
    to: v1.33.9
    wave: first
    workloadCluster: provider-first-d4170584bc
  status:
    done: true
    message: the cluster has no workloads to check
    observedAt: "2027-01-10T09:58:06Z"
    result: Passed
    since: "2027-01-10T09:58:06Z"
    startedAt: "2027-01-10T09:58:06Z"
members:
  agent:
    clusterID: d82a2795-74de-4076-aced-88082febce94
    locks:
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/e4f640ab-6487-4ae5-a3cb-52a12fcf646e
        creationTimestamp: "2027-01-10T09:57:49Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 71c95537-8b95-4f93-b73b-b9b790dcd958
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-d1c43","uid":"73682159-0a44-415c-815c-229410b19458","cluster":"71c95537-8b95-4f93-b73b-b9b790dcd958","since":"2027-01-10T09:57:41Z"}'
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-10T09:57:36Z","expected":"Sun
            2027-01-10 (UTC)","policy":"fleet/waves","hub":"eu"}'
          windlass.dev/start-before: "2027-01-10T10:57:42Z"
        name: first
        namespace: shop
        uid: 71c95537-8b95-4f93-b73b-b9b790dcd958
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/73682159-0a44-415c-815c-229410b19458
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"first-cp-1"}'
        name: first-cp
        namespace: shop
        uid: 49a2e9cf-ffbb-43ff-8546-01f507019f2b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 952ee08f-a106-4b54-a266-f45f96efe92d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 2773d142-aa73-4acd-b585-91c4862a6cf6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: 4a12ac80-1553-4d4c-98fb-832ea18dfd16
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-10T09:57:49.61327411Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/73682159-0a44-415c-815c-229410b19458
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"first-cp-1"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: e4f640ab-6487-4ae5-a3cb-52a12fcf646e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 82b21c0b-59ca-4130-82eb-b419c2d1350e
  beside:
    clusterID: ddbe5665-ef12-45c7-8a39-0c803fb441a3
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-d1c43","uid":"a6149c15-8bc5-4297-948a-934052517cae","cluster":"bab8d24b-7a04-47ed-90af-8628ffbf552b","since":"2027-01-10T09:57:41Z"}'
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-10T09:57:36Z","expected":"Sun
            2027-01-10 (UTC)","policy":"fleet/waves","hub":"eu"}'
          windlass.dev/start-before: "2027-01-10T10:57:43Z"
        name: first
        namespace: shop
        uid: bab8d24b-7a04-47ed-90af-8628ffbf552b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-10T09:57:36Z","policy":"fleet/rejected","hub":"eu"}'
        name: rejected
        namespace: shop
        uid: ea10ebc0-0b65-4477-b9b4-847695b27202
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/a6149c15-8bc5-4297-948a-934052517cae
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"first-cp-2","hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 38d8a034-6c57-49eb-a502-c80316bcaeea
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: rejected-cp
        namespace: shop
        uid: de4587b7-3d45-426e-a2ab-ae23e8dab79c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/a6149c15-8bc5-4297-948a-934052517cae
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"first-a-0","hub":"eu"}'
        name: first-a
        namespace: shop
        uid: efa4b7ac-5922-4b6e-a6ae-304f34d92d39
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: rejected-a
        namespace: shop
        uid: 896b0d87-cb92-433e-bc53-3811aa7f8560
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-10T09:58:50.097431233Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/a6149c15-8bc5-4297-948a-934052517cae
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"first-a-0","hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-a-0
        namespace: shop
        uid: ce877a81-d007-4f92-ae10-4bebac1a0349
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: 6cb34812-f2cc-43d4-b0dd-0d275c3e357b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-1
        namespace: shop
        uid: fcbe00fd-90e1-4458-a51b-8734ee7055c6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-2
        namespace: shop
        uid: 5a0b3e9d-010b-40a1-b963-4cb18951c53d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-a-0
        namespace: shop
        uid: 13de5fbd-e0c7-42b4-92c2-5962afaf6fa2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-0
        namespace: shop
        uid: 7015da10-25e3-446e-95f3-5777781a3591
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-1
        namespace: shop
        uid: 182e5b9a-803d-4800-9e66-5e77419af605
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-2
        namespace: shop
        uid: 39b49506-cec5-48fd-87d1-6990ce4f9686
  k8sd:
    clusterID: b17bff25-ae5e-4912-b09c-3ef366fa1914
    locks:
    - data:
        lock-information: '{"machineName":"canceled-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: canceled-cp-1/6a5b1071-2caf-464e-8fc0-577d0705471c
        creationTimestamp: "2027-01-10T09:58:13Z"
        labels:
          cluster.x-k8s.io/cluster-name: canceled
        name: canceled-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: canceled
          uid: 205ca73a-9dd9-42a7-bced-2c7d73ea8d59
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/82bd066c-8f83-47a7-8d6f-98e0d3a78fd8
        creationTimestamp: "2027-01-10T09:58:09Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 10a07406-dbae-469b-88f5-f7662c1d25cc
    - data:
        lock-information: '{"machineName":"kept-canary-cp-2","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: kept-canary-cp-2/587d40a0-5644-4913-afe0-b414eacacd1b
        creationTimestamp: "2027-01-10T10:00:03Z"
        labels:
          cluster.x-k8s.io/cluster-name: kept-canary
        name: kept-canary-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: kept-canary
          uid: 67ede520-2183-4ad2-bfed-1aabad0871f1
    - data:
        lock-information: '{"machineName":"stopped-cp-2","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: stopped-cp-2/d131342c-5564-455f-ae6c-d8c44f856356
        creationTimestamp: "2027-01-10T10:00:04Z"
        labels:
          cluster.x-k8s.io/cluster-name: stopped
        name: stopped-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: stopped
          uid: 11d790db-a0a9-4024-a4f9-6c8a38ac826f
    - data:
        lock-information: '{"machineName":"waits-continued-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: waits-continued-cp-1/af59123b-51a5-4bf2-baf1-eb855e948540
        creationTimestamp: "2027-01-10T09:58:37Z"
        labels:
          cluster.x-k8s.io/cluster-name: waits-continued
        name: waits-continued-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: waits-continued
          uid: 324231b2-7b77-45ed-9b91-446afe530e7e
    - data:
        lock-information: '{"machineName":"waits-moved-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: waits-moved-cp-1/be282dbe-f26e-41a2-acbc-cd3d7968577b
        creationTimestamp: "2027-01-10T09:58:34Z"
        labels:
          cluster.x-k8s.io/cluster-name: waits-moved
        name: waits-moved-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: waits-moved
          uid: da1b785c-c2ee-49de-a311-a929e4644797
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/canceled-5a5a4","uid":"f560c0c1-7344-4854-a092-9ae84c32addc","cluster":"205ca73a-9dd9-42a7-bced-2c7d73ea8d59","since":"2027-01-10T09:57:44Z"}'
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-10T09:57:36Z","expected":"Sun
            2027-01-10 (UTC)","policy":"fleet/canceled","hub":"eu"}'
          windlass.dev/start-before: "2027-01-10T10:57:46Z"
        name: canceled
        namespace: shop
        uid: 205ca73a-9dd9-42a7-bced-2c7d73ea8d59
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: defaulted-canary
        namespace: shop
        uid: e1691d2e-9711-4aa2-b029-f458a0485650
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-10T09:57:46Z","expected":"Sun
            2027-01-10 (UTC)","policy":"fleet/defaulted","hub":"eu"}'
        name: defaulted-rest
        namespace: shop
        uid: 0f9175ad-1746-47ca-887c-a37d1744acec
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: ended
        namespace: shop
        uid: 8cddad5e-946c-43c6-ab0f-56e323ae3979
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-d1c43","uid":"afded7e8-0a8d-409e-b835-dbf94e85d963","cluster":"10a07406-dbae-469b-88f5-f7662c1d25cc","since":"2027-01-10T09:57:41Z"}'
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-10T09:57:36Z","expected":"Sun
            2027-01-10 (UTC)","policy":"fleet/waves","hub":"eu"}'
          windlass.dev/start-before: "2027-01-10T10:57:44Z"
        name: first
        namespace: shop
        uid: 10a07406-dbae-469b-88f5-f7662c1d25cc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/minor-1-33-kept-88818","uid":"98cf9d72-4b25-40d8-8e80-9e621ae29cfe","cluster":"67ede520-2183-4ad2-bfed-1aabad0871f1","since":"2027-01-10T09:59:37Z"}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/kept-canary","version":"v1.33.9","policy":"minor-1-33-kept","since":"2027-01-10T09:59:37Z"}'
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-10T09:59:36Z","expected":"Sun
            2027-01-10 (UTC)","policy":"fleet/minor-1-33-kept","hub":"eu"}'
          windlass.dev/start-before: "2027-01-10T10:59:38Z"
        name: kept-canary
        namespace: shop
        uid: 67ede520-2183-4ad2-bfed-1aabad0871f1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-10T09:59:44Z","expected":"Mon
            2027-01-11 (UTC)","policy":"fleet/minor-1-33-kept","hub":"eu"}'
        name: kept-rest
        namespace: shop
        uid: 054a943a-4fb3-4779-8b2e-e99112733e89
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: latecomer
        namespace: shop
        uid: 43162deb-36a3-4130-a26d-9c9a158bd51d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: soaking-canary
        namespace: shop
        uid: 3e1b61b7-2ca2-4965-bf4b-d37025d796ed
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-11T09:58:48Z","expected":"Mon
            2027-01-11 (UTC)","policy":"fleet/soaking","hub":"eu"}'
        name: soaking-rest
        namespace: shop
        uid: b907f15d-2f3c-4f63-9d99-904b7416f396
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/minor-1-33-stopped-bab03","uid":"e10c9be4-090f-4025-b55d-1bc910ab8cd1","cluster":"11d790db-a0a9-4024-a4f9-6c8a38ac826f","since":"2027-01-10T09:59:37Z"}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/stopped","version":"v1.33.9","policy":"minor-1-33-stopped","since":"2027-01-10T09:59:37Z"}'
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-10T09:59:37Z","expected":"Sun
            2027-01-10 (UTC)","policy":"fleet/minor-1-33-stopped","hub":"eu"}'
          windlass.dev/start-before: "2027-01-10T10:59:38Z"
        name: stopped
        namespace: shop
        uid: 11d790db-a0a9-4024-a4f9-6c8a38ac826f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waits-continued-18398","uid":"760f7fc4-4efd-44ec-9998-b2f11dbadbfa","cluster":"324231b2-7b77-45ed-9b91-446afe530e7e","since":"2027-01-10T09:58:02Z"}'
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-10T09:57:46Z","expected":"Sun
            2027-01-10 (UTC)","policy":"fleet/waits-continued","hub":"eu"}'
          windlass.dev/start-before: "2027-01-10T10:58:04Z"
        name: waits-continued
        namespace: shop
        uid: 324231b2-7b77-45ed-9b91-446afe530e7e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/hold: stocktaking
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-10T09:57:46Z","policy":"fleet/waits-deferred","hub":"eu"}'
        name: waits-deferred
        namespace: shop
        uid: cb40e18e-6039-45de-aadb-c94b60d0d158
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-failed
        namespace: shop
        uid: 521c2388-47b4-40ab-af2d-2d193d51fbea
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-finished
        namespace: shop
        uid: c8fa44c4-a89f-40a5-a9f4-dce72df8ff4c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waits-moved-56372","uid":"b8da96c8-f35a-47ce-9fec-7be22e2f6025","cluster":"da1b785c-c2ee-49de-a311-a929e4644797","since":"2027-01-10T09:58:01Z"}'
          windlass.dev/next-upgrade: '{"release":"v1.33.10","notBefore":"2027-01-13T09:58:37Z","expected":"Wed
            2027-01-13 (UTC)","policy":"fleet/waits-moved","hub":"eu"}'
          windlass.dev/start-before: "2027-01-10T09:58:37Z"
        name: waits-moved
        namespace: shop
        uid: da1b785c-c2ee-49de-a311-a929e4644797
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/f560c0c1-7344-4854-a092-9ae84c32addc
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"canceled-cp-1","hub":"eu"}'
        name: canceled-cp
        namespace: shop
        uid: 94aaa58d-c42b-4e73-a664-8a9c6e4b098f
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-status: done
        name: defaulted-canary-cp
        namespace: shop
        uid: e99ff7bf-bf37-437e-bbaa-08d98a5f2559
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: defaulted-rest-cp
        namespace: shop
        uid: 48fa7275-c71d-4581-9fd0-9d21f341e9cc
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp
        namespace: shop
        uid: 8d143c2a-5a47-4697-8e3f-4413d25242cd
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/afded7e8-0a8d-409e-b835-dbf94e85d963
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"first-cp-1","hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: d36d6ba7-83ac-40a0-8fae-b3295a0ba76f
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/98cf9d72-4b25-40d8-8e80-9e621ae29cfe
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"kept-canary-cp-2","hub":"eu"}'
        name: kept-canary-cp
        namespace: shop
        uid: 907c1383-9f9a-47ea-a4b4-aa27dea8fb08
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: kept-rest-cp
        namespace: shop
        uid: fcdb8f7d-1244-4a43-b1a6-68d45227e201
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: latecomer-cp
        namespace: shop
        uid: c4bfbc79-984a-4cd0-85a2-7a760df1dab4
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: soaking-canary-cp
        namespace: shop
        uid: 3417af7a-4496-4783-a312-beddd9f7bea1
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: soaking-rest-cp
        namespace: shop
        uid: c6426c6d-67ff-46a0-ab2e-ff2952c4a0fc
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/e10c9be4-090f-4025-b55d-1bc910ab8cd1
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"stopped-cp-2","hub":"eu"}'
        name: stopped-cp
        namespace: shop
        uid: 4b76970f-ee84-4860-b663-6feb2b5d92d9
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/760f7fc4-4efd-44ec-9998-b2f11dbadbfa
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"waits-continued-cp-1","hub":"eu"}'
        name: waits-continued-cp
        namespace: shop
        uid: fc00c0f1-4fc9-428e-bafa-d9ea8048b8ac
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-deferred-cp
        namespace: shop
        uid: c06109c3-eca2-429d-a72d-b5f0e46bcd8e
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-failed-cp
        namespace: shop
        uid: 0da4cf39-dbe4-4108-9668-60520e0375eb
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-status: done
        name: waits-finished-cp
        namespace: shop
        uid: 3666a6fa-5148-41d5-ab18-b617f0b175b0
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/b8da96c8-f35a-47ce-9fec-7be22e2f6025
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"waits-moved-cp-1","hub":"eu"}'
        name: waits-moved-cp
        namespace: shop
        uid: 21b1c77b-a438-478d-be88-898261e41224
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: canceled-a
        namespace: shop
        uid: 2ef50e32-e266-4c6a-b6bb-6180c1258157
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-status: done
        name: defaulted-canary-a
        namespace: shop
        uid: fa01ebe7-6a92-4927-bc93-06fc28c377be
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: defaulted-rest-a
        namespace: shop
        uid: 4746c850-d104-493c-a25c-df1d9c06c0b3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-status: done
        name: ended-a
        namespace: shop
        uid: 9dbf8bae-9ef4-455a-8e65-966ce1d21bf5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: f47633b7-c363-4b2d-8648-de7f3ff1b3db
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: kept-canary-a
        namespace: shop
        uid: 379ad626-2040-41c3-a2ea-8e184c5da19a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: kept-rest-a
        namespace: shop
        uid: 8c895e5c-1bd1-41be-896f-b1a198a0b970
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: latecomer-a
        namespace: shop
        uid: 06a2558a-f60d-4d31-99a8-e4148c8445af
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: soaking-canary-a
        namespace: shop
        uid: b1f822ed-15e0-446d-b435-9a6aeb45310b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: soaking-rest-a
        namespace: shop
        uid: e2579d6a-e783-45dc-a24e-2ef8389b2e21
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: stopped-a
        namespace: shop
        uid: 71f0d58b-fd58-4f60-864d-372f4bbd2d0d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-continued-a
        namespace: shop
        uid: adacc1d2-69a8-4d94-9fa3-b574ca51f190
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-deferred-a
        namespace: shop
        uid: 4cb17302-4c5a-430e-a949-7330f464bff8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-failed-a
        namespace: shop
        uid: fbc4e82c-2628-456f-beef-183a5727e384
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-status: done
        name: waits-finished-a
        namespace: shop
        uid: e628c967-712f-4a1b-9d2d-af7f20af8e19
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-moved-a
        namespace: shop
        uid: e48cf670-3ac4-4964-bd9d-3d3744a3976d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-a-0
        namespace: shop
        uid: fcaf0cc3-c4bc-4884-b367-2b61a0968c8d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: canceled-cp-0
        namespace: shop
        uid: 3b3ef035-be83-44b8-b389-43709f20c181
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-10T09:58:17.724456019Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/f560c0c1-7344-4854-a092-9ae84c32addc
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"canceled-cp-1","hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: canceled-cp-1
        namespace: shop
        uid: 6a5b1071-2caf-464e-8fc0-577d0705471c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-cp-2
        namespace: shop
        uid: eb16f444-6f69-4717-9946-a0fe75044bed
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: defaulted-canary-a-0
        namespace: shop
        uid: 1f39e6a9-347a-459c-86b4-4b0f088ddd6b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: defaulted-canary-cp-0
        namespace: shop
        uid: 85914bf1-32ed-4cef-b972-25a8e951a655
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: defaulted-canary-cp-1
        namespace: shop
        uid: 94a60e2b-8d43-4971-93b2-ba0749520b66
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: defaulted-canary-cp-2
        namespace: shop
        uid: d92f97ac-1415-4716-a8be-322526fbf2fb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: defaulted-rest-a-0
        namespace: shop
        uid: 0eba61d0-540e-41a5-ac8f-061dd48ace41
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: defaulted-rest-cp-0
        namespace: shop
        uid: 016b96fc-b396-45d4-9cb8-4973af44ee5e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: defaulted-rest-cp-1
        namespace: shop
        uid: 8a6302dd-bb9b-4d3e-a132-a8e0b4d8b069
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: defaulted-rest-cp-2
        namespace: shop
        uid: dd20b7e2-8448-4165-9804-9153c5a0bcf7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-a-0
        namespace: shop
        uid: 742db373-5d24-4bff-9891-37475282c32d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-0
        namespace: shop
        uid: a8fc4cf2-d90c-4551-b83d-e31654459a01
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-1
        namespace: shop
        uid: 8afa1844-d371-4c8a-8bd8-ae0bbc67b6fd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-2
        namespace: shop
        uid: 48a85190-776d-44ed-ba2c-ad0e9927abf3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 15642e8f-bcd7-4468-89c0-9ccc55f54a9d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: 22dd4931-a7cc-462f-bac8-b2bf02e195e0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-10T09:58:20.079336642Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/afded7e8-0a8d-409e-b835-dbf94e85d963
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"first-cp-1","hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 82bd066c-8f83-47a7-8d6f-98e0d3a78fd8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 7ef45d35-17ff-474b-8099-0d4e9d37ce95
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-canary-a-0
        namespace: shop
        uid: 136202ab-f03e-49d1-a255-16b5710be048
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: kept-canary-cp-0
        namespace: shop
        uid: e8ee305b-3ff0-48d6-91ef-6c1cb81c9be9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: kept-canary-cp-1
        namespace: shop
        uid: 3ebd7501-c00e-45b5-a34d-5271dad7edf0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.32.3","sentAt":"2027-01-10T10:00:04.032238306Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/98cf9d72-4b25-40d8-8e80-9e621ae29cfe
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"kept-canary-cp-2","hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: kept-canary-cp-2
        namespace: shop
        uid: 587d40a0-5644-4913-afe0-b414eacacd1b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-rest-a-0
        namespace: shop
        uid: 549ab75a-534e-4692-97e4-242a1ed5868a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-rest-cp-0
        namespace: shop
        uid: 2e0903a3-f60e-4082-b4f9-cbba464bb924
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-rest-cp-1
        namespace: shop
        uid: ba8addd4-b91f-4c03-b8a8-cd5da7f62834
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-rest-cp-2
        namespace: shop
        uid: e7af8046-8ba5-48bf-8768-2f39b182fe10
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: latecomer-a-0
        namespace: shop
        uid: 67892cf0-f360-40ff-af40-911b2f1a2860
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: latecomer-cp-0
        namespace: shop
        uid: 7491d666-fbcc-40ec-8c20-34944d356eae
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: latecomer-cp-1
        namespace: shop
        uid: c6a6e21d-a15b-4f37-b5b0-e8c68aaed4f3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: latecomer-cp-2
        namespace: shop
        uid: 686663de-94fe-4b71-99cf-c9d52c79212c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: soaking-canary-a-0
        namespace: shop
        uid: f503e18b-857e-45ce-8b47-c1a72e9deda5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: soaking-canary-cp-0
        namespace: shop
        uid: 9962e0a1-084d-4c79-bad7-37bee95d3760
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: soaking-canary-cp-1
        namespace: shop
        uid: e0ee5e89-0392-4d94-a640-90f41598d5de
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: soaking-canary-cp-2
        namespace: shop
        uid: b356dc90-7f6e-4572-9e97-92d39d7cdd61
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: soaking-rest-a-0
        namespace: shop
        uid: fe78aa91-37e3-4388-ab9e-4d6fb26b825b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: soaking-rest-cp-0
        namespace: shop
        uid: 53c089c3-d1d4-4736-b2af-bc038b77ee41
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: soaking-rest-cp-1
        namespace: shop
        uid: e1dda4a8-db70-40db-945c-20902c0e909f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: soaking-rest-cp-2
        namespace: shop
        uid: 616f20ad-14c9-4f32-aa87-a713062f2b13
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: stopped-a-0
        namespace: shop
        uid: ea327e7b-2849-4412-8ad3-d5e1a3b791c8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: stopped-cp-0
        namespace: shop
        uid: fce970f3-0716-4320-86bf-b034fff6efd4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: stopped-cp-1
        namespace: shop
        uid: 5206a935-4a25-4221-bb5b-2485d1243c75
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.32.3","sentAt":"2027-01-10T10:00:04.999244745Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/e10c9be4-090f-4025-b55d-1bc910ab8cd1
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"stopped-cp-2","hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: stopped-cp-2
        namespace: shop
        uid: d131342c-5564-455f-ae6c-d8c44f856356
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-continued-a-0
        namespace: shop
        uid: 8b4d15d8-f5ed-4d1f-90c5-c9a0ff5dc79d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-continued-cp-0
        namespace: shop
        uid: aa8dc2f0-6c24-415b-8b1f-1151b8023961
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-10T09:58:39.037892433Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/760f7fc4-4efd-44ec-9998-b2f11dbadbfa
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"waits-continued-cp-1","hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: waits-continued-cp-1
        namespace: shop
        uid: af59123b-51a5-4bf2-baf1-eb855e948540
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-continued-cp-2
        namespace: shop
        uid: 53263b8d-9361-4128-882f-56f47dcd4ce9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-deferred-a-0
        namespace: shop
        uid: 451c42bf-bf8b-4f35-9e03-ed7f40c36edf
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-deferred-cp-0
        namespace: shop
        uid: 36414ca0-55cf-42c6-9201-cb00e6486f0a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-deferred-cp-1
        namespace: shop
        uid: 95d122e9-9394-4ef6-8eba-3ac607cdbd03
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-deferred-cp-2
        namespace: shop
        uid: 51387f93-88e3-4915-baaa-49e61b5716ce
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-failed-a-0
        namespace: shop
        uid: 96f2942b-7ed1-4ad7-9965-7038df7112b9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-failed-cp-0
        namespace: shop
        uid: 51ac701e-84fe-4ffd-aa62-21d3287412b3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-failed-cp-1
        namespace: shop
        uid: 52c3f6ba-d652-4a4f-b889-bc9e86ebc68e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-failed-cp-2
        namespace: shop
        uid: 5dc41ce5-f5aa-4487-b48f-d39d54bee4ac
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-finished-a-0
        namespace: shop
        uid: eeba9140-c804-4a4f-afb0-ad9e8f15a487
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-finished-cp-0
        namespace: shop
        uid: fb6da06e-174e-4586-99af-c74c7e9e2776
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-finished-cp-1
        namespace: shop
        uid: affdead1-540c-4087-857a-f4b5cfcf8982
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-finished-cp-2
        namespace: shop
        uid: 2df68cc1-11b1-4406-b3a5-1f9b73009446
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-moved-a-0
        namespace: shop
        uid: 003e733f-a32a-4fc0-977f-e18d92a33733
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-moved-cp-0
        namespace: shop
        uid: d5bf8b2a-0fbc-4267-8523-f99475d084dd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-10T09:58:36.137507813Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/b8da96c8-f35a-47ce-9fec-7be22e2f6025
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"waits-moved-cp-1","hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: waits-moved-cp-1
        namespace: shop
        uid: be282dbe-f26e-41a2-acbc-cd3d7968577b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-moved-cp-2
        namespace: shop
        uid: c53c38b4-9d87-4a29-b794-d92c2ba7ddf3
  provider:
    clusterID: 9110a1b2-7724-417c-bd16-81dd2f0cb2f3
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-10T09:57:36Z","expected":"Sun
            2027-01-10 (UTC)","policy":"fleet/waves","hub":"eu"}'
        name: approved
        namespace: shop
        uid: b5425a71-2074-4561-846b-c9e8d2799433
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/committed-cc61e","uid":"ab5b6228-60d3-4d7b-b5e2-47950c59bc5e","cluster":"45d474f6-8ca0-4097-8e26-4298386abe2e","since":"2027-01-10T09:58:13Z"}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/committed","version":"v1.34.3","policy":"committed","since":"2027-01-10T09:58:13Z"}'
          windlass.dev/next-upgrade: '{"release":"v1.34.3","notBefore":"2027-01-10T09:57:36Z","expected":"Sun
            2027-01-10 (UTC)","policy":"fleet/committed","hub":"eu"}'
          windlass.dev/pending-commit: '{"version":"v1.34.3","markers":"0e456e1cacd7636dd58ca9e4a1b25adf"}'
          windlass.dev/replacing: eu/ab5b6228-60d3-4d7b-b5e2-47950c59bc5e
        name: committed
        namespace: shop
        uid: 45d474f6-8ca0-4097-8e26-4298386abe2e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-d1c43","uid":"8fc4c11b-f3bf-4100-b176-8b2d43e2d8f9","cluster":"5c2077a0-ece1-462e-86cf-97fa0de7c973","since":"2027-01-10T09:57:42Z"}'
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-10T09:57:36Z","expected":"Sun
            2027-01-10 (UTC)","policy":"fleet/waves","hub":"eu"}'
          windlass.dev/start-before: "2027-01-10T10:57:44Z"
        name: first
        namespace: shop
        uid: 5c2077a0-ece1-462e-86cf-97fa0de7c973
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: idle
        namespace: shop
        uid: 21b0eff0-fa0a-45b3-bab0-148af56f1641
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/imaged-97d8a","uid":"bdbb5164-ca2a-411a-82e9-2c833643c59c","cluster":"ff1c2b91-fc35-4f59-b75b-d74366a99ba4","since":"2027-01-10T09:57:59Z"}'
          windlass.dev/earlier-variables: image=image-june
          windlass.dev/previous-variables: '{"CK8sControlPlane/imaged-cp":{"values":{"image":"image-june"},"template":"imaged-cp-image-june","newest":"2026-01-01T00:00:00Z","machines":["imaged-cp-0","imaged-cp-1","imaged-cp-2"],"upToDate":"2026-01-01T00:00:00Z","config":"","found":{"image":"previous"},"foundIn":"967778ed"},"MachineDeployment/imaged-a":{"values":{"image":"image-june"},"template":"imaged-a-image-june","bootstrap":"imaged-a","newest":"2026-01-01T00:00:00Z","machines":["imaged-a-0"],"upToDate":"2027-01-10T09:56:56Z","found":{"image":"previous"},"foundIn":"a961666a"}}'
          windlass.dev/replacing: eu/bdbb5164-ca2a-411a-82e9-2c833643c59c
        name: imaged
        namespace: shop
        uid: ff1c2b91-fc35-4f59-b75b-d74366a99ba4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/proposed-5526e","uid":"32663389-119f-4727-8a81-bfd612285532","cluster":"07bccbb0-73f8-4db1-a3ec-1e29218ff7a9","since":"2027-01-10T09:58:02Z"}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/proposed","version":"v1.34.3","policy":"proposed","since":"2027-01-10T09:58:02Z"}'
          windlass.dev/next-upgrade: '{"release":"v1.34.3","notBefore":"2027-01-10T09:57:46Z","expected":"Sun
            2027-01-10 (UTC)","proposal":true,"policy":"fleet/proposed","hub":"eu"}'
          windlass.dev/replacing: eu/32663389-119f-4727-8a81-bfd612285532
        name: proposed
        namespace: shop
        uid: 07bccbb0-73f8-4db1-a3ec-1e29218ff7a9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          windlass.dev/next-upgrade: '{"release":"v1.34.3","notBefore":"2027-01-10T09:57:36Z","expected":"Sun
            2027-01-10 (UTC)","policy":"fleet/replaced","hub":"eu"}'
        name: queued
        namespace: shop
        uid: b5d590ed-e1c3-4324-9d09-304cc147f839
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/replaced-43188","uid":"fb8abd16-d68f-43fd-962c-e9caa40bd6d6","cluster":"46cbd2c3-6391-458d-a5f8-3423f7a0d90e","since":"2027-01-10T09:57:51Z"}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/replaced","version":"v1.34.3","policy":"replaced","since":"2027-01-10T09:57:51Z"}'
          windlass.dev/next-upgrade: '{"release":"v1.34.3","notBefore":"2027-01-10T09:57:36Z","expected":"Sun
            2027-01-10 (UTC)","policy":"fleet/replaced","hub":"eu"}'
        name: replaced
        namespace: shop
        uid: 46cbd2c3-6391-458d-a5f8-3423f7a0d90e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/rolled-back-2b012","uid":"1225d50f-0767-48a4-b275-61ddd83a22c2","cluster":"e9d6b1a4-df0e-494c-b62d-4a354eec7908","since":"2027-01-10T10:00:49Z"}'
          windlass.dev/previous-variables: '{"CK8sControlPlane/rolled-back-cp":{"values":{"image":"image-july"},"template":"rolled-back-cp-image-july","newest":"2027-01-10T10:00:30Z","machines":["rolled-back-cp-1-new","rolled-back-cp-2-new"],"upToDate":"2027-01-10T10:00:30Z","config":"","found":{"image":"previous"},"foundIn":"512db75c"},"MachineDeployment/rolled-back-a":{"values":{"image":"image-july"},"template":"rolled-back-a-image-july","bootstrap":"rolled-back-a","newest":"2027-01-10T10:00:30Z","machines":["rolled-back-a-0-new"],"upToDate":"2027-01-10T10:00:30Z","found":{"image":"previous"},"foundIn":"d2df7e14"}}'
          windlass.dev/replacing: eu/1225d50f-0767-48a4-b275-61ddd83a22c2
        name: rolled-back
        namespace: shop
        uid: e9d6b1a4-df0e-494c-b62d-4a354eec7908
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-broken
        namespace: shop
        uid: fa5bbf0a-d9d6-414a-a8e0-578553775622
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-halted
        namespace: shop
        uid: 9dd1d6bd-5495-471c-8b9d-1ec21f3d79c5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          windlass.dev/failed-artifacts: '{"cluster":"shop/waits-incident","artifacts":[{"name":"v1.34.3","brokeAt":"2027-01-10T09:58:58Z"}]}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/waits-incident","version":"v1.34.3","policy":"waits-incident","since":"2027-01-10T09:58:41Z"}'
        name: waits-incident
        namespace: shop
        uid: 1cc478ce-e395-4259-a0a8-47c748e1210e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-slow-staging
        namespace: shop
        uid: 6a6c2c1c-0892-49e1-af11-33d5f05cfb69
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-staging
        namespace: shop
        uid: fc9a315b-80f0-435b-9478-4be6106118f0
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: approved-cp
        namespace: shop
        uid: 4c14ed8b-3439-4711-8a94-7ed2223ab3db
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: committed-cp
        namespace: shop
        uid: f9354227-50e9-4ed8-8377-fda2e0083f16
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/8fc4c11b-f3bf-4100-b176-8b2d43e2d8f9
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"first-cp-1","hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 940fa65f-820c-4a8e-b3a2-53926a0ec4ed
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: idle-cp
        namespace: shop
        uid: f253e9e8-d06e-4cd9-882c-7449f5259492
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: imaged-cp
        namespace: shop
        uid: 02c00924-96bb-44ba-8c7e-ec3215bdd815
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: proposed-cp
        namespace: shop
        uid: e14721ac-d9d1-4941-abeb-c956aadf5e11
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: queued-cp
        namespace: shop
        uid: 638c36e2-f4b1-41a7-a3ab-87626ee883c7
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/replacing: eu/fb8abd16-d68f-43fd-962c-e9caa40bd6d6
        name: replaced-cp
        namespace: shop
        uid: dc8180a5-3748-4877-978b-3e8e66a9975d
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: rolled-back-cp
        namespace: shop
        uid: 6984605f-2f44-408f-8b7b-07543a8dfffe
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-broken-cp
        namespace: shop
        uid: 3f7d359a-aec5-40bb-8e0e-640ed94e5c95
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          fleet.windlass.dev/allow-version: v1.33.4
        name: waits-halted-cp
        namespace: shop
        uid: bf2d4140-ea32-466a-986f-75fee2304ec6
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-incident-cp
        namespace: shop
        uid: 8135773f-8004-476e-a5ba-1424d7c123bf
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-slow-staging-cp
        namespace: shop
        uid: a8df6d09-1bc8-4d84-a897-d1c0d1de7bba
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-staging-cp
        namespace: shop
        uid: fb1209fd-bd3a-4749-a0f5-1c46b1f16aa2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: approved-a
        namespace: shop
        uid: 500167fe-7225-4210-9994-a82579efb240
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/ab5b6228-60d3-4d7b-b5e2-47950c59bc5e
        name: committed-a
        namespace: shop
        uid: 7d07d495-aaac-4e95-84be-3fdaba151213
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 05a9b350-84e9-464c-b21a-eede2a0a9807
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: idle-a
        namespace: shop
        uid: aab003e6-0549-4873-af5b-531f99c9b942
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/bdbb5164-ca2a-411a-82e9-2c833643c59c
        name: imaged-a
        namespace: shop
        uid: f46bd6de-f393-4353-a12c-ba7ed64a7040
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: proposed-a
        namespace: shop
        uid: 92283af0-d120-4d66-a7bd-e8bcc14fb63f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: queued-a
        namespace: shop
        uid: 450baeed-0cc0-46c0-a5b8-86ce8127a5be
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: replaced-a
        namespace: shop
        uid: 94fba25d-d003-43d8-90f5-03fbf38a3102
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/1225d50f-0767-48a4-b275-61ddd83a22c2
        name: rolled-back-a
        namespace: shop
        uid: 2a506f94-2400-4552-9a4a-ee10cad3446f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-broken-a
        namespace: shop
        uid: fb42957b-f4a1-4468-8a12-353da5b148a3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-halted-a
        namespace: shop
        uid: 20dbd33a-b992-4b16-9c07-8227cb0935db
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-incident-a
        namespace: shop
        uid: 9b961d09-5bb3-48d7-8ac7-524acc1c951e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-slow-staging-a
        namespace: shop
        uid: 64b84fd4-94b3-45c7-afea-ada388f3f296
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-staging-a
        namespace: shop
        uid: 0e896b3d-6930-43b6-89f3-f2ddfb6f5619
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-a-0
        namespace: shop
        uid: 3b26e521-ef56-434d-9513-c8028f56b447
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-0
        namespace: shop
        uid: d8b53c03-2d6d-47ab-a519-f59137cf1260
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-1
        namespace: shop
        uid: 9f8b640b-8e8d-4f7a-9f16-a5d3ee93b0dd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-2
        namespace: shop
        uid: 1700709d-846a-4552-b7c0-dfd68a50eff0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-a-0
        namespace: shop
        uid: dd7c5579-5d2c-4792-8ffc-cab6cac374e7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-0
        namespace: shop
        uid: 69fda4f8-e370-4411-a1a6-008aa5e368f6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-1
        namespace: shop
        uid: b4f3b119-0a02-4b0a-bb25-7f8c6487a658
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-2
        namespace: shop
        uid: 4e0e26f3-22ba-47e7-a10d-88da510a81dd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: fc9df086-6146-499b-a775-49835b504c5a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          v1beta2.k8sd.io/in-place-upgrade-status: done
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: ec3af4f1-da30-48be-a826-8ebcc488d320
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          v1beta2.k8sd.io/in-place-upgrade-change-id: "1"
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-10T09:58:24.137610101Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/8fc4c11b-f3bf-4100-b176-8b2d43e2d8f9
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"only":"first-cp-1","hub":"eu"}'
          windlass.dev/provider-request: '{"target":"channel=1.33-classic/stable"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 847d7463-6b0c-4f7d-b2a7-734ddd05a26b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 6a2ffbc4-1431-447e-ab4a-49af7d2f2082
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-a-0
        namespace: shop
        uid: 7884293d-2743-411e-b2a8-d91078119b03
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-0
        namespace: shop
        uid: dea3b522-e17f-41ac-8a1e-58b26dfff5aa
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-1
        namespace: shop
        uid: fb1bb06f-90ce-4045-a997-bc11914cc820
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-2
        namespace: shop
        uid: b902e919-96a0-4456-bf2e-17dc795c09ae
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-a-0
        namespace: shop
        uid: fda5667f-2e4e-4c9f-a2d3-e09e0d1d71ab
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-0
        namespace: shop
        uid: f7daaa38-a9eb-400f-83f0-eb70549849a4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-1
        namespace: shop
        uid: 8fe3657e-7ba0-46f1-8edc-6d7ce07385c4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-2
        namespace: shop
        uid: 75b4b6af-bf49-435e-b882-b362c7d4ecdf
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-a-0
        namespace: shop
        uid: 190add86-b1b9-4d50-9fe0-dbc30c81e718
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-cp-0
        namespace: shop
        uid: 24a878f8-9f76-4e47-b540-b39a5f3548d3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-cp-1
        namespace: shop
        uid: 66da81e8-2710-4e56-ba0c-332ab99d56af
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-cp-2
        namespace: shop
        uid: 41f1a6d7-3440-4045-9c87-80b733beaffb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-a-0
        namespace: shop
        uid: 22d10531-f00f-4c2b-add1-8e1c2ce8dcb3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-0
        namespace: shop
        uid: 031ed25c-077f-4015-b234-147758671045
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-1
        namespace: shop
        uid: bf640dd6-5614-4f1b-97cc-f7b99b16f34b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-2
        namespace: shop
        uid: 33587942-3721-4a3c-bca1-ca6aca954854
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-a-0
        namespace: shop
        uid: 86257ea9-4f3a-404a-8200-0153d93a6baf
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-0-new
        namespace: shop
        uid: b0f21262-5d70-4bda-a720-2ed630f0fe84
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-1
        namespace: shop
        uid: b97ae0bb-a015-4816-a223-8f344fb3866d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-2
        namespace: shop
        uid: 08e2ff6f-6b71-4a12-a7e6-07d9298cc48f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rolled-back-a-0-new
        namespace: shop
        uid: 581238a6-2060-4ce6-a105-3086a73a3694
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rolled-back-cp-0-new
        namespace: shop
        uid: a587f397-265c-4845-82ab-49ae0e1ab38c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rolled-back-cp-1-new
        namespace: shop
        uid: 9d497239-c272-47f0-8a64-69b3367c85c2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rolled-back-cp-2-new
        namespace: shop
        uid: b9a14abe-8d3e-48a8-b2fb-c7de0089bed6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-broken-a-0-new
        namespace: shop
        uid: 13eb4ed6-8c13-48cf-bf1a-a12dd731cf64
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-broken-cp-0-new
        namespace: shop
        uid: 67ca9a34-e0b2-4693-8920-e311f9d1e0ff
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-broken-cp-1-new
        namespace: shop
        uid: 3bab5c1c-bead-4a39-9adf-e61139e0c5f1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-broken-cp-2-new
        namespace: shop
        uid: d828ef10-d568-4fe4-aad7-ec16ae80d68a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-a-0
        namespace: shop
        uid: e75f49f1-6e32-40eb-8578-425cd6270dd8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-0
        namespace: shop
        uid: c841acf3-1b95-43de-8e0f-e046b0475efa
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-1
        namespace: shop
        uid: 67fe2ed3-b07d-4125-a3a4-df035e93c91f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-2
        namespace: shop
        uid: 7d9e1cdb-28fa-4599-9f2e-6e5ad7171176
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-a-0
        namespace: shop
        uid: 26433900-cac5-4a99-9255-550c9925e2e4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-cp-0-new
        namespace: shop
        uid: 895a3ed0-6cdf-4494-8242-2ab576589736
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-cp-1
        namespace: shop
        uid: d69bb6a9-290c-4e2e-99c5-c61c7ccf4892
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-cp-2
        namespace: shop
        uid: cfdb9b80-6139-4f58-ad82-ab4f697eb093
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-a-0
        namespace: shop
        uid: 07776fa9-5460-45b6-98a8-62147b956208
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-cp-0
        namespace: shop
        uid: f8ca23fe-290b-4cf5-b266-c815c99cd935
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-cp-1
        namespace: shop
        uid: 126c5a31-f672-47e0-ac9f-491243ea13d8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-cp-2
        namespace: shop
        uid: e25038ca-ae91-4634-9d55-f9503cd19874
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-a-0
        namespace: shop
        uid: ad342af8-8ed9-43c2-b577-e0fe4ce6e6fe
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-0
        namespace: shop
        uid: 23777f2f-a740-4093-81f6-a5ff564fe217
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-1
        namespace: shop
        uid: 47b8a6b1-f6cc-4096-9e6a-e035f3ee2e03
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-2
        namespace: shop
        uid: 63092fba-6567-4a08-860f-d4452d768dc4
    specs:
      CK8sControlPlane/idle-cp:
        machineTemplate:
          infrastructureTemplate:
            apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
            kind: DevMachineTemplate
            name: idle-cp-image-june
        replicas: 3
        spec:
          controlPlane: {}
        version: v1.33.4
      CK8sControlPlane/imaged-cp:
        machineTemplate:
          infrastructureTemplate:
            apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
            kind: DevMachineTemplate
            name: imaged-cp-image-june
        replicas: 3
        spec:
          controlPlane: {}
        version: v1.33.4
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
      CK8sControlPlane/rolled-back-cp:
        machineTemplate:
          infrastructureTemplate:
            apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
            kind: DevMachineTemplate
            name: rolled-back-cp-image-july
        replicas: 3
        spec:
          controlPlane: {}
        version: v1.33.4
      CK8sControlPlane/waits-broken-cp:
        machineTemplate:
          infrastructureTemplate:
            apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
            kind: DevMachineTemplate
            name: waits-broken-cp-image-july
        replicas: 3
        spec:
          controlPlane: {}
        version: v1.33.4
      CK8sControlPlane/waits-halted-cp:
        machineTemplate:
          infrastructureTemplate:
            apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
            kind: DevMachineTemplate
            name: waits-halted-cp
        replicas: 3
        spec:
          controlPlane: {}
        version: v1.33.4
      CK8sControlPlane/waits-incident-cp:
        machineTemplate:
          infrastructureTemplate:
            apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
            kind: DevMachineTemplate
            name: waits-incident-cp
        replicas: 3
        spec:
          controlPlane: {}
        version: v1.34.3
      CK8sControlPlane/waits-slow-staging-cp:
        machineTemplate:
          infrastructureTemplate:
            apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
            kind: DevMachineTemplate
            name: waits-slow-staging-cp-image-june
        replicas: 3
        spec:
          controlPlane: {}
        version: v1.33.4
      CK8sControlPlane/waits-staging-cp:
        machineTemplate:
          infrastructureTemplate:
            apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
            kind: DevMachineTemplate
            name: waits-staging-cp-image-june
        replicas: 3
        spec:
          controlPlane: {}
        version: v1.33.4
      Cluster/idle:
        controlPlaneEndpoint:
          host: 127.0.0.1
          port: 6443
        controlPlaneRef:
          apiGroup: controlplane.cluster.x-k8s.io
          kind: KubeadmControlPlane
          name: idle-cp
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: DevCluster
          name: idle
        topology:
          classRef:
            name: standard
          variables:
          - name: image
            value: image-june
          version: v1.33.4
          workers:
            machineDeployments:
            - class: worker
              name: a
      Cluster/imaged:
        controlPlaneEndpoint:
          host: 127.0.0.1
          port: 6443
        controlPlaneRef:
          apiGroup: controlplane.cluster.x-k8s.io
          kind: CK8sControlPlane
          name: imaged-cp
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: DevCluster
          name: imaged
        topology:
          classRef:
            name: standard
          variables:
          - name: image
            value: image-july
          version: v1.33.4
          workers:
            machineDeployments:
            - class: worker
              name: a
      Cluster/rolled-back:
        controlPlaneEndpoint:
          host: 127.0.0.1
          port: 6443
        controlPlaneRef:
          apiGroup: controlplane.cluster.x-k8s.io
          kind: CK8sControlPlane
          name: rolled-back-cp
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: DevCluster
          name: rolled-back
        topology:
          classRef:
            name: standard
          variables:
          - name: image
            value: image-june
          version: v1.33.4
          workers:
            machineDeployments:
            - class: worker
              name: a
      Cluster/waits-broken:
        controlPlaneEndpoint:
          host: 127.0.0.1
          port: 6443
        controlPlaneRef:
          apiGroup: controlplane.cluster.x-k8s.io
          kind: CK8sControlPlane
          name: waits-broken-cp
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: DevCluster
          name: waits-broken
        topology:
          classRef:
            name: standard
          variables:
          - name: image
            value: image-july
          version: v1.33.4
          workers:
            machineDeployments:
            - class: worker
              name: a
      Cluster/waits-slow-staging:
        controlPlaneEndpoint:
          host: 127.0.0.1
          port: 6443
        controlPlaneRef:
          apiGroup: controlplane.cluster.x-k8s.io
          kind: CK8sControlPlane
          name: waits-slow-staging-cp
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: DevCluster
          name: waits-slow-staging
        topology:
          classRef:
            name: standard
          variables:
          - name: image
            value: image-june
          version: v1.33.4
          workers:
            machineDeployments:
            - class: worker
              name: a
      Cluster/waits-staging:
        controlPlaneEndpoint:
          host: 127.0.0.1
          port: 6443
        controlPlaneRef:
          apiGroup: controlplane.cluster.x-k8s.io
          kind: CK8sControlPlane
          name: waits-staging-cp
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: DevCluster
          name: waits-staging
        topology:
          classRef:
            name: standard
          variables:
          - name: image
            value: image-june
          version: v1.33.4
          workers:
            machineDeployments:
            - class: worker
              name: a
      MachineDeployment/idle-a:
        clusterName: idle
        replicas: 1
        selector:
          matchLabels:
            cluster.x-k8s.io/cluster-name: idle
            cluster.x-k8s.io/deployment-name: idle-a
        template:
          metadata:
            labels:
              cluster.x-k8s.io/cluster-name: idle
              cluster.x-k8s.io/deployment-name: idle-a
          spec:
            bootstrap:
              configRef:
                apiGroup: bootstrap.cluster.x-k8s.io
                kind: CK8sConfigTemplate
                name: idle-a
            clusterName: idle
            infrastructureRef:
              apiGroup: infrastructure.cluster.x-k8s.io
              kind: DevMachineTemplate
              name: idle-a-image-june
            version: v1.33.4
      MachineDeployment/imaged-a:
        clusterName: imaged
        replicas: 1
        selector:
          matchLabels:
            cluster.x-k8s.io/cluster-name: imaged
            cluster.x-k8s.io/deployment-name: imaged-a
        template:
          metadata:
            labels:
              cluster.x-k8s.io/cluster-name: imaged
              cluster.x-k8s.io/deployment-name: imaged-a
          spec:
            bootstrap:
              configRef:
                apiGroup: bootstrap.cluster.x-k8s.io
                kind: CK8sConfigTemplate
                name: imaged-a
            clusterName: imaged
            infrastructureRef:
              apiGroup: infrastructure.cluster.x-k8s.io
              kind: DevMachineTemplate
              name: imaged-a-image-june
            version: v1.33.4
      MachineDeployment/rolled-back-a:
        clusterName: rolled-back
        replicas: 1
        selector:
          matchLabels:
            cluster.x-k8s.io/cluster-name: rolled-back
            cluster.x-k8s.io/deployment-name: rolled-back-a
        template:
          metadata:
            labels:
              cluster.x-k8s.io/cluster-name: rolled-back
              cluster.x-k8s.io/deployment-name: rolled-back-a
          spec:
            bootstrap:
              configRef:
                apiGroup: bootstrap.cluster.x-k8s.io
                kind: CK8sConfigTemplate
                name: rolled-back-a
            clusterName: rolled-back
            infrastructureRef:
              apiGroup: infrastructure.cluster.x-k8s.io
              kind: DevMachineTemplate
              name: rolled-back-a-image-july
            version: v1.33.4
      MachineDeployment/waits-broken-a:
        clusterName: waits-broken
        replicas: 1
        selector:
          matchLabels:
            cluster.x-k8s.io/cluster-name: waits-broken
            cluster.x-k8s.io/deployment-name: waits-broken-a
        template:
          metadata:
            labels:
              cluster.x-k8s.io/cluster-name: waits-broken
              cluster.x-k8s.io/deployment-name: waits-broken-a
          spec:
            bootstrap:
              configRef:
                apiGroup: bootstrap.cluster.x-k8s.io
                kind: CK8sConfigTemplate
                name: waits-broken-a
            clusterName: waits-broken
            infrastructureRef:
              apiGroup: infrastructure.cluster.x-k8s.io
              kind: DevMachineTemplate
              name: waits-broken-a-image-july
            version: v1.33.4
      MachineDeployment/waits-slow-staging-a:
        clusterName: waits-slow-staging
        replicas: 1
        selector:
          matchLabels:
            cluster.x-k8s.io/cluster-name: waits-slow-staging
            cluster.x-k8s.io/deployment-name: waits-slow-staging-a
        template:
          metadata:
            labels:
              cluster.x-k8s.io/cluster-name: waits-slow-staging
              cluster.x-k8s.io/deployment-name: waits-slow-staging-a
          spec:
            bootstrap:
              configRef:
                apiGroup: bootstrap.cluster.x-k8s.io
                kind: CK8sConfigTemplate
                name: waits-slow-staging-a
            clusterName: waits-slow-staging
            infrastructureRef:
              apiGroup: infrastructure.cluster.x-k8s.io
              kind: DevMachineTemplate
              name: waits-slow-staging-a-image-june
            version: v1.33.4
      MachineDeployment/waits-staging-a:
        clusterName: waits-staging
        replicas: 1
        selector:
          matchLabels:
            cluster.x-k8s.io/cluster-name: waits-staging
            cluster.x-k8s.io/deployment-name: waits-staging-a
        template:
          metadata:
            labels:
              cluster.x-k8s.io/cluster-name: waits-staging
              cluster.x-k8s.io/deployment-name: waits-staging-a
          spec:
            bootstrap:
              configRef:
                apiGroup: bootstrap.cluster.x-k8s.io
                kind: CK8sConfigTemplate
                name: waits-staging-a
            clusterName: waits-staging
            infrastructureRef:
              apiGroup: infrastructure.cluster.x-k8s.io
              kind: DevMachineTemplate
              name: waits-staging-a-image-june
            version: v1.33.4
refreshed:
- first-cp-0.shop.agent
- first-cp-0.shop.beside
- first-cp-0.shop.k8sd
- first-cp-0.shop.provider
- ended-cp-0.shop.k8sd
- canceled-cp-0.shop.k8sd
- waits-moved-cp-0.shop.k8sd
- waits-continued-cp-0.shop.k8sd
- first-cp-1.shop.beside
- waits-finished-cp-0.shop.k8sd
- ended-cp-1.shop.k8sd
- soaking-canary-cp-0.shop.k8sd
- soaking-canary-cp-1.shop.k8sd
- soaking-canary-cp-2.shop.k8sd
- soaking-canary-a-0.shop.k8sd
- first-cp-2.shop.beside
- waits-finished-cp-1.shop.k8sd
- ended-cp-2.shop.k8sd
- waits-finished-cp-2.shop.k8sd
- ended-a-0.shop.k8sd
- waits-finished-a-0.shop.k8sd
- kept-canary-cp-0.shop.k8sd
- stopped-cp-0.shop.k8sd
- defaulted-canary-cp-0.shop.k8sd
- kept-canary-cp-1.shop.k8sd
- stopped-cp-1.shop.k8sd
- defaulted-canary-cp-1.shop.k8sd
- defaulted-canary-cp-2.shop.k8sd
- defaulted-canary-a-0.shop.k8sd
refreshing:
- first-cp-1.shop.provider
- first-cp-1.shop.k8sd
- canceled-cp-1.shop.k8sd
- first-a-0.shop.beside
- first-cp-1.shop.agent
- waits-moved-cp-1.shop.k8sd
- waits-continued-cp-1.shop.k8sd
- kept-canary-cp-2.shop.k8sd
- stopped-cp-2.shop.k8sd
time: "2027-01-10T10:00:52Z"
