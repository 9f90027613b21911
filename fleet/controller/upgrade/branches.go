// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/process"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// sweepInterval is how often the branches of a repository are listed although no proposal has changed.
const sweepInterval = 24 * time.Hour

// Branches deletes the branches of this hub that no upgrade needs, including those whose upgrade no longer exists. Its requests name a
// ClusterRepository, which it also keeps while a commit waits. Reconciler.Setup adds it to the manager.
type Branches struct {
	// Upgrades has the clients, and the queue of each repository.
	Upgrades *Reconciler
}

func (b Branches) setup(mgr manager.Manager) error {
	return kube.NewController(mgr, "branch", "repository", 1, b.Watches()).Complete(process.Track("branch", b))
}

// Watches returns the watches of the controller: repositories, and the upgrades that have a commit in one.
func (b Branches) Watches() []kube.Watch[reconcile.Request] {
	return []kube.Watch[reconcile.Request]{
		{Kind: &fleetv1.ClusterRepository{}, Requests: kube.Itself},
		{Kind: &fleetv1.ClusterUpgrade{}, Requests: kube.Map(repositoryOfCommit)},
	}
}

func repositoryOfCommit(_ context.Context, cu *fleetv1.ClusterUpgrade) []reconcile.Request {
	if cu.Spec.Repository == nil || cu.Status.Commit == nil {
		return nil
	}
	return []reconcile.Request{{Namespace: cu.Namespace, Name: cu.Spec.Repository.Name}}
}

// Reconcile requests a sweep of the repository if a proposal has changed, or if one is due.
func (b Branches) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	r, repo := b.Upgrades, &fleetv1.ClusterRepository{}
	if err := r.Hub.Get(ctx, req.NamespacedName, repo); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	isKept, err := b.keepForCommits(ctx, repo)
	if err != nil {
		return reconcile.Result{}, err
	}
	sweep, recheck, err := b.planSweep(ctx, repo)
	if isKept { // An upgrade that drops its commit causes no request.
		recheck = kube.MaxRequeue
	}
	if err != nil || len(sweep.Prefixes) == 0 {
		return reconcile.Result{RequeueAfter: recheck}, err
	}
	queue := &r.commits().Queue
	if last := queue.Swept(req.NamespacedName); last.Specs != sweep.ID || !r.Clock.Now().Before(nextSweep(last)) {
		queue.AddSweep(ctx, sweep)
	}
	last := queue.Swept(req.NamespacedName)
	if last.Busy {
		return reconcile.Result{RequeueAfter: withdrawalInterval}, nil
	}
	if last.Problem.Reason != "" {
		log.FromContext(ctx).Info("not deleting the branches of proposals", "cause", last.Problem.Message)
	}
	return reconcile.Result{RequeueAfter: kube.Soonest(recheck, max(nextSweep(last).Sub(r.Clock.Now()), retryDelay))}, nil
}

func nextSweep(last commit.State) time.Time {
	switch last.Problem.Reason {
	case "":
		return last.At.Add(sweepInterval)
	case policy.ReasonRepositoryUnreachable:
		return last.At.Add(repositoryInterval)
	}
	return last.At.Add(kube.MaxRequeue)
}

// planSweep returns a job without prefixes if a repository has no proposals. While a branch is needed it also returns when to call it again,
// since the end of a Rollout causes no event.
func (b Branches) planSweep(ctx context.Context, repo *fleetv1.ClusterRepository) (sweep commit.Sweep, recheck time.Duration, err error) {
	sweep.Repository = client.ObjectKeyFromObject(repo)
	if repo.Spec.PushBranch != "" {
		sweep.Prefixes = []string{repo.Spec.PushBranch}
	}
	upgrades, err := kube.Shared[fleetv1.ClusterUpgrade](ctx, b.Upgrades.Hub, repo.Namespace)
	if err != nil {
		return sweep, 0, err
	}
	states := []string{fmt.Sprint(repo.UID, repo.Generation)}
	for _, cu := range upgrades {
		p := storedProposal(cu)
		if p == nil || cu.Spec.Repository.Name != repo.Name {
			continue
		}
		needed, err := b.isNeededBy(ctx, cu)
		if err != nil {
			return sweep, 0, err
		}
		if states = append(states, fmt.Sprint(p.Branch, p.Hash, needed)); needed {
			recheck = kube.MaxRequeue
		}
		if !strings.HasPrefix(p.Branch, repo.Spec.PushBranch+"/") { // It is below an earlier prefix.
			sweep.Prefixes = append(sweep.Prefixes, path.Dir(p.Branch))
		}
	}
	slices.Sort(states)
	sweep.ID = strings.Join(states, " ")
	sweep.Obsolete = func(ctx context.Context, names []string) ([]string, error) {
		return b.obsolete(ctx, repo.Namespace, names)
	}
	return sweep, recheck, nil
}

// obsolete also keeps the branch that an upgrade would propose next, because the cache may not have that proposal yet. Several
// ClusterRepositories may have the same URL.
func (b Branches) obsolete(ctx context.Context, namespace string, names []string) ([]string, error) {
	names = slices.DeleteFunc(names, func(name string) bool { return !commit.IsOwnBranch(b.Upgrades.HubID, namespace, name) })
	if len(names) == 0 {
		return nil, nil
	}
	upgrades, err := kube.Shared[fleetv1.ClusterUpgrade](ctx, b.Upgrades.Hub, namespace)
	if err != nil {
		return nil, err
	}
	for _, cu := range upgrades {
		needed, err := b.isNeededBy(ctx, cu)
		if err != nil {
			return nil, err
		}
		if needed {
			names = slices.DeleteFunc(names, func(name string) bool { return commit.IsBranchOf(name, cu) })
		}
	}
	if err := b.Upgrades.MayWrite(); err != nil {
		return nil, err
	}
	return names, nil
}

// isNeededBy reports whether an upgrade has a proposal that may be merged, or may push one.
func (b Branches) isNeededBy(ctx context.Context, cu *fleetv1.ClusterUpgrade) (bool, error) {
	switch p := cu.Status.UnmergedProposal(); {
	case cu.Spec.Repository == nil, cluster.Final(policy.ClusterPhase(cu.Status.Phase)):
		return false, nil
	case p == nil && cu.Status.Commit != nil:
		return false, nil
	case p != nil && p.WithdrawnAt != nil && (p.DeletedAt == nil || cu.Spec.Intent != fleetv1.IntentRun):
		return false, nil
	}
	ended, err := rolloutEnded(ctx, b.Upgrades.Hub, cu)
	return !ended, err
}

func storedProposal(cu *fleetv1.ClusterUpgrade) *fleetv1.Proposal {
	if cu.Spec.Repository == nil || cu.Status.Commit == nil {
		return nil
	}
	return cu.Status.Commit.Proposal
}
