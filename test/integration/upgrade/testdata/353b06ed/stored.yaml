git: |
  blob
  mark :1
  data 40
  version: v1.33.4 # windlass: ${version}

  reset refs/heads/windlass/provider/shop/proposed/v1.34.3-865337d22fc6
  commit refs/heads/windlass/provider/shop/proposed/v1.34.3-865337d22fc6
  mark :2
  author Alex <alex@example.com> 1798945002 +0000
  committer Alex <alex@example.com> 1798945002 +0000
  data 12
  Add clustersM 100644 :1 clusters/committed/values.yaml

  commit refs/heads/windlass/provider/shop/proposed/v1.34.3-865337d22fc6
  mark :3
  author Alex <alex@example.com> 1798945013 +0000
  committer Alex <alex@example.com> 1798945013 +0000
  data 16
  Declare proposedfrom :2
  M 100644 :1 clusters/proposed/values.yaml

  blob
  mark :4
  data 40
  version: v1.34.3 # windlass: ${version}

  commit refs/heads/main
  mark :5
  author Windlass <hub@windlass.invalid> 1798945080 +0000
  committer Windlass <hub@windlass.invalid> 1798945080 +0000
  data 400
  Upgrade provider/shop/committed to v1.34.3

  To undo a node image, use windlass rollback. Reverting a new version
  downgrades the control plane, so prefer a newer patch. With the guard of
  Windlass, that revert also needs the annotation
  fleet.windlass.dev/allow-version on each node group.

  Rollout: fleet/committed-cf30e
  From: v1.33.4
  To: v1.34.3
  Windlass-Upgrade: 8b8f0d82-fab5-493e-a7f5-90facb4b114a
  from :3
  M 100644 :4 clusters/committed/values.yaml

  commit refs/heads/windlass/provider/shop/proposed/v1.34.3-865337d22fc6
  mark :6
  author Windlass <hub@windlass.invalid> 1798945082 +0000
  committer Windlass <hub@windlass.invalid> 1798945082 +0000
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

  Rollout: fleet/proposed-af7ef
  From: v1.33.4
  To: v1.34.3
  Windlass-Upgrade: d6d61f06-b037-43bb-af6a-f559bae8b707
  from :3
  M 100644 :4 clusters/proposed/values.yaml
hub:
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-03T02:57:13Z"
    generation: 1
    name: agent
    namespace: fleet
    resourceVersion: "2363"
    uid: adb90c15-ebee-49b6-b7b4-d21996bb7277
  spec:
    access: Upgrade
    engine: Agent
    kubeconfigSecretRef:
      name: agent
    refresh: K8sd
  status:
    clusterAPIVersions:
    - v1beta2
    clusterID: 932ab044-42a4-444e-a1d1-bd021cdac23f
    clusters: 1
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-02-02T02:57:03Z"
    engine:
      agentPresent: true
    fingerprints:
    - 2e6fba776934b57b
    lastProbeTime: "2027-01-03T02:57:15Z"
    machines: 4
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-03T02:57:13Z"
    generation: 1
    name: beside
    namespace: fleet
    resourceVersion: "2366"
    uid: 2e986415-ef50-462b-b259-c8d30a7aef9d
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
    clusterID: 569ada11-fe19-4162-8c6b-165598218db0
    clusters: 2
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-02-02T02:57:03Z"
    engine:
      drain: true
      providerPresent: true
    fingerprints:
    - e23ba9e15910ee67
    lastProbeTime: "2027-01-03T02:57:15Z"
    machines: 8
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-03T02:57:13Z"
    generation: 1
    name: k8sd
    namespace: fleet
    resourceVersion: "2373"
    uid: f263694d-c3bf-49ee-bbd5-5496d8281265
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
    clusterID: 8a80283d-8932-45d1-8a80-52d2da1b91c7
    clusters: 8
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-02-02T02:57:03Z"
    engine:
      drain: true
    fingerprints:
    - 51312cc13e80a7c1
    lastProbeTime: "2027-01-03T02:57:15Z"
    machines: 32
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata:
    creationTimestamp: "2027-01-03T02:57:13Z"
    generation: 1
    name: provider
    namespace: fleet
    resourceVersion: "2385"
    uid: 7bf031b7-e2fd-4724-ae24-f26e2ef92375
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
    clusterID: 4847918f-2f94-4ebd-a3d3-2ce632888107
    clusters: 12
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Reachable
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      observedGeneration: 1
      reason: Authorized
      status: "True"
      type: Authorized
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      observedGeneration: 1
      reason: Installed
      status: "True"
      type: ClusterAPIInstalled
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      observedGeneration: 1
      reason: Confined
      status: "True"
      type: WriteConfined
    credentialExpiry: "2027-02-02T02:57:02Z"
    engine:
      providerPresent: true
    fingerprints:
    - a29c0910433097d9
    lastProbeTime: "2027-01-03T02:57:16Z"
    machines: 48
    observedGeneration: 1
    serverVersion: v1.36.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:57:15Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: agent
    name: agent-first-c862c3cc86
    namespace: fleet
    resourceVersion: "2665"
    uid: e9907ce0-900d-47f1-9002-6302bd46e3d7
  spec:
    cluster:
      name: first
      namespace: shop
      uid: a72871c1-a250-4640-a712-94915cca854f
    managementCluster: agent
  status:
    claimedBy: rollout fleet/waves-7dd08 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:15Z"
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
    joinedUpTo: "2027-01-03T02:56:31Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-03T02:57:31Z"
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
    creationTimestamp: "2027-01-03T02:57:15Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: beside
    name: beside-first-d5c6b2024d
    namespace: fleet
    resourceVersion: "2669"
    uid: 2f2afe0e-a904-4f45-b03a-f6258f811d46
  spec:
    cluster:
      name: first
      namespace: shop
      uid: e9837478-d0e1-43d7-aab9-615eb57cb260
    managementCluster: beside
  status:
    claimedBy: rollout fleet/waves-7dd08 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:15Z"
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
    joinedUpTo: "2027-01-03T02:56:32Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-03T02:57:31Z"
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
    creationTimestamp: "2027-01-03T02:57:15Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: beside
    name: beside-rejected-b4396dd83e
    namespace: fleet
    resourceVersion: "2372"
    uid: 5e356272-6cf5-42a4-a660-eef48097f29c
  spec:
    cluster:
      name: rejected
      namespace: shop
      uid: 002b4070-e516-4eac-9c99-4a927dd9dab4
    managementCluster: beside
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:15Z"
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
    joinedUpTo: "2027-01-03T02:56:34Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-03T02:57:15Z"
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
    creationTimestamp: "2027-01-03T02:57:15Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-canceled-0165e3c63b
    namespace: fleet
    resourceVersion: "2758"
    uid: a4d0d389-58e0-48d1-930b-ce9b36b61aa7
  spec:
    cluster:
      name: canceled
      namespace: shop
      uid: 4b80cc9d-8fa0-4e1e-a1e9-5a6616d8d1dc
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/canceled-023b9 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:15Z"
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
    joinedUpTo: "2027-01-03T02:56:34Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-03T02:57:36Z"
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
    creationTimestamp: "2027-01-03T02:57:15Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-ended-460affd41b
    namespace: fleet
    resourceVersion: "3384"
    uid: bb0deefa-151c-4304-82ce-9b7e9c6cfec5
  spec:
    cluster:
      name: ended
      namespace: shop
      uid: edf8dfc2-e409-4f80-a4b9-87eac275ac19
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:15Z"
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
    - measuredAt: "2027-01-03T02:58:03Z"
      p90: 7s
      recent:
      - 4
      - 6
      - 7
      role: ControlPlane
      samples: 3
    - measuredAt: "2027-01-03T02:58:08Z"
      p90: 2s
      recent:
      - 2
      role: Workers
      samples: 1
    fingerprints:
    - 16f1ec486f46bb54
    - ed2fdc5735b679d2
    - 5ebf6a63ca54c25a
    - 37187b2939b09db1
    joinedUpTo: "2027-01-03T02:56:37Z"
    kubelets: v1.33.9
    machines: 4
    observedTime: "2027-01-03T02:58:18Z"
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
    creationTimestamp: "2027-01-03T02:57:15Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-first-d9e8f17989
    namespace: fleet
    resourceVersion: "2678"
    uid: dfddfedc-d0e6-4c3f-a265-f218d8d21f11
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 13a1441b-b982-47a7-90e6-5e14795c4228
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waves-7dd08 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:16Z"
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
    joinedUpTo: "2027-01-03T02:56:32Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-03T02:57:32Z"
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
    creationTimestamp: "2027-01-03T02:57:16Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-kept-canary-6c64034541
    namespace: fleet
    resourceVersion: "3508"
    uid: bbd437c7-bcb8-4af1-b4e1-239c645228d0
  spec:
    cluster:
      name: kept-canary
      namespace: shop
      uid: 520bdd05-7912-4bd6-9625-cefc1be96725
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/minor-1-33-kept-21dfa of hub eu
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:16Z"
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
    joinedUpTo: "2027-01-03T02:56:55Z"
    kubelets: v1.32.3
    machines: 4
    observedTime: "2027-01-03T02:58:30Z"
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
    creationTimestamp: "2027-01-03T02:57:16Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-kept-rest-dc1b493d5d
    namespace: fleet
    resourceVersion: "2388"
    uid: 0ce5fe46-194b-47a1-9f36-444f65824bf0
  spec:
    cluster:
      name: kept-rest
      namespace: shop
      uid: fdff08ac-5a28-4516-af4d-a895366f99a2
    managementCluster: k8sd
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:16Z"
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
    joinedUpTo: "2027-01-03T02:56:56Z"
    kubelets: v1.32.3
    machines: 4
    observedTime: "2027-01-03T02:57:16Z"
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
    creationTimestamp: "2027-01-03T02:57:16Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-stopped-c79da54fdc
    namespace: fleet
    resourceVersion: "3526"
    uid: 9b1531c6-1e64-43f2-9453-12b894e51525
  spec:
    cluster:
      name: stopped
      namespace: shop
      uid: 61d07b38-473e-4660-8b09-fbfaffbb045c
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/minor-1-33-stopped-47547 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:16Z"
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
    joinedUpTo: "2027-01-03T02:56:57Z"
    kubelets: v1.32.3
    machines: 4
    observedTime: "2027-01-03T02:58:31Z"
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
    creationTimestamp: "2027-01-03T02:57:15Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-continued-fd36c3d951
    namespace: fleet
    resourceVersion: "2992"
    uid: 0cc6c893-9fc1-41a1-afff-0243b1c6cc8a
  spec:
    cluster:
      name: waits-continued
      namespace: shop
      uid: 3fc345e4-37ac-413a-81e0-8e0b7b69239b
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waits-continued-621f6 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:15Z"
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
    joinedUpTo: "2027-01-03T02:56:45Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-03T02:57:49Z"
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
    creationTimestamp: "2027-01-03T02:57:15Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: k8sd
    name: k8sd-waits-moved-f998b8d62a
    namespace: fleet
    resourceVersion: "2928"
    uid: f80ecd02-b6f8-4b50-be91-ab90ad7ff612
  spec:
    cluster:
      name: waits-moved
      namespace: shop
      uid: 9fc260c2-3c75-42ac-8479-1b87104ccb05
    managementCluster: k8sd
  status:
    claimedBy: rollout fleet/waits-moved-89899 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:15Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:15Z"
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
    joinedUpTo: "2027-01-03T02:56:44Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-03T02:57:46Z"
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
    creationTimestamp: "2027-01-03T02:57:16Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
    name: provider-approved-de076cc3d5
    namespace: fleet
    resourceVersion: "2393"
    uid: 35511c23-c380-4773-9106-758916d23284
  spec:
    cluster:
      name: approved
      namespace: shop
      uid: 4806171f-259a-4253-9294-f1a06e4ae3eb
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:16Z"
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
    joinedUpTo: "2027-01-03T02:56:34Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-03T02:57:16Z"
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
    creationTimestamp: "2027-01-03T02:57:16Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: committed
    name: provider-committed-0081dae6d5
    namespace: fleet
    resourceVersion: "3050"
    uid: 9e48ed60-0d49-4ab1-b18e-7beb17fd6f29
  spec:
    cluster:
      name: committed
      namespace: shop
      uid: 12b161eb-f52c-44eb-acd8-231a7e6e642c
    managementCluster: provider
  status:
    claimedBy: rollout fleet/committed-cf30e of hub eu
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:16Z"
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
    joinedUpTo: "2027-01-03T02:56:42Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-03T02:57:53Z"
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
    creationTimestamp: "2027-01-03T02:57:16Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
    name: provider-first-eb402f900c
    namespace: fleet
    resourceVersion: "2684"
    uid: 6b03c4f9-d327-4eaf-9528-384521b45ed0
  spec:
    cluster:
      name: first
      namespace: shop
      uid: 01ea0bb1-54f9-4091-8fee-9d63efd1ef3a
    managementCluster: provider
  status:
    claimedBy: rollout fleet/waves-7dd08 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:16Z"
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
    joinedUpTo: "2027-01-03T02:56:31Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-03T02:57:32Z"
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
    creationTimestamp: "2027-01-03T02:57:16Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: kubeadm
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: unknown
      fleet.windlass.dev/management-cluster: provider
      name: idle
    name: provider-idle-d35047e652
    namespace: fleet
    resourceVersion: "2398"
    uid: 86270e34-800e-4fde-9bb9-96a60b3db9e9
  spec:
    cluster:
      name: idle
      namespace: shop
      uid: 5069a705-c702-4c12-a3c0-f027561049c9
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:16Z"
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
    observedTime: "2027-01-03T02:57:16Z"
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
    creationTimestamp: "2027-01-03T02:57:16Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: imaged
    name: provider-imaged-2bc1cf6a8b
    namespace: fleet
    resourceVersion: "3162"
    uid: 4f11ae38-9e33-4d34-aa31-33b8347d11f4
  spec:
    cluster:
      name: imaged
      namespace: shop
      uid: eb93db6d-5530-4d97-9243-c0c84bec1aeb
    managementCluster: provider
  status:
    claimedBy: rollout fleet/imaged-4fa8c of hub eu
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:16Z"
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
    observedTime: "2027-01-03T02:58:02Z"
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
    creationTimestamp: "2027-01-03T02:57:16Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: proposed
    name: provider-proposed-b0c06bc1f8
    namespace: fleet
    resourceVersion: "3067"
    uid: dd32950e-948b-4830-8f07-4b28cce3e609
  spec:
    cluster:
      name: proposed
      namespace: shop
      uid: a477388b-cc6c-41c9-8df0-71fe7356b943
    managementCluster: provider
  status:
    claimedBy: rollout fleet/proposed-af7ef of hub eu
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:16Z"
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
    joinedUpTo: "2027-01-03T02:56:53Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-03T02:57:56Z"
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
    creationTimestamp: "2027-01-03T02:57:16Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: queued
    name: provider-queued-84b4fbc752
    namespace: fleet
    resourceVersion: "2415"
    uid: 880aa900-5393-4073-b37b-7d0527743a1c
  spec:
    cluster:
      name: queued
      namespace: shop
      uid: dc185c43-66bb-4054-a99c-14ffd06aee34
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:16Z"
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
    joinedUpTo: "2027-01-03T02:56:41Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-03T02:57:16Z"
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
    creationTimestamp: "2027-01-03T02:57:16Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: replaced
    name: provider-replaced-77ce4fc489
    namespace: fleet
    resourceVersion: "2989"
    uid: 267388a2-e6c9-4258-8424-2387acfe01c8
  spec:
    cluster:
      name: replaced
      namespace: shop
      uid: 0615f5b2-efad-4ba7-8526-70403cc3346c
    managementCluster: provider
  status:
    claimedBy: rollout fleet/replaced-a5aa1 of hub eu
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:49Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:16Z"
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
    joinedUpTo: "2027-01-03T02:57:47Z"
    kubelets: v1.33.4 (3), v1.34.3 (1)
    machines: 4
    observedTime: "2027-01-03T02:57:49Z"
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
    creationTimestamp: "2027-01-03T02:57:16Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-halted
    name: provider-waits-halted-63e422198e
    namespace: fleet
    resourceVersion: "3282"
    uid: 4de2e996-93f0-4e85-9529-35990edd76dd
  spec:
    cluster:
      name: waits-halted
      namespace: shop
      uid: e227764b-db69-45ca-93ff-961866ceacf0
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:17Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:17Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:17Z"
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
    joinedUpTo: "2027-01-03T02:56:50Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-03T02:58:08Z"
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
    creationTimestamp: "2027-01-03T02:57:16Z"
    generation: 1
    labels:
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-incident
    name: provider-waits-incident-81b2843eb0
    namespace: fleet
    resourceVersion: "3440"
    uid: 23c9da14-742d-4411-aea5-9b6b84194dca
  spec:
    cluster:
      name: waits-incident
      namespace: shop
      uid: 04865fa9-1dc4-4fa0-b008-34521844967b
    managementCluster: provider
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:16Z"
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
    - brokeAt: "2027-01-03T02:58:24Z"
      name: v1.34.3
    fingerprints:
    - 16f1ec486f46bb54
    - 97ba73ade2fb7100
    - ab50708a10ad04a1
    - 07593628a44faefb
    joinedUpTo: "2027-01-03T02:58:10Z"
    kubelets: v1.33.4
    machines: 4
    observedTime: "2027-01-03T02:58:25Z"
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
    creationTimestamp: "2027-01-03T02:57:16Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-slow-staging
    name: provider-waits-slow-staging-e4e1e8f3cb
    namespace: fleet
    resourceVersion: "2406"
    uid: 3df8d271-9f33-43a8-b367-2c09f836730f
  spec:
    cluster:
      name: waits-slow-staging
      namespace: shop
      uid: f5166c3d-b3b2-4977-8360-a7be11a5d1e4
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:16Z"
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
    observedTime: "2027-01-03T02:57:16Z"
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
    creationTimestamp: "2027-01-03T02:57:16Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster-class: standard
      fleet.windlass.dev/distribution: canonical
      fleet.windlass.dev/infrastructure: docker
      fleet.windlass.dev/kubelet-source: download
      fleet.windlass.dev/management-cluster: provider
      name: waits-staging
    name: provider-waits-staging-d778143ff6
    namespace: fleet
    resourceVersion: "2407"
    uid: 047248de-be4d-4842-921c-23db67853e9f
  spec:
    cluster:
      name: waits-staging
      namespace: shop
      uid: 30ac2448-e75a-4d46-98f6-3008813ad930
    managementCluster: provider
  status:
    clusterClass: standard
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: Healthy
      status: "True"
      type: Healthy
    - lastTransitionTime: "2027-01-03T02:57:16Z"
      message: ""
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-03T02:57:16Z"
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
    observedTime: "2027-01-03T02:57:16Z"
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
    creationTimestamp: "2027-01-03T02:57:13Z"
    generation: 1
    name: always
    namespace: fleet
    resourceVersion: "2356"
    uid: 00055c66-6438-47ac-b14e-08a59771dc6d
  spec:
    windows:
    - duration: 25h
      schedule: 0 0 * * *
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:13Z"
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
    creationTimestamp: "2027-01-03T02:57:23Z"
    generation: 1
    name: canceled
    namespace: fleet
    resourceVersion: "2623"
    uid: ae0eb1fd-8d65-49f1-b571-4e8a4f6bfa5b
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
    - lastTransitionTime: "2027-01-03T02:57:29Z"
      message: 'Rollout canceled-023b9 is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: canceled-023b9
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-03T02:57:23Z"
    generation: 1
    name: committed
    namespace: fleet
    resourceVersion: "2691"
    uid: ef1e4e52-ad66-4c3c-9b39-ff24079231a4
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
    - lastTransitionTime: "2027-01-03T02:57:32Z"
      message: 'Rollout committed-cf30e is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: committed-cf30e
    selected: 1
    target: clusterAPI=v1.34.3
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-03T02:57:23Z"
    generation: 1
    name: ended
    namespace: fleet
    resourceVersion: "3393"
    uid: 5e39e3cc-bda2-48ca-9646-ffbe81d763da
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
    - lastTransitionTime: "2027-01-03T02:57:24Z"
      message: 'Rollout ended-95b2a is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 0
    rollout: ended-95b2a
    selected: 1
    target: channel=1.33-classic/stable
    verified:
    - at: "2027-01-03T02:58:18Z"
      version: v1.33.9
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-03T02:57:24Z"
    generation: 1
    name: imaged
    namespace: fleet
    resourceVersion: "3065"
    uid: fbb6520d-f729-4f0d-ab50-a82589c4adf0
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
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: 035iKjpe
        has: v1.33.4
        since: "2027-01-03T02:57:24Z"
        wants: v1.33.4 with image=image-july
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: imaged-4fa8c
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: imaged-4fa8c
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-03T02:57:27Z"
    generation: 1
    name: kept
    namespace: fleet
    resourceVersion: "3467"
    uid: 24f31c79-cb42-4dac-b89c-4ab8ba88e57e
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
    - lastTransitionTime: "2027-01-03T02:57:28Z"
      message: 2 clusters in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag: {}
    observedGeneration: 1
    observedSince: "2027-01-03T02:57:28Z"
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
    creationTimestamp: "2027-01-03T02:58:29Z"
    generation: 1
    name: minor-1-33-kept
    namespace: fleet
    resourceVersion: "3498"
    uid: f4d9c09c-1cc2-4753-a4c1-5c47decddece
  spec:
    announce: true
    anyTime: true
    canaries:
      names:
      - k8sd/shop/kept-canary
      soakDuration: 24h
    change:
      requestedBy: windlass-test
    clusters:
      names:
      - k8sd/shop/kept-canary
      - k8sd/shop/kept-rest
    recovery: Automatic
    target:
      channel: 1.33-classic/stable
      minorUpgrade: Allow
      version: v1.33.9
    waves:
    - approval:
        count: 1
      name: kept-rest
      names:
      - k8sd/shop/kept-rest
    - name: new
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
    - lastTransitionTime: "2027-01-03T02:58:30Z"
      message: 'Rollout minor-1-33-kept-21dfa is planned: 2 clusters in 3 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-03T02:58:29Z"
    outdated: 2
    rollout: minor-1-33-kept-21dfa
    selected: 2
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: canaries
    - clusters: 1
      maxConcurrency: 1
      name: kept-rest
    - maxConcurrency: 1
      name: new
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-03T02:58:29Z"
    generation: 1
    name: minor-1-33-stopped
    namespace: fleet
    resourceVersion: "3500"
    uid: 882df37d-44cb-482d-9e73-7c7ce93b5e0b
  spec:
    anyTime: true
    canaries:
      names:
      - k8sd/shop/stopped
      soakDuration: 24h
    change:
      requestedBy: windlass-test
    clusters:
      names:
      - k8sd/shop/stopped
    recovery: Automatic
    target:
      channel: 1.33-classic/stable
      minorUpgrade: Allow
      version: v1.33.9
    waves:
    - name: new
      rest: true
  status:
    behind:
      count: 0
    canaries: 1
    clusterNames:
      matched:
      - k8sd/shop/stopped
    conditions:
    - lastTransitionTime: "2027-01-03T02:58:30Z"
      message: 'Rollout minor-1-33-stopped-47547 is planned: 1 cluster in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-03T02:58:29Z"
    outdated: 1
    rollout: minor-1-33-stopped-47547
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: canaries
    - maxConcurrency: 1
      name: new
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-03T02:57:27Z"
    generation: 1
    name: proposed
    namespace: fleet
    resourceVersion: "2854"
    uid: 2b8bcb43-6131-4645-9129-c9d7db3e5241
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
    - lastTransitionTime: "2027-01-03T02:57:42Z"
      message: 'Rollout proposed-af7ef is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: proposed-af7ef
    selected: 1
    target: clusterAPI=v1.34.3
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-03T02:57:23Z"
    generation: 1
    name: rejected
    namespace: fleet
    resourceVersion: "2614"
    uid: 99051bd4-5453-44e1-bd30-b7fe8cb515ed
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
    - lastTransitionTime: "2027-01-03T02:57:29Z"
      message: 'Rollout rejected-fbd5f is planned: 1 cluster in 1 wave'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: rejected-fbd5f
    selected: 1
    target: channel=1.33-classic/stable
    waves:
    - clusters: 1
      maxConcurrency: 1
      name: rest
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-03T02:57:23Z"
    generation: 1
    name: replaced
    namespace: fleet
    resourceVersion: "3650"
    uid: ed35f669-f64c-4dfd-9bde-8fc3d3c3b0d6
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
    - lastTransitionTime: "2027-01-03T02:57:30Z"
      message: 'Rollout replaced-a5aa1 is planned: 2 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 2
    rollout: replaced-a5aa1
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
    creationTimestamp: "2027-01-03T02:57:27Z"
    generation: 1
    name: stopped
    namespace: fleet
    resourceVersion: "2597"
    uid: 232a036b-39be-4bad-8843-968c311cc3a7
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
    - lastTransitionTime: "2027-01-03T02:57:28Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag: {}
    observedGeneration: 1
    observedSince: "2027-01-03T02:57:28Z"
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
    creationTimestamp: "2027-01-03T02:57:25Z"
    generation: 1
    name: waits-blocked
    namespace: fleet
    resourceVersion: "3253"
    uid: eea18aea-3a04-4d55-ae97-bca75fb45367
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
    - lastTransitionTime: "2027-01-03T02:57:26Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    excluded:
    - blocked: true
      catalogUID: 53687739-c2a7-42a8-ac74-8b62634c6e05
      version: v1.33.7
    lag: {}
    number: 1
    observedGeneration: 1
    outdated: 0
    rollout: waits-blocked-831fe
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Halted
      rollout: waits-blocked-831fe
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-blocked
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-03T02:57:25Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "3222"
    uid: 912aee7d-af95-43a9-b69a-762483355528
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
    - lastTransitionTime: "2027-01-03T02:57:26Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: pPO0o2SR
        has: v1.33.4
        since: "2027-01-03T02:57:25Z"
        wants: v1.33.7 with image=image-july
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-cancelled-20920
    selected: 1
    steps:
    - behind:
        clusters:
        - provider/shop/idle
        count: 1
      message: rollout waits-cancelled-20920 was cancelled; windlass restart waits-cancelled-20920
        -n fleet upgrades to v1.33.7 again
      minor: v1.33
      phase: Cancelled
      reason: StepCancelled
      rollout: waits-cancelled-20920
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-cancelled
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    annotations:
      fleet.windlass.dev/accept-unverified: v1.33.9
    creationTimestamp: "2027-01-03T02:57:26Z"
    generation: 1
    name: waits-continued
    namespace: fleet
    resourceVersion: "3293"
    uid: fa3ffb49-a8e8-438a-98f9-64312c52362f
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
    - lastTransitionTime: "2027-01-03T02:57:27Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: l3dCalhD
        has: v1.33.4
        missed: 1
        since: "2027-01-03T02:57:26Z"
        wants: v1.33.10
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-continued-621f6
    selected: 1
    steps:
    - behind:
        count: 0
      message: v1.33.10 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.10
      notBefore: "2027-01-06T02:58:08Z"
      phase: Progressing
      reason: VersionTooNew
      rollout: waits-continued-621f6
      version: v1.33.9
    target: follow=waits-continued
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-03T02:57:27Z"
    generation: 1
    name: waits-expedited
    namespace: fleet
    resourceVersion: "3457"
    uid: 8006c2dc-95c0-496b-8ebc-5165b1a206c4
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
    - lastTransitionTime: "2027-01-03T02:57:28Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    expedited:
    - action: expedite-waits-expedited-c6t78
      by: windlass-test
      reason: CVE-2027-1234
      release: v1.33.7@image=926fe623f58a626d5932f9bb756067
      soakSeconds: 1800
      until: "2027-01-05T02:58:25Z"
    lag:
      groups:
      - clusters: pPO0o2SR
        has: v1.33.4
        since: "2027-01-03T02:57:27Z"
        wants: v1.33.7 with image=image-july
    number: 1
    observedGeneration: 1
    observedSince: "2027-01-03T02:58:26Z"
    outdated: 1
    rollout: waits-expedited-c0667
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: waits-expedited-c0667
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.7
    target: follow=waits-expedited
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-03T02:57:24Z"
    generation: 1
    name: waits-frozen
    namespace: fleet
    resourceVersion: "3108"
    uid: 483ae5dd-27c2-4725-91e2-6ed17c18a1b7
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
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: pPO0o2SR
        has: v1.33.4
        since: "2027-01-03T02:57:24Z"
        wants: v1.33.4 with image=image-july
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-frozen-98774
    selected: 1
    steps:
    - behind:
        count: 0
      minor: v1.33
      phase: Progressing
      rollout: waits-frozen-98774
      values: image=926fe623f58a626d5932f9bb756067
      version: v1.33.4
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-03T02:57:25Z"
    generation: 1
    name: waits-halted
    namespace: fleet
    resourceVersion: "3273"
    uid: 5028d933-1f9d-43cd-946f-a52c4eb5e910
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
    - lastTransitionTime: "2027-01-03T02:57:39Z"
      message: 'Rollout waits-halted-ca43a is planned: 1 cluster in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-halted-ca43a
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
    creationTimestamp: "2027-01-03T02:57:26Z"
    generation: 2
    name: waits-incident
    namespace: fleet
    resourceVersion: "3629"
    uid: 08181cb1-db77-42e8-9db5-4a21904d9abf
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
    - lastTransitionTime: "2027-01-03T02:57:27Z"
      message: 1 cluster in 2 steps
      observedGeneration: 2
      reason: Planned
      status: "True"
      type: Ready
    incidents:
    - artifact: v1.34.3
      brokeAt: "2027-01-03T02:58:24Z"
      cause: Attempt
      cluster: provider/shop/waits-incident
      dueAt: "2027-01-03T02:58:39Z"
      message: 'its upgrade has failed: ProgressDeadlineExceeded at machine waits-incident-cp-0-new'
      number: 1
      observedAt: "2027-01-03T02:58:39Z"
      since: "2027-01-03T02:58:24Z"
      state: Suspended
      suspensions: 1
      upgrade: waits-incident-dfcc8-81b2843eb0
      witness: true
    lag: {}
    number: 1
    observedGeneration: 2
    observedSince: "2027-01-03T02:57:27Z"
    outdated: 1
    rollout: waits-incident-dfcc8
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
      rollout: waits-incident-dfcc8
      version: v1.34.3
    suspensions:
    - artifact: v1.34.3
      cluster: provider/shop/waits-incident
      message: 'its upgrade has failed: ProgressDeadlineExceeded at machine waits-incident-cp-0-new'
      since: "2027-01-03T02:58:24Z"
      state: Suspended
    target: follow=waits-incident
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    annotations:
      fleet.windlass.dev/accept-unverified: v1.33.9
    creationTimestamp: "2027-01-03T02:57:26Z"
    generation: 1
    name: waits-moved
    namespace: fleet
    resourceVersion: "3286"
    uid: 6262da24-455a-4a65-8bc5-5ca800d82e17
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
    - lastTransitionTime: "2027-01-03T02:57:27Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: QOflLIjV
        has: v1.33.4
        missed: 1
        since: "2027-01-03T02:57:26Z"
        wants: v1.33.10
    number: 1
    observedGeneration: 1
    outdated: 1
    rollout: waits-moved-89899
    selected: 1
    steps:
    - behind:
        count: 0
      message: v1.33.10 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.10
      notBefore: "2027-01-06T02:58:07Z"
      phase: Paused
      reason: VersionTooNew
      rollout: waits-moved-89899
      version: v1.33.9
    target: follow=waits-moved
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-03T02:57:24Z"
    generation: 1
    name: waits-paused
    namespace: fleet
    resourceVersion: "2501"
    uid: f9ec1d9d-f247-4443-8a60-faf15123b356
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
    - lastTransitionTime: "2027-01-03T02:57:24Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: pPO0o2SR
        has: v1.33.4
        since: "2027-01-03T02:57:24Z"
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
    creationTimestamp: "2027-01-03T02:57:27Z"
    generation: 1
    name: waits-slow-staging
    namespace: fleet
    resourceVersion: "3463"
    uid: de09b284-357e-43a1-b21d-35446f6aeff3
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
    - lastTransitionTime: "2027-01-03T02:57:27Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: 5cco7Udh
        has: v1.33.4
        since: "2027-01-03T02:57:27Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-03T02:58:27Z"
    outdated: 1
    selected: 1
    steps:
    - message: v1.33.4 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-06T02:57:23Z"
      reason: VersionTooNew
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-03T02:57:27Z"
    generation: 1
    name: waits-timeout
    namespace: fleet
    resourceVersion: "2578"
    uid: 039c5c82-8d0c-460f-bbd4-b4da381639b5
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
    - lastTransitionTime: "2027-01-03T02:57:27Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: pPO0o2SR
        has: v1.33.4
        since: "2027-01-03T02:57:27Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-03T02:57:27Z"
    outdated: 1
    selected: 1
    steps:
    - afterClock:
        since: "2027-01-03T02:57:27Z"
        startedAt: "2027-01-03T02:57:27Z"
      message: policy waits-slow-staging has not verified v1.33.4 with its current
        values; without a result, this policy tries it at 2027-01-10T02:57:27Z (afterTimeout)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-10T02:57:27Z"
      reason: VersionNotVerified
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-03T02:57:24Z"
    generation: 1
    name: waits-unverified
    namespace: fleet
    resourceVersion: "2495"
    uid: 51b55ef5-257a-4246-8c64-5203480ff811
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
    - lastTransitionTime: "2027-01-03T02:57:24Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: pPO0o2SR
        has: v1.33.4
        since: "2027-01-03T02:57:24Z"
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
    creationTimestamp: "2027-01-03T02:57:24Z"
    generation: 1
    name: waits-without-value
    namespace: fleet
    resourceVersion: "2497"
    uid: 7aff6ffd-1aa7-4c4f-9413-e9787d7540a2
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
    - lastTransitionTime: "2027-01-03T02:57:24Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: pPO0o2SR
        has: v1.33.4
        since: "2027-01-03T02:57:24Z"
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
    creationTimestamp: "2027-01-03T02:57:24Z"
    generation: 1
    name: waits-young
    namespace: fleet
    resourceVersion: "2493"
    uid: 46ad8c1f-e844-42a0-999e-0a4640d8a639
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
    - lastTransitionTime: "2027-01-03T02:57:24Z"
      message: 1 cluster in 1 step
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    lag:
      groups:
      - clusters: pPO0o2SR
        has: v1.33.4
        since: "2027-01-03T02:57:24Z"
        wants: v1.33.4 with image=image-july
    observedGeneration: 1
    observedSince: "2027-01-03T02:57:24Z"
    outdated: 1
    selected: 1
    steps:
    - message: v1.33.4 was first seen less than 3d ago (minAge)
      minor: v1.33
      next: v1.33.4
      notBefore: "2027-01-06T02:57:23Z"
      reason: VersionTooNew
    target: follow=images
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutPolicy
  metadata:
    creationTimestamp: "2027-01-03T02:57:23Z"
    generation: 1
    name: waves
    namespace: fleet
    resourceVersion: "2596"
    uid: c893f81c-62d3-43d6-b3a3-24c9c5bf02e8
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
    - lastTransitionTime: "2027-01-03T02:57:28Z"
      message: 'Rollout waves-7dd08 is planned: 5 clusters in 2 waves'
      observedGeneration: 1
      reason: Planned
      status: "True"
      type: Ready
    number: 1
    observedGeneration: 1
    outdated: 5
    rollout: waves-7dd08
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
    creationTimestamp: "2027-01-03T02:57:24Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: canceled
    name: canceled-023b9
    namespace: fleet
    resourceVersion: "3228"
    uid: c4931e50-6186-4378-b635-1188fddfa490
  spec:
    number: 1
    policy:
      name: canceled
      uid: ae0eb1fd-8d65-49f1-b571-4e8a4f6bfa5b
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
    - lastTransitionTime: "2027-01-03T02:57:26Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:26Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:26Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 25f455afe2f9878950f50a8b3463ba39b30fbf85d408ab4af3d210efafaebbf4
    eta: "2027-01-03T04:57:36Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-03T02:57:29Z"
      hash: 7f01671ebeb3c5ba4fc782d1e71b99393278e7a8ab9068ea24574ccb2a37898a
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-03T02:57:35Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-03T02:57:42Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:57:24Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: committed
    name: committed-cf30e
    namespace: fleet
    resourceVersion: "3124"
    uid: 6fd67eb2-af98-4cc7-9084-1d46597df5fb
  spec:
    number: 1
    policy:
      name: committed
      uid: ef1e4e52-ad66-4c3c-9b39-ff24079231a4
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
    - lastTransitionTime: "2027-01-03T02:57:28Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:28Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:28Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: ca3871f8ea7b33134ead8d46476918dddef9ce49f6a411bb76ec3fd259de5be6
    eta: "2027-01-03T05:12:38Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-03T02:57:32Z"
      hash: f175a15bf2ef9338c1ff133563a7cf0fbd188be2ec0b9988e420306727c294bb
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-03T02:57:49Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-03T02:58:00Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:57:23Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: ended
    name: ended-95b2a
    namespace: fleet
    resourceVersion: "3395"
    uid: 999013cb-9c9c-4370-98ec-5d5414ec7851
  spec:
    number: 1
    policy:
      name: ended
      uid: 5e39e3cc-bda2-48ca-9646-ffbe81d763da
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    artifacts:
    - cluster: k8sd/shop/ended
      evidence: Passed
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-03T02:58:18Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:58:18Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:23Z"
      message: 1 of 1 clusters succeeded
      observedGeneration: 1
      reason: Succeeded
      status: "False"
      type: Stalled
    digest: a44c43054e4d50c68c5da0d66e9768bf2c9f910c199d19412b5b3cf57f73504a
    done: 1
    endedAt: "2027-01-03T02:58:18Z"
    observedGeneration: 1
    phase: Succeeded
    plan:
      committedAt: "2027-01-03T02:57:24Z"
      hash: 8374aa29e8143c976feaf5c0a6bc4593d280187b8dca72d568b03df5af21ed12
      patch: 1
      total: 1
    progress: 1/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-03T02:57:26Z"
    total: 1
    waves:
    - closedAt: "2027-01-03T02:58:18Z"
      completedAt: "2027-01-03T02:58:18Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-03T02:57:30Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:57:24Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: imaged
    name: imaged-4fa8c
    namespace: fleet
    resourceVersion: "3171"
    uid: 9128edb7-a464-4742-9937-e349a3e4cec1
  spec:
    number: 1
    policy:
      name: imaged
      uid: fbb6520d-f729-4f0d-ab50-a82589c4adf0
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
    - lastTransitionTime: "2027-01-03T02:57:28Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:28Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:28Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: fd13257d1da52c21f85c1ca724c90eac7ae19f31ab05730e0e805ac0511be2d3
    eta: "2027-01-03T04:57:38Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-03T02:57:34Z"
      hash: 9325e8b9219c567cb197ea32a8dcb7c5955444162a5a797cbcb1d279a3536a56
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-03T02:57:53Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-03T02:58:01Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:58:29Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: minor-1-33-kept
    name: minor-1-33-kept-21dfa
    namespace: fleet
    resourceVersion: "3612"
    uid: ca3cf1c0-d862-4b98-8196-806b688f782f
  spec:
    number: 1
    policy:
      name: minor-1-33-kept
      uid: f4d9c09c-1cc2-4753-a4c1-5c47decddece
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
    - lastTransitionTime: "2027-01-03T02:58:29Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:58:29Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:58:29Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 20a4590b4ee0dc9c2160cb87d3bb86fec8036943bd2437b717da8ff2d108f18d
    eta: "2027-01-04T06:58:49Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-03T02:58:30Z"
      hash: d75288d547bc2026396682b89bd3c9849c598ee6d5e124d40cc817703baf77b9
      minor: 2
      total: 2
    progress: 0/2
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":86400000000000},{"name":"kept-rest","maxConcurrency":1,"approvals":1},{"name":"new","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2027-01-03T02:58:30Z"
    total: 2
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      startedAt: "2027-01-03T02:58:31Z"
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
        since: "2027-01-03T02:58:30Z"
    - completedAt: "2027-01-03T02:58:30Z"
      maxConcurrency: 1
      name: new
      phase: Empty
      startedAt: "2027-01-03T02:58:30Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:58:29Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: minor-1-33-stopped
    name: minor-1-33-stopped-47547
    namespace: fleet
    resourceVersion: "3632"
    uid: 62d724b5-f130-4c0b-9419-3ac1db90d44c
  spec:
    number: 1
    policy:
      name: minor-1-33-stopped
      uid: 882df37d-44cb-482d-9e73-7c7ce93b5e0b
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
    - lastTransitionTime: "2027-01-03T02:58:30Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:58:30Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:58:30Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: be2bf07fa381c0c2ba03307d6ab85050f131066030b0683fd91929153e43d598
    eta: "2027-01-03T04:58:40Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-03T02:58:30Z"
      hash: 89d55586ad33a5944be43ebe42c4302246bb66e24f2c93578d4872c8efd08001
      minor: 1
      total: 1
    progress: 0/1
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":86400000000000},{"name":"new","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2027-01-03T02:58:31Z"
    total: 1
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      startedAt: "2027-01-03T02:58:32Z"
    - completedAt: "2027-01-03T02:58:31Z"
      maxConcurrency: 1
      name: new
      phase: Empty
      startedAt: "2027-01-03T02:58:31Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:57:28Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: proposed
    name: proposed-af7ef
    namespace: fleet
    resourceVersion: "3154"
    uid: 9ab76786-eddc-4508-abca-e84d91cadbd6
  spec:
    number: 1
    policy:
      name: proposed
      uid: 2b8bcb43-6131-4645-9129-c9d7db3e5241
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
    - lastTransitionTime: "2027-01-03T02:57:33Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress, 1 awaiting a
        merge'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:33Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress, 1 awaiting a
        merge'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:33Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress, 1 awaiting a
        merge'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 6dc05e6fb39f0a6402bfe9b14948f15378d046ef08be1093df07517f6733fb1f
    eta: "2027-01-03T05:12:43Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-03T02:57:42Z"
      hash: 1aef064303fbe3c3c21e044bb1a82f16a05c575d9064ec6096f2873164f83cdf
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-03T02:57:51Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-03T02:58:00Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:57:24Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: rejected
    name: rejected-fbd5f
    namespace: fleet
    resourceVersion: "3068"
    uid: 465d17a4-72ee-4229-aad0-a797b3449ea0
  spec:
    number: 1
    policy:
      name: rejected
      uid: 99051bd4-5453-44e1-bd30-b7fe8cb515ed
    target:
      channel: 1.33-classic/stable
      version: v1.33.9
  status:
    artifacts:
    - evidence: Untested
      name: v1.33.9
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:34Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:34Z"
      message: 'objector rejected wave rest: reviewed'
      observedGeneration: 1
      reason: ApprovalRejected
      status: "True"
      type: Stalled
    digest: 05e520a77922f14b9e557ffa84123af96567897880c4639836ec7d96b5a20723
    eta: "2027-01-03T04:57:35Z"
    observedGeneration: 1
    phase: AwaitingApproval
    plan:
      committedAt: "2027-01-03T02:57:28Z"
      hash: 27101403fd5a0c1d719e292d0c9f47f735ab5b7aa04cb013cbd6d86685bf2dad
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
      since: "2027-01-03T02:57:56Z"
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
        since: "2027-01-03T02:57:56Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:57:24Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: replaced
    name: replaced-a5aa1
    namespace: fleet
    resourceVersion: "3289"
    uid: e53c0135-32cd-48fe-bdd1-8fa6351c34b3
  spec:
    number: 1
    policy:
      name: replaced
      uid: ed35f669-f64c-4dfd-9bde-8fc3d3c3b0d6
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
    - lastTransitionTime: "2027-01-03T02:57:27Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:27Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:27Z"
      message: 'wave canaries: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 71f7b73c369bc2854c71eaa9ff96508a13a08a343837eb6ebb603ce77d4ac2d7
    eta: "2027-01-03T06:57:48Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-03T02:57:30Z"
      hash: 131449f811f94ed056d33844faece88a991d39c55dd83d96edd37268dbe6ee8a
      minor: 2
      total: 2
    progress: 0/2
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1,"soak":1000000000},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-03T02:57:39Z"
    total: 2
    wave: canaries
    waves:
    - active: 1
      canary: true
      maxConcurrency: 1
      name: canaries
      phase: Progressing
      planned: 1
      startedAt: "2027-01-03T02:57:44Z"
    - maxConcurrency: 1
      name: rest
      pending: 1
      phase: Waiting
      planned: 1
      waiting:
        message: wave canaries is not complete
        reason: WaitingForWave
        since: "2027-01-03T02:57:39Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:57:26Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-blocked
    name: waits-blocked-831fe
    namespace: fleet
    resourceVersion: "3243"
    uid: 81b024ac-0008-46f9-b5f0-d276962bdec6
  spec:
    number: 1
    policy:
      name: waits-blocked
      uid: eea18aea-3a04-4d55-ae97-bca75fb45367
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
    - lastTransitionTime: "2027-01-03T02:57:29Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:58:06Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:42Z"
      message: VersionCatalog waits-blocked blocks v1.33.7; 1 other cluster was not
        started
      observedGeneration: 1
      reason: VersionBlocked
      status: "True"
      type: Stalled
    digest: dd65ccd757792d27515cfad220e510b92719475c39f07f3af6fa5ef48ceb3726
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-03T02:57:38Z"
      hash: 7c4d551b4ba8e0d0701427ba259e8f72b46c4f8f71bf64b7b1bc5e9ea259f363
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
      since: "2027-01-03T02:58:06Z"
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
    creationTimestamp: "2027-01-03T02:57:26Z"
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-cancelled
    name: waits-cancelled-20920
    namespace: fleet
    resourceVersion: "3261"
    uid: ea9bc498-954f-423b-8b00-3fb853f48925
  spec:
    number: 1
    policy:
      name: waits-cancelled
      uid: 912aee7d-af95-43a9-b69a-762483355528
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
    - at: "2027-01-03T02:58:04Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-cancelled
      reason: wrong image
      reference: CHG0042
      specHash: e6207cb54fc55e94
      uid: 1718bb65-e284-4dfd-8c00-16e98c43f7a3
      verb: Cancel
    artifacts:
    - cancelled: true
      evidence: Untested
      name: v1.33.7 with image=image-july
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:29Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:58:04Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:58:04Z"
      message: 'cancelled by operator: wrong image'
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Stalled
    digest: 374d8b58995d7138863d0c26c1072018c61526ad3acf9fa8be27543a07fb10bd
    endedAt: "2027-01-03T02:58:05Z"
    observedGeneration: 1
    phase: Cancelled
    plan:
      committedAt: "2027-01-03T02:57:36Z"
      hash: 7c4d551b4ba8e0d0701427ba259e8f72b46c4f8f71bf64b7b1bc5e9ea259f363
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
    creationTimestamp: "2027-01-03T02:57:27Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-continued
    name: waits-continued-621f6
    namespace: fleet
    resourceVersion: "3307"
    uid: 4628d89c-51e8-4368-9f9b-a27c9e923a8a
  spec:
    number: 1
    policy:
      name: waits-continued
      uid: fa3ffb49-a8e8-438a-98f9-64312c52362f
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
    - lastTransitionTime: "2027-01-03T02:57:31Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:31Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:31Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 1 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 73763476e73c15c6b082db493b5031cb0bdb54bf0f121b40d3c0bb646051044f
    eta: "2027-01-03T04:57:41Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-03T02:57:41Z"
      hash: 3082d23fa410687b96839f49560607940f519ac7276d5867345444de6eef8e40
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-03T02:57:45Z"
    total: 1
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-03T02:57:47Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:58:25Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-expedited
    name: waits-expedited-c0667
    namespace: fleet
    resourceVersion: "3455"
    uid: 9dd2d89b-91f2-4fdd-839b-7e6830d73365
  spec:
    number: 1
    policy:
      name: waits-expedited
      uid: 8006c2dc-95c0-496b-8ebc-5165b1a206c4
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
    - at: "2027-01-03T02:58:26Z"
      by: windlass-test
      message: v1.33.7 is expedited by windlass-test until 2027-01-05T02:58:25Z, with
        soaks of at most 30m
      name: expedite-waits-expedited-c6t78
      reason: CVE-2027-1234
      verb: Expedite
    artifacts:
    - evidence: Untested
      name: v1.33.7 with image=image-july
    conditions:
    - lastTransitionTime: "2027-01-03T02:58:26Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:58:26Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:58:26Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Stalled
    digest: 3e4aa3058bf089e1f95b63f115c07486d0021267a24fb1a514970f052ada8f88
    nextCheckTime: "2027-01-05T02:58:25Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-03T02:58:26Z"
      hash: 7c4d551b4ba8e0d0701427ba259e8f72b46c4f8f71bf64b7b1bc5e9ea259f363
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
      since: "2027-01-03T02:58:26Z"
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
        since: "2027-01-03T02:58:26Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:57:25Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-frozen
    name: waits-frozen-98774
    namespace: fleet
    resourceVersion: "3098"
    uid: 0c348928-84b4-48db-9c03-0a372bd487d5
  spec:
    number: 1
    policy:
      name: waits-frozen
      uid: 483ae5dd-27c2-4725-91e2-6ed17c18a1b7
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
    - lastTransitionTime: "2027-01-03T02:57:29Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:29Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:57Z"
      message: 'wave rest: 0 of 1 clusters succeeded, 0 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Stalled
    digest: fdf9513f1a7862db556cd030e9bd8e8ebfd19fc63bdded81c124961810ad6cef
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-03T02:57:34Z"
      hash: aad40f908ac15863f0296f6dae009b8253508012bd1569471c4327cee0c658fe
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
      since: "2027-01-03T02:57:57Z"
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
        since: "2027-01-03T02:57:57Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:57:26Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-halted
    name: waits-halted-ca43a
    namespace: fleet
    resourceVersion: "3309"
    uid: 6bd36c33-f646-48af-a86a-3be5ddc66564
  spec:
    number: 1
    policy:
      name: waits-halted
      uid: 5028d933-1f9d-43cd-946f-a52c4eb5e910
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
    - lastTransitionTime: "2027-01-03T02:57:30Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:58:07Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:58:07Z"
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: 4d9bd55c9eac96fa4e31ab42db8670eb87ffa8ffe517d009f6d1c6d7d59218db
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
      committedAt: "2027-01-03T02:57:38Z"
      hash: f024d0263e083c3c03f998bf9e895ce06b1b7e67e54bed39bee09e1601c59e9c
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-03T02:57:44Z"
    total: 1
    until: act
    waiting:
      message: 'canary provider/shop/waits-halted failed: another client set spec.version
        of CK8sControlPlane/waits-halted-cp to v1.33.4 after the hub wrote the target.
        To keep that change, update spec.target of the policy. To overwrite it, stop
        that client from managing the field, then retry the cluster'
      reason: CanaryFailed
      since: "2027-01-03T02:58:07Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      startedAt: "2027-01-03T02:57:48Z"
    - completedAt: "2027-01-03T02:57:44Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-03T02:57:44Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:58:08Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-incident
    name: waits-incident-dfcc8
    namespace: fleet
    resourceVersion: "3438"
    uid: 618ad379-d2d6-4e53-ba30-1b6b793b2ac7
  spec:
    number: 1
    policy:
      name: waits-incident
      uid: 08181cb1-db77-42e8-9db5-4a21904d9abf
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
    - lastTransitionTime: "2027-01-03T02:58:09Z"
      message: 'canary provider/shop/waits-incident failed: no progress for 15s (machine.timeout):
        machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet v1.33.4.
        Its node image has the wrong version: correct it in the catalog or the policy'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:58:24Z"
      message: 'canary provider/shop/waits-incident failed: no progress for 15s (machine.timeout):
        machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet v1.33.4.
        Its node image has the wrong version: correct it in the catalog or the policy'
      observedGeneration: 1
      reason: CanaryFailed
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:58:24Z"
      message: 'canary provider/shop/waits-incident failed: no progress for 15s (machine.timeout):
        machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet v1.33.4.
        Its node image has the wrong version: correct it in the catalog or the policy'
      observedGeneration: 1
      reason: CanaryFailed
      status: "True"
      type: Stalled
    digest: 8a9a8cfae39ad82319e580d356a10118c3947e541e7c89508ea45eb8b842e0d5
    failed: 1
    failing:
    - message: 'no progress for 15s (machine.timeout): machine waits-incident-cp-0-new
        was created for v1.34.3 but runs kubelet v1.33.4. Its node image has the wrong
        version: correct it in the catalog or the policy; Cluster API continues to
        upgrade CK8sControlPlane/waits-incident-cp whenever it can; not upgraded:
        MachineDeployment/waits-incident-a. Cluster API may not remediate these pools
        until they are'
      name: provider/shop/waits-incident
    nextCheckTime: "2027-01-03T03:58:24Z"
    observedGeneration: 1
    phase: Halted
    plan:
      committedAt: "2027-01-03T02:58:09Z"
      hash: 23cc19971053072b46f2fb53b5654b40051d336afc7f7b96557f71ac5dc6f1fc
      minor: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"canaries","maxConcurrency":1},{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-03T02:58:09Z"
    total: 1
    until: "2027-01-03T03:58:24Z"
    waiting:
      message: 'canary provider/shop/waits-incident failed: no progress for 15s (machine.timeout):
        machine waits-incident-cp-0-new was created for v1.34.3 but runs kubelet v1.33.4.
        Its node image has the wrong version: correct it in the catalog or the policy;
        the hub retries a cluster once if its late machine joins'
      reason: CanaryFailed
      since: "2027-01-03T02:58:24Z"
      until: "2027-01-03T03:58:24Z"
    wave: canaries
    waves:
    - canary: true
      failed: 1
      maxConcurrency: 1
      name: canaries
      phase: Halted
      planned: 1
      startedAt: "2027-01-03T02:58:10Z"
    - completedAt: "2027-01-03T02:58:09Z"
      maxConcurrency: 1
      name: rest
      phase: Empty
      startedAt: "2027-01-03T02:58:09Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:57:27Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waits-moved
    name: waits-moved-89899
    namespace: fleet
    resourceVersion: "3678"
    uid: eb7dbc9f-52a5-4023-88ff-e5d03b0743ad
  spec:
    number: 1
    policy:
      name: waits-moved
      uid: 6262da24-455a-4a65-8bc5-5ca800d82e17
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
    - lastTransitionTime: "2027-01-03T02:57:30Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:58:08Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:30Z"
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      observedGeneration: 1
      reason: ChannelMoved
      status: "False"
      type: Stalled
    digest: d5caff8a0eb386faa79f0d2f71f32d379d935eb2ba2ecfe2034f4a2b0ced5cee
    observedGeneration: 1
    phase: Paused
    plan:
      committedAt: "2027-01-03T02:57:41Z"
      hash: f6484ef3aa3f4b5082c4c21d583119b74ed832daec01db12ef174dc27a8addfa
      patch: 1
      total: 1
    progress: 0/1
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-03T02:57:44Z"
    total: 1
    until: event
    waiting:
      message: 'channel 1.33-classic/stable now has v1.33.10 instead of v1.33.9; no
        further machine starts, and the next release that qualifies supersedes this
        rollout. k8sd/shop/waits-moved is partially upgraded: until all nodes are
        upgraded, k8sd refuses control plane joins and applies no network, DNS or
        ingress changes'
      reason: ChannelMoved
      since: "2027-01-03T02:58:08Z"
    wave: rest
    waves:
    - active: 1
      maxConcurrency: 1
      name: rest
      phase: Progressing
      planned: 1
      startedAt: "2027-01-03T02:57:46Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Rollout
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:57:23Z"
    finalizers:
    - fleet.windlass.dev/rollout
    generation: 1
    labels:
      fleet.windlass.dev/policy: waves
    name: waves-7dd08
    namespace: fleet
    resourceVersion: "3117"
    uid: 3457b101-6990-401c-9ebb-407fa0a6156a
  spec:
    number: 1
    policy:
      name: waves
      uid: c893f81c-62d3-43d6-b3a3-24c9c5bf02e8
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
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: 'wave first: 0 of 4 clusters succeeded, 4 in progress'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Stalled
    digest: 5326fa01f0634462cecca1a4cf3390d66655938f94168b6da2e1df8384e4fa9b
    eta: "2027-01-03T06:57:44Z"
    observedGeneration: 1
    phase: Progressing
    plan:
      committedAt: "2027-01-03T02:57:27Z"
      hash: f89e7a2c23330618a33b9cacfc35f2658ac08e983859b2a53f2b62fa3354c2e2
      patch: 5
      total: 5
    progress: 0/5
    requestedBy:
    - windlass-test
    settings: '{"waves":[{"name":"first","maxConcurrency":4},{"name":"rest","maxConcurrency":1,"approvals":1}],"calendars":[{"name":"always","hash":"69b8ebb30443ad6d34f213011b1c34a1335538fbd06bb6f28138e1dc4e7edc83"}],"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse","requestedBy":"windlass-test"}'
    startedAt: "2027-01-03T02:57:31Z"
    total: 5
    wave: first
    waves:
    - active: 4
      maxConcurrency: 4
      name: first
      phase: Progressing
      planned: 4
      startedAt: "2027-01-03T02:57:48Z"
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
        since: "2027-01-03T02:57:31Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:57:26Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: canceled
      fleet.windlass.dev/policy: canceled
      fleet.windlass.dev/rollout: canceled-023b9
      fleet.windlass.dev/wave: rest
    name: canceled-023b9-0165e3c63b
    namespace: fleet
    resourceVersion: "3219"
    uid: b0d30d8e-7f4d-49a8-873d-c92f27e7e710
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-03T02:57:24Z"
    canary: false
    cluster:
      name: canceled
      namespace: shop
      uid: 4b80cc9d-8fa0-4e1e-a1e9-5a6616d8d1dc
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
      endAt: "2027-01-03T04:57:36Z"
      startAt: "2027-01-03T02:57:26Z"
    rollout:
      name: canceled-023b9
      uid: c4931e50-6186-4378-b635-1188fddfa490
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
      name: k8sd-canceled-0165e3c63b
      uid: a4d0d389-58e0-48d1-930b-ce9b36b61aa7
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:26Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:35Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:26Z"
      message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: canceled-cp-1
    currentWindow: "2027-01-03T02:57:44Z"
    lastProgressAt: "2027-01-03T02:57:53Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: canceled-cp-1
      owner: canceled-cp
      startedAt: "2027-01-03T02:57:59Z"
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
      endedAt: "2027-01-03T02:57:53Z"
      kubelet: v1.33.9
      name: canceled-cp-0
      owner: canceled-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:57:44Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/canceled-cp: machine canceled-cp-1 is being upgraded,
      1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-03T02:57:38Z"
      kind: CK8sControlPlane
      name: canceled-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-03T02:57:41Z"
        state: Applied
    - kind: MachineDeployment
      name: canceled-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-03T02:57:53Z"
    since: "2027-01-03T02:57:41Z"
    startedAt: "2027-01-03T02:57:35Z"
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
    creationTimestamp: "2027-01-03T02:57:28Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: committed
      fleet.windlass.dev/policy: committed
      fleet.windlass.dev/rollout: committed-cf30e
      fleet.windlass.dev/wave: rest
    name: committed-cf30e-0081dae6d5
    namespace: fleet
    resourceVersion: "3161"
    uid: 8b8f0d82-fab5-493e-a7f5-90facb4b114a
  spec:
    artifact: v1.34.3
    behindSince: "2027-01-03T02:57:27Z"
    canary: false
    cluster:
      name: committed
      namespace: shop
      uid: 12b161eb-f52c-44eb-acd8-231a7e6e642c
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
      endAt: "2027-01-03T05:12:38Z"
      startAt: "2027-01-03T02:57:28Z"
    repository:
      name: clusters
      syncTimeout: 15m0s
    rollout:
      name: committed-cf30e
      uid: 6fd67eb2-af98-4cc7-9084-1d46597df5fb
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
      name: provider-committed-0081dae6d5
      uid: 9e48ed60-0d49-4ab1-b18e-7beb17fd6f29
  status:
    claimed: true
    commit:
      base: 3c015191e65667db4b890ce27f00818b9c7cb3b5
      edits:
      - from: v1.33.4
        id: c09bd6db8cd63941
        to: v1.34.3
      hash: a1ffb7d008becbb2cd3ce7c3af9e8c075ef90313
      missing:
      - the version of CK8sControlPlane/committed-cp
      - the version of MachineDeployment/committed-a
      since: "2027-01-03T02:58:02Z"
      templates:
        CK8sControlPlane/committed-cp: committed-cp
        MachineDeployment/committed-a: committed-a,committed-a
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:28Z"
      message: waiting for the GitOps tool to apply commit a1ffb7d008be of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:52Z"
      message: waiting for the GitOps tool to apply commit a1ffb7d008be of ClusterRepository
        clusters
      observedGeneration: 2
      reason: WaitingForSync
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:28Z"
      message: waiting for the GitOps tool to apply commit a1ffb7d008be of ClusterRepository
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
    message: waiting for the GitOps tool to apply commit a1ffb7d008be of ClusterRepository
      clusters
    observedGeneration: 2
    owners:
    - grantedAt: "2027-01-03T02:57:58Z"
      kind: CK8sControlPlane
      name: committed-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-03T02:58:02Z"
        state: Accepted
    - hold:
        since: "2027-01-03T02:57:55Z"
        state: Applied
      kind: MachineDeployment
      name: committed-a
      phase: Pending
      role: Workers
      total: 1
      write:
        since: "2027-01-03T02:58:02Z"
        state: Accepted
    phase: Progressing
    reason: WaitingForSync
    runSeconds: 6
    since: "2027-01-03T02:58:02Z"
    startedAt: "2027-01-03T02:57:52Z"
    summary:
      cluster: provider/shop/committed
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: "2027-01-03T03:13:02Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:57:23Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: ended
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-95b2a
      fleet.windlass.dev/wave: rest
    name: ended-95b2a-460affd41b
    namespace: fleet
    resourceVersion: "3383"
    uid: 40034cdd-4099-442f-9c29-e040b8bf5a0d
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-03T02:57:23Z"
    canary: false
    cluster:
      name: ended
      namespace: shop
      uid: edf8dfc2-e409-4f80-a4b9-87eac275ac19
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
      endAt: "2027-01-03T04:57:33Z"
      startAt: "2027-01-03T02:57:23Z"
    rollout:
      name: ended-95b2a
      uid: 999013cb-9c9c-4370-98ec-5d5414ec7851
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
      name: k8sd-ended-460affd41b
      uid: bb0deefa-151c-4304-82ce-9b7e9c6cfec5
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-03T02:58:18Z"
      message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade
        was not checked (no workload access)'
      observedGeneration: 2
      reason: Proven
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:58:18Z"
      message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade
        was not checked (no workload access)'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:23Z"
      message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade
        was not checked (no workload access)'
      observedGeneration: 2
      reason: Proven
      status: "False"
      type: Stalled
    currentWindow: "2027-01-03T02:57:32Z"
    endedAt: "2027-01-03T02:58:18Z"
    lastProgressAt: "2027-01-03T02:58:08Z"
    machines:
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-03T02:58:08Z"
      kubelet: v1.33.9
      name: ended-a-0
      owner: ended-a
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:58:06Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-03T02:58:03Z"
      kubelet: v1.33.9
      name: ended-cp-2
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:57:56Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-03T02:57:48Z"
      kubelet: v1.33.9
      name: ended-cp-1
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:57:42Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-03T02:57:36Z"
      kubelet: v1.33.9
      name: ended-cp-0
      owner: ended-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:57:32Z"
      state: Idle
    maxAttempts: 3
    message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade was
      not checked (no workload access)'
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-03T02:57:30Z"
      kind: CK8sControlPlane
      name: ended-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-03T02:57:31Z"
        state: Applied
    - done: 1
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-03T02:58:05Z"
      kind: MachineDeployment
      name: ended-a
      phase: Succeeded
      role: Workers
      total: 1
      write:
        since: "2027-01-03T02:58:05Z"
        state: Applied
    phase: Succeeded
    provenSince: "2027-01-03T02:58:08Z"
    reason: Proven
    runSeconds: 10
    settled: true
    since: "2027-01-03T02:58:18Z"
    startedAt: "2027-01-03T02:57:27Z"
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
    creationTimestamp: "2027-01-03T02:57:28Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: imaged
      fleet.windlass.dev/policy: imaged
      fleet.windlass.dev/rollout: imaged-4fa8c
      fleet.windlass.dev/wave: rest
    name: imaged-4fa8c-2bc1cf6a8b
    namespace: fleet
    resourceVersion: "3193"
    uid: 33908f2b-a6e7-47ed-9608-f641892c36ea
  spec:
    artifact: v1.33.4 with image=image-july
    behindSince: "2027-01-03T02:57:24Z"
    canary: false
    cluster:
      name: imaged
      namespace: shop
      uid: eb93db6d-5530-4d97-9243-c0c84bec1aeb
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
      endAt: "2027-01-03T04:57:38Z"
      startAt: "2027-01-03T02:57:28Z"
    rollout:
      name: imaged-4fa8c
      uid: 9128edb7-a464-4742-9937-e349a3e4cec1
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
      name: provider-imaged-2bc1cf6a8b
      uid: 4f11ae38-9e33-4d34-aa31-33b8347d11f4
  status:
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:28Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:57Z"
      message: 'ClusterClass standard ignores variable image: the templates of CK8sControlPlane/imaged-cp
        still have "image-june", so it keeps its node image. Correct the patches of
        the ClusterClass, or target.clusterAPI.variables. If no template is meant
        to change, remove the annotation windlass.dev/previous-variables from the
        Cluster'
      observedGeneration: 2
      reason: ReplacementBlocked
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:28Z"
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
    - grantedAt: "2027-01-03T02:58:01Z"
      kind: CK8sControlPlane
      name: imaged-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-03T02:58:03Z"
        state: Applied
      written: true
    - hold:
        since: "2027-01-03T02:58:01Z"
        state: Applied
      kind: MachineDeployment
      name: imaged-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2027-01-03T02:58:03Z"
        state: Applied
      written: true
    phase: Progressing
    reason: ReplacementBlocked
    runningSince: "2027-01-03T02:57:59Z"
    since: "2027-01-03T02:58:02Z"
    startedAt: "2027-01-03T02:57:57Z"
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
    creationTimestamp: "2027-01-03T02:58:29Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: kept-canary
      fleet.windlass.dev/policy: minor-1-33-kept
      fleet.windlass.dev/rollout: minor-1-33-kept-21dfa
      fleet.windlass.dev/wave: canaries
    name: minor-1-33-kept-21dfa-6c64034541
    namespace: fleet
    resourceVersion: "3667"
    uid: 00840aa3-9488-45a2-b686-4c82b6a9b831
  spec:
    artifact: v1.33.9
    canary: true
    cluster:
      name: kept-canary
      namespace: shop
      uid: 520bdd05-7912-4bd6-9625-cefc1be96725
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
      endAt: "2027-01-03T04:58:39Z"
      startAt: "2027-01-03T02:58:29Z"
    rollout:
      name: minor-1-33-kept-21dfa
      uid: ca3cf1c0-d862-4b98-8196-806b688f782f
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
      name: k8sd-kept-canary-6c64034541
      uid: bbd437c7-bcb8-4af1-b4e1-239c645228d0
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-03T02:58:29Z"
      message: 'CK8sControlPlane/kept-canary-cp: machine kept-canary-cp-2 is being
        upgraded, 2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:58:30Z"
      message: 'CK8sControlPlane/kept-canary-cp: machine kept-canary-cp-2 is being
        upgraded, 2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:58:29Z"
      message: 'CK8sControlPlane/kept-canary-cp: machine kept-canary-cp-2 is being
        upgraded, 2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: kept-canary-cp-2
    currentWindow: "2027-01-03T02:58:32Z"
    lastProgressAt: "2027-01-03T02:58:39Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.32.3
      name: kept-canary-cp-2
      owner: kept-canary-cp
      startedAt: "2027-01-03T02:58:40Z"
      state: InProgress
    - architecture: amd64
      kubelet: v1.32.3
      name: kept-canary-a-0
      owner: kept-canary-a
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-03T02:58:39Z"
      kubelet: v1.33.9
      name: kept-canary-cp-1
      owner: kept-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:58:36Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-03T02:58:34Z"
      kubelet: v1.33.9
      name: kept-canary-cp-0
      owner: kept-canary-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:58:32Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/kept-canary-cp: machine kept-canary-cp-2 is being upgraded,
      2 of 3 done'
    observedGeneration: 2
    owners:
    - done: 2
      grantedAt: "2027-01-03T02:58:31Z"
      kind: CK8sControlPlane
      name: kept-canary-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-03T02:58:31Z"
        state: Applied
    - kind: MachineDeployment
      name: kept-canary-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-03T02:58:39Z"
    since: "2027-01-03T02:58:31Z"
    startedAt: "2027-01-03T02:58:30Z"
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
    creationTimestamp: "2027-01-03T02:58:29Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: kept-rest
      fleet.windlass.dev/policy: minor-1-33-kept
      fleet.windlass.dev/rollout: minor-1-33-kept-21dfa
      fleet.windlass.dev/wave: kept-rest
    name: minor-1-33-kept-21dfa-dc1b493d5d
    namespace: fleet
    resourceVersion: "3487"
    uid: f88ee9a9-d61e-4139-9e34-9ed022e9087e
  spec:
    artifact: v1.33.9
    canary: false
    cluster:
      name: kept-rest
      namespace: shop
      uid: fdff08ac-5a28-4516-af4d-a895366f99a2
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
      endAt: "2027-01-04T06:58:49Z"
      startAt: "2027-01-04T04:58:39Z"
    rollout:
      name: minor-1-33-kept-21dfa
      uid: ca3cf1c0-d862-4b98-8196-806b688f782f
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
    wave: kept-rest
    workloadCluster:
      name: k8sd-kept-rest-dc1b493d5d
      uid: 0ce5fe46-194b-47a1-9f36-444f65824bf0
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:58:29Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:58:29Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:58:29Z"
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
    since: "2027-01-03T02:58:29Z"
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
    creationTimestamp: "2027-01-03T02:58:30Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: stopped
      fleet.windlass.dev/policy: minor-1-33-stopped
      fleet.windlass.dev/rollout: minor-1-33-stopped-47547
      fleet.windlass.dev/wave: canaries
    name: minor-1-33-stopped-47547-c79da54fdc
    namespace: fleet
    resourceVersion: "3677"
    uid: b36fbd60-05ea-4f29-8222-ec73babff91d
  spec:
    artifact: v1.33.9
    canary: true
    cluster:
      name: stopped
      namespace: shop
      uid: 61d07b38-473e-4660-8b09-fbfaffbb045c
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
      endAt: "2027-01-03T04:58:40Z"
      startAt: "2027-01-03T02:58:30Z"
    rollout:
      name: minor-1-33-stopped-47547
      uid: 62d724b5-f130-4c0b-9419-3ac1db90d44c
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
      name: k8sd-stopped-c79da54fdc
      uid: 9b1531c6-1e64-43f2-9453-12b894e51525
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-03T02:58:30Z"
      message: 'CK8sControlPlane/stopped-cp: machine stopped-cp-2 is being upgraded,
        2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:58:31Z"
      message: 'CK8sControlPlane/stopped-cp: machine stopped-cp-2 is being upgraded,
        2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:58:30Z"
      message: 'CK8sControlPlane/stopped-cp: machine stopped-cp-2 is being upgraded,
        2 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: stopped-cp-2
    currentWindow: "2027-01-03T02:58:33Z"
    lastProgressAt: "2027-01-03T02:58:39Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.32.3
      name: stopped-cp-2
      owner: stopped-cp
      startedAt: "2027-01-03T02:58:40Z"
      state: InProgress
    - architecture: amd64
      kubelet: v1.32.3
      name: stopped-a-0
      owner: stopped-a
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-03T02:58:39Z"
      kubelet: v1.33.9
      name: stopped-cp-1
      owner: stopped-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:58:36Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-03T02:58:35Z"
      kubelet: v1.33.9
      name: stopped-cp-0
      owner: stopped-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:58:33Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/stopped-cp: machine stopped-cp-2 is being upgraded,
      2 of 3 done'
    observedGeneration: 2
    owners:
    - done: 2
      grantedAt: "2027-01-03T02:58:31Z"
      kind: CK8sControlPlane
      name: stopped-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-03T02:58:32Z"
        state: Applied
    - kind: MachineDeployment
      name: stopped-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-03T02:58:39Z"
    since: "2027-01-03T02:58:32Z"
    startedAt: "2027-01-03T02:58:31Z"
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
    creationTimestamp: "2027-01-03T02:57:33Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: proposed
      fleet.windlass.dev/policy: proposed
      fleet.windlass.dev/rollout: proposed-af7ef
      fleet.windlass.dev/wave: rest
    name: proposed-af7ef-b0c06bc1f8
    namespace: fleet
    resourceVersion: "3185"
    uid: d6d61f06-b037-43bb-af6a-f559bae8b707
  spec:
    artifact: v1.34.3
    behindSince: "2027-01-03T02:57:27Z"
    canary: false
    cluster:
      name: proposed
      namespace: shop
      uid: a477388b-cc6c-41c9-8df0-71fe7356b943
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
      endAt: "2027-01-03T05:12:43Z"
      startAt: "2027-01-03T02:57:33Z"
    repository:
      name: reviewed
      syncTimeout: 15m0s
    rollout:
      name: proposed-af7ef
      uid: 9ab76786-eddc-4508-abca-e84d91cadbd6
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
      name: provider-proposed-b0c06bc1f8
      uid: dd32950e-948b-4830-8f07-4b28cce3e609
  status:
    claimed: true
    commit:
      base: 3c015191e65667db4b890ce27f00818b9c7cb3b5
      edits:
      - from: v1.33.4
        id: 78c5fc5f4b9aaecc
        to: v1.34.3
      missing:
      - the version of CK8sControlPlane/proposed-cp
      - the version of MachineDeployment/proposed-a
      proposal:
        branch: windlass/provider/shop/proposed/v1.34.3-865337d22fc6
        edits: 8cbd45feec8934bb5657ef86247ae882
        hash: 1e44bb0425fd7681e52dfa66cd435c71e227f7e1
        since: "2027-01-03T02:58:01Z"
        values:
        - f1f2a3138b840de7c7
      since: "2027-01-03T02:58:01Z"
      templates:
        CK8sControlPlane/proposed-cp: proposed-cp
        MachineDeployment/proposed-a: proposed-a,proposed-a
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:34Z"
      message: branch windlass/provider/shop/proposed/v1.34.3-865337d22fc6 of ClusterRepository
        reviewed awaits its merge into main
      observedGeneration: 2
      reason: WaitingForMerge
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:54Z"
      message: branch windlass/provider/shop/proposed/v1.34.3-865337d22fc6 of ClusterRepository
        reviewed awaits its merge into main
      observedGeneration: 2
      reason: WaitingForMerge
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:34Z"
      message: branch windlass/provider/shop/proposed/v1.34.3-865337d22fc6 of ClusterRepository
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
    message: branch windlass/provider/shop/proposed/v1.34.3-865337d22fc6 of ClusterRepository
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
    since: "2027-01-03T02:58:04Z"
    startedAt: "2027-01-03T02:57:54Z"
    summary:
      cluster: provider/shop/proposed
      cp: 0/3
      tries: 0/3
      workers: 0/1
    until: "2027-01-06T02:58:01Z"
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterUpgrade
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:57:25Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: rejected
      fleet.windlass.dev/policy: rejected
      fleet.windlass.dev/rollout: rejected-fbd5f
      fleet.windlass.dev/wave: rest
    name: rejected-fbd5f-b4396dd83e
    namespace: fleet
    resourceVersion: "2529"
    uid: 3fe95a90-a22e-452f-9f8b-c39250c414d5
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-03T02:57:24Z"
    canary: false
    cluster:
      name: rejected
      namespace: shop
      uid: 002b4070-e516-4eac-9c99-4a927dd9dab4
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
      endAt: "2027-01-03T04:57:35Z"
      startAt: "2027-01-03T02:57:25Z"
    rollout:
      name: rejected-fbd5f
      uid: 465d17a4-72ee-4229-aad0-a797b3449ea0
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
      name: beside-rejected-b4396dd83e
      uid: 5e356272-6cf5-42a4-a660-eef48097f29c
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:25Z"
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
    since: "2027-01-03T02:57:25Z"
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
    creationTimestamp: "2027-01-03T02:57:27Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: replaced
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-a5aa1
      fleet.windlass.dev/wave: canaries
    name: replaced-a5aa1-77ce4fc489
    namespace: fleet
    resourceVersion: "3276"
    uid: fcb39561-eda0-4ee9-b84e-6b71db67bdb9
  spec:
    artifact: v1.34.3
    behindSince: "2027-01-03T02:57:26Z"
    canary: true
    cluster:
      name: replaced
      namespace: shop
      uid: 0615f5b2-efad-4ba7-8526-70403cc3346c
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
      endAt: "2027-01-03T04:57:37Z"
      startAt: "2027-01-03T02:57:27Z"
    rollout:
      name: replaced-a5aa1
      uid: e53c0135-32cd-48fe-bdd1-8fa6351c34b3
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
      name: provider-replaced-77ce4fc489
      uid: 267388a2-e6c9-4258-8424-2387acfe01c8
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:28Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:41Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:28Z"
      message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
        1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: CK8sControlPlane/replaced-cp
    currentWindow: "2027-01-03T02:57:47Z"
    lastProgressAt: "2027-01-03T02:57:49Z"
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
      endedAt: "2027-01-03T02:57:49Z"
      kubelet: v1.34.3
      name: replaced-cp-0-new
      owner: replaced-cp
      release: clusterAPI=v1.34.3
      startedAt: "2027-01-03T02:57:47Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/replaced-cp: Cluster API is replacing its machines,
      1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-03T02:57:43Z"
      joined: true
      kind: CK8sControlPlane
      name: replaced-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-03T02:57:46Z"
        state: Applied
      written: true
    - kind: MachineDeployment
      name: replaced-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-03T02:57:49Z"
    since: "2027-01-03T02:57:46Z"
    startedAt: "2027-01-03T02:57:41Z"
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
    creationTimestamp: "2027-01-03T02:57:27Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: queued
      fleet.windlass.dev/policy: replaced
      fleet.windlass.dev/rollout: replaced-a5aa1
      fleet.windlass.dev/wave: rest
    name: replaced-a5aa1-84b4fbc752
    namespace: fleet
    resourceVersion: "2587"
    uid: 43d1935f-67a4-4356-8a70-aae8f6e6617f
  spec:
    artifact: v1.34.3
    behindSince: "2027-01-03T02:57:26Z"
    canary: false
    cluster:
      name: queued
      namespace: shop
      uid: dc185c43-66bb-4054-a99c-14ffd06aee34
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
      endAt: "2027-01-03T06:57:48Z"
      startAt: "2027-01-03T04:57:38Z"
    rollout:
      name: replaced-a5aa1
      uid: e53c0135-32cd-48fe-bdd1-8fa6351c34b3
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
      name: provider-queued-84b4fbc752
      uid: 880aa900-5393-4073-b37b-7d0527743a1c
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:27Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:27Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:27Z"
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
    since: "2027-01-03T02:57:27Z"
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
    creationTimestamp: "2027-01-03T02:57:29Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-blocked
      fleet.windlass.dev/rollout: waits-blocked-831fe
      fleet.windlass.dev/wave: rest
    name: waits-blocked-831fe-d35047e652
    namespace: fleet
    resourceVersion: "3255"
    uid: bd6e995d-8779-4fea-b95f-87adf07658de
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-03T02:57:24Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 5069a705-c702-4c12-a3c0-f027561049c9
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
      name: waits-blocked-831fe
      uid: 81b024ac-0008-46f9-b5f0-d276962bdec6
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
      name: provider-idle-d35047e652
      uid: 86270e34-800e-4fde-9bb9-96a60b3db9e9
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:30Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:30Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:30Z"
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
    since: "2027-01-03T02:58:06Z"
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
    creationTimestamp: "2027-01-03T02:57:29Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-20920
      fleet.windlass.dev/wave: rest
    name: waits-cancelled-20920-d35047e652
    namespace: fleet
    resourceVersion: "3214"
    uid: 42984213-2640-414f-a29a-549387d85164
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-03T02:57:24Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 5069a705-c702-4c12-a3c0-f027561049c9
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
      name: waits-cancelled-20920
      uid: ea9bc498-954f-423b-8b00-3fb853f48925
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
      name: provider-idle-d35047e652
      uid: 86270e34-800e-4fde-9bb9-96a60b3db9e9
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:29Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:29Z"
      message: waiting for its turn in the wave
      observedGeneration: 3
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:29Z"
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
    since: "2027-01-03T02:58:05Z"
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
    creationTimestamp: "2027-01-03T02:57:31Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: waits-continued
      fleet.windlass.dev/policy: waits-continued
      fleet.windlass.dev/rollout: waits-continued-621f6
      fleet.windlass.dev/wave: rest
    name: waits-continued-621f6-fd36c3d951
    namespace: fleet
    resourceVersion: "3305"
    uid: 993a1a35-a01e-4589-9930-d6a847c7648c
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-03T02:57:26Z"
    canary: false
    cluster:
      name: waits-continued
      namespace: shop
      uid: 3fc345e4-37ac-413a-81e0-8e0b7b69239b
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
      endAt: "2027-01-03T04:57:41Z"
      startAt: "2027-01-03T02:57:31Z"
    rollout:
      name: waits-continued-621f6
      uid: 4628d89c-51e8-4368-9f9b-a27c9e923a8a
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
      name: k8sd-waits-continued-fd36c3d951
      uid: 0cc6c893-9fc1-41a1-afff-0243b1c6cc8a
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:31Z"
      message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1
        is being upgraded, 1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:46Z"
      message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1
        is being upgraded, 1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:31Z"
      message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1
        is being upgraded, 1 of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: waits-continued-cp-1
    currentWindow: "2027-01-03T02:58:03Z"
    lastProgressAt: "2027-01-03T02:58:05Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: waits-continued-cp-1
      owner: waits-continued-cp
      startedAt: "2027-01-03T02:58:07Z"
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
      endedAt: "2027-01-03T02:58:05Z"
      kubelet: v1.33.9
      name: waits-continued-cp-0
      owner: waits-continued-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:58:03Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/waits-continued-cp: machine waits-continued-cp-1 is
      being upgraded, 1 of 3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-03T02:57:53Z"
      kind: CK8sControlPlane
      name: waits-continued-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-03T02:57:59Z"
        state: Applied
    - kind: MachineDeployment
      name: waits-continued-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-03T02:58:05Z"
    since: "2027-01-03T02:57:59Z"
    startedAt: "2027-01-03T02:57:46Z"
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
    creationTimestamp: "2027-01-03T02:58:26Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-expedited
      fleet.windlass.dev/rollout: waits-expedited-c0667
      fleet.windlass.dev/wave: rest
    name: waits-expedited-c0667-d35047e652
    namespace: fleet
    resourceVersion: "3464"
    uid: 882aef69-4d06-4f8e-a988-444178c9770d
  spec:
    artifact: v1.33.7 with image=image-july
    behindSince: "2027-01-03T02:57:24Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 5069a705-c702-4c12-a3c0-f027561049c9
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
      name: waits-expedited-c0667
      uid: 9dd2d89b-91f2-4fdd-839b-7e6830d73365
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
      name: provider-idle-d35047e652
      uid: 86270e34-800e-4fde-9bb9-96a60b3db9e9
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:58:26Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:58:26Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:58:26Z"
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
    since: "2027-01-03T02:58:27Z"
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
    creationTimestamp: "2027-01-03T02:57:29Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: idle
      fleet.windlass.dev/policy: waits-frozen
      fleet.windlass.dev/rollout: waits-frozen-98774
      fleet.windlass.dev/wave: rest
    name: waits-frozen-98774-d35047e652
    namespace: fleet
    resourceVersion: "3097"
    uid: 4cbf99b0-fd20-4cf8-ab16-5e9d084eeeb1
  spec:
    artifact: v1.33.4 with image=image-july
    behindSince: "2027-01-03T02:57:24Z"
    canary: false
    cluster:
      name: idle
      namespace: shop
      uid: 5069a705-c702-4c12-a3c0-f027561049c9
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
      name: waits-frozen-98774
      uid: 0c348928-84b4-48db-9c03-0a372bd487d5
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
      name: provider-idle-d35047e652
      uid: 86270e34-800e-4fde-9bb9-96a60b3db9e9
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:29Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:29Z"
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      observedGeneration: 2
      reason: Frozen
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:29Z"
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
    since: "2027-01-03T02:57:58Z"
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
    creationTimestamp: "2027-01-03T02:57:30Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: waits-halted
      fleet.windlass.dev/policy: waits-halted
      fleet.windlass.dev/rollout: waits-halted-ca43a
      fleet.windlass.dev/wave: canaries
    name: waits-halted-ca43a-63e422198e
    namespace: fleet
    resourceVersion: "3303"
    uid: c3967623-fe3e-46dc-86c8-fec63dbc4da0
  spec:
    artifact: v1.34.3
    behindSince: "2027-01-03T02:57:27Z"
    canary: true
    cluster:
      name: waits-halted
      namespace: shop
      uid: e227764b-db69-45ca-93ff-961866ceacf0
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
      endAt: "2027-01-03T04:57:40Z"
      startAt: "2027-01-03T02:57:30Z"
    rollout:
      name: waits-halted-ca43a
      uid: 6bd36c33-f646-48af-a86a-3be5ddc66564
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
      name: provider-waits-halted-63e422198e
      uid: 4de2e996-93f0-4e85-9529-35990edd76dd
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:30Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:58:07Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:58:07Z"
      message: another client set spec.version of CK8sControlPlane/waits-halted-cp
        to v1.33.4 after the hub wrote the target. To keep that change, update spec.target
        of the policy. To overwrite it, stop that client from managing the field,
        then retry the cluster
      observedGeneration: 3
      reason: ChangedByOther
      status: "True"
      type: Stalled
    currentMachine: CK8sControlPlane/waits-halted-cp
    endedAt: "2027-01-03T02:58:07Z"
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
    - grantedAt: "2027-01-03T02:57:50Z"
      kind: CK8sControlPlane
      name: waits-halted-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-03T02:58:07Z"
        state: Reverted
      written: true
    - kind: MachineDeployment
      name: waits-halted-a
      phase: Pending
      role: Workers
      total: 1
    phase: Failed
    reason: ChangedByOther
    runSeconds: 17
    settled: true
    since: "2027-01-03T02:58:07Z"
    startedAt: "2027-01-03T02:57:46Z"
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
    creationTimestamp: "2027-01-03T02:58:09Z"
    generation: 3
    labels:
      fleet.windlass.dev/cluster: waits-incident
      fleet.windlass.dev/policy: waits-incident
      fleet.windlass.dev/rollout: waits-incident-dfcc8
      fleet.windlass.dev/wave: canaries
    name: waits-incident-dfcc8-81b2843eb0
    namespace: fleet
    resourceVersion: "3436"
    uid: 7a89f55a-12d7-4174-ac43-f4854eb05cd5
  spec:
    artifact: v1.34.3
    canary: true
    cluster:
      name: waits-incident
      namespace: shop
      uid: 04865fa9-1dc4-4fa0-b008-34521844967b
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
      endAt: "2027-01-03T02:59:19Z"
      startAt: "2027-01-03T02:58:09Z"
    rollout:
      name: waits-incident-dfcc8
      uid: 618ad379-d2d6-4e53-ba30-1b6b793b2ac7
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
      name: provider-waits-incident-81b2843eb0
      uid: 23c9da14-742d-4411-aea5-9b6b84194dca
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:58:09Z"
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
    - lastTransitionTime: "2027-01-03T02:58:24Z"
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
    - lastTransitionTime: "2027-01-03T02:58:24Z"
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
    endedAt: "2027-01-03T02:58:24Z"
    machines:
    - architecture: amd64
      kubelet: v1.33.4
      name: waits-incident-cp-0-new
      owner: waits-incident-cp
      release: clusterAPI=v1.34.3
      startedAt: "2027-01-03T02:58:10Z"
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
    - grantedAt: "2027-01-03T02:58:10Z"
      joined: true
      kind: CK8sControlPlane
      name: waits-incident-cp
      phase: Pending
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-03T02:58:10Z"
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
    since: "2027-01-03T02:58:24Z"
    startedAt: "2027-01-03T02:58:09Z"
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
    creationTimestamp: "2027-01-03T02:57:30Z"
    generation: 4
    labels:
      fleet.windlass.dev/cluster: waits-moved
      fleet.windlass.dev/policy: waits-moved
      fleet.windlass.dev/rollout: waits-moved-89899
      fleet.windlass.dev/wave: rest
    name: waits-moved-89899-f998b8d62a
    namespace: fleet
    resourceVersion: "3676"
    uid: a774a495-0eac-42df-b216-f53d5292d1e0
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-03T02:57:26Z"
    canary: false
    cluster:
      name: waits-moved
      namespace: shop
      uid: 9fc260c2-3c75-42ac-8479-1b87104ccb05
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
      name: waits-moved-89899
      uid: eb7dbc9f-52a5-4023-88ff-e5d03b0743ad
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
      name: k8sd-waits-moved-f998b8d62a
      uid: f80ecd02-b6f8-4b50-be91-ab90ad7ff612
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:30Z"
      message: the rollout is Paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 4
      reason: ChannelMoved
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:45Z"
      message: the rollout is Paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 4
      reason: ChannelMoved
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:30Z"
      message: the rollout is Paused, so no further machine starts; until all nodes
        are upgraded, k8sd refuses control plane joins and applies no network, DNS
        or ingress changes
      observedGeneration: 4
      reason: ChannelMoved
      status: "False"
      type: Stalled
    currentMachine: waits-moved-cp-1
    lastProgressAt: "2027-01-03T02:58:04Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: waits-moved-cp-1
      owner: waits-moved-cp
      startedAt: "2027-01-03T02:58:06Z"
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
      endedAt: "2027-01-03T02:58:04Z"
      kubelet: v1.33.9
      name: waits-moved-cp-0
      owner: waits-moved-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:57:57Z"
      state: Idle
    maxAttempts: 3
    message: the rollout is Paused, so no further machine starts; until all nodes
      are upgraded, k8sd refuses control plane joins and applies no network, DNS or
      ingress changes
    observedGeneration: 4
    owners:
    - done: 1
      grantedAt: "2027-01-03T02:57:48Z"
      kind: CK8sControlPlane
      name: waits-moved-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-03T02:57:52Z"
        state: Applied
    - kind: MachineDeployment
      name: waits-moved-a
      phase: Pending
      role: Workers
      total: 1
    phase: Holding
    reason: ChannelMoved
    runSeconds: 4
    since: "2027-01-03T02:58:08Z"
    startedAt: "2027-01-03T02:57:45Z"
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
    creationTimestamp: "2027-01-03T02:57:25Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-7dd08
      fleet.windlass.dev/wave: first
    name: waves-7dd08-c862c3cc86
    namespace: fleet
    resourceVersion: "3025"
    uid: 66cc00fa-7a29-4a78-9617-2cd214ade844
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-03T02:57:23Z"
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: a72871c1-a250-4640-a712-94915cca854f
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
      endAt: "2027-01-03T04:57:34Z"
      startAt: "2027-01-03T02:57:24Z"
    rollout:
      name: waves-7dd08
      uid: 3457b101-6990-401c-9ebb-407fa0a6156a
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
      name: agent-first-c862c3cc86
      uid: e9907ce0-900d-47f1-9002-6302bd46e3d7
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:31Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-03T02:57:35Z"
    lastProgressAt: "2027-01-03T02:57:38Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-03T02:57:39Z"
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
      endedAt: "2027-01-03T02:57:38Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:57:35Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-03T02:57:32Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-03T02:57:34Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-03T02:57:38Z"
    since: "2027-01-03T02:57:34Z"
    startedAt: "2027-01-03T02:57:31Z"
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
    creationTimestamp: "2027-01-03T02:57:24Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-7dd08
      fleet.windlass.dev/wave: first
    name: waves-7dd08-d5c6b2024d
    namespace: fleet
    resourceVersion: "3352"
    uid: 0b355dbe-24ca-4f7a-988a-6907e550fdba
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-03T02:57:23Z"
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: e9837478-d0e1-43d7-aab9-615eb57cb260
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
      endAt: "2027-01-03T04:57:34Z"
      startAt: "2027-01-03T02:57:24Z"
    rollout:
      name: waves-7dd08
      uid: 3457b101-6990-401c-9ebb-407fa0a6156a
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
      name: beside-first-d5c6b2024d
      uid: 2f2afe0e-a904-4f45-b03a-f6258f811d46
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:31Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0
        of 1 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-a-0
    currentWindow: "2027-01-03T02:57:35Z"
    lastProgressAt: "2027-01-03T02:57:54Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-a-0
      owner: first-a
      startedAt: "2027-01-03T02:57:59Z"
      state: InProgress
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-03T02:57:54Z"
      kubelet: v1.33.9
      name: first-cp-2
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:57:50Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-03T02:57:47Z"
      kubelet: v1.33.9
      name: first-cp-1
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:57:42Z"
      state: Idle
    - architecture: amd64
      attempts: 1
      endedAt: "2027-01-03T02:57:39Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:57:35Z"
      state: Idle
    maxAttempts: 3
    message: 'MachineDeployment/first-a: machine first-a-0 is being upgraded, 0 of
      1 done'
    observedGeneration: 2
    owners:
    - done: 3
      evidence:
      - source: Kubelets
      grantedAt: "2027-01-03T02:57:32Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Succeeded
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-03T02:57:33Z"
        state: Applied
    - grantedAt: "2027-01-03T02:57:56Z"
      kind: MachineDeployment
      name: first-a
      phase: Progressing
      role: Workers
      total: 1
      write:
        since: "2027-01-03T02:57:58Z"
        state: Applied
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-03T02:57:54Z"
    since: "2027-01-03T02:57:58Z"
    startedAt: "2027-01-03T02:57:31Z"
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
    creationTimestamp: "2027-01-03T02:57:24Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-7dd08
      fleet.windlass.dev/wave: first
    name: waves-7dd08-d9e8f17989
    namespace: fleet
    resourceVersion: "3343"
    uid: d92e6562-33cb-4f8a-8660-a16efd43afed
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-03T02:57:23Z"
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 13a1441b-b982-47a7-90e6-5e14795c4228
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
      endAt: "2027-01-03T04:57:34Z"
      startAt: "2027-01-03T02:57:24Z"
    rollout:
      name: waves-7dd08
      uid: 3457b101-6990-401c-9ebb-407fa0a6156a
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
      name: k8sd-first-d9e8f17989
      uid: dfddfedc-d0e6-4c3f-a265-f218d8d21f11
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:31Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-03T02:57:38Z"
    lastProgressAt: "2027-01-03T02:57:43Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-03T02:57:49Z"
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
      endedAt: "2027-01-03T02:57:43Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:57:38Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-03T02:57:33Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-03T02:57:34Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-03T02:57:43Z"
    since: "2027-01-03T02:57:34Z"
    startedAt: "2027-01-03T02:57:31Z"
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
    creationTimestamp: "2027-01-03T02:57:24Z"
    generation: 1
    labels:
      fleet.windlass.dev/cluster: approved
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-7dd08
      fleet.windlass.dev/wave: rest
    name: waves-7dd08-de076cc3d5
    namespace: fleet
    resourceVersion: "2520"
    uid: 431a6806-644e-4f89-9b75-07616ba8af3b
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-03T02:57:23Z"
    canary: false
    cluster:
      name: approved
      namespace: shop
      uid: 4806171f-259a-4253-9294-f1a06e4ae3eb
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
      endAt: "2027-01-03T06:57:44Z"
      startAt: "2027-01-03T04:57:34Z"
    rollout:
      name: waves-7dd08
      uid: 3457b101-6990-401c-9ebb-407fa0a6156a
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
      name: provider-approved-de076cc3d5
      uid: 35511c23-c380-4773-9106-758916d23284
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: waiting for its turn in the wave
      observedGeneration: 1
      reason: Waiting
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:25Z"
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
    since: "2027-01-03T02:57:25Z"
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
    creationTimestamp: "2027-01-03T02:57:25Z"
    generation: 2
    labels:
      fleet.windlass.dev/cluster: first
      fleet.windlass.dev/policy: waves
      fleet.windlass.dev/rollout: waves-7dd08
      fleet.windlass.dev/wave: first
    name: waves-7dd08-eb402f900c
    namespace: fleet
    resourceVersion: "2999"
    uid: 96f9eb1b-08c1-4e63-9dde-fc1869302481
  spec:
    artifact: v1.33.9
    behindSince: "2027-01-03T02:57:23Z"
    canary: false
    cluster:
      name: first
      namespace: shop
      uid: 01ea0bb1-54f9-4091-8fee-9d63efd1ef3a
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
      endAt: "2027-01-03T04:57:34Z"
      startAt: "2027-01-03T02:57:24Z"
    rollout:
      name: waves-7dd08
      uid: 3457b101-6990-401c-9ebb-407fa0a6156a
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
      name: provider-first-eb402f900c
      uid: 6b03c4f9-d327-4eaf-9528-384521b45ed0
  status:
    attempts: 1
    claimed: true
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T02:57:32Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1
        of 3 done'
      observedGeneration: 2
      reason: Upgrading
      status: "False"
      type: Stalled
    currentMachine: first-cp-1
    currentWindow: "2027-01-03T02:57:35Z"
    lastProgressAt: "2027-01-03T02:57:42Z"
    machines:
    - architecture: amd64
      attempts: 1
      kubelet: v1.33.4
      name: first-cp-1
      owner: first-cp
      startedAt: "2027-01-03T02:57:44Z"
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
      endedAt: "2027-01-03T02:57:42Z"
      kubelet: v1.33.9
      name: first-cp-0
      owner: first-cp
      release: channel=1.33-classic/stable
      startedAt: "2027-01-03T02:57:35Z"
      state: Idle
    maxAttempts: 3
    message: 'CK8sControlPlane/first-cp: machine first-cp-1 is being upgraded, 1 of
      3 done'
    observedGeneration: 2
    owners:
    - done: 1
      grantedAt: "2027-01-03T02:57:33Z"
      kind: CK8sControlPlane
      name: first-cp
      phase: Progressing
      role: ControlPlane
      total: 3
      write:
        since: "2027-01-03T02:57:34Z"
        state: Applied
    - kind: MachineDeployment
      name: first-a
      phase: Pending
      role: Workers
      total: 1
    phase: Progressing
    reason: Upgrading
    runningSince: "2027-01-03T02:57:42Z"
    since: "2027-01-03T02:57:34Z"
    startedAt: "2027-01-03T02:57:32Z"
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
    creationTimestamp: "2027-01-03T02:58:30Z"
    generation: 1
    name: minor-1-33-kept-kept-rest-approver
    namespace: fleet
    resourceVersion: "3511"
    uid: 238568c3-c602-43a0-a89f-6933defa920b
  spec:
    by: approver
    decision: Approved
    planDigest: 20a4590b4ee0dc9c2160cb87d3bb86fec8036943bd2437b717da8ff2d108f18d
    reason: reviewed
    reference: CHG0042
    rollout: minor-1-33-kept-21dfa
    wave: kept-rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-03T02:58:31Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-03T02:57:35Z"
    generation: 1
    name: rejected-rest-approver
    namespace: fleet
    resourceVersion: "2748"
    uid: 86d587b9-9b95-4558-a745-29fc4cbce96f
  spec:
    by: approver
    decision: Approved
    planDigest: 05e520a77922f14b9e557ffa84123af96567897880c4639836ec7d96b5a20723
    reason: reviewed
    reference: CHG0042
    rollout: rejected-fbd5f
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:36Z"
      message: ""
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-03T02:57:34Z"
    generation: 1
    name: rejected-rest-objector
    namespace: fleet
    resourceVersion: "2732"
    uid: 8d337740-75ae-409e-ab44-880303b28a61
  spec:
    by: objector
    decision: Rejected
    planDigest: 05e520a77922f14b9e557ffa84123af96567897880c4639836ec7d96b5a20723
    reason: reviewed
    reference: CHG0042
    rollout: rejected-fbd5f
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:35Z"
      message: no cluster of wave rest starts while this rejection exists
      observedGeneration: 1
      reason: Counted
      status: "True"
      type: Valid
    observedGeneration: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Approval
  metadata:
    creationTimestamp: "2027-01-03T02:57:32Z"
    generation: 1
    name: waves-rest-approver
    namespace: fleet
    resourceVersion: "2679"
    uid: 7d77b37f-cfd4-4a61-9e58-1ab7465dba48
  spec:
    by: approver
    decision: Approved
    planDigest: 5326fa01f0634462cecca1a4cf3390d66655938f94168b6da2e1df8384e4fa9b
    reason: reviewed
    reference: CHG0042
    rollout: waves-7dd08
    wave: rest
  status:
    authorVerified: true
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:32Z"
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
    creationTimestamp: "2027-01-03T02:58:18Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-95b2a
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-95b2a-1
    namespace: fleet
    resourceVersion: "3389"
    uid: 0673905a-b34d-4bf3-b3e6-707b2b0e3b93
  spec:
    createdAt: "2027-01-03T02:57:23Z"
    digest: a44c43054e4d50c68c5da0d66e9768bf2c9f910c199d19412b5b3cf57f73504a
    done: 1
    endedAt: "2027-01-03T02:58:18Z"
    message: 1 of 1 clusters succeeded
    part: 1
    parts: 2
    phase: Succeeded
    plan:
      committedAt: "2027-01-03T02:57:24Z"
      hash: 8374aa29e8143c976feaf5c0a6bc4593d280187b8dca72d568b03df5af21ed12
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
      name: ended-95b2a
      uid: 999013cb-9c9c-4370-98ec-5d5414ec7851
    settings: '{"waves":[{"name":"rest","maxConcurrency":1}],"anyTime":true,"maxUnknown":-1,"grace":600000000000,"beforeStart":"CatchUp","deferralMax":604800000000000,"catchUpFor":2592000000000000,"onMovedHalt":true,"order":"ControlPlaneFirst","machinesAtOnce":1,"singleControlPlane":"Refuse"}'
    startedAt: "2027-01-03T02:57:26Z"
    target: channel=1.33-classic/stable
    version: v1.33.9
    waves:
    - closedAt: "2027-01-03T02:58:18Z"
      completedAt: "2027-01-03T02:58:18Z"
      maxConcurrency: 1
      name: rest
      phase: Succeeded
      planned: 1
      startedAt: "2027-01-03T02:57:30Z"
      succeeded: 1
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:58:18Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: ended
      fleet.windlass.dev/rollout: ended-95b2a
      fleet.windlass.dev/target: 17f726e219a129b4c4d4
    name: ended-95b2a-2
    namespace: fleet
    resourceVersion: "3388"
    uid: f8977bb6-c146-4fd6-b02e-27e45498cf39
  spec:
    clusters:
    - attempts: 1
      behindSince: "2027-01-03T02:57:23Z"
      endedAt: "2027-01-03T02:58:18Z"
      from:
      - v1.33.4
      message: 'verified in two reads; evidence: kubelet versions; k8sd''s Upgrade
        was not checked (no workload access)'
      name: k8sd/shop/ended
      reason: Proven
      result: Succeeded
      startedAt: "2027-01-03T02:57:27Z"
      to:
      - v1.33.9
      uid: edf8dfc2-e409-4f80-a4b9-87eac275ac19
      wave: rest
      windows: 1
    part: 2
    parts: 2
    rollout:
      name: ended-95b2a
      uid: 999013cb-9c9c-4370-98ec-5d5414ec7851
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutRecord
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false
    creationTimestamp: "2027-01-03T02:58:05Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "1"
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-20920
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-cancelled-20920-1
    namespace: fleet
    resourceVersion: "3205"
    uid: cda0fa2f-0214-4b3c-a4d4-c498939456fb
  spec:
    actions:
    - at: "2027-01-03T02:58:04Z"
      by: operator
      message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
      name: waits-cancelled
      reason: wrong image
      reference: CHG0042
      specHash: e6207cb54fc55e94
      uid: 1718bb65-e284-4dfd-8c00-16e98c43f7a3
      verb: Cancel
    createdAt: "2027-01-03T02:57:26Z"
    digest: 374d8b58995d7138863d0c26c1072018c61526ad3acf9fa8be27543a07fb10bd
    endedAt: "2027-01-03T02:58:05Z"
    freezes:
    - by: operator
      effect: NoNewMachines
      from: "2027-01-03T02:57:24Z"
      name: waits-frozen
      reason: the policies below wait; see test/released/waits.go
      reference: CHG0042
      scope: clusters provider/shop/idle
    message: 'cancelled by operator: wrong image'
    part: 1
    parts: 2
    phase: Cancelled
    plan:
      committedAt: "2027-01-03T02:57:36Z"
      hash: 7c4d551b4ba8e0d0701427ba259e8f72b46c4f8f71bf64b7b1bc5e9ea259f363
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
      name: waits-cancelled-20920
      uid: ea9bc498-954f-423b-8b00-3fb853f48925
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
    creationTimestamp: "2027-01-03T02:58:05Z"
    generation: 1
    labels:
      fleet.windlass.dev/part: "2"
      fleet.windlass.dev/policy: waits-cancelled
      fleet.windlass.dev/rollout: waits-cancelled-20920
      fleet.windlass.dev/target: 5c30f11817d80b745861
    name: waits-cancelled-20920-2
    namespace: fleet
    resourceVersion: "3201"
    uid: d87f9602-8775-49c1-b10a-384754eedeaa
  spec:
    clusters:
    - behindSince: "2027-01-03T02:57:24Z"
      from:
      - v1.33.4
      message: 'frozen by Freeze "waits-frozen" (operator: "the policies below wait;
        see test/released/waits.go") until further notice'
      name: provider/shop/idle
      reason: Frozen
      result: Pending
      uid: 5069a705-c702-4c12-a3c0-f027561049c9
      variables:
      - from: image-june
        name: image
        to: image-july
      wave: rest
    part: 2
    parts: 2
    rollout:
      name: waits-cancelled-20920
      uid: ea9bc498-954f-423b-8b00-3fb853f48925
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-03T02:57:23Z"
    generation: 1
    name: images
    namespace: fleet
    resourceVersion: "2463"
    uid: 260bb32f-b652-4960-b392-82df771e5113
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.4
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:23Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-03T02:57:23Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-03T02:57:23Z"
      version: v1.33.4
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-03T02:57:27Z"
    generation: 1
    name: two-minors
    namespace: fleet
    resourceVersion: "2585"
    uid: 3488409c-a0f5-421f-862c-ebac5c02203c
  spec:
    versions:
    - version: v1.32.3
    - version: v1.33.9
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:27Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-03T02:57:27Z"
      version: v1.33.9
    - firstSeen: "2027-01-03T02:57:27Z"
      version: v1.32.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-03T02:57:25Z"
    generation: 2
    name: waits-blocked
    namespace: fleet
    resourceVersion: "3231"
    uid: 53687739-c2a7-42a8-ac74-8b62634c6e05
  spec:
    versions:
    - blocked: true
      values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-03T02:57:25Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-03T02:57:25Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-03T02:57:24Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "2510"
    uid: b002e623-e224-418a-8e5b-a0cb8a07d110
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:25Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-03T02:57:25Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-03T02:57:25Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-03T02:57:26Z"
    generation: 2
    name: waits-continued
    namespace: fleet
    resourceVersion: "3290"
    uid: 6e01b71e-bb54-44ad-8e2a-ef6a54728457
  spec:
    versions:
    - version: v1.33.9
    - version: v1.33.10
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:26Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-03T02:58:08Z"
      version: v1.33.10
    - firstSeen: "2027-01-03T02:57:26Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-03T02:57:27Z"
    generation: 1
    name: waits-expedited
    namespace: fleet
    resourceVersion: "2580"
    uid: 0164fd0f-388f-4898-9468-b8d0a92387c5
  spec:
    versions:
    - values:
      - name: image
        value: image-july
      version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:27Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-03T02:57:27Z"
      values:
      - fingerprint: image=926fe623f58a626d5932f9bb756067
        since: "2027-01-03T02:57:27Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-03T02:57:26Z"
    generation: 1
    name: waits-incident
    namespace: fleet
    resourceVersion: "2550"
    uid: ba9f6e8c-c00b-4070-89e1-926d5bf749ff
  spec:
    versions:
    - version: v1.34.3
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:26Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-03T02:57:26Z"
      version: v1.34.3
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-03T02:57:26Z"
    generation: 2
    name: waits-moved
    namespace: fleet
    resourceVersion: "3279"
    uid: ce8cb4d7-5345-4d45-a6c8-830de258a23c
  spec:
    versions:
    - version: v1.33.9
    - version: v1.33.10
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:26Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 2
    versions:
    - firstSeen: "2027-01-03T02:58:07Z"
      version: v1.33.10
    - firstSeen: "2027-01-03T02:57:26Z"
      version: v1.33.9
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: VersionCatalog
  metadata:
    creationTimestamp: "2027-01-03T02:57:24Z"
    generation: 1
    name: waits-without-value
    namespace: fleet
    resourceVersion: "2491"
    uid: cd5cfb50-7126-4f00-8a04-9fced20f6710
  spec:
    versions:
    - version: v1.33.7
  status:
    conditions:
    - lastTransitionTime: "2027-01-03T02:57:24Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
    observedGeneration: 1
    versions:
    - firstSeen: "2027-01-03T02:57:24Z"
      version: v1.33.7
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterRepository
  metadata:
    creationTimestamp: "2027-01-03T02:57:23Z"
    generation: 1
    name: clusters
    namespace: fleet
    resourceVersion: "2610"
    uid: 8dfe9d9f-b7ea-4020-9874-8a2f530c2f42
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
    - lastTransitionTime: "2027-01-03T02:57:28Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ClusterRepository
  metadata:
    creationTimestamp: "2027-01-03T02:57:23Z"
    generation: 1
    name: reviewed
    namespace: fleet
    resourceVersion: "2476"
    uid: db1f2f13-b114-4f0f-906f-238284034fb6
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
    - lastTransitionTime: "2027-01-03T02:57:24Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Ready
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: Freeze
  metadata:
    creationTimestamp: "2027-01-03T02:57:24Z"
    generation: 1
    name: waits-frozen
    namespace: fleet
    resourceVersion: "2477"
    uid: 1ea4796b-f060-462c-bd0a-337ed834a5e9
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
    - lastTransitionTime: "2027-01-03T02:57:24Z"
      message: 'no machine starts until further notice: the policies below wait; see
        test/released/waits.go (operator)'
      observedGeneration: 1
      reason: InForce
      status: "True"
      type: Active
    - lastTransitionTime: "2027-01-03T02:57:24Z"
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
    creationTimestamp: "2027-01-03T02:58:25Z"
    generation: 1
    name: expedite-waits-expedited-c6t78
    namespace: fleet
    resourceVersion: "3442"
    uid: 0e355969-e967-4177-bf96-3288d9c3936c
  spec:
    by: windlass-test
    policy: waits-expedited
    reason: CVE-2027-1234
    releases:
    - v1.33.7@image=926fe623f58a626d5932f9bb756067
    soak: 30m0s
    until: "2027-01-05T02:58:25Z"
    verb: Expedite
  status:
    at: "2027-01-03T02:58:25Z"
    message: policy waits-expedited expedites v1.33.7 until 2027-01-05T02:58:25Z
    result: Done
- apiVersion: fleet.windlass.dev/v1alpha1
  kind: RolloutAction
  metadata:
    creationTimestamp: "2027-01-03T02:58:04Z"
    generation: 1
    name: waits-cancelled
    namespace: fleet
    resourceVersion: "3224"
    uid: 1718bb65-e284-4dfd-8c00-16e98c43f7a3
  spec:
    by: operator
    reason: wrong image
    reference: CHG0042
    rollout: waits-cancelled-20920
    verb: Cancel
  status:
    at: "2027-01-03T02:58:04Z"
    message: 'cancelled: 0 clusters stopping after the current machine, 1 not started'
    result: Done
members:
  agent:
    clusterID: 932ab044-42a4-444e-a1d1-bd021cdac23f
    locks:
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/602a6029-f8b3-4547-a95f-c66c83321333
        creationTimestamp: "2027-01-03T02:57:39Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: a72871c1-a250-4640-a712-94915cca854f
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-7dd08","uid":"66cc00fa-7a29-4a78-9617-2cd214ade844","cluster":"a72871c1-a250-4640-a712-94915cca854f","since":"2027-01-03T02:57:31Z"}'
          windlass.dev/start-before: "2027-01-03T03:57:31Z"
        name: first
        namespace: shop
        uid: a72871c1-a250-4640-a712-94915cca854f
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/66cc00fa-7a29-4a78-9617-2cd214ade844
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
        name: first-cp
        namespace: shop
        uid: 6f1f5fe2-0013-4e82-905f-d75348e2b532
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 01f6186e-7b86-494b-853c-fd5902cf1d13
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 9595faf1-304a-4fd9-9a86-c2e9ad1d2586
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: cf08c4ac-4e8d-48e9-adbc-e0e7780b6547
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-03T02:57:39.434322748Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/66cc00fa-7a29-4a78-9617-2cd214ade844
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 602a6029-f8b3-4547-a95f-c66c83321333
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: a6966bb9-26e6-4316-8275-a42bc553eb2e
  beside:
    clusterID: 569ada11-fe19-4162-8c6b-165598218db0
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-7dd08","uid":"0b355dbe-24ca-4f7a-988a-6907e550fdba","cluster":"e9837478-d0e1-43d7-aab9-615eb57cb260","since":"2027-01-03T02:57:31Z"}'
          windlass.dev/start-before: "2027-01-03T03:57:31Z"
        name: first
        namespace: shop
        uid: e9837478-d0e1-43d7-aab9-615eb57cb260
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: rejected
        namespace: shop
        uid: 002b4070-e516-4eac-9c99-4a927dd9dab4
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/0b355dbe-24ca-4f7a-988a-6907e550fdba
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 18f70cf6-27bc-4bb2-9275-6de9367460cf
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: rejected-cp
        namespace: shop
        uid: 94ee0bae-1a77-4f70-bb76-dc4e7722350e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/0b355dbe-24ca-4f7a-988a-6907e550fdba
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-a
        namespace: shop
        uid: 64678047-bf0f-449f-8b0f-15f546373899
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: rejected-a
        namespace: shop
        uid: f450f5ce-8cc0-4509-ab03-c09c98c51e77
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-03T02:57:59.765114223Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/0b355dbe-24ca-4f7a-988a-6907e550fdba
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-a-0
        namespace: shop
        uid: 1e368d25-346f-4d83-adba-59203dd5b96a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: e945b68e-ae31-4261-a483-19c122d201fe
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-1
        namespace: shop
        uid: d446279c-026a-4f81-8f15-dfb36af6483a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-2
        namespace: shop
        uid: 2e6749f6-85a4-4d5c-b121-5896ef742440
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-a-0
        namespace: shop
        uid: 75d1983b-923b-4cfe-a3d2-5bb12f3a2eb1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-0
        namespace: shop
        uid: 59db80de-a9de-4a63-850a-86cfcde433ed
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-1
        namespace: shop
        uid: e05184ee-0a3d-475d-87b9-c95d4d7f57bf
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: rejected-cp-2
        namespace: shop
        uid: 59698d47-b154-4372-9323-0a263e269879
  k8sd:
    clusterID: 8a80283d-8932-45d1-8a80-52d2da1b91c7
    locks:
    - data:
        lock-information: '{"machineName":"canceled-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: canceled-cp-1/8eb298ac-49c7-480c-a07e-9cadd0c6f586
        creationTimestamp: "2027-01-03T02:57:59Z"
        labels:
          cluster.x-k8s.io/cluster-name: canceled
        name: canceled-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: canceled
          uid: 4b80cc9d-8fa0-4e1e-a1e9-5a6616d8d1dc
    - data:
        lock-information: '{"machineName":"first-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: first-cp-1/56537951-b207-4827-9fa4-657e5b0e89d8
        creationTimestamp: "2027-01-03T02:57:48Z"
        labels:
          cluster.x-k8s.io/cluster-name: first
        name: first-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: first
          uid: 13a1441b-b982-47a7-90e6-5e14795c4228
    - data:
        lock-information: '{"machineName":"kept-canary-cp-2","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: kept-canary-cp-2/29491215-bd96-40a6-adde-8d1bd54a5b4e
        creationTimestamp: "2027-01-03T02:58:40Z"
        labels:
          cluster.x-k8s.io/cluster-name: kept-canary
        name: kept-canary-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: kept-canary
          uid: 520bdd05-7912-4bd6-9625-cefc1be96725
    - data:
        lock-information: '{"machineName":"stopped-cp-2","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: stopped-cp-2/9ec912a6-5290-434f-b271-19c5274d7762
        creationTimestamp: "2027-01-03T02:58:40Z"
        labels:
          cluster.x-k8s.io/cluster-name: stopped
        name: stopped-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: stopped
          uid: 61d07b38-473e-4660-8b09-fbfaffbb045c
    - data:
        lock-information: '{"machineName":"waits-continued-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: waits-continued-cp-1/1804d3d5-c028-4ec4-b156-d0787d35336d
        creationTimestamp: "2027-01-03T02:58:07Z"
        labels:
          cluster.x-k8s.io/cluster-name: waits-continued
        name: waits-continued-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: waits-continued
          uid: 3fc345e4-37ac-413a-81e0-8e0b7b69239b
    - data:
        lock-information: '{"machineName":"waits-moved-cp-1","machineNamespace":"shop"}'
      metadata:
        annotations:
          windlass.dev/lock-machine: waits-moved-cp-1/8fe852f4-56f7-49bc-b462-b99119ba80d6
        creationTimestamp: "2027-01-03T02:58:06Z"
        labels:
          cluster.x-k8s.io/cluster-name: waits-moved
        name: waits-moved-cp-inplace-upgrade-lock
        namespace: shop
        ownerReferences:
        - apiVersion: cluster.x-k8s.io/v1beta1
          kind: Cluster
          name: waits-moved
          uid: 9fc260c2-3c75-42ac-8479-1b87104ccb05
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/canceled-023b9","uid":"b0d30d8e-7f4d-49a8-873d-c92f27e7e710","cluster":"4b80cc9d-8fa0-4e1e-a1e9-5a6616d8d1dc","since":"2027-01-03T02:57:35Z"}'
          windlass.dev/start-before: "2027-01-03T03:57:37Z"
        name: canceled
        namespace: shop
        uid: 4b80cc9d-8fa0-4e1e-a1e9-5a6616d8d1dc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: ended
        namespace: shop
        uid: edf8dfc2-e409-4f80-a4b9-87eac275ac19
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-7dd08","uid":"d92e6562-33cb-4f8a-8660-a16efd43afed","cluster":"13a1441b-b982-47a7-90e6-5e14795c4228","since":"2027-01-03T02:57:31Z"}'
          windlass.dev/start-before: "2027-01-03T03:57:32Z"
        name: first
        namespace: shop
        uid: 13a1441b-b982-47a7-90e6-5e14795c4228
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/minor-1-33-kept-21dfa","uid":"00840aa3-9488-45a2-b686-4c82b6a9b831","cluster":"520bdd05-7912-4bd6-9625-cefc1be96725","since":"2027-01-03T02:58:30Z"}'
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-03T02:58:30Z","expected":"Sun
            2027-01-03 (UTC)","policy":"fleet/minor-1-33-kept","hub":"eu"}'
          windlass.dev/start-before: "2027-01-03T03:58:31Z"
        name: kept-canary
        namespace: shop
        uid: 520bdd05-7912-4bd6-9625-cefc1be96725
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          windlass.dev/next-upgrade: '{"release":"v1.33.9","notBefore":"2027-01-03T02:58:32Z","expected":"Mon
            2027-01-04 (UTC)","policy":"fleet/minor-1-33-kept","hub":"eu"}'
        name: kept-rest
        namespace: shop
        uid: fdff08ac-5a28-4516-af4d-a895366f99a2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/minor-1-33-stopped-47547","uid":"b36fbd60-05ea-4f29-8222-ec73babff91d","cluster":"61d07b38-473e-4660-8b09-fbfaffbb045c","since":"2027-01-03T02:58:31Z"}'
          windlass.dev/start-before: "2027-01-03T03:58:31Z"
        name: stopped
        namespace: shop
        uid: 61d07b38-473e-4660-8b09-fbfaffbb045c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waits-continued-621f6","uid":"993a1a35-a01e-4589-9930-d6a847c7648c","cluster":"3fc345e4-37ac-413a-81e0-8e0b7b69239b","since":"2027-01-03T02:57:47Z"}'
          windlass.dev/start-before: "2027-01-03T03:57:51Z"
        name: waits-continued
        namespace: shop
        uid: 3fc345e4-37ac-413a-81e0-8e0b7b69239b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waits-moved-89899","uid":"a774a495-0eac-42df-b216-f53d5292d1e0","cluster":"9fc260c2-3c75-42ac-8479-1b87104ccb05","since":"2027-01-03T02:57:45Z"}'
          windlass.dev/start-before: "2027-01-03T02:58:08Z"
        name: waits-moved
        namespace: shop
        uid: 9fc260c2-3c75-42ac-8479-1b87104ccb05
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/b0d30d8e-7f4d-49a8-873d-c92f27e7e710
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: canceled-cp
        namespace: shop
        uid: 9aa2b9af-9877-4edb-8db6-0040be47fcf8
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-cp
        namespace: shop
        uid: 3d0c3064-e991-4cbd-892b-dd286418e53d
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/d92e6562-33cb-4f8a-8660-a16efd43afed
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: a4b44f81-4030-48b2-b0b4-045c6b4b9057
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/00840aa3-9488-45a2-b686-4c82b6a9b831
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: kept-canary-cp
        namespace: shop
        uid: e5277ee4-5f41-4ee0-b7f5-6dc79b127591
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: kept-rest-cp
        namespace: shop
        uid: fa16ba9b-a437-44d4-a02a-6ad65fb81f56
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/b36fbd60-05ea-4f29-8222-ec73babff91d
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: stopped-cp
        namespace: shop
        uid: c2bb3eb6-18df-4fcc-a3f6-790d3fce8dbd
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/993a1a35-a01e-4589-9930-d6a847c7648c
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: waits-continued-cp
        namespace: shop
        uid: 4679a34c-92b2-4c88-85af-b6b177487c28
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/a774a495-0eac-42df-b216-f53d5292d1e0
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: waits-moved-cp
        namespace: shop
        uid: 7dbe375c-1d71-444b-a488-2bcd7cbb6ca0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: canceled-a
        namespace: shop
        uid: 254d6663-13df-4fb9-9c84-cc064c859fb5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          windlass.dev/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
        name: ended-a
        namespace: shop
        uid: b2cced21-839f-4539-b4c0-d5a74fc3d672
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: ca39aa9c-05e4-4bf1-a791-6bd912f7e23b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: kept-canary-a
        namespace: shop
        uid: c7e970bf-52f8-4f76-b2d7-b98fe034653b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: kept-rest-a
        namespace: shop
        uid: ac590215-f556-47ff-9c13-7966e6a20d25
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: stopped-a
        namespace: shop
        uid: 4fdf12cb-143f-4b12-844b-9edb98293ae9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-continued-a
        namespace: shop
        uid: 95982238-4538-4f87-ba41-fc6b8cbdc94c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-moved-a
        namespace: shop
        uid: 72a2720d-73fc-48dc-b1df-0e2138a63ed9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-a-0
        namespace: shop
        uid: 7680886e-90e0-4e28-b4f2-ee4ed80e83eb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: canceled-cp-0
        namespace: shop
        uid: e1174486-b09f-45cc-a636-1b5fe6b5ad27
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-03T02:57:59.898326874Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/b0d30d8e-7f4d-49a8-873d-c92f27e7e710
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: canceled-cp-1
        namespace: shop
        uid: 8eb298ac-49c7-480c-a07e-9cadd0c6f586
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: canceled-cp-2
        namespace: shop
        uid: cfc6ae23-dd99-4e6a-807c-8132d52d3ab5
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-a-0
        namespace: shop
        uid: 48f796f9-4409-4382-b17d-a71ef3af1d39
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-0
        namespace: shop
        uid: 3fd53d2e-be84-46a0-a943-81cbbe5c27ca
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-1
        namespace: shop
        uid: 7d911ae5-9d7b-4512-a0d8-d1f459052836
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: ended-cp-2
        namespace: shop
        uid: 4f5cbd16-2729-471a-9189-212330ca81ae
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 16d11081-5329-4275-b91b-78dede0d1fa7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: first-cp-0
        namespace: shop
        uid: ef55d816-6136-4cb6-bc6e-2dcd5c665f81
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-03T02:57:49.962725594Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/d92e6562-33cb-4f8a-8660-a16efd43afed
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: 56537951-b207-4827-9fa4-657e5b0e89d8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: ffe9231e-f4f6-44be-9f69-a29fff0c81d7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-canary-a-0
        namespace: shop
        uid: 44d38589-a2fb-4c0c-b0e9-a32369b78dd7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: kept-canary-cp-0
        namespace: shop
        uid: 845926de-fee8-4a45-91cc-5e087ef62172
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: kept-canary-cp-1
        namespace: shop
        uid: 5264c1d4-8cad-4da0-9442-0467a8fe04bb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.32.3","sentAt":"2027-01-03T02:58:40.404965076Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/00840aa3-9488-45a2-b686-4c82b6a9b831
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: kept-canary-cp-2
        namespace: shop
        uid: 29491215-bd96-40a6-adde-8d1bd54a5b4e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-rest-a-0
        namespace: shop
        uid: cb2dd6cb-5106-448a-b9c1-7e2d019866c8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-rest-cp-0
        namespace: shop
        uid: c70173ee-104f-4dbe-bbb1-801f5c0d484c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-rest-cp-1
        namespace: shop
        uid: 93497ef2-5855-4e92-b8ba-d9779796cf75
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: kept-rest-cp-2
        namespace: shop
        uid: 032b21a5-c580-49b8-93b2-52dcee4d65c4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: stopped-a-0
        namespace: shop
        uid: f18aeadc-9ba7-4238-bb1a-7f9cc1d92129
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: stopped-cp-0
        namespace: shop
        uid: a9c3625e-1855-432b-a63d-13b87a850a92
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: stopped-cp-1
        namespace: shop
        uid: 90eb315c-5715-4745-8eec-fbbf41d6ad4b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.32.3","sentAt":"2027-01-03T02:58:40.495284921Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/b36fbd60-05ea-4f29-8222-ec73babff91d
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: stopped-cp-2
        namespace: shop
        uid: 9ec912a6-5290-434f-b271-19c5274d7762
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-continued-a-0
        namespace: shop
        uid: a00e0084-a6f1-4d26-8973-ac8f98d921a3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-continued-cp-0
        namespace: shop
        uid: 42ad0c5e-aa76-4394-97e5-9ac255d47031
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-03T02:58:07.337002979Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/993a1a35-a01e-4589-9930-d6a847c7648c
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: waits-continued-cp-1
        namespace: shop
        uid: 1804d3d5-c028-4ec4-b156-d0787d35336d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-continued-cp-2
        namespace: shop
        uid: 0870bd0b-9e58-49ed-9bc1-ae81bfd1fb99
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-moved-a-0
        namespace: shop
        uid: 1889289a-7349-406b-979f-c200bb10711d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          v1beta2.k8sd.io/in-place-upgrade-release: channel=1.33-classic/stable
          windlass.dev/in-place-upgrade-status: done
          windlass.dev/installed: '{"target":"channel=1.33-classic/stable","version":"v1.33.9"}'
        name: waits-moved-cp-0
        namespace: shop
        uid: 4a20a862-90b9-4377-9132-f06303e70355
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-03T02:58:06.337072587Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/a774a495-0eac-42df-b216-f53d5292d1e0
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/installed: '{}'
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/skip-remediation: set
        name: waits-moved-cp-1
        namespace: shop
        uid: 8fe852f4-56f7-49bc-b462-b99119ba80d6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-moved-cp-2
        namespace: shop
        uid: 33de15e5-48de-4102-9132-d08166c7f277
  provider:
    clusterID: 4847918f-2f94-4ebd-a3d3-2ce632888107
    objects:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: approved
        namespace: shop
        uid: 4806171f-259a-4253-9294-f1a06e4ae3eb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/committed-cf30e","uid":"8b8f0d82-fab5-493e-a7f5-90facb4b114a","cluster":"12b161eb-f52c-44eb-acd8-231a7e6e642c","since":"2027-01-03T02:57:53Z"}'
          windlass.dev/pending-commit: '{"version":"v1.34.3","markers":"0e456e1cacd7636dd58ca9e4a1b25adf"}'
          windlass.dev/replacing: eu/8b8f0d82-fab5-493e-a7f5-90facb4b114a
        name: committed
        namespace: shop
        uid: 12b161eb-f52c-44eb-acd8-231a7e6e642c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/waves-7dd08","uid":"96f9eb1b-08c1-4e63-9dde-fc1869302481","cluster":"01ea0bb1-54f9-4091-8fee-9d63efd1ef3a","since":"2027-01-03T02:57:32Z"}'
          windlass.dev/start-before: "2027-01-03T03:57:32Z"
        name: first
        namespace: shop
        uid: 01ea0bb1-54f9-4091-8fee-9d63efd1ef3a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: idle
        namespace: shop
        uid: 5069a705-c702-4c12-a3c0-f027561049c9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/imaged-4fa8c","uid":"33908f2b-a6e7-47ed-9608-f641892c36ea","cluster":"eb93db6d-5530-4d97-9243-c0c84bec1aeb","since":"2027-01-03T02:57:57Z"}'
          windlass.dev/previous-variables: '{"CK8sControlPlane/imaged-cp":{"values":{"image":"image-june"},"template":"imaged-cp-image-june","newest":"2026-01-01T00:00:00Z","machines":["imaged-cp-0","imaged-cp-1","imaged-cp-2"],"upToDate":"2026-01-01T00:00:00Z","config":"","found":{"image":"previous"},"foundIn":"967778ed"},"MachineDeployment/imaged-a":{"values":{"image":"image-june"},"template":"imaged-a-image-june","bootstrap":"imaged-a","newest":"2026-01-01T00:00:00Z","machines":["imaged-a-0"],"upToDate":"2027-01-03T02:56:43Z","found":{"image":"previous"},"foundIn":"a961666a"}}'
          windlass.dev/replacing: eu/33908f2b-a6e7-47ed-9608-f641892c36ea
        name: imaged
        namespace: shop
        uid: eb93db6d-5530-4d97-9243-c0c84bec1aeb
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/proposed-af7ef","uid":"d6d61f06-b037-43bb-af6a-f559bae8b707","cluster":"a477388b-cc6c-41c9-8df0-71fe7356b943","since":"2027-01-03T02:57:55Z"}'
          windlass.dev/replacing: eu/d6d61f06-b037-43bb-af6a-f559bae8b707
        name: proposed
        namespace: shop
        uid: a477388b-cc6c-41c9-8df0-71fe7356b943
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: queued
        namespace: shop
        uid: dc185c43-66bb-4054-a99c-14ffd06aee34
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          fleet.windlass.dev/claim: '{"v":1,"hub":"eu","rollout":"fleet/replaced-a5aa1","uid":"fcb39561-eda0-4ee9-b84e-6b71db67bdb9","cluster":"0615f5b2-efad-4ba7-8526-70403cc3346c","since":"2027-01-03T02:57:41Z"}'
        name: replaced
        namespace: shop
        uid: 0615f5b2-efad-4ba7-8526-70403cc3346c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-halted
        namespace: shop
        uid: e227764b-db69-45ca-93ff-961866ceacf0
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        annotations:
          windlass.dev/failed-artifacts: '{"cluster":"shop/waits-incident","artifacts":[{"name":"v1.34.3","brokeAt":"2027-01-03T02:58:24Z"}]}'
        name: waits-incident
        namespace: shop
        uid: 04865fa9-1dc4-4fa0-b008-34521844967b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-slow-staging
        namespace: shop
        uid: f5166c3d-b3b2-4977-8360-a7be11a5d1e4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata:
        name: waits-staging
        namespace: shop
        uid: 30ac2448-e75a-4d46-98f6-3008813ad930
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: approved-cp
        namespace: shop
        uid: 66c4383d-8e70-4826-9ee0-a3c53fd95cb1
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: committed-cp
        namespace: shop
        uid: d01978bd-faca-4bd2-9b8a-a3043fd6f551
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/96f9eb1b-08c1-4e63-9dde-fc1869302481
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
        name: first-cp
        namespace: shop
        uid: 402abf1f-9c08-4c84-a480-f565998717c1
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: idle-cp
        namespace: shop
        uid: 324a6bcc-cece-41c0-bd29-affee7dda5b8
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: imaged-cp
        namespace: shop
        uid: 821151ed-827a-40d1-a153-54a0cd19bedb
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: proposed-cp
        namespace: shop
        uid: f8d4241f-c709-4a15-9e65-0e90d5b245ee
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: queued-cp
        namespace: shop
        uid: 148a97bc-b7b2-427f-8433-8749d719862b
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        annotations:
          windlass.dev/replacing: eu/fcb39561-eda0-4ee9-b84e-6b71db67bdb9
        name: replaced-cp
        namespace: shop
        uid: f5f37897-04ff-41ee-b6d0-b052c5803df8
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-halted-cp
        namespace: shop
        uid: e6db00ed-ca9a-4f48-bae7-f21a5c25bc93
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-incident-cp
        namespace: shop
        uid: 303a65cf-759c-4363-980a-fb0b3d2e733b
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-slow-staging-cp
        namespace: shop
        uid: 0648800f-5cd8-4d2d-a3b2-51128d6a2ac9
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: CK8sControlPlane
      metadata:
        name: waits-staging-cp
        namespace: shop
        uid: 9e28eaad-b198-4a6f-ab8b-525f209046aa
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: approved-a
        namespace: shop
        uid: 5f0d5a44-82ba-4268-83c7-6bbab9b1ad31
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/8b8f0d82-fab5-493e-a7f5-90facb4b114a
        name: committed-a
        namespace: shop
        uid: beebd8ba-eb75-430f-b7f6-01175858045a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: first-a
        namespace: shop
        uid: 90f9de90-7303-4031-b173-3dda70127f11
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: idle-a
        namespace: shop
        uid: 41640e51-9155-4093-a67a-ad9d06e599cd
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        annotations:
          cluster.x-k8s.io/paused: windlass
          windlass.dev/held: eu/33908f2b-a6e7-47ed-9608-f641892c36ea
        name: imaged-a
        namespace: shop
        uid: cf5d0014-74b7-42f5-b8c5-f29b385a5cfe
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: proposed-a
        namespace: shop
        uid: 2dc141f8-ba98-40be-8c47-a5872a732c09
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: queued-a
        namespace: shop
        uid: b2d08b0c-91d9-49e9-adc5-29a5fc38c796
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: replaced-a
        namespace: shop
        uid: b3e00764-5036-43ed-a161-005729494ada
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-halted-a
        namespace: shop
        uid: e51d8e29-4b7d-4fdb-ad7b-a291edcc72b8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-incident-a
        namespace: shop
        uid: 893732c9-93ac-4561-b289-edec0a86494c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-slow-staging-a
        namespace: shop
        uid: a83aecfb-a8e3-4dc5-93b3-52d8ec405c47
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata:
        name: waits-staging-a
        namespace: shop
        uid: 8406b339-512c-4510-8aae-eca9b7daef9b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-a-0
        namespace: shop
        uid: 8404b538-d0d1-4ffd-9e6e-a749542bd482
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-0
        namespace: shop
        uid: 6bd78100-404a-432b-889f-25a55d883c70
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-1
        namespace: shop
        uid: ad11b5d4-28e0-462d-9935-508753c472bc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: approved-cp-2
        namespace: shop
        uid: 9140aa13-32e7-471e-b368-bb15b7ea4da6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-a-0
        namespace: shop
        uid: d16ea491-0d95-4857-bb09-6537e020605d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-0
        namespace: shop
        uid: 5542ffea-58ab-43d0-886c-34bc9ae0a25d
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-1
        namespace: shop
        uid: ec6488a1-64b6-4c49-abc1-a23a11639372
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: committed-cp-2
        namespace: shop
        uid: f7f25a48-8f1a-4435-8711-11d7ce637e47
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-a-0
        namespace: shop
        uid: 20941349-e6e5-4e79-ad36-648ee30ca6a0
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
        uid: 71510448-44b9-44bf-8504-03ca61c3e814
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        annotations:
          cluster.x-k8s.io/skip-remediation: ""
          v1beta2.k8sd.io/in-place-upgrade-change-id: "1"
          v1beta2.k8sd.io/in-place-upgrade-status: in-progress
          v1beta2.k8sd.io/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/attempt: '{"target":"channel=1.33-classic/stable","count":1,"from":"v1.33.4","sentAt":"2027-01-03T02:57:44.08455154Z"}'
          windlass.dev/goal: '{"stopAfterUndo":true}'
          windlass.dev/holder: eu/96f9eb1b-08c1-4e63-9dde-fc1869302481
          windlass.dev/in-place-upgrade-change-id: "1"
          windlass.dev/in-place-upgrade-status: in-progress
          windlass.dev/in-place-upgrade-to: channel=1.33-classic/stable
          windlass.dev/plan: '{"expectedVersion":"v1.33.9","timeout":"30m0s","maxAttempts":3,"backoff":"1m0s","maxConcurrentMachines":1,"hub":"eu"}'
          windlass.dev/provider-request: '{"target":"channel=1.33-classic/stable"}'
          windlass.dev/skip-remediation: set
        name: first-cp-1
        namespace: shop
        uid: d806fd5d-bfb9-434f-8a3e-63d8bc9a3aad
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: first-cp-2
        namespace: shop
        uid: b9829105-347f-4242-8f94-8dd402a304f8
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-a-0
        namespace: shop
        uid: bdfa00b3-9af9-4ec0-b6be-53ec710aec12
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-0
        namespace: shop
        uid: 47bfc520-363e-4114-9ca6-218873f97870
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-1
        namespace: shop
        uid: 35c680ca-148c-47db-b211-97cdb9790e78
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: idle-cp-2
        namespace: shop
        uid: c911ea48-33e8-4c01-ba04-2893455d698f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-a-0
        namespace: shop
        uid: c5621809-01b3-48d6-adc6-87a0feb67a02
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-0
        namespace: shop
        uid: 5fdc674e-23a4-4a6d-9066-5cd2949e1578
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-1
        namespace: shop
        uid: ca337637-8432-44ea-b784-0ac389b93a00
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: imaged-cp-2
        namespace: shop
        uid: 59563e0a-0bd7-42bf-a815-0c5d20ac3de1
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-a-0
        namespace: shop
        uid: c90a1976-f873-47dd-a704-e72518701c17
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-cp-0
        namespace: shop
        uid: 143587d2-11bf-445f-8d76-6f5be85674f2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-cp-1
        namespace: shop
        uid: 9080fa1d-e45f-437d-aa9a-fde71d0adf8c
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: proposed-cp-2
        namespace: shop
        uid: fe3686f5-ccc3-41f4-9192-92ffadc56c9f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-a-0
        namespace: shop
        uid: a4baceee-115e-4fdc-a6dc-6ea83b7b9533
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-0
        namespace: shop
        uid: d33c4ea0-9ef4-4b52-a2b0-8e26c373ced6
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-1
        namespace: shop
        uid: 00daaf18-7cec-4799-abb1-b0f851750f65
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: queued-cp-2
        namespace: shop
        uid: 621f6c5a-59e1-4046-9220-a746815ac4cf
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-a-0
        namespace: shop
        uid: e4386dd8-4f6a-46df-9f61-fb673dac41a4
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-0-new
        namespace: shop
        uid: c79cd6a3-fdca-4a38-9a47-a33683651473
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-1
        namespace: shop
        uid: f1092ce7-c962-453e-9692-fbd4e6c6cbfc
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: replaced-cp-2
        namespace: shop
        uid: c21c2ed1-58d0-43ba-95bb-2a5becac22c2
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-a-0
        namespace: shop
        uid: 36f00043-3262-4ea9-af87-342abffa0b4e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-0
        namespace: shop
        uid: 8f507be5-e48e-4a7a-bb10-dcda0a6ff144
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-1
        namespace: shop
        uid: 8b1cd83b-e760-402a-b9b1-a722728955b7
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-halted-cp-2
        namespace: shop
        uid: 011b19d1-2295-4384-84bd-8a70bea7cc4f
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-a-0
        namespace: shop
        uid: 1c2e998c-5b14-443d-8ca7-615493aa0493
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-cp-0-new
        namespace: shop
        uid: 141fe9ca-6509-4515-9287-cd1245d3bb9e
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-cp-1
        namespace: shop
        uid: 4c3dc78d-f2d3-4abb-95bd-c1ea3491591a
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-incident-cp-2
        namespace: shop
        uid: 730e630c-cda4-4e3d-882a-a68396f1c288
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-a-0
        namespace: shop
        uid: fa44c8b3-5137-4f78-86d1-297306d4eb4b
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-cp-0
        namespace: shop
        uid: 138b1d55-527e-416e-98a9-d92a599623ad
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-cp-1
        namespace: shop
        uid: e27d4aae-f08a-45e6-a83b-21ca076574bf
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-slow-staging-cp-2
        namespace: shop
        uid: d5e533ad-a817-4a92-9e1e-a1fd971f41ca
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-a-0
        namespace: shop
        uid: 09553cd0-63c9-4a90-af34-bc73ded51cd3
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-0
        namespace: shop
        uid: da6ad2ba-33bf-40dd-8303-2845775ac115
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-1
        namespace: shop
        uid: d95b8e2b-c93f-4953-9b52-9fcb63d376c9
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: waits-staging-cp-2
        namespace: shop
        uid: 86b13986-f109-434f-aa8e-41e67e3e7bcd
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
- first-cp-0.shop.k8sd
- first-cp-1.shop.beside
- ended-cp-1.shop.k8sd
- canceled-cp-0.shop.k8sd
- first-cp-2.shop.beside
- ended-cp-2.shop.k8sd
- waits-moved-cp-0.shop.k8sd
- waits-continued-cp-0.shop.k8sd
- ended-a-0.shop.k8sd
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
time: "2027-01-03T02:58:44Z"
