// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package next

import (
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// Warning is a documented result that a user may not expect, with the commands that prevent it.
type Warning struct {
	// Message is about one cluster, and does not name it.
	Message string        `json:"message"`
	Steps   []advice.Step `json:"steps,omitempty"`
}

// OverruledDeferral is the warning for a cluster that starts while its owner defers it. limit is deferral.max.
func OverruledDeferral(wc *fleetv1.WorkloadCluster, policyName string, limit time.Duration, start time.Time) Warning {
	request, until := "holds it", "…"
	if wc.Status.Hold == "" {
		request = "defers it until " + text.Time(wc.Status.DeferUntil.UTC())
		until = wc.Status.DeferUntil.UTC().Format(time.RFC3339)
	}
	return Warning{
		Message: fmt.Sprintf("its owner %s, but policy %s upgrades it from %s on, because deferral.max is %s",
			request, policyName, text.Date(start.UTC()), text.Setting(limit)),
		Steps: []advice.Step{{When: "To prevent that:", Verb: "freeze", Flags: []string{"--cluster=" + wc.Path(), "--until=" + until}, Namespace: wc.Namespace}},
	}
}

// Unselected is the warning for a cluster that has left its policy since a rollout was planned.
func Unselected(wc *fleetv1.WorkloadCluster, policyName, rolloutName string) Warning {
	return Warning{
		Message: "policy " + policyName + " no longer selects it, but rollout " + rolloutName + " was planned with it, and still upgrades it",
		Steps:   []advice.Step{skip("To prevent that:", wc, rolloutName)},
	}
}

// Overlap is the warning for a cluster of two policies, of which the first upgrades it.
func Overlap(wc *fleetv1.WorkloadCluster, first, other string) Warning {
	return Warning{
		Message: fmt.Sprintf("policies %s and %s both select it, and %[1]s upgrades it first, without the windows and approvals of %[2]s. "+
			"A priority counts only while both could start it", first, other),
		Steps: []advice.Step{{
			When: "To leave it to " + other + ", remove it from spec.clusters:",
			Tool: advice.Kubectl, Verb: "edit", Args: []string{"rolloutpolicy", first}, Namespace: wc.Namespace,
		}},
	}
}

// PausedPools is the warning for a cluster whose machines are replaced in more than one window.
func PausedPools(until time.Time) Warning {
	return Warning{Message: "its upgrade does not finish in one window, so its unfinished pools stay paused until " + text.Time(until.UTC()) +
		". Cluster API neither scales nor remediates them meanwhile"}
}

func skip(when string, wc *fleetv1.WorkloadCluster, rolloutName string) advice.Step {
	return advice.Step{When: when, Verb: "skip", Args: []string{rolloutName}, Clusters: []string{wc.Path()}, Namespace: wc.Namespace}
}

// selectionWarnings are about an upgrade by a policy that a user has tried to take the cluster from.
func (f *Finder) selectionWarnings(u *Upgrade, owner *policyView, wc *fleetv1.WorkloadCluster) []Warning {
	if owner.selected()[wc.Name] == nil {
		if u.Rollout == "" || f.state.Rollout(wc.Namespace, u.Rollout).IsRollback() {
			return nil
		}
		return []Warning{Unselected(wc, u.Policy, u.Rollout)}
	}
	for _, p := range f.policies {
		if p.Namespace != wc.Namespace || p.priority() <= owner.priority() || p.selected()[wc.Name] == nil || IsIntendedOverlap(p.RolloutPolicy, owner.RolloutPolicy) {
			continue
		}
		w := Overlap(wc, u.Policy, p.Name)
		if u.Rollout != "" {
			w.Steps = append(w.Steps, skip("Then remove it from the running rollout:", wc, u.Rollout))
		}
		return []Warning{w}
	}
	return nil
}

// poolWarnings reports pools that are paused between two windows, or are expected to be.
func (r *rollout) poolWarnings(u *Upgrade, c *policy.Cluster) []Warning {
	cu := r.upgrades[c.ID]
	if !model.Traits(cu).WritesVersion || len(c.Work) == 0 || c.Work[len(c.Work)-1].Whole {
		return nil
	}
	if why := r.timetable.Closed(c); u.Continues && why != nil && policy.ReasonIs(why.Reason, policy.ForWindow) && !why.Until.IsZero() {
		return []Warning{PausedPools(why.Until)}
	}
	p, closes := cu.Spec.Predicted, r.timetable.Window(c, policy.Later(u.Expected, r.now)).End
	if p == nil || p.EarlierStartAt != nil || closes.IsZero() || u.Expected.IsZero() {
		return nil
	}
	if opens := r.timetable.NotBefore(c, closes); !opens.IsZero() && fleetv1.Instant(p.EndAt).After(opens) {
		return []Warning{PausedPools(opens)}
	}
	return nil
}

// IsIntendedOverlap reports whether one policy only follows patches, and the other takes its clusters to one minor version.
func IsIntendedOverlap(a, b *fleetv1.RolloutPolicy) bool {
	if len(a.Spec.PatchedBy)+len(b.Spec.PatchedBy) > 0 {
		return areComplementary(a, b) || areComplementary(b, a)
	}
	patches, minor := a.Spec.Target, b.Spec.Target
	if patches.Follow == nil {
		patches, minor = minor, patches
	}
	return patches.Follow != nil && patches.MinorUpgrade != fleetv1.MinorUpgradeAllow && minor.Follow == nil && minor.MinorUpgrade == fleetv1.MinorUpgradeAllow
}

// areComplementary reports whether another policy patches the clusters of a minor upgrade, or takes them to another minor version.
func areComplementary(minor, other *fleetv1.RolloutPolicy) bool {
	own, theirs := minor.Spec.Target.Follow, other.Spec.Target.Follow
	if len(minor.Spec.PatchedBy) > 0 && len(other.Spec.PatchedBy) > 0 && own != nil && theirs != nil {
		return own.UpTo != theirs.UpTo
	}
	return slices.Contains(minor.Spec.PatchedBy, other.Name)
}
