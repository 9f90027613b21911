// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage

import (
	"cmp"
	"fmt"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// This file decides which node groups of one cluster may get the same value.

// commonValue returns a value that a node group shares with those that get the same one, or shared before an unfinished upgrade.
// Unless their images belong together, the change would erase a difference such as that between Linux and Windows.
func commonValue(c Change, all []Change) (string, error) {
	if !c.shared {
		return "", nil
	}
	peers := slices.DeleteFunc(slices.Clone(all), func(other Change) bool { return !other.shared || other.To != c.To })
	isAhead := func(pool Change) bool { return pool.isAhead(peers) }
	behind := slices.DeleteFunc(slices.Clone(peers), isAhead)
	if others := unconnected(c, behind); len(others) > 0 && !isAhead(c) {
		return "", fmt.Errorf("%s has the image %s, unlike %s, and both would get %s: put ${pool} into its value in target.clusterAPI.images, "+
			"or add an entry with pool: %s", others[0].Group.ID, others[0].Value, c.Group.ID, c.To, others[0].Group.Pool)
	}
	count := map[string]int{}
	for _, peer := range peers {
		count[peer.Value]++
	}
	count[c.Value]-- // It is about to leave that value.
	return slices.MaxFunc(c.history(), func(a, b string) int { return cmp.Compare(count[a], count[b]) }), nil
}

// isAhead reports whether a user has given a pool the new value, and no name shows that another node group has another kind of image.
func (c Change) isAhead(peers []Change) bool {
	differs := func(peer Change) bool { return FamiliesDiffer(peer.Value, c.Value) }
	return c.Group.Pool != fleetv1.ControlPlanePool && c.Value == c.To && len(c.Earlier) == 0 && !slices.ContainsFunc(peers, differs)
}

// FamiliesDiffer reports whether the names of two images show that they do not belong together. An opaque ID shows nothing.
func FamiliesDiffer(a, b string) bool {
	return a != b && fleetv1.ImageFamily(a) != "" && fleetv1.ImageFamily(b) != "" && !fleetv1.SameImageFamily(a, b)
}

// unconnected returns the changes to which no chain of current or earlier images of one family leads from the first.
func unconnected(first Change, all []Change) []Change {
	rest, values := slices.Clone(all), first.history()
	for i := 0; i < len(values) && len(rest) > 0; i++ {
		if slices.Index(values, values[i]) < i {
			continue
		}
		related := func(value string) bool { return fleetv1.SameImageFamily(value, values[i]) }
		var next []Change
		for _, c := range rest {
			if slices.ContainsFunc(c.history(), related) {
				values = append(values, c.history()...)
			} else {
				next = append(next, c)
			}
		}
		rest = next
	}
	return rest
}

func (c Change) history() []string { return append([]string{c.Value}, c.Earlier...) }
