// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// sampleInterval is how often a run with fleetv1.SampledAnnotation is evaluated.
const sampleInterval = 10 * time.Minute

// sampleTimes has when each such run is due, since its status shows only the last change. It is safe for concurrent use.
type sampleTimes struct {
	mu  sync.Mutex
	due map[client.ObjectKey]time.Time
}

// dueAt returns when a run is evaluated next. After a restart each keeps its rhythm, so that a fleet is not checked all at once.
func (s *sampleTimes) dueAt(run *fleetv1.CheckRun, now time.Time) time.Time {
	if run.Status.ObservedAt == nil {
		return now
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.due == nil {
		s.due = map[client.ObjectKey]time.Time{}
	}
	key := client.ObjectKeyFromObject(run)
	if s.due[key].IsZero() {
		s.due[key] = now.Add(sampleInterval - now.Sub(run.Status.ObservedAt.Time)%sampleInterval)
	}
	return s.due[key]
}

func (s *sampleTimes) forget(key client.ObjectKey) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.due, key)
}

// sample evaluates a sampled run if that is due, and returns the time until it is due again.
func (r *Reconciler) sample(ctx context.Context, run *fleetv1.CheckRun, now time.Time) (time.Duration, error) {
	if !now.Before(r.samples.dueAt(run, now)) {
		if err := r.evaluateAndReport(ctx, run, nil, now); err != nil {
			return 0, err
		}
		r.samples.forget(client.ObjectKeyFromObject(run))
	}
	return r.samples.dueAt(run, now).Sub(now), nil
}
