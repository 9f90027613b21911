# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# Always, cluster-wide: the cluster's identity, and the Lease of the Canonical Kubernetes providers.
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
# The rest is optional: the release of Cluster API, and the provider IDs that show whether this is also a workload cluster.
- apiGroups: [clusterctl.cluster.x-k8s.io]
  resources: [providers]
  resourceNames: [cluster-api]
  verbs: [list]
- apiGroups: [operator.cluster.x-k8s.io]
  resources: [coreproviders]
  resourceNames: [cluster-api]
  verbs: [list]
- apiGroups: [apps]
  resources: [deployments]
  resourceNames: [capi-controller-manager]
  verbs: [list]
- apiGroups: [""]
  resources: [nodes]
  verbs: [list]
---
# Always: read access to Cluster API objects.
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
- apiGroups: [infrastructure.cluster.x-k8s.io]
  resources: [azuremanagedcontrolplanes, azureasomanagedcontrolplanes, gcpmanagedcontrolplanes]
  verbs: [list, watch]
- apiGroups: [bootstrap.cluster.x-k8s.io]
  resources: [ck8sconfigtemplates] # optional: which snap new workers install, and whether they hold it
  verbs: [get]
---
# access: Upgrade. Patches of annotations on Clusters, node groups and Machines.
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
# access: Upgrade, setWorkerRelease: true. The custom verb set-release is checked by writes.yaml: it allows changing the annotation in
# the machine template that selects the snap of new workers.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-member-worker-release
rules:
- apiGroups: [cluster.x-k8s.io]
  resources: [machinedeployments]
  verbs: [set-release]
---
# access: Upgrade, refresh: Provider. The providers report the cause of a failed refresh in events.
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
# access: Upgrade, refresh: K8sd, engine: Hub. The engine keeps its lock in a ConfigMap and records events. It also needs
# windlass-member-secrets.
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
# access: Upgrade, clusterAPI: true, with workloadAccess. A KubeadmConfig can hold a join token of its workload cluster.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-member-kubeadm-configs
rules:
- apiGroups: [bootstrap.cluster.x-k8s.io]
  resources: [kubeadmconfigs] # to find removed flags of MachinePools
  verbs: [get]
---
# access: Upgrade, clusterAPI: true. The custom verb replace is checked by writes.yaml: it allows setting the version and machine
# template of a Cluster, control plane or pool. writes.yaml also limits deletions to control plane machines without a Node, which
# block the rollout of a corrected template.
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
- apiGroups: [infrastructure.cluster.x-k8s.io]
  resources: [azuremanagedcontrolplanes, azureasomanagedcontrolplanes, gcpmanagedcontrolplanes]
  verbs: [patch]
- apiGroups: [cluster.x-k8s.io]
  resources: [machinepools]
  verbs: [get, patch]
- apiGroups: [bootstrap.cluster.x-k8s.io]
  resources: [k0sworkerconfigtemplates, kthreesconfigtemplates, k0sworkerconfigs, kthreesconfigs] # to find a pinned version
  verbs: [get]
- apiGroups: [bootstrap.cluster.x-k8s.io]
  resources: [eksconfigtemplates, kubeadmconfigtemplates, rke2configtemplates, talosconfigtemplates] # to verify values
  verbs: [get]
- apiGroups: [cluster.x-k8s.io]
  resources: [clusterclasses] # to find a fixed node image
  verbs: [get]
- apiGroups: [vmware.infrastructure.cluster.x-k8s.io]
  resources: [vspheremachinetemplates] # likewise, in vSphere's supervisor mode
  verbs: [get]
# The rest is to check the GitOps tool before a commit.
- apiGroups: [helm.toolkit.fluxcd.io]
  resources: [helmreleases]
  verbs: [get]
- apiGroups: [""]
  resources: [configmaps] # valuesFrom of a HelmRelease
  verbs: [get]
- apiGroups: [kustomize.toolkit.fluxcd.io]
  resources: [kustomizations]
  verbs: [get]
- apiGroups: [source.toolkit.fluxcd.io]
  resources: [gitrepositories]
  verbs: [get]
- apiGroups: [argoproj.io]
  resources: [applications]
  verbs: [get]
---
# register --gitops-namespaces. It is bound in namespaces without clusters, such as flux-system, to check the GitOps tool.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-member-gitops
rules:
- apiGroups: [helm.toolkit.fluxcd.io]
  resources: [helmreleases]
  verbs: [get]
- apiGroups: [""]
  resources: [configmaps] # valuesFrom of a HelmRelease
  verbs: [get]
- apiGroups: [kustomize.toolkit.fluxcd.io]
  resources: [kustomizations]
  verbs: [get]
- apiGroups: [source.toolkit.fluxcd.io]
  resources: [gitrepositories]
  verbs: [get]
- apiGroups: [argoproj.io]
  resources: [applications]
  verbs: [get]
---
# access: Upgrade, clusterAPI: true, rollbackPatches: true. The custom verb rollback-patch is checked by writes.yaml: it allows
# setting an earlier patch of the same minor version, unless a topology owns the object.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-member-rollback-patches
rules:
- apiGroups: [cluster.x-k8s.io]
  resources: [machinedeployments]
  verbs: [rollback-patch]
- apiGroups: [controlplane.cluster.x-k8s.io]
  resources: [kubeadmcontrolplanes]
  verbs: [rollback-patch]
---
# The kubeconfig and node token of each workload cluster, to drain nodes and call k8sd.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-member-secrets
rules:
- apiGroups: [""]
  resources: [secrets]
  verbs: [get]
