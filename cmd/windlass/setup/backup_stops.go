// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// The next Rollout of a restored policy knows nothing of the last one. This file finds each "no" that it would pass over.

// stopKind is the first word in the name of a stop's Freeze.
type stopKind string

const (
	rejected   stopKind = advice.RejectionFreeze
	halted     stopKind = "halted"
	cancelled  stopKind = "cancelled"
	skipped    stopKind = "skipped"
	rolledBack stopKind = "rolled-back"
)

// stop keeps a policy from upgrading.
type stop struct {
	kind   stopKind
	policy string
	// cluster is empty if it stops the whole policy.
	cluster string
	// why is a sentence for users.
	why string
	// by and until are set for a rejection: who has rejected the wave, and when that expires.
	by    string
	until *metav1.Time
	// recorded means that a RolloutRecord keeps the cancellation for a policy that is created after it.
	recorded bool
}

// stopsOf returns the stops of the current Rollouts of a policy.
func stopsOf(s saved, p *fleetv1.RolloutPolicy) (stops []stop) {
	rollouts := slices.DeleteFunc(all[*fleetv1.Rollout](s), func(ro *fleetv1.Rollout) bool { return ro.Spec.Policy.UID != p.UID })
	versions := map[string]bool{}
	for _, ro := range rollouts {
		isCurrent := ro.Status.EndedAt == nil || slices.Contains(p.Status.CurrentRollouts(), ro.Name) || ro.Spec.Number > p.Status.Number
		if ro.IsRollback() || !isCurrent {
			continue
		}
		versions[ro.Spec.Target.Version] = true
		stops = append(stops, cancellation(s, ro)...)
		if ro.Status.EndedAt == nil {
			stops = append(stops, rejections(s, ro)...)
			stops = append(stops, halt(ro)...)
		}
	}
	stops = append(stops, clusterStops(s, rollouts, versions)...)
	for i := range stops {
		stops[i].policy = p.Name
	}
	return stops
}

func describeRollout(ro *fleetv1.Rollout) string {
	return "rollout " + ro.Name + " to " + cmp.Or(ro.Spec.Target.Version, model.Text(ro.Spec.Target))
}

// requested returns the actions with a verb that the hub had not carried out yet.
func requested(s saved, rollout string, verb fleetv1.Verb) []*fleetv1.RolloutAction {
	return slices.DeleteFunc(all[*fleetv1.RolloutAction](s), func(a *fleetv1.RolloutAction) bool {
		return a.Spec.Rollout != rollout || a.Spec.Verb != verb || a.Status.Result != ""
	})
}

func cancellation(s saved, ro *fleetv1.Rollout) []stop {
	var last *fleetv1.RolloutRecord // as in rollout.LastRecord
	for _, r := range all[*fleetv1.RolloutRecord](s) {
		if r.Spec.Policy != ro.Spec.Policy.Name || r.Labels[fleetv1.TargetLabel] != rollout.TargetHash(ro.Spec.Target) {
			continue
		}
		if last == nil || fleetv1.Instant(r.Spec.EndedAt).After(fleetv1.Instant(last.Spec.EndedAt)) {
			last = r
		}
	}
	recorded := last != nil && last.Spec.Phase == fleetv1.RolloutCancelled
	isRequested := !ro.DeletionTimestamp.IsZero() || len(requested(s, ro.Name, fleetv1.VerbCancel)) > 0
	isEnding := isRequested && ro.Status.EndedAt == nil
	switch {
	case ro.Status.Phase == fleetv1.RolloutCancelled, isEnding:
		return []stop{{kind: cancelled, why: describeRollout(ro) + " was cancelled", recorded: recorded}}
	case recorded:
		return []stop{{kind: cancelled, why: describeRollout(ro) + " had restarted a cancelled one, and that restart is lost", recorded: true}}
	}
	return nil
}

func rejections(s saved, ro *fleetv1.Rollout) (stops []stop) {
	for _, a := range all[*fleetv1.Approval](s) {
		// One that the hub has not judged yet counts.
		hasLapsed := meta.IsStatusConditionFalse(a.Status.Conditions, fleetv1.ValidCondition)
		if a.Spec.Rollout != ro.Name || a.Spec.Decision != fleetv1.DecisionRejected || hasLapsed {
			continue
		}
		why := fmt.Sprintf("%s rejected wave %s of %s", a.Spec.By, a.Spec.Wave, describeRollout(ro))
		if a.Spec.Reason != "" {
			why += ": " + a.Spec.Reason
		}
		stops = append(stops, stop{kind: rejected, why: why, by: a.Spec.By, until: a.Spec.ExpiresAt})
	}
	return stops
}

func halt(ro *fleetv1.Rollout) []stop {
	hasHaltedWave := slices.ContainsFunc(ro.Status.Waves, func(w fleetv1.WaveStatus) bool { return w.Phase == fleetv1.WaveHalted })
	if ro.Status.Phase != fleetv1.RolloutHalted && !hasHaltedWave {
		return nil
	}
	why := describeRollout(ro) + " had halted"
	if ro.Status.Waiting != nil {
		why += ": " + ro.Status.Waiting.Message
	}
	return []stop{{kind: halted, why: why}}
}

// clusterStops returns the clusters that a user has skipped or rolled back in their last upgrade to one of some versions.
func clusterStops(s saved, rollouts []*fleetv1.Rollout, versions map[string]bool) (stops []stop) {
	byName := model.ByName(rollouts)
	last := map[string]*fleetv1.ClusterUpgrade{}
	for _, cu := range all[*fleetv1.ClusterUpgrade](s) {
		// A catch-up lists a skipped cluster as ineligible.
		if ro := byName[cu.Spec.Rollout.Name]; ro != nil && !ro.IsRollback() && versions[ro.Spec.Target.Version] && cu.Spec.Ineligible == nil {
			last[cu.Path()] = cu
		}
	}
	for _, path := range slices.Sorted(maps.Keys(last)) {
		cu := last[path]
		ro, undo := byName[cu.Spec.Rollout.Name], byName[cu.Spec.RolledBackBy]
		names := func(a *fleetv1.RolloutAction) bool { return slices.Contains(a.Spec.Clusters, path) }
		switch {
		case undo != nil && undo.Spec.Action != "", slices.ContainsFunc(requested(s, ro.Name, fleetv1.VerbRollback), names):
			stops = append(stops, stop{kind: rolledBack, cluster: path, why: "a user rolled it back after " + describeRollout(ro)})
		case cu.Spec.Skip, slices.ContainsFunc(requested(s, ro.Name, fleetv1.VerbSkip), names):
			stops = append(stops, stop{kind: skipped, cluster: path, why: "it was skipped in " + describeRollout(ro)})
		}
	}
	return stops
}

// freeze returns the Freeze that takes the place of a stop. Its name is the same in each restore of a backup. That of a rejection
// belongs to its author, so that no other editor can lift it.
func (s stop) freeze(namespace, backup, user string) *fleetv1.Freeze {
	about, scope := s.policy, fleetv1.FreezeScope{Policies: []string{s.policy}}
	if s.cluster != "" {
		about = s.cluster[strings.LastIndex(s.cluster, "/")+1:]
		scope = fleetv1.FreezeScope{Clusters: []string{s.cluster}}
	}
	about = strings.TrimRight(about[:min(len(about), 40)], "-.")
	hash := sha256.Sum256([]byte(strings.Join([]string{backup, s.policy, s.cluster, s.why}, "\x00")))
	return &fleetv1.Freeze{
		Namespace: namespace, Name: fmt.Sprintf("%s-%s-%x", s.kind, about, hash[:3]), Annotations: fleetv1.NotPruned(),
		Spec: fleetv1.FreezeSpec{Scope: scope, Until: s.until, Reason: fleetv1.Bound("before the restore, " + s.why), By: cmp.Or(s.by, user)},
	}
}
