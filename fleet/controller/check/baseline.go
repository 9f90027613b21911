// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/policy"
)

// unchecked reports whether the cluster has not passed the checks after its last upgrade.
func (s subject) unchecked() bool {
	if s.cluster == nil {
		return false
	}
	_, marked := s.cluster.Annotations[fleetv1.UncheckedAnnotation]
	return marked
}

// lastGoodState returns the baseline for a run, and whether a release may have damaged the cluster since.
func (s subject) lastGoodState(ctx context.Context, hub client.Reader) (*fleetv1.Baseline, bool, error) {
	if earlier, err := s.baselineBeforeRevision(ctx, hub); earlier != nil || err != nil {
		return earlier, true, err
	}
	baseline, err := s.baseline(ctx, hub)
	return baseline, s.unchecked(), err
}

// baseline returns the last good state of the cluster, if the run compares with one or records the next.
func (s subject) baseline(ctx context.Context, hub client.Reader) (*fleetv1.Baseline, error) {
	switch spec := &s.run.Spec; {
	case spec.RecordsBaseline:
	case spec.ClusterUpgrade == "", spec.At == fleetv1.BeforeCluster, spec.At == fleetv1.BeforeWave:
		return nil, nil //nolint:nilnil // there is none
	default:
		if own, err := s.ownBaseline(ctx, hub); own != nil || err != nil {
			return own, err
		}
	}
	earlier := &fleetv1.CheckRun{}
	var err error
	if s.unchecked() && s.cluster.Annotations[fleetv1.UncheckedAnnotation] != "" {
		err = hub.Get(ctx, client.ObjectKey{Namespace: s.run.Namespace, Name: s.cluster.Annotations[fleetv1.UncheckedAnnotation]}, earlier)
	}
	return earlier.Status.Baseline, client.IgnoreNotFound(err)
}

// keepsBaseline reports whether a run also records the last good state. An upgrade that has changed nothing has had no run before it, and
// its cluster is observed like any other.
func (s subject) keepsBaseline(ctx context.Context, hub client.Reader) (bool, error) {
	at := s.run.Spec.At
	followsUpgrade := (at == fleetv1.AfterCluster || at == fleetv1.Soak) && !s.run.Spec.Observes
	if s.spec.Builtin != fleetv1.BuiltinWorkloads || !followsUpgrade || s.policy == nil {
		return false, nil
	}
	own, err := s.ownBaseline(ctx, hub)
	return own == nil, err
}

// ownBaseline returns the last one that the ClusterUpgrade of the run has recorded before it changed the cluster.
func (s subject) ownBaseline(ctx context.Context, hub client.Reader) (*fleetv1.Baseline, error) {
	spec, cu := &s.run.Spec, &fleetv1.ClusterUpgrade{}
	if err := hub.Get(ctx, client.ObjectKey{Namespace: s.run.Namespace, Name: spec.ClusterUpgrade}, cu); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	var granted time.Time
	for _, o := range cu.Status.Owners {
		granted = policy.Earlier(granted, fleetv1.Instant(o.GrantedAt))
	}
	others, err := RunsOfUpgrade(ctx, hub, s.run.Namespace, spec.ClusterUpgrade)
	last := &fleetv1.CheckRunStatus{}
	for _, other := range others {
		at := fleetv1.Instant(other.Status.ObservedAt)
		if other.Status.Baseline != nil && other.Spec.WorkloadCluster == spec.WorkloadCluster && at.After(fleetv1.Instant(last.ObservedAt)) &&
			(granted.IsZero() || !at.After(granted)) {
			last = &other.Status
		}
	}
	return last.Baseline, err
}

// deleteRun deletes a run unless its baseline is still needed.
func (r *Reconciler) deleteRun(ctx context.Context, run *fleetv1.CheckRun) (time.Duration, error) {
	if needed, err := r.needsBaseline(ctx, run); needed || err != nil {
		return kube.MaxRequeue, err
	}
	return 0, kube.Delete(ctx, r.Hub, run)
}

// needsBaseline reports whether the cluster of a run is still observed, may compare with its baseline, or refers to it. The cache may
// not show that reference yet.
func (r *Reconciler) needsBaseline(ctx context.Context, run *fleetv1.CheckRun) (bool, error) {
	if run.Status.Baseline == nil {
		return false, nil
	}
	if observed, err := r.mayBeObserved(ctx, run); observed || err != nil {
		return observed, err
	}
	if serves, err := servesNextRevision(ctx, r.Hub, run); serves || err != nil {
		return serves, err
	}
	wc := &fleetv1.WorkloadCluster{}
	err := r.Live.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: run.Spec.WorkloadCluster}, wc)
	return wc.Annotations[fleetv1.UncheckedAnnotation] == run.Name, client.IgnoreNotFound(err)
}
