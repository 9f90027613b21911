// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// environment is the objects that events change.
type environment model.Snapshot

// environmentAt returns copies of the inventory after the events up to an instant.
func (r *Replay) environmentAt(at time.Time) *environment {
	env := new(environment(*r.series.objects))
	env.ManagementClusters = copies(env.ManagementClusters)
	env.WorkloadClusters = copies(env.WorkloadClusters)
	env.Freezes = copies(env.Freezes)
	for _, mc := range env.ManagementClusters {
		conditions := &mc.Status.Conditions
		if meta.FindStatusCondition(*conditions, fleetv1.ReachableCondition) == nil && meta.IsStatusConditionTrue(*conditions, fleetv1.ReadyCondition) {
			setCondition(conditions, fleetv1.ReachableCondition, metav1.ConditionTrue, fleetv1.AvailableReason, simulate.Event{At: r.series.in.From})
		}
	}
	for _, e := range chronological(r.series.in.Events) {
		if !e.At.After(at) {
			env.apply(e)
		}
	}
	return env
}

func copies[T interface{ DeepCopy() T }](objects []T) []T {
	all := make([]T, len(objects))
	for i, o := range objects {
		all[i] = o.DeepCopy()
	}
	return all
}

func (env *environment) apply(e simulate.Event) {
	switch e.Kind { //nolint:exhaustive // the others change only rollouts, which are recorded
	case simulate.MemberSilent:
		env.setReachable(e, metav1.ConditionFalse, fleetv1.UnreachableReason)
	case simulate.MemberBack:
		env.setReachable(e, metav1.ConditionTrue, fleetv1.AvailableReason)
	case simulate.ClusterSick:
		env.setHealth(e, metav1.ConditionFalse)
	case simulate.ClusterUnseen:
		env.setHealth(e, metav1.ConditionUnknown)
	case simulate.ClusterWell:
		env.setHealth(e, metav1.ConditionTrue)
	case simulate.ClusterLeaves:
		env.WorkloadClusters = slices.DeleteFunc(env.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) bool { return wc.Path() == e.Cluster })
	case simulate.Frozen:
		f := &fleetv1.Freeze{Name: e.Name, CreationTimestamp: metav1.NewTime(e.At)}
		f.Spec = fleetv1.FreezeSpec{Reason: e.Text, By: e.By, From: fleetv1.WholeSeconds(e.From), Until: fleetv1.WholeSeconds(e.Until)}
		if f.Spec.Scope.All = new(true); e.Cluster != "" {
			f.Spec.Scope = fleetv1.FreezeScope{Clusters: []string{e.Cluster}}
		}
		env.Freezes = append(env.Freezes, f)
	case simulate.Thawed:
		for _, f := range env.Freezes {
			if f.Name == e.Name && (f.Spec.Until == nil || f.Spec.Until.After(e.At)) {
				f.Spec.Until = fleetv1.WholeSeconds(e.At)
			}
		}
	}
}

func (env *environment) setReachable(e simulate.Event, status metav1.ConditionStatus, reason string) {
	if mc := model.Named(env.ManagementClusters, e.Member); mc != nil {
		setCondition(&mc.Status.Conditions, fleetv1.ReachableCondition, status, reason, e)
		setCondition(&mc.Status.Conditions, fleetv1.ReadyCondition, status, reason, e)
	}
}

func (env *environment) setHealth(e simulate.Event, status metav1.ConditionStatus) {
	for _, wc := range env.WorkloadClusters {
		if wc.Path() == e.Cluster {
			setCondition(&wc.Status.Conditions, fleetv1.HealthyCondition, status, "Simulated", e)
		}
	}
}

func setCondition(conditions *[]metav1.Condition, kind string, status metav1.ConditionStatus, reason string, e simulate.Event) {
	meta.SetStatusCondition(conditions, metav1.Condition{Type: kind, Status: status, Reason: reason, Message: e.Text, LastTransitionTime: metav1.NewTime(e.At)})
}
