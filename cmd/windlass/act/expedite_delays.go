// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// delay is a gate that still applies, with the commands that open it.
type delay struct {
	message string
	steps   []advice.Step
}

func (v *preview) addDelay(message string, steps ...advice.Step) {
	if !slices.ContainsFunc(v.delays, func(d delay) bool { return d.message == message }) {
		v.delays = append(v.delays, delay{message, steps})
	}
}

func (v *preview) delaysText(hubFlags string) string {
	if len(v.delays) == 0 {
		return ""
	}
	var b strings.Builder
	b.WriteString("These delay it:\n")
	for _, d := range v.delays {
		b.WriteString(term.Wrap(term.Width(), "  ", "    ", term.Line(d.message)) + term.Steps("    ", "", d.steps, hubFlags))
	}
	return b.String() + "\n"
}

// addPolicyDelays finds what keeps a rollout of the release from being created.
func (v *preview) addPolicyDelays(s *scope) {
	p := s.series.Policy
	if p.Spec.Paused {
		v.addDelay("policy "+p.Name+" is paused", edit("Remove spec.paused:", "rolloutpolicy", p.Name, p.Namespace)...)
	}
	for _, ro := range s.series.OwnRollouts {
		inStep := slices.Contains(p.Status.CurrentRollouts(), ro.Name) && release.SameMinor(ro.Spec.Target.Version, s.version)
		isHalted := ro.Status.Phase == fleetv1.RolloutHalted && !p.RecoversAutomatically(ro)
		if inStep && isHalted {
			v.addDelay("rollout "+ro.Name+" is halted", advice.Step{When: "See its next steps:", Verb: "status", Args: []string{p.Name}, Namespace: p.Namespace, ReadOnly: true})
		}
	}
	accepted := strings.Fields(p.Annotations[fleetv1.AcceptUnverifiedAnnotation])
	if v.cannotBeVerified(s) && !slices.Contains(accepted, s.releases[0]) {
		v.addDelay("policy "+after(p)+" has no cluster that can try "+s.version+" for policy "+p.Name, advice.Step{
			When: "To start it in the canaries without that:", Tool: advice.Kubectl, Verb: "annotate", Args: []string{"rolloutpolicy", p.Name}, Namespace: p.Namespace,
			Flags: []string{"--overwrite", fleetv1.AcceptUnverifiedAnnotation + "=" + strings.Join(append(accepted, s.releases[0]), " ")},
		})
	}
}

func (v *preview) cannotBeVerified(s *scope) bool {
	staging := s.series.After
	if staging == nil || len(clustersOf(v.objects.Series(staging), s.version)) > 0 {
		return false
	}
	return !slices.ContainsFunc(staging.Status.Verified, func(verified fleetv1.VerifiedVersion) bool {
		return verified.Version == s.version && model.Covers(verified.Values, s.series.Target(s.version))
	})
}

// addRolloutDelays finds the gates of the clusters that a rollout has yet to upgrade.
func (v *preview) addRolloutDelays(step forecast.StepSummary, unfrozen map[string]simulate.ClusterResult) {
	f, hub := &step.Rollout.Fleet, step.Rollout.Hub
	clusters, namespace := model.ByName(hub.WorkloadClusters), hub.Policy.Namespace
	timetable := policy.NewTimetable(*f, step.StartedAt)
	for i := range f.Clusters {
		c, result := &f.Clusters[i], step.Result.Clusters[i]
		if c.Phase == policy.Succeeded || c.Wave < 0 {
			continue
		}
		v.addApprovals(step, f.Waves[c.Wave])
		if !f.Expedite.AnyTime && len(v.request.Bypass) == 0 && result.Window.Start.After(step.StartedAt) {
			v.addDelay("clusters of policy " + step.Policy + " wait for their maintenance windows; --bypass calendar ignores those")
		}
		if c.Review == policy.ReviewDue || c.Review == policy.ReviewOpen {
			v.addDelay("clusters of policy "+step.Policy+" wait until their pull requests are merged; the times omit that",
				advice.Step{When: "List the open ones with:", Verb: "status", Args: []string{step.Policy}, Namespace: namespace, ReadOnly: true})
		}
		// A deferral that ends before the cluster's window delays nothing.
		earliest := policy.Later(step.StartedAt, timetable.NotBefore(c, step.StartedAt))
		if wc := clusters[hub.ClusterUpgrades[i].Spec.WorkloadCluster.Name]; f.DeferralMax > 0 && model.OwnerDefers(wc, earliest) {
			v.exempt[c.Path] = true
			v.addDelay("the owner of "+c.Path+" defers it", advice.Step{
				When: "To overrule that, once the canaries have soaked:", Verb: "upgrade-now", Args: []string{step.Policy}, Clusters: []string{c.Path},
				Flags: []string{"--bypass=deferral"}, Namespace: namespace,
			})
		}
	}
	v.addFreezes(step, unfrozen)
}

func (v *preview) addApprovals(step forecast.StepSummary, w policy.Wave) {
	f, stored := &step.Rollout.Fleet, model.ByName(v.objects.Rollouts)[step.Name]
	var approvers []string
	for _, a := range f.Approvals {
		if stored != nil && a.Wave == w.Name && a.Digest == stored.Status.Digest && !a.Rejected {
			approvers = append(approvers, a.By)
		}
	}
	message := fmt.Sprintf("wave %s of policy %s needs %s", w.Name, step.Policy, term.Plural(w.ApprovalsNeeded(), "approval"))
	switch {
	case w.ApprovalsNeeded() == 0:
		return
	case len(approvers) > 0 && f.Digest != stored.Status.Digest:
		message += " again, because the shorter soaks void that of " + policy.JoinNames(approvers)
	case len(approvers) >= w.ApprovalsNeeded():
		return
	}
	v.addDelay(message+"; the times omit that wait", advice.Step{
		When: "Once its rollout has started:", Verb: "approve", Args: []string{step.Policy, w.Name}, Namespace: step.Rollout.Policy.Namespace,
	})
}

// addFreezes finds the Freezes without which a cluster would have the release earlier. unfrozen has the results without any, by path.
func (v *preview) addFreezes(step forecast.StepSummary, unfrozen map[string]simulate.ClusterResult) {
	for _, f := range step.Rollout.Fleet.Freezes {
		var delayed []string
		for _, c := range step.Result.Clusters {
			covers := f.All || f.Clusters[c.ID]
			if covers && isDelayedBy(f, c, unfrozen[c.Path]) {
				delayed = append(delayed, c.Path)
				v.exempt[c.Path] = true
			}
		}
		if len(delayed) == 0 {
			continue
		}
		own, name := path.Split(f.Name)
		v.addDelay(fmt.Sprintf("Freeze %s stops %s (%s: %s)", f.Name, policy.JoinNames(delayed), f.By, f.Reason), advice.Step{
			When: "To end it for all its clusters:", Verb: "thaw", Args: []string{name},
			Namespace: cmp.Or(strings.TrimSuffix(own, "/"), step.Rollout.Policy.Namespace),
		})
	}
}

// isDelayedBy reports whether a cluster finishes later than it would without Freezes, and one of them lies between those two upgrades.
func isDelayedBy(f policy.Freeze, actual, unfrozen simulate.ClusterResult) bool {
	if unfrozen.Began.IsZero() {
		return false
	}
	neverEnds := actual.Phase != policy.Succeeded
	isLater := neverEnds || actual.Ended.After(unfrozen.Ended)
	startsInTime := neverEnds || f.From.Before(actual.Ended)
	lastsUntilItsTurn := f.Until.IsZero() || f.Until.After(unfrozen.Began)
	return isLater && startsInTime && lastsUntilItsTurn
}
