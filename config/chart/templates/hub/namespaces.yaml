# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# Namespaces for ManagementClusters. They are kept when the chart is uninstalled.
{{- range .Values.namespaces }}
{{- if ne . $.Release.Namespace }}
---
apiVersion: v1
kind: Namespace
metadata:
  name: {{ . }}
  annotations:
    helm.sh/resource-policy: keep
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: windlass-hub-secrets
  namespace: {{ . }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: windlass-hub-secrets
subjects:
- kind: ServiceAccount
  name: windlass-hub
  namespace: windlass-system
{{- end }}
