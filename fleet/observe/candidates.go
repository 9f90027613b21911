// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package observe converts the hub's objects into the plain values that package policy decides on. It uses no client
// and no clock.
package observe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/check/history"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// unknown is the name under which the inventory counts machines that do not report a value.
const unknown = "unknown"

// Inventory holds the clusters in a namespace that a policy can select.
type Inventory struct {
	Members  map[string]*fleetv1.ManagementCluster
	Clusters []*fleetv1.WorkloadCluster
	// Repositories declare some of the clusters in Git.
	Repositories []*fleetv1.ClusterRepository
	// Upgrades show where the inventory may lag behind a change. They may be nil.
	Upgrades []*fleetv1.ClusterUpgrade
}

// startedAt returns when an upgrade was last started, by the name of a WorkloadCluster.
func (inv Inventory) startedAt() map[string]time.Time {
	all := map[string]time.Time{}
	for _, cu := range inv.Upgrades {
		if name := cu.Spec.WorkloadCluster.Name; cu.Status.StartedAt != nil {
			all[name] = policy.Later(all[name], cu.Status.StartedAt.Time)
		}
	}
	return all
}

// observedBefore reports whether the inventory of a cluster is from before the start of its last upgrade.
func observedBefore(wc *fleetv1.WorkloadCluster, started map[string]time.Time) bool {
	at, found := started[wc.Name]
	return found && !fleetv1.Instant(wc.Status.ObservedTime).After(at)
}

// contradicted returns the names of the WorkloadClusters in which an upgrade found evidence against a version. The
// inventory does not read every source of evidence.
func (inv Inventory) contradicted(target string) map[string]bool {
	all := map[string]bool{}
	for _, cu := range inv.Upgrades {
		if cu.Contradicted() && len(cu.Spec.Owners) > 0 && cu.Spec.Owners[0].Version == target {
			all[cu.Spec.WorkloadCluster.Name] = true
		}
	}
	return all
}

// PlanInput collects everything that the plan of a policy depends on. The error names the invalid field.
func PlanInput(spec *fleetv1.RolloutPolicySpec, target fleetv1.Target, inv Inventory) (plan.Input, error) {
	match, err := newMatcher(spec)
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
	for i := range spec.Waves {
		w, err := waveSpec(i, &spec.Waves[i])
		if err != nil {
			return plan.Input{}, err
		}
		in.Waves = append(in.Waves, w)
	}
	selected, started, contradicted := map[string]bool{}, inv.startedAt(), inv.contradicted(target.Version)
	repos, hosts := indexRepositories(inv.Repositories), NewHosts(inv.Members)
	for _, wc := range match.selected(inv) {
		mc, path := inv.Members[wc.Spec.ManagementCluster], wc.Path()
		selected[path] = true
		c, own := candidateFor(wc, mc, repos.of(wc) != nil, target, in.Order)
		c.Path, c.CanaryMatch, c.WaveMatches = path, match.canary(wc, path), match.waves(wc, path)
		if observedBefore(wc, started) || mayLackRevisions(wc, target, in.Order) {
			c.AtTarget = false
			c.Kubelets = nil
		}
		c.AtTarget = c.AtTarget && !contradicted[wc.Name]
		c.Unchecked, c.Manages = unchecked(wc, spec.Checks), len(hosts.Manages(wc))
		if c.AllowSingleControlPlane = settings.SingleControlPlane.Allows(wc.Status.SingleControlPlaneAllowed); !c.AllowSingleControlPlane {
			c.Refusal = cmp.Or(c.Refusal, restartsInPlace(&wc.Status, own))
		}
		c.DrainNotPermitted = settings.Drain != nil && !canDrain(mc)
		in.Candidates = append(in.Candidates, c)
	}
	in.AbsentCanaries = absentCanaries(spec.Canaries, selected, in.Candidates)
	in.AbsentNames = absentNames(spec, selected)
	if spec.Recovery == fleetv1.RecoveryAutomatic { // Clusters come and go without an edit of the policy.
		if len(in.AbsentCanaries) > 0 && !hasCanary(in.Candidates) {
			in.NoCanaries = true // policy.Decide lets another cluster go first.
		}
		in.AbsentCanaries = nil
		in.AbsentNames = nil
	}
	return in, nil
}

// valuesHash returns plan.Target.Values, through which an approval covers the variables, the images and the values.
func valuesHash(t fleetv1.Target) string {
	if len(t.Values)+len(t.ClusterAPI.VariableList())+len(t.ClusterAPI.ImageList()) == 0 {
		return ""
	}
	return plan.ContentHash(fleetv1.Target{ClusterAPI: t.ClusterAPI, Values: t.Values})
}

// unchecked reports whether a cluster has not passed the checks after its last upgrade, and a policy has such checks.
func unchecked(wc *fleetv1.WorkloadCluster, rules []fleetv1.PolicyCheck) bool {
	_, marked := wc.Annotations[fleetv1.UncheckedAnnotation]
	return marked && slices.ContainsFunc(rules, func(r fleetv1.PolicyCheck) bool { return history.AfterUpgrade(r.At) })
}

// canDrain reports whether nodes of a management cluster can be drained. An agent always has the permissions for that.
func canDrain(mc *fleetv1.ManagementCluster) bool {
	return mc.Spec.Engine == fleetv1.EngineAgent || mc.Status.Engine != nil && mc.Status.Engine.Drain
}

// Text returns the target as it is written into annotations.
func Text(t fleetv1.Target) string { return t.Text() }

// Resolve returns the canonical form of a target, so that equivalent targets never result in different Rollouts. It
// omits default values, expands the version in machine template names, and sets the version that the upgrade must
// reach. For a channel without a version, that is the minor version with which its track starts.
func Resolve(t fleetv1.Target) (fleetv1.Target, error) {
	if t.MinorUpgrade == fleetv1.MinorUpgradeRefuse {
		t.MinorUpgrade = ""
	}
	if t.OnMoved == fleetv1.OnMovedHalt {
		t.OnMoved = ""
	}
	t.ClusterAPI = t.ClusterAPI.ForVersion(t.Version)
	if t.Version != "" || t.Channel == nil {
		return t, nil
	}
	track, _, _ := strings.Cut(*t.Channel, "/")
	minor, _, _ := strings.Cut(track, "-")
	if !version.OnlyMinor(minor) {
		return t, fmt.Errorf("spec.target.version is required, for example v1.33.9, because the track of channel %q does not start with "+
			"a minor version", *t.Channel)
	}
	t.Version = "v" + minor
	return t, nil
}

// waveSpec converts a wave. It repeats the API server's validation, because the object may predate those rules.
func waveSpec(i int, w *fleetv1.Wave) (plan.WaveSpec, error) {
	spec := plan.WaveSpec{Name: w.Name, Rest: value(w.Rest), Percent: int(value(w.Percent))}
	if w.Name == fleetv1.WaveCanaries || w.Name == fleetv1.WaveCatchUp {
		return spec, fmt.Errorf("spec.waves[%d].name: %s is a reserved name; choose another one, for example early", i, w.Name)
	}
	var err error
	if spec.MaxConcurrency, err = amount(w.MaxConcurrency, plan.Amount{Value: 1}); err != nil {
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
func candidate(wc *fleetv1.WorkloadCluster, t plan.Target, order policy.Order) plan.Candidate {
	c := plan.Candidate{
		ID: wc.Name, Member: wc.Spec.ManagementCluster, Unsupported: wc.Status.Unsupported, ClusterClass: wc.Status.ClusterClass,
	}
	if t.Traits().InstallsSnap {
		c.Unsupported = cmp.Or(c.Unsupported, wc.Status.NotInPlace)
	}
	if wc.Status.ObservedTime == nil || wc.Status.ControlPlane == nil {
		return c
	}
	cp := wc.Status.ControlPlane
	c.ControlPlaneReplicas = int(cp.Replicas)
	c.ControlPlaneVersions = versionsOf(*cp, t)
	if t.Traits().KeepsArchitecture {
		c.Architectures = architecturesOf(wc)
	}
	for _, pool := range wc.Status.Pools {
		c.WorkerVersions = append(c.WorkerVersions, versionsOf(pool, t)...)
	}
	c.WorkerVersions, c.Architectures = distinct(c.WorkerVersions), distinct(c.Architectures)
	c.Known, c.Refusal = true, ReplacementRefusal(&wc.Status, t)
	ignoreChosenPatches(&c, cp.Kind, t)
	if len(c.ControlPlaneVersions) == 0 || cp.Replicas == 0 || t.Architecture != "" && len(c.Architectures) == 0 {
		c.Unsupported = cmp.Or(c.Unsupported, "control plane "+cp.Name+" has no machine that reports its version")
	}
	c.AtTarget = c.Unsupported == "" && !slices.Contains(c.Architectures, unknown) && atTarget(wc, t, order)
	c.Carried = carried(wc, t, order)
	if versions := distinct(slices.Concat(c.ControlPlaneVersions, c.WorkerVersions)); c.AtTarget && len(versions) == 1 {
		c.Kubelets = map[string]string{}
		for _, architecture := range c.Architectures {
			c.Kubelets[architecture] = versions[0]
		}
	}
	return c
}

func architecturesOf(wc *fleetv1.WorkloadCluster) []string {
	all := names(wc.Status.ControlPlane.ByArchitecture)
	for _, pool := range wc.Status.Pools {
		all = append(all, names(pool.ByArchitecture)...)
	}
	return all
}

// versionsOf returns the versions of a node group's machines. A machine without a node must not keep other clusters
// from being planned: its own cluster is unhealthy, and waits. The node group's version stands in for it, except where
// in-place upgrades have made that obsolete.
func versionsOf(o fleetv1.OwnerStatus, t plan.Target) []string {
	unreadable := func(text string) bool {
		_, err := version.Parse(text)
		return err != nil
	}
	known := slices.DeleteFunc(names(o.ByKubelet), unreadable)
	if len(known) < len(o.ByKubelet) && (t.Traits().WritesVersion || len(known) == 0) && !unreadable(o.Version) {
		return distinct(append(known, o.Version))
	}
	return known
}

// atTarget reports whether every machine that the order includes is verified: it has the target's release and a
// matching kubelet version, and the cluster is healthy (invariant "Unknown is never success"). The inventory does not
// record when a machine was refreshed, so with refreshedAfter no cluster is at the target.
func atTarget(wc *fleetv1.WorkloadCluster, t plan.Target, order policy.Order) bool {
	healthy := meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.HealthyCondition)
	changing := wc.Status.ClaimedBy != "" // The inventory lags behind an upgrade in progress.
	if !healthy || changing || !t.RefreshedAfter.IsZero() || !hasTemplates(wc, t) {
		return false
	}
	for _, o := range OwnersOf(wc, order) {
		if !hasRelease(o, t) || lacksMachines(o) ||
			!all(o.ByKubelet, func(kubelet string) bool { return version.KubeletFits(kubelet, t.Version) }) ||
			(version.OnlyMinor(t.Version) && len(o.ByKubelet) > 1) {
			return false
		}
	}
	return true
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

// hasRelease reports whether every machine of a node group has the target, apart from its kubelet. When Cluster API replaces
// machines, that means that the group has the target version and no outdated machines.
func hasRelease(o fleetv1.OwnerStatus, t plan.Target) bool {
	if t.Traits().WritesVersion {
		ahead := o.Hosted && all(o.ByKubelet, func(runs string) bool { return version.Newer(runs, t.Version) }) // A release channel upgraded it.
		return (version.SpecFits(o.Version, t.Version) || ahead) && o.Outdated == 0
	}
	return runsSnap(o, t)
}

// OwnersOf returns the node groups that an order includes, in upgrade order.
func OwnersOf(wc *fleetv1.WorkloadCluster, order policy.Order) []fleetv1.OwnerStatus {
	var owners []fleetv1.OwnerStatus
	if order != policy.WorkersOnly && wc.Status.ControlPlane != nil {
		owners = append(owners, *wc.Status.ControlPlane)
	}
	if order != policy.ControlPlaneOnly {
		owners = append(owners, wc.Status.Pools...)
	}
	return owners
}

func all(counts []fleetv1.VersionCount, ok func(string) bool) bool {
	return !slices.ContainsFunc(counts, func(c fleetv1.VersionCount) bool { return !ok(c.Name) })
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

// lacksMachines reports whether machines of a node group do not exist yet, so that their version is unknown. The conditions of a paused
// Cluster do not show that. A provider decides the size of a hosted control plane, and may decide that of a MachinePool.
func lacksMachines(o fleetv1.OwnerStatus) bool {
	missing := o.Replicas
	for _, kubelet := range o.ByKubelet {
		missing -= kubelet.Count
	}
	return missing > 0 && !o.Hosted && o.Kind != "MachinePool"
}
