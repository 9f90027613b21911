// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package sandbox

import (
	"context"
	"fmt"
	"slices"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/provider"
)

const refreshTime = 400 * time.Millisecond

// startSimulations simulates the snap store, the bad version and Canonical's controllers until Close.
func (s *Sandbox) startSimulations(ctx context.Context) error {
	running, stop := context.WithCancel(context.WithoutCancel(ctx))
	s.stopSimulations = stop
	s.World.Sim().Default(k8sd.Done(refreshTime))
	s.repeat(running, "the snap store", s.publishCatalogs)
	for _, cluster := range Clusters() {
		s.repeat(running, "the worker of "+cluster, s.workerHealth(cluster))
	}
	for _, r := range regions {
		if r.refresh != fleetv1.RefreshProvider {
			continue
		}
		m := s.Members[r.member().Name]
		s.repeat(running, "Canonical's controllers", provider.New(m.Config, provider.Options{Requeue: poll}).Run)
		if err := awaitProviders(ctx, m); err != nil {
			return fmt.Errorf("waiting for the Canonical Kubernetes providers: %w", err)
		}
	}
	return nil
}

// repeat runs a step of a simulation again and again, also after an error.
func (s *Sandbox) repeat(ctx context.Context, subject string, step func(context.Context) error) {
	s.simulations.Go(func() {
		wait.UntilWithContext(ctx, func(ctx context.Context) {
			if err := step(ctx); err != nil && ctx.Err() == nil {
				_, _ = fmt.Fprintf(s.log, "simulating %s: %v\n", subject, err)
			}
		}, poll)
	})
}

// publishCatalogs moves each stable channel to the newest patch that a catalog offers, so that windlass catalog add publishes a snap.
func (s *Sandbox) publishCatalogs(ctx context.Context) error {
	var catalogs fleetv1.VersionCatalogList
	if err := s.Hub.List(ctx, &catalogs); err != nil {
		return err
	}
	newest := map[string]*version.Version{}
	for _, catalog := range catalogs.Items {
		for _, entry := range catalog.Spec.Versions {
			v, err := version.ParseSemantic(entry.Version)
			if err != nil || entry.Blocked {
				continue
			}
			channel := fmt.Sprintf("%d.%d-classic/stable", v.Major(), v.Minor())
			if newest[channel] == nil || v.GreaterThan(newest[channel]) {
				newest[channel] = v
			}
		}
	}
	for channel, v := range newest {
		revision := fmt.Sprintf("%d%02d", v.Minor(), v.Patch())
		s.World.Sim().Publish(channel, revision, "v"+v.String())
	}
	return nil
}

// workerHealth returns a step that keeps the worker of a cluster NotReady while it runs BadVersion.
func (s *Sandbox) workerHealth(cluster string) func(context.Context) error {
	worker, wasReady := cluster+"-md-0", true
	return func(ctx context.Context) error {
		node, err := s.Node(PathOf(cluster), worker)
		if err != nil {
			return err
		}
		ready := s.World.Sim().Version(node) != BadVersion
		if ready == wasReady {
			return nil
		}
		if err := s.SetNodeReady(ctx, PathOf(cluster), worker, ready); err != nil {
			return err
		}
		wasReady = ready
		return nil
	}
}

func awaitProviders(ctx context.Context, m *env.Management) error {
	return wait.PollUntilContextTimeout(ctx, poll, 2*time.Minute, true, func(ctx context.Context) (bool, error) {
		isMissing := func(key client.ObjectKey) bool { return m.Client.Get(ctx, key, &coordinationv1.Lease{}) != nil }
		return !slices.ContainsFunc(provider.Leases(), isMissing), nil
	})
}
