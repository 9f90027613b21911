// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package metrics_test

import (
	"bytes"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/prometheus/common/expfmt"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/view/metrics"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/lenient"
	"github.com/windlass-dev/windlass/test/virtual"
)

// fleet runs two policies. The second rollout of eu has halted: one canary has succeeded, and one has failed. In the rollout of us, one
// cluster has failed a check, one is being upgraded, and one has not started.
//
// The collector reads the real clock, so the dates are in the past.
func fleet(t *testing.T) *virtual.Env {
	t.Helper()
	e := virtual.NewFleet(t, time.Date(2025, 12, 1, 0, 0, 0, 0, time.UTC), "mgmt-a", virtual.ManagementCluster{})
	e.RefreshTime = 7 * time.Minute
	e.Releases["revision=1"], e.Releases["revision=2"] = "v1.33.5", "v1.33.9"
	for _, name := range []string{"eu-1", "eu-2", "eu-3", "us-1", "us-2", "us-3"} {
		c := virtual.Cluster{Name: name, ControlPlane: 3}
		if name == "us-2" {
			c.Pools = []int{8}
		}
		e.AddCluster("mgmt-a", c)
		e.SetWorkloads("mgmt-a", name, virtual.WorkloadsAvailable)
	}
	e.Annotate("mgmt-a", "Cluster", "us-3", map[string]string{fleetv1.TimeZoneAnnotation: "America/Los_Angeles"})
	for _, name := range []string{"us-1", "us-2"} {
		e.Annotate("mgmt-a", "Cluster", name, map[string]string{fleetv1.TimeZoneAnnotation: "America/New_York"})
	}
	e.Settle()
	e.CreateFromYAML(&fleetv1.VersionCatalog{}, `{metadata: {name: upstream},
  spec: {versions: [{version: v1.33.9}], minors: [{minor: v1.33, endOfLife: "2026-06-28"}]}}`)
	e.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: nights},
  spec: {timeZoneFrom: Cluster, windows: [{schedule: "0 22 * * *", duration: 4h}]}}`)
	e.CreateFromYAML(&fleetv1.Check{}, "{metadata: {name: smoke}, spec: {job: {cronJob: "+virtual.CronJob+"}}}")
	e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: eu}, spec: {target: {revision: "1", architecture: amd64, version: v1.33.5}, anyTime: true,
  clusters: {names: [mgmt-a/shop/eu-1, mgmt-a/shop/eu-2, mgmt-a/shop/eu-3]}, canaries: {names: [mgmt-a/shop/eu-1, mgmt-a/shop/eu-2]},
  waves: [{name: rest, rest: true}]}}`)
	virtual.Edit(e, "eu", func(p *fleetv1.RolloutPolicy) { lenient.Spec(&p.Spec) })
	e.Run(2 * time.Hour)
	e.EditNode("eu-2-cp-2", func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{virtual.Fails} })
	virtual.Edit(e, "eu", func(p *fleetv1.RolloutPolicy) { p.Spec.Target.Revision, p.Spec.Target.Version = new("2"), "v1.33.9" })
	e.SetWorkloads("mgmt-a", "us-1", virtual.WorkloadsBroken)
	e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: us}, spec: {target: {revision: "2", architecture: amd64, version: v1.33.9}, calendars: [nights],
  clusters: {names: [mgmt-a/shop/us-1, mgmt-a/shop/us-2, mgmt-a/shop/us-3]}, canaries: {none: true}, checks: [{name: smoke, at: AfterCluster}],
  waves: [{name: all, rest: true, maxConcurrency: 3, maxFailures: 2}]}}`)
	virtual.Edit(e, "us", func(p *fleetv1.RolloutPolicy) { lenient.Spec(&p.Spec) })
	e.Run(2 * time.Hour)
	e.CreateFromYAML(&fleetv1.VersionCatalog{}, `{metadata: {name: unread}, spec: {versions: [{version: v1.34.1}]}}`)
	addCredentials(e)
	return e
}

// addCredentials writes the status of tokens, because the virtual hub does not run the ManagementCluster controller.
func addCredentials(e *virtual.Env) {
	virtual.Edit(e, "mgmt-a", func(mc *fleetv1.ManagementCluster) {
		mc.Spec.RenewToken, mc.Status.CredentialExpiry = true, new(metav1.NewTime(e.Clock.Now().Add(240*time.Hour)))
	})
	e.CreateFromYAML(&fleetv1.ManagementCluster{}, `{metadata: {name: mgmt-b}, spec: {kubeconfigSecretRef: {name: mgmt-b}, renewToken: true}}`)
	virtual.Edit(e, "mgmt-b", func(mc *fleetv1.ManagementCluster) {
		meta.SetStatusCondition(&mc.Status.Conditions, metav1.Condition{
			Type: fleetv1.CredentialExpiresCondition, Status: metav1.ConditionTrue, Reason: fleetv1.RenewalFailedReason,
			LastTransitionTime: metav1.NewTime(e.Clock.Now()),
		})
	})
}

func TestAScrapeReportsTheStateOfTheFleet(t *testing.T) {
	elected := make(chan struct{})
	e := fleet(t)
	c := &metrics.Collector{Hub: e.Operator(), Elected: elected, Clock: e.Clock}
	if n := testutil.CollectAndCount(c); n != 1 {
		t.Errorf("a replica that does not lead tells %d series", n)
	}
	close(elected)
	if problems, err := testutil.CollectAndLint(c); err != nil || len(problems) > 0 {
		t.Errorf("%v, %v", problems, err)
	}
	registry := prometheus.NewPedanticRegistry()
	registry.MustRegister(c)
	families, err := registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	var text bytes.Buffer
	for _, f := range families {
		if _, err := expfmt.MetricFamilyToText(&text, f); err != nil {
			t.Fatal(err)
		}
	}
	golden.Equal(t, "testdata/metrics.txt", text.String())
}

func TestAScrapeCountsItsOwnPanic(t *testing.T) {
	t.Cleanup(func() { kube.PanicsTotal.DeleteLabelValues("metrics"); kube.PanicsTotal.WithLabelValues("metrics") })
	elected := make(chan struct{})
	close(elected)
	text, err := testutil.CollectAndFormat(&metrics.Collector{Elected: elected}, expfmt.TypeTextPlain, "windlass_panics_total") // It has no client.
	if err != nil || !bytes.Contains(text, []byte(`windlass_panics_total{component="metrics"} 1`)) {
		t.Errorf("the scrape has the error %v and the series\n%s", err, text)
	}
}
