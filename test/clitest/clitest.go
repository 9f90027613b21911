// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package clitest connects the tests of the commands and the property tests to a virtual fleet.
package clitest

import (
	"context"
	"errors"
	"path/filepath"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/fleet/view/metrics"
	"github.com/windlass-dev/windlass/test/virtual"
)

// Management is the name of the management cluster.
const Management = "mgmt"

const managementServer = "https://mgmt.example.com"

// withoutWatch is the client of a command that does not watch.
type withoutWatch struct{ client.Client }

func (withoutWatch) Watch(context.Context, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
	return nil, errors.ErrUnsupported
}

// ConnectTo returns the client of the hub, or that of the management cluster for the context in printed commands.
func ConnectTo(e *virtual.Env, cfg *rest.Config) (client.WithWatch, error) {
	if cfg.Host == managementServer {
		return withoutWatch{e.Client(Management)}, nil
	}
	return e.Operator(), nil
}

// Kubeconfig writes a kubeconfig for the hub at url and for the management cluster, and returns its path.
func Kubeconfig(t testing.TB, url string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "kubeconfig")
	if err := WriteKubeconfig(path, url); err != nil {
		t.Fatal(err)
	}
	return path
}

// WriteKubeconfig is Kubeconfig for a TestMain.
func WriteKubeconfig(path, url string) error {
	return clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters:       map[string]*clientcmdapi.Cluster{"hub": {Server: url}, Management: {Server: managementServer}},
		Contexts:       map[string]*clientcmdapi.Context{"hub": {Cluster: "hub", Namespace: "fleet"}, "…": {Cluster: Management}},
		CurrentContext: "hub",
	}, path)
}

// RecoveredPanics is the metric that counts recovered panics.
const RecoveredPanics = "windlass_panics_total"

// RequiredByMetrics returns windlass_actions_required by kind, policy and reason, and RecoveredPanics if there were any.
func RequiredByMetrics(e *virtual.Env) map[string]float64 {
	elected, registry, got := make(chan struct{}), prometheus.NewRegistry(), map[string]float64{}
	close(elected)
	registry.MustRegister(&metrics.Collector{Hub: e.Operator(), Elected: elected, Clock: e.Clock})
	families, err := registry.Gather()
	if err != nil {
		return map[string]float64{err.Error(): 1}
	}
	for _, family := range families {
		for _, m := range family.GetMetric() {
			if l := m.GetLabel(); family.GetName() == "windlass_actions_required" { // labels are sorted by name
				got[l[0].GetValue()+" "+l[2].GetValue()+" "+l[3].GetValue()] = m.GetGauge().GetValue()
			} else if n := m.GetCounter().GetValue(); n > 0 {
				got[family.GetName()] += n
			}
		}
	}
	return got
}
