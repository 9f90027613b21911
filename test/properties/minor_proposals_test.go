// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// minorReviewTimeout is longer than the two hours after which a patch passes over its canary.
const minorReviewTimeout = 3 * time.Hour

// reviewedMinor has a minor upgrade whose pull requests nobody merges, unlike those of patches.
type reviewedMinor struct {
	*stagedFleet
	// open is the proposal of its canary s1, which is also the canary of staging.
	open virtual.GitBranch
}

func newReviewedMinor(t *testing.T, kind minorKind) *reviewedMinor {
	t.Helper()
	f := &reviewedMinor{stagedFleet: newStagedFleet(t, withReviews, 2, 1)}
	virtual.Edit(f.Env, virtual.RepositoryName, func(r *fleetv1.ClusterRepository) {
		r.Spec.ReviewTimeout = &metav1.Duration{Duration: minorReviewTimeout}
	})
	f.reviewerAway = true
	f.Git.OnProposal = f.mergePatch
	f.offerMinor()
	f.createMinor("minor-1-34", kind)
	f.edit("minor-1-34", func(s *fleetv1.RolloutPolicySpec) { s.Waves = slices.Delete(s.Waves, 1, 2) }) // Production has one cluster.
	f.open = f.awaitMinorProposal(10 * time.Minute)
	return f
}

func proposesMinor(b virtual.GitBranch) bool { return strings.Contains(b.Name, "/"+nextMinor+"-") }

// mergePatch also requires that the minor upgrade has kept its claim for as long as its branch existed.
func (f *reviewedMinor) mergePatch(b virtual.GitBranch) {
	if proposesMinor(b) {
		return
	}
	f.require(b.Cluster != "s1" || !f.isOpen(), "a patch is proposed beside "+f.open.Name)
	f.After(time.Minute, func() { _ = f.MergeAndDelete(b.Name, virtual.Squash) }) // A restarted hub may have pushed it twice.
}

func (f *reviewedMinor) isOpen() bool {
	return slices.ContainsFunc(f.Git.Branches(), func(b virtual.GitBranch) bool { return b.Name == f.open.Name && b.CreatedAt.Equal(f.open.CreatedAt) })
}

func (f *reviewedMinor) awaitMinorProposal(limit time.Duration) (b virtual.GitBranch) {
	f.t.Helper()
	f.require(f.RunUntil(limit, func() bool {
		b, _ = f.Git.ProposalOf("s1")
		return proposesMinor(b)
	}), "the minor upgrade has no proposal")
	f.Run(time.Minute)
	return b
}

// expediteBoth names the present release of the minor upgrade as fixed, so that it need not wait for another one.
func (f *reviewedMinor) expediteBoth() {
	f.publish(urgentPatch)
	f.Run(time.Second)
	f.want("expedite " + urgentPatch + " " + nextMinor + " --reason=CVE --timeout=1ms")
}

// wantReturn requires that the patch reaches s1, and that the minor upgrade then proposes it once more, on top of the patch.
func (f *reviewedMinor) wantReturn() {
	f.t.Helper()
	f.await(time.Hour, urgentPatch, "s1")
	b := f.awaitMinorProposal(time.Hour)
	f.require(strings.Contains(b.Tip.Message, urgentPatch), "the proposal does not start from the patch: "+b.Tip.Message)
	f.await(time.Hour, urgentPatch, "s2", "p1")
	f.want("status", "^No action required")
	withdrawn := slices.DeleteFunc(f.Git.DeletedBranches(), func(b virtual.GitBranch) bool { return !proposesMinor(b) })
	f.require(len(withdrawn) <= 1, "the hub has withdrawn several proposals")
	current, _ := f.Git.ProposalOf("s1")
	f.require(current.CreatedAt.Equal(b.CreatedAt), "the proposal has not stayed")
	f.require(f.MergeAndDelete(b.Name, virtual.Squash) == nil, "the proposal has a conflict")
	f.await(time.Hour, nextMinor, "s1")
	f.wantUntouchedBy(nextMinor, "s2", "p1") // Its canary still goes first.
}

func onReviewedMinors(t *testing.T, scenario func(*reviewedMinor)) {
	t.Helper()
	for _, kind := range []minorKind{linkedMinor, fixedMinor} {
		t.Run(string(kind), func(t *testing.T) { scenario(newReviewedMinor(t, kind)) })
	}
}

func TestAnExpeditedPatchOvertakesThePullRequestOfAMinorUpgradeAtOnce(t *testing.T) {
	t.Parallel()
	onReviewedMinors(t, func(f *reviewedMinor) {
		f.edit("minor-1-34", func(s *fleetv1.RolloutPolicySpec) { s.Priority = new(int32(10)) })
		f.expediteBoth()
		f.Run(2 * time.Minute)
		f.require(!f.isOpen(), "the proposal is not withdrawn")
		f.want("explain s1", "waiting for the patch of rollout fleet/staging-")
		f.wantReturn()
	})
}

func TestAPatchOvertakesThePullRequestOfAMinorUpgradeAfterReviewTimeout(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	onReviewedMinors(t, func(f *reviewedMinor) {
		timeout := f.open.CreatedAt.Add(minorReviewTimeout)
		f.publish(urgentPatch)
		f.Run(time.Hour)
		waits := "awaits the merge of its minor upgrade of mgmt/shop/s1.* from " + timeout.UTC().Format("15:04") + ` UTC on \(reviewTimeout\)`
		f.want("status", "^No action required", waits)
		f.want("explain s1", waits)
		f.Run(timeout.Sub(f.Clock.Now()) - time.Minute)
		f.require(f.isOpen(), "the proposal is withdrawn before reviewTimeout")
		f.Run(3 * time.Minute)
		f.require(!f.isOpen(), "the proposal is not withdrawn")
		f.wantReturn()
	})
}

func TestAnOverduePullRequestOfAMinorUpgradeStaysUntilAPatchComes(t *testing.T) {
	t.Parallel()
	f := newReviewedMinor(t, linkedMinor)
	path := virtual.FileOf("s1")
	f.EditBranch(f.open.Name, path, f.open.File(path)+"# reviewed\n")
	f.Run(minorReviewTimeout + 15*time.Minute)
	f.require(f.isOpen(), "the proposal is withdrawn without a patch")
	f.want("status", "^1 action required", "ReviewTimedOut")
	f.publish(urgentPatch)
	f.wantReturn()
}

func TestAPatchOvertakesThePullRequestOfAPausedMinorUpgrade(t *testing.T) {
	t.Parallel()
	f := newReviewedMinor(t, linkedMinor)
	f.edit("minor-1-34", func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
	f.publish(urgentPatch)
	f.await(minorReviewTimeout+time.Hour, urgentPatch, "s1")
	f.edit("minor-1-34", func(s *fleetv1.RolloutPolicySpec) { s.Paused = false })
	f.wantReturn()
}

func TestAPatchTakesTheSlotOfThePullRequestOfAMinorUpgrade(t *testing.T) {
	t.Parallel()
	f := newReviewedMinor(t, linkedMinor)
	f.edit("staging", func(s *fleetv1.RolloutPolicySpec) {
		s.Canaries.Names = []string{"mgmt/shop/s2"}
		s.Limits = []fleetv1.Limit{{Per: fleetv1.LimitPerManagementCluster, Max: 1}}
	})
	f.publish(urgentPatch)
	f.Run(time.Hour)
	f.want("status", "^No action required", `in management cluster mgmt at once, and has 1 in progress: rollout minor-1-34-\S+ awaits the merge.*\(reviewTimeout\)`)
	f.await(minorReviewTimeout, urgentPatch, "s2")
	f.await(time.Hour, urgentPatch, "s1")
	f.awaitMinorProposal(time.Hour)
}

func TestAMergeThatRacesTheWithdrawalFinishesTheMinorUpgrade(t *testing.T) {
	t.Parallel()
	f := newReviewedMinor(t, linkedMinor)
	f.Git.BeforePush = func() {
		f.Git.BeforePush = nil
		f.require(f.Merge(f.open.Name, virtual.Squash) == nil, "the proposal has a conflict")
	}
	f.expediteBoth()
	f.await(time.Hour, nextMinor, "s1")
	f.await(3*time.Hour, urgentPatch, "s2", "p1")
	f.wantUntouchedBy(urgentPatch, "s1")
}

func TestAMinorUpgradeKeepsItsClaimUntilItsBranchIsDeleted(t *testing.T) {
	t.Parallel()
	f := newReviewedMinor(t, linkedMinor)
	f.Git.RejectsDeletions = "no such permission"
	f.expediteBoth()
	f.Run(30 * time.Minute)
	f.wantUntouchedBy(urgentPatch, "s1")
	f.want("status", "^1 action required", "the hub could not delete it", "git push .* --delete "+regexp.QuoteMeta(f.open.Name))
	f.Git.RejectsDeletions = ""
	f.wantReturn()
}

func TestAMinorUpgradeMakesWayAndReturnsDespiteAHubCrashAtEachWrite(t *testing.T) {
	t.Parallel()
	f := newReviewedMinor(t, linkedMinor)
	f.expediteBoth()
	// Each object and effect gets one crash for each state of the minor upgrade, so the hub still makes progress.
	crashed := map[string]bool{}
	f.AtPoint = func(p virtual.Point) {
		if key := p.Text + f.stateOfMinorCanary(); !crashed[key] {
			crashed[key] = true
			p.Process.Kill()
		}
	}
	f.wantReturn()
	f.require(len(crashed) > 20, "the hub has hardly crashed")
}

func (f *reviewedMinor) stateOfMinorCanary() string {
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		if cu.Spec.Cluster.Name == "s1" && strings.HasPrefix(cu.Spec.Rollout.Name, "minor-") {
			return string(cu.Spec.Intent) + string(cu.Status.Phase) + cu.Status.Reason
		}
	}
	return ""
}
