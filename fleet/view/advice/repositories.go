// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"math"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// repository returns the ClusterRepository with which the subject's first cluster was planned. It is nil if that is not known to exist.
func (s subject) repository() (name string, repo *fleetv1.ClusterRepository) {
	if len(s.clusters) == 0 || s.clusters[0].Spec.Repository == nil {
		return "", nil
	}
	name = s.clusters[0].Spec.Repository.Name
	return name, model.Named(s.In(s.namespace).Repositories, name)
}

func editRepository(s subject) []Step {
	name, repo := s.repository()
	if name != "" && repo == nil && !s.Lacks(model.KindRepository) {
		return kubectl("apply the manifest of ClusterRepository "+name, "apply", nil, "-f", "…")
	}
	return stepsIf(name != "", kubectl("correct the ClusterRepository", "edit", []string{"clusterrepository", name})...)
}

// allowPush offers a retry only where the hub accepts one. Until a cluster is deferred, the hub repeats the push every minute.
func allowPush(s subject) []Step {
	fix := "allow the hub to push to the branch on the Git server"
	if _, repo := s.repository(); repo != nil && repo.Spec.PushBranch != "" {
		fix = "allow the hub to create and delete branches below " + repo.Spec.PushBranch + "/ on the Git server"
	}
	if again := onClusters(math.MaxInt, fix+", then retry", "retry"); len(s.clusters) == 0 || len(s.offer(nil, again)) > 0 {
		return again(s)
	}
	return explain(fix + ", and it retries by itself. See the result")(s)
}

func applyCredentials(s subject) []Step {
	if _, repo := s.repository(); repo != nil {
		return kubectl("apply Secret "+repo.Spec.SecretRef.Name+" with credentials that the server accepts", "apply", nil, "-f", "…")
	}
	return nil
}

// hasChangedRepository reports whether the subject's first cluster has moved into, out of or between repositories since the plan.
func (s subject) hasChangedRepository() bool {
	name, planned := s.repository()
	wc := s.ClusterOf(s.clusters[0])
	return name == "" || wc != nil && !s.Lacks(model.KindRepository) && (planned == nil || s.RepositoryOf(wc) != planned)
}

// retryWithRepository offers the retry with which a cluster uses the repository that declares it now, or none.
func retryWithRepository(s subject) []Step {
	if len(s.clusters) == 0 || !s.hasChangedRepository() {
		return nil
	}
	switch wc := s.ClusterOf(s.clusters[0]); {
	case wc == nil, s.Lacks(model.KindRepository), s.ownRollout().IsRollback():
	case s.RepositoryOf(wc) != nil:
		return onClusters(math.MaxInt, "retry, which commits the target to ClusterRepository "+s.RepositoryOf(wc).Name, "retry")(s)
	case s.clusters[0].Status.Commit == nil && !wc.Status.DeclaredBy.UndoesWrites():
		return onClusters(1, "if Git no longer declares the cluster, retry, which writes the target directly", "retry")(s)
	}
	return nil
}

// fixDeclaration leads to the files of a cluster, or to a new plan if the cluster has moved into, out of or between repositories.
func fixDeclaration(s subject) []Step {
	if len(s.clusters) == 0 {
		return nil
	}
	if s.hasChangedRepository() {
		return act("cancel the rollout, then restart it with the current repositories", "cancel")(s)
	}
	check := Step{When: "fix the cause in Git, and it continues within a minute. Check its markers", Verb: "doctor", ReadOnly: true}
	return append([]Step{check}, edit(s)...)
}

// fixCommit is for a commit on which the GitOps tool fails. Once the hub has reverted it, the cluster is deferred as soon as the tool follows.
func fixCommit(s subject) []Step {
	if len(s.clusters) == 0 {
		return nil
	}
	when := "push a commit that fixes that error and keeps the marked values, and it continues. See the result"
	if s.clusters[0].Status.Commit.RevertHash() != "" {
		when = "fix that error in Git, and retry the cluster once it is deferred. See its state"
	}
	return explain(when)(s)
}

// unfinishedCleanup returns the items of a rollout that would have ended but for commits or cleanups that are overdue.
func (a advisor) unfinishedCleanup(ro *fleetv1.Rollout) []Item {
	if ro.Status.EndedAt != nil {
		return nil
	}
	return a.rolloutSubject(ro).waitingItems(a.filter(ro, isOverdue))
}

func isOverdue(cu *fleetv1.ClusterUpgrade) bool {
	if model.PendingCommit(cu) {
		return waits(cu) && !cu.Spec.Skip
	}
	return waits(cu) && cu.Status.Phase == fleetv1.UpgradeHolding && cu.Status.ObservedGeneration == cu.Generation && cu.Spec.Intent == fleetv1.IntentWithdraw
}
