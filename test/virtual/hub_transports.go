// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"net/netip"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"

	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/fleet"
	"github.com/windlass-dev/windlass/fleet/controller/check"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// newControllers returns the controllers of windlass-hub with the virtual clock, and with transports that lead to the models.
func (h *Hub) newControllers() *fleet.Set {
	own := hooks{env: h.env, process: h.Process}
	c := newClient(own)
	set, err := fleet.New(fleet.Options{
		Clock: resyncClock{h.env.Clock, &h.env.tasks}, Hub: kube.CachedClient{Client: c, Cache: informers{hooks: own}}, Live: c,
		Server: "https://hub.example.com", Members: h, Health: h, Events: recorder{h.Process},
		MayWrite: func() error { return nil }, HubID: HubID, HubNamespace: "windlass-system", KeepRecords: 400 * 24 * time.Hour,
		Outbound: outbound.Rules{Allow: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}},
	})
	h.env.must(err)
	set.Upgrades.Connect = h.connectVersions
	set.Upgrades.OpenBranch = h.OpenBranch
	set.Checks.Connect = h.connectWorkloads
	set.Inventory.Workloads.Connect = func(managementCluster string, cluster types.NamespacedName) (*check.Cluster, error) {
		return h.env.connect(h.Process, managementCluster, cluster.Name)
	}
	return set
}

// Confirm implements rollout.HealthSource.
func (h *Hub) Confirm(_ context.Context, name multicluster.ClusterName) {
	if h.Health(name).State == member.Ready {
		h.confirmed[name] = h.env.Clock.Now()
	}
}

// ConfirmedAt implements rollout.HealthSource.
func (h *Hub) ConfirmedAt(name multicluster.ClusterName) time.Time { return h.confirmed[name] }

// Member implements member.Members.
func (h *Hub) Member(name multicluster.ClusterName) (member.Member, bool) {
	server := member.Key(name).Name
	_, found := h.env.members[server]
	live := hooks{env: h.env, server: server, process: h.Process}
	cached := live
	cached.cache = h.env.cached
	return member.Member{Name: name, Cluster: connection{cached: newClient(cached), live: newClient(live)}, Kinds: Kinds}, found
}

// Health implements member.Members.
func (h *Hub) Health(name multicluster.ClusterName) member.Health {
	h.env.tasks.read(key{hubServer, "ManagementCluster", Namespace, member.Key(name).Name})
	if why := h.env.members[member.Key(name).Name].Unreachable; why != "" {
		return member.Health{State: member.Unreachable, Message: why}
	}
	return member.Health{State: member.Ready}
}

// connection implements the part of cluster.Cluster that controllers use.
type connection struct {
	cluster.Cluster

	cached, live client.Client
}

// GetClient implements cluster.Cluster.
func (c connection) GetClient() client.Client { return c.cached }

// GetCache implements cluster.Cluster.
func (c connection) GetCache() cache.Cache { return readOnlyCache{Reader: c.cached} }

// GetAPIReader implements cluster.Cluster.
func (c connection) GetAPIReader() client.Reader { return c.live }
