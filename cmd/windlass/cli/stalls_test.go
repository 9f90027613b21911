// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	soakedCanary = "clusters: {all: true}, canaries: {names: [mgmt/shop/eu-1], soakDuration: 2h}, waves: [{name: rest, rest: true}], anyTime: true"
	followTarget = "target: {clusterAPI: {}, follow: {catalog: upstream}}"
	oneRelease   = "{metadata: {name: upstream}, spec: {versions: [{version: v1.33.9}]}}"
)

func setReady(e *virtual.Env, node string, ready bool) {
	e.EditNode(node, func(n *virtual.Node) { n.NotReady = !ready })
}

func awaitNode(e *virtual.Env, node string) {
	e.RunUntil(time.Hour, func() bool { return slices.Contains(e.Nodes(), node) })
}

// wantExit runs a command without recording it, and compares its exit code.
func (s *session) wantExit(line string, code int) {
	s.t.Helper()
	quiet := &session{t: s.t, env: s.env, dir: s.dir}
	if quiet.windlass(line); !strings.Contains(quiet.transcript.String(), fmt.Sprintf("[exit code %d]", code)) {
		s.t.Errorf("want exit code %d:\n%s", code, &quiet.transcript)
	}
}

func TestAWaitRequiresActionAfterItsPatience(t *testing.T) {
	sample.Long(t)
	runScenarios(t, map[string]func(*session, *virtual.Env){
		"unhealthy-soak": func(s *session, e *virtual.Env) {
			// The fault of a canary would suspend the release instead.
			s.startRollout(virtual.Canonical, inPlaceTarget, "clusters: {all: true}, canaries: {none: true}, anyTime: true",
				"waves: [{name: early, names: [mgmt/shop/eu-1], soakDuration: 2h}, {name: rest, rest: true}]")
			e.Run(time.Hour)
			setReady(e, "eu-1-md-1", false)
			s.expect(110 * time.Minute)
			s.expect(20*time.Minute, "SoakStopped: describe promote cancel", "ClusterBroken: describe annotate")
			s.wantExit("status --fail-on=stalled", exitFinding)
			setReady(e, "eu-1-md-1", true)
			s.expect(time.Minute)
		},
		"restarting-soak": func(s *session, e *virtual.Env) {
			s.startRollout(virtual.Canonical, inPlaceTarget, soakedCanary)
			flap := func(times int) {
				for range times {
					e.Run(time.Hour)
					setReady(e, "eu-1-md-1", false)
					e.Run(time.Minute)
					setReady(e, "eu-1-md-1", true)
				}
			}
			flap(7)
			s.expect(time.Minute)
			flap(2)
			s.take(s.expect(time.Minute, "Soaking: describe promote cancel")["promote"])
			s.expect(time.Hour)
		},
		"deferred-in-windows": func(s *session, e *virtual.Env) {
			s.create(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: noon}, spec: {windows: [{schedule: "0 12 * * *", duration: 90m}]}}`)
			s.startRollout(virtual.Canonical, inPlaceTarget, withCanary, "calendars: [noon]")
			setReady(e, "eu-2-md-1", false)
			s.expect(23 * time.Hour) // Only 90 minutes have counted.
			s.expect(4*time.Hour, "ClusterUnhealthy: describe skip upgrade-now cancel")
			s.windlass("explain eu-2")
			s.windlass("cancel prod --reason=test")
			s.windlass("explain eu-2")
		},
		"deferred-and-frozen": func(s *session, e *virtual.Env) {
			s.startRollout(virtual.Canonical, inPlaceTarget, withCanary, "anyTime: true")
			setReady(e, "eu-2-md-1", false)
			s.expect(time.Hour)
			s.create(&fleetv1.Freeze{}, fmt.Sprintf("{metadata: {name: endless}, spec: {scope: {all: true}, by: %q, reason: test}}", e.User))
			s.expect(3*time.Hour, "ClusterUnhealthy: describe skip upgrade-now cancel")
		},
		"taking-turns": func(s *session, e *virtual.Env) {
			const checked = "clusters: {names: [mgmt/shop/eu-1]}, checks: [{name: apps, at: BeforeCluster}]"
			s.create(&fleetv1.Check{}, "{metadata: {name: apps}, spec: {builtin: Workloads}}")
			s.startRollout(virtual.Canonical, inPlaceTarget, checked, oneWave)
			s.addPolicy("second", inPlaceTarget, checked, oneWave)
			e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsBroken)
			s.expect(5*time.Hour+5*time.Minute, "CheckBlocked: get upgrade-now skip cancel")
		},
		"paused-follower": func(s *session, _ *virtual.Env) {
			s.create(&fleetv1.VersionCatalog{}, oneRelease)
			s.startRollout(virtual.Kubeadm, followTarget, withCanary, "anyTime: true, paused: true")
			s.expect(time.Minute, "Paused: patch")
		},
		"calendar-of-ended": func(s *session, e *virtual.Env) {
			s.create(&fleetv1.VersionCatalog{}, oneRelease)
			s.startRollout(virtual.Kubeadm, followTarget, withCanary, "anyTime: true")
			e.Run(2 * time.Hour)
			virtual.Edit(e, "prod", func(p *fleetv1.RolloutPolicy) { p.Spec.AnyTime, p.Spec.Calendars = nil, []string{"absent"} })
			s.expect(time.Minute, "CalendarInvalid: apply edit")
		},
	})
}

func TestARequestThatKeepsFailingIsInTheStatus(t *testing.T) {
	denyHolds := virtual.Denial{Text: "windlass.dev/held", Code: http.StatusUnprocessableEntity}
	runScenarios(t, map[string]func(*session, *virtual.Env){
		"denied-freeze": func(s *session, e *virtual.Env) {
			s.startRollout(virtual.Kubeadm, replaceTarget, withCanary, "anyTime: true")
			awaitNode(e, "eu-1-md-3")
			e.Deny(mgmt, denyHolds)
			s.windlass("freeze --all --for=2h --reason=test --timeout=1ms")
			s.expect(5*time.Second, "StopFailed: patch get")
			e.Deny(mgmt, virtual.Denial{})
			s.expect(time.Hour)
			if slices.Contains(e.Nodes(), "eu-1-md-4") {
				s.t.Error("the hold was not written once it was allowed")
			}
		},
		"denied-cleanup": func(s *session, e *virtual.Env) {
			s.startRollout(virtual.Kubeadm, replaceTarget, withCanary, "anyTime: true")
			awaitNode(e, "eu-1-md-3")
			e.Deny(mgmt, denyHolds)
			e.Delete(virtual.List[*fleetv1.Rollout](e)[0])
			s.expect(time.Minute, "StopFailed: patch get")
			e.Deny(mgmt, virtual.Denial{})
			s.expect(time.Hour, "PoolHeld: cleanup")
		},
		"denied-dry-run": func(s *session, e *virtual.Env) {
			e.Deny(mgmt, denyHolds)
			s.startRollout(virtual.Kubeadm, replaceTarget, withCanary, "anyTime: true")
			if s.expect(time.Minute, "VersionRefused: edit edit cancel"); len(e.Created) > 0 { //nolint:dupword // the policy and the Cluster
				s.t.Errorf("an upgrade that cannot be stopped has created %q", e.Created)
			}
			e.Deny(mgmt, virtual.Denial{})
			s.expect(2 * time.Hour)
		},
		"webhook-down": func(s *session, e *virtual.Env) {
			e.Deny(mgmt, virtual.Denial{Code: http.StatusInternalServerError})
			s.startRollout(virtual.Kubeadm, replaceTarget, withCanary, "anyTime: true")
			s.expect(time.Minute)
			s.expect(20*time.Minute, "RequestFailed: get register")
			e.Deny(mgmt, virtual.Denial{})
			s.expect(2 * time.Hour)
		},
		"denied-on-the-hub": func(s *session, e *virtual.Env) {
			e.Deny("", virtual.Denial{Kind: "Rollout", Code: http.StatusForbidden})
			s.startRollout(virtual.Kubeadm, replaceTarget, withCanary, "anyTime: true")
			s.expect(20*time.Minute, "RequestFailed: get")
			e.Deny("", virtual.Denial{Kind: "ClusterUpgrade", Code: http.StatusForbidden})
			s.expect(20*time.Minute, "RequestFailed: get")
			e.Deny("", virtual.Denial{})
			s.expect(2 * time.Hour)
		},
	})
}

func TestCountsAndAdviceMatchTheFleet(t *testing.T) {
	runScenarios(t, map[string]func(*session, *virtual.Env){
		"failed-again": func(s *session, e *virtual.Env) {
			s.create(&fleetv1.Check{}, "{metadata: {name: smoke}, spec: {job: {cronJob: "+virtual.CronJob+"}}}")
			s.startRollout(virtual.Kubeadm, replaceTarget, "clusters: {all: true}", oneWave, "checks: [{name: smoke, at: AfterCluster}]")
			e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsBroken)
			e.SetWorkloads(mgmt, "eu-2", virtual.WorkloadsBroken)
			for _, verb := range []string{"cancel", "restart"} {
				e.Run(2 * time.Hour)
				s.wantExit(verb+" prod --reason=test", exitOK)
				e.Delete(virtual.List[*fleetv1.RolloutAction](e)[0])
			}
			s.expect(2*time.Hour, "FailureBudgetExceeded: register retry cancel")
			s.wantExit("status --fail-on=failed", exitFinding)
		},
		"two-catalogs": func(s *session, e *virtual.Env) {
			s.create(&fleetv1.VersionCatalog{}, "{metadata: {name: images}, spec: {versions: [{version: v1.33.4}]}}")
			s.create(&fleetv1.VersionCatalog{}, "{metadata: {name: upstream}, spec: {versions: [{version: v1.33.10}]}}")
			e.AddCluster(mgmt, virtual.Cluster{Name: "eu-1", Kind: virtual.Kubeadm, ControlPlane: 1})
			e.Run(time.Minute)
			s.windlass("versions")
		},
		"corrected-image": func(s *session, e *virtual.Env) {
			s.addImageFleet()
			e.AddImage(mgmt, "bad", virtual.Image{NeverBoots: true})
			s.createImagePolicies("bad")
			correct := s.expect(2*time.Hour, "FailureBudgetExceeded: catalog add retry cancel cleanup")["catalog add"]
			s.wantExit(strings.Replace(strings.Join(correct.Words(), " "), "…", "good", 1), exitOK)
			s.take(s.expect(time.Minute, "FailureBudgetExceeded: cancel rollback retry cleanup")["cancel"])
			s.expect(4 * time.Hour)
			s.wantImages("good")
		},
	})
}
