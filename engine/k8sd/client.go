// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package k8sd requests a snap refresh from k8sd on one node, and queries its status. Every error reports whether the
// request may have reached the node, because a refresh must never be sent twice.
//
// The connection uses only credentials that the management cluster already has. The kubeconfig Secret has the address of
// the workload API server. That server forwards a port to the k8sd-proxy pod on the node, and the pod forwards to k8sd
// (see docs/development/in-place-upgrade-protocol.md). The connection uses TLS. The certificate is self-signed, so the client pins the first one that
// it sees.
package k8sd

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// Node is the node of one machine.
type Node struct {
	// Cluster is the namespace and name of the Cluster.
	Cluster types.NamespacedName
	// Machine is the name of the Machine. The node's token is stored under this name.
	Machine string
	// NodeName is the name of the Node in the workload cluster.
	NodeName string
	// UID is the UID of the Machine. A Machine that was recreated under the same name, with its cluster, has a different
	// certificate (invariant "Identity").
	UID types.UID
}

// String returns the names of the node and its cluster.
func (n Node) String() string { return fmt.Sprintf("node %s of cluster %s", n.NodeName, n.Cluster) }

// Options configures a Client. Reader and Clock are required.
type Options struct {
	// Reader reads Secrets of the management cluster without a cache.
	Reader client.Reader
	// Outbound restricts connections to the API servers of workload clusters.
	Outbound outbound.Rules
	// Clock is used to close idle tunnels.
	Clock clock.WithDelayedExecution
	// Timeout limits one refresh request, including the connection setup. Defaults to 60s.
	Timeout time.Duration
	// StatusTimeout limits one status request, including the connection setup. It defaults to only 15s, because the status is
	// polled again anyway and an unreachable node should not block the caller.
	StatusTimeout time.Duration
	// DialTimeout limits opening the connection: reading Secrets and pods, tunnel, TLS. Defaults to 10s.
	DialTimeout time.Duration
	// Idle is how long an unused tunnel stays open. Defaults to 30s.
	Idle time.Duration
	// Port is the port of the k8sd-proxy pods. Defaults to 2380.
	Port int
}

// Defaults of Options.
const (
	defaultTimeout       = time.Minute
	DefaultStatusTimeout = 15 * time.Second
	defaultDialTimeout   = 10 * time.Second
	DefaultIdle          = 30 * time.Second
	defaultPort          = 2380
)

// Client connects to the nodes of all clusters of one management cluster. It is safe for concurrent use. Calls to the
// same node run one after another; calls to different nodes do not wait for each other.
type Client struct {
	opts Options
	pins *pins

	mu        sync.Mutex
	workloads map[types.NamespacedName]*workload
	links     map[Node]*link
}

// New returns a client. It opens no connection yet.
func New(opts Options) *Client {
	opts.Timeout = orDefault(opts.Timeout, defaultTimeout)
	opts.StatusTimeout = orDefault(opts.StatusTimeout, DefaultStatusTimeout)
	opts.DialTimeout = orDefault(opts.DialTimeout, defaultDialTimeout)
	opts.Idle = orDefault(opts.Idle, DefaultIdle)
	opts.Port = cmp.Or(opts.Port, defaultPort)
	return &Client{
		opts: opts, pins: &pins{seen: map[Node]string{}},
		workloads: map[types.NamespacedName]*workload{}, links: map[Node]*link{},
	}
}

// Refresh requests a snap refresh on the node and returns snapd's change ID. It is empty if there was nothing to do.
// Errors have one of the classes NotSent, Rejected and Unknown.
func (c *Client) Refresh(ctx context.Context, node Node, target protocol.Target) (string, error) {
	var response refreshResponse
	ctx, cancel := context.WithTimeout(ctx, c.opts.Timeout)
	defer cancel()
	err := c.call(ctx, node, request{path: refreshPath, body: refreshRequestFor(target), fresh: true}, &response)
	if err == nil && len(response.ChangeID) > maxChangeID {
		err = unknown(http.StatusOK, fmt.Errorf("k8sd returned a change id of %d bytes", len(response.ChangeID)))
	}
	if err != nil {
		return "", fmt.Errorf("refreshing %s: %w", node, err)
	}
	return response.ChangeID, nil
}

// RefreshStatus returns the status of a change. If snapd does not know the change, Status is empty and Completed is
// false.
func (c *Client) RefreshStatus(ctx context.Context, node Node, changeID string) (Status, error) {
	var response Status
	ctx, cancel := context.WithTimeout(ctx, c.opts.StatusTimeout)
	defer cancel()
	err := c.call(ctx, node, request{path: statusPath, body: statusRequest{ChangeID: changeID}}, &response)
	if err != nil {
		return Status{}, fmt.Errorf("querying %s for change %q: %w", node, changeID, err)
	}
	response.Status, response.ErrorMessage = truncated(response.Status), truncated(Reason(response.ErrorMessage))
	return response, nil
}

// Reason returns the cause of a failed refresh on one line. The message of snapd starts with "cannot perform the following
// tasks:" and lists the failed tasks below, but kubectl tables show only the first line.
func Reason(text string) string {
	if _, tasks, found := strings.Cut(text, "\n- "); found {
		text = strings.ReplaceAll(tasks, "\n- ", "; ")
	}
	return strings.Join(strings.Fields(text), " ")
}

// Close closes all tunnels. Running calls fail. The client can be used again.
func (c *Client) Close() {
	c.mu.Lock()
	links, workloads := c.links, c.workloads
	c.links, c.workloads = map[Node]*link{}, map[types.NamespacedName]*workload{}
	c.mu.Unlock()
	for _, l := range links {
		l.close()
	}
	for _, w := range workloads {
		w.close()
	}
}

func (c *Client) call(ctx context.Context, node Node, r request, into any) error {
	dialCtx, cancelDial := context.WithTimeout(ctx, c.opts.DialTimeout)
	defer cancelDial()
	token, err := c.token(dialCtx, node)
	if err != nil {
		return notSent(err)
	}
	l, err := c.acquireLink(dialCtx, node)
	if err != nil {
		return notSent(err)
	}
	defer l.release()
	host, err := l.connect(dialCtx, r.fresh)
	if err != nil {
		return notSent(err)
	}
	err = r.send(ctx, l.transport, endpoint{host: host, token: token}, into)
	if err != nil && !IsRejected(err) {
		l.drop() // the proxy pod may have been replaced
	}
	return err
}

// acquireLink returns the link to a node for exclusive use.
func (c *Client) acquireLink(ctx context.Context, node Node) (*link, error) {
	for {
		l, err := c.link(ctx, node)
		if err != nil {
			return nil, err
		}
		if err := l.acquire(ctx); err != nil {
			return nil, err
		}
		if !l.closed() {
			return l, nil
		}
		l.release() // it was closed because it was idle
	}
}

// link returns the link to a node, and a new one if the kubeconfig has changed.
func (c *Client) link(ctx context.Context, node Node) (*link, error) {
	w, err := c.workload(ctx, node.Cluster)
	if err != nil {
		return nil, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if l := c.links[node]; l != nil && l.workload == w && !l.closed() {
		return l, nil
	}
	l := newLink(node, w, c.opts, c.pins.verifier(node))
	l.idle = func() { c.forget(node, l) }
	c.links[node] = l // the old link closes itself when it is idle
	return l, nil
}

// forget removes a closed link, and the client of its cluster if no other link uses it.
func (c *Client) forget(node Node, l *link) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.links[node] != l {
		return
	}
	delete(c.links, node)
	for other := range c.links {
		if other.Cluster == node.Cluster {
			return
		}
	}
	if w := c.workloads[node.Cluster]; w != nil {
		w.close()
		delete(c.workloads, node.Cluster)
	}
}

func orDefault(d, otherwise time.Duration) time.Duration {
	if d <= 0 {
		return otherwise
	}
	return d
}
