# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: images, namespace: fleet}
spec:
  versions:
  - {version: v1.36.7, values: [{name: image, value: ami-0b7}]}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: production, namespace: fleet}
spec:
  target:
    version: v1.36.7
    valuesFrom: images
    clusterAPI: {values: [image]}
  clusters: {all: true}
  canaries: {names: [mgmt/shop/eu-1]}
  waves: [{name: rest, rest: true}]
  anyTime: true
  change: {reference: CHG0042}
