// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show_test

import (
	"bytes"
	"errors"
	"fmt"
	"regexp"
	"testing"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

// newEnv runs the real controllers. Its canary eu-1 succeeds just before the window closes, and no policy selects eu-4.
func newEnv(t *testing.T) *virtual.Env {
	t.Helper()
	e := virtual.NewFleet(t, time.Date(2026, 12, 1, 2, 0, 0, 0, time.UTC), "mgmt-a", virtual.ManagementCluster{})
	e.RefreshTime, e.Releases["channel=1.33-classic/stable"] = 5*time.Minute, "v1.33.9"
	for i := range 4 {
		e.AddCluster("mgmt-a", virtual.Cluster{Name: fmt.Sprint("eu-", i+1), ControlPlane: 3})
	}
	calendar, p := &fleetv1.MaintenanceCalendar{}, &fleetv1.RolloutPolicy{}
	err := errors.Join(yaml.UnmarshalStrict([]byte(`{metadata: {name: nights}, spec: {windows: [{schedule: "0 2 * * *", duration: 20m}]}}`), calendar),
		yaml.UnmarshalStrict([]byte(`{metadata: {name: k8s-1-33}, spec: {target: {channel: 1.33-classic/stable, version: v1.33.9}, calendars: [nights],
  clusters: {names: [mgmt-a/shop/eu-1, mgmt-a/shop/eu-2, mgmt-a/shop/eu-3]}, canaries: {names: [mgmt-a/shop/eu-1]}, upgrade: {machine: {expected: 5m}},
  waves: [{name: early, percent: 30}, {name: rest, rest: true}], change: {requestedBy: rita@example.com}}}`), p))
	if err != nil {
		t.Fatal(err)
	}
	e.Create(calendar, p)
	e.Run(time.Hour)
	return e
}

func TestExplanationsMatchGoldenFiles(t *testing.T) {
	virtual.RaiseBudget(t, 7_000) // It is the only test of most explanations.
	anyTime := func(p *fleetv1.RolloutPolicy) { p.Spec.Calendars, p.Spec.AnyTime = nil, new(true) }
	for name, c := range map[string]struct {
		cluster string
		change  func(*virtual.Env)
	}{
		"closed-calendar": {"eu-2", func(*virtual.Env) {}},
		"frozen-and-unapproved": {"eu-2", func(e *virtual.Env) {
			virtual.Edit(e, "k8s-1-33", func(p *fleetv1.RolloutPolicy) { p.Spec.Waves[0].Approval = &fleetv1.ApprovalGate{Count: 2} })
			e.Create(&fleetv1.Freeze{
				Namespace: "windlass-system", Name: "stop",
				Spec: fleetv1.FreezeSpec{Scope: fleetv1.FreezeScope{All: new(true)}, Reason: "disk errors", By: "jane@example.com"},
			})
			e.Run(time.Minute)
		}},
		"nothing-keeps-it": {"mgmt-a/shop/eu-2", func(e *virtual.Env) { virtual.Edit(e, "k8s-1-33", anyTime) }},
		"another-wave":     {"eu-3", func(*virtual.Env) {}},
		"succeeded":        {"eu-1", func(*virtual.Env) {}},
		"failed": {"eu-2", func(e *virtual.Env) {
			e.EditNode("eu-2-cp-2", func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{virtual.Fails} })
			virtual.Edit(e, "k8s-1-33", anyTime)
			e.Run(time.Hour)
		}},
		"in-no-rollout": {"eu-4", func(*virtual.Env) {}},
		"behind": {"eu-4", func(e *virtual.Env) {
			virtual.Edit(e, "k8s-1-33", anyTime)
			virtual.Edit(e, "k8s-1-33", func(p *fleetv1.RolloutPolicy) { p.Spec.Clusters = fleetv1.ClusterSelection{All: new(true)} })
			e.Run(time.Hour)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			e := newEnv(t)
			c.change(e)
			found, err := show.FindCluster(t.Context(), e.Operator(), show.SearchScope{Namespace: "fleet", HubNamespace: "windlass-system"}, c.cluster, e.Clock.Now())
			var out bytes.Buffer
			if err = errors.Join(err, found.Text(&out, "windlass")); err != nil {
				t.Fatal(err)
			}
			golden.Fits(t, 80, out.String())
			golden.Equal(t, "testdata/"+name+".txt", regexp.MustCompile(`\b[0-9a-f]{12}\b`).ReplaceAllString(out.String(), "<digest>")) // the digest changes with the plan
		})
	}
}
