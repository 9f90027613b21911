// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/check"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
)

// storeStaging stores the incidents and suspensions of a policy, and observes its clusters. That precedes its next Rollout, which may
// replace a suspended artifact.
func (r *PolicyReconciler) storeStaging(ctx context.Context, s model.Series, staging model.Staging) error {
	p := s.Policy
	before, status := model.Incidents(p), *p.Status.DeepCopy()
	staging.StoreIn(&status)
	key, now := client.ObjectKeyFromObject(p), r.Clock.Now()
	episodes, recovered := outcome.NextEpisodes(s, model.Incidents(&fleetv1.RolloutPolicy{Status: status}), r.sightings.Last(key), now)
	status.Episodes = episodes
	// The lock keeps a stale cache from repeating a step of an incident.
	if _, err := kube.WriteStatus(ctx, r.Hub, p, &p.Status, status, client.MergeFromWithOptimisticLock{}); err != nil {
		return client.IgnoreNotFound(err)
	}
	r.sightings.Keep(key, s.Snapshot, now)
	for _, e := range append(outcome.IncidentChanges(before, model.Incidents(p)), recoveryEvents(recovered)...) {
		if r.Events != nil {
			r.Events.Eventf(p, nil, e.Type, e.What, e.Action, "%s", e.Message)
		}
	}
	existing := slices.DeleteFunc(slices.Clone(s.CheckRuns), func(run *fleetv1.CheckRun) bool {
		return !run.Spec.Observes || run.Labels[model.PolicyLabel] != p.Name
	})
	return cmp.Or(check.SyncRuns(ctx, r.Hub, staging.Runs, existing), keepBaselines(ctx, r.Hub, s, staging), r.keepEpisodes(ctx, s))
}

// keepEpisodes copies the episodes that no record has to the Rollout that has ended last, so that they outlive the policy. A running
// Rollout makes its own copy.
func (r *PolicyReconciler) keepEpisodes(ctx context.Context, s model.Series) error {
	if len(s.OwnRollouts) == 0 || slices.ContainsFunc(s.OwnRollouts, func(ro *fleetv1.Rollout) bool { return ro.Status.EndedAt == nil }) {
		return nil
	}
	last := slices.MaxFunc(s.OwnRollouts, func(a, b *fleetv1.Rollout) int {
		return cmp.Or(a.Status.EndedAt.Compare(b.Status.EndedAt.Time), cmp.Compare(a.Name, b.Name))
	}).DeepCopy()
	status := *last.Status.DeepCopy()
	status.Episodes = nil
	for _, e := range s.Policy.Status.Episodes {
		if cmp.Or(e.Until, &e.From).After(status.EndedAt.Time) {
			status.Episodes = append(status.Episodes, *e.DeepCopy())
		}
	}
	_, err := kube.WriteStatus(ctx, r.Hub, last, &last.Status, status, client.MergeFromWithOptimisticLock{})
	return client.IgnoreNotFound(err)
}

// recoveryEvents omits the faults that were too short for any message.
func recoveryEvents(recovered []fleetv1.Episode) (all []outcome.Event) {
	for _, e := range recovered {
		if e.Suspended {
			message := fmt.Sprintf("%s works again, %s after it broke with rollout %s", e.Cluster, duration.HumanDuration(e.Until.Sub(e.From.Time)), e.Rollout)
			all = append(all, outcome.Event{Type: corev1.EventTypeNormal, What: "Recovered", Action: "Observing", Message: message})
		}
	}
	return all
}

// keepBaselines makes a rollback or the next upgrade of a broken cluster compare with its state before the damage, until it has recovered.
// Otherwise an image with the same fault would pass.
func keepBaselines(ctx context.Context, hub client.Writer, s model.Series, staging model.Staging) error {
	if len(staging.Broken)+len(staging.Recovered) == 0 {
		return nil
	}
	clusters, baselines := model.ByName(s.WorkloadClusters), lastBaselines(s.CheckRuns)
	last := lastUpgrades(s.ClusterUpgrades)
	for _, cu := range slices.Concat(staging.Broken, staging.Recovered) {
		if later := last[cu.Spec.WorkloadCluster.Name]; later != nil && later.Name != cu.Name { // Its rollout keeps the annotation current.
			continue
		}
		change := uncheckedChange{clusters[cu.Spec.WorkloadCluster.Name], baselines[cu.Name], slices.Contains(staging.Recovered, cu)}
		current, marked := change.cluster.Annotations[fleetv1.UncheckedAnnotation]
		if marked != change.passed || marked && current != change.baseline {
			continue
		}
		if err := change.write(ctx, hub); err != nil {
			return err
		}
	}
	return nil
}
