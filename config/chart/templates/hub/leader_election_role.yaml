# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# What the hub needs in its own namespace: the Lease that says which replica leads.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: windlass-hub-leader-election
  namespace: windlass-system
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, create, update]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create, patch]
---
# windlass status tells all its users when no replica leads. The Lease contains only the name of a pod and a time.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: windlass-hub-lease-reader
  namespace: windlass-system
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [windlass-hub]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: windlass-hub-lease-reader
  namespace: windlass-system
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: windlass-hub-lease-reader}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:authenticated"}
