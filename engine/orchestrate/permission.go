// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate

import (
	"encoding/json"
	"errors"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

var errClaimedByOther = errors.New("another upgrade has claimed the cluster")

// startBefore is member.StartBefore for one node group. The permission is that of the upgrade with the claim, so it does not apply to
// a request that an earlier upgrade has left, as in a cluster that was moved.
func startBefore(c capi.Cluster, group capi.Meta) (time.Time, error) {
	var claim struct {
		Hub string `json:"hub"`
		UID string `json:"uid"`
	}
	isClaimed := json.Unmarshal([]byte(c.Annotations[protocol.ClaimKey]), &claim) == nil && claim.UID != ""
	if holder := group.Annotations[protocol.HolderKey]; isClaimed && holder != "" && holder != claim.Hub+"/"+claim.UID {
		return time.Time{}, errClaimedByOther
	}
	return member.StartBefore(c)
}
