// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"encoding/json"
	"errors"
	"regexp"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	apiversion "k8s.io/apimachinery/pkg/version"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"

	"github.com/windlass-dev/windlass/engine/outbound"
)

// State is the state of the connection to a management cluster.
type State string

// These are the connection states.
const (
	// Connecting means that the management cluster has not responded yet.
	Connecting State = "Connecting"
	// Ready means that the last probe succeeded.
	Ready State = "Ready"
	// Unreachable means that the management cluster does not respond, so its caches are stale.
	Unreachable State = "Unreachable"
	// Unauthorized means that the credential was rejected or lacks read permissions.
	Unauthorized State = "Unauthorized"
	// APIMissing means that the cluster is reachable, but does not serve Cluster API.
	APIMissing State = "APIMissing"
	// unreviewed means that the cluster is reachable, but is not connected because its access reviews fail.
	unreviewed State = "Unreviewed"
)

// Health is the result of the last requests to a management cluster.
type Health struct {
	State   State
	Message string
	// LastAnswer is the time of the last successful probe, or zero if there was none since this process started.
	LastAnswer time.Time
	// Failures counts the failures since LastAnswer.
	Failures int
	// Returns counts how often the connection has recovered from a failure.
	Returns        int
	ServerVersion  string
	lastWatchError string
	// cause is the cause of the last error. It is logged, but not included in Message.
	cause string
	// messageSince is when Message last changed.
	messageSince time.Time
}

// Health returns the health of a management cluster. One that was never connected is Connecting.
func (p *Provider) Health(name multicluster.ClusterName) Health {
	p.mu.RLock()
	defer p.mu.RUnlock()
	h, found := p.health[name]
	if !found {
		return Health{State: Connecting}
	}
	return h
}

// Probe sends one request to a connected management cluster and returns its health.
func (p *Provider) Probe(ctx context.Context, name multicluster.ClusterName) Health {
	e := p.entry(name)
	if e == nil {
		return p.Health(name)
	}
	version, err := p.serverVersion(ctx, e.probe)
	if err != nil {
		e.info = info{} // A different cluster may respond at this address next time.
		p.recordFailure(name, err)
	} else {
		p.recordSuccess(name, version)
		p.measure(e)
	}
	return p.Health(name)
}

// serverVersion reads the version of an API server, which is the cheapest way to find out whether it is reachable.
func (p *Provider) serverVersion(ctx context.Context, c rest.Interface) (string, error) {
	ctx, done := context.WithTimeout(ctx, p.opts.ProbeTimeout)
	defer done()
	body, err := c.Get().AbsPath("/version").Do(ctx).Raw()
	if err != nil {
		return "", err
	}
	var info apiversion.Info
	if err := json.Unmarshal(body, &info); err != nil {
		return "", errors.New("it is not a Kubernetes API server: /version is not JSON")
	}
	return info.GitVersion, nil
}

func (p *Provider) recordSuccess(name multicluster.ClusterName, version string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	h := p.health[name]
	if h.Failures > 0 {
		h.Returns++
	}
	h.State, h.Message, h.Failures, h.cause = Ready, "", 0, ""
	h.LastAnswer, h.ServerVersion = p.opts.Clock.Now(), version
	p.health[name] = h
}

func (p *Provider) recordFailure(name multicluster.ClusterName, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	h, now := p.health[name], p.opts.Clock.Now()
	// Different errors may alternate during an outage. Keep one message for a while (invariant "Bounded objects
	// and writes").
	if state := stateOf(err); h.State != state || h.Message == "" || now.Sub(h.messageSince) >= probeTimeInterval {
		h.State, h.Message, h.messageSince = state, stableText(err), now
	}
	h.cause = outbound.Cause(err)
	h.Failures++
	p.health[name] = h
}

// localPort matches the addresses of a connection. Our own port is different for each connection.
var localPort = regexp.MustCompile(`(\S+:\d+)->(\S+:\d+)`)

// stableText returns the text of an error without the local port. Otherwise the message would change each time,
// and cause a status write here and on every object that repeats it (invariant "Bounded objects and writes").
func stableText(err error) string { return localPort.ReplaceAllString(err.Error(), "$2") }

func stateOf(err error) State {
	_, notPermitted := errors.AsType[*notPermittedError](err)
	switch {
	case notPermitted, apierrors.IsUnauthorized(err), apierrors.IsForbidden(err):
		return Unauthorized
	case meta.IsNoMatchError(err):
		return APIMissing
	case isUnreviewed(err):
		return unreviewed
	default:
		return Unreachable
	}
}

func (p *Provider) recordWatchError(name multicluster.ClusterName, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	h := p.health[name]
	h.lastWatchError = err.Error()
	p.health[name] = h
}

func (p *Provider) lastWatchError(name multicluster.ClusterName) string {
	if text := p.Health(name).lastWatchError; text != "" {
		return ": " + text
	}
	return ""
}
