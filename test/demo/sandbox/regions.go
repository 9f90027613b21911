// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package sandbox

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/fleet"
)

// These describe the fleet of Start.
const (
	// Namespace contains the workload clusters.
	Namespace = "shop"
	// FirstVersion is what all clusters run at first.
	FirstVersion = "v1.35.4"
	// BadVersion leaves the Nodes of workers NotReady.
	BadVersion = "v1.35.13"
	// Canary is the canary of the policy.
	Canary = "eu-1"
	// LateRegion is the region whose window is closed at first.
	LateRegion = "ap"
	// MachinesPerCluster counts the control plane and one worker.
	MachinesPerCluster = controlPlanes + 1

	controlPlanes, clustersPerRegion = 3, 3
)

// region has the management cluster mgmt-<name>, with the clusters <name>-1, <name>-2 and so on.
type region struct {
	name, zone string
	engine     fleetv1.Engine
	refresh    fleetv1.Refresh
}

var regions = []region{
	{"eu", "Europe/Berlin", fleetv1.EngineHub, fleetv1.RefreshK8sd},
	{"us", "America/New_York", fleetv1.EngineHub, fleetv1.RefreshProvider},
	{LateRegion, "Asia/Tokyo", fleetv1.EngineAgent, fleetv1.RefreshK8sd},
}

func (r region) member() fleet.Member {
	m := fleet.Member{
		Name: "mgmt-" + r.name, Labels: map[string]string{"region": r.name}, Engine: r.engine, Refresh: r.refresh,
		Namespaces: []string{Namespace}, WorkloadAccess: fleetv1.WorkloadAccessRead,
	}
	for i := range clustersPerRegion {
		cluster := build.Cluster(Namespace, fmt.Sprint(r.name, "-", i+1)).Label("region", r.name)
		m.Clusters = append(m.Clusters, cluster.ControlPlane(controlPlanes).Pool("md", 1).At(FirstVersion))
	}
	return m
}

// Clusters returns the names of all workload clusters.
func Clusters() (names []string) {
	for _, r := range regions {
		for _, c := range r.member().Clusters {
			names = append(names, c.Name())
		}
	}
	return names
}

// RegionOf returns the region of a cluster.
func RegionOf(cluster string) string {
	name, _, _ := strings.Cut(cluster, "-")
	return name
}

// PathOf returns the name under which the hub knows a cluster.
func PathOf(cluster string) string {
	return "mgmt-" + RegionOf(cluster) + "/" + Namespace + "/" + cluster
}

// Start returns a running hub with simulated Canonical Kubernetes clusters in three regions. It has the catalog snap with
// FirstVersion, and no policy. ctx bounds only the startup.
func Start(ctx context.Context, dir string, log io.Writer) (*Sandbox, error) {
	var members []fleet.Member
	for _, r := range regions {
		members = append(members, r.member())
	}
	s, err := newSandbox(ctx, dir, log, members...)
	if err != nil {
		return nil, err
	}
	if err := s.start(ctx); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

func (s *Sandbox) start(ctx context.Context) error {
	err := s.createCatalog(ctx, "snap", fleetv1.ListedVersion{Version: FirstVersion})
	if err := errors.Join(err, s.writeStages(snapStages)); err != nil {
		return err
	}
	for _, m := range s.Members {
		if err := m.HoldSnaps(ctx); err != nil {
			return fmt.Errorf("holding the snaps of %s: %w", m.Name, err)
		}
	}
	if err := s.startSimulations(ctx); err != nil {
		return err
	}
	return s.runHub(ctx, len(Clusters()))
}
