git: |
  blob
  mark :1
  data 40
  version: v1.33.4 # windlass: ${version}

  reset refs/heads/main
  commit refs/heads/main
  mark :2
  author Alex <alex@example.com> 1798762544 +0000
  committer Alex <alex@example.com> 1798762544 +0000
  data 12
  Add clustersM 100644 :1 clusters/committed/values.yaml

  blob
  mark :3
  data 40
  version: v1.34.3 # windlass: ${version}

  commit refs/heads/main
  mark :4
  author Windlass <hub@windlass.invalid> 1798762582 +0000
  committer Windlass <hub@windlass.invalid> 1798762582 +0000
  data 156
  Upgrade provider/shop/committed to v1.34.3

  Rollout: fleet/committed-9f9d7
  From: v1.33.4
  To: v1.34.3
  Windlass-Upgrade: 7d632876-04eb-48df-b343-0ed6d00bd41c
  from :2
  M 100644 :3 clusters/committed/values.yaml
hub:
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-01T00:16:07Z"
    generation: 1
    name: agent
    namespace: fleet
    resourceVersion: "2302"
    uid: c9a3a980-631e-4a7c-890e-4ea091519919
  spec:
    access: Upgrade
    engine: Agent
    kubeconfigSecretRef:
      name: agent
    refresh: K8sd
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: b869d900-f191-4f28-b596-12170b0f3b90
    clusters: 1
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-31T00:15:57Z"
    engine:
      agentPresent: true
    fingerprints:
    - 637a6b62912c1130
    lastProbeTime: "2027-01-01T00:16:08Z"
    machines: 4
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-01T00:16:07Z"
    generation: 1
    name: beside
    namespace: fleet
    resourceVersion: "2301"
    uid: 1b8e0a03-35c6-4e1a-a1f7-1c3c595998ed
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
    clusterID: 286dfdbf-8417-4ee9-ae69-1f384c905dff
    clusters: 2
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-31T00:15:57Z"
    engine:
      drain: true
      providerPresent: true
    fingerprints:
    - 788d3c00f6d57f66
    lastProbeTime: "2027-01-01T00:16:08Z"
    machines: 8
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-01T00:16:07Z"
    generation: 1
    name: k8sd
    namespace: fleet
    resourceVersion: "2309"
    uid: 6f070c67-6213-44c1-9221-38bcfd5b2796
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
    clusterID: 3fac952d-ae96-41e4-902d-3e1e711e5306
    clusters: 5
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-31T00:15:57Z"
    engine:
      drain: true
    fingerprints:
    - 5a609a6ee73b71d0
    lastProbeTime: "2027-01-01T00:16:08Z"
    machines: 20
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-01T00:16:07Z"
    generation: 1
    name: provider
    namespace: fleet
    resourceVersion: "3242"
    uid: 0b0cd592-d39c-4f9c-b33c-c067d2196928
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
    clusterID: 801573b2-db1a-4669-9b3c-caeb12b382b2
    clusters: 14
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-31T00:15:57Z"
    engine:
      providerPresent: true
    fingerprints:
    - eaa2d3ac0cc72147
    lastProbeTime: "2027-01-01T00:16:08Z"
    machines: 56
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: agent
    name: agent-first-8a2dc4a0b3
    namespace: fleet
    resourceVersion: "2760"
    uid: 460bfd39-c7de-42cd-b3fa-74fa3d48760f
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 45be0aed-32fb-4415-9e96-fafc8bb1048e
    managementCluster: agent
  status:
    claimedBy: rollout fleet/waves-a1dc2 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: first-cp
      name: first-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 1f45d3e50888ed2a
    - a98d65da59acf5b8
    - 72624e5ddef74003
    joinedUpTo: "2027-01-01T00:15:37Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:22Z"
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
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: beside
    name: beside-first-ae3ad85bad
    namespace: fleet
    resourceVersion: "2764"
    uid: 5c93d9e1-8d16-4709-945e-36e526497b43
  spec:
    cluster:
      name: first
      namespace: shop
      uid: aaa183d0-4ffd-42f4-9ce8-4cda5ce45cd9
    managementCluster: beside
  status:
    claimedBy: rollout fleet/waves-a1dc2 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: first-cp
      name: first-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 6489252e6beb0050
    - 6ba25c40d01dca2e
    - 5f48c736e5e27065
    joinedUpTo: "2027-01-01T00:15:37Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:22Z"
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
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: beside
    name: beside-rejected-3f9a8ed87f
    namespace: fleet
    resourceVersion: "2306"
    uid: 070f82d1-4d12-4b77-b74d-fbc5ecfc7eb5
  spec:
    cluster:
      name: rejected
      namespace: shop
      uid: 93305f3a-0544-4853-8398-73a816515b34
    managementCluster: beside
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: rejected-cp
      name: rejected-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 3bf27e25e527b965
    - c36d8ef14f067b47
    - 8fc7382754f9d169
    joinedUpTo: "2027-01-01T00:15:38Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:08Z"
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
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-canceled-d4325652ef
    namespace: fleet
    resourceVersion: "2620"
    uid: 0316a9d5-b828-470c-b49f-70cc355d0bba
  spec:
    cluster:
      name: canceled
      namespace: shop
      uid: 6216a088-3e72-45a1-8164-023b831b51fe
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/canceled-b52b2 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: canceled-cp
      name: canceled-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - db41a30b1d600e51
    - a75c323f6ac80ffe
    - 131daf48e2aa5e55
    joinedUpTo: "2027-01-01T00:15:38Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:20Z"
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
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-ended-d77e388c33
    namespace: fleet
    resourceVersion: "3262"
    uid: 473ad05e-3095-4ce6-ae56-9f2631f36419
  spec:
    cluster:
      name: ended
      namespace: shop
      uid: b5697aca-7b81-47af-b7d0-b4eb2235b2d0
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: ended-cp
      name: ended-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    durations:
    - measuredAt: "2027-01-01T00:16:22Z"
      p90: 1s
      recent:
      - 1
      - 1
      - 1
      role: ControlPlane
      samples: 3
    - measuredAt: "2027-01-01T00:16:25Z"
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
    joinedUpTo: "2027-01-01T00:15:40Z"
    kubelets: v1.33.9
    machines: 4
    observedTime: "2027-01-01T00:16:36Z"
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
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    template: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-first-ef845e3e70
    namespace: fleet
    resourceVersion: "2787"
    uid: 37327dbb-62c3-4549-905e-8fbcc7e30bd8
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 08b3f80d-8254-4c7c-b498-75a821fb050e
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waves-a1dc2 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: first-cp
      name: first-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 4bb641a16e8e784a
    - 53563c8b0db36e66
    - 07cf8882e76bf9ca
    joinedUpTo: "2027-01-01T00:15:37Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:23Z"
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
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-continued-c0c131eedf
    namespace: fleet
    resourceVersion: "2735"
    uid: 305ac14b-9374-4e47-a04e-4360e61b4e39
  spec:
    cluster:
      name: waits-continued
      namespace: shop
      uid: a78dd9a9-8610-4918-a10f-5107b5a7752c
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waits-continued-278c3 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: waits-continued-cp
      name: waits-continued-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 2deafe90f04d6304
    - 05b03fffc55f762e
    - fb02e37ec5d043db
    joinedUpTo: "2027-01-01T00:15:48Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:22Z"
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
      machineTemplate: waits-continued-a
      name: waits-continued-a
      ready: 1
      replicas: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-moved-bdf6710bc8
    namespace: fleet
    resourceVersion: "2780"
    uid: cb96d1a0-945e-46c4-bd2f-2261f021226d
  spec:
    cluster:
      name: waits-moved
      namespace: shop
      uid: 34986a6b-a14d-4614-9fde-a65e8c4e52aa
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waits-moved-135d9 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: waits-moved-cp
      name: waits-moved-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - b12ac42f6ada8426
    - 79e3a2cf09a67d93
    - 7f00bb230e72e08d
    joinedUpTo: "2027-01-01T00:15:47Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:22Z"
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
      machineTemplate: waits-moved-a
      name: waits-moved-a
      ready: 1
      replicas: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
    name: provider-approved-c129bbad44
    namespace: fleet
    resourceVersion: "2327"
    uid: 92469ff8-2ac2-4593-8540-a73136baec4e
  spec:
    cluster:
      name: approved
      namespace: shop
      uid: 8061728d-6048-4d36-80d4-2f710cf386eb
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: approved-cp
      name: approved-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - b49cda9a26f284f4
    - 530e3337bf7de087
    - 481870979c43868e
    joinedUpTo: "2027-01-01T00:15:39Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:08Z"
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
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: broken
    name: provider-broken-a785ab1ecf
    namespace: fleet
    resourceVersion: "3112"
    uid: 0600b1bf-2032-4ee5-b035-ca78186bf8ab
  spec:
    cluster:
      name: broken
      namespace: shop
      uid: bdabdb4c-2a74-4df1-9505-7f8b018b7d00
    managementCluster: provider
  status:
    claimedBy: rollout fleet/recovered-0bf9c of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: broken-cp
      name: broken-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 1bb1d978441b907b
    - 0816740ca45c76b5
    - a42b17ee9fa784f0
    joinedUpTo: "2027-01-01T00:15:52Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:28Z"
    path: provider/shop/broken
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
      machineTemplate: broken-a
      name: broken-a
      ready: 1
      replicas: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: canary
    name: provider-canary-3eb4dc6c43
    namespace: fleet
    resourceVersion: "2328"
    uid: 3e10da21-6488-4b58-923f-83422c392604
  spec:
    cluster:
      name: canary
      namespace: shop
      uid: 04584bb3-6c8d-4ec9-96aa-b2a2e9a8d237
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: canary-cp
      name: canary-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 901edc0a6e8bc91f
    - 884ae2e4bbfb99b6
    - 3bb666c05e2ddbb3
    joinedUpTo: "2027-01-01T00:15:52Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:08Z"
    path: provider/shop/canary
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
      machineTemplate: canary-a
      name: canary-a
      ready: 1
      replicas: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: committed
    name: provider-committed-f3c6e813ba
    namespace: fleet
    resourceVersion: "2669"
    uid: 3f0c114d-38e4-48e7-a662-03ad70ed8afe
  spec:
    cluster:
      name: committed
      namespace: shop
      uid: baf08c9c-83f7-42eb-a192-100cb6a29ae8
    managementCluster: provider
  status:
    claimedBy: rollout fleet/committed-9f9d7 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: committed-cp
      name: committed-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - b999816f1ea4d712
    - 325eee542896cbdb
    - 796c97748aa3370e
    joinedUpTo: "2027-01-01T00:15:44Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:21Z"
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
      machineTemplate: committed-a
      name: committed-a
      ready: 1
      replicas: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
    name: provider-first-d6a5ae8f24
    namespace: fleet
    resourceVersion: "2777"
    uid: d9888dc7-b2d7-4e6a-836c-2459ec11101b
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 7bed86c4-20ed-462e-bfe3-880687a018d3
    managementCluster: provider
  status:
    claimedBy: rollout fleet/waves-a1dc2 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: first-cp
      name: first-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 67b2a5d28039dbac
    - 9ff85f293c123977
    - 4d12f29eb34abca2
    joinedUpTo: "2027-01-01T00:15:37Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:22Z"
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
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: kubeadm
      fleet.windlass.dev/management-cluster: provider
      name: idle
    name: provider-idle-91b69a1773
    namespace: fleet
    resourceVersion: "2333"
    uid: c7a01384-d97c-4797-87c7-7afb2086f1ff
  spec:
    cluster:
      name: idle
      namespace: shop
      uid: a3ba4a19-a470-4e20-818c-1a17a2352128
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
    observedTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: idle-a-image-june
      name: idle-a
      ready: 1
      replicas: 1
      version: v1.33.4
    variables:
    - name: image
      value: image-june
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: imaged
    name: provider-imaged-734fb4e675
    namespace: fleet
    resourceVersion: "2956"
    uid: 3968ee44-cfda-4c6b-bb84-7e1d68b5ffa3
  spec:
    cluster:
      name: imaged
      namespace: shop
      uid: fc64cdb3-20f4-456f-91bb-9560d5fb7255
    managementCluster: provider
  status:
    claimedBy: rollout fleet/imaged-61d24 of hub eu
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: imaged-cp-image-june
      name: imaged-cp
      outdated: 3
      ready: 3
      replicas: 3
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
    observedTime: "2027-01-01T00:16:26Z"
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
      machineTemplate: imaged-a-image-june
      name: imaged-a
      outdated: 1
      ready: 1
      replicas: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    variables:
    - name: image
      value: image-july
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: production
    name: provider-production-5f49e56bf2
    namespace: fleet
    resourceVersion: "2336"
    uid: 3d66c9aa-e8f2-4c1c-a2be-b4ef67b0aa10
  spec:
    cluster:
      name: production
      namespace: shop
      uid: 635e9844-5e4c-4091-9af0-094baf0bf691
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: production-cp
      name: production-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - cc71226e66b7a077
    - 2b1cb02335f02a03
    - b95909e48c43f594
    joinedUpTo: "2027-01-01T00:15:53Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:08Z"
    path: provider/shop/production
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
      machineTemplate: production-a
      name: production-a
      ready: 1
      replicas: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: queued
    name: provider-queued-43d405794d
    namespace: fleet
    resourceVersion: "2346"
    uid: 121dc076-bba2-4756-955e-032a11a17f64
  spec:
    cluster:
      name: queued
      namespace: shop
      uid: dca2e630-6d5b-47a3-a06e-b2b69de10465
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: queued-cp
      name: queued-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - 6a063f5611213a31
    - 121ec960f06975bc
    - 72a51f403f8954ea
    joinedUpTo: "2027-01-01T00:15:43Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:08Z"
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
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: replaced
    name: provider-replaced-b2d95b91d9
    namespace: fleet
    resourceVersion: "2975"
    uid: 895592b7-5134-4e8b-9769-f12e2a7db6e4
  spec:
    cluster:
      name: replaced
      namespace: shop
      uid: 1c8f00cc-e8c6-43f2-a895-486c8d57227b
    managementCluster: provider
  status:
    claimedBy: rollout fleet/replaced-ab3f7 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: replaced-cp
      name: replaced-cp
      outdated: 2
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.34.3
    fingerprints:
    - 16f1ec486f46bb54
    - 4e3a7092e8ab91ec
    - 3bdbca626394db9d
    - 93cf1aaf4f67e949
    joinedUpTo: "2027-01-01T00:16:25Z"
    kubelets: v1.33.4 (3), v1.34.3 (1)
    machines: 4
    observedTime: "2027-01-01T00:16:26Z"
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
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    template: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: stand-in
    name: provider-stand-in-95e5d5949b
    namespace: fleet
    resourceVersion: "2338"
    uid: b8f0772d-59d9-4ffb-9f98-039b2ec93a33
  spec:
    cluster:
      name: stand-in
      namespace: shop
      uid: 6076538c-7f95-4b24-87ff-5726579d014a
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: stand-in-cp
      name: stand-in-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - f06010256f962235
    - 69ebead1f478be49
    - 196f3bbcfbcd677b
    joinedUpTo: "2027-01-01T00:15:53Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:08Z"
    path: provider/shop/stand-in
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
      machineTemplate: stand-in-a
      name: stand-in-a
      ready: 1
      replicas: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: trailing
    name: provider-trailing-c6f591942f
    namespace: fleet
    resourceVersion: "2347"
    uid: 7f798959-2314-42ee-979e-4947f6f4bae7
  spec:
    cluster:
      name: trailing
      namespace: shop
      uid: 87c79201-461e-431b-aa42-ddb64f9d9a85
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: trailing-cp
      name: trailing-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - ed320ed7dbe392c5
    - 7dcebc37b4619098
    - 0ce4330e0f2d735c
    joinedUpTo: "2027-01-01T00:15:54Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:08Z"
    path: provider/shop/trailing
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
      machineTemplate: trailing-a
      name: trailing-a
      ready: 1
      replicas: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: waits-halted
    name: provider-waits-halted-da2ec57184
    namespace: fleet
    resourceVersion: "3160"
    uid: 55b67ed4-64fa-4b28-ac1a-a7ef51337c69
  spec:
    cluster:
      name: waits-halted
      namespace: shop
      uid: 20fa0e70-e700-4c03-837f-321a67025822
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: waits-halted-cp
      name: waits-halted-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - a6f8712069687e37
    - 30b8191be80fbeb9
    - 452a25fa6ffae5cc
    joinedUpTo: "2027-01-01T00:15:52Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:29Z"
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
      machineTemplate: waits-halted-a
      name: waits-halted-a
      ready: 1
      replicas: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:08Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: waits-staging
    name: provider-waits-staging-bb1f34fac9
    namespace: fleet
    resourceVersion: "3296"
    uid: 7e7a2380-ea7f-4da3-8445-abd2c625253a
  spec:
    cluster:
      name: waits-staging
      namespace: shop
      uid: cb3ae9ba-970a-40fe-be70-c492831f99a7
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:16:08Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:16:08Z"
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
      machineTemplate: waits-staging-cp-image-july
      name: waits-staging-cp
      ready: 3
      replicas: 3
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    fingerprints:
    - 16f1ec486f46bb54
    - e1e999a627bdc251
    - b0cacf6cbcd47439
    - 5d51a30b3f72d788
    joinedUpTo: "2027-01-01T00:16:30Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:16:41Z"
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
      machineTemplate: waits-staging-a-image-july
      name: waits-staging-a
      ready: 1
      replicas: 1
      systems:
      - Ubuntu 24.04 LTS with kernel 6.8.0-generic
      version: v1.33.4
    replacements:
    - measuredAt: "2027-01-01T00:16:31Z"
      p90: 1s
      recent:
      - 1
      role: ControlPlane
      samples: 1
    variables:
    - name: image
      value: image-july
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: MaintenanceCalendar
  metadata:
    creationTimestamp: "2027-01-01T00:16:07Z"
    generation: 1
    name: always
    namespace: fleet
    resourceVersion: "2298"
    uid: 93407a44-2a84-439c-a8c0-3439cc87a672
  spec:
    windows:
    - duration: 25h
      schedule: 0 0 * * *
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:07Z"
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
    creationTimestamp: "2027-01-01T00:16:17Z"
    generation: 1
    name: canceled
    namespace: fleet
    resourceVersion: "2544"
    uid: 441faefe-318a-4a7e-a319-1d158c35ddb3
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
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'Rollout canceled-b52b2 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: canceled-b52b2
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:16:17Z"
    generation: 1
    name: committed
    namespace: fleet
    resourceVersion: "2614"
    uid: d4aa9fe3-c57b-4026-bbb7-e02a7f3c30e4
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
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: 'Rollout committed-9f9d7 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: committed-9f9d7
    selected: 1
    target: clusterAPI=v1.34.3
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:16:17Z"
    generation: 1
    name: ended
    namespace: fleet
    resourceVersion: "3268"
    uid: 1b213b93-de63-470e-9733-529d81b48ea0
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
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 'Rollout ended-87ede is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: ended-87ede
    selected: 1
    target: channel=1.33-classic/stable
    verified:
    - at: "2027-01-01T00:16:36Z"
      version: v1.33.9
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:16:17Z"
    generation: 1
    name: imaged
    namespace: fleet
    resourceVersion: "2819"
    uid: 251c34fb-7acb-4574-81ab-83abf890b2b6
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
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: imaged-61d24
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: imaged-61d24
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:16:17Z"
    generation: 1
    name: recovered
    namespace: fleet
    resourceVersion: "3084"
    uid: 4eac431a-2966-4882-b12b-c04e228619ad
  spec:
    anyTime: true
    canaries:
      names:
      - provider/shop/broken
      - provider/shop/canary
      soakDuration: 1h
    change:
      reference: CHG0042
      requestedBy: requester
    clusters:
      names:
      - provider/shop/broken
      - provider/shop/canary
      - provider/shop/production
    recovery: Automatic
    target:
      clusterAPI: {}
      follow:
        catalog: patches
        upTo: v1.34
      minorUpgrade: Allow
    waves:
    - approval:
        count: 1
      name: rest
      rest: true
      soakDuration: 2h
  status:
    behind:
      count: 0
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 3 clusters in 2 steps
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 2
    observedGeneration: 1
    rollout: recovered-0bf9c
    selected: 3
    steps:
    - message: VersionCatalog patches has no release of v1.33
      minor: v1.33
      reason: NoVersion
    - behind:
        count: 0
      minor: v1.34
      phase: Progressing
      rollout: recovered-0bf9c
      version: v1.34.2
    target: follow=patches
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:16:17Z"
    generation: 1
    name: rejected
    namespace: fleet
    resourceVersion: "2513"
    uid: b9a7453d-b7ab-41a7-8bdc-ff67d0eff19e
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
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'Rollout rejected-4cb50 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: rejected-4cb50
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:16:17Z"
    generation: 1
    name: replaced
    namespace: fleet
    resourceVersion: "2569"
    uid: 175079b5-dd6f-4872-9596-e0d2eaff18f7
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
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'Rollout replaced-ab3f7 is planned: 2 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: replaced-ab3f7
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
    creationTimestamp: "2027-01-01T00:16:17Z"
    generation: 1
    name: substituted
    namespace: fleet
    resourceVersion: "2622"
    uid: b4bcf11d-b4c8-42d1-85eb-7ac32fa081db
  spec:
    anyTime: true
    canaries:
      names:
      - provider/shop/deleted
      soakDuration: 1h
    change:
      reference: CHG0042
      requestedBy: requester
    clusters:
      names:
      - provider/shop/stand-in
      - provider/shop/trailing
    recovery: Automatic
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.2
    waves:
    - approval:
        count: 1
      name: rest
      rest: true
      soakDuration: 2h
  status:
    behind:
      count: 0
    canaries: 1
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: 'Rollout substituted-a707e is planned: 2 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: substituted-a707e
    selected: 2
    target: clusterAPI=v1.34.2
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
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    name: waits-after-block
    namespace: fleet
    resourceVersion: "3199"
    uid: ca8b6716-50cc-42dd-8ccd-16b4ef32be93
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
        catalog: waits-after-block
    waves:
    - name: rest
      rest: true
  status:
    behind:
      clusters:
      - provider/shop/idle
      count: 1
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    excluded:
    - blocked: true
      catalogUID: 1c30f76e-9e0c-4bb7-8fe9-e1c35b71dfe3
      version: v1.33.7
    number: 1
    observedGeneration: 1
    rollout: waits-after-block-cc851
    selected: 1
    steps:
    - behind:
        clusters:
        - provider/shop/idle
        count: 1
      message: rollout waits-after-block-cc851 was cancelled; windlass restart waits-after-block-cc851
        -n fleet upgrades to v1.33.7 again
      minor: v1.33
      phase: Cancelled
      reason: StepCancelled
      rollout: waits-after-block-cc851
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-after-block
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    name: waits-after-cancellation
    namespace: fleet
    resourceVersion: "3174"
    uid: 964fa821-0b82-41e6-82c0-26e571e37f41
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
        catalog: waits-after-cancellation
    waves:
    - name: rest
      rest: true
  status:
    behind:
      clusters:
      - provider/shop/idle
      count: 1
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waits-after-cancellation-49f8e
    selected: 1
    steps:
    - behind:
        clusters:
        - provider/shop/idle
        count: 1
      message: rollout waits-after-cancellation-49f8e was cancelled; windlass restart
        waits-after-cancellation-49f8e -n fleet upgrades to v1.33.7 again
      minor: v1.33
      phase: Cancelled
      reason: StepCancelled
      rollout: waits-after-cancellation-49f8e
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-after-cancellation
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    name: waits-blocked
    namespace: fleet
    resourceVersion: "3143"
    uid: 56c92999-88b2-45f6-94d0-0ef7421b7640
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
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    excluded:
    - blocked: true
      catalogUID: f2e82cfb-f5db-4e36-8af8-6f53c1b8600b
      version: v1.33.7
    number: 1
    observedGeneration: 1
    rollout: waits-blocked-f2ed9
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Halted
      rollout: waits-blocked-f2ed9
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-blocked
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "3133"
    uid: fabb8412-b270-46e7-bee1-e7f8b267aad2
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
    behind:
      clusters:
      - provider/shop/idle
      count: 1
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waits-cancelled-bce3a
    selected: 1
    steps:
    - behind:
        clusters:
        - provider/shop/idle
        count: 1
      message: rollout waits-cancelled-bce3a was cancelled; windlass restart waits-cancelled-bce3a
        -n fleet upgrades to v1.33.7 again
      minor: v1.33
      phase: Cancelled
      reason: StepCancelled
      rollout: waits-cancelled-bce3a
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-cancelled
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    annotations:
      fleet.windlass.dev/accept-unverified: v1.33.9
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    name: waits-continued
    namespace: fleet
    resourceVersion: "3165"
    uid: 62651dee-052e-43e0-bebf-e02d4f4ada72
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
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waits-continued-278c3
    selected: 1
    steps:
    - behind:
        count: 0
      message: v1.33.10 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.10
      notBefore: "2027-01-04T00:16:29Z"
      phase: Progressing
      reason: VersionTooNew
      rollout: waits-continued-278c3
      version: v1.33.9
    target: follow=waits-continued
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    name: waits-frozen
    namespace: fleet
    resourceVersion: "2699"
    uid: e5071353-9e28-4135-aec1-cbce2afa4459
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
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waits-frozen-7a139
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: waits-frozen-7a139
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    name: waits-halted
    namespace: fleet
    resourceVersion: "3157"
    uid: 89b56e4e-8cad-4047-9b6b-cf29f138bb42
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
    behind:
      clusters:
      - provider/shop/waits-halted
      count: 1
    canaries: 1
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: 'Rollout waits-halted-ff863 is planned: 1 cluster in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waits-halted-ff863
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
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    name: waits-moved
    namespace: fleet
    resourceVersion: "3162"
    uid: ab8962bd-cada-489f-87e6-ca4459e397dd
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
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waits-moved-135d9
    selected: 1
    steps:
    - behind:
        count: 0
      message: v1.33.10 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.10
      notBefore: "2027-01-04T00:16:29Z"
      phase: Progressing
      reason: VersionTooNew
      rollout: waits-moved-135d9
      version: v1.33.9
    target: follow=waits-moved
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 2
    name: waits-outside-staging
    namespace: fleet
    resourceVersion: "3310"
    uid: 0901c787-0789-4c95-a811-fc4114aeb7e0
  spec:
    anyTime: true
    canaries:
      names:
      - provider/shop/idle
    clusters:
      names:
      - provider/shop/idle
    paused: false
    recovery: Automatic
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      follow:
        after: waits-staging
        catalog: waits-staging
    waves:
    - name: rest
      rest: true
  status:
    behind:
      count: 0
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 1 cluster in 1 step
      observedGeneration: 2
      reason: Planned
      status: "True"
      type: Ready
    observedGeneration: 2
    selected: 1
    steps:
    - message: policy waits-staging has not verified v1.33.4 with its current values
      minor: v1.33
      next: v1.33.4
      reason: VersionNotVerified
    target: follow=waits-staging
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    name: waits-paused
    namespace: fleet
    resourceVersion: "2470"
    uid: cea3f02e-6b7a-41cd-b0e7-5e31a79dde23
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
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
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
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    name: waits-staging
    namespace: fleet
    resourceVersion: "3302"
    uid: 137425d0-b60f-4762-8ed5-316a4710f3d9
  spec:
    anyTime: true
    canaries:
      none: true
    clusters:
      names:
      - provider/shop/waits-staging
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      follow:
        catalog: waits-staging
    waves:
    - name: rest
      rest: true
  status:
    behind:
      count: 0
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waits-staging-021e9
    selected: 1
    steps:
    - behind:
        count: 0
      message: there is no newer version
      minor: v1.33
      phase: Succeeded
      reason: NoNewerVersion
      rollout: waits-staging-021e9
      values: image=e8bf4dbdce1403ea5bb9a9d1fbcf24
      version: v1.33.4
    target: follow=waits-staging
    verified:
    - at: "2027-01-01T00:16:41Z"
      values: image=e8bf4dbdce1403ea5bb9a9d1fbcf24
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    name: waits-unverified
    namespace: fleet
    resourceVersion: "2465"
    uid: 261c7db3-6167-4f05-80b9-a2f484c15cba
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
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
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
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    name: waits-without-value
    namespace: fleet
    resourceVersion: "2469"
    uid: 4df2ea55-5f8f-49d7-9a44-ba81afa6fe48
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
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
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
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    name: waits-young
    namespace: fleet
    resourceVersion: "2464"
    uid: c26e5bea-c7fd-4b72-9ed9-c17da5c5e79b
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
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    observedGeneration: 1
    selected: 1
    steps:
    - message: v1.33.4 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-04T00:16:17Z"
      reason: VersionTooNew
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:16:17Z"
    generation: 1
    name: waves
    namespace: fleet
    resourceVersion: "2509"
    uid: 1c6d5563-2152-49f1-849f-fcde5d3e4444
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
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'Rollout waves-a1dc2 is planned: 5 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waves-a1dc2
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
    creationTimestamp: "2027-01-01T00:16:18Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: canceled
    name: canceled-b52b2
    namespace: fleet
    resourceVersion: "2902"
    uid: 6de3c94c-5c7d-4e37-8945-1bf557a391ed
  spec:
    number: 1
    policy:
      name: canceled
      uid: 441faefe-318a-4a7e-a319-1d158c35ddb3
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    active: 1
    activeClusters:
    - k8sd/shop/canceled
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 08b0482c3473da5175ded77ea1774b9b846b8c70991a020025e4cabdf0c452fc
    eta: "2027-01-01T02:16:28Z"
    nextCheckTime: "2027-01-01T00:26:20Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:16:19Z"
      hash: 9549f140285bc804b08afbebd527cb91e2d899a45dff3f41a4192c41932e0d5f
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:16:20Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:16:25Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:18Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: committed
    name: committed-9f9d7
    namespace: fleet
    resourceVersion: "2853"
    uid: 72189d2f-a768-4aaf-98e3-4e0a6ada1b1a
  spec:
    number: 1
    policy:
      name: committed
      uid: d4aa9fe3-c57b-4026-bbb7-e02a7f3c30e4
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
  status:
    active: 1
    activeClusters:
    - provider/shop/committed
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 764a28de5901b7cf125ad4b84e0b4e564281c783e4858e31f8ad841eb78e33d4
    eta: "2027-01-01T02:31:29Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:16:20Z"
      hash: a0d17d3899d388a501186274d98b94f406169a6466732d9abfeffe7a7bc5e46b
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:16:21Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:16:24Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:17Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: ended
    name: ended-87ede
    namespace: fleet
    resourceVersion: "3267"
    uid: 2cc0fb65-ba15-47b5-b187-0955c51aad67
  spec:
    number: 1
    policy:
      name: ended
      uid: 1b213b93-de63-470e-9733-529d81b48ea0
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:36Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:36Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Stalled
    digest: f2f5270ed40a59d56f6222d028eb546e7544d07d962f4b42dae1d72286ed4df8
    done: 1
    endedAt: "2027-01-01T00:16:36Z"
    observedGeneration: 1
    phase: Succeeded
    plan:
      committedAt: "2027-01-01T00:16:18Z"
      hash: 1410e2459858e9fcf6fff85bc40869480e01c367935887bd138d72b1827287e0
      patch: 1
      total: 1
    progress: 1/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:16:18Z"
    total: 1
    waves:
    - closedAt: "2027-01-01T00:16:36Z"
      completedAt: "2027-01-01T00:16:36Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-01T00:16:21Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:18Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: imaged
    name: imaged-61d24
    namespace: fleet
    resourceVersion: "3066"
    uid: c449a9e9-18df-4d37-be57-0e5f2f6f8a47
  spec:
    number: 1
    policy:
      name: imaged
      uid: 251c34fb-7acb-4574-81ab-83abf890b2b6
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
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: a3e4e321d420dc2b17d8d12f0663bfcc71d8814036f52b9d31be4c7783798976
    eta: "2027-01-01T02:16:29Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:16:20Z"
      hash: 03262cc01a5f863ce6e00f96b5b33d2435e896095138a268cb1b76295726a5b8
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:16:22Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:16:26Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:27Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: recovered
    name: recovered-0bf9c
    namespace: fleet
    resourceVersion: "3134"
    uid: 9db2cdba-ff69-4d9d-97ca-274d5c9a575a
  spec:
    number: 2
    policy:
      name: recovered
      uid: 4eac431a-2966-4882-b12b-c04e228619ad
    recovery:
      first:
      - provider/shop/broken
      reason: rollout recovered-2c445 was halted (CanaryFailed)
      supersedes: recovered-2c445
    step: true
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.2
  status:
    actions:
    - at: "2027-01-01T00:16:27Z"
      automatic: true
      by: windlass-hub
      message: rollout recovered-0bf9c supersedes it, and starts with provider/shop/broken
      name: recovery-supersede
      reason: rollout recovered-2c445 was halted (CanaryFailed)
      verb: Restart
    active: 1
    activeClusters:
    - provider/shop/broken
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:27Z"
      message: 'wave recovery: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:28Z"
      message: 'wave recovery: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:28Z"
      message: 'wave recovery: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 274bcdbcc0f1d4060c5c06107d491fa889cfd588a22c8f14029c5de430b2c8f0
    nextCheckTime: "2027-01-01T00:26:28Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:16:27Z"
      hash: 903f25002669f0b8dedb8d4fc0e04c76d4daddf0e2d07bbbbdb4a9838bd3aca4
      minor: 3
      total: 3
    progress: 0/3
    requestedBy:
    - requester
    settings: '{"waves":[{"name":"recovery","maxConcurrency":1,"soak":7200000000000,"approvals":1},{"name":"canaries","maxConcurrency":1,"soak":3600000000000},{"name":"rest","maxConcurrency":1,"soak":7200000000000,"approvals":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"requester"}'
    startedAt: "2027-01-01T00:16:29Z"
    total: 3
    wave: recovery
    waves:
    - active: 1
      approvals:
        by:
        - approver
        given: 1
        needed: 1
      canary: true
      maxConcurrency: 1
      name: recovery
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:16:29Z"
    - canary: true
      maxConcurrency: 1
      name: canaries
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: wave recovery is not complete
        reason: WaitingForWave
        since: "2027-01-01T00:16:27Z"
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
        message: wave recovery is not complete
        reason: WaitingForWave
        since: "2027-01-01T00:16:27Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: recovered
    name: recovered-2c445
    namespace: fleet
    resourceVersion: "3104"
    uid: d9dab969-8403-4393-b666-7be24832d64e
  spec:
    number: 1
    policy:
      name: recovered
      uid: 4eac431a-2966-4882-b12b-c04e228619ad
    step: true
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.1
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'a newer rollout of the policy takes over: withdrawing 1 cluster in
        progress, 2 not started'
      observedGeneration: 1
      reason: Superseded
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:26Z"
      message: 'a newer rollout of the policy takes over: withdrawing 1 cluster in
        progress, 2 not started'
      observedGeneration: 1
      reason: Superseded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:27Z"
      message: 'a newer rollout of the policy takes over: withdrawing 1 cluster in
        progress, 2 not started'
      observedGeneration: 1
      reason: Superseded
      status: "False"
      type: Stalled
    digest: c0d0bf1dd9abe707aeb183aa3efd556e735b7ab89b5f896155dd72b952e02b06
    endedAt: "2027-01-01T00:16:28Z"
    failed: 1
    failing:
    - message: another client set spec.version of CK8sControlPlane/broken-cp to v1.33.4
        after the hub wrote the target. To keep that change, update spec.target of
        the policy. To overwrite it, stop that client from managing the field, then
        retry the cluster
      name: provider/shop/broken
    observedGeneration: 1
    phase: Superseded
    plan:
      committedAt: "2027-01-01T00:16:20Z"
      hash: c0bf2e9d66cf868eb38ae51e0a4aa74c18835cdfd4ef5b297656e0ec513e3a4b
      minor: 3
      total: 3
    progress: 0/3
    requestedBy:
    - requester
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":3600000000000},{"name":"rest","maxConcurrency":1,"soak":7200000000000,"approvals":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"requester"}'
    startedAt: "2027-01-01T00:16:22Z"
    total: 3
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      pending: 1
      phase: Progressing
      planned: 2
      startedAt: "2027-01-01T00:16:26Z"
    - approvals:
        given: 0
        needed: 1
      maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:18Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
    name: rejected-4cb50
    namespace: fleet
    resourceVersion: "2875"
    uid: 615bbd83-18a7-4a8a-88d0-d2442cb10533
  spec:
    number: 1
    policy:
      name: rejected
      uid: b9a7453d-b7ab-41a7-8bdc-ff67d0eff19e
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:22Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:22Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "True"
      type: Stalled
    digest: 6c5790c68351b77511f6dd1e57010e54fb488645a1b60cb64fd47425a613bbf5
    eta: "2027-01-01T02:16:28Z"
    observedGeneration: 1
    phase: AwaitingApproval
    plan:
      committedAt: "2027-01-01T00:16:19Z"
      hash: d6b56f185f6b1c86214c64b14416fa870fe7a82fdf7732321d792c3e67479f1a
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
      since: "2027-01-01T00:16:24Z"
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
        since: "2027-01-01T00:16:24Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:18Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: replaced
    name: replaced-ab3f7
    namespace: fleet
    resourceVersion: "2713"
    uid: 12dc41d9-2b28-4542-a07e-139e0006c2e4
  spec:
    number: 1
    policy:
      name: replaced
      uid: 175079b5-dd6f-4872-9596-e0d2eaff18f7
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
  status:
    active: 1
    activeClusters:
    - provider/shop/replaced
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 3aa274f36fa543a00ef814918ff807dbc86335143e0ab3c219dc9d99848f04df
    nextCheckTime: "2027-01-01T00:26:20Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:16:19Z"
      hash: 160985fc72556f5f6edb6cab277bef33d7bb29ddbf9e5240e34511758ffb6046
      minor: 2
      total: 2
    progress: 0/2
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":1000000000},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:16:20Z"
    total: 2
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:16:22Z"
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: wave canaries is not complete
        reason: WaitingForWave
        since: "2027-01-01T00:16:20Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:18Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: substituted
    name: substituted-a707e
    namespace: fleet
    resourceVersion: "2958"
    uid: ecfb1e1d-b9eb-4d22-9db0-25be2f30d852
  spec:
    number: 1
    policy:
      name: substituted
      uid: b4bcf11d-b4c8-42d1-85eb-7ac32fa081db
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.2
  status:
    actions:
    - at: "2027-01-01T00:16:21Z"
      automatic: true
      by: windlass-hub
      message: provider/shop/stand-in goes first, with the soak and the checks of
        the canaries
      name: recovery-canary
      reason: no canary is available
      verb: UpgradeNow
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: wave canaries has 0 of 1 approvals for plan 6c44cd759031
      observedGeneration: 1
      reason: AwaitingApproval
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:21Z"
      message: wave canaries has 0 of 1 approvals for plan 6c44cd759031
      observedGeneration: 1
      reason: AwaitingApproval
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:21Z"
      message: wave canaries has 0 of 1 approvals for plan 6c44cd759031
      observedGeneration: 1
      reason: AwaitingApproval
      status: "True"
      type: Stalled
    digest: 6c44cd7590316c47eaf33553c7d8c9ad88aa59f5273e22e50268e0793ccef2fc
    observedGeneration: 1
    phase: AwaitingApproval
    plan:
      committedAt: "2027-01-01T00:16:20Z"
      hash: 02fa668d45ab23cc05175d811fbdc30dbd5dee2595b27f7085a60ede5e8b834e
      minor: 2
      standIn: provider/shop/stand-in
      total: 2
    progress: 0/2
    requestedBy:
    - requester
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":3600000000000,"approvals":1},{"name":"rest","maxConcurrency":1,"soak":7200000000000,"approvals":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"requester"}'
    total: 2
    until: act
    waiting:
      message: wave canaries has 0 of 1 approvals for plan 6c44cd759031
      reason: AwaitingApproval
      since: "2027-01-01T00:16:21Z"
    wave: canaries
    waves:
    - approvals:
        given: 0
        needed: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: wave canaries has 0 of 1 approvals for plan 6c44cd759031
        reason: AwaitingApproval
        since: "2027-01-01T00:16:21Z"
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
        message: wave canaries is not complete
        reason: WaitingForWave
        since: "2027-01-01T00:16:21Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:19Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-after-block
    name: waits-after-block-cc851
    namespace: fleet
    resourceVersion: "3200"
    uid: 9ff78fa2-11c2-4f8f-a6f1-4fb86b51bb45
  spec:
    number: 1
    policy:
      name: waits-after-block
      uid: ca8b6716-50cc-42dd-8ccd-16b4ef32be93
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
    - at: "2027-01-01T00:16:30Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-after-block
      reason: wrong image
      reference: CHG0042
      specHash: 51516d3cd04e349c
      uid: c10ab9c1-b9fa-43c8-9d92-ec06340af04e
      verb: Cancel
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:30Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:30Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Stalled
    digest: 7bb45a36d22af5ef6235daa87bd0eca78fc0b7ae3b6400812adf6033e4fd41ba
    endedAt: "2027-01-01T00:16:30Z"
    observedGeneration: 1
    phase: Cancelled
    plan:
      committedAt: "2027-01-01T00:16:21Z"
      hash: 119a098853cdff61cc4b5aa484794ef3a67391f375655c0a0efc1f1fd83f184c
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
    creationTimestamp: "2027-01-01T00:16:19Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-after-cancellation
    name: waits-after-cancellation-49f8e
    namespace: fleet
    resourceVersion: "3180"
    uid: a1cc25ac-1d4d-43bc-a309-d3c52f560ef2
  spec:
    number: 1
    policy:
      name: waits-after-cancellation
      uid: 964fa821-0b82-41e6-82c0-26e571e37f41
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
    - at: "2027-01-01T00:16:29Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-after-cancellation
      reason: wrong image
      reference: CHG0042
      specHash: e039ee2ffcb0ef1e
      uid: a8ef6a74-af54-4d4d-91ba-959d61f34308
      verb: Cancel
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:29Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:29Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Stalled
    digest: d5a03c8639c4fa845e7971eabf7c8c9a8ed7ead0dffe36fd0d52303c2a3c3bc8
    endedAt: "2027-01-01T00:16:30Z"
    observedGeneration: 1
    phase: Cancelled
    plan:
      committedAt: "2027-01-01T00:16:21Z"
      hash: 119a098853cdff61cc4b5aa484794ef3a67391f375655c0a0efc1f1fd83f184c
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
    creationTimestamp: "2027-01-01T00:16:18Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-blocked
    name: waits-blocked-f2ed9
    namespace: fleet
    resourceVersion: "3140"
    uid: a6f0ba4a-2120-4e45-a602-f1573327e87b
  spec:
    number: 1
    policy:
      name: waits-blocked
      uid: 56c92999-88b2-45f6-94d0-0ef7421b7640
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
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:29Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:21Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "True"
      type: Stalled
    digest: f80b4b94180231a0caa2cf215d82187c0681c3e8ebc61104132ae5849e189b24
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-01T00:16:20Z"
      hash: 119a098853cdff61cc4b5aa484794ef3a67391f375655c0a0efc1f1fd83f184c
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
      since: "2027-01-01T00:16:29Z"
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
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-cancelled
    name: waits-cancelled-bce3a
    namespace: fleet
    resourceVersion: "3136"
    uid: 28db363f-80d1-4447-892f-1575dada0d0d
  spec:
    number: 1
    policy:
      name: waits-cancelled
      uid: fabb8412-b270-46e7-bee1-e7f8b267aad2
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
    - at: "2027-01-01T00:16:29Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-cancelled
      reason: wrong image
      reference: CHG0042
      specHash: 12e551456696fde1
      uid: 1abd2db4-67ca-43f4-ab4e-438f1973c872
      verb: Cancel
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:29Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:29Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Stalled
    digest: 1fe650ad61e30402e7e7da478a09ee0e71f39c08747ba6c554ef8072fe953576
    endedAt: "2027-01-01T00:16:29Z"
    observedGeneration: 1
    phase: Cancelled
    plan:
      committedAt: "2027-01-01T00:16:20Z"
      hash: 119a098853cdff61cc4b5aa484794ef3a67391f375655c0a0efc1f1fd83f184c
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
    creationTimestamp: "2027-01-01T00:16:19Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-continued
    name: waits-continued-278c3
    namespace: fleet
    resourceVersion: "2942"
    uid: 56228a43-a8cd-48c9-9a42-514322a7b4da
  spec:
    number: 1
    policy:
      name: waits-continued
      uid: 62651dee-052e-43e0-bebf-e02d4f4ada72
    step: true
    target:
      channel: 1.33-classic/stable
      onMoved: Continue
      version: v1.33.9
  status:
    active: 1
    activeClusters:
    - k8sd/shop/waits-continued
    caveat: the annotation fleet.windlass.dev/accept-unverified starts v1.33.9 without
      follow.after and follow.minAge
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 8d37f1ee03de5aa36bcff3d3624e7fc11dca3e4821c434e6c0f8bac415c5cb13
    eta: "2027-01-01T02:16:30Z"
    nextCheckTime: "2027-01-01T00:26:22Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:16:20Z"
      hash: ebb7fb0eaa7cf8fef90c98a4843475f52a7e74a25d0fed9488a21a0feae13dab
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:16:22Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:16:25Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:18Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-frozen
    name: waits-frozen-7a139
    namespace: fleet
    resourceVersion: "2697"
    uid: 6b5dd4a3-65f0-4f9f-baba-c1b72b89b59e
  spec:
    number: 1
    policy:
      name: waits-frozen
      uid: e5071353-9e28-4135-aec1-cbce2afa4459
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
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:21Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Stalled
    digest: 3ea3cf9d096998ee14dfbadb05e65add7c61dfc2ce9f31fda37722cb023d38e9
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:16:20Z"
      hash: 7c5ede4bd7cf979003a3c5db66af53fdb3437ba6758464212fe070e5f567d815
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
      since: "2027-01-01T00:16:21Z"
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
        since: "2027-01-01T00:16:21Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:18Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-halted
    name: waits-halted-ff863
    namespace: fleet
    resourceVersion: "3224"
    uid: eb2e4c5d-82fe-4cd4-a52b-7f6ad54f0654
  spec:
    number: 1
    policy:
      name: waits-halted
      uid: 89b56e4e-8cad-4047-9b6b-cf29f138bb42
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:29Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:29Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: cde84763403615a587b07aef7a7a5d71c4261d1d23e8c22ae88fd7a03ee03168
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
      committedAt: "2027-01-01T00:16:20Z"
      hash: 9eb2b970ac89ee2ea2058fd4c6149b6f98b73e6454567704ff56c757c6175c29
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:16:22Z"
    total: 1
    until: act
    waiting:
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      reason: CanaryFailed
      since: "2027-01-01T00:16:29Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      startedAt: "2027-01-01T00:16:25Z"
    - completedAt: "2027-01-01T00:16:22Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-01T00:16:22Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:19Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-moved
    name: waits-moved-135d9
    namespace: fleet
    resourceVersion: "2944"
    uid: 6e699384-ff77-4ccd-8049-2c5fc1218158
  spec:
    number: 1
    policy:
      name: waits-moved
      uid: ab8962bd-cada-489f-87e6-ca4459e397dd
    step: true
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    active: 1
    activeClusters:
    - k8sd/shop/waits-moved
    caveat: the annotation fleet.windlass.dev/accept-unverified starts v1.33.9 without
      follow.after and follow.minAge
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: b81240abccaa162c3c50cbad412fb93be8e5c00f6fe7e95575ab24ab88768606
    eta: "2027-01-01T02:16:30Z"
    nextCheckTime: "2027-01-01T00:26:22Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:16:21Z"
      hash: fb00ac610ed8caf0c92c7783b6262c18ab94e97663a0ee14b61bf60c60d729ed
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:16:22Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:16:25Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:19Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-staging
    name: waits-staging-021e9
    namespace: fleet
    resourceVersion: "3303"
    uid: a9df86af-5011-41d5-a894-012cdb1e9208
  spec:
    number: 1
    policy:
      name: waits-staging
      uid: 137425d0-b60f-4762-8ed5-316a4710f3d9
    step: true
    target:
      clusterAPI:
        variables:
        - name: image
          value: ${values.image}
      values:
      - clusters:
          matchLabels:
            name: idle
        name: image
        value: image-june
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:41Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:41Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Stalled
    digest: b40de9ae2b70076f22cda6a3f5c93f689ecc72027eb62ed3ea4707ce5b5d4aea
    done: 1
    endedAt: "2027-01-01T00:16:41Z"
    observedGeneration: 1
    phase: Succeeded
    plan:
      committedAt: "2027-01-01T00:16:21Z"
      hash: c116c72cc8a3d1789e6e7adb34faa0469e75cb4c7929ee0355bd607b89607476
      patch: 1
      total: 1
    progress: 1/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:16:24Z"
    total: 1
    waves:
    - closedAt: "2027-01-01T00:16:41Z"
      completedAt: "2027-01-01T00:16:41Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-01T00:16:26Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:18Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
    name: waves-a1dc2
    namespace: fleet
    resourceVersion: "2963"
    uid: fb70a320-5539-4077-8efa-85dc103e862e
  spec:
    number: 1
    policy:
      name: waves
      uid: 1c6d5563-2152-49f1-849f-fcde5d3e4444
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
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: f4dbc57221ba108e32f4d375ce6ea182fa9890dc122742ab6835c293bef4ea9a
    eta: "2027-01-01T04:16:38Z"
    nextCheckTime: "2027-01-01T00:26:22Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:16:19Z"
      hash: ab9b9022eab90a6808fd6a22e0258a39ecd98482f6896d88e496ea8921eb5fe5
      patch: 5
      total: 5
    progress: 0/5
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"first","maxConcurrency":4},{"name":"rest","maxConcurrency":1,"approvals":1}],"calendars":[{"name":"always","hash":"69b8ebb30443ad6d34f213011b1c34a1335538fbd06bb6f28138e1dc4e7edc83"}],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2027-01-01T00:16:22Z"
    total: 5
    wave: first
    waves:
    - active: 4
      maxConcurrency: 4
      name: first
      phase: Progressing
      planned: 4
      startedAt: "2027-01-01T00:16:26Z"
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
        since: "2027-01-01T00:16:22Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: canceled
      fleet.windlass.dev/rollout: canceled-b52b2
      fleet.windlass.dev/wave: rest
    name: canceled-b52b2-d4325652ef
    namespace: fleet
    resourceVersion: "2624"
    uid: 256b9316-f2fc-49b0-8f1a-18b8708de62e
  spec:
    canary: false
    cluster:
      name: canceled
      namespace: shop
      uid: 6216a088-3e72-45a1-8164-023b831b51fe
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
      endAt: "2027-01-01T02:16:28Z"
      startAt: "2027-01-01T00:16:18Z"
    rollout:
      name: canceled-b52b2
      uid: 6de3c94c-5c7d-4e37-8945-1bf557a391ed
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
      name: k8sd-canceled-d4325652ef
      uid: 0316a9d5-b828-470c-b49f-70cc355d0bba
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: requesting the upgrade of CK8sControlPlane/canceled-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: requesting the upgrade of CK8sControlPlane/canceled-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:18Z"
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
    - grantedAt: "2027-01-01T00:16:20Z"
      kind: CK8sControlPlane
      name: canceled-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:16:20Z"
        state: Sent
    - kind: MachineDeployment
      name: canceled-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:16:20Z"
    since: "2027-01-01T00:16:20Z"
    startedAt: "2027-01-01T00:16:20Z"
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
    creationTimestamp: "2027-01-01T00:16:19Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: committed
      fleet.windlass.dev/rollout: committed-9f9d7
      fleet.windlass.dev/wave: rest
    name: committed-9f9d7-f3c6e813ba
    namespace: fleet
    resourceVersion: "2793"
    uid: 7d632876-04eb-48df-b343-0ed6d00bd41c
  spec:
    canary: false
    cluster:
      name: committed
      namespace: shop
      uid: baf08c9c-83f7-42eb-a192-100cb6a29ae8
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
      endAt: "2027-01-01T02:31:29Z"
      startAt: "2027-01-01T00:16:19Z"
    repository:
      name: clusters
      syncTimeout: 15m0s
    rollout:
      name: committed-9f9d7
      uid: 72189d2f-a768-4aaf-98e3-4e0a6ada1b1a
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
      name: provider-committed-f3c6e813ba
      uid: 3f0c114d-38e4-48e7-a662-03ad70ed8afe
  status:
    claimed: true
    commit:
      base: 7087711e683941924d0118c825512516ded8e728
      hash: 30b5f80c4ed048a78b87e4e4954e2716f5a3926d
      since: "2027-01-01T00:16:22Z"
      templates:
        CK8sControlPlane/committed-cp: committed-cp
        MachineDeployment/committed-a: committed-a,committed-a
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for the GitOps tool to apply commit 30b5f80c4ed0 of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:21Z"
      message: waiting for the GitOps tool to apply commit 30b5f80c4ed0 of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for the GitOps tool to apply commit 30b5f80c4ed0 of ClusterRepository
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
    message: waiting for the GitOps tool to apply commit 30b5f80c4ed0 of ClusterRepository
      clusters
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-01T00:16:21Z"
      kind: CK8sControlPlane
      name: committed-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:16:23Z"
        state: Accepted
    - hold:
        since: "2027-01-01T00:16:21Z"
        state: Applied
      kind: MachineDeployment
      name: committed-a
      phase: Pending
      role: Workers
      total: 1
      write:
        since: "2027-01-01T00:16:23Z"
        state: Accepted
    phase: Progressing
    reason: WaitingForSync
    runSeconds: 2
    since: "2027-01-01T00:16:23Z"
    startedAt: "2027-01-01T00:16:21Z"
    summary:
      cluster: provider/shop/committed
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: "2027-01-01T00:31:22Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-87ede
      fleet.windlass.dev/wave: rest
    name: ended-87ede-d77e388c33
    namespace: fleet
    resourceVersion: "3261"
    uid: 56965af0-f624-4844-a32d-47c12b1734b5
  spec:
    canary: false
    cluster:
      name: ended
      namespace: shop
      uid: b5697aca-7b81-47af-b7d0-b4eb2235b2d0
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
      endAt: "2027-01-01T02:16:28Z"
      startAt: "2027-01-01T00:16:18Z"
    rollout:
      name: ended-87ede
      uid: 2cc0fb65-ba15-47b5-b187-0955c51aad67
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
      name: k8sd-ended-d77e388c33
      uid: 473ad05e-3095-4ce6-ae56-9f2631f36419
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:36Z"
      message: 'verified in two reads; evidence: kubelet versions'
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:36Z"
      message: 'verified in two reads; evidence: kubelet versions'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 'verified in two reads; evidence: kubelet versions'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2027-01-01T00:16:19Z"
    endedAt: "2027-01-01T00:16:36Z"
    lastProgressAt: "2027-01-01T00:16:25Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:16:25Z"
      kubelet: v1.33.9
      name: ended-a-0
      owner: ended-a
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:16:24Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:16:22Z"
      kubelet: v1.33.9
      name: ended-cp-2
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:16:21Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:16:21Z"
      kubelet: v1.33.9
      name: ended-cp-1
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:16:20Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:16:20Z"
      kubelet: v1.33.9
      name: ended-cp-0
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:16:19Z"
      state: Idle
    maxAttempts: 3
    message: 'verified in two reads; evidence: kubelet versions'
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-01T00:16:19Z"
      kind: CK8sControlPlane
      name: ended-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:16:19Z"
        state: Applied
    - done: 1
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-01T00:16:23Z"
      kind: MachineDeployment
      name: ended-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-01T00:16:23Z"
        state: Applied
    phase: Succeeded
    provenSince: "2027-01-01T00:16:26Z"
    reason: Proven
    runSeconds: 11
    settled: true
    since: "2027-01-01T00:16:36Z"
    startedAt: "2027-01-01T00:16:18Z"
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
    creationTimestamp: "2027-01-01T00:16:19Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: imaged
      fleet.windlass.dev/rollout: imaged-61d24
      fleet.windlass.dev/wave: rest
    name: imaged-61d24-734fb4e675
    namespace: fleet
    resourceVersion: "3051"
    uid: 530d3c6b-a9f6-41a9-9cd5-ee0d3a6a5611
  spec:
    canary: false
    cluster:
      name: imaged
      namespace: shop
      uid: fc64cdb3-20f4-456f-91bb-9560d5fb7255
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
      endAt: "2027-01-01T02:16:29Z"
      startAt: "2027-01-01T00:16:19Z"
    rollout:
      name: imaged-61d24
      uid: c449a9e9-18df-4d37-be57-0e5f2f6f8a47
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
      name: provider-imaged-734fb4e675
      uid: 3968ee44-cfda-4c6b-bb84-7e1d68b5ffa3
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:23Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:19Z"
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
    - grantedAt: "2027-01-01T00:16:25Z"
      kind: CK8sControlPlane
      name: imaged-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:16:26Z"
        state: Applied
      written: true
    - hold:
        since: "2027-01-01T00:16:25Z"
        state: Applied
      kind: MachineDeployment
      name: imaged-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2027-01-01T00:16:26Z"
        state: Applied
      written: true
    phase: Progressing
    reason: ReplacementBlocked
    runningSince: "2027-01-01T00:16:24Z"
    since: "2027-01-01T00:16:26Z"
    startedAt: "2027-01-01T00:16:23Z"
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
    creationTimestamp: "2027-01-01T00:16:27Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-0bf9c
      fleet.windlass.dev/wave: canaries
    name: recovered-0bf9c-3eb4dc6c43
    namespace: fleet
    resourceVersion: "3046"
    uid: 990915c0-06c2-4066-b3f3-7f5db7958b7e
  spec:
    canary: true
    cluster:
      name: canary
      namespace: shop
      uid: 04584bb3-6c8d-4ec9-96aa-b2a2e9a8d237
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Wait
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: canary-cp
      role: ControlPlane
      target: clusterAPI=v1.34.2
      version: v1.34.2
    - kind: MachineDeployment
      name: canary-a
      role: Workers
      target: clusterAPI=v1.34.2
      version: v1.34.2
    position: 2
    rollout:
      name: recovered-0bf9c
      uid: 9db2cdba-ff69-4d9d-97ca-274d5c9a575a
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
      name: provider-canary-3eb4dc6c43
      uid: 3e10da21-6488-4b58-923f-83422c392604
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:27Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:27Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:27Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/canary-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: canary-cp-0
      owner: canary-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: canary-cp-1
      owner: canary-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: canary-cp-2
      owner: canary-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: canary-a-0
      owner: canary-a
      state: Idle
    maxAttempts: 3
    message: waiting for its turn in the wave
    observedGeneration: 1
    owners:
    - kind: CK8sControlPlane
      name: canary-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: canary-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Waiting
    settled: true
    since: "2027-01-01T00:16:27Z"
    summary:
      cluster: provider/shop/canary
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:27Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-0bf9c
      fleet.windlass.dev/wave: rest
    name: recovered-0bf9c-5f49e56bf2
    namespace: fleet
    resourceVersion: "3045"
    uid: f9a03482-e4fb-49cf-88e9-64447d94c71d
  spec:
    canary: false
    cluster:
      name: production
      namespace: shop
      uid: 635e9844-5e4c-4091-9af0-094baf0bf691
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Wait
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: production-cp
      role: ControlPlane
      target: clusterAPI=v1.34.2
      version: v1.34.2
    - kind: MachineDeployment
      name: production-a
      role: Workers
      target: clusterAPI=v1.34.2
      version: v1.34.2
    position: 3
    rollout:
      name: recovered-0bf9c
      uid: 9db2cdba-ff69-4d9d-97ca-274d5c9a575a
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
      name: provider-production-5f49e56bf2
      uid: 3d66c9aa-e8f2-4c1c-a2be-b4ef67b0aa10
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:27Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:27Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:27Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/production-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: production-cp-0
      owner: production-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: production-cp-1
      owner: production-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: production-cp-2
      owner: production-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: production-a-0
      owner: production-a
      state: Idle
    maxAttempts: 3
    message: waiting for its turn in the wave
    observedGeneration: 1
    owners:
    - kind: CK8sControlPlane
      name: production-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: production-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Waiting
    settled: true
    since: "2027-01-01T00:16:27Z"
    summary:
      cluster: provider/shop/production
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:27Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-0bf9c
      fleet.windlass.dev/wave: recovery
    name: recovered-0bf9c-a785ab1ecf
    namespace: fleet
    resourceVersion: "3114"
    uid: fd6bf311-3536-43cf-8d7d-b4873523ee74
  spec:
    canary: true
    cluster:
      name: broken
      namespace: shop
      uid: bdabdb4c-2a74-4df1-9505-7f8b018b7d00
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Run
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: broken-cp
      role: ControlPlane
      target: clusterAPI=v1.34.2
      version: v1.34.2
    - kind: MachineDeployment
      name: broken-a
      role: Workers
      target: clusterAPI=v1.34.2
      version: v1.34.2
    position: 1
    repair: true
    rollout:
      name: recovered-0bf9c
      uid: 9db2cdba-ff69-4d9d-97ca-274d5c9a575a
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
    wave: recovery
    workloadCluster:
      name: provider-broken-a785ab1ecf
      uid: 0600b1bf-2032-4ee5-b035-ca78186bf8ab
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:27Z"
      message: requesting the upgrade of CK8sControlPlane/broken-cp to v1.34.2
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:28Z"
      message: requesting the upgrade of CK8sControlPlane/broken-cp to v1.34.2
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:27Z"
      message: requesting the upgrade of CK8sControlPlane/broken-cp to v1.34.2
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/broken-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: broken-cp-0
      owner: broken-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: broken-cp-1
      owner: broken-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: broken-cp-2
      owner: broken-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: broken-a-0
      owner: broken-a
      state: Idle
    maxAttempts: 3
    message: requesting the upgrade of CK8sControlPlane/broken-cp to v1.34.2
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-01T00:16:28Z"
      kind: CK8sControlPlane
      name: broken-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:16:28Z"
        state: Sent
    - kind: MachineDeployment
      name: broken-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:16:28Z"
    since: "2027-01-01T00:16:28Z"
    startedAt: "2027-01-01T00:16:28Z"
    summary:
      cluster: provider/shop/broken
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
    creationTimestamp: "2027-01-01T00:16:19Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-2c445
      fleet.windlass.dev/wave: canaries
    name: recovered-2c445-3eb4dc6c43
    namespace: fleet
    resourceVersion: "3053"
    uid: 5fdf4fcf-1e84-46d5-b529-052fb28a322b
  spec:
    canary: true
    cluster:
      name: canary
      namespace: shop
      uid: 04584bb3-6c8d-4ec9-96aa-b2a2e9a8d237
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Wait
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: canary-cp
      role: ControlPlane
      target: clusterAPI=v1.34.1
      version: v1.34.1
    - kind: MachineDeployment
      name: canary-a
      role: Workers
      target: clusterAPI=v1.34.1
      version: v1.34.1
    position: 2
    rollout:
      name: recovered-2c445
      uid: d9dab969-8403-4393-b666-7be24832d64e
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
      name: provider-canary-3eb4dc6c43
      uid: 3e10da21-6488-4b58-923f-83422c392604
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for its turn in the wave
      observedGeneration: 2
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for its turn in the wave
      observedGeneration: 2
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for its turn in the wave
      observedGeneration: 2
      reason: Waiting
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/canary-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: canary-cp-0
      owner: canary-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: canary-cp-1
      owner: canary-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: canary-cp-2
      owner: canary-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: canary-a-0
      owner: canary-a
      state: Idle
    maxAttempts: 3
    message: waiting for its turn in the wave
    observedGeneration: 2
    owners:
    - kind: CK8sControlPlane
      name: canary-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: canary-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Waiting
    settled: true
    since: "2027-01-01T00:16:19Z"
    summary:
      cluster: provider/shop/canary
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:19Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-2c445
      fleet.windlass.dev/wave: rest
    name: recovered-2c445-5f49e56bf2
    namespace: fleet
    resourceVersion: "2526"
    uid: da523bf6-d162-4ab4-ac8a-3cf8dc86fc4d
  spec:
    canary: false
    cluster:
      name: production
      namespace: shop
      uid: 635e9844-5e4c-4091-9af0-094baf0bf691
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Wait
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: production-cp
      role: ControlPlane
      target: clusterAPI=v1.34.1
      version: v1.34.1
    - kind: MachineDeployment
      name: production-a
      role: Workers
      target: clusterAPI=v1.34.1
      version: v1.34.1
    position: 3
    rollout:
      name: recovered-2c445
      uid: d9dab969-8403-4393-b666-7be24832d64e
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
      name: provider-production-5f49e56bf2
      uid: 3d66c9aa-e8f2-4c1c-a2be-b4ef67b0aa10
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/production-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: production-cp-0
      owner: production-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: production-cp-1
      owner: production-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: production-cp-2
      owner: production-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: production-a-0
      owner: production-a
      state: Idle
    maxAttempts: 3
    message: waiting for its turn in the wave
    observedGeneration: 1
    owners:
    - kind: CK8sControlPlane
      name: production-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: production-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Waiting
    settled: true
    since: "2027-01-01T00:16:19Z"
    summary:
      cluster: provider/shop/production
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:19Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-2c445
      fleet.windlass.dev/wave: canaries
    name: recovered-2c445-a785ab1ecf
    namespace: fleet
    resourceVersion: "3077"
    uid: 15b9fb4c-53fa-426c-b41e-40dea5e0ff18
  spec:
    canary: true
    cluster:
      name: broken
      namespace: shop
      uid: bdabdb4c-2a74-4df1-9505-7f8b018b7d00
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Withdraw
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: broken-cp
      role: ControlPlane
      target: clusterAPI=v1.34.1
      version: v1.34.1
    - kind: MachineDeployment
      name: broken-a
      role: Workers
      target: clusterAPI=v1.34.1
      version: v1.34.1
    position: 1
    predicted:
      endAt: "2027-01-01T02:16:29Z"
      startAt: "2027-01-01T00:16:19Z"
    rollout:
      name: recovered-2c445
      uid: d9dab969-8403-4393-b666-7be24832d64e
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
      name: provider-broken-a785ab1ecf
      uid: 0600b1bf-2032-4ee5-b035-ca78186bf8ab
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: another client set spec.version of CK8sControlPlane/broken-cp to v1.33.4
        after the hub wrote the target. To keep that change, update spec.target of
        the policy. To overwrite it, stop that client from managing the field, then
        retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:26Z"
      message: another client set spec.version of CK8sControlPlane/broken-cp to v1.33.4
        after the hub wrote the target. To keep that change, update spec.target of
        the policy. To overwrite it, stop that client from managing the field, then
        retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:26Z"
      message: another client set spec.version of CK8sControlPlane/broken-cp to v1.33.4
        after the hub wrote the target. To keep that change, update spec.target of
        the policy. To overwrite it, stop that client from managing the field, then
        retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "True"
      type: Stalled
    currentMachine: CK8sControlPlane/broken-cp
    endedAt: "2027-01-01T00:16:26Z"
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: broken-cp-0
      owner: broken-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: broken-cp-1
      owner: broken-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: broken-cp-2
      owner: broken-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: broken-a-0
      owner: broken-a
      state: Idle
    maxAttempts: 3
    message: another client set spec.version of CK8sControlPlane/broken-cp to v1.33.4
      after the hub wrote the target. To keep that change, update spec.target of the
      policy. To overwrite it, stop that client from managing the field, then retry
      the cluster
    observedGeneration: 3
    owners:
    - grantedAt: "2027-01-01T00:16:23Z"
      kind: CK8sControlPlane
      name: broken-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:16:26Z"
        state: Reverted
      written: true
    - kind: MachineDeployment
      name: broken-a
      phase: Pending
      role: Workers
      total: 1
    phase: Failed
    reason: ChangedByOther
    runSeconds: 3
    settled: true
    since: "2027-01-01T00:16:26Z"
    startedAt: "2027-01-01T00:16:23Z"
    stopped: true
    summary:
      cluster: provider/shop/broken
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: act
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
      fleet.windlass.dev/rollout: rejected-4cb50
      fleet.windlass.dev/wave: rest
    name: rejected-4cb50-3f9a8ed87f
    namespace: fleet
    resourceVersion: "2436"
    uid: 21ad9761-8d69-4fc2-a9ae-7c5db0e092e5
  spec:
    canary: false
    cluster:
      name: rejected
      namespace: shop
      uid: 93305f3a-0544-4853-8398-73a816515b34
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
      endAt: "2027-01-01T02:16:28Z"
      startAt: "2027-01-01T00:16:18Z"
    rollout:
      name: rejected-4cb50
      uid: 615bbd83-18a7-4a8a-88d0-d2442cb10533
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
      name: beside-rejected-3f9a8ed87f
      uid: 070f82d1-4d12-4b77-b74d-fbc5ecfc7eb5
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:18Z"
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
    since: "2027-01-01T00:16:18Z"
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
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-ab3f7
      fleet.windlass.dev/wave: rest
    name: replaced-ab3f7-43d405794d
    namespace: fleet
    resourceVersion: "2496"
    uid: 3dcef05d-c7d9-40de-84e1-9290356ebce9
  spec:
    canary: false
    cluster:
      name: queued
      namespace: shop
      uid: dca2e630-6d5b-47a3-a06e-b2b69de10465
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
      name: replaced-ab3f7
      uid: 12dc41d9-2b28-4542-a07e-139e0006c2e4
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
      name: provider-queued-43d405794d
      uid: 121dc076-bba2-4756-955e-032a11a17f64
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:18Z"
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
    since: "2027-01-01T00:16:18Z"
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
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-ab3f7
      fleet.windlass.dev/wave: canaries
    name: replaced-ab3f7-b2d95b91d9
    namespace: fleet
    resourceVersion: "2649"
    uid: e6047776-c54a-451e-8551-cde5fa8e3c39
  spec:
    canary: true
    cluster:
      name: replaced
      namespace: shop
      uid: 1c8f00cc-e8c6-43f2-a895-486c8d57227b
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
      endAt: "2027-01-01T02:16:28Z"
      startAt: "2027-01-01T00:16:18Z"
    rollout:
      name: replaced-ab3f7
      uid: 12dc41d9-2b28-4542-a07e-139e0006c2e4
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
      name: provider-replaced-b2d95b91d9
      uid: 895592b7-5134-4e8b-9769-f12e2a7db6e4
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: requesting the upgrade of CK8sControlPlane/replaced-cp to v1.34.3
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: requesting the upgrade of CK8sControlPlane/replaced-cp to v1.34.3
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:18Z"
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
    - grantedAt: "2027-01-01T00:16:21Z"
      kind: CK8sControlPlane
      name: replaced-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:16:21Z"
        state: Sent
    - kind: MachineDeployment
      name: replaced-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:16:21Z"
    since: "2027-01-01T00:16:20Z"
    startedAt: "2027-01-01T00:16:20Z"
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
    creationTimestamp: "2027-01-01T00:16:19Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: substituted
      fleet.windlass.dev/rollout: substituted-a707e
      fleet.windlass.dev/wave: canaries
    name: substituted-a707e-95e5d5949b
    namespace: fleet
    resourceVersion: "2557"
    uid: ebc29d40-877a-40fa-88da-e4579699ef2d
  spec:
    canary: true
    cluster:
      name: stand-in
      namespace: shop
      uid: 6076538c-7f95-4b24-87ff-5726579d014a
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Wait
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: stand-in-cp
      role: ControlPlane
      target: clusterAPI=v1.34.2
      version: v1.34.2
    - kind: MachineDeployment
      name: stand-in-a
      role: Workers
      target: clusterAPI=v1.34.2
      version: v1.34.2
    position: 1
    predicted:
      endAt: "2027-01-01T02:16:29Z"
      startAt: "2027-01-01T00:16:19Z"
    rollout:
      name: substituted-a707e
      uid: ecfb1e1d-b9eb-4d22-9db0-25be2f30d852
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
      name: provider-stand-in-95e5d5949b
      uid: b8f0772d-59d9-4ffb-9f98-039b2ec93a33
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/stand-in-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: stand-in-cp-0
      owner: stand-in-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: stand-in-cp-1
      owner: stand-in-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: stand-in-cp-2
      owner: stand-in-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: stand-in-a-0
      owner: stand-in-a
      state: Idle
    maxAttempts: 3
    message: waiting for its turn in the wave
    observedGeneration: 1
    owners:
    - kind: CK8sControlPlane
      name: stand-in-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: stand-in-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Waiting
    settled: true
    since: "2027-01-01T00:16:19Z"
    summary:
      cluster: provider/shop/stand-in
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:19Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: substituted
      fleet.windlass.dev/rollout: substituted-a707e
      fleet.windlass.dev/wave: rest
    name: substituted-a707e-c6f591942f
    namespace: fleet
    resourceVersion: "2558"
    uid: 1f52f76c-afab-4f87-b2f6-2f9624bbd967
  spec:
    canary: false
    cluster:
      name: trailing
      namespace: shop
      uid: 87c79201-461e-431b-aa42-ddb64f9d9a85
    clusterAPI: {}
    from:
    - v1.33.4
    intent: Wait
    managementCluster: provider
    owners:
    - kind: CK8sControlPlane
      name: trailing-cp
      role: ControlPlane
      target: clusterAPI=v1.34.2
      version: v1.34.2
    - kind: MachineDeployment
      name: trailing-a
      role: Workers
      target: clusterAPI=v1.34.2
      version: v1.34.2
    position: 2
    rollout:
      name: substituted-a707e
      uid: ecfb1e1d-b9eb-4d22-9db0-25be2f30d852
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
      name: provider-trailing-c6f591942f
      uid: 7f798959-2314-42ee-979e-4947f6f4bae7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/trailing-cp
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: trailing-cp-0
      owner: trailing-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: trailing-cp-1
      owner: trailing-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: trailing-cp-2
      owner: trailing-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: trailing-a-0
      owner: trailing-a
      state: Idle
    maxAttempts: 3
    message: waiting for its turn in the wave
    observedGeneration: 1
    owners:
    - kind: CK8sControlPlane
      name: trailing-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: trailing-a
      phase: Pending
      role: Workers
      total: 1
    phase: Pending
    reason: Waiting
    settled: true
    since: "2027-01-01T00:16:19Z"
    summary:
      cluster: provider/shop/trailing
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
    creationTimestamp: "2027-01-01T00:16:20Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-after-block
      fleet.windlass.dev/rollout: waits-after-block-cc851
      fleet.windlass.dev/wave: rest
    name: waits-after-block-cc851-91b69a1773
    namespace: fleet
    resourceVersion: "3186"
    uid: 8770fef8-66a5-45b1-82ff-dcdf651d2a2a
  spec:
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: a3ba4a19-a470-4e20-818c-1a17a2352128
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
      name: waits-after-block-cc851
      uid: 9ff78fa2-11c2-4f8f-a6f1-4fb86b51bb45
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
      name: provider-idle-91b69a1773
      uid: c7a01384-d97c-4797-87c7-7afb2086f1ff
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:20Z"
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
    since: "2027-01-01T00:16:30Z"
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
    creationTimestamp: "2027-01-01T00:16:20Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-after-cancellation
      fleet.windlass.dev/rollout: waits-after-cancellation-49f8e
      fleet.windlass.dev/wave: rest
    name: waits-after-cancellation-49f8e-91b69a1773
    namespace: fleet
    resourceVersion: "3173"
    uid: 7ce72129-807f-4aa1-a3d3-434faec39b6f
  spec:
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: a3ba4a19-a470-4e20-818c-1a17a2352128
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
      name: waits-after-cancellation-49f8e
      uid: a1cc25ac-1d4d-43bc-a309-d3c52f560ef2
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
      name: provider-idle-91b69a1773
      uid: c7a01384-d97c-4797-87c7-7afb2086f1ff
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:20Z"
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
    since: "2027-01-01T00:16:30Z"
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
    creationTimestamp: "2027-01-01T00:16:19Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-blocked
      fleet.windlass.dev/rollout: waits-blocked-f2ed9
      fleet.windlass.dev/wave: rest
    name: waits-blocked-f2ed9-91b69a1773
    namespace: fleet
    resourceVersion: "3141"
    uid: 85d1e719-cb83-44d1-ba67-057c74891e25
  spec:
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: a3ba4a19-a470-4e20-818c-1a17a2352128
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
      name: waits-blocked-f2ed9
      uid: a6f0ba4a-2120-4e45-a602-f1573327e87b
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
      name: provider-idle-91b69a1773
      uid: c7a01384-d97c-4797-87c7-7afb2086f1ff
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:19Z"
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
    since: "2027-01-01T00:16:29Z"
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
    creationTimestamp: "2027-01-01T00:16:19Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-bce3a
      fleet.windlass.dev/wave: rest
    name: waits-cancelled-bce3a-91b69a1773
    namespace: fleet
    resourceVersion: "3130"
    uid: a04db60f-7631-4b20-b589-d2e80fb4a743
  spec:
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: a3ba4a19-a470-4e20-818c-1a17a2352128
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
      name: waits-cancelled-bce3a
      uid: 28db363f-80d1-4447-892f-1575dada0d0d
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
      name: provider-idle-91b69a1773
      uid: c7a01384-d97c-4797-87c7-7afb2086f1ff
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:19Z"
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
    since: "2027-01-01T00:16:29Z"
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
    creationTimestamp: "2027-01-01T00:16:20Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waits-continued
      fleet.windlass.dev/rollout: waits-continued-278c3
      fleet.windlass.dev/wave: rest
    name: waits-continued-278c3-c0c131eedf
    namespace: fleet
    resourceVersion: "2743"
    uid: 849cc5bf-8df7-4cb0-98f3-9084b1929569
  spec:
    canary: false
    cluster:
      name: waits-continued
      namespace: shop
      uid: a78dd9a9-8610-4918-a10f-5107b5a7752c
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
      endAt: "2027-01-01T02:16:30Z"
      startAt: "2027-01-01T00:16:20Z"
    rollout:
      name: waits-continued-278c3
      uid: 56228a43-a8cd-48c9-9a42-514322a7b4da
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
      name: k8sd-waits-continued-c0c131eedf
      uid: 305ac14b-9374-4e47-a04e-4360e61b4e39
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: requesting the upgrade of CK8sControlPlane/waits-continued-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:22Z"
      message: requesting the upgrade of CK8sControlPlane/waits-continued-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: requesting the upgrade of CK8sControlPlane/waits-continued-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Stalled
    currentMachine: waits-continued-cp-0
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-continued-cp-0
      owner: waits-continued-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-continued-cp-1
      owner: waits-continued-cp
      state: Idle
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
    maxAttempts: 3
    message: requesting the upgrade of CK8sControlPlane/waits-continued-cp to channel=1.33-classic/stable
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-01T00:16:22Z"
      kind: CK8sControlPlane
      name: waits-continued-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:16:22Z"
        state: Sent
    - kind: MachineDeployment
      name: waits-continued-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:16:22Z"
    since: "2027-01-01T00:16:22Z"
    startedAt: "2027-01-01T00:16:22Z"
    summary:
      cluster: k8sd/shop/waits-continued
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
    creationTimestamp: "2027-01-01T00:16:19Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waits-frozen
      fleet.windlass.dev/rollout: waits-frozen-7a139
      fleet.windlass.dev/wave: rest
    name: waits-frozen-7a139-91b69a1773
    namespace: fleet
    resourceVersion: "2698"
    uid: 2482f91e-cb23-40ee-a3ba-a14fe19ec57c
  spec:
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: a3ba4a19-a470-4e20-818c-1a17a2352128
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
      name: waits-frozen-7a139
      uid: 6b5dd4a3-65f0-4f9f-baba-c1b72b89b59e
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
      name: provider-idle-91b69a1773
      uid: c7a01384-d97c-4797-87c7-7afb2086f1ff
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:19Z"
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
    since: "2027-01-01T00:16:21Z"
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
    creationTimestamp: "2027-01-01T00:16:19Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-halted
      fleet.windlass.dev/rollout: waits-halted-ff863
      fleet.windlass.dev/wave: canaries
    name: waits-halted-ff863-da2ec57184
    namespace: fleet
    resourceVersion: "3220"
    uid: 03e73a1c-f0da-4473-a8c1-03184296a27f
  spec:
    canary: true
    cluster:
      name: waits-halted
      namespace: shop
      uid: 20fa0e70-e700-4c03-837f-321a67025822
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
      endAt: "2027-01-01T02:16:29Z"
      startAt: "2027-01-01T00:16:19Z"
    rollout:
      name: waits-halted-ff863
      uid: eb2e4c5d-82fe-4cd4-a52b-7f6ad54f0654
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
      name: provider-waits-halted-da2ec57184
      uid: 55b67ed4-64fa-4b28-ac1a-a7ef51337c69
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:29Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:29Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "True"
      type: Stalled
    currentMachine: CK8sControlPlane/waits-halted-cp
    endedAt: "2027-01-01T00:16:29Z"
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
    - grantedAt: "2027-01-01T00:16:22Z"
      kind: CK8sControlPlane
      name: waits-halted-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:16:29Z"
        state: Reverted
      written: true
    - kind: MachineDeployment
      name: waits-halted-a
      phase: Pending
      role: Workers
      total: 1
    phase: Failed
    reason: ChangedByOther
    runSeconds: 7
    settled: true
    since: "2027-01-01T00:16:29Z"
    startedAt: "2027-01-01T00:16:22Z"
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
    creationTimestamp: "2027-01-01T00:16:20Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waits-moved
      fleet.windlass.dev/rollout: waits-moved-135d9
      fleet.windlass.dev/wave: rest
    name: waits-moved-135d9-bdf6710bc8
    namespace: fleet
    resourceVersion: "2811"
    uid: 9818d63e-b9c8-4563-b156-2606cf69148b
  spec:
    canary: false
    cluster:
      name: waits-moved
      namespace: shop
      uid: 34986a6b-a14d-4614-9fde-a65e8c4e52aa
    from:
    - v1.33.4
    intent: Run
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
      endAt: "2027-01-01T02:16:30Z"
      startAt: "2027-01-01T00:16:20Z"
    rollout:
      name: waits-moved-135d9
      uid: 6e699384-ff77-4ccd-8049-2c5fc1218158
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
      name: k8sd-waits-moved-bdf6710bc8
      uid: cb96d1a0-945e-46c4-bd2f-2261f021226d
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: requesting the upgrade of CK8sControlPlane/waits-moved-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:22Z"
      message: requesting the upgrade of CK8sControlPlane/waits-moved-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: requesting the upgrade of CK8sControlPlane/waits-moved-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Stalled
    currentMachine: waits-moved-cp-0
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-moved-cp-0
      owner: waits-moved-cp
      state: Idle
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-moved-cp-1
      owner: waits-moved-cp
      state: Idle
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
    maxAttempts: 3
    message: requesting the upgrade of CK8sControlPlane/waits-moved-cp to channel=1.33-classic/stable
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-01T00:16:23Z"
      kind: CK8sControlPlane
      name: waits-moved-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:16:23Z"
        state: Sent
    - kind: MachineDeployment
      name: waits-moved-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:16:22Z"
    since: "2027-01-01T00:16:22Z"
    startedAt: "2027-01-01T00:16:22Z"
    summary:
      cluster: k8sd/shop/waits-moved
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:20Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waits-staging
      fleet.windlass.dev/rollout: waits-staging-021e9
      fleet.windlass.dev/wave: rest
    name: waits-staging-021e9-bb1f34fac9
    namespace: fleet
    resourceVersion: "3295"
    uid: e622a42b-5f53-4e0a-b7ba-cb5dc927ade8
  spec:
    canary: false
    cluster:
      name: waits-staging
      namespace: shop
      uid: cb3ae9ba-970a-40fe-be70-c492831f99a7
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
      name: waits-staging-cp
      role: ControlPlane
      target: clusterAPI=v1.33.4
      version: v1.33.4
    - kind: MachineDeployment
      name: waits-staging-a
      role: Workers
      target: clusterAPI=v1.33.4
      version: v1.33.4
    position: 1
    predicted:
      endAt: "2027-01-01T02:16:30Z"
      startAt: "2027-01-01T00:16:20Z"
    rollout:
      name: waits-staging-021e9
      uid: a9df86af-5011-41d5-a894-012cdb1e9208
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
      name: provider-waits-staging-bb1f34fac9
      uid: 7e7a2380-ea7f-4da3-8445-abd2c625253a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:41Z"
      message: 'verified in two reads; evidence: kubelet versions'
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:41Z"
      message: 'verified in two reads; evidence: kubelet versions'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:20Z"
      message: 'verified in two reads; evidence: kubelet versions'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2027-01-01T00:16:30Z"
    endedAt: "2027-01-01T00:16:41Z"
    lastProgressAt: "2027-01-01T00:16:31Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:16:31Z"
      kubelet: v1.33.4
      name: waits-staging-cp-1-new
      owner: waits-staging-cp
      release: clusterAPI=v1.33.4
      startedAt: "2027-01-01T00:16:30Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:16:31Z"
      kubelet: v1.33.4
      name: waits-staging-cp-2-new
      owner: waits-staging-cp
      release: clusterAPI=v1.33.4
      startedAt: "2027-01-01T00:16:31Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:16:31Z"
      kubelet: v1.33.4
      name: waits-staging-a-0-new
      owner: waits-staging-a
      release: clusterAPI=v1.33.4
      startedAt: "2027-01-01T00:16:31Z"
      state: Idle
    - architecture: amd64
      endedAt: "2027-01-01T00:16:30Z"
      kubelet: v1.33.4
      name: waits-staging-cp-0-new
      owner: waits-staging-cp
      release: clusterAPI=v1.33.4
      state: Idle
    maxAttempts: 3
    message: 'verified in two reads; evidence: kubelet versions'
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-01T00:16:26Z"
      kind: CK8sControlPlane
      name: waits-staging-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:16:27Z"
        state: Applied
      written: true
    - done: 1
      evidence:
      - source: Kubelets
      kind: MachineDeployment
      name: waits-staging-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-01T00:16:27Z"
        state: Applied
      written: true
    phase: Succeeded
    provenSince: "2027-01-01T00:16:31Z"
    reason: Proven
    runSeconds: 10
    settled: true
    since: "2027-01-01T00:16:41Z"
    startedAt: "2027-01-01T00:16:25Z"
    summary:
      cluster: provider/shop/waits-staging
      cp: 3/3
      tries: 1/3
      workers: 1/1
    versions:
    - architecture: amd64
      version: v1.33.4
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-a1dc2
      fleet.windlass.dev/wave: first
    name: waves-a1dc2-8a2dc4a0b3
    namespace: fleet
    resourceVersion: "2767"
    uid: 56ae45ef-ded1-4aa8-b05b-be08152657c8
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 45be0aed-32fb-4415-9e96-fafc8bb1048e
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
      endAt: "2027-01-01T02:16:28Z"
      startAt: "2027-01-01T00:16:18Z"
    rollout:
      name: waves-a1dc2
      uid: fb70a320-5539-4077-8efa-85dc103e862e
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
      name: agent-first-8a2dc4a0b3
      uid: 460bfd39-c7de-42cd-b3fa-74fa3d48760f
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:22Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:18Z"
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
    - grantedAt: "2027-01-01T00:16:22Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:16:22Z"
        state: Sent
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:16:22Z"
    since: "2027-01-01T00:16:22Z"
    startedAt: "2027-01-01T00:16:22Z"
    summary:
      cluster: agent/shop/first
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-a1dc2
      fleet.windlass.dev/wave: first
    name: waves-a1dc2-ae3ad85bad
    namespace: fleet
    resourceVersion: "2779"
    uid: 0b0155a8-46d7-4e67-8f9f-00bf3087935f
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: aaa183d0-4ffd-42f4-9ce8-4cda5ce45cd9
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
      endAt: "2027-01-01T02:16:28Z"
      startAt: "2027-01-01T00:16:18Z"
    rollout:
      name: waves-a1dc2
      uid: fb70a320-5539-4077-8efa-85dc103e862e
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
      name: beside-first-ae3ad85bad
      uid: 5c93d9e1-8d16-4709-945e-36e526497b43
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:22Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:18Z"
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
    - grantedAt: "2027-01-01T00:16:22Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:16:22Z"
        state: Sent
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:16:22Z"
    since: "2027-01-01T00:16:22Z"
    startedAt: "2027-01-01T00:16:22Z"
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
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-a1dc2
      fleet.windlass.dev/wave: rest
    name: waves-a1dc2-c129bbad44
    namespace: fleet
    resourceVersion: "2476"
    uid: 980b0d2d-9d7d-4b17-a396-77deb1e5455e
  spec:
    canary: false
    cluster:
      name: approved
      namespace: shop
      uid: 8061728d-6048-4d36-80d4-2f710cf386eb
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
      endAt: "2027-01-01T04:16:38Z"
      startAt: "2027-01-01T02:16:28Z"
    rollout:
      name: waves-a1dc2
      uid: fb70a320-5539-4077-8efa-85dc103e862e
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
      name: provider-approved-c129bbad44
      uid: 92469ff8-2ac2-4593-8540-a73136baec4e
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:18Z"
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
    since: "2027-01-01T00:16:18Z"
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
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-a1dc2
      fleet.windlass.dev/wave: first
    name: waves-a1dc2-d6a5ae8f24
    namespace: fleet
    resourceVersion: "2785"
    uid: 24a9e8f6-2670-4d78-8bcd-0856adf2e56d
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 7bed86c4-20ed-462e-bfe3-880687a018d3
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
      endAt: "2027-01-01T02:16:28Z"
      startAt: "2027-01-01T00:16:18Z"
    rollout:
      name: waves-a1dc2
      uid: fb70a320-5539-4077-8efa-85dc103e862e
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
      name: provider-first-d6a5ae8f24
      uid: d9888dc7-b2d7-4e6a-836c-2459ec11101b
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:22Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:18Z"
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
    - grantedAt: "2027-01-01T00:16:23Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:16:23Z"
        state: Sent
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:16:22Z"
    since: "2027-01-01T00:16:22Z"
    startedAt: "2027-01-01T00:16:22Z"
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
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-a1dc2
      fleet.windlass.dev/wave: first
    name: waves-a1dc2-ef845e3e70
    namespace: fleet
    resourceVersion: "2821"
    uid: 47ee2086-03d1-43c0-8034-921e45d98703
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 08b3f80d-8254-4c7c-b498-75a821fb050e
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
      endAt: "2027-01-01T02:16:28Z"
      startAt: "2027-01-01T00:16:18Z"
    rollout:
      name: waves-a1dc2
      uid: fb70a320-5539-4077-8efa-85dc103e862e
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
      name: k8sd-first-ef845e3e70
      uid: 37327dbb-62c3-4549-905e-8fbcc7e30bd8
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:16:22Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:16:18Z"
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
    - grantedAt: "2027-01-01T00:16:23Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:16:23Z"
        state: Sent
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:16:23Z"
    since: "2027-01-01T00:16:22Z"
    startedAt: "2027-01-01T00:16:22Z"
    summary:
      cluster: k8sd/shop/first
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T00:16:28Z"
    generation: 1
    name: recovered-recovery-approver
    namespace: fleet
    resourceVersion: "3080"
    uid: a6332ec4-6e3b-4efd-b1c5-a34bb3f8997f
  spec:
    by: approver
    decision: Approved
    planDigest: 274bcdbcc0f1d4060c5c06107d491fa889cfd588a22c8f14029c5de430b2c8f0
    reason: reviewed
    reference: CHG0042
    rollout: recovered-0bf9c
    wave: recovery
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:28Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T00:16:28Z"
    generation: 1
    name: recovered-rest-approver
    namespace: fleet
    resourceVersion: "3103"
    uid: 1cae2b57-881e-4db4-b77f-2b2efb2cf268
  spec:
    by: approver
    decision: Approved
    planDigest: 274bcdbcc0f1d4060c5c06107d491fa889cfd588a22c8f14029c5de430b2c8f0
    reason: reviewed
    reference: CHG0042
    rollout: recovered-0bf9c
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:28Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T00:16:24Z"
    generation: 1
    name: rejected-rest-approver
    namespace: fleet
    resourceVersion: "2874"
    uid: 94a95437-cdb9-460d-923b-2889efc85952
  spec:
    by: approver
    decision: Approved
    planDigest: 6c5790c68351b77511f6dd1e57010e54fb488645a1b60cb64fd47425a613bbf5
    reason: reviewed
    reference: CHG0042
    rollout: rejected-4cb50
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:24Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T00:16:23Z"
    generation: 1
    name: rejected-rest-objector
    namespace: fleet
    resourceVersion: "2848"
    uid: ac12e99f-7369-464e-adc3-00e161c452ba
  spec:
    by: objector
    decision: Rejected
    planDigest: 6c5790c68351b77511f6dd1e57010e54fb488645a1b60cb64fd47425a613bbf5
    reason: reviewed
    reference: CHG0042
    rollout: rejected-4cb50
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:24Z"
      message: no cluster of wave rest starts while this rejection exists
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T00:16:26Z"
    generation: 1
    name: substituted-rest-approver
    namespace: fleet
    resourceVersion: "2957"
    uid: 69164bd2-cb52-4e45-aa7c-5f13ef845742
  spec:
    by: approver
    decision: Approved
    planDigest: 6c44cd7590316c47eaf33553c7d8c9ad88aa59f5273e22e50268e0793ccef2fc
    reason: reviewed
    reference: CHG0042
    rollout: substituted-a707e
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:26Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T00:16:22Z"
    generation: 1
    name: waves-rest-approver
    namespace: fleet
    resourceVersion: "2774"
    uid: 650c8366-4b30-4129-9a50-7775fda16ee2
  spec:
    by: approver
    decision: Approved
    planDigest: f4dbc57221ba108e32f4d375ce6ea182fa9890dc122742ab6835c293bef4ea9a
    reason: reviewed
    reference: CHG0042
    rollout: waves-a1dc2
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:22Z"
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
    creationTimestamp: "2027-01-01T00:16:36Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-87ede
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-87ede-1
    namespace: fleet
    resourceVersion: "3264"
    uid: 48993f04-dd1e-4576-a075-6fa177584519
  spec:
    createdAt: "2027-01-01T00:16:17Z"
    digest: f2f5270ed40a59d56f6222d028eb546e7544d07d962f4b42dae1d72286ed4df8
    done: 1
    endedAt: "2027-01-01T00:16:36Z"
    message: 1 of 1 clusters succeeded
    part: 1
    parts: 2
    phase: Succeeded
    plan:
      committedAt: "2027-01-01T00:16:18Z"
      hash: 1410e2459858e9fcf6fff85bc40869480e01c367935887bd138d72b1827287e0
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
      name: ended-87ede
      uid: 2cc0fb65-ba15-47b5-b187-0955c51aad67
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:16:18Z"
    target: channel=1.33-classic/stable
    version: v1.33.9
    waves:
    - closedAt: "2027-01-01T00:16:36Z"
      completedAt: "2027-01-01T00:16:36Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-01T00:16:21Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:36Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-87ede
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-87ede-2
    namespace: fleet
    resourceVersion: "3263"
    uid: 04f8e054-b168-4a89-a637-49a287cee402
  spec:
    clusters:
    - attempts: 1
      endedAt: "2027-01-01T00:16:36Z"
      from:
      - v1.33.4
      message: 'verified in two reads; evidence: kubelet versions'
      name: k8sd/shop/ended
      reason: Proven
      result: Succeeded
      startedAt: "2027-01-01T00:16:18Z"
      to:
      - v1.33.9
      uid: b5697aca-7b81-47af-b7d0-b4eb2235b2d0
      wave: rest
      windows: 1
    part: 2
    parts: 2
    rollout:
      name: ended-87ede
      uid: 2cc0fb65-ba15-47b5-b187-0955c51aad67
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-2c445
      fleet.windlass.dev/target: 7aefd5b19e06cfbf831e
    name: recovered-2c445-1
    namespace: fleet
    resourceVersion: "3098"
    uid: 1299c14e-6b70-4614-835c-a0f0f4c1516a
  spec:
    createdAt: "2027-01-01T00:16:18Z"
    digest: c0d0bf1dd9abe707aeb183aa3efd556e735b7ab89b5f896155dd72b952e02b06
    endedAt: "2027-01-01T00:16:28Z"
    failed: 1
    message: 'a newer rollout of the policy takes over: withdrawing 1 cluster in progress,
      2 not started'
    part: 1
    parts: 2
    phase: Superseded
    plan:
      committedAt: "2027-01-01T00:16:20Z"
      hash: c0bf2e9d66cf868eb38ae51e0a4aa74c18835cdfd4ef5b297656e0ec513e3a4b
      minor: 3
      total: 3
    policy: recovered
    policySpec: |
      anyTime: true
      canaries:
        names:
        - provider/shop/broken
        - provider/shop/canary
        soakDuration: 1h0m0s
      change:
        reference: CHG0042
        requestedBy: requester
      clusters:
        names:
        - provider/shop/broken
        - provider/shop/canary
        - provider/shop/production
      recovery: Automatic
      target:
        clusterAPI: {}
        follow:
          catalog: patches
          upTo: v1.34
        minorUpgrade: Allow
      waves:
      - approval:
          count: 1
        name: rest
        rest: true
        soakDuration: 2h0m0s
    reason: Superseded
    reference: CHG0042
    requestedBy: requester
    rollout:
      name: recovered-2c445
      uid: d9dab969-8403-4393-b666-7be24832d64e
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":3600000000000},{"name":"rest","maxConcurrency":1,"soak":7200000000000,"approvals":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"requester"}'
    startedAt: "2027-01-01T00:16:22Z"
    target: clusterAPI=v1.34.1
    version: v1.34.1
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      pending: 1
      phase: Progressing
      planned: 2
      startedAt: "2027-01-01T00:16:26Z"
    - approvals:
        given: 0
        needed: 1
      maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-2c445
      fleet.windlass.dev/target: 7aefd5b19e06cfbf831e
    name: recovered-2c445-2
    namespace: fleet
    resourceVersion: "3094"
    uid: 179f3bb6-b84a-4b63-99b5-7dcf2931c531
  spec:
    clusters:
    - endedAt: "2027-01-01T00:16:26Z"
      from:
      - v1.33.4
      message: another client set spec.version of CK8sControlPlane/broken-cp to v1.33.4
        after the hub wrote the target. To keep that change, update spec.target of
        the policy. To overwrite it, stop that client from managing the field, then
        retry the cluster
      name: provider/shop/broken
      reason: ChangedByOther
      result: Failed
      startedAt: "2027-01-01T00:16:23Z"
      to:
      - v1.33.4
      uid: bdabdb4c-2a74-4df1-9505-7f8b018b7d00
      wave: canaries
    - from:
      - v1.33.4
      message: waiting for its turn in the wave
      name: provider/shop/canary
      reason: Waiting
      result: Pending
      uid: 04584bb3-6c8d-4ec9-96aa-b2a2e9a8d237
      wave: canaries
    - from:
      - v1.33.4
      message: waiting for its turn in the wave
      name: provider/shop/production
      reason: Waiting
      result: Pending
      uid: 635e9844-5e4c-4091-9af0-094baf0bf691
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: recovered-2c445
      uid: d9dab969-8403-4393-b666-7be24832d64e
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:30Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-after-block
      fleet.windlass.dev/rollout: waits-after-block-cc851
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-after-block-cc851-1
    namespace: fleet
    resourceVersion: "3194"
    uid: b88b96e1-667a-4d83-9b4b-ed2aeb99c807
  spec:
    actions:
    - at: "2027-01-01T00:16:30Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-after-block
      reason: wrong image
      reference: CHG0042
      specHash: 51516d3cd04e349c
      uid: c10ab9c1-b9fa-43c8-9d92-ec06340af04e
      verb: Cancel
    createdAt: "2027-01-01T00:16:19Z"
    digest: 7bb45a36d22af5ef6235daa87bd0eca78fc0b7ae3b6400812adf6033e4fd41ba
    endedAt: "2027-01-01T00:16:30Z"
    freezes:
    - by: operator
      effect: NoNewMachines
      from: "2027-01-01T00:16:18Z"
      name: waits-frozen
      reason: the policies below wait; see test/released/waits.go
      reference: CHG0042
      scope: clusters provider/shop/idle
    message: 'cancelled by operator: wrong image'
    part: 1
    parts: 2
    phase: Cancelled
    plan:
      committedAt: "2027-01-01T00:16:21Z"
      hash: 119a098853cdff61cc4b5aa484794ef3a67391f375655c0a0efc1f1fd83f184c
      patch: 1
      total: 1
    policy: waits-after-block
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
          catalog: waits-after-block
      waves:
      - name: rest
        rest: true
    reason: Cancelled
    rollout:
      name: waits-after-block-cc851
      uid: 9ff78fa2-11c2-4f8f-a6f1-4fb86b51bb45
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
    creationTimestamp: "2027-01-01T00:16:30Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-after-block
      fleet.windlass.dev/rollout: waits-after-block-cc851
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-after-block-cc851-2
    namespace: fleet
    resourceVersion: "3193"
    uid: fcf0f242-af03-4c7f-bf60-ce6ada5eb1e1
  spec:
    clusters:
    - from:
      - v1.33.4
      message: waiting for its turn in the wave
      name: provider/shop/idle
      reason: Waiting
      result: Pending
      uid: a3ba4a19-a470-4e20-818c-1a17a2352128
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: waits-after-block-cc851
      uid: 9ff78fa2-11c2-4f8f-a6f1-4fb86b51bb45
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:30Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-after-cancellation
      fleet.windlass.dev/rollout: waits-after-cancellation-49f8e
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-after-cancellation-49f8e-1
    namespace: fleet
    resourceVersion: "3170"
    uid: c0dd7b1b-3588-440b-a4a5-72a106d649ce
  spec:
    actions:
    - at: "2027-01-01T00:16:29Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-after-cancellation
      reason: wrong image
      reference: CHG0042
      specHash: e039ee2ffcb0ef1e
      uid: a8ef6a74-af54-4d4d-91ba-959d61f34308
      verb: Cancel
    createdAt: "2027-01-01T00:16:19Z"
    digest: d5a03c8639c4fa845e7971eabf7c8c9a8ed7ead0dffe36fd0d52303c2a3c3bc8
    endedAt: "2027-01-01T00:16:30Z"
    freezes:
    - by: operator
      effect: NoNewMachines
      from: "2027-01-01T00:16:18Z"
      name: waits-frozen
      reason: the policies below wait; see test/released/waits.go
      reference: CHG0042
      scope: clusters provider/shop/idle
    message: 'cancelled by operator: wrong image'
    part: 1
    parts: 2
    phase: Cancelled
    plan:
      committedAt: "2027-01-01T00:16:21Z"
      hash: 119a098853cdff61cc4b5aa484794ef3a67391f375655c0a0efc1f1fd83f184c
      patch: 1
      total: 1
    policy: waits-after-cancellation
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
          catalog: waits-after-cancellation
      waves:
      - name: rest
        rest: true
    reason: Cancelled
    rollout:
      name: waits-after-cancellation-49f8e
      uid: a1cc25ac-1d4d-43bc-a309-d3c52f560ef2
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
    creationTimestamp: "2027-01-01T00:16:30Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-after-cancellation
      fleet.windlass.dev/rollout: waits-after-cancellation-49f8e
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-after-cancellation-49f8e-2
    namespace: fleet
    resourceVersion: "3168"
    uid: 7d05ba30-2bac-463c-8977-6c6ebda7407e
  spec:
    clusters:
    - from:
      - v1.33.4
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      name: provider/shop/idle
      reason: Frozen
      result: Pending
      uid: a3ba4a19-a470-4e20-818c-1a17a2352128
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: waits-after-cancellation-49f8e
      uid: a1cc25ac-1d4d-43bc-a309-d3c52f560ef2
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:29Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-bce3a
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-cancelled-bce3a-1
    namespace: fleet
    resourceVersion: "3126"
    uid: 5da6dd11-fc3a-4fd2-a029-1d6c02df0cf8
  spec:
    actions:
    - at: "2027-01-01T00:16:29Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-cancelled
      reason: wrong image
      reference: CHG0042
      specHash: 12e551456696fde1
      uid: 1abd2db4-67ca-43f4-ab4e-438f1973c872
      verb: Cancel
    createdAt: "2027-01-01T00:16:18Z"
    digest: 1fe650ad61e30402e7e7da478a09ee0e71f39c08747ba6c554ef8072fe953576
    endedAt: "2027-01-01T00:16:29Z"
    freezes:
    - by: operator
      effect: NoNewMachines
      from: "2027-01-01T00:16:18Z"
      name: waits-frozen
      reason: the policies below wait; see test/released/waits.go
      reference: CHG0042
      scope: clusters provider/shop/idle
    message: 'cancelled by operator: wrong image'
    part: 1
    parts: 2
    phase: Cancelled
    plan:
      committedAt: "2027-01-01T00:16:20Z"
      hash: 119a098853cdff61cc4b5aa484794ef3a67391f375655c0a0efc1f1fd83f184c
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
      name: waits-cancelled-bce3a
      uid: 28db363f-80d1-4447-892f-1575dada0d0d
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
    creationTimestamp: "2027-01-01T00:16:29Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-bce3a
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-cancelled-bce3a-2
    namespace: fleet
    resourceVersion: "3125"
    uid: 021e6563-0218-4201-98bc-e57124b81bb8
  spec:
    clusters:
    - from:
      - v1.33.4
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      name: provider/shop/idle
      reason: Frozen
      result: Pending
      uid: a3ba4a19-a470-4e20-818c-1a17a2352128
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: waits-cancelled-bce3a
      uid: 28db363f-80d1-4447-892f-1575dada0d0d
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-staging
      fleet.windlass.dev/rollout: waits-staging-021e9
      fleet.windlass.dev/target: 0aa250addbe5e6b00ca7
    name: waits-staging-021e9-1
    namespace: fleet
    resourceVersion: "3299"
    uid: ca908f5c-3592-4420-8d69-fcfd0140f854
  spec:
    createdAt: "2027-01-01T00:16:19Z"
    digest: b40de9ae2b70076f22cda6a3f5c93f689ecc72027eb62ed3ea4707ce5b5d4aea
    done: 1
    endedAt: "2027-01-01T00:16:41Z"
    message: 1 of 1 clusters succeeded
    part: 1
    parts: 2
    phase: Succeeded
    plan:
      committedAt: "2027-01-01T00:16:21Z"
      hash: c116c72cc8a3d1789e6e7adb34faa0469e75cb4c7929ee0355bd607b89607476
      patch: 1
      total: 1
    policy: waits-staging
    policySpec: |
      anyTime: true
      canaries:
        none: true
      clusters:
        names:
        - provider/shop/waits-staging
      target:
        clusterAPI:
          variables:
          - name: image
            value: ${values.image}
        follow:
          catalog: waits-staging
      waves:
      - name: rest
        rest: true
    reason: Succeeded
    rollout:
      name: waits-staging-021e9
      uid: a9df86af-5011-41d5-a894-012cdb1e9208
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:16:24Z"
    target: clusterAPI=v1.33.4
    values:
    - clusters:
        matchLabels:
          name: idle
      name: image
      value: image-june
    - name: image
      value: image-july
    version: v1.33.4
    waves:
    - closedAt: "2027-01-01T00:16:41Z"
      completedAt: "2027-01-01T00:16:41Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-01T00:16:26Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:16:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-staging
      fleet.windlass.dev/rollout: waits-staging-021e9
      fleet.windlass.dev/target: 0aa250addbe5e6b00ca7
    name: waits-staging-021e9-2
    namespace: fleet
    resourceVersion: "3298"
    uid: 03946de1-82d4-412e-88e5-21b8e7282f88
  spec:
    clusters:
    - attempts: 1
      endedAt: "2027-01-01T00:16:41Z"
      from:
      - v1.33.4
      message: 'verified in two reads; evidence: kubelet versions'
      name: provider/shop/waits-staging
      reason: Proven
      result: Succeeded
      startedAt: "2027-01-01T00:16:25Z"
      to:
      - v1.33.4
      uid: cb3ae9ba-970a-40fe-be70-c492831f99a7
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
      windows: 1
    part: 2
    parts: 2
    rollout:
      name: waits-staging-021e9
      uid: a9df86af-5011-41d5-a894-012cdb1e9208
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:16:17Z"
    generation: 1
    name: images
    namespace: fleet
    resourceVersion: "2396"
    uid: f5865f05-0b06-428c-beda-8a9590dfca46
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:17Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-01T00:16:17Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:16:17Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:16:17Z"
    generation: 2
    name: patches
    namespace: fleet
    resourceVersion: "3004"
    uid: 86c65141-f9fe-4d68-b6ac-bc9802323153
  spec:
    versions:
    - version: v1.34.1
    - version: v1.34.2
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:17Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T00:16:26Z"
      version: v1.34.2
    - firstSeen: "2027-01-01T00:16:17Z"
      version: v1.34.1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 3
    name: waits-after-block
    namespace: fleet
    resourceVersion: "3202"
    uid: 1c30f76e-9e0c-4bb7-8fe9-e1c35b71dfe3
  spec:
    versions:
    - blocked: true
      values:
      - name: image
        value: image-july
      version: v1.33.7
    - values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 3
    versions:
    - firstSeen: "2027-01-01T00:16:18Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:16:18Z"
      version: v1.33.7
    - firstSeen: "2027-01-01T00:16:30Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:16:30Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 2
    name: waits-after-cancellation
    namespace: fleet
    resourceVersion: "3178"
    uid: 1564f4a1-7665-4783-929a-4eef8ce1be0f
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.7
    - values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T00:16:18Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:16:18Z"
      version: v1.33.7
    - firstSeen: "2027-01-01T00:16:30Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:16:30Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 2
    name: waits-blocked
    namespace: fleet
    resourceVersion: "3137"
    uid: f2e82cfb-f5db-4e36-8af8-6f53c1b8600b
  spec:
    versions:
    - blocked: true
      values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T00:16:18Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:16:18Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "2426"
    uid: 03009895-a63f-4471-b102-494df8025010
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-01T00:16:18Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:16:18Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 2
    name: waits-continued
    namespace: fleet
    resourceVersion: "3164"
    uid: bacc14d8-f5d2-4df0-bddb-7d5941ccc11e
  spec:
    versions:
    - version: v1.33.9
    - version: v1.33.10
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T00:16:29Z"
      version: v1.33.10
    - firstSeen: "2027-01-01T00:16:18Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 2
    name: waits-moved
    namespace: fleet
    resourceVersion: "3161"
    uid: dd45c372-8418-421c-bb8c-5ac6a0aec7a4
  spec:
    versions:
    - version: v1.33.9
    - version: v1.33.10
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T00:16:29Z"
      version: v1.33.10
    - firstSeen: "2027-01-01T00:16:18Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 2
    name: waits-staging
    namespace: fleet
    resourceVersion: "3307"
    uid: 02c70fef-a0bf-4d48-a055-cb5b66efde1b
  spec:
    versions:
    - values:
      - clusters:
          matchLabels:
            name: idle
        name: image
        value: image-august
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T00:16:18Z"
      values:
      - fingerprint: image=1fd0c855054e00ccd770dd331b39a0
        since: "2027-01-01T00:16:41Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    name: waits-without-value
    namespace: fleet
    resourceVersion: "2410"
    uid: 87b9ca3d-f0a9-4902-bbf2-9456ee0e25b2
  spec:
    versions:
    - version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-01T00:16:18Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterRepository
  metadata:
    creationTimestamp: "2027-01-01T00:16:17Z"
    generation: 1
    name: clusters
    namespace: fleet
    resourceVersion: "2549"
    uid: 57620cc5-db91-489d-803f-9107991b8c9c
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
    - lastTransitionTime: "2027-01-01T00:16:19Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Freeze
  metadata:
    creationTimestamp: "2027-01-01T00:16:18Z"
    generation: 1
    name: waits-frozen
    namespace: fleet
    resourceVersion: "2406"
    uid: 1592c78b-b83e-41ee-8acf-f12cc35e23f4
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
    - lastTransitionTime: "2027-01-01T00:16:18Z"
      message: 'no machine starts until further notice: the policies below wait; see
        test/released/waits.go (operator)'
      observedGeneration: 1
      reason: InForce
      status: "True"
      type: Active
    - lastTransitionTime: "2027-01-01T00:16:18Z"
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
    creationTimestamp: "2027-01-01T00:16:30Z"
    generation: 1
    name: waits-after-block
    namespace: fleet
    resourceVersion: "3198"
    uid: c10ab9c1-b9fa-43c8-9d92-ec06340af04e
  spec:
    by: operator
    reason: wrong image
    reference: CHG0042
    rollout: waits-after-block-cc851
    verb: Cancel
  status:
    at: "2027-01-01T00:16:30Z"
    message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-01T00:16:29Z"
    generation: 1
    name: waits-after-cancellation
    namespace: fleet
    resourceVersion: "3175"
    uid: a8ef6a74-af54-4d4d-91ba-959d61f34308
  spec:
    by: operator
    reason: wrong image
    reference: CHG0042
    rollout: waits-after-cancellation-49f8e
    verb: Cancel
  status:
    at: "2027-01-01T00:16:29Z"
    message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-01T00:16:29Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "3131"
    uid: 1abd2db4-67ca-43f4-ab4e-438f1973c872
  spec:
    by: operator
    reason: wrong image
    reference: CHG0042
    rollout: waits-cancelled-bce3a
    verb: Cancel
  status:
    at: "2027-01-01T00:16:29Z"
    message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
    result: Done
members:
  agent:
    clusterID: b869d900-f191-4f28-b596-12170b0f3b90
    locks:
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/4aa4ece2-5c31-40dd-a76c-1996eab947a3
        creationTimestamp: "2027-01-01T00:16:24Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 45be0aed-32fb-4415-9e96-fafc8bb1048e
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-a1dc2","uid":"56ae45ef-ded1-4aa8-b05b-be08152657c8","cluster":"45be0aed-32fb-4415-9e96-fafc8bb1048e","since":"2027-01-01T00:16:22Z"}'
          windlass.dev/start-before: "2027-01-01T01:16:22Z"
        name: first
        namespace: shop
        uid: 45be0aed-32fb-4415-9e96-fafc8bb1048e
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/56ae45ef-ded1-4aa8-b05b-be08152657c8
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
        name: first-cp
        namespace: shop
        uid: 4a1126c4-4814-463d-9c4a-c436837979d6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: b5284372-5b66-4682-b271-c646515c246d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 4d3db2c4-e962-42d0-91ca-8690d9a0139e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: c911b456-8449-4975-bef9-79fc14d3593a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:16:24.550967922Z"}'
          windlass.dev/holder: eu/56ae45ef-ded1-4aa8-b05b-be08152657c8
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 4aa4ece2-5c31-40dd-a76c-1996eab947a3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 0c04e0b5-3743-4f00-a137-f5763a9f8f77
  beside:
    clusterID: 286dfdbf-8417-4ee9-ae69-1f384c905dff
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-a1dc2","uid":"0b0155a8-46d7-4e67-8f9f-00bf3087935f","cluster":"aaa183d0-4ffd-42f4-9ce8-4cda5ce45cd9","since":"2027-01-01T00:16:22Z"}'
          windlass.dev/start-before: "2027-01-01T01:16:22Z"
        name: first
        namespace: shop
        uid: aaa183d0-4ffd-42f4-9ce8-4cda5ce45cd9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: rejected
        namespace: shop
        uid: 93305f3a-0544-4853-8398-73a816515b34
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/0b0155a8-46d7-4e67-8f9f-00bf3087935f
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 0958710e-fcac-41b7-ba11-c989f69c72e1
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: rejected-cp
        namespace: shop
        uid: 3b6d98ed-019e-41b3-b96c-0d7fbcddf891
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/holder: eu/0b0155a8-46d7-4e67-8f9f-00bf3087935f
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-a
        namespace: shop
        uid: 54a800d6-06ab-4769-a618-f3a34c76dd93
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: rejected-a
        namespace: shop
        uid: 57399840-b457-4950-81c4-18521fd27077
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:16:28.930225646Z"}'
          windlass.dev/holder: eu/0b0155a8-46d7-4e67-8f9f-00bf3087935f
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-a-0
        namespace: shop
        uid: e6eef710-547a-425b-a781-d6af8165a999
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 383abac9-bf79-4b05-9efa-d362521f6405
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-1
        namespace: shop
        uid: 01947ae2-e32a-41af-8cae-1b22173bbd90
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-2
        namespace: shop
        uid: 8f169599-8c44-46ff-9dd2-0d38d33fe374
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-a-0
        namespace: shop
        uid: 5ded9f3d-a171-4fe0-bc6e-97c9eafced9e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-0
        namespace: shop
        uid: b79bd0a8-de5e-4655-9d99-0aa82ecaa650
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-1
        namespace: shop
        uid: 68c9b146-f90b-4ffb-a292-8036dc1f7837
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-2
        namespace: shop
        uid: 88a56c22-3ede-4a78-9f95-e3252e442016
  k8sd:
    clusterID: 3fac952d-ae96-41e4-902d-3e1e711e5306
    locks:
    - data:
        lock-information: '{"machineName":"canceled-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: canceled-cp-1/41a506d2-3662-4b1e-9c98-d3cd88fad341
        creationTimestamp: "2027-01-01T00:16:22Z"
        labels:
          cluster.x-k8s.io/cluster-name: canceled
        name: canceled-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: canceled
          uid: 6216a088-3e72-45a1-8164-023b831b51fe
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/7dcb3de3-b823-4426-ac3e-d4aabcd14b7c
        creationTimestamp: "2027-01-01T00:16:28Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 08b3f80d-8254-4c7c-b498-75a821fb050e
    - data:
        lock-information: '{"machineName":"waits-continued-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: waits-continued-cp-1/c13b1c1e-067b-4bd1-b498-e951a21f1e86
        creationTimestamp: "2027-01-01T00:16:27Z"
        labels:
          cluster.x-k8s.io/cluster-name: waits-continued
        name: waits-continued-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: waits-continued
          uid: a78dd9a9-8610-4918-a10f-5107b5a7752c
    - data:
        lock-information: '{"machineName":"waits-moved-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: waits-moved-cp-1/1b4fa1ff-f419-48a1-b867-04e9d10e771a
        creationTimestamp: "2027-01-01T00:16:27Z"
        labels:
          cluster.x-k8s.io/cluster-name: waits-moved
        name: waits-moved-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: waits-moved
          uid: 34986a6b-a14d-4614-9fde-a65e8c4e52aa
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/canceled-b52b2","uid":"256b9316-f2fc-49b0-8f1a-18b8708de62e","cluster":"6216a088-3e72-45a1-8164-023b831b51fe","since":"2027-01-01T00:16:20Z"}'
          windlass.dev/start-before: "2027-01-01T01:16:20Z"
        name: canceled
        namespace: shop
        uid: 6216a088-3e72-45a1-8164-023b831b51fe
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: ended
        namespace: shop
        uid: b5697aca-7b81-47af-b7d0-b4eb2235b2d0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-a1dc2","uid":"47ee2086-03d1-43c0-8034-921e45d98703","cluster":"08b3f80d-8254-4c7c-b498-75a821fb050e","since":"2027-01-01T00:16:22Z"}'
          windlass.dev/start-before: "2027-01-01T01:16:23Z"
        name: first
        namespace: shop
        uid: 08b3f80d-8254-4c7c-b498-75a821fb050e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waits-continued-278c3","uid":"849cc5bf-8df7-4cb0-98f3-9084b1929569","cluster":"a78dd9a9-8610-4918-a10f-5107b5a7752c","since":"2027-01-01T00:16:22Z"}'
          windlass.dev/start-before: "2027-01-01T01:16:22Z"
        name: waits-continued
        namespace: shop
        uid: a78dd9a9-8610-4918-a10f-5107b5a7752c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waits-moved-135d9","uid":"9818d63e-b9c8-4563-b156-2606cf69148b","cluster":"34986a6b-a14d-4614-9fde-a65e8c4e52aa","since":"2027-01-01T00:16:22Z"}'
          windlass.dev/start-before: "2027-01-01T01:16:22Z"
        name: waits-moved
        namespace: shop
        uid: 34986a6b-a14d-4614-9fde-a65e8c4e52aa
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/256b9316-f2fc-49b0-8f1a-18b8708de62e
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: canceled-cp
        namespace: shop
        uid: be2a4dce-c407-45f8-9305-143b16e2850c
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp
        namespace: shop
        uid: 5b485849-fcee-494e-aa98-06a1c641eef9
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/47ee2086-03d1-43c0-8034-921e45d98703
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: b28e03b9-6e4c-4d5d-951a-77ec069aef83
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/849cc5bf-8df7-4cb0-98f3-9084b1929569
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: waits-continued-cp
        namespace: shop
        uid: fd92bc4c-0449-444a-a303-1972d4701505
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/9818d63e-b9c8-4563-b156-2606cf69148b
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: waits-moved-cp
        namespace: shop
        uid: 8b4fdfd9-ad0f-47db-8677-3603802dcfba
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: canceled-a
        namespace: shop
        uid: f3f24408-4054-40e8-a129-eb82d7187362
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-a
        namespace: shop
        uid: 0fb176a7-df5b-4544-b48d-fd6bbbc249f1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 1520e477-6ca7-488c-8b06-17c5b888bc00
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-continued-a
        namespace: shop
        uid: 1a99ca92-d56b-4071-9ca2-d736937efdca
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-moved-a
        namespace: shop
        uid: d8390e05-e048-4870-90ec-81cb22a9a2b1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-a-0
        namespace: shop
        uid: bf1e0dfb-78c0-42ef-8a07-df4af3c19e13
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: canceled-cp-0
        namespace: shop
        uid: 2cf6c37c-40b3-4ee7-838d-5c172dc6c4c6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:16:22.950678583Z"}'
          windlass.dev/holder: eu/256b9316-f2fc-49b0-8f1a-18b8708de62e
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: canceled-cp-1
        namespace: shop
        uid: 41a506d2-3662-4b1e-9c98-d3cd88fad341
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-cp-2
        namespace: shop
        uid: 29324000-84c8-4653-87c5-bbefd19f333f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-a-0
        namespace: shop
        uid: 5de395ab-85ab-4cfc-a4cc-4bd76a6d6d4e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp-0
        namespace: shop
        uid: 4744c8eb-9e12-4e63-90eb-c4f490d1eb38
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp-1
        namespace: shop
        uid: 72c6e281-a8c6-4314-a413-c4f2e13ccbb7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp-2
        namespace: shop
        uid: 83d2a59b-67a3-4d9b-95ec-99f8e87d8bdb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: fce6680a-829c-4f47-8aa7-b80d5963ef46
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 37eef522-6c22-4b7d-b814-dd00d7f657b5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:16:28.131701269Z"}'
          windlass.dev/holder: eu/47ee2086-03d1-43c0-8034-921e45d98703
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 7dcb3de3-b823-4426-ac3e-d4aabcd14b7c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 981c1f11-9e1a-4fb0-a500-ac355e683a8e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-continued-a-0
        namespace: shop
        uid: 543fa012-43ac-4ea6-bfbe-396dea28221c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: waits-continued-cp-0
        namespace: shop
        uid: 3b0687e8-933a-4607-9c77-54af6338cf0f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:16:27.745755842Z"}'
          windlass.dev/holder: eu/849cc5bf-8df7-4cb0-98f3-9084b1929569
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: waits-continued-cp-1
        namespace: shop
        uid: c13b1c1e-067b-4bd1-b498-e951a21f1e86
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-continued-cp-2
        namespace: shop
        uid: c33d87e4-0aae-4601-80d5-c1f27ba1edea
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-moved-a-0
        namespace: shop
        uid: 301b6035-8c65-45ef-a05b-d203eaa57759
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: waits-moved-cp-0
        namespace: shop
        uid: 13112b06-6cb5-49c2-96c9-f2e818176477
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:16:28.064371552Z"}'
          windlass.dev/holder: eu/9818d63e-b9c8-4563-b156-2606cf69148b
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: waits-moved-cp-1
        namespace: shop
        uid: 1b4fa1ff-f419-48a1-b867-04e9d10e771a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-moved-cp-2
        namespace: shop
        uid: 59db04b5-a079-4bda-9a0c-30e61a087586
  provider:
    clusterID: 801573b2-db1a-4669-9b3c-caeb12b382b2
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: approved
        namespace: shop
        uid: 8061728d-6048-4d36-80d4-2f710cf386eb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/recovered-0bf9c","uid":"fd6bf311-3536-43cf-8d7d-b4873523ee74","cluster":"bdabdb4c-2a74-4df1-9505-7f8b018b7d00","since":"2027-01-01T00:16:28Z"}'
        name: broken
        namespace: shop
        uid: bdabdb4c-2a74-4df1-9505-7f8b018b7d00
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: canary
        namespace: shop
        uid: 04584bb3-6c8d-4ec9-96aa-b2a2e9a8d237
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/committed-9f9d7","uid":"7d632876-04eb-48df-b343-0ed6d00bd41c","cluster":"baf08c9c-83f7-42eb-a192-100cb6a29ae8","since":"2027-01-01T00:16:21Z"}'
          windlass.dev/pending-commit: '{"version":"v1.34.3","markers":"0e456e1cacd7636dd58ca9e4a1b25adf"}'
          windlass.dev/replacing: eu/7d632876-04eb-48df-b343-0ed6d00bd41c
        name: committed
        namespace: shop
        uid: baf08c9c-83f7-42eb-a192-100cb6a29ae8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-a1dc2","uid":"24a9e8f6-2670-4d78-8bcd-0856adf2e56d","cluster":"7bed86c4-20ed-462e-bfe3-880687a018d3","since":"2027-01-01T00:16:22Z"}'
          windlass.dev/start-before: "2027-01-01T01:16:22Z"
        name: first
        namespace: shop
        uid: 7bed86c4-20ed-462e-bfe3-880687a018d3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: idle
        namespace: shop
        uid: a3ba4a19-a470-4e20-818c-1a17a2352128
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/imaged-61d24","uid":"530d3c6b-a9f6-41a9-9cd5-ee0d3a6a5611","cluster":"fc64cdb3-20f4-456f-91bb-9560d5fb7255","since":"2027-01-01T00:16:23Z"}'
          windlass.dev/previous-variables: '{"CK8sControlPlane/imaged-cp":{"values":{"image":"image-june"},"template":"imaged-cp-image-june","newest":"2026-01-01T00:00:00Z","machines":["imaged-cp-0","imaged-cp-1","imaged-cp-2"],"upToDate":"2026-01-01T00:00:00Z","config":"","found":{"image":"previous"},"foundIn":"967778ed"},"MachineDeployment/imaged-a":{"values":{"image":"image-june"},"template":"imaged-a-image-june","bootstrap":"imaged-a","newest":"2026-01-01T00:00:00Z","machines":["imaged-a-0"],"upToDate":"2027-01-01T00:15:45Z","found":{"image":"previous"},"foundIn":"a961666a"}}'
          windlass.dev/replacing: eu/530d3c6b-a9f6-41a9-9cd5-ee0d3a6a5611
        name: imaged
        namespace: shop
        uid: fc64cdb3-20f4-456f-91bb-9560d5fb7255
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: production
        namespace: shop
        uid: 635e9844-5e4c-4091-9af0-094baf0bf691
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: queued
        namespace: shop
        uid: dca2e630-6d5b-47a3-a06e-b2b69de10465
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/replaced-ab3f7","uid":"e6047776-c54a-451e-8551-cde5fa8e3c39","cluster":"1c8f00cc-e8c6-43f2-a895-486c8d57227b","since":"2027-01-01T00:16:20Z"}'
        name: replaced
        namespace: shop
        uid: 1c8f00cc-e8c6-43f2-a895-486c8d57227b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: stand-in
        namespace: shop
        uid: 6076538c-7f95-4b24-87ff-5726579d014a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: trailing
        namespace: shop
        uid: 87c79201-461e-431b-aa42-ddb64f9d9a85
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-halted
        namespace: shop
        uid: 20fa0e70-e700-4c03-837f-321a67025822
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-staging
        namespace: shop
        uid: cb3ae9ba-970a-40fe-be70-c492831f99a7
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: approved-cp
        namespace: shop
        uid: 1c784000-b79f-4a41-8fd0-f0b5b2780e05
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/replacing: eu/fd6bf311-3536-43cf-8d7d-b4873523ee74
        name: broken-cp
        namespace: shop
        uid: 342a88a6-4f30-40ca-91bb-e8c8b0038873
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: canary-cp
        namespace: shop
        uid: bdec75ef-bc27-4517-be74-2c5db9e695ff
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: committed-cp
        namespace: shop
        uid: 05d253e4-2e04-41fa-a3ba-c999acd3aeb0
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/24a9e8f6-2670-4d78-8bcd-0856adf2e56d
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 667306b3-ec3b-41f6-9dc8-e14ff3703fcb
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: idle-cp
        namespace: shop
        uid: 8a97551b-d75e-4204-9f00-2701a1e1e50d
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: imaged-cp
        namespace: shop
        uid: f1ca72b0-7dff-4d29-8792-2ba65e60be3b
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: production-cp
        namespace: shop
        uid: 19bb91e9-d001-4b41-b829-95d7726b697c
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: queued-cp
        namespace: shop
        uid: e022dad6-ca29-4ca9-9118-1ea97e0da54f
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/replacing: eu/e6047776-c54a-451e-8551-cde5fa8e3c39
        name: replaced-cp
        namespace: shop
        uid: 452e6f59-4f02-439c-9bbc-43b08e4b74c3
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: stand-in-cp
        namespace: shop
        uid: 6d27c3b3-10dc-4a7b-9ed8-0386c3b30b74
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: trailing-cp
        namespace: shop
        uid: 728e4a80-9f15-46e3-9c88-2ba857162174
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-halted-cp
        namespace: shop
        uid: 065b4764-0542-4cf0-a31e-aca2e6a04347
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-staging-cp
        namespace: shop
        uid: bf9f5394-b014-41c5-a931-0b49645cb953
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: approved-a
        namespace: shop
        uid: c090f83c-c769-4055-b298-0ef971317a91
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: broken-a
        namespace: shop
        uid: f0c5307b-9827-41c2-91c2-68903e032df0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: canary-a
        namespace: shop
        uid: 10d54dcf-d7a1-48a5-b837-57f3c0f0e41c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/7d632876-04eb-48df-b343-0ed6d00bd41c
        name: committed-a
        namespace: shop
        uid: 8fac6b5f-84fa-40da-aade-f742cec64cf9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: cb342dbb-35d6-4106-b40f-60ff61135a60
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: idle-a
        namespace: shop
        uid: d4726ab9-71f6-4b1c-9af0-0a49bedd8adf
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/530d3c6b-a9f6-41a9-9cd5-ee0d3a6a5611
        name: imaged-a
        namespace: shop
        uid: d08f18dd-b106-4b01-8331-e5e43468ffa0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: production-a
        namespace: shop
        uid: 40e88d6a-fb39-4fb5-ac44-3bbc7c0d3652
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: queued-a
        namespace: shop
        uid: 4d455320-d90c-42b6-90aa-6a4785ea5409
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: replaced-a
        namespace: shop
        uid: 358eed4f-8126-40e0-b316-3d36e8985806
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: stand-in-a
        namespace: shop
        uid: f34cfca0-0590-4399-8764-254b33ba054e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: trailing-a
        namespace: shop
        uid: 41450bc7-c2cd-439d-adcf-33e6f191046a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-halted-a
        namespace: shop
        uid: e898a479-cb6b-4712-a946-b88c69930506
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-staging-a
        namespace: shop
        uid: 7f3d7aa9-87b8-4743-be93-0cf31e506bec
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-a-0
        namespace: shop
        uid: 63469c4a-fef5-40a2-804a-6a2274621b3b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-0
        namespace: shop
        uid: 57435045-b138-4945-8344-c586b5c37cc7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-1
        namespace: shop
        uid: 443d7763-0991-4f15-970c-3159b9f6a7f7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-2
        namespace: shop
        uid: f837cbe3-caa5-42df-a1b7-e09a632fd13c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: broken-a-0
        namespace: shop
        uid: 1fa8c8ac-dbd6-4ae7-b2e6-7b336281daec
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: broken-cp-0
        namespace: shop
        uid: 90240253-c447-40cc-8fc9-a68cf2f60ee2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: broken-cp-1
        namespace: shop
        uid: 42f76402-debf-4230-a298-db89321499ac
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: broken-cp-2
        namespace: shop
        uid: 4e73fc4c-e497-467e-9d64-3c8b473146f4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canary-a-0
        namespace: shop
        uid: 97b468bb-ec3b-487b-b663-1c65f522ffdb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canary-cp-0
        namespace: shop
        uid: 62702df6-2815-4339-b345-b53cfeccd23f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canary-cp-1
        namespace: shop
        uid: 17b36544-03c9-4268-9445-e4dd0f370d24
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canary-cp-2
        namespace: shop
        uid: dd7c91b5-9409-41e6-908a-e007c2e8b162
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-a-0
        namespace: shop
        uid: 247ecc57-26a7-4764-a428-1f669a09fa8f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-0
        namespace: shop
        uid: 8f1f61a2-1ef2-4e06-b8fd-360ef14a00ca
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-1
        namespace: shop
        uid: 5b3e4828-129c-4c6b-a5b5-01bb816c3a31
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-2
        namespace: shop
        uid: 4a0bfd23-94e8-4653-8402-f30e208ccf40
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 498abb3b-5156-4c7c-8ba6-e6f8aa26b638
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          v1beta2.k8sd.io/in-place-upgrade-status: done
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 80a8bc51-f9db-4da1-bf68-30beb6bc340e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          v1beta2.k8sd.io/in-place-upgrade-change-id: "1"
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:16:26.289880505Z"}'
          windlass.dev/holder: eu/24a9e8f6-2670-4d78-8bcd-0856adf2e56d
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/provider-request: '{"target":"channel=1.33-classic/stable"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: cbc77957-b9bd-4da7-b693-4277b58e69a2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 9a056b90-e678-4526-81a0-b8bf4275f617
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-a-0
        namespace: shop
        uid: af1be27d-936e-4751-84f8-816c120d2155
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-0
        namespace: shop
        uid: a149c6de-7a82-4706-b8c4-6515e6587b66
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-1
        namespace: shop
        uid: c5fff3d8-6506-4922-8619-1ec94a65b020
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-2
        namespace: shop
        uid: b558c472-a482-4388-967c-93dab33bd08c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-a-0
        namespace: shop
        uid: 034be5e5-a339-4456-ad7b-f8cb1eef54fb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-0
        namespace: shop
        uid: 81e0f06f-8772-4e83-bc1b-aabac4a0dc09
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-1
        namespace: shop
        uid: 763a95e3-fad9-40cd-89ed-ab8d2fe4856a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-2
        namespace: shop
        uid: eacf367e-e550-46fe-aad2-92416d7d2faa
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: production-a-0
        namespace: shop
        uid: f94ae1fc-f93f-4dd0-9267-dc5d4bd777d7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: production-cp-0
        namespace: shop
        uid: be423d87-3b39-4e66-858f-4fc046a3bf87
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: production-cp-1
        namespace: shop
        uid: 2e6c4067-0983-4a10-8501-c831605eeb5c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: production-cp-2
        namespace: shop
        uid: 43c246da-0f9a-42c0-874c-f017883d9bf3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-a-0
        namespace: shop
        uid: ddead97c-91f7-4be3-b2d7-438642a67aca
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-0
        namespace: shop
        uid: 46f2fe43-1ff8-4e07-98b6-de82bcc58ced
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-1
        namespace: shop
        uid: 7d8078c9-5bbc-431b-af3e-986ddf7f68f0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-2
        namespace: shop
        uid: fa116f65-e5f2-416e-9c73-7e5d282db925
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-a-0
        namespace: shop
        uid: 088e7fef-6039-420f-86ce-e9d6405b08a4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-0-new
        namespace: shop
        uid: 830fd8f0-e20c-457b-b085-320c99cf9820
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-1
        namespace: shop
        uid: cd4e72c1-dc68-4d68-95f4-003f59737c47
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-2
        namespace: shop
        uid: 0e227cd9-a961-4b3b-a212-a7f428488ff9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: stand-in-a-0
        namespace: shop
        uid: adbd4880-83ff-48d9-8dcc-8ee6b5422bc4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: stand-in-cp-0
        namespace: shop
        uid: 9c6b0511-44f7-4cb0-a439-666c0705f9ea
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: stand-in-cp-1
        namespace: shop
        uid: 83eeee1c-628d-4d62-8fa6-6a13e0243d28
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: stand-in-cp-2
        namespace: shop
        uid: e53af5b4-ea30-40eb-a4b4-4cde03a93595
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: trailing-a-0
        namespace: shop
        uid: 92a35f51-a033-4709-974e-52fd13397808
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: trailing-cp-0
        namespace: shop
        uid: 11e229e1-d623-4bec-b4a2-c48dbb047e8a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: trailing-cp-1
        namespace: shop
        uid: 24875212-30cf-44dd-9d92-b1db1b1da4b3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: trailing-cp-2
        namespace: shop
        uid: 2e1cb496-71e8-467d-a466-4958808590b7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-a-0
        namespace: shop
        uid: 8e150e41-1689-4ea7-9c25-46ced870a1fa
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-0
        namespace: shop
        uid: 11091b1f-252d-4c44-be82-7020acfe343b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-1
        namespace: shop
        uid: 1066089d-05ac-48d8-941f-687526c8775e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-2
        namespace: shop
        uid: be3aacc7-3c72-4840-89ed-9789e6b91f7a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-a-0-new
        namespace: shop
        uid: 51bad7c9-f908-4c85-98d6-f60089ac0155
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-0-new
        namespace: shop
        uid: 6a7ad831-afd8-4008-8608-ab78c195c06b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-1-new
        namespace: shop
        uid: f8c0939b-5589-43ed-aa31-c536b588ce16
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-2-new
        namespace: shop
        uid: ae43ec3f-4d3f-456e-8310-1a694e00fdc6
    specs:
      CK8sControlPlane/broken-cp:
        machineTemplate:
          infrastructureTemplate:
            apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
            kind: DevMachineTemplate
            name: broken-cp
        replicas: 3
        spec:
          controlPlane: {}
        version: v1.34.2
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
            name: waits-staging-cp-image-july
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
            value: image-july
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
              name: waits-staging-a-image-july
            version: v1.33.4
refreshed:
- ended-cp-0.shop.k8sd
- ended-cp-1.shop.k8sd
- canceled-cp-0.shop.k8sd
- ended-cp-2.shop.k8sd
- first-cp-0.shop.agent
- first-cp-0.shop.beside
- first-cp-0.shop.provider
- ended-a-0.shop.k8sd
- waits-continued-cp-0.shop.k8sd
- waits-moved-cp-0.shop.k8sd
- first-cp-0.shop.k8sd
- first-cp-1.shop.beside
- first-cp-2.shop.beside
refreshing:
- first-cp-1.shop.provider
- first-cp-1.shop.k8sd
- canceled-cp-1.shop.k8sd
- first-a-0.shop.beside
- first-cp-1.shop.agent
- waits-moved-cp-1.shop.k8sd
- waits-continued-cp-1.shop.k8sd
time: "2027-01-01T00:16:44Z"
