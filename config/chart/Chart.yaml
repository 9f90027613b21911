# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: v2
name: windlass
description: Upgrades the workload clusters of many Cluster API management clusters from one hub
type: application
version: 0.0.0 # a release sets both
appVersion: 0.0.0
kubeVersion: ">=1.30.0-0" # ValidatingAdmissionPolicy v1
annotations:
  fleet.windlass.dev/dashboard-digest: "" # a release sets it
