git: |
  blob
  mark :1
  data 40
  version: v1.33.4 # windlass: ${version}

  reset refs/heads/main
  commit refs/heads/main
  mark :2
  author Alex <alex@example.com> 1799078062 +0000
  committer Alex <alex@example.com> 1799078062 +0000
  data 12
  Add clustersM 100644 :1 clusters/committed/values.yaml

  commit refs/heads/main
  mark :3
  author Alex <alex@example.com> 1799078078 +0000
  committer Alex <alex@example.com> 1799078078 +0000
  data 16
  Declare proposedfrom :2
  M 100644 :1 clusters/proposed/values.yaml

  blob
  mark :4
  data 40
  version: v1.34.3 # windlass: ${version}

  commit refs/heads/main
  mark :5
  author Windlass <hub@windlass.invalid> 1799078179 +0000
  committer Windlass <hub@windlass.invalid> 1799078179 +0000
  data 400
  Upgrade provider/shop/committed to v1.34.3

  To undo a node image, use windlass rollback. Reverting a new version
  downgrades the control plane, so prefer a newer patch. With the guard of
  Windlass, that revert also needs the annotation
  fleet.windlass.dev/allow-version on each node group.

  Rollout: fleet/committed-62543
  From: v1.33.4
  To: v1.34.3
  Windlass-Upgrade: 2943b886-f9ad-4483-b986-4147cee0e749
  from :3
  M 100644 :4 clusters/committed/values.yaml

  commit refs/heads/windlass/provider/shop/proposed/v1.34.3-5e15e4bcc476
  mark :6
  author Windlass <hub@windlass.invalid> 1799078185 +0000
  committer Windlass <hub@windlass.invalid> 1799078185 +0000
  data 1017
  Upgrade provider/shop/proposed to v1.34.3

  Windlass proposes to upgrade cluster provider/shop/proposed, in wave
  rest of policy proposed.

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

  Rollout: fleet/proposed-71268
  From: v1.33.4
  To: v1.34.3
  Windlass-Upgrade: 2663ee59-09e1-4438-b196-f18f06797630
  from :5
  M 100644 :4 clusters/proposed/values.yaml
hub:
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-04T15:55:02Z"
    generation: 1
    name: agent
    namespace: fleet
    resourceVersion: "2422"
    uid: 3e9ef7fd-ea93-4dfd-8527-10b24b51304d
  spec:
    access: Upgrade
    engine: Agent
    kubeconfigSecretRef:
      name: agent
    refresh: K8sd
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: 03937741-8959-45bc-bdab-64f8522be9eb
    clusters: 1
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-02-03T15:54:52Z"
    engine:
      agentPresent: true
    fingerprints:
    - 22418095cf45fdcb
    lastProbeTime: "2027-01-04T15:55:08Z"
    machines: 4
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-04T15:55:02Z"
    generation: 1
    name: beside
    namespace: fleet
    resourceVersion: "2418"
    uid: 06525f24-2359-41fa-bca2-fc406a9f1f5e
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
    clusterID: 7db89ce1-0ea9-411d-acd9-c07b7c7cd937
    clusters: 2
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-02-03T15:54:51Z"
    engine:
      drain: true
      providerPresent: true
    fingerprints:
    - 1a0bca670f962ce5
    lastProbeTime: "2027-01-04T15:55:08Z"
    machines: 8
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-04T15:55:02Z"
    generation: 1
    name: k8sd
    namespace: fleet
    resourceVersion: "2423"
    uid: cb313629-776b-4c8f-94e4-b1586646f961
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
    clusterID: 0a22e125-8d95-4391-b88c-300d8a5bd385
    clusters: 8
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-02-03T15:54:51Z"
    engine:
      drain: true
    fingerprints:
    - ea0c0a2821c9dc0d
    lastProbeTime: "2027-01-04T15:55:08Z"
    machines: 32
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-04T15:55:02Z"
    generation: 1
    name: provider
    namespace: fleet
    resourceVersion: "2420"
    uid: 707681de-3f43-4174-85f6-c619303e5cd9
  spec:
    access: Upgrade
    clusterAPI: true
    engine: Hub
    kubeconfigSecretRef:
      name: provider
    refresh: Provider
    variables:
    - image
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: f45439bb-4a48-4754-926c-2b35e3bdab7b
    clusters: 12
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:08Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-02-03T15:54:51Z"
    engine:
      providerPresent: true
    fingerprints:
    - a7211ddd45742772
    lastProbeTime: "2027-01-04T15:55:08Z"
    machines: 48
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:09Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: agent
    name: agent-first-4b6da7f29c
    namespace: fleet
    resourceVersion: "3890"
    uid: b1178c8b-fd30-4fd7-b637-8e9326bf415f
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 4ad54238-c7ad-4590-b0ee-84e4d7d275b0
    managementCluster: agent
  status:
    claimedBy: rollout fleet/waves-17788 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:09Z"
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
    - measuredAt: "2027-01-04T15:55:37Z"
      p90: 4s
      recent:
      - 4
      role: ControlPlane
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - 1f45d3e50888ed2a
    - a98d65da59acf5b8
    - 72624e5ddef74003
    joinedUpTo: "2027-01-04T15:54:03Z"
    kubelets: v1.33.4 (3), v1.33.9 (1)
    machines: 4
    observedTime: "2027-01-04T15:57:27Z"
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
    creationTimestamp: "2027-01-04T15:55:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: beside
    name: beside-first-9de09d4101
    namespace: fleet
    resourceVersion: "3885"
    uid: edc39b85-5d57-4cd0-9b4d-7f435ffdd7b9
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 54679e6f-99e0-4344-bc08-8384c62726c3
    managementCluster: beside
  status:
    claimedBy: rollout fleet/waves-17788 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:09Z"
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
    - measuredAt: "2027-01-04T15:56:06Z"
      p90: 7s
      recent:
      - 7
      - 7
      - 7
      role: ControlPlane
      samples: 3
    fingerprints:
    - 16f1ec486f46bb54
    - 6489252e6beb0050
    - 6ba25c40d01dca2e
    - 5f48c736e5e27065
    joinedUpTo: "2027-01-04T15:54:04Z"
    kubelets: v1.33.9 (3), v1.33.4 (1)
    machines: 4
    observedTime: "2027-01-04T15:57:27Z"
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
    creationTimestamp: "2027-01-04T15:55:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: beside
    name: beside-rejected-c4e1490bdb
    namespace: fleet
    resourceVersion: "2429"
    uid: 85dbc8b3-a3e1-4ef4-a5db-53a8385cb4d4
  spec:
    cluster:
      name: rejected
      namespace: shop
      uid: 6a7d83ee-410a-4dea-b686-badfa4963952
    managementCluster: beside
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:09Z"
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
    joinedUpTo: "2027-01-04T15:54:09Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-04T15:55:09Z"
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
    creationTimestamp: "2027-01-04T15:55:09Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-canceled-ca5f01085e
    namespace: fleet
    resourceVersion: "3021"
    uid: e1c04ab9-6530-4d59-9599-9c0bbbb1fcf2
  spec:
    cluster:
      name: canceled
      namespace: shop
      uid: 6f840cf6-d522-4c96-a129-e11b91a7da1c
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/canceled-8dbc0 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:09Z"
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
    fingerprints:
    - 16f1ec486f46bb54
    - db41a30b1d600e51
    - a75c323f6ac80ffe
    - 131daf48e2aa5e55
    joinedUpTo: "2027-01-04T15:54:09Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-04T15:55:52Z"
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
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:09Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-ended-7dad11ed64
    namespace: fleet
    resourceVersion: "3519"
    uid: 3e9c2990-b097-4db8-ad47-9beea544bf38
  spec:
    cluster:
      name: ended
      namespace: shop
      uid: 0c2e5f96-4ffe-44e4-8873-b4865aab55fe
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:09Z"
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
    - measuredAt: "2027-01-04T15:55:58Z"
      p90: 9s
      recent:
      - 5
      - 9
      - 7
      role: ControlPlane
      samples: 3
    - measuredAt: "2027-01-04T15:56:22Z"
      p90: 10s
      recent:
      - 10
      role: Workers
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - ed2fdc5735b679d2
    - 5ebf6a63ca54c25a
    - 37187b2939b09db1
    joinedUpTo: "2027-01-04T15:54:13Z"
    kubelets: v1.33.9
    machines: 4
    observedTime: "2027-01-04T15:56:38Z"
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
    creationTimestamp: "2027-01-04T15:55:09Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-first-8e025a3f87
    namespace: fleet
    resourceVersion: "3902"
    uid: 6675d3c0-efff-4763-9ae3-2f7f9f7cc9dd
  spec:
    cluster:
      name: first
      namespace: shop
      uid: cef93bf6-fbca-40c3-a4b3-cf358595dcbb
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waves-17788 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:09Z"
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
    - measuredAt: "2027-01-04T15:55:47Z"
      p90: 8s
      recent:
      - 8
      role: ControlPlane
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - 4bb641a16e8e784a
    - 53563c8b0db36e66
    - 07cf8882e76bf9ca
    joinedUpTo: "2027-01-04T15:54:04Z"
    kubelets: v1.33.4 (3), v1.33.9 (1)
    machines: 4
    observedTime: "2027-01-04T15:57:28Z"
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
    creationTimestamp: "2027-01-04T15:55:09Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-kept-canary-e440bf3538
    namespace: fleet
    resourceVersion: "3882"
    uid: 673d54e5-4daf-405c-9027-1f8a4b7ca8d3
  spec:
    cluster:
      name: kept-canary
      namespace: shop
      uid: 7da7f543-336e-43d1-9956-b7bc114d1787
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/minor-1-33-kept-9a45e of hub eu
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:09Z"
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
    joinedUpTo: "2027-01-04T15:54:40Z"
    kubelets: v1.32.3
    machines: 4
    minorUpgrade:
      policy: minor-1-33-kept
      since: "2027-01-04T15:57:26Z"
      version: v1.33.9
    observedTime: "2027-01-04T15:57:26Z"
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
    creationTimestamp: "2027-01-04T15:55:09Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-kept-rest-a7a86da81a
    namespace: fleet
    resourceVersion: "2447"
    uid: 91f39269-db4c-4449-95a6-912c3d467872
  spec:
    cluster:
      name: kept-rest
      namespace: shop
      uid: 10966dd7-d4a7-42ff-ad33-ab756244822c
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:09Z"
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
    joinedUpTo: "2027-01-04T15:54:42Z"
    kubelets: v1.32.3
    machines: 4
    observedTime: "2027-01-04T15:55:09Z"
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
    creationTimestamp: "2027-01-04T15:55:09Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-stopped-84ed533ca2
    namespace: fleet
    resourceVersion: "3878"
    uid: e4746540-27bc-4fb6-a492-df111f33c688
  spec:
    cluster:
      name: stopped
      namespace: shop
      uid: 9617c2a7-d829-4acc-8f19-1bca99dc8a03
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/minor-1-33-stopped-37e36 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:09Z"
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
    joinedUpTo: "2027-01-04T15:54:43Z"
    kubelets: v1.32.3
    machines: 4
    minorUpgrade:
      policy: minor-1-33-stopped
      since: "2027-01-04T15:57:25Z"
      version: v1.33.9
    observedTime: "2027-01-04T15:57:26Z"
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
    creationTimestamp: "2027-01-04T15:55:09Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-continued-be7a4d5f3c
    namespace: fleet
    resourceVersion: "3269"
    uid: 2030000c-2ed1-401c-beb6-8b30444c1924
  spec:
    cluster:
      name: waits-continued
      namespace: shop
      uid: a1165cf3-709b-4830-8bfd-420f2904fa0b
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waits-continued-f0e9d of hub eu
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:10Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:10Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:10Z"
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
    fingerprints:
    - 16f1ec486f46bb54
    - 2deafe90f04d6304
    - 05b03fffc55f762e
    - fb02e37ec5d043db
    joinedUpTo: "2027-01-04T15:54:27Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-04T15:56:15Z"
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
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:09Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-moved-c9e1310d8a
    namespace: fleet
    resourceVersion: "3188"
    uid: 2c63b5c8-c1e0-45c6-87ed-6729c9d6e5a2
  spec:
    cluster:
      name: waits-moved
      namespace: shop
      uid: 4dc3e0bd-b57a-4fd1-96cc-a4e10cdc2d4a
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waits-moved-0d3e9 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:10Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:10Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:10Z"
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
    fingerprints:
    - 16f1ec486f46bb54
    - b12ac42f6ada8426
    - 79e3a2cf09a67d93
    - 7f00bb230e72e08d
    joinedUpTo: "2027-01-04T15:54:26Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-04T15:56:07Z"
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
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:10Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
    name: provider-approved-3896d5d29a
    namespace: fleet
    resourceVersion: "2468"
    uid: bb1f1bc5-34fa-4723-b8be-85ca097cd006
  spec:
    cluster:
      name: approved
      namespace: shop
      uid: a69c0ba9-26ed-478f-a0fa-2d99cf89d92a
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:10Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:10Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:10Z"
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
    joinedUpTo: "2027-01-04T15:54:09Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-04T15:55:10Z"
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
    creationTimestamp: "2027-01-04T15:55:10Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: committed
    name: provider-committed-e414ba35e3
    namespace: fleet
    resourceVersion: "3235"
    uid: 8b2bb87b-3400-4361-a218-395f8699c5a0
  spec:
    cluster:
      name: committed
      namespace: shop
      uid: 10cc07ea-cd7b-4739-a2f8-1d2f4c5cbd1f
    managementCluster: provider
  status:
    claimedBy: rollout fleet/committed-62543 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:10Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:10Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:10Z"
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
    joinedUpTo: "2027-01-04T15:54:22Z"
    kubelets: v1.33.4
    machines: 4
    minorUpgrade:
      policy: committed
      since: "2027-01-04T15:56:11Z"
      version: v1.34.3
    observedTime: "2027-01-04T15:56:12Z"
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
    creationTimestamp: "2027-01-04T15:55:11Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
    name: provider-first-45f772df1a
    namespace: fleet
    resourceVersion: "3909"
    uid: 2ae73271-c8b7-4894-b884-5be6b293324b
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 5c2a30e9-7ef6-4517-b137-49fc4cf14936
    managementCluster: provider
  status:
    claimedBy: rollout fleet/waves-17788 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:11Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:11Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:11Z"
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
    - measuredAt: "2027-01-04T15:55:47Z"
      p90: 12s
      recent:
      - 12
      role: ControlPlane
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - 67b2a5d28039dbac
    - 9ff85f293c123977
    - 4d12f29eb34abca2
    joinedUpTo: "2027-01-04T15:54:03Z"
    kubelets: v1.33.4 (3), v1.33.9 (1)
    machines: 4
    observedTime: "2027-01-04T15:57:29Z"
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
    creationTimestamp: "2027-01-04T15:55:09Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: kubeadm
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: unknown
      fleet.windlass.dev/management-cluster: provider
      name: idle
    name: provider-idle-45ec8ad99f
    namespace: fleet
    resourceVersion: "2448"
    uid: a7e73173-461f-4fe7-a741-c31155ec395a
  spec:
    cluster:
      name: idle
      namespace: shop
      uid: 2ae8d2cc-883e-4942-a9da-d31c418cb39e
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:09Z"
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
    observedTime: "2027-01-04T15:55:09Z"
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
    creationTimestamp: "2027-01-04T15:55:09Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: imaged
    name: provider-imaged-9d1cee66d6
    namespace: fleet
    resourceVersion: "3120"
    uid: 4d4c10e0-89fc-454e-bc2e-48ca5ca0dcc0
  spec:
    cluster:
      name: imaged
      namespace: shop
      uid: a179585c-f0fa-4e0f-abac-185e4c48b8c8
    managementCluster: provider
  status:
    claimedBy: rollout fleet/imaged-ce4e6 of hub eu
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:09Z"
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
    observedTime: "2027-01-04T15:56:02Z"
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
    creationTimestamp: "2027-01-04T15:55:09Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: proposed
    name: provider-proposed-e6f54ad6c4
    namespace: fleet
    resourceVersion: "3285"
    uid: d6906127-6da6-4a0b-b8e1-b74ddfacf478
  spec:
    cluster:
      name: proposed
      namespace: shop
      uid: d60135ae-08e7-4285-b574-631c94ae7813
    managementCluster: provider
  status:
    claimedBy: rollout fleet/proposed-71268 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:09Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:09Z"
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
    joinedUpTo: "2027-01-04T15:54:39Z"
    kubelets: v1.33.4
    machines: 4
    minorUpgrade:
      policy: proposed
      since: "2027-01-04T15:56:15Z"
      version: v1.34.3
    observedTime: "2027-01-04T15:56:16Z"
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
    creationTimestamp: "2027-01-04T15:55:09Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: queued
    name: provider-queued-4807b079ee
    namespace: fleet
    resourceVersion: "2455"
    uid: 3f12327f-3c06-4848-bf53-3a8c3ed04bc9
  spec:
    cluster:
      name: queued
      namespace: shop
      uid: 6d7d4ab1-2af0-4d80-84bc-9171d1223e59
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:10Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:10Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:10Z"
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
    joinedUpTo: "2027-01-04T15:54:21Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-04T15:55:10Z"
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
    creationTimestamp: "2027-01-04T15:55:10Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: replaced
    name: provider-replaced-1615c26ff5
    namespace: fleet
    resourceVersion: "3351"
    uid: 539b39ff-6b24-46c7-96f5-0046960ca048
  spec:
    cluster:
      name: replaced
      namespace: shop
      uid: f929badc-81b0-4c8b-ac39-0a8c40f77f24
    managementCluster: provider
  status:
    claimedBy: rollout fleet/replaced-c231a of hub eu
    conditions:
    - lastTransitionTime: "2027-01-04T15:56:22Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:10Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:10Z"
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
    joinedUpTo: "2027-01-04T15:56:20Z"
    kubelets: v1.33.4 (3), v1.34.3 (1)
    machines: 4
    minorUpgrade:
      policy: replaced
      since: "2027-01-04T15:56:08Z"
      version: v1.34.3
    observedTime: "2027-01-04T15:56:22Z"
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
    creationTimestamp: "2027-01-04T15:55:10Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-halted
    name: provider-waits-halted-1647be4637
    namespace: fleet
    resourceVersion: "3535"
    uid: c6dd26fa-4e0b-4777-98cb-de2b7f142561
  spec:
    cluster:
      name: waits-halted
      namespace: shop
      uid: 17ad3823-53df-4bd1-a833-1575170cb02b
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:11Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:11Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:11Z"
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
    joinedUpTo: "2027-01-04T15:54:35Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-04T15:56:39Z"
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
    creationTimestamp: "2027-01-04T15:55:11Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-incident
    name: provider-waits-incident-55ef3dfbe6
    namespace: fleet
    resourceVersion: "3711"
    uid: 33215e0b-c341-4f8e-a068-ba1a80ca5412
  spec:
    cluster:
      name: waits-incident
      namespace: shop
      uid: 26667891-2dee-45f8-a1df-34d53a476abd
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:56:53Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:11Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:11Z"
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
    - brokeAt: "2027-01-04T15:57:04Z"
      name: v1.34.3
    fingerprints:
    - 16f1ec486f46bb54
    - 97ba73ade2fb7100
    - ab50708a10ad04a1
    - 07593628a44faefb
    joinedUpTo: "2027-01-04T15:56:50Z"
    kubelets: v1.33.4
    machines: 4
    minorUpgrade:
      policy: waits-incident
      since: "2027-01-04T15:56:47Z"
      version: v1.34.3
    observedTime: "2027-01-04T15:57:05Z"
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
    creationTimestamp: "2027-01-04T15:55:10Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-slow-staging
    name: provider-waits-slow-staging-bc4a54a6f3
    namespace: fleet
    resourceVersion: "2467"
    uid: 199dc136-08b3-441b-9b45-2aaa08edafdc
  spec:
    cluster:
      name: waits-slow-staging
      namespace: shop
      uid: 0297e7a4-9247-49df-b454-0d71427d81d8
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:10Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:10Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:10Z"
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
    observedTime: "2027-01-04T15:55:10Z"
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
    creationTimestamp: "2027-01-04T15:55:10Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-staging
    name: provider-waits-staging-f99f1a757e
    namespace: fleet
    resourceVersion: "2466"
    uid: 5c1937ee-f058-4d3e-8bcd-4d955cb3f58b
  spec:
    cluster:
      name: waits-staging
      namespace: shop
      uid: 0771e087-e10f-40ab-b753-40c3468c8ce0
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:10Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-04T15:55:10Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T15:55:10Z"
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
    observedTime: "2027-01-04T15:55:10Z"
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
    creationTimestamp: "2027-01-04T15:55:02Z"
    generation: 1
    name: always
    namespace: fleet
    resourceVersion: "2410"
    uid: 447098ee-e4b9-4c4a-a89f-ab06e25c3522
  spec:
    windows:
    - duration: 25h
      schedule: 0 0 * * *
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:07Z"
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
    creationTimestamp: "2027-01-04T15:55:12Z"
    generation: 1
    name: canceled
    namespace: fleet
    resourceVersion: "2672"
    uid: 045222cb-4893-4eaf-b045-5f075e7c5f6d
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
    - lastTransitionTime: "2027-01-04T15:55:22Z"
      message: 'Rollout canceled-8dbc0 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: canceled-8dbc0
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:55:13Z"
    generation: 1
    name: committed
    namespace: fleet
    resourceVersion: "2775"
    uid: 5aa890b7-0e90-4902-9746-a913aa027932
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
    - lastTransitionTime: "2027-01-04T15:55:30Z"
      message: 'Rollout committed-62543 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: committed-62543
    selected: 1
    target: clusterAPI=v1.34.3
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:55:12Z"
    generation: 1
    name: ended
    namespace: fleet
    resourceVersion: "3549"
    uid: 0d451c84-d749-4ab1-92b5-f83b67bc09b1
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
    - lastTransitionTime: "2027-01-04T15:55:15Z"
      message: 'Rollout ended-4cb42 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 0
    rollout: ended-4cb42
    selected: 1
    target: channel=1.33-classic/stable
    verified:
    - at: "2027-01-04T15:56:39Z"
      version: v1.33.9
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:55:14Z"
    generation: 1
    name: imaged
    namespace: fleet
    resourceVersion: "3036"
    uid: 6fe34ce6-81dc-4b88-bdc6-5d0eb4c27ff6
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
    - lastTransitionTime: "2027-01-04T15:55:17Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: iER_dXtN
        has: v1.33.4
        since: "2027-01-04T15:55:14Z"
        wants: v1.33.4 with image=image-july
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: imaged-ce4e6
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: imaged-ce4e6
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:55:21Z"
    generation: 1
    name: kept
    namespace: fleet
    resourceVersion: "2665"
    uid: 48c8caa6-8e5a-4999-996f-eedd43096c42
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
    - lastTransitionTime: "2027-01-04T15:55:21Z"
      message: 2 clusters in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag: {}
    observedGeneration: 1
    observedSince: "2027-01-04T15:55:21Z"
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
    creationTimestamp: "2027-01-04T15:57:21Z"
    generation: 1
    name: minor-1-33-kept
    namespace: fleet
    resourceVersion: "3884"
    uid: 5afe566d-e5f3-4285-ba1e-6f3677d371bb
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
    - lastTransitionTime: "2027-01-04T15:57:22Z"
      message: 2 clusters in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag: {}
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-04T15:57:21Z"
    outdated: 2
    rollout: minor-1-33-kept-9a45e
    selected: 2
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: minor-1-33-kept-9a45e
      version: v1.33.9
    target: follow=two-minors
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:57:21Z"
    generation: 1
    name: minor-1-33-stopped
    namespace: fleet
    resourceVersion: "3862"
    uid: 8b2eee73-955e-4f45-a2ff-3d46ba182af7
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
    - lastTransitionTime: "2027-01-04T15:57:23Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag: {}
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-04T15:57:22Z"
    outdated: 1
    rollout: minor-1-33-stopped-37e36
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: minor-1-33-stopped-37e36
      version: v1.33.9
    target: follow=two-minors
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:55:19Z"
    generation: 1
    name: proposed
    namespace: fleet
    resourceVersion: "3019"
    uid: 77b5efc0-d580-4f53-baf2-823a792358df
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
    - lastTransitionTime: "2027-01-04T15:55:52Z"
      message: 'Rollout proposed-71268 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: proposed-71268
    selected: 1
    target: clusterAPI=v1.34.3
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:55:12Z"
    generation: 1
    name: rejected
    namespace: fleet
    resourceVersion: "2680"
    uid: 068e72ab-1764-4789-ad19-ae408e390390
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
    clusterNames:
      matched:
      - beside/shop/rejected
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:23Z"
      message: 'Rollout rejected-c7ee6 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: rejected-c7ee6
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:55:13Z"
    generation: 1
    name: replaced
    namespace: fleet
    resourceVersion: "3722"
    uid: fb144005-de26-49ed-8c9e-125c93d532d8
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
    - lastTransitionTime: "2027-01-04T15:55:26Z"
      message: 'Rollout replaced-c231a is planned: 2 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 2
    rollout: replaced-c231a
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
    creationTimestamp: "2027-01-04T15:55:22Z"
    generation: 1
    name: stopped
    namespace: fleet
    resourceVersion: "2666"
    uid: 1a952414-017b-4748-8b49-400fb59b505b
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
    - lastTransitionTime: "2027-01-04T15:55:22Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag: {}
    observedGeneration: 1
    observedSince: "2027-01-04T15:55:22Z"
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
    creationTimestamp: "2027-01-04T15:55:17Z"
    generation: 1
    name: waits-blocked
    namespace: fleet
    resourceVersion: "3675"
    uid: 11371eeb-ac81-4ea3-a003-6ea53cffffa7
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
      message: rollout fleet/waits-blocked-be63e is Halted
      observedGeneration: 1
      reason: VersionBlocked
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:18Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    excluded:
    - blocked: true
      catalogUID: 65574a86-e738-4dd9-8c10-0d4d15bf1d3e
      version: v1.33.7
    lag: {}
    number: 1
    observedGeneration: 1
    outdated: 0
    rollout: waits-blocked-be63e
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Halted
      rollout: waits-blocked-be63e
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-blocked
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:55:16Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "3434"
    uid: 71810a22-1691-4422-bb2f-57076dd4aa52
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
    - lastTransitionTime: "2027-01-04T15:55:18Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: zDV-TAZe
        has: v1.33.4
        since: "2027-01-04T15:55:16Z"
        wants: v1.33.7 with image=image-july
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-cancelled-90335
    selected: 1
    steps:
    - behind:
        clusters:
        - provider/shop/idle
        count: 1
      message: rollout waits-cancelled-90335 was cancelled; windlass restart waits-cancelled-90335
        -n fleet upgrades to v1.33.7 again
      minor: v1.33
      phase: Cancelled
      reason: StepCancelled
      rollout: waits-cancelled-90335
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-cancelled
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    annotations:
      fleet.windlass.dev/accept-unverified: v1.33.9
    creationTimestamp: "2027-01-04T15:55:18Z"
    generation: 1
    name: waits-continued
    namespace: fleet
    resourceVersion: "3546"
    uid: 719a529f-5e75-455e-bcc3-b928429d84f1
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
    - lastTransitionTime: "2027-01-04T15:55:21Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: dvrntj8-
        has: v1.33.4
        missed: 1
        since: "2027-01-04T15:55:18Z"
        wants: v1.33.10
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-continued-f0e9d
    selected: 1
    steps:
    - behind:
        count: 0
      message: v1.33.10 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.10
      notBefore: "2027-01-07T15:56:40Z"
      phase: Progressing
      reason: VersionTooNew
      rollout: waits-continued-f0e9d
      version: v1.33.9
    target: follow=waits-continued
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:55:20Z"
    generation: 1
    name: waits-expedited
    namespace: fleet
    resourceVersion: "3756"
    uid: cfa27088-12a9-49e8-afc7-c7b2d91f5358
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
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:21Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    expedited:
    - action: expedite-waits-expedited-7nrml
      by: windlass-test
      reason: CVE-2027-1234
      release: v1.33.7@image=926fe623f58a626d5932f9bb756067
      soakSeconds: 1800
      until: "2027-01-06T15:57:08Z"
    fixes:
    - at: "2027-01-04T15:57:09Z"
      release: v1.33.7@image=926fe623f58a626d5932f9bb756067
    lag:
      groups:
      - clusters: zDV-TAZe
        has: v1.33.4
        since: "2027-01-04T15:55:20Z"
        wants: v1.33.7 with image=image-july
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-04T15:57:11Z"
    outdated: 1
    rollout: waits-expedited-74e05
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: waits-expedited-74e05
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-expedited
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:55:16Z"
    generation: 1
    name: waits-frozen
    namespace: fleet
    resourceVersion: "3099"
    uid: 8b810d09-5c8f-410a-9f0e-37ffab02bfae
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
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:18Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: zDV-TAZe
        has: v1.33.4
        since: "2027-01-04T15:55:16Z"
        wants: v1.33.4 with image=image-july
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-frozen-a3f91
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: waits-frozen-a3f91
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:55:17Z"
    generation: 1
    name: waits-halted
    namespace: fleet
    resourceVersion: "3525"
    uid: 0d6a234f-8d21-45ed-9f23-0b7bce3c5cf9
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
    - lastTransitionTime: "2027-01-04T15:55:49Z"
      message: 'Rollout waits-halted-0cbcb is planned: 1 cluster in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-halted-0cbcb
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
    creationTimestamp: "2027-01-04T15:55:18Z"
    generation: 2
    name: waits-incident
    namespace: fleet
    resourceVersion: "3814"
    uid: c1fb7325-ff57-4be8-956c-fd63ea5b3505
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
    - lastTransitionTime: "2027-01-04T15:55:20Z"
      message: 1 cluster in 2 steps
      observedGeneration: 2
      reason: Planned
      status: "True"
      type: Ready
    episodes:
    - from: "2027-01-04T15:55:19Z"
      kind: Pause
      until: "2027-01-04T15:56:40Z"
    - cluster: provider/shop/waits-incident
      from: "2027-01-04T15:57:04Z"
      kind: Broken
      message: 'its upgrade has failed: ProgressDeadlineExceeded at machine waits-incident-cp-0-new'
      rollout: waits-incident-a6131
      suspended: true
    incidents:
    - artifact: v1.34.3
      brokeAt: "2027-01-04T15:57:04Z"
      cause: Attempt
      cluster: provider/shop/waits-incident
      dueAt: "2027-01-04T15:57:19Z"
      message: 'its upgrade has failed: ProgressDeadlineExceeded at machine waits-incident-cp-0-new'
      number: 1
      observedAt: "2027-01-04T15:57:19Z"
      since: "2027-01-04T15:57:04Z"
      state: Suspended
      suspensions: 1
      upgrade: waits-incident-a6131-55ef3dfbe6
      witness: true
    lag: {}
    number: 1
    observedGeneration: 2
    observedSince: "2027-01-04T15:55:19Z"
    outdated: 1
    rollout: waits-incident-a6131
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
      rollout: waits-incident-a6131
      version: v1.34.3
    suspensions:
    - artifact: v1.34.3
      cluster: provider/shop/waits-incident
      message: 'its upgrade has failed: ProgressDeadlineExceeded at machine waits-incident-cp-0-new'
      since: "2027-01-04T15:57:04Z"
      state: Suspended
    target: follow=waits-incident
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    annotations:
      fleet.windlass.dev/accept-unverified: v1.33.9
    creationTimestamp: "2027-01-04T15:55:17Z"
    generation: 1
    name: waits-moved
    namespace: fleet
    resourceVersion: "3569"
    uid: 6a19fe9e-e2f1-4251-81cc-914e6d93aab8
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
    - lastTransitionTime: "2027-01-04T15:55:19Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: iweEGgwy
        has: v1.33.4
        missed: 1
        since: "2027-01-04T15:55:17Z"
        wants: v1.33.10
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-moved-0d3e9
    selected: 1
    steps:
    - behind:
        count: 0
      message: v1.33.10 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.10
      notBefore: "2027-01-07T15:56:39Z"
      phase: Paused
      reason: VersionTooNew
      rollout: waits-moved-0d3e9
      version: v1.33.9
    target: follow=waits-moved
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:55:16Z"
    generation: 1
    name: waits-paused
    namespace: fleet
    resourceVersion: "3671"
    uid: 67d0ea4c-2935-4443-bf0f-eda87d645440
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
    - lastTransitionTime: "2027-01-04T15:55:16Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    episodes:
    - from: "2027-01-04T15:55:16Z"
      kind: Pause
    lag:
      groups:
      - clusters: zDV-TAZe
        has: v1.33.4
        since: "2027-01-04T15:55:16Z"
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
    creationTimestamp: "2027-01-04T15:55:22Z"
    generation: 1
    name: waits-restarted
    namespace: fleet
    resourceVersion: "3798"
    uid: a2224ecc-11d4-4f04-8eae-769fe5cb5954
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
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:23Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: zDV-TAZe
        has: v1.33.4
        since: "2027-01-04T15:55:22Z"
        wants: v1.33.7 with image=image-july
    number: 2
    observedGeneration: 1
    outdated: 1
    rollout: waits-restarted-b3049
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: waits-restarted-b3049
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-restarted
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:55:19Z"
    generation: 1
    name: waits-slow-staging
    namespace: fleet
    resourceVersion: "3326"
    uid: 26cc4756-52d4-45d4-bf55-b24b86595d5c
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
    - lastTransitionTime: "2027-01-04T15:55:19Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: XVyLA2I6
        has: v1.33.4
        since: "2027-01-04T15:55:19Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-04T15:56:19Z"
    outdated: 1
    selected: 1
    steps:
    - message: v1.33.4 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-07T15:55:13Z"
      reason: VersionTooNew
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:55:19Z"
    generation: 1
    name: waits-timeout
    namespace: fleet
    resourceVersion: "2649"
    uid: 7c2845e9-acf2-41b1-b358-de46b5c85991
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
    - lastTransitionTime: "2027-01-04T15:55:21Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: zDV-TAZe
        has: v1.33.4
        since: "2027-01-04T15:55:19Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-04T15:55:19Z"
    outdated: 1
    selected: 1
    steps:
    - afterClock:
        since: "2027-01-04T15:55:21Z"
        startedAt: "2027-01-04T15:55:21Z"
      message: policy waits-slow-staging has not verified v1.33.4 with its current
        values; without a result, this policy tries it at 2027-01-11T15:55:21Z (afterTimeout)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-11T15:55:21Z"
      reason: VersionNotVerified
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:55:15Z"
    generation: 1
    name: waits-unverified
    namespace: fleet
    resourceVersion: "2539"
    uid: 0342c652-4235-46d5-bb01-11bb90b7ffda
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
    - lastTransitionTime: "2027-01-04T15:55:15Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: zDV-TAZe
        has: v1.33.4
        since: "2027-01-04T15:55:15Z"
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
    creationTimestamp: "2027-01-04T15:55:15Z"
    generation: 1
    name: waits-without-value
    namespace: fleet
    resourceVersion: "2551"
    uid: 2085eb53-b3a4-4396-9d1f-d546279c45a5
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
    - lastTransitionTime: "2027-01-04T15:55:16Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: zDV-TAZe
        has: v1.33.4
        since: "2027-01-04T15:55:15Z"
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
    creationTimestamp: "2027-01-04T15:55:15Z"
    generation: 1
    name: waits-young
    namespace: fleet
    resourceVersion: "3277"
    uid: 4032317a-017e-40b6-aff1-6688873ed773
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
    - lastTransitionTime: "2027-01-04T15:55:15Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: zDV-TAZe
        has: v1.33.4
        since: "2027-01-04T15:55:15Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-04T15:56:16Z"
    outdated: 1
    selected: 1
    steps:
    - message: v1.33.4 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-07T15:55:13Z"
      reason: VersionTooNew
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-04T15:55:12Z"
    generation: 1
    name: waves
    namespace: fleet
    resourceVersion: "2644"
    uid: 4cd3cf03-b0bd-4ba9-8aaa-ee80a5c08703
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
    - lastTransitionTime: "2027-01-04T15:55:21Z"
      message: 'Rollout waves-17788 is planned: 5 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 5
    rollout: waves-17788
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
    creationTimestamp: "2027-01-04T15:55:13Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: canceled
    name: canceled-8dbc0
    namespace: fleet
    resourceVersion: "3223"
    uid: 74e4a2aa-18ec-4633-886a-3b7bbc36f7b4
  spec:
    number: 1
    policy:
      name: canceled
      uid: 045222cb-4893-4eaf-b045-5f075e7c5f6d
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
    - lastTransitionTime: "2027-01-04T15:55:17Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:17Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:17Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 101d728ae7c00b17edb251831de5ee56c07475d19e94ac2205be7cafe236ff25
    eta: "2027-01-04T17:55:27Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-04T15:55:22Z"
      hash: a57ca52cf7a6b4e566c56372163eedc0f2fad15fc89b17987d04a68f652f953f
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-04T15:55:50Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-04T15:56:10Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:15Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: committed
    name: committed-62543
    namespace: fleet
    resourceVersion: "3302"
    uid: c3a27300-3f60-465f-920e-7107affabb7f
  spec:
    number: 1
    policy:
      name: committed
      uid: 5aa890b7-0e90-4902-9746-a913aa027932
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
    - lastTransitionTime: "2027-01-04T15:55:21Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:21Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:21Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: e49a8b2d31de92aa68aef3ddc90cd8fb231a9c03a550e9ba8c85b65ac9fc12ab
    eta: "2027-01-04T18:10:31Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-04T15:55:29Z"
      hash: 9725910743a1963f0ab01ae53cb76c6abf1a2d515c302d8f7d245f4b671b26ee
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-04T15:56:08Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-04T15:56:18Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:12Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: ended
    name: ended-4cb42
    namespace: fleet
    resourceVersion: "3555"
    uid: 45ea8dd8-42fb-4b94-86af-d8ab59720aca
  spec:
    number: 1
    policy:
      name: ended
      uid: 0d451c84-d749-4ab1-92b5-f83b67bc09b1
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    artifacts:
    - cluster: k8sd/shop/ended
      evidence: Passed
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-04T15:56:39Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:56:39Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:13Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Stalled
    digest: b8d8d36f551234ef4f996b197a34623d173fcb3e22b263122a7535654392846e
    done: 1
    endedAt: "2027-01-04T15:56:39Z"
    observedGeneration: 1
    phase: Succeeded
    plan:
      committedAt: "2027-01-04T15:55:14Z"
      hash: 7eb1d1f1d2bb84fe9b651b9a4e432f3e5ed725e7ddb8f1ca7c1d7f16c178fe36
      patch: 1
      total: 1
    progress: 1/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-04T15:55:18Z"
    total: 1
    waves:
    - closedAt: "2027-01-04T15:56:39Z"
      completedAt: "2027-01-04T15:56:39Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-04T15:55:23Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:16Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: imaged
    name: imaged-ce4e6
    namespace: fleet
    resourceVersion: "3243"
    uid: 93fdee53-3a92-4a99-ab7e-839add78a651
  spec:
    number: 1
    policy:
      name: imaged
      uid: 6fe34ce6-81dc-4b88-bdc6-5d0eb4c27ff6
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
    - lastTransitionTime: "2027-01-04T15:55:23Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:23Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:23Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: b366d8118540d7c9cbf955cb5026c60538eefc373bbd9e7d12f3775bf5c65b4c
    eta: "2027-01-04T17:55:32Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-04T15:55:37Z"
      hash: 1535bdfc140c0373998416cb64061c85c9000d960309b0d9fe5ab0d3b5ef9687
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-04T15:55:52Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-04T15:56:13Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:57:22Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: minor-1-33-kept
    name: minor-1-33-kept-9a45e
    namespace: fleet
    resourceVersion: "3963"
    uid: 597a81b3-90d2-40fb-aab2-6b2249622212
  spec:
    number: 1
    policy:
      name: minor-1-33-kept
      uid: 5afe566d-e5f3-4285-ba1e-6f3677d371bb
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
    - lastTransitionTime: "2027-01-04T15:57:23Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:57:23Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:57:23Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 410e2e2b18cdc0cd61033ba56e90cdf16f16c8863d6bc60d95feb32cc5916a3e
    eta: "2027-01-05T19:57:43Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-04T15:57:24Z"
      hash: 8abedb38765fcca4c06a3b681373bff5413e94713f117b61f8387eabac8d8975
      minor: 2
      total: 2
    progress: 0/2
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":86400000000000},{"name":"kept-rest","maxConcurrency":1,"approvals":1},{"name":"new","maxConcurrency":1,"approvals":1}],"patchedBy":["kept"],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2027-01-04T15:57:25Z"
    total: 2
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      startedAt: "2027-01-04T15:57:27Z"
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
        message: wave canaries is not complete
        reason: WaitingForWave
        since: "2027-01-04T15:57:25Z"
    - approvals:
        given: 0
        needed: 1
      completedAt: "2027-01-04T15:57:25Z"
      maxConcurrency: 1
      name: new
      phase: Empty
      startedAt: "2027-01-04T15:57:25Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:57:23Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: minor-1-33-stopped
    name: minor-1-33-stopped-37e36
    namespace: fleet
    resourceVersion: "3976"
    uid: ada0e8fc-e9cc-4b31-93b4-61ee2c104c76
  spec:
    number: 1
    policy:
      name: minor-1-33-stopped
      uid: 8b2eee73-955e-4f45-a2ff-3d46ba182af7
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
    - lastTransitionTime: "2027-01-04T15:57:24Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:57:24Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:57:24Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: f1467d13c1d9e20f0cba39fa32c14c920d0af98dd8d5698c0b716668fc55d4e0
    eta: "2027-01-04T17:57:33Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-04T15:57:24Z"
      hash: 9e1fe9c827f915ae69fe6759607e11c1e6575435f29cc465262e45e59d1cb803
      minor: 1
      total: 1
    progress: 0/1
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":86400000000000},{"name":"new","maxConcurrency":1,"approvals":1}],"patchedBy":["stopped"],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2027-01-04T15:57:24Z"
    total: 1
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      startedAt: "2027-01-04T15:57:26Z"
    - approvals:
        given: 0
        needed: 1
      completedAt: "2027-01-04T15:57:24Z"
      maxConcurrency: 1
      name: new
      phase: Empty
      startedAt: "2027-01-04T15:57:24Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:22Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: proposed
    name: proposed-71268
    namespace: fleet
    resourceVersion: "3361"
    uid: 36baa96b-7f69-4b46-b1a4-a0ccf9c2504d
  spec:
    number: 1
    policy:
      name: proposed
      uid: 77b5efc0-d580-4f53-baf2-823a792358df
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
    - lastTransitionTime: "2027-01-04T15:55:34Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress, 1 awaiting a
        merge'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:34Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress, 1 awaiting a
        merge'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:34Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress, 1 awaiting a
        merge'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 17b9eee5212bdeced4ba39b0934f3da32076d51990b179c1616d5638066f864a
    eta: "2027-01-04T18:10:43Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-04T15:55:52Z"
      hash: d902c94699d75f1f2521b8ea9df66645147a37073e0af57d86737c5a7f94489a
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-04T15:56:12Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-04T15:56:19Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:14Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
    name: rejected-c7ee6
    namespace: fleet
    resourceVersion: "3338"
    uid: 33e9f178-1972-4b75-81e1-9252c7d2e6c0
  spec:
    number: 1
    policy:
      name: rejected
      uid: 068e72ab-1764-4789-ad19-ae408e390390
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    artifacts:
    - evidence: Untested
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:17Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:56:14Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:56:14Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "True"
      type: Stalled
    digest: a3228d0ee2d4218b774c0e899b1ca29fa9adad4d22c495b74fa21d6b3ddd74da
    eta: "2027-01-04T17:55:27Z"
    observedGeneration: 1
    phase: AwaitingApproval
    plan:
      committedAt: "2027-01-04T15:55:23Z"
      hash: f22b72f22463ec4dd52a60d2ffe87896e685ebf7dedcc552d75466de752f1585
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
      since: "2027-01-04T15:56:21Z"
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
        since: "2027-01-04T15:56:21Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:14Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: replaced
    name: replaced-c231a
    namespace: fleet
    resourceVersion: "3526"
    uid: 83320727-88f9-4def-a70b-482741cefd23
  spec:
    number: 1
    policy:
      name: replaced
      uid: fb144005-de26-49ed-8c9e-125c93d532d8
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
    - lastTransitionTime: "2027-01-04T15:55:20Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:20Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:20Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 2a2176819d973d51d9bd4d93d7865ee7ae78be10985d3c20d0013339076f57c0
    eta: "2027-01-04T19:55:40Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-04T15:55:26Z"
      hash: 715d5c31a777a22d97a47719591dd621827c06e5d31c644d00749ad66ee5ce0b
      minor: 2
      total: 2
    progress: 0/2
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":1000000000},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-04T15:56:06Z"
    total: 2
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      startedAt: "2027-01-04T15:56:17Z"
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: wave canaries is not complete
        reason: WaitingForWave
        since: "2027-01-04T15:56:06Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:18Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-blocked
    name: waits-blocked-be63e
    namespace: fleet
    resourceVersion: "3460"
    uid: 73fbe2f1-fa63-4e43-9771-e4d8a86964c7
  spec:
    number: 1
    policy:
      name: waits-blocked
      uid: 11371eeb-ac81-4ea3-a003-6ea53cffffa7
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
    - lastTransitionTime: "2027-01-04T15:55:24Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:56:32Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:56Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "True"
      type: Stalled
    digest: 1bdeba500e738ef0dca70a5b0fdc1c0f9f4b50a4a43f3ec126d70b62eb0fe03d
    frozenByName: 1
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-04T15:55:47Z"
      hash: 14da69c62a5c59fd8d2ac7c5dea392d88473d7fb3ecea24c2cb7b473857f3745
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
      since: "2027-01-04T15:56:32Z"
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
    creationTimestamp: "2027-01-04T15:55:18Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-cancelled
    name: waits-cancelled-90335
    namespace: fleet
    resourceVersion: "3449"
    uid: 888a7fad-36f0-43b9-a1bb-acfc3dbfdb51
  spec:
    number: 1
    policy:
      name: waits-cancelled
      uid: 71810a22-1691-4422-bb2f-57076dd4aa52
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
    - at: "2027-01-04T15:56:28Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-cancelled
      reason: wrong image
      reference: CHG0042
      specHash: 3144b116aa397839
      uid: 0428dad7-cd6b-4f3a-98c1-07c6b887f089
      verb: Cancel
    artifacts:
    - cancelled: true
      evidence: Untested
      name: v1.33.7 with image=image-july
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:24Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:56:28Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:56:28Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Stalled
    digest: 9401233429c47a677f596d961f089bd87ac4da0ca83b021e9260ced8d2f9face
    endedAt: "2027-01-04T15:56:29Z"
    frozenByName: 1
    observedGeneration: 1
    phase: Cancelled
    plan:
      committedAt: "2027-01-04T15:55:45Z"
      hash: 14da69c62a5c59fd8d2ac7c5dea392d88473d7fb3ecea24c2cb7b473857f3745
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
    creationTimestamp: "2027-01-04T15:55:21Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-continued
    name: waits-continued-f0e9d
    namespace: fleet
    resourceVersion: "3490"
    uid: 0883b0bd-41bf-4996-a85a-b9d6d1f1ed40
  spec:
    number: 1
    policy:
      name: waits-continued
      uid: 719a529f-5e75-455e-bcc3-b928429d84f1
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
    - lastTransitionTime: "2027-01-04T15:55:32Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:32Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:32Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: ef08992040587d3dbb52e1e122fb6237a8d8b324b82d61d5620538024368ecc4
    eta: "2027-01-04T17:55:41Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-04T15:55:50Z"
      hash: c7b4f9a65d3378531c3de48cb7e447307cee864b0783979a5ddc782111f8c93c
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-04T15:56:09Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-04T15:56:18Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:57:10Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-expedited
    name: waits-expedited-74e05
    namespace: fleet
    resourceVersion: "3748"
    uid: f23a3b54-ef57-42a4-97af-18e1a507b8db
  spec:
    number: 1
    policy:
      name: waits-expedited
      uid: cfa27088-12a9-49e8-afc7-c7b2d91f5358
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
    - at: "2027-01-04T15:57:10Z"
      by: windlass-test
      message: v1.33.7 is expedited by windlass-test until 2027-01-06T15:57:08Z, with
        soaks of at most 30m
      name: expedite-waits-expedited-7nrml
      reason: CVE-2027-1234
      verb: Expedite
    artifacts:
    - evidence: Untested
      name: v1.33.7 with image=image-july
    conditions:
    - lastTransitionTime: "2027-01-04T15:57:10Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:57:10Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:57:10Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Stalled
    digest: b167d55e86650b004e42d4a130e7fff8867feeac0f38385eee34292ed65787b2
    frozenByName: 1
    nextCheckTime: "2027-01-06T15:57:08Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-04T15:57:10Z"
      hash: 14da69c62a5c59fd8d2ac7c5dea392d88473d7fb3ecea24c2cb7b473857f3745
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
      since: "2027-01-04T15:57:10Z"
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
        since: "2027-01-04T15:57:10Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:17Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-frozen
    name: waits-frozen-a3f91
    namespace: fleet
    resourceVersion: "3086"
    uid: 98f57940-5642-4cea-8052-23a8fa1bc1dd
  spec:
    number: 1
    policy:
      name: waits-frozen
      uid: 8b810d09-5c8f-410a-9f0e-37ffab02bfae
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
    - lastTransitionTime: "2027-01-04T15:55:23Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:23Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:58Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Stalled
    digest: f7f688484558ebbb482a0d5d28e7cf4790657fcc7514b2d693e659dff38e9544
    frozenByName: 1
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-04T15:55:39Z"
      hash: b7bad86dee4cd26d88f25c63936480afd5ffe4bf0516fb7dc4a954b41ed73baa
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
      since: "2027-01-04T15:55:58Z"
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
        since: "2027-01-04T15:55:58Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:18Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-halted
    name: waits-halted-0cbcb
    namespace: fleet
    resourceVersion: "3551"
    uid: 33ff0158-a255-47f3-a95b-e5246581a2f0
  spec:
    number: 1
    policy:
      name: waits-halted
      uid: 0d6a234f-8d21-45ed-9f23-0b7bce3c5cf9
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
    - lastTransitionTime: "2027-01-04T15:55:25Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:56:36Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:56:36Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: 4903e42a886f6f19066e952e58108ce11d999baacefd0d89e57a972d295a09cc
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
      committedAt: "2027-01-04T15:55:48Z"
      hash: 4a36dd5a98acf1b93be3a78058f022f7231a2e5023c4cf647c28d56705827cb7
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-04T15:56:01Z"
    total: 1
    until: act
    waiting:
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      reason: CanaryFailed
      since: "2027-01-04T15:56:36Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      startedAt: "2027-01-04T15:56:15Z"
    - completedAt: "2027-01-04T15:56:01Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-04T15:56:01Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:56:41Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-incident
    name: waits-incident-a6131
    namespace: fleet
    resourceVersion: "3717"
    uid: 9ed9ddf7-3af9-4bf2-b968-bb7212db2804
  spec:
    number: 1
    policy:
      name: waits-incident
      uid: c1fb7325-ff57-4be8-956c-fd63ea5b3505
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
    - lastTransitionTime: "2027-01-04T15:56:43Z"
      message: 'canary provider/shop/waits-incident failed: no progress for 15s (machine.timeout):
        machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet v1.33.4.
        Its node image has the wrong version: correct it in the catalog or the policy'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:57:04Z"
      message: 'canary provider/shop/waits-incident failed: no progress for 15s (machine.timeout):
        machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet v1.33.4.
        Its node image has the wrong version: correct it in the catalog or the policy'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:57:04Z"
      message: 'canary provider/shop/waits-incident failed: no progress for 15s (machine.timeout):
        machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet v1.33.4.
        Its node image has the wrong version: correct it in the catalog or the policy'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: 3a630bc090c30363471713ac52cce463f33f105ca99e5f6a154beb0e347e593e
    failed: 1
    failing:
    - message: 'no progress for 15s (machine.timeout): machine waits-incident-cp-0-new
        was created for v1.34.3 but runs kubelet v1.33.4. Its node image has the wrong
        version: correct it in the catalog or the policy; Cluster API continues to
        upgrade CK8sControlPlane/waits-incident-cp whenever it can; not upgraded:
        MachineDeployment/waits-incident-a. Cluster API may not remediate these pools
        until they are'
      name: provider/shop/waits-incident
    nextCheckTime: "2027-01-04T16:57:04Z"
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-04T15:56:44Z"
      hash: 27592a122fc9bc8838be4978709b8a9389792e2552bdef6975ef92d53a187e61
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-04T15:56:45Z"
    total: 1
    until: "2027-01-04T16:57:04Z"
    waiting:
      message: 'canary provider/shop/waits-incident failed: no progress for 15s (machine.timeout):
        machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet v1.33.4.
        Its node image has the wrong version: correct it in the catalog or the policy;
        the hub retries a cluster once if its late machine joins'
      reason: CanaryFailed
      since: "2027-01-04T15:57:04Z"
      until: "2027-01-04T16:57:04Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      startedAt: "2027-01-04T15:56:47Z"
    - completedAt: "2027-01-04T15:56:45Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-04T15:56:45Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:18Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-moved
    name: waits-moved-0d3e9
    namespace: fleet
    resourceVersion: "3715"
    uid: 74141adf-9775-4d01-a226-25364e2313b2
  spec:
    number: 1
    policy:
      name: waits-moved
      uid: 6a19fe9e-e2f1-4251-81cc-914e6d93aab8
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
    - lastTransitionTime: "2027-01-04T15:55:26Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:56:42Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:26Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Stalled
    digest: b5cef4e3f63d1ab3ada6d92f3448f50dc1e6718d009d91a06bebee76a30c017a
    observedGeneration: 1
    phase: Paused
    plan:
      committedAt: "2027-01-04T15:55:49Z"
      hash: 343c2bdcd615d4dba726317f55c30bff7e684c58aaa2bf04f07fe3aef3889da1
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-04T15:56:04Z"
    total: 1
    until: event
    waiting:
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      reason: ChannelMoved
      since: "2027-01-04T15:56:42Z"
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-04T15:56:16Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:23Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-restarted
    name: waits-restarted-9f16d
    namespace: fleet
    resourceVersion: "3774"
    uid: 55aae1ca-4d1f-41b5-a132-52f3d17aab77
  spec:
    number: 1
    policy:
      name: waits-restarted
      uid: a2224ecc-11d4-4f04-8eae-769fe5cb5954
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
    - at: "2027-01-04T15:57:11Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-restarted
      reason: wrong image
      reference: CHG0042
      specHash: ae7a422396b90498
      uid: d45240c9-9ac1-4997-bc0e-076e46031cf5
      verb: Cancel
    artifacts:
    - cancelled: true
      evidence: Untested
      name: v1.33.7 with image=image-july
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:42Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:57:11Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:57:11Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Stalled
    digest: 992e7948df7da39d2b03f77dec37944a70b12f823f3b28f68183a29191dc5ef4
    endedAt: "2027-01-04T15:57:12Z"
    frozenByName: 1
    observedGeneration: 1
    phase: Cancelled
    plan:
      committedAt: "2027-01-04T15:55:54Z"
      hash: 14da69c62a5c59fd8d2ac7c5dea392d88473d7fb3ecea24c2cb7b473857f3745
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
    creationTimestamp: "2027-01-04T15:57:13Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-restarted
    name: waits-restarted-b3049
    namespace: fleet
    resourceVersion: "3794"
    uid: 7d70e379-8158-4f71-b7f8-2442c7b55d4b
  spec:
    action: restart-waits-restarted-9f16d-n54m5
    number: 2
    policy:
      name: waits-restarted
      uid: a2224ecc-11d4-4f04-8eae-769fe5cb5954
    restart:
      at: "2027-01-04T15:57:13Z"
      by: windlass-test
      message: it follows rollout waits-restarted-9f16d
      name: restart-waits-restarted-9f16d-n54m5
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
    - lastTransitionTime: "2027-01-04T15:57:14Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:57:14Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:57:15Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Stalled
    digest: 2d7281856c5ef3b8a500661537d2286b41215881d229d1c2a184eb0af11d4f8c
    frozenByName: 1
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-04T15:57:14Z"
      hash: 14da69c62a5c59fd8d2ac7c5dea392d88473d7fb3ecea24c2cb7b473857f3745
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
      since: "2027-01-04T15:57:15Z"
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
        since: "2027-01-04T15:57:15Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:13Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
    name: waves-17788
    namespace: fleet
    resourceVersion: "3179"
    uid: 9587b3cb-8515-45b2-a43e-de502c50a328
  spec:
    number: 1
    policy:
      name: waves
      uid: 4cd3cf03-b0bd-4ba9-8aaa-ee80a5c08703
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
    - lastTransitionTime: "2027-01-04T15:55:16Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:16Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:16Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 1b48e481f9b0dcba1510d1bb9fb534a8d7fce0084a21b2019eb9ddbf03c37ed6
    eta: "2027-01-04T19:55:35Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-04T15:55:20Z"
      hash: d1801a38eccb3c014e7dd11cad61e6b39ed7efa5d5fca2e69bc15ced0b999375
      patch: 5
      total: 5
    progress: 0/5
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"first","maxConcurrency":4},{"name":"rest","maxConcurrency":1,"approvals":1}],"calendars":[{"name":"always","hash":"69b8ebb30443ad6d34f213011b1c34a1335538fbd06bb6f28138e1dc4e7edc83"}],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2027-01-04T15:55:26Z"
    total: 5
    wave: first
    waves:
    - active: 4
      maxConcurrency: 4
      name: first
      phase: Progressing
      planned: 4
      startedAt: "2027-01-04T15:56:07Z"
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
        since: "2027-01-04T15:55:26Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:17Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: canceled
      fleet.windlass.dev/policy: canceled
      fleet.windlass.dev/rollout: canceled-8dbc0
      fleet.windlass.dev/wave: rest
    name: canceled-8dbc0-ca5f01085e
    namespace: fleet
    resourceVersion: "3481"
    uid: 9aa2f1b3-b329-4e26-8a65-741fb9702fee
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-04T15:55:13Z"
    canary: false
    cluster:
      name: canceled
      namespace: shop
      uid: 6f840cf6-d522-4c96-a129-e11b91a7da1c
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
      endAt: "2027-01-04T17:55:27Z"
      startAt: "2027-01-04T15:55:17Z"
    rollout:
      name: canceled-8dbc0
      uid: 74e4a2aa-18ec-4633-886a-3b7bbc36f7b4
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
      name: k8sd-canceled-ca5f01085e
      uid: e1c04ab9-6530-4d59-9599-9c0bbbb1fcf2
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:17Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:50Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:17Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: canceled-cp-1
    currentWindow: "2027-01-04T15:56:03Z"
    lastProgressAt: "2027-01-04T15:56:17Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: canceled-cp-1
      owner: canceled-cp
      startedAt: "2027-01-04T15:56:25Z"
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
      endedAt: "2027-01-04T15:56:17Z"
      kubelet: v1.33.9
      name: canceled-cp-0
      owner: canceled-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:56:03Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
      1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-04T15:55:53Z"
      kind: CK8sControlPlane
      name: canceled-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-04T15:55:57Z"
        state: Applied
    - kind: MachineDeployment
      name: canceled-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-04T15:56:17Z"
    since: "2027-01-04T15:55:57Z"
    startedAt: "2027-01-04T15:55:50Z"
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
    creationTimestamp: "2027-01-04T15:55:21Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: committed
      fleet.windlass.dev/policy: committed
      fleet.windlass.dev/rollout: committed-62543
      fleet.windlass.dev/wave: rest
    name: committed-62543-e414ba35e3
    namespace: fleet
    resourceVersion: "3347"
    uid: 2943b886-f9ad-4483-b986-4147cee0e749
  spec:
    artifact: v1.34.3
    behindAtStart: "2027-01-04T15:55:21Z"
    behindSince: "2027-01-04T15:55:17Z"
    canary: false
    cluster:
      name: committed
      namespace: shop
      uid: 10cc07ea-cd7b-4739-a2f8-1d2f4c5cbd1f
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
      endAt: "2027-01-04T18:10:31Z"
      startAt: "2027-01-04T15:55:21Z"
    repository:
      name: clusters
      syncTimeout: 15m0s
    rollout:
      name: committed-62543
      uid: c3a27300-3f60-465f-920e-7107affabb7f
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
      name: provider-committed-e414ba35e3
      uid: 8b2bb87b-3400-4361-a218-395f8699c5a0
  status:
    claimed: true
    commit:
      base: 9c35183f67fb8993aa8bfaf9c86b224f23c32c98
      edits:
      - from: v1.33.4
        id: c09bd6db8cd63941
        to: v1.34.3
      hash: b9040e7008d118a309e5e17e7a5898fd9b4f4508
      missing:
      - the version of CK8sControlPlane/committed-cp
      - the version of MachineDeployment/committed-a
      since: "2027-01-04T15:56:21Z"
      templates:
        CK8sControlPlane/committed-cp: committed-cp
        MachineDeployment/committed-a: committed-a,committed-a
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:22Z"
      message: waiting for the GitOps tool to apply commit b9040e7008d1 of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:56:10Z"
      message: waiting for the GitOps tool to apply commit b9040e7008d1 of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:22Z"
      message: waiting for the GitOps tool to apply commit b9040e7008d1 of ClusterRepository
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
    message: waiting for the GitOps tool to apply commit b9040e7008d1 of ClusterRepository
      clusters
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-04T15:56:15Z"
      kind: CK8sControlPlane
      name: committed-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-04T15:56:22Z"
        state: Accepted
    - hold:
        since: "2027-01-04T15:56:14Z"
        state: Applied
      kind: MachineDeployment
      name: committed-a
      phase: Pending
      role: Workers
      total: 1
      write:
        since: "2027-01-04T15:56:22Z"
        state: Accepted
    phase: Progressing
    reason: WaitingForSync
    runSeconds: 5
    since: "2027-01-04T15:56:22Z"
    startedAt: "2027-01-04T15:56:10Z"
    summary:
      cluster: provider/shop/committed
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: "2027-01-04T16:11:21Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:13Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: ended
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-4cb42
      fleet.windlass.dev/wave: rest
    name: ended-4cb42-7dad11ed64
    namespace: fleet
    resourceVersion: "3506"
    uid: c8ea308e-c52c-4936-9b39-badb7784b647
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-04T15:55:12Z"
    canary: false
    cluster:
      name: ended
      namespace: shop
      uid: 0c2e5f96-4ffe-44e4-8873-b4865aab55fe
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
      endAt: "2027-01-04T17:55:23Z"
      startAt: "2027-01-04T15:55:13Z"
    rollout:
      name: ended-4cb42
      uid: 45ea8dd8-42fb-4b94-86af-d8ab59720aca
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
      name: k8sd-ended-7dad11ed64
      uid: 3e9c2990-b097-4db8-ad47-9beea544bf38
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-04T15:56:37Z"
      message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade
        was not checked (no workload access)'
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:56:37Z"
      message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade
        was not checked (no workload access)'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:13Z"
      message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade
        was not checked (no workload access)'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2027-01-04T15:55:26Z"
    endedAt: "2027-01-04T15:56:37Z"
    lastProgressAt: "2027-01-04T15:56:22Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-04T15:56:22Z"
      kubelet: v1.33.9
      name: ended-a-0
      owner: ended-a
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:56:12Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-04T15:55:58Z"
      kubelet: v1.33.9
      name: ended-cp-2
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:55:51Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-04T15:55:47Z"
      kubelet: v1.33.9
      name: ended-cp-1
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:55:38Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-04T15:55:31Z"
      kubelet: v1.33.9
      name: ended-cp-0
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:55:26Z"
      state: Idle
    maxAttempts: 3
    message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade was
      not checked (no workload access)'
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-04T15:55:24Z"
      kind: CK8sControlPlane
      name: ended-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-04T15:55:24Z"
        state: Applied
    - done: 1
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-04T15:56:02Z"
      kind: MachineDeployment
      name: ended-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-04T15:56:11Z"
        state: Applied
    phase: Succeeded
    provenSince: "2027-01-04T15:56:24Z"
    reason: Proven
    runSeconds: 15
    settled: true
    since: "2027-01-04T15:56:37Z"
    startedAt: "2027-01-04T15:55:18Z"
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
    creationTimestamp: "2027-01-04T15:55:23Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: imaged
      fleet.windlass.dev/policy: imaged
      fleet.windlass.dev/rollout: imaged-ce4e6
      fleet.windlass.dev/wave: rest
    name: imaged-ce4e6-9d1cee66d6
    namespace: fleet
    resourceVersion: "3184"
    uid: bbf3feb1-7475-448f-8c96-13cbd9b5d4a5
  spec:
    artifact: v1.33.4 with image=image-july
    behindSince: "2027-01-04T15:55:14Z"
    canary: false
    cluster:
      name: imaged
      namespace: shop
      uid: a179585c-f0fa-4e0f-abac-185e4c48b8c8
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
      endAt: "2027-01-04T17:55:32Z"
      startAt: "2027-01-04T15:55:22Z"
    rollout:
      name: imaged-ce4e6
      uid: 93fdee53-3a92-4a99-ab7e-839add78a651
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
      name: provider-imaged-9d1cee66d6
      uid: 4d4c10e0-89fc-454e-bc2e-48ca5ca0dcc0
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:23Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:55Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:23Z"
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
    - grantedAt: "2027-01-04T15:55:59Z"
      kind: CK8sControlPlane
      name: imaged-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-04T15:56:05Z"
        state: Applied
      written: true
    - hold:
        since: "2027-01-04T15:55:59Z"
        state: Applied
      kind: MachineDeployment
      name: imaged-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2027-01-04T15:56:05Z"
        state: Applied
      written: true
    phase: Progressing
    reason: ReplacementBlocked
    runningSince: "2027-01-04T15:55:58Z"
    since: "2027-01-04T15:56:02Z"
    startedAt: "2027-01-04T15:55:55Z"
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
    creationTimestamp: "2027-01-04T15:57:23Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: kept-rest
      fleet.windlass.dev/policy: minor-1-33-kept
      fleet.windlass.dev/rollout: minor-1-33-kept-9a45e
      fleet.windlass.dev/wave: kept-rest
    name: minor-1-33-kept-9a45e-a7a86da81a
    namespace: fleet
    resourceVersion: "3841"
    uid: f0a3f3b7-6cef-404d-852f-d170d93d8d0d
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: kept-rest
      namespace: shop
      uid: 10966dd7-d4a7-42ff-ad33-ab756244822c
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
      endAt: "2027-01-05T19:57:43Z"
      startAt: "2027-01-05T17:57:33Z"
    rollout:
      name: minor-1-33-kept-9a45e
      uid: 597a81b3-90d2-40fb-aab2-6b2249622212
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
      name: k8sd-kept-rest-a7a86da81a
      uid: 91f39269-db4c-4449-95a6-912c3d467872
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:57:23Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:57:23Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:57:23Z"
      message: waiting for its turn in the wave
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
    message: waiting for its turn in the wave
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
    since: "2027-01-04T15:57:23Z"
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
    creationTimestamp: "2027-01-04T15:57:23Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: kept-canary
      fleet.windlass.dev/policy: minor-1-33-kept
      fleet.windlass.dev/rollout: minor-1-33-kept-9a45e
      fleet.windlass.dev/wave: canaries
    name: minor-1-33-kept-9a45e-e440bf3538
    namespace: fleet
    resourceVersion: "4102"
    uid: 75666016-b619-48f2-81fa-435c3f7087e6
  spec:
    artifact: v1.33.9
    canary: true
    cluster:
      name: kept-canary
      namespace: shop
      uid: 7da7f543-336e-43d1-9956-b7bc114d1787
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
      endAt: "2027-01-04T17:57:33Z"
      startAt: "2027-01-04T15:57:23Z"
    rollout:
      name: minor-1-33-kept-9a45e
      uid: 597a81b3-90d2-40fb-aab2-6b2249622212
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
      name: k8sd-kept-canary-e440bf3538
      uid: 673d54e5-4daf-405c-9027-1f8a4b7ca8d3
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-04T15:57:23Z"
      message: 'CK8sControlPlane/kept-canary-cp: machine kept-canary-cp-2 is being
        upgraded, 2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:57:25Z"
      message: 'CK8sControlPlane/kept-canary-cp: machine kept-canary-cp-2 is being
        upgraded, 2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:57:23Z"
      message: 'CK8sControlPlane/kept-canary-cp: machine kept-canary-cp-2 is being
        upgraded, 2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: kept-canary-cp-2
    currentWindow: "2027-01-04T15:57:31Z"
    lastProgressAt: "2027-01-04T15:57:42Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.32.3
      name: kept-canary-cp-2
      owner: kept-canary-cp
      startedAt: "2027-01-04T15:57:44Z"
      state: InProgress
    - architecture: amd64
      kubelet: v1.32.3
      name: kept-canary-a-0
      owner: kept-canary-a
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-04T15:57:42Z"
      kubelet: v1.33.9
      name: kept-canary-cp-1
      owner: kept-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:57:37Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-04T15:57:34Z"
      kubelet: v1.33.9
      name: kept-canary-cp-0
      owner: kept-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:57:31Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/kept-canary-cp: machine kept-canary-cp-2 is being upgraded,
      2 of 3 done'
    observedGeneration: 2
    owners:
    - done: 2
      grantedAt: "2027-01-04T15:57:27Z"
      kind: CK8sControlPlane
      name: kept-canary-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-04T15:57:28Z"
        state: Applied
    - kind: MachineDeployment
      name: kept-canary-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-04T15:57:42Z"
    since: "2027-01-04T15:57:28Z"
    startedAt: "2027-01-04T15:57:25Z"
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
    creationTimestamp: "2027-01-04T15:57:23Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: stopped
      fleet.windlass.dev/policy: minor-1-33-stopped
      fleet.windlass.dev/rollout: minor-1-33-stopped-37e36
      fleet.windlass.dev/wave: canaries
    name: minor-1-33-stopped-37e36-84ed533ca2
    namespace: fleet
    resourceVersion: "4103"
    uid: 8c5f8ad5-7bcf-40fb-9f32-63cfe5a6e372
  spec:
    artifact: v1.33.9
    canary: true
    cluster:
      name: stopped
      namespace: shop
      uid: 9617c2a7-d829-4acc-8f19-1bca99dc8a03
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
      endAt: "2027-01-04T17:57:33Z"
      startAt: "2027-01-04T15:57:23Z"
    rollout:
      name: minor-1-33-stopped-37e36
      uid: ada0e8fc-e9cc-4b31-93b4-61ee2c104c76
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
      name: k8sd-stopped-84ed533ca2
      uid: e4746540-27bc-4fb6-a492-df111f33c688
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-04T15:57:24Z"
      message: 'CK8sControlPlane/stopped-cp: machine stopped-cp-2 is being upgraded,
        2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:57:25Z"
      message: 'CK8sControlPlane/stopped-cp: machine stopped-cp-2 is being upgraded,
        2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:57:24Z"
      message: 'CK8sControlPlane/stopped-cp: machine stopped-cp-2 is being upgraded,
        2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: stopped-cp-2
    currentWindow: "2027-01-04T15:57:29Z"
    lastProgressAt: "2027-01-04T15:57:39Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.32.3
      name: stopped-cp-2
      owner: stopped-cp
      startedAt: "2027-01-04T15:57:42Z"
      state: InProgress
    - architecture: amd64
      kubelet: v1.32.3
      name: stopped-a-0
      owner: stopped-a
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-04T15:57:39Z"
      kubelet: v1.33.9
      name: stopped-cp-1
      owner: stopped-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:57:35Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-04T15:57:32Z"
      kubelet: v1.33.9
      name: stopped-cp-0
      owner: stopped-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:57:29Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/stopped-cp: machine stopped-cp-2 is being upgraded,
      2 of 3 done'
    observedGeneration: 2
    owners:
    - done: 2
      grantedAt: "2027-01-04T15:57:26Z"
      kind: CK8sControlPlane
      name: stopped-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-04T15:57:27Z"
        state: Applied
    - kind: MachineDeployment
      name: stopped-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-04T15:57:39Z"
    since: "2027-01-04T15:57:27Z"
    startedAt: "2027-01-04T15:57:25Z"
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
    creationTimestamp: "2027-01-04T15:55:34Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: proposed
      fleet.windlass.dev/policy: proposed
      fleet.windlass.dev/rollout: proposed-71268
      fleet.windlass.dev/wave: rest
    name: proposed-71268-e6f54ad6c4
    namespace: fleet
    resourceVersion: "3386"
    uid: 2663ee59-09e1-4438-b196-f18f06797630
  spec:
    artifact: v1.34.3
    behindAtStart: "2027-01-04T15:55:21Z"
    behindSince: "2027-01-04T15:55:21Z"
    canary: false
    cluster:
      name: proposed
      namespace: shop
      uid: d60135ae-08e7-4285-b574-631c94ae7813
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
      endAt: "2027-01-04T18:10:43Z"
      startAt: "2027-01-04T15:55:33Z"
    repository:
      name: reviewed
      syncTimeout: 15m0s
    rollout:
      name: proposed-71268
      uid: 36baa96b-7f69-4b46-b1a4-a0ccf9c2504d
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
      name: provider-proposed-e6f54ad6c4
      uid: d6906127-6da6-4a0b-b8e1-b74ddfacf478
  status:
    claimed: true
    commit:
      base: 9c35183f67fb8993aa8bfaf9c86b224f23c32c98
      edits:
      - from: v1.33.4
        id: 78c5fc5f4b9aaecc
        to: v1.34.3
      missing:
      - the version of CK8sControlPlane/proposed-cp
      - the version of MachineDeployment/proposed-a
      proposal:
        branch: windlass/provider/shop/proposed/v1.34.3-5e15e4bcc476
        edits: 8cbd45feec8934bb5657ef86247ae882
        hash: 46254e2cd6530148b68dfbae360a0bee40dd39ab
        since: "2027-01-04T15:56:21Z"
        values:
        - f1f2a3138b840de7c7
      since: "2027-01-04T15:56:21Z"
      templates:
        CK8sControlPlane/proposed-cp: proposed-cp
        MachineDeployment/proposed-a: proposed-a,proposed-a
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:37Z"
      message: branch windlass/provider/shop/proposed/v1.34.3-5e15e4bcc476 of ClusterRepository
        reviewed awaits its merge into main
      observedGeneration: 2
      reason: WaitingForMerge
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:56:15Z"
      message: branch windlass/provider/shop/proposed/v1.34.3-5e15e4bcc476 of ClusterRepository
        reviewed awaits its merge into main
      observedGeneration: 2
      reason: WaitingForMerge
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:37Z"
      message: branch windlass/provider/shop/proposed/v1.34.3-5e15e4bcc476 of ClusterRepository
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
    message: branch windlass/provider/shop/proposed/v1.34.3-5e15e4bcc476 of ClusterRepository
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
    runSeconds: 5
    since: "2027-01-04T15:56:27Z"
    startedAt: "2027-01-04T15:56:15Z"
    summary:
      cluster: provider/shop/proposed
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: "2027-01-07T15:56:21Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:55:17Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: rejected
      fleet.windlass.dev/policy: rejected
      fleet.windlass.dev/rollout: rejected-c7ee6
      fleet.windlass.dev/wave: rest
    name: rejected-c7ee6-c4e1490bdb
    namespace: fleet
    resourceVersion: "2580"
    uid: a7503c5d-d060-4815-8611-67b153ecab66
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-04T15:55:14Z"
    canary: false
    cluster:
      name: rejected
      namespace: shop
      uid: 6a7d83ee-410a-4dea-b686-badfa4963952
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
      endAt: "2027-01-04T17:55:27Z"
      startAt: "2027-01-04T15:55:17Z"
    rollout:
      name: rejected-c7ee6
      uid: 33e9f178-1972-4b75-81e1-9252c7d2e6c0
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
      name: beside-rejected-c4e1490bdb
      uid: 85dbc8b3-a3e1-4ef4-a5db-53a8385cb4d4
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:17Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:17Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:17Z"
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
    since: "2027-01-04T15:55:17Z"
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
    creationTimestamp: "2027-01-04T15:55:20Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: replaced
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-c231a
      fleet.windlass.dev/wave: canaries
    name: replaced-c231a-1615c26ff5
    namespace: fleet
    resourceVersion: "3500"
    uid: a5aea1d3-ba77-42dd-af70-f37b996c7e9d
  spec:
    artifact: v1.34.3
    behindAtStart: "2027-01-04T15:55:21Z"
    behindSince: "2027-01-04T15:55:17Z"
    canary: true
    cluster:
      name: replaced
      namespace: shop
      uid: f929badc-81b0-4c8b-ac39-0a8c40f77f24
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
      endAt: "2027-01-04T17:55:29Z"
      startAt: "2027-01-04T15:55:19Z"
    rollout:
      name: replaced-c231a
      uid: 83320727-88f9-4def-a70b-482741cefd23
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
      name: provider-replaced-1615c26ff5
      uid: 539b39ff-6b24-46c7-96f5-0046960ca048
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:20Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:56:08Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:20Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/replaced-cp
    currentWindow: "2027-01-04T15:56:21Z"
    lastProgressAt: "2027-01-04T15:56:22Z"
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
      endedAt: "2027-01-04T15:56:22Z"
      kubelet: v1.34.3
      name: replaced-cp-0-new
      owner: replaced-cp
      release: clusterAPI=v1.34.3
      startedAt: "2027-01-04T15:56:21Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
      1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-04T15:56:12Z"
      joined: true
      kind: CK8sControlPlane
      name: replaced-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-04T15:56:15Z"
        state: Applied
      written: true
    - kind: MachineDeployment
      name: replaced-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-04T15:56:22Z"
    since: "2027-01-04T15:56:15Z"
    startedAt: "2027-01-04T15:56:08Z"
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
    creationTimestamp: "2027-01-04T15:55:19Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: queued
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-c231a
      fleet.windlass.dev/wave: rest
    name: replaced-c231a-4807b079ee
    namespace: fleet
    resourceVersion: "2638"
    uid: 81c8eb45-9982-47b2-8025-d75f1324e0b8
  spec:
    artifact: v1.34.3
    behindSince: "2027-01-04T15:55:17Z"
    canary: false
    cluster:
      name: queued
      namespace: shop
      uid: 6d7d4ab1-2af0-4d80-84bc-9171d1223e59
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
      endAt: "2027-01-04T19:55:40Z"
      startAt: "2027-01-04T17:55:30Z"
    rollout:
      name: replaced-c231a
      uid: 83320727-88f9-4def-a70b-482741cefd23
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
      name: provider-queued-4807b079ee
      uid: 3f12327f-3c06-4848-bf53-3a8c3ed04bc9
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:20Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:20Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:20Z"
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
    since: "2027-01-04T15:55:20Z"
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
      fleet.windlass.dev/predicted-generation: "3"
    creationTimestamp: "2027-01-04T15:55:24Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-blocked
      fleet.windlass.dev/rollout: waits-blocked-be63e
      fleet.windlass.dev/wave: rest
    name: waits-blocked-be63e-45ec8ad99f
    namespace: fleet
    resourceVersion: "3463"
    uid: 7a6ca646-4dac-4bb2-9854-a905cf31d162
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-04T15:55:15Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 2ae8d2cc-883e-4942-a9da-d31c418cb39e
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
      name: waits-blocked-be63e
      uid: 73fbe2f1-fa63-4e43-9771-e4d8a86964c7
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
      name: provider-idle-45ec8ad99f
      uid: a7e73173-461f-4fe7-a741-c31155ec395a
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:25Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:25Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:25Z"
      message: waiting for its turn in the wave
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
    message: waiting for its turn in the wave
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
    since: "2027-01-04T15:56:33Z"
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
      fleet.windlass.dev/predicted-generation: "3"
    creationTimestamp: "2027-01-04T15:55:24Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-90335
      fleet.windlass.dev/wave: rest
    name: waits-cancelled-90335-45ec8ad99f
    namespace: fleet
    resourceVersion: "3432"
    uid: 728864b6-5f91-4af1-a4a3-5e218fcb530c
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-04T15:55:15Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 2ae8d2cc-883e-4942-a9da-d31c418cb39e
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
      name: waits-cancelled-90335
      uid: 888a7fad-36f0-43b9-a1bb-acfc3dbfdb51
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
      name: provider-idle-45ec8ad99f
      uid: a7e73173-461f-4fe7-a741-c31155ec395a
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:25Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:25Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:25Z"
      message: waiting for its turn in the wave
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
    message: waiting for its turn in the wave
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
    since: "2027-01-04T15:56:30Z"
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
    creationTimestamp: "2027-01-04T15:55:32Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: waits-continued
      fleet.windlass.dev/policy: waits-continued
      fleet.windlass.dev/rollout: waits-continued-f0e9d
      fleet.windlass.dev/wave: rest
    name: waits-continued-f0e9d-be7a4d5f3c
    namespace: fleet
    resourceVersion: "3571"
    uid: c0a58de5-9b09-4334-b453-0999c243b7b7
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-04T15:55:18Z"
    canary: false
    cluster:
      name: waits-continued
      namespace: shop
      uid: a1165cf3-709b-4830-8bfd-420f2904fa0b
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
      endAt: "2027-01-04T17:55:41Z"
      startAt: "2027-01-04T15:55:31Z"
    rollout:
      name: waits-continued-f0e9d
      uid: 0883b0bd-41bf-4996-a85a-b9d6d1f1ed40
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
      name: k8sd-waits-continued-be7a4d5f3c
      uid: 2030000c-2ed1-401c-beb6-8b30444c1924
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:32Z"
      message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1
        is being upgraded, 1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:56:10Z"
      message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1
        is being upgraded, 1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:32Z"
      message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1
        is being upgraded, 1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: waits-continued-cp-1
    currentWindow: "2027-01-04T15:56:28Z"
    lastProgressAt: "2027-01-04T15:56:32Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: waits-continued-cp-1
      owner: waits-continued-cp
      startedAt: "2027-01-04T15:56:37Z"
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
      endedAt: "2027-01-04T15:56:32Z"
      kubelet: v1.33.9
      name: waits-continued-cp-0
      owner: waits-continued-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:56:28Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1 is
      being upgraded, 1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-04T15:56:18Z"
      kind: CK8sControlPlane
      name: waits-continued-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-04T15:56:22Z"
        state: Applied
    - kind: MachineDeployment
      name: waits-continued-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-04T15:56:32Z"
    since: "2027-01-04T15:56:22Z"
    startedAt: "2027-01-04T15:56:10Z"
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
    creationTimestamp: "2027-01-04T15:57:10Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-expedited
      fleet.windlass.dev/rollout: waits-expedited-74e05
      fleet.windlass.dev/wave: rest
    name: waits-expedited-74e05-45ec8ad99f
    namespace: fleet
    resourceVersion: "3767"
    uid: 2cfd4f7a-8982-41c7-81e2-95a5c042f208
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-04T15:55:15Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 2ae8d2cc-883e-4942-a9da-d31c418cb39e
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
      name: waits-expedited-74e05
      uid: f23a3b54-ef57-42a4-97af-18e1a507b8db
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
      name: provider-idle-45ec8ad99f
      uid: a7e73173-461f-4fe7-a741-c31155ec395a
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:57:10Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:57:10Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:57:10Z"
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
    since: "2027-01-04T15:57:12Z"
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
    creationTimestamp: "2027-01-04T15:55:23Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-frozen
      fleet.windlass.dev/rollout: waits-frozen-a3f91
      fleet.windlass.dev/wave: rest
    name: waits-frozen-a3f91-45ec8ad99f
    namespace: fleet
    resourceVersion: "3091"
    uid: a7216faf-3a89-40dc-8b95-c1e8bbf54543
  spec:
    artifact: v1.33.4 with image=image-july
    behindSince: "2027-01-04T15:55:15Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 2ae8d2cc-883e-4942-a9da-d31c418cb39e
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
      name: waits-frozen-a3f91
      uid: 98f57940-5642-4cea-8052-23a8fa1bc1dd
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
      name: provider-idle-45ec8ad99f
      uid: a7e73173-461f-4fe7-a741-c31155ec395a
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:24Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:24Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:24Z"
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
    since: "2027-01-04T15:55:59Z"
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
    creationTimestamp: "2027-01-04T15:55:25Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: waits-halted
      fleet.windlass.dev/policy: waits-halted
      fleet.windlass.dev/rollout: waits-halted-0cbcb
      fleet.windlass.dev/wave: canaries
    name: waits-halted-0cbcb-1647be4637
    namespace: fleet
    resourceVersion: "3524"
    uid: 0cb626c4-b821-4373-948d-0896f4d62ec9
  spec:
    artifact: v1.34.3
    behindAtStart: "2027-01-04T15:55:21Z"
    behindSince: "2027-01-04T15:55:21Z"
    canary: true
    cluster:
      name: waits-halted
      namespace: shop
      uid: 17ad3823-53df-4bd1-a833-1575170cb02b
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
      endAt: "2027-01-04T17:55:35Z"
      startAt: "2027-01-04T15:55:25Z"
    rollout:
      name: waits-halted-0cbcb
      uid: 33ff0158-a255-47f3-a95b-e5246581a2f0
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
      name: provider-waits-halted-1647be4637
      uid: c6dd26fa-4e0b-4777-98cb-de2b7f142561
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:25Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:56:34Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:56:34Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "True"
      type: Stalled
    currentMachine: CK8sControlPlane/waits-halted-cp
    endedAt: "2027-01-04T15:56:34Z"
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
    - grantedAt: "2027-01-04T15:56:08Z"
      kind: CK8sControlPlane
      name: waits-halted-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-04T15:56:34Z"
        state: Reverted
      written: true
    - kind: MachineDeployment
      name: waits-halted-a
      phase: Pending
      role: Workers
      total: 1
    phase: Failed
    reason: ChangedByOther
    runSeconds: 27
    settled: true
    since: "2027-01-04T15:56:34Z"
    startedAt: "2027-01-04T15:56:04Z"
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
    creationTimestamp: "2027-01-04T15:56:43Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: waits-incident
      fleet.windlass.dev/policy: waits-incident
      fleet.windlass.dev/rollout: waits-incident-a6131
      fleet.windlass.dev/wave: canaries
    name: waits-incident-a6131-55ef3dfbe6
    namespace: fleet
    resourceVersion: "3706"
    uid: 8ab61bbe-fba7-48bc-b563-aae2a72da784
  spec:
    artifact: v1.34.3
    canary: true
    cluster:
      name: waits-incident
      namespace: shop
      uid: 26667891-2dee-45f8-a1df-34d53a476abd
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
      endAt: "2027-01-04T15:57:53Z"
      startAt: "2027-01-04T15:56:43Z"
    rollout:
      name: waits-incident-a6131
      uid: 9ed9ddf7-3af9-4bf2-b968-bb7212db2804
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
      name: provider-waits-incident-55ef3dfbe6
      uid: 33215e0b-c341-4f8e-a068-ba1a80ca5412
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:56:44Z"
      message: 'no progress for 15s (machine.timeout): machine waits-incident-cp-0-new
        was created for v1.34.3 but runs kubelet v1.33.4. Its node image has the wrong
        version: correct it in the catalog or the policy; Cluster API continues to
        upgrade CK8sControlPlane/waits-incident-cp whenever it can; not upgraded:
        MachineDeployment/waits-incident-a. Cluster API may not remediate these pools
        until they are'
      observedGeneration: 3
      reason: ProgressDeadlineExceeded
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:57:04Z"
      message: 'no progress for 15s (machine.timeout): machine waits-incident-cp-0-new
        was created for v1.34.3 but runs kubelet v1.33.4. Its node image has the wrong
        version: correct it in the catalog or the policy; Cluster API continues to
        upgrade CK8sControlPlane/waits-incident-cp whenever it can; not upgraded:
        MachineDeployment/waits-incident-a. Cluster API may not remediate these pools
        until they are'
      observedGeneration: 3
      reason: ProgressDeadlineExceeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:57:04Z"
      message: 'no progress for 15s (machine.timeout): machine waits-incident-cp-0-new
        was created for v1.34.3 but runs kubelet v1.33.4. Its node image has the wrong
        version: correct it in the catalog or the policy; Cluster API continues to
        upgrade CK8sControlPlane/waits-incident-cp whenever it can; not upgraded:
        MachineDeployment/waits-incident-a. Cluster API may not remediate these pools
        until they are'
      observedGeneration: 3
      reason: ProgressDeadlineExceeded
      status: "True"
      type: Stalled
    currentMachine: waits-incident-cp-0-new
    endedAt: "2027-01-04T15:57:04Z"
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-incident-cp-0-new
      owner: waits-incident-cp
      release: clusterAPI=v1.34.3
      startedAt: "2027-01-04T15:56:50Z"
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
    message: 'no progress for 15s (machine.timeout): machine waits-incident-cp-0-new
      was created for v1.34.3 but runs kubelet v1.33.4. Its node image has the wrong
      version: correct it in the catalog or the policy; Cluster API continues to upgrade
      CK8sControlPlane/waits-incident-cp whenever it can; not upgraded: MachineDeployment/waits-incident-a.
      Cluster API may not remediate these pools until they are'
    observedGeneration: 3
    owners:
    - grantedAt: "2027-01-04T15:56:49Z"
      joined: true
      kind: CK8sControlPlane
      name: waits-incident-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-04T15:56:50Z"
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
    since: "2027-01-04T15:57:04Z"
    startedAt: "2027-01-04T15:56:46Z"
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
    creationTimestamp: "2027-01-04T15:55:25Z"
    generation: 4
    labels:
      fleet.windlass.dev/cluster: waits-moved
      fleet.windlass.dev/policy: waits-moved
      fleet.windlass.dev/rollout: waits-moved-0d3e9
      fleet.windlass.dev/wave: rest
    name: waits-moved-0d3e9-c9e1310d8a
    namespace: fleet
    resourceVersion: "3704"
    uid: 7356710f-57dd-4d76-95da-da71dddd3015
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-04T15:55:17Z"
    canary: false
    cluster:
      name: waits-moved
      namespace: shop
      uid: 4dc3e0bd-b57a-4fd1-96cc-a4e10cdc2d4a
    from:
    - v1.33.4
    hold:
      message: the rollout is Paused, so no further machine starts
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
      name: waits-moved-0d3e9
      uid: 74141adf-9775-4d01-a226-25364e2313b2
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
      name: k8sd-waits-moved-c9e1310d8a
      uid: 2c63b5c8-c1e0-45c6-87ed-6729c9d6e5a2
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:26Z"
      message: the rollout is Paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 4
      reason: ChannelMoved
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:56:05Z"
      message: the rollout is Paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 4
      reason: ChannelMoved
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:26Z"
      message: the rollout is Paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 4
      reason: ChannelMoved
      status: "False"
      type: Stalled
    currentMachine: waits-moved-cp-1
    lastProgressAt: "2027-01-04T15:56:31Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: waits-moved-cp-1
      owner: waits-moved-cp
      startedAt: "2027-01-04T15:56:34Z"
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
      endedAt: "2027-01-04T15:56:31Z"
      kubelet: v1.33.9
      name: waits-moved-cp-0
      owner: waits-moved-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:56:25Z"
      state: Idle
    maxAttempts: 3
    message: the rollout is Paused, so no further machine starts; until all nodes
      are upgraded, k8sd refuses control plane joins and applies no network, DNS or
      ingress changes
    observedGeneration: 4
    owners:
    - done: 1
      grantedAt: "2027-01-04T15:56:16Z"
      kind: CK8sControlPlane
      name: waits-moved-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-04T15:56:23Z"
        state: Applied
    - kind: MachineDeployment
      name: waits-moved-a
      phase: Pending
      role: Workers
      total: 1
    phase: Holding
    reason: ChannelMoved
    runSeconds: 12
    since: "2027-01-04T15:56:43Z"
    startedAt: "2027-01-04T15:56:05Z"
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
    creationTimestamp: "2027-01-04T15:55:41Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-restarted
      fleet.windlass.dev/rollout: waits-restarted-9f16d
      fleet.windlass.dev/wave: rest
    name: waits-restarted-9f16d-45ec8ad99f
    namespace: fleet
    resourceVersion: "3770"
    uid: 70fcb7b6-07e7-4436-8b2c-29e14d38b2be
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-04T15:55:15Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 2ae8d2cc-883e-4942-a9da-d31c418cb39e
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
      name: waits-restarted-9f16d
      uid: 55aae1ca-4d1f-41b5-a132-52f3d17aab77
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
      name: provider-idle-45ec8ad99f
      uid: a7e73173-461f-4fe7-a741-c31155ec395a
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:44Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:44Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:44Z"
      message: waiting for its turn in the wave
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
    message: waiting for its turn in the wave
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
    since: "2027-01-04T15:57:12Z"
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
    creationTimestamp: "2027-01-04T15:57:14Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-restarted
      fleet.windlass.dev/rollout: waits-restarted-b3049
      fleet.windlass.dev/wave: rest
    name: waits-restarted-b3049-45ec8ad99f
    namespace: fleet
    resourceVersion: "3801"
    uid: 030dbcaf-b57f-4808-976a-044a84bcecf0
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-04T15:55:15Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 2ae8d2cc-883e-4942-a9da-d31c418cb39e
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
      name: waits-restarted-b3049
      uid: 7d70e379-8158-4f71-b7f8-2442c7b55d4b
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
      name: provider-idle-45ec8ad99f
      uid: a7e73173-461f-4fe7-a741-c31155ec395a
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:57:14Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:57:14Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:57:14Z"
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
    since: "2027-01-04T15:57:16Z"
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
    creationTimestamp: "2027-01-04T15:55:15Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: approved
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-17788
      fleet.windlass.dev/wave: rest
    name: waves-17788-3896d5d29a
    namespace: fleet
    resourceVersion: "2554"
    uid: 7855d271-311f-42e5-a50d-ef6c4a187689
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-04T15:55:13Z"
    canary: false
    cluster:
      name: approved
      namespace: shop
      uid: a69c0ba9-26ed-478f-a0fa-2d99cf89d92a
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
      endAt: "2027-01-04T19:55:35Z"
      startAt: "2027-01-04T17:55:25Z"
    rollout:
      name: waves-17788
      uid: 9587b3cb-8515-45b2-a43e-de502c50a328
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
      name: provider-approved-3896d5d29a
      uid: bb1f1bc5-34fa-4723-b8be-85ca097cd006
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:16Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:16Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:16Z"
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
    since: "2027-01-04T15:55:16Z"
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
    creationTimestamp: "2027-01-04T15:55:15Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-17788
      fleet.windlass.dev/wave: first
    name: waves-17788-45f772df1a
    namespace: fleet
    resourceVersion: "3126"
    uid: 84f29fed-af90-49ab-a58f-d74278670dfe
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-04T15:55:13Z"
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 5c2a30e9-7ef6-4517-b137-49fc4cf14936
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
      endAt: "2027-01-04T17:55:25Z"
      startAt: "2027-01-04T15:55:15Z"
    rollout:
      name: waves-17788
      uid: 9587b3cb-8515-45b2-a43e-de502c50a328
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
      name: provider-first-45f772df1a
      uid: 2ae73271-c8b7-4894-b884-5be6b293324b
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:16Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:28Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:16Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-04T15:55:35Z"
    lastProgressAt: "2027-01-04T15:55:47Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-04T15:55:47Z"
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
      endedAt: "2027-01-04T15:55:47Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:55:35Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-04T15:55:31Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-04T15:55:33Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-04T15:55:47Z"
    since: "2027-01-04T15:55:33Z"
    startedAt: "2027-01-04T15:55:28Z"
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
    creationTimestamp: "2027-01-04T15:55:15Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-17788
      fleet.windlass.dev/wave: first
    name: waves-17788-4b6da7f29c
    namespace: fleet
    resourceVersion: "2957"
    uid: 7b3757db-77e3-49f8-8bc3-bbed81548876
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-04T15:55:13Z"
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 4ad54238-c7ad-4590-b0ee-84e4d7d275b0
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
      endAt: "2027-01-04T17:55:25Z"
      startAt: "2027-01-04T15:55:15Z"
    rollout:
      name: waves-17788
      uid: 9587b3cb-8515-45b2-a43e-de502c50a328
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
      name: agent-first-4b6da7f29c
      uid: b1178c8b-fd30-4fd7-b637-8e9326bf415f
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:16Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:26Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:16Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-04T15:55:33Z"
    lastProgressAt: "2027-01-04T15:55:37Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-04T15:55:41Z"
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
      endedAt: "2027-01-04T15:55:37Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:55:33Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-04T15:55:28Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-04T15:55:29Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-04T15:55:37Z"
    since: "2027-01-04T15:55:29Z"
    startedAt: "2027-01-04T15:55:26Z"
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
    creationTimestamp: "2027-01-04T15:55:15Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-17788
      fleet.windlass.dev/wave: first
    name: waves-17788-8e025a3f87
    namespace: fleet
    resourceVersion: "3122"
    uid: 32898e88-1659-4c78-9f60-b86955b8ab4f
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-04T15:55:13Z"
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: cef93bf6-fbca-40c3-a4b3-cf358595dcbb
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
      endAt: "2027-01-04T17:55:25Z"
      startAt: "2027-01-04T15:55:15Z"
    rollout:
      name: waves-17788
      uid: 9587b3cb-8515-45b2-a43e-de502c50a328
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
      name: k8sd-first-8e025a3f87
      uid: 6675d3c0-efff-4763-9ae3-2f7f9f7cc9dd
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:16Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:27Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:16Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-04T15:55:39Z"
    lastProgressAt: "2027-01-04T15:55:47Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-04T15:55:52Z"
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
      endedAt: "2027-01-04T15:55:47Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:55:39Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-04T15:55:29Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-04T15:55:35Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-04T15:55:47Z"
    since: "2027-01-04T15:55:35Z"
    startedAt: "2027-01-04T15:55:27Z"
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
    creationTimestamp: "2027-01-04T15:55:15Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-17788
      fleet.windlass.dev/wave: first
    name: waves-17788-9de09d4101
    namespace: fleet
    resourceVersion: "3454"
    uid: 8297df1f-f3aa-47d2-a313-a4554027db78
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-04T15:55:13Z"
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 54679e6f-99e0-4344-bc08-8384c62726c3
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
      endAt: "2027-01-04T17:55:25Z"
      startAt: "2027-01-04T15:55:15Z"
    rollout:
      name: waves-17788
      uid: 9587b3cb-8515-45b2-a43e-de502c50a328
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
      name: beside-first-9de09d4101
      uid: edc39b85-5d57-4cd0-9b4d-7f435ffdd7b9
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:16Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:55:27Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T15:55:16Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-a-0
    currentWindow: "2027-01-04T15:55:35Z"
    lastProgressAt: "2027-01-04T15:56:06Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-a-0
      owner: first-a
      startedAt: "2027-01-04T15:56:11Z"
      state: InProgress
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-04T15:56:06Z"
      kubelet: v1.33.9
      name: first-cp-2
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:55:59Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-04T15:55:54Z"
      kubelet: v1.33.9
      name: first-cp-1
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:55:47Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-04T15:55:42Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-04T15:55:35Z"
      state: Idle
    maxAttempts: 3
    message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0 of
      1 done'
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-04T15:55:28Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-04T15:55:30Z"
        state: Applied
    - grantedAt: "2027-01-04T15:56:08Z"
      kind: MachineDeployment
      name: first-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2027-01-04T15:56:10Z"
        state: Applied
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-04T15:56:06Z"
    since: "2027-01-04T15:56:10Z"
    startedAt: "2027-01-04T15:55:27Z"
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
    creationTimestamp: "2027-01-04T15:57:27Z"
    generation: 1
    name: minor-1-33-kept-kept-rest-approver
    namespace: fleet
    resourceVersion: "3894"
    uid: 42c974c6-a246-4d21-8dd4-17bbbe328054
  spec:
    by: approver
    decision: Approved
    planDigest: 410e2e2b18cdc0cd61033ba56e90cdf16f16c8863d6bc60d95feb32cc5916a3e
    reason: reviewed
    reference: CHG0042
    rollout: minor-1-33-kept-9a45e
    wave: kept-rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-04T15:57:27Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-04T15:56:18Z"
    generation: 1
    name: rejected-rest-approver
    namespace: fleet
    resourceVersion: "3314"
    uid: c43e0cd6-e994-404b-a90b-2e72c25ff987
  spec:
    by: approver
    decision: Approved
    planDigest: a3228d0ee2d4218b774c0e899b1ca29fa9adad4d22c495b74fa21d6b3ddd74da
    reason: reviewed
    reference: CHG0042
    rollout: rejected-c7ee6
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-04T15:56:19Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-04T15:56:16Z"
    generation: 1
    name: rejected-rest-objector
    namespace: fleet
    resourceVersion: "3291"
    uid: f39065a5-683f-4d87-8c96-18528e0434ea
  spec:
    by: objector
    decision: Rejected
    planDigest: a3228d0ee2d4218b774c0e899b1ca29fa9adad4d22c495b74fa21d6b3ddd74da
    reason: reviewed
    reference: CHG0042
    rollout: rejected-c7ee6
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-04T15:56:17Z"
      message: no cluster of wave rest starts while this rejection exists
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-04T15:55:31Z"
    generation: 1
    name: waves-rest-approver
    namespace: fleet
    resourceVersion: "2784"
    uid: cdf1e4bc-a853-40cb-b875-5ce3b109a3a3
  spec:
    by: approver
    decision: Approved
    planDigest: 1b48e481f9b0dcba1510d1bb9fb534a8d7fce0084a21b2019eb9ddbf03c37ed6
    reason: reviewed
    reference: CHG0042
    rollout: waves-17788
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:31Z"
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
    creationTimestamp: "2027-01-04T15:56:39Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-4cb42
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-4cb42-1
    namespace: fleet
    resourceVersion: "3533"
    uid: db053086-a86e-470c-93fa-a659811eac72
  spec:
    createdAt: "2027-01-04T15:55:12Z"
    digest: b8d8d36f551234ef4f996b197a34623d173fcb3e22b263122a7535654392846e
    done: 1
    endedAt: "2027-01-04T15:56:39Z"
    message: 1 of 1 clusters succeeded
    part: 1
    parts: 2
    phase: Succeeded
    plan:
      committedAt: "2027-01-04T15:55:14Z"
      hash: 7eb1d1f1d2bb84fe9b651b9a4e432f3e5ed725e7ddb8f1ca7c1d7f16c178fe36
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
      name: ended-4cb42
      uid: 45ea8dd8-42fb-4b94-86af-d8ab59720aca
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-04T15:55:18Z"
    target: channel=1.33-classic/stable
    version: v1.33.9
    waves:
    - closedAt: "2027-01-04T15:56:39Z"
      completedAt: "2027-01-04T15:56:39Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-04T15:55:23Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:56:39Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-4cb42
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-4cb42-2
    namespace: fleet
    resourceVersion: "3530"
    uid: 54aa1075-f5e2-4ba5-84df-153443218865
  spec:
    clusters:
    - attempts: 1
      behindSince: "2027-01-04T15:55:12Z"
      endedAt: "2027-01-04T15:56:37Z"
      from:
      - v1.33.4
      message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade
        was not checked (no workload access)'
      name: k8sd/shop/ended
      reason: Proven
      result: Succeeded
      startedAt: "2027-01-04T15:55:18Z"
      to:
      - v1.33.9
      uid: 0c2e5f96-4ffe-44e4-8873-b4865aab55fe
      wave: rest
      windows: 1
    part: 2
    parts: 2
    rollout:
      name: ended-4cb42
      uid: 45ea8dd8-42fb-4b94-86af-d8ab59720aca
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:56:29Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-90335
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-cancelled-90335-1
    namespace: fleet
    resourceVersion: "3414"
    uid: d13fa356-736c-4b37-9c4d-ca0884d278ac
  spec:
    actions:
    - at: "2027-01-04T15:56:28Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-cancelled
      reason: wrong image
      reference: CHG0042
      specHash: 3144b116aa397839
      uid: 0428dad7-cd6b-4f3a-98c1-07c6b887f089
      verb: Cancel
    createdAt: "2027-01-04T15:55:18Z"
    digest: 9401233429c47a677f596d961f089bd87ac4da0ca83b021e9260ced8d2f9face
    endedAt: "2027-01-04T15:56:29Z"
    freezes:
    - by: operator
      effect: NoNewMachines
      from: "2027-01-04T15:55:14Z"
      name: waits-frozen
      reason: the policies below wait; see test/released/waits.go
      reference: CHG0042
      scope: clusters provider/shop/idle
    message: 'cancelled by operator: wrong image'
    part: 1
    parts: 2
    phase: Cancelled
    plan:
      committedAt: "2027-01-04T15:55:45Z"
      hash: 14da69c62a5c59fd8d2ac7c5dea392d88473d7fb3ecea24c2cb7b473857f3745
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
      name: waits-cancelled-90335
      uid: 888a7fad-36f0-43b9-a1bb-acfc3dbfdb51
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
    creationTimestamp: "2027-01-04T15:56:29Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-90335
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-cancelled-90335-2
    namespace: fleet
    resourceVersion: "3409"
    uid: 19f3a502-636b-4410-b70e-65ccac81cc47
  spec:
    clusters:
    - behindSince: "2027-01-04T15:55:15Z"
      from:
      - v1.33.4
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      name: provider/shop/idle
      reason: Frozen
      result: Pending
      uid: 2ae8d2cc-883e-4942-a9da-d31c418cb39e
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: waits-cancelled-90335
      uid: 888a7fad-36f0-43b9-a1bb-acfc3dbfdb51
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-04T15:57:12Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-restarted
      fleet.windlass.dev/rollout: waits-restarted-9f16d
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-restarted-9f16d-1
    namespace: fleet
    resourceVersion: "3766"
    uid: 89a5c251-9011-421c-bdc2-03e5b2fafaed
  spec:
    actions:
    - at: "2027-01-04T15:57:11Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-restarted
      reason: wrong image
      reference: CHG0042
      specHash: ae7a422396b90498
      uid: d45240c9-9ac1-4997-bc0e-076e46031cf5
      verb: Cancel
    createdAt: "2027-01-04T15:55:23Z"
    digest: 992e7948df7da39d2b03f77dec37944a70b12f823f3b28f68183a29191dc5ef4
    endedAt: "2027-01-04T15:57:12Z"
    freezes:
    - by: operator
      effect: NoNewMachines
      from: "2027-01-04T15:55:14Z"
      name: waits-frozen
      reason: the policies below wait; see test/released/waits.go
      reference: CHG0042
      scope: clusters provider/shop/idle
    message: 'cancelled by operator: wrong image'
    part: 1
    parts: 2
    phase: Cancelled
    plan:
      committedAt: "2027-01-04T15:55:54Z"
      hash: 14da69c62a5c59fd8d2ac7c5dea392d88473d7fb3ecea24c2cb7b473857f3745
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
      name: waits-restarted-9f16d
      uid: 55aae1ca-4d1f-41b5-a132-52f3d17aab77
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
    creationTimestamp: "2027-01-04T15:57:12Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-restarted
      fleet.windlass.dev/rollout: waits-restarted-9f16d
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-restarted-9f16d-2
    namespace: fleet
    resourceVersion: "3764"
    uid: cfd1aeee-1e0b-424b-a0aa-7e9d320f5f38
  spec:
    clusters:
    - behindSince: "2027-01-04T15:55:15Z"
      from:
      - v1.33.4
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      name: provider/shop/idle
      reason: Frozen
      result: Pending
      uid: 2ae8d2cc-883e-4942-a9da-d31c418cb39e
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: waits-restarted-9f16d
      uid: 55aae1ca-4d1f-41b5-a132-52f3d17aab77
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-04T15:55:13Z"
    generation: 1
    name: images
    namespace: fleet
    resourceVersion: "2504"
    uid: fb662460-1b96-4526-934b-2db1dda89f61
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:13Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-04T15:55:13Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-04T15:55:13Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-04T15:55:21Z"
    generation: 1
    name: two-minors
    namespace: fleet
    resourceVersion: "2646"
    uid: 11c8a07c-e4e0-4da3-a277-03654f20db61
  spec:
    versions:
    - version: v1.32.3
    - version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:21Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-04T15:55:21Z"
      version: v1.33.9
    - firstSeen: "2027-01-04T15:55:21Z"
      version: v1.32.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-04T15:55:17Z"
    generation: 2
    name: waits-blocked
    namespace: fleet
    resourceVersion: "3448"
    uid: 65574a86-e738-4dd9-8c10-0d4d15bf1d3e
  spec:
    versions:
    - blocked: true
      values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:17Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-04T15:55:17Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-04T15:55:17Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-04T15:55:16Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "2560"
    uid: a6d07a14-84cc-4d6c-8d3d-4b564d0f476c
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:16Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-04T15:55:16Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-04T15:55:16Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-04T15:55:17Z"
    generation: 2
    name: waits-continued
    namespace: fleet
    resourceVersion: "3543"
    uid: 8cb1f635-a2c8-43ce-b838-96b048fef785
  spec:
    versions:
    - version: v1.33.9
    - version: v1.33.10
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:17Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-04T15:56:40Z"
      version: v1.33.10
    - firstSeen: "2027-01-04T15:55:17Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-04T15:55:20Z"
    generation: 1
    name: waits-expedited
    namespace: fleet
    resourceVersion: "2636"
    uid: 97533e6b-a562-4fbd-be00-5b5bbae3f18c
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:20Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-04T15:55:20Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-04T15:55:20Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-04T15:55:18Z"
    generation: 1
    name: waits-incident
    namespace: fleet
    resourceVersion: "2600"
    uid: ccddac7c-16b3-445b-a359-60824a67410c
  spec:
    versions:
    - version: v1.34.3
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:18Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-04T15:55:18Z"
      version: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-04T15:55:17Z"
    generation: 2
    name: waits-moved
    namespace: fleet
    resourceVersion: "3529"
    uid: 5e675a12-2a18-4ccc-bc0c-d07698bdf0c9
  spec:
    versions:
    - version: v1.33.9
    - version: v1.33.10
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:17Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-04T15:56:39Z"
      version: v1.33.10
    - firstSeen: "2027-01-04T15:55:17Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-04T15:55:22Z"
    generation: 1
    name: waits-restarted
    namespace: fleet
    resourceVersion: "2671"
    uid: 9ff1e845-866f-444d-a913-132fb494f71c
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:22Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-04T15:55:22Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-04T15:55:22Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-04T15:55:15Z"
    generation: 1
    name: waits-without-value
    namespace: fleet
    resourceVersion: "2540"
    uid: 9bf898c3-3952-4926-88fd-8b0d49d1c5e3
  spec:
    versions:
    - version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:55:15Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-04T15:55:15Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterRepository
  metadata:
    creationTimestamp: "2027-01-04T15:55:13Z"
    generation: 1
    name: clusters
    namespace: fleet
    resourceVersion: "2669"
    uid: 4510f01b-65b6-46bf-90fa-e594a4c3be7a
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
    - lastTransitionTime: "2027-01-04T15:55:22Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterRepository
  metadata:
    creationTimestamp: "2027-01-04T15:55:13Z"
    generation: 1
    name: reviewed
    namespace: fleet
    resourceVersion: "2519"
    uid: bb1b6c95-4b0a-49b0-886f-825904169516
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
    - lastTransitionTime: "2027-01-04T15:55:14Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Freeze
  metadata:
    creationTimestamp: "2027-01-04T15:55:14Z"
    generation: 1
    name: waits-frozen
    namespace: fleet
    resourceVersion: "2525"
    uid: 16087e8f-d8ae-47b6-81d3-43058f97a849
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
    - lastTransitionTime: "2027-01-04T15:55:14Z"
      message: 'no machine starts until further notice: the policies below wait; see
        test/released/waits.go (operator)'
      observedGeneration: 1
      reason: InForce
      status: "True"
      type: Active
    - lastTransitionTime: "2027-01-04T15:55:14Z"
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
    creationTimestamp: "2027-01-04T15:57:09Z"
    generation: 1
    name: expedite-waits-expedited-7nrml
    namespace: fleet
    resourceVersion: "3733"
    uid: d6756411-66f2-4f1c-9265-b0ec9fe41a86
  spec:
    by: windlass-test
    policy: waits-expedited
    reason: CVE-2027-1234
    releases:
    - v1.33.7@image=926fe623f58a626d5932f9bb756067
    soak: 30m0s
    until: "2027-01-06T15:57:08Z"
    verb: Expedite
  status:
    at: "2027-01-04T15:57:09Z"
    message: policy waits-expedited expedites v1.33.7 until 2027-01-06T15:57:08Z
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-04T15:57:13Z"
    generation: 1
    name: restart-waits-restarted-9f16d-n54m5
    namespace: fleet
    resourceVersion: "3779"
    uid: b219db21-9ec7-4c72-b93e-87e152194e6a
  spec:
    by: windlass-test
    reason: the image is right after all
    rollout: waits-restarted-9f16d
    verb: Restart
  status:
    at: "2027-01-04T15:57:13Z"
    message: Rollout waits-restarted-b3049 of the same target is being planned
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-04T15:56:28Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "3430"
    uid: 0428dad7-cd6b-4f3a-98c1-07c6b887f089
  spec:
    by: operator
    reason: wrong image
    reference: CHG0042
    rollout: waits-cancelled-90335
    verb: Cancel
  status:
    at: "2027-01-04T15:56:28Z"
    message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-04T15:57:11Z"
    generation: 1
    name: waits-restarted
    namespace: fleet
    resourceVersion: "3771"
    uid: d45240c9-9ac1-4997-bc0e-076e46031cf5
  spec:
    by: operator
    reason: wrong image
    reference: CHG0042
    rollout: waits-restarted-9f16d
    verb: Cancel
  status:
    at: "2027-01-04T15:57:11Z"
    message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
    result: Done
members:
  agent:
    clusterID: 03937741-8959-45bc-bdab-64f8522be9eb
    locks:
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/6b44af6c-a41e-4d61-bc95-799264318d00
        creationTimestamp: "2027-01-04T15:55:40Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 4ad54238-c7ad-4590-b0ee-84e4d7d275b0
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-17788","uid":"7b3757db-77e3-49f8-8bc3-bbed81548876","cluster":"4ad54238-c7ad-4590-b0ee-84e4d7d275b0","since":"2027-01-04T15:55:26Z"}'
          windlass.dev/start-before: "2027-01-04T16:55:27Z"
        name: first
        namespace: shop
        uid: 4ad54238-c7ad-4590-b0ee-84e4d7d275b0
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/7b3757db-77e3-49f8-8bc3-bbed81548876
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
        name: first-cp
        namespace: shop
        uid: dc81ac71-f4fa-4fad-adc6-4eceb8e6ba0b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 4c0e1439-08d8-4008-beb3-f1f6a0ed0bf2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: cf1bc7ea-e716-478d-a9b1-f350061f60c6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: 9d82dda1-d34e-446e-a338-c03908c1004c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-04T15:55:41.415830879Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/7b3757db-77e3-49f8-8bc3-bbed81548876
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 6b44af6c-a41e-4d61-bc95-799264318d00
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: d1f791f9-f252-43d6-aa29-66ffd388060e
  beside:
    clusterID: 7db89ce1-0ea9-411d-acd9-c07b7c7cd937
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-17788","uid":"8297df1f-f3aa-47d2-a313-a4554027db78","cluster":"54679e6f-99e0-4344-bc08-8384c62726c3","since":"2027-01-04T15:55:27Z"}'
          windlass.dev/start-before: "2027-01-04T16:55:27Z"
        name: first
        namespace: shop
        uid: 54679e6f-99e0-4344-bc08-8384c62726c3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: rejected
        namespace: shop
        uid: 6a7d83ee-410a-4dea-b686-badfa4963952
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/8297df1f-f3aa-47d2-a313-a4554027db78
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 54139cb9-93d4-43fc-a5e7-711ed7561759
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: rejected-cp
        namespace: shop
        uid: e53d1d12-4254-41f5-b42b-549f431809d4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/8297df1f-f3aa-47d2-a313-a4554027db78
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-a
        namespace: shop
        uid: 9acc1eb9-402f-4013-9715-5db8b27077f0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: rejected-a
        namespace: shop
        uid: 8143927c-6e2c-4c2e-a8a3-874aac0c518e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-04T15:56:11.429080482Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/8297df1f-f3aa-47d2-a313-a4554027db78
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-a-0
        namespace: shop
        uid: 9da1bdeb-88d2-409d-859a-d2464fb19072
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: ab3772cc-c05d-4e24-8fad-0751538559d1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-1
        namespace: shop
        uid: 9caec7d1-77ac-483c-b8d8-504044cae2f1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-2
        namespace: shop
        uid: 06696eb9-1be3-4485-b169-a28feb7bb65d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-a-0
        namespace: shop
        uid: fe1fdf87-29f7-4aca-aec7-daab1755839b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-0
        namespace: shop
        uid: 9d49fc4d-4c6d-4bdc-a9b0-cf973d46f644
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-1
        namespace: shop
        uid: 051ea13b-fd03-42ca-8701-ed9a00ccb50f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-2
        namespace: shop
        uid: 613508b6-8f32-481e-9a59-82b2ac03237e
  k8sd:
    clusterID: 0a22e125-8d95-4391-b88c-300d8a5bd385
    locks:
    - data:
        lock-information: '{"machineName":"canceled-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: canceled-cp-1/ae0a4748-c095-4e13-9fdb-73bdf7556f84
        creationTimestamp: "2027-01-04T15:56:24Z"
        labels:
          cluster.x-k8s.io/cluster-name: canceled
        name: canceled-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: canceled
          uid: 6f840cf6-d522-4c96-a129-e11b91a7da1c
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/b7a16760-a2ce-4b10-afa1-551b5f5be71d
        creationTimestamp: "2027-01-04T15:55:51Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: cef93bf6-fbca-40c3-a4b3-cf358595dcbb
    - data:
        lock-information: '{"machineName":"kept-canary-cp-2","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: kept-canary-cp-2/0f6b239b-1e4b-41b8-b493-2d5abbcf5b1c
        creationTimestamp: "2027-01-04T15:57:44Z"
        labels:
          cluster.x-k8s.io/cluster-name: kept-canary
        name: kept-canary-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: kept-canary
          uid: 7da7f543-336e-43d1-9956-b7bc114d1787
    - data:
        lock-information: '{"machineName":"stopped-cp-2","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: stopped-cp-2/2b5e7563-6170-4a07-b7e0-7f2cb38838f1
        creationTimestamp: "2027-01-04T15:57:42Z"
        labels:
          cluster.x-k8s.io/cluster-name: stopped
        name: stopped-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: stopped
          uid: 9617c2a7-d829-4acc-8f19-1bca99dc8a03
    - data:
        lock-information: '{"machineName":"waits-continued-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: waits-continued-cp-1/33a62fee-1400-4626-8dad-5383ed60746b
        creationTimestamp: "2027-01-04T15:56:36Z"
        labels:
          cluster.x-k8s.io/cluster-name: waits-continued
        name: waits-continued-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: waits-continued
          uid: a1165cf3-709b-4830-8bfd-420f2904fa0b
    - data:
        lock-information: '{"machineName":"waits-moved-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: waits-moved-cp-1/2070f4dc-3309-4cdb-9cee-ad6994870b38
        creationTimestamp: "2027-01-04T15:56:34Z"
        labels:
          cluster.x-k8s.io/cluster-name: waits-moved
        name: waits-moved-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: waits-moved
          uid: 4dc3e0bd-b57a-4fd1-96cc-a4e10cdc2d4a
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/canceled-8dbc0","uid":"9aa2f1b3-b329-4e26-8a65-741fb9702fee","cluster":"6f840cf6-d522-4c96-a129-e11b91a7da1c","since":"2027-01-04T15:55:51Z"}'
          windlass.dev/start-before: "2027-01-04T16:55:52Z"
        name: canceled
        namespace: shop
        uid: 6f840cf6-d522-4c96-a129-e11b91a7da1c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: ended
        namespace: shop
        uid: 0c2e5f96-4ffe-44e4-8873-b4865aab55fe
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-17788","uid":"32898e88-1659-4c78-9f60-b86955b8ab4f","cluster":"cef93bf6-fbca-40c3-a4b3-cf358595dcbb","since":"2027-01-04T15:55:28Z"}'
          windlass.dev/start-before: "2027-01-04T16:55:28Z"
        name: first
        namespace: shop
        uid: cef93bf6-fbca-40c3-a4b3-cf358595dcbb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/minor-1-33-kept-9a45e","uid":"75666016-b619-48f2-81fa-435c3f7087e6","cluster":"7da7f543-336e-43d1-9956-b7bc114d1787","since":"2027-01-04T15:57:26Z"}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/kept-canary","version":"v1.33.9","policy":"minor-1-33-kept","since":"2027-01-04T15:57:26Z"}'
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-04T15:57:25Z","expected":"Mon
            2027-01-04 (UTC)","policy":"fleet/minor-1-33-kept","hub":"eu"}'
          windlass.dev/start-before: "2027-01-04T16:57:26Z"
        name: kept-canary
        namespace: shop
        uid: 7da7f543-336e-43d1-9956-b7bc114d1787
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-04T15:57:28Z","expected":"Tue
            2027-01-05 (UTC)","policy":"fleet/minor-1-33-kept","hub":"eu"}'
        name: kept-rest
        namespace: shop
        uid: 10966dd7-d4a7-42ff-ad33-ab756244822c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/minor-1-33-stopped-37e36","uid":"8c5f8ad5-7bcf-40fb-9f32-63cfe5a6e372","cluster":"9617c2a7-d829-4acc-8f19-1bca99dc8a03","since":"2027-01-04T15:57:25Z"}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/stopped","version":"v1.33.9","policy":"minor-1-33-stopped","since":"2027-01-04T15:57:25Z"}'
          windlass.dev/start-before: "2027-01-04T16:57:25Z"
        name: stopped
        namespace: shop
        uid: 9617c2a7-d829-4acc-8f19-1bca99dc8a03
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waits-continued-f0e9d","uid":"c0a58de5-9b09-4334-b453-0999c243b7b7","cluster":"a1165cf3-709b-4830-8bfd-420f2904fa0b","since":"2027-01-04T15:56:10Z"}'
          windlass.dev/start-before: "2027-01-04T16:56:17Z"
        name: waits-continued
        namespace: shop
        uid: a1165cf3-709b-4830-8bfd-420f2904fa0b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waits-moved-0d3e9","uid":"7356710f-57dd-4d76-95da-da71dddd3015","cluster":"4dc3e0bd-b57a-4fd1-96cc-a4e10cdc2d4a","since":"2027-01-04T15:56:06Z"}'
          windlass.dev/start-before: "2027-01-04T15:56:42Z"
        name: waits-moved
        namespace: shop
        uid: 4dc3e0bd-b57a-4fd1-96cc-a4e10cdc2d4a
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/9aa2f1b3-b329-4e26-8a65-741fb9702fee
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: canceled-cp
        namespace: shop
        uid: 3c0ee24e-03d0-4fa6-9a1e-6520b642f3cf
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp
        namespace: shop
        uid: f37637ce-84c8-428f-96ad-560300614e85
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/32898e88-1659-4c78-9f60-b86955b8ab4f
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 2f7e6730-ba1f-45b3-9fbe-f71c24c7647f
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/75666016-b619-48f2-81fa-435c3f7087e6
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"drain":{"timeout":"10m0s"},"hub":"eu"}'
        name: kept-canary-cp
        namespace: shop
        uid: d1813a81-7055-4992-a33f-2a92b8a306c9
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: kept-rest-cp
        namespace: shop
        uid: 143dd108-8684-4c88-8133-43fae656d298
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/8c5f8ad5-7bcf-40fb-9f32-63cfe5a6e372
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"drain":{"timeout":"10m0s"},"hub":"eu"}'
        name: stopped-cp
        namespace: shop
        uid: db8853ab-6579-4f5c-907d-4e040a6af39f
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/c0a58de5-9b09-4334-b453-0999c243b7b7
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: waits-continued-cp
        namespace: shop
        uid: 6e642484-7130-4a07-b15d-593d437cc8cd
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/7356710f-57dd-4d76-95da-da71dddd3015
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: waits-moved-cp
        namespace: shop
        uid: 3dcbef13-c08a-4aa2-ba6a-784429dd7174
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: canceled-a
        namespace: shop
        uid: b5470642-f6f2-4dd0-a259-c8270beb75e2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-a
        namespace: shop
        uid: f2b56766-0bb2-481c-be8c-d0fff9b15542
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 7bb098f7-cce6-45eb-8ea8-5af50f349558
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: kept-canary-a
        namespace: shop
        uid: f3008e73-07cd-4543-8d7c-093513d0028d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: kept-rest-a
        namespace: shop
        uid: d195b06f-3e7d-43ad-b477-177502007e4e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: stopped-a
        namespace: shop
        uid: 791f2f92-50c6-452e-8272-4a79e915fda8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-continued-a
        namespace: shop
        uid: 162fb5d4-aa02-437b-8881-c231341c3d9b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-moved-a
        namespace: shop
        uid: 365f8073-dea0-48ef-ab13-2f5dfe46acdd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-a-0
        namespace: shop
        uid: b9d881d8-474e-4dd1-a4cd-958371df6ed1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: canceled-cp-0
        namespace: shop
        uid: 60367dc2-012f-417b-9d31-e039eba7765f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-04T15:56:25.357575716Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/9aa2f1b3-b329-4e26-8a65-741fb9702fee
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: canceled-cp-1
        namespace: shop
        uid: ae0a4748-c095-4e13-9fdb-73bdf7556f84
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-cp-2
        namespace: shop
        uid: ed5ac7e3-cfe5-401c-98a1-7b47be6059ce
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-a-0
        namespace: shop
        uid: 9b6e1b13-ef84-4023-bf83-f227b4c6cbed
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-0
        namespace: shop
        uid: eb5a099d-f152-4848-a00f-40ca9ee24b40
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-1
        namespace: shop
        uid: 5d0e1811-e318-41b4-94ab-7af9f3eebc4d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-2
        namespace: shop
        uid: 19d1f00f-ad91-4934-9fa3-b078ade1caa8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: d470c86c-0d25-4504-a841-e0896353c167
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: 8a77131f-b2b1-401b-9ac9-19d1c8dc9c85
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-04T15:55:52.862282077Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/32898e88-1659-4c78-9f60-b86955b8ab4f
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: b7a16760-a2ce-4b10-afa1-551b5f5be71d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 1e9e8d4a-c58e-4663-8d5a-cd5b6cda68cc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-canary-a-0
        namespace: shop
        uid: 9e233fa2-5902-4132-a814-e22690bcdf62
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: kept-canary-cp-0
        namespace: shop
        uid: ab42872e-92c3-41e6-9b69-35b6ce9eeca6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: kept-canary-cp-1
        namespace: shop
        uid: 84ff3d0f-bdb3-4b6c-b733-eb50f22cfc0f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.32.3","sentAt":"2027-01-04T15:57:45.527117929Z"}'
          windlass.dev/drain: '{"node":"kept-canary-cp-2.shop.k8sd","by":"0f6b239b-1e4b-41b8-b493-2d5abbcf5b1c","target":"channel=1.33-classic/stable"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/75666016-b619-48f2-81fa-435c3f7087e6
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"drain":{"timeout":"10m0s"},"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: kept-canary-cp-2
        namespace: shop
        uid: 0f6b239b-1e4b-41b8-b493-2d5abbcf5b1c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-rest-a-0
        namespace: shop
        uid: cb64c807-8830-496b-8411-4bcf18e53357
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-rest-cp-0
        namespace: shop
        uid: 53d635ab-2501-4e90-a676-ba8fe0c6dc97
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-rest-cp-1
        namespace: shop
        uid: 2929b267-e7fa-4127-bd19-ce4e5245ad16
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-rest-cp-2
        namespace: shop
        uid: dbc9305c-3ff2-44aa-b8f9-b8a1eca27eab
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: stopped-a-0
        namespace: shop
        uid: 0cfae83c-b4ab-4ee3-9fdf-ef260a351d4a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: stopped-cp-0
        namespace: shop
        uid: bc10fd9e-cca4-4ebc-a0fe-76a0cc36813b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: stopped-cp-1
        namespace: shop
        uid: 3d281d8b-32fd-4db1-b4f5-d6d9cd1fb4a8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.32.3","sentAt":"2027-01-04T15:57:43.550385218Z"}'
          windlass.dev/drain: '{"node":"stopped-cp-2.shop.k8sd","by":"2b5e7563-6170-4a07-b7e0-7f2cb38838f1","target":"channel=1.33-classic/stable"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/8c5f8ad5-7bcf-40fb-9f32-63cfe5a6e372
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"drain":{"timeout":"10m0s"},"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: stopped-cp-2
        namespace: shop
        uid: 2b5e7563-6170-4a07-b7e0-7f2cb38838f1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-continued-a-0
        namespace: shop
        uid: e9a4cc83-5173-420b-95b7-660c45b10458
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-continued-cp-0
        namespace: shop
        uid: cd1515dc-20da-4c24-8b17-6a6fd6b65325
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-04T15:56:37.404928172Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/c0a58de5-9b09-4334-b453-0999c243b7b7
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: waits-continued-cp-1
        namespace: shop
        uid: 33a62fee-1400-4626-8dad-5383ed60746b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-continued-cp-2
        namespace: shop
        uid: 436a419c-c7eb-4d5e-96f6-475d3a7aa80a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-moved-a-0
        namespace: shop
        uid: dea934f4-4fdf-4910-92da-fe20c0e819c2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-moved-cp-0
        namespace: shop
        uid: dab6c73a-7182-4c82-a5a1-57ac10525fe0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-04T15:56:34.577273017Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/7356710f-57dd-4d76-95da-da71dddd3015
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: waits-moved-cp-1
        namespace: shop
        uid: 2070f4dc-3309-4cdb-9cee-ad6994870b38
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-moved-cp-2
        namespace: shop
        uid: 16fee61c-ff86-4357-8a45-49e441fbde9d
  provider:
    clusterID: f45439bb-4a48-4754-926c-2b35e3bdab7b
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: approved
        namespace: shop
        uid: a69c0ba9-26ed-478f-a0fa-2d99cf89d92a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/committed-62543","uid":"2943b886-f9ad-4483-b986-4147cee0e749","cluster":"10cc07ea-cd7b-4739-a2f8-1d2f4c5cbd1f","since":"2027-01-04T15:56:11Z"}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/committed","version":"v1.34.3","policy":"committed","since":"2027-01-04T15:56:11Z"}'
          windlass.dev/pending-commit: '{"version":"v1.34.3","markers":"0e456e1cacd7636dd58ca9e4a1b25adf"}'
          windlass.dev/replacing: eu/2943b886-f9ad-4483-b986-4147cee0e749
        name: committed
        namespace: shop
        uid: 10cc07ea-cd7b-4739-a2f8-1d2f4c5cbd1f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-17788","uid":"84f29fed-af90-49ab-a58f-d74278670dfe","cluster":"5c2a30e9-7ef6-4517-b137-49fc4cf14936","since":"2027-01-04T15:55:29Z"}'
          windlass.dev/start-before: "2027-01-04T16:55:30Z"
        name: first
        namespace: shop
        uid: 5c2a30e9-7ef6-4517-b137-49fc4cf14936
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: idle
        namespace: shop
        uid: 2ae8d2cc-883e-4942-a9da-d31c418cb39e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/imaged-ce4e6","uid":"bbf3feb1-7475-448f-8c96-13cbd9b5d4a5","cluster":"a179585c-f0fa-4e0f-abac-185e4c48b8c8","since":"2027-01-04T15:55:55Z"}'
          windlass.dev/previous-variables: '{"CK8sControlPlane/imaged-cp":{"values":{"image":"image-june"},"template":"imaged-cp-image-june","newest":"2026-01-01T00:00:00Z","machines":["imaged-cp-0","imaged-cp-1","imaged-cp-2"],"upToDate":"2026-01-01T00:00:00Z","config":"","found":{"image":"previous"},"foundIn":"967778ed"},"MachineDeployment/imaged-a":{"values":{"image":"image-june"},"template":"imaged-a-image-june","bootstrap":"imaged-a","newest":"2026-01-01T00:00:00Z","machines":["imaged-a-0"],"upToDate":"2027-01-04T15:54:24Z","found":{"image":"previous"},"foundIn":"a961666a"}}'
          windlass.dev/replacing: eu/bbf3feb1-7475-448f-8c96-13cbd9b5d4a5
        name: imaged
        namespace: shop
        uid: a179585c-f0fa-4e0f-abac-185e4c48b8c8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/proposed-71268","uid":"2663ee59-09e1-4438-b196-f18f06797630","cluster":"d60135ae-08e7-4285-b574-631c94ae7813","since":"2027-01-04T15:56:15Z"}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/proposed","version":"v1.34.3","policy":"proposed","since":"2027-01-04T15:56:15Z"}'
          windlass.dev/replacing: eu/2663ee59-09e1-4438-b196-f18f06797630
        name: proposed
        namespace: shop
        uid: d60135ae-08e7-4285-b574-631c94ae7813
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: queued
        namespace: shop
        uid: 6d7d4ab1-2af0-4d80-84bc-9171d1223e59
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/replaced-c231a","uid":"a5aea1d3-ba77-42dd-af70-f37b996c7e9d","cluster":"f929badc-81b0-4c8b-ac39-0a8c40f77f24","since":"2027-01-04T15:56:08Z"}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/replaced","version":"v1.34.3","policy":"replaced","since":"2027-01-04T15:56:08Z"}'
        name: replaced
        namespace: shop
        uid: f929badc-81b0-4c8b-ac39-0a8c40f77f24
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-halted
        namespace: shop
        uid: 17ad3823-53df-4bd1-a833-1575170cb02b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          windlass.dev/failed-artifacts: '{"cluster":"shop/waits-incident","artifacts":[{"name":"v1.34.3","brokeAt":"2027-01-04T15:57:04Z"}]}'
          windlass.dev/minor-upgrade: '{"cluster":"shop/waits-incident","version":"v1.34.3","policy":"waits-incident","since":"2027-01-04T15:56:47Z"}'
        name: waits-incident
        namespace: shop
        uid: 26667891-2dee-45f8-a1df-34d53a476abd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-slow-staging
        namespace: shop
        uid: 0297e7a4-9247-49df-b454-0d71427d81d8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-staging
        namespace: shop
        uid: 0771e087-e10f-40ab-b753-40c3468c8ce0
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: approved-cp
        namespace: shop
        uid: 6d1201f4-b85b-4171-9ca4-f6da83676dc8
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: committed-cp
        namespace: shop
        uid: 6c2c7201-4f03-43fa-b9d2-43dc5a53fa67
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/84f29fed-af90-49ab-a58f-d74278670dfe
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: b7b7ed51-3091-406f-848e-d4efd8b7c70a
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: idle-cp
        namespace: shop
        uid: dc4829f2-8dd2-41bc-b24b-521ccf00307f
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: imaged-cp
        namespace: shop
        uid: ba7229a3-06ef-4464-8cf1-0eda4e3eac3a
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: proposed-cp
        namespace: shop
        uid: 7cf838bb-ddb3-4dae-af09-84f48c1d1a8a
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: queued-cp
        namespace: shop
        uid: 0aec1eb1-f8d2-40b3-bb46-05be3382664c
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/replacing: eu/a5aea1d3-ba77-42dd-af70-f37b996c7e9d
        name: replaced-cp
        namespace: shop
        uid: 649d721a-ca80-4fb1-95c9-b85c12272502
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-halted-cp
        namespace: shop
        uid: ca506222-1bd9-4318-a448-56869fb41b67
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-incident-cp
        namespace: shop
        uid: 39cb257b-b2fc-4070-88d9-af3f5f7d419d
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-slow-staging-cp
        namespace: shop
        uid: 63b88a88-f672-4ed1-96b8-a73aef3c52d1
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-staging-cp
        namespace: shop
        uid: fc36432f-5728-4819-86ed-ee87b342982e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: approved-a
        namespace: shop
        uid: 02c8a45a-9a8f-4188-ab49-76bbc80f61e9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/2943b886-f9ad-4483-b986-4147cee0e749
        name: committed-a
        namespace: shop
        uid: 7eb590ae-b854-4f5c-8009-9216ea4ab68a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 2312a361-634a-4fff-b3b0-f439362d834c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: idle-a
        namespace: shop
        uid: 6b6cac6d-e669-403f-945c-4001d32360cd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/bbf3feb1-7475-448f-8c96-13cbd9b5d4a5
        name: imaged-a
        namespace: shop
        uid: c79549c2-7063-41ff-9455-dfc38768c3f3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: proposed-a
        namespace: shop
        uid: f501dbd4-6c1d-40d1-8f85-a1cc52e845f9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: queued-a
        namespace: shop
        uid: 90b62bef-7bef-4683-89fa-76d6f2e2ec0c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: replaced-a
        namespace: shop
        uid: 9cbeaa44-ef95-43bc-8ce6-3915d4ae8485
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-halted-a
        namespace: shop
        uid: 4ddb94d6-f890-4c54-ad96-882f42b9dbda
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-incident-a
        namespace: shop
        uid: 8e0663fe-cfe2-49f1-83b0-3473009330a2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-slow-staging-a
        namespace: shop
        uid: 8689c8a3-959e-4c68-871f-2a8538ad68a2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-staging-a
        namespace: shop
        uid: 1ea0c6cb-2d72-40c9-b868-07ce9218a7b7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-a-0
        namespace: shop
        uid: 1077f141-f869-4236-8051-4b1e2ba84381
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-0
        namespace: shop
        uid: 21bd73de-3eed-42aa-9c13-baa481be2677
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-1
        namespace: shop
        uid: 50b4c2fd-f491-4e90-9644-413665baefd3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-2
        namespace: shop
        uid: 927ec102-28ca-4f71-9113-b176e79bfa93
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-a-0
        namespace: shop
        uid: cea9a3ad-822c-4042-9b6e-4bace2949ff5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-0
        namespace: shop
        uid: 266a8301-081a-488a-b016-d33d33cce68e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-1
        namespace: shop
        uid: 9c2a7c4f-6e2b-4ce9-aade-5bd4551673ca
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-2
        namespace: shop
        uid: a04dff4e-c84f-405d-be2a-d49b9c5a20cc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 6c11c9bd-f3c8-4c4e-a7e3-58a648777029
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
        uid: 3a90fc86-4c67-4896-9735-b79babce372e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          v1beta2.k8sd.io/in-place-upgrade-change-id: "1"
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-04T15:55:46.681492561Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/84f29fed-af90-49ab-a58f-d74278670dfe
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/provider-request: '{"target":"channel=1.33-classic/stable"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: a24668f8-7591-448a-9fd5-14072d54b9c5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 98b5560d-a260-4784-97a1-6ff906801191
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-a-0
        namespace: shop
        uid: 458a4224-45ff-46c2-bb42-566700039d02
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-0
        namespace: shop
        uid: 37949478-8e49-421f-8203-f9e05c44d7c9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-1
        namespace: shop
        uid: 1b5a1902-0fe7-453c-b9b2-ceb86559a48c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-2
        namespace: shop
        uid: eff91429-6756-467e-a9d5-73f22e73148a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-a-0
        namespace: shop
        uid: a6013761-6eb0-4953-81dd-793f5d24a10c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-0
        namespace: shop
        uid: 82f4a18d-3d72-400a-9ddb-501599c5fb2d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-1
        namespace: shop
        uid: f145e966-ee62-4826-aa87-ca4a5cacc085
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-2
        namespace: shop
        uid: 880e4afc-a4ba-4806-9a3a-095b6c3b3f25
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-a-0
        namespace: shop
        uid: 7ada6447-ff63-4ff0-b851-64293dd1b7d9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-cp-0
        namespace: shop
        uid: 11c489ee-072b-469c-aac3-82a427a5382f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-cp-1
        namespace: shop
        uid: c0d1ae01-8916-4dce-9fb1-13aff3088fa1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-cp-2
        namespace: shop
        uid: 37f321fe-89a9-4e2f-99b3-6f7238e30af9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-a-0
        namespace: shop
        uid: f834b96e-c2e9-42a0-928f-7e597454ed08
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-0
        namespace: shop
        uid: bee79070-fdab-45bf-8247-9a289532864b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-1
        namespace: shop
        uid: 0eec780f-c22c-40d8-8a1f-911fb26650eb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-2
        namespace: shop
        uid: 1206e253-daa1-4f6e-9fea-81332b0bb380
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-a-0
        namespace: shop
        uid: 50620ac1-a335-412c-9f92-b919a1ed8ded
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-0-new
        namespace: shop
        uid: 392cde3c-d3c5-45ff-bdb8-2633eb3e4f51
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-1
        namespace: shop
        uid: e3762408-f783-4a92-b5a7-a01110c1e50c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-2
        namespace: shop
        uid: a43e8875-2c9b-480c-abeb-7cce096a2cc1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-a-0
        namespace: shop
        uid: b125cba1-a89e-49a3-bf28-1c22967a20bb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-0
        namespace: shop
        uid: 40126547-1c22-4cc5-a0fb-af98d6cfaa7f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-1
        namespace: shop
        uid: 189a9b08-adab-48fc-aba9-63d643ad322b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-2
        namespace: shop
        uid: b70275dd-b182-4caa-8457-72d650744f05
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-a-0
        namespace: shop
        uid: 447edc47-a361-4d0d-97eb-fb387c0a482b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-cp-0-new
        namespace: shop
        uid: fc3495bd-10b1-4192-aa9f-4c73e8e4550e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-cp-1
        namespace: shop
        uid: 1d70af1b-de6d-4a60-afc4-f98affe21981
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-cp-2
        namespace: shop
        uid: 602a5a7c-e3bd-495c-b480-cb66ba3e6bab
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-a-0
        namespace: shop
        uid: 3372c898-41b5-4841-b012-b370f801f547
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-cp-0
        namespace: shop
        uid: 74d984ec-5e49-4ace-aaa0-6d2d98db653b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-cp-1
        namespace: shop
        uid: d13b2f64-9a8a-4488-9877-10eb9f4d373d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-cp-2
        namespace: shop
        uid: d115d8f8-e6cd-48f4-be3a-b262a4624e0d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-a-0
        namespace: shop
        uid: 292cee25-85a8-432d-a8d1-3a0d2123b31d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-0
        namespace: shop
        uid: ac04e586-3d75-4578-afeb-8b900b8d3365
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-1
        namespace: shop
        uid: 1afcb1a9-e2c5-46a4-b8fd-11a4cd751f3c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-2
        namespace: shop
        uid: 2091d912-ec91-4c67-91b2-8cd690b8b022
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
- ended-cp-0.shop.k8sd
- first-cp-0.shop.agent
- first-cp-0.shop.beside
- first-cp-0.shop.provider
- ended-cp-1.shop.k8sd
- first-cp-0.shop.k8sd
- first-cp-1.shop.beside
- ended-cp-2.shop.k8sd
- first-cp-2.shop.beside
- canceled-cp-0.shop.k8sd
- ended-a-0.shop.k8sd
- waits-moved-cp-0.shop.k8sd
- waits-continued-cp-0.shop.k8sd
- stopped-cp-0.shop.k8sd
- kept-canary-cp-0.shop.k8sd
- stopped-cp-1.shop.k8sd
- kept-canary-cp-1.shop.k8sd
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
time: "2027-01-04T15:57:49Z"
