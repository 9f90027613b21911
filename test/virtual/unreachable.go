// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"time"

	"k8s.io/client-go/discovery"

	"github.com/windlass-dev/windlass/engine/outbound"
)

// ProbeError returns the real error of the hub's client for an unreachable management cluster, for tests of user-facing
// output. It probes a local server that does not use TLS, for which the hub reports the same message.
func ProbeError(name string) string {
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	address := server.Listener.Addr().String()
	cfg, err := outbound.Rules{Allow: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}}.Config([]byte(`current-context: a
contexts: [{name: a, context: {cluster: a, user: a}}]
users: [{name: a, user: {token: a}}]
clusters: [{name: a, cluster: {server: "https://` + address + `"}}]`))
	if err != nil {
		panic(err)
	}
	cfg.Timeout = 10 * time.Second
	_, err = discovery.NewDiscoveryClientForConfigOrDie(cfg).ServerVersion()
	return strings.ReplaceAll(err.Error(), address, name+":6443")
}
