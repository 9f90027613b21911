# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# For users who may expedite a release, upgrade a cluster regardless of waves, calendars and Freezes, and end another user's
# Freeze. Bind it in addition to windlass-editor.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-emergency
rules:
- apiGroups: [fleet.windlass.dev]
  resources: [rolloutactions]
  verbs: [get, list, watch, create, delete, upgradenow, expedite]
- apiGroups: [fleet.windlass.dev]
  resources: [freezes]
  verbs: [get, list, watch, update, patch, delete, lift]
