// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// observeTemplateReleases finds the pools whose new machines would not install the target.
func (s *clusterSnapshot) observeTemplateReleases() {
	var kept []string
	for _, p := range s.Groups {
		g, found := s.State.Group(p.Kind + "/" + p.Name)
		switch {
		case !found, g.Deleting, p.Kind != "MachineDeployment":
		case !s.installsSnap():
			s.planReleaseRemoval(g, p)
		case s.reach.SetWorkerRelease:
			release := s.releaseForNewMachines(g, p)
			if why := s.whyTemplateIsKept(g, release); why != "" {
				kept = append(kept, g.ID()+" ("+why+")")
			} else if g.TemplateRelease != release {
				s.Observation.TemplateReleases = append(s.Observation.TemplateReleases, cluster.TemplateRelease{Group: g.ID(), Release: release})
			}
		}
	}
	if len(kept) > 0 {
		s.keptTemplates = "the release of new machines was not set in " + policy.JoinNames(kept)
	}
}

// releaseForNewMachines returns the release for the machine template of a pool, or an empty string if none is safe. A revision suits
// one architecture, and needs a hold: the snap would track another channel. A new machine may lack a local file.
func (s *clusterSnapshot) releaseForNewMachines(g workload.NodeGroup, p fleetv1.UpgradeOwner) string {
	if !isChannel(p.Target) {
		return ""
	}
	machines := s.State.MachinesOf(g)
	if !s.reach.WorkersHoldSnap || !s.reach.WorkloadAccess || len(machines) == 0 {
		return p.Target
	}
	revision := s.Object.Spec.Snap.RevisionFor(machines[0].Architecture)
	if revision == "" || slices.ContainsFunc(machines, func(m capi.Machine) bool { return m.Architecture != machines[0].Architecture }) {
		return p.Target
	}
	return protocol.Target{Option: protocol.Revision, Value: revision}.String()
}

func isChannel(target string) bool { return strings.HasPrefix(target, string(protocol.Channel)+"=") }

// whyTemplateIsKept returns why the hub does not write a release that a machine template lacks.
func (s *clusterSnapshot) whyTemplateIsKept(g workload.NodeGroup, release string) string {
	switch {
	case release == "":
		return "the target is not a channel"
	case release == g.TemplateRelease:
		return ""
	case release == g.Annotations[drive.TemplateReleaseKey]:
		return "another client has reverted it"
	}
	return s.templateOwner(g)
}

// templateOwner describes the manager that would revert a change of a machine template, if there is one.
func (s *clusterSnapshot) templateOwner(g workload.NodeGroup) string {
	switch {
	case s.State.Cluster.Class != "":
		return "managed by a ClusterClass"
	case s.reach.Declared, g.GitOpsManager != "", workload.ToolRefOf(g.Labels, g.Annotations) != (workload.ToolRef{}):
		return "managed by Git or Helm"
	}
	return ""
}

// planReleaseRemoval keeps a release annotation from overriding the version of a replacement. The hub removes its own. Another one
// refuses the upgrade if it is certain to install something else.
func (s *clusterSnapshot) planReleaseRemoval(g workload.NodeGroup, p fleetv1.UpgradeOwner) {
	if g.TemplateRelease == "" {
		return
	}
	o := &s.Observation
	own := g.TemplateRelease == g.Annotations[drive.TemplateReleaseKey]
	if own && s.reach.SetWorkerRelease && s.templateOwner(g) == "" {
		o.TemplateReleases = append(o.TemplateReleases, cluster.TemplateRelease{Group: g.ID()})
		return
	}
	earlierRevision := own && !isChannel(g.TemplateRelease)
	overrides := earlierRevision || tracksOtherMinor(g.TemplateRelease, p.Version)
	if overrides && !version.SpecFits(g.Version, p.Version) {
		o.Refused = cmp.Or(o.Refused, model.PinnedMessage(g.ID(), "spec.template.metadata.annotations["+protocol.Provider.Release+"]"))
	}
}

// tracksOtherMinor reports whether a target is a channel such as 1.33-classic/stable, and a version is not of that minor version.
func tracksOtherMinor(target, want string) bool {
	track, _, _ := strings.Cut(strings.TrimPrefix(target, string(protocol.Channel)+"="), "/")
	minor, _, _ := strings.Cut(track, "-")
	return version.OnlyMinor("v"+minor) && "v"+minor != version.MinorOf(want)
}
