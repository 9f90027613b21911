// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"slices"

	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// channelMoves returns the effect on a new step of the releases that are still to be published.
func (s *Series) channelMoves(step *seriesStep) (moves []simulate.ChannelMove) {
	h := step.Hub
	if h.Catalog == nil || h.Rollout.Spec.Target.Channel == nil {
		return nil
	}
	h.Catalog = h.Catalog.DeepCopy()
	h.Catalogs = model.With(h.Catalogs, h.Catalog)
	for _, e := range slices.SortedStableFunc(slices.Values(s.in.Events), func(a, b simulate.Event) int { return a.At.Compare(b.At) }) {
		if e.Kind != simulate.ReleasePublished || e.At.Before(s.now) {
			continue
		}
		applyToCatalog(h.Catalog, e)
		move := simulate.ChannelMove{At: e.At, Moved: map[string]string{}}
		for _, c := range model.Fleet(h).Clusters {
			move.Moved[c.ID] = c.ChannelMoved
		}
		moves = append(moves, move)
	}
	return moves
}
