// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/obstacle"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

// A target can be valid and still be wrong for one cluster. Its provider may ignore the patch number, so that the upgrade could never be
// verified. Or its pools have small and large machines, and one machine template would resize some of them. This file finds such cases
// before anything is written.

// replacementRules detect configurations in which replacing a cluster's machines would fail or do harm. The first match
// wins.
var replacementRules = [...]func(replacement) policy.Waiting{
	otherDistribution, pinnedVersion, ignoredPatch, unorderedBuild, unverifiableBuild, mergedTemplates,
}

type replacement struct {
	*fleetv1.WorkloadClusterStatus

	provider capi.Provider
	target   plan.Target
}

// ReplacementRefusal returns why a target must not be written to a cluster. The reason is empty if it may.
func ReplacementRefusal(s *fleetv1.WorkloadClusterStatus, t plan.Target) policy.Waiting {
	if s.ControlPlane == nil || !t.Traits().WritesVersion {
		return policy.Waiting{}
	}
	r := replacement{s, capi.ProviderOf(s.ControlPlane.Kind), t}
	for _, rule := range replacementRules {
		if w := rule(r); w.Reason != "" {
			return w
		}
	}
	return policy.Waiting{}
}

func refusal(reason, format string, args ...any) policy.Waiting {
	return policy.Waiting{Reason: reason, Message: fmt.Sprintf(format, args...)}
}

func otherDistribution(r replacement) policy.Waiting {
	if why := r.provider.WrongForm(r.target.Version); why != "" {
		return refusal(policy.ReasonOtherDistribution, "%s", why)
	}
	return policy.Waiting{}
}

func pinnedVersion(r replacement) policy.Waiting {
	if cp := r.ControlPlane; cp.Pinned != "" {
		return refusal(policy.ReasonVersionPinned, "%s", PinnedMessage(cp.Kind+"/"+cp.Name, cp.Pinned))
	}
	return policy.Waiting{}
}

// PinnedMessage returns the message that a field of an object, given as Kind/name, takes precedence over the version or
// conflicts with it.
func PinnedMessage(object, field string) string {
	kind, _, _ := strings.Cut(object, "/")
	problem, fix := obstacle.DescribePin(kind)
	return field + " of " + object + " " + problem + ": " + fix
}

// restartsInPlace returns the refusal of a cluster whose control plane would lose its quorum, because its provider does not surge.
func restartsInPlace(s *fleetv1.WorkloadClusterStatus, t plan.Target) policy.Waiting {
	if cp := s.ControlPlane; cp != nil && cp.RestartsInPlace && t.Traits().Surges && NewTemplate(s, *cp, t) == "" {
		return refusal(policy.ReasonSingleControlPlane, "%s/%s has updateStrategy InPlace and fewer than 3 machines, so it would be unavailable "+
			"during the upgrade, and %s", cp.Kind, cp.Name, policy.NeedsConsentToDowntime)
	}
	return policy.Waiting{}
}

func ignoredPatch(r replacement) policy.Waiting {
	if !r.provider.ChoosesPatch || !release.ChangesOnlyPatch(groupsOf(append([]fleetv1.OwnerStatus{*r.ControlPlane}, r.Pools...)), r.target) {
		return policy.Waiting{}
	}
	return refusal(policy.ReasonPatchIgnored, "it runs %s already, and the %s provider ignores the patch number of %s: %s",
		release.MinorName(release.MinorNumber(r.target.Version)), r.provider.Name, r.target.Version, r.provider.PatchAdvice)
}

func unorderedBuild(r replacement) policy.Waiting {
	if !strings.Contains(r.target.Version, "+") {
		return policy.Waiting{}
	}
	w := release.Workload{HasClass: r.ClusterClass != "", Groups: groupsOf(append([]fleetv1.OwnerStatus{*r.ControlPlane}, r.Pools...))}
	if !w.SkipsRebuild(r.target.Version) {
		return policy.Waiting{}
	}
	return refusal(policy.ReasonRebuildSkipped, "with a ClusterClass, Cluster API cannot upgrade workers from %s to the rebuild %s, so the cluster "+
		"waits for the next patch", r.ControlPlane.Version, r.target.Version)
}

// unverifiableBuild finds a MachinePool whose kubelets would look the same before and after its upgrade.
func unverifiableBuild(r replacement) policy.Waiting {
	want := r.target.Version
	for _, o := range r.Pools {
		if o.Kind == capi.MachinePoolKind && groupOf(&o).HidesBuild(want) {
			return refusal(policy.ReasonUnsupported, "%s changes only the build of MachinePool %s, which its kubelets do not report, so "+
				"that upgrade cannot be verified: choose a newer patch version", want, o.Name)
		}
	}
	return policy.Waiting{}
}

func mergedTemplates(r replacement) policy.Waiting {
	t := fleetv1.MachineTemplates{Workers: r.target.WorkerTemplate}
	if r.ClusterClass != "" || !t.SharedByPools() || r.target.MergePools {
		return policy.Waiting{}
	}
	if _, found := CommonTemplate(r.Pools); found {
		return policy.Waiting{}
	}
	var have []string
	for _, o := range r.Pools {
		if o.Kind != capi.MachinePoolKind {
			have = append(have, fmt.Sprintf("%s (%s)", o.Name, o.MachineTemplate))
		}
	}
	return refusal(policy.ReasonTemplatesDiffer, "MachineDeployments %s have different machine templates, and would all get %s: put ${pool} "+
		"into target.clusterAPI.templates.workers, or set templates.mergePools: true", policy.JoinNames(have), t.Workers)
}

// CommonTemplate returns a template that each MachineDeployment has, or had before an unfinished upgrade.
func CommonTemplate(pools []fleetv1.OwnerStatus) (name string, found bool) {
	pools = slices.DeleteFunc(slices.Clone(pools), func(o fleetv1.OwnerStatus) bool { return o.Kind == capi.MachinePoolKind })
	if len(pools) == 0 {
		return "", true
	}
	for i, name := range [...]string{pools[0].MachineTemplate, pools[0].PreviousTemplate} {
		lacks := func(o fleetv1.OwnerStatus) bool {
			return o.MachineTemplate != name && (name == "" || o.PreviousTemplate != name)
		}
		if (i == 0 || name != "") && !slices.ContainsFunc(pools, lacks) {
			return name, true
		}
	}
	return "", false
}

// NewTemplate returns the machine template to which a target moves a node group, or an empty string if the group keeps
// its own.
func NewTemplate(s *fleetv1.WorkloadClusterStatus, o fleetv1.OwnerStatus, t plan.Target) string {
	if name := namedTemplate(s, o, t); name != o.MachineTemplate {
		return name
	}
	return ""
}

// namedTemplate returns the machine template that a target names for a node group; empty if there is none.
func namedTemplate(s *fleetv1.WorkloadClusterStatus, o fleetv1.OwnerStatus, t plan.Target) string {
	name := fleetv1.MachineTemplates{Workers: t.WorkerTemplate}.ForPool(o.Name)
	if cp := s.ControlPlane; cp != nil && cp.Kind == o.Kind && cp.Name == o.Name {
		name = t.ControlPlaneTemplate
	}
	if s.ClusterClass != "" || o.Kind == capi.MachinePoolKind || o.Hosted && o.MachineTemplate == "" {
		return ""
	}
	return name
}
