# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# API servers log what these users do: test/rights compares it with what they may do.
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
# test/integration/scale counts the hub's writes.
- level: Metadata
  users: [system:serviceaccount:windlass-system:windlass-hub]
  verbs: [create, patch, delete]
- level: None
  users: [system:serviceaccount:windlass-system:windlass-hub]
# The ServiceAccounts of registrations and agents.
- level: Metadata
  userGroups: [system:serviceaccounts:windlass-system]
