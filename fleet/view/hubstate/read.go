// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hubstate

import (
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/load"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// The kinds that only some readers need, which can be combined with |.
const (
	// Rollouts includes their ClusterUpgrades and Approvals.
	Rollouts = model.KindRollout | model.KindClusterUpgrade | model.KindApproval
	// CheckRuns can be numerous. Without this flag, they are read only if a cluster waits for a check, if a check requires action, or if a
	// policy has no room for further incidents.
	CheckRuns = model.KindCheckRun
	// History is RolloutActions and RolloutRecords.
	History = model.KindAction | model.KindRecord
	// Lease shows which replica of the hub leads.
	Lease = model.AllKinds + 1
)

// Scope selects the objects to read.
type Scope struct {
	// Namespace is empty for all. HubNamespace has the Lease, and the Freezes that apply to all namespaces.
	Namespace, HubNamespace string
	With                    model.Kinds
}

// Read reads a hub through a client, a cache or objects in memory. Clusters, policies and rollouts are required. If the user may not list
// another kind, or the hub lacks its CRD, that only stays unread. With an error, the state has the objects read until then.
func Read(ctx context.Context, hub client.Reader, scope Scope) (*State, error) {
	s := &State{Snapshot: model.NewSnapshot(scope.Namespace, scope.HubNamespace), listErrors: map[model.Kinds]error{}}
	kinds := model.KindManagementCluster | model.KindWorkloadCluster | model.KindPolicy | model.KindCatalog | model.KindRepository |
		model.KindCheck | model.KindCalendar | model.KindFreeze | model.KindHubFreeze
	err := s.list(ctx, hub, kinds|scope.With&(Rollouts|History))
	if err == nil && (scope.With&CheckRuns != 0 || s.showsChecks()) {
		err = s.list(ctx, hub, model.KindCheckRun)
	}
	if err == nil && scope.With&Lease != 0 {
		s.Leader, err = ReadLeader(ctx, hub, scope.HubNamespace)
	}
	return s, err
}

// list reads some kinds, and records the error of each.
func (s *State) list(ctx context.Context, hub client.Reader, kinds model.Kinds) error {
	const required = model.KindManagementCluster | model.KindWorkloadCluster | model.KindPolicy | model.KindRollout | model.KindClusterUpgrade
	for kind := model.Kinds(1); kind <= kinds; kind <<= 1 {
		err := load.Into(ctx, hub, &s.Snapshot, kinds&kind)
		if err == nil {
			continue
		}
		s.listErrors[kind] = err
		isUnavailable := apierrors.IsForbidden(err) || apierrors.IsNotFound(err) || meta.IsNoMatchError(err)
		if kind&required != 0 || !isUnavailable {
			return err
		}
	}
	return nil
}

// showsChecks reports whether a view needs the CheckRuns although its reader has not requested them.
func (s *State) showsChecks() bool {
	isFull := func(p *fleetv1.RolloutPolicy) bool { return len(p.Status.Incidents) >= release.MaxIncidents }
	isChecking := func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Reason == policy.ReasonChecking }
	return slices.ContainsFunc(s.ClusterUpgrades, isChecking) || s.stoppedWithChecks() || s.mayIgnoreCheck() || slices.ContainsFunc(s.Policies, isFull)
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
