# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# The kubeconfigs of management clusters. Bind it to the hub in each namespace with ManagementClusters, and nowhere else:
# kubectl create rolebinding windlass-hub-secrets -n <namespace> \
#   --clusterrole=windlass-hub-secrets --serviceaccount=windlass-system:windlass-hub
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-hub-secrets
rules:
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, create, update] # the admission policy windlass-hub-secrets limits the writes to renewed tokens and hash keys
