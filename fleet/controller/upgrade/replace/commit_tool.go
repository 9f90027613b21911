// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"cmp"
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// inspectTool reads the objects of the GitOps tool before a push, until the commit is applied, and after a rollback.
func inspectTool(ctx context.Context, u method.Upgrade) error {
	c := u.Observation.Replacement.Commit
	if c == nil || u.Object.Status.UnmergedProposal() != nil {
		return nil
	}
	rolledBack := c.Missing != "" || u.Observation.Replacement.Reverted != ""
	if c.Phase != cluster.CommitDue && c.Phase != cluster.CommitPushed && !rolledBack {
		return nil
	}
	tool, err := workload.ReadTool(ctx, u.Writer.Config, u.State.Cluster, u.Repository.Hub, client.ObjectKey{Namespace: u.Object.Namespace, Name: c.Repository})
	if c.Phase == cluster.CommitDue && u.Observation.Intent == policy.Run && err != nil {
		return err
	}
	observeToolForRevert(c, u.Repository, tool, err)
	// Otherwise an error must not delay a stop.
	if (Method{}).ObserveTool(u, tool); err != nil && c.Phase == cluster.CommitPushed {
		c.Revert = cluster.RevertBlocked
	}
	return nil
}

// ObserveTool adds the state of the GitOps tool to the observation of the commit.
func (Method) ObserveTool(u method.Upgrade, tool workload.Tool) {
	c := u.Observation.Replacement.Commit
	if c == nil {
		return
	}
	if c.Phase == cluster.CommitPushed {
		c.Rollback = tool.Rollback(c.Since)
		c.Failure, c.Unbuildable = tool.Failure(c.Since, c.Hash, u.Repository.Head)
		c.Synced = c.Reverted == "" && u.Repository.Head != "" && tool.HasApplied(u.Repository.Head)
	}
	switch c.Tool = tool.State(); {
	case c.Phase == cluster.CommitDue && c.Problem.Reason == "":
		c.Problem = toolProblem(u, tool)
	case c.Phase != cluster.CommitPushed:
	case c.Reverted != "" && tool.HasApplied(u.Repository.Head):
		c.Revert = cluster.RevertApplied
	case tool.Blocker() != "", tool.Operation() != "":
		c.Revert = cluster.RevertBlocked
	}
}

// toolProblem returns why nothing is pushed for now. The tool would apply the commit at an unknown time, or undo it.
func toolProblem(u method.Upgrade, tool workload.Tool) policy.Waiting {
	blocker := tool.Blocker()
	if len(revertedVersions(u.Repository.Markers, u.Object, commit.DeclaredVersions(declaredStatus(u)))) > 0 {
		blocker = tool.Suspension() // It may fail on the revert that this commit overwrites.
	}
	var files []string
	edits, _ := (Method{}).PlannedEdits(u) // A commit is due only without an error.
	for _, e := range edits {
		files = append(files, e.Path)
	}
	switch refusal := cmp.Or(tool.Refusal(), tool.Ignores(files)); {
	case refusal != "":
		return policy.Waiting{Reason: policy.ReasonCommitRefused, Message: refusal}
	case blocker != "":
		return policy.Waiting{Reason: policy.ReasonSyncBlocked, Message: blocker + "; nothing is pushed until it applies commits again"}
	}
	return policy.Waiting{}
}
