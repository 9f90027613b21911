// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored

import (
	"cmp"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The hub has verified v1.35.6 in eu-1, and someone then applies a manifest with v1.35.5. That is a revert: a node group gets a lower
// version, or an image, a machine template or a variable that an upgrade has replaced. A rollback, a new pool, and an image that the
// cluster has never had are none.
//
// This file records and counts reverts. Catch-up undoes the first. After the second it leaves the cluster alone, since each round would
// replace all machines twice.

// RevertInput is the input of Next.
type RevertInput struct {
	// Last is its stored status.verified, which may be nil.
	Last    *fleetv1.VerifiedUpgrade
	Objects []Object
	// Upgrades has only the ClusterUpgrades that replace machines.
	Upgrades []*fleetv1.ClusterUpgrade
	// Claimed means that an upgrade is in progress, which reports a revert of its own writes.
	Claimed bool
}

// Revert is a field with which an object has gone back.
type Revert struct {
	Object Object
	Field  string
}

// NextVerified returns status.verified. If the cluster has just gone back, it also returns the field whose writer has done that.
func NextVerified(c RevertInput, now time.Time) (*fleetv1.VerifiedUpgrade, *Revert) {
	if c.Claimed {
		return c.Last, nil
	}
	record := cmp.Or(c.Last.DeepCopy(), &fleetv1.VerifiedUpgrade{})
	upgrades := newUpgrades(c.Upgrades, record)
	for _, cu := range upgrades {
		addUpgrade(record, cu, c.Objects)
	}
	if record.Time.IsZero() {
		return nil, nil
	}
	found := compare(record, c.Objects)
	if found.first == nil {
		record.Revert = afterReturn(record, upgrades)
		return record, nil
	}
	return record, found.addTo(record, slices.ContainsFunc(upgrades, isVerified), now)
}

// findings describe the objects that have gone back.
type findings struct {
	// first is the first of them that no annotation allows, or else the first one.
	first    *Revert
	intended bool
	messages []string
}

// compare marks the objects of a record that have gone back, and drops those that no longer exist.
func compare(record *fleetv1.VerifiedUpgrade, objects []Object) (found findings) {
	var kept []fleetv1.VerifiedObject
	for _, o := range objects {
		i := slices.IndexFunc(record.Objects, o.is)
		if i < 0 {
			continue
		}
		v := record.Objects[i]
		// The annotation may be removed after the write.
		allowed := o.Annotations[fleetv1.AllowVersionAnnotation] == o.Version || v.Intended && v.ReturnedWith == o.Version
		v.ReturnedWith = ""
		v.Intended = false
		if values := o.returned(v); len(values) > 0 {
			v.ReturnedWith = fleetv1.BoundTo(maxVersion, o.Version)
			v.Intended = allowed
			found.add(o, values, allowed)
		}
		kept = append(kept, v)
	}
	record.Objects = kept
	return found
}

func (f *findings) add(o Object, values []Value, intended bool) {
	if f.first == nil || f.intended && !intended {
		f.first = &Revert{o, values[0].Field}
		f.intended = intended
	}
	var texts []string
	for _, v := range values {
		texts = append(texts, v.Field+"="+v.Value)
	}
	f.messages = append(f.messages, o.Kind+"/"+o.Name+" has "+strings.Join(texts, " and "))
}

// addTo records a revert, and returns its first field if it is a new one. verifiedSince means that the hub has undone the last one.
func (f *findings) addTo(record *fleetv1.VerifiedUpgrade, verifiedSince bool, now time.Time) *Revert {
	state := fleetv1.RevertReverted
	if f.intended {
		state = fleetv1.RevertIntended
	}
	isNew := !record.WentBack() || verifiedSince || record.Revert.State == fleetv1.RevertIntended && !f.intended
	if isNew {
		record.Revert = &fleetv1.Revert{Time: metav1.NewTime(now.Truncate(time.Second))}
	}
	record.Revert.State = state
	record.Revert.Message = fleetv1.Bound(strings.Join(f.messages, "; "))
	if !isNew {
		return nil
	}
	if !f.intended {
		record.Reverts++
	}
	return f.first
}

// afterReturn returns the revert of a cluster that has no earlier values. If the hub has written the later ones to the management
// cluster, the writer's file still has them. A commit has changed that file, and another client has applied a corrected one.
func afterReturn(record *fleetv1.VerifiedUpgrade, upgrades []*fleetv1.ClusterUpgrade) *fleetv1.Revert {
	last := record.Revert
	if last == nil || record.Committed {
		return nil
	}
	byHub := slices.ContainsFunc(upgrades, func(cu *fleetv1.ClusterUpgrade) bool {
		return isVerified(cu) || !cu.Status.StartedAt.Before(&last.Time)
	})
	switch {
	case last.State == fleetv1.RevertRestored:
	case last.State == fleetv1.RevertReverted && byHub:
		last.State = fleetv1.RevertRestored
	default:
		return nil
	}
	return last
}

// LeftAlone reports whether catch-up must not repeat the verified artifact in a cluster: it was set back on purpose or twice, or a
// tool would undo the write again. declared means that a ClusterRepository declares it.
func LeftAlone(s *fleetv1.WorkloadClusterStatus, declared bool) bool {
	v := s.Verified
	switch {
	case !v.WentBack():
		return false
	case v.Revert.State == fleetv1.RevertIntended:
		return true
	case declared && !v.Committed: // The hub has not tried a commit yet.
		return false
	}
	return v.Reverts > 1 || !declared && s.DeclaredBy.UndoesWrites()
}

// RevertedSince reports whether a cluster has gone back after an upgrade has succeeded. wc may be nil.
func RevertedSince(wc *fleetv1.WorkloadCluster, cu *fleetv1.ClusterUpgrade) bool {
	if wc == nil || !wc.Status.Verified.WentBack() || cu.Status.Phase != fleetv1.UpgradeSucceeded {
		return false
	}
	return !wc.Status.Verified.Revert.Time.Before(cu.Status.EndedAt)
}
