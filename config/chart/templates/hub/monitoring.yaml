# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

{{- with .Values.monitoring }}
{{- if .serviceMonitor }}
apiVersion: v1
kind: Service
metadata:
  name: windlass-hub
  namespace: windlass-system
  labels:
    app.kubernetes.io/name: windlass-hub
spec:
  clusterIP: None
  selector:
    app.kubernetes.io/name: windlass-hub
  ports:
  - name: metrics
    port: 8443
    targetPort: metrics
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: windlass-hub
  namespace: windlass-system
  {{- with .labels }}
  labels:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: windlass-hub
  endpoints:
  - port: metrics
    scheme: https
    honorLabels: true # the label namespace is that of each fleet, not that of the hub
    bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
    tlsConfig:
      insecureSkipVerify: true # each replica makes its own certificate when it starts
{{- end }}
{{- if .alerts }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: windlass
  namespace: windlass-system
  {{- with .labels }}
  labels:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- $.Files.Get "files/alerts.yaml" | nindent 2 }}
{{- end }}
{{- if .dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: windlass-dashboard
  namespace: windlass-system
  labels:
    grafana_dashboard: "1" # by which Grafana's sidecar finds it
data:
  windlass.json: |
    {{- $.Files.Get "files/dashboard.json" | nindent 4 }}
{{- end }}
{{- end }}
