// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"iter"
	"slices"
	"time"
)

// snapshot is a fleet at one instant, with its clusters counted. Each decision makes one.
type snapshot struct {
	Fleet
	*moment
	hours  *hoursCache
	slots  slots
	waves  []wave
	places places
	// catchUp is the index of the last wave, which takes the deferred clusters; -1: there is none.
	catchUp int
	// current is the first wave that is not complete; len(waves) when all are.
	current int
	// notStarted counts the clusters of this rollout for which nothing was done yet.
	notStarted int
	// incomplete and isolated are why nothing may start: clusters are missing or belong to no wave; the hub seems to be
	// cut off. nil: it is not so.
	incomplete, isolated *Waiting
	// proven is the version per architecture that the canaries proved.
	proven map[string]string
	// runs are the names of the check runs that were asked for.
	runs []string
}

// places say in which wave each cluster counts.
type places struct {
	clusters []Cluster
	// wave is the index of a wave for each cluster: its own, or catch-up if its own closed before the cluster had ended.
	// -1: there is no such wave.
	wave []int
}

func newSnapshot(f Fleet, now time.Time) *snapshot {
	m := &moment{now: now}
	s := &snapshot{
		Fleet: f, moment: m, waves: make([]wave, len(f.Waves)), places: places{f.Clusters, make([]int, len(f.Clusters))},
		catchUp: -1, isolated: hubIsolated(f.Members, f.Unreachable.Grace),
	}
	s.hours = &hoursCache{moment: m, fleet: &s.Fleet}
	s.slots = slots{
		fleet: &s.Fleet, byMember: make(map[string]int, len(f.Members)), byGroup: make([]map[string]int, len(f.Limits)),
	}
	for i := range f.Waves {
		s.waves[i] = wave{Wave: &f.Waves[i], index: i, places: &s.places}
		if i == len(f.Waves)-1 && f.Waves[i].CatchUp {
			s.catchUp, s.waves[i].isCatchUp = i, true
		}
	}
	for i := range f.Clusters {
		s.count(i)
	}
	missing := func(w wave) bool { return w.seen < w.Planned }
	if slices.Contains(s.places.wave, -1) || slices.ContainsFunc(s.waves, missing) {
		s.incomplete = wait(ReasonPlanIncomplete, "a ClusterUpgrade of the plan is missing, so limits cannot be checked")
	}
	s.measureSoaks()
	for s.current < len(s.waves) && s.complete() {
		s.leaveBehind()
		s.current++
	}
	s.slots.wave = s.wave()
	skipped := slices.ContainsFunc(s.waves[:s.current], func(w wave) bool { return w.skipped+w.gone > 0 })
	s.slots.untried = (s.HasCanaries || skipped) && s.slots.wave != nil && !s.slots.wave.Canary &&
		!slices.ContainsFunc(s.waves, func(w wave) bool { return w.proven > 0 })
	s.proven = s.provenVersions(s.current)
	return s
}

// wave is the current one; nil: all are complete.
func (s *snapshot) wave() *wave {
	if s.current == len(s.waves) {
		return nil
	}
	return &s.waves[s.current]
}

func (s *snapshot) count(i int) {
	c := &s.Clusters[i]
	if c.InFlight() {
		s.slots.take(c, s.moment)
	} else if c.pending() {
		s.notStarted++
	}
	s.places.wave[i] = -1
	if c.Wave < 0 || c.Wave >= len(s.waves) {
		return
	}
	in := c.Wave
	own := &s.waves[in]
	own.seen++
	if own.Soak > 0 || len(c.Checks) > 0 {
		own.health.add(c)
		own.health.addSource(c, s.HealthAsOf)
	}
	if s.catchUp >= 0 && in != s.catchUp && c.leftBehind(own.ClosedAt) {
		in = s.catchUp
		own.moved++
	}
	s.places.wave[i] = in
	s.addTo(&s.waves[in], c)
}

// all are the clusters of the wave in plan order, with their index.
func (w *wave) all() iter.Seq2[int, *Cluster] {
	return func(yield func(int, *Cluster) bool) {
		for i, wave := range w.places.wave {
			if wave == w.index && !yield(i, &w.places.clusters[i]) {
				return
			}
		}
	}
}

// paths lists some clusters of the wave for a message.
func (w *wave) paths(which func(*Cluster) bool) string {
	var paths []string
	for _, c := range w.all() {
		if which(c) {
			paths = append(paths, c.Path)
		}
	}
	return JoinNames(paths)
}

func (c *Cluster) intent() Intent { return cmp.Or(c.Intent, Wait) }

// toSkip: a person left it out, and it has not ended.
func (c *Cluster) toSkip() bool { return c.Skip && !c.final() }

func (c *Cluster) pending() bool { return c.Phase == Pending || c.Phase == "" }

func (c *Cluster) awaitsStart() bool { return c.pending() && c.intent() == Wait && !c.Skip }

// proves: this rollout has upgraded it, so that others may follow. Of one that was found at the target only annotations may
// say so, which whoever may write to its management cluster can forge. A person who continues the rollout accepts it.
func (f *Fleet) proves(c *Cluster) bool {
	return c.Phase == Succeeded && (c.Reason != ReasonUpgradedElsewhere || f.forgiven(c))
}

// settled: it has ended, and everything that the hub wrote for it is removed. A deferred cluster may begin again as soon as
// its reason is gone, so it has to know first that it waits for its turn (law 4).
func (c *Cluster) settled() bool {
	waits := c.intent() == Wait && !c.ReleasingSlot
	return c.Phase.Ended() && (waits || c.Phase != Deferred && c.Settled || c.Phase == Removed)
}

// InFlight reports whether a cluster takes a slot. What the hub wrote counts, not only what was reported (law 4).
func (c *Cluster) InFlight() bool {
	began := c.intent() != Wait || c.ReleasingSlot || !c.pending() && !c.Phase.Ended()
	return began && !c.settled()
}

// notStarted: the hub has written nothing for it, or that was taken back.
func (c *Cluster) notStarted() bool { return c.pending() && !c.InFlight() }

// final: it has ended for good. A deferred cluster has not: it comes back by itself.
func (c *Cluster) final() bool { return c.Phase.Ended() && c.Phase != Deferred }

// lastError is the most helpful text about how a cluster ended.
func (c *Cluster) lastError() string {
	return cmp.Or(c.LastError, c.Message, c.Reason, "no error was reported")
}
