// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/next"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// This file has the sentences that more than one view prints.

// Now says in a few words what matters most about the cluster at present. It is empty if there is nothing to say.
func (c *Cluster) Now() string {
	now := cmp.Or(c.harm(), c.work(), c.Stop(), c.recovery(), c.wait(), c.lack())
	if c.RequiresAction() {
		return cmp.Or(now, "see windlass explain") + " (action required)"
	}
	return now
}

func (c *Cluster) harm() string {
	switch {
	case !c.fleet.hubRuns():
		return "the hub is not running"
	case !c.observed:
		return "its management cluster is unreachable"
	case c.Fault == nil, c.Progress.Activity == Upgrading && c.Health != Broken:
		return ""
	case c.Incident != nil && c.Incident.Broken:
		return "since " + versionOf(c.Incident.Artifact) + ": " + c.Fault.Message
	}
	return c.Fault.Message
}

func (c *Cluster) work() string {
	cu := c.Progress.Current()
	switch c.Progress.Activity {
	case Upgrading:
		if cu.Status.Reason == policy.ReasonChecking && c.Fault != nil {
			return "upgrading, " + machinesDone(cu) + "; " + c.Fault.Message
		}
		if ro := c.rolloutOf(cu); ro.IsRollback() {
			return ro.Spec.Rollback.Noun() + ", " + machinesDone(cu)
		}
		return "upgrading, " + machinesDone(cu)
	case Holding:
		return "stopped after " + machinesDone(cu) + ": " + cmp.Or(c.Stop(), cu.Status.Reason)
	case Failed:
		if rollback := c.fleet.State.Rollout(cu.Namespace, cu.Spec.RolledBackBy); rollback != nil && rollback.Status.Done > 0 {
			return rollback.Spec.Rollback.Result()
		}
		return "its upgrade to " + c.rolloutOf(cu).Spec.Target.Version + " has failed: " + cu.Status.Reason
	case Deferred, Waiting, AwaitingRollout, Idle:
	}
	return ""
}

func machinesDone(cu *fleetv1.ClusterUpgrade) string {
	var done, total int32
	for _, o := range cu.Status.Owners {
		done += o.Done
		total += o.Total
	}
	return fmt.Sprintf("%d of %s", done, text.Count(total, "machine"))
}

// Stop describes the Freeze or the request of the cluster owner that applies now. It is empty if none does.
func (c *Cluster) Stop() string {
	s := &c.Object.Status
	switch freeze := c.Progress.activeFreeze(); {
	case freeze != nil && freeze.Until.IsZero():
		return withReason("frozen", freeze.Reason)
	case freeze != nil:
		return withReason("frozen until "+shortDate(freeze.Until), freeze.Reason)
	case s.Hold != "":
		return withReason("held by its owner", s.Hold)
	case observe.OwnerDefers(c.Object, c.fleet.Time):
		return withReason("deferred until "+shortDate(s.DeferUntil.Time), s.DeferReason)
	}
	return ""
}

func withReason(what, reason string) string {
	if reason == "" {
		return what
	}
	return what + ": " + reason
}

// shortDate omits the time of day at midnight in UTC.
func shortDate(t time.Time) string {
	if t.Equal(t.Truncate(24 * time.Hour)) {
		return t.UTC().Format("2 Jan")
	}
	return t.UTC().Format("2 Jan 15:04Z")
}

// recovery describes a fault that has ended, or a repair after which nothing else has happened.
func (c *Cluster) recovery() string {
	if c.Incident != nil {
		return c.Incident.Why.Message
	}
	last := c.history.LastChange()
	if last == nil || last.Status.Phase != fleetv1.UpgradeSucceeded || c.Progress.Activity == Waiting {
		return ""
	}
	if ro := c.rolloutOf(last); ro.IsRollback() {
		return ro.Spec.Rollback.Result()
	}
	return ""
}

func (c *Cluster) wait() string {
	cu := c.Progress.Current()
	switch c.Progress.Activity {
	case Deferred:
		return "deferred: " + cu.Status.Reason
	case Waiting:
		return "waiting: " + c.reasonToWait(cu)
	case AwaitingRollout:
		if patch := c.Progress.NextPatch(); patch != nil && c.Progress.CatchesUpIn == nil {
			return cmp.Or(c.lack(), "waiting: "+patch.Reason)
		}
		return "waiting to catch up"
	case Upgrading, Failed, Holding, Idle:
	}
	return ""
}

// reasonToWait returns the reason of an upgrade, or that of its wave or its rollout while it only waits for its turn.
func (c *Cluster) reasonToWait(cu *fleetv1.ClusterUpgrade) string {
	ro := c.rolloutOf(cu)
	if reason := cu.Status.Reason; reason != "" && reason != policy.ReasonWaiting {
		return reason
	}
	if hasStopped(ro) && !awaitsApproval(ro) {
		return waitOf(ro)
	}
	for _, w := range ro.Status.Waves {
		if w.Name == cu.Spec.Wave && w.Waiting != nil && w.Waiting.Reason != policy.ReasonFrozen { // That Freeze is of another cluster.
			return w.Waiting.Reason
		}
	}
	return "its turn"
}

// lack describes a release that is a problem by itself.
func (c *Cluster) lack() string {
	switch r := c.Release; {
	case r.Blocked != "":
		return "runs a blocked release"
	case r.State == AwaitingCorrection:
		return "awaits a correction of " + versionOf(r.Wants)
	case r.IsBehind() && len(c.Policies) == 0:
		return "no policy selects it"
	case r.IsBehind() && c.Progress.Activity == Idle:
		return "no upgrade is planned"
	}
	return ""
}

func versionOf(artifact string) string {
	v, _ := release.SplitArtifact(artifact)
	return v
}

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
	outlook := c.patchOutlook(u)
	// The reason why its last patch has left it out comes first.
	last := c.lastPatch()
	switch {
	case last == nil:
		return outlook
	case last.Spec.RolledBackBy != "" && last.Status.Phase == fleetv1.UpgradeSucceeded:
		return "it was rolled back; " + outlook
	case last.Spec.Ineligible != nil:
		return fmt.Sprintf("%s (%s); %s", fleetv1.UpgradeIneligible, last.Spec.Ineligible.Reason, outlook)
	case last.Status.Phase == fleetv1.UpgradeSucceeded, !policy.ClusterPhase(last.Status.Phase).Ended():
		return outlook
	}
	return fmt.Sprintf("%s (%s); %s", last.Status.Phase, last.Status.Reason, outlook)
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
func (c *Cluster) patchOutlook(u *next.Upgrade) string {
	switch {
	case u == nil:
		return withReason("no upgrade is planned", c.whyUnplanned())
	case len(u.Delays) > 0:
		return u.Release + " waits for " + u.Waits()
	case u.When() != "":
		return u.Release + " is expected on " + u.When()
	}
	return "policy " + u.Policy + " is going to install " + u.Release
}

func (c *Cluster) whyUnplanned() string {
	if last := c.lastPatch(); last != nil && last.Status.Phase != fleetv1.UpgradeSucceeded {
		if ro := c.rolloutOf(last); ro.Status.EndedAt == nil && ro.Status.Waiting != nil {
			return "rollout " + ro.Name + " waits (" + ro.Status.Waiting.Reason + ")"
		}
	}
	if c.Release.State == AwaitingCorrection {
		return "it awaits a correction of " + versionOf(c.Release.Wants)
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
