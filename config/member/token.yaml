# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# renewToken: true. The hub's ServiceAccount may create tokens for itself, and for no other.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: windlass-member-token
  namespace: windlass-system
rules:
- apiGroups: [""]
  resources: [serviceaccounts/token]
  resourceNames: [windlass-member]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: windlass-member-token
  namespace: windlass-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: windlass-member-token
subjects:
- kind: ServiceAccount
  name: windlass-member
  namespace: windlass-system
