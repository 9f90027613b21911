// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package load reads a model.Snapshot from a cache or an API server. Controllers, views and commands share it, and request only the
// kinds that they need. It copies no object of a cache, because copying a fleet would cost more than a decision about it.
package load

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
)

// Snapshot reads some kinds of a namespace, or of all if that is empty. With an error, it has the kinds read until then.
func Snapshot(ctx context.Context, hub client.Reader, namespace, hubNamespace string, kinds model.Kinds) (model.Snapshot, error) {
	s := model.NewSnapshot(namespace, hubNamespace)
	err := Into(ctx, hub, &s, kinds)
	return s, err
}

// Into reads those of some kinds that a Snapshot lacks. It stops at the first error.
func Into(ctx context.Context, hub client.Reader, s *model.Snapshot, kinds model.Kinds) error {
	r := &reader{hub: hub, snapshot: s, wanted: kinds & s.Unread}
	list(ctx, r, model.KindPolicy, &s.Policies)
	list(ctx, r, model.KindManagementCluster, &s.ManagementClusters)
	list(ctx, r, model.KindWorkloadCluster, &s.WorkloadClusters)
	list(ctx, r, model.KindRollout, &s.Rollouts)
	list(ctx, r, model.KindClusterUpgrade, &s.ClusterUpgrades)
	list(ctx, r, model.KindCatalog, &s.Catalogs)
	list(ctx, r, model.KindRepository, &s.Repositories)
	list(ctx, r, model.KindCheck, &s.Checks)
	list(ctx, r, model.KindCheckRun, &s.CheckRuns)
	list(ctx, r, model.KindCalendar, &s.Calendars)
	list(ctx, r, model.KindFreeze, &s.Freezes)
	r.addHubFreezes(ctx)
	list(ctx, r, model.KindApproval, &s.Approvals)
	list(ctx, r, model.KindAction, &s.Actions)
	list(ctx, r, model.KindRecord, &s.Records)
	return r.err
}

type reader struct {
	hub      client.Reader
	snapshot *model.Snapshot
	wanted   model.Kinds
	err      error
}

func list[T any, P interface {
	*T
	client.Object
}](ctx context.Context, r *reader, kind model.Kinds, into *[]P) {
	if r.err != nil || r.wanted&kind == 0 {
		return
	}
	if *into, r.err = kube.Shared[T, P](ctx, r.hub, r.snapshot.Namespace); r.err == nil {
		r.snapshot.Unread &^= kind
	}
}

// addHubFreezes needs those of the namespace, which may be the same.
func (r *reader) addHubFreezes(ctx context.Context) {
	s := r.snapshot
	if r.err != nil || r.wanted&model.KindHubFreeze == 0 || s.Lacks(model.KindFreeze) {
		return
	}
	if s.Namespace != "" && s.HubNamespace != "" && s.HubNamespace != s.Namespace {
		var added []*fleetv1.Freeze
		if added, r.err = kube.Shared[fleetv1.Freeze](ctx, r.hub, s.HubNamespace); r.err != nil {
			return
		}
		s.Freezes = slices.Concat(s.Freezes, added)
	}
	s.Unread &^= model.KindHubFreeze
}
