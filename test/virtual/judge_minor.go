// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	utilversion "k8s.io/apimachinery/pkg/util/version"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// A minor upgrade and the patches of the same clusters have different policies. This file has the gates between them. The stage of a
// cluster is the policy in patchedBy that selects it.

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

// lacksMinorRecord finds a minor upgrade that changes a cluster before the Cluster records it.
func (h *history) lacksMinorRecord(u *seenUpgrade) string {
	c, target := h.env.view(u.server, u.cluster), h.rollouts[u.rollout].Spec.Target
	if !u.raisesMinor || c.object == nil || c.recordedMinor().Version != "" {
		return ""
	}
	lacksMinor := func(g *group) bool {
		_, earlier := countKubeletsWith(target.Version, c.kubelets(c.nodesOf(g.object.GetName())))
		return earlier > 0 && !g.excluded()
	}
	if !slices.ContainsFunc(c.groups, lacksMinor) { // Another policy has raised its minor version since the plan.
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
	if upgraded, earlier := c.countNodesWith(record.Version); upgraded == 0 || earlier == 0 {
		return ""
	}
	return fmt.Sprintf("policy %s has not finished its minor upgrade to %s", record.Policy, record.Version)
}

// observeDeparture ends the soak of another policy's patch when a minor upgrade changes its witness, as a revert does. Another
// cluster may leave only before the soak of its wave has started, so that the last one still soaks.
func (h *history) observeDeparture(minor *seenUpgrade) {
	if !minor.raisesMinor {
		return
	}
	for _, patch := range h.upgrades {
		isInstalled := patch.clusterUID == minor.clusterUID && patch.changed && patch.phase == fleetv1.UpgradeSucceeded
		if !isInstalled || patch.policy == minor.policy {
			continue
		}
		leavesTrial := h.isWitness(patch) && h.whyNotPassed(patch) != ""
		leavesWave := !patch.isCanary() && !patch.trial && h.hasUnfinishedWave(patch)
		if leavesTrial || leavesWave {
			patch.revertedAt = earlier(patch.revertedAt, h.env.Clock.Now())
		}
	}
}

// hasUnfinishedWave reports whether another cluster in the wave of an upgrade is waiting or in progress.
func (h *history) hasUnfinishedWave(u *seenUpgrade) bool {
	return slices.ContainsFunc(h.upgrades, func(other *seenUpgrade) bool {
		return other.rollout == u.rollout && other.wave == u.wave && (other.inProgress || other.phase == fleetv1.UpgradePending)
	})
}

// patchPolicies returns the existing policies in the patchedBy of an upgrade, in that order.
func (h *history) patchPolicies(u *seenUpgrade) (all []*fleetv1.RolloutPolicy) {
	for _, name := range h.policyOf(u).PatchedBy {
		if p, found := h.env.objects.get(key{hubServer, "RolloutPolicy", Namespace, name}).(*fleetv1.RolloutPolicy); found {
			all = append(all, p)
		}
	}
	return all
}

// stageOf returns the last patch policy that selects the cluster, and the one that it follows. Either may be empty.
func (h *history) stageOf(u *seenUpgrade) (stage, after string) {
	for _, p := range slices.Backward(h.patchPolicies(u)) {
		if h.selects(p.Spec.Clusters, u) {
			return p.Name, followedBy(p)
		}
	}
	return "", ""
}

func (h *history) selects(s fleetv1.ClusterSelection, u *seenUpgrade) bool {
	if s.Except != nil {
		for i := range s.Except.Selectors {
			if u.matches(&s.Except.Selectors[i]) {
				return false
			}
		}
		if slices.Contains(s.Except.Names, u.path()) {
			return false
		}
	}
	if s.ManagementClusterSelector != nil {
		mc := h.env.objects.get(key{hubServer, "ManagementCluster", Namespace, u.server})
		if mc == nil || !matchesLabels(s.ManagementClusterSelector, mc.GetLabels()) {
			return false
		}
	}
	if len(s.Names) > 0 {
		return slices.Contains(s.Names, u.path())
	}
	return s.Selector == nil || u.matches(s.Selector)
}

// followedBy returns follow.after of a policy.
func followedBy(p *fleetv1.RolloutPolicy) string {
	if p.Spec.Target.Follow == nil {
		return ""
	}
	return p.Spec.Target.Follow.After
}

// isUnselected finds a minor upgrade of a cluster that it excepts, or that has no stage.
func (h *history) isUnselected(u *seenUpgrade) string {
	switch {
	case len(u.plannedWith.PatchedBy) == 0, h.isRollback(u):
		return ""
	case u.stage == "":
		return "no policy in patchedBy selects it"
	case !h.selects(u.plannedWith.Clusters, u):
		return "its policy does not select it"
	}
	return ""
}

// mayBecomeCanary reports whether the hub may move a cluster to the canaries, because production needs a result from its stage.
func (h *history) mayBecomeCanary(u *seenUpgrade) bool {
	follows := func(p *fleetv1.RolloutPolicy) bool { return followedBy(p) == u.stage }
	return u.stage != "" && u.awaitedStage == "" && slices.ContainsFunc(h.patchPolicies(u), follows)
}

// hasRelease reports whether another upgrade has installed what its cluster would get from the Rollout of u.
func (h *history) hasRelease(other, u *seenUpgrade) bool {
	target := h.rollouts[other.rollout].Spec.Target
	target.Version = h.rollouts[u.rollout].Spec.Target.Version
	target.Values = h.rollouts[u.rollout].Spec.Target.Values
	return other.artifactOf(target) == other.artifact
}

// overtakesStaging finds a minor upgrade whose release has passed in no cluster of the previous stage, under any policy.
func (h *history) overtakesStaging(u *seenUpgrade) string {
	target := h.rollouts[u.rollout].Spec.Target
	if u.awaitedStage == "" || h.isRollback(u) || h.acceptsUnverified(u) {
		return ""
	}
	for _, other := range h.upgrades {
		inStage := other.stage == u.awaitedStage || h.policies[other.policy].Name == u.awaitedStage
		if inStage && h.hasRelease(other, u) && h.whyNotPassed(other) == "" {
			return ""
		}
	}
	return fmt.Sprintf("%s has not passed in a cluster of policy %s", target.Version, u.awaitedStage)
}

func (h *history) acceptsUnverified(u *seenUpgrade) bool {
	accepted := h.policies[u.policy].Annotations[fleetv1.AcceptUnverifiedAnnotation]
	return strings.Contains(accepted, releaseName(h.rollouts[u.rollout].Spec.Target))
}

// inheritsPass reports whether a minor upgrade needs no trial, because its artifact has passed as a patch. That takes a staging policy, and
// no patch replaces the first trial of the minor upgrade.
func (h *history) inheritsPass(u *seenUpgrade) bool {
	if !slices.ContainsFunc(h.patchPolicies(u), func(p *fleetv1.RolloutPolicy) bool { return followedBy(p) != "" }) {
		return false
	}
	passedTrial := func(own *seenUpgrade) bool { return own.policy == u.policy && h.whyNotPassed(own) == "" }
	passedAsPatch := func(patch *seenUpgrade) bool {
		isLinked := slices.Contains(h.policyOf(u).PatchedBy, h.policies[patch.policy].Name)
		return isLinked && patch.artifactOf(h.rollouts[u.rollout].Spec.Target) == u.artifact && h.hasRelease(patch, u) && h.whyNotPassed(patch) == ""
	}
	return slices.ContainsFunc(h.upgrades, passedTrial) && slices.ContainsFunc(h.upgrades, passedAsPatch)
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
