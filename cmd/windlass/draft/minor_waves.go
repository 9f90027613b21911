// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/plan"
)

const (
	// firstSoak is the shortest soak of staging and of the canaries: a minor version has more to show than a patch.
	firstSoak = 24 * time.Hour
	// maxWaveNames is the limit of waves[].names.
	maxWaveNames = 400
)

// wave is one of the draft. The first one becomes its canaries.
type wave struct {
	fleetv1.Wave
	comment string
	// checks are copied from the patch policies of the wave's clusters.
	checks []fleetv1.PolicyCheck
}

// wavesOf returns the waves of each stage in turn. They name their clusters, because a percentage would mix the stages.
func (d *drafter) wavesOf(f *fleet) (all []*wave) {
	var last []*wave
	for _, s := range f.active() {
		waves := s.waves()
		gated := waves
		switch {
		case f.isStaging(s):
			waves, last = d.keepTester(waves, f)
			waves[len(waves)-1].soakAtLeast(firstSoak)
			gated = nil
		case s == f.stages[0] && s.hasCanary(): // Without staging, the canaries that the user has chosen take its place.
			gated = waves[1:]
		}
		// One approval would not do, since a rollout passes over a wave whose clusters are unavailable.
		for _, w := range gated {
			w.Approval = cmp.Or(w.Approval, &fleetv1.ApprovalGate{Count: 1})
		}
		all = append(all, waves...)
	}
	all[0].Name = fleetv1.WaveCanaries
	return append(slices.Concat(all, last), f.newClusters())
}

func (s *minorStage) hasCanary() bool { return s.plan.Waves[0].Canary && s.plan.Waves[0].Planned > 0 }

// newClusters returns the wave of the clusters that the draft does not name, whose settings catch-up uses too. Such a cluster may belong
// to any wave of production, so it has the gates of them all.
func (f *fleet) newClusters() *wave {
	production := f.production()
	waves := production.Spec.WavesOrDefault()
	w := production.waveLike(waves[len(waves)-1])
	w.Name = "new"
	w.Rest = new(true)
	w.Approval = &fleetv1.ApprovalGate{Count: 1}
	w.comment = "Clusters that are selected after this draft."
	for _, s := range slices.DeleteFunc(slices.Clone(f.stages), f.isStaging) {
		for _, own := range s.Spec.WavesOrDefault() {
			w.addGates(s.waveLike(own))
		}
	}
	return w
}

// addGates adds the approval and the checks of another wave.
func (w *wave) addGates(other *wave) {
	if other.Approval != nil && other.Approval.Count > ptr.Deref(w.Approval, fleetv1.ApprovalGate{}).Count {
		w.Approval = other.Approval
	}
	w.checks = slices.Concat(w.checks, other.checks)
}

// keepTester takes the last cluster out of staging, so that it keeps trying the patches of the previous minor version for production.
func (d *drafter) keepTester(waves []*wave, f *fleet) (others, last []*wave) {
	staging := f.stages[0]
	canTest := func(wc *fleetv1.WorkloadCluster) bool {
		return model.StepMinor(wc) == d.previous() && d.unfinished[wc.Name].Version == ""
	}
	forGood := slices.ContainsFunc(f.stages[1:], func(s *minorStage) bool { return slices.ContainsFunc(s.staying, canTest) })
	if isNeeded := forGood || len(f.active()) > 1; !isNeeded || slices.ContainsFunc(staging.staying, canTest) {
		return waves, nil
	}
	candidates := pathsOf(slices.DeleteFunc(slices.Clone(staging.clusters), func(wc *fleetv1.WorkloadCluster) bool { return !canTest(wc) }))
	from, tester := takeLast(waves, candidates)
	if from == nil {
		d.warn("policy " + staging.Name + " has no second cluster with " + d.previous() + ". After its upgrade, the patches of " + d.previous() +
			" wait for afterTimeout or accept-unverified in policy " + f.stages[1].Name)
		return waves, nil
	}
	waves = slices.DeleteFunc(waves, func(w *wave) bool { return len(w.Names) == 0 })
	if forGood {
		d.warn("the draft also leaves " + tester + " on " + d.previous() + ", so that it tries the patches for the clusters that stay behind")
		f.omitted = append(f.omitted, tester)
		return waves, nil
	}
	w := &wave{Name: "last", Names: []string{tester}, comment: "Until the end, it tries the patches of " + d.previous() + "."}
	w.addGates(from)
	return waves, []*wave{w}
}

// takeLast removes the last of some clusters from its wave, and returns both. It never takes the first cluster of the first wave.
func takeLast(waves []*wave, paths []string) (from *wave, path string) {
	for _, w := range slices.Backward(waves) {
		for i, name := range slices.Backward(w.Names) {
			if name != waves[0].Names[0] && slices.Contains(paths, name) {
				w.Names = slices.Delete(w.Names, i, i+1)
				return w, name
			}
		}
	}
	return nil, ""
}

func (w *wave) soakAtLeast(d time.Duration) {
	w.SoakDuration = &metav1.Duration{Duration: max(d, ptr.Deref(w.SoakDuration, metav1.Duration{}).Duration)}
}

// waves returns the canaries of a stage, or else its first cluster, and then its waves.
func (s *minorStage) waves() []*wave {
	c := s.Spec.Canaries
	canaries := s.waveLike(fleetv1.Wave{Name: fleetv1.WaveCanaries, SoakDuration: c.SoakDuration, Deadline: c.Deadline, Approval: c.Approval})
	canaries.comment = "First in policy " + s.Name + "."
	canaries.soakAtLeast(firstSoak)
	all, written := []*wave{canaries}, s.Spec.WavesOrDefault()
	for _, planned := range s.plan.Waves {
		var paths []string
		for _, cluster := range planned.Clusters {
			paths = append(paths, cluster.Path)
		}
		if planned.Canary {
			canaries.Names = paths
			continue
		}
		own := written[slices.IndexFunc(written, func(own fleetv1.Wave) bool { return own.Name == planned.Name })]
		if len(canaries.Names) == 0 && len(paths) > 0 { // It keeps the gates of its own wave.
			canaries.Names = []string{paths[0]}
			canaries.addGates(s.waveLike(own))
			paths = paths[1:]
		}
		for part, names := range slices.Collect(slices.Chunk(paths, maxWaveNames)) {
			w := s.waveLike(own)
			w.Names = names
			if part > 0 {
				w.Name += "-" + strconv.Itoa(part+1)
			}
			all = append(all, w)
		}
	}
	return all
}

// waveLike returns a wave with the limits and the checks of one of the stage, and without clusters.
func (s *minorStage) waveLike(own fleetv1.Wave) *wave {
	w := &wave{
		Name: strings.ReplaceAll(s.Name, ".", "-") + "-" + own.Name, MaxConcurrency: own.MaxConcurrency, MaxFailures: own.MaxFailures,
		SoakDuration: own.SoakDuration, Deadline: own.Deadline, OnDeadline: own.OnDeadline, Approval: own.Approval,
	}
	if own.MinConcurrency > 0 { // No policy can write the rule of the default wave, so the draft has its result.
		planned := slices.IndexFunc(s.plan.Waves, func(w plan.Wave) bool { return w.Name == own.Name })
		w.MaxConcurrency = new(intstr.FromInt(1))
		if planned >= 0 {
			w.MaxConcurrency = new(intstr.FromInt(s.plan.Waves[planned].MaxConcurrency))
		}
	}
	if ptr.Deref(own.MaxFailures, intstr.FromInt(0)) == intstr.FromInt(0) {
		w.MaxFailures = nil
	}
	for _, c := range s.Spec.Checks {
		if len(c.Waves) == 0 || slices.Contains(c.Waves, own.Name) {
			w.checks = append(w.checks, fleetv1.PolicyCheck{Name: c.Name, At: c.At})
		}
	}
	return w
}

func setWaves(spec *fleetv1.RolloutPolicySpec, waves []*wave) {
	first := waves[0]
	spec.Canaries = fleetv1.Canaries{Names: first.Names, SoakDuration: first.SoakDuration, Deadline: first.Deadline, Approval: first.Approval}
	spec.Waves = nil
	for _, w := range waves[1:] {
		spec.Waves = append(spec.Waves, w.Wave)
	}
}

// checksOf returns each check with the waves that have it.
func checksOf(waves []*wave) (all []fleetv1.PolicyCheck) {
	for _, w := range waves {
		for _, c := range w.checks {
			i := slices.IndexFunc(all, func(known fleetv1.PolicyCheck) bool { return known.Name == c.Name && known.At == c.At })
			if i < 0 {
				i = len(all)
				all = append(all, c)
			}
			all[i].Waves = slices.Compact(append(all[i].Waves, w.Name))
		}
	}
	for i := range all {
		if len(all[i].Waves) == len(waves) {
			all[i].Waves = nil
		}
	}
	return all
}
