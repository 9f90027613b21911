// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/model/stored"
)

// The code in record_*.go stores the history of rollouts. It creates RolloutRecords for a Rollout that ends, looks them up, and
// deletes Rollouts and records after their retention.

// RecordParts returns the RolloutRecords of a Rollout that ends with this status, in order. Part 1 summarizes the whole
// rollout; the others have its clusters.
func RecordParts(h model.Hub, s fleetv1.RolloutStatus) []*fleetv1.RolloutRecord {
	list := clusters(h, fleetv1.Instant(s.EndedAt))
	all := slices.Collect(slices.Chunk(list, clustersPerPart(list)))
	parts := []*fleetv1.RolloutRecord{part(h.Rollout, 1, len(all)+1)}
	setSummary(&parts[0].Spec, h, s)
	countBroken(&parts[0].Spec, h)
	parts[0].Spec.Approvals = approvals(h, list)
	for i, some := range all {
		next := part(h.Rollout, i+2, len(all)+1)
		next.Spec.Clusters = some
		parts = append(parts, next)
	}
	return parts
}

// RecordName returns the name of one part of a Rollout's record.
func RecordName(rollout string, part int) string { return fmt.Sprintf("%s-%d", rollout, part) }

// TargetHash returns a hash that is equal for equivalent targets. The target must be resolved, as that of each Rollout
// is.
func TargetHash(t fleetv1.Target) string {
	text, err := json.Marshal(t)
	if err != nil {
		return "" // A Target can always be marshaled.
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:])[:20]
}

// labels returns the labels by which a part of a record is selected.
func labels(policy string, target fleetv1.Target, part int) map[string]string {
	return map[string]string{
		model.PolicyLabel: policy, fleetv1.TargetLabel: TargetHash(target), fleetv1.PartLabel: fmt.Sprint(part),
	}
}

// part returns an empty part of a record.
func part(ro *fleetv1.Rollout, number, parts int) *fleetv1.RolloutRecord {
	r := &fleetv1.RolloutRecord{
		Namespace: ro.Namespace, Name: RecordName(ro.Name, number), Annotations: fleetv1.NotPruned(),
		Labels: labels(ro.Spec.Policy.Name, ro.Spec.Target, number),
		Spec: fleetv1.RolloutRecordSpec{
			Rollout: fleetv1.LocalRef{Name: ro.Name, UID: ro.UID}, Part: int32(number), Parts: int32(parts),
		},
	}
	r.Labels[model.RolloutLabel] = ro.Name
	return r
}

// clusters returns the clusters of the rollout in plan order.
func clusters(h model.Hub, end time.Time) []fleetv1.RecordedCluster {
	mine := model.OwnUpgrades(h)
	model.SortByPosition(mine)
	runs := map[string][]*fleetv1.CheckRun{}
	for _, run := range h.CheckRuns {
		runs[run.Spec.ClusterUpgrade] = append(runs[run.Spec.ClusterUpgrade], run)
	}
	list, broken := make([]fleetv1.RecordedCluster, 0, len(mine)), brokenWithoutFailure(h, end)
	for _, cu := range mine {
		c := cluster(cu)
		if slices.Contains(broken, cu) {
			c.Result = fleetv1.UpgradeFailed
		}
		for _, run := range model.Latest(h.Rollout.Status.Checks, slices.Concat(runs[cu.Name], runs[""]), cu) {
			c.Checks = append(c.Checks, fleetv1.RecordedCheck{
				Name: run.Spec.Check, At: run.Spec.At, Result: run.Status.Result, Message: fleetv1.BoundTo(stored.MaxCheckMessage, run.Status.Message),
			})
		}
		list = append(list, c)
	}
	return list
}

func cluster(cu *fleetv1.ClusterUpgrade) fleetv1.RecordedCluster {
	s := &cu.Status
	c := fleetv1.RecordedCluster{
		Name: cu.Path(), UID: cu.Spec.Cluster.UID, Wave: cu.Spec.Wave, From: cu.Spec.From, Action: cu.Spec.Action,
		Result: cmp.Or(s.Phase, fleetv1.UpgradePending), Reason: s.Reason, Message: fleetv1.BoundTo(fleetv1.MaxText, s.Message),
		BehindSince: cu.Spec.BehindSince, StartedAt: firstStart(s), EndedAt: s.EndedAt,
		Attempts: s.Attempts, Windows: s.Windows,
	}
	if why := cu.Spec.Ineligible; why != nil {
		c.Result, c.Reason, c.Message = fleetv1.UpgradeIneligible, why.Reason, fleetv1.BoundTo(fleetv1.MaxText, why.Message)
		return c
	}
	c.BehindAtStart = cu.Spec.BehindAtStart
	c.Variables = outcome.BoundVariables(cu.Spec.Variables)
	if repo := cu.Spec.Repository; repo != nil {
		commit := cmp.Or(s.Commit, &fleetv1.CommitStatus{})
		c.Repository, c.Commit = repo.Name, commit.Hash
		if p := commit.Proposal; p != nil && p.Hash != "" {
			c.Branch = p.Branch
			c.AppliedAt = commit.AppliedAt
		}
	}
	if outcome.HasStarted(s) || s.EarlierStartedAt != nil {
		c.Start = cu.Spec.Start
		var kubelets []string
		for _, m := range s.Machines {
			kubelets = append(kubelets, m.Kubelet)
		}
		for _, o := range s.Owners {
			kubelets = append(kubelets, strings.Fields(o.Runs)...)
		}
		c.To = model.Versions(kubelets)
	}
	if outside := meta.FindStatusCondition(s.Conditions, fleetv1.OutsideWindowCondition); outside != nil {
		c.OutsideWindow = fleetv1.BoundTo(fleetv1.MaxText, outside.Message)
	}
	if c.StartedAt != nil {
		c.OutsideWindow = cmp.Or(cu.Spec.OutsideWindow, c.OutsideWindow)
	}
	c.Bypass = bypasses(cu, c)
	return c
}

// firstStart returns when an upgrade first wrote to its cluster or repository. A retry and a late merge give it a later status.startedAt.
func firstStart(s *fleetv1.ClusterUpgradeStatus) *metav1.Time {
	first := cmp.Or(s.EarlierStartedAt, outcome.StartTime(s))
	if c := s.Commit; c != nil && c.Proposal != nil && c.Hash != "" && (first == nil || c.Proposal.Since.Before(first)) {
		return &c.Proposal.Since
	}
	return first
}

// bypasses returns the restrictions that were lifted for a cluster. Without a recorded start, the spec has only those of the last action.
func bypasses(cu *fleetv1.ClusterUpgrade, c fleetv1.RecordedCluster) (all []fleetv1.Bypass) {
	if c.Start != nil {
		for _, b := range c.Start.Bypass {
			all = append(all, fleetv1.Bypass(b))
		}
		return all
	}
	if urgent := cu.Spec.Urgent; urgent != nil && c.StartedAt.Before(&urgent.Until) {
		all = urgent.Bypass
	}
	if cu.Spec.AnyTime && !slices.Contains(all, fleetv1.BypassCalendar) {
		all = append(slices.Clip(all), fleetv1.BypassCalendar)
	}
	return all
}
