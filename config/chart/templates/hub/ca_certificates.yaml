# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

{{- with .Values.extraCACertificates }}
{{- if contains "PRIVATE KEY-----" . }}
{{- fail "extraCACertificates has a private key, which would be stored in a ConfigMap; use only certificates in PEM format" }}
{{- end }}
{{- $whole := regexFindAll "(?m)^-----BEGIN CERTIFICATE-----[ \\t\\r]*\\n[A-Za-z0-9+/=\\s]+\\n-----END CERTIFICATE-----" . -1 }}
{{- if or (not $whole) (ne (len $whole) (len (regexFindAll "-----BEGIN" . -1))) }}
{{- fail "extraCACertificates is not in PEM format; use only certificates, each from -----BEGIN CERTIFICATE----- to -----END CERTIFICATE-----, with its line breaks" }}
{{- end }}
{{- $d := $.Values.dashboard | default dict }}
{{- $namespaces := list "windlass-system" }}
{{- if and $d.sidecar $d.namespaces }}
{{- $namespaces = concat $namespaces $d.namespaces | uniq }}
{{- end }}
{{- range $namespaces }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: windlass-extra-ca
  namespace: {{ quote . }}
data:
  ca.crt: {{ quote $.Values.extraCACertificates }}
{{- end }}
{{- end }}
