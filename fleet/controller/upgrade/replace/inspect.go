// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// Inspect finds out whether the next write would be accepted, and which client has reverted an earlier one.
func (Method) Inspect(ctx context.Context, u method.Upgrade) (o cluster.Observation, err error) {
	o = u.Observation
	if err := inspectTemplates(ctx, u, o.Replacement.Commit); err != nil {
		return o, err
	}
	if err := inspectScripts(ctx, u); err != nil {
		return o, err
	}
	if err := inspectTool(ctx, u); err != nil {
		return o, err
	}
	unseen, err := unseenValues(ctx, u)
	if err != nil {
		return o, err
	}
	o.Replacement.Kept += unseen + emptyPools(u)
	switch {
	case cluster.Final(o.Phase), needsNoDryRun(&o) && o.Replacement.Obstruction == "":
	case o.Replacement.Reverted != "":
		o.ChangedBy, err = describeRevert(ctx, u, o.Replacement.Reverted)
	case o.Replacement.Obstruction != "" && o.Access:
		o.Replacement, err = checkDeletion(ctx, u)
	case o.Access && o.Refused == "" && dryRunIsDue(&o):
		var r refused
		r, err = refusal(ctx, u)
		o.Refused = r.why
		o.DryRunDenied = r.byDryRun
	}
	return o, err
}

// needsNoDryRun reports whether a commit was started, or is being prepared between the dry runs before the claim and before the push.
func needsNoDryRun(o *cluster.Observation) bool {
	c := o.Replacement.Commit
	if c == nil || c.Phase != cluster.CommitDue || c.Proposal.State > cluster.ProposalDue {
		return c != nil && c.Phase != cluster.CommitNone
	}
	return !c.Announced && o.Claim.State == cluster.ClaimOurs && o.Phase == policy.Progressing
}

// refused is why a write cannot be made.
type refused struct {
	why      string
	byDryRun bool
}

// refusal returns why the next node group cannot be upgraded; empty if it can, or if an earlier one is in progress.
func refusal(ctx context.Context, u method.Upgrade) (refused, error) {
	var outdated []group
	for _, o := range u.Observation.Groups {
		switch g, _ := plannedGroup(u, o.ID()); {
		case o.Replacement.Spec == cluster.SpecRollingOut && len(outdated) == 0:
			return refused{}, nil
		case o.Replacement.Spec == cluster.SpecOutdated:
			outdated = append(outdated, g)
		}
	}
	if len(outdated) == 0 {
		return refused{}, nil
	}
	why, err := firstRefusal(ctx, u, outdated, unmetPrecondition, missingTemplate, refusalOfCopies, missingLater)
	if err != nil || why != "" {
		return refused{why: why}, err
	}
	why, err = firstRefusal(ctx, u, outdated, refusalOfWrite, refusalOfHolds)
	return refused{why: why, byDryRun: why != ""}, err
}

type writeCheck func(context.Context, method.Upgrade, []group) (string, error)

func firstRefusal(ctx context.Context, u method.Upgrade, outdated []group, checks ...writeCheck) (string, error) {
	for _, check := range checks {
		if why, err := check(ctx, u, outdated); err != nil || why != "" {
			return why, err
		}
	}
	return "", nil
}

func missingTemplate(ctx context.Context, u method.Upgrade, outdated []group) (string, error) {
	var writes []drive.NodeGroup
	for _, g := range outdated {
		writes = append(writes, g.writable())
	}
	return u.Writer.MissingTemplate(ctx, writes)
}

// refusalOfHolds tries each hold that the upgrade may need, so that none starts which could not be stopped. A cluster that is not
// about to start needs no such requests.
func refusalOfHolds(ctx context.Context, u method.Upgrade, outdated []group) (string, error) {
	starts := u.Object.Spec.Intent == fleetv1.IntentRun && u.Observation.Claim.State != cluster.ClaimOurs
	if !starts && u.Observation.Reason != policy.ReasonVersionRefused {
		return "", nil
	}
	for _, g := range outdated {
		switch err := g.tryHolds(ctx); {
		case kube.IsDenied(err):
			return fmt.Sprintf("the hub could not stop this upgrade, because a dry run of its hold was denied: %v", err), nil
		case err != nil && !errors.Is(err, drive.ErrStale):
			return "", err
		}
	}
	return "", nil
}

func (g group) tryHolds(ctx context.Context) (err error) {
	if g.ControlPlane || g.Deleting {
		return nil
	}
	if c := g.upgrade.State.Cluster; c.Pool(g.Meta).Name != "" {
		err = g.upgrade.Writer.TryDeferral(ctx, c, g.writable())
	}
	if err == nil && g.Summary == nil {
		err = g.upgrade.Writer.TryPause(ctx, g.writable())
	}
	return err
}

// unmetPrecondition repeats the checks of the plan before the first write, since the cluster may have changed. Before each write it reads the
// configs of the node groups, which the inventory does not have.
func unmetPrecondition(ctx context.Context, u method.Upgrade, outdated []group) (string, error) {
	if why := u.State.VariableRefusal(u.Object.Spec.ClusterAPI); why != "" {
		return why, nil
	}
	u.State.RegisteredVariables = workload.VariableFields(u.Object.Spec.ClusterAPI)
	if !cluster.Started(u.Observation.Groups) {
		target := model.Target(fleetv1.Target{Version: u.Groups[0].Version, ClusterAPI: u.Object.Spec.ClusterAPI})
		if w := model.ReplacementRefusal(new(inventory.Status("", u.State.WithoutDeletedPools())), target); w.Reason != "" {
			return w.Message, nil
		}
	}
	for _, g := range outdated {
		if why, err := g.ignoresVersion(ctx); err != nil || why != "" {
			return why, err
		}
	}
	if cause := neverFinishes(&u.State); cause != "" && !outdated[0].versionWritten() {
		return cause + ". " + neverFinishesAdvice, nil
	}
	return "", nil
}

// dryRun tries the next write, and the write to the first MachinePool, which needs other permissions.
func dryRun(ctx context.Context, u method.Upgrade, outdated []group) (string, error) {
	why, err := u.Writer.Refusal(ctx, u.State.Cluster, outdated[0].writable(), outdated[0].wanted())
	i := slices.IndexFunc(outdated, func(g group) bool { return g.GVK.Kind == capi.MachinePoolKind })
	if err != nil || why != "" || i <= 0 || u.State.Cluster.Class != "" {
		return why, err
	}
	return u.Writer.Refusal(ctx, u.State.Cluster, outdated[i].writable(), outdated[i].wanted())
}

// checkDeletion leaves an obstruction to the operator if the hub may not delete it.
func checkDeletion(ctx context.Context, u method.Upgrade) (cluster.Replacement, error) {
	r := u.Observation.Replacement
	m := u.State.Machines[slices.IndexFunc(u.State.Machines, func(m capi.Machine) bool { return m.Name == r.Obstruction })]
	allowed, err := u.Writer.MayDeleteMachine(ctx, m)
	if !allowed {
		r.Obstruction, r.Blocker = "", cluster.Blocker{
			Machine: m.Name, ActionRequired: true,
			Cause:  "outdated machine " + m.Name + " has no Node and blocks its control plane, and the hub may not delete it",
			Advice: fmt.Sprintf("Run kubectl --context=… delete machine %s -n %s in the management cluster, or renew its registration", m.Name, m.Namespace),
		}
	}
	return r, err
}

// describeRevert names the field that was changed and its manager.
func describeRevert(ctx context.Context, u method.Upgrade, id string) (string, error) {
	g, _ := plannedGroup(u, id)
	c := u.State.Cluster
	object, field, value := g.writable(), capi.VersionField(g.GVK.Kind), g.Version
	switch {
	case c.Class != "" && g.versionWritten() && !variablesWritten(u):
		return describeVariableRevert(ctx, u)
	case c.Class != "" && g.versionWritten():
		object, field, value = drive.NodeGroup{Meta: c.Meta, GVK: u.Writer.Kinds.Cluster}, u.Writer.ClassField(), c.Class
	case c.Class != "":
		object, field, value = drive.NodeGroup{Meta: c.Meta, GVK: u.Writer.Kinds.Cluster}, capi.VersionField("Cluster"), c.TopologyVersion
	case g.versionWritten():
		field, value = append(slices.Clone(g.Template.Field), "name"), g.Template.Name
	}
	managers, err := u.Writer.FieldManagers(ctx, object, field)
	by := clientName(managers)
	return fmt.Sprintf("%s set %s of %s/%s to %s after the hub wrote the target", by, strings.Join(field, "."), object.GVK.Kind, object.Name, value), err
}

func clientName(managers []string) string {
	if len(managers) == 0 {
		return "another client"
	}
	return fmt.Sprintf("field manager %q", managers[0])
}

// dryRunIsDue is true for a new plan, when the cluster may start, and while it is refused.
func dryRunIsDue(o *cluster.Observation) bool {
	return o.Intent == policy.Run || o.Reason == "" || o.Reason == policy.ReasonVersionRefused
}
