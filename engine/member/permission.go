// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"errors"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

var errClusterDeleting = errors.New("the cluster is being deleted")

// StartBefore returns the time at which a cluster's start permission expires, or zero if it has none. It returns an error
// for a cluster that is being deleted, so that no machine starts however long the deletion takes.
func StartBefore(c capi.Cluster) (time.Time, error) {
	if c.Deleting {
		return time.Time{}, errClusterDeleting
	}
	text, found := c.Annotations[protocol.StartBeforeKey]
	if !found {
		return time.Time{}, nil
	}
	return protocol.ParseStartBefore(text)
}

// Suspended reports whether the engine must leave a node group or a machine alone. That is so in a paused cluster, and for a request
// that was copied with its cluster, until a hub has claimed the copy.
func Suspended(c capi.Cluster, o capi.Meta) bool {
	return c.IsPaused() || o.Annotations[protocol.HolderKey] != "" && isCopy(c)
}

func isCopy(c capi.Cluster) bool { return protocol.CopiedClaim(c.Annotations, string(c.UID)) }

// PermissionChanged reports whether the pause, the deletion, the claim or the permission of a Cluster has changed.
func PermissionChanged(before, after *unstructured.Unstructured) bool {
	a, b := capi.ParseCluster(before), capi.ParseCluster(after)
	hasClaim := func(c capi.Cluster) bool { return c.Annotations[protocol.ClaimKey] != "" }
	return a.IsPaused() != b.IsPaused() || a.Deleting != b.Deleting || isCopy(a) != isCopy(b) || hasClaim(a) != hasClaim(b) ||
		a.Annotations[protocol.StartBeforeKey] != b.Annotations[protocol.StartBeforeKey]
}
