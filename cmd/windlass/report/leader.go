// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const (
	leaseName = "windlass-hub"
	// takeover is how long another replica may need after a Lease has expired.
	takeover = 5 * time.Second
	// probeAge is how old the newest probe time of a working hub is at most, with room for clock differences.
	probeAge = 12 * time.Minute
)

// Leader is the result of reading the hub's Lease.
type Leader struct {
	// Namespace of the hub itself.
	Namespace string
	// Lease is empty if it does not exist, and nil if it could not be read.
	Lease *coordinationv1.LeaseSpec
	// ServerTime is when it was read, by the clock of the API server; zero if that is not known.
	ServerTime time.Time
}

type serverTimeKey struct{}

// ReadLeader reads the hub's Lease. A user who may not read it is no error.
func ReadLeader(ctx context.Context, hub client.Reader, namespace string) (*Leader, error) {
	l, lease := &Leader{Namespace: namespace}, &coordinationv1.Lease{}
	err := hub.Get(context.WithValue(ctx, serverTimeKey{}, &l.ServerTime), client.ObjectKey{Namespace: namespace, Name: leaseName}, lease)
	switch {
	case err == nil, apierrors.IsNotFound(err):
		l.Lease = &lease.Spec
	case !apierrors.IsForbidden(err) && !meta.IsNoMatchError(err):
		return nil, fmt.Errorf("reading the hub's Lease: %w", err)
	}
	return l, nil
}

// RecordServerTime wraps the transport of a client, so that ReadLeader does not depend on the clock of this machine.
func RecordServerTime(next http.RoundTripper) http.RoundTripper { return serverClock{next} }

type serverClock struct{ http.RoundTripper }

func (c serverClock) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := c.RoundTripper.RoundTrip(r)
	if at, wanted := r.Context().Value(serverTimeKey{}).(*time.Time); wanted && err == nil {
		*at, _ = http.ParseTime(response.Header.Get("Date")) // zero if there is none
	}
	return response, err
}

// Hub is the state of the hub's controllers.
type Hub struct {
	// Namespace in which they run.
	Namespace string `json:"namespace"`
	// Running is True, False, or Unknown if the Lease may not be read.
	Running string `json:"running"`
	// Why is set if it is False.
	Why *Why `json:"why,omitempty"`
}

// Problem says why the hub is not running; empty if it is, or if that is not known.
func (h *Hub) Problem() string {
	if h == nil || h.Why == nil {
		return ""
	}
	return h.Why.Message
}

// hubOf judges the Lease, or without it the times at which the hub last probed management clusters.
func hubOf(in Input, now time.Time) *Hub {
	l := in.Leader
	if l == nil {
		return nil
	}
	now = cmp.Or(l.ServerTime, now)
	missing := func(since *metav1.Time, message string) *Hub {
		return &Hub{l.Namespace, string(metav1.ConditionFalse), &Why{Reason: "NoLeader", Message: message, Since: since, Until: fleetv1.UntilAct}}
	}
	switch {
	case l.Lease == nil:
		if last := lastProbe(in.ManagementClusters); last != nil && now.Sub(last.Time) > probeAge {
			return missing(last, "it has not updated the status of any management cluster")
		}
		return &Hub{Namespace: l.Namespace, Running: string(metav1.ConditionUnknown)}
	case ptr.Deref(l.Lease.HolderIdentity, "") == "" || l.Lease.RenewTime == nil:
		return missing(nil, fmt.Sprintf("no replica holds Lease %s in namespace %s", leaseName, l.Namespace))
	case now.Sub(l.Lease.RenewTime.Time) > time.Duration(ptr.Deref(l.Lease.LeaseDurationSeconds, 0))*time.Second+takeover:
		return missing(&metav1.Time{Time: l.Lease.RenewTime.Truncate(time.Second)},
			fmt.Sprintf("replica %s has stopped or is stuck, and no other has taken over", *l.Lease.HolderIdentity))
	}
	return &Hub{Namespace: l.Namespace, Running: string(metav1.ConditionTrue)}
}

// lastProbe returns the newest probe time of the management clusters that are reported as ready; nil if there is none.
func lastProbe(all []fleetv1.ManagementCluster) *metav1.Time {
	var times []*metav1.Time
	for i := range all {
		if s := &all[i].Status; s.LastProbeTime != nil && meta.IsStatusConditionTrue(s.Conditions, fleetv1.ReadyCondition) {
			times = append(times, s.LastProbeTime)
		}
	}
	if len(times) == 0 {
		return nil
	}
	return slices.MaxFunc(times, func(a, b *metav1.Time) int { return a.Compare(b.Time) })
}

func (r Report) needsOfHub() []Need {
	if r.Hub.Problem() == "" {
		return nil
	}
	return []Need{{
		What: "the hub is not running: this report may be stale, and freezes have no effect", Causes: []Cause{{Why: r.Hub.Why}},
		Next: []Way{{"Check its pods:", "kubectl get pods -n " + r.Hub.Namespace}},
	}}
}
