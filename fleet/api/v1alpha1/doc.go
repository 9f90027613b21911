// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package v1alpha1 contains the API types of the hub: those that users write, such as ManagementCluster and RolloutPolicy,
// and those that the hub writes, such as WorkloadCluster, Rollout and ClusterUpgrade. All validation is in the markers, so
// no webhook is required.
//
// Two rules apply to every field. Omitting it never selects more clusters, more concurrency or any time. And no field is
// accepted and ignored: unknown fields are preserved so that they can be rejected by name (cmd/tools/dev admission, Unknown).
//
// +kubebuilder:object:generate=true
// +groupName=fleet.windlass.dev
package v1alpha1
