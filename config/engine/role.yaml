# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# `windlass register` applies this directory for engine: Agent. Without a hub, use kustomize (docs/platforms/engine-alone.md).

# Patches of annotations on Machines and node groups.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-engine
rules:
- apiGroups: [cluster.x-k8s.io]
  resources: [machinesets]
  verbs: [list, watch]
- apiGroups: [cluster.x-k8s.io]
  resources: [clusters]
  verbs: [get, list, watch]
- apiGroups: [cluster.x-k8s.io]
  resources: [machines, machinedeployments]
  verbs: [get, list, watch, patch]
- apiGroups: [controlplane.cluster.x-k8s.io]
  resources: [ck8scontrolplanes] # windlass register --engine-control-plane-kinds adds others
  verbs: [get, list, watch, patch]
- apiGroups: [coordination.k8s.io]
  resources: [leases] # They show whether Canonical's controllers are installed.
  resourceNames: [6b2b21b1.k8s.io, 148fa072.controlplane.cluster.x-k8s.io]
  verbs: [list]
---
# Namespaced permissions: binding.yaml grants them in each namespace with clusters.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-engine-nodes
rules:
- apiGroups: [""]
  resources: [secrets] # <cluster>-kubeconfig and <cluster>-token, by name
  verbs: [get]
- apiGroups: [""]
  resources: [configmaps] # <cluster>-cp-inplace-upgrade-lock
  verbs: [get, create, delete]
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: windlass-engine
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: windlass-engine
subjects:
- kind: ServiceAccount
  name: windlass-engine
  namespace: windlass-system
---
# Permissions for leader election.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: windlass-engine-lease
  namespace: kube-system
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [windlass-engine]
  verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: windlass-engine-lease
  namespace: kube-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: windlass-engine-lease
subjects:
- kind: ServiceAccount
  name: windlass-engine
  namespace: windlass-system
