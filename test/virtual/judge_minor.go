// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"encoding/json"
	"fmt"
	"slices"

	utilversion "k8s.io/apimachinery/pkg/util/version"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// A minor upgrade and the patches of the same clusters have different policies. The Cluster records which one it belongs to.

// recordedMinor is the value of minorUpgradeKey.
type recordedMinor struct {
	Version string `json:"version"`
	Policy  string `json:"policy"`
}

// recordedMinor returns the zero value if the Cluster has no record, or if that was accepted.
func (c clusterView) recordedMinor() (r recordedMinor) {
	if c.object == nil || json.Unmarshal([]byte(c.object.GetAnnotations()[minorUpgradeKey]), &r) != nil {
		return recordedMinor{}
	}
	return r
}

// countNodesWith counts the nodes that run the minor version of a release, and those that run an earlier one.
func (c clusterView) countNodesWith(version string) (upgraded, earlier int) {
	return countKubeletsWith(version, c.kubelets(c.nodes()))
}

func countKubeletsWith(version string, kubelets []string) (upgraded, earlier int) {
	wanted, err := utilversion.ParseGeneric(version) // A target in place may have only a minor version, or none.
	if err != nil {
		return 0, 0
	}
	for _, kubelet := range kubelets {
		if utilversion.MustParseGeneric(kubelet).Minor() < wanted.Minor() {
			earlier++
		} else {
			upgraded++
		}
	}
	return upgraded, earlier
}

// lacksMinor reports whether a node of an included node group runs an earlier minor version than a release.
func (c clusterView) lacksMinor(version string) bool {
	return slices.ContainsFunc(c.includedGroups(), func(g *group) bool {
		_, earlier := countKubeletsWith(version, c.kubelets(c.nodesOf(g.object.GetName())))
		return earlier > 0
	})
}

// lacksMinorRecord finds a minor upgrade that changes a cluster before the Cluster records it.
func (h *history) lacksMinorRecord(u *seenUpgrade) string {
	c, target := h.env.view(u.server, u.cluster), h.rollouts[u.rollout].Spec.Target
	if !u.raisesMinor || c.object == nil || c.recordedMinor().Version != "" {
		return ""
	}
	if !c.lacksMinor(target.Version) { // Another policy has raised its minor version since the plan.
		return ""
	}
	return "its Cluster does not record the minor upgrade to " + target.Version
}

// continuesMinorUpgrade finds a policy that refuses minor upgrades, and starts a cluster which another one has left between two.
func (h *history) continuesMinorUpgrade(u *seenUpgrade) string {
	c, ro := h.env.view(u.server, u.cluster), h.rollouts[u.rollout]
	record := c.recordedMinor()
	if record.Version == "" || record.Policy == ro.Spec.Policy.Name || ro.Spec.Target.MinorUpgrade == fleetv1.MinorUpgradeAllow || h.isRollback(u) {
		return ""
	}
	var included []string
	for _, g := range c.includedGroups() {
		included = append(included, c.nodesOf(g.object.GetName())...)
	}
	if upgraded, earlier := countKubeletsWith(record.Version, c.kubelets(included)); upgraded == 0 || earlier == 0 {
		return ""
	}
	return fmt.Sprintf("policy %s has not finished its minor upgrade to %s", record.Policy, record.Version)
}

// yieldsToFix reports whether a user has expedited other releases than that of a minor upgrade in one of its patch policies, since it began.
func (h *history) yieldsToFix(u *seenUpgrade) bool {
	own := releaseName(h.rollouts[u.rollout].Spec.Target)
	for _, a := range h.actions {
		isLinked := a.Spec.Verb == fleetv1.VerbExpedite && slices.Contains(h.policyOf(u).PatchedBy, a.Spec.Policy)
		isRecent := !a.CreationTimestamp.Before(&h.rollouts[u.rollout].CreationTimestamp)
		if isLinked && isRecent && !slices.Equal(a.Spec.Releases, []string{own}) {
			return true
		}
	}
	return false
}
