// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package inplace upgrades machines through the engine, which follows the annotations that the hub writes on node groups.
//
// In place, the engine orders machines in all configurations, and only the Refresher differs, so that each rule exists once. It enforces
// quorum and order itself, since users may annotate node groups directly. The hub field of the plan annotation assigns a node group to
// one engine, so the hub's engine needs no Lease in the management cluster. Machine templates overwrite the release annotation, so the
// engine and the hub judge a machine by capi.Machine.Runs: its kubelet, the revision of its Node, and the engine's own record of the
// last refresh. Snap revisions are the values of a release, so that trials, staging and blocks need no second implementation.
package inplace

import (
	"context"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// Method implements method.Method.
type Method struct{}

// Inspect names the client that keeps removing the hub's annotations.
func (Method) Inspect(ctx context.Context, u method.Upgrade) (o cluster.Observation, err error) {
	if o = u.Observation; !o.MayRewrite() {
		o.ChangedBy, err = u.Writer.LastWriter(ctx, u.State.Cluster, plannedGroups(u))
	}
	return o, err
}

// Prepare writes the permission, and removes or restores the annotations that the provider's orchestrators follow.
func (Method) Prepare(ctx context.Context, u method.Upgrade, step cluster.Step) error {
	g, _ := u.State.Group(step.Group)
	c, o := u.State.Cluster, drive.NodeGroup{Meta: g.Meta, GVK: g.GVK}
	switch step.Action { //nolint:exhaustive // the others are common to all methods, or belong to another one
	case cluster.SetPermission:
		return u.Writer.SetPermission(ctx, c, step.Until)
	case cluster.RetireOwner:
		return u.Writer.Retire(ctx, c, o)
	case cluster.ReturnRelease:
		return u.Writer.ReturnRelease(ctx, c, o, previousRelease(u, step.Group))
	case cluster.ClearReleases:
		if i := slices.IndexFunc(u.Groups, func(p fleetv1.UpgradeOwner) bool { return p.Kind == g.GVK.Kind && p.Name == g.Name }); i >= 0 {
			o.Plan.ExpectedVersion = u.Groups[i].Version
		}
		return u.Writer.ClearReleases(ctx, c, o, machinesWithRelease(u, step.Group))
	}
	return fmt.Errorf("unknown action %q", step.Action)
}

// Start writes the target, the plan and the goal on a node group.
func (Method) Start(ctx context.Context, u method.Upgrade, g workload.NodeGroup) error {
	for _, p := range u.Groups {
		if p.Kind != g.GVK.Kind || p.Name != g.Name {
			continue
		}
		o, plan := observeGroup(u, p)
		goal := goalFor(u, p)
		if !o.Ours { // only with the first request, so that no machine is refreshed again and again
			machines := newVerifier(u, &o, goal).misleading(u.State.MachinesOf(g))
			if err := u.Writer.ForgetRefreshes(ctx, u.State.Cluster, machines, p.Version); err != nil {
				return err
			}
		}
		return u.Writer.Grant(ctx, u.State.Cluster, drive.NodeGroup{Meta: g.Meta, GVK: g.GVK, Target: p.Target, Plan: plan, Goal: goal})
	}
	return fmt.Errorf("%s is not planned", g.ID())
}

// Stop removes the target from a node group.
func (Method) Stop(ctx context.Context, u method.Upgrade, g workload.NodeGroup) error {
	return u.Writer.Withdraw(ctx, u.State.Cluster, drive.NodeGroup{Meta: g.Meta, GVK: g.GVK})
}

// Finish removes the permission, and the annotations of node groups and of the machines that the step names.
func (Method) Finish(ctx context.Context, u method.Upgrade, step cluster.Step) error {
	return u.Writer.Settle(ctx, u.State.Cluster, plannedGroups(u), machinesNamed(u, step.Machines))
}

// Cleanup decides as for a withdrawn upgrade, but only about objects that name the deleted one: others may be in use.
func (m Method) Cleanup(ctx context.Context, u method.Upgrade, now time.Time) (time.Duration, error) {
	if u.Writer.Unclaimed {
		return 0, nil
	}
	const unknown = "unknown" // not a valid version, so no machine counts as upgraded to it
	foreign := func(o capi.Meta) bool { return o.Annotations[protocol.HolderKey] != u.Writer.Holder.String() }
	u.Object = &fleetv1.ClusterUpgrade{Spec: fleetv1.ClusterUpgradeSpec{Upgrade: (*fleetv1.PolicyUpgrade)(nil).Settings()}}
	u.Object.Status.StartedAt = new(metav1.NewTime(now))
	for _, g := range u.State.Groups {
		u.Groups = append(u.Groups, method.Planned(g, unknown, unknown))
	}
	u.Observation.Intent, u.Observation.StartedAt = policy.Withdraw, now
	u.Observation = m.Observe(u)
	for _, o := range u.Observation.Groups {
		for i, machine := range o.Machines {
			o.Machines[i].Leftovers = machine.Leftovers && !foreign(machinesNamed(u, []string{machine.Name})[0].Meta)
		}
	}
	step := cluster.Next(u.Observation, now)
	switch g, _ := u.State.Group(step.Group); step.Action { //nolint:exhaustive // Prepare has the rest
	case cluster.ReleaseClaim:
		return 0, nil
	case cluster.None: // a machine is being refreshed, and its end is an event
		return policy.Earlier(step.Recheck, now.Add(time.Hour)).Sub(now), nil
	case cluster.WithdrawOwner:
		return method.RetryDelay, m.Stop(ctx, u, g)
	case cluster.Settle:
		own := slices.DeleteFunc(plannedGroups(u), func(o drive.NodeGroup) bool { return foreign(o.Meta) })
		return method.RetryDelay, u.Writer.Settle(ctx, u.State.Cluster, own, machinesNamed(u, step.Machines))
	}
	return method.RetryDelay, m.Prepare(ctx, u, step)
}

func plannedGroups(u method.Upgrade) []drive.NodeGroup {
	var all []drive.NodeGroup
	for _, p := range u.Groups {
		if g, found := u.State.Group(p.Kind + "/" + p.Name); found {
			all = append(all, drive.NodeGroup{Meta: g.Meta, GVK: g.GVK})
		}
	}
	return all
}

func machinesNamed(u method.Upgrade, names []string) []capi.Machine {
	var all []capi.Machine
	for _, m := range u.State.Machines {
		if slices.Contains(names, m.Name) {
			all = append(all, m)
		}
	}
	return all
}

// previousRelease is the release that was removed from a node group.
func previousRelease(u method.Upgrade, id string) string {
	for _, orders := range u.Observation.ProviderOrders {
		if orders.Group == id {
			return orders.Previous
		}
	}
	return ""
}
