// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package minor

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const (
	// firstSoak is the shortest soak of staging and of the canaries: a minor version has more to show than a patch.
	firstSoak = 24 * time.Hour
	// maxNames is the limit of waves[].names.
	maxNames = 400
)

// wave is one of the draft. The first one becomes its canaries.
type wave struct {
	fleetv1.Wave
	comment string
	// checks are those that its clusters have for patches.
	checks []fleetv1.PolicyCheck
}

// wavesOf returns the waves of each stage in turn. They name their clusters, because a percentage would mix the stages.
func (d *drafter) wavesOf(stages []*stage) (all []*wave) {
	var last []*wave
	unapproved := 1 // Without staging, only the canaries need no approval.
	for i, s := range stages {
		waves := s.waves()
		if i == 0 && len(stages) > 1 {
			waves, last = d.keepTester(waves, stages)
			waves[len(waves)-1].soakAtLeast(firstSoak)
			unapproved = len(waves)
		}
		all = append(all, waves...)
	}
	// One approval would not do, since a rollout passes over a wave whose clusters are unavailable.
	for _, w := range all[unapproved:] {
		w.Approval = cmp.Or(w.Approval, &fleetv1.ApprovalGate{Count: 1})
	}
	all[0].Name = fleetv1.WaveCanaries
	return append(all, last...)
}

// keepTester takes the last cluster out of staging, so that it keeps trying the patches of the previous minor version.
func (d *drafter) keepTester(staging []*wave, stages []*stage) (others, last []*wave) {
	final := staging[len(staging)-1]
	switch {
	case stages[0].keepsClusters:
		return staging, nil
	case len(staging) == 1 && len(final.Names) == 1:
		d.warn("policy " + stages[0].Name + " has only one cluster with " + d.previous() + ". Once that is upgraded, the patches of " + d.previous() +
			" wait for afterTimeout or accept-unverified in policy " + stages[1].Name)
		return staging, nil
	}
	tester := final.Names[len(final.Names)-1]
	if final.Names = final.Names[:len(final.Names)-1]; len(final.Names) == 0 {
		staging = staging[:len(staging)-1]
	}
	if d.Except != "" {
		d.warn("the draft also leaves " + tester + " on " + d.previous() + ", so that it tries the patches for the clusters that stay behind")
		return staging, nil
	}
	return staging, []*wave{{
		Wave: fleetv1.Wave{Name: "last", Names: []string{tester}}, checks: final.checks, comment: "Until the end, it tries the patches of " + d.previous() + ".",
	}}
}

func (w *wave) soakAtLeast(d time.Duration) {
	w.SoakDuration = &metav1.Duration{Duration: max(d, ptr.Deref(w.SoakDuration, metav1.Duration{}).Duration)}
}

// waves returns the canaries of a stage, or else its first cluster, and then its waves.
func (s *stage) waves() []*wave {
	c := s.Spec.Canaries
	canaries := s.waveLike(fleetv1.Wave{Name: fleetv1.WaveCanaries, SoakDuration: c.SoakDuration, Deadline: c.Deadline, Approval: c.Approval})
	canaries.comment = "First in policy " + s.Name + "."
	canaries.soakAtLeast(firstSoak)
	all := []*wave{canaries}
	for _, planned := range s.plan.Waves {
		var paths []string
		for _, cluster := range planned.Clusters {
			if planned.Canary || len(canaries.Names) == 0 {
				canaries.Names = append(canaries.Names, cluster.Path)
			} else {
				paths = append(paths, cluster.Path)
			}
		}
		for part, names := range slices.Collect(slices.Chunk(paths, maxNames)) {
			w := s.waveLike(s.Spec.Waves[slices.IndexFunc(s.Spec.Waves, func(own fleetv1.Wave) bool { return own.Name == planned.Name })])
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
func (s *stage) waveLike(own fleetv1.Wave) *wave {
	w := &wave{Wave: fleetv1.Wave{
		Name: strings.ReplaceAll(s.Name, ".", "-") + "-" + own.Name, MaxConcurrency: own.MaxConcurrency, MaxFailures: own.MaxFailures,
		SoakDuration: own.SoakDuration, Deadline: own.Deadline, OnDeadline: own.OnDeadline, Approval: own.Approval,
	}}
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
	spec.Waves = append(spec.Waves, fleetv1.Wave{Name: "new", Rest: new(true)})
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
			all[i].Waves = append(all[i].Waves, w.Name)
		}
	}
	for i := range all {
		if len(all[i].Waves) == len(waves) {
			all[i].Waves = nil
		}
	}
	return all
}
