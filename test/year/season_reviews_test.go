// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// These are the causes that reviewers give.
const (
	noReview        causeKind = "no review"
	deletedProposal causeKind = "a deleted branch"
	mergeInStop     causeKind = "a merge during a stop"
)

const defaultReviewTimeout = 3 * day

// reviewSeason has only clusters in Git, whose main branch is protected. Its operator follows the printed steps after two hours.
type reviewSeason struct {
	*season
	chance    *rand.Rand
	reviewers deck
	// prompt means that all reviewers merge at once.
	prompt bool
	// seen counts what has happened.
	seen map[string]int
	// listedAt is when each problem first required action.
	listedAt map[string]time.Time
	// told has the causes that have required action.
	told map[*cause]bool
}

func TestASeasonWithReviews(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	s := &reviewSeason{chance: rand.New(rand.NewPCG(1, 1)), seen: map[string]int{}, listedAt: map[string]time.Time{}, told: map[*cause]bool{}}
	s.season = newSeason(t, seasonSpec{
		weeks: 6, staging: 2, production: 2, delivery: withGit, cadence: week,
		badBuilds: map[int]flaw{2: {damage: breaksApplication, delay: afterSoak}},
	})
	s.Git.Protected = "protected branch"
	s.Git.OnProposal = s.review
	s.AtPoint = s.mayCrash
	virtual.Edit(s.Env, virtual.RepositoryName, func(r *fleetv1.ClusterRepository) { r.Spec.PushBranch = "windlass" })
	s.pass(s.visit)

	s.prompt = true
	s.lasts.until = s.lasts.until.Add(2 * week) // No build is published in these.
	s.pass(s.visit)
	s.wantPatchedFleet()
	for _, event := range []string{"at once", "late", "by hand", "in a stop", "never", "deleted", "crash", "ReviewTimedOut", "ProposalDeleted", "UnexpectedMerge"} {
		if s.seen[event] == 0 {
			s.object("the season has %v, but not %q", s.seen, event)
		}
	}
	t.Logf("%d upgrades with %v", s.upgrades, s.seen)
}

func (s *reviewSeason) wantPatchedFleet() {
	for _, c := range s.clusters {
		if oldest, _ := s.buildsIn(c); oldest != len(s.builds)-1 || s.owner(c).DiffersFromGit() {
			s.object("%s runs build %d of %d, and Git has %s", c.name, oldest, len(s.builds)-1, s.owner(c).Committed("image"))
		}
	}
	if left := slices.Concat(s.LeftBranches(), s.Leftovers("eu"), s.Leftovers("us")); len(left) > 0 {
		s.object("left behind: %q", left)
	}
}

// mayCrash kills the hub at every fourth point around a change of a branch.
func (s *reviewSeason) mayCrash(p virtual.Point) {
	if strings.HasPrefix(p.Object, "windlass/") && s.chance.IntN(4) == 0 {
		s.note("the hub crashes %s", p.Text)
		s.seen["crash"]++
		p.Process.Kill()
	}
}

// review deals a reviewer to a new branch. A repair is merged at once.
func (s *reviewSeason) review(b virtual.GitBranch) {
	c := s.cluster(b.Cluster)
	s.note("  %s is proposed", b.Name)
	if c.brokenBy == nil {
		s.judgeStart(c, buildOfImage(imageInFile.FindStringSubmatch(b.File(virtual.FileOf(c.name)))[1]))
	}
	mergeIn := func(d time.Duration, event string, method virtual.MergeMethod) func() {
		return func() { s.schedule(d, func() { s.merge(b, event, method) }) }
	}
	reviewers := []func(){
		mergeIn(time.Minute, "at once", virtual.Squash),
		mergeIn(time.Minute, "at once", virtual.MergeCommit),
		mergeIn(14*time.Hour, "late", virtual.Rebase),
		mergeIn(time.Hour, "by hand", virtual.ByHand),
		func() { s.mergeInStop(b) },
		func() { s.ignore(b) },
		func() { s.schedule(time.Hour, func() { s.dismiss(b) }) },
	}
	if s.prompt || c.brokenBy != nil {
		reviewers[0]()
		return
	}
	reviewers[s.reviewers.deal(s.chance, len(reviewers))]()
}

func (s *reviewSeason) exists(b virtual.GitBranch) bool {
	return slices.ContainsFunc(s.Git.Branches(), func(other virtual.GitBranch) bool { return other.Name == b.Name })
}

func (s *reviewSeason) merge(b virtual.GitBranch, event string, method virtual.MergeMethod) {
	if !s.exists(b) {
		return
	}
	s.note("  %s is merged %s (%s)", b.Name, event, method)
	s.seen[event]++
	s.movedAt = s.now()
	if s.isStopped(nil, freeze, s.now()) {
		s.addFault(mergeInStop, s.cluster(b.Cluster))
	}
	if err := s.Merge(b.Name, method); err != nil {
		s.object("%s", err)
	}
	if method == virtual.Squash {
		s.DeleteBranch(b.Name)
	}
}

// mergeInStop merges an hour into a sudden Freeze.
func (s *reviewSeason) mergeInStop(b virtual.GitBranch) {
	s.schedule(time.Hour, func() { s.freeze(12 * time.Hour) })
	s.schedule(2*time.Hour, func() { s.merge(b, "in a stop", virtual.Squash) })
}

func (s *reviewSeason) ignore(b virtual.GitBranch) {
	s.schedule(defaultReviewTimeout-time.Minute, func() {
		if s.exists(b) {
			s.seen["never"]++
			s.addFault(noReview, s.cluster(b.Cluster))
		}
	})
}

func (s *reviewSeason) dismiss(b virtual.GitBranch) {
	if s.exists(b) {
		s.note("  %s is deleted", b.Name)
		s.seen["deleted"]++
		s.addFault(deletedProposal, s.cluster(b.Cluster))
		s.DeleteBranch(b.Name)
	}
}

// visit judges the season, and is its operator. Each cause that a reviewer has given must require action within a day.
func (s *reviewSeason) visit() {
	s.judge()
	for _, item := range s.calls.required {
		s.seen[item.Reason] = 1
		for _, cause := range item.Causes {
			if cause.Why != nil {
				s.seen[cause.Why.Reason] = 1
			}
		}
		problem := item.Name + item.What
		if s.listedAt[problem].IsZero() {
			s.listedAt[problem] = s.now()
		}
		if s.Clock.Since(s.listedAt[problem]) >= 2*time.Hour {
			delete(s.listedAt, problem)
			s.follow(item)
		}
	}
	for _, c := range s.clusters {
		for _, kind := range []causeKind{noReview, deletedProposal, mergeInStop} {
			s.judgeReviewCause(s.faultOf(c, kind), s.calls.names(c))
		}
		s.judgeUrgency(c)
	}
}

// judgeUrgency requires that only the proposal for a broken cluster requires action before reviewTimeout.
func (s *reviewSeason) judgeUrgency(c *cluster) {
	b, exists := s.Git.ProposalOf(c.name)
	isOverdue := func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Reason == "ReviewTimedOut" }
	if exists && c.brokenBy == nil && s.Clock.Since(b.CreatedAt) < defaultReviewTimeout-time.Hour && slices.ContainsFunc(s.openUpgrades(c), isOverdue) {
		s.object("%s requires action at once, although its cluster is well", b.Name)
	}
}

// judgeReviewCause ends a cause once its cluster is no longer listed.
func (s *reviewSeason) judgeReviewCause(x *cause, isListed bool) {
	switch {
	case x == nil:
	case isListed:
		s.told[x] = true
	case s.told[x]:
		x.until = s.now()
	case s.Clock.Since(x.from) > day:
		x.until = s.now()
		s.object("no action is required for %s", x)
	}
}

// follow takes the first step of a problem with a review, if that is a merge or a retry.
func (s *reviewSeason) follow(item advice.Item) {
	step := item.Steps[0]
	for _, b := range s.Git.Branches() {
		if strings.HasPrefix(step.When, "Merge the pull request of branch "+b.Name) {
			s.merge(b, "on request", virtual.Squash)
		}
	}
	if step.Verb == "retry" && strings.Contains(step.When, "propose the upgrade again") {
		s.retry(step.Args[0], step.Clusters...)
	}
}

var imageInFile = regexp.MustCompile(`image: "([^"]+)"`)
