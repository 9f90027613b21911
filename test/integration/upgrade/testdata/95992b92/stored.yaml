git: |
  blob
  mark :1
  data 40
  version: v1.33.4 # windlass: ${version}

  reset refs/heads/main
  commit refs/heads/main
  mark :2
  author Alex <alex@example.com> 1798846747 +0000
  committer Alex <alex@example.com> 1798846747 +0000
  data 12
  Add clustersM 100644 :1 clusters/committed/values.yaml

  commit refs/heads/main
  mark :3
  author Alex <alex@example.com> 1798846767 +0000
  committer Alex <alex@example.com> 1798846767 +0000
  data 16
  Declare proposedfrom :2
  M 100644 :1 clusters/proposed/values.yaml

  blob
  mark :4
  data 40
  version: v1.34.3 # windlass: ${version}

  commit refs/heads/windlass/provider/shop/proposed/v1.34.3-4959a0d344d8
  mark :5
  author Windlass <hub@windlass.invalid> 1798846825 +0000
  committer Windlass <hub@windlass.invalid> 1798846825 +0000
  data 773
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

  Rollout: fleet/proposed-d0949
  From: v1.33.4
  To: v1.34.3
  Windlass-Upgrade: 5135a8f1-e046-4576-b074-48cd43335083
  from :3
  M 100644 :4 clusters/proposed/values.yaml

  commit refs/heads/main
  mark :6
  author Windlass <hub@windlass.invalid> 1798846830 +0000
  committer Windlass <hub@windlass.invalid> 1798846830 +0000
  data 156
  Upgrade provider/shop/committed to v1.34.3

  Rollout: fleet/committed-17753
  From: v1.33.4
  To: v1.34.3
  Windlass-Upgrade: fed46b69-af32-44b4-a719-6808b5309405
  from :3
  M 100644 :4 clusters/committed/values.yaml
hub:
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-01T23:39:47Z"
    generation: 1
    name: agent
    namespace: fleet
    resourceVersion: "2232"
    uid: b9fa0363-5a8a-4a11-b18e-b7c263820a2c
  spec:
    access: Upgrade
    engine: Agent
    kubeconfigSecretRef:
      name: agent
    refresh: K8sd
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: 5f5b244d-3af0-4b7b-b061-52fec690e290
    clusters: 1
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:48Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-01T23:39:48Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-01T23:39:48Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-01T23:39:48Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:39:48Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-31T23:39:37Z"
    engine:
      agentPresent: true
    fingerprints:
    - 87b3ce7a14935fd6
    lastProbeTime: "2027-01-01T23:39:48Z"
    machines: 4
    observedGeneration: 1
    serverVersion: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-01T23:39:47Z"
    generation: 1
    name: beside
    namespace: fleet
    resourceVersion: "2237"
    uid: b975dd60-27c1-41bd-ab28-df301f623678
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
    clusterID: e65fc28a-5f88-4a2e-b3c2-b773339e0f35
    clusters: 2
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-31T23:39:37Z"
    engine:
      drain: true
      providerPresent: true
    fingerprints:
    - 1379560d1d21735d
    lastProbeTime: "2027-01-01T23:39:49Z"
    machines: 8
    observedGeneration: 1
    serverVersion: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-01T23:39:47Z"
    generation: 1
    name: k8sd
    namespace: fleet
    resourceVersion: "2244"
    uid: ca585edc-5cc4-40a7-8097-27ccdc6a669b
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
    clusterID: 3dc30d59-4627-469a-a7ab-b6af4c36d948
    clusters: 5
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-31T23:39:36Z"
    engine:
      drain: true
    fingerprints:
    - c8269e85c94606a1
    lastProbeTime: "2027-01-01T23:39:49Z"
    machines: 20
    observedGeneration: 1
    serverVersion: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-01T23:39:47Z"
    generation: 1
    name: provider
    namespace: fleet
    resourceVersion: "3152"
    uid: 7f197de3-444e-4ff9-ae1e-0395011fbb7c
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
    clusterID: 6a3ade4c-b212-4db8-a40f-d2d302c00364
    clusters: 12
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-31T23:39:36Z"
    engine:
      providerPresent: true
    fingerprints:
    - ad084f3b100fa793
    lastProbeTime: "2027-01-01T23:39:49Z"
    machines: 48
    observedGeneration: 1
    serverVersion: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:39:49Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: agent
    name: agent-first-9dfd48eb34
    namespace: fleet
    resourceVersion: "2476"
    uid: 411d4ebc-2d8f-4045-b820-028222347aa7
  spec:
    cluster:
      name: first
      namespace: shop
      uid: b75fa373-35e2-4364-b165-a33ff8ca938c
    managementCluster: agent
  status:
    claimedBy: rollout fleet/waves-ba311 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:49Z"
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
    fingerprints:
    - 16f1ec486f46bb54
    - 1f45d3e50888ed2a
    - a98d65da59acf5b8
    - 72624e5ddef74003
    joinedUpTo: "2027-01-01T23:38:52Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T23:40:02Z"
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
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:39:49Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: beside
    name: beside-first-b9da330cfd
    namespace: fleet
    resourceVersion: "2484"
    uid: 71fe3bf1-eaf8-41ae-8b99-2cd52204a4b8
  spec:
    cluster:
      name: first
      namespace: shop
      uid: aec6e7d1-f5aa-4b5a-806c-d97b6eb3967d
    managementCluster: beside
  status:
    claimedBy: rollout fleet/waves-ba311 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:49Z"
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
    fingerprints:
    - 16f1ec486f46bb54
    - 6489252e6beb0050
    - 6ba25c40d01dca2e
    - 5f48c736e5e27065
    joinedUpTo: "2027-01-01T23:38:52Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T23:40:03Z"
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
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:39:49Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: beside
    name: beside-rejected-654b0d5c8b
    namespace: fleet
    resourceVersion: "2241"
    uid: 9578d1a2-8880-4424-bd79-8df87d741100
  spec:
    cluster:
      name: rejected
      namespace: shop
      uid: e75d90e1-235d-48a0-b7e1-5b470cc614ea
    managementCluster: beside
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:49Z"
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
    joinedUpTo: "2027-01-01T23:38:55Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T23:39:49Z"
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
    creationTimestamp: "2027-01-01T23:39:50Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-canceled-53a5f34847
    namespace: fleet
    resourceVersion: "2658"
    uid: 53048145-d6c9-4939-9385-983b9d5b9fbc
  spec:
    cluster:
      name: canceled
      namespace: shop
      uid: ae1a05ab-32fb-4941-ba9c-6c90135d40d6
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/canceled-be19e of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:50Z"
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
    joinedUpTo: "2027-01-01T23:38:55Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T23:40:12Z"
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
    creationTimestamp: "2027-01-01T23:39:49Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-ended-4cc112fc20
    namespace: fleet
    resourceVersion: "3167"
    uid: 4533ad24-970e-40cf-89ca-8591554d8774
  spec:
    cluster:
      name: ended
      namespace: shop
      uid: 16f5b186-8c4b-4919-a890-fee9ca552709
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:49Z"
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
    - measuredAt: "2027-01-01T23:40:24Z"
      p90: 6s
      recent:
      - 4
      - 4
      - 6
      role: ControlPlane
      samples: 3
    - measuredAt: "2027-01-01T23:40:35Z"
      p90: 4s
      recent:
      - 4
      role: Workers
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - ed2fdc5735b679d2
    - 5ebf6a63ca54c25a
    - 37187b2939b09db1
    joinedUpTo: "2027-01-01T23:38:59Z"
    kubelets: v1.33.9
    machines: 4
    observedTime: "2027-01-01T23:40:46Z"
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
    creationTimestamp: "2027-01-01T23:39:49Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-first-b2044941e3
    namespace: fleet
    resourceVersion: "2494"
    uid: 81277da1-4c43-4c28-9b0d-a7ffaa6c8269
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 8aaea1ef-7655-4a87-84a6-70783145f75c
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waves-ba311 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:49Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:49Z"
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
    fingerprints:
    - 16f1ec486f46bb54
    - 4bb641a16e8e784a
    - 53563c8b0db36e66
    - 07cf8882e76bf9ca
    joinedUpTo: "2027-01-01T23:38:52Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T23:40:03Z"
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
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:39:49Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-continued-aa25235dc3
    namespace: fleet
    resourceVersion: "2739"
    uid: 42c36f1b-b563-4a75-bbc1-6eb5351d01d3
  spec:
    cluster:
      name: waits-continued
      namespace: shop
      uid: f116b77f-a077-4398-82e9-870cfb5a9387
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waits-continued-16d27 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:50Z"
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
    joinedUpTo: "2027-01-01T23:39:13Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T23:40:16Z"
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
    creationTimestamp: "2027-01-01T23:39:50Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-moved-2ca53a3f77
    namespace: fleet
    resourceVersion: "2840"
    uid: fbe3858f-025e-417f-b16b-0838d3373aa7
  spec:
    cluster:
      name: waits-moved
      namespace: shop
      uid: 247a575e-54bc-48de-a3cf-c0a15b05cdf3
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waits-moved-9e547 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:50Z"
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
    joinedUpTo: "2027-01-01T23:39:12Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T23:40:21Z"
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
    creationTimestamp: "2027-01-01T23:39:50Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
    name: provider-approved-dd0cfd80f3
    namespace: fleet
    resourceVersion: "2270"
    uid: 1926fde2-16cd-40bc-8827-ed8401ab667e
  spec:
    cluster:
      name: approved
      namespace: shop
      uid: c3c24c5d-f52e-43f8-b5c2-50a767849354
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:50Z"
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
    joinedUpTo: "2027-01-01T23:38:55Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T23:39:50Z"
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
    creationTimestamp: "2027-01-01T23:39:50Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: committed
    name: provider-committed-f2ff1f34d3
    namespace: fleet
    resourceVersion: "2894"
    uid: d99d64ad-d4d7-42ff-aa21-41f763c1d478
  spec:
    cluster:
      name: committed
      namespace: shop
      uid: 3785617b-c47c-424b-b834-1eeab2867034
    managementCluster: provider
  status:
    claimedBy: rollout fleet/committed-17753 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:50Z"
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
    joinedUpTo: "2027-01-01T23:39:08Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T23:40:24Z"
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
    creationTimestamp: "2027-01-01T23:39:50Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
    name: provider-first-60762941f9
    namespace: fleet
    resourceVersion: "2499"
    uid: b30b142e-16b6-454b-8928-74901208b5eb
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 8065ced6-e178-4253-be1e-45ae7417537f
    managementCluster: provider
  status:
    claimedBy: rollout fleet/waves-ba311 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:50Z"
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
    fingerprints:
    - 16f1ec486f46bb54
    - 67b2a5d28039dbac
    - 9ff85f293c123977
    - 4d12f29eb34abca2
    joinedUpTo: "2027-01-01T23:38:52Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T23:40:03Z"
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
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:39:50Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: kubeadm
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: unknown
      fleet.windlass.dev/management-cluster: provider
      name: idle
    name: provider-idle-1951b2d128
    namespace: fleet
    resourceVersion: "2261"
    uid: 5740d8e0-7c50-4e4c-a316-5a2dbcb184b8
  spec:
    cluster:
      name: idle
      namespace: shop
      uid: a0b4062c-64fc-43f8-a539-c605323c1dfb
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:50Z"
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
    observedTime: "2027-01-01T23:39:50Z"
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
    creationTimestamp: "2027-01-01T23:39:50Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: imaged
    name: provider-imaged-f98a78f624
    namespace: fleet
    resourceVersion: "2931"
    uid: b6bd3c5a-3818-4fda-80bc-34726a88bad2
  spec:
    cluster:
      name: imaged
      namespace: shop
      uid: 04346809-cacf-42bb-afe5-ecd8e871160b
    managementCluster: provider
  status:
    claimedBy: rollout fleet/imaged-e2ce2 of hub eu
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:50Z"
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
    observedTime: "2027-01-01T23:40:27Z"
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
    creationTimestamp: "2027-01-01T23:39:50Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: proposed
    name: provider-proposed-d1b3fb60a6
    namespace: fleet
    resourceVersion: "2751"
    uid: 660dcced-602d-4af6-b60b-b1a767dd48ae
  spec:
    cluster:
      name: proposed
      namespace: shop
      uid: 8f90d776-3f56-43ac-bdad-e93b03e4d177
    managementCluster: provider
  status:
    claimedBy: rollout fleet/proposed-d0949 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:50Z"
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
    joinedUpTo: "2027-01-01T23:39:28Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T23:40:16Z"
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
    creationTimestamp: "2027-01-01T23:39:50Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: queued
    name: provider-queued-c82357c8c5
    namespace: fleet
    resourceVersion: "2262"
    uid: 8debf4c3-8d3a-4b13-808f-4ae885a3ec43
  spec:
    cluster:
      name: queued
      namespace: shop
      uid: fa8e4967-db3f-45aa-afdb-862bc7ce698f
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:50Z"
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
    joinedUpTo: "2027-01-01T23:39:06Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T23:39:50Z"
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
    creationTimestamp: "2027-01-01T23:39:50Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: replaced
    name: provider-replaced-b0677940eb
    namespace: fleet
    resourceVersion: "2886"
    uid: 0a0489a8-10ca-41de-b33e-098d02d16a17
  spec:
    cluster:
      name: replaced
      namespace: shop
      uid: 187eb3a0-e471-4cfb-95e5-0aab9afb7eea
    managementCluster: provider
  status:
    claimedBy: rollout fleet/replaced-747bb of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:23Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:50Z"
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
    joinedUpTo: "2027-01-01T23:40:22Z"
    kubelets: v1.33.4 (3), v1.34.3 (1)
    machines: 4
    observedTime: "2027-01-01T23:40:23Z"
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
    creationTimestamp: "2027-01-01T23:39:50Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-halted
    name: provider-waits-halted-b51af67818
    namespace: fleet
    resourceVersion: "3078"
    uid: 4d8982a1-4690-4ed0-881d-b7fc3438648e
  spec:
    cluster:
      name: waits-halted
      namespace: shop
      uid: ab8f0432-ae41-478a-99cc-e117a946d13e
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:50Z"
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
    joinedUpTo: "2027-01-01T23:39:21Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T23:40:37Z"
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
    creationTimestamp: "2027-01-01T23:39:50Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-incident
    name: provider-waits-incident-129db645ee
    namespace: fleet
    resourceVersion: "3223"
    uid: ee78f0a9-086c-485e-8ef0-77c6750de0d1
  spec:
    cluster:
      name: waits-incident
      namespace: shop
      uid: 50267a62-4813-4788-ad1c-0162157f18e9
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:43Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:50Z"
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
    - brokeAt: "2027-01-01T23:40:55Z"
      name: v1.34.3
    fingerprints:
    - 16f1ec486f46bb54
    - 97ba73ade2fb7100
    - ab50708a10ad04a1
    - 07593628a44faefb
    joinedUpTo: "2027-01-01T23:40:42Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T23:40:56Z"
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
    creationTimestamp: "2027-01-01T23:39:50Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-slow-staging
    name: provider-waits-slow-staging-64cea6843c
    namespace: fleet
    resourceVersion: "2279"
    uid: 97c588b4-49c7-44c8-afa1-66a0f4ed405f
  spec:
    cluster:
      name: waits-slow-staging
      namespace: shop
      uid: 5766e1e6-40a9-40cf-898c-8868cb466369
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:50Z"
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
    observedTime: "2027-01-01T23:39:50Z"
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
    creationTimestamp: "2027-01-01T23:39:50Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-staging
    name: provider-waits-staging-7f7afb10c6
    namespace: fleet
    resourceVersion: "2260"
    uid: a0d95de0-bac0-4d3d-b790-80bc0c26d953
  spec:
    cluster:
      name: waits-staging
      namespace: shop
      uid: edf2f447-d515-4d46-b516-bec103b5da5b
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T23:39:50Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T23:39:50Z"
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
    observedTime: "2027-01-01T23:39:50Z"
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
    creationTimestamp: "2027-01-01T23:39:47Z"
    generation: 1
    name: always
    namespace: fleet
    resourceVersion: "2228"
    uid: 5328f619-7afe-40fd-b6a4-fe3eeaea352d
  spec:
    windows:
    - duration: 25h
      schedule: 0 0 * * *
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:47Z"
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
    creationTimestamp: "2027-01-01T23:39:57Z"
    generation: 1
    name: canceled
    namespace: fleet
    resourceVersion: "2459"
    uid: 2df6d54a-17da-4ac7-a8bf-44a2b3d94d33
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
    - lastTransitionTime: "2027-01-01T23:40:02Z"
      message: 'Rollout canceled-be19e is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: canceled-be19e
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T23:39:58Z"
    generation: 1
    name: committed
    namespace: fleet
    resourceVersion: "2569"
    uid: 4c14ce55-63b2-4637-9c53-66a9ee7f6dfc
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
    - lastTransitionTime: "2027-01-01T23:40:08Z"
      message: 'Rollout committed-17753 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: committed-17753
    selected: 1
    target: clusterAPI=v1.34.3
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T23:39:57Z"
    generation: 1
    name: ended
    namespace: fleet
    resourceVersion: "3172"
    uid: 841f23ac-2d3d-45ee-83c2-8712c9d4935e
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
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: 'Rollout ended-03ffb is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: ended-03ffb
    selected: 1
    target: channel=1.33-classic/stable
    verified:
    - at: "2027-01-01T23:40:46Z"
      version: v1.33.9
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T23:39:58Z"
    generation: 1
    name: imaged
    namespace: fleet
    resourceVersion: "2735"
    uid: 62928ef5-88e1-40ef-8301-507f9ace81e7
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
    - lastTransitionTime: "2027-01-01T23:39:59Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: ycU_54zP
        has: v1.33.4
        since: "2027-01-01T23:39:58Z"
        wants: v1.33.4 with image=image-july
    number: 1
    observedGeneration: 1
    rollout: imaged-e2ce2
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: imaged-e2ce2
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T23:40:00Z"
    generation: 1
    name: proposed
    namespace: fleet
    resourceVersion: "2713"
    uid: d8a10dce-20d6-4e20-8692-133c1333d22f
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
    - lastTransitionTime: "2027-01-01T23:40:14Z"
      message: 'Rollout proposed-d0949 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: proposed-d0949
    selected: 1
    target: clusterAPI=v1.34.3
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T23:39:57Z"
    generation: 1
    name: rejected
    namespace: fleet
    resourceVersion: "2496"
    uid: 87b5e366-da12-40b2-9fac-1d576a738a8a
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
    - lastTransitionTime: "2027-01-01T23:40:03Z"
      message: 'Rollout rejected-6e6ec is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: rejected-6e6ec
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T23:39:57Z"
    generation: 1
    name: replaced
    namespace: fleet
    resourceVersion: "2528"
    uid: 1e530e50-3860-4796-a985-8b808f7e0454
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
    clusterNames:
      matched:
      - provider/shop/queued
      - provider/shop/replaced
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:05Z"
      message: 'Rollout replaced-747bb is planned: 2 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: replaced-747bb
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
    creationTimestamp: "2027-01-01T23:39:59Z"
    generation: 1
    name: waits-blocked
    namespace: fleet
    resourceVersion: "3051"
    uid: 4137a867-b994-410f-83cb-717aeb7a3d0f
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
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    excluded:
    - blocked: true
      catalogUID: a695ff65-69c1-4935-b0ee-1a8d6a26ea68
      version: v1.33.7
    lag: {}
    number: 1
    observedGeneration: 1
    rollout: waits-blocked-fecb9
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Halted
      rollout: waits-blocked-fecb9
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-blocked
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T23:39:59Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "3033"
    uid: 873304bc-0346-42cb-8f32-aba84b0fda86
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
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: lLvZRJc_
        has: v1.33.4
        since: "2027-01-01T23:39:59Z"
        wants: v1.33.7 with image=image-july
    number: 1
    observedGeneration: 1
    rollout: waits-cancelled-3a42e
    selected: 1
    steps:
    - behind:
        clusters:
        - provider/shop/idle
        count: 1
      message: rollout waits-cancelled-3a42e was cancelled; windlass restart waits-cancelled-3a42e
        -n fleet upgrades to v1.33.7 again
      minor: v1.33
      phase: Cancelled
      reason: StepCancelled
      rollout: waits-cancelled-3a42e
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-cancelled
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    annotations:
      fleet.windlass.dev/accept-unverified: v1.33.9
    creationTimestamp: "2027-01-01T23:40:00Z"
    generation: 1
    name: waits-continued
    namespace: fleet
    resourceVersion: "3091"
    uid: edc2562b-c348-4c1d-b586-98f9975f8eb4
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
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: iFALFne1
        has: v1.33.4
        missed: 1
        since: "2027-01-01T23:40:00Z"
        wants: v1.33.10
    number: 1
    observedGeneration: 1
    rollout: waits-continued-16d27
    selected: 1
    steps:
    - behind:
        count: 0
      message: v1.33.10 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.10
      notBefore: "2027-01-04T23:40:38Z"
      phase: Progressing
      reason: VersionTooNew
      rollout: waits-continued-16d27
      version: v1.33.9
    target: follow=waits-continued
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T23:39:59Z"
    generation: 1
    name: waits-frozen
    namespace: fleet
    resourceVersion: "2762"
    uid: 35dbafbb-c144-4ee1-9c49-bf517c5471ae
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
    - lastTransitionTime: "2027-01-01T23:40:00Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: lLvZRJc_
        has: v1.33.4
        since: "2027-01-01T23:39:59Z"
        wants: v1.33.4 with image=image-july
    number: 1
    observedGeneration: 1
    rollout: waits-frozen-0e168
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: waits-frozen-0e168
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T23:39:59Z"
    generation: 1
    name: waits-halted
    namespace: fleet
    resourceVersion: "3079"
    uid: 5044d54e-a02f-4dc9-ad4c-4fe4b74a41ca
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
    - lastTransitionTime: "2027-01-01T23:40:12Z"
      message: 'Rollout waits-halted-855de is planned: 1 cluster in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waits-halted-855de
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
    creationTimestamp: "2027-01-01T23:40:00Z"
    generation: 2
    name: waits-incident
    namespace: fleet
    resourceVersion: "3217"
    uid: 84578131-0f46-4d69-a831-bd59fccb61e7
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
    clusterNames:
      matched:
      - provider/shop/waits-incident
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:00Z"
      message: 1 cluster in 2 steps
      observedGeneration: 2
      reason: Planned
      status: "True"
      type: Ready
    incidents:
    - artifact: v1.34.3
      brokeAt: "2027-01-01T23:40:55Z"
      cause: Attempt
      cluster: provider/shop/waits-incident
      dueAt: "2027-01-01T23:41:10Z"
      message: 'its upgrade has failed: ProgressDeadlineExceeded at machine waits-incident-cp-0-new'
      number: 1
      observedAt: "2027-01-01T23:40:55Z"
      since: "2027-01-01T23:40:55Z"
      state: Suspended
      suspensions: 1
      upgrade: waits-incident-32a27-129db645ee
      witness: true
    lag: {}
    number: 1
    observedGeneration: 2
    observedSince: "2027-01-01T23:40:00Z"
    rollout: waits-incident-32a27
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
      rollout: waits-incident-32a27
      version: v1.34.3
    suspensions:
    - artifact: v1.34.3
      cluster: provider/shop/waits-incident
      message: 'its upgrade has failed: ProgressDeadlineExceeded at machine waits-incident-cp-0-new'
      since: "2027-01-01T23:40:55Z"
      state: Suspended
    target: follow=waits-incident
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    annotations:
      fleet.windlass.dev/accept-unverified: v1.33.9
    creationTimestamp: "2027-01-01T23:40:00Z"
    generation: 1
    name: waits-moved
    namespace: fleet
    resourceVersion: "3099"
    uid: b91c0a61-5c07-4706-bac9-838c7f52961e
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
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: tFvYoSrL
        has: v1.33.4
        missed: 1
        since: "2027-01-01T23:40:00Z"
        wants: v1.33.10
    number: 1
    observedGeneration: 1
    rollout: waits-moved-9e547
    selected: 1
    steps:
    - behind:
        count: 0
      message: v1.33.10 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.10
      notBefore: "2027-01-04T23:40:37Z"
      phase: Paused
      reason: VersionTooNew
      rollout: waits-moved-9e547
      version: v1.33.9
    target: follow=waits-moved
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T23:39:59Z"
    generation: 1
    name: waits-paused
    namespace: fleet
    resourceVersion: "2376"
    uid: bb9ba132-346e-484d-939d-cd1b1cd0fe68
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
    behind:
      count: 0
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:59Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: lLvZRJc_
        has: v1.33.4
        since: "2027-01-01T23:39:59Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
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
    creationTimestamp: "2027-01-01T23:40:00Z"
    generation: 1
    name: waits-slow-staging
    namespace: fleet
    resourceVersion: "2435"
    uid: 8f9c48ad-be1b-4f5b-9d08-2754a6ec5b2b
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
    - lastTransitionTime: "2027-01-01T23:40:00Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: 7_gqopQh
        has: v1.33.4
        since: "2027-01-01T23:40:00Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-01T23:40:00Z"
    selected: 1
    steps:
    - message: v1.33.4 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-04T23:39:58Z"
      reason: VersionTooNew
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T23:40:00Z"
    generation: 1
    name: waits-timeout
    namespace: fleet
    resourceVersion: "2437"
    uid: 054c9672-253c-43fd-979f-5d9a86130edd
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
    clusterNames:
      matched:
      - provider/shop/idle
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: lLvZRJc_
        has: v1.33.4
        since: "2027-01-01T23:40:00Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-01T23:40:01Z"
    selected: 1
    steps:
    - afterClock:
        since: "2027-01-01T23:40:01Z"
        startedAt: "2027-01-01T23:40:01Z"
      message: policy waits-slow-staging has not verified v1.33.4 with its current
        values; without a result, this policy tries it at 2027-01-08T23:40:01Z (afterTimeout)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-08T23:40:01Z"
      reason: VersionNotVerified
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T23:39:58Z"
    generation: 1
    name: waits-unverified
    namespace: fleet
    resourceVersion: "2367"
    uid: 6c6ce057-00f5-4099-9652-4db18651848c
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
    - lastTransitionTime: "2027-01-01T23:39:59Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: lLvZRJc_
        has: v1.33.4
        since: "2027-01-01T23:39:58Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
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
    creationTimestamp: "2027-01-01T23:39:59Z"
    generation: 1
    name: waits-without-value
    namespace: fleet
    resourceVersion: "2370"
    uid: b27d7a73-1c9a-4e1c-958d-2a5b6b87a617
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
    - lastTransitionTime: "2027-01-01T23:39:59Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: lLvZRJc_
        has: v1.33.4
        since: "2027-01-01T23:39:59Z"
    observedGeneration: 1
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
    creationTimestamp: "2027-01-01T23:39:58Z"
    generation: 1
    name: waits-young
    namespace: fleet
    resourceVersion: "3235"
    uid: 7e0ea130-3da0-402c-80ef-eaada7c66dac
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
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: lLvZRJc_
        has: v1.33.4
        since: "2027-01-01T23:39:58Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-01T23:40:59Z"
    selected: 1
    steps:
    - message: v1.33.4 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-04T23:39:58Z"
      reason: VersionTooNew
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T23:39:57Z"
    generation: 1
    name: waves
    namespace: fleet
    resourceVersion: "2403"
    uid: f4550cbf-5597-4cc2-b59a-c4c42bbb7ddb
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
    - lastTransitionTime: "2027-01-01T23:40:00Z"
      message: 'Rollout waves-ba311 is planned: 5 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waves-ba311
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
    creationTimestamp: "2027-01-01T23:39:57Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: canceled
    name: canceled-be19e
    namespace: fleet
    resourceVersion: "3081"
    uid: 34dfde4e-52f8-486f-a947-23530329f1b3
  spec:
    number: 1
    policy:
      name: canceled
      uid: 2df6d54a-17da-4ac7-a8bf-44a2b3d94d33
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
    - lastTransitionTime: "2027-01-01T23:39:59Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:39:59Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:39:59Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: d7ed5dae6cae05a9fd3ca5e9f7f034087f900a6f8760363338ed265716a58adf
    eta: "2027-01-02T01:40:09Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T23:40:02Z"
      hash: 476208f60c9b149be6461dc5865848bacb4f5806f603b6e0d5183ba965c60488
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T23:40:10Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T23:40:15Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:39:58Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: committed
    name: committed-17753
    namespace: fleet
    resourceVersion: "2913"
    uid: 6c32a1a8-c3b3-4599-abd1-958594bfea33
  spec:
    number: 1
    policy:
      name: committed
      uid: 4c14ce55-63b2-4637-9c53-66a9ee7f6dfc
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
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 108cde3a3b9048f3e0222cce607e00e5b41c9c27e8c29d0dd242396dbbc0e339
    eta: "2027-01-02T01:55:11Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T23:40:07Z"
      hash: 9f9ce7ddfec926b28e024a1a4a27fbf56b4dfd76c1024d80dc67dc31d17d2cb7
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T23:40:21Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T23:40:24Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:39:57Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: ended
    name: ended-03ffb
    namespace: fleet
    resourceVersion: "3173"
    uid: b0fcc049-8730-489a-abab-c010a9e852be
  spec:
    number: 1
    policy:
      name: ended
      uid: 841f23ac-2d3d-45ee-83c2-8712c9d4935e
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    artifacts:
    - cluster: k8sd/shop/ended
      evidence: Passed
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:46Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:46Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:39:57Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Stalled
    digest: 0ba44daf6cd377d063b8bbdec690f06443bfc6022cbd56d8766c4461c59fa1ce
    done: 1
    endedAt: "2027-01-01T23:40:46Z"
    observedGeneration: 1
    phase: Succeeded
    plan:
      committedAt: "2027-01-01T23:39:58Z"
      hash: 8c4c16764a8c93b3272e808303fb3c664834579ae1e68da9aa984ed19c2fdcf8
      patch: 1
      total: 1
    progress: 1/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T23:39:59Z"
    total: 1
    waves:
    - closedAt: "2027-01-01T23:40:46Z"
      completedAt: "2027-01-01T23:40:46Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-01T23:40:01Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:39:59Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: imaged
    name: imaged-e2ce2
    namespace: fleet
    resourceVersion: "2939"
    uid: e75fa0ad-50eb-463b-b48d-f6446fce11c7
  spec:
    number: 1
    policy:
      name: imaged
      uid: 62928ef5-88e1-40ef-8301-507f9ace81e7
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
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 8348a58bdcf4e035da64cea87bb991fab23ce026a55311f683c53f00867892c6
    eta: "2027-01-02T01:40:11Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T23:40:10Z"
      hash: 4c7010d183a695310661b1d5d475aa7e1b3cf3cb8cdb8694a386fa00a3ce2a82
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T23:40:15Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T23:40:23Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:40:01Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: proposed
    name: proposed-d0949
    namespace: fleet
    resourceVersion: "2874"
    uid: a52e9ad6-2290-4225-90cd-975146220a62
  spec:
    number: 1
    policy:
      name: proposed
      uid: d8a10dce-20d6-4e20-8692-133c1333d22f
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
    - lastTransitionTime: "2027-01-01T23:40:09Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress, 1 awaiting a
        merge'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:09Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress, 1 awaiting a
        merge'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:09Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress, 1 awaiting a
        merge'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 1e7dc4d12753669411d4b70ebd1ef23a2e97dc49dc735ea829a9b04af6684988
    eta: "2027-01-02T01:55:19Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T23:40:14Z"
      hash: 80baa7665539de8f563f750775f8ff7f0878a9e1edf781b70962eee706d648d1
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T23:40:14Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T23:40:23Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:39:58Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
    name: rejected-6e6ec
    namespace: fleet
    resourceVersion: "2743"
    uid: bb12bec5-4ce2-40a3-924e-166c7b026e09
  spec:
    number: 1
    policy:
      name: rejected
      uid: 87b5e366-da12-40b2-9fac-1d576a738a8a
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    artifacts:
    - evidence: Untested
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:00Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:12Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:12Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "True"
      type: Stalled
    digest: d455591c6c6bdf977bc58aa9a480caaef8eca6ce9680fe32250ba14bba9985b0
    eta: "2027-01-02T01:40:10Z"
    observedGeneration: 1
    phase: AwaitingApproval
    plan:
      committedAt: "2027-01-01T23:40:03Z"
      hash: 865a282eefeb3a18cf85fa52f3049682a3275442fdf2003b845605ede31639b7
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
      since: "2027-01-01T23:40:16Z"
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
        since: "2027-01-01T23:40:16Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:39:58Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: replaced
    name: replaced-747bb
    namespace: fleet
    resourceVersion: "3147"
    uid: 31e795b4-62c5-43bd-80df-6be84dd6a5d5
  spec:
    number: 1
    policy:
      name: replaced
      uid: 1e530e50-3860-4796-a985-8b808f7e0454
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
    - lastTransitionTime: "2027-01-01T23:40:00Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:00Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:00Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: db7258b6f8ada1ed9363dabd25e91b6c593d87f1047a5f57f7494dfe8822570e
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T23:40:05Z"
      hash: 4e68f2b5c98c2796145fd17375d0b5fcde72cf234f253aca33e36b3cec0107d3
      minor: 2
      total: 2
    progress: 0/2
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":1000000000},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T23:40:12Z"
    total: 2
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T23:40:17Z"
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: wave canaries is not complete
        reason: WaitingForWave
        since: "2027-01-01T23:40:12Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:40:00Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-blocked
    name: waits-blocked-fecb9
    namespace: fleet
    resourceVersion: "3049"
    uid: 517d87db-6498-4459-9d1d-518376342a24
  spec:
    number: 1
    policy:
      name: waits-blocked
      uid: 4137a867-b994-410f-83cb-717aeb7a3d0f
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
    - lastTransitionTime: "2027-01-01T23:40:06Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:36Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:17Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "True"
      type: Stalled
    digest: 803c51a0dffaf57e5b2b33422c99e209d7ae981d24ece00e1d12d0dd56b073b3
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-01T23:40:13Z"
      hash: 8ed0a2f608afc8e73b6681f484fd0cb2f7e80d0f7ac17ebe2c1a86cbab520e46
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
      since: "2027-01-01T23:40:36Z"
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
    creationTimestamp: "2027-01-01T23:40:00Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-cancelled
    name: waits-cancelled-3a42e
    namespace: fleet
    resourceVersion: "3039"
    uid: b98bd5cd-acf9-417d-ba33-97836a60966f
  spec:
    number: 1
    policy:
      name: waits-cancelled
      uid: 873304bc-0346-42cb-8f32-aba84b0fda86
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
    - at: "2027-01-01T23:40:33Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-cancelled
      reason: wrong image
      reference: CHG0042
      specHash: 8087b96e72b9e58f
      uid: 41f06abf-0033-469c-85db-3eccbdf78f6c
      verb: Cancel
    artifacts:
    - cancelled: true
      evidence: Untested
      name: v1.33.7 with image=image-july
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:06Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:33Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:33Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Stalled
    digest: c2a1b224299d9679aea8109c24d05e1191471cc2c7b4568632b3006c40536ea5
    endedAt: "2027-01-01T23:40:33Z"
    observedGeneration: 1
    phase: Cancelled
    plan:
      committedAt: "2027-01-01T23:40:13Z"
      hash: 8ed0a2f608afc8e73b6681f484fd0cb2f7e80d0f7ac17ebe2c1a86cbab520e46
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
    creationTimestamp: "2027-01-01T23:40:01Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-continued
    name: waits-continued-16d27
    namespace: fleet
    resourceVersion: "3101"
    uid: 25059137-f119-47b9-952c-37a942651e06
  spec:
    number: 1
    policy:
      name: waits-continued
      uid: edc2562b-c348-4c1d-b586-98f9975f8eb4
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
    - lastTransitionTime: "2027-01-01T23:40:08Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:08Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:08Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 5ef482a0f86ff6c0834330330012c4229e5bd9dca3627563bb3c727a51a9c854
    eta: "2027-01-02T01:40:18Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T23:40:14Z"
      hash: 9d7c530a87817c15df0cc3cfc1810464ff082d85d80faf66f5c812c8bfd439e1
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T23:40:15Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T23:40:22Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:40:00Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-frozen
    name: waits-frozen-0e168
    namespace: fleet
    resourceVersion: "2755"
    uid: dae0b7de-449a-4bdc-92fd-20398e5aec4a
  spec:
    number: 1
    policy:
      name: waits-frozen
      uid: 35dbafbb-c144-4ee1-9c49-bf517c5471ae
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
    - lastTransitionTime: "2027-01-01T23:40:04Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:04Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:16Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Stalled
    digest: 9bd0f6cb2155caae7d0e47f983e0d33233d916f4ebcf6cda8c46607230f017a4
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T23:40:12Z"
      hash: 3a8ca2d83d4ba12120b4855c4cf7160426c70b330bd8e88d1611d3c862134d78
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
      since: "2027-01-01T23:40:16Z"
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
        since: "2027-01-01T23:40:16Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:40:00Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-halted
    name: waits-halted-855de
    namespace: fleet
    resourceVersion: "3107"
    uid: 45ab224f-6472-480b-b357-19d1ce2497bc
  spec:
    number: 1
    policy:
      name: waits-halted
      uid: 5044d54e-a02f-4dc9-ad4c-4fe4b74a41ca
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
    - lastTransitionTime: "2027-01-01T23:40:04Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:37Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:37Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: 6ffa399d4da94bfda0c44a7f11f6fd807925f52cce48b7bfa45c59f7f12a2dc6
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
      committedAt: "2027-01-01T23:40:12Z"
      hash: d39579f5deb987d37558d11be4c7318b2aa99fddef424b29e6f29597538c310e
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T23:40:17Z"
    total: 1
    until: act
    waiting:
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      reason: CanaryFailed
      since: "2027-01-01T23:40:37Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      startedAt: "2027-01-01T23:40:24Z"
    - completedAt: "2027-01-01T23:40:17Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-01T23:40:17Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:40:39Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-incident
    name: waits-incident-32a27
    namespace: fleet
    resourceVersion: "3222"
    uid: 83906871-7b76-4522-b5ee-0dea9cb9d643
  spec:
    number: 1
    policy:
      name: waits-incident
      uid: 84578131-0f46-4d69-a831-bd59fccb61e7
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
    - lastTransitionTime: "2027-01-01T23:40:39Z"
      message: 'canary provider/shop/waits-incident failed: no progress for 15s (machine.timeout):
        machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet v1.33.4.
        Its node image has the wrong version: correct it in the catalog or the policy'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:55Z"
      message: 'canary provider/shop/waits-incident failed: no progress for 15s (machine.timeout):
        machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet v1.33.4.
        Its node image has the wrong version: correct it in the catalog or the policy'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:55Z"
      message: 'canary provider/shop/waits-incident failed: no progress for 15s (machine.timeout):
        machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet v1.33.4.
        Its node image has the wrong version: correct it in the catalog or the policy'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: 3e58b8be63cf311de91608d1cc9a86c11a9e24b57c35141217955046a3d03ad9
    failed: 1
    failing:
    - message: 'no progress for 15s (machine.timeout): machine waits-incident-cp-0-new
        was created for v1.34.3 but runs kubelet v1.33.4. Its node image has the wrong
        version: correct it in the catalog or the policy; Cluster API continues to
        upgrade CK8sControlPlane/waits-incident-cp whenever it can; not upgraded:
        MachineDeployment/waits-incident-a. Cluster API may not remediate these pools
        until they are'
      name: provider/shop/waits-incident
    nextCheckTime: "2027-01-02T00:40:55Z"
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-01T23:40:40Z"
      hash: a405b2878cc7bc080f0d3336da6ecdd2d20e7829e1894a8e55af47e6e68ab5c8
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T23:40:40Z"
    total: 1
    until: "2027-01-02T00:40:55Z"
    waiting:
      message: 'canary provider/shop/waits-incident failed: no progress for 15s (machine.timeout):
        machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet v1.33.4.
        Its node image has the wrong version: correct it in the catalog or the policy;
        the hub retries a cluster once if its late machine joins'
      reason: CanaryFailed
      since: "2027-01-01T23:40:55Z"
      until: "2027-01-02T00:40:55Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      startedAt: "2027-01-01T23:40:41Z"
    - completedAt: "2027-01-01T23:40:40Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-01T23:40:40Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:40:00Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-moved
    name: waits-moved-9e547
    namespace: fleet
    resourceVersion: "3092"
    uid: 04715518-b9d9-465a-aa99-492cef1b0747
  spec:
    number: 1
    policy:
      name: waits-moved
      uid: b91c0a61-5c07-4706-bac9-838c7f52961e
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
    - lastTransitionTime: "2027-01-01T23:40:07Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:38Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:07Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Stalled
    digest: f1a829cf8c0de1f6d420b35c1b9b2169717bee51e4884052443a46da9f51be63
    eta: "2027-01-02T01:40:17Z"
    observedGeneration: 1
    phase: Paused
    plan:
      committedAt: "2027-01-01T23:40:14Z"
      hash: 1de6e909c6df97bbb363addd95eda961c26c6a418b673ce8765bb8e9a0804bf9
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T23:40:20Z"
    total: 1
    until: event
    waiting:
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      reason: ChannelMoved
      since: "2027-01-01T23:40:38Z"
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T23:40:22Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:39:57Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
    name: waves-ba311
    namespace: fleet
    resourceVersion: "3067"
    uid: 24825f72-39ef-4576-8dfc-c411d31d9a7d
  spec:
    number: 1
    policy:
      name: waves
      uid: f4550cbf-5597-4cc2-b59a-c4c42bbb7ddb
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
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: deb9b93fa45046fa40db180078b411d44cd387bc64505c7043cb9b4304412511
    eta: "2027-01-02T03:40:18Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T23:40:00Z"
      hash: ffd50abd4a834a31f9d1125b9a6c31075b8fdd5a0f5a7dbb6081bbdf32098902
      patch: 5
      total: 5
    progress: 0/5
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"first","maxConcurrency":4},{"name":"rest","maxConcurrency":1,"approvals":1}],"calendars":[{"name":"always","hash":"69b8ebb30443ad6d34f213011b1c34a1335538fbd06bb6f28138e1dc4e7edc83"}],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2027-01-01T23:40:02Z"
    total: 5
    wave: first
    waves:
    - active: 4
      maxConcurrency: 4
      name: first
      phase: Progressing
      planned: 4
      startedAt: "2027-01-01T23:40:12Z"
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
        since: "2027-01-01T23:40:02Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:39:59Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: canceled
      fleet.windlass.dev/rollout: canceled-be19e
      fleet.windlass.dev/wave: rest
    name: canceled-be19e-53a5f34847
    namespace: fleet
    resourceVersion: "3073"
    uid: 741bc5a7-0cf4-4b84-a6ef-b06d60a21454
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: canceled
      namespace: shop
      uid: ae1a05ab-32fb-4941-ba9c-6c90135d40d6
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
      endAt: "2027-01-02T01:40:09Z"
      startAt: "2027-01-01T23:39:59Z"
    rollout:
      name: canceled-be19e
      uid: 34dfde4e-52f8-486f-a947-23530329f1b3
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
      name: k8sd-canceled-53a5f34847
      uid: 53048145-d6c9-4939-9385-983b9d5b9fbc
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:59Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:11Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:39:59Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: canceled-cp-1
    currentWindow: "2027-01-01T23:40:20Z"
    lastProgressAt: "2027-01-01T23:40:26Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: canceled-cp-1
      owner: canceled-cp
      startedAt: "2027-01-01T23:40:31Z"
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
      endedAt: "2027-01-01T23:40:26Z"
      kubelet: v1.33.9
      name: canceled-cp-0
      owner: canceled-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T23:40:20Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
      1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-01T23:40:14Z"
      kind: CK8sControlPlane
      name: canceled-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T23:40:18Z"
        state: Applied
    - kind: MachineDeployment
      name: canceled-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-01T23:40:26Z"
    since: "2027-01-01T23:40:18Z"
    startedAt: "2027-01-01T23:40:11Z"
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
    creationTimestamp: "2027-01-01T23:40:01Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: committed
      fleet.windlass.dev/rollout: committed-17753
      fleet.windlass.dev/wave: rest
    name: committed-17753-f2ff1f34d3
    namespace: fleet
    resourceVersion: "2969"
    uid: fed46b69-af32-44b4-a719-6808b5309405
  spec:
    artifact: v1.34.3
    canary: false
    cluster:
      name: committed
      namespace: shop
      uid: 3785617b-c47c-424b-b834-1eeab2867034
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
      endAt: "2027-01-02T01:55:11Z"
      startAt: "2027-01-01T23:40:01Z"
    repository:
      name: clusters
      syncTimeout: 15m0s
    rollout:
      name: committed-17753
      uid: 6c32a1a8-c3b3-4599-abd1-958594bfea33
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
      name: provider-committed-f2ff1f34d3
      uid: d99d64ad-d4d7-42ff-aa21-41f763c1d478
  status:
    claimed: true
    commit:
      base: 5ce3eff2abfa82caa361b9c2180afad24f9ff930
      edits:
      - from: v1.33.4
        id: c09bd6db8cd63941
        to: v1.34.3
      hash: a745c31f58a58e5a247b40ba0afc0ef9a5fc41b8
      missing:
      - the version of CK8sControlPlane/committed-cp
      - the version of MachineDeployment/committed-a
      since: "2027-01-01T23:40:30Z"
      templates:
        CK8sControlPlane/committed-cp: committed-cp
        MachineDeployment/committed-a: committed-a,committed-a
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: waiting for the GitOps tool to apply commit a745c31f58a5 of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:23Z"
      message: waiting for the GitOps tool to apply commit a745c31f58a5 of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: waiting for the GitOps tool to apply commit a745c31f58a5 of ClusterRepository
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
    message: waiting for the GitOps tool to apply commit a745c31f58a5 of ClusterRepository
      clusters
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-01T23:40:28Z"
      kind: CK8sControlPlane
      name: committed-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T23:40:30Z"
        state: Accepted
    - hold:
        since: "2027-01-01T23:40:26Z"
        state: Applied
      kind: MachineDeployment
      name: committed-a
      phase: Pending
      role: Workers
      total: 1
      write:
        since: "2027-01-01T23:40:30Z"
        state: Accepted
    phase: Progressing
    reason: WaitingForSync
    runSeconds: 5
    since: "2027-01-01T23:40:30Z"
    startedAt: "2027-01-01T23:40:23Z"
    summary:
      cluster: provider/shop/committed
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: "2027-01-01T23:55:30Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:39:57Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-03ffb
      fleet.windlass.dev/wave: rest
    name: ended-03ffb-4cc112fc20
    namespace: fleet
    resourceVersion: "3166"
    uid: 97d7b5e6-79e2-4a6c-808f-baab20627d73
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: ended
      namespace: shop
      uid: 16f5b186-8c4b-4919-a890-fee9ca552709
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
      endAt: "2027-01-02T01:40:07Z"
      startAt: "2027-01-01T23:39:57Z"
    rollout:
      name: ended-03ffb
      uid: b0fcc049-8730-489a-abab-c010a9e852be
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
      name: k8sd-ended-4cc112fc20
      uid: 4533ad24-970e-40cf-89ca-8591554d8774
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:46Z"
      message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade
        was not checked (no workload access)'
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:46Z"
      message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade
        was not checked (no workload access)'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:39:57Z"
      message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade
        was not checked (no workload access)'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2027-01-01T23:40:02Z"
    endedAt: "2027-01-01T23:40:46Z"
    lastProgressAt: "2027-01-01T23:40:35Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T23:40:35Z"
      kubelet: v1.33.9
      name: ended-a-0
      owner: ended-a
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T23:40:31Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T23:40:24Z"
      kubelet: v1.33.9
      name: ended-cp-2
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T23:40:18Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T23:40:14Z"
      kubelet: v1.33.9
      name: ended-cp-1
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T23:40:10Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T23:40:06Z"
      kubelet: v1.33.9
      name: ended-cp-0
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T23:40:02Z"
      state: Idle
    maxAttempts: 3
    message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade was
      not checked (no workload access)'
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-01T23:40:01Z"
      kind: CK8sControlPlane
      name: ended-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T23:40:02Z"
        state: Applied
    - done: 1
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-01T23:40:28Z"
      kind: MachineDeployment
      name: ended-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-01T23:40:29Z"
        state: Applied
    phase: Succeeded
    provenSince: "2027-01-01T23:40:36Z"
    reason: Proven
    runSeconds: 11
    settled: true
    since: "2027-01-01T23:40:46Z"
    startedAt: "2027-01-01T23:39:59Z"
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
    creationTimestamp: "2027-01-01T23:40:01Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: imaged
      fleet.windlass.dev/rollout: imaged-e2ce2
      fleet.windlass.dev/wave: rest
    name: imaged-e2ce2-f98a78f624
    namespace: fleet
    resourceVersion: "2959"
    uid: ee026499-2253-4dda-aa1c-8dc651e87db1
  spec:
    artifact: v1.33.4 with image=image-july
    canary: false
    cluster:
      name: imaged
      namespace: shop
      uid: 04346809-cacf-42bb-afe5-ecd8e871160b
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
      endAt: "2027-01-02T01:40:11Z"
      startAt: "2027-01-01T23:40:01Z"
    rollout:
      name: imaged-e2ce2
      uid: e75fa0ad-50eb-463b-b48d-f6446fce11c7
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
      name: provider-imaged-f98a78f624
      uid: b6bd3c5a-3818-4fda-80bc-34726a88bad2
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:02Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:17Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:02Z"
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
    - grantedAt: "2027-01-01T23:40:23Z"
      kind: CK8sControlPlane
      name: imaged-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T23:40:28Z"
        state: Applied
      written: true
    - hold:
        since: "2027-01-01T23:40:23Z"
        state: Applied
      kind: MachineDeployment
      name: imaged-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2027-01-01T23:40:28Z"
        state: Applied
      written: true
    phase: Progressing
    reason: ReplacementBlocked
    runningSince: "2027-01-01T23:40:21Z"
    since: "2027-01-01T23:40:27Z"
    startedAt: "2027-01-01T23:40:17Z"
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
    creationTimestamp: "2027-01-01T23:40:09Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: proposed
      fleet.windlass.dev/rollout: proposed-d0949
      fleet.windlass.dev/wave: rest
    name: proposed-d0949-d1b3fb60a6
    namespace: fleet
    resourceVersion: "2914"
    uid: 5135a8f1-e046-4576-b074-48cd43335083
  spec:
    artifact: v1.34.3
    canary: false
    cluster:
      name: proposed
      namespace: shop
      uid: 8f90d776-3f56-43ac-bdad-e93b03e4d177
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
      endAt: "2027-01-02T01:55:19Z"
      startAt: "2027-01-01T23:40:09Z"
    repository:
      name: reviewed
      syncTimeout: 15m0s
    rollout:
      name: proposed-d0949
      uid: a52e9ad6-2290-4225-90cd-975146220a62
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
      name: provider-proposed-d1b3fb60a6
      uid: 660dcced-602d-4af6-b60b-b1a767dd48ae
  status:
    claimed: true
    commit:
      base: 5ce3eff2abfa82caa361b9c2180afad24f9ff930
      edits:
      - from: v1.33.4
        id: 78c5fc5f4b9aaecc
        to: v1.34.3
      missing:
      - the version of CK8sControlPlane/proposed-cp
      - the version of MachineDeployment/proposed-a
      proposal:
        branch: windlass/provider/shop/proposed/v1.34.3-4959a0d344d8
        edits: 8cbd45feec8934bb5657ef86247ae882
        hash: dc12a1e0000f7f7016b523a81b671201a038f224
        since: "2027-01-01T23:40:21Z"
        values:
        - f1f2a3138b840de7c7
      since: "2027-01-01T23:40:21Z"
      templates:
        CK8sControlPlane/proposed-cp: proposed-cp
        MachineDeployment/proposed-a: proposed-a,proposed-a
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:10Z"
      message: branch windlass/provider/shop/proposed/v1.34.3-4959a0d344d8 of ClusterRepository
        reviewed awaits its merge into main
      observedGeneration: 2
      reason: WaitingForMerge
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:15Z"
      message: branch windlass/provider/shop/proposed/v1.34.3-4959a0d344d8 of ClusterRepository
        reviewed awaits its merge into main
      observedGeneration: 2
      reason: WaitingForMerge
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:10Z"
      message: branch windlass/provider/shop/proposed/v1.34.3-4959a0d344d8 of ClusterRepository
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
    message: branch windlass/provider/shop/proposed/v1.34.3-4959a0d344d8 of ClusterRepository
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
    since: "2027-01-01T23:40:26Z"
    startedAt: "2027-01-01T23:40:15Z"
    summary:
      cluster: provider/shop/proposed
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: "2027-01-04T23:40:21Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:40:00Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
      fleet.windlass.dev/rollout: rejected-6e6ec
      fleet.windlass.dev/wave: rest
    name: rejected-6e6ec-654b0d5c8b
    namespace: fleet
    resourceVersion: "2409"
    uid: 35862132-27e4-411c-ba33-a59543ff45d4
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: rejected
      namespace: shop
      uid: e75d90e1-235d-48a0-b7e1-5b470cc614ea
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
      endAt: "2027-01-02T01:40:10Z"
      startAt: "2027-01-01T23:40:00Z"
    rollout:
      name: rejected-6e6ec
      uid: bb12bec5-4ce2-40a3-924e-166c7b026e09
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
      name: beside-rejected-654b0d5c8b
      uid: 9578d1a2-8880-4424-bd79-8df87d741100
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:00Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:00Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:00Z"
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
    since: "2027-01-01T23:40:00Z"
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
    creationTimestamp: "2027-01-01T23:40:00Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-747bb
      fleet.windlass.dev/wave: canaries
    name: replaced-747bb-b0677940eb
    namespace: fleet
    resourceVersion: "3138"
    uid: 6ab37739-bde5-4835-afab-1c9569ceb982
  spec:
    artifact: v1.34.3
    canary: true
    cluster:
      name: replaced
      namespace: shop
      uid: 187eb3a0-e471-4cfb-95e5-0aab9afb7eea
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
      endAt: "2027-01-02T01:40:10Z"
      startAt: "2027-01-01T23:40:00Z"
    rollout:
      name: replaced-747bb
      uid: 31e795b4-62c5-43bd-80df-6be84dd6a5d5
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
      name: provider-replaced-b0677940eb
      uid: 0a0489a8-10ca-41de-b33e-098d02d16a17
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:14Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/replaced-cp
    currentWindow: "2027-01-01T23:40:22Z"
    lastProgressAt: "2027-01-01T23:40:23Z"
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
      endedAt: "2027-01-01T23:40:23Z"
      kubelet: v1.34.3
      name: replaced-cp-0-new
      owner: replaced-cp
      release: clusterAPI=v1.34.3
      startedAt: "2027-01-01T23:40:22Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
      1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-01T23:40:16Z"
      joined: true
      kind: CK8sControlPlane
      name: replaced-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T23:40:22Z"
        state: Applied
      written: true
    - kind: MachineDeployment
      name: replaced-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-01T23:40:23Z"
    since: "2027-01-01T23:40:22Z"
    startedAt: "2027-01-01T23:40:14Z"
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
    creationTimestamp: "2027-01-01T23:40:00Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-747bb
      fleet.windlass.dev/wave: rest
    name: replaced-747bb-c82357c8c5
    namespace: fleet
    resourceVersion: "2433"
    uid: e042867a-bb0b-4c97-9fcb-a2d396d5351f
  spec:
    artifact: v1.34.3
    canary: false
    cluster:
      name: queued
      namespace: shop
      uid: fa8e4967-db3f-45aa-afdb-862bc7ce698f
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
    rollout:
      name: replaced-747bb
      uid: 31e795b4-62c5-43bd-80df-6be84dd6a5d5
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
      name: provider-queued-c82357c8c5
      uid: 8debf4c3-8d3a-4b13-808f-4ae885a3ec43
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:01Z"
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
    since: "2027-01-01T23:40:01Z"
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
    creationTimestamp: "2027-01-01T23:40:06Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-blocked
      fleet.windlass.dev/rollout: waits-blocked-fecb9
      fleet.windlass.dev/wave: rest
    name: waits-blocked-fecb9-1951b2d128
    namespace: fleet
    resourceVersion: "3050"
    uid: 1ccefbab-3910-450d-a1ff-0e598fa3a1eb
  spec:
    artifact: v1.33.7 with image=image-july
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: a0b4062c-64fc-43f8-a539-c605323c1dfb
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
      name: waits-blocked-fecb9
      uid: 517d87db-6498-4459-9d1d-518376342a24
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
      name: provider-idle-1951b2d128
      uid: 5740d8e0-7c50-4e4c-a316-5a2dbcb184b8
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:07Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:07Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:07Z"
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
    since: "2027-01-01T23:40:36Z"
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
    creationTimestamp: "2027-01-01T23:40:06Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-3a42e
      fleet.windlass.dev/wave: rest
    name: waits-cancelled-3a42e-1951b2d128
    namespace: fleet
    resourceVersion: "3025"
    uid: d3455f7e-f1ee-49c7-bae6-7150b142621e
  spec:
    artifact: v1.33.7 with image=image-july
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: a0b4062c-64fc-43f8-a539-c605323c1dfb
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
      name: waits-cancelled-3a42e
      uid: b98bd5cd-acf9-417d-ba33-97836a60966f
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
      name: provider-idle-1951b2d128
      uid: 5740d8e0-7c50-4e4c-a316-5a2dbcb184b8
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:07Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:07Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:07Z"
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
    since: "2027-01-01T23:40:34Z"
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
    creationTimestamp: "2027-01-01T23:40:08Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waits-continued
      fleet.windlass.dev/rollout: waits-continued-16d27
      fleet.windlass.dev/wave: rest
    name: waits-continued-16d27-aa25235dc3
    namespace: fleet
    resourceVersion: "3072"
    uid: 3dff15ef-1529-416f-a74c-405e8b8a8438
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: waits-continued
      namespace: shop
      uid: f116b77f-a077-4398-82e9-870cfb5a9387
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
      endAt: "2027-01-02T01:40:18Z"
      startAt: "2027-01-01T23:40:08Z"
    rollout:
      name: waits-continued-16d27
      uid: 25059137-f119-47b9-952c-37a942651e06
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
      name: k8sd-waits-continued-aa25235dc3
      uid: 42c36f1b-b563-4a75-bbc1-6eb5351d01d3
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:08Z"
      message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1
        is being upgraded, 1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:15Z"
      message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1
        is being upgraded, 1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:08Z"
      message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1
        is being upgraded, 1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: waits-continued-cp-1
    currentWindow: "2027-01-01T23:40:24Z"
    lastProgressAt: "2027-01-01T23:40:29Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: waits-continued-cp-1
      owner: waits-continued-cp
      startedAt: "2027-01-01T23:40:33Z"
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
      endedAt: "2027-01-01T23:40:29Z"
      kubelet: v1.33.9
      name: waits-continued-cp-0
      owner: waits-continued-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T23:40:24Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1 is
      being upgraded, 1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-01T23:40:16Z"
      kind: CK8sControlPlane
      name: waits-continued-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T23:40:19Z"
        state: Applied
    - kind: MachineDeployment
      name: waits-continued-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-01T23:40:29Z"
    since: "2027-01-01T23:40:19Z"
    startedAt: "2027-01-01T23:40:15Z"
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
    creationTimestamp: "2027-01-01T23:40:04Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waits-frozen
      fleet.windlass.dev/rollout: waits-frozen-0e168
      fleet.windlass.dev/wave: rest
    name: waits-frozen-0e168-1951b2d128
    namespace: fleet
    resourceVersion: "2761"
    uid: 4627af66-73e8-40a1-a8ca-157c6ab75f7d
  spec:
    artifact: v1.33.4 with image=image-july
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: a0b4062c-64fc-43f8-a539-c605323c1dfb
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
      name: waits-frozen-0e168
      uid: dae0b7de-449a-4bdc-92fd-20398e5aec4a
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
      name: provider-idle-1951b2d128
      uid: 5740d8e0-7c50-4e4c-a316-5a2dbcb184b8
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:05Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:05Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:05Z"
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
    since: "2027-01-01T23:40:16Z"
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
    creationTimestamp: "2027-01-01T23:40:04Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-halted
      fleet.windlass.dev/rollout: waits-halted-855de
      fleet.windlass.dev/wave: canaries
    name: waits-halted-855de-b51af67818
    namespace: fleet
    resourceVersion: "3093"
    uid: 0d256643-824b-4f98-a84a-d352f323a049
  spec:
    artifact: v1.34.3
    canary: true
    cluster:
      name: waits-halted
      namespace: shop
      uid: ab8f0432-ae41-478a-99cc-e117a946d13e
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
      endAt: "2027-01-02T01:40:14Z"
      startAt: "2027-01-01T23:40:04Z"
    rollout:
      name: waits-halted-855de
      uid: 45ab224f-6472-480b-b357-19d1ce2497bc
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
      name: provider-waits-halted-b51af67818
      uid: 4d8982a1-4690-4ed0-881d-b7fc3438648e
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:06Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:36Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:36Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "True"
      type: Stalled
    currentMachine: CK8sControlPlane/waits-halted-cp
    endedAt: "2027-01-01T23:40:36Z"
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
    - grantedAt: "2027-01-01T23:40:22Z"
      kind: CK8sControlPlane
      name: waits-halted-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T23:40:36Z"
        state: Reverted
      written: true
    - kind: MachineDeployment
      name: waits-halted-a
      phase: Pending
      role: Workers
      total: 1
    phase: Failed
    reason: ChangedByOther
    runSeconds: 14
    settled: true
    since: "2027-01-01T23:40:36Z"
    startedAt: "2027-01-01T23:40:20Z"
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
    creationTimestamp: "2027-01-01T23:40:39Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-incident
      fleet.windlass.dev/rollout: waits-incident-32a27
      fleet.windlass.dev/wave: canaries
    name: waits-incident-32a27-129db645ee
    namespace: fleet
    resourceVersion: "3221"
    uid: a5d47832-3f75-4042-b28c-1550e2e3eb72
  spec:
    artifact: v1.34.3
    canary: true
    cluster:
      name: waits-incident
      namespace: shop
      uid: 50267a62-4813-4788-ad1c-0162157f18e9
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
      endAt: "2027-01-01T23:41:49Z"
      startAt: "2027-01-01T23:40:39Z"
    rollout:
      name: waits-incident-32a27
      uid: 83906871-7b76-4522-b5ee-0dea9cb9d643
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
      name: provider-waits-incident-129db645ee
      uid: ee78f0a9-086c-485e-8ef0-77c6750de0d1
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:39Z"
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
    - lastTransitionTime: "2027-01-01T23:40:55Z"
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
    - lastTransitionTime: "2027-01-01T23:40:55Z"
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
    endedAt: "2027-01-01T23:40:55Z"
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-incident-cp-0-new
      owner: waits-incident-cp
      release: clusterAPI=v1.34.3
      startedAt: "2027-01-01T23:40:42Z"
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
    - grantedAt: "2027-01-01T23:40:40Z"
      joined: true
      kind: CK8sControlPlane
      name: waits-incident-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T23:40:42Z"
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
    since: "2027-01-01T23:40:55Z"
    startedAt: "2027-01-01T23:40:40Z"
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
    creationTimestamp: "2027-01-01T23:40:07Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-moved
      fleet.windlass.dev/rollout: waits-moved-9e547
      fleet.windlass.dev/wave: rest
    name: waits-moved-9e547-2ca53a3f77
    namespace: fleet
    resourceVersion: "3095"
    uid: 3d8869e1-32e0-4359-b192-927955ab42c0
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: waits-moved
      namespace: shop
      uid: 247a575e-54bc-48de-a3cf-c0a15b05cdf3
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
    predicted:
      endAt: "2027-01-02T01:40:17Z"
      startAt: "2027-01-01T23:40:07Z"
    rollout:
      name: waits-moved-9e547
      uid: 04715518-b9d9-465a-aa99-492cef1b0747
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
      name: k8sd-waits-moved-2ca53a3f77
      uid: fbe3858f-025e-417f-b16b-0838d3373aa7
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:07Z"
      message: the rollout is Paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 3
      reason: ChannelMoved
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:20Z"
      message: the rollout is Paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 3
      reason: ChannelMoved
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:40:07Z"
      message: the rollout is Paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 3
      reason: ChannelMoved
      status: "False"
      type: Stalled
    currentMachine: waits-moved-cp-1
    lastProgressAt: "2027-01-01T23:40:33Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: waits-moved-cp-1
      owner: waits-moved-cp
      startedAt: "2027-01-01T23:40:36Z"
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
      endedAt: "2027-01-01T23:40:33Z"
      kubelet: v1.33.9
      name: waits-moved-cp-0
      owner: waits-moved-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T23:40:28Z"
      state: Idle
    maxAttempts: 3
    message: the rollout is Paused, so no further machine starts; until all nodes
      are upgraded, k8sd refuses control plane joins and applies no network, DNS or
      ingress changes
    observedGeneration: 3
    owners:
    - done: 1
      grantedAt: "2027-01-01T23:40:21Z"
      kind: CK8sControlPlane
      name: waits-moved-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T23:40:27Z"
        state: Applied
    - kind: MachineDeployment
      name: waits-moved-a
      phase: Pending
      role: Workers
      total: 1
    phase: Holding
    reason: ChannelMoved
    runSeconds: 5
    since: "2027-01-01T23:40:38Z"
    startedAt: "2027-01-01T23:40:20Z"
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
    creationTimestamp: "2027-01-01T23:39:58Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-ba311
      fleet.windlass.dev/wave: first
    name: waves-ba311-60762941f9
    namespace: fleet
    resourceVersion: "3038"
    uid: a04a8e31-a14c-40c3-b144-b384f1ff9616
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 8065ced6-e178-4253-be1e-45ae7417537f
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
      endAt: "2027-01-02T01:40:08Z"
      startAt: "2027-01-01T23:39:58Z"
    rollout:
      name: waves-ba311
      uid: 24825f72-39ef-4576-8dfc-c411d31d9a7d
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
      name: provider-first-60762941f9
      uid: b30b142e-16b6-454b-8928-74901208b5eb
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:03Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-01T23:40:09Z"
    lastProgressAt: "2027-01-01T23:40:13Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-01T23:40:15Z"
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
      endedAt: "2027-01-01T23:40:13Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T23:40:09Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-01T23:40:04Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T23:40:08Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-01T23:40:13Z"
    since: "2027-01-01T23:40:08Z"
    startedAt: "2027-01-01T23:40:03Z"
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
    creationTimestamp: "2027-01-01T23:39:58Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-ba311
      fleet.windlass.dev/wave: first
    name: waves-ba311-9dfd48eb34
    namespace: fleet
    resourceVersion: "3006"
    uid: 8c24a86f-a8c7-4d5e-a17d-a88fc6f77ed7
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: b75fa373-35e2-4364-b165-a33ff8ca938c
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
      endAt: "2027-01-02T01:40:08Z"
      startAt: "2027-01-01T23:39:58Z"
    rollout:
      name: waves-ba311
      uid: 24825f72-39ef-4576-8dfc-c411d31d9a7d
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
      name: agent-first-9dfd48eb34
      uid: 411d4ebc-2d8f-4045-b820-028222347aa7
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:02Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-01T23:40:04Z"
    lastProgressAt: "2027-01-01T23:40:07Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-01T23:40:08Z"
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
      endedAt: "2027-01-01T23:40:07Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T23:40:04Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-01T23:40:03Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T23:40:03Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-01T23:40:07Z"
    since: "2027-01-01T23:40:03Z"
    startedAt: "2027-01-01T23:40:02Z"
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
    creationTimestamp: "2027-01-01T23:39:58Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-ba311
      fleet.windlass.dev/wave: first
    name: waves-ba311-b2044941e3
    namespace: fleet
    resourceVersion: "3013"
    uid: 5debae89-c25a-4e02-8389-f1a0374581c6
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 8aaea1ef-7655-4a87-84a6-70783145f75c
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
      endAt: "2027-01-02T01:40:08Z"
      startAt: "2027-01-01T23:39:58Z"
    rollout:
      name: waves-ba311
      uid: 24825f72-39ef-4576-8dfc-c411d31d9a7d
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
      name: k8sd-first-b2044941e3
      uid: 81277da1-4c43-4c28-9b0d-a7ffaa6c8269
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:03Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-01T23:40:08Z"
    lastProgressAt: "2027-01-01T23:40:11Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-01T23:40:16Z"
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
      endedAt: "2027-01-01T23:40:11Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T23:40:08Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-01T23:40:03Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T23:40:06Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-01T23:40:11Z"
    since: "2027-01-01T23:40:06Z"
    startedAt: "2027-01-01T23:40:03Z"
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
    creationTimestamp: "2027-01-01T23:39:58Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-ba311
      fleet.windlass.dev/wave: first
    name: waves-ba311-b9da330cfd
    namespace: fleet
    resourceVersion: "3019"
    uid: 121eb86a-0ac5-447b-a9f7-45cb46107698
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: aec6e7d1-f5aa-4b5a-806c-d97b6eb3967d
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
      endAt: "2027-01-02T01:40:08Z"
      startAt: "2027-01-01T23:39:58Z"
    rollout:
      name: waves-ba311
      uid: 24825f72-39ef-4576-8dfc-c411d31d9a7d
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
      name: beside-first-b9da330cfd
      uid: 71fe3bf1-eaf8-41ae-8b99-2cd52204a4b8
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:40:02Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-a-0
    currentWindow: "2027-01-01T23:40:07Z"
    lastProgressAt: "2027-01-01T23:40:18Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-a-0
      owner: first-a
      startedAt: "2027-01-01T23:40:23Z"
      state: InProgress
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T23:40:18Z"
      kubelet: v1.33.9
      name: first-cp-2
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T23:40:16Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T23:40:14Z"
      kubelet: v1.33.9
      name: first-cp-1
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T23:40:11Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T23:40:09Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T23:40:07Z"
      state: Idle
    maxAttempts: 3
    message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0 of
      1 done'
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-01T23:40:03Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T23:40:06Z"
        state: Applied
    - grantedAt: "2027-01-01T23:40:20Z"
      kind: MachineDeployment
      name: first-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2027-01-01T23:40:21Z"
        state: Applied
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-01T23:40:18Z"
    since: "2027-01-01T23:40:21Z"
    startedAt: "2027-01-01T23:40:02Z"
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
    creationTimestamp: "2027-01-01T23:39:58Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-ba311
      fleet.windlass.dev/wave: rest
    name: waves-ba311-dd0cfd80f3
    namespace: fleet
    resourceVersion: "2358"
    uid: cba6cfbd-9478-4a7d-a1bb-9ad26ba4ba36
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: approved
      namespace: shop
      uid: c3c24c5d-f52e-43f8-b5c2-50a767849354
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
      endAt: "2027-01-02T03:40:18Z"
      startAt: "2027-01-02T01:40:08Z"
    rollout:
      name: waves-ba311
      uid: 24825f72-39ef-4576-8dfc-c411d31d9a7d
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
      name: provider-approved-dd0cfd80f3
      uid: 1926fde2-16cd-40bc-8827-ed8401ab667e
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T23:39:58Z"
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
    since: "2027-01-01T23:39:58Z"
    summary:
      cluster: provider/shop/approved
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T23:40:13Z"
    generation: 1
    name: rejected-rest-approver
    namespace: fleet
    resourceVersion: "2696"
    uid: 5195706e-89b7-41e6-8f9e-433a86a8a30c
  spec:
    by: approver
    decision: Approved
    planDigest: d455591c6c6bdf977bc58aa9a480caaef8eca6ce9680fe32250ba14bba9985b0
    reason: reviewed
    reference: CHG0042
    rollout: rejected-6e6ec
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:14Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T23:40:12Z"
    generation: 1
    name: rejected-rest-objector
    namespace: fleet
    resourceVersion: "2674"
    uid: 01089fb8-eba9-4c04-9330-2e0854a1720d
  spec:
    by: objector
    decision: Rejected
    planDigest: d455591c6c6bdf977bc58aa9a480caaef8eca6ce9680fe32250ba14bba9985b0
    reason: reviewed
    reference: CHG0042
    rollout: rejected-6e6ec
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:12Z"
      message: no cluster of wave rest starts while this rejection exists
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T23:40:03Z"
    generation: 1
    name: waves-rest-approver
    namespace: fleet
    resourceVersion: "2504"
    uid: 7720af53-ea69-4701-9de1-392a0d89207d
  spec:
    by: approver
    decision: Approved
    planDigest: deb9b93fa45046fa40db180078b411d44cd387bc64505c7043cb9b4304412511
    reason: reviewed
    reference: CHG0042
    rollout: waves-ba311
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:04Z"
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
    creationTimestamp: "2027-01-01T23:40:46Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-03ffb
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-03ffb-1
    namespace: fleet
    resourceVersion: "3169"
    uid: d065b8d8-8b66-4faa-94f4-0a47adcf073f
  spec:
    createdAt: "2027-01-01T23:39:57Z"
    digest: 0ba44daf6cd377d063b8bbdec690f06443bfc6022cbd56d8766c4461c59fa1ce
    done: 1
    endedAt: "2027-01-01T23:40:46Z"
    message: 1 of 1 clusters succeeded
    part: 1
    parts: 2
    phase: Succeeded
    plan:
      committedAt: "2027-01-01T23:39:58Z"
      hash: 8c4c16764a8c93b3272e808303fb3c664834579ae1e68da9aa984ed19c2fdcf8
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
      name: ended-03ffb
      uid: b0fcc049-8730-489a-abab-c010a9e852be
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T23:39:59Z"
    target: channel=1.33-classic/stable
    version: v1.33.9
    waves:
    - closedAt: "2027-01-01T23:40:46Z"
      completedAt: "2027-01-01T23:40:46Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-01T23:40:01Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:40:46Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-03ffb
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-03ffb-2
    namespace: fleet
    resourceVersion: "3168"
    uid: 220764f5-bbd0-47e8-923b-05ea51f2f0f8
  spec:
    clusters:
    - attempts: 1
      endedAt: "2027-01-01T23:40:46Z"
      from:
      - v1.33.4
      message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade
        was not checked (no workload access)'
      name: k8sd/shop/ended
      reason: Proven
      result: Succeeded
      startedAt: "2027-01-01T23:39:59Z"
      to:
      - v1.33.9
      uid: 16f5b186-8c4b-4919-a890-fee9ca552709
      wave: rest
      windows: 1
    part: 2
    parts: 2
    rollout:
      name: ended-03ffb
      uid: b0fcc049-8730-489a-abab-c010a9e852be
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T23:40:34Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-3a42e
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-cancelled-3a42e-1
    namespace: fleet
    resourceVersion: "3008"
    uid: a5dfa1a0-e33a-4911-94da-120ed365c5ba
  spec:
    actions:
    - at: "2027-01-01T23:40:33Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-cancelled
      reason: wrong image
      reference: CHG0042
      specHash: 8087b96e72b9e58f
      uid: 41f06abf-0033-469c-85db-3eccbdf78f6c
      verb: Cancel
    createdAt: "2027-01-01T23:40:00Z"
    digest: c2a1b224299d9679aea8109c24d05e1191471cc2c7b4568632b3006c40536ea5
    endedAt: "2027-01-01T23:40:33Z"
    freezes:
    - by: operator
      effect: NoNewMachines
      from: "2027-01-01T23:39:58Z"
      name: waits-frozen
      reason: the policies below wait; see test/released/waits.go
      reference: CHG0042
      scope: clusters provider/shop/idle
    message: 'cancelled by operator: wrong image'
    part: 1
    parts: 2
    phase: Cancelled
    plan:
      committedAt: "2027-01-01T23:40:13Z"
      hash: 8ed0a2f608afc8e73b6681f484fd0cb2f7e80d0f7ac17ebe2c1a86cbab520e46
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
      name: waits-cancelled-3a42e
      uid: b98bd5cd-acf9-417d-ba33-97836a60966f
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
    creationTimestamp: "2027-01-01T23:40:33Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-3a42e
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-cancelled-3a42e-2
    namespace: fleet
    resourceVersion: "3004"
    uid: 167a70fc-1e9c-4824-8008-8eb05648c701
  spec:
    clusters:
    - from:
      - v1.33.4
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      name: provider/shop/idle
      reason: Frozen
      result: Pending
      uid: a0b4062c-64fc-43f8-a539-c605323c1dfb
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: waits-cancelled-3a42e
      uid: b98bd5cd-acf9-417d-ba33-97836a60966f
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T23:39:58Z"
    generation: 1
    name: images
    namespace: fleet
    resourceVersion: "2330"
    uid: c0cbe969-b1e4-4aed-be0e-7c9b10f91f32
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-01T23:39:58Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T23:39:58Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T23:39:59Z"
    generation: 2
    name: waits-blocked
    namespace: fleet
    resourceVersion: "3044"
    uid: a695ff65-69c1-4935-b0ee-1a8d6a26ea68
  spec:
    versions:
    - blocked: true
      values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:00Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T23:40:00Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T23:40:00Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T23:39:59Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "2381"
    uid: 0e38f3b0-e6d5-4a02-b287-6c911b9d30b8
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:59Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-01T23:39:59Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T23:39:59Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T23:40:00Z"
    generation: 2
    name: waits-continued
    namespace: fleet
    resourceVersion: "3088"
    uid: 489a7957-4946-48cc-96a4-cd209859fdea
  spec:
    versions:
    - version: v1.33.9
    - version: v1.33.10
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:00Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T23:40:38Z"
      version: v1.33.10
    - firstSeen: "2027-01-01T23:40:00Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T23:40:00Z"
    generation: 1
    name: waits-incident
    namespace: fleet
    resourceVersion: "2404"
    uid: b80528c9-0c77-4b5e-95a1-c39db49075b2
  spec:
    versions:
    - version: v1.34.3
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:00Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-01T23:40:00Z"
      version: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T23:40:00Z"
    generation: 2
    name: waits-moved
    namespace: fleet
    resourceVersion: "3083"
    uid: 487fe0b9-c726-48b6-be6b-c5dbf6f73c18
  spec:
    versions:
    - version: v1.33.9
    - version: v1.33.10
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:40:00Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T23:40:37Z"
      version: v1.33.10
    - firstSeen: "2027-01-01T23:40:00Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T23:39:59Z"
    generation: 1
    name: waits-without-value
    namespace: fleet
    resourceVersion: "2363"
    uid: d37ea848-5278-4304-b61c-20df9e20d745
  spec:
    versions:
    - version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T23:39:59Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-01T23:39:59Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterRepository
  metadata:
    creationTimestamp: "2027-01-01T23:39:57Z"
    generation: 1
    name: clusters
    namespace: fleet
    resourceVersion: "2447"
    uid: 32b4fca7-6c84-4e0b-870c-21432ba56bc4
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
    - lastTransitionTime: "2027-01-01T23:40:01Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterRepository
  metadata:
    creationTimestamp: "2027-01-01T23:39:57Z"
    generation: 1
    name: reviewed
    namespace: fleet
    resourceVersion: "2336"
    uid: d7fae8c2-44f7-4197-8383-d99027def71a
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
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Freeze
  metadata:
    creationTimestamp: "2027-01-01T23:39:58Z"
    generation: 1
    name: waits-frozen
    namespace: fleet
    resourceVersion: "2694"
    uid: cb0044f8-809a-4621-97f2-e640a8fab4bd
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
    - lastTransitionTime: "2027-01-01T23:39:58Z"
      message: 'no machine starts until further notice: the policies below wait; see
        test/released/waits.go (operator)'
      observedGeneration: 1
      reason: InForce
      status: "True"
      type: Active
    - lastTransitionTime: "2027-01-01T23:40:13Z"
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
    creationTimestamp: "2027-01-01T23:40:32Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "3032"
    uid: 41f06abf-0033-469c-85db-3eccbdf78f6c
  spec:
    by: operator
    reason: wrong image
    reference: CHG0042
    rollout: waits-cancelled-3a42e
    verb: Cancel
  status:
    at: "2027-01-01T23:40:33Z"
    message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
    result: Done
members:
  agent:
    clusterID: 5f5b244d-3af0-4b7b-b061-52fec690e290
    locks:
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/5fcfd75c-a4e0-47aa-88fc-fb2d75dc3da0
        creationTimestamp: "2027-01-01T23:40:08Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: b75fa373-35e2-4364-b165-a33ff8ca938c
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-ba311","uid":"8c24a86f-a8c7-4d5e-a17d-a88fc6f77ed7","cluster":"b75fa373-35e2-4364-b165-a33ff8ca938c","since":"2027-01-01T23:40:02Z"}'
          windlass.dev/start-before: "2027-01-02T00:40:02Z"
        name: first
        namespace: shop
        uid: b75fa373-35e2-4364-b165-a33ff8ca938c
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/8c24a86f-a8c7-4d5e-a17d-a88fc6f77ed7
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
        name: first-cp
        namespace: shop
        uid: 4161b14d-0a52-47fc-a60c-e67b2337d543
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: d45548cf-df5a-4cb0-802b-778b00e5d8e6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 5ba02cc7-82b1-4a56-b03e-016953833c15
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: adc3e1d2-23e5-4a5c-80e5-45f7eef4a74c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T23:40:08.390607458Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/8c24a86f-a8c7-4d5e-a17d-a88fc6f77ed7
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 5fcfd75c-a4e0-47aa-88fc-fb2d75dc3da0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 9940fca8-1963-447f-aca4-cef6382a1b59
  beside:
    clusterID: e65fc28a-5f88-4a2e-b3c2-b773339e0f35
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-ba311","uid":"121eb86a-0ac5-447b-a9f7-45cb46107698","cluster":"aec6e7d1-f5aa-4b5a-806c-d97b6eb3967d","since":"2027-01-01T23:40:03Z"}'
          windlass.dev/start-before: "2027-01-02T00:40:03Z"
        name: first
        namespace: shop
        uid: aec6e7d1-f5aa-4b5a-806c-d97b6eb3967d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: rejected
        namespace: shop
        uid: e75d90e1-235d-48a0-b7e1-5b470cc614ea
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/121eb86a-0ac5-447b-a9f7-45cb46107698
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: f2862cc1-9c61-4525-9acb-b03b4a5119ed
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: rejected-cp
        namespace: shop
        uid: a5fabc30-a165-485a-996e-985520d4be49
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/121eb86a-0ac5-447b-a9f7-45cb46107698
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-a
        namespace: shop
        uid: 0b83bf44-bc6e-474d-b7e6-80fa528844ee
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: rejected-a
        namespace: shop
        uid: 122aaa78-9afc-4983-aa0b-bb942557c949
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T23:40:23.064429151Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/121eb86a-0ac5-447b-a9f7-45cb46107698
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-a-0
        namespace: shop
        uid: 8c03bc2d-5128-4459-9c6c-9d6ea1aaf3dd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: fc75b7e8-6c9c-44b8-b301-a65764c89dcd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-1
        namespace: shop
        uid: 85490890-899a-44ba-9cc2-65c16d44b388
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-2
        namespace: shop
        uid: e6a8fcfe-77e8-4c41-beca-dec7acd4f842
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-a-0
        namespace: shop
        uid: 85adda39-3c31-48e6-a5ac-e373a9acb8d3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-0
        namespace: shop
        uid: f8848733-13f9-49fa-868e-92a39a990d1a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-1
        namespace: shop
        uid: 954831e7-f485-4cf1-a5f7-0e1b50991496
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-2
        namespace: shop
        uid: 13792a39-09bf-4219-b879-2fb576ae9365
  k8sd:
    clusterID: 3dc30d59-4627-469a-a7ab-b6af4c36d948
    locks:
    - data:
        lock-information: '{"machineName":"canceled-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: canceled-cp-1/6bbe9d8b-9762-4e86-8de8-751aef825f48
        creationTimestamp: "2027-01-01T23:40:31Z"
        labels:
          cluster.x-k8s.io/cluster-name: canceled
        name: canceled-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: canceled
          uid: ae1a05ab-32fb-4941-ba9c-6c90135d40d6
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/3fe28f06-0815-4421-86f6-1e08899f53e2
        creationTimestamp: "2027-01-01T23:40:16Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 8aaea1ef-7655-4a87-84a6-70783145f75c
    - data:
        lock-information: '{"machineName":"waits-continued-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: waits-continued-cp-1/d525494b-942c-4f4c-b5b7-f07d6d1ee4b3
        creationTimestamp: "2027-01-01T23:40:33Z"
        labels:
          cluster.x-k8s.io/cluster-name: waits-continued
        name: waits-continued-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: waits-continued
          uid: f116b77f-a077-4398-82e9-870cfb5a9387
    - data:
        lock-information: '{"machineName":"waits-moved-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: waits-moved-cp-1/3304fa00-c1f7-4779-8f63-c9636f7c9200
        creationTimestamp: "2027-01-01T23:40:36Z"
        labels:
          cluster.x-k8s.io/cluster-name: waits-moved
        name: waits-moved-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: waits-moved
          uid: 247a575e-54bc-48de-a3cf-c0a15b05cdf3
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/canceled-be19e","uid":"741bc5a7-0cf4-4b84-a6ef-b06d60a21454","cluster":"ae1a05ab-32fb-4941-ba9c-6c90135d40d6","since":"2027-01-01T23:40:11Z"}'
          windlass.dev/start-before: "2027-01-02T00:40:13Z"
        name: canceled
        namespace: shop
        uid: ae1a05ab-32fb-4941-ba9c-6c90135d40d6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: ended
        namespace: shop
        uid: 16f5b186-8c4b-4919-a890-fee9ca552709
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-ba311","uid":"5debae89-c25a-4e02-8389-f1a0374581c6","cluster":"8aaea1ef-7655-4a87-84a6-70783145f75c","since":"2027-01-01T23:40:03Z"}'
          windlass.dev/start-before: "2027-01-02T00:40:03Z"
        name: first
        namespace: shop
        uid: 8aaea1ef-7655-4a87-84a6-70783145f75c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waits-continued-16d27","uid":"3dff15ef-1529-416f-a74c-405e8b8a8438","cluster":"f116b77f-a077-4398-82e9-870cfb5a9387","since":"2027-01-01T23:40:15Z"}'
          windlass.dev/start-before: "2027-01-02T00:40:16Z"
        name: waits-continued
        namespace: shop
        uid: f116b77f-a077-4398-82e9-870cfb5a9387
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waits-moved-9e547","uid":"3d8869e1-32e0-4359-b192-927955ab42c0","cluster":"247a575e-54bc-48de-a3cf-c0a15b05cdf3","since":"2027-01-01T23:40:20Z"}'
          windlass.dev/start-before: "2027-01-01T23:40:38Z"
        name: waits-moved
        namespace: shop
        uid: 247a575e-54bc-48de-a3cf-c0a15b05cdf3
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/741bc5a7-0cf4-4b84-a6ef-b06d60a21454
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: canceled-cp
        namespace: shop
        uid: 5c2474ae-65fb-498c-9140-72becffa6417
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp
        namespace: shop
        uid: 6552553d-d0a5-4784-b47e-208765ff0371
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/5debae89-c25a-4e02-8389-f1a0374581c6
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 3a898fcb-a783-48ab-9e4a-10e5da99868d
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/3dff15ef-1529-416f-a74c-405e8b8a8438
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: waits-continued-cp
        namespace: shop
        uid: bc9cf8a9-b9ff-4de0-83c2-f4dbdef0ac02
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/3d8869e1-32e0-4359-b192-927955ab42c0
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: waits-moved-cp
        namespace: shop
        uid: d17d28e1-5366-45d0-ad18-debeef26fc48
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: canceled-a
        namespace: shop
        uid: 0b634fc1-7983-46f2-b213-24e7833aafd1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-a
        namespace: shop
        uid: 56673ad1-af03-4a9f-b420-c60ef67bcd5d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 3ae0c0ca-d67c-43a5-a30e-e1ea722d5ba4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-continued-a
        namespace: shop
        uid: a3be2f4d-432f-4c18-81a1-f71d39794c47
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-moved-a
        namespace: shop
        uid: aa8f5781-9667-4715-b786-e28f7d75730b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-a-0
        namespace: shop
        uid: 15c68f31-e621-4c89-88c7-c9c2a5019399
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: canceled-cp-0
        namespace: shop
        uid: 01b5b901-8847-4772-a6e9-09892f8cb979
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T23:40:31.648164039Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/741bc5a7-0cf4-4b84-a6ef-b06d60a21454
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: canceled-cp-1
        namespace: shop
        uid: 6bbe9d8b-9762-4e86-8de8-751aef825f48
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-cp-2
        namespace: shop
        uid: 8bace70f-059c-42fb-a7ec-c92c923f24cc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-a-0
        namespace: shop
        uid: 57207838-f059-464b-a468-7dbc67715c91
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-0
        namespace: shop
        uid: 943ab09a-44fb-4d17-9c20-7bc3af1c1086
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-1
        namespace: shop
        uid: 7355df23-c049-4c8f-8fce-83e8000b9ab7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-2
        namespace: shop
        uid: b443eac2-ab8a-4085-a75e-d6359eaac562
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 9931b7b7-3bfb-44ca-bd9d-2a7a6eee980b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: 6819b213-32bb-4f9c-a648-0fc71ed93074
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T23:40:16.882739309Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/5debae89-c25a-4e02-8389-f1a0374581c6
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 3fe28f06-0815-4421-86f6-1e08899f53e2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 397eb1e8-3812-4a32-8391-7091c7f53e97
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-continued-a-0
        namespace: shop
        uid: f716692d-d7e2-440d-995c-1c6bc385dc0f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-continued-cp-0
        namespace: shop
        uid: 726696ce-c593-4196-95b7-b8274e97bdfb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T23:40:33.85180341Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/3dff15ef-1529-416f-a74c-405e8b8a8438
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: waits-continued-cp-1
        namespace: shop
        uid: d525494b-942c-4f4c-b5b7-f07d6d1ee4b3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-continued-cp-2
        namespace: shop
        uid: 10eaae4b-42a0-472e-b431-962ee79da63c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-moved-a-0
        namespace: shop
        uid: e3464c3a-7f2a-418e-8222-47408c8d29b8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-moved-cp-0
        namespace: shop
        uid: 6b32d5df-619a-43b8-b1e3-b210b48ffc31
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T23:40:36.546424061Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/3d8869e1-32e0-4359-b192-927955ab42c0
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: waits-moved-cp-1
        namespace: shop
        uid: 3304fa00-c1f7-4779-8f63-c9636f7c9200
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-moved-cp-2
        namespace: shop
        uid: 18d15abf-b872-44c1-b6c5-debb686bb9ac
  provider:
    clusterID: 6a3ade4c-b212-4db8-a40f-d2d302c00364
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: approved
        namespace: shop
        uid: c3c24c5d-f52e-43f8-b5c2-50a767849354
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/committed-17753","uid":"fed46b69-af32-44b4-a719-6808b5309405","cluster":"3785617b-c47c-424b-b834-1eeab2867034","since":"2027-01-01T23:40:23Z"}'
          windlass.dev/pending-commit: '{"version":"v1.34.3","markers":"0e456e1cacd7636dd58ca9e4a1b25adf"}'
          windlass.dev/replacing: eu/fed46b69-af32-44b4-a719-6808b5309405
        name: committed
        namespace: shop
        uid: 3785617b-c47c-424b-b834-1eeab2867034
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-ba311","uid":"a04a8e31-a14c-40c3-b144-b384f1ff9616","cluster":"8065ced6-e178-4253-be1e-45ae7417537f","since":"2027-01-01T23:40:03Z"}'
          windlass.dev/start-before: "2027-01-02T00:40:04Z"
        name: first
        namespace: shop
        uid: 8065ced6-e178-4253-be1e-45ae7417537f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: idle
        namespace: shop
        uid: a0b4062c-64fc-43f8-a539-c605323c1dfb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/imaged-e2ce2","uid":"ee026499-2253-4dda-aa1c-8dc651e87db1","cluster":"04346809-cacf-42bb-afe5-ecd8e871160b","since":"2027-01-01T23:40:17Z"}'
          windlass.dev/previous-variables: '{"CK8sControlPlane/imaged-cp":{"values":{"image":"image-june"},"template":"imaged-cp-image-june","newest":"2026-01-01T00:00:00Z","machines":["imaged-cp-0","imaged-cp-1","imaged-cp-2"],"upToDate":"2026-01-01T00:00:00Z","config":"","found":{"image":"previous"},"foundIn":"967778ed"},"MachineDeployment/imaged-a":{"values":{"image":"image-june"},"template":"imaged-a-image-june","bootstrap":"imaged-a","newest":"2026-01-01T00:00:00Z","machines":["imaged-a-0"],"upToDate":"2027-01-01T23:39:10Z","found":{"image":"previous"},"foundIn":"a961666a"}}'
          windlass.dev/replacing: eu/ee026499-2253-4dda-aa1c-8dc651e87db1
        name: imaged
        namespace: shop
        uid: 04346809-cacf-42bb-afe5-ecd8e871160b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/proposed-d0949","uid":"5135a8f1-e046-4576-b074-48cd43335083","cluster":"8f90d776-3f56-43ac-bdad-e93b03e4d177","since":"2027-01-01T23:40:16Z"}'
          windlass.dev/replacing: eu/5135a8f1-e046-4576-b074-48cd43335083
        name: proposed
        namespace: shop
        uid: 8f90d776-3f56-43ac-bdad-e93b03e4d177
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: queued
        namespace: shop
        uid: fa8e4967-db3f-45aa-afdb-862bc7ce698f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/replaced-747bb","uid":"6ab37739-bde5-4835-afab-1c9569ceb982","cluster":"187eb3a0-e471-4cfb-95e5-0aab9afb7eea","since":"2027-01-01T23:40:14Z"}'
        name: replaced
        namespace: shop
        uid: 187eb3a0-e471-4cfb-95e5-0aab9afb7eea
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-halted
        namespace: shop
        uid: ab8f0432-ae41-478a-99cc-e117a946d13e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          windlass.dev/failed-artifacts: '{"cluster":"shop/waits-incident","artifacts":[{"name":"v1.34.3","brokeAt":"2027-01-01T23:40:55Z"}]}'
        name: waits-incident
        namespace: shop
        uid: 50267a62-4813-4788-ad1c-0162157f18e9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-slow-staging
        namespace: shop
        uid: 5766e1e6-40a9-40cf-898c-8868cb466369
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-staging
        namespace: shop
        uid: edf2f447-d515-4d46-b516-bec103b5da5b
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: approved-cp
        namespace: shop
        uid: 101b3a29-a452-4862-8eef-f9327b0e1fce
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: committed-cp
        namespace: shop
        uid: 826f06d0-1506-4224-98e9-4b5504e31d15
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/a04a8e31-a14c-40c3-b144-b384f1ff9616
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 87d2f133-239a-4a73-b02d-f133631d0191
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: idle-cp
        namespace: shop
        uid: 2e4b07a1-09d4-4bb5-b3cc-5c618221cf37
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: imaged-cp
        namespace: shop
        uid: bc74d1b8-4721-4a2b-b8d7-777e918422ae
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: proposed-cp
        namespace: shop
        uid: f4ba4ae3-663b-47dd-9613-ea6583112a41
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: queued-cp
        namespace: shop
        uid: c6e849b2-ca42-46d2-9409-0ecf3a7af5b7
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/replacing: eu/6ab37739-bde5-4835-afab-1c9569ceb982
        name: replaced-cp
        namespace: shop
        uid: 288194a4-65d5-4a64-8582-eb6bf9577d23
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-halted-cp
        namespace: shop
        uid: c7542713-2afa-4ef3-96b5-a7226776540c
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-incident-cp
        namespace: shop
        uid: 9fde1a15-116f-4dab-84a5-99286ca0ce8c
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-slow-staging-cp
        namespace: shop
        uid: 9b2070cf-df0d-4422-bb30-f8bcbf2e86c3
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-staging-cp
        namespace: shop
        uid: 1912d57b-94e7-47f1-b3c8-6413985ff21f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: approved-a
        namespace: shop
        uid: fdd8b214-55db-4bb6-8e6e-94ca4305a9c4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/fed46b69-af32-44b4-a719-6808b5309405
        name: committed-a
        namespace: shop
        uid: cb3debbc-d266-400e-8d23-3d960d85025c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 7e262db6-9328-47ad-8255-c9e9642f1bba
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: idle-a
        namespace: shop
        uid: 8e26ed57-b839-486c-a8af-fde3073b2b2e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/ee026499-2253-4dda-aa1c-8dc651e87db1
        name: imaged-a
        namespace: shop
        uid: 2c757969-8ba1-4b2a-97e0-ed7b45664d9f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: proposed-a
        namespace: shop
        uid: c30dddae-594a-45d3-be74-da8f6264e52f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: queued-a
        namespace: shop
        uid: d9074cf9-b997-4b1a-955f-b07a41c044c0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: replaced-a
        namespace: shop
        uid: 50f195c6-29c1-479d-95c2-d7f4d13938a9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-halted-a
        namespace: shop
        uid: c798b26b-0cad-49f3-aca7-6c933f5253f3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-incident-a
        namespace: shop
        uid: 7cae72a0-7e52-4e34-95e9-4125de909a33
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-slow-staging-a
        namespace: shop
        uid: 073aecae-ffa0-4562-a977-c076fdd63aa5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-staging-a
        namespace: shop
        uid: f63dd5af-fa28-40c6-bc92-f2875438e917
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-a-0
        namespace: shop
        uid: 3def027b-cf3d-40fc-8ef2-53aae7659921
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-0
        namespace: shop
        uid: 09636053-2378-4ed1-94e3-f24bd4c85c45
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-1
        namespace: shop
        uid: 6e3efdf8-90d0-496b-9b60-1dc7b7f4514f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-2
        namespace: shop
        uid: 8c1ed8d2-477b-4f56-8ca1-becb290d1977
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-a-0
        namespace: shop
        uid: efc8e8a1-2fc4-44f8-925f-57907ac40334
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-0
        namespace: shop
        uid: 826083a0-f14f-4657-9558-6cf4a635440c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-1
        namespace: shop
        uid: c422edf1-dbec-436e-91cb-46892a88e251
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-2
        namespace: shop
        uid: 537e3b64-d89d-4993-9f54-c062e9ccb334
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 72fc584a-2d3c-4ec7-995d-5a0424e908ef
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
        uid: 8c7cc110-af12-4267-b82d-1fd95b142248
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          v1beta2.k8sd.io/in-place-upgrade-change-id: "1"
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T23:40:15.731403377Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/a04a8e31-a14c-40c3-b144-b384f1ff9616
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/provider-request: '{"target":"channel=1.33-classic/stable"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 1bbd4b56-fd71-4e45-9f22-c1650ec49d1f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: da9fe530-3ff1-4ea8-92a4-61e043b52acd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-a-0
        namespace: shop
        uid: ded3cd72-da95-41d4-9c64-8c2b18b8f3ba
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-0
        namespace: shop
        uid: 0b93a1dc-dc61-4ac3-9c84-5fa28b2d2b08
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-1
        namespace: shop
        uid: d65619e5-83c5-48cd-bd25-79f8ec726383
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-2
        namespace: shop
        uid: a948b4a2-3ea5-446c-87b2-bebb83f9dd9c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-a-0
        namespace: shop
        uid: 7476448e-34ca-4875-bc32-a2eb542d6ac0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-0
        namespace: shop
        uid: a5d530a9-ecd4-4168-a328-0317a0cfd1b8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-1
        namespace: shop
        uid: 0b517730-28de-4091-8a6d-5aa1e057c5bd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-2
        namespace: shop
        uid: c9cf2b6f-7a92-499a-b3a1-1286cf90fcb8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-a-0
        namespace: shop
        uid: 8faa8354-f699-4515-b834-ec6a6fc281a3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-cp-0
        namespace: shop
        uid: 93742614-0fcb-4d30-825c-f58a175f9a11
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-cp-1
        namespace: shop
        uid: 3d6f2f9e-1c51-44d1-9dc1-5c0c37a6f1a8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-cp-2
        namespace: shop
        uid: f126445e-b557-4a83-b009-7743b19e93c6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-a-0
        namespace: shop
        uid: 7d8d4aff-df56-4ba6-b65c-f76cb2145318
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-0
        namespace: shop
        uid: 470cec43-dc52-45cd-af23-1ac7a7a3c653
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-1
        namespace: shop
        uid: 1dde948c-9c6a-4bf7-b88e-117700bc89b4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-2
        namespace: shop
        uid: 52634fef-029b-4e90-8546-e7596f897cf3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-a-0
        namespace: shop
        uid: 540c7131-227f-4572-be1b-a139edbd7407
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-0-new
        namespace: shop
        uid: 18311057-9f29-4376-adc9-39d27997d842
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-1
        namespace: shop
        uid: 0529ec39-aa47-40df-ac4d-b31616cb87db
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-2
        namespace: shop
        uid: 375df93d-ce07-40cd-9d52-755889538acf
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-a-0
        namespace: shop
        uid: ef89196e-6087-4be0-88ba-7a055ed90d90
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-0
        namespace: shop
        uid: 0e703720-18ef-4a11-85c7-7ced282d14b2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-1
        namespace: shop
        uid: 13e52ec3-f83f-4d30-a24d-831e571f7e36
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-2
        namespace: shop
        uid: 16d3b139-fa8d-44c0-9124-03e6879643b5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-a-0
        namespace: shop
        uid: ab0e1075-2562-4f42-aa83-7ec8d07f2515
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-cp-0-new
        namespace: shop
        uid: 468764c6-6559-47ee-96e4-c69bebc3c710
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-cp-1
        namespace: shop
        uid: 565e3654-8ca9-4207-97ef-6dc1abfb8f16
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-cp-2
        namespace: shop
        uid: 2b7f3753-e75d-429b-a85c-3f0e66aafe8b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-a-0
        namespace: shop
        uid: 01340fa9-d2b6-42b1-b55c-697598cbad2f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-cp-0
        namespace: shop
        uid: e8ec80f7-f378-490f-a0b2-29a19cd23d81
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-cp-1
        namespace: shop
        uid: d16b4942-20bf-4fa3-9314-a83986bd03e0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-cp-2
        namespace: shop
        uid: 76ea526a-4c80-41f2-9e1f-7eeec8ebb845
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-a-0
        namespace: shop
        uid: 02b3363f-88e4-42bf-a8d4-9bf97333741b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-0
        namespace: shop
        uid: b8a4d1a4-2dfa-4639-867b-bd7de0ece42c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-1
        namespace: shop
        uid: 5431c516-93bd-425b-a2c5-6ad8873f5626
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-2
        namespace: shop
        uid: 0d896b72-8305-4be1-ab91-d41e1a9c70fa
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
- first-cp-0.shop.k8sd
- first-cp-0.shop.provider
- ended-cp-1.shop.k8sd
- first-cp-1.shop.beside
- first-cp-2.shop.beside
- ended-cp-2.shop.k8sd
- canceled-cp-0.shop.k8sd
- waits-continued-cp-0.shop.k8sd
- waits-moved-cp-0.shop.k8sd
- ended-a-0.shop.k8sd
refreshing:
- first-cp-1.shop.provider
- first-cp-1.shop.k8sd
- canceled-cp-1.shop.k8sd
- first-a-0.shop.beside
- first-cp-1.shop.agent
- waits-moved-cp-1.shop.k8sd
- waits-continued-cp-1.shop.k8sd
time: "2027-01-01T23:41:00Z"
