# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# For users who register Git repositories and management clusters, and set access and minApprovals. Do not bind it to policy authors, who could
# lower minApprovals for their own changes.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-registrar
rules:
- apiGroups: [fleet.windlass.dev]
  resources: [managementclusters, clusterrepositories]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [fleet.windlass.dev]
  resources: [workloadclusters, clusterupgrades] # register and unregister report the clusters, and refuse to interrupt an upgrade
  verbs: [list]
- apiGroups: [""]
  resources: [secrets] # the hub's credentials; update and patch would also show those of others
  verbs: [create, delete] # the admission policy windlass-registrars refuses the deletions that would show them
