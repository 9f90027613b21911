// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hubstate

import (
	"context"
	"reflect"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// Kinds are the kinds that only some readers need.
type Kinds uint

// The optional kinds, which can be combined with |.
const (
	// Rollouts includes their ClusterUpgrades and Approvals.
	Rollouts Kinds = 1 << iota
	// CheckRuns can be numerous. Without this flag, they are read only if a cluster waits for a check, if a check requires action, or if a
	// policy has no room for further incidents.
	CheckRuns
	// History is RolloutActions and RolloutRecords.
	History
	// Lease shows which replica of the hub leads.
	Lease
)

// Scope selects the objects to read.
type Scope struct {
	// Namespace is empty for all. HubNamespace has the Lease, and the Freezes that apply to all namespaces.
	Namespace, HubNamespace string
	With                    Kinds
}

// Read reads a hub through a client, a cache or objects in memory. Clusters, policies and rollouts are required. If the user may not list
// another kind, or the hub lacks its CRD, that is only noted in Unread. With an error, the state has the objects read until then.
func Read(ctx context.Context, hub client.Reader, scope Scope) (*State, error) {
	s := &State{Namespace: scope.Namespace, Unread: map[string]error{}, hubNamespace: scope.HubNamespace}
	r := &reader{hub: hub, state: s, required: true}
	list(ctx, r, &s.ManagementClusters)
	list(ctx, r, &s.WorkloadClusters)
	list(ctx, r, &s.Policies)
	if scope.With&Rollouts != 0 {
		list(ctx, r, &s.Rollouts)
		list(ctx, r, &s.ClusterUpgrades)
	}
	r.required = false
	list(ctx, r, &s.Catalogs)
	list(ctx, r, &s.Repositories)
	list(ctx, r, &s.Checks)
	list(ctx, r, &s.Calendars)
	list(ctx, r, &s.Freezes)
	r.readHubFreezes(ctx, scope.HubNamespace)
	if scope.With&Rollouts != 0 {
		list(ctx, r, &s.Approvals)
	}
	isFull := func(p *fleetv1.RolloutPolicy) bool { return len(p.Status.Incidents) >= release.MaxIncidents }
	isChecking := func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Reason == policy.ReasonChecking }
	showsChecks := slices.ContainsFunc(s.ClusterUpgrades, isChecking) || s.stoppedWithChecks() || s.mayIgnoreCheck()
	if scope.With&CheckRuns != 0 || showsChecks || slices.ContainsFunc(s.Policies, isFull) {
		list(ctx, r, &s.CheckRuns)
	}
	if scope.With&History != 0 {
		list(ctx, r, &s.Actions)
		list(ctx, r, &s.Records)
	}
	if scope.With&Lease != 0 && r.err == nil {
		s.Leader, r.err = ReadLeader(ctx, hub, scope.HubNamespace)
	}
	return s, r.err
}

// reader stops at its first error.
type reader struct {
	hub      client.Reader
	state    *State
	required bool
	err      error
}

func list[T any, P interface {
	*T
	client.Object
}](ctx context.Context, r *reader, into *[]P) {
	err := r.err
	if err == nil {
		*into, err = kube.Shared[T, P](ctx, r.hub, r.state.Namespace)
	}
	if err != nil {
		r.state.Unread[reflect.TypeFor[T]().Name()] = err
	}
	if r.required || !apierrors.IsForbidden(err) && !apierrors.IsNotFound(err) && !meta.IsNoMatchError(err) {
		r.err = err
	}
}

func (r *reader) readHubFreezes(ctx context.Context, namespace string) {
	s := r.state
	if r.err != nil || namespace == "" || s.Namespace == "" || s.Namespace == namespace || s.Unread["Freeze"] != nil {
		return
	}
	freezes, err := kube.Shared[fleetv1.Freeze](ctx, r.hub, namespace)
	s.Freezes = append(s.Freezes, freezes...)
	if s.hubFreezesUnread = apierrors.IsForbidden(err); err != nil && !s.hubFreezesUnread {
		r.err, s.Unread["Freeze"] = err, err
	}
}

// awaitsCheck reports whether a wait is for a check that may still pass.
func awaitsCheck(reason string) bool {
	return policy.ReasonIs(reason, policy.CausedByCheck) && !policy.ReasonIs(reason, policy.AgainstArtifact)
}

func (s *State) stoppedWithChecks() bool {
	stopped := map[string]bool{} // Such a rollout may take its steps from a cluster that does not require action itself.
	for _, ro := range s.Rollouts {
		if ro.Status.Until != fleetv1.UntilAct {
			continue
		}
		if stopped[ro.Name] = true; ro.Status.Waiting != nil && awaitsCheck(ro.Status.Waiting.Reason) {
			return true
		}
	}
	return slices.ContainsFunc(s.ClusterUpgrades, func(cu *fleetv1.ClusterUpgrade) bool {
		return (cu.Status.Until == fleetv1.UntilAct || stopped[cu.Spec.Rollout.Name]) && awaitsCheck(cu.Status.Reason)
	})
}

// mayIgnoreCheck reports whether a running rollout has an AfterMachine check other than Workloads. Only its runs show if it is ignored.
func (s *State) mayIgnoreCheck() bool {
	isSampled := func(rule fleetv1.PolicyCheck) bool {
		return rule.At == fleetv1.AfterMachine && slices.ContainsFunc(s.Checks, func(c *fleetv1.Check) bool {
			return c.Name == rule.Name && c.Spec.Builtin != fleetv1.BuiltinWorkloads
		})
	}
	return slices.ContainsFunc(s.Rollouts, func(ro *fleetv1.Rollout) bool {
		return ro.Status.EndedAt == nil && slices.ContainsFunc(ro.Status.Checks, isSampled)
	})
}
