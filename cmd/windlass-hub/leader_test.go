// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/process"
	"github.com/windlass-dev/windlass/fleet/view/metrics"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

func TestHubWithoutTheLeaseOnlyReads(t *testing.T) {
	var methods []string
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		methods = append(methods, r.Method)
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write([]byte(`{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"a","namespace":"b"}}`))
	}))
	defer server.Close()
	var lost error
	c, err := leaderClient(func() error { return lost })(&rest.Config{Host: server.URL}, client.Options{
		HTTPClient: server.Client(), Scheme: clientgoscheme.Scheme,
		Mapper: testrestmapper.TestOnlyStaticRESTMapper(clientgoscheme.Scheme),
	})
	if err != nil {
		t.Fatal(err)
	}
	o := &corev1.ConfigMap{}
	o.Name, o.Namespace = "a", "b"
	write := func() map[string]error {
		ctx, patch := t.Context(), client.RawPatch("application/merge-patch+json", []byte(`{}`))
		return map[string]error{
			"create": c.Create(ctx, o.DeepCopy()), "update": c.Update(ctx, o.DeepCopy()), "patch": c.Patch(ctx, o.DeepCopy(), patch),
			"status": c.Status().Patch(ctx, o.DeepCopy(), patch), "delete": c.Delete(ctx, o.DeepCopy()),
		}
	}
	for name, err := range write() {
		if err != nil {
			t.Errorf("%s while it leads: %v", name, err)
		}
	}
	methods, lost = nil, errors.New("the lease is old")
	for name, err := range write() {
		if !errors.Is(err, lost) {
			t.Errorf("%s after that: %v", name, err)
		}
	}
	if err := c.Get(t.Context(), client.ObjectKeyFromObject(o), o); err != nil {
		t.Error(err)
	}
	if diff := cmp.Diff([]string{"GET"}, methods); diff != "" {
		t.Errorf("requests (-want +got):\n%s", diff)
	}
}

func TestAFormerLeaderServesTheMetricsOfAStandbyReplica(t *testing.T) {
	elected := make(chan struct{})
	close(elected)
	var lost error
	registry := prometheus.NewRegistry()
	registry.MustRegister(leaderMetrics{func() error { return lost }, []prometheus.Collector{
		&metrics.Collector{Hub: fakeapi.Hub(t).Build(), Elected: elected}, prometheus.NewGauge(prometheus.GaugeOpts{Name: "other"}),
	}})
	for _, want := range []map[string]float64{{"windlass_leader": 1, "windlass_panics_total": 0, "other": 0}, {"windlass_leader": 0}} {
		families, err := registry.Gather()
		got := map[string]float64{}
		for _, f := range families {
			got[f.GetName()] = f.GetMetric()[0].GetGauge().GetValue()
		}
		if diff := cmp.Diff(want, got); diff != "" || err != nil {
			t.Errorf("error %v; metrics (-want +got):\n%s", err, diff)
		}
		lost = process.ErrNotRenewed
	}
}
