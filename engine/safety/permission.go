// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package safety

import (
	"encoding/json"
	"errors"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// This file reads the start permission that applies to a node group or a machine.

var errClaimedByOther = errors.New("another upgrade has claimed the cluster")

// StartBefore is member.StartBefore for a node group or a machine. The permission belongs to the upgrade that has the claim.
// It does not apply to a request that an earlier upgrade has left, as in a cluster that was moved.
func StartBefore(c capi.Cluster, object capi.Meta) (time.Time, error) {
	var claim struct {
		Hub string `json:"hub"`
		UID string `json:"uid"`
	}
	isClaimed := json.Unmarshal([]byte(c.Annotations[protocol.ClaimKey]), &claim) == nil && claim.UID != ""
	if holder := object.Annotations[protocol.HolderKey]; isClaimed && holder != "" && holder != claim.Hub+"/"+claim.UID {
		return time.Time{}, errClaimedByOther
	}
	return member.StartBefore(c)
}
