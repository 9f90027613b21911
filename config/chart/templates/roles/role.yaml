---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-hub
rules:
- apiGroups:
  - ""
  resources:
  - nodes
  verbs:
  - list
- apiGroups:
  - admissionregistration.k8s.io
  resources:
  - validatingadmissionpolicies
  - validatingadmissionpolicybindings
  verbs:
  - list
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - unknown-fields.approvals.fleet.windlass.dev
  - unknown-fields.checks.fleet.windlass.dev
  - unknown-fields.clusterrepositories.fleet.windlass.dev
  - unknown-fields.freezes.fleet.windlass.dev
  - unknown-fields.maintenancecalendars.fleet.windlass.dev
  - unknown-fields.managementclusters.fleet.windlass.dev
  - unknown-fields.rolloutactions.fleet.windlass.dev
  - unknown-fields.rolloutpolicies.fleet.windlass.dev
  - unknown-fields.versioncatalogs.fleet.windlass.dev
  - windlass-acts
  - windlass-checkruns
  - windlass-freezes
  - windlass-hub-secrets
  - windlass-pipelines
  - windlass-registrars
  - windlass-verbs
  resources:
  - validatingadmissionpolicies
  - validatingadmissionpolicybindings
  verbs:
  - get
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - windlass-acts
  resources:
  - validatingadmissionpolicies
  - validatingadmissionpolicybindings
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - list
- apiGroups:
  - apiextensions.k8s.io
  resourceNames:
  - approvals.fleet.windlass.dev
  - checkruns.fleet.windlass.dev
  - checks.fleet.windlass.dev
  - clusterrepositories.fleet.windlass.dev
  - clusterupgrades.fleet.windlass.dev
  - freezes.fleet.windlass.dev
  - maintenancecalendars.fleet.windlass.dev
  - managementclusters.fleet.windlass.dev
  - rolloutactions.fleet.windlass.dev
  - rolloutpolicies.fleet.windlass.dev
  - rolloutrecords.fleet.windlass.dev
  - rollouts.fleet.windlass.dev
  - versioncatalogs.fleet.windlass.dev
  - workloadclusters.fleet.windlass.dev
  resources:
  - customresourcedefinitions
  verbs:
  - get
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
  - patch
- apiGroups:
  - fleet.windlass.dev
  resources:
  - approvals
  - checks
  - freezes
  - maintenancecalendars
  - managementclusters
  - rolloutactions
  - rolloutpolicies
  - versioncatalogs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - fleet.windlass.dev
  resources:
  - approvals/status
  - checkruns/status
  - checks/status
  - clusterrepositories/status
  - clusterupgrades/status
  - freezes/status
  - maintenancecalendars/status
  - managementclusters/status
  - rolloutactions/status
  - rolloutpolicies/status
  - rollouts/status
  - versioncatalogs/status
  - workloadclusters/status
  verbs:
  - patch
- apiGroups:
  - fleet.windlass.dev
  resources:
  - checkruns
  - clusterupgrades
  - rollouts
  - workloadclusters
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - fleet.windlass.dev
  resources:
  - clusterrepositories
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - fleet.windlass.dev
  resources:
  - rolloutrecords
  verbs:
  - create
  - delete
  - get
  - list
  - watch
