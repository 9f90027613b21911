# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: classed, namespace: classed, labels: {gitops: flux}}
spec:
  clusterNetwork: {services: {cidrBlocks: ["10.128.0.0/12"]}, pods: {cidrBlocks: ["192.168.0.0/16"]}, serviceDomain: cluster.local}
  topology:
    classRef: {name: classed}
    version: v1.35.0 # windlass: ${version}
    variables:
    - name: node
      value:
        size: small
        image: base-jan # windlass: ${values.image}
    controlPlane: {replicas: 1}
    workers:
      machineDeployments:
      - class: worker
        name: more # Unless it is held, Cluster API upgrades this pool first.
        replicas: 1
        variables:
          overrides:
          - name: node
            value:
              size: large
              image: gpu-jan # windlass: ${values.gpuImage}
      - {class: worker, name: md, replicas: 1}
