hub:
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2026-12-26T07:17:28Z"
    generation: 1
    name: agent
    namespace: fleet
    resourceVersion: "1716"
    uid: e926a013-1ff7-4042-8f2d-90f7c8b26fc2
  spec:
    access: Upgrade
    engine: Agent
    kubeconfigSecretRef:
      name: agent
    refresh: K8sd
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: 24452799-0759-4f31-bba0-d76ff9c36ef8
    clusters: 1
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-25T07:17:18Z"
    engine:
      agentPresent: true
    lastProbeTime: "2026-12-26T07:17:28Z"
    machines: 4
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2026-12-26T07:17:28Z"
    generation: 1
    name: beside
    namespace: fleet
    resourceVersion: "1724"
    uid: 48a4b61d-2841-4fc4-943b-1dd4b86d7f5d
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
    clusterID: ded97a42-369d-476d-b017-cde729d1d1e3
    clusters: 2
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-25T07:17:18Z"
    engine:
      drain: true
      providerPresent: true
    lastProbeTime: "2026-12-26T07:17:28Z"
    machines: 8
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2026-12-26T07:17:28Z"
    generation: 1
    name: k8sd
    namespace: fleet
    resourceVersion: "1723"
    uid: 00158545-3f89-4cb6-ae07-8c0ce3b520af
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
    clusterID: 29976698-d067-452b-89cd-b0f5de1ebdbc
    clusters: 3
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-25T07:17:18Z"
    engine:
      drain: true
    lastProbeTime: "2026-12-26T07:17:28Z"
    machines: 12
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2026-12-26T07:17:28Z"
    generation: 1
    name: provider
    namespace: fleet
    resourceVersion: "1715"
    uid: 220a0b97-ab3c-497c-a36e-a5f520471ff0
  spec:
    access: Upgrade
    engine: Hub
    kubeconfigSecretRef:
      name: provider
    refresh: Provider
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: ba625b99-c0c6-4f3d-a387-98ae8b3927b2
    clusters: 2
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-01-25T07:17:18Z"
    engine:
      providerPresent: true
    lastProbeTime: "2026-12-26T07:17:28Z"
    machines: 8
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:17:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/management-cluster: agent
    name: agent-first-5d7f9380d8
    namespace: fleet
    resourceVersion: "1853"
    uid: 18c5236d-06b1-4233-baaf-22f61c6c92f0
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 45a6708b-49ca-4d42-a5a9-5c5c2d8fede4
    managementCluster: agent
  status:
    claimedBy: rollout fleet/waves-be7a0 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-26T07:17:28Z"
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
      name: first-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-26T07:17:32Z"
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
    creationTimestamp: "2026-12-26T07:17:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/management-cluster: beside
    name: beside-first-ab8867975c
    namespace: fleet
    resourceVersion: "1861"
    uid: 0dad0dcf-52ac-4d2d-a625-6061d583548c
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 1e527243-8352-49fe-b7b9-18cb1592039f
    managementCluster: beside
  status:
    claimedBy: rollout fleet/waves-be7a0 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-26T07:17:28Z"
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
      name: first-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-26T07:17:33Z"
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
    creationTimestamp: "2026-12-26T07:17:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/management-cluster: beside
    name: beside-rejected-8c1d5d30e3
    namespace: fleet
    resourceVersion: "1733"
    uid: 47d4d3b7-842a-4c75-9337-f677a4d89ae2
  spec:
    cluster:
      name: rejected
      namespace: shop
      uid: befd91ca-beeb-4652-a102-59e8f7e69023
    managementCluster: beside
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-26T07:17:28Z"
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
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-26T07:17:28Z"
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
    creationTimestamp: "2026-12-26T07:17:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-canceled-ffbe60274d
    namespace: fleet
    resourceVersion: "1973"
    uid: 9e15b304-3a46-441a-95f0-0b7514b82834
  spec:
    cluster:
      name: canceled
      namespace: shop
      uid: ced7cb95-bb59-433a-a0c0-78f0fbdedf6d
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/canceled-1b6e8 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-26T07:17:28Z"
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
      name: canceled-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-26T07:17:34Z"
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
    creationTimestamp: "2026-12-26T07:17:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-ended-f8075a63cf
    namespace: fleet
    resourceVersion: "2116"
    uid: 1f6f49dd-4729-460e-b858-368e4c48699f
  spec:
    cluster:
      name: ended
      namespace: shop
      uid: 461acf2d-a698-4673-95ac-9a48f0d5a808
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-26T07:17:28Z"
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
    - measuredAt: "2026-12-26T07:17:32Z"
      p90: 1s
      recent:
      - 1
      - 1
      role: ControlPlane
      samples: 2
    - measuredAt: "2026-12-26T07:17:33Z"
      p90: 1s
      recent:
      - 1
      role: Workers
      samples: 1
    kubelets: v1.33.9
    machines: 4
    observedTime: "2026-12-26T07:17:43Z"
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
    creationTimestamp: "2026-12-26T07:17:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-first-f21ef8bfc4
    namespace: fleet
    resourceVersion: "1866"
    uid: 2ba60c55-6e10-4ad3-b9a6-fd867cd8173b
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 573ffe20-2711-4d34-ad32-61ea08397e93
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waves-be7a0 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-26T07:17:28Z"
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
      name: first-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-26T07:17:33Z"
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
    creationTimestamp: "2026-12-26T07:17:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/management-cluster: provider
    name: provider-approved-e260399b95
    namespace: fleet
    resourceVersion: "1721"
    uid: 27e7ec7f-f415-4f0f-a3cb-4253f49cd5cd
  spec:
    cluster:
      name: approved
      namespace: shop
      uid: 77dd8a26-0e60-4ad0-891f-f08600439223
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-26T07:17:28Z"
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
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-26T07:17:28Z"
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
    creationTimestamp: "2026-12-26T07:17:28Z"
    generation: 1
    labels:
      fleet.windlass.dev/management-cluster: provider
    name: provider-first-076f3f7055
    namespace: fleet
    resourceVersion: "1878"
    uid: 2721fecd-8888-406b-b7d8-37834ea3da49
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 4c0b4b4b-c4ad-4217-97c0-fbfb583368e1
    managementCluster: provider
  status:
    claimedBy: rollout fleet/waves-be7a0 of hub eu
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2026-12-26T07:17:28Z"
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
      name: first-cp
      ready: 3
      replicas: 3
      version: v1.33.4
    kubelets: v1.33.4
    machines: 4
    observedTime: "2026-12-26T07:17:33Z"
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
  kind: MaintenanceCalendar
  metadata:
    creationTimestamp: "2026-12-26T07:17:28Z"
    generation: 1
    name: always
    namespace: fleet
    resourceVersion: "1713"
    uid: dd0dafe2-10d3-48e4-9a36-43e3b1e3493a
  spec:
    windows:
    - duration: 25h
      schedule: 0 0 * * *
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:28Z"
      message: 'careful: spec.windows[0].duration: "25h": is longer than the 24h from
        one start (Fri 2027-01-01 00:00) to the next (Sat 2027-01-02 00:00), so that
        they become one; write at most 24h'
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
    creationTimestamp: "2026-12-26T07:17:34Z"
    generation: 1
    name: canceled
    namespace: fleet
    resourceVersion: "1965"
    uid: 1676e0de-f372-4063-8be3-2ac2d7992f94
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
    - lastTransitionTime: "2026-12-26T07:17:34Z"
      message: 'Rollout canceled-1b6e8 is planned: 1 clusters in 1 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: canceled-1b6e8
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-26T07:17:30Z"
    generation: 1
    name: ended
    namespace: fleet
    resourceVersion: "1754"
    uid: 07b7bf13-af13-47a9-920f-14d94c053fd2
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
    - lastTransitionTime: "2026-12-26T07:17:30Z"
      message: 'Rollout ended-365d1 is planned: 1 clusters in 1 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: ended-365d1
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-26T07:17:36Z"
    generation: 1
    name: rejected
    namespace: fleet
    resourceVersion: "2063"
    uid: c69483f1-ee58-4dce-8a7c-f1951a2baa13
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
    - lastTransitionTime: "2026-12-26T07:17:36Z"
      message: 'Rollout rejected-68dc8 is planned: 1 clusters in 1 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: rejected-68dc8
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2026-12-26T07:17:32Z"
    generation: 1
    name: waves
    namespace: fleet
    resourceVersion: "1844"
    uid: 7c9928bf-820d-4ac4-b015-c3a96f0328cb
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
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: 'Rollout waves-be7a0 is planned: 5 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    rollout: waves-be7a0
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
    creationTimestamp: "2026-12-26T07:17:34Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: canceled
    name: canceled-1b6e8
    namespace: fleet
    resourceVersion: "2014"
    uid: 37e5f577-a131-4e3e-99b6-4abe838d1013
  spec:
    number: 1
    policy:
      name: canceled
      uid: 1676e0de-f372-4063-8be3-2ac2d7992f94
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    active: 1
    activeClusters:
    - k8sd/shop/canceled
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:34Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in flight'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:17:34Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in flight'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:17:34Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in flight'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: f5d71c464318998540071e6c3ef091fc82215b760a40a5b566ca05c8645b5e9b
    eta: "2026-12-26T09:17:44Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2026-12-26T07:17:34Z"
      hash: a67c0d4a5b0cfe20f16466069cb586ea18079b38a9147eebc2e10ab12f13dedb
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2026-12-26T07:17:34Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2026-12-26T07:17:35Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:17:30Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: ended
    name: ended-365d1
    namespace: fleet
    resourceVersion: "2118"
    uid: 489dc539-d8d5-467a-8dc1-3fa3d1bcab27
  spec:
    number: 1
    policy:
      name: ended
      uid: 07b7bf13-af13-47a9-920f-14d94c053fd2
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:43Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:17:43Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:17:30Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Stalled
    digest: 613246f8332327e30a8afb89a77870549a9fcd226e881911f8a5c282af79c31c
    done: 1
    endedAt: "2026-12-26T07:17:43Z"
    observedGeneration: 1
    phase: Succeeded
    plan:
      committedAt: "2026-12-26T07:17:30Z"
      hash: 5d69bcb5174d32c5872f3ed9ac983bbcb9fa31e2fe5ed106d237bb1bcb5aa0cf
      patch: 1
      total: 1
    progress: 1/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2026-12-26T07:17:30Z"
    total: 1
    waves:
    - closedAt: "2026-12-26T07:17:43Z"
      completedAt: "2026-12-26T07:17:43Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2026-12-26T07:17:31Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:17:36Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
    name: rejected-68dc8
    namespace: fleet
    resourceVersion: "2087"
    uid: f02596f3-457b-48fe-b497-611040c76f88
  spec:
    number: 1
    policy:
      name: rejected
      uid: c69483f1-ee58-4dce-8a7c-f1951a2baa13
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:36Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:17:36Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:17:36Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "True"
      type: Stalled
    digest: 994aca951cd2828f5efdebadaec0065ea407848deeb718b8d3b9bfb446b586b2
    eta: "2026-12-26T09:17:46Z"
    observedGeneration: 1
    phase: AwaitingApproval
    plan:
      committedAt: "2026-12-26T07:17:36Z"
      hash: 25e99e7632eb44869f2c2c8b678f524693feaf98c13d695734654c57ad4bdb67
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
      since: "2026-12-26T07:17:37Z"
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
        since: "2026-12-26T07:17:37Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:17:32Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
    name: waves-be7a0
    namespace: fleet
    resourceVersion: "2048"
    uid: 931e84ee-a825-4aef-9e19-64ac03211220
  spec:
    number: 1
    policy:
      name: waves
      uid: 7c9928bf-820d-4ac4-b015-c3a96f0328cb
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
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in flight'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in flight'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in flight'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 06e07b8614ba7bbb68937e5e609e15ea95cb489f8598a777f701cb6117efa2a5
    eta: "2026-12-26T11:17:52Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2026-12-26T07:17:32Z"
      hash: f5586c00c21b9143912547babe030b5462803dbadc383f510c31384c72613953
      patch: 5
      total: 5
    progress: 0/5
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"first","maxConcurrency":4},{"name":"rest","maxConcurrency":1,"approvals":1}],"calendars":[{"name":"always","hash":"69b8ebb30443ad6d34f213011b1c34a1335538fbd06bb6f28138e1dc4e7edc83"}],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2026-12-26T07:17:32Z"
    total: 5
    wave: first
    waves:
    - active: 4
      maxConcurrency: 4
      name: first
      phase: Progressing
      planned: 4
      startedAt: "2026-12-26T07:17:34Z"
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
        since: "2026-12-26T07:17:32Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:17:34Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: canceled
      fleet.windlass.dev/rollout: canceled-1b6e8
      fleet.windlass.dev/wave: rest
    name: canceled-1b6e8-ffbe60274d
    namespace: fleet
    resourceVersion: "1981"
    uid: 987bd1ff-53b2-4fc2-9b0d-92868ada96f3
  spec:
    canary: false
    cluster:
      name: canceled
      namespace: shop
      uid: ced7cb95-bb59-433a-a0c0-78f0fbdedf6d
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
      endAt: "2026-12-26T09:17:44Z"
      startAt: "2026-12-26T07:17:34Z"
    rollout:
      name: canceled-1b6e8
      uid: 37e5f577-a131-4e3e-99b6-4abe838d1013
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
      name: k8sd-canceled-ffbe60274d
      uid: 9e15b304-3a46-441a-95f0-0b7514b82834
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:34Z"
      message: CK8sControlPlane/canceled-cp is given channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:17:34Z"
      message: CK8sControlPlane/canceled-cp is given channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:17:34Z"
      message: CK8sControlPlane/canceled-cp is given channel=1.33-classic/stable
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
    message: CK8sControlPlane/canceled-cp is given channel=1.33-classic/stable
    observedGeneration: 2
    owners:
    - grantedAt: "2026-12-26T07:17:35Z"
      kind: CK8sControlPlane
      name: canceled-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: canceled-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2026-12-26T07:17:34Z"
    since: "2026-12-26T07:17:34Z"
    startedAt: "2026-12-26T07:17:34Z"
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
    creationTimestamp: "2026-12-26T07:17:30Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-365d1
      fleet.windlass.dev/wave: rest
    name: ended-365d1-f8075a63cf
    namespace: fleet
    resourceVersion: "2114"
    uid: 828bc74b-c7c3-482c-9df7-0c73a72df85b
  spec:
    canary: false
    cluster:
      name: ended
      namespace: shop
      uid: 461acf2d-a698-4673-95ac-9a48f0d5a808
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
      endAt: "2026-12-26T09:17:40Z"
      startAt: "2026-12-26T07:17:30Z"
    rollout:
      name: ended-365d1
      uid: 489dc539-d8d5-467a-8dc1-3fa3d1bcab27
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
      name: k8sd-ended-f8075a63cf
      uid: 1f6f49dd-4729-460e-b858-368e4c48699f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:43Z"
      message: every machine is proven in two reads
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:17:43Z"
      message: every machine is proven in two reads
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:17:30Z"
      message: every machine is proven in two reads
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2026-12-26T07:17:30Z"
    endedAt: "2026-12-26T07:17:43Z"
    lastProgressAt: "2026-12-26T07:17:33Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-26T07:17:33Z"
      kubelet: v1.33.9
      name: ended-a-0
      owner: ended-a
      release: channel=1.33-classic/stable
      startedAt: "2026-12-26T07:17:32Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-26T07:17:32Z"
      kubelet: v1.33.9
      name: ended-cp-2
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-26T07:17:31Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-26T07:17:31Z"
      kubelet: v1.33.9
      name: ended-cp-0
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-26T07:17:30Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2026-12-26T07:17:31Z"
      kubelet: v1.33.9
      name: ended-cp-1
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2026-12-26T07:17:31Z"
      state: Idle
    maxAttempts: 3
    message: every machine is proven in two reads
    observedGeneration: 2
    owners:
    - done: 3
      grantedAt: "2026-12-26T07:17:30Z"
      kind: CK8sControlPlane
      name: ended-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
    - done: 1
      grantedAt: "2026-12-26T07:17:32Z"
      kind: MachineDeployment
      name: ended-a
      phase: Succeeded
      role: Workers
      total: 1
    phase: Succeeded
    provenSince: "2026-12-26T07:17:33Z"
    reason: Proven
    runSeconds: 10
    settled: true
    since: "2026-12-26T07:17:43Z"
    startedAt: "2026-12-26T07:17:30Z"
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
    creationTimestamp: "2026-12-26T07:17:36Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
      fleet.windlass.dev/rollout: rejected-68dc8
      fleet.windlass.dev/wave: rest
    name: rejected-68dc8-8c1d5d30e3
    namespace: fleet
    resourceVersion: "2054"
    uid: 2078e380-dab2-4c9b-8b3d-a231f005ee0a
  spec:
    canary: false
    cluster:
      name: rejected
      namespace: shop
      uid: befd91ca-beeb-4652-a102-59e8f7e69023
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
      endAt: "2026-12-26T09:17:46Z"
      startAt: "2026-12-26T07:17:36Z"
    rollout:
      name: rejected-68dc8
      uid: f02596f3-457b-48fe-b497-611040c76f88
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
      name: beside-rejected-8c1d5d30e3
      uid: 47d4d3b7-842a-4c75-9337-f677a4d89ae2
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:36Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:17:36Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:17:36Z"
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
    since: "2026-12-26T07:17:36Z"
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
    creationTimestamp: "2026-12-26T07:17:32Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-be7a0
      fleet.windlass.dev/wave: first
    name: waves-be7a0-076f3f7055
    namespace: fleet
    resourceVersion: "1880"
    uid: c5f68a3e-ff6c-49e3-b7c4-260f223893ea
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 4c0b4b4b-c4ad-4217-97c0-fbfb583368e1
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
      endAt: "2026-12-26T09:17:42Z"
      startAt: "2026-12-26T07:17:32Z"
    rollout:
      name: waves-be7a0
      uid: 931e84ee-a825-4aef-9e19-64ac03211220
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
      name: provider-first-076f3f7055
      uid: 2721fecd-8888-406b-b7d8-37834ea3da49
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: CK8sControlPlane/first-cp is given channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:17:33Z"
      message: CK8sControlPlane/first-cp is given channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: CK8sControlPlane/first-cp is given channel=1.33-classic/stable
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
    message: CK8sControlPlane/first-cp is given channel=1.33-classic/stable
    observedGeneration: 2
    owners:
    - grantedAt: "2026-12-26T07:17:33Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2026-12-26T07:17:33Z"
    since: "2026-12-26T07:17:33Z"
    startedAt: "2026-12-26T07:17:33Z"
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
    creationTimestamp: "2026-12-26T07:17:32Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-be7a0
      fleet.windlass.dev/wave: first
    name: waves-be7a0-5d7f9380d8
    namespace: fleet
    resourceVersion: "1860"
    uid: 12a19e2e-8e84-41ca-a1c8-3846e37d9bee
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 45a6708b-49ca-4d42-a5a9-5c5c2d8fede4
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
      endAt: "2026-12-26T09:17:42Z"
      startAt: "2026-12-26T07:17:32Z"
    rollout:
      name: waves-be7a0
      uid: 931e84ee-a825-4aef-9e19-64ac03211220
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
      name: agent-first-5d7f9380d8
      uid: 18c5236d-06b1-4233-baaf-22f61c6c92f0
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: CK8sControlPlane/first-cp is given channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: CK8sControlPlane/first-cp is given channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: CK8sControlPlane/first-cp is given channel=1.33-classic/stable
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
    message: CK8sControlPlane/first-cp is given channel=1.33-classic/stable
    observedGeneration: 2
    owners:
    - grantedAt: "2026-12-26T07:17:33Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2026-12-26T07:17:33Z"
    since: "2026-12-26T07:17:32Z"
    startedAt: "2026-12-26T07:17:32Z"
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
    creationTimestamp: "2026-12-26T07:17:32Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-be7a0
      fleet.windlass.dev/wave: first
    name: waves-be7a0-ab8867975c
    namespace: fleet
    resourceVersion: "1868"
    uid: 74aea0c0-847e-41ed-8f9c-bf544e8bac8a
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 1e527243-8352-49fe-b7b9-18cb1592039f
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
      endAt: "2026-12-26T09:17:42Z"
      startAt: "2026-12-26T07:17:32Z"
    rollout:
      name: waves-be7a0
      uid: 931e84ee-a825-4aef-9e19-64ac03211220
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
      name: beside-first-ab8867975c
      uid: 0dad0dcf-52ac-4d2d-a625-6061d583548c
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: CK8sControlPlane/first-cp is given channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: CK8sControlPlane/first-cp is given channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: CK8sControlPlane/first-cp is given channel=1.33-classic/stable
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
    message: CK8sControlPlane/first-cp is given channel=1.33-classic/stable
    observedGeneration: 2
    owners:
    - grantedAt: "2026-12-26T07:17:33Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2026-12-26T07:17:33Z"
    since: "2026-12-26T07:17:32Z"
    startedAt: "2026-12-26T07:17:32Z"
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
    creationTimestamp: "2026-12-26T07:17:32Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-be7a0
      fleet.windlass.dev/wave: rest
    name: waves-be7a0-e260399b95
    namespace: fleet
    resourceVersion: "1840"
    uid: c828ebaa-58e0-480f-89ac-14c4279eaf4d
  spec:
    canary: false
    cluster:
      name: approved
      namespace: shop
      uid: 77dd8a26-0e60-4ad0-891f-f08600439223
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
      endAt: "2026-12-26T11:17:52Z"
      startAt: "2026-12-26T09:17:42Z"
    rollout:
      name: waves-be7a0
      uid: 931e84ee-a825-4aef-9e19-64ac03211220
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
      name: provider-approved-e260399b95
      uid: 27e7ec7f-f415-4f0f-a3cb-4253f49cd5cd
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:17:32Z"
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
    since: "2026-12-26T07:17:32Z"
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
    creationTimestamp: "2026-12-26T07:17:32Z"
    generation: 2
    labels:
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-be7a0
      fleet.windlass.dev/wave: first
    name: waves-be7a0-f21ef8bfc4
    namespace: fleet
    resourceVersion: "1872"
    uid: ed0656ad-f8ad-4d51-865c-c62af9e99169
  spec:
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 573ffe20-2711-4d34-ad32-61ea08397e93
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
      endAt: "2026-12-26T09:17:42Z"
      startAt: "2026-12-26T07:17:32Z"
    rollout:
      name: waves-be7a0
      uid: 931e84ee-a825-4aef-9e19-64ac03211220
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
      name: k8sd-first-f21ef8bfc4
      uid: 2ba60c55-6e10-4ad3-b9a6-fd867cd8173b
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: CK8sControlPlane/first-cp is given channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: CK8sControlPlane/first-cp is given channel=1.33-classic/stable
      observedGeneration: 2
      reason: Starting
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T07:17:32Z"
      message: CK8sControlPlane/first-cp is given channel=1.33-classic/stable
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
    message: CK8sControlPlane/first-cp is given channel=1.33-classic/stable
    observedGeneration: 2
    owners:
    - grantedAt: "2026-12-26T07:17:33Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Pending
      role: ControlPlane
      total: 3
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Starting
    runningSince: "2026-12-26T07:17:33Z"
    since: "2026-12-26T07:17:32Z"
    startedAt: "2026-12-26T07:17:32Z"
    summary:
      cluster: k8sd/shop/first
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: event
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2026-12-26T07:17:37Z"
    generation: 1
    name: rejected-approver
    namespace: fleet
    resourceVersion: "2079"
    uid: bab8ce7e-5337-4371-8c6b-6a759aff4e6d
  spec:
    by: approver
    decision: Approved
    planDigest: 994aca951cd2828f5efdebadaec0065ea407848deeb718b8d3b9bfb446b586b2
    reason: reviewed
    reference: CHG0042
    rollout: rejected-68dc8
    wave: rest
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:37Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2026-12-26T07:17:36Z"
    generation: 1
    name: rejected-objector
    namespace: fleet
    resourceVersion: "2071"
    uid: 3af588f6-fb93-447a-b978-7257cdd7f24a
  spec:
    by: objector
    decision: Rejected
    planDigest: 994aca951cd2828f5efdebadaec0065ea407848deeb718b8d3b9bfb446b586b2
    reason: reviewed
    reference: CHG0042
    rollout: rejected-68dc8
    wave: rest
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:36Z"
      message: no cluster of wave rest begins while it stands
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2026-12-26T07:17:36Z"
    generation: 1
    name: waves-approver
    namespace: fleet
    resourceVersion: "2046"
    uid: cb7f9ac1-ad7c-4cad-92e7-64e59b944a1e
  spec:
    by: approver
    decision: Approved
    planDigest: 06e07b8614ba7bbb68937e5e609e15ea95cb489f8598a777f701cb6117efa2a5
    reason: reviewed
    reference: CHG0042
    rollout: waves-be7a0
    wave: rest
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T07:17:36Z"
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
    creationTimestamp: "2026-12-26T07:17:43Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-365d1
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-365d1-1
    namespace: fleet
    resourceVersion: "2117"
    uid: 346f6515-3a11-4733-b289-64a1e8bfd466
  spec:
    createdAt: "2026-12-26T07:17:30Z"
    digest: 613246f8332327e30a8afb89a77870549a9fcd226e881911f8a5c282af79c31c
    done: 1
    endedAt: "2026-12-26T07:17:43Z"
    message: 1 of 1 clusters succeeded
    part: 1
    parts: 2
    phase: Succeeded
    plan:
      committedAt: "2026-12-26T07:17:30Z"
      hash: 5d69bcb5174d32c5872f3ed9ac983bbcb9fa31e2fe5ed106d237bb1bcb5aa0cf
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
      name: ended-365d1
      uid: 489dc539-d8d5-467a-8dc1-3fa3d1bcab27
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2026-12-26T07:17:30Z"
    target: channel=1.33-classic/stable
    version: v1.33.9
    waves:
    - closedAt: "2026-12-26T07:17:43Z"
      completedAt: "2026-12-26T07:17:43Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2026-12-26T07:17:31Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2026-12-26T07:17:43Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-365d1
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-365d1-2
    namespace: fleet
    resourceVersion: "2115"
    uid: 2ccecb2c-77f7-4f78-943c-48f4e30c7ead
  spec:
    clusters:
    - attempts: 1
      endedAt: "2026-12-26T07:17:43Z"
      from:
      - v1.33.4
      message: every machine is proven in two reads
      name: k8sd/shop/ended
      reason: Proven
      result: Succeeded
      startedAt: "2026-12-26T07:17:30Z"
      to:
      - v1.33.9
      uid: 461acf2d-a698-4673-95ac-9a48f0d5a808
      wave: rest
      windows: 1
    part: 2
    parts: 2
    rollout:
      name: ended-365d1
      uid: 489dc539-d8d5-467a-8dc1-3fa3d1bcab27
members:
  agent:
    clusterID: 24452799-0759-4f31-bba0-d76ff9c36ef8
    locks:
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/a3744ca1-4e60-464b-9fcc-67c56016add2
        creationTimestamp: "2026-12-26T07:17:34Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 45a6708b-49ca-4d42-a5a9-5c5c2d8fede4
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-be7a0","uid":"12a19e2e-8e84-41ca-a1c8-3846e37d9bee","cluster":"45a6708b-49ca-4d42-a5a9-5c5c2d8fede4","since":"2026-12-26T07:17:32Z"}'
          windlass.dev/start-before: "2026-12-26T08:17:33Z"
        name: first
        namespace: shop
        uid: 45a6708b-49ca-4d42-a5a9-5c5c2d8fede4
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/12a19e2e-8e84-41ca-a1c8-3846e37d9bee
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
        name: first-cp
        namespace: shop
        uid: 32583b67-14e5-43c5-98dd-ca37a502ae21
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: ccb3faf9-b198-419e-953a-fef3cb2b9a9b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: df4bbf1b-dbc4-4014-afa4-e60f3e0ed6ae
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 6d6fc453-b218-4d52-80c2-aa93a9bc054c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-26T07:17:34.302188009Z"}'
          windlass.dev/holder: eu/12a19e2e-8e84-41ca-a1c8-3846e37d9bee
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: a3744ca1-4e60-464b-9fcc-67c56016add2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 755475a6-0c85-44b0-b7ad-d465e5d2d65e
  beside:
    clusterID: ded97a42-369d-476d-b017-cde729d1d1e3
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-be7a0","uid":"74aea0c0-847e-41ed-8f9c-bf544e8bac8a","cluster":"1e527243-8352-49fe-b7b9-18cb1592039f","since":"2026-12-26T07:17:33Z"}'
          windlass.dev/start-before: "2026-12-26T08:17:33Z"
        name: first
        namespace: shop
        uid: 1e527243-8352-49fe-b7b9-18cb1592039f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: rejected
        namespace: shop
        uid: befd91ca-beeb-4652-a102-59e8f7e69023
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/74aea0c0-847e-41ed-8f9c-bf544e8bac8a
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 2b823446-b058-4afd-ad15-a1fd3c1ce6b5
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: rejected-cp
        namespace: shop
        uid: 14508d1c-0a33-4848-998f-6fa0ec398e83
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/holder: eu/74aea0c0-847e-41ed-8f9c-bf544e8bac8a
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-a
        namespace: shop
        uid: 5b2c9530-8d94-4175-b50e-648951e2cb49
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: rejected-a
        namespace: shop
        uid: 28fc0dfa-f3de-4806-a213-13943c82674e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-26T07:17:36.926812732Z"}'
          windlass.dev/holder: eu/74aea0c0-847e-41ed-8f9c-bf544e8bac8a
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-a-0
        namespace: shop
        uid: e3e25f79-c98b-4fa0-95ec-602ac8796933
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 0fe2b601-183d-4f0d-aa37-76258c01092e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-1
        namespace: shop
        uid: 5461cfea-4f82-4817-82b5-a9bbf46d3277
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-2
        namespace: shop
        uid: 2c11e339-e4b1-415a-a370-923dd162a378
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-a-0
        namespace: shop
        uid: 1dfc2480-8e01-46cc-a942-311204f904fa
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-0
        namespace: shop
        uid: 1131452e-5cfa-44db-b99b-c027a9b9bac7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-1
        namespace: shop
        uid: 38378f65-a88f-4046-bc5e-ebb58db669af
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-2
        namespace: shop
        uid: 071d30bb-59b7-4718-ad33-a73606729118
  k8sd:
    clusterID: 29976698-d067-452b-89cd-b0f5de1ebdbc
    locks:
    - data:
        lock-information: '{"machineName":"canceled-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: canceled-cp-1/8248465d-2a53-4c96-86b1-409d5dc949e2
        creationTimestamp: "2026-12-26T07:17:36Z"
        labels:
          cluster.x-k8s.io/cluster-name: canceled
        name: canceled-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: canceled
          uid: ced7cb95-bb59-433a-a0c0-78f0fbdedf6d
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/6da15e83-f2b9-4763-8b4d-2caf63722559
        creationTimestamp: "2026-12-26T07:17:34Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 573ffe20-2711-4d34-ad32-61ea08397e93
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/canceled-1b6e8","uid":"987bd1ff-53b2-4fc2-9b0d-92868ada96f3","cluster":"ced7cb95-bb59-433a-a0c0-78f0fbdedf6d","since":"2026-12-26T07:17:34Z"}'
          windlass.dev/start-before: "2026-12-26T08:17:34Z"
        name: canceled
        namespace: shop
        uid: ced7cb95-bb59-433a-a0c0-78f0fbdedf6d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: ended
        namespace: shop
        uid: 461acf2d-a698-4673-95ac-9a48f0d5a808
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-be7a0","uid":"ed0656ad-f8ad-4d51-865c-c62af9e99169","cluster":"573ffe20-2711-4d34-ad32-61ea08397e93","since":"2026-12-26T07:17:33Z"}'
          windlass.dev/start-before: "2026-12-26T08:17:33Z"
        name: first
        namespace: shop
        uid: 573ffe20-2711-4d34-ad32-61ea08397e93
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/987bd1ff-53b2-4fc2-9b0d-92868ada96f3
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: canceled-cp
        namespace: shop
        uid: 14d5104d-e22b-4c85-8576-51452b4551b2
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp
        namespace: shop
        uid: 55b4535e-63f9-44db-a12f-963c23214827
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/ed0656ad-f8ad-4d51-865c-c62af9e99169
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 28336161-b00a-40d0-a966-56395f74e091
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: canceled-a
        namespace: shop
        uid: 9b3b6a4a-aee1-4afa-9bc8-ede86da41d19
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-a
        namespace: shop
        uid: 66960322-0548-45ba-82d7-cc223361805c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 57721962-0726-4ccf-b5a7-e753bef1491f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-a-0
        namespace: shop
        uid: 48356e2c-5dff-4c6f-955d-b68408e38c28
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: canceled-cp-0
        namespace: shop
        uid: 4bb0908a-19ba-4cd0-9ffe-c225362a4a49
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-26T07:17:36.344705012Z"}'
          windlass.dev/holder: eu/987bd1ff-53b2-4fc2-9b0d-92868ada96f3
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: canceled-cp-1
        namespace: shop
        uid: 8248465d-2a53-4c96-86b1-409d5dc949e2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-cp-2
        namespace: shop
        uid: 7ee25d2a-5ef9-4e0f-8138-cf5a6fe693e2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-a-0
        namespace: shop
        uid: 10da5b18-daf8-4e20-8eef-b966ac391ce9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp-0
        namespace: shop
        uid: e7ce671c-b2f7-4ebb-a56f-6d2509455295
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp-1
        namespace: shop
        uid: 895a8c94-1fc5-418d-b38c-6d8a7c86718a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp-2
        namespace: shop
        uid: a60dad0f-a191-45cc-8797-3f83cc65b69c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: f8752d4c-9611-4999-b842-2f02a4386547
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 8e1ab49c-0cec-4856-bd13-f348b79f62a8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-26T07:17:34.907793494Z"}'
          windlass.dev/holder: eu/ed0656ad-f8ad-4d51-865c-c62af9e99169
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 6da15e83-f2b9-4763-8b4d-2caf63722559
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: 54ca9a64-18f1-49ba-9222-c1284b2ef97f
  provider:
    clusterID: ba625b99-c0c6-4f3d-a387-98ae8b3927b2
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: approved
        namespace: shop
        uid: 77dd8a26-0e60-4ad0-891f-f08600439223
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-be7a0","uid":"c5f68a3e-ff6c-49e3-b7c4-260f223893ea","cluster":"4c0b4b4b-c4ad-4217-97c0-fbfb583368e1","since":"2026-12-26T07:17:33Z"}'
          windlass.dev/start-before: "2026-12-26T08:17:33Z"
        name: first
        namespace: shop
        uid: 4c0b4b4b-c4ad-4217-97c0-fbfb583368e1
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: approved-cp
        namespace: shop
        uid: 5bd5fd0e-737a-4e0f-b003-bffe07934320
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/holder: eu/c5f68a3e-ff6c-49e3-b7c4-260f223893ea
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: d26f045c-bd04-49e5-a39a-56c7b9628b06
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: approved-a
        namespace: shop
        uid: 14f61c50-fc56-44f2-b1d7-5afa2d68ae2d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 4b0ad73e-7d25-4355-94d4-48c9643f4ddd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-a-0
        namespace: shop
        uid: 81b72688-4201-484f-957a-71590dfcccb4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-0
        namespace: shop
        uid: a8ab110a-ae6c-4ed9-af52-e2585cdb25ec
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-1
        namespace: shop
        uid: 4514ff3e-6ff5-4099-9b93-25b90cb55f18
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-2
        namespace: shop
        uid: 326f7255-bad1-47ce-8720-d278f5ca74f8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 1b44c3e0-c5a9-4295-8041-1263ce8ba2e0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          v1beta2.k8sd.io/in-place-upgrade-status: done
          windlass.dev/in-place-upgrade-status: done
        name: first-cp-0
        namespace: shop
        uid: 1d9d5ff4-e055-48d2-8567-735c3dd696bd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          v1beta2.k8sd.io/in-place-upgrade-change-id: "1"
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2026-12-26T07:17:35.252688228Z"}'
          windlass.dev/holder: eu/c5f68a3e-ff6c-49e3-b7c4-260f223893ea
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/provider-request: '{"target":"channel=1.33-classic/stable"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 98f41adb-b513-4b2b-9c8e-89afd5066afb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: dccfe4fd-994c-4bc7-9bde-d28051baffcf
refreshed:
- ended-cp-0.shop.k8sd
- ended-cp-1.shop.k8sd
- ended-cp-2.shop.k8sd
- ended-a-0.shop.k8sd
- first-cp-0.shop.agent
- first-cp-0.shop.k8sd
- first-cp-0.shop.beside
- first-cp-0.shop.provider
- first-cp-1.shop.beside
- canceled-cp-0.shop.k8sd
- first-cp-2.shop.beside
refreshing:
- first-cp-1.shop.provider
- first-cp-1.shop.k8sd
- canceled-cp-1.shop.k8sd
- first-a-0.shop.beside
- first-cp-1.shop.agent
time: "2026-12-26T07:17:46Z"
