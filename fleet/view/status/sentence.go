// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/duration"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// Each state comes with one sentence, which all views print: "Deferred" with "Frozen until Mon 18 Jan: product launch". A sentence starts
// with a word and never with a name, so that it can be capitalized, and has the most important fact first, because a list may cut it.
// Its times are in the zone of Fleet.Time.

// Sentence explains the state of the cluster. It has no full stop at its end, and is empty if there is nothing to add.
// For a cluster that waits or is up to date it names the next upgrade, as NextInList finds it.
func (c *Cluster) Sentence() string {
	state, now := c.State(), c.Now()
	if state != StateWaiting && state != StateUpToDate {
		return now
	}
	u := c.NextInList()
	if u == nil || u.Started || c.Progress.Stage == StageHolding {
		return now
	}
	if c.Runs(u.Release) { // Its rollout has yet to verify it.
		return strings.TrimSuffix("Already runs "+u.Release+". "+now, ". ")
	}
	if u.Stop != "" {
		return text.Capitalize(u.Stop) + ", so it does not get " + u.Release
	}
	gets := "Gets " + u.Release
	if u.Expected.IsZero() {
		return strings.TrimSuffix(gets+". "+now, ". ")
	}
	gets += " " + u.Timing(c.fleet.Time)
	if u.AwaitsApproval() { // The estimate takes that for granted, and a list may omit the second sentence.
		gets += ", if approved"
	}
	return strings.TrimSuffix(gets+". "+now, ". ")
}

// Now is Sentence without the next upgrade, which may take a simulation.
func (c *Cluster) Now() string {
	return text.Capitalize(text.WithTimes(wording{c}.now(), c.fleet.Time))
}

// wording finds the clauses of a sentence. They start in lower case, and have times in RFC 3339.
type wording struct{ *Cluster }

func (c wording) now() string {
	var now string
	switch c.State() {
	case StateNotManaged:
		now = "no policy selects it"
	case StateUnknown:
		now = c.whyUnknown()
	case StateBroken:
		now = c.damage()
	case StateNeedsAction:
		now = cmp.Or(c.halfUpgraded(), c.fault(), c.failure(), c.requiredFor())
	case StateUpgrading:
		now = c.machinesUpgraded()
	case StateUnhealthy:
		now = c.fault()
	case StateExempt:
		now = c.afterSomeMachines(cmp.Or(c.Stop(), "paused by its owner"))
	case StateWaiting:
		now = c.afterSomeMachines(cmp.Or(c.waitAfterFailure(), c.recovery(), c.failure(), c.wait()))
	case StateBehind:
		now = c.lack()
	case StateUpToDate:
		now = cmp.Or(c.recovery(), c.Stop(), c.wait())
	}
	return now
}

func (c wording) whyUnknown() string {
	switch {
	case !c.fleet.hubRuns():
		return "the hub is not running"
	case !c.observed:
		return c.outage()
	case c.Fault != nil:
		return c.fault()
	case !c.isHealthy():
		return withReason("its health is unknown", messageOf(c.Object, fleetv1.HealthyCondition))
	case c.Release.Compared.Stale:
		return "catalog " + c.Release.Compared.Catalog + " has had no new release for months"
	case c.Release.Compared.Newest == "":
		return "no catalog offers a release of its minor version"
	case c.Release.Compared.PatchesBehind > 0:
		return "its policy does not install " + c.Release.Compared.Newest + " from catalog " + c.Release.Compared.Catalog
	}
	return "its node image or snap revision is not known"
}

func messageOf(wc *fleetv1.WorkloadCluster, condition string) string {
	if found := meta.FindStatusCondition(wc.Status.Conditions, condition); found != nil {
		return found.Message
	}
	return ""
}

func (c wording) outage() string {
	mc := c.fleet.State.ManagementCluster(c.Namespace, c.Object.Spec.ManagementCluster)
	if mc == nil {
		return "its management cluster is not registered"
	}
	reachable := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.ReachableCondition)
	switch {
	case meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.ReachableCondition):
		return "the hub may not read its namespace"
	case reachable == nil, reachable.LastTransitionTime.IsZero():
		return "its management cluster is unreachable"
	}
	return "its management cluster has been unreachable for " + duration.ShortHumanDuration(max(0, c.fleet.Time.Sub(reachable.LastTransitionTime.Time)))
}

// fault is empty for a healthy cluster. The message of a fault may start with the name of an object.
func (c wording) fault() string {
	switch {
	case c.Fault == nil:
		return ""
	case c.Fault.Suspected:
		return "unconfirmed: " + c.Fault.Message
	}
	return "has a fault: " + c.Fault.Message
}

func (c wording) damage() string {
	// The upgrade names the machine that it has waited for in vain, while the health of the cluster may only count replicas.
	if cu := c.Progress.Current(); c.Progress.Stage == StageFailed && cu.Status.Reason == policy.ReasonProgressDeadlineExceeded {
		return "since " + c.changeBy(cu) + ", " + cmp.Or(cu.Status.Fault(), c.Fault.Message)
	}
	if c.Incident != nil && c.Incident.Broken {
		change := versionOf(c.Incident.Artifact)
		if cu := model.ByName(c.history)[c.Incident.upgrade]; cu != nil {
			change = c.changeBy(cu)
		}
		return "since " + change + ", " + c.Fault.Message
	}
	if last := c.lastAttempt(); last != nil && last.Status.Phase == fleetv1.UpgradeFailed {
		return "since " + c.changeBy(last) + ", " + c.Fault.Message
	}
	return "since its upgrade, " + c.Fault.Message
}

// halfUpgraded describes a cluster that a rollout has ended in with two versions. It is empty for other clusters.
func (c wording) halfUpgraded() string {
	last := c.history.LastChange()
	if last == nil || last.Status.Phase == fleetv1.UpgradeSucceeded || c.rolloutOf(last).Status.EndedAt == nil {
		return ""
	}
	ro := c.rolloutOf(last)
	done, total := c.machinesWith(ro.Spec.Target.Version)
	if done == 0 || done == total {
		return ""
	}
	kind := "the upgrade"
	if !release.SameMinor(ro.Spec.Target.Version, c.Release.Compared.Version) {
		kind = "the minor upgrade"
	}
	end := " is unfinished"
	if ro.Status.Phase == fleetv1.RolloutCancelled {
		end = " was cancelled"
	}
	return fmt.Sprintf("half upgraded, %d of %s: %s%s", done, text.Count(total, "machine"), kind, end)
}

// machinesWith counts the machines whose kubelet has a version, and all machines.
func (c wording) machinesWith(target string) (done, total int32) {
	for _, group := range model.NodeGroupsOf(c.Object, policy.ControlPlaneFirst) {
		for _, kubelets := range group.ByKubelet {
			total += kubelets.Count
			if version.Fits(kubelets.Name, target) {
				done += kubelets.Count
			}
		}
	}
	return done, total
}

// requiredFor returns the cause that the first required action has for the cluster.
func (c wording) requiredFor() string {
	for _, item := range c.Actions() {
		for _, cause := range item.Causes {
			if cause.Cluster == c.Name && cause.Why != nil {
				return policy.Phrase(cause.Why.Reason)
			}
		}
		if item.Kind != "ManagementCluster" {
			return policy.Phrase(item.Reason)
		}
	}
	return "its management cluster requires action"
}

func (c wording) machinesUpgraded() string {
	cu := c.Progress.Current()
	ro := c.rolloutOf(cu)
	progress := machinesDone(cu) + " upgraded to " + c.changeBy(cu)
	if ro.IsRollback() {
		progress = ro.Spec.Rollback.Noun() + ", " + machinesDone(cu) + " done"
	}
	switch {
	case cu.Status.Reason == policy.ReasonChecking && c.Fault != nil:
		return progress + "; " + c.Fault.Message
	case cu.Status.Reason == policy.ReasonReplacementBlocked:
		return progress + "; " + cu.Status.Fault()
	case cu.Status.Phase == fleetv1.UpgradeHolding:
		return progress + "; stops after " + cu.Status.CurrentMachine
	case c.isUnhealthy() && c.unhealthyFor() > usualDisruption:
		return progress + "; unhealthy for " + duration.ShortHumanDuration(c.unhealthyFor()) + ": " + c.Fault.Message
	}
	return progress
}

func machinesDone(cu *fleetv1.ClusterUpgrade) string {
	var done, total int32
	for _, o := range cu.Status.Owners {
		done += o.Done
		total += o.Total
	}
	return fmt.Sprintf("%d of %s", done, text.Count(total, "machine"))
}

// afterSomeMachines adds to the cause of a wait that the upgrade has stopped midway, if it has.
func (c wording) afterSomeMachines(cause string) string {
	if c.Progress.Stage != StageHolding {
		return cause
	}
	return machinesDone(c.Progress.Current()) + " upgraded; " + cause
}

// failure is empty unless the last upgrade has failed.
func (c wording) failure() string {
	if c.Progress.Stage != StageFailed {
		return ""
	}
	cu := c.Progress.Current()
	if rollback := c.fleet.State.Rollout(cu.Namespace, cu.Spec.RolledBackBy); rollback != nil && rollback.Status.Done > 0 {
		return rollback.Spec.Rollback.Result()
	}
	return "its upgrade to " + c.rolloutOf(cu).Spec.Target.Version + " has failed: " + cmp.Or(cu.Status.Fault(), policy.Phrase(cu.Status.Reason))
}

// Stop describes the Freeze or the request of the cluster owner that applies now. It is empty if none does.
func (c *Cluster) Stop() string {
	now := c.fleet.Time
	switch freeze := c.Progress.activeFreeze(); {
	case freeze != nil && freeze.Until.IsZero():
		return withReason("frozen", freeze.Reason)
	case freeze != nil:
		return withReason("frozen until "+text.When(freeze.Until.In(now.Location()), now), freeze.Reason)
	}
	return wording{c}.deferral()
}

func withReason(what, reason string) string {
	if reason == "" {
		return what
	}
	return what + ": " + reason
}

// waitAfterFailure describes a cluster whose last upgrade has failed for good, and that waits for one by another rollout.
func (c wording) waitAfterFailure() string {
	last := c.history.LastChange()
	if c.Incident == nil || c.Progress.Stage != StageWaiting || last == nil || last.Status.Phase != fleetv1.UpgradeFailed {
		return ""
	}
	if ro := c.rolloutOf(last); ro.Status.EndedAt != nil && last.Spec.RolledBackBy == "" {
		return "its upgrade to " + ro.Spec.Target.Version + " has failed; " + c.wait()
	}
	return ""
}

// recovery describes a fault that has ended, or a repair after which nothing else has happened.
func (c wording) recovery() string {
	if c.Incident != nil && c.Progress.Stage != StageFailed {
		return c.Incident.Outlook
	}
	last := c.history.LastChange()
	if last == nil || last.Status.Phase != fleetv1.UpgradeSucceeded || c.Progress.Stage == StageWaiting {
		return ""
	}
	if ro := c.rolloutOf(last); ro.IsRollback() {
		return ro.Spec.Rollback.Result()
	}
	return ""
}

// wait says what a planned upgrade waits for. It is empty if none is planned.
func (c wording) wait() string {
	switch p := c.Progress; {
	case p.Stage == StageDeferred, p.Stage == StageHolding:
		return policy.Phrase(p.Current().Status.Reason)
	case p.Stage == StageWaiting:
		return c.waitInRollout(p.Current())
	case !p.AwaitsRollout:
		return ""
	case p.CatchesUpIn != nil:
		return "waits to catch up"
	}
	return policy.Phrase(c.Progress.NextPatch().Reason)
}

// waitInRollout has the reason of an upgrade, or that of its wave or its rollout while it only waits for its turn.
func (c wording) waitInRollout(cu *fleetv1.ClusterUpgrade) string {
	ro := c.rolloutOf(cu)
	if reason := cu.Status.Reason; reason != "" && reason != policy.ReasonWaiting {
		return policy.Phrase(reason)
	}
	if hasStopped(ro) && !awaitsApproval(ro) {
		return "its rollout " + policy.Standstill(policy.Phase(ro.Status.Phase), waitOf(ro))
	}
	awaitsCanary := false
	for _, w := range ro.Status.Waves {
		isOwn := w.Name == cu.Spec.Wave
		switch {
		case !isOwn:
			isOpenCanaryWave := w.Canary && w.CompletedAt == nil
			awaitsCanary = awaitsCanary || isOpenCanaryWave
		case w.Waiting == nil, w.Waiting.Reason == policy.ReasonFrozen: // That Freeze is of another cluster.
		case w.Waiting.Reason == policy.ReasonWaitingForWave && awaitsCanary:
			return "waits for the canary"
		default:
			return policy.Phrase(w.Waiting.Reason)
		}
	}
	return policy.Phrase(policy.ReasonWaiting)
}

// lack says why nothing is planned for a cluster that lacks a fix.
func (c wording) lack() string {
	switch r := c.Release; {
	case r.Blocked != "" && !r.IsBehind():
		return "runs a blocked release; no fix is published"
	case r.Blocked != "":
		return "runs a blocked release"
	case c.halfUpgraded() != "":
		return c.halfUpgraded()
	case r.AwaitsCorrection:
		return strings.TrimPrefix(c.recovery()+"; "+c.withoutFix(), "; ")
	case !r.IsBehind():
		return "unsupported since " + text.Date(r.Compared.EndOfLife) + ", the end of life of " + version.MinorOf(r.Compared.Version)
	case c.failure() != "":
		return c.failure()
	}
	last := c.lastPatch()
	switch {
	case last != nil && last.Spec.Ineligible != nil:
		return "lacks " + versionOf(c.Release.Wants) + ": " + policy.Phrase(last.Spec.Ineligible.Reason)
	case last != nil && last.Status.Phase == fleetv1.UpgradeSkipped:
		return "lacks " + versionOf(c.Release.Wants) + ": it was skipped; a restart or the next release includes it"
	}
	return withReason("no upgrade is planned", c.whyUnplanned())
}

// withoutFix describes a cluster whose policies have given up each release that it lacks.
func (c wording) withoutFix() string {
	if last := c.history.LastChange(); last != nil {
		if undone := c.rolloutOf(last).Spec.Rollback; undone != nil && undone.By != "" && !undone.Correction {
			return "needs a newer release, since " + undone.By + " has requested the rollback" // The release may not have failed.
		}
	}
	return "needs a newer release: " + c.change(versionOf(c.Release.Wants), []string{c.Release.Compared.Version}) + " has failed"
}

// changeBy names what an upgrade has installed. That is newer than its target if the channel has moved.
func (c wording) changeBy(cu *fleetv1.ClusterUpgrade) string {
	installed := c.rolloutOf(cu).Spec.Target.Version
	for _, m := range cu.Status.Machines {
		if version.Newer(m.Kubelet, installed) && !slices.Contains(cu.Spec.From, m.Kubelet) {
			installed = m.Kubelet
		}
	}
	return c.change(installed, cu.Spec.From)
}

// change names what a release changes in a cluster with some kubelet versions. If they stay, the version alone would be no news.
func (c wording) change(target string, kubelets []string) string {
	differs := func(kubelet string) bool { return !version.Same(kubelet, target) }
	switch {
	case len(kubelets) == 0, slices.ContainsFunc(kubelets, differs):
		return target
	case model.SupportsInPlace(c.Object):
		return "a new build of " + target
	}
	return "a new image of " + target
}

func versionOf(artifact string) string {
	v, _ := release.SplitArtifact(artifact)
	return v
}
