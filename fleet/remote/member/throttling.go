// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import "time"

const (
	// maxThrottling keeps a connection that hangs from failing the hub's liveness probe.
	maxThrottling = 45 * time.Second
	// reviewsPerNamespace is about the most that a registration needs, if the API server lists no rules.
	reviewsPerNamespace = 30
)

// throttling returns for how many whole seconds the hub's own rate limit delays the last of some requests. Their number grows with the
// namespaces, and the delay says nothing about the management cluster, so timeouts are extended by it.
func (p *Provider) throttling(requests int) time.Duration {
	if p.opts.QPS < 0 || requests <= p.opts.Burst {
		return 0
	}
	return min(time.Duration(float32(requests-p.opts.Burst)/p.opts.QPS)*time.Second, maxThrottling)
}

// reviewTimeout returns how long all permission checks of a registration may take.
func (p *Provider) reviewTimeout(namespaces []string) time.Duration {
	return p.opts.ConnectTimeout + p.throttling(reviewsPerNamespace*len(namespaces))
}
