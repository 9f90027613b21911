// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// WhyBehind explains why the cluster has not got its next patch yet. A minor upgrade that waits is not the reason for that.
func (c *Cluster) WhyBehind() string {
	if !c.fleet.State.IsReachable(c.Object) {
		return "its management cluster is unreachable"
	}
	u := c.find(c.fleet.listFinder.PatchOf)
	switch {
	case u != nil && u.Started:
		return "it is being upgraded to " + u.Release
	case u == nil && len(c.Policies) == 0:
		return "no policy selects it"
	}
	outlook := wording{c}.patchOutlook(u)
	// The reason why its last patch has left it out comes first.
	last := c.lastPatch()
	switch {
	case last == nil:
		return outlook
	case last.Spec.RolledBackBy != "" && last.Status.Phase == fleetv1.UpgradeSucceeded:
		return "it was rolled back; " + outlook
	case last.Spec.Ineligible != nil:
		return policy.Phrase(last.Spec.Ineligible.Reason) + "; " + outlook
	case last.Status.Phase == fleetv1.UpgradeSucceeded, !policy.ClusterPhase(last.Status.Phase).Ended():
		return outlook
	}
	return policy.Phrase(last.Status.Reason) + "; " + outlook
}

// lastPatch returns the last upgrade that was planned within the minor version that the cluster runs, or nil. It omits repairs.
func (c *Cluster) lastPatch() *fleetv1.ClusterUpgrade {
	for _, cu := range slices.Backward(c.history) {
		if ro := c.rolloutOf(cu); !ro.IsRollback() && release.SameMinor(ro.Spec.Target.Version, c.Release.Compared.Version) {
			return cu
		}
	}
	return nil
}

// patchOutlook describes the next patch, which may be nil.
func (c wording) patchOutlook(u *next.Upgrade) string {
	switch {
	case u == nil:
		return withReason("no upgrade is planned", c.whyUnplanned())
	case len(u.Delays) > 0:
		return u.Release + " waits for " + u.Waits()
	case !u.Expected.IsZero():
		return u.Release + " is expected on " + text.Time(u.Expected.In(c.fleet.Time.Location())) // A report may be read much later.
	}
	return "policy " + u.Policy + " is going to install " + u.Release
}

func (c wording) whyUnplanned() string {
	if last := c.lastPatch(); last != nil && last.Status.Phase != fleetv1.UpgradeSucceeded {
		if ro := c.rolloutOf(last); ro.Status.EndedAt == nil && ro.Status.Waiting != nil {
			return "rollout " + ro.Name + " " + policy.Standstill(policy.Phase(ro.Status.Phase), ro.Status.Waiting.Reason)
		}
	}
	if c.Release.AwaitsCorrection {
		return c.withoutFix()
	}
	keepsImage := func(p *fleetv1.RolloutPolicy) bool {
		return model.OwnersImages{Series: c.fleet.State.Series(p)}.Keeps(c.Object, versionOf(c.Release.Wants))
	}
	if c.Object.Status.Verified != nil && slices.ContainsFunc(c.Policies, keepsImage) {
		return "its owner has installed another image, which stays until the next release"
	}
	for _, r := range c.Progress.Pending {
		if r.gain != release.GainsMinor {
			return r.Message
		}
	}
	for _, p := range c.Policies {
		if fixed := p.Spec.Target.Version; fixed != "" && version.Newer(versionOf(c.Release.Wants), fixed) {
			return "policy " + p.Name + " has the fixed target " + fixed
		}
	}
	return ""
}
