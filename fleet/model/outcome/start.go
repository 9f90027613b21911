// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// This file records the start of an upgrade. A minor upgrade may wait for weeks, while its cluster is patched and its approvals are
// voided and given again. Neither its plan nor the objects at its end then show what the cluster had, or who let it start. The write
// of the intent therefore carries these facts, and histories only print them.

// maxVariables is the limit of UpgradeStart.Variables and RecordedCluster.Variables.
const maxVariables = 4

// StartRecorder computes spec.start for the upgrades of one decision.
type StartRecorder struct {
	Hub      model.Hub
	Fleet    policy.Fleet
	Decision policy.Decision
	Now      time.Time

	clusters map[string]*fleetv1.WorkloadCluster
}

// WithIntent returns spec.start for a spec whose intent or deadline the decision writes. Until the cluster has started, each Run
// replaces it. Afterwards only approvers and bypasses are added.
func (r *StartRecorder) WithIntent(cu *fleetv1.ClusterUpgrade, spec fleetv1.ClusterUpgradeSpec) *fleetv1.UpgradeStart {
	if spec.Intent != fleetv1.IntentRun {
		return spec.Start
	}
	wc := r.clusterOf(cu)
	hasEnded := cu.Status.EndedAt != nil && !cu.TriedAgain()
	switch {
	case wc == nil, hasEnded:
		return spec.Start
	case !clusterHasChanged(cu, wc):
		spec.Start = &fleetv1.UpgradeStart{From: startVersions(cu, wc), Variables: BoundVariables(r.variables(cu, wc))}
		r.addApprovals(spec.Start, cu.Spec.Wave)
	case spec.Start != nil && cu.Spec.Intent != fleetv1.IntentRun: // A new deadline passes no gate, so it adds no approver.
		spec.Start = spec.Start.DeepCopy()
		r.addApprovals(spec.Start, cu.Spec.Wave)
	}
	return r.withBypasses(cu, spec)
}

// WithoutIntent returns spec.start for any other spec. A cluster with the intent Run may still wait for another upgrade, which changes
// what it has, and an action may lift a restriction of a cluster in progress. The result is spec.Start itself if nothing is new.
func (r *StartRecorder) WithoutIntent(cu *fleetv1.ClusterUpgrade, spec fleetv1.ClusterUpgradeSpec) *fleetv1.UpgradeStart {
	if spec.Intent != fleetv1.IntentRun || spec.Start == nil || cu.Status.EndedAt != nil {
		return spec.Start
	}
	if wc := r.clusterOf(cu); wc != nil && !clusterHasChanged(cu, wc) {
		from, variables := startVersions(cu, wc), BoundVariables(r.variables(cu, wc))
		if !slices.Equal(from, spec.Start.From) || !slices.Equal(variables, spec.Start.Variables) {
			spec.Start = spec.Start.DeepCopy()
			spec.Start.From = from
			spec.Start.Variables = variables
		}
	}
	return r.withBypasses(cu, spec)
}

// clusterOf returns nil for a deleted cluster.
func (r *StartRecorder) clusterOf(cu *fleetv1.ClusterUpgrade) *fleetv1.WorkloadCluster {
	if r.clusters == nil {
		r.clusters = model.ByName(r.Hub.WorkloadClusters)
	}
	return r.clusters[cu.Spec.WorkloadCluster.Name]
}

func (r *StartRecorder) withBypasses(cu *fleetv1.ClusterUpgrade, spec fleetv1.ClusterUpgradeSpec) *fleetv1.UpgradeStart {
	s := spec.Start
	add := func(b fleetv1.Bypass) {
		if s != nil && !slices.Contains(s.Bypass, string(b)) {
			s = s.DeepCopy()
			s.Bypass = append(s.Bypass, string(b))
		}
	}
	if spec.Urgent != nil {
		for _, b := range spec.Urgent.Bypass {
			if model.Bypasses(cu, b, r.Now) {
				add(b)
			}
		}
	}
	if spec.AnyTime {
		add(fleetv1.BypassCalendar)
	}
	return s
}

// addApprovals adds the newest Approval of each user whom the decision has counted for a wave.
func (r *StartRecorder) addApprovals(s *fleetv1.UpgradeStart, wave string) {
	i := slices.IndexFunc(r.Decision.Waves, func(w policy.WaveState) bool { return w.Name == wave })
	if i < 0 {
		return
	}
	for _, user := range r.Decision.Waves[i].ApprovedBy {
		isKnown := slices.ContainsFunc(s.Approvals, func(a fleetv1.CountedApproval) bool { return a.By == user })
		if isKnown || len(s.Approvals) == fleetv1.MaxApprovers {
			continue
		}
		var newest policy.Approval
		for _, a := range r.Fleet.Approvals {
			counts := a.By == user && a.Wave == wave && a.Digest == r.Fleet.Digest && a.Verified && !a.Rejected
			if counts && !a.At.Before(newest.At) {
				newest = a
			}
		}
		s.Approvals = append(s.Approvals, fleetv1.CountedApproval{Name: newest.Name, By: user, At: fleetv1.WholeSeconds(newest.At)})
	}
}

// startVersions returns the kubelet versions of the node groups that an upgrade includes, like spec.from.
func startVersions(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) []string {
	var kubelets []string
	for _, group := range model.NodeGroupsOf(wc, policy.Order(cu.Spec.Upgrade.Order)) {
		for _, kubelet := range group.ByKubelet {
			kubelets = append(kubelets, kubelet.Name)
		}
	}
	return model.Versions(kubelets)
}

// variables compares the present values of a cluster with the target of its upgrade.
func (r *StartRecorder) variables(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) []fleetv1.VariableChange {
	// The target describes neither what a rollback restores, nor what a lost hub has written already.
	if r.Hub.Rollout.IsRollback() || cu.Spec.Continues {
		return cu.Spec.Variables
	}
	target := r.Hub.Rollout.Spec.Target
	if r.Hub.Policy != nil {
		wc = r.Hub.OwnSeries().WithPublishedImages(wc, target)
	}
	target.ClusterAPI = cu.Spec.ClusterAPI
	return model.VariableChanges(target, wc)
}

// clusterHasChanged reports whether an upgrade may have changed its cluster. One whose pull request was withdrawn has not.
func clusterHasChanged(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	if StartTime(&cu.Status) != nil {
		return true
	}
	mayHaveTarget := !model.Traits(cu).WritesVersion || model.KeepsTarget(wc, cu)
	return HasStarted(&cu.Status) && mayHaveTarget
}

// StartTime returns when an upgrade started, or nil. A deferral or a retry clears status.startedAt, also after the first machines, but each
// node group keeps the time of its request.
func StartTime(s *fleetv1.ClusterUpgradeStatus) *metav1.Time {
	if s.StartedAt != nil {
		return s.StartedAt
	}
	for _, group := range s.Owners {
		if group.GrantedAt != nil {
			return group.GrantedAt
		}
	}
	return nil
}

// HasStarted reports whether an upgrade has started. That also applies after a retry that has only repeated the checks or the verification.
func HasStarted(s *fleetv1.ClusterUpgradeStatus) bool {
	return StartTime(s) != nil || s.Starts > 0 || s.Windows > 0
}

// BoundVariables returns the changes that fit into a record. If there are too many, it first omits overrides that repeat a change.
func BoundVariables(changes []fleetv1.VariableChange) (kept []fleetv1.VariableChange) {
	if len(changes) <= maxVariables {
		return changes
	}
	for _, c := range changes {
		repeats := func(k fleetv1.VariableChange) bool { return k.Field() == c.Field() && k.From == c.From && k.To == c.To }
		if len(kept) < maxVariables && !slices.ContainsFunc(kept, repeats) {
			kept = append(kept, c)
		}
	}
	return kept
}
