// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import "time"

// ChannelMove is a change of the snap channel that the hub reads in its catalog.
type ChannelMove struct {
	At time.Time
	// Moved describes the other release that each cluster would install from then on, by ID.
	Moved map[string]string
}

// scheduleChannel applies Input.ChannelMoves. It assumes that the hub can always read the snap store.
func (r *rollout) scheduleChannel() {
	r.fleet.ChannelKnownUntil = time.Time{}
	for _, move := range r.in.ChannelMoves {
		r.queue.schedule(move.At, func() {
			for i := range r.fleet.Clusters {
				c := &r.fleet.Clusters[i]
				c.ChannelMoved = move.Moved[c.ID]
			}
			r.needsDecision = true
			r.incremental = nil
		})
	}
}
