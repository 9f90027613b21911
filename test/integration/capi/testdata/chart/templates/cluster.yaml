# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
{{- define "templateName"}}{{.name}}-{{toJson .node | sha256sum | trunc 8}}{{end}}
{{- $cluster := .Release.Name}}
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: {{$cluster}}, labels: {gitops: helm}}
spec:
  clusterNetwork: {services: {cidrBlocks: ["10.128.0.0/12"]}, pods: {cidrBlocks: ["192.168.0.0/16"]}, serviceDomain: cluster.local}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: {{$cluster}}-cp}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevCluster, name: {{$cluster}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevCluster
metadata: {name: {{$cluster}}}
spec: {backend: {inMemory: {}}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: {{$cluster}}-cp}
spec:
  replicas: 1
  version: v{{.Values.kubernetesVersion}}
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachineTemplate, name: {{include "templateName" .Values.controlPlane}}}
  kubeadmConfigSpec: {clusterConfiguration: {apiServer: {certSANs: [localhost, 127.0.0.1]}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: {{$cluster}}}
spec: {template: {spec: {joinConfiguration: {nodeRegistration: {criSocket: "unix:///var/run/containerd/containerd.sock"}}}}}
{{- range .Values.pools}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: {{$cluster}}-{{.name}}}
spec:
  clusterName: {{$cluster}}
  replicas: 1
  selector: {matchLabels: {pool: {{.name}}}}
  rollout: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: {{.maxSurge}}, maxUnavailable: {{sub 1 .maxSurge}}}}}
  template:
    metadata: {labels: {pool: {{.name}}}}
    spec:
      clusterName: {{$cluster}}
      version: v{{$.Values.kubernetesVersion}}
      bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: {{$cluster}}}}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachineTemplate, name: {{include "templateName" .}}}
{{- end}}
{{- range append .Values.pools .Values.controlPlane}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevMachineTemplate
metadata:
  name: {{include "templateName" .}}
  annotations: {helm.sh/resource-policy: keep} # The previous MachineSets still refer to it after an upgrade.
spec: {template: {metadata: {annotations: {{toJson .node}}}, spec: {backend: {inMemory: {}}}}}
{{- end}}
