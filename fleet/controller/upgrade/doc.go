// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package upgrade upgrades one workload cluster of a rollout: it reads the cluster from its management cluster,
// gets the next step from policy/cluster, executes it and reports it. It is the only writer of a ClusterUpgrade's
// status, and never writes its spec.
//
// It decides neither the order of clusters nor their windows, which reach it as an intent. Start with reconciler.go. Only
// registry.go names the upgrade methods.
package upgrade
