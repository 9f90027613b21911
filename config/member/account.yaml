# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# This directory has the hub's ServiceAccount and RBAC permissions in a management cluster. `windlass register` applies the
# objects that a registration needs, or writes them to a file with --member-out. It adds a suffix to each name, so that
# registrations share nothing but the namespace.
apiVersion: v1
kind: Namespace
metadata:
  name: windlass-system
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: windlass-member
  namespace: windlass-system
---
# The other roles are bound in the same way; in the namespaces of a registration, if it has some.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: windlass-member
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: windlass-member
subjects:
- kind: ServiceAccount
  name: windlass-member
  namespace: windlass-system
