// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fleet

import (
	"fmt"
	"strings"
	"time"

	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// Options has the dependencies and settings of a hub. Only Outbound and SnapFolders are optional.
type Options struct {
	Clock clock.Clock
	// Hub is the hub's cached client, and Live reads without the cache. Server is the URL of their API server.
	Hub    client.Client
	Live   client.Reader
	Server string
	// Members has the connections to management clusters, and Health reports how current their caches are.
	Members member.Members
	Health  rollout.HealthSource
	Events  events.EventRecorder
	// MayWrite returns an error when this hub may no longer be the leader.
	MayWrite func() error

	// HubID identifies the hub in claims.
	HubID string
	// HubNamespace is the hub's own namespace, whose Freezes apply to every namespace.
	HubNamespace string
	// KeepRecords is how long a RolloutRecord is kept.
	KeepRecords time.Duration
	// Outbound limits the addresses that the hub connects to.
	Outbound outbound.Rules
	// SnapFolders are the folders of nodes from which a localPath may be installed.
	SnapFolders protocol.SnapFolders
}

func (o Options) validate() error {
	var missing []string
	require := func(name string, isSet bool) {
		if !isSet {
			missing = append(missing, name)
		}
	}
	require("Clock", o.Clock != nil)
	require("Hub", o.Hub != nil)
	require("Live", o.Live != nil)
	require("Server", o.Server != "")
	require("Members", o.Members != nil)
	require("Health", o.Health != nil)
	require("Events", o.Events != nil)
	require("MayWrite", o.MayWrite != nil)
	require("HubID", o.HubID != "")
	require("HubNamespace", o.HubNamespace != "")
	require("KeepRecords", o.KeepRecords > 0)
	if len(missing) > 0 {
		return fmt.Errorf("constructing the hub's controllers: the options lack %s", strings.Join(missing, ", "))
	}
	return nil
}
