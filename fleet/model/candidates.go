// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

// unknown is the name under which the inventory counts machines that do not report a value.
const unknown = release.Unreported

// planInput implements release.Resolver.Input. The error names the invalid field.
func (c *converter) planInput(target fleetv1.Target, clusters []*release.Workload) (plan.Input, error) {
	spec, members := &c.series.Policy.Spec, c.series.Members
	match, err := c.match()
	if err != nil {
		return plan.Input{}, err
	}
	settings, traits := spec.Upgrade.Settings(), Method(target.ClusterAPI).Traits()
	in := plan.Input{
		Target:                  Target(target),
		Order:                   policy.Order(settings.Order),
		AllowSingleControlPlane: settings.SingleControlPlane == fleetv1.SingleControlPlaneAllow || traits.Surges,
		AllowManagedTopology:    settings.ManagedTopology == fleetv1.ManagedTopologyAllow || traits.SupportsClusterClass,
		NoCanaries:              value(spec.Canaries.None),
	}
	in.Target.Values = valuesHash(target)
	for i, own := range spec.WavesOrDefault() {
		w, err := waveSpec(i, &own)
		if err != nil {
			return plan.Input{}, err
		}
		in.Waves = append(in.Waves, w)
	}
	selected, hosts := make(map[string]bool, len(clusters)), NewHosts(members)
	in.Candidates = slices.Grow(in.Candidates, len(clusters))
	for _, w := range clusters {
		wc := c.cluster(w)
		mc := members[wc.Spec.ManagementCluster]
		selected[w.Path] = true
		next, own := candidateFor(w, wc, mc, target)
		if next.Refusal.Reason == policy.ReasonVariableRefused {
			next, own = candidateFor(w, c.series.WithPublishedImages(wc, target), mc, target)
		}
		next.CanaryMatch = match.canary(wc, w.Path)
		next.WaveMatches = match.waves(wc, w.Path)
		next.Manages = len(hosts.Manages(wc))
		next.DrainNotPermitted = settings.Drain != nil && !CanDrain(mc)
		next.AllowSingleControlPlane = settings.SingleControlPlane.Allows(wc.Status.SingleControlPlaneAllowed)
		if !next.AllowSingleControlPlane {
			next.Refusal = cmp.Or(next.Refusal, restartsInPlace(&wc.Status, own))
		}
		in.Candidates = append(in.Candidates, next)
	}
	c.addAbsent(&in, selected)
	return in, nil
}

// addAbsent adds the clusters that the policy omits, and its names that match no selected cluster.
func (c *converter) addAbsent(in *plan.Input, selected map[string]bool) {
	spec := &c.series.Policy.Spec
	for _, wc := range c.series.Omitted() {
		in.Omitted = append(in.Omitted, wc.Path())
	}
	if len(in.Candidates) > 0 || len(in.Omitted) == 0 { // Otherwise the clusters lack a ClusterRepository, and other canaries would not help.
		in.AbsentCanaries = absentCanaries(spec.Canaries, selected, in.Candidates)
	}
	in.AbsentNames = missing(absentNames(spec, selected), set(in.Omitted))
	if !spec.RecoversAutomatically(nil) {
		return
	}
	// Clusters come and go without an edit of the policy.
	in.AbsentNames = nil
	if len(in.AbsentCanaries) > 0 && !hasCanary(in.Candidates) {
		if isFirstMinorUpgrade(in) && len(spec.PatchedBy) == 0 { // With patchedBy, staging goes first anyway.
			return
		}
		in.NoCanaries = true // policy.Decide lets another cluster go first.
	}
	in.AbsentCanaries = nil
}

// isFirstMinorUpgrade reports whether a plan would take clusters to a minor version that no selected cluster runs.
func isFirstMinorUpgrade(in *plan.Input) bool {
	hasMinor := func(minor int) bool {
		return slices.ContainsFunc(in.Candidates, func(c plan.Candidate) bool {
			return slices.ContainsFunc(c.ControlPlaneVersions, func(v string) bool { return release.MinorNumber(v) == minor })
		})
	}
	target := release.MinorNumber(in.Target.Version)
	return in.Target.MinorUpgrade && hasMinor(target-1) && !hasMinor(target)
}

// valuesHash returns plan.Target.Values, through which an approval covers the variables, the images and the values.
func valuesHash(t fleetv1.Target) string {
	if len(t.Values)+len(t.ClusterAPI.VariableList())+len(t.ClusterAPI.ImageList()) == 0 {
		return ""
	}
	return plan.ContentHash(fleetv1.Target{ClusterAPI: t.ClusterAPI, Values: t.Values})
}

// CanDrain reports whether nodes of a management cluster can be drained. An agent always has the permissions for that.
func CanDrain(mc *fleetv1.ManagementCluster) bool {
	return mc.Spec.Engine == fleetv1.EngineAgent || mc.Status.Engine != nil && mc.Status.Engine.Drain
}

// waveSpec converts a wave. It repeats the API server's validation, because the object may predate those rules.
func waveSpec(i int, w *fleetv1.Wave) (plan.WaveSpec, error) {
	spec := plan.WaveSpec{Name: w.Name, Rest: value(w.Rest), Percent: int(value(w.Percent))}
	if w.Name == fleetv1.WaveCanaries || w.Name == fleetv1.WaveCatchUp {
		return spec, fmt.Errorf("spec.waves[%d].name: %s is a reserved name; choose another one, for example early", i, w.Name)
	}
	var err error
	if spec.MaxConcurrency, err = concurrencyOf(w); err != nil {
		return spec, fmt.Errorf("spec.waves[%d].maxConcurrency: %w", i, err)
	}
	if spec.MaxConcurrency.Value == 0 {
		return spec, fmt.Errorf("spec.waves[%d].maxConcurrency: %s would upgrade nothing; it must be, for example, 2 or 25%%", i, spec.MaxConcurrency)
	}
	if spec.MaxFailures, err = amount(w.MaxFailures, plan.Amount{}); err != nil {
		return spec, fmt.Errorf("spec.waves[%d].maxFailures: %w", i, err)
	}
	return spec, nil
}

func concurrencyOf(w *fleetv1.Wave) (plan.Amount, error) {
	a, err := amount(w.MaxConcurrency, plan.Amount{Value: 1})
	a.Least = w.MinConcurrency
	return a, err
}

// amount parses an integer or a percentage. Any other string is an error, even a numeric one
// (invariant "No implicit widening").
func amount(v *intstr.IntOrString, otherwise plan.Amount) (plan.Amount, error) {
	if v == nil {
		return otherwise, nil
	}
	if v.Type == intstr.String && !strings.HasSuffix(v.StrVal, "%") {
		return plan.Amount{}, fmt.Errorf("%q must be a number or a percentage, for example 2 or 25%%", v.StrVal)
	}
	return plan.ParseAmount(v.String())
}

// candidate converts a selected cluster, except for the fields that depend on the policy's selectors.
func candidate(w *release.Workload, wc *fleetv1.WorkloadCluster, t plan.Target) plan.Candidate {
	c := plan.Candidate{
		ID: w.ID, Path: w.Path, Member: wc.Spec.ManagementCluster, Unsupported: wc.Status.Unsupported, ClusterClass: wc.Status.ClusterClass,
		Unchecked: w.Unchecked,
	}
	if t.Traits().InstallsSnap {
		c.Unsupported = cmp.Or(c.Unsupported, wc.Status.NotInPlace)
	}
	if wc.Status.ObservedTime == nil || wc.Status.ControlPlane == nil {
		return c
	}
	cp := wc.Status.ControlPlane
	c.ControlPlaneReplicas = int(cp.Replicas)
	c.ControlPlaneVersions, c.WorkerVersions = w.VersionsFor(t)
	if t.Traits().KeepsArchitecture {
		c.Architectures = w.Architectures
	}
	c.Known = true
	c.Refusal = ReplacementRefusal(&wc.Status, t)
	if t.Traits().WritesVersion && capi.ProviderOf(cp.Kind).ChoosesPatch {
		c.ControlPlaneVersions = release.WithoutChosenPatches(c.ControlPlaneVersions, t.Version)
		c.WorkerVersions = release.WithoutChosenPatches(c.WorkerVersions, t.Version)
	}
	if len(c.ControlPlaneVersions) == 0 || cp.Replicas == 0 || t.Architecture != "" && len(c.Architectures) == 0 {
		c.Unsupported = cmp.Or(c.Unsupported, "control plane "+cp.Name+" has no machine that reports its version")
	}
	return c
}

// hasTemplates reports whether a cluster uses the target's ClusterClass, if the target names one. For a cluster without
// a ClusterClass, it reports whether the node groups use the target's machine templates.
func hasTemplates(wc *fleetv1.WorkloadCluster, t plan.Target) bool {
	if wc.Status.ClusterClass != "" {
		return t.ClusterClass == "" || wc.Status.ClusterClass == t.ClusterClass
	}
	changes := func(o fleetv1.OwnerStatus) bool { return NewTemplate(&wc.Status, o, t) != "" }
	return (wc.Status.ControlPlane == nil || !changes(*wc.Status.ControlPlane)) && !slices.ContainsFunc(wc.Status.Pools, changes)
}

// NodeGroupsOf returns the node groups that an order includes, in upgrade order.
func NodeGroupsOf(wc *fleetv1.WorkloadCluster, order policy.Order) []fleetv1.OwnerStatus {
	var groups []fleetv1.OwnerStatus
	if order != policy.WorkersOnly && wc.Status.ControlPlane != nil {
		groups = append(groups, *wc.Status.ControlPlane)
	}
	if order != policy.ControlPlaneOnly {
		groups = append(groups, wc.Status.Pools...)
	}
	return groups
}

func names(counts []fleetv1.VersionCount) []string {
	list := make([]string, 0, len(counts))
	for _, c := range counts {
		list = append(list, c.Name)
	}
	slices.Sort(list)
	return list
}

func distinct(list []string) []string {
	slices.Sort(list)
	return slices.Compact(list)
}

func hasCanary(candidates []plan.Candidate) bool {
	return slices.ContainsFunc(candidates, func(c plan.Candidate) bool { return c.CanaryMatch })
}

func absentCanaries(c fleetv1.Canaries, selected map[string]bool, candidates []plan.Candidate) []string {
	absent := missing(c.Names, selected)
	if c.Selector != nil && !hasCanary(candidates) {
		absent = append(absent, "selector "+metav1.FormatLabelSelector(c.Selector))
	}
	return absent
}

func absentNames(spec *fleetv1.RolloutPolicySpec, selected map[string]bool) []string {
	absent := missing(spec.Clusters.Names, selected)
	for i := range spec.Waves {
		absent = append(absent, missing(spec.Waves[i].Names, selected)...)
	}
	return distinct(absent)
}

func missing(names []string, selected map[string]bool) []string {
	var absent []string
	for _, name := range names {
		if !selected[name] {
			absent = append(absent, name)
		}
	}
	return absent
}
