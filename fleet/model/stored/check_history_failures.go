// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// MaxCheckMessage limits the message of a recorded check.
const MaxCheckMessage = 160

// subject is a check in a cluster. AfterMachine, AfterCluster and Soak count as one point.
type subject struct {
	check, cluster string
	at             fleetv1.CheckPoint
}

func subjectOf(f fleetv1.CheckFailure) subject {
	if ChecksAfterUpgrade(f.At) {
		f.At = fleetv1.AfterCluster
	}
	return subject{f.Name, f.Cluster, f.At}
}

func failureOf(c policy.Check) fleetv1.CheckFailure {
	return fleetv1.CheckFailure{
		Time: metav1.NewTime(c.Since.Truncate(time.Second)), Cluster: c.Cluster,
		Name: c.Name, At: fleetv1.CheckPoint(c.At), Result: fleetv1.CheckResult(c.Result), Message: fleetv1.BoundTo(MaxCheckMessage, c.Message),
	}
}

// HistoryWithResults adds the runs that do not pass to the failures, and marks those that a pass has followed.
func HistoryWithResults(stored []fleetv1.CheckFailure, runs []policy.Check) []fleetv1.CheckFailure {
	passes, current := map[subject]policy.Check{}, []fleetv1.CheckFailure(nil)
	for _, run := range runs {
		switch f := failureOf(run); {
		case run.Pending():
		case run.Result != policy.CheckPassed:
			current = append(current, f)
		case run.ObservedAt.After(passes[subjectOf(f)].ObservedAt):
			passes[subjectOf(f)] = run
		}
	}
	slices.SortFunc(current, func(a, b fleetv1.CheckFailure) int {
		return cmp.Or(a.Time.Compare(b.Time.Time), cmp.Compare(a.Cluster, b.Cluster), cmp.Compare(a.Name, b.Name), cmp.Compare(a.At, b.At))
	})
	var all []fleetv1.CheckFailure
	for _, f := range slices.Concat(stored, current) {
		f.PassedLater = f.PassedLater || passes[subjectOf(f)].ObservedAt.After(f.Time.Time)
		all = add(all, f)
	}
	return all
}

// add appends a failure that is new. In a full list it replaces one that no longer matters.
func add(all []fleetv1.CheckFailure, f fleetv1.CheckFailure) []fleetv1.CheckFailure {
	if slices.ContainsFunc(all, func(old fleetv1.CheckFailure) bool { return old.Time.Equal(&f.Time) && subjectOf(old) == subjectOf(f) }) {
		return all
	}
	if len(all) < fleetv1.MaxCheckHistory {
		return append(all, f)
	}
	if i := slices.IndexFunc(all, harmless); i >= 0 && !harmless(f) {
		return append(slices.Delete(all, i, i+1), f)
	}
	return all
}

func harmless(f fleetv1.CheckFailure) bool { return f.PassedLater || !ChecksAfterUpgrade(f.At) }

// HistoryWithAction records the checks that an action leaves without a result. If it has countAsVerified, it accepts the failures of its
// clusters.
func HistoryWithAction(stored []fleetv1.CheckFailure, a *fleetv1.RolloutAction, clusters []string, bypassed []policy.Check, now time.Time) []fleetv1.CheckFailure {
	all := slices.Clone(stored)
	for _, c := range bypassed {
		c.Result, c.Message, c.Since = policy.CheckUnknown, "bypassed by RolloutAction "+a.Name, now
		all = add(all, failureOf(c))
	}
	for i, f := range all {
		if a.Spec.CountAsVerified && !harmless(f) && slices.Contains(clusters, f.Cluster) {
			all[i].AcceptedBy = cmp.Or(f.AcceptedBy, a.Spec.By)
		}
	}
	return all
}

// Unverified describes a check after an upgrade that has neither passed nor been accepted; empty if there is none. An empty cluster
// means all.
func Unverified(h *fleetv1.CheckHistory, cluster string) string {
	for _, f := range h.Failures {
		if !harmless(f) && f.AcceptedBy == "" && (cluster == "" || f.Cluster == cluster) {
			return describe(f)
		}
	}
	if len(h.Failures) == fleetv1.MaxCheckHistory && !slices.ContainsFunc(h.Failures, harmless) {
		return "more checks have failed than can be recorded"
	}
	return ""
}

// CheckCaveat describes a failure that was accepted, or after which its Check was edited; empty if there is none.
func CheckCaveat(h *fleetv1.CheckHistory) (caveat string) {
	for _, f := range h.Failures {
		edited := func(e fleetv1.CheckEdit) bool { return e.Check == f.Name && !e.Time.Before(&f.Time) }
		switch {
		case !harmless(f) && f.AcceptedBy != "":
			return fmt.Sprintf("%s, and %s accepted that", describe(f), f.AcceptedBy)
		case ChecksAfterUpgrade(f.At) && f.Result == fleetv1.CheckFailed && slices.ContainsFunc(h.Edits, edited):
			caveat = describe(f) + ", and was edited afterwards"
		}
	}
	return caveat
}

func describe(f fleetv1.CheckFailure) string {
	if f.Result == fleetv1.CheckFailed {
		return fmt.Sprintf("check %s failed in %s", f.Name, f.Cluster)
	}
	return fmt.Sprintf("check %s had no result in %s", f.Name, f.Cluster)
}
