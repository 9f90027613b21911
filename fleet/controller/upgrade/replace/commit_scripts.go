// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"cmp"
	"context"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// inspectScripts refuses a commit that is due, if it keeps the old version in a command that installs the kubelet. Only the bootstrap
// configurations show whether a command does, so they are read once the files have such a line.
func inspectScripts(ctx context.Context, u method.Upgrade) (err error) {
	c := u.Observation.Replacement.Commit
	if c == nil || c.Phase != cluster.CommitDue || u.Object.Status.Commit != nil {
		return nil
	}
	edits, _ := (Method{}).PlannedEdits(u) // A commit is due only without an error.
	if len(u.Repository.KeptScripts(edits, u.Object)) == 0 {
		return nil
	}
	u.State.ReadUnwatched(func(namespace string, ref capi.Ref) nodeimage.Facts {
		facts, readErr := u.Writer.Facts(ctx, namespace, ref, nil)
		err = cmp.Or(err, readErr)
		return facts
	})
	status := inventory.Status("", u.State.WithoutDeletedPools())
	if refusal := u.Repository.CheckScripts(edits, u.Object, &status); refusal != nil {
		c.Phase = cluster.CommitNone
		c.Announced = false
		c.Problem = commit.Refusal(c.Repository, refusal)
	}
	return err
}
