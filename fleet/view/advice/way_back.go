// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// This file has the remedies for a cluster that a release has broken or left unfinished: a rollback, or else a correction.

// maxRollbackSteps limits the clusters for which an item has such a step.
const maxRollbackSteps = 3

// stoppedChanges returns the last change of each cluster of the subject, or of its rollout, unless that has succeeded and is well.
func (s subject) stoppedChanges() (all []*fleetv1.ClusterUpgrade) {
	clusters := s.clusters
	if len(clusters) == 0 {
		clusters = s.filter(s.ownRollout(), isUnfinished)
	}
	for _, cu := range clusters {
		last := hubstate.ClusterHistory(s.UpgradesOf(cu.Namespace, cu.Path())).LastChange()
		if last != nil && s.ClusterOf(last) != nil && (isUnfinished(last) || s.isBroken) && !slices.Contains(all, last) {
			all = append(all, last)
		}
	}
	return all
}

// isUnfinished reports whether an upgrade has stopped halfway, unless another client or an outage has failed it.
func isUnfinished(cu *fleetv1.ClusterUpgrade) bool {
	if cu.Status.Phase == fleetv1.UpgradeFailed {
		return model.MayBlameArtifact(cu)
	}
	return cu.Status.StartedAt != nil && (cu.Status.Phase == fleetv1.UpgradeHolding || cu.Status.Phase == fleetv1.UpgradeSkipped)
}

func goBack(s subject) []Step { return s.rollbackSteps(s.stoppedChanges()) }

// undoFailure is goBack for the upgrades with a bad artifact, and undoStop for the others, where continuing is the better step.
func undoFailure(s subject) []Step {
	return s.rollbackSteps(slices.DeleteFunc(s.stoppedChanges(), func(cu *fleetv1.ClusterUpgrade) bool { return !s.hasBadArtifact(cu) }))
}

func undoStop(s subject) []Step {
	return s.rollbackSteps(slices.DeleteFunc(s.stoppedChanges(), s.hasBadArtifact))
}

// rollbackSteps offers windlass rollback, or else the registration or the lifting of a block that this needs.
func (s subject) rollbackSteps(changes []*fleetv1.ClusterUpgrade) (steps []Step) {
	var lifts []Step
	for _, cu := range changes[:min(len(changes), maxRollbackSteps)] {
		undo, needsFlag := s.rollbackFor(cu)
		isBroken := s.isBroken || s.hasBadArtifact(cu)
		if p := s.Policy(cu.Namespace, cu.Labels[model.PolicyLabel]); p != nil {
			lifts = append(lifts, liftBlock(s.In(p.Namespace).BlockAgainstReturn(p, cu.Path()), p.Spec.Target.Catalog(), cu)...)
		}
		if undo == nil || undo.Correction && !isBroken {
			continue
		}
		step := Step{When: "return " + cu.Spec.Cluster.Name + " to " + undo.To, Verb: "rollback", Clusters: []string{cu.Path()}}
		if undo.Correction {
			step.When = "correct " + cu.Spec.Cluster.Name + " to " + undo.To + " now"
		}
		if needsFlag {
			when := "to " + step.When + ", allow the hub to lower a patch version"
			return append(steps, register(when, "--rollback-patches")(s.with(cu))...)
		}
		steps = append(steps, step)
	}
	return append(steps, lifts[:min(len(lifts), 1)]...)
}

// liftBlock has a step if a block keeps the cluster of an upgrade from going back.
func liftBlock(block release.ReturnBlock, catalog string, cu *fleetv1.ClusterUpgrade) []Step {
	if block.Message == "" {
		return nil
	}
	when := "if the previous release of " + cu.Spec.Cluster.Name + " is safe to install, lift the block that keeps it from going back"
	if block.Version == "" {
		return kubectl(when, "edit", []string{"versioncatalog", catalog})
	}
	step := Step{When: when, Verb: "catalog unblock", Args: []string{catalog, block.Version}}
	if block.Value != "" {
		step.Flags = []string{"--value", block.Value}
	}
	return []Step{step}
}

// unlessRollback has the steps of a rollout that a block has halted. A rollback gets a correction or the lifting of the block instead.
func unlessRollback(remedies ...remedy) remedy {
	return func(s subject) (steps []Step) {
		ro := s.ownRollout()
		if !ro.IsRollback() || ro.Spec.Rollback.Correction {
			for _, r := range remedies {
				steps = append(steps, r(s)...)
			}
			return steps
		}
		undone := s.Hub(ro).UndoneUpgrade()
		if undone == nil || s.rolloutOf(undone) == nil || s.Fleet(ro).Blocked == "" {
			return nil
		}
		s.isBroken = true
		return append(s.publishCorrection(s.rolloutOf(undone).Spec.Target), s.rollbackSteps([]*fleetv1.ClusterUpgrade{undone})...)
	}
}

// rollbackFor returns what windlass rollback would do, or nil if it is refused even with the flag of register.
func (a advisor) rollbackFor(cu *fleetv1.ClusterUpgrade) (undo *fleetv1.RolloutRollback, needsFlag bool) {
	p := a.Policy(cu.Namespace, cu.Labels[model.PolicyLabel])
	if p == nil {
		return nil, false
	}
	series := a.Series(p)
	spec, refusal := series.RequestedRollback(cu.Path())
	mc := series.Members[cu.Spec.ManagementCluster]
	if refusal == "" || mc == nil || mc.Spec.RollbackPatches {
		return spec.Rollback, false
	}
	mc = mc.DeepCopy()
	mc.Spec.RollbackPatches = true
	allowed := series.Snapshot
	allowed.ManagementClusters = model.With(allowed.ManagementClusters, mc)
	spec, _ = allowed.Series(p).RequestedRollback(cu.Path())
	return spec.Rollback, true
}

// correctValues replaces the values with which a cluster has failed, for the version that it is left with.
func correctValues(s subject) []Step {
	changes := slices.DeleteFunc(s.stoppedChanges(), func(cu *fleetv1.ClusterUpgrade) bool { return !s.isBroken && !s.hasBadArtifact(cu) })
	if len(changes) == 0 || s.rolloutOf(changes[0]) == nil || s.isRepairing(changes[0]) {
		return nil
	}
	return s.publishCorrection(s.rolloutOf(changes[0]).Spec.Target)
}

// isRepairing reports whether an upgrade is a rollback or a correction in progress, whose values have not failed.
func (a advisor) isRepairing(cu *fleetv1.ClusterUpgrade) bool {
	return a.rolloutOf(cu).IsRollback() && cu.Status.Phase == fleetv1.UpgradeProgressing
}

func (s subject) publishCorrection(target fleetv1.Target) []Step {
	catalog := s.Catalog(s.namespace, s.catalogName())
	names := target.ClusterAPI.ValueNames()
	if len(names) == 0 || catalog == nil || model.ReleasesOf(catalog).Block(target.Version) != "" {
		return nil
	}
	current := target.WithValues(catalog.ValuesOf(target.Version))
	if !slices.Equal(fleetv1.Fingerprints(current.Values), fleetv1.Fingerprints(target.Values)) {
		return nil // They have been replaced already.
	}
	step := addToCatalog("if the node image is at fault, publish a corrected one", catalog.Name, target.Version, names...)
	if slices.ContainsFunc(target.Values, func(v fleetv1.ReleaseValue) bool { return v.Clusters != nil }) {
		step.When += ", with the same -l as before"
	}
	return []Step{step}
}

// correctTarget is correctValues for a rollout, which may have had a rollback. The hub then refuses a retry.
func correctTarget(s subject) []Step {
	isUndone := func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.RolledBackBy != "" }
	steps, ro := correctValues(s), s.ownRollout()
	if len(steps) > 0 || s.policyName == "" || len(s.filter(ro, isUndone)) == 0 {
		return steps
	}
	return replaceTarget(s, ro)
}

// correctSuspended is correctTarget for a release that the policy itself or a linked one has suspended. Without an image to publish, the
// fault may lie in the target of the policy in which the release has failed.
func correctSuspended(s subject) []Step {
	if s.follow().After != "" || s.rollout == "" || s.policyName == "" {
		return nil
	}
	failed := policy.First(linkedPolicies(s), func(p *fleetv1.RolloutPolicy) bool { return hasFailedIn(p, s.version) })
	if failed != nil && !hasFailedIn(s.ownPolicy(), s.version) && len(s.publishCorrection(s.ownRollout().Spec.Target)) == 0 {
		return kubectl("if the fault lies in the policy in which it has failed, correct the target there", "edit", []string{"rolloutpolicy", failed.Name})
	}
	return replaceTarget(s, s.ownRollout())
}

func replaceTarget(s subject, ro *fleetv1.Rollout) []Step {
	if steps := s.publishCorrection(ro.Spec.Target); len(steps) > 0 || len(cancelForSuccessor(s)) > 0 {
		return steps
	}
	return kubectl("correct the target in the policy", "edit", []string{"rolloutpolicy", s.policyName})
}

// correctEarlierVersion applies to a cluster with a ClusterClass, which gets no other version before it has finished the last one.
func correctEarlierVersion(s subject) []Step {
	if len(s.clusters) == 0 || cmp.Or(s.ClusterOf(s.clusters[0]), &fleetv1.WorkloadCluster{}).Status.ClusterClass == "" {
		return nil
	}
	s.clusters = s.clusters[:1]
	return append(goBack(s), correctValues(s)...)
}
