// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// revertInterval is the time between two jobs that try to revert a commit.
const revertInterval = time.Minute

// Revert is the knowledge of this process about the hub's revert of a commit. A push without a response needs no period of doubt: it
// succeeds only on the head for which it was made, so a repetition cannot add a second revert.
type Revert struct {
	// Hash is set once it is pushed or found.
	Hash string
	// NotBefore is when the next push is allowed.
	NotBefore time.Time
	// Error is set after a refusal, or after two jobs that have failed in another way.
	Error string

	// searched is the last head that is known to lack it.
	searched string
}

// RevertMessage returns the message of the commit that reverts that of an upgrade.
func RevertMessage(repo *fleetv1.ClusterRepositorySpec, cu *fleetv1.ClusterUpgrade, cause string) string {
	lines := []string{
		"Revert the upgrade of " + cu.Path() + " to " + cu.Spec.Owners[0].Version, "",
		"This reverts commit " + cu.Status.Commit.Hash + ", which was not applied within syncTimeout.", "",
		"Rollout: " + cu.Namespace + "/" + cu.Spec.Rollout.Name, "Cause: " + oneLine(cause),
	}
	if repo.SignOff {
		lines = append(lines, "Signed-off-by: "+cmp.Or(repo.AuthorName, git.DefaultAuthor)+" <"+repo.Author()+">")
	}
	return strings.Join(append(lines, revertTrailer(cu), ""), "\n")
}

// revertTrailer is the line by which the hub tells its revert from that of a user.
func revertTrailer(cu *fleetv1.ClusterUpgrade) string { return "Windlass-Revert: " + string(cu.UID) }

// concernsRevert reports whether a job pushes a revert, or must look for one that may have been pushed.
func (j Job) concernsRevert() bool {
	c := j.Upgrade.Status.Commit
	return j.Reverts || c != nil && c.Revert != nil && c.Revert.Hash == ""
}

// runRevert is run for such a job.
func (r *repository) runRevert(ctx context.Context, job queuedJob, s *State) {
	for races := 1; ; races++ {
		r.refresh(ctx, job)
		var files []git.File
		s.Reading, files = r.read(job.Job)
		r.searchRevert(ctx, job.Upgrade, s)
		if !job.Reverts || s.Revert.Hash != "" || s.Problem.Reason != "" {
			return
		}
		result := State{Reading: s.Reading}
		err := r.push(ctx, job.Job, files, &result)
		if result.Hash != "" {
			s.Reading = result.Reading
			s.Revert = Revert{Hash: result.Hash}
			return
		}
		if err != nil {
			err = r.noteLimit(err)
			r.fetched = Reading{}
		}
		if !errors.Is(err, git.ErrMoved) || races == maxRaces {
			s.revertFailed(r.key.Name, err, r.queue.Clock.Now())
			return
		}
	}
}

// searchRevert discards the markers if it fails, since they could be taken for the change of a user.
func (r *repository) searchRevert(ctx context.Context, cu *fleetv1.ClusterUpgrade, s *State) {
	if s.Head == "" || s.Head == s.Revert.searched || s.Revert.Hash != "" {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	hash, err := r.branch.Find(ctx, cu.Status.Commit.Hash, revertTrailer(cu))
	if err != nil {
		s.Markers = nil
		s.Problem = r.failed(r.noteLimit(err)).Problem
		return
	}
	s.Revert.Hash = hash
	s.Revert.searched = s.Head
}

// revertFailed records a job without a revert. err is nil if the job has not confirmed the push.
func (s *State) revertFailed(repository string, err error, now time.Time) {
	if repeated := !s.Revert.NotBefore.IsZero(); repeated || isRefusal(err) {
		s.Revert.Error = "the hub could not confirm that a revert is still safe; see its log"
		if err != nil {
			s.Revert.Error = fmt.Sprintf("pushing the revert to ClusterRepository %s: %v", repository, err)
		}
	}
	s.Revert.NotBefore = now.Add(revertInterval)
	if err != nil && !isRefusal(err) {
		s.At = time.Time{} // It may have succeeded, so the next read is due at once.
	}
}

// endedWithRevert reports whether the upgrade has dropped the reverted commit, so that its next one starts a new attempt.
func (a *attempt) endedWithRevert(cu *fleetv1.ClusterUpgrade) bool {
	return a.Revert.Hash != "" && cu.Status.Commit == nil
}
