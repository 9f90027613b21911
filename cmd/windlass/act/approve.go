// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/images"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/minor"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

// clustersShown is how many clusters of a wave are listed.
const clustersShown = 20

// Approve approves or rejects a wave for the current plan, and prints the clusters and settings that this covers. An empty
// name selects the wave that is waiting for approval.
func (p *Commands) Approve(ctx context.Context, decision fleetv1.Decision, rollout, name string) error {
	ro, err := p.rollout(ctx, rollout)
	if err != nil {
		return err
	}
	wave, err := waveToApprove(ro, name)
	if err != nil {
		return err
	}
	if decision == fleetv1.DecisionRejected && wave.Approvals == nil {
		return fmt.Errorf("wave %s needs no approval, so a rejection would not stop it; use %s freeze --policy %s -n %s", wave.Name, p.Program,
			ro.Spec.Policy.Name, p.Namespace)
	}
	return review{p, decision, ro, []*fleetv1.WaveStatus{wave}}.run(ctx)
}

// ApproveWaves is Approve for several waves. Without names, it approves all that need an approval and can still start a cluster.
func (p *Commands) ApproveWaves(ctx context.Context, rollout string, names []string) error {
	ro, err := p.rollout(ctx, rollout)
	if err != nil {
		return err
	}
	if len(names) == 0 {
		upgrades, err := p.upgrades(ctx, ro)
		if err != nil {
			return err
		}
		names = append(unapprovedWaves(ro), wavesAwaitedInCatchUp(ro, upgrades)...)
	}
	var waves []*fleetv1.WaveStatus
	for _, name := range names {
		wave, err := waveToApprove(ro, name)
		if err != nil && len(unapprovedWaves(ro)) > 1 {
			return fmt.Errorf("%w; --all approves all that need it", err)
		}
		if err != nil {
			return err
		}
		if !slices.Contains(waves, wave) {
			waves = append(waves, wave)
		}
	}
	if len(waves) == 0 {
		return cmp.Or(checkPlanned(ro), fmt.Errorf("rollout %s has no wave that needs an approval and can still start a cluster", ro.Name))
	}
	return review{p, fleetv1.DecisionApproved, ro, waves}.run(ctx)
}

// unapprovedWaves returns the names of the waves that lack an approval for a cluster that can still start, or be retried.
func unapprovedWaves(ro *fleetv1.Rollout) (names []string) {
	for _, w := range ro.Status.Waves {
		canStart := ro.Status.EndedAt == nil && w.Pending+w.Deferred+w.Failed > 0
		if canStart && w.Approvals != nil && w.Approvals.Given < w.Approvals.Needed {
			names = append(names, w.Name)
		}
	}
	return names
}

// wavesAwaitedInCatchUp returns the waves whose deferred clusters wait for an approval. The status of such a wave does not show that: it
// keeps the approvals with which it was closed, and its deferred clusters count in the catch-up wave.
func wavesAwaitedInCatchUp(ro *fleetv1.Rollout, upgrades []*fleetv1.ClusterUpgrade) (names []string) {
	waits := ro.Status.Waiting != nil && ro.Status.Waiting.Reason == policy.ReasonAwaitingApproval
	if !waits || ro.Status.Phase != fleetv1.RolloutCatchingUp {
		return nil
	}
	for _, w := range ro.Status.Waves {
		if w.Approvals != nil && slices.ContainsFunc(upgrades, mayNeedApprovalOf(&w)) {
			names = append(names, w.Name)
		}
	}
	return names
}

// review is one decision about some waves of a rollout.
type review struct {
	commands *Commands
	decision fleetv1.Decision
	rollout  *fleetv1.Rollout
	waves    []*fleetv1.WaveStatus
}

// run shows the waves, and then creates an Approval for each. All have the same digest.
func (r review) run(ctx context.Context) error {
	p, ro := r.commands, r.rollout
	r, err := r.withoutFinishedWaves(ctx)
	if err != nil || len(r.waves) == 0 {
		return err
	}
	approvals, err := objects.List[fleetv1.Approval](ctx, p.Hub, client.InNamespace(p.Namespace))
	if err != nil {
		return err
	}
	approvals = slices.DeleteFunc(approvals, func(a *fleetv1.Approval) bool { return a.Spec.Rollout != ro.Name })
	for _, wave := range r.waves {
		if err := p.showWave(ctx, ro, wave, approvalsOf(wave, approvals)); err != nil {
			return err
		}
	}
	if p.asText() && r.decision != fleetv1.DecisionRejected {
		_, _ = io.WriteString(p.Out, minor.Text(minor.ReadRisks(ctx, p.Hub, []*fleetv1.Rollout{ro}, nil), p.HubFlags))
		r.warnOfUnmatchedNames(ctx)
	}
	if err := p.checkDigest(ro.Status.Digest); err != nil {
		return err
	}
	p.printf("")
	return r.submit(ctx, approvals)
}

// withoutFinishedWaves drops the waves in which no cluster can still start, and says so. An approval that comes before the next release
// has its rollout would otherwise go to the previous one.
func (r review) withoutFinishedWaves(ctx context.Context) (review, error) {
	p, ro := r.commands, r.rollout
	if r.decision != fleetv1.DecisionApproved || !p.asText() {
		return r, nil
	}
	upgrades, err := p.upgrades(ctx, ro)
	if err != nil {
		return r, err
	}
	r.waves = slices.DeleteFunc(slices.Clone(r.waves), func(w *fleetv1.WaveStatus) bool {
		mayStart := len(upgrades) == 0 || slices.ContainsFunc(upgrades, mayNeedApprovalOf(w))
		if ro.Status.EndedAt == nil && mayStart {
			return false
		}
		p.printf("No cluster of wave %s of rollout %s (%s) can still start, so nothing was approved. The next release needs its own "+
			"approval, once its rollout exists.", w.Name, ro.Name, ro.Spec.Target.Version)
		return true
	})
	return r, nil
}

// mayNeedApprovalOf matches the unfinished clusters of a wave. Any cluster may become a trial, which needs the approvals of the canaries.
func mayNeedApprovalOf(w *fleetv1.WaveStatus) func(*fleetv1.ClusterUpgrade) bool {
	isForAll := w.Canary || w.Name == fleetv1.WaveCatchUp
	return func(cu *fleetv1.ClusterUpgrade) bool {
		isFinished := cu.Status.Phase == fleetv1.UpgradeSucceeded || cu.Status.Phase == fleetv1.UpgradeRemoved
		inWave := isForAll || cu.Spec.Wave == w.Name
		return inWave && !isFinished
	}
}

func approvalsOf(wave *fleetv1.WaveStatus, all []*fleetv1.Approval) []*fleetv1.Approval {
	return slices.DeleteFunc(slices.Clone(all), func(a *fleetv1.Approval) bool { return a.Spec.Wave != wave.Name })
}

func (r review) submit(ctx context.Context, earlier []*fleetv1.Approval) error {
	p, ro := r.commands, r.rollout
	by, err := p.userName(ctx)
	if err != nil {
		return err
	}
	does := "approve"
	if r.decision == fleetv1.DecisionRejected {
		does = "reject"
	}
	exact := []string{does, ro.Name}
	for i, wave := range r.waves {
		o := &fleetv1.Approval{
			ObjectMeta: p.meta(does, ro.Name),
			Spec: fleetv1.ApprovalSpec{
				Rollout: ro.Name, Wave: wave.Name, PlanDigest: ro.Status.Digest, Decision: r.decision,
				Reason: p.Reason, Reference: p.Reference, By: by,
			},
		}
		if len(r.waves) > 1 {
			o.Name += "-" + strconv.Itoa(i+1)
			p.printf("Wave %s:", wave.Name)
		}
		if i > 0 && p.Output == "yaml" {
			_, _ = io.WriteString(p.Out, "---\n")
		}
		result := func() (string, error) { return approvalResult(o, wave, approvalsOf(wave, earlier)) }
		if _, err := p.submit(ctx, request{kind: "Approval", object: o, list: &fleetv1.ApprovalList{}, role: editor, result: result}); err != nil {
			return err
		}
		exact = append(exact, wave.Name)
	}
	if p.isDryRun() && p.asText() {
		p.offerExactArgs(append(exact, "--digest="+ro.Status.Digest))
	}
	return nil
}

func checkPlanned(ro *fleetv1.Rollout) error {
	if ro.Status.Digest == "" {
		return fmt.Errorf("rollout %s has no plan yet, so there is nothing to approve", ro.Name)
	}
	return nil
}

// waveToApprove finds a wave by name. An empty name selects the first wave that needs more approvals.
func waveToApprove(ro *fleetv1.Rollout, name string) (*fleetv1.WaveStatus, error) {
	if err := checkPlanned(ro); err != nil {
		return nil, err
	}
	if name == "" && ro.Status.Phase == fleetv1.RolloutAwaitingApproval {
		name = ro.Status.Wave
	}
	catchingUp := ro.Status.Phase == fleetv1.RolloutCatchingUp // clusters of completed waves can still start
	var gated, all []string
	for i := range ro.Status.Waves {
		w := &ro.Status.Waves[i]
		missing := w.Approvals != nil && w.Approvals.Given < w.Approvals.Needed && (w.CompletedAt == nil || catchingUp)
		if w.Name == name || name == "" && missing {
			return w, nil
		}
		all = append(all, w.Name)
		if w.Approvals != nil {
			gated = append(gated, w.Name)
		}
	}
	switch {
	case name != "":
		return nil, fmt.Errorf("rollout %s has no wave %q%s", ro.Name, name, listKnownNames(name, all))
	case len(gated) == 0:
		return nil, fmt.Errorf("no wave of rollout %s needs an approval", ro.Name)
	}
	return nil, fmt.Errorf("no wave of rollout %s is waiting for approval; specify one: %s", ro.Name,
		strings.Join(gated, ", "))
}

// approvalResult returns the outcome from the status of an Approval.
func approvalResult(o *fleetv1.Approval, wave *fleetv1.WaveStatus, earlier []*fleetv1.Approval) (string, error) {
	valid := meta.FindStatusCondition(o.Status.Conditions, fleetv1.ValidCondition)
	switch {
	case valid == nil:
		return "", nil
	case valid.Status != metav1.ConditionTrue:
		return "", &RefusedError{fmt.Sprintf("%s is not valid: %s: %s", o.Name, valid.Reason, valid.Message)}
	case o.Spec.Decision == fleetv1.DecisionRejected:
		return fmt.Sprintf("Rejected by %s. No cluster of wave %s starts until you approve it or delete Approval %s.",
			o.Spec.By, wave.Name, o.Name), nil
	case wave.Approvals == nil:
		return fmt.Sprintf("Approved by %s, although wave %s needs no approval.", o.Spec.By, wave.Name), nil
	}
	needed, given := int(wave.Approvals.Needed), int(wave.Approvals.Given)
	if !slices.Contains(wave.Approvals.By, o.Spec.By) {
		given++
	}
	text := fmt.Sprintf("Approved by %s: %d of %s.", o.Spec.By, min(given, needed), format.Plural(needed, "approval"))
	for _, a := range earlier {
		if a.Spec.Decision == fleetv1.DecisionRejected && a.Spec.By != o.Spec.By && a.Spec.PlanDigest == o.Spec.PlanDigest &&
			!meta.IsStatusConditionFalse(a.Status.Conditions, fleetv1.ValidCondition) {
			return fmt.Sprintf("%s No cluster starts until %s, who rejected the wave, approves it or deletes Approval %s.", text, a.Spec.By, a.Name), nil
		}
	}
	if given < needed {
		return text + " The wave needs more approvals.", nil
	}
	return text + " Its clusters start in order, inside their maintenance windows.", nil
}

// showWave prints the clusters and settings of a wave, and the changes since an earlier approval.
func (p *Commands) showWave(ctx context.Context, ro *fleetv1.Rollout, wave *fleetv1.WaveStatus, approvals []*fleetv1.Approval) error {
	upgrades, err := p.upgrades(ctx, ro)
	if err != nil {
		return err
	}
	upgrades = slices.DeleteFunc(upgrades, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Wave != wave.Name })
	target := images.DescribeTarget(observe.Text(ro.Spec.Target), ro.Spec.Target.Values)
	if ro.IsRollback() {
		target = "be " + ro.Spec.Rollback.Result()
	} else if ro.Spec.Target.Version != "" {
		target += ", minimum version " + ro.Spec.Target.Version
	}
	p.printf("Wave %s of rollout %s: %s to %s.", wave.Name, ro.Name, format.Plural(len(upgrades), "cluster"), target)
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
		p.printf("At %s, check %s %s.", e.Time.UTC().Format("2006-01-02 15:04 MST"), e.Check, e.Message)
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
		p.printf("Values for %s: %s", format.Plural(clusters[values], "cluster"), values)
	}
	if fixed := images.Label(target.WithValues(nil)); fixed != "" {
		p.printf("Values in the policy: %s", fixed)
	}
}

// showOverrides prints the checks that have not passed, and the actions with which the rollout has continued nevertheless.
func (p *Commands) showOverrides(ro *fleetv1.Rollout) {
	for _, f := range ro.Status.CheckHistory.Failures {
		if !f.PassedLater {
			p.printf("Warning: check %s at %s is %s for %s: %s.", f.Name, f.At, f.Result, cmp.Or(f.Cluster, "a wave"), format.Line(f.Message))
		}
	}
	for _, a := range ro.Status.Actions {
		if slices.Contains([]fleetv1.Verb{fleetv1.VerbPromote, fleetv1.VerbResume, fleetv1.VerbSkip}, a.Verb) {
			p.printf("%s has requested %s: %s.", a.By, a.Verb, format.Line(a.Reason))
		}
	}
}

// phaseOrStart returns the phase of a cluster that has started, and otherwise its predicted start.
func phaseOrStart(cu *fleetv1.ClusterUpgrade, now time.Time) string {
	switch begins, urgent := cu.Spec.Predicted, cu.Spec.Urgent; {
	case cu.Status.Phase != "" && cu.Status.Phase != fleetv1.UpgradePending:
		return ": " + string(cu.Status.Phase)
	case urgent != nil && now.Before(urgent.Until.Time):
		return ": next (UpgradeNow)"
	case begins == nil || begins.Window == "" && begins.StartAt == nil:
		return ""
	case begins.Window == "":
		return ": expected " + begins.StartAt.UTC().Format("Mon 2006-01-02 15:04 MST")
	default:
		return ": expected " + begins.Window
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
			terms.Soak, terms.Deadline = format.Duration(w.Soak), format.Duration(w.Deadline)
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
	text := strings.Join(parts, "; ")
	if len(calendars) == 0 {
		return text + "; at any time"
	}
	return text + "; calendars: " + strings.Join(calendars, ", ")
}
