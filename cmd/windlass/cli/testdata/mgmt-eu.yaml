# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# The fields that windlass inventory reads, for three clusters.
apiVersion: v1
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    labels: {cluster.x-k8s.io/cluster-name: eu-1}
    name: eu-1
    namespace: shop
  spec:
    controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: CK8sControlPlane, name: eu-1}
- apiVersion: controlplane.cluster.x-k8s.io/v1beta2
  kind: CK8sControlPlane
  metadata:
    labels: {cluster.x-k8s.io/cluster-name: eu-1}
    name: eu-1
    namespace: shop
  spec: {replicas: 3, version: v1.33.4}
  status: {readyReplicas: 3, replicas: 3}
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    labels: {cluster.x-k8s.io/cluster-name: eu-1, cluster.x-k8s.io/control-plane: ''}
    name: eu-1-cp-0
    namespace: shop
  spec: {clusterName: eu-1, version: v1.33.4}
  status:
    conditions:
    - {status: 'True', type: NodeReady}
    - {status: 'True', type: NodeHealthy}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
    nodeRef: {name: eu-1-cp-0}
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    labels: {cluster.x-k8s.io/cluster-name: eu-1, cluster.x-k8s.io/control-plane: ''}
    name: eu-1-cp-1
    namespace: shop
  spec: {clusterName: eu-1, version: v1.33.4}
  status:
    conditions:
    - {status: 'True', type: NodeReady}
    - {status: 'True', type: NodeHealthy}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
    nodeRef: {name: eu-1-cp-1}
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    labels: {cluster.x-k8s.io/cluster-name: eu-1, cluster.x-k8s.io/control-plane: ''}
    name: eu-1-cp-2
    namespace: shop
  spec: {clusterName: eu-1, version: v1.33.4}
  status:
    conditions:
    - {status: 'True', type: NodeReady}
    - {status: 'True', type: NodeHealthy}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
    nodeRef: {name: eu-1-cp-2}
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    labels: {cluster.x-k8s.io/cluster-name: eu-2}
    name: eu-2
    namespace: shop
  spec:
    controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: eu-2}
- apiVersion: controlplane.cluster.x-k8s.io/v1beta2
  kind: KubeadmControlPlane
  metadata:
    labels: {cluster.x-k8s.io/cluster-name: eu-2}
    name: eu-2
    namespace: shop
  spec: {replicas: 1, version: v1.33.4}
  status: {readyReplicas: 1, replicas: 1}
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    labels: {cluster.x-k8s.io/cluster-name: eu-2, cluster.x-k8s.io/control-plane: ''}
    name: eu-2-cp-0
    namespace: shop
  spec: {clusterName: eu-2, version: v1.33.4}
  status:
    conditions:
    - {status: 'False', type: NodeReady}
    - {status: 'True', type: NodeHealthy}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
    nodeRef: {name: eu-2-cp-0}
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    labels: {cluster.x-k8s.io/cluster-name: eu-3}
    name: eu-3
    namespace: shop
  spec:
    controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: eu-3}
- apiVersion: controlplane.cluster.x-k8s.io/v1beta2
  kind: KubeadmControlPlane
  metadata:
    labels: {cluster.x-k8s.io/cluster-name: eu-3}
    name: eu-3
    namespace: shop
  spec: {replicas: 1, version: v1.32.8}
  status: {readyReplicas: 1, replicas: 1}
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    labels: {cluster.x-k8s.io/cluster-name: eu-3, cluster.x-k8s.io/control-plane: ''}
    name: eu-3-cp-0
    namespace: shop
  spec: {clusterName: eu-3, version: v1.32.8}
  status:
    conditions:
    - {status: 'True', type: NodeReady}
    - {status: 'True', type: NodeHealthy}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.32.8}
    nodeRef: {name: eu-3-cp-0}
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachinePool
  metadata:
    labels: {cluster.x-k8s.io/cluster-name: eu-3}
    name: eu-3-spot
    namespace: shop
  spec: {clusterName: eu-3, replicas: 4}
  status: {phase: Running, replicas: 4, readyReplicas: 4}
kind: List
