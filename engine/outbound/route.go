// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outbound

import (
	"fmt"
	"net/http"
	"net/http/httptrace"
	"sync/atomic"

	"k8s.io/client-go/rest"
)

// ForWorkloadsOf returns the rules for the workload clusters of a management cluster. Their addresses are meant for its network, so a
// kubeconfig without a proxy-url inherits its proxy. With nil, nothing is inherited.
func (r Rules) ForWorkloadsOf(management *rest.Config) Rules {
	r.Management = management
	return r
}

// inheritProxy also adds the route to connection errors, without the URL of the proxy, which may contain a password.
func inheritProxy(workload, management *rest.Config) {
	route := "if only the management cluster has a route to this address, set proxy-url in the management cluster's kubeconfig"
	switch {
	case workload.Proxy != nil:
		route = "the proxy-url of the workload cluster's kubeconfig was used, and must allow this address"
	case management.Proxy != nil:
		workload.Proxy, route = management.Proxy, "the proxy of the management cluster was used, and must allow this address"
	}
	workload.Wrap(func(next http.RoundTripper) http.RoundTripper { return routeHintTransport{next, route} })
}

type routeHintTransport struct {
	next  http.RoundTripper
	route string
}

// WrappedRoundTripper lets client-go find the transport, to close its idle connections.
func (t routeHintTransport) WrappedRoundTripper() http.RoundTripper { return t.next }

// RoundTrip names the route if the request has not reached a server.
func (t routeHintTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	var connected atomic.Bool
	trace := &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { connected.Store(true) }}
	response, err := t.next.RoundTrip(r.WithContext(httptrace.WithClientTrace(r.Context(), trace)))
	if err == nil || Untrusted(err) || connected.Load() {
		return response, err
	}
	return nil, fmt.Errorf("%w; %s", err, t.route)
}
