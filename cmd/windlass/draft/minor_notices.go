// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// An expedited fix or a blocked release also concerns the minor upgrades of the same clusters. The hub stops one with patchedBy by itself.
// One with a fixed version continues, so its user has to know how to stop it.

// Notice describes what happens to a minor upgrade, with the commands that change that.
type Notice struct {
	Message string
	Steps   []advice.Step
}

// NoticeText formats notices. Their commands have the hubFlags.
func NoticeText(notices []Notice, hubFlags string) string {
	var b strings.Builder
	for _, n := range notices {
		b.WriteString(term.Wrap(term.DefaultWidth, "", "  ", term.Line(n.Message)+".") + term.Steps("  ", "", n.Steps, hubFlags))
	}
	return b.String()
}

// fixes has the last expedited release of the minor version that an upgrade leaves, and of the one that it installs. Either may be zero.
type fixes struct{ patch, named release.Fix }

func (f fixes) isUnnamed() bool { return f.patch.At.After(f.named.At) }

func versionOf(f release.Fix) string {
	v, _, _ := strings.Cut(f.Release, "@")
	return v
}

// lastFixes returns the latest fixes that some patch policies have expedited, for an upgrade to a version.
func lastFixes(policies []*fleetv1.RolloutPolicy, to string) (last fixes) {
	var all []release.Fix
	for _, p := range policies {
		for _, f := range p.Status.Fixes {
			all = append(all, release.Fix{Release: f.Release, At: f.At.Time})
		}
	}
	for _, f := range release.LastFixes(all) {
		switch release.MinorNumber(to) - release.MinorNumber(f.Release) {
		case 0:
			last.named = f
		case 1:
			last.patch = f
		}
	}
	return last
}

func nameFix(minor, namespace string) advice.Step {
	return advice.Step{When: "Name the release that has the fix, which may be the present one:", Verb: "expedite", Args: []string{minor + ".…"}, Namespace: namespace}
}

// AfterExpedite returns what some expedited versions mean for the minor upgrades of a namespace. Its policies have them in status.fixes.
func AfterExpedite(all *model.Snapshot, versions []string) (notices []Notice) {
	for _, p := range all.Policies {
		series := all.Series(p)
		if len(model.AwaitingMinorUpgrade(series)) == 0 {
			continue
		}
		minor := p.Spec.Target.Follow.UpTo
		switch last := lastFixes(series.PatchPolicies(series.Policy), minor); {
		case last.isUnnamed():
			message := fmt.Sprintf("The minor upgrade %s pauses until you name a release of %s, because it could remove the fix of %s", p.Name, minor, versionOf(last.patch))
			notices = append(notices, Notice{message, []advice.Step{nameFix(minor, p.Namespace)}})
		case !slices.Contains(versions, versionOf(last.named)):
		case slices.ContainsFunc(series.OwnRollouts, func(ro *fleetv1.Rollout) bool { return ro.Status.EndedAt == nil && hasFix(ro.Spec.Target, last.named) }):
			notices = append(notices, Notice{Message: "The minor upgrade " + p.Name + " continues, because its release has the fix"})
		default:
			notices = append(notices, Notice{Message: fmt.Sprintf("The minor upgrade %s waits for %s or a later release. It keeps its minAge, soaks and windows, "+
				"and a new rollout needs new approvals", p.Name, versionOf(last.named))})
		}
	}
	for _, ro := range all.Rollouts {
		notices = append(notices, fixedRisks(*all, ro)...)
	}
	return notices
}

func hasFix(t fleetv1.Target, f release.Fix) bool {
	v, values, _ := strings.Cut(f.Release, "@")
	if order := version.CompareReleases(t.Version, v); order != 0 {
		return order > 0
	}
	return values == "" || len(t.Values) == 0 || model.Covers(values, t)
}

// isFixedUpgrade reports whether a Rollout is the running minor upgrade of a policy with one version.
func isFixedUpgrade(ro *fleetv1.Rollout) bool {
	isOver := ro.Status.EndedAt != nil || ro.Status.Phase == fleetv1.RolloutCancelled
	return ro.Spec.Target.MinorUpgrade == fleetv1.MinorUpgradeAllow && !ro.Spec.Step && !ro.IsRollback() && !isOver
}

// ReadRisks warns of those of some Rollouts of a namespace that have a fixed version, and will install a blocked release or remove a fix.
// edited replaces the stored catalog of its name, and may be nil.
func ReadRisks(ctx context.Context, hub client.Client, rollouts []*fleetv1.Rollout, edited *fleetv1.VersionCatalog) (notices []Notice) {
	i := slices.IndexFunc(rollouts, isFixedUpgrade)
	if i < 0 {
		return nil
	}
	namespace := rollouts[i].Namespace
	s, err := hubstate.Read(ctx, hub, hubstate.Scope{Namespace: namespace, HubNamespace: namespace})
	if err != nil {
		return []Notice{{Message: "Warning: rollout " + rollouts[i].Name + " was not checked for blocked releases and expedited fixes: " + err.Error()}}
	}
	n := s.Snapshot
	if edited != nil {
		n.Catalogs = model.With(n.Catalogs, edited)
	}
	for _, ro := range rollouts {
		notices = append(notices, fixedRisks(n, ro)...)
	}
	return notices
}

func fixedRisks(n model.Snapshot, ro *fleetv1.Rollout) []Notice {
	own := model.ByName(n.Policies)[ro.Spec.Policy.Name]
	if own == nil || !isFixedUpgrade(ro) {
		return nil
	}
	target := ro.Spec.Target
	target.ValuesFrom = own.Spec.Target.ValuesFrom
	policies, minor := patchingPolicies(n, own, target.Version), version.MinorOf(target.Version)
	installs, blocked := installedRelease(n, policies, target)
	steps := []advice.Step{{
		When: "To prevent that, cancel it. Then replace its policy with the draft of policy new --minor " + minor + ":",
		Verb: "cancel", Args: []string{ro.Name}, Namespace: ro.Namespace,
	}}
	message := "Warning: rollout " + ro.Name + " is a minor upgrade with a fixed target, and will install " + installs.Version
	switch last := lastFixes(policies, minor); {
	case blocked != "":
		return []Notice{{message + ", although " + blocked, steps}}
	case last.named.Release != "" && !hasFix(installs, last.named):
		return []Notice{{message + ", which lacks the fix of the expedited release of " + versionOf(last.named), steps}}
	case last.isUnnamed():
		return []Notice{{message + ", which may remove the fix of " + versionOf(last.patch), steps}}
	}
	return nil
}

// patchingPolicies returns the other policies of the clusters that a minor upgrade has yet to finish.
func patchingPolicies(n model.Snapshot, own *fleetv1.RolloutPolicy, to string) []*fleetv1.RolloutPolicy {
	n.WorkloadClusters = slices.DeleteFunc(n.Series(own).Selected(), func(wc *fleetv1.WorkloadCluster) bool {
		return release.MinorNumber(model.OldestKubelet(wc)) >= release.MinorNumber(to)
	})
	return slices.DeleteFunc(slices.Clone(n.Policies), func(p *fleetv1.RolloutPolicy) bool { return p == own || len(n.Series(p).Selected()) == 0 })
}

// installedRelease returns what a fixed target installs now, and the block against that in the catalog of a patch policy, if any.
func installedRelease(n model.Snapshot, policies []*fleetv1.RolloutPolicy, fixed fleetv1.Target) (installs fleetv1.Target, blocked string) {
	installs = fixed
	for _, p := range policies {
		series := n.Series(p)
		if series.Catalog == nil || series.Catalog.Name == fixed.ValuesFrom { // A block in its own catalog halts the rollout.
			continue
		}
		// The version of a channel is only a minimum.
		known := series.Catalog.Status.Versions
		newest := slices.IndexFunc(known, func(v fleetv1.SeenVersion) bool { return release.SameMinor(v.Version, fixed.Version) && !v.Withdrawn })
		offered := slices.IndexFunc(known, func(v fleetv1.SeenVersion) bool { return release.SameMinor(v.Version, fixed.Version) && v.Offered })
		if i := max(newest, offered); i >= 0 && fixed.Channel != nil {
			if current := series.Target(known[i].Version); ptr.Equal(current.Channel, fixed.Channel) {
				installs = current
			}
		}
		blocked = cmp.Or(blocked, model.ReleasesOf(series.Catalog).Block(installs.Version, pairsOf(installs.Values)...))
	}
	return installs, blocked
}
