# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

{{- if ne .Release.Namespace "windlass-system" }}
{{- fail "the hub runs in the namespace windlass-system: add --namespace windlass-system --create-namespace" }}
{{- end }}
{{- if not .Values.local }}
{{- if not (and .Values.image.repository (or .Values.image.tag .Values.image.digest)) }}
{{- fail "the hub needs an image: set image.repository, and image.tag or image.digest" }}
{{- end }}
{{- /* With helm upgrade --reuse-values, the values that an earlier chart did not have are nil. */}}
{{- if hasKey (.Values.podLabels | default dict) "app.kubernetes.io/name" }}
{{- fail "podLabels sets app.kubernetes.io/name, but the Deployment selects its Pods by this label; use another key" }}
{{- end }}
{{- $annotations := .Values.podAnnotations | default dict }}
{{- $env := .Values.extraEnv | default list }}
{{- $volumes := .Values.extraVolumes | default list }}
{{- $mounts := .Values.extraVolumeMounts | default list }}
{{- with .Values.extraCACertificates }}
{{- /* The hub reads the certificates once, so a change must replace its Pods. */}}
{{- $annotations = merge (dict "checksum/extra-ca" (sha256sum .)) $annotations }}
{{- $env = append $env (dict "name" "WINDLASS_EXTRA_CA_FILE" "value" "/etc/windlass-extra-ca/ca.crt") }}
{{- $volumes = append $volumes (dict "name" "windlass-extra-ca" "configMap" (dict "name" "windlass-extra-ca")) }}
{{- $mounts = append $mounts (dict "name" "windlass-extra-ca" "mountPath" "/etc/windlass-extra-ca" "readOnly" true) }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: windlass-hub
  namespace: windlass-system
  labels:
    app.kubernetes.io/name: windlass-hub
    app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      app.kubernetes.io/name: windlass-hub
  template:
    metadata:
      labels:
        app.kubernetes.io/name: windlass-hub
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with $annotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: windlass-hub
      {{- range $field := list "tolerations" "nodeSelector" "affinity" "topologySpreadConstraints" "priorityClassName" }}
      {{- with index $.Values $field }}
      {{- dict $field . | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
      {{- if not .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: windlass-hub
        matchLabelKeys: [pod-template-hash] # the Pods that an update replaces do not count
      {{- end }}
      {{- with $volumes }}
      volumes:
      {{- toYaml . | nindent 6 }}
      {{- end }}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
      {{- range . }}
      - name: {{ . }}
      {{- end }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: hub
        image: {{ .Values.image.repository }}{{ with .Values.image.tag }}:{{ . }}{{ else }}@{{ .Values.image.digest }}{{ end }}
        args:
        - --hub-id={{ .Values.hubID }}
        {{- range .Values.args }}
        - {{ . | quote }}
        {{- end }}
        env:
        {{- $names := list }}
        {{- range .Values.extraEnv }}
        {{- $names = append $names .name }}
        {{- end }}
        {{- if not (has "GOMEMLIMIT" $names) }}
        - name: GOMEMLIMIT # Go cleans up more often when it gets near
          valueFrom:
            resourceFieldRef:
              resource: limits.memory
        {{- end }}
        {{- with $env }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- with $mounts }}
        volumeMounts:
        {{- toYaml . | nindent 8 }}
        {{- end }}
        ports:
        - name: metrics
          containerPort: 8443
        - name: health
          containerPort: 8081
        terminationMessagePolicy: FallbackToLogsOnError
        startupProbe:
          httpGet:
            path: /healthz
            port: health
          {{- mergeOverwrite (dict "periodSeconds" 2 "failureThreshold" 150) (.Values.startupProbe | default dict) | toYaml | nindent 10 }}
        livenessProbe:
          httpGet:
            path: /healthz
            port: health
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
        resources:
          {{- /* In MiB; see docs/operations/sizing.md. The limit allows for the largest accepted response of a cluster. */}}
          {{- $need := add 128 .Values.fleet.managementClusters (div .Values.fleet.machines 32) }}
          {{- $request := dict "memory" (printf "%dMi" $need) }}
          {{- $limit := dict "memory" (printf "%dMi" (max 4096 (mul 2 $need))) }}
          {{- mergeOverwrite (dict "requests" $request "limits" $limit) (.Values.resources | default dict) | toYaml | nindent 10 }}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
{{- end }}
