# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# An excerpt with the fields that an upgrade changes.
kubernetesVersion: 1.36.4       # windlass: ${version.number}
machineImageId: "ami-0a4"       # windlass: ${values.image}
