// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// This file has the causes for which the hub may call a person. An event of a year explains one call with certain reasons (reasonsOf).
// A fault of a season explains any call that names its cluster, if it lasts long enough (selfHealing).

type causeKind string

const (
	newRollout        causeKind = "a Rollout of the minor upgrade"
	gatedPatch        causeKind = "a patch that needs an approval"
	approvedRepair    causeKind = "an approved repair that waits for its window"
	rejectedPatch     causeKind = "a rejection"
	unfinishedCluster causeKind = "a cancellation in the middle of a cluster"
	badRelease        causeKind = "a bad release in a cluster"
	unnamedFix        causeKind = "a fix without a release of the next minor version"
	blockedRelease    causeKind = "a block"
	narrowWindows     causeKind = "windows that do not fit between two revisions"
)

// reasonsOf has the reasons with which each kind of cause may call a person.
var reasonsOf = map[causeKind][]string{
	newRollout:        {"AwaitingApproval"},
	gatedPatch:        {"AwaitingApproval"},
	approvedRepair:    {"ClusterBroken"},
	rejectedPatch:     {"ApprovalRejected"},
	unfinishedCluster: {"MinorUpgradeUnfinished"},
	badRelease:        {"CanaryFailed", "CheckFailed", "ClusterBroken", "VersionSuspended"},
	unnamedFix:        {"FixNotNamed"},
	blockedRelease:    {"VersionBlocked"},
	narrowWindows:     {"MinorUpgradeStalled"},
}

// These are the faults that builds cause. The others are in season_incidents_test.go and season_reviews_test.go.
const (
	badImage  causeKind = "a bad image"
	unpatched causeKind = "no patch because of bad images"
)

// selfHealing is how long each fault may last without a person. No person is ever needed for the other faults.
var selfHealing = map[causeKind]time.Duration{
	oldManifest: 0, unpatched: 0, noReview: 0, deletedProposal: 0, mergeInStop: 0,
	unreachable: 15 * time.Minute, lateCommits: 15 * time.Minute, noQuota: 30 * time.Minute,
	applicationOutage: 2 * time.Hour, deadWorker: 2 * time.Hour, badImage: 3 * time.Hour, flappingOutage: 2 * flapPeriod,
	blockedDrain: day, unreadyPod: day, attachedVolume: day, storeDown: day, snapConflict: day, failingDownloads: day,
	pausedCluster: week, hotfix: week,
}

// staleAfter is how long status may still list a cause that has ended.
const staleAfter = time.Hour

func (k causeKind) isEvent() bool { return reasonsOf[k] != nil }

func (k causeKind) explains(item advice.Item) bool { return slices.Contains(reasonsOf[k], item.Reason) }

// cause justifies one call while it lasts.
type cause struct {
	period
	kind   causeKind
	detail string
	// calls describes those that it has explained.
	calls []string

	// The other fields are for faults. node is the dead worker, and build the bad one.
	clusters []*cluster
	node     string
	build    *build
	// doubts are the good builds that it has made look bad, and resolvedAt is when the last of its effects has ended.
	doubts     []int
	resolvedAt time.Time
}

func (x *cause) String() string {
	return fmt.Sprintf("%s (%s) since %s", x.kind, x.detail, x.from.Format("Jan _2 15:04"))
}

// needsPerson reports whether a cause is an event, has lasted for longer than the hub waits, or has yet to end.
func (x *cause) needsPerson() bool {
	limit, mayNeed := selfHealing[x.kind]
	if !mayNeed {
		return x.kind.isEvent()
	}
	return x.until.IsZero() || x.until.Sub(x.from) >= limit
}

// explains tells the approvals of patches, each of which has its own cause, from those of the minor upgrade.
func (x *cause) explains(item advice.Item) bool {
	switch {
	case !x.kind.explains(item):
		return false
	case x.kind == gatedPatch:
		return x.detail == item.Name
	case x.kind == newRollout:
		return !isPatchRollout(item.Name)
	}
	return true
}

func (f *fleet) addCause(kind causeKind, detail string) {
	f.causes = append(f.causes, &cause{from: f.now(), kind: kind, detail: detail})
}

// addApprovalCause records an event after which a running minor upgrade may need another Rollout, and thus another approval.
func (f *fleet) addApprovalCause(detail string) {
	if f.minor.lasts.contains(f.now()) {
		f.addCause(newRollout, detail)
	}
}

// endCauses ends the causes of a kind. An empty detail matches all.
func (f *fleet) endCauses(kind causeKind, detail string) {
	for _, x := range f.causes {
		matches := detail == "" || x.detail == detail
		if x.kind == kind && matches && x.until.IsZero() {
			x.until = f.now()
		}
	}
}

// addFault records a cause in some clusters.
func (f *fleet) addFault(kind causeKind, clusters ...*cluster) *cause {
	x := &cause{from: f.now(), kind: kind, detail: clusters[0].name, clusters: clusters}
	f.causes = append(f.causes, x)
	return x
}

// faultOf returns the current fault of a kind, or nil.
func (f *fleet) faultOf(c *cluster, kind causeKind) *cause {
	for _, x := range f.causes {
		if x.kind == kind && x.contains(f.now()) && slices.Contains(x.clusters, c) {
			return x
		}
	}
	return nil
}

func (f *fleet) has(c *cluster, kind causeKind) bool { return f.faultOf(c, kind) != nil }

// faults returns the periods in which a cluster had a fault that no release has caused.
func (f *fleet) faults(c *cluster) (all []period) {
	for _, x := range f.causes {
		if x.kind != badImage && x.kind != unpatched && slices.Contains(x.clusters, c) {
			all = append(all, x.period)
		}
	}
	return all
}

// isCurrent reports whether a cause lasts, or still keeps a build from some cluster.
func (f *fleet) isCurrent(x *cause) bool {
	lacks := func(c *cluster) bool { return c.exists.until.IsZero() && len(c.reached) <= slices.Max(x.doubts) }
	withholdsBuild := len(x.doubts) > 0 && slices.ContainsFunc(f.clusters, lacks)
	if x.contains(f.now()) || withholdsBuild {
		x.resolvedAt = f.now()
	}
	return f.Clock.Since(x.resolvedAt) < staleAfter || f.Clock.Since(x.until) < staleAfter
}
