// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// This file has the rows about the settings of a policy, and about the access that it can use.

// doubtfulSelection is no refusal, because the clusters may have been deleted before the hub recorded names, or may get the label later.
func doubtfulSelection(_ *Input, s model.Series) (all []string) {
	if names := outcome.UnmatchedNames(s).Unknown; len(names) > 0 {
		all = append(all, strings.Join(names, "; ")+". Correct the name, or remove it if the cluster was deleted")
	}
	if selectors := outcome.UnmatchedSelectors(s); len(selectors) > 0 {
		all = append(all, strings.Join(selectors, "; ")+". If that is a mistake, the clusters that were meant are upgraded")
	}
	return all
}

// OfNames returns the messages about the cluster names of a policy, which an approver has to know.
func OfNames(s *hubstate.State, p *fleetv1.RolloutPolicy) []string {
	in := &Input{State: s}
	return append(unknownNames(in, p).Messages(), doubtfulSelection(in, s.Series(p))...)
}

func absentCanaries(in *Input) (all List) {
	for _, p := range in.Chosen {
		if absent := in.Hub(next.Unstored(p, fleetv1.RolloutSpec{})).AbsentCanaries(); len(absent) > 0 && !p.HasPatchPolicies() {
			all = append(all, about(in.name("policy", p), "no selected cluster matches "+policy.JoinNames(absent)+" in spec.canaries, so another cluster may go first")...)
		}
	}
	return all
}

// unmatchedAcceptances is about an entry of accept-unverified only while a release waits that it may have meant.
func unmatchedAcceptances(_ *Input, s model.Series) (all []string) {
	for entry := range strings.FieldsSeq(s.Policy.Annotations[fleetv1.AcceptUnverifiedAnnotation]) {
		if meant := meantBy(entry, s); len(meant) > 0 {
			all = append(all, fmt.Sprintf("%q in the annotation %s matches no release. For the one that waits, write %s",
				entry, fleetv1.AcceptUnverifiedAnnotation, strings.Join(meant, " or ")))
		}
	}
	return all
}

func meantBy(entry string, s model.Series) (releases []string) {
	v, _, _ := strings.Cut(entry, "@")
	hasApplied := func(ro *fleetv1.Rollout) bool { return model.ReleaseID(ro.Spec.Target) == entry }
	if slices.Contains(s.ReleaseIDs(v), entry) || slices.ContainsFunc(s.OwnRollouts, hasApplied) {
		return nil
	}
	for _, step := range s.Policy.Status.Steps {
		// An entry of an older version is only a leftover.
		mayBeMeant := release.MinorNumber(v) < 0 || version.Fits(v, step.Next) || version.OnlyMinor(v)
		if step.Next != "" && mayBeMeant {
			releases = append(releases, model.ReleaseID(s.Target(step.Next)))
		}
	}
	return releases
}

// sharedTemplates skips the clusters that Git declares, whose markers decide which fields change.
func sharedTemplates(in *Input, s model.Series) []string {
	if s.Policy.HasPatchPolicies() { // Its patch policies have the same templates.
		return nil
	}
	declared := model.Declarations(s.Repositories, in.selectedBy(s.Policy))
	direct := filter(in.selectedBy(s.Policy), func(wc *fleetv1.WorkloadCluster) bool { return declared[wc.Name].Repository == nil })
	return model.TemplateMerges(withNewestValues(s), direct)
}

// withNewestValues returns the target of a policy. Its values may give each cluster another template.
func withNewestValues(s model.Series) fleetv1.Target {
	t := s.Policy.Spec.Target
	if !t.HasSteps() {
		return s.Target(t.Version)
	}
	for _, v := range cmp.Or(s.Catalog, &fleetv1.VersionCatalog{}).Status.Versions {
		if values := s.Catalog.ValuesOf(v.Version); len(values) > 0 {
			return t.WithValues(values)
		}
	}
	return t
}

func possibleRollbacks(in *Input, s model.Series) []string {
	return advice.PossibleRollbacks(in.State, s)
}

func partialUpgrades(_ *Input, s model.Series) []string {
	spec := &s.Policy.Spec
	switch settings := spec.Settings(); {
	case !model.Target(spec.Target).Traits().InstallsSnap, settings.Order == fleetv1.OrderWorkersOnly:
	case settings.Order == fleetv1.OrderControlPlaneOnly:
		return []string{"upgrade.order is ControlPlaneOnly, and " + policy.PartialUpgradeWarning}
	case len(s.Calendars) > 0 && settings.WorkersWithin == nil && !settings.FinishInWindow:
		return []string{"a partially upgraded cluster may wait for its next window, and " + policy.PartialUpgradeWarning +
			". upgrade.workersWithin limits that wait"}
	}
	return nil
}

func calendarForAll(in *Input, s model.Series) []string {
	var overridden []string
	for _, name := range model.CommonCalendars(s.Policy, s.Calendars) {
		cal := model.ByName(s.Calendars)[name]
		if cal == nil || cal.Spec.ClusterSelector == nil {
			continue
		}
		selecting := model.SelectingCalendars([]*fleetv1.MaintenanceCalendar{cal}, in.selectedBy(s.Policy))
		if slices.ContainsFunc(selecting, func(names []string) bool { return len(names) == 0 }) {
			overridden = append(overridden, name)
		}
	}
	if slices.Sort(overridden); len(overridden) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("policy %s applies each of its calendars to all its clusters, whatever its clusterSelector, and all must be open at once. "+
		"To apply each only to its own clusters, write calendarsByCluster: [%s] instead", s.Policy.Name, strings.Join(overridden, ", "))}
}

func anyTimeBesideCalendars(in *Input, p *fleetv1.RolloutPolicy) List {
	s := in.Series(p)
	if s.Policy.Spec.AnyTime == nil {
		return nil
	}
	var used, uncovered []string
	clusters := in.selectedBy(s.Policy)
	for i, names := range model.SelectingCalendars(s.Calendars, clusters) {
		if used = append(used, names...); len(names) == 0 {
			uncovered = append(uncovered, clusters[i].Path())
		}
	}
	if slices.Sort(used); len(used) == 0 {
		return nil
	}
	f := Finding{Object: in.name("policy", p)}
	which := policy.JoinNames(slices.Sorted(slices.Values(uncovered))) + ", which no calendar selects,"
	if len(uncovered) == 0 {
		f.Severity = Note
		which = "a cluster that no calendar selects, as after a mistyped label,"
	}
	f.Message = fmt.Sprintf("policy %s upgrades %s at any time. To let such a cluster wait, replace anyTime with calendarsByCluster: [%s]",
		p.Name, which, strings.Join(slices.Compact(used), ", "))
	return List{f}
}

func rollbackAccess(in *Input, policies []*fleetv1.RolloutPolicy) (all List) {
	for _, step := range advice.RollbackAccess(in.withOnly(policies)) {
		message := step.When
		step.When = "To allow that:"
		all = append(all, withSteps("management cluster "+step.Args[0], message, step)...)
	}
	return all
}

// withoutWorkloadAccess omits a registration with None, whose user has accepted that, and a read-only one, which gets the access
// together with upgrades.
func withoutWorkloadAccess(in *Input, p *fleetv1.RolloutPolicy) (all List) {
	if !slices.ContainsFunc(p.Spec.ChecksOf(nil, in.In(p.Namespace).Checks), func(rule fleetv1.PolicyCheck) bool { return rule.Default }) {
		return nil
	}
	seen := map[*fleetv1.ManagementCluster]bool{}
	for _, wc := range in.selectedBy(p) {
		mc := in.registrationOf(wc)
		if seen[mc] || input.IsOffline(mc) || advice.GetsReadByDefault(mc) || mc.Spec.WorkloadAccess != "" {
			continue
		}
		seen[mc] = true
		all = append(all, about("management cluster "+mc.Name, "the hub has no workload access there, so it checks only nodes, and does not stop a "+
			"release that breaks workloads. Register with --workload-access Read and --namespaces, or accept that with None (docs/tasks/checks.md)")...)
	}
	return all
}
