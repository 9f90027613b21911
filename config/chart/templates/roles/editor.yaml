# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# For fleet operators. ManagementClusters and ClusterRepositories require windlass-registrar. Only the hub writes WorkloadClusters, Rollouts,
# ClusterUpgrades and RolloutRecords; to end a Rollout, create a Cancel action. Approvals and RolloutActions are immutable. No
# shipped role has the verb attest, which allows acting on behalf of another user (docs/tasks/approvals.md).
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-editor
rules:
- apiGroups: [fleet.windlass.dev]
  resources: [rolloutpolicies, maintenancecalendars, freezes, checks, versioncatalogs]
  verbs: [get, list, watch, create, update, patch, delete]
# Only a user who has this verb can grant it to an image pipeline. It does not restrict a user who also has update.
- apiGroups: [fleet.windlass.dev]
  resources: [versioncatalogs]
  verbs: [add-values]
- apiGroups: [fleet.windlass.dev]
  resources: [approvals, checkruns]
  verbs: [get, list, watch, create, delete]
- apiGroups: [fleet.windlass.dev]
  resources: [rolloutactions]
  verbs: [get, list, watch, create, delete, retry, skip, resume, cancel, promote, restart, rollback]
- apiGroups: [fleet.windlass.dev]
  resources: [managementclusters, clusterrepositories, workloadclusters, rollouts, clusterupgrades, rolloutrecords]
  verbs: [get, list, watch]
