# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# Read access to all Windlass resources, but not to Secrets.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-viewer
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups: [fleet.windlass.dev]
  resources:
  - managementclusters
  - clusterrepositories
  - workloadclusters
  - rolloutpolicies
  - maintenancecalendars
  - freezes
  - approvals
  - rolloutactions
  - rollouts
  - rolloutrecords
  - clusterupgrades
  - checks
  - versioncatalogs
  - checkruns
  verbs: [get, list, watch]
