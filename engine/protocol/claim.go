// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

import "encoding/json"

// ClaimKey holds the only ClusterUpgrade that may change the cluster, as JSON: `v`, `hub`, `rollout`, `uid`, `cluster`,
// `since`.
// +windlass:annotation=Windlass;Cluster
const ClaimKey = "fleet.windlass.dev/claim"

// CopiedClaim reports whether the annotations of a Cluster have a claim that names another Cluster UID, as after clusterctl move or a
// restore. The other annotations of that upgrade were copied too, and no upgrade controls them.
func CopiedClaim(annotations map[string]string, clusterUID string) bool {
	var claim struct {
		Cluster string `json:"cluster"`
	}
	text, found := annotations[ClaimKey]
	return found && json.Unmarshal([]byte(text), &claim) == nil && claim.Cluster != "" && claim.Cluster != clusterUID
}
