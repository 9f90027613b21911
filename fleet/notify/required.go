// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/windlass-dev/windlass/fleet/advice"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/hubstate"
	"github.com/windlass-dev/windlass/fleet/internal/panics"
	"github.com/windlass-dev/windlass/fleet/report"
)

const (
	// pollInterval is how often the required actions are listed. Many of them start at a time, without any change of an object.
	pollInterval = time.Minute
	// forgetAfter is how long an action must be absent before it counts as a new one.
	forgetAfter = time.Hour
)

// RequiredActions records the event ActionRequired for each action that windlass status lists, unless another event reports it.
// A new leader repeats those that are still required, since the queues of its predecessor are lost.
type RequiredActions struct {
	Hub    client.Reader
	Events events.EventRecorder
	Clock  clock.Clock

	// previous has the actions of the last poll, and reported when each reported one was last listed.
	previous map[actionID]bool
	reported map[actionID]time.Time
}

// actionID omits the text of an action, which changes with counts and times.
type actionID struct{ kind, namespace, name, reason string }

// Start polls until ctx ends.
func (r *RequiredActions) Start(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-r.Clock.After(pollInterval):
		}
		panics.Notifications.Guard("required actions", func() {
			if err := r.Poll(ctx); err != nil {
				log.FromContext(ctx).Error(err, "cannot report required actions")
			}
		})
	}
}

// Poll reports the new actions that the previous poll has listed too. One snapshot can fall between the writes of two controllers.
func (r *RequiredActions) Poll(ctx context.Context) error {
	s, err := hubstate.Read(ctx, r.Hub, hubstate.Scope{With: hubstate.Rollouts | hubstate.CheckRuns})
	if err != nil {
		return fmt.Errorf("reading the hub: %w", err)
	}
	if r.reported == nil {
		r.reported = map[actionID]time.Time{}
	}
	now := r.Clock.Now()
	listed := map[actionID]bool{}
	for _, item := range advice.Required(s, now) {
		id := actionID{item.Kind, item.Namespace, item.Name, item.Reason}
		listed[id] = true
		switch _, known := r.reported[id]; {
		case known, hasOwnEvent(s, item):
			r.reported[id] = now
		case r.previous[id]:
			r.Events.Eventf(referenceTo(s, item), nil, corev1.EventTypeWarning, "ActionRequired", item.Reason, "%s", describe(item))
			r.reported[id] = now
		}
	}
	r.previous = listed
	maps.DeleteFunc(r.reported, func(_ actionID, last time.Time) bool { return now.Sub(last) >= forgetAfter })
	return nil
}

// hasOwnEvent reports whether the controller of an item's object records an event for it.
func hasOwnEvent(s *hubstate.State, item advice.Item) bool {
	switch item.Kind {
	case "ManagementCluster":
		return item.Reason == fleetv1.UnreachableReason // MemberSilent
	case "Rollout":
		status := &s.Rollout(item.Namespace, item.Name).Status
		return report.HasEvent(status, item.Reason)
	}
	return false
}

func describe(item advice.Item) string {
	problem := item.What
	if len(item.Causes) > 0 {
		first := item.Causes[0]
		if first.Cluster != "" {
			problem += ": " + first.Cluster
		}
		if first.Why != nil && first.Why.Message != "" {
			problem += ": " + first.Why.Message
		}
	}
	return problem + ". For the next steps, run windlass status -n " + item.Namespace
}

// referenceTo includes the UID for the common kinds, because kubectl describe finds events by it.
func referenceTo(s *hubstate.State, item advice.Item) *corev1.ObjectReference {
	ref := &corev1.ObjectReference{APIVersion: fleetv1.GroupVersion.String(), Kind: item.Kind, Namespace: item.Namespace, Name: item.Name}
	switch item.Kind {
	case "ManagementCluster":
		ref.UID = s.ManagementCluster(item.Namespace, item.Name).UID
	case "RolloutPolicy":
		ref.UID = s.Policy(item.Namespace, item.Name).UID
	case "Rollout":
		ref.UID = s.Rollout(item.Namespace, item.Name).UID
	case "VersionCatalog":
		ref.UID = s.Catalog(item.Namespace, item.Name).UID
	case "WorkloadCluster":
		hasPath := func(wc *fleetv1.WorkloadCluster) bool {
			return wc.Namespace == item.Namespace && wc.Path() == item.Name
		}
		if i := slices.IndexFunc(s.WorkloadClusters, hasPath); i >= 0 {
			ref.Name = s.WorkloadClusters[i].Name
			ref.UID = s.WorkloadClusters[i].UID
		}
	}
	return ref
}
