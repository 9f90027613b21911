// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

func TestTheHubRecognizesItsOwnCluster(t *testing.T) {
	for name, c := range map[string]struct {
		server, endpoint, node, machine string
		want                            bool
	}{
		"by a Node":           {"https://10.96.0.1", "eu.example.com:6443", "aws:///i-1", "aws:///i-1", true},
		"by its endpoint":     {"https://EU.example.com/", "eu.example.com:443", "", "", true},
		"by an IPv6 endpoint": {"https://[fd00::1]:6443", "[fd00::1]:6443", "", "", true},
		"another cluster":     {"https://eu.example.com:6444", "eu.example.com:6443", "aws:///i-1", "aws:///i-2", false},
		"a proxy":             {"https://eu.example.com/k8s/clusters/c-1", "eu.example.com:443", "", "", false},
		"nothing is known":    {},
	} {
		node := &corev1.Node{Name: "one", Spec: corev1.NodeSpec{ProviderID: c.node}}
		r := &Reconciler{Live: fake.NewClientBuilder().WithObjects(node).Build(), Server: c.server, Clock: clock.RealClock{}, hubIdentity: &hubIdentity{}}
		if got := r.isHub(t.Context(), workload.ClusterFingerprints(capi.Cluster{Endpoint: c.endpoint}, []capi.Machine{{ProviderID: c.machine}})); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
