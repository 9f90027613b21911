# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

{{- $d := .Values.dashboard | default dict }}
{{- range $d.namespaces }}
{{- if and $d.address $d.sidecar }}
{{- fail (printf "dashboard.address is %q, which would bypass the login of dashboard.sidecar; remove one of them" $d.address) }}
{{- end }}
{{- if and $d.address (not $d.allowFrom) }}
{{- fail (printf "dashboard.address is %q, and the dashboard has no login; set dashboard.allowFrom, for example [{podSelector: {matchLabels: {app: proxy}}}]" $d.address) }}
{{- end }}
{{- if or $d.address $d.sidecar }}
---
apiVersion: v1
kind: Service
metadata:
  name: windlass-dashboard
  namespace: {{ quote . }}
spec:
  selector:
    app.kubernetes.io/name: windlass-dashboard
  ports:
  - {name: http, port: 80, targetPort: http}
{{- end }}
{{- if $d.allowFrom }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: windlass-dashboard
  namespace: {{ quote . }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: windlass-dashboard
  policyTypes: [Ingress]
  ingress:
  - ports:
    - port: http
    from:
    {{- toYaml $d.allowFrom | nindent 4 }}
{{- end }}
{{- end }}
