# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# Permissions to authenticate and authorize requests for metrics.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-hub-metrics
rules:
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]
- apiGroups: [authorization.k8s.io]
  resources: [subjectaccessreviews]
  verbs: [create]
