// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act_test

import (
	"bytes"
	"cmp"
	"context"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/lenient"
	"github.com/windlass-dev/windlass/test/virtual"
)

var now = time.Date(2026, 12, 1, 3, 12, 0, 0, time.UTC)

// fixture is a hub that runs the real controllers.
type fixture struct{ *virtual.Env }

// newFixture runs a rollout until now. Two clusters of wave first have failed. Wave early needs another approval, because
// one of its two is for an earlier plan.
func newFixture(t *testing.T) fixture {
	t.Helper()
	w := fixture{virtual.New(t, now.Add(-3*time.Hour))}
	w.Releases["channel=1.33-classic/stable"] = "v1.33.9"
	w.AddManagementCluster("mgmt-a", virtual.ManagementCluster{})
	w.AddManagementCluster("mgmt-b", virtual.ManagementCluster{})
	for _, name := range []string{"lab", "eu-4", "eu-1", "eu-2", "eu-3"} {
		w.AddCluster("mgmt-a", virtual.Cluster{Name: name, ControlPlane: 3})
	}
	w.AddCluster("mgmt-b", virtual.Cluster{Name: "eu-3", ControlPlane: 3})
	for _, node := range []string{"eu-1-cp-2", "eu-2-cp-2"} {
		w.EditNode(node, func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{virtual.Fails} })
	}
	for _, name := range []string{"eu-4", "eu-1", "eu-2"} {
		w.SetField("mgmt-a", "Cluster", name, "first", "metadata", "labels", "stage")
	}
	w.StartHub()
	w.Settle()
	w.CreateFromYAML(&fleetv1.Freeze{}, `{metadata: {name: holidays},
  spec: {scope: {all: true}, from: "2026-12-18T00:00:00Z", reason: Christmas holidays, by: jane@example.com}}`)
	w.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: weeknights},
  spec: {timeZone: Europe/Berlin, windows: [{schedule: "0 1 * * 1-5", duration: 2h}]}}`)
	w.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: k8s-1-33}, spec: {target: {channel: 1.33-classic/stable, version: v1.33.9},
  clusters: {all: true}, canaries: {names: [mgmt-a/shop/lab]}, calendars: [weeknights], change: {requestedBy: rita@example.com},
  waves: [{name: first, selector: {matchLabels: {stage: first}}, maxConcurrency: 3, maxFailures: 2},
    {name: early, rest: true, maxConcurrency: 1, maxFailures: 1, soakDuration: 24h, approval: {count: 2}}]}}`)
	virtual.Edit(w.Env, "k8s-1-33", func(p *fleetv1.RolloutPolicy) { lenient.Spec(&p.Spec) })
	w.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: k8s-1-34}, spec: {target: {clusterAPI: {}, follow: {catalog: missing}},
  clusters: {selector: {matchLabels: {stage: next}}}, canaries: {none: true}, waves: [{name: all, rest: true}], anyTime: true}}`)
	w.Run(10 * time.Minute)
	w.Create(w.approval("omar", "omar@example.com"))
	w.Run(time.Minute)
	virtual.Edit(w.Env, "k8s-1-33", func(p *fleetv1.RolloutPolicy) { p.Spec.Waves[1].MaxConcurrency = new(intstr.FromInt32(2)) })
	w.Run(time.Minute)
	w.Create(w.approval("jane", "jane@example.com"))
	w.Run(2 * time.Hour)
	w.Run(now.Sub(w.Clock.Now()))
	return w
}

func (w fixture) fork(t *testing.T) fixture {
	t.Helper()
	e := w.Fork(t)
	e.StartHub()
	e.Settle()
	return fixture{e}
}

func (w fixture) rollout() *fleetv1.Rollout { return virtual.List[*fleetv1.Rollout](w.Env)[0] }

// approval returns an Approval of wave early for the current plan.
func (w fixture) approval(name, by string) *fleetv1.Approval {
	return &fleetv1.Approval{Name: name, Spec: fleetv1.ApprovalSpec{
		Rollout: w.rollout().Name, Wave: "early", PlanDigest: w.rollout().Status.Digest, Decision: fleetv1.DecisionApproved, By: by, Reason: "reviewed",
	}}
}

// freeze stops all clusters until further notice.
func (w fixture) freeze() {
	w.CreateFromYAML(&fleetv1.Freeze{}, `{metadata: {name: freeze-all-4d2kq},
  spec: {scope: {all: true}, reason: nodes lose their disks, by: jane@example.com}}`)
	w.Settle()
}

// denying returns a client that fails to create RolloutActions.
func (w fixture) denying(err error) client.WithWatch {
	return interceptor.NewClient(w.Operator(), interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
			if _, is := o.(*fleetv1.RolloutAction); is {
				return err
			}
			return c.Create(ctx, o, opts...)
		},
	})
}

// person returns a Commands and the buffer that receives its output.
func (w fixture) person(o act.Options) (*act.Commands, *bytes.Buffer) {
	o.Reason, o.Timeout = cmp.Or(o.Reason, "disk replaced"), cmp.Or(o.Timeout, time.Minute)
	out := &bytes.Buffer{}
	return &act.Commands{
		Options: o, Hub: w.Operator(), Namespace: virtual.Namespace, Out: out, Now: w.Clock.Now(), Suffix: "x7k2p", Program: "windlass",
	}, out
}
