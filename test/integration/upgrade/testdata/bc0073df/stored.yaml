git: |
  blob
  mark :1
  data 40
  version: v1.33.4 # windlass: ${version}

  reset refs/heads/main
  commit refs/heads/main
  mark :2
  author Alex <alex@example.com> 1798762660 +0000
  committer Alex <alex@example.com> 1798762660 +0000
  data 12
  Add clustersM 100644 :1 clusters/committed/values.yaml

  blob
  mark :3
  data 40
  version: v1.34.3 # windlass: ${version}

  commit refs/heads/main
  mark :4
  author Windlass <hub@windlass.invalid> 1798762694 +0000
  committer Windlass <hub@windlass.invalid> 1798762694 +0000
  data 156
  Upgrade provider/shop/committed to v1.34.3

  Rollout: fleet/committed-79297
  From: v1.33.4
  To: v1.34.3
  Windlass-Upgrade: 40eb2878-2b6c-40e5-97dc-12f5c12997b1
  from :2
  M 100644 :3 clusters/committed/values.yaml
hub:
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-01T00:17:58Z"
    generation: 1
    name: agent
    namespace: fleet
    resourceVersion: "2120"
    uid: cd8fd2c7-a912-4791-8ec1-d396fec76ef0
  spec:
    access: Upgrade
    engine: Agent
    kubeconfigSecretRef:
      name: agent
    refresh: K8sd
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: 227d060e-4fbf-4221-afc7-dc644909ccf8
    clusters: 1
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-31T00:17:48Z"
    engine:
      agentPresent: true
    fingerprints:
    - 4eccf3904e0c69a9
    lastProbeTime: "2027-01-01T00:17:59Z"
    machines: 4
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-01T00:17:58Z"
    generation: 1
    name: beside
    namespace: fleet
    resourceVersion: "2119"
    uid: 9ab404b0-dbd5-4122-8f1e-8026415ea817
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
    clusterID: aa630dd4-b7ab-4e44-91dc-3236cb8dcb5d
    clusters: 2
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:58Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-01T00:17:58Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-01T00:17:58Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-01T00:17:58Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:17:58Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-31T00:17:48Z"
    engine:
      drain: true
      providerPresent: true
    fingerprints:
    - 1798e263ebdefc70
    lastProbeTime: "2027-01-01T00:17:58Z"
    machines: 8
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-01T00:17:58Z"
    generation: 1
    name: k8sd
    namespace: fleet
    resourceVersion: "2121"
    uid: 115d29dd-3b6b-4615-af89-48fc748bf0c5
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
    clusterID: 39942f49-0949-4746-83b7-63ec77fb5a0c
    clusters: 5
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-31T00:17:48Z"
    engine:
      drain: true
    fingerprints:
    - e3bb065504d4cbbd
    lastProbeTime: "2027-01-01T00:17:59Z"
    machines: 20
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-01T00:17:58Z"
    generation: 1
    name: provider
    namespace: fleet
    resourceVersion: "2123"
    uid: cf5cab27-02be-4194-b9ac-5e6b9a88d157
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
    clusterID: 367b7c07-7f84-4214-af59-381d2938286b
    clusters: 9
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-31T00:17:48Z"
    engine:
      providerPresent: true
    fingerprints:
    - 3c34a6f4a840da01
    lastProbeTime: "2027-01-01T00:17:59Z"
    machines: 36
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: agent
    name: agent-first-6bbe48e6d3
    namespace: fleet
    resourceVersion: "2327"
    uid: 7d80fd9a-0ddf-4348-8fa8-6818f441a4ba
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 66cae75b-2da2-4a4b-bdf6-09f603dffb92
    managementCluster: agent
  status:
    claimedBy: rollout fleet/waves-039c9 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    joinedUpTo: "2027-01-01T00:17:36Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:18:09Z"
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
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: beside
    name: beside-first-9e1dddb682
    namespace: fleet
    resourceVersion: "2334"
    uid: 14e9d538-57d6-42e2-b547-bc5652224e1a
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 7f394a8d-8577-439f-9306-24a4abc69670
    managementCluster: beside
  status:
    claimedBy: rollout fleet/waves-039c9 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    joinedUpTo: "2027-01-01T00:17:36Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:18:09Z"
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
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: beside
    name: beside-rejected-2bb1a6e496
    namespace: fleet
    resourceVersion: "2131"
    uid: 18288231-378b-442d-a1e7-1f35896a0dbd
  spec:
    cluster:
      name: rejected
      namespace: shop
      uid: 930795a2-7a02-4462-b5c9-dec84d045919
    managementCluster: beside
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    joinedUpTo: "2027-01-01T00:17:36Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:17:59Z"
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
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-canceled-eda4bf0477
    namespace: fleet
    resourceVersion: "2442"
    uid: 1ea005ea-6c08-4974-bd9d-029ed75459e2
  spec:
    cluster:
      name: canceled
      namespace: shop
      uid: 5faf2e82-5a29-4816-9bc5-2d400acfe7f6
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/canceled-0cc74 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    joinedUpTo: "2027-01-01T00:17:36Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:18:11Z"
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
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-ended-d58aed0f84
    namespace: fleet
    resourceVersion: "2875"
    uid: c7c0d83c-1215-42d1-bd8f-c42c4945674c
  spec:
    cluster:
      name: ended
      namespace: shop
      uid: cec6f89d-af06-4ba5-971d-27220bbdfda0
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    - measuredAt: "2027-01-01T00:18:14Z"
      p90: 1s
      recent:
      - 1
      - 1
      - 1
      role: ControlPlane
      samples: 3
    - measuredAt: "2027-01-01T00:18:16Z"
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
    joinedUpTo: "2027-01-01T00:17:37Z"
    kubelets: v1.33.9
    machines: 4
    observedTime: "2027-01-01T00:18:26Z"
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
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-first-b5ec64e5b6
    namespace: fleet
    resourceVersion: "2337"
    uid: d6e6d326-9ac6-4cce-9241-2aff83132318
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 02e935ef-bac7-4c61-a1d9-6f91a67f7fbd
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waves-039c9 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    joinedUpTo: "2027-01-01T00:17:36Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:18:09Z"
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
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-continued-58e55088bb
    namespace: fleet
    resourceVersion: "2633"
    uid: 8ce71c0d-d77f-4ff0-96fe-0c20643d06cf
  spec:
    cluster:
      name: waits-continued
      namespace: shop
      uid: 1f4b9a65-2ac2-4e35-8e10-086f22105788
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waits-continued-396c5 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    joinedUpTo: "2027-01-01T00:17:43Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:18:13Z"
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
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-moved-b24624fb0c
    namespace: fleet
    resourceVersion: "2640"
    uid: e52c0b0d-03ba-40ab-9f3c-8c716f890c96
  spec:
    cluster:
      name: waits-moved
      namespace: shop
      uid: f4f91779-e200-4cab-8b2c-a78508f2bd7b
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waits-moved-4528b of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    joinedUpTo: "2027-01-01T00:17:43Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:18:13Z"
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
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
    name: provider-approved-fd212f7178
    namespace: fleet
    resourceVersion: "2142"
    uid: eb133c14-0cf9-45fd-ab4f-c19d3d5d52ee
  spec:
    cluster:
      name: approved
      namespace: shop
      uid: d2f52fb0-f27d-415e-82a7-09bf7a81d6c8
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    joinedUpTo: "2027-01-01T00:17:36Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:17:59Z"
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
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: committed
    name: provider-committed-46e743dd62
    namespace: fleet
    resourceVersion: "2551"
    uid: 3287ec45-7f8a-45b7-8442-1cc45f2fe26d
  spec:
    cluster:
      name: committed
      namespace: shop
      uid: 3d31cee8-21c1-407f-82f3-74b3713b32f0
    managementCluster: provider
  status:
    claimedBy: rollout fleet/committed-79297 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    joinedUpTo: "2027-01-01T00:17:40Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:18:12Z"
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
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
    name: provider-first-ad2fcaaece
    namespace: fleet
    resourceVersion: "2342"
    uid: f5d602de-a6d0-4cf8-a1e0-9a6836c7f823
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 71664c1d-9400-430d-8cee-8e5222355e25
    managementCluster: provider
  status:
    claimedBy: rollout fleet/waves-039c9 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    joinedUpTo: "2027-01-01T00:17:36Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:18:09Z"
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
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: kubeadm
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: unknown
      fleet.windlass.dev/management-cluster: provider
      name: idle
    name: provider-idle-49b52a6aae
    namespace: fleet
    resourceVersion: "2145"
    uid: 3f13690f-8345-4382-926b-f5edfb9238e7
  spec:
    cluster:
      name: idle
      namespace: shop
      uid: 507ba400-6ee0-4b1a-a8dd-15e81ffb17e9
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    observedTime: "2027-01-01T00:17:59Z"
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
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: imaged
    name: provider-imaged-27fc65ea28
    namespace: fleet
    resourceVersion: "2663"
    uid: a859d54c-84d0-4ce7-ba7d-b07966dc7aa9
  spec:
    cluster:
      name: imaged
      namespace: shop
      uid: 23c3e5a7-0648-47d9-904d-66b2ce5fb27d
    managementCluster: provider
  status:
    claimedBy: rollout fleet/imaged-1226e of hub eu
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    observedTime: "2027-01-01T00:18:14Z"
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
    variables:
    - name: image
      value: image-july
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: queued
    name: provider-queued-e3ae9eb41a
    namespace: fleet
    resourceVersion: "2153"
    uid: 2b993982-0570-4e14-a4f6-c02fad6cb4bb
  spec:
    cluster:
      name: queued
      namespace: shop
      uid: c23f382a-099c-4149-8006-f3c5d791a8a8
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    joinedUpTo: "2027-01-01T00:17:40Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:17:59Z"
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
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: replaced
    name: provider-replaced-3771b95cf7
    namespace: fleet
    resourceVersion: "2697"
    uid: 460a3a88-a625-4002-aee4-fc1354216ea9
  spec:
    cluster:
      name: replaced
      namespace: shop
      uid: f1b2a119-7296-4ac2-9492-6d32e4594f5e
    managementCluster: provider
  status:
    claimedBy: rollout fleet/replaced-bd673 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:14Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    joinedUpTo: "2027-01-01T00:18:13Z"
    kubelets: v1.33.4 (3), v1.34.3 (1)
    machines: 4
    observedTime: "2027-01-01T00:18:14Z"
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
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-halted
    name: provider-waits-halted-2bbcd8810a
    namespace: fleet
    resourceVersion: "2746"
    uid: 451e00b9-7358-48d5-99ea-bad09133bead
  spec:
    cluster:
      name: waits-halted
      namespace: shop
      uid: ddb54e5f-a27d-4541-a80d-52c1dfec3395
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    joinedUpTo: "2027-01-01T00:17:47Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:18:15Z"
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
    creationTimestamp: "2027-01-01T00:17:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-staging
    name: provider-waits-staging-3edaa90c61
    namespace: fleet
    resourceVersion: "2156"
    uid: cb77a410-ecfd-4cde-8e0a-fe87d1621e39
  spec:
    cluster:
      name: waits-staging
      namespace: shop
      uid: b9749ae7-19af-42de-a9fa-82628069870a
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:17:59Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:17:59Z"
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
    observedTime: "2027-01-01T00:17:59Z"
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
    creationTimestamp: "2027-01-01T00:17:58Z"
    generation: 1
    name: always
    namespace: fleet
    resourceVersion: "2117"
    uid: b79c7336-ab76-4642-8499-96f389d6ccd3
  spec:
    windows:
    - duration: 25h
      schedule: 0 0 * * *
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:17:58Z"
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
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: canceled
    namespace: fleet
    resourceVersion: "2306"
    uid: d7da840a-44fb-46bb-b437-a55629b7e965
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
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 'Rollout canceled-0cc74 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: canceled-0cc74
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: committed
    namespace: fleet
    resourceVersion: "2449"
    uid: b72ad2fc-a4f1-4135-9fc3-2f7a9d0386a1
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
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:11Z"
      message: 'Rollout committed-79297 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: committed-79297
    selected: 1
    target: clusterAPI=v1.34.3
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: ended
    namespace: fleet
    resourceVersion: "2878"
    uid: b2d12cff-b3c6-4b5f-9523-0eed4a7a512a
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
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 'Rollout ended-24ef9 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: ended-24ef9
    selected: 1
    target: channel=1.33-classic/stable
    verified:
    - at: "2027-01-01T00:18:26Z"
      version: v1.33.9
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: imaged
    namespace: fleet
    resourceVersion: "2533"
    uid: 31463508-75fc-4676-821e-2626195b5611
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
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: Hw0bXlCm
        has: v1.33.4
        since: "2027-01-01T00:18:08Z"
        wants: v1.33.4 with image=image-july
    number: 1
    observedGeneration: 1
    rollout: imaged-1226e
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: imaged-1226e
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: rejected
    namespace: fleet
    resourceVersion: "2365"
    uid: 2e392185-be4f-45e2-b819-b9535f30dcff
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
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: 'Rollout rejected-9e43e is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: rejected-9e43e
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: replaced
    namespace: fleet
    resourceVersion: "2389"
    uid: 9c8a6d71-8370-4cd6-85f9-cf91969a5abd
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
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: 'Rollout replaced-bd673 is planned: 2 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: replaced-bd673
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
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: waits-blocked
    namespace: fleet
    resourceVersion: "2710"
    uid: ccab417c-b291-497c-82e7-6a31cf69c00a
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
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    excluded:
    - blocked: true
      catalogUID: 041d2bda-1f38-46b3-afa8-26d8419d9ee7
      version: v1.33.7
    lag: {}
    number: 1
    observedGeneration: 1
    rollout: waits-blocked-2c056
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Halted
      rollout: waits-blocked-2c056
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-blocked
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "2692"
    uid: e85b83d4-25eb-4973-b2d1-8228543c94bb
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
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: EIgTRNVC
        has: v1.33.4
        since: "2027-01-01T00:18:08Z"
        wants: v1.33.7 with image=image-july
    number: 1
    observedGeneration: 1
    rollout: waits-cancelled-f8056
    selected: 1
    steps:
    - behind:
        clusters:
        - provider/shop/idle
        count: 1
      message: rollout waits-cancelled-f8056 was cancelled; windlass restart waits-cancelled-f8056
        -n fleet upgrades to v1.33.7 again
      minor: v1.33
      phase: Cancelled
      reason: StepCancelled
      rollout: waits-cancelled-f8056
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-cancelled
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    annotations:
      fleet.windlass.dev/accept-unverified: v1.33.9
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: waits-continued
    namespace: fleet
    resourceVersion: "2828"
    uid: 790235af-1b47-47e3-a34b-7268d189e079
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
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: yfY5yHNm
        has: v1.33.4
        missed: 1
        since: "2027-01-01T00:18:08Z"
        wants: v1.33.10
    number: 1
    observedGeneration: 1
    rollout: waits-continued-396c5
    selected: 1
    steps:
    - behind:
        count: 0
      message: v1.33.10 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.10
      notBefore: "2027-01-04T00:18:16Z"
      phase: Paused
      reason: VersionTooNew
      rollout: waits-continued-396c5
      version: v1.33.9
    target: follow=waits-continued
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: waits-frozen
    namespace: fleet
    resourceVersion: "2570"
    uid: 32f46a00-68b9-40fd-b237-e18a9c7f1cb0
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
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: EIgTRNVC
        has: v1.33.4
        since: "2027-01-01T00:18:08Z"
        wants: v1.33.4 with image=image-july
    number: 1
    observedGeneration: 1
    rollout: waits-frozen-2e55d
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: waits-frozen-2e55d
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: waits-halted
    namespace: fleet
    resourceVersion: "2744"
    uid: ae7428d0-c0d2-47a7-8a09-7de8c29e7433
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
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:12Z"
      message: 'Rollout waits-halted-d1d83 is planned: 1 cluster in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waits-halted-d1d83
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
    annotations:
      fleet.windlass.dev/accept-unverified: v1.33.9
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: waits-moved
    namespace: fleet
    resourceVersion: "2823"
    uid: 8e4f4498-ea55-43f0-a6d0-4183b58c7aef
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
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: vIwBqyos
        has: v1.33.4
        missed: 1
        since: "2027-01-01T00:18:08Z"
        wants: v1.33.10
    number: 1
    observedGeneration: 1
    rollout: waits-moved-4528b
    selected: 1
    steps:
    - behind:
        count: 0
      message: v1.33.10 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.10
      notBefore: "2027-01-04T00:18:16Z"
      phase: Paused
      reason: VersionTooNew
      rollout: waits-moved-4528b
      version: v1.33.9
    target: follow=waits-moved
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: waits-paused
    namespace: fleet
    resourceVersion: "2267"
    uid: 79a79eab-cab6-4213-b878-e7e779124eeb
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
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: EIgTRNVC
        has: v1.33.4
        since: "2027-01-01T00:18:08Z"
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
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: waits-unverified
    namespace: fleet
    resourceVersion: "2258"
    uid: 61112f17-fbe5-41c2-b789-a0ffd519c2b5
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
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: EIgTRNVC
        has: v1.33.4
        since: "2027-01-01T00:18:08Z"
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
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: waits-without-value
    namespace: fleet
    resourceVersion: "2259"
    uid: c338cae3-d295-4aee-b8b4-9423346587c4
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
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: EIgTRNVC
        has: v1.33.4
        since: "2027-01-01T00:18:08Z"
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
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: waits-young
    namespace: fleet
    resourceVersion: "2253"
    uid: 39a45bed-6d23-47ae-b85a-4511f7ca6f24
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
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: EIgTRNVC
        has: v1.33.4
        since: "2027-01-01T00:18:08Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    selected: 1
    steps:
    - message: v1.33.4 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-04T00:18:08Z"
      reason: VersionTooNew
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: waves
    namespace: fleet
    resourceVersion: "2286"
    uid: 11a9312c-1a1b-46cc-af8b-78033fb99339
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
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 'Rollout waves-039c9 is planned: 5 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waves-039c9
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
    creationTimestamp: "2027-01-01T00:18:08Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: canceled
    name: canceled-0cc74
    namespace: fleet
    resourceVersion: "2638"
    uid: b220f070-50f9-44a3-940a-4d5de749a862
  spec:
    number: 1
    policy:
      name: canceled
      uid: d7da840a-44fb-46bb-b437-a55629b7e965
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
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: c22000abb7a31e9db87e17f2ba35b487ebde199db9a184c481d94a2621ed8a61
    eta: "2027-01-01T02:18:18Z"
    nextCheckTime: "2027-01-01T00:28:11Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:18:09Z"
      hash: 58797f840b49ca839acebe641c6af54380b414576b0d485fe0c33f708142ce65
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:18:11Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:18:13Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:08Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: committed
    name: committed-79297
    namespace: fleet
    resourceVersion: "2644"
    uid: 7c8cfe34-1067-46ff-9257-6060ad00544d
  spec:
    number: 1
    policy:
      name: committed
      uid: b72ad2fc-a4f1-4135-9fc3-2f7a9d0386a1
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
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 107f33934bf77d403527ea348019fa983aaa74b0d4e24dd15aa2b65f98ace270
    eta: "2027-01-01T02:33:19Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:18:11Z"
      hash: a797448127b77726d1571a67562125afde47e367b41151e5ea18ac33b7576d4d
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:18:12Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:18:13Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: ended
    name: ended-24ef9
    namespace: fleet
    resourceVersion: "2879"
    uid: dee35d49-3ef2-492e-a7de-7504f3925d67
  spec:
    number: 1
    policy:
      name: ended
      uid: b2d12cff-b3c6-4b5f-9523-0eed4a7a512a
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    artifacts:
    - cluster: k8sd/shop/ended
      evidence: Passed
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:26Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:26Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Stalled
    digest: 74eb88ac1f45660fd01b5c1cf8912ca8e708c269f3759d883c45791c5f7f9f0a
    done: 1
    endedAt: "2027-01-01T00:18:26Z"
    observedGeneration: 1
    phase: Succeeded
    plan:
      committedAt: "2027-01-01T00:18:08Z"
      hash: 46bc0607c73af2e756cc63952b6c3351ddf781195c77a37ad12e67df1e17a1f4
      patch: 1
      total: 1
    progress: 1/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:18:08Z"
    total: 1
    waves:
    - closedAt: "2027-01-01T00:18:26Z"
      completedAt: "2027-01-01T00:18:26Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-01T00:18:11Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:08Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: imaged
    name: imaged-1226e
    namespace: fleet
    resourceVersion: "2724"
    uid: bc46a4ac-b35a-46b1-9ac7-54e886775620
  spec:
    number: 1
    policy:
      name: imaged
      uid: 31463508-75fc-4676-821e-2626195b5611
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
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 7c04f40a7ff45c3fab0f6f1a3f360f055d3e6dda49582a4e4f7b1ae62bd49fed
    eta: "2027-01-01T02:18:19Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:18:11Z"
      hash: f973528ea654e2eb4e8f64c812af1c69934d02f9ff941e08f7140a24ecf2a133
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:18:12Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:18:14Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:08Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
    name: rejected-9e43e
    namespace: fleet
    resourceVersion: "2653"
    uid: 01b21736-00e0-47b4-8ca3-b3c56a6bdc2a
  spec:
    number: 1
    policy:
      name: rejected
      uid: 2e392185-be4f-45e2-b819-b9535f30dcff
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    artifacts:
    - evidence: Untested
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:12Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:12Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "True"
      type: Stalled
    digest: d047dd046b438135ec9622b863664709d10c2dfba7dc1301cbdab715d030aead
    eta: "2027-01-01T02:18:19Z"
    observedGeneration: 1
    phase: AwaitingApproval
    plan:
      committedAt: "2027-01-01T00:18:10Z"
      hash: d11ad3eff90fa7e0f81682111e17d5060397c127a8963eace093f9eb255e4261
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
      since: "2027-01-01T00:18:14Z"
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
        since: "2027-01-01T00:18:14Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:08Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: replaced
    name: replaced-bd673
    namespace: fleet
    resourceVersion: "2599"
    uid: 2d4d96d6-59f0-48f6-aecc-d8a696a4e857
  spec:
    number: 1
    policy:
      name: replaced
      uid: 9c8a6d71-8370-4cd6-85f9-cf91969a5abd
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
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 6c1088551849fbc0acd496a31120ac6fbafbf401ce13a9f368f594f310bf57c0
    nextCheckTime: "2027-01-01T00:28:12Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:18:10Z"
      hash: db0ba0ed382c22f3eb51c1fce11d270f1d5fa8abe90ba021761bcc805445b0cd
      minor: 2
      total: 2
    progress: 0/2
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":1000000000},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:18:12Z"
    total: 2
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:18:13Z"
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: wave canaries is not complete
        reason: WaitingForWave
        since: "2027-01-01T00:18:12Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:09Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-blocked
    name: waits-blocked-2c056
    namespace: fleet
    resourceVersion: "2708"
    uid: daef6c22-46f6-4028-9774-75b826bbf4fc
  spec:
    number: 1
    policy:
      name: waits-blocked
      uid: ccab417c-b291-497c-82e7-6a31cf69c00a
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
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:14Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:12Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "True"
      type: Stalled
    digest: eab802c53da319755e3f7874f9bb40fb1023aa8b6c46739bbc4d49b6347c7b34
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-01T00:18:11Z"
      hash: c58d36488dae07508bb866478e559e7bb0464164b407d5f7a4c5f0ef47797f39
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
      since: "2027-01-01T00:18:14Z"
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
    creationTimestamp: "2027-01-01T00:18:09Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-cancelled
    name: waits-cancelled-f8056
    namespace: fleet
    resourceVersion: "2698"
    uid: cc443083-997e-467c-9012-165b36c48e92
  spec:
    number: 1
    policy:
      name: waits-cancelled
      uid: e85b83d4-25eb-4973-b2d1-8228543c94bb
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
    - at: "2027-01-01T00:18:14Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-cancelled
      reason: wrong image
      reference: CHG0042
      specHash: 1322205ea2813e8c
      uid: ce99c5b5-d996-4d5d-b7b0-8ca820bad8de
      verb: Cancel
    artifacts:
    - cancelled: true
      evidence: Untested
      name: v1.33.7 with image=image-july
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:14Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:14Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Stalled
    digest: a10f26c65139e5fcf5aa09bd63b33c0fad9cb22fbc240ce5b7e32e2d2b577035
    endedAt: "2027-01-01T00:18:14Z"
    observedGeneration: 1
    phase: Cancelled
    plan:
      committedAt: "2027-01-01T00:18:11Z"
      hash: c58d36488dae07508bb866478e559e7bb0464164b407d5f7a4c5f0ef47797f39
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
    creationTimestamp: "2027-01-01T00:18:09Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-continued
    name: waits-continued-396c5
    namespace: fleet
    resourceVersion: "2831"
    uid: 6a253778-a900-495c-b4c9-b43f326b9091
  spec:
    number: 1
    policy:
      name: waits-continued
      uid: 790235af-1b47-47e3-a34b-7268d189e079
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
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-continued is partially upgraded: until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:16Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-continued is partially upgraded: until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-continued is partially upgraded: until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Stalled
    digest: 8e9c7205d5bd599ae0d237460b05552be67b8a7a47fdda818fa3b5f62668fbdb
    eta: "2027-01-01T02:18:20Z"
    observedGeneration: 1
    phase: Paused
    plan:
      committedAt: "2027-01-01T00:18:12Z"
      hash: 16035b37643f30a0328521b0b436ee25bac7aa9115a90834976a98b6e7226a4a
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:18:13Z"
    total: 1
    until: event
    waiting:
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-continued is partially upgraded: until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes'
      reason: ChannelMoved
      since: "2027-01-01T00:18:16Z"
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:18:14Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:09Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-frozen
    name: waits-frozen-2e55d
    namespace: fleet
    resourceVersion: "2561"
    uid: 3af240e4-c1bb-42c9-bec8-66382a8d8ae8
  spec:
    number: 1
    policy:
      name: waits-frozen
      uid: 32f46a00-68b9-40fd-b237-e18a9c7f1cb0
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
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:12Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Stalled
    digest: 87accc54ea142f57bafcf0ae06f59b01c80ffb91aff6c0f3033c998ba93695c1
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:18:11Z"
      hash: 636b48c660a215e9fafd315314e5b421062e2d480d133ef8735720f682ff9bba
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
      since: "2027-01-01T00:18:12Z"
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
        since: "2027-01-01T00:18:12Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:09Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-halted
    name: waits-halted-d1d83
    namespace: fleet
    resourceVersion: "2802"
    uid: 36b91a57-0ae0-44a5-8394-b3580470e77f
  spec:
    number: 1
    policy:
      name: waits-halted
      uid: ae7428d0-c0d2-47a7-8a09-7de8c29e7433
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
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:15Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:15Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: 41596b02ea6e041ccf103f216dbc45599f79d9c043f144e93b93d63a15da4994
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
      committedAt: "2027-01-01T00:18:11Z"
      hash: 4af83c773e570dbec073f3e4e647410d76d2ad0d1d97539cf190b3ab9fca3c87
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:18:12Z"
    total: 1
    until: act
    waiting:
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      reason: CanaryFailed
      since: "2027-01-01T00:18:15Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      startedAt: "2027-01-01T00:18:14Z"
    - completedAt: "2027-01-01T00:18:12Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-01T00:18:12Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:09Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-moved
    name: waits-moved-4528b
    namespace: fleet
    resourceVersion: "2830"
    uid: ce739718-f5ca-46cd-9678-7abc58448c8e
  spec:
    number: 1
    policy:
      name: waits-moved
      uid: 8e4f4498-ea55-43f0-a6d0-4183b58c7aef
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
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:16Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Stalled
    digest: bf39671a61fa08fc263ea066907ec584576cc506a45c1a0f2dd95c4ff2d365bd
    eta: "2027-01-01T02:18:20Z"
    observedGeneration: 1
    phase: Paused
    plan:
      committedAt: "2027-01-01T00:18:12Z"
      hash: 5f6aa91e7e9331e0e39c03d3cb6bdca75e4959f95d86a97faac5137f176e4967
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:18:13Z"
    total: 1
    until: event
    waiting:
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      reason: ChannelMoved
      since: "2027-01-01T00:18:16Z"
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:18:14Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:08Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
    name: waves-039c9
    namespace: fleet
    resourceVersion: "2530"
    uid: 70f74f48-9ce5-42ad-b314-4ba13d29a024
  spec:
    number: 1
    policy:
      name: waves
      uid: 11a9312c-1a1b-46cc-af8b-78033fb99339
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
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: e95bde53ee6bc411162ee74bb0304e98b4d328d044b504582650b831c0e72705
    eta: "2027-01-01T04:18:28Z"
    nextCheckTime: "2027-01-01T00:28:09Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:18:09Z"
      hash: fcb67105c381acb6887023fb031fafeaef2a2566602f03d10ca7fca41433a807
      patch: 5
      total: 5
    progress: 0/5
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"first","maxConcurrency":4},{"name":"rest","maxConcurrency":1,"approvals":1}],"calendars":[{"name":"always","hash":"69b8ebb30443ad6d34f213011b1c34a1335538fbd06bb6f28138e1dc4e7edc83"}],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2027-01-01T00:18:09Z"
    total: 5
    wave: first
    waves:
    - active: 4
      maxConcurrency: 4
      name: first
      phase: Progressing
      planned: 4
      startedAt: "2027-01-01T00:18:12Z"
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
        since: "2027-01-01T00:18:09Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: canceled
      fleet.windlass.dev/rollout: canceled-0cc74
      fleet.windlass.dev/wave: rest
    name: canceled-0cc74-eda4bf0477
    namespace: fleet
    resourceVersion: "2446"
    uid: 09015029-81fd-4611-876c-ceae13df7af8
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: canceled
      namespace: shop
      uid: 5faf2e82-5a29-4816-9bc5-2d400acfe7f6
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
      endAt: "2027-01-01T02:18:18Z"
      startAt: "2027-01-01T00:18:08Z"
    rollout:
      name: canceled-0cc74
      uid: b220f070-50f9-44a3-940a-4d5de749a862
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
      name: k8sd-canceled-eda4bf0477
      uid: 1ea005ea-6c08-4974-bd9d-029ed75459e2
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: requesting the upgrade of CK8sControlPlane/canceled-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:11Z"
      message: requesting the upgrade of CK8sControlPlane/canceled-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: requesting the upgrade of CK8sControlPlane/canceled-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Stalled
    currentMachine: canceled-cp-0
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: canceled-cp-0
      owner: canceled-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: canceled-cp-1
      owner: canceled-cp
      state: Idle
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
    maxAttempts: 3
    message: requesting the upgrade of CK8sControlPlane/canceled-cp to channel=1.33-classic/stable
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-01T00:18:11Z"
      kind: CK8sControlPlane
      name: canceled-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:18:11Z"
        state: Sent
    - kind: MachineDeployment
      name: canceled-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:18:11Z"
    since: "2027-01-01T00:18:11Z"
    startedAt: "2027-01-01T00:18:11Z"
    summary:
      cluster: k8sd/shop/canceled
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:09Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: committed
      fleet.windlass.dev/rollout: committed-79297
      fleet.windlass.dev/wave: rest
    name: committed-79297-46e743dd62
    namespace: fleet
    resourceVersion: "2723"
    uid: 40eb2878-2b6c-40e5-97dc-12f5c12997b1
  spec:
    artifact: v1.34.3
    canary: false
    cluster:
      name: committed
      namespace: shop
      uid: 3d31cee8-21c1-407f-82f3-74b3713b32f0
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
      endAt: "2027-01-01T02:33:19Z"
      startAt: "2027-01-01T00:18:09Z"
    repository:
      name: clusters
      syncTimeout: 15m0s
    rollout:
      name: committed-79297
      uid: 7c8cfe34-1067-46ff-9257-6060ad00544d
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
      name: provider-committed-46e743dd62
      uid: 3287ec45-7f8a-45b7-8442-1cc45f2fe26d
  status:
    claimed: true
    commit:
      base: c1795c44d70e98514544507da759ab6bca372bf2
      hash: 07c48cadd54601d427b1a4a9dbd0d12181127cee
      since: "2027-01-01T00:18:14Z"
      templates:
        CK8sControlPlane/committed-cp: committed-cp
        MachineDeployment/committed-a: committed-a,committed-a
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: waiting for the GitOps tool to apply commit 07c48cadd546 of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:12Z"
      message: waiting for the GitOps tool to apply commit 07c48cadd546 of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: waiting for the GitOps tool to apply commit 07c48cadd546 of ClusterRepository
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
    message: waiting for the GitOps tool to apply commit 07c48cadd546 of ClusterRepository
      clusters
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-01T00:18:13Z"
      kind: CK8sControlPlane
      name: committed-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:18:15Z"
        state: Accepted
    - hold:
        since: "2027-01-01T00:18:13Z"
        state: Applied
      kind: MachineDeployment
      name: committed-a
      phase: Pending
      role: Workers
      total: 1
      write:
        since: "2027-01-01T00:18:15Z"
        state: Accepted
    phase: Progressing
    reason: WaitingForSync
    runSeconds: 3
    since: "2027-01-01T00:18:15Z"
    startedAt: "2027-01-01T00:18:12Z"
    summary:
      cluster: provider/shop/committed
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: "2027-01-01T00:33:14Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-24ef9
      fleet.windlass.dev/wave: rest
    name: ended-24ef9-d58aed0f84
    namespace: fleet
    resourceVersion: "2872"
    uid: f7d3974a-ffc6-43ce-a000-5dbf0b11186c
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: ended
      namespace: shop
      uid: cec6f89d-af06-4ba5-971d-27220bbdfda0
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
      endAt: "2027-01-01T02:18:18Z"
      startAt: "2027-01-01T00:18:08Z"
    rollout:
      name: ended-24ef9
      uid: dee35d49-3ef2-492e-a7de-7504f3925d67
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
      name: k8sd-ended-d58aed0f84
      uid: c7c0d83c-1215-42d1-bd8f-c42c4945674c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:26Z"
      message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade
        was not checked (no workload access)'
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:26Z"
      message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade
        was not checked (no workload access)'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade
        was not checked (no workload access)'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2027-01-01T00:18:09Z"
    endedAt: "2027-01-01T00:18:26Z"
    lastProgressAt: "2027-01-01T00:18:16Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:18:16Z"
      kubelet: v1.33.9
      name: ended-a-0
      owner: ended-a
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:18:15Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:18:14Z"
      kubelet: v1.33.9
      name: ended-cp-2
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:18:13Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:18:12Z"
      kubelet: v1.33.9
      name: ended-cp-1
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:18:11Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:18:10Z"
      kubelet: v1.33.9
      name: ended-cp-0
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:18:09Z"
      state: Idle
    maxAttempts: 3
    message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade was
      not checked (no workload access)'
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-01T00:18:09Z"
      kind: CK8sControlPlane
      name: ended-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:18:09Z"
        state: Applied
    - done: 1
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-01T00:18:14Z"
      kind: MachineDeployment
      name: ended-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-01T00:18:15Z"
        state: Applied
    phase: Succeeded
    provenSince: "2027-01-01T00:18:16Z"
    reason: Proven
    runSeconds: 10
    settled: true
    since: "2027-01-01T00:18:26Z"
    startedAt: "2027-01-01T00:18:09Z"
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
    creationTimestamp: "2027-01-01T00:18:09Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: imaged
      fleet.windlass.dev/rollout: imaged-1226e
      fleet.windlass.dev/wave: rest
    name: imaged-1226e-27fc65ea28
    namespace: fleet
    resourceVersion: "2762"
    uid: 63f00226-d3d1-4035-8aab-fae1608a352c
  spec:
    artifact: v1.33.4 with image=image-july
    canary: false
    cluster:
      name: imaged
      namespace: shop
      uid: 23c3e5a7-0648-47d9-904d-66b2ce5fb27d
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
      endAt: "2027-01-01T02:18:19Z"
      startAt: "2027-01-01T00:18:09Z"
    rollout:
      name: imaged-1226e
      uid: bc46a4ac-b35a-46b1-9ac7-54e886775620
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
    variables:
    - from: image-june
      name: image
      to: image-july
    wave: rest
    workloadCluster:
      name: provider-imaged-27fc65ea28
      uid: a859d54c-84d0-4ce7-ba7d-b07966dc7aa9
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:12Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:09Z"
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
    - grantedAt: "2027-01-01T00:18:14Z"
      kind: CK8sControlPlane
      name: imaged-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:18:14Z"
        state: Applied
      written: true
    - hold:
        since: "2027-01-01T00:18:14Z"
        state: Applied
      kind: MachineDeployment
      name: imaged-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2027-01-01T00:18:14Z"
        state: Applied
      written: true
    phase: Progressing
    reason: ReplacementBlocked
    runningSince: "2027-01-01T00:18:13Z"
    since: "2027-01-01T00:18:14Z"
    startedAt: "2027-01-01T00:18:12Z"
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
    creationTimestamp: "2027-01-01T00:18:09Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
      fleet.windlass.dev/rollout: rejected-9e43e
      fleet.windlass.dev/wave: rest
    name: rejected-9e43e-2bb1a6e496
    namespace: fleet
    resourceVersion: "2288"
    uid: 6e690669-907a-4956-aa74-18efad8d24e0
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: rejected
      namespace: shop
      uid: 930795a2-7a02-4462-b5c9-dec84d045919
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
      endAt: "2027-01-01T02:18:19Z"
      startAt: "2027-01-01T00:18:09Z"
    rollout:
      name: rejected-9e43e
      uid: 01b21736-00e0-47b4-8ca3-b3c56a6bdc2a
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
      name: beside-rejected-2bb1a6e496
      uid: 18288231-378b-442d-a1e7-1f35896a0dbd
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:09Z"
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
    since: "2027-01-01T00:18:09Z"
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
    creationTimestamp: "2027-01-01T00:18:09Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-bd673
      fleet.windlass.dev/wave: canaries
    name: replaced-bd673-3771b95cf7
    namespace: fleet
    resourceVersion: "2537"
    uid: 41dcced0-519a-482e-8428-2ae5c0321518
  spec:
    artifact: v1.34.3
    canary: true
    cluster:
      name: replaced
      namespace: shop
      uid: f1b2a119-7296-4ac2-9492-6d32e4594f5e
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
      endAt: "2027-01-01T02:18:19Z"
      startAt: "2027-01-01T00:18:09Z"
    rollout:
      name: replaced-bd673
      uid: 2d4d96d6-59f0-48f6-aecc-d8a696a4e857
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
      name: provider-replaced-3771b95cf7
      uid: 460a3a88-a625-4002-aee4-fc1354216ea9
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: requesting the upgrade of CK8sControlPlane/replaced-cp to v1.34.3
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:12Z"
      message: requesting the upgrade of CK8sControlPlane/replaced-cp to v1.34.3
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: requesting the upgrade of CK8sControlPlane/replaced-cp to v1.34.3
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/replaced-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: replaced-cp-0
      owner: replaced-cp
      state: Idle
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
    maxAttempts: 3
    message: requesting the upgrade of CK8sControlPlane/replaced-cp to v1.34.3
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-01T00:18:12Z"
      kind: CK8sControlPlane
      name: replaced-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:18:12Z"
        state: Sent
    - kind: MachineDeployment
      name: replaced-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:18:12Z"
    since: "2027-01-01T00:18:12Z"
    startedAt: "2027-01-01T00:18:12Z"
    summary:
      cluster: provider/shop/replaced
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:09Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-bd673
      fleet.windlass.dev/wave: rest
    name: replaced-bd673-e3ae9eb41a
    namespace: fleet
    resourceVersion: "2310"
    uid: 789c96ae-5af4-4e6e-b49c-49b93ccb6727
  spec:
    artifact: v1.34.3
    canary: false
    cluster:
      name: queued
      namespace: shop
      uid: c23f382a-099c-4149-8006-f3c5d791a8a8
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
      name: replaced-bd673
      uid: 2d4d96d6-59f0-48f6-aecc-d8a696a4e857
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
      name: provider-queued-e3ae9eb41a
      uid: 2b993982-0570-4e14-a4f6-c02fad6cb4bb
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:09Z"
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
    since: "2027-01-01T00:18:09Z"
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
    creationTimestamp: "2027-01-01T00:18:09Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-blocked
      fleet.windlass.dev/rollout: waits-blocked-2c056
      fleet.windlass.dev/wave: rest
    name: waits-blocked-2c056-49b52a6aae
    namespace: fleet
    resourceVersion: "2707"
    uid: 51e78af2-bdc0-4a6c-b627-5f4c886b77db
  spec:
    artifact: v1.33.7 with image=image-july
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 507ba400-6ee0-4b1a-a8dd-15e81ffb17e9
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
      name: waits-blocked-2c056
      uid: daef6c22-46f6-4028-9774-75b826bbf4fc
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
    variables:
    - from: image-june
      name: image
      to: image-july
    wave: rest
    workloadCluster:
      name: provider-idle-49b52a6aae
      uid: 3f13690f-8345-4382-926b-f5edfb9238e7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:10Z"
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
    since: "2027-01-01T00:18:14Z"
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
    creationTimestamp: "2027-01-01T00:18:09Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-f8056
      fleet.windlass.dev/wave: rest
    name: waits-cancelled-f8056-49b52a6aae
    namespace: fleet
    resourceVersion: "2689"
    uid: afbe8e37-9162-4d2a-bc13-49b347c30d56
  spec:
    artifact: v1.33.7 with image=image-july
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 507ba400-6ee0-4b1a-a8dd-15e81ffb17e9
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
      name: waits-cancelled-f8056
      uid: cc443083-997e-467c-9012-165b36c48e92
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
    variables:
    - from: image-june
      name: image
      to: image-july
    wave: rest
    workloadCluster:
      name: provider-idle-49b52a6aae
      uid: 3f13690f-8345-4382-926b-f5edfb9238e7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:10Z"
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
    since: "2027-01-01T00:18:14Z"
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
    creationTimestamp: "2027-01-01T00:18:10Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-continued
      fleet.windlass.dev/rollout: waits-continued-396c5
      fleet.windlass.dev/wave: rest
    name: waits-continued-396c5-58e55088bb
    namespace: fleet
    resourceVersion: "2829"
    uid: 80532541-c384-4d99-ad3f-5eca8842d770
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: waits-continued
      namespace: shop
      uid: 1f4b9a65-2ac2-4e35-8e10-086f22105788
    from:
    - v1.33.4
    hold:
      message: the rollout is Paused, so no further machine starts
      reason: ChannelMoved
    intent: Hold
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
      endAt: "2027-01-01T02:18:20Z"
      startAt: "2027-01-01T00:18:10Z"
    rollout:
      name: waits-continued-396c5
      uid: 6a253778-a900-495c-b4c9-b43f326b9091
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
      name: k8sd-waits-continued-58e55088bb
      uid: 8ce71c0d-d77f-4ff0-96fe-0c20643d06cf
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: the rollout is Paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 3
      reason: ChannelMoved
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:13Z"
      message: the rollout is Paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 3
      reason: ChannelMoved
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: the rollout is Paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 3
      reason: ChannelMoved
      status: "False"
      type: Stalled
    currentMachine: waits-continued-cp-1
    lastProgressAt: "2027-01-01T00:18:15Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: waits-continued-cp-1
      owner: waits-continued-cp
      startedAt: "2027-01-01T00:18:16Z"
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
      endedAt: "2027-01-01T00:18:15Z"
      kubelet: v1.33.9
      name: waits-continued-cp-0
      owner: waits-continued-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:18:15Z"
      state: Idle
    maxAttempts: 3
    message: the rollout is Paused, so no further machine starts; until all nodes
      are upgraded, k8sd refuses control plane joins and applies no network, DNS or
      ingress changes
    observedGeneration: 3
    owners:
    - done: 1
      grantedAt: "2027-01-01T00:18:13Z"
      kind: CK8sControlPlane
      name: waits-continued-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:18:14Z"
        state: Applied
    - kind: MachineDeployment
      name: waits-continued-a
      phase: Pending
      role: Workers
      total: 1
    phase: Holding
    reason: ChannelMoved
    runSeconds: 2
    since: "2027-01-01T00:18:17Z"
    startedAt: "2027-01-01T00:18:13Z"
    stopped: true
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
    creationTimestamp: "2027-01-01T00:18:10Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waits-frozen
      fleet.windlass.dev/rollout: waits-frozen-2e55d
      fleet.windlass.dev/wave: rest
    name: waits-frozen-2e55d-49b52a6aae
    namespace: fleet
    resourceVersion: "2563"
    uid: 97d7ca0d-9cb1-4877-9159-23f7684ec5cb
  spec:
    artifact: v1.33.4 with image=image-july
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 507ba400-6ee0-4b1a-a8dd-15e81ffb17e9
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
      name: waits-frozen-2e55d
      uid: 3af240e4-c1bb-42c9-bec8-66382a8d8ae8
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
    variables:
    - from: image-june
      name: image
      to: image-july
    wave: rest
    workloadCluster:
      name: provider-idle-49b52a6aae
      uid: 3f13690f-8345-4382-926b-f5edfb9238e7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:10Z"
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
    since: "2027-01-01T00:18:12Z"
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
    creationTimestamp: "2027-01-01T00:18:10Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-halted
      fleet.windlass.dev/rollout: waits-halted-d1d83
      fleet.windlass.dev/wave: canaries
    name: waits-halted-d1d83-2bbcd8810a
    namespace: fleet
    resourceVersion: "2799"
    uid: 4d63e4d7-e4df-4676-9f80-c187ae370b7d
  spec:
    artifact: v1.34.3
    canary: true
    cluster:
      name: waits-halted
      namespace: shop
      uid: ddb54e5f-a27d-4541-a80d-52c1dfec3395
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Withdraw
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: waits-halted-cp
      role: ControlPlane
      target: clusterAPI=v1.34.3
      version: v1.34.3
    - kind: MachineDeployment
      name: waits-halted-a
      role: Workers
      target: clusterAPI=v1.34.3
      version: v1.34.3
    position: 1
    predicted:
      endAt: "2027-01-01T02:18:20Z"
      startAt: "2027-01-01T00:18:10Z"
    rollout:
      name: waits-halted-d1d83
      uid: 36b91a57-0ae0-44a5-8394-b3580470e77f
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
      name: provider-waits-halted-2bbcd8810a
      uid: 451e00b9-7358-48d5-99ea-bad09133bead
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:15Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:15Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "True"
      type: Stalled
    currentMachine: CK8sControlPlane/waits-halted-cp
    endedAt: "2027-01-01T00:18:15Z"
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
    - grantedAt: "2027-01-01T00:18:13Z"
      kind: CK8sControlPlane
      name: waits-halted-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:18:15Z"
        state: Reverted
      written: true
    - kind: MachineDeployment
      name: waits-halted-a
      phase: Pending
      role: Workers
      total: 1
    phase: Failed
    reason: ChangedByOther
    runSeconds: 2
    settled: true
    since: "2027-01-01T00:18:15Z"
    startedAt: "2027-01-01T00:18:13Z"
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
    creationTimestamp: "2027-01-01T00:18:10Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-moved
      fleet.windlass.dev/rollout: waits-moved-4528b
      fleet.windlass.dev/wave: rest
    name: waits-moved-4528b-b24624fb0c
    namespace: fleet
    resourceVersion: "2824"
    uid: 43d9583c-4d53-4d74-8373-8b6cee3ec850
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: waits-moved
      namespace: shop
      uid: f4f91779-e200-4cab-8b2c-a78508f2bd7b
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
      endAt: "2027-01-01T02:18:20Z"
      startAt: "2027-01-01T00:18:10Z"
    rollout:
      name: waits-moved-4528b
      uid: ce739718-f5ca-46cd-9678-7abc58448c8e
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
      name: k8sd-waits-moved-b24624fb0c
      uid: e52c0b0d-03ba-40ab-9f3c-8c716f890c96
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: the rollout is Paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 3
      reason: ChannelMoved
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:13Z"
      message: the rollout is Paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 3
      reason: ChannelMoved
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:10Z"
      message: the rollout is Paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 3
      reason: ChannelMoved
      status: "False"
      type: Stalled
    currentMachine: waits-moved-cp-1
    lastProgressAt: "2027-01-01T00:18:15Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: waits-moved-cp-1
      owner: waits-moved-cp
      startedAt: "2027-01-01T00:18:16Z"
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
      endedAt: "2027-01-01T00:18:15Z"
      kubelet: v1.33.9
      name: waits-moved-cp-0
      owner: waits-moved-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:18:15Z"
      state: Idle
    maxAttempts: 3
    message: the rollout is Paused, so no further machine starts; until all nodes
      are upgraded, k8sd refuses control plane joins and applies no network, DNS or
      ingress changes
    observedGeneration: 3
    owners:
    - done: 1
      grantedAt: "2027-01-01T00:18:13Z"
      kind: CK8sControlPlane
      name: waits-moved-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:18:14Z"
        state: Applied
    - kind: MachineDeployment
      name: waits-moved-a
      phase: Pending
      role: Workers
      total: 1
    phase: Holding
    reason: ChannelMoved
    runSeconds: 1
    since: "2027-01-01T00:18:16Z"
    startedAt: "2027-01-01T00:18:13Z"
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
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-039c9
      fleet.windlass.dev/wave: first
    name: waves-039c9-6bbe48e6d3
    namespace: fleet
    resourceVersion: "2887"
    uid: e153c843-540c-4a04-8bb9-8c6cda7198d6
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 66cae75b-2da2-4a4b-bdf6-09f603dffb92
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
      endAt: "2027-01-01T02:18:18Z"
      startAt: "2027-01-01T00:18:08Z"
    rollout:
      name: waves-039c9
      uid: 70f74f48-9ce5-42ad-b314-4ba13d29a024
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
      name: agent-first-6bbe48e6d3
      uid: 7d80fd9a-0ddf-4348-8fa8-6818f441a4ba
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-01T00:18:10Z"
    lastProgressAt: "2027-01-01T00:18:11Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-01T00:18:11Z"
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
      endedAt: "2027-01-01T00:18:11Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:18:10Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-01T00:18:09Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:18:10Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-01T00:18:11Z"
    since: "2027-01-01T00:18:10Z"
    startedAt: "2027-01-01T00:18:09Z"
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
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-039c9
      fleet.windlass.dev/wave: first
    name: waves-039c9-9e1dddb682
    namespace: fleet
    resourceVersion: "2345"
    uid: 98afd90c-b264-4c70-90fc-7f6f4da41b97
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 7f394a8d-8577-439f-9306-24a4abc69670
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
      endAt: "2027-01-01T02:18:18Z"
      startAt: "2027-01-01T00:18:08Z"
    rollout:
      name: waves-039c9
      uid: 70f74f48-9ce5-42ad-b314-4ba13d29a024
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
      name: beside-first-9e1dddb682
      uid: 14e9d538-57d6-42e2-b547-bc5652224e1a
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Stalled
    currentMachine: first-cp-0
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: first-cp-0
      owner: first-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      state: Idle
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
    maxAttempts: 3
    message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-01T00:18:09Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:18:09Z"
        state: Sent
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:18:09Z"
    since: "2027-01-01T00:18:09Z"
    startedAt: "2027-01-01T00:18:09Z"
    summary:
      cluster: beside/shop/first
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-039c9
      fleet.windlass.dev/wave: first
    name: waves-039c9-ad2fcaaece
    namespace: fleet
    resourceVersion: "2348"
    uid: 73f2ad1b-e839-44c8-92ee-a68af15ee371
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 71664c1d-9400-430d-8cee-8e5222355e25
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
      endAt: "2027-01-01T02:18:18Z"
      startAt: "2027-01-01T00:18:08Z"
    rollout:
      name: waves-039c9
      uid: 70f74f48-9ce5-42ad-b314-4ba13d29a024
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
      name: provider-first-ad2fcaaece
      uid: f5d602de-a6d0-4cf8-a1e0-9a6836c7f823
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Stalled
    currentMachine: first-cp-0
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: first-cp-0
      owner: first-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      state: Idle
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
    maxAttempts: 3
    message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-01T00:18:09Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:18:09Z"
        state: Sent
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:18:09Z"
    since: "2027-01-01T00:18:09Z"
    startedAt: "2027-01-01T00:18:09Z"
    summary:
      cluster: provider/shop/first
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-039c9
      fleet.windlass.dev/wave: first
    name: waves-039c9-b5ec64e5b6
    namespace: fleet
    resourceVersion: "2886"
    uid: fd150bb3-63ef-4ea0-96dc-7b30a0fbee01
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 02e935ef-bac7-4c61-a1d9-6f91a67f7fbd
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
      endAt: "2027-01-01T02:18:18Z"
      startAt: "2027-01-01T00:18:08Z"
    rollout:
      name: waves-039c9
      uid: 70f74f48-9ce5-42ad-b314-4ba13d29a024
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
      name: k8sd-first-b5ec64e5b6
      uid: d6e6d326-9ac6-4cce-9241-2aff83132318
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-01T00:18:10Z"
    lastProgressAt: "2027-01-01T00:18:12Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-01T00:18:12Z"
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
      endedAt: "2027-01-01T00:18:12Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:18:10Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-01T00:18:09Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:18:10Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-01T00:18:12Z"
    since: "2027-01-01T00:18:10Z"
    startedAt: "2027-01-01T00:18:09Z"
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
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-039c9
      fleet.windlass.dev/wave: rest
    name: waves-039c9-fd212f7178
    namespace: fleet
    resourceVersion: "2245"
    uid: 1160320d-719c-4023-9061-1594f4d061b9
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: approved
      namespace: shop
      uid: d2f52fb0-f27d-415e-82a7-09bf7a81d6c8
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
      endAt: "2027-01-01T04:18:28Z"
      startAt: "2027-01-01T02:18:18Z"
    rollout:
      name: waves-039c9
      uid: 70f74f48-9ce5-42ad-b314-4ba13d29a024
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
      name: provider-approved-fd212f7178
      uid: eb133c14-0cf9-45fd-ab4f-c19d3d5d52ee
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:18:08Z"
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
    since: "2027-01-01T00:18:08Z"
    summary:
      cluster: provider/shop/approved
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T00:18:13Z"
    generation: 1
    name: rejected-rest-approver
    namespace: fleet
    resourceVersion: "2596"
    uid: 4226ec9b-1f98-4f1f-8d98-340e084a3b96
  spec:
    by: approver
    decision: Approved
    planDigest: d047dd046b438135ec9622b863664709d10c2dfba7dc1301cbdab715d030aead
    reason: reviewed
    reference: CHG0042
    rollout: rejected-9e43e
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:13Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T00:18:12Z"
    generation: 1
    name: rejected-rest-objector
    namespace: fleet
    resourceVersion: "2581"
    uid: fa5bad6e-2ace-481a-b84d-7e73b4ded343
  spec:
    by: objector
    decision: Rejected
    planDigest: d047dd046b438135ec9622b863664709d10c2dfba7dc1301cbdab715d030aead
    reason: reviewed
    reference: CHG0042
    rollout: rejected-9e43e
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:13Z"
      message: no cluster of wave rest starts while this rejection exists
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T00:18:09Z"
    generation: 1
    name: waves-rest-approver
    namespace: fleet
    resourceVersion: "2350"
    uid: 93d26687-d648-4ec4-92fe-01015e4fe1a8
  spec:
    by: approver
    decision: Approved
    planDigest: e95bde53ee6bc411162ee74bb0304e98b4d328d044b504582650b831c0e72705
    reason: reviewed
    reference: CHG0042
    rollout: waves-039c9
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:09Z"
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
    creationTimestamp: "2027-01-01T00:18:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-24ef9
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-24ef9-1
    namespace: fleet
    resourceVersion: "2874"
    uid: 17eff2fc-4fc2-4719-b3cc-96bc36a79195
  spec:
    createdAt: "2027-01-01T00:18:08Z"
    digest: 74eb88ac1f45660fd01b5c1cf8912ca8e708c269f3759d883c45791c5f7f9f0a
    done: 1
    endedAt: "2027-01-01T00:18:26Z"
    message: 1 of 1 clusters succeeded
    part: 1
    parts: 2
    phase: Succeeded
    plan:
      committedAt: "2027-01-01T00:18:08Z"
      hash: 46bc0607c73af2e756cc63952b6c3351ddf781195c77a37ad12e67df1e17a1f4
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
      name: ended-24ef9
      uid: dee35d49-3ef2-492e-a7de-7504f3925d67
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:18:08Z"
    target: channel=1.33-classic/stable
    version: v1.33.9
    waves:
    - closedAt: "2027-01-01T00:18:26Z"
      completedAt: "2027-01-01T00:18:26Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-01T00:18:11Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-24ef9
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-24ef9-2
    namespace: fleet
    resourceVersion: "2873"
    uid: 410dfeda-be4d-4330-8660-cef2b3ad009b
  spec:
    clusters:
    - attempts: 1
      endedAt: "2027-01-01T00:18:26Z"
      from:
      - v1.33.4
      message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade
        was not checked (no workload access)'
      name: k8sd/shop/ended
      reason: Proven
      result: Succeeded
      startedAt: "2027-01-01T00:18:09Z"
      to:
      - v1.33.9
      uid: cec6f89d-af06-4ba5-971d-27220bbdfda0
      wave: rest
      windows: 1
    part: 2
    parts: 2
    rollout:
      name: ended-24ef9
      uid: dee35d49-3ef2-492e-a7de-7504f3925d67
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:18:14Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-f8056
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-cancelled-f8056-1
    namespace: fleet
    resourceVersion: "2680"
    uid: 071c8844-ba7a-4139-ac17-408c8f553651
  spec:
    actions:
    - at: "2027-01-01T00:18:14Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-cancelled
      reason: wrong image
      reference: CHG0042
      specHash: 1322205ea2813e8c
      uid: ce99c5b5-d996-4d5d-b7b0-8ca820bad8de
      verb: Cancel
    createdAt: "2027-01-01T00:18:09Z"
    digest: a10f26c65139e5fcf5aa09bd63b33c0fad9cb22fbc240ce5b7e32e2d2b577035
    endedAt: "2027-01-01T00:18:14Z"
    freezes:
    - by: operator
      effect: NoNewMachines
      from: "2027-01-01T00:18:08Z"
      name: waits-frozen
      reason: the policies below wait; see test/released/waits.go
      reference: CHG0042
      scope: clusters provider/shop/idle
    message: 'cancelled by operator: wrong image'
    part: 1
    parts: 2
    phase: Cancelled
    plan:
      committedAt: "2027-01-01T00:18:11Z"
      hash: c58d36488dae07508bb866478e559e7bb0464164b407d5f7a4c5f0ef47797f39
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
      name: waits-cancelled-f8056
      uid: cc443083-997e-467c-9012-165b36c48e92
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
    creationTimestamp: "2027-01-01T00:18:14Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-f8056
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-cancelled-f8056-2
    namespace: fleet
    resourceVersion: "2678"
    uid: 10d2de3d-28b5-4b23-97a5-388396b8bc8e
  spec:
    clusters:
    - from:
      - v1.33.4
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      name: provider/shop/idle
      reason: Frozen
      result: Pending
      uid: 507ba400-6ee0-4b1a-a8dd-15e81ffb17e9
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: waits-cancelled-f8056
      uid: cc443083-997e-467c-9012-165b36c48e92
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: images
    namespace: fleet
    resourceVersion: "2208"
    uid: 0ab3595b-b378-4f6e-b730-61c6b1ef92ac
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-01T00:18:08Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:18:08Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 2
    name: waits-blocked
    namespace: fleet
    resourceVersion: "2701"
    uid: 041d2bda-1f38-46b3-afa8-26d8419d9ee7
  spec:
    versions:
    - blocked: true
      values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T00:18:08Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:18:08Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "2230"
    uid: 6b21f54b-217c-4694-9939-0fd6a3280477
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-01T00:18:08Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:18:08Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 2
    name: waits-continued
    namespace: fleet
    resourceVersion: "2819"
    uid: eecb06af-3512-4768-9f38-4e94d8270f2e
  spec:
    versions:
    - version: v1.33.9
    - version: v1.33.10
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T00:18:16Z"
      version: v1.33.10
    - firstSeen: "2027-01-01T00:18:08Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 2
    name: waits-moved
    namespace: fleet
    resourceVersion: "2814"
    uid: efc31a71-de19-4eb9-9dcb-fa0e73e0c24f
  spec:
    versions:
    - version: v1.33.9
    - version: v1.33.10
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T00:18:16Z"
      version: v1.33.10
    - firstSeen: "2027-01-01T00:18:08Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: waits-without-value
    namespace: fleet
    resourceVersion: "2215"
    uid: 31db1ce1-c809-4c65-bda3-b3f592f8afd8
  spec:
    versions:
    - version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-01T00:18:08Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterRepository
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: clusters
    namespace: fleet
    resourceVersion: "2320"
    uid: a3d54441-3a89-4378-a385-f0eadcdcd353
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
    - lastTransitionTime: "2027-01-01T00:18:09Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Freeze
  metadata:
    creationTimestamp: "2027-01-01T00:18:08Z"
    generation: 1
    name: waits-frozen
    namespace: fleet
    resourceVersion: "2211"
    uid: b556770a-2418-45ed-8348-eb763a5a47fd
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
    - lastTransitionTime: "2027-01-01T00:18:08Z"
      message: 'no machine starts until further notice: the policies below wait; see
        test/released/waits.go (operator)'
      observedGeneration: 1
      reason: InForce
      status: "True"
      type: Active
    - lastTransitionTime: "2027-01-01T00:18:08Z"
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
    creationTimestamp: "2027-01-01T00:18:14Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "2691"
    uid: ce99c5b5-d996-4d5d-b7b0-8ca820bad8de
  spec:
    by: operator
    reason: wrong image
    reference: CHG0042
    rollout: waits-cancelled-f8056
    verb: Cancel
  status:
    at: "2027-01-01T00:18:14Z"
    message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
    result: Done
members:
  agent:
    clusterID: 227d060e-4fbf-4221-afc7-dc644909ccf8
    locks:
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/9bbffea0-4eeb-4c64-99e3-cecbcc5688b8
        creationTimestamp: "2027-01-01T00:18:11Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 66cae75b-2da2-4a4b-bdf6-09f603dffb92
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-039c9","uid":"e153c843-540c-4a04-8bb9-8c6cda7198d6","cluster":"66cae75b-2da2-4a4b-bdf6-09f603dffb92","since":"2027-01-01T00:18:09Z"}'
          windlass.dev/start-before: "2027-01-01T01:18:09Z"
        name: first
        namespace: shop
        uid: 66cae75b-2da2-4a4b-bdf6-09f603dffb92
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/e153c843-540c-4a04-8bb9-8c6cda7198d6
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
        name: first-cp
        namespace: shop
        uid: f45fcb16-33a3-426e-b7e3-b7231cf138ef
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: b724ecee-1fab-43cd-8634-db8999846ec4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: e7e3e1f9-e788-4edc-a997-a6b60b056274
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: 2637caa6-92d1-4928-bba5-c1e42969d1b7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:18:11.570938003Z"}'
          windlass.dev/holder: eu/e153c843-540c-4a04-8bb9-8c6cda7198d6
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 9bbffea0-4eeb-4c64-99e3-cecbcc5688b8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: dfc0b5b1-cd70-4ed6-94b7-376b72f1e1f5
  beside:
    clusterID: aa630dd4-b7ab-4e44-91dc-3236cb8dcb5d
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-039c9","uid":"98afd90c-b264-4c70-90fc-7f6f4da41b97","cluster":"7f394a8d-8577-439f-9306-24a4abc69670","since":"2027-01-01T00:18:09Z"}'
          windlass.dev/start-before: "2027-01-01T01:18:09Z"
        name: first
        namespace: shop
        uid: 7f394a8d-8577-439f-9306-24a4abc69670
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: rejected
        namespace: shop
        uid: 930795a2-7a02-4462-b5c9-dec84d045919
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/98afd90c-b264-4c70-90fc-7f6f4da41b97
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 10932ea4-95ae-4397-86f4-9cdb4bff4134
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: rejected-cp
        namespace: shop
        uid: cb6348c2-1cbf-4d37-9bd7-43e1b2a03d01
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/holder: eu/98afd90c-b264-4c70-90fc-7f6f4da41b97
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-a
        namespace: shop
        uid: 1a67d28c-299b-45dd-b2f8-6c1c6e38b1eb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: rejected-a
        namespace: shop
        uid: 174279e4-7775-4cc2-97dc-99c8f8452f18
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:18:15.374556673Z"}'
          windlass.dev/holder: eu/98afd90c-b264-4c70-90fc-7f6f4da41b97
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-a-0
        namespace: shop
        uid: 4ddcd064-ba7f-40bf-b273-34b698de2959
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: cda18b60-d2b2-4046-9291-e638651094b8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-1
        namespace: shop
        uid: f5f359c2-ffeb-4d8f-8f8e-da3d06dbfac9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-2
        namespace: shop
        uid: 25aefb33-cbdb-4a48-8fd2-31dccb61a45b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-a-0
        namespace: shop
        uid: 7abda247-9a3f-4915-8a6b-9657a798a0bb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-0
        namespace: shop
        uid: bde0d218-ed17-4498-889d-66e7264176bf
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-1
        namespace: shop
        uid: 72a22e6d-799d-4892-b1ff-725701980dbc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-2
        namespace: shop
        uid: 37d24ff5-79fe-4a65-948d-b34751ca698d
  k8sd:
    clusterID: 39942f49-0949-4746-83b7-63ec77fb5a0c
    locks:
    - data:
        lock-information: '{"machineName":"canceled-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: canceled-cp-1/366146f1-a44c-4752-9f42-bad6798f4ef1
        creationTimestamp: "2027-01-01T00:18:14Z"
        labels:
          cluster.x-k8s.io/cluster-name: canceled
        name: canceled-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: canceled
          uid: 5faf2e82-5a29-4816-9bc5-2d400acfe7f6
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/93c1397d-8d75-41b3-b4f4-505888ca62fc
        creationTimestamp: "2027-01-01T00:18:12Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 02e935ef-bac7-4c61-a1d9-6f91a67f7fbd
    - data:
        lock-information: '{"machineName":"waits-continued-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: waits-continued-cp-1/54089e61-c8c7-4e63-884d-80910076befa
        creationTimestamp: "2027-01-01T00:18:16Z"
        labels:
          cluster.x-k8s.io/cluster-name: waits-continued
        name: waits-continued-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: waits-continued
          uid: 1f4b9a65-2ac2-4e35-8e10-086f22105788
    - data:
        lock-information: '{"machineName":"waits-moved-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: waits-moved-cp-1/cf3dbeee-ad31-45fc-a333-aa952033d2fc
        creationTimestamp: "2027-01-01T00:18:16Z"
        labels:
          cluster.x-k8s.io/cluster-name: waits-moved
        name: waits-moved-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: waits-moved
          uid: f4f91779-e200-4cab-8b2c-a78508f2bd7b
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/canceled-0cc74","uid":"09015029-81fd-4611-876c-ceae13df7af8","cluster":"5faf2e82-5a29-4816-9bc5-2d400acfe7f6","since":"2027-01-01T00:18:11Z"}'
          windlass.dev/start-before: "2027-01-01T01:18:11Z"
        name: canceled
        namespace: shop
        uid: 5faf2e82-5a29-4816-9bc5-2d400acfe7f6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: ended
        namespace: shop
        uid: cec6f89d-af06-4ba5-971d-27220bbdfda0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-039c9","uid":"fd150bb3-63ef-4ea0-96dc-7b30a0fbee01","cluster":"02e935ef-bac7-4c61-a1d9-6f91a67f7fbd","since":"2027-01-01T00:18:09Z"}'
          windlass.dev/start-before: "2027-01-01T01:18:09Z"
        name: first
        namespace: shop
        uid: 02e935ef-bac7-4c61-a1d9-6f91a67f7fbd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waits-continued-396c5","uid":"80532541-c384-4d99-ad3f-5eca8842d770","cluster":"1f4b9a65-2ac2-4e35-8e10-086f22105788","since":"2027-01-01T00:18:13Z"}'
          windlass.dev/start-before: "2027-01-01T00:18:17Z"
        name: waits-continued
        namespace: shop
        uid: 1f4b9a65-2ac2-4e35-8e10-086f22105788
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waits-moved-4528b","uid":"43d9583c-4d53-4d74-8373-8b6cee3ec850","cluster":"f4f91779-e200-4cab-8b2c-a78508f2bd7b","since":"2027-01-01T00:18:13Z"}'
          windlass.dev/start-before: "2027-01-01T00:18:16Z"
        name: waits-moved
        namespace: shop
        uid: f4f91779-e200-4cab-8b2c-a78508f2bd7b
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/09015029-81fd-4611-876c-ceae13df7af8
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: canceled-cp
        namespace: shop
        uid: ff347892-caff-40a9-aa20-7262373c247f
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp
        namespace: shop
        uid: 0b34780d-f000-43a7-9de5-2b2af8089a65
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/fd150bb3-63ef-4ea0-96dc-7b30a0fbee01
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 74ca224e-71c9-4271-a7cf-e283e9ae26a5
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/80532541-c384-4d99-ad3f-5eca8842d770
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: waits-continued-cp
        namespace: shop
        uid: 428d9a87-20eb-4d1f-8e62-9ff9c2a6e305
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/43d9583c-4d53-4d74-8373-8b6cee3ec850
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: waits-moved-cp
        namespace: shop
        uid: d18bc3d9-7557-46c3-9daf-d3513604598d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: canceled-a
        namespace: shop
        uid: 8aab5f14-fe3f-401c-beba-1555fdea2c92
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-a
        namespace: shop
        uid: d4e04bfe-4d18-452d-a621-aad56d63f704
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 1bc35f9a-48b2-4ce0-b442-f4b29f86d6a6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-continued-a
        namespace: shop
        uid: cc43d666-b57d-40ca-8c22-0c821dc8a38e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-moved-a
        namespace: shop
        uid: 67a3671b-c8c2-4202-a3a8-f91467dca69d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-a-0
        namespace: shop
        uid: da64d46a-76cc-472b-9de6-43cd51e70f0e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: canceled-cp-0
        namespace: shop
        uid: 55e4604d-eb64-4380-99a8-0f8af785e7df
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:18:14.288259677Z"}'
          windlass.dev/holder: eu/09015029-81fd-4611-876c-ceae13df7af8
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: canceled-cp-1
        namespace: shop
        uid: 366146f1-a44c-4752-9f42-bad6798f4ef1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-cp-2
        namespace: shop
        uid: 6efef581-1527-4db0-872f-367fca92e9ea
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-a-0
        namespace: shop
        uid: 08d3b391-df35-40ca-833e-5bddbd481d00
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-0
        namespace: shop
        uid: ba465a04-5359-492b-a04d-8c22aec3aea1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-1
        namespace: shop
        uid: b44e6857-37b6-47be-982d-6e398c8ee26e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-2
        namespace: shop
        uid: efe5e0a9-0ec2-488a-86ca-9b2f3b026749
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 8ff4cb84-b1bc-418c-b27c-9c1d0072a72b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: d61976bd-3ac5-4808-ab57-b193b21332d7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:18:12.847557682Z"}'
          windlass.dev/holder: eu/fd150bb3-63ef-4ea0-96dc-7b30a0fbee01
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 93c1397d-8d75-41b3-b4f4-505888ca62fc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 2d9acad6-f235-4a7a-af26-5c3ede9ad237
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-continued-a-0
        namespace: shop
        uid: 8ce781d5-67eb-4f20-ba1c-887c3a55326e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-continued-cp-0
        namespace: shop
        uid: 144e6559-ed5d-4910-bcfa-3b44e6b2e268
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:18:16.213557313Z"}'
          windlass.dev/holder: eu/80532541-c384-4d99-ad3f-5eca8842d770
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: waits-continued-cp-1
        namespace: shop
        uid: 54089e61-c8c7-4e63-884d-80910076befa
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-continued-cp-2
        namespace: shop
        uid: fe0b2819-e1a5-49e8-b3f3-226ba5506be9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-moved-a-0
        namespace: shop
        uid: 184e08e0-3be6-4c95-8f2d-6d69101893fb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-moved-cp-0
        namespace: shop
        uid: 6a8ea198-96e2-4a9d-9fa2-a13b79dc95c7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:18:16.339542109Z"}'
          windlass.dev/holder: eu/43d9583c-4d53-4d74-8373-8b6cee3ec850
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: waits-moved-cp-1
        namespace: shop
        uid: cf3dbeee-ad31-45fc-a333-aa952033d2fc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-moved-cp-2
        namespace: shop
        uid: 89e61710-7c21-49ff-9d85-97c79c97082c
  provider:
    clusterID: 367b7c07-7f84-4214-af59-381d2938286b
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: approved
        namespace: shop
        uid: d2f52fb0-f27d-415e-82a7-09bf7a81d6c8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/committed-79297","uid":"40eb2878-2b6c-40e5-97dc-12f5c12997b1","cluster":"3d31cee8-21c1-407f-82f3-74b3713b32f0","since":"2027-01-01T00:18:12Z"}'
          windlass.dev/pending-commit: '{"version":"v1.34.3","markers":"0e456e1cacd7636dd58ca9e4a1b25adf"}'
          windlass.dev/replacing: eu/40eb2878-2b6c-40e5-97dc-12f5c12997b1
        name: committed
        namespace: shop
        uid: 3d31cee8-21c1-407f-82f3-74b3713b32f0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-039c9","uid":"73f2ad1b-e839-44c8-92ee-a68af15ee371","cluster":"71664c1d-9400-430d-8cee-8e5222355e25","since":"2027-01-01T00:18:09Z"}'
          windlass.dev/start-before: "2027-01-01T01:18:09Z"
        name: first
        namespace: shop
        uid: 71664c1d-9400-430d-8cee-8e5222355e25
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: idle
        namespace: shop
        uid: 507ba400-6ee0-4b1a-a8dd-15e81ffb17e9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/imaged-1226e","uid":"63f00226-d3d1-4035-8aab-fae1608a352c","cluster":"23c3e5a7-0648-47d9-904d-66b2ce5fb27d","since":"2027-01-01T00:18:12Z"}'
          windlass.dev/previous-variables: '{"CK8sControlPlane/imaged-cp":{"values":{"image":"image-june"},"template":"imaged-cp-image-june","newest":"2026-01-01T00:00:00Z","machines":["imaged-cp-0","imaged-cp-1","imaged-cp-2"],"upToDate":"2026-01-01T00:00:00Z","config":"","found":{"image":"previous"},"foundIn":"967778ed"},"MachineDeployment/imaged-a":{"values":{"image":"image-june"},"template":"imaged-a-image-june","bootstrap":"imaged-a","newest":"2026-01-01T00:00:00Z","machines":["imaged-a-0"],"upToDate":"2027-01-01T00:17:41Z","found":{"image":"previous"},"foundIn":"a961666a"}}'
          windlass.dev/replacing: eu/63f00226-d3d1-4035-8aab-fae1608a352c
        name: imaged
        namespace: shop
        uid: 23c3e5a7-0648-47d9-904d-66b2ce5fb27d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: queued
        namespace: shop
        uid: c23f382a-099c-4149-8006-f3c5d791a8a8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/replaced-bd673","uid":"41dcced0-519a-482e-8428-2ae5c0321518","cluster":"f1b2a119-7296-4ac2-9492-6d32e4594f5e","since":"2027-01-01T00:18:12Z"}'
        name: replaced
        namespace: shop
        uid: f1b2a119-7296-4ac2-9492-6d32e4594f5e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-halted
        namespace: shop
        uid: ddb54e5f-a27d-4541-a80d-52c1dfec3395
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-staging
        namespace: shop
        uid: b9749ae7-19af-42de-a9fa-82628069870a
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: approved-cp
        namespace: shop
        uid: 2feb19b9-4371-4aa5-a3b9-474db3569155
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: committed-cp
        namespace: shop
        uid: 24eeda61-5cc4-4c4e-9e61-b5fa8a07b3dc
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/73f2ad1b-e839-44c8-92ee-a68af15ee371
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: a8896b06-449a-4519-af02-666014b0a355
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: idle-cp
        namespace: shop
        uid: e4d745a6-331e-430f-bf7b-3443f2d53e18
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: imaged-cp
        namespace: shop
        uid: fba6102f-3cc8-48cd-987b-2ecf22771a31
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: queued-cp
        namespace: shop
        uid: 4b7ba1a1-1de3-4fd1-87bd-76fa71382ab0
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/replacing: eu/41dcced0-519a-482e-8428-2ae5c0321518
        name: replaced-cp
        namespace: shop
        uid: 907521e4-102f-4826-b89c-8004726bfae6
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-halted-cp
        namespace: shop
        uid: 1457b502-5bf7-4f6f-8fe3-104f889dedaf
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-staging-cp
        namespace: shop
        uid: 44f0dfbd-33fb-4622-a223-9b1cbc85665e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: approved-a
        namespace: shop
        uid: a2228b77-5e82-4e03-aaab-28cf956fee60
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/40eb2878-2b6c-40e5-97dc-12f5c12997b1
        name: committed-a
        namespace: shop
        uid: e4e29a16-46cd-43d9-9e06-218f78b11430
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 352b4bfb-ff4d-4b19-a560-5ee1c5ff65d0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: idle-a
        namespace: shop
        uid: 5c960646-c5d9-4c9f-bd0d-08f0fba2587a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/63f00226-d3d1-4035-8aab-fae1608a352c
        name: imaged-a
        namespace: shop
        uid: 23cfab1c-b5ff-4b79-aa28-d4de4f437f6f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: queued-a
        namespace: shop
        uid: 58e43dd3-5cf2-42b4-a50d-228561bd4f2e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: replaced-a
        namespace: shop
        uid: f3be99bb-6476-4e6f-a7a3-9e23fa10d47f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-halted-a
        namespace: shop
        uid: 426478a6-e97f-449d-8582-1a703590d3e8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-staging-a
        namespace: shop
        uid: e6cd48bf-15e3-47e9-9486-ebc6e43207be
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-a-0
        namespace: shop
        uid: 5a1c861c-05b5-4a79-8243-4dbb41dfb81b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-0
        namespace: shop
        uid: dd397c43-8282-4b74-be9b-40e492ab95d1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-1
        namespace: shop
        uid: 3455210d-7423-40b0-b8c3-5cd1df883044
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-2
        namespace: shop
        uid: 144fd9cf-194d-49e2-b2c0-e0e53c0d3fad
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-a-0
        namespace: shop
        uid: 2edef6af-a8f7-4cc6-91bc-3644fef95939
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-0
        namespace: shop
        uid: 0d92698c-63a6-4df3-90bf-70a12fb3dce1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-1
        namespace: shop
        uid: 0c4bdcf8-f46f-4905-98bc-e7cff787ffe4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-2
        namespace: shop
        uid: 90686d92-d810-4489-95ec-e12e01bd2f24
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 8dbf65ce-d679-4967-b09d-c0655f272da9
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
        uid: 5893a84e-fe23-4319-8d98-fd8162aaa61a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          v1beta2.k8sd.io/in-place-upgrade-change-id: "1"
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:18:12.295900086Z"}'
          windlass.dev/holder: eu/73f2ad1b-e839-44c8-92ee-a68af15ee371
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/provider-request: '{"target":"channel=1.33-classic/stable"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 12f3997e-6224-475d-a17e-eeead47ca82a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: dd3f0b8e-2ff5-4fe0-891b-98c68dd0c750
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-a-0
        namespace: shop
        uid: 2c460968-e417-4298-a390-15f0148f458b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-0
        namespace: shop
        uid: cc48c39c-5481-4b85-896d-bc8fb828e5a8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-1
        namespace: shop
        uid: 72caa425-a502-4460-b8c4-1a40b2de6cd9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-2
        namespace: shop
        uid: d88ad9e9-645e-4691-bac7-1d5ab3898c93
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-a-0
        namespace: shop
        uid: 99ff2fa0-dfca-442a-8672-0b667e12947e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-0
        namespace: shop
        uid: 21c8f658-1331-44ab-9f6d-da4097b6cb0b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-1
        namespace: shop
        uid: f2425c3d-980e-42c9-a74c-3e47f8fb98a4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-2
        namespace: shop
        uid: 28e3569b-e6db-4352-99cd-7c96d73e6de5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-a-0
        namespace: shop
        uid: 5148f1b0-4834-4fd4-9e61-2cd0852aef45
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-0
        namespace: shop
        uid: 5d189001-c478-46c5-b7be-9da5d81b41c8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-1
        namespace: shop
        uid: 58ce96c8-0848-437c-aa37-733f97bf72ef
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-2
        namespace: shop
        uid: 0f28e07b-a734-455d-a8b1-644b3f47cb9d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-a-0
        namespace: shop
        uid: 3a321f15-3cfb-4e3f-9c62-c4221d922e25
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-0-new
        namespace: shop
        uid: 8a96bf14-0f8a-4d1f-9068-cc25eefd9de2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-1
        namespace: shop
        uid: f2d23fe7-5b48-493d-933f-64356e5c9660
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-2
        namespace: shop
        uid: 266f4230-ed95-46e2-a247-a06dcefc84ef
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-a-0
        namespace: shop
        uid: f00df786-1e34-4284-86e7-337d85f0f0bb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-0
        namespace: shop
        uid: b99371d0-4f10-40f7-b753-09189ede78b0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-1
        namespace: shop
        uid: 947b80a3-a737-4916-9802-47d9a650d3ff
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-2
        namespace: shop
        uid: 07485a3d-e7ff-4868-a535-719529ad6401
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-a-0
        namespace: shop
        uid: 0d6297d0-4f68-4801-918b-dead079fb33b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-0
        namespace: shop
        uid: 8c013af1-cf22-4c9a-ba91-e8789155615b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-1
        namespace: shop
        uid: b681e8ed-75e9-4e22-971e-10b1141dac87
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-2
        namespace: shop
        uid: c1d90595-e507-43f9-a4f8-39e643f8adeb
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
- canceled-cp-0.shop.k8sd
- ended-cp-2.shop.k8sd
- first-cp-2.shop.beside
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
time: "2027-01-01T00:18:29Z"
