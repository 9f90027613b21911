// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestFormat1RegistrationIsRecognized(t *testing.T) {
	const ready = "True Available"
	for name, c := range map[string]struct {
		engine            fleetv1.Engine
		refresh           fleetv1.Refresh
		labels            map[string]string
		ready, wantPrefix string
	}{
		"Hub, which meant k8sd": {fleetv1.EngineHub, fleetv1.RefreshProvider, nil, "False MigrationRequired", protocol.ProviderPrefix},
		"Hub, migrated":         {fleetv1.EngineHub, fleetv1.RefreshK8sd, nil, ready, ""},
		"Provider":              {"Provider", fleetv1.RefreshProvider, nil, ready, ""},
		"an old agent":          {fleetv1.EngineAgent, fleetv1.RefreshProvider, nil, ready, protocol.ProviderPrefix},
		"an upgraded agent":     {fleetv1.EngineAgent, fleetv1.RefreshProvider, map[string]string{protocol.FormatLabel: protocol.Format}, ready, ""},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHub(t, kubeconfigFor(serve(t, func(s *server) {
				s.lease, s.renewed, s.leaseLabels = protocol.AgentLease, now.Format(metav1.RFC3339Micro), c.labels
			})))
			h.edit(func(s *fleetv1.ManagementClusterSpec) { s.Engine, s.Refresh = c.engine, c.refresh })
			mc := registered("a", now)
			if err := h.client.Status().Patch(t.Context(), mc, client.RawPatch("application/merge-patch+json",
				[]byte(`{"status":{"engine":{"keyPrefix":"`+protocol.ProviderPrefix+`"}}}`))); err != nil {
				t.Fatal(err)
			}
			status := h.reconcile()
			if got := conditionSummary(status)[fleetv1.ReadyCondition]; got != c.ready || status.Engine.KeyPrefix != c.wantPrefix {
				t.Errorf("Ready is %s, and keyPrefix %q", got, status.Engine.KeyPrefix)
			}
		})
	}
}
