// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	inPlaceTarget = "target: {channel: 1.33-classic/stable, version: v1.33.9}"
	replaceTarget = "target: {clusterAPI: {}, version: v1.33.9}"
	withCanary    = "clusters: {all: true}, canaries: {names: [mgmt/shop/eu-1]}, waves: [{name: rest, rest: true, maxFailures: 1}]"
	oneWave       = "canaries: {none: true}, waves: [{name: rest, rest: true, maxFailures: 1}], anyTime: true"
)

// startRollout creates two clusters of a kind, and the policy prod from parts of its spec.
func (s *session) startRollout(kind string, spec ...string) {
	for _, name := range []string{"eu-1", "eu-2"} {
		s.env.AddCluster(mgmt, virtual.Cluster{Name: name, Kind: kind, ControlPlane: 3, Pools: []int{2}})
		s.env.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
	}
	s.env.Settle()
	s.addPolicy("prod", spec...)
}

// addPolicy creates a policy from parts of its spec. The settings that those omit are lenient.
func (s *session) addPolicy(name string, spec ...string) {
	s.env.Create(lenientPolicyOf(s.t, "{metadata: {name: "+name+"}, spec: {"+strings.Join(spec, ", ")+"}}"))
}

func (s *session) create(o client.Object, manifest string) {
	if err := yaml.UnmarshalStrict([]byte(manifest), o); err != nil {
		s.t.Fatal(err)
	}
	s.env.Create(o)
}

// expect lets time pass, prints the status, and compares the reason and the verbs of each required action. It returns their steps by verb.
func (s *session) expect(after time.Duration, want ...string) map[string]advice.Step {
	s.t.Helper()
	s.env.Run(after)
	s.windlass("status")
	var r show.Report
	if err := json.Unmarshal([]byte((&session{t: s.t, env: s.env}).windlass("status -o json")), &r); err != nil {
		s.t.Fatal(err)
	}
	var got []string
	steps, counts := map[string]advice.Step{}, map[string]float64{}
	for _, item := range r.Required {
		line := item.Reason + ":"
		for _, step := range item.Steps {
			line, steps[step.Verb] = line+" "+step.Verb, step
		}
		got = append(got, line)
		counts[item.Kind+" "+item.Policy+" "+item.Reason]++
		if item.Reason == "EndOfLife" { // Released alerts may select any of its policies.
			for _, name := range item.OtherPolicies {
				counts[item.Kind+" "+name+" "+item.Reason]++
			}
		}
	}
	if diff := cmp.Diff(want, got) + cmp.Diff(counts, clitest.RequiredByMetrics(s.env)); diff != "" {
		s.t.Errorf("(-want +got):\n%s", diff)
	}
	return steps
}

func (s *session) take(step advice.Step) {
	s.windlass(strings.Replace(strings.TrimPrefix(step.Command("", ""), "windlass "), `"…"`, "test", 1))
}

var stopScenarios = map[string]func(*session, *virtual.Env){
	"canary-deferred": func(s *session, e *virtual.Env) {
		s.startRollout(virtual.Canonical, inPlaceTarget, withCanary, "anyTime: true")
		e.SetField(mgmt, "Cluster", "eu-1", true, "spec", "paused")
		s.expect(time.Hour, "CanaryDeferred: edit cancel")
		e.SetField(mgmt, "Cluster", "eu-1", false, "spec", "paused")
		s.expect(2 * time.Hour)
	},
	"calendar": func(s *session, _ *virtual.Env) {
		s.startRollout(virtual.Canonical, inPlaceTarget, withCanary, "calendars: [nights], upgrade: {machine: {expected: 20m}}")
		s.expect(time.Minute, "CalendarInvalid: apply edit upgrade-now cancel")
		s.create(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: nights}, spec: {windows: [{schedule: "0 0 * * *", duration: 15m}]}}`)
		s.take(s.expect(time.Minute, "WindowTooShort: edit edit upgrade-now cancel")["upgrade-now"]) //nolint:dupword // the calendar and the policy
		s.expect(time.Minute)
	},
	"failed-job": func(s *session, e *virtual.Env) {
		s.create(&fleetv1.Check{}, "{metadata: {name: backup}, spec: {job: {cronJob: "+virtual.CronJob+"}}}")
		s.startRollout(virtual.Canonical, inPlaceTarget, withCanary, "anyTime: true, checks: [{name: backup, at: BeforeCluster}]")
		e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsBroken)
		again := s.expect(time.Hour, "CanaryDeferred: get delete upgrade-now cancel")["delete"]
		e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsAvailable)
		for _, run := range virtual.List[*fleetv1.CheckRun](e) {
			if slices.Contains(again.Args, run.Name) {
				e.Delete(run)
			}
		}
		s.expect(2 * time.Hour)
	},
	"missing-check": func(s *session, e *virtual.Env) {
		s.create(&fleetv1.VersionCatalog{}, "{metadata: {name: upstream}, spec: {versions: [{version: v1.33.9}]}}")
		s.startRollout(virtual.Kubeadm, "target: {clusterAPI: {}, follow: {catalog: upstream}}", withCanary, "anyTime: true, checks: [{name: absent, at: AfterCluster}]")
		e.Run(time.Hour)
		virtual.Edit(e, "upstream", func(c *fleetv1.VersionCatalog) { c.Spec.Versions[0].Blocked = true })
		s.expect(time.Minute, "VersionBlocked: cancel catalog unblock", "CheckUnknown: get edit")
		virtual.Edit(e, "prod", func(p *fleetv1.RolloutPolicy) { p.Spec.Checks = nil })
		s.expect(time.Hour, "VersionBlocked: cancel catalog unblock")
	},
	"retry-waits-for-job": func(s *session, e *virtual.Env) {
		s.create(&fleetv1.Check{}, "{metadata: {name: smoke}, spec: {job: {cronJob: "+virtual.CronJob+"}}}")
		s.startRollout(virtual.Canonical, inPlaceTarget, withCanary, "anyTime: true, checks: [{name: smoke, at: AfterCluster}]")
		e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsBroken)
		e.Run(time.Hour)
		virtual.Edit(e, "prod", func(p *fleetv1.RolloutPolicy) { p.Spec.Checks[0].At = fleetv1.BeforeWave })
		s.windlass("retry prod eu-1 --reason=test")
		s.expect(time.Hour, "Retrying: get delete edit cancel")
	},
	"wave-check-of-deferred": func(s *session, e *virtual.Env) {
		s.create(&fleetv1.Check{}, "{metadata: {name: smoke}, spec: {job: {cronJob: "+virtual.CronJob+"}}}")
		s.startRollout(virtual.Kubeadm, replaceTarget, "clusters: {all: true}", oneWave, "checks: [{name: smoke, at: BeforeWave}]")
		e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsBroken)
		e.Run(5 * time.Minute)
		e.SetField(mgmt, "Cluster", "eu-1", true, "spec", "paused")
		bypass := s.expect(time.Hour, "WaitingForCheck: get delete upgrade-now cancel", "ClusterPaused: edit skip")["upgrade-now"]
		if diff := cmp.Diff([]string{"mgmt/shop/eu-2"}, bypass.Clusters); diff != "" {
			s.t.Errorf("the cluster that can start (-want +got):\n%s", diff)
		}
	},
	"half-upgraded": func(s *session, e *virtual.Env) {
		s.startRollout(virtual.Canonical, inPlaceTarget, withCanary, "anyTime: true")
		e.Run(time.Minute)
		s.windlass("cancel prod --reason=test")
		restart := s.expect(time.Hour, "PartiallyUpgraded: restart")["restart"]
		s.windlass("explain eu-1")
		s.take(restart)
		s.expect(2 * time.Hour)
	},
	"held-pool": func(s *session, e *virtual.Env) {
		s.startRollout(virtual.Kubeadm, replaceTarget, withCanary, "anyTime: true")
		e.RunUntil(time.Hour, func() bool { return slices.Contains(e.Nodes(), "eu-1-md-3") })
		s.windlass("cancel prod --reason=test")
		s.take(s.expect(time.Hour, "PoolHeld: restart register cleanup")["restart"])
		s.expect(2 * time.Hour)
	},
	"climb": func(s *session, e *virtual.Env) {
		s.startRollout(virtual.Kubeadm, "target: {clusterAPI: {}, versions: [v1.34.2, v1.35.1], minorUpgrade: Allow}, clusters: {names: [mgmt/shop/eu-1]}", oneWave)
		s.expect(time.Minute)
		for range 30 {
			if e.Run(5 * time.Minute); len(clitest.RequiredByMetrics(e)) > 0 {
				s.expect(0)
				return
			}
		}
		s.expect(time.Hour)
	},
	"recovered": func(s *session, e *virtual.Env) {
		s.startRollout(virtual.Canonical, inPlaceTarget, "clusters: {all: true}", oneWave)
		e.EditNode("eu-2-md-2", func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{virtual.Fails} })
		s.expect(3*time.Hour, "LeftBehind: restart")
		e.SetKubelet("eu-2-md-2", "v1.33.9")
		s.expect(10 * time.Minute)
		s.windlass("explain eu-2")
	},
	"recovered-replacement": func(s *session, e *virtual.Env) {
		s.startRollout(virtual.Kubeadm, replaceTarget, "clusters: {all: true}", oneWave)
		e.RunUntil(time.Hour, func() bool { return slices.Contains(e.Nodes(), "eu-2-md-4") })
		e.EditNode("eu-2-md-4", func(n *virtual.Node) { n.NotReady = true })
		s.take(s.expect(6*time.Hour, "LeftBehind: register restart cleanup")["cleanup"])
		e.EditNode("eu-2-md-4", func(n *virtual.Node) { n.NotReady = false })
		s.expect(time.Hour)
	},
	"version-refused": func(s *session, _ *virtual.Env) {
		s.startRollout(virtual.Kubeadm, "target: {clusterAPI: {templates: {controlPlane: missing}}, version: v1.33.9}, clusters: {all: true}", oneWave)
		s.expect(time.Hour, "NoSuccessYet: edit edit skip cancel") //nolint:dupword // the policy and the Cluster
	},
	"staging": func(s *session, e *virtual.Env) {
		s.create(&fleetv1.VersionCatalog{}, "{metadata: {name: upstream}, spec: {versions: [{version: v1.33.9}]}}")
		s.create(&fleetv1.Check{}, "{metadata: {name: smoke}, spec: {job: {cronJob: "+virtual.CronJob+"}}}")
		s.startRollout(virtual.Kubeadm, "target: {clusterAPI: {}, follow: {catalog: upstream, after: staging}}, clusters: {names: [mgmt/shop/eu-2]}", oneWave)
		s.addPolicy("staging", "target: {clusterAPI: {}, follow: {catalog: upstream}}, clusters: {names: [mgmt/shop/eu-1]}", oneWave, "checks: [{name: smoke, at: AfterCluster}]")
		e.Run(time.Minute)
		s.windlass("explain eu-2")
		e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsUnreachable)
		s.take(s.expect(2*time.Hour, "CheckUnknown: get upgrade-now skip")["upgrade-now"])
		restart := s.expect(time.Hour, "VersionNotVerified: restart edit")["restart"]
		e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsAvailable)
		s.take(restart)
		s.expect(2 * time.Hour)
		s.windlass("explain eu-2")
	},
}

func TestEachStopIsListedUntilItsStepResolvesIt(t *testing.T) {
	virtual.RaiseBudget(t, 9_000) // It has many short cases.
	runScenarios(t, stopScenarios)
}

func runScenarios(t *testing.T, scenarios map[string]func(*session, *virtual.Env)) {
	t.Helper()
	for name, play := range scenarios {
		t.Run(name, func(t *testing.T) {
			e := virtual.NewFleet(t, time.Date(2026, 9, 1, 12, 0, 0, 0, time.UTC), mgmt, virtual.ManagementCluster{})
			e.Releases["channel=1.33-classic/stable"] = "v1.33.9"
			s := newSession(t, e)
			play(s, e)
			golden.Equal(t, "testdata/stop-"+name+".txt", s.transcript.String())
		})
	}
}
