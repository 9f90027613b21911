git: |
  blob
  mark :1
  data 40
  version: v1.33.4 # windlass: ${version}

  reset refs/heads/windlass/provider/shop/proposed/v1.34.3-2ae6667cd152
  commit refs/heads/windlass/provider/shop/proposed/v1.34.3-2ae6667cd152
  mark :2
  author Alex <alex@example.com> 1799173633 +0000
  committer Alex <alex@example.com> 1799173633 +0000
  data 12
  Add clustersM 100644 :1 clusters/committed/values.yaml

  commit refs/heads/windlass/provider/shop/proposed/v1.34.3-2ae6667cd152
  mark :3
  author Alex <alex@example.com> 1799173658 +0000
  committer Alex <alex@example.com> 1799173658 +0000
  data 16
  Declare proposedfrom :2
  M 100644 :1 clusters/proposed/values.yaml

  blob
  mark :4
  data 40
  version: v1.34.3 # windlass: ${version}

  commit refs/heads/main
  mark :5
  author Windlass <hub@windlass.invalid> 1799173778 +0000
  committer Windlass <hub@windlass.invalid> 1799173778 +0000
  data 400
  Upgrade provider/shop/committed to v1.34.3

  To undo a node image, use windlass rollback. Reverting a new version
  downgrades the control plane, so prefer a newer patch. With the guard of
  Windlass, that revert also needs the annotation
  fleet.windlass.dev/allow-version on each node group.

  Rollout: fleet/committed-c4276
  From: v1.33.4
  To: v1.34.3
  Windlass-Upgrade: 0cd3381e-e99a-4428-8ca7-27ad635be515
  from :3
  M 100644 :4 clusters/committed/values.yaml

  commit refs/heads/windlass/provider/shop/proposed/v1.34.3-2ae6667cd152
  mark :6
  author Windlass <hub@windlass.invalid> 1799173780 +0000
  committer Windlass <hub@windlass.invalid> 1799173780 +0000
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

  Rollout: fleet/proposed-107e4
  From: v1.33.4
  To: v1.34.3
  Windlass-Upgrade: 453697ad-46bd-4c9e-9127-4962f2520269
  from :3
  M 100644 :4 clusters/proposed/values.yaml
hub:
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-05T18:28:17Z"
    generation: 1
    name: agent
    namespace: fleet
    resourceVersion: "2695"
    uid: 358b293f-24bb-406a-a3e3-c21a7c2389ad
  spec:
    access: Upgrade
    engine: Agent
    kubeconfigSecretRef:
      name: agent
    refresh: K8sd
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: 171e37c1-743b-4772-a0ba-1c4298d45b1e
    clusters: 1
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:20Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-05T18:28:20Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-05T18:28:20Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-05T18:28:20Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:20Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-02-04T18:28:07Z"
    engine:
      agentPresent: true
    fingerprints:
    - bf2527ac083a4aba
    lastProbeTime: "2027-01-05T18:28:20Z"
    machines: 4
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-05T18:28:17Z"
    generation: 1
    name: beside
    namespace: fleet
    resourceVersion: "2700"
    uid: 34f67312-5a5f-4a16-972f-ef44ea21c1ca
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
    clusterID: 12ee2996-467e-46db-a4ea-aca81c678afc
    clusters: 2
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:20Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-05T18:28:20Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-05T18:28:20Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-05T18:28:20Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:20Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-02-04T18:28:07Z"
    engine:
      drain: true
      providerPresent: true
    fingerprints:
    - 7d2bbffeaf941379
    lastProbeTime: "2027-01-05T18:28:20Z"
    machines: 8
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-05T18:28:17Z"
    generation: 1
    name: k8sd
    namespace: fleet
    resourceVersion: "2714"
    uid: 99b44c96-0384-4bb0-996d-c4455f3c62b3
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
    clusterID: ce6d9e97-4c77-40f0-90d4-5303af99eaa4
    clusters: 13
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-02-04T18:28:07Z"
    engine:
      drain: true
    fingerprints:
    - b252b758d2ea4519
    lastProbeTime: "2027-01-05T18:28:21Z"
    machines: 52
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-05T18:28:17Z"
    generation: 1
    name: provider
    namespace: fleet
    resourceVersion: "2711"
    uid: 1cbd3842-0f8d-43d2-87bb-676b819ed885
  spec:
    access: Upgrade
    clusterAPI: true
    engine: Hub
    kubeconfigSecretRef:
      name: provider
    namespaces:
    - shop
    refresh: Provider
    variables:
    - image
    workloadAccess: Read
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: 9415e788-8df9-4d19-8d4b-5cf02c2fd28f
    clusters: 14
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-02-04T18:28:07Z"
    engine:
      drain: true
      providerPresent: true
    fingerprints:
    - a59a50bb35346c33
    lastProbeTime: "2027-01-05T18:28:21Z"
    machines: 56
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:20Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: agent
    name: agent-first-96bfe79e99
    namespace: fleet
    resourceVersion: "4498"
    uid: 7bd72aef-020b-4cca-8859-537e9a7f0b86
  spec:
    cluster:
      name: first
      namespace: shop
      uid: b7ace3cd-e6cc-4747-bb35-f24f5004da46
    managementCluster: agent
  status:
    claimedBy: rollout fleet/waves-e5364 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:20Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:20Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:20Z"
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
    - measuredAt: "2027-01-05T18:28:52Z"
      p90: 5s
      recent:
      - 5
      role: ControlPlane
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - 1f45d3e50888ed2a
    - a98d65da59acf5b8
    - 72624e5ddef74003
    joinedUpTo: "2027-01-05T18:26:52Z"
    kubelets: v1.33.4 (3), v1.33.9 (1)
    machines: 4
    observedTime: "2027-01-05T18:30:43Z"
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
    creationTimestamp: "2027-01-05T18:28:21Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: beside
    name: beside-first-b053826eaa
    namespace: fleet
    resourceVersion: "4509"
    uid: 172915fd-8024-4503-a237-80740631e01a
  spec:
    cluster:
      name: first
      namespace: shop
      uid: fdbc01fd-8841-4e48-8413-a59d974d3958
    managementCluster: beside
  status:
    claimedBy: rollout fleet/waves-e5364 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    - measuredAt: "2027-01-05T18:29:26Z"
      p90: 11s
      recent:
      - 11
      - 10
      - 5
      role: ControlPlane
      samples: 3
    fingerprints:
    - 16f1ec486f46bb54
    - 6489252e6beb0050
    - 6ba25c40d01dca2e
    - 5f48c736e5e27065
    joinedUpTo: "2027-01-05T18:26:52Z"
    kubelets: v1.33.9 (3), v1.33.4 (1)
    machines: 4
    observedTime: "2027-01-05T18:30:44Z"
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
    creationTimestamp: "2027-01-05T18:28:21Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: beside
    name: beside-rejected-7edfbd6378
    namespace: fleet
    resourceVersion: "2715"
    uid: 88a2a600-84f2-4893-84bc-b42e4d25c3c2
  spec:
    cluster:
      name: rejected
      namespace: shop
      uid: 2e6175d4-0426-44bb-a2a8-e983b4cf1cf9
    managementCluster: beside
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    joinedUpTo: "2027-01-05T18:26:58Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-05T18:28:21Z"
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
    creationTimestamp: "2027-01-05T18:28:23Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-canceled-eaee8643c6
    namespace: fleet
    resourceVersion: "4539"
    uid: 8caea3e6-ed90-4411-bca9-30616f0f5986
  spec:
    cluster:
      name: canceled
      namespace: shop
      uid: e44dd857-28e6-4399-bdd6-1de7725c5549
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/canceled-13df6 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:23Z"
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
    - measuredAt: "2027-01-05T18:29:11Z"
      p90: 9s
      recent:
      - 9
      role: ControlPlane
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - db41a30b1d600e51
    - a75c323f6ac80ffe
    - 131daf48e2aa5e55
    joinedUpTo: "2027-01-05T18:26:58Z"
    kubelets: v1.33.4 (3), v1.33.9 (1)
    machines: 4
    observedTime: "2027-01-05T18:30:51Z"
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
    creationTimestamp: "2027-01-05T18:28:23Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-ended-f9bd72d23f
    namespace: fleet
    resourceVersion: "4084"
    uid: fcd17062-77af-4c70-b1f8-be32fccc122e
  spec:
    cluster:
      name: ended
      namespace: shop
      uid: cb48b34d-a0a9-4641-9085-0522f88e4eab
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    - measuredAt: "2027-01-05T18:29:32Z"
      p90: 22s
      recent:
      - 22
      - 11
      - 7
      role: ControlPlane
      samples: 3
    - measuredAt: "2027-01-05T18:29:52Z"
      p90: 9s
      recent:
      - 9
      role: Workers
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - ed2fdc5735b679d2
    - 5ebf6a63ca54c25a
    - 37187b2939b09db1
    joinedUpTo: "2027-01-05T18:27:02Z"
    kubelets: v1.33.9
    machines: 4
    observedTime: "2027-01-05T18:30:03Z"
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
    creationTimestamp: "2027-01-05T18:28:23Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-first-08ea9e18fb
    namespace: fleet
    resourceVersion: "4510"
    uid: 09670442-8241-40c4-858d-3abf75a7bb92
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 8385ec03-0f36-464d-a9bf-076eb6991d26
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waves-e5364 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:23Z"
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
    - measuredAt: "2027-01-05T18:29:02Z"
      p90: 12s
      recent:
      - 12
      role: ControlPlane
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - 4bb641a16e8e784a
    - 53563c8b0db36e66
    - 07cf8882e76bf9ca
    joinedUpTo: "2027-01-05T18:26:52Z"
    kubelets: v1.33.4 (3), v1.33.9 (1)
    machines: 4
    observedTime: "2027-01-05T18:30:44Z"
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
    creationTimestamp: "2027-01-05T18:28:24Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-kept-canary-d8303c41d6
    namespace: fleet
    resourceVersion: "4925"
    uid: 6ff84317-da90-4bfe-a654-c15c8ac1eb82
  spec:
    cluster:
      name: kept-canary
      namespace: shop
      uid: 2e1ea0ba-4209-436f-a152-ee7231edf738
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/minor-1-33-kept-a906e of hub eu
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    joinedUpTo: "2027-01-05T18:27:42Z"
    kubelets: v1.32.3
    machines: 4
    minorUpgrade:
      policy: minor-1-33-kept
      since: "2027-01-05T18:31:58Z"
      version: v1.33.9
    observedTime: "2027-01-05T18:31:58Z"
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
    creationTimestamp: "2027-01-05T18:28:23Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-kept-rest-f2c7aedc2f
    namespace: fleet
    resourceVersion: "2763"
    uid: 91a9d58f-9374-4e99-b5d9-257a36a8c8d6
  spec:
    cluster:
      name: kept-rest
      namespace: shop
      uid: 16df6557-155e-4b47-a2b9-65c1f87d90e3
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    joinedUpTo: "2027-01-05T18:27:45Z"
    kubelets: v1.32.3
    machines: 4
    observedTime: "2027-01-05T18:28:24Z"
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
    creationTimestamp: "2027-01-05T18:28:21Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
      policy: waits-finished
    name: k8sd-latecomer-0520be9f35
    namespace: fleet
    resourceVersion: "4459"
    uid: b02e0501-8800-42f0-91e5-fc624d2eb812
  spec:
    cluster:
      name: latecomer
      namespace: shop
      uid: 3f9df391-3020-47dd-ac0b-132d71607b58
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:21Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    joinedUpTo: "2027-01-05T18:27:55Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-05T18:28:21Z"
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
    creationTimestamp: "2027-01-05T18:28:24Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-soaking-canary-c77f0fa7ab
    namespace: fleet
    resourceVersion: "4397"
    uid: f86992fd-7d05-437e-b6f9-58609ef4d0d1
  spec:
    cluster:
      name: soaking-canary
      namespace: shop
      uid: 94882f89-f484-440e-aade-e983e85e5daa
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    - measuredAt: "2027-01-05T18:30:12Z"
      p90: 8s
      recent:
      - 8
      - 3
      - 5
      role: ControlPlane
      samples: 3
    - measuredAt: "2027-01-05T18:30:18Z"
      p90: 3s
      recent:
      - 3
      role: Workers
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - 942167af99810483
    - 2f7d64f711b90080
    - b63769bc45f4431b
    joinedUpTo: "2027-01-05T18:27:49Z"
    kubelets: v1.33.9
    machines: 4
    observedTime: "2027-01-05T18:30:30Z"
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
    creationTimestamp: "2027-01-05T18:28:22Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-soaking-rest-07b91703d5
    namespace: fleet
    resourceVersion: "2721"
    uid: 1b7368b0-58c7-427d-9968-a8e5caa5662f
  spec:
    cluster:
      name: soaking-rest
      namespace: shop
      uid: dffec5e2-a2ec-44db-9736-78694803870d
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    joinedUpTo: "2027-01-05T18:27:52Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-05T18:28:22Z"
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
    creationTimestamp: "2027-01-05T18:28:22Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-stopped-3c19dad447
    namespace: fleet
    resourceVersion: "4946"
    uid: f852dbfd-89f1-47af-8f51-ea8f0c242b2f
  spec:
    cluster:
      name: stopped
      namespace: shop
      uid: e24cab3e-088f-4ffe-b9ef-8aeb3f752b12
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/minor-1-33-stopped-8ab75 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    joinedUpTo: "2027-01-05T18:27:47Z"
    kubelets: v1.32.3
    machines: 4
    minorUpgrade:
      policy: minor-1-33-stopped
      since: "2027-01-05T18:31:59Z"
      version: v1.33.9
    observedTime: "2027-01-05T18:31:59Z"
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
    creationTimestamp: "2027-01-05T18:28:24Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-continued-132c660da0
    namespace: fleet
    resourceVersion: "4691"
    uid: 045802ed-d279-430f-921f-8f7276444d3e
  spec:
    cluster:
      name: waits-continued
      namespace: shop
      uid: 0e10d4dc-9717-474f-8f7a-cc29a45ba6ac
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waits-continued-9d5c3 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:24Z"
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
    - measuredAt: "2027-01-05T18:29:48Z"
      p90: 13s
      recent:
      - 13
      role: ControlPlane
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - 2deafe90f04d6304
    - 05b03fffc55f762e
    - fb02e37ec5d043db
    joinedUpTo: "2027-01-05T18:27:22Z"
    kubelets: v1.33.4 (3), v1.33.9 (1)
    machines: 4
    observedTime: "2027-01-05T18:31:25Z"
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
    creationTimestamp: "2027-01-05T18:28:22Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-failed-71dbecb0a6
    namespace: fleet
    resourceVersion: "4053"
    uid: ddb02dce-a921-4af4-8325-78ceef262463
  spec:
    cluster:
      name: waits-failed
      namespace: shop
      uid: 7db0cdff-8147-4383-86c0-92ab60af9b3b
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    joinedUpTo: "2027-01-05T18:27:53Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-05T18:30:01Z"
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
    creationTimestamp: "2027-01-05T18:28:22Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
      policy: waits-finished
    name: k8sd-waits-finished-a5d0baff7e
    namespace: fleet
    resourceVersion: "4412"
    uid: 4771a736-3111-4804-afe4-b74cd201f87c
  spec:
    cluster:
      name: waits-finished
      namespace: shop
      uid: 969ade9b-f476-400e-ba69-dba3f43e8e10
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    - measuredAt: "2027-01-05T18:30:13Z"
      p90: 8s
      recent:
      - 8
      - 2
      - 5
      role: ControlPlane
      samples: 3
    - measuredAt: "2027-01-05T18:30:20Z"
      p90: 3s
      recent:
      - 3
      role: Workers
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - 0921b72c7284ec06
    - a24fc0a10b6c2f2a
    - 8cb7a24a5c8ca8e5
    joinedUpTo: "2027-01-05T18:27:54Z"
    kubelets: v1.33.9
    machines: 4
    observedTime: "2027-01-05T18:30:30Z"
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
    creationTimestamp: "2027-01-05T18:28:23Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-moved-bcad430013
    namespace: fleet
    resourceVersion: "4687"
    uid: ae9bebb4-59c6-4845-a11b-94c1a077887e
  spec:
    cluster:
      name: waits-moved
      namespace: shop
      uid: 8aa10c5a-7650-45b2-b8da-b2b923a3a8ec
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waits-moved-fad44 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:23Z"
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
    - measuredAt: "2027-01-05T18:29:44Z"
      p90: 13s
      recent:
      - 13
      role: ControlPlane
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - b12ac42f6ada8426
    - 79e3a2cf09a67d93
    - 7f00bb230e72e08d
    joinedUpTo: "2027-01-05T18:27:20Z"
    kubelets: v1.33.4 (3), v1.33.9 (1)
    machines: 4
    observedTime: "2027-01-05T18:31:24Z"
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
    creationTimestamp: "2027-01-05T18:28:23Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
    name: provider-approved-9833b6d98a
    namespace: fleet
    resourceVersion: "2751"
    uid: 52e5e623-1698-482a-9adc-82b3609eeb78
  spec:
    cluster:
      name: approved
      namespace: shop
      uid: a57fdfb6-1f52-49c6-9501-369d92b3f18a
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    joinedUpTo: "2027-01-05T18:26:58Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-05T18:28:23Z"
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
    creationTimestamp: "2027-01-05T18:28:24Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: committed
    name: provider-committed-72338f6994
    namespace: fleet
    resourceVersion: "3557"
    uid: 0a068ca1-9102-4e53-90da-4910a872b92a
  spec:
    cluster:
      name: committed
      namespace: shop
      uid: 581899a9-78cb-4f04-b7c2-8d98d7f494a2
    managementCluster: provider
  status:
    claimedBy: rollout fleet/committed-c4276 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    joinedUpTo: "2027-01-05T18:27:14Z"
    kubelets: v1.33.4
    machines: 4
    minorUpgrade:
      policy: committed
      since: "2027-01-05T18:29:24Z"
      version: v1.34.3
    observedTime: "2027-01-05T18:29:25Z"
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
    creationTimestamp: "2027-01-05T18:28:23Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
    name: provider-first-81c8d9d7f5
    namespace: fleet
    resourceVersion: "4520"
    uid: a6f8a9dd-6037-404d-bb1a-68ba731eb0cf
  spec:
    cluster:
      name: first
      namespace: shop
      uid: e54673a7-ece9-4523-8de1-78974a78b014
    managementCluster: provider
  status:
    claimedBy: rollout fleet/waves-e5364 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:23Z"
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
    - measuredAt: "2027-01-05T18:29:02Z"
      p90: 13s
      recent:
      - 13
      role: ControlPlane
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - 67b2a5d28039dbac
    - 9ff85f293c123977
    - 4d12f29eb34abca2
    joinedUpTo: "2027-01-05T18:26:52Z"
    kubelets: v1.33.4 (3), v1.33.9 (1)
    machines: 4
    observedTime: "2027-01-05T18:30:46Z"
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
    creationTimestamp: "2027-01-05T18:28:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: kubeadm
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: unknown
      fleet.windlass.dev/management-cluster: provider
      name: idle
    name: provider-idle-8d68091d37
    namespace: fleet
    resourceVersion: "2774"
    uid: ce9a5c45-6f53-4d7a-9e77-6bb03651ae57
  spec:
    cluster:
      name: idle
      namespace: shop
      uid: 99beb213-422e-419d-b138-5cc869bc8db7
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:25Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    observedTime: "2027-01-05T18:28:25Z"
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
    creationTimestamp: "2027-01-05T18:28:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: imaged
    name: provider-imaged-2a3f1f0cad
    namespace: fleet
    resourceVersion: "3509"
    uid: 1c89d164-d967-4080-b2e9-dda48cd9e775
  spec:
    cluster:
      name: imaged
      namespace: shop
      uid: 463e0513-c43e-4da2-8b6f-ea733ca2efad
    managementCluster: provider
  status:
    claimedBy: rollout fleet/imaged-2f331 of hub eu
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:25Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    observedTime: "2027-01-05T18:29:21Z"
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
    creationTimestamp: "2027-01-05T18:28:22Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: proposed
    name: provider-proposed-6cf07b4233
    namespace: fleet
    resourceVersion: "3609"
    uid: 35e0f5eb-fcd5-4a41-a9d6-1d03e051049f
  spec:
    cluster:
      name: proposed
      namespace: shop
      uid: 1d660a3e-aa13-42d1-82ec-123cf42f28dc
    managementCluster: provider
  status:
    claimedBy: rollout fleet/proposed-107e4 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    joinedUpTo: "2027-01-05T18:27:40Z"
    kubelets: v1.33.4
    machines: 4
    minorUpgrade:
      policy: proposed
      since: "2027-01-05T18:29:28Z"
      version: v1.34.3
    observedTime: "2027-01-05T18:29:28Z"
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
    creationTimestamp: "2027-01-05T18:28:23Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: queued
    name: provider-queued-d2523ede91
    namespace: fleet
    resourceVersion: "2758"
    uid: 7c814abe-9b40-4a51-89b2-93e23302369e
  spec:
    cluster:
      name: queued
      namespace: shop
      uid: 8455f5d8-838d-44a3-80c7-010c0daeed87
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    joinedUpTo: "2027-01-05T18:27:12Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-05T18:28:23Z"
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
    creationTimestamp: "2027-01-05T18:28:23Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: replaced
    name: provider-replaced-709217ecf3
    namespace: fleet
    resourceVersion: "4873"
    uid: aaf8272c-fee5-4a37-a39e-95c1f7fa6204
  spec:
    cluster:
      name: replaced
      namespace: shop
      uid: 89aa7314-700e-4076-85eb-cf177074dbb0
    managementCluster: provider
  status:
    claimedBy: rollout fleet/replaced-0d116 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-05T18:29:54Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:23Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:23Z"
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
    joinedUpTo: "2027-01-05T18:29:52Z"
    kubelets: v1.33.4 (3), v1.34.3 (1)
    machines: 4
    minorUpgrade:
      policy: replaced
      since: "2027-01-05T18:29:45Z"
      version: v1.34.3
    observedTime: "2027-01-05T18:31:54Z"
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
    replacements:
    - measuredAt: "2027-01-05T18:29:54Z"
      p90: 1s
      recent:
      - 1
      role: ControlPlane
      samples: 1
    template: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: ""
    creationTimestamp: "2027-01-05T18:28:24Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: rolled-back
    name: provider-rolled-back-63a3d0655e
    namespace: fleet
    resourceVersion: "5332"
    uid: 7dc1de37-b04c-4099-9625-67e9ed04351b
  spec:
    cluster:
      name: rolled-back
      namespace: shop
      uid: 04e425ea-7d2f-4707-87ae-a2f0fa511b97
    managementCluster: provider
  status:
    claimedBy: rollout fleet/rolled-back-23a7e of hub eu
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-05T18:32:04Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    joinedUpTo: "2027-01-05T18:32:03Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-05T18:32:45Z"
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
    replacements:
    - measuredAt: "2027-01-05T18:32:04Z"
      p90: 2s
      recent:
      - 2
      role: ControlPlane
      samples: 1
    variables:
    - name: image
      value: image-june
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/unchecked: ""
    creationTimestamp: "2027-01-05T18:28:22Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-broken
    name: provider-waits-broken-811fb19537
    namespace: fleet
    resourceVersion: "4877"
    uid: 74e60048-69c1-4e34-8f60-6cef24e22539
  spec:
    cluster:
      name: waits-broken
      namespace: shop
      uid: 350eaf41-2ef0-43c9-b282-209f651ee253
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-05T18:31:36Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    joinedUpTo: "2027-01-05T18:31:34Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-05T18:31:54Z"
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
    replacements:
    - measuredAt: "2027-01-05T18:31:35Z"
      p90: 1s
      recent:
      - 1
      role: ControlPlane
      samples: 1
    - measuredAt: "2027-01-05T18:31:37Z"
      p90: 2s
      recent:
      - 2
      role: Workers
      samples: 1
    variables:
    - name: image
      value: image-july
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:22Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-halted
    name: provider-waits-halted-1ccf7103ef
    namespace: fleet
    resourceVersion: "4065"
    uid: d1dd0287-b34b-4605-9b2d-f79dec83d097
  spec:
    cluster:
      name: waits-halted
      namespace: shop
      uid: eff710ca-c213-4c61-a467-11c6fdc2842c
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    joinedUpTo: "2027-01-05T18:27:32Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-05T18:30:02Z"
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
    creationTimestamp: "2027-01-05T18:28:24Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-incident
    name: provider-waits-incident-f81380f339
    namespace: fleet
    resourceVersion: "4350"
    uid: f462d1f6-1346-4474-8de7-64a4131fb123
  spec:
    cluster:
      name: waits-incident
      namespace: shop
      uid: 9972c17c-3914-427a-9e50-9bd35a3155b4
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:30:10Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    - brokeAt: "2027-01-05T18:30:22Z"
      name: v1.34.3
    fingerprints:
    - 16f1ec486f46bb54
    - 97ba73ade2fb7100
    - ab50708a10ad04a1
    - 07593628a44faefb
    joinedUpTo: "2027-01-05T18:30:08Z"
    kubelets: v1.33.4
    machines: 4
    minorUpgrade:
      policy: waits-incident
      since: "2027-01-05T18:30:06Z"
      version: v1.34.3
    observedTime: "2027-01-05T18:30:24Z"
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
    creationTimestamp: "2027-01-05T18:28:24Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-slow-staging
    name: provider-waits-slow-staging-4f95e10a19
    namespace: fleet
    resourceVersion: "2772"
    uid: 46a4858b-4753-4d56-98e7-8ac710565017
  spec:
    cluster:
      name: waits-slow-staging
      namespace: shop
      uid: 419bbf1b-5563-48e2-b859-caf74c91cfed
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:24Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    observedTime: "2027-01-05T18:28:24Z"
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
    creationTimestamp: "2027-01-05T18:28:22Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-staging
    name: provider-waits-staging-e9ff623403
    namespace: fleet
    resourceVersion: "2731"
    uid: 732fc4ea-9916-4c32-ac14-c2d2a60efb05
  spec:
    cluster:
      name: waits-staging
      namespace: shop
      uid: b4631ebf-6332-41db-9e9b-2e83b5d02e58
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-05T18:28:22Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Stable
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
    observedTime: "2027-01-05T18:28:22Z"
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
    creationTimestamp: "2027-01-05T18:28:17Z"
    generation: 1
    name: always
    namespace: fleet
    resourceVersion: "2685"
    uid: 2a83a3df-44c2-4f27-9703-80330f342bc2
  spec:
    windows:
    - duration: 25h
      schedule: 0 0 * * *
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:17Z"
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
    creationTimestamp: "2027-01-05T18:28:28Z"
    generation: 1
    name: canceled
    namespace: fleet
    resourceVersion: "2974"
    uid: 9dd49d24-88c7-4a73-ad21-fe75f1d53d5f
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
    - lastTransitionTime: "2027-01-05T18:28:37Z"
      message: 'Rollout canceled-13df6 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: canceled-13df6
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:28Z"
    generation: 1
    name: committed
    namespace: fleet
    resourceVersion: "3138"
    uid: 1f7c92a0-6c2e-45c9-8a89-ae0bfbab29eb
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
    - lastTransitionTime: "2027-01-05T18:28:49Z"
      message: 'Rollout committed-c4276 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: committed-c4276
    selected: 1
    target: clusterAPI=v1.34.3
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:27Z"
    generation: 1
    name: ended
    namespace: fleet
    resourceVersion: "4123"
    uid: b1f76e50-0589-4e34-bafa-58df63ee0563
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
    - lastTransitionTime: "2027-01-05T18:28:30Z"
      message: 'Rollout ended-4c8b0 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 0
    rollout: ended-4c8b0
    selected: 1
    target: channel=1.33-classic/stable
    verified:
    - at: "2027-01-05T18:30:04Z"
      version: v1.33.9
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:29Z"
    generation: 1
    name: imaged
    namespace: fleet
    resourceVersion: "3384"
    uid: ec76a27d-42f1-4e25-bee0-47e03b0f6b01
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
    - lastTransitionTime: "2027-01-05T18:28:31Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: m1gLA-hO
        has: v1.33.4
        since: "2027-01-05T18:28:28Z"
        wants: v1.33.4 with image=image-july
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: imaged-2f331
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: imaged-2f331
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:36Z"
    generation: 1
    name: kept
    namespace: fleet
    resourceVersion: "2970"
    uid: 3653a94b-e5d6-4a9f-a2ee-f5600c333195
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
    - lastTransitionTime: "2027-01-05T18:28:37Z"
      message: 2 clusters in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag: {}
    observedGeneration: 1
    observedSince: "2027-01-05T18:28:37Z"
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
    creationTimestamp: "2027-01-05T18:31:56Z"
    generation: 1
    name: minor-1-33-kept
    namespace: fleet
    resourceVersion: "4919"
    uid: 91b9ed65-04b8-472d-b862-4cfe3eac7bf6
  spec:
    announce: true
    canaries:
      names:
      - k8sd/shop/kept-canary
      soakDuration: 24h
    catchUp:
      behind: Upgrade
    change:
      requestedBy: windlass-test
    patchedBy:
    - kept
    recovery: Automatic
    target:
      channel: ${minor}-classic/stable
      follow:
        catalog: two-minors
        minAge: 2s
        upTo: v1.33
      minorUpgrade: Allow
    upgrade:
      drain: {}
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
    behind:
      count: 0
    canaries: 1
    clusterNames:
      matched:
      - k8sd/shop/kept-canary
      - k8sd/shop/kept-rest
    conditions:
    - lastTransitionTime: "2027-01-05T18:31:56Z"
      message: 2 clusters in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag: {}
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-05T18:31:56Z"
    outdated: 2
    rollout: minor-1-33-kept-a906e
    selected: 2
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: minor-1-33-kept-a906e
      version: v1.33.9
    target: follow=two-minors
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:31:56Z"
    generation: 1
    name: minor-1-33-stopped
    namespace: fleet
    resourceVersion: "4930"
    uid: 0e8a8547-174a-4aff-af76-98dc16635285
  spec:
    canaries:
      names:
      - k8sd/shop/stopped
      soakDuration: 24h
    catchUp:
      behind: Upgrade
    change:
      requestedBy: windlass-test
    patchedBy:
    - stopped
    recovery: Automatic
    target:
      channel: ${minor}-classic/stable
      follow:
        catalog: two-minors
        minAge: 2s
        upTo: v1.33
      minorUpgrade: Allow
    upgrade:
      drain: {}
    waves:
    - approval:
        count: 1
      name: new
      rest: true
  status:
    behind:
      count: 0
    canaries: 1
    clusterNames:
      matched:
      - k8sd/shop/stopped
    conditions:
    - lastTransitionTime: "2027-01-05T18:31:56Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag: {}
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-05T18:31:56Z"
    outdated: 1
    rollout: minor-1-33-stopped-8ab75
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: minor-1-33-stopped-8ab75
      version: v1.33.9
    target: follow=two-minors
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:35Z"
    generation: 1
    name: proposed
    namespace: fleet
    resourceVersion: "3394"
    uid: 4fec1a73-d58e-44f2-9b9b-c9e4085f671b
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
    - lastTransitionTime: "2027-01-05T18:29:11Z"
      message: 'Rollout proposed-107e4 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: proposed-107e4
    selected: 1
    target: clusterAPI=v1.34.3
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:28Z"
    generation: 1
    name: rejected
    namespace: fleet
    resourceVersion: "4265"
    uid: 1713e057-cf71-4e8f-84e4-a854bfdcf9b6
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
      message: rollout fleet/rejected-2239f waits
      observedGeneration: 1
      reason: ApprovalRejected
    behind:
      count: 0
    clusterNames:
      matched:
      - beside/shop/rejected
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:38Z"
      message: 'Rollout rejected-2239f is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: rejected-2239f
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:28Z"
    generation: 1
    name: replaced
    namespace: fleet
    resourceVersion: "4500"
    uid: 009bf232-3e19-44a2-8663-faa754158335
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
    - lastTransitionTime: "2027-01-05T18:28:41Z"
      message: 'Rollout replaced-0d116 is planned: 2 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 2
    rollout: replaced-0d116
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
    creationTimestamp: "2027-01-05T18:28:39Z"
    generation: 1
    name: rolled-back
    namespace: fleet
    resourceVersion: "5219"
    uid: 32f5dff4-01a2-4711-a8b8-75994263c24b
  spec:
    anyTime: true
    canaries:
      names:
      - provider/shop/rolled-back
    checks:
    - at: BeforeCluster
      name: rolled-back
    - at: AfterCluster
      name: rolled-back
    clusters:
      names:
      - provider/shop/rolled-back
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
    - lastTransitionTime: "2027-01-05T18:28:42Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: vaq_zm8G
        has: v1.33.4
        since: "2027-01-05T18:28:39Z"
        wants: v1.33.4 with image=image-july
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: rolled-back-5d659
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Halted
      rollout: rolled-back-5d659
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=rolled-back
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:38Z"
    generation: 1
    name: soaking
    namespace: fleet
    resourceVersion: "4482"
    uid: 4b8b5af5-568a-48a3-b362-97e4babb0816
  spec:
    calendars:
    - always
    canaries:
      names:
      - k8sd/shop/soaking-canary
      soakDuration: 24h
    change:
      requestedBy: windlass-test
    clusters:
      names:
      - k8sd/shop/soaking-canary
      - k8sd/shop/soaking-rest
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
    - lastTransitionTime: "2027-01-05T18:28:39Z"
      message: 2 clusters in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: Di-hgXh2
        has: v1.33.4
        since: "2027-01-05T18:28:38Z"
        wants: v1.33.9
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: soaking-6e5bf
    selected: 2
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: soaking-6e5bf
      version: v1.33.9
    target: follow=soaking
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:37Z"
    generation: 1
    name: stopped
    namespace: fleet
    resourceVersion: "2981"
    uid: 837b4cd4-479a-4acf-b172-b7a5ef827862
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
    - lastTransitionTime: "2027-01-05T18:28:38Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag: {}
    observedGeneration: 1
    observedSince: "2027-01-05T18:28:38Z"
    outdated: 0
    selected: 1
    steps:
    - message: no cluster needs v1.32.3
      minor: v1.32
      reason: NoNewerVersion
    target: follow=two-minors
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:32Z"
    generation: 1
    name: waits-blocked
    namespace: fleet
    resourceVersion: "4653"
    uid: b39bb12c-420f-4874-8f05-51c907cae02e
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
      message: rollout fleet/waits-blocked-f6bb6 is halted
      observedGeneration: 1
      reason: VersionBlocked
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:34Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    excluded:
    - blocked: true
      catalogUID: 5a6fd7b4-d981-47b5-9990-1337f4454df5
      version: v1.33.7
    lag: {}
    number: 1
    observedGeneration: 1
    outdated: 0
    rollout: waits-blocked-f6bb6
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Halted
      rollout: waits-blocked-f6bb6
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-blocked
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:39Z"
    generation: 1
    name: waits-broken
    namespace: fleet
    resourceVersion: "4870"
    uid: 5b9c6b2b-1005-41cf-bf62-d39b4e810135
  spec:
    anyTime: true
    canaries:
      names:
      - provider/shop/waits-broken
    checks:
    - at: BeforeCluster
      name: waits-broken
    - at: AfterCluster
      name: waits-broken
    clusters:
      names:
      - provider/shop/waits-broken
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
    - lastTransitionTime: "2027-01-05T18:28:42Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: Qrx7rDrM
        has: v1.33.4
        since: "2027-01-05T18:28:39Z"
        wants: v1.33.4 with image=image-july
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-broken-23ffc
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Halted
      rollout: waits-broken-23ffc
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=waits-broken
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:32Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "3948"
    uid: 9f2d36a5-406a-4083-91b6-2a19f6284f9e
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
    - lastTransitionTime: "2027-01-05T18:28:33Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: Udnw_mxw
        has: v1.33.4
        since: "2027-01-05T18:28:32Z"
        wants: v1.33.7 with image=image-july
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-cancelled-25e7d
    selected: 1
    steps:
    - behind:
        clusters:
        - provider/shop/idle
        count: 1
      message: rollout waits-cancelled-25e7d was cancelled; windlass restart waits-cancelled-25e7d
        -n fleet upgrades to v1.33.7 again
      minor: v1.33
      phase: Cancelled
      reason: StepCancelled
      rollout: waits-cancelled-25e7d
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-cancelled
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    annotations:
      fleet.windlass.dev/accept-unverified: v1.33.9
    creationTimestamp: "2027-01-05T18:28:33Z"
    generation: 1
    name: waits-continued
    namespace: fleet
    resourceVersion: "4101"
    uid: 7c6c89cd-4ccb-41e1-891e-4bed51e55ec2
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
    - lastTransitionTime: "2027-01-05T18:28:37Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: gx8Rmo_g
        has: v1.33.4
        missed: 1
        since: "2027-01-05T18:28:33Z"
        wants: v1.33.10
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-continued-9d5c3
    selected: 1
    steps:
    - behind:
        count: 0
      message: v1.33.10 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.10
      notBefore: "2027-01-08T18:30:03Z"
      phase: Progressing
      reason: VersionTooNew
      rollout: waits-continued-9d5c3
      version: v1.33.9
    target: follow=waits-continued
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:35Z"
    generation: 1
    name: waits-expedited
    namespace: fleet
    resourceVersion: "5123"
    uid: e9ac9eb0-746a-47da-b219-cef3f032babf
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
      message: rollout fleet/waits-expedited-e8119 waits
      observedGeneration: 1
      reason: Frozen
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:36Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    expedited:
    - action: expedite-waits-expedited-hvkxt
      by: windlass-test
      reason: CVE-2027-1234
      release: v1.33.7@image=926fe623f58a626d5932f9bb756067
      soakSeconds: 1800
      until: "2027-01-07T18:30:25Z"
    fixes:
    - at: "2027-01-05T18:30:26Z"
      release: v1.33.7@image=926fe623f58a626d5932f9bb756067
    lag:
      groups:
      - clusters: Udnw_mxw
        has: v1.33.4
        since: "2027-01-05T18:28:35Z"
        wants: v1.33.7 with image=image-july
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-05T18:30:29Z"
    outdated: 1
    rollout: waits-expedited-e8119
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: waits-expedited-e8119
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-expedited
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:38Z"
    generation: 1
    name: waits-failed
    namespace: fleet
    resourceVersion: "4655"
    uid: 3620aa17-2389-454c-895e-ea37a87f7630
  spec:
    anyTime: true
    canaries:
      names:
      - k8sd/shop/waits-failed
    clusters:
      names:
      - k8sd/shop/waits-failed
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
      message: rollout fleet/waits-failed-14e2d is halted
      observedGeneration: 1
      reason: CanaryFailed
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
    - lastTransitionTime: "2027-01-05T18:28:40Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: W-aygAYf
        has: v1.33.4
        since: "2027-01-05T18:28:38Z"
        wants: v1.33.9
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-failed-14e2d
    selected: 1
    steps:
    - behind:
        clusters:
        - k8sd/shop/waits-failed
        count: 1
      minor: v1.33
      phase: Halted
      rollout: waits-failed-14e2d
      version: v1.33.9
    target: follow=waits-failed
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:39Z"
    generation: 1
    name: waits-finished
    namespace: fleet
    resourceVersion: "4725"
    uid: b9b6a343-d238-48e9-83a0-8bc050522a00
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
    - lastTransitionTime: "2027-01-05T18:29:14Z"
      message: 'Rollout waits-finished-dadb1 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-finished-dadb1
    selected: 1
    target: channel=1.33-classic/stable
    verified:
    - at: "2027-01-05T18:30:31Z"
      version: v1.33.9
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:31Z"
    generation: 1
    name: waits-frozen
    namespace: fleet
    resourceVersion: "4656"
    uid: d878034c-ef17-4b7b-ade1-9deaf1b0767e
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
      message: rollout fleet/waits-frozen-0ee68 waits
      observedGeneration: 1
      reason: Frozen
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:33Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: Udnw_mxw
        has: v1.33.4
        since: "2027-01-05T18:28:28Z"
        wants: v1.33.4 with image=image-july
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-frozen-0ee68
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: waits-frozen-0ee68
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:32Z"
    generation: 1
    name: waits-halted
    namespace: fleet
    resourceVersion: "4657"
    uid: e14e1b2e-6466-4400-ac08-9ae2b9a348cb
  spec:
    anyTime: true
    canaries:
      names:
      - provider/shop/waits-halted
    clusters:
      names:
      - provider/shop/waits-halted
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
    waves:
    - name: rest
      rest: true
  status:
    actionRequired:
      message: rollout fleet/waits-halted-24fa1 is halted
      observedGeneration: 1
      reason: CanaryFailed
    artifacts:
    - cluster: provider/shop/waits-halted
      evidence: Failed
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
    - lastTransitionTime: "2027-01-05T18:29:16Z"
      message: 'Rollout waits-halted-24fa1 is planned: 1 cluster in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-halted-24fa1
    selected: 1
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
    creationTimestamp: "2027-01-05T18:28:34Z"
    generation: 2
    name: waits-incident
    namespace: fleet
    resourceVersion: "4474"
    uid: bad5c2f8-c38d-4f2b-8cce-2c36c547ab86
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
    - lastTransitionTime: "2027-01-05T18:28:34Z"
      message: 1 cluster in 2 steps
      observedGeneration: 2
      reason: Planned
      status: "True"
      type: Ready
    episodes:
    - from: "2027-01-05T18:28:34Z"
      kind: Pause
      until: "2027-01-05T18:30:03Z"
    incidents:
    - artifact: v1.34.3
      brokeAt: "2027-01-05T18:30:22Z"
      cause: Attempt
      cluster: provider/shop/waits-incident
      dueAt: "2027-01-05T18:30:37Z"
      message: 'its upgrade has failed: machine waits-incident-cp-0-new was created
        for v1.34.3 but runs kubelet v1.33.4'
      number: 1
      observedAt: "2027-01-05T18:30:37Z"
      since: "2027-01-05T18:30:22Z"
      state: Suspended
      suspensions: 1
      upgrade: waits-incident-bc8c3-f81380f339
      witness: true
    lag: {}
    number: 1
    observedGeneration: 2
    observedSince: "2027-01-05T18:28:34Z"
    outdated: 1
    rollout: waits-incident-bc8c3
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
      rollout: waits-incident-bc8c3
      version: v1.34.3
    suspensions:
    - artifact: v1.34.3
      cluster: provider/shop/waits-incident
      message: 'its upgrade has failed: machine waits-incident-cp-0-new was created
        for v1.34.3 but runs kubelet v1.33.4'
      since: "2027-01-05T18:30:22Z"
      state: Suspended
    target: follow=waits-incident
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    annotations:
      fleet.windlass.dev/accept-unverified: v1.33.9
    creationTimestamp: "2027-01-05T18:28:32Z"
    generation: 1
    name: waits-moved
    namespace: fleet
    resourceVersion: "4109"
    uid: c376397d-002b-422a-90ab-ccf84af42d17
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
    - lastTransitionTime: "2027-01-05T18:28:35Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: ToWLmyEk
        has: v1.33.4
        missed: 1
        since: "2027-01-05T18:28:32Z"
        wants: v1.33.10
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-moved-fad44
    selected: 1
    steps:
    - behind:
        count: 0
      message: v1.33.10 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.10
      notBefore: "2027-01-08T18:30:03Z"
      phase: Paused
      reason: VersionTooNew
      rollout: waits-moved-fad44
      version: v1.33.9
    target: follow=waits-moved
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:31Z"
    generation: 1
    name: waits-paused
    namespace: fleet
    resourceVersion: "4262"
    uid: f11803a8-5a11-4758-a992-7d3e24dfe951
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
      message: policy fleet/waits-paused does not start v1.33.4
      observedGeneration: 1
      reason: Paused
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:31Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    episodes:
    - from: "2027-01-05T18:28:31Z"
      kind: Pause
    lag:
      groups:
      - clusters: Udnw_mxw
        has: v1.33.4
        since: "2027-01-05T18:28:28Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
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
    creationTimestamp: "2027-01-05T18:28:38Z"
    generation: 1
    name: waits-restarted
    namespace: fleet
    resourceVersion: "4654"
    uid: e5b73634-bcbd-4e06-b4c0-f10198626e69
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
      message: rollout fleet/waits-restarted-7a0fb waits
      observedGeneration: 1
      reason: Frozen
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:39Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: Udnw_mxw
        has: v1.33.4
        since: "2027-01-05T18:28:38Z"
        wants: v1.33.7 with image=image-july
    number: 2
    observedGeneration: 1
    outdated: 1
    rollout: waits-restarted-7a0fb
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: waits-restarted-7a0fb
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-restarted
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:34Z"
    generation: 1
    name: waits-slow-staging
    namespace: fleet
    resourceVersion: "2947"
    uid: bb124ce5-ec77-4c58-8454-614e46a69106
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
    - lastTransitionTime: "2027-01-05T18:28:35Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: qN-3WeU2
        has: v1.33.4
        since: "2027-01-05T18:28:28Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-05T18:28:35Z"
    outdated: 1
    selected: 1
    steps:
    - message: v1.33.4 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-08T18:28:28Z"
      reason: VersionTooNew
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:34Z"
    generation: 1
    name: waits-timeout
    namespace: fleet
    resourceVersion: "2956"
    uid: b63b0e96-3559-4144-bf7c-97975cb9e782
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
    - lastTransitionTime: "2027-01-05T18:28:35Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: Udnw_mxw
        has: v1.33.4
        since: "2027-01-05T18:28:28Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-05T18:28:35Z"
    outdated: 1
    selected: 1
    steps:
    - afterClock:
        since: "2027-01-05T18:28:35Z"
        startedAt: "2027-01-05T18:28:35Z"
      message: policy waits-slow-staging has not verified v1.33.4 with its current
        values; without a result, this policy tries it at 2027-01-12T18:28:35Z (afterTimeout)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-12T18:28:35Z"
      reason: VersionNotVerified
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:30Z"
    generation: 1
    name: waits-unverified
    namespace: fleet
    resourceVersion: "2852"
    uid: af601613-525d-4f1d-97c9-b27bc57dd580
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
    - lastTransitionTime: "2027-01-05T18:28:31Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: Udnw_mxw
        has: v1.33.4
        since: "2027-01-05T18:28:28Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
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
    creationTimestamp: "2027-01-05T18:28:31Z"
    generation: 1
    name: waits-without-value
    namespace: fleet
    resourceVersion: "2869"
    uid: 4974a8fa-a968-49e7-b8b7-905f3e300c7f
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
    - lastTransitionTime: "2027-01-05T18:28:31Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: Udnw_mxw
        has: v1.33.4
        since: "2027-01-05T18:28:31Z"
    observedGeneration: 1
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
    creationTimestamp: "2027-01-05T18:28:30Z"
    generation: 1
    name: waits-young
    namespace: fleet
    resourceVersion: "3654"
    uid: 473f07d9-d0e7-4f34-82f5-ebb9d8c1792b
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
    - lastTransitionTime: "2027-01-05T18:28:30Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: Udnw_mxw
        has: v1.33.4
        since: "2027-01-05T18:28:28Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-05T18:29:31Z"
    outdated: 1
    selected: 1
    steps:
    - message: v1.33.4 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-08T18:28:28Z"
      reason: VersionTooNew
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-05T18:28:27Z"
    generation: 1
    name: waves
    namespace: fleet
    resourceVersion: "2940"
    uid: 18af03b1-0b1c-4e00-be2e-98bc43ab42c5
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
    - lastTransitionTime: "2027-01-05T18:28:35Z"
      message: 'Rollout waves-e5364 is planned: 5 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 5
    rollout: waves-e5364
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
    creationTimestamp: "2027-01-05T18:28:28Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: canceled
    name: canceled-13df6
    namespace: fleet
    resourceVersion: "3517"
    uid: 7044da27-c4fb-406c-81c1-b83d79d013c1
  spec:
    number: 1
    policy:
      name: canceled
      uid: 9dd49d24-88c7-4a73-ad21-fe75f1d53d5f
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
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:31Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:31Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:31Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: eedcc4ada606e9e743b96f078c29d52d8cac58fc344b5a1e5baacaa529bbdd21
    eta: "2027-01-05T20:28:41Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-05T18:28:37Z"
      hash: a89089858ee1919a36b8faf923f0e3f9181c5bddcf2b3eb60ba97dc08c2448a4
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-05T18:28:49Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-05T18:29:23Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:31Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: committed
    name: committed-c4276
    namespace: fleet
    resourceVersion: "3627"
    uid: 6a3b80ad-3e21-47a4-a576-d8ad7fa3a551
  spec:
    number: 1
    policy:
      name: committed
      uid: 1f7c92a0-6c2e-45c9-8a89-ae0bfbab29eb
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
      name: v1.34.3
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:36Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:36Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:36Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 8279f09c36fb22ac6306adcb552a9e604995f0b3efef3a808d12b70942746f97
    eta: "2027-01-05T20:43:45Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-05T18:28:49Z"
      hash: 534bb6f650b3d892e1db4b6dcf963cbd3328c10783ce01366521709f6ecb0faf
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-05T18:29:20Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-05T18:29:30Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: ended
    name: ended-4c8b0
    namespace: fleet
    resourceVersion: "4153"
    uid: f6350d33-dd5d-41ef-b951-337b94616115
  spec:
    number: 1
    policy:
      name: ended
      uid: b1f76e50-0589-4e34-bafa-58df63ee0563
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    artifacts:
    - cluster: k8sd/shop/ended
      evidence: Passed
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-05T18:30:04Z"
      message: 1 of 1 cluster succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:30:04Z"
      message: 1 of 1 cluster succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:29Z"
      message: 1 of 1 cluster succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Stalled
    digest: ac5de3985b0b770086b7804f02075999be030ce7aa593df7e58445b770ad07d7
    done: 1
    endedAt: "2027-01-05T18:30:04Z"
    observedGeneration: 1
    phase: Succeeded
    plan:
      committedAt: "2027-01-05T18:28:29Z"
      hash: 8b0a4248765d6cbd395546c9fbfd35e1655a620ea2526e6813aa30ba617b830b
      patch: 1
      total: 1
    progress: 1/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-05T18:28:32Z"
    total: 1
    waves:
    - closedAt: "2027-01-05T18:30:04Z"
      completedAt: "2027-01-05T18:30:04Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-05T18:28:38Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:31Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: imaged
    name: imaged-2f331
    namespace: fleet
    resourceVersion: "3559"
    uid: 24acc8d8-34d1-4759-b671-1f7342ed9a7b
  spec:
    number: 1
    policy:
      name: imaged
      uid: ec76a27d-42f1-4e25-bee0-47e03b0f6b01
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
      name: v1.33.4 with image=image-july
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:38Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:38Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:38Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 768333e1506f1c5a064eb3dbaf85fafc3555138751adabd1979e7239527e4d29
    eta: "2027-01-05T20:28:48Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-05T18:28:52Z"
      hash: 38e23796eed7f1d38e5fa7b129905d9bd431c95b318273268adbb75ee170f68a
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-05T18:29:09Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-05T18:29:25Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:31:56Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: minor-1-33-kept
    name: minor-1-33-kept-a906e
    namespace: fleet
    resourceVersion: "5009"
    uid: 0a31867d-58b7-4b4d-86e3-697d990ab11f
  spec:
    number: 1
    policy:
      name: minor-1-33-kept
      uid: 91b9ed65-04b8-472d-b862-4cfe3eac7bf6
    step: true
    target:
      channel: 1.33-classic/stable
      minorUpgrade: Allow
      version: v1.33.9
  status:
    active: 1
    activeClusters:
    - k8sd/shop/kept-canary
    artifacts:
    - cluster: k8sd/shop/kept-canary
      evidence: Untested
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-05T18:31:57Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:31:57Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:31:57Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 73dca13178a980bbac677ffe737a012634a68bba48baf92dee8504468ee2ea45
    eta: "2027-01-06T22:32:17Z"
    inheritedCalendars:
      policies:
      - hash: 4395b1060bde5cf32ae92c3d50fb0f3597f7fbd390b853befd18982a8c314c9e
        name: kept
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-05T18:31:57Z"
      hash: c04d461f93918c1d55528fd6d81b92298e86b3e37c774baf0f3e81cda24c226b
      minor: 2
      total: 2
    progress: 0/2
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":86400000000000},{"name":"kept-rest","maxConcurrency":1,"approvals":1},{"name":"new","maxConcurrency":1,"approvals":1}],"patchedBy":["kept"],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2027-01-05T18:31:58Z"
    total: 2
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      startedAt: "2027-01-05T18:31:59Z"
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
        since: "2027-01-05T18:31:58Z"
    - approvals:
        given: 0
        needed: 1
      completedAt: "2027-01-05T18:31:58Z"
      maxConcurrency: 1
      name: new
      phase: Empty
      startedAt: "2027-01-05T18:31:58Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:31:56Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: minor-1-33-stopped
    name: minor-1-33-stopped-8ab75
    namespace: fleet
    resourceVersion: "5082"
    uid: 550a441f-c23e-41ef-82b9-731f410409e5
  spec:
    number: 1
    policy:
      name: minor-1-33-stopped
      uid: 0e8a8547-174a-4aff-af76-98dc16635285
    step: true
    target:
      channel: 1.33-classic/stable
      minorUpgrade: Allow
      version: v1.33.9
  status:
    active: 1
    activeClusters:
    - k8sd/shop/stopped
    artifacts:
    - cluster: k8sd/shop/stopped
      evidence: Untested
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-05T18:31:57Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:31:57Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:31:57Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: dc0a7a8a75ab4e218776f62e51414f055cd59eca2eb6d99ac63df7060e2a1729
    eta: "2027-01-05T20:32:07Z"
    inheritedCalendars:
      policies:
      - hash: d4cc8167724b198d1a3ba304d9a111d23de6cd0326a4bf2c2d3eb69aea0a2117
        name: stopped
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-05T18:31:58Z"
      hash: 1c1756d18563029ba01bcabf93457f0a410495e8bc42e0e2d61876ca3f5ce862
      minor: 1
      total: 1
    progress: 0/1
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":86400000000000},{"name":"new","maxConcurrency":1,"approvals":1}],"patchedBy":["stopped"],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2027-01-05T18:31:58Z"
    total: 1
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      startedAt: "2027-01-05T18:32:01Z"
    - approvals:
        given: 0
        needed: 1
      completedAt: "2027-01-05T18:31:58Z"
      maxConcurrency: 1
      name: new
      phase: Empty
      startedAt: "2027-01-05T18:31:58Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:38Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: proposed
    name: proposed-107e4
    namespace: fleet
    resourceVersion: "3882"
    uid: a974c647-eb60-43df-8779-ac6b0bd50dab
  spec:
    number: 1
    policy:
      name: proposed
      uid: 4fec1a73-d58e-44f2-9b9b-c9e4085f671b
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
      name: v1.34.3
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:54Z"
      message: 'wave rest: 0 of 1 done, 0 in progress, 1 awaiting a merge'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:54Z"
      message: 'wave rest: 0 of 1 done, 0 in progress, 1 awaiting a merge'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:54Z"
      message: 'wave rest: 0 of 1 done, 0 in progress, 1 awaiting a merge'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 32d96e22949548a22a6cc9ad6986ca0a74282470749286d215f2c2fd835e84f1
    eta: "2027-01-05T20:44:03Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-05T18:29:10Z"
      hash: 2cbed1e9e948fa8b84baa5e09bb500e243b58a95c18cc6ca89ddf48b2fab6d03
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-05T18:29:25Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-05T18:29:34Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:28Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
    name: rejected-2239f
    namespace: fleet
    resourceVersion: "3576"
    uid: 37331d02-5417-4a02-bfe5-971f392db1ff
  spec:
    number: 1
    policy:
      name: rejected
      uid: 1713e057-cf71-4e8f-84e4-a854bfdcf9b6
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    artifacts:
    - evidence: Untested
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:32Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:54Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:54Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "True"
      type: Stalled
    digest: 06e60b6464b13cc08c344ea313b705148840fb8d319f09ab55aff813aab08ac9
    eta: "2027-01-05T20:28:42Z"
    observedGeneration: 1
    phase: AwaitingApproval
    plan:
      committedAt: "2027-01-05T18:28:38Z"
      hash: e4bdbccd0a5db37f0f3ee35da73605fa2c70c4460059b820a1839c685712986a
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
      since: "2027-01-05T18:29:26Z"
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
        since: "2027-01-05T18:29:26Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:30Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: replaced
    name: replaced-0d116
    namespace: fleet
    resourceVersion: "4210"
    uid: 63b5d98c-b110-454d-a712-138cc3229335
  spec:
    number: 1
    policy:
      name: replaced
      uid: 009bf232-3e19-44a2-8663-faa754158335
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
      name: v1.34.3
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:33Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:33Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:33Z"
      message: 'wave canaries: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 9657dbe9289e0a80fa67362f458e3afb2e7c8c35d86531b1de1da6cd85536879
    eta: "2027-01-05T22:28:54Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-05T18:28:41Z"
      hash: 1ad6efc5f6b1c19adbc0577aec13d52a9875166e298c449a211fc0e5d7b78459
      minor: 2
      total: 2
    progress: 0/2
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":1000000000},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-05T18:29:40Z"
    total: 2
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      startedAt: "2027-01-05T18:29:57Z"
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: the canaries must finish first
        reason: WaitingForWave
        since: "2027-01-05T18:29:40Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:32:32Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: rolled-back
    name: rolled-back-23a7e
    namespace: fleet
    resourceVersion: "5340"
    uid: 38136fcf-ad6a-4d9d-8535-d92cf270b1e4
  spec:
    action: rollback-rolled-back-5d659-klfm5
    number: 1
    policy:
      name: rolled-back
      uid: 32f5dff4-01a2-4711-a8b8-75994263c24b
    rollback:
      by: windlass-test
      cluster: provider/shop/rolled-back
      reason: the image fails its check
      rollout: rolled-back-5d659
      to: image-june
      upgrade: rolled-back-5d659-63a3d0655e
    target:
      clusterAPI:
        variables:
        - name: image
          value: image-june
      version: v1.33.4
  status:
    actions:
    - at: "2027-01-05T18:32:32Z"
      by: windlass-test
      message: rollout rolled-back-23a7e gives provider/shop/rolled-back image-june
      name: rollback-rolled-back-5d659-klfm5
      reason: the image fails its check
      verb: Rollback
    active: 1
    activeClusters:
    - provider/shop/rolled-back
    artifacts:
    - evidence: Untested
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
    - lastTransitionTime: "2027-01-05T18:32:36Z"
      message: 'wave rollback: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:32:36Z"
      message: 'wave rollback: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:32:36Z"
      message: 'wave rollback: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 4ee67fa123a0cb2083835350118c11298e01e4991859fdb1736916b89cea14d5
    eta: "2027-01-05T20:32:46Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-05T18:32:37Z"
      hash: b086cd87bdbdfbd7c7d7bac55ede3f976282224023d66a3201acb19d9e7c9510
      keepsJobs: true
      patch: 1
      total: 1
    progress: 0/1
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"rollback","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","checks":[{"name":"rolled-back","at":"AfterCluster","hash":"de4e24a0321e9f92a523548d161b563cf75093d565f6465aee96281f315a3a9a"}]}'
    startedAt: "2027-01-05T18:32:38Z"
    total: 1
    wave: rollback
    waves:
    - active: 1
      maxConcurrency: 1
      name: rollback
      phase: Progressing
      planned: 1
      startedAt: "2027-01-05T18:32:40Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:42Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: rolled-back
    name: rolled-back-5d659
    namespace: fleet
    resourceVersion: "5251"
    uid: 4fe9141a-46dd-452e-a71d-25c833095214
  spec:
    number: 1
    policy:
      name: rolled-back
      uid: 32f5dff4-01a2-4711-a8b8-75994263c24b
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
    - at: "2027-01-05T18:32:32Z"
      by: windlass-test
      message: rollout rolled-back-23a7e returns provider/shop/rolled-back to image-june
      name: rollback-rolled-back-5d659-klfm5
      reason: the image fails its check
      specHash: 5eddb731ef255124
      uid: 3f124695-9324-4c44-9af1-f347a58dd342
      verb: Rollback
    artifacts:
    - cluster: provider/shop/rolled-back
      evidence: Failed
      name: v1.33.4 with image=image-july
    checkHistory:
      failures:
      - at: AfterCluster
        cluster: provider/shop/rolled-back
        message: Cluster shop/rolled-back does not satisfy the expression
        name: rolled-back
        result: Failed
        time: "2027-01-05T18:32:16Z"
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
    - lastTransitionTime: "2027-01-05T18:29:17Z"
      message: 'canary provider/shop/rolled-back failed: after the upgrade: check
        rolled-back failed: Cluster shop/rolled-back does not satisfy the expression'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:32:25Z"
      message: 'canary provider/shop/rolled-back failed: after the upgrade: check
        rolled-back failed: Cluster shop/rolled-back does not satisfy the expression'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:32:25Z"
      message: 'canary provider/shop/rolled-back failed: after the upgrade: check
        rolled-back failed: Cluster shop/rolled-back does not satisfy the expression'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: 0f5fe5d204925abba8f0c5a6972486687c72c8ed45a785e73879dbb2c9a299eb
    failed: 1
    failing:
    - message: 'after the upgrade: check rolled-back failed: Cluster shop/rolled-back
        does not satisfy the expression'
      name: provider/shop/rolled-back
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-05T18:29:18Z"
      hash: 5bffbc7dca4325703026cf5d1833292cc5c6d71e4ac4be49b6687cea4c22b8ef
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","checks":[{"name":"rolled-back","at":"BeforeCluster","hash":"de4e24a0321e9f92a523548d161b563cf75093d565f6465aee96281f315a3a9a"},{"name":"rolled-back","at":"AfterCluster","hash":"de4e24a0321e9f92a523548d161b563cf75093d565f6465aee96281f315a3a9a"}]}'
    startedAt: "2027-01-05T18:29:29Z"
    total: 1
    until: act
    waiting:
      message: 'canary provider/shop/rolled-back failed: after the upgrade: check
        rolled-back failed: Cluster shop/rolled-back does not satisfy the expression'
      reason: CanaryFailed
      since: "2027-01-05T18:32:25Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      startedAt: "2027-01-05T18:29:49Z"
    - completedAt: "2027-01-05T18:29:29Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-05T18:29:29Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:39Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: soaking
    name: soaking-6e5bf
    namespace: fleet
    resourceVersion: "4966"
    uid: 3f93ad5f-1e8c-4be6-b010-7bd562919840
  spec:
    number: 1
    policy:
      name: soaking
      uid: 4b8b5af5-568a-48a3-b362-97e4babb0816
    step: true
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    artifacts:
    - cluster: k8sd/shop/soaking-canary
      evidence: Untested
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-05T18:29:00Z"
      message: 'wave canaries soaks until 2027-01-06T18:30:29Z: its clusters must
        stay healthy for 24h'
      observedGeneration: 1
      reason: Soaking
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:29:00Z"
      message: 'wave canaries soaks until 2027-01-06T18:30:29Z: its clusters must
        stay healthy for 24h'
      observedGeneration: 1
      reason: Soaking
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:29:00Z"
      message: 'wave canaries soaks until 2027-01-06T18:30:29Z: its clusters must
        stay healthy for 24h'
      observedGeneration: 1
      reason: Soaking
      status: "False"
      type: Stalled
    digest: e800755a1eaff47aa0cd5c70c5835e64cf2ea052c43e73e75e85c0c9d88486fb
    done: 1
    eta: "2027-01-06T20:30:39Z"
    nextCheckTime: "2027-01-06T18:30:29Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-05T18:29:13Z"
      hash: 79db29e7604daa2aabcace3ce0aaff2349eaa98fecc694783ebcbe3079b84e1c
      patch: 2
      total: 2
    progress: 1/2
    proven:
    - architecture: amd64
      version: v1.33.9
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":86400000000000},{"name":"rest","maxConcurrency":1,"approvals":1}],"calendars":[{"name":"always","hash":"69b8ebb30443ad6d34f213011b1c34a1335538fbd06bb6f28138e1dc4e7edc83"}],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2027-01-05T18:29:36Z"
    total: 2
    until: "2027-01-06T18:30:29Z"
    waiting:
      message: 'wave canaries soaks until 2027-01-06T18:30:29Z: its clusters must
        stay healthy for 24h'
      reason: Soaking
      since: "2027-01-05T18:30:29Z"
      until: "2027-01-06T18:30:29Z"
    waits:
    - reason: Soaking
      since: "2027-01-05T18:30:30Z"
    wave: rest
    waves:
    - canary: true
      closedAt: "2027-01-05T18:30:30Z"
      completedAt: "2027-01-05T18:30:30Z"
      maxConcurrency: 1
      name: canaries
      phase: Succeeded
      planned: 1
      soak:
        since: "2027-01-05T18:30:29Z"
        until: "2027-01-06T18:30:29Z"
      startedAt: "2027-01-05T18:29:53Z"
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
        message: 'wave canaries soaks until 2027-01-06T18:30:29Z: its clusters must
          stay healthy for 24h'
        reason: Soaking
        since: "2027-01-05T18:30:29Z"
        until: "2027-01-06T18:30:29Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:34Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-blocked
    name: waits-blocked-f6bb6
    namespace: fleet
    resourceVersion: "3993"
    uid: c159fd0f-e6a8-44aa-b78c-501e7b499c1e
  spec:
    number: 1
    policy:
      name: waits-blocked
      uid: b39bb12c-420f-4874-8f05-51c907cae02e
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
      name: v1.33.7 with image=image-july
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:46Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:29:58Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:29:18Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "True"
      type: Stalled
    digest: bdfb98a7cb5c4340c19907f8bf6dc09839618ba8c54463eaa636f46aae0f0fa4
    frozenByName: 1
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-05T18:29:07Z"
      hash: bc89f6a275bd80b3d81144bc6571c99a0e6f399fc34eb27758b63c18312b4fa8
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    total: 1
    until: act
    waiting:
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      reason: VersionBlocked
      since: "2027-01-05T18:29:58Z"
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
    creationTimestamp: "2027-01-05T18:28:41Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-broken
    name: waits-broken-23ffc
    namespace: fleet
    resourceVersion: "4883"
    uid: 14e8f8d1-e78e-4fd7-b852-84b51fce8929
  spec:
    number: 1
    policy:
      name: waits-broken
      uid: 5b9c6b2b-1005-41cf-bf62-d39b4e810135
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
      name: v1.33.4 with image=image-july
    checkHistory:
      failures:
      - at: AfterCluster
        cluster: provider/shop/waits-broken
        message: Cluster shop/waits-broken does not satisfy the expression
        name: waits-broken
        result: Failed
        time: "2027-01-05T18:31:47Z"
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
    - lastTransitionTime: "2027-01-05T18:29:15Z"
      message: 'canary provider/shop/waits-broken failed: after the upgrade: check
        waits-broken failed: Cluster shop/waits-broken does not satisfy the expression'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:31:53Z"
      message: 'canary provider/shop/waits-broken failed: after the upgrade: check
        waits-broken failed: Cluster shop/waits-broken does not satisfy the expression'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:31:53Z"
      message: 'canary provider/shop/waits-broken failed: after the upgrade: check
        waits-broken failed: Cluster shop/waits-broken does not satisfy the expression'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: 46d924b7ad7dbcf6fdf68b624ea30aeac2c4579f1e89cb6d0c810c27de44a582
    failed: 1
    failing:
    - message: 'after the upgrade: check waits-broken failed: Cluster shop/waits-broken
        does not satisfy the expression'
      name: provider/shop/waits-broken
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-05T18:29:17Z"
      hash: 30e43a6c049ae234330b87c809f0cb9959746e064a719b4070b0c415273cbf8b
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","checks":[{"name":"waits-broken","at":"BeforeCluster","hash":"c64289ef1216c6c2e7807ff52a2e573829b0bb9ce768884a25912d7a06318182"},{"name":"waits-broken","at":"AfterCluster","hash":"c64289ef1216c6c2e7807ff52a2e573829b0bb9ce768884a25912d7a06318182"}]}'
    startedAt: "2027-01-05T18:29:46Z"
    total: 1
    until: act
    waiting:
      message: 'canary provider/shop/waits-broken failed: after the upgrade: check
        waits-broken failed: Cluster shop/waits-broken does not satisfy the expression'
      reason: CanaryFailed
      since: "2027-01-05T18:31:53Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      startedAt: "2027-01-05T18:29:58Z"
    - completedAt: "2027-01-05T18:29:46Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-05T18:29:46Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:33Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-cancelled
    name: waits-cancelled-25e7d
    namespace: fleet
    resourceVersion: "3977"
    uid: 01ab6371-bd49-4de4-8565-42c386ade761
  spec:
    number: 1
    policy:
      name: waits-cancelled
      uid: 9f2d36a5-406a-4083-91b6-2a19f6284f9e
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
    - at: "2027-01-05T18:29:55Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-cancelled
      reason: wrong image
      reference: CHG0042
      specHash: 60756e5798933352
      uid: 0d5631bb-5d0f-4e1b-b308-68b08ea9c4f9
      verb: Cancel
    artifacts:
    - cancelled: true
      evidence: Untested
      name: v1.33.7 with image=image-july
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:41Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:29:55Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:29:55Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Stalled
    digest: 730f148dab995cd087ca16c56c78b5e6c1139369e20d3333b7188202e2b0920f
    endedAt: "2027-01-05T18:29:55Z"
    frozenByName: 1
    observedGeneration: 1
    phase: Cancelled
    plan:
      committedAt: "2027-01-05T18:29:01Z"
      hash: bc89f6a275bd80b3d81144bc6571c99a0e6f399fc34eb27758b63c18312b4fa8
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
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
    creationTimestamp: "2027-01-05T18:28:37Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-continued
    name: waits-continued-9d5c3
    namespace: fleet
    resourceVersion: "3861"
    uid: ec65b9e6-46b8-4659-8789-c3ecd88bccb0
  spec:
    number: 1
    policy:
      name: waits-continued
      uid: 7c6c89cd-4ccb-41e1-891e-4bed51e55ec2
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
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:51Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:51Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:51Z"
      message: 'wave rest: 0 of 1 done, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 04bf71929f16def3a7e4e34755afe1a33e72040a3dd7ced20ee8210946c5cb64
    eta: "2027-01-05T20:29:01Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-05T18:29:08Z"
      hash: ec8bf47af66db5dd1aab7008fd864284db4808445c84e27f22ad1f8e9872c094
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-05T18:29:24Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-05T18:29:34Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:30:27Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-expedited
    name: waits-expedited-e8119
    namespace: fleet
    resourceVersion: "4388"
    uid: c478f8e5-4ff9-4686-aec5-53f51cd14ad2
  spec:
    number: 1
    policy:
      name: waits-expedited
      uid: e9ac9eb0-746a-47da-b219-cef3f032babf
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
    - at: "2027-01-05T18:30:29Z"
      by: windlass-test
      message: v1.33.7 is expedited by windlass-test until 2027-01-07T18:30:25Z, with
        soaks of at most 30m
      name: expedite-waits-expedited-hvkxt
      reason: CVE-2027-1234
      verb: Expedite
    artifacts:
    - evidence: Untested
      name: v1.33.7 with image=image-july
    conditions:
    - lastTransitionTime: "2027-01-05T18:30:27Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:30:27Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:30:29Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Stalled
    digest: 044ba37eda22b8920d8bbc271b7f2b94e8a22fc4e0aa15d0c291d8446696374a
    frozenByName: 1
    nextCheckTime: "2027-01-07T18:30:25Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-05T18:30:28Z"
      hash: bc89f6a275bd80b3d81144bc6571c99a0e6f399fc34eb27758b63c18312b4fa8
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    total: 1
    until: act
    waiting:
      freeze: waits-frozen
      message: 'provider/shop/idle: frozen by Freeze "waits-frozen" (operator: "the
        policies below wait; see test/released/waits.go") until further notice'
      reason: Frozen
      since: "2027-01-05T18:30:29Z"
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
        since: "2027-01-05T18:30:29Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:40Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-failed
    name: waits-failed-14e2d
    namespace: fleet
    resourceVersion: "4117"
    uid: 1886ed2b-439d-473e-9eba-7d2b41954f9d
  spec:
    number: 1
    policy:
      name: waits-failed
      uid: 3620aa17-2389-454c-895e-ea37a87f7630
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
    - lastTransitionTime: "2027-01-05T18:29:02Z"
      message: 'canary k8sd/shop/waits-failed failed: machine waits-failed-cp-0 failed
        once: the refresh did not start'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:30:00Z"
      message: 'canary k8sd/shop/waits-failed failed: machine waits-failed-cp-0 failed
        once: the refresh did not start'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:30:00Z"
      message: 'canary k8sd/shop/waits-failed failed: machine waits-failed-cp-0 failed
        once: the refresh did not start'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: 07d677a62cfd61aba7e8583aad1749ea8d59e46e80240edf090f12615737fb71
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
      committedAt: "2027-01-05T18:29:13Z"
      hash: 59ba050c337ad2bf14f8d651e91a2e29f8e515389ac86c75334821bb09e68efc
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-05T18:29:38Z"
    total: 1
    until: act
    waiting:
      message: 'canary k8sd/shop/waits-failed failed: machine waits-failed-cp-0 failed
        once: the refresh did not start'
      reason: CanaryFailed
      since: "2027-01-05T18:30:00Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      startedAt: "2027-01-05T18:29:56Z"
    - completedAt: "2027-01-05T18:29:38Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-05T18:29:38Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:40Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-finished
    name: waits-finished-dadb1
    namespace: fleet
    resourceVersion: "4435"
    uid: 6a9169b5-6676-4f80-822c-450f6045af11
  spec:
    number: 1
    policy:
      name: waits-finished
      uid: b9b6a343-d238-48e9-83a0-8bc050522a00
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    artifacts:
    - cluster: k8sd/shop/waits-finished
      evidence: Passed
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-05T18:30:31Z"
      message: 1 of 1 cluster succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:30:31Z"
      message: 1 of 1 cluster succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:29:04Z"
      message: 1 of 1 cluster succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Stalled
    digest: d754c25e983d8b155faefa416212199a91e48c22939c84ec9dbc3a804ef7b15d
    done: 1
    endedAt: "2027-01-05T18:30:31Z"
    observedGeneration: 1
    phase: Succeeded
    plan:
      committedAt: "2027-01-05T18:29:13Z"
      hash: 47bb965b718db304fcd393124105b303a81a7496e7e60c6f76499dd84ffda97a
      patch: 1
      total: 1
    progress: 1/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-05T18:29:39Z"
    total: 1
    waves:
    - closedAt: "2027-01-05T18:30:31Z"
      completedAt: "2027-01-05T18:30:31Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-05T18:29:57Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:33Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-frozen
    name: waits-frozen-0ee68
    namespace: fleet
    resourceVersion: "3583"
    uid: 74db92e2-7979-4d77-a33f-d95e49f14bfc
  spec:
    number: 1
    policy:
      name: waits-frozen
      uid: d878034c-ef17-4b7b-ade1-9deaf1b0767e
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
      name: v1.33.4 with image=image-july
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:39Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:39Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:29:26Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Stalled
    digest: 80d2cdd6cf50c9fdf930d5ff3a2bbe989ae46da6ae70678ff444823795a6f927
    frozenByName: 1
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-05T18:28:56Z"
      hash: 1b7fd05adfb333610a35779a45f2f34abdc6f6bb142bf73f43bab2e01eadd2f2
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    total: 1
    until: act
    waiting:
      freeze: waits-frozen
      message: 'provider/shop/idle: frozen by Freeze "waits-frozen" (operator: "the
        policies below wait; see test/released/waits.go") until further notice'
      reason: Frozen
      since: "2027-01-05T18:29:26Z"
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
        since: "2027-01-05T18:29:26Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:33Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-halted
    name: waits-halted-24fa1
    namespace: fleet
    resourceVersion: "4071"
    uid: 99e35957-5a7d-447b-8daa-3daa89c46396
  spec:
    number: 1
    policy:
      name: waits-halted
      uid: e14e1b2e-6466-4400-ac08-9ae2b9a348cb
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
  status:
    artifacts:
    - cluster: provider/shop/waits-halted
      evidence: Failed
      name: v1.34.3
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:42Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:30:02Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:30:02Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: caf78246f862d09891741b637474bd02352754d8c33e74352da20feaa4ff03cd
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
      committedAt: "2027-01-05T18:29:16Z"
      hash: 2af247a56bb913bb73585b978884495b1d8ae211248186478d9b3c1ce436edcd
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-05T18:29:43Z"
    total: 1
    until: act
    waiting:
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target'
      reason: CanaryFailed
      since: "2027-01-05T18:30:02Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      startedAt: "2027-01-05T18:29:45Z"
    - completedAt: "2027-01-05T18:29:43Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-05T18:29:43Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:30:04Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-incident
    name: waits-incident-bc8c3
    namespace: fleet
    resourceVersion: "4351"
    uid: dbc1343c-235e-41b5-9c14-967800a0ba8f
  spec:
    number: 1
    policy:
      name: waits-incident
      uid: bad5c2f8-c38d-4f2b-8cce-2c36c547ab86
    step: true
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
  status:
    artifacts:
    - cluster: provider/shop/waits-incident
      evidence: Failed
      name: v1.34.3
    conditions:
    - lastTransitionTime: "2027-01-05T18:30:04Z"
      message: 'canary provider/shop/waits-incident failed: machine waits-incident-cp-0-new
        was created for v1.34.3 but runs kubelet v1.33.4'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:30:22Z"
      message: 'canary provider/shop/waits-incident failed: machine waits-incident-cp-0-new
        was created for v1.34.3 but runs kubelet v1.33.4'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:30:22Z"
      message: 'canary provider/shop/waits-incident failed: machine waits-incident-cp-0-new
        was created for v1.34.3 but runs kubelet v1.33.4'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: 5689959434322b1678ad6b512e1503f902d314a1bff0fe243e22b7506faeeb55
    failed: 1
    failing:
    - message: 'machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet
        v1.33.4. There was no progress for 15s (machine.timeout). Its node image has
        the wrong version: correct it in the catalog or the policy; Cluster API continues
        to upgrade CK8sControlPlane/waits-incident-cp whenever it can; not upgraded:
        MachineDeployment/waits-incident-a. Cluster API may not remediate these pools
        until they are upgraded'
      name: provider/shop/waits-incident
    nextCheckTime: "2027-01-05T19:30:22Z"
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-05T18:30:04Z"
      hash: ca41f8ce64d47de320544cfe272c21c6bcb1058ea389a4239e294416d85b6b9f
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-05T18:30:05Z"
    total: 1
    until: "2027-01-05T19:30:22Z"
    waiting:
      message: 'canary provider/shop/waits-incident failed: machine waits-incident-cp-0-new
        was created for v1.34.3 but runs kubelet v1.33.4; the hub retries a cluster
        once if its late machine joins'
      reason: CanaryFailed
      since: "2027-01-05T18:30:22Z"
      until: "2027-01-05T19:30:22Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      startedAt: "2027-01-05T18:30:06Z"
    - completedAt: "2027-01-05T18:30:05Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-05T18:30:05Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:34Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-moved
    name: waits-moved-fad44
    namespace: fleet
    resourceVersion: "4348"
    uid: 2e0bfc0f-0d0d-4d41-9175-4ad45d319448
  spec:
    number: 1
    policy:
      name: waits-moved
      uid: c376397d-002b-422a-90ab-ccf84af42d17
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
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:47Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:30:03Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:47Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Stalled
    digest: 2a401188926d532cab100e99a0452c993339e9449d22f3f6cfba2cfcf5c17def
    observedGeneration: 1
    phase: Paused
    plan:
      committedAt: "2027-01-05T18:29:07Z"
      hash: 03408ade191312d353488b3de5f81b19e8b846997df3ea189c5210382c356cfc
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-05T18:29:23Z"
    total: 1
    until: event
    waiting:
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      reason: ChannelMoved
      since: "2027-01-05T18:30:03Z"
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-05T18:29:31Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:39Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-restarted
    name: waits-restarted-2d90e
    namespace: fleet
    resourceVersion: "4434"
    uid: 2623f011-385f-4800-86ac-5a5e03d84e1b
  spec:
    number: 1
    policy:
      name: waits-restarted
      uid: e5b73634-bcbd-4e06-b4c0-f10198626e69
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
    - at: "2027-01-05T18:30:30Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-restarted
      reason: wrong image
      reference: CHG0042
      specHash: 53e04d2059e76dd2
      uid: 40097877-ae9b-43a0-9f8a-adc8df26a5c4
      verb: Cancel
    artifacts:
    - cancelled: true
      evidence: Untested
      name: v1.33.7 with image=image-july
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:58Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:30:30Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:30:30Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Stalled
    digest: eb92704d83d4c690b2fb786761bc738ce5b11442d658f6e01d2c71c736e78254
    endedAt: "2027-01-05T18:30:31Z"
    frozenByName: 1
    observedGeneration: 1
    phase: Cancelled
    plan:
      committedAt: "2027-01-05T18:29:12Z"
      hash: bc89f6a275bd80b3d81144bc6571c99a0e6f399fc34eb27758b63c18312b4fa8
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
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
    creationTimestamp: "2027-01-05T18:30:32Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-restarted
    name: waits-restarted-7a0fb
    namespace: fleet
    resourceVersion: "4455"
    uid: 1257d367-df51-4c93-8615-91a5d65b6ec3
  spec:
    action: restart-waits-restarted-2d90e-sw9th
    number: 2
    policy:
      name: waits-restarted
      uid: e5b73634-bcbd-4e06-b4c0-f10198626e69
    restart:
      at: "2027-01-05T18:30:32Z"
      by: windlass-test
      message: it follows rollout waits-restarted-2d90e
      name: restart-waits-restarted-2d90e-sw9th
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
      name: v1.33.7 with image=image-july
    conditions:
    - lastTransitionTime: "2027-01-05T18:30:33Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:30:33Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:30:34Z"
      message: 'wave rest: 0 of 1 done, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Stalled
    digest: 091c734de52ebd61c9e1325e1475e62375841be932ce829da027fcb5669861df
    frozenByName: 1
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-05T18:30:33Z"
      hash: bc89f6a275bd80b3d81144bc6571c99a0e6f399fc34eb27758b63c18312b4fa8
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    total: 1
    until: act
    waiting:
      freeze: waits-frozen
      message: 'provider/shop/idle: frozen by Freeze "waits-frozen" (operator: "the
        policies below wait; see test/released/waits.go") until further notice'
      reason: Frozen
      since: "2027-01-05T18:30:34Z"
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
        since: "2027-01-05T18:30:34Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:28Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
    name: waves-e5364
    namespace: fleet
    resourceVersion: "3335"
    uid: efa24522-9297-4b97-8e32-b2c3ee806b4e
  spec:
    number: 1
    policy:
      name: waves
      uid: 18af03b1-0b1c-4e00-be2e-98bc43ab42c5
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
    artifacts:
    - evidence: Untested
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:31Z"
      message: 'wave first: 0 of 4 done, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:31Z"
      message: 'wave first: 0 of 4 done, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:31Z"
      message: 'wave first: 0 of 4 done, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: cd659990679daf1562f8b9733a7a5c5186cfb5b217aa2523e818178549057a5d
    eta: "2027-01-05T22:28:50Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-05T18:28:34Z"
      hash: c95764fb907f594cb2ab0dbe5f2cabade539113cba8e787ee4290be21a858870
      patch: 5
      total: 5
    progress: 0/5
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"first","maxConcurrency":4},{"name":"rest","maxConcurrency":1,"approvals":1}],"calendars":[{"name":"always","hash":"69b8ebb30443ad6d34f213011b1c34a1335538fbd06bb6f28138e1dc4e7edc83"}],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2027-01-05T18:28:42Z"
    total: 5
    wave: first
    waves:
    - active: 4
      maxConcurrency: 4
      name: first
      phase: Progressing
      planned: 4
      startedAt: "2027-01-05T18:29:06Z"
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
        since: "2027-01-05T18:28:42Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:31Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: canceled
      fleet.windlass.dev/policy: canceled
      fleet.windlass.dev/rollout: canceled-13df6
      fleet.windlass.dev/wave: rest
    name: canceled-13df6-eaee8643c6
    namespace: fleet
    resourceVersion: "3632"
    uid: 2bd87c41-93fd-424f-b575-1eb94a6d8525
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-05T18:28:28Z"
    canary: false
    cluster:
      name: canceled
      namespace: shop
      uid: e44dd857-28e6-4399-bdd6-1de7725c5549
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
      endAt: "2027-01-05T20:28:41Z"
      startAt: "2027-01-05T18:28:31Z"
    rollout:
      name: canceled-13df6
      uid: 7044da27-c4fb-406c-81c1-b83d79d013c1
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: rest
    workloadCluster:
      name: k8sd-canceled-eaee8643c6
      uid: 8caea3e6-ed90-4411-bca9-30616f0f5986
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:31Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:50Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:31Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: canceled-cp-1
    currentWindow: "2027-01-05T18:29:02Z"
    lastProgressAt: "2027-01-05T18:29:11Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: canceled-cp-1
      owner: canceled-cp
      startedAt: "2027-01-05T18:29:18Z"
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
      endedAt: "2027-01-05T18:29:11Z"
      kubelet: v1.33.9
      name: canceled-cp-0
      owner: canceled-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:29:02Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
      1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-05T18:28:53Z"
      kind: CK8sControlPlane
      name: canceled-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:28:56Z"
        state: Applied
    - kind: MachineDeployment
      name: canceled-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-05T18:29:11Z"
    since: "2027-01-05T18:28:56Z"
    startedAt: "2027-01-05T18:28:50Z"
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
    creationTimestamp: "2027-01-05T18:28:35Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: committed
      fleet.windlass.dev/policy: committed
      fleet.windlass.dev/rollout: committed-c4276
      fleet.windlass.dev/wave: rest
    name: committed-c4276-72338f6994
    namespace: fleet
    resourceVersion: "3757"
    uid: 0cd3381e-e99a-4428-8ca7-27ad635be515
  spec:
    artifact: v1.34.3
    behindAtStart: "2027-01-05T18:28:38Z"
    behindSince: "2027-01-05T18:28:33Z"
    canary: false
    cluster:
      name: committed
      namespace: shop
      uid: 581899a9-78cb-4f04-b7c2-8d98d7f494a2
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Run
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
      endAt: "2027-01-05T20:43:45Z"
      startAt: "2027-01-05T18:28:35Z"
    repository:
      name: clusters
      syncTimeout: 15m0s
    rollout:
      name: committed-c4276
      uid: 6a3b80ad-3e21-47a4-a576-d8ad7fa3a551
    start:
      from:
      - v1.33.4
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
      name: provider-committed-72338f6994
      uid: 0a068ca1-9102-4e53-90da-4910a872b92a
  status:
    claimed: true
    commit:
      base: 924e0364c213653914f4fd122440465c83cba399
      edits:
      - from: v1.33.4
        id: c09bd6db8cd63941
        to: v1.34.3
      hash: 412f71361da94d6bcea8c3fad5465ef232516f03
      missing:
      - the version of CK8sControlPlane/committed-cp
      - the version of MachineDeployment/committed-a
      since: "2027-01-05T18:29:40Z"
      templates:
        CK8sControlPlane/committed-cp: committed-cp
        MachineDeployment/committed-a: committed-a,committed-a
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:36Z"
      message: waiting for the GitOps tool to apply commit 412f71361da9 of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:29:24Z"
      message: waiting for the GitOps tool to apply commit 412f71361da9 of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:36Z"
      message: waiting for the GitOps tool to apply commit 412f71361da9 of ClusterRepository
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
    message: waiting for the GitOps tool to apply commit 412f71361da9 of ClusterRepository
      clusters
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-05T18:29:31Z"
      kind: CK8sControlPlane
      name: committed-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:29:41Z"
        state: Accepted
    - hold:
        since: "2027-01-05T18:29:27Z"
        state: Applied
      kind: MachineDeployment
      name: committed-a
      phase: Pending
      role: Workers
      total: 1
      write:
        since: "2027-01-05T18:29:41Z"
        state: Accepted
    phase: Progressing
    reason: WaitingForSync
    runSeconds: 9
    since: "2027-01-05T18:29:41Z"
    startedAt: "2027-01-05T18:29:24Z"
    summary:
      cluster: provider/shop/committed
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: "2027-01-05T18:44:40Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:28Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: ended
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-4c8b0
      fleet.windlass.dev/wave: rest
    name: ended-4c8b0-f9bd72d23f
    namespace: fleet
    resourceVersion: "4079"
    uid: 7eb0db5a-002c-48c3-9e14-c79ebcab53af
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-05T18:28:28Z"
    canary: false
    cluster:
      name: ended
      namespace: shop
      uid: cb48b34d-a0a9-4641-9085-0522f88e4eab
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
      endAt: "2027-01-05T20:28:38Z"
      startAt: "2027-01-05T18:28:28Z"
    rollout:
      name: ended-4c8b0
      uid: f6350d33-dd5d-41ef-b951-337b94616115
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: rest
    workloadCluster:
      name: k8sd-ended-f9bd72d23f
      uid: fcd17062-77af-4c70-b1f8-be32fccc122e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T18:30:02Z"
      message: the upgrade is complete. Verified with kubelet versions; k8sd's Upgrade
        was not checked (no workload access)
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:30:02Z"
      message: the upgrade is complete. Verified with kubelet versions; k8sd's Upgrade
        was not checked (no workload access)
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:29Z"
      message: the upgrade is complete. Verified with kubelet versions; k8sd's Upgrade
        was not checked (no workload access)
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2027-01-05T18:28:42Z"
    endedAt: "2027-01-05T18:30:02Z"
    lastProgressAt: "2027-01-05T18:29:52Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:29:52Z"
      kubelet: v1.33.9
      name: ended-a-0
      owner: ended-a
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:29:43Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:29:32Z"
      kubelet: v1.33.9
      name: ended-cp-2
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:29:25Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:29:20Z"
      kubelet: v1.33.9
      name: ended-cp-1
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:29:09Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:29:04Z"
      kubelet: v1.33.9
      name: ended-cp-0
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:28:42Z"
      state: Idle
    maxAttempts: 3
    message: the upgrade is complete. Verified with kubelet versions; k8sd's Upgrade
      was not checked (no workload access)
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-05T18:28:39Z"
      kind: CK8sControlPlane
      name: ended-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:28:39Z"
        state: Applied
    - done: 1
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-05T18:29:37Z"
      kind: MachineDeployment
      name: ended-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-05T18:29:40Z"
        state: Applied
    phase: Succeeded
    provenSince: "2027-01-05T18:29:52Z"
    reason: Proven
    runSeconds: 10
    settled: true
    since: "2027-01-05T18:30:02Z"
    startedAt: "2027-01-05T18:28:32Z"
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
    creationTimestamp: "2027-01-05T18:28:38Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: imaged
      fleet.windlass.dev/policy: imaged
      fleet.windlass.dev/rollout: imaged-2f331
      fleet.windlass.dev/wave: rest
    name: imaged-2f331-2a3f1f0cad
    namespace: fleet
    resourceVersion: "3588"
    uid: 59400077-35fe-4412-a297-0f4a34f6ba31
  spec:
    artifact: v1.33.4 with image=image-july
    behindSince: "2027-01-05T18:28:28Z"
    canary: false
    cluster:
      name: imaged
      namespace: shop
      uid: 463e0513-c43e-4da2-8b6f-ea733ca2efad
    clusterAPI:
      variables:
      - name: image
        value: image-july
    from:
    - v1.33.4
    intent: Run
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
      endAt: "2027-01-05T20:28:48Z"
      startAt: "2027-01-05T18:28:38Z"
    rollout:
      name: imaged-2f331
      uid: 24acc8d8-34d1-4759-b671-1f7342ed9a7b
    start:
      from:
      - v1.33.4
      variables:
      - from: image-june
        name: image
        to: image-july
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
      name: provider-imaged-2a3f1f0cad
      uid: 1c89d164-d967-4080-b2e9-dda48cd9e775
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:38Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:29:13Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:38Z"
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
    - grantedAt: "2027-01-05T18:29:18Z"
      kind: CK8sControlPlane
      name: imaged-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:29:23Z"
        state: Applied
      written: true
    - hold:
        since: "2027-01-05T18:29:18Z"
        state: Applied
      kind: MachineDeployment
      name: imaged-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2027-01-05T18:29:23Z"
        state: Applied
      written: true
    phase: Progressing
    reason: ReplacementBlocked
    runningSince: "2027-01-05T18:29:14Z"
    since: "2027-01-05T18:29:21Z"
    startedAt: "2027-01-05T18:29:13Z"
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
    creationTimestamp: "2027-01-05T18:31:57Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: kept-canary
      fleet.windlass.dev/policy: minor-1-33-kept
      fleet.windlass.dev/rollout: minor-1-33-kept-a906e
      fleet.windlass.dev/wave: canaries
    name: minor-1-33-kept-a906e-d8303c41d6
    namespace: fleet
    resourceVersion: "5306"
    uid: 7cbfbc9d-856d-4ee8-81dd-8f087ddc505e
  spec:
    artifact: v1.33.9
    canary: true
    cluster:
      name: kept-canary
      namespace: shop
      uid: 2e1ea0ba-4209-436f-a152-ee7231edf738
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
      endAt: "2027-01-05T20:32:07Z"
      startAt: "2027-01-05T18:31:57Z"
    rollout:
      name: minor-1-33-kept-a906e
      uid: 0a31867d-58b7-4b4d-86e3-697d990ab11f
    start:
      from:
      - v1.32.3
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      drain:
        timeout: 10m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: canaries
    workloadCluster:
      name: k8sd-kept-canary-d8303c41d6
      uid: 6ff84317-da90-4bfe-a654-c15c8ac1eb82
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:31:57Z"
      message: 'CK8sControlPlane/kept-canary-cp: machine kept-canary-cp-2 is being
        upgraded, 2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:31:58Z"
      message: 'CK8sControlPlane/kept-canary-cp: machine kept-canary-cp-2 is being
        upgraded, 2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:31:57Z"
      message: 'CK8sControlPlane/kept-canary-cp: machine kept-canary-cp-2 is being
        upgraded, 2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: kept-canary-cp-2
    currentWindow: "2027-01-05T18:32:01Z"
    lastProgressAt: "2027-01-05T18:32:25Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.32.3
      name: kept-canary-cp-2
      owner: kept-canary-cp
      startedAt: "2027-01-05T18:32:31Z"
      state: InProgress
    - architecture: amd64
      kubelet: v1.32.3
      name: kept-canary-a-0
      owner: kept-canary-a
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:32:25Z"
      kubelet: v1.33.9
      name: kept-canary-cp-1
      owner: kept-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:32:13Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:32:09Z"
      kubelet: v1.33.9
      name: kept-canary-cp-0
      owner: kept-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:32:01Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/kept-canary-cp: machine kept-canary-cp-2 is being upgraded,
      2 of 3 done'
    observedGeneration: 2
    owners:
    - done: 2
      grantedAt: "2027-01-05T18:31:58Z"
      kind: CK8sControlPlane
      name: kept-canary-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:32:00Z"
        state: Applied
    - kind: MachineDeployment
      name: kept-canary-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-05T18:32:25Z"
    since: "2027-01-05T18:32:00Z"
    startedAt: "2027-01-05T18:31:58Z"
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
    creationTimestamp: "2027-01-05T18:31:57Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: kept-rest
      fleet.windlass.dev/policy: minor-1-33-kept
      fleet.windlass.dev/rollout: minor-1-33-kept-a906e
      fleet.windlass.dev/wave: kept-rest
    name: minor-1-33-kept-a906e-f2c7aedc2f
    namespace: fleet
    resourceVersion: "4906"
    uid: bb56929d-55e9-427e-8f7b-3ee604945c37
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: kept-rest
      namespace: shop
      uid: 16df6557-155e-4b47-a2b9-65c1f87d90e3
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
      endAt: "2027-01-06T22:32:17Z"
      startAt: "2027-01-06T20:32:07Z"
    rollout:
      name: minor-1-33-kept-a906e
      uid: 0a31867d-58b7-4b4d-86e3-697d990ab11f
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      drain:
        timeout: 10m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: kept-rest
    workloadCluster:
      name: k8sd-kept-rest-f2c7aedc2f
      uid: 91a9d58f-9374-4e99-b5d9-257a36a8c8d6
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:31:57Z"
      message: its rollout has not started it yet
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:31:57Z"
      message: its rollout has not started it yet
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:31:57Z"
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
    since: "2027-01-05T18:31:57Z"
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
    creationTimestamp: "2027-01-05T18:31:57Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: stopped
      fleet.windlass.dev/policy: minor-1-33-stopped
      fleet.windlass.dev/rollout: minor-1-33-stopped-8ab75
      fleet.windlass.dev/wave: canaries
    name: minor-1-33-stopped-8ab75-3c19dad447
    namespace: fleet
    resourceVersion: "5331"
    uid: 80b774ee-2a63-4bd0-a3b5-98746086c71b
  spec:
    artifact: v1.33.9
    canary: true
    cluster:
      name: stopped
      namespace: shop
      uid: e24cab3e-088f-4ffe-b9ef-8aeb3f752b12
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
      endAt: "2027-01-05T20:32:07Z"
      startAt: "2027-01-05T18:31:57Z"
    rollout:
      name: minor-1-33-stopped-8ab75
      uid: 550a441f-c23e-41ef-82b9-731f410409e5
    start:
      from:
      - v1.32.3
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      drain:
        timeout: 10m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: canaries
    workloadCluster:
      name: k8sd-stopped-3c19dad447
      uid: f852dbfd-89f1-47af-8f51-ea8f0c242b2f
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:31:57Z"
      message: 'CK8sControlPlane/stopped-cp: machine stopped-cp-2 is being upgraded,
        2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:31:59Z"
      message: 'CK8sControlPlane/stopped-cp: machine stopped-cp-2 is being upgraded,
        2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:31:57Z"
      message: 'CK8sControlPlane/stopped-cp: machine stopped-cp-2 is being upgraded,
        2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: stopped-cp-2
    currentWindow: "2027-01-05T18:32:05Z"
    lastProgressAt: "2027-01-05T18:32:27Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.32.3
      name: stopped-cp-2
      owner: stopped-cp
      startedAt: "2027-01-05T18:32:34Z"
      state: InProgress
    - architecture: amd64
      kubelet: v1.32.3
      name: stopped-a-0
      owner: stopped-a
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:32:27Z"
      kubelet: v1.33.9
      name: stopped-cp-1
      owner: stopped-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:32:18Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:32:11Z"
      kubelet: v1.33.9
      name: stopped-cp-0
      owner: stopped-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:32:05Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/stopped-cp: machine stopped-cp-2 is being upgraded,
      2 of 3 done'
    observedGeneration: 2
    owners:
    - done: 2
      grantedAt: "2027-01-05T18:31:59Z"
      kind: CK8sControlPlane
      name: stopped-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:32:03Z"
        state: Applied
    - kind: MachineDeployment
      name: stopped-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-05T18:32:27Z"
    since: "2027-01-05T18:32:03Z"
    startedAt: "2027-01-05T18:31:59Z"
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
    creationTimestamp: "2027-01-05T18:28:54Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: proposed
      fleet.windlass.dev/policy: proposed
      fleet.windlass.dev/rollout: proposed-107e4
      fleet.windlass.dev/wave: rest
    name: proposed-107e4-6cf07b4233
    namespace: fleet
    resourceVersion: "3784"
    uid: 453697ad-46bd-4c9e-9127-4962f2520269
  spec:
    artifact: v1.34.3
    behindAtStart: "2027-01-05T18:28:38Z"
    behindSince: "2027-01-05T18:28:38Z"
    canary: false
    cluster:
      name: proposed
      namespace: shop
      uid: 1d660a3e-aa13-42d1-82ec-123cf42f28dc
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Run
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
      endAt: "2027-01-05T20:44:03Z"
      startAt: "2027-01-05T18:28:53Z"
    repository:
      name: reviewed
      syncTimeout: 15m0s
    rollout:
      name: proposed-107e4
      uid: a974c647-eb60-43df-8779-ac6b0bd50dab
    start:
      from:
      - v1.33.4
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
      name: provider-proposed-6cf07b4233
      uid: 35e0f5eb-fcd5-4a41-a9d6-1d03e051049f
  status:
    claimed: true
    commit:
      base: 924e0364c213653914f4fd122440465c83cba399
      edits:
      - from: v1.33.4
        id: 78c5fc5f4b9aaecc
        to: v1.34.3
      missing:
      - the version of CK8sControlPlane/proposed-cp
      - the version of MachineDeployment/proposed-a
      proposal:
        branch: windlass/provider/shop/proposed/v1.34.3-2ae6667cd152
        edits: 8cbd45feec8934bb5657ef86247ae882
        hash: 198054ceda00bd51fe99073a90c6de9f75847972
        since: "2027-01-05T18:29:35Z"
        values:
        - f1f2a3138b840de7c7
      since: "2027-01-05T18:29:35Z"
      templates:
        CK8sControlPlane/proposed-cp: proposed-cp
        MachineDeployment/proposed-a: proposed-a,proposed-a
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:56Z"
      message: branch windlass/provider/shop/proposed/v1.34.3-2ae6667cd152 of ClusterRepository
        reviewed awaits its merge into main
      observedGeneration: 2
      reason: WaitingForMerge
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:29:27Z"
      message: branch windlass/provider/shop/proposed/v1.34.3-2ae6667cd152 of ClusterRepository
        reviewed awaits its merge into main
      observedGeneration: 2
      reason: WaitingForMerge
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:56Z"
      message: branch windlass/provider/shop/proposed/v1.34.3-2ae6667cd152 of ClusterRepository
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
    message: branch windlass/provider/shop/proposed/v1.34.3-2ae6667cd152 of ClusterRepository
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
    runSeconds: 6
    since: "2027-01-05T18:29:44Z"
    startedAt: "2027-01-05T18:29:27Z"
    summary:
      cluster: provider/shop/proposed
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: "2027-01-08T18:29:35Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:28:32Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: rejected
      fleet.windlass.dev/policy: rejected
      fleet.windlass.dev/rollout: rejected-2239f
      fleet.windlass.dev/wave: rest
    name: rejected-2239f-7edfbd6378
    namespace: fleet
    resourceVersion: "2888"
    uid: 68c007d8-2487-4fd9-93fa-914ebba1e788
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-05T18:28:28Z"
    canary: false
    cluster:
      name: rejected
      namespace: shop
      uid: 2e6175d4-0426-44bb-a2a8-e983b4cf1cf9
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
      endAt: "2027-01-05T20:28:42Z"
      startAt: "2027-01-05T18:28:32Z"
    rollout:
      name: rejected-2239f
      uid: 37331d02-5417-4a02-bfe5-971f392db1ff
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: rest
    workloadCluster:
      name: beside-rejected-7edfbd6378
      uid: 88a2a600-84f2-4893-84bc-b42e4d25c3c2
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:32Z"
      message: its rollout has not started it yet
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:32Z"
      message: its rollout has not started it yet
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:32Z"
      message: its rollout has not started it yet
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
    message: its rollout has not started it yet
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
    since: "2027-01-05T18:28:32Z"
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
    creationTimestamp: "2027-01-05T18:28:33Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: replaced
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-0d116
      fleet.windlass.dev/wave: canaries
    name: replaced-0d116-709217ecf3
    namespace: fleet
    resourceVersion: "4201"
    uid: 931b87fd-7e2d-463c-a6cf-851d40d4b61c
  spec:
    artifact: v1.34.3
    behindAtStart: "2027-01-05T18:28:38Z"
    behindSince: "2027-01-05T18:28:32Z"
    canary: true
    cluster:
      name: replaced
      namespace: shop
      uid: 89aa7314-700e-4076-85eb-cf177074dbb0
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Run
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
      endAt: "2027-01-05T20:28:43Z"
      startAt: "2027-01-05T18:28:33Z"
    rollout:
      name: replaced-0d116
      uid: 63b5d98c-b110-454d-a712-138cc3229335
    start:
      from:
      - v1.33.4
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
      name: provider-replaced-709217ecf3
      uid: aaf8272c-fee5-4a37-a39e-95c1f7fa6204
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:34Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:29:45Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:34Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/replaced-cp
    currentWindow: "2027-01-05T18:29:53Z"
    lastProgressAt: "2027-01-05T18:29:54Z"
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
      endedAt: "2027-01-05T18:29:54Z"
      kubelet: v1.34.3
      name: replaced-cp-0-new
      owner: replaced-cp
      release: clusterAPI=v1.34.3
      startedAt: "2027-01-05T18:29:53Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
      1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-05T18:29:47Z"
      joined: true
      kind: CK8sControlPlane
      name: replaced-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:29:52Z"
        state: Applied
      written: true
    - kind: MachineDeployment
      name: replaced-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-05T18:29:54Z"
    since: "2027-01-05T18:29:52Z"
    startedAt: "2027-01-05T18:29:45Z"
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
    creationTimestamp: "2027-01-05T18:28:33Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: queued
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-0d116
      fleet.windlass.dev/wave: rest
    name: replaced-0d116-d2523ede91
    namespace: fleet
    resourceVersion: "2925"
    uid: 335478c6-3793-441e-bbba-8cef3fd48111
  spec:
    artifact: v1.34.3
    behindSince: "2027-01-05T18:28:32Z"
    canary: false
    cluster:
      name: queued
      namespace: shop
      uid: 8455f5d8-838d-44a3-80c7-010c0daeed87
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Wait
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
      endAt: "2027-01-05T22:28:54Z"
      startAt: "2027-01-05T20:28:44Z"
    rollout:
      name: replaced-0d116
      uid: 63b5d98c-b110-454d-a712-138cc3229335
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
      name: provider-queued-d2523ede91
      uid: 7c814abe-9b40-4a51-89b2-93e23302369e
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:34Z"
      message: its rollout has not started it yet
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:34Z"
      message: its rollout has not started it yet
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:34Z"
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
    since: "2027-01-05T18:28:34Z"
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
    creationTimestamp: "2027-01-05T18:32:36Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: rolled-back
      fleet.windlass.dev/policy: rolled-back
      fleet.windlass.dev/rollout: rolled-back-23a7e
      fleet.windlass.dev/wave: rollback
    name: rolled-back-23a7e-63a3d0655e
    namespace: fleet
    resourceVersion: "5346"
    uid: 4263fb3c-f33e-4709-8dc0-29acc33c8d1b
  spec:
    artifact: v1.33.4 with image-june
    behindSince: "2027-01-05T18:28:39Z"
    canary: false
    cluster:
      name: rolled-back
      namespace: shop
      uid: 04e425ea-7d2f-4707-87ae-a2f0fa511b97
    clusterAPI:
      variables:
      - name: image
        value: image-june
    from:
    - v1.33.4
    intent: Run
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
      endAt: "2027-01-05T20:32:46Z"
      startAt: "2027-01-05T18:32:36Z"
    repair: true
    restores: true
    rollout:
      name: rolled-back-23a7e
      uid: 38136fcf-ad6a-4d9d-8535-d92cf270b1e4
    start:
      from:
      - v1.33.4
      variables:
      - from: image-july
        name: image
        to: image-june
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
    usualChanges:
    - from: image-july
      name: image
      to: image-june
    variables:
    - from: image-july
      name: image
      to: image-june
    wave: rollback
    workloadCluster:
      name: provider-rolled-back-63a3d0655e
      uid: 7dc1de37-b04c-4099-9625-67e9ed04351b
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:32:37Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/rolled-back-cp
        still have "image-july", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:32:41Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/rolled-back-cp
        still have "image-july", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:32:37Z"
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
    - grantedAt: "2027-01-05T18:32:43Z"
      kind: CK8sControlPlane
      name: rolled-back-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:32:46Z"
        state: Applied
      written: true
    - hold:
        since: "2027-01-05T18:32:43Z"
        state: Applied
      kind: MachineDeployment
      name: rolled-back-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2027-01-05T18:32:46Z"
        state: Applied
      written: true
    phase: Progressing
    reason: ReplacementBlocked
    runningSince: "2027-01-05T18:32:43Z"
    since: "2027-01-05T18:32:45Z"
    startedAt: "2027-01-05T18:32:41Z"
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
    creationTimestamp: "2027-01-05T18:29:17Z"
    generation: 4
    labels:
      fleet.windlass.dev/cluster: rolled-back
      fleet.windlass.dev/policy: rolled-back
      fleet.windlass.dev/rollout: rolled-back-5d659
      fleet.windlass.dev/wave: canaries
    name: rolled-back-5d659-63a3d0655e
    namespace: fleet
    resourceVersion: "5245"
    uid: ef0b2427-cf3f-4b7c-a588-0f829215c818
  spec:
    artifact: v1.33.4 with image=image-july
    behindSince: "2027-01-05T18:28:39Z"
    canary: true
    cluster:
      name: rolled-back
      namespace: shop
      uid: 04e425ea-7d2f-4707-87ae-a2f0fa511b97
    clusterAPI:
      variables:
      - name: image
        value: image-july
    from:
    - v1.33.4
    intent: Withdraw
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
      endAt: "2027-01-05T20:29:27Z"
      startAt: "2027-01-05T18:29:17Z"
    rolledBackBy: rolled-back-23a7e
    rollout:
      name: rolled-back-5d659
      uid: 4fe9141a-46dd-452e-a71d-25c833095214
    start:
      from:
      - v1.33.4
      variables:
      - from: image-june
        name: image
        to: image-july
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
    usualChanges:
    - from: image-june
      name: image
      to: image-july
    variables:
    - from: image-june
      name: image
      to: image-july
    wave: canaries
    workloadCluster:
      name: provider-rolled-back-63a3d0655e
      uid: 7dc1de37-b04c-4099-9625-67e9ed04351b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T18:29:18Z"
      message: 'after the upgrade: check rolled-back failed: Cluster shop/rolled-back
        does not satisfy the expression'
      observedGeneration: 3
      reason: CheckFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:32:23Z"
      message: 'after the upgrade: check rolled-back failed: Cluster shop/rolled-back
        does not satisfy the expression'
      observedGeneration: 3
      reason: CheckFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:32:23Z"
      message: 'after the upgrade: check rolled-back failed: Cluster shop/rolled-back
        does not satisfy the expression'
      observedGeneration: 3
      reason: CheckFailed
      status: "True"
      type: Stalled
    currentMachine: CK8sControlPlane/rolled-back-cp
    endedAt: "2027-01-05T18:32:23Z"
    failedTemplates: cd51311c3a9955b95da3393bd0ff6f25
    lastProgressAt: "2027-01-05T18:32:04Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:32:04Z"
      kubelet: v1.33.4
      name: rolled-back-cp-1-new
      owner: rolled-back-cp
      release: clusterAPI=v1.33.4
      startedAt: "2027-01-05T18:32:02Z"
      state: Idle
    - architecture: amd64
      endedAt: "2027-01-05T18:32:02Z"
      kubelet: v1.33.4
      name: rolled-back-cp-0-new
      owner: rolled-back-cp
      release: clusterAPI=v1.33.4
      state: Idle
    - architecture: amd64
      endedAt: "2027-01-05T18:32:04Z"
      kubelet: v1.33.4
      name: rolled-back-cp-2-new
      owner: rolled-back-cp
      release: clusterAPI=v1.33.4
      state: Idle
    - architecture: amd64
      endedAt: "2027-01-05T18:32:04Z"
      kubelet: v1.33.4
      name: rolled-back-a-0-new
      owner: rolled-back-a
      release: clusterAPI=v1.33.4
      state: Idle
    maxAttempts: 3
    message: 'after the upgrade: check rolled-back failed: Cluster shop/rolled-back
      does not satisfy the expression'
    observedGeneration: 3
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      - source: APIServer
      - source: Nodes
      grantedAt: "2027-01-05T18:29:49Z"
      kind: CK8sControlPlane
      name: rolled-back-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:29:56Z"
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
        since: "2027-01-05T18:29:56Z"
        state: Applied
      written: true
    phase: Failed
    reason: CheckFailed
    runSeconds: 19
    settled: true
    since: "2027-01-05T18:32:23Z"
    startedAt: "2027-01-05T18:29:33Z"
    starts: 1
    stopped: true
    summary:
      cluster: provider/shop/rolled-back
      cp: 3/3
      tries: 1/3
      workers: 1/1
    until: act
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/predicted-generation: "2"
    creationTimestamp: "2027-01-05T18:29:00Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: soaking-rest
      fleet.windlass.dev/policy: soaking
      fleet.windlass.dev/rollout: soaking-6e5bf
      fleet.windlass.dev/wave: rest
    name: soaking-6e5bf-07b91703d5
    namespace: fleet
    resourceVersion: "4471"
    uid: e9300b68-86cb-422e-bcbd-95cef261cffe
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-05T18:28:38Z"
    canary: false
    cluster:
      name: soaking-rest
      namespace: shop
      uid: dffec5e2-a2ec-44db-9736-78694803870d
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
      endAt: "2027-01-06T20:30:39Z"
      startAt: "2027-01-06T18:30:29Z"
    rollout:
      name: soaking-6e5bf
      uid: 3f93ad5f-1e8c-4be6-b010-7bd562919840
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: rest
    workloadCluster:
      name: k8sd-soaking-rest-07b91703d5
      uid: 1b7368b0-58c7-427d-9968-a8e5caa5662f
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:29:00Z"
      message: its rollout has not started it yet
      observedGeneration: 2
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:29:00Z"
      message: its rollout has not started it yet
      observedGeneration: 2
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:29:00Z"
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
    since: "2027-01-05T18:29:00Z"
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
    creationTimestamp: "2027-01-05T18:28:59Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: soaking-canary
      fleet.windlass.dev/policy: soaking
      fleet.windlass.dev/rollout: soaking-6e5bf
      fleet.windlass.dev/wave: canaries
    name: soaking-6e5bf-c77f0fa7ab
    namespace: fleet
    resourceVersion: "4394"
    uid: 5cdf072a-6656-4f32-97b9-4f64fffda9e3
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-05T18:28:38Z"
    canary: true
    cluster:
      name: soaking-canary
      namespace: shop
      uid: 94882f89-f484-440e-aade-e983e85e5daa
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
      endAt: "2027-01-05T20:29:09Z"
      startAt: "2027-01-05T18:28:59Z"
    rollout:
      name: soaking-6e5bf
      uid: 3f93ad5f-1e8c-4be6-b010-7bd562919840
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: canaries
    workloadCluster:
      name: k8sd-soaking-canary-c77f0fa7ab
      uid: f86992fd-7d05-437e-b6f9-58609ef4d0d1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T18:30:29Z"
      message: the upgrade is complete. Verified with kubelet versions; k8sd's Upgrade
        was not checked (no workload access)
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:30:29Z"
      message: the upgrade is complete. Verified with kubelet versions; k8sd's Upgrade
        was not checked (no workload access)
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:29:00Z"
      message: the upgrade is complete. Verified with kubelet versions; k8sd's Upgrade
        was not checked (no workload access)
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2027-01-05T18:29:50Z"
    endedAt: "2027-01-05T18:30:29Z"
    lastProgressAt: "2027-01-05T18:30:18Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:30:18Z"
      kubelet: v1.33.9
      name: soaking-canary-a-0
      owner: soaking-canary-a
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:30:15Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:30:12Z"
      kubelet: v1.33.9
      name: soaking-canary-cp-2
      owner: soaking-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:30:07Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:30:04Z"
      kubelet: v1.33.9
      name: soaking-canary-cp-1
      owner: soaking-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:30:01Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:29:58Z"
      kubelet: v1.33.9
      name: soaking-canary-cp-0
      owner: soaking-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:29:50Z"
      state: Idle
    maxAttempts: 3
    message: the upgrade is complete. Verified with kubelet versions; k8sd's Upgrade
      was not checked (no workload access)
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-05T18:29:39Z"
      kind: CK8sControlPlane
      name: soaking-canary-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:29:42Z"
        state: Applied
    - done: 1
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-05T18:30:13Z"
      kind: MachineDeployment
      name: soaking-canary-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-05T18:30:14Z"
        state: Applied
    phase: Succeeded
    provenSince: "2027-01-05T18:30:19Z"
    reason: Proven
    runSeconds: 11
    settled: true
    since: "2027-01-05T18:30:29Z"
    startedAt: "2027-01-05T18:29:37Z"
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
    creationTimestamp: "2027-01-05T18:28:45Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-blocked
      fleet.windlass.dev/rollout: waits-blocked-f6bb6
      fleet.windlass.dev/wave: rest
    name: waits-blocked-f6bb6-8d68091d37
    namespace: fleet
    resourceVersion: "4000"
    uid: 45875c16-4259-49da-8c9b-8aa6dbd67bd1
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-05T18:28:28Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 99beb213-422e-419d-b138-5cc869bc8db7
    clusterAPI:
      variables:
      - name: image
        value: image-july
    from:
    - v1.33.4
    intent: Wait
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
      name: waits-blocked-f6bb6
      uid: c159fd0f-e6a8-44aa-b78c-501e7b499c1e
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
      name: provider-idle-8d68091d37
      uid: ce9a5c45-6f53-4d7a-9e77-6bb03651ae57
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:47Z"
      message: its rollout has not started it yet
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:47Z"
      message: its rollout has not started it yet
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:47Z"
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
    since: "2027-01-05T18:29:58Z"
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
    creationTimestamp: "2027-01-05T18:29:15Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: waits-broken
      fleet.windlass.dev/policy: waits-broken
      fleet.windlass.dev/rollout: waits-broken-23ffc
      fleet.windlass.dev/wave: canaries
    name: waits-broken-23ffc-811fb19537
    namespace: fleet
    resourceVersion: "4878"
    uid: e2c13762-0cbc-410e-8634-e4d0420770cc
  spec:
    artifact: v1.33.4 with image=image-july
    behindSince: "2027-01-05T18:28:39Z"
    canary: true
    cluster:
      name: waits-broken
      namespace: shop
      uid: 350eaf41-2ef0-43c9-b282-209f651ee253
    clusterAPI:
      variables:
      - name: image
        value: image-july
    from:
    - v1.33.4
    intent: Withdraw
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
      endAt: "2027-01-05T20:29:25Z"
      startAt: "2027-01-05T18:29:15Z"
    rollout:
      name: waits-broken-23ffc
      uid: 14e8f8d1-e78e-4fd7-b852-84b51fce8929
    start:
      from:
      - v1.33.4
      variables:
      - from: image-june
        name: image
        to: image-july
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
    usualChanges:
    - from: image-june
      name: image
      to: image-july
    variables:
    - from: image-june
      name: image
      to: image-july
    wave: canaries
    workloadCluster:
      name: provider-waits-broken-811fb19537
      uid: 74e60048-69c1-4e34-8f60-6cef24e22539
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T18:29:16Z"
      message: 'after the upgrade: check waits-broken failed: Cluster shop/waits-broken
        does not satisfy the expression'
      observedGeneration: 3
      reason: CheckFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:31:53Z"
      message: 'after the upgrade: check waits-broken failed: Cluster shop/waits-broken
        does not satisfy the expression'
      observedGeneration: 3
      reason: CheckFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:31:53Z"
      message: 'after the upgrade: check waits-broken failed: Cluster shop/waits-broken
        does not satisfy the expression'
      observedGeneration: 3
      reason: CheckFailed
      status: "True"
      type: Stalled
    currentMachine: CK8sControlPlane/waits-broken-cp
    endedAt: "2027-01-05T18:31:53Z"
    failedTemplates: a2df2e404d8f32f7610e9239af961881
    lastProgressAt: "2027-01-05T18:31:37Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:31:37Z"
      kubelet: v1.33.4
      name: waits-broken-a-0-new
      owner: waits-broken-a
      release: clusterAPI=v1.33.4
      startedAt: "2027-01-05T18:31:35Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:31:35Z"
      kubelet: v1.33.4
      name: waits-broken-cp-2-new
      owner: waits-broken-cp
      release: clusterAPI=v1.33.4
      startedAt: "2027-01-05T18:31:34Z"
      state: Idle
    - architecture: amd64
      endedAt: "2027-01-05T18:31:34Z"
      kubelet: v1.33.4
      name: waits-broken-cp-0-new
      owner: waits-broken-cp
      release: clusterAPI=v1.33.4
      state: Idle
    - architecture: amd64
      endedAt: "2027-01-05T18:31:34Z"
      kubelet: v1.33.4
      name: waits-broken-cp-1-new
      owner: waits-broken-cp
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
      grantedAt: "2027-01-05T18:29:58Z"
      kind: CK8sControlPlane
      name: waits-broken-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:30:00Z"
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
        since: "2027-01-05T18:30:00Z"
        state: Applied
      written: true
    phase: Failed
    reason: CheckFailed
    runSeconds: 16
    settled: true
    since: "2027-01-05T18:31:53Z"
    startedAt: "2027-01-05T18:29:53Z"
    starts: 1
    stopped: true
    summary:
      cluster: provider/shop/waits-broken
      cp: 3/3
      tries: 1/3
      workers: 1/1
    until: act
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
      fleet.windlass.dev/predicted-generation: "3"
    creationTimestamp: "2027-01-05T18:28:40Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-25e7d
      fleet.windlass.dev/wave: rest
    name: waits-cancelled-25e7d-8d68091d37
    namespace: fleet
    resourceVersion: "3938"
    uid: 15a5343a-395a-4a90-8247-427ba94217f4
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-05T18:28:28Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 99beb213-422e-419d-b138-5cc869bc8db7
    clusterAPI:
      variables:
      - name: image
        value: image-july
    from:
    - v1.33.4
    intent: Wait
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
      name: waits-cancelled-25e7d
      uid: 01ab6371-bd49-4de4-8565-42c386ade761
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
      name: provider-idle-8d68091d37
      uid: ce9a5c45-6f53-4d7a-9e77-6bb03651ae57
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:42Z"
      message: its rollout has not started it yet
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:42Z"
      message: its rollout has not started it yet
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:42Z"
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
    since: "2027-01-05T18:29:56Z"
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
    creationTimestamp: "2027-01-05T18:28:51Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: waits-continued
      fleet.windlass.dev/policy: waits-continued
      fleet.windlass.dev/rollout: waits-continued-9d5c3
      fleet.windlass.dev/wave: rest
    name: waits-continued-9d5c3-132c660da0
    namespace: fleet
    resourceVersion: "4241"
    uid: 7a2b4bf6-718f-4d9e-9964-00fd3460b604
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-05T18:28:33Z"
    canary: false
    cluster:
      name: waits-continued
      namespace: shop
      uid: 0e10d4dc-9717-474f-8f7a-cc29a45ba6ac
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
      endAt: "2027-01-05T20:29:01Z"
      startAt: "2027-01-05T18:28:51Z"
    rollout:
      name: waits-continued-9d5c3
      uid: ec65b9e6-46b8-4659-8789-c3ecd88bccb0
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: rest
    workloadCluster:
      name: k8sd-waits-continued-132c660da0
      uid: 045802ed-d279-430f-921f-8f7276444d3e
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:51Z"
      message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1
        is being upgraded, 1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:29:24Z"
      message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1
        is being upgraded, 1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:51Z"
      message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1
        is being upgraded, 1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: waits-continued-cp-1
    currentWindow: "2027-01-05T18:29:35Z"
    lastProgressAt: "2027-01-05T18:29:48Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: waits-continued-cp-1
      owner: waits-continued-cp
      startedAt: "2027-01-05T18:29:55Z"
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
      endedAt: "2027-01-05T18:29:48Z"
      kubelet: v1.33.9
      name: waits-continued-cp-0
      owner: waits-continued-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:29:35Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1 is
      being upgraded, 1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-05T18:29:26Z"
      kind: CK8sControlPlane
      name: waits-continued-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:29:27Z"
        state: Applied
    - kind: MachineDeployment
      name: waits-continued-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-05T18:29:48Z"
    since: "2027-01-05T18:29:27Z"
    startedAt: "2027-01-05T18:29:24Z"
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
      fleet.windlass.dev/predicted-generation: "2"
    creationTimestamp: "2027-01-05T18:30:27Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-expedited
      fleet.windlass.dev/rollout: waits-expedited-e8119
      fleet.windlass.dev/wave: rest
    name: waits-expedited-e8119-8d68091d37
    namespace: fleet
    resourceVersion: "4395"
    uid: 39823108-0379-4e94-9c6d-f7205c3f58c1
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-05T18:28:28Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 99beb213-422e-419d-b138-5cc869bc8db7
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
      name: waits-expedited-e8119
      uid: c478f8e5-4ff9-4686-aec5-53f51cd14ad2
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
      name: provider-idle-8d68091d37
      uid: ce9a5c45-6f53-4d7a-9e77-6bb03651ae57
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:30:28Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:30:28Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:30:28Z"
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
    since: "2027-01-05T18:30:29Z"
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
    creationTimestamp: "2027-01-05T18:29:02Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: waits-failed
      fleet.windlass.dev/policy: waits-failed
      fleet.windlass.dev/rollout: waits-failed-14e2d
      fleet.windlass.dev/wave: canaries
    name: waits-failed-14e2d-71dbecb0a6
    namespace: fleet
    resourceVersion: "4057"
    uid: f9d937aa-0712-4c0d-aed0-324b017535f6
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-05T18:28:38Z"
    canary: true
    cluster:
      name: waits-failed
      namespace: shop
      uid: 7db0cdff-8147-4383-86c0-92ab60af9b3b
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
      endAt: "2027-01-05T20:29:12Z"
      startAt: "2027-01-05T18:29:02Z"
    rollout:
      name: waits-failed-14e2d
      uid: 1886ed2b-439d-473e-9eba-7d2b41954f9d
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 1
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: canaries
    workloadCluster:
      name: k8sd-waits-failed-71dbecb0a6
      uid: ddb02dce-a921-4af4-8325-78ceef262463
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T18:29:02Z"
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
    - lastTransitionTime: "2027-01-05T18:29:57Z"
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
    - lastTransitionTime: "2027-01-05T18:29:57Z"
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
    endedAt: "2027-01-05T18:29:57Z"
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
    - grantedAt: "2027-01-05T18:29:43Z"
      kind: CK8sControlPlane
      name: waits-failed-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:29:58Z"
        state: Abandoned
    - kind: MachineDeployment
      name: waits-failed-a
      phase: Pending
      role: Workers
      total: 1
    phase: Failed
    reason: MachineQuarantined
    settled: true
    since: "2027-01-05T18:29:57Z"
    startedAt: "2027-01-05T18:29:39Z"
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
    creationTimestamp: "2027-01-05T18:29:03Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: waits-finished
      fleet.windlass.dev/policy: waits-finished
      fleet.windlass.dev/rollout: waits-finished-dadb1
      fleet.windlass.dev/wave: rest
    name: waits-finished-dadb1-a5d0baff7e
    namespace: fleet
    resourceVersion: "4409"
    uid: a730caa7-e91d-4d08-92bc-d292434c3e60
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-05T18:28:38Z"
    canary: false
    cluster:
      name: waits-finished
      namespace: shop
      uid: 969ade9b-f476-400e-ba69-dba3f43e8e10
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
      endAt: "2027-01-05T20:29:13Z"
      startAt: "2027-01-05T18:29:03Z"
    rollout:
      name: waits-finished-dadb1
      uid: 6a9169b5-6676-4f80-822c-450f6045af11
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: rest
    workloadCluster:
      name: k8sd-waits-finished-a5d0baff7e
      uid: 4771a736-3111-4804-afe4-b74cd201f87c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T18:30:30Z"
      message: the upgrade is complete. Verified with kubelet versions; k8sd's Upgrade
        was not checked (no workload access)
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:30:30Z"
      message: the upgrade is complete. Verified with kubelet versions; k8sd's Upgrade
        was not checked (no workload access)
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:29:04Z"
      message: the upgrade is complete. Verified with kubelet versions; k8sd's Upgrade
        was not checked (no workload access)
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2027-01-05T18:29:54Z"
    endedAt: "2027-01-05T18:30:30Z"
    lastProgressAt: "2027-01-05T18:30:20Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:30:20Z"
      kubelet: v1.33.9
      name: waits-finished-a-0
      owner: waits-finished-a
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:30:17Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:30:13Z"
      kubelet: v1.33.9
      name: waits-finished-cp-2
      owner: waits-finished-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:30:08Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:30:05Z"
      kubelet: v1.33.9
      name: waits-finished-cp-1
      owner: waits-finished-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:30:03Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:30:02Z"
      kubelet: v1.33.9
      name: waits-finished-cp-0
      owner: waits-finished-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:29:54Z"
      state: Idle
    maxAttempts: 3
    message: the upgrade is complete. Verified with kubelet versions; k8sd's Upgrade
      was not checked (no workload access)
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-05T18:29:43Z"
      kind: CK8sControlPlane
      name: waits-finished-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:29:51Z"
        state: Applied
    - done: 1
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-05T18:30:14Z"
      kind: MachineDeployment
      name: waits-finished-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-05T18:30:16Z"
        state: Applied
    phase: Succeeded
    provenSince: "2027-01-05T18:30:20Z"
    reason: Proven
    runSeconds: 10
    settled: true
    since: "2027-01-05T18:30:30Z"
    startedAt: "2027-01-05T18:29:40Z"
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
    creationTimestamp: "2027-01-05T18:28:39Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-frozen
      fleet.windlass.dev/rollout: waits-frozen-0ee68
      fleet.windlass.dev/wave: rest
    name: waits-frozen-0ee68-8d68091d37
    namespace: fleet
    resourceVersion: "3587"
    uid: f0ec7913-4597-449a-aeb3-d1770daef6c7
  spec:
    artifact: v1.33.4 with image=image-july
    behindSince: "2027-01-05T18:28:28Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 99beb213-422e-419d-b138-5cc869bc8db7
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
      name: waits-frozen-0ee68
      uid: 74db92e2-7979-4d77-a33f-d95e49f14bfc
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
      name: provider-idle-8d68091d37
      uid: ce9a5c45-6f53-4d7a-9e77-6bb03651ae57
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:40Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:40Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:40Z"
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
    since: "2027-01-05T18:29:27Z"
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
    creationTimestamp: "2027-01-05T18:28:42Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: waits-halted
      fleet.windlass.dev/policy: waits-halted
      fleet.windlass.dev/rollout: waits-halted-24fa1
      fleet.windlass.dev/wave: canaries
    name: waits-halted-24fa1-1ccf7103ef
    namespace: fleet
    resourceVersion: "4068"
    uid: 91373166-b0bc-485f-91dc-17d453c66ae2
  spec:
    artifact: v1.34.3
    behindAtStart: "2027-01-05T18:28:38Z"
    behindSince: "2027-01-05T18:28:38Z"
    canary: true
    cluster:
      name: waits-halted
      namespace: shop
      uid: eff710ca-c213-4c61-a467-11c6fdc2842c
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Withdraw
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
      endAt: "2027-01-05T20:28:52Z"
      startAt: "2027-01-05T18:28:42Z"
    rollout:
      name: waits-halted-24fa1
      uid: 99e35957-5a7d-447b-8daa-3daa89c46396
    start:
      from:
      - v1.33.4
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
      name: provider-waits-halted-1ccf7103ef
      uid: d1dd0287-b34b-4605-9b2d-f79dec83d097
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:42Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 2
      reason: ChangedByOther
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:29:59Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 2
      reason: ChangedByOther
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:29:59Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 2
      reason: ChangedByOther
      status: "True"
      type: Stalled
    currentMachine: CK8sControlPlane/waits-halted-cp
    endedAt: "2027-01-05T18:29:59Z"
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
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-05T18:29:50Z"
      kind: CK8sControlPlane
      name: waits-halted-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:29:59Z"
        state: Reverted
      written: true
    - kind: MachineDeployment
      name: waits-halted-a
      phase: Pending
      role: Workers
      total: 1
    phase: Failed
    reason: ChangedByOther
    runSeconds: 9
    settled: true
    since: "2027-01-05T18:29:59Z"
    startedAt: "2027-01-05T18:29:46Z"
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
    creationTimestamp: "2027-01-05T18:30:04Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: waits-incident
      fleet.windlass.dev/policy: waits-incident
      fleet.windlass.dev/rollout: waits-incident-bc8c3
      fleet.windlass.dev/wave: canaries
    name: waits-incident-bc8c3-f81380f339
    namespace: fleet
    resourceVersion: "4349"
    uid: c73f073f-d0f1-4c2d-aed4-b3d79516dfed
  spec:
    artifact: v1.34.3
    canary: true
    cluster:
      name: waits-incident
      namespace: shop
      uid: 9972c17c-3914-427a-9e50-9bd35a3155b4
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Withdraw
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
      endAt: "2027-01-05T18:31:14Z"
      startAt: "2027-01-05T18:30:04Z"
    rollout:
      name: waits-incident-bc8c3
      uid: dbc1343c-235e-41b5-9c14-967800a0ba8f
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        timeout: 15s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 15s
      singleControlPlane: Refuse
      workersWithin: 24h0m0s
    wave: canaries
    workloadCluster:
      name: provider-waits-incident-f81380f339
      uid: f462d1f6-1346-4474-8de7-64a4131fb123
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:30:04Z"
      message: 'machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet
        v1.33.4. There was no progress for 15s (machine.timeout). Its node image has
        the wrong version: correct it in the catalog or the policy; Cluster API continues
        to upgrade CK8sControlPlane/waits-incident-cp whenever it can; not upgraded:
        MachineDeployment/waits-incident-a. Cluster API may not remediate these pools
        until they are upgraded'
      observedGeneration: 3
      reason: ProgressDeadlineExceeded
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:30:22Z"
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
    - lastTransitionTime: "2027-01-05T18:30:22Z"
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
    endedAt: "2027-01-05T18:30:22Z"
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-incident-cp-0-new
      owner: waits-incident-cp
      release: clusterAPI=v1.34.3
      startedAt: "2027-01-05T18:30:08Z"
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
    - grantedAt: "2027-01-05T18:30:07Z"
      joined: true
      kind: CK8sControlPlane
      name: waits-incident-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:30:08Z"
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
    since: "2027-01-05T18:30:22Z"
    startedAt: "2027-01-05T18:30:06Z"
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
    creationTimestamp: "2027-01-05T18:28:47Z"
    generation: 4
    labels:
      fleet.windlass.dev/cluster: waits-moved
      fleet.windlass.dev/policy: waits-moved
      fleet.windlass.dev/rollout: waits-moved-fad44
      fleet.windlass.dev/wave: rest
    name: waits-moved-fad44-bcad430013
    namespace: fleet
    resourceVersion: "4344"
    uid: c4ccf531-5367-435f-997d-57efbbe6581e
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-05T18:28:32Z"
    canary: false
    cluster:
      name: waits-moved
      namespace: shop
      uid: 8aa10c5a-7650-45b2-b8da-b2b923a3a8ec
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
      name: waits-moved-fad44
      uid: 2e0bfc0f-0d0d-4d41-9175-4ad45d319448
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: rest
    workloadCluster:
      name: k8sd-waits-moved-bcad430013
      uid: ae9bebb4-59c6-4845-a11b-94c1a077887e
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:47Z"
      message: the rollout is paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 4
      reason: ChannelMoved
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:29:23Z"
      message: the rollout is paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 4
      reason: ChannelMoved
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:47Z"
      message: the rollout is paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 4
      reason: ChannelMoved
      status: "False"
      type: Stalled
    currentMachine: waits-moved-cp-1
    lastProgressAt: "2027-01-05T18:29:44Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: waits-moved-cp-1
      owner: waits-moved-cp
      startedAt: "2027-01-05T18:29:55Z"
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
      endedAt: "2027-01-05T18:29:44Z"
      kubelet: v1.33.9
      name: waits-moved-cp-0
      owner: waits-moved-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:29:31Z"
      state: Idle
    maxAttempts: 3
    message: the rollout is paused, so no further machine starts; until all nodes
      are upgraded, k8sd refuses control plane joins and applies no network, DNS or
      ingress changes
    observedGeneration: 4
    owners:
    - done: 1
      grantedAt: "2027-01-05T18:29:24Z"
      kind: CK8sControlPlane
      name: waits-moved-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:29:27Z"
        state: Applied
    - kind: MachineDeployment
      name: waits-moved-a
      phase: Pending
      role: Workers
      total: 1
    phase: Holding
    reason: ChannelMoved
    runSeconds: 20
    since: "2027-01-05T18:30:04Z"
    startedAt: "2027-01-05T18:29:23Z"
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
    creationTimestamp: "2027-01-05T18:28:58Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-restarted
      fleet.windlass.dev/rollout: waits-restarted-2d90e
      fleet.windlass.dev/wave: rest
    name: waits-restarted-2d90e-8d68091d37
    namespace: fleet
    resourceVersion: "4422"
    uid: a2adc1e7-9bcb-4fb3-bc22-07ef7e8d1543
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-05T18:28:28Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 99beb213-422e-419d-b138-5cc869bc8db7
    clusterAPI:
      variables:
      - name: image
        value: image-july
    from:
    - v1.33.4
    intent: Wait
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
      name: waits-restarted-2d90e
      uid: 2623f011-385f-4800-86ac-5a5e03d84e1b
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
      name: provider-idle-8d68091d37
      uid: ce9a5c45-6f53-4d7a-9e77-6bb03651ae57
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:29:02Z"
      message: its rollout has not started it yet
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:29:02Z"
      message: its rollout has not started it yet
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:29:02Z"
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
    since: "2027-01-05T18:30:31Z"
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
    creationTimestamp: "2027-01-05T18:30:33Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-restarted
      fleet.windlass.dev/rollout: waits-restarted-7a0fb
      fleet.windlass.dev/wave: rest
    name: waits-restarted-7a0fb-8d68091d37
    namespace: fleet
    resourceVersion: "4460"
    uid: 4a841d31-874e-4a0c-ada6-ca104eb42a43
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-05T18:28:28Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 99beb213-422e-419d-b138-5cc869bc8db7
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
      name: waits-restarted-7a0fb
      uid: 1257d367-df51-4c93-8615-91a5d65b6ec3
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
      name: provider-idle-8d68091d37
      uid: ce9a5c45-6f53-4d7a-9e77-6bb03651ae57
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:30:33Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:30:33Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:30:33Z"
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
    since: "2027-01-05T18:30:34Z"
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
    creationTimestamp: "2027-01-05T18:28:30Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-e5364
      fleet.windlass.dev/wave: first
    name: waves-e5364-08ea9e18fb
    namespace: fleet
    resourceVersion: "3666"
    uid: b0e9c6d8-a35f-4b6c-8055-31b8d58f1a66
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-05T18:28:28Z"
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 8385ec03-0f36-464d-a9bf-076eb6991d26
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
      endAt: "2027-01-05T20:28:40Z"
      startAt: "2027-01-05T18:28:30Z"
    rollout:
      name: waves-e5364
      uid: efa24522-9297-4b97-8e32-b2c3ee806b4e
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: first
    workloadCluster:
      name: k8sd-first-08ea9e18fb
      uid: 09670442-8241-40c4-858d-3abf75a7bb92
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:30Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:43Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:30Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-05T18:28:50Z"
    lastProgressAt: "2027-01-05T18:29:02Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-05T18:29:08Z"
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
      endedAt: "2027-01-05T18:29:02Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:28:50Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-05T18:28:44Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:28:46Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-05T18:29:02Z"
    since: "2027-01-05T18:28:46Z"
    startedAt: "2027-01-05T18:28:43Z"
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
    creationTimestamp: "2027-01-05T18:28:30Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-e5364
      fleet.windlass.dev/wave: first
    name: waves-e5364-81c8d9d7f5
    namespace: fleet
    resourceVersion: "3447"
    uid: 5e9326e6-191f-4192-8beb-ad6c9a736dbd
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-05T18:28:28Z"
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: e54673a7-ece9-4523-8de1-78974a78b014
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
      endAt: "2027-01-05T20:28:40Z"
      startAt: "2027-01-05T18:28:30Z"
    rollout:
      name: waves-e5364
      uid: efa24522-9297-4b97-8e32-b2c3ee806b4e
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: first
    workloadCluster:
      name: provider-first-81c8d9d7f5
      uid: a6f8a9dd-6037-404d-bb1a-68ba731eb0cf
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:30Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:45Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:30Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-05T18:28:49Z"
    lastProgressAt: "2027-01-05T18:29:02Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-05T18:29:04Z"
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
      endedAt: "2027-01-05T18:29:02Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:28:49Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-05T18:28:46Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:28:48Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-05T18:29:02Z"
    since: "2027-01-05T18:28:48Z"
    startedAt: "2027-01-05T18:28:45Z"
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
    creationTimestamp: "2027-01-05T18:28:30Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-e5364
      fleet.windlass.dev/wave: first
    name: waves-e5364-96bfe79e99
    namespace: fleet
    resourceVersion: "3427"
    uid: 4824e9eb-ebd9-4b62-ad12-d5d3eeed33a6
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-05T18:28:28Z"
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: b7ace3cd-e6cc-4747-bb35-f24f5004da46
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
      endAt: "2027-01-05T20:28:40Z"
      startAt: "2027-01-05T18:28:30Z"
    rollout:
      name: waves-e5364
      uid: efa24522-9297-4b97-8e32-b2c3ee806b4e
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: first
    workloadCluster:
      name: agent-first-96bfe79e99
      uid: 7bd72aef-020b-4cca-8859-537e9a7f0b86
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:30Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:43Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:30Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-05T18:28:47Z"
    lastProgressAt: "2027-01-05T18:28:52Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-05T18:28:55Z"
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
      endedAt: "2027-01-05T18:28:52Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:28:47Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-05T18:28:43Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:28:45Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-05T18:28:52Z"
    since: "2027-01-05T18:28:45Z"
    startedAt: "2027-01-05T18:28:43Z"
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
    creationTimestamp: "2027-01-05T18:28:30Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: approved
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-e5364
      fleet.windlass.dev/wave: rest
    name: waves-e5364-9833b6d98a
    namespace: fleet
    resourceVersion: "2847"
    uid: 460fdcb1-fe2f-4941-8314-da8555073edf
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-05T18:28:28Z"
    canary: false
    cluster:
      name: approved
      namespace: shop
      uid: a57fdfb6-1f52-49c6-9501-369d92b3f18a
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
      endAt: "2027-01-05T22:28:50Z"
      startAt: "2027-01-05T20:28:40Z"
    rollout:
      name: waves-e5364
      uid: efa24522-9297-4b97-8e32-b2c3ee806b4e
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: rest
    workloadCluster:
      name: provider-approved-9833b6d98a
      uid: 52e5e623-1698-482a-9adc-82b3609eeb78
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:30Z"
      message: its rollout has not started it yet
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:30Z"
      message: its rollout has not started it yet
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:30Z"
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
    since: "2027-01-05T18:28:30Z"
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
    creationTimestamp: "2027-01-05T18:28:30Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-e5364
      fleet.windlass.dev/wave: first
    name: waves-e5364-b053826eaa
    namespace: fleet
    resourceVersion: "3702"
    uid: 17915559-26ae-46d0-80a1-0e658f910c7a
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-05T18:28:28Z"
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: fdbc01fd-8841-4e48-8413-a59d974d3958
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
      endAt: "2027-01-05T20:28:40Z"
      startAt: "2027-01-05T18:28:30Z"
    rollout:
      name: waves-e5364
      uid: efa24522-9297-4b97-8e32-b2c3ee806b4e
    start:
      from:
      - v1.33.4
    upgrade:
      beforeStart: CatchUp
      deferralMax: 168h0m0s
      machine:
        backoff: 1m0s
        maxAttempts: 3
        stopAfterUndo: true
        timeout: 30m0s
      managedTopology: Refuse
      maxConcurrentMachines: 1
      order: ControlPlaneFirst
      progressDeadline: 4h0m0s
      singleControlPlane: Refuse
    wave: first
    workloadCluster:
      name: beside-first-b053826eaa
      uid: 172915fd-8024-4503-a237-80740631e01a
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:30Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-05T18:28:43Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-05T18:28:30Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-a-0
    currentWindow: "2027-01-05T18:28:50Z"
    lastProgressAt: "2027-01-05T18:29:26Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-a-0
      owner: first-a
      startedAt: "2027-01-05T18:29:33Z"
      state: InProgress
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:29:26Z"
      kubelet: v1.33.9
      name: first-cp-2
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:29:21Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:29:16Z"
      kubelet: v1.33.9
      name: first-cp-1
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:29:06Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-05T18:29:01Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-05T18:28:50Z"
      state: Idle
    maxAttempts: 3
    message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0 of
      1 done'
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-05T18:28:44Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-05T18:28:46Z"
        state: Applied
    - grantedAt: "2027-01-05T18:29:28Z"
      kind: MachineDeployment
      name: first-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2027-01-05T18:29:31Z"
        state: Applied
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-05T18:29:26Z"
    since: "2027-01-05T18:29:31Z"
    startedAt: "2027-01-05T18:28:43Z"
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
    creationTimestamp: "2027-01-05T18:31:58Z"
    generation: 1
    name: minor-1-33-kept-kept-rest-approver
    namespace: fleet
    resourceVersion: "4935"
    uid: 132e0337-fcae-4e62-a2b4-b65dad62b1d6
  spec:
    by: approver
    decision: Approved
    planDigest: 73dca13178a980bbac677ffe737a012634a68bba48baf92dee8504468ee2ea45
    reason: reviewed
    reference: CHG0042
    rollout: minor-1-33-kept-a906e
    wave: kept-rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:31:59Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-05T18:28:57Z"
    generation: 1
    name: rejected-rest-approver
    namespace: fleet
    resourceVersion: "3234"
    uid: ee3886f6-ab67-4b07-a931-926ea8851b1a
  spec:
    by: approver
    decision: Approved
    planDigest: 06e60b6464b13cc08c344ea313b705148840fb8d319f09ab55aff813aab08ac9
    reason: reviewed
    reference: CHG0042
    rollout: rejected-2239f
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:58Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-05T18:28:55Z"
    generation: 1
    name: rejected-rest-objector
    namespace: fleet
    resourceVersion: "3212"
    uid: a84e0a16-6793-4db5-8ffb-699d05e98e9a
  spec:
    by: objector
    decision: Rejected
    planDigest: 06e60b6464b13cc08c344ea313b705148840fb8d319f09ab55aff813aab08ac9
    reason: reviewed
    reference: CHG0042
    rollout: rejected-2239f
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:56Z"
      message: no cluster of wave rest starts while this rejection exists
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-05T18:31:59Z"
    generation: 1
    name: soaking-rest-approver
    namespace: fleet
    resourceVersion: "4944"
    uid: 3e31a34f-25da-4bbe-a972-eec3a322605c
  spec:
    by: approver
    decision: Approved
    planDigest: e800755a1eaff47aa0cd5c70c5835e64cf2ea052c43e73e75e85c0c9d88486fb
    reason: reviewed
    reference: CHG0042
    rollout: soaking-6e5bf
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:31:59Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-05T18:28:45Z"
    generation: 1
    name: waves-rest-approver
    namespace: fleet
    resourceVersion: "3097"
    uid: 656f8e30-1c40-47ad-badf-beebdc240968
  spec:
    by: approver
    decision: Approved
    planDigest: cd659990679daf1562f8b9733a7a5c5186cfb5b217aa2523e818178549057a5d
    reason: reviewed
    reference: CHG0042
    rollout: waves-e5364
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:45Z"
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
    creationTimestamp: "2027-01-05T18:30:04Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-4c8b0
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-4c8b0-1
    namespace: fleet
    resourceVersion: "4114"
    uid: a10f7ff8-6aa0-4f04-b5a8-c3f4900f83fe
  spec:
    createdAt: "2027-01-05T18:28:28Z"
    digest: ac5de3985b0b770086b7804f02075999be030ce7aa593df7e58445b770ad07d7
    done: 1
    endedAt: "2027-01-05T18:30:04Z"
    message: 1 of 1 cluster succeeded
    part: 1
    parts: 2
    phase: Succeeded
    plan:
      committedAt: "2027-01-05T18:28:29Z"
      hash: 8b0a4248765d6cbd395546c9fbfd35e1655a620ea2526e6813aa30ba617b830b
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
      name: ended-4c8b0
      uid: f6350d33-dd5d-41ef-b951-337b94616115
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-05T18:28:32Z"
    target: channel=1.33-classic/stable
    version: v1.33.9
    waves:
    - closedAt: "2027-01-05T18:30:04Z"
      completedAt: "2027-01-05T18:30:04Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-05T18:28:38Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:30:04Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-4c8b0
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-4c8b0-2
    namespace: fleet
    resourceVersion: "4111"
    uid: 834629b9-2c86-4151-93cf-73cbc0e76fd7
  spec:
    clusters:
    - attempts: 1
      behindSince: "2027-01-05T18:28:28Z"
      endedAt: "2027-01-05T18:30:02Z"
      from:
      - v1.33.4
      message: the upgrade is complete. Verified with kubelet versions; k8sd's Upgrade
        was not checked (no workload access)
      name: k8sd/shop/ended
      reason: Proven
      result: Succeeded
      start:
        from:
        - v1.33.4
      startedAt: "2027-01-05T18:28:32Z"
      to:
      - v1.33.9
      uid: cb48b34d-a0a9-4641-9085-0522f88e4eab
      wave: rest
      windows: 1
    part: 2
    parts: 2
    rollout:
      name: ended-4c8b0
      uid: f6350d33-dd5d-41ef-b951-337b94616115
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:29:55Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-25e7d
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-cancelled-25e7d-1
    namespace: fleet
    resourceVersion: "3934"
    uid: d385bfcc-22d0-4896-a66c-87219b351d87
  spec:
    actions:
    - at: "2027-01-05T18:29:55Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-cancelled
      reason: wrong image
      reference: CHG0042
      specHash: 60756e5798933352
      uid: 0d5631bb-5d0f-4e1b-b308-68b08ea9c4f9
      verb: Cancel
    createdAt: "2027-01-05T18:28:33Z"
    digest: 730f148dab995cd087ca16c56c78b5e6c1139369e20d3333b7188202e2b0920f
    endedAt: "2027-01-05T18:29:55Z"
    freezes:
    - by: operator
      effect: NoNewMachines
      from: "2027-01-05T18:28:30Z"
      name: waits-frozen
      reason: the policies below wait; see test/released/waits.go
      reference: CHG0042
      scope: clusters provider/shop/idle
    message: 'cancelled by operator: wrong image'
    part: 1
    parts: 2
    phase: Cancelled
    plan:
      committedAt: "2027-01-05T18:29:01Z"
      hash: bc89f6a275bd80b3d81144bc6571c99a0e6f399fc34eb27758b63c18312b4fa8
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
      name: waits-cancelled-25e7d
      uid: 01ab6371-bd49-4de4-8565-42c386ade761
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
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
    creationTimestamp: "2027-01-05T18:29:55Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-25e7d
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-cancelled-25e7d-2
    namespace: fleet
    resourceVersion: "3931"
    uid: 40c1a6db-3572-4433-9250-25e164df2933
  spec:
    clusters:
    - behindSince: "2027-01-05T18:28:28Z"
      from:
      - v1.33.4
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      name: provider/shop/idle
      reason: Frozen
      result: Pending
      uid: 99beb213-422e-419d-b138-5cc869bc8db7
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: waits-cancelled-25e7d
      uid: 01ab6371-bd49-4de4-8565-42c386ade761
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:30:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-finished
      fleet.windlass.dev/rollout: waits-finished-dadb1
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: waits-finished-dadb1-1
    namespace: fleet
    resourceVersion: "4429"
    uid: 50690152-51d7-456e-9c74-287f106b95c9
  spec:
    createdAt: "2027-01-05T18:28:40Z"
    digest: d754c25e983d8b155faefa416212199a91e48c22939c84ec9dbc3a804ef7b15d
    done: 1
    endedAt: "2027-01-05T18:30:31Z"
    message: 1 of 1 cluster succeeded
    part: 1
    parts: 2
    phase: Succeeded
    plan:
      committedAt: "2027-01-05T18:29:13Z"
      hash: 47bb965b718db304fcd393124105b303a81a7496e7e60c6f76499dd84ffda97a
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
      name: waits-finished-dadb1
      uid: 6a9169b5-6676-4f80-822c-450f6045af11
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-05T18:29:39Z"
    target: channel=1.33-classic/stable
    version: v1.33.9
    waves:
    - closedAt: "2027-01-05T18:30:31Z"
      completedAt: "2027-01-05T18:30:31Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-05T18:29:57Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:30:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-finished
      fleet.windlass.dev/rollout: waits-finished-dadb1
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: waits-finished-dadb1-2
    namespace: fleet
    resourceVersion: "4428"
    uid: 21f2ffc4-9e11-41b4-afab-ea5a37c4dc8e
  spec:
    clusters:
    - attempts: 1
      behindSince: "2027-01-05T18:28:38Z"
      endedAt: "2027-01-05T18:30:30Z"
      from:
      - v1.33.4
      message: the upgrade is complete. Verified with kubelet versions; k8sd's Upgrade
        was not checked (no workload access)
      name: k8sd/shop/waits-finished
      reason: Proven
      result: Succeeded
      start:
        from:
        - v1.33.4
      startedAt: "2027-01-05T18:29:40Z"
      to:
      - v1.33.9
      uid: 969ade9b-f476-400e-ba69-dba3f43e8e10
      wave: rest
      windows: 1
    part: 2
    parts: 2
    rollout:
      name: waits-finished-dadb1
      uid: 6a9169b5-6676-4f80-822c-450f6045af11
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:30:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-restarted
      fleet.windlass.dev/rollout: waits-restarted-2d90e
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-restarted-2d90e-1
    namespace: fleet
    resourceVersion: "4420"
    uid: 36d0a0b5-ae52-49f0-abc7-f88d3cf81639
  spec:
    actions:
    - at: "2027-01-05T18:30:30Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-restarted
      reason: wrong image
      reference: CHG0042
      specHash: 53e04d2059e76dd2
      uid: 40097877-ae9b-43a0-9f8a-adc8df26a5c4
      verb: Cancel
    createdAt: "2027-01-05T18:28:39Z"
    digest: eb92704d83d4c690b2fb786761bc738ce5b11442d658f6e01d2c71c736e78254
    endedAt: "2027-01-05T18:30:31Z"
    freezes:
    - by: operator
      effect: NoNewMachines
      from: "2027-01-05T18:28:30Z"
      name: waits-frozen
      reason: the policies below wait; see test/released/waits.go
      reference: CHG0042
      scope: clusters provider/shop/idle
    message: 'cancelled by operator: wrong image'
    part: 1
    parts: 2
    phase: Cancelled
    plan:
      committedAt: "2027-01-05T18:29:12Z"
      hash: bc89f6a275bd80b3d81144bc6571c99a0e6f399fc34eb27758b63c18312b4fa8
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
      name: waits-restarted-2d90e
      uid: 2623f011-385f-4800-86ac-5a5e03d84e1b
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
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
    creationTimestamp: "2027-01-05T18:30:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-restarted
      fleet.windlass.dev/rollout: waits-restarted-2d90e
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-restarted-2d90e-2
    namespace: fleet
    resourceVersion: "4415"
    uid: 198d9aac-5d97-4f1a-a079-1650fb9dce53
  spec:
    clusters:
    - behindSince: "2027-01-05T18:28:28Z"
      from:
      - v1.33.4
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      name: provider/shop/idle
      reason: Frozen
      result: Pending
      uid: 99beb213-422e-419d-b138-5cc869bc8db7
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: waits-restarted-2d90e
      uid: 2623f011-385f-4800-86ac-5a5e03d84e1b
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-05T18:28:28Z"
    generation: 1
    name: images
    namespace: fleet
    resourceVersion: "2810"
    uid: cceb9b19-c2c8-4430-868e-650487f70af8
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:28Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-05T18:28:28Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-05T18:28:28Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-05T18:28:39Z"
    generation: 1
    name: rolled-back
    namespace: fleet
    resourceVersion: "3016"
    uid: 6a50d429-8706-4d77-887b-c299480f343b
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:39Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-05T18:28:39Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-05T18:28:39Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-05T18:28:38Z"
    generation: 1
    name: soaking
    namespace: fleet
    resourceVersion: "2986"
    uid: 5a34a820-4071-4ba0-a2e6-aa01338ea43f
  spec:
    versions:
    - version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:38Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-05T18:28:38Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-05T18:28:36Z"
    generation: 1
    name: two-minors
    namespace: fleet
    resourceVersion: "2953"
    uid: 22afb017-14d5-4166-bcd1-8a8d16aae7b6
  spec:
    versions:
    - version: v1.32.3
    - version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:36Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-05T18:28:36Z"
      version: v1.33.9
    - firstSeen: "2027-01-05T18:28:36Z"
      version: v1.32.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-05T18:28:32Z"
    generation: 2
    name: waits-blocked
    namespace: fleet
    resourceVersion: "3957"
    uid: 5a6fd7b4-d981-47b5-9990-1337f4454df5
  spec:
    versions:
    - blocked: true
      values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    blocks:
    - from: "2027-01-05T18:29:57Z"
      version: v1.33.7
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:32Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-05T18:28:32Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-05T18:28:32Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-05T18:28:39Z"
    generation: 1
    name: waits-broken
    namespace: fleet
    resourceVersion: "3023"
    uid: f5cd0044-c944-441a-bd0b-f6b0d756d5de
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:39Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-05T18:28:39Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-05T18:28:39Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-05T18:28:31Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "2881"
    uid: a96ef929-5ef8-4d71-95c7-7240677977cf
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:32Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-05T18:28:32Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-05T18:28:32Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-05T18:28:33Z"
    generation: 2
    name: waits-continued
    namespace: fleet
    resourceVersion: "4098"
    uid: 32d640f0-c32a-4cf8-8ce0-1ff549c2df65
  spec:
    versions:
    - version: v1.33.9
    - version: v1.33.10
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:33Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-05T18:30:03Z"
      version: v1.33.10
    - firstSeen: "2027-01-05T18:28:33Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-05T18:28:35Z"
    generation: 1
    name: waits-expedited
    namespace: fleet
    resourceVersion: "2944"
    uid: b7fdc7ad-deea-41ce-80c3-1b7426404efa
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:35Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-05T18:28:35Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-05T18:28:35Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-05T18:28:38Z"
    generation: 1
    name: waits-failed
    namespace: fleet
    resourceVersion: "2992"
    uid: f464d2e6-c1fb-4397-9f24-daa11803d116
  spec:
    versions:
    - version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:38Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-05T18:28:38Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-05T18:28:34Z"
    generation: 1
    name: waits-incident
    namespace: fleet
    resourceVersion: "2919"
    uid: 186bee56-c80b-4f42-9dc2-23787f590af1
  spec:
    versions:
    - version: v1.34.3
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:34Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-05T18:28:34Z"
      version: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-05T18:28:32Z"
    generation: 2
    name: waits-moved
    namespace: fleet
    resourceVersion: "4085"
    uid: 42b55411-9770-471a-866d-a86a35cf88bb
  spec:
    versions:
    - version: v1.33.9
    - version: v1.33.10
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:32Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-05T18:30:03Z"
      version: v1.33.10
    - firstSeen: "2027-01-05T18:28:32Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-05T18:28:37Z"
    generation: 1
    name: waits-restarted
    namespace: fleet
    resourceVersion: "2973"
    uid: c961397e-7caa-43f4-ab6d-598d2b9a431e
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:38Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-05T18:28:38Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-05T18:28:38Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-05T18:28:31Z"
    generation: 1
    name: waits-without-value
    namespace: fleet
    resourceVersion: "2861"
    uid: 1ebd81fe-0e38-474b-9cd8-31257a5c1475
  spec:
    versions:
    - version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T18:28:31Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-05T18:28:31Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterRepository
  metadata:
    creationTimestamp: "2027-01-05T18:28:28Z"
    generation: 1
    name: clusters
    namespace: fleet
    resourceVersion: "2955"
    uid: 84f721d0-baba-4967-9bb9-bbb6c1f2107a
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
    - lastTransitionTime: "2027-01-05T18:28:36Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterRepository
  metadata:
    creationTimestamp: "2027-01-05T18:28:28Z"
    generation: 1
    name: reviewed
    namespace: fleet
    resourceVersion: "2821"
    uid: 0d1f0278-1486-411f-9640-2dfa1b8ad347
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
    - lastTransitionTime: "2027-01-05T18:28:29Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Freeze
  metadata:
    creationTimestamp: "2027-01-05T18:28:30Z"
    generation: 1
    name: waits-frozen
    namespace: fleet
    resourceVersion: "3759"
    uid: 73c390de-2fe7-4960-8642-2dbc6dcf3f01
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
    - lastTransitionTime: "2027-01-05T18:28:30Z"
      message: 'no machine starts until further notice: the policies below wait; see
        test/released/waits.go (operator)'
      observedGeneration: 1
      reason: InForce
      status: "True"
      type: Active
    - lastTransitionTime: "2027-01-05T18:29:41Z"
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
    creationTimestamp: "2027-01-05T18:30:26Z"
    generation: 1
    name: expedite-waits-expedited-hvkxt
    namespace: fleet
    resourceVersion: "4362"
    uid: d596ef97-effe-4697-9941-481c8b58e435
  spec:
    by: windlass-test
    policy: waits-expedited
    reason: CVE-2027-1234
    releases:
    - v1.33.7@image=926fe623f58a626d5932f9bb756067
    soak: 30m0s
    until: "2027-01-07T18:30:25Z"
    verb: Expedite
  status:
    at: "2027-01-05T18:30:26Z"
    message: policy waits-expedited expedites v1.33.7 until 2027-01-07T18:30:25Z
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-05T18:30:32Z"
    generation: 1
    name: restart-waits-restarted-2d90e-sw9th
    namespace: fleet
    resourceVersion: "4439"
    uid: eebbcb4b-3638-45a7-a4af-94fb208757e9
  spec:
    by: windlass-test
    reason: the image is right after all
    rollout: waits-restarted-2d90e
    verb: Restart
  status:
    at: "2027-01-05T18:30:32Z"
    message: Rollout waits-restarted-7a0fb of the same target is being planned
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-05T18:32:32Z"
    generation: 1
    name: rollback-rolled-back-5d659-klfm5
    namespace: fleet
    resourceVersion: "5252"
    uid: 3f124695-9324-4c44-9af1-f347a58dd342
  spec:
    by: windlass-test
    clusters:
    - provider/shop/rolled-back
    reason: the image fails its check
    rollout: rolled-back-5d659
    verb: Rollback
  status:
    at: "2027-01-05T18:32:32Z"
    message: rollout rolled-back-23a7e returns provider/shop/rolled-back to image-june
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-05T18:29:54Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "3944"
    uid: 0d5631bb-5d0f-4e1b-b308-68b08ea9c4f9
  spec:
    by: operator
    reason: wrong image
    reference: CHG0042
    rollout: waits-cancelled-25e7d
    verb: Cancel
  status:
    at: "2027-01-05T18:29:55Z"
    message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-05T18:30:30Z"
    generation: 1
    name: waits-restarted
    namespace: fleet
    resourceVersion: "4424"
    uid: 40097877-ae9b-43a0-9f8a-adc8df26a5c4
  spec:
    by: operator
    reason: wrong image
    reference: CHG0042
    rollout: waits-restarted-2d90e
    verb: Cancel
  status:
    at: "2027-01-05T18:30:30Z"
    message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Check
  metadata:
    creationTimestamp: "2027-01-05T18:28:39Z"
    generation: 1
    name: rolled-back
    namespace: fleet
    resourceVersion: "3019"
    uid: c79eb187-947b-47b2-86eb-550fa143121a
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
    - lastTransitionTime: "2027-01-05T18:28:39Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Ready
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Check
  metadata:
    creationTimestamp: "2027-01-05T18:28:39Z"
    generation: 1
    name: waits-broken
    namespace: fleet
    resourceVersion: "3025"
    uid: 1f83ad07-fa0a-49dc-98b7-a467f4db58b9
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
    - lastTransitionTime: "2027-01-05T18:28:40Z"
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
    creationTimestamp: "2027-01-05T18:29:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: rolled-back-5d659
    name: rolled-back-5d659-63a3d0655e-8708bb95c4
    namespace: fleet
    resourceVersion: "3770"
    uid: a5493ed6-9560-4fc8-bbcf-2ee6a3525b1a
  spec:
    at: BeforeCluster
    check: rolled-back
    cluster:
      name: rolled-back
      namespace: shop
      uid: 04e425ea-7d2f-4707-87ae-a2f0fa511b97
    clusterUpgrade: rolled-back-5d659-63a3d0655e
    from:
    - v1.33.4
    rollout:
      name: rolled-back-5d659
      uid: 4fe9141a-46dd-452e-a71d-25c833095214
    to: v1.33.4
    wave: canaries
    workloadCluster: provider-rolled-back-63a3d0655e
  status:
    done: true
    message: the expression holds for 1 object
    observedAt: "2027-01-05T18:29:41Z"
    result: Passed
    since: "2027-01-05T18:29:41Z"
    startedAt: "2027-01-05T18:29:41Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:32:16Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: rolled-back-5d659
    name: rolled-back-5d659-63a3d0655e-9edd90d8ae
    namespace: fleet
    resourceVersion: "5160"
    uid: 476617d9-c48f-4cb8-a9e8-78773b47922f
  spec:
    at: AfterCluster
    check: rolled-back
    cluster:
      name: rolled-back
      namespace: shop
      uid: 04e425ea-7d2f-4707-87ae-a2f0fa511b97
    clusterUpgrade: rolled-back-5d659-63a3d0655e
    from:
    - v1.33.4
    rollout:
      name: rolled-back-5d659
      uid: 4fe9141a-46dd-452e-a71d-25c833095214
    to: v1.33.4
    wave: canaries
    workloadCluster: provider-rolled-back-63a3d0655e
  status:
    done: true
    findings:
    - object: Cluster shop/rolled-back
      problem: does not satisfy the expression
    message: Cluster shop/rolled-back does not satisfy the expression
    observedAt: "2027-01-05T18:32:22Z"
    overdue: true
    result: Failed
    since: "2027-01-05T18:32:16Z"
    startedAt: "2027-01-05T18:32:16Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:29:56Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waits-broken-23ffc
    name: waits-broken-23ffc-811fb19537-6a9d0c04de
    namespace: fleet
    resourceVersion: "3951"
    uid: c49ed69d-bc61-47f7-8c96-b102628e2977
  spec:
    at: BeforeCluster
    check: waits-broken
    cluster:
      name: waits-broken
      namespace: shop
      uid: 350eaf41-2ef0-43c9-b282-209f651ee253
    clusterUpgrade: waits-broken-23ffc-811fb19537
    from:
    - v1.33.4
    rollout:
      name: waits-broken-23ffc
      uid: 14e8f8d1-e78e-4fd7-b852-84b51fce8929
    to: v1.33.4
    wave: canaries
    workloadCluster: provider-waits-broken-811fb19537
  status:
    done: true
    message: the expression holds for 1 object
    observedAt: "2027-01-05T18:29:56Z"
    result: Passed
    since: "2027-01-05T18:29:56Z"
    startedAt: "2027-01-05T18:29:56Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: CheckRun
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-05T18:31:47Z"
    generation: 1
    labels:
      fleet.windlass.dev/rollout: waits-broken-23ffc
    name: waits-broken-23ffc-811fb19537-848b530811
    namespace: fleet
    resourceVersion: "4854"
    uid: 5be377e5-7b36-40f6-b140-2c84861695a1
  spec:
    at: AfterCluster
    check: waits-broken
    cluster:
      name: waits-broken
      namespace: shop
      uid: 350eaf41-2ef0-43c9-b282-209f651ee253
    clusterUpgrade: waits-broken-23ffc-811fb19537
    from:
    - v1.33.4
    rollout:
      name: waits-broken-23ffc
      uid: 14e8f8d1-e78e-4fd7-b852-84b51fce8929
    to: v1.33.4
    wave: canaries
    workloadCluster: provider-waits-broken-811fb19537
  status:
    done: true
    findings:
    - object: Cluster shop/waits-broken
      problem: does not satisfy the expression
    message: Cluster shop/waits-broken does not satisfy the expression
    observedAt: "2027-01-05T18:31:53Z"
    overdue: true
    result: Failed
    since: "2027-01-05T18:31:47Z"
    startedAt: "2027-01-05T18:31:47Z"
members:
  agent:
    clusterID: 171e37c1-743b-4772-a0ba-1c4298d45b1e
    locks:
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/3139b285-43de-4335-ae2b-1cd6c82e9833
        creationTimestamp: "2027-01-05T18:28:54Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: b7ace3cd-e6cc-4747-bb35-f24f5004da46
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-e5364","uid":"4824e9eb-ebd9-4b62-ad12-d5d3eeed33a6","cluster":"b7ace3cd-e6cc-4747-bb35-f24f5004da46","since":"2027-01-05T18:28:43Z"}'
          windlass.dev/start-before: "2027-01-05T19:28:43Z"
        name: first
        namespace: shop
        uid: b7ace3cd-e6cc-4747-bb35-f24f5004da46
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/4824e9eb-ebd9-4b62-ad12-d5d3eeed33a6
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
        name: first-cp
        namespace: shop
        uid: 830b6645-9a3b-4bc5-9e8e-f5f3046d714f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: d1ed7573-db90-4837-8c86-bd61a2048bde
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 8ec6990a-d0a2-4e12-bb63-77c4f6b92fec
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: 377e6331-15d0-4e23-919e-089c4d7afc57
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-05T18:28:55.594782648Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/4824e9eb-ebd9-4b62-ad12-d5d3eeed33a6
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 3139b285-43de-4335-ae2b-1cd6c82e9833
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 98c1dad9-0106-4445-9bcd-4b0a1f7857fa
  beside:
    clusterID: 12ee2996-467e-46db-a4ea-aca81c678afc
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-e5364","uid":"17915559-26ae-46d0-80a1-0e658f910c7a","cluster":"fdbc01fd-8841-4e48-8413-a59d974d3958","since":"2027-01-05T18:28:43Z"}'
          windlass.dev/start-before: "2027-01-05T19:28:44Z"
        name: first
        namespace: shop
        uid: fdbc01fd-8841-4e48-8413-a59d974d3958
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: rejected
        namespace: shop
        uid: 2e6175d4-0426-44bb-a2a8-e983b4cf1cf9
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/17915559-26ae-46d0-80a1-0e658f910c7a
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 11938782-51f9-4956-8c90-869d65906bce
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: rejected-cp
        namespace: shop
        uid: dd866fa1-264e-4c68-aada-b849173ed500
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/17915559-26ae-46d0-80a1-0e658f910c7a
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-a
        namespace: shop
        uid: 401f22ca-0794-45b2-a1fa-bc62c5051bcf
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: rejected-a
        namespace: shop
        uid: 7e14fa01-3266-4b23-bdc3-0a6857c92f3c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-05T18:29:33.296095133Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/17915559-26ae-46d0-80a1-0e658f910c7a
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-a-0
        namespace: shop
        uid: 9c28f180-7269-4b63-8bee-e59d0e678527
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: db715b4b-6ec4-4615-a624-80c00b8395d6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-1
        namespace: shop
        uid: aebddf89-9412-4d72-9938-f56f1f0c86b5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-2
        namespace: shop
        uid: b6d9463a-2312-483f-97b9-a167d98fa462
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-a-0
        namespace: shop
        uid: 475e77e2-cc5c-4949-b25d-716b4b6487c1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-0
        namespace: shop
        uid: 2875d96b-1f39-4ea1-9554-866b80d0c5ea
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-1
        namespace: shop
        uid: 9194e791-25cc-4a3a-a4a1-f3df88ba6f70
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-2
        namespace: shop
        uid: 1eff2cec-2fa4-467f-ae15-fbcfd89baa9f
  k8sd:
    clusterID: ce6d9e97-4c77-40f0-90d4-5303af99eaa4
    locks:
    - data:
        lock-information: '{"machineName":"canceled-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: canceled-cp-1/4fae4215-2768-49b1-b4ec-f3f4698d91a8
        creationTimestamp: "2027-01-05T18:29:17Z"
        labels:
          cluster.x-k8s.io/cluster-name: canceled
        name: canceled-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: canceled
          uid: e44dd857-28e6-4399-bdd6-1de7725c5549
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/b3410ee0-0779-4d38-93e9-cf0b75e4b1ce
        creationTimestamp: "2027-01-05T18:29:08Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 8385ec03-0f36-464d-a9bf-076eb6991d26
    - data:
        lock-information: '{"machineName":"kept-canary-cp-2","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: kept-canary-cp-2/58e9928b-a632-4bf7-b075-70c7387a6e6c
        creationTimestamp: "2027-01-05T18:32:30Z"
        labels:
          cluster.x-k8s.io/cluster-name: kept-canary
        name: kept-canary-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: kept-canary
          uid: 2e1ea0ba-4209-436f-a152-ee7231edf738
    - data:
        lock-information: '{"machineName":"stopped-cp-2","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: stopped-cp-2/683012b5-a5a5-43f9-8f14-a6bdee5b07e9
        creationTimestamp: "2027-01-05T18:32:34Z"
        labels:
          cluster.x-k8s.io/cluster-name: stopped
        name: stopped-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: stopped
          uid: e24cab3e-088f-4ffe-b9ef-8aeb3f752b12
    - data:
        lock-information: '{"machineName":"waits-continued-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: waits-continued-cp-1/325dc8f2-0b64-4351-a7f6-a25f7a58aff0
        creationTimestamp: "2027-01-05T18:29:54Z"
        labels:
          cluster.x-k8s.io/cluster-name: waits-continued
        name: waits-continued-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: waits-continued
          uid: 0e10d4dc-9717-474f-8f7a-cc29a45ba6ac
    - data:
        lock-information: '{"machineName":"waits-moved-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: waits-moved-cp-1/fb0c430f-c1b7-45f7-9637-ce74c32815b4
        creationTimestamp: "2027-01-05T18:29:54Z"
        labels:
          cluster.x-k8s.io/cluster-name: waits-moved
        name: waits-moved-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: waits-moved
          uid: 8aa10c5a-7650-45b2-b8da-b2b923a3a8ec
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/canceled-13df6","uid":"2bd87c41-93fd-424f-b575-1eb94a6d8525","cluster":"e44dd857-28e6-4399-bdd6-1de7725c5549","since":"2027-01-05T18:28:50Z"}'
          windlass.dev/start-before: "2027-01-05T19:28:52Z"
        name: canceled
        namespace: shop
        uid: e44dd857-28e6-4399-bdd6-1de7725c5549
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: ended
        namespace: shop
        uid: cb48b34d-a0a9-4641-9085-0522f88e4eab
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-e5364","uid":"b0e9c6d8-a35f-4b6c-8055-31b8d58f1a66","cluster":"8385ec03-0f36-464d-a9bf-076eb6991d26","since":"2027-01-05T18:28:43Z"}'
          windlass.dev/start-before: "2027-01-05T19:28:44Z"
        name: first
        namespace: shop
        uid: 8385ec03-0f36-464d-a9bf-076eb6991d26
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/minor-1-33-kept-a906e","uid":"7cbfbc9d-856d-4ee8-81dd-8f087ddc505e","cluster":"2e1ea0ba-4209-436f-a152-ee7231edf738","since":"2027-01-05T18:31:58Z"}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/kept-canary","version":"v1.33.9","policy":"minor-1-33-kept","since":"2027-01-05T18:31:58Z"}'
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-05T18:31:58Z","expected":"Tue
            2027-01-05 (UTC)","policy":"fleet/minor-1-33-kept","hub":"eu"}'
          windlass.dev/start-before: "2027-01-05T19:31:58Z"
        name: kept-canary
        namespace: shop
        uid: 2e1ea0ba-4209-436f-a152-ee7231edf738
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-05T18:32:01Z","expected":"Wed
            2027-01-06 (UTC)","policy":"fleet/minor-1-33-kept","hub":"eu"}'
        name: kept-rest
        namespace: shop
        uid: 16df6557-155e-4b47-a2b9-65c1f87d90e3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: latecomer
        namespace: shop
        uid: 3f9df391-3020-47dd-ac0b-132d71607b58
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: soaking-canary
        namespace: shop
        uid: 94882f89-f484-440e-aade-e983e85e5daa
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: soaking-rest
        namespace: shop
        uid: dffec5e2-a2ec-44db-9736-78694803870d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/minor-1-33-stopped-8ab75","uid":"80b774ee-2a63-4bd0-a3b5-98746086c71b","cluster":"e24cab3e-088f-4ffe-b9ef-8aeb3f752b12","since":"2027-01-05T18:31:59Z"}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/stopped","version":"v1.33.9","policy":"minor-1-33-stopped","since":"2027-01-05T18:31:59Z"}'
          windlass.dev/start-before: "2027-01-05T19:31:59Z"
        name: stopped
        namespace: shop
        uid: e24cab3e-088f-4ffe-b9ef-8aeb3f752b12
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waits-continued-9d5c3","uid":"7a2b4bf6-718f-4d9e-9964-00fd3460b604","cluster":"0e10d4dc-9717-474f-8f7a-cc29a45ba6ac","since":"2027-01-05T18:29:24Z"}'
          windlass.dev/start-before: "2027-01-05T19:29:25Z"
        name: waits-continued
        namespace: shop
        uid: 0e10d4dc-9717-474f-8f7a-cc29a45ba6ac
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-failed
        namespace: shop
        uid: 7db0cdff-8147-4383-86c0-92ab60af9b3b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-finished
        namespace: shop
        uid: 969ade9b-f476-400e-ba69-dba3f43e8e10
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waits-moved-fad44","uid":"c4ccf531-5367-435f-997d-57efbbe6581e","cluster":"8aa10c5a-7650-45b2-b8da-b2b923a3a8ec","since":"2027-01-05T18:29:24Z"}'
          windlass.dev/start-before: "2027-01-05T18:30:03Z"
        name: waits-moved
        namespace: shop
        uid: 8aa10c5a-7650-45b2-b8da-b2b923a3a8ec
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/2bd87c41-93fd-424f-b575-1eb94a6d8525
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: canceled-cp
        namespace: shop
        uid: 899f45c7-0403-4349-b122-dbb366a0d47f
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp
        namespace: shop
        uid: 7d057e33-49a8-4203-85cd-d778c312321d
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/b0e9c6d8-a35f-4b6c-8055-31b8d58f1a66
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 86a99140-42b6-4bc3-9781-a0abfd9b19cd
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/7cbfbc9d-856d-4ee8-81dd-8f087ddc505e
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"drain":{"timeout":"10m0s"},"hub":"eu"}'
        name: kept-canary-cp
        namespace: shop
        uid: 4648fc6a-3267-4d8e-bb5b-f5196ec13777
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: kept-rest-cp
        namespace: shop
        uid: 62a8f135-7ed6-4098-8ba7-ca7f03ff5b24
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: latecomer-cp
        namespace: shop
        uid: 7c98d0f3-7060-466b-9a1c-c01fc0299d26
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: soaking-canary-cp
        namespace: shop
        uid: 2ccf66ac-30b5-4cd4-9476-82f1b9e34c0f
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: soaking-rest-cp
        namespace: shop
        uid: 8344e79e-f147-4ecb-86e2-591ad4cece36
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/80b774ee-2a63-4bd0-a3b5-98746086c71b
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"drain":{"timeout":"10m0s"},"hub":"eu"}'
        name: stopped-cp
        namespace: shop
        uid: a3ad2e3d-5986-4d38-b4f2-e77dcd2bdee6
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/7a2b4bf6-718f-4d9e-9964-00fd3460b604
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: waits-continued-cp
        namespace: shop
        uid: e92d342a-f0ad-4ad7-a620-bb8d32c7bccd
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-failed-cp
        namespace: shop
        uid: 93189b93-5cf9-47fd-9d94-59b15335ea6b
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: waits-finished-cp
        namespace: shop
        uid: bd6a9565-dec2-44e9-9543-fa226dd647c2
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/c4ccf531-5367-435f-997d-57efbbe6581e
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: waits-moved-cp
        namespace: shop
        uid: 4d98eb6c-8033-487b-8510-4cf935989e13
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: canceled-a
        namespace: shop
        uid: 9de8d641-5508-4059-8071-1e4186c101db
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-a
        namespace: shop
        uid: 0daebc3f-7421-4f52-967c-4c0f7e64c407
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 073e5797-1ac8-4431-998c-561d01d8e105
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: kept-canary-a
        namespace: shop
        uid: 08a6ce1c-ff7d-457c-bc20-f5c915425920
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: kept-rest-a
        namespace: shop
        uid: ffe37585-d7ff-4c9b-a2e7-41a1164e38d9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: latecomer-a
        namespace: shop
        uid: ca865d43-c715-43cb-afe3-12c302363ddf
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: soaking-canary-a
        namespace: shop
        uid: 73f9a5e5-abd0-4dc1-80fb-824d6a5ff055
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: soaking-rest-a
        namespace: shop
        uid: 6f8a3be3-dd1d-4e23-9fa7-1882cc734bbe
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: stopped-a
        namespace: shop
        uid: bf48bdb2-838a-4487-9840-57fc95588c50
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-continued-a
        namespace: shop
        uid: 32ba833d-3e36-4c43-ad90-7e844bb525fb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-failed-a
        namespace: shop
        uid: 9bab2583-8e2a-4fab-b425-1301c6be4465
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: waits-finished-a
        namespace: shop
        uid: 30bae8c6-0026-4872-b973-d90e312500c5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-moved-a
        namespace: shop
        uid: 8c72c089-51ed-422e-949f-7443344f2653
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-a-0
        namespace: shop
        uid: 57508258-6efb-4d62-b88b-d88447a85d0d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: canceled-cp-0
        namespace: shop
        uid: acd56209-23a3-45a5-a3b3-02f41172e91d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-05T18:29:23.090970926Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/2bd87c41-93fd-424f-b575-1eb94a6d8525
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: canceled-cp-1
        namespace: shop
        uid: 4fae4215-2768-49b1-b4ec-f3f4698d91a8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-cp-2
        namespace: shop
        uid: e20ec024-a211-43d3-81d0-8e7892ceca9b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-a-0
        namespace: shop
        uid: f4c6ccf3-57ad-494f-a032-edab65032c91
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-0
        namespace: shop
        uid: 44779ca3-5f2f-4dac-9067-0455f9c79b26
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-1
        namespace: shop
        uid: 6edb5857-af40-4725-98fe-bb6ad025a76c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-2
        namespace: shop
        uid: 9dab4993-1d97-4480-a7fa-58bc302fecce
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 5f93791e-ed44-4cfb-8da7-f50e4981f19a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: 9cdf73f1-4df1-4cd3-8114-f81d488f5deb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-05T18:29:12.192465437Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/b0e9c6d8-a35f-4b6c-8055-31b8d58f1a66
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: b3410ee0-0779-4d38-93e9-cf0b75e4b1ce
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: e4cd33d0-38b1-45e9-b15f-5c3557aef80c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-canary-a-0
        namespace: shop
        uid: 6a0e0395-6325-4721-98ee-6b7e80dcf9c6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: kept-canary-cp-0
        namespace: shop
        uid: 4525a343-ef40-4140-a98e-22921023177b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: kept-canary-cp-1
        namespace: shop
        uid: dd6b881c-fd92-4f4c-9006-4271fb947664
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.32.3","sentAt":"2027-01-05T18:32:36.594410047Z"}'
          windlass.dev/drain: '{"node":"kept-canary-cp-2.shop.k8sd","by":"58e9928b-a632-4bf7-b075-70c7387a6e6c","target":"channel=1.33-classic/stable"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/7cbfbc9d-856d-4ee8-81dd-8f087ddc505e
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"drain":{"timeout":"10m0s"},"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: kept-canary-cp-2
        namespace: shop
        uid: 58e9928b-a632-4bf7-b075-70c7387a6e6c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-rest-a-0
        namespace: shop
        uid: 0a64b475-7909-4bca-a318-16243fd49b64
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-rest-cp-0
        namespace: shop
        uid: a3826313-d2ce-4da8-89e4-0462bf8d074d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-rest-cp-1
        namespace: shop
        uid: cf095d0b-d40c-42b5-9c7d-bd31d181922d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-rest-cp-2
        namespace: shop
        uid: 9ee267c8-85b1-4592-bc86-4f50771cd8a8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: latecomer-a-0
        namespace: shop
        uid: af13db50-efb2-4f26-a18a-766c27668972
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: latecomer-cp-0
        namespace: shop
        uid: a959b10c-a07b-472c-bafa-d53327a3c305
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: latecomer-cp-1
        namespace: shop
        uid: 639faacd-0c02-43ea-a51a-8c3aceb09251
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: latecomer-cp-2
        namespace: shop
        uid: 1119921f-0a13-4ca2-9247-a2f4d8d44240
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: soaking-canary-a-0
        namespace: shop
        uid: 91a792c7-6df8-4338-92db-a828a95dd9d1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: soaking-canary-cp-0
        namespace: shop
        uid: 15088fc5-9a9a-43b3-a4eb-b351c0c77490
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: soaking-canary-cp-1
        namespace: shop
        uid: eac2bfc1-7b93-4caa-9d95-2b38db6e5356
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: soaking-canary-cp-2
        namespace: shop
        uid: 34480b88-c82b-47cd-b525-d58d2d485dd1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: soaking-rest-a-0
        namespace: shop
        uid: 123dfaac-0155-4766-888a-33f618130f83
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: soaking-rest-cp-0
        namespace: shop
        uid: d02a323c-f181-493d-b9d3-0a07a23564f9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: soaking-rest-cp-1
        namespace: shop
        uid: e26ec5ff-453d-49a3-9aab-94ca78e4a755
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: soaking-rest-cp-2
        namespace: shop
        uid: 81775af8-97a4-4017-89a3-85c2d0c46109
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: stopped-a-0
        namespace: shop
        uid: c983b56a-b3e1-4b1f-802f-a4a96c059c15
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: stopped-cp-0
        namespace: shop
        uid: 6b922930-9cc9-4dbc-8130-06ad9fcba409
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: stopped-cp-1
        namespace: shop
        uid: af525f94-3579-46ea-bccf-f9121c281dea
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.32.3","sentAt":"2027-01-05T18:32:39.48292814Z"}'
          windlass.dev/drain: '{"node":"stopped-cp-2.shop.k8sd","by":"683012b5-a5a5-43f9-8f14-a6bdee5b07e9","target":"channel=1.33-classic/stable"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/80b774ee-2a63-4bd0-a3b5-98746086c71b
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"drain":{"timeout":"10m0s"},"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: stopped-cp-2
        namespace: shop
        uid: 683012b5-a5a5-43f9-8f14-a6bdee5b07e9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-continued-a-0
        namespace: shop
        uid: 17229835-368f-4047-850a-211f9dd31d76
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-continued-cp-0
        namespace: shop
        uid: ba04f1f0-c832-4d47-9fb7-e2f76018c4fb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-05T18:29:57.577832076Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/7a2b4bf6-718f-4d9e-9964-00fd3460b604
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: waits-continued-cp-1
        namespace: shop
        uid: 325dc8f2-0b64-4351-a7f6-a25f7a58aff0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-continued-cp-2
        namespace: shop
        uid: 1cdaf066-d7f2-4461-aca0-8decfd61f7ee
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-failed-a-0
        namespace: shop
        uid: 21fe068f-424a-49d7-bda2-766adcf9c419
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-failed-cp-0
        namespace: shop
        uid: ab130f1a-01f5-4046-b7c7-f7595fb667c6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-failed-cp-1
        namespace: shop
        uid: 318a5f8d-2997-4ebe-b732-e74a84f732bb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-failed-cp-2
        namespace: shop
        uid: 78db44c4-cb08-4f4d-a1d7-f771a2e64745
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-finished-a-0
        namespace: shop
        uid: a035a3c8-c53a-418d-9924-51ca902acb47
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-finished-cp-0
        namespace: shop
        uid: a39e5bf8-e492-4271-97d6-8c8d655a0e37
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-finished-cp-1
        namespace: shop
        uid: 6a317bba-29ca-4dbb-ad42-9c8046505ee6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-finished-cp-2
        namespace: shop
        uid: 2f594c63-3fc2-498a-b76c-96192f503bdc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-moved-a-0
        namespace: shop
        uid: e58dec4f-ebcb-4e38-be91-09ad359c8d87
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-moved-cp-0
        namespace: shop
        uid: 8dc5fc4b-e9c4-4041-9a13-ef761f21bf99
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-05T18:29:57.590988299Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/c4ccf531-5367-435f-997d-57efbbe6581e
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: waits-moved-cp-1
        namespace: shop
        uid: fb0c430f-c1b7-45f7-9637-ce74c32815b4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-moved-cp-2
        namespace: shop
        uid: ef085d39-81f6-49f2-bd1a-d60ab0fc5f9f
  provider:
    clusterID: 9415e788-8df9-4d19-8d4b-5cf02c2fd28f
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: approved
        namespace: shop
        uid: a57fdfb6-1f52-49c6-9501-369d92b3f18a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/committed-c4276","uid":"0cd3381e-e99a-4428-8ca7-27ad635be515","cluster":"581899a9-78cb-4f04-b7c2-8d98d7f494a2","since":"2027-01-05T18:29:24Z"}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/committed","version":"v1.34.3","policy":"committed","since":"2027-01-05T18:29:24Z"}'
          windlass.dev/pending-commit: '{"version":"v1.34.3","markers":"0e456e1cacd7636dd58ca9e4a1b25adf"}'
          windlass.dev/replacing: eu/0cd3381e-e99a-4428-8ca7-27ad635be515
        name: committed
        namespace: shop
        uid: 581899a9-78cb-4f04-b7c2-8d98d7f494a2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-e5364","uid":"5e9326e6-191f-4192-8beb-ad6c9a736dbd","cluster":"e54673a7-ece9-4523-8de1-78974a78b014","since":"2027-01-05T18:28:45Z"}'
          windlass.dev/start-before: "2027-01-05T19:28:46Z"
        name: first
        namespace: shop
        uid: e54673a7-ece9-4523-8de1-78974a78b014
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: idle
        namespace: shop
        uid: 99beb213-422e-419d-b138-5cc869bc8db7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/imaged-2f331","uid":"59400077-35fe-4412-a297-0f4a34f6ba31","cluster":"463e0513-c43e-4da2-8b6f-ea733ca2efad","since":"2027-01-05T18:29:13Z"}'
          windlass.dev/previous-variables: '{"CK8sControlPlane/imaged-cp":{"values":{"image":"image-june"},"template":"imaged-cp-image-june","newest":"2026-01-01T00:00:00Z","machines":["imaged-cp-0","imaged-cp-1","imaged-cp-2"],"upToDate":"2026-01-01T00:00:00Z","config":"","found":{"image":"previous"},"foundIn":"967778ed"},"MachineDeployment/imaged-a":{"values":{"image":"image-june"},"template":"imaged-a-image-june","bootstrap":"imaged-a","newest":"2026-01-01T00:00:00Z","machines":["imaged-a-0"],"upToDate":"2027-01-05T18:27:18Z","found":{"image":"previous"},"foundIn":"a961666a"}}'
          windlass.dev/replacing: eu/59400077-35fe-4412-a297-0f4a34f6ba31
        name: imaged
        namespace: shop
        uid: 463e0513-c43e-4da2-8b6f-ea733ca2efad
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/proposed-107e4","uid":"453697ad-46bd-4c9e-9127-4962f2520269","cluster":"1d660a3e-aa13-42d1-82ec-123cf42f28dc","since":"2027-01-05T18:29:28Z"}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/proposed","version":"v1.34.3","policy":"proposed","since":"2027-01-05T18:29:28Z"}'
          windlass.dev/replacing: eu/453697ad-46bd-4c9e-9127-4962f2520269
        name: proposed
        namespace: shop
        uid: 1d660a3e-aa13-42d1-82ec-123cf42f28dc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: queued
        namespace: shop
        uid: 8455f5d8-838d-44a3-80c7-010c0daeed87
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/replaced-0d116","uid":"931b87fd-7e2d-463c-a6cf-851d40d4b61c","cluster":"89aa7314-700e-4076-85eb-cf177074dbb0","since":"2027-01-05T18:29:45Z"}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/replaced","version":"v1.34.3","policy":"replaced","since":"2027-01-05T18:29:45Z"}'
        name: replaced
        namespace: shop
        uid: 89aa7314-700e-4076-85eb-cf177074dbb0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/rolled-back-23a7e","uid":"4263fb3c-f33e-4709-8dc0-29acc33c8d1b","cluster":"04e425ea-7d2f-4707-87ae-a2f0fa511b97","since":"2027-01-05T18:32:41Z"}'
          windlass.dev/previous-variables: '{"CK8sControlPlane/rolled-back-cp":{"values":{"image":"image-july"},"template":"rolled-back-cp-image-july","newest":"2027-01-05T18:32:02Z","machines":["rolled-back-cp-1-new","rolled-back-cp-2-new"],"upToDate":"2027-01-05T18:32:02Z","config":"","found":{"image":"previous"},"foundIn":"512db75c"},"MachineDeployment/rolled-back-a":{"values":{"image":"image-july"},"template":"rolled-back-a-image-july","bootstrap":"rolled-back-a","newest":"2027-01-05T18:32:03Z","machines":["rolled-back-a-0-new"],"upToDate":"2027-01-05T18:32:03Z","found":{"image":"previous"},"foundIn":"d2df7e14"}}'
          windlass.dev/replacing: eu/4263fb3c-f33e-4709-8dc0-29acc33c8d1b
        name: rolled-back
        namespace: shop
        uid: 04e425ea-7d2f-4707-87ae-a2f0fa511b97
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-broken
        namespace: shop
        uid: 350eaf41-2ef0-43c9-b282-209f651ee253
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-halted
        namespace: shop
        uid: eff710ca-c213-4c61-a467-11c6fdc2842c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          windlass.dev/failed-artifacts: '{"cluster":"shop/waits-incident","artifacts":[{"name":"v1.34.3","brokeAt":"2027-01-05T18:30:22Z"}]}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/waits-incident","version":"v1.34.3","policy":"waits-incident","since":"2027-01-05T18:30:06Z"}'
        name: waits-incident
        namespace: shop
        uid: 9972c17c-3914-427a-9e50-9bd35a3155b4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-slow-staging
        namespace: shop
        uid: 419bbf1b-5563-48e2-b859-caf74c91cfed
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-staging
        namespace: shop
        uid: b4631ebf-6332-41db-9e9b-2e83b5d02e58
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: approved-cp
        namespace: shop
        uid: 20605f54-628d-4896-8b03-38b316a8f44e
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: committed-cp
        namespace: shop
        uid: fb6db3f9-295a-4378-b20b-765253369d52
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/5e9326e6-191f-4192-8beb-ad6c9a736dbd
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: f7e126a7-7b23-4386-8d21-30f4748c0a7f
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: idle-cp
        namespace: shop
        uid: 4308cdc8-252d-4987-8abe-7120da548e2c
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: imaged-cp
        namespace: shop
        uid: 6b07ec7c-1bdf-44ff-aff6-fa41fb40cbd9
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: proposed-cp
        namespace: shop
        uid: 87b5d379-0fc8-42f9-a9b0-7366bbd060a2
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: queued-cp
        namespace: shop
        uid: 35299fdb-e9f0-47be-8b6a-edc88f77d786
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/replacing: eu/931b87fd-7e2d-463c-a6cf-851d40d4b61c
        name: replaced-cp
        namespace: shop
        uid: eed663f4-f5d2-41d5-ac22-ac59701a5335
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: rolled-back-cp
        namespace: shop
        uid: 40f94d94-c2da-4e85-93d3-8be5ab9d3613
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-broken-cp
        namespace: shop
        uid: ee180e78-4005-47b6-ad24-215af6636c5d
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-halted-cp
        namespace: shop
        uid: d46f4726-c475-48cf-963f-88a3c0ff71c4
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-incident-cp
        namespace: shop
        uid: 6055fed9-9d94-4d14-ad75-453a1c209d13
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-slow-staging-cp
        namespace: shop
        uid: ae7d64ea-058e-4e3a-9b3e-2742a773de94
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-staging-cp
        namespace: shop
        uid: d681ee6e-4940-4181-9286-7b37f65d1190
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: approved-a
        namespace: shop
        uid: d874a41c-defd-4faf-84f5-e70d64d27fc4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/0cd3381e-e99a-4428-8ca7-27ad635be515
        name: committed-a
        namespace: shop
        uid: b9f86503-4212-4590-a073-ed076ce8e94c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 7cb486d3-258d-4f6c-8db6-9587e23e994c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: idle-a
        namespace: shop
        uid: e8feded9-3a1a-4f77-9190-e470fdb40f2f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/59400077-35fe-4412-a297-0f4a34f6ba31
        name: imaged-a
        namespace: shop
        uid: 30d973d6-002e-4143-8737-99ecb3af8425
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: proposed-a
        namespace: shop
        uid: 107ea5a7-81a3-4801-8b27-7f423c3fbd2c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: queued-a
        namespace: shop
        uid: 3f43d0fe-9a96-4b76-b129-4a5174751f26
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: replaced-a
        namespace: shop
        uid: 47ed1287-bc4d-4655-b6fb-0f8462229ce1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/4263fb3c-f33e-4709-8dc0-29acc33c8d1b
        name: rolled-back-a
        namespace: shop
        uid: 03ea08b0-d4b3-4f6d-83df-5326ef0f8ccc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-broken-a
        namespace: shop
        uid: 223568ea-19d4-44da-bf0b-96eeb0d823db
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-halted-a
        namespace: shop
        uid: cb6c368d-56ec-49d5-a573-352f58ec073f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-incident-a
        namespace: shop
        uid: 31689a6f-9f91-49e2-a250-f5d372f1b895
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-slow-staging-a
        namespace: shop
        uid: bb187430-86a0-4f2e-ab33-70ce3aa424dd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-staging-a
        namespace: shop
        uid: 10065b28-0ae4-4a0b-b941-276344ad413a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-a-0
        namespace: shop
        uid: 1632eaa6-bf01-40dd-93e4-ed2086b2045f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-0
        namespace: shop
        uid: 6ce826a8-55cf-4b15-b3cf-c011f7b378e7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-1
        namespace: shop
        uid: 49da522e-b611-4247-99c1-d569d17ec1bb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-2
        namespace: shop
        uid: 40ccbd73-4acd-4795-a808-82b4e48ca5dd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-a-0
        namespace: shop
        uid: bb4ff2bd-ade5-40f9-a76d-39087f462b85
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-0
        namespace: shop
        uid: 3f903242-4e9e-4dfd-9482-161527ae2896
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-1
        namespace: shop
        uid: 69fdbc63-d972-4532-9aaa-31a5aa5c1a25
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-2
        namespace: shop
        uid: cebe3bc4-a790-4799-b65c-b047c906bbf0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: e8304069-4563-4cb1-8371-926a02171b86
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
        uid: 6000fd03-0bb9-4acf-8410-0ef8e4387c5c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          v1beta2.k8sd.io/in-place-upgrade-change-id: "1"
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-05T18:29:04.51683031Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/5e9326e6-191f-4192-8beb-ad6c9a736dbd
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/provider-request: '{"target":"channel=1.33-classic/stable"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 9254bae5-711e-4e43-b8a0-79ecd7c02793
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: e4fbf8c0-8947-4e02-9b12-7f317afdd305
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-a-0
        namespace: shop
        uid: b70fb3e1-5a47-48d2-a0f6-ef272a3e3410
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-0
        namespace: shop
        uid: f352149c-0ce0-4d65-bbbb-3a396be65639
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-1
        namespace: shop
        uid: a0f3ce91-9313-4fb6-9e89-8bcbdfc3adfd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-2
        namespace: shop
        uid: fa38f027-0305-4dc4-93c9-a542c32522da
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-a-0
        namespace: shop
        uid: ea074816-d20e-435e-9f8b-2a01596be60c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-0
        namespace: shop
        uid: bed75391-19f0-4863-8647-63ad378f16eb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-1
        namespace: shop
        uid: 8e47cf4b-0c96-4d29-a088-e22ddb6ad7ae
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-2
        namespace: shop
        uid: e33932f8-3a26-498a-9455-68e10e7bd084
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-a-0
        namespace: shop
        uid: e5f60fe6-4b2d-4b84-8103-7c9bfe0ed869
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-cp-0
        namespace: shop
        uid: 2e2bb177-0515-44af-95e9-35113cb07dcd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-cp-1
        namespace: shop
        uid: 69ce8aba-ba9d-4e98-98c1-be84e3e8db21
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-cp-2
        namespace: shop
        uid: 2f9ff572-ea91-4137-a1f0-ba29077211c1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-a-0
        namespace: shop
        uid: c4e8c02c-5451-4157-9f7c-7f6c2565cd5a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-0
        namespace: shop
        uid: f731f2bd-1f10-49e9-b9f4-3b75f06a9dce
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-1
        namespace: shop
        uid: 69d44235-9502-4f1b-befa-2e7d0d34f910
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-2
        namespace: shop
        uid: b31e42ff-8dda-469a-9d29-f0c8d88876e3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-a-0
        namespace: shop
        uid: 9b60c327-dd25-453d-bbaa-a4983f86a644
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-0-new
        namespace: shop
        uid: edecfab7-5b70-486c-8af6-e228748ba656
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-1
        namespace: shop
        uid: 76baff3e-3367-430a-986c-32a2b2441d74
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-2
        namespace: shop
        uid: 13100b85-20f3-4675-b415-326453af1298
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rolled-back-a-0-new
        namespace: shop
        uid: dd9dba7e-9202-49b2-805c-bb0b1a554303
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rolled-back-cp-0-new
        namespace: shop
        uid: 7a58fc3a-cb95-4889-816f-ae59e8c38c7c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rolled-back-cp-1-new
        namespace: shop
        uid: 3bdb1bc6-8e8d-437c-bb20-8389c3291073
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rolled-back-cp-2-new
        namespace: shop
        uid: 7d2a238a-3d78-41d5-b2d7-a6e5ea5f139e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-broken-a-0-new
        namespace: shop
        uid: bf43be2c-3b14-4eff-bf87-62f7afa63d80
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-broken-cp-0-new
        namespace: shop
        uid: 02ac57f1-6138-4b76-ab68-f4bb10b60a7c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-broken-cp-1-new
        namespace: shop
        uid: 0d6deb10-dc6f-4d83-b11a-f34cb8b7af34
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-broken-cp-2-new
        namespace: shop
        uid: 2eb2eb11-bad7-47f6-bc92-543f99ead56e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-a-0
        namespace: shop
        uid: c3eb69c0-ad30-406f-ae31-4b696b65e305
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-0
        namespace: shop
        uid: 55b32f66-9cff-42a3-b5f4-095cd22d1545
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-1
        namespace: shop
        uid: a8f2ed1f-a14a-4cce-a6a3-d434e4777db6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-2
        namespace: shop
        uid: b562e564-4ae6-4416-b480-4a8d6255fc31
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-a-0
        namespace: shop
        uid: 395cfb31-6f0a-4803-ac8a-5b327eaa4afc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-cp-0-new
        namespace: shop
        uid: 284daf9a-1c4d-4714-afb3-80f84f23890b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-cp-1
        namespace: shop
        uid: 369e464a-ea0c-4ad6-9018-db6856e28cca
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-cp-2
        namespace: shop
        uid: ff3c5d55-2220-4d32-aa00-d44300db463d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-a-0
        namespace: shop
        uid: cd06a5b3-6ba0-4cc9-b8f1-dac8d064efb7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-cp-0
        namespace: shop
        uid: eede8233-f01a-46bd-b6bd-2c238b55a41d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-cp-1
        namespace: shop
        uid: 4c007729-4641-4034-967a-1bec670eb242
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-cp-2
        namespace: shop
        uid: 68ba05e0-9c99-41c3-b4c2-5128cd6826df
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-a-0
        namespace: shop
        uid: 16130e15-9dad-4ac9-ba77-d65232880420
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-0
        namespace: shop
        uid: 52dd973d-1a68-4b2a-9d68-264373aff884
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-1
        namespace: shop
        uid: 38c98b87-6792-4e13-bdcf-02e60ba76775
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-2
        namespace: shop
        uid: 9557e429-04d8-4994-8e56-1819794939c2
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
- first-cp-0.shop.provider
- first-cp-0.shop.k8sd
- first-cp-0.shop.beside
- ended-cp-0.shop.k8sd
- canceled-cp-0.shop.k8sd
- first-cp-1.shop.beside
- ended-cp-1.shop.k8sd
- first-cp-2.shop.beside
- ended-cp-2.shop.k8sd
- waits-moved-cp-0.shop.k8sd
- waits-continued-cp-0.shop.k8sd
- ended-a-0.shop.k8sd
- soaking-canary-cp-0.shop.k8sd
- waits-finished-cp-0.shop.k8sd
- soaking-canary-cp-1.shop.k8sd
- waits-finished-cp-1.shop.k8sd
- soaking-canary-cp-2.shop.k8sd
- waits-finished-cp-2.shop.k8sd
- soaking-canary-a-0.shop.k8sd
- waits-finished-a-0.shop.k8sd
- kept-canary-cp-0.shop.k8sd
- stopped-cp-0.shop.k8sd
- kept-canary-cp-1.shop.k8sd
- stopped-cp-1.shop.k8sd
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
time: "2027-01-05T18:32:48Z"
