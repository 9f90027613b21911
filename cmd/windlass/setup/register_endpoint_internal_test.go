// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"net/http"
	"net/url"
	"testing"

	"k8s.io/client-go/rest"
)

func TestARenewalAddsAProxyOnlyTogetherWithTheServer(t *testing.T) {
	const server = "https://mgmt.example.com"
	proxy := &url.URL{Scheme: "http", Host: "proxy.example.com"}
	for flag, want := range map[string]string{server: proxy.String(), "": ""} {
		m := Member{
			Config: &rest.Config{Host: "https://gateway.example.com", Proxy: http.ProxyURL(proxy)}, Server: flag,
			kept: endpoint{Server: server, Explicit: true},
		}
		if e, err := m.endpoint(); err != nil || e.proxyURL != want {
			t.Errorf("--member-server %q: proxy %q, error %v; want %q", flag, e.proxyURL, err, want)
		}
	}
}
