# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# The clusters as windlass inventory -o yaml describes them, shortened. It is only for windlass plan; do not apply it.
apiVersion: fleet.windlass.dev/v1alpha1
kind: ManagementCluster
metadata: {name: mgmt, namespace: fleet}
spec: {kubeconfigSecretRef: {name: mgmt}, access: Upgrade, clusterAPI: true}
status:
  conditions: [{type: Ready, status: "True", reason: Available, lastTransitionTime: "2026-09-01T00:00:00Z"}]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: WorkloadCluster
metadata: {name: mgmt-eu-1, namespace: fleet, labels: {gitops: "true"}}
spec: {managementCluster: mgmt, cluster: {namespace: shop, name: eu-1, uid: eu-1}}
status:
  observedTime: "2026-09-01T00:00:00Z"
  conditions: [{type: Healthy, status: "True", reason: Healthy, lastTransitionTime: "2026-09-01T00:00:00Z"}]
  controlPlane: {kind: KubeadmControlPlane, name: eu-1, replicas: 3, ready: 3, version: v1.36.4, byKubelet: [{name: v1.36.4, count: 3}]}
  pools: [{kind: MachineDeployment, name: eu-1-md, replicas: 2, ready: 2, version: v1.36.4, byKubelet: [{name: v1.36.4, count: 2}]}]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: WorkloadCluster
metadata: {name: mgmt-eu-2, namespace: fleet, labels: {gitops: "true"}}
spec: {managementCluster: mgmt, cluster: {namespace: shop, name: eu-2, uid: eu-2}}
status:
  observedTime: "2026-09-01T00:00:00Z"
  conditions: [{type: Healthy, status: "True", reason: Healthy, lastTransitionTime: "2026-09-01T00:00:00Z"}]
  controlPlane: {kind: KubeadmControlPlane, name: eu-2, replicas: 3, ready: 3, version: v1.36.4, byKubelet: [{name: v1.36.4, count: 3}]}
  pools: [{kind: MachineDeployment, name: eu-2-md, replicas: 2, ready: 2, version: v1.36.4, byKubelet: [{name: v1.36.4, count: 2}]}]
  clusterClass: aws
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: WorkloadCluster
metadata: {name: mgmt-eu-3, namespace: fleet, labels: {gitops: "true"}}
spec: {managementCluster: mgmt, cluster: {namespace: shop, name: eu-3, uid: eu-3}}
status:
  observedTime: "2026-09-01T00:00:00Z"
  conditions: [{type: Healthy, status: "True", reason: Healthy, lastTransitionTime: "2026-09-01T00:00:00Z"}]
  controlPlane: {kind: KubeadmControlPlane, name: eu-3, replicas: 3, ready: 3, version: v1.36.4, byKubelet: [{name: v1.36.4, count: 3}]}
  pools: [{kind: MachineDeployment, name: eu-3-md, replicas: 2, ready: 2, version: v1.36.4, byKubelet: [{name: v1.36.4, count: 2}]}]
