// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// checkRelease rejects a release that none of the watched policies would ever install.
func checkRelease(s *hubstate.State, o WatchOptions) error {
	if _, err := version.Parse(o.Release); err != nil || version.OnlyMinor(o.Release) || !strings.HasPrefix(o.Release, "v") {
		return fmt.Errorf("--release %q must be a whole Kubernetes version, for example v1.35.6", o.Release)
	}
	if len(policiesFor(s, o)) == 0 {
		return fmt.Errorf("--release %s: no watched policy installs that; it must be in its target, or in its catalog for a minor version of its clusters", o.Release)
	}
	return nil
}

func watched(s *hubstate.State, o WatchOptions) []*fleetv1.RolloutPolicy {
	return slices.DeleteFunc(slices.Clone(s.Policies), func(p *fleetv1.RolloutPolicy) bool { return o.Policy != "" && p.Name != o.Policy })
}

// policiesFor returns the watched policies that install the release.
func policiesFor(s *hubstate.State, o WatchOptions) []*fleetv1.RolloutPolicy {
	return slices.DeleteFunc(watched(s, o), func(p *fleetv1.RolloutPolicy) bool {
		t := p.Spec.Target
		if t.Follow == nil {
			return !slices.ContainsFunc(append([]string{t.Version}, t.Versions...), func(v string) bool { return reaches(v, o.Release) })
		}
		c := s.Catalog(p.Namespace, t.Follow.Catalog)
		if c == nil || leavesToPatchPolicies(s, p, o.Release) {
			return true
		}
		mayList := c.Spec.Source != "" || slices.ContainsFunc(c.Spec.Versions, func(v fleetv1.ListedVersion) bool { return reaches(v.Version, o.Release) })
		return !mayList || len(clustersFor(s, p, o.Release)) == 0 && !raisesTo(p, o.Release)
	})
}

// leavesToPatchPolicies reports whether a policy with patchedBy has neither installed a release, nor a cluster left for it.
func leavesToPatchPolicies(s *hubstate.State, p *fleetv1.RolloutPolicy, wanted string) bool {
	last := s.Latest(p.Namespace, p.Name)
	hasInstalled := last != nil && reaches(last.Spec.Target.Version, wanted)
	if !p.HasPatchPolicies() || hasInstalled {
		return false
	}
	return !release.SameMinor(p.Spec.Target.Follow.UpTo, wanted) || len(model.AwaitingMinorUpgrade(s.Series(p))) == 0
}

// reaches reports whether a version is the wanted one, or a later patch of it.
func reaches(v, wanted string) bool {
	return release.SameMinor(v, wanted) && version.CompareReleases(v, wanted) >= 0
}

// releaseResult reports whether the wait for a release is over, and with which error.
func releaseResult(s *hubstate.State, r Report, o WatchOptions) (over bool, err error) {
	if err := checkRelease(s, o); err != nil {
		return true, err
	}
	over = true
	var exempt []string
	fleet := status.Of(s, r.Time.Time)
	for _, p := range policiesFor(s, o) {
		awaitsCatalog := p.Spec.Target.Catalog() != "" && s.Lacks(model.KindCatalog)
		if p.Status.ObservedGeneration < p.Generation || awaitsCatalog {
			return false, nil
		}
		rest := remainingIn(fleet, p, o.Release)
		finished, err := resultIn(s, r, p, o.Release, len(rest.clusters) > 0)
		if err = cmp.Or(err, notInstalled(r, p, o.Release, rest.whyNotComing(finished))); err != nil { // The policies that follow it would wait for ever.
			return true, err
		}
		if onlyExempt := rest.onlyExempt(); onlyExempt != nil {
			exempt = append(exempt, onlyExempt...)
			continue
		}
		continues := slices.ContainsFunc(r.Policies, func(entry Policy) bool {
			return entry.Namespace == p.Namespace && entry.Name == p.Name && awaitsRollout(r, entry)
		})
		over = over && finished && len(rest.clusters) == 0 && !continues
	}
	if over && exempt != nil {
		return true, &ExemptError{Release: o.Release, Clusters: slices.Compact(slices.Sorted(slices.Values(exempt)))}
	}
	return over, nil
}

// resultIn reports whether the rollouts of one policy are over. It reads the catalog itself, since the status lags behind windlass catalog add.
func resultIn(s *hubstate.State, r Report, p *fleetv1.RolloutPolicy, wanted string, isLacked bool) (over bool, err error) {
	series := s.Series(p)
	ro, exists := awaitedRollout(s, r, series, wanted)
	switch only := (Report{Time: r.Time, Rollouts: []Rollout{ro}}); {
	case !exists:
	case done(only):
		// A cluster may have been rolled back after the rollout has succeeded.
		return true, cmp.Or(endError(only), notInstalled(r, p, wanted, series.Outlook().WhyAbandoned(ro.Version)))
	case ro.Phase != string(fleetv1.RolloutPaused), ro.Upgrades.Active > 0:
		return false, nil
	}
	if why := whyNeverStarted(s, series, wanted); why != "" {
		return true, notInstalled(r, p, wanted, why)
	}
	if !exists && !isLacked && needsNoRollout(s, series, wanted) {
		return true, nil
	}
	if p.Spec.Target.Follow == nil || isBeingRead(series.Catalog) {
		return false, nil
	}
	err = notInstalled(r, p, wanted, series.Outlook().WhyExcluded(wanted))
	return err != nil, err
}

// awaitedRollout returns the rollout that installs a release, or keeps it from starting.
func awaitedRollout(s *hubstate.State, r Report, series model.Series, wanted string) (Rollout, bool) {
	p := series.Policy
	for _, ro := range r.Rollouts {
		if ro.Namespace != p.Namespace || ro.Policy != p.Name || !ro.Current || ro.RollbackOf != "" || !release.SameMinor(ro.Version, wanted) {
			continue
		}
		installs := reaches(ro.Version, wanted) && !series.ValuesChanged(s.Rollout(ro.Namespace, ro.Name).Spec.Target)
		isInTheWay := ro.Phase == string(fleetv1.RolloutHalted) && !p.RecoversAutomatically(s.Rollout(ro.Namespace, ro.Name))
		if installs || isInTheWay {
			return ro, true
		}
	}
	return Rollout{}, false
}

// notInstalled returns nil if why is empty.
func notInstalled(r Report, p *fleetv1.RolloutPolicy, wanted, why string) error {
	if why == "" {
		return nil
	}
	return &EndedError{Rollouts: []string{term.Line("policy " + p.Name + " does not install " + wanted + ": " + text.WithTimes(why, r.Time.UTC()))}}
}

// isBeingRead reports whether the hub has yet to see the last edit of a catalog, which may be nil.
func isBeingRead(c *fleetv1.VersionCatalog) bool {
	return c != nil && c.Status.ObservedGeneration < c.Generation
}

// whyNeverStarted is empty while a release or a later patch may still start by itself.
func whyNeverStarted(s *hubstate.State, series model.Series, wanted string) string {
	if why := series.WhyWithheld(wanted); why.Reason == policy.ReasonVersionBlocked {
		return why.Message
	}
	if isBeingRead(series.Catalog) { // The steps may be about its previous image.
		return ""
	}
	for _, step := range s.Steps(series.Policy) {
		switch {
		case !reaches(step.Next, wanted):
		case hubstate.StopsRelease(step.Reason) && step.NotBefore == nil:
			return step.Message
		case step.Next != wanted:
			return ""
		}
	}
	return series.Outlook().WhyAbandoned(wanted)
}

// needsNoRollout reports whether the clusters of a policy have a version with its current values, or are not eligible for it.
func needsNoRollout(s *hubstate.State, series model.Series, wanted string) bool {
	ro := next.Unstored(series.Policy, fleetv1.RolloutSpec{Target: series.Target(wanted), Step: true})
	in, err := s.Hub(ro).PlanInput()
	return err == nil && !in.HasWork()
}

// pendingReleases warns of the releases for which a watch without WatchOptions.Release has not waited.
func pendingReleases(s *hubstate.State, o WatchOptions) (all findings.List) {
	for _, p := range watched(s, o) {
		name := "policy " + p.Name
		series := s.Series(p)
		for _, step := range releaseSteps(s, p) {
			if step.Next == "" && step.Reason == policy.ReasonReleaseFailed {
				all = append(all, findings.Of(findings.PendingRelease, name, name+" waits for a new release: "+step.Message)...)
				continue
			}
			if pending := cmp.Or(step.Next, justPublished(series, s.Rollout(p.Namespace, step.Rollout))); pending != "" && !leavesToPatchPolicies(s, p, pending) {
				all = append(all, findings.Of(findings.PendingRelease, name, name+" has not installed "+pending+" yet. To wait for it, add --release "+pending)...)
			}
		}
	}
	return all
}

// justPublished returns a release that the catalog lists after that of a rollout, which may be nil.
func justPublished(series model.Series, ro *fleetv1.Rollout) string {
	if ro == nil || series.Catalog == nil || series.Policy.Spec.Target.Follow == nil {
		return ""
	}
	last := ro.Spec.Target
	for _, v := range series.Catalog.Spec.Versions {
		if !v.Blocked && v.Version != last.Version && reaches(v.Version, last.Version) {
			return v.Version
		}
	}
	if series.ValuesChanged(last) {
		return last.Version
	}
	return ""
}
