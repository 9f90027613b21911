// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package fleet constructs the controllers of a hub. windlass-hub and the tests in virtual time both use it, so that they differ
// only in their clock and their transports.
package fleet

import (
	"context"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/fleet/controller/approval"
	"github.com/windlass-dev/windlass/fleet/controller/calendar"
	"github.com/windlass-dev/windlass/fleet/controller/catalog"
	"github.com/windlass-dev/windlass/fleet/controller/check"
	"github.com/windlass-dev/windlass/fleet/controller/freeze"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/view/notify"
)

// Set has the controllers of one run of a hub.
type Set struct {
	Inventory       *inventory.Reconciler
	Calendars       *calendar.Reconciler
	Freezes         *freeze.Reconciler
	Approvals       *approval.Reconciler
	Policies        *rollout.PolicyReconciler
	Catalogs        *catalog.Reconciler
	Rollouts        *rollout.Reconciler
	Records         *rollout.GarbageCollector
	Upgrades        *upgrade.Reconciler
	Checks          *check.Reconciler
	Orphans         *upgrade.Orphans
	Failures        *upgrade.FailureRecorder
	Announcements   *notify.Announcer
	RequiredActions *notify.RequiredActions
}

// New connects the controllers to each other and to their dependencies. It returns an error if one of those is missing, because
// most controllers would then run without the rule that needs it.
func New(o Options) (*Set, error) {
	if err := o.validate(); err != nil {
		return nil, err
	}
	limiter := func() *kube.WriteLimiter[types.UID] { return &kube.WriteLimiter[types.UID]{Clock: o.Clock} }
	authors := &approval.Authors{Hub: o.Hub, Live: o.Live}
	rollouts := &rollout.Reconciler{
		Hub: o.Hub, Live: o.Live, Clock: o.Clock, RateLimit: limiter(), HubNamespace: o.HubNamespace, Events: o.Events,
		AuthorsVerified: authors.Verified, UnverifiedAction: authors.UnverifiedAction, Health: o.Health,
	}
	upgrades := &upgrade.Reconciler{
		Hub: o.Hub, Secrets: o.Live, Members: o.Members, Clock: o.Clock, RateLimit: limiter(), Events: o.Events,
		HubID: o.HubID, MayWrite: o.MayWrite, Outbound: o.Outbound, Current: rollouts.Current,
	}
	return &Set{
		Inventory: &inventory.Reconciler{
			Hub: o.Hub, Live: o.Live, Members: o.Members, Clock: o.Clock, RateLimit: &kube.WriteLimiter[mcreconcile.Request]{Clock: o.Clock},
			Server: o.Server, Workloads: &inventory.Workloads{Outbound: o.Outbound},
		},
		Calendars: &calendar.Reconciler{Hub: o.Hub, Clock: o.Clock},
		Freezes: &freeze.Reconciler{
			Hub: o.Hub, Clock: o.Clock, RateLimit: limiter(), HubNamespace: o.HubNamespace, Current: rollouts.Current, Events: o.Events,
		},
		Approvals: &approval.Reconciler{Hub: o.Hub, Clock: o.Clock, RateLimit: limiter(), Authors: authors},
		Policies: &rollout.PolicyReconciler{
			Hub: o.Hub, Live: o.Live, Clock: o.Clock, SnapFolders: o.SnapFolders, HubNamespace: o.HubNamespace, Events: o.Events,
			UnverifiedAction: authors.UnverifiedAction,
		},
		Catalogs: &catalog.Reconciler{Hub: o.Hub, Live: o.Live, Clock: o.Clock, Outbound: o.Outbound},
		Rollouts: rollouts,
		Records:  &rollout.GarbageCollector{Hub: o.Hub, Clock: o.Clock, KeepRecords: o.KeepRecords},
		Upgrades: upgrades,
		Checks: &check.Reconciler{
			Hub: o.Hub, Live: o.Live, Members: o.Members, Clock: o.Clock, Events: o.Events, MayWrite: o.MayWrite, Outbound: o.Outbound,
		},
		Orphans:  &upgrade.Orphans{Upgrades: upgrades, Live: o.Live, HubNamespace: o.HubNamespace},
		Failures: &upgrade.FailureRecorder{Upgrades: upgrades},
		Announcements: &notify.Announcer{
			Hub: o.Hub, Members: o.Members, Clock: o.Clock, Events: o.Events, MayWrite: o.MayWrite, HubID: o.HubID, HubNamespace: o.HubNamespace,
		},
		RequiredActions: &notify.RequiredActions{Hub: o.Hub, Writer: o.Hub, Clock: o.Clock, Events: o.Events},
	}, nil
}

// Setup adds all controllers to the manager.
func (s *Set) Setup(ctx context.Context, mgr mcmanager.Manager) error {
	local := mgr.GetLocalManager()
	return kube.Join(
		IndexFields(ctx, local.GetFieldIndexer()),
		s.Inventory.Setup(mgr),
		s.Calendars.Setup(local),
		s.Freezes.Setup(local),
		s.Approvals.Setup(local),
		s.Policies.Setup(local),
		s.Catalogs.Setup(local),
		s.Rollouts.Setup(local),
		s.Records.Setup(local),
		s.Upgrades.Setup(mgr),
		s.Checks.Setup(local),
		s.Orphans.Setup(mgr),
		s.Failures.Setup(mgr),
		s.Announcements.Setup(local),
		local.Add(s.RequiredActions),
	)
}

// IndexFields adds the indexes by which the controllers list objects of the hub.
func IndexFields(ctx context.Context, indexer client.FieldIndexer) error {
	return kube.Join(inventory.IndexFields(ctx, indexer), upgrade.IndexFields(ctx, indexer))
}
