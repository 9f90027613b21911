# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# Always, and in all namespaces: who this cluster is, and whether controllers that refresh machines run here.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-member
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [list]
- apiGroups: [""]
  resources: [namespaces]
  resourceNames: [kube-system]
  verbs: [get]
---
# Always: what Cluster API says of clusters and machines.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-member-read
rules:
- apiGroups: [cluster.x-k8s.io]
  resources: [clusters, machines, machinesets, machinedeployments, machinepools]
  verbs: [list, watch]
- apiGroups: [cluster.x-k8s.io]
  resources: [clusters] # the hub asks for one by name before it takes it for gone
  verbs: [get]
- apiGroups: [controlplane.cluster.x-k8s.io]
  resources: ["*"]
  verbs: [list, watch]
---
# access: Upgrade. Marks on owners and machines, the claim on Clusters: annotations, by patch.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-member-upgrade
rules:
- apiGroups: [cluster.x-k8s.io]
  resources: [clusters, machines]
  verbs: [patch]
- apiGroups: [cluster.x-k8s.io]
  resources: [machinedeployments]
  verbs: [get, patch]
- apiGroups: [controlplane.cluster.x-k8s.io]
  resources: [ck8scontrolplanes]
  verbs: [get, patch]
---
# access: Upgrade, refresh: Provider. Events are where the controllers that refresh a machine say why it failed.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-member-provider
rules:
- apiGroups: [cluster.x-k8s.io]
  resources: [machines]
  verbs: [get]
- apiGroups: [""]
  resources: [events]
  verbs: [list]
---
# access: Upgrade, refresh: K8sd, engine: Hub. The hub's engine keeps its lock in a ConfigMap and tells what it does in events. It
# needs windlass-member-secrets, too.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-member-k8sd
rules:
- apiGroups: [cluster.x-k8s.io]
  resources: [machines]
  verbs: [get]
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, create, delete]
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create]
---
# access: Upgrade, clusterAPI: true. The verb replace is no request: writes.yaml lets who has it set the version of a Cluster, a control
# plane or a pool, for which Cluster API then replaces the machines, and the machine template, which must exist. writes.yaml also limits
# deletions to control plane machines without a Node, which keep a corrected template from being rolled out.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-member-cluster-api
rules:
- apiGroups: [cluster.x-k8s.io]
  resources: [clusters]
  verbs: [replace]
- apiGroups: [cluster.x-k8s.io]
  resources: [machines]
  verbs: [delete]
- apiGroups: [controlplane.cluster.x-k8s.io]
  resources: ["*"]
  verbs: [get, patch]
- apiGroups: [infrastructure.cluster.x-k8s.io]
  resources: ["*"]
  verbs: [get]
---
# The way to the nodes of workload clusters, to drain them and to ask their k8sd: the kubeconfig and the token of each cluster.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-member-secrets
rules:
- apiGroups: [""]
  resources: [secrets]
  verbs: [get]
