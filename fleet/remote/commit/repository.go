// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/policy"
)

const (
	// timeout limits each fetch, search and push.
	timeout = time.Minute
	// maxRaces is how often one job pushes on a new head.
	maxRaces = 5
)

// repository is the queue and the copy of one ClusterRepository.
type repository struct {
	queue   *Queue
	key     types.NamespacedName
	fetches atomic.Int64
	// jobs and expiry are guarded by the lock of the queue. Only the running job uses the fields after them.
	jobs   []queuedJob
	expiry *time.Timer

	object   *fleetv1.ClusterRepository
	spec     fleetv1.ClusterRepositorySpec
	scanner  Scanner
	byName   map[string]*fleetv1.WorkloadCluster
	limit    rateLimit
	branch   git.Branch
	clusters map[string]model.Declaration
	// fetched is the result of the last fetch, without markers. It is zero after a push that has failed.
	fetched Reading
}

// run reads the files of a cluster, and then searches for its commit or pushes it.
func (r *repository) run(ctx context.Context, job queuedJob, s *State) {
	if job.sweep != nil {
		r.sweep(ctx, job, s)
		return
	}
	if job.concernsRevert() {
		r.runRevert(ctx, job, s)
		return
	}
	s.Rejected = false
	if job.Confirm != nil {
		s.Proposed = Proposed{}
	}
	for races := 1; ; races++ {
		r.refresh(ctx, job)
		var files []git.File
		s.Reading, files = r.read(job.Job)
		inDoubt := !s.DoubtUntil.IsZero()
		if job.Branch != "" {
			s.observeBranch(job.knownTip())
		} else if inDoubt {
			r.search(ctx, job.Upgrade, s)
		}
		if inDoubt || job.Confirm == nil || s.Problem.Reason != "" {
			return
		}
		err := r.push(ctx, job.Job, files, s)
		if err == nil {
			return
		}
		err = r.noteLimit(err)
		if r.fetched = (Reading{}); !errors.Is(err, git.ErrMoved) || races == maxRaces {
			s.pushFailed(r.key.Name, err, r.queue.Clock.Now())
			return
		}
	}
}

// refresh fetches unless the copy is new enough for a job.
func (r *repository) refresh(ctx context.Context, job queuedJob) {
	shared := r.fetches.Load() != job.fetches || !job.After.IsZero() && r.fetched.At.After(job.After)
	if !shared || r.fetched.At.IsZero() {
		r.fetch(ctx)
	}
}

// fetch updates the copy. Queued jobs also share its failure, so that they do not time out one after another.
func (r *repository) fetch(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	r.fetches.Add(1)
	r.fetched = Reading{At: r.queue.Clock.Now()}
	secret, err := r.configure(ctx)
	if err == nil && r.isLimited() {
		err = r.limit.err
	}
	if err == nil {
		r.fetched.Head, err = r.branch.Fetch(ctx, secret)
	}
	if err != nil {
		r.fetched = r.failed(r.noteLimit(err))
		return
	}
	if err := r.noteLimit(r.branch.CheckPush(ctx)); err != nil {
		r.fetched.ReadOnly = r.failed(err).Problem
	}
}

// problem returns the part of the result of a job that concerns all clusters.
func (r *repository) problem(s State) policy.Waiting {
	if r.fetched.Problem.Reason != "" {
		return r.fetched.Problem
	}
	return s.ReadOnly
}

func (r *repository) failed(err error) Reading {
	reason := policy.ReasonRepositoryUnreachable
	if isRefusal(err) {
		reason = policy.ReasonRepositoryRefused
	}
	return Reading{At: r.queue.Clock.Now(), Problem: problem(reason, r.key.Name, err)}
}

// configure reads the ClusterRepository and the paths of its clusters, and returns its credentials.
func (r *repository) configure(ctx context.Context) (map[string][]byte, error) {
	all, err := kube.Shared[fleetv1.ClusterRepository](ctx, r.queue.Hub, r.key.Namespace)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(all, func(o *fleetv1.ClusterRepository) bool { return o.Name == r.key.Name })
	if r.object = nil; i < 0 {
		return nil, &git.RefusedError{Message: "it no longer exists; apply it again, or cancel and restart the rollout to upgrade the cluster directly"}
	}
	r.object = all[i]
	spec := r.object.Spec
	if why := spec.WhyUnknown(); why != "" {
		return nil, &git.RefusedError{Message: why}
	}
	clusters, err := kube.Shared[fleetv1.WorkloadCluster](ctx, r.queue.Hub, r.key.Namespace)
	if err != nil {
		return nil, err
	}
	catalogs, err := kube.Shared[fleetv1.VersionCatalog](ctx, r.queue.Hub, r.key.Namespace)
	if err != nil {
		return nil, err
	}
	if spec.URL != r.spec.URL {
		r.limit = rateLimit{}
	}
	if r.branch == nil || spec.URL != r.spec.URL || spec.Branch != r.spec.Branch {
		r.branch = r.queue.Open(spec.URL, spec.Branch)
	}
	r.spec, r.clusters = spec, model.Declarations(all, clusters)
	r.scanner = NewScanner(clusters, catalogs).WithDeclarations(r.clusters)
	r.byName = model.ByName(clusters)
	return r.readSecret(ctx)
}

func (r *repository) readSecret(ctx context.Context) (map[string][]byte, error) {
	secret := &corev1.Secret{}
	err := r.queue.Secrets.Get(ctx, types.NamespacedName{Namespace: r.key.Namespace, Name: r.spec.SecretRef.Name}, secret)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return nil, &git.RefusedError{Message: fmt.Sprintf("spec.secretRef: %v; it must name a Secret in namespace %s", err, r.key.Namespace)}
	}
	if err != nil {
		return nil, err
	}
	return Credentials(secret, r.spec.URL)
}

// read scans the files of a cluster in the copy.
func (r *repository) read(job Job) (reading Reading, files []git.File) {
	reading = r.fetched
	reading.Specs = job.Specs
	var err error
	switch d := r.clusters[job.Upgrade.Spec.WorkloadCluster.Name]; {
	case reading.Problem.Reason != "":
	case d.Problem != "":
		err = errors.New(d.Problem)
	case d.Repository == nil || d.Repository.Name != r.key.Name:
		err = errors.New("spec.clusters no longer matches the cluster; correct that, or cancel and restart the rollout to plan it again")
	default:
		if files, err = r.branch.Read(d.Path); err == nil {
			reading.Content, err = r.scanner.Scan(r.byName[job.Upgrade.Spec.WorkloadCluster.Name], d.Path, files)
		}
	}
	if err != nil {
		reading.Markers, reading.Problem = nil, Refusal(r.key.Name, err)
	}
	if job.Branch != "" && reading.Head != "" {
		reading.Tip, reading.surroundings = r.tip(job.Branch), surroundingsOf(reading.Markers, files)
	}
	return reading, files
}

// search looks for the commit of a push that got no response.
func (r *repository) search(ctx context.Context, cu *fleetv1.ClusterUpgrade, s *State) {
	if s.Head == "" || cu.Status.Commit == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if hash, err := r.branch.Find(ctx, cu.Status.Commit.Base, trailer(cu)); err != nil {
		s.Markers, s.Problem = nil, r.failed(r.noteLimit(err)).Problem
	} else {
		s.searched(hash)
	}
}

// push makes one attempt. It returns nil without a commit if the job does not confirm it.
func (r *repository) push(ctx context.Context, job Job, files []git.File, s *State) error {
	edits, message := job.Confirm(ctx, s.Reading)
	if len(edits) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	c := git.Commit{Files: ApplyEdits(files, edits), Message: message, Name: r.spec.AuthorName, Email: r.spec.Author(), Time: r.queue.Clock.Now()}
	if job.Branch != "" {
		return r.propose(ctx, job, edits, c, s)
	}
	hash, err := r.branch.Push(ctx, c)
	if err != nil {
		return err
	}
	r.fetched = Reading{At: r.queue.Clock.Now(), Head: hash}
	s.Reading, _ = r.read(job)
	s.pushed(hash, s.At)
	return nil
}
