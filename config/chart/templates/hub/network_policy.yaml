# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

{{- if and .Values.networkPolicyEgress (not .Values.networkPolicy) }}
{{- fail "networkPolicyEgress has no effect while networkPolicy is false; set networkPolicy to true, or remove networkPolicyEgress" }}
{{- end }}
{{- if .Values.networkPolicy }}
# Ingress is limited to metrics and kubelet probes. Egress to cloud metadata services, which issue credentials, is denied.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: windlass-hub
  namespace: windlass-system
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: windlass-hub
  policyTypes: [Ingress, Egress]
  ingress:
  - ports:
    - port: metrics
  egress:
  {{- with .Values.networkPolicyEgress }}
  {{- toYaml . | nindent 2 }}
  {{- else }}
  - to:
    - ipBlock:
        cidr: 0.0.0.0/0
        except: [169.254.0.0/16]
    - ipBlock:
        cidr: "::/0"
        except: ["fe80::/10", "fd00:ec2::254/128"]
    - namespaceSelector: {} # Cilium does not match pods by ipBlock
  {{- /* apiServerPorts may be absent with --reuse-values. Port 80 would expose cloud metadata services. */}}
  {{- $ports := ternary .Values.apiServerPorts (list 443 6443) (kindIs "slice" .Values.apiServerPorts) | toStrings }}
  {{- range .Values.extraEnv }}
  {{- $port := regexFind ":[0-9]+/?$" (.value | default "") | trimAll ":/" }}
  {{- if and (has (upper .name) (list "HTTPS_PROXY" "HTTP_PROXY")) $port (ne $port "80") }}
  {{- $ports = append $ports $port }}
  {{- end }}
  {{- end }}
  {{- with uniq $ports }}
  - ports: # nor nodes, on which the API server or a proxy runs
    {{- range . }}
    - {protocol: TCP, port: {{ . }}}
    {{- end }}
  {{- end }}
  {{- end }}
  - ports: # DNS, which some clusters serve at a link-local address
    - {protocol: UDP, port: 53}
    - {protocol: TCP, port: 53}
  {{- if or .Values.openShift (.Capabilities.APIVersions.Has "security.openshift.io/v1") }}
  - to: # OpenShift's DNS Pods listen on another port than their Service
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: openshift-dns
    ports:
    - {protocol: UDP, port: 5353}
    - {protocol: TCP, port: 5353}
  {{- end }}
{{- end }}
