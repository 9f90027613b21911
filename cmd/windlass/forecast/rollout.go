// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/text"
)

// Rollout is a rollout that is planned, or that a hub is running.
type Rollout struct {
	// Policy and Plan define the rollout. Hub holds the objects that the hub would have after committing the plan.
	Policy *fleetv1.RolloutPolicy
	Plan   plan.Plan
	Hub    model.Hub
	// Fleet is the input of policy.Decide.
	Fleet policy.Fleet
	// At is when it was planned.
	At time.Time

	// continued means that Hub has the objects of a hub, and At is when the forecast continues them.
	continued bool
	// initial are the details of the clusters at the first simulation. A series changes their objects later.
	initial map[string]simulate.Details
}

// planned makes and commits the plan of the Rollout of a hub.
func planned(hub model.Hub, at time.Time) (*Rollout, error) {
	p := hub.Policy
	hub, result, err := next.Plan(hub, at)
	if err == nil {
		err = result.CheckUseful()
	}
	if unmatched := outcome.UnmatchedNames(hub.OwnSeries()); err == nil && unmatched.LacksCanary && !hub.Rollout.IsRollback() {
		err = &plan.Error{Reason: policy.ReasonClusterNotFound, Message: strings.Join(unmatched.Never, "; ")}
	}
	if problem := (*plan.Error)(nil); errors.As(err, &problem) {
		return nil, fmt.Errorf("RolloutPolicy %s cannot be planned: %s: %w", p.Name, problem.Reason, problem)
	}
	if err != nil {
		return nil, fmt.Errorf("RolloutPolicy %s: %w", p.Name, err)
	}
	hub.ClusterUpgrades = model.OwnUpgrades(hub)
	r := newRollout(hub, at)
	r.Plan = result
	model.AddDeferrals(&r.Fleet, hub, at)
	r.awaitObstacles()
	return r, nil
}

func newRollout(hub model.Hub, at time.Time) *Rollout {
	fleet := model.Fleet(hub)
	// A forecast may start before its inventory was read, and assumes that the clusters had the same health then. A soak would
	// otherwise count from the time of the inventory.
	for i := range fleet.Clusters {
		if c := &fleet.Clusters[i]; c.HealthSince.After(at) {
			c.HealthSince = at
		}
	}
	if hub.Rollout.IsRollback() { // Without the upgrade that it undoes, which the hub here lacks, it counts as obsolete.
		fleet.Superseded = false
		for i := range fleet.CheckRules { // Its checks are its result, so they have no recovery period.
			fleet.CheckRules[i].ReadOnly = false
		}
	}
	for name, m := range fleet.Members { // Users can preview a policy before they grant access.
		m.Upgrade = true
		fleet.Members[name] = m
	}
	return &Rollout{Policy: hub.Policy, Hub: hub, Fleet: fleet, At: at}
}

// policyIn returns the chosen policy in the namespace of the inventory. A policy without a namespace gets the one of the
// inventory, if there is only one.
func policyIn(objects *model.Snapshot, name string) (*fleetv1.RolloutPolicy, error) {
	p, err := selectPolicy(objects.Policies, name)
	if err != nil {
		return nil, err
	}
	namespaces := namesOf(objects.ManagementClusters, (*fleetv1.ManagementCluster).GetNamespace)
	slices.Sort(namespaces)
	namespaces = slices.Compact(namespaces)
	switch {
	case len(namespaces) == 0:
		return nil, term.HubError(func(flags string) string {
			return "the inventory has no ManagementCluster; add the output of " + term.ForHub("kubectl get", flags) + " mc,wc,cal,fz,vc,checks,crepo -n fleet -o yaml with -f"
		})
	case slices.Contains(namespaces, p.Namespace):
		return p, nil
	case p.Namespace == "" && len(namespaces) == 1:
		p = p.DeepCopy()
		p.Namespace = namespaces[0]
		return p, nil
	}
	return nil, fmt.Errorf("RolloutPolicy %s is in namespace %q, but the inventory is in %s; set metadata.namespace: %s",
		p.Name, p.Namespace, strings.Join(namespaces, ", "), namespaces[0])
}

// Simulation is the result of Simulate.
type Simulation struct {
	simulate.Result
	zone  *time.Location
	waits *waitLog
	// reviewTime is how long the input assumes that a pull request stays open.
	reviewTime time.Duration
	// recording is nil unless the simulation is replayed.
	recording *Recording
}

// prepare completes the input of a simulation.
func (r *Rollout) prepare(in simulate.Input, zone *time.Location) (*Simulation, simulate.Input) {
	if spec := r.Hub.Rollout.Spec; spec.Step {
		in.Step = spec.Target.Version
	}
	t := &Simulation{zone: zone, reviewTime: in.ReviewTime, waits: newWaitLog(r.Fleet, r.namedCalendars(), zone)}
	in.Name = r.Policy.Name
	in.Fleet = r.Fleet
	if r.Hub.Rollout.IsRollback() { // It is not superseded with the other rollouts of its policy, and takes none of their slots.
		in.Name = r.Hub.Rollout.Name
	}
	in.FormatTime = func(at time.Time) string { return text.Time(at.In(zone)) }
	if !in.Quiet {
		in.Watch = t.waits.watch
	}
	settings := r.Policy.Spec.Settings()
	in.MachineTimeout, in.MaxAttempts = settings.Machine.Timeout.Duration, int(settings.Machine.MaxAttempts)
	in.Target = r.Hub.Rollout.Spec.Target.Version
	in.MaxDeferral = settings.DeferralMax.Duration
	if r.initial == nil {
		r.initial = r.details()
	}
	in.Details = r.initial
	if u := r.Policy.Spec.Unreachable; u != nil {
		in.BeforeStart = cluster.BeforeStart(u.BeforeStart)
	}
	return t, in
}

// finish stores the result. A cluster whose wave was complete without it counts for the last one, catch-up.
func (t *Simulation) finish(result simulate.Result) {
	t.Result = result
	for i, c := range t.Clusters {
		complete := policy.First(t.Waves, func(w simulate.WaveResult) bool { return w.Name == c.Wave }).Complete
		if !complete.IsZero() && (c.Began.IsZero() || c.Began.After(complete)) {
			t.Clusters[i].Wave = t.Waves[len(t.Waves)-1].Name
		}
	}
}

// selectPolicy finds the policy by name, or the only one.
func selectPolicy(policies []*fleetv1.RolloutPolicy, name string) (*fleetv1.RolloutPolicy, error) {
	names := slices.Sorted(slices.Values(namesOf(policies, (*fleetv1.RolloutPolicy).GetName)))
	switch {
	case len(policies) == 0:
		return nil, errors.New("there is no RolloutPolicy; add one with -f policy.yaml")
	case slices.Contains(names, name):
		return model.Named(policies, name), nil
	case name != "":
		return nil, fmt.Errorf("there is no RolloutPolicy %q; available: %s", name, strings.Join(names, ", "))
	case len(policies) > 1:
		return nil, fmt.Errorf("there are %d policies: %s; choose one with --policy", len(names), strings.Join(names, ", "))
	}
	return policies[0], nil
}

// namedCalendars returns the calendars that apply because a policy names them, and not through their selectors.
func (r *Rollout) namedCalendars() []string {
	names, _ := r.Policy.Spec.CalendarsOf(r.Hub.Rollout, r.Hub.Calendars)
	for _, p := range r.Hub.PatchPolicies(r.Hub.Policy) {
		common, _ := p.Spec.CalendarsOf(r.Hub.Rollout, r.Hub.Calendars)
		names = slices.Concat(names, common)
	}
	return names
}

// Rollouts plans the rollouts of a policy at a point in time, without regard to running ones. It has one unless it has several versions.
// The name may be empty if there is only one policy. The errors are those that the hub would show on the policy.
func Rollouts(objects *model.Snapshot, name, hubNamespace string, at time.Time) (all []*Rollout, err error) {
	idle := *objects
	idle.Rollouts, idle.ClusterUpgrades = nil, nil
	s, err := NewSeries(&idle, name, hubNamespace, at)
	if err != nil {
		return nil, err
	}
	if !s.chosen().Spec.Target.HasSteps() {
		return []*Rollout{s.steps[0].Rollout}, nil
	}
	o, err := s.Simulate(simulate.Input{Approved: true, Quiet: true}, time.UTC)
	for _, step := range o.Steps {
		if step.Policy == o.Policy {
			all = append(all, step.Rollout)
		}
	}
	return all, err
}

// watch adds a function to those that receive each step of a simulation.
func watch(in *simulate.Input, next func(simulate.Step)) {
	earlier := in.Watch
	in.Watch = func(step simulate.Step) {
		if earlier != nil {
			earlier(step)
		}
		next(step)
	}
}
