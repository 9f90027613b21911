// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

// K8sdUpgrade is an Upgrade with which k8sd counts the refreshed Nodes of a workload cluster. Until it has counted all, it refuses
// control plane joins. The zero value means that no Upgrade waits for Nodes.
type K8sdUpgrade struct {
	Name, ResourceVersion string
	// Counted is its status.upgradedNodes.
	Counted []string
	// Nodes are all Nodes of the cluster.
	Nodes []NodeSnap
}

// NodeSnap is what a Node reports about its snap. Revision is empty if k8sd reports none.
type NodeSnap struct{ Name, Architecture, Kubelet, Revision string }

// CompleteK8sdUpgradeCommand returns the command that makes k8sd upgrade its features and complete an Upgrade. It has the same length for
// any number of Nodes. k8sd then no longer waits for them, so it is only for a cluster whose Nodes are all upgraded.
func CompleteK8sdUpgradeCommand(name string) string {
	return "kubectl --context=… patch upgrades.k8sd.io " + name + ` --subresource=status --type=merge -p '{"status":{"phase":"FeatureUpgrade"}}'`
}
