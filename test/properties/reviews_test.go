// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"regexp"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	pushBranch    = "windlass"
	reviewTimeout = time.Hour
)

// gitMode is how the commits of a fleet reach the main branch.
type gitMode string

const (
	pushes    gitMode = "pushes"
	takesBack gitMode = "pushes, and reverts after syncTimeout"
	proposes  gitMode = "proposes"
)

// reviews is the test's own record of what reviewers have done, by cluster.
type reviews struct {
	mode gitMode
	// disturbed are the proposals whose branch was deleted unmerged, or merged while a Rollout may have stopped.
	disturbed []string
}

// configureRepository is called once the clusters exist.
func (f *randomFleet) configureRepository() {
	if len(virtual.List[*fleetv1.ClusterRepository](f.Env)) == 0 {
		f.reviews.mode = pushes
		return
	}
	f.note("the hub %s", f.reviews.mode)
	switch f.reviews.mode {
	case takesBack: // That is the default.
	case pushes:
		f.editRepository(func(s *fleetv1.ClusterRepositorySpec) { s.OnSyncTimeout = fleetv1.OnSyncTimeoutWait })
	case proposes:
		f.editRepository(func(s *fleetv1.ClusterRepositorySpec) {
			s.PushBranch = pushBranch
			if f.relaxes("onSyncTimeout") {
				s.OnSyncTimeout = fleetv1.OnSyncTimeoutWait
			}
			s.ReviewTimeout = &metav1.Duration{Duration: reviewTimeout}
		})
		f.Git.OnProposal = func(b virtual.GitBranch) { f.After(0, func() { f.assignReviewer(b) }) }
	}
}

func (f *randomFleet) editRepository(edit func(*fleetv1.ClusterRepositorySpec)) {
	virtual.Edit(f.Env, virtual.RepositoryName, func(r *fleetv1.ClusterRepository) { edit(&r.Spec) })
}

// assignReviewer draws what happens to a new branch. After the repair, reviewers only merge or wait.
func (f *randomFleet) assignReviewer(b virtual.GitBranch) {
	in := func(d time.Duration, do func(virtual.GitBranch)) func() {
		return func() { f.After(d, func() { f.withBranch(b.Name, do) }) }
	}
	reviewers := []fleetEvent{
		{"a reviewer merges at once", 6, in(oneOf(f, "review time", 0, 20*time.Second), f.merge)},
		{"a reviewer merges soon", 4, in(4*time.Minute, f.merge)},
		{"a reviewer merges late", 3, in(reviewTimeout+oneOf(f, "delay", -40*time.Minute, 0, time.Minute), f.merge)},
		{"no reviewer merges", 2, func() {}},
	}
	if f.repairedAt.IsZero() {
		reviewers = append(reviewers,
			fleetEvent{"a reviewer merges after a stop", 5, func() { f.mergeAfterStop(b, oneOf(f, "delay", 0, 0, 2*time.Minute)) }},
			fleetEvent{"a reviewer deletes the branch", 2, in(3*time.Minute, f.dismiss)},
			fleetEvent{"a reviewer edits the branch", 3, in(time.Minute, f.editProposal)})
	}
	f.note("%s is proposed", b.Name)
	f.happen("review", reviewers)
}

func (f *randomFleet) branch(name string) (virtual.GitBranch, bool) {
	all := f.Git.Branches()
	if i := slices.IndexFunc(all, func(b virtual.GitBranch) bool { return b.Name == name }); i >= 0 {
		return all[i], true
	}
	return virtual.GitBranch{}, false
}

// withBranch calls a function if a branch still exists.
func (f *randomFleet) withBranch(name string, do func(virtual.GitBranch)) {
	if b, exists := f.branch(name); exists {
		do(b)
	}
}

// merge does nothing after a conflict. No reviewer copies values by hand over newer ones.
func (f *randomFleet) merge(b virtual.GitBranch) {
	method := oneOf(f, "method", virtual.MergeMethods...)
	if method == virtual.ByHand && f.Git.IsOvertaken(b) {
		method = virtual.Squash
	}
	f.mergeBy(b, method)
}

func (f *randomFleet) mergeBy(b virtual.GitBranch, method virtual.MergeMethod) (merged bool) {
	if f.isStopped() || f.repairedAt.IsZero() {
		f.reviews.disturbed = append(f.reviews.disturbed, b.Cluster)
	}
	err := f.Merge(b.Name, method)
	f.note("merge %s (%s), error %v", b.Name, method, err)
	if err == nil && f.oneIn(2, "the server deletes merged branches") {
		f.DeleteBranch(b.Name)
	}
	return err == nil
}

// isStopped reports whether a Freeze exists, or an unfinished Rollout is not progressing.
func (f *randomFleet) isStopped() bool {
	stopped := func(ro *fleetv1.Rollout) bool { return ro.Status.Phase != fleetv1.RolloutProgressing }
	return len(virtual.List[*fleetv1.Freeze](f.Env)) > 0 || slices.ContainsFunc(f.unfinished(), stopped)
}

// mergeAfterStop waits for a stop, or for the hub to delete the branch, which the reviewer then restores.
func (f *randomFleet) mergeAfterStop(b virtual.GitBranch, delay time.Duration) {
	_, exists := f.branch(b.Name)
	switch {
	case !f.repairedAt.IsZero():
	case exists && !f.isStopped():
		f.After(20*time.Second, func() { f.mergeAfterStop(b, delay) })
	case delay > 0:
		f.After(delay, func() { f.mergeAfterStop(b, 0) })
	default:
		if !exists {
			f.note("restore %s", b.Name)
			f.RestoreBranch(b.Name)
			defer f.DeleteBranch(b.Name)
		}
		f.withBranch(b.Name, f.merge)
	}
}

func (f *randomFleet) dismiss(b virtual.GitBranch) {
	f.note("delete %s", b.Name)
	f.reviews.disturbed = append(f.reviews.disturbed, b.Cluster)
	f.DeleteBranch(b.Name)
}

var patchNumber = regexp.MustCompile(`(?m)^(version: v?1\.\d+\.)\d+`)

// editProposal adds a comment or asks for a later patch, and merges that.
func (f *randomFleet) editProposal(b virtual.GitBranch) {
	path := virtual.FileOf(b.Cluster)
	content := b.File(path) + "# Reviewed\n"
	if f.oneIn(2, "a later patch") {
		content = patchNumber.ReplaceAllString(b.File(path), "${1}12")
	}
	f.note("edit %s to %q", b.Name, content)
	f.EditBranch(b.Name, path, content)
	f.After(5*time.Minute, func() { f.withBranch(b.Name, f.merge) })
}

func (f *randomFleet) reviewEvents() []fleetEvent {
	if f.reviews.mode != proposes {
		return nil
	}
	withOne := func(do func(virtual.GitBranch)) func() {
		return func() { pickNamed(f, f.Git.Branches(), func(b virtual.GitBranch) string { return b.Cluster }, do) }
	}
	return []fleetEvent{
		{"merge a branch", 6, withOne(f.merge)},
		{"delete a branch", 4, withOne(f.dismiss)},
		{"commit a comment beside the version", 6, f.with(f.declaredClusters, func(name string) {
			f.CommitFile(virtual.FileOf(name), strings.Replace(f.Git.File(virtual.FileOf(name)), "version:", "# Edited\nversion:", 1))
		})},
		{"reject new branches", 2, func() { f.Git.RejectsProposals = "branch name not allowed" }},
		{"reject deletions", 3, func() { f.Git.RejectsDeletions = "deletion prohibited" }},
		{"add or remove pushBranch", 3, func() {
			f.editRepository(func(s *fleetv1.ClusterRepositorySpec) { s.PushBranch = strings.TrimPrefix(pushBranch, s.PushBranch) })
		}},
		{"crash the hub at its next push", 8, f.crashAtPush},
		{"cancel during a review", 4, func() { f.duringReview(f.with(f.policies, func(name string) { f.command("cancel", name) })) }},
		{"freeze during a review", 4, func() { f.duringReview(func() { f.command("freeze", "--all") }) }},
	}
}

func (f *randomFleet) duringReview(do func()) {
	f.RunUntil(30*time.Minute, func() bool { return len(f.Git.Branches()) > 0 })
	do()
}

// crashAtPush kills the hub just before or after it next changes a branch, or at one of the writes that follow.
func (f *randomFleet) crashAtPush() {
	remaining, armed := oneOf(f, "points", 0, 1, 2, 3), false
	f.AtPoint = func(p virtual.Point) {
		if armed = armed || strings.HasPrefix(p.Object, pushBranch+"/"); !armed {
			return
		}
		if remaining--; remaining == -1 {
			f.note("the hub crashes %s", p.Text)
			f.stops.disturbedAt = f.Clock.Now()
			p.Process.Kill()
		}
	}
}

var (
	adviceToMerge  = regexp.MustCompile(`[Mm]erge the pull request of branch ([^\s,]+)`)
	deletesBranch  = regexp.MustCompile(`^git push ` + regexp.QuoteMeta(virtual.RepositoryURL) + ` --delete (\S+)$`)
	mergesProposal = regexp.MustCompile(`^merge (\S+)$`)
)

// reviewCommand returns what a step asks of a reviewer; empty if nothing.
func reviewCommand(step advice.Step) string {
	if m := adviceToMerge.FindStringSubmatch(step.When); m != nil {
		return "merge " + m[1]
	}
	return deletesBranch.FindString(step.Command("", ""))
}

// runReviewCommand reports whether a command is one for a reviewer. After a conflict, the operator declines the proposal.
func (f *randomFleet) runReviewCommand(command string) bool {
	m := append(mergesProposal.FindStringSubmatch(command), deletesBranch.FindStringSubmatch(command)...)
	if m == nil {
		return false
	}
	f.withBranch(m[1], func(b virtual.GitBranch) {
		if !mergesProposal.MatchString(command) || !f.mergeBy(b, virtual.Squash) {
			f.dismiss(b)
		}
	})
	return true
}
