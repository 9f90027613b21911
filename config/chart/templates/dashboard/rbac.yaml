# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

{{- $d := .Values.dashboard | default dict }}
{{- range $d.namespaces }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: windlass-dashboard
  namespace: {{ quote . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: windlass-dashboard
  namespace: {{ quote . }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: windlass-viewer}
subjects:
- {kind: ServiceAccount, name: windlass-dashboard, namespace: {{ quote . }}}
{{- end }}
{{- with $d.namespaces }}
---
# These Freezes apply to every namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: windlass-dashboard-freezes
  namespace: windlass-system
rules:
- apiGroups: [fleet.windlass.dev]
  resources: [freezes]
  verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: windlass-dashboard-freezes
  namespace: windlass-system
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: windlass-dashboard-freezes}
subjects:
{{- range . }}
- {kind: ServiceAccount, name: windlass-dashboard, namespace: {{ quote . }}}
{{- end }}
{{- end }}
