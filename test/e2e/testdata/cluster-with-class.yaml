# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: SandboxClusterTemplate
metadata: {name: $NAME, namespace: shop}
spec: {template: {spec: {controlPlaneEndpoint: {host: 10.77.0.1, port: $PORT}}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: SandboxMachineTemplate
metadata: {name: $NAME, namespace: shop}
spec: {template: {spec: {image: unset}}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata: {name: $NAME, namespace: shop}
spec:
  template:
    metadata:
      annotations: {controlplane.cluster.x-k8s.io/skip-coredns: ""}
    spec:
      kubeadmConfigSpec:
        clusterConfiguration:
          encryptionAlgorithm: ECDSA-P256
          imageRepository: 10.77.0.1:5000
          etcd: {local: {imageTag: 3.6.0-0}}
        initConfiguration:
          nodeRegistration: {ignorePreflightErrors: [ImagePull, SystemVerification, Swap]}
          skipPhases: [addon/coredns]
        joinConfiguration:
          nodeRegistration: {ignorePreflightErrors: [ImagePull, SystemVerification, Swap]}
        preKubeadmCommands: [cat /etc/kube-proxy.yaml >> /run/kubeadm/kubeadm.yaml]
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: $NAME, namespace: shop}
spec:
  template:
    spec:
      joinConfiguration:
        nodeRegistration: {ignorePreflightErrors: [SystemVerification, Swap]}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: $NAME, namespace: shop}
spec:
  infrastructure:
    templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: SandboxClusterTemplate, name: $NAME}
    naming: {template: "{{ .cluster.name }}"}
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: $NAME}
    naming: {template: "{{ .cluster.name }}-cp"}
    machineInfrastructure:
      templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: SandboxMachineTemplate, name: $NAME}
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: $NAME}
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: SandboxMachineTemplate, name: $NAME}
  variables:
  - {name: image, required: true, schema: {openAPIV3Schema: {type: string}}}
  patches:
  - name: image
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: SandboxMachineTemplate
        matchResources: {controlPlane: true, machineDeploymentClass: {names: [worker]}}
      jsonPatches: [{op: replace, path: /spec/template/spec/image, valueFrom: {variable: image}}]
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: $NAME, namespace: shop, labels: {name: $NAME}}
spec:
  topology:
    classRef: {name: $NAME}
    version: $VERSION
    variables: [{name: image, value: os-jan}]
    controlPlane: {replicas: 1}
    workers:
      machineDeployments:
      - {class: worker, name: workers, replicas: 2, variables: {overrides: [{name: image, value: worker-jan}]}}
