// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package crash_test

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/member"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

const (
	namespace  = "fleet"
	memberName = multicluster.ClusterName(namespace + "/mgmt")
	oldVersion = "v1.33.4"
	newVersion = "v1.33.9"
	newTarget  = "channel=1.33-classic/stable"
	// refreshTime is how long a refresh takes.
	refreshTime = 20 * time.Second
)

// world is all that outlives a hub: its API server, that of a member, and the nodes there. It stands still until a hub
// works in it.
type world struct {
	*server

	nodes map[string]node
	// errors are those that controllers returned.
	errors []string
}

// node is the k8sd of a machine.
type node struct {
	// broken: refreshes fail.
	broken    bool
	refreshes []refresh
	// shown: its Machine has the new version.
	shown bool
}

type refresh struct {
	// attempt is the record of the attempt, as it stood on the Machine.
	attempt string
	ends    time.Time
	fails   bool
}

// copy returns a world that is as this one is now, and goes its own way.
func (w *world) copy() *world {
	c := *w.server
	c.clock = clocktesting.NewFakeClock(w.clock.Now())
	c.objects, c.written, c.point = maps.Clone(w.objects), map[string]int64{}, func(string) {}
	return &world{server: &c, nodes: maps.Clone(w.nodes)}
}

// isLike reports whether nothing has happened between the two: what comes after a write is often the next one.
func (w *world) isLike(o *world) bool {
	return w.version == o.version && w.clock.Now().Equal(o.clock.Now()) && w.refreshes() == o.refreshes()
}

// refreshes counts those of all nodes.
func (w *world) refreshes() (n int) {
	for _, node := range w.nodes {
		n += len(node.refreshes)
	}
	return n
}

// run lets a hub work until its rollout has ended, and ten minutes longer.
func (w *world) run() { w.newHub().runFor(24 * time.Hour) }

// runFor is run for a hub that gives up after some time.
func (h *hub) runFor(longest time.Duration) {
	const steps = 20_000 // a world that needs more is never done
	w, until := h.world, h.clock.Now().Add(longest)
	for range steps {
		if w.show() || h.work() || w.act() {
			continue
		}
		if ended := w.rollout().Status.EndedAt; ended != nil {
			until = ended.Add(10 * time.Minute)
		}
		if w.clock.Now().After(until) {
			return
		}
		next := h.next()
		for _, n := range w.nodes {
			if at := n.last().ends; at.After(w.clock.Now()) && at.Before(next) {
				next = at
			}
		}
		w.clock.SetTime(next)
	}
}

func (n node) last() refresh {
	if len(n.refreshes) == 0 {
		return refresh{}
	}
	return n.refreshes[len(n.refreshes)-1]
}

// show lets Cluster API copy the version of each node to its Machine. It reports whether there was anything to do.
func (w *world) show() bool {
	for name, n := range w.nodes {
		last := n.last()
		if n.shown || last.ends.IsZero() || last.fails || w.clock.Now().Before(last.ends) {
			continue
		}
		cluster, _, _ := strings.Cut(name, "-")
		m := w.objects["Machine/"+cluster+"/"+name].(*unstructured.Unstructured).DeepCopy()
		m.Object["status"] = machineStatus(newVersion)
		w.put(m)
		n.shown = true
		w.nodes[name] = n
		return true
	}
	return false
}

// rollout is the only one.
func (w *world) rollout() *fleetv1.Rollout {
	for _, o := range w.objects {
		if ro, is := o.(*fleetv1.Rollout); is {
			return ro
		}
	}
	return &fleetv1.Rollout{}
}

// act is the person on call, who repairs the canary's machine and has it tried again, and lets the rollout continue in
// spite of the other cluster that fails. It reports whether there was anything to do.
func (w *world) act() bool {
	ro := w.rollout()
	if ro.Status.Phase != fleetv1.RolloutHalted || ro.Status.Waiting == nil {
		return false
	}
	a := &fleetv1.RolloutAction{ObjectMeta: metav1.ObjectMeta{Namespace: namespace}}
	a.Spec = fleetv1.RolloutActionSpec{Rollout: ro.Name, By: "oncall@example.com", Reason: "disk replaced"}
	switch ro.Status.Waiting.Reason {
	case policy.ReasonCanaryFailed:
		a.Name, a.Spec.Verb, a.Spec.Clusters = "again", fleetv1.VerbRetry, []string{"mgmt/canary/canary"}
	case policy.ReasonFailureBudgetExceeded:
		a.Name, a.Spec.Verb = "go-on", fleetv1.VerbResume
	}
	if _, exists := w.objects[placeOf(a)]; exists || a.Name == "" {
		return false
	}
	if a.Spec.Verb == fleetv1.VerbRetry {
		n := w.nodes["canary-cp"]
		n.broken = false
		w.nodes["canary-cp"] = n
	}
	w.create(a)
	return true
}

// nodes are the hub's way to k8sd.
type nodes struct{ *world }

// Refresh begins a refresh.
func (w nodes) Refresh(_ context.Context, m capi.Machine, _ protocol.Target) (string, error) {
	w.point("before it refreshes " + m.Name)
	n := w.nodes[m.Name]
	n.refreshes = append(slices.Clone(n.refreshes), refresh{
		attempt: m.Annotations[protocol.AttemptKey], ends: w.clock.Now().Add(refreshTime), fails: n.broken,
	})
	w.nodes[m.Name] = n
	w.point("after it refreshes " + m.Name)
	return strconv.Itoa(len(n.refreshes)), nil
}

// Status of a refresh.
func (w nodes) Status(_ context.Context, m capi.Machine, id string) (k8sd.Status, error) {
	i, err := strconv.Atoi(id)
	if err != nil {
		return k8sd.Status{}, err
	}
	r := w.nodes[m.Name].refreshes[i-1]
	switch {
	case w.clock.Now().Before(r.ends):
		return k8sd.Status{Status: "Doing"}, nil
	case r.fails:
		return k8sd.Status{Status: k8sd.StatusError, Completed: true, ErrorMessage: "no space left on device"}, nil
	}
	return k8sd.Status{Status: k8sd.StatusDone, Completed: true}, nil
}

// TakeBack does nothing: k8sd cannot be stopped.
func (nodes) TakeBack(_ context.Context, m capi.Machine, _ bool) (capi.Meta, error) {
	return m.Meta, nil
}

// Member is the connection to the member.
func (w *world) Member(name multicluster.ClusterName) (member.Member, bool) {
	return member.Member{Name: name, Cluster: connection{server: w.server}, Kinds: fakeapi.Kinds}, true
}

// Health of the member.
func (*world) Health(multicluster.ClusterName) member.Health {
	return member.Health{State: member.Ready}
}

type connection struct {
	cluster.Cluster // nil: the rest is not used

	server *server
}

func (c connection) GetClient() client.Client    { return c.server }
func (c connection) GetAPIReader() client.Reader { return c.server }
