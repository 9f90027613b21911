// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=workloadclusters,verbs=patch

// markUnchecked keeps fleetv1.UncheckedAnnotation current, which outlives the Rollout and its policy. A rollout ends only after all these
// writes, so a crash repeats them.
func (w writer) markUnchecked(ctx context.Context, h model.Hub, d policy.Decision, s *fleetv1.RolloutStatus) error {
	if len(s.Checks) == 0 {
		return nil
	}
	changes := uncheckedChanges(h, d, s)
	for _, change := range firstBatch(changes) {
		if err := change.write(ctx, w.hub); err != nil {
			return err
		}
	}
	if len(changes) > batchSize && s.EndedAt != nil {
		return errMoreBatches
	}
	return nil
}

// uncheckedChange sets the annotation of a cluster, or removes it if the cluster has passed.
type uncheckedChange struct {
	cluster  *fleetv1.WorkloadCluster
	baseline string
	passed   bool
}

func (change uncheckedChange) write(ctx context.Context, hub client.Writer) error {
	next := change.cluster.DeepCopy()
	if metav1.SetMetaDataAnnotation(&next.ObjectMeta, fleetv1.UncheckedAnnotation, change.baseline); change.passed {
		delete(next.Annotations, fleetv1.UncheckedAnnotation)
	}
	if err := hub.Patch(ctx, next, client.MergeFrom(change.cluster)); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("annotating WorkloadCluster %s: %w", next.Name, err)
	}
	return nil
}

// uncheckedChanges returns the changes of the clusters that this rollout was the last to upgrade or check, with removals last.
func uncheckedChanges(h model.Hub, d policy.Decision, s *fleetv1.RolloutStatus) []uncheckedChange {
	var set, removed []uncheckedChange
	last, baselines := lastUpgrades(h.ClusterUpgrades), lastBaselines(h.CheckRuns)
	suspended := map[string]bool{}
	for _, x := range model.Incidents(h.Policy) {
		suspended[x.Upgrade] = x.Cause == release.CauseCheck && x.Suspensions > 0 && x.State != release.IncidentEnded
	}
	for _, wc := range h.WorkloadClusters {
		cu := last[wc.Name]
		if cu == nil || cu.Spec.Rollout.UID != h.Rollout.UID || !stored.JudgesUpgrade(s.Checks, cu) {
			continue
		}
		current, marked := wc.Annotations[fleetv1.UncheckedAnnotation]
		switch c := (uncheckedChange{wc, cmp.Or(baselines[cu.Name], current), passedChecks(cu, d, s) && !suspended[cu.Name]}); {
		case c.passed && marked:
			removed = append(removed, c)
		case !c.passed && (!marked || c.baseline != current):
			set = append(set, c)
		}
	}
	return append(set, removed...)
}

// passedChecks reports whether a cluster has passed its checks and its soak. After an edit that needs the end of the rollout: otherwise a
// user could edit a Check, cancel, and restore it for the next rollout.
func passedChecks(cu *fleetv1.ClusterUpgrade, d policy.Decision, s *fleetv1.RolloutStatus) bool {
	soaked := slices.ContainsFunc(d.Waves, func(w policy.WaveState) bool { return w.Name == cu.Spec.Wave && w.Closed && !w.Soaking })
	completed := s.Phase == fleetv1.RolloutSucceeded || s.Phase == fleetv1.RolloutCompletedWithFailures
	return cu.Status.Phase == fleetv1.UpgradeSucceeded && (completed || soaked && s.CheckHistory.EditCount == 0) &&
		stored.Unverified(&s.CheckHistory, cu.Path()) == ""
}

// lastUpgrades returns the upgrade that last changed or checked each WorkloadCluster.
func lastUpgrades(all []*fleetv1.ClusterUpgrade) map[string]*fleetv1.ClusterUpgrade {
	last := map[string]*fleetv1.ClusterUpgrade{}
	for _, cu := range all {
		other, at := last[cu.Spec.WorkloadCluster.Name], activeAt(cu)
		if !at.IsZero() && (other == nil || cmp.Or(at.Compare(activeAt(other)), cmp.Compare(cu.Name, other.Name)) > 0) {
			last[cu.Spec.WorkloadCluster.Name] = cu
		}
	}
	return last
}

// activeAt returns when an upgrade last started a node group or found its cluster at the target, or the zero time if it
// has done neither.
func activeAt(cu *fleetv1.ClusterUpgrade) time.Time {
	at := fleetv1.Instant(cu.Status.ProvenSince)
	if cu.Status.Phase == fleetv1.UpgradeSucceeded || cu.Status.Reason == policy.ReasonCheckFailed {
		at = policy.Later(at, fleetv1.Instant(cu.Status.EndedAt))
	}
	for _, o := range cu.Status.Owners {
		at = policy.Later(at, fleetv1.Instant(o.GrantedAt))
	}
	return at
}

// lastBaselines returns the name of the last run with a baseline, by the name of its ClusterUpgrade.
func lastBaselines(runs []*fleetv1.CheckRun) map[string]string {
	runs = slices.DeleteFunc(slices.Clone(runs), func(run *fleetv1.CheckRun) bool { return run.Status.Baseline == nil })
	slices.SortFunc(runs, func(a, b *fleetv1.CheckRun) int {
		return cmp.Or(fleetv1.Instant(a.Status.ObservedAt).Compare(fleetv1.Instant(b.Status.ObservedAt)), cmp.Compare(a.Name, b.Name))
	})
	names := make(map[string]string, len(runs))
	for _, run := range runs {
		names[run.Spec.ClusterUpgrade] = run.Name
	}
	return names
}
