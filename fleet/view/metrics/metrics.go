// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package metrics exports the fleet's Prometheus metrics. They are computed from the hub's caches on each scrape, so a
// series disappears with its object. Their number grows with policies and management clusters, not with clusters.
package metrics

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
)

var all []*prometheus.Desc

// metric declares a metric whose first label is the namespace.
func metric(name, help string, labels ...string) *prometheus.Desc {
	d := prometheus.NewDesc("windlass_"+name, help, append([]string{"namespace"}, labels...), nil)
	all = append(all, d)
	return d
}

// The metrics of a policy describe its newest Rollout, or the newest of each step.
var (
	clusters     = metric("clusters", "Clusters of a rollout's wave by their state.", "policy", "wave", "state")
	waiting      = metric("clusters_waiting", "Waiting clusters of a rollout, by reason (docs/status.md).", "policy", "reason")
	allowed      = metric("clusters_allowed", "Clusters of a rollout whose machines may start now.", "policy")
	behind       = metric("clusters_behind", "Clusters that a policy selects and that lack its target or a release of its catalog.", "policy")
	lackingSince = metric("clusters_behind_since_timestamp_seconds", "Since when a cluster of a policy has lacked a published patch release or image.", "policy")
	machines     = metric("machines", "Machines of a rollout by their state.", "policy", "state")
	phase        = metric("rollout_phase", "1 for the phase of a policy's newest rollout.", "policy", "rollout", "phase")
	needsAction  = metric("rollout_needs_person", "1 if a rollout requires action.", "policy", "rollout", "reason")
	required     = metric("actions_required", "Required actions, by the kind of their object. `EndOfLife` counts for each policy that shares it.", "kind", "policy", "reason")
	eta          = metric("rollout_predicted_end_timestamp_seconds", "When the last wave of a rollout is expected to complete.", "policy", "rollout")
	checks       = metric("check_results", "Clusters of a running rollout by the latest result of each check.", "policy", "check", "at", "result")
	ready        = metric("member_ready", "1 if a management cluster is ready.", "member", "reason")
	lastResponse = metric("member_last_answer_timestamp_seconds", "When a management cluster last responded, to within five minutes.", "member")
	expiry       = metric("member_credential_expiry_timestamp_seconds", "When the credential for a management cluster expires.", "member")
	renewing     = metric("member_credential_renewing", "1 if the hub renews the credential on schedule, 0 if that fails (spec.renewToken).", "member")
	open         = metric("calendar_open", "1 if maintenance is allowed in all time zones of a calendar, 0.5 if in some.", "calendar")
	nextWindow   = metric("calendar_next_opening_timestamp_seconds", "When a calendar opens next in any time zone.", "calendar")
	duration     = metric("machine_duration_seconds", "How long machines of a rollout took from their first attempt until they were verified.", "policy")

	totals = metric("fleet_clusters", "Clusters by figure, such as behind or broken, as the CLI and the dashboard count them (docs/status.md). Figures overlap.", "figure")
	states = metric("fleet_cluster_states", "Clusters by state, such as Broken or UpToDate (docs/status.md). The states add up to the fleet.", "state")

	versionClusters = metric("version_clusters", "Clusters whose oldest kubelet has a version.", "catalog", "version")
	patchesBehind   = metric("version_patches_behind", "Patches between a version in use and the newest one that is not blocked.", "catalog", "version")
	endOfLife       = metric("version_end_of_life_timestamp_seconds", "When the minor version of a version in use reaches its end of life.", "catalog", "version")
	catalogReady    = metric("catalog_ready", "1 if the last read of the sources of a VersionCatalog has succeeded.", "catalog")

	leader = prometheus.NewDesc("windlass_leader", "1 if this replica is the leader. Other replicas export no other Windlass metrics.", nil, nil)
)

// buckets are the histogram buckets for machine durations, in seconds.
var buckets = []float64{60, 120, 300, 600, 1200, 1800, 3600, 7200}

// Collector computes the metrics from the hub's caches.
type Collector struct {
	Hub client.Reader
	// Elected is closed when this replica becomes the leader.
	Elected <-chan struct{}
	// Clock defaults to the real one.
	Clock clock.PassiveClock
}

// Describe implements prometheus.Collector.
func (c *Collector) Describe(to chan<- *prometheus.Desc) {
	to <- leader
	kube.PanicsTotal.Describe(to)
	for _, d := range all {
		to <- d
	}
}

// Collect implements prometheus.Collector.
func (c *Collector) Collect(to chan<- prometheus.Metric) {
	select {
	case <-c.Elected:
	default:
		to <- prometheus.MustNewConstMetric(leader, prometheus.GaugeValue, 0)
		return
	}
	to <- prometheus.MustNewConstMetric(leader, prometheus.GaugeValue, 1)
	kube.MetricsComponent.Guard("the fleet", func() { c.collectFleet(to) })
	kube.PanicsTotal.Collect(to)
}

func (c *Collector) collectFleet(to chan<- prometheus.Metric) {
	f, err := hubstate.Read(context.Background(), c.Hub, hubstate.Scope{With: hubstate.Rollouts | hubstate.CheckRuns})
	if err != nil {
		to <- prometheus.NewInvalidMetric(leader, err)
		return
	}
	for _, m := range seriesOf(f, cmp.Or[clock.PassiveClock](c.Clock, clock.RealClock{}).Now()) {
		to <- m
	}
}

type series []prometheus.Metric

func (s *series) add(d *prometheus.Desc, value float64, labels ...string) {
	*s = append(*s, prometheus.MustNewConstMetric(d, prometheus.GaugeValue, value, labels...))
}

// at adds a timestamp, unless it is unset.
func (s *series) at(d *prometheus.Desc, t *metav1.Time, labels ...string) {
	if t != nil && !t.IsZero() {
		s.add(d, float64(t.Unix()), labels...)
	}
}

func seriesOf(f *hubstate.State, now time.Time) []prometheus.Metric {
	var s series
	for _, mc := range f.ManagementClusters {
		s.member(mc)
	}
	for _, mcal := range f.Calendars {
		s.calendar(mcal)
	}
	for _, p := range f.Policies {
		kube.MetricsComponent.Guard("RolloutPolicy "+p.Namespace+"/"+p.Name, func() { s.policy(f, p, now) })
	}
	kube.MetricsComponent.Guard("versions", func() { s.versions(f, now) })
	kube.MetricsComponent.Guard("totals", func() { s.totals(status.Of(f, now)) })
	kube.MetricsComponent.Guard("required actions", func() { s.required(f, now) })
	return s
}

func (s *series) policy(f *hubstate.State, p *fleetv1.RolloutPolicy, now time.Time) {
	s.at(lackingSince, &metav1.Time{Time: f.Series(p).LackingSince(now)}, p.Namespace, p.Name)
	if p.Status.Outdated != nil {
		s.add(behind, float64(*p.Status.Outdated), p.Namespace, p.Name)
	}
	if r := newest(f, p); r != nil {
		s.rollout(f, r)
		s.checks(r, f.CheckRuns)
	}
}

func (s *series) totals(fleet *status.Fleet) {
	byNamespace := map[string][]*status.Cluster{}
	for _, c := range fleet.Clusters {
		byNamespace[c.Namespace] = append(byNamespace[c.Namespace], c)
	}
	for namespace, all := range byNamespace {
		for figure, n := range status.TotalsOf(all) {
			s.add(totals, float64(n), namespace, string(figure))
		}
		counts := status.StatesOf(all)
		for _, state := range status.States {
			s.add(states, float64(counts[state]), namespace, string(state))
		}
	}
}

func (s *series) member(mc *fleetv1.ManagementCluster) {
	is, reason := 0.0, fleetv1.ConnectingReason
	if c := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.ReadyCondition); c != nil {
		reason = c.Reason
		if c.Status == metav1.ConditionTrue {
			is = 1
		}
	}
	s.add(ready, is, mc.Namespace, mc.Name, reason)
	s.at(lastResponse, mc.Status.LastProbeTime, mc.Namespace, mc.Name)
	s.at(expiry, mc.Status.CredentialExpiry, mc.Namespace, mc.Name)
	if mc.Spec.RenewToken {
		onSchedule := 1.0
		if meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.CredentialExpiresCondition) {
			onSchedule = 0
		}
		s.add(renewing, onSchedule, mc.Namespace, mc.Name)
	}
}

func (s *series) calendar(c *fleetv1.MaintenanceCalendar) {
	is := map[fleetv1.CalendarOpen]float64{fleetv1.CalendarIsOpen: 1, fleetv1.CalendarIsPartlyOpen: 0.5}[c.Status.Open]
	s.add(open, is, c.Namespace, c.Name)
	var first *metav1.Time
	for _, z := range c.Status.Zones {
		if len(z.Next) > 0 && (first == nil || z.Next[0].OpensAt.Before(first)) {
			first = &z.Next[0].OpensAt
		}
	}
	s.at(nextWindow, first, c.Namespace, c.Name)
}

// run is the newest Rollout of a policy, with the newest Rollout of each step, and their ClusterUpgrades.
type run struct {
	*fleetv1.Rollout

	current  []*fleetv1.Rollout
	upgrades []*fleetv1.ClusterUpgrade
}

// newest returns the last Rollouts of a policy, or nil if it has none.
func newest(f *hubstate.State, p *fleetv1.RolloutPolicy) *run {
	r := &run{Rollout: f.Latest(p.Namespace, p.Name)}
	if r.Rollout == nil {
		return nil
	}
	for _, ro := range f.Rollouts {
		if ro.Namespace == p.Namespace && ro.Spec.Policy.Name == p.Name && f.IsCurrent(ro) {
			r.current, r.upgrades = append(r.current, ro), append(r.upgrades, f.UpgradesIn(ro)...)
		}
	}
	return r
}

// required adds the items that windlass status lists.
func (s *series) required(f *hubstate.State, now time.Time) {
	counts, rollouts := map[[4]string]int{}, map[[4]string]bool{}
	for _, item := range advice.Required(f, now) {
		counts[[4]string{item.Namespace, item.Kind, item.Policy, item.Reason}]++
		if item.Reason == "EndOfLife" { // Its policies share one item, and alerts may select any of them.
			for _, name := range item.OtherPolicies {
				counts[[4]string{item.Namespace, item.Kind, name, item.Reason}]++
			}
		}
		if item.Kind == "Rollout" && f.Rollout(item.Namespace, item.Name).Status.EndedAt == nil {
			rollouts[[4]string{item.Namespace, item.Policy, item.Name, item.Reason}] = true
		}
	}
	for labels, n := range counts {
		s.add(required, float64(n), labels[:]...)
	}
	for labels := range rollouts {
		s.add(needsAction, 1, labels[:]...)
	}
}

func (s *series) rollout(f *hubstate.State, r *run) {
	of, counts := r.Spec.Policy.Name, map[[2]string]int32{}
	for _, ro := range r.current {
		s.add(phase, 1, ro.Namespace, of, ro.Name, string(ro.Status.Phase))
		for _, cu := range f.UpgradesIn(ro) {
			if cu.Status.AwaitedProposal() != nil {
				counts[[2]string{cu.Spec.Wave, stateOfProposal(cu)}]--
				counts[[2]string{cu.Spec.Wave, "proposed"}]++
			}
			if cu.Status.Phase == fleetv1.UpgradeFailed && f.Recovered(ro, cu) {
				counts[[2]string{cu.Spec.Wave, "failed"}]--
				counts[[2]string{cu.Spec.Wave, "succeeded"}]++
			}
		}
		if ro.Status.Phase != fleetv1.RolloutHalted {
			s.at(eta, ro.Status.ETA, ro.Namespace, of, ro.Name)
		}
		catchesUp := slices.ContainsFunc(ro.Status.Waves, func(w fleetv1.WaveStatus) bool { return w.Name == fleetv1.WaveCatchUp })
		for _, w := range ro.Status.Waves {
			if catchesUp && w.ClosedAt != nil && w.Name != fleetv1.WaveCatchUp {
				w.Deferred = 0 // The wave keeps that count, although catch-up has those clusters now.
			}
			for state, n := range map[string]int32{
				"succeeded": w.Succeeded, "failed": w.Failed, "active": w.Active, "pending": w.Pending, "skipped": w.Skipped,
				"deferred": w.Deferred,
			} {
				counts[[2]string{w.Name, state}] += n
			}
		}
	}
	for labels, n := range counts {
		s.add(clusters, float64(max(0, n)), r.Namespace, of, labels[0], labels[1])
	}
	s.upgrades(r, of)
}

// stateOfProposal returns the count of its wave that has a cluster which awaits a merge.
func stateOfProposal(cu *fleetv1.ClusterUpgrade) string {
	if cu.Status.Phase == fleetv1.UpgradeDeferred {
		return "deferred"
	}
	return "active"
}

func (s *series) checks(r *run, all []*fleetv1.CheckRun) {
	if len(r.Status.Checks) == 0 {
		return
	}
	runs, counts := map[string][]*fleetv1.CheckRun{}, map[[3]string]int{}
	for _, run := range all {
		runs[run.Spec.ClusterUpgrade] = append(runs[run.Spec.ClusterUpgrade], run)
	}
	for _, cu := range r.upgrades {
		for _, run := range model.Latest(r.Status.Checks, slices.Concat(runs[cu.Name], runs[""]), cu) {
			counts[[3]string{run.Spec.Check, string(run.Spec.At), string(run.Status.Result)}]++
		}
	}
	for labels, n := range counts {
		s.add(checks, float64(n), r.Namespace, r.Spec.Policy.Name, labels[0], labels[1], labels[2])
	}
}

// upgrades adds the metrics that are derived from ClusterUpgrades.
func (s *series) upgrades(r *run, of string) {
	reasons, states := map[string]int{}, map[string]int{"working": 0, "refreshed": 0, "failed": 0}
	mayStart, durations := 0, []time.Duration{}
	for _, cu := range r.upgrades {
		if cu.Status.EndedAt == nil && cu.Status.Reason != "" && cu.Status.Reason != policy.ReasonUpgrading {
			reasons[cu.Status.Reason]++
		}
		if cu.Status.RunningSince != nil {
			mayStart++
		}
		for _, o := range cu.Status.Owners {
			states["refreshed"] += int(o.Done)
		}
		for _, m := range cu.Status.Machines {
			switch {
			case cu.GaveUp(m), cu.Status.Phase == fleetv1.UpgradeFailed && cu.Status.CurrentMachine == m.Name: // Cleanup clears its times.
				states["failed"]++
			case m.StartedAt == nil:
			case m.EndedAt == nil:
				states["working"]++
			default:
				durations = append(durations, m.EndedAt.Sub(m.StartedAt.Time))
			}
		}
	}
	for reason, n := range reasons {
		s.add(waiting, float64(n), r.Namespace, of, reason)
	}
	for state, n := range states {
		s.add(machines, float64(n), r.Namespace, of, state)
	}
	s.add(allowed, float64(mayStart), r.Namespace, of)
	sum, bucketCounts := histogram(durations)
	*s = append(*s, prometheus.MustNewConstHistogram(duration, uint64(len(durations)), sum, bucketCounts, r.Namespace, of))
}

// histogram returns the sum of the durations, and their cumulative count for each bucket.
func histogram(durations []time.Duration) (sum float64, bucketCounts map[float64]uint64) {
	bucketCounts = make(map[float64]uint64, len(buckets))
	for _, b := range buckets {
		bucketCounts[b] = 0
		for _, d := range durations {
			if d.Seconds() <= b {
				bucketCounts[b]++
			}
		}
	}
	for _, d := range durations {
		sum += d.Seconds()
	}
	return sum, bucketCounts
}
