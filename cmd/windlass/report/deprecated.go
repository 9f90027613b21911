// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/fleet/advice"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/hubstate"
	"github.com/windlass-dev/windlass/fleet/status"
)

// Input holds the objects from which a report is built. They may come from one namespace or from all, in any order.
type Input struct {
	// Namespace and Policy are the scope of the report. An empty value selects all.
	Namespace, Policy string
	// Leader is the result of ReadLeader. If it is nil, the report omits the state of the hub itself.
	Leader *Leader
	// The following fields hold the hub's objects.
	ManagementClusters []fleetv1.ManagementCluster
	WorkloadClusters   []fleetv1.WorkloadCluster
	Policies           []fleetv1.RolloutPolicy
	Rollouts           []fleetv1.Rollout
	ClusterUpgrades    []fleetv1.ClusterUpgrade

	// loaded has the other kinds.
	loaded *hubstate.State
}

// Load reads the hub's objects of a namespace; an empty one reads all.
//
// Deprecated: Use hubstate.Read.
func Load(ctx context.Context, hub client.Reader, namespace string) (Input, error) {
	s, err := hubstate.Read(ctx, hub, hubstate.Scope{Namespace: namespace, With: hubstate.Rollouts})
	return InputOf(s), err
}

// InputOf converts a state for the functions that take an Input.
func InputOf(s *hubstate.State) Input {
	return Input{s.Namespace, "", s.Leader, values(s.ManagementClusters), values(s.WorkloadClusters), values(s.Policies), values(s.Rollouts), values(s.ClusterUpgrades), s}
}

// State is the inverse of InputOf.
func (in Input) State() *hubstate.State {
	s := cmp.Or(in.loaded, &hubstate.State{})
	s = &hubstate.State{Objects: s.Objects}
	s.Namespace, s.Leader, s.ManagementClusters, s.WorkloadClusters = in.Namespace, in.Leader, pointers(in.ManagementClusters), pointers(in.WorkloadClusters)
	s.Policies, s.Rollouts, s.ClusterUpgrades = pointers(in.Policies), pointers(in.Rollouts), pointers(in.ClusterUpgrades)
	return s
}

func values[T any](objects []*T) (all []T) {
	for _, o := range objects {
		all = append(all, *o)
	}
	return all
}

// Build is Of for an Input.
//
// Deprecated: Use Of.
func Build(in Input, now time.Time) (Report, error) { return Of(in.State(), in.Policy, now) }

// Leader is the result of reading the hub's Lease.
type Leader = hubstate.Leader

// ReadLeader reads the hub's Lease.
//
// Deprecated: Use hubstate.ReadLeader.
func ReadLeader(ctx context.Context, hub client.Reader, namespace string) (*Leader, error) {
	return hubstate.ReadLeader(ctx, hub, namespace)
}

// RecordServerTime wraps the transport of a client for ReadLeader.
//
// Deprecated: Use hubstate.RecordServerTime.
func RecordServerTime(next http.RoundTripper) http.RoundTripper {
	return hubstate.RecordServerTime(next)
}

// HoldsOf returns the holds on a cluster that no upgrade is working on.
//
// Deprecated: Use advice.HoldsOf.
func HoldsOf(wc *fleetv1.WorkloadCluster) []Hold { return advice.HoldsOf(wc, nil) }

// Problem is why a management cluster cannot be used.
//
// Deprecated: Use advice.Problem.
func Problem(mc fleetv1.ManagementCluster) *Why { return (*Why)(advice.Problem(&mc)) }

// Need is a problem that requires action.
type Need struct {
	// What summarizes the problem, such as "rollout k8s-1-33-7c2f1 is Halted".
	What string
	// Causes lists the reasons, each with its cluster unless the summary names it.
	Causes []Cause
	// More counts further affected clusters whose names are not known.
	More int
	// Next lists the next steps.
	Next []Way
	// Namespace and Rollout identify the rollout that it is about, if any.
	Namespace, Rollout string
}

// Cause is a reason and the affected cluster, which is empty if the Need identifies it.
type Cause struct {
	Cluster string
	Why     *Why
}

// Way is a next step: a command, and when to use it.
type Way struct{ When, Command string }

// Needs lists the required actions.
//
// Deprecated: Use Report.Required.
func (r Report) Needs() (needs []Need) {
	for _, item := range r.Required {
		n := Need{What: item.What, More: item.More, Next: ways(item.Steps)}
		if item.Kind == "Rollout" {
			n.Namespace, n.Rollout = item.Namespace, item.Name
		}
		for _, c := range item.Causes {
			n.Causes = append(n.Causes, Cause{c.Cluster, (*Why)(c.Why)})
		}
		needs = append(needs, n)
	}
	return needs
}

// WaysOn returns the next steps for a rollout that waits as a whole.
//
// Deprecated: Use Rollout.Required.
func WaysOn(ro Rollout) []Way { return WaysFor(ro, Cluster{}) }

// WaysFor returns the next steps of the required action that includes a cluster.
//
// Deprecated: Use advice.ForCluster.
func WaysFor(ro Rollout, c Cluster) []Way {
	for _, item := range ro.Required {
		if slices.ContainsFunc(item.Causes, func(cause advice.Cause) bool { return cause.Cluster == c.Name }) || c.failed() && Over(ro.Phase) {
			return ways(item.Steps)
		}
	}
	return nil
}

func ways(steps []advice.Step) (all []Way) {
	for _, s := range steps {
		all = append(all, Way{s.When, s.Command("", "")})
	}
	return all
}

// RolloutOf makes the report of one rollout, with its share of the required actions.
//
// Deprecated: Use RolloutFrom.
func RolloutOf(state *hubstate.State, ro *fleetv1.Rollout, required []advice.Item) Rollout {
	return (&index{State: state, status: status.Of(state, time.Now())}).rollout(ro, required)
}
