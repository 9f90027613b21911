// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"encoding/json"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// ClaimKey is the annotation with which a hub claims a Cluster.
const ClaimKey = protocol.ClaimKey

// claimVersion is the only version of the format.
const claimVersion = 1

// Claim is the value of ClaimKey. At most one ClusterUpgrade of any hub holds a cluster.
type Claim struct {
	V int `json:"v"`
	// Hub is the configured name of the hub. It stays the same after a restore.
	Hub string `json:"hub"`
	// Rollout is "<namespace>/<name>".
	Rollout string `json:"rollout"`
	// UID is the UID of the ClusterUpgrade.
	UID types.UID `json:"uid"`
	// Cluster is the UID of the Cluster object: a claim that was restored onto another object is ignored.
	Cluster types.UID `json:"cluster"`
	Since   time.Time `json:"since"`
}

// Holder is the ClusterUpgrade that writes. The value of its annotation is "<hub>/<uid>".
type Holder struct {
	Hub     string
	Rollout types.NamespacedName
	UID     types.UID
}

// String is the value of protocol.HolderKey.
func (h Holder) String() string { return h.Hub + "/" + string(h.UID) }

// ClaimOf reads the claim on a cluster. A claim that names another Cluster object is ignored. An unreadable claim
// is returned with an error and its text as Rollout, and counts as another holder's.
func ClaimOf(c capi.Cluster) (Claim, bool, error) {
	text, found := c.Annotations[ClaimKey]
	if !found {
		return Claim{}, false, nil
	}
	var claim Claim
	if err := json.Unmarshal([]byte(text), &claim); err != nil || claim.V != claimVersion || claim.UID == "" {
		return Claim{Rollout: text}, true, fmt.Errorf("annotation %s %q of cluster %s is not a claim, which looks like "+
			`{"v":1,"hub":…,"rollout":"<namespace>/<name>","uid":…,"cluster":…,"since":…}`, ClaimKey, text, c.Key())
	}
	if claim.Cluster != c.UID {
		return Claim{}, false, nil
	}
	return claim, true, nil
}

// CopiedClaimOf returns the claim that a Cluster has from another Cluster object; zero if it has none.
func CopiedClaimOf(c capi.Cluster) (claim Claim) {
	if protocol.CopiedClaim(c.Annotations, string(c.UID)) && json.Unmarshal([]byte(c.Annotations[ClaimKey]), &claim) == nil {
		return claim
	}
	return Claim{}
}

// By describes the holder of the claim for messages.
func (c Claim) By() string {
	if c.Hub == "" {
		return fmt.Sprintf("an unreadable claim %q", c.Rollout)
	}
	return fmt.Sprintf("rollout %s of hub %s", c.Rollout, c.Hub)
}

// HeldBy reports whether a claim names the same hub and ClusterUpgrade as a holder.
func (c Claim) HeldBy(h Holder) bool { return c.Hub == h.Hub && c.UID == h.UID }

// newClaim returns the annotation value of a new claim.
func newClaim(h Holder, cluster types.UID, now time.Time) string {
	text, err := json.Marshal(Claim{
		V: claimVersion, Hub: h.Hub, Rollout: h.Rollout.String(), UID: h.UID, Cluster: cluster,
		Since: now.UTC().Truncate(time.Second),
	})
	if err != nil { // only possible after the year 9999
		return ""
	}
	return string(text)
}
