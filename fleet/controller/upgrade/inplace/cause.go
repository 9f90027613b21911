// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inplace

import (
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy"
)

// localCause returns the value of cluster.Machine.Cause.
func localCause(a protocol.Attempt) string {
	if a.Count == 0 && a.NotBegun > 0 { // No request has reached k8sd.
		return policy.ReasonRefreshNotStarted
	}
	switch a.Progress() {
	case protocol.NotDrained:
		return policy.ReasonDrainBlocked
	case protocol.NoChange:
		return policy.ReasonRefreshNotStarted
	case protocol.NotDownloaded:
		return policy.ReasonStoreUnreachable
	case protocol.MayHaveInstalled:
	}
	return ""
}
