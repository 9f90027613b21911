# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

tolerations: [{key: dedicated, operator: Exists}]
nodeSelector: {pool: system}
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: Exists}]}]
topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway}]
priorityClassName: system-cluster-critical
podAnnotations: {example.com/scrape: "true"}
podLabels: {team: "42"}
extraEnv:
- {name: GOMEMLIMIT, value: 1GiB}
- {name: https_proxy, value: "http://proxy.invalid:3128/"}
- {name: HTTP_PROXY, value: "http://proxy.invalid:80"}
- {name: http_proxy, valueFrom: {secretKeyRef: {name: proxy, key: url}}}
- {name: NO_PROXY, value: "direct.invalid:8080"}
extraVolumes: [{name: ca, configMap: {name: ca}}]
extraVolumeMounts: [{name: ca, mountPath: /etc/ca}]
startupProbe: {initialDelaySeconds: 1, periodSeconds: 3, timeoutSeconds: 4, failureThreshold: 5}
