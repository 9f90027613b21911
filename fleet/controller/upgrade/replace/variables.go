// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"context"
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// variablesWritten reports whether all variables and overrides have the values of the target.
func variablesWritten(u method.Upgrade) bool {
	changes, err := u.State.VariableChanges(u.Object.Spec.ClusterAPI)
	return err == nil && len(changes) == 0
}

// wantedVariables returns the variables to write; nil if the target has none.
func wantedVariables(u method.Upgrade) *drive.Variables {
	if len(u.Object.Spec.ClusterAPI.VariableList()) == 0 {
		return nil
	}
	changes, _ := u.State.VariableChanges(u.Object.Spec.ClusterAPI) // Inspect reports the error, and nothing is written.
	return &drive.Variables{Changes: changes, Record: u.State.RecordVariables(changes)}
}

// interrupted is the value of GroupReplacement.Interrupted. A group that had finished follows the other client.
func (g group) interrupted() bool {
	r := g.observed.Replacement
	if g.upgrade.Repository != nil { // A revert in Git reaches all node groups at once.
		return r.Marked && r.RollsOut && g.upgrade.Object.Status.UnmergedProposal() == nil && !(g.versionWritten() && g.imageWritten())
	}
	return r.Marked && r.ChangesVariables && g.versionWritten() && !g.imageWritten()
}

// ignoredVariable describes a variable that has not reached the templates, although Cluster API has reconciled the topology.
func ignoredVariable(c capi.Cluster, rolling []group) cluster.Blocker {
	i := slices.IndexFunc(rolling, func(g group) bool { return g.UnappliedVariable != "" })
	if i < 0 || c.Topology.Stale || c.IsPaused() {
		return cluster.Blocker{}
	}
	finding := "did not change"
	if kept := rolling[i].KeptValue; kept != "" {
		finding = fmt.Sprintf("still have %q", kept)
	}
	return cluster.Blocker{
		Cause: fmt.Sprintf("ClusterClass %s ignores variable %s: the templates of %s %s, so it keeps its node image",
			c.Class, rolling[i].UnappliedVariable, rolling[i].ID(), finding),
		Advice: "Correct the patches of the ClusterClass, or target.clusterAPI.variables. If no template is meant to change, remove the annotation " +
			workload.PreviousVariablesKey + " from the Cluster",
	}
}

// keptMachines names the node groups whose machines are older than an upgrade that was planned to change variables.
func keptMachines(u method.Upgrade) string {
	if len(u.Object.Spec.Variables) == 0 || u.State.Cluster.Class == "" || u.Object.Spec.Continues {
		return ""
	}
	var kept []string
	for _, g := range u.State.Groups {
		old := func(m capi.Machine) bool {
			return g.Owns(m) && policy.Later(m.Created, m.UpToDateSince).Add(clockSkew).Before(u.Object.CreationTimestamp.Time)
		}
		if !g.Deleting && slices.ContainsFunc(u.State.Machines, old) {
			kept = append(kept, g.ID())
		}
	}
	if len(kept) == 0 {
		return ""
	}
	return "; not replaced, because the variables did not change their templates: " + policy.JoinNames(kept)
}

// describeVariableRevert names a variable that no longer has the value of the target, and its manager.
func describeVariableRevert(ctx context.Context, u method.Upgrade) (string, error) {
	c := u.State.Cluster
	v, found := revertedVariable(u)
	if !found {
		return "another client removed a variable of the target from Cluster/" + c.Name + " after the hub wrote it", nil
	}
	managers, err := u.Writer.VariableManagers(ctx, c, v.VariableRef)
	return fmt.Sprintf("%s set variable %s in Cluster/%s to %q after the hub wrote the target", clientName(managers), v.Label(), c.Name, v.Value), err
}

// revertedVariable compares each string with the target on its own, because a reverted override can make the target as a whole invalid.
func revertedVariable(u method.Upgrade) (fleetv1.ClusterVariable, bool) {
	target := u.Object.Spec.ClusterAPI
	for _, field := range workload.VariableFields(target) {
		wanted := slices.DeleteFunc(slices.Clone(target.VariableList()), func(v fleetv1.ClusterVariable) bool { return v.Field() != field })
		current, _ := u.State.Variable(field)
		for i, v := range current {
			if changes, err := (&fleetv1.ClusterAPITarget{Variables: wanted}).VariableChanges(current[i : i+1]); err != nil || len(changes) > 0 {
				return v, true
			}
		}
	}
	return fleetv1.ClusterVariable{}, false
}
