# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
#
# A workload cluster in memory, with a ClusterClass of its own or without one. Machines start as soon as their objects are there.
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevMachineTemplate
metadata: {name: {{.Name}}, namespace: {{.Namespace}}}
{{- if and .Image (not .ClusterClass)}}
spec:
  template:
    metadata: {annotations: {size: small}}
    spec: {backend: {inMemory: {node: {provisioning: {startupDuration: 0s}}}, docker: {customImage: {{.Image}}}}}
{{- else}}
spec: {template: {spec: {backend: {inMemory: {}}}}}
{{- end}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: {{.Name}}, namespace: {{.Namespace}}}
spec: {template: {spec: {joinConfiguration: {nodeRegistration: {criSocket: "unix:///var/run/containerd/containerd.sock"}}}}}
---
{{- if .PoolWorkers}}
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: InstanceGroup{{if .ClusterClass}}Template{{end}}
metadata: {name: {{.Name}}, namespace: {{.Namespace}}}
spec: {template: {spec: {size: small}}}
---
{{- end}}
{{- if .ClusterClass}}
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevClusterTemplate
metadata: {name: {{.Name}}, namespace: {{.Namespace}}}
spec: {template: {spec: {backend: {inMemory: {}}}}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata: {name: {{.Name}}, namespace: {{.Namespace}}}
spec: {template: {spec: {kubeadmConfigSpec: {clusterConfiguration: {apiServer: {certSANs: [localhost, 127.0.0.1]}}}}}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: {{.Name}}, namespace: {{.Namespace}}}
spec:
  infrastructure:
    templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DevClusterTemplate, name: {{.Name}}}
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: {{.Name}}}
    machineInfrastructure:
      templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DevMachineTemplate, name: {{.Name}}}
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: {{.Name}}}
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DevMachineTemplate, name: {{.Name}}}
    {{- if .PoolWorkers}}
    machinePools:
    - class: pool
      bootstrap:
        templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: {{.Name}}}
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: InstanceGroupTemplate, name: {{.Name}}}
    {{- end}}
  {{- if .Image}}
  variables:
  - name: node
    required: true
    schema: {openAPIV3Schema: {type: object, properties: {image: {type: string}, size: {type: string}}}}
  patches:
  - name: node
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: DevMachineTemplate
        matchResources: {controlPlane: true, machineDeploymentClass: {names: [worker]}}
      jsonPatches:
      - {op: add, path: /spec/template/metadata, value: {}}
      - {op: add, path: /spec/template/metadata/annotations, valueFrom: {variable: node}}
      - op: add
        path: /spec/template/spec/backend/inMemory/vm
        valueFrom:
          template: 'provisioning: {startupDuration: {{`{{if hasSuffix "-broken" .node.image}}24h{{else}}0s{{end}}`}} }'
      - op: add
        path: /spec/template/spec/backend/inMemory/node
        valueFrom:
          template: 'provisioning: {startupDuration: {{`{{if hasSuffix "-no-kubelet" .node.image}}24h{{else}}0s{{end}}`}} }'
  {{- end}}
  {{- with .ClassVersions}}
  kubernetesVersions: [{{join . ", "}}]
  {{- end}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: {{.Name}}, namespace: {{.Namespace}}}
spec:
  clusterNetwork: {services: {cidrBlocks: ["10.128.0.0/12"]}, pods: {cidrBlocks: ["192.168.0.0/16"]}, serviceDomain: cluster.local}
  topology:
    classRef: {name: {{.Name}}}
    version: {{.Version}}
    {{- with .Image}}
    variables: [{name: node, value: {image: {{.}}, size: small}}]
    {{- end}}
    controlPlane: {replicas: {{.ControlPlane}}}
    workers:
      machineDeployments:
      {{- with .MoreWorkers}}
      - class: worker
        name: more
        replicas: {{.}}
        {{- with $.MoreImage}}
        variables: {overrides: [{name: node, value: {image: {{.}}, size: large}}]}
        {{- end}}
      {{- end}}
      - {class: worker, name: md, replicas: {{.Workers}}}
      {{- with .PoolWorkers}}
      machinePools: [{class: pool, name: mp, replicas: {{.}}}]
      {{- end}}
{{- else}}
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevCluster
metadata: {name: {{.Name}}, namespace: {{.Namespace}}, annotations: {windlass.dev/test: ""}} # none at all would be a panic
spec: {backend: {inMemory: {}}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: {{.Name}}-cp, namespace: {{.Namespace}}}
spec:
  replicas: {{.ControlPlane}}
  version: {{.Version}}
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachineTemplate, name: {{.Name}}}
  kubeadmConfigSpec: {clusterConfiguration: {apiServer: {certSANs: [localhost, 127.0.0.1]}}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: {{.Name}}, namespace: {{.Namespace}}}
spec:
  clusterNetwork: {services: {cidrBlocks: ["10.128.0.0/12"]}, pods: {cidrBlocks: ["192.168.0.0/16"]}, serviceDomain: cluster.local}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: {{.Name}}-cp}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevCluster, name: {{.Name}}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: {{.Name}}-md, namespace: {{.Namespace}}}
spec:
  clusterName: {{.Name}}
  replicas: {{.Workers}}
  rollout: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}
  template:
    spec:
      clusterName: {{.Name}}
      version: {{.Version}}
      bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: {{.Name}}}}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachineTemplate, name: {{.Name}}}
{{- if .PoolWorkers}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: {{.Name}}-mp, namespace: {{.Namespace}}}
spec:
  clusterName: {{.Name}}
  replicas: {{.PoolWorkers}}
  template:
    spec:
      clusterName: {{.Name}}
      version: {{.Version}}
      bootstrap: {dataSecretName: unused}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: InstanceGroup, name: {{.Name}}}
{{- end}}
{{- end}}
