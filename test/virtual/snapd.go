// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"hash/crc32"
	"slices"
	"strings"
	"time"
)

// AutoRefreshInterval is how often snapd compares a snap that is not held with its channel.
const AutoRefreshInterval = 6 * time.Hour

// newChange returns the change that a refresh of a node would start. Its version is empty if the target does not exist.
func (e *Env) newChange(n Node, target string, outcome Outcome) snapChange {
	c := snapChange{target: target, version: e.Releases[target], endsAt: e.Clock.Now().Add(e.RefreshTime), outcome: outcome}
	if e.hasFault(n.cluster, DownloadFails) {
		c.outcome = Fails
	}
	c.inDownload = e.hasFault(n.cluster, DownloadFails) || c.fails() && n.Error == StoreUnreachable
	if !n.hasSnap() {
		return c
	}
	c.revision = e.snaps.resolve(target, n.Architecture)
	c.version = c.revision.version
	if c.revision.flaw == RefreshFails {
		c.outcome = Fails
		c.undone = !c.inDownload
	}
	return c
}

// changesNothing reports whether snapd has nothing to do. It installs a revision again, even if that is the current one.
func (c snapChange) changesNothing(state NodeState) bool {
	switch {
	case strings.HasPrefix(c.target, "revision="):
		return false
	case state.Revision != "":
		return state.Revision == c.revision.number
	}
	return state.Target == c.target && state.Kubelet == c.version
}

func (n Node) hasSnap() bool { return n.Architecture != "" }

// track switches the channel. A refresh by revision keeps it.
func (n *Node) track(target string) {
	if channel, byChannel := strings.CutPrefix(target, "channel="); byChannel {
		n.Tracks = channel
	}
}

// RefreshByHand runs snap refresh on a node, with a target such as revision=4002.
func (e *Env) RefreshByHand(name, target string) {
	e.t.Helper()
	c := e.newChange(e.nodes[name], target, Succeeds)
	if c.version == "" {
		e.t.Fatalf("node %s cannot install %s", name, target)
	}
	if !c.changesNothing(e.NodeState(name)) && !e.storeIsDown(e.nodes[name].cluster) {
		e.EditNode(name, func(n *Node) { n.changes = append(slices.Clip(n.changes), c) })
	}
	if e.history != nil { // Another revision of the same version changes no object.
		e.After(5*time.Minute, func() { e.history.observeSoaks(e.nodes[name].cluster.name) })
	}
}

// RestartK8sd restarts that service on a node. It repeats a post-refresh step that has failed.
func (e *Env) RestartK8sd(name string) {
	e.EditNode(name, func(n *Node) {
		if n.HookFailed {
			k8sdModel{e, n.cluster}.postRefresh(name, n, e.snaps.revision(e.NodeState(name).Revision))
		}
	})
}

// autoRefresh returns a node that is not held to the revision of its channel, even an older one. It returns when to check again.
func (e *Env) autoRefresh(name string) time.Time {
	n, state, now := e.nodes[name], e.NodeState(name), e.Clock.Now()
	offered := e.snaps.channels[channelKey{n.Tracks, n.Architecture}]
	switch {
	case n.Held, offered == "", offered == state.Revision, state.Kubelet == "", state.Refreshing:
		n.autoRefreshAt = time.Time{}
	case n.autoRefreshAt.IsZero():
		offset := time.Duration(crc32.ChecksumIEEE([]byte(name))) * time.Second % AutoRefreshInterval
		n.autoRefreshAt = now.Add(-offset).Truncate(AutoRefreshInterval).Add(AutoRefreshInterval + offset)
	case !now.Before(n.autoRefreshAt):
		e.RefreshByHand(name, "channel="+n.Tracks)
		return time.Time{}
	}
	e.nodes[name] = n
	return n.autoRefreshAt
}
