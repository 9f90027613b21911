// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage

import (
	"cmp"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Anyone can compute the hash in a hidden value, and so test guesses against it. Before the hub stores one, it therefore seals it: it
// replaces the hash by an HMAC, whose key viewers cannot read. Sealed values can still be compared with each other.
//
// Decisions have no key, and the CLI must reach the same ones. They have to see that a template has the value of a target, or the hash
// that an earlier release has stored in an upgrade. A value therefore stays unsealed if the hub already shows it, or that hash, for its
// cluster. That discloses nothing new.

const sealedDigits = 12

// Sealer seals the hidden values of one cluster.
type Sealer struct {
	key []byte
	// disclosed are the values that viewers can read anyway. They may be hidden, or have ${pool}.
	disclosed []string
}

// temporaryKey seals values until the key of their management cluster exists.
var temporaryKey = []byte(rand.Text())

// NewSealer returns the Sealer for a cluster with some upgrades. key and verified may be nil.
func NewSealer(key []byte, verified *fleetv1.VerifiedUpgrade, upgrades ...*fleetv1.ClusterUpgrade) *Sealer {
	s := &Sealer{key: key, disclosed: valuesOf(upgrades...)}
	if len(key) == 0 {
		s.key = temporaryKey
	}
	for _, o := range cmp.Or(verified, &fleetv1.VerifiedUpgrade{}).Objects {
		for _, earlier := range o.Earlier {
			s.disclosed = append(s.disclosed, earlier.Value)
		}
	}
	return s
}

func valuesOf(upgrades ...*fleetv1.ClusterUpgrade) (values []string) {
	for _, cu := range upgrades {
		for _, change := range cu.Spec.Variables {
			values = append(values, change.From, change.To)
		}
		for _, image := range cu.Spec.ClusterAPI.ImageList() {
			values = append(values, image.Value)
		}
	}
	return values
}

// NeedsKey reports whether the status of a cluster, or one of some upgrades, has a hidden value.
func NeedsKey(status *fleetv1.WorkloadClusterStatus, upgrades ...*fleetv1.ClusterUpgrade) bool {
	hasHidden := func(f fleetv1.ImageField) bool {
		return IsHidden(f.Value) || IsHidden(f.Previous) || slices.ContainsFunc(f.Earlier, IsHidden)
	}
	for _, o := range groupsOf(status) {
		if o.KubeletSource != nil && slices.ContainsFunc(o.KubeletSource.Images, hasHidden) {
			return true
		}
	}
	return slices.ContainsFunc(valuesOf(upgrades...), IsHidden)
}

func groupsOf(status *fleetv1.WorkloadClusterStatus) []fleetv1.OwnerStatus {
	if status.ControlPlane == nil {
		return status.Pools
	}
	return append([]fleetv1.OwnerStatus{*status.ControlPlane}, status.Pools...)
}

// SealStatus seals the hidden values of all node groups of a cluster.
func (s *Sealer) SealStatus(cluster string, status *fleetv1.WorkloadClusterStatus) {
	for _, o := range groupsOf(status) {
		s.Seal(PoolOf(cluster, o.Kind, o.Name), o.KubeletSource)
	}
}

// Seal seals the hidden values of a node group. It does nothing if the Sealer or the source is nil.
func (s *Sealer) Seal(pool string, source *fleetv1.KubeletSource) {
	if s == nil || source == nil {
		return
	}
	source.Images = slices.Clone(source.Images) // They belong to the Facts of a template.
	for i := range source.Images {
		f := &source.Images[i]
		f.Value = s.sealed(pool, f.Value)
		f.Previous = s.sealed(pool, f.Previous)
		f.Earlier = slices.Clone(f.Earlier)
		for j := range f.Earlier {
			f.Earlier[j] = s.sealed(pool, f.Earlier[j])
		}
	}
}

func (s *Sealer) sealed(pool, text string) string {
	parts := hiddenValue.FindStringSubmatch(text)
	if parts == nil || len(parts[1]) == sealedDigits {
		return text
	}
	isText := func(value string) bool { return value != "" && Same(strings.ReplaceAll(value, "${pool}", pool), text) }
	if slices.ContainsFunc(s.disclosed, isText) {
		return text
	}
	mac := hmac.New(sha256.New, s.key)
	mac.Write([]byte(hashOf(text)))
	// Without a reason, the text would be taken for one with a shortHash.
	reason := cmp.Or(parts[2], ": by an earlier release")
	return fmt.Sprintf("(hidden %.*x%s)", sealedDigits/2, mac.Sum(nil), reason)
}
