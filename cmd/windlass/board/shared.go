// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
)

// Sharing describes how a team reaches a dashboard.
type Sharing struct {
	// Address is the IP address to listen on.
	Address string
	// Hosts are the accepted names besides those of loopback. Any other could belong to a web site that resolves it to this server.
	Hosts []string
	// ProbeAddress is the host and port of /healthz, which serves no data. Empty disables it.
	ProbeAddress string
}

// ServeShared serves one namespace read-only until the context ends. It has no login: a proxy or a port-forward decides who reaches it.
func ServeShared(ctx context.Context, o Options, s Sharing) error {
	if o.Namespace == "" {
		return errors.New("--shared serves one namespace; use --namespace instead of --all-namespaces")
	}
	if _, err := netip.ParseAddr(s.Address); err != nil {
		return fmt.Errorf("--address %q is not an IP address; write, for example, 0.0.0.0", s.Address)
	}
	for _, host := range s.Hosts {
		if len(validation.IsDNS1123Subdomain(host)) > 0 {
			return fmt.Errorf("--hosts %q must be a host name in lower case, without a scheme or a port, for example windlass.example.com", host)
		}
	}
	return Serve(ctx, Options{Hub: o.Hub, Namespace: o.Namespace, HubNamespace: o.HubNamespace, Port: o.Port, Out: o.Out, Now: o.Now, Zone: o.Zone, sharing: &s})
}

// admit answers a request that a shared dashboard refuses, and then returns false. It ignores the port, which a proxy or a port-forward chooses.
func (s *Sharing) admit(w http.ResponseWriter, r *http.Request) bool {
	host := strings.ToLower((&url.URL{Host: r.Host}).Hostname())
	switch {
	case !slices.Contains(append([]string{"localhost", "127.0.0.1", "::1"}, s.Hosts...), host):
		http.Error(w, fmt.Sprintf("the host %q is not accepted; add it to the chart value dashboard.hosts, or to --hosts", host), http.StatusForbidden)
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		w.Header().Set("Allow", "GET, HEAD")
		http.Error(w, "this dashboard is read-only", http.StatusMethodNotAllowed)
	default:
		return true
	}
	return false
}

// checkNamespace keeps a shared dashboard within its namespace, even if its account may read more.
func (o Options) checkNamespace(r *http.Request) error {
	if requested := r.PathValue("namespace"); o.sharing != nil && requested != "" && requested != o.Namespace {
		return notFound("This dashboard shows only namespace %s.", o.Namespace)
	}
	return nil
}
