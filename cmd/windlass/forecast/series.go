// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/replay"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/fleet/report"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// Series simulates a policy with several versions, and the policies that it follows. The hub's own code decides which rollout starts.
type Series struct {
	// HubFlags are those of each Rollout.
	HubFlags string

	objects      *files.Objects
	hubNamespace string
	// policies are copies, those that are followed first.
	policies []*fleetv1.RolloutPolicy
	catalogs []*fleetv1.VersionCatalog
	inv      observe.Inventory
	steps    []*seriesStep
	// overlapping are the steps since the last instant at which none was running. They are simulated together.
	overlapping []*seriesStep
	in          simulate.Input
	zone        *time.Location
	now         time.Time
	// recording is nil unless the simulation is recorded.
	recording *replay.Replay
}

type seriesStep struct {
	*Rollout

	simulation *Simulation
}

func (s *seriesStep) ended() bool { return s.Hub.Rollout.Status.EndedAt != nil }

// HasSteps reports whether the chosen policy has several versions.
func HasSteps(objects *files.Objects, name string) bool {
	p, err := selectPolicy(objects.Policies, name)
	return err == nil && p.Spec.Target.HasSteps()
}

// NewSeries prepares the simulation of a policy for which HasSteps is true. It starts without rollouts, regardless of those on the hub.
func NewSeries(objects *files.Objects, name, hubNamespace string, at time.Time) (*Series, error) {
	p, err := policyIn(objects, name)
	if err != nil {
		return nil, err
	}
	s := &Series{objects: objects, hubNamespace: hubNamespace, inv: inventory(objects, p.Namespace), now: at}
	for namespace := p.Namespace; p != nil && s.policy(p.Name) == nil; {
		own := p.DeepCopy()
		own.Namespace, own.UID, own.Status = namespace, types.UID(p.Name), fleetv1.RolloutPolicyStatus{Excluded: p.Status.Excluded, Verified: p.Status.Verified}
		s.policies = slices.Insert(s.policies, 0, own)
		p = findByName(inNamespaces(objects.Policies, namespace), cmp.Or(p.Spec.Target.Follow, &fleetv1.Follow{}).After)
	}
	s.catalogs = catalogsAt(objects, s.policies[0].Namespace, at)
	return s, checkInventory(s.inv)
}

// Rollouts returns the rollouts of a policy, which has one unless it has several versions.
func Rollouts(objects *files.Objects, name, hubNamespace string, at time.Time) (all []*Rollout, err error) {
	if !HasSteps(objects, name) {
		r, err := New(objects, name, hubNamespace, at)
		return []*Rollout{r}, err
	}
	s, err := NewSeries(objects, name, hubNamespace, at)
	if err != nil {
		return nil, err
	}
	o, err := s.Simulate(simulate.Input{Approved: true, Quiet: true}, time.UTC)
	for _, step := range o.Steps {
		if step.Policy == o.Policy {
			all = append(all, step.Rollout)
		}
	}
	return all, err
}

func findByName[T metav1.Object](all []T, name string) (found T) {
	if i := slices.IndexFunc(all, func(o T) bool { return o.GetName() == name }); i >= 0 {
		return all[i]
	}
	return found
}

func (s *Series) policy(name string) *fleetv1.RolloutPolicy { return findByName(s.policies, name) }

func (s *Series) seriesOf(p *fleetv1.RolloutPolicy) observe.Series {
	f := cmp.Or(p.Spec.Target.Follow, &fleetv1.Follow{})
	series := observe.Series{Policy: p, Catalog: findByName(s.catalogs, f.Catalog), After: s.policy(f.After), Inventory: s.inv}
	for _, step := range s.steps {
		if step.Policy == p {
			series.Rollouts = append(series.Rollouts, step.Hub.Rollout)
		}
	}
	return series
}

// Simulate runs until nothing more happens. Only Until, Events, Approved, Brief and Quiet of the input are used.
func (s *Series) Simulate(in simulate.Input, zone *time.Location) (SeriesSummary, error) {
	in.From, in.Until = s.now, cmp.Or(in.Until, s.now.AddDate(1, 0, 0))
	s.in, s.zone = in, zone
	events := slices.SortedStableFunc(slices.Values(in.Events), func(a, b simulate.Event) int { return a.At.Compare(b.At) })
	for {
		for ; len(events) > 0 && !events[0].At.After(s.now); events = events[1:] {
			s.applyToCatalogs(events[0])
		}
		s.finishSteps()
		next, err := s.startSteps()
		if err != nil {
			return SeriesSummary{}, err
		}
		if s.recording != nil {
			s.recording.SetPolicies(s.now, s.policies, s.catalogs)
		}
		if len(events) > 0 {
			next = policy.Earlier(next, events[0].At)
		}
		for _, step := range s.overlapping {
			if !step.ended() {
				next = policy.Earlier(next, step.simulation.EndedAt)
			}
		}
		if next.IsZero() || next.After(in.Until) {
			return s.summary(), nil
		}
		s.now = next
	}
}

func (s *Series) applyToCatalogs(e simulate.Event) {
	for _, c := range s.catalogs {
		switch {
		case e.Name != "" && e.Name != c.Name:
		case e.Kind == simulate.ReleasePublished:
			c.Status.Versions = observe.WithListed(c, []string{e.Version}, e.At)
		case e.Kind == simulate.ReleaseBlocked:
			c.Spec.Versions = append(c.Spec.Versions, fleetv1.ListedVersion{Version: e.Version, Blocked: true})
		}
	}
}

// startSteps starts the rollouts that are due, and returns when a policy changes next without an event.
func (s *Series) startSteps() (next time.Time, err error) {
	for _, p := range s.policies {
		for p.Spec.Target.HasSteps() {
			series := s.seriesOf(p)
			d := observe.NextSteps(series, s.now)
			if p.Status = report.Steps(series, d, s.now); d.Problem.Reason != "" {
				return next, fmt.Errorf("RolloutPolicy %s: %s", p.Name, d.Problem.Message)
			}
			if d.Start == nil {
				if d.Recheck.After(s.now) {
					next = policy.Earlier(next, d.Recheck)
				}
				break
			}
			if err := s.start(series, *d.Start); err != nil {
				return next, err
			}
		}
	}
	return next, nil
}

func (s *Series) start(series observe.Series, spec fleetv1.RolloutSpec) error {
	hub := hubOf(s.objects, series.Policy, spec.Target, s.hubNamespace)
	name := fmt.Sprintf("%s-%d", series.Policy.Name, spec.Number)
	hub.Rollout.Name, hub.Rollout.UID, hub.Rollout.Spec = name, types.UID(name), spec
	hub.Catalog, hub.Rollouts, hub.Upgrades = series.Catalog, series.Rollouts, s.inv.Upgrades
	r, err := planned(hub, s.inv, s.now)
	if err != nil {
		return fmt.Errorf("the step to %s: %w", spec.Target.Version, err)
	}
	s.inv.Upgrades = slices.Concat(s.inv.Upgrades, r.Hub.Upgrades)
	if !slices.ContainsFunc(s.overlapping, func(step *seriesStep) bool { return !step.ended() }) {
		s.overlapping = nil
	}
	r.HubFlags = s.HubFlags
	step := &seriesStep{Rollout: r}
	s.steps, s.overlapping = append(s.steps, step), append(s.overlapping, step)
	s.simulateOverlapping()
	return nil
}

// simulateOverlapping repeats the simulation with one more step, which changes nothing before its start.
func (s *Series) simulateOverlapping() {
	var inputs []simulate.Input
	for i, step := range s.overlapping {
		in := s.in
		if in.From, in.Events = step.At, nil; i == 0 {
			in.Events = slices.DeleteFunc(slices.Clone(s.in.Events), func(e simulate.Event) bool {
				return e.Kind == simulate.ReleasePublished || e.At.Before(step.At) && !e.Lasts()
			})
		}
		if step.simulation, in = step.prepare(in, s.zone); s.recording != nil {
			in = step.simulation.record(step.Rollout, in)
		}
		inputs = append(inputs, in)
	}
	for i, result := range simulate.RunAll(inputs) {
		s.overlapping[i].simulation.finish(result)
	}
}

// finishSteps records the steps that have ended, as the hub would.
func (s *Series) finishSteps() {
	for _, step := range s.overlapping {
		t, ro := step.simulation, step.Hub.Rollout
		if step.ended() || t.EndedAt.IsZero() || t.EndedAt.After(s.now) {
			continue
		}
		ro.Status.Phase, ro.Status.EndedAt = fleetv1.RolloutPhase(t.Phase), fleetv1.WholeSeconds(t.EndedAt)
		upgraded := map[string]bool{}
		for i, c := range t.Clusters {
			cu := step.Hub.Upgrades[i]
			if cu.Status.Phase, cu.Status.Settled = fleetv1.UpgradePhase(c.Phase), true; c.Phase == policy.Succeeded {
				upgraded[cu.Spec.WorkloadCluster.Name], ro.Status.Done = true, ro.Status.Done+1
			}
		}
		s.inv.Clusters = slices.Clone(s.inv.Clusters)
		for i, wc := range s.inv.Clusters {
			if upgraded[wc.Name] {
				s.inv.Clusters[i] = atTarget(wc, ro.Spec.Target, policy.Order(step.Policy.Spec.Settings().Order))
			}
		}
	}
}

// atTarget returns a cluster as it is after its upgrade.
func atTarget(before *fleetv1.WorkloadCluster, target fleetv1.Target, order policy.Order) *fleetv1.WorkloadCluster {
	wc, t := before.DeepCopy(), observe.Target(target)
	upgrade := func(o *fleetv1.OwnerStatus) {
		o.MachineTemplate = cmp.Or(observe.NewTemplate(&before.Status, *o, t), o.MachineTemplate)
		if o.ByKubelet, o.Outdated = []fleetv1.VersionCount{{Name: t.Version, Count: o.Replicas}}, 0; t.Traits().WritesVersion {
			o.Version = t.Version
		} else {
			o.ByRelease = []fleetv1.VersionCount{{Name: t.Text, Count: o.Replicas}}
		}
	}
	if order != policy.WorkersOnly {
		upgrade(wc.Status.ControlPlane)
	}
	for i := 0; order != policy.ControlPlaneOnly && i < len(wc.Status.Pools); i++ {
		upgrade(&wc.Status.Pools[i])
	}
	if wc.Status.ClusterClass != "" {
		wc.Status.ClusterClass = cmp.Or(t.ClusterClass, wc.Status.ClusterClass)
	}
	return wc
}

// ReadEvents is Rollout.ReadEvents for all steps.
func (s *Series) ReadEvents(path string) ([]simulate.Event, error) {
	all := &Rollout{Policy: &fleetv1.RolloutPolicy{}, catalogs: s.catalogs, Fleet: policy.Fleet{Members: map[string]policy.Member{}}}
	for _, wc := range s.inv.Clusters {
		all.Fleet.Clusters, all.Fleet.Members[wc.Spec.ManagementCluster] = append(all.Fleet.Clusters, policy.Cluster{Path: wc.Path()}), policy.Member{}
	}
	for _, f := range s.objects.Freezes {
		all.Fleet.Freezes = append(all.Fleet.Freezes, policy.Freeze{Name: f.Name})
	}
	all.Fleet.Waves = []policy.Wave{{Name: fleetv1.WaveCanaries}, {Name: fleetv1.WaveCatchUp}}
	for _, p := range s.policies {
		all.Policy.Spec.Checks = append(all.Policy.Spec.Checks, p.Spec.Checks...)
		for _, w := range p.Spec.Waves {
			all.Fleet.Waves = append(all.Fleet.Waves, policy.Wave{Name: w.Name})
		}
	}
	return all.ReadEvents(path)
}
