git: |
  blob
  mark :1
  data 40
  version: v1.33.4 # windlass: ${version}

  reset refs/heads/main
  commit refs/heads/main
  mark :2
  author Alex <alex@example.com> 1798682505 +0000
  committer Alex <alex@example.com> 1798682505 +0000
  data 12
  Add clustersM 100644 :1 clusters/committed/values.yaml

  blob
  mark :3
  data 40
  version: v1.34.3 # windlass: ${version}

  commit refs/heads/main
  mark :4
  author Windlass <hub@windlass.invalid> 1798682604 +0000
  committer Windlass <hub@windlass.invalid> 1798682604 +0000
  data 156
  Upgrade provider/shop/committed to v1.34.3

  Rollout: fleet/committed-7fe8d
  From: v1.33.4
  To: v1.34.3
  Windlass-Upgrade: 5122262e-20c2-4c90-beb1-c2b8fd0277b9
  from :2
  M 100644 :3 clusters/committed/values.yaml
hub:
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2026-12-31T02:02:21Z"
    generation: 1
    name: agent
    namespace: fleet
    resourceVersion: "2110"
    uid: 7db69853-c5c0-4c96-ab6b-018c8d3558a8
  spec:
    access: Upgrade
    engine: Agent
    kubeconfigSecretRef:
      name: agent
    refresh: K8sd
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: 2f1af0f3-5a65-488b-883a-bfad64746290
    clusters: 1
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:24Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2026-12-31T02:02:24Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2026-12-31T02:02:24Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2026-12-31T02:02:24Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:24Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-30T02:02:10Z"
    engine:
      agentPresent: true
    fingerprints:
    - 87b3ce7a14935fd6
    lastProbeTime: "2026-12-31T02:02:24Z"
    machines: 4
    observedGeneration: 1
    serverVersion: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2026-12-31T02:02:21Z"
    generation: 1
    name: beside
    namespace: fleet
    resourceVersion: "2117"
    uid: bbd26cbb-0184-4c70-b0be-94c95cd8d5d7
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
    clusterID: eb8b908d-ffe3-429d-aae6-ace49091d512
    clusters: 2
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-30T02:02:10Z"
    engine:
      drain: true
      providerPresent: true
    fingerprints:
    - ad084f3b100fa793
    lastProbeTime: "2026-12-31T02:02:25Z"
    machines: 8
    observedGeneration: 1
    serverVersion: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2026-12-31T02:02:21Z"
    generation: 1
    name: k8sd
    namespace: fleet
    resourceVersion: "2118"
    uid: 41f0629b-369b-4820-802e-1595f8825599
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
    clusterID: 9cbfab69-1df5-4a95-9729-c3a5534cabb5
    clusters: 3
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-30T02:02:09Z"
    engine:
      drain: true
    fingerprints:
    - 1379560d1d21735d
    lastProbeTime: "2026-12-31T02:02:25Z"
    machines: 12
    observedGeneration: 1
    serverVersion: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2026-12-31T02:02:20Z"
    generation: 1
    name: provider
    namespace: fleet
    resourceVersion: "2119"
    uid: 43ee2795-1b28-4020-9dd5-29d3c2a72795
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
    clusterID: 8ceb49c0-2a22-42d3-8739-cee651b1cc83
    clusters: 11
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-30T02:02:09Z"
    engine:
      providerPresent: true
    fingerprints:
    - c8269e85c94606a1
    lastProbeTime: "2026-12-31T02:02:25Z"
    machines: 44
    observedGeneration: 1
    serverVersion: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-31T02:02:24Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: agent
    name: agent-first-bd9eedfd59
    namespace: fleet
    resourceVersion: "2206"
    uid: 77e877bb-7efb-4f25-b213-1f526d380651
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 9ec473c9-454d-4129-97ff-15241cf4862a
    managementCluster: agent
  status:
    claimedBy: rollout fleet/waves-64c08 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:24Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:24Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:24Z"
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
    joinedUpTo: "2026-12-31T02:01:27Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-31T02:02:29Z"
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
    creationTimestamp: "2026-12-31T02:02:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: beside
    name: beside-first-b899d73391
    namespace: fleet
    resourceVersion: "2220"
    uid: 64ae9cdc-d356-4cc3-b342-cf7c1186d709
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 1a548584-74ae-4211-a86d-fd91c2aeeb33
    managementCluster: beside
  status:
    claimedBy: rollout fleet/waves-64c08 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:25Z"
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
    joinedUpTo: "2026-12-31T02:01:28Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-31T02:02:30Z"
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
    creationTimestamp: "2026-12-31T02:02:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: beside
    name: beside-rejected-1a3676a3b1
    namespace: fleet
    resourceVersion: "2131"
    uid: 4ff6b745-cc5f-4005-919e-892aa90af1f4
  spec:
    cluster:
      name: rejected
      namespace: shop
      uid: ac73a9a0-a69c-49aa-8c99-8abf4b3aa5da
    managementCluster: beside
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:25Z"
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
    joinedUpTo: "2026-12-31T02:01:31Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-31T02:02:25Z"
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
    creationTimestamp: "2026-12-31T02:02:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-canceled-861d92776b
    namespace: fleet
    resourceVersion: "2403"
    uid: 7c081677-1838-484b-9436-871b193442ce
  spec:
    cluster:
      name: canceled
      namespace: shop
      uid: 8c55b067-bc96-4120-9f96-a900d03700c7
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/canceled-3ead5 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:25Z"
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
    joinedUpTo: "2026-12-31T02:01:31Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-31T02:02:46Z"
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
    creationTimestamp: "2026-12-31T02:02:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-ended-7256870bb2
    namespace: fleet
    resourceVersion: "2905"
    uid: 37d6dc3b-5590-4917-8ec2-8d5f8af40690
  spec:
    cluster:
      name: ended
      namespace: shop
      uid: 94b397df-663c-4991-888f-01243178f6a3
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:25Z"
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
    - measuredAt: "2026-12-31T02:03:12Z"
      p90: 7s
      recent:
      - 7
      - 7
      - 6
      role: ControlPlane
      samples: 3
    - measuredAt: "2026-12-31T02:03:25Z"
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
    joinedUpTo: "2026-12-31T02:01:36Z"
    kubelets: v1.33.9
    machines: 4
    observedTime: "2026-12-31T02:03:37Z"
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
    creationTimestamp: "2026-12-31T02:02:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-first-21bee1bd38
    namespace: fleet
    resourceVersion: "2223"
    uid: 60206adb-92ee-4831-9dc4-aa9b2edff2b1
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 8e9ab366-c767-4c10-be83-c4685e6d23c5
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waves-64c08 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:25Z"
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
    joinedUpTo: "2026-12-31T02:01:28Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-31T02:02:31Z"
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
    creationTimestamp: "2026-12-31T02:02:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
    name: provider-approved-a72b48c3e8
    namespace: fleet
    resourceVersion: "2145"
    uid: 7debcaf5-c2b5-42ca-b705-89f79b49bed3
  spec:
    cluster:
      name: approved
      namespace: shop
      uid: 9984d8a4-c0d4-4358-8927-6ec2439b3e21
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:25Z"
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
    joinedUpTo: "2026-12-31T02:01:32Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-31T02:02:25Z"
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
    creationTimestamp: "2026-12-31T02:02:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: broken
    name: provider-broken-4852955216
    namespace: fleet
    resourceVersion: "2910"
    uid: db68e5b0-9813-46c5-b662-e39df83aa275
  spec:
    cluster:
      name: broken
      namespace: shop
      uid: 5be1adea-9b65-4fcd-a648-1d2181cdf667
    managementCluster: provider
  status:
    claimedBy: rollout fleet/recovered-e60d0 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:25Z"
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
    joinedUpTo: "2026-12-31T02:01:51Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-31T02:03:38Z"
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
    creationTimestamp: "2026-12-31T02:02:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: canary
    name: provider-canary-278d599ea3
    namespace: fleet
    resourceVersion: "2135"
    uid: cad4c2f3-7a7d-44d1-b822-0c49cedc9e65
  spec:
    cluster:
      name: canary
      namespace: shop
      uid: 3943a396-a390-4f0e-98a7-97ba78d6ba10
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:25Z"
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
    joinedUpTo: "2026-12-31T02:01:53Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-31T02:02:25Z"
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
    creationTimestamp: "2026-12-31T02:02:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: committed
    name: provider-committed-37bfc51e65
    namespace: fleet
    resourceVersion: "2706"
    uid: f5fd5232-314b-4079-bcc5-5ac2d4fe6dae
  spec:
    cluster:
      name: committed
      namespace: shop
      uid: 25777f6d-3f84-4da8-9792-fc6e3c471d1f
    managementCluster: provider
  status:
    claimedBy: rollout fleet/committed-7fe8d of hub eu
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:26Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:26Z"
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
    joinedUpTo: "2026-12-31T02:01:46Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-31T02:03:11Z"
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
    creationTimestamp: "2026-12-31T02:02:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
    name: provider-first-757bbb62ab
    namespace: fleet
    resourceVersion: "2252"
    uid: e13741c8-8114-4b26-b133-eb00fda84d03
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 88c517ca-1cd0-44e2-871a-cce2f7496c1a
    managementCluster: provider
  status:
    claimedBy: rollout fleet/waves-64c08 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:25Z"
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
    joinedUpTo: "2026-12-31T02:01:28Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-31T02:02:33Z"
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
    creationTimestamp: "2026-12-31T02:02:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: imaged
    name: provider-imaged-8c9efc8aa2
    namespace: fleet
    resourceVersion: "2801"
    uid: a29aad63-df6d-437c-abce-e775ba8b2c95
  spec:
    cluster:
      name: imaged
      namespace: shop
      uid: 1c34281c-9117-4994-a4c6-07b56aaeb5bb
    managementCluster: provider
  status:
    claimedBy: rollout fleet/imaged-71d85 of hub eu
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:26Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:26Z"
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
    observedTime: "2026-12-31T02:03:25Z"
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
    creationTimestamp: "2026-12-31T02:02:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: production
    name: provider-production-3c4e295642
    namespace: fleet
    resourceVersion: "2160"
    uid: 15d41252-a19f-4866-aa88-20f5c3222206
  spec:
    cluster:
      name: production
      namespace: shop
      uid: 1b9c1c30-b840-41db-9679-abd267e3fb4c
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:26Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:26Z"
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
    joinedUpTo: "2026-12-31T02:01:55Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-31T02:02:26Z"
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
    creationTimestamp: "2026-12-31T02:02:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: queued
    name: provider-queued-bd5b16ae48
    namespace: fleet
    resourceVersion: "2142"
    uid: 414a76d8-10f2-4def-bf58-6917809682d9
  spec:
    cluster:
      name: queued
      namespace: shop
      uid: 26e4f3ae-3e23-4b68-adaf-3bfbdcae3937
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:25Z"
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
    joinedUpTo: "2026-12-31T02:01:44Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-31T02:02:25Z"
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
    creationTimestamp: "2026-12-31T02:02:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: replaced
    name: provider-replaced-b9899ac1d4
    namespace: fleet
    resourceVersion: "2674"
    uid: cb7989f2-da4f-4261-8777-e7cb480b7f4e
  spec:
    cluster:
      name: replaced
      namespace: shop
      uid: 1fdb977f-5ee2-4822-9fa1-5a146e9565a7
    managementCluster: provider
  status:
    claimedBy: rollout fleet/replaced-c0c52 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-31T02:03:09Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:26Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:26Z"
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
    joinedUpTo: "2026-12-31T02:03:06Z"
    kubelets: v1.33.4 (3), v1.34.3 (1)
    machines: 4
    observedTime: "2026-12-31T02:03:09Z"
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
    creationTimestamp: "2026-12-31T02:02:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: stand-in
    name: provider-stand-in-956e3a99f2
    namespace: fleet
    resourceVersion: "2144"
    uid: 63708d33-9bd7-458c-a254-c7d7d55c17da
  spec:
    cluster:
      name: stand-in
      namespace: shop
      uid: 42c71fe4-07fd-4285-8d0b-91f5f594a502
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:25Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:25Z"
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
    joinedUpTo: "2026-12-31T02:01:57Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-31T02:02:25Z"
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
    creationTimestamp: "2026-12-31T02:02:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: trailing
    name: provider-trailing-344868b880
    namespace: fleet
    resourceVersion: "2161"
    uid: 66acd5e6-cdd1-45e7-a73f-6eb65aa0e304
  spec:
    cluster:
      name: trailing
      namespace: shop
      uid: 71661c86-b890-4ff8-b239-614a46c3b40b
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:26Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-31T02:02:26Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T02:02:26Z"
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
    joinedUpTo: "2026-12-31T02:01:59Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-31T02:02:26Z"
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
  kind: MaintenanceCalendar
  metadata:
    creationTimestamp: "2026-12-31T02:02:21Z"
    generation: 1
    name: always
    namespace: fleet
    resourceVersion: "2092"
    uid: 7535a3f5-d2f7-4fd0-ab72-9a3a44941341
  spec:
    windows:
    - duration: 25h
      schedule: 0 0 * * *
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:21Z"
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
    creationTimestamp: "2026-12-31T02:02:27Z"
    generation: 1
    name: canceled
    namespace: fleet
    resourceVersion: "2338"
    uid: bea6b147-0502-4fba-b217-ab607296a4be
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
    - lastTransitionTime: "2026-12-31T02:02:40Z"
      message: 'Rollout canceled-3ead5 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: canceled-3ead5
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-31T02:02:37Z"
    generation: 1
    name: committed
    namespace: fleet
    resourceVersion: "2541"
    uid: 590b8392-ea35-44c3-b42a-360d1ba8b91c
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
    - lastTransitionTime: "2026-12-31T02:02:59Z"
      message: 'Rollout committed-7fe8d is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: committed-7fe8d
    selected: 1
    target: clusterAPI=v1.34.3
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-31T02:02:23Z"
    generation: 1
    name: ended
    namespace: fleet
    resourceVersion: "2919"
    uid: 1b54900d-0e81-4881-8f09-a3f0e2742ef0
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
    - lastTransitionTime: "2026-12-31T02:02:27Z"
      message: 'Rollout ended-d8994 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: ended-d8994
    selected: 1
    target: channel=1.33-classic/stable
    verified:
    - at: "2026-12-31T02:03:37Z"
      version: v1.33.9
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-31T02:02:39Z"
    generation: 1
    name: imaged
    namespace: fleet
    resourceVersion: "2637"
    uid: 60172a24-815b-4c6d-9b09-c89d94bc534f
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
    - lastTransitionTime: "2026-12-31T02:02:41Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: imaged-71d85
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: imaged-71d85
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-31T02:02:41Z"
    generation: 1
    name: recovered
    namespace: fleet
    resourceVersion: "2901"
    uid: 628c9d68-2cdd-41e1-b747-7e4fc82831e2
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
    - lastTransitionTime: "2026-12-31T02:02:46Z"
      message: 3 clusters in 2 steps
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 2
    observedGeneration: 1
    rollout: recovered-e60d0
    selected: 3
    steps:
    - message: VersionCatalog patches has no release of v1.33
      minor: v1.33
      reason: NoVersion
    - behind:
        count: 0
      minor: v1.34
      phase: Progressing
      rollout: recovered-e60d0
      version: v1.34.2
    target: follow=patches
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-31T02:02:30Z"
    generation: 1
    name: rejected
    namespace: fleet
    resourceVersion: "2356"
    uid: c90ef442-8cda-403e-87ef-19af7ada38fd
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
    - lastTransitionTime: "2026-12-31T02:02:41Z"
      message: 'Rollout rejected-fe978 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: rejected-fe978
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-31T02:02:33Z"
    generation: 1
    name: replaced
    namespace: fleet
    resourceVersion: "2405"
    uid: 2d873686-15cf-402d-9986-92cd5e117d56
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
    - lastTransitionTime: "2026-12-31T02:02:46Z"
      message: 'Rollout replaced-c0c52 is planned: 2 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: replaced-c0c52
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
    creationTimestamp: "2026-12-31T02:02:45Z"
    generation: 1
    name: substituted
    namespace: fleet
    resourceVersion: "2622"
    uid: 161203fe-4374-4c47-864e-0b93ef02aacb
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
    - lastTransitionTime: "2026-12-31T02:03:05Z"
      message: 'Rollout substituted-24f89 is planned: 2 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: substituted-24f89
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
    creationTimestamp: "2026-12-31T02:02:25Z"
    generation: 1
    name: waves
    namespace: fleet
    resourceVersion: "2182"
    uid: 8467c3be-4d48-435f-a66c-ace17b62ddab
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
    - lastTransitionTime: "2026-12-31T02:02:27Z"
      message: 'Rollout waves-64c08 is planned: 5 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waves-64c08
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
    creationTimestamp: "2026-12-31T02:02:28Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: canceled
    name: canceled-3ead5
    namespace: fleet
    resourceVersion: "2638"
    uid: e8932287-6fd1-4fab-a8e6-56c97d7c2c30
  spec:
    number: 1
    policy:
      name: canceled
      uid: bea6b147-0502-4fba-b217-ab607296a4be
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    active: 1
    activeClusters:
    - k8sd/shop/canceled
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:34Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:34Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:34Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 81bf5fd173c576c2c8abf8a461ffc353420bceff0a4e3b9f88c6d23c0c8aca68
    eta: "2026-12-31T04:02:43Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2026-12-31T02:02:38Z"
      hash: e5800029fa3c59bc462426c6de5d97c656166e5df9a1491f03f475f29aa19f11
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2026-12-31T02:02:41Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2026-12-31T02:02:50Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-31T02:02:38Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: committed
    name: committed-7fe8d
    namespace: fleet
    resourceVersion: "2729"
    uid: e9d69bf1-7edd-497e-a9a7-5a2fbfaf5c19
  spec:
    number: 1
    policy:
      name: committed
      uid: 590b8392-ea35-44c3-b42a-360d1ba8b91c
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
  status:
    active: 1
    activeClusters:
    - provider/shop/committed
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:47Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:47Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:47Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 1c9da0def0b7a8bf163f46d0c273585041fe700ce969e60dfa8a657762a7480d
    eta: "2026-12-31T04:17:56Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2026-12-31T02:02:57Z"
      hash: ff6bba2611175692cf76735e73c9eab84ed41488389cf47343bdd4caf786ace3
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2026-12-31T02:03:07Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2026-12-31T02:03:10Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-31T02:02:24Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: ended
    name: ended-d8994
    namespace: fleet
    resourceVersion: "2930"
    uid: c8292cc5-0903-4f0c-afce-e891a77c4ebe
  spec:
    number: 1
    policy:
      name: ended
      uid: 1b54900d-0e81-4881-8f09-a3f0e2742ef0
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:03:37Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:03:37Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:24Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Stalled
    digest: 803385fd861307cc730e9c7346a45d709c0bdaa2fb1add0aa3d465daa36b4d1e
    done: 1
    endedAt: "2026-12-31T02:03:37Z"
    observedGeneration: 1
    phase: Succeeded
    plan:
      committedAt: "2026-12-31T02:02:27Z"
      hash: 77d192cfef902c20cf8aec4858f090c46c3f90254fb121033eec2b10b5005e37
      patch: 1
      total: 1
    progress: 1/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2026-12-31T02:02:27Z"
    total: 1
    waves:
    - closedAt: "2026-12-31T02:03:37Z"
      completedAt: "2026-12-31T02:03:37Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2026-12-31T02:02:38Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-31T02:02:41Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: imaged
    name: imaged-71d85
    namespace: fleet
    resourceVersion: "2804"
    uid: b6a24b5d-a9d0-414e-9c49-8fbdd0d6e4d0
  spec:
    number: 1
    policy:
      name: imaged
      uid: 60172a24-815b-4c6d-9b09-c89d94bc534f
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
    - lastTransitionTime: "2026-12-31T02:02:48Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:48Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:48Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 96508f3d1f2b6febe7bab52f4e2979cefcee394e9cba5c7f54ff6fb463461d8f
    eta: "2026-12-31T04:02:57Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2026-12-31T02:03:00Z"
      hash: 9ad22f563e72e657ab0c7e46e409fa19ca6e06f202bdcc61f6946bf8addb3711
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2026-12-31T02:03:05Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2026-12-31T02:03:09Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-31T02:02:46Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: recovered
    name: recovered-a8451
    namespace: fleet
    resourceVersion: "2879"
    uid: a1b71eae-5836-41d3-92f1-fdcfc1f28d9c
  spec:
    number: 1
    policy:
      name: recovered
      uid: 628c9d68-2cdd-41e1-b747-7e4fc82831e2
    step: true
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.1
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:56Z"
      message: 'a newer rollout of the policy takes over: withdrawing 0 clusters in
        progress, 2 not started'
      observedGeneration: 1
      reason: Superseded
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:03:27Z"
      message: 'a newer rollout of the policy takes over: withdrawing 0 clusters in
        progress, 2 not started'
      observedGeneration: 1
      reason: Superseded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:03:31Z"
      message: 'a newer rollout of the policy takes over: withdrawing 0 clusters in
        progress, 2 not started'
      observedGeneration: 1
      reason: Superseded
      status: "False"
      type: Stalled
    digest: 39e4adedde9ec31f5d85a109979b6baca6be6a691f38174514ec97da426fadf6
    endedAt: "2026-12-31T02:03:31Z"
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
      committedAt: "2026-12-31T02:03:03Z"
      hash: b018faae12e3a4133f06489569a6b1165ec72133899569581a81327305becc89
      minor: 3
      total: 3
    progress: 0/3
    requestedBy:
    - requester
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":3600000000000},{"name":"rest","maxConcurrency":1,"soak":7200000000000,"approvals":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"requester"}'
    startedAt: "2026-12-31T02:03:06Z"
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
      startedAt: "2026-12-31T02:03:10Z"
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
    creationTimestamp: "2026-12-31T02:03:30Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: recovered
    name: recovered-e60d0
    namespace: fleet
    resourceVersion: "2941"
    uid: 6634379e-4f8b-4ed0-a83c-db8f1e8b619d
  spec:
    number: 2
    policy:
      name: recovered
      uid: 628c9d68-2cdd-41e1-b747-7e4fc82831e2
    recovery:
      first:
      - provider/shop/broken
      reason: rollout recovered-a8451 was halted (CanaryFailed)
      supersedes: recovered-a8451
    step: true
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.2
  status:
    actions:
    - at: "2026-12-31T02:03:30Z"
      automatic: true
      by: windlass-hub
      message: rollout recovered-e60d0 supersedes it, and starts with provider/shop/broken
      name: recovery-supersede
      reason: rollout recovered-a8451 was halted (CanaryFailed)
      verb: Restart
    active: 1
    activeClusters:
    - provider/shop/broken
    conditions:
    - lastTransitionTime: "2026-12-31T02:03:30Z"
      message: 'wave recovery: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:03:36Z"
      message: 'wave recovery: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:03:36Z"
      message: 'wave recovery: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 40a7d7fc0b559b3dfa06b8576cfc228ef5aeda3d30450ea611ea2bddd94d0dc0
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2026-12-31T02:03:33Z"
      hash: 08cf7d548aed83cc37e06252f2dfcad21de0aebb3397e8c3aeb4b93ec4076fa5
      minor: 3
      total: 3
    progress: 0/3
    requestedBy:
    - requester
    settings: '{"waves":[{"name":"recovery","maxConcurrency":1,"soak":7200000000000,"approvals":1},{"name":"canaries","maxConcurrency":1,"soak":3600000000000},{"name":"rest","maxConcurrency":1,"soak":7200000000000,"approvals":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"requester"}'
    startedAt: "2026-12-31T02:03:36Z"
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
      startedAt: "2026-12-31T02:03:38Z"
    - canary: true
      maxConcurrency: 1
      name: canaries
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: wave recovery is not complete
        reason: WaitingForWave
        since: "2026-12-31T02:03:35Z"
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
        since: "2026-12-31T02:03:35Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-31T02:02:32Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
    name: rejected-fe978
    namespace: fleet
    resourceVersion: "2624"
    uid: c730f773-dd93-4b42-a92e-8e0b5513486e
  spec:
    number: 1
    policy:
      name: rejected
      uid: c90ef442-8cda-403e-87ef-19af7ada38fd
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:37Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:59Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:59Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "True"
      type: Stalled
    digest: 3e5eeb4ccc6078e8f678efdbe51fedac4976179660e72f230e18c521f1130a97
    eta: "2026-12-31T04:02:46Z"
    observedGeneration: 1
    phase: AwaitingApproval
    plan:
      committedAt: "2026-12-31T02:02:41Z"
      hash: be45fa9fade92e3ac24245dde1637af984471c4e57a94c71d791360ff98186c1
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
      since: "2026-12-31T02:03:05Z"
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
        since: "2026-12-31T02:03:05Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-31T02:02:36Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: replaced
    name: replaced-c0c52
    namespace: fleet
    resourceVersion: "2759"
    uid: df5dd15f-72e2-42f1-9e00-c02b523291c8
  spec:
    number: 1
    policy:
      name: replaced
      uid: 2d873686-15cf-402d-9986-92cd5e117d56
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
  status:
    active: 1
    activeClusters:
    - provider/shop/replaced
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:40Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:40Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:40Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 4b8e34fd0a43d2a7f092a804e1c9e22779d43c755018b6021b1b461ea6b32b53
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2026-12-31T02:02:45Z"
      hash: 62504a8a3ecaa4577d38779c5dc938e3f0919b8a39d7b8fd6ec3b94abcd0cd8c
      minor: 2
      total: 2
    progress: 0/2
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":1000000000},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2026-12-31T02:02:53Z"
    total: 2
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      startedAt: "2026-12-31T02:03:02Z"
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: wave canaries is not complete
        reason: WaitingForWave
        since: "2026-12-31T02:02:53Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-31T02:02:47Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: substituted
    name: substituted-24f89
    namespace: fleet
    resourceVersion: "2819"
    uid: bbed7285-8477-451e-a661-705d138fb995
  spec:
    number: 1
    policy:
      name: substituted
      uid: 161203fe-4374-4c47-864e-0b93ef02aacb
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.2
  status:
    actions:
    - at: "2026-12-31T02:03:08Z"
      automatic: true
      by: windlass-hub
      message: provider/shop/stand-in goes first, with the soak and the checks of
        the canaries
      name: recovery-canary
      reason: no canary is available
      verb: UpgradeNow
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:59Z"
      message: wave canaries has 0 of 1 approvals for plan fb91a450224f
      observedGeneration: 1
      reason: AwaitingApproval
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:03:08Z"
      message: wave canaries has 0 of 1 approvals for plan fb91a450224f
      observedGeneration: 1
      reason: AwaitingApproval
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:03:08Z"
      message: wave canaries has 0 of 1 approvals for plan fb91a450224f
      observedGeneration: 1
      reason: AwaitingApproval
      status: "True"
      type: Stalled
    digest: fb91a450224f9c5c15d1b7fe2e09cbdb2969f38aa45e90c429a54f1bd2482588
    observedGeneration: 1
    phase: AwaitingApproval
    plan:
      committedAt: "2026-12-31T02:03:04Z"
      hash: 2ced0e1a62bd67deba62dd82a783428e41176f8a3385e9ca5aade5368f4e0ec1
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
      message: wave canaries has 0 of 1 approvals for plan fb91a450224f
      reason: AwaitingApproval
      since: "2026-12-31T02:03:08Z"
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
        message: wave canaries has 0 of 1 approvals for plan fb91a450224f
        reason: AwaitingApproval
        since: "2026-12-31T02:03:08Z"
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
        since: "2026-12-31T02:03:08Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-31T02:02:26Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
    name: waves-64c08
    namespace: fleet
    resourceVersion: "2581"
    uid: 0e527503-8375-4c30-8999-fd613d8781b1
  spec:
    number: 1
    policy:
      name: waves
      uid: 8467c3be-4d48-435f-a66c-ace17b62ddab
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
    - lastTransitionTime: "2026-12-31T02:02:27Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:27Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:27Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: c0ae760904b7a2aeb71efaa43f246e93190423781c11e3bf8ec8ec5ad0ac73c1
    eta: "2026-12-31T06:02:46Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2026-12-31T02:02:27Z"
      hash: 15dab8e6eba0dcf0d67deae173d2d4a29007f885d1c05f76efaf2a471fcbb8d4
      patch: 5
      total: 5
    progress: 0/5
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"first","maxConcurrency":4},{"name":"rest","maxConcurrency":1,"approvals":1}],"calendars":[{"name":"always","hash":"69b8ebb30443ad6d34f213011b1c34a1335538fbd06bb6f28138e1dc4e7edc83"}],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2026-12-31T02:02:28Z"
    total: 5
    wave: first
    waves:
    - active: 4
      maxConcurrency: 4
      name: first
      phase: Progressing
      planned: 4
      startedAt: "2026-12-31T02:02:35Z"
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
        since: "2026-12-31T02:02:28Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-31T02:02:34Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: canceled
      fleet.windlass.dev/rollout: canceled-3ead5
      fleet.windlass.dev/wave: rest
    name: canceled-3ead5-861d92776b
    namespace: fleet
    resourceVersion: "2822"
    uid: baa167a2-5c94-4295-a6d7-49afceb011b0
  spec:
    canary: false
    cluster:
      name: canceled
      namespace: shop
      uid: 8c55b067-bc96-4120-9f96-a900d03700c7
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
      endAt: "2026-12-31T04:02:43Z"
      startAt: "2026-12-31T02:02:33Z"
    rollout:
      name: canceled-3ead5
      uid: e8932287-6fd1-4fab-a8e6-56c97d7c2c30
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
      name: k8sd-canceled-861d92776b
      uid: 7c081677-1838-484b-9436-871b193442ce
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:34Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:43Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:34Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: canceled-cp-1
    currentWindow: "2026-12-31T02:02:54Z"
    lastProgressAt: "2026-12-31T02:03:05Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: canceled-cp-1
      owner: canceled-cp
      startedAt: "2026-12-31T02:03:12Z"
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
      endedAt: "2026-12-31T02:03:05Z"
      kubelet: v1.33.9
      name: canceled-cp-0
      owner: canceled-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-31T02:02:54Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
      1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2026-12-31T02:02:47Z"
      kind: CK8sControlPlane
      name: canceled-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2026-12-31T02:02:51Z"
        state: Applied
    - kind: MachineDeployment
      name: canceled-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2026-12-31T02:03:05Z"
    since: "2026-12-31T02:02:51Z"
    startedAt: "2026-12-31T02:02:43Z"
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
    creationTimestamp: "2026-12-31T02:02:46Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: committed
      fleet.windlass.dev/rollout: committed-7fe8d
      fleet.windlass.dev/wave: rest
    name: committed-7fe8d-37bfc51e65
    namespace: fleet
    resourceVersion: "2807"
    uid: 5122262e-20c2-4c90-beb1-c2b8fd0277b9
  spec:
    canary: false
    cluster:
      name: committed
      namespace: shop
      uid: 25777f6d-3f84-4da8-9792-fc6e3c471d1f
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
      endAt: "2026-12-31T04:17:56Z"
      startAt: "2026-12-31T02:02:46Z"
    repository:
      name: clusters
      syncTimeout: 15m0s
    rollout:
      name: committed-7fe8d
      uid: e9d69bf1-7edd-497e-a9a7-5a2fbfaf5c19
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
      name: provider-committed-37bfc51e65
      uid: f5fd5232-314b-4079-bcc5-5ac2d4fe6dae
  status:
    claimed: true
    commit:
      base: dd312283d2fc993ff04a10969cd0419129c2c9d4
      hash: bf5247712ea7f266719821181d3003bd47c0b52e
      since: "2026-12-31T02:03:25Z"
      templates:
        CK8sControlPlane/committed-cp: committed-cp
        MachineDeployment/committed-a: committed-a,committed-a
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:48Z"
      message: waiting for the GitOps tool to apply commit bf5247712ea7 of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:03:10Z"
      message: waiting for the GitOps tool to apply commit bf5247712ea7 of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:48Z"
      message: waiting for the GitOps tool to apply commit bf5247712ea7 of ClusterRepository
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
    message: waiting for the GitOps tool to apply commit bf5247712ea7 of ClusterRepository
      clusters
    observedGeneration: 2
    owners:
    - grantedAt: "2026-12-31T02:03:20Z"
      kind: CK8sControlPlane
      name: committed-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2026-12-31T02:03:25Z"
        state: Accepted
    - hold:
        since: "2026-12-31T02:03:14Z"
        state: Applied
      kind: MachineDeployment
      name: committed-a
      phase: Pending
      role: Workers
      total: 1
      write:
        since: "2026-12-31T02:03:25Z"
        state: Accepted
    phase: Progressing
    reason: WaitingForSync
    runSeconds: 8
    since: "2026-12-31T02:03:25Z"
    startedAt: "2026-12-31T02:03:10Z"
    summary:
      cluster: provider/shop/committed
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: "2026-12-31T02:18:25Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-31T02:02:26Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-d8994
      fleet.windlass.dev/wave: rest
    name: ended-d8994-7256870bb2
    namespace: fleet
    resourceVersion: "2903"
    uid: 6aff227c-0e08-4207-a235-5bbf895816bd
  spec:
    canary: false
    cluster:
      name: ended
      namespace: shop
      uid: 94b397df-663c-4991-888f-01243178f6a3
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
      endAt: "2026-12-31T04:02:36Z"
      startAt: "2026-12-31T02:02:26Z"
    rollout:
      name: ended-d8994
      uid: c8292cc5-0903-4f0c-afce-e891a77c4ebe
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
      name: k8sd-ended-7256870bb2
      uid: 37d6dc3b-5590-4917-8ec2-8d5f8af40690
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T02:03:37Z"
      message: 'verified in two reads; evidence: kubelet versions'
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:03:37Z"
      message: 'verified in two reads; evidence: kubelet versions'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:26Z"
      message: 'verified in two reads; evidence: kubelet versions'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2026-12-31T02:02:32Z"
    endedAt: "2026-12-31T02:03:37Z"
    lastProgressAt: "2026-12-31T02:03:25Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-31T02:03:25Z"
      kubelet: v1.33.9
      name: ended-a-0
      owner: ended-a
      release: channel=1.33-classic/stable
      startedAt: "2026-12-31T02:03:21Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-31T02:03:12Z"
      kubelet: v1.33.9
      name: ended-cp-2
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-31T02:03:06Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-31T02:02:57Z"
      kubelet: v1.33.9
      name: ended-cp-1
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-31T02:02:50Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-31T02:02:39Z"
      kubelet: v1.33.9
      name: ended-cp-0
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-31T02:02:32Z"
      state: Idle
    maxAttempts: 3
    message: 'verified in two reads; evidence: kubelet versions'
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2026-12-31T02:02:28Z"
      kind: CK8sControlPlane
      name: ended-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2026-12-31T02:02:30Z"
        state: Applied
    - done: 1
      evidence:
      - source: Kubelets
      grantedAt: "2026-12-31T02:03:18Z"
      kind: MachineDeployment
      name: ended-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2026-12-31T02:03:21Z"
        state: Applied
    phase: Succeeded
    provenSince: "2026-12-31T02:03:26Z"
    reason: Proven
    runSeconds: 12
    settled: true
    since: "2026-12-31T02:03:37Z"
    startedAt: "2026-12-31T02:02:27Z"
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
    creationTimestamp: "2026-12-31T02:02:48Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: imaged
      fleet.windlass.dev/rollout: imaged-71d85
      fleet.windlass.dev/wave: rest
    name: imaged-71d85-8c9efc8aa2
    namespace: fleet
    resourceVersion: "2825"
    uid: bbc8b807-5c3f-48f7-9aa2-77cc20c598fe
  spec:
    canary: false
    cluster:
      name: imaged
      namespace: shop
      uid: 1c34281c-9117-4994-a4c6-07b56aaeb5bb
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
      endAt: "2026-12-31T04:02:57Z"
      startAt: "2026-12-31T02:02:47Z"
    rollout:
      name: imaged-71d85
      uid: b6a24b5d-a9d0-414e-9c49-8fbdd0d6e4d0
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
      name: provider-imaged-8c9efc8aa2
      uid: a29aad63-df6d-437c-abce-e775ba8b2c95
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:49Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:03:10Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:49Z"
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
    - grantedAt: "2026-12-31T02:03:20Z"
      kind: CK8sControlPlane
      name: imaged-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2026-12-31T02:03:26Z"
        state: Applied
      written: true
    - hold:
        since: "2026-12-31T02:03:20Z"
        state: Applied
      kind: MachineDeployment
      name: imaged-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2026-12-31T02:03:26Z"
        state: Applied
      written: true
    phase: Progressing
    reason: ReplacementBlocked
    runningSince: "2026-12-31T02:03:13Z"
    since: "2026-12-31T02:03:24Z"
    startedAt: "2026-12-31T02:03:10Z"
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
    creationTimestamp: "2026-12-31T02:02:56Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-a8451
      fleet.windlass.dev/wave: canaries
    name: recovered-a8451-278d599ea3
    namespace: fleet
    resourceVersion: "2537"
    uid: b537eb19-37ba-43f2-9222-eef469258ce8
  spec:
    canary: true
    cluster:
      name: canary
      namespace: shop
      uid: 3943a396-a390-4f0e-98a7-97ba78d6ba10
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
    predicted:
      endAt: "2026-12-31T06:03:15Z"
      startAt: "2026-12-31T04:03:05Z"
    rollout:
      name: recovered-a8451
      uid: a1b71eae-5836-41d3-92f1-fdcfc1f28d9c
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
      name: provider-canary-278d599ea3
      uid: cad4c2f3-7a7d-44d1-b822-0c49cedc9e65
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:57Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:57Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:57Z"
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
    since: "2026-12-31T02:02:57Z"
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
    creationTimestamp: "2026-12-31T02:02:55Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-a8451
      fleet.windlass.dev/wave: rest
    name: recovered-a8451-3c4e295642
    namespace: fleet
    resourceVersion: "2529"
    uid: 87d98e4c-b5f0-4a53-b4d7-22144b4cf162
  spec:
    canary: false
    cluster:
      name: production
      namespace: shop
      uid: 1b9c1c30-b840-41db-9679-abd267e3fb4c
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
      name: recovered-a8451
      uid: a1b71eae-5836-41d3-92f1-fdcfc1f28d9c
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
      name: provider-production-3c4e295642
      uid: 15d41252-a19f-4866-aa88-20f5c3222206
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:57Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:57Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:57Z"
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
    since: "2026-12-31T02:02:57Z"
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
    creationTimestamp: "2026-12-31T02:02:56Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-a8451
      fleet.windlass.dev/wave: canaries
    name: recovered-a8451-4852955216
    namespace: fleet
    resourceVersion: "2843"
    uid: 621a1820-1f86-46f2-9798-dc1a56a51df4
  spec:
    canary: true
    cluster:
      name: broken
      namespace: shop
      uid: 5be1adea-9b65-4fcd-a648-1d2181cdf667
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
      endAt: "2026-12-31T04:03:05Z"
      startAt: "2026-12-31T02:02:55Z"
    rollout:
      name: recovered-a8451
      uid: a1b71eae-5836-41d3-92f1-fdcfc1f28d9c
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
      name: provider-broken-4852955216
      uid: db68e5b0-9813-46c5-b662-e39df83aa275
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:58Z"
      message: another client set spec.version of CK8sControlPlane/broken-cp to v1.33.4
        after the hub wrote the target. To keep that change, update spec.target of
        the policy. To overwrite it, stop that client from managing the field, then
        retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:03:26Z"
      message: another client set spec.version of CK8sControlPlane/broken-cp to v1.33.4
        after the hub wrote the target. To keep that change, update spec.target of
        the policy. To overwrite it, stop that client from managing the field, then
        retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:03:26Z"
      message: another client set spec.version of CK8sControlPlane/broken-cp to v1.33.4
        after the hub wrote the target. To keep that change, update spec.target of
        the policy. To overwrite it, stop that client from managing the field, then
        retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "True"
      type: Stalled
    currentMachine: CK8sControlPlane/broken-cp
    endedAt: "2026-12-31T02:03:26Z"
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
    - grantedAt: "2026-12-31T02:03:12Z"
      kind: CK8sControlPlane
      name: broken-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2026-12-31T02:03:26Z"
        state: Reverted
      written: true
    - kind: MachineDeployment
      name: broken-a
      phase: Pending
      role: Workers
      total: 1
    phase: Failed
    reason: ChangedByOther
    runSeconds: 14
    settled: true
    since: "2026-12-31T02:03:26Z"
    startedAt: "2026-12-31T02:03:09Z"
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
    creationTimestamp: "2026-12-31T02:03:30Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-e60d0
      fleet.windlass.dev/wave: canaries
    name: recovered-e60d0-278d599ea3
    namespace: fleet
    resourceVersion: "2861"
    uid: 88c6061f-4f08-482e-970a-0a910bece977
  spec:
    canary: true
    cluster:
      name: canary
      namespace: shop
      uid: 3943a396-a390-4f0e-98a7-97ba78d6ba10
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
      name: recovered-e60d0
      uid: 6634379e-4f8b-4ed0-a83c-db8f1e8b619d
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
      name: provider-canary-278d599ea3
      uid: cad4c2f3-7a7d-44d1-b822-0c49cedc9e65
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:03:31Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:03:31Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:03:31Z"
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
    since: "2026-12-31T02:03:31Z"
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
    creationTimestamp: "2026-12-31T02:03:30Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-e60d0
      fleet.windlass.dev/wave: rest
    name: recovered-e60d0-3c4e295642
    namespace: fleet
    resourceVersion: "2862"
    uid: faa50317-837a-44f8-bb83-0f84c1cab13f
  spec:
    canary: false
    cluster:
      name: production
      namespace: shop
      uid: 1b9c1c30-b840-41db-9679-abd267e3fb4c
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
      name: recovered-e60d0
      uid: 6634379e-4f8b-4ed0-a83c-db8f1e8b619d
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
      name: provider-production-3c4e295642
      uid: 15d41252-a19f-4866-aa88-20f5c3222206
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:03:31Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:03:31Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:03:31Z"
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
    since: "2026-12-31T02:03:31Z"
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
    creationTimestamp: "2026-12-31T02:03:30Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-e60d0
      fleet.windlass.dev/wave: recovery
    name: recovered-e60d0-4852955216
    namespace: fleet
    resourceVersion: "2939"
    uid: e30983ad-4a01-48b1-a9d9-21eb31546a4f
  spec:
    canary: true
    cluster:
      name: broken
      namespace: shop
      uid: 5be1adea-9b65-4fcd-a648-1d2181cdf667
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
    predicted:
      endAt: "2026-12-31T04:03:40Z"
      startAt: "2026-12-31T02:03:30Z"
    repair: true
    rollout:
      name: recovered-e60d0
      uid: 6634379e-4f8b-4ed0-a83c-db8f1e8b619d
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
      name: provider-broken-4852955216
      uid: db68e5b0-9813-46c5-b662-e39df83aa275
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-31T02:03:31Z"
      message: 'CK8sControlPlane/broken-cp: Cluster API is replacing its machines,
        0 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:03:37Z"
      message: 'CK8sControlPlane/broken-cp: Cluster API is replacing its machines,
        0 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:03:31Z"
      message: 'CK8sControlPlane/broken-cp: Cluster API is replacing its machines,
        0 of 3 done'
      observedGeneration: 2
      reason: Upgrading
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
    message: 'CK8sControlPlane/broken-cp: Cluster API is replacing its machines, 0
      of 3 done'
    observedGeneration: 2
    owners:
    - grantedAt: "2026-12-31T02:03:38Z"
      kind: CK8sControlPlane
      name: broken-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2026-12-31T02:03:40Z"
        state: Applied
      written: true
    - kind: MachineDeployment
      name: broken-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2026-12-31T02:03:38Z"
    since: "2026-12-31T02:03:40Z"
    startedAt: "2026-12-31T02:03:37Z"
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
    creationTimestamp: "2026-12-31T02:02:37Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
      fleet.windlass.dev/rollout: rejected-fe978
      fleet.windlass.dev/wave: rest
    name: rejected-fe978-1a3676a3b1
    namespace: fleet
    resourceVersion: "2303"
    uid: fb27482c-ab9a-41b6-8734-dfb5f280d035
  spec:
    canary: false
    cluster:
      name: rejected
      namespace: shop
      uid: ac73a9a0-a69c-49aa-8c99-8abf4b3aa5da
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
      endAt: "2026-12-31T04:02:46Z"
      startAt: "2026-12-31T02:02:36Z"
    rollout:
      name: rejected-fe978
      uid: c730f773-dd93-4b42-a92e-8e0b5513486e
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
      name: beside-rejected-1a3676a3b1
      uid: 4ff6b745-cc5f-4005-919e-892aa90af1f4
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:37Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:37Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:37Z"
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
    since: "2026-12-31T02:02:37Z"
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
    creationTimestamp: "2026-12-31T02:02:40Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-c0c52
      fleet.windlass.dev/wave: canaries
    name: replaced-c0c52-b9899ac1d4
    namespace: fleet
    resourceVersion: "2751"
    uid: b70cce7a-648c-4d77-9b2c-3ae532dbe42b
  spec:
    canary: true
    cluster:
      name: replaced
      namespace: shop
      uid: 1fdb977f-5ee2-4822-9fa1-5a146e9565a7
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
      endAt: "2026-12-31T04:02:50Z"
      startAt: "2026-12-31T02:02:40Z"
    rollout:
      name: replaced-c0c52
      uid: df5dd15f-72e2-42f1-9e00-c02b523291c8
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
      name: provider-replaced-b9899ac1d4
      uid: cb7989f2-da4f-4261-8777-e7cb480b7f4e
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:44Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:55Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:44Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/replaced-cp
    currentWindow: "2026-12-31T02:03:06Z"
    lastProgressAt: "2026-12-31T02:03:09Z"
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
      endedAt: "2026-12-31T02:03:09Z"
      kubelet: v1.34.3
      name: replaced-cp-0-new
      owner: replaced-cp
      release: clusterAPI=v1.34.3
      startedAt: "2026-12-31T02:03:06Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
      1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2026-12-31T02:02:59Z"
      kind: CK8sControlPlane
      name: replaced-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2026-12-31T02:03:05Z"
        state: Applied
      written: true
    - kind: MachineDeployment
      name: replaced-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2026-12-31T02:03:09Z"
    since: "2026-12-31T02:03:05Z"
    startedAt: "2026-12-31T02:02:55Z"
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
    creationTimestamp: "2026-12-31T02:02:40Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-c0c52
      fleet.windlass.dev/wave: rest
    name: replaced-c0c52-bd5b16ae48
    namespace: fleet
    resourceVersion: "2387"
    uid: c1bfa485-adb8-4065-87fc-cee3bdd5d6bd
  spec:
    canary: false
    cluster:
      name: queued
      namespace: shop
      uid: 26e4f3ae-3e23-4b68-adaf-3bfbdcae3937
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
      name: replaced-c0c52
      uid: df5dd15f-72e2-42f1-9e00-c02b523291c8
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
      name: provider-queued-bd5b16ae48
      uid: 414a76d8-10f2-4def-bf58-6917809682d9
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:44Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:44Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:44Z"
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
    since: "2026-12-31T02:02:44Z"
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
    creationTimestamp: "2026-12-31T02:02:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: substituted
      fleet.windlass.dev/rollout: substituted-24f89
      fleet.windlass.dev/wave: rest
    name: substituted-24f89-344868b880
    namespace: fleet
    resourceVersion: "2569"
    uid: 01e7c2b9-c456-4e63-a33a-d3ce2ce24ffe
  spec:
    canary: false
    cluster:
      name: trailing
      namespace: shop
      uid: 71661c86-b890-4ff8-b239-614a46c3b40b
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
      name: substituted-24f89
      uid: bbed7285-8477-451e-a661-705d138fb995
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
      name: provider-trailing-344868b880
      uid: 66acd5e6-cdd1-45e7-a73f-6eb65aa0e304
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:03:01Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:03:01Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:03:01Z"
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
    since: "2026-12-31T02:03:01Z"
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
    creationTimestamp: "2026-12-31T02:02:59Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: substituted
      fleet.windlass.dev/rollout: substituted-24f89
      fleet.windlass.dev/wave: canaries
    name: substituted-24f89-956e3a99f2
    namespace: fleet
    resourceVersion: "2585"
    uid: 5547058f-94c1-41a0-9746-a39a853196a9
  spec:
    canary: true
    cluster:
      name: stand-in
      namespace: shop
      uid: 42c71fe4-07fd-4285-8d0b-91f5f594a502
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
      endAt: "2026-12-31T04:03:09Z"
      startAt: "2026-12-31T02:02:59Z"
    rollout:
      name: substituted-24f89
      uid: bbed7285-8477-451e-a661-705d138fb995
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
      name: provider-stand-in-956e3a99f2
      uid: 63708d33-9bd7-458c-a254-c7d7d55c17da
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:03:01Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:03:01Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:03:01Z"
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
    since: "2026-12-31T02:03:01Z"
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
    creationTimestamp: "2026-12-31T02:02:26Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-64c08
      fleet.windlass.dev/wave: first
    name: waves-64c08-21bee1bd38
    namespace: fleet
    resourceVersion: "2739"
    uid: b6e4415a-a67b-4749-81df-9e9502c51428
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 8e9ab366-c767-4c10-be83-c4685e6d23c5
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
      endAt: "2026-12-31T04:02:36Z"
      startAt: "2026-12-31T02:02:26Z"
    rollout:
      name: waves-64c08
      uid: 0e527503-8375-4c30-8999-fd613d8781b1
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
      name: k8sd-first-21bee1bd38
      uid: 60206adb-92ee-4831-9dc4-aa9b2edff2b1
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:27Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:29Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:27Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2026-12-31T02:02:41Z"
    lastProgressAt: "2026-12-31T02:02:52Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2026-12-31T02:03:01Z"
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
      endedAt: "2026-12-31T02:02:52Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-31T02:02:41Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2026-12-31T02:02:31Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2026-12-31T02:02:38Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2026-12-31T02:02:52Z"
    since: "2026-12-31T02:02:38Z"
    startedAt: "2026-12-31T02:02:29Z"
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
    creationTimestamp: "2026-12-31T02:02:26Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-64c08
      fleet.windlass.dev/wave: first
    name: waves-64c08-757bbb62ab
    namespace: fleet
    resourceVersion: "2602"
    uid: 0d645c46-edb2-42a1-9c4b-c0fb8ed7b04f
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 88c517ca-1cd0-44e2-871a-cce2f7496c1a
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
      endAt: "2026-12-31T04:02:36Z"
      startAt: "2026-12-31T02:02:26Z"
    rollout:
      name: waves-64c08
      uid: 0e527503-8375-4c30-8999-fd613d8781b1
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
      name: provider-first-757bbb62ab
      uid: e13741c8-8114-4b26-b133-eb00fda84d03
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:27Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:31Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:27Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2026-12-31T02:02:45Z"
    lastProgressAt: "2026-12-31T02:02:54Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2026-12-31T02:02:58Z"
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
      endedAt: "2026-12-31T02:02:54Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-31T02:02:45Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2026-12-31T02:02:34Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2026-12-31T02:02:45Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2026-12-31T02:02:54Z"
    since: "2026-12-31T02:02:45Z"
    startedAt: "2026-12-31T02:02:31Z"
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
    creationTimestamp: "2026-12-31T02:02:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-64c08
      fleet.windlass.dev/wave: rest
    name: waves-64c08-a72b48c3e8
    namespace: fleet
    resourceVersion: "2171"
    uid: 57853695-e86f-4b30-86e4-2832fa176675
  spec:
    canary: false
    cluster:
      name: approved
      namespace: shop
      uid: 9984d8a4-c0d4-4358-8927-6ec2439b3e21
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
      endAt: "2026-12-31T06:02:46Z"
      startAt: "2026-12-31T04:02:36Z"
    rollout:
      name: waves-64c08
      uid: 0e527503-8375-4c30-8999-fd613d8781b1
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
      name: provider-approved-a72b48c3e8
      uid: 7debcaf5-c2b5-42ca-b705-89f79b49bed3
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:27Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:27Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:27Z"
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
    since: "2026-12-31T02:02:27Z"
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
    creationTimestamp: "2026-12-31T02:02:26Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-64c08
      fleet.windlass.dev/wave: first
    name: waves-64c08-b899d73391
    namespace: fleet
    resourceVersion: "2826"
    uid: b19eee03-9c9c-4cd9-a927-29d10d57daf5
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 1a548584-74ae-4211-a86d-fd91c2aeeb33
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
      endAt: "2026-12-31T04:02:36Z"
      startAt: "2026-12-31T02:02:26Z"
    rollout:
      name: waves-64c08
      uid: 0e527503-8375-4c30-8999-fd613d8781b1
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
      name: beside-first-b899d73391
      uid: 64ae9cdc-d356-4cc3-b342-cf7c1186d709
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:27Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:28Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:27Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-a-0
    currentWindow: "2026-12-31T02:02:36Z"
    lastProgressAt: "2026-12-31T02:03:05Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-a-0
      owner: first-a
      startedAt: "2026-12-31T02:03:16Z"
      state: InProgress
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-31T02:03:05Z"
      kubelet: v1.33.9
      name: first-cp-2
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-31T02:02:59Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-31T02:02:56Z"
      kubelet: v1.33.9
      name: first-cp-1
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-31T02:02:49Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-31T02:02:44Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-31T02:02:36Z"
      state: Idle
    maxAttempts: 3
    message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0 of
      1 done'
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2026-12-31T02:02:30Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2026-12-31T02:02:32Z"
        state: Applied
    - grantedAt: "2026-12-31T02:03:09Z"
      kind: MachineDeployment
      name: first-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2026-12-31T02:03:16Z"
        state: Applied
    phase: Progressing
    reason: Upgrading
    runningSince: "2026-12-31T02:03:05Z"
    since: "2026-12-31T02:03:16Z"
    startedAt: "2026-12-31T02:02:28Z"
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
    creationTimestamp: "2026-12-31T02:02:26Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-64c08
      fleet.windlass.dev/wave: first
    name: waves-64c08-bd9eedfd59
    namespace: fleet
    resourceVersion: "2562"
    uid: 797d779b-003c-43c0-8371-1253a8ccde68
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 9ec473c9-454d-4129-97ff-15241cf4862a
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
      endAt: "2026-12-31T04:02:36Z"
      startAt: "2026-12-31T02:02:26Z"
    rollout:
      name: waves-64c08
      uid: 0e527503-8375-4c30-8999-fd613d8781b1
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
      name: agent-first-bd9eedfd59
      uid: 77e877bb-7efb-4f25-b213-1f526d380651
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:27Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T02:02:28Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T02:02:27Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2026-12-31T02:02:33Z"
    lastProgressAt: "2026-12-31T02:02:37Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2026-12-31T02:02:40Z"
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
      endedAt: "2026-12-31T02:02:37Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-31T02:02:33Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2026-12-31T02:02:29Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2026-12-31T02:02:32Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2026-12-31T02:02:37Z"
    since: "2026-12-31T02:02:32Z"
    startedAt: "2026-12-31T02:02:28Z"
    summary:
      cluster: agent/shop/first
      cp: 1/3
      tries: 1/3
      workers: 0/1
    until: event
    windows: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2026-12-31T02:03:35Z"
    generation: 1
    name: recovered-recovery-approver
    namespace: fleet
    resourceVersion: "2893"
    uid: 512ca1d3-727a-46c4-843c-cab1e1c3218f
  spec:
    by: approver
    decision: Approved
    planDigest: 40a7d7fc0b559b3dfa06b8576cfc228ef5aeda3d30450ea611ea2bddd94d0dc0
    reason: reviewed
    reference: CHG0042
    rollout: recovered-e60d0
    wave: recovery
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2026-12-31T02:03:36Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2026-12-31T02:03:37Z"
    generation: 1
    name: recovered-rest-approver
    namespace: fleet
    resourceVersion: "2908"
    uid: 09deef87-5439-4caf-aa15-11d90fd773c5
  spec:
    by: approver
    decision: Approved
    planDigest: 40a7d7fc0b559b3dfa06b8576cfc228ef5aeda3d30450ea611ea2bddd94d0dc0
    reason: reviewed
    reference: CHG0042
    rollout: recovered-e60d0
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2026-12-31T02:03:37Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2026-12-31T02:03:02Z"
    generation: 1
    name: rejected-rest-approver
    namespace: fleet
    resourceVersion: "2589"
    uid: 0ecf610e-9ad6-4c3c-ad2b-e1363c4d29b7
  spec:
    by: approver
    decision: Approved
    planDigest: 3e5eeb4ccc6078e8f678efdbe51fedac4976179660e72f230e18c521f1130a97
    reason: reviewed
    reference: CHG0042
    rollout: rejected-fe978
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2026-12-31T02:03:02Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2026-12-31T02:03:00Z"
    generation: 1
    name: rejected-rest-objector
    namespace: fleet
    resourceVersion: "2561"
    uid: 070fdb02-c147-420c-b10b-f0e9d6f5193d
  spec:
    by: objector
    decision: Rejected
    planDigest: 3e5eeb4ccc6078e8f678efdbe51fedac4976179660e72f230e18c521f1130a97
    reason: reviewed
    reference: CHG0042
    rollout: rejected-fe978
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2026-12-31T02:03:00Z"
      message: no cluster of wave rest starts while this rejection exists
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2026-12-31T02:03:25Z"
    generation: 1
    name: substituted-rest-approver
    namespace: fleet
    resourceVersion: "2816"
    uid: 4b512b90-ff51-4a59-9bad-890c1c12e5b2
  spec:
    by: approver
    decision: Approved
    planDigest: fb91a450224f9c5c15d1b7fe2e09cbdb2969f38aa45e90c429a54f1bd2482588
    reason: reviewed
    reference: CHG0042
    rollout: substituted-24f89
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2026-12-31T02:03:26Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2026-12-31T02:02:46Z"
    generation: 1
    name: waves-rest-approver
    namespace: fleet
    resourceVersion: "2430"
    uid: ccd7f19f-cde3-48aa-8529-2d255c410529
  spec:
    by: approver
    decision: Approved
    planDigest: c0ae760904b7a2aeb71efaa43f246e93190423781c11e3bf8ec8ec5ad0ac73c1
    reason: reviewed
    reference: CHG0042
    rollout: waves-64c08
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:48Z"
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
    creationTimestamp: "2026-12-31T02:03:38Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-d8994
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-d8994-1
    namespace: fleet
    resourceVersion: "2914"
    uid: 699a27fd-f800-4c63-ac9a-e5cee8d59422
  spec:
    createdAt: "2026-12-31T02:02:24Z"
    digest: 803385fd861307cc730e9c7346a45d709c0bdaa2fb1add0aa3d465daa36b4d1e
    done: 1
    endedAt: "2026-12-31T02:03:37Z"
    message: 1 of 1 clusters succeeded
    part: 1
    parts: 2
    phase: Succeeded
    plan:
      committedAt: "2026-12-31T02:02:27Z"
      hash: 77d192cfef902c20cf8aec4858f090c46c3f90254fb121033eec2b10b5005e37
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
      name: ended-d8994
      uid: c8292cc5-0903-4f0c-afce-e891a77c4ebe
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2026-12-31T02:02:27Z"
    target: channel=1.33-classic/stable
    version: v1.33.9
    waves:
    - closedAt: "2026-12-31T02:03:37Z"
      completedAt: "2026-12-31T02:03:37Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2026-12-31T02:02:38Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-31T02:03:38Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-d8994
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-d8994-2
    namespace: fleet
    resourceVersion: "2909"
    uid: 77beb47c-6627-4d12-a496-dfe71737faf1
  spec:
    clusters:
    - attempts: 1
      endedAt: "2026-12-31T02:03:37Z"
      from:
      - v1.33.4
      message: 'verified in two reads; evidence: kubelet versions'
      name: k8sd/shop/ended
      reason: Proven
      result: Succeeded
      startedAt: "2026-12-31T02:02:27Z"
      to:
      - v1.33.9
      uid: 94b397df-663c-4991-888f-01243178f6a3
      wave: rest
      windows: 1
    part: 2
    parts: 2
    rollout:
      name: ended-d8994
      uid: c8292cc5-0903-4f0c-afce-e891a77c4ebe
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-31T02:03:32Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-a8451
      fleet.windlass.dev/target: 7aefd5b19e06cfbf831e
    name: recovered-a8451-1
    namespace: fleet
    resourceVersion: "2868"
    uid: e51a1afc-dcc8-4b99-92a6-f0843af2c090
  spec:
    createdAt: "2026-12-31T02:02:46Z"
    digest: 39e4adedde9ec31f5d85a109979b6baca6be6a691f38174514ec97da426fadf6
    endedAt: "2026-12-31T02:03:31Z"
    failed: 1
    message: 'a newer rollout of the policy takes over: withdrawing 0 clusters in
      progress, 2 not started'
    part: 1
    parts: 2
    phase: Superseded
    plan:
      committedAt: "2026-12-31T02:03:03Z"
      hash: b018faae12e3a4133f06489569a6b1165ec72133899569581a81327305becc89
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
      name: recovered-a8451
      uid: a1b71eae-5836-41d3-92f1-fdcfc1f28d9c
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":3600000000000},{"name":"rest","maxConcurrency":1,"soak":7200000000000,"approvals":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"requester"}'
    startedAt: "2026-12-31T02:03:06Z"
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
      startedAt: "2026-12-31T02:03:10Z"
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
    creationTimestamp: "2026-12-31T02:03:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-a8451
      fleet.windlass.dev/target: 7aefd5b19e06cfbf831e
    name: recovered-a8451-2
    namespace: fleet
    resourceVersion: "2860"
    uid: 0eb03384-ed08-48ab-b4c6-7f5fbfb7d919
  spec:
    clusters:
    - endedAt: "2026-12-31T02:03:26Z"
      from:
      - v1.33.4
      message: another client set spec.version of CK8sControlPlane/broken-cp to v1.33.4
        after the hub wrote the target. To keep that change, update spec.target of
        the policy. To overwrite it, stop that client from managing the field, then
        retry the cluster
      name: provider/shop/broken
      reason: ChangedByOther
      result: Failed
      startedAt: "2026-12-31T02:03:09Z"
      to:
      - v1.33.4
      uid: 5be1adea-9b65-4fcd-a648-1d2181cdf667
      wave: canaries
    - from:
      - v1.33.4
      message: waiting for its turn in the wave
      name: provider/shop/canary
      reason: Waiting
      result: Pending
      uid: 3943a396-a390-4f0e-98a7-97ba78d6ba10
      wave: canaries
    - from:
      - v1.33.4
      message: waiting for its turn in the wave
      name: provider/shop/production
      reason: Waiting
      result: Pending
      uid: 1b9c1c30-b840-41db-9679-abd267e3fb4c
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: recovered-a8451
      uid: a1b71eae-5836-41d3-92f1-fdcfc1f28d9c
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2026-12-31T02:02:34Z"
    generation: 1
    name: images
    namespace: fleet
    resourceVersion: "2269"
    uid: 3965c0d4-1dec-4190-a20b-7dc1c420df8a
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:35Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2026-12-31T02:02:35Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2026-12-31T02:02:35Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2026-12-31T02:02:39Z"
    generation: 2
    name: patches
    namespace: fleet
    resourceVersion: "2844"
    uid: dfda9a80-b26d-44f4-9915-bb215f9932d0
  spec:
    versions:
    - version: v1.34.1
    - version: v1.34.2
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T02:02:40Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2026-12-31T02:03:29Z"
      version: v1.34.2
    - firstSeen: "2026-12-31T02:02:39Z"
      version: v1.34.1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterRepository
  metadata:
    creationTimestamp: "2026-12-31T02:02:34Z"
    generation: 1
    name: clusters
    namespace: fleet
    resourceVersion: "2434"
    uid: 2e6c3ab7-9ea0-44ec-9f2d-0504c6abfc3b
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
    - lastTransitionTime: "2026-12-31T02:02:49Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
members:
  agent:
    clusterID: 2f1af0f3-5a65-488b-883a-bfad64746290
    locks:
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/702b8a8a-e183-4ee1-a4f4-49bbc9ff6a03
        creationTimestamp: "2026-12-31T02:02:39Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 9ec473c9-454d-4129-97ff-15241cf4862a
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-64c08","uid":"797d779b-003c-43c0-8371-1253a8ccde68","cluster":"9ec473c9-454d-4129-97ff-15241cf4862a","since":"2026-12-31T02:02:29Z"}'
          windlass.dev/start-before: "2026-12-31T03:02:29Z"
        name: first
        namespace: shop
        uid: 9ec473c9-454d-4129-97ff-15241cf4862a
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/797d779b-003c-43c0-8371-1253a8ccde68
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
        name: first-cp
        namespace: shop
        uid: f63e7663-6f26-4bd7-82c2-426bb524ca87
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: b45fdd12-3ced-40ae-a8de-7689b347a75f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 14bcab64-7c25-4027-b0f9-2f67630c017f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 1e1c8d23-828c-4c48-8c5b-4cd78b54cbac
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-31T02:02:40.493640702Z"}'
          windlass.dev/holder: eu/797d779b-003c-43c0-8371-1253a8ccde68
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 702b8a8a-e183-4ee1-a4f4-49bbc9ff6a03
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: ca2706af-44e9-4921-bd71-fd9814bae5ab
  beside:
    clusterID: eb8b908d-ffe3-429d-aae6-ace49091d512
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-64c08","uid":"b19eee03-9c9c-4cd9-a927-29d10d57daf5","cluster":"1a548584-74ae-4211-a86d-fd91c2aeeb33","since":"2026-12-31T02:02:29Z"}'
          windlass.dev/start-before: "2026-12-31T03:02:30Z"
        name: first
        namespace: shop
        uid: 1a548584-74ae-4211-a86d-fd91c2aeeb33
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: rejected
        namespace: shop
        uid: ac73a9a0-a69c-49aa-8c99-8abf4b3aa5da
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/b19eee03-9c9c-4cd9-a927-29d10d57daf5
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 1c14808f-8dcd-448b-842b-0c38bd7aae20
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: rejected-cp
        namespace: shop
        uid: e982955e-cd36-4250-bffb-3a1cb22e832f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/holder: eu/b19eee03-9c9c-4cd9-a927-29d10d57daf5
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-a
        namespace: shop
        uid: ea851ca7-12e1-4dc1-81c2-50da31e7fb32
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: rejected-a
        namespace: shop
        uid: caf79c4d-5582-4464-b295-69f8757207c4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-31T02:03:16.152995255Z"}'
          windlass.dev/holder: eu/b19eee03-9c9c-4cd9-a927-29d10d57daf5
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-a-0
        namespace: shop
        uid: 5355559c-bca0-4c30-b170-c116acdd7954
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: b2a88316-fea6-47f3-8d55-99416dda3650
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-1
        namespace: shop
        uid: 1d7467dc-e315-4419-8736-524172846ac3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-2
        namespace: shop
        uid: b0a70c74-9e46-435c-9fea-39f19b421a84
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-a-0
        namespace: shop
        uid: eb5aa853-b222-4ac5-8572-afdebe87f6c8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-0
        namespace: shop
        uid: 912dcdcd-056c-4eb0-bebb-05fe758e445e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-1
        namespace: shop
        uid: 8df507be-5dff-4db9-88cd-5b3db8fda675
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-2
        namespace: shop
        uid: 8bf8c2c4-9b49-43c6-ab16-98f00bdb744f
  k8sd:
    clusterID: 9cbfab69-1df5-4a95-9729-c3a5534cabb5
    locks:
    - data:
        lock-information: '{"machineName":"canceled-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: canceled-cp-1/0688bb49-d618-497d-ac6b-2f25c307113c
        creationTimestamp: "2026-12-31T02:03:11Z"
        labels:
          cluster.x-k8s.io/cluster-name: canceled
        name: canceled-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: canceled
          uid: 8c55b067-bc96-4120-9f96-a900d03700c7
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/6b4da951-96a8-499b-a931-f5723651f5e0
        creationTimestamp: "2026-12-31T02:02:59Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 8e9ab366-c767-4c10-be83-c4685e6d23c5
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/canceled-3ead5","uid":"baa167a2-5c94-4295-a6d7-49afceb011b0","cluster":"8c55b067-bc96-4120-9f96-a900d03700c7","since":"2026-12-31T02:02:44Z"}'
          windlass.dev/start-before: "2026-12-31T03:02:46Z"
        name: canceled
        namespace: shop
        uid: 8c55b067-bc96-4120-9f96-a900d03700c7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: ended
        namespace: shop
        uid: 94b397df-663c-4991-888f-01243178f6a3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-64c08","uid":"b6e4415a-a67b-4749-81df-9e9502c51428","cluster":"8e9ab366-c767-4c10-be83-c4685e6d23c5","since":"2026-12-31T02:02:30Z"}'
          windlass.dev/start-before: "2026-12-31T03:02:31Z"
        name: first
        namespace: shop
        uid: 8e9ab366-c767-4c10-be83-c4685e6d23c5
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/baa167a2-5c94-4295-a6d7-49afceb011b0
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: canceled-cp
        namespace: shop
        uid: 22557354-7f49-42a4-b29f-88f6c6a61a14
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp
        namespace: shop
        uid: c7af16ea-e280-42fb-b2b3-36b86865f451
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/b6e4415a-a67b-4749-81df-9e9502c51428
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 571165f1-4db9-4735-9a69-ffa356098ec6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: canceled-a
        namespace: shop
        uid: 22d5ff88-7553-45ee-ae1e-e74e3701e502
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-a
        namespace: shop
        uid: ae6fec2b-13ad-43ac-a3c5-d712c52b4745
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 47dc2f15-d00a-4ae0-b4a2-5832e12ca1b5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-a-0
        namespace: shop
        uid: bbd51fcd-5449-4e46-80dc-0b2e455a4f90
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: canceled-cp-0
        namespace: shop
        uid: 38f90cf1-243f-4cd2-8b52-fd768b73321c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-31T02:03:12.467673854Z"}'
          windlass.dev/holder: eu/baa167a2-5c94-4295-a6d7-49afceb011b0
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: canceled-cp-1
        namespace: shop
        uid: 0688bb49-d618-497d-ac6b-2f25c307113c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-cp-2
        namespace: shop
        uid: 0ee8f436-e549-4067-9ed9-79a98f37adbe
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-a-0
        namespace: shop
        uid: 1393c862-815f-42e2-9ecf-e03fe36a4866
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp-0
        namespace: shop
        uid: 9f0109ed-3667-453e-a334-4d007342b23d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp-1
        namespace: shop
        uid: d4265a49-8694-4ead-84a6-a2b562d9e838
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp-2
        namespace: shop
        uid: 732654ac-b073-49cd-b987-690eaa0c21c4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 0a3615df-e55e-4b01-9599-427be0c36544
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 1165f4b2-7fc9-49da-a059-14753fd1ed28
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-31T02:03:01.411376121Z"}'
          windlass.dev/holder: eu/b6e4415a-a67b-4749-81df-9e9502c51428
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 6b4da951-96a8-499b-a931-f5723651f5e0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: a327f5e1-1552-4123-962f-bd816abf0859
  provider:
    clusterID: 8ceb49c0-2a22-42d3-8739-cee651b1cc83
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: approved
        namespace: shop
        uid: 9984d8a4-c0d4-4358-8927-6ec2439b3e21
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/recovered-e60d0","uid":"e30983ad-4a01-48b1-a9d9-21eb31546a4f","cluster":"5be1adea-9b65-4fcd-a648-1d2181cdf667","since":"2026-12-31T02:03:37Z"}'
        name: broken
        namespace: shop
        uid: 5be1adea-9b65-4fcd-a648-1d2181cdf667
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: canary
        namespace: shop
        uid: 3943a396-a390-4f0e-98a7-97ba78d6ba10
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/committed-7fe8d","uid":"5122262e-20c2-4c90-beb1-c2b8fd0277b9","cluster":"25777f6d-3f84-4da8-9792-fc6e3c471d1f","since":"2026-12-31T02:03:10Z"}'
          windlass.dev/pending-commit: '{"version":"v1.34.3","markers":"0e456e1cacd7636dd58ca9e4a1b25adf"}'
          windlass.dev/replacing: eu/5122262e-20c2-4c90-beb1-c2b8fd0277b9
        name: committed
        namespace: shop
        uid: 25777f6d-3f84-4da8-9792-fc6e3c471d1f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-64c08","uid":"0d645c46-edb2-42a1-9c4b-c0fb8ed7b04f","cluster":"88c517ca-1cd0-44e2-871a-cce2f7496c1a","since":"2026-12-31T02:02:33Z"}'
          windlass.dev/start-before: "2026-12-31T03:02:33Z"
        name: first
        namespace: shop
        uid: 88c517ca-1cd0-44e2-871a-cce2f7496c1a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/imaged-71d85","uid":"bbc8b807-5c3f-48f7-9aa2-77cc20c598fe","cluster":"1c34281c-9117-4994-a4c6-07b56aaeb5bb","since":"2026-12-31T02:03:10Z"}'
          windlass.dev/previous-variables: '{"CK8sControlPlane/imaged-cp":{"values":{"image":"image-june"},"template":"imaged-cp-image-june","newest":"2026-01-01T00:00:00Z","machines":["imaged-cp-0","imaged-cp-1","imaged-cp-2"],"upToDate":"2026-01-01T00:00:00Z","config":"","found":{"image":"previous"},"foundIn":"967778ed"},"MachineDeployment/imaged-a":{"values":{"image":"image-june"},"template":"imaged-a-image-june","bootstrap":"imaged-a","newest":"2026-01-01T00:00:00Z","machines":["imaged-a-0"],"upToDate":"2026-12-31T02:01:49Z","found":{"image":"previous"},"foundIn":"a961666a"}}'
          windlass.dev/replacing: eu/bbc8b807-5c3f-48f7-9aa2-77cc20c598fe
        name: imaged
        namespace: shop
        uid: 1c34281c-9117-4994-a4c6-07b56aaeb5bb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: production
        namespace: shop
        uid: 1b9c1c30-b840-41db-9679-abd267e3fb4c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: queued
        namespace: shop
        uid: 26e4f3ae-3e23-4b68-adaf-3bfbdcae3937
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/replaced-c0c52","uid":"b70cce7a-648c-4d77-9b2c-3ae532dbe42b","cluster":"1fdb977f-5ee2-4822-9fa1-5a146e9565a7","since":"2026-12-31T02:02:56Z"}'
        name: replaced
        namespace: shop
        uid: 1fdb977f-5ee2-4822-9fa1-5a146e9565a7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: stand-in
        namespace: shop
        uid: 42c71fe4-07fd-4285-8d0b-91f5f594a502
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: trailing
        namespace: shop
        uid: 71661c86-b890-4ff8-b239-614a46c3b40b
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: approved-cp
        namespace: shop
        uid: 15979ed4-42cd-46a6-b0ab-88cd40227959
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/replacing: eu/e30983ad-4a01-48b1-a9d9-21eb31546a4f
        name: broken-cp
        namespace: shop
        uid: 923c9d6f-6121-42e2-b235-ca5cb89a755c
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: canary-cp
        namespace: shop
        uid: c199fbd6-f637-4acf-b59a-6cf225c95a0e
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: committed-cp
        namespace: shop
        uid: 38881c33-cf2e-43fb-9b4a-ee1c1c7b2356
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/0d645c46-edb2-42a1-9c4b-c0fb8ed7b04f
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: b8d07ba7-5f96-454d-aab4-0838bd0f7bab
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: imaged-cp
        namespace: shop
        uid: 99f6a0e2-bc80-42da-b751-5c0682adab64
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: production-cp
        namespace: shop
        uid: aaa86246-1091-4623-80fb-f8bf34b79d3d
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: queued-cp
        namespace: shop
        uid: dbd5e661-5917-4232-9c4a-63cf1c63d45d
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/replacing: eu/b70cce7a-648c-4d77-9b2c-3ae532dbe42b
        name: replaced-cp
        namespace: shop
        uid: a75fc324-2551-4e89-80a4-ce55ba188359
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: stand-in-cp
        namespace: shop
        uid: 6a108c9e-83cc-4694-a4c1-2bf5d727f46c
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: trailing-cp
        namespace: shop
        uid: 993bb015-e3bb-4805-b230-376d3fe8805d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: approved-a
        namespace: shop
        uid: aeace5cd-1e10-4c5e-9378-85bb658cebca
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: broken-a
        namespace: shop
        uid: f5b259eb-7f04-4563-8452-db4948f4f769
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: canary-a
        namespace: shop
        uid: 92349b53-fbc4-45a8-bb10-8730136fe560
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/5122262e-20c2-4c90-beb1-c2b8fd0277b9
        name: committed-a
        namespace: shop
        uid: 8b2fdee6-b69b-4516-acc5-f1689a757254
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: f264885d-4902-4aa2-ac99-1fad1d33a049
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/bbc8b807-5c3f-48f7-9aa2-77cc20c598fe
        name: imaged-a
        namespace: shop
        uid: b40b0bd9-a212-46bc-913c-fd988277d197
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: production-a
        namespace: shop
        uid: b5f46da3-4165-4795-9914-52e02dc7b0dc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: queued-a
        namespace: shop
        uid: e05e63a6-f0e3-4fdb-887c-d63605c88fd3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: replaced-a
        namespace: shop
        uid: 80230e04-b903-4844-8ddb-dec0c51fbc01
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: stand-in-a
        namespace: shop
        uid: 72407124-c934-4ea1-91af-38db182ab4f7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: trailing-a
        namespace: shop
        uid: 6003dee7-2969-4fc4-8399-c328fb3b52a5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-a-0
        namespace: shop
        uid: fc02dc43-5509-4378-a157-58cd56eb1ec4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-0
        namespace: shop
        uid: d2f5ecd9-9c63-409f-a6cf-8925888c497b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-1
        namespace: shop
        uid: 734d70eb-824e-466d-9b4c-d49600a6f749
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-2
        namespace: shop
        uid: 116edabc-ae20-44b9-9cc8-189bc7a2d762
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: broken-a-0
        namespace: shop
        uid: b080958d-7c0f-4b5b-acc6-709001f6d4a7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: broken-cp-0
        namespace: shop
        uid: 93a711e7-51fe-4cf7-9703-d1f00a581cb4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: broken-cp-1
        namespace: shop
        uid: 4ad8ddae-177f-49b8-8e14-c8f37f0a63b7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: broken-cp-2
        namespace: shop
        uid: 783970b9-2070-41e3-bcd9-3a57e30872e4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canary-a-0
        namespace: shop
        uid: d948a3db-eaa4-4129-9593-5d281275f5c6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canary-cp-0
        namespace: shop
        uid: d1ed5db9-abb6-4e85-9bea-d74b0af36919
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canary-cp-1
        namespace: shop
        uid: b141ffdc-974a-44fe-ac42-0b124fff3bba
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canary-cp-2
        namespace: shop
        uid: 0a4fa8a0-1531-44b9-9e2f-1cfa13b1c0d9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-a-0
        namespace: shop
        uid: c5ee7f9e-1695-43e2-8b72-61f9c63343b8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-0
        namespace: shop
        uid: f3216e54-9e5a-4573-8879-4492d6ed9bda
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-1
        namespace: shop
        uid: e1641e7a-4a19-41ae-8382-ed799b0cebde
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-2
        namespace: shop
        uid: 6f449530-1467-4ed5-8c7c-3736748e4c15
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 269dacaa-e121-48fd-9179-2a9ab22fb5a1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          v1beta2.k8sd.io/in-place-upgrade-status: done
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: d275d2fa-0d8a-47b4-804b-3b1ccae7df68
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          v1beta2.k8sd.io/in-place-upgrade-change-id: "1"
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-31T02:02:58.750293577Z"}'
          windlass.dev/holder: eu/0d645c46-edb2-42a1-9c4b-c0fb8ed7b04f
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/provider-request: '{"target":"channel=1.33-classic/stable"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 863a946b-8cee-4cdb-8f43-1257d7277f29
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 9f148d0b-2c5e-4b56-aa39-9252a6107dc6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-a-0
        namespace: shop
        uid: 689e6094-1f64-42a9-be91-a472c6db2709
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-0
        namespace: shop
        uid: 9f4b7776-830d-4efa-af32-0e6f862d9a9b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-1
        namespace: shop
        uid: 27425e6b-9dac-403d-aa5c-fcc3e302181f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-2
        namespace: shop
        uid: 5ee04ae1-c70d-490f-814f-da83e5872df2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: production-a-0
        namespace: shop
        uid: 8531443c-d237-4c5f-afa0-3395be815229
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: production-cp-0
        namespace: shop
        uid: 8a2787f8-ff88-4432-b06b-6f7e3d996ddf
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: production-cp-1
        namespace: shop
        uid: 9bc5c001-c170-411c-a3c5-afbe27501594
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: production-cp-2
        namespace: shop
        uid: 85033c83-3a41-4da0-b89b-82b1e7efd567
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-a-0
        namespace: shop
        uid: c2929585-0d5c-4a65-8957-6011ed534037
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-0
        namespace: shop
        uid: f9cdd155-b69a-4d49-8abe-d8b8672cba74
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-1
        namespace: shop
        uid: ebde2b24-cb9e-4481-b4b9-6451f304de5a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-2
        namespace: shop
        uid: 7ba1ce51-a6c7-4c04-b749-d7b450a8527e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-a-0
        namespace: shop
        uid: 36fab2c9-b829-4205-9e7e-ec89f772117f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-0-new
        namespace: shop
        uid: 7c6cd0ea-c98e-4101-b197-54a1e1740be8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-1
        namespace: shop
        uid: 4fb657ec-9f02-42b7-aa30-4f10e528f0b9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-2
        namespace: shop
        uid: 4eaa9542-9798-40cf-88f5-f91ae9b6d80b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: stand-in-a-0
        namespace: shop
        uid: 3e11d122-5274-4058-842b-acd73d73e259
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: stand-in-cp-0
        namespace: shop
        uid: b6faad3c-6ec5-4920-b435-e024334aea3e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: stand-in-cp-1
        namespace: shop
        uid: c695c0ff-9e56-4ac6-a504-548515f8ab26
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: stand-in-cp-2
        namespace: shop
        uid: ff189bf8-fa5a-4654-9e16-5445293564d3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: trailing-a-0
        namespace: shop
        uid: cd79eb03-20d7-4831-9f59-4cb97c40501e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: trailing-cp-0
        namespace: shop
        uid: b85b1bd6-5465-42dd-9504-0b824564c440
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: trailing-cp-1
        namespace: shop
        uid: 17e847cb-f617-4c90-a4f6-060fa4b2449a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: trailing-cp-2
        namespace: shop
        uid: c9841f69-7eee-4aee-ba84-7d29c19cff9b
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
refreshed:
- first-cp-0.shop.agent
- ended-cp-0.shop.k8sd
- first-cp-0.shop.beside
- first-cp-0.shop.k8sd
- first-cp-0.shop.provider
- first-cp-1.shop.beside
- ended-cp-1.shop.k8sd
- canceled-cp-0.shop.k8sd
- first-cp-2.shop.beside
- ended-cp-2.shop.k8sd
- ended-a-0.shop.k8sd
refreshing:
- first-cp-1.shop.provider
- first-cp-1.shop.k8sd
- canceled-cp-1.shop.k8sd
- first-a-0.shop.beside
- first-cp-1.shop.agent
time: "2026-12-31T02:03:43Z"
