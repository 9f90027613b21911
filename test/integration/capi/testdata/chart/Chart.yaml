# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
apiVersion: v2
name: cluster
description: A workload cluster without a ClusterClass, whose machine templates are named by a checksum.
version: 1.0.0
