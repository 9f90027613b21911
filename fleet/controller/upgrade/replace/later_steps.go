// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"context"
	"strings"

	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// missingLater names a ClusterClass or a machine template of a later step that does not exist, before the first write of this one.
func missingLater(ctx context.Context, u method.Upgrade, groups []group) (string, error) {
	if cluster.Started(u.Observation.Groups) {
		return "", nil
	}
	for _, target := range u.Object.Spec.LaterSteps {
		later, object := u, *u.Object
		object.Spec.ClusterAPI, later.Object = &target, &object
		var writes []drive.NodeGroup
		for _, g := range groups {
			g.upgrade = later
			writes = append(writes, g.writable())
		}
		why, err := u.Writer.MissingTemplate(ctx, writes)
		if c := u.State.Cluster; err == nil && c.Class != "" && target.ClusterClass != "" {
			// The hub may not read ClusterClasses. Other objections to a dry run may end with the version of that step.
			why, err = u.Writer.Refusal(ctx, c, writes[0], drive.Version{Version: c.TopologyVersion, Class: target.ClusterClass})
			if !strings.Contains(why, "not found") && !strings.Contains(why, "does not exist") {
				why = ""
			}
		}
		if err != nil || why != "" {
			return "a later step cannot start: " + why, err
		}
	}
	return "", nil
}
