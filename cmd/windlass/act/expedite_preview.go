// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// preview is the forecast of a Plan.
type preview struct {
	*ExpeditePlan
	rows []term.Row
	// fixedAt has when each cluster will have its release, and whyNot the cause for those that will not. Both are by path.
	fixedAt map[string]time.Time
	whyNot  map[string]string
	// exempt has the paths of the clusters that a Freeze or their owner delays, and inMinorUpgrade of those that one is released for.
	exempt, inMinorUpgrade map[string]bool
	delays                 []delay
}

// Preview returns when the clusters get the releases, what delays them, and which do not get them. Its commands have the hubFlags.
func (p *ExpeditePlan) Preview(hubFlags string) string {
	v := &preview{ExpeditePlan: p, fixedAt: map[string]time.Time{}, whyNot: map[string]string{}, exempt: map[string]bool{}, inMinorUpgrade: map[string]bool{}}
	accepted, forecasts := p.accepted(), map[string]policyForecast{}
	for _, s := range p.scopes {
		name := s.series.Policy.Name
		if len(s.toExpedite()) == 0 {
			continue
		}
		if _, found := forecasts[name]; !found {
			forecasts[name] = p.simulate(accepted, name)
		}
		v.add(s, forecasts[name])
	}
	for _, s := range p.scopes {
		if s.obstacle != "" && v.explain(s, s.obstacle) && len(s.steps) > 0 {
			v.addDelay(s.obstacle, s.steps...)
		}
	}
	released := v.released()
	return v.schedule() + released + v.leftOut() + v.delaysText(hubFlags) + p.minorUpgrades(accepted, hubFlags)
}

// minorUpgrades describes what the actions mean for present and future minor upgrades.
func (p *ExpeditePlan) minorUpgrades(accepted *model.Snapshot, hubFlags string) string {
	var notices []draft.Notice
	var named []string
	for _, s := range p.ahead {
		n := draft.Notice{Message: s.version + " is recorded as the release of " + version.MinorOf(s.version) + " that has the fix, for minor upgrades"}
		if s.canBeNamed() {
			named = append(named, s.version)
		} else {
			n = draft.Notice{Message: s.version + " is not recorded for minor upgrades: " + s.obstacle, Steps: s.steps}
		}
		isPatch := slices.ContainsFunc(p.scopes, func(other *scope) bool { return other.version == s.version && len(other.toExpedite()) > 0 })
		if !isPatch && !slices.ContainsFunc(notices, func(other draft.Notice) bool { return other.Message == n.Message }) {
			notices = append(notices, n)
		}
	}
	if notices = append(notices, draft.AfterExpedite(accepted, named)...); len(notices) == 0 {
		return ""
	}
	return draft.NoticeText(notices, hubFlags) + "\n"
}

// accepted returns the objects as they are once the hub has accepted the actions.
func (p *ExpeditePlan) accepted() *model.Snapshot {
	all := *p.objects
	all.Policies = slices.Clone(all.Policies)
	for _, spec := range p.Actions {
		i := slices.IndexFunc(all.Policies, func(own *fleetv1.RolloutPolicy) bool { return own.Name == spec.Policy })
		own := all.Policies[i].DeepCopy()
		others := slices.DeleteFunc(own.Status.Expedited, func(e fleetv1.ExpeditedRelease) bool { return slices.Contains(spec.Releases, e.Release) })
		action := &fleetv1.RolloutAction{Spec: spec, Status: fleetv1.RolloutActionStatus{Result: fleetv1.ActionDone}}
		action.CreationTimestamp.Time = p.now
		own.Status.Expedited = append(action.Expedites(), others...)
		own.Status.Fixes = model.Fixes(own, []*fleetv1.RolloutAction{action})
		all.Policies[i] = own
	}
	return &all
}

type policyForecast struct {
	forecast.SeriesSummary
	err error
	// unfrozen is the same forecast without Freezes. It is empty if there are none.
	unfrozen forecast.SeriesSummary
}

// unfrozenResults returns how each cluster would first get a release without Freezes, by path.
func (f policyForecast) unfrozenResults(s *scope) map[string]simulate.ClusterResult {
	results := map[string]simulate.ClusterResult{}
	for _, step := range slices.Backward(f.unfrozen.Steps) {
		if step.Policy != s.series.Policy.Name || !s.isFixedBy(step.Rollout.Hub.Rollout) {
			continue
		}
		for _, c := range step.Result.Clusters {
			if c.Phase == policy.Succeeded {
				results[c.Path] = c
			}
		}
	}
	return results
}

// simulate assumes that approvals are given and pull requests are merged at once.
func (p *ExpeditePlan) simulate(all *model.Snapshot, name string) (f policyForecast) {
	run := func(objects model.Snapshot) (forecast.SeriesSummary, error) {
		series, err := forecast.NewSeries(&objects, name, p.request.HubNamespace, p.now)
		if err != nil {
			return forecast.SeriesSummary{}, err
		}
		return series.Simulate(simulate.Input{Approved: true, Quiet: true}, time.UTC)
	}
	if f.SeriesSummary, f.err = run(*all); f.err != nil || len(all.Freezes) == 0 {
		return f
	}
	unfrozen := *all
	unfrozen.Freezes = nil
	f.unfrozen, f.err = run(unfrozen)
	return f
}

func (v *preview) add(s *scope, f policyForecast) {
	p := s.series.Policy
	v.addPolicyDelays(s)
	if f.err != nil {
		v.explain(s, f.err.Error())
		return
	}
	why := "policy " + p.Name + " starts no rollout of " + s.version
	for _, step := range f.Pending[p.Name] {
		if step.Next == s.version {
			why = "policy " + p.Name + " does not start it: " + policy.Cause(step.Reason, step.Message)
		}
	}
	for _, step := range f.Steps {
		if step.Policy == p.Name && s.isFixedBy(step.Rollout.Hub.Rollout) {
			v.addRollout(step)
			v.addRolloutDelays(step, f.unfrozenResults(s))
			why = "its rollout does not include it"
		}
	}
	v.explain(s, why)
}

// isFixedBy reports whether a rollout installs the release or a later patch.
func (s *scope) isFixedBy(ro *fleetv1.Rollout) bool {
	t := ro.Spec.Target
	isAssumedRestart := ro.Spec.Action != "" && ro.ResourceVersion == "" // A forecast adds one to a policy with a fixed version.
	if ro.IsRollback() || isAssumedRestart || !release.SameMinor(t.Version, s.version) {
		return false
	}
	return version.Newer(t.Version, s.version) || slices.Contains(s.toExpedite(), model.ReleaseID(t))
}

func (v *preview) addRollout(step forecast.StepSummary) {
	var first, last time.Time
	fixed := 0
	for i, c := range step.Result.Clusters {
		switch _, isFixed := v.fixedAt[c.Path]; {
		case isFixed, step.Rollout.Fleet.Clusters[i].Phase == policy.Succeeded:
		case c.Phase == policy.Succeeded:
			fixed++
			first = policy.Earlier(first, c.Began)
			last = policy.Later(last, c.Ended)
			v.fixedAt[c.Path] = c.Ended
		case c.Reason == policy.ReasonDeferredByOwner: // Its message is from the end of the forecast, when the hold is overdue.
			v.whyNot[c.Path] = "its owner has deferred it"
		case c.Message != "" && c.Reason != policy.ReasonWaiting && !policy.ReasonIs(c.Reason, policy.Routine):
			v.whyNot[c.Path] = policy.Cause(c.Reason, c.Message)
		default:
			v.whyNot[c.Path] = "its rollout stops: " + step.Message
		}
	}
	for _, c := range step.Rollout.Plan.Ineligible {
		v.whyNot[c.Path] = policy.Cause(c.Reason, text.WithoutSubject(c.Message, c.Path))
	}
	if fixed > 0 {
		v.rows = append(v.rows, term.Row{Cells: []string{
			step.Policy, step.Version, strconv.Itoa(fixed), term.StartTime(policy.Later(first, v.now).UTC(), v.now), term.StartTime(last.UTC(), v.now),
		}})
	}
}

// explain gives a cause to the clusters that lack the release and have no result yet. It reports whether there are any.
func (v *preview) explain(s *scope, why string) (found bool) {
	target := s.series.Target(s.version)
	for _, wc := range s.clusters {
		kubelet, declared := model.OldestKubelet(wc), model.RepositoryOf(v.objects.Repositories, wc) != nil
		lacksImage := version.Same(kubelet, s.version) && len(target.Values) > 0 && !model.HasImages(target, wc, declared)
		lacks := lacksImage || version.Downgrades(s.version, kubelet)
		if _, isFixed := v.fixedAt[wc.Path()]; lacks && !isFixed && v.whyNot[wc.Path()] == "" {
			v.whyNot[wc.Path()] = why
			found = true
		}
	}
	return found
}

func (v *preview) schedule() string {
	if len(v.rows) == 0 {
		return ""
	}
	var last, lastExempt time.Time
	var exempt, late []string
	for _, path := range slices.Sorted(maps.Keys(v.fixedAt)) {
		if v.exempt[path] {
			exempt = append(exempt, path)
			lastExempt = policy.Later(lastExempt, v.fixedAt[path])
		} else {
			last = policy.Later(last, v.fixedAt[path])
		}
		if v.fixedAt[path].After(v.request.Until) {
			late = append(late, path)
		}
	}
	var summary string
	if others := len(v.fixedAt) - len(exempt); others > 0 {
		summary = fmt.Sprintf("%s will have the fix by about %s. ", term.Plural(others, "more cluster"), term.StartTime(last.UTC(), v.now))
	}
	if len(exempt) > 0 {
		summary += fmt.Sprintf("%s will have it by about %s: %s.",
			term.Plural(len(exempt), "frozen or deferred cluster"), term.StartTime(lastExempt.UTC(), v.now), policy.JoinNames(exempt))
	}
	if len(late) > 0 {
		summary += " The action expires before these have it: " + policy.JoinNames(late) + "."
	}
	return term.Table("", "POLICY VERSION CLUSTERS START END", v.rows) + term.Wrap(term.Width(), "\n", "", summary) + "\n"
}

// released names the minor upgrades that have waited for the request, and notes their clusters. Those get the fix at the pace of the
// minor upgrade, so they have no row in the schedule.
func (v *preview) released() (out string) {
	for _, p := range v.objects.Policies {
		series := v.objects.Series(p)
		i := slices.IndexFunc(v.ahead, func(s *scope) bool {
			return slices.Contains(p.Spec.PatchedBy, s.series.Policy.Name) && s.canBeNamed() &&
				release.SameMinor(p.Spec.Target.Follow.UpTo, s.version) && model.AsksForFix(series, s.version)
		})
		if i < 0 {
			continue
		}
		waiting := model.AwaitingMinorUpgrade(series)
		for _, wc := range waiting {
			v.inMinorUpgrade[wc.Path()] = true
		}
		out += term.Wrap(term.Width(), "", "", fmt.Sprintf("This releases the minor upgrade %s, which takes %s to %s at its usual pace.",
			p.Name, term.Plural(len(waiting), "cluster"), version.MinorOf(v.ahead[i].version))) + "\n"
	}
	return out
}

// leftOut lists every cluster of the namespace that neither has a requested release nor gets one.
func (v *preview) leftOut() string {
	var found term.Groups
	count := 0
	for _, wc := range slices.SortedFunc(slices.Values(v.objects.WorkloadClusters), func(a, b *fleetv1.WorkloadCluster) int { return cmp.Compare(a.Path(), b.Path()) }) {
		if why := v.whyLeftOut(wc); why != "" {
			found.Add(wc.Path(), text.WithTimes(why, v.now.UTC()))
			count++
		}
	}
	if count == 0 {
		return ""
	}
	var b strings.Builder
	b.WriteString(term.Plural(count, "cluster") + " will not get it this way:\n")
	for _, line := range found.Lines(func(names []string) string { return strings.Join(names, ", ") }) {
		b.WriteString(term.Wrap(term.Width(), "  ", "    ", line))
	}
	return b.String() + "\n"
}

func (v *preview) whyLeftOut(wc *fleetv1.WorkloadCluster) string {
	kubelet := model.OldestKubelet(wc)
	wanted := v.request.versionFor(kubelet)
	switch _, isFixed := v.fixedAt[wc.Path()]; {
	case isFixed:
		return ""
	case v.whyNot[wc.Path()] != "":
		return v.whyNot[wc.Path()]
	case kubelet == "":
		return "its version is not known"
	case wanted == "" && v.inMinorUpgrade[wc.Path()], wanted == "" && v.hasEarlierFix(wc):
		return ""
	case wanted == "":
		return "you have named no release of " + version.MinorOf(kubelet)
	case version.Fits(kubelet, wanted):
		return ""
	case slices.ContainsFunc(v.scopes, func(s *scope) bool { return slices.Contains(s.clusters, wc) }):
		return "its policy cannot upgrade it"
	}
	return "no policy selects it"
}

// hasEarlierFix reports whether the request adds the next minor version to a fix that is being expedited for a cluster.
func (v *preview) hasEarlierFix(wc *fleetv1.WorkloadCluster) bool {
	kubelet := model.OldestKubelet(wc)
	return slices.ContainsFunc(v.ahead, func(s *scope) bool {
		isExpedited := func(e fleetv1.ExpeditedRelease) bool { return release.SameMinor(e.Version(), kubelet) }
		return slices.ContainsFunc(s.series.Policy.Status.Expedited, isExpedited) && slices.Contains(s.previous, wc)
	})
}
