// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// The hub keeps a run until it has deleted its Job. Users may delete a run earlier, and a finalizer could neither
// wait for an unreachable cluster nor be removed while the hub is down (invariant "Bounded deletion"). So the hub
// also remembers its Jobs in memory, and each Job has a deadline and a TTL, by which its cluster removes it
// without the hub.

// knownJobs has the last subject of each run with a Job, by the name of the run. A deleted run shares that with its successor.
type knownJobs struct {
	mu    sync.Mutex
	byRun map[types.NamespacedName][]subject
}

func (k *knownJobs) of(run types.NamespacedName) []subject {
	k.mu.Lock()
	defer k.mu.Unlock()
	return slices.Clone(k.byRun[run])
}

// remember stores a subject, and returns it with the last known cluster if it has none.
func (k *knownJobs) remember(s subject) subject {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.byRun == nil {
		k.byRun = map[types.NamespacedName][]subject{}
	}
	key := client.ObjectKeyFromObject(s.run)
	s.run = s.run.DeepCopy()
	i := slices.IndexFunc(k.byRun[key], func(known subject) bool { return known.run.UID == s.run.UID })
	if i < 0 {
		k.byRun[key] = append(k.byRun[key], s)
		return s
	}
	if s.cluster == nil {
		s.cluster = k.byRun[key][i].cluster
	}
	k.byRun[key][i] = s
	return s
}

func (k *knownJobs) forget(run *fleetv1.CheckRun) {
	k.mu.Lock()
	defer k.mu.Unlock()
	key := client.ObjectKeyFromObject(run)
	k.byRun[key] = slices.DeleteFunc(k.byRun[key], func(known subject) bool { return known.run.UID == run.UID })
	if len(k.byRun[key]) == 0 {
		delete(k.byRun, key)
	}
}

// rememberJob must precede the creation of a Job. It returns the subject with which the Job is deleted. That has no cluster if the Job
// was deleted with its workload cluster, or if its management cluster is unknown.
func (r *Reconciler) rememberJob(ctx context.Context, run *fleetv1.CheckRun) (subject, error) {
	s, wc := subject{run: run}, &fleetv1.WorkloadCluster{}
	err := r.Hub.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: run.Spec.WorkloadCluster}, wc)
	if client.IgnoreNotFound(err) != nil {
		return s, err
	}
	if err == nil && (run.Spec.Cluster == nil || run.Spec.Cluster.UID == wc.Spec.Cluster.UID) {
		s.cluster = wc
	}
	if known := r.jobs.remember(s); run.Status.Job.In == fleetv1.InManagement {
		return known, nil
	}
	return s, nil
}

// removeJob deletes the Job of a run that has ended, and then removes it from the status.
func (r *Reconciler) removeJob(ctx context.Context, run *fleetv1.CheckRun, now time.Time) (time.Duration, error) {
	if retry, err := r.tryDeleteJob(ctx, run, now); retry > 0 || err != nil {
		return retry, err
	}
	next := *run.Status.DeepCopy()
	next.Job, next.Done, next.Running = nil, true, false
	_, err := kube.WriteStatus(ctx, r.Hub, run, &run.Status, next, client.MergeFromWithOptimisticLock{})
	return 0, err
}

// removeOrphanedJobs deletes the Jobs of the deleted runs of a name. current is the UID of the run that has the name now, if any.
func (r *Reconciler) removeOrphanedJobs(ctx context.Context, name types.NamespacedName, current types.UID) (retry time.Duration, err error) {
	for _, s := range r.jobs.of(name) {
		if s.run.UID == current {
			continue
		}
		wait, err := r.tryDeleteJob(ctx, s.run, r.Clock.Now())
		if err != nil {
			return 0, err
		}
		retry = kube.Soonest(retry, wait)
	}
	return retry, nil
}

// tryDeleteJob returns when to retry; zero if the Job is gone, or is left to its TTL.
func (r *Reconciler) tryDeleteJob(ctx context.Context, run *fleetv1.CheckRun, now time.Time) (time.Duration, error) {
	s, err := r.rememberJob(ctx, run)
	if err != nil {
		return 0, err
	}
	if s.cluster != nil {
		limited, cancel := context.WithTimeout(ctx, BuiltinTimeout)
		defer cancel()
		err = r.inCluster(limited, s, run.Status.Job.In, fleetv1.WorkloadAccessRunJobs, func(c *Cluster) error { return deleteJob(limited, c, run) })
	}
	switch age := now.Sub(fleetv1.Instant(run.Status.ObservedAt)); {
	case errors.Is(err, errBusy):
		return retryDelay, nil
	case err != nil && age < jobTTL:
		return min(max(age/4, maxInterval), kube.MaxRequeue), nil
	case err != nil:
		log.FromContext(ctx).Error(err, "the Job of a check could not be deleted", "job", jobKey(run, run.Status.Job.CronJob))
	}
	r.jobs.forget(run)
	return 0, nil
}
