// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/write"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// earlierFailures counts the failures of each cluster in the policy's rollouts since its last success, by the name of its
// WorkloadCluster.
func (h Hub) earlierFailures() map[string]int32 {
	earlier := map[types.UID]*fleetv1.Rollout{}
	for _, ro := range h.Rollouts {
		if ro.Spec.Policy.UID == h.Policy.UID && ro.Spec.Number < h.Rollout.Spec.Number && ro.Status.Plan != nil && !ro.IsRollback() {
			earlier[ro.UID] = ro
		}
	}
	failures, newest := map[string]int32{}, map[string]int64{}
	for _, cu := range h.Upgrades {
		ro, name := earlier[cu.Spec.Rollout.UID], cu.Spec.WorkloadCluster.Name
		if ro != nil && ro.Spec.Number > newest[name] {
			newest[name] = ro.Spec.Number
			failures[name] = failuresAfter(ro, cu)
		}
	}
	return failures
}

func failuresAfter(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) int32 {
	switch artifact := ro.Status.Artifact(cu.Spec.Artifact); {
	case cu.Spec.Skip:
		return 0
	case cu.Spec.RolledBackBy != "", cu.Status.Phase == fleetv1.UpgradeFailed:
		return cu.Spec.Failures + 1
	case cu.Status.Phase != fleetv1.UpgradeSucceeded:
		return cu.Spec.Failures
	case artifact.Evidence == fleetv1.ArtifactFailed && artifact.Cluster == cu.Path(): // It has failed its soak.
		return cu.Spec.Failures + 1
	}
	return 0
}

// needsRepair reports whether an earlier rollout has left a cluster failed, broken or partially upgraded.
func (h Hub) needsRepair(path string, failures int32) bool {
	broken := slices.ContainsFunc(suspensions(h.Policy), func(s release.Suspension) bool { return s.Cluster == path && s.State == release.Suspended })
	return broken || failures > 0 || slices.Contains(value(h.Rollout.Spec.Recovery).First, path)
}

// putRepairsFirst moves these clusters to the front of their waves.
func (h Hub) putRepairsFirst(in *plan.Input) {
	failures := h.earlierFailures()
	for i := range in.Candidates {
		c := &in.Candidates[i]
		c.First = h.needsRepair(c.Path, failures[c.ID])
	}
}

// addLimitsOfOwnWaves keeps the gates of a plan in which an earlier release has moved clusters to the front: into the wave
// "recovery", or as a stand-in for the canaries. The plan does not record their own waves, so the strictest applies.
func (b *builder) addLimitsOfOwnWaves(w *policy.Wave) {
	recovers := w.Name != fleetv1.WaveCanaries
	if !recovers && value(b.hub.Rollout.Status.Plan).StandIn == "" {
		return
	}
	for _, own := range b.hub.Policy.Spec.Waves {
		if w.Approvals = max(w.Approvals, int(value(own.Approval).Count)); recovers {
			w.Soak = max(w.Soak, value(own.SoakDuration).Duration)
		}
	}
}

// returnsToVerified reports whether the Rollout undoes an image: its policy has verified its values, and has rolled out others since.
func (h Hub) returnsToVerified() bool {
	t := h.Rollout.Spec.Target
	if len(t.Values) == 0 || h.Rollout.Spec.Behind {
		return false
	}
	verified := findTarget(Verified(h.Policy, h.Rollouts), t)
	return verified.Version != "" && slices.ContainsFunc(h.Rollouts, func(ro *fleetv1.Rollout) bool {
		return ro.Spec.Policy == h.Rollout.Spec.Policy && ro.Spec.Target.Version == t.Version && Fingerprint(ro.Spec.Target) != Fingerprint(t) &&
			!ro.CreationTimestamp.Before(&verified.At)
	})
}

// replacedImages returns the values and machine templates that upgrades to the version of the Rollout have replaced, by the name of
// the WorkloadCluster.
func (h Hub) replacedImages() map[string][]string {
	replaced := map[string][]string{}
	for _, cu := range h.Upgrades {
		if len(cu.Spec.Owners) == 0 || cu.Spec.Owners[0].Version != h.Rollout.Spec.Target.Version || !write.First(&cu.Status).Started() {
			continue
		}
		images := slices.Concat(replaced[cu.Spec.WorkloadCluster.Name], value(cu.Status.Commit).PreviousValues)
		for _, change := range cu.Spec.Variables {
			images = append(images, change.From)
		}
		for _, o := range cu.Spec.Owners {
			images = append(images, o.PreviousTemplate)
		}
		replaced[cu.Spec.WorkloadCluster.Name] = images
	}
	return replaced
}

// restores reports whether an upgrade gives a cluster an image back that it had before.
func restores(cu *fleetv1.ClusterUpgrade, replaced []string) bool {
	templates := value(cu.Spec.ClusterAPI).Templates
	images := []string{templates.ControlPlane}
	for _, o := range cu.Spec.Owners {
		images = append(images, templates.ForPool(o.Name))
	}
	for _, change := range cu.Spec.Variables {
		images = append(images, change.To)
	}
	images = slices.AppendSeq(images, maps.Values(value(cu.Spec.Repository).Values))
	return slices.ContainsFunc(images, func(image string) bool { return image != "" && slices.Contains(replaced, image) })
}

func hasVersion(wc *fleetv1.WorkloadCluster, v string) bool {
	return version.SpecFits(value(wc.Status.ControlPlane).Version, v)
}
