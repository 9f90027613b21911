// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

const (
	// pollInterval is how often the required actions are listed. Many of them start at a time, without any change of an object.
	pollInterval = time.Minute
	// forgetAfter is how long an action must be absent before it counts as a new one.
	forgetAfter = time.Hour
)

// RequiredActions records the event ActionRequired or Stalled for each cause that windlass status lists, unless another event reports it.
// A new leader repeats those that are still required, since the queues of its predecessor are lost.
type RequiredActions struct {
	Hub    client.Reader
	Events events.EventRecorder
	Clock  clock.Clock
	// Writer stores status.actionRequired and the condition Stalled of the policies. It may be nil.
	Writer client.Client

	// previous has the causes of the last poll.
	previous map[cause]bool
	reported reportedCauses
	// pending has each policy that required action in the last poll.
	pending map[types.UID]pendingAction
}

// Start polls until ctx ends.
func (r *RequiredActions) Start(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-r.Clock.After(pollInterval):
		}
		kube.NotificationsComponent.Guard("required actions", func() {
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
	isNewLeader := r.reported == nil
	if isNewLeader {
		r.reported = reportedCauses{}
	}
	now := r.Clock.Now()
	listed := map[cause]bool{}
	items := advice.Required(s, now)
	for _, item := range items {
		causes := causesOf(item)
		for _, c := range causes {
			listed[c] = true
		}
		r.report(s, item, causes, now)
		if isNewLeader {
			r.repeatOwnEvent(s, item)
		}
	}
	for _, wc := range s.WorkloadClusters {
		if meta.IsStatusConditionFalse(wc.Status.Conditions, fleetv1.HealthyCondition) { // Another attempt has not fixed it yet.
			r.reported.keepAll(subject{wc.Namespace, clusterKind, wc.Path()}, now)
		}
	}
	r.previous = listed
	r.reported.forget(now)
	return r.storeInPolicies(ctx, s, items, now)
}

// report records one event for the new causes of an item.
func (r *RequiredActions) report(s *hubstate.State, item advice.Item, causes []cause, now time.Time) {
	stalled := isStalled(s, item)
	announced := !stalled && hasOwnEvent(s, item)
	if announced && item.Kind == "Rollout" {
		for _, failed := range s.Rollout(item.Namespace, item.Name).Status.Failing { // A halt may name its cluster only in its message.
			r.reported.keep(cause{subject{item.Namespace, clusterKind, failed.Name}, anyCause}, now)
		}
	}
	var due []string
	for _, c := range causes {
		switch {
		case announced, r.reported.has(c):
			r.reported.keep(c, now)
		case r.previous[c]:
			r.reported.keep(c, now)
			due = append(due, c.name)
		}
	}
	switch {
	case len(due) == 0:
	case stalled:
		r.Events.Eventf(s.Rollout(item.Namespace, item.Name), nil, corev1.EventTypeWarning, "Stalled", item.Reason,
			"%s: %s", outcome.ActionRequired, problem{item: item, clusters: due, ofPolicy: item.Policy})
	default:
		r.Events.Eventf(referenceTo(s, item), nil, corev1.EventTypeWarning, "ActionRequired", item.Reason, "%s", problem{item: item, clusters: due})
	}
}

// repeatOwnEvent posts an action whose controller records its event only once, since the previous leader may have crashed before
// it had posted that. Kubernetes has the event already.
func (r *RequiredActions) repeatOwnEvent(s *hubstate.State, item advice.Item) {
	webhooks, is := r.Events.(*Recorder)
	if is && !isStalled(s, item) && hasOwnEvent(s, item) {
		p := problem{item: item}
		webhooks.send(referenceTo(s, item), corev1.EventTypeWarning, "ActionRequired", p.String(), []any{p})
	}
}

// problem is the argument of an event about an item, whose contacts the webhooks get too.
type problem struct {
	item advice.Item
	// clusters are those whose causes are new.
	clusters []string
	// ofPolicy limits the suggested command to a policy. It may be empty.
	ofPolicy string
}

func (p problem) String() string {
	var argument string
	if p.ofPolicy != "" {
		argument = " " + p.ofPolicy
	}
	return describe(p.item, p.clusters) + ". For the next steps, run windlass status" + argument + " -n " + p.item.Namespace
}

// isStalled reports whether an item is a wait of a rollout that has exceeded its patience.
func isStalled(s *hubstate.State, item advice.Item) bool {
	if item.Kind != "Rollout" {
		return false
	}
	status := &s.Rollout(item.Namespace, item.Name).Status
	if policy.ReasonIs(item.Reason, policy.InSoak) && !policy.RequiresAction(item.Reason) && status.IsOverdue(policy.ReasonSoaking) {
		return true
	}
	return slices.ContainsFunc(item.Causes, func(c advice.Cause) bool { return c.Why != nil && status.IsOverdue(c.Why.Reason) })
}

// hasOwnEvent reports whether the controller of an item's object records an event for it.
func hasOwnEvent(s *hubstate.State, item advice.Item) bool {
	switch item.Kind {
	case "ManagementCluster":
		return item.Reason == fleetv1.UnreachableReason // MemberSilent
	case "Rollout":
		status := &s.Rollout(item.Namespace, item.Name).Status
		return outcome.HasEvent(status, item.Reason)
	}
	return false
}

// describe returns the problem of an item, with the first message about one of some clusters, or else its first cause.
func describe(item advice.Item, clusters []string) string {
	if len(item.Causes) == 0 {
		return item.What
	}
	first := item.Causes[max(0, slices.IndexFunc(item.Causes, func(c advice.Cause) bool {
		return c.Why != nil && c.Why.Message != "" && slices.Contains(clusters, c.Cluster)
	}))]
	summary := item.What
	if first.Cluster != "" {
		summary += ": " + first.Cluster
	}
	if first.Why != nil && first.Why.Message != "" {
		summary += ": " + first.Why.Message
	}
	return summary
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
	case clusterKind:
		if wc := s.Cluster(item.Namespace, item.Name); wc != nil {
			ref.Name = wc.Name
			ref.UID = wc.UID
		}
	}
	return ref
}
