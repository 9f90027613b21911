// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package workload reads a workload cluster from its management cluster, as plain values that do not depend on the shape of its node groups.
//
// It also reads who applies the cluster (gitops_*.go), and recognizes a cluster that runs the hub or Cluster API (fingerprint.go).
// It only reads. Start with ClusterState in state.go.
package workload
