// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
)

// This file prints what an approval of a wave allows.

// clustersShown is how many clusters of a wave are listed.
const clustersShown = 20

// showWave prints the clusters and settings of a wave, and the changes since an earlier approval.
func (p *Commands) showWave(ctx context.Context, ro *fleetv1.Rollout, wave *fleetv1.WaveStatus, approvals []*fleetv1.Approval) error {
	upgrades, err := p.upgrades(ctx, ro)
	if err != nil {
		return err
	}
	upgrades = slices.DeleteFunc(upgrades, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Wave != wave.Name })
	target := findings.DescribeTarget(model.Text(ro.Spec.Target), ro.Spec.Target.Values)
	if ro.IsRollback() {
		target = "be " + ro.Spec.Rollback.Result()
	} else if ro.Spec.Target.Version != "" {
		target += ", minimum version " + ro.Spec.Target.Version
	}
	p.printf("Wave %s of rollout %s: %s to %s.", wave.Name, ro.Name, term.Plural(len(upgrades), "cluster"), target)
	for _, cu := range upgrades[:min(len(upgrades), clustersShown)] {
		p.item("%s%s", cu.Path(), phaseOrStart(cu, p.Now))
	}
	if more := len(upgrades) - clustersShown; more > 0 {
		p.item("and %d more; %s status %s -n %s lists all", more, p.Program, ro.Spec.Policy.Name, p.Namespace)
	}
	if !ro.IsRollback() {
		p.showValues(ro.Spec.Target, upgrades)
	}
	p.printf("Settings: %s.", settings(ro, wave))
	if ro.Status.Caveat != "" {
		p.printf("Warning: %s.", ro.Status.Caveat)
	}
	p.showOverrides(ro)
	for _, e := range ro.Status.CheckHistory.Edits {
		p.printf("On %s, check %s %s.", text.Time(e.Time.In(p.Now.Location())), e.Check, e.Message)
	}
	for _, a := range approvals {
		if valid := meta.FindStatusCondition(a.Status.Conditions, fleetv1.ValidCondition); valid != nil && valid.Reason == fleetv1.DigestChangedReason {
			p.printf("Since %s %s it, %s.", a.Spec.By, strings.ToLower(string(cmp.Or(a.Spec.Decision, fleetv1.DecisionApproved))), valid.Message)
		}
	}
	return nil
}

// showValues prints the values that the clusters get, such as their node images.
func (p *Commands) showValues(target fleetv1.Target, upgrades []*fleetv1.ClusterUpgrade) {
	clusters := map[string]int{}
	for _, cu := range upgrades {
		if _, values := release.SplitArtifact(cu.Spec.Artifact); values != "" {
			clusters[values]++
		}
	}
	for _, values := range slices.Sorted(maps.Keys(clusters)) {
		p.printf("Values for %s: %s", term.Plural(clusters[values], "cluster"), values)
	}
	if fixed := findings.ImageLabel(target.WithValues(nil)); fixed != "" {
		p.printf("Values in the policy: %s", fixed)
	}
}

// showOverrides prints the checks that have not passed, and the actions with which the rollout has continued nevertheless.
func (p *Commands) showOverrides(ro *fleetv1.Rollout) {
	for _, f := range ro.Status.CheckHistory.Failures {
		if !f.PassedLater {
			p.printf("Warning: check %s at %s is %s for %s: %s.", f.Name, f.At, f.Result, cmp.Or(f.Cluster, "a wave"), term.Line(f.Message))
		}
	}
	for _, a := range ro.Status.Actions {
		if slices.Contains([]fleetv1.Verb{fleetv1.VerbPromote, fleetv1.VerbResume, fleetv1.VerbSkip}, a.Verb) {
			p.printf("%s has requested %s: %s.", a.By, a.Verb, term.Line(a.Reason))
		}
	}
}

// phaseOrStart returns the phase of a cluster that has started, and otherwise its predicted start.
func phaseOrStart(cu *fleetv1.ClusterUpgrade, now time.Time) string {
	switch begins, urgent := cu.Spec.Predicted, cu.Spec.Urgent; {
	case cu.Status.Phase != "" && cu.Status.Phase != fleetv1.UpgradePending:
		return ": " + string(cu.Status.Phase)
	case urgent != nil && now.Before(urgent.Until.Time):
		return ": next, because of upgrade-now"
	case begins == nil || begins.StartAt == nil:
		return ""
	default:
		return ": expected " + term.StartTime(policy.Later(begins.StartAt.Time, now).In(now.Location()), now)
	}
}

// settings describes the wave settings and calendars that the digest covers.
func settings(ro *fleetv1.Rollout, wave *fleetv1.WaveStatus) string {
	terms := forecast.Terms{
		Canary: wave.Canary, MaxConcurrency: int(wave.MaxConcurrency), MaxFailures: int(wave.MaxFailures),
	}
	if wave.Approvals != nil { // a management cluster may require more than the policy
		terms.Approvals = int(wave.Approvals.Needed)
	}
	covered, err := plan.ParseSettings(ro.Status.Settings)
	if err != nil { // they were too long to store
		return terms.String()
	}
	for _, w := range covered.Waves {
		if w.Name == wave.Name {
			terms.MaxConcurrency, terms.MaxFailures = w.MaxConcurrency, w.MaxFailures
			terms.Soak, terms.Deadline = term.Duration(w.Soak), term.Duration(w.Deadline)
		}
	}
	var calendars []string
	for _, c := range covered.Calendars {
		calendars = append(calendars, c.Name)
	}
	parts := []string{terms.String()}
	for _, c := range covered.Checks {
		if (fleetv1.PolicyCheck{Waves: c.Waves}).AppliesTo(wave.Name) {
			parts = append(parts, fmt.Sprintf("check %s at %s", c.Name, c.At))
		}
	}
	all := strings.Join(parts, "; ")
	if len(calendars) == 0 {
		return all + "; at any time"
	}
	return all + "; calendars: " + strings.Join(calendars, ", ")
}
