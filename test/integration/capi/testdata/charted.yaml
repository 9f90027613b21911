# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
kubernetesVersion: "1.35.0"   # windlass: ${version.number}

controlPlane:
  name: cp
  node:
    size: small
    image: base-jan           # windlass: ${values.image}

pools:
- name: md
  maxSurge: 1
  node:
    size: small
    image: base-jan           # windlass: ${values.image}
- name: more
  maxSurge: 0 # Unless it is held, this pool loses its machine as soon as Helm has run.
  node:
    size: large
    image: 'gpu-jan'          # windlass: ${values.gpuImage}
