git: |
  blob
  mark :1
  data 40
  version: v1.33.4 # windlass: ${version}

  reset refs/heads/main
  commit refs/heads/main
  mark :2
  author Alex <alex@example.com> 1798763049 +0000
  committer Alex <alex@example.com> 1798763049 +0000
  data 12
  Add clustersM 100644 :1 clusters/committed/values.yaml

  blob
  mark :3
  data 40
  version: v1.34.3 # windlass: ${version}

  commit refs/heads/main
  mark :4
  author Windlass <hub@windlass.invalid> 1798763091 +0000
  committer Windlass <hub@windlass.invalid> 1798763091 +0000
  data 156
  Upgrade provider/shop/committed to v1.34.3

  Rollout: fleet/committed-5cbdf
  From: v1.33.4
  To: v1.34.3
  Windlass-Upgrade: 15d5c7b9-76aa-4337-b24f-f28f8d5e79a2
  from :2
  M 100644 :3 clusters/committed/values.yaml
hub:
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    name: agent
    namespace: fleet
    resourceVersion: "2299"
    uid: c3eb00a9-a787-4351-ab08-2f5c71ac6f25
  spec:
    access: Upgrade
    engine: Agent
    kubeconfigSecretRef:
      name: agent
    refresh: K8sd
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: e8394d54-08cf-455b-91a8-e0cd2c879e24
    clusters: 1
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-31T00:24:20Z"
    engine:
      agentPresent: true
    fingerprints:
    - 6c28ae9ee1223aec
    lastProbeTime: "2027-01-01T00:24:31Z"
    machines: 4
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    name: beside
    namespace: fleet
    resourceVersion: "2301"
    uid: 20c0c14f-d205-455f-bec3-4eae5e39a178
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
    clusterID: 9205cfa9-cad1-40e5-a140-97c6603a1527
    clusters: 2
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-31T00:24:20Z"
    engine:
      drain: true
      providerPresent: true
    fingerprints:
    - b9ed784f3cf8bbc2
    lastProbeTime: "2027-01-01T00:24:31Z"
    machines: 8
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-01T00:24:30Z"
    generation: 1
    name: k8sd
    namespace: fleet
    resourceVersion: "2307"
    uid: a1b831b4-94cd-44d0-abd0-2ffacfd63c20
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
    clusterID: 4eef52b1-012c-4885-8bdd-ef03d079594c
    clusters: 5
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-31T00:24:20Z"
    engine:
      drain: true
    fingerprints:
    - bcba6a8f0eb5a57e
    lastProbeTime: "2027-01-01T00:24:31Z"
    machines: 20
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-01T00:24:30Z"
    generation: 1
    name: provider
    namespace: fleet
    resourceVersion: "2318"
    uid: 36e36c40-02aa-4218-8a15-68d6843832eb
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
    clusterID: b6e36f98-c4b4-47e5-bc53-3e8ca0641b2f
    clusters: 14
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-31T00:24:20Z"
    engine:
      providerPresent: true
    fingerprints:
    - 67b40196fdf22408
    lastProbeTime: "2027-01-01T00:24:31Z"
    machines: 56
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: agent
    name: agent-first-7a604bcb34
    namespace: fleet
    resourceVersion: "2498"
    uid: bb337911-fa58-4734-938c-37071714cbae
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 25057e55-cd1c-49f2-837d-34bfe4ef3d5e
    managementCluster: agent
  status:
    claimedBy: rollout fleet/waves-98a35 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    joinedUpTo: "2027-01-01T00:24:03Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:42Z"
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
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: beside
    name: beside-first-49754ba2e0
    namespace: fleet
    resourceVersion: "2503"
    uid: 974b3321-1c4c-4bc9-9313-6eefc088643c
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 503fe23c-be82-49bc-b770-78b4514c584e
    managementCluster: beside
  status:
    claimedBy: rollout fleet/waves-98a35 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    joinedUpTo: "2027-01-01T00:24:03Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:42Z"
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
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: beside
    name: beside-rejected-70950cf7c1
    namespace: fleet
    resourceVersion: "2305"
    uid: beb870cf-a914-4304-8f41-26ccae32e6c9
  spec:
    cluster:
      name: rejected
      namespace: shop
      uid: 3ae6e1c5-c38a-48d7-a87b-0fe7dd76d905
    managementCluster: beside
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    joinedUpTo: "2027-01-01T00:24:04Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:31Z"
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
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-canceled-ba02437622
    namespace: fleet
    resourceVersion: "2709"
    uid: 47b4cee3-ddf8-44b1-bd8c-e61080bee66c
  spec:
    cluster:
      name: canceled
      namespace: shop
      uid: 9b054842-2f3a-4b8e-9cbd-a44957d387ca
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/canceled-a2c0a of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    joinedUpTo: "2027-01-01T00:24:04Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:46Z"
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
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-ended-2242a28cdd
    namespace: fleet
    resourceVersion: "3282"
    uid: 3bfbaf95-c670-4f8e-8bd9-ace3bc15d37d
  spec:
    cluster:
      name: ended
      namespace: shop
      uid: 31e03e85-4bc1-44f6-9b57-92b8911fd533
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    - measuredAt: "2027-01-01T00:24:53Z"
      p90: 1s
      recent:
      - 1
      - 1
      - 1
      role: ControlPlane
      samples: 3
    - measuredAt: "2027-01-01T00:24:55Z"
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
    joinedUpTo: "2027-01-01T00:24:05Z"
    kubelets: v1.33.9
    machines: 4
    observedTime: "2027-01-01T00:25:05Z"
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
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-first-cded7325a2
    namespace: fleet
    resourceVersion: "2512"
    uid: a12dd590-5ec4-4f73-b8a8-31e4a94df370
  spec:
    cluster:
      name: first
      namespace: shop
      uid: f9f46508-b0bf-4422-9a5a-1c56fa9dea72
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waves-98a35 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    joinedUpTo: "2027-01-01T00:24:03Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:42Z"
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
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-continued-f95c4859d2
    namespace: fleet
    resourceVersion: "2913"
    uid: f6b5d1aa-a0ab-4104-b14d-411d38789aef
  spec:
    cluster:
      name: waits-continued
      namespace: shop
      uid: 78ea92fe-eb5a-427a-8594-806930980a2c
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waits-continued-f0c1b of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    joinedUpTo: "2027-01-01T00:24:12Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:49Z"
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
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-moved-4ee72896fa
    namespace: fleet
    resourceVersion: "2934"
    uid: 10a69fe1-566f-444d-ad25-80e9ed79aadd
  spec:
    cluster:
      name: waits-moved
      namespace: shop
      uid: c771d7c8-49d6-4ee3-b420-90837ad8711c
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waits-moved-6edf6 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    joinedUpTo: "2027-01-01T00:24:12Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:50Z"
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
    creationTimestamp: "2027-01-01T00:24:32Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
    name: provider-approved-8e51cc0be5
    namespace: fleet
    resourceVersion: "2343"
    uid: ba263d62-2e14-47cd-a720-ff6f28b1fe23
  spec:
    cluster:
      name: approved
      namespace: shop
      uid: ecb2747d-4d35-4f2e-a050-c29ad60c8b8c
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:32Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:32Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:32Z"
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
    joinedUpTo: "2027-01-01T00:24:04Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:32Z"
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
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: broken
    name: provider-broken-bab5c51d3c
    namespace: fleet
    resourceVersion: "3102"
    uid: b93dcd99-c167-408e-a1b1-9a000edbe4af
  spec:
    cluster:
      name: broken
      namespace: shop
      uid: c9caeca4-af51-4d8e-bd87-cf0d22bd08ef
    managementCluster: provider
  status:
    claimedBy: rollout fleet/recovered-c2f10 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    joinedUpTo: "2027-01-01T00:24:17Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:53Z"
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
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: canary
    name: provider-canary-bd6e44bab1
    namespace: fleet
    resourceVersion: "2332"
    uid: 18a043ac-a57f-4d18-87c8-1710903f4b8d
  spec:
    cluster:
      name: canary
      namespace: shop
      uid: c79d55de-d8f0-40eb-8bd3-3e2707fdda62
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    joinedUpTo: "2027-01-01T00:24:17Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:31Z"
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
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: committed
    name: provider-committed-5ee6ea5669
    namespace: fleet
    resourceVersion: "2928"
    uid: 4dac9c3c-9c5b-4daa-9e9c-bf438bd9494a
  spec:
    cluster:
      name: committed
      namespace: shop
      uid: 4a90945f-0f82-4645-a49d-ca2f57f7b2b3
    managementCluster: provider
  status:
    claimedBy: rollout fleet/committed-5cbdf of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    joinedUpTo: "2027-01-01T00:24:09Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:50Z"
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
    creationTimestamp: "2027-01-01T00:24:32Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
    name: provider-first-1e7b7d553e
    namespace: fleet
    resourceVersion: "2519"
    uid: 91e76485-dcdc-4e40-bdeb-8ad8d354e99f
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 5bb671ea-74e9-40ed-abab-39e2eece51c7
    managementCluster: provider
  status:
    claimedBy: rollout fleet/waves-98a35 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:32Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:32Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:32Z"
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
    joinedUpTo: "2027-01-01T00:24:03Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:42Z"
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
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: kubeadm
      fleet.windlass.dev/management-cluster: provider
      name: idle
    name: provider-idle-c4994acb21
    namespace: fleet
    resourceVersion: "2331"
    uid: 70b8958f-204a-4908-85dc-48136eae33be
  spec:
    cluster:
      name: idle
      namespace: shop
      uid: 10234275-75b9-446a-b673-9253b3b51a8a
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    observedTime: "2027-01-01T00:24:31Z"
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
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: imaged
    name: provider-imaged-9e416decad
    namespace: fleet
    resourceVersion: "2946"
    uid: 6d9f6abc-f1e3-42b0-a8a9-83708f5bfe4b
  spec:
    cluster:
      name: imaged
      namespace: shop
      uid: 27895be2-4e26-484d-b5e7-afdf72eec2db
    managementCluster: provider
  status:
    claimedBy: rollout fleet/imaged-97ba6 of hub eu
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    observedTime: "2027-01-01T00:24:50Z"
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
    creationTimestamp: "2027-01-01T00:24:32Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: production
    name: provider-production-a5a137ee46
    namespace: fleet
    resourceVersion: "2346"
    uid: a93f3b6a-87c8-41ba-b38a-e2ba134f42b2
  spec:
    cluster:
      name: production
      namespace: shop
      uid: 07ea7ea2-9edc-4876-8660-176533c3fc2e
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:32Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:32Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:32Z"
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
    joinedUpTo: "2027-01-01T00:24:18Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:32Z"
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
    creationTimestamp: "2027-01-01T00:24:32Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: queued
    name: provider-queued-43392cac50
    namespace: fleet
    resourceVersion: "2340"
    uid: 0d865377-f2c1-408d-ad34-ddf69ed610a3
  spec:
    cluster:
      name: queued
      namespace: shop
      uid: c41ddfb1-1067-42b9-8947-834dfe8e6aef
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:32Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:32Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:32Z"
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
    joinedUpTo: "2027-01-01T00:24:09Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:32Z"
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
    creationTimestamp: "2027-01-01T00:24:32Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: replaced
    name: provider-replaced-29737c5242
    namespace: fleet
    resourceVersion: "2964"
    uid: 5add1d98-512a-492c-aad9-766f1aec19c5
  spec:
    cluster:
      name: replaced
      namespace: shop
      uid: 2d07aeac-d189-4c8e-aa9e-d4e2325b4c37
    managementCluster: provider
  status:
    claimedBy: rollout fleet/replaced-97d5e of hub eu
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:50Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:32Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:32Z"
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
    joinedUpTo: "2027-01-01T00:24:49Z"
    kubelets: v1.33.4 (3), v1.34.3 (1)
    machines: 4
    observedTime: "2027-01-01T00:24:50Z"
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
    creationTimestamp: "2027-01-01T00:24:32Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: stand-in
    name: provider-stand-in-5f504dd2ff
    namespace: fleet
    resourceVersion: "2342"
    uid: eb5709d0-39ad-4480-b580-9b812dd690b6
  spec:
    cluster:
      name: stand-in
      namespace: shop
      uid: 21eefcb1-7ade-4d40-88ea-aedf70002383
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:32Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:32Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:32Z"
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
    joinedUpTo: "2027-01-01T00:24:18Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:32Z"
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
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: trailing
    name: provider-trailing-e64c6900cc
    namespace: fleet
    resourceVersion: "2323"
    uid: ffbcf4f4-ea17-41cf-b2e5-c736d3486224
  spec:
    cluster:
      name: trailing
      namespace: shop
      uid: d315b7f4-d9ba-4b2f-8c47-f43ff188282e
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    joinedUpTo: "2027-01-01T00:24:18Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:31Z"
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
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: waits-halted
    name: provider-waits-halted-c0a11f067c
    namespace: fleet
    resourceVersion: "3157"
    uid: 60a00e12-30fb-4cd7-8fb3-8b138175911a
  spec:
    cluster:
      name: waits-halted
      namespace: shop
      uid: 24f8ccab-0fff-488b-9bf4-1a145da4e3f1
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    joinedUpTo: "2027-01-01T00:24:16Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:24:55Z"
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
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/management-cluster: provider
      name: waits-staging
    name: provider-waits-staging-ada19683ad
    namespace: fleet
    resourceVersion: "3316"
    uid: 1784f0c8-cee4-482d-b7f5-708c832b2744
  spec:
    cluster:
      name: waits-staging
      namespace: shop
      uid: c620a3b4-df97-4121-a178-3e202e55befd
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-01T00:25:01Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-01T00:24:31Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    joinedUpTo: "2027-01-01T00:25:00Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-01T00:25:10Z"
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
    variables:
    - name: image
      value: image-july
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: MaintenanceCalendar
  metadata:
    creationTimestamp: "2027-01-01T00:24:31Z"
    generation: 1
    name: always
    namespace: fleet
    resourceVersion: "2296"
    uid: 6f747d0a-19cb-4f17-8f53-1f6536decee7
  spec:
    windows:
    - duration: 25h
      schedule: 0 0 * * *
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:31Z"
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
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: canceled
    namespace: fleet
    resourceVersion: "2560"
    uid: dff7c070-eede-42ef-ba19-1c6626445dcc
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
    - lastTransitionTime: "2027-01-01T00:24:43Z"
      message: 'Rollout canceled-a2c0a is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: canceled-a2c0a
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: committed
    namespace: fleet
    resourceVersion: "2751"
    uid: ff091ebb-3735-4893-8d3d-75272ba0243b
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
    - lastTransitionTime: "2027-01-01T00:24:47Z"
      message: 'Rollout committed-5cbdf is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: committed-5cbdf
    selected: 1
    target: clusterAPI=v1.34.3
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: ended
    namespace: fleet
    resourceVersion: "3286"
    uid: 7bd71614-eea3-419e-a03b-db46e3bba325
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
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: 'Rollout ended-e1422 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: ended-e1422
    selected: 1
    target: channel=1.33-classic/stable
    verified:
    - at: "2027-01-01T00:25:05Z"
      version: v1.33.9
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: imaged
    namespace: fleet
    resourceVersion: "2819"
    uid: 06ae77fb-be09-4f67-9a16-b8ddc30c8989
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
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: imaged-97ba6
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: imaged-97ba6
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: recovered
    namespace: fleet
    resourceVersion: "3074"
    uid: 3b585446-15ec-4d5e-a9e2-f3061965270e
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
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: 3 clusters in 2 steps
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 2
    observedGeneration: 1
    rollout: recovered-c2f10
    selected: 3
    steps:
    - message: VersionCatalog patches has no release of v1.33
      minor: v1.33
      reason: NoVersion
    - behind:
        count: 0
      minor: v1.34
      phase: Progressing
      rollout: recovered-c2f10
      version: v1.34.2
    target: follow=patches
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: rejected
    namespace: fleet
    resourceVersion: "2568"
    uid: 387daf09-2118-460f-8d46-19b1234d3457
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
    - lastTransitionTime: "2027-01-01T00:24:43Z"
      message: 'Rollout rejected-a139a is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: rejected-a139a
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: replaced
    namespace: fleet
    resourceVersion: "2647"
    uid: 92d03bf4-0156-4374-8b6a-fa3b9ef0577f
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
    - lastTransitionTime: "2027-01-01T00:24:44Z"
      message: 'Rollout replaced-97d5e is planned: 2 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: replaced-97d5e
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
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: substituted
    namespace: fleet
    resourceVersion: "2718"
    uid: f51ab11d-3c8a-4421-89ab-5b30f27bb5f5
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
    - lastTransitionTime: "2027-01-01T00:24:46Z"
      message: 'Rollout substituted-0a667 is planned: 2 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: substituted-0a667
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
    creationTimestamp: "2027-01-01T00:24:42Z"
    generation: 1
    name: waits-after-block
    namespace: fleet
    resourceVersion: "3214"
    uid: 45236ec9-23cd-4e30-bad3-b001bd0a386b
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
    - lastTransitionTime: "2027-01-01T00:24:43Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    excluded:
    - blocked: true
      catalogUID: b7d1216a-6e93-4c0c-adf4-97278679828c
      version: v1.33.7
    number: 1
    observedGeneration: 1
    rollout: waits-after-block-54931
    selected: 1
    steps:
    - behind:
        clusters:
        - provider/shop/idle
        count: 1
      message: rollout waits-after-block-54931 was cancelled; windlass restart waits-after-block-54931
        -n fleet upgrades to v1.33.7 again
      minor: v1.33
      phase: Cancelled
      reason: StepCancelled
      rollout: waits-after-block-54931
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-after-block
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:24:42Z"
    generation: 1
    name: waits-after-cancellation
    namespace: fleet
    resourceVersion: "3180"
    uid: 1c399199-ded6-4ffe-bcc1-7e7e893d3c93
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
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waits-after-cancellation-167e2
    selected: 1
    steps:
    - behind:
        clusters:
        - provider/shop/idle
        count: 1
      message: rollout waits-after-cancellation-167e2 was cancelled; windlass restart
        waits-after-cancellation-167e2 -n fleet upgrades to v1.33.7 again
      minor: v1.33
      phase: Cancelled
      reason: StepCancelled
      rollout: waits-after-cancellation-167e2
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-after-cancellation
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: waits-blocked
    namespace: fleet
    resourceVersion: "3142"
    uid: c6ff5d6a-6c9a-41a0-84be-65c74825f80c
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
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    excluded:
    - blocked: true
      catalogUID: 1525d6d7-a572-491e-91ab-4f6b91976513
      version: v1.33.7
    number: 1
    observedGeneration: 1
    rollout: waits-blocked-ca10a
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Halted
      rollout: waits-blocked-ca10a
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-blocked
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "3128"
    uid: efd6e10b-2e79-44ad-ab91-180a2bc98921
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
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waits-cancelled-a5eb2
    selected: 1
    steps:
    - behind:
        clusters:
        - provider/shop/idle
        count: 1
      message: rollout waits-cancelled-a5eb2 was cancelled; windlass restart waits-cancelled-a5eb2
        -n fleet upgrades to v1.33.7 again
      minor: v1.33
      phase: Cancelled
      reason: StepCancelled
      rollout: waits-cancelled-a5eb2
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-cancelled
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    annotations:
      fleet.windlass.dev/accept-unverified: v1.33.9
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: waits-continued
    namespace: fleet
    resourceVersion: "3169"
    uid: 4a76001d-e03a-4210-8ecb-1f66b3aef0ad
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
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waits-continued-f0c1b
    selected: 1
    steps:
    - behind:
        count: 0
      message: v1.33.10 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.10
      notBefore: "2027-01-04T00:24:55Z"
      phase: Progressing
      reason: VersionTooNew
      rollout: waits-continued-f0c1b
      version: v1.33.9
    target: follow=waits-continued
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: waits-frozen
    namespace: fleet
    resourceVersion: "2860"
    uid: 917c19eb-cd8d-45f9-beff-246cb30d2975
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
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waits-frozen-614e2
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: waits-frozen-614e2
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: waits-halted
    namespace: fleet
    resourceVersion: "3155"
    uid: a98111ea-5e8f-4a74-aefc-aad68509c8bc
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
    - lastTransitionTime: "2027-01-01T00:24:46Z"
      message: 'Rollout waits-halted-2896c is planned: 1 cluster in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waits-halted-2896c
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
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: waits-moved
    namespace: fleet
    resourceVersion: "3165"
    uid: 61e78f40-42ad-4e5f-a929-c2234f29044c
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
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waits-moved-6edf6
    selected: 1
    steps:
    - behind:
        count: 0
      message: v1.33.10 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.10
      notBefore: "2027-01-04T00:24:55Z"
      phase: Progressing
      reason: VersionTooNew
      rollout: waits-moved-6edf6
      version: v1.33.9
    target: follow=waits-moved
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:24:42Z"
    generation: 2
    name: waits-outside-staging
    namespace: fleet
    resourceVersion: "3328"
    uid: 15ffc877-346d-4248-be75-6b60a0539cdc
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
    - lastTransitionTime: "2027-01-01T00:24:42Z"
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
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: waits-paused
    namespace: fleet
    resourceVersion: "2468"
    uid: 73dfc688-b85a-485b-a4ee-46629c2dc107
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
    - lastTransitionTime: "2027-01-01T00:24:41Z"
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
    creationTimestamp: "2027-01-01T00:24:42Z"
    generation: 1
    name: waits-staging
    namespace: fleet
    resourceVersion: "3321"
    uid: 79981e24-8ab2-4ded-a2f6-c71cb41a049d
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
    - lastTransitionTime: "2027-01-01T00:24:43Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waits-staging-94607
    selected: 1
    steps:
    - behind:
        count: 0
      message: there is no newer version
      minor: v1.33
      phase: Succeeded
      reason: NoNewerVersion
      rollout: waits-staging-94607
      values: image=e8bf4dbdce1403ea5bb9a9d1fbcf24
      version: v1.33.4
    target: follow=waits-staging
    verified:
    - at: "2027-01-01T00:25:10Z"
      values: image=e8bf4dbdce1403ea5bb9a9d1fbcf24
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: waits-unverified
    namespace: fleet
    resourceVersion: "2455"
    uid: 39061e59-b0e2-43e0-a0aa-1a6a90d024bb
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
    - lastTransitionTime: "2027-01-01T00:24:41Z"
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
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: waits-without-value
    namespace: fleet
    resourceVersion: "2462"
    uid: 1d915498-c7a2-4c95-bc46-1fa0265f5106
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
    - lastTransitionTime: "2027-01-01T00:24:41Z"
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
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: waits-young
    namespace: fleet
    resourceVersion: "2447"
    uid: 61137c57-1992-49ab-8c05-1f9e091e3f39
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
    - lastTransitionTime: "2027-01-01T00:24:41Z"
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
      notBefore: "2027-01-04T00:24:41Z"
      reason: VersionTooNew
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: waves
    namespace: fleet
    resourceVersion: "2461"
    uid: db650bc5-da04-43f4-b31d-9d4bb489141c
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
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'Rollout waves-98a35 is planned: 5 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waves-98a35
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
    creationTimestamp: "2027-01-01T00:24:41Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: canceled
    name: canceled-a2c0a
    namespace: fleet
    resourceVersion: "2776"
    uid: 0061c5b6-ad2d-40e6-b3c8-ea64cbcdb44d
  spec:
    number: 1
    policy:
      name: canceled
      uid: dff7c070-eede-42ef-ba19-1c6626445dcc
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    active: 1
    activeClusters:
    - k8sd/shop/canceled
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 0dca39e9d43814100de68afde215853f95083671ee1a0a9fe47a7fd94c860e2a
    eta: "2027-01-01T02:24:51Z"
    nextCheckTime: "2027-01-01T00:34:45Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:24:42Z"
      hash: 45a810516bbc8db6ca3eb3bee81e1cfef4f6906f8a777b59136b7e5719e400fa
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:24:45Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:24:47Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:41Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: committed
    name: committed-5cbdf
    namespace: fleet
    resourceVersion: "2974"
    uid: ee09ebb7-97b4-41f3-ba28-5502f616a5c4
  spec:
    number: 1
    policy:
      name: committed
      uid: ff091ebb-3735-4893-8d3d-75272ba0243b
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
  status:
    active: 1
    activeClusters:
    - provider/shop/committed
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: e2076e19750592c956210d9e5786a5bbe9bfbde5637388011ee41e1de6fa21ce
    eta: "2027-01-01T02:39:52Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:24:47Z"
      hash: 18a4171f70d50252fec425f5c00ae87a66408b6f2b49200c175b2bb011b99d57
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:24:49Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:24:51Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: ended
    name: ended-e1422
    namespace: fleet
    resourceVersion: "3287"
    uid: d39d5413-df02-4fc2-b387-8a0f0ba68791
  spec:
    number: 1
    policy:
      name: ended
      uid: 7bd71614-eea3-419e-a03b-db46e3bba325
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:25:05Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:25:05Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Stalled
    digest: 650511cf4a5bc2462577f24531c8cb805cba20b06958601398427e230d215972
    done: 1
    endedAt: "2027-01-01T00:25:05Z"
    observedGeneration: 1
    phase: Succeeded
    plan:
      committedAt: "2027-01-01T00:24:42Z"
      hash: afbcb107e25c908c939343b7b893c121585b3de6444d71045315f753dbd4e366
      patch: 1
      total: 1
    progress: 1/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:24:46Z"
    total: 1
    waves:
    - closedAt: "2027-01-01T00:25:05Z"
      completedAt: "2027-01-01T00:25:05Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-01T00:24:48Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:41Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: imaged
    name: imaged-97ba6
    namespace: fleet
    resourceVersion: "2961"
    uid: 9441826a-5908-471d-86f2-cf1e1780b7c7
  spec:
    number: 1
    policy:
      name: imaged
      uid: 06ae77fb-be09-4f67-9a16-b8ddc30c8989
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
    - lastTransitionTime: "2027-01-01T00:24:44Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:44Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:44Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: d5ddb741c6b632ef9e9666406f8e3355fb7b06aaa798062e4a985c7ea2661e0f
    eta: "2027-01-01T02:24:54Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:24:46Z"
      hash: 8c9790c76bedbaedc04ac47bfdb1200e5b69b8804d3e9d0b0d5ddd3ac0af0a31
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:24:48Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:24:50Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: recovered
    name: recovered-af86f
    namespace: fleet
    resourceVersion: "3105"
    uid: 89a6975c-5ecd-479b-8293-301825c59f3c
  spec:
    number: 1
    policy:
      name: recovered
      uid: 3b585446-15ec-4d5e-a9e2-f3061965270e
    step: true
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.1
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:43Z"
      message: 'a newer rollout of the policy takes over: withdrawing 1 cluster in
        progress, 2 not started'
      observedGeneration: 1
      reason: Superseded
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:51Z"
      message: 'a newer rollout of the policy takes over: withdrawing 1 cluster in
        progress, 2 not started'
      observedGeneration: 1
      reason: Superseded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:52Z"
      message: 'a newer rollout of the policy takes over: withdrawing 1 cluster in
        progress, 2 not started'
      observedGeneration: 1
      reason: Superseded
      status: "False"
      type: Stalled
    digest: 8d9e6d490919e6b84574eb46259daab04d44658ab8661419e9db214d9dfbf0a8
    endedAt: "2027-01-01T00:24:53Z"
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
      committedAt: "2027-01-01T00:24:46Z"
      hash: 71fed3457d383c20a9cea70c961c065eb75cb19384f62097cb6449a26271f27d
      minor: 3
      total: 3
    progress: 0/3
    requestedBy:
    - requester
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":3600000000000},{"name":"rest","maxConcurrency":1,"soak":7200000000000,"approvals":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"requester"}'
    startedAt: "2027-01-01T00:24:47Z"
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
      startedAt: "2027-01-01T00:24:50Z"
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
    creationTimestamp: "2027-01-01T00:24:52Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: recovered
    name: recovered-c2f10
    namespace: fleet
    resourceVersion: "3116"
    uid: 7671300a-2db5-4850-b820-e301f947dcf0
  spec:
    number: 2
    policy:
      name: recovered
      uid: 3b585446-15ec-4d5e-a9e2-f3061965270e
    recovery:
      first:
      - provider/shop/broken
      reason: rollout recovered-af86f was halted (CanaryFailed)
      supersedes: recovered-af86f
    step: true
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.2
  status:
    actions:
    - at: "2027-01-01T00:24:52Z"
      automatic: true
      by: windlass-hub
      message: rollout recovered-c2f10 supersedes it, and starts with provider/shop/broken
      name: recovery-supersede
      reason: rollout recovered-af86f was halted (CanaryFailed)
      verb: Restart
    active: 1
    activeClusters:
    - provider/shop/broken
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:52Z"
      message: 'wave recovery: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:53Z"
      message: 'wave recovery: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:53Z"
      message: 'wave recovery: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 3cac8e08fad5f3c246db28e84e5e19b1a4adbe6d1c3c5a9a8edab5da4c07afc1
    nextCheckTime: "2027-01-01T00:34:53Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:24:52Z"
      hash: 67edd5b2ab9b526c3e2f3e79c3b3afb6113ab92c19dd0277cd858905b36879d5
      minor: 3
      total: 3
    progress: 0/3
    requestedBy:
    - requester
    settings: '{"waves":[{"name":"recovery","maxConcurrency":1,"soak":7200000000000,"approvals":1},{"name":"canaries","maxConcurrency":1,"soak":3600000000000},{"name":"rest","maxConcurrency":1,"soak":7200000000000,"approvals":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"requester"}'
    startedAt: "2027-01-01T00:24:54Z"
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
      startedAt: "2027-01-01T00:24:54Z"
    - canary: true
      maxConcurrency: 1
      name: canaries
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: wave recovery is not complete
        reason: WaitingForWave
        since: "2027-01-01T00:24:52Z"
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
        since: "2027-01-01T00:24:52Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:41Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
    name: rejected-a139a
    namespace: fleet
    resourceVersion: "2784"
    uid: 9543666a-490b-4486-a439-5090b3601990
  spec:
    number: 1
    policy:
      name: rejected
      uid: 387daf09-2118-460f-8d46-19b1234d3457
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:46Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:46Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "True"
      type: Stalled
    digest: dfa88d4bffe962dcc674b1d327f0fdcc151bd434a0f2993d069fc8069f32edfe
    eta: "2027-01-01T02:24:51Z"
    observedGeneration: 1
    phase: AwaitingApproval
    plan:
      committedAt: "2027-01-01T00:24:43Z"
      hash: f8a46086c1f2f6757320fbd7971569d92d7c8d82461192a472271fc011fc0652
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
      since: "2027-01-01T00:24:47Z"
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
        since: "2027-01-01T00:24:47Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:41Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: replaced
    name: replaced-97d5e
    namespace: fleet
    resourceVersion: "2966"
    uid: 94b5dd3e-0989-45fb-9963-a5cded7f7c43
  spec:
    number: 1
    policy:
      name: replaced
      uid: 92d03bf4-0156-4374-8b6a-fa3b9ef0577f
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
  status:
    active: 1
    activeClusters:
    - provider/shop/replaced
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 066fe57020c6a213470c2415e6183d6d799d92e30336dec05443c671d4a29717
    nextCheckTime: "2027-01-01T00:34:48Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:24:44Z"
      hash: 7485a4e1b7372dfe2c593d286e8685a7ac70eb2334a45da179336e87ea946bb4
      minor: 2
      total: 2
    progress: 0/2
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":1000000000},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:24:48Z"
    total: 2
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:24:51Z"
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: wave canaries is not complete
        reason: WaitingForWave
        since: "2027-01-01T00:24:48Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:41Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: substituted
    name: substituted-0a667
    namespace: fleet
    resourceVersion: "2987"
    uid: d09ecf10-2e60-43a0-8915-23d86d17cb3d
  spec:
    number: 1
    policy:
      name: substituted
      uid: f51ab11d-3c8a-4421-89ab-5b30f27bb5f5
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.2
  status:
    actions:
    - at: "2027-01-01T00:24:47Z"
      automatic: true
      by: windlass-hub
      message: provider/shop/stand-in goes first, with the soak and the checks of
        the canaries
      name: recovery-canary
      reason: no canary is available
      verb: UpgradeNow
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:43Z"
      message: wave canaries has 0 of 1 approvals for plan 25d22c06bba5
      observedGeneration: 1
      reason: AwaitingApproval
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:47Z"
      message: wave canaries has 0 of 1 approvals for plan 25d22c06bba5
      observedGeneration: 1
      reason: AwaitingApproval
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:47Z"
      message: wave canaries has 0 of 1 approvals for plan 25d22c06bba5
      observedGeneration: 1
      reason: AwaitingApproval
      status: "True"
      type: Stalled
    digest: 25d22c06bba59ab00e239600c607d7778caddfce1ca14ad71b418a33be622bac
    observedGeneration: 1
    phase: AwaitingApproval
    plan:
      committedAt: "2027-01-01T00:24:46Z"
      hash: ef075ad97416dce5b5409744b23f8a2cdd9af8f01ad710e72f23e06df17da75a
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
      message: wave canaries has 0 of 1 approvals for plan 25d22c06bba5
      reason: AwaitingApproval
      since: "2027-01-01T00:24:47Z"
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
        message: wave canaries has 0 of 1 approvals for plan 25d22c06bba5
        reason: AwaitingApproval
        since: "2027-01-01T00:24:47Z"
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
        since: "2027-01-01T00:24:47Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:42Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-after-block
    name: waits-after-block-54931
    namespace: fleet
    resourceVersion: "3215"
    uid: 20fb6083-1232-44e8-b493-11b659088c40
  spec:
    number: 1
    policy:
      name: waits-after-block
      uid: 45236ec9-23cd-4e30-bad3-b001bd0a386b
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
    - at: "2027-01-01T00:24:57Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-after-block
      reason: wrong image
      reference: CHG0042
      specHash: cb06ff71c5e4f6e0
      uid: ed53d6c3-af2a-4dd3-b6eb-8f2f35b093aa
      verb: Cancel
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:46Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:57Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:57Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Stalled
    digest: c2425bd38fac1f6ffc953a9be2446d86e0e3abf4b219dfbc91f06d9021689c53
    endedAt: "2027-01-01T00:24:58Z"
    observedGeneration: 1
    phase: Cancelled
    plan:
      committedAt: "2027-01-01T00:24:47Z"
      hash: d3458eafc7b8582b4ae24def17a29ad9cd3c9da08e6b8a73cb7f80d7e0c7770d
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
    creationTimestamp: "2027-01-01T00:24:42Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-after-cancellation
    name: waits-after-cancellation-167e2
    namespace: fleet
    resourceVersion: "3181"
    uid: 75284447-1423-4084-9ab9-65bb790ad035
  spec:
    number: 1
    policy:
      name: waits-after-cancellation
      uid: 1c399199-ded6-4ffe-bcc1-7e7e893d3c93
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
    - at: "2027-01-01T00:24:55Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-after-cancellation
      reason: wrong image
      reference: CHG0042
      specHash: d8c7a758b78b78d1
      uid: 9c72c0f0-4181-4de5-bd9e-c7fb81610288
      verb: Cancel
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:55Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:55Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Stalled
    digest: 8571c0a626487bbc7f3c4db9a1440422549210b4e8c7553b175e50eb20b3824b
    endedAt: "2027-01-01T00:24:55Z"
    observedGeneration: 1
    phase: Cancelled
    plan:
      committedAt: "2027-01-01T00:24:47Z"
      hash: d3458eafc7b8582b4ae24def17a29ad9cd3c9da08e6b8a73cb7f80d7e0c7770d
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
    creationTimestamp: "2027-01-01T00:24:42Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-blocked
    name: waits-blocked-ca10a
    namespace: fleet
    resourceVersion: "3140"
    uid: 778304ad-abf7-4224-a87d-f01eff7948a9
  spec:
    number: 1
    policy:
      name: waits-blocked
      uid: c6ff5d6a-6c9a-41a0-84be-65c74825f80c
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
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:54Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:48Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "True"
      type: Stalled
    digest: 570b32d296825bc5f28e28a64b579043eff78035f77ac5fa9d05e81e71fe234d
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-01T00:24:46Z"
      hash: d3458eafc7b8582b4ae24def17a29ad9cd3c9da08e6b8a73cb7f80d7e0c7770d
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
      since: "2027-01-01T00:24:54Z"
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
    creationTimestamp: "2027-01-01T00:24:42Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-cancelled
    name: waits-cancelled-a5eb2
    namespace: fleet
    resourceVersion: "3129"
    uid: 5bea53c5-5f2c-4d00-98a1-05917c9fac4a
  spec:
    number: 1
    policy:
      name: waits-cancelled
      uid: efd6e10b-2e79-44ad-ab91-180a2bc98921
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
    - at: "2027-01-01T00:24:54Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-cancelled
      reason: wrong image
      reference: CHG0042
      specHash: 180d043659ecf8ff
      uid: 83903156-2dec-4330-a5b2-1826e640851a
      verb: Cancel
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:54Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:54Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Stalled
    digest: 3133c6461ea2353d597c0b4e79be5abd24e617a0c6cc5512e345b0f4d746a432
    endedAt: "2027-01-01T00:24:54Z"
    observedGeneration: 1
    phase: Cancelled
    plan:
      committedAt: "2027-01-01T00:24:46Z"
      hash: d3458eafc7b8582b4ae24def17a29ad9cd3c9da08e6b8a73cb7f80d7e0c7770d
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
    creationTimestamp: "2027-01-01T00:24:42Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-continued
    name: waits-continued-f0c1b
    namespace: fleet
    resourceVersion: "2976"
    uid: e5acca17-5843-479b-a468-935e2624ef88
  spec:
    number: 1
    policy:
      name: waits-continued
      uid: 4a76001d-e03a-4210-8ecb-1f66b3aef0ad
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
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 582182d299e8edeb2902ddeac6247b3502fa2ad839bfe49ed5ebb0a94c9976d4
    eta: "2027-01-01T02:24:55Z"
    nextCheckTime: "2027-01-01T00:34:49Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:24:47Z"
      hash: 9629dd0f4cb4cb9317ea0dfebd0b5e083d5c12878637acf0b4ef9d0428ba12c9
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:24:49Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:24:51Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:42Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-frozen
    name: waits-frozen-614e2
    namespace: fleet
    resourceVersion: "2854"
    uid: c0ba85ae-f3e6-45b8-b71b-8b424aa77f32
  spec:
    number: 1
    policy:
      name: waits-frozen
      uid: 917c19eb-cd8d-45f9-beff-246cb30d2975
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
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:48Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Stalled
    digest: 20c1722f11214f6b806cc5940254530dd8ac94d6387fb74ee97be7483c615d23
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:24:46Z"
      hash: c00b044a32c9c6713308f9b8dbdbdb2ab6d0be104a0835f8f7d5dba6dadc274a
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
      since: "2027-01-01T00:24:48Z"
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
        since: "2027-01-01T00:24:48Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:42Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-halted
    name: waits-halted-2896c
    namespace: fleet
    resourceVersion: "3183"
    uid: 44691f7b-27bd-4db5-a172-98f0047ed377
  spec:
    number: 1
    policy:
      name: waits-halted
      uid: a98111ea-5e8f-4a74-aefc-aad68509c8bc
    target:
      clusterAPI: {}
      minorUpgrade: Allow
      version: v1.34.3
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:55Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:55Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: a2f577b9a7bffe9e3cdf5144b06f901b30de799f92a536d9ae94972f3aa306d3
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
      committedAt: "2027-01-01T00:24:46Z"
      hash: 1b3a6d856c9f9b0956ed96fd6d3d45dfa1bf93d6218912c6bd0293fe7a637422
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:24:48Z"
    total: 1
    until: act
    waiting:
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      reason: CanaryFailed
      since: "2027-01-01T00:24:55Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      startedAt: "2027-01-01T00:24:51Z"
    - completedAt: "2027-01-01T00:24:48Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-01T00:24:48Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:42Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-moved
    name: waits-moved-6edf6
    namespace: fleet
    resourceVersion: "2978"
    uid: fb43ac24-f035-43f3-bbbe-07a8c60bde9a
  spec:
    number: 1
    policy:
      name: waits-moved
      uid: 61e78f40-42ad-4e5f-a929-c2234f29044c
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
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: aec50f65bb92e4840ed4a8478f7e5c21b749d5ba8cb1bc645de6b42d48d701a9
    eta: "2027-01-01T02:24:55Z"
    nextCheckTime: "2027-01-01T00:34:49Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:24:47Z"
      hash: 6d2d1057991568e9f159b103100a9faa61367db404efa4818b24e3e048a15375
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:24:49Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-01T00:24:51Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:43Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-staging
    name: waits-staging-94607
    namespace: fleet
    resourceVersion: "3322"
    uid: a833bc88-c0c2-4d87-9f2f-0e820004feb2
  spec:
    number: 1
    policy:
      name: waits-staging
      uid: 79981e24-8ab2-4ded-a2f6-c71cb41a049d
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
    - lastTransitionTime: "2027-01-01T00:25:10Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:25:10Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:46Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Stalled
    digest: 3f9a754ec97bea9dd1f5899ddbf17eb46ef3eff537d34f1f228a0b756b76615f
    done: 1
    endedAt: "2027-01-01T00:25:10Z"
    observedGeneration: 1
    phase: Succeeded
    plan:
      committedAt: "2027-01-01T00:24:47Z"
      hash: 3b3c094b9b30d69aea544c7a5b6bb30cd913152f6db5c3620f5845703eb0e651
      patch: 1
      total: 1
    progress: 1/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:24:50Z"
    total: 1
    waves:
    - closedAt: "2027-01-01T00:25:10Z"
      completedAt: "2027-01-01T00:25:10Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-01T00:24:52Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:41Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
    name: waves-98a35
    namespace: fleet
    resourceVersion: "2649"
    uid: ed427445-1d9d-4d13-8a62-914a6f8e7abb
  spec:
    number: 1
    policy:
      name: waves
      uid: db650bc5-da04-43f4-b31d-9d4bb489141c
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
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 93571b52b723bfd506f38eaaf239050d62e8e08bca675c24541deac1776e9989
    eta: "2027-01-01T04:25:01Z"
    nextCheckTime: "2027-01-01T00:34:42Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-01T00:24:41Z"
      hash: e17537a45673d5c1b5d8534ec81ad691459fdbae7e8f3b1ce7e12c87c7a38252
      patch: 5
      total: 5
    progress: 0/5
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"first","maxConcurrency":4},{"name":"rest","maxConcurrency":1,"approvals":1}],"calendars":[{"name":"always","hash":"69b8ebb30443ad6d34f213011b1c34a1335538fbd06bb6f28138e1dc4e7edc83"}],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2027-01-01T00:24:42Z"
    total: 5
    wave: first
    waves:
    - active: 4
      maxConcurrency: 4
      name: first
      phase: Progressing
      planned: 4
      startedAt: "2027-01-01T00:24:44Z"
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
        since: "2027-01-01T00:24:42Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: canceled
      fleet.windlass.dev/rollout: canceled-a2c0a
      fleet.windlass.dev/wave: rest
    name: canceled-a2c0a-ba02437622
    namespace: fleet
    resourceVersion: "2719"
    uid: c584052b-9eb0-4d32-bf5b-384344a27993
  spec:
    canary: false
    cluster:
      name: canceled
      namespace: shop
      uid: 9b054842-2f3a-4b8e-9cbd-a44957d387ca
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
      endAt: "2027-01-01T02:24:51Z"
      startAt: "2027-01-01T00:24:41Z"
    rollout:
      name: canceled-a2c0a
      uid: 0061c5b6-ad2d-40e6-b3c8-ea64cbcdb44d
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
      name: k8sd-canceled-ba02437622
      uid: 47b4cee3-ddf8-44b1-bd8c-e61080bee66c
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: requesting the upgrade of CK8sControlPlane/canceled-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: requesting the upgrade of CK8sControlPlane/canceled-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:41Z"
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
    - grantedAt: "2027-01-01T00:24:46Z"
      kind: CK8sControlPlane
      name: canceled-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:24:46Z"
        state: Sent
    - kind: MachineDeployment
      name: canceled-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:24:46Z"
    since: "2027-01-01T00:24:45Z"
    startedAt: "2027-01-01T00:24:45Z"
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
    creationTimestamp: "2027-01-01T00:24:42Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: committed
      fleet.windlass.dev/rollout: committed-5cbdf
      fleet.windlass.dev/wave: rest
    name: committed-5cbdf-5ee6ea5669
    namespace: fleet
    resourceVersion: "2991"
    uid: 15d5c7b9-76aa-4337-b24f-f28f8d5e79a2
  spec:
    canary: false
    cluster:
      name: committed
      namespace: shop
      uid: 4a90945f-0f82-4645-a49d-ca2f57f7b2b3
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
      endAt: "2027-01-01T02:39:52Z"
      startAt: "2027-01-01T00:24:42Z"
    repository:
      name: clusters
      syncTimeout: 15m0s
    rollout:
      name: committed-5cbdf
      uid: ee09ebb7-97b4-41f3-ba28-5502f616a5c4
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
      name: provider-committed-5ee6ea5669
      uid: 4dac9c3c-9c5b-4daa-9e9c-bf438bd9494a
  status:
    claimed: true
    commit:
      base: 0c588db7ffe137c55d26065d020e4183ae3d93c3
      hash: e6e2c703ea3d4738acabf43507216e8f349e8291
      since: "2027-01-01T00:24:51Z"
      templates:
        CK8sControlPlane/committed-cp: committed-cp
        MachineDeployment/committed-a: committed-a,committed-a
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: waiting for the GitOps tool to apply commit e6e2c703ea3d of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:49Z"
      message: waiting for the GitOps tool to apply commit e6e2c703ea3d of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: waiting for the GitOps tool to apply commit e6e2c703ea3d of ClusterRepository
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
    message: waiting for the GitOps tool to apply commit e6e2c703ea3d of ClusterRepository
      clusters
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-01T00:24:50Z"
      kind: CK8sControlPlane
      name: committed-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:24:51Z"
        state: Accepted
    - hold:
        since: "2027-01-01T00:24:50Z"
        state: Applied
      kind: MachineDeployment
      name: committed-a
      phase: Pending
      role: Workers
      total: 1
      write:
        since: "2027-01-01T00:24:51Z"
        state: Accepted
    phase: Progressing
    reason: WaitingForSync
    runSeconds: 1
    since: "2027-01-01T00:24:51Z"
    startedAt: "2027-01-01T00:24:49Z"
    summary:
      cluster: provider/shop/committed
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: "2027-01-01T00:39:51Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-e1422
      fleet.windlass.dev/wave: rest
    name: ended-e1422-2242a28cdd
    namespace: fleet
    resourceVersion: "3280"
    uid: 84736c9b-91b4-4265-9662-6d280d91a67e
  spec:
    canary: false
    cluster:
      name: ended
      namespace: shop
      uid: 31e03e85-4bc1-44f6-9b57-92b8911fd533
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
      endAt: "2027-01-01T02:24:51Z"
      startAt: "2027-01-01T00:24:41Z"
    rollout:
      name: ended-e1422
      uid: d39d5413-df02-4fc2-b387-8a0f0ba68791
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
      name: k8sd-ended-2242a28cdd
      uid: 3bfbaf95-c670-4f8e-8bd9-ace3bc15d37d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T00:25:05Z"
      message: 'verified in two reads; evidence: kubelet versions'
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:25:05Z"
      message: 'verified in two reads; evidence: kubelet versions'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'verified in two reads; evidence: kubelet versions'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2027-01-01T00:24:47Z"
    endedAt: "2027-01-01T00:25:05Z"
    lastProgressAt: "2027-01-01T00:24:55Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:24:55Z"
      kubelet: v1.33.9
      name: ended-a-0
      owner: ended-a
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:24:54Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:24:53Z"
      kubelet: v1.33.9
      name: ended-cp-2
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:24:52Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:24:50Z"
      kubelet: v1.33.9
      name: ended-cp-1
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:24:49Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:24:48Z"
      kubelet: v1.33.9
      name: ended-cp-0
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:24:47Z"
      state: Idle
    maxAttempts: 3
    message: 'verified in two reads; evidence: kubelet versions'
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-01T00:24:47Z"
      kind: CK8sControlPlane
      name: ended-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:24:47Z"
        state: Applied
    - done: 1
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-01T00:24:53Z"
      kind: MachineDeployment
      name: ended-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-01T00:24:53Z"
        state: Applied
    phase: Succeeded
    provenSince: "2027-01-01T00:24:55Z"
    reason: Proven
    runSeconds: 10
    settled: true
    since: "2027-01-01T00:25:05Z"
    startedAt: "2027-01-01T00:24:46Z"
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
    creationTimestamp: "2027-01-01T00:24:44Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: imaged
      fleet.windlass.dev/rollout: imaged-97ba6
      fleet.windlass.dev/wave: rest
    name: imaged-97ba6-9e416decad
    namespace: fleet
    resourceVersion: "2988"
    uid: 4436f419-8203-4faf-a051-804b2a7da597
  spec:
    canary: false
    cluster:
      name: imaged
      namespace: shop
      uid: 27895be2-4e26-484d-b5e7-afdf72eec2db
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
      endAt: "2027-01-01T02:24:54Z"
      startAt: "2027-01-01T00:24:44Z"
    rollout:
      name: imaged-97ba6
      uid: 9441826a-5908-471d-86f2-cf1e1780b7c7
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
      name: provider-imaged-9e416decad
      uid: 6d9f6abc-f1e3-42b0-a8a9-83708f5bfe4b
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:48Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:45Z"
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
    - grantedAt: "2027-01-01T00:24:49Z"
      kind: CK8sControlPlane
      name: imaged-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:24:50Z"
        state: Applied
      written: true
    - hold:
        since: "2027-01-01T00:24:49Z"
        state: Applied
      kind: MachineDeployment
      name: imaged-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2027-01-01T00:24:50Z"
        state: Applied
      written: true
    phase: Progressing
    reason: ReplacementBlocked
    runningSince: "2027-01-01T00:24:48Z"
    since: "2027-01-01T00:24:50Z"
    startedAt: "2027-01-01T00:24:48Z"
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
    creationTimestamp: "2027-01-01T00:24:43Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-af86f
      fleet.windlass.dev/wave: rest
    name: recovered-af86f-a5a137ee46
    namespace: fleet
    resourceVersion: "2615"
    uid: 72b7ce0c-e095-4fa7-9b43-655e15a725af
  spec:
    canary: false
    cluster:
      name: production
      namespace: shop
      uid: 07ea7ea2-9edc-4876-8660-176533c3fc2e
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
      name: recovered-af86f
      uid: 89a6975c-5ecd-479b-8293-301825c59f3c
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
      name: provider-production-a5a137ee46
      uid: a93f3b6a-87c8-41ba-b38a-e2ba134f42b2
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:43Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:43Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:43Z"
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
    since: "2027-01-01T00:24:43Z"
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
    creationTimestamp: "2027-01-01T00:24:43Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-af86f
      fleet.windlass.dev/wave: canaries
    name: recovered-af86f-bab5c51d3c
    namespace: fleet
    resourceVersion: "3061"
    uid: cc1107f6-8dea-4208-b7e4-d41c059177de
  spec:
    canary: true
    cluster:
      name: broken
      namespace: shop
      uid: c9caeca4-af51-4d8e-bd87-cf0d22bd08ef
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
      endAt: "2027-01-01T02:24:53Z"
      startAt: "2027-01-01T00:24:43Z"
    rollout:
      name: recovered-af86f
      uid: 89a6975c-5ecd-479b-8293-301825c59f3c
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
      name: provider-broken-bab5c51d3c
      uid: b93dcd99-c167-408e-a1b1-9a000edbe4af
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:43Z"
      message: another client set spec.version of CK8sControlPlane/broken-cp to v1.33.4
        after the hub wrote the target. To keep that change, update spec.target of
        the policy. To overwrite it, stop that client from managing the field, then
        retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:51Z"
      message: another client set spec.version of CK8sControlPlane/broken-cp to v1.33.4
        after the hub wrote the target. To keep that change, update spec.target of
        the policy. To overwrite it, stop that client from managing the field, then
        retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:51Z"
      message: another client set spec.version of CK8sControlPlane/broken-cp to v1.33.4
        after the hub wrote the target. To keep that change, update spec.target of
        the policy. To overwrite it, stop that client from managing the field, then
        retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "True"
      type: Stalled
    currentMachine: CK8sControlPlane/broken-cp
    endedAt: "2027-01-01T00:24:51Z"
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
    - grantedAt: "2027-01-01T00:24:48Z"
      kind: CK8sControlPlane
      name: broken-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:24:51Z"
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
    since: "2027-01-01T00:24:51Z"
    startedAt: "2027-01-01T00:24:48Z"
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
      fleet.windlass.dev/predicted-generation: "2"
    creationTimestamp: "2027-01-01T00:24:43Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-af86f
      fleet.windlass.dev/wave: canaries
    name: recovered-af86f-bd6e44bab1
    namespace: fleet
    resourceVersion: "3022"
    uid: 64e8dfe4-982c-44ed-931d-5b36ae9713f7
  spec:
    canary: true
    cluster:
      name: canary
      namespace: shop
      uid: c79d55de-d8f0-40eb-8bd3-3e2707fdda62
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
      name: recovered-af86f
      uid: 89a6975c-5ecd-479b-8293-301825c59f3c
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
      name: provider-canary-bd6e44bab1
      uid: 18a043ac-a57f-4d18-87c8-1710903f4b8d
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:44Z"
      message: waiting for its turn in the wave
      observedGeneration: 2
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:44Z"
      message: waiting for its turn in the wave
      observedGeneration: 2
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:44Z"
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
    since: "2027-01-01T00:24:44Z"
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
    creationTimestamp: "2027-01-01T00:24:52Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-c2f10
      fleet.windlass.dev/wave: rest
    name: recovered-c2f10-a5a137ee46
    namespace: fleet
    resourceVersion: "3041"
    uid: 5c386673-4c54-4ae7-a347-592a5b203c5f
  spec:
    canary: false
    cluster:
      name: production
      namespace: shop
      uid: 07ea7ea2-9edc-4876-8660-176533c3fc2e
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
      name: recovered-c2f10
      uid: 7671300a-2db5-4850-b820-e301f947dcf0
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
      name: provider-production-a5a137ee46
      uid: a93f3b6a-87c8-41ba-b38a-e2ba134f42b2
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:52Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:52Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:52Z"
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
    since: "2027-01-01T00:24:52Z"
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
    creationTimestamp: "2027-01-01T00:24:52Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-c2f10
      fleet.windlass.dev/wave: recovery
    name: recovered-c2f10-bab5c51d3c
    namespace: fleet
    resourceVersion: "3107"
    uid: 151dcbc9-408c-47e5-bb0a-8c1c3a9ced89
  spec:
    canary: true
    cluster:
      name: broken
      namespace: shop
      uid: c9caeca4-af51-4d8e-bd87-cf0d22bd08ef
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
      name: recovered-c2f10
      uid: 7671300a-2db5-4850-b820-e301f947dcf0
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
      name: provider-broken-bab5c51d3c
      uid: b93dcd99-c167-408e-a1b1-9a000edbe4af
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:52Z"
      message: requesting the upgrade of CK8sControlPlane/broken-cp to v1.34.2
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:53Z"
      message: requesting the upgrade of CK8sControlPlane/broken-cp to v1.34.2
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:52Z"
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
    - grantedAt: "2027-01-01T00:24:54Z"
      kind: CK8sControlPlane
      name: broken-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:24:54Z"
        state: Sent
    - kind: MachineDeployment
      name: broken-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:24:54Z"
    since: "2027-01-01T00:24:53Z"
    startedAt: "2027-01-01T00:24:53Z"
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
    creationTimestamp: "2027-01-01T00:24:52Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-c2f10
      fleet.windlass.dev/wave: canaries
    name: recovered-c2f10-bd6e44bab1
    namespace: fleet
    resourceVersion: "3048"
    uid: 4390ab86-7966-4c67-a0e0-d7411c681425
  spec:
    canary: true
    cluster:
      name: canary
      namespace: shop
      uid: c79d55de-d8f0-40eb-8bd3-3e2707fdda62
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
      name: recovered-c2f10
      uid: 7671300a-2db5-4850-b820-e301f947dcf0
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
      name: provider-canary-bd6e44bab1
      uid: 18a043ac-a57f-4d18-87c8-1710903f4b8d
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:52Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:52Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:52Z"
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
    since: "2027-01-01T00:24:52Z"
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
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
      fleet.windlass.dev/rollout: rejected-a139a
      fleet.windlass.dev/wave: rest
    name: rejected-a139a-70950cf7c1
    namespace: fleet
    resourceVersion: "2459"
    uid: a47fae02-c5f8-43dd-91b7-e9f568f02dca
  spec:
    canary: false
    cluster:
      name: rejected
      namespace: shop
      uid: 3ae6e1c5-c38a-48d7-a87b-0fe7dd76d905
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
      endAt: "2027-01-01T02:24:51Z"
      startAt: "2027-01-01T00:24:41Z"
    rollout:
      name: rejected-a139a
      uid: 9543666a-490b-4486-a439-5090b3601990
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
      name: beside-rejected-70950cf7c1
      uid: beb870cf-a914-4304-8f41-26ccae32e6c9
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:41Z"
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
    since: "2027-01-01T00:24:41Z"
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
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-97d5e
      fleet.windlass.dev/wave: canaries
    name: replaced-97d5e-29737c5242
    namespace: fleet
    resourceVersion: "2859"
    uid: 0e2673d7-6cff-4649-9ee0-a96119e4d46b
  spec:
    canary: true
    cluster:
      name: replaced
      namespace: shop
      uid: 2d07aeac-d189-4c8e-aa9e-d4e2325b4c37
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
      endAt: "2027-01-01T02:24:51Z"
      startAt: "2027-01-01T00:24:41Z"
    rollout:
      name: replaced-97d5e
      uid: 94b5dd3e-0989-45fb-9963-a5cded7f7c43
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
      name: provider-replaced-29737c5242
      uid: 5add1d98-512a-492c-aad9-766f1aec19c5
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: requesting the upgrade of CK8sControlPlane/replaced-cp to v1.34.3
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:48Z"
      message: requesting the upgrade of CK8sControlPlane/replaced-cp to v1.34.3
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:42Z"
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
    - grantedAt: "2027-01-01T00:24:48Z"
      kind: CK8sControlPlane
      name: replaced-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:24:48Z"
        state: Sent
    - kind: MachineDeployment
      name: replaced-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:24:48Z"
    since: "2027-01-01T00:24:48Z"
    startedAt: "2027-01-01T00:24:48Z"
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
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-97d5e
      fleet.windlass.dev/wave: rest
    name: replaced-97d5e-43392cac50
    namespace: fleet
    resourceVersion: "2479"
    uid: a796bef6-c7c7-479d-9d4f-76c2d1dc00d9
  spec:
    canary: false
    cluster:
      name: queued
      namespace: shop
      uid: c41ddfb1-1067-42b9-8947-834dfe8e6aef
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
      name: replaced-97d5e
      uid: 94b5dd3e-0989-45fb-9963-a5cded7f7c43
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
      name: provider-queued-43392cac50
      uid: 0d865377-f2c1-408d-ad34-ddf69ed610a3
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:42Z"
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
    since: "2027-01-01T00:24:42Z"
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
    creationTimestamp: "2027-01-01T00:24:43Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: substituted
      fleet.windlass.dev/rollout: substituted-0a667
      fleet.windlass.dev/wave: canaries
    name: substituted-0a667-5f504dd2ff
    namespace: fleet
    resourceVersion: "2587"
    uid: 00a296da-7880-48f2-98b5-088ee64563ab
  spec:
    canary: true
    cluster:
      name: stand-in
      namespace: shop
      uid: 21eefcb1-7ade-4d40-88ea-aedf70002383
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
      endAt: "2027-01-01T02:24:53Z"
      startAt: "2027-01-01T00:24:43Z"
    rollout:
      name: substituted-0a667
      uid: d09ecf10-2e60-43a0-8915-23d86d17cb3d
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
      name: provider-stand-in-5f504dd2ff
      uid: eb5709d0-39ad-4480-b580-9b812dd690b6
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:43Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:43Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:43Z"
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
    since: "2027-01-01T00:24:43Z"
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
    creationTimestamp: "2027-01-01T00:24:43Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: substituted
      fleet.windlass.dev/rollout: substituted-0a667
      fleet.windlass.dev/wave: rest
    name: substituted-0a667-e64c6900cc
    namespace: fleet
    resourceVersion: "2599"
    uid: 33864a13-e0a3-42d1-84a4-63b1b37e06d1
  spec:
    canary: false
    cluster:
      name: trailing
      namespace: shop
      uid: d315b7f4-d9ba-4b2f-8c47-f43ff188282e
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
      name: substituted-0a667
      uid: d09ecf10-2e60-43a0-8915-23d86d17cb3d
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
      name: provider-trailing-e64c6900cc
      uid: ffbcf4f4-ea17-41cf-b2e5-c736d3486224
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:43Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:43Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:43Z"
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
    since: "2027-01-01T00:24:43Z"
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
    creationTimestamp: "2027-01-01T00:24:45Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-after-block
      fleet.windlass.dev/rollout: waits-after-block-54931
      fleet.windlass.dev/wave: rest
    name: waits-after-block-54931-c4994acb21
    namespace: fleet
    resourceVersion: "3198"
    uid: b78478ad-6adf-409d-a572-cd44347c31e9
  spec:
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 10234275-75b9-446a-b673-9253b3b51a8a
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
      name: waits-after-block-54931
      uid: 20fb6083-1232-44e8-b493-11b659088c40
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
      name: provider-idle-c4994acb21
      uid: 70b8958f-204a-4908-85dc-48136eae33be
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:46Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:46Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:46Z"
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
    since: "2027-01-01T00:24:57Z"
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
    creationTimestamp: "2027-01-01T00:24:45Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-after-cancellation
      fleet.windlass.dev/rollout: waits-after-cancellation-167e2
      fleet.windlass.dev/wave: rest
    name: waits-after-cancellation-167e2-c4994acb21
    namespace: fleet
    resourceVersion: "3177"
    uid: 822b13fb-78be-43fe-a6f5-4ea6197a4762
  spec:
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 10234275-75b9-446a-b673-9253b3b51a8a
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
      name: waits-after-cancellation-167e2
      uid: 75284447-1423-4084-9ab9-65bb790ad035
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
      name: provider-idle-c4994acb21
      uid: 70b8958f-204a-4908-85dc-48136eae33be
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:45Z"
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
    since: "2027-01-01T00:24:55Z"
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
    creationTimestamp: "2027-01-01T00:24:45Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-blocked
      fleet.windlass.dev/rollout: waits-blocked-ca10a
      fleet.windlass.dev/wave: rest
    name: waits-blocked-ca10a-c4994acb21
    namespace: fleet
    resourceVersion: "3141"
    uid: 39d8de2e-44f3-428a-ae26-8df06f47a34d
  spec:
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 10234275-75b9-446a-b673-9253b3b51a8a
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
      name: waits-blocked-ca10a
      uid: 778304ad-abf7-4224-a87d-f01eff7948a9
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
      name: provider-idle-c4994acb21
      uid: 70b8958f-204a-4908-85dc-48136eae33be
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:45Z"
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
    since: "2027-01-01T00:24:54Z"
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
    creationTimestamp: "2027-01-01T00:24:45Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-a5eb2
      fleet.windlass.dev/wave: rest
    name: waits-cancelled-a5eb2-c4994acb21
    namespace: fleet
    resourceVersion: "3125"
    uid: c47f0b0a-414c-4f07-aa2a-6fffd988fa66
  spec:
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 10234275-75b9-446a-b673-9253b3b51a8a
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
      name: waits-cancelled-a5eb2
      uid: 5bea53c5-5f2c-4d00-98a1-05917c9fac4a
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
      name: provider-idle-c4994acb21
      uid: 70b8958f-204a-4908-85dc-48136eae33be
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:45Z"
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
    since: "2027-01-01T00:24:54Z"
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
    creationTimestamp: "2027-01-01T00:24:45Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waits-continued
      fleet.windlass.dev/rollout: waits-continued-f0c1b
      fleet.windlass.dev/wave: rest
    name: waits-continued-f0c1b-f95c4859d2
    namespace: fleet
    resourceVersion: "2919"
    uid: bd4c4b92-9610-418f-8e0c-63258b9c098d
  spec:
    canary: false
    cluster:
      name: waits-continued
      namespace: shop
      uid: 78ea92fe-eb5a-427a-8594-806930980a2c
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
      endAt: "2027-01-01T02:24:55Z"
      startAt: "2027-01-01T00:24:45Z"
    rollout:
      name: waits-continued-f0c1b
      uid: e5acca17-5843-479b-a468-935e2624ef88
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
      name: k8sd-waits-continued-f95c4859d2
      uid: f6b5d1aa-a0ab-4104-b14d-411d38789aef
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: requesting the upgrade of CK8sControlPlane/waits-continued-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:49Z"
      message: requesting the upgrade of CK8sControlPlane/waits-continued-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:45Z"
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
    - grantedAt: "2027-01-01T00:24:49Z"
      kind: CK8sControlPlane
      name: waits-continued-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:24:49Z"
        state: Sent
    - kind: MachineDeployment
      name: waits-continued-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:24:49Z"
    since: "2027-01-01T00:24:49Z"
    startedAt: "2027-01-01T00:24:49Z"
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
    creationTimestamp: "2027-01-01T00:24:45Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waits-frozen
      fleet.windlass.dev/rollout: waits-frozen-614e2
      fleet.windlass.dev/wave: rest
    name: waits-frozen-614e2-c4994acb21
    namespace: fleet
    resourceVersion: "2856"
    uid: faee7f42-de89-44e2-ab3e-5fba9e202495
  spec:
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 10234275-75b9-446a-b673-9253b3b51a8a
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
      name: waits-frozen-614e2
      uid: c0ba85ae-f3e6-45b8-b71b-8b424aa77f32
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
      name: provider-idle-c4994acb21
      uid: 70b8958f-204a-4908-85dc-48136eae33be
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:45Z"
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
    since: "2027-01-01T00:24:48Z"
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
    creationTimestamp: "2027-01-01T00:24:45Z"
    generation: 3
    labels:
      fleet.windlass.dev/policy: waits-halted
      fleet.windlass.dev/rollout: waits-halted-2896c
      fleet.windlass.dev/wave: canaries
    name: waits-halted-2896c-c0a11f067c
    namespace: fleet
    resourceVersion: "3156"
    uid: 65e772e2-fdfa-496f-afe0-928177d3eb0d
  spec:
    canary: true
    cluster:
      name: waits-halted
      namespace: shop
      uid: 24f8ccab-0fff-488b-9bf4-1a145da4e3f1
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
      endAt: "2027-01-01T02:24:55Z"
      startAt: "2027-01-01T00:24:45Z"
    rollout:
      name: waits-halted-2896c
      uid: 44691f7b-27bd-4db5-a172-98f0047ed377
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
      name: provider-waits-halted-c0a11f067c
      uid: 60a00e12-30fb-4cd7-8fb3-8b138175911a
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:54Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:54Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "True"
      type: Stalled
    currentMachine: CK8sControlPlane/waits-halted-cp
    endedAt: "2027-01-01T00:24:54Z"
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
    - grantedAt: "2027-01-01T00:24:49Z"
      kind: CK8sControlPlane
      name: waits-halted-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:24:54Z"
        state: Reverted
      written: true
    - kind: MachineDeployment
      name: waits-halted-a
      phase: Pending
      role: Workers
      total: 1
    phase: Failed
    reason: ChangedByOther
    runSeconds: 5
    settled: true
    since: "2027-01-01T00:24:54Z"
    startedAt: "2027-01-01T00:24:49Z"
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
    creationTimestamp: "2027-01-01T00:24:45Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waits-moved
      fleet.windlass.dev/rollout: waits-moved-6edf6
      fleet.windlass.dev/wave: rest
    name: waits-moved-6edf6-4ee72896fa
    namespace: fleet
    resourceVersion: "2943"
    uid: 85d19b4e-0728-4e9a-9e62-4f6d405463ef
  spec:
    canary: false
    cluster:
      name: waits-moved
      namespace: shop
      uid: c771d7c8-49d6-4ee3-b420-90837ad8711c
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
      endAt: "2027-01-01T02:24:55Z"
      startAt: "2027-01-01T00:24:45Z"
    rollout:
      name: waits-moved-6edf6
      uid: fb43ac24-f035-43f3-bbbe-07a8c60bde9a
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
      name: k8sd-waits-moved-4ee72896fa
      uid: 10a69fe1-566f-444d-ad25-80e9ed79aadd
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:45Z"
      message: requesting the upgrade of CK8sControlPlane/waits-moved-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:49Z"
      message: requesting the upgrade of CK8sControlPlane/waits-moved-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:45Z"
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
    - grantedAt: "2027-01-01T00:24:50Z"
      kind: CK8sControlPlane
      name: waits-moved-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:24:50Z"
        state: Sent
    - kind: MachineDeployment
      name: waits-moved-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:24:50Z"
    since: "2027-01-01T00:24:49Z"
    startedAt: "2027-01-01T00:24:49Z"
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
    creationTimestamp: "2027-01-01T00:24:46Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waits-staging
      fleet.windlass.dev/rollout: waits-staging-94607
      fleet.windlass.dev/wave: rest
    name: waits-staging-94607-ada19683ad
    namespace: fleet
    resourceVersion: "3315"
    uid: b95e47f3-53ef-4def-8a54-d4edd86af900
  spec:
    canary: false
    cluster:
      name: waits-staging
      namespace: shop
      uid: c620a3b4-df97-4121-a178-3e202e55befd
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
      endAt: "2027-01-01T02:24:56Z"
      startAt: "2027-01-01T00:24:46Z"
    rollout:
      name: waits-staging-94607
      uid: a833bc88-c0c2-4d87-9f2f-0e820004feb2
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
      name: provider-waits-staging-ada19683ad
      uid: 1784f0c8-cee4-482d-b7f5-708c832b2744
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T00:25:10Z"
      message: 'verified in two reads; evidence: kubelet versions'
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:25:10Z"
      message: 'verified in two reads; evidence: kubelet versions'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:46Z"
      message: 'verified in two reads; evidence: kubelet versions'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2027-01-01T00:25:00Z"
    endedAt: "2027-01-01T00:25:10Z"
    lastProgressAt: "2027-01-01T00:25:00Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:25:00Z"
      kubelet: v1.33.4
      name: waits-staging-cp-2-new
      owner: waits-staging-cp
      release: clusterAPI=v1.33.4
      startedAt: "2027-01-01T00:25:00Z"
      state: Idle
    - architecture: amd64
      endedAt: "2027-01-01T00:25:00Z"
      kubelet: v1.33.4
      name: waits-staging-cp-0-new
      owner: waits-staging-cp
      release: clusterAPI=v1.33.4
      state: Idle
    - architecture: amd64
      endedAt: "2027-01-01T00:25:00Z"
      kubelet: v1.33.4
      name: waits-staging-cp-1-new
      owner: waits-staging-cp
      release: clusterAPI=v1.33.4
      state: Idle
    - architecture: amd64
      endedAt: "2027-01-01T00:25:00Z"
      kubelet: v1.33.4
      name: waits-staging-a-0-new
      owner: waits-staging-a
      release: clusterAPI=v1.33.4
      state: Idle
    maxAttempts: 3
    message: 'verified in two reads; evidence: kubelet versions'
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-01T00:24:51Z"
      kind: CK8sControlPlane
      name: waits-staging-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:24:53Z"
        state: Applied
      written: true
    - done: 1
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-01T00:25:00Z"
      kind: MachineDeployment
      name: waits-staging-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-01T00:24:53Z"
        state: Applied
      written: true
    phase: Succeeded
    provenSince: "2027-01-01T00:25:00Z"
    reason: Proven
    runSeconds: 10
    settled: true
    since: "2027-01-01T00:25:10Z"
    startedAt: "2027-01-01T00:24:50Z"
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
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-98a35
      fleet.windlass.dev/wave: first
    name: waves-98a35-1e7b7d553e
    namespace: fleet
    resourceVersion: "3340"
    uid: cd021c6b-ee7a-47f2-989a-863deea61c72
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 5bb671ea-74e9-40ed-abab-39e2eece51c7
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
      endAt: "2027-01-01T02:24:51Z"
      startAt: "2027-01-01T00:24:41Z"
    rollout:
      name: waves-98a35
      uid: ed427445-1d9d-4d13-8a62-914a6f8e7abb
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
      name: provider-first-1e7b7d553e
      uid: 91e76485-dcdc-4e40-bdeb-8ad8d354e99f
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-01T00:24:43Z"
    lastProgressAt: "2027-01-01T00:24:44Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-01T00:24:45Z"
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
      endedAt: "2027-01-01T00:24:44Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:24:43Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-01T00:24:42Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:24:42Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-01T00:24:44Z"
    since: "2027-01-01T00:24:42Z"
    startedAt: "2027-01-01T00:24:42Z"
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
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-98a35
      fleet.windlass.dev/wave: first
    name: waves-98a35-49754ba2e0
    namespace: fleet
    resourceVersion: "3335"
    uid: 48601ae6-3630-4e5f-966a-bfd373464ea0
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 503fe23c-be82-49bc-b770-78b4514c584e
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
      endAt: "2027-01-01T02:24:51Z"
      startAt: "2027-01-01T00:24:41Z"
    rollout:
      name: waves-98a35
      uid: ed427445-1d9d-4d13-8a62-914a6f8e7abb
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
      name: beside-first-49754ba2e0
      uid: 974b3321-1c4c-4bc9-9313-6eefc088643c
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-a-0
    currentWindow: "2027-01-01T00:24:43Z"
    lastProgressAt: "2027-01-01T00:24:48Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-a-0
      owner: first-a
      startedAt: "2027-01-01T00:24:48Z"
      state: InProgress
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:24:48Z"
      kubelet: v1.33.9
      name: first-cp-2
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:24:47Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:24:46Z"
      kubelet: v1.33.9
      name: first-cp-1
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:24:45Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-01T00:24:44Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-01T00:24:43Z"
      state: Idle
    maxAttempts: 3
    message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0 of
      1 done'
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-01T00:24:42Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:24:42Z"
        state: Applied
    - grantedAt: "2027-01-01T00:24:48Z"
      kind: MachineDeployment
      name: first-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2027-01-01T00:24:48Z"
        state: Applied
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-01T00:24:48Z"
    since: "2027-01-01T00:24:48Z"
    startedAt: "2027-01-01T00:24:42Z"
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
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-98a35
      fleet.windlass.dev/wave: first
    name: waves-98a35-7a604bcb34
    namespace: fleet
    resourceVersion: "2508"
    uid: cd81126c-b3ff-45aa-a5fe-571f7dec0bf2
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 25057e55-cd1c-49f2-837d-34bfe4ef3d5e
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
      endAt: "2027-01-01T02:24:51Z"
      startAt: "2027-01-01T00:24:41Z"
    rollout:
      name: waves-98a35
      uid: ed427445-1d9d-4d13-8a62-914a6f8e7abb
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
      name: agent-first-7a604bcb34
      uid: bb337911-fa58-4734-938c-37071714cbae
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:41Z"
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
    - grantedAt: "2027-01-01T00:24:42Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:24:42Z"
        state: Sent
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:24:42Z"
    since: "2027-01-01T00:24:42Z"
    startedAt: "2027-01-01T00:24:42Z"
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
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-98a35
      fleet.windlass.dev/wave: rest
    name: waves-98a35-8e51cc0be5
    namespace: fleet
    resourceVersion: "2410"
    uid: 9bc1d877-52be-4218-bf15-9ba448ce5813
  spec:
    canary: false
    cluster:
      name: approved
      namespace: shop
      uid: ecb2747d-4d35-4f2e-a050-c29ad60c8b8c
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
      endAt: "2027-01-01T04:25:01Z"
      startAt: "2027-01-01T02:24:51Z"
    rollout:
      name: waves-98a35
      uid: ed427445-1d9d-4d13-8a62-914a6f8e7abb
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
      name: provider-approved-8e51cc0be5
      uid: ba263d62-2e14-47cd-a720-ff6f28b1fe23
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:41Z"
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
    since: "2027-01-01T00:24:41Z"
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
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-98a35
      fleet.windlass.dev/wave: first
    name: waves-98a35-cded7325a2
    namespace: fleet
    resourceVersion: "2515"
    uid: 0832848c-be79-4d92-a14f-e5ac6b6e69d1
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: f9f46508-b0bf-4422-9a5a-1c56fa9dea72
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
      endAt: "2027-01-01T02:24:51Z"
      startAt: "2027-01-01T00:24:41Z"
    rollout:
      name: waves-98a35
      uid: ed427445-1d9d-4d13-8a62-914a6f8e7abb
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
      name: k8sd-first-cded7325a2
      uid: a12dd590-5ec4-4f73-b8a8-31e4a94df370
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: requesting the upgrade of CK8sControlPlane/first-cp to channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T00:24:41Z"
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
    - grantedAt: "2027-01-01T00:24:42Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-01T00:24:42Z"
        state: Sent
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2027-01-01T00:24:42Z"
    since: "2027-01-01T00:24:42Z"
    startedAt: "2027-01-01T00:24:42Z"
    summary:
      cluster: k8sd/shop/first
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T00:24:52Z"
    generation: 1
    name: recovered-recovery-approver
    namespace: fleet
    resourceVersion: "3060"
    uid: ab3d0260-e7eb-4b69-9407-92d8d54328e8
  spec:
    by: approver
    decision: Approved
    planDigest: 3cac8e08fad5f3c246db28e84e5e19b1a4adbe6d1c3c5a9a8edab5da4c07afc1
    reason: reviewed
    reference: CHG0042
    rollout: recovered-c2f10
    wave: recovery
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:53Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T00:24:53Z"
    generation: 1
    name: recovered-rest-approver
    namespace: fleet
    resourceVersion: "3083"
    uid: 3aef5d6b-f2f6-4356-aa2e-3eebbb6d1f95
  spec:
    by: approver
    decision: Approved
    planDigest: 3cac8e08fad5f3c246db28e84e5e19b1a4adbe6d1c3c5a9a8edab5da4c07afc1
    reason: reviewed
    reference: CHG0042
    rollout: recovered-c2f10
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:53Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T00:24:46Z"
    generation: 1
    name: rejected-rest-approver
    namespace: fleet
    resourceVersion: "2728"
    uid: e2499be7-d45c-4033-89b5-a8c142c01b5e
  spec:
    by: approver
    decision: Approved
    planDigest: dfa88d4bffe962dcc674b1d327f0fdcc151bd434a0f2993d069fc8069f32edfe
    reason: reviewed
    reference: CHG0042
    rollout: rejected-a139a
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:46Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T00:24:46Z"
    generation: 1
    name: rejected-rest-objector
    namespace: fleet
    resourceVersion: "2712"
    uid: 987e2976-3fb8-439c-b824-5a119345c0be
  spec:
    by: objector
    decision: Rejected
    planDigest: dfa88d4bffe962dcc674b1d327f0fdcc151bd434a0f2993d069fc8069f32edfe
    reason: reviewed
    reference: CHG0042
    rollout: rejected-a139a
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:46Z"
      message: no cluster of wave rest starts while this rejection exists
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T00:24:51Z"
    generation: 1
    name: substituted-rest-approver
    namespace: fleet
    resourceVersion: "2985"
    uid: 5b35e07c-07bc-41fa-8be1-44573165faeb
  spec:
    by: approver
    decision: Approved
    planDigest: 25d22c06bba59ab00e239600c607d7778caddfce1ca14ad71b418a33be622bac
    reason: reviewed
    reference: CHG0042
    rollout: substituted-0a667
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:51Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-01T00:24:42Z"
    generation: 1
    name: waves-rest-approver
    namespace: fleet
    resourceVersion: "2521"
    uid: 74366628-ac81-4af1-b092-7f77c21f71f3
  spec:
    by: approver
    decision: Approved
    planDigest: 93571b52b723bfd506f38eaaf239050d62e8e08bca675c24541deac1776e9989
    reason: reviewed
    reference: CHG0042
    rollout: waves-98a35
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:42Z"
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
    creationTimestamp: "2027-01-01T00:25:05Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-e1422
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-e1422-1
    namespace: fleet
    resourceVersion: "3283"
    uid: 9fa52f03-0c5c-4fd0-a4d8-1d48e2318f61
  spec:
    createdAt: "2027-01-01T00:24:41Z"
    digest: 650511cf4a5bc2462577f24531c8cb805cba20b06958601398427e230d215972
    done: 1
    endedAt: "2027-01-01T00:25:05Z"
    message: 1 of 1 clusters succeeded
    part: 1
    parts: 2
    phase: Succeeded
    plan:
      committedAt: "2027-01-01T00:24:42Z"
      hash: afbcb107e25c908c939343b7b893c121585b3de6444d71045315f753dbd4e366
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
      name: ended-e1422
      uid: d39d5413-df02-4fc2-b387-8a0f0ba68791
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:24:46Z"
    target: channel=1.33-classic/stable
    version: v1.33.9
    waves:
    - closedAt: "2027-01-01T00:25:05Z"
      completedAt: "2027-01-01T00:25:05Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-01T00:24:48Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:25:05Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-e1422
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-e1422-2
    namespace: fleet
    resourceVersion: "3281"
    uid: 8ee26c5f-b41a-4432-9baa-6fa955798a57
  spec:
    clusters:
    - attempts: 1
      endedAt: "2027-01-01T00:25:05Z"
      from:
      - v1.33.4
      message: 'verified in two reads; evidence: kubelet versions'
      name: k8sd/shop/ended
      reason: Proven
      result: Succeeded
      startedAt: "2027-01-01T00:24:46Z"
      to:
      - v1.33.9
      uid: 31e03e85-4bc1-44f6-9b57-92b8911fd533
      wave: rest
      windows: 1
    part: 2
    parts: 2
    rollout:
      name: ended-e1422
      uid: d39d5413-df02-4fc2-b387-8a0f0ba68791
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:53Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-af86f
      fleet.windlass.dev/target: 7aefd5b19e06cfbf831e
    name: recovered-af86f-1
    namespace: fleet
    resourceVersion: "3090"
    uid: 194d08a6-d393-4ad1-a72f-e3db6454010a
  spec:
    createdAt: "2027-01-01T00:24:41Z"
    digest: 8d9e6d490919e6b84574eb46259daab04d44658ab8661419e9db214d9dfbf0a8
    endedAt: "2027-01-01T00:24:53Z"
    failed: 1
    message: 'a newer rollout of the policy takes over: withdrawing 1 cluster in progress,
      2 not started'
    part: 1
    parts: 2
    phase: Superseded
    plan:
      committedAt: "2027-01-01T00:24:46Z"
      hash: 71fed3457d383c20a9cea70c961c065eb75cb19384f62097cb6449a26271f27d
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
      name: recovered-af86f
      uid: 89a6975c-5ecd-479b-8293-301825c59f3c
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":3600000000000},{"name":"rest","maxConcurrency":1,"soak":7200000000000,"approvals":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"requester"}'
    startedAt: "2027-01-01T00:24:47Z"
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
      startedAt: "2027-01-01T00:24:50Z"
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
    creationTimestamp: "2027-01-01T00:24:53Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: recovered
      fleet.windlass.dev/rollout: recovered-af86f
      fleet.windlass.dev/target: 7aefd5b19e06cfbf831e
    name: recovered-af86f-2
    namespace: fleet
    resourceVersion: "3088"
    uid: 7be4c4d4-055e-4c52-9c4e-0512d45aea6c
  spec:
    clusters:
    - endedAt: "2027-01-01T00:24:51Z"
      from:
      - v1.33.4
      message: another client set spec.version of CK8sControlPlane/broken-cp to v1.33.4
        after the hub wrote the target. To keep that change, update spec.target of
        the policy. To overwrite it, stop that client from managing the field, then
        retry the cluster
      name: provider/shop/broken
      reason: ChangedByOther
      result: Failed
      startedAt: "2027-01-01T00:24:48Z"
      to:
      - v1.33.4
      uid: c9caeca4-af51-4d8e-bd87-cf0d22bd08ef
      wave: canaries
    - from:
      - v1.33.4
      message: waiting for its turn in the wave
      name: provider/shop/canary
      reason: Waiting
      result: Pending
      uid: c79d55de-d8f0-40eb-8bd3-3e2707fdda62
      wave: canaries
    - from:
      - v1.33.4
      message: waiting for its turn in the wave
      name: provider/shop/production
      reason: Waiting
      result: Pending
      uid: 07ea7ea2-9edc-4876-8660-176533c3fc2e
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: recovered-af86f
      uid: 89a6975c-5ecd-479b-8293-301825c59f3c
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:58Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-after-block
      fleet.windlass.dev/rollout: waits-after-block-54931
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-after-block-54931-1
    namespace: fleet
    resourceVersion: "3207"
    uid: 491ba515-25d1-4db7-b03e-2613ff0a60ba
  spec:
    actions:
    - at: "2027-01-01T00:24:57Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-after-block
      reason: wrong image
      reference: CHG0042
      specHash: cb06ff71c5e4f6e0
      uid: ed53d6c3-af2a-4dd3-b6eb-8f2f35b093aa
      verb: Cancel
    createdAt: "2027-01-01T00:24:42Z"
    digest: c2425bd38fac1f6ffc953a9be2446d86e0e3abf4b219dfbc91f06d9021689c53
    endedAt: "2027-01-01T00:24:58Z"
    freezes:
    - by: operator
      effect: NoNewMachines
      from: "2027-01-01T00:24:41Z"
      name: waits-frozen
      reason: the policies below wait; see test/released/waits.go
      reference: CHG0042
      scope: clusters provider/shop/idle
    message: 'cancelled by operator: wrong image'
    part: 1
    parts: 2
    phase: Cancelled
    plan:
      committedAt: "2027-01-01T00:24:47Z"
      hash: d3458eafc7b8582b4ae24def17a29ad9cd3c9da08e6b8a73cb7f80d7e0c7770d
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
      name: waits-after-block-54931
      uid: 20fb6083-1232-44e8-b493-11b659088c40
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
    creationTimestamp: "2027-01-01T00:24:58Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-after-block
      fleet.windlass.dev/rollout: waits-after-block-54931
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-after-block-54931-2
    namespace: fleet
    resourceVersion: "3206"
    uid: d0bbe9c0-27bb-43ce-9e2c-2cadc776691b
  spec:
    clusters:
    - from:
      - v1.33.4
      message: waiting for its turn in the wave
      name: provider/shop/idle
      reason: Waiting
      result: Pending
      uid: 10234275-75b9-446a-b673-9253b3b51a8a
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: waits-after-block-54931
      uid: 20fb6083-1232-44e8-b493-11b659088c40
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:55Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-after-cancellation
      fleet.windlass.dev/rollout: waits-after-cancellation-167e2
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-after-cancellation-167e2-1
    namespace: fleet
    resourceVersion: "3174"
    uid: 49981a3e-f389-4f11-8774-c5ba3c770fa6
  spec:
    actions:
    - at: "2027-01-01T00:24:55Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-after-cancellation
      reason: wrong image
      reference: CHG0042
      specHash: d8c7a758b78b78d1
      uid: 9c72c0f0-4181-4de5-bd9e-c7fb81610288
      verb: Cancel
    createdAt: "2027-01-01T00:24:42Z"
    digest: 8571c0a626487bbc7f3c4db9a1440422549210b4e8c7553b175e50eb20b3824b
    endedAt: "2027-01-01T00:24:55Z"
    freezes:
    - by: operator
      effect: NoNewMachines
      from: "2027-01-01T00:24:41Z"
      name: waits-frozen
      reason: the policies below wait; see test/released/waits.go
      reference: CHG0042
      scope: clusters provider/shop/idle
    message: 'cancelled by operator: wrong image'
    part: 1
    parts: 2
    phase: Cancelled
    plan:
      committedAt: "2027-01-01T00:24:47Z"
      hash: d3458eafc7b8582b4ae24def17a29ad9cd3c9da08e6b8a73cb7f80d7e0c7770d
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
      name: waits-after-cancellation-167e2
      uid: 75284447-1423-4084-9ab9-65bb790ad035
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
    creationTimestamp: "2027-01-01T00:24:55Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-after-cancellation
      fleet.windlass.dev/rollout: waits-after-cancellation-167e2
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-after-cancellation-167e2-2
    namespace: fleet
    resourceVersion: "3173"
    uid: 4b5875ba-7244-447a-b533-39f1c6b387f5
  spec:
    clusters:
    - from:
      - v1.33.4
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      name: provider/shop/idle
      reason: Frozen
      result: Pending
      uid: 10234275-75b9-446a-b673-9253b3b51a8a
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: waits-after-cancellation-167e2
      uid: 75284447-1423-4084-9ab9-65bb790ad035
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:24:54Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-a5eb2
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-cancelled-a5eb2-1
    namespace: fleet
    resourceVersion: "3122"
    uid: e6a81b09-5185-46e4-b066-088f3cab6a76
  spec:
    actions:
    - at: "2027-01-01T00:24:54Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-cancelled
      reason: wrong image
      reference: CHG0042
      specHash: 180d043659ecf8ff
      uid: 83903156-2dec-4330-a5b2-1826e640851a
      verb: Cancel
    createdAt: "2027-01-01T00:24:42Z"
    digest: 3133c6461ea2353d597c0b4e79be5abd24e617a0c6cc5512e345b0f4d746a432
    endedAt: "2027-01-01T00:24:54Z"
    freezes:
    - by: operator
      effect: NoNewMachines
      from: "2027-01-01T00:24:41Z"
      name: waits-frozen
      reason: the policies below wait; see test/released/waits.go
      reference: CHG0042
      scope: clusters provider/shop/idle
    message: 'cancelled by operator: wrong image'
    part: 1
    parts: 2
    phase: Cancelled
    plan:
      committedAt: "2027-01-01T00:24:46Z"
      hash: d3458eafc7b8582b4ae24def17a29ad9cd3c9da08e6b8a73cb7f80d7e0c7770d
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
      name: waits-cancelled-a5eb2
      uid: 5bea53c5-5f2c-4d00-98a1-05917c9fac4a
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
    creationTimestamp: "2027-01-01T00:24:54Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-a5eb2
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-cancelled-a5eb2-2
    namespace: fleet
    resourceVersion: "3120"
    uid: 3098ed11-06e5-4e38-aba2-e6306456a681
  spec:
    clusters:
    - from:
      - v1.33.4
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      name: provider/shop/idle
      reason: Frozen
      result: Pending
      uid: 10234275-75b9-446a-b673-9253b3b51a8a
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: waits-cancelled-a5eb2
      uid: 5bea53c5-5f2c-4d00-98a1-05917c9fac4a
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:25:10Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-staging
      fleet.windlass.dev/rollout: waits-staging-94607
      fleet.windlass.dev/target: 0aa250addbe5e6b00ca7
    name: waits-staging-94607-1
    namespace: fleet
    resourceVersion: "3318"
    uid: 362d03a5-f947-458c-beb9-f084f17bcdba
  spec:
    createdAt: "2027-01-01T00:24:43Z"
    digest: 3f9a754ec97bea9dd1f5899ddbf17eb46ef3eff537d34f1f228a0b756b76615f
    done: 1
    endedAt: "2027-01-01T00:25:10Z"
    message: 1 of 1 clusters succeeded
    part: 1
    parts: 2
    phase: Succeeded
    plan:
      committedAt: "2027-01-01T00:24:47Z"
      hash: 3b3c094b9b30d69aea544c7a5b6bb30cd913152f6db5c3620f5845703eb0e651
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
      name: waits-staging-94607
      uid: a833bc88-c0c2-4d87-9f2f-0e820004feb2
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-01T00:24:50Z"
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
    - closedAt: "2027-01-01T00:25:10Z"
      completedAt: "2027-01-01T00:25:10Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-01T00:24:52Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-01T00:25:10Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-staging
      fleet.windlass.dev/rollout: waits-staging-94607
      fleet.windlass.dev/target: 0aa250addbe5e6b00ca7
    name: waits-staging-94607-2
    namespace: fleet
    resourceVersion: "3317"
    uid: a7396e66-a21c-404a-bd73-9755e09e0b17
  spec:
    clusters:
    - attempts: 1
      endedAt: "2027-01-01T00:25:10Z"
      from:
      - v1.33.4
      message: 'verified in two reads; evidence: kubelet versions'
      name: provider/shop/waits-staging
      reason: Proven
      result: Succeeded
      startedAt: "2027-01-01T00:24:50Z"
      to:
      - v1.33.4
      uid: c620a3b4-df97-4121-a178-3e202e55befd
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
      windows: 1
    part: 2
    parts: 2
    rollout:
      name: waits-staging-94607
      uid: a833bc88-c0c2-4d87-9f2f-0e820004feb2
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: images
    namespace: fleet
    resourceVersion: "2398"
    uid: 0cdb8659-488f-4361-9279-ff72a46d7659
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-01T00:24:41Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:24:41Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 2
    name: patches
    namespace: fleet
    resourceVersion: "3010"
    uid: 30740f3b-33e0-4285-a4dc-b7ba185306d4
  spec:
    versions:
    - version: v1.34.1
    - version: v1.34.2
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T00:24:52Z"
      version: v1.34.2
    - firstSeen: "2027-01-01T00:24:41Z"
      version: v1.34.1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:24:42Z"
    generation: 3
    name: waits-after-block
    namespace: fleet
    resourceVersion: "3227"
    uid: b7d1216a-6e93-4c0c-adf4-97278679828c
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
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 3
    versions:
    - firstSeen: "2027-01-01T00:24:42Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:24:42Z"
      version: v1.33.7
    - firstSeen: "2027-01-01T00:25:00Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:25:00Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 2
    name: waits-after-cancellation
    namespace: fleet
    resourceVersion: "3192"
    uid: 94546827-ca96-4fa3-b03f-cdf460350b09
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
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T00:24:42Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:24:42Z"
      version: v1.33.7
    - firstSeen: "2027-01-01T00:24:57Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:24:57Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 2
    name: waits-blocked
    namespace: fleet
    resourceVersion: "3135"
    uid: 1525d6d7-a572-491e-91ab-4f6b91976513
  spec:
    versions:
    - blocked: true
      values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T00:24:41Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:24:41Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "2443"
    uid: 30c51ec1-e447-45bc-82e6-13bf8088bada
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-01T00:24:41Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-01T00:24:41Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 2
    name: waits-continued
    namespace: fleet
    resourceVersion: "3168"
    uid: da6b840f-24cc-4abd-8b86-dcf855754908
  spec:
    versions:
    - version: v1.33.9
    - version: v1.33.10
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T00:24:55Z"
      version: v1.33.10
    - firstSeen: "2027-01-01T00:24:41Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 2
    name: waits-moved
    namespace: fleet
    resourceVersion: "3164"
    uid: 2d8e3aab-30f7-4999-abda-0da6b4d82e26
  spec:
    versions:
    - version: v1.33.9
    - version: v1.33.10
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T00:24:55Z"
      version: v1.33.10
    - firstSeen: "2027-01-01T00:24:41Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:24:42Z"
    generation: 2
    name: waits-staging
    namespace: fleet
    resourceVersion: "3325"
    uid: 85cb5a7b-af05-437c-8fa3-d8f239291ae2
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
    - lastTransitionTime: "2027-01-01T00:24:42Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-01T00:24:42Z"
      values:
      - fingerprint: image=1fd0c855054e00ccd770dd331b39a0
        since: "2027-01-01T00:25:10Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: waits-without-value
    namespace: fleet
    resourceVersion: "2430"
    uid: 79076f1b-d418-4970-a395-247a0f36b6b8
  spec:
    versions:
    - version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-01T00:24:41Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterRepository
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: clusters
    namespace: fleet
    resourceVersion: "2557"
    uid: 450d0b57-36de-42ee-bc9b-4cbbcb7b7602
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
    - lastTransitionTime: "2027-01-01T00:24:43Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Freeze
  metadata:
    creationTimestamp: "2027-01-01T00:24:41Z"
    generation: 1
    name: waits-frozen
    namespace: fleet
    resourceVersion: "2419"
    uid: 107e581d-8b98-45e6-9dfd-6e56629de32d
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
    - lastTransitionTime: "2027-01-01T00:24:41Z"
      message: 'no machine starts until further notice: the policies below wait; see
        test/released/waits.go (operator)'
      observedGeneration: 1
      reason: InForce
      status: "True"
      type: Active
    - lastTransitionTime: "2027-01-01T00:24:41Z"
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
    creationTimestamp: "2027-01-01T00:24:57Z"
    generation: 1
    name: waits-after-block
    namespace: fleet
    resourceVersion: "3212"
    uid: ed53d6c3-af2a-4dd3-b6eb-8f2f35b093aa
  spec:
    by: operator
    reason: wrong image
    reference: CHG0042
    rollout: waits-after-block-54931
    verb: Cancel
  status:
    at: "2027-01-01T00:24:57Z"
    message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-01T00:24:55Z"
    generation: 1
    name: waits-after-cancellation
    namespace: fleet
    resourceVersion: "3178"
    uid: 9c72c0f0-4181-4de5-bd9e-c7fb81610288
  spec:
    by: operator
    reason: wrong image
    reference: CHG0042
    rollout: waits-after-cancellation-167e2
    verb: Cancel
  status:
    at: "2027-01-01T00:24:55Z"
    message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-01T00:24:54Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "3127"
    uid: 83903156-2dec-4330-a5b2-1826e640851a
  spec:
    by: operator
    reason: wrong image
    reference: CHG0042
    rollout: waits-cancelled-a5eb2
    verb: Cancel
  status:
    at: "2027-01-01T00:24:54Z"
    message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
    result: Done
members:
  agent:
    clusterID: e8394d54-08cf-455b-91a8-e0cd2c879e24
    locks:
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/c4ae39b5-195e-4afc-877a-ac9c9861a8a8
        creationTimestamp: "2027-01-01T00:24:44Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 25057e55-cd1c-49f2-837d-34bfe4ef3d5e
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-98a35","uid":"cd81126c-b3ff-45aa-a5fe-571f7dec0bf2","cluster":"25057e55-cd1c-49f2-837d-34bfe4ef3d5e","since":"2027-01-01T00:24:42Z"}'
          windlass.dev/start-before: "2027-01-01T01:24:42Z"
        name: first
        namespace: shop
        uid: 25057e55-cd1c-49f2-837d-34bfe4ef3d5e
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/cd81126c-b3ff-45aa-a5fe-571f7dec0bf2
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
        name: first-cp
        namespace: shop
        uid: 57713469-b2ad-4e88-a879-c1c6435a3958
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: d15fcf57-1b99-4ea0-b38a-a8885cced644
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 7815ba1e-3d5f-4827-b26f-8924c8cbf271
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 7fe356ca-4810-4632-babf-44baa12b2334
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:24:44.180848789Z"}'
          windlass.dev/holder: eu/cd81126c-b3ff-45aa-a5fe-571f7dec0bf2
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: c4ae39b5-195e-4afc-877a-ac9c9861a8a8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: e6c4be04-e456-4cee-b1f1-8aa5cfd009a5
  beside:
    clusterID: 9205cfa9-cad1-40e5-a140-97c6603a1527
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-98a35","uid":"48601ae6-3630-4e5f-966a-bfd373464ea0","cluster":"503fe23c-be82-49bc-b770-78b4514c584e","since":"2027-01-01T00:24:42Z"}'
          windlass.dev/start-before: "2027-01-01T01:24:42Z"
        name: first
        namespace: shop
        uid: 503fe23c-be82-49bc-b770-78b4514c584e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: rejected
        namespace: shop
        uid: 3ae6e1c5-c38a-48d7-a87b-0fe7dd76d905
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/48601ae6-3630-4e5f-966a-bfd373464ea0
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 7f6ad6b1-2364-4ae2-be17-b27655bfccb9
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: rejected-cp
        namespace: shop
        uid: 23ac3253-5cdc-4e71-aa8a-adf5aabc3dd8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/holder: eu/48601ae6-3630-4e5f-966a-bfd373464ea0
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-a
        namespace: shop
        uid: 73b551d9-f664-4378-9833-0a2eccc9ba9f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: rejected-a
        namespace: shop
        uid: cfb0f158-9da6-48a0-8947-2202ccd554af
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:24:48.843541472Z"}'
          windlass.dev/holder: eu/48601ae6-3630-4e5f-966a-bfd373464ea0
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-a-0
        namespace: shop
        uid: 311363b3-1dff-4c46-81a2-c8a24c8d2e5b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 754b7fe6-999d-467e-a19e-394a827fd6d8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-1
        namespace: shop
        uid: f3ecd573-fc49-4cb8-abb3-ba996279c852
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-2
        namespace: shop
        uid: 6b32d04e-7d4b-4e06-8607-677ad643923f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-a-0
        namespace: shop
        uid: aa0fff83-48a1-43f1-829b-4fb16c2aee02
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-0
        namespace: shop
        uid: d1589eb5-27a8-45a6-8c14-49873bec4e48
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-1
        namespace: shop
        uid: 7a651856-9d2b-494c-92e4-97ef55fec39b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-2
        namespace: shop
        uid: 00fadb8c-95aa-4dea-b9bb-0400a9163bf4
  k8sd:
    clusterID: 4eef52b1-012c-4885-8bdd-ef03d079594c
    locks:
    - data:
        lock-information: '{"machineName":"canceled-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: canceled-cp-1/2c8582c0-a4a2-40ef-9079-26e64ada415d
        creationTimestamp: "2027-01-01T00:24:48Z"
        labels:
          cluster.x-k8s.io/cluster-name: canceled
        name: canceled-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: canceled
          uid: 9b054842-2f3a-4b8e-9cbd-a44957d387ca
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/85bee089-c907-4c5f-8a19-fb0d5b093c7e
        creationTimestamp: "2027-01-01T00:24:45Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: f9f46508-b0bf-4422-9a5a-1c56fa9dea72
    - data:
        lock-information: '{"machineName":"waits-continued-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: waits-continued-cp-1/2141ab61-b1d0-43ef-b6cc-082a7f2c5ebc
        creationTimestamp: "2027-01-01T00:24:53Z"
        labels:
          cluster.x-k8s.io/cluster-name: waits-continued
        name: waits-continued-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: waits-continued
          uid: 78ea92fe-eb5a-427a-8594-806930980a2c
    - data:
        lock-information: '{"machineName":"waits-moved-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: waits-moved-cp-1/17671f23-d13e-4e2b-8b6a-4ff21f158531
        creationTimestamp: "2027-01-01T00:24:53Z"
        labels:
          cluster.x-k8s.io/cluster-name: waits-moved
        name: waits-moved-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: waits-moved
          uid: c771d7c8-49d6-4ee3-b420-90837ad8711c
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/canceled-a2c0a","uid":"c584052b-9eb0-4d32-bf5b-384344a27993","cluster":"9b054842-2f3a-4b8e-9cbd-a44957d387ca","since":"2027-01-01T00:24:45Z"}'
          windlass.dev/start-before: "2027-01-01T01:24:46Z"
        name: canceled
        namespace: shop
        uid: 9b054842-2f3a-4b8e-9cbd-a44957d387ca
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: ended
        namespace: shop
        uid: 31e03e85-4bc1-44f6-9b57-92b8911fd533
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-98a35","uid":"0832848c-be79-4d92-a14f-e5ac6b6e69d1","cluster":"f9f46508-b0bf-4422-9a5a-1c56fa9dea72","since":"2027-01-01T00:24:42Z"}'
          windlass.dev/start-before: "2027-01-01T01:24:42Z"
        name: first
        namespace: shop
        uid: f9f46508-b0bf-4422-9a5a-1c56fa9dea72
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waits-continued-f0c1b","uid":"bd4c4b92-9610-418f-8e0c-63258b9c098d","cluster":"78ea92fe-eb5a-427a-8594-806930980a2c","since":"2027-01-01T00:24:49Z"}'
          windlass.dev/start-before: "2027-01-01T01:24:49Z"
        name: waits-continued
        namespace: shop
        uid: 78ea92fe-eb5a-427a-8594-806930980a2c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waits-moved-6edf6","uid":"85d19b4e-0728-4e9a-9e62-4f6d405463ef","cluster":"c771d7c8-49d6-4ee3-b420-90837ad8711c","since":"2027-01-01T00:24:50Z"}'
          windlass.dev/start-before: "2027-01-01T01:24:50Z"
        name: waits-moved
        namespace: shop
        uid: c771d7c8-49d6-4ee3-b420-90837ad8711c
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/c584052b-9eb0-4d32-bf5b-384344a27993
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: canceled-cp
        namespace: shop
        uid: b51b1b80-2b40-4633-8039-33146bb014cd
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp
        namespace: shop
        uid: 32c3aaa7-0ec9-4320-83f9-0825d116ccf5
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/0832848c-be79-4d92-a14f-e5ac6b6e69d1
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: ca435c18-53b0-477f-afbd-d9e5cecfcb02
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/bd4c4b92-9610-418f-8e0c-63258b9c098d
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: waits-continued-cp
        namespace: shop
        uid: 6087abf1-02b0-415d-94c9-d4e99f100fb5
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/85d19b4e-0728-4e9a-9e62-4f6d405463ef
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: waits-moved-cp
        namespace: shop
        uid: 70316f17-5181-4767-9983-6b240c140822
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: canceled-a
        namespace: shop
        uid: 174f1518-ee3c-4914-9872-7928544cd7d5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-a
        namespace: shop
        uid: 2ca334ff-a2a1-4050-b4c3-b2c1d50d8062
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: fcfd19aa-832e-4fcd-ad25-456dda9cb4b9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-continued-a
        namespace: shop
        uid: 549c8492-0f8d-4b38-81ba-29b8a314c47b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-moved-a
        namespace: shop
        uid: ffd13916-220e-4bee-928e-ee5539feabfd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-a-0
        namespace: shop
        uid: 10f9a666-0ba8-46bd-8922-55750114b55b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: canceled-cp-0
        namespace: shop
        uid: 7b193a40-a387-4f12-843f-5d8305fca99a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:24:49.132430952Z"}'
          windlass.dev/holder: eu/c584052b-9eb0-4d32-bf5b-384344a27993
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: canceled-cp-1
        namespace: shop
        uid: 2c8582c0-a4a2-40ef-9079-26e64ada415d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-cp-2
        namespace: shop
        uid: 64fc0bf7-9a41-4797-836e-015413ab4cbb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-a-0
        namespace: shop
        uid: bc165b4c-e5fc-4e99-872f-ee8d5bb9ebe7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp-0
        namespace: shop
        uid: 97d61398-0753-44db-b894-957b88c7f1da
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp-1
        namespace: shop
        uid: ea78105a-1795-49fc-b287-9fc4155a0b23
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp-2
        namespace: shop
        uid: 7add8f23-dd78-4ce2-b62b-8980cf85afee
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: cbd65b6c-5d8c-4502-b759-f4ca11731c8b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 8324f907-f2d4-4172-9d62-cc5c4ed2310c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:24:45.495901867Z"}'
          windlass.dev/holder: eu/0832848c-be79-4d92-a14f-e5ac6b6e69d1
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 85bee089-c907-4c5f-8a19-fb0d5b093c7e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: b48d2688-383b-4caa-a127-beabf28fd26e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-continued-a-0
        namespace: shop
        uid: a04f6c1b-797e-4533-b85d-ce1e22d00312
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: waits-continued-cp-0
        namespace: shop
        uid: c9b987a1-a346-4142-81e8-8591485918d5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:24:53.553913642Z"}'
          windlass.dev/holder: eu/bd4c4b92-9610-418f-8e0c-63258b9c098d
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: waits-continued-cp-1
        namespace: shop
        uid: 2141ab61-b1d0-43ef-b6cc-082a7f2c5ebc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-continued-cp-2
        namespace: shop
        uid: 9dc1e287-242d-4107-a1f3-6e126789e94d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-moved-a-0
        namespace: shop
        uid: b54169e0-cf56-459b-8395-7448374af183
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: waits-moved-cp-0
        namespace: shop
        uid: 681c8ff8-7ab6-4aed-a219-b97d2ca03e6c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:24:53.982494533Z"}'
          windlass.dev/holder: eu/85d19b4e-0728-4e9a-9e62-4f6d405463ef
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: waits-moved-cp-1
        namespace: shop
        uid: 17671f23-d13e-4e2b-8b6a-4ff21f158531
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-moved-cp-2
        namespace: shop
        uid: 28a2a5d7-0589-42d1-b413-fd7f5227d653
  provider:
    clusterID: b6e36f98-c4b4-47e5-bc53-3e8ca0641b2f
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: approved
        namespace: shop
        uid: ecb2747d-4d35-4f2e-a050-c29ad60c8b8c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/recovered-c2f10","uid":"151dcbc9-408c-47e5-bb0a-8c1c3a9ced89","cluster":"c9caeca4-af51-4d8e-bd87-cf0d22bd08ef","since":"2027-01-01T00:24:53Z"}'
        name: broken
        namespace: shop
        uid: c9caeca4-af51-4d8e-bd87-cf0d22bd08ef
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: canary
        namespace: shop
        uid: c79d55de-d8f0-40eb-8bd3-3e2707fdda62
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/committed-5cbdf","uid":"15d5c7b9-76aa-4337-b24f-f28f8d5e79a2","cluster":"4a90945f-0f82-4645-a49d-ca2f57f7b2b3","since":"2027-01-01T00:24:49Z"}'
          windlass.dev/pending-commit: '{"version":"v1.34.3","markers":"0e456e1cacd7636dd58ca9e4a1b25adf"}'
          windlass.dev/replacing: eu/15d5c7b9-76aa-4337-b24f-f28f8d5e79a2
        name: committed
        namespace: shop
        uid: 4a90945f-0f82-4645-a49d-ca2f57f7b2b3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-98a35","uid":"cd021c6b-ee7a-47f2-989a-863deea61c72","cluster":"5bb671ea-74e9-40ed-abab-39e2eece51c7","since":"2027-01-01T00:24:42Z"}'
          windlass.dev/start-before: "2027-01-01T01:24:42Z"
        name: first
        namespace: shop
        uid: 5bb671ea-74e9-40ed-abab-39e2eece51c7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: idle
        namespace: shop
        uid: 10234275-75b9-446a-b673-9253b3b51a8a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/imaged-97ba6","uid":"4436f419-8203-4faf-a051-804b2a7da597","cluster":"27895be2-4e26-484d-b5e7-afdf72eec2db","since":"2027-01-01T00:24:48Z"}'
          windlass.dev/previous-variables: '{"CK8sControlPlane/imaged-cp":{"values":{"image":"image-june"},"template":"imaged-cp-image-june","newest":"2026-01-01T00:00:00Z","machines":["imaged-cp-0","imaged-cp-1","imaged-cp-2"],"upToDate":"2026-01-01T00:00:00Z","config":"","found":{"image":"previous"},"foundIn":"967778ed"},"MachineDeployment/imaged-a":{"values":{"image":"image-june"},"template":"imaged-a-image-june","bootstrap":"imaged-a","newest":"2026-01-01T00:00:00Z","machines":["imaged-a-0"],"upToDate":"2027-01-01T00:24:09Z","found":{"image":"previous"},"foundIn":"a961666a"}}'
          windlass.dev/replacing: eu/4436f419-8203-4faf-a051-804b2a7da597
        name: imaged
        namespace: shop
        uid: 27895be2-4e26-484d-b5e7-afdf72eec2db
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: production
        namespace: shop
        uid: 07ea7ea2-9edc-4876-8660-176533c3fc2e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: queued
        namespace: shop
        uid: c41ddfb1-1067-42b9-8947-834dfe8e6aef
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/replaced-97d5e","uid":"0e2673d7-6cff-4649-9ee0-a96119e4d46b","cluster":"2d07aeac-d189-4c8e-aa9e-d4e2325b4c37","since":"2027-01-01T00:24:48Z"}'
        name: replaced
        namespace: shop
        uid: 2d07aeac-d189-4c8e-aa9e-d4e2325b4c37
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: stand-in
        namespace: shop
        uid: 21eefcb1-7ade-4d40-88ea-aedf70002383
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: trailing
        namespace: shop
        uid: d315b7f4-d9ba-4b2f-8c47-f43ff188282e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-halted
        namespace: shop
        uid: 24f8ccab-0fff-488b-9bf4-1a145da4e3f1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-staging
        namespace: shop
        uid: c620a3b4-df97-4121-a178-3e202e55befd
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: approved-cp
        namespace: shop
        uid: 04cad233-5e4f-4be0-a3b5-79efc5937948
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/replacing: eu/151dcbc9-408c-47e5-bb0a-8c1c3a9ced89
        name: broken-cp
        namespace: shop
        uid: 52e95ece-3f60-4aba-a22e-2e798976b91c
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: canary-cp
        namespace: shop
        uid: 377a2571-339b-473a-ab65-70ebc21d9593
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: committed-cp
        namespace: shop
        uid: 9b0290cc-f5ba-49ac-a0e8-d2e036f289cc
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/cd021c6b-ee7a-47f2-989a-863deea61c72
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 894beb1d-194d-4b7d-a566-7914d1f3b1b2
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: idle-cp
        namespace: shop
        uid: f348a173-b0c7-4e4b-8da8-f846170f0c9e
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: imaged-cp
        namespace: shop
        uid: 7b54c60a-f13e-4c57-9697-f5920c63ee5b
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: production-cp
        namespace: shop
        uid: 7f3f2ab9-da08-4dbf-8877-520718145ee7
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: queued-cp
        namespace: shop
        uid: 9294db0a-9c0f-49fa-9c32-5d2368ea9907
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/replacing: eu/0e2673d7-6cff-4649-9ee0-a96119e4d46b
        name: replaced-cp
        namespace: shop
        uid: 6aa40115-6921-4e25-8a95-f9e6cce20e20
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: stand-in-cp
        namespace: shop
        uid: 39203b52-b291-45e2-8d51-cbc66427b000
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: trailing-cp
        namespace: shop
        uid: 548534a2-097d-427f-8a0f-d6d8daf0e39c
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-halted-cp
        namespace: shop
        uid: 68895b9f-d808-4ab1-881d-cb068be763eb
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-staging-cp
        namespace: shop
        uid: dde656f9-884e-4852-b767-3a8e46630e37
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: approved-a
        namespace: shop
        uid: ef82ec60-a9ba-44bd-8d92-0b8a34419b9e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: broken-a
        namespace: shop
        uid: c6b46fd2-b5f7-4817-a46e-e18e5c517b6a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: canary-a
        namespace: shop
        uid: 543e0993-a113-4c8f-96a6-7d179e1b9a5b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/15d5c7b9-76aa-4337-b24f-f28f8d5e79a2
        name: committed-a
        namespace: shop
        uid: 42f67d86-e043-4a88-b890-29243aed49df
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 54c79537-6e82-4d7c-8e3c-c9211b84e6da
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: idle-a
        namespace: shop
        uid: c708c797-4526-4255-9b85-4c2cddfeed7e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/4436f419-8203-4faf-a051-804b2a7da597
        name: imaged-a
        namespace: shop
        uid: d3d5d49e-4f0b-4d11-8e58-4566f9c8d10b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: production-a
        namespace: shop
        uid: e257935c-9fc8-44b9-8a1b-e2a53683d52c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: queued-a
        namespace: shop
        uid: 83367443-1661-4f86-bb60-0ba8f82a9df1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: replaced-a
        namespace: shop
        uid: 44c7f6aa-4917-41a9-89e5-2ac686def7f7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: stand-in-a
        namespace: shop
        uid: bdc95cd5-354c-4d25-93f0-1951c0f7d6b6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: trailing-a
        namespace: shop
        uid: f36b8fdb-1171-478c-b092-493bd95f1927
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-halted-a
        namespace: shop
        uid: 40b4c9a2-7f87-4b6a-8da7-e88a6cb71b0a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-staging-a
        namespace: shop
        uid: 6f82ffd7-97d4-4fc6-a53b-46ca5010c369
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-a-0
        namespace: shop
        uid: e7ccb90d-e988-41c4-89c7-46d5105e8d59
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-0
        namespace: shop
        uid: 4339ed88-9630-490c-afa0-068b2d9c6241
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-1
        namespace: shop
        uid: cbb128fe-2b40-4533-838d-9e379463a796
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-2
        namespace: shop
        uid: c222b11f-3d42-4ef0-8c64-2d0a2e499197
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: broken-a-0
        namespace: shop
        uid: c97e6a48-937b-4d1f-999f-dd6d742f26c5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: broken-cp-0
        namespace: shop
        uid: 743cb204-ebb7-4399-9343-2f0bca9e6aa1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: broken-cp-1
        namespace: shop
        uid: 77853719-a463-4b29-8875-91aa3f3910f2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: broken-cp-2
        namespace: shop
        uid: d6d84c8d-a9ac-412d-ad85-8b6fd1dbc1be
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canary-a-0
        namespace: shop
        uid: 08d09a3b-eec8-45d3-bc34-96e447696d06
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canary-cp-0
        namespace: shop
        uid: aa368945-b9d2-4945-a34e-1f1b9ca52c16
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canary-cp-1
        namespace: shop
        uid: ee5964e8-0e8c-4f6b-bde5-de3ebdb19b69
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canary-cp-2
        namespace: shop
        uid: 330c1f18-8f3f-48af-b460-044a7f0a228c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-a-0
        namespace: shop
        uid: 198b94e7-b5ee-4bbf-a481-96e43d5e3d46
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-0
        namespace: shop
        uid: 29e1f0f6-f58c-46ef-a4cc-fb40562c495a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-1
        namespace: shop
        uid: e9c6eb02-8c29-4f5f-8b0f-c4c8db055ee1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-2
        namespace: shop
        uid: 813c9f0a-9d5c-4b21-8d8e-d4c8dc83bc94
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 0fe092ba-f390-4e8e-a7d1-e750ba0dd27e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          v1beta2.k8sd.io/in-place-upgrade-status: done
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 52618af1-87bc-405a-8b8c-1aab18e47991
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          v1beta2.k8sd.io/in-place-upgrade-change-id: "1"
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-01T00:24:45.049258737Z"}'
          windlass.dev/holder: eu/cd021c6b-ee7a-47f2-989a-863deea61c72
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/provider-request: '{"target":"channel=1.33-classic/stable"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 67eacfea-f376-484a-a690-387e10ebcf69
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 7c8f5eb7-a9bf-4ce8-acbf-37e00eb2396e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-a-0
        namespace: shop
        uid: 7c80d4e9-3033-4426-ae87-28ba29b85723
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-0
        namespace: shop
        uid: 0f2ce697-72c2-40d1-ad46-621f0dca2ed6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-1
        namespace: shop
        uid: b8a7cca6-74d6-4ebe-84bd-52d0f5be9c3a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-2
        namespace: shop
        uid: 8af7a035-5254-4c3a-abc5-1467d1dc0153
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-a-0
        namespace: shop
        uid: 0d15b3a1-8744-43a0-b787-58d2eac424b1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-0
        namespace: shop
        uid: f740aebb-3b93-4b74-8140-b20a5fba9e74
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-1
        namespace: shop
        uid: 1f0a3340-e625-4946-8b77-538fe329702f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-2
        namespace: shop
        uid: 5f07cfcb-56cd-43da-b317-6134a2fdb510
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: production-a-0
        namespace: shop
        uid: d31abf3e-b5d7-4aea-a173-bddadb561dfd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: production-cp-0
        namespace: shop
        uid: 6c2298a2-9e52-4b2b-b0cf-12699873c9aa
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: production-cp-1
        namespace: shop
        uid: 135ef91f-840c-4de8-b60e-8cdc7b5c422e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: production-cp-2
        namespace: shop
        uid: 464f68ad-7d18-446e-a06d-1367f77557bf
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-a-0
        namespace: shop
        uid: 1a842f79-4edf-4b09-80c6-8d9a46c4829a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-0
        namespace: shop
        uid: 227288d7-8796-494e-b03b-7f7487a6d69c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-1
        namespace: shop
        uid: a783b4b4-076d-4917-b638-69536740fe12
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-2
        namespace: shop
        uid: 6c2ca608-8455-4179-bbf0-ca4b83f2f0b1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-a-0
        namespace: shop
        uid: f3809be2-100c-490c-907b-95914c5588d2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-0-new
        namespace: shop
        uid: b3f0bc8e-56c0-4be6-ab15-5c00bf07c875
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-1
        namespace: shop
        uid: 82b13b1e-d012-49e4-aaa7-1ce4b19eeebb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-2
        namespace: shop
        uid: cb971477-ade8-46ed-b8e3-dd7786a71f73
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: stand-in-a-0
        namespace: shop
        uid: 01cab809-6bbf-490c-bfdb-653f6547a8d4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: stand-in-cp-0
        namespace: shop
        uid: 0a536d6b-aea4-4386-965d-234d19971879
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: stand-in-cp-1
        namespace: shop
        uid: 274bdb36-d6db-46f8-8fa3-c067d77c3585
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: stand-in-cp-2
        namespace: shop
        uid: 6a2d1e0b-d35a-4600-91b5-6a5b5ce57737
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: trailing-a-0
        namespace: shop
        uid: 23d79f47-2995-43c7-bf92-1fe3ea0f8882
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: trailing-cp-0
        namespace: shop
        uid: d737e86a-874e-405e-826a-d184bd334a6f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: trailing-cp-1
        namespace: shop
        uid: 3b55fb7e-c47f-4b9c-a160-38c25576c889
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: trailing-cp-2
        namespace: shop
        uid: 2b9e89e5-10e4-4b2a-8fd4-5201a6430e1b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-a-0
        namespace: shop
        uid: 4bb1227d-0b13-466d-b444-b4bd24a86d7c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-0
        namespace: shop
        uid: 64270def-d0a8-4958-8609-d55eea3a105a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-1
        namespace: shop
        uid: dfa7e0fd-a2dd-4cd8-bae4-fdb4665c019d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-2
        namespace: shop
        uid: 45b91a1c-3347-4a7e-95dd-1641b5f996b2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-a-0-new
        namespace: shop
        uid: a6daa047-92b2-4a9a-b4e1-30831daa039f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-0-new
        namespace: shop
        uid: 32a89857-efae-4c19-8353-3e22756714e8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-1-new
        namespace: shop
        uid: 3f29c6b6-8db1-48f1-8d5f-029155fee442
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-2-new
        namespace: shop
        uid: 43a91882-5404-49c6-aaba-3587894abab8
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
- first-cp-0.shop.agent
- first-cp-0.shop.beside
- first-cp-0.shop.provider
- first-cp-0.shop.k8sd
- first-cp-1.shop.beside
- canceled-cp-0.shop.k8sd
- first-cp-2.shop.beside
- ended-cp-0.shop.k8sd
- ended-cp-1.shop.k8sd
- waits-continued-cp-0.shop.k8sd
- waits-moved-cp-0.shop.k8sd
- ended-cp-2.shop.k8sd
- ended-a-0.shop.k8sd
refreshing:
- first-cp-1.shop.provider
- first-cp-1.shop.k8sd
- canceled-cp-1.shop.k8sd
- first-a-0.shop.beside
- first-cp-1.shop.agent
- waits-moved-cp-1.shop.k8sd
- waits-continued-cp-1.shop.k8sd
time: "2027-01-01T00:25:13Z"
