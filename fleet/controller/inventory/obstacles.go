// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/obstacle"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/policy"
)

func removedFlags(g workload.NodeGroup) []fleetv1.RemovedFlag {
	if g.ControlPlane {
		return obstacle.Removed(g.ID(), g.Flags, g.Version)
	}
	return obstacle.Removed(g.Kubeadm.Kind+"/"+g.Kubeadm.Name, g.Flags, g.Version)
}

// withObstacleFacts adds the fields that package obstacle reads.
func withObstacleFacts(w *workload.ClusterState, g workload.NodeGroup, s fleetv1.OwnerStatus) fleetv1.OwnerStatus {
	s.RemovedFlags, s.FlagsUnread = removedFlags(g), g.FlagsUnread()
	if entry := w.Cluster.Pool(g.Meta); entry.Pinned {
		g.Settings.PinnedField = "the version of entry " + entry.Name + " in spec.topology.workers"
		g.Settings.PinnedBy = "Cluster/" + w.Cluster.Name
	}
	s.Settings = boundSettings(g.Settings)
	s.PausedBy = w.HoldOn(g).Foreign
	mayBeRejected := len(s.RemovedFlags) > 0 || s.Settings.EtcdTag != ""
	if mayBeRejected && g.FlagsFromClass != nil {
		s.FlagsFromClass = &fleetv1.ClassInputs{Variables: slices.Clone(g.FlagsFromClass.Variables)}
	}
	if kind := cmp.Or(g.BootstrapRef.Kind, g.PoolBootstrapKind); !capi.ReadsFlags(kind) {
		s.UncheckedBootstrap = fleetv1.BoundTo(fleetv1.MaxText, kind)
	}
	s.KubeletSource = g.Source.DeepCopy()
	inPlace := w.NotInPlace() == ""
	for _, m := range w.MachinesOf(g) {
		s.DrainTimeoutSeconds = max(s.DrainTimeoutSeconds, int64(m.DrainTimeout.Seconds()))
		if m.Paused && !m.Deleting {
			s.PausedMachine = cmp.Or(s.PausedMachine, m.Name)
		}
		matters := inPlace || obstacle.IsTalos(m.OSImage)
		if matters && m.OSImage+m.Kernel != "" {
			s.Systems = append(s.Systems, fleetv1.BoundTo(fleetv1.MaxText, known(m.OSImage)+" with kernel "+known(m.Kernel)))
		}
		if !m.CertificatesExpire.IsZero() && !m.Deleting && !g.RenewsCertificates {
			s.CertificatesExpire = new(metav1.NewTime(policy.Earlier(fleetv1.Instant(s.CertificatesExpire), m.CertificatesExpire)))
		}
	}
	slices.Sort(s.Systems)
	s.Systems = slices.Compact(s.Systems)
	s.Systems = s.Systems[:min(len(s.Systems), fleetv1.MaxVersionCounts)]
	return s
}

func boundSettings(s capi.Settings) fleetv1.ProviderSettings {
	for _, text := range [...]*string{&s.PinnedField, &s.PinnedBy, &s.UpgradeChannel, &s.Datastore, &s.EtcdTag} {
		*text = fleetv1.BoundTo(fleetv1.MaxText, *text)
	}
	return fleetv1.ProviderSettings(s)
}

// classVersions omits the versions before the current one. Cluster API requires the list to be sorted.
func classVersions(w *workload.ClusterState) (all []string) {
	for _, v := range w.ClassVersions[max(0, slices.Index(w.ClassVersions, w.Cluster.TopologyVersion)):] {
		all = append(all, fleetv1.BoundTo(fleetv1.MaxText, v))
	}
	return all[:min(len(all), fleetv1.MaxClassVersions)]
}
