# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

{apiVersion: clusterctl.cluster.x-k8s.io/v1alpha3, kind: Provider, metadata: {name: cluster-api, namespace: capi-system}, version: v1.12.0}
---
{apiVersion: v1, kind: Node, metadata: {name: admin-1}, spec: {providerID: "metal://admin-1"}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: admin, namespace: shop}
spec: {controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: admin}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: admin, namespace: shop}
spec: {version: v1.34.2, replicas: 1}
status: {replicas: 1, readyReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata: {name: admin-1, namespace: shop, labels: {cluster.x-k8s.io/cluster-name: admin, cluster.x-k8s.io/control-plane: ""}}
spec: {version: v1.34.2, providerID: "metal://admin-1"}
status:
  phase: Running
  nodeRef: {name: admin-1}
  nodeInfo: {kubeletVersion: v1.34.2, architecture: amd64}
  conditions: [{type: NodeHealthy, status: "True"}]
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: eu, namespace: shop}
spec: {controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: eu}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: eu, namespace: shop}
spec: {version: v1.34.2, replicas: 1}
status: {replicas: 1, readyReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata: {name: eu-1, namespace: shop, labels: {cluster.x-k8s.io/cluster-name: eu, cluster.x-k8s.io/control-plane: ""}}
spec: {version: v1.34.2, providerID: "metal://eu-1"}
status:
  phase: Running
  nodeRef: {name: eu-1}
  nodeInfo: {kubeletVersion: v1.34.2, architecture: amd64}
  conditions: [{type: NodeHealthy, status: "True"}]
  certificatesExpiryDate: "2026-01-04T00:00:00Z"
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: us, namespace: shop}
spec: {controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: us}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: us, namespace: shop}
spec: {version: v1.34.2, replicas: 1, kubeadmConfigSpec: {joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: pod-infra-container-image, value: pause}]}}}}
status: {replicas: 1, readyReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata: {name: us-1, namespace: shop, labels: {cluster.x-k8s.io/cluster-name: us, cluster.x-k8s.io/control-plane: ""}}
spec: {version: v1.34.2, providerID: "metal://us-1"}
status:
  phase: Running
  nodeRef: {name: us-1}
  nodeInfo: {kubeletVersion: v1.34.2, architecture: amd64}
  conditions: [{type: NodeHealthy, status: "True"}]
