// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// endOfLifeNotice is how long before the end of life of a minor version action is required.
const endOfLifeNotice = 30 * 24 * time.Hour

// minorVersion is 34 for v1.34.
type minorVersion int

// minorOf returns zero for a string that is not a version.
func minorOf(v string) (minor minorVersion) {
	_, _ = fmt.Sscanf(strings.TrimPrefix(v, "v"), "1.%d", &minor)
	return minor
}

func (m minorVersion) String() string { return fmt.Sprintf("v1.%d", int(m)) }

// expiringClusters run a minor version near or past its end of life, which their policy is not going to leave.
type expiringClusters struct {
	paths []string
	end   time.Time
	// supported is the next minor version that requires no action.
	supported minorVersion
}

func (a advisor) endOfLife(p *fleetv1.RolloutPolicy) []Item {
	s := a.subjectOf(p)
	s.policyName = p.Name
	byMinor := s.expiring()
	if len(byMinor) == 0 {
		return nil
	}
	var causes []Cause
	count := 0
	for _, minor := range slices.Sorted(maps.Keys(byMinor)) {
		clusters := byMinor[minor]
		verb := "ends"
		if a.now.After(clusters.end) {
			verb = "ended"
		}
		slices.Sort(clusters.paths)
		message := fmt.Sprintf("support for %s %s on %s: %s", minor, verb, clusters.end.Format(time.DateOnly), policy.JoinNames(clusters.paths))
		causes = append(causes, Cause{Why: action(endOfLife, message, nil)})
		count += len(clusters.paths)
	}
	return []Item{s.item(endOfLife, "policy "+s.label()+" keeps "+text.Count(count, "cluster")+" near or past the end of life", causes...)}
}

// expiring groups the clusters of a following policy that require action by their minor version.
func (s subject) expiring() map[minorVersion]expiringClusters {
	catalog := s.Catalog(s.namespace, s.follow().Catalog)
	if catalog == nil || len(catalog.Spec.Minors)+len(catalog.Status.Minors) == 0 {
		return nil
	}
	byMinor := map[minorVersion]expiringClusters{}
	for _, wc := range s.Series(s.ownPolicy()).Selected() {
		minor := minorOf(observe.OldestKubelet(wc))
		end := observe.EndOfSupport(catalog, wc, minor.String())
		if !s.isNear(end) || wc.Status.Unsupported != "" || s.leaves(minor) {
			continue
		}
		supported := minor + 1
		for s.isNear(observe.EndOfSupport(catalog, wc, supported.String())) {
			supported++
		}
		byMinor[minor] = expiringClusters{paths: append(byMinor[minor].paths, wc.Path()), end: end, supported: supported}
	}
	return byMinor
}

func (a advisor) isNear(end time.Time) bool {
	return !end.IsZero() && end.Sub(a.now) <= endOfLifeNotice
}

// leaves reports whether the policy is going to upgrade the clusters of a minor version to the next one.
func (s subject) leaves(minor minorVersion) bool {
	next := s.Series(s.ownPolicy()).Target((minor + 1).String() + ".0")
	return next.MinorUpgrade == fleetv1.MinorUpgradeAllow && s.hasRelease(minor+1)
}

func (s subject) hasRelease(minor minorVersion) bool {
	return observe.ReleasesOf(s.Catalog(s.namespace, s.catalogName())).HasMinor(int(minor))
}

// leaveMinorVersions returns all steps, in their order, that take the expiring clusters to a supported minor version.
func leaveMinorVersions(s subject) (steps []Step) {
	needed := map[minorVersion]bool{}
	var upTo minorVersion
	for minor, clusters := range s.expiring() {
		upTo = max(upTo, clusters.supported)
		for next := minor + 1; next <= clusters.supported; next++ {
			needed[next] = true
		}
	}
	for _, minor := range slices.Sorted(maps.Keys(needed)) {
		if !s.hasRelease(minor) {
			steps = append(steps, Step{When: "Add a release of " + minor.String(), Verb: "catalog add", Args: []string{s.catalogName(), minor.String() + ".…"}})
		}
	}
	for _, p := range s.stages() {
		if follow := p.Spec.Target.Follow; minorOf(follow.UpTo) < upTo || follow.MaxMinorsBehind != nil {
			steps = append(steps, allowMinorUpgrades(p, upTo)...)
		}
	}
	return steps
}

// stages returns the following policies that the subject's policy waits for, and then that policy.
func (s subject) stages() (stages []*fleetv1.RolloutPolicy) {
	p := s.ownPolicy()
	for p != nil && p.Spec.Target.Follow != nil && !slices.Contains(stages, p) {
		stages = slices.Insert(stages, 0, p)
		p = s.Policy(s.namespace, p.Spec.Target.Follow.After)
	}
	return stages
}

func allowMinorUpgrades(p *fleetv1.RolloutPolicy, upTo minorVersion) []Step {
	object := []string{"rolloutpolicy", p.Name}
	if channel := p.Spec.Target.Channel; channel != nil && !strings.Contains(*channel, "${") {
		return kubectl("Put ${minor} into the channel, and set minorUpgrade: Allow and follow.upTo: "+upTo.String(), "edit", object)
	}
	if p.Spec.Target.Follow.MaxMinorsBehind != nil {
		return kubectl("Lower follow.maxMinorsBehind until it and follow.upTo allow "+upTo.String(), "edit", object)
	}
	patch := fmt.Sprintf(`{"spec":{"target":{"minorUpgrade":"Allow","follow":{"upTo":%q}}}}`, upTo)
	return kubectl(fmt.Sprintf("Let %s upgrade its clusters to %s, which cannot be undone", p.Name, upTo), "patch", object, "--type=merge", "-p", patch)
}
