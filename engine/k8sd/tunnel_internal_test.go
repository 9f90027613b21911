// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package k8sd

import (
	"net/http"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestARefusedTunnelHasItsStatusCodeAndALikelyCause(t *testing.T) {
	const withheld = "content that is not from a Kubernetes API"
	for name, c := range map[string]struct {
		code       int
		body, want string
	}{
		"the API server": {
			http.StatusForbidden, `{"kind":"Status","message":"cannot create pods/portforward"}`, "403 (Forbidden): cannot create pods/portforward",
		},
		"a kubelet that cannot authorize": {
			http.StatusInternalServerError, withheld, "500 (Internal Server Error): the kubelet has probably not authorized the API server, " +
				"which can last for 30 seconds after a restart of the control plane",
		},
		"a kubelet without the pod": {http.StatusNotFound, withheld, "404 (Not Found): the pod is probably not running on its node"},
		"a load balancer": {
			http.StatusBadGateway, withheld, "502 (Bad Gateway): the API server or the kubelet is probably restarting or unreachable",
		},
		"a proxy": {http.StatusBadRequest, withheld, "400 (Bad Request): a proxy in front of the API server may not support SPDY"},
	} {
		if diff := cmp.Diff("the port-forward was refused with status "+c.want, refusedTunnel(c.code, []byte(c.body)).Error()); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
