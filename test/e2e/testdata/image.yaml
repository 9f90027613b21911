# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: images, namespace: fleet}
spec:
  versions: [{version: v1.34.0}]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: image, namespace: fleet}
spec:
  target:
    version: v1.34.0
    valuesFrom: images
    clusterAPI:
      variables:
      - {name: image, value: "${values.image}"}
      - {name: image, pool: workers, value: "${values.workerImage}"}
  clusters: {selector: {matchLabels: {name: eu-2}}}
  canaries: {names: [mgmt-a/shop/eu-2], soakDuration: 5s}
  anyTime: true
