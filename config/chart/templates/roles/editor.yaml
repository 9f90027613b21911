# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# For people who run the fleet. ManagementClusters are written with windlass-registrar. WorkloadClusters, Rollouts,
# ClusterUpgrades and RolloutRecords are the hub's: nobody else writes or deletes them. To end a Rollout is the RolloutAction
# Cancel. An Approval and a RolloutAction never change. The verb attest, to act in the name of others, is in no shipped role: see
# docs/approvals.md.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-editor
rules:
- apiGroups: [fleet.windlass.dev]
  resources: [rolloutpolicies, maintenancecalendars, freezes]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [fleet.windlass.dev]
  resources: [approvals]
  verbs: [get, list, watch, create, delete]
- apiGroups: [fleet.windlass.dev]
  resources: [rolloutactions]
  verbs: [get, list, watch, create, delete, retry, skip, resume, cancel, promote, restart]
- apiGroups: [fleet.windlass.dev]
  resources: [managementclusters, workloadclusters, rollouts, clusterupgrades, rolloutrecords]
  verbs: [get, list, watch]
