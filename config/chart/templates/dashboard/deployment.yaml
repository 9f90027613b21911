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
{{- /* --reuse-values and a pinned image keep the dashboard of an earlier release, which does not start with the flag for probes. */}}
{{- $digest := index $.Chart.Annotations "fleet.windlass.dev/dashboard-digest" }}
{{- $probes := or (hasSuffix $digest $d.image) (hasSuffix (print ":v" $.Chart.AppVersion) $d.image) }}
{{- $ca := and $d.sidecar $.Values.extraCACertificates }}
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
      {{- with $ca }}
      annotations:
        checksum/extra-ca: {{ sha256sum . | quote }}
      {{- end }}
    spec:
      serviceAccountName: windlass-dashboard
      {{- /* A quota often limits the system classes to some namespaces. */}}
      {{- $inherited := $.Values.priorityClassName | default "" }}
      {{- with $d.priorityClassName | default (ternary "" $inherited (hasPrefix "system-" $inherited)) }}
      priorityClassName: {{ quote . }}
      {{- end }}
      {{- if $ca }}
      volumes:
      - name: windlass-extra-ca
        configMap: {name: windlass-extra-ca}
      {{- end }}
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
        {{- end }}
        {{- if $probes }}
        - --health-probe-bind-address=:8766
        livenessProbe:
          httpGet: {path: /healthz, port: 8766}
          timeoutSeconds: 5
          failureThreshold: 6
        readinessProbe:
          httpGet: {path: /healthz, port: 8766}
          timeoutSeconds: 5
        {{- else if $d.address }}
        readinessProbe:
          tcpSocket: {port: http}
        {{- end }}
        {{- if $d.address }}
        ports:
        - {name: http, containerPort: 8765}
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
      {{- /* runAsNonRoot rejects an image without a numeric user. OpenShift assigns a UID, and rejects any other. */}}
      {{- if not (or $.Values.openShift ($.Capabilities.APIVersions.Has "security.openshift.io/v1")) }}
      {{- $_ := set $restricted "runAsUser" 65532 }}
      {{- end }}
      {{- $sidecar := mergeOverwrite (dict "name" "proxy" "securityContext" $restricted) (deepCopy .) }}
      {{- if $ca }}
      {{- $mount := dict "name" "windlass-extra-ca" "mountPath" "/etc/windlass-extra-ca" "readOnly" true }}
      {{- $_ := set $sidecar "volumeMounts" (append (.volumeMounts | default list) $mount) }}
      {{- $names := list }}
      {{- range .env }}
      {{- $names = append $names .name }}
      {{- end }}
      {{- if not (or (has "SSL_CERT_FILE" $names) (has "SSL_CERT_DIR" $names)) }}
      {{- $directories := dict "name" "SSL_CERT_DIR" "value" "/etc/ssl/certs:/etc/windlass-extra-ca" }}
      {{- $_ := set $sidecar "env" (append (.env | default list) $directories) }}
      {{- end }}
      {{- end }}
      {{- list $sidecar | toYaml | nindent 6 }}
      {{- end }}
{{- end }}
