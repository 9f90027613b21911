// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import "slices"

// In a rollout without trials, eu-1 gets ami-a and eu-2 gets ami-b in the same wave. Another client reverts eu-2 during the soak, which
// then ends with eu-1 alone. Taking that as a pass of ami-b would clear an image that no cluster has soaked with.
//
// A cluster passes its artifact only if it still runs it at the end of its soak and of its checks. Usually it soaks with its wave, or as
// a trial. This file has the other cases: a cluster that has lost the artifact, and one that has no trial and cannot soak with its wave.

// passes has the rules for such clusters.
type passes struct{ *rolloutSnapshot }

// hasLostSoak reports whether a cluster was deleted or has got another release, and so cannot pass a soak that no user has ended. The
// other clusters of its wave soak without it, so the end of that soak says nothing about this one.
func (s passes) hasLostSoak(c *Cluster) bool {
	w := &s.waves[c.Wave]
	needsSoak := w.Soak > 0 || slices.ContainsFunc(c.Checks, func(k Check) bool { return k.At == DuringSoak })
	return c.Removed && needsSoak && !w.Promoted
}

// addSuccess adds the evidence of an upgraded cluster in a rollout without trials.
func (s passes) addSuccess(a *artifact, c *Cluster) {
	switch {
	case s.hasLostSoak(c):
	case s.soaksAlone(c):
		if a.alone == nil || c.EndedAt.Before(a.alone.EndedAt) {
			a.alone = c
		}
	case s.hasSoaked(&s.waves[c.Wave]):
		a.record(EvidencePassed, c.Path)
	}
}

// soaksAlone reports whether a cluster cannot soak with its wave: that has closed without it, or has a cluster that waits for its stage.
func (s passes) soaksAlone(c *Cluster) bool {
	if s.waveOf(c) == s.catchUp {
		return true
	}
	awaitsStage := func(other *Cluster) bool { return other.Wave == c.Wave && other.Others.AwaitedStage == c.Others.Stage }
	return c.Others.Stage != "" && s.findCluster(awaitsStage) != nil
}

// soakAlone gives such a cluster a soak as long as that of its wave, unless the artifact has a result.
func (s passes) soakAlone(a *artifact) {
	if a.alone == nil || a.Evidence != EvidenceUntested {
		return
	}
	if failure := s.trialFailure(a, a.alone); failure != nil {
		a.fail(a.alone, failure)
		return
	}
	s.soakTrial(a, a.alone, s.waves[a.alone.Wave].Soak)
}
