// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outbound_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"strings"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/windlass-dev/windlass/engine/outbound"
)

func TestAFailedConnectionToAWorkloadClusterNamesItsRoute(t *testing.T) {
	used := make(chan string, 10)
	refusing := func(name string) string {
		s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			used <- name
			w.WriteHeader(http.StatusForbidden)
		}))
		t.Cleanup(s.Close)
		return s.Listener.Addr().String()
	}
	server := refusing("server") // it has no TLS
	proxied := &rest.Config{Proxy: http.ProxyURL(&url.URL{Scheme: "http", Host: refusing("inherited"), User: url.UserPassword("hub", "private")})}
	for name, c := range map[string]struct {
		management           *rest.Config
		own, wantProxy, want string
	}{
		"no proxy":  {&rest.Config{}, "", "", "set proxy-url in the management cluster's kubeconfig"},
		"inherited": {proxied, "", "inherited", "the proxy of the management cluster was used"},
		"its own":   {proxied, "http://" + refusing("own"), "own", "the proxy-url of the workload cluster's kubeconfig was used"},
	} {
		cfg, err := outbound.Rules{Allow: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}}.ForWorkloadsOf(c.management).Config(fmt.Appendf(nil,
			"current-context: a\ncontexts: [{name: a, context: {cluster: a}}]\nclusters: [{name: a, cluster: {server: 'https://%s', proxy-url: %q}}]", server, c.own))
		if err != nil {
			t.Fatal(err)
		}
		connection, err := rest.HTTPClientFor(cfg)
		if err != nil {
			t.Fatal(err)
		}
		_, err = connection.Get(cfg.Host)
		var proxies []string
		for range len(used) {
			proxies = append(proxies, <-used)
		}
		proxy := strings.Join(proxies, "")
		if got := fmt.Sprint(err); proxy != c.wantProxy || !strings.Contains(got, c.want) || strings.Contains(got, "private") {
			t.Errorf("%s: through %q: %s; want through %q: %s", name, proxy, got, c.wantProxy, c.want)
		}
	}
}
