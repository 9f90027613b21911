// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/load"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
)

// The code in announce*.go tells application teams about the next upgrades of their clusters: in an annotation of each Cluster, and
// through webhooks. No upgrade waits for it.

const (
	// Two passes over a namespace are minInterval apart, plus intervalPerCluster for each cluster, since each may simulate a rollout.
	minInterval, intervalPerCluster = 10 * time.Second, 20 * time.Millisecond
	// retryInterval applies while a management cluster is unreachable or denies the write, or a Cluster is paused.
	retryInterval = 10 * time.Minute
	writeTimeout  = 10 * time.Second
)

// Announcer announces the upgrades of one namespace at a time. Its requests have no name.
type Announcer struct {
	Hub     client.Reader
	Members member.Members
	Clock   clock.PassiveClock
	Events  events.EventRecorder
	// MayWrite returns an error when this hub may no longer be the leader.
	MayWrite            func() error
	HubID, HubNamespace string

	namespaces map[string]*memory
}

// memory is what a leader remembers about a namespace. A new leader may repeat a notice, and does not know the results that are owed.
type memory struct {
	notBefore time.Time
	told      history
	promises  promises
	// values has the annotation that this hub last wanted and saw on each cluster.
	values map[types.UID]string
	// isClean means that there was nothing to announce, and that no annotation is left.
	isClean bool
}

// Reconcile sends the notices that are due, and then updates the annotations.
func (r *Announcer) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	m, now := r.memoryOf(req.Namespace), r.Clock.Now()
	announces, err := r.mayAnnounce(ctx, req.Namespace)
	switch {
	case err != nil, m.isClean && !announces:
		return reconcile.Result{}, err
	case now.Before(m.notBefore):
		return reconcile.Result{RequeueAfter: m.notBefore.Sub(now)}, nil
	}
	s, err := hubstate.Read(ctx, r.Hub, hubstate.Scope{Namespace: req.Namespace, HubNamespace: r.HubNamespace, With: hubstate.Rollouts | hubstate.CheckRuns})
	if err != nil {
		return reconcile.Result{}, fmt.Errorf("reading the hub: %w", err)
	}
	m.notBefore = now.Add(minInterval + time.Duration(len(s.WorkloadClusters))*intervalPerCluster)
	finder := next.NewFinder(s, now)
	entries, recheck := entriesOf(s, finder, announces)
	nextNotice := r.send(s, finder, m, entries, now)
	retry := r.annotateAll(ctx, s, m, entries, now)
	m.isClean = !announces && retry == 0 && len(m.promises) == 0
	if recheck = policy.Earlier(recheck, nextNotice); !recheck.IsZero() {
		retry = kube.Soonest(retry, recheck.Sub(now))
	}
	return reconcile.Result{RequeueAfter: retry}, nil
}

// mayAnnounce reports whether a namespace may have an upgrade to announce. It is cheap, so that an idle hub, or one that only reads,
// computes nothing for each change of a cluster.
func (r *Announcer) mayAnnounce(ctx context.Context, namespace string) (bool, error) {
	s, err := load.Snapshot(ctx, r.Hub, namespace, "", model.KindPolicy|model.KindManagementCluster|model.KindRollout)
	announces := func(p *fleetv1.RolloutPolicy) bool {
		return slices.ContainsFunc(s.ManagementClusters, p.Spec.AnnouncesIn)
	}
	isOpen := func(ro *fleetv1.Rollout) bool { return ro.Status.EndedAt == nil }
	isBusy := slices.ContainsFunc(s.Rollouts, isOpen) || slices.ContainsFunc(s.Policies, awaitsRollout)
	return isBusy && slices.ContainsFunc(s.Policies, announces), err
}

// awaitsRollout reports whether a policy has a release that has not started, or clusters that may get a catch-up.
func awaitsRollout(p *fleetv1.RolloutPolicy) bool {
	hasNext := slices.ContainsFunc(p.Status.Steps, func(step fleetv1.PolicyStep) bool { return step.Next != "" })
	return hasNext || ptr.Deref(p.Status.Behind, fleetv1.ClustersBehind{}).Count > 0
}

// send sends the results and the notices that are due, and returns when the next one may be.
func (r *Announcer) send(s *hubstate.State, finder *next.Finder, m *memory, entries []entry, now time.Time) time.Time {
	results, recheck := m.promises.review(s, finder, m.told, now)
	for _, result := range results {
		if result.String() != "" {
			deleted := &fleetv1.RolloutPolicy{Namespace: s.Namespace, Name: result.policy}
			p := cmp.Or(s.Policy(s.Namespace, result.policy), deleted)
			r.Events.Eventf(p, result.promises[0].cluster, corev1.EventTypeNormal, "AnnouncementEnded", "Announcing", "%s", result)
		} else if webhooks, is := r.Events.(*Recorder); is {
			webhooks.TellTeams(s.Namespace, result)
		}
	}
	notices, told, nextNotice := m.told.due(entries, now)
	m.told = told
	for _, n := range notices {
		p := s.Policy(s.Namespace, n.policy)
		n.deferral = p.Spec.Settings().DeferralMax.Duration
		m.promises.add(n, now)
		// Without a related object, client-go would merge the events of several windows into the first.
		r.Events.Eventf(p, n.entries[0].cluster, corev1.EventTypeNormal, "UpgradeAnnounced", "Announcing", "%s", n)
	}
	return policy.Earlier(recheck, nextNotice)
}

func (r *Announcer) memoryOf(namespace string) *memory {
	if r.namespaces == nil {
		r.namespaces = map[string]*memory{}
	}
	if r.namespaces[namespace] == nil {
		r.namespaces[namespace] = &memory{promises: promises{}}
	}
	return r.namespaces[namespace]
}

// entriesOf also returns when the first upgrade is outdated.
func entriesOf(s *hubstate.State, finder *next.Finder, announces bool) (all []entry, recheck time.Time) {
	for _, wc := range s.WorkloadClusters {
		e := entry{cluster: wc}
		if announces {
			e.upgrade, e.annotate = finder.Announced(wc)
		}
		if e.upgrade != nil {
			recheck = policy.Earlier(recheck, e.upgrade.ValidUntil)
		}
		all = append(all, e)
	}
	return all, recheck
}

// annotateAll returns when to retry, or zero if all annotations are current.
func (r *Announcer) annotateAll(ctx context.Context, s *hubstate.State, m *memory, entries []entry, now time.Time) (retry time.Duration) {
	values, timedOut := map[types.UID]string{}, map[string]bool{}
	for _, e := range entries {
		mc := s.ManagementCluster(e.cluster.Namespace, e.cluster.Spec.ManagementCluster)
		replacesMachines := ptr.Deref(e.cluster.Status.ClassReadsAnnotations, false) // Even the removal of an annotation would.
		if mc == nil || mc.WhyReadOnly(nil) != "" || timedOut[mc.Name] || replacesMachines {
			continue
		}
		if !e.annotate {
			e.upgrade = nil
		}
		last, isKnown := m.values[e.cluster.UID]
		if isKnown && last == "" && e.upgrade == nil {
			values[e.cluster.UID] = ""
			continue
		}
		switch value, err := r.annotate(ctx, e, last, now); {
		case err == nil:
			values[e.cluster.UID] = value
		case errors.Is(err, drive.ErrStale), errors.Is(err, errConnecting):
			retry = minInterval
		case errors.Is(err, errNotNow):
			retry = cmp.Or(retry, retryInterval)
		default:
			log.FromContext(ctx).Info("cannot announce the next upgrade", "cluster", e.cluster.Path(), "error", err.Error())
			timedOut[mc.Name] = errors.Is(err, context.DeadlineExceeded)
			retry = cmp.Or(retry, retryInterval)
		}
	}
	m.values = values
	return retry
}

var (
	errConnecting = errors.New("the management cluster is connecting")
	errNotNow     = errors.New("the Cluster is unreachable, paused or claimed by another hub with this ID")
)

// annotate updates one Cluster, and returns the value that this hub wants there. last is its previous result.
func (r *Announcer) annotate(ctx context.Context, e entry, last string, now time.Time) (string, error) {
	name := member.Name(e.cluster.Namespace, e.cluster.Spec.ManagementCluster)
	m, engaged := r.Members.Member(name)
	switch state := r.Members.Health(name).State; {
	case state == member.Connecting:
		return "", errConnecting
	case !engaged, state != member.Ready:
		return "", errNotNow
	}
	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	o := capi.Object(m.Kinds.Cluster)
	if err := m.Cluster.GetClient().Get(ctx, e.cluster.Spec.Cluster.Key(), o); err != nil || o.GetUID() != e.cluster.Spec.Cluster.UID {
		return "", client.IgnoreNotFound(err)
	}
	cluster := capi.ParseCluster(o)
	stored := cluster.Annotations[fleetv1.NextUpgradeAnnotation]
	if parse(stored).isForeign(r.HubID, e.cluster.Namespace) {
		if e.upgrade == nil {
			return "", nil
		}
		stored = last // Two hubs would otherwise overwrite each other for ever.
	}
	value := annotationFor(e.upgrade, r.HubID, stored, now)
	switch {
	case value == stored:
		return value, nil
	case cluster.IsPaused(), e.cluster.HasOtherHub():
		return "", errNotNow
	}
	return value, drive.AnnounceUpgrade(ctx, drive.Member{Client: m.Cluster.GetClient(), Kinds: m.Kinds, MayWrite: r.MayWrite}, cluster, value)
}
