# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# The Secret needs the label fleet.windlass.dev/credential: "true".
apiVersion: fleet.windlass.dev/v1alpha1
kind: ClusterRepository
metadata: {name: clusters, namespace: fleet}
spec:
  url: ssh://git@git.example.com/platform/clusters.git
  branch: main
  secretRef: {name: clusters-git}
  clusters: {matchLabels: {gitops: "true"}}
  path: clusters/${cluster.namespace}/${cluster.name}   # a directory or a file
