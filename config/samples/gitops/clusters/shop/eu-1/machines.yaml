# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# An excerpt with the fields that an upgrade changes.
kind: KubeadmControlPlane
metadata: {name: eu-1, namespace: shop}
spec:
  version: v1.36.4              # windlass: ${version}
  machineTemplate:
    spec:
      infrastructureRef:
        name: eu-1-ami-0a4      # windlass: eu-1-${values.image}
---
kind: MachineDeployment
metadata: {name: eu-1-md, namespace: shop}
spec:
  template:
    spec:
      version: v1.36.4          # windlass: ${version}
      infrastructureRef:
        name: eu-1-ami-0a4      # windlass: eu-1-${values.image}
---
kind: AWSMachineTemplate
metadata:
  name: eu-1-ami-0a4            # windlass: eu-1-${values.image}
  namespace: shop
  annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}
spec:
  template:
    spec:
      ami:
        id: ami-0a4             # windlass: ${values.image}
