// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"net/http"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/process"
	"github.com/windlass-dev/windlass/fleet/view/metrics"
)

// leaderClient returns the constructor of the client with which all controllers write to the hub. It calls mayWrite before each
// write: a leader that was suspended past its Lease must not write before it notices the loss.
func leaderClient(mayWrite func() error) client.NewClientFunc {
	return func(cfg *rest.Config, o client.Options) (client.Client, error) {
		gated := *o.HTTPClient
		gated.Transport = leaderTransport{gated.Transport, mayWrite}
		o.HTTPClient = &gated
		return client.New(cfg, o)
	}
}

// leaderTransport sends requests that write only while mayWrite returns no error.
type leaderTransport struct {
	http.RoundTripper

	mayWrite func() error
}

// RoundTrip sends a request, or returns the error of mayWrite.
func (t leaderTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Method != http.MethodGet {
		if err := t.mayWrite(); err != nil {
			if r.Body != nil {
				_ = r.Body.Close() // a RoundTripper must always close the body
			}
			return nil, err
		}
	}
	return t.RoundTripper.RoundTrip(r)
}

// liveLock is not renewed while a controller is stuck. Another replica then takes over, or windlass status reports that none does.
type liveLock struct {
	resourcelock.Interface

	dog *process.Watchdog
}

// Update renews the Lease.
func (l liveLock) Update(ctx context.Context, r resourcelock.LeaderElectionRecord) error {
	if err := l.dog.Check(nil); err != nil {
		return err
	}
	return l.Interface.Update(ctx, r)
}

// leaderMetrics serves metrics only while the Lease is current. The manager's Elected channel stays closed after it is lost.
type leaderMetrics struct {
	leaseCurrent func() error
	collectors   []prometheus.Collector
}

// Describe describes nothing, which makes this an unchecked collector.
func (leaderMetrics) Describe(chan<- *prometheus.Desc) {}

// Collect collects all metrics, or those of a standby replica.
func (m leaderMetrics) Collect(to chan<- prometheus.Metric) {
	if m.leaseCurrent() != nil {
		(&metrics.Collector{}).Collect(to)
		return
	}
	for _, c := range m.collectors {
		c.Collect(to)
	}
}
