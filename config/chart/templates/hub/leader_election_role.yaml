# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# Permissions for leader election.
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
# Every user may read the Lease, so that windlass status can report a missing leader. It contains only a pod name and a time.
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
