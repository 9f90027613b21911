// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package program

import (
	"net/http"
	"net/netip"
	"net/url"
	"os"

	"k8s.io/client-go/rest"
)

// This file configures the connection of a Pod to the API server of its own cluster.

// BypassProxy ignores HTTPS_PROXY for a connection to the cluster IP of the Service kubernetes, to which a proxy has no route.
func BypassProxy(cfg *rest.Config) {
	server, err := url.Parse(cfg.Host)
	if err != nil || cfg.Proxy != nil || server.Hostname() != os.Getenv("KUBERNETES_SERVICE_HOST") {
		return
	}
	if _, err := netip.ParseAddr(server.Hostname()); err == nil { // some managed clusters set a public name instead
		cfg.Proxy = http.ProxyURL(nil)
	}
}
