// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/virtual"
)

// A call is a new required action in windlass status. Each needs a cause of its own in the ledger.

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

func (k causeKind) explains(item advice.Item) bool { return slices.Contains(reasonsOf[k], item.Reason) }

// cause justifies one call while it lasts.
type cause struct {
	period
	kind   causeKind
	detail string
	called bool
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

// callJudge requires one call for each cause, and none without.
type callJudge struct {
	*fleet
	// listed has the cause of each required action of the last poll, by its subject. approvals are the Rollouts that have asked for one.
	listed    map[string]*cause
	approvals map[string]bool
	byReason  map[string]int
}

func newCallJudge(f *fleet) *callJudge {
	return &callJudge{fleet: f, approvals: map[string]bool{}, byReason: map[string]int{}}
}

func subjectOf(item advice.Item) string {
	return fmt.Sprintf("%s of %s %s", item.Reason, item.Kind, item.Name)
}

// poll returns the required actions that are new since the last one.
func (j *callJudge) poll() (calls []advice.Item) {
	state, err := hubstate.Read(j.t.Context(), j.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
	if err != nil {
		j.t.Fatal(err)
	}
	listed := map[string]*cause{}
	for _, item := range advice.Required(state, j.now()) {
		x := j.listed[subjectOf(item)]
		if x == nil {
			x = j.judgeCall(item)
			calls = append(calls, item)
		}
		if !x.until.IsZero() && j.Clock.Since(x.until) > time.Hour {
			j.object("%s still requires action, although %s is over", subjectOf(item), x.kind)
		}
		listed[subjectOf(item)] = x
	}
	j.listed = listed
	return calls
}

// judgeCall returns the cause of a call.
func (j *callJudge) judgeCall(item advice.Item) *cause {
	j.note("a person is called for %s: %s", subjectOf(item), item.What)
	j.byReason[item.Reason]++
	if newRollout.explains(item) && !isPatchRollout(item.Name) {
		if j.approvals[item.Name] {
			j.object("rollout %s asks for an approval again", item.Name)
		}
		j.approvals[item.Name] = true
	}
	for _, x := range j.causes {
		if !x.called && x.contains(j.now()) && x.explains(item) {
			x.called = true
			return x
		}
	}
	j.object("a person is called for %s, without a new cause", subjectOf(item))
	return &cause{}
}
