# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

{{- $d := .Values.dashboard | default dict }}
{{- range $d.namespaces }}
{{- if not (has . $.Values.namespaces) }}
{{- fail (printf "dashboard.namespaces has %q, which is not in namespaces; use one of %s" . (join ", " $.Values.namespaces)) }}
{{- end }}
{{- if not $d.image }}
{{- fail "the dashboard needs an image: run make deploy, or set dashboard.image, for example to registry.example.com/windlass-dashboard:v0.1.0" }}
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: windlass-dashboard
  namespace: {{ quote . }}
  labels:
    app.kubernetes.io/name: windlass-dashboard
    app.kubernetes.io/version: {{ $.Chart.AppVersion | quote }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: windlass-dashboard
  template:
    metadata:
      labels:
        app.kubernetes.io/name: windlass-dashboard
    spec:
      serviceAccountName: windlass-dashboard
      {{- range $field := list "tolerations" "nodeSelector" }}
      {{- with index $.Values $field }}
      {{- dict $field . | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
      {{- with $.Values.imagePullSecrets }}
      imagePullSecrets:
      {{- range . }}
      - name: {{ . }}
      {{- end }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      {{- $restricted := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) }}
      containers:
      - name: dashboard
        image: {{ quote $d.image }}
        args:
        - board
        - --shared
        - --namespace={{ . }}
        {{- range $d.hosts }}
        - --hosts={{ . }}
        {{- end }}
        {{- with $d.address }}
        - "--address={{ . }}"
        ports:
        - {name: http, containerPort: 8765}
        readinessProbe: # The kubelet cannot reach a loopback address.
          tcpSocket: {port: http}
        {{- end }}
        env:
        - name: GOMEMLIMIT
          valueFrom:
            resourceFieldRef:
              resource: limits.memory
        terminationMessagePolicy: FallbackToLogsOnError
        resources:
          {{- $defaults := dict "requests" (dict "cpu" "50m" "memory" "128Mi") "limits" (dict "memory" "1Gi") }}
          {{- mergeOverwrite $defaults ($d.resources | default dict) | toYaml | nindent 10 }}
        securityContext:
          {{- toYaml $restricted | nindent 10 }}
      {{- with $d.sidecar }}
      {{- mergeOverwrite (dict "name" "proxy" "securityContext" $restricted) . | list | toYaml | nindent 6 }}
      {{- end }}
{{- end }}
