# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: $NAME, namespace: shop, labels: {name: $NAME}}
spec:
  controlPlaneEndpoint: {host: 10.77.0.1, port: $PORT}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: $NAME-cp}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: SandboxMachineTemplate
metadata: {name: $NAME, namespace: shop}
spec: {template: {spec: {image: os-jan}}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: $NAME-cp
  namespace: shop
  annotations: {controlplane.cluster.x-k8s.io/skip-coredns: ""}
spec:
  replicas: 1
  version: $VERSION
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: SandboxMachineTemplate, name: $NAME}
  kubeadmConfigSpec:
    clusterConfiguration:
      imageRepository: 10.77.0.1:5000
      # As in Canonical Kubernetes. The first drain after a refresh of the control plane then starts before there is a leader.
      controllerManager: {extraArgs: [{name: leader-elect-lease-duration, value: 30s}]}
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
kind: MachineDeployment
metadata: {name: $NAME-workers, namespace: shop}
spec:
  clusterName: $NAME
  replicas: 2
  template:
    spec:
      clusterName: $NAME
      version: $WORKER_VERSION
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: $NAME}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: SandboxMachineTemplate, name: $NAME}
