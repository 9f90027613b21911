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

var (
	errClusterDeleting = errors.New("the cluster is being deleted")
	errCopied          = errors.New("the permission was given to another Cluster object, before a move or a restore")
)

// StartBefore returns until when machines of a cluster may begin. Zero without an error: there is no permission. In a
// cluster that is being deleted none may, however long that takes.
func StartBefore(c capi.Cluster) (time.Time, error) {
	if c.Deleting {
		return time.Time{}, errClusterDeleting
	}
	if protocol.CopiedClaim(c.Annotations, string(c.UID)) {
		return time.Time{}, errCopied
	}
	text, found := c.Annotations[protocol.StartBeforeKey]
	if !found {
		return time.Time{}, nil
	}
	return protocol.ParseStartBefore(text)
}

// PermissionChanged reports whether the pause, the deletion or the permission of a Cluster has changed.
func PermissionChanged(before, after *unstructured.Unstructured) bool {
	a, b := capi.ParseCluster(before), capi.ParseCluster(after)
	return a.IsPaused() != b.IsPaused() || a.Deleting != b.Deleting ||
		a.Annotations[protocol.StartBeforeKey] != b.Annotations[protocol.StartBeforeKey]
}
